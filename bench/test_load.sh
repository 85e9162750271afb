#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_load - bench/load counts exactly the transactions that a real server commits, and notices a
# lost connection.

# shellcheck disable=SC2317,SC2329 # functions are called by ok

set -euo pipefail

SOURCE=${OVNHA_SRCDIR:-${BASH_SOURCE[0]%/bench/*}}
# shellcheck source=tests/lib/tap.sh
. "$SOURCE/tests/lib/tap.sh"
load=${OVNHA_BUILDDIR:?}/bench/load
schema=/usr/share/ovn/ovn-nb.ovsschema

PATH=$PATH:/usr/sbin
[[ -r $schema ]] || skip_all "OVN is not installed"

work=$(mktemp -d)
on_exit rm -rf "$work"

control() { ovs-appctl -T 30 -t "$work/ctl" "$@"; }

rows() {
	ovsdb-client -f csv --no-headings dump "tcp:127.0.0.1:$port" OVN_Northbound DHCP_Options _uuid cidr |
		grep -c 10.0.0.0
}

fails_with() { # CODE TEXT ARGUMENT...
	local output code=0
	output=$("$load" "${@:3}" 2>&1) || code=$?
	[[ $code == "$1" && $output == *"$2"* ]] || { echo "exit code $code: $output"; return 1; }
}

start_idle() {
	rm -f "$work/idle"
	"$load" idle 20 127.0.0.1 "$port" >"$work/idle" &
	idle=$!
	wait_for 60 test -s "$work/idle"
}

ovsdb-tool create "$work/nb.db" $schema
ovsdb-server --no-chdir --unixctl="$work/ctl" --log-file="$work/log" -vconsole:off -vsyslog:off \
	--remote=ptcp:0:127.0.0.1 "$work/nb.db" &
on_exit kill $!
wait_for 60 grep -q 'listening on port' "$work/log"
port=$(sed -n 's/.*listening on port //p' "$work/log")

"$load" write 4 127.0.0.1 "$port" 1 >"$work/metrics"
is "every row is counted once" "$(sed -n 's/^committed //p' "$work/metrics")" "$(rows)"
ok "no transaction failed" grep -qx 'errors 0' "$work/metrics"

"$load" watch 3 127.0.0.1 "$port" >"$work/watch" &
watch=$!
wait_for 60 test -s "$work/watch"
before=$(rows)
"$load" -m -r 5 write 2 127.0.0.1 "$port" 1 >"$work/metrics"
is "a transaction can have several rows" $((5 * $(sed -n 's/^committed //p' "$work/metrics"))) $(($(rows) - before))
kill -TERM $watch
wait $watch
ok "watchers time the updates" grep -q '^median_us [1-9]' "$work/watch"

start_idle
ok "idle clients are connected" grep -q 'sessions:20\b' <<<"$(control memory/show)"
kill -TERM $idle
code=0 && wait $idle || code=$?
is "and end normally on SIGTERM" $code 0

start_idle
control ovsdb-server/reconnect
code=0 && wait $idle || code=$?
is "a lost connection is an error" $code 1

control ovsdb-server/set-active-ovsdb-server "unix:$work/none"
control ovsdb-server/connect-active-ovsdb-server
ok "refused transactions are not counted" fails_with 1 "no transaction was committed" write 1 127.0.0.1 "$port" 1
ok "zero clients are rejected" fails_with 2 usage: write 0 127.0.0.1 "$port" 1
finish
