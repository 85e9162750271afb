#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The documents: every block of commands is run by a cluster test, or says that it is not, and every
# example is run; every link leads somewhere; every page can be found from the README; every folder is
# explained.

# shellcheck disable=SC2317 # is_followed and has_a_test are called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/document.sh
. "$OVNHA_SRCDIR/tests/lib/document.sh"

cd "$OVNHA_SRCDIR"

pages() {
	find README doc -name '*.md' -o -name README | sort
}

commands_without_a_block() { # FILE: indented ones, which no test finds
	awk '/^ *```/ { inside = !inside } !inside && /^ {4,}(sudo )?(pcs|crm|ovnha|crm_[a-z]+|ovn-[a-z]+|systemctl|\.\/bootstrap|make) / { print FILENAME ":" FNR ": " $0 }' "$1"
}

is_followed() { # PAGE STEP
	grep -rqE "follow(_until_well|_in_tree)? ${1%.md} $2( |\$)" tests/cluster tests/field tests/packaging
}

has_a_test() { # EXAMPLE: that is more than a remark
	grep -rqE "^[^#]*\<${1//./\\.}\>" tests/cluster tests/field
}

dead_links() { # FILE
	local target
	{ grep -oE '\]\([^)#:]+' "$1" || true; } | cut -c3- | grep -vE '^https?$' | while read -r target; do
		[[ -e ${1%/*}/$target || ($1 == README && -e $target) ]] || echo "$1: $target"
	done
}

missing_files() { # that doc/architecture.md names as FOLDER/FILE
	local name
	# shellcheck disable=SC2016 # the document's quotes
	for name in $(grep -oE '`[a-z]+/[a-z_]+`' doc/architecture.md | tr -d '`' | sort -u); do
		[[ -e agent/$name.c || -e libovnha/$name.c || $name == ovnha/* ]] || echo "$name"
	done
}

folders_without_a_row() {
	local folder
	for folder in agent/*/ cli/ libovnha/; do
		grep -q "^| \`$folder\` |" doc/architecture.md || echo "$folder"
	done
}

# One a line, whatever lines they are broken into.
commands_of() { # PREFIX FILE
	sed -z 's/\\\n//g' "$2" | sed -n "s/^[[:space:]]*$1//p" | tr -s ' \t' ' '
}

packages_of_a_node() { # programs bring the library's part of themselves
	sed -n 's/^Package: \(.*\)/\1_*.deb/p' debian/control | grep -v '^lib' | sort
}

is "doc/architecture.md has all folders" "$(folders_without_a_row)" ""
is "doc/architecture.md names files that are there" "$(missing_files)" ""
is "the demonstration types what the README has" \
	"$(commands_of 'type_on node1 ' tests/cluster/demo | grep '^pcs ' | sed 's/[$]VIP/192.0.2.10/')" \
	"$(commands_of '' README | grep '^pcs ')"
is "doc/install.md installs what is needed on a node" \
	"$(grep -oE '[a-z0-9-]+_\*\.deb' doc/install.md | sort)" "$(packages_of_a_node)"
if [[ -x $OVNHA_BUILDDIR/agent/ovn-relay ]] && command -v python3 >/dev/null; then
	is "doc/parameters.md is as the agents have it" \
		"$(tests/lib/parameters "$OVNHA_BUILDDIR"/agent/{ovndb-servers,ovn-northd,ovn-relay})" "$(<doc/parameters.md)"
fi
for page in $(pages); do
	is "$page: its commands are run, or say that they are not" "$(document_unmarked "$page")" ""
	is "$page: no commands beside" "$(commands_without_a_block "$page")" ""
	is "$page: no dead links" "$(dead_links "$page")" ""
	for step in $(document_steps "$page"); do
		ok "$page: $step is run" is_followed "${page##*/}" "$step"
	done
	if [[ $page == doc/*.md ]]; then
		ok "$page: the README leads there" grep -q "$page" README
	fi
done
for example in crm-examples/*; do
	ok "$example is run" has_a_test "${example##*/}"
done
finish
