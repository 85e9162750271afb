# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# ovn.sh - what the tests of OVN upgrades share.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

# shellcheck source=tests/cluster/lib.sh
. "${BASH_SOURCE[0]%/*}/../cluster/lib.sh"

ovnha() { # HOST ARGUMENT...
	on "$1" "$PREFIX/sbin/ovnha" "${@:2}" </dev/null
}

schema_on() { # HOST: the version of its Northbound file
	on "$1" ovsdb-tool db-version /var/lib/ovn/ovnnb_db.db
}

all_have_schema() { # VERSION
	local host
	for host in $(hosts); do answers "$1" schema_on "$host" || return; done
}

# Prints its number, which each promotion increases.  The CIB gets it seconds after the promotion.
generation() {
	await_settled >&2 || return
	on "$(observer)" crm_attribute -t crm_config -n "ovnha-$RESOURCE-record" -G -q |
		sed 's/.*"counter": *\([0-9]*\).*/\1/'
}

# After stop_writer.
every_row_is_everywhere() {
	local host
	local -a copies=()
	for host in $(hosts); do
		names_on "$host" >"$scratch/names.$host" || return
		copies+=("$scratch/names.$host")
	done
	"$HISTORY" check "$acks" -- "${copies[@]}"
}

# Stops the writer.
is_upgraded() { # DESCRIPTION VERSION GENERATION-BEFORE
	ok "[outage] $1: writes are acknowledged" writer_goes_on
	stop_writer
	all_is_well "$1"
	ok "$1: all nodes have schema $2" all_have_schema "$2"
	is "$1: there was one promotion" "$(generation)" $(($3 + 1))
	ok_within "$LIMIT" "[data-loss] $1: every acknowledged row is on all nodes" every_row_is_everywhere
	follow_until_well upgrade upgrade-status
	diag "$1: $("$HISTORY" count "$acks") rows acknowledged; the longest pause: $("$HISTORY" pause "$acks" | cut -d' ' -f1) ms"
}
