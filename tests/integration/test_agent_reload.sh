#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Log levels and listeners change while the servers run.  After a change of a directory, the operations
# find the instance where it was started.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

levels() { # nb|sb MODULE: of the console, syslog and the file
	ctl 1 "$1" vlog/list | awk -v module="$2" '$1 == module { print $2, $3, $4 }'
}

pids() { echo "$(pid_of 1 nb) $(pid_of 1 sb)"; }

set_parameters() { # NAME=VALUE...
	config+=("${@/#/OCF_RESKEY_}")
	expecting=$*
}

reload() { # NAME=VALUE...
	set_parameters "$@"
	expect 1 reload-agent 0
	expect 1 monitor 8 "${as_promoted[@]}"
}

is_reloadable() { # NAME
	LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs "$agent" meta-data | grep -q "<parameter name=\"$1\".* reloadable=\"1\""
}

serves() { ovsdb-client --timeout=30 "${tls[@]}" list-dbs "$1" >/dev/null; } # METHOD

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=chassis1 -days 2 \
	-keyout key.pem -out cert.pem 2>/dev/null
tls=(--private-key="$work/key.pem" --certificate="$work/cert.pem" --ca-cert="$work/cert.pem")
printf '#!/bin/sh\nexec %s --ovn-sb-log="-vconsole:off -vsyslog:err" "$@"\n' "$ovn_ctl" >wrapper
chmod +x wrapper
set_parameters ovn_ctl="$work/wrapper" server_log_levels=reconnect:file:dbg sb_master_protocol=ssl \
	ovn_sb_db_privkey="$work/key.pem" ovn_sb_db_cert="$work/cert.pem" ovn_sb_db_cacert="$work/cert.pem"
expecting=
cluster_says_promoted 2 1
expect 1 start 0
expect 1 promote 0
started=$(pids)

for name in server_log_levels master_ip listen_on_master_ip_only nb_master_port sb_replication_port \
	sb_privileged_port sb_rbac_role; do
	ok "$name is reloadable" is_reloadable "$name"
done

# --- log levels -----------------------------------------------------------------------------

reload server_log_levels="file:off jsonrpc:file:dbg"
is "both servers have the new level" "$(levels nb jsonrpc), $(levels sb jsonrpc)" "OFF INFO DBG, OFF ERR DBG"
is "the level of the start is gone" "$(levels nb reconnect)" "OFF INFO OFF"
is "damaged records are still logged" "$(levels nb ovsdb_server)" "OFF INFO ERR"
is "consistency violations are still logged" "$(levels nb ovsdb_error)" "OFF INFO ERR"
ctl 1 nb vlog/set stream:file:dbg
expect 1 monitor 8 "${as_promoted[@]}"
is "a monitor leaves a temporary level" "$(levels nb stream)" "OFF INFO DBG"
reload server_log_levels=
is "without the parameter, the levels are those of ovn-ctl and the wrapper" \
	"$(levels nb reconnect), $(levels sb jsonrpc)" "OFF INFO INFO, OFF ERR INFO"

# --- listeners ------------------------------------------------------------------------------

reload nb_master_port=7641 nb_replication_port=7643
ok_within 30 "clients use the new port" serves "tcp:$vip:7641"
ok_within 30 "so do replicas" serves tcp:127.0.0.1:7643
ok "the former client port is closed" not listens "$vip:6641"
ok "so is the former replication port" not listens 127.0.0.1:6643

reload master_ip=127.0.0.101
ok_within 30 "clients use the new address" serves tcp:127.0.0.101:7641
ok "the former address is closed" not listens "$vip:7641"
reload listen_on_master_ip_only=no
ok_within 30 "clients use any address" serves tcp:127.0.0.102:7641
reload listen_on_master_ip_only=yes master_ip=$vip
ok_within 30 "clients use the first address again" serves "tcp:$vip:7641"
ok "the others are closed" not listens 0.0.0.0:7641

insert() { # PORT
	ovsdb-client --timeout=30 "${tls[@]}" transact "ssl:$vip:$1" \
		"[\"OVN_Southbound\",{\"op\":\"insert\",\"table\":\"Address_Set\",\"row\":{\"name\":\"s$RANDOM\"}}]"
}

reload sb_rbac_role=ovn-controller sb_privileged_port=16642
ok_within 30 "the privileged port is open" serves "ssl:$vip:16642"
ok "RBAC restricts the client port" grep -q 'RBAC rules' <(insert 6642)
ok "but not the privileged one" grep -q uuid <(insert 16642)
reload sb_rbac_role= sb_privileged_port=
ok "RBAC is off again" grep -q uuid <(insert 6642)
ok "the privileged port is closed" not listens "$vip:16642"

python3 -c 'import signal, socket; s = socket.create_server(("", 8641)); signal.pause()' &
wait_for 30 listens 0.0.0.0:8641 || bail_out "cannot occupy port 8641"
reload nb_master_port=8641
ok "[outage] a port that is in use does not replace the present one" serves "tcp:$vip:7641"
kill $!
reload nb_master_port=7641
sbctl 1 set-connection pssl:26642
wait_for 30 listens 0.0.0.0:26642 || bail_out "the server does not listen on port 26642"
reload sb_master_port=26642
ok "a port on which the server itself listens is accepted" \
	grep -q '"values":{[^}]*"sb_master_port":"26642"' "$(state_dir 1)/ovndb/parameters.json"
sbctl 1 del-connection
is "[outage] no server was restarted" "$(pids)" "$started"

# Pacemaker sends only a monitor to an instance that it has demoted.
expect 1 demote 0
set_parameters server_log_levels=stream:file:dbg
expect 1 monitor 0 "${as_unpromoted[@]}"
is "a monitor applies the level" "$(levels sb stream)" "OFF ERR DBG"
set_parameters server_log_levels=no_such_module:dbg
expect 1 monitor 0 "${as_unpromoted[@]}"
is "an invalid level changes nothing" "$(levels sb stream)" "OFF ERR DBG"
expect 1 stop 0
expect 1 start 0
set_parameters server_log_levels=

# --- directories ----------------------------------------------------------------------------

for name in ovn_rundir ovn_dbdir ovn_logdir; do
	expect 1 promote 0
	mkdir "$work/$name"
	cp /var/lib/ovn/*.db "$work/$name"
	moved=OCF_RESKEY_$name=$work/$name
	expecting="$name has changed"
	expect 1 monitor 8 "${probe[@]}" "$moved"
	expect 1 demote 0 "$moved"
	ok "$name: the server is read-only" grep -q 'state: backup' <(ctl 1 nb ovsdb-server/sync-status)
	expect 1 monitor 1 "^$name has changed" "${as_unpromoted[@]}" "$moved"
	expect 1 promote 1 "^$name has changed" "$moved"
	expect 1 stop 0 "$moved"
	is "$name: nothing runs" "$(processes)" ""
	expecting=
	expect 1 start 0
done

expecting="the servers have ended without a stop"
kill_hard 1 nb
kill_hard 1 sb
expect 1 start 0 OCF_RESKEY_ovn_rundir="$work/ovn_rundir"
ok "the start uses the new directory" test -S "$work/ovn_rundir/ovnnb_db.ctl"
expect 1 stop 0
is "nothing runs" "$(processes)" ""
finish
