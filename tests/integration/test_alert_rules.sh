#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The Prometheus rules, on the metrics that tests/field/test-monitoring has recorded on real clusters.

# shellcheck disable=SC2317 # alerts is called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

command -v promtool >/dev/null || skip_all "promtool is not installed"

rules=$OVNHA_SRCDIR/cli/examples/ovnha.rules.yml
work=$(mktemp -d)
on_exit rm -rf "$work"
cp "${OVNHA_METRICS_DIR:-$OVNHA_SRCDIR/tests/data/metrics}"/*.prom "$work"
cd "$work"

readonly LOST=OvnhaServiceLost:critical ALONE=OvnhaRedundancyLost:critical WARNING=OvnhaWarning:warning

alerts() { # ALERTS MINUTES:STATE...
	local -a periods=("${@:2}")
	"$OVNHA_SRCDIR/tests/lib/alerts" "$rules" "$1" "${periods[@]/%/.prom}"
}

# A variant of a state.
derive() { # NEW OLD SED-SCRIPT
	sed "$3" "$2.prom" >"$1.prom"
}

ok "the rules are valid" promtool check rules "$rules"
ok "a healthy cluster" alerts "" 60:healthy

for state in standby patching maintenance two-standby; do
	ok "planned work raises no alert: $state" alerts "" 5:healthy "40:$state"
done
for state in shutdown two-shutdown; do
	ok "nor does the reboot of a node that a failover needs: $state" alerts "" 5:healthy "25:$state"
	ok "unless it does not return: $state" alerts OvnhaNodeNotBack:critical 5:healthy "35:$state"
done
ok "forgotten maintenance is a warning" alerts OvnhaLongMaintenance:warning 780:standby

for state in disabled stopped; do
	ok "lost service pages: $state" alerts $LOST 5:healthy "3:$state"
done
ok "held writes page, although a standby is the cause" alerts $LOST 5:two-standby 3:two-blocked
: >off.prom
derive unserved healthy '/^ovnha_status/{p;s/status{/database_served{node="node1",database="sb",/}'
ok "clients that are not served page at once" alerts OvnhaClientsNotServed:critical 5:healthy 1:unserved
ok "the loss of all hosts pages" alerts $LOST 5:healthy 3:off
ok "and still does when their series have expired" alerts "$LOST OvnhaMetricsMissing:warning" 60:healthy 120:off
ok "an interruption that ends within a minute does not" alerts "" 5:healthy 1:disabled
ok "the page ends with the outage" alerts "" 5:healthy 10:stopped 1:healthy

for state in host-lost cut-off two-host-lost; do
	ok "lost redundancy pages: $state" alerts $ALONE 5:healthy "7:$state"
done
ok "a host that returns in time does not" alerts "" 5:healthy 4:host-lost

# Whatever prevents a failover pages, although no node has failed.
with_samples() { # NEW OLD STATUS FAILOVER SAMPLE...
	local sample script="/^ovnha_failover_possible/s/.\$/$4/;/^ovnha_status/s/.\$/$3/"
	for sample in "${@:5}"; do script+=$'\n'"/^ovnha_status/a ovnha_${sample/\{/{resource=\"ovndb\",}"; done
	derive "$1" "$2" "${script//,\}/\}}"
}
with_samples no-witness healthy 1 0 'witness_up{} 0'
with_samples banned healthy 1 0
with_samples standby-no-witness two-standby 1 0 'witness_up{} 0'
for state in no-witness banned standby-no-witness; do
	ok "an impossible failover pages: $state" alerts $ALONE 5:healthy "7:$state"
done
ok "a reboot of the witness does not" alerts "" 5:healthy 4:no-witness
ok "maintenance excuses it for two hours" alerts OvnhaMaintenanceWithoutFailover:critical 180:two-standby
for labels in 'code="doctor",check="monitors"' 'code="no-fencing"' 'code="cannot-fence"' 'code="vip-held"'; do
	with_samples unsafe healthy 1 1 "finding{$labels,severity=\"WARNING\"} 1"
	ok "an unsafe site pages: $labels" alerts OvnhaUnsafe:critical 5:healthy 17:unsafe
done
with_samples noted healthy 0 1 'finding{code="no-fencing",severity="OK"} 1'
ok "a note does not" alerts "" 60:noted
expiry='node_certificate_expiry_timestamp_seconds{node="node1"}'
with_samples expiring healthy 1 1 "$expiry 200000" 'finding{code="certificate",severity="WARNING"} 1'
with_samples due healthy 1 1 "$expiry 2000000" 'finding{code="certificate",severity="WARNING"} 1'
with_samples short-lived healthy 0 1 "$expiry 200000"
ok "a certificate pages three days before it expires" alerts OvnhaCertificateExpires:critical 17:expiring
ok "and is a warning before that" alerts $WARNING 60:due
ok "a short-lived one is neither until it is due" alerts "" 60:short-lived

ok "a lasting warning does not page" alerts $WARNING 5:healthy 35:other-northd

derive relays-lost healthy '/^ovnha_relays_lost/d;/^ovnha_status/{s/ 0$/ 2/;p;s/status/relays_lost/;s/ 2$/ 1/}'
ok "the loss of all relays pages" alerts "OvnhaRelaysLost:critical $LOST" 5:healthy 3:relays-lost
derive relay-cut-off healthy '/^ovnha_relays_lost/d;/^ovnha_status/{s/ 0$/ 1/;p;s/status/relays_lost/;s/ 1$/ 0/}'
ok "the loss of one does not" alerts "" 5:healthy 10:relay-cut-off
derive stalled healthy '/^ovnha_status/{s/ 0$/ 1/;p;s/status{/northd_stalled_seconds{node="node1",/;s/ 1$/ 40/}'
ok "an ovn-northd that applies nothing pages" alerts OvnhaNorthdStalled:critical 5:healthy 7:stalled
ok "one long computation does not" alerts "" 5:healthy 4:stalled

derive stale healthy 's/^# node node1/& stale/'
ok "a file that is no longer written" alerts OvnhaMetricsStale:warning 5:healthy 20:stale
sed '/^# node node1/,/^# node node2/{/^# node node2/!d}' stopped.prom >masked.prom
sed -n '/^# node node1/,/^# node node2/{/^# node node2/!p}' stale.prom >>masked.prom
ok "does not hide an outage" alerts $LOST 5:healthy 6:masked

for number in 2 3 4 5; do derive "promoted$number" healthy "/^ovnha_generation/s/[0-9]*\$/$number/"; done
ok "a flapping role" alerts OvnhaFlapping:warning 5:healthy 2:promoted{2,3,4,5}
ok "the switchovers of a rolling reboot are not" alerts "" 5:standby 2:promoted{2,3,4,5}

ok "a backup of 25 hours" alerts "" 1500:healthy
ok "a backup of 28 hours" alerts OvnhaBackupOld:warning 1680:healthy
ok "also when its node is no longer heard" alerts OvnhaBackupOld:warning 60:healthy 1620:no-backup
ok "no backup at all" alerts OvnhaNoBackup:warning 1620:no-backup

# The metrics of this build: with Pacemaker's output from a file, and without a daemon.
mkdir bin state
for tool in crm_mon:crm_mon cibadmin:cib; do
	printf '#!/bin/sh\ncat "%s"\n' "$OVNHA_SRCDIR/tests/data/pacemaker/plain.${tool#*:}.xml" >"bin/${tool%:*}"
	chmod +x "bin/${tool%:*}"
done
PATH=$work/bin:$PATH OVNHA_STATE_DIR=$work/state "$OVNHA_BUILDDIR/cli/ovnha" metrics >output
while read -r name; do
	ok "$name exists" grep -q "^# TYPE $name " output
done < <(grep -oP '(?<![:\w])ovnha_\w+' "$rules" | sort -u)

# Most metrics have samples only with a daemon.
sed -E 's/^# HELP (ovnha_\w+) .*/&\n\1{resource="lint"} 1/' output >all-metrics
ok "promtool has no objection" promtool check metrics <all-metrics
finish
