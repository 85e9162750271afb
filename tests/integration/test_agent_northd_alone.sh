#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# ocf:ovnha:ovn-northd beside real servers that do not run one themselves.

# shellcheck disable=SC2317 # questions are called by ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"
# shellcheck source=tests/lib/certificates.sh
. "$OVNHA_SRCDIR/tests/lib/certificates.sh"

config+=(OCF_RESKEY_manage_northd=no)

northd() { # ACTION CODE [REASON] [NAME=VALUE...]
	local agent=${agent%ovndb-servers}ovn-northd
	expect 1 "$@" OCF_RESOURCE_TYPE=ovn-northd OCF_RESOURCE_INSTANCE=ovn-northd OCF_RESKEY_master_ip=
}

expecting="the databases"
expect 1 start 0
expect 1 promote 0
is "have no northd" "$(processes)" "ovsdb-server ovsdb-server"

expecting="northd alone"
northd monitor 7
northd start 0
northd start 0
northd monitor 0
nbctl 1 ls-add alone
ok_within 30 "it computes" has_datapath 1 alone
northd=$(northd_pid 1)
kill -9 "$northd"
wait_for 30 gone "$northd" || bail_out "pid $northd outlives SIGKILL"
northd monitor 7
northd start 0
ovn-appctl -t "$(rundir 1)/ovn-northd.$(northd_pid 1).ctl" pause
ok_within 30 "it is paused" answers "Status: paused" northd_status 1
northd monitor 1 "^ovn-northd is paused: run ovn-appctl"

expecting="one that hangs"
northd=$(northd_pid 1)
kill -STOP "$northd"
northd monitor 1 "^ovn-northd is hung: it does not respond and uses no CPU" OCF_RESKEY_CRM_meta_timeout=4000
northd stop 0
ok "it is gone" gone "$northd"
northd stop 0
northd monitor 7

expecting="parameters"
northd start 0 OCF_RESKEY_nb_db="$(socket 1 nb)" OCF_RESKEY_sb_db="tcp:$vip:6642" \
	OCF_RESKEY_northd_threads=2
ok "it is told where the databases are" \
	grep -q -- "--n-threads=2.*--ovnsb-db=tcp:$vip:6642" <(tr '\0' ' ' <"/proc/$(northd_pid 1)/cmdline")
northd stop 0
forget_parameters 1
northd start 6 "northd_threads: 'many'" OCF_RESKEY_northd_threads=many
northd stop 0 OCF_RESKEY_northd_threads=many

northd validate-all 6 "^nb_db: 'tcp:$vip:6641 --dry-run'" OCF_RESKEY_nb_db="tcp:$vip:6641 --dry-run"
northd validate-all 6 "^ovn_rundir: '/a,b' has a comma" OCF_RESKEY_ovn_rundir=/a,b OCF_RESKEY_nb_db=
northd validate-all 0 OCF_RESKEY_ovn_logdir="/a b"
northd validate-all 6 "^cert is not set" OCF_RESKEY_{privkey,cacert}=/a.pem
northd validate-all 6 "^privkey: '/a b.pem' has a space" OCF_RESKEY_{privkey,cert,cacert}="/a b.pem"
northd start 2 "^privkey: '/a.pem' cannot be read" OCF_RESKEY_{privkey,cert,cacert}=/a.pem

expecting="TLS"
make_ca ovn
make_ca other
expect 1 stop 0
for db in nb sb; do
	config+=("OCF_RESKEY_${db}_master_protocol=ssl" "OCF_RESKEY_ovn_${db}_db_privkey=$work/ovn.key"
		"OCF_RESKEY_ovn_${db}_db_"{cert,cacert}"=$work/ovn.pem")
done
config+=(OCF_RESKEY_nb_db="ssl:$vip:6641" OCF_RESKEY_sb_db="ssl:$vip:6642")
tls=(OCF_RESKEY_privkey="$work/ovn.key" "OCF_RESKEY_"{cert,cacert}"=$work/ovn.pem")
expect 1 start 0
expect 1 promote 0

monitor_is() { # CODE
	local agent=${agent%ovndb-servers}ovn-northd code
	run 1 monitor OCF_RESOURCE_INSTANCE=ovn-northd "${tls[@]}"
	((code == $1))
}

northd start 0 "${tls[@]}"
northd monitor 0 "${tls[@]}"
nbctl 1 ls-add secret
ok_within 30 "it computes" has_datapath 1 secret

expecting="the servers are down"
northd=$(northd_pid 1)
expect 1 demote 0
ok_within 30 "it notices" monitor_is 190
northd monitor 190 "^not connected to nb_db ssl:$vip:6641: Connection refused" "${tls[@]}"
expect 1 promote 0
ok_within 30 "it recovers with the servers" monitor_is 0
is "without a restart" "$(northd_pid 1)" "$northd"
northd stop 0

expecting="a renewed certificate for the same key"
make_certificate northd other
tls=(OCF_RESKEY_privkey="$work/northd.key" OCF_RESKEY_cert="$work/northd.pem" OCF_RESKEY_cacert="$work/ovn.pem")
northd start 0 "may not trust" "${tls[@]}"
ok_within 30 "the servers reject the first one" monitor_is 190
nbctl 1 ls-add renewed
sign_request northd ovn northd.pem
ok_within 60 "a monitor makes it load the second one" monitor_is 0
ok_within 30 "it computes" has_datapath 1 renewed
northd stop 0
tls=(OCF_RESKEY_privkey="$work/ovn.key" "OCF_RESKEY_"{cert,cacert}"=$work/ovn.pem")

is_degraded() { # DESCRIPTION REASON NAME=VALUE...
	local expecting=$1
	northd start 0 "${@:2}"
	northd monitor 190 "${@:2}"
	northd stop 0
}

is_degraded "no certificate" "nb_db ssl:$vip:6641: no certificate for TLS: set the parameters privkey, cert and cacert"
is_degraded "the wrong CA" "nb_db .*: certificate verify failed" "${tls[@]}" \
	OCF_RESKEY_cacert="$work/other.pem"
is_degraded "a certificate that the server does not trust" \
	"nb_db .*may not trust the certificate in parameter 'cert'" "${tls[@]}" \
	OCF_RESKEY_privkey="$work/other.key" OCF_RESKEY_cert="$work/other.pem"
is_degraded "only Southbound is missing" "sb_db unix:$work/none: No such file" "${tls[@]}" \
	OCF_RESKEY_sb_db="unix:$work/none"

expecting="no such action"
northd promote 3
northd meta-data 0
if command -v xmllint >/dev/null; then ok "what it says of itself is XML" xmllint --noout "$work/out"; fi
expect 1 stop 0
is "nothing runs" "$(processes)" ""
finish
