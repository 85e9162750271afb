#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Calls and includes follow the layers in layers.rules, and no files call each other in a cycle.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

cd "$OVNHA_SRCDIR"
command -v python3 >/dev/null || skip_all "there is no python3"
work=$(mktemp -d)
on_exit rm -rf "$work"

is "the object files and includes follow tests/unit/layers.rules, without cycles" \
	"$(tests/lib/layers . "$OVNHA_BUILDDIR" <tests/unit/layers.rules 2>&1 || echo failed)" ""
is "the second line of each file says what it is for" \
	"$(find agent cli libovnha -name '*.c' -exec awk 'FNR == 2 && !/^\/\* [[:upper:][:alpha:]`]/ { print FILENAME }' {} +)" ""
is "only a daemon module's own files include its private.h, and the file that allocates it" \
	"$(grep -rlE '#include ".*/private\.h"' agent cli)" agent/resident/core/allocate.c
# helper_main.c selects the provider, and has commands that are not part of the daemon.
daemon=(-r --include='*.[ch]' --exclude=helper_main.c agent/resident)
is "the daemon includes no cluster header but provider.h and the pure rule in relocation.h" \
	"$(grep -E '#include.*[<"/](cluster/|cib/|corosync/|crm[/_]|libxml/|xml\.h)' "${daemon[@]}" |
		grep -vE '"agent/cluster/(provider|relocation)\.h"' || true)" ""
is "the daemon calls none of the requests that provider.h includes with its data types" \
	"$(grep -E 'ovnha_(nodes_(read|write|run_lookup)|(placement|forecast)_ask)\b' "${daemon[@]}" || true)" ""

# Planted faults, in a small tree that is compiled like the build under test.
# shellcheck disable=SC2016 # expanded by make
read -ra compile < <(env -u MAKEFLAGS make -s --no-print-directory -C "$OVNHA_BUILDDIR" -o Makefile \
	--eval='print-compiler:; @echo $(CC) $(filter -fsanitize=%,$(OVNHA_CFLAGS))' print-compiler)

plant() { # PATH OBJECT-PREFIX LINE...: writes a file, and compiles it unless it is a header
	local name=${1##*/} object=$work/build/${1%/*}/$2
	mkdir -p "$work/source/${1%/*}" "${object%/*}"
	printf '%s\n' "${@:3}" >"$work/source/$1"
	[[ $1 == *.h ]] || "${compile[@]}" -I"$work/source" -c -o "$object${name%.c}.o" "$work/source/$1"
}

calling() { # FUNCTION CALLED: prints a definition
	printf 'void %s(void); void %s(void) { %s(); }\n' "$2" "$1" "$2"
}

found() { # KIND: prints the violations of that kind
	sed -n "s/^$1: //p" <<<"$violations"
}

plant lib/high/a.c "" "$(calling a b)"
plant lib/high/b.c .libs/ "$(calling b c)"
plant lib/high/c.c .libs/libx_la- "$(calling c a)"
plant lib/high/high.h "" 'int high(void);'
plant lib/high/message.h "" 'void a(void);'
plant lib/high/value.c "" 'int value = 1;'
plant lib/low/call.c "" "$(calling call a)"
plant lib/low/data.c "" 'extern int value; int data(void) { return value; }'
plant lib/low/include.c "" '#include "../high/high.h"'
plant lib/low/excepted.c "" "$(calling excepted b)"
plant lib/low/waking.c "" "$(calling waking c)"
plant lib/other/stray.c "" 'int stray;'
plant lib/low/removed.c "" "$(calling removed a)"
plant tool/good.c program- '#include "lib/high/message.h"' "$(calling good call)"
plant tool/bad.c program- '#include "lib/high/message.h"' "$(calling bad a)"
mv "$work/source/lib/low/removed.c" "$work/source/lib/low/unbuilt.c"
violations=$(tests/lib/layers "$work/source" "$work/build" <<-'RULES'
	order .: tool lib
	order lib: high low
	only tool: lib/low lib/high/message.h
	except lib/low/excepted.c: lib/high lib/other
	anywhere lib/high/c.c: c
RULES
)
is "a cycle is found" "$(found cycle)" "lib/high/a.c lib/high/b.c lib/high/c.c"
is "an upward call, variable and include are found, and a call outside the allowed folders" \
	"$(found "not allowed")" "lib/low/call.c -> lib/high/a.c (a)
lib/low/data.c -> lib/high/value.c (value)
lib/low/include.c -> lib/high/high.h (#include)
tool/bad.c -> lib/high/a.c (a)"
is "an exception that nothing needs is found" "$(found "unused exception")" "lib/low/excepted.c -> lib/other"
is "a folder without a layer is found" "$(found "in no layer")" lib/other/stray.c
is "a file that was not compiled is found" "$(found "no object file")" lib/low/unbuilt.c
finish
