# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# liveness.sh - what tests/field/test-chaos requires of the service:
#
#   1. While clients have not been served for more than OUTAGE_SECONDS, `ovnha status` is critical and has a next step.
#   2. Once the faults are undone, clients are served within RECOVERY_SECONDS without an administrator.
#
# Rule 2 does not apply if no node may be promoted without `ovnha accept-loss`, or after a change of packages or
# mounts, for which a start may have been refused.

# shellcheck disable=SC2154 # the test and faults.sh set the state of the order

readonly OUTAGE_SECONDS=10 RECOVERY_SECONDS=90

last_acknowledged_ms() {
	tail -n 1 "${all_acks[0]}" | awk '{ printf "%d\n", $1 / 1e6 }'
}

# Records the first violation of rule 1 in $work/unreported.  Leaves the output of status in $work/outage.
watch_outage() { # WHEN
	local host code last
	last=$(last_acknowledged_ms)
	: >"$work/outage"
	(($(uptime_ms) - last > OUTAGE_SECONDS * 1000)) || return 0
	for host in $(hosts); do
		code=0
		on "$host" "$PREFIX/sbin/ovnha" status >"$work/status" 2>&1 || code=$?
		cat "$work/status" >>"$work/outage"
		if ((code == 2)) && grep -q 'next step' "$work/status"; then continue; fi
		# A writer needs a moment to notice that the service is back.
		sleep "$STATUS_DELAY"
		[[ $(last_acknowledged_ms) == "$last" ]] || return 0
		[[ -s $work/unreported ]] ||
			echo "$1, status exits with $code on $host: $(<"$work/status")" >"$work/unreported"
	done
}

# Fails if no write is acknowledged in that time, unless status says that none can be.
await_service() { # SECONDS WHEN
	local deadline=$((SECONDS + $1)) since
	since=$(uptime_ms)
	while (($(last_acknowledged_ms) <= since)); do
		watch_outage "$2"
		if grep -q 'ovnha accept-loss' "$work/outage" && is_idle >/dev/null; then return 0; fi
		((SECONDS < deadline)) || return 1
		sleep 1
	done
}

observe_faults() {
	await_service $((OUTAGE_SECONDS + 2)) "during the faults" || true
}

service_returns() {
	[[ ! $packages_changed && ! $unmounted ]] || return 0
	await_service "$RECOVERY_SECONDS" "after the faults" || {
		echo "not served within $RECOVERY_SECONDS s: $(<"$work/outage")"
		return 1
	}
}

outages_were_reported() {
	[[ ! -e $work/unreported ]] || { cat "$work/unreported" && return 1; }
}
