#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The daemon and ovnha read generated CIBs as crm_mon, crm_resource and crm_simulate do.
# OVNHA_TEST_SEED is the first seed, and OVNHA_TEST_CIBS the number of CIBs.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

for program in python3 cibadmin crm_mon crm_resource crm_simulate; do
	command -v "$program" >/dev/null || skip_all "$program is not installed"
done
first=${OVNHA_TEST_SEED:-1}
end=$((first + ${OVNHA_TEST_CIBS:-16}))

for ((seed = first; seed < end; seed += count)); do
	count=$((end - seed < 8 ? end - seed : 8))
	ok "seeds $seed to $((seed + count - 1))" \
		"$OVNHA_SRCDIR/tests/lib/compare-cib" "$OVNHA_BUILDDIR/tests/lib/read_cib" "$seed" "$count"
done
finish
