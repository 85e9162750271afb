# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# liveness.sh - what tests/field/test-chaos requires of the service:
#
#   1. While clients have not been served for more than OUTAGE_SECONDS, `ovnha status` is critical and has a next step.
#      If their path is broken, the limit is PATH_SECONDS, and applies only while all daemons run.
#   2. Once the faults are undone, clients are served within RECOVERY_SECONDS without an administrator.
#
# Clients are served if the writer's rows are acknowledged, and ovn-nbctl and ovn-sbctl can connect.
#
# Rule 2 does not apply if no node may be promoted without `ovnha accept-loss`, or after a change of packages or
# mounts, for which a start may have been refused.

# shellcheck disable=SC2154 # the test and faults.sh set the state of the order

readonly OUTAGE_SECONDS=10 PATH_SECONDS=15 RECOVERY_SECONDS=90

last_acknowledged_ms() {
	tail -n 1 "${all_acks[0]}" | awk '{ printf "%d\n", $1 / 1e6 }'
}

new_clients_are_served() {
	nbctl --timeout=2 get NB_Global . nb_cfg && sbctl --timeout=2 get SB_Global . nb_cfg
} >/dev/null 2>&1

is_served_since() { # UPTIME-MS
	(($(last_acknowledged_ms) > $1)) && new_clients_are_served
}

# Records the first violation of rule 1 in $work/unreported.  Leaves the output of status in $work/outage.
watch_outage() { # WHEN SINCE-UPTIME-MS
	local host code last limit=$OUTAGE_SECONDS
	last=$(last_acknowledged_ms)
	: >"$work/outage"
	if [[ $path_broken ]]; then
		[[ ${steps[*]} != *_daemon* ]] || return 0
		last=$2 limit=$PATH_SECONDS
	fi
	(($(uptime_ms) - last > limit * 1000)) || return 0
	for host in $(hosts); do
		code=0
		on "$host" "$PREFIX/sbin/ovnha" status >"$work/status" 2>&1 || code=$?
		cat "$work/status" >>"$work/outage"
		if ((code == 2)) && grep -q 'next step' "$work/status"; then continue; fi
		# A writer needs a moment to notice that the service is back.
		sleep "$STATUS_DELAY" # timer: no event shows that
		if is_served_since "$last"; then return 0; fi
		[[ -s $work/unreported ]] ||
			echo "$1, status exits with $code on $host: $(<"$work/status")" >"$work/unreported"
	done
}

# Fails if clients are not served in that time, unless status says that they cannot be.
# timer: the outage is watched for this long.
await_service() { # SECONDS WHEN
	local deadline=$((SECONDS + $1)) since
	since=$(uptime_ms)
	until is_served_since "$since"; do
		watch_outage "$2" "$since"
		if grep -q 'ovnha accept-loss' "$work/outage" && is_idle >/dev/null; then return 0; fi
		((SECONDS < deadline)) || return 1
		sleep 1
	done
}

observe_faults() {
	local seconds=$OUTAGE_SECONDS
	[[ ! $path_broken ]] || seconds=$((2 * PATH_SECONDS))
	await_service $((seconds + 2)) "during the faults" || true
}

may_need_administrator() {
	[[ $packages_changed || $unmounted ]]
}

service_returns() {
	! may_need_administrator || return 0
	await_service "$RECOVERY_SECONDS" "after the faults" || {
		echo "not served within $RECOVERY_SECONDS s: $(<"$work/outage")"
		return 1
	}
}

outages_were_reported() {
	[[ ! -e $work/unreported ]] || { cat "$work/unreported" && return 1; }
}
