#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The CPU time of doctor and status grows with the CIB, and no faster.  The daemon reads the CIB with the same code.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
export LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work OVNHA_DURABLE_DIR=$work LC_ALL=C

readonly SMALL=150 LARGE=1500 MAX_FACTOR=20

for n in $SMALL $LARGE; do
	mkdir "$work/$n"
	"$OVNHA_SRCDIR/tests/lib/large-cib" "$OVNHA_SRCDIR/tests/data/pacemaker" "$n" "$work/$n"
	printf '#!/bin/sh\ncat crm_mon.xml\n' >"$work/$n/crm_mon"
	printf '#!/bin/sh\ncat cib.xml\n' >"$work/$n/cibadmin"
	printf '#!/bin/sh\nexit 1\n' | tee "$work/$n"/{crm_node,crmadmin,crm_simulate} >"$work/$n/corosync-cmapctl"
	chmod +x "$work/$n"/{crm_mon,cibadmin,crm_node,crmadmin,crm_simulate,corosync-cmapctl}
done

cpu_ms() ( # N ARGUMENT...
	local TIMEFORMAT=%3U times
	cd "$work/$1"
	times=$({ time PATH=$PWD:$PATH "$OVNHA_BUILDDIR/cli/ovnha" "${@:2}" >out 2>&1; } 2>&1) || true
	echo $((10#${times/./}))
)

is_linear() { # TEXT ARGUMENT...
	local small large
	small=$(cpu_ms $SMALL "${@:2}") large=$(cpu_ms $LARGE "${@:2}")
	diag "${*:2}: $small ms, and $large ms"
	ok "${*:2}: the result is right" grep -F "$1" "$work/$LARGE/out"
	ok "${*:2}: ten times the nodes take at most $MAX_FACTOR times as long" test "$large" -le $((MAX_FACTOR * (small + 10)))
}

is_linear "No problems found" doctor --cib cib.xml
is_linear "OK: ovndb is active on node3, 2 of 2 replicas in sync" status
finish
