# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# tutorial.sh - the steps that doc/tutorial.md shares with doc/without-witness.md.  Source it after lib.sh.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

nbctl_lists() { # SWITCH
	answers "*$1*" nbctl --bare --columns=name list Logical_Switch
}

boot_of() { # HOST: prints something that every boot changes
	cat "$SANDBOX_STATE/hosts/$1/init"
}

has_booted_since() { # HOST FORMER
	local now
	now=$(boot_of "$1" 2>/dev/null) && [[ $now != "$2" ]]
}

both_are_in_sync() { # WHEN
	ok_within "$LIMIT" "$1: both nodes are in sync" in_sync_are node1 node2
	all_is_well "$1"
}

node1_reboots() { # COMMAND...
	local former
	former=$(boot_of node1)
	"$@"
	ok_within "$LIMIT" "node1 reboots" has_booted_since node1 "$former"
	ok "both nodes are online again" sandbox wait-online node1 node2
}

# A copy of the CIB has the passwords of the fencing devices.
list_readable_cibs() { # HOST
	on "$1" setpriv --reuid=nobody --regid=nogroup --clear-groups sh -c 'grep -rls "<cib " /tmp /var/tmp /root; true'
}

check_the_databases() {
	is "no copy of the CIB is readable" "$(list_readable_cibs node1)" ""
	both_are_in_sync "at first"
	follow_until_well tutorial look
	ok "both databases are synchronous" on "$(the_promoted)" ls /run/ovnha/ovndb/{nb,sb}-gate.json
	follow_until_exit tutorial doctor '[01]'
	is "doctor warns at most of the sandbox's clock" \
		"$(doctor node1 | grep -E '^(warning|critical) ' | grep -v ' clock: ')" ""
	follow tutorial read
	follow tutorial backup
}

fail_over() {
	# Either node can be the first active node.
	is_promoted not node2 >/dev/null || ok "the role moves off node2" move_role node1
	both_are_in_sync "before the switchover"
	follow tutorial move
	is "node2 is active" "$(the_promoted)" node2
	both_are_in_sync "after the switchover"
	follow tutorial write
	ok "node2 loses power" sandbox poweroff node2
	ok_within "$LIMIT" "[outage] node1 is promoted" is_promoted node1
	follow_until_well tutorial survived
	ok "[data-loss] the write has survived" nbctl_lists sw0
	follow_until_well tutorial told
	ok_within "$LIMIT" "node2 is fenced" answers "*reboot of node2 successful*" on node1 pcs stonith history
	ok "node2 has power again" sandbox boot node2
	ok "it is online" sandbox wait-online node1 node2
	both_are_in_sync "after the failover"
	follow tutorial tidy
}

# The hosts have no systemd.
backup_unit_applies() { # HOST
	on "$1" sh -c "$(sed -n 's/^ExecCondition=//p' "$SOURCE/cli/examples/ovnha-backup.service")"
}

patch_a_node() {
	ok "the nightly backup would run on node2" backup_unit_applies node2
	follow tutorial standby
	ok "node2 is empty" has_no_process node2 ovsdb-server
	refused "the nightly backup is skipped there, instead of failing" backup_unit_applies node2
	ok "node2 shuts down" sandbox stop-cluster node2
	ok "node2 is off" sandbox poweroff node2
	ok_within "$LIMIT" "[outage] node1 serves alone" writes_work
	ok "node2 boots" sandbox boot node2
	follow tutorial unstandby
	ok "node2 is in sync" in_sync_are node1 node2
	all_is_well "after the patch"
}
