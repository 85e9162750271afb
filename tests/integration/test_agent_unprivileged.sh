#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# All three agents run their daemons as an unprivileged user, and give that user nothing else.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"
# shellcheck source=tests/lib/certificates.sh
. "$OVNHA_SRCDIR/tests/lib/certificates.sh"
# shellcheck source=tests/lib/damage.sh
. "$OVNHA_SRCDIR/tests/lib/damage.sh"

account=nobody:$(id -gn nobody)
as_user=(OCF_RESKEY_ovn_user=nobody)
nb_file=/var/lib/ovn/ovnnb_db.db
touch "$work/probe"
chown "$account" "$work/probe" 2>/dev/null || skip_all "a user namespace has no second user"

owners() { stat -c %U:%G "$@" | sort -u | paste -sd' '; } # PATH...
access() { stat -Lc '%U:%G %a' "$1"; } # PATH
server_users() { owners "/proc/$(pid_of "$1" nb)" "/proc/$(pid_of "$1" sb)"; } # NODE

other_agent() { # ovn-northd|ovn-relay ACTION CODE [REASON] [NAME=VALUE...]
	local agent=${agent%ovndb-servers}$1
	expect 1 "${@:2}" OCF_RESOURCE_TYPE="$1" OCF_RESOURCE_INSTANCE="$1" \
		OCF_RESKEY_sb_db="ssl:$vip:6642" OCF_RESKEY_privkey="$work/ovn.key" \
		OCF_RESKEY_cert="$work/ovn.pem" OCF_RESKEY_cacert="$work/ovn.pem"
}

compacts() { # NODE: into a new file
	local file before
	file=$(dbdir "$1")/ovnnb_db.db
	before=$(stat -Lc %i "$file")
	ctl "$1" nb ovsdb-server/compact && [[ $(stat -Lc %i "$file") != "$before" ]]
}

make_ca ovn
config+=(OCF_RESKEY_sb_master_protocol=ssl OCF_RESKEY_ovn_sb_db_privkey="$work/ovn.key"
	OCF_RESKEY_ovn_sb_db_cert="$work/ovn.pem" OCF_RESKEY_ovn_sb_db_cacert="$work/ovn.pem")

expecting="the default is root"
expect 1 start 0
expect 1 promote 0
is "the servers run as root" "$(server_users 1)" root:root
nbctl 1 ls-add first
expect 1 stop 0

forget_parameters 1
expecting="a key that only root can read"
unreadable="'$work/ovn.key' cannot be read by user $account"
expect 1 validate-all 4 "^ovn_sb_db_privkey: $unreadable" OCF_CHECK_LEVEL=10 "${as_user[@]}"
# Pacemaker truncates a long exit reason, so nothing follows the next step.
expect 1 start 4 "^ovn_sb_db_privkey: $unreadable: fix its owner or mode$" "${as_user[@]}"
other_agent ovn-relay start 4 "^privkey: $unreadable" "${as_user[@]}"
other_agent ovn-northd start 4 "^privkey: $unreadable" "${as_user[@]}"
chown "$account" "$work/ovn.key"

expecting="a directory with other contents"
expect 1 validate-all 2 "^ovn_logdir: '$work' would give $(state_dir 1) to user $account" \
	OCF_CHECK_LEVEL=10 OCF_RESKEY_ovn_logdir="$work" "${as_user[@]}"
expect 1 validate-all 2 "^ovn_dbdir: '$work/a b' has a space" \
	OCF_CHECK_LEVEL=10 OCF_RESKEY_ovn_dbdir="$work/a b" "${as_user[@]}"
is "nothing has changed its owner" "$(owners /var/lib/ovn /run/ovn $nb_file)" root:root

expecting="from root to the user"
[[ -d /etc/ovn ]] || bail_out "there is no /etc/ovn"
touch /etc/ovn/other.key
expect 1 start 0 OCF_RESKEY_manage_northd=yes "${as_user[@]}"
# ovn-ctl does this when it starts another daemon as root.
chown root: /run/ovn /run/ovn/*.ctl
expect 1 promote 0 OCF_RESKEY_manage_northd=no "${as_user[@]}"
chown "$account" /run/ovn /run/ovn/*.ctl
expect 1 promote 0 OCF_RESKEY_manage_northd=yes "${as_user[@]}"
expect 1 monitor 8 OCF_RESKEY_manage_northd=yes "${as_user[@]}" "${as_promoted[@]}"
is "the servers run as the user" "$(server_users 1)" "$account"
is "northd does" "$(owners "/proc/$(northd_pid 1)")" "$account"
is "the user owns databases and logs" "$(owners /var/lib/ovn{,/*} /var/log/ovn{,/*})" "$account"
is "root keeps /etc/ovn and the agent's state, except for the servers' sockets" \
	"$(find /etc/ovn "$(state_dir 1)" ! -type l ! -user root ! -name '?b-gate' ! -path '*-gate/replicas')" ""
ok "a compaction works" compacts 1
mv /var/log/ovn/ovsdb-server-nb.log{,.1}
ctl 1 nb vlog/reopen
ok_within 30 "log rotation works" test -s /var/log/ovn/ovsdb-server-nb.log

expecting="a new replica"
expect 2 start 0 "${as_user[@]}"
post_promote 2 1
is "its servers run as the user" "$(server_users 2)" "$account"
ok_within 30 "it replicates Northbound" has_switches 2 first
ok_within 30 "it replicates Southbound over TLS" has_datapath 2 first
expect 2 stop 0
expect 1 reload-agent 0

expecting="a relay"
other_agent ovn-relay start 0
is "it runs as root by default" "$(owners "/proc/$(</run/ovn/relay-ovn-relay.pid)")" root:root
other_agent ovn-relay stop 0
other_agent ovn-relay start 0 OCF_RESKEY_protocol=tcp "${as_user[@]}"
is "it runs as the user" "$(owners "/proc/$(</run/ovn/relay-ovn-relay.pid)")" "$account"
ok "[outage] it serves" ovn-sbctl --timeout=30 --no-leader-only --db=tcp:127.0.0.1:16642 list SB_Global
other_agent ovn-relay monitor 0 OCF_RESKEY_protocol=tcp "${as_user[@]}"
other_agent ovn-relay stop 0 "${as_user[@]}"
other_agent ovn-relay start 0 OCF_RESKEY_ovn_{run,log}dir="$work/new/relay" "${as_user[@]}"
other_agent ovn-relay stop 0 OCF_RESKEY_ovn_{run,log}dir="$work/new/relay"

expecting="northd alone, without the parameter"
other_agent ovn-northd stop 0
other_agent ovn-northd start 0
other_agent ovn-northd monitor 0
is "it keeps the owner of the servers' files" \
	"$(owners "/proc/$(northd_pid 1)" /run/ovn{,/ovnnb_db.pid} /var/log/ovn)" "$account"
other_agent ovn-northd stop 0

expecting="the databases, without the parameter"
expect 1 stop 0
cp $nb_file $nb_file.copy
mv $nb_file.copy $nb_file
expect 1 start 0
is "the owner is kept, even after root has replaced a file" "$(server_users 1) $(owners $nb_file)" \
	"$account $account"
expect 1 stop 0
chown root: /var/lib/ovn
expect 1 start 0
is "the owner of the files is kept in a directory of root's" "$(server_users 1)" "$account"
expect 1 stop 0

expecting="an incomplete last record"
printf 'OVSDB JSON 500 %040d\n{"Logical_Switch"' 0 >>$nb_file
expect 1 start 0
ok "the rows are there" has_switches 1 first
expect 1 stop 0

expecting="a schema conversion behind a symbolic link"
sed -e '/"cksum"/d' -e 's/"version": "[0-9.]*"/"version": "99.0.0"/' /usr/share/ovn/ovn-nb.ovsschema \
	>"$work/later.ovsschema"
printf '#!/bin/sh\nexec %s --db-nb-schema=%s "$@"\n' "$ovn_ctl" "$work/later.ovsschema" >"$work/later"
chmod 755 "$work/later"
mkdir "$work/disk"
mv $nb_file "$work/disk/nb.db"
ln -s "$work/disk/nb.db" $nb_file
expect 1 start 1 "user $account must own $work/disk/ " OCF_RESKEY_ovn_ctl="$work/later"
expect 1 stop 0
chown "$account" "$work/disk"
chmod 660 $nb_file
expect 1 start 0 OCF_RESKEY_ovn_ctl="$work/later"
is "the converted file keeps its owner and mode" "$(access $nb_file)" "$account 660"
is "the rows are converted" \
	"$(ovsdb-client get-schema-version "$(socket 1 nb)" OVN_Northbound) $(switches 1)" "99.0.0 first"
ok "the former file is kept" ls "$(state_dir 1)"/ovndb/aside/nb-before-conversion-*.db
ok "a compaction works" compacts 1
expect 1 stop 0
rm "$work/disk/nb.db"
expect 1 start 0
is "a missing target is created for the user" "$(owners "$work/disk/nb.db")" "$account"
expect 1 stop 0

expecting="a fatal last record behind a symbolic link"
while read -r transaction; do
	(ulimit -c 0 && ovsdb-tool transact $nb_file "$transaction" || exit) &>/dev/null || true
done < <(fatal_transactions fatal)
chmod 660 $nb_file
expect 1 start 0
ok "[outage] the records before it are served" \
	answers "*fatal*" ovsdb-client dump "$(socket 1 nb)" OVN_Northbound Logical_Switch name
is "the repaired file keeps its owner and mode" "$(access "$work/disk/nb.db")" "$account 660"
expect 1 stop 0

# No hard link reaches another file system, so a copy is put back.
expecting="a failed conversion behind a symbolic link"
sed '/^ *"Logical_Switch": {/,/"name"/s/"name": {"type": "string"/"name": {"type": {"key": {"type": "string", "maxLength": 3}}/' \
	-i "$work/later.ovsschema"
forget_parameters 1
chmod 660 $nb_file
expect 1 start 1 "cannot be converted" OCF_RESKEY_ovn_ctl="$work/later"
is "the original file keeps its owner and mode" "$(access $nb_file)" "$account 660"
expect 1 stop 0
rm $nb_file

# --- symbolic links to a file of root's -----------------------------------------------------

ovsdb-tool create "$work/roots.db" /usr/share/ovn/ovn-nb.ovsschema
chmod 644 "$work/roots.db"
roots_file() { stat -c '%U %a %h %s' "$work/roots.db"; }
unchanged=$(roots_file)

link_is_refused() { # LINK REASON COMMAND...
	local expecting="a link at ${1##*/}"
	ln -sf "$work/roots.db" "$1"
	"${@:3}" start 1 "$2" "${as_user[@]}"
	"${@:3}" stop 0
	is "its target is unchanged" "$(roots_file)" "$unchanged"
	rm -f "$1"
}

link_is_refused $nb_file "must own $work/" expect 1
for link in $nb_file.{ovnha-before,backup7.0.0-1} /var/lib/ovn/.ovnnb_db.db.~lock~ \
	/var/log/ovn/ovsdb-server-nb.log; do
	link_is_refused "$link" "$link is a symbolic link" expect 1
done
link_is_refused /var/log/ovn/ovn-northd.log "is a symbolic link" other_agent ovn-northd
link_is_refused /var/log/ovn/relay-ovn-relay.log "is a symbolic link" other_agent ovn-relay
ln -sf "$work/roots.db" /run/ovn/relay-ovn-relay.listener
other_agent ovn-relay start 0 "is unreachable at ssl:.*the certificates" "${as_user[@]}"
other_agent ovn-relay stop 0
is "a link in place of the relay's listener database is replaced, not followed" "$(roots_file)" "$unchanged"

expecting="interconnection"
ic=(OCF_RESOURCE_INSTANCE=ic OCF_RESKEY_databases="ic-nb ic-sb")
if command -v ovn-ic-nbctl >/dev/null; then
	expect 1 start 0 "${ic[@]}"
	is "it starts as a replica, and as the user" \
		"$(state 1 _ic_nb) $(owners "/proc/$(pid_of 1 _ic_nb)")" "backup $account"
	expect 1 stop 0 "${ic[@]}"
fi

expecting="back to root"
expect 1 start 0 OCF_RESKEY_ovn_user=root
is "the servers run as root" "$(server_users 1) $(owners /var/lib/ovn)" "root:root root:root"
expect 1 stop 0

# The RPM packages name the user of OVN's units.  The overlay exists only in this test's namespace.
mkdir -p "$work/etc/sysconfig"
printf '#OVN_USER_ID="daemon"\nOVN_USER_ID="%s"\n' "$account" >"$work/etc/sysconfig/ovn"
mount -t overlay overlay -o "lowerdir=$work/etc:/etc" /etc
expecting="a packaged user, and databases of root"
expect 1 start 0
is "the servers still run as root" "$(server_users 1)" root:root
expect 1 stop 0
expecting="a packaged user on a new node"
rm -f /var/lib/ovn/*.db "$(state_dir 1)/ovndb/files.json"
expect 1 start 0
is "the servers run as that user" "$(server_users 1) $(owners /run/ovn)" "$account $account"
expect 1 stop 0
is "nothing runs" "$(processes)" ""
finish
