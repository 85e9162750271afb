# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# synchronous.sh - writers, faults and the history check for the tests of synchronous mode.
# Source it after lib.sh.  Nothing here depends on the mode, so the same faults and the same check
# also run against an asynchronous cluster, where the check must fail.

# shellcheck disable=SC2154 # cluster_up sets scratch

# Where the writers connect, if not to the virtual IP.  The port is that of the first database in WRITE_DB.
WRITE_ADDRESS='' WRITE_PORT=6641
# The databases that they write, and whose replication stalls: nb, sb or 'nb sb'.
WRITE_DB=nb
declare -rA SCHEMAS=([nb]=OVN_Northbound [sb]=OVN_Southbound)
# ovn-northd leaves the rows of these tables alone.
declare -rA TABLES=([nb]=Address_Set [sb]=Chassis_Private)
writers=()

# --- writers ----------------------------------------------------------------------------------

# As start_writers, with two kinds of writer.  The patient ones wait for a held reply, so they notice
# if it is released wrongly.  The others give up and send new rows over new connections.
start_mixed_writers() { # NAME N RATE-OF-EACH: N for each database
	local i db holder patience port=$WRITE_PORT
	find_holder "$SANDBOX_STATE/client/init" || bail_out "the sandbox has no client namespace"
	all_acks=() writers=()
	for db in $WRITE_DB; do
		for ((i = 1; i <= $2; i++)); do
			patience=$((i % 2 ? 500 : 15000))
			all_acks+=("$scratch/acks.$1.$db.$i")
			: >"${all_acks[-1]}"
			OVNHA_SANDBOX_MEMBER=$SANDBOX_STATE nsenter --net="/proc/$holder/ns/net" -- \
				"$WRITER" -r "$3" -w "$patience" -p 100 -s "${SCHEMAS[$db]}" -t "${TABLES[$db]}" -n "$1.$db.$i" \
				"${WRITE_ADDRESS:-$VIP}" "$port" "${all_acks[-1]}" </dev/null >/dev/null &
			writers+=($!)
		done
		port=$((port + 1))
	done
	for db in $WRITE_DB; do
		ok_within "$LIMIT" "[outage] $1: $2 clients write to $db" has_acknowledged_in "$db" $(($2 * 3))
	done
}

# Does not wait for outstanding replies.  A writer logs each acknowledgement at once.
kill_writers() {
	((${#writers[@]})) || return 0
	{ kill -KILL "${writers[@]}" && wait "${writers[@]}"; } 2>/dev/null || true
	writers=()
}

acknowledged_rows() { # [nb|sb]: by default, in all databases
	local file
	local -a files=()
	for file in "${all_acks[@]}"; do
		if [[ ! ${1-} || $WRITE_DB == "$1" || $file == *".$1."+([0-9]) ]]; then files+=("$file"); fi
	done
	"$HISTORY" count "${files[@]}"
}

has_acknowledged_in() { # nb|sb N
	(($(acknowledged_rows "$1") >= $2))
}

# In each database.  Requires more rows than the replies that may be on their way.
writes_resume() {
	local db
	for db in $WRITE_DB; do
		wait_for "$LIMIT" has_acknowledged_in "$db" $(($(acknowledged_rows "$db") + 2 * ${#writers[@]})) || return
	done
}

# --- the history check ------------------------------------------------------------------------

# The name of a row tells its database.
rows_on() { # HOST
	local db
	for db in $WRITE_DB; do
		on "$1" ovsdb-client -f csv --no-headings -d bare dump "$(direct_socket "$1" "$db")" \
			"${SCHEMAS[$db]}" "${TABLES[$db]}" name || return "$UNANSWERED"
	done
}

# Prints the number of acknowledged rows that one of the hosts lacks.  Stop the writers first.
count_lost_rows() { # HOST...
	local host report code=0
	local -a copies=()
	for host; do
		rows_on "$host" >"$scratch/rows.$host" || return
		copies+=("$scratch/rows.$host")
	done
	report=$("$HISTORY" check "${all_acks[@]}" -- "${copies[@]}") || code=$?
	printf '%s\n' "$report" >"$scratch/history"
	((code <= 1)) && [[ $report =~ rows\ [1-9] ]] || return 1
	grep -c '^lost ' <<<"$report" || true
}

no_row_is_lost() { # HOST...
	local lost
	lost=$(count_lost_rows "$@") || return
	((lost == 0)) || { echo "$lost rows are lost:"; head -n 20 "$scratch/history"; return 1; }
}

rows_are_lost() { # HOST...
	local lost
	lost=$(count_lost_rows "$@") || return
	((lost > 0))
}

delete_rows() {
	local db
	for db in $WRITE_DB; do
		local_transact "$(the_promoted)" '{"op":"delete","table":"'"${TABLES[$db]}"'","where":[]}' "$db" || return
	done
}

local_transact() { # HOST OPERATIONS [nb|sb]: without the gate
	local db=${3:-nb}
	on "$1" ovsdb-client --timeout=20 transact "$(direct_socket "$1" "$db")" "[\"${SCHEMAS[$db]}\",$2]" >/dev/null
}

# --- the cluster ------------------------------------------------------------------------------

all_nodes() { # whether on or off
	local home
	for home in "$SANDBOX_STATE"/hosts/node*; do printf '%s\n' "${home##*/}"; done
}

other_hosts() { # HOST
	hosts | grep -vxF -- "$1"
}

is_powered() { # HOST
	local holder
	find_holder "$SANDBOX_STATE/hosts/$1/init"
}

set_parameter() { # NAME VALUE: an empty value deletes it
	local -a change=(--set-parameter "$1" --parameter-value "$2")
	[[ $2 ]] || change=(--delete-parameter "$1")
	on "$(observer)" crm_resource --resource "$RESOURCE" "${change[@]}"
}

# The value is in effect when every daemon has been replaced.
reload_parameter() { # NAME VALUE
	local before
	if answers "$2" on "$(observer)" crm_resource --resource "$RESOURCE" --get-parameter "$1"; then return 0; fi
	before=$(daemons) && set_parameter "$1" "$2" || return
	wait_for 10 has_only_new_daemons "$before" || true
}

# A running instance keeps its mode until it is restarted.
restart_in_mode() { # DATABASES
	if answers "$1" on "$(observer)" crm_resource --resource "$RESOURCE" --get-parameter synchronous; then return 0; fi
	on "$(observer)" "$PREFIX/sbin/ovnha" --yes restart --set "synchronous=$1" </dev/null
}

daemons() {
	local host
	for host in $(hosts); do echo "$host $(helper_pid "$host")"; done
}

has_only_new_daemons() { # FORMER-DAEMONS: and no host is without one
	! grep -qxE -- "$1"$'\n''[^ ]* ' <<<"$(daemons)"
}

replica_tokens() {
	on "$(observer)" grep -oE '"in-sync": *\{[^}]*' "/var/lib/ovnha/$RESOURCE/record.json" | grep -oE '[0-9a-f-]{36}'
}

has_only_new_tokens() { # FORMER-TOKENS
	local tokens
	tokens=$(replica_tokens) && ! grep -qF -- "$1" <<<"$tokens"
}

# A fenced host stays off until the test boots it.  A quick return would hide a wrong promotion.
keep_fenced_hosts_off() {
	on "$(observer)" crm_attribute --type crm_config --name stonith-action --update off
}

# Decides the fencing race of two nodes.
protect_from_fencing() { # HOST
	on "$(observer)" crm_resource --resource fencing --set-parameter pcmk_delay_base \
		--parameter-value "$(peer_of "$1"):0s;$1:20s"
}

# Pacemaker promotes HOST after a failure if ovnha allows it.  The score is too low to move the role.
prefer_for_promotion() { # HOST
	on "$(observer)" cibadmin --modify --allow-create --scope constraints --xml-text \
		"<rsc_location id='preferred' rsc='$CLONE' role='Promoted' node='$1' score='10'/>"
}

is_down() { # HOST: for the other nodes, and fenced if fencing is enabled
	xml_says "boolean(//nodes/node[@name='$1' and @online='false' and @unclean='false'])"
}

no_node_is_promotable() {
	local seen host
	# shellcheck disable=SC2034 # the questions below share it
	seen=$(crm_xml) || return
	nobody_is_promoted || return
	for host in $(hosts); do score_is "$host" -INFINITY || return; done
	is_idle
}

boot_lost_hosts() {
	local host
	for host in $(all_nodes); do
		if is_powered "$host"; then continue; fi
		wait_for "$LIMIT" is_down "$host" && sandbox boot "$host" || return
	done
}

# --- faults -----------------------------------------------------------------------------------

# Drops what ACTIVE sends to the replicas of $WRITE_DB.  The connections stay open.
stall_replication() { # ACTIVE REPLICA...
	replication_rules add "$@"
}

resume_replication() { # ACTIVE REPLICA...
	replication_rules del "$@"
}

# In one process: a replica that stalls a second before the others is excluded.
replication_rules() { # add|del ACTIVE REPLICA...
	on "$2" sh -ec "$(print_replication_rules "$@")"
}

print_replication_rules() { # add|del ACTIVE REPLICA...: a shell command
	local db replica to family=-4 port
	[[ $(address "$2") != *:* ]] || family=-6
	echo "ip $family -batch - <<RULES"
	for db in $WRITE_DB; do
		port=$REPLICATION_PORT
		[[ $db == nb ]] || port=$((port + 1))
		for replica in "${@:3}"; do
			to=$(address "$replica")
			echo "rule $1 to ${to//[][]/} ipproto tcp sport $port blackhole"
		done
	done
	echo RULES
}

# The replication to all other hosts stalls, and COMMAND then runs on ACTIVE.  One process keeps the time exact.
stall_and_run() { # ACTIVE SECONDS COMMAND
	# shellcheck disable=SC2046 # one word each
	on "$1" sh -ec "$(print_replication_rules add "$1" $(other_hosts "$1"))"$'\n'"sleep $2; $3" # fault: the stall
}

stall_and_lose_host() { # ACTIVE SECONDS
	stall_and_run "$1" "$2" 'ip rule add priority 1 blackhole; ip -6 rule add priority 1 blackhole' && sandbox poweroff "$1"
}

# By more than one row for each writer: without a gate, the writers have seen replies for some of them.
# With TLS one row must do, because the gate also holds the handshakes of new connections.
is_far_ahead() { # ACTIVE REPLICA
	local ahead behind margin=$((2 * ${#writers[@]}))
	[[ $PROTOCOL == tcp ]] || margin=0
	ahead=$(rows_on "$1") || return
	behind=$(rows_on "$2") || return
	(($(wc -l <<<"$ahead") - $(wc -l <<<"$behind") > margin))
}

# The rule takes effect within milliseconds, whereas `sandbox poweroff` is slow to start.
lose_host() { # HOST
	on "$1" ip rule add priority 1 blackhole || true
	sandbox poweroff "$1"
}

# The name is not enough: replicas briefly run "ovnha-gate --check-tls".  Nor is the command line, which a flusher shares.
gate_pids() { # HOST [OPTION]: of those with that option, by default the synchronous ones
	local table
	table=$(on "$1" ps -ww -C ovnha-gate -o pid=,args=) || return
	awk -v option=" ${2---database}" 'index($0, option) { print $1; found = 1 } END { exit !found }' <<<"$table"
}

all_gate_pids() { gate_pids "$1" --pidfile; } # HOST

has_no_synchronous_gate() { # HOST
	gate_pids "$1" && return 1
	(($? == 1))
}

kill_gates() { # HOST [OPTION]
	local pids
	pids=$(gate_pids "$@") || return
	# shellcheck disable=SC2086 # one word each
	on "$1" kill -KILL $pids
}

signal_server() { # HOST SIGNAL [nb|sb]: by default of Northbound
	local pid
	pid=$(server_pid "$1" "${3:-nb}") && on "$1" kill "-$2" "$pid"
}
