#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The agent cluster-proxy, and how ovndb-servers prepares its operations in a guarded bundle.

# shellcheck disable=SC2317 # functions are called by ok and on_exit

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
mkdir "$work/run" "$work/bin"
export OVNHA_STATE_DIR=$work/run/ovnha OVNHA_DURABLE_DIR=$work/lib
state=$OVNHA_STATE_DIR/ovndb
pidfile=$OVNHA_STATE_DIR-proxy.ovndb/proxy.pid # outside the directory that the container shares

# There is no cluster here.  The helper's node lookup exits with $LOOKUP, where 3 means "no Corosync".
cat >"$work/helper" <<SCRIPT
#!/bin/sh
[ "\$1" != look-up-nodes ] || exit "\${LOOKUP:-0}"
exec "$OVNHA_HELPER" "\$@"
SCRIPT
printf '#!/bin/sh\n' >"$work/bin/attrd_updater"
chmod +x "$work/helper" "$work/bin/attrd_updater"
export OVNHA_HELPER=$work/helper PATH=$work/bin:$PATH

# Each prints the exit code and the exit reason.
report() { # COMMAND...
	local code=0 reason
	reason=$("$@" 2>&1) || code=$?
	printf '%s\n' "$code${reason:+ $reason}"
}

proxy() { # ACTION [RESOURCE]
	report env OCF_RESOURCE_INSTANCE=proxy:0 OCF_RESKEY_CRM_meta_on_node=node1 \
		"OCF_RESKEY_resource=${2-ovndb}" "$OVNHA_BUILDDIR/agent/cluster-proxy" "$1"
}

guest() { # ACTION [VARIABLE=VALUE...]
	report env OCF_RESOURCE_INSTANCE=ovndb OCF_RESKEY_CRM_meta_on_node=ovndb-bundle-0 \
		OCF_RESKEY_CRM_meta_physical_host=node1 OCF_RESKEY_CRM_meta_container_attribute_target=host \
		OCF_RESKEY_master_ip=192.0.2.10 "OCF_RESKEY_ovn_rundir=$work/run/ovn" "${@:2}" \
		"$OVNHA_BUILDDIR/agent/ovndb-servers" "$1"
}

on_exit proxy stop

ok "the parameter is required" answers '*name="resource"*required="1"*' proxy meta-data
for id in '' ../etc "a'b"; do
	ok "the resource '$id' is invalid" answers '6 *invalid resource*set it to*' proxy start "$id"
done
prints "a stop succeeds despite that" 0 proxy stop ../etc
prints "a probe finds nothing" 7 proxy monitor
LOOKUP=3 ok "a start without Corosync fails" answers '5 *no Corosync*' proxy start
refused "that does not make a bundle guarded" test -e "$state/host.json"

prints "it starts" 0 proxy start
ok "it has created the directories that the bundle maps" test -d "$work/run/ovn" -a -d "$work/lib"
pid=$(<"$pidfile")
prints "a second start succeeds" 0 proxy start
is "with the same process" "$(<"$pidfile")" "$pid"
prints "it runs" 0 proxy monitor
kill -STOP "$pid"
ok "a monitor notices that it hangs" answers '1 *did not respond*' proxy monitor
prints "it is stopped" 0 proxy stop
prints "it does not run" 7 proxy monitor

# The PID in the pidfile has been reused, by this script.
leave_state_of_a_killed_container() {
	echo $$ >"$work/run/ovn/ovnnb_db.pid"
	echo '{"format": 1, "role": "active", "promoted": "node1", "probe_ms": 0, "remotes": {}}' >"$state/memory.json"
	touch "$state/unbroken" "$state/standing.json"
}

leave_state_of_a_killed_container
echo '{"format": 1, "started": -1}' >"$state/container.json"
prints "a probe in a new container finds nothing" 7 guest monitor
refused "the stale pidfile is gone" test -e "$work/run/ovn/ovnnb_db.pid"
refused "the old role is forgotten" grep -s '"role": "active"' "$state/memory.json"
refused "the standing, which names servers by their PIDs, is gone" test -e "$state/standing.json"
ok "the host is still known to have kept its power" test -e "$state/unbroken"
leave_state_of_a_killed_container
prints "another probe in the same container" 7 guest monitor
ok "that one removes nothing" test -e "$work/run/ovn/ovnnb_db.pid"

ok "a start names a missing meta attribute" answers '6 *pcs resource meta ovndb container-attribute-target=host*' \
	guest start OCF_RESKEY_CRM_meta_container_attribute_target=
finish
