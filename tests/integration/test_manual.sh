#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The manual pages: nothing that roff complains about, and nothing missing: every command and
# every option of `ovnha --help`, every parameter and operation of each agent, every header.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

ovnha=$OVNHA_BUILDDIR/cli/ovnha
export LD_LIBRARY_PATH="$OVNHA_BUILDDIR/libovnha/.libs"

commands_page=$OVNHA_SRCDIR/man/ovnha.8
library_page=$OVNHA_SRCDIR/man/libovnha.3

section() { # PAGE NAME: its lines
	awk -v name="$2" '/^\.SH/ { inside = $0 == ".SH " name; next } inside' "$1"
}

lint() { # PAGE: what groff has to say
	groff -man -ww -z -Tutf8 -rLL=100n "$1" 2>&1
}

work=$(mktemp -d)
on_exit rm -rf "$work"
env -u OVNHA_STATE_DIR "$ovnha" --help >"$work/help"

for page in "$OVNHA_SRCDIR"/man/*.[1-8] "$OVNHA_BUILDDIR"/ocf/ovnha_{ovndb-servers,ovn-northd,ovn-relay,cluster-proxy}.7; do
	if command -v groff >/dev/null; then
		is "${page##*/}: roff has nothing to complain about" "$(lint "$page")" ""
	else
		skip "${page##*/}: roff has nothing to complain about" "groff (groff-base) is not installed"
	fi
	refused "${page##*/}: nothing is left to be filled in" grep -n '^@' "$page"
done

commands=$(sed -n '/^usage/,/^  --/s/^  \([a-z][a-z-]*\) .*/\1/p' "$work/help")
for command in $commands; do
	"$ovnha" "$command" --help >"$work/help.$command"
	ok "ovnha $command --help has an example" grep -q "^  ovnha $command ." "$work/help.$command"
done
is "ovnha --help describes only the global options" "$(grep -oE '^  --[a-z-]+' "$work/help" | xargs)" \
	"--resource --help --version"
is "ovnha(8) has the commands of ovnha --help, in its order" \
	"$(section "$commands_page" COMMANDS | sed -n 's/^\.SS //p')" \
	"$commands"
is "ovnha(8) has the options of all commands" \
	"$(section "$commands_page" OPTIONS | sed -n '/^\.TP/{n;s/\\//g;s/.*\(--[a-z-]*\).*/\1/p}' | sort)" \
	"$(grep -ohE -e '--[a-z][a-z-]*' "$work"/help* | sort -u)"

# "--all status salvage timeline": an option, and the commands that it is of.
commands_by_help() { # OPTION
	local command line=$1
	for command in $commands; do
		if grep -q "^  $1 " "$work/help.$command"; then line+=" $command"; fi
	done
	echo "$line"
}

commands_by_page() { # of an option that is of several things only the first
	section "$commands_page" OPTIONS | sed 's/\\//g' | awk '
		/^\.TP/ { option = ""; next }
		!option { match($0, /--[a-z-]+/); option = line = substr($0, RSTART, RLENGTH); next }
		$0 == "For" { inside = 1; next }
		inside && /^\.BR? / { line = line " " $2 }
		inside && /:$/ { print line; inside = 0 }'
}

commands_by_page >"$work/for"
ok "ovnha(8) names the commands of an option" grep -qx -e '--all status salvage timeline' "$work/for"
is "the help of those commands agrees" \
	"$(while read -r option _; do commands_by_help "$option"; done <"$work/for")" "$(<"$work/for")"

for agent in ovndb-servers ovn-northd ovn-relay cluster-proxy; do
	agent_page=$OVNHA_BUILDDIR/ocf/ovnha_$agent.7
	"$OVNHA_BUILDDIR/agent/$agent" meta-data >"$work/metadata"
	is "ovnha_$agent(7) has every parameter of the metadata" \
		"$(section "$agent_page" PARAMETERS | sed -n 's/\\-/-/g;s/^\.B //p')" \
		"$(sed -n 's/.*<parameter name="\([^"]*\)".*/\1/p' "$work/metadata")"
	is "ovnha_$agent(7) has every operation of the metadata" \
		"$(section "$agent_page" OPERATIONS | sed -n 's/\\-/-/g;s/^\.B //p')" \
		"$(sed -n 's/.*<action name="\([^"]*\)".*/\1/p' "$work/metadata")"
	is "ovnha_$agent(7) marks parameters as reloadable only if the agent can reload" \
		"$(grep -A1 '^\.B ' "$agent_page" | grep -cx '\.I (reloadable)')" \
		"$(if grep -q '<action name="reload-agent"' "$work/metadata"; then grep -c 'reloadable="1"' "$work/metadata"; else echo 0; fi)"
done

is "libovnha(3) has every installed header" \
	"$(section "$library_page" HEADERS | sed -n 's/\\-/-/g;s|^\.B ovnha/||p' | LC_ALL=C sort)" \
	"$(sed -n 's|^ovnhainclude_HEADERS = ||p' "$OVNHA_SRCDIR/libovnha/automake.mk" | xargs basename -a)"

finish
