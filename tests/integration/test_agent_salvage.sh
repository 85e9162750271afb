#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Without the daemon, a monitor keeps a database whose only lost changes are not inserts.

# shellcheck disable=SC2317 # questions are called by ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

salvage() { # NODE ARGUMENT...
	OVNHA_DURABLE_DIR=$(state_dir "$1") timeout 120 "$OVNHA_BUILDDIR/cli/ovnha" salvage "${@:2}"
}

preserved() { # NODE FIELD: 1 for the names, 3 for the numbers of rows
	salvage "$1" | awk -v field="$2" '/^[ns]b-/ && $4 != "salvaged" {print $field}' | paste -sd' '
}

rejoin() { # NODE ACTIVE
	expect "$1" start 0 OCF_RESKEY_CRM_meta_notify_promoted_uname="node$2"
	ok_within 60 "node$1 replicates" follows "$1" nb "tcp:127.0.0.$2:6643"
	ok_within 60 "Southbound too" follows "$1" sb "tcp:127.0.0.$2:6644"
	expect "$1" monitor 0 "${as_unpromoted[@]}"
}

fail_over() { # FROM TO: the second one is stopped
	kill_hard "$1" nb
	kill_hard "$1" sb
	expect "$1" stop 0
	expect "$2" start 0
	expect "$2" promote 0
}

expecting="a database with only a DNS row"
expect 1 start 0
expect 1 promote 0
nbctl 1 ls-add sw -- lsp-add sw port -- acl-add sw to-lport 100 ip4 allow
expect 2 start 0
expect 2 stop 0
ovsdb-tool transact "$(dbdir 2)/ovnnb_db.db" '["OVN_Northbound",{"op":"insert","table":"DNS","row":{}}]' >/dev/null
rejoin 2 1
is "[data-loss] nothing is lost: a row in any root table is preserved" "$(preserved 2 3)" 1
for name in $(preserved 2 1); do salvage 2 --done "$name"; done

expecting="an update and a deletion are lost"
expect 2 stop 0
nbctl 1 lsp-set-enabled port disabled -- acl-del sw
fail_over 1 2
nbctl 2 ls-add later
rejoin 1 2
is "[data-loss] nothing is lost: the file is kept, with two changes" "$(preserved 1 3)" 2
name=$(preserved 1 1)
ok "the replica applies them" salvage 1 --apply --yes "$name"
is "on the active" "$(nbctl 2 lsp-get-enabled port -- acl-list sw) $(switches 2)" "disabled later sw"
ok_within 60 "they are replicated" answers disabled nbctl 1 lsp-get-enabled port
ok "the file is marked as reviewed" salvage 1 --done "$name"

expecting="compaction hides a lost deletion"
expect 1 stop 0
nbctl 2 ls-del later
ctl 2 nb ovsdb-server/compact
fail_over 2 1
rejoin 2 1
is "[data-loss] nothing is lost: the file is kept, with an unknown number of changes" "$(preserved 2 3)" "?"
ok "the output says why" grep -q "point of divergence is unknown" <(salvage 2 "$(preserved 2 1)")

expect 1 stop 0
expect 2 stop 0
finish
