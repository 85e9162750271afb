#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_mutation_runner - run counts only a failure of the test as a kill, in a tree with one small program.

set -euo pipefail
# shellcheck source=tests/lib/tap.sh
. "${OVNHA_SRCDIR:?}/tests/lib/tap.sh"

command -v python3 >/dev/null || skip_all "there is no python3"
unset MAKEFLAGS MFLAGS MAKELEVEL
work=$(mktemp -d)
on_exit rm -rf "$work"
cd "$work"
readonly BUILD=_build/mutation/tree/_build/debug
mkdir -p doc tests/lib tests/mutation "$BUILD/tests"
cp "$OVNHA_SRCDIR/tests/lib/run-cmocka" tests/lib
echo '**No [write](page.md) is lost.**' >doc/guarantees.md
: >tests/mutation/limits
printf '%s\n' '#!/bin/sh' 'echo 1..1' 'echo ok 1' ': unused' >program
cp program original
cat >"$BUILD/Makefile" <<'END'
all test-tools print-test-environment: ; @:
print-tests: ; @echo tests/test_program tests/test_failing tests/test_skipping
tests/test_program: ../../program ; sh -n $< && install $< $@
tests/test_failing: ../../program ; sed 's/ok 1/not ok 1/' $< >$@ && chmod +x $@
tests/test_skipping: ../../program ; sed 's/ok 1/ok 1 \\# SKIP/' $< >$@ && chmod +x $@
END

mutation() { # NAME OLD NEW [TEST [GUARANTEE]]
	printf '%s\n' "mutation: $1" "guarantee: ${5-no write is lost}" "test: ${4-tests/test_program}" "file: program" "-$2" "+$3"
}

{
	mutation fails 'echo   ok' 'echo not ok'
	mutation crashes 'echo ok 1' 'kill -KILL $$'
	mutation survives unused other
	mutation does-not-compile unused '; fi'
	mutation hangs ': unused' 'exec tail -f /dev/null'
	mutation gone absent other
	mutation ambiguous echo :
	mutation failed-before unused other tests/test_failing
	mutation skipped 'echo 1..1' 'exit 1' tests/test_skipping
	mutation unknown-test 'echo ok' 'echo not ok' tests/test_other
	mutation unknown-guarantee 'echo ok' 'echo not ok' tests/test_program 'no read is lost'
} >tests/mutation/all.mutations

run() { # ARGUMENT...
	python3 "$OVNHA_SRCDIR/tests/mutation/run" --source "$work" "$@"
}

# shellcheck disable=SC2317 # called by ok
fails_with() { # TEXT ARGUMENT...
	local output
	if output=$(run "${@:2}"); then return 1; fi
	[[ $output == *"$1"* ]] || { echo "$output" && return 1; }
}

ok "a failed check and a crash are kills" run all/fails 'all/cr*'
ok "a survivor fails the run" fails_with "it survived" all/fails all/survives
ok "a compile error is no kill" fails_with "make failed" all/does-not-compile
ok "a test that hangs is no kill" fails_with "did not end" --limit 2 all/hangs
ok "a mutation must apply" fails_with "occurs 0 times" all/gone
ok "... in one place" fails_with "occurs 2 times" all/ambiguous
ok "its test must pass without it" fails_with "does not pass without it" all/failed-before
ok "... and not be skipped" fails_with "no check ran" all/skipped
ok "a pattern must match" fails_with "no mutation matches" all/fails other
ok "the source tree is unchanged" cmp program original
ok "... and so is the copy" cmp _build/mutation/tree/program original
is "--check finds those that do not fit the tree" "$(run --check "$BUILD" | sed -n 's/^not ok .*all.\(.*\) applies/\1/p' | xargs)" \
	"gone ambiguous unknown-test unknown-guarantee"

check_fails_with() { # DESCRIPTION TEXT
	ok "$1" fails_with "$2" --check "$BUILD" all/fails
}

ok "--check passes if each statement is quoted" run --check "$BUILD" all/fails
printf '%s\n' '<!-- A comment -->' '# A heading' '' '**No [write](page.md) is lost.**' '' 'A long' 'paragraph.' '' \
	'* First item.' '* Second' '  item.' '' '| Head |' '| --- |' '| First row |' '| Second row |' >doc/guarantees.md
is "--check names each statement that no mutation quotes" \
	"$(run --check "$BUILD" all/fails | sed -n 's/^# no mutation quotes //p' | paste -sd ' ')" \
	"'a long paragraph.' 'first item.' 'second item.' '| first row |' '| second row |'"
check_fails_with "... and fails" "not ok 2 - each statement"
printf '%s => a limit\n' 'long paragraph' {First,Second}\ {item,row} | tee limits >tests/mutation/limits
ok "a listed limit needs no mutation" run --check "$BUILD" all/fails
{ cat limits && echo 'No write => a limit'; } >tests/mutation/limits
check_fails_with "a limit must have no mutation" "is covered already"
{ cat limits && echo 'Third row => a limit'; } >tests/mutation/limits
check_fails_with "... must be in the document" "exactly one statement"
{ cat limits && echo 'Third row'; } >tests/mutation/limits
check_fails_with "... and must have a reason" "expected 'QUOTATION => REASON'"
cp limits tests/mutation/limits
printf '\nAfter a reboot, no write is lost.\n' >>doc/guarantees.md
check_fails_with "a quotation does not cover a second statement" "no mutation quotes 'after a reboot"
finish
