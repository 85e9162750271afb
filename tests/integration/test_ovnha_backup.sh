#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# ovnha backup and restore on real servers; the resident helper's answers are the test's.

# shellcheck disable=SC2317 # commands are called by ok and refused

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

command=$OVNHA_BUILDDIR/cli/ovnha
answers=$work/answers
HISTORY=5c1e09b7-7a3e-4c1f-9a5f-0d4b2d1f7c11
mkdir -p "$work/run/ovndb" "$answers" "$work/durable/ovndb"
# Restores that other tests have killed leave their directories there.
[[ $OVNHA_SRCDIR:$OVNHA_BUILDDIR == */var/tmp/* ]] || mount -t tmpfs tmpfs /var/tmp

ovnha() { # ARGUMENTS...
	LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/run \
		timeout 120 "$command" "$@"
}

helper_says() { # CANDIDACY REASON SERVING
	cat >"$answers/judge" <<-JSON
		{"record": "{\"format\":1,\"generation\":\"6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11\",\"counter\":7,\"revision\":3,\"active\":\"node1\",\"in-sync\":{\"node1\":\"\"},\"leaving\":{},\"attempt\":\"\",\"attempt-counter\":0,\"attempt-node\":\"\",\"history\":{\"format\":1,\"id\":\"$HISTORY\",\"origin\":\"upgrade\",\"chosen-at\":0,\"supersedes\":[],\"ancestors\":[]}}",
		"candidacy": "$1", "reason": "$2", "serving": $3, "node": "node1", "nodes": {},
		"databases": [{"name": "nb", "socket": "$(socket 1 nb)"}, {"name": "sb", "socket": "$(socket 1 sb)"}],
		"record-file": "$work/durable/ovndb/record.json"}
	JSON
}

says() { # TEXT COMMAND...: it fails, with this text
	local text=$1 said
	shift
	! said=$("$@" 2>&1) || { echo "it did not fail: $said"; return 1; }
	[[ $said == *"$text"* ]] || { echo "it says: $said"; return 1; }
}

record() { # MAGIC JSON
	printf 'OVSDB %s %d %s\n%s\n' "$1" $((${#2} + 1)) "$(sha1sum <<<"$2" | cut -d' ' -f1)" "$2"
}

rows() { # what there is, under the UUIDs it has
	local table
	for table in NB_Global Logical_Switch Logical_Switch_Port; do
		ovsdb-client -f csv dump "$(socket 1 nb)" OVN_Northbound "$table" | sort
	done
	ovsdb-client -f csv dump "$(socket 1 nb)" OVN_Northbound Connection _uuid target external_ids | sort
}

rows_are() { diff "$1" <(rows); } # FILE

unit_applies() {
	sh -c "$(sed -n "s|/run/ovnha|$(state_dir 1)|; s/^ExecCondition=//p" "$OVNHA_SRCDIR/cli/examples/ovnha-backup.service")"
}

refused "the timer skips a node on which no instance has run" unit_applies
expect 1 start 0
ok "it does not skip one that runs without a daemon, in other directories" unit_applies
expect 1 stop 0
refused "it skips a stopped one" unit_applies
expect 1 start 0
expect 1 promote 0
"$OVNHA_BUILDDIR/tests/lib/fake_helper" "$work/run/ovndb/helper.ctl" "$answers" &
wait_for 30 test -S "$work/run/ovndb/helper.ctl" || bail_out "no helper"
nbctl 1 set NB_Global . external_ids:ovnha-ovndb-generation=now external_ids:mine=A
nbctl 1 ls-add a1 -- lsp-add a1 p1 -- ls-add a2 -- set Logical_Switch a2 other_config:subnet=10.0.0.0/24

# --- backup ---------------------------------------------------------------------------------

helper_says "may not be promoted" "is not in sync with generation 6a0d2ab2" false
ok "a copy that is not in sync is not backed up" says "run the backup there" ovnha backup --to "$work/A"
refused "nothing is left of it" ls -d "$work/A"*
helper_says "may be promoted" "is in sync with generation 6a0d2ab2" true
rows >"$work/rows.A"
ok "one that is in sync is" ovnha backup --to "$work/A"
is "of each database, for root only" "$(stat -c '%a %n' "$work/A"/* | sed "s,$work/,,")" \
	"600 A/manifest.json"$'\n'"600 A/ovnnb_db.db"$'\n'"600 A/ovnsb_db.db"
is "an ordinary file" "$(ovsdb-tool db-name "$work/A/ovnnb_db.db")" OVN_Northbound
ok "with all the rows" grep -q '"Logical_Switch": 2' "$work/A/manifest.json"
ok "of this generation" grep -q '"counter": 7' "$work/A/manifest.json"
ok "with its sum" grep -qF "$(sha256sum <"$work/A/ovnnb_db.db" | cut -d' ' -f1)" "$work/A/manifest.json"
ok "with the version of its schema" grep -qF "\"$(ovsdb-tool db-version "$work/A/ovnnb_db.db")\"" "$work/A/manifest.json"
ok "another does not take its place" says "already exists" ovnha backup --to "$work/A"
is "nothing half made is left" "$(cd "$work" && echo A*)" A
ok "a final slash is accepted" ovnha backup --to "$work/slash//"
ok "... and names the backup itself" test -e "$work/slash/manifest.json"
ok "... which is not replaced either" says "already exists" ovnha backup --to "$work/slash/"
mkdir "$work/many"
ok "an existing DIR/ gets the backup inside" answers "$work/many/2*Z-generation-7"$'\n*' ovnha backup --to "$work/many/"
ok "its usual place is beside the record" ovnha backup
ok "another has a place of its own, in the same second, too" ovnha backup
is "there are two" "$(find "$work/durable/ovndb/backups" -name manifest.json | wc -l)" 2
mv "$(socket 1 sb | sed s,unix:,,)" "$work/away"
ok "one database that cannot be read" says "no backup was made" ovnha backup --to "$work/C"
refused "leaves no backup" ls -d "$work/C"*
mv "$work/away" "$(socket 1 sb | sed s,unix:,,)"

# A backup waits for a stopped Southbound server, with Northbound in its partial directory.
southbound=$(<"$(socket 1 sb | sed 's,^unix:,,; s,sock$,pid,')")
have_saved_northbound() { (($(find "$1" -path '*.partial.ovnha-*/ovnnb_db.db' | wc -l) == $2)); } # DIRECTORY N

begin_backups() { # DIRECTORY N: sets the array begun
	local n
	begun=()
	kill -STOP "$southbound"
	for ((n = 0; n < $2; n++)); do
		LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/run \
			env --default-signal "$command" backup --to "$1/" >/dev/null &
		begun+=($!)
	done
	wait_for 60 have_saved_northbound "$@" || bail_out "the backups do not reach Southbound"
}

end_backups() {
	local pid code=0
	kill -CONT "$southbound"
	for pid in "${begun[@]}"; do wait "$pid" || code=$?; done
	return "$code"
}

interrupted() { # DIRECTORY COMMAND...: which runs in the middle of a backup
	begin_backups "$1" 1
	"${@:2}"
	end_backups
}

on_terminal() {
	kill -STOP "$southbound"
	TERM=xterm COLUMNS=200 LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/run \
		python3 "$OVNHA_SRCDIR/tests/integration/on_terminal.py" "Saving sb" "kill -CONT $southbound" \
		"$command" backup --to "$work/C"
}
ok "a terminal shows the progress, and then only the result" \
	answers "drawn: * s? Saving sb*"$'\n'"$work/C"$'\nEach database is *\nexit code 0' on_terminal
rm -rf "$work/C"
mkdir "$work/bin" "$work/left"
helper_says "may not be promoted" "is not in sync with generation 6a0d2ab2" false
mv "$answers/judge" "$work/out-of-sync"
helper_says "may be promoted" "is in sync with generation 6a0d2ab2" false
ok "a replica that goes out of sync meanwhile makes no backup" says "went out of sync" \
	interrupted "$work/left" cp "$work/out-of-sync" "$answers/judge"
is "... and keeps nothing" "$(ls -A "$work/left")" ""
helper_says "may be promoted" "is in sync with generation 6a0d2ab2" true
mkdir "$work/full"
mount -t tmpfs -o size=16k tmpfs "$work/full"
ok "a full file system makes no backup" says "no backup was made" ovnha backup --to "$work/full/A"
is "... and keeps nothing" "$(ls "$work/full")" ""

# --- a server with clients ----------------------------------------------------------------------

FLOWS=2000

add_flows() {
	local n match operations
	printf -v match '%0500d' 0
	for ((n = 0; n < FLOWS; n++)); do
		operations+=",{\"op\":\"insert\",\"table\":\"Logical_Flow\",\"row\":{\"pipeline\":\"ingress\",\"table_id\":$((n % 25)),\"priority\":$((n % 41 == 0)),\"match\":\"$match\"}}"
		((n % 100 == 99)) || continue
		ovsdb-client transact "$(socket 1 sb)" "[\"OVN_Southbound\"$operations]" >/dev/null || return
		operations=
	done
}

# Each transaction gives the same 49 flows the next priority, and moves them to another table_id.
move_flows() {
	until [[ -e $work/enough ]]; do # load: a client that never pauses
		ovsdb-client transact "$(socket 1 sb)" '["OVN_Southbound", {"op": "mutate", "table": "Logical_Flow",
			"where": [["priority", ">", 0]], "mutations": [["priority", "+=", 1], ["table_id", "%=", 7], ["table_id", "*=", 3]]}]' >/dev/null
	done
}

count_in_backup() { # COLUMN: its different values in Logical_Flow
	ovsdb-tool query "$work/C/ovnsb_db.db" '["OVN_Southbound", {"op": "select", "table": "Logical_Flow", "where": [],
		"columns": ["'"$1"'"]}]' | grep -o "\"$1\":" | wc -l
}

ok "Southbound gets 1 MB of flows" add_flows
ctl 1 sb vlog/set jsonrpc:file:dbg
ctl 1 sb vlog/disable-rate-limit jsonrpc
ok "they are backed up" ovnha backup --to "$work/C"
ctl 1 sb vlog/set jsonrpc:file:info
longest=$(wc -L </var/log/ovn/ovsdb-server-sb.log)
ok "[outage] no reply blocks the server with a quarter of them" test "$longest" -gt 50000 -a "$longest" -lt 250000
rm -r "$work/C"
move_flows &
mover=$!
ok "they are backed up while a client changes them" ovnha backup --to "$work/C"
touch "$work/enough"
wait "$mover"
is "[data-loss] the backup has each of them" "$(count_in_backup _uuid)" "$FLOWS"
is "[data-loss] ... as of one transaction" "$(count_in_backup priority)" 2
rm -r "$work/C"
sbctl 1 --all destroy Logical_Flow

# --- unattended -----------------------------------------------------------------------------

is_empty() { [[ ! $(ls -A "$1") ]] || { ls -A "$1"; return 1; }; } # DIRECTORY

mkdir "$work/shared"
ok "a PATH without the programs does not matter" env PATH=/nonexistent OVNHA_STATE_DIR="$work/run" \
	LD_LIBRARY_PATH="$OVNHA_BUILDDIR/libovnha/.libs" "$command" backup --to "$work/cron"

# Nine backups cannot all have a second of their own.  None ends before all have begun.
together() { begin_backups "$work/shared" 9 && end_backups; }
ok "backups that begin together succeed" together
is "each has a directory" "$(find "$work/shared" -name manifest.json | wc -l)" 9

signal_backup() { kill "-$1" "${begun[0]}"; } # SIGNAL
signalled() { interrupted "$work/left" signal_backup "$1"; } # SIGNAL
for signal in INT HUP TERM; do
	refused "SIG$signal ends a backup" signalled $signal
	ok "... and nothing is left" is_empty "$work/left"
done
refused "a backup is killed" signalled KILL
refused "... and leaves its directory" is_empty "$work/left"
mkdir "$work/left/"{{old,running,notes}-generation-1.partial.123,mine.partial.{20261230,2026-12-30}}
touch "$work/left/"notes-generation-1.partial.123/notes "$work/left/"{old-generation-1.partial.123,mine.partial.20261230}/ovnnb_db.db
touch -d '2 days ago' "$work/left/"{old*,notes*,mine*}
ok "the next one succeeds" ovnha backup --to "$work/left/next"
is "... and removes only what is abandoned" "$(cd "$work/left" && LC_ALL=C && echo *)" \
	"mine.partial.2026-12-30 mine.partial.20261230 next notes-generation-1.partial.123 running-generation-1.partial.123"

# --- the shipped timer --------------------------------------------------------------------------

read -r -a timer < <(sed -n 's|^ExecStart=/usr/sbin/ovnha ||p' "$OVNHA_SRCDIR/cli/examples/ovnha-backup.service")
backups=$work/durable/ovndb/backups

old_backup() { # NAME DAYS [SED-SCRIPT]: sets $old
	local taken=$((EPOCHSECONDS - $2 * 86400))
	old=$backups/${1/TIME/$(date -u -d "@$taken" +%Y%m%dT%H%M%SZ)}
	cp -r "$work/left/next" "$old"
	sed -i -e "s/\"taken\": [0-9]*/\"taken\": $taken/" -e "${3-}" "$old/manifest.json"
	touch -d "@$taken" "$old"
}

ages() { # of the routine backups, in days
	sed -n 's/.*"taken": \([0-9]*\).*/\1/p' "$backups"/[0-9]*/manifest.json |
		awk -v now="$EPOCHSECONDS" '{ print int((now - $1 + 43200) / 86400) }' | sort -n | xargs
}

mkdir -p "$backups"
mv "$backups" "$backups.before"
mkdir "$backups"
for days in 13 15 16 17 18 19 20 21; do old_backup TIME-generation-7 "$days"; done
ok "a backup without --expire" ovnha backup
is "[data-loss] ... deletes nothing" "$(ages)" "0 13 15 16 17 18 19 20 21"
ok "the timer's command succeeds" ovnha "${timer[@]}"
is "... and keeps seven backups, although some are old" "$(ages)" "0 0 13 15 16 17 18"

for days in 1 2 3 4 5 6; do old_backup TIME-generation-7 "$days"; done
old_backup before-restore-TIME-generation-7 16 && spared=("$old")
old_backup before-undo-TIME-generation-7 400 && spared+=("$old")
old_backup TIME-generation-6 30 's/"version": "[0-9.]*"/"version": "1.0.0"/' && spared+=("$old")
old_backup TIME-generation-6 31 's/"version": "[0-9.]*"/"version": "1.0.0"/'
old_backup TIME-generation-5 40 's/"OVN_Southbound"/"OVN_IC_Northbound"/' && spared+=("$old")
old_backup TIME-generation-4 50 && spared+=("$old") && echo keep >"$old/notes"
old_backup TIME-generation-3 60 's|"ovnsb_db.db"|"../../../../left/next/ovnsb_db.db"|' && spared+=("$old")
old_backup TIME-generation-2 70 && mv "$old" "$work/linked" && ln -s "$work/linked" "$old" && spared+=("$old")
ok "the timer runs again" ovnha "${timer[@]}"
ok "[data-loss] ... and keeps each only copy" ls "${spared[@]/%//ovnnb_db.db}"
is "... but no other backup of over 14 days" "$(ages)" "0 0 0 1 2 3 4 5 6 13 30 40 50 60 70"

rm -r "${backups:?}"/*
for days in 1 2 3 4 5 6 7; do
	old_backup TIME-generation-7 "$days" && truncate -s 100 "$old/ovnnb_db.db"
	old_backup TIME-generation-7-2 "$days" && sed -i s/a2/a3/ "$old/ovnnb_db.db"
	old_backup TIME-generation-7-3 "$days" && ln -sf "$work/left/next/ovnnb_db.db" "$old"
	old_backup TIME-generation-7 $((-400 - days))
done
old_backup TIME-generation-7 20
ok "the timer runs beside damaged and misdated backups" ovnha "${timer[@]}"
ok "[data-loss] ... which replace no good one" test -d "$old"

rm -r "${backups:?}"/*
is "a manifest names its history" "$(sed -n 's/.*"history": "\(.*\)".*/\1/p' "$work/left/next/manifest.json")" "$HISTORY"
for days in 1 2 3 4 5 6 7; do old_backup TIME-generation-7 "$days"; done
old_backup TIME-generation-6 20 's/"generation": "./"generation": "0/'
for days in 30 31; do old_backup TIME-generation-5 "$days" 's/"history": "./"history": "0/'; done
for days in 40 41; do old_backup TIME-generation-4 "$days" '/"history":/d; s/"generation": "./"generation": "1/'; done
old_backup TIME-generation-3 50 '/"history":/d; s/"generation": "./"generation": "2/'
ok "the timer runs after the site has discarded a history" ovnha "${timer[@]}"
is "[data-loss] ... and keeps the last backup of each history, and of each generation whose history is unknown" \
	"$(ages)" "0 1 2 3 4 5 6 7 30 40 50"

rm -r "${backups:?}"/*
for days in 20 21 22 23 24 25 26 27; do old_backup TIME-generation-7 "$days"; done
helper_says "may not be promoted" "is not in sync with generation 6a0d2ab2" false
refused "the timer fails on a node that is out of sync" ovnha "${timer[@]}"
is "[data-loss] ... and deletes nothing" "$(ages)" "20 21 22 23 24 25 26 27"
helper_says "may be promoted" "is in sync with generation 6a0d2ab2" true

mkdir -p "$work/run/"{other,broken} "$work/durable/"{other,stopped} "$answers.other"
cp -r "$backups" "$work/durable/stopped"
sed 's|/durable/ovndb/|/durable/other/|' "$answers/judge" >"$answers.other/judge"
"$OVNHA_BUILDDIR/tests/lib/fake_helper" "$work/run/other/helper.ctl" "$answers.other" &
other=$!
wait_for 30 test -S "$work/run/other/helper.ctl" || bail_out "no second helper"
ok "the timer succeeds with two resources" ovnha "${timer[@]}"
is "... and backs up the first" "$(ages)" "0 20 21 22 23 24 25"
is "... and the second" "$(backups=$work/durable/other/backups ages)" 0
is "[data-loss] ... and leaves a stopped one alone" "$(backups=$work/durable/stopped/backups ages)" "20 21 22 23 24 25 26 27"
touch "$work/run/broken/helper.ctl"
ok "a resource that fails is named" says "broken was not backed up" ovnha "${timer[@]}"
is "... and does not stop the others" "$(backups=$work/durable/other/backups ages)" "0 0"
ok "--to needs one resource" says "--resource" ovnha backup --to "$work/both"
kill "$other"
rm -r "$work/run/"{other,broken} "$backups"
mv "$backups.before" "$backups"
ok "an invalid age is refused" says "invalid --expire 'soon'" ovnha backup --expire soon
ok "so is a date in the future" says "is in the future" ovnha backup --expire 2999-01-01
ok "so is --expire with --to" says "cannot be combined" ovnha backup --expire 14d --to "$work/both"

cat >"$work/bin/ovsdb-tool" <<-SCRIPT
	#!/bin/sh
	case "\$*" in */var/tmp/ovnha-restore*) kill -"\$SIGNAL" \$PPID ;; esac
	exec "$(command -v ovsdb-tool)" "\$@"
SCRIPT
chmod +x "$work/bin/ovsdb-tool"
exit_code_of() { "$@" || echo "exit code $?"; } # COMMAND...
restore_gets() { SIGNAL=$1 PATH=$work/bin:$PATH ovnha restore "$work/A"; } # SIGNAL
ok "a hang-up ends a restore" answers "*exit code 129" exit_code_of restore_gets HUP
refused "... and nothing is left" compgen -G "/var/tmp/ovnha-restore*"
refused "a restore is killed" restore_gets KILL
ok "... and leaves its directory" compgen -G "/var/tmp/ovnha-restore*"
rm "$work/bin/ovsdb-tool"

is_intact() { answers "*row count*" not ovnha restore "$1"; } # BACKUP: the preview is shown
ok "the next restore works" is_intact "$work/A"
refused "... and removes it" compgen -G "/var/tmp/ovnha-restore*"

for name in 'back\slash' $'new\nline' $'latin\xe9'; do
	cp -r "$work/A" "$work/$name"
	ok "a backup is intact as ${name@Q}" is_intact "$work/$name"
done
ok "a backup is written to such a path" ovnha backup --to "$work/"'to\it'
mv "$work/"'to\it' "$work/moved"
ok "... and is intact elsewhere" is_intact "$work/moved"
sed -i 's/"sha256": "/&\\\\/' "$work/moved/manifest.json"
ok "... also if version 0.5.0 wrote it" is_intact "$work/moved"

# spoiled CAUSE COMMAND: the message names the cause.
spoiled() {
	local said
	rm -rf "$work/spoiled here"
	cp -r "$work/A" "$work/spoiled here"
	(cd "$work/spoiled here" && eval "$2")
	said=$(ovnha restore "$work/spoiled here" 2>&1) || true
	[[ $said == *"$1"* ]] || { echo "$said"; return 1; }
}
ok "a missing file" spoiled "ovnsb_db.db is missing" "rm ovnsb_db.db"
ok "a truncated file" spoiled "it has only 9 of" "truncate -s 9 ovnsb_db.db"
ok "a file that continues with zeros" spoiled "it has 1073741824 bytes instead of" "truncate -s 1G ovnsb_db.db"
ok "a huge manifest" spoiled "the limit is 1048576" "truncate -s 60M manifest.json"
ok "a syntax error in the manifest" spoiled "near '/' (line 2)" "sed -i '2i // note' manifest.json"
truncate -s 1G "$work/zeros.db"
ok "a single file of zeros" says "zeros.db is not a database file, or is damaged at offset 0: expected" ovnha restore "$work/zeros.db"
ok "a compressed file" spoiled "with its files uncompressed" "gzip ovnnb_db.db"
ok "... under its old name" spoiled "copy it again, uncompressed" "gzip ovnnb_db.db; mv ovnnb_db.db.gz ovnnb_db.db"
ok "a compressed manifest" spoiled "manifest.json is missing" "gzip manifest.json"
ok "a byte order mark in the manifest" spoiled "without a byte order mark" "sed -i '1s/^/\xef\xbb\xbf/' manifest.json"
ok "CRLF" spoiled "without CRLF line endings" "sed -i 's/\$/\\r/' ovnnb_db.db"
sed 's/$/\r/' "$work/A/ovnnb_db.db" >"$work/crlf.db"
ok "... in a single file" says CRLF ovnha restore "$work/crlf.db"
rm -rf "$work/durable/ovndb/backups/before-restore-"*

# --- what is not restored -------------------------------------------------------------------

nbctl 1 ls-del a1 -- set Logical_Switch a2 other_config:subnet=10.9.0.0/24 -- ls-add b1
nbctl 1 set NB_Global . external_ids:ovnha-ovndb-generation=later external_ids:mine=B
rows >"$work/rows.B"
helper_says "may be promoted" "is in sync with generation 6a0d2ab2" false
mkdir -p "$work/durable/ovndb/quarantine"
kept_file=$work/durable/ovndb/quarantine/ovnnb_db.20260101T000000Z.replaced.db
cp "$work/A/ovnnb_db.db" "$kept_file"
is "a replica says to copy a kept file" "$(OVNHA_DURABLE_DIR=$work/durable ovnha kept | grep restore)" \
	"    copy the file to the active node, then run there: ovnha restore $kept_file"
kept() { OVNHA_DURABLE_DIR=$work/durable ovnha kept "$@"; }
mkdir "$work/durable/relay" "$work/durable/ovndb/undo"
echo '{}' >"$work/durable/relay/parameters.json"
ok "a relay on the node is no second resource" answers "*$kept_file*" kept
rm "$kept_file"
for number in 1 2; do
	truncate -s 3000000 "$work/durable/ovndb/undo/nb.0000000$number.db"
	touch -d "2026-01-0$number 12:00Z" "$work/durable/ovndb/undo/nb.0000000$number.db"
done
TZ=UTC ok "the undo history is one row" answers \
	$'STORE*REASON\nundo *nb *6.0 MB *\n    ovnha undo --resource ovndb --since 2026-01-01T12:00:00+00:00\n\n2 files, 6.0 MB.*' kept --resource ovndb
is "... and each of its files is in the JSON" "$(kept --json | grep -c '"store": "undo"')" 2
rm -r "$work/durable/relay" "$work/durable/ovndb/undo"
ok "a replica says where to restore" says "run the restore on node1" ovnha restore --yes "$work/A"
helper_says "may be promoted" "is in sync with generation 6a0d2ab2" true
ok "restore asks first" says "ovnha restore --yes $work/A" ovnha restore "$work/A"
ok "... with no heading for a database whose counts stay" says "OVN_Southbound, no row count changes" \
	ovnha restore "$work/A"
ok "a restore to a point in time is refused" says "restore does not support --to 14:02" \
	ovnha restore --yes --to 14:02 "$work/A"
is "[data-loss] ... and restores nothing" "$(rows)" "$(<"$work/rows.B")"
cp -r "$work/A" "$work/bad"
echo >>"$work/bad/ovnnb_db.db"
ok "a file that is not what was saved" says "sha256" ovnha restore --yes "$work/bad"
cp -r "$work/A" "$work/when"
sed -i 's/"taken": [0-9]*/"taken": 99999999999999999/' "$work/when/manifest.json"
ok "one of a time that nobody can name" says "'taken' is missing or malformed" ovnha restore "$work/when"
cp -r "$work/A" "$work/edited"
sed 's/$/\r/' "$work/A/manifest.json" >"$work/edited/manifest.json"
ok "a manifest that an editor has saved" says "ovnha restore --yes $work/edited" ovnha restore "$work/edited"
cp -r "$work/A" "$work/whose"
sed -i '/"resource":/d' "$work/whose/manifest.json"
ok "one that does not say whose it is" says "'resource' or 'taken' is missing" ovnha restore "$work/whose"
sed 's/"cksum": "[^"]*"/"cksum": "1 2"/' /usr/share/ovn/ovn-nb.ovsschema >"$work/other.ovsschema"
ovsdb-tool create "$work/other.db" "$work/other.ovsschema"
ok "a file of another schema" says "needs conversion" ovnha restore --yes "$work/other.db"
ovsdb-tool create "$work/foreign.db" /usr/share/openvswitch/vswitch.ovsschema
ok "a file of another database" says "Open_vSwitch" ovnha restore --yes "$work/foreign.db"
ok "a manifest stands for its backup" says "ovnha restore --yes $work/A" ovnha restore "$work/A/manifest.json"
tar -C "$work" -czf "$work/packed.tgz" A
tar -C "$work" -cf "$work/packed" A
gzip -c "$work/A/ovnnb_db.db" >"$work/nb.db.gz"
cp "$work/A/manifest.json" "$work/renamed.json"
for name in packed.tgz packed nb.db.gz renamed.json; do
	for verb in restore salvage; do
		ok "$verb says what it expects instead of $name" \
			says "$work/$name is not a database file, or is damaged at offset 0: expected the directory of a backup" ovnha "$verb" "$work/$name"
	done
done
ok "a directory of backups is refused, with the next step" says "'ovnha restore $work/many/2" ovnha restore --yes "$work/many"
odd="$work/it's \$(echo expanded) (monday)"
printed() { ovnha "$@" 2>&1 | sed -n 's/^    \(ovnha restore .*\)/\1/p'; } # ARGUMENTS...
next=$(printed backup --to "$odd")
is "a shell reads the path in the next step of a backup as one word" "$(eval "printf '%s|' $next")" "ovnha|restore|$odd|"
next=$(printed restore "$odd")
is "... and in that of a preview" "$(eval "printf '%s|' $next")" "ovnha|restore|--yes|$odd|"
ok "a file that is none" says "not done" ovnha restore --yes "$work/rows.A"

# The server's own file is a log of many records.
log=$work/log.db
cp "$(dbdir 1)/ovnnb_db.db" "$log"
mapfile -t offsets < <(grep -ab '^OVSDB JSON ' "$log" | cut -d: -f1)
overwrite() { # FILE OFFSET: with standard input
	dd of="$1" bs=1 seek="$2" conv=notrunc status=none
}
for offset in 0 "${offsets[1]}" "${offsets[-2]}" "${offsets[-1]}"; do
	verdict="$work/damaged.db is damaged at offset $offset:"
	((offset > 0)) || verdict="$work/damaged.db is not a database file, or is damaged at offset 0:"
	for damage in header body zeros; do
		cp "$log" "$work/damaged.db"
		case $damage in
		header) printf x | overwrite "$work/damaged.db" $((offset + 3)) ;;
		body) printf '#' | overwrite "$work/damaged.db" $((offset + 70)) ;;
		zeros) truncate -s $((offset + 70)) "$work/damaged.db" && truncate -r "$log" "$work/damaged.db" ;;
		esac
		ok "a damaged file is refused: $damage at $offset" \
			says "$verdict" ovnha restore --yes "$work/damaged.db"
	done
done
head -c -9 "$log" >"$work/torn.db"
ok "a truncated file is refused, with a way to use its complete records" \
	says "head -c ${offsets[-1]} $work/torn.db" ovnha restore --yes "$work/torn.db"
{ cat "$log"; echo; } >"$work/blank.db"
ok "so is a file that ends with a blank line" \
	says "head -c $(stat -c %s "$log") $work/blank.db" ovnha restore --yes "$work/blank.db"
offset=$(head -n 2 "$work/A/ovnnb_db.db" | wc -c)
cp "$work/A/ovnnb_db.db" "$work/bad"
printf '#' | overwrite "$work/bad/ovnnb_db.db" $((offset + 70))
ok "damage in a backup directory is located" says "offset $offset: $work/bad/ovnnb_db.db" \
	ovnha restore --yes "$work/bad"
sed -i "s/$(sha256sum <"$work/A/ovnnb_db.db" | cut -c-64)/$(sha256sum <"$work/bad/ovnnb_db.db" | cut -c-64)/" \
	"$work/bad/manifest.json"
ok "... even if it is older than the manifest" says "is damaged at offset $offset" ovnha restore --yes "$work/bad"
text='{"Logical_Switch":{"00000000-0000-0000-0000-000000000001":{"ports":["uuid","00000000-0000-0000-0000-000000000002"]}}}'
{ cat "$log"; record JSON "$text"; } >"$work/dangling.db"
ok "valid records with a dangling reference are refused" says "not done: $work/dangling.db cannot be loaded" \
	ovnha restore --yes "$work/dangling.db"
switch=$(nbctl 1 --bare --columns=_uuid find Logical_Switch name=b1)
{ cat "$log"; record JSON "${text/00000000-0000-0000-0000-000000000001/$switch}"; } >"$work/dangling.db"
ok "... also in an existing row" says "violates a constraint" ovnha restore --yes "$work/dangling.db"
ok "nothing of this has changed anything" rows_are "$work/rows.B"
refused "nor begun a generation" grep renew "$answers/asked"

# --- restore --------------------------------------------------------------------------------

ok "a generation that does not begin" says "refused by the test" ovnha restore --yes "$work/A"
echo '{}' >"$answers/renew"
echo '{}' >"$answers/renew-open"
: >"$answers/asked"
ok "it is said again" ovnha restore --yes "$work/A"
sed 's/ovnha-ovndb-generation=now/ovnha-ovndb-generation=later/' "$work/rows.A" >"$work/rows.wanted"
ok "exactly what was saved is there, but for our own key" rows_are "$work/rows.wanted"
is "a generation was begun" "$(grep renew "$answers/asked" | paste -sd' ')" "ovnha/renew ovnha/renew-open"
before=$(find "$work/durable/ovndb/backups" -name 'before-restore-*' | sort | head -n 1)
ok "what was there was saved, and is a file to restore" ovnha restore --yes "$before/ovnnb_db.db"
ok "it is back" rows_are "$work/rows.B"

# A file from before an OVN upgrade, whose schema has one more column.
python3 -c 'import json, sys
schema = json.load(sys.stdin) | {"version": "1.0.0", "cksum": "1 2"}
schema["tables"]["Logical_Switch"]["columns"]["removed"] = {"type": "string"}
json.dump(schema, sys.stdout)' </usr/share/ovn/ovn-nb.ovsschema >"$work/older.ovsschema"
ovsdb-tool convert "$work/A/ovnnb_db.db" "$work/older.ovsschema" "$kept_file"
ovsdb-tool transact "$kept_file" '["OVN_Northbound",{"op":"update","table":"Logical_Switch",
	"where":[["name","==","a1"]],"row":{"removed":"value"}}]' >/dev/null
ln -s "$(dbdir 1)" "$work/durable/ovndb/databases"
next=$(kept | grep -o 'ovnha restore .*')
ok "the command of ovnha kept previews it" says "drops 1 value, the first in Logical_Switch.removed" eval "$next"
ok "... and changes nothing" rows_are "$work/rows.B"
ok "the command of that preview restores it" eval "$(eval "$next" | grep -o 'ovnha restore --yes.*')"
ok "... with the rows of the file" rows_are "$work/rows.wanted"
ok "a refusal names the option" says "ovnha restore --convert $kept_file" ovnha restore --yes "$kept_file"
rm "$kept_file" "$work/durable/ovndb/databases"
ok "the option leaves a file of the running schema alone" ovnha restore --yes --convert "$before/ovnnb_db.db"
ok "... and restores it" rows_are "$work/rows.B"

# A replica's file: each resynchronization deletes all rows and inserts them again.
ovsdb-tool create "$work/replica.db" /usr/share/ovn/ovn-nb.ovsschema
ovsdb-server "$work/replica.db" --remote="punix:$work/replica.sock" --unixctl="$work/replica.ctl" \
	--sync-from="$(socket 1 nb)" -vconsole:off &
replica=$!
replica_has() { grep -q "$1" <(ovsdb-client dump "unix:$work/replica.sock" Logical_Switch name); } # NAME
for name in r1 r2; do
	nbctl 1 ls-add $name -- lsp-add $name $name-a -- lsp-add b1 $name-b -- set Logical_Switch b1 other_config:k=$name
	wait_for 60 replica_has $name || bail_out "no replication"
	ovs-appctl -t "$work/replica.ctl" ovsdb-server/disconnect-active-ovsdb-server
	nbctl 1 lsp-del $name-a -- ls-add $name-later
	ovs-appctl -t "$work/replica.ctl" ovsdb-server/connect-active-ovsdb-server
	wait_for 60 replica_has $name-later || bail_out "no resynchronization"
done
kill $replica
wait $replica || true
rows >"$work/rows.replica"
nbctl 1 ls-del a2 -- ls-del b1 -- ls-del r1 -- ls-del r1-later -- ls-del r2 -- ls-del r2-later
ok "a replica's uncompacted file is restored to a server without switches" ovnha restore --yes "$work/replica.db"
ok "... with all of its rows" rows_are "$work/rows.replica"
ok "a second restore changes nothing" grep "; rows changed: 0$" <(ovnha restore --yes "$work/replica.db")

ok "a file of a RAFT member is made" ovsdb-tool create-cluster "$work/raft.db" "$work/A/ovnnb_db.db" tcp:127.0.0.1:6643
ovnha restore --yes "$work/raft.db" >"$work/out" 2>&1
is "it is restored, too" $? 0
refused "how all nodes are is not refused for the file" grep "unexpected operand" "$work/out"
ok "what it has is there" rows_are "$work/rows.wanted"

# Two leaders have each written what comes second: the first one was lost with its write.
raft_write() { # TERM
	record CLUSTER "{\"term\":$1,\"index\":2,\"eid\":\"00000000-0000-0000-0000-00000000000$1\",\"data\":[null,{}]}"
}
offset=$(stat -c %s "$work/raft.db")
raft_write 1 >>"$work/raft.db"
cp "$work/raft.db" "$work/damaged.db"
printf '#' | overwrite "$work/damaged.db" $((offset + 70))
ok "a damaged file of a RAFT member is refused" says "offset" ovnha restore --yes "$work/damaged.db"
ok "... and changes nothing" rows_are "$work/rows.wanted"
raft_write 2 >>"$work/raft.db"
ok "a file with what its cluster has dropped" says "contains writes that its Raft cluster discarded" \
	ovnha restore --yes "$work/raft.db"
refused "nothing is left of the conversion" compgen -G "/var/tmp/ovnha-restore*"
expect 1 monitor 8 "${as_promoted[@]}"

# --- Connection rows and RBAC -----------------------------------------------------------------

sb_listeners() { sbctl 1 -f csv -d bare --no-headings --columns=target,role list Connection | tr -d '"' | sort | xargs; }
add_listener() { # TARGET [COLUMN=VALUE...]
	sbctl 1 --id=@c create Connection "target=\"$1\"" "${@:2}" -- add SB_Global . connections @c >/dev/null
}

for target in "ptcp:6642:$vip" ptcp:6642; do
	sbctl 1 del-connection
	add_listener "$target"
	add_listener "ptcp:7000:$vip"
	add_listener "ptcp:7001:$vip" external_ids:ovnha-owner=former/replicas
	rm -rf "$work/open"
	ok "$target: a backup without RBAC" ovnha backup --to "$work/open"
	sbctl 1 del-connection
	add_listener "ptcp:6642:$vip" role=ovn-controller external_ids:ovnha-owner=ovndb/clients
	wanted=$(printf '%s\n' {"$target","ptcp:6642:$vip"},ovn-controller "ptcp:7000:$vip," | sort -u | xargs)
	for run in first second; do
		ok "$target: the $run restore" ovnha restore --yes "$work/open"
		is "... keeps the role on that port only, and omits another resource's row" "$(sb_listeners)" "$wanted"
	done
done

finish
