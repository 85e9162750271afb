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

serves() { # FILE [PORT [ADDRESS]]: the server presents this certificate
	local presented
	presented=$(openssl s_client -connect "${3-$vip}:${2-6641}" -cert old.pem -key old.key </dev/null | openssl x509)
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

# Without a cluster, a monitor does what the daemon would.
monitor_says() { # [TEXT]: nothing by default
	run 1 monitor "${as_promoted[@]}"
	local trouble
	trouble=$(head -n 1 "${noted_in-$(pidfile 1 nb)}.tls" | cut -d'"' -f2)
	echo "exit code $code: $trouble"
	[[ $code == "${running-8}" && $trouble == *"${1-}"* && (${1-} || ! $trouble) ]]
}

is_renewed() { # DESCRIPTION FILE
	ok "$1: a monitor finds no trouble" monitor_says
	ok "[outage] $1: it is presented" serves "$2"
}

is_held_back() { # FILE TEXT: the server has second.pem
	replace "$1" ovn.pem
	ok "$1: the reason is reported" monitor_says "is not loaded: $2"
	ok "[outage] $1: the server keeps its certificate" serves second.pem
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

replace second.pem ovn.pem
is_renewed "the same key, without a touch" second.pem
ok "the replication port presents it too" serves second.pem 6643 127.0.0.1
times=$(stat -c %y /etc/ovn/*)
ok "another monitor finds no trouble" monitor_says
is "and leaves the files alone" "$(stat -c %y /etc/ovn/*)" "$times"

# `openssl pkcs12` writes names in Latin-1, and some editors add a byte order mark.
{ printf 'subject=L = Z\xfcrich\n' && cat renewed.pem; } >annotated.pem
{ printf '\xef\xbb\xbf' && cat second.pem; } >marked.pem
replace annotated.pem ovn.pem
is_renewed "a name in Latin-1" renewed.pem
ok "[outage] it reaches the gate" serves renewed.pem 6643 127.0.0.1
replace marked.pem ovn.pem
is_renewed "a byte order mark" second.pem
ok "[outage] it reaches the gate" serves second.pem 6643 127.0.0.1

reaches_gate() { # DESCRIPTION FILE SED-SCRIPT
	LC_ALL=C sed "$3" "$2" >edited.pem
	replace edited.pem ovn.pem
	ok "$1: a monitor finds no trouble" monitor_says
	ok "[outage] $1: it reaches the gate" serves "$2" 6643 127.0.0.1
}

reaches_gate "no-break spaces" renewed.pem 's/$/\xc2\xa0/'
reaches_gate "a NUL above the block" second.pem '1i a\x00b'
reaches_gate "no-break spaces in Latin-1, and CR" renewed.pem 's/$/\xa0\r/'
reaches_gate "a NUL in the last line" second.pem '/END/s/$/\x00b/'
reaches_gate "an ideographic space in one line" renewed.pem '3s/$/\xe3\x80\x80/'
replace second.pem ovn.pem
is_renewed "a plain file" second.pem

replace first.key ovn.key
ok "a key without its certificate is reported" monitor_says "no matching set"
ok "[outage] the server keeps its pair" serves second.pem
replace first.pem ovn.pem
is_renewed "the certificate after its key" first.pem

replace second.pem ovn.pem
ok "a certificate without its key is reported" monitor_says "no matching set"
ok "[outage] the server keeps its pair" serves first.pem
replace first.key ovn.key
refused "the old key is written again, and the server drops it" admits old
ok "that is reported" monitor_says "no matching set"
replace second.key ovn.key
is_renewed "the key follows" second.pem

sign_for second old-ca server-only.pem now tomorrow extendedKeyUsage=serverAuth
sign_for second old-ca client-only.pem now tomorrow extendedKeyUsage=clientAuth
sign_for second old-ca future.pem "1 hour" tomorrow
sign_for second old-ca expired.pem yesterday "1 hour ago"
sign_for middle old-ca middle.pem now tomorrow basicConstraints=CA:TRUE
sign_request second middle leaf.pem
cat leaf.pem middle.pem >chain.pem
sign_request second new-ca foreign.pem
is_held_back server-only.pem "/etc/ovn/ovn.pem is not valid for a client"
is_held_back client-only.pem "/etc/ovn/ovn.pem is not valid for a server"
is_held_back future.pem "/etc/ovn/ovn.pem or its CA in /etc/ovn/ca.pem is not valid now (certificate is not yet"
is_held_back expired.pem "/etc/ovn/ovn.pem or its CA in /etc/ovn/ca.pem is not valid now (certificate has exp"
is_held_back foreign.pem "a peer with the CA file /etc/ovn/ca.pem rejects"
is_held_back chain.pem "Open vSwitch sends only the first certificate"
cat middle.pem >>/etc/ovn/ca.pem
is_renewed "the intermediate CA is appended" leaf.pem
ok "a client that has only the root is admitted" admits old

# The server is stopped meanwhile, so it finds both files changed and loads them itself.
kill -STOP "$pid"
cp first.key /etc/ovn/ovn.key
sign_for first new-ca /etc/ovn/ovn.pem now tomorrow
kill -CONT "$pid"
ok "an untrusted pair is loaded" serves /etc/ovn/ovn.pem
ok "and reported" monitor_says "may not be loaded: a peer with the CA file"
replace second.key ovn.key
replace chain.pem ovn.pem
is_renewed "the former pair is restored" leaf.pem

mkdir writable
mount --bind /etc/ovn writable
mount -o remount,bind,ro /etc/ovn
cp second.pem writable/ovn.pem
ok "a read-only mount is reported" monitor_says "cannot be set (Read-only file system): touch"
ok "the server keeps its certificate" serves leaf.pem
touch writable/ovn.pem writable/ovn.key
is_renewed "the advice is followed" second.pem
mount -o remount,bind,rw /etc/ovn

sign_for second old-ca brief.pem yesterday "1 hour ago"
replace brief.pem ovn.pem
$RELOAD
ok "an expired certificate in use is reported" monitor_says "certificate has expired"
replace server-only.pem ovn.pem
ok "one for servers only is reported" monitor_says "not valid for a client"
ok "[outage] but replaces it" serves server-only.pem
replace renewed.pem ovn.pem
is_renewed "a good one follows" renewed.pem

cp -p /etc/ovn/ca.pem times
touch -r times both.pem
cp -p both.pem /etc/ovn/ca.pem
refused "the server misses a CA file with the former time" admits new
ok "a monitor finds no trouble" monitor_says
ok "and has it loaded" admits new
replace old-ca.pem ca.pem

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

monitor_logs() { # TEXT
	: >monitor.log
	run 1 monitor "${as_promoted[@]}" PCMK_logfile="$PWD/monitor.log"
	cat monitor.log
	grep -qF "the gate of nb keeps its previous TLS credentials: $1" monitor.log
}

{ cat old-ca.pem && head -c 5000000 /dev/zero | tr '\0' '\n'; } >large.pem
{ cat old-ca.pem && head -n 3 new-ca.pem; } >cut.pem
replace large.pem ca.pem
ok "a file that is too large for the gate is reported" monitor_logs "/etc/ovn/ca.pem must be a PEM file of at most 4 MB"
replace cut.pem ca.pem
ok "a file that the gate rejects is reported" monitor_logs "gate/load-tls was refused: cannot use the CA certificate"
replace both.pem ca.pem
is_renewed "the CA file is restored" renewed.pem

openssl req -newkey rsa:2048 -nodes -subj /CN=rsa -keyout rsa.key -out rsa.csr 2>/dev/null
sign_request rsa old-ca rsa.pem
replace rsa.pem ovn.pem
replace rsa.key ovn.key
ok "after a change to an RSA key, the server presents its former certificate" serves renewed.pem
ok "that is reported" monitor_says "another algorithm"
expect 1 demote 0
expect 1 stop 0
expect 1 start 0
expect 1 promote 0
is_renewed "a restart" rsa.pem

expecting="a relay"
databases=$agent agent=${agent%ovndb-servers}ovn-relay
database_config=("${config[@]}")
config+=(OCF_RESOURCE_INSTANCE=nb:0 OCF_RESOURCE_TYPE=ovn-relay OCF_RESKEY_database=OVN_Northbound
	OCF_RESKEY_nb_db="ssl:$vip:6641" OCF_RESKEY_protocol=ssl OCF_RESKEY_port=16641
	OCF_RESKEY_ovn_rundir="$work/relay" OCF_RESKEY_ovn_logdir="$work/relay"
	OCF_RESKEY_privkey="$work/relay.key" OCF_RESKEY_cert="$work/relay.pem" OCF_RESKEY_cacert="$work/both.pem")
noted_in=$work/relay/relay-nb.pid running=0
install -m 644 second.key relay.key
install -m 644 second.pem relay.pem
# A user namespace has no second user.
user=$(chown nobody times 2>/dev/null && echo nobody) || true
config+=(OCF_RESKEY_ovn_user="$user")
expect 1 start 0
ok "a monitor finds no trouble" monitor_says
install -m 600 renewed.pem relay.pem
[[ ! $user ]] || ok "a certificate that the relay cannot read is reported" monitor_says "no matching set of readable"
chmod 644 relay.pem
ok "a monitor finds no trouble with a readable one" monitor_says
ok "[outage] the relay presents the renewed certificate" serves renewed.pem 16641
sign_for second old-ca relay.pem yesterday "1 hour"
ok "a certificate that expires soon is reported" monitor_says "$work/relay.pem is valid only until"
cp server-only.pem relay.pem
ok "the expiry is that of the certificate in use" monitor_says "Z; the new certificate is not loaded"
expect 1 stop 0

expecting="a relay that is no TLS server"
config+=(OCF_RESKEY_protocol=tcp)
install -m 644 second.pem relay.pem
expect 1 start 0
ok "a monitor finds no trouble" monitor_says
sign_for second old-ca relay.pem yesterday "1 year" extendedKeyUsage=clientAuth
ok "a certificate that is only for clients is loaded" monitor_says
expect 1 stop 0
config+=(OCF_RESKEY_protocol=ssl)

expecting="a relay that shares only the server's key"
config+=(OCF_RESKEY_ovn_user= OCF_RESKEY_ovn_rundir=/run/ovn OCF_RESKEY_privkey=/etc/ovn/ovn.key)
noted_in=/run/ovn/relay-nb.pid
cp rsa.pem relay.pem
expect 1 start 0
ok "a monitor finds no trouble" monitor_says
sign_for rsa old-ca /etc/ovn/ovn.pem yesterday "1 year" extendedKeyUsage=serverAuth
sign_request rsa old-ca relay.pem
ok "its renewal waits while the server's would do harm" monitor_says "/etc/ovn/ovn.pem"
ok "[outage] the server keeps its certificate" serves rsa.pem
cp rsa.pem /etc/ovn/ovn.pem
expect 1 stop 0

expecting="a relay that shares the server's certificate, and trusts a further CA"
config+=(OCF_RESKEY_ovn_user= OCF_RESKEY_ovn_rundir=/run/ovn OCF_RESKEY_privkey=/etc/ovn/ovn.key
	OCF_RESKEY_cert=/etc/ovn/ovn.pem)
noted_in=/run/ovn/relay-nb.pid
replace old-ca.pem ca.pem
expect 1 start 0
ok "a monitor finds no trouble" monitor_says
sign_request rsa new-ca /etc/ovn/ovn.pem
ok "a certificate of that CA is held back" monitor_says "a peer with the CA file /etc/ovn/ca.pem rejects"
ok "[outage] the server keeps its certificate" serves rsa.pem
expect 1 stop 0

expecting='' agent=$databases config=("${database_config[@]}")
expect 1 demote 0
expect 1 stop 0

finish
