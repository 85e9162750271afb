#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A daemon that exits during its start fails the operation with its own error, not with a timeout.

# shellcheck disable=SC2317 # the agents are called by fails_without

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

config+=(OCF_RESKEY_manage_northd=no)

northd() { # ACTION CODE [REASON]
	local agent=${agent%ovndb-servers}ovn-northd
	expect 1 "$@" OCF_RESOURCE_TYPE=ovn-northd OCF_RESOURCE_INSTANCE=ovn-northd OCF_RESKEY_master_ip=
}

relay() { # ACTION CODE [REASON]
	local agent=${agent%ovndb-servers}ovn-relay
	expect 1 "$@" OCF_RESOURCE_TYPE=ovn-relay OCF_RESOURCE_INSTANCE=sb:0 OCF_RESKEY_sb_db="tcp:$vip:6642"
}

databases() { # ACTION CODE [REASON]
	expect 1 "$@"
}

# A directory takes the place of a file that the daemon needs.
fails_without() { # databases|northd|relay FILE REASON
	expecting="$1 without $2"
	rm -f "$2"
	mkdir -p "$2"
	"$1" start 1 "$3"
	rmdir "$2"
	"$1" stop 0
	is "$expecting: no process is left" "$(processes)" ""
}

for db in nb sb; do
	fails_without databases "/var/log/ovn/ovsdb-server-$db.log" \
		"ovsdb-server exited during its start: .*ovsdb-server-$db.log"
done
fails_without databases /run/ovn/ovnsb_db.pid.tmp "ovsdb-server exited during its start: .*ovnsb_db.pid"
fails_without northd /var/log/ovn/ovn-northd.log "ovn-northd exited during its start: .*ovn-northd.log"
fails_without northd /run/ovn/ovn-northd.pid.tmp "ovn-northd exited during its start: .*ovn-northd.pid"
fails_without relay /run/ovn/relay-sb.pid.tmp "ovsdb-server exited during its start: .*relay-sb.pid"

# An imitation of selinuxfs.  Like a policy that lacks a type, oom_score_adj answers a context with
# EINVAL.
mount -t tmpfs tmpfs /sys/fs
mkdir /sys/fs/selinux
ln -s /proc/self/oom_score_adj /sys/fs/selinux/context
diag "SELinux is permissive, without the module"
printf 0 >/sys/fs/selinux/enforce
fails_without relay /run/ovn/relay-sb.pid.tmp "^[^(]*ovsdb-server exited"

diag "SELinux is enforcing, without the module"
printf 1 >/sys/fs/selinux/enforce
fails_without databases /run/ovn/ovnsb_db.pid.tmp "SELinux .*install ovnha-selinux.*ovnsb_db.pid"
fails_without databases /var/log/ovn/ovsdb-server-nb.log "SELinux .*install ovnha-selinux.*nb.log"
fails_without relay /run/ovn/relay-sb.pid.tmp "SELinux .*install ovnha-selinux.*relay-sb.pid"
fails_without northd /run/ovn/ovn-northd.pid.tmp "^[^(]*ovn-northd exited"

diag "SELinux is enforcing, with the module"
ln -sf /dev/null /sys/fs/selinux/context
fails_without relay /run/ovn/relay-sb.pid.tmp "^[^(]*ovsdb-server exited"
umount /sys/fs

expecting="after the repair"
databases start 0
databases stop 0
finish
