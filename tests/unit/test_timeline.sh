#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# test_timeline - `ovnha timeline` reads a journal or a report, without a cluster.  The simulation has the daemons' part.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
cd "$work"
export OVNHA_DURABLE_DIR=$work/lib OVNHA_STATE_DIR=$work/run TZ=UTC
readonly JOURNAL=$OVNHA_SRCDIR/tests/data/journal/failover.jsonl

run() { # ARGUMENT...
	code=0
	"$OVNHA_BUILDDIR/cli/ovnha" timeline "$@" >out 2>err || code=$?
}

shows() { # DESCRIPTION CODE PATTERN ARGUMENT...
	run "${@:4}"
	# shellcheck disable=SC2053 # it is a pattern
	if [[ $code == "$2" && $(cat out err) == $3 ]]; then pass "$1"; else fail "$1" && diag "$code: $(cat out err)"; fi
}

json() { python3 -c "import json, sys; j = json.load(sys.stdin); f = j['failovers']; print($1)" <out; } # EXPRESSION

# Writes a journal that continues the one above.  The times count from 08:20:00.
continue_with() { # 'MS NODE KIND [MEMBERS]'...
	local event ms node kind members number=100
	cp "$JOURNAL" continued
	for event in '-300000 node2 node-back "subject":"node1"' "$@"; do
		read -r ms node kind members <<<"$event"
		printf '{"number":%d,"at":%d,"node":"%s","kind":"%s"%s}\n' \
			$((number++)) $((1800001200000 + ms)) "$node" "$kind" "${members:+,$members}" >>continued
	done
}

# --- the output -------------------------------------------------------------------------------

failover='2027-01-15 08:10:00.000  node1 was lost
outage    2.300 s: clients could not write from 08:10:00.000 to 08:10:02.300
role      moved from node1 to node2, generation 2: failover after host loss
08:10:02.000    +2000  node2      node1 was lost (silent for 2.000 s)
08:10:02.050    +2050  node2      promote (0.200 s)
08:10:02.200    +2200  node2      node2 is active
08:10:02.300    +2300  node2      clients can write
08:10:02.500    +2500  node2      ovn-northd has caught up
08:10:12.000   +12000  node2      node1 was fenced'

shows "no state" 3 "*no resource has state in*"
mkdir -p lib/ovndb
shows "no journal" 3 "*the journal of ovndb has no incident"
cp "$JOURNAL" lib/ovndb/journal.jsonl
shows "the last incident" 0 "$failover"
shows "--all" 0 "*node2 recorded its promotion attempt*" --all
shows "--since" 0 "*08:01:00.000  the witness was lost?outage    none*the witness is back??$failover" --since '2027-01-15 08:01'
shows "--since after the last one" 3 "*no incident since the given time" --since '2027-01-15 08:11'
shows "an invalid --since" 3 "*invalid --since 'soon'*" --since soon
run --json --since 2027-01-15
ok "--json follows the schema" "$OVNHA_SRCDIR/tests/lib/json_schema.py" timeline <out
is "--json: the incidents" "$(json '[(i["event"], i["former"], i["now"], i["outage"], i["outage_ms"]) for i in f]')" \
	"[('move', '', 'node1', 'unknown', None), ('fault', 'node1', 'node1', 'none', 0), ('move', 'node1', 'node2', 'measured', 2300)]"
is "--json: an operation" "$(json '[(s["action"], s["from"], s["to"], s["failed"]) for s in f[2]["spans"]]')" \
	"[('promote', 2050, 2250, False)]"

# --- the figures ------------------------------------------------------------------------------

continue_with '0 node2 clients-wait "detail":"a replica"' '79000 node2 clients-served'
shows "an outage between two events" 0 "*  clients wait for a replica?outage    1 min 19 s*" continued
continue_with '0 node2 clients-wait "detail":"a replica"' '9000 node2 daemon-started' '9100 node2 found-serving'
shows "an end that no daemon has seen" 0 "*?outage    unknown*" continued
continue_with '0 node2 clients-wait "detail":"a replica"'
shows "an outage that lasts" 0 "*?outage    open*" continued
continue_with '-60000 node2 clients-wait "detail":"an active node"' '0 node1 clients-served "ms":300'
shows "a clock that is behind on the former active node" 0 "*?outage    0.300 s*" continued
continue_with '0 node1 clients-served "ms":300' '60000 node2 clients-wait "detail":"an active node"'
shows "a clock that is ahead there" 0 "*?outage    0.300 s*" continued
continue_with '0 node1 node-lost "subject":"node2","ms":1000' '30000 node2 daemon-started' '40000 node2 clients-served'
shows "a lost node that returns" 0 "*  node2 was lost?outage    41.000 s*" continued
continue_with '0 node1 node-lost "subject":"node2","ms":1000' '0 node2 witness-back' '30000 node2 daemon-started' \
	'40000 node2 clients-served'
shows "one that had continued in another partition" 0 "*?outage    unknown*" continued
continue_with '0 node2 process-died "subject":"the nb server","detail":"signal 11"' '5 node2 from-a-later-version "x":1'
shows "an event of a later version" 0 "*  the nb server died on node2 (signal 11)?*a later version*" --all continued

# --- reports ----------------------------------------------------------------------------------

rm -r lib
mkdir report other
head -n 9 "$JOURNAL" >report/journal.jsonl
{ head -n 1 "$JOURNAL" && tail -n +6 "$JOURNAL"; } >other/journal.jsonl
tar -czf first.tar.gz report
tar -cf - other >second.tar
shows "two reports complete each other" 0 "$failover" first.tar.gz second.tar
shows "--log and a directory" 0 "$failover" --log other report
sed 's/$/\r/' "$JOURNAL" >crlf
shows "CRLF" 0 "$failover" crlf
shows "a pipe" 0 "$failover" <(cat "$JOURNAL")
shows "another resource" 3 "*has the journal of resource 'ovndb', not of 'db'" --resource db first.tar.gz
sed 's/"format":1/"format":2/' "$JOURNAL" >later
shows "a later format" 3 "*later has format 2*" later
sed '3s/^/\x00/; 5s/"at":18/"at":-18/' "$JOURNAL" >damaged
shows "damaged lines" 1 "$failover?*skipped 2 damaged lines*" damaged

# --- inputs that must not lead to an older incident, or to a part of one ----------------------

echo "Nov 21 16:59:00.123 node1 pacemaker-execd [111] (log_execute) info: executing" >pacemaker.log
truncate --size 257M pacemaker.log
shows "a large log" 3 "ovnha: pacemaker.log has no journal*logs are not read*" first.tar.gz pacemaker.log
mkdir old
touch old/timeline.txt
tar -czf old.tar.gz old
shows "a report of 1.4.0" 3 "ovnha: old.tar.gz has no journal*" old.tar.gz
shows "its directory" 3 "ovnha: cannot read old/journal.jsonl*" old
head -c 200 first.tar.gz >cut.tar.gz
shows "an archive that is cut" 3 "ovnha: cut.tar.gz has no journal*" cut.tar.gz
: >empty
shows "an empty file" 3 "ovnha: empty *" empty
shows "a missing file" 3 "ovnha: cannot read missing*" first.tar.gz missing
head -c 300 "$OVNHA_SRCDIR/tests/data/pacemaker/plain.cib.xml" >cib.xml
shows "a CIB that cannot be parsed" 3 "ovnha: *cib.xml*" --resource ovndb --cib cib.xml first.tar.gz
is "and no incident is shown" "$(<out)" ""
shows "a valid CIB" 0 "$failover" --cib "$OVNHA_SRCDIR/tests/data/pacemaker/plain.cib.xml" "$JOURNAL"

# --- the picture ------------------------------------------------------------------------------

ln -s first.tar.gz link.svg
for file in pacemaker.log first.tar.gz crlf cib.xml link.svg; do
	before=$(stat -Lc '%s %y' $file)
	shows "--svg $file" 3 "ovnha: --svg would overwrite $file*" --svg $file "$JOURNAL"
	is "$file is unchanged" "$(stat -Lc '%s %y' $file)" "$before"
done
continue_with '0 node2 carrier-lost "detail":"<&\u001b>"'
shows "a picture" 0 "*" --svg picture.svg continued
ok "is well-formed" python3 -c 'import xml.dom.minidom; xml.dom.minidom.parse("picture.svg")'
shows "a picture replaces another" 0 "$failover" --svg picture.svg "$JOURNAL"
ok "it has the outage" grep -q 'outage: 2.300 s' picture.svg
shows "an unwritable picture" 3 "*cannot write none/picture.svg*" --svg none/picture.svg "$JOURNAL"
finish
