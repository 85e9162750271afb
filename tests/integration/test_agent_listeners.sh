#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The active server's listeners beside an administrator's Connection rows and those of earlier
# versions.  Replication ports stay read-only, and no client listener becomes weaker.

# shellcheck disable=SC2317 # the faults are called by name

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=chassis1 -days 2 \
	-keyout key.pem -out cert.pem 2>/dev/null
tls=(--private-key="$work/key.pem" --certificate="$work/cert.pem" --ca-cert="$work/cert.pem")
use_tls=(OCF_RESKEY_sb_master_protocol=ssl OCF_RESKEY_ovn_sb_db_privkey="$work/key.pem"
	OCF_RESKEY_ovn_sb_db_cert="$work/cert.pem" OCF_RESKEY_ovn_sb_db_cacert="$work/cert.pem")

rows() { # nb|sb [COLUMNS]
	"$1ctl" 1 --format=csv --data=bare --no-headings --columns="${2-target}" list Connection |
		sort | paste -sd' '
}

add_row() { # nb|sb TARGET [COLUMN=VALUE...]
	"$1ctl" 1 -- --id=@c create Connection "target=\"$2\"" "${@:3}" \
		-- add "${1^^}_Global" . connections @c >/dev/null
}

# Prints what becomes of an insert: written, read-only, denied (by RBAC) or unreachable.
write() { # METHOD SCHEMA
	local reply row="{\"name\":\"set$RANDOM$RANDOM\"}"
	reply=$(ovsdb-client --timeout=30 "${tls[@]}" transact "$1" \
		"[\"$2\",{\"op\":\"insert\",\"table\":\"Address_Set\",\"row\":$row}]" 2>&1) || true
	case $reply in
	'[{"uuid"'*) echo written ;;
	*'read only mode'*) echo read-only ;;
	*'RBAC rules'*) echo denied ;;
	*) echo unreachable ;;
	esac
}

monitor() { expect 1 monitor 8 "${as_promoted[@]}"; }

restart() {
	run 1 demote
	run 1 stop
	expect 1 start 0
	expect 1 promote 0
}

# A monitor repairs only an instance that the cluster has promoted.
cluster_says_promoted 2 1
restart

expecting="replication ports"
is "[split-brain] the Northbound replication port takes no write" "$(write tcp:127.0.0.1:6643 OVN_Northbound)" read-only
is "[split-brain] the Southbound replication port takes no write" "$(write tcp:127.0.0.1:6644 OVN_Southbound)" read-only
refused "nor a schema conversion" \
	ovsdb-client convert tcp:127.0.0.1:6643 /usr/share/ovn/ovn-nb.ovsschema
add_row sb ptcp:6644:127.0.0.1
add_row nb ptcp:6643
monitor
is "a user's row with the same target does not make it writable" \
	"$(write tcp:127.0.0.1:6644 OVN_Southbound)" read-only
restart
is "nor after a promotion" "$(write tcp:127.0.0.1:6644 OVN_Southbound)" read-only
is "[split-brain] nor does a row for all addresses" "$(write tcp:127.0.0.1:6643 OVN_Northbound)" read-only
nbctl 1 del-connection
sbctl 1 del-connection
monitor

expecting="hosts that are no nodes"
for address in 198.51.100.{1,2,3,9,10,20} 2001:db8::{1,2,9}; do ip address add "$address" dev lo; done
reads_from() { # SOURCE ADDRESS PORT: prints served or refused
	python3 -c 'import socket, sys
try:
    session = socket.create_connection((sys.argv[2], sys.argv[3]), 30, (sys.argv[1], 0))
    session.sendall(b"{\"id\":1,\"method\":\"list_dbs\",\"params\":[]}")
    print("served" if b"OVN_" in session.recv(4096) else "refused")
except ConnectionError:
    print("refused")' "$@"
}
former=("${config[@]}")
config+=("OCF_RESKEY_node_addresses=node1:198.51.100.1;node2:198.51.100.2")
expect 1 reload-agent 0
is "a node reads" "$(reads_from 198.51.100.2 198.51.100.1 6643) $(reads_from 198.51.100.2 198.51.100.1 6644)" "served served"
for source in 198.51.100.{3,9,10,20}; do
	is "$source does not" "$(reads_from "$source" 198.51.100.1 6643) $(reads_from "$source" 198.51.100.1 6644)" "refused refused"
done
pid=$(gate_pid 1 nb)
config+=("OCF_RESKEY_node_addresses=node1:198.51.100.1;node3:198.51.100.3")
expect 1 reload-agent 0
is "a node is replaced, without a new gate" \
	"$(reads_from 198.51.100.2 198.51.100.1 6643) $(reads_from 198.51.100.3 198.51.100.1 6643) $(gate_pid 1 nb)" "refused served $pid"
echo damaged >"$(state_dir 1)/ovndb/sources.json"
is "a damaged list changes nothing" \
	"$(reads_from 198.51.100.2 198.51.100.1 6643) $(reads_from 198.51.100.3 198.51.100.1 6643)" "refused served"

ip route replace table local local 198.51.100.1 dev lo src 198.51.100.9
expect 3 start 0
post_promote 3 1
ok_within 30 "[outage] a replica with another source address uses the client port" follows 3 nb "tcp:$vip:6641"
ip route replace table local local 198.51.100.1 dev lo src 198.51.100.3
post_promote 3 1
ok_within 30 "and the replication port with its own" follows 3 nb tcp:198.51.100.1:6643
expect 3 stop 0

config+=("OCF_RESKEY_node_addresses=node1:[2001:DB8:0::1];node2:[2001:0db8::2]")
expect 1 reload-agent 0
is "IPv6" "$(reads_from 2001:db8::2 2001:db8::1 6643) $(reads_from 2001:db8::9 2001:db8::1 6643)" "served refused"
config=("${former[@]}")
expect 1 reload-agent 0

expecting="an instance without a daemon"
backend=$(state_dir 1)/ovndb/nb-gate/replicas
kill_gate() { kill -KILL "$(gate_pid 1 nb)"; }
stall_gate() { kill -STOP "$(gate_pid 1 nb)"; }
remove_remote() { ctl 1 nb ovsdb-server/remove-remote "punix:$backend"; }
delete_socket() { rm "$backend"; }
delete_gate_files() { rm -r "$(state_dir 1)"/ovndb/nb-*gate*; }
for fault in kill_gate stall_gate remove_remote delete_socket delete_gate_files; do
	"$fault"
	is "[outage] $fault: clients write" "$(write "tcp:$vip:6641" OVN_Northbound)" written
	monitor
	ok_within 30 "$fault: a monitor restores the port" answers read-only write tcp:127.0.0.1:6643 OVN_Northbound
done
mount -t tmpfs -o ro none "${backend%/*}"
monitor
is "[outage] clients write although the server cannot create its socket" "$(write "tcp:$vip:6641" OVN_Northbound)" written
umount "${backend%/*}"
monitor
pid=$(gate_pid 1 nb)
expect 1 reload-agent 0 OCF_RESKEY_inactive_probe_interval_to_master=7000
is "a new probe interval needs no new gate" "$(gate_pid 1 nb) $(replica_listeners 1 nb)" "$pid 127.0.0.1:6643,7000"

expecting="ovsdb-client without a database name"
for server in "$(socket 1 nb)" "$(socket 1 sb)" "tcp:$vip:6641"; do
	ok "$server: backup, restore, dump and get-schema work" has_default_database "$server"
done

expecting="a bare replication port, and the rows that version 0.2.0 stored"
remove_remote
wait_for 30 gone "$pid"
ctl 1 nb ovsdb-server/add-remote ptcp:6643:127.0.0.1
add_row nb ptcp:6643:127.0.0.1 external_ids:ovnha-owner=ovndb/replicas
add_row nb ptcp:6643:127.0.0.11 external_ids:ovnha-owner=ovndb/replicas-2
add_row nb ptcp:6641:127.0.0.12 external_ids:ovnha-owner=former-name/clients
is "its replication port takes writes" "$(write tcp:127.0.0.1:6643 OVN_Northbound)" written
monitor
is "[split-brain] after a monitor it takes no write" "$(write tcp:127.0.0.1:6643 OVN_Northbound)" read-only
is "the obsolete rows are gone" "$(rows nb)" "ptcp:6641:$vip"
is "the server is still active" "$(write "tcp:$vip:6641" OVN_Northbound)" written
monitor

expecting="a probe interval set on our row"
for db in nb sb; do
	ok "$db: 'set connection .' finds one row" "${db}ctl" 1 set connection . inactivity_probe=61000
done
monitor
restart
is "it lasts" "$(rows nb inactivity_probe) $(rows sb inactivity_probe)" "61000 61000"
expect 1 reload-agent 0 OCF_RESKEY_inactive_probe_interval=7000
is "until the parameter changes" "$(rows nb inactivity_probe)" 7000

expecting="OVN's RBAC tutorial with default parameters"
sbctl 1 set-ssl "$work/key.pem" "$work/cert.pem" "$work/cert.pem"
sbctl 1 set-connection role=ovn-controller pssl:6642
monitor
is "no row is added beside the user's" "$(rows sb)" pssl:6642
restart
is "nor by a promotion" "$(rows sb)" pssl:6642
is "a chassis is restricted" "$(write "ssl:$vip:6642" OVN_Southbound)" denied
is "a plain client is locked out" "$(write "tcp:$vip:6642" OVN_Southbound)" unreachable
expect 1 reload-agent 0 OCF_RESKEY_sb_privileged_port=16642
is "the privileged port has TLS too" \
	"$(write "tcp:$vip:16642" OVN_Southbound) $(write "ssl:$vip:16642" OVN_Southbound)" "unreachable written"
expect 1 reload-agent 0
for row in "pssl:6642:127.0.0.9" "role=ovn-controller ptcp:6642:127.0.0.9" "read-only ptcp:6642"; do
	# shellcheck disable=SC2086 # an option and a target
	sbctl 1 set-connection $row
	monitor
	is "no weaker row is added beside '$row'" "$(rows sb)" "${row##* }"
done

sbctl 1 set-connection read-only ptcp:6642:127.0.0.9
monitor
is "[split-brain] a read-only row on another address leaves ours" "$(rows sb)" "ptcp:6642:$vip ptcp:6642:127.0.0.9"

expecting="our row, restricted by an administrator"
sbctl 1 del-connection
monitor
sbctl 1 set connection . role=ovn-controller
monitor
is "its role lasts" "$(rows sb target,role)" "ptcp:6642:$vip,ovn-controller"
sbctl 1 set connection . 'target="pssl:6642"'
monitor
monitor
is "and so does TLS" "$(rows sb target,role,external_ids)" "pssl:6642,ovn-controller,"
sbctl 1 del-connection

expecting="sb_rbac_role"
expect 1 validate-all 6 "sb_rbac_role: 'ovn-controller' requires TLS" OCF_RESKEY_sb_rbac_role=ovn-controller
expect 1 validate-all 6 "sb_rbac_role: 'a b' is not a valid role name" "${use_tls[@]}" "OCF_RESKEY_sb_rbac_role=a b"
expect 1 validate-all 6 "sb_privileged_port: '6644' is already used by" OCF_RESKEY_sb_privileged_port=6644
run 1 demote
run 1 stop
python3 -c 'import signal, socket; s = socket.create_server(("", 16642)); signal.pause()' &
wait_for 30 listens 0.0.0.0:16642 || bail_out "cannot occupy port 16642"
forget_parameters 1
run 1 start OCF_RESKEY_sb_privileged_port=16642
is "a privileged port that is taken fails the start" "${reason%% on this node*}" "sb_privileged_port: '16642' is already in use"
forget_parameters 1
run 1 start OCF_RESKEY_sb_privileged_port=16642 OCF_RESKEY_synchronous=sb OCF_RESKEY_guard=yes
is "... also if the other ports are checked after it" "${reason%% on this node*}" \
	"sb_privileged_port: '16642' is already in use"
kill $!
plain=("${config[@]}")
config+=("${use_tls[@]}" OCF_RESKEY_sb_rbac_role=ovn-controller OCF_RESKEY_sb_privileged_port=16642)
restart
is "the client port is restricted" "$(write "ssl:$vip:6642" OVN_Southbound)" denied
is "the privileged port is not" "$(write "ssl:$vip:16642" OVN_Southbound)" written
sbctl 1 set-connection pssl:6642
is "a user's row without a role is unrestricted" "$(write "ssl:$vip:6642" OVN_Southbound)" written
monitor
is "until the next monitor" "$(write "ssl:$vip:6642" OVN_Southbound)" denied
sbctl 1 del-connection
monitor

expecting="plain rows of a database with ssl"
ip address add 192.0.2.1/32 dev lo
for row in ptcp:7650 ptcp:7650:192.0.2.1 'ptcp:7650:[::]' 'ptcp:[7650]' ptcp:+7650 'ptcp:7650:[::ffff:192.0.2.1]'; do
	add_row sb "$row" read_only=true
	expect 1 monitor 8 "${as_promoted[@]}" PCMK_logfile="$work/monitor.log"
	is "$row is closed" "$(write tcp:192.0.2.1:7650 OVN_Southbound) $(rows sb)" "unreachable pssl:16642:$vip pssl:6642:$vip"
done
ok "the log names the row" grep -F "sb: removing the Connection row $row: with ssl" monitor.log
add_row sb ptcp:7650:127.0.0.1
add_row sb 'ptcp:7650:[::1]'
monitor
is "loopback listeners stay" "$(write tcp:127.0.0.1:7650 OVN_Southbound) $(write 'tcp:[::1]:7650' OVN_Southbound)" \
	"written written"

expecting="a site with the stock agent's rows is converted"
for row in "ptcp:6642:$vip" ptcp:6642:0.0.0.0; do
	sbctl 1 set-connection "$row"
	restart
	is "$row: only TLS clients are served" \
		"$(write "tcp:$vip:6642" OVN_Southbound) $(write "ssl:$vip:6642" OVN_Southbound)" "unreachable denied"
done

expecting="a TLS parameter has changed, and Pacemaker has not restarted the instance"
other_ca=OCF_RESKEY_ovn_sb_db_cacert=$work/./cert.pem
expect 1 monitor 9 "^ovn_sb_db_cacert has changed" "${as_promoted[@]}" "$other_ca"
expect 1 monitor 8 "${probe[@]}" "$other_ca"
expect 1 demote 0 "$other_ca"
expect 1 monitor 1 "^ovn_sb_db_cacert has changed" "${as_unpromoted[@]}" "$other_ca"
expect 1 promote 1 "^ovn_sb_db_cacert has changed" "$other_ca"
expect 1 stop 0
expect 1 monitor 7 "not running" "${as_unpromoted[@]}" "$other_ca"

expecting="RBAC is turned off"
config=("${plain[@]}")
restart
is "one unrestricted row is left" "$(rows sb target,role)" "ptcp:6642:$vip,"
run 1 demote
expect 1 stop 0

expecting="a state directory that is too long for a socket address"
config+=(OVNHA_STATE_DIR="$work/$(printf %090d 0)")
expect 1 start 0
expect 1 promote 0
is "the replication port works" "$(write tcp:127.0.0.1:6643 OVN_Northbound)" read-only
expect 1 stop 0
is "nothing listens after a stop" "$(listening)" ""

finish
