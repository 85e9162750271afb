# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# cords.sh - the events of bench/cords.  Sourced by session.
#
#   cords   BENCH_ROUNDS rounds of those of the following events that apply to the system, and of kill and standby
#           lose_dc, lose_other   the active host loses power, and is the DC or is not
#           lose_replica, lose_witness
#   soak    SOAK_MINUTES of busy CPUs, a busy disk and a switchover each minute, with a witness that is 50 ms away

# shellcheck disable=SC2034,SC2154,SC2317,SC2329 # shared with session; questions are called by await

readonly WITNESS_DELAY_MS=50
# Longer than the quorum device takes to notice a lost witness.
readonly WITNESS_AWAY_SECONDS=4

witness_system_up() { # OPTION OF sandbox up...
	nodes=2
	[[ $system != *-fast ]] || set -- fast "$@"
	witness_cluster_up "$@" --bind "$BUILDDIR/tests/lib/delay_proxy:/opt/delay_proxy" >&2
}

# --- pulled cords -----------------------------------------------------------------------------

calm() {
	if [[ ${BENCH_CLOUD-} ]]; then calm_down; else settle; fi
	[[ $system != witness* ]] || await_quietly status_exits node1 0 >/dev/null
}

counts_as_fenced() { # HOST
	xml_says "//nodes/node[@name='$1' and @online='false']/@unclean = 'false'"
}

# Nothing asks the cluster until writes continue, because that would compete for the CPUs.
pull_cord() { # HOST
	local at former
	former=$(active)
	begin_load
	at=$("$MEASURE" now)
	sandbox poweroff "$1"
	[[ $1 != witness ]] || sleep "$WITNESS_AWAY_SECONDS"
	await writer_goes_on
	[[ $1 == witness || $family == raft ]] || await_quietly counts_as_fenced "$1"
	end_load
	[[ $1 != "$former" ]] || keep_timeline "$at" "$former"
	if [[ $system == ipmi* ]]; then await_quietly rejoins "$1"; else sandbox boot "$1"; fi
	[[ $family != raft ]] || repair "$1"
}

is_dc() { [[ $(ask_xml '//current_dc/@name') == "$1" ]]; } # HOST

event_lose_dc() {
	make_coordinator_active
	pull_cord "$(active)"
}

event_lose_other() {
	! is_dc "$(active)" || { move_role >&2 && calm; } || give_up "the role does not leave the DC"
	pull_cord "$(active)"
}

event_lose_replica() { pull_cord "$(peer_of "$(active)")"; }
event_lose_witness() { pull_cord witness; }

# In this order, the role is where the next event needs it.
cord_events() {
	case $system in
	witness) echo lose_dc kill lose_replica lose_witness standby lose_other ;;
	witness-fast) echo lose_dc lose_other ;;
	ipmi*) echo lose_dc lose_replica ;;
	raft*) echo lose_dc kill ;;
	*) echo standby ;;
	esac
}

event_cords() {
	local event round
	for ((round = 1; round <= BENCH_ROUNDS; round++)); do
		for event in $(cord_events); do
			calm
			"event_$event"
		done
	done
}

# --- the soak ---------------------------------------------------------------------------------

# The proxy takes the port of corosync-qnetd.
move_witness_away() {
	# shellcheck disable=SC2016 # expanded by the shell in the host
	on witness sh -ec 'echo "COROSYNC_QNETD_OPTIONS=\"\$COROSYNC_QNETD_OPTIONS -p 5404\"" >>/etc/default/corosync-qnetd' &&
		sandbox poweroff witness && sandbox boot witness || return
	on witness sh -c "setsid /opt/delay_proxy -d $WITNESS_DELAY_MS-$WITNESS_DELAY_MS 10.77.0.40:5403=127.0.0.1:5404 \
		</dev/null >/dev/null 2>&1 &"
}

# These processes end with their host.
keep_busy() { # HOST
	on "$1" sh -c 'exec </dev/null >/dev/null 2>&1
		setsid sh -c "while :; do :; done" &
		setsid sh -c "while dd if=/dev/zero of=/var/lib/ovn/busy bs=1M count=64 conv=fsync; do :; done" &'
}

count_logged() { # HOST TEXT
	sandbox logs "$1" corosync.log | grep -acF "$2"
}

count_upsets() {
	echo "$(count_logged node1 'A new membership') $(count_logged witness 'New client connected') $(count_resets node1 node2)"
}

# A replica that is busy, as in a compaction, is refused.  Exit code 1 is a warning, such as that of a slow ovn-northd.
switch_over_when_ready() {
	local output
	output=$(on "$(active)" "$PREFIX/sbin/ovnha" switchover --yes --timeout "$LIMIT" </dev/null 2>&1) || (($? == 1)) || {
		[[ $output == *"the preliminary checks failed"* ]] || give_up "a switchover has failed: $output"
		return 1
	}
}

event_soak() {
	local before after minute RATE=5
	move_witness_away || give_up "cannot delay the witness"
	await witness_votes
	calm
	before=$(count_upsets)
	keep_busy node1
	keep_busy node2
	begin_load
	for ((minute = 1; minute <= SOAK_MINUTES; minute++)); do
		sleep 60 &
		await_quietly switch_over_when_ready
		wait $!
		after=$(count_upsets)
		say "minute $minute: memberships, connections to the witness and resets: $after, at first $before"
		[[ $after == "$before" ]] || give_up "the timers are too short"
	done
	end_load
	((lost == 0)) || give_up "$lost writes are lost"
	sample minutes "$SOAK_MINUTES"
}
