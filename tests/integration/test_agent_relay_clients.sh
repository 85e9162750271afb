#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The clients of each kind of relay are never stale without knowing it.  The arguments select the kinds:
# full, incremental, or client_resume, which runs only on request.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

readonly RELAY=tcp:127.0.0.1:16642 SOURCE=ptcp:6642:$vip FILE=/var/lib/ovn/ovnsb_db.db
agent=${agent%ovndb-servers}ovn-relay
common=(OCF_RESKEY_sb_db="tcp:$vip:6642" OCF_RESOURCE_INSTANCE=sb:0 OCF_RESOURCE_PROVIDER=ovnha
	OCF_RESOURCE_TYPE=ovn-relay OCF_ROOT=/usr/lib/ocf OCF_RA_VERSION_MAJOR=1 OCF_RA_VERSION_MINOR=1
	OCF_RESKEY_CRM_meta_timeout=60000 OVNHA_FEEDER="$OVNHA_BUILDDIR/feeder/ovnha-feeder")

serve() {
	ovsdb-server --detach --no-chdir --pidfile="$(pidfile 1 sb)" --unixctl="$(control 1 sb)" -vconsole:off -vsyslog:off \
		--remote="p$(socket 1 sb)" --remote="$SOURCE" "$FILE"
	server=$(pid_of 1 sb)
}

restart_server() { # [COMMAND...]: runs in between
	kill -KILL "$server"
	wait_for 30 gone "$server" || bail_out "pid $server outlives SIGKILL"
	"$@"
	serve
}

pid_in() { cat "/run/ovn/relay-sb.$1.pid"; } # feeder|watcher
add() { sbctl 1 create Address_Set name="$1" >/dev/null; }
names() { ovsdb-client --timeout=60 -f csv dump "$RELAY" OVN_Southbound Address_Set name; }

# Without a daemon, nothing else answers the feeder.
eventually() { # COMMAND...
	ovs-appctl --timeout=1 -t /run/ovn/relay-sb.sb-feeder feeder/answer >/dev/null 2>&1 || true
	"$@"
}

connects() { timeout "$1" bash -c 'exec 3<>/dev/tcp/127.0.0.1/16642'; } # SECONDS

is_held() {
	local code=0
	connects 1 || code=$?
	((code == 124))
}

session_has() { # NAME: the session of this kind has not ended, and reads the row
	session "$kind" OVN_Southbound '[{"op":"select","table":"Address_Set","where":[],"columns":["name"]}]' | grep -w "$1"
}

# FAULT and REPAIR are commands.
new_client_waits() { # NAME FAULT REPAIR
	local client
	$2
	add "$1"
	ok_within 30 "$kind, $1: new clients wait" is_held
	names >"$work/names" &
	client=$!
	$3
	ok_within 60 "$kind, $1: the waiting client is served" eventually gone "$client"
	ok "[data-loss] $kind, $1: it has the newest row" grep -w "$1" "$work/names"
	ok "$kind, $1: a connected client has kept its session" session_has "$1"
}

cut_off() { ctl 1 sb ovsdb-server/remove-remote "$SOURCE"; }
connect() { ctl 1 sb ovsdb-server/add-remote "$SOURCE"; }
stop_feeder() { kill -STOP "$(pid_in feeder)"; }
hang_feeder() { stop_feeder && sleep 11; } # fault: two of the relay's default probe intervals
monitor_quickly() { expect 1 monitor 0 OCF_RESKEY_CRM_meta_timeout=4000; }

has_unread_input() { # SELECTOR...: of a socket
	ss -Htn state established "$@" | grep -v '^0 '
}

# The reply to the watcher waits in the feeder's socket, while the server goes on.
late_reply_proves_nothing() {
	stop_feeder
	ok_within 30 "$kind: a hung feeder holds new clients" is_held
	kill -STOP "$server"
	kill -CONT "$(pid_in feeder)"
	ok_within 30 "$kind: the server has a request" has_unread_input sport = :6642
	stop_feeder
	kill -CONT "$server"
	add late
	kill -STOP "$server"
	kill -CONT "$(pid_in feeder)"
	refused "[data-loss] $kind: a late reply admits no client" connects 2
	kill -CONT "$server"
	ok_within 30 "$kind: the next one does" eventually connects 1
}

feeder_crashes() {
	local relay
	relay=$(</run/ovn/relay-sb.pid)
	kill -KILL "$(pid_in feeder)"
	add crash
	ok_within 30 "[outage] $kind: after the feeder's crash, a session gets changes without a monitor" session_has crash
	expect 1 monitor 0
	is "$kind: the relay has not restarted" "$(</run/ovn/relay-sb.pid)" "$relay"
}

watcher_is_replaced() { # SIGNAL
	local watcher
	watcher=$(pid_in watcher)
	cut_off
	ok_within 30 "$kind: new clients wait" is_held
	kill "-$1" "$watcher"
	touch -d '1 minute ago' /run/ovn/relay-sb.watcher.pid
	connect
	[[ $1 != KILL ]] || ok_within 30 "[outage] $kind: a dead watcher leaves no filter" connects 1
	expect 1 monitor 0
	ok "$kind: the monitor replaces a watcher after SIG$1" gone "$watcher"
	add "after$1"
	ok_within 60 "$kind: the relay is current again" eventually session_has "after$1"
	ok_within 60 "[outage] $kind: the new one admits clients" eventually connects 1
}

# ovn-sbctl repeats a canceled transaction once its rows have changed, or it has reconnected.
write_is_canceled() {
	local client
	ok_within 30 "$kind: a client connects" connects 1
	ovn-sbctl --no-leader-only --db="$RELAY" --detach --no-chdir --pidfile="$work/sbctl.pid" --unixctl="$work/sbctl.ctl" \
		--log-file="$work/sbctl.log" -vjsonrpc:file:dbg -vsyslog:off -vconsole:off >/dev/null
	timeout 60 ovn-sbctl -u "$work/sbctl.ctl" list Address_Set >/dev/null
	kill -STOP "$server"
	timeout 60 ovn-sbctl -u "$work/sbctl.ctl" create Address_Set name=canceled >/dev/null &
	client=$!
	ok_within 30 "$kind: it writes" grep 'send request.*"transact".*canceled' "$work/sbctl.log"
	ok_within 30 "$kind: the relay has forwarded it" is_held
	restart_server
	ok_within 30 "[outage] $kind: the canceled write is repeated" eventually gone "$client"
	ok "$kind: the database has it" grep -w canceled "$FILE"
	ok "$kind: it was canceled" grep 'error="canceled"' "$work/sbctl.log"
	kill -KILL "$(<"$work/sbctl.pid")"
	wait "$client" || true
	rm "$work"/sbctl.*
}

convert() { # SED-SCRIPT
	sed -e /cksum/d -e "$1" /usr/share/ovn/ovn-sb.ovsschema >"$work/schema"
	ovsdb-tool convert "$FILE" "$work/schema"
}

schema_changes() {
	local client table='s/"tables": {/&"Added": {"columns": {"a": {"type": "string"}}},/'
	if ! /usr/bin/python3 -c 'import ovs.db.idl' 2>/dev/null; then
		skip "$kind: a Python client follows a schema change" "python3-openvswitch is not installed"
		return
	fi
	"$OVNHA_SRCDIR/tests/lib/idl_client" --sb "$RELAY" >"$work/idl" &
	client=$!
	ok_within 60 "$kind: a Python client has loaded" eventually grep -qw cut "$work/idl"
	restart_server convert "$table"
	add columns
	ok_within 30 "[outage] $kind: it follows a schema change" eventually grep -qw columns "$work/idl"
	restart_server convert "$table; s/\"version\": \"/&9/"
	add version
	ok_within 30 "[outage] $kind: and one with a new version" eventually grep -qw version "$work/idl"
	kill "$client"
}

mkdir -p /run/ovn /var/log/ovn
(($#)) || set -- full incremental
for kind; do
	expecting=$kind
	case $kind in
	client_resume) config=("${common[@]}" OCF_RESKEY_resync=incremental OCF_RESKEY_client_resume=yes) ;;
	*) config=("${common[@]}" OCF_RESKEY_resync="$kind") ;;
	esac
	ovsdb-tool create "$FILE" /usr/share/ovn/ovn-sb.ovsschema
	serve
	sbctl 1 init
	expect 1 start 0
	ok_within 30 "$kind: the relay loads" names
	opens "$kind" "$RELAY"
	new_client_waits cut cut_off connect
	if [[ $kind == full ]]; then
		watcher_is_replaced KILL
		watcher_is_replaced STOP
	else
		late_reply_proves_nothing
		feeder_crashes
		new_client_waits hung hang_feeder monitor_quickly
		is "$kind: the relay does not probe its feeder" "$(grep -c 'source: no response' /var/log/ovn/relay-sb.log)" 0
	fi
	write_is_canceled
	schema_changes
	watcher=$(pid_in watcher) || true
	expect 1 stop 0
	ok "$kind: a stop ends the watcher" gone "$watcher"
	kill -KILL "$server"
	wait_for 30 gone "$server" || bail_out "pid $server outlives SIGKILL"
	rm "$FILE"
done
finish
