#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_tap.sh - what tests/lib/tap.sh makes of a yes, a no, and of nobody who answers.

set -euo pipefail
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

directory=$(mktemp -d)
on_exit rm -rf "$directory"

# What a test of this one line says, without remarks, in one line itself.
verdict() { # LINE
	local said
	rm -f "$directory/asked"
	said=$(TAP_PATIENCE=0 one_line_test "$1") || true
	grep -v '^#' <<<"$said" | xargs
}

# The same with time for a second question.
patient_verdict() { # LINE
	local said
	rm -f "$directory/asked"
	said=$(TAP_PATIENCE=60 one_line_test "$1") || true
	grep -v '^#' <<<"$said" | xargs
}

one_line_test() { # LINE
	bash -euo pipefail -c '
		. "$OVNHA_SRCDIR/tests/lib/tap.sh"
		exits() { return "$1"; }
		silent() { return "$UNANSWERED"; }
		# Nobody answers at first; then the exit code is CODE.
		late() { # CODE
			if [[ -e $0/asked ]]; then echo answer; return "$1"; fi
			: >"$0/asked"
			silent
		}
		only_once() { [[ ! -e $0/asked ]] && : >"$0/asked" && "$@"; } # [COMMAND...]
		'"$1"'
		finish' "$directory" 2>&1
}

is "ok: yes" "$(verdict 'ok x exits 0')" "ok 1 - x 1..1"
is "ok: no" "$(verdict 'ok x exits 1')" "not ok 1 - x 1..1"
is "ok: nobody answers" "$(verdict 'ok x silent')" "not ok 1 - x 1..1"
is "ok: a late yes" "$(patient_verdict 'ok x late 0')" "ok 1 - x 1..1"
is "ok: a late no" "$(patient_verdict 'ok x late 1')" "not ok 1 - x 1..1"

is "refused: yes" "$(verdict 'refused x exits 0')" "not ok 1 - x 1..1"
is "refused: no" "$(verdict 'refused x exits 1')" "ok 1 - x 1..1"
is "refused: nobody answers" "$(verdict 'refused x silent')" "not ok 1 - x 1..1"
is "refused: a late yes" "$(patient_verdict 'refused x late 0')" "not ok 1 - x 1..1"
is "refused: a late no" "$(patient_verdict 'refused x late 1')" "ok 1 - x 1..1"
is "refused: there is no such command" "$(verdict 'refused x no-such-command')" "not ok 1 - x 1..1"

is "prints: that" "$(verdict 'prints x "a b" echo a b')" "ok 1 - x 1..1"
is "prints: something else" "$(verdict 'prints x a echo b')" "not ok 1 - x 1..1"
is "prints: nothing, for nobody answers" "$(verdict 'prints x "" silent')" "not ok 1 - x 1..1"
is "prints: nothing, and fails" "$(verdict 'prints x "" exits 1')" "not ok 1 - x 1..1"
is "prints: late" "$(patient_verdict 'prints x answer late 0')" "ok 1 - x 1..1"

is "not: yes" "$(verdict 'ok x not exits 0')" "not ok 1 - x 1..1"
is "not: no" "$(verdict 'ok x not exits 1')" "ok 1 - x 1..1"
is "not: nobody answers" "$(verdict 'ok x not silent; refused y not silent')" "not ok 1 - x not ok 2 - y 1..2"

is "answers: that" "$(verdict 'ok x answers "a*" echo a b')" "ok 1 - x 1..1"
is "answers: something else" "$(verdict 'refused x answers a echo a b')" "ok 1 - x 1..1"
is "answers: nobody does" "$(verdict 'refused x answers a silent; ok y not answers a silent')" \
	"not ok 1 - x not ok 2 - y 1..2"

is "ok_within: nobody answers, then yes" "$(verdict 'ok_within 60 x late 0')" "ok 1 - x 1..1"
is "ok_within: nobody answers" "$(verdict 'ok_within 0 x silent')" "not ok 1 - x 1..1"
is "wait_for: what it waited for was never answered" \
	"$(verdict 'refused x wait_for 0 silent; refused y wait_for 0 exits 2')" "not ok 1 - x ok 2 - y 1..2"
is "wait_closely: a late yes, and none" \
	"$(verdict 'ok x wait_closely 60 late 0; ok y wait_closely 0 exits 1')" "ok 1 - x not ok 2 - y 1..2"

is "holds_for: yes, and no" "$(verdict 'ok x holds_for 0 exits 0; refused y holds_for 60 exits 1')" "ok 1 - x ok 2 - y 1..2"
is "holds_for: yes only at first" "$(verdict 'refused x holds_for 60 only_once')" "ok 1 - x 1..1"
is "holds_for: a slow look is not the last one" "$(verdict 'refused x holds_for 1 only_once sleep 1.1')" "ok 1 - x 1..1"
is "holds_for: it looks as often as it is told, even when the time has passed" \
	"$(verdict 'ok x holds_for --looks 3 --pause 0 0 exits 0; refused y holds_for --looks 2 --pause 0 0 only_once')" \
	"ok 1 - x ok 2 - y 1..2"
is "holds_for: nobody answers" "$(verdict 'ok x holds_for 0 silent; refused y holds_for 0 silent')" \
	"not ok 1 - x not ok 2 - y 1..2"
is "holds_for: a late yes" "$(patient_verdict 'ok x holds_for 0 late 0')" "ok 1 - x 1..1"
finish
