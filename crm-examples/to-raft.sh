# SPDX-License-Identifier: Apache-2.0
#
# Carries the client ports, the TLS and the RBAC of the resource over to a Raft cluster
# (doc/migration.md).  On each node, with its own address and then those of all nodes, of which
# the first creates the Raft cluster:
#     sh to-raft.sh options 192.0.2.12 192.0.2.11 192.0.2.12 192.0.2.13
# On that first node, once the resource has stopped:
#     sh to-raft.sh listeners

set -eu

RESOURCE=${RESOURCE:-ovndb}

# A cluster that does not answer must not pass for one without TLS.
crm_resource --resource "$RESOURCE" --query-xml >/dev/null

parameter() { # NAME [DEFAULT]
	value=$(crm_resource --resource "$RESOURCE" --get-parameter "$1" 2>/dev/null | xargs)
	echo "${value:-${2-}}"
}

select_rows() { # TABLE COLUMN
	ovsdb-tool query "$file" "[\"$schema\",{\"op\":\"select\",\"table\":\"$1\",\"where\":[],\"columns\":[\"$2\"]}]"
}

ssl_row() { # COLUMN
	select_rows SSL "$1" | sed -n 's|.*:"\(/[^"]*\)".*|\1|p' | grep .
}

# Sets the variables of a database.  Its TLS comes from the parameters, or from the site's own rows.
read_database() { # nb|sb
	case $1 in
	nb) schema=OVN_Northbound root=NB_Global port=$(parameter nb_master_port 6641) ;;
	sb) schema=OVN_Southbound root=SB_Global port=$(parameter sb_master_port 6642) ;;
	esac
	file=$(parameter ovn_dbdir /var/lib/ovn)/ovn$1_db.db
	targets=$(select_rows Connection target)
	role=$(select_rows Connection role | sed -n 's/.*"role":"\([^"]\{1,\}\)".*/\1/p')
	role=$(parameter "$1_rbac_role" "$role")
	privileged=$(parameter "$1_privileged_port")
	protocol=$(parameter "$1_master_protocol" tcp | tr A-Z a-z)
	if [ "$protocol" = ssl ]; then
		key=$(parameter "ovn_$1_db_privkey" "/etc/openvswitch/ovn$1-privkey.pem")
		cert=$(parameter "ovn_$1_db_cert" "/etc/openvswitch/ovn$1-cert.pem")
		ca=$(parameter "ovn_$1_db_cacert" /etc/openvswitch/cacert.pem)
	elif [ "${targets#*\"pssl:}" != "$targets" ]; then
		protocol=ssl
		key=$(ssl_row private_key)
		cert=$(ssl_row certificate)
		ca=$(ssl_row ca_cert)
	fi
	if [ "$role" ] && [ -z "$privileged" ]; then
		echo "under Raft, ovn-northd needs a port without RBAC: set sb_privileged_port first" >&2
		exit 1
	fi
}

print_options() { # SELF ADDRESS...
	self=$1 northd_tls=
	shift
	for db in nb sb; do
		read_database $db
		echo "--db-$db-cluster-local-addr=$self --db-$db-cluster-local-proto=$protocol"
		[ "$self" = "$1" ] || echo "--db-$db-cluster-remote-addr=$1 --db-$db-cluster-remote-proto=$protocol"
		echo "--ovn-northd-$db-db=$(printf "$protocol:%s:${privileged:-$port}\n" "$@" | paste -sd,)"
		if [ "$protocol" = ssl ]; then
			echo "--ovn-$db-db-ssl-key=$key --ovn-$db-db-ssl-cert=$cert --ovn-$db-db-ssl-ca-cert=$ca"
			: "${northd_tls:=--ovn-northd-ssl-key=$key --ovn-northd-ssl-cert=$cert --ovn-northd-ssl-ca-cert=$ca}"
		fi
	done
	echo "$northd_tls"
}

insert_listener() { # NAME PORT [COLUMNS]
	printf '{"op":"insert","table":"Connection","uuid-name":"%s","row":{"target":"p%s:%s%s"%s}},' \
		"$1" "$protocol" "$2" "$any_address" "${3-}"
}

# The rows of the resource name the virtual IP, and others can use a port of Raft.
replace_listeners() {
	case $(parameter master_ip) in *:*) any_address=':[::]' ;; *) any_address= ;; esac
	for db in nb sb; do
		read_database $db
		inserts=$(insert_listener client "$port" "${role:+,\"role\":\"$role\"}") rows='["named-uuid","client"]'
		if [ "$privileged" ]; then
			inserts=$inserts$(insert_listener privileged "$privileged") rows=$rows',["named-uuid","privileged"]'
		fi
		update="{\"op\":\"update\",\"table\":\"$root\",\"where\":[],\"row\":{\"connections\":[\"set\",[$rows]]}}"
		ovsdb-tool transact "$file" "[\"$schema\",$inserts$update]" | grep -v '"error"'
	done
}

case ${1-}.$# in
options.[3-9])
	shift
	options=$(print_options "$@")
	echo "OVN_CTL_OPTS=\"$(echo "$options" | xargs)\"" >/etc/default/ovn-central
	;;
listeners.1) replace_listeners ;;
*)
	echo "usage: sh to-raft.sh options SELF ADDRESS... | sh to-raft.sh listeners" >&2
	exit 2
	;;
esac
