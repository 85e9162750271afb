#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Loads a crmsh example that creates the OVN databases, unless the cluster lacks the fencing or the
# witness that it needs.  `crm configure load update` alone does not check that.
#     sh load-crm.sh three-nodes.crm

set -eu

example=${1:?name the .crm file to load}
resource=$(awk '$1 == "primitive" && $3 == "ocf:ovnha:ovndb-servers" { print $2 }' "$example")

# Try it on a copy of the CIB first.
cib=$(mktemp)
trap 'rm -f "$cib"' EXIT
cibadmin --query >"$cib"
CIB_file=$cib crm configure load update "$example"
ovnha doctor ${resource:+--resource "$resource"} --preflight "$cib"

crm configure load update "$example"
