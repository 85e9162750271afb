# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# platform.sh - builds for another platform, and runs the unit tests of that build.
#
# The toolchain and the build are kept in $work.  The caller sets PLATFORM.

SOURCE=$(cd -- "${BASH_SOURCE[0]%/*}/../.." && pwd)
# shellcheck source=tests/lib/tap.sh
. "$SOURCE/tests/lib/tap.sh"

unset MAKEFLAGS MFLAGS MAKELEVEL
PATH=$PATH:/usr/sbin:/sbin
work=$SOURCE/_build/$PLATFORM
mkdir -p "$work/build"
cd "$work/build" || exit

logged() { # COMMAND...
	"$@" >"$work/log" 2>&1 || { grep -v '^  CC' "$work/log" | tail -n 40; return 1; }
}

unit_tests() { make -s print-tests | grep -xE 'tests/(unit|policy|decision)/[^.]+'; }

build() { # ARGUMENTS OF configure...
	ok "configure" logged "$SOURCE/configure" --enable-werror "$@"
	ok "it builds without a warning" logged make -k -s -j"$(nproc)" all
	# Link-time optimization of each test would take longer than all other steps together.
	# shellcheck disable=SC2046 # one word each
	ok "and so do the tests" logged make -k -s -j"$(nproc)" LIBS=-fno-lto $(unit_tests)
}

# Runs the tests on standard input.
run_with() { # LOADER...
	local test environment
	environment=$(make -s print-test-environment)
	while read -r test; do
		ok "$test" logged timeout 600 bash -c "$environment"' ./libtool --mode=execute "$@"' bash "$@" "$test" </dev/null
	done
}
