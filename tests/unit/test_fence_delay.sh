#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# fence_ovnha_delay: options and runtime files in, an exit code and a message out.
# tests/field/test-fencing-race covers the network, and the files that a real daemon writes.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

readonly AGENT=$OVNHA_BUILDDIR/cli/fence_ovnha_delay

export OVNHA_STATE_DIR
OVNHA_STATE_DIR=$(mktemp -d)
on_exit rm -rf "$OVNHA_STATE_DIR"
mkdir "$OVNHA_STATE_DIR/ovndb" "$OVNHA_STATE_DIR/.bin"
printf '#!/bin/sh\necho node1\n' >"$OVNHA_STATE_DIR/.bin/crm_node"
chmod +x "$OVNHA_STATE_DIR/.bin/crm_node"
PATH=$OVNHA_STATE_DIR/.bin:$PATH

run() { # ARGUMENT...: prints the last message and the exit code
	local code=0 text
	text=$("$AGENT" "$@" 2>&1) || code=$?
	echo "${text##*$'\n'}, $code"
}

as_fencer() { # NAME=VALUE...
	printf '%s\n' pcmk_off_retries=1 "$@" | run
}

says() { # DESCRIPTION TEXT PATTERN
	# shellcheck disable=SC2053 # a pattern
	is "$1" "$([[ $2 == $3 ]] && echo "$3" || echo "$2")" "$3"
}

# Without a valid neighbor, the agent sends nothing to the network.
waits() { # DESCRIPTION STATE STEPS [ACTION]
	local text seconds
	text=$(as_fencer "action=${4-off}" nodename=node2 neighbors=ROUTER step=1)
	says "$1" "$text" "this node $2, so it has waited * s; the next fencing level follows, 1"
	seconds=${text#*waited }
	ok "$1: it waits for at least $3 steps" test "${seconds%% *}" -ge "$3"
}

ok "the metadata is XML" xmllint --noout <("$AGENT" -o metadata)
is "it offers no reboot" "$(echo action=metadata | "$AGENT" | xmllint --xpath 'count(//action[@name="reboot"])' -)" 0
is "valid options pass" "$(as_fencer action=validate-all nodename=node1 neighbors=192.0.2.254,2001:db8::1 step=20s)" ", 0"
says "the neighbors are required" "$(as_fencer action=monitor)" "neighbors is not set; *, 1"
says "a placeholder is refused" "$(run -o monitor --neighbors=ROUTER)" "the neighbor 'ROUTER' is not an IP address; *, 1"
says "so are five neighbors" "$(run -o validate-all --neighbors=::2,::3,::4,::5,::6)" "too many neighbors at '::6'; *, 1"
for step in 0 601 -1 soon ''; do
	says "the step '$step' is refused" "$(as_fencer action=validate-all neighbors=192.0.2.254 "step=$step")" "invalid step '$step'; *, 1"
done
says "an unknown option is refused" "$(run --neighbours=192.0.2.254)" "invalid argument '--neighbours'; *, 1"
says "so is the status" "$(as_fencer action=status nodename=node2 neighbors=192.0.2.254)" "cannot perform 'status'; *, 1"
says "an own address is no neighbor" "$(run -o monitor --neighbors=127.0.0.1)" "no neighbor answers, not even 127.0.0.1; *, 1"

waits "a node without an instance" "cannot serve" 5
echo '{"format": 1}' >"$OVNHA_STATE_DIR/ovndb/standing.json"
echo '{"format": 1, "role": "backup", "promoted": "node2"}' >"$OVNHA_STATE_DIR/ovndb/memory.json"
waits "a replica" "can be promoted" 1
waits "a remapped action" "can be promoted" 1 metadata

finish
