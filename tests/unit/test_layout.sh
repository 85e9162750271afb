#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Calls run downwards only: cli/ over agent/ over libovnha/, in each of them from floor to floor, and no
# files call each other in a circle.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

cd "$OVNHA_SRCDIR"
command -v python3 >/dev/null || skip_all "there is no python3"
work=$(mktemp -d)
on_exit rm -rf "$work"

for folder in agent cli libovnha; do
	is "$folder: no files call each other in a circle" "$(tests/lib/calls circles "$folder")" ""
done
is "the second line of each file says what it is for" \
	"$(find agent cli libovnha -name '*.c' -exec awk 'FNR == 2 && !/^\/\* [[:upper:][:alpha:]`]/ { print FILENAME }' {} +)" ""
# The highest floor first.
is "agent/: calls run downwards" "$(tests/lib/calls upwards agent ocf resident proxy host cluster cib base state loop)" ""
is "cli/: calls run downwards" "$(tests/lib/calls upwards cli copies doctor move timeline status view base)" ""
is "libovnha/: calls run downwards" "$(tests/lib/calls upwards libovnha compat protocol rules copies ovsdb base ovnha)" ""
is "libovnha/ includes nothing of the others" \
	"$(grep -rlE '#include "(\.\./)?(agent|cli)/' libovnha || true)" ""
is "agent/ includes nothing of cli/" "$(grep -rlE '#include "(\.\./)?cli/' agent || true)" ""
is "only a daemon module's own files include its private.h" \
	"$(grep -rlE '#include ".*/private\.h"' agent cli || true)" ""
# helper_main.c selects the provider, and has commands that are not part of the daemon.
daemon=(-r --include='*.[ch]' --exclude=helper_main.c agent/resident)
is "the daemon includes no cluster header but provider.h and the pure rule in relocation.h" \
	"$(grep -E '#include.*[<"/](cluster/|cib/|corosync/|crm[/_]|libxml/|xml\.h)' "${daemon[@]}" |
		grep -vE '"agent/cluster/(provider|relocation)\.h"' || true)" ""
is "the daemon calls none of the requests that provider.h includes with its data types" \
	"$(grep -E 'ovnha_(nodes_(read|write|run_lookup)|placement_ask)\b' "${daemon[@]}" || true)" ""

printf 'void ovnha_a(void)\n{\n    ovnha_b();\n}\n' >"$work/a.c"
printf 'void ovnha_b(void)\n{\n    ovnha_c();\n}\n' >"$work/b.c"
printf 'void ovnha_c(void)\n{\n    ovnha_a();\n}\n' >"$work/c.c"
printf 'void ovnha_d(void)\n{\n    ovnha_a();\n}\n' >"$work/d.c"
is "a circle is found" "$(tests/lib/calls circles "$work")" "a.c b.c c.c"
mkdir -p "$work/house/roof" "$work/house/cellar" "$work/house/shed"
mv "$work/a.c" "$work/house/cellar/a.c"
mv "$work/b.c" "$work/house/roof/b.c"
mv "$work/c.c" "$work/house/shed/c.c"
is "a call upwards is found, and what is on no floor" \
	"$(tests/lib/calls upwards "$work/house" roof cellar | sed "s,$work/house/,,g")" \
	$'shed/c.c is on no floor\ncellar/a.c -> roof/b.c'
finish
