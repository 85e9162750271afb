# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# survivor.sh - decides whether a node must take over after a fault.  fault.sh states the rule and its exceptions.
#
# The inputs are the commands so far, the node's database file and its processes, but not the replication state.

# shellcheck disable=SC2034,SC2154 # shares variables with round.sh, steps.sh, expected.sh, fault.sh and the test

# The least max_lag is 5 s.  A replica must add the time in which it has not noticed the loss of the active host.
readonly TOLERATED_LAG_MS=2000
# After a routine event, a gate waits for a returning replica for max_lag.
readonly AWAITED_MS=4500
# The time that a new daemon may need to connect to Corosync.
readonly DAEMON_START_MS=1000

reset_survivors() {
	banned=    # the letters of the nodes that a constraint keeps from the active role
	rejoining= # of those whose instance may have been stopped since they were last seen in sync
	departed=  # of the node on which Corosync may be stopped
	routine_began=
	watchers=()
}

# --- the commands -----------------------------------------------------------------------------

note_survivors() { # STEP: before it runs
	local letter=${1#*:}
	case $1 in
	ban:*) banned+=$letter rejoining+=$letter ;;
	ban_role:*) banned+=$letter ;;
	clear:*) banned=${banned//$letter/} ;;
	push) banned= ;;
	standby:* | ovnha_standby:* | restart:* | remove_node:* | replace*:*) rejoining+=$letter ;;
	grow*) rejoining+=D ;;
	restart | ovnha_restart | restart_cluster | disable) rejoining=ABCD ;;
	stop:* | stop_pacemaker:*)
		# When an unmanaged instance rejoins the cluster, Pacemaker may restart the others too.
		if in_maintenance; then rejoining=ABCD; else rejoining+=$letter; fi
		;;
	esac
	case $1 in
	stop:*) departed=$letter ;;
	stop_pacemaker:* | restart_cluster | "start:$departed") departed= ;;
	esac
	# Without notifications, a reload can become a restart.
	[[ $notify == true || $1 != @(set:*|unset:*|push) ]] || rejoining=ABCD
}

# The next step is a routine event, and the active host is lost after it.
step_routine() { routine_began=$(uptime_ms); }

is_restricted() { # LETTER: Pacemaker may not promote it
	[[ $banned == *$1* ]] || is_pending "(unstandby|start|end_node_maintenance|add_node):$1"
}

# A node publishes the score of an in-sync node only after it has heard that it joined.
note_rejoined() {
	local letter seen
	[[ $rejoining && ! $victim ]] || return 0
	! in_maintenance || return 0
	! is_pending enable || return 0
	seen=$(crm_xml) || return 0
	for letter in "${!node[@]}"; do
		! is_restricted "$letter" || continue
		[[ $(score "${node[$letter]}") != @(50|100) ]] || rejoining=${rejoining//$letter/}
	done
}

# --- the change of the membership -------------------------------------------------------------

count_departures() { # HOST
	grep -c 'A new membership .* Members.* left:' "$SANDBOX_STATE/hosts/$1/disk/var/log/corosync.log" || true
}

daemon_start_ms() { # HOST: as uptime_ms
	local ticks
	# shellcheck disable=SC2016 # the host's
	ticks=$(on "$1" sh -c 'pid=$(pgrep -ox ovnha-helper) && cut -d" " -f22 "/proc/$pid/stat"') || return
	echo $((ticks * 1000 / $(getconf CLK_TCK)))
}

# The pause exposes a daemon that was exiting.
watch_membership() { # HOST DEPARTURES-SO-FAR
	local changed started
	until (($(count_departures "$1") > $2)); do sleep 0.1; done
	changed=$(uptime_ms)
	sleep 0.3
	started=$(daemon_start_ms "$1") || started=$changed
	((started + DAEMON_START_MS < changed)) || : >"$round/missed-membership.$1"
}

start_watchers() {
	local host departures
	for host in $(other_hosts "$victim"); do
		departures=$(count_departures "$host")
		watch_membership "$host" "$departures" &
		watchers+=($!)
	done
}

stop_watchers() {
	local pid
	for pid in $(jobs -rp); do
		[[ " ${watchers[*]} " != *" $pid "* ]] || kill "$pid" 2>/dev/null || true
	done
	watchers=()
}

# --- after the fault --------------------------------------------------------------------------

has_kept_power() { # HOST
	is_on "$1" && [[ $boots == *"$(cat "$SANDBOX_STATE/hosts/$1/init" 2>&1)"* ]]
}

# A cut between two nodes costs neither its quorum, and either may win the fencing race, unless they have a witness.
is_unharmed() { # LETTER
	has_kept_power "${node[$1]}" || return
	[[ $1 != "$victim_letter" ]] || [[ $fault == cut && ! $has_witness && $(all_nodes | wc -l) == 2 ]]
}

is_available() { # LETTER
	is_unharmed "$1" && ! is_restricted "$1"
}

# The node that has left cannot make up for the vote of the victim.
has_lost_quorum() {
	[[ $departed && $departed != "$victim_letter" && $fault == @(power_off|reboot|cut) ]] && (($(all_nodes | wc -l) > 2))
}

# A gate stops waiting for a replica as soon as another one is in sync, even one that Pacemaker may not promote.
may_be_superseded() {
	local letter
	[[ $interrupted ]] && ! is_asynchronous || return
	(($(all_nodes | wc -l) > 2)) || return
	for letter in "${!node[@]}"; do
		[[ $letter != "$victim_letter" ]] || continue
		if [[ $banned == *$letter* ]] || is_pending "end_node_maintenance:$letter"; then return 0; fi
	done
	return 1
}

can_know() { # LETTER
	[[ $rejoining != *$1* && ! -e $round/missed-membership.${node[$1]} ]] && ! has_lost_quorum && ! may_be_superseded
}

# Prints the time before which no write may have been acknowledged without a replica.
awaited_until() {
	if [[ $routine_began ]] && ! is_asynchronous && ! compgen -G "$round/missed-membership.*" >/dev/null; then
		echo $((routine_began + AWAITED_MS))
	else
		echo 0
	fi
}

# Or should have them.  The file shows the rows even while the server restarts.
has_acknowledged_rows() { # HOST
	local tolerated=$TOLERATED_LAG_MS
	is_asynchronous || tolerated=-1
	cp "$round/acks" "$round/acks-so-far"
	"$HERE/chaos/rows" "$SANDBOX_STATE/hosts/$1/disk/var/lib/ovn/ovnnb_db.db" >"$round/rows.$1" || return
	awk -v host="$1" -v fault="$fault_began" -v tolerated="$tolerated" -v awaited="$(awaited_until)" '
		FILENAME == ARGV[1] { stored[$1]; next }
		NF == 6 && !($1 in stored) { last = $5 / 1e6; if (!lacking++) first = last }
		END {
			if (!lacking) exit 0
			lag = (last > fault ? last : fault) - first
			printf "%s lacks %d rows, of %d ms\n", host, lacking, lag
			if (first < awaited) { print "the first was acknowledged before max_lag had passed"; exit 0 }
			exit (lag > tolerated)
		}' "$round/rows.$1" "$round/acks-so-far"
}

# A switchover against a preference bans the other nodes, and leaves that constraint behind if its host is lost.
has_leftover_ban() {
	admin cibadmin --query --xpath "//rsc_location[starts-with(@id, 'ovnha-move')]/rule[@score='-INFINITY']" >/dev/null 2>&1
}

# Strict mode also needs a replica for the survivor.  An interrupted restart can leave a node stopped.
has_survivor() {
	local letter survivor='' n_available=0
	! has_leftover_ban || return
	for letter in A B $( ((nodes == 2)) || echo C) ${node[D]+D}; do
		is_available "$letter" || continue
		[[ $rejoining == *$letter* ]] || n_available=$((n_available + 1))
		if ! can_know "$letter"; then
			echo "${node[$letter]} cannot know whether it has every write"
		elif has_acknowledged_rows "${node[$letter]}"; then
			survivor=${node[$letter]}
		fi
	done
	[[ $survivor ]] && ((n_available >= needed))
}
