# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# expected.sh - decides from the commands so far whether a settled cluster must serve.
#
# In a maintenance, service must continue unless a command may have interrupted it, because Pacemaker does not finish
# a move then.  Otherwise, a node that no command has taken out of service must be able to serve.

# shellcheck disable=SC2154 # the test sets nodes, notify and needed; find_inverse sets inverse

reset_expectation() {
	pending=()        # the steps that undo the commands so far
	affected=         # the nodes that may be out of service or out of date
	interrupted=      # whether a command may have interrupted the service since it was last checked
}

is_pending() { # REGEX
	[[ " ${pending[*]} " =~ \ ($1)[\ :] ]]
}

in_maintenance() {
	is_pending 'manage|manage_address|end_[a-z_]*maintenance'
}

update_pending() { # STEP
	local inverse undo
	local -a remaining=()
	find_inverse "$1"
	for undo in "${pending[@]}"; do
		case $1,$undo in
		"$undo",* | *,"$inverse" | stop:*,start:* | stop_pacemaker:*,start:* | restart_cluster,start:*) ;;
		remove_node:*,"boot:${1#*:}" | replace*:*,"boot:${1#*:}") ;;
		*) [[ $1 == push && $undo != start:* ]] || remaining+=("$undo") ;;
		esac
	done
	pending=("${remaining[@]}" ${inverse:+"$inverse"})
}

note_step() { # STEP
	case ${1%%:*} in
	standby | ovnha_standby | ban | ban_role) interrupted=yes affected+=${1#*:} ;;
	node_maintenance) affected+=${1#*:} ;;
	remove_node | replace | replace_renamed) interrupted=yes affected+=${1#*:} ;;
	restart | ovnha_restart | restart_active_pacemaker | disable | demote_all) interrupted=yes affected=ABC ;;
	move | switchover | clear | unstandby | enable | *able_address) interrupted=yes ;;
	stop | stop_pacemaker | start | restart_cluster)
		is_pending end_maintenance || interrupted=yes
		((nodes > needed)) || interrupted=yes # strict mode holds writes while its only replica has left the cluster
		if [[ $1 != *:* ]] || in_maintenance; then affected=ABC; else affected+=${1#*:}; fi
		;;
	end_maintenance) ! is_pending start || interrupted=yes ;;
	push) ! is_pending 'start|clear|unstandby|enable|enable_address' || interrupted=yes ;;
	esac
	# After a probe, Pacemaker plans a reload as a restart.  Only notifications delay that until it is aborted.
	[[ $notify == true || $1 != @(set:*|unset:*|push) ]] || interrupted=yes
	update_pending "$1"
}

# Prints a regular expression for the client that must be served, or nothing.
expected_client() {
	local all=ABC unaffected
	all=${all:0:nodes}
	unaffected=${all//[_$affected]/}
	if is_pending 'enable|enable_address'; then
		return
	elif in_maintenance; then
		[[ $interrupted ]] || echo outside
	elif ! is_pending 'unstandby|clear|start|add_node' || ((${#unaffected} >= needed)); then
		echo outside
	fi
}

serves_as_expected() {
	local client
	client=$(expected_client)
	echo "expected to be served: ${client:-no client}"
	[[ $client ]] || return 0
	is_served "$client" 8 || return
	# A constraint or a returning node can still move the role when a replica gets in sync.
	in_maintenance || is_pending clear || interrupted=''
}
