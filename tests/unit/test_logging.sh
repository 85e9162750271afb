#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# One table of message formats: each is written by the agent, and the manual explains an example of
# each, in the same order.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

header=$OVNHA_SRCDIR/libovnha/ovnha/log_line.h

# shellcheck disable=SC2016 # the document's quotes
mapfile -t examples < <(sed -n 's/^| `\([^`]*\)` |.*/\1/p' \
	"$OVNHA_SRCDIR/doc/development/log-messages.md")

# shellcheck disable=SC2317 # called by ok
fits() { # FORMAT EXAMPLE
	local glob=${1//%.8s/????????}
	glob=${glob//%s/?*}
	# shellcheck disable=SC2053 # it is a glob
	[[ $2 == ${glob//%d/+([0-9])} ]]
}

row=0
while read -r name format; do
	ok "$name is written" grep -rqw "$name" "$OVNHA_SRCDIR/agent" --include="*.c"
	ok "$name is explained" fits "$format" "${examples[row]-}"
	row=$((row + 1))
	is "$name: nobody repeats its words" \
		"$(grep -rlF "\"$format\"" "$OVNHA_SRCDIR/agent" "$OVNHA_SRCDIR/cli" --include="*.c" || true)" ""
done < <(sed -n 's/^#define \(OVNHA_LINE_[A-Z_]*\)  *"\(.*\)"$/\1 \2/p' "$header")
is "every example has a format" "${#examples[@]}" "$row"
# shellcheck disable=SC2154 # tap.sh counts
((tap_count > 60)) || fail "all formats were found"
finish
