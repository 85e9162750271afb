#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# The alert agent: events in, one line or none out, to whom it is meant for.

# shellcheck disable=SC2317 # commands are called by ok and refused
# shellcheck disable=SC2016 # shell syntax is test data

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"

# What it sends with: each says who it is, and all that it was given.
for tool in logger sendmail command; do
	cat >"$work/$tool" <<-'TOOL'
		#!/bin/sh
		{ printf '%s\n' "${0##*/} $*"; [ "${0##*/}" != sendmail ] || cat; } >>"${0%/*}/said"
	TOOL
	chmod +x "$work/$tool"
done

printf '%s\n' '#!/bin/sh' 'echo "name=\"$3\" host=\"$5\" value=\"${SCORE-100}\""; [ "${SCORE-100}" ]' >"$work/attrd_updater"
chmod +x "$work/attrd_updater"

alert() { # NAME=VALUE...
	: >"$work/said"
	env -i PATH="$work:/usr/bin:/bin" "$@" "$OVNHA_SRCDIR/alert/ovnha-alert"
}

says() { # DESCRIPTION LEVEL LINE NAME=VALUE...: to syslog
	local description=$1 level=$2 line=$3
	shift 3
	alert "$@"
	is "$description" "$(cat "$work/said")" "${level:+logger -t ovnha-alert -p daemon.$level -- $line}"
}

silent() { # DESCRIPTION NAME=VALUE...
	says "$1" "" "" "${@:2}"
}

operation() { # TASK RC TARGET-RC: prints words for env
	printf '%s\n' CRM_alert_kind=resource CRM_alert_rsc=ovndb:1 CRM_alert_node=node2 \
		"CRM_alert_task=$1" "CRM_alert_rc=$2" "CRM_alert_target_rc=$3" CRM_alert_desc=error
}

attribute() { # WHAT VALUE
	printf '%s\n' CRM_alert_kind=attribute CRM_alert_node=node2 \
		"CRM_alert_attribute_name=ovnha-ovndb-$1" "CRM_alert_attribute_value=$2"
}

words() { # COMMAND...: its lines, into the array event
	mapfile -t event < <("$@")
}

silent "nothing is said of nothing"
words operation promote 0 0
says "a promotion" notice "ovndb: node2 is now the active node" "${event[@]}"
silent "but not one that was skipped" "${event[@]}" SCORE=-INFINITY
says "unless the score is unknown" notice "ovndb: node2 is now the active node" "${event[@]}" SCORE=
says "of a resource of another name" notice "north: node2 is now the active node" "${event[@]}" \
	resource=north CRM_alert_rsc=north
silent "nothing of resources that are not ours" "${event[@]}" CRM_alert_rsc=ovndb-vip
silent "nothing of one that is cancelled" "${event[@]}" CRM_alert_desc=Cancelled
words operation promote 1 0
says "a promotion that failed" err \
	"ovndb: promotion failed on node2: error; run 'crm_mon -1rf' for details" "${event[@]}"
words operation demote 0 0
says "a demotion" notice "ovndb: node2 is no longer the active node" "${event[@]}"
words operation start 0 0
silent "a start that succeeds" "${event[@]}"
words operation stop 1 0
says "a stop that fails" err "ovndb: stop failed on node2: error; run 'crm_mon -1rf' for details" "${event[@]}"
words operation monitor 0 0
silent "a replica that is well" "${event[@]}"
words operation monitor 8 8
silent "an active that is well" "${event[@]}"
words operation monitor 7 7
silent "a probe that finds nothing" "${event[@]}"
words operation monitor 7 8
says "a monitor that finds nothing" err "ovndb: the databases have stopped unexpectedly on node2" "${event[@]}"
words attribute synchronous synchronous
says "synchronous replication" notice "ovndb: synchronous replication is in effect on node2" "${event[@]}"
words attribute synchronous degraded
says "... without a replica" warning \
	"ovndb: no replica is in sync: writes continue, and only node2 can be promoted; run 'ovnha status' for details" "${event[@]}"
words attribute synchronous blocked
says "... in strict mode" err "ovndb: synchronous mode is holding writes on node2; run 'ovnha status' for details" "${event[@]}"
words attribute synchronous bypassed
says "... with a bypass" err \
	"ovndb: a listener on node2 bypasses synchronous mode, so acknowledged writes can be lost; run 'ovnha status' for details" "${event[@]}"
words attribute synchronous none
silent "... on a replica" "${event[@]}"
printf '%s\n' '#!/bin/sh' '[ "$4" = ovndb-bundle-docker-1 ] && echo host7' >"$work/crm_resource"
chmod +x "$work/crm_resource"
words operation promote 0 0
says "a guest node is reported as its host" notice "ovndb: host7 is now the active node" "${event[@]}" \
	CRM_alert_node=ovndb-bundle-1
says "a host whose name ends in a number keeps it" notice "ovndb: controller-1 is now the active node" "${event[@]}" \
	CRM_alert_node=controller-1
words attribute degraded "ovn-northd is absent"
says "a degraded instance" warning "ovndb: node2 is degraded: ovn-northd is absent" "${event[@]}"
words attribute degraded none
silent "its recovery" "${event[@]}"
words operation monitor 190 0
says "a degraded replica" warning \
	"ovndb: the replica on node2 is degraded; run 'crm_mon -1rf' for details" "${event[@]}"
words operation monitor 191 8
says "a degraded active" warning \
	"ovndb: the active node node2 is degraded; run 'crm_mon -1rf' for details" "${event[@]}"
words operation monitor 9 8
says "an active that failed" err \
	"ovndb: monitor failed on node2: error; run 'crm_mon -1rf' for details" "${event[@]}"

words attribute in-sync "node1 node2 node3"
says "who is in sync" notice "ovndb: nodes in sync: node1 node2 node3" "${event[@]}"
words attribute in-sync node2
says "a set shrunk to one member" warning "ovndb: only node2 is in sync, so no failover \
is possible; run 'ovnha status' for details" "${event[@]}"
words attribute awaits node3
says "a host that is awaited" err "ovndb: no node is active: node2 is waiting for node3, which \
may have newer data; start node3 or, if that is impossible, see 'ovnha accept-loss'" "${event[@]}"
words attribute set-aside 2
says "rows that are set aside" warning "ovndb: preserved databases with possibly lost changes \
on node2: 2; run 'ovnha salvage' on that node to review them" "${event[@]}"
words attribute rejected "max_lag='5x' (in use: '5s')"
says "a rejected value" warning "ovndb: node2 has rejected max_lag='5x' (in use: '5s'); correct the parameter" \
	"${event[@]}"
words attribute disk-trouble unflushed
says "a stalled flush" warning "ovndb: the databases on node2 are not being flushed to disk, so a \
power loss would lose more than the last second of writes; run 'ovnha status' for details" "${event[@]}"
words attribute disk-trouble hung
says "a hung disk" err "ovndb: a disk of node2 is hung; run 'ovnha status' for details" "${event[@]}"
words attribute not-served tcp:192.0.2.10:6642
says "clients are not served" err "ovndb: new clients are not served by node2 on tcp:192.0.2.10:6642; \
run 'ovnha status' for details" "${event[@]}"
for what in in-sync awaits not-served rejected disk-trouble; do
	words attribute "$what" none
	silent "nobody: $what" "${event[@]}"
	silent "nobody any more: $what" "${event[@]}" CRM_alert_attribute_value=
done
words attribute set-aside 0
silent "nothing is set aside" "${event[@]}"
silent "attributes that are not ours" "${event[@]}" CRM_alert_attribute_name=ovnha-other-set-aside \
	CRM_alert_attribute_value=1
silent "nodes and fencing" CRM_alert_kind=node CRM_alert_node=node2 CRM_alert_desc=lost

words operation promote 0 0
alert "${event[@]}" CRM_alert_recipient=syslog
is "to syslog" "$(cat "$work/said")" \
	"logger -t ovnha-alert -p daemon.notice -- ovndb: node2 is now the active node"
alert "${event[@]}" CRM_alert_recipient="$work/command"
is "to a command" "$(cat "$work/said")" "command notice ovndb: node2 is now the active node"
alert "${event[@]}" CRM_alert_recipient=ops@example.org CRM_alert_timestamp=12:00
is "by mail" "$(sed -n '1,3p;/^$/,/^$/p' "$work/said" | head -n 5)" "sendmail -i -t
To: ops@example.org
Subject: ovndb: node2 is now the active node

ovndb: node2 is now the active node"
alert "${event[@]}" CRM_alert_recipient=ops@example.org "mail_command=$work/command --now"
is "by a mail command of one's own" "$(cat "$work/said")" "command --now"
refused "a recipient that is neither" alert "${event[@]}" CRM_alert_recipient=ops
is "... and that is logged" "$(cat "$work/said")" "logger -t ovnha-alert -p daemon.err -- recipient \
'ops' is invalid: expected syslog, a mail address or the path of a command; see ovnha-alert(7)"

# Control characters in any variable, for every kind of recipient.
cat >"$work/environment" <<-'TOOL'
	#!/bin/sh
	printf '%s\n' "$2" "$CRM_alert_attribute_value" "$CRM_alert_exec_time" >"${0%/*}/said"
TOOL
chmod +x "$work/environment"

same_as_space() { # DESCRIPTION CHARACTER VARIABLE NAME=VALUE...
	local wanted
	alert "${@:4}" "$3=a Bcc: b@example.org"
	wanted=$(cat "$work/said")
	alert "${@:4}" "$3=a$2Bcc: b@example.org"
	is "$1" "$(cat "$work/said")" "${wanted:-any output}"
}

declare -A controls=([LF]=$'\n' [CR]=$'\r' [ESC]=$'\e' [DEL]=$'\x7f' [NEL]=$'\xc2\x85'
	[LS]=$'\xe2\x80\xa8')
for to in syslog ops@example.org "$work/command"; do
	for control in "${!controls[@]}"; do
		words attribute awaits node3
		same_as_space "$control in an attribute value is text (${to##*/})" "${controls[$control]}" \
			CRM_alert_attribute_value "${event[@]}" CRM_alert_recipient="$to"
	done
	for variable in node task desc timestamp; do
		words operation stop 1 0
		same_as_space "LF in $variable is text (${to##*/})" $'\n' "CRM_alert_$variable" \
			"${event[@]}" CRM_alert_recipient="$to"
	done
done
words operation promote 0 0
says "LF in the resource's name is text" notice "a b: node2 is now the active node" "${event[@]}" \
	resource=$'a\nb' CRM_alert_rsc=$'a\nb'
says "UTF-8 and shell syntax are unchanged" notice 'ovndb: nöde…$(id)\n* is now the active node' \
	"${event[@]}" 'CRM_alert_node=nöde…$(id)\n*'
alert "${event[@]}" CRM_alert_recipient="$work/environment" CRM_alert_attribute_value=$'a\nb' \
	CRM_alert_exec_time=$'c\rd'
is "a command's environment is text" "$(cat "$work/said")" $'ovndb: node2 is now the active node\na b\nc d'
alert "${event[@]}" CRM_alert_recipient=ops@example.org 'CRM_alert_node==?utf-8?q?=0A?='
is "a subject has no encoded word" "$(grep ^Subject: "$work/said")" \
	"Subject: ovndb: = ?utf-8?q?=0A?= is now the active node"
alert "${event[@]}" CRM_alert_recipient=ops@example.org "CRM_alert_node=$(printf '%2000s' x)"
ok "a subject fits a header line" test "$(grep ^Subject: "$work/said" | wc -c)" -le 998
refused "a recipient with a line break" alert "${event[@]}" \
	CRM_alert_recipient=$'ops@example.org\nBcc: b@example.org'
is "... is logged in one line, and gets no mail" "$(cut -d"'" -f1,2 "$work/said")" \
	"logger -t ovnha-alert -p daemon.err -- recipient 'ops@example.org Bcc: b@example.org"

finish
