# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# ipmi.sh - the site of doc/without-witness.md with the real fence_ipmilan; after lib.sh.
#
# The management controllers are ipmi_sim.  They run on the clients' host, which is also the router.  Each node reaches them
# by a cable of its own, or through the switch if MANAGEMENT is "shared".  A node that they power off stays off until
# boot_host.

# shellcheck disable=SC2317,SC2154 # questions are called by ok and ok_within; lib.sh sets scratch

readonly ROUTER=10.77.0.253
readonly IPMI_EDITS="s/192\.0\.2\.10\([12]\)/10.79.0.\1/; s/10\.77\.0\.254/$ROUTER/; s/lanplus=1/& cipher=3/"
MANAGEMENT=own

controller_of() { echo "10.79.0.${1#node}"; } # HOST

start_controller() { # HOST
	local home=$scratch/$1
	mkdir -p "$home"
	echo 1 >"$home/power"
	echo 0 >"$home/fall"
	printf '%s\n' 'mc_setbmc 0x20' 'mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02' 'mc_enable 0x20' >"$home/emu"
	cat >"$home/lan.conf" <<-CONF
		name "$1"
		set_working_mc 0x20
		startlan 1
		 addr $(controller_of "$1") 623
		 priv_limit admin
		 allowed_auths_admin md5
		 guid a123456789abcdefa123456789abcdef
		endlan
		chassis_control "$HERE/chassis-control $home"
		user 2 true "fence" "$DOCUMENT_PASSWORD" admin 10 md5
	CONF
	sandbox client ip address add "$(controller_of "$1")/32" dev lo
	sandbox client setsid -f ipmi_sim -n -c "$home/lan.conf" -f "$home/emu" -s "$home" </dev/null >"$home/log" 2>&1
}

set_power_fall() { echo "$2" >"$scratch/$1/fall"; } # HOST SECONDS

# A controller without power, or without a network, answers nothing.
set_controller() { # HOST on|off
	local change=add
	[[ $2 == on ]] || change=del
	sandbox client ip address "$change" "$(controller_of "$1")/32" dev lo
}

accepted_orders() { # prints the hosts whose controller has accepted "off" since their last boot_host
	local host
	for host in node1 node2; do
		[[ ! -e $scratch/$host/ordered ]] || echo "$host"
	done | xargs
}

plug_management() { # HOST
	local number=${1#node} holder
	find_holder "$SANDBOX_STATE/hosts/$1/init"
	sandbox client ip link del "to-$1" 2>/dev/null || true
	on "$1" ip link add mgmt type veth peer name "to-$1" &&
		nsenter --net="/proc/$holder/ns/net" ip link set "to-$1" netns "$(client_holder)" &&
		sandbox client sh -ec "ip address add 10.79.$number.254/24 dev to-$1; ip link set to-$1 up" &&
		on "$1" sh -ec "ip address add 10.79.$number.1/24 dev mgmt; ip link set mgmt up" &&
		route_to_controllers "$1"
}

client_holder() {
	local holder
	find_holder "$SANDBOX_STATE/client/init" && echo "$holder"
}

route_to_controllers() { # HOST
	local gateway=10.79.${1#node}.254
	[[ $MANAGEMENT == own ]] || gateway=10.77.0.254
	on "$1" ip route replace 10.79.0.0/24 via "$gateway"
}

use_management() { # own|shared
	MANAGEMENT=$1
	route_to_controllers node1 && route_to_controllers node2
}

boot_host() { # HOST
	echo 1 >"$scratch/$1/power"
	rm -f "$scratch/$1/ordered"
	sandbox boot "$1" --no-cluster && plug_management "$1" && sandbox start-cluster "$1"
}

set_router() { # on|off
	local change=add
	[[ $1 == on ]] || change=del
	sandbox client ip address "$change" "$ROUTER/32" dev eth0
}

is_down() { [[ $(hosts) != *"$1"* ]]; } # HOST

# A real machine boots after about a minute, and the test goes on sooner once Pacemaker has seen the power cut.  Pacemaker
# may have no DC until then, if the power falls during an election.
may_boot() { # HOST
	[[ ! $(find "$scratch/$1" -name ordered -mmin +1) ]] || return 0
	xml_says "//nodes/node[@name='$1' and @online='false']/@unclean = 'false'" && is_idle
}

# If the partition has healed before the power cut, Pacemaker 3.0 can reject the host once, and fence it again.
rejoins() { # HOST
	if is_down "$1"; then
		may_boot "$1" && boot_host "$1"
		return 1
	fi
	xml_says "//nodes/node[@name='$1' and @online='true' and @unclean='false']/@pending = 'false'" && is_idle
}

ipmi_hosts_up() { # [OPTION OF sandbox up...]
	local host
	command -v ipmi_sim >/dev/null || skip_all "ipmi_sim is not installed"
	[[ -x $HOSTS_ROOT/usr/sbin/fence_ipmilan && -x $HOSTS_ROOT/usr/bin/ipmitool ]] || skip_all "fence_ipmilan is not installed"
	cluster_up 2 --two-node --fencing --boot-delay 3600 --token 3000 --consensus 200 "$@"
	ok "the router is up" set_router on
	for host in node1 node2; do
		ok "$host has a controller" start_controller "$host"
		ok "$host has a cable to the controllers" plug_management "$host"
	done
	ok "the sandbox's own device is deleted" on node1 pcs stonith delete fencing
	follow without-witness fence-passwords
}

# Without the recipe for the race.
# shellcheck disable=SC2120 # the options are optional
ipmi_site_up() { # [OPTION OF sandbox up...]
	ipmi_hosts_up "$@"
	DOCUMENT_EDITS=$IPMI_EDITS follow without-witness fencing
	follow without-witness create
}

# Call it while the fault lasts.  It repairs the network, and ends with both nodes online.
wins() { # DESCRIPTION HOST
	local loser began=$SECONDS
	loser=$(peer_of "$2")
	ok_within $((3 * LIMIT)) "[outage] $1: $loser is powered off" is_down "$loser"
	is "[outage] $1: only its controller has accepted an order" "$(accepted_orders)" "$loser"
	ok "$1: the network is repaired" sandbox heal
	ok_within "$LIMIT" "[outage] $1: clients are served" writes_work
	diag "$1: after $((SECONDS - began)) s"
	ok "$1: $2 is active" is_promoted "$2"
	ok "[data-loss] $1: it has the last write" has_switch "$2" "$last_write"
	ok_within $((2 * LIMIT)) "$1: $loser boots and rejoins" rejoins "$loser"
}

# Sets active, replica and last_write.
# shellcheck disable=SC2034 # the tests read them
begin() { # DESCRIPTION [CODE OF ovnha status]
	ok "$1: both nodes are in sync" await_settled
	ok_within "$LIMIT" "$1: status exits with ${2:-0}" status_exits node1 "${2:-0}"
	active=$(the_promoted)
	replica=$(peer_of "$active")
	last_write=${1// /-}
	ok "$1: a write is acknowledged" nbctl ls-add "$last_write"
}
