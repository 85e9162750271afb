# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# remote.sh - Pacemaker Remote nodes that can run the databases; after lib.sh.
#
#   remote_cluster_up 2      # like cluster_up
#   add_remote remote1

# shellcheck disable=SC2317 # questions are called by ok and ok_within
# shellcheck disable=SC2154 # lib.sh sets scratch and acks

work=$(mktemp -d)
on_exit rm -rf "$work"

remote_cluster_up() { # N [OPTIONS OF sandbox up...]
	local remoted
	remoted=$(unpack_pacemaker_remote) || bail_out "cannot download the package pacemaker-remote"
	head -c 256 /dev/urandom >"$work/authkey"
	cluster_up "$@" --bind "$remoted:/usr/sbin/pacemaker-remoted"
}

connect_remote() { # remoteN: the Nth chassis of the sandbox
	local host
	sandbox chassis add "$1" || return
	for host in $(hosts) "$1"; do
		on "$host" install -m 640 -g haclient /dev/stdin /etc/pacemaker/authkey <"$work/authkey" || return
	done
	on "$1" sh -c 'setsid /usr/sbin/pacemaker-remoted </dev/null >/var/log/remoted 2>&1 &' &&
		configure "pcs resource create $1 ocf:pacemaker:remote server=10.77.0.$((49 + ${1#remote})) --force"
}

add_remote() { # NAME
	ok "$1 is added" connect_remote "$1"
	ok_within "$LIMIT" "$1 is online" xml_says "//nodes/node[@name='$1']/@online = 'true'"
	ok_within "$LIMIT" "its connection has finished starting" is_idle
}

# The resource of create_resource, on the remote nodes alone.
create_on_remotes() { # PARAMETER...
	configure "crm_attribute --name maintenance-mode --update true" &&
		create_resource -- master_ip="$VIP" "$@" &&
		configure "pcs constraint location $CLONE rule constraint-id=remote-only score=-INFINITY '#kind' ne remote" \
			"crm_attribute --name maintenance-mode --delete"
}

remove_resource() {
	local host
	configure "pcs resource disable $CLONE --wait" "pcs resource delete vip --force" \
		"pcs resource delete ovndb --force" || return
	for host in $(hosts) remote1 remote2; do
		on "$host" sh -c 'rm -rf /var/lib/ovn/* /var/lib/ovnha/* /run/ovnha' || return
	done
}

has_every_row() { # HOST
	names_on "$1" >"$scratch/names" && "$HISTORY" check "$acks" -- "$scratch/names"
}

set_guard() { # VALUE
	on node1 crm_resource --resource "$RESOURCE" --set-parameter guard --parameter-value "$1"
}

# A remote node is also a chassis, which has an ovsdb-server of its own.
runs_no_server() { # HOST
	on "$1" sh -c 'pgrep -af "^ovsdb-server.*ovn[ns]b_db"; [ $? = 1 ]'
}

# Pacemaker has stopped the instance again, and does not retry.
has_refused() { # HOST TASK REASON
	xml_says "boolean(//failure[@node='$1' and @task='$2' and contains(@exitreason, '$3')])" && is_idle && runs_no_server "$1"
}
