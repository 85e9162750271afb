#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Nothing is silently discarded: what a copy holds when it is overwritten is set aside.

# shellcheck disable=SC2317 # questions are called by ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

aside() { echo "$(state_dir "$1")/ovndb/aside"; } # NODE

copies() { # NODE: names, in one line
	(cd "$(aside "$1")" 2>/dev/null && find . -name '*.db' -printf '%f\n') | sort | paste -sd' '
}

marks() { # NODE: names, in one line
	find "$(dbdir "$1")" -name 'ovnha-aside.*' -printf '%f\n' | sort | paste -sd' '
}

how_many() { # NODE nb|sb: copies
	copies "$1" | tr ' ' '\n' | grep -c "^$2-" || true
}

saved_switches() { # FILE
	ovsdb-tool query "$1" '["OVN_Northbound",{"op":"select","table":"Logical_Switch",
		"where":[],"columns":["name"]}]' | grep -o '"name":"[^"]*"' | cut -d'"' -f4 |
		sort | paste -sd' '
}

cli=$OVNHA_BUILDDIR/cli/ovnha

salvage() { # NODE ARGUMENT...
	local node=$1
	shift
	OVNHA_DURABLE_DIR=$(state_dir "$node") LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs \
		timeout 600 "$cli" salvage "$@"
}

# Node 1 is active and acknowledges rows that node 2 never gets; it is lost, and node 2 is
# promoted.
lose_the_active() { # ROWS
	local db name
	expect 2 stop 0
	for name in "$@"; do nbctl 1 ls-add "$name"; done
	nbctl 1 lsp-add tail5 port5 -- lsp-set-addresses port5 "00:00:00:00:00:05 10.0.0.5" -- \
		set Logical_Switch tail5 "external_ids:odd=\"it's {a}, \\\"b\\\"=\\\\c @d\"" -- \
		set Logical_Switch_Port port5 tag=5 enabled=true
	nbctl 1 lsp-add before port0 -- acl-add before to-lport 100 'ip4.src == 10.0.0.0/8' drop
	nbctl 1 set Logical_Switch before other_config:mcast_snoop=true
	for db in nb sb; do kill_hard 1 $db; done
	expect 1 stop 0
	expect 2 start 0
	expect 2 promote 0
}

# --- a first start --------------------------------------------------------------------------

expecting="two nodes"
expect 1 start 0
expect 2 start 0
expect 1 promote 0
nbctl 1 ls-add before -- create Address_Set name=deleted_later
post_promote 2 1
ok_within 30 "node2 has what was written before" has_switches 2 before
expect 2 monitor 0 "${as_unpromoted[@]}"
is "of an empty copy that is overwritten, nothing is kept" "$(copies 2)$(marks 2)" ""

# --- the former active comes back -----------------------------------------------------------

expecting="the active is lost"
lose_the_active tail1 tail2 tail3 tail4 tail5
is "node2 lacks the tail" "$(switches 2)" before
nbctl 2 ls-add after
expecting="the former active comes back"
expect 1 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node2
ok_within 30 "it follows" has_switches 1 "after before"
ok_within 30 "with Southbound, too" follows 1 sb tcp:127.0.0.2:6644
is "what it held is marked, in each database" "$(marks 1 | wc -w)" 2
expect 1 monitor 0 "${as_unpromoted[@]}"
is "a monitor makes a copy of what has rows of its own" \
	"$(how_many 1 nb) $(how_many 1 sb)" "1 0"
is "which take the place of the marks" "$(marks 1)" ""
saved=$(aside 1)/$(copies 1 | tr ' ' '\n' | grep '^nb-')
is "the copy has all it had" "$(saved_switches "$saved")" "before tail1 tail2 tail3 tail4 tail5"
is "only root reads it" "$(stat -c %a "$saved") $(stat -c %a "$(aside 1)")" "600 700"

# --- what only the saved copy has -----------------------------------------------------------

missing() { # NODE NAME: of what kinds, and how many
	salvage "$1" --json "$2" | python3 -c 'import json,sys
d=json.load(sys.stdin)
assert d["schema"] == 1 and d["resource"] == "ovndb", d
print(*[len(d[k]) for k in ("rows","links","changed")])'
}

name=$(basename "$saved" .db)
is "it is listed, with how many rows are its own" \
	"$(salvage 1 | awk -v name="$name" '$1 == name {print $3}')" 9
is "and as JSON" "$(salvage 1 --json | python3 -c 'import json, sys
list = json.load(sys.stdin)
print(list["schema"], list["resource"], *[copy["rows"] for copy in list["copies"] if copy["name"] == sys.argv[1]])' "$name")" \
	"1 ovndb 9"
is "five switches, two ports and an ACL are missing, two rows that point to them, and a value" \
	"$(missing 1 "$name")" "8 2 1"
nbctl 2 destroy Address_Set deleted_later
lacks_address_sets() { [[ ! $(nbctl 1 --bare --columns=name list Address_Set) ]]; }
ok_within 30 "somebody deletes a row that both had" lacks_address_sets
is "that was not lost" "$(missing 1 "$name")" "8 2 1"
salvage 1 "$name" >"$work/replay"
ok "the commands name them" grep -q "create Logical_Switch 'name=\"tail1\"'" "$work/replay"
ok "what was changed is a remark" grep -q "^# ovn-nbctl set Logical_Switch .*mcast_snoop" \
	"$work/replay"
nbctl 2 ls-add tail1
ok_within 30 "what somebody made again" has_switches 1 "after before tail1"
is "is not missing" "$(missing 1 "$name")" "7 2 1"
salvage 1 "$name" >"$work/replay"
ok "all others are put back by the commands" env OVN_NB_DB="$(socket 2 nb)" \
	bash -e "$work/replay"
nbctl 2 set Logical_Switch before other_config:mcast_snoop=true
ok_within 30 "and reach the replica" has_switches 1 "after before tail1 tail2 tail3 tail4 tail5"
is "[data-loss] then nothing is missing" "$(missing 1 "$name")" "0 0 0"
is "an odd value has survived" "$(nbctl 2 get Logical_Switch tail5 external_ids:odd)" \
	'"it'"'"'s {a}, \"b\"=\\c @d"'
is "and so has a port" "$(nbctl 2 get Logical_Switch_Port port5 addresses tag enabled |
	paste -sd' ')" '["00:00:00:00:00:05 10.0.0.5"] 5 true'
ok "it is done with" salvage 1 --done "$name"
ok "and says so" grep -q "$name.*salvaged" <(salvage 1)
refused "what is not there has no rows" salvage 1 nb-0-0

# As after the choice of an empty copy.
large=nb-00000000-20200101T000000Z
salvage_large() { # ROWS: sets cpu_ms
	local TIMEFORMAT=%3U
	cp "$(aside 1)/$name.db" "$(aside 1)/$large.db"
	python3 - "$(aside 1)/$large" "$1" <<'END'
import hashlib, json, sys, uuid
rows = {str(uuid.uuid4()): {"name": "large%d" % number} for number in range(int(sys.argv[2]))}
record = json.dumps({"Logical_Switch": rows}).encode() + b"\n"
with open(sys.argv[1] + ".db", "ab") as file:
    file.write(b"OVSDB JSON %d %s\n" % (len(record), hashlib.sha1(record).hexdigest().encode()) + record)
with open(sys.argv[1] + ".lost.json", "w") as file:
    json.dump({"rows": [{"table": "Logical_Switch", "uuid": one, "row": rows[one]} for one in rows],
               "links": [], "changed": []}, file)
END
	{ time salvage 1 $large >"$work/replay" 2>&3 || true; } 3>&2 2>"$work/time"
	cpu_ms=$((10#$(tr -d . <"$work/time")))
	is "all $1 rows of a database are listed" "$(grep -c 'create Logical_Switch ' "$work/replay")" "$1"
	rm "$(aside 1)/$large".*
}
salvage_large 4000
small_ms=$cpu_ms
salvage_large 40000
diag "CPU time: $small_ms ms and $cpu_ms ms"
ok "the CPU time does not grow quadratically" test "$cpu_ms" -lt $((30 * small_ms))

# --- the process that copies is killed ------------------------------------------------------

# As node 2 is lost now, node 1 has its rows and is promoted.
back_and_forth() { # ROWS: on node 2, which alone has them when it comes back
	local name
	expect 1 stop 0
	for name in "$@"; do nbctl 2 ls-add "$name"; done
	for name in nb sb; do kill_hard 2 $name; done
	expect 2 stop 0
	expect 1 start 0
	expect 1 promote 0
	expect 2 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node1
	ok_within 30 "node2 follows" follows 2 nb tcp:127.0.0.1:6643
	ok_within 30 "with Southbound, too" follows 2 sb tcp:127.0.0.1:6644
}

expecting="node2 is lost"
back_and_forth other
is "what node2 held is marked" "$(marks 2 | wc -w)" 2
# A file that becomes larger than allowed ends the process that writes it, in mid-write.
(
	ulimit -f 4
	run 2 monitor "${as_unpromoted[@]}"
)
is "the process that copies is killed: no copy is there" "$(copies 2)" ""
is "and the marks still are" "$(marks 2 | wc -w)" 2
expect 2 monitor 0 "${as_unpromoted[@]}"
is "the next one goes on" "$(how_many 2 nb) $(marks 2)" "1 "
saved=$(aside 2)/$(copies 2 | tr ' ' '\n' | grep '^nb-')
is "and copies all of it" "$(saved_switches "$saved")" \
	"after before other tail1 tail2 tail3 tail4 tail5"
is "nothing else is left behind" "$(find "$(aside 2)" -name '*.new')" ""

# --- a replica that somebody wrote to -------------------------------------------------------

expecting="made active by hand"
ctl 2 nb ovsdb-server/disconnect-active-ovsdb-server
nbctl 2 ls-add stray
refused "nothing is doubted before it is seen" test -e "$(aside 2)/nb.doubted"
run 2 monitor "${as_unpromoted[@]}"
refused "such a replica is not in order" test "$code" = 0
ok "and its copy is doubted" test -e "$(aside 2)/nb.doubted"
refused "the other one is not" test -e "$(aside 2)/sb.doubted"
expect 2 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node1
ok_within 30 "told to follow as before, it does" follows 2 nb tcp:127.0.0.1:6643
expect 2 monitor 0 "${as_unpromoted[@]}"
is "and what it had is set aside" "$(how_many 2 nb) $(how_many 2 sb)" "2 0"
saved=$(aside 2)/$(copies 2 | tr ' ' '\n' | grep '^nb-' | tail -n 1)
ok "with the row that somebody wrote" grep -qw stray <(saved_switches "$saved")
refused "then it is trusted again" test -e "$(aside 2)/nb.doubted"
ctl 2 nb ovsdb-server/disconnect-active-ovsdb-server
ctl 2 nb ovsdb-server/connect-active-ovsdb-server
expect 2 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node1
is "one that attached again by itself is not marked" "$(marks 2)" ""

# This is how a server looks between the signal that stops it and its exit.
expecting="an own server without pidfile and socket"
rm "$(pidfile 2 nb)" "$(control 2 nb)"
run 2 monitor "${as_unpromoted[@]}"
refused "$expecting: its copy is not doubted" test -e "$(aside 2)/nb.doubted"
expect 2 stop 0
expecting="another program's server"
ovsdb-server --detach --no-chdir --pidfile="$work/other.pid" --unixctl="$work/other.ctl" "$(dbdir 2)/ovnnb_db.db"
run 2 monitor "${as_unpromoted[@]}"
ok "$expecting: its copy is doubted" test -e "$(aside 2)/nb.doubted"
other=$(<"$work/other.pid")
kill "$other"
ok_within 30 "$expecting: it exits" gone "$other"
rm "$(aside 2)/nb.doubted"
expect 2 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node1
ok_within 30 "the replica follows again" follows 2 nb tcp:127.0.0.1:6643

# --- many of them ---------------------------------------------------------------------------

expecting="many unreviewed files"
for number in {01..12}; do
	cp "$saved" "$(aside 1)/nb-00000000-20200101T0000${number}Z.db"
done
expect 2 stop 0
nbctl 1 ls-add late
for db in nb sb; do kill_hard 1 $db; done
expect 1 stop 0
expect 2 start 0
expect 2 promote 0
expect 1 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node2
ok_within 30 "the node replicates" follows 1 nb tcp:127.0.0.2:6643
expect 1 monitor 0 "${as_unpromoted[@]}"
is "[data-loss] its data is preserved beside all of them" "$(how_many 1 nb)" 14
for number in {100..299}; do : >"$(aside 1)/nb-00000000-20190101T000${number}Z.db"; done
is "every file is listed" "$(salvage 1 | grep -c ^nb-)" 214
rm "$(aside 1)"/nb-00000000-*

expecting="a full disk, with marks of what is there still"
expect 2 stop 0
expect 1 promote 0
nbctl 1 ls-add later
for db in nb sb; do kill_hard 1 $db; done
expect 1 stop 0
cp -a "$(dbdir 1)" "$work/databases"
mount -t tmpfs -o size=16m tmpfs "$(dbdir 1)"
cp -a "$work/databases/." "$(dbdir 1)"
expect 1 start 0
file=$(dbdir 1)/ovnnb_db.db
ln "$file" "$(dbdir 1)/ovnha-aside.nb.none.20200101T000001Z.$(stat -c %s "$file").replica"
refused "the disk is filled" cp /dev/zero "$(dbdir 1)/filler"
expect 2 start 0
expect 2 promote 0
post_promote 1 2
expect 1 monitor 190 "cannot replicate from .*: not enough disk space" "${as_unpromoted[@]}"
is "[data-loss] a monitor settles the marks: the server has all of their data" "$(marks 1)" ""
rm "$(dbdir 1)/filler"
post_promote 1 2
ok_within 30 "with enough space, the node replicates" follows 1 nb tcp:127.0.0.2:6643
is "what is overwritten now is marked" "$(marks 1 | grep -c '\.nb\.')" 1

# --- a reverted host --------------------------------------------------------------------------

# The successor has all of this generation, up to this barrier.
generation=11111111-1111-4111-8111-111111111111 barrier=22222222-2222-4222-8222-222222222222

# Settles a file in which node 1 was active in that generation, and which has a row of its own.
settle_former_active() { # BARRIER
	local file pair
	file=$(dbdir 1)/former
	ovsdb-tool create "$file" /usr/share/ovn/ovn-nb.ovsschema
	ovsdb-tool transact "$file" '["OVN_Northbound", {"op": "insert", "table": "NB_Global", "row": {}},
		{"op": "insert", "table": "Logical_Switch", "row": {"name": "own"}}]' >/dev/null
	for pair in "generation=$generation" "barrier=$1"; do
		ovsdb-tool transact "$file" '["OVN_Northbound", {"op": "mutate", "table": "NB_Global", "where": [], "mutations":
			[["external_ids", "insert", ["map", [["ovnha-ovndb-'"${pair%=*}"'", "'"${pair#*=}"'"]]]]]}]' >/dev/null
	done
	mv "$file" "$(dbdir 1)/ovnha-aside.nb.$generation.20200101T000002Z.$(stat -c %s "$file").active"
	expect 1 monitor 0 "${as_unpromoted[@]}"
	is "$expecting: the mark is settled" "$(marks 1)" ""
}

has_barrier() { nbctl 1 get NB_Global . external_ids:ovnha-ovndb-barrier; }
nbctl 2 set NB_Global . external_ids:ovnha-ovndb-{complete=$generation,barrier=$barrier}
ok_within 30 "the replica learns of the handover" has_barrier
ok_within 30 "with Southbound, too" follows 1 sb tcp:127.0.0.2:6644
saved=$(aside 1)/nb-11111111-20200101T000002Z.db
expecting="a host that has handed over"
settle_former_active $barrier
refused "$expecting: its file is dropped" test -e "$saved"
expecting="a host that was reverted to before the handover"
settle_former_active "${barrier//2/3}"
is "[data-loss] $expecting: its file is kept" "$(saved_switches "$saved")" own

# --- writes that were never acknowledged ------------------------------------------------------

has_inherited() { nbctl 1 get NB_Global . external_ids:ovnha-ovndb-inherited | grep -qF "$1"; } # LIST
set_inherited() { # LIST
	nbctl 2 set NB_Global . "external_ids:ovnha-ovndb-inherited=\"$1\""
	ok_within 30 "the replica has the list $1" has_inherited "$1"
}

# The file has no change of its own, but its compaction could hide the deletion of the successor's row.
expecting="a compacted file of a node whose gate awaited its successor"
file=$(dbdir 1)/former saved=$(aside 1)/nb-11111111-20200101T000003Z.db
nbctl 2 remove NB_Global . external_ids ovnha-ovndb-{complete,barrier}
set_inherited "$generation:open=node1@5:confirmed"
cp "$(dbdir 1)/ovnnb_db.db" "$file"
ovsdb-tool compact "$file"
nbctl 2 ls-add of-the-successor
set_inherited "$generation:0000000000000001@5:confirmed"
mv "$file" "$(dbdir 1)/ovnha-aside.nb.$generation.20200101T000003Z.$(stat -c %s "$file").active"
expect 1 monitor 0 "${as_unpromoted[@]}"
ok "[data-loss] $expecting is kept" test -e "$saved"
ok "it needs no review" grep -Eq '"salvaged": ?true' "${saved%.db}.json"

expecting="the end"
expect 1 stop 0
expect 2 stop 0
is "nothing runs" "$(processes)" ""

finish
