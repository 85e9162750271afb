#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The replication port of the gate: see gate_replication_cases.py.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

PATH=$PATH:/usr/sbin:/sbin
command -v python3 >/dev/null || skip_all "python3 is not installed"
command -v ovsdb-server >/dev/null || skip_all "Open vSwitch is not installed"
exec python3 -B "$OVNHA_SRCDIR/tests/integration/gate_replication_cases.py"
