#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The steps that start and stop a feeder, with real servers.  This script takes the daemon's place.

# shellcheck disable=SC2317 # functions are called by ok and ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

config+=(OCF_RESKEY_resync=incremental OVNHA_FEEDER="$OVNHA_BUILDDIR/feeder/ovnha-feeder")
runtime=$(dirname "$(memory 2)")

# Only a guarded instance resumes.
follow() {
	local agent=$OVNHA_BUILDDIR/tests/lib/run_plan config=("${config[@]}" OCF_RESKEY_{guard=yes,synchronous=none})
	sed -i -E 's/("guarded": )[^,]*/\1"yes"/' "$(memory 2)"
	post_promote 2 1
	((code == 0)) || { cat "$work/err"; return 1; }
}

feeder() { ovs-appctl -t "$runtime/nb-feeder.ctl" "$@"; }

has_resumed() {
	local status
	status=$(feeder feeder/status) || return
	[[ ! $status =~ \"question\":\ ?\" ]] || feeder feeder/answer
	[[ ! $status =~ \"ready\" || ! $status =~ \"session\":\ ?([0-9]+) ]] || feeder feeder/apply "${BASH_REMATCH[1]}"
	[[ $status == *'"replicating"'* && $status == *'"method"'* ]]
}

is_gone() { [[ ! $(ps -o state= -p "$1" | tr -d Z) ]]; } # PID

is_direct() {
	follows 2 nb tcp:127.0.0.1:6643 && [[ $(ctl 2 nb ovsdb-server/sync-status) != *exclude:* ]]
}

as_daemon() { # ACTION CODE
	local agent=$OVNHA_BUILDDIR/tests/lib/run_plan config=("${config[@]}" OCF_RESKEY_{guard=yes,synchronous=none})
	expect 2 "$@"
}

marks() { find "$(dbdir 2)/" -name 'ovnha-resumed.nb.*'; }
previous_files() { find "$(state_dir 2)" -path "$previous/nb.*.db" | wc -l; }
monitor() { expect 2 monitor 0 "${as_unpromoted[@]}"; }

# The real name of node2's database directory would also be a pattern.
real="$work/node2/[d]b*?"
previous=$(state_dir 2)/ovndb/previous
mkdir -p "$real"
ln -s "$real" "$(dbdir 2)"

expecting="two nodes"
for node in 1 2; do expect $node start 0; done
expect 1 promote 0
nbctl 1 ls-add before
ok "node2 is told to replicate" follow
ok_within 20 "it resumes" has_resumed
ok "its source is the feeder" follows 2 nb "unix:$runtime/nb-feeder@tcp:127.0.0.1:6643"
ok "it remembers the active server" remembers 2 nb '"tcp:127.0.0.1:6643"'
nbctl 1 ls-add after
ok_within 20 "it has all rows" has_switches 2 "after before"

pid=$(<"$runtime/nb-feeder.pid")
ok "it is told again" follow
is "a working feeder stays" "$(<"$runtime/nb-feeder.pid")" "$pid"
kill -KILL "$pid"
ok_within 20 "the feeder dies" is_gone "$pid"
ok "node2 is told again" follow
ok_within 20 "it resumes through a new feeder" has_resumed

pid=$(<"$runtime/nb-feeder.pid")
expect 2 stop 0
ok "a stop ends the feeder" is_gone "$pid"
expect 2 start 0
ok "the restarted node2 is told to replicate" follow
ok_within 20 "it resumes again" has_resumed

pid=$(<"$runtime/nb-feeder.pid")
ctl 2 nb ovsdb-server/disconnect-active-ovsdb-server
kill "$pid"
ctl 2 nb ovsdb-server/set-sync-exclude-tables ""
ctl 2 nb ovsdb-server/set-active-ovsdb-server tcp:127.0.0.1:6643
ctl 2 nb ovsdb-server/connect-active-ovsdb-server
ok_within 20 "it is connected directly" is_direct

server=$(<"$(pidfile 2 nb)")
kill -STOP "$server"
expecting="a server that is too busy to reconnect" as_daemon reconnect 1
kill -CONT "$server"
ctl 2 nb version >/dev/null
ok "[split-brain] it remains a replica" follows 2 nb tcp:127.0.0.1:6643
ctl 2 nb ovsdb-server/disconnect-active-ovsdb-server
ctl 2 nb ovsdb-server/set-active-ovsdb-server tcp:127.0.0.1:1
ctl 2 nb ovsdb-server/connect-active-ovsdb-server
ok "node2 is told again" follow
ok_within 20 "it resumes through a feeder again" has_resumed

pid=$(<"$runtime/nb-feeder.pid")
kill -KILL "$pid"
ok_within 20 "that one dies too" is_gone "$pid"
config+=(OVNHA_FEEDER=/nonexistent)
ok "node2 is told again, without the program" follow
ok_within 20 "it reloads without exclusions" is_direct
ok "the cause is noted" grep -q 'cannot start the feeder' "$runtime/nb-feeder.failure"

ctl 2 nb ovsdb-server/disconnect-active-ovsdb-server
ctl 2 nb ovsdb-server/set-sync-exclude-tables OVN_Northbound:Meter
ctl 2 nb ovsdb-server/connect-active-ovsdb-server
ok_within 20 "a table is excluded without a feeder" follows 2 nb tcp:127.0.0.1:6643
ok "node2 is told again" follow
ok_within 20 "the exclusion is removed" is_direct

expecting="an instance that cannot have a daemon"
expect 2 stop 0
rm -f "$runtime"/*-feeder.failure "$(memory 2)"
expect 2 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node1 OVNHA_FEEDER="$OVNHA_BUILDDIR/feeder/ovnha-feeder"
ok_within 20 "[data-loss] it does not wait behind a feeder" is_direct

expecting="a previous file that cannot be written"
monitor
rm -rf "$previous"
mkdir -p "$previous/incomplete/obstacle"
as_daemon mark 0
monitor
mark=$(marks)
ok "[data-loss] the mark stays" test -e "$mark"
ln "$real/ovnnb_db.db" "$real/ovnha-resumed.nb.000000000001.$(stat -c %s "$real/ovnnb_db.db").2"
monitor
is "a mark is given up after a day" "$(marks)" "$mark"
rm -r "$previous/incomplete"
monitor
is "the next attempt waits" "$(previous_files) $(marks)" "0 $mark"
[[ ! $mark ]] || mv "$mark" "${mark%.*}.1"
monitor
is "[data-loss] when it is due, the file is kept" "$(previous_files) $(marks)" "1 "

expecting="a file that cannot be linked"
mount --bind "$real/ovnnb_db.db" "$real/ovnnb_db.db"
as_daemon mark 1
umount "$real/ovnnb_db.db"

expect 2 stop 0
expect 1 stop 0
finish
