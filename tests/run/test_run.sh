#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_run - tests/run/run with made-up tests: what counts, what is tried again, and what is not.

# shellcheck disable=SC2317 # questions are called by ok and refused

set -euo pipefail
# shellcheck source=tests/lib/tap.sh
. "${OVNHA_SRCDIR:?}/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
cd "$work"

# run_plan OPTIONS: of the plan on standard input, in which fields are separated by |.
run_plan() {
	rm -rf logs
	code=0
	tr '|' '\t' | "$OVNHA_SRCDIR/tests/run/run" "$@" logs >output 2>&1 || code=$?
}

# The last line and the exit code, and what else is said.
ends() { # DESCRIPTION PASSED FAILED [TEXT...]
	local text wanted=0
	((!$3)) || wanted=1
	is "$1" "$(tail -n 1 output), exit code $code" "$2 passed, $3 failed${skips:+, $skips skipped}, exit code $wanted"
	# In a description, "#" would begin a directive.
	for text in "${@:4}"; do ok "$1: it says '${text% #*}'" grep -F -- "$text" output; done
}

silent() { # DESCRIPTION TEXT
	ok "$1" test -z "$(grep -F -- "$2" output)"
}

# Made-up tests, as commands of a plan.
good='echo ok 1 - a; echo 1..1'
bad='echo ok 1 - a; echo not ok 2 - b; echo "# why"; echo 1..2; exit 1'
once() { # NAME: fails the first time
	printf 'if mkdir %s 2>/dev/null; then %s; else %s; fi' "$work/$1" "$bad" "$good"
}

run_plan <<PLAN
group|2
test|one|$good
real|two|$good
step|three|true
PLAN
ends "all pass" 3 0

run_plan <<PLAN
group|2
real|one|$good
real|shaky|$(once shaky)
PLAN
ends "one fails once" 2 0 "passed at the second try: shaky; the first: logs/shaky.first-try.tap"
ok "its first words are kept" grep -F "# why" logs/shaky.first-try.tap

run_plan <<PLAN
group|2
real|broken|$bad
test|pure|$(once pure)
step|step|echo because; false
PLAN
ends "one fails twice, a pure one and a step once" 2 3 "FAILED: broken" "| # why" "| because"
silent "only one of real servers is tried again" "pure: a second try"

run_plan <<PLAN
group|2
real|loser|if mkdir $work/loser; then echo "not ok 1 - [data-loss] any wording"; echo 1..1; else $good; fi
real|brain|if mkdir $work/brain; then echo "not ok 1 - [split-brain] any wording"; echo 1..1; else $good; fi
real|dirty|if mkdir $work/dirty; then echo '==1==ERROR: AddressSanitizer: heap' >&2; fi; $good
PLAN
ends "what never happens by chance" 1 3 "loser, never excused: data-loss" \
	"brain, never excused: split-brain" "dirty, never excused: sanitizer"
silent "none of it is tried again" "second try"

run_plan <<PLAN
group|2
real|silence|if mkdir $work/silence; then echo "not ok 1 - [data-loss] any wording"; echo '# nobody answered: has_all'; echo 1..1; else $good; fi
PLAN
ends "a question that nobody answered" 1 0 "passed at the second try: silence"

# Cluster tests without a cluster.  The first run fails a wait, and would then find lost data.
cat >stops <<'TEST'
. "$OVNHA_SRCDIR/tests/cluster/lib.sh"
on_exit touch "$1.cleaned"
if mkdir "$1"; then
	case $1 in
	outside) ok_within 0 "it settles" false ;;
	inside) ok "it settles" wait_for "$LIMIT" false ;;
	grave) ok_within 0 "[outage] a client writes" false ;;
	esac
	touch "$1.went-on"
	ok "[data-loss] nothing is lost" false
fi
finish
TEST
run_plan <<PLAN
group|3
real|outside|bash stops outside
real|inside|OVNHA_LIMIT=1 bash stops inside
real|grave|bash stops grave
PLAN
ends "a failed wait" 0 6 "outside, never excused: incomplete" \
	"inside, never excused: incomplete" "grave, never excused: outage"
silent "a test that stopped early is not tried again" "second try"
is "it stops there, and cleans up" "$(echo ./*.went-on ./*.cleaned)" \
	"./*.went-on ./grave.cleaned ./inside.cleaned ./outside.cleaned"

# What cluster tests say of a process table with these lines besides a daemon, pid 10.
processes() { # LINE...
	printf '%s\n' "1 0 S bash" "10 1 S ovnha-helper" "$@" |
		awk -v host=node1 -f "$OVNHA_SRCDIR/tests/cluster/processes.awk"
}

ok "processes: clean" processes "11 10 S ovnha-sync" "12 10 R ovnha-scrub" "13 10 R ovnha-helper" "14 1 Z pcs"
refused "processes: no ovnha-sync" processes
ok "processes: a supervised daemon" processes "11 10 S ovnha-sync" "20 1 S ovnha-supervise" "21 20 S ovnha-helper" "22 21 S ovnha-sync"
refused "processes: one without ovnha-sync" processes "11 10 S ovnha-sync" "20 1 S ovnha-supervise" "21 20 S ovnha-helper"
refused "processes: two" processes "11 10 S ovnha-sync" "12 10 S ovnha-sync"
refused "processes: one without a daemon" processes "11 10 S ovnha-sync" "12 1 S ovnha-sync"
refused "processes: a zombie of ours" processes "11 10 S ovnha-sync" "12 10 Z ovnha-sync <defunct>"
refused "processes: a zombie child of ours" processes "11 10 S ovnha-sync" "12 10 Z cibadmin <defunct>"

run_plan <<PLAN
group|4
real|a|$(once a)
real|b|$(once b)
real|c|$(once c)
real|d|$(once d)
PLAN
ends "too many second tries" 4 2 "more than 2 second tries" "FAILED: d"

run_plan --limit 5 <<PLAN
group|1
test|slow|for n in {1..60}; do echo ok; sleep 0.1; done; echo 1..60
PLAN
ends "a test that makes progress has no time limit" 60 0

run_plan --limit 5 <<PLAN
group|4
test|hangs|echo ok 1 - a; sleep 1000
test|breaks off|echo ok 1 - a
test|stops short|echo 1..2; echo ok 1 - a
test|bails out|echo 'Bail out! no server'; exit 1
PLAN
ends "no end, no plan, or not all of it" 3 5 "it hung, and was ended" "no plan, 1 ran" \
	"2 checks were planned, 1 ran" "Bail out! no server"

run_plan <<PLAN
group|1
test|skips|echo '1..0 # SKIP no root'
test|skips one|echo 'ok 1 - a # SKIP no root'; echo ok 2 - b; echo 1..2
PLAN
skips=2 ends "skipped" 1 0 "SKIPPED: skips: no root" "SKIPPED: skips one: no root" "[2/2]"
run_plan --need-all <<PLAN
group|1
test|skips|echo '1..0 # SKIP no root'
PLAN
skips=1 ends "skipped, and nothing may be" 0 1 "skipped"

run_plan --need-all <<PLAN
group|1
test|known|echo 'not ok 1 - a # TODO it hangs'; echo ok 2 - b; echo 1..2
PLAN
ends "a known fault" 1 0 "KNOWN FAULT: known: a # TODO it hangs"
run_plan <<PLAN
group|1
test|known|echo 'ok 1 - a # TODO it hangs'; echo 1..1
PLAN
ends "a known fault that is gone" 0 1 "a # TODO it hangs"

run_plan <<PLAN
group|1
step|compile|sleep 0.3; touch $work/compiled
group|2
test|one|test -e $work/compiled && $good
PLAN
ends "one group after the other" 2 0

# The first test makes the CPUs look idle or busy, and gives the second one time to start beside it.
beside() { # BUSY-TICKS IDLE-TICKS COMMAND
	echo "cpu 0 0 0 0 0 0 0 0" >stat
	OVNHA_TEST_PROC_STAT=$work/stat run_plan <<-PLAN
		group|1|2
		test|first|echo cpu $1 0 0 $2 0 0 0 0 >stat.new; mv stat.new stat; $3; touch ended; $good
		test|second|if [ -e ended ]; then echo after; else echo beside; fi >started; $good
	PLAN
	cat started
	rm ended started
}

is "with CPU to spare, one more starts" "$(beside 10 90 'timeout 60 sh -c "until [ -s started ]; do sleep 0.1; done"')" beside
is "without, it waits" "$(beside 90 10 'sleep 6')" after

# shellcheck disable=SC2016 # expanded by the made-up test
run_plan <<PLAN
group|1
test|litters|setsid sleep 98765 >/dev/null 2>&1 & mkdir "\$OVNHA_SANDBOX_DIR/ovnha-sandbox-x"; mktemp >/dev/null; $good
PLAN
ends "things left behind" 1 1 "sleep 98765" "ovnha-sandbox-x" "/tmp."
ok "they are removed" test -z "$(pgrep -f 'sleep 9876[5]')"

# A misspelled tag would protect nothing.
is "cluster tests use the known tags, and only those" \
	"$(grep -rhoP '\b(ok|refused|is|prints|fail|ok_within \S+) "\[\K[a-z-]+(?=\] )' \
		"$OVNHA_SRCDIR"/tests/{cluster,field,upgrade,integration} | sort -u | xargs)" \
	"data-loss incomplete outage split-brain"

finish
