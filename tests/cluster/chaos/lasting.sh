# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# lasting.sh - the lasting fault of an order of tests/field/test-chaos.  It keeps one node from serving clients.  While
# it lasts, clients must be served and the role must stay on one node for STILL_SECONDS.
#
# The variable lasting is FAULT:HOST.  HOST is A, B, or "active" for the node that has the role when the fault begins.

# shellcheck disable=SC2154 # the test sets the state of the order
# shellcheck disable=SC2034 # and reads outlasted

# Longer than a node that has given way is kept from a promotion.
readonly STILL_SECONDS=35
# What a promoted node gets if nobody reaches it on any port.
readonly UNREACHED_SECONDS=120

block_clients() { drop_all '6641, 6642' "$1"; }
reset_chassis() { filter input 'iif != lo tcp dport 6642 reject with tcp reset' "$1"; }

# On the active node, the port becomes free at the next demotion or restart.
# fault: it takes the port as soon as that is free.
take_port() { # HOST
	on "$1" setsid --fork python3 -IS -c 'import os, signal, socket, time
with open("/run/port-taker.pid", "w") as file:
    print(os.getpid(), file=file)
while True:
    try:
        listener = socket.create_server(("", 6642))
        signal.pause()
    except OSError:
        time.sleep(0.05)' </dev/null >/dev/null 2>&1 && wait_for "$FAULT_LIMIT" on "$1" test -s /run/port-taker.pid
}

# A host that was fenced meanwhile has lost the fault.
remove_lasting_fault() { # HOST
	is_powered "$1" || return 0
	# shellcheck disable=SC2016 # the host's
	unblock "$1" && on "$1" sh -ec '[ ! -e "$1" ] || { kill "$(cat "$1")"; rm "$1"; }' sh /run/port-taker.pid
}

lasting_host() {
	local target=${lasting#*:}
	if [[ $target == active ]]; then promoted_node || echo "${node[A]}"; else echo "${node[$target]}"; fi
}

needs_accept_loss() {
	nobody_is_promoted && is_idle && status_says "$(observer)" 'ovnha accept-loss'
} >/dev/null

# Sets outlasted, unless no node may be promoted.
# timer: each change of the role starts the period again.
await_still_service() {
	local deadline=$((SECONDS + RECOVERY_SECONDS + UNREACHED_SECONDS)) began=$SECONDS since role before=''
	while ((SECONDS - began < STILL_SECONDS)); do
		since=$(uptime_ms)
		sleep 1
		role="$(promoted_node), generation $(generation)"
		if [[ $role == "$before" ]] && wait_for "$STATUS_DELAY" is_served_since "$since"; then continue; fi
		[[ $role == "$before" ]] || echo "$(date +%T) active: $role"
		before=$role began=$SECONDS
		if [[ ! $recovered ]] && needs_accept_loss; then return 0; fi
		((SECONDS < deadline)) || { echo "no steady service: $(status_of "$(observer)")"; return 1; }
	done
	outlasted=yes
}

outlast_fault() {
	local host code=0
	host=$(lasting_host)
	inject "${lasting%:*}:$host" && await_still_service || code=$?
	remove_lasting_fault "$host" && return "$code"
}
