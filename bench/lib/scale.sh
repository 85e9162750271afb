# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# scale.sh - the events of a session that are about size (see scale); session has sourced lib.sh
# and systems.sh.  What they are called with:
#
#   SCALE_CLIENTS    1000  clients that monitor the Southbound database, each with one datapath
#   SCALE_DATAPATHS  100   logical switches for them
#   SCALE_LOAD_FROM  8000  logical switches that exist before the first switchover under load
#   SCALE_MOVES      5     switchovers under load
#
# Events; the first of each group prepares for the others:
#   clients          the clients connect through the address, all at once; what they cost
#   sessions         besides them a real chassis, and a client that never probes
#   crowd_kill       the active Southbound server, with SIGKILL: until all are served again, from
#                    the event on and (..._accepted_ms) from when the address accepts connections
#   crowd_standby    a planned move, likewise
#   crowd_poweroff   the active's host, likewise
#
# For ours and earlier only:
#   load_standby     switchovers while one client creates up to 1,000 logical switches a second
#   log_full         the active's log directory has no inode left, and its Northbound server is killed;
#                    put it last in a session, because 0.2.0 does not fully recover
#   restart_empty, restart_40mb   three restarts in place of the Northbound server; each of these
#                    needs a session of its own, because restarts are rate-limited

# shellcheck disable=SC2034,SC2153,SC2154,SC2317,SC2329 # shared with session; questions are called by await

CLIENTS=${SCALE_CLIENTS:-1000}
DATAPATHS=${SCALE_DATAPATHS:-100}
# For ovn-northd to make all the flows.
COMPUTE_LIMIT=300
# OVS's clients wait longer after a session in which nothing came once it was as old as their last
# wait, 8 s at most.  Real ones are older; where nothing happens, a probe comes every 5 s.
SESSION_SECONDS=11

declare -i switches=0

# --- the databases ----------------------------------------------------------------------------

# Two ports each, and all that ovn-northd makes of them.
grow() { # SWITCHES: so many in all
	local at
	at=$("$MEASURE" now)
	sandbox client "$BENCH/client" switches "$(remotes):6641" "$switches" "$1" ||
		give_up "cannot create the logical switches"
	switches=$1
	sandbox client ovn-nbctl --timeout=$COMPUTE_LIMIT --db="tcp:$VIP:6641" --wait=sb sync ||
		give_up "ovn-northd does not keep up"
	sample made_ms $((($("$MEASURE" now) - at) / 1000000))
	settle
}

sb_rows() { # TABLE: prints their UUIDs
	local all
	all=$(remotes)
	sandbox client ovsdb-client --no-leader-only -f csv --no-headings -d bare dump "tcp:${all%%,*}:6642" OVN_Southbound \
		"$1" _uuid | sed -nE '/^[0-9a-f-]{36}$/p'
}

# Measures the idle servers, ovn-northd, the daemon and a monitor.
costs() {
	local host role thing promoted event=$event-costs
	local -A pids=() before=()
	promoted=$(active)
	for host in "$promoted" "$(hosts | grep -vx "$promoted" | head -n 1)"; do
		role=replica
		[[ $host != "$promoted" ]] || role=active
		[[ $family != ours ]] || begin_idle "helper_$role" "$host" ovnha-helper
		begin_idle "northd_$role" "$host" '^ovn-northd'
		begin_idle "sb_$role" "$host" '^ovsdb-server.*ovnsb_db\.db'
	done
	sleep "$IDLE_SECONDS"
	for thing in "${!pids[@]}"; do end_idle "$thing"; done
	event_monitor
}

# --- the clients ------------------------------------------------------------------------------

crowd_pid='' chassis='' unprobed='' unprobed_pid='' accepts_pid=''
begin_crowd() { # ADDRESSES PORT [OPTION...]
	crowd=$scratch/crowd.$event
	{
		sb_rows Datapath_Binding | sed 's/^/datapath /'
		sb_rows Logical_DP_Group | sed 's/^/group /'
	} >"$crowd.rows"
	"$HERE/sandbox" client "$BUILDDIR/bench/crowd" -n "$CLIENTS" -d "$crowd.rows" "${@:3}" "$1" "$2" \
		"$crowd" </dev/null >&2 &
	crowd_pid=$!
}

# All of them are served, and have been since then, or updated; what else is to be said of the time
# since then is kept, for they may not all be so a moment later.
crowd_has() { # FROM-NS SINCE
	nice -n 19 "$BENCH/crowd_times" "$crowd" "$1" --all "$CLIENTS" --by "$2" >"$crowd.times"
}

sample_crowd() { # of the last look
	local metric value said=
	while read -r metric value; do
		sample "$metric" "$value"
		said+=" $metric $value,"
	done <"$crowd.times"
	say "clients:${said%,}"
}

event_clients() {
	local at
	grow "$DATAPATHS"
	at=$("$MEASURE" now)
	begin_crowd "$VIP" 6642
	await crowd_has "$at" served
	sample_crowd
	costs
}

end_job() { # PID
	kill -TERM "$1" || true
	wait "$1" || true
}

begin_unprobed() {
	unprobed=$scratch/unprobed.$event
	"$HERE/sandbox" client "$BUILDDIR/bench/crowd" -n 1 -p 0 "$VIP" 6642 "$unprobed" </dev/null >&2 &
	unprobed_pid=$!
	await unprobed_is_served 0
}

unprobed_is_served() { # SINCE
	"$BENCH/crowd_times" "$unprobed" "$1" --all 1 >"$unprobed.times"
}

event_sessions() {
	on_exit kill_jobs
	chassis=chassis1
	sandbox chassis add $chassis >&2
	chassis_log=$(sandbox path $chassis /var/log/openvswitch)/ovn-controller.log
	await connected_since "$chassis_log" 0
	begin_unprobed
}

# When the address accepts connections: after its longest silence.
begin_accepts() {
	accepts=$scratch/accepts.$event
	"$HERE/sandbox" client "$BENCH/client" accept "$VIP:6642" "$accepts" </dev/null >&2 &
	accepts_pid=$!
	await test -s "$accepts"
}

end_accepts() { # SINCE-NS: sets accepted to the ms from then on
	local after
	end_job "$accepts_pid"
	read -r _ _ after <<<"$("$HISTORY" pause "$accepts")"
	accepted=$((($(awk -v row="$after" '$2 == row { print $1 }' "$accepts") - $1) / 1000000))
	sample accepted_ms "$accepted"
}

# A client that is not told, and does not ask, never notices.
sample_sessions() { # SINCE-NS SINCE-MS
	local served connected said
	[[ $chassis ]] || return 0
	await connected_since "$chassis_log" "$2"
	sample chassis_accepted_ms $((connected - $2 - accepted))
	said="the chassis after $((connected - $2 - accepted)) ms"
	if wait_for 10 unprobed_is_served "$1"; then
		served=$(sed -n 's/^served_last_ms //p' "$unprobed.times")
		sample unprobed_accepted_ms $((served - accepted))
		said+=", a client that never probes after $((served - accepted)) ms"
	else
		sample unprobed_never 1
		said+=", a client that never probes did not reconnect"
		end_job "$unprobed_pid"
		begin_unprobed
	fi
	say "once the virtual IP accepts connections: $said"
}

# Logs have the time of day.
connected_since() { # LOG MS-SINCE-THE-EPOCH: sets connected to when it last did, if that was later
	local line
	line=$(grep -E "tcp:$VIP:6642: connected\$" "$1" | tail -n 1) &&
		connected=$(date -d "${line%%|*}" +%s%3N) && ((connected > $2))
}

# What happens to the host that serves, and what undoes it.
kill_southbound() { # HOST
	# shellcheck disable=SC2016 # expanded by the shell in the host
	on "$1" sh -c 'kill -KILL "$(cat /run/ovn/ovnsb_db.pid)"'
}

power_off() { sandbox poweroff "$1"; }

power_on() { # HOST
	sandbox boot "$1"
	await sandbox wait-online --timeout 1 node1 node2 node3
}

with_crowd() { # DO UNDO
	local former at clock accepted
	await crowd_has 0 served
	sleep "$SESSION_SECONDS"
	begin_accepts
	former=$(active)
	at=$("$MEASURE" now) clock=$(clock_ms)
	"$1" "$former"
	await crowd_has "$at" served
	end_accepts "$at"
	sample_crowd
	sample served_last_accepted_ms $(($(sed -n 's/^served_last_ms //p' "$crowd.times") - accepted))
	sample_sessions "$at" "$clock"
	"$2" "$former"
	settle
}

event_crowd_kill() { with_crowd kill_southbound repair; }
event_crowd_standby() { with_crowd standby unstandby; }

event_crowd_poweroff() {
	make_coordinator_active
	with_crowd power_off power_on
}

# --- a switchover under write load ------------------------------------------------------------

logical_switches() { # HOST
	on "$1" ovsdb-client -f csv --no-headings -d bare dump unix:/run/ovn/ovnnb_db.sock \
		OVN_Northbound Logical_Switch name
}

event_load_standby() {
	local move former at RATE=1000 load_table=Logical_Switch read_rows=logical_switches
	sandbox client "$WRITER" -b 100 -c "${SCALE_LOAD_FROM:-8000}" -t $load_table -n before "$VIP" 6641 \
		"$scratch/acks.before" </dev/null >&2 || give_up "cannot create the logical switches"
	for ((move = 1; move <= ${SCALE_MOVES:-5}; move++)); do
		settle
		former=$(active)
		begin_load
		at=$("$MEASURE" now)
		standby "$former"
		await is_served_by_another "$former"
		end_load
		sample switches "$(wc -l <"$scratch/rows")"
		round=$round$move keep_timeline "$at" "$former"
		unstandby "$former"
	done
	settle
}

# --- a server that cannot start again ---------------------------------------------------------

# The mount also hides the log file, which the next server therefore has to create.
event_log_full() {
	local former at
	former=$(active)
	on "$former" mount -t tmpfs -o nr_inodes=1 none /var/log/ovn || give_up "cannot mount a tmpfs"
	begin_load
	at=$("$MEASURE" now)
	kill_active "$former"
	await is_served_by_another "$former"
	end_load
	keep_timeline "$at" "$former"
	on "$former" umount --lazy /var/log/ovn
	repair "$former"
	settle
}

# --- a restart in place -----------------------------------------------------------------------

restart_three_times() {
	configure "crm_resource -r $RESOURCE -p on_crash -v restart" >&2
	settle
	for _ in 1 2 3; do lose_server kill_active; done
}

event_restart_empty() { restart_three_times; }

event_restart_40mb() {
	sandbox client "$BENCH/client" fill "$(remotes):6641" 40 || give_up "the database cannot be filled"
	restart_three_times
}
