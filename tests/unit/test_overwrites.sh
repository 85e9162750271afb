#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Code that can destroy a file calls ovnha_overwrite_prepare() first, or overwrites.allowed says why no
# database is at risk.

# shellcheck disable=SC2317 # finds is called by ok and refused

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

cd "$OVNHA_SRCDIR"
export LC_ALL=C
command -v python3 >/dev/null || skip_all "there is no python3"
work=$(mktemp -d)
on_exit rm -rf "$work"

# Without directories, so that a file can move.
tests/lib/overwrites agent cli feeder gate libovnha | sed 's,.*/,,' | sort >"$work/found"
grep -v '^#\|^$' tests/unit/overwrites.allowed | tr ' ' '\n' | sort >"$work/allowed"
is "no function bypasses ovnha_overwrite_prepare()" "$(comm -23 "$work/found" "$work/allowed")" ""
is "each exception is still needed" "$(comm -13 "$work/found" "$work/allowed")" ""

finds() { # STATEMENTS
	printf 'static int planted(const char *path)\n{\n    %s\n}\n' "$1" >"$work/planted.c"
	[[ $(tests/lib/overwrites "$work") == "$work/planted.c:planted" ]]
}

guard='ovnha_overwrite_prepare(context, i, &overwrite, err);'
for statement in 'unlink(path);' 'rename(other, path);' 'ftruncate(fd, 0);' 'fopen(path, "we");' \
	'open(path, O_WRONLY | O_TRUNC);' 'open(context->paths.file[i], O_RDWR);' \
	'ovnha_atomic_file_replace(&file, writer, NULL);' 'ovnha_ovn_ctl_start_server(context, i);' \
	'command.method = "ovsdb-server/compact"; ovnha_ask_daemon(path, &command);' \
	'command.method = "ovsdb-server/connect-active-ovsdb-server"; ovnha_ask_daemon(path, &command);' \
	'const char *argv[] = {"ovsdb-tool", "convert", path, NULL};'; do
	ok "found: $statement" finds "$statement"
	ok "found before the call: $statement" finds "$statement $guard"
	refused "accepted after the call: $statement" finds "$guard $statement"
done
finish
