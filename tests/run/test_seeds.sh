#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_seeds - tests/simulation/seeds, with a made-up simulator.

set -euo pipefail
# shellcheck source=tests/lib/tap.sh
. "${OVNHA_SRCDIR:?}/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
cd "$work"
mkdir -p tests/simulation
cat >tests/simulation/test_simulation <<'SIMULATOR'
#!/bin/bash
[[ ${1:-} != --list-random ]] || exec printf '%s\n' test_any_a test_any_b
[[ "$OVNHA_TEST_ONLY $OVNHA_TEST_SEED" != "test_any_b 8" ]] || { echo "not ok 1 - nobody serves"; exit 1; }
SIMULATOR
chmod +x tests/simulation/test_simulation

seeds() { # ARGUMENT...: prints the results and the exit code
	local code=0
	OVNHA_BUILDDIR=$work "$OVNHA_SRCDIR/tests/simulation/seeds" "$@" >output || code=$?
	echo "$(grep -v '^#' output | paste -sd '|'), exit code $code"
}

kept() { # LINE...
	printf '%s\n' "$@" >list
	seeds kept list
}

is "each test takes each new seed" "$(seeds new 600 7 4)" \
	"ok 1 - test_any_a 7|ok 2 - test_any_b 7|ok 3 - test_any_a 8|not ok 4 - test_any_b 8|1..4, exit code 1"
ok "a failure names the line to keep" grep -q 'failed-seeds: test_any_b 8$' output
is "its command repeats it" "$(bash -c "$(sed -n 's/^# To repeat it: //p' output)")" "not ok 1 - nobody serves"

readonly FAILED_NEW=tests/simulation/failed-new-seeds
is "the next run begins with that seed" "$(seeds new 600 20 1)" \
	"not ok 1 - test_any_b 8|ok 2 - test_any_a 20|1..2, exit code 1"
is "it is kept once" "$(<"$FAILED_NEW")" "test_any_b 8"

new_with_known() { # LINE
	rm "$FAILED_NEW"
	echo "$1" >list
	OVNHA_TEST_KEPT_SEEDS=list seeds new 600 8 2
}
for test in test_any_b test_any_nondurable_b; do
	is "a new seed shows a known fault of $test" "$(new_with_known "$test 3 TODO nobody serves")" \
		"ok 1 - test_any_a 8|not ok 2 - test_any_b 8 # TODO nobody serves|1..2, exit code 0"
done
for line in 'test_any_a 3 TODO nobody serves' 'test_any_b 3 TODO too slow' 'test_any_b 3'; do
	is "'$line' does not excuse it" "$(new_with_known "$line")" \
		"ok 1 - test_any_a 8|not ok 2 - test_any_b 8|1..2, exit code 1"
done
rm "$FAILED_NEW"

first_seed() {
	seeds new 1 >/dev/null
	sed -n 's/^ok 1 - test_any_a //p' output
}
ok "each run has other seeds" test "$(first_seed)" -ne "$(first_seed)"

is "a kept seed" "$(kept '# why' '' 'test_any_a 8')" "ok 1 - test_any_a 8|1..1, exit code 0"
is "one that fails again" "$(kept 'test_any_b 8')" "not ok 1 - test_any_b 8|1..1, exit code 1"
is "a known fault" "$(kept 'test_any_b 8 TODO nobody serves')" \
	"not ok 1 - test_any_b 8 # TODO nobody serves|1..1, exit code 0"
is "one that passes" "$(kept 'test_any_b 9 TODO nobody serves')" \
	"ok 1 - test_any_b 9 # TODO nobody serves|1..1, exit code 1"
is "one that fails otherwise" "$(kept 'test_any_b 8 TODO too slow')" "not ok 1 - test_any_b 8|1..1, exit code 1"
for line in 'test_any_c 8' 'test_any_a' 'test_any_a x' 'test_any_a 8 TODO' 'test_any_a 8 9'; do
	ok "'$line' is refused" answers 'Bail out!*exit code 1' kept "$line"
done
ok "so is a time that is no number" answers 'Bail out! usage*' seeds new soon
finish
