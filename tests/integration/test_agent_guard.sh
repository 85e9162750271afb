#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# An instance without a cluster starts only with guard=no on all nodes, and is not promoted beside
# guarded ones.  Pacemaker's cibadmin reads the CIB from a file.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

command -v cibadmin >/dev/null || skip_all "Pacemaker is not installed"

use_cib() { # DESCRIPTION [SED-SCRIPT]: of a cluster that has a replication state
	expecting=$1
	sed "${2-}" "$OVNHA_SRCDIR/tests/data/pacemaker/plain.cib.xml" >"$work/cib.xml"
}

guard_on() { # NODE VALUE: a sed script that adds a rule
	echo "s|<instance_attributes id=\"ovndb-instance_attributes\">|<instance_attributes id=\"s\" score=\"9\">\
<rule id=\"r\" score=\"0\"><expression id=\"e\" attribute=\"#uname\" operation=\"eq\" value=\"$1\"/></rule>\
<nvpair id=\"g\" name=\"guard\" value=\"$2\"/></instance_attributes>&|;"
}

mkdir "$work/bin"
cat >"$work/bin/attrd_updater" <<END
#!/bin/sh
[ "\$2" != master-ovndb ] || printf %s "\$4" >$work/score
END
chmod 755 "$work/bin/attrd_updater"
host_path=$work/bin:$host_path

score_after_monitor() {
	run 1 monitor "${as_unpromoted[@]}"
	((code == 0)) && cat "$work/score"
}

no_guard='s|name="manage_northd" value="yes"|name="guard" value="no"|;'
no_state='/ovnha-ovndb-record/d;'
remedies="cluster node.*cluster proxy.*guard=no.*writes can be lost"

for setting in guard= guard=yes guard=1; do
	expecting=$setting
	expect 1 start 5 "$remedies" "OCF_RESKEY_$setting"
done
expecting=synchronous=none
expect 1 start 5 "$remedies" OCF_RESKEY_guard= OCF_RESKEY_synchronous=none
ok "Pacemaker shows the whole reason" test "${#reason}" -le 128
is "[data-loss] no server has started" "$(processes)$(ls "$(dbdir 1)")" ""
expect 1 monitor 7 "${probe[@]}" OCF_RESKEY_guard=
expect 1 stop 0 OCF_RESKEY_guard=

config+=(CIB_file="$work/cib.xml")
use_cib "guard=no on this node" "$(guard_on node1 no)"
expect 1 start 2 "^guard must be the same on all nodes"
use_cib "guard=yes on another node" "$no_guard$no_state$(guard_on node2 yes)"
expect 1 start 2 "^guard must be the same on all nodes"
is "[data-loss] no server has started" "$(processes)" ""
use_cib "a resource that is not in the CIB" 's/"ovndb"/"other"/'
expect 1 start 0
expect 1 stop 0

use_cib "guard=no on all nodes, and a former replication state" "$no_guard"
expect 1 start 0
expect 1 promote 0
expect 1 demote 0
use_cib "[data-loss] another node has become guarded" "$no_guard$(guard_on node2 yes)"
expect 1 promote 1 "cannot be promoted beside guarded ones"

use_cib "[data-loss] the CIB does not respond" "$no_guard"
mkdir "$work/silent"
printf '#!/bin/sh\nexec sleep infinity # fault: no reply\n' >"$work/silent/cibadmin"
chmod 755 "$work/silent/cibadmin"
host_path=$work/silent:$host_path expect 1 promote 1 "the CIB cannot be read" OCF_RESKEY_CRM_meta_timeout=10000
by_pacemaker=OCF_RESKEY_CRM_meta_on_node_uuid=1
use_cib "[data-loss] the CIB is not XML" "${no_guard}s/<cib/</"
expect 1 promote 1 "the CIB cannot be read" "$by_pacemaker"
use_cib "[data-loss] the query fails at once" "$no_guard"
expect 1 promote 1 "the CIB cannot be read" "$by_pacemaker" CIB_file="$work/missing.xml"
expect 1 promote 1 "the CIB cannot be read" "$by_pacemaker" OVNHA_HELPER="$work/missing"
is "the servers are still replicas" "$(state 1 nb) $(state 1 sb)" "backup backup"

# What ovnha 1.4.0 has left of an instance that found no cluster.
sed -i -E 's/("guarded": )[^,]*/\1"no"/' "$(memory 1)"
config+=(OCF_RESKEY_guard=)
use_cib "started by 1.4.0, before any instance is guarded" "$no_state"
is "it offers a score" "$(score_after_monitor)" 5
use_cib "[data-loss] started by 1.4.0 beside guarded instances"
is "its next monitor withdraws the score" "$(score_after_monitor)" -INFINITY
expect 1 promote 1 "cannot be promoted beside guarded ones"
use_cib "[data-loss] started by 1.4.0, and the CIB is unreadable" 's/<cib/</'
expect 1 promote 1 "cannot check whether other instances are guarded"
use_cib "[outage] started by 1.4.0, like all the others" "$no_state"
is "it offers a score again" "$(score_after_monitor)" 5
expect 1 promote 0
expect 1 monitor 8 "${as_promoted[@]}"
ok "it serves" ovn-nbctl --timeout=30 --db="tcp:$vip:6641" ls-add served
expect 1 reload-agent 0
use_cib "a guarded instance has appeared beside the active one"
expect 1 monitor 8 "${as_promoted[@]}"
is "it keeps its score" "$(<"$work/score")" 100
expect 1 demote 0
is "its demotion withdraws the score" "$(<"$work/score")" -INFINITY
use_cib "no instance is guarded" "$no_state"
expect 1 stop 0
expecting="it has stopped"
expect 1 start 5 "$remedies"
expect 1 start 0 OCF_RESKEY_guard=no
is "[data-loss] it has its rows" "$(switches 1)" served
expect 1 stop 0 OCF_RESKEY_guard=no
finish
