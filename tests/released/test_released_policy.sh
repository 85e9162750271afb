#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The present library makes the same plans for the policy cases of each release.  The cases are read
# by that release's runner, compiled with that release's headers.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

released=$OVNHA_SRCDIR/tests/released

# Cases whose plan was wrong in the latest release, each with the reason.  They are taken from
# tests/policy instead.
corrected=()

# A later release has a case of the same name only if it corrected the plan.
latest() { # NAME
	local directory path=$released/policy/$1
	for directory in "$released"/[0-9]*; do
		if [[ -e $directory/policy/$1 ]]; then path=$directory/policy/$1; fi
	done
	if [[ " ${corrected[*]} " == *" $1 "* ]]; then path=$OVNHA_SRCDIR/tests/policy/$1; fi
	echo "$path"
}

check() { # VERSION RUNNER CASE...
	local path output
	local -a cases
	mapfile -t cases < <(for path in "${@:3}"; do latest "${path##*/}"; done | sort -u)
	if output=$("$OVNHA_BUILDDIR/tests/released/$2" "${cases[@]}" 2>&1) &&
		[[ $output == *$'\nok '* && $'\n'$output != *$'\nnot ok '* ]]; then
		pass "$1: the plans of ${#cases[@]} files are the same"
	else
		fail "$1: the plans of ${#cases[@]} files are the same" "$(grep -v '^ok ' <<<"$output")"
	fi
}

check 0.1.0 plans "$released"/policy/*.case
check 0.2.0 plans-0.2.0 "$released"/{.,0.2.0}/policy/*.case

finish
