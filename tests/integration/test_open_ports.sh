#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Every open TCP port of all four databases in every state, and what a plain client, a chassis
# certificate and a node certificate can do at each.  The log has the tables in full:
#
#   connect      open a session              write      insert any other row
#   read         select rows                 convert    convert the schema
#   lock         take an OVSDB lock
#   own-chassis  create and delete the Chassis row that has the certificate's name
#
# A restart in place needs corosync, so tests/field/test-rbac covers it.

# shellcheck disable=SC2317 # questions are called by ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
[[ -e /usr/share/ovn/ovn-ic-sb.ovsschema ]] || skip_all "ovn-ic-db is not installed: it has the schemas"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"
# shellcheck source=tests/lib/certificates.sh
. "$OVNHA_SRCDIR/tests/lib/certificates.sh"

readonly NOTHING=-
readonly READ="connect read"
readonly RBAC="connect read lock own-chassis"
readonly ALL="connect read lock write convert"
readonly ALL_SB="connect read lock own-chassis write convert"

# --- expected: ADDRESS:PORT|plain client|chassis certificate|node certificate ----------------

plain="\
VIP:6641|$ALL|$NOTHING|$NOTHING
VIP:6642|$ALL_SB|$NOTHING|$NOTHING
VIP:6645|$ALL|$NOTHING|$NOTHING
VIP:6646|$ALL|$NOTHING|$NOTHING
NODE:6643|$READ|$NOTHING|$NOTHING
NODE:6644|$READ|$NOTHING|$NOTHING
NODE:6647|$READ|$NOTHING|$NOTHING
NODE:6648|$READ|$NOTHING|$NOTHING"

tls="\
VIP:6641|$NOTHING|$ALL|$ALL
VIP:6642|$NOTHING|$ALL_SB|$ALL_SB
VIP:6645|$NOTHING|$ALL|$ALL
VIP:6646|$NOTHING|$ALL|$ALL
NODE:6643|$NOTHING|$READ|$READ
NODE:6644|$NOTHING|$READ|$READ
NODE:6647|$NOTHING|$READ|$READ
NODE:6648|$NOTHING|$READ|$READ"

rbac="\
VIP:6641|$NOTHING|$ALL|$ALL
VIP:6642|$NOTHING|$RBAC|$RBAC
VIP:16642|$NOTHING|$ALL_SB|$ALL_SB
VIP:6645|$NOTHING|$ALL|$ALL
VIP:6646|$NOTHING|$ALL|$ALL
NODE:6643|$NOTHING|$READ|$READ
NODE:6644|$NOTHING|$READ|$READ
NODE:6647|$NOTHING|$READ|$READ
NODE:6648|$NOTHING|$READ|$READ"

# Only the control plane's CA opens the privileged port and the replication ports.
separate_cas="\
VIP:6641|$NOTHING|$NOTHING|$ALL
VIP:6642|$NOTHING|$RBAC|$RBAC
VIP:16642|$NOTHING|$NOTHING|$ALL_SB
VIP:6645|$NOTHING|$NOTHING|$ALL
VIP:6646|$NOTHING|$NOTHING|$ALL
NODE:6643|$NOTHING|$NOTHING|$READ
NODE:6644|$NOTHING|$NOTHING|$READ
NODE:6647|$NOTHING|$NOTHING|$READ
NODE:6648|$NOTHING|$NOTHING|$READ"

# --- the survey -----------------------------------------------------------------------------

expand() { # TABLE NODE: in the format of access_client
	local table=${1//VIP/$vip}
	awk -F'|' '{ printf "%-17s plain    %s\n%-17s chassis  %s\n%-17s node     %s\n", $1, $2, $1, $3, $1, $4 }' \
		<<<"${table//NODE/127.0.0.$2}" | sort
}

check_ports() { # STATE TABLE NODE
	local found
	found=$("$OVNHA_SRCDIR/tests/lib/access_client" survey "$(listening | tr ' ' ,)" plain chassis node 2>&1 | sort)
	is "$expecting, $1: only the expected ports and permissions" "$found" "$(expand "$2" "$3")"
	diag "$found"
}

check_closed() { # STATE
	is "$expecting, $1: no port is open" "$(listening)" ""
}

replicates() { # NODE PROTOCOL ACTIVE
	follows "$1" nb "$2:127.0.0.$3:6643" && follows "$1" sb "$2:127.0.0.$3:6644" &&
		follows "$1" _ic_nb "$2:127.0.0.$3:6647" && follows "$1" _ic_sb "$2:127.0.0.$3:6648"
}

# ovn-northd defines the role in the database.
has_role() { sbctl 1 --bare --columns=name list RBAC_Role | grep -qx ovn-controller; }

check_states() { # TABLE PROTOCOL
	expect 1 start 0
	expect 2 start 0
	check_closed started
	expect 1 promote 0
	ok_within 60 "$expecting: the RBAC role exists" has_role
	check_ports active "$1" 1
	post_promote 2 1
	ok_within 60 "$expecting: node2 replicates" replicates 2 "$2" 1
	is "$expecting, replica: it opens no port" "$(listening)" "$(expand "$1" 1 | cut -d' ' -f1 | uniq | paste -sd' ')"
	expect 1 demote 0
	check_closed demoted
	expect 1 promote 0
	check_ports "promoted again" "$1" 1
	ok_within 60 "$expecting: node2 replicates again" replicates 2 "$2" 1
	expect 1 demote 0
	expect 2 promote 0
	post_promote 1 2
	check_ports "former replica, promoted" "$1" 2
	expect 2 demote 0
	expect 2 stop 0
	expect 1 stop 0
	check_closed stopped
}

config+=(OCF_RESKEY_databases="nb sb ic-nb ic-sb" OCF_RESKEY_manage_northd=yes OCF_RESKEY_northd_standby=cold)
make_ca ca
make_certificate node ca
make_certificate chassis ca

expecting="plain TCP"
check_states "$plain" tcp

expecting="TLS"
for db in nb sb ic_nb ic_sb; do
	config+=("OCF_RESKEY_${db}_master_protocol=ssl" "OCF_RESKEY_ovn_${db}_db_privkey=$work/node.key"
		"OCF_RESKEY_ovn_${db}_db_cert=$work/node.pem" "OCF_RESKEY_ovn_${db}_db_cacert=$work/ca.pem")
done
check_states "$tls" ssl

expecting="TLS and RBAC"
config+=(OCF_RESKEY_sb_rbac_role=ovn-controller OCF_RESKEY_sb_privileged_port=16642)
check_states "$rbac" ssl

expecting="TLS, RBAC and separate CAs"
make_ca chassis-ca
make_certificate chassis chassis-ca
cat ca.pem chassis-ca.pem >sb-ca.pem
config+=(OCF_RESKEY_ovn_sb_db_cacert="$work/sb-ca.pem")
check_states "$separate_cas" ssl

finish
