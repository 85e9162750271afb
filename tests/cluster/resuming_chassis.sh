# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# resuming_chassis.sh - real chassis behind relays with client_resume=yes.  The test lists them in CHASSIS.

# shellcheck disable=SC2153,SC2154 # the test sets CHASSIS, and lib.sh sets scratch

declare -A replies_before
ports=0

add_chassis() { # NAME PROBE-MS ADDRESS...
	local file one remotes=
	for one in "${@:3}"; do remotes+=${remotes:+,}$PROTOCOL:$(url "$one"):16642; done
	ok "$1 is added" sandbox chassis add "$1" unix:/nowhere
	if [[ $PROTOCOL == ssl ]]; then
		for file in ovn.key ovn.pem ca.pem; do on "$1" sh -c "cat >/etc/ovn/$file" <"$scratch/$file"; done
		on "$1" ovs-vsctl set-ssl /etc/ovn/{ovn.key,ovn.pem,ca.pem}
	fi
	ok_within "$LIMIT" "$1 logs the replies" on "$1" ovn-appctl -t ovn-controller vlog/set jsonrpc:file:dbg
	on "$1" ovs-vsctl set open . "external_ids:ovn-remote-probe-interval=$2" "external_ids:ovn-remote=\"$remotes\""
	ok_within "$LIMIT" "$1 registers" sbctl get Chassis "$1" name
	ok "$1 gets a port" nbctl --may-exist ls-add switch -- lsp-add switch "$1"
	on "$1" ovs-vsctl add-port br-int vif -- set Interface vif type=internal "external_ids:iface-id=$1"
	ok_within "$LIMIT" "$1 binds it" answers up nbctl lsp-get-up "$1"
}

log_of() { # CHASSIS
	on "$1" sh -c 'cat /var/log/*/ovn-controller.log'
}

replies() { # CHASSIS: to its monitor requests, "true" if it has resumed and "false" if it has reloaded
	log_of "$1" | sed -En 's/.*:16642: received reply, result=\[(true|false),.*/\1/p' | xargs
}

has_flow() { # CHASSIS MAC
	on "$1" ovs-ofctl dump-flows br-int | grep -F "$2"
}

lacks_flow() { # CHASSIS MAC
	local flows
	flows=$(on "$1" ovs-ofctl dump-flows br-int) && [[ $flows != *"$2"* ]]
}

add_port() { # EVENT: sets mac
	local chassis
	printf -v mac 0a:00:00:00:00:%02d $((++ports))
	ok_within "$LIMIT" "[outage] $1: a port is created" \
		nbctl --may-exist lsp-add switch "port$ports" -- lsp-set-type "port$ports" localport -- lsp-set-addresses "port$ports" "$mac"
	for chassis in "${CHASSIS[@]}"; do
		ok_within "$LIMIT" "[outage] $1: $chassis has its flows" has_flow "$chassis" "$mac"
	done
}

note_replies() {
	local chassis
	await_client_report
	for chassis in "${CHASSIS[@]}"; do replies_before[$chassis]=$(replies "$chassis"); done
}

has_resumed() { # CHASSIS: since note_replies, and without a reload
	local now
	now=$(replies "$1")
	echo "$now"
	[[ ${now#"${replies_before[$1]}"} =~ ^(\ true)+$ ]]
}

# As a package does it, in the host's own file system.
replace_ovn_programs() { # HOST
	# shellcheck disable=SC2016 # expanded by the shell in the host
	on "$1" sh -ec 'for name in ovsdb-server ovn-northd; do
		file=$(readlink -f "$(command -v $name)"); cp -p "$file" "$file.new"; mv "$file.new" "$file"; done'
}

runs_no_replaced_program() {
	local host
	for host in $(hosts); do
		! on "$host" sh -c 'ls -l /proc/[0-9]*/exe 2>/dev/null; true' | grep -F '(deleted)' || return
	done
}
