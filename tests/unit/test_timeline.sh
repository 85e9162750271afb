#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# `ovnha timeline` on logs and a CIB that a cluster of three hosts has left: the active's server
# was killed (on_crash=move), the role was banned from a node, and a host lost power.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

data=$OVNHA_SRCDIR/tests/data/timeline
ovnha=$OVNHA_BUILDDIR/cli/ovnha
work=$(mktemp -d)
on_exit rm -rf "$work"
export TZ=UTC LC_ALL=C

timeline() { # ARGUMENTS...
	LD_LIBRARY_PATH="$OVNHA_BUILDDIR/libovnha/.libs" "$ovnha" timeline "$@" 2>&1
}

says() { # DESCRIPTION PATTERN...: the text of $told matches each of these, in this order
	local description=$1 rest=$told
	shift
	while (($#)); do
		if [[ ! $rest =~ $1 ]]; then
			fail "$description" "no match for: $1"$'\n'"$told"
			return
		fi
		rest=${rest#*"${BASH_REMATCH[0]}"}
		shift
	done
	pass "$description"
}

says_not() { # DESCRIPTION PATTERN
	if [[ $told =~ $2 ]]; then fail "$1" "$told"; else pass "$1"; fi
}

# Without the history, which has the year of its time, and logs have none.
sed '/<status>/,/<\/status>/d' "$data/move-cib.xml" >"$work/cib.xml"

told=$(timeline --cib "$work/cib.xml" "$data"/kill-node?.txt)
says "kill: who, and for how long" "role moved from node2 to node1" "outage    1384 ms: from " \
	"node2: process 218 has ended" "node1: start vip"
says "kill: detection, decisions, operations in their order" "node2 .*process 218 has ended" \
	"an active server has crashed, and the role moves: on_crash is move" \
	"must not be promoted .score -INFINITY.: " "stop vip: 280 ms" "demote ovndb: 308 ms" "promote ovndb: 184 ms" \
	"may be promoted: it is in sync" "node1 attempts generation" "promote: opened sb to clients" \
	"score is now 100: it is active" "start vip: 168 ms"
says_not "kill: details are left out" "notify ovndb"
says_not "kill: nothing is missing" "missing "
told=$(timeline --all --cib "$work/cib.xml" "$data"/kill-node?.txt)
says "kill: --all has details" "notify ovndb" "learned that "
says_not "kill: none of them in the words of the log" "nobody|upkeep|obeys|: done|helper|copy"
told=$(timeline --json --cib "$work/cib.xml" "$data"/kill-node?.txt)
says "kill: --json keeps those words" "attached to nobody as" "upkeep: settle : done"

# Names do not change which events are found.
count_events() { # SED-SCRIPT
	local file
	for file in "$work/cib.xml" "$data"/kill-node?.txt; do
		sed "s/ovndb-servers/AGENT/g; $1; s/AGENT/ovndb-servers/g" "$file" >"$work/renamed-${file##*/}"
	done
	timeline --all --json --cib "$work/renamed-cib.xml" "$work"/renamed-kill* | grep -o '"kind": *"[a-z]*"' | sort | uniq -c
}
whole=$(count_events "")
ok "events are counted" test -n "$whole"
for name in ovndb vip node1; do
	for suffix in _é交换机 "$(printf %045d 0)" "$(printf %070d 0)" "$(printf %0200d 0)"; do
		is "$name with ${#suffix} more bytes has the same events" "$(count_events "s/$name/&$suffix/g")" "$whole"
	done
done

# An earlier log ends during a promote, long ago or just before a reboot.
whole=$(timeline --cib "$work/cib.xml" "$data"/kill-node?.txt)
for earlier in "Aug 23 16:53" "Nov 21 16:45"; do
	for lines in 1 2; do
		grep -E -m "$lines" 'execution of promote|action:promote' "$data/kill-node1.txt" |
			sed "s/^Nov 21 16:53/$earlier/" >"$work/cut.txt"
		is "an unfinished promote of $earlier, with $lines lines, changes nothing" \
			"$(timeline --cib "$work/cib.xml" "$work/cut.txt" "$data"/kill-node?.txt)" "$whole"
	done
done

told=$(TZ=EST5EDT,M3.2.0,M11.1.0 timeline --cib "$work/cib.xml" --since "2026-11-01 01:30") || true
says "an ambiguous time is refused" "occurs twice" 01:30:00-04:00 01:30:00-05:00

# What a monitor of the active says, in both vocabularies.
{
	cat "$data/kill-node2.txt"
	for result in "promoted (failed) | rc=9" "master (failed) | rc=9" "promoted | rc=8" "master | rc=8"; do
		echo "Nov 21 16:53:53.340 node2 pacemaker-controld  [112] (log_executor_event) 	notice: Result of monitor operation for ovndb on node2: $result"
	done
} >"$work/monitors.txt"
told=$(timeline --cib "$work/cib.xml" "$data/kill-node1.txt" "$work/monitors.txt")
says "a monitor that fails on the active is told of" "node2: promoted \(failed\)"
says "... in the older vocabulary" "node2: master \(failed\)"
says_not "one that succeeds is not" "node2: (promoted|master) \|"

# A line is read only if it is short enough to be one of ovnha's.
score() { # REASON: a line of the agent
	echo "Nov 21 16:53:53.340 node2 ovndb-servers(ovndb)[282] (publish_if_changed) 	notice: score 100: $1"
}
blanks=$(printf '%4096s' '')
{
	cat "$data/kill-node2.txt"
	score "has ${blanks:200} blanks"
	score "has too many ${blanks} blanks"
} >"$work/long.txt"
told=$(timeline --cib "$work/cib.xml" "$data/kill-node1.txt" "$work/long.txt")
says "a long line is read" "node2 +decision +the promotion score is now 100: it has  "
says_not "one that is too long to be the agent's is not" "too many"

# Whatever a log has: characters of four bytes, one of which is cut by the limit of a text, and
# bytes of another encoding.
characters=$(printf '\360\237\230\200%.0s' {1..100})
{
	cat "$data/kill-node2.txt"
	score "reads $characters"
	score $'reads \xe4hnlich'
} >"$work/characters.txt"
told=$(timeline --cib "$work/cib.xml" --json "$data/kill-node1.txt" "$work/characters.txt" |
	python3 -c 'import json, sys
points = json.loads(sys.stdin.buffer.read().decode())["failovers"][-1]["points"]
texts = [point["what"][len("score 100: reads "):] for point in points if point["what"].startswith("score 100: reads ")]
print(*sorted(ascii(text[0]) + " " + str(len(text)) for text in texts), sep="\n")' 2>&1)
is "--json has a text that was cut, and one of another encoding" "$told" "'?' 7"$'\n'"'\U0001f600' 95"
timeline --cib "$work/cib.xml" --svg "$work/characters.svg" "$data/kill-node1.txt" "$work/characters.txt" \
	>"$work/characters.out"
for printed in "$work"/characters.{out,svg}; do
	ok "${printed##*.}: texts are cut between characters" iconv -f UTF-8 -t UTF-8 "$printed"
done

told=$(timeline --cib "$work/cib.xml" --log "$data/kill-node1.txt")
says "the new active's log alone" "from node2 to node1" "outage    unknown" "missing   the log of node2"
told=$(timeline --cib "$work/cib.xml" --since 0s "$data"/kill-node?.txt) || true
says "--since: too long ago" "no promotion of ovndb was found since the given time"
told=$(timeline --cib "$work/cib.xml" --since noon "$data"/kill-node?.txt 2>&1) || true
says "--since: no time" "invalid --since 'noon'"
told=$(timeline --cib "$work/cib.xml" --since 400d "$data"/kill-node?.txt "$data"/power-off-node1*.txt)
says "--since: all of them" "node2 became the first active node" "from node2 to node1" "from node2 to node1"

told=$(timeline --cib "$work/cib.xml" "$data"/power-off-node1*.txt)
says "power-off: by the log of a node that is left" "from node2 to node1" "link: host: 2 link: 0 is down" \
	"A processor failed" "Node node2 state is now lost" "promote ovndb: 116 ms" \
	"start vip: 168 ms"

told=$(timeline --cib "$data/move-cib.xml")
says "move: by the CIB alone" "2026-11-21 16:54:00.000  the active role moved from node1 to node2" \
	"outage    about 2334 ms" "demote ovndb: 49 ms" "promote ovndb: 151 ms" "missing   the log of node1" \
	"missing   the log of node2"

# An address of something else, up on the same node later.
sed -e 's|</resources>|<primitive id="web" class="ocf" type="IPaddr2" provider="heartbeat"><instance_attributes id="w"><nvpair id="w-ip" name="ip" value="10.77.0.200"/></instance_attributes></primitive>&|' \
	-e '0,/<lrm_resources>/s||&<lrm_resource id="web" type="IPaddr2" class="ocf" provider="heartbeat"><lrm_rsc_op id="web_last_0" operation="start" rc-code="0" last-rc-change="1795280043" exec-time="500"/></lrm_resource>|' \
	"$data/move-cib.xml" >"$work/web.xml"
told=$(timeline --cib "$work/web.xml")
says "another address is not waited for" "outage    about 2334 ms"
says_not "another address is not told of" "start web"
told=$(timeline --cib - <"$data/move-cib.xml")
says "move: by a CIB on standard input" "the active role moved from node1 to node2"
told=$(timeline --cib "$data/kill-node1.txt" --resource ovndb) || true
says "a file that is no CIB" "no promotion of ovndb was found"
told=$(timeline --cib "$data/kill-node1.txt") || true
says "a file that is no CIB, and no name" "cannot read .*/kill-node1.txt: invalid XML in line 1: Start tag expected"
told=$(timeline --cib "$data/move-cib.xml" --resource ovndb-clone)
says "the clone's name is as good" "the active role moved from node1 to node2"
sed -e 's|<primitive id="ovndb" [^>]*>|<primitive id="ovndb" template="databases">|' \
	-e 's|<resources>|&<template id="databases" class="ocf" type="ovndb-servers" provider="ovnha"/>|' \
	"$data/move-cib.xml" >"$work/template.xml"
told=$(timeline --cib "$work/template.xml")
says "of a template" "the active role moved from node1 to node2"
sed 's|<resources>|&<primitive id="other" class="ocf" type="ovndb-servers" provider="ovnha"/>|' \
	"$data/move-cib.xml" >"$work/two.xml"
told=$(timeline --cib "$work/two.xml") || true
says "one of two is not taken without a word" "has 2 .* resources: select one with --resource"
told=$(timeline --cib "$work/two.xml" --resource ovndb)
says "the one that is named is" "the active role moved from node1 to node2"
told=$(timeline --cib "$data/move-cib.xml" --log "$work/nothing") || true
says "a log that is not there" "cannot read the log .*/nothing"

# --- who was the active: by the log of a node that had no part in it ---------------------------

# The CIB's times for node1 and node2 have a year, so the log of node3 needs one too.
sed -E 's/^Nov 21 ([0-9:.]+)/2026-11-21T\1000+0000/' "$data/kill-node3.txt" >"$work/node3.txt"
signs='attached to|ovnha_resident_obey_record'
grep -Ev "$signs" "$work/node3.txt" >"$work/no-signs.txt"
grep -v '"attempt-node":"node1"' "$work/node3.txt" >"$work/no-attempt.txt"
grep -v 'attached to' "$work/no-attempt.txt" >"$work/records.txt"
grep -v 'obey_record' "$work/no-attempt.txt" >"$work/attached.txt"

operation_of() { # HOST ACTION TIME: what a detail log says of it
	echo "2026-11-21T$3.000000+0000 $1 pacemaker-execd [109] (log_execute) info: executing - rsc:ovndb action:$2 call_id:9"
	echo "2026-11-21T$3.200000+0000 $1 pacemaker-execd [109] (log_finished) info: ovndb $2 (call 9, PID 9) exited with status 0 (execution time 200ms)"
}

history() { # [HOST ACTION TIME]...: a CIB that knows these operations, to the second
	local states=
	while (($#)); do
		states+="<node_state uname=\"$1\"><lrm><lrm_resources><lrm_resource id=\"ovndb\"><lrm_rsc_op operation=\"$2\" rc-code=\"0\" last-rc-change=\"$(date -d "2026-11-21 $3" +%s)\" exec-time=\"177\"/></lrm_resource></lrm_resources></lrm></node_state>"
		shift 3
	done
	sed "s|</cib>|<status>$states</status>&|" "$work/cib.xml" >"$work/history.xml"
}

history node2 promote 16:53:47
told=$(timeline --cib "$work/history.xml" "$work/node3.txt")
says "bystander: by the record, that nobody was" "node2 became the first active node"
history node1 promote 16:53:54
told=$(timeline --cib "$work/history.xml" "$work/node3.txt" <(operation_of node3 promote 16:53:40))
says "bystander: by the record of the attempt" "from node2 to node1"
told=$(timeline --cib "$work/history.xml" "$work/records.txt" <(operation_of node3 promote 16:53:40))
says "bystander: by the record's generation, not by its own promotion of before" "from node2 to node1"
told=$(timeline --cib "$work/history.xml" "$work/attached.txt" <(operation_of node3 promote 16:53:40))
says "bystander: by whom it followed, not by its own promotion of before" "from node2 to node1"
history node1 promote 16:53:54 node2 demote 16:53:53
told=$(timeline --cib "$work/history.xml" "$work/no-signs.txt" <(operation_of node3 promote 16:53:40))
says "bystander: by the demotion seconds before" "from node2 to node1"
told=$(timeline --cib "$work/history.xml" "$work/no-signs.txt" <(operation_of node3 demote 16:53:40))
says "bystander: by the last of two demotions" "from node2 to node1"
history node1 promote 16:53:54 node1 demote 16:53:53
told=$(timeline --cib "$work/history.xml")
says "the same node is promoted again" "node1 was promoted again"
history node1 promote 16:53:54 node2 demote 16:52:53
told=$(timeline --cib "$work/history.xml" "$work/no-signs.txt" <(operation_of node3 promote 16:52:40))
says "bystander: a demotion of long before is no sign" \
	"the active role moved to node1 \(the logs do not show the former active node\)" "outage    unknown"
told=$(timeline --cib "$work/history.xml" --json "$work/no-signs.txt" |
	python3 -c 'import json, sys; one = json.load(sys.stdin)["failovers"][-1]; print([one["former"], one["former_known"]])')
is "bystander: --json says that it is not known" "$told" "['', False]"
timeline --cib "$work/history.xml" --svg "$work/unsure.svg" "$work/no-signs.txt" >"$work/unsure.out"
ok "bystander: so does the picture" grep -q ': unknown to node1<' "$work/unsure.svg"
history node1 promote 16:53:54
told=$(timeline --cib "$work/history.xml" "$work/no-signs.txt" <(operation_of node3 promote 16:52:40))
says "bystander: by a promotion, where there is nothing else" "from node3 to node1"

# --- whose loss was the outage: node2 was the active, node3 was not ----------------------------

at() { # SECOND HOST PROGRAM TEXT...
	echo "Nov 21 16:53:$1 $2 $3 [86] notice: ${*:4}"
}

loss_of() { # KIND N: how node1 tells that the host nodeN is lost
	case $1 in
	link) at 50.000 node1 corosync "link: host: $2 link: 0 is down" ;;
	sync) at 50.000 node1 corosync "Sync left[1]: $2" ;;
	members) at 50.000 node1 corosync "A new membership (1.11) was formed. Members left: $2" ;;
	processor)
		at 50.000 node1 corosync "A processor failed, forming new configuration: token timed out (1650ms)"
		at 51.000 node1 corosync "Sync left[1]: $2"
		;;
	token)
		at 50.000 node1 corosync "Token has not been received in 1237 ms"
		at 50.500 node2 corosync "Sync left[2]: 1 3"
		at 51.000 node1 corosync "A new membership (1.11) was formed. Members left: $2"
		;;
	state) at 50.000 node1 pacemaker-controld "Node node$2 state is now lost" ;;
	dc) at 50.000 node1 pacemaker-controld "Our peer on the DC (node$2) is dead" ;;
	fenced) at 50.000 node1 pacemaker-fenced "Operation 'reboot' targeting node$2 by node1 for pacemaker-controld.9@node1: OK" ;;
	terminated) at 50.000 node1 pacemaker-controld "Peer node$2 was terminated (reboot) by node1 on behalf of pacemaker-controld.9: OK" ;;
	quorum) at 50.000 "node$2" pacemaker-controld "Quorum lost" ;;
	esac
}

# A link alone takes no node away.  A missing token dates the loss, but a departure or a lost quorum does not.
declare -A outage_after=([link]='1384 ms' [processor]='6365 ms' [token]='5952 ms')
for kind in link sync members processor token state dc fenced terminated quorum; do
	loss_of "$kind" 3 >"$work/loss.txt"
	told=$(timeline --cib "$work/cib.xml" "$data"/kill-node?.txt "$work/loss.txt")
	says "the loss of another, $kind: is not the outage" "outage    1384 ms: from "
	says_not "the loss of another, $kind: is a detail" "16:53:50"
	told=$(timeline --cib "$work/cib.xml" --all --since 400d "$data"/kill-node?.txt "$work/loss.txt")
	says "the loss of another, $kind: --all has it" "16:53:50.000"
	told=$(timeline --cib "$work/cib.xml" "$data"/kill-node?.txt <(loss_of "$kind" 2))
	says "the loss of the active, $kind: is told" "outage    ${outage_after[$kind]-unknown}: " "16:53:50.000 "
done
told=$(timeline --cib "$work/cib.xml" "$data"/kill-node?.txt <(loss_of token '2 3'))
says "the loss of both is the outage" "outage    5952 ms: from "
told=$(timeline --cib "$work/cib.xml" "$data"/kill-node?.txt <(loss_of token 2 | sed 's/:50.000/:30.000/; s/:51.000/:54.000/'))
says "a token that was late long before a departure is not" "outage    1384 ms: from "
told=$(timeline --cib "$work/cib.xml" "$data"/kill-node?.txt <(at 50.000 node1 corosync "Sync left[2]: 12 3"))
says "the loss of one with an id like that is not" "outage    1384 ms: from "
told=$(timeline --cib "$work/cib.xml" "$data"/kill-node?.txt <(at 50.000 node1 pacemaker-controld "Node node state is now lost"))
says "the loss of one with a name like that is not" "outage    1384 ms: from "
{
	at 50.000 node2 "ovndb-servers(ovndb)" "score -INFINITY: nobody is told of it"
	loss_of state 3 | sed s/50.000/51.000/
} >"$work/loss.txt"
told=$(timeline --cib "$work/cib.xml" --all "$data"/kill-node?.txt "$work/loss.txt")
says "the loss of another, after the first cause: is not the outage" "outage    1384 ms: from " \
	"score -INFINITY.: nobody" "node3 state is now lost"
at 53.900 node1 pacemaker-controld "Node node3 state is now lost" >"$work/loss.txt"
told=$(timeline --cib "$work/cib.xml" --svg "$work/loss.svg" "$data"/kill-node?.txt "$work/loss.txt")
says_not "the loss of another amid the role change is a detail" "node3 state is now lost"
refused "... and not drawn" grep -q "node3 state is now lost" "$work/loss.svg"
told=$(timeline --cib "$work/cib.xml" --all "$data"/kill-node?.txt "$work/loss.txt")
says "... but told of by --all" "outage    1384 ms: from " "node3 state is now lost"
told=$(timeline --cib "$data/kill-node1.txt" --resource ovndb "$data"/power-off-node1*.txt)
says "without a CIB, a log tells whose id it is" "outage    [0-9]+ ms: from 16:54:08.193 .*token timed out" \
	"Members left: 2"

# --- outages in which the logs fall silent -----------------------------------------------------

outage_of() { # LOG...
	timeline --cib "$work/cib.xml" "$@" | awk '$1 == "outage" { print $2 }'
}

prompt=$(outage_of "$data"/power-off-node1*.txt)
for minutes in 1 5; do
	sed -E "s/^(Nov 21 16):54:(1[3-9]|[2-5][0-9])/\1:$((54 + minutes)):\2/" "$data/power-off-node1.txt" >"$work/late.txt"
	at 13.800 node1 pacemaker-controld "Peer node2 was terminated (reboot) by node1" | sed "s/:53:/:$((54 + minutes)):/" >>"$work/late.txt"
	is "fencing that takes $minutes min counts" "$(outage_of "$work/late.txt" "$data/power-off-node1-corosync.txt")" \
		$((prompt + minutes * 60000))
done
at 50.000 node1 corosync "Sync left[1]: 2" | sed s/:53:/:40:/ >"$work/old.txt"
is "an old loss does not, if a replica has attached since" "$(outage_of "$data"/kill-node?.txt "$work/old.txt")" 1384
is "nor does a recent one" "$(outage_of "$data"/kill-node?.txt <(at 48.500 node1 corosync "Sync left[1]: 2"))" 1384
sed -E "s/^(Nov 21 16):53:(5[3-9])/\1:55:\2/" "$data"/kill-node?.txt >"$work/late.txt"
is "two possible beginnings give no figure" \
	"$(outage_of "$work/late.txt" <(at 52.900 node1 corosync "Sync left[1]: 2"))" unknown:
is "nor does Pacemaker's log without Corosync's" "$(outage_of "$data/power-off-node1.txt")" unknown:

# --- clients that wait after the promotion -----------------------------------------------------

agent_says() { # MINUTE:SECOND HOST TEXT
	at "${1#*:}" "$2" "ovndb-servers(ovndb)" "$3" | sed "s/:53:/:${1%:*}:/"
}

agent_says 53:54.600 node1 "clients wait for a replica" >"$work/wait.txt"
told=$(timeline --cib "$work/cib.xml" "$data"/kill-node?.txt "$work/wait.txt")
says "a wait without an end gives no figure" "outage    unknown: no log shows when clients were served again"
for line in "abandoning the promotion, which lacks votes or the CIB" "skipping the promotion: this node is not in sync"; do
	is "nor does this: $line" "$(outage_of "$data"/kill-node?.txt <(agent_says 53:54.600 node1 "$line"))" unknown:
done
for end in 53:56.331=3000 59:53.331=360000; do
	is "a wait until ${end%=*} counts" \
		"$(outage_of "$data"/kill-node?.txt "$work/wait.txt" <(agent_says "${end%=*}" node1 "clients can write"))" "${end#*=}"
done
is "the end of another node's wait does not" \
	"$(outage_of "$data"/kill-node?.txt "$work/wait.txt" <(agent_says 53:56.331 node3 "clients can write"))" unknown:
is "nor does a later wait" "$(outage_of "$data"/kill-node?.txt "$work/wait.txt" <(
	agent_says 53:56.331 node1 "clients can write"
	agent_says 53:58.000 node1 "clients wait for a replica"
	agent_says 53:59.000 node1 "clients can write"
))" 3000
is "nor a restart of the virtual IP" "$(outage_of "$data"/kill-node?.txt <(
	at 57.000 node1 pacemaker-controld "Requesting local execution of start operation for vip on node1"
	at 57.200 node1 pacemaker-controld "Result of start operation for vip on node1: ok"
))" 1384
is "clients that had been waiting before give no figure" \
	"$(outage_of "$data"/kill-node?.txt <(agent_says 43:00.000 node2 "clients wait for a replica"))" unknown:
agent_says 54:06.000 node1 "attached to nobody as " >"$work/detached.txt"
is "nor does a lost token, if replication had ended before" \
	"$(outage_of "$data"/power-off-node1*.txt "$work/detached.txt")" unknown:
is "but it does if replication had begun again" "$(outage_of "$data"/power-off-node1*.txt "$work/detached.txt" \
	<(agent_says 54:07.000 node1 "attached to node2 as 62aa5b7d"))" "$prompt"
is "or if only another replica had stopped" \
	"$(outage_of "$data"/power-off-node1*.txt <(sed s/node1/node3/ "$work/detached.txt"))" "$prompt"
is "a replica can notice the end of replication after the last token" \
	"$(outage_of "$data"/power-off-node1*.txt <(agent_says 54:10.000 node1 "attached to nobody as "))" unknown:
sed 's/16:54:09.431/16:54:05.500/; s/in 1237 ms/in 3000 ms/' "$data/power-off-node1-corosync.txt" >"$work/long-token.txt"
is "with a long token, it gives up on a silent node before that has left" \
	"$(outage_of "$data/power-off-node1.txt" "$work/long-token.txt" <(agent_says 54:11.000 node1 "attached to nobody as "))" \
	"$(outage_of "$data/power-off-node1.txt" "$work/long-token.txt" | grep -x '[0-9]*')"
returns() { # NODE [HOST]: between the departure and the promotion
	at 12.000 "${2:-node1}" pacemaker-controld "Node $1 state is now member" | sed s/:53:/:54:/
}
told=$(timeline --cib "$work/cib.xml" "$data"/power-off-node1*.txt <(returns node2))
says "a lost node that returns may have served again" "outage    unknown: " "node2 state is now member"
is "also if a third node sees it return" "$(outage_of "$data"/power-off-node1*.txt <(returns node2 node3))" unknown:
is "or its replica had given up" "$(outage_of "$data"/power-off-node1*.txt <(returns node2) \
	<(agent_says 54:11.900 node1 "attached to nobody as "))" unknown:
is "or the promotion comes minutes later" "$(outage_of "$data/power-off-node1-corosync.txt" <(returns node2) \
	<(sed -E 's/^(Nov 21 16):54:(1[3-9]|[2-5][0-9])/\1:57:\2/' "$data/power-off-node1.txt"))" unknown:
for kind in fenced terminated; do
	is "but not if it was $kind first" "$(outage_of "$data"/power-off-node1*.txt <(returns node2) \
		<(loss_of "$kind" 2 | sed s/:53:50.000/:54:11.900/))" "$prompt"
done
is "the fencing of another node does not count" "$(outage_of "$data"/power-off-node1*.txt <(returns node2) \
	<(loss_of fenced 3 | sed s/:53:50.000/:54:11.900/))" unknown:
told=$(timeline --cib "$work/cib.xml" "$data"/power-off-node1*.txt <(returns node3))
says "the return of another node does not matter" "outage    $prompt ms: "
says_not "... and is a detail" "node3 state is now member"
is "nor does a return after the promotion" \
	"$(outage_of "$data"/power-off-node1*.txt <(returns node2 | sed s/12.000/19.000/))" "$prompt"
is "an earlier fencing that has failed does not start the outage" "$(outage_of "$data"/power-off-node1*.txt <(
	at 03.000 node1 pacemaker-fenced "Operation 'reboot' targeting node2 by unknown node for pacemaker-controld.9@node1: Requested item has expired" |
		sed s/:53:/:54:/
))" "$prompt"
is "nor does a device that has failed" "$(outage_of "$data"/power-off-node1*.txt <(
	at 03.000 node1 pacemaker-fenced "Operation 'reboot' targeting node2 using ipmi could not be executed: Timed Out" |
		sed s/:53:/:54:/
))" "$prompt"
is "a wait that has ended before a crash does not end the restart in place" "$(outage_of <(
	agent_says 53:40.000 node2 "server nb does not answer"
	agent_says 53:41.000 node2 "clients can write"
	agent_says 53:50.000 node2 "process 345 has ended"
	agent_says 53:50.500 node2 "the restart in place is done"
	agent_says 53:53.000 node2 "clients can write"
))" 3000
is "without the successor's log, the node that lost the token tells" "$(outage_of <(
	sed '/corosync/s/node1/node3/; /attached to/d' "$data"/power-off-node1*.txt
	sed s/node1/node3/ "$work/detached.txt"
))" unknown:
is "a token's time stamp without milliseconds counts as the middle of its second" \
	"$(outage_of "$data"/kill-node?.txt <(loss_of token 2 | sed 's/[.][0-9]00 / /'))" 5452
move_outage_after() { # [HOST TIME SOURCE]...: attachments before node1 stops its virtual IP at 16:54:00
	while (($#)); do
		echo "2026-11-21T$2+0000 $1 ovndb-servers(ovndb)[86] info: attached to $3"
		shift 3
	done | timeline --cib "$data/move-cib.xml" /dev/stdin | awk '$1 == "outage" { print $2, $3 }'
}
is "a virtual IP that stops after replication has ended gives no figure" \
	"$(move_outage_after node2 16:53:52.000000 "nobody as ")" "unknown: no"
is "also if only a third node tells" "$(move_outage_after node3 16:53:52.000000 "nobody as ")" "unknown: no"
is "an older attachment of a fourth node does not hide that" \
	"$(move_outage_after node3 16:44:00.000000 "node1 as 62aa5b7d" node4 16:53:52.000000 "nobody as ")" "unknown: no"
is "nor does a stop minutes later" "$(move_outage_after node2 16:44:00.000000 "nobody as ")" "unknown: no"
is "but it does if the successor was attached again" "$(move_outage_after node2 16:53:50.000000 "nobody as " \
	node3 16:53:50.000000 "nobody as " node2 16:53:59.800000 "node1 as 62aa5b7d")" "about 2334"
is "or if the newest line of another replica is an attachment" \
	"$(move_outage_after node3 16:44:00.000000 "nobody as " node4 16:53:52.000000 "node1 as 62aa5b7d")" "about 2334"
is "or if both happen together" "$(move_outage_after node2 16:53:59.800000 "nobody as ")" "about 2334"
is "the active node's own attachment does not count" "$(move_outage_after node1 16:53:52.000000 "nobody as ")" "about 2334"
sed '/name="synchronous"/d' "$data/move-cib.xml" >"$work/gated.xml"
told=$(timeline --cib "$work/gated.xml")
says "the CIB alone does not show the wait for a replica" "outage    unknown: no log shows when clients were served again"
sed '/<status>/,/<\/status>/d' "$work/gated.xml" >"$work/gated-cib.xml"
gated_outage_of() { # LOG...: beside those of the power loss
	timeline --cib "$work/gated-cib.xml" "$data"/power-off-node1*.txt "$@" \
		<(agent_says 54:15.000 node1 "clients can write") | awk '$1 == "outage" { print $2 }'
}
gated=$(gated_outage_of | grep -x '[0-9]*')
agent_says 54:07.000 node1 "attached to node2 as 62aa5b7d" >"$work/attached.txt"
is "clients may still have waited for a replica that had just attached" "$(gated_outage_of "$work/attached.txt")" unknown:
is "unless the lost node's log shows their service" \
	"$(gated_outage_of "$work/attached.txt" <(agent_says 54:07.100 node2 "clients can write"))" "$gated"
sed '/<lrm_rsc_op id="vip_last_0".*operation="start"/d' "$data/move-cib.xml" >"$work/no-address.xml"
told=$(timeline --cib "$work/no-address.xml")
says "a virtual IP that has not started gives no figure" "outage    unknown: no log shows when clients were served again"

# --- without --cib: what this node has, its journal where there is no detail log --------------

mkdir "$work/bin"
cat >"$work/bin/cibadmin" <<SCRIPT
#!/bin/sh
cat "$work/live.xml"
SCRIPT
cat >"$work/bin/journalctl" <<SCRIPT
#!/bin/sh
echo "\$*" >"$work/asked"
cat "$work/journal"
SCRIPT
chmod +x "$work/bin"/*
here() { # LOG ARGUMENTS...: Pacemaker's detail log is that
	PATH=$work/bin:$PATH PCMK_logfile=$1 timeline "${@:2}"
}

# As syslog has it: nothing below "notice", no functions; and as the journal prints it, in its zone.
cat "$data"/kill-node?.txt |
	sed -nE 's/^Nov 21 ([0-9:.]+) ([^ ]+) ([^[]*[^[ ]) *\[([0-9]+)\] \([^)]*\) *\s*(notice|warning|error): (.*)/2026-11-21T\1000+0000 \2 \3[\4]:  \5: \6/p' \
		>"$work/journal"
cp "$work/cib.xml" "$work/live.xml"
told=$(here "$work/no.log")
says "journal: who, and for how long" "role moved from node2 to node1" "outage    [0-9]+ ms: from " \
	"node2: process 218 has ended"
says "journal: what it has" "16:53:53.331 .*process 218 has ended" "stop vip: " "demote ovndb: " "promote ovndb: " \
	"node1 attempts generation" "start vip: "
says_not "journal: steps are not in it" "opened .. to clients"
is "journal: it is asked for" "$(<"$work/asked")" \
	"-q -o short-iso-precise -S -7d -n 500000 -u pacemaker -u corosync -u ovnha-*.scope"
told=$(TZ=CET-1 here none)
says "journal: its stamps have a zone" "17:53:53.331 .*process 218 has ended"
began=$(($(date +%s) - 60))
echo "$(date -d "@$began" +%FT%T.250) node1 pacemakerd [1] (main) info: started" >"$work/new.log"
told=$(here "$work/new.log")
says "journal: it is read when the detail log was emptied" "from node2 to node1"
ok "journal: only up to the start of the detail log" grep -q -- "--until=@$began.250\$" "$work/asked"
rm "$work/asked"
echo "$(date -d "8 days ago" +%FT%T.250) node1 pacemakerd [1] (main) info: started" >"$work/old.log"
told=$(here "$work/old.log") || true
refused "journal: not asked when the detail log covers the week" test -e "$work/asked"
: >"$work/journal"
told=$(here "$data/kill-node1.txt")
says "the detail log: it is read" "from node2 to node1"

# --- the same log in another form gives the same result ---------------------------------------

others=("$data"/kill-node[23].txt)
clean=$(timeline --all --since 400d --cib "$work/cib.xml" "$data/kill-node1.txt" "${others[@]}")
same_result() { # DESCRIPTION FILE...: in the place of node1's log
	is "$1" "$(timeline --all --since 400d --cib "$work/cib.xml" "${@:2}" "${others[@]}")" "$clean"
}
same_after() { # DESCRIPTION FILTER...
	"${@:2}" <"$data/kill-node1.txt" >"$work/form"
	same_result "$1" "$work/form"
}
same_after "CRLF" sed 's/$/\r/'
same_after "CR" tr '\n' '\r'
same_after "trailing blanks" sed 's/$/ \t /'
same_after "trimmed lines" sed 's/ *$//'
same_after "indented lines" sed 's/^/    /'
same_after "NUL bytes before lines" sed 's/^/\x00\x00/'
same_after "byte order marks" sed 's/^/\xef\xbb\xbf/'
same_after "no-break spaces" sed 's/ /\xc2\xa0/g'
same_after "terminal colors" sed 's/notice: .*/\x1b[0;1;39m&\x1b[0m/'
same_after "UTF-16" iconv -t UTF-16
same_after "gzip" gzip
same_after "xz" xz
told=$clean
says "a line whose last value is empty" "this node is not replicating from any node"

# Rotated in the middle of the promote operation.
middle=$(grep -n -m1 'promote: open-clients' "$data/kill-node1.txt" | cut -d: -f1)
for names in ".2.gz .1" "-20261121.gz -20261122"; do
	read -r oldest older <<<"$names"
	log=$(mktemp -d -p "$work")/pacemaker.log
	sed -n 1,20p "$data/kill-node1.txt" | gzip >"$log$oldest"
	sed -n "21,${middle}p" "$data/kill-node1.txt" >"$log$older"
	sed "1,${middle}d" "$data/kill-node1.txt" >"$log"
	same_result "rotated files, newest first: $names" "$log" "$log$older" "$log$oldest"
	is "rotated files are found: $names" "$(here "$log" --all --since 400d "${others[@]}")" "$clean"
done
gzip <"$log" >"$log-20261123.gz"
: >"$log"
is "the log was just rotated" "$(here "$log" --all --since 400d "${others[@]}")" "$clean"
cp "$data/power-off-node1.txt" "$log-20240101"
touch -d "3 years ago" "$log-20240101"
is "a file of an earlier year is not taken for the latest" "$(here "$log" --all --since 400d "${others[@]}")" "$clean"
head -c 100 "$log$oldest" >"$log-20261101.gz"
told=$(here "$log")
says "a damaged rotated file is reported" "skipping the log .*20261101.gz: gzip failed" "from node2 to node1"
told=$(timeline --cib "$work/cib.xml" "$log-20261101.gz") || true
says "a damaged file that was named is an error" "cannot read the log .*20261101.gz: gzip failed"
told=$(timeline --cib "$data/move-cib.xml" "$work/cib.xml")
says "a file that is no log is reported" "no line of .*cib.xml begins with a time stamp"

told=$(here "$work/no.log") || true
says "journal: empty" "cannot read Pacemaker's detail log or the journal" "no promotion of ovndb was found"
printf '#!/bin/sh\nexit 1\n' >"$work/bin/journalctl"
cp "$data/move-cib.xml" "$work/live.xml"
told=$(here "$work/no.log")
says "journal: it fails" "cannot read Pacemaker's detail log or the journal" \
	"the active role moved from node1 to node2" "outage    about 2334 ms"
printf '#!/bin/sh\nexit 1\n' >"$work/bin/cibadmin"
told=$(here "$data/kill-node1.txt") || true
says "no CIB" "cannot read the operation history from the CIB" "name the resource with --resource"
told=$(here "$data/kill-node1.txt" --resource ovndb)
says "no CIB, a name" "from node2 to node1"

told=$(timeline --cib "$work/cib.xml" --json "$data"/kill-node?.txt --svg "$work/kill.svg" |
	python3 -c 'import json, sys
all = json.load(sys.stdin)
one = all["failovers"][-1]
print(all["schema"], all["resource"], one["former"], one["now"], one["outage_ms"])
print([span["to"] - span["from"] for span in one["spans"] if span["what"] == "promote ovndb"])')
is "--json" "$told" "2 ovndb node2 node1 1384
[184]"
if command -v xmllint >/dev/null; then
	ok "--svg is XML" xmllint --noout "$work/kill.svg"
fi
sed '/operation="stop"/s/rc-code="0" op-status="0"/rc-code="193" op-status="-1"/' "$data/move-cib.xml" >"$work/pending.xml"
told=$(timeline --cib "$work/pending.xml")
says "a pending operation" "stop vip .pending."
says_not "... has not failed" FAILED
# A log may have anything in it.
sed 's/ in 1237 ms/& <\x1b]0;t\x07\xc2\x9b\xe2\x80\xae\x7f\xe9 \xc3\xa9>/' "$data/power-off-node1-corosync.txt" >"$work/odd.txt"
for option in --all --json; do
	told=$(timeline $option --cib "$work/cib.xml" "$data/power-off-node1.txt" "$work/odd.txt")
	says "$option prints no control characters" '1237 ms <\?]0;t\?{5} é>'
done
sed 's/ in 1237 ms/& <\xff\x01\&/' "$data/power-off-node1-corosync.txt" >"$work/odd.txt"
ok "--svg of odd words" timeline --cib "$work/cib.xml" --svg "$work/odd.svg" "$data/power-off-node1.txt" "$work/odd.txt"
ok "... is XML" python3 -c 'import sys, xml.dom.minidom
assert "1237 ms &lt;??&amp;" in xml.dom.minidom.parse(sys.argv[1]).toxml()' "$work/odd.svg"
ok "--svg has the operations" grep -q 'node1: promote ovndb' "$work/kill.svg"
finish
