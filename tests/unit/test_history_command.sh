#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_history_command - `ovnha history` prints the daemon's file, without a cluster.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
export OVNHA_DURABLE_DIR=$work/lib OVNHA_STATE_DIR=$work/run TZ=UTC
file=$work/lib/ovndb/history.jsonl

run() { # ARGUMENT...
	code=0
	"$OVNHA_BUILDDIR/cli/ovnha" history "$@" >"$work/out" 2>"$work/err" || code=$?
}

reports() { # DESCRIPTION CODE TEXT ARGUMENT...
	run "${@:4}"
	is "$1: exit status" "$code" "$2"
	ok "$1: message" grep -qF -- "$3" "$work/out" "$work/err"
}

json() { # EXPRESSION
	python3 -c "import json, sys; j = json.load(sys.stdin); print($1)" <"$work/out"
}

reports "no state" 3 "no resource has state in $work/lib"
mkdir -p "$work/lib/ovndb"
reports "no file" 0 "This node has recorded no incidents of ovndb."
reports "a wrong name" 3 "resource 'ovndb-clone' has no state" --resource ovndb-clone

cat >"$file" <<'END'
{"format":1}
{"at":1800000000,"from":null,"to":"n1","generation":"a","number":1,"cause":"first-start","duration_ms":null}
{"at":1800000060,"from":"n1","to":"central-2","generation":"b","number":2,"cause":"switchover","duration_ms":45,"northd_ms":14800,"in_sync_ms":650}
{"at":1800000600,"from":"central-2","to":"n1","generation":"c","number":14,"cause":"host-loss","duration_ms":125000,"in_sync_ms":126000}
{"at":1800009000,"from":"n1","to":"n1","generation":"d","number":15,"cause":"from-a-later-version","duration_ms":7260000}
END
table='TIME                    OUTAGE  CAUSE                     GENERATION  FROM       TO           NORTHD    IN-SYNC
2027-01-15 08:00:00    unknown  first start                        1  -          n1                -          -
2027-01-15 08:01:00    0.045 s  switchover                         2  n1         central-2  14.800 s    0.650 s
2027-01-15 08:07:55  2 min 5 s  failover after host loss          14  central-2  n1                -  2 min 6 s
2027-01-15 08:29:00  2 h 1 min  unknown                           15  n1         n1                -          -'
run
is "the table" "$code $(cat "$work/out" "$work/err")" "0 $table"
run --json
is "--json" "$(json 'list(j), j["schema"], j["resource"], len(j["changes"])')" \
	"['schema', 'resource', 'incidents', 'changes', 'damaged_lines'] 1 ovndb 4"
is "--json: the entries" "$(json '*(json.dumps(c, separators=(",", ":")) for c in j["changes"][:3])')" \
	"$(sed -n '2s/}/,"northd_ms":null,"in_sync_ms":null}/p; 3p; 4s/"in_sync/"northd_ms":null,&/p' "$file" | paste -sd ' ')"

mkdir "$work/lib/other"
cp "$file" "$work/lib/other"
reports "two resources" 3 "name one with --resource"
reports "one of two" 0 "switchover" --resource other
rm -r "$work/lib/other"

sed -i '2a\\x00\x00 damaged' "$file"
reports "a damaged line" 1 "skipped 1 damaged line of the journal"
is "a damaged line: the other entries are shown" "$(<"$work/out")" "$table"
run --json
is "a damaged line: --json" "$code $(json 'j["damaged_lines"], len(j["changes"])')" "1 1 4"

# The journal has the second generation, of which this node knew nothing.  A node of 1.4.0 has opened the third.
cp "$OVNHA_SRCDIR/tests/data/journal/failover.jsonl" "$work/lib/ovndb/journal.jsonl"
cat >"$file" <<'END'
{"format":1}
{"at":1800000700,"from":null,"to":"node2","generation":"b","number":2,"cause":"unknown","duration_ms":null}
{"at":1800000900,"from":"node2","to":"node3","generation":"c","number":3,"cause":"switchover","duration_ms":45}
END
cat >>"$work/lib/ovndb/journal.jsonl" <<'END'
{"number":20,"at":1800000900500,"node":"node2","kind":"clients-wait","detail":"an active node"}
{"number":21,"at":1800001200000,"node":"node2","kind":"node-lost","subject":"node1"}
END
table='TIME                  OUTAGE  CAUSE                 GENERATION  FROM   TO      NORTHD  IN-SYNC
2027-01-15 08:00:00  unknown  first start                    1  -      node1        -        -
2027-01-15 08:01:00     none  the witness was lost
2027-01-15 08:10:00  2.300 s  node1 was lost                 2  node1  node2  2.500 s        -
2027-01-15 08:15:00  0.045 s  switchover (after node1 was lost)'
run
is "both files" "$(head -n 5 "$work/out" | tr -s ' ' | sed '5s/).*/)/')" "$(tr -s ' ' <<<"$table")"
ok "an active node without a journal gives no figure" grep -qE '08:20:00 +unknown +node1 was lost$' "$work/out"
run --json
ok "both files: --json follows the schema" "$OVNHA_SRCDIR/tests/lib/json_schema.py" history <"$work/out"
is "both files: each generation once" "$(json '*(c["duration_ms"] for c in j["changes"])')" "None 2300 45"

echo '{"format":2}' >"$file"
reports "a later format" 3 "$file has format 2"
rm "$file"
mkdir "$file"
reports "an unreadable file" 3 "cannot read $file"
finish
