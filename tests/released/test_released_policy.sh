#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The present library makes the same plans for the policy cases of each release.  The cases are read
# by that release's runner, compiled with that release's headers.  The wording of a reason may
# change, but only as the file `reworded` lists it; everything else must be identical.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

released=$OVNHA_SRCDIR/tests/released
work=$(mktemp -d)
on_exit rm -rf "$work"

# Cases whose plan was wrong in the latest release, each with the reason.  They are taken from
# tests/policy instead.
corrected=()

# A later release has a case of the same name only if it corrected or extended that case.
latest() { # NAME
	local directory path=$released/policy/$1
	for directory in "$released"/[0-9]*; do
		if [[ -e $directory/policy/$1 ]]; then path=$directory/policy/$1; fi
	done
	if [[ " ${corrected[*]} " == *" $1 "* ]]; then path=$OVNHA_SRCDIR/tests/policy/$1; fi
	echo "$path"
}

# Only the text of a reason is replaced: not its key, a score's value, a step, an outcome or a fact.
reword() { # CASE
	awk -F'|' '
		function replace(text, from, to,    at, done) {
			while ((at = index(text, from)) > 0) {
				done = done substr(text, 1, at - 1) to
				text = substr(text, at + length(from))
			}
			return done text
		}
		NR == FNR {
			if (NF == 2 && !/^#/) { old[++n] = $1; new[n] = $2 }
			next
		}
		match($0, /^(reason:|score: [^,]*,) /) {
			text = substr($0, RLENGTH + 1)
			for (i = 1; i <= n; i++) text = replace(text, old[i], new[i])
			$0 = substr($0, 1, RLENGTH) text
		}
		{ print }' "$released/reworded" "$1"
}

plans_match() { # RUNNER CASE...: prints the differences
	local path output status=0
	local -a copies
	for path in "${@:2}"; do
		copies+=("$work/${path##*/}")
		reword "$path" >"$work/${path##*/}" || return 1
	done
	output=$("$OVNHA_BUILDDIR/tests/released/$1" "${copies[@]}" 2>&1) || status=1
	grep -v '^ok ' <<<"$output"
	[[ $status == 0 && $'\n'$output == *$'\nok '* && $'\n'$output != *$'\nnot ok '* ]]
}

check() { # VERSION RUNNER CASE...
	local path output
	local -a cases
	mapfile -t cases < <(for path in "${@:3}"; do latest "${path##*/}"; done | sort -u)
	if output=$(plans_match "$2" "${cases[@]}"); then
		pass "$1: the plans of ${#cases[@]} files are the same"
	else
		fail "$1: the plans of ${#cases[@]} files are the same" "$output"
	fi
}

detects() { # DESCRIPTION SED-SCRIPT: a released case that was changed in this way must not match
	local output
	mkdir -p "$work/changed"
	sed "$2" "$released/policy/copy-mixed.case" >"$work/changed/copy-mixed.case"
	if ! output=$(plans_match plans "$work/changed/copy-mixed.case") &&
		[[ $output == *"expected (-), but the code says (+)"* ]]; then
		pass "$1 is detected"
	else
		fail "$1 is detected" "$output"
	fi
}

check 0.1.0 plans "$released"/policy/*.case
check 0.2.0 plans-0.2.0 "$released"/{.,0.2.0}/policy/*.case
check 0.3.0 plans-0.2.0 "$released"/0.3.0/policy/*.case # its headers and runner did not change
check 0.4.0 plans-0.2.0 "$released"/0.4.0/policy/*.case
check 0.5.0 plans-0.2.0 "$released"/0.5.0/policy/*.case
check 1.0.0 plans-0.2.0 "$released"/1.0.0/policy/*.case
check 1.3.0 plans-0.2.0 "$released"/1.3.0/policy/*.case

detects "a different step" 's/^  close-clients nb/  close-clients sb/'
detects "a different outcome" 's/^outcome: failed-promoted/outcome: failed/'
detects "a different score" 's/^score: -INFINITY,/score: 5,/'
detects "a different reason" '/^reason:/s/nb active, sb backup/nb backup, sb active/'
detects "a different reason for a score" '/^score:/s/,.*/, is stopped/'
detects "an additional reason" '/^reason:/d'
detects "a missing reason" '/^outcome: success/a reason: nb active'

finish
