#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# What a start finds where databases are: in the directory of another distribution, in two of them,
# in a container that would take them with it, and files that are something else.  Rows that are there
# are served, and none are thrown away.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

declare -A schema=([nb]=/usr/share/ovn/ovn-nb.ovsschema [sb]=/usr/share/ovn/ovn-sb.ovsschema)

# Databases of before, with one logical switch.
make_databases() { # DIRECTORY SWITCH
	ovsdb-tool create "$1/ovnnb_db.db" "${schema[nb]}"
	ovsdb-tool create "$1/ovnsb_db.db" "${schema[sb]}"
	[[ ! $2 ]] || ovsdb-tool transact "$1/ovnnb_db.db" \
		"[\"OVN_Northbound\",{\"op\":\"insert\",\"table\":\"Logical_Switch\",\"row\":{\"name\":\"$2\"}}]" >/dev/null
}

from_nothing() {
	run 1 stop
	[[ $code == 0 && ! $(processes) ]] || bail_out "cannot stop: $reason"
	rm -rf /var/lib/ovn/.??* /var/lib/ovn/* /etc/ovn/.??* /etc/ovn/* /run/ovn "$(state_dir 1)"
}

# Reads from a server that is not promoted, which ovn-nbctl cannot use.
names() {
	ovsdb-client -f csv --no-headings -d bare dump "$(socket 1 nb)" OVN_Northbound \
		Logical_Switch name | tail -n +2
}

serves() { # DESCRIPTION SWITCHES [NAME=VALUE...]
	expecting=$1
	expect 1 start 0 "${@:3}"
	is "[outage] $1: what is served" "$(names)" "$2"
	expect 1 stop 0 "${@:3}"
}

# --- two directories --------------------------------------------------------------------------

make_databases /etc/ovn customer
serves "all is in /etc/ovn" customer
is "nothing was made elsewhere" "$(ls /var/lib/ovn)" ""
mount -t tmpfs tmpfs /etc/ovn
serves "its volume is missing" ""
umount /etc/ovn
is "the servers stay in that directory" "$(ls /var/lib/ovn)" ""
make_databases /var/lib/ovn other
serves "others have come into /var/lib/ovn since then" customer
rm /etc/ovn/*.db
serves "only those are left" other

from_nothing
make_databases /etc/ovn customer
make_databases /var/lib/ovn ""
serves "those in /var/lib/ovn are empty" customer

from_nothing
make_databases /etc/ovn customer
mkdir "$work/new"
serves "nothing of this resource is there yet" customer OVNHA_DURABLE_DIR="$work/new/durable"
is "where they are is noted" "$(readlink "$work/new/durable/ovndb/databases")" /etc/ovn

from_nothing
make_databases /etc/ovn customer
make_databases /var/lib/ovn other
expecting="both have rows, and nothing says which were served"
expect 1 start 1 "^both /var/lib/ovn and /etc/ovn contain databases with data: set ovn_dbdir"
is "nothing was started" "$(processes)" ""
serves "a person has said which" customer OCF_RESKEY_ovn_dbdir=/etc/ovn
serves "... which is remembered" customer

from_nothing
make_databases /etc/ovn customer
make_databases /var/lib/ovn ""
for _ in {1..43}; do # a comment is kept in the file
	ovsdb-tool transact /var/lib/ovn/ovnnb_db.db "[\"OVN_Northbound\",
		{\"op\":\"delete\",\"table\":\"NB_Global\",\"where\":[]}, {\"op\":\"insert\",\"table\":\"NB_Global\",\"row\":{}},
		{\"op\":\"comment\",\"comment\":\"$(printf '%0100000d' 0)\"}]" >/dev/null
done
expecting="a large file is not loaded to find out whether it has rows"
expect 1 start 1 "^both /var/lib/ovn and /etc/ovn contain databases with data"

# --- in a container ---------------------------------------------------------------------------

from_nothing
: >/run/.containerenv
serves "in a container, with a directory of the host" ""
forget_parameters 1
expecting="in the container's own root" # where nothing can be made by mistake
expect 1 start 1 "^/etc/passwd/ovnnb_db.db would be lost with the container: mount " \
	OCF_RESKEY_ovn_dbdir=/etc/passwd

expecting="an active beside it, whose data is loaded"
expect 1 start 1 "^cannot" OCF_RESKEY_ovn_dbdir=/etc/passwd OCF_RESKEY_CRM_meta_notify_promoted_uname=node2

# In TripleO's there is one in the place of /etc/ovn.
cat >"$work/in-tripleo" <<-SCRIPT
	#!/bin/sh
	exec unshare --mount sh -c 'umount /var/lib/ovn; exec $agent "\$@"' sh "\$@"
SCRIPT
chmod +x "$work/in-tripleo"
from_nothing
agent=$work/in-tripleo serves "in a container that has /etc/ovn of the host" ""
ok "they are there" test -e /etc/ovn/ovnnb_db.db
rm /run/.containerenv

# --- a RAFT cluster that serves ----------------------------------------------------------------

# shellcheck disable=SC2317 # ok calls it
raft_ctl() { # COMMAND
	"$ovn_ctl" --db-nb-cluster-local-addr=127.0.0.1 --db-sb-cluster-local-addr=127.0.0.1 "$1" \
		</dev/null >/dev/null 2>&1
}

from_nothing
config+=(OCF_RESKEY_manage_northd=yes)
ok "a RAFT cluster" raft_ctl start_northd
before=$(processes)
raft="^nb does not belong to this resource .it is a Raft cluster member: convert it first, see ovnha's doc/migration.md."
expecting="a RAFT cluster that serves"
expect 1 monitor 1 "$raft" "${probe[@]}"
expect 1 start 1 "$raft"
expect 1 stop 0
is "it is left as it is" "$(processes) $(state 1 nb)" "$before active"
ok "it takes writes" nbctl 1 ls-add customer
ok "its end" raft_ctl stop_northd

# --- other files ------------------------------------------------------------------------------

nb=/var/lib/ovn/ovnnb_db.db

from_nothing
make_databases /var/lib/ovn customer
mv "$nb" "$work/standalone"
ovsdb-tool create-cluster "$work/member" "$work/standalone" tcp:127.0.0.1:6643
note='{"comment":"this server left the cluster","note":"left"}'
{
	cat "$work/member"
	printf 'OVSDB CLUSTER %d %s\n%s\n' $((${#note} + 1)) "$(sha1sum <<<"$note" | cut -d' ' -f1)" "$note"
} >"$nb"
expecting="a server that has left a RAFT cluster"
expect 1 start 1 "^$nb is from a server that left its Raft cluster, and may be outdated: see 'ovnha reinit'$"
expect 1 stop 0
mv "$work/member" "$nb"
expecting="a member of a RAFT cluster"
expect 1 start 1 "^$nb is a Raft database; convert it: .umask 027; ovsdb-tool "
said=${reason#*convert it: }
expect 1 stop 0
ok "what it says converts the file" bash -c "$said"
serves "it is converted" customer

from_nothing
make_databases /var/lib/ovn ""
cp /var/lib/ovn/ovnsb_db.db "$nb"
expecting="the other database"
expect 1 start 1 "^$nb contains the database OVN_Southbound instead of OVN_Northbound: see 'ovnha reinit'$"
expect 1 stop 0
echo "OVSDB JSON" >"$nb"
expecting="no database"
expect 1 start 1 "^$nb is not a readable database: "
expect 1 stop 0
is "it is still there" "$(cat "$nb")" "OVSDB JSON"
: >"$nb"
serves "an empty file" ""

finish
