# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# pulls.sh - rounds that pull one cord, or pull or damage one cable, of the site with a witness.  Source it after fault.sh.
#
# No step is an administrator's remedy: clients must be served during the fault, and the status must become OK after it.

# shellcheck disable=SC2034,SC2154 # shares variables with round.sh, fault.sh and the test

readonly PULLS=(pull_cord:A pull_cord:A pull_cord:B pull_cord:witness pull_cable:A pull_cable:A pull_cable:B
	pull_cable:witness pull_link pull_link flap_cable:A flap_cable:B {lose_packets,drop_sent,drop_received}:{A,B})
# Seconds until a cable is back: before its loss is noticed, around the promotion, the reset and the end of the fencing.
readonly BRIEF_PULLS=(0.3 0.8 1.5 2.5 4 6 8 11)

# A switchover varies which node is active, and whether that is the DC.  The pause varies the phase of the timers.
add_pull() {
	local pull
	draw_from "${PULLS[@]}" && pull=$drawn
	draw 2
	((drawn)) || steps+=(swap_roles)
	draw 10
	steps+=("sleep:0.$drawn" "$pull")
	draw 2
	if [[ $pull == pull_cord:* ]] || ((drawn)); then
		steps+=(endure)
	else
		draw_from "${BRIEF_PULLS[@]}"
		steps+=("sleep:$drawn")
	fi
	steps+=(plug_in)
}

step_swap_roles() {
	step_switchover "${node[B]}" && await_command && eventually is_promoted "${node[B]}" && eventually is_healthy || return
	node=([A]=${node[B]} [B]=${node[A]} [C]=${node[A]})
}

# A cable that is out only briefly need not be noticed.
expect_pull_in_journal() {
	if [[ $victim == witness ]]; then echo witness-lost:; else expect_in_journal; fi >"$round/journal-faults"
}

note_pull() { # KIND HOST
	fault=$1 victim=$2 fault_began=$(uptime_ms) second_event='' second_crash=''
	[[ $fault != power_off ]] || expect_pull_in_journal
}

step_pull_cord() { note_pull power_off "$1" && sandbox poweroff "$1"; }
step_pull_cable() { note_pull cut "$1" && sandbox cut --cable "$1"; }
step_lose_packets() { note_pull cut "$1" && touch "$round/loses-packets" && sandbox cut --lose 50 both "$1"; }
step_drop_sent() { note_pull cut "$1" && sandbox cut --lose 100 sent "$1"; }
step_drop_received() { note_pull cut "$1" && sandbox cut --lose 100 received "$1"; }

# The cable is out for a little less and a little more than the token, and then stays out.
step_flap_cable() {
	local seconds
	note_pull cut "$1"
	for seconds in 0.7 1.4; do
		sandbox cut --cable "$1" && sleep "$seconds" && sandbox heal && sleep 1 || return # fault: its period
	done
	sandbox cut --cable "$1"
}

# The heuristic makes the replica lose.
step_pull_link() { note_pull cut "${node[B]}" && sandbox cut --between "${node[A]}" "${node[B]}"; }

step_endure() {
	if [[ $victim == witness ]]; then eventually not witness_votes; else eventually is_down "$victim"; fi || return
	is_served outside 8
}

# A host that its watchdog has reset boots by itself.
step_plug_in() {
	if [[ $fault == power_off ]]; then sandbox boot "$victim"; else sandbox heal; fi || return
	is_served outside 8 && eventually site_is_whole && is_served outside || return
	[[ $victim == "${node[A]}" ]] || is_promoted "${node[A]}" || { echo "the role has moved needlessly"; return 1; }
}

site_is_whole() {
	is_on "${node[A]}" && is_on "${node[B]}" && witness_votes && is_healthy
}

# The client gives up a connection after 2 s, so this is no benchmark.
describe_pull() {
	awk -v began="$fault_began" '$2 == "outside" { now = $5 / 1e6; if (now > began && now - last > 1000) pauses = pauses " " int(now - last); last = now }
		END { printf "pauses in ms:%s", pauses ? pauses : " none" }' "$round/acks"
	echo "; resets: $(count_resets node1 node2)"
}
