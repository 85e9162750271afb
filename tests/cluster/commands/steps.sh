# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# steps.sh - the commands of an administrator.  The step NAME:ARGUMENT calls step_NAME.  In an argument, A is the
# node that is active when the round begins, and B and C are the replicas.  nodes.sh has the steps that change the
# node list.
#
# The steps run what pcs would run, because pcs needs a second of CPU time for each command.

# shellcheck disable=SC2154 # round.sh sets round, node and has_fencing

# The step that undoes a step, with the same node or parameter.
declare -rA INVERSES=([standby]=unstandby [ovnha_standby]=unstandby [ban]=clear [ban_role]=clear [move]=clear
	[stop]=start [unmanage]=manage [unmanage_address]=manage_address [node_maintenance]=end_node_maintenance
	[resource_maintenance]=end_resource_maintenance [maintenance]=end_maintenance [disable]=enable
	[demote_all]=enable [disable_address]=enable_address [disable_monitor]=enable_monitor [set]=unset
	[power_off]=boot [fence_off]=fence_reboot [break_fencing]=repair_fencing [stop_pacemaker]=start
	[remove_node]=add_node [grow]=shrink [grow_foreign_active]=shrink [grow_foreign_replica]=shrink)
# Seconds for a command that waits for the cluster.  Another command may keep it from ever finishing.
readonly COMMAND_TIMEOUT=30

stopped= # the node on which Pacemaker is stopped, with or without Corosync
waiting= # the process ID of the command that waits for the cluster
victim=  # the node that has had a fault
killed=  # the nodes on which a process was killed

find_inverse() { # STEP: sets inverse, which is empty if there is nothing to undo
	local name=${1%%:*} step=${1%%=*}
	inverse=${INVERSES[$name]-}
	[[ ! $inverse ]] || inverse+=${step#"$name"}
}

# Replaces the function of lib.sh, because Pacemaker must run on the host.  After a fault, it should have quorum too.
observer() {
	local host question
	for question in ${victim:+has_quorum runs_pacemaker} is_not_stopped true; do
		for host in $(hosts | grep -vx "$victim") $(hosts | grep -x "$victim"); do
			if "$question" "$host" >/dev/null 2>&1; then echo "$host" && return; fi
		done
	done
}

is_on() { find_holder "$SANDBOX_STATE/hosts/$1/init"; }
is_not_stopped() { [[ $1 != "$stopped" ]]; }
runs_pacemaker() { on "$1" pgrep -x pacemaker-based >/dev/null; }
has_quorum() { runs_pacemaker "$1" && on "$1" corosync-quorumtool -s; }

admin() { # COMMAND...
	on "$(observer)" "$@" </dev/null
}

# An update can fail while the nodes elect a DC.
update() { # COMMAND...
	wait_for 10 admin "$@" || admin "$@"
}

# Another command may have removed the setting already, which Pacemaker 3.0 reports with exit code 105.
remove() { # COMMAND...
	admin "$@" || (($? == 105)) || update "$@"
}

# As in a second terminal: the next steps do not wait for the command, unless they need that terminal.
in_background() { # COMMAND...
	await_command || return
	"$@" &
	waiting=$!
}

# A fault may have interrupted the command.
await_command() {
	local pid=$waiting
	waiting=
	[[ ! $pid ]] || wait "$pid" || [[ $victim ]]
}

# The command may refuse or time out, but wrong usage or a crash is a failure.
attempt() { # COMMAND...
	local code=0
	admin "$@" || code=$?
	echo "exit code $code: $*"
	((code != 64 && code < 126)) || ((code == 137)) # its host was fenced
}

run_ovnha() { # COMMAND [NODE]
	in_background attempt "$PREFIX/sbin/ovnha" "$1" --yes --timeout "$COMMAND_TIMEOUT" "${@:2}"
}

set_meta() { update crm_resource --resource "$1" --meta --set-parameter "$2" --parameter-value "$3"; }
unset_meta() { remove crm_resource --resource "$1" --meta --delete-parameter "$2"; }

change_monitor() { # promoted|unpromoted ATTRIBUTE
	local -A ids=([promoted]=ovndb-monitor-interval-2s [unpromoted]=ovndb-monitor-interval-3s)
	update cibadmin --modify --scope resources --xml-text "<op id='${ids[$1]}' $2/>"
}

constrain() { # ID NODE ROLE SCORE
	update cibadmin --modify --allow-create --scope constraints --xml-text \
		"<rsc_location id='$1' rsc='$CLONE' node='$2' role='$3' score='$4'/>"
}

# --- nodes ------------------------------------------------------------------------------------

step_standby() { update crm_attribute --node "$1" --name standby --update on; }
step_ovnha_standby() { run_ovnha standby "$1"; }
step_unstandby() { await_command && remove crm_attribute --node "$1" --name standby --delete; }

# Only one node is stopped at a time, so that the others keep the quorum.
prepare_stop() { # HOST
	await_command || return
	[[ ! $stopped ]] || step_start "$stopped" || return
	wait_for "$LIMIT" all_are_online || return
	stopped=$1
}

step_stop() { prepare_stop "$1" && in_background sandbox stop-cluster "$1"; }

# Corosync keeps running.
step_stop_pacemaker() {
	prepare_stop "$1" && on "$1" kill "$(on "$1" pgrep -ox pacemakerd)" && eventually has_no_process "$1" pacemakerd
}

step_start() {
	[[ $stopped == "$1" ]] || return 0
	await_command && step_boot "$1"
}

# As `pcs cluster stop --all`, this stops Corosync only after Pacemaker has stopped on all nodes.
step_restart_cluster() {
	local host
	await_command || return
	[[ ! $stopped ]] || step_start "$stopped" || return
	for host in $(hosts); do on "$host" kill "$(on "$host" pgrep -ox pacemakerd)" || return; done
	for host in $(hosts); do wait_for "$LIMIT" has_no_process "$host" pacemakerd || return; done
	# shellcheck disable=SC2046 # one word each
	sandbox stop-cluster $(hosts) && sandbox start-cluster $(hosts) && wait_for "$LIMIT" all_are_online
}

# All hosts on which Pacemaker runs.
all_are_online() {
	local host condition="//current_dc/@present = 'true'"
	for host in $(hosts); do
		! on "$host" pgrep -x pacemakerd >/dev/null ||
			condition+=" and //nodes/node[@name='$host' and @online='true' and @pending='false' and @unclean='false']"
	done
	xml_says "$condition"
}

# --- the role ---------------------------------------------------------------------------------

step_ban() { constrain "cli-ban-$CLONE-on-$1" "$1" Started -INFINITY; }
step_ban_role() { constrain "cli-ban-$CLONE-on-${role_nodes[$1]}" "${role_nodes[$1]}" Promoted -INFINITY; }
step_move() { constrain "cli-prefer-$CLONE" "${role_nodes[$1]}" Promoted INFINITY; }
step_switchover() { run_ovnha switchover "$@"; }

step_clear() {
	update crm_resource --clear --resource "$CLONE" --node "$1" || return
	[[ ! $BUNDLE ]] || update crm_resource --clear --resource "$CLONE" --node "${role_nodes[$1]}"
}

# --- maintenance ------------------------------------------------------------------------------

step_maintenance() { update crm_attribute --name maintenance-mode --update true; }
step_end_maintenance() { remove crm_attribute --name maintenance-mode --delete; }
step_node_maintenance() { update crm_attribute --node "$1" --name maintenance --update on; }
step_end_node_maintenance() { remove crm_attribute --node "$1" --name maintenance --delete; }
step_resource_maintenance() { set_meta "$CLONE" maintenance true; }
step_end_resource_maintenance() { unset_meta "$CLONE" maintenance; }
step_unmanage() { set_meta "$CLONE" is-managed false; }
step_manage() { unset_meta "$CLONE" is-managed; }
step_unmanage_address() { set_meta vip is-managed false; }
step_manage_address() { unset_meta vip is-managed; }

# --- resources --------------------------------------------------------------------------------

step_disable() { await_command && set_meta "$CLONE" target-role Stopped; }
step_demote_all() { await_command && set_meta "$CLONE" target-role Unpromoted; }
step_enable() { await_command && unset_meta "$CLONE" target-role; }
step_disable_address() { set_meta vip target-role Stopped; }
step_enable_address() { unset_meta vip target-role; }
step_ovnha_restart() { run_ovnha restart; }

step_restart() { # [NODE]
	in_background attempt crm_resource --restart --resource "$CLONE" ${1:+--node "$1"} --timeout "${COMMAND_TIMEOUT}s"
}

# --- Pacemaker's history ----------------------------------------------------------------------

# The command waits a minute for the reply of a node that is stopping.
erase_history() { # NODE|'' OPTION...
	attempt timeout 10 crm_resource "${@:2}" ${1:+--node "$1"}
}

# The node is optional.  With --force, a command applies to the primitive instead of its clone or bundle.
step_refresh() { erase_history "${1-}" --refresh --resource "$CLONE"; }
step_refresh_all() { erase_history "${1-}" --refresh; }
step_refresh_forced() { erase_history "${1-}" --refresh --force --resource "$RESOURCE"; }
step_refresh_all_forced() { erase_history "${1-}" --refresh --force; }
step_cleanup() { erase_history "${1-}" --cleanup; }
step_cleanup_resource() { erase_history "${1-}" --cleanup --resource "$CLONE"; }
step_cleanup_forced() { erase_history "${1-}" --cleanup --force; }
step_cleanup_resource_forced() { erase_history "${1-}" --cleanup --force --resource "$RESOURCE"; }

# As `pcs stonith history cleanup`.
step_cleanup_fencing() { attempt timeout 10 stonith_admin --cleanup --history "${1:-*}"; }

# --- the configuration ------------------------------------------------------------------------

step_set() { update crm_resource --resource "$RESOURCE" --set-parameter "${1%%=*}" --parameter-value "${1#*=}"; }
step_unset() { remove crm_resource --resource "$RESOURCE" --delete-parameter "$1"; }
step_disable_monitor() { change_monitor "$1" "enabled='false'"; }
step_enable_monitor() { change_monitor "$1" "enabled='true'"; }

# Pushes the configuration that was saved when the round began.
step_push() {
	await_command && update cibadmin --replace --scope configuration --xml-text "$(<"$round/configuration.xml")"
}

# --- faults -----------------------------------------------------------------------------------

step_cut() { sandbox cut "$1"; }
step_heal() { sandbox heal; }
step_power_off() { sandbox poweroff "$1"; }
step_fence() { admin stonith_admin --reboot "$1"; }
step_crash() { on "$1" pkill -KILL -f '^ovsdb-server.*ovnnb_db' || true; }
step_crash_southbound() { on "$1" pkill -KILL -f '^ovsdb-server.*ovnsb_db' || true; }
step_kill_gate() { kill_gates "$1" --pidfile || true; }
step_kill_daemon() { on "$1" pkill -KILL -x ovnha-helper || true; }
step_stop_servers() { on "$1" pkill -x ovsdb-server || true; }

# After a fault, only the servers can tell which node is active: Pacemaker may have forgotten it.
active_host() {
	local host
	for host in $(hosts); do
		if is_active "$host" >/dev/null 2>&1; then echo "$host" && return; fi
	done
	return 1
}

on_active_host() { # FUNCTION...: calls each with the name of the active host
	local host function
	host=$(answer active_host) || { echo "no node is active"; return 1; }
	echo "the active node is $host"
	for function; do "$function" "$host" || return; done
}

note_killed() { killed+=" $1"; }
step_crash_active() { on_active_host note_killed step_crash; }
step_kill_active_daemon() { on_active_host note_killed step_kill_daemon; }
step_restart_active_pacemaker() { on_active_host step_stop_pacemaker step_start; }

# As systemd would: the cluster stops first, then every other process, and then the network.
step_reboot() {
	await_command && sandbox stop-cluster "$1" || return
	on "$1" pkill 'ovsdb-server|ovnha-'
	eventually has_no_process "$1" ovsdb-server && sleep 0.3 && sandbox poweroff "$1" && sleep 3 && step_boot "$1"
}

# This also starts the cluster of a host that is on.
step_boot() {
	sandbox boot "$1" && wait_for "$LIMIT" all_are_online || return
	[[ $stopped != "$1" ]] || stopped=
}

step_fence_off() { update crm_attribute --name stonith-action --update off; }
step_fence_reboot() { remove crm_attribute --name stonith-action --delete; }
step_break_fencing() { update crm_resource --resource fencing --set-parameter pcmk_reboot_action --parameter-value fail; }
step_repair_fencing() { remove crm_resource --resource fencing --delete-parameter pcmk_reboot_action; }

# On every node, this operation waits before it calls the agent, until step_release.
step_hold() { # ACTION
	local host
	for host in $(hosts); do
		on "$host" sh -c 'cat >/run/agent.new && chmod +x /run/agent.new && mv /run/agent.new /root/agent &&
			rm -f /run/held && touch /run/hold && mount --bind /root/agent /usr/lib/ocf/resource.d/ovnha/ovndb-servers' <<-SCRIPT || return
			#!/bin/sh
			[ "\$1" != $1 ] || while [ -e /run/hold ]; do : >/run/held; sleep 0.02; done
			exec $PREFIX/lib/ocf/resource.d/ovnha/ovndb-servers "\$@"
		SCRIPT
	done
}

is_held() {
	local host
	for host in $(hosts); do ! on "$host" test -e /run/held || return 0; done
	return 1
}

# Another command may keep Pacemaker from running the operation.
step_await_hold() { wait_for "${1:-5}" is_held || echo "no operation is held"; }

step_release() {
	local host
	for host in $(hosts); do
		on "$host" sh -c 'rm /run/hold && umount --lazy /usr/lib/ocf/resource.d/ovnha/ovndb-servers' || true
	done
}

pacemaker_log_of() { echo "$SANDBOX_STATE/hosts/$1/disk/var/log/pacemaker/pacemaker.log"; }

count_log_lines() { # HOST TEXT
	grep -cF -- "$2" "$(pacemaker_log_of "$1")" || true
}

has_more_log_lines() { # HOST TEXT N
	(($(count_log_lines "$1" "$2") > $3))
}

signal_northbound() { on "$2" pkill "-$1" -f '^ovsdb-server.*ovnnb_db'; }

# Releases the promote of B, and holds it again between its committed attempt and the opening of its generation, until
# step_release_opening.  No third node may have a daemon.
step_hold_opening() { # VOTER
	local begun='notice: may be promoted:' committed='promote: record-attempt: done' n_begun n_committed
	n_begun=$(count_log_lines "${node[B]}" "$begun") n_committed=$(count_log_lines "${node[B]}" "$committed")
	on "$1" pkill -STOP -x ovnha-helper && step_release || return
	eventually has_more_log_lines "${node[B]}" "$begun" "$n_begun" || return
	signal_northbound STOP "${node[B]}" && on "$1" pkill -CONT -x ovnha-helper || return
	eventually has_more_log_lines "${node[B]}" "$committed" "$n_committed"
}

step_release_opening() { signal_northbound CONT "${node[B]}"; }

# --- waiting ----------------------------------------------------------------------------------

step_sleep() { sleep "$1"; }
step_pause_clients() { kill -STOP "${writers[@]}"; }
step_resume_clients() { kill -CONT "${writers[@]}"; }

# Without the growing pauses of wait_for, because the next step is aimed at this moment.  The move may have been refused.
step_await_role() {
	local deadline=$((SECONDS + COMMAND_TIMEOUT))
	until is_active "$1" >/dev/null 2>&1; do
		((SECONDS < deadline)) || { echo "$1 has not become active"; return 0; }
		sleep 0.1
	done
}

# Some changes take effect only with the next scheduler run, so this causes one.
step_settle() {
	await_command && eventually is_idle || return
	update crm_attribute --name last-lrm-refresh --update "${EPOCHREALTIME//[!0-9]/}" || return
	sleep 0.5
	eventually is_idle
}

run_step_of_round() { # STEP
	local name=${1%%:*} argument=
	[[ $1 != *:* ]] || argument=${1#*:}
	[[ $argument != [ABCD] ]] || argument=${node[$argument]}
	declare -F "step_$name" >/dev/null || { echo "unknown step '$1': see cluster/commands/steps.sh"; return 1; }
	# Pacemaker would fence a node that has left the cluster with running resources.
	if [[ $stopped && $name == @(manage*|end_*maintenance|push) && $has_fencing ]]; then
		step_start "$stopped" || return
	fi
	echo "+ $(date +%T.%3N) $name $argument"
	"step_$name" ${argument:+"$argument"}
}
