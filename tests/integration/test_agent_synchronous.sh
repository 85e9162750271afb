#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The listeners of synchronous databases, with real servers and gates.  The test takes the
# daemon's place: it tells each new gate to hold nothing.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"
# shellcheck source=tests/lib/certificates.sh
. "$OVNHA_SRCDIR/tests/lib/certificates.sh"

touch "$work/probe"
chown nobody "$work/probe" 2>/dev/null || skip_all "a user namespace has no second user"
make_ca chassis1
tls=(--private-key="$work/chassis1.key" --certificate="$work/chassis1.pem" --ca-cert="$work/chassis1.pem")
config+=(OCF_RESKEY_sb_master_protocol=ssl
	OCF_RESKEY_ovn_sb_db_privkey="$work/chassis1.key" OCF_RESKEY_ovn_sb_db_cert="$work/chassis1.pem"
	OCF_RESKEY_ovn_sb_db_cacert="$work/chassis1.pem")
both=("OCF_RESKEY_synchronous=nb sb" OCF_RESKEY_guard=yes)
state=$(state_dir 1)/ovndb
declare -A schema=([nb]=OVN_Northbound [sb]=OVN_Southbound [ic-nb]=OVN_IC_Northbound)

gate() { ovs-appctl --timeout=30 --target="$state/$1-gate.ctl" "${@:2}"; } # DB COMMAND...

release() {
	local file
	for file in "$state"/*-gate.json; do
		[[ ! -e $file || $file == *-replica-gate.json ]] || gate "$(basename "$file" -gate.json)" gate/await >/dev/null
	done
}

# Synchronous mode needs guard=yes.  The plans then involve the daemon, unless the instance has none.
without_daemon() {
	sed -i -E 's/("guarded": )[^,]*/\1"no"/' "$(state_dir 1)"/*/memory.json
}

plan() { # ACTION CODE [REASON] [NAME=VALUE...]: like expect, in synchronous mode
	local agent=$OVNHA_BUILDDIR/tests/lib/run_plan config=("${config[@]}" "${both[@]}")
	without_daemon
	expect 1 "$@"
}

promote() { plan promote 0 "$@" && release; }
monitor() { plan monitor 8 "${as_promoted[@]}" && release; }

audit() {
	local agent=$OVNHA_BUILDDIR/tests/lib/run_plan
	run 1 audit OCF_RESKEY_guard=yes OCF_RESKEY_synchronous="$1"
	cat "$work/out"
}

listeners_of() { # PROGRAM: its TCP listeners, with * for an ephemeral port
	ss -Hltnp | awk -v name="\"$1\"" 'index($0, name) { print $4 }' |
		sed -E 's/:[3-6][0-9]{4}$/:*/' | sort | paste -sd' '
}

add_row() { # nb|sb TARGET [COLUMN=VALUE...]
	"$1ctl" 1 -- --id=@c create Connection "target=\"$2\"" "${@:3}" \
		-- add "${1^^}_Global" . connections @c >/dev/null
}

write() { # DB METHOD: prints written, read-only, denied (by RBAC) or unreachable
	local reply table=Address_Set
	[[ $1 != ic-nb ]] || table=Transit_Switch
	reply=$(ovsdb-client --timeout=20 "${tls[@]}" transact "$2" "[\"${schema[$1]}\",
		{\"op\":\"insert\",\"table\":\"$table\",\"row\":{\"name\":\"set$RANDOM$RANDOM\"}}]" 2>&1) || true
	case $reply in
	'[{"uuid"'*) echo written ;;
	*'read only mode'*) echo read-only ;;
	*'RBAC rules'*) echo denied ;;
	*) echo unreachable ;;
	esac
}

is_holding() { gate "$1" gate/status | grep -qE '"holding": ?true'; } # DB

owner_of() { # PATH: the program that listens there
	python3 -c 'import socket, struct, sys
s = socket.socket(socket.AF_UNIX)
s.connect(sys.argv[1])
pid = struct.unpack("3i", s.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0]
print(open("/proc/%d/comm" % pid).read().strip())' "$1" 2>/dev/null || echo none
}

owners() { # of the sockets to which the forwarders connect local clients
	echo "$(owner_of "$state/nb-gate/local") $(owner_of "$state/sb-gate/local")"
}

mounted_write() { write nb "unix:$work/mounted.sock"; }

# The private socket leaves the server with a row that no gate has released.
add_unconfirmed() { # SWITCH
	gate nb gate/await --hold >/dev/null
	ovn-nbctl --timeout=30 --db=unix:/run/ovn/ovnnb_db.priv ls-add "$1"
}

retry() { ovn-nbctl --timeout=30 --may-exist ls-add "$1"; } # SWITCH

# COMMAND gets no reply until the gate releases it, and then succeeds.
is_held_by() { # DB COMMAND...
	local pid held=0
	gate "$1" gate/await --hold >/dev/null
	"${@:2}" >/dev/null &
	pid=$!
	wait_for 30 is_held_or_done "$1" "$pid" && alive "$pid" || held=1
	release
	wait "$pid" && return "$held"
}

is_held() { is_held_by nb "$@"; } # COMMAND...

is_held_or_done() { is_holding "$1" || gone "$2"; } # DB PID

ovn_ctl_status() { "$ovn_ctl" status_ovnnb; }

add_switch() { ovn-nbctl --timeout=60 ls-add "$1"; } # NAME: as an operator types it

occupy() { # ADDRESS PORT: until vacate
	python3 -c 'import signal, socket, sys
s = socket.create_server((sys.argv[1], int(sys.argv[2])))
signal.pause()' "$@" &
	occupant=$!
	wait_for 30 listens "$1:$2" || bail_out "cannot occupy $1:$2"
}

vacate() {
	kill "$occupant"
	wait "$occupant" || true
}

check_gate_beside() { # ADDRESS PORT CODE [REASON] [NAME=VALUE...]
	local expecting="$expecting, $1:$2 is in use"
	occupy "$1" "$2"
	plan check-gate "${@:3}"
	vacate
}

cluster_says_promoted 2 1

expecting="no cluster"
expect 1 start 5 "^the gate '/nowhere' cannot be executed" "${both[@]}" OVNHA_GATE=/nowhere
expect 1 start 0
is "nothing listens" "$(listening)" ""

expecting="asynchronous mode"
config+=(OCF_RESKEY_sb_rbac_role=ovn-controller OCF_RESKEY_sb_privileged_port=16642)
expect 1 promote 0
asynchronous_status=$(ovn_ctl_status)
add_row nb ptcp:6641:127.0.0.9
expect 1 demote 0

expecting="the readiness check of a replica"
plan check-gate 0
is "it is complete" "$(paste -sd' ' "$work/out")" "complete complete"
check_gate_beside "$vip" 6641 1 "^nb_master_port: '6641' is already in use"
check_gate_beside 127.0.0.9 6641 0
check_gate_beside 127.0.0.8 6641 0
check_gate_beside "$vip" 16642 1 "^sb_privileged_port: '16642' is already in use"
check_gate_beside 127.0.0.1 6644 1 "^sb_replication_port: '6644' is already in use"
make_ca other
plan check-gate 1 "does not match" OCF_RESKEY_ovn_sb_db_privkey="$work/other.key"
kill -STOP "$(pid_of 1 sb)"
plan check-gate 1 "does not match" OCF_RESKEY_ovn_sb_db_privkey="$work/other.key" OCF_RESKEY_CRM_meta_timeout=10000
kill -CONT "$(pid_of 1 sb)"
is "a stalled server leaves it incomplete" "$(paste -sd' ' "$work/out")" "complete incomplete"

expecting="only a user's row is left"
expect 1 promote 0
nbctl 1 set-connection ptcp:6641:127.0.0.9
expect 1 demote 0
check_gate_beside "$vip" 6641 1 "^nb_master_port: '6641' is already in use"

expecting="a user's row covers the virtual IP"
expect 1 promote 0
nbctl 1 set-connection ptcp:6641
expect 1 demote 0
check_gate_beside "$vip" 6641 1 "^nb_master_port: '6641' is already in use"
check_gate_beside 127.0.0.9 6641 1 "^nb_master_port: '6641' is already in use"

expecting="a user's row replaces ovnha's"
expect 1 promote 0
nbctl 1 set-connection pssl:6641:127.0.0.9
expect 1 demote 0
check_gate_beside "$vip" 6641 0
expect 1 promote 0
nbctl 1 del-connection
expect 1 demote 0

# Unlike a simple client, the daemon keeps its session when the server adds a database.
ovn-nbctl --detach --pidfile="$work/nbctl.pid" --unixctl="$work/nbctl.ctl" >/dev/null 2>&1
ok "the daemon of ovn-nbctl reads the replica" ovn-nbctl --timeout=30 --unixctl="$work/nbctl.ctl" show
refused "an asynchronous server has no private socket" test -e /run/ovn/ovnnb_db.priv

expecting="a promotion that fails before the gates start"
ctl 1 nb ovsdb-server/add-remote "punix:$work/extra.sock"
rm -f "$state/nb.listener"
mkdir "$state/nb.listener"
plan promote 1 nb.listener
rmdir "$state/nb.listener"
is "[data-loss] the writable server has no local listener" \
	"$(state 1 nb) $(owners) $(write nb "$(socket 1 nb)") $(owner_of "$work/extra.sock")" \
	"active none none unreachable none"
plan demote 0

expecting="a promotion after asynchronous mode"
plan promote 0
is "[data-loss] the gates have the default sockets" "$(owners)" "ovnha-gate ovnha-gate"
is "the gates have all ports" "$(listeners_of ovnha-gate)" \
	"127.0.0.100:16642 127.0.0.100:6641 127.0.0.100:6642 127.0.0.1:6643 127.0.0.1:6644"
is "[data-loss] the servers listen only for the gate's RBAC clients" "$(listeners_of ovsdb-server)" "127.0.0.1:*"
write nb "tcp:$vip:6641" >reply &
ok_within 30 "[data-loss] a new gate holds the reply" is_holding nb
release
wait $!
is "until it is released" "$(<reply)" written
is "the client port has RBAC" "$(write sb "ssl:$vip:6642")" denied
is "the privileged port does not" "$(write sb "ssl:$vip:16642")" written
ok "ovsdb-client needs no database name over TLS" has_default_database "ssl:$vip:16642" "${tls[@]}"
is "it lists only OVN's database" "$(ovsdb-client "${tls[@]}" list-dbs "ssl:$vip:16642" | paste -sd' ')" \
	"OVN_Southbound _Server"
refused "that port rejects another CA's certificate" ovsdb-client --private-key="$work/other.key" \
	--certificate="$work/other.pem" --ca-cert="$work/chassis1.pem" list-dbs "ssl:$vip:16642"
is "and plain TCP" "$(write sb "tcp:$vip:16642")" unreachable
ok "[data-loss] the gate holds its clients" is_held_by sb ovn-sbctl --timeout=60 "${tls[@]}" --db="ssl:$vip:16642" show
is "the server lists OVN's database first" "$(ctl 1 nb ovsdb-server/list-dbs | head -n 1)" OVN_Northbound
is "so ovn-ctl reports what it does without the gate" "$(ovn_ctl_status)" "$asynchronous_status"
is "[split-brain] the replication ports take no write" \
	"$(write nb tcp:127.0.0.1:6643) $(write sb ssl:127.0.0.1:6644)" "read-only read-only"
is "nor plain TCP instead of TLS" "$(write sb tcp:127.0.0.1:6644)" unreachable
refused "other users cannot reach a backend" \
	setpriv --reuid=nobody ovsdb-client list-dbs "unix:$state/nb-gate/clients0"
monitor
is "a monitor finds the listeners in order" "$(grep -v publish-score "$work/out")" ""
is "nothing bypasses the gate" "$(audit nb)" '{"bypassing":[],"unserved":[]}'

expecting="the default socket"
ok "[data-loss] the gate holds plain ovn-nbctl" is_held add_switch plain
nbctl 1 ls-del plain
ok "[data-loss] and its daemon from before the promotion" \
	is_held ovn-nbctl --timeout=60 --unixctl="$work/nbctl.ctl" ls-add daemon
nbctl 1 ls-del daemon
kill "$(<"$work/nbctl.pid")"
is "it has the owner and mode of the server's sockets" \
	"$(stat -c '%U %G %a' /run/ovn/ovnnb_db.sock)" "$(stat -c '%U %G %a' /run/ovn/ovnnb_db.ctl)"
gate nb gate/await --hold >/dev/null
plan monitor 8 "${as_promoted[@]}"
is "a monitor is not held" "$(grep -v publish-score "$work/out")/$(is_holding nb || echo idle)" /idle
release
ctl 1 nb ovsdb-server/add-remote punix:/run/ovn/ovnnb_db.sock
is "it is reported if the server takes it" "$(audit nb)" \
	'{"bypassing":["punix:/run/ovn/ovnnb_db.sock"],"unserved":[]}'
monitor
ok "[data-loss] a monitor returns it to the gate" is_held ovn-nbctl --timeout=60 show
rm /run/ovn/ovnnb_db.sock /run/ovn/ovnsb_db.priv
monitor
is "a monitor replaces deleted sockets" "$(owners) $(owner_of /run/ovn/ovnsb_db.priv)" \
	"ovnha-gate ovnha-gate ovsdb-server"
ok "[data-loss] and the new default socket is held" is_held add_switch replaced
nbctl 1 ls-del replaced
pid=$(<"$state/nb-forwarder.pid")
kill -9 "$pid"
wait_for 30 gone "$pid"
pid=$(gate_pid 1 nb)
plan update-sockets 0
is "a dead forwarder is replaced, and the gate stays" "$(write nb "$(socket 1 nb)") $(gate_pid 1 nb)" "written $pid"
touch "$work/mounted.sock"
mount --bind /run/ovn/ovnnb_db.sock "$work/mounted.sock"
chmod 777 /run/ovn/ovnnb_db.sock

expecting="a replica"
expect 2 start 0
post_promote 2 1
ok_within 30 "it replicates over TLS through the gate" follows 2 sb ssl:127.0.0.1:6644
nbctl 1 ls-add sw0
ok_within 30 "and over TCP" has_switches 2 sw0
expect 2 stop 0

expecting="the other agents"
for type in ovn-northd ovn-relay; do
	for action in start monitor stop; do
		agent=${agent%ovndb-servers}$type expect 1 "$action" 0 OCF_RESOURCE_TYPE="$type" \
			OCF_RESOURCE_INSTANCE="$type" OCF_RESKEY_nb_db="tcp:$vip:6641" OCF_RESKEY_sb_db="ssl:$vip:16642" \
			OCF_RESKEY_privkey="$work/chassis1.key" OCF_RESKEY_cert="$work/chassis1.pem" \
			OCF_RESKEY_cacert="$work/chassis1.pem" OCF_RESKEY_port=7642
	done
done

expecting="listeners beside the gate"
pid=$(gate_pid 1 nb)
add_row nb tcp:127.0.0.1:7642
ctl 1 nb ovsdb-server/add-remote ptcp:7643:127.0.0.1
is "a remote is reported, and so is an outgoing row" "$(audit nb)" \
	'{"bypassing":["ptcp:7643:127.0.0.1"],"unserved":["tcp:127.0.0.1:7642"]}'
nbctl 1 del-connection
ctl 1 nb ovsdb-server/add-remote tcp:127.0.0.1:7642
ctl 1 nb ovsdb-server/add-remote "punix:$work/socket:7645"
ctl 1 nb ovsdb-server/add-remote db:OVN_Northbound,NB_Global,connections
is "every kind is reported" "$(audit nb | grep -o ':764[2345]\|NB_Global' | sort | paste -sd' ')" \
	":7642 :7643 :7645 NB_Global"
monitor
is "[data-loss] a monitor removes them" "$(audit nb) $(listeners_of ovsdb-server)" \
	'{"bypassing":[],"unserved":[]} 127.0.0.1:*'
ovsdb-client transact "$(socket 1 nb)" \
	'["ovnha_gate",{"op":"update","table":"Connection","where":[],"row":{"target":"ptcp:7645"}}]' >reply
ok "[data-loss] no client can move a backend" grep -q 'constraint violation' reply
plan reload-agent 0 OCF_RESKEY_inactive_probe_interval=7000
ok "a probe interval reaches the backend" \
	grep -qx 7000 <(ovsdb-client --data=bare dump unix:/run/ovn/ovnnb_db.priv ovnha_gate Connection inactivity_probe | tr -d ' ')
is "none of this has restarted the gate" "$(gate_pid 1 nb)" "$pid"
ok "ovsdb-client needs no database name" has_default_database "$(socket 1 nb)"
is "the replication port still works" "$(write nb tcp:127.0.0.1:6643)" read-only

expecting="rows beside the client ports"
add_row nb ptcp:7641
add_row nb "punix:$work/row.sock"
add_row sb pssl:7652:127.0.0.9 role=ovn-controller
add_row sb "pssl:7653:$vip" inactivity_probe=7001
add_row sb ptcp:7654:127.0.0.1 read_only=true
monitor
is "they are served" "$(write nb tcp:127.0.0.1:7641) $(write nb "unix:$work/row.sock") $(write sb "ssl:$vip:7653")" \
	"written written written"
is "with their restrictions" "$(write sb ssl:127.0.0.9:7652) $(write sb tcp:127.0.0.1:7654) $(write sb "tcp:$vip:7653")" \
	"denied read-only unreachable"
ok "and probe intervals" answers '*7001*' ovsdb-client dump unix:/run/ovn/ovnsb_db.priv ovnha_gate Connection
ok "[data-loss] the gate holds another port" is_held ovn-nbctl --timeout=60 --db=tcp:127.0.0.1:7641 show
ok "[data-loss] and a Unix socket" is_held ovn-nbctl --timeout=60 --db="unix:$work/row.sock" show
is "nothing is reported" "$(audit 'nb sb')" '{"bypassing":[],"unserved":[]}{"bypassing":[],"unserved":[]}'
nbctl 1 del-connection
sbctl 1 del-connection
monitor
is "deleted rows are closed" "$(write nb tcp:127.0.0.1:7641) $(write nb "unix:$work/row.sock")" "unreachable unreachable"

expecting="plain rows of a database with ssl"
sbctl 1 set-connection "ptcp:6642:$vip" ptcp:16642 ptcp:7657 'ptcp:7658:[::]' read-only ptcp:7659
is "the gate does not follow the table by itself" "$(write sb tcp:127.0.0.1:7657)" unreachable
monitor
is "no plain client is served" \
	"$(for to in "$vip":{6642,16642} 127.0.0.1:765{7,8,9}; do write sb "tcp:$to"; done | sort -u)" unreachable
is "TLS clients are" "$(write sb "ssl:$vip:6642") $(write sb "ssl:$vip:16642")" "denied written"

expecting="rows that would harm the resource"
occupy "$vip" 7655
for target in ptcp:6642 ptcp:6644 "ptcp:7655:$vip" ptcp:7656:localhost punix:/run/ovn/ovnnb_db.priv \
	punix:/missing/directory "punix:$work/a=unix:b" "punix:$work/probe"; do
	add_row nb "$target"
done
monitor
plan restart-gate 0
release
is "[outage] both databases are served" "$(write nb "tcp:$vip:6641") $(write sb "ssl:$vip:16642")" "written written"
is "the server keeps its private socket" "$(owner_of /run/ovn/ovnnb_db.priv)" ovsdb-server
ok "a file is not replaced" test -f "$work/probe"
is "a host name does not become the virtual IP" "$(write nb "tcp:$vip:7656")" unreachable
is "all are reported" "$({ audit nb && gate nb gate/status; } | python3 -c 'import sys, json
audit, end = json.JSONDecoder().raw_decode(text := sys.stdin.read())
print(len(audit["unserved"]), len(json.loads(text[end:])["unbound"]))')" "4 4"
vacate
nbctl 1 del-connection

expecting="a user's rows cannot be bound"
occupy 127.0.0.9 6641
add_row nb ptcp:6641:127.0.0.9
add_row nb 'ptcp:6641:[fe80::1]'
monitor
is "[outage] the other listeners are served" "$(write nb "tcp:$vip:6641") $(write nb "$(socket 1 nb)")" "written written"
ok "the gate reports both rows" answers \
	'*"unbound":?"127.0.0.9:6641: Address already in use","?fe80::1?:6641: *' gate nb gate/status
plan restart-gate 0
release
pid=$(gate_pid 1 nb)
vacate
ok_within 30 "the gate listens once the address is free" listens 127.0.0.9:6641
is "it serves that row, without a restart" "$(write nb tcp:127.0.0.9:6641) $(gate_pid 1 nb)" "written $pid"
ok "it reports only the other row" answers '*"unbound":?"?fe80::1?:6641: *' gate nb gate/status
nbctl 1 del-connection

expecting="a user's restrictions"
sbctl 1 set-connection read-only pssl:16642
nbctl 1 set-ssl "$work/chassis1.key" "$work/chassis1.pem" "$work/chassis1.pem"
nbctl 1 set-connection pssl:6641 "ptcp:6641:$vip"
monitor
is "read_only applies, on the row's address" "$(write sb ssl:127.0.0.7:16642)" read-only
is "TLS applies, with the SSL table's files" \
	"$(write nb "ssl:$vip:6641") $(write nb "tcp:$vip:6641")" "written unreachable"
ok "ovsdb-client needs no database name with those files" has_default_database "ssl:$vip:6641" "${tls[@]}"
is "the weaker row is reported" "$(audit nb)" '{"bypassing":[],"unserved":["ptcp:6641:'$vip'"]}'
for key in "$work/other.key" "$work/missing.key"; do
	nbctl 1 set-ssl "$key" "$work/chassis1.pem" "$work/chassis1.pem"
	monitor
	is "[outage] with ${key##*/} in the table, only TLS fails" \
		"$(write nb "ssl:$vip:6641") $(write nb "$(socket 1 nb)") $(write nb tcp:127.0.0.1:6643)" \
		"unreachable written read-only"
done
nbctl 1 set-ssl "$work/chassis1.key" "$work/chassis1.pem" none
monitor
is "a table without a CA is left to the server" "$(write nb "ssl:$vip:6641")" written
nbctl 1 del-ssl
nbctl 1 del-connection
sbctl 1 del-connection
sbctl 1 -- --id=@s create SSL ssl_ciphers=ECDHE-ECDSA-AES128-GCM-SHA256 -- set SB_Global . ssl=@s >/dev/null
monitor
ok "the SSL table's ciphers apply to replicas" \
	grep -qw ECDHE-ECDSA-AES128-GCM-SHA256 <(openssl s_client -connect 127.0.0.1:6644 -tls1_2 \
		-key chassis1.key -cert chassis1.pem </dev/null 2>&1)

expecting="node_addresses is reloaded"
plan reload-agent 0 "OCF_RESKEY_node_addresses=node1:[::1]"
release
is "the replication port has moved" "$(write nb 'tcp:[::1]:6643') $(write nb tcp:127.0.0.1:6643)" \
	"read-only unreachable"
plan reload-agent 0
release

expecting="two Corosync links"
echo '{"format":1,"nodes":[{"id":1,"name":"node1","host":"","address":"127.0.0.1",
	"links":[{"host":"","address":"127.0.1.1"}]}]}' >"$state/nodes.json"
plan monitor 8 "${as_promoted[@]}" OCF_RESKEY_node_addresses=
is "replicas can use both" "$(write nb tcp:127.0.0.1:6643) $(write nb tcp:127.0.1.1:6643)" "read-only read-only"
rm "$state/nodes.json"
monitor

expecting="a dead gate"
pid=$(gate_pid 1 nb)
kill -9 "$pid"
wait_for 30 gone "$pid"
is "[data-loss] the default socket does not fall back to the server" "$(write nb "$(socket 1 nb)")" unreachable
plan restart-gate 0
release
ok "[data-loss] a new gate holds the default socket" is_held add_switch restarted
is "a bind mount of it still works" "$(mounted_write)" written
is "the daemon can start it again" "$(write nb "tcp:$vip:6641") $(write nb tcp:127.0.0.1:6643)" "written read-only"
pid=$(gate_pid 1 sb)
kill -9 "$pid"
wait_for 30 gone "$pid"
monitor
is "and so can a monitor" "$(write sb "ssl:$vip:16642")" written

expecting="the server's file is replaced by a copy"
ok "a gate normally watches it" grep -q '"watching": *true' <(gate nb gate/status)
file=$(tr '\0' '\n' <"/proc/$(gate_pid 1 nb)/cmdline" | sed -n 's/^--database=//p')
mv "$file" "$file.original"
cp -p "$file.original" "$file"
plan restart-gate 0
ok "[data-loss] a new gate does not rely on the copy" grep -q '"watching": *false' <(gate nb gate/status)
mv "$file.original" "$file"
release

expecting="the server's open file is unknown"
pidfile=$(tr '\0' '\n' <"/proc/$(pid_of 1 nb)/cmdline" | sed -n 's/^--pidfile=//p')
mv "$pidfile" "$pidfile.hidden"
plan restart-gate 0
mv "$pidfile.hidden" "$pidfile"
ok "[data-loss] a new gate does not rely on the file" grep -q '"watching": *false' <(gate nb gate/status)
release

expecting="the administrator's probe interval"
keeps_silent_clients() { grep -qaF -- --keep-silent-clients "/proc/$(gate_pid 1 nb)/cmdline"; }
refused "by default, the gate resets the clients of a lost host" keeps_silent_clients
plan demote 0
promote OCF_RESKEY_inactive_probe_interval=60000
ok "a long interval keeps them" keeps_silent_clients
monitor

expecting="a demotion with an unconfirmed write"
add_unconfirmed lost
plan demote 0
plan update-sockets 0
refused "[data-loss] a retry does not find the row" retry lost

expecting="the successor lacks that write"
expect 2 start 0
expect 2 promote 0 OCF_RESKEY_master_ip=127.0.0.101
plan notify 0 OCF_RESKEY_CRM_meta_notify_type=post OCF_RESKEY_CRM_meta_notify_operation=promote \
	OCF_RESKEY_CRM_meta_notify_promote_uname=node2 OCF_RESKEY_synchronous_durable=no
ok_within 30 "the former active node resyncs" follows 1 nb tcp:127.0.0.2:6643
plan update-sockets 0
is "plain ovn-nbctl reads the replica" "$(switches 1)" sw0
is "so does the bind mount, which cannot write" "$(mounted_write)" read-only
expect 2 stop 0
promote
is "the bind mount works after both switchovers" "$(mounted_write)" written
is "and chmod has lasted" "$(stat -c %a /run/ovn/ovnnb_db.sock)" 777
umount "$work/mounted.sock"

expecting="a restart with an unconfirmed write"
add_unconfirmed lost
expect 1 stop 0 "${both[@]}"
plan start 1 "[Cc]orosync" # at the daemon, after the servers have started
is "the forwarder listens" "$(owner_of /run/ovn/ovnnb_db.sock)" ovnha-forwarder
refused "[data-loss] a retry does not find the row" retry lost

expecting="only the forwarder runs a replaced program"
replaced_programs() { # as a monitor reports them
	rm -f "$work/replaced"
	host_path=$work/recording:$host_path run 1 monitor "${both[@]}" "${probe[@]}"
	cat "$work/replaced" 2>/dev/null || true
}
mkdir "$work/recording"
cat >"$work/recording/attrd_updater" <<END
#!/bin/sh
[ "\$2" != ovnha-ovndb-replaced ] || printf %s "\$4" >$work/replaced
END
chmod 755 "$work/recording/attrd_updater"
cp "$OVNHA_BUILDDIR/gate/ovnha-gate" "$work/ovnha-gate"
pid=$(<"$state/nb-forwarder.pid")
kill -9 "$pid"
wait_for 30 gone "$pid"
plan update-sockets 0 OVNHA_GATE="$work/ovnha-gate"
is "nothing is reported at first" "$(replaced_programs)" ""
install "$OVNHA_BUILDDIR/gate/ovnha-gate" "$work/ovnha-gate"
is "a monitor reports the upgrade" "$(replaced_programs)" ovnha-gate
promote

expecting="version 1.4.0 has attached the backends"
attach_former_backends() {
	ctl 1 nb ovsdb-server/remove-remote db:ovnha_gate,Config,connections
	ovsdb-client get-schema unix:/run/ovn/ovnnb_db.priv ovnha_gate | sed s/ovnha_gate/OVNHA_Gate/ >former.schema
	ctl 1 nb ovsdb-server/remove-db ovnha_gate
	rm -f former.db
	ovsdb-tool create former.db former.schema
	ctl 1 nb ovsdb-server/add-db "$PWD/former.db"
	ctl 1 nb ovsdb-server/add-remote db:OVNHA_Gate,Config,connections
}
attach_former_backends
is "they are no bypass" "$(audit nb)" '{"bypassing":[],"unserved":[]}'
monitor
is "a monitor replaces them" "$(ctl 1 nb ovsdb-server/list-dbs | paste -sd' ') $(write nb "tcp:$vip:6641")" \
	"OVN_Northbound _Server ovnha_gate written"
attach_former_backends
plan demote 0
is "a demotion removes them" "$(ctl 1 nb ovsdb-server/list-dbs | paste -sd' ')" "OVN_Northbound _Server"
promote

expecting="a demotion after the daemon has stopped one gate"
kill "$(gate_pid 1 nb)"
rm "$state/nb-gate.json"
plan demote 0
is "nothing listens" "$(listening)" ""
is "no listener database is left" "$(ctl 1 nb ovsdb-server/list-dbs | sort | paste -sd' ')" "OVN_Northbound _Server"
plan restart-gate 1 "the listeners are closed"

expecting="--peer-ca-cert"
sent_certificates() {
	openssl s_client -showcerts -connect "$vip:16642" -key chassis1.key -cert chassis1.pem </dev/null 2>&1 |
		sed -nE 's/^ [0-9] s:CN ?= ?//p' | xargs
}
for option in --peer-ca-cert --peer; do
	promote OCF_RESKEY_server_args="$option=$work/other.pem"
	is "$option: the gate sends that certificate" "$(sent_certificates)" "chassis1 other"
	ok "$option: ovsdb-client needs no database name" has_default_database "ssl:$vip:16642" "${tls[@]}"
	plan demote 0
done

make_ca switchca
make_certificate chassis2 switchca
cat chassis1.pem switchca.pem >both.pem
as_chassis() { # METHOD
	local tls=(--private-key="$work/chassis2.key" --certificate="$work/chassis2.pem" --ca-cert="$work/chassis1.pem")
	write sb "$1"
}
one_ca=("${config[@]}")
config+=(OCF_RESKEY_nb_master_protocol=ssl OCF_RESKEY_ovn_nb_db_{privkey="$work/chassis1.key",{cert,cacert}="$work/chassis1.pem"}
	OCF_RESKEY_ovn_sb_db_cacert="$work/both.pem")
for mode in synchronous asynchronous; do
	expecting="two CAs, $mode"
	expect 1 stop 0 "${both[@]}"
	expect 1 start 0
	if [[ $mode == synchronous ]]; then
		promote
		add_row sb pssl:7660
		add_row sb pssl:7661 read_only=true
		monitor
		is "$expecting: a chassis can use only the rows with a restriction" \
			"$(as_chassis "ssl:$vip:7660") $(as_chassis "ssl:$vip:7661") $(write sb "ssl:$vip:7660")" "unreachable read-only written"
		sbctl 1 set-connection pssl:16642
		monitor
	else
		expect 1 promote 0
		pid=$(gate_pid 1 sb)
		expect 1 monitor 8 "${as_promoted[@]}"
		is "a monitor keeps the gate, and the user's row is gone" "$(gate_pid 1 sb) $(sbctl 1 get-connection | grep -c 16642)" "$pid 0"
	fi
	is "$expecting: a chassis reaches only the restricted port" \
		"$(as_chassis "ssl:$vip:6642") $(as_chassis "ssl:$vip:16642") $(as_chassis ssl:127.0.0.1:6644)" \
		"denied unreachable unreachable"
	is "$expecting: the control plane reaches the others" \
		"$(write sb "ssl:$vip:16642") $(write sb ssl:127.0.0.1:6644)" "written read-only"
done
expect 1 demote 0
is "the demotion closes every port" "$(listening)" ""
expect 1 stop 0
config=("${one_ca[@]}")
expect 1 start 0

expecting="a load balancer, with IPv6"
promote OCF_RESKEY_listen_on_master_ip_only=no OCF_RESKEY_master_ip=2001:db8::10
is "every address is served" "$(write nb 'tcp:[::1]:6641') $(write nb tcp:127.0.0.7:6641)" "written written"
kill_hard 1 nb
expect 1 demote 0 "${both[@]}"
is "a demotion ends the gate of a dead server" "$(listening)" ""
expect 1 stop 0 "${both[@]}"
refused "a stop leaves no default socket" compgen -G '/run/ovn/ovn?b_db.sock'
refused "and no forwarder" pgrep -f -- "--forward=.*$state/"

expecting="ovn-northd"
expect 1 start 0
plan promote 0 OCF_RESKEY_manage_northd=yes
ok "it works while the gates hold everything" \
	ovn-nbctl --timeout=30 --db=unix:/run/ovn/ovnnb_db.priv --wait=sb ls-add northd
expect 1 stop 0 "${both[@]}" OCF_RESKEY_manage_northd=yes

expecting="a port is in use"
occupy 0.0.0.0 6641
expect 1 start 1 "^nb_master_port: '6641' is already in use" "${both[@]}"
config+=(OCF_RESKEY_ovn_user=daemon OCF_RESKEY_sb_master_protocol=tcp OCF_RESKEY_sb_rbac_role=)
expect 1 start 0
plan promote 1 "^nb: cannot start the gate: cannot listen on .*6641.*in use"
is "the failed promotion leaves no listener" "$(listening)" "0.0.0.0:6641"
vacate

expecting="unprivileged servers"
chown root /run/ovn # as ovn-ctl does when it starts another daemon
plan demote 0
promote
as_user() { setpriv --reuid="$1" --regid="$(id -g "$1")" --clear-groups "${@:2}"; } # USER COMMAND...
ok "[data-loss] the gate holds their user's ovn-nbctl" is_held as_user daemon ovn-nbctl --timeout=60 ls-add user
for name in sock priv; do
	refused "another user cannot connect to ovnnb_db.$name" \
		as_user nobody ovsdb-client list-dbs "unix:/run/ovn/ovnnb_db.$name"
done
install -d -m 755 "$work/closed"
install -d -o daemon "$work/open"
add_row nb "punix:$work/closed/row.sock"
add_row nb "punix:$work/open/row.sock"
monitor
is "a row's socket needs the rights of their user" "$(write nb "unix:$work/closed/row.sock") $(stat -c %U "$work/open/row.sock")" \
	"unreachable daemon"
nbctl 1 del-connection
monitor
is "clients and replicas are served" "$(write nb "tcp:$vip:6641") $(write nb tcp:127.0.0.1:6643)" "written read-only"

expecting="a second resource, with an interconnection database"
first=("${config[@]}") first_state=$state
config+=(OCF_RESOURCE_INSTANCE=ovnic OCF_RESKEY_databases=ic-nb)
state=$(state_dir 1)/ovnic
expect 1 start 0
promote OCF_RESKEY_synchronous=ic-nb
is "it is served" "$(write ic-nb "tcp:$vip:6645") $(write ic-nb tcp:127.0.0.1:6647)" "written read-only"
kill -STOP "$(<"$state/ic-nb-gate.pid")"
expect 1 stop 0
is "a stop ends its hung gate, and no other" "$(listeners_of ovnha-gate)" \
	"127.0.0.100:16642 127.0.0.100:6641 127.0.0.100:6642 127.0.0.1:6643 127.0.0.1:6644"
config=("${first[@]}") state=$first_state

expecting="the state directory is lost, and one server has exited"
pid=$(pid_of 1 sb)
kill "$pid"
wait_for 30 gone "$pid"
rm -r "$state"/{*-gate*,*.started,memory.json}
expect 1 stop 0 "${both[@]}"
is "a stop ends the gates" "$(listening)" ""

finish
