#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_mutations - each mutation still applies, and names a guarantee and a test of CI; each guarantee has one.

set -euo pipefail
# shellcheck source=tests/lib/tap.sh
. "${OVNHA_SRCDIR:?}/tests/lib/tap.sh"

[[ -x $OVNHA_BUILDDIR/tests/simulation/test_simulation ]] || skip_all "the simulator is not built"
exec python3 "$OVNHA_SRCDIR/tests/mutation/run" --check "$OVNHA_BUILDDIR"
