#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The documents: every block of commands is run by a cluster test, or says that it is not, and every
# example is run; every link leads somewhere; every page can be found from the README and from the index;
# every folder is explained; every finding of the status has its place in the manual.

# shellcheck disable=SC2317 # is_followed, has_a_test and exits_as_expected are called by ok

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
	grep -rqE "follow(_until_well|_until_exit|_in_tree)? ${1%.md} $2( |\$)" tests/cluster tests/field tests/packaging tests/upgrade
}

# The steps that cluster tests run, but that no page has.  Those tests would find out only much later.
missing_steps() {
	local page step
	grep -rhoE '^\s*follow(_until_well|_until_exit|_in_tree)? [a-z-]+ [a-z0-9-]+' tests/cluster tests/field tests/packaging tests/upgrade |
		while read -r _ page step; do
			[[ $(document_where "doc/$page.md" "$step") ]] || echo "$page: $step"
		done
}

anchors() { # FILE: of its headings, as GitHub derives them
	awk '/^ *```[a-z]*( |$)/ { inside = !inside } !inside && sub(/^#+ /, "") { print tolower($0) }' "$1" |
		sed 's/[^a-z0-9 _-]//g; s/ /-/g'
}

dead_anchors() { # FILE
	local link page
	{ grep -oE '\]\([^):#]*#[^)]+' "$1" || true; } | cut -c3- | while read -r link; do
		page=$1
		[[ $link == '#'* ]] || page=$(dirname "$1")/${link%%#*}
		[[ $'\n'$(anchors "$page")$'\n' == *$'\n'"${link#*#}"$'\n'* ]] || echo "$1: $link"
	done
}

finding_codes() {
	sed -n 's/^ *X([A-Z_]*, "\([^"]*\)".*/\1/p' cli/view/finding_kinds.h | sort
}

# The anchors that stand directly before a heading.
places() {
	awk '/^<a id=/ { pending = pending $0; next } /^## / { print pending } /./ { pending = "" }' doc/troubleshooting.md |
		grep -oP '<a id="\K[^"]+(?="></a>)' | sort
}

# Messages may abbreviate a heading.
missing_sections() {
	local section
	grep -rhzoP 'OVNHA_SEE\(\s*"\K[^"]+' --include='*.[ch]' cli | sort -zu | while read -rd '' section; do
		grep -q "^## $section" doc/troubleshooting.md || echo "$section"
	done
}

exits_as_expected() { # CODES COMMANDS
	bash -ec "$(document_expect_exit "$1" "$2")"
}

has_a_test() { # EXAMPLE: that is more than a remark
	grep -rqE "^[^#]*\<${1//./\\.}\>" tests/cluster tests/field
}

# pods.pcs creates its own cluster.
unchecked_examples() {
	grep -l ocf:ovnha:ovndb-servers crm-examples/*.{pcs,crm} | grep -v /pods.pcs |
		xargs grep -LE '^ovnha doctor .* --preflight |^#     sh load-crm.sh ' || true
}

dead_links() { # FILE
	local target
	{ grep -oE '\]\([^)#:]+' "$1" || true; } | cut -c3- | grep -vE '^https?$' | while read -r target; do
		[[ -e ${1%/*}/$target || ($1 == README && -e $target) ]] || echo "$1: $target"
	done
}

missing_files() { # that doc/development/architecture.md names as FOLDER/FILE
	local name
	# shellcheck disable=SC2016 # the document's quotes
	for name in $(grep -oE '`([a-z]+/)+[a-z_]+`' doc/development/architecture.md | tr -d '`' | sort -u); do
		[[ -e agent/$name.c || -e libovnha/$name.c || $name == ovnha/* ]] || echo "$name"
	done
}

folders_without_a_row() {
	local folder
	for folder in agent/*/ cli/ libovnha/; do
		grep -q "^| \`$folder\` |" doc/development/architecture.md || echo "$folder"
	done
}

# One a line, whatever lines they are broken into.
commands_of() { # PREFIX FILE
	sed -z 's/\\\n//g' "$2" | sed -n "s/^[[:space:]]*$1//p" | tr -s ' \t' ' '
}

packages_of_a_node() { # programs bring the library's part of themselves
	sed -n 's/^Package: \(.*\)/\1_*.deb/p' debian/control | grep -v '^lib' | sort
}

is "doc/development/architecture.md has all folders" "$(folders_without_a_row)" ""
is "doc/development/architecture.md names files that are there" "$(missing_files)" ""
is "the README builds the tutorial's site" \
	"$(commands_of '' README | grep -E '^(pcs|ovnha doctor) ')" \
	"$(commands_of '' <(document_commands doc/tutorial.md create; document_commands doc/tutorial.md start))"
is "the tutorial creates the TLS files as doc/security.md does" \
	"$(document_commands doc/tutorial.md tls | sed '/req+sign client/,$d')" "$(document_commands doc/security.md authority)"
is "doc/install.md installs what is needed on a node" \
	"$(grep -oE '[a-z0-9-]+_\*\.deb' doc/install.md | sort)" "$(packages_of_a_node)"
if [[ -x $OVNHA_BUILDDIR/agent/ovn-relay ]] && command -v python3 >/dev/null; then
	is "doc/parameters.md is as the agents have it" \
		"$(tests/lib/parameters "$OVNHA_BUILDDIR"/agent/{ovndb-servers,ovn-northd,ovn-relay,cluster-proxy})" "$(<doc/parameters.md)"
fi
ok "a step may exit with an expected code" exits_as_expected '[12]' $'true\n(exit 2)'
refused "but not with another code" exits_as_expected '[12]' '(exit 3)'
refused "nor with 0" exits_as_expected 1 true
refused "and its earlier commands must succeed" exits_as_expected 1 $'false\nfalse'
is "each finding code has one place, and each place a code" "$(places)" "$(finding_codes)"
is "no row of a finding was overlooked" "$(finding_codes | wc -l)" "$(grep -c '^ *X(' cli/view/finding_kinds.h)"
is "no heading has the anchor of a place" "$(anchors doc/troubleshooting.md | sort | comm -12 - <(places))" ""
is "the sections that messages cite exist" "$(missing_sections)" ""
is "the steps that tests run exist" "$(missing_steps)" ""
for page in $(pages); do
	is "$page: its commands are run, or say that they are not" "$(document_unmarked "$page")" ""
	is "$page: no commands beside" "$(commands_without_a_block "$page")" ""
	is "$page: no dead links" "$(dead_links "$page")" ""
	is "$page: no dead anchors" "$(dead_anchors "$page")" ""
	is "$page: step names are unique" "$(document_steps "$page" | sort | uniq -d)" ""
	is "$page: no command hides its exit code" "$(grep -nF '|| true' "$page" || true)" ""
	for step in $(document_steps "$page"); do
		ok "$page: $step is run" is_followed "${page##*/}" "$step"
	done
	if [[ $page == doc/*.md && ($page != doc/*/* || $page == */README.md) ]]; then
		ok "$page: the README leads there" grep -q "$page" README
	fi
	if [[ $page == doc/*.md && $page != */README.md ]]; then
		ok "$page: the index lists it" grep -qF "](${page##*/})" "${page%/*}/README.md"
	fi
done
is "no recipe has a password, or takes one on a command line" \
	"$(grep -nE 'CHANGE.ME|\<passw(or)?d=[^'"'"']|_password: |host auth .* -p |\| *chpasswd' README.md doc/*.md crm-examples/*)" ""
is "each recipe for a witness requires TLS" "$(grep -h 'model net host=' doc/*.md crm-examples/* | grep -v tls=required)" ""
is "no recipe writes a database with the default mode" \
	"$(grep -nE '^ *(ovsdb-tool (convert|cluster-to-standalone)|cp .*\.db |(ovsdb-client backup|ovnha salvage) .*>)' doc/*.md)" ""
is "each example checks the cluster before it creates the databases" "$(unchecked_examples)" ""
for example in crm-examples/*; do
	ok "$example is run" has_a_test "${example##*/}"
done
finish
