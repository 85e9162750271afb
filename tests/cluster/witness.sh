# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# witness.sh - two nodes with watchdogs, and the host "witness" with their quorum device.  Source it after lib.sh.
#
#   witness_site_up [fast] [PARAMETER...]    # the whole site, with durable Northbound
#   sandbox poweroff witness                 # a cord; also of node1 and node2
#   sandbox cut --cable node1                # a cable
#   sandbox cut --between node1 node2        # only the link between the nodes

readonly HEURISTIC=/usr/libexec/ovnha/ovnha-heuristic

# Only the fast profile needs advanced settings (-S) of the quorum device.
witness_cluster_up() { # [fast] [OPTIONS OF sandbox up...]
	local -a timers=(--token 1000 --consensus 600 --qdevice-poll 1250)
	if [[ ${1-} == fast ]]; then
		timers=(--token 500 --consensus 100 --qdevice-poll 500)
		shift
	fi
	[[ -x $HOSTS_ROOT/usr/sbin/sbd ]] || skip_all "sbd is not installed"
	cluster_up 2 --qdevice --watchdog --qdevice-timeout 3000 --heuristic "$HEURISTIC" "${timers[@]}" "$@"
	# Otherwise Pacemaker up to 3.0.1 can sleep for a second before it runs the scheduler.
	ok "the transition delay is set" on node1 crm_attribute --name transition-delay --update 250ms
}

# With these settings, Pacemaker promotes while fencing is pending.
create_witness_resource() { # [OPTION OF create_resource...] -- PARAMETER...
	create_resource order=vip-between notify=false requires=quorum "$@"
}

witness_site_up() { # [fast] [PARAMETER...]
	local -a profile=()
	if [[ ${1-} == fast ]]; then profile=(fast) && shift; fi
	witness_cluster_up "${profile[@]}"
	ok "the resource is created" create_witness_resource -- master_ip="$VIP" manage_northd="$NORTHD" \
		synchronous=nb synchronous_durable=yes "$@"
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
