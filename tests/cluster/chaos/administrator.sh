# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# administrator.sh - ends an order of tests/field/test-chaos: undoes its faults, and follows the advice of
# `ovnha status` until the cluster is healthy.

# shellcheck disable=SC2154 # the test and faults.sh set the state of the order
# shellcheck disable=SC2016 # scripts are expanded in the host

# Seconds that the cluster gets to recover by itself, before and between the administrator's commands.
readonly PATIENCE=12

ovnha() { # HOST ARGUMENT...
	on "$1" "$PREFIX/sbin/ovnha" "${@:2}" </dev/null
}

# An upgrade is completed instead, because its column may hold values by now.
undo_faults() {
	local process name value
	local -a nodes
	mapfile -t nodes < <(all_nodes)
	for process in "${paused[@]}"; do on "${process% *}" kill -CONT "${process#* }" || true; done
	[[ ! $path_broken ]] || mend_path || return
	[[ $packages_changed != upgraded ]] || package=$((package + 1))
	[[ ! $packages_changed ]] || install_package "$package" "${nodes[@]}" || return
	[[ ! $unmounted ]] || remount "${nodes[@]}" || return
	if [[ $(hosts) != "$(all_nodes)" ]]; then
		# shellcheck disable=SC2046 # one word each
		await_losses && sandbox boot $(all_nodes | without <(hosts)) || return
	fi
	for name in "${parameters[@]}"; do
		value=
		[[ $name != synchronous || $mode != asynchronous ]] || value=none
		wait_for "$LIMIT" set_parameter "$name" "$value" || return
	done
	[[ ! $in_maintenance ]] || wait_for "$LIMIT" set_maintenance false
}

# --- health -----------------------------------------------------------------------------------

# A server that has another file open has a repair or a restart still to come.
servers_have_their_files() {
	local host
	for host in $(hosts); do
		on "$host" sh -c 'for db in nb sb; do
			find -L "/proc/$(cat /run/ovn/ovn${db}_db.pid)/fd" -maxdepth 1 -samefile /var/lib/ovn/ovn${db}_db.db |
				grep -q . || { echo "$(hostname): the $db server does not use the file at its path"; exit 1; }
		done' || return
	done
}

runs_other_package() {
	local host version
	[[ $packages_changed ]] || return 1
	for host in $(hosts); do
		version=$(on "$host" ovsdb-tool db-version "$NB_FILE" 2>/dev/null) || continue
		[[ $version == "$(schema_version "$package")" ]] || return 0
	done
	return 1
}

# An instance that has started meanwhile keeps the other mode.
runs_other_mode() {
	[[ $mode_changed ]] && answers '*still runs @([ns]b|*durable mode)*' status_of "$(observer)" >/dev/null
}

is_healthy() {
	[[ $(hosts) == "$(all_nodes)" ]] && is_settled && no_failed_actions && servers_have_their_files &&
		! runs_other_package && ! runs_other_mode
}

# --- advice -----------------------------------------------------------------------------------

act() { # DESCRIPTION COMMAND...: a refusal is no failure, because the next advice may work
	local outcome=
	echo "+ $1"
	"${@:2}" || outcome=' (refused)'
	actions+="${actions:+, }$1$outcome"
	acted=$SECONDS unadvised=0
}

# The node whose file has the most rows, as far as the preview of accept-loss lets an administrator tell.
best_node() {
	local host
	for host in $(hosts); do
		echo "$("$ROWS" "$SANDBOX_STATE/hosts/$host/disk$NB_FILE" | wc -l) $host"
	done | sort -rn | awk 'NR == 1 { print $2 }'
}

follow_advice() {
	local advice host
	local -a words
	advice=$(for host in $(hosts); do status_of "$host"; done)
	echo "$advice" >>"$work/advice"
	if [[ $advice =~ crm_resource\ --restart\ --resource\ [a-z-]+(\ --node\ node[0-9])? ]]; then
		read -ra words <<<"${BASH_REMATCH[0]}"
		act "${words[*]}" on "$(observer)" timeout "$LIMIT" "${words[@]}"
	elif [[ $advice == *'ovnha accept-loss'* ]] && nobody_is_promoted; then
		host=$(best_node)
		act "accept-loss on $host" ovnha "$host" accept-loss --yes --timeout "$FAULT_LIMIT"
	elif [[ $advice =~ ovnha\ reinit\ (node[0-9]) ]]; then
		host=${BASH_REMATCH[1]}
		act "reinit $host" ovnha "$host" reinit --yes --timeout "$FAULT_LIMIT" "$host"
	elif runs_other_mode; then
		act "ovnha restart" ovnha "$(observer)" --yes restart
	elif [[ $advice == *'resource refresh'* || $advice == *'--refresh'* ]]; then
		act refresh refresh
	else
		acted=$SECONDS unadvised=$((unadvised + 1))
	fi
}

# Adds to `actions` what it took besides cleanups.  Gives up if Pacemaker stays idle and status has no advice.
# load: an administrator who acts every second.
recover() {
	local deadline=$((SECONDS + LIMIT)) acted=$SECONDS unadvised=0 restarted=$((SECONDS - PATIENCE))
	until is_healthy >/dev/null; do
		if ((SECONDS > deadline || unadvised == 3)); then
			status_of "$(observer)" | grep -E '^(OK|WARNING|CRITICAL|UNKNOWN|next step)'
			is_healthy
			return
		fi
		sleep 1
		[[ $(hosts) == "$(all_nodes)" ]] || boot_lost_hosts || return
		is_idle >/dev/null || continue
		watch_status "during the recovery"
		if ((SECONDS - restarted >= PATIENCE)) && runs_other_package; then
			act "restart for the package" restart
			restarted=$SECONDS
		elif ! no_failed_actions; then
			on "$(observer)" timeout "$FAULT_LIMIT" crm_resource --cleanup || true
		fi
		((SECONDS - acted < PATIENCE)) || follow_advice
	done
}

# --- the next order ---------------------------------------------------------------------------

# Kept files would use up the bounded stores, and their warnings would hide those of the next order.
dismiss_kept_files() {
	local host name
	for host in $(hosts); do
		if ovnha "$host" status >/dev/null; then return 0; fi
		for name in $(salvage "$host" | awk '/^(nb|sb)-/ { print $1 }'); do
			salvage "$host" --done "$name"
		done
		on "$host" sh -c 'rm -f "$1"/quarantine/*' sh "/var/lib/ovnha/$RESOURCE"
	done
	no_failed_actions || on "$(observer)" crm_resource --cleanup
	ovnha "$(observer)" status
}

remove_old_files() {
	local host
	for host in $(hosts); do
		on "$host" sh -c 'rm -f "$1"/previous/*.db' sh "/var/lib/ovnha/$RESOURCE" || return
		[[ ! $unmounted ]] || clear_mount_points "$host" || return
	done
}
