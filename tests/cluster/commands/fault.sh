# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# fault.sh - the checks for a round with one fault, on a cluster with fencing.  Source it after expected.sh.
#
#   1. A clean reboot loses no write, and neither does any fault in synchronous mode.  Other faults lose only the
#      writes of that moment, and `ovnha salvage` reports each of them.
#   2. Clients are served if a node has kept its power, has every acknowledged write in its database, and may be promoted
#      by Pacemaker: it is not in standby, banned, stopped, unmanaged or in maintenance, and quorum and fencing work.  In
#      asynchronous mode, it may lack the most recent writes.  In synchronous mode, a routine event is no excuse for a
#      missing write until max_lag has passed.
#   3. Otherwise the status is critical, and its first next step restores the service.
#   4. No operation fails, except on a node whose own process was killed.  A promotion may also fail if Pacemaker's log
#      shows that its node had lost a majority of the nodes, and so the quorum (promotions).  Pacemaker stops that instance
#      anyway.  With quorum, a promotion that lacks voters must be abandoned without a failure.
#   5. All nodes have the same journal.  It names the fault, and has every pause that a client has measured.
#
# Rule 2 does not apply where no protocol could know that the node has every write (survivor.sh):
#
#   * Its instance is new, or was stopped beside another node, and it has not yet heard that it joined.
#     Another node may have served alone.
#   * It was removed, because another replica was in sync first after a move in synchronous mode.
#   * It lost quorum, so the other nodes may have served without it.
#   * Corosync's membership changed while its daemon was not running, so it may have lost quorum unnoticed.
#   * In asynchronous mode, it may be more than max_lag behind.
#
# When clients are served again, a second event may hit the active node: a server crash, or a restart of its daemon or of
# its Pacemaker.  The same rules apply, and only the crash may lose writes.  A lost row need not be reported if the
# administrator has discarded a disk that had it.

# shellcheck disable=SC2034,SC2154 # shares variables with round.sh, steps.sh, expected.sh and the test

# shellcheck source=tests/cluster/commands/survivor.sh
. "$HERE/commands/survivor.sh"
# shellcheck source=tests/cluster/commands/status.sh
. "$HERE/commands/status.sh"
# shellcheck source=tests/cluster/journal.sh
. "$HERE/journal.sh"

# doc/guarantees.md: max_lag plus 2 s.
readonly LOSS_MS=7000
# Seconds for a promotion after the cluster has become idle, if none is expected.
readonly GRACE=3

# Prints the events that would name the fault.  A process can be missed only while it starts, or if it does not run.
expect_in_journal() {
	local gone="daemon-started:$victim"
	case $fault in
	power_off | cut) echo "node-lost:$victim|node-left:$victim|$gone" ;;
	reboot) echo "node-left:$victim|node-lost:$victim|$gone" ;;
	kill_daemon) echo "daemon-exited:$victim|$gone" ;;
	kill_gate) ! is_active "$victim" >/dev/null 2>&1 || echo "gate-failed:$victim|operation:$victim" ;;
	*) echo "process-died:$victim|$gone" ;;
	esac
}

note_fault() { # STEP: before it runs
	case ${1%%:*} in
	power_off | reboot | cut | crash | crash_southbound | stop_servers | kill_daemon | kill_gate)
		fault=${1%%:*} victim=${node[${1#*:}]} victim_letter=${1#*:} fault_began=$(uptime_ms)
		boots=$(cat "$SANDBOX_STATE"/hosts/node*/init) second_event='' second_crash=''
		[[ $fault == @(power_off|reboot|cut) ]] || note_killed "$victim"
		expect_in_journal >"$round/journal-faults"
		[[ $fault != power_off ]] || start_watchers
		;;
	crash_active) second_event=yes second_crash=$(uptime_ms) ;;
	kill_active_daemon | restart_active_pacemaker) second_event=yes ;;
	esac
}

has_killed_process() { [[ $killed ]]; }

# Pacemaker shows only the last failure of an instance, but counts those of each operation.
failed_only_without_majority() { # HOST
	local cib n_failures
	local counts="//node_state[@uname='$1']//nvpair[starts-with(@name, 'fail-count-$RESOURCE#')]"
	cib=$(admin cibadmin --query --scope status) || return
	[[ $(xmllint --xpath "boolean(${counts}[not(contains(@name, '#promote_'))])" - <<<"$cib") == false ]] || return
	n_failures=$(xmllint --xpath "string($counts/@value)" - <<<"$cib")
	# shellcheck disable=SC2046 # one word each
	"$HERE/commands/promotions" "$(pacemaker_log_of "$1")" "${n_failures:-1}" $(all_nodes)
}

find_promotions_without_majority() { # sets excused to their nodes
	local host
	excused=
	for host in $(all_nodes); do
		xml_says "boolean(//failures/failure[@node='$host' and @task='promote'])" || continue
		if failed_only_without_majority "$host"; then excused+=" $host"; fi
	done
}

may_need_cleanup() {
	local excused
	has_killed_process || { find_promotions_without_majority && [[ $excused ]]; }
}

has_only_allowed_failures() { # [XPATH-PREDICATE]: for the failures that count
	local excused
	find_promotions_without_majority
	local on_killed="contains('$killed ', concat(' ', @node, ' '))"
	local lacked_majority="@task='promote' and contains('$excused ', concat(' ', @node, ' '))"
	xml_says "not(//failures/failure[not($on_killed) and not($lacked_majority)]${1-})" || no_failed_actions
}

# Shows that a sequence of steps has caused the case.
step_await_failed_promotion() {
	local excused
	eventually xml_says "boolean(//failures/failure[@task='promote'])" && find_promotions_without_majority && [[ $excused ]]
}

# Such a step would hide a failed operation from end_fault.  An offline node's history ends when it returns anyway.
check_failures_before() { # STEP
	local seen
	[[ $victim && $1 == @(refresh*|cleanup*|restart_active_pacemaker|remove_node:*|replace*|shrink) ]] || return 0
	seen=$(crm_xml) || return 0
	has_only_allowed_failures "[@node = //nodes/node[@online='true' and @unclean='false']/@name]"
}

# --- the service ------------------------------------------------------------------------------

# Pacemaker can neither demote a node in maintenance nor move its address, unless that node is fenced or has rebooted.
is_held_by_node_maintenance() {
	is_pending end_node_maintenance || return
	[[ $interrupted || $stopped ]] || { has_killed_process && is_pending "end_node_maintenance:$victim_letter"; }
}

must_serve_after_fault() {
	! is_pending 'enable|enable_address|repair_fencing' && has_quorum "$(observer)" >/dev/null || return
	if is_pending 'manage|manage_address|end_maintenance|end_resource_maintenance' || is_held_by_node_maintenance; then
		# No replica is needed, and a cut could have had the active node fenced.
		[[ ! $interrupted && $affected != ABC && $victim_letter != A && $fault != cut ]] && is_asynchronous &&
			! grep -E " (${node[B]}|${node[C]}) " "$round/acks"
		return
	fi
	has_survivor
}

# A host without a cluster has nothing to wait for.
has_calmed_down() {
	local seen
	runs_pacemaker "$(observer)" || return 0
	seen=$(crm_xml) && all_are_online && is_idle
}

is_served_within() { # SECONDS
	wait_for "$1" has_acks outside $(($(count_acks outside) + 3))
}

read_next_step() { # sets next
	local text code=0
	text=$(on "$(observer)" "$PREFIX/sbin/ovnha" status 2>&1) || code=$?
	if [[ $text =~ next\ step\ +for\ the\ reason,\ run\ as\ root\ on\ (node[0-9]) ]]; then
		text=$(status_of "${BASH_REMATCH[1]}")
	fi
	echo "$text"
	next=$(sed -n '/^CRITICAL  /,/^$/ s/^next step *//p' <<<"$text" | head -n 1)
	if [[ $next =~ ^wait\ up\ to\ [0-9]+\ s\ (.*) ]]; then
		next="wait ${BASH_REMATCH[1]}" # the countdown is no new step
	elif [[ $next == wait* ]]; then
		echo "$next" >>"$round/endless-waits"
	fi
	((code != 3)) || runs_pacemaker "$(observer)" || next="pcs cluster start --all"
}

# Prints the first command in $next that changes something.  The administrator knows whether a host is on.
choose_command() {
	local text=$next
	if [[ $text =~ ^if\ (node[0-9])\ is\ running ]]; then
		if is_on "${BASH_REMATCH[1]}"; then text="pcs cluster start ${BASH_REMATCH[1]}"; else text=${text#*if not}; fi
	fi
	[[ $text != wait* ]] || return 0
	grep -oE '(pcs|ovnha|crm_resource) [^;,(]*' <<<"$text" | grep -m 1 -vE 'stonith (history|fence)|ovnha (status|doctor|timeline)'
}

run_advised() { # COMMAND
	local host
	echo "following: $1"
	case $1 in
	'pcs cluster start') step_boot "$(observer)" ;;
	'pcs cluster start'*)
		for host in $(tr ' ' '\n' <<<"${1/--all/${node[*]}}" | grep '^node' | sort -u); do step_boot "$host" || return; done
		;;
	*accept-loss*) return 1 ;;
	# The step has two commands.  Without the second, Pacemaker would not know of the address.
	*--force-start*) admin sh -c "$1 && $(grep -oE 'crm_resource --refresh[^;]*' <<<"$next")" ;;
	*cleanup*) may_need_cleanup && admin sh -c "$1" ;;
	# It ends the standby, and then fails if the node is banned or awaits a host that is off.  That is the next step.
	'ovnha unstandby'*) admin env PATH="$PREFIX/sbin:$PATH" sh -c "$1" || is_pending 'clear|boot' ;;
	# Up to Pacemaker 3.0.0, pcs cannot find a clone that is active on an offline node in maintenance.
	"pcs resource enable $CLONE") admin sh -c "$1" || { is_pending end_node_maintenance && step_enable; } ;;
	'pcs stonith confirm'*) ! is_on "${1##* }" && admin sh -c "$1 --force" ;;
	*) on "$(node_of_step "$(observer)" "$next")" env PATH="$PREFIX/sbin:$PATH" sh -c "$1" </dev/null ;;
	esac
}

is_served_or_has_new_step() { # PREVIOUS-STEP
	is_served_within 0 || { read_next_step && [[ $next != "$1" ]]; }
}

# Each command that is still in effect may need a step of its own.  A step without a command must resolve by itself,
# sooner than any deadline that status gives.
follow_status() {
	local next command n_commands=0 deadline=$((SECONDS + 2 * LIMIT))
	until eventually has_calmed_down; is_served_within "$GRACE"; do
		read_next_step
		((SECONDS < deadline)) || { echo "the next steps do not restore the service"; return 1; }
		[[ ! -e $round/endless-waits ]] || { echo "no deadline: $(<"$round/endless-waits")"; return 1; }
		advice_is_accepted || return
		command=$(choose_command)
		if [[ $command ]]; then
			if ((n_commands++ > ${#pending[@]})) || ! run_advised "$command"; then
				echo "this step does not help: $next"
				return 1
			fi
			sleep 1
			deadline=$((SECONDS + 2 * LIMIT))
		elif ! wait_for $((LIMIT / 3)) is_served_or_has_new_step "$next" && ! is_served_within "$GRACE"; then
			echo "clients are not served, and the first next step is: ${next:-missing}"
			return 1
		fi
	done
}

# Corosync needs up to 4 s to notice a lost host.
step_recover() {
	fault_done=$(uptime_ms)
	[[ $fault != @(power_off|cut) ]] || sleep 4
	eventually has_calmed_down || { stop_watchers; return 1; }
	stop_watchers
	fault_ended=$(uptime_ms)
	if must_serve_after_fault; then
		echo "expected to be served"
		is_served outside 8
	else
		follow_status
	fi
}

# Clients were served after the fault.  Erasing history does not change that, and neither does a second event, unless
# a command restricts what Pacemaker may do.
must_serve_again() {
	(($(hosts | wc -l) >= needed)) || return
	if [[ $second_event ]]; then
		! in_maintenance && ! is_pending 'unstandby|clear|start|enable|enable_address|repair_fencing'
	else
		! in_maintenance || [[ ! $interrupted ]]
	fi
}

step_recover_again() {
	eventually has_calmed_down || return
	if must_serve_again; then
		echo "expected to be served"
		is_served outside 8
	else
		follow_status
	fi
}

# --- the end of the round ---------------------------------------------------------------------

# Adds the rows of each preserved database to $round/reported, and marks it as reviewed.
review_losses() {
	local host name names
	for host in $(hosts); do
		! on "$host" grep -rqsE --include='*Z.json' '"rows": -1,' "/var/lib/ovnha/$RESOURCE/aside" || return
		names=$(salvage "$host") && [[ $names != *'not copied yet'* ]] || return
		while read -r name; do
			salvage "$host" --json "$name" | grep -o '"name": "[^"]*"' | cut -d'"' -f4 >>"$round/reported"
			salvage "$host" --done "$name" || return
		done < <(awk '/^[ns]b-/ && $4 != "salvaged" { print $1 }' <<<"$names")
	done
}

is_healthy_after_review() {
	record_has_all && review_losses && is_healthy
}

# An interrupted switchover leaves a constraint, which expires by itself.
end_fault() {
	local host
	for host in $(printf '%s\n' "${node[@]}" | sort -u); do step_boot "$host" || return; done
	((needed == 1)) || step_set synchronous_strict=yes || return # a next step may have ended strict mode
	admin cibadmin --delete-all --force --xpath "//rsc_location[starts-with(@id, 'ovnha-move')]" || true
	step_settle || return
	if may_need_cleanup; then
		eventually all_follow || true # a server that was killed while unmanaged fails only its next monitor
		has_only_allowed_failures || return
		step_cleanup
	fi
	: >>"$round/reported"
	is_served outside && eventually is_healthy_after_review
}

# A cut lasts until the cluster has dealt with it.  On a busy machine, a host can take over a second to lose power.
only_allowed_rows_are_lost() {
	local from=0 to=0 second_from=0 second_to=0
	active_has_all_rows && return
	[[ -s $round/lost ]] || return
	if [[ $fault != reboot ]] && is_asynchronous; then
		from=$((fault_began - LOSS_MS)) to=$((fault_began + 1000))
		[[ $fault != power_off ]] || to=$fault_done
		[[ $fault != cut ]] || to=$fault_ended
	fi
	if [[ ${chosen_at-} ]]; then
		((from)) || from=$fault_began
		to=$chosen_at
	fi
	if [[ $second_crash ]] && is_asynchronous; then
		second_from=$((second_crash - LOSS_MS)) second_to=$((second_crash + 1000))
	fi
	awk -v from="$from" -v to="$to" -v second_from="$second_from" -v second_to="$second_to" '
		function outside(begin, end) { return $5 / 1e6 < begin || $4 / 1e6 > end }
		FILENAME == ARGV[1] { lost[$1]; next }
		$1 in lost && outside(from, to) && outside(second_from, second_to) {
			print $1, "at", $6, "is outside the bounds"; exit 1 }' \
		"$round/lost" "$round/acks"
}

lost_rows_are_reported() {
	[[ ! -s $round/lost ]] || ! cut -d' ' -f1 "$round/lost" | grep -m 1 -vxF -f "$round/reported" -f "$round/discarded"
}

# A round whose outages are known in advance has them with these causes, and with figures of over ten seconds.
has_known_outages() {
	local cause
	for cause in ${known_outages-}; do
		grep -qE "journal [0-9]{5} client .*$cause" "$round/comparison" || { echo "no figure for $cause"; return 1; }
	done
}

# The loss of packets can delay a client alone.
journal_has_the_round() {
	[[ ! -e $round/loses-packets ]] || { save_timelines "$round"; return; }
	# shellcheck disable=SC2046 # one word for each fault
	journal_is_true "$round" "$round/probes" $(cat "$round/journal-faults" 2>/dev/null) && has_known_outages
}

check_history_with_fault() {
	kill_writers
	wait_for 15 journal_has_the_round || true # the last events are written within seconds
	check "the journal has the fault and every pause of the client" journal_has_the_round || true
	diag "$title: outages in ms, recorded/measured:$(summarize_comparison "$round")"
	check_one_writer || true
	check '[data-loss]' "no more is lost than the fault allows" only_allowed_rows_are_lost || true
	check '[data-loss]' "every lost row is reported" lost_rows_are_reported || true
}
