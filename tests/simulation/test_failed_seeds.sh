#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_failed_seeds - every seed of the simulator that has ever failed.

set -euo pipefail
# shellcheck source=tests/lib/tap.sh
. "${OVNHA_SRCDIR:?}/tests/lib/tap.sh"

[[ -x $OVNHA_BUILDDIR/tests/simulation/test_simulation ]] || skip_all "the simulator is not built"
exec "$OVNHA_SRCDIR/tests/simulation/seeds" kept
