#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# What doc/security.md states about replacing the key, the certificate and the CA of a running server.

# shellcheck disable=SC2317 # questions are called by ok, ok_within and refused

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"
# shellcheck source=tests/lib/certificates.sh
. "$OVNHA_SRCDIR/tests/lib/certificates.sh"
# shellcheck source=tests/lib/document.sh
. "$OVNHA_SRCDIR/tests/lib/document.sh"

readonly RELOAD="touch /etc/ovn/ovn.pem /etc/ovn/ovn.key"

serves() { # FILE: the server presents this certificate
	local presented
	presented=$(openssl s_client -connect "$vip:6641" -cert old.pem -key old.key </dev/null | openssl x509)
	[[ $presented == "$(<"$1")" ]]
}

admits() { # NAME
	ovsdb-client --timeout=30 -p "$1.key" -c "$1.pem" -C both.pem list-dbs "ssl:$vip:6641"
}

# The server checks its files in every iteration of its loop, so it sees each step by itself.
replace() { # FILE NAME
	cp "$1" "/etc/ovn/$2"
	ctl 1 nb version >/dev/null
	ctl 1 nb version >/dev/null
}

session_sees() { # SWITCH
	nbctl 1 --may-exist ls-add "$1" && grep -w "$1" updates
}

make_ca old-ca
make_ca new-ca
cat old-ca.pem new-ca.pem >both.pem
make_certificate old old-ca
make_certificate new new-ca
make_certificate first old-ca
make_certificate second old-ca
sign_request second old-ca renewed.pem
cp first.key /etc/ovn/ovn.key
cp first.pem /etc/ovn/ovn.pem
cp old-ca.pem /etc/ovn/ca.pem
config+=(OCF_RESKEY_databases=nb OCF_RESKEY_nb_master_protocol=ssl OCF_RESKEY_ovn_nb_db_privkey=/etc/ovn/ovn.key
	OCF_RESKEY_ovn_nb_db_cert=/etc/ovn/ovn.pem OCF_RESKEY_ovn_nb_db_cacert=/etc/ovn/ca.pem)

ok "the page has the command" document_mentions "$OVNHA_SRCDIR/doc/troubleshooting.md" "$RELOAD"
expect 1 start 0
expect 1 promote 0
pid=$(pid_of 1 nb)
ok "[outage] the server presents its first certificate" serves first.pem
ovsdb-client -p old.key -c old.pem -C both.pem monitor "ssl:$vip:6641" OVN_Northbound Logical_Switch name >updates &
ok_within 30 "a client has a session" session_sees before

replace second.key ovn.key
replace second.pem ovn.pem
$RELOAD
ok_within 30 "[outage] a new key and certificate are loaded" serves second.pem
replace renewed.pem ovn.pem
$RELOAD
ok_within 30 "[outage] a new certificate for the same key is loaded" serves renewed.pem

refused "a client of the new CA is rejected" admits new
replace both.pem ca.pem
ok "with both CAs in the file, it is admitted" admits new
ok "and so is a client of the old CA" admits old
replace new-ca.pem ca.pem
refused "without the old CA, its client is rejected" admits old
ok "a client of the new CA is still admitted" admits new
ok_within 30 "the established session continues" session_sees after
is "the server was not restarted" "$(pid_of 1 nb)" "$pid"
expect 1 monitor 8 "${as_promoted[@]}"
expect 1 demote 0
expect 1 stop 0

finish
