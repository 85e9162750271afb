#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A program that was linked with a released library finds all that it needs in this one, and
# nothing that is internal has got into it.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

released=$OVNHA_SRCDIR/tests/released
library=$OVNHA_BUILDDIR/libovnha/.libs/libovnha.so
work=$(mktemp -d)
on_exit rm -rf "$work"
export LC_ALL=C

nm -D --defined-only "$library" | awk '$2 != "A" {print $2, $3}' | sort >"$work/symbols"
grep -hv '^#' "$released"/{.,[0-9]*}/symbols | sort >"$work/released"
is "each released symbol is there" "$(comm -23 "$work/released" "$work/symbols")" ""

is "programs find it by the same name" \
	"$(readelf -d "$library" | sed -n 's/.*SONAME.*\[\(.*\)\]/\1/p')" libovnha.so.1

undeclared() { # symbols that no installed header has
	local symbol
	sed 's/.* //; s/@.*//' "$work/symbols" | while read -r symbol; do
		grep -qw "$symbol" "$OVNHA_SRCDIR"/libovnha/ovnha/*.h || printf '%s\n' "$symbol"
	done
}
is "no other than those of installed headers" "$(undeclared)" ""

# --- what a program has taken from the headers when it was compiled ---------------------------

flag() { # NAME: of the build's
	sed -n "s/^$1 = //p" "$OVNHA_BUILDDIR/Makefile"
}
read -ra compiler <<<"$(flag CC) $(flag JANSSON_CFLAGS)"

unexported() { # functions that an installed header declares
	(cd "$OVNHA_SRCDIR/libovnha" && printf '#include <%s>\n' ovnha/*.h) >"$work/installed.c"
	"${compiler[@]}" -I"$OVNHA_SRCDIR/libovnha" -E -P "$work/installed.c" | tr '\n;' ' \n' |
		grep -vw 'typedef\|static' | grep -oP '\bovnha_\w+(?=\()' | sort -u |
		comm -23 - <(sed 's/.* //; s/@.*//' "$work/symbols" | sort)
}
is "each function of an installed header is there" "$(unexported 2>&1)" ""
ok "a program in C11 can include every installed header" \
	"${compiler[@]}" -std=gnu11 -pedantic-errors -fsyntax-only -I"$OVNHA_SRCDIR/libovnha" "$work/installed.c"

preprocess() { # INCLUDE-DIRECTORY OPTION...: all released headers, from there
	(cd "$work/include" && printf '#include <%s>\n' ovnha/*.h) >"$work/all.h"
	"${compiler[@]}" -E -I"$1" "${@:2}" -xc "$work/all.h"
}

layout() { # INCLUDE-DIRECTORY: what the released headers have, as the headers there have it
	preprocess "$work/include" -P >"$work/all.i" &&
		python3 "$released/layout.py" "$work/all.i" >"$work/layout.c" &&
		"${compiler[@]}" -I"$1" -I"$work" "$work/layout.c" -o "$work/layout" &&
		"$work/layout"
}

macros() { # INCLUDE-DIRECTORY
	preprocess "$1" -dM | grep '^#define OVNHA_' | sort
}

# The headers of a release are its own files on top of those of the releases before it.
mkdir -p "$work/include/ovnha"
for directory in "$released" "$released"/[0-9]*; do
	[[ -d $directory/include ]] || continue
	version=${directory##*/}
	version=${version/released/0.1.0}
	cp -f "$directory"/include/ovnha/*.h "$work/include/ovnha"
	layout "$work/include" >"$work/layout.released" || bail_out "the headers of $version do not compile"
	ok "$version: there is something to compare" grep -q "^ovnha_record.revision: at" "$work/layout.released"
	code=0
	layout "$OVNHA_SRCDIR/libovnha" >"$work/layout.present" 2>"$work/errors" || code=$?
	is "$version: the headers have all that the released ones had" "$code $(<"$work/errors")" "0 "
	is "$version: structures and constants are the same" \
		"$(comm -23 --nocheck-order "$work/layout.released" "$work/layout.present")" ""
	is "$version: so are macros" "$(comm -23 <(macros "$work/include") <(macros "$OVNHA_SRCDIR/libovnha"))" ""
done

finish
