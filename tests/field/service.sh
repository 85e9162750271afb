# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# service.sh - connected clients, firewalls, and checks that the role stays.  Source it after cluster/lib.sh.

# shellcheck disable=SC2154 # cluster_up sets scratch
# shellcheck disable=SC2034 # the tests read active and replicas

# Longer than a move takes to begin.
STAY_SECONDS=25

# --- clients that stay connected --------------------------------------------------------------

# Starts ovn-nbctl or ovn-sbctl as a daemon, which holds one session and reconnects if that ends.
start_session() { # nb|sb
	local port=6641 files=$scratch/session.$1
	[[ $1 == nb ]] || port=6642
	rm -f "$files.log"
	from_client "ovn-$1ctl" "${TLS[@]}" --db="$PROTOCOL:$VIP:$port" --detach --no-chdir --pidfile="$files.pid" \
		--unixctl="$files.ctl" --log-file="$files.log" -vreconnect:file:info -vsyslog:off </dev/null >/dev/null 2>&1
}

stop_sessions() { # [nb|sb...]
	local db file
	(($#)) || set -- nb sb
	for db; do
		file=${scratch-}/session.$db.pid
		[[ ! -s $file ]] || kill -KILL "$(<"$file")" 2>/dev/null || true
		rm -f "$file"
	done
}

sessions_write() { # [nb|sb...]
	local db
	(($#)) || set -- nb sb
	for db; do
		timeout 15 "ovn-${db}ctl" -u "$scratch/session.$db.ctl" --timeout=10 \
			set "${db^^}_Global" . "external_ids:session=$RANDOM$RANDOM" || return 1
	done
}

connect_clients() { # [nb|sb...]
	local db
	(($#)) || set -- nb sb
	stop_sessions "$@"
	for db; do ok "a client connects to $db" start_session "$db"; done
	ok_within "$LIMIT" "[outage] the connected clients write" sessions_write "$@"
}

sessions_are_unbroken() { # [nb|sb...]: they write, and have connected only once
	local db
	(($#)) || set -- nb sb
	sessions_write "$@" || return
	for db; do
		[[ $(grep -c ': connected$' "$scratch/session.$db.log") == 1 ]] || { cat "$scratch/session.$db.log"; return 1; }
	done
}

# --- clients that arrive ----------------------------------------------------------------------

new_clients_write() {
	nbctl set NB_Global . "external_ids:new=$RANDOM" && sbctl set SB_Global . "external_ids:new=$RANDOM"
}

start_arrivals() {
	while sleep 1; do new_clients_write || true; done >/dev/null 2>&1 & # load: a new client each second
	arrivals=$!
}

stop_arrivals() {
	[[ ! ${arrivals-} ]] || { kill "$arrivals" && wait "$arrivals"; } 2>/dev/null || true
	arrivals=
}

stop_clients() {
	stop_arrivals
	stop_sessions
}

# --- firewalls --------------------------------------------------------------------------------

filter() { # input|output RULE HOST...
	local host
	for host in "${@:3}"; do
		on "$host" nft "table inet clients { chain $1 { type filter hook $1 priority 0; $2; }; }" || return
	done
}

# Spares existing sessions and the host itself.
drop_new() { # input|output PORTS HOST...
	filter "$1" "${1:0:1}if != lo tcp dport { $2 } tcp flags syn drop" "${@:3}"
}

# Spares only the host itself.
drop_all() { # PORTS HOST...
	filter input "iif != lo tcp dport { $1 } drop" "${@:2}"
}

unblock() { # HOST...
	local host
	for host; do on "$host" nft 'add table inet clients; delete table inet clients' || return; done
}

# --- the virtual IP ---------------------------------------------------------------------------

has_address() { answers "* $VIP/*" on "$1" ip -o address show; } # HOST

mac_of() { on "$1" cat /sys/class/net/eth0/address; } # HOST

# The client asks only that host, because the faster of two answers would hide the other.
answers_for_address() { # HOST
	local mac code=0
	mac=$(mac_of "$1") || return
	from_client nft "table netdev only { chain in { type filter hook ingress device eth0 priority 0; ether saddr != $mac drop; }; }"
	from_client ip neighbor flush all
	from_client ovn-nbctl --timeout=1 --db="tcp:$(url "$VIP"):6641" show >/dev/null 2>&1 || true
	answers "*$mac*" from_client ip neighbor show "$VIP" || code=$?
	from_client nft delete table netdev only
	from_client ip neighbor flush all
	return "$code"
}

# --- the role ---------------------------------------------------------------------------------

find_roles() { # sets active and replicas
	active=$(the_promoted)
	mapfile -t replicas < <(hosts | grep -vx "$active")
}

generation() {
	on "$(observer)" "$PREFIX/sbin/ovnha" metrics | awk '/^ovnha_generation/ { print $2 }'
}

has_moved_times() { # FIRST-GENERATION N
	local now
	now=$(generation)
	((now == $1 + $2)) || { echo "$((now - $1)) promotions"; return 1; }
}

switch_over() { # [NODE]
	on "$(observer)" "$PREFIX/sbin/ovnha" switchover --yes "$@" </dev/null
}

manage_address() { # true|false
	on "$(observer)" crm_resource --resource vip --meta --set-parameter is-managed --parameter-value "$1"
}

# HOST keeps the role for STAY_SECONDS, and the question is true all the time.  That nobody answers is a no,
# because a second try would begin after the move.
keeps_role() { # HOST [QUESTION...]
	holds_for "$STAY_SECONDS" has_role_still "$(generation)" "$@" || return 1
}

has_role_still() { # GENERATION HOST [QUESTION...]
	if ! is_promoted "$2" || ! has_moved_times "$1" 0; then
		echo "the role has left $2: $(status_of "$2")"
		return 1
	fi
	(($# == 2)) || "${@:3}"
}

# The status has this exit code in the end.  Unless that is 2, it is never critical.
stays() { # HOST CODE
	if (($2 == 2)); then keeps_role "$1"; else keeps_role "$1" is_not_critical "$1"; fi && status_exits "$1" "$2"
}

# --- the status -------------------------------------------------------------------------------

is_not_critical() { # HOST
	local text code=0
	text=$(on "$1" "$PREFIX/sbin/ovnha" status) || code=$?
	((code < 2)) || { echo "$text"; return 1; }
}

explains_stay() { # HOST ACTIVE REGEX
	local text
	text=$(status_of "$1") || return
	grep -E "the active role stays on $2: .*($3)" <<<"$text" || { echo "$text"; return 1; }
}

metric_is() { # HOST DATABASE VALUE
	on "$1" "$PREFIX/sbin/ovnha" metrics | grep -E "^ovnha_database_served\{.*\"$2\".*\} $3\$"
}

have_reached() { # NUMBER-OF-PORTS HOST...
	local host
	for host in "${@:2}"; do
		[[ $(on "$host" grep -o remote "/var/lib/ovnha/$RESOURCE/reached.json" | wc -l) == "$1" ]] || return
	done
}

# Unlike is_settled, this accepts the lower score of a node that has given way.
is_sound() {
	all_follow && record_has_all && is_idle && status_exits "$(observer)" 0
}

need_firewall() {
	need_cluster_software
	command -v nft >/dev/null || skip_all "nft is not installed"
}
