#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_suites - every test in the source tree runs in CI or in check-release.

set -euo pipefail
# shellcheck source=tests/lib/tap.sh
. "${OVNHA_SRCDIR:?}/tests/lib/tap.sh"

readonly SIMULATOR=tests/simulation/test_simulation
[[ -x $OVNHA_BUILDDIR/$SIMULATOR ]] || skip_all "the simulator is not built"
unset MAKEFLAGS MFLAGS MAKELEVEL
SOURCE=$OVNHA_SRCDIR BUILD=$(mktemp -d)
on_exit rm -rf "$BUILD"
for build in debug gcc sanitized; do ln -s "$OVNHA_BUILDDIR" "$BUILD/$build"; done
# shellcheck source=tests/run/suites.sh
. "$SOURCE/tests/run/suites.sh"

# By the files, and not by any list from which a plan is made.
existing() {
	cd "$SOURCE"
	{
		find tests bench -path 'tests/released/*/*' -prune -o -type f \
			\( -name 'test_*.c' -o -name 'test_*.sh' -o -name 'test-*' ! -name '*.*' \) -print |
			sed -E 's/\.c$//; s#^tests/field/#field/#; s#^tests/[a-z]+/test-#test-#' | grep -vx "$SIMULATOR"
		"$OVNHA_BUILDDIR/$SIMULATOR" --list | sed "s#^#$SIMULATOR/#"
		sed -n 's#^\(test-[^ ]*\) .*#field/\1#p' tests/field/list
	} | sort
}

names_in() { # PLAN...
	awk -F'\t' '$1 != "group" { print $2 }' "$@" | sort
}

missing_from() { # PLAN...
	comm -23 <(existing) <(names_in "$@")
}

sanitized() { # PLAN...
	grep -hF "$BUILD/sanitized" "$@"
}

cd "$BUILD"
for suite in "${SUITES[@]}" check-field; do "plan_${suite//-/_}" >"$suite"; done

is "check-release runs every test" "$(missing_from "${SUITES[@]}")" ""
is "a test that no plan has is found" \
	"$(missing_from <(grep -hvP '\t(field/test-raft|tests/unit/test_err)\t' "${SUITES[@]}") | xargs)" \
	"field/test-raft tests/unit/test_err"
is "it runs no field test twice" "$(names_in "${SUITES[@]}" | grep ^field/ | uniq -d)" ""
is "CI runs the first two suites" "$(sed -n 's#^\./bootstrap ##p' "$SOURCE/.ci/run" | xargs)" "${SUITES[*]:0:2}"
is "they have every test of make check" "$(missing_from check check-ci | grep /test_)" ""
is "... and the unit tests with sanitizers" "$(missing_from <(sanitized check-ci) | grep ^tests/unit/ | except "$NEVER_SANITIZED")" ""
is "a release runs all with sanitizers, except the model and the tests of the optimized build" \
	"$(missing_from <(sanitized "${SUITES[@]}") | grep /test_ | except "$NEVER_SANITIZED")" ""
is "check has the main job" "$(names_in check | grep ^test- | xargs)" \
	"test-crash test-power-off test-switchover test-synchronous test-two-nodes"
is "check-field has the other cluster and field tests" \
	"$(missing_from check check-field check-upgrade check-packages | grep test-)" ""
finish
