#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Moves of the role that are interrupted, that have no time left, and that meet another one: what
# they leave behind, and what they say.  Pacemaker's tools are replaced by some that hang when they
# are told to, and write down what they were asked to change.

# shellcheck disable=SC2317 # questions are called by ok and wait_for

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

ovnha=$OVNHA_BUILDDIR/cli/ovnha
work=$(mktemp -d)
on_exit rm -rf "$work"
on_exit kill_jobs
export LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/state
readonly DATA=$OVNHA_SRCDIR/tests/data/pacemaker

mkdir -p "$work/bin" "$work/state"
# Each hangs for as long as there is a file of its name.
cat >"$work/bin/crm_mon" <<SCRIPT
#!/bin/sh
echo crm_mon >>"$work/looks"
while [ -e "$work/hang.crm_mon" ]; do sleep 0.1; done # fault: it hangs
[ ! -e "$work/slow" ] || sleep 20 # fault: it is slow
cat "$DATA/plain.crm_mon.xml"
SCRIPT
cat >"$work/bin/cibadmin" <<SCRIPT
#!/bin/sh
case "\$1" in
--query) exec cat "$work/cib" ;;
esac
echo "cibadmin \$*" >>"$work/changes"
while [ -e "$work/hang\$1" ]; do sleep 0.1; done # fault: it hangs
if [ "\$1" = --create ] && [ -e "$work/cib.other" ]; then
	mv "$work/cib.other" "$work/cib"
	exit 76
fi
SCRIPT
cat >"$work/bin/crmadmin" <<'SCRIPT'
#!/bin/sh
echo '<pacemaker-result><crmd state="S_IDLE"/></pacemaker-result>'
SCRIPT
cat >"$work/bin/crm_attribute" <<SCRIPT
#!/bin/sh
echo "crm_attribute \$*" >>"$work/changes"
while [ -e "$work/hang.crm_attribute" ]; do sleep 0.1; done # fault: it hangs
SCRIPT
chmod +x "$work/bin"/*
PATH=$work/bin:$PATH

begin() { # TITLE: nothing has happened yet
	expecting=$1
	rm -f "$work"/hang* "$work/slow" "$work/cib.other"
	: >"$work/changes"
	: >"$work/looks"
	plain_cib >"$work/cib"
}

# Without an address, the command measures no outage, so it needs no network.
plain_cib() { sed 's/10\.77\.0\.100/none/' "$DATA/plain.cib.xml"; }

with_move() { # TO UNTIL: the CIB that has another one's constraint
	sed "s|<constraints>|&<rsc_location id=\"ovnha-move-ovndb-clone\" rsc=\"ovndb-clone\" role=\"Promoted\"><rule id=\"another-rule\" score=\"INFINITY\" boolean-op=\"and\"><expression id=\"another-node\" attribute=\"#uname\" operation=\"eq\" value=\"$1\" type=\"string\"/><date_expression id=\"another-until\" operation=\"lt\" end=\"$2\"/></rule></rsc_location>|" \
		<(plain_cib)
}

run() { # ARGUMENT...: in the background
	"$ovnha" "$@" >"$work/out" 2>&1 </dev/null &
	pid=$!
}

ends() { # CODE PATTERN
	local code=0
	wait "$pid" || code=$?
	if [[ $code == "$1" && $(<"$work/out") =~ $2 ]]; then
		pass "$expecting: it ends with $1"
	else
		fail "$expecting: it ends with $1" "it is $code: $(<"$work/out")"
	fi
}

asks_to() { # PATTERN: some change was begun
	grep -q -e "$1" "$work/changes"
}

is_awaited() { # the move: two looks were before it
	(($(wc -l <"$work/looks") > 2))
}

has_exited() { # PID: in a container, an orphan can remain a zombie
	! grep -qs '^State:.[^Z]' "/proc/$1/status"
}

rule_of() { # --create|--delete: the rule that it is about
	sed -n "s/^cibadmin $1.*\(ovnha-move-ovndb-clone-by-[^'\"]*\).*/\1/p" "$work/changes" | sort -u
}

begin "no time"
touch "$work/slow"
run --timeout 2 switchover node1
ends 3 "crm_mon timed out"
is "no time: nothing is changed" "$(<"$work/changes")" ""

begin "no time for a change"
touch "$work/hang--create"
run --timeout 15 switchover node1
ends 3 "cannot create the location constraint: cibadmin timed out"
ok "no time for a change: what may be there is removed" asks_to "--delete.*$(rule_of --create)"

for signal in INT TERM HUP; do
	begin "$signal amid a look"
	touch "$work/hang.crm_mon"
	run switchover node1
	ok_within 30 "$signal amid a look: it looks" test -s "$work/looks"
	kill "-$signal" "$pid"
	ends 3 "interrupted before any change was made: crm_mon was interrupted"
	is "$signal amid a look: nothing is changed" "$(<"$work/changes")" ""
done

begin "amid the change"
touch "$work/hang--create"
run switchover node1
ok_within 30 "amid the change: it is begun" asks_to --create
kill -INT "$pid"
ends 3 "cannot create the location constraint: cibadmin was interrupted"
ok "amid the change: what may be there is removed" asks_to "--delete.*$(rule_of --create)"

begin "amid the move"
run switchover node1
ok_within 30 "amid the move: Pacemaker is told" asks_to --create
ok_within 30 "amid the move: it is awaited" is_awaited
kill -INT "$pid"
ends 3 "removed constraint ovnha-move-ovndb-clone.*the switchover to node1 was interrupted: .*active node: node3;"
is "amid the move: its own constraint is removed" "$(rule_of --delete)" "$(rule_of --create)"

begin "nobody can remove it"
touch "$work/hang--delete"
run switchover node1
ok_within 30 "nobody can remove it: Pacemaker is told" asks_to --create
ok_within 30 "nobody can remove it: it is awaited" is_awaited
touch "$work/hang.crm_mon"
kill -INT "$pid"
ends 3 "cannot remove the temporary constraint .*; process [0-9]+ keeps trying.*active node: unknown;"
guard=$(sed -n 's/.*; process \([0-9]*\) keeps trying.*/\1/p' "$work/out")
ok "nobody can remove it: that process is there" kill -0 "$guard"
rm "$work/hang--delete" "$work/hang.crm_mon"
ok_within 60 "nobody can remove it: it ends when somebody can" has_exited "$guard"

begin "maintenance, interrupted"
touch "$work/hang.crm_attribute"
run maintenance on node1
ok_within 30 "maintenance, interrupted: it is begun" asks_to "crm_attribute.*standby.*--update on"
kill -INT "$pid"
ends 3 "the change may or may not have been made; check 'crm_mon -1': crm_attribute was interrupted"

begin "the active's maintenance, interrupted"
run maintenance on node3
ok_within 30 "the active's maintenance, interrupted: Pacemaker is told" asks_to --create
ok_within 30 "the active's maintenance, interrupted: it is awaited" is_awaited
kill -INT "$pid"
ends 3 "node3 was not put in standby"
refused "the active's maintenance, interrupted: that is so" asks_to crm_attribute

begin "another one is under way"
with_move node2 "2099-01-01 00:00:00Z" >"$work/cib"
run switchover node1
ends 2 "error +another switchover, to node2, is in progress.*constraint ovnha-move-ovndb-clone expires at 2099"
is "another one is under way: nothing is changed" "$(<"$work/changes")" ""

begin "another one has just begun"
with_move node2 "2099-01-01 00:00:00Z" >"$work/cib.other"
run switchover node1
ends 2 "not done: another switchover, to node2, is in progress"
refused "another one has just begun: its constraint stays" asks_to "--delete.*another-rule"

begin "another one was cut off"
with_move node2 "2020-01-01 00:00:00Z" >"$work/cib"
run switchover node1
ok_within 30 "another one was cut off: Pacemaker is told" asks_to --create
ok "another one was cut off: what it has left was removed before" \
	sh -c "head -n 1 '$work/changes' | grep -q -e '--delete.*another-rule'"
ok_within 30 "another one was cut off: the move is awaited" is_awaited
kill -INT "$pid"
ends 3 "removed the expired constraint ovnha-move-ovndb-clone of an earlier switchover"

finish
