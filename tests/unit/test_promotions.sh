#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The command driver accepts a failed promotion only if Pacemaker's log shows that its node had lost a majority.

# shellcheck disable=SC2317 # is_accepted is called by ok and refused

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

command -v python3 >/dev/null || skip_all "there is no python3"
work=$(mktemp -d)
on_exit rm -rf "$work"

log() { # PROGRAM TEXT
	printf 'Jan 04 19:52:29.164 node1 %s [119] (function) \tnotice: %s\n' "$@"
}

log_event() { # EVENT NODE
	case $1 in
	lost | member) log pacemaker-controld "Node $2 state is now $1 | nodeid=3" ;;
	claimed) log 'ovndb-servers(ovndb)' "Node $2 state is now lost | nodeid=3" ;;
	promoted) log pacemaker-controld "Result of promote operation for ovndb on node1: OK | rc=0" ;;
	failure) log pacemaker-controld "Result of promote operation for ovndb on node1: error (quorum was lost) | rc=1" ;;
	esac
}

is_accepted() { # N-FAILURES EVENT[:NODE]...
	local event
	for event in "${@:2}"; do log_event "${event%:*}" "${event#*:}"; done >"$work/log"
	python3 -IS "$OVNHA_SRCDIR/tests/cluster/commands/promotions" "$work/log" "$1" node1 node2 node3
}

ok "two of three nodes are lost" is_accepted 1 lost:node2 lost:node3 failure member:node3 promoted
refused "the exit reason is no evidence" is_accepted 1 failure
refused "neither is the daemon's log" is_accepted 1 lost:node2 claimed:node3 failure
refused "one node counts once" is_accepted 1 lost:node3 lost:node3 failure
refused "a removed node does not count" is_accepted 1 lost:node4 lost:node3 failure
refused "a node has returned" is_accepted 1 lost:node2 lost:node3 member:node3 failure
refused "the majority is lost after the failure" is_accepted 1 lost:node2 failure lost:node3
refused "a later failure hides an earlier one" is_accepted 2 lost:node2 failure lost:node3 failure
refused "the log has no failure" is_accepted 1 lost:node2 lost:node3 promoted
finish
