# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# exclusions.sh - the events of bench/exclusions.  Sourced by session.
#
#   exclusions   BENCH_ROUNDS rounds of these events, on three nodes
#                lossy_replica   the cable of a replica loses packets in both directions, and is then repaired
#                lost_replica    the host of a replica loses power

# shellcheck disable=SC2034,SC2154,SC2317,SC2329 # shared with session; questions are called by await

readonly LOSS_PERCENT=30 LOSS_SECONDS=20

# For Raft, a host that does not lead Northbound.
a_replica() { hosts | grep -vx "$(active)" | sed -n 1p; }

event_lossy_replica() {
	local host
	host=$(a_replica)
	begin_load
	sandbox cut --lose "$LOSS_PERCENT" both "$host"
	sleep "$LOSS_SECONDS" # timer: the length of the fault
	sandbox heal
	end_load
}

event_lost_replica() { pull_cord "$(a_replica)"; }

event_exclusions() {
	local event round
	for ((round = 1; round <= BENCH_ROUNDS; round++)); do
		for event in lossy_replica lost_replica; do
			await settled
			"event_$event"
		done
	done
}
