#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# `ovnha status` during a role change, and after a degraded result.  Pacemaker's own tools read the state from a file.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
PATH=$PATH:/usr/sbin:/sbin
command -v crm_simulate >/dev/null || skip_all "Pacemaker is not installed"
export LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work CIB_file=$work/cib

# Three replicas run, and none is promoted.
crm_simulate --xml-file "$OVNHA_SRCDIR/tests/data/pacemaker/plain.cib.xml" --quorum true \
	--node-up node1 --node-up node2 --node-up node3 -S -O "$work/started" >/dev/null

status_during() { # OPERATION: on node1
	local key=1:9:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx
	local entry="<lrm_rsc_op id='pending' operation='$1' operation_key='ovndb_$1_0' call-id='-1' rc-code='193' \
op-status='-1' interval='0' last-rc-change='4000000000' transition-key='$key' transition-magic='-1:193;$key'/>"
	sed "0,/<lrm_resource id=.ovndb.[^>]*>/s||&$entry|" "$work/started" >"$CIB_file"
	"$OVNHA_BUILDDIR/cli/ovnha" status --all || true
}

for change in promote:Promoting demote:Demoting start:Starting stop:Stopping; do
	text=$(status_during "${change%:*}")
	ok "the table shows ${change#*:}" grep "^node1 *${change#*:}" <<<"$text"
	case $change in
	*mote:*) ok "... and the cause is the transition" grep "no node is promoted yet: .* in progress" <<<"$text" ;;
	*) ok "... and the transition hides no other cause" not grep "no node is promoted yet" <<<"$text" ;;
	esac
	ok "... and the instance is not called stopped" not grep "is stopped on node1" <<<"$text"
done

degrade() { # CALL-ID: of a monitor on node1
	local key=1:9:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx
	local entry="<lrm_rsc_op id='ovndb_last_failure_0' operation='monitor' operation_key='ovndb_monitor_30000' \
call-id='$1' rc-code='190' exit-reason='nb cannot replicate' op-status='0' interval='30000' last-rc-change='1' \
transition-key='$key' transition-magic='0:190;$key'/>"
	sed "0,/<lrm_resource id=.ovndb.[^>]*>/s||&$entry|" "$work/started" >"$CIB_file"
	text=$("$OVNHA_BUILDDIR/cli/ovnha" status --all) || true
}

degrade 99
ok "a degraded exit code is reported" grep "degraded on node1: nb cannot replicate" <<<"$text"
degrade 1
ok "Pacemaker still lists it after a restart" grep "cannot replicate" <(crm_mon -1)
ok "... but the status does not" not grep "cannot replicate" <<<"$text"

finish
