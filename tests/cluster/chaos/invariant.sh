# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# invariant.sh - the invariant of tests/field/test-chaos:
#
#   1. Every acknowledged row is served, or is in a file that `ovnha kept` lists, other than
#      the undo history.
#   2. `ovnha status` is not OK while an acknowledged row is not served.
#   3. `ovnha salvage` reports every such row, unless it is in a quarantined or unconverted file.
#   4. It reports no served row as lost, even after a client has deleted it.
#
# A row without the value that its writer stored counts as missing.  A row is exempt only if a step of the test
# destroyed its last copy: before the step the row was in some file or server of some host, and after it in none.
# For a power cut, the row must also belong to the unsynced tail that doc/guarantees.md allows.

# shellcheck disable=SC2154 # the test sets work and mode; the libraries set the rest

readonly ROWS=$HERE/chaos/rows
# The files are synced every second.  The rest is for an overloaded machine.
readonly UNSYNCED_MS=3000
# Seconds that status may take to notice a missing row: the daemons report once a second.
readonly STATUS_DELAY=3

reset_invariant() {
	# Rows acknowledged after this uptime may be unsynced because of a fault; empty if there was no such fault.
	unsynced_since=
	# The hosts on which the test has destroyed data, as keys.
	declare -gA harmed=()
	# Whether the order has changed the parameter synchronous.
	mode_changed=
	: >"$work/exempt"
	: >"$work/hidden"
}

# --- sets of rows: files with one name per line -----------------------------------------------

acknowledged_since() { # UPTIME-MS
	awk -v since="$1" 'NF == 2 && $1 ~ /^[0-9]+$/ && $1 / 1e6 >= since { print $2 }' "${all_acks[@]}"
}

without() { # FILE...: prints the input rows that are not the first word of a line in the files
	awk 'FILENAME != "-" { known[$1]; next } !($1 in known)' "$@" -
}

# Includes the files under mount points, and the files that only a server still has open.
all_copies() {
	local home holder
	local -a sources=()
	for home in "$SANDBOX_STATE"/hosts/node*; do
		if find_holder "$home/init"; then sources+=("host:$holder"); fi
		sources+=("$home"/{disk,upper}/var/lib/{ovn,ovnha})
	done
	"$ROWS" "${sources[@]}"
}

rows_without_copy() { # UPTIME-MS: of those acknowledged since then
	acknowledged_since "$1" >"$work/acknowledged"
	all_copies >"$work/copies"
	without "$work/copies" <"$work/acknowledged"
}

# Writes the rows that are neither served nor exempt to $work/missing.
find_missing_rows() {
	acknowledged_since 0 >"$work/acknowledged"
	from_client "$ROWS" "tcp:$VIP:6641" >"$work/served" 2>/dev/null || return "$UNANSWERED"
	without "$work/served" "$work/exempt" <"$work/acknowledged" >"$work/missing"
}

kept_files() { # HOST
	local list
	list=$(on "$1" "$PREFIX/sbin/ovnha" kept --json) || [[ $list ]] || return
	python3 -IS -c 'import json, sys
for file in json.load(sys.stdin)["files"]:
    if file["store"] != "undo":
        print(file["path"])' <<<"$list"
}

kept_rows() {
	local host holder list
	local -a files
	for host in $(hosts); do
		list=$(kept_files "$host") && find_holder "$SANDBOX_STATE/hosts/$host/init" || return
		[[ $list ]] || continue
		mapfile -t files <<<"$list"
		"$ROWS" "${files[@]/#//proc/$holder/root}" | sed "s| /proc/$holder/root| $host:|"
	done
}

describe_rows() { # FILE COPIES: how many rows, and which sources have how many of them
	echo "$(wc -l <"$1") of $(acknowledged_rows) rows, from $(head -n 1 "$1") to $(tail -n 1 "$1")"
	awk 'NR == FNR { wanted[$1]; next } $1 in wanted { n[$2]++ }
		END { for (source in n) print "  " n[source] " in " source }' "$1" "$2" |
		sed "s|$SANDBOX_STATE/hosts/||; s|/upper/| under the mount point: /|" | sort -k3
}

# --- exemptions -------------------------------------------------------------------------------

# Call before a fault that can keep a host from syncing what it has received.
syncing_may_stop() {
	: "${unsynced_since:=$(($(uptime_ms) - UNSYNCED_MS))}"
}

# Call before a fault that can leave a server with the only copy of a host's rows.
files_may_vanish() {
	unsynced_since=0
}

# Whether the gate has promised a second copy of each acknowledged row.
has_second_copy() { # HOST
	local record
	[[ $mode != asynchronous && ! $mode_changed ]] || return 1
	[[ $mode != strict ]] || return 0
	record=$(<"$SANDBOX_STATE/hosts/$1/disk/var/lib/ovnha/$RESOURCE/record.json") || return 1
	[[ $record =~ \"in-sync\":\ *\{[^},]*, ]]
}

# Runs COMMAND, which destroys data on the hosts, and exempts the rows whose last copy it destroyed.
destroy() { # COMMAND HOST...
	local host since=${unsynced_since:-$(($(uptime_ms) - UNSYNCED_MS))}
	rows_without_copy 0 >"$work/gone-before"
	"$@" || return
	for host in "${@:2}"; do harmed[$host]=yes; done
	if ((${#harmed[@]} == 1)) && has_second_copy "$2"; then return 0; fi
	rows_without_copy "$since" | without "$work/gone-before" >>"$work/exempt"
}

# --- checks -----------------------------------------------------------------------------------

status_is_ok() { # HOST
	on "$1" "$PREFIX/sbin/ovnha" status >"$work/status" 2>&1
}

hides_missing_rows() { # HOST
	find_missing_rows && [[ -s $work/missing ]] && status_is_ok "$1"
}

# Records the first violation of rule 2 in $work/hidden.
watch_status() { # WHEN
	local host
	[[ ! -s $work/hidden ]] && find_missing_rows && [[ -s $work/missing ]] || return 0
	for host in $(hosts); do
		status_is_ok "$host" || continue
		sleep "$STATUS_DELAY" # timer: the status may lag this long
		hides_missing_rows "$host" || continue
		all_copies >"$work/copies"
		echo "$1, status is OK on $host without $(describe_rows "$work/missing" "$work/copies")" >"$work/hidden"
		return 0
	done
}

status_hid_nothing() {
	cat "$work/hidden"
	[[ ! -s $work/hidden ]]
}

# Rule 1.  If no node serves, the rows in the database files count as served.
rows_are_served_or_kept() {
	if ! wait_for 10 find_missing_rows; then
		"$ROWS" "$SANDBOX_STATE"/hosts/node*/disk/var/lib/ovn/ovnnb_db.db >"$work/served"
		without "$work/served" "$work/exempt" <"$work/acknowledged" >"$work/missing"
	fi
	kept_rows >"$work/kept" || return
	without "$work/kept" <"$work/missing" >"$work/lost"
	[[ -s $work/lost ]] || return 0
	all_copies >"$work/copies"
	echo "lost: $(describe_rows "$work/lost" "$work/copies")"
	return 1
}

# Prints "ROW lost|doubt HOST:FILE" for the files that await a review.  Fails while a comparison is pending.
reported_rows() { # HOST
	local name names
	! on "$1" grep -rqsE --include='*Z.json' '"rows": -1,' "/var/lib/ovnha/$RESOURCE/aside" || return
	names=$(salvage "$1") && [[ $names != *'not copied yet'* ]] || return
	names=$(awk '/^nb-/ && $4 != "salvaged" { print $1 }' <<<"$names")
	for name in $names; do
		salvage "$1" --json "$name" | python3 -IS -c 'import json, sys
report = json.load(sys.stdin)
for row in report["rows"]:
    if row["table"] == "Address_Set":
        print(row["row"]["name"], "doubt" if report["in_doubt"] else "lost", sys.argv[1])' "$1:$name" || return
	done
}

write_reports() {
	local host
	for host in $(hosts); do reported_rows "$host" || return; done >"$work/reported"
}

# Call after rows_are_served_or_kept.
collect_reports() {
	wait_for "$LIMIT" from_client ovsdb-client --timeout=20 transact "tcp:$VIP:6641" \
		'["OVN_Northbound",{"op":"delete","table":"Address_Set","where":[]}]' &&
		wait_for "$LIMIT" write_reports
}

# Rule 3, for the rows that have no value to lose apart from the row itself.
lost_rows_are_reported() {
	! without "$work/reported" <(grep -vE '/previous/|/aside/nb-[0-9a-z]+-[0-9T]+Z\.db' "$work/kept") <"$work/missing" |
		grep -F .plain
}

# Rule 4.
reported_rows_are_lost() {
	awk 'FILENAME == ARGV[1] { served[$1]; next } $2 == "lost" && $1 in served { print; wrong = 1 }
		END { exit wrong }' "$work/served" "$work/reported"
}
