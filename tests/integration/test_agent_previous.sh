#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A replica keeps its contents from before each resync.  Real servers, no daemon: monitors do the
# work.  tests/field/test-previous-file covers the daemon and the restore.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

previous=$(state_dir 2)/ovndb/previous
live=$(dbdir 2)/ovnnb_db.db

files() { # of the Northbound database, oldest first
	find "$(state_dir 2)" -path "$previous/nb.*.db" | sort
}

count() { files | wc -l; }

switches_in() { # FILE
	ovsdb-tool query "$1" '["OVN_Northbound",{"op":"select","table":"Logical_Switch",
		"where":[],"columns":["name"]}]' | grep -o '"name":"[^"]*"' | cut -d'"' -f4 |
		sort | paste -sd' '
}

pinned_inodes() {
	find "$(dbdir 2)" -name 'ovnha-previous.nb.*' -printf '%i\n'
}

monitor() { expect 2 monitor 0 "${as_unpromoted[@]}"; }

resets() { grep -c '"NB_Global":{"[^"]*":null' "$live" || true; }
has_resynced() { (($(resets) > $1)) && follows 2 nb tcp:127.0.0.1:6643; } # EARLIER-RESETS

# The agent takes no part in this.
resync() {
	local before
	before=$(resets)
	ctl 2 nb ovsdb-server/disconnect-active-ovsdb-server
	ctl 2 nb ovsdb-server/connect-active-ovsdb-server
	wait_for 30 has_resynced "$before" || bail_out "node2 does not resync"
}

# Node 2 has a small disk of its own.
mkdir -p "$work/node2"
mount -t tmpfs -o size=80m tmpfs "$work/node2"

expecting="two nodes"
expect 1 start 0
expect 2 start 0
expect 1 promote 0
nbctl 1 ls-add a
short=$(stat -c %s "$(dbdir 1)/ovnnb_db.db")
nbctl 1 ls-add b -- ls-add c -- ls-add d
post_promote 2 1
ok_within 30 "node2 replicates" has_switches 2 "a b c d"
monitor
is "an empty database is not kept" "$(files)" ""

# --- the active returns without its last rows -------------------------------------------------

expecting="the active has lost rows"
kill_hard 1 nb
expect 1 stop 0
truncate -s "$short" "$(dbdir 1)/ovnnb_db.db"
expect 1 start 0
expect 1 promote 0
ok_within 60 "node2 reconnects by itself and drops the rows" has_switches 2 a
ctl 2 nb ovsdb-server/compact
is "a compaction removes them from its file" "$(grep -c '"name":"b"' "$live")" 0
monitor
good=$(files)
is "[data-loss] every row is in the previous file" "$(switches_in "$good")" "a b c d"
is "only root can read it" "$(stat -c %a "$good" "$previous" | xargs)" "600 700"
is "the file from before the compaction is released" "$(pinned_inodes)" "$(stat -c %i "$live")"
is "no preserved database needs review" \
	"$(find "$(state_dir 2)" "$(dbdir 2)" -path '*/aside/*.db' -o -name 'ovnha-aside.*')" ""

# --- the undo history -------------------------------------------------------------------------

expecting="the undo history"
undo=$(state_dir 2)/ovndb/undo
is "the file from before the compaction is kept whole" "$(grep -c '"name":"b"' "$undo/nb.00000001.db")" 1
is "only root can read it" "$(stat -c %a "$undo"/* "$undo" | xargs)" "600 700"
ctl 1 nb ovsdb-server/compact
expect 1 monitor 8 "${as_promoted[@]}"
ok "an active node keeps its file, too" grep -q 'ls-add a' "$(state_dir 1)"/ovndb/undo/nb.*.db
ctl 2 nb ovsdb-server/compact
ctl 2 sb ovsdb-server/compact
touch -d '23 hours ago' "$undo/nb.00000001.db"
monitor
is "each compaction of Northbound adds a file" "$(cd "$undo" && echo *)" "nb.00000001.db nb.00000002.db"
touch -d '25 hours ago' "$undo/nb.00000001.db"
expect 2 monitor 0 "${as_unpromoted[@]}" OCF_RESKEY_undo_history=48h
ok "undo_history extends the period" test -e "$undo/nb.00000001.db"
monitor
is "by default, a file is deleted after 24 hours" "$(ls "$undo")" nb.00000002.db
fallocate -l 6M "$undo/nb.00000002.db"
ctl 2 nb ovsdb-server/compact
monitor
is "the oldest file is deleted at the disk limit" "$(find "$undo" -size +1M)" ""
is "the newest one stays" "$(find "$undo" -type f | wc -l)" 1

# --- many resyncs -----------------------------------------------------------------------------

expecting="many resyncs"
# Equal contents from the same second are kept only once.
for i in {1..8}; do
	resync
	((i > 4)) || sleep 1 # timer: the next second
done
nbctl 1 ls-add e
ok_within 30 "node2 has a new row" has_switches 2 "a e"
resync
monitor
is "five files are kept" "$(count)" 5
is "[data-loss] every row is still in the good file" "$(switches_in "$good")" "a b c d"
is "the newest is from before the last resync" "$(switches_in "$(files | tail -n 1)")" "a e"
is "it has no records from before earlier resyncs" "$(grep -c '"name":"a"' "$(files | tail -n 1)")" 1
before=$(files)
rm "$(state_dir 2)"/ovndb/previous.*.position
monitor
is "a scan from the start, as after a reboot, adds none of them again" "$(files)" "$before"

# --- an interrupted resync --------------------------------------------------------------------

expecting="an interrupted resync"
nbctl 1 ls-add f
ok_within 30 "node2 has a new row" has_switches 2 "a e f"
resync
kill_hard 2 nb
expect 2 stop 0
head -n -2 "$live" >"$work/interrupted"
cat "$work/interrupted" >"$live"
is "the file ends with the reset" "$(switches_in "$live")" ""
expect 2 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node1
ok_within 30 "node2 replicates again" has_switches 2 "a e f"
monitor
is "the newest file has the rows from before the interruption" \
	"$(switches_in "$(files | tail -n 1)")" "a e f"
ok "the good file is still there" test -e "$good"

# --- the disk fills up ------------------------------------------------------------------------

expecting="little free space"
fallocate -l 20M "$work/node2/filler"
monitor
is "previous files and links give up their space" "$(files)$(pinned_inodes)" ""
is "so does the undo history" "$(ls -A "$undo")" ""
nbctl 1 ls-add g
resync
ok_within 30 "node2 still resyncs" has_switches 2 "a e f g"
monitor
is "no file is written" "$(ls -A "$previous")" ""
rm "$work/node2/filler"
resync
monitor
is "with enough space, files are kept again" "$(switches_in "$(files)")" "a e f g"

expecting="previous files hold the last free space"
expect 2 stop 0
fallocate -l 4M "$(files)"
fallocate -l $(($(df -B1 --output=avail "$work/node2" | tail -n 1) - 200000)) "$work/node2/filler"
nbctl 1 ls-add h
expect 2 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node1
ok_within 20 "they are deleted, and node2 replicates" has_switches 2 "a e f g h"

expecting="the end"
expect 1 stop 0
expect 2 stop 0

finish
