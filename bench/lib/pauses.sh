# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# pauses.sh - the events of bench/pauses.  Sourced by session.
#
#   pauses   BENCH_ROUNDS rounds of the events in BENCH_PAUSES, or of all, with a writer on each database
#            compaction   two networks are added, and a replica compacts Southbound
#            backup       `ovnha backup` on a replica; for Raft, `ovsdb-client backup`
#            verify       `ovnha verify` on a replica; not for Raft
#            switchover   `ovnha switchover`; for Raft, a clean exit of the Southbound leader's servers
#            crash        the active Southbound server gets SIGKILL
#            loss         the active host loses power; its return as a replica is measured as the event "return"
#
# For Raft, the active host is that of the Southbound leader.

# shellcheck disable=SC2034,SC2154,SC2317,SC2329 # shared with session; questions are called by await

southbound_host() {
	if [[ $family == raft ]]; then answer raft_leader sb; else answer active; fi
}

# For Raft, a host that leads neither database.
replica_host() {
	hosts | grep -vx -e "$(answer active)" -e "$(southbound_host)" | sed -n 1p
}

# --- a writer on each database ----------------------------------------------------------------

# ovn-northd leaves the rows of these tables alone.
begin_writing() {
	loads=$((loads + 1))
	all_acks=() writers=()
	begin_writer nb 6641
	begin_writer sb 6642 -s OVN_Southbound -t RBAC_Role
	await_writes
}

begin_writer() { # nb|sb PORT [OPTION OF THE WRITER...]
	all_acks+=("$scratch/acks.$loads.$1")
	: >"${all_acks[-1]}"
	"$HERE/sandbox" client "$WRITER" -r "$RATE" -n "$event.$loads" "${@:3}" "$(remotes)" "$2" "${all_acks[-1]}" \
		</dev/null >/dev/null 2>&1 &
	writers+=($!)
}

await_writes() {
	for acks in "${all_acks[@]}"; do
		await_quietly has_acknowledged $(($("$HISTORY" count "$acks") + RATE))
	done
}

# A replica's ovn-northd loads the databases after the replica is in sync.
await_recovery() {
	await_writes
	[[ $family == raft ]] || await_quietly record_has_all >/dev/null
	await_quietly settled
	[[ $family == raft ]] || await_quietly has_loaded_northd "$(replica_host)"
	[[ $family == raft ]] || await_quietly record_has_all >/dev/null
	await_writes
}

has_loaded_northd() { # HOST
	[[ $(on "$1" ovn-appctl -T 1 -t ovn-northd memory/show 2>&1) == *idl-cells-OVN_Southbound:* ]]
}

end_writing() { # SINCE-NS
	local pause
	local -a logs
	stop_writers
	for acks in "${all_acks[@]}"; do
		pause=$("$HISTORY" pause "$acks")
		sample "${acks##*.}_pause_ms" "${pause%% *}"
		say "${acks##*.} pauses for ${pause%% *} ms"
	done
	[[ $family == ours ]] || return 0
	mapfile -t logs < <(log_directories)
	"$BENCH/timeline" --alone --at "$1" --acks "$acks" "${logs[@]}" >"$scratch/alone"
	sample_lines "$scratch/alone"
}

while_writing() { # COMMAND...
	local at
	begin_writing
	at=$("$MEASURE" now)
	say "begins at $(date +%T.%3N)"
	"$@" >&2 </dev/null || give_up "'$*' has failed"
	await_recovery
	end_writing "$at"
}

# --- events -----------------------------------------------------------------------------------

# Exit code 1 is a warning, such as that of a slow ovn-northd.
run_ovnha() { # HOST ARGUMENT...
	on "$1" "$PREFIX/sbin/ovnha" "${@:2}" || (($? == 1))
}

add_networks_and_compact() { # HOST
	nbctl_and_wait ls-add "$event.$loads.1" && nbctl_and_wait ls-add "$event.$loads.2" &&
		on "$1" ovn-appctl -t /run/ovn/ovnsb_db.ctl ovsdb-server/compact
}

back_up() { # HOST
	if [[ $family == raft ]]; then
		on "$1" ovsdb-client --no-leader-only backup unix:/run/ovn/ovnnb_db.sock >/dev/null &&
			on "$1" ovsdb-client --no-leader-only backup unix:/run/ovn/ovnsb_db.sock >/dev/null
	else
		# 1.4.0 excludes a replica that is this busy, and then discards the backup.
		run_ovnha "$1" backup --to /var/tmp/backup || [[ $system == earlier* ]] || return
		on "$1" rm -rf /var/tmp/backup
	fi
}

switch_over() { # HOST
	if [[ $family == raft ]]; then
		raft_stop "$1" && await_writes && repair "$1"
	else
		run_ovnha "$1" switchover --yes --timeout "$LIMIT"
	fi
}

crash_southbound() { # HOST
	kill_southbound "$1" && await_writes || return
	[[ $family == raft ]] || await_quietly recovered
	repair "$1"
}

boot_host() { # HOST
	sandbox boot "$1" || return
	[[ $family != raft ]] || repair "$1"
}

pause_compaction() { while_writing add_networks_and_compact "$(replica_host)"; }
pause_backup() { while_writing back_up "$(replica_host)"; }
pause_verify() { [[ $family == raft ]] || while_writing run_ovnha "$(replica_host)" verify; }
pause_switchover() { while_writing switch_over "$(southbound_host)"; }
pause_crash() { while_writing crash_southbound "$(southbound_host)"; }

pause_loss() {
	local host
	host=$(southbound_host)
	begin_writing
	say "begins at $(date +%T.%3N)"
	sandbox poweroff "$host"
	await_writes
	[[ $family == raft ]] || await_quietly counts_as_fenced "$host"
	end_writing "$("$MEASURE" now)"
	event="return"
	await nbctl_and_wait sync
	while_writing boot_host "$host"
}

event_pauses() {
	local event round
	for ((round = 1; round <= BENCH_ROUNDS; round++)); do
		for event in ${BENCH_PAUSES:-compaction backup verify switchover crash loss}; do
			calm_down
			"pause_$event"
		done
	done
}
