# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# suites.sh - which suite runs which test.  Each plan_SUITE prints a plan for tests/run/run.
#
# The caller sets SOURCE and BUILD, and builds what the plan needs.  test_suites.sh checks that no test is lost.

# shellcheck disable=SC2034 # the caller reads the lists of suites

# The suites of check-release.  The first two are CI.
readonly SUITES=(check check-ci check-deep check-debian12 check-upgrade check-debian13 check-packages soak)
# It runs these too, but their failures do not prevent a release.
readonly ADVISORY_SUITES=(check-newest)

# The following are extended regular expressions for the whole name of a test.

# The main job on real clusters, and real servers that need neither root nor namespaces.
readonly MAIN_CLUSTER='cluster/test-(power-off|crash|switchover|synchronous|two-nodes)'
readonly MAIN_CHECKS='tests/(unit|policy|decision)/[^.]+|tests/integration/test_(daemon|ordering_probe|row_store|unixctl|verify)_real'
# These inspect the optimized build, or are too slow with sanitizers.
readonly NEVER_SANITIZED='tests/(packaging|model)/.+|tests/unit/test_library\.sh'
# CI runs these with sanitizers, and the others in the optimized build.
readonly SANITIZED_IN_CI='tests/(unit|policy|decision|fuzz|released)/.+|tests/simulation/.+/(order|lasting)'

# A release runs these on Debian 12, and all other cluster and field tests on Debian 13.
# - OVN's own agent cannot start on Debian 13: ovn-ctl misreads the sync-status of Open vSwitch 3.5.
# - The model and the simulator run no program of the distribution.
readonly DEBIAN12_ONLY='field/test-(migration|migration-large|bundle-tripleo|model|simulation)'
# These start no hosts, so they run in the Debian 13 tree itself.
readonly WITHOUT_HOSTS='field/test-(cib-reader|feeder-scale|feeder-trials|home-install)'

# The smoke tests on Debian unstable: of make check, and on a cluster.
readonly NEWEST_CHECKS=(tests/integration/test_{ordering_probe_real,gate_ovs.sh,agent_options.sh,feeder_{relay,clients}.sh,mixed_property.sh})
readonly NEWEST_CLUSTER='cluster/test-(first-start|move|synchronous)'

# The number of parallel cluster tests, and the most while CPU time is left over.  Field tests mostly wait.
readonly JOBS=("${OVNHA_JOBS:-3}" "${OVNHA_JOBS:-5}")
readonly FIELD_JOBS=("${OVNHA_JOBS:-4}" "${OVNHA_JOBS:-8}")

# --- lists of tests, one name on each line ----------------------------------------------------

only() { grep -xE "$1"; }
except() { grep -vxE "$1"; }

tests_in() { # DIRECTORY...: the programs, and the entries of tests/field/list
	(cd "$SOURCE/tests" && find "$@" -maxdepth 1 -name 'test-*' -type f -perm -u+x | sort)
	[[ " $* " != *" field "* ]] || "$SOURCE/tests/run/field" --list | sed 's|^|field/|; s| .*||'
}

ask_make() { # BUILD TARGET
	make -s --no-print-directory -o Makefile -C "$BUILD/$1" "$2"
}

# The tests of `make check`, with each group of the simulator as a test of its own.
all_checks() {
	local simulator=tests/simulation/test_simulation
	ask_make gcc print-tests | except "$simulator"
	"$BUILD/gcc/$simulator" --list | sed "s|^|$simulator/|"
}

main_checks() { ask_make debug print-tests | only "$MAIN_CHECKS"; }
sanitized_in_ci() { all_checks | except "$NEVER_SANITIZED" | only "$SANITIZED_IN_CI"; }
optimized_in_ci() { all_checks | grep -vxFf <(sanitized_in_ci); }

# --- lines of a plan --------------------------------------------------------------------------

prefix_of() { # BUILD: where it is installed
	if [[ $1 == debug ]]; then echo "$BUILD/debug-prefix"; else echo "$BUILD/prefix"; fi
}

group() { # WIDTH [MOST]
	printf 'group\t%s\t%s\n' "$1" "${2:-$1}"
}

check_group() { # some of these tests mostly wait
	group $(($(nproc) + 1)) $(($(nproc) + 3))
}

entry() { # step|test|real NAME COMMAND...
	printf '%s\t%s\t%s\n' "$1" "$2" "$(printf '%q ' "${@:3}")"
}

cluster_entries() { # BUILD [NAME=VALUE...]: for the tests on standard input
	local test name words
	local -a command settings=(OVNHA_PREFIX="$(prefix_of "$1")" OVNHA_SRCDIR="$SOURCE" OVNHA_BUILDDIR="$BUILD/$1")
	while read -r test; do
		name=${test##*/} command=("$SOURCE/tests/$test")
		if [[ $test == field/* ]]; then
			words=$("$SOURCE/tests/run/field" --command "$name")
			mapfile -t command <<<"$words"
			name=$test # many have the name of a test in tests/cluster
		fi
		entry real "$name" env "${settings[@]}" "${@:2}" "${command[@]}"
	done
}

check_entries() { # BUILD: for the tests on standard input, as `make check` runs them
	local test kind run environment cmocka=$SOURCE/tests/lib/run-cmocka
	environment=$(ask_make "$1" print-test-environment)
	while read -r test; do
		case $test in
		*.sh) printf -v run 'exec bash %q' "$SOURCE/$test" ;;
		tests/simulation/*) printf -v run 'OVNHA_TEST_GROUP=%q exec bash %q %q' "${test##*/}" "$cmocka" "./${test%/*}" ;;
		*) printf -v run 'exec bash %q %q' "$cmocka" "./$test" ;;
		esac
		if [[ $test == tests/integration/* ]]; then kind=real; else kind="test"; fi
		entry "$kind" "$test" bash -c "cd $BUILD/$1 && $environment $run"
	done
}

# --- suites -----------------------------------------------------------------------------------

plan_check() {
	check_group
	main_checks | check_entries debug
	group "${JOBS[@]}"
	tests_in cluster | only "$MAIN_CLUSTER" | cluster_entries debug
}

plan_check_ci() {
	check_group
	sanitized_in_ci | check_entries sanitized
	optimized_in_ci | check_entries gcc
	entry test linters nice "$SOURCE/tests/lint/run" unreleased
}

plan_check_deep() {
	check_group
	entry test "new seeds" env OVNHA_BUILDDIR="$BUILD/gcc" "$SOURCE/tests/simulation/seeds" new 300
	optimized_in_ci | except "$NEVER_SANITIZED" | check_entries sanitized
	group 1 # each uses all CPUs
	entry test "all linters" "$SOURCE/tests/lint/run" deep
	entry test mutations "$SOURCE/tests/mutation/run"
	entry step "unsigned char" make -C "$BUILD/unsigned-char" -j"$(nproc)" check-quick
	entry step "libFuzzer" make -C "$BUILD/fuzzing" -j"$(nproc)" fuzz
	# The tests of the tarball are those of the clone; test_dist.sh proves that.
	entry step "make distcheck" make -C "$BUILD/gcc" -j"$(nproc)" distcheck TESTS= check_PROGRAMS= \
		DISTCHECK_CONFIGURE_FLAGS=CFLAGS=-O0
}

plan_check_field() {
	group "${FIELD_JOBS[@]}"
	tests_in cluster field | except "$MAIN_CLUSTER" | cluster_entries gcc
}

plan_check_debian12() {
	group 1 # it builds first
	# shellcheck disable=SC2016 # expanded by that bash
	entry step demo bash -c '"$0/bootstrap" demo; code=$?; "$0/tests/cluster/sandbox" --name demo down && exit $code' "$SOURCE"
	group "${FIELD_JOBS[@]}"
	tests_in field | only "$DEBIAN12_ONLY" | cluster_entries gcc
}

plan_check_upgrade() {
	group "${JOBS[@]}"
	tests_in upgrade | cluster_entries gcc
}

plan_check_debian13() {
	local tree=$SOURCE/tests/cluster/debian13-root root test
	root=$("$tree" path)
	group 1
	entry step "versions" "$tree" versions
	group "${FIELD_JOBS[@]}"
	tests_in cluster field | except "$DEBIAN12_ONLY|$WITHOUT_HOSTS" |
		cluster_entries gcc OVNHA_PREFIX="$root/opt/ovnha" OVNHA_SANDBOX_UP_OPTIONS="--root $root"
	for test in $(tests_in field | only "$WITHOUT_HOSTS"); do
		entry real "$test" "$tree" exec env OVNHA_BUILDDIR=/usr/src/ovnha/build "/usr/src/ovnha/source/tests/$test"
	done
	cluster_entries gcc <<<upgrade/debian13
	cluster_entries gcc <<<upgrade/debian13 | sed 's/\tdebian13/&-boots-first/; s/$/boots-first/'
	group 1
	entry test "make check in it" "$tree" check
}

plan_check_newest() {
	local tree=$SOURCE/tests/cluster/newest-root root versions
	versions=$("$tree" versions | xargs) # part of each command, so that an update repeats the tests
	root=$("$tree" path)
	group 1
	entry step "tests with real servers in it" env VERSIONS="$versions" "$tree" check "${NEWEST_CHECKS[@]}"
	group "${JOBS[@]}"
	tests_in cluster | only "$NEWEST_CLUSTER" |
		cluster_entries gcc VERSIONS="$versions" OVNHA_PREFIX="$root/usr" OVNHA_SANDBOX_UP_OPTIONS="--root $root"
}

plan_check_packages() {
	group "${JOBS[@]}"
	tests_in packaging | cluster_entries gcc
}

plan_soak() {
	entry step soak make -C "$BUILD/gcc" soak
}
