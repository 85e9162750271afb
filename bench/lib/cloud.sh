# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# cloud.sh - the events of a session whose databases hold a cloud from make_cloud.  Sourced by session.
#
#   cloud_switchover   `ovnha switchover`; for the stock agent, a move of the promoted role; for Raft,
#                      a clean exit of the Southbound leader.  Put it first, because only the first
#                      reload of a replica shows how much its memory grows.
#   cloud_crash        the active Northbound server gets SIGKILL
#   cloud_sb_crash     the active Southbound server, or the leader, gets SIGKILL
#   cloud_poweroff     the active host, or that of the Southbound leader, loses power
#   cloud_replica_loss   the host of a replica loses power; only for ovnha
#   cloud_switchover_stream, cloud_crash_stream, cloud_poweroff_stream
#                      the same while a client creates ports
#   cloud_hashes       waits until every node keeps its hashes; only for ovnha, with 1,000 ports or more
#   cloud_idle         the same, and then the CPU share of all of ovnha's processes on a node.  Put it after
#                      a switchover, because the first copy of a replica needs no feeder.
#   cloud_chassis      chassis-like clients connect, to the relays if the system has any; the events
#                      after it also measure what these clients experience
#
# Variables:
#   BENCH_CLOUD, BENCH_PORTS   the directory with the databases, and their size; set by scale
#   SCALE_STREAM    2     ports created per second
#   SCALE_CHASSIS   200   chassis-like clients
#   SCALE_PROBE_MS  60000 their probe interval, as doc/topologies.md recommends for a large site

# shellcheck disable=SC2034,SC2153,SC2154,SC2317,SC2329 # shared with session; questions are called by await

STREAM=${SCALE_STREAM:-2}
CHASSIS=${SCALE_CHASSIS:-200}
CHASSIS_PROBE_MS=${SCALE_PROBE_MS:-60000}
RELAY_PORT=16642

changes=0 observations=0 downloads_ms=0

# --- the cloud --------------------------------------------------------------------------------

# The stock agent may promote any node.  The other systems copy the databases from the first one.
start_cloud() {
	local host
	for host in $(hosts); do
		[[ $host == node1 || $family == stock ]] || continue
		cp "$BENCH_CLOUD"/ovn?b_db.db "$(sandbox path "$host" /var/lib/ovn)"
	done
	create || give_up "cannot configure the system"
	await active
	! has_relays || await relays_serve # Their first load would slow down the changes.
	calm_down
	[[ $system != raft-5s* ]] || raft_shorten_probes || give_up "cannot set the inactivity probes"
	sample sb_file_kib "$(du -k --apparent-size "$BENCH_CLOUD/ovnsb_db.db" | cut -f1)"
	for _ in 1 2 3; do time_change; done
	for _ in 1 2 3; do time_network; done
}

nbctl_and_wait() { # ARGUMENT...
	local all
	all=$(remotes)
	from_client ovn-nbctl --timeout="$LIMIT" --wait=sb --db="tcp:${all//,/:6641,tcp:}:6641" "$@"
}

time_change() {
	local at ms
	changes=$((changes + 1))
	await_quietly northd_is_idle
	at=$("$MEASURE" now)
	nbctl_and_wait lsp-add net-0-1 "change-$changes" -- lsp-set-addresses "change-$changes" \
		"0a:02:00:00:00:0$changes" || give_up "ovn-northd does not process a change"
	ms=$(ms_since "$at")
	sample change_ms "$ms"
	say "one change takes $ms ms"
}

# From OVN 23.09 on, a new port needs no recompute, but a new network still does.
time_network() {
	local at
	changes=$((changes + 1))
	await_quietly northd_is_idle
	at=$("$MEASURE" now)
	nbctl_and_wait ls-add "change-$changes" || give_up "ovn-northd does not process a change"
	sample network_ms "$(ms_since "$at")"
}

northd_cpu_us() {
	local host pid
	for host in $(hosts); do
		for pid in $(on "$host" pgrep -x ovn-northd); do on "$host" /opt/measure/measure use "$pid"; done
	done | awk '{ sum += $2 } END { printf "%.0f\n", sum }'
}

# It recomputes several times after each change.
northd_is_idle() {
	local before
	before=$(northd_cpu_us)
	sleep 1
	(($(northd_cpu_us) - before < 200000))
}

ms_since() { # MONOTONIC-NS
	echo $((($("$MEASURE" now) - $1) / 1000000))
}

calm_down() {
	settle
	[[ $family != ours ]] || await record_has_all
	await nbctl_and_wait sync
}

# As await, but with at most two checks a second, which would otherwise compete for the CPUs.
await_quietly() { # CONDITION...
	local deadline=$((SECONDS + LIMIT))
	until "$@"; do
		((SECONDS <= deadline)) || give_up "timed out waiting for: $*"
		sleep 0.5
	done
}

sample_lines() { # FILE with lines "METRIC VALUE"
	local metric value
	while read -r metric value; do sample "$metric" "$value"; done <"$1"
	say "$(xargs <"$1")"
}

# --- replicas ---------------------------------------------------------------------------------

count_joins() {
	cat "$SANDBOX_STATE"/hosts/node*/disk/var/log/pacemaker/pacemaker.log | grep -c 'upkeep: join .*: done' || true
}

have_joined() { # NUMBER, since the start of the session
	(($(count_joins) >= $1))
}

read_replica_times() { # SINCE-NS REPLICAS
	local -a logs
	mapfile -t logs < <(log_directories)
	"$BENCH/timeline" --replicas "$2" --at "$1" --acks "$acks" "${logs[@]}" >"$scratch/replicas"
}

has_reached() { # HOST nb|sb TABLE COLUMN VALUE
	local found
	found=$(on "$1" "ovn-$2ctl" --timeout=1 find "$3" "$4>=$5" 2>/dev/null) && [[ $found ]]
}

# The stock agent records no promotion, and no replica as in sync.  The times count from the first
# write after the event, until a replica has the writes of that moment.
sample_stock_replicas() {
	local served nb_cfg host deadline=$((SECONDS + SETTLE_SECONDS))
	local -a times=() waiting=() left
	await_quietly test -e "$observed/served"
	read -r served nb_cfg <"$observed/served"
	await active
	mapfile -t waiting < <(hosts | grep -vx "$(active)")
	while ((${#waiting[@]} && SECONDS <= deadline)); do
		left=()
		for host in "${waiting[@]}"; do
			if has_reached "$host" nb NB_Global nb_cfg "$nb_cfg" &&
				has_reached "$host" sb Controller_Event seq_num "$served"; then
				times+=("$(ms_since "$served")")
			else
				left+=("$host")
			fi
		done
		waiting=("${left[@]}")
		sleep 0.3
	done
	((${#times[@]} == 0)) || sample first_in_sync_ms "${times[0]}"
	if ((${#waiting[@]})); then sample unsettled 1; else sample all_in_sync_ms "${times[-1]}"; fi
}

sample_replicas() { # SINCE-NS JOINS-BEFORE
	local replicas=$(($(hosts | wc -l) - 1))
	case $family in
	ours)
		await_quietly have_joined $(($2 + replicas))
		await_quietly test -e "$observed/flow"
		await_chassis # Reading the logs would delay them.
		await_quietly read_replica_times "$1" "$replicas"
		sample_lines "$scratch/replicas"
		;;
	stock) sample_stock_replicas ;;
	esac
}

# What ovnha itself reports, to compare with flow_ms.
sample_reported() {
	[[ $family == ours ]] || return 0
	on "$(active)" "$PREFIX/sbin/ovnha" history --json | python3 -c 'import json, sys
for key, value in json.load(sys.stdin)["changes"][-1].items():
    if key.endswith("_ms") and value is not None:
        print(f"reported_{key} {value}")' >"$scratch/reported" || return 0
	sample_lines "$scratch/reported"
}

sample_footprint() { # HOST before|after
	local use
	use=$(on "$1" /opt/measure/measure use "$(server_pid "$1" nb)" "$(server_pid "$1" sb)") || return 0
	sample "replica_memory_$2_kib" "${use% *}"
	sample "replica_files_$2_kib" \
		"$(on "$1" du -ck --apparent-size /var/lib/ovn/ovn{n,s}b_db.db | awk 'END { print $1 }')"
}

# shellcheck disable=SC2016 # an awk program
list_feeders() { # prints "HOST/PID PEAK-KIB CPU-US" for each
	local host pid peak use
	for host in $(hosts); do
		for pid in $(on "$host" pgrep -x ovnha-feeder); do
			if peak=$(on "$host" awk '/^VmHWM/ { print $2 }' "/proc/$pid/status") &&
				use=$(on "$host" /opt/measure/measure use "$pid"); then
				echo "$host/$pid $peak ${use#* }"
			fi
		done
	done
}

# The peak memory of the largest one, and the CPU time of all since the listing BEFORE.
sample_feeders() { # BEFORE
	list_feeders | awk -v before="$1" '
		BEGIN { while ((getline <before) > 0) used[$1] = $3 }
		{ cpu += $3 - used[$1]; if ($2 > peak) peak = $2 }
		END { if (peak) printf "feeder_peak_kib %d\nfeeder_cpu_ms %d\n", peak, cpu / 1000 }' >"$scratch/feeders"
	[[ ! -s $scratch/feeders ]] || sample_lines "$scratch/feeders"
}

# --- an idle node -----------------------------------------------------------------------------

# Each node keeps hashes for the key of every node.
keeps_hashes() { # HOST
	(($(on "$1" find "/run/ovnha/$RESOURCE" -name 'sb-hashes.*' | wc -l) >= nodes)) &&
		! on "$1" pgrep -f 'ovnha-feeder.* --keep' >/dev/null
}

# A task that ends between two calls is then counted with its parent.  Fails if one ends during the call.
node_cpu_us() { # HOST PATTERN
	local use
	local -a pids
	mapfile -t pids < <(on "$1" pgrep -f "$2")
	use=$(on "$1" /opt/measure/measure use "${pids[@]}") && echo "${use#* }"
}

event_cloud_hashes() {
	local host
	[[ $family == ours ]] || return 0
	for host in $(hosts); do await_quietly keeps_hashes "$host"; done
}

event_cloud_idle() {
	[[ $family == ours ]] || return 0
	await are_announced
	event_cloud_hashes
	sample_idle_nodes '^[^ ]*ovnha-(helper|feeder|gate)'
}

sample_idle_nodes() { # PATTERN: of the command lines
	local host now ppm promoted busiest=0
	local -A before=() since=()
	promoted=$(answer active)
	sleep "$CALM_SECONDS"
	for host in $(hosts); do before[$host]=$(answer node_cpu_us "$host" "$1") since[$host]=$("$MEASURE" now); done
	sleep "$IDLE_SECONDS"
	for host in $(hosts); do
		now=$(answer node_cpu_us "$host" "$1")
		ppm=$(((now - before[$host]) * 1000 / $(ms_since "${since[$host]}")))
		say "$host: $ppm millionths of a CPU"
		if [[ $host == "$promoted" ]]; then sample active_core_ppm "$ppm"; else busiest=$((ppm > busiest ? ppm : busiest)); fi
	done
	sample replica_core_ppm "$busiest"
}

# --- chassis ----------------------------------------------------------------------------------

count_promotions() {
	cat "$SANDBOX_STATE"/hosts/node*/disk/var/log/pacemaker/pacemaker.log |
		grep -c 'Result of promote operation' || true
}

# The median of three clients that each have the server to themselves, times the number of clients.
sample_downloads() {
	local at ms CLIENTS=1
	local -a times=()
	await_quietly northd_is_idle
	for _ in 1 2 3; do
		at=$("$MEASURE" now)
		begin_crowd "$VIP" 6642 -p "$CHASSIS_PROBE_MS"
		await_quietly crowd_has "$at" served
		end_job "$crowd_pid"
		times+=("$(awk '$1 == "download_median_ms" { print $2 }' "$crowd.times")")
	done
	ms=$(printf '%s\n' "${times[@]}" | sort -n | sed -n 2p)
	downloads_ms=$((ms * CHASSIS))
	sample downloads_sum_ms "$downloads_ms"
	say "one download takes $ms ms"
}

event_cloud_chassis() {
	local at promotions CLIENTS=$CHASSIS
	[[ $family == raft ]] || has_relays || sample_downloads
	promotions=$(count_promotions)
	at=$("$MEASURE" now)
	case $system in
	large-site) begin_crowd 10.77.0.1,10.77.0.2,10.77.0.3 $RELAY_PORT -p "$CHASSIS_PROBE_MS" ;;
	large-site-resume) begin_crowd "$VIP" $RELAY_PORT -p "$CHASSIS_PROBE_MS" ;;
	large-site-floating) begin_crowd "$RELAY_IPS" $RELAY_PORT -p "$CHASSIS_PROBE_MS" ;;
	*) begin_crowd "$(remotes)" 6642 -p "$CHASSIS_PROBE_MS" ;;
	esac
	await_quietly crowd_has "$at" served
	sample_crowd
	sample clients "$CHASSIS"
	calm_down
	sample chassis_role_changes $(($(count_promotions) - promotions))
}

has_relays() { [[ $system == large-site* && $system != *-direct ]]; }

relays_serve() {
	local host
	for host in $(hosts); do
		from_client ovn-sbctl --timeout=10 --no-leader-only --db="tcp:$(address "$host"):$RELAY_PORT" \
			get SB_Global . nb_cfg || return
	done
}

await_chassis() { # until each has received an update after this moment
	local CLIENTS=$CHASSIS
	[[ ! $crowd_pid ]] || await_quietly crowd_has "$("$MEASURE" now)" update
}

sample_chassis() { # SINCE-NS PROMOTIONS-BEFORE
	[[ $crowd_pid ]] || return 0
	"$BENCH/crowd_times" "$crowd" "$1" | sed 's/^/chassis_/' >"$scratch/chassis"
	echo "chassis_role_changes $(($(count_promotions) - $2))" >>"$scratch/chassis"
	awk -v sum="$downloads_ms" '$1 == "chassis_served_last_ms" && sum {
		printf "chassis_recovery_percent %d\n", $2 * 100 / sum }' "$scratch/chassis" >"$scratch/recovery"
	cat "$scratch/recovery" >>"$scratch/chassis"
	sample_lines "$scratch/chassis"
}

# --- events -----------------------------------------------------------------------------------

begin_observing() { # OPTION...
	observations=$((observations + 1))
	observed=$scratch/observed.$observations acks=$scratch/observed.$observations/acks
	mkdir "$observed"
	[[ $event != *_stream ]] || set -- "$@" --stream "$STREAM" --projects $((BENCH_PORTS / 20))
	"$HERE/sandbox" client "$BENCH/observe" "$@" "$(remotes):6641" "$(remotes):6642" "$observed" \
		</dev/null >"$observed/metrics" &
	observer_pid=$!
	await_quietly test -e "$observed/ready"
	[[ $event == *_stream ]] || await_quietly northd_is_idle
	await_chassis
}

end_observing() {
	kill -TERM "$observer_pid"
	wait "$observer_pid" || give_up "the clients' measurement failed"
	sample_lines "$observed/metrics"
}

observe() { # COMMAND HOST [OPTION OF observe...]
	local at promotions joins=0
	[[ $family != ours ]] || joins=$(count_joins)
	begin_observing "${@:3}"
	[[ ! $crowd_pid ]] || promotions=$(count_promotions)
	at=$("$MEASURE" now)
	"$1" "$2"
	echo "$at" >"$observed/event.new"
	mv "$observed/event.new" "$observed/event"
	[[ $event == cloud_replica_loss ]] || sample_replicas "$at" "$joins"
	await_quietly test -e "$observed/flow"
	await_chassis
	end_observing
	sample_chassis "$at" "${promotions-}"
	[[ $event != cloud_replica_loss ]] || return 0
	keep_timeline "$at" "$2"
	sample_reported
}

# The last event of a session needs no recovery.
recover() { # COMMAND...
	[[ $event != "${events[-1]}" ]] || return 0
	"$@"
	calm_down
}

# In the background, because the command also waits for the replicas and for ovn-northd.
begin_switchover() { # FORMER
	(
		at=$("$MEASURE" now)
		on "$1" "$PREFIX/sbin/ovnha" switchover --yes --timeout "$LIMIT" "$target" </dev/null >&2 || (($? == 1))
		sample command_ms "$(ms_since "$at")"
	) &
	switchover_pid=$!
}

move_promoted_role() { on "$1" crm_resource --move --promoted -r "$CLONE" -N "$target" >&2; }
stop_southbound() { control "$1" sb exit >&2; }

# To the DC if possible, which saves the move before a host loss.
switch_pacemaker_over() {
	local former target bystander
	former=$(active)
	target=$({ ask_xml '//current_dc/@name' && hosts; } | grep -vx -e "$former" -e '' | sed -n 1p)
	bystander=$(hosts | grep -vx -e "$former" -e "$target")
	sample_footprint "$bystander" before
	list_feeders >"$scratch/feeders.before"
	if [[ $family == ours ]]; then
		observe begin_switchover "$former" --move
		wait "$switchover_pid" || give_up "ovnha switchover failed"
	else
		observe move_promoted_role "$former" --move
	fi
	sample_footprint "$bystander" after
	sample_feeders "$scratch/feeders.before"
	recover unban "$former"
}

event_cloud_switchover() {
	local leader
	if [[ $family == raft ]]; then
		leader=$(answer raft_leader sb)
		observe stop_southbound "$leader"
		recover repair "$leader"
	else
		switch_pacemaker_over
	fi
}

event_cloud_crash() {
	local former
	former=$(answer active)
	observe kill_active "$former"
	recover repair "$former"
}

event_cloud_sb_crash() {
	local former
	if [[ $family == raft ]]; then former=$(answer raft_leader sb); else former=$(answer active); fi
	observe kill_southbound "$former"
	recover repair "$former"
}

boot_and_repair() { # HOST
	power_on "$1"
	repair "$1"
}

event_cloud_poweroff() {
	local former
	if [[ $family == raft ]]; then
		former=$(answer raft_leader sb)
	else
		former=$(active)
		make_coordinator_active
		[[ $(active) == "$former" ]] || calm_down
		former=$(active)
	fi
	observe power_off "$former"
	recover boot_and_repair "$former"
}

# With floating addresses, the replica that has the most chassis.
event_cloud_replica_loss() {
	local host lost
	await relays_serve
	lost=$(for host in $(hosts | grep -vx "$(answer active)"); do
		echo "$(on "$host" ss -Htn state established sport = :$RELAY_PORT | wc -l) $host"
	done | sort -n | awk 'END { print $2 }')
	observe power_off "$lost"
	recover boot_and_repair "$lost"
}

event_cloud_switchover_stream() { event_cloud_switchover; }
event_cloud_crash_stream() { event_cloud_crash; }
event_cloud_poweroff_stream() { event_cloud_poweroff; }
