# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# nodes.sh - the steps that add, remove and replace a node.  A new node always has empty disks.  It takes the letter of
# the node that it replaces, or D.
#
# `pcs cluster node` needs pcsd, so the steps do what it does.

# shellcheck disable=SC2034,SC2154 # shares variables with round.sh and steps.sh

readonly COROSYNC_CONF=/etc/corosync/corosync.conf

unused_name() {
	local number=1
	while [[ -d $SANDBOX_STATE/hosts/node$number ]]; do number=$((number + 1)); done
	echo "node$number"
}

# --- the node list ----------------------------------------------------------------------------

# As pcs, this gives a new node the lowest free ID, and sets two_node for exactly two nodes.
edit_node_list() { # add|remove HOST: a filter for corosync.conf
	python3 -IS -c 'import re, sys
action, name = sys.argv[1:]
text = sys.stdin.read().replace(" two_node: 1\n", "")
if action == "add":
    number = min(n for n in range(1, 100) if f"nodeid: {n}\n" not in text)
    entry = f" node {{\n  ring0_addr: 10.77.0.{name[4:]}\n  name: {name}\n  nodeid: {number}\n }}\n"
    text = text.replace("nodelist {\n", "nodelist {\n" + entry)
else:
    text = re.sub(r" node \{[^}]*name: " + name + r"\n[^}]*\}\n", "", text)
if text.count("nodeid:") == 2:
    text = text.replace("quorum {\n", "quorum {\n two_node: 1\n")
print(text, end="")' "$@"
}

corosync_conf_of() { # HOST: prints its path on this machine
	echo "$SANDBOX_STATE/hosts/$1/disk$COROSYNC_CONF"
}

# A host that is off gets the file too, as from `pcs cluster sync`.
change_node_list() { # add|remove HOST
	local host
	edit_node_list "$@" <"$(corosync_conf_of "$(observer)")" >"$round/corosync.conf" || return
	for host in $(all_nodes); do cp "$round/corosync.conf" "$(corosync_conf_of "$host")" || return; done
	admin corosync-cfgtool -R
}

# crm_node does not wait for the controller, which can miss the request and then restores the node in the CIB.
purge_node() { # HOST
	local host known
	admin crm_node --force --remove "$1" || return
	for host in $(hosts); do
		known=$(on "$host" timeout 10 crm_node --list) && [[ $known != *" $1 "* ]] || return
	done
	xml_says "not(//nodes/node[@name='$1'])"
}

update_fencing_device() {
	[[ ! $has_fencing ]] ||
		update crm_resource --resource fencing --set-parameter pcmk_host_list --parameter-value "$(all_nodes | xargs)"
}

# --- machines ---------------------------------------------------------------------------------

all_are_in_sync() {
	all_follow && record_has_all
}

# A running node is stopped cleanly, when the others can do without it.  A lost one must have been fenced.
take_out_of_service() { # HOST
	local host
	if is_on "$1"; then
		for host in $(all_nodes); do step_boot "$host" || return; done
		eventually all_are_in_sync && step_stop "$1" && await_command || return
	fi
	eventually is_down "$1" && eventually is_promoted not "$1"
}

# Only a node that was active can have rows that no other node reports as lost.
note_discarded_rows() { # HOST
	grep -q " $1 " "$round/acks" || return 0
	grep -rahoE "$title\.[a-z0-9]+-[0-9]+" "$SANDBOX_STATE/hosts/$1"/disk/var/lib/{ovn,ovnha} >>"$round/discarded" || true
}

# The round keeps the host's logs.
discard_host() { # HOST
	local disk=$SANDBOX_STATE/hosts/$1/disk
	take_out_of_service "$1" && sandbox poweroff "$1" || return
	cp -a "$disk/var/log" "$round/discarded-$1" || return
	note_discarded_rows "$1"
	sandbox node del "$1" && stopped=
}

# The other nodes answer until the new one has joined.
start_new_host() { # HOST
	role_nodes[$1]=$1 stopped=$1
	step_boot "$1"
}

# --- steps ------------------------------------------------------------------------------------

step_add_node() {
	sandbox node add "$1" && update_fencing_device && change_node_list add "$1" && start_new_host "$1"
}

step_remove_node() {
	discard_host "$1" && change_node_list remove "$1" && eventually purge_node "$1" && update_fencing_device
}

step_grow() { node[D]=$spare && step_add_node "$spare"; }
step_shrink() { step_remove_node "${node[D]}" && unset 'node[D]'; }

# The node list does not change.
step_replace() {
	discard_host "$1" && sandbox node add "$1" || return
	cp "$(corosync_conf_of "$(observer)")" "$(corosync_conf_of "$1")" && start_new_host "$1"
}

step_replace_renamed() {
	local letter
	step_remove_node "$1" || return
	for letter in "${!node[@]}"; do [[ ${node[$letter]} != "$1" ]] || node+=(["$letter"]=$spare); done
	step_add_node "$spare"
}

step_await_sync() { eventually all_are_in_sync; }
