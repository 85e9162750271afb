#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# `ovnha-helper guarded-peer` with Pacemaker's own tools on CIB files: which configurations bar an
# unguarded instance on node3 from promotion.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

PATH=$PATH:/usr/sbin:/sbin
command -v crm_simulate >/dev/null || skip_all "Pacemaker is not installed"
work=$(mktemp -d)
on_exit rm -rf "$work"

expect() { # DESCRIPTION NODE CIB [SED-SCRIPT]
	sed "${4-}" "$OVNHA_SRCDIR/tests/data/pacemaker/$3.cib.xml" >"$work/cib.xml"
	is "$1" "$(CIB_file=$work/cib.xml "$OVNHA_BUILDDIR/agent/ovnha-helper" guarded-peer ovndb node3 60000)" \
		"{\"guarded\": \"$2\"}"
}

first_start='/ovnha-ovndb-record/d;'
opt_in='s|name="dc-deadtime" value="2s"/>|&<nvpair id="s" name="symmetric-cluster" value="false"/>|;
	s|<constraints>|&<rsc_location id="l" rsc="ovndb-clone" node="node3" score="1"/>|'

expect "guarded nodes" node1 plain
expect "guarded nodes at the first start" node1 plain "$first_start"
expect "guarded nodes that may not run it any more" node1 plain "$opt_in"
expect "guarded nodes that never ran it" "" plain "$first_start$opt_in"
expect "guard=no everywhere, with old replication state" "" plain \
	's|name="manage_northd" value="yes"|name="guard" value="no"|'
expect "a bundle" "" bundle

proxy='s|</bundle>|&<primitive id="p" class="ocf" provider="ovnha" type="cluster-proxy"><instance_attributes \
id="i"><nvpair id="r" name="resource" value="ovndb"/></instance_attributes></primitive>|;'
mapping='s|<storage>|&<storage-mapping id="m" source-dir="/run/ovnha" target-dir="/run/ovnha"/>|;'
ban='s|<constraints>|&<rsc_location id="l" rsc="ovndb-bundle" node="node1" score="-INFINITY"/>|'

expect "a bundle that cannot see its proxy yet" "" bundle "$proxy"
expect "a guarded bundle" node1 bundle "$proxy$mapping"
expect "a guarded bundle that is banned from a host" node2 bundle "$proxy$mapping$ban"
finish
