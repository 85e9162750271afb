# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# pcsd.sh - hosts whose cluster is set up with the real pcs and pcsd; after lib.sh.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

forget_cluster() { # HOST: as after the installation of the packages
	on "$1" sh -c 'rm -rf /etc/corosync/corosync.conf /var/lib/pacemaker/cib/* /var/lib/corosync/*
		umount /etc/hosts; echo "127.0.0.1 localhost" >/etc/hosts
		cat >/usr/bin/systemctl; chmod +x /usr/bin/systemctl' <"$SOURCE/tests/lib/systemctl"
}

starts_pcsd() { # HOST
	on "$1" sh -c 'service pcsd-ruby start; service pcsd start'
}

listens_to_pcs() { # HOST
	on "$1" sh -c 'ss -Hltn sport = :2224 | grep .'
}

# --- the site of doc/without-witness.md, and a node's replacement -----------------------------

prepare_machine() { # HOST
	ok "$1 has no cluster" forget_cluster "$1"
	ok "$1 resolves all names" on "$1" sh -c 'printf "10.77.0.%s %s\n" 1 node1 2 node2 3 node3 40 witness >>/etc/hosts'
	ok "$1 starts pcsd" starts_pcsd "$1"
	ok_within "$LIMIT" "$1 has pcsd" listens_to_pcs "$1"
}

# node1 and node2, each with a fencing device.  A fenced host stays off, and so does the spare node3.
site_up() {
	cluster_up 3 --no-cluster --fencing --boot-delay 3600
	ok "node3 is a spare" sandbox poweroff node3
	prepare_machine node1
	prepare_machine node2
	follow tutorial password
	follow without-witness setup
	DOCUMENT_EDITS=$TUTORIAL_SANDBOX_FENCING follow without-witness fencing
	follow without-witness race
	follow without-witness create
	ok "both nodes are in sync" await_settled
}

wipe_machine() { # HOST: one that is off
	local directory
	for directory in /var/lib/{ovn,ovnha,corosync,pacemaker/cib} /etc/corosync; do
		directory=$(sandbox path "$1" "$directory") || return
		find "${directory:?}" -mindepth 1 -delete || return
	done
}

prepare_replacement() { # HOST
	ok "the new machine has an empty disk" wipe_machine "$1"
	ok "it boots" sandbox boot "$1" --no-cluster
	ok "its pcsd knows no cluster" on "$1" rm -f /var/lib/pcsd/{known-hosts,pcs_users.conf,pcs_settings.conf}
	prepare_machine "$1"
	DOCUMENT_EDITS="s/^nodes\$/$1/" follow tutorial password
}

# Follows "Replace a node" in doc/administration.md, once node2 counts as fenced.
replace_node2() { # NEW-NAME
	follow administration replace-remove
	follow administration replace-race
	prepare_replacement "$1"
	DOCUMENT_EDITS="$TUTORIAL_SANDBOX_FENCING; s/node3/$1/g" follow administration replace-add
	DOCUMENT_EDITS="s/node1 node2/$1/" follow without-witness race
	ok_within "$LIMIT" "$1 replicates" follows "$1" node1
	[[ $1 == node2 ]] || follow_text node1 administration "crm_node --force --remove node2"
}

is_fenced() { # HOST
	xml_says "//nodes/node[@name='$1' and @online='false']/@unclean = 'false'"
}

voters() { # prints them in alphabetical order, including those whose removal is pending
	local record
	record=$(on "$(observer)" crm_attribute -t crm_config -n "ovnha-$RESOURCE-record" -G -q) || return
	python3 -c 'import json, sys
record = json.loads(sys.argv[1])
print(*sorted({*record["members"], *record["members-before"]}))' "$record"
}

survives_server_crash() {
	local active pid
	active=$(the_promoted)
	pid=$(server_pid "$active" nb)
	ok_within "$LIMIT" "a switch is created" nbctl --may-exist ls-add before-crash
	ok "the active Northbound server crashes" on "$active" kill -KILL "$pid"
	ok_within "$LIMIT" "[outage] a client writes after the crash" writes_work
	ok "[data-loss] the switch has survived" nbctl get Logical_Switch before-crash name
	ok "both nodes are in sync after the crash" await_settled
}
