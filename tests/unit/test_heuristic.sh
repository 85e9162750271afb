#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The quorum device's heuristic: runtime files and real sockets in, an exit code and its reason out.
# tests/field/test-witness covers the files that a real daemon writes.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

readonly HEURISTIC=$OVNHA_BUILDDIR/agent/ovnha-heuristic
readonly SERVES='pass: this node serves, 0' PROMOTABLE='pass: this node can be promoted, 0'
readonly REPLICATES='fail: another node may be serving, 1'
readonly CANNOT='fail: this node has no running instance that is in sync, 1'

export OVNHA_STATE_DIR
OVNHA_STATE_DIR=$(mktemp -d)
on_exit rm -rf "$OVNHA_STATE_DIR"

# Holds a port for each state of a socket, until its input ends.
coproc SOCKETS {
	python3 -IS -c 'import socket, sys
held = []
def listen(family=socket.AF_INET, address="127.0.0.1"):
    held.append(socket.create_server((address, 0), family=family, backlog=0))
    return held[-1]
def connect(server):
    held.append(socket.create_connection(server.getsockname()[:2]))
    return held[-1]
def port(server):
    return server.getsockname()[1]

unused = socket.socket()
unused.bind(("127.0.0.1", 0))
idle, connected, closed, silent, stalled = (listen() for _ in range(5))
connect(connected)
connect(closed)
closed.accept()[0].close()
# A full queue drops the next SYN, and the client in that queue is gone.
connect(silent).close()
held.append(socket.socket())
held[-1].setblocking(False)
held[-1].connect_ex(silent.getsockname())
# The FIN stays behind data that the peer does not read.
client = connect(stalled)
client.setblocking(False)
try:
    while True:
        client.send(bytes(65536))
except BlockingIOError:
    client.close()
try:
    six = listen(socket.AF_INET6, "::1")
    connect(six)
except OSError:
    six = connected
print(*map(port, (unused, idle, connected, closed, silent, stalled, six)), flush=True)
sys.stdin.read()'
}
read -r unused idle connected closed silent stalled six <&"${SOCKETS[0]}"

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
is "so does one without the directory" "$(OVNHA_STATE_DIR=$OVNHA_STATE_DIR/missing verdict)" "$CANNOT"

expect "the active node passes" "$SERVES" active current "ptcp:$idle:127.0.0.1"
expect "also with TLS and IPv6" "$SERVES" active current "pssl:$six:[::1]"
expect "also if it is unguarded" "$SERVES" active none "ptcp:$idle:127.0.0.1"
expect "also if only one database listens" "$SERVES" active current "ptcp:$unused" "ptcp:$idle"
expect "an active node that restarts its servers passes" "$PROMOTABLE" active current "ptcp:$unused"
expect "one that has lost quorum fails" "$CANNOT" active none "ptcp:$unused"
expect "a listener without a port is none" "$CANNOT" active none ptcp:0

expect "a connected replica fails" "$REPLICATES" backup current "tcp:127.0.0.1:$connected"
expect "also with TLS and IPv6" "$REPLICATES" backup current "ssl:[::1]:$six"
expect "also if only one database is connected" "$REPLICATES" backup current "tcp:127.0.0.1:$unused" "tcp:127.0.0.1:$connected"
expect "also while it connects to a silent source" "$REPLICATES" backup current "tcp:127.0.0.1:$silent"
expect "also if it has given up a silent source" "$REPLICATES" backup current "tcp:127.0.0.1:$stalled"
expect "a replica whose source has closed the connection passes" "$PROMOTABLE" backup current "tcp:127.0.0.1:$closed"
expect "so does one whose source does not listen" "$PROMOTABLE" backup current "tcp:127.0.0.1:$unused"
expect "so does one without a source" "$PROMOTABLE" backup current unix:/run/ovn/none

expect "an outdated replica fails" "$CANNOT" backup none "tcp:127.0.0.1:$unused"
expect "so does one that may lack writes" "$CANNOT" backup behind "tcp:127.0.0.1:$unused"
expect "so does a stopped instance, whatever uses its port" "$CANNOT" stopped current "ptcp:$idle"

for text in '' '{"format": 1, "role": "act' '[]' '{"format": 1}' '{"format": 2, "role": "backup"}'; do
	instance ovndb backup current ''
	printf '%s' "$text" >"$OVNHA_STATE_DIR/ovndb/memory.json"
	is "the unknown state '$text' fails" "$(verdict)" "$CANNOT"
done
instance ovndb backup current ''
echo '{"format": 2}' >"$OVNHA_STATE_DIR/ovndb/standing.json"
is "an unknown standing fails" "$(verdict)" "$CANNOT"

: >"$OVNHA_STATE_DIR/ovndb.degraded"
instance ovndb backup current "tcp:127.0.0.1:$connected"
instance icdb backup current ''
is "a resource that is served elsewhere outweighs one that is not served" "$(verdict)" "$REPLICATES"
instance icdb active current "ptcp:$idle"
is "one that is served here outweighs it" "$(verdict)" "$SERVES"
is "a named resource alone decides" "$(verdict ovndb)" "$REPLICATES"
is "an unknown resource fails" "$(verdict other)" "$CANNOT"
is "an option is refused" "$(verdict -r)" "ovnha-heuristic: invalid argument '-r', 64"
is "so is a second resource" "$(verdict ovndb icdb)" "ovnha-heuristic: invalid argument 'icdb', 64"

finish
