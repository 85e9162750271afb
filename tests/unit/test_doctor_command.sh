#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# `ovnha doctor` on configurations in files: its words, its exit codes, its list of checks.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

data=$OVNHA_SRCDIR/tests/data/pacemaker
ovnha=$OVNHA_BUILDDIR/cli/ovnha
work=$(mktemp -d)
on_exit rm -rf "$work"

doctor() { # ARGUMENT...
	LD_LIBRARY_PATH="$OVNHA_BUILDDIR/libovnha/.libs" "$ovnha" doctor "$@" 2>&1
}

ends_with() { # CODE PATTERN ARGUMENT...
	local wanted=$1 pattern=$2 code=0 told
	shift 2
	told=$(doctor "$@") || code=$?
	if [[ $code == "$wanted" && $told =~ $pattern ]]; then
		pass "doctor ${*##*/} ends with $wanted"
	else
		fail "doctor ${*##*/} ends with $wanted" "$code: $told"
	fi
}

# The one of the data with a fencing device.
sed -e '/"stonith-enabled"/s/false/true/' \
	-e 's|</resources>|<primitive id="fence" class="stonith" type="fence_x"/>&|' \
	"$data/plain.cib.xml" >"$work/good.xml"
sed '/name="notify" value/d' "$work/good.xml" >"$work/warning.xml"
sed 's/provider="ovnha"/provider="ovn"/' "$work/good.xml" >"$work/stock.xml"
echo '<cib/>' >"$work/empty.xml"

ends_with 0 "No problems found" --cib "$work/good.xml"
ends_with 1 "warning   notify: .*pcs: pcs resource meta.*crm: crm resource meta" --cib "$work/warning.xml"
ends_with 2 "critical  fencing: " --cib "$data/plain.cib.xml"
ends_with 3 "no resource of type ocf:ovnha:ovndb-servers" --cib "$work/empty.xml"
ends_with 3 "ovndb uses the stock agent, .*see doc/migration.md" --cib "$work/stock.xml"
ends_with 3 "cannot read" --cib "$work/nothing.xml"
sed 's/$/\r/' "$work/good.xml" | iconv -f UTF-8 -t UTF-16 >"$work/windows.xml"
ends_with 0 "No problems found" --cib - <"$work/windows.xml"
sed '5s/"//' "$work/good.xml" >"$work/typo.xml"
ends_with 3 "cannot read $work/typo.xml: invalid XML in line 5: AttValue" --cib "$work/typo.xml"
CIB_file=$work/typo.xml ends_with 3 "CIB_file: cannot read $work/typo.xml: invalid XML in line 5" --json
ends_with 3 "cannot be combined" --cib "$work/good.xml" --preflight "$work/good.xml"
ends_with 3 "cannot read $work/typo.xml: invalid XML in line 5" --preflight "$work/typo.xml"
ends_with 3 "unexpected operand 'node1'" --cib "$work/good.xml" node1


# A file has no state, but it shows which nodes a device could fence.
with_device() { # NAME CONTENT-OF-THE-DEVICE [SED-SCRIPT]
	sed -e "s|type=\"fence_x\"/>|type=\"fence_x\">$2</primitive>|" -e "${3-}" "$work/good.xml" >"$work/$1.xml"
}
pair() { # instance|meta NAME VALUE
	echo "<$1_attributes id='set'><nvpair id='pair' name='$2' value='$3'/></$1_attributes>"
}
ban() { # NODE
	echo "<rsc_location id='not-$1' rsc='fence' node='$1' score='-INFINITY'/>"
}
with_device list "$(pair instance pcmk_host_list 'node1 node2')"
with_device map "$(pair instance pcmk_host_map 'node1:1;node3:3')"
with_device disabled "$(pair meta target-role Stopped)"
with_device banned "" "s|</constraints>|$(ban node2)$(ban node3)&|"
with_device avoids-one "" "s|</constraints>|$(ban node2)&|"
with_device level "" "s|</constraints>|&<fencing-topology><fencing-level id='l' index='1' target='node2' devices='gone'/></fencing-topology>|"
with_device storage "" s/fence_x/fence_scsi/
ends_with 2 "critical  fencing: .*no fencing device covers node3" --cib "$work/list.xml"
ends_with 2 "critical  fencing: .*no fencing device covers node2" --cib "$work/map.xml"
ends_with 2 "critical  fencing: .*fence for node1 is disabled" --cib "$work/disabled.xml"
ends_with 2 "critical  fencing: .*fence for node1 is banned" --cib "$work/banned.xml"
ends_with 2 "critical  fencing: .*no fencing device covers node2" --cib "$work/level.xml"
ends_with 2 "critical  fencing: .*cuts off only its storage" --cib "$work/storage.xml"
ends_with 0 "unchecked: a file has only the configuration.*No problems found by the checks that ran" --cib "$work/avoids-one.xml"

unknown_checks() { # that the notes name
	grep -oE '"[a-z, -]+"' "$OVNHA_SRCDIR/cli/doctor/unchecked.c" | grep -E ',|^"[a-z-]+"' | tr -d '"' | tr , '\n' |
		grep -E '^ ?[a-z-]+$' | tr -d ' ' | grep -vxFf <(doctor --list | cut -d' ' -f1) || true
}
is "the notes name only checks that exist" "$(unknown_checks)" ""

is "--json" "$(doctor --json --cib "$data/plain.cib.xml" | python3 -c 'import json, sys
all = json.load(sys.stdin)
print(all["schema"], all["resource"], *[(one["check"], one["severity"]) for one in all["findings"]])')" \
	"2 ovndb ('fencing', 'critical') ('vip-restart', 'info') ('plain-ports', 'info') ('unchecked', 'info')"

ends_with 0 "token +The Corosync token timeout is below 300 ms or above 10 s. .this node." --list
is "--list has a name and a sentence on each line" \
	"$(doctor --list | grep -vE '^[a-z-]+ +[^ ].*\.( \((this node|all nodes)\))?$' || true)" ""
finish
