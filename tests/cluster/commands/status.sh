# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# status.sh - checks the next steps of `ovnha status` in every round.  Source it after round.sh.
#
#   1. Whenever the cluster has settled, each advised ovnha command passes its preview on the node that status names.
#   2. A countdown does not restart without progress (countdowns).

# shellcheck disable=SC2154 # round.sh sets round

# shellcheck source=tests/cluster/advice.sh
. "$HERE/advice.sh"

# Seconds between two samples of the status.
readonly SAMPLE_INTERVAL=3
# Seconds for which status may still advise a command that a change in the cluster has made wrong.
readonly STALE_ADVICE_S=10

sampler=

# --- commands ---------------------------------------------------------------------------------

passes_preview() { # HOST ovnha COMMAND [ARGUMENT...]
	local code=0
	local -a words=("${@:3}")
	[[ $3 == accept-loss ]] || words+=(--dry-run)
	on "$1" "$PREFIX/sbin/ovnha" "${words[@]}" --timeout 10 </dev/null >"$round/preview" 2>&1 || code=$?
	((code <= 1)) || { cat "$round/preview"; return 1; }
}

# The commands of a countdown are for the time after it.
advice_of_host_is_accepted() { # HOST
	local steps step target command='ovnha (accept-loss|reinit|restart|switchover|standby|unstandby)( --yes| node[0-9]+)*'
	local -a words
	steps=$(next_steps "$1") || return 0
	while read -r step; do
		[[ $step != wait* && $step =~ $command ]] || continue
		read -ra words <<<"${BASH_REMATCH[0]/ --yes/}"
		for target in $(nodes_of_step "$1" "$step"); do
			passes_preview "$target" "${words[@]}" || { echo "$target refuses what status on $1 advises: $step"; return 1; }
		done
	done <<<"$steps"
}

advice_is_accepted() {
	local host
	for host in $(hosts); do
		wait_for "$STALE_ADVICE_S" advice_of_host_is_accepted "$host" || advice_of_host_is_accepted "$host" || return
	done
}

# --- countdowns -------------------------------------------------------------------------------

sample_status() {
	local host text
	while [[ -e $round/sampling ]]; do
		for host in $(hosts); do
			text=$(on "$host" timeout 10 "$PREFIX/sbin/ovnha" status 2>&1 </dev/null) || true
			printf '@ %s %s %s %s\n%s\n' "$host" "$(uptime_ms)" "$(grep -c '^+ ' "$round/log")" "$(date +%T)" "$text"
		done
		sleep "$SAMPLE_INTERVAL"
	done
}

start_sampler() {
	: >"$round/sampling"
	sample_status >"$round/statuses" &
	sampler=$!
}

check_countdowns() {
	rm "$round/sampling"
	wait "$sampler" || true
	check "no countdown restarts without progress" "$HERE/commands/countdowns" "$round/statuses" || true
}
