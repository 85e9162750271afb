#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Nodes of two versions: a replica whose schema does not fit the active's is held, says so, and
# follows when it fits; a database that is converted is kept as it was before; and an upgrade of
# all nodes in the right order (doc/upgrade.md).  Only an upgrade may drop data.
#
# The other version is made from the installed schemas, as OVN's own versions differ: tables and
# columns are added, a column's type changes.  With OVNHA_OTHER_SCHEMAS=DIRECTORY it is that
# directory's ovn-nb.ovsschema and ovn-sb.ovsschema.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

schemas=/usr/share/ovn

# What a newer version has more ("later"), and has otherwise ("changed").
make_schemas() {
	python3 - "$schemas" "$work" <<'END'
import json, sys

def convert(source, target, kind, name):
    with open(f"{source}/{name}.ovsschema") as f:
        schema = json.load(f)
    major, minor, rest = schema["version"].split(".")
    schema["version"] = f"{major}.{int(minor) + 100}.{rest}"
    del schema["cksum"]
    column = {"type": {"key": "string", "value": "string", "min": 0, "max": "unlimited"}}
    schema["tables"]["Later"] = {"columns": {"external_ids": column}, "isRoot": True}
    if kind == "changed":
        root = "NB_Global" if name == "ovn-nb" else "SB_Global"
        schema["tables"][root]["columns"]["ipsec"]["type"] = {
            "key": {"type": "boolean"}, "min": 0, "max": 1}
        # A feeder would bridge types that are only wider.
        schema["tables"][root]["columns"]["options"]["type"]["max"] = 1000
    with open(f"{target}/{kind}/{name}.ovsschema", "w") as f:
        json.dump(schema, f)

for kind in "later", "changed":
    for name in "ovn-nb", "ovn-sb":
        convert(sys.argv[1], sys.argv[2], kind, name)
END
}

mkdir -p "$work"/{later,changed}
make_schemas || bail_out "cannot make schemas"
changed=${OVNHA_OTHER_SCHEMAS:-$work/changed}

# As what `ovn-ctl` of that version does.
for kind in later changed; do
	directory=$work/$kind
	[[ $kind == later ]] || directory=$changed
	printf '#!/bin/sh\nexec %s --db-nb-schema=%s --db-sb-schema=%s "$@"\n' "$ovn_ctl" \
		"$directory/ovn-nb.ovsschema" "$directory/ovn-sb.ovsschema" >"$work/$kind/ovn-ctl"
	chmod 755 "$work/$kind/ovn-ctl"
done

version_of() { # NODE
	ovsdb-client get-schema-version "$(socket "$1" nb)" OVN_Northbound
}

schema_version() { # DIRECTORY
	ovsdb-tool schema-version "$1/ovn-nb.ovsschema"
}

old=$(schema_version "$schemas")
later=$(schema_version "$work/later")
other=$(schema_version "$changed")

runs_version() { # NODE KIND VERSION: start it with that version's ovn-ctl
	expect "$1" start 0 OCF_RESKEY_ovn_ctl="$work/$2/ovn-ctl" \
		OCF_RESKEY_CRM_meta_notify_promoted_uname=node1
	is "node$1 runs $3" "$(version_of "$1")" "$3"
}

is_held() { [[ $(source_of "$1" nb) == "unix:$(state_dir "$1")/nobody:0" ]]; } # NODE

aside() { # NODE: what was set aside, the time left out
	(cd "$(state_dir "$1")/ovndb/aside" 2>/dev/null && ls) | sed 's/-[0-9TZ]*\.db$//' | paste -sd' '
}

# What the cluster would say and take, for the monitors of NODE.
mkdir "$work/bin"
host_path=$work/bin:$host_path
printf '#!/bin/sh\necho "$*" >>%s/scores\n' "$work" >"$work/bin/attrd_updater"
chmod 755 "$work/bin/attrd_updater"

# What the helper notes of database files (agent/host/database/file_notes.h).
last_record() { # NODE nb|sb
	grep -a '^OVSDB JSON ' "$(dbdir "$1")/ovn$2_db.db" | tail -n 1 | cut -d ' ' -f 4
}

noted() { # NODE nb|sb
	python3 -c 'import json, sys; print(json.load(open(sys.argv[1]))[sys.argv[2]]["last"])' \
		"$(state_dir "$1")/ovndb/files.json" "$2"
}

note() { # NODE NB'S-LAST-RECORD SB'S-LAST-RECORD
	printf '{"%s": {"first": "0", "last": "%s", "date": 1}, "%s": {"first": "0", "last": "%s", "date": 1}}\n' \
		nb "$2" sb "$3" >"$(state_dir "$1")/ovndb/files.json"
}

# --- one that has more ----------------------------------------------------------------------

expecting="a replica's schema has more"
expect 1 start 0
expect 1 promote 0
nbctl 1 ls-add before
runs_version 2 later "$later"
ok_within 30 "it follows" follows 2 nb tcp:127.0.0.1:6643
ok_within 30 "and has its rows" has_switches 2 before
expect 2 monitor 0 "${as_unpromoted[@]}"
is "nothing was converted, nothing set aside" "$(aside 2)" ""

# The other way round it cannot work.
expecting="the active's schema has more"
expect 1 demote 0
expect 2 promote 0
post_promote 1 2
ok "node1 is held" is_held 1
is "and a backup" "$(state 1 nb) $(state 1 sb)" "backup backup"
expect 1 reload-agent 0
ok "reloaded, it is held" is_held 1
ok "it keeps what it has" has_switches 1 before
expect 2 stop 0
expect 1 stop 0

# --- one that has it otherwise --------------------------------------------------------------

expecting="a replica's schema has it otherwise"
expect 1 start 0
expect 1 promote 0
rm -rf "$(dbdir 2)"
runs_version 2 changed "$other"
ok "node2 is held" is_held 2
is "and a backup" "$(state 2 nb) $(state 2 sb)" "backup backup"
post_promote 2 1
ok "told of the active, it is held" is_held 2
cluster_says_promoted 2 1
expect 2 monitor 190 "^nb cannot replicate: .*\($old\).*\($other\)" "${as_unpromoted[@]}"
ok "it is no candidate" remembers 2 score -1000000
expect 2 monitor 0 "${probe[@]}"
ok "looked at, it is held" is_held 2

# Without the comparison, this is what its server does.
ctl 2 nb ovsdb-server/set-active-ovsdb-server tcp:127.0.0.1:6643
ctl 2 nb ovsdb-server/disconnect-active-ovsdb-server
ctl 2 nb ovsdb-server/connect-active-ovsdb-server
self_promoted() { [[ $(state 2 nb) == active ]]; }
ok_within 30 "connected by hand, it makes itself active" self_promoted
expect 2 stop 0

# --- all nodes, in the right order ----------------------------------------------------------

expecting="an upgrade: replicas first"
rm -rf "$(dbdir 2)" "$(state_dir 2)/ovndb/aside"
expect 2 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node1
ok_within 30 "node2 follows" has_switches 2 before
nbctl 1 ls-add last
ok_within 30 "node2 has all" has_switches 2 "before last"
expect 2 stop 0
mkdir -p "$(state_dir 2)/ovndb"
note 2 "$(last_record 2 nb)" abcdef
runs_version 2 changed "$other"
ok "it is held" is_held 2
ok "its data was converted" has_switches 2 "before last"
is "what came of the file that was noted is noted" "$(noted 2 nb)" "$(last_record 2 nb)"
is "what came of another one is not" "$(noted 2 sb)" abcdef
is "as it was before, it is set aside" "$(aside 2)" \
	"nb-before-conversion-$old sb-before-conversion-$(ovsdb-tool schema-version $schemas/ovn-sb.ovsschema)"
saved=$(echo "$(state_dir 2)"/ovndb/aside/nb-*)
is "for nobody but root" "$(stat -c %a "$saved")" 600
is "in its old version" "$(ovsdb-tool db-version "$saved")" "$old"
ok "with all its rows" grep -q '"last"' "$saved"
is "no second name is left" "$(find "$(dbdir 2)" -name '*ovnha*')" ""
expecting="then the active"
nbctl 1 ls-add meanwhile
expect 1 demote 0
expect 1 stop 0
runs_version 1 changed "$other"
ok "it has everything" has_switches 1 "before last meanwhile"
expect 1 promote 0
post_promote 2 1
ok_within 30 "the replica has what it missed" has_switches 2 "before last meanwhile"
cluster_says_promoted 2 1
expect 2 monitor 0 "${as_unpromoted[@]}"
rm "$(memory 2)"
expect 2 monitor 0 "${as_unpromoted[@]}"
ok "without its memory, it learns anew where it follows" remembers 2 nb '"tcp:127.0.0.1:6643"'
expect 2 stop 0
expect 1 stop 0

# --- what may go wrong ----------------------------------------------------------------------

expecting="the start broke off after the conversion"
cp "$saved" "$(dbdir 1)/ovnnb_db.db.ovnha-before"
rm -rf "$(state_dir 1)/ovndb/aside"
expect 1 start 0 OCF_RESKEY_ovn_ctl="$work/changed/ovn-ctl"
is "what it left is set aside" "$(aside 1)" "nb-before-conversion-$old"
expect 1 stop 0
expecting="a conversion after a torn last write"
cp "$saved" "$(dbdir 1)/ovnnb_db.db"
ovsdb-tool transact "$(dbdir 1)/ovnnb_db.db" "[\"OVN_Northbound\",$(insert_switch kept | cut -c2-)" >/dev/null
printf 'OVSDB JSON 500 %040d\n{"Logical_Switch"' 0 >>"$(dbdir 1)/ovnnb_db.db"
expect 1 start 0 OCF_RESKEY_ovn_ctl="$work/changed/ovn-ctl"
is "it is converted" "$(version_of 1)" "$other"
ok "[data-loss] nothing is lost" answers "*kept*" switches 1
expect 1 stop 0
expecting="a conversion that fails"
# The installed schema has a constraint that a row violates.
python3 - "$changed/ovn-nb.ovsschema" >"$work/strict.ovsschema" <<'END'
import json, sys
with open(sys.argv[1]) as f:
    schema = json.load(f)
schema.pop("cksum", None)
schema["tables"]["Logical_Switch"]["columns"]["name"]["type"] = {"key": {"type": "string", "maxLength": 3}}
print(json.dumps(schema))
END
printf '#!/bin/sh\nexec %s --db-nb-schema=%s --db-sb-schema=%s "$@"\n' "$ovn_ctl" \
	"$work/strict.ovsschema" "$changed/ovn-sb.ovsschema" >"$work/strict-ctl"
chmod 755 "$work/strict-ctl"
file=$(dbdir 1)/ovnnb_db.db
cp "$file" "$work/unconverted.db"
forget_parameters 1
expect 1 start 1 "ovnnb_db.db cannot be converted to the installed schema" OCF_RESKEY_ovn_ctl="$work/strict-ctl"
refused "[outage] no empty database is served" test -e "$(pidfile 1 nb)"
ok "[data-loss] nothing is lost" cmp "$file" "$work/unconverted.db"
expect 1 stop 0
expecting="a start that was interrupted after a failed conversion"
mv "$file" "$file.ovnha-before"
ovsdb-tool create "$file" "$work/strict.ovsschema"
expect 1 start 0 OCF_RESKEY_ovn_ctl="$work/changed/ovn-ctl"
ok "[data-loss] nothing is lost" answers "*kept*" switches 1
expect 1 stop 0
expecting="the file cannot be kept"
mkdir "$(dbdir 1)/ovnnb_db.db.ovnha-before"
expect 1 start 1 "^cannot back up $(dbdir 1)/ovnnb_db.db before a possible schema conversion" \
	OCF_RESKEY_ovn_ctl="$work/changed/ovn-ctl"
refused "[outage] it is not served" test -e "$(pidfile 1 nb)"
expect 1 stop 0
rmdir "$file.ovnha-before"

# --- conversions that would drop data -------------------------------------------------------

# Writes $work/NAME.ovsschema and its ovn-ctl, $work/NAME-ctl.  The schema is the installed one with
# additional tables and columns, changed by a Python statement.
variant() { # NAME VERSION [STATEMENT]
	python3 - "$schemas/ovn-nb.ovsschema" "$2" "${3-}" >"$work/$1.ovsschema" <<'END'
import json, sys
with open(sys.argv[1]) as f:
    schema = json.load(f)
del schema["cksum"]
schema["version"] = sys.argv[2]
tables = schema["tables"]
switch = tables["Logical_Switch"]["columns"]
switch["used"] = {"type": {"key": "string", "min": 0, "max": "unlimited"}}
switch["unused"] = {"type": "string"}
for name in "Used", "Unused":
    tables[name] = {"columns": {"name": {"type": "string"}}, "isRoot": True}
exec(sys.argv[3])
print(json.dumps(schema))
END
	printf '#!/bin/sh\nexec %s --db-nb-schema=%s "$@"\n' "$ovn_ctl" "$work/$1.ovsschema" >"$work/$1-ctl"
	chmod 755 "$work/$1-ctl"
}

variant full 50.0.0
ovsdb-tool create "$work/full.db" "$work/full.ovsschema"
ovsdb-tool transact "$work/full.db" '["OVN_Northbound",
	{"op": "insert", "table": "NB_Global", "row": {}},
	{"op": "insert", "table": "Used", "row": {"name": "row"}},
	{"op": "insert", "table": "Logical_Switch", "row": {"name": "a", "used": ["set", ["x", "y"]]}},
	{"op": "insert", "table": "Logical_Switch", "row": {"name": "b", "used": "z"}}]' >/dev/null

has_full_database() {
	rm -rf "$file"* "$(dbdir 1)/ovnsb_db.db" "$(state_dir 1)/ovndb/aside" "$(state_dir 1)/ovndb/files.json"
	cp "$work/full.db" "$file"
}

start_is_refused() { # DESCRIPTION REASON VERSION STATEMENT
	expecting=$1
	variant other "$3" "$4"
	has_full_database
	expect 1 start 1 "OVN package mismatch: .*$2" OCF_RESKEY_ovn_ctl="$work/other-ctl"
	ok "[data-loss] $1: the file is unchanged" cmp "$file" "$work/full.db"
	refused "$1: no server runs" test -e "$(pidfile 1 nb)"
	expect 1 stop 0
}

start_converts() { # DESCRIPTION VERSION STATEMENT
	expecting=$1
	variant other "$2" "$3"
	has_full_database
	expect 1 start 0 OCF_RESKEY_ovn_ctl="$work/other-ctl"
	is "$1: it is converted" "$(version_of 1)" "$2"
	ok "[data-loss] $1: the original is kept" cmp "$(state_dir 1)"/ovndb/aside/nb-* "$work/full.db"
	expect 1 stop 0
}

start_is_refused "a downgrade without a column" \
	'nb from schema 50.0.0 to 9.0.0 would drop 2 values \(Logical_Switch.used\)' 9.0.0 'del switch["used"]'
start_is_refused "a downgrade without a table" 'drop 1 row \(Used\)' 9.0.0 'del tables["Used"]'
start_is_refused "rows become garbage" 'drop 1 row \(Used\)' 9.0.0 'tables["Used"]["isRoot"] = False'
start_is_refused "a column becomes ephemeral" 'drop 2 values' 9.0.0 'switch["used"]["ephemeral"] = True'
start_is_refused "a narrower type" 'cannot be converted' 9.0.0 'switch["used"]["type"]["max"] = 1'
start_is_refused "the same version with another checksum" 'drop 2 values' 50.0.0 \
	'schema["cksum"] = "1 2"; del switch["used"]'

link_survives() { # DIRECTORY REASON STATEMENT
	expecting="a database that links to $1: $2"
	variant other 9.0.0 "$3"
	has_full_database
	chmod 660 "$file"
	mv "$file" "$1/linked.db"
	ln -sr "$1/linked.db" "$file"
	expect 1 start 1 "$2" OCF_RESKEY_ovn_ctl="$work/other-ctl"
	is "the link stays" "$(realpath "$file")" "$(realpath "$1/linked.db")"
	ok "[data-loss] its target is unchanged" cmp "$1/linked.db" "$work/full.db"
	is "so is the mode" "$(stat -c %a "$1/linked.db")" 660
	is "no second name is left" "$(find "$(dbdir 1)" -name 'ovnnb*ovnha*')" ""
	expect 1 stop 0
}

# Usually another file system.
elsewhere=$(mktemp -d -p /dev/shm || mktemp -d)
for directory in "$work" "$elsewhere"; do
	link_survives "$directory" 'cannot be converted' 'switch["used"]["type"]["max"] = 1'
	link_survives "$directory" 'drop 2 values' 'del switch["used"]'
done
rm -r "$elsewhere"
start_converts "a downgrade that drops nothing" 9.0.0 'del switch["unused"], tables["Unused"]'
start_converts "an upgrade that removes a column and a table" 100.0.0 'del switch["used"], tables["Used"]'

# A wrong prediction would be a permanent warning, and would prevent restarts in place.
refused "the schema that a wrapper names is found" test -e "$(state_dir 1)/ovndb/nb-schema-unknown"
expecting="a wrapper around the wrapper"
printf '#!/bin/sh\nexec %s "$@"\n' "$work/other-ctl" >"$work/outer-ctl"
chmod 755 "$work/outer-ctl"
expect 1 start 0 OCF_RESKEY_ovn_ctl="$work/outer-ctl"
ok "its schema counts as unknown" test -e "$(state_dir 1)/ovndb/nb-schema-unknown"
expect 1 stop 0

convert_and_interrupt() {
	has_full_database
	ln "$file" "$file.ovnha-before"
	ovsdb-tool convert "$file" "$work/other.ovsschema"
}

expecting="a start that was interrupted after a lossy conversion"
variant other 9.0.0 'del switch["used"]'
convert_and_interrupt
expect 1 start 0 OCF_RESKEY_ovn_ctl="$work/full-ctl"
ok "[data-loss] the conversion is undone" cmp "$file" "$work/full.db"
expect 1 stop 0
expecting="an original that is older than later writes"
convert_and_interrupt
ovsdb-tool transact "$file" "[\"OVN_Northbound\",$(insert_switch later | cut -c2-)" >/dev/null
ovsdb-tool compact "$file"
expect 1 start 0 OCF_RESKEY_ovn_ctl="$work/other-ctl"
ok "[data-loss] the later writes stay" has_switches 1 "a b later"
expect 1 stop 0

expecting="a replica that would drop replicated rows as garbage"
has_full_database
expect 1 start 0 OCF_RESKEY_ovn_ctl="$work/full-ctl"
expect 1 promote 0
variant other 9.0.0 'tables["Used"]["isRoot"] = False'
rm -rf "$(dbdir 2)"
expect 2 start 0 OCF_RESKEY_ovn_ctl="$work/other-ctl" OCF_RESKEY_CRM_meta_notify_promoted_uname=node1
ok "[data-loss] it does not replicate" is_held 2
expect 2 monitor 190 "^nb cannot replicate: Used .* is a root table" "${as_unpromoted[@]}"

# --- an unattended upgrade, and a crash -----------------------------------------------------

salvage() {
	OVNHA_DURABLE_DIR=$(state_dir 1) LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs \
		"$OVNHA_BUILDDIR/cli/ovnha" salvage "$@"
}

# Without a daemon, nothing proves which transactions were replicated, so the other differences are uncertain.
lost_rows() { # of node1's preserved Northbound database
	local report
	report=$(salvage --json "$(salvage | awk '/^nb-/ { print $1 }')") || return
	grep -c '"skipped": false' <<<"$report" || true
}

crashes_and_returns_upgraded() { # [UNREPLICATED-SWITCH]
	local db
	expect 1 stop 0
	expect 2 stop 0
	rm -rf "$file"* "$(dbdir 1)/ovnsb_db.db" "$(dbdir 2)" {"$(state_dir 1)","$(state_dir 2)"}/ovndb/{aside,files.json}
	expect 1 start 0
	expect 1 promote 0
	expect 2 start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname=node1
	nbctl 1 ls-add deleted -- ls-add kept -- set Logical_Switch kept other_config:a=1
	nbctl 1 ls-add last
	ok_within 30 "node2 has every write" has_switches 2 "deleted kept last"
	expect 2 stop 0
	(($# == 0)) || nbctl 1 ls-add "$1"
	for db in nb sb; do kill_hard 1 $db; done
	expect 1 stop 0
	expect 2 start 0
	expect 2 promote 0
	nbctl 2 ls-del deleted -- ls-add new -- set Logical_Switch kept other_config:a=2
	expect 1 start 0 OCF_RESKEY_ovn_ctl="$work/later/ovn-ctl" OCF_RESKEY_CRM_meta_notify_promoted_uname=node2
	ok_within 30 "node1 replicates" has_switches 1 "kept last new"
	expect 1 monitor 0 "${as_unpromoted[@]}"
}

expecting="nothing was lost"
crashes_and_returns_upgraded
is "later changes on the active node are not reported as lost" "$(lost_rows)" 0
expecting="one switch was lost"
crashes_and_returns_upgraded unreplicated
is "[data-loss] exactly that switch is reported" "$(lost_rows)" 1

finish
