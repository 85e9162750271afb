#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# ocf:ovnha:ovn-relay before a database of its own: sessions outlive the database's server; what is
# wrong is said, and nothing but the relay is touched.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

agent=${agent%ovndb-servers}ovn-relay
config=(OCF_RESKEY_sb_db="tcp:$vip:6642" OCF_RESOURCE_INSTANCE=sb:0 OCF_RESOURCE_PROVIDER=ovnha
	OCF_RESOURCE_TYPE=ovn-relay OCF_ROOT=/usr/lib/ocf OCF_RA_VERSION_MAJOR=1 OCF_RA_VERSION_MINOR=1
	OCF_RESKEY_CRM_meta_timeout=60000)

serve() { # by a server with the files that the databases' own resource has
	ovsdb-server --detach --no-chdir --pidfile=/run/ovn/ovnsb_db.pid --unixctl=/run/ovn/ovnsb_db.ctl \
		--log-file=/var/log/ovn/ovsdb-server-sb.log -vconsole:off -vsyslog:off \
		--remote=punix:/run/ovn/ovnsb_db.sock --remote="ptcp:6642:$vip" /var/lib/ovn/ovnsb_db.db
}

relay_pid() { cat /run/ovn/relay-sb.pid; }

insert() { # NAME: an operation that leaves a row behind
	printf '[{"op":"insert","table":"Address_Set","row":{"name":"%s"}}]' "$1"
}

has() { # NAME [METHOD]: by the relay's word, unless another is named
	ovsdb-client -f csv dump "${2-tcp:127.0.0.1:16642}" OVN_Southbound Address_Set name | grep -w "$1"
}

not_the_relays() { # files of this host
	find /run/ovn /var/lib/ovn /var/log/ovn ! -name '*relay-*' -printf '%p %i\n' | sort
}

mkdir -p /run/ovn /var/log/ovn
ovsdb-tool create /var/lib/ovn/ovnsb_db.db /usr/share/ovn/ovn-sb.ovsschema
serve
database=$(pid_of 1 sb)

expecting="a relay"
expect 1 monitor 7
expect 1 stop 0
expect 1 start 0
ok "it listens to clients" listens 0.0.0.0:16642
expect 1 monitor 0
pid=$(relay_pid)
expect 1 start 0
is "it is the same" "$(relay_pid)" "$pid"
opens chassis tcp:127.0.0.1:16642
is "[outage] a client writes" "$(session_word chassis OVN_Southbound "$(insert first)")" ok
ok "the database has it" has first "tcp:$vip:6642"
ok "a client reads" has first

expecting="the database is away"
kill -9 "$database"
wait_for 30 gone "$database" || bail_out "pid $database outlives SIGKILL"
expect 1 monitor 0
ok "a connected client reads without it" answers '*"first"*' \
	session chassis OVN_Southbound '[{"op":"select","table":"Address_Set","where":[]}]'
serve
is "the same session writes again" "$(session_word chassis OVN_Southbound "$(insert second)")" ok
ok "the database has that, too" has second "tcp:$vip:6642"
database=$(pid_of 1 sb)
files=$(not_the_relays)

answers_nobody() { ! ovs-appctl --timeout=1 --target=/run/ovn/relay-sb.ctl version; }

# It does so while it looks for names that differ from many others.
compute() {
	python3 - <<'END' 2>/dev/null
import json, socket

def ask(*operations):
    relay.sendall(json.dumps({"id": 0, "method": "transact",
                              "params": ["OVN_Southbound", *operations]}).encode())
    said = relay.recv(1 << 20)
    while not said.endswith(b"}"):
        said = relay.recv(1 << 20) or exit("it has ended")

relay = socket.socket(socket.AF_UNIX)
relay.connect("/run/ovn/relay-sb.sock")
ask(*({"op": "insert", "table": "Address_Set", "row": {"name": f"a{n}"}} for n in range(3000)))
differs = [["name", "!=", f"b{n}"] for n in range(3000)]
ask(*[{"op": "select", "table": "Address_Set", "where": differs, "columns": ["name"]}] * 100)
open("is done", "w").close()
END
}

expecting="it computes"
compute &
client=$!
ok_within 60 "it answers nobody" answers_nobody
expect 1 monitor 0 OCF_RESKEY_CRM_meta_timeout=4000
refused "it did so all the time" test -e "is done"

expecting="killed"
pid=$(relay_pid)
kill -9 "$pid"
wait_for 30 gone "$pid" || bail_out "pid $pid outlives SIGKILL"
wait "$client" || true
expect 1 monitor 7
expect 1 start 0
ok "it has everything again" has second

expecting="it crashes"
pid=$(relay_pid)
kill -SEGV "$pid"
wait_for 30 gone "$pid" || bail_out "pid $pid outlives SIGSEGV"
expect 1 monitor 0
refused "its own monitor has started another one" gone "$(relay_pid)"

change_listeners() { # OPERATIONS: as a client
	ovsdb-client --timeout=30 transact tcp:127.0.0.1:16642 "[\"Local_Config\",$1]"
}

expecting="a client changes the listeners"
opens bystander tcp:127.0.0.1:16642
for row in '"target":"ptcp:16650"' '"target":"punix:/run/ovn/other"' '"read_only":true' '"role":"other"'; do
	ok "$row is refused" answers '*constraint violation*' \
		change_listeners '{"op":"update","table":"Connection","where":[],"row":{'"$row"'}}'
done
ovsdb-client get-schema tcp:127.0.0.1:16642 Local_Config >listener.schema
sed 's/"enum":"ptcp:[^"]*"/"enum":["set",["ptcp:16642:0.0.0.0","ptcp:16650"]]/' listener.schema >wider.schema
refused "another schema would admit a second port" cmp listener.schema wider.schema
refused "its conversion is refused" ovsdb-client --timeout=30 convert tcp:127.0.0.1:16642 wider.schema
is "the schema is unchanged" "$(ovsdb-client get-schema tcp:127.0.0.1:16642 Local_Config)" "$(<listener.schema)"
is "another client has kept its session" "$(session_word bystander OVN_Southbound "$(insert bystander)")" ok
ok "a client deletes the row" answers '*"count":1*' change_listeners '{"op":"delete","table":"Config","where":[]}'
ok "the port stays open" has second
touch -d '1 minute ago' /run/ovn/relay-sb.pid
expect 1 monitor 0
ok "the monitor has restored the probe interval" answers '*"inactivity_probe":60000*' \
	change_listeners '{"op":"select","table":"Connection","where":[]}'

# A restarted relay answers before it publishes its port.  Without its listener, it stays in that state.
expecting="no port"
has_no_port() { ! ovsdb-client dump unix:/run/ovn/relay-sb.sock Local_Config Connection | grep bound_port; }
ovs-appctl -t /run/ovn/relay-sb.ctl ovsdb-server/remove-remote ptcp:16642:0.0.0.0
ovsdb-client transact unix:/run/ovn/relay-sb.sock \
	'["Local_Config",{"op":"delete","table":"Config","where":[]}]' >/dev/null
wait_for 30 has_no_port || bail_out "the relay still has its listener"
touch /run/ovn/relay-sb.pid
expect 1 monitor 0
for start in '1 minute ago' '+1 hour'; do # the latter after the clock was set back
	touch -d "$start" /run/ovn/relay-sb.pid
	expect 1 monitor 1 "the relay is no longer listening for clients"
done

expecting="it hangs"
pid=$(relay_pid)
kill -STOP "$pid"
expect 1 monitor 1 "is hung: it does not respond and uses no CPU" OCF_RESKEY_CRM_meta_timeout=4000
expect 1 stop 0
ok "it is gone" gone "$pid"
expect 1 stop 0
expect 1 monitor 7

version_of() { # NAME: a reload changes it
	ovsdb-client -f csv dump tcp:127.0.0.1:16642 OVN_Southbound Address_Set _version name | grep -w "$1"
}

expecting="resync=incremental"
resumes=(OCF_RESKEY_resync=incremental OVNHA_FEEDER="$OVNHA_BUILDDIR/feeder/ovnha-feeder")
expect 1 start 0 "${resumes[@]}"
feeder=$(</run/ovn/relay-sb.feeder.pid)
ok_within 30 "the relay loads through its feeder" has second
version=$(version_of second)
ovs-appctl -t /run/ovn/ovnsb_db.ctl ovsdb-server/reconnect
ok_within 30 "the feeder asks for a comparison" answers '*"state":"comparing"*' \
	ovs-appctl -t /run/ovn/relay-sb.sb-feeder feeder/status
ovs-appctl -t /run/ovn/relay-sb.sb-feeder feeder/answer >/dev/null
opens resumed tcp:127.0.0.1:16642
is "[outage] a client writes after the resume" "$(session_word resumed OVN_Southbound "$(insert third)")" ok
is "the relay has not reloaded" "$(version_of second)" "$version"
expect 1 monitor 0 "${resumes[@]}"
kill -STOP "$feeder"
expect 1 stop 0
ok "a stop without the parameter ends the feeder, too" gone "$feeder"
ln -s "$OVNHA_BUILDDIR/feeder/ovnha-feeder" "$work/ovnha-feeder"
expect 1 start 0 "${resumes[@]}" OVNHA_FEEDER="$work/ovnha-feeder"
ok "the daemon can wake the clients" test "$(readlink /run/ovn/relay-sb.other-port)" = tcp:16642
rm "$work/ovnha-feeder"
kill -KILL "$(</run/ovn/relay-sb.feeder.pid)"
expect 1 monitor 1 "^the relay's feeder cannot be restarted" "${resumes[@]}" OCF_RESKEY_CRM_meta_timeout=4000
expect 1 stop 0 "${resumes[@]}"
is "no file of the feeder is left" "$(find /run/ovn -name '*feeder*' -o -name '*.source' -o -name '*port')" ""

since() { # ID: whether the relay has this transaction, and the ID of its last one
	python3 - "$1" <<'END'
import json, socket, sys

relay = socket.create_connection(("127.0.0.1", 16642), 30)
relay.sendall(json.dumps({"id": 0, "method": "monitor_cond_since",
                          "params": ["OVN_Southbound", None, {}, sys.argv[1]]}).encode())
print(*json.loads(relay.recv(1000))["result"][:2])
END
}

has_no_marker() { ! ovsdb-client dump tcp:127.0.0.1:16642 OVN_Southbound RBAC_Permission | grep ovnha; }

expecting="client_resume=yes"
shares=("${resumes[@]}" OCF_RESKEY_client_resume=yes)
expect 1 start 0 "${shares[@]}"
is "the daemon can find the port" "$(readlink /run/ovn/relay-sb.port)" tcp:16642
ok_within 30 "the relay loads" has second
ok_within 30 "it has no row of its own when it is idle" has_no_marker
read -r _ id < <(since 00000000-0000-0000-0000-000000000000)
expect 1 stop 0
ok "a stop withdraws the port" test ! -L /run/ovn/relay-sb.port
expect 1 start 0 "${shares[@]}" OCF_RESKEY_address=127.0.0.1
ok "so does an address other than the virtual IP" test ! -L /run/ovn/relay-sb.port
ok_within 30 "a client resumes on the new relay" answers "True *" since "$id"
expect 1 stop 0

expecting="a database that is not there"
nowhere=(OCF_RESKEY_sb_db="tcp:127.0.0.77:6642, tcp:127.0.0.78:6642")
expect 1 start 0 "^OVN_Southbound is unreachable at tcp:127.0.0.77:6642,tcp:127.0.0.78:6642: check sb_db and the databases" \
	"${nowhere[@]}"
expect 1 monitor 0 "${nowhere[@]}"
touch -d "1 minute ago" /run/ovn/relay-sb.pid
expect 1 monitor 190 "^OVN_Southbound is unreachable at" "${nowhere[@]}"

expecting="a degraded result under Pacemaker"
mkdir "$work/tools"
# shellcheck disable=SC2016
printf '#!/bin/sh\necho "$4" >"%s/$2"\n' "$work" >"$work/tools/attrd_updater"
printf '#!/bin/sh\nexit 105\n' >"$work/tools/cibadmin"
chmod +x "$work/tools"/*
ordered=("${nowhere[@]}" OCF_RESKEY_CRM_meta_on_node_uuid=1 CIB_file="$work/cib" PATH="$work/tools:$host_path")
mkdir "$work/ovnha-sb-degraded" # the update fails
expect 1 monitor 190 unreachable "${ordered[@]}"
rmdir "$work/ovnha-sb-degraded"
expect 1 monitor 0 unreachable "${ordered[@]}"
ok "an attribute has the reason" grep -q unreachable "$work/ovnha-sb-degraded"
sed -i s/105/124/ "$work/tools/cibadmin" # a timeout
expect 1 monitor 190 unreachable "${ordered[@]}"
rm "$work/tools/cibadmin"

with_alert() { # CODE AGENT [SELECTION]
	local expecting="the alert ${*:2}"
	cibadmin --empty |
		sed "s|</configuration>|<alerts><alert id='a' path='/$2'>${3:+<select>$3</select>}</alert></alerts>&|" >"$work/cib"
	expect 1 monitor "$1" unreachable "${ordered[@]}"
}

if command -v cibadmin >/dev/null; then
	for selected in ovndb-in-sync:190 sb-degraded:0; do
		with_alert "${selected#*:}" ovnha-alert \
			"<select_resources/><select_attributes><attribute id='b' name='ovnha-${selected%:*}'/></select_attributes>"
	done
	with_alert 0 ovnha-alert "<select_resources/><select_attributes/>"
	with_alert 190 snmp
	with_alert 190 snmp "<select_resources/><select_attributes/>"
	with_alert 0 snmp "<select_fencing/>"
fi
expect 1 stop 0 "${ordered[@]}"
is "a stop withdraws it" "$(<"$work/ovnha-sb-degraded")" none

# A lease blocks the start of a program as a hung disk does, until the kernel revokes it.
tool_hangs() { ! dd if="$work/tools/attrd_updater" iflag=nonblock of=/dev/null; }

expecting="a tool that cannot be read"
touch /run/ovn/relay-sb.pid.degraded
python3 -c 'import fcntl, signal
signal.signal(signal.SIGIO, signal.SIG_IGN)
fcntl.fcntl(0, fcntl.F_SETLEASE, fcntl.F_WRLCK)
print("held", flush=True)
signal.pause()' <"$work/tools/attrd_updater" >"$work/lease" &
holder=$!
ok_within 30 "the tool is leased" test -s "$work/lease"
expect 1 stop 0 "${ordered[@]}" OCF_RESKEY_CRM_meta_timeout=10000
ok "the stop has not waited for it" tool_hangs
kill "$holder"
ok "the withdrawal is still due" rm /run/ovn/relay-sb.pid.degraded

expecting="a long first load"
pid=$(pid_of 1 sb)
kill -STOP "$pid"
loading="^the relay is loading OVN_Southbound from tcp:$vip:6642"
expect 1 start 0 "$loading"
touch -d "1 minute ago" /run/ovn/relay-sb.pid
expect 1 monitor 0 "$loading"
python3 -c 'import json
loading = json.load(open("/run/ovn/relay-sb.loading"))
loading[1] -= 120000
json.dump(loading, open("/run/ovn/relay-sb.loading", "w"))'
expect 1 monitor 190 "^OVN_Southbound is unreachable at"
for bytes in 100:190 5000:0; do # that have arrived since the last monitor: only data extends the time
	python3 -c 'import json, sys
loading = json.load(open("/run/ovn/relay-sb.loading"))
loading[0] -= int(sys.argv[1])
json.dump(loading, open("/run/ovn/relay-sb.loading", "w"))' "${bytes%:*}"
	expect 1 monitor "${bytes#*:}" OVN_Southbound
done
kill -CONT "$pid"
ok_within 30 "the load ends" has second
expect 1 monitor 0
ok "the next load starts with a new time limit" test ! -e /run/ovn/relay-sb.loading

# A stand-in holds the pidfile and the listener, and spins.
expecting="an endless loop that writes a log"
expect 1 stop 0
python3 -c 'import fcntl, os, socket
pidfile, log = open("/run/ovn/relay-sb.pid", "w"), open("/var/log/ovn/relay-sb.log", "a")
control = socket.socket(socket.AF_UNIX)
control.bind("/run/ovn/relay-sb.ctl")
control.listen(0)
fcntl.lockf(pidfile, fcntl.LOCK_EX)
print(os.getpid(), file=pidfile, flush=True)
while True:
    sum(range(100000))
    print("again", file=log, flush=True)' &
spinner=$!
wait_for 30 test -s /run/ovn/relay-sb.pid || bail_out "the stand-in does not start"
expect 1 monitor 0 OCF_RESKEY_CRM_meta_timeout=4000
python3 -c 'import json
silence = json.load(open("/run/ovn/relay-sb.silence"))
silence[2] -= 120000
json.dump(silence, open("/run/ovn/relay-sb.silence", "w"))'
expect 1 monitor 1 "is hung: it uses CPU, but has stopped serving" OCF_RESKEY_CRM_meta_timeout=4000
kill "$spinner"
wait "$spinner" || true
rm /run/ovn/relay-sb.{ctl,pid}
expect 1 stop 0

expecting="two relays"
other=(OCF_RESOURCE_INSTANCE=other)
expect 1 start 0
expect 1 start 1 "^port: '16642' is already in use on this node: find the process" "${other[@]}"
expect 1 start 1 "^port: '6642' is already in use" "${other[@]}" OCF_RESKEY_port=6642
expect 1 start 1 "^address: '192.0.2.1'" "${other[@]}" OCF_RESKEY_port=16643 OCF_RESKEY_address=192.0.2.1
expect 1 monitor 7 "${other[@]}"
expect 1 start 0 "${other[@]}" OCF_RESKEY_port=16643 OCF_RESKEY_address=127.0.0.1
ok "a client reads from either" has second
ok "a client reads from the other" has second tcp:127.0.0.1:16643
expect 1 stop 0 "${other[@]}"
expect 1 monitor 0

expecting="TLS"
openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=relay -keyout key.pem -out cert.pem 2>/dev/null
openssl genrsa -out other.pem 2048 2>/dev/null
tls=("${other[@]}" OCF_RESKEY_port=16644 OCF_RESKEY_protocol=ssl OCF_RESKEY_privkey="$work/key.pem"
	OCF_RESKEY_cert="$work/cert.pem" OCF_RESKEY_cacert="$work/cert.pem")
expect 1 start 0 "${tls[@]}"
ok "a client reads" ovsdb-client --private-key=key.pem --certificate=cert.pem --ca-cert=cert.pem \
	dump ssl:127.0.0.1:16644 OVN_Southbound SB_Global
transact() { # DATABASE OPERATION: as a chassis named "relay"
	ovsdb-client --timeout=30 --private-key=key.pem --certificate=cert.pem --ca-cert=cert.pem \
		transact ssl:127.0.0.1:16644 "[\"$1\",$2]"
}
expect 1 stop 0 "${tls[@]}"

expecting="a feeder with TLS"
ovsdb-tool create tls.db /usr/share/ovn/ovn-sb.ovsschema
ovsdb-server --detach --no-chdir --pidfile="$work/tls.pid" --unixctl="$work/tls.ctl" -vconsole:off -vsyslog:off \
	--private-key=key.pem --certificate=cert.pem --ca-cert=cert.pem --remote="pssl:6645:$vip" tls.db
expect 1 start 0 "${tls[@]}" "${resumes[@]}" OCF_RESKEY_sb_db="ssl:$vip:6645"
ok_within 30 "a client writes" answers '*"uuid"*' \
	transact OVN_Southbound '{"op":"insert","table":"Address_Set","row":{"name":"encrypted"}}'
ok "the database has it" grep -q encrypted tls.db
expect 1 stop 0 "${tls[@]}"

plain_write() { ovsdb-client --timeout=10 transact tcp:127.0.0.1:16644 "[\"OVN_Southbound\",$(insert plain | tr -d '[]')]"; }

expecting="the default protocol with a TLS database"
expect 1 start 0 "${tls[@]}" OCF_RESKEY_protocol= OCF_RESKEY_sb_db="ssl:$vip:6645"
ok_within 30 "a client with a certificate writes" answers '*"uuid"*' \
	transact OVN_Southbound '{"op":"insert","table":"Address_Set","row":{"name":"default"}}'
refused "a client without one is refused" plain_write
refused "the database lacks its row" grep -q '"plain"' tls.db
expect 1 stop 0 "${tls[@]}"
expecting="protocol=tcp with a TLS database"
expect 1 start 0 "${tls[@]}" OCF_RESKEY_protocol=tcp OCF_RESKEY_sb_db="ssl:$vip:6645"
ok_within 30 "a plain client writes" answers '*"uuid"*' plain_write
expecting="a plain relay that should have TLS, as after an upgrade"
expect 1 monitor 190 "without TLS" "${tls[@]}" OCF_RESKEY_protocol= OCF_RESKEY_sb_db="ssl:$vip:6645"
expect 1 stop 0 "${tls[@]}"
kill "$(<tls.pid)"

expecting="RBAC"
sbctl 1 -- --id=@p create RBAC_Permission table=Chassis_Private authorization=name insert_delete=true \
	-- create RBAC_Role name=ovn-controller permissions:Chassis_Private=@p >/dev/null
expect 1 start 0 "${tls[@]}" OCF_RESKEY_rbac_role=ovn-controller
ok_within 30 "a chassis writes its own row" answers '*"uuid"*' \
	transact OVN_Southbound '{"op":"insert","table":"Chassis_Private","row":{"name":"relay"}}'
ok "but not that of another" answers '*RBAC rules*' \
	transact OVN_Southbound '{"op":"insert","table":"Chassis_Private","row":{"name":"other"}}'
ok "nor any other table" answers '*RBAC rules*' \
	transact OVN_Southbound '{"op":"insert","table":"Address_Set","row":{"name":"denied"}}'
ok "nor the listener database" answers '*RBAC rules*' \
	transact Local_Config '{"op":"delete","table":"Config","where":[]}'
is "the database has only the permitted row" \
	"$(sbctl 1 --bare --columns=name list Chassis_Private)$(sbctl 1 find Address_Set name=denied)" relay
expect 1 stop 0 "${tls[@]}"
expect 1 validate-all 6 "^rbac_role: 'ovn-controller' requires TLS" OCF_RESKEY_rbac_role=ovn-controller
expect 1 validate-all 6 "OVN_Northbound does not support RBAC" "${tls[@]}" OCF_RESKEY_rbac_role=ovn-controller \
	OCF_RESKEY_database=OVN_Northbound OCF_RESKEY_nb_db=tcp:127.0.0.1:6641

forget_parameters 1
expecting="TLS"
expect 1 start 2 "^the key '$work/other.pem' does not match the certificate" "${tls[@]}" OCF_RESKEY_privkey="$work/other.pem"
expect 1 start 2 "^cert: '/none' cannot be read: expected a PEM file" "${tls[@]}" OCF_RESKEY_cert=/none

refuses() { # REASON NAME=VALUE...
	expecting=${2#OCF_RESKEY_}
	expect 1 start 6 "$@" "${other[@]}"
	expect 1 validate-all 6 "$@" "${other[@]}"
}

refuses "^sb_db is required: expected tcp:ADDRESS:PORT" OCF_RESKEY_sb_db=
refuses "^nb_db is required: expected tcp:ADDRESS:PORT" OCF_RESKEY_database=OVN_Northbound
refuses "^database: 'OVN_IC_Northbound' cannot be relayed: expected OVN_Southbound or" \
	OCF_RESKEY_database=OVN_IC_Northbound
for place in 192.0.2.10:6642 tcp:192.0.2.10 tcp:192.0.2.300:6642 tcp:2001:db8::1:6642 tcp:host:0 \
	ptcp:6642:192.0.2.10 unix:/run/db.sock; do
	refuses "^sb_db: '$place' is not a database address: expected tcp:ADDRESS:PORT" \
		OCF_RESKEY_sb_db="tcp:[2001:db8::1]:6642,$place"
done
for place in tcp:192.0.2.10:6642,tcp:192.0.2.11:6642 'tcp:[::1]:6642,tcp:[::2]:6642' tcp:host:6642 tcp:192.0.2.10:; do
	refuses "^sb_db: '.*' does not work with resync=incremental: expected only the virtual IP" \
		OCF_RESKEY_sb_db="$place" "${resumes[@]}"
done
expect 1 validate-all 0 OCF_RESKEY_sb_db='tcp:[2001:db8::1]:6642' "${resumes[@]}"
refuses "^client_resume: 'yes' requires a feeder: set resync=incremental" OCF_RESKEY_client_resume=yes
refuses "^client_resume: 'yes' does not work with OVN_Northbound" "${shares[@]}" \
	OCF_RESKEY_database=OVN_Northbound OCF_RESKEY_nb_db=tcp:127.0.0.1:6641
refuses "^port: '0' is not a valid port: expected" OCF_RESKEY_port=0
refuses "^protocol: 'udp' is not a valid protocol: expected tcp or ssl" OCF_RESKEY_protocol=udp
refuses "^address: 'here' is not a valid IP address: expected" OCF_RESKEY_address=here
refuses "^inactive_probe_interval: '5' is not a valid probe interval: expected" OCF_RESKEY_inactive_probe_interval=5
expecting="a wrong parameter"
expect 1 stop 0 OCF_RESKEY_port=0
expect 1 monitor 7
is "the database has not been touched" "$(pid_of 1 sb)$(not_the_relays)" "$database$files"

expecting="no such action"
expect 1 promote 3
expect 1 meta-data 0
if command -v xmllint >/dev/null; then ok "what it says of itself is XML" xmllint --noout "$work/out"; fi
kill "$database"
finish
