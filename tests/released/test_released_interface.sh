#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Each parameter, command, option, exit code, key of JSON, metric and attribute of the last
# release is there, and is what it was.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
export LC_ALL=C

python3 "$OVNHA_SRCDIR/tests/released/interface.py" "$OVNHA_BUILDDIR/agent/ovndb-servers" \
	"$OVNHA_BUILDDIR/cli/ovnha" "$OVNHA_BUILDDIR/agent/ovnha-helper" \
	"$OVNHA_BUILDDIR/tests/released/overview" "$OVNHA_SRCDIR" >"$work/printed" ||
	bail_out "they do not answer"
sort -u "$work/printed" >"$work/present"
grep -v '^#' "$OVNHA_SRCDIR/tests/released/1.4.0/interface" |
	grep -vxFf "$OVNHA_SRCDIR/tests/released/1.4.0/retired" | sort -u >"$work/released"
while read -r kind; do
	is "each $kind is there" \
		"$(comm -23 <(grep "^$kind" "$work/released") "$work/present")" ""
done < <(cut -d' ' -f1 "$work/released" | uniq)

finish
