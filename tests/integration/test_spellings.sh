#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The readers of database files against ovsdb-tool: see spelling_cases.py.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

PATH=$PATH:/usr/sbin:/sbin
command -v python3 >/dev/null || skip_all "there is no python3"
[[ -e /usr/share/ovn/ovn-ic-nb.ovsschema ]] || skip_all "OVN is not installed"
exec python3 -B "$OVNHA_SRCDIR/tests/integration/spelling_cases.py"
