# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# round.sh - the cluster, the clients and the checks for a round of an administrator's commands.
# Source it after lib.sh.  The caller sets title to the name of the round.

# shellcheck disable=SC2034,SC2154 # shares variables with lib.sh, steps.sh and the tests

# shellcheck source=tests/cluster/synchronous.sh
. "$HERE/synchronous.sh"
# shellcheck source=tests/cluster/commands/steps.sh
. "$HERE/commands/steps.sh"
# shellcheck source=tests/cluster/commands/nodes.sh
. "$HERE/commands/nodes.sh"
# shellcheck source=tests/cluster/witness.sh
. "$HERE/witness.sh"

NORTHD=no
# Longer than the interval between two rows, so that a promotion without a handover loses some.
readonly DELAY=100-200
readonly CLIENTS=$HERE/commands/clients OUTAGES=$HERE/commands/outages

declare -A node role_nodes
has_fencing='' has_witness=''
on_exit kill_jobs

is_asynchronous() { [[ ${parameters[*]-} == *synchronous=none* ]]; }

eventually() { # QUESTION...: prints the last answer if it stays no
	wait_for "$LIMIT" "$@" || "$@"
}

# As ok, but in this shell, once, and without ending the test.
check() { # [TAG] DESCRIPTION COMMAND...
	local tag='' code=0 size
	[[ $1 != \[*\] ]] || { tag="$1 " && shift; }
	echo "# $(date +%T.%3N) $1" >>"$round/log"
	size=$(stat -c %s "$round/log")
	"${@:2}" >>"$round/log" 2>&1 || code=$?
	if ((code)); then
		fail "$tag$title: $1" "$(tail -c "+$((size + 1))" "$round/log" | tail -n 40)"
	else
		pass "$tag$title: $1"
	fi
	return "$code"
}

# --- clients ----------------------------------------------------------------------------------

# The client "outside" uses the virtual IP.  Each node has a client of its own name, which uses the socket that
# ovn-nbctl uses there, so its acknowledgements come from that node.  One more client waits for the next new node.
start_clients() {
	local host holder
	local -a endpoints=("outside=$VIP")
	for host in $(hosts) $spare; do endpoints+=("$host=$SANDBOX_STATE/hosts/$host/init"); done
	find_holder "$SANDBOX_STATE/client/init" || return
	OVNHA_SANDBOX_MEMBER=$SANDBOX_STATE nsenter --net="/proc/$holder/ns/net" -- \
		"$CLIENTS" write "$title" "${endpoints[@]}" </dev/null >>"$round/acks" &
	writers=($!)
	[[ ${has_faults-} ]] || return 0
	OVNHA_SANDBOX_MEMBER=$SANDBOX_STATE nsenter --net="/proc/$holder/ns/net" -- \
		"$OUTAGES" probe "$title" "$VIP" </dev/null >>"$round/probes" &
	writers+=($!)
}

delete_rows() {
	from_client ovsdb-client --timeout=20 transact "tcp:$VIP:6641" \
		'["OVN_Northbound",{"op":"delete","table":"Address_Set","where":[]}]'
}

count_acks() { # CLIENT-REGEX
	grep -cE " ($1) " "$round/acks" || true
}

has_acks() { # CLIENT-REGEX N
	(($(count_acks "$1") >= $2))
}

is_served() { # CLIENT-REGEX [ROWS]: waits for new acknowledgements
	wait_for "$LIMIT" has_acks "$1" $(($(count_acks "$1") + ${2:-3})) && return
	echo "the client '$1' is not served"
	status_of "$(observer)"
	return 1
}

# --- checks -----------------------------------------------------------------------------------

# The cheapest question comes first.
is_healthy() {
	local seen
	status_exits "$(observer)" 0 && seen=$(crm_xml) && is_idle && record_has_all && all_follow
}

service_returns() {
	is_served outside && eventually is_healthy && is_served outside
}

active_has_all_rows() { # [ACKS]
	answer from_client "$HERE/chaos/rows" "tcp:$VIP:6641" >"$round/served" 2>/dev/null ||
		{ echo "no database is served"; return 1; }
	awk 'FILENAME == ARGV[1] { served[$1]; next } !($1 in served) { print $1, "at", $6 }' \
		"$round/served" "${1:-$round/acks}" >"$round/lost"
	[[ -s $round/lost ]] || return 0
	echo "$(wc -l <"$round/lost") of $(wc -l <"$round/acks") rows are lost," \
		"from $(head -n 1 "$round/lost") to $(tail -n 1 "$round/lost")"
	return 1
}

check_one_writer() {
	check '[split-brain]' "two nodes never acknowledge at the same time" "$CLIENTS" overlaps "$round/acks"
}

only_victim_was_reset() {
	! grep -H . "$SANDBOX_STATE"/hosts/*/resets 2>/dev/null | grep -v "/hosts/${victim:-none}/"
}

check_history() {
	kill_writers
	check_one_writer || true
	check '[data-loss]' "every acknowledged row is in the active database" active_has_all_rows || true
}

# --- rounds -----------------------------------------------------------------------------------

# Two nodes always have fencing, and three if the caller sets has_fencing.  With has_witness, it is that of witness.sh.
need_cluster() { # NODES NOTIFY [PARAMETER...]
	local -a options=() up=(cluster_up "$1") create=(create_resource order=vip-between notify="$2")
	[[ ! $(hosts) ]] || return 0
	(($1 != 2)) || options=(--two-node) has_fencing=yes
	options+=(${has_fencing:+--fencing})
	[[ ! $has_witness ]] || options=() up=(witness_cluster_up ${profile:+"$profile"}) create=(create_witness_resource)
	if [[ $* != *synchronous=none* || ${has_no_proxy-} ]]; then REPLICATION_DELAY='' NODE_ADDRESSES=''; else REPLICATION_DELAY=$DELAY; fi
	"${up[@]}" "${options[@]}"
	stopped='' intervals=2,3
	ok "the resource is created" "${create[@]}" -- master_ip="$VIP" "${NODE_ADDRESSES-}" "${@:3}"
}

prepare_round() { # INTERVALS
	local host
	local -a replicas
	if [[ $1 != "$intervals" ]]; then
		change_monitor unpromoted "interval='${1#*,}s'" && change_monitor promoted "interval='${1%,*}s'" || return
		intervals=$1
	fi
	eventually is_healthy || return
	[[ ! $has_witness ]] || eventually witness_votes || return
	node=([A]=$(the_promoted))
	mapfile -t replicas < <(other_hosts "${node[A]}")
	node+=([B]=${replicas[0]} [C]=${replicas[-1]})
	spare=$(unused_name)
	for host in $(hosts); do role_nodes[$host]=$(role_node "$host") || return; done
	admin cibadmin --query --scope configuration >"$round/configuration.xml" || return
	delete_rows && start_clients && is_served outside && is_served "${node[A]}" 1
}

begin_round() { # INTERVALS: of the promoted and the unpromoted monitor, such as 10,30
	round=$scratch/round failed_before=$tap_failed victim='' killed=''
	rm -f "$SANDBOX_STATE"/hosts/*/resets
	rm -rf "$round" && mkdir "$round" && : >"$round/acks" && : >"$round/discarded"
	check "the cluster is healthy, and clients write" prepare_round "$1"
}

# If a check has failed, this saves the logs, removes the cluster and fails.
end_round() {
	local host logs=$BUILDDIR/cluster-logs/$TEST-$title
	kill_writers
	((tap_failed > failed_before)) || return 0
	admin cibadmin --query >"$round/cib.xml" 2>&1 || true
	code=1 TEST=$TEST-$title show_on_failure >"$round/state" 2>&1
	cp -a "$round" "$logs/round"
	for host in ${BUNDLE:+$(all_nodes)}; do
		cp -a "$SANDBOX_STATE/hosts/$host/disk/var/log/pacemaker/bundles" "$logs/$host" || true
	done
	diag "logs: $logs (A is ${node[A]-unknown})"
	sandbox down 2>/dev/null
	await_command || true
	return 1
}
