#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# `ovnha restore` loses no write, even if it is killed, and keeps the cluster reachable.  The servers are
# real, and the test supplies the answers of the daemon and of Pacemaker.

# shellcheck disable=SC2317 # commands are called by ok and refused

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

durable=$work/durable/ovndb
mkdir -p "$work/run/ovndb" "$work/answers" "$work/bin" "$durable"
# A killed restore leaves its directory there.
[[ $OVNHA_SRCDIR:$OVNHA_BUILDDIR == */var/tmp/* ]] || mount -t tmpfs tmpfs /var/tmp
export LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs
command=(env OVNHA_STATE_DIR="$work/run" PATH="$work/bin:$PATH" "$OVNHA_BUILDDIR/cli/ovnha")

expect 1 start 0
expect 1 promote 0
ln -s "$(dbdir 1)" "$durable/databases"
for db in nb sb; do
	python3 "$OVNHA_SRCDIR/tests/integration/restore_proxy.py" "$work/$db.sock" "$(rundir 1)/ovn${db}_db.sock" \
		"$work/$db" &
	wait_for 30 test -S "$work/$db.sock" || bail_out "no proxy"
done
cat >"$work/answers/judge" <<JSON
{"record": "{\"format\":1,\"generation\":\"6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11\",\"counter\":7,\"revision\":3,\"active\":\"node1\",\"in-sync\":{\"node1\":\"\"},\"leaving\":{},\"attempt\":\"\",\"attempt-counter\":0,\"attempt-node\":\"\"}",
"candidacy": "may be promoted", "reason": "is in sync", "serving": true, "node": "node1", "nodes": {},
"databases": [{"name": "nb", "socket": "unix:$work/nb.sock"}, {"name": "sb", "socket": "unix:$work/sb.sock"}],
"record-file": "$durable/record.json"}
JSON
printf '{"judged": %s}\n' "$(<"$work/answers/judge")" >"$work/answers/status"
echo '{}' | tee "$work/answers/renew" >"$work/answers/renew-open"
printf '#!/bin/sh\ncat "%s"\n' "$OVNHA_SRCDIR/tests/data/pacemaker/plain.crm_mon.xml" >"$work/bin/crm_mon"
printf '#!/bin/sh\ncat "%s"\n' "$OVNHA_SRCDIR/tests/data/pacemaker/plain.cib.xml" >"$work/bin/cibadmin"
printf '#!/bin/sh\nexit 1\n' >"$work/bin/crmadmin"
chmod +x "$work/bin"/*
"$OVNHA_BUILDDIR/tests/lib/fake_helper" "$work/run/ovndb/helper.ctl" "$work/answers" &
wait_for 30 test -S "$work/run/ovndb/helper.ctl" || bail_out "no daemon"

ovnha() { timeout 120 "${command[@]}" "$@"; } # ARGUMENT...

# Leaves its output in $work/out, and its process ID in $work/pid.  The pipe waits for its children too.
restore() { # ARGUMENT...
	bash -c 'echo $$ >"$0"; exec "$@"' "$work/pid" "${command[@]}" restore "$@" 2>&1 | cat >"$work/out"
	return "${PIPESTATUS[0]}"
}

said() { grep -qF -- "$1" "$work/out" || { cat "$work/out"; return 1; }; } # TEXT
saved_directory() { sed -n 's/^saved  *the current databases to //p' "$work/out"; }
status() { ovnha status --all 2>&1 | tr -s ' \n' ' '; }

# The names and members of the address sets.
sets_in() { # DIRECTORY DB
	ovsdb-tool query "$1/ovn$2_db.db" "[\"$(ovsdb-tool db-name "$1/ovn$2_db.db")\",
		{\"op\": \"select\", \"table\": \"Address_Set\", \"where\": [], \"columns\": [\"name\", \"addresses\"]}]" |
		grep -o '"[a-z]*_[a-z]*"' | sort | xargs
}

live_sets() { sets_in "$(dbdir 1)" "$1"; } # DB
compact() { echo "ovs-appctl -t $(control 1 "$1") ovsdb-server/compact"; } # DB

# The last write precedes the transaction immediately, and changes a row that the restore deletes.
write_until_the_end() { # DB NAME
	"$1ctl" 1 create Address_Set name="$2_early" >/dev/null
	echo "ovn-$1ctl --db=$(socket 1 "$1") set Address_Set $2_early addresses=$2_late" >"$work/$1.before"
}

links() { find "$(dbdir 1)" -name '*before-restore*' | wc -l; }

ok "a backup" ovnha backup --to "$work/my backup"

# --- Concurrent writes ------------------------------------------------------------------------

for db in nb sb; do
	write_until_the_end $db a
	compact $db | tee -a "$work/$db.before" >"$work/$db.after"
done
ok "a restore between writes and compactions" restore --yes "$work/my backup"
saved=$(saved_directory)
ok "... names the directory with what it has replaced" said "has replaced is in $saved."
for db in nb sb; do
	is "[data-loss] $db: the last write is saved" "$(live_sets $db)/$(sets_in "$saved" $db)" "/a_early a_late"
done
is "nothing else is left" "$(links) $(cd "$saved" && echo *)" "0 manifest.json ovnnb_db.db ovnsb_db.db"
ok "status reports no restore" not grep -q "a restore is" <(status)
ok "the saved directory is a valid backup" restore --yes "$saved"
is "... with those writes" "$(live_sets nb) $(live_sets sb)" "a_early a_late a_early a_late"

# --- Interruptions ----------------------------------------------------------------------------

write_until_the_end nb b
{ echo "kill -KILL \$(<$work/pid)"; compact nb; } >"$work/nb.after"
refused "the command is killed before it has the reply for Northbound" restore --yes "$work/my backup"
saved=$(saved_directory)
is "[data-loss] the last write is saved" "$(live_sets nb)/$(sets_in "$saved" nb)" "/a_early a_late b_early b_late"
ok "status reports it, with both ways out" answers "*nb is restored, but sb is not*ovnha restore --yes \
'$work/my backup', or roll back: ovnha restore --yes $saved*" status

write_until_the_end sb c
{ echo "pid=\$(<$work/pid); kill -KILL \$pid \$(</proc/\$pid/task/\$pid/children)"; compact sb; } >"$work/sb.after"
refused "the command and its child are killed before the reply for Southbound" restore --yes "$work/my backup"
second=$(saved_directory)
ok "status reports that too" answers "*nb is restored, but the command has not finished*--yes $saved*" status
ok "the next step works" restore --yes "$work/my backup"
is "[data-loss] ... and saves the last write" "$(live_sets sb)/$(sets_in "$second" sb) $(links)" \
	"/a_early a_late c_early c_late 0"
ok "... and rolls back to the time before the first attempt" said "ovnha restore $saved"
ok "... and ends the finding" not grep -q "a restore is" <(status)

# --- Listeners --------------------------------------------------------------------------------

add_listener() { # TARGET [COLUMN=VALUE...]: to the server $nb
	ovn-nbctl --db="$nb" --id=@c create Connection "target=\"$1\"" "${@:2}" -- add NB_Global . connections @c >/dev/null
}

listeners() { nbctl 1 --bare --columns=target list Connection | sort | xargs; }

ovsdb-tool create "$work/foreign.db" /usr/share/ovn/ovn-nb.ovsschema
ovsdb-server "$work/foreign.db" --remote="punix:$work/foreign.sock" --unixctl="$work/foreign.ctl" \
	--remote=ptcp:7643:127.0.0.1 -vconsole:off &
nb=unix:$work/foreign.sock
wait_for 30 test -S "$work/foreign.sock" || bail_out "no server"
ovn-nbctl --db="$nb" init -- ls-add foreign -- set-ssl /old/key.pem /old/cert.pem /old/ca.pem
left_out=(pssl:6641:192.0.2.1 ptcp:6641 "pssl:6641:$vip" "ptcp:6641:$vip" ptcp:6642 ptcp:6643 ptcp:6644:127.0.0.2
	ptcp:7643 ptcp:7001:192.0.2.1 pssl:7002 "punix:$work/old.sock")
for target in "${left_out[@]}"; do add_listener "$target"; done
add_listener ptcp:6641:192.0.2.2 external_ids:ovnha-owner=ovndb/clients
add_listener "ptcp:7003:$vip"
nb=$(socket 1 nb)
add_listener ptcp:7004:127.0.0.1

refused "a preview of another site's file" restore "$work/foreign.db"
for target in "${left_out[@]}" ptcp:6641:192.0.2.2; do
	ok "... names $target" said "left out     nb listener $target: "
done
ok "... and the keys" said "left out     nb SSL row with the certificate /old/cert.pem"
ok "... and the listener that stays" said "kept         nb listener ptcp:7004:127.0.0.1"
ok "... and the database that it does not cover" said "OVN_Southbound is not part of this restore"
ok "it is restored" restore --yes "$work/foreign.db"
expect 1 monitor 8 "${as_promoted[@]}"
is "with its harmless listener only" "$(listeners) $(nbctl 1 get-ssl)" \
	"ptcp:6641:$vip ptcp:7003:$vip ptcp:7004:127.0.0.1 "
ok "clients can write" ovn-nbctl --timeout=30 --db="tcp:$vip:6641" ls-del foreign
ok "a deliberate restore of one database is no finding" not grep -q "a restore is" <(status)

nbctl 1 set-ssl /new/key.pem /new/cert.pem /new/ca.pem
ok "a cluster with keys restores the file" restore --yes "$work/foreign.db"
is "... and keeps them" "$(nbctl 1 --bare --columns=certificate list SSL)" /new/cert.pem
ok "... and a backup without keys" restore --yes "$work/my backup"
is "... too" "$(nbctl 1 --bare --columns=certificate list SSL)" /new/cert.pem

nbctl 1 set Connection "$(nbctl 1 --bare --columns=_uuid find Connection "target=\"ptcp:6641:$vip\"")" "target=\"pssl:6641:$vip\"" \
	external_ids:ovnha-owner=ovndb/clients
refused "a preview in a cluster with TLS" restore "$work/foreign.db"
ok "... leaves out the plain listener" said "left out     nb listener ptcp:7643: it is plain"
finish
