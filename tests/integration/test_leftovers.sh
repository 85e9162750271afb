#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# What the commands, the status and the doctor make of a constraint that an interrupted command has
# left.  Pacemaker's tools are replaced by scripts that serve a CIB, and delete from it.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

ovnha=$OVNHA_BUILDDIR/cli/ovnha
work=$(mktemp -d)
on_exit rm -rf "$work"
export LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/state
readonly DATA=$OVNHA_SRCDIR/tests/data/pacemaker
readonly MOVE=ovnha-move-ovndb-clone RESTART=ovnha-restart-ovndb-clone
readonly LATER="2199-01-01 00:00:00Z" EARLIER="2020-01-01 00:00:00Z"
# Linux has no pid above 2^22.
HERE=$(uname -n)
BOOT=$(tr -d - </proc/sys/kernel/random/boot_id)
NAMESPACE=$(stat -Lc %i /proc/self/ns/pid)
readonly HERE BOOT NAMESPACE DEAD=4194305

mkdir -p "$work/bin" "$work/state"
cat >"$work/bin/crm_mon" <<SCRIPT
#!/bin/sh
cat "$work/mon"
SCRIPT
cat >"$work/bin/cibadmin" <<SCRIPT
#!/bin/sh
case "\$1" in
--query) exec cat "$work/cib" ;;
--delete) sed -i "/^<rsc_location id='\$(echo "\$3" | cut -d "'" -f 2)'.*'\$(echo "\$3" | cut -d "'" -f 4)'/d" "$work/cib" ;;
*) exit 1 ;;
esac
SCRIPT
cat >"$work/bin/crmadmin" <<'SCRIPT'
#!/bin/sh
echo '<pacemaker-result><crmd state="S_IDLE"/></pacemaker-result>'
SCRIPT
chmod +x "$work/bin"/*
PATH=$work/bin:$PATH

rule() { # ID OWNER NODE END [SCORE [OPERATION [RESOURCE]]]: prints a constraint as a command makes it
	echo "<rsc_location id='$1' rsc='${7:-ovndb-clone}'><rule id='$1-$2' score='${5:-INFINITY}' boolean-op='and'>\
<expression id='$1-node' attribute='#uname' operation='${6:-eq}' value='$3' type='string'/>\
<date_expression id='$1-until' operation='lt' end='$4'/></rule></rsc_location>"
}

begin() { # TITLE CONSTRAINT: node3 is active, and all nodes are online
	title=$1
	sed "s/10\.77\.0\.100/none/; s|<constraints>|&\n$2\n|" "$DATA/plain.cib.xml" >"$work/cib"
	cp "$DATA/plain.crm_mon.xml" "$work/mon"
}

lose() { # NODE
	sed -i "/<node name=\"$1\" id=.* online=/s/online=\"true\"/online=\"false\"/" "$work/mon"
}

says() { # PATTERN ARGUMENT...: and it never advises a new constraint
	local said
	said=$("$ovnha" "${@:2}" 2>&1 </dev/null) || true
	if [[ $said =~ $1 && ! $said =~ "cibadmin -C"|"crm configure location"|"change the constraint" ]]; then
		pass "$title: ovnha ${*:2}"
	else
		fail "$title: ovnha ${*:2}" "$said"
	fi
}

# This command changes nothing else, because node3 is active already.
removes() { # ID [WORDS]
	says "removed the ${2:-abandoned} constraint $1 of an earlier" switchover node3
	refused "$title: the constraint is gone" grep -q "$1" "$work/cib"
}

keeps() { # ID
	"$ovnha" switchover node3 >/dev/null 2>&1 </dev/null || true
	ok "$title: the constraint stays" grep -q "$1" "$work/cib"
}

begin "the lost target has returned" "$(rule $MOVE by-node2-77 node2 "$LATER")"
says "another switchover, to node2, is in progress or was interrupted" restart --dry-run
says "a switchover to node2 is in progress.*pcs constraint delete $MOVE" doctor
says "a switchover to node2 is in progress or was interrupted: constraint $MOVE" status
keeps $MOVE
sed -i '/<node name="node2" id=.* online=/s/ standby="false"/ standby="true"/' "$work/mon"
says "node2 is in standby and would return" unstandby --dry-run node2

begin "the command's host is off" "$(rule $MOVE by-node1-77 node2 "$LATER")"
lose node1
says "an interrupted switchover has left the constraint $MOVE" status
says "would remove the constraint $MOVE" standby --dry-run node2
ok "$title: a dry run removes nothing" grep -q $MOVE "$work/cib"
removes $MOVE

begin "the command's host is not fenced yet" "$(rule $MOVE by-node1-77 node2 "$LATER")"
lose node1
sed -i '/<node name="node1" id=.* online=/s/unclean="false"/unclean="true"/' "$work/mon"
keeps $MOVE

begin "this node has no quorum" "$(rule $MOVE by-node1-77 node2 "$LATER")"
lose node1
sed -i 's/with_quorum="true"/with_quorum="false"/' "$work/mon"
keeps $MOVE

begin "the target is off, and all others are banned" "$(rule $MOVE by-node1-77 node2 "$LATER" -INFINITY ne)"
says "another switchover, to node2," switchover --dry-run node1
lose node2
removes $MOVE

begin "the command was killed with its guard" "$(rule $RESTART "by-$HERE-$DEAD.$BOOT.$NAMESPACE" node1 "$LATER" -INFINITY)"
says "an interrupted restart has left the constraint $RESTART" doctor
removes $RESTART

begin "only the host name is the same" "$(rule $RESTART "by-$HERE-$DEAD" node1 "$LATER" -INFINITY)"
keeps $RESTART

begin "the command is in a container" "$(rule $RESTART "by-$HERE-$DEAD.$BOOT.1" node1 "$LATER" -INFINITY)"
keeps $RESTART

begin "the command is on another machine" "$(rule $RESTART "by-$HERE-$DEAD.0.$NAMESPACE" node1 "$LATER" -INFINITY)"
keeps $RESTART

begin "the command still runs on this host" "$(rule $RESTART "by-$HERE-$$.$BOOT.$NAMESPACE" node1 "$LATER" -INFINITY)"
says "another restart is in progress or was interrupted" restart --dry-run
keeps $RESTART

begin "a reinit was killed" "$(rule ovnha-reinit-ovndb-node1 rule node1 "$LATER" -INFINITY)"
sed -i 's|<node id="1" uname="node1"/>|<node id="1" uname="node1"><instance_attributes id="n"><nvpair id="r" name="ovnha-ovndb-reinit" value="1"/></instance_attributes></node>|' "$work/cib"
sed -i 's|</pacemaker-result>|<bans><ban id="ovnha-reinit-ovndb-node1-rule" resource="ovndb-clone" node="node1" weight="-1000000" promoted-only="false"/></bans>&|' "$work/mon"
says "another reinit is in progress or was interrupted" switchover --dry-run node1
says "has asked the next start on node1.*--node node1 --name ovnha-ovndb-reinit --delete" status
keeps ovnha-reinit-ovndb-node1

begin "its ban has expired" "$(rule ovnha-reinit-ovndb-node1 rule node1 "$EARLIER" -INFINITY)"
says "an interrupted reinit has left the constraint ovnha-reinit-ovndb-node1, which expired" doctor
removes ovnha-reinit-ovndb-node1 expired

begin "the constraint was made permanent" "<rsc_location id='$MOVE' rsc='ovndb-clone' node='node2' role='Promoted' score='200'/>"
says "constraint $MOVE never expires.*pcs constraint delete $MOVE" switchover --dry-run node1
says "constraint $MOVE never expires" status
keeps $MOVE

begin "the administrator's has a similar ID" "$(rule ovnha-move-to-node2 "by-$HERE-$DEAD" node2 "$EARLIER")"
keeps ovnha-move-to-node2

finish
