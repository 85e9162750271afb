#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Durable mode of the gate and the feeder: see gate_durable_cases.py.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

PATH=$PATH:/usr/sbin:/sbin
command -v python3 >/dev/null || skip_all "python3 is not installed"
command -v ovsdb-server >/dev/null || skip_all "Open vSwitch is not installed"
exec python3 -B "$OVNHA_SRCDIR/tests/integration/gate_durable_cases.py"
