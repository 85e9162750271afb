# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# faults.sh - the faults of tests/field/test-chaos.  Each takes the names of hosts, unless it shows other arguments.
# Any fault may follow any other, so a fault skips a host that is off or lacks the process.

# shellcheck disable=SC2154 # the test sets work and mode
# shellcheck disable=SC2016 # scripts are expanded in the host
# shellcheck disable=SC2034 # administrator.sh reads the state of the order

readonly NB_FILE=/var/lib/ovn/ovnnb_db.db NB_SCHEMA=/usr/share/ovn/ovn-nb.ovsschema
# Seconds for which a fault waits for the cluster, which an earlier fault may keep from responding.
readonly FAULT_LIMIT=30

reset_faults() {
	paused=()      # "HOST PID"
	parameters=()  # the names of the changed parameters
	in_maintenance='' unmounted='' files_changed='' packages_changed='' path_broken=''
}

powered() { # HOST...: prints those that are on
	local host
	for host; do
		if is_powered "$host"; then echo "$host"; fi
	done
}

# Runs a command of the administrator, if Pacemaker runs anywhere.
administer() { # COMMAND...
	[[ ! $(hosts) ]] || wait_for "$FAULT_LIMIT" "$@"
}

# --- power ------------------------------------------------------------------------------------

cut_power() {
	sandbox poweroff "$@"
}

power_off() {
	destroy cut_power "$@"
}

# Pacemaker 2.1 misses the loss of its DC if another host boots before the loss is noticed.
await_losses() {
	local host
	[[ $(hosts) ]] || return 0
	for host in $(all_nodes); do
		is_powered "$host" || wait_for "$FAULT_LIMIT" is_down "$host" || return 0
	done
}

power_cycle() {
	power_off "$@" && await_losses && sandbox boot "$@" && await_instances "$@"
}

await_instances() {
	local host
	[[ ! $in_maintenance ]] && (($(hosts | wc -l) >= 2)) || return 0
	for host; do
		wait_for "$FAULT_LIMIT" on "$host" test -S "/run/ovnha/$RESOURCE/helper.ctl" || return 0
	done
}

# --- mounts -----------------------------------------------------------------------------------

boot_unmounted() { # DIRECTORIES HOST...
	unmounted=yes
	power_off "${@:2}" && await_losses && boot_without_volume "$@" && await_instances "${@:2}"
}

unmount() { # DIRECTORIES HOST...
	unmounted=yes
	syncing_may_stop
	# shellcheck disable=SC2046 # one word each
	lose_volume "$1" $(powered "${@:2}")
}

late_mount() { boot_unmounted "$DATABASES_ONLY" "$@"; }
late_mount_with_state() { boot_unmounted "$DATABASES_AND_STATE" "$@"; }
lost_mount() { unmount "$DATABASES_ONLY" "$@"; }
lost_mount_with_state() { unmount "$DATABASES_AND_STATE" "$@"; }

remount() {
	# shellcheck disable=SC2046 # one word each
	mount_volume $(powered "$@")
}

# --- files and packages -----------------------------------------------------------------------

# Runs SCRIPT with the path of FILE as $1, in the host or on the disk of a host that is off.
change_file() { # HOST FILE SCRIPT
	local path
	if is_powered "$1"; then
		on "$1" sh -ec "$3" sh "$2"
	else
		path=$(sandbox path "$1" "$2") && mkdir -p "${path%/*}" && sh -ec "$3" sh "$path"
	fi
}

readonly OVERWRITE='cat >"$1"; sync "$1"' REPLACE='cat >"$1.new"; sync "$1.new"; mv "$1.new" "$1"'

# The old files for replace_file and restore_file.
save_files() {
	local host
	for host; do on "$host" cat "$NB_FILE" >"$work/old.$host" || return; done
}

run_on_databases() { # HOST...: runs $script
	local host
	for host; do change_file "$host" "$NB_FILE" "$script" <"$work/old.$host" || return; done
}

change_databases() { # SCRIPT HOST...
	local script=$1
	files_changed=yes
	files_may_vanish
	destroy run_on_databases "${@:2}"
}

replace_file() { change_databases "$REPLACE" "$@"; }   # as mv does
restore_file() { change_databases "$OVERWRITE" "$@"; } # as cp does
delete_file() { change_databases 'rm -f "$1"' "$@"; }

# The schema of package N has the columns extra_1 to extra_N.  The cluster runs package $package.
schema_version() { # N
	echo "99.$1.0"
}

install_package() { # N HOST...
	local host schema=$scratch/schema.$1
	[[ -e $schema ]] || on "$(observer)" cat "$NB_SCHEMA" | python3 -IS -c 'import json, sys
schema = json.load(sys.stdin)
schema.pop("cksum", None)
schema["version"] = sys.argv[2]
table = schema["tables"]["Address_Set"]
table["columns"] = {name: column for name, column in table["columns"].items() if not name.startswith("extra_")}
table["columns"].update({f"extra_{n + 1}": {"type": "string"} for n in range(int(sys.argv[1]))})
json.dump(schema, sys.stdout)' "$1" "$(schema_version "$1")" >"$schema" || return
	for host in "${@:2}"; do change_file "$host" "$NB_SCHEMA" "$REPLACE" <"$schema" || return; done
}

# Call while a host is on.
prepare_packages() {
	install_package $((package - 1)) && install_package "$package" && install_package $((package + 1))
}

downgrade() {
	packages_changed=${packages_changed:-downgraded}
	install_package $((package - 1)) "$@"
}

upgrade() {
	packages_changed=upgraded
	install_package $((package + 1)) "$@"
}

# --- Pacemaker --------------------------------------------------------------------------------

parameter() { # NAME=VALUE
	parameters+=("${1%%=*}")
	administer set_parameter "${1%%=*}" "${1#*=}"
}

other_mode() { # no arguments
	mode_changed=yes
	if [[ $mode == asynchronous ]]; then parameter synchronous=; else parameter synchronous=none; fi
}

# No arguments.  Changes a parameter that cannot be reloaded.
restart() {
	local method=libc
	restarts=$((${restarts:-0} + 1))
	((restarts % 2)) || method=null
	administer set_parameter server_args "--syslog-method=$method"
}

set_maintenance() { # true|false
	on "$(observer)" crm_attribute --type crm_config --name maintenance-mode --update "$1"
}

maintenance() { # no arguments
	in_maintenance=yes
	administer set_maintenance true
}

refresh() { # no arguments
	[[ ! $(hosts) ]] || on "$(observer)" timeout "$FAULT_LIMIT" crm_resource --refresh --resource "$CLONE" || true
}

# --- processes --------------------------------------------------------------------------------

nb_server_pid() { # HOST
	server_pid "$1" nb
}

# The supervisor comes first, so that the daemon stays dead until the next operation.
daemon_pids() { # HOST
	on "$1" pgrep -x ovnha-supervise || true
	helper_pid "$1"
}

signal() { # SIGNAL FUNCTION-THAT-PRINTS-PIDS HOST...
	local host pid
	for host in $(powered "${@:3}"); do
		for pid in $("$2" "$host"); do
			if on "$host" kill "-$1" "$pid" && [[ $1 == STOP ]]; then paused+=("$host $pid"); fi
		done
	done
}

kill_nb_servers() { signal KILL nb_server_pid "$@"; }

kill_server() {
	if [[ $files_changed ]]; then destroy kill_nb_servers "$@"; else kill_nb_servers "$@"; fi
}

pause_server() { syncing_may_stop && signal STOP nb_server_pid "$@"; }
kill_daemon() { syncing_may_stop && signal KILL daemon_pids "$@"; }
pause_daemon() { syncing_may_stop && signal STOP helper_pid "$@"; }
kill_gate() { signal KILL all_gate_pids "$@"; }
pause_gate() { signal STOP all_gate_pids "$@"; }

# --- the clients' path ------------------------------------------------------------------------

filter_clients() { # RULE HOST...
	local host
	path_broken=yes
	for host in $(powered "${@:2}"); do
		on "$host" nft "table inet clients { chain input { type filter hook input priority 0; iif != lo $1; }; }" || return
	done
}

drop_clients() { filter_clients 'tcp dport { 6641, 6642 } drop' "$@"; }
refuse_chassis() { filter_clients 'tcp dport 6642 reject with tcp reset' "$@"; }

mend_path() {
	local host
	for host in $(hosts); do on "$host" nft 'add table inet clients; delete table inet clients' || return; done
}
