#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# `ovnha switchover` waits until the CIB has the active node's generation.  Pacemaker's tools are replaced
# by recorded output, in which node3 is active.

# shellcheck disable=SC2317 # questions are called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
data=$OVNHA_SRCDIR/tests/data/pacemaker
mkdir "$work/bin" "$work/state"
export LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/state PATH=$work/bin:$PATH

printf '#!/bin/sh\ncat "%s"\n' "$data/plain.crm_mon.xml" >"$work/bin/crm_mon"
printf '#!/bin/sh\necho "%s"\n' "<pacemaker-result><crmd state='S_IDLE'/></pacemaker-result>" >"$work/bin/crmadmin"
cat >"$work/bin/cibadmin" <<SCRIPT
#!/bin/sh
echo >>"$work/queries"
if [ "\$(wc -l <"$work/queries")" -le "\$N_EARLY" ]; then cat "$work/early"; else cat "$work/late"; fi
SCRIPT
chmod +x "$work/bin"/*

cib() { # NUMBER ATTEMPT-NODE REPLICA...: with these replicas in sync
	local in_sync='"node3":""' attempt='' number=0 node record
	for node in "${@:3}"; do in_sync+=",\"$node\":\"e207f4d5-5576-4fbf-b479-0a71ed675df3\""; done
	[[ ! $2 ]] || attempt=b148ff25-dfd2-47f3-8099-c6926ca05085 number=$(($1 + 1))
	record=$(printf '{"active":"node3","attempt":"%s","attempt-counter":%d,"attempt-node":"%s","counter":%d,%s%s}' \
		"$attempt" "$number" "$2" "$1" '"format":1,"generation":"cb837637-0a9f-40f4-8520-4a7759c77fe8",' \
		"\"in-sync\":{$in_sync},\"leaving\":{},\"revision\":2")
	sed "/ovnha-ovndb-record/s|value=\"[^\"]*\"|value='$record'|" "$data/plain.cib.xml"
}

check_target() { # N: the first N queries get the early CIB
	: >"$work/queries"
	N_EARLY=$1 timeout 120 "$OVNHA_BUILDDIR/cli/ovnha" switchover --dry-run node1 2>&1 | grep -o 'node1 is .* sync' || true
}

cib 1 node3 >"$work/early"
cib 2 '' node1 >"$work/late"
is "a replica that has joined the new generation is in sync" "$(check_target 2)" "node1 is in sync"
is "the wait has a deadline" "$(check_target 100000)" "node1 is out of sync"

cib 1 node3 node1 >"$work/early"
cib 2 '' >"$work/late"
is "[outage] a replica of the previous generation is not" "$(check_target 2)" "node1 is out of sync"

cib 1 node2 node1 >"$work/early"
is "the attempt of another node causes no wait" "$(check_target 2)" "node1 is in sync"
finish
