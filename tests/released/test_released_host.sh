#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The command and the agent use the files that each release has stored.

# shellcheck disable=SC2317 # ovnha is called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

released=$OVNHA_SRCDIR/tests/released
durable=$(state_dir 1)/ovndb

ovnha() { # ARGUMENTS...
	OVNHA_STATE_DIR=$work/run OVNHA_DURABLE_DIR=$(state_dir 1) timeout 120 "$OVNHA_BUILDDIR/cli/ovnha" "$@"
}

json_of() { # NAME-IN-THE-SCHEMA EXPRESSION ARGUMENT...: the output is `j` in the Python expression
	ovnha --resource ovndb --json "${@:3}" >"$work/json" || true
	"$OVNHA_SRCDIR/tests/lib/json_schema.py" "$1" <"$work/json" &&
		python3 -c "import json, sys; j = json.load(sys.stdin); print($2)" <"$work/json"
}

switches() {
	nbctl 1 --bare --columns=name list Logical_Switch | grep . | sort | paste -sd' '
}

install_host() { # DIRECTORY
	rm -rf /var/lib/ovn/* "$(state_dir 1)"
	mkdir -p "$durable/aside"
	cp "$released/host/var/lib/ovnha/ovndb/aside/places.json" "$durable/aside"
	cp -r "$1"/var/lib/ovn/. /var/lib/ovn
	cp -rf "$1"/var/lib/ovnha/. "$(state_dir 1)"
	chmod -R u+w /var/lib/ovn "$(state_dir 1)"
}

check_databases() {
	is "$version: the Northbound database has its rows" "$(switches)" "only-on-the-others sw1 sw2 sw3"
	ok "$version: the Southbound database is served, too" \
		ovsdb-client dump "$(socket 1 nb)" OVN_Southbound SB_Global
}

check_preserved() { # NAME SIZE ROWS
	ovnha --resource ovndb salvage >"$work/list" 2>&1 || true
	ok "$version: the preserved database is listed, with the rows that only it has" \
		grep -Eq "^$1 +$2 +$3 *$" "$work/list"
	ovnha --resource ovndb salvage "$1" >"$work/commands" 2>&1 || true
	ok "$version: ... and how to add them" \
		grep -qF "create Logical_Switch 'name=\"only-on-node3\"'" "$work/commands"
}

supply_judgement() {
	python3 -c 'import json, sys
file, socket = sys.argv[1:]
print(json.dumps({"record": open(file).read(), "candidacy": "may be promoted", "reason": "is in sync",
                  "serving": True, "node": "node2", "nodes": {}, "record-file": file,
                  "databases": [{"name": name, "socket": socket} for name in ("nb", "sb")]}))' \
		"$durable/record.json" "$(socket 1 nb)" >"$work/answers/judge"
}

check_backup() {
	supply_judgement
	ok "$version: the backup can be restored" ovnha restore --yes "$durable"/backups/*-generation-[0-9]
	is "$version: ... with the rows that were saved" "$(switches)" "sw1 sw2 sw3"
}

start_server() {
	ovsdb-server --detach --no-chdir --pidfile="$(pidfile 1 nb)" --log-file="$work/server.log" \
		--unixctl="$(control 1 nb)" --remote="p$(socket 1 nb)" /var/lib/ovn/ovn?b_db.db ||
		bail_out "the databases are not served"
}

stop_server() {
	local pid
	pid=$(pid_of 1 nb)
	kill "$pid"
	wait_for 30 gone "$pid" || bail_out "the server does not stop"
}

mkdir -p /run/ovn "$work/answers" "$work/run/ovndb"
"$OVNHA_BUILDDIR/tests/lib/fake_helper" "$work/run/ovndb/helper.ctl" "$work/answers" &
on_exit kill_jobs
wait_for 30 test -S "$work/run/ovndb/helper.ctl" || bail_out "no daemon"
echo '{}' | tee "$work/answers/renew" >"$work/answers/renew-open"

version=0.1.0
install_host "$released/host"
start_server
check_databases
check_preserved nb-b32ba999-20261218T224725Z 19728 1
check_backup
stop_server

version=0.2.0
install_host "$released/0.2.0/host"
start_server
check_databases
check_preserved nb-9b5f1e53-20261225T182620Z 20696 3
is "$version: ... and as JSON, the lost rows, references and values" \
	"$(ovnha --resource ovndb --json salvage nb-9b5f1e53-20261225T182620Z | python3 -c 'import json, sys
found = json.load(sys.stdin)
def words(value):
    if isinstance(value, list):
        return [word for item in value for word in words(item)]
    return [value if isinstance(value, str) else json.dumps(value, separators=(",", ":"))]
print(*words([found["schema"], sorted(row["table"] + " " + row["row"]["name"] for row in found["rows"]),
              [[link[key] for key in ("table", "column", "to")] for link in found["links"]],
              [[change[key] for key in ("table", "column", "saved", "now")] for change in found["changed"]]]))' |
		tr -d '"')" \
	"1 Logical_Switch only-on-node3 Logical_Switch_Port port-only-on-node3 Logical_Switch ports \
6d22785f-1536-410f-bce3-b4f4a6e74ac9 Logical_Switch other_config map mcast_snoop true map"
check_backup
stop_server

# With rows in both default directories, the link says which one this node served.
ln -s "$(<"$durable/databases.symlink")" "$durable/databases"
cp /var/lib/ovn/ovn?b_db.db /etc/ovn
rm "$durable"/{record,files}.json # one needs corosync, the other implies /var/lib/ovn
expect 1 start 0
ok "$version: the agent serves the directory that was recorded" \
	grep -qa /var/lib/ovn/ovnnb_db.db "/proc/$(pid_of 1 nb)/cmdline"
expect 1 stop 0

version=0.3.0
name=nb-91344610-20261226T210145Z
install_host "$released/0.3.0/host"
start_server
check_databases

# The lost changes, each with whether it is skipped.
lost_changes() {
	json_of changes '*sorted("%s:%s" % (change.get("column") or change["row"]["name"], change["skipped"])
		for key in ("rows", "changed") for change in j[key])' salvage "$name"
}

# An administrator has applied the lost changes, undone them, and deleted the switch "deleted-later".
is "$version: changes that were applied once are skipped" "$(lost_changes)" \
	"only-on-node3:True other_config:True port-only-on-node3:True"
rm "$durable/aside/$name.applied"
is "$version: without that list, they are offered" "$(lost_changes)" \
	"only-on-node3:False other_config:False port-only-on-node3:False"
check_preserved "$name" 17893 4
ok "$version: the stored report is used, not replaced" \
	cmp {"$durable","$released/0.3.0/host/var/lib/ovnha/ovndb"}/aside/$name.lost.json
ok "$version: the history is listed" answers "* 0.516 s  switchover * node1  node3 *" ovnha history
check_backup

check_kept_file() { # DESCRIPTION FILE
	ok "$version: $1 can be restored" ovnha restore --yes "$2"
	is "$version: ... with its rows" "$(switches) $(nbctl 1 --bare --columns=name list Load_Balancer)" \
		"only-on-the-others sw1 sw2 sw3 diverged"
	nbctl 1 lb-del diverged
}

previous=("$durable"/previous/nb.*.db)
is "$version: ovnha kept lists each store" "$(json_of kept '*sorted({f["store"] for f in j["files"]} - {"undo"})' kept)" \
	"preserved previous quarantine"
is "$version: ovnha salvage lists them as JSON" "$(json_of salvage 'len(j["copies"]), len(j["previous"])' salvage)" "1 2"
ok "$version: a previous file is listed" answers "*${previous[0]}*" ovnha --resource ovndb salvage
check_kept_file "a previous file" "${previous[0]}"
check_kept_file "a diverged file" "$durable/quarantine/ovnnb_db.20261226T210201Z.db"
ovnha restore --yes "$durable/quarantine/ovnnb_db.20261226T210152Z.db" >"$work/said" 2>&1 || true
ok "$version: a damaged file is recognized" grep -q "not done: .* is damaged at offset 0" "$work/said"
stop_server

# These files name a process, which must be replaced by one that runs here.
install_runtime_file() { # NAME KEY VALUE
	sed -E "s/(\"$2\": ?)[0-9]+/\1$3/" "$released/0.3.0/host/run/ovnha/ovndb/$1" >"$durable/$1"
}

rm "$durable"/{record,files}.json /etc/ovn/ovn?b_db.db
expect 1 start 0
rm "$durable/sb.started"
install_runtime_file nb.started pid "$(pid_of 1 nb)"
expecting="$version: the parameters of a running server are known"
expect 1 monitor 0 "${as_unpromoted[@]}"
expect 1 monitor 1 "ssl_ciphers has changed" "${as_unpromoted[@]}" OCF_RESKEY_ssl_ciphers=HIGH
expect 1 monitor 0 "${as_unpromoted[@]}" OCF_RESKEY_server_log_levels=stream:file:dbg
ok "$version: a new log level is applied" grep -qE '^stream .* DBG$' <(ctl 1 nb vlog/list)
expecting=
expect 1 stop 0

# The first operation in a new container removes the pidfiles.
keeps_pidfile() { # START-TIME: of the container
	install_runtime_file container.json started "$1"
	echo 999999 >"$(pidfile 1 nb)"
	run 1 monitor "${probe[@]}" OCF_RESKEY_guard=yes OCF_RESKEY_CRM_meta_physical_host=node3 \
		OCF_RESKEY_CRM_meta_container_attribute_target=host
	test -e "$(pidfile 1 nb)"
}

cp "$released/0.3.0/host/run/ovnha/ovndb/host.json" "$durable"
ok "$version: a bundle's container is recognized" keeps_pidfile "$(awk '{ print $22 }' /proc/1/stat)"
refused "$version: ... and another one is new" keeps_pidfile 0

version=0.4.0
install_host "$released/0.4.0/host"
ln -s /var/lib/ovn "$durable/databases"
start_server
check_databases

is "$version: the history has its recovery times" \
	"$(json_of history '*(j["changes"][-1][key] for key in ("northd_ms", "in_sync_ms"))' history)" "423 987"

# The rows were created and one of them was deleted, then the file was compacted, and one more was created.
supply_judgement
is "$version: the undo history has the transactions on both sides of the compaction" \
	"$(json_of changes '*sorted(r["action"] + ":" + r["name"] for t in j["transactions"] for r in t["rows"])' \
		undo --since 2026-12-29T22:49:32Z --until 2026-12-29T22:49:39Z)" \
	"$(echo deleted:{deleted-before-compaction,port1} inserted:{deleted-before-compaction,only-on-the-others,port1,sw1,sw2,sw3})"
ok "$version: a deletion in it can be undone" \
	ovnha --resource ovndb undo --yes --since 2026-12-29T22:49:35Z --until 2026-12-29T22:49:37Z
is "$version: ... with the switch's port" \
	"$(nbctl 1 lsp-list deleted-before-compaction | cut -d' ' -f2)" "(port1)"
rm -rf "$durable"/backups/before-undo-*
check_backup
stop_server

rm "$durable/record.json"
expecting="$version: the last valid parameters are known"
expect 1 start 0 OCF_RESKEY_{on_crash=sometimes,resync=never,max_lag=soon}
expecting=
is "$version: ... with their values" "$(python3 -c 'import json, sys
values = json.load(sys.stdin)["values"]
print(values["on_crash"], values["resync"], values["max_lag"])' <"$durable/parameters.json")" "restart incremental 7s"
ok "$version: ... which replace the invalid ones" grep -q '"max_lag":"soon"' "$durable/parameters.json"
expect 1 stop 0

# The files are from the moment between the two transactions of a restore.
version=0.5.0
install_host "$released/0.5.0/host"
ln -s /var/lib/ovn "$durable/databases"
start_server
check_databases
supply_judgement

# The promoted node had received "deleted-after-failover" before a client deleted it.
is "$version: a row that the promoted node inherited is not lost" \
	"$(json_of changes '*(r["row"]["name"] for r in j["rows"])' salvage nb-5054cf9b-20261230T215339Z)" only-on-node3
ok "$version: the periods date a deletion that a replica received" \
	ovnha --resource ovndb undo --yes --since 2026-12-30T21:53:55Z --until 2026-12-30T21:54:01Z
is "$version: ... so it is undone" "$(nbctl 1 lsp-list deleted-on-replica | cut -d' ' -f2)" "(port1)"
ok "$version: an unfinished restore is recognized" answers "*unfinished * a restore on node3;*/before-restore-*" \
	ovnha restore --yes "$released/0.5.0/host/var/lib/ovn/ovnnb_db.db"
stop_server

version=1.0.0
install_host "$released/1.0.0/host"
ln -s /var/lib/ovn "$durable/databases"
start_server
check_databases
supply_judgement

diverged=$durable/quarantine/ovnnb_db.20270101T031034Z.diverged.db
ok "$version: a quarantined file with the cause in its name is listed" \
	answers "*${diverged##*/}*" ovnha --resource ovndb --json kept
ok "$version: ... and can be restored" ovnha restore --yes "$diverged"
is "$version: ... with its rows" "$(nbctl 1 --bare --columns=name list Load_Balancer)" diverged
stop_server

version=1.1.0
lost=nb-c764bf5f-20270102T054344Z doubted=nb-e77b3222-20270102T054404Z
install_host "$released/1.1.0/host"
ln -s /var/lib/ovn "$durable/databases"
start_server
check_databases
supply_judgement

verdict() { # NAME
	json_of changes 'j["in_doubt"], *(r["row"]["name"] for r in j["rows"])' salvage "$1"
}

# The active node lost a write twice.  The second time it had compacted its file.
is "$version: the list tells lost changes from changes in doubt" \
	"$(json_of salvage '*sorted("%s:%s" % (c["name"], c["in_doubt"]) for c in j["copies"])' salvage)" \
	"$lost:False $doubted:True"
is "$version: ... and so do the reports" "$(verdict "$lost"), $(verdict "$doubted")" "False only-on-node3, True in-doubt"
for name in "$lost" "$doubted"; do
	ok "$version: the stored report of $name is not replaced" \
		cmp {"$durable","$released/1.1.0/host/var/lib/ovnha/ovndb"}/aside/"$name".lost.json
done

# The promoted node had received "deleted-after-failover" before a client deleted it.
rm "$durable"/aside/*.lost.json
is "$version: without the reports, the inherited contents give the same result" \
	"$(verdict "$lost"), $(verdict "$doubted")" "False only-on-node3, True in-doubt"
stop_server

version=1.3.0
name=nb-bd085618-20270104T181604Z
install_host "$released/1.3.0/host"
ln -s /var/lib/ovn "$durable/databases"
start_server
check_databases
supply_judgement

# Two lost rows in different tables have the same UUID.  An administrator has applied and then deleted both.
is "$version: applied rows that share a UUID are skipped" "$(lost_changes)" "only-on-node3:True same_uuid:True"
sed -i /^Address_Set:/d "$durable/aside/$name.applied"
is "$version: ... each by its own line" "$(lost_changes)" "only-on-node3:True same_uuid:False"
stop_server

version=1.4.0
install_host "$released/1.4.0/host"
start_server
check_databases
stop_server

finish
