#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# `ovnha report` without a cluster: its archive, its limits and its errors.  The CIB and Pacemaker's log are files,
# and a real ovsdb-server writes rows into its log.  tests/field/test-monitoring has a real cluster.

# shellcheck disable=SC2317 # functions are called by ok and wait_for

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

for tool in ovsdb-server ovsdb-tool ovsdb-client cibadmin; do
	command -v $tool >/dev/null || skip_all "$tool is not installed"
done

# The report reads /etc, of which the test gets its own copies.
if [[ ${1-} != isolated ]]; then
	unshare --map-root-user --mount true 2>/dev/null || skip_all "there are no user namespaces"
	exec unshare --map-root-user --mount bash "$0" isolated
fi
[[ -d /etc/corosync ]] || skip_all "corosync is not installed"
mount -t tmpfs tmpfs /etc/corosync
mount -t tmpfs tmpfs /etc/default
cat >/etc/corosync/corosync.conf <<'END'
# The controllers have XX-comment.
totem {
    token: 3000
}
quorum {
    device {
        heuristics {
            exec_bmc: /usr/bin/ipmitool -U fence -y XX-heuristic power status
        }
    }
}
END
echo 'OVN_CTL_OPTS="--site=XX-environment"' >/etc/default/ovn-central

work=$(mktemp -d)
on_exit rm -rf "$work"
on_exit kill_jobs
cd "$work"
mkdir bin state ovn out
export OVNHA_STATE_DIR=$work/state OVNHA_DURABLE_DIR=$work/state CIB_file=$work/cib.xml
export PCMK_logfile=$work/pacemaker.log PATH=$work/bin:$PATH LC_ALL=C
ovnha=$OVNHA_BUILDDIR/cli/ovnha

# The journal of this machine is no part of the test.
printf '#!/bin/sh\n' >bin/journalctl
chmod +x bin/journalctl

failure='<status><node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1">'
failure+='<lrm_resources><lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">'
failure+='<lrm_rsc_op id="vip_last_failure_0" operation_key="vip_start_0" operation="start" call-id="1" rc-code="1" op-status="0" '
failure+='interval="0" last-rc-change="1" exit-reason="cannot log in to u:XX-reason@db"/>'
failure+='</lrm_resource></lrm_resources></lrm></node_state></status>'
sed -e 's|<resources>|&<primitive id="bmc" class="stonith" type="fence_x"><instance_attributes id="b"><nvpair id="b1" name="password" value="XX-now"/></instance_attributes></primitive>|' \
	-e "s|<instance_attributes id=\"ovndb-instance_attributes\">|&<nvpair id=\"l\" name=\"ovn_logdir\" value=\"$work/ovn\"/>|" \
	-e 's|<instance_attributes id="ovndb-instance_attributes">|&<nvpair id="x" name="server_args" value="XX-argument"/>|' \
	-e "s|</cib>|$failure&|" \
	"$OVNHA_SRCDIR/tests/data/pacemaker/plain.cib.xml" >cib.xml
ok "the status has another agent's reason" grep -q XX-reason <("$ovnha" status --all)

line() { # TEXT
	echo "Nov 21 16:59:00.000 node1 pacemaker-based [1] (log_info) info: $1"
}

echo "Nov 21 15:59:00.000 node1 ovndb-servers(ovndb)[7] (f) info: promote: open-clients nb: done" | gzip >pacemaker.log.1.gz
touch -d "1 hour ago" pacemaker.log.1.gz
{
	line "+  /cib/configuration//nvpair[@id='b1']:  @value=XX-earlier"
	line "login with XX-now failed"
} >pacemaker.log

echo '{"name": "T", "tables": {"t": {"columns": {"name": {"type": "string"}}}}}' >schema
ovsdb-tool create db schema
ovsdb-server db --remote=punix:"$work/db.sock" --unixctl="$work/db.ctl" --log-file=ovn/ovsdb-server-nb.log \
	-vconsole:off -vsyslog:off -vfile:dbg &
wait_for 30 ovsdb-client transact unix:"$work/db.sock" '["T", {"op": "insert", "table": "t", "row": {"name": "XX-row"}}]'
ok "the server's log has a row" grep -q XX-row ovn/ovsdb-server-nb.log

unpack() { # ARGUMENT...: of a report, into ./report
	local archive
	archive=$("$ovnha" report "$@" | sed -n 1p) && rm -rf report && mkdir report &&
		tar -xzf "$archive" --strip-components=1 -C report
}

mkdir state/ovndb
cp "$OVNHA_SRCDIR/tests/released/0.3.0/host/var/lib/ovnha/ovndb/history.jsonl" state/ovndb
{
	cat "$OVNHA_SRCDIR/tests/data/journal/failover.jsonl"
	echo '{"number":20,"at":1800000700000,"node":"node1","kind":"operation","subject":"demote","detail":"row \"XX-event\""}'
} >state/ovndb/journal.jsonl

ok "a report into a directory" unpack out/
is "its timeline is that of the node, on a machine without state" \
	"$(OVNHA_DURABLE_DIR=/none "$ovnha" timeline --since 2020-01-01 out/ovnha-report-*.tar.gz | grep -v failed:)" \
	"$("$ovnha" timeline --since 2020-01-01 | grep -v failed:)"
is "only its owner can read it" "$(stat -c %a out/ovnha-report-*.tar.gz)" 600
refused "it has no password and no row" grep -r XX- report
for wanted in "status.txt:started by node3" "doctor.txt:check" "versions.txt:ovsdb-server (Open vSwitch)" \
	cib.xml:10.77.0.100 "pacemaker.log:promote: open-clients" "pacemaker.log:info: (omitted)" "crm_mon.txt:ovndb-clone" \
	"corosync.conf:exec_bmc: (omitted)" "corosync.conf:token: 3000" "doctor.txt:ovn-central sets options" \
	"ovsdb-server-nb.log:opened log file" "contents.txt:record.json: missing" "timeline.txt:node1 was fenced" \
	"history.txt:switchover" journal.jsonl:role-history; do
	ok "$wanted" grep -qF "${wanted#*:}" "report/${wanted%%:*}"
done
ok "its JSON is valid" python3 -m json.tool report/status.json

fails_with() { # TEXT ARGUMENT...
	local text code=0
	text=$("$ovnha" report "${@:2}" 2>&1) || code=$?
	[[ $code == 2 && $text == *"$1"* ]] || { echo "$code: $text"; return 1; }
}

echo mine >mine
ok "an existing file is refused" fails_with "cannot create mine: File exists; name a new file" mine
is "and kept" "$(<mine)" mine
ok "a missing directory is refused" fails_with "cannot create none/a.tgz: No such file" none/a.tgz

# It holds a lock for as long as it hangs.
printf '#!/bin/sh\nexec flock --shared "%s" sleep 600\n' "$work/waits" >bin/crm_mon # fault: it hangs
chmod +x bin/crm_mon

# Pacemaker hangs, and so does the disk of a file.
mkfifo state/ovndb/record.json
ok "a hung disk ends with the time limit" unpack --timeout 1 hung.tgz
ok "the index says so" grep -q "the time limit was reached" report/contents.txt
rm state/ovndb/record.json
ok "so does a hung Pacemaker" unpack --timeout 2 late.tgz
ok "the index says so too" grep -q "the time limit was reached" report/contents.txt
ok "and no crm_mon is left" flock --wait 20 waits true

rm -f waits
"$ovnha" report interrupted.tgz 2>said &
pid=$!
wait_for 120 test -e waits || bail_out "the report does not reach Pacemaker"
kill -TERM "$pid"
wait "$pid" || true
ok "an interruption is reported" grep -q "no report was written: the command was interrupted" said
refused "and leaves no archive" test -e interrupted.tgz
ok "and no crm_mon" flock --wait 20 waits true

rm bin/crm_mon
{
	yes "2026-11-21T16:59:00.000Z|00001|memory|INFO|$(printf '.%.0s' {1..3000})" | head -c 5M
	printf '\n%s\n' "2026-11-21T16:59:01.000Z|00002|memory|INFO|newest"
} >ovn/ovn-northd.log
ok "a report of a large log" unpack large.tgz
ok "has its end" grep -q newest report/ovn-northd.log
ok "the index says that it is cut" grep -q "ovn-northd.log: only the latest part" report/contents.txt
ok "and at most 4 MiB" test "$(stat -c %s report/ovn-northd.log)" -le $((4 << 20))
finish
