# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# upgrade.sh - upgrades a cluster from release $FROM to the present version, host by host, and
# downgrades it again, while a client writes.  Sourced by the tests beside it.

# shellcheck disable=SC2317 # questions are called by ok, ok_within and refused

# shellcheck source=tests/cluster/lib.sh
. "${BASH_SOURCE[0]%/*}/../cluster/lib.sh"
# shellcheck source=tests/cluster/synchronous.sh
. "$HERE/synchronous.sh"
# shellcheck source=tests/cluster/resuming_chassis.sh
. "$HERE/resuming_chassis.sh"
# shellcheck source=tests/upgrade/packages.sh
. "$HERE/../upgrade/packages.sh"

# --- questions --------------------------------------------------------------------------------

# The number of the version that HOST has, then what that says: how the cluster is, who is active,
# who is in sync, and of which version each node's helper is.  The findings in $mode_findings count as OK.
told_on() { # HOST
	ovnha "$1" --version | awk '{ printf "%s ", $2 }'
	{ ovnha "$1" status --json || true; } | python3 -c 'import json, sys
told = json.load(sys.stdin)
codes = {one["code"] for one in told["findings"] if one["severity"] != "OK"} - set(sys.argv[1:])
print(",".join(sorted(codes)) or "OK", told["record"]["active"], *sorted(told["record"]["in_sync"]),
      *(node["name"] + "=" + str(node["version"]) for node in told["nodes"]))' "${mode_findings[@]}"
}

# Each host says the same, and each helper is of the version that its host has.  All are asked at once.
all_tell_the_same() {
	local host told wanted
	local -a asked=()
	wanted="OK $(promoted_node) $(hosts | sort | xargs)" || return
	for host in $(hosts); do
		told_on "$host" >"$scratch/told.$host" &
		asked+=($!)
	done
	wait "${asked[@]}" || true
	for host in $(hosts); do
		read -r told _ <"$scratch/told.$host" || return
		wanted+=" $host=$told"
	done
	for host in $(hosts); do
		read -r _ told <"$scratch/told.$host"
		[[ $told == "$wanted" ]] || { printf '%s says: %s\nand not: %s\n' "$host" "$told" "$wanted"; return 1; }
	done
}

# What had been acknowledged when this was called first, for DESCRIPTION.
every_row_is_everywhere() { # DESCRIPTION
	local host acked="$scratch/acknowledged.${1//[^a-z0-9]/-}"
	local -a copies=()
	[[ -e $acked ]] || cp "$acks" "$acked"
	for host in $(hosts); do
		names_on "$host" >"$scratch/names.$host" || return
		copies+=("$scratch/names.$host")
	done
	"$HISTORY" check "$acked" -- "${copies[@]}"
}

# A row that is changed again and again, unlike those of the writer.
changes=0
change_row() {
	nbctl set NB_Global . "external_ids:change=$changes"
}

everyone_has_the_last_change() {
	local host found
	for host in $(hosts); do
		found=$(local_nbctl "$host" get NB_Global . external_ids:change) || return
		[[ $found == "\"$changes\"" ]] || { echo "$host has $found, not $changes"; return 1; }
	done
}

# Strict synchronous mode, whichever versions the daemon, the gate and the replicas have.
holds_unreplicated_write() { # ACTIVE ADDRESS
	local code=0 name=held-$changes-$RANDOM
	local -a others
	mapfile -t others < <(other_hosts "$1")
	stall_replication "$1" "${others[@]}" || return
	on "$1" sh -c 'ovsdb-client --timeout=2 transact "$@"; [ $? = 142 ]' sh "$2" \
		'["OVN_Northbound",{"op":"insert","table":"Logical_Switch","row":{"name":"'"$name"'"}}]' || code=$?
	resume_replication "$1" "${others[@]}" || return
	((code == 0)) || { echo "the client did not time out"; return 1; }
}

# A feeder compares hashes with an active node of its own version.  The other version has other hashes, so it
# fetches every row from that.
has_resynced_by() { # HOST compare|fetch
	local db
	for db in "${SERVERS[@]}"; do
		answers "*\"method\":\"$2\"*" on "$1" \
			ovs-appctl -t "/run/ovnha/$RESOURCE/$db-feeder.ctl" feeder/status || return
	done
}

is_durable() {
	local host
	for host in $(hosts); do
		status_says "$host" "nb (durable, strict)" || return
		on "$host" pgrep -x ovnha-flush || return
	done
}

prints_valid_json() { # HOST NAME-IN-THE-SCHEMA ARGUMENT...
	{ ovnha "$1" --json "${@:3}" || true; } |
		"$SOURCE/tests/lib/json_schema.py" "$2" <(on "$1" cat "$PREFIX/share/ovnha/ovnha.schema.json" </dev/null)
}

# Whether a preserved database has rows of the writer, and none that was acknowledged.
has_only_held_rows() { # HOST NAME
	local rows
	rows=$(salvage "$1" --json "$2" | grep -o '"name": "[^"]*"' | cut -d'"' -f4) || return
	echo "$1 has preserved: $rows"
	! grep -wF -e "$rows" "$acks"
}

# The lost host, or a replica that was not promoted, can have a write whose reply was held.  Status warns
# until that is reviewed.
all_agree_after_review() {
	local host name
	for host in $(hosts); do
		for name in $(salvage "$host" | awk '/^[ns]b-/ {print $1}'); do
			has_only_held_rows "$host" "$name" || return
			salvage "$host" --done "$name" || return
		done
	done
	all_tell_the_same
}

# --- steps ------------------------------------------------------------------------------------

begin() { # DESCRIPTION
	changes=$((changes + 1))
	ok_within "$LIMIT" "$1: a row is changed" change_row
}

is_synchronous() { # DESCRIPTION
	local active
	active=$(the_promoted)
	ok_within "$LIMIT" "[data-loss] $1: an unreplicated local write gets no reply" \
		holds_unreplicated_write "$active" unix:/run/ovn/ovnnb_db.sock
	ok_within "$LIMIT" "[outage] $1: the default Unix socket accepts a write" \
		local_nbctl "$active" set NB_Global . "external_ids:local=$changes"
	ok "[data-loss] $1: an unreplicated write gets no reply" holds_unreplicated_write "$active" "tcp:$VIP:6641"
	ok_within "$LIMIT" "$1: all nodes are in sync" is_settled
}

is_well() { # DESCRIPTION
	ok "[outage] $1: writes are acknowledged" writer_goes_on
	ok_within "$LIMIT" "$1: all is in order, no failed action" in_order
	ok_within "$LIMIT" "$1: all hosts name the same active and in-sync set" all_tell_the_same
	ok_within "$LIMIT" "[data-loss] $1: every acknowledged row is on all copies" every_row_is_everywhere "$1"
	ok_within "$LIMIT" "[data-loss] $1: everyone has the last change of an old row" everyone_has_the_last_change
	[[ ${DURABLE-} ]] || return 0
	is_synchronous "$1"
	ok_within "$LIMIT" "$1: every node flushes, and promises durable writes" is_durable
}

# As doc/upgrade.md has it: nothing runs there meanwhile, and an active hands over before.
in_maintenance() { # DESCRIPTION HOST released|present
	local peer
	peer=$(peer_of "$2")
	begin "$1"
	ok "$1: maintenance on" ovnha "$peer" maintenance on "$2"
	ok "[outage] $1: writes are acknowledged without it" writer_goes_on
	ok "$1: the packages are replaced" install_version "$2" "$3"
	ok "$1: maintenance off" ovnha "$peer" maintenance off "$2"
	is_well "$1"
}

# The library's package comes before those of the programs, and a monitor may come in between.
under_way() { # DESCRIPTION HOST released|present
	local pids active
	pids=$(all_pids) active=$(the_promoted)
	begin "$1"
	if [[ $3 == present ]]; then
		ok "$1: the library is replaced" install_version "$2" "$3" lib/libovnha
		ok "$1: the old agent runs with it" on "$2" /usr/lib/ocf/resource.d/ovnha/ovndb-servers meta-data
	fi
	ok "$1: the packages are replaced" install_version "$2" "$3"
	is_well "$1"
	is "$1: no server was touched" "$(all_pids)" "$pids"
	is "$1: nothing moved" "$(the_promoted)" "$active"
}

loses_power() { # DESCRIPTION HOST
	begin "$1"
	ok "$1" sandbox poweroff "$2"
	ok_within "$LIMIT" "$1: its loss is noticed" sees_offline "$2"
	ok "$1: it boots" sandbox boot "$2"
	ok "$1: all are online" sandbox wait-online node1 node2 node3
	is_well "$1"
}

# The hosts lose what they have not flushed, so only durable mode keeps every row.
all_lose_power() { # DESCRIPTION
	local active
	active=$(the_promoted)
	begin "$1"
	ok "$1" sandbox poweroff node1 node2 node3
	ok "$1: they boot" sandbox boot node1 node2 node3
	ok "$1: all are online" sandbox wait-online node1 node2 node3
	ok_within "$LIMIT" "[outage] $1: all nodes are in sync" is_settled
	ok_within "$LIMIT" "$1: all hosts agree" all_agree_after_review
	is_promoted "$active" || ok "$1: the role returns" ovnha "$active" --yes switchover "$active"
	is_well "$1"
}

# Only synchronous mode keeps every row.  The active node is the only one of its version.
fails_over_and_returns() { # DESCRIPTION HOST
	[[ ${DURABLE-} ]] || return 0
	ok "$1" lose_host "$2"
	ok_within "$LIMIT" "[outage] $1: a node of the other version is promoted" is_promoted not "$2"
	begin "$1"
	ok "$1: it boots" sandbox boot "$2"
	ok "$1: all are online" sandbox wait-online node1 node2 node3
	ok_within "$LIMIT" "$1: all nodes are in sync" is_settled
	ok_within "$LIMIT" "$1: all hosts agree" all_agree_after_review
	ok "$1: the role returns" ovnha "$2" --yes switchover "$2"
	is_well "$1"
}

replicas() {
	hosts | grep -vx "$(the_promoted)"
}

switches_over() { # DESCRIPTION TARGET
	local host method
	begin "$1"
	ok "$1: it moves to $2" ovnha "$(the_promoted)" --yes switchover "$2"
	is "$1: it is there" "$(the_promoted)" "$2"
	is_well "$1"
	for host in $(replicas); do
		method=fetch
		if [[ $(ovnha "$host" --version) == "$(ovnha "$2" --version)" ]]; then method=compare; fi
		ok_within "$LIMIT" "$1: the feeders of $host use the method $method" has_resynced_by "$host" "$method"
	done
}

upgrade() {
	local first second active host
	active=$(the_promoted)
	{ read -r first && read -r second; } < <(replicas)
	in_maintenance "up: $first, a replica" "$first" present
	for host in "$first" "$active"; do
		ok_within "$LIMIT" "up: $host verifies the nodes of both versions" ovnha "$host" verify
	done
	switches_over "up: the role goes to the new version" "$first"
	switches_over "up: the role returns to the old version" "$active"
	if [[ ${DURABLE-} ]]; then
		all_lose_power "up: all hosts lose power"
	else
		loses_power "up: $first loses power" "$first"
	fi
	under_way "up: $second, a replica that runs" "$second" present
	is "up: the active is the same" "$(the_promoted)" "$active"
	fails_over_and_returns "up: $active, the active, loses power" "$active"
	in_maintenance "up: $active, the active" "$active" present
	switches_over "up: all nodes are upgraded, and the role returns" "$active"
}

# One instance still runs as 1.4.0 has started it.
converts() {
	local active
	ok "the status names the restart" status_exits node1 1 "still runs nb and sb asynchronously" "ovnha restart"
	begin "conversion"
	ok "conversion: all nodes restart" ovnha node1 restart
	ok_within "$LIMIT" "conversion: the status is OK, and durable" status_exits node1 0 "nb sb (durable)"
	is_well "conversion"
	active=$(the_promoted)
	ok "conversion: $active is lost" lose_host "$active"
	ok_within "$LIMIT" "[outage] conversion: another node is promoted" is_promoted not "$active"
	ok "conversion: it boots" sandbox boot "$active"
	ok "conversion: all are online" sandbox wait-online node1 node2 node3
	ok_within "$LIMIT" "conversion: all nodes are in sync" is_settled
	ok_within "$LIMIT" "conversion: all hosts agree" all_agree_after_review
	is_well "after the failover"
}

replication_is_read_only() { # HOST
	answers '*read only mode*' on "$1" ovsdb-client transact "tcp:$(address "$1"):6643" \
		'["OVN_Northbound",{"op":"delete","table":"Meter","where":[]}]'
}

# The role goes to an old node while there are new ones.  In the end all nodes are old.
downgrade() {
	local first second active
	active=$(the_promoted)
	{ read -r first && read -r second; } < <(replicas)
	in_maintenance "back: $first, a replica" "$first" released
	switches_over "back: the role" "$first"
	under_way "back: $active, a replica that runs" "$active" released
	under_way "and up: $first, the active that runs" "$first" present
	ok_within "$LIMIT" "[split-brain] and up: its replication port takes no write" replication_is_read_only "$first"
	ok_within "$LIMIT" "and up: ovsdb-client needs no database name" \
		on "$first" ovsdb-client get-schema unix:/run/ovn/ovnsb_db.sock
	under_way "back: $second, a replica that runs" "$second" released
	fails_over_and_returns "back: $first, the active, loses power" "$first"
	in_maintenance "back: $first, the active" "$first" released
}

names_nothing_replaced() {
	local text
	text=$(ovnha node1 status --all) && [[ $text != *replaced* ]] && return
	echo "$text"
	return 1
}

# As doc/upgrade.md has it: new packages on all nodes, and then one command.
upgrade_with_relays() {
	local host all="on node1, node2, node3 still runs replaced programs:" CHASSIS=(chassis1)
	ok "the relays are created" configure "pcs resource create ovn-relay ocf:ovnha:ovn-relay \
		sb_db=tcp:$VIP:6642 resync=incremental client_resume=yes op monitor interval=3s timeout=20s clone"
	ok "a cluster proxy is created" configure "pcs resource create proxy ocf:ovnha:cluster-proxy resource=bundled"
	add_chassis chassis1 0 "$VIP"
	add_port "at first"
	for host in $(replicas) $(the_promoted); do
		ok "ovnha is replaced on $host" install_version "$host" present
		ok_within "$LIMIT" "all hosts agree" all_tell_the_same
	done
	ok_within "$LIMIT" "the status notes ovnha's old processes, and their mode" status_exits node1 1 \
		"still runs without durable mode" \
		"ovn-relay $all ovnha-feeder, the watcher" "programs: ovnha-gate"
	for host in $(hosts); do ok "OVN is replaced on $host" replace_ovn_programs "$host"; done
	ok_within "$LIMIT" "the status warns of OVN's" status_exits node1 1 "ovn-relay $all ovsdb-server" \
		"ovsdb-server, ovnha-gate, ovn-northd" "ovnha restart"
	ok "all nodes restart" ovnha node1 restart
	mode_findings=()
	ok "the Northbound database is durable" status_says node1 "synchronous  nb (durable)"
	ok "no process runs a replaced program" runs_no_replaced_program
	ok_within "$LIMIT" "the status is OK, and names none" names_nothing_replaced
	add_port "after the restart"
	is_well "after the restart"

	# The relays of the two versions have different transaction IDs, so the chassis has had to reload once.
	note_replies
	ok "all nodes restart again" ovnha node1 restart
	add_port "after the second restart"
	ok "the chassis has resumed" has_resumed chassis1
	is_well "after the second restart"
	stop_writer
}

with_released_packages cluster_up 3 ${DURABLE:+--lose-unsynced "$BUILDDIR/tests/lib"}
is "the hosts start with the released version" "$(ovnha node1 --version)" "ovnha $FROM"
declare -a parameters=(resync=incremental) mode_findings=()
if [[ ${WITH_TLS-} ]]; then # for Southbound only, because the writer has no TLS
	set_up_tls
	PROTOCOL=tcp SB_PROTOCOL=ssl
	parameters+=(sb_master_protocol=ssl ovn_sb_db_privkey=/etc/ovn/ovn.key
		ovn_sb_db_cert=/etc/ovn/ovn.pem ovn_sb_db_cacert=/etc/ovn/sb-ca.pem)
fi
# A stalled replica stays in sync for as long as a slow machine needs to check the gate.
if [[ ${DURABLE-} ]]; then parameters+=(synchronous=nb synchronous_strict=yes synchronous_durable=yes max_lag=2min); fi
# The versions have different defaults, so the mode of an instance can differ from the configured one.
if [[ ${RELAYS-} ]]; then
	parameters+=(synchronous=nb) # for a gate
	mode_findings=(not-durable)
elif [[ ! ${DURABLE-} ]]; then
	mode_findings=(synchronous-ignored synchronous-still-on)
fi
ok "the resource is created" create_resource -- master_ip=$VIP manage_northd=yes "${parameters[@]}"
all_is_well "at first"
start_writer upgrade
begin "at first"
is_well "at first"
if [[ ${RELAYS-} ]]; then
	upgrade_with_relays
	finish
fi
upgrade
[[ ${DURABLE-} ]] || converts
for command in status verify history kept doctor; do
	ok "after the upgrade, $command prints valid JSON" prints_valid_json node1 "$command" "$command"
done
check_processes
downgrade
stop_writer
ok_within "$LIMIT" "[data-loss] the same data everywhere" data_is_equal
ok_within "$LIMIT" "[data-loss] every acknowledged row is on all copies" every_row_is_everywhere "in the end"
diag "$("$HISTORY" count "$acks") rows acknowledged; the longest pause: $("$HISTORY" pause "$acks" | cut -d' ' -f1) ms"
finish
