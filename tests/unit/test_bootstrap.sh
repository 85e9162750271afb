#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_bootstrap - a clone is ready to be built, or ./bootstrap says what to install; and what a
# build makes in the clone is nothing that git asks about.  check-quick builds only what it runs.

# shellcheck disable=SC2317 # questions are called by ok
set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"

# A machine that has these programs and no other; autoreconf itself is not what is tested.
machine_with() { # PROGRAM...
	local program
	rm -rf "${work:?}/bin"
	mkdir "$work/bin"
	ln -s "$(command -v readlink)" "$(command -v mkdir)" "$work/bin"
	printf '#!/bin/sh\necho generated\n' >"$work/bin/autoreconf"
	for program; do printf '#!/bin/sh\n' >"$work/bin/$program"; done
	chmod +x "$work"/bin/*
}

bootstrap() { # what it says, from a shell that has been told nothing else
	env -i PATH="$work/bin" HOME="$work" "$OVNHA_SRCDIR/bootstrap" 2>&1
}

# Each line of an answer begins with what is said of a distribution, so that no other name passes.
names() { # LINE...
	local answer line
	if answer=$(bootstrap); then return 1; fi
	for line; do grep -qxF -- "$line" <<<"$answer" || { printf '%s\n' "$answer"; return 1; }; done
}

machine_with autoconf automake libtoolize pkg-config
ok "with all of them it generates, and says how to go on" answers "generated*./configure*" bootstrap
machine_with autoconf automake libtoolize
ok "it names the packages of pkg-config" names \
	"  Debian, Ubuntu:  sudo apt install pkgconf" \
	"  Fedora, RHEL:    sudo dnf install pkgconf-pkg-config"
machine_with autoconf automake pkg-config
ok "it names those of libtool" names \
	"  Debian, Ubuntu:  sudo apt install libtool" "  Fedora, RHEL:    sudo dnf install libtool"
machine_with
rm "$work/bin/autoreconf"
ok "it names all at once" names \
	"  Debian, Ubuntu:  sudo apt install autoconf automake libtool pkgconf" \
	"  Fedora, RHEL:    sudo dnf install autoconf automake libtool pkgconf-pkg-config"

ok "the usage has check-quick" answers "*check-quick ?TEST...?*" "$OVNHA_SRCDIR/bootstrap" help

# A gcc that only knows its version.
with_gcc() { # MAJOR COMMAND...
	printf '#!/bin/sh\necho %s\n' "$1" >"$work/bin/gcc"
	chmod +x "$work/bin/gcc"
	env -u CC PATH="$work/bin:$PATH" "${@:2}" 2>&1
}

chosen_compiler() { # MAJOR
	with_gcc "$1" bash -x "$OVNHA_SRCDIR/bootstrap" help | sed -n 's/^+ CC=//p'
}

is "GCC 14 builds the demo" "$(chosen_compiler 14)" "$work/bin/gcc"
if grep -qsx VERSION_CODENAME=bookworm /etc/os-release; then
	is "clang replaces Debian 12's GCC" "$(chosen_compiler 12)" /usr/bin/clang-22
fi
ok "CI accepts GCC 16" with_gcc 16 "$OVNHA_SRCDIR/.ci/check-compiler"
refused "it refuses GCC 15" with_gcc 15 "$OVNHA_SRCDIR/.ci/check-compiler"

if [[ ! -e $OVNHA_SRCDIR/config.status ]]; then
	mkdir "$work/build"
	ok "configure names the alternatives to a compiler that lacks constexpr" grep 'CC=clang-22' \
		<<<"$(cd "$work/build" && "$OVNHA_SRCDIR/configure" -q CPPFLAGS=-Dconstexpr=unknown 2>&1)"
fi

# A copy of the scripts, on a machine whose unshare fails.
without_namespaces() { # COMMAND
	mkdir -p "$work/copy"
	(cd "$OVNHA_SRCDIR" && cp --parents bootstrap tests/run/suites.sh tests/cluster/check-machine "$work/copy")
	unshare() { echo "unshare failed: Operation not permitted" && false; }
	export -f unshare
	! OVNHA_NEED_ALL=yes "$work/copy/bootstrap" "$1" 2>&1
}

if ((EUID == 0)); then
	for command in demo check check-field; do
		ok "$command says what the machine lacks, and how to get it" \
			answers "bootstrap: *create namespaces (*not permitted): *--privileged*" without_namespaces "$command"
	done
	refused "... before it builds anything" test -e "$work/copy/_build"
fi

# Prints the value of VARIABLE in the inner make of check-quick, one word per line.  Builds nothing.
selected() { # VARIABLE [ONLY=PATTERNS]
	env -u MAKEFLAGS make -s --no-print-directory -C "$OVNHA_BUILDDIR" -o Makefile -o all check-quick \
		MAKE="printf '%s\\n'" "${@:2}" | sed -n "s/^$1=//p" | xargs -r printf '%s\n'
}

if grep -q '^CMOCKA_LIBS = .' "$OVNHA_BUILDDIR/Makefile"; then
	is "check-quick runs the unit and policy tests" \
		"$(selected TESTS | cut -d/ -f1,2 | sort -u | xargs)" "tests/decision tests/policy tests/unit"
	is "it runs one C test alone" "$(selected TESTS ONLY=tests/unit/test_plan)" tests/unit/test_plan
	is "... and builds no other program" "$(selected check_PROGRAMS ONLY=tests/unit/test_plan)" ""
fi
programs=$(selected check_PROGRAMS ONLY=tests/integration/test_cli.sh)
ok "for a script it builds the tools" grep -x tests/lib/fake_helper <<<"$programs"
refused "... and no test program" grep /test_ <<<"$programs"
ok "it reports a pattern that matches no test" grep "no test matches 'tests/unit/none'" \
	<<<"$(selected TESTS ONLY='tests/unit/test_tap.sh tests/unit/none' 2>&1)"

# In the source tree a build makes the same files as beside it.
made() {
	(cd "$OVNHA_BUILDDIR" && find . -path ./arguments -prune -o -type f -printf '%P\n')
}

in_git() { # COMMAND...
	git -c safe.directory='*' -C "$OVNHA_SRCDIR" "$@"
}

git_asks_about() { # of the paths on standard input
	LC_ALL=C sort -u | LC_ALL=C comm -23 - <({
		in_git ls-files
		in_git check-ignore --no-index --stdin < <(made)
	} | LC_ALL=C sort -u)
}

if [[ -e $OVNHA_SRCDIR/.git ]] && command -v git >/dev/null; then
	is "git ignores all that a build makes" "$(made | git_asks_about)" ""
fi

finish
