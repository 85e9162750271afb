#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A resource of OVN interconnection's databases: its roles, a replica, and another resource beside
# it that serves Northbound and Southbound; and what the parameter `databases` refuses.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
[[ -e /usr/share/ovn/ovn-ic-sb.ovsschema ]] || skip_all "ovn-ic-db is not installed: it has the schemas"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

# As their files have it: ovn_ic_nb_db.db.
nb=_ic_nb sb=_ic_sb
central=("${config[@]}")
config+=(OCF_RESOURCE_INSTANCE=ic:0 OCF_RESKEY_databases="ic-nb ic-sb")
ic_memory() { echo "$(state_dir "$1")/ic/memory.json"; } # NODE

icctl() { # NODE nb|sb COMMAND...
	local db
	db=$(socket "$1" "_ic_$2")
	"ovn-ic-$2ctl" --timeout=30 --no-leader-only --db="$db" "${@:3}"
}

has_transit() { [[ $(icctl "$1" nb --format=csv --data=bare --no-headings --columns=name list Transit_Switch |
	sort | paste -sd' ') == "$2" ]]; } # NODE NAMES

# --- one node -------------------------------------------------------------------------------

expecting="interconnection's databases"
expect 1 validate-all 0
expect 1 monitor 7 "${probe[@]}"
expect 1 start 0
is "they start as backups" "$(state 1 $nb) $(state 1 $sb)" "backup backup"
is "of nobody" "$(source_of 1 $nb) $(source_of 1 $sb)" \
	"unix:$(state_dir 1)/nobody:0 unix:$(state_dir 1)/nobody:0"
is "nobody else runs" "$(processes)" "ovsdb-server ovsdb-server"
is "a backup has no TCP listener" "$(listening)" ""
refused "it cannot be written" icctl 1 nb ts-add early
expect 1 monitor 0 "${as_unpromoted[@]}"
expect 1 promote 0
is "both are active" "$(state 1 $nb) $(state 1 $sb)" "active active"
is "clients and replicas have their listeners" "$(listening)" \
	"$vip:6645 $vip:6646 127.0.0.1:6647 127.0.0.1:6648"
ok "IC Northbound accepts writes at master_ip" \
	ovn-ic-nbctl --timeout=30 --db="tcp:$vip:6645" ts-add ts0
ok "so does IC Southbound" ovn-ic-sbctl --timeout=30 --db="tcp:$vip:6646" show
expect 1 monitor 8 "${as_promoted[@]}"

# --- a replica, and a planned move ----------------------------------------------------------

expecting="a second node"
expect 2 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node1
ok_within 30 "it follows node1" follows 2 $nb tcp:127.0.0.1:6647
ok_within 30 "with both databases" follows 2 $sb tcp:127.0.0.1:6648
ok_within 30 "and has its rows" has_transit 2 ts0
expect 1 demote 0
is "nobody listens" "$(listening)" ""
expect 2 promote 0
post_promote 1 2
icctl 2 nb ts-add ts1
ok_within 30 "after a move, the other way round" has_transit 1 "ts0 ts1"
expect 2 stop 0

# --- one of a newer version -----------------------------------------------------------------

expecting="an active of a newer version"
expect 1 stop 0
expect 1 start 0
rm -rf "$(dbdir 2)"
mkdir -p "$work/newer"
sed 's/"Transit_Switch": {/"Later": {"columns": {"name": {"type": "string"}}, "isRoot": true}, &/
	s/"version": "1/"version": "9/; /"cksum"/d' \
	/usr/share/ovn/ovn-ic-nb.ovsschema >"$work/newer/nb"
printf '#!/bin/sh\nexec %s --db-ic-nb-schema=%s "$@"\n' "$ovn_ctl" "$work/newer/nb" >"$work/newer/ovn-ctl"
chmod 755 "$work/newer/ovn-ctl"
expect 2 start 0 OCF_RESKEY_ovn_ctl="$work/newer/ovn-ctl"
expect 2 promote 0
post_promote 1 2
is "the replica is held" "$(source_of 1 $nb)" "unix:$(state_dir 1)/nobody:0"
ok "and keeps what it has" has_transit 1 "ts0 ts1"
mkdir -p "$work/bin"
cat >"$work/bin/crm_mon" <<'END'
#!/bin/sh
cat <<XML
<pacemaker-result><summary><cluster_options maintenance-mode="false"/></summary>
<nodes><node name="node1" maintenance="false"/><node name="node2" maintenance="false"/></nodes>
<resources><clone id="c" managed="true">
<resource id="ic" role="Promoted" managed="true"><node name="node2"/></resource>
<resource id="ic" role="Unpromoted" managed="true"><node name="node1"/></resource>
</clone></resources></pacemaker-result>
XML
END
chmod 755 "$work/bin/crm_mon"
host_path=$work/bin:$host_path
expect 1 monitor 190 "^ic-nb cannot replicate: .*9\." "${as_unpromoted[@]}"
expect 2 stop 0

# --- Northbound and Southbound beside it ----------------------------------------------------

expecting="both resources on one host"
expect 1 promote 0
ic_pids="$(pid_of 1 $nb) $(pid_of 1 $sb)"
expect 1 monitor 7 "${probe[@]}" "${central[@]}" OCF_RESKEY_databases=
expect 1 start 0 "${central[@]}" OCF_RESKEY_databases= OCF_RESKEY_manage_northd=yes
expect 1 promote 0 "${central[@]}" OCF_RESKEY_databases= OCF_RESKEY_manage_northd=yes
is "[outage] all are served" "$(listening | wc -w)" 8
pids="$(pid_of 1 nb) $(pid_of 1 sb) $(northd_pid 1)"
expect 1 stop 0
is "those of interconnection have ended" "$(listening)" \
	"$vip:6641 $vip:6642 127.0.0.1:6643 127.0.0.1:6644"
is "the others go on" "$(pid_of 1 nb) $(pid_of 1 sb) $(northd_pid 1)" "$pids"
expect 1 start 0
expect 1 stop 0 "${central[@]}" OCF_RESKEY_databases= OCF_RESKEY_manage_northd=yes
is "and the other way round" "$(processes)" "ovsdb-server ovsdb-server"
refused "they were started again meanwhile" test "$(pid_of 1 $nb) $(pid_of 1 $sb)" = "$ic_pids"

# --- what has changed since the start -------------------------------------------------------

expecting="the parameter has another value now"
expect 1 stop 0 OCF_RESKEY_databases=ic-sb
is "all that was started is stopped" "$(processes)" ""
expect 1 start 0
expect 1 promote 0
expecting="a demote is told the new value before the stop"
expect 1 demote 0 OCF_RESKEY_databases=ic-nb
is "[split-brain] all that was served is read-only" "$(state 1 $nb) $(state 1 $sb)" "backup backup"
is "and nobody listens" "$(listening)" ""
expecting="the parameter has a wrong value now"
expect 1 monitor 0 "${as_unpromoted[@]}" OCF_RESKEY_databases="ic-nb ic-bs"
expect 1 stop 0 OCF_RESKEY_databases=wrong
is "all that was started is stopped, too" "$(processes)" ""

forget_parameters 1
touch "$(state_dir 1)/ic/record.json"
before=$(find "$(state_dir 1)" -printf '%p %T@\n')
expecting="others than the record is about"
expect 1 start 2 "^databases: 'ic-nb': set 'ic-nb ic-sb' again, its value at the first promotion; other databases need a" \
	OCF_RESKEY_databases=ic-nb OCF_RESKEY_guard=yes
expect 1 start 2 "^databases: 'nb sb': set 'ic-nb ic-sb' again" OCF_RESKEY_databases= OCF_RESKEY_guard=yes
is "nothing is touched" "$(find "$(state_dir 1)" -printf '%p %T@\n')" "$before"
rm "$(state_dir 1)/ic/record.json"
expecting="others, without a record"
expect 1 start 0 OCF_RESKEY_databases=ic-nb
expect 1 stop 0 OCF_RESKEY_databases=ic-nb
forget_parameters 1

# --- what is refused ------------------------------------------------------------------------

refuses() { # CODE REASON NAME=VALUE...
	expecting=${3#OCF_RESKEY_}
	expect 1 start "$@"
	is "nothing runs" "$(processes)" ""
}

some="expected one or more of nb, sb, ic-nb and ic-sb, separated by spaces$"
refuses 6 "^databases: 'ic-nb vtep' has an unknown database: $some" \
	OCF_RESKEY_databases="ic-nb vtep"
refuses 6 "^databases: ';' names no database: $some" OCF_RESKEY_databases=";"
refuses 6 "^manage_northd: ovn-northd requires nb and sb, but databases does not include nb: add it, or set manage_northd=no$" \
	OCF_RESKEY_manage_northd=yes
refuses 6 "^ic_sb_master_port: '6645' is already used by ic_nb_master_port: expected a different port$" \
	OCF_RESKEY_ic_sb_master_port=6645
refuses 2 "^ovn_ic_nb_db_privkey: '/nonexistent' cannot be read: expected a PEM file" \
	OCF_RESKEY_ic_nb_master_protocol=ssl OCF_RESKEY_ovn_ic_nb_db_privkey=/nonexistent
expecting="an unknown database"
expect 1 monitor 7 "${probe[@]}" OCF_RESKEY_databases=vtep
expect 1 stop 0 OCF_RESKEY_databases=vtep

ovsdb-tool create "$work/else.db" /usr/share/ovn/ovn-ic-nb.ovsschema
ovsdb-server --detach --no-chdir --pidfile="$work/else.pid" --unixctl="$work/else.ctl" --log-file="$work/else.log" \
	--remote=ptcp:16645:0.0.0.0 "$work/else.db"
expecting="a port that somebody has"
expect 1 start 1 "^ic_nb_master_port: '16645' is already in use on this node: find the process with 'ss -ltnp sport = :16645" \
	OCF_RESKEY_ic_nb_master_port=16645
expect 1 start 1 "^ic_sb_replication_port: '16645' is already in use on this node" OCF_RESKEY_ic_sb_replication_port=16645
kill "$(cat "$work/else.pid")"

# --- TLS ------------------------------------------------------------------------------------

expecting="plain rows of a database with ssl"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=ic -days 2 \
	-keyout ic.key -out ic.pem 2>/dev/null
ic_tls=(OCF_RESOURCE_INSTANCE=tls OCF_RESKEY_databases=ic-sb OCF_RESKEY_ic_sb_master_protocol=ssl
	OCF_RESKEY_ovn_ic_sb_db_{privkey="$work/ic.key",{cert,cacert}="$work/ic.pem"})
expect 1 start 0 "${ic_tls[@]}"
expect 1 promote 0 "${ic_tls[@]}"
icctl 1 sb set-connection ptcp:6646 ptcp:7646
expect 1 demote 0 "${ic_tls[@]}"
expect 1 promote 0 "${ic_tls[@]}"
is "a promotion opens none of them" "$(listening)" "$vip:6646 127.0.0.1:6648"
refused "a plain client is refused" ovsdb-client --timeout=30 list-dbs "tcp:$vip:6646"
expect 1 stop 0 "${ic_tls[@]}"

# --- one alone ------------------------------------------------------------------------------

expecting="one database alone"
expect 1 start 0 OCF_RESKEY_databases=sb OCF_RESOURCE_INSTANCE=alone
expect 1 promote 0 OCF_RESKEY_databases=sb OCF_RESOURCE_INSTANCE=alone
is "[outage] nothing else is served" "$(listening)" "$vip:6642 127.0.0.1:6644"
expect 1 stop 0 OCF_RESKEY_databases=sb OCF_RESOURCE_INSTANCE=alone
is "nothing runs" "$(processes)" ""

finish
