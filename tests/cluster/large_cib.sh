# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# large_cib.sh - enlarges the CIB with resources that cause no actions; after lib.sh.

# About 2.2 KB each.  They are stopped, and a constraint prevents their probes.
other_resources_xml() { # N
	local i key
	echo '<configuration><resources>'
	for ((i = 1; i <= $1; i++)); do
		echo "<primitive id='other-$i' class='ocf' provider='pacemaker' type='Dummy'>"
		echo "<meta_attributes id='other-$i-meta'>"
		echo "<nvpair id='other-$i-role' name='target-role' value='Stopped'/>"
		for ((key = 1; key <= 20; key++)); do
			echo "<nvpair id='other-$i-option-$key' name='option-$key' value='/var/lib/other-$i/option-$key'/>"
		done
		echo '</meta_attributes></primitive>'
	done
	echo '</resources><constraints>'
	echo "<rsc_location id='other-unprobed' rsc-pattern='^other-' resource-discovery='never'>"
	echo "<rule id='other-rule' score='-INFINITY'>"
	echo "<expression id='other-anywhere' attribute='#uname' operation='defined'/>"
	echo '</rule></rsc_location></constraints></configuration>'
}

# shellcheck disable=SC2154 # scratch is lib.sh's
add_other_resources() { # N
	other_resources_xml "$1" >"$scratch/other-resources" &&
		on "$(observer)" cibadmin --modify --allow-create --scope configuration --xml-pipe <"$scratch/other-resources"
}

cib_bytes() {
	local cib
	cib=$(on "$(observer)" cibadmin --query) || return
	echo "${#cib}"
}
