#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Undo, restore, salvage, resumes, compactions and restarts in random order: see mixed_property.py.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
command -v python3 >/dev/null || skip_all "there is no python3"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

# `bash agent NODE ACTION` runs the resource agent.
config+=(OCF_RESKEY_databases=nb)
{
	declare -p agent helper module work host_path config
	declare -f run rundir dbdir state_dir
	# shellcheck disable=SC2016 # for that script
	echo 'run "$@"; cat "$work/err" >&2; exit "$code"'
} >"$work/agent"
python3 -B "$OVNHA_SRCDIR/tests/integration/mixed_property.py" "$work"
