#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Log levels, TLS settings and extra arguments reach the daemons of all three agents, and invalid
# values are refused.

# shellcheck disable=SC2317 # questions are called by ok and ok_within
# shellcheck disable=SC2016 # shell syntax is test data

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"
# shellcheck source=tests/lib/certificates.sh
. "$OVNHA_SRCDIR/tests/lib/certificates.sh"

other_agent() { # ovn-northd|ovn-relay ACTION CODE [REASON] [NAME=VALUE...]
	local agent=${agent%ovndb-servers}$1
	expect 1 "${@:2}" OCF_RESOURCE_TYPE="$1" OCF_RESOURCE_INSTANCE="$1" \
		OCF_RESKEY_protocol=ssl OCF_RESKEY_sb_db="ssl:$vip:6642" OCF_RESKEY_privkey="$work/ovn.key" \
		OCF_RESKEY_cert="$work/ovn.pem" OCF_RESKEY_cacert="$work/ovn.pem"
}

file_level() { # CONTROL-SOCKET MODULE
	ovs-appctl --timeout=30 --target="$1" vlog/list | awk -v module="$2" '$1 == module { print $4 }'
}

northd_control() { echo "/run/ovn/ovn-northd.$(northd_pid 1).ctl"; }

has_argument() { grep -qzxF -- "$2" "/proc/$1/cmdline"; } # PID ARGUMENT

handshake() { # PORT OPTION...: prints the cipher
	openssl s_client -connect "$vip:$1" -key ovn.key -cert ovn.pem "${@:2}" </dev/null 2>/dev/null |
		sed -n 's/^New, .*Cipher is //p'
}

restricts_tls() { # NAME PORT
	is "$1 uses the configured cipher" "$(handshake "$2")" "$cipher"
	is "$1 refuses another one" "$(handshake "$2" -tls1_2 -cipher ECDHE-ECDSA-AES256-GCM-SHA384)" "(NONE)"
	is "$1 refuses another protocol" "$(handshake "$2" -tls1_3)" "(NONE)"
}

make_ca ovn

# --- invalid values -------------------------------------------------------------------------

invalid() { # CODE NAME VALUE REASON: on every agent that has the parameter
	local setting=("OCF_RESKEY_$2=$3" OCF_RESKEY_manage_northd=yes)
	local reason_has="^$2: '.*'.*$4" expecting="$2=$3"
	(($1 == 6)) || setting+=(OCF_CHECK_LEVEL=10)
	expect 1 validate-all "$1" "$reason_has" "${setting[@]}"
	ok "... and names the value" grep -qF -- "'$3'" <<<"$reason"
	[[ $2 == server_* ]] || other_agent ovn-northd validate-all "$1" "$reason_has" "${setting[@]}"
	[[ $2 == northd_* ]] || other_agent ovn-relay validate-all "$1" "$reason_has" "${setting[@]}"
}

invalid 6 ovn_user 'root;id' "not a valid account name"
invalid 6 server_log_levels file:loud "invalid log level"
invalid 6 northd_log_levels 'file:dbg --dry-run' "invalid log level"
invalid 6 ssl_protocols SSLv3 "unknown TLS version"
invalid 6 ssl_ciphers 'HIGH --remote=ptcp:1' "has a character"
invalid 6 server_args --rem=ptcp:6640 "has --remote, .*the agent controls the listeners"
invalid 6 northd_args '--syslog-method=$(id)' "has a character"

# What only this node's accounts and programs can tell.
invalid 2 ovn_user no-such-user "no such user"
invalid 2 ovn_user root:no-such-group "no such group"
invalid 2 server_log_levels no_such_module:dbg "no_such_module"
invalid 2 northd_log_levels no_such_module:dbg "no_such_module"
invalid 2 ssl_ciphers NO-SUCH-CIPHER "(no cipher match|ignores it)"
invalid 2 ssl_ciphersuites NO_SUCH_SUITE "not supported on this node"
invalid 2 server_args --no-such-option "unrecognized option"
invalid 2 northd_args --no-such-option "unrecognized option"
expecting="an invalid value"
expect 1 start 2 "^ssl_ciphers: " OCF_RESKEY_ssl_ciphers=NO-SUCH-CIPHER
expect 1 start 6 "^server_args: " OCF_RESKEY_server_args=--active
is "nothing was started" "$(processes)" ""

# Open vSwitch 3.1 only logs that it does not know TLSv1.3, and allows its defaults.
if ! ovsdb-server --help | grep -q ciphersuites; then
	invalid 2 ssl_protocols TLSv1.3 "(protocol not recognized|ignores it)"
fi

# Open vSwitch 3.6 has removed two versions.  The node starts with the remaining one.
expecting="obsolete TLS versions"
expect 1 start 0 OCF_RESKEY_ssl_protocols=TLSv1,TLSv1.1,TLSv1.2
protocols=TLSv1,TLSv1.1,TLSv1.2
if ovsdb-client --ssl-protocols=TLSv1 --version 2>&1 | grep -q '|ERR|'; then protocols=TLSv1.2; fi
ok "the server allows $protocols" grep -qzx -- "--ssl-protocols=$protocols" "/proc/$(<"$(pidfile 1 nb)")/cmdline"
expect 1 stop 0

# --- valid values ---------------------------------------------------------------------------

cipher=ECDHE-ECDSA-AES128-GCM-SHA256
config+=(OCF_RESKEY_sb_master_protocol=ssl OCF_RESKEY_ovn_sb_db_privkey="$work/ovn.key"
	OCF_RESKEY_ovn_sb_db_cert="$work/ovn.pem" OCF_RESKEY_ovn_sb_db_cacert="$work/ovn.pem"
	OCF_RESKEY_ssl_protocols=TLSv1.2 OCF_RESKEY_ssl_ciphers="$cipher:!aNULL"
	OCF_RESKEY_server_log_levels="file:off -vreconnect:file:dbg"
	OCF_RESKEY_server_args="--syslog-method=null --disable-file-column-diff"
	OCF_RESKEY_northd_log_levels=reconnect:file:dbg OCF_RESKEY_northd_args=--syslog-method=null)

expecting="the databases"
expect 1 validate-all 0 OCF_CHECK_LEVEL=10 OCF_RESKEY_manage_northd=yes
expect 1 start 0 OCF_RESKEY_manage_northd=yes
expect 1 promote 0 OCF_RESKEY_manage_northd=yes
for db in nb sb; do
	is "$db has its log levels" \
		"$(file_level "$(control 1 $db)" reconnect) $(file_level "$(control 1 $db)" jsonrpc)" "DBG OFF"
	is "$db still logs damaged records" "$(file_level "$(control 1 $db)" ovsdb_server)" ERR
	is "$db still logs consistency violations" "$(file_level "$(control 1 $db)" ovsdb_error)" ERR
	ok "$db has its arguments" has_argument "$(pid_of 1 $db)" --disable-file-column-diff
done
restricts_tls sb 6642
is "northd has its log levels" "$(file_level "$(northd_control)" reconnect)" DBG
ok "northd has its arguments" has_argument "$(northd_pid 1)" --syslog-method=null
expect 2 start 0
post_promote 2 1
nbctl 1 ls-add replicated
ok_within 30 "northd works, and a replica follows over TLS" has_datapath 2 replicated
expect 2 stop 0
expect 1 reload-agent 0

expecting="a relay"
other_agent ovn-relay start 0
restricts_tls "the relay" 16642
is "it has its log levels" "$(file_level /run/ovn/relay-ovn-relay.ctl reconnect)" DBG
ok "it has its arguments" has_argument "$(</run/ovn/relay-ovn-relay.pid)" --syslog-method=null
other_agent ovn-relay stop 0 OCF_RESKEY_server_args=--active

expecting="northd alone"
other_agent ovn-northd stop 0
arguments=(--syslog-method=null)
if ovn-northd --ssl-protocols=invalid --version 2>&1 | grep -q 'not recognized'; then
	arguments+=(--ssl-protocols=TLSv1.2 "--ssl-ciphers=$cipher:!aNULL")
else
	other_agent ovn-northd start 2 "^ssl_protocols: 'TLSv1.2' .*ovn-northd ignores it"
	config+=(OCF_RESKEY_ssl_protocols= OCF_RESKEY_ssl_ciphers=)
fi
other_agent ovn-northd start 0
is "it has its log levels" "$(file_level "$(northd_control)" reconnect)" DBG
for argument in "${arguments[@]}"; do
	ok "it has $argument" has_argument "$(northd_pid 1)" "$argument"
done
other_agent ovn-northd stop 0
other_agent ovn-northd start 0 OCF_RESKEY_northd_{args,log_levels}= OCF_RESKEY_ssl_{protocols,ciphers}=
refused "options that were removed are gone" has_argument "$(northd_pid 1)" --syslog-method=null
other_agent ovn-northd stop 0

expecting="an invalid value does not prevent a stop"
expect 1 stop 0 OCF_RESKEY_server_args=--active OCF_RESKEY_ovn_user=no-such-user
is "nothing runs" "$(processes)" ""
finish
