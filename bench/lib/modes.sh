# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# modes.sh - the events of a session that compare the replication modes.  Sourced by session.
#
#   gate         memory and CPU use of the gate while 1,000 clients are connected and idle, with
#                and without inactivity probes
#   throughput   transactions per second and their latency, with one client and with 16
#   commits      the same, also with 64 clients, and with every flush delayed by each of BENCH_DELAYS
#   flushes      how many slow flushes lengthen a switchover; all hosts get other disks for it, so this event
#                has a session of its own
#   stall        acknowledged writes lost if replication stalls and the active host is then lost;
#                the host stays off, so this event must be the last of its session
#
# Variables:
#   BENCH_GATE_CLIENTS    1000
#   BENCH_GATE_SECONDS    20   how long the gate is observed; four intervals of the inactivity probe
#   BENCH_DELAYS          0 1 5 20, in milliseconds
#   BENCH_WRITE_SECONDS   3    how long each number of clients writes

# shellcheck disable=SC2034,SC2153,SC2154,SC2317,SC2329 # shared with session; questions are called by await

LOAD=$BUILDDIR/bench/load
GATE_CLIENTS=${BENCH_GATE_CLIENTS:-1000}
GATE_SECONDS=${BENCH_GATE_SECONDS:-20}
WRITE_SECONDS=${BENCH_WRITE_SECONDS:-3}
FLUSH_MS=700
STALL_RATE=300 STALL_SECONDS=3

# --- idle clients -----------------------------------------------------------------------------

set_probe_interval() { # HOST MILLISECONDS
	on "$1" crm_resource --resource "$RESOURCE" --set-parameter inactive_probe_interval --parameter-value "$2" >/dev/null ||
		give_up "cannot set inactive_probe_interval"
	on "$1" crm_resource --wait
}

observe_without_probes() { # HOST
	set_probe_interval "$1" 0
	sleep 1 # for the replies to the last probes
	begin_idle quiet_gate "$1" '^[^ ]*ovnha-gate .*--database'
	sleep "$IDLE_SECONDS"
	end_idle quiet_gate
	set_probe_interval "$1" 5000
}

event_gate() {
	local host clients IDLE_SECONDS=$GATE_SECONDS
	local -A pids=() before=()
	host=$(active)
	"$HERE/sandbox" client "$LOAD" idle "$GATE_CLIENTS" "$VIP" 6641 </dev/null >"$scratch/idle" &
	clients=$!
	await test -s "$scratch/idle"
	begin_idle gate "$host" '^[^ ]*ovnha-gate .*--database'
	begin_idle server "$host" '^ovsdb-server.*ovnnb_db\.db'
	[[ ${pids[gate]-} ]] || give_up "no gate runs on $host"
	sleep "$IDLE_SECONDS"
	end_idle gate
	end_idle server
	observe_without_probes "$host"
	kill -TERM "$clients" || true
	wait "$clients" || give_up "an idle client lost its connection"
	sample clients "$GATE_CLIENTS"
	sample seconds "$IDLE_SECONDS"
}

# --- throughput and latency -------------------------------------------------------------------

# Only Raft waits for the disk, so its figures depend on this time.
sample_fsync() {
	local us
	us=$(on "$(active)" /opt/bench/client fsync /var/lib/ovn) || give_up "cannot measure fsync"
	sample fsync_us "$us"
	say "fsync takes $us us"
}

write_with() { # CLIENTS
	local metric value server
	server=$(remotes)
	from_client "$LOAD" write "$1" "${server%%,*}" 6641 "$WRITE_SECONDS" >"$scratch/load" ||
		give_up "$1 clients cannot write"
	# A gate that awaits fewer replicas would be faster.
	! is_synchronous || gate_awaits_all || give_up "a replica left the in-sync set under load"
	while read -r metric value; do sample "$metric" "$value" "$event-$1"; done <"$scratch/load"
	say "$1 at a time: $(xargs <"$scratch/load")"
	settle
}

event_throughput() {
	sample seconds "$WRITE_SECONDS"
	sample_fsync
	write_with 1
	write_with 16
}

# For the processes that start later.
prepare_flush_delay() {
	local host
	for host in $(hosts); do
		on "$host" sh -c 'echo /opt/measure/.libs/flush_delay.so >/etc/ld.so.preload'
	done
}

event_commits() {
	local delay host clients event
	for delay in ${BENCH_DELAYS:-0 1 5 20}; do
		event=commits-$delay
		for host in $(hosts); do on "$host" truncate --size "$delay" /run/flush-delay; done
		sample_fsync
		for clients in 1 16 64; do write_with "$clients"; done
	done
}

# --- slow flushes -----------------------------------------------------------------------------

switchover_with_flushes_of() { # MILLISECONDS
	local suffix=-$1
	flushes_take "$1"
	await settled
	planned ban unban
}

# The count includes the flushes of other processes that a promotion waits behind.
event_flushes() {
	local fast slow
	switchover_with_flushes_of 0
	fast=$("$HISTORY" pause "$acks")
	switchover_with_flushes_of $FLUSH_MS
	slow=$("$HISTORY" pause "$acks")
	sample in_series $(((${slow%% *} - ${fast%% *} + FLUSH_MS / 2) / FLUSH_MS))
}

# --- lost writes ------------------------------------------------------------------------------

# Drops what the host sends to the other hosts' databases.  Corosync and clients are not affected.
stall_replication() { # HOST
	on "$1" nft -f - <<-'RULES'
		table ip stall {
		 chain output {
		  type filter hook output priority 0
		  oifname "lo" accept
		  ip daddr 10.77.0.1-10.77.0.3 tcp sport 6641-6644 drop
		  ip daddr 10.77.0.1-10.77.0.3 tcp dport 6641-6644 drop
		 }
		}
	RULES
}

event_stall() {
	local former RATE=$STALL_RATE
	former=$(active)
	begin_load
	stall_replication "$former" || give_up "cannot stall the replication: is nftables installed?"
	sleep $STALL_SECONDS
	sandbox poweroff "$former"
	await is_served_by_another "$former"
	end_load
}
