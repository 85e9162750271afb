# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# systems.sh - what the benchmark compares, behind one set of functions; after cluster/lib.sh.
#
# For each SYSTEM, chosen by choose_system:
#   create           start it on all hosts
#   created_at       prints when that began, in ms of uptime: of a resource, when Pacemaker was
#                    given it; what pcs takes before that is the same for all
#   remotes          prints where its clients find it: ADDRESS[,ADDRESS...]
#   active           prints the host that serves; fails when none or several do
#   settled          succeeds when one serves, all others are ready to, and nothing is under way
#   recovered        as settled, but something may have failed before (ours, stock)
#   kill_active HOST what ends the active server there
#   repair HOST      brings back what does not come back by itself
#   rows HOST        prints the names of the writer's rows there; fails where there are none
# and, if its clients need Pacemaker: the resource is $CLONE, its address vip.

OVN_CTL=/usr/share/ovn/scripts/ovn-ctl
STOCK_AGENT=$HOSTS_ROOT/usr/share/ovn/scripts/ovndb-servers.ocf
BENCH=$SOURCE/bench

# As an operator would have it, and as baselines were measured.
MONITOR=10
# shellcheck disable=SC2034 # for cloud.sh
RELAY_IPS=10.77.0.101,10.77.0.102,10.77.0.103 # as `example` sets them
# The order constraint of the README; create_resource has the others.
ORDER=${BENCH_ORDER:-vip-between}

# NAME is ours[-unguarded|-unordered], synchronous, strict, bundle, large-site[-direct|-resume|-floating],
# witness[-fast] (the tutorial), [ipmi-]two-nodes (the tutorial without a witness),
# durable (also on two nodes), earlier[-synchronous|-two-nodes|-witness], stock, raft[-fast|-5s|-5s-plain] or floor[-bare].
# [earlier-]three-durable has three nodes, on which both databases are durable.
# ours and strict may have the suffix -full or -incremental, which
# sets the parameter resync.
choose_system() { # NAME
	case $1 in
	ours | ours-unguarded | ours-unordered | synchronous | strict | durable | bundle | two-nodes) family=ours ;;
	witness | witness-fast | ipmi-two-nodes) family=ours ;;
	ours-full | ours-incremental | strict-full | strict-incremental) family=ours ;;
	large-site | large-site-direct | large-site-resume | large-site-floating) family=ours ;;
	earlier | earlier-synchronous | earlier-two-nodes | earlier-witness)
		family=ours
		# shellcheck disable=SC2034 # cluster_up takes the agent from there
		PREFIX=${BENCH_EARLIER:?where another version is installed}
		;;
	three-durable) family=ours ;;
	earlier-three-durable) choose_system earlier ;;
	stock) family=stock ;;
	raft) family=raft timer= ;;
	raft-fast) family=raft timer=${BENCH_RAFT_TIMER:?} ;;
	raft-5s | raft-5s-plain) family=raft timer=5000 ;;
	floor | floor-bare) family=floor ;;
	*) bail_out "no system '$1'" ;;
	esac
	system=$1
}

# What every host has besides the agent.
system_options() { # prints options of sandbox up, one a line
	printf '%s\n' --bind "$BENCH:/opt/bench" \
		--bind "$BENCH/ocf:/usr/lib/ocf/resource.d/bench"
	case $family in
	# Debian's link to it leads nowhere.
	stock) printf '%s\n' --bind "$STOCK_AGENT:/usr/lib/ocf/resource.d/ovn/ovndb-servers" ;;
	floor) printf '%s\n' --at-boot /opt/bench/at_boot ;;
	ours | raft) ;;
	esac
}

# Before Pacemaker is given a resource, pcs has written it down for seconds.
PUSHED=/tmp/pushed-at

create() {
	read -r created _ </proc/uptime
	"${family}_create"
}
created_at() {
	[[ $family == raft ]] || created=$(on "$(observer)" cat $PUSHED) || return
	printf '%s\n' "${created/./}0"
}
remotes() { "${family}_remotes"; }
active() { "${family}_active"; }
settled() { "${family}_settled"; }
kill_active() { "${family}_kill_active" "$@"; }
recovered() { "${family}_recovered"; }
repair() { "${family}_repair" "$@"; }
rows() { "${family}_rows" "$@"; }

# --- ours -------------------------------------------------------------------------------------

# The parameters of the mode that the system's label names.  An earlier version is asynchronous without any.
print_mode() {
	case $system in
	earlier) ;;
	*three-durable) echo synchronous=nb,sb synchronous_durable=yes ;;
	durable) echo synchronous=nb ;;
	strict*) echo synchronous=nb synchronous_durable=no synchronous_strict=yes ;;
	*synchronous) echo synchronous=nb synchronous_durable=no ;;
	*) echo synchronous=none ;;
	esac
}

ours_create() {
	local guard=yes order=$ORDER mode
	if [[ $system == large-site* ]]; then
		create_large_site
		return
	fi
	if [[ $system == ipmi-two-nodes ]]; then
		create_site_with_ipmi >&2
		return
	fi
	if [[ $system == *two-nodes ]]; then
		create_site_without_witness
		return
	fi
	if [[ $system == *witness* ]]; then
		# shellcheck disable=SC2034 # for run_step
		[[ $system != earlier* ]] || local DOCUMENT_EDITS="s/manage_northd=yes/& synchronous='nb sb' synchronous_durable=yes/"
		run_step tutorial create >&2 && run_step tutorial start >&2 && note_push
		return
	fi
	mode=$(print_mode)
	[[ $system != *-full && $system != *-incremental ]] || mode+=" resync=${system#*-}"
	[[ $system != ours-unordered ]] || order=none
	[[ $system != ours-unguarded ]] || guard=no
	# shellcheck disable=SC2086 # NAME=VALUE...
	create_resource pushed=$PUSHED monitor=$MONITOR order="$order" -- \
		master_ip="$VIP" manage_northd=yes guard="$guard" $mode ${BENCH_PARAMETERS-}
}

note_push() { configure "cut -d' ' -f1 /proc/uptime >$PUSHED"; }

# Without the sandbox's two settings, Corosync's timers are those of the page's `pcs cluster setup`.
create_site_without_witness() {
	local host
	for host in $(hosts); do
		on "$host" sed -i 's/^ token:.*/ consensus: 200/; /^ seqno_unchanged_const:/d' /etc/corosync/corosync.conf || return
	done
	{
		configure "corosync-cfgtool -R" "pcs stonith delete fencing" &&
			DOCUMENT_EDITS=$TUTORIAL_SANDBOX_FENCING run_step without-witness fencing &&
			{ [[ $system == earlier* ]] || run_step without-witness race; } &&
			run_step without-witness create && note_push
	} >&2
}

create_site_with_ipmi() {
	local step
	for step in fencing race create; do
		DOCUMENT_EDITS=$IPMI_EDITS run_step without-witness $step || return
	done
	note_push
}

# The shipped example in asynchronous mode, and for comparison the same without client_resume or without its relays.
create_large_site() {
	example large-site.pcs
	on node1 sed -i "s/ master_ip=/ $(print_mode)&/" /root/large-site.pcs
	[[ $system == large-site-@(resume|floating) ]] || on node1 sed -i 's/ client_resume=yes//' /root/large-site.pcs
	on node1 sh /root/large-site.pcs </dev/null >&2 || return
	if [[ $system == large-site-floating ]]; then
		example relay-addresses.pcs
		on node1 sh /root/relay-addresses.pcs </dev/null >&2 || return
	fi
	[[ $system != large-site-direct ]] || configure "crm_resource -r ovn-relay-clone --meta -p target-role -v Stopped" >&2
}

# Three client ports: those of both databases, and that of the relays.
create_with_tls() {
	local -a files=(privkey=/etc/ovn/ovn.key cert=/etc/ovn/ovn.pem cacert=/etc/ovn/ca.pem)
	set_up_tls >&2
	create_resource monitor=$MONITOR order="$ORDER" -- master_ip="$VIP" manage_northd=yes "$(print_mode)" \
		{nb,sb}_master_protocol=ssl "${files[@]/#/ovn_nb_db_}" "${files[@]/#/ovn_sb_db_}" || return
	configure "pcs resource create ovn-relay ocf:ovnha:ovn-relay sb_db=ssl:$VIP:6642 protocol=ssl ${files[*]} \
		resync=incremental client_resume=yes clone" >&2
}

have_reached_relay() {
	local host
	for host in $(hosts); do
		on "$host" grep -qE ':16642":"(local|remote)' "/var/lib/ovnha/$RESOURCE/reached.json" || return
	done
}

is_synchronous() { [[ $system == @(*synchronous|strict*|*durable|*two-nodes|*witness*) ]]; }

ours_remotes() { printf '%s\n' "$VIP"; }
ours_active() { promoted_node; }
ours_recovered() { all_follow && northd_is_right && is_idle; }
ours_rows() { names_on "$1"; }
ours_repair() { on "$(observer)" crm_resource --cleanup -r "$CLONE" >&2; }

ours_settled() {
	in_order || return
	[[ $system == large-site* || $(vip_node) == "$(promoted_node)" ]] || return
	! is_synchronous || gate_awaits_all
}

ours_kill_active() { # HOST
	local pid
	pid=$(server_pid "$1" nb) && on "$1" kill -KILL "$pid"
}

# All replicas have caught up, and the gate holds replies for them.
gate_awaits_all() {
	local status
	status=$(on "$(promoted_node)" ovs-appctl -T 5 -t "/run/ovnha/$RESOURCE/nb-gate.ctl" gate/status) || return
	python3 -c 'import json, sys
sys.exit(sum(one["awaited"] and one["caught_up"] for one in json.load(sys.stdin)["replicas"]) != int(sys.argv[1]))' \
		$(($(hosts | wc -l) - 1)) <<<"$status"
}

# --- the agent that comes with OVN ------------------------------------------------------------

# The default inactivity probe would disconnect a replica that loads a cloud, which then reloads forever.
stock_create() {
	create_resource pushed=$PUSHED agent=ocf:ovn:ovndb-servers monitor=$MONITOR -- \
		master_ip="$VIP" manage_northd=yes ${BENCH_CLOUD:+inactive_probe_interval=60000}
}

stock_remotes() { printf '%s\n' "$VIP"; }
stock_active() { promoted_node; }
stock_rows() { names_on "$1"; }
stock_repair() { ours_repair; }
stock_kill_active() { ours_kill_active "$1"; }

stock_settled() {
	local host promoted
	promoted=$(promoted_node) || return 1
	is_active "$promoted" && [[ $(vip_node) == "$promoted" ]] || return 1
	for host in $(hosts); do
		[[ $host == "$promoted" ]] || stock_follows "$host" || return 1
	done
	is_idle
}

stock_recovered() { stock_settled; }

stock_follows() { # HOST
	local db status
	for db in nb sb; do
		status=$(sync_status "$1" "$db")
		[[ $status == *"state: backup"* && $status == *"replicating: tcp:$VIP:"* ]] || return 1
	done
}

# --- OVSDB's RAFT -----------------------------------------------------------------------------

RAFT_PROBE_MS=10000

# What ovn-ctl is told on HOST.  The first one makes the cluster, the others join it.
raft_options() { # HOST: sets the array options
	local db number=${1#node} all
	all=$(raft_remotes)
	all=tcp:${all//,/:PORT,tcp:}:PORT
	options=("--ovn-northd-nb-db=${all//PORT/6641}" "--ovn-northd-sb-db=${all//PORT/6642}")
	[[ $system != raft-5s ]] || options=(--ovn-northd-{nb-db=tcp:127.0.0.1:16641,sb-db=tcp:127.0.0.1:16642})
	for db in nb sb; do
		options+=("--db-$db-cluster-local-addr=10.77.0.$number")
		[[ $system == raft-5s* ]] || options+=("--db-$db-create-insecure-remote=yes")
		if ((number > 1)); then options+=("--db-$db-cluster-remote-addr=10.77.0.1"); fi
		if [[ $timer ]]; then options+=("--db-$db-election-timer=$timer"); fi
	done
}

# ovn-northd needs both leaders, and tries one address after 1, 3, 7, 15 and 23 s, which no option
# changes.  With this proxy, its first attempt after an election reaches the leader.  TCP finds a lost
# host.  Closing the sessions of a former leader would abort the downloads that have cost it its term.
raft_proxy_section() { # DATABASE PORT
	cat <<END
listen $1
    bind 127.0.0.1:1$2
    timeout connect 1s
    timeout check 10s
    timeout client 1h
    timeout server 1h
    option srvtcpka
    srvtcpka-idle 1s
    srvtcpka-intvl 1s
    srvtcpka-cnt 3
    option tcp-check
    tcp-check send '{"id":0,"method":"transact","params":["_Server",{"op":"select","table":"Database","where":[["name","==","$1"]],"columns":["leader"]}]}'
    tcp-check expect min-recv 50 string true
    default-server check inter 250ms rise 1 fall 1 tcp-ut 4s
    server node1 10.77.0.1:$2
    server node2 10.77.0.2:$2
    server node3 10.77.0.3:$2
END
}

raft_start_proxy() { # HOST
	{
		raft_proxy_section OVN_Northbound 6641
		raft_proxy_section OVN_Southbound 6642
	} | on "$1" sh -c 'cat >/run/leader.cfg; [ -e /run/leader.pid ] || haproxy -D -p /run/leader.pid -f /run/leader.cfg' >&2
}

raft_ctl() { # HOST COMMAND
	local -a options
	raft_options "$1"
	[[ $system != raft-5s || $2 != start_northd ]] || raft_start_proxy "$1" || return
	on "$1" "$OVN_CTL" "${options[@]}" "$2" </dev/null >&2
}

raft_everywhere() { # COMMAND
	local host
	local -a starting=()
	for host in $(hosts); do
		raft_ctl "$host" "$1" &
		starting+=($!)
	done
	wait "${starting[@]}"
}

# With a cloud, the downloads of three ovn-northd would keep the servers from joining, and the default
# inactivity probe would disconnect an ovn-northd that computes.
raft_create() {
	local db port=6641
	if [[ $system == raft-5s* ]]; then
		raft_everywhere start_ovsdb
		wait_for "$LIMIT" raft_settled || return
		for db in nb sb; do
			on node1 "ovn-${db}ctl" --timeout="$LIMIT" --no-leader-only --inactivity-probe=60000 \
				set-connection "ptcp:$((port++))" || return
		done
	fi
	raft_everywhere start_northd
}

# A lost host is detected only by the probes.  Once all have loaded the cloud, the interval has to exceed
# just one computation of ovn-northd.
raft_shorten_probes() {
	local db
	for db in nb sb; do
		on node1 "ovn-${db}ctl" --timeout="$LIMIT" --no-leader-only \
			set Connection . inactivity_probe=$RAFT_PROBE_MS || return
	done
	nbctl_and_wait set NB_Global . options:northd_probe_interval=$RAFT_PROBE_MS
}

raft_status() { # HOST nb|sb
	local schema=OVN_Northbound
	[[ $2 == nb ]] || schema=OVN_Southbound
	control "$1" "$2" cluster/status "$schema"
}

# The leader first: that is where clients end up.
raft_remotes() {
	local leader all=
	leader=$(raft_active) || leader=node1
	for number in 1 2 3; do
		[[ $leader == "node$number" ]] || all+=,10.77.0.$number
	done
	printf '10.77.0.%s%s\n' "${leader#node}" "$all"
}

raft_active() { raft_leader nb; }

raft_leader() { # nb|sb
	local host leader=
	for host in $(hosts); do
		[[ $(raft_status "$host" "$1" 2>/dev/null) == *"Role: leader"* ]] || continue
		[[ ! $leader ]] || return 1
		leader=$host
	done
	[[ $leader ]] && printf '%s\n' "$leader"
}

raft_settled() {
	local host db status
	raft_active >/dev/null || return 1
	for host in $(hosts); do
		for db in nb sb; do
			status=$(raft_status "$host" "$db")
			[[ $status == *"Status: cluster member"* && $status != *"Leader: unknown"* ]] || return 1
		done
	done
}

raft_rows() { names_on "$1"; }
raft_kill_active() { ours_kill_active "$1"; }
raft_repair() { raft_ctl "$1" start_northd; }

raft_term() { # HOST
	raft_status "$1" nb | sed -n 's/^Term: //p'
}

# The host whose ovn-northd works; the others wait for its lock.
raft_northd() {
	local host
	for host in $(hosts); do
		if [[ $(northd_status "$host") == *"Status: active"* ]]; then
			printf '%s\n' "$host"
			return 0
		fi
	done
	return 1
}

# --- the floor: Pacemaker and the address, with an agent that does nothing ---------------------

floor_create() {
	local notify=true
	[[ $system != floor-bare ]] || notify=false
	create_resource pushed=$PUSHED agent=ocf:bench:null monitor=$MONITOR \
		order="$ORDER" notify=$notify -- || return
	wait_for "$LIMIT" is_idle
	floor_scores node1
}

# A null agent publishes none.  The ones that ours has; the active's first, so that nothing moves.
floor_scores() { # ACTIVE
	local host
	on "$1" attrd_updater -n master-ovndb -U 100 || return
	for host in $(hosts); do
		[[ $host == "$1" ]] || on "$host" attrd_updater -n master-ovndb -U 50 || return
	done
}

floor_remotes() { printf '%s\n' "$VIP"; }
floor_active() { promoted_node; }

floor_settled() {
	local promoted
	promoted=$(promoted_node) || return 1
	[[ $(vip_node) == "$promoted" ]] && is_idle && has_responder "$promoted"
}

floor_rows() { return 1; }

# The server's end and the notice of it are one command: detection takes no time.
floor_kill_active() { # HOST
	# shellcheck disable=SC2016 # expanded by the shell in the host
	on "$1" sh -c 'kill -KILL $(cat /run/responder.pid); attrd_updater -n master-ovndb -U -INFINITY'
}

floor_fail_active() { # HOST
	# shellcheck disable=SC2016 # expanded by the shell in the host
	on "$1" sh -c 'kill -KILL $(cat /run/responder.pid); crm_resource --fail -r ovndb -N "$(hostname)"' >&2
}

has_responder() { # HOST
	# shellcheck disable=SC2016 # expanded by the shell in the host
	on "$1" sh -c 'kill -0 $(cat /run/responder.pid)' 2>/dev/null
}

floor_repair() { # HOST
	has_responder "$1" || on "$1" /opt/bench/at_boot
	floor_scores "$(promoted_node)" && ours_repair
}
