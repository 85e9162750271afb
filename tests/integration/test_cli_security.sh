#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# What `ovnha status`, `doctor` and `switchover` report about Connection rows, RBAC and file modes.  The
# agent and the servers are real; Pacemaker's tools and the daemon replay a healthy cluster.

# shellcheck disable=SC2317 # functions are called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

data=$OVNHA_SRCDIR/tests/data/pacemaker
mkdir -p cli-bin answers cli-state/ovndb
sed "s|</resources>|<resource id='fence' active='true' managed='true'><node name='node1'/><node name='node2'/></resource>&|" \
	"$data/plain.crm_mon.xml" >fenced.xml
cp fenced.xml mon.xml
printf '#!/bin/sh\ncat %s\n' "$work/mon.xml" >cli-bin/crm_mon
# shellcheck disable=SC2016
printf '#!/bin/sh\n[ "$1" = --query ] && cat %s\n' "$work/cib.xml" >cli-bin/cibadmin
printf '#!/bin/sh\necho node3\n' >cli-bin/crm_node
printf '#!/bin/sh\necho "%s"\n' "<pacemaker-result><crmd state='S_IDLE'/></pacemaker-result>" >cli-bin/crmadmin
chmod +x cli-bin/*

ovnha() { # ARGUMENT...
	timeout -k 5 180 env PATH="$work/cli-bin:$PATH" LD_LIBRARY_PATH="$OVNHA_BUILDDIR/libovnha/.libs" \
		OVNHA_STATE_DIR="$work/cli-state" OVNHA_DURABLE_DIR="$(state_dir 1)" \
		"$OVNHA_BUILDDIR/cli/ovnha" "$@" </dev/null 2>&1
}

resources=
parameters() { # NAME=VALUE...: of the resource in the CIB
	local pair pairs='' monitor="<operations><op id='f' name='monitor' interval='60s'/></operations>"
	set -- synchronous=none "$@" # as the servers of this test run
	for pair; do pairs+="<nvpair id='${pair%%=*}' name='${pair%%=*}' value='${pair#*=}'/>"; done
	sed -e "s|10.77.0.100|$vip|; s|<instance_attributes id=\"ovndb-instance_attributes\">|&$pairs|" \
		-e '/"stonith-enabled"/s/false/true/' \
		-e "s|</resources>|<primitive id='fence' class='stonith' type='fence_x'>$monitor</primitive>$resources&|" \
		"$data/plain.cib.xml" >cib.xml
}

# The daemon's report: node3, on which the command runs, is the active.
report() { # [KEY=JSON...]: changes to each database
	python3 - "$vip" "$@" >answers/status <<-'PYTHON'
		import json, sys, xml.etree.ElementTree as tree
		record = tree.parse("cib.xml").find(".//nvpair[@name='ovnha-ovndb-record']").get("value")
		changes = {key: json.loads(value) for key, value in (one.split("=") for one in sys.argv[2:])}
		databases = [{"name": name, "presence": "running", "answered": True, "state": "active",
		              "clients": f"ptcp:{port}:{sys.argv[1]}", **changes}
		             for name, port in (("nb", 6641), ("sb", 6642))]
		print(json.dumps({"judged": {"record": record, "node": "node3", "serving": True},
		                  "nodes": {"node3": {"serving": True, "databases": databases}}}))
	PYTHON
}

# Prints the findings that this test is about, one a line, and keeps the answer in out.json.
findings() { # status|doctor
	ovnha "$1" --json >out.json || true
	python3 - <<-'PYTHON'
		import json, re
		for one in json.load(open("out.json"))["findings"]:
		    code = one.get("code") or one["check"]
		    if re.match("connection|rbac|replication|privileged|northd-port|permissions|user|recorded|no-quorum", code):
		        print(one["severity"], code + ":", one.get("text") or one["meaning"], "=>",
		              one.get("next") or one["pcs"])
	PYTHON
}

finds() { # status|doctor PATTERN...: one for each finding, in their order
	local found i=0 pattern
	findings "$1" >"found.$1"
	mapfile -t found <"found.$1"
	cat "found.$1"
	((${#found[@]} == $# - 1)) || return
	for pattern in "${@:2}"; do [[ ${found[i++]} =~ ^$pattern ]] || return; done
}

doctor_agrees() { # with the last findings of status
	diff <(sed 's/^[^:]*: //; s/ => .*//' found.status | sort) \
		<(findings doctor | sed -n 's/^[a-z]* connections: \(.*\) => .*/\1/p' | sort)
}

# Status does not wait for a slow server, so on a busy machine it may need another try.
both_find() { # DESCRIPTION PATTERN...
	ok_within 30 "status: $1" finds status "${@:2}"
	ok "doctor: $1" doctor_agrees
}

run_remedy() { # that of the first finding of status
	local command
	command=$(sed -n '1s/.*=> on the promoted node: //p' found.status)
	[[ $command ]] && sh -ec "$command"
}

remedied() { # DESCRIPTION [PATTERN...]: what is still found afterwards
	ok "$1: the suggested command runs" run_remedy
	both_find "$1: the command fixed it" "${@:2}"
}

shows_clients() { # NB SB
	ovnha status --json >out.txt || true
	cat out.txt
	grep -qF "\"clients\": \"$1" out.txt && grep -qF "\"clients\": \"$2" out.txt
}

exits_with() { # CODE ARGUMENT...
	local code=0
	ovnha "${@:2}" || code=$?
	((code == $1))
}

switchover_reports() { # PATTERN; the stand-in for cibadmin refuses the move
	ovnha switchover --yes --timeout 30 node1 >out.txt || true
	cat out.txt
	grep -qE "$1" out.txt
}

certificate() { # KEY CERTIFICATE
	openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj "/CN=${2##*/}" -keyout "$1" -out "$2" 2>/dev/null
}

# The defaults of the parameters.
key=/etc/openvswitch/ovnsb-privkey.pem cert=/etc/openvswitch/ovnsb-cert.pem ca=/etc/openvswitch/cacert.pem
certificate "$key" "$cert"
certificate /etc/ovn/nb.key /etc/ovn/nb.pem
cp "$cert" "$ca"
nb_tls=(nb_master_protocol=ssl ovn_nb_db_privkey=/etc/ovn/nb.key ovn_nb_db_cert=/etc/ovn/nb.pem)
tls=(sb_master_protocol=ssl "${nb_tls[@]}" ovn_nb_db_cacert=/etc/ovn/nb.pem)
rbac=("${tls[@]}" sb_rbac_role=ovn-controller)

parameters
report
"$OVNHA_BUILDDIR/tests/lib/fake_helper" cli-state/ovndb/helper.ctl answers &
on_exit kill_jobs
wait_for 30 test -S cli-state/ovndb/helper.ctl || bail_out "the fake daemon does not start"
cluster_says_promoted 2 1
expect 1 start 0
expect 1 promote 0

both_find "nothing in a default installation"
ok "doctor: no advice for it either" finds doctor
ok "... except that the client ports are plain" grep -F 'plain TCP: 6641 (nb), 6642 (sb)' out.json
ok "status exits with 0" exits_with 0 status

# --- failures of separate resources, and quorum -----------------------------------------------

crm_mon_shows() { sed "$1" fenced.xml >mon.xml; } # SED-SCRIPT

failures=
for agent_name in ovnha:ovn-northd ovnha:ovn-relay heartbeat:Dummy; do
	id=my-${agent_name#*:}
	resources+="<primitive id='$id' class='ocf' provider='${agent_name%:*}' type='${agent_name#*:}'/>"
	failures+="<failure op_key='${id}_monitor_10000' node='node2' exitstatus='OCF_DEGRADED' exitcode='190'"
	failures+=" exitreason='not connected' last-rc-change='2026-11-21 16:48:46Z' task='monitor'/>"
done
parameters
resources=
crm_mon_shows "s|<status code|<failures>$failures</failures>&|"
ok "status: a degraded ovn-northd and relay, but no unrelated resource" finds status \
	"WARNING recorded-failure: .*my-ovn-northd on node2 .*16:48:46Z.: not connected => .*pcs resource cleanup my-ovn-northd" \
	"WARNING recorded-failure: .*my-ovn-relay on node2"
ok "... and exit code 2, because no relay is running" exits_with 2 status

parameters
no_quorum='s/with_quorum="true"/with_quorum="false"/'
crm_mon_shows "$no_quorum"
ok "no quorum stops the service" finds status "CRITICAL no-quorum: .*serves no database"
crm_mon_shows "$no_quorum"'; s/managed="true"/managed="false"/'
ok "... unless the resource is unmanaged" finds status "CRITICAL no-quorum: .*node3 can still accept writes .*unmanaged"
crm_mon_shows "$no_quorum"
sed -i "s|<cluster_property_set id=\"cib-bootstrap-options\">|&<nvpair id='q' name='no-quorum-policy' value='freeze'/>|" cib.xml
ok "... or frozen" finds status "CRITICAL no-quorum: .*node3 can still accept writes .no-quorum-policy=freeze"
crm_mon_shows "$no_quorum"'; s/role="\(Promoted\|Master\)"/role="Unpromoted"/'
ok "frozen replicas serve nothing" finds status "CRITICAL no-quorum: .*serves no database"
crm_mon_shows ""

# --- ovn_user ---------------------------------------------------------------------------------

parameters ovn_user=no-such-account
ok "doctor: a missing account" finds doctor "critical user: ovn_user: 'no-such-account': this node has no such user"
touch probe
if chown nobody probe 2>/dev/null; then # a user namespace has no second user
	parameters ovn_user=nobody sb_master_protocol=ssl
	ok "doctor: a key that the account cannot read" finds doctor \
		"critical user: ovn_sb_db_privkey: '$key' cannot be read by user nobody"
	chown nobody "$key"
	ok "doctor: a key that it can read" finds doctor
	chown root "$key"
fi
parameters

# --- OVN's RBAC tutorial with default parameters ----------------------------------------------

sbctl 1 set-ssl "$key" "$cert" "$ca"
sbctl 1 set-connection role=ovn-controller pssl:6642
expect 1 monitor 8 "${as_promoted[@]}"
tutorial=("WARNING connection-tls: .*pssl:6642 uses TLS, but sb_master_protocol is tcp.* => pcs resource update ovndb ovn_sb_db_privkey=$key ovn_sb_db_cert=$cert ovn_sb_db_cacert=$ca sb_master_protocol=ssl, or: crm"
	"WARNING connection-role: .*pssl:6642 has the role ovn-controller, but sb_rbac_role is not set.*sb_master_protocol=ssl sb_rbac_role=ovn-controller")
both_find "the tutorial's row" "${tutorial[@]}"
ok_within 30 "status exits with 1" exits_with 1 status
ok_within 30 "status shows the user's listener" shows_clients "ptcp:6641:$vip" pssl:6642
ok "doctor: plain Northbound, and no such role" finds doctor \
	"warning rbac-northbound: .*plain TCP.*port 6641.*nb_master_protocol=ssl" \
	"warning connections" "warning connections" \
	"critical rbac-role: the role ovn-controller of the sb Connection row pssl:6642 is not in"
sbctl 1 create RBAC_Role name=ovn-controller >/dev/null

kill -STOP "$(pid_of 1 sb)"
ok "status does not wait for a stalled server, and reports no mismatch" finds status
kill -CONT "$(pid_of 1 sb)"
report 'state="backup"' 'link="connecting"'
both_find "the rows of a disconnected replica do not count"
report 'state="backup"' 'link="replicating"'
both_find "those of a connected replica do" "${tutorial[@]}"
report

parameters "${rbac[@]}"
nbctl 1 set-connection pssl:6641
both_find "the parameters agree with the row"
ok "doctor: nothing in a secure installation" finds doctor
refused "... and no plain port" grep -F "plain TCP" out.json

# --- the outage of a switchover ---------------------------------------------------------------

parameters sb_master_protocol=ssl sb_rbac_role=ovn-controller
ok "switchover: a test write passes RBAC with the default TLS files" \
	switchover_reports "outage of OVN_Southbound: [0-9]+ ms between successful writes to ssl:$vip:6642"
parameters sb_master_protocol=ssl ovn_sb_db_privkey=/etc/ovn/missing.pem
ok "switchover: a missing key is reported" switchover_reports \
	"cannot measure the outage of OVN_Southbound: ssl:$vip:6642 requires /etc/ovn/missing.pem"

# --- each mismatch, and its remedy ------------------------------------------------------------

parameters "${rbac[@]}"
sbctl 1 set-connection role=other pssl:6642
both_find "another role" "WARNING connection-role: .*has the role other, but sb_rbac_role is ovn-controller"
remedied "another role"

sbctl 1 set-connection read-only role=ovn-controller pssl:6642
both_find "a read-only row" "CRITICAL connection-read-only: .*pssl:6642 .*sb_master_port"
remedied "a read-only row"

nbctl 1 set-connection ptcp:6641
both_find "plain TCP" "WARNING connection-plain: the nb Connection row ptcp:6641 .*nb_master_protocol is ssl"
remedied "plain TCP"

nbctl 1 set-connection ptcp:6641:127.0.0.9 "pssl:6641:$vip"
both_find "plain TCP on loopback only is deliberate"

nbctl 1 set-connection pssl:6644:127.0.0.9
both_find "a replication port" "WARNING connection-replication-port: the nb .*pssl:6644:127.0.0.9 is on sb_replication_port"
remedied "a replication port"

sbctl 1 set-connection role=ovn-controller pssl:6642 role= pssl:16642
both_find "a second row without a role" \
	"WARNING rbac-bypass: .*pssl:16642 accepts unrestricted writes.*pcs resource update ovndb sb_privileged_port=16642"
parameters "${rbac[@]}" sb_privileged_port=16642
both_find "that row on the privileged port"
ok "doctor: the node's certificate is from the CA of chassis" finds doctor \
	"warning privileged-port: port 16642 .*from chassis: the node's Southbound certificate"
ok "a configuration file does not show that" exits_with 0 doctor --cib cib.xml
parameters "${rbac[@]}" sb_privileged_port=16642 ovn_sb_db_{cert=/etc/ovn/nb.pem,privkey=/etc/ovn/nb.key}
ok "doctor: nothing if it is from the control plane's" finds doctor
parameters "${nb_tls[@]}" sb_master_protocol=ssl sb_rbac_role=ovn-controller sb_privileged_port=16642
ok "doctor: a site with one CA" finds doctor "warning rbac-northbound" "warning privileged-port: .*includes their CA"
parameters "${rbac[@]}" sb_privileged_port=16642

sbctl 1 set-connection role=ovn-controller pssl:6642 pssl:16642
both_find "a role on the privileged port" "WARNING connection-privileged-port: .*pssl:16642 has an RBAC role"
remedied "a role on the privileged port"

sbctl 1 set-connection role=ovn-controller pssl:6642 role= ptcp:7000 ptcp:7001:127.0.0.1 read-only ptcp:7002
both_find "other plain rows" "WARNING rbac-bypass: .*ptcp:7000 " "OK rbac-bypass: .*ptcp:7001:127.0.0.1 .*local users"
remedied "other plain rows" "OK rbac-bypass"

# shellcheck disable=SC2016
sbctl 1 set-connection 'role=$(reboot)' pssl:6642
parameters "${tls[@]}"
both_find "a role is quoted in both commands" \
	"WARNING connection-role: .* => [^$]*sb_rbac_role='[$][(]reboot[)]'[^$]*sb_rbac_role '[$][(]reboot[)]'$"

parameters
sbctl 1 set-connection role=ovn-controller pssl:7000
nbctl 1 set-connection pssl:6641:127.0.0.9
expect 1 monitor 8 "${as_promoted[@]}"
open_row="WARNING rbac-bypass: .*ptcp:6642:$vip accepts unrestricted writes.*sb_rbac_role=ovn-controller"
both_find "a row on another address, and our row beside RBAC" \
	"CRITICAL connection-address: the nb .*pssl:6641:127.0.0.9 .*does not listen on $vip .master_ip" \
	"WARNING connection-tls: the nb .*ovn_nb_db_privkey=FILE" "$open_row"
ok_within 30 "status does not show the replaced listener" shows_clients pssl:6641:127.0.0.9 "ptcp:6642:$vip"
remedied "another address" "WARNING connection-tls: .*pssl:6641:$vip " "$open_row"

nbctl 1 del-connection
sbctl 1 del-connection
expect 1 monitor 8 "${as_promoted[@]}"
sbctl 1 set Connection "$(sbctl 1 --bare --columns=_uuid list Connection)" read_only=true
both_find "our own row made read-only" "CRITICAL connection-read-only: .*ptcp:6642:$vip"
remedied "our own row"

report 'replicas="writable"'
both_find "writable replication listeners" "WARNING replication-writable: the nb .* on node3" "WARNING replication-writable: the sb"
report

# --- the doctor's security checks -------------------------------------------------------------

chmod 644 /var/lib/ovn/ovnnb_db.db
ok "a readable database without TLS is advice" finds doctor \
	"info permissions: .*read the database file /var/lib/ovn/ovnnb_db.db .mode 0644. => chmod o-rwx /var/lib/ovn/ovnnb_db.db"

nbctl 1 set-connection pssl:6641
sbctl 1 set-connection role=ovn-controller pssl:6642
parameters "${rbac[@]}"
mkdir -p "$(state_dir 1)/ovndb/backups/one"
install -m 644 /dev/null "$(state_dir 1)/ovndb/backups/one/nb.db"
chmod 604 "$key"
chmod 666 "$ca"
chmod 777 cli-state/ovndb /run/ovn/ovnsb_db.sock
ok "exposed files with TLS" finds doctor "warning permissions: .*read the database file /var/lib/ovn/" \
	"warning permissions: .*read the private key $key" "warning permissions: .*write to the certificate $ca" \
	"warning permissions: .*write to the socket /run/ovn/ovnsb_db.sock" \
	"warning permissions: .*write to the directory $work/cli-state/ovndb" "warning permissions: .*backups/one/nb.db"
ok "the suggested commands run" sh -ec "$(sed 's/.* => //' found.doctor)"
ok "they fixed it" finds doctor
chmod 644 "$key"
chmod 750 /etc/openvswitch
ok "a key in a closed directory is not exposed" finds doctor

parameters "${nb_tls[@]}" sb_master_protocol=ssl sb_rbac_role=ovn-controller
ok "one CA file for both databases" finds doctor "warning rbac-northbound: .*same CA .*$ca"
ok "... also in a configuration file" exits_with 1 doctor --cib cib.xml
cat /etc/ovn/nb.pem "$ca" >/etc/ovn/both.pem
parameters "${nb_tls[@]}" sb_master_protocol=ssl sb_rbac_role=ovn-controller ovn_nb_db_cacert=/etc/ovn/both.pem
ok "Northbound's bundle includes the CA of chassis" finds doctor "warning rbac-northbound: .*both.pem"
parameters "${rbac[@]}" ovn_sb_db_cacert=/etc/ovn/both.pem
ok "Southbound's bundle may include the CA of Northbound" finds doctor

northd() { # SB_DB [NAME=VALUE...]
	resources="<primitive id='northd' class='ocf' provider='ovnha' type='ovn-northd'><instance_attributes id='n'><nvpair id='s' name='sb_db' value='$1'/></instance_attributes></primitive>"
	parameters "${rbac[@]}" "${@:2}"
	resources=
}
northd "unix:/run/x,ssl:$vip:6642"
ok "ovn-northd on the restricted port" finds doctor "critical northd-port: sb_db of northd .* => set sb_privileged_port of ovndb"
northd "ssl:$vip:6642" sb_privileged_port=16642
ok "... with a privileged port" finds doctor "warning privileged-port" \
	"critical northd-port: .* => pcs resource update northd sb_db=ssl:$vip:16642"
northd "ssl:$vip:16642,ssl:127.0.0.9:6642" sb_privileged_port=16642
ok "ovn-northd on the privileged port, or on another server" finds doctor "warning privileged-port"

relay() { # SB_DB ROLE
	resources="<primitive id='relay' class='ocf' provider='ovnha' type='ovn-relay'><instance_attributes id='n'><nvpair id='s' name='sb_db' value='$1'/><nvpair id='r' name='rbac_role' value='$2'/></instance_attributes></primitive>"
	parameters "${rbac[@]}" sb_privileged_port=16642
	resources=
}
relay "ssl:$vip:16642" ""
ok "a relay without a role" finds doctor "warning privileged-port" "warning rbac-relay: .*rbac_role=ovn-controller"
relay "ssl:$vip:6642" ovn-controller
ok "a relay on the restricted port" finds doctor "warning privileged-port"
relay "ssl:$vip:16642" ovn-controller
ok "a relay on the privileged port" finds doctor "warning privileged-port" "warning rbac-relay: .*cannot fully enforce.*any column and delete any row"

sbctl 1 set-connection pssl:6642
parameters "${tls[@]}"
ok "TLS without RBAC is advice" finds doctor "info rbac: .*sb_rbac_role=ovn-controller"
parameters "${nb_tls[@]}" sb_master_protocol=ssl
ok "the stock agent's single CA" finds doctor "info rbac:" "warning rbac-northbound: .*chassis .*can write to Northbound"

expect 1 stop 0

# --- the interconnection databases ------------------------------------------------------------

config+=(OCF_RESKEY_databases="ic-nb ic-sb" OCF_RESOURCE_INSTANCE=icdb:0)
parameters "databases=ic-nb ic-sb"
report
expect 1 start 0
expect 1 promote 0
ovn-ic-nbctl set-connection pssl:6645
ovn-ic-sbctl set-connection ptcp:6648:127.0.0.9
both_find "interconnection" "WARNING connection-tls: the ic-nb .*ic_nb_master_protocol is tcp" \
	"WARNING connection-replication-port: the ic-sb .*ic_sb_replication_port"
sed -i 1d found.status
remedied "interconnection" "WARNING connection-tls"
expect 1 stop 0
finish
