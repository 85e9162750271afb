#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# What a switchover waits for: the active node's generation in the CIB, the target's ovn-northd, and the
# recovery.  Also what the commands say and do during an OVN upgrade.  Pacemaker's tools are replaced by
# recorded output, in which node3 is active.

# shellcheck disable=SC2317 # questions are called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
data=$OVNHA_SRCDIR/tests/data/pacemaker
mkdir "$work/bin" "$work/state"
export LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/state PATH=$work/bin:$PATH

printf '#!/bin/sh\ncat "%s"\n' "$work/mon" >"$work/bin/crm_mon"
cp "$data/plain.crm_mon.xml" "$work/mon"
printf '#!/bin/sh\necho "%s"\n' "<pacemaker-result><crmd state='S_IDLE'/></pacemaker-result>" >"$work/bin/crmadmin"
cat >"$work/bin/cibadmin" <<SCRIPT
#!/bin/sh
case \$1 in
--create) exec cp "$work/moved/mon" "$work/moved/late" "$work" ;;
--delete) exit ;;
esac
echo >>"$work/queries"
if [ "\$(wc -l <"$work/queries")" -le "\$N_EARLY" ]; then cat "$work/early"; else cat "$work/late"; fi
SCRIPT
chmod +x "$work/bin"/*

cib() { # NUMBER ATTEMPT-NODE REPLICA...: with these replicas in sync
	local in_sync='"node3":""' attempt='' number=0 node record
	for node in "${@:3}"; do in_sync+=",\"$node\":\"e207f4d5-5576-4fbf-b479-0a71ed675df3\""; done
	[[ ! $2 ]] || attempt=b148ff25-dfd2-47f3-8099-c6926ca05085 number=$(($1 + 1))
	record=$(printf '{"active":"node3","attempt":"%s","attempt-counter":%d,"attempt-node":"%s","counter":%d,%s%s}' \
		"$attempt" "$number" "$2" "$1" '"format":1,"generation":"cb837637-0a9f-40f4-8520-4a7759c77fe8",' \
		"\"in-sync\":{$in_sync},\"leaving\":{},\"revision\":2")
	# Without an address, the command measures no outage, so it needs no network.
	sed -e 's/10\.77\.0\.100/none/' -e "/ovnha-ovndb-record/s|value=\"[^\"]*\"|value='$record'|" "$data/plain.cib.xml"
}

check_target() { # N: the first N queries get the early CIB
	: >"$work/queries"
	N_EARLY=$1 timeout 120 "$OVNHA_BUILDDIR/cli/ovnha" switchover --dry-run node1 2>&1 | grep -o 'node1 is .* sync' || true
}

cib 1 node3 >"$work/early"
cib 2 '' node1 >"$work/late"
is "a replica that has joined the new generation is in sync" "$(check_target 2)" "node1 is in sync"
is "the wait has a deadline" "$(check_target 100000)" "node1 is out of sync"

cib 1 node3 node1 >"$work/early"
cib 2 '' >"$work/late"
is "[outage] a replica of the previous generation is not" "$(check_target 2)" "node1 is out of sync"

cib 1 node2 node1 >"$work/early"
is "the attempt of another node causes no wait" "$(check_target 2)" "node1 is in sync"

answers=$work/answers
mkdir "$answers" "$work/moved" "$work/state/ovndb"
"$OVNHA_BUILDDIR/tests/lib/fake_helper" "$work/state/ovndb/helper.ctl" "$answers" &
on_exit kill "$!"
ok_within 60 "the daemon listens" test -S "$work/state/ovndb/helper.ctl"

replace() { # FILE: with standard input, atomically
	cat >"$1.new" && mv "$1.new" "$1"
}

swap_roles() { # of node1 and node3
	sed 's/node1/nodeX/g; s/node3/node1/g; s/nodeX/node3/g'
}

# Without --foreground, timeout follows each signal with SIGCONT, which can hang LeakSanitizer's check at exit.
start() { # ARGUMENT...
	: >"$answers/asked"
	N_EARLY=0 timeout --foreground --kill-after 10 120 "$OVNHA_BUILDDIR/cli/ovnha" "$@" </dev/null >"$work/said" 2>&1 &
	command=$!
}

ends() { # DESCRIPTION CODE PATTERN
	local code=0
	wait "$command" || code=$?
	ok "$1" answers "$2 *$3*" echo "$code $(<"$work/said")"
}

start_while_loading() { # ARGUMENT...
	cp "$data/plain.crm_mon.xml" "$work/mon"
	cib 2 '' node1 node2 >"$work/late"
	echo '{"ready": false}' >"$answers/prepare"
	start "$@"
	ok_within 60 "ovnha $* asks for the target's ovn-northd" asked_twice ovnha/prepare
}

asked_twice() { # METHOD
	(($(grep -cx "$1" "$answers/asked") >= 2))
}

end_loading() {
	replace "$answers/prepare" <<<'{"ready": true}'
}

swap_roles <"$data/plain.crm_mon.xml" >"$work/moved/mon"
cib 3 '' node1 node2 | swap_roles >"$work/moved/late"

start_while_loading switchover node1
cib 2 '' node2 | replace "$work/late"
end_loading
ends "[outage] a target that falls out of sync while it loads is refused" 2 "changed while*node1 is out of sync"
ok "the role has not moved" cmp "$data/plain.crm_mon.xml" "$work/mon"

start_while_loading switchover node1
replace "$answers/prepare" <<<'{"ready": false, "relay": true}'
: >"$answers/asked"
ok_within 60 "it also waits for the target's relay" asked_twice ovnha/prepare
kill -TERM "$command"
ends "and names it" 3 "the wait for the relay on node1"

start_while_loading standby node3
replace "$work/mon" <"$work/moved/mon"
end_loading
ends "a failover meanwhile ends the command" 2 "the active node has changed from node3 to node1"

echo '{"nodes": {"node1": {"role-change": {"awaits_northd": true}}}}' >"$answers/status"
start_while_loading switchover node1
ok "the role stays while the target loads" cmp "$data/plain.crm_mon.xml" "$work/mon"
end_loading
ok_within 60 "then it moves, and the command waits for ovn-northd to catch up" asked_twice ovnha/status
replace "$answers/status" <<<'{"nodes": {"node1": {"role-change": {"northd_ms": 1234, "in_sync_ms": 567}}}}'
ends "it reports the recovery times" 0 "had caught up 1234 ms*was in sync 567 ms"

record=$(grep -o '{"active".*}' "$work/late" | sed 's/"/\\"/g')
cat >"$answers/status" <<JSON
{"judged": {"record": "$record",
"node": "node1", "candidacy": "may be promoted", "reason": "", "serving": true, "nodes": {}},
"nodes": {"node2": {"databases": [{"name": "nb",
"schema-mismatch": {"installed": "8.0.0", "in-use": "7.0.0", "upgrade": true}}]}}}
JSON
start restart --dry-run
ends "restart points to the check of a new package" 0 "package on node2*ovnha upgrade-check"

for tool in crm_attribute crm_resource; do
	printf '#!/bin/sh\necho "$*" >>"%s"\n' "$work/$tool" >"$work/bin/$tool"
	chmod +x "$work/bin/$tool"
done

# The first change of the standby attribute starts the instance.
echo "cp '$data/plain.crm_mon.xml' '$work/mon'" >>"$work/bin/crm_attribute"
cib 2 '' node1 node2 >"$work/late"

unstandby_after() { # EXIT-REASON: of a monitor on node1, which is stopped
	local failure="<failure op_key='ovndb_monitor_3000' node='node1' task='monitor' exitreason='$1'/>"
	sed -z "s|<resource [^>]*>[^<]*<node name=\"node1\"[^>]*>[^<]*</resource>||
		s|<status |<failures>$failure</failures>&|" "$data/plain.crm_mon.xml" >"$work/mon"
	: >"$work/crm_resource"
	start unstandby node1
	ends "unstandby after '$1'" 0 "node1 was not in standby*node1 is in sync"
}

unstandby_after "nb cannot replicate: Sample is missing"
is "an outdated schema conflict is cleared" "$(<"$work/crm_resource")" "--cleanup --resource ovndb --node node1"
unstandby_after "nb has died"
is "another failure is kept" "$(<"$work/crm_resource")" ""

start_move() { # ARGUMENT...
	cp "$data/plain.crm_mon.xml" "$work/mon"
	cib 2 '' node1 node2 >"$work/late"
	start "$@"
}

cat >"$answers/status" <<'JSON'
{"nodes": {"node3": {"databases": [{"service": {"state": "served"}}]},
"node1": {"client-path": "lost", "gave-way": {"cause": "tcp:VIP:6641: no response", "expired": false}}}}
JSON
: >"$work/crm_attribute"
start_move standby node3
ends "[outage] standby fails if the role has returned" 2 "not served there on tcp:VIP:6641*has returned to node3*node3 was not put in standby"
is "[outage] and leaves the node in service" "$(<"$work/crm_attribute")" ""

# The role returns while the command waits for the service.
echo '{"nodes": {"node1": {"client-path": "lost"}}}' >"$answers/status"
start_move standby node3
ok_within 60 "standby waits for the service" grep -q "node1 is the active node" "$work/said"
replace "$work/mon" <"$data/plain.crm_mon.xml"
replace "$answers/status" <<<'{"nodes": {"node1": {"databases": [{"service": {"state": "served"}}]}}}'
ends "[outage] standby fails if Pacemaker has returned the role" 2 "node1 is not known to be active"
is "[outage] and leaves that node in service" "$(<"$work/crm_attribute")" ""

# The checks know of the loss, but no daemon gives its status.
echo '{}' >"$answers/status"
echo '{"client-paths": {"node1": "lost"}}' >"$answers/judge"
: >"$work/crm_attribute"
start_move switchover --yes node1
ends "[outage] a target without its path needs a verdict" 2 "cannot determine whether node1 serves*--force"
start_move switchover --yes --force node1
ends "unless the move is forced" 0 "cannot determine whether node1 serves"

echo '{"withheld": {"node2": true}}' >"$answers/judge"
sed -i '/<node name="node2">/,/<\/node>/s/value="50"/value="-INFINITY"/' "$work/moved/mon"
start_move switchover --timeout 60 node1
ends "a replica that withholds its score after a trial is in sync" 0 "are in sync again"
finish
