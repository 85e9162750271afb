#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Every entry of tests/field/list names an existing test and existing parts, and tests/run/field runs it.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"

# A part is a function of the test, an option, parameter or file system that it handles, or a file in crm-examples.
has_part() { # TEST PART
	if grep '^# Options: ' "$1" | grep -qwF -- "$2"; then return 0; fi
	case $2 in
	--*) grep -qF -- "== $2 ]]" "$1" ;;
	[0-9]*) ;; # the value of an option
	*=*) grep -qF "PARAMETER=VALUE" "$1" ;;
	*.crm | *.pcs) [[ -f $OVNHA_SRCDIR/crm-examples/$2 ]] ;;
	*:*) grep -qF "ACTION:NODES" "$1" && grep -qw -- "${2%%:*}" "$1" ;;
	asynchronous | subdirectory) grep -qF "[$2]" "$1" || grep -q "^$2() {" "$1" ;;
	fast | slow) grep -qF "[fast|slow]" "$1" || grep -q "^$2() {" "$1" ;;
	ext4 | xfs) grep -qF "[ext4|xfs" "$1" ;;
	*) grep -q "^$2() {" "$1" ;;
	esac
}

problems() { # TESTS-DIRECTORY
	local list name test parts part
	local -A seen=()
	list=$("$1/run/field" --list) || echo "the list is unreadable"
	while read -r name test parts; do
		[[ ! ${seen[$name]-} && ! -e $1/field/$name ]] || echo "$name: duplicate name"
		seen[$name]=yes
		[[ $parts ]] || echo "$name: no parts"
		if [[ $test == field/in-bundle || $test == field/resuming ]]; then read -r test parts <<<"$parts"; fi
		if [[ ! -f $1/$test || ! -x $1/$test ]]; then
			echo "$name: unknown test $test"
			continue
		fi
		for part in $parts; do
			has_part "$1/$test" "$part" || echo "$name: unknown part $part"
		done
	done <<<"$list"
}

is "every entry has a unique name, an existing test and existing parts" "$(problems "$OVNHA_SRCDIR/tests")" ""

mkdir "$work"/{run,field,cluster}
cp "$OVNHA_SRCDIR/tests/run/field" "$work/run"
cat >"$work/cluster/test-a" <<'TEST'
#!/bin/bash
one() { :; }
two() { :; }
echo "${0##*/} $# $*"
exit 3
TEST
chmod +x "$work/cluster/test-a"
cp "$work/cluster/test-a" "$work/field/test-b"
cat >"$work/field/list" <<'LIST'
# A comment.
test-a  cluster/test-a  one \
	two

test-a  cluster/test-a  one
test-c  cluster/test-c  one
test-d  cluster/test-a  three --four five.crm
test-e  cluster/test-a
LIST

field() { # ARGUMENT...: prints the output and the exit code
	"$work/run/field" "$@" 2>&1 || echo "exit $?"
}

is "an entry runs with its parts and returns the test's exit code" "$(field test-a)" $'test-a 2 one two\nexit 3'
is "a program in tests/field runs by its name" "$(field test-b)" $'test-b 0 \nexit 3'
is "--command prints the command" "$(field --command test-a)" "$(readlink -f "$work")"$'/cluster/test-a\none\ntwo'
is "an unknown name is an error" "$(field test-z)" \
	"field: unknown test 'test-z': use a name from tests/field/list or a program in tests/field"$'\nexit 2'

echo "test-b  cluster/test-a  one" >>"$work/field/list"
is "invalid entries are found" "$(problems "$work")" "test-a: duplicate name
test-c: unknown test cluster/test-c
test-d: unknown part three
test-d: unknown part --four
test-d: unknown part five.crm
test-e: no parts
test-b: duplicate name"
finish
