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

ovnha() { # HOST ARGUMENT...
	on "$1" "$PREFIX/sbin/ovnha" "${@:2}" </dev/null
}

# The number of the version that HOST has, then what that says: how the cluster is, who is active,
# who is in sync, and of which version each node's helper is.
told_on() { # HOST
	ovnha "$1" --version | awk '{ printf "%s ", $2 }'
	ovnha "$1" status --json | python3 -c 'import json, sys
told = json.load(sys.stdin)
print(told["status"], told["record"]["active"], *sorted(told["record"]["in_sync"]),
      *(node["name"] + "=" + str(node["version"]) for node in told["nodes"]))'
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

# On every disk, and in the CIB: 0.1.0 understands only format 1, and later versions write format 2
# once no node runs 0.1.0.
records_have_their_format() {
	local host record format=2
	for host in $(hosts); do
		if [[ $(ovnha "$host" --version) == "ovnha 0.1.0" ]]; then format=1; fi
	done
	for host in $(hosts); do
		record=$(on "$host" cat "/var/lib/ovnha/$RESOURCE/record.json") || return
		[[ $record == *"\"format\":$format,"* ]] || { echo "$host: $record"; return 1; }
	done
	record=$(on "$(observer)" crm_attribute -t crm_config -n "ovnha-$RESOURCE-record" -G -q) || return
	[[ $record == *"\"format\":$format,"* ]] || { echo "the CIB: $record"; return 1; }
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

# A feeder that does not understand the active node fetches every row, and still gets in sync.
has_compared_hashes() { # HOST
	local db
	for db in "${SERVERS[@]}"; do
		answers '*"method":"compare"*' on "$1" \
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

# Before 0.3.0, a daemon can start several ovnha-sync children.  They race, and can report a file as
# replaced.  A new child judges the file again, so a true report returns.
restart_old_sync_once() { # HOST
	local marker=$scratch/sync-restarted.$1
	[[ ! -e $marker && $(ovnha "$1" --version) == "ovnha 0."[12].0 ]] || return 0
	answers '*not the file that was here*' on "$1" \
		ovs-appctl -T 5 -t "/run/ovnha/$RESOURCE/helper.ctl" ovnha/judge >/dev/null || return 0
	touch "$marker"
	on "$1" pkill -KILL -x ovnha-sync
	sleep 5 # timer: the warning is absent until the new child has read the file
}

# As the changelog says.  Later versions let a replica's ovn-northd wait for its lock.  With OVN 25.03,
# 0.1.0 restarts that process paused, and reports it in one monitor.
clean_up_old_northd_once() { # HOST
	local marker=$scratch/northd-cleaned.$1 failures="//failures/failure[@node='$1']"
	[[ ! -e $marker && $(ovnha "$1" --version) == "ovnha 0.1.0" ]] || return 0
	xml_says "count($failures) = 1 and starts-with($failures/@exitreason, 'ovn-northd is standby:')" || return 0
	touch "$marker"
	on "$1" crm_resource --cleanup --resource "$RESOURCE" --node "$1"
}

all_agree() {
	local host
	all_tell_the_same && return
	for host in $(hosts); do
		restart_old_sync_once "$host"
		clean_up_old_northd_once "$host"
	done
	return 1
}

all_in_order() {
	local host
	in_order && return
	for host in $(hosts); do clean_up_old_northd_once "$host"; done
	return 1
}

# Pacemaker 2.1 can fail to record a node's feature set at startup.  Versions before 1.1.0 then warn of
# different Pacemaker versions, and ask for confirmation.
restore_feature_sets() {
	local host version
	answers '*mixed_version="false"*' on "$(observer)" crm_mon --output-as=xml && return
	for host in $(hosts); do
		version=$(on "$host" pacemakerd --features | grep -oP 'Supporting v\K[0-9.]+') || return
		on "$host" attrd_updater --name '#feature-set' --update "$version"
	done
	return 1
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
	ok_within "$LIMIT" "$1: all is in order, no failed action" all_in_order
	ok_within "$LIMIT" "$1: all hosts name the same active and in-sync set" all_agree
	ok_within "$LIMIT" "[data-loss] $1: every acknowledged row is on all copies" every_row_is_everywhere "$1"
	ok_within "$LIMIT" "[data-loss] $1: everyone has the last change of an old row" everyone_has_the_last_change
	ok_within "$LIMIT" "$1: records have the format that all understand" records_have_their_format
	if [[ ${SYNCHRONOUS-} ]]; then is_synchronous "$1"; fi
	if [[ ${DURABLE-} ]]; then ok_within "$LIMIT" "$1: every node flushes, and promises durable writes" is_durable; fi
}

# As doc/upgrade.md has it: nothing runs there meanwhile, and an active hands over before.
in_maintenance() { # DESCRIPTION HOST released|present [without-record]
	local peer
	peer=$(peer_of "$2")
	ok_within "$LIMIT" "$1: Pacemaker knows each node's version" restore_feature_sets
	begin "$1"
	ok "$1: maintenance on" ovnha "$peer" maintenance on "$2"
	ok "[outage] $1: writes are acknowledged without it" writer_goes_on
	ok "$1: the packages are replaced" install_version "$2" "$3"
	if [[ ${4-} == without-record ]]; then
		ok "$1: its record is deleted" on "$2" rm "/var/lib/ovnha/$RESOURCE/record.json"
	fi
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
	[[ ${SYNCHRONOUS-} ]] || return 0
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
	local host
	begin "$1"
	ok "$1: it moves to $2" ovnha "$(the_promoted)" --yes switchover "$2"
	is "$1: it is there" "$(the_promoted)" "$2"
	is_well "$1"
	[[ ${RESUMING-} ]] || return 0
	for host in $(replicas); do
		ok_within "$LIMIT" "$1: $host has resumed by comparing hashes" has_compared_hashes "$host"
	done
}

upgrade() {
	local first second active
	active=$(the_promoted)
	{ read -r first && read -r second; } < <(replicas)
	in_maintenance "up: $first, a replica" "$first" present
	if [[ ${RESUMING-} ]]; then # the feeders of each version ask a node of the other
		switches_over "up: the role goes to the new version" "$first"
		switches_over "up: the role returns to the old version" "$active"
	fi
	if [[ ${DURABLE-} ]]; then
		all_lose_power "up: all hosts lose power"
	else
		loses_power "up: $first loses power" "$first"
	fi
	under_way "up: $second, a replica that runs" "$second" present
	is "up: the active is the same" "$(the_promoted)" "$active"
	fails_over_and_returns "up: $active, the active, loses power" "$active"
	in_maintenance "up: $active, the active" "$active" present
}

# Versions before 0.3.0 do not know these files, and must work beside them.
has_previous_files() { # HOST
	on "$1" sh -c "ls /var/lib/ovnha/$RESOURCE/previous/nb.*.db /var/lib/ovn/ovnha-previous.nb.*"
}

replication_is_read_only() { # HOST
	answers '*read only mode*' on "$1" ovsdb-client transact "tcp:$(address "$1"):6643" \
		'["OVN_Northbound",{"op":"delete","table":"Meter","where":[]}]'
}

# The role goes to an old node while there are new ones.  In the end all nodes are old.
downgrade() {
	local first second active without_record=
	active=$(the_promoted)
	{ read -r first && read -r second; } < <(replicas)
	if [[ $FROM == 0.1.0 ]]; then without_record=without-record; fi
	ok_within "$LIMIT" "back: $first has previous files" has_previous_files "$first"
	in_maintenance "back: $first, a replica" "$first" released "$without_record"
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
	note_replies
	for host in $(replicas) $(the_promoted); do
		ok "ovnha is replaced on $host" install_version "$host" present
		ok_within "$LIMIT" "all hosts agree" all_tell_the_same
	done
	ok_within "$LIMIT" "the status notes ovnha's old processes" status_exits node1 0 \
		"ovn-relay $all ovnha-feeder, the watcher" "programs: ovnha-gate"
	for host in $(hosts); do ok "OVN is replaced on $host" replace_ovn_programs "$host"; done
	ok_within "$LIMIT" "the status warns of OVN's" status_exits node1 1 "ovn-relay $all ovsdb-server" \
		"ovsdb-server, ovnha-gate, ovn-northd" "ovnha restart"
	ok "all nodes restart" ovnha node1 restart
	ok "no process runs a replaced program" runs_no_replaced_program
	ok_within "$LIMIT" "the status is OK, and names none" names_nothing_replaced
	add_port "after the restart"
	ok "the chassis has resumed" has_resumed chassis1
	is_well "after the restart"
	stop_writer
}

with_released_packages cluster_up 3 ${DURABLE:+--lose-unsynced "$BUILDDIR/tests/lib"}
is "the hosts start with the released version" "$(ovnha node1 --version)" "ovnha $FROM"
declare -a parameters=()
if [[ ${WITH_TLS-} ]]; then # for Southbound only, because the writer has no TLS
	set_up_tls
	PROTOCOL=tcp SB_PROTOCOL=ssl
	parameters=(sb_master_protocol=ssl ovn_sb_db_privkey=/etc/ovn/ovn.key
		ovn_sb_db_cert=/etc/ovn/ovn.pem ovn_sb_db_cacert=/etc/ovn/sb-ca.pem)
fi
# A stalled replica stays in sync for as long as a slow machine needs to check the gate.
if [[ ${SYNCHRONOUS-} ]]; then parameters+=(synchronous=nb synchronous_strict=yes max_lag=2min); fi
if [[ ${DURABLE-} ]]; then parameters+=(synchronous_durable=yes); fi
if [[ ${RELAYS-} ]]; then parameters+=(synchronous=nb); fi # for a gate
if [[ ${RESUMING-} ]]; then parameters+=(resync=incremental); fi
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
for command in status verify history kept doctor; do
	ok "after the upgrade, $command prints valid JSON" prints_valid_json node1 "$command" "$command"
done
check_processes
if [[ $FROM == 0.[12].0 ]]; then CHECK_PROCESSES=no; fi # they leave zombies
downgrade
stop_writer
ok_within "$LIMIT" "[data-loss] the same data everywhere" data_is_equal
ok_within "$LIMIT" "[data-loss] every acknowledged row is on all copies" every_row_is_everywhere "in the end"
diag "$("$HISTORY" count "$acks") rows acknowledged; the longest pause: $("$HISTORY" pause "$acks" | cut -d' ' -f1) ms"
finish
