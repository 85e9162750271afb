#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The daemons of all three agents get a high file limit, although Pacemaker has systemd's default.

# shellcheck disable=SC2317 # functions are called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

# What Debian's units grant, or the hard limit where that may not be raised.
if (ulimit -n 65535) 2>/dev/null; then wanted=65535; else wanted=$(ulimit -Hn); fi
((wanted >= 2048)) || skip_all "the hard limit on open files is $wanted"
ulimit -Sn 1024

has_high_limit() { # PID
	local limit
	limit=$(awk '/^Max open files/ {print $4}' "/proc/$1/limits")
	((limit >= wanted)) || { echo "the limit is $limit"; return 1; }
}

writes_beside_clients() ( # N
	local i fd
	ulimit -Sn 2048
	# shellcheck disable=SC2034 # the connections only have to stay open
	for ((i = 0; i < $1; i++)); do exec {fd}<>"/dev/tcp/$vip/6641"; done
	ovn-nbctl --timeout=30 --db="tcp:$vip:6641" ls-add crowded
)

other_agent() { # NAME ACTION [NAME=VALUE...]
	local agent=${agent%ovndb-servers}$1
	expect 1 "$2" 0 "OCF_RESOURCE_TYPE=$1" "OCF_RESOURCE_INSTANCE=$1" OCF_RESKEY_master_ip= "${@:3}"
}

expecting="a limit of 1,024"
expect 1 start 0
expect 1 promote 0
other_agent ovn-northd start
other_agent ovn-relay start "OCF_RESKEY_sb_db=tcp:$vip:6642"
ok "the Northbound server has a high limit" has_high_limit "$(pid_of 1 nb)"
ok "the Southbound server has a high limit" has_high_limit "$(pid_of 1 sb)"
ok "ovn-northd has a high limit" has_high_limit "$(northd_pid 1)"
ok "the relay has a high limit" has_high_limit "$(</run/ovn/relay-ovn-relay.pid)"
ok "[outage] a client writes beside 1,100 others" writes_beside_clients 1100
finish
