#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# An instance that has run before keeps the last valid value of a parameter.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

mkdir -p "$work/bin"
cat >"$work/bin/attrd_updater" <<END
#!/bin/sh
[ "\$2" != ovnha-ovndb-rejected ] || printf %s "\$4" >$work/reported
END
chmod +x "$work/bin/attrd_updater"
host_path=$work/bin:$host_path

probe_interval() {
	nbctl 1 --bare --columns=inactivity_probe list Connection
}

good=(OCF_RESKEY_inactive_probe_interval=7000 OCF_RESKEY_nb_master_port=7641)
expect 1 start 0 "${good[@]}"
expect 1 promote 0 "${good[@]}"
ok "valid values are not reported" test ! -e "$work/reported"
ports=$(listening)

expecting="a typo"
typo=("${good[@]}" OCF_RESKEY_inactive_probe_interval=60)
expect 1 reload-agent 0 "${typo[@]}"
expect 1 monitor 8 "${as_promoted[@]}" "${typo[@]}"
is "the last valid value is in use, not the default" "$(probe_interval)" 7000
is "the attribute has both values" "$(<"$work/reported")" "inactive_probe_interval='60' (in use: '7000')"
expect 1 reload-agent 0 "${good[@]}" OCF_RESKEY_inactive_probe_interval=60µs
is "it is in ASCII, as attrd_updater requires" "$(<"$work/reported")" "inactive_probe_interval='60??s' (in use: '7000')"
expect 1 validate-all 6 "^inactive_probe_interval: '60'" "${typo[@]}"
expect 1 demote 0 "${typo[@]}"
expect 1 stop 0 "${typo[@]}"

for wrong in nb_master_port=76410 nb_master_port=6642 master_ip= ovn_ctl=/nonexistent \
	ovn_dbdir=/var/lib/ovnn "ovn_dbdir=$work/bin" ovn_user=nobody-here server_args=--no-such-option \
	"ovn_logdir=$work/ovn logs" "ovn_logdir=$work/b*" ovn_ctl=/bin/false ovn_ctl=/bin/true; do
	expecting=$wrong
	typo=("${good[@]}" "OCF_RESKEY_$wrong" OCF_RESKEY_inactive_probe_interval=8000)
	failure='^$'
	[[ $wrong != ovn_ctl=/bin/* ]] || failure="failed with exit code|exited during its start"
	expect 1 start 0 "$failure" "${typo[@]}"
	expect 1 promote 0 "${typo[@]}"
	expect 1 monitor 8 "${as_promoted[@]}" "${typo[@]}"
	is "$wrong: the listeners are the same" "$(listening)" "$ports"
	is "$wrong: the valid change is in force" "$(probe_interval)" 8000
	ok "$wrong: it is reported" grep -qF "${wrong%%=*}='${wrong#*=}' (in use: '" "$work/reported"
	expect 1 demote 0 "${typo[@]}"
	expect 1 stop 0 "${typo[@]}"
	is "$wrong: nothing runs" "$(processes)" ""
done

expecting="a port that is in use"
ovsdb-tool create "$work/else.db" /usr/share/ovn/ovn-nb.ovsschema
ovsdb-server --detach --no-chdir --pidfile="$work/else.pid" --unixctl="$work/else.ctl" -vconsole:off \
	--remote=ptcp:7000 "$work/else.db"
typo=("${good[@]}" OCF_RESKEY_nb_master_port=7000)
expect 1 start 0 "${typo[@]}"
expect 1 promote 0 "${typo[@]}"
expect 1 reload-agent 0 "${typo[@]}" OCF_RESKEY_max_lag=9s
is "the port stays rejected after a reload" "$(<"$work/reported")" "nb_master_port='7000' (in use: '7641')"

expecting="a value that is invalid only beside another one"
typo=("${good[@]}" OCF_RESKEY_nb_master_port=6642)
expect 1 reload-agent 0 "${typo[@]}" OCF_RESKEY_sb_master_port=7000
ok "both are rejected" grep -q "^nb_master_port=.*, sb_master_port=" "$work/reported"
expect 1 reload-agent 0 "${typo[@]}" OCF_RESKEY_sb_master_port=7001
is "correcting the other one is enough" "$(<"$work/reported")" none
expect 1 stop 0 "${typo[@]}"
kill "$(<"$work/else.pid")"

expecting="a script that cannot start the servers, set by a reload"
typo=("${good[@]}" OCF_RESKEY_ovn_ctl=/bin/false)
expect 1 start 0 "${good[@]}"
expect 1 reload-agent 0 "${typo[@]}"
expect 1 monitor 0 "${typo[@]}"
expect 1 stop 0 "${typo[@]}"
expect 1 start 0 "^/bin/false failed" "${typo[@]}"
ok "the script is reported" grep -q "^ovn_ctl='/bin/false' (in use: " "$work/reported"
expect 1 stop 0 "${typo[@]}"

expecting="TLS without a certificate is not replaced by TCP"
expect 1 start 2 "^ovn_nb_db_privkey: " "${good[@]}" OCF_RESKEY_nb_master_protocol=ssl

expecting="a misspelled protection, in a restart"
typo=("${good[@]}" OCF_RESKEY_inactive_probe_interval=8000 OCF_RESKEY_sb_master_protocol=sll)
expect 1 start 0 "${typo[@]}"
expect 1 stop 0 "${typo[@]}"
rm "$(state_dir 1)/ovndb/stopped"
expecting="the same value after a reboot"
expect 1 start 0 "${typo[@]}"
expect 1 stop 0 "${typo[@]}"
touch -d '1 hour ago' "$(state_dir 1)/ovndb/stopped"
expecting="a protection that was changed while the instance was stopped"
expect 1 start 6 "^nb_master_protocol: 'sll'" "${good[@]}" OCF_RESKEY_nb_master_protocol=sll

expecting="corrected"
expect 1 start 0 "${good[@]}"
is "the report is withdrawn" "$(<"$work/reported")" none
expect 1 stop 0 "${good[@]}"

finish
