# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# witness.sh - two nodes with watchdogs, and the host "witness" with their quorum device.  Source it after lib.sh.
#
#   witness_site_up [fast] [PARAMETER...]    # the whole site, with default settings
#   sandbox poweroff witness                 # a cord; also of node1 and node2
#   sandbox cut --cable node1                # a cable
#   sandbox cut --between node1 node2        # only the link between the nodes

readonly HEURISTIC=/usr/libexec/ovnha/ovnha-heuristic
# Lines of Pacemaker's log.
readonly PROMOTED="Result of promote operation for $RESOURCE on node[12]: (ok|OK)" FENCED='Peer node[12] was terminated'

need_sbd() {
	[[ -x $HOSTS_ROOT/usr/sbin/sbd ]] || skip_all "sbd is not installed"
}

# The profiles are those of doc/pacemaker.md.
witness_cluster_up() { # [fast|slow|tutorial] [OPTIONS OF sandbox up...]
	local delay=400ms
	local -a timers=(--token 1000 --consensus 250 --qdevice-poll 1250)
	case ${1-} in
	fast) timers=(--token 300 --consensus 60 --ping-timeout 1000 --qdevice-poll 500) delay=300ms && shift ;;
	slow) timers=(--token 5000 --consensus 250 --qdevice-poll 4500 --qdevice-timeout 15000 --watchdog-timeout 15) && shift ;;
	tutorial) shift ;;
	esac
	need_sbd
	cluster_up 2 --qdevice --watchdog --qdevice-timeout 3000 --heuristic "$HEURISTIC" "${timers[@]}" "$@"
	# Otherwise Pacemaker up to 3.0.1 can sleep for a second before it runs the scheduler.
	ok "the transition delay is set" on node1 crm_attribute --name transition-delay --update "$delay"
}

# With these settings, Pacemaker promotes while fencing is pending.
create_witness_resource() { # [OPTION OF create_resource...] -- PARAMETER...
	create_resource order=vip-between notify=false requires=quorum "$@"
}

witness_site_up() { # [fast] [PARAMETER...]
	local -a profile=()
	if [[ ${1-} == fast ]]; then profile=(fast) && shift; fi
	witness_cluster_up "${profile[@]}"
	ok "the resource is created" create_witness_resource -- master_ip="$VIP" manage_northd="$NORTHD" "$@"
}

count_resets() { # HOST...
	local host
	for host; do cat "$SANDBOX_STATE/hosts/$host/resets" 2>/dev/null || true; done | wc -l
}

# Each running node has the device's vote, and the device knows both.
witness_votes() {
	local host text
	for host in $(hosts); do
		text=$(on "$host" corosync-quorumtool -s) || return
		[[ $text =~ Total\ votes:\ +3 ]] || { echo "$text"; return 1; }
		text=$(on "$host" corosync-qdevice-tool -s) || return
		[[ $text =~ State:[[:space:]]+Connected ]] || { echo "$text"; return 1; }
	done
}

# Checks a site that a document or an example has built.
survives_pulled_cord() {
	local lost survivor
	ok_within "$LIMIT" "the site is OK and durable" status_exits node1 0 "nb sb (durable)"
	is "doctor finds nothing in its quorum and fencing" \
		"$(doctor node1 | grep -E '^[a-z]+ +(fencing.*|quorum.*|heuristic|watchdog|requires|transition-delay|throttling|order):')" ""
	ok_within "$LIMIT" "Pacemaker has applied load-threshold" is_unthrottled
	lost=$(the_promoted) survivor=$(peer_of "$lost")
	ok_within "$LIMIT" "a client writes" nbctl --may-exist ls-add before-cord
	ok "the active node loses power" sandbox poweroff "$lost"
	ok_within "$LIMIT" "[outage] [data-loss] the other one serves that write" nbctl get Logical_Switch before-cord name
	ok_within "$LIMIT" "the fencing follows the promotion" answers "Result of promote*Peer*" last_promotion_and_fencing "$survivor"
}

tls_findings() { doctor node1 | sed -n 's/^warning *witness-tls: \(this node\|the witness\).*/\1/p' | xargs; }

mentions_text() { # PATTERN COMMAND...: on either stream, whatever its exit code
	local text
	text=$("${@:2}" 2>&1) || true
	answers "$1" echo "$text"
}

# The witness refuses node2 without TLS, although it knows that node.
witness_refuses_strangers() {
	is "doctor finds that both sides require TLS" "$(tls_findings)" ""
	ok "node2 leaves the witness" on node2 sh -c 'systemctl stop corosync-qdevice
		corosync-cmapctl -s quorum.device.net.tls str off'
	ok "without TLS, it is refused" mentions_text "*Incompatible tls configuration*" on node2 timeout 20 corosync-qdevice -f
	refused "it has no session" answers "*Node ID 2:*" on witness corosync-qnetd-tool -l
	ok "it returns with TLS" on node2 sh -c 'corosync-cmapctl -s quorum.device.net.tls str required
		systemctl start corosync-qdevice'
	ok_within "$LIMIT" "both nodes have the vote" witness_votes
}

refuses_plain_clients() {
	refused "Northbound refuses a plain client" from_client ovn-nbctl --timeout=5 --db="tcp:$VIP:6641" show
	refused "so does Southbound" from_client ovn-sbctl --timeout=5 --db="tcp:$VIP:6642" show
}

# It measures the load every 30 s.
is_unthrottled() {
	local host modes
	for host in node1 node2; do
		modes=$(on "$host" grep -ao 'New throttle mode: [a-z]*' /var/log/pacemaker/pacemaker.log) || true
		[[ $modes != *@(high|extreme) ]] || return
	done
}

last_promotion_and_fencing() { # HOST
	on "$1" grep -aoE "$PROMOTED|$FENCED" /var/log/pacemaker/pacemaker.log | tail -n 2
}

# As a virtual machine is paused: its watchdog stands still, and its kernel answers no packet.
pause_host() { # HOST
	signal_watchdog STOP "$1" && on "$1" bash -c 'kill -STOP -1' && sandbox cut "$1"
}

# The network stays as it is.
wake_host() { # HOST
	on "$1" bash -c 'kill -CONT -1' && signal_watchdog CONT "$1"
}

signal_watchdog() { # SIGNAL HOST
	local holder
	find_holder "$SANDBOX_STATE/hosts/$2/watchdog/init" && kill "-$1" "$holder"
}
