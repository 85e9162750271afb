#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# `ovnha restart --set` refuses invalid values before it changes anything, and recognizes an unfinished
# change.  Pacemaker's tools are replaced by recorded output, in which node3 is active.

# shellcheck disable=SC2317 # questions are called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

work=$(mktemp -d)
on_exit rm -rf "$work"
data=$OVNHA_SRCDIR/tests/data/pacemaker
real_cibadmin=$(PATH=$PATH:/usr/sbin:/sbin command -v cibadmin) || skip_all "Pacemaker is not installed"
mkdir "$work/bin" "$work/state"
export LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/state PATH=$work/bin:$PATH:/usr/sbin:/sbin

# A banned instance is stopped.  No role moves.  The script "meanwhile" runs while node2 is stopped.
cat >"$work/bin/crm_mon" <<END
#!/bin/sh
node=\$(sed -n '/"ovnha-restart-ovndb-clone-node"/s/.*value="\([^"]*\)".*/\1/p' "$work/cib")
[ "\$node" != node2 ] || [ ! -e "$work/meanwhile" ] || sh "$work/meanwhile"
sed "/<resource id=.ovndb. /{N;N;/<node name=.\${node:-none}. /d}" "$work/mon"
END
cp "$data/plain.crm_mon.xml" "$work/mon"
printf '#!/bin/sh\necho "%s"\n' "<pacemaker-result><crmd state='S_IDLE'/></pacemaker-result>" >"$work/bin/crmadmin"
# The scripts "before-patch" and "before-create" run once, immediately before that command.
cat >"$work/bin/cibadmin" <<END
#!/bin/sh
! mv "$work/before\${1#-}" "$work/ran" 2>/dev/null || sh "$work/ran"
[ "\$1" != --create ] || printf %s "\$5" >"$work/created"
CIB_file="$work/cib" exec "$real_cibadmin" "\$@"
END
chmod +x "$work/bin"/*

use_sets() { # XML: further sets of the primitive
	sed "0,/<\/instance_attributes>/s||&${1//$'\n'/}|" "$data/plain.cib.xml" >"$work/cib"
}

says() { # CODE TEXT ARGUMENT...
	local text code=0
	text=$(timeout 120 "$OVNHA_BUILDDIR/cli/ovnha" "${@:3}" </dev/null 2>&1) || code=$?
	[[ $code == "$1" && $text == *"$2"* ]] || { echo "$code: $text"; return 1; }
}

refuses() { # TEXT VALUE...
	local value options=()
	for value in "${@:2}"; do options+=(--set "$value"); done
	ok "${*:2} is refused" says 2 "$1" restart --yes "${options[@]}"
}

use_sets ""
refuses "expected NAME=VALUE" ovn_user
refuses "expected NAME=VALUE" =1
refuses "unknown parameter 'ovn_usr'" ovn_usr=root
refuses "server_log_levels: 'file:loud'" server_log_levels=file:loud
refuses "ovn_logdir: '/srv/ovn logs' has a space" "ovn_logdir=/srv/ovn logs"
refuses "'ovn_dbdir=/a?' has a control character" $'ovn_dbdir=/a\001'
refuses "requires TLS" sb_rbac_role=ovn-controller
refuses "give only one of them" max_lag=1s max_lag=2s
for name in databases guard sb_master_protocol; do
	refuses "$name cannot differ between nodes: run 'pcs resource update ovndb $name=VALUE', which restarts" $name=
done
for name in master_ip nb_master_port sb_replication_port node_addresses; do
	refuses "$name cannot differ between nodes: run 'pcs resource update ovndb $name=VALUE', which needs no" $name=
done
ok "nothing was changed" cmp "$work/cib" "$data/plain.cib.xml"
ok "a dry run lists the order" says 0 "node1, node2, node3 (after a switchover)" restart --dry-run --set max_lag=1s
ok "the mode can change in turn" says 0 "node3 (after a switchover)" restart --dry-run --set synchronous=
ok "a value in force needs no restart" says 0 "every instance already has the values" restart --set max_lag=

# What Pacemaker's scheduler passes to the start on each node.
values() { # NAME
	local node
	crm_simulate --xml-file "$work/cib" --quorum true --node-up node1 --node-up node2 --node-up node3 \
		--simulate --save-graph "$work/graph" >/dev/null
	for node in node1 node2 node3; do
		echo "[$(xmllint --xpath "string(//action_set/rsc_op[@operation='start' and @on_node='$node' and
			primitive/@id='ovndb']/attributes/@$1)" "$work/graph")]"
	done | xargs
}

# This ID keeps the switchover from creating its constraint.
cibadmin --create --scope constraints --xml-text '<rsc_ticket id="ovnha-move-ovndb-clone" rsc="vip" ticket="t"/>'
ok "a change ends at the active node" says 2 "--set manage_northd= --set server_log_levels='file:warn dbg'" \
	restart --set manage_northd= --set "server_log_levels=file:warn dbg"
move=$(<"$work/created")
is "the replicas have the new values, and the active node the former ones" \
	"$(values server_log_levels) $(values manage_northd)" "[file:warn dbg] [file:warn dbg] [] [] [] [yes]"
back="restart --set manage_northd=yes --set server_log_levels="
ok "the status has the former values" grep -E "to go back: ovnha $back$" <("$OVNHA_BUILDDIR/cli/ovnha" status --all)
ok "... and so has the output of the command" says 2 "to go back, run: ovnha $back" restart
# shellcheck disable=SC2086 # several words
ok "it is taken back" says 0 "all instances run with the new values" $back
is "the values are as before" "$(values server_log_levels) $(values manage_northd)" "[] [] [] [yes] [yes] [yes]"
ok "nothing temporary is left" not grep -E 'ovnha-(set|restart)-' "$work/cib"

# What Pacemaker does with that switchover's constraint, whose target is node1.
schedule() { # NODE=SCORE...: the nodes that run an instance; node1 is online in any case
	local pair options=()
	for pair; do options+=(--node-up "${pair%=*}"); done
	crm_simulate --xml-file "$data/plain.cib.xml" --quorum true "${options[@]}" -S -O "$work/state.xml" >/dev/null
	for pair; do
		CIB_file=$work/state.xml crm_attribute -N "${pair%=*}" -l reboot -n master-ovndb -v "${pair#*=}"
	done
	crm_simulate --xml-file "$work/state.xml" -S -O "$work/state.xml" >/dev/null
	CIB_file=$work/state.xml "$real_cibadmin" --create --scope constraints --xml-text "$move"
	crm_simulate --xml-file "$work/state.xml" --node-up node1 --run |
		awk '/^Transition Summary/ { on = 1 } on && $3 ~ /^ovndb/ { print $2, $(NF - 1) }' | sort | paste -sd,
}
is "a switchover's constraint moves the role" "$(schedule node1=50 node2=50 node3=100)" "Demote node3,Promote node1"
is "if it remains, the return of its lost target restarts no other instance" "$(schedule node2=50 node3=100)" "Start node1"

cat >"$work/meanwhile" <<END
cibadmin --modify --xml-text '<nvpair id="ovndb-instance_attributes-master_ip" value="10.77.0.101"/>'
END
ok "another command's change ends a restart" says 2 "another command has changed" restart --set max_lag=1s
is "only the first replica has the value" "$(values max_lag)" "[1s] [] []"
rm "$work/meanwhile"

use_sets ""
cat >"$work/before-create" <<END
cibadmin --create --scope constraints --xml-text '<rsc_location id="ovnha-restart-ovndb-clone" rsc="ovndb-clone">
	<rule id="other" score="-INFINITY"><expression id="other-node" attribute="#uname" operation="eq" value="node1"/>
	<date_expression id="other-until" operation="lt" end="2100-01-01 00:00:00Z"/></rule></rsc_location>'
END
ok "a restart that begins together with another one names it" says 2 "another restart is in progress" restart
ok "... and leaves its constraint" grep -q other-until "$work/cib"

set_for() { # ID OPERATION VALUE: for node3, or for the other nodes
	echo "<instance_attributes id='$1' score='-1'><rule id='$1-rule' score='0'>
		<expression id='$1-node' attribute='#uname' operation='$2' value='node3'/></rule>
		<nvpair id='$1-value' name='max_lag' value='$3'/></instance_attributes>"
}

use_sets "$(set_for users eq 7s)"
refuses "max_lag is set in users" max_lag=1s

use_sets "$(set_for ovnha-set-ovndb-old-0 eq 7s)$(set_for ovnha-set-ovndb-new ne 8s)"
ok "an unfinished change continues" says 0 "restarts: node3 (after" restart --dry-run --set max_lag=8s
ok "a plain restart completes it" says 0 "unfinished change: ovnha restart --set max_lag=8s" restart --dry-run

# As pcs does.
sed -i "s|<instance_attributes id=\"ovndb-instance_attributes\">|&<nvpair id='plain' name='max_lag' value='9s'/>|" "$work/cib"
is "Pacemaker prefers a plain value that is set meanwhile" "$(values max_lag)" "[9s] [9s] [9s]"
ok "the temporary sets are then removed without a restart" says 0 "already has the values" restart --timeout 20 --set max_lag=9s
is "only the plain value is left" "$(grep -o 'name="max_lag" value="[^"]*"\|ovnha-set-' "$work/cib")" \
	'name="max_lag" value="9s"'

use_sets "$(set_for ovnha-set-ovndb-new eq 8s)"
sed -i "s|<instance_attributes id=\"ovndb-instance_attributes\">|&<nvpair id='plain' name='max_lag' value='9s'/>|" "$work/cib"
echo "cibadmin --modify --xml-text '<nvpair id=\"plain\" value=\"6s\"/>'" >"$work/before-patch"
ok "a change between the check and the patch ends a restart" says 2 "another command has changed" restart --set max_lag=9s
is "... and is not overwritten" "$(values max_lag)" "[6s] [6s] [6s]"
echo "cibadmin --create --scope constraints --xml-text '<rsc_ticket id=\"t\" rsc=\"vip\" ticket=\"t\"/>'" >"$work/before-patch"
ok "an unrelated change does not end it" says 0 "all instances run with the new values" restart --set max_lag=6s
ok "... and the patch is repeated" not grep ovnha-set- "$work/cib"

use_relays() { # STATE1 STATE2 STATE3 [SETS]: each is serves, loads, failed or unmanaged
	local n state managed instances="" history=""
	sed "s|</resources>|<clone id='relay-clone'><primitive id='relay' class='ocf' provider='ovnha' type='ovn-relay'>\
		<instance_attributes id='r'><nvpair id='r-db' name='sb_db' value='tcp:10.77.0.100:6642'/></instance_attributes>\
		$(tr -d '\n' <<<"${4:-}")</primitive></clone>&|" "$data/plain.cib.xml" >"$work/cib"
	cibadmin --replace --scope status --xml-text "<status>$(for n in 1 2 3; do
		[[ ${!n} != loads ]] || echo "<node_state id='$n' uname='node$n'><transient_attributes id='$n'>
			<instance_attributes id='s$n'><nvpair id='l$n' name='ovnha-relay-no-database' value='yes'/>
			</instance_attributes></transient_attributes></node_state>"
	done)</status>"
	for n in 1 2 3; do
		state=${!n} managed=true
		[[ $state != unmanaged ]] || managed=false
		if [[ $state == failed ]]; then
			history+="<node name='node$n'><resource_history id='relay' fail-count='1000000'/></node>"
		else
			instances+="<resource id='relay' role='Started' active='true' managed='$managed'><node name='node$n'/></resource>"
		fi
	done
	sed "s|</resources>|<clone id='relay-clone'>$instances</clone>&|; s|<node_history>|&$history|" \
		"$data/plain.crm_mon.xml" >"$work/mon"
}

use_relays failed serves serves
ok "a failed relay prevents a restart" says 2 "relay has failed on node1" restart --dry-run
ok "... also of the relays alone" says 2 "relay has failed on node1" restart --dry-run -r relay
use_relays serves loads loads
ok "the last working relay does not stop" says 2 "relay works only on node1" restart --dry-run
ok "... but another one can restart first" says 0 "order of the restarts: node2," restart --dry-run -r relay
use_relays serves loads serves
ok "one of two working relays can stop" says 0 "relay will restart too" restart --dry-run
use_relays loads serves loads
ok "... and so can one without its database" says 0 "relay will restart too" restart --dry-run
use_relays serves unmanaged serves
ok "an unmanaged relay is skipped" says 0 "relay is not managed, and will not restart" restart --dry-run
ok "... unless it is selected" says 2 "relay is not managed on node2" restart --dry-run -r relay
ok "a mistyped resource is answered with the choices" says 3 "resource 'rely': specify one of: ovndb relay" restart -r rely
use_relays unmanaged unmanaged serves
sed -i '/<node name="node[12]"/s/maintenance="false"/maintenance="true"/' "$work/mon"
for resource in ovndb relay; do
	is "$resource: maintenance is reported without its consequences" \
		"$("$OVNHA_BUILDDIR/cli/ovnha" restart --dry-run -r $resource | grep -v next:)" \
		"$(printf '  error    %s is in maintenance mode\n' node1 node2)"
done
use_relays serves serves serves "$(set_for ovnha-set-relay-new ne 16643 | sed s/max_lag/port/)"
unfinished="unfinished change: ovnha restart --resource relay --set port=16643"
ok "a relay's unfinished change is announced" says 0 "$unfinished" restart --dry-run
ok "... also if the relay is selected" says 0 "$unfinished" restart --dry-run -r relay
finish
