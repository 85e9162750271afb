#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The quorum device's heuristic: runtime files, sockets, carriers and pings in, an exit code and its reason out.
# It runs in a network namespace of its own.  tests/field/test-cables covers the files that a real daemon writes.

set -eu
PATH=$PATH:/usr/sbin:/sbin
isolate=(unshare --user --map-root-user --net)
if [[ ${1-} != isolated ]] && "${isolate[@]}" true; then exec "${isolate[@]}" bash "$0" isolated; fi
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
[[ ${1-} == isolated ]] || skip_all "there are no user namespaces"
command -v nft >/dev/null || skip_all "nft is not installed"

readonly HEURISTIC=$OVNHA_BUILDDIR/agent/ovnha-heuristic
readonly SERVES='pass: this node serves, 0' PROMOTABLE='pass: this node can be promoted, 0'
readonly ALONE='pass: no other node can serve, 0'
readonly YIELDS='fail: this node can be promoted, and wins a tie without passing, 1'
readonly NEW_SESSION='fail: this node has lost its connection to the witness, 1'
readonly FAULTY='fail: this node has recently lost packets or a carrier, 1'
readonly CANNOT='fail: this node has no running instance that is in sync, 1'
readonly CLIENT_PORT=6641 LISTENER=6643 UNUSED=6644 WITNESS=5403 WITNESS6=5406

export OVNHA_STATE_DIR
OVNHA_STATE_DIR=$(mktemp -d)
on_exit rm -rf "$OVNHA_STATE_DIR"
readonly MEMORY=$OVNHA_STATE_DIR/.own-path.json
ip link set lo up

# Holds a listener for clients, one for replication, and a session in each address family, until its input ends.
coproc SOCKETS {
	python3 -IS -c 'import socket, sys
SO_COOKIE = 57
listener, witness, witness6, clients = map(int, sys.argv[1:])
for_clients = socket.create_server(("::", clients), family=socket.AF_INET6, dualstack_ipv6=True)
held = [socket.create_server(("127.0.0.1", listener)), socket.create_server(("127.0.0.1", witness)),
        socket.create_server(("::1", witness6), family=socket.AF_INET6)]
sessions = [socket.create_connection(server.getsockname()[:2]) for server in held[1:]]
print(int.from_bytes(sessions[0].getsockopt(socket.SOL_SOCKET, SO_COOKIE, 8), sys.byteorder), flush=True)
sys.stdin.read()' "$LISTENER" "$WITNESS" "$WITNESS6" "$CLIENT_PORT"
}
read -r session <&"${SOCKETS[0]}"

instance() { # RESOURCE ROLE current|behind|none NB-REMOTE [SB-REMOTE]
	local directory=$OVNHA_STATE_DIR/$1
	rm -rf "$directory"
	mkdir "$directory"
	printf '{"format": 1, "role": "%s", "remotes": {"nb": "%s", "sb": "%s"}}' "$2" "$4" "${5-}" >"$directory/memory.json"
	case $3 in
	current) echo '{"format": 1}' >"$directory/standing.json" ;;
	behind) echo '{"format": 1, "behind": true}' >"$directory/standing.json" ;;
	esac
}

knows() { # MEMBERS: what the daemon knows about the witness
	printf '{"format": 1, "witness": {%s}}' "$1" >"$OVNHA_STATE_DIR/ovndb/standing.json"
}

verdict() { # [ARGUMENT...]
	local code=0 text
	text=$("$HEURISTIC" "$@" 2>&1) || code=$?
	echo "${text%%$'\n'*}, $code"
}

expect() { # DESCRIPTION VERDICT ROLE STANDING REMOTE...
	instance ovndb "${@:3}"
	is "$1" "$(verdict)" "$2"
}

is "a node without an instance fails" "$(verdict)" "$CANNOT"

expect "the active node passes" "$SERVES" active current "ptcp:$LISTENER:127.0.0.1"
expect "also with TLS and IPv6" "$SERVES" active current "pssl:$WITNESS6:[::1]"
expect "also if it is unguarded" "$SERVES" active none "ptcp:$LISTENER:127.0.0.1"
expect "also if only one database listens" "$SERVES" active current "ptcp:$UNUSED" "ptcp:$LISTENER"
expect "an active node that restarts its servers passes" "$PROMOTABLE" active current "ptcp:$UNUSED"
expect "one that has lost quorum fails" "$CANNOT" active none "ptcp:$UNUSED"
expect "a listener without a port is none" "$CANNOT" active none ptcp:0

expect "an outdated replica fails" "$CANNOT" backup none "tcp:127.0.0.1:$LISTENER"
expect "so does one that may lack writes" "$CANNOT" backup behind "tcp:127.0.0.1:$LISTENER"
expect "so does a stopped instance, whatever uses its port" "$CANNOT" stopped current "ptcp:$LISTENER"
expect "a replica that is in sync passes" "$PROMOTABLE" backup current "tcp:127.0.0.1:$LISTENER"
knows '"wins-ties": true'
is "unless it would beat a sound active node" "$(verdict)" "$YIELDS"

# --- the session and the path -----------------------------------------------------------------

lose_replies() { # [EVERY-NTH]
	nft "flush ruleset; table inet loss { chain input { type filter hook input priority 0;
		${1:+icmp type echo-reply numgen inc mod $1 0 drop; icmpv6 type echo-reply numgen inc mod $1 0 drop;} }; }"
}

pass_time() { # SECONDS
	python3 -IS -c 'import json, pathlib, sys
path = pathlib.Path(sys.argv[1])
memory = json.loads(path.read_text())
for times, key in (memory["witness"], 1), (memory["client"], 1), (memory, "failed"):
    times[key] = times[key] and times[key] - 1000 * int(sys.argv[2])
path.write_text(json.dumps(memory))' "$MEMORY" "$1"
}

instance ovndb active current "ptcp:$LISTENER"
knows "\"shared\": $session"
is "the active node passes with the session that it has shared" "$(verdict)" "$SERVES"
knows "\"shared\": $((session + 100))"
is "it fails with another" "$(verdict)" "$NEW_SESSION"
knows "\"shared\": $((session + 100)), \"no-successor\": true"
is "unless no other node is in sync" "$(verdict)" "$ALONE"

# The pipe stays open until the last sample after this run.
interrupt_after_a_run() { "$HEURISTIC" | { read -r && lose_replies 1 && cat; } && lose_replies; }

knows "\"shared\": $session"
ok "the path is interrupted between two runs" interrupt_after_a_run
is "that is a fault" "$(verdict)" "$FAULTY"
pass_time 20

for port in "$WITNESS" "$WITNESS6"; do
	knows "\"port\": $port"
	lose_replies 10
	is "port $port: one lost ping of ten is no fault" "$(verdict)" "$SERVES"
	lose_replies 5
	is "port $port: two are" "$(verdict)" "$FAULTY"
	lose_replies
	pass_time 10
	is "port $port: the fault is remembered" "$(verdict)" "$FAULTY"
	pass_time 10
	is "port $port: for 20 s" "$(verdict)" "$SERVES"
done

lose_replies 1
is "a witness that has stopped answering is a fault" "$(verdict)" "$FAULTY"
pass_time 60
is "one that stays connected all the same ignores pings" "$(verdict)" "$SERVES"
rm "$MEMORY"
is "so does one that has never answered" "$(verdict)" "$SERVES"
lose_replies

# --- clients on another network than the witness ----------------------------------------------

unshare --net tail -f /dev/null &
readonly REMOTE=$!
on_exit kill "$REMOTE"
has_own_network() { [[ $(readlink "/proc/$REMOTE/ns/net") != "$(readlink /proc/self/ns/net)" ]]; }
remotely() { nsenter --net="/proc/$REMOTE/ns/net" "$@"; }
has_connection_from() { [[ $(ss -Htn state established "sport = $CLIENT_PORT") == *"$1]"* ]]; }

connect() { # PID SOURCE VIRTUAL-IP: from the network of that process
	nsenter --net="/proc/$1/ns/net" python3 -IS -c 'import signal, socket, sys
connection = socket.create_connection((sys.argv[2], int(sys.argv[3])), source_address=(sys.argv[1], 0))
signal.pause()' "$2" "$3" "$CLIENT_PORT" >/dev/null &
	on_exit kill $!
	wait_for 10 has_connection_from "$2"
}

drop_replies() { # [CONDITION]
	remotely nft "flush ruleset; table inet loss { chain output { type filter hook output priority 0;
		${1:+icmp type echo-reply $1 drop; icmpv6 type echo-reply drop;} }; }"
}

wait_for 10 has_own_network
ip link add service type veth peer name eth0 netns "$REMOTE"
ip link set service up
remotely ip link set eth0 up
ip address add 198.51.100.100/24 dev service
ip address add 2001:db8::100/64 dev service nodad
remotely ip address add 2001:db8::1/64 dev eth0 nodad
connect "$REMOTE" 2001:db8::1 2001:db8::100
connect $$ 198.51.100.100 198.51.100.100
for address in 198.51.100.{1..5}; do
	remotely ip address add "$address/24" dev eth0
	connect "$REMOTE" "$address" 198.51.100.100
done

for virtual_ip in 2001:db8::100 198.51.100.100; do
	knows "\"virtual-ip\": \"$virtual_ip\""
	rm "$MEMORY"
	drop_replies counter
	is "$virtual_ip: clients that have never answered are no fault" "$(verdict)" "$SERVES"
	drop_replies
	is "$virtual_ip: neither are clients that answer" "$(verdict)" "$SERVES"
	drop_replies counter
	is "$virtual_ip: their loss is a fault, although the witness answers" "$(verdict)" "$FAULTY"
done
pass_time 20
drop_replies 'ip saddr != 198.51.100.3'
is "one client that answers is enough" "$(verdict)" "$SERVES"
drop_replies 'icmp sequence < 2'
is "unless it loses packets too" "$(verdict)" "$FAULTY"
pass_time 60
is "clients that go on like that limit the rate of pings" "$(verdict)" "$SERVES"

drop_replies
verdict >/dev/null
knows '"virtual-ip": "198.51.100.100", "peer": ["198.51.100.5", "198.51.100.3"]'
drop_replies counter
is "the remaining clients are no fault if they have never answered" "$(verdict)" "$SERVES"

knows '"virtual-ip": "2001:db8::100", "peer": ["2001:db8::1"]'
drop_replies
verdict >/dev/null
drop_replies counter
is "a client on the other node does not count" "$(verdict)" "$SERVES"
knows ''
rm "$MEMORY"

# --- carriers ---------------------------------------------------------------------------------

for name in unused port eth1; do
	ip link add "$name" type veth peer name "$name-switch"
	ip link set "$name" up
done
ip address add 192.0.2.1/25 dev unused
ip address add 192.0.2.129/25 dev eth1
ip link set port-switch up
ip link set eth1-switch up
has_carrier() { ip link show "$1" | grep -q 'state UP'; }
wait_for 10 has_carrier eth1
is "an interface that never had a carrier is no fault" "$(verdict)" "$SERVES"
ip link set port-switch down
wait_for 10 not has_carrier port
is "neither is the loss of one without an address" "$(verdict)" "$SERVES"
ip link set eth1-switch down
wait_for 10 not has_carrier eth1
is "the loss of a carrier is a fault, although the witness answers" "$(verdict)" "$FAULTY"
echo '{"format": 1, "fail' >"$MEMORY"
is "a damaged memory is replaced" "$(verdict)" "$SERVES"

# --- other input ------------------------------------------------------------------------------

for text in '' '{"format": 1, "role": "act' '[]' '{"format": 1}' '{"format": 2, "role": "backup"}'; do
	instance ovndb backup current ''
	printf '%s' "$text" >"$OVNHA_STATE_DIR/ovndb/memory.json"
	is "the unknown state '$text' fails" "$(verdict)" "$CANNOT"
done
instance ovndb backup current ''
echo '{"format": 2}' >"$OVNHA_STATE_DIR/ovndb/standing.json"
is "an unknown standing fails" "$(verdict)" "$CANNOT"

: >"$OVNHA_STATE_DIR/ovndb.degraded"
instance ovndb backup none ''
instance icdb backup current ''
is "a replica must be in sync for every resource" "$(verdict)" "$CANNOT"
instance icdb active current "ptcp:$LISTENER"
is "a resource that is served here outweighs that" "$(verdict)" "$SERVES"
is "a named resource alone decides" "$(verdict ovndb)" "$CANNOT"
is "an unknown resource fails" "$(verdict other)" "$CANNOT"
is "so does a node without the directory" "$(OVNHA_STATE_DIR=$OVNHA_STATE_DIR/missing verdict)" "$CANNOT"
is "an option is refused" "$(verdict -r)" "ovnha-heuristic: invalid argument '-r', 64"
is "so is a second resource" "$(verdict ovndb icdb)" "ovnha-heuristic: invalid argument 'icdb', 64"

finish
