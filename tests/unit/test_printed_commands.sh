#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Names stay text in the output of ovnha, and in the commands that it prints.  Pacemaker's real tools read each
# configuration from a file, and bash parses the commands, in which every program is a function that does nothing.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

command -v crm_mon >/dev/null || skip_all "Pacemaker's tools are not installed"
work=$(mktemp -d)
on_exit rm -rf "$work"
cd "$work"
export OVNHA_STATE_DIR=$work/state OVNHA_DURABLE_DIR=$work/state CIB_file=$work/cib.xml

# shellcheck disable=SC2016 # the names must not be expanded
for name in 'b$(true)' 'b`true`' "b';true;'" 'b"&true&"' 'b c*' $'b\xc2\x9b2J\xe2\x80\xae' $'b\ntrue'; do
	ok "the name ${name@Q}" python3 "$OVNHA_SRCDIR/tests/unit/printed_commands.py" \
		"$OVNHA_BUILDDIR/cli/ovnha" "$OVNHA_SRCDIR/tests/data/pacemaker" "$name"
done

controls=$'\e[2J\a\r\x9b\xe2\x80\xae'
for words in "x$controls" "status --resource x$controls" "restore x$controls" "salvage x$controls" "switchover x$controls" \
	"doctor --cib x$controls" "timeline x$controls" "undo --since x$controls" "report x$controls/a" "status --timeout x$controls"; do
	read -ra arguments <<<"$words"
	"$OVNHA_BUILDDIR/cli/ovnha" "${arguments[@]}" >said 2>&1 </dev/null || true
	ok "ovnha ${words%x"$controls"*} answers" test -s said
	refused "without a control character" env LC_ALL=C grep '[^[:print:]]' said
done
finish
