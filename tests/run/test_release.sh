#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_release - tests/run/release with stand-in suites: interruptions, fixes, and what the summary claims.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

set -euo pipefail
# shellcheck source=tests/lib/tap.sh
. "${OVNHA_SRCDIR:?}/tests/lib/tap.sh"

command -v git >/dev/null || skip_all "git is not installed"
WORK=$(mktemp -d)
on_exit rm -rf "$WORK"
on_exit kill_jobs
cd "$WORK"
mkdir clone hooks places
export WORK OVNHA_SANDBOX_DIR=$WORK/places TMPDIR=$WORK/places

# Each suite has a build and two tests.  They pass, unless a file of that name in hooks/ does something else.
cat >clone/bootstrap <<'SH'
#!/bin/bash
trap 'exit 143' TERM
[[ $1 == --release-suite ]] || exec echo "versions: 1.0"
echo "$2" >>"$WORK/built"
[[ ! -e $WORK/hooks/$2 ]] || bash "$WORK/hooks/$2" || exit
printf 'group\t1\n' >plan
for test in "$2"1 "$2"2; do printf 'test\t%s\texec bash clone/test %s\n' "$test" "$test"; done >>plan
rm -f "records/$2/times"
"$OVNHA_SRCDIR/tests/run/run" --resume "records/$2" <plan
SH
cat >clone/test <<'SH'
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
echo "$1" >>ran
[[ ! -e hooks/$1 ]] || . "hooks/$1"
pass "$1"
finish
SH
chmod +x clone/bootstrap
git -C clone init --quiet

commit() { # sets $commit, and $before to the last one
	echo "${commit-}" >>clone/product
	git -C clone add .
	git -C clone -c user.name=test -c user.email=test@example.org commit --quiet --message test
	before=${commit-} commit=$(git -C clone rev-parse HEAD | cut -c-8)
}

start() { # [OPTION...]
	: >ran
	: >built
	env --default-signal=INT "$OVNHA_SRCDIR/tests/run/release" --advisory z "$@" clone records a b >output 2>&1 &
	release=$!
}

await_end() {
	code=0
	wait "$release" 2>/dev/null || code=$?
	rm -f hooks/*
}

check() { # [OPTION...]
	start "$@"
	await_end
}

ends() { # DESCRIPTION EXIT-CODE TESTS-THAT-RAN [LINE-OF-THE-SUMMARY...]
	local line
	is "$1" "$code: $(xargs <ran)" "$2: $3"
	# In a description, "#" would begin a directive.
	for line in "${@:4}"; do ok "$1: the summary says '${line% #*}'" answers "*"$'\n'"$line*" tr -s ' ' <records/summary; done
}

# --- interruptions ------------------------------------------------------------------------------

# The test a2 waits, with a detached process and a temporary file.
start_and_hold() { # [FIRST-COMMAND]
	commit
	rm -f held cleaned
	echo "${1-}" >hooks/a2
	cat >>hooks/a2 <<-'SH'
		trap 'fail "because of the interruption"; exit 143' TERM
		on_exit touch cleaned
		mktemp >/dev/null
		setsid tail -f /dev/null >/dev/null 2>&1 &
		echo "$PPID $$ $!" >held.new
		mv held.new held
		wait
	SH
	start
	wait_for 60 test -e held || bail_out "the stand-in test does not start: $(<output)"
	read -r runner test detached <held
}

# The runner dies first, because the end of `release` would tell it to clean up.
lose_power() {
	kill -STOP "$release"
	kill -KILL "$runner" "$release"
	await_end
}

has_ended() { # PID
	[[ $(ps -o state= -p "$1") != [!Z]* ]]
}

nothing_is_left() {
	has_ended "$runner" && has_ended "$test" && has_ended "$detached" && test -e cleaned && answers "" ls places
}

for signal in INT TERM; do
	start_and_hold
	kill -"$signal" "$release"
	await_end
	ends "SIG$signal" $((128 + $(kill -l "$signal"))) "a1 a2" "a 2 1 0 0 0 1 1" "a: NOT RUN: a2" "b: NOT RUN" \
		"INCOMPLETE at $commit"
	ok "SIG$signal: nothing is left" nothing_is_left
done
check
ends "the next run continues" 0 "a2 b1 b2 z1 z2" "versions: 1.0" "a 2 2 0 0 0 0 2" "PASSED: every test ran at $commit"
check
ends "a further run repeats nothing" 0 "" "PASSED: every test ran at $commit"
is "... and builds nothing" "$(<built)" ""

start_and_hold 'echo "not ok 1 - known # TODO"; printf "not ok 2 - an incomplete line"'
kill -KILL "$release"
await_end
ok_within 60 "SIGKILL: the suite ends, and nothing is left" nothing_is_left
refused "SIGKILL: the summary of the earlier commit is gone" test -e records/summary
refused "neither a known fault nor an incomplete line is on record as a failure" grep '"failed": [^0]' records/journal

# As in a power loss, nothing can clean up, and the journal ends within a line.
start_and_hold
lose_power
printf '\n{"kind": "result", "comm' >>records/journal
refused "SIGKILL for the runner too: its test remains" has_ended "$test"
check
ends "the next run continues" 0 "a2 b1 b2 z1 z2" "PASSED: every test ran at $commit"
ok "... and has cleaned up" nothing_is_left

start_and_hold 'fail "before the interruption"'
kill -TERM "$release"
await_end
ends "a failure before an interruption counts" 143 "a1 a2" "a: FAILED: a2" "FAILED at $commit"
check
ends "... also after the next run" 1 "a2 b1 b2 z1 z2" "a: FAILED, and passed on a retry: a2" "FAILED at $commit"
ok "... which keeps the log" grep "before the interruption" records/a/a2.first-try.tap

start_and_hold 'fail "before the power loss"'
ok_within 60 "a failure is on record while its test runs" grep "$commit.*\"failed\": 1" records/journal
lose_power
check
ends "... and counts after a power loss" 1 "a2 b1 b2 z1 z2" "a: FAILED, and passed on a retry: a2"

# --- failures -----------------------------------------------------------------------------------

commit
echo 'exit 3' >hooks/a
echo 'fail "on purpose"' >hooks/b1
echo 'skip_all "no cgroup"' >hooks/b2
check
ends "it goes on after a failed build and a failed test" 1 "b1 b2 z1 z2" "a: FAILED: it broke off with exit code 3" \
	"b: FAILED: b1" "b: FAILED: b2 was skipped" "FAILED at $commit"
check
ends "a later pass at the same commit is a retry" 1 "a1 a2 b1 b2" "b 2 1 0 0 1 0 1" \
	"b: FAILED, and passed on a retry: b1" "FAILED at $commit"

# --- fixes --------------------------------------------------------------------------------------

commit
check --affected a/a2
ends "a fix repeats what it affects, and what has failed" 0 "a2 b1" "repeated after the fixes up to $commit: a/a2" \
	"a 2 1 1 0 0 0 2" "a: passed at $before, and not repeated: 1 of its tests" "b: failure on record at $before: b1" \
	"PASSED IN PARTS: 2 of the tests passed only before the fixes, and the others at $commit"
echo 'fail "on purpose"' >hooks/z1
check
ends "without the option, the others run too; an advisory suite may fail" 0 "a1 b2 z1 z2" "z (advisory): FAILED: z1" \
	"PASSED: every test ran at $commit"

commit
echo 'exit 1' >hooks/b
check --affected b/b1
commit
echo 'mktemp >/dev/null' >hooks/a1
check --affected a/a1
ends "a second fix also repeats what the first one has not" 1 "a1 b1" "a: FAILED: left behind on this machine"
check --affected a/a1
ends "a further run does not hide what was left behind" 1 "" "a: FAILED: an earlier run at this commit left something"

# The first commit's passes must not outlast the second, whose check is interrupted.
commit
echo 'fail "it hangs # TODO a race"; tap_failed=0' >hooks/a1
check
ends "a known fault is listed" 0 "a1 a2 b1 b2 z1 z2" "a: KNOWN FAULT in a1: it hangs # TODO a race"
start_and_hold
kill -TERM "$release"
await_end
commit
check --affected b/b1
ends "a commit that was checked without --affected affects everything" 0 "a2 b1 b2 z1 z2" "b 2 2 0 0 0 0 2"

# --- uncommitted changes ------------------------------------------------------------------------

for file in product new; do
	echo edited >>"clone/$file"
	check
	ends "an uncommitted file '$file' is refused" 1 ""
	ok "... and named" grep " $file\$" output
	refused "... and there is no summary" test -e records/summary
	commit
done

echo 'echo edited >>clone/product; git -C clone checkout --quiet product' >hooks/a2
check
ends "an edit during a test ends the check, even if it is undone" 1 "a1 a2" "a: NOT RUN: a2" "INCOMPLETE at $commit"
ok "... and it says why" grep "^release: the clone has changed" output
echo 'echo edited >>clone/product' >hooks/a
check
ends "so does an edit during a build" 1 "" "INCOMPLETE at $commit"
finish
