#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# Files and directories change under running servers: no action of the agent destroys a row, and
# `ovnha kept` lists the files that hold them.  Real servers, no daemon; tests/field/test-late-mount
# covers the daemon.

# shellcheck disable=SC2317 # questions are called by ok and ok_within

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

nb=/var/lib/ovn/ovnnb_db.db
volume=$work/volume
quarantine=$(state_dir 1)/ovndb/quarantine
restart='a mount or a directory has changed'

ovnha() {
	OVNHA_STATE_DIR=$(state_dir 1) OVNHA_DURABLE_DIR=$(state_dir 1) \
		LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs "$OVNHA_BUILDDIR/cli/ovnha" "$@"
}

kept() { # STORE KEY: of the Northbound files
	ovnha kept --json | python3 -c 'import json, sys
for file in json.load(sys.stdin)["files"]:
    if file["store"] == sys.argv[1] and file["database"] == "nb":
        print(file[sys.argv[2]])' "$@"
}

switches_in() { # FILE
	ovsdb-tool query "$1" '["OVN_Northbound",{"op":"select","table":"Logical_Switch",
		"where":[],"columns":["name"]}]' | grep -o '"name":"[^"]*"' | cut -d'"' -f4 | sort | paste -sd' '
}

make_database() { # FILE SWITCH
	rm -f "$1"
	ovsdb-tool create "$1" /usr/share/ovn/ovn-nb.ovsschema
	ovsdb-tool transact "$1" "$(insert_switch "$2" |
		sed 's/^\[/["OVN_Northbound",{"op":"insert","table":"NB_Global","row":{}},/')" >/dev/null
}

start_empty() {
	expect 1 stop 0
	find /var/lib/ovn "$(state_dir 1)" "$volume" -mindepth 1 -delete
	make_database "$volume/ovnnb_db.db" real
	cp "$volume/ovnnb_db.db" "$work/original"
	expect 1 start 0
}

mkdir -p "$volume" "$(state_dir 1)"
prints "a new node keeps nothing" "This node keeps no database files." ovnha kept
expect 2 start 0
expect 2 promote 0
nbctl 2 ls-add active

expecting="a late mount"
start_empty
mount --bind "$volume" /var/lib/ovn
expect 1 monitor 0 "${probe[@]}"
expect 1 monitor 1 "$restart" "${as_unpromoted[@]}"
expect 1 promote 1 "$restart"
post_promote 1 2
refused "the server does not resync" follows 1 nb tcp:127.0.0.2:6643
expect 1 stop 0
ok "[data-loss] the mounted file is untouched" cmp "$nb" "$work/original"
expect 1 start 0
is "[data-loss] its rows are served" "$(switches 1)" real
expect 1 monitor 0 "${as_unpromoted[@]}"
is "nothing had to be kept" "$(ovnha kept)$(find "$volume" -name '*.ovnha-*')" \
	"This node keeps no database files."

expecting="a lost mount"
expect 1 promote 0
umount --lazy /var/lib/ovn
nbctl 1 ls-add unmounted
expect 1 monitor 9 "$restart" "${as_promoted[@]}"
expect 1 stop 0
is "[data-loss] the rows of the open file are kept" "$(switches_in "$(kept preserved path)")" "real unmounted"
refused "the file is not put back below the mount point" grep -qs unmounted "$nb"

expecting="the server compacts onto a mounted file"
start_empty
mount --bind "$volume" /var/lib/ovn
expect 1 monitor 1 "$restart" "${as_unpromoted[@]}"
ctl 1 nb ovsdb-server/compact
ok "[data-loss] the mounted file is listed at once" cmp "$(kept quarantine path)" "$work/original"
expect 1 stop 0
expect 1 start 0
ok "[data-loss] it is quarantined by the next start" cmp "$quarantine"/*.db "$work/original"
ok "it is reported" grep -q "replaced while its server was running" "$quarantine"/*.json
expect 1 stop 0
umount /var/lib/ovn

expecting="the state directory is replaced"
start_empty
cp -a "$(state_dir 1)" "$work/state"
mount --bind "$work/state" "$(state_dir 1)"
expect 1 monitor 1 "$restart" "${as_unpromoted[@]}"
umount "$(state_dir 1)"
expect 1 monitor 0 "${as_unpromoted[@]}"

expecting="a file is moved into place"
cp "$work/original" "$nb.new"
mv "$nb.new" "$nb"
post_promote 1 2
refused "the server does not resync" follows 1 nb tcp:127.0.0.2:6643
ok "[data-loss] the file is untouched" cmp "$nb" "$work/original"

for action in promotion resync; do
	expecting="a file is copied into place before a $action"
	start_empty
	cp "$work/original" "$nb"
	if [[ $action == promotion ]]; then expect 1 promote 0; else post_promote 1 2; fi
	ok "[data-loss] $expecting: it is kept" cmp "$(kept quarantine path)" "$work/original"
done
is "the list has the reason and the size" "$(kept quarantine reason) $(kept quarantine size)" \
	"replaced $(stat -c %s "$work/original")"
is "the list has the command" "$(kept quarantine command)" "ovnha restore $(kept quarantine path)"
ok "the text has the reason, the age and the size" answers \
	"*quarantine  nb  * s * kB  was put in place under a running server*" ovnha kept

expecting="a quarantined file is reviewed"
file=$(kept quarantine path)
ok "it has a report" test -e "$file.json"
ok "the command accepts its path" ovnha salvage --done "$file"
refused "the report, which causes the warning, is gone" test -e "$file.json"
ok "[data-loss] the file stays" cmp "$file" "$work/original"
ok "the command can be repeated" ovnha salvage --done "$file"
echo '{"preserved": ""}' | tee "$work/other.json" >"$quarantine/ovnnb_db.unpreserved.json"
ok "a report without a file is accepted" ovnha salvage --done "$quarantine/ovnnb_db.unpreserved.json"
is "only the file is left" "$(echo "$quarantine"/*)" "$file"
refused "a mistyped name is refused" ovnha salvage --done "$file.x"
refused "so is a file outside the quarantine" ovnha salvage --done "$work/other.json"
ok "that file stays" test -e "$work/other.json"
install -D "$work/other.json" "$work/quarantine/ovnnb_db.1/manifest.json"
refused "so is a file below another directory of that name" ovnha salvage --done "$work/quarantine/ovnnb_db.1/manifest.json"

expecting="the quarantine has many files"
start_empty
mkdir -p "$quarantine"
for day in {10..21}; do echo old >"$quarantine/ovnnb_db.202601${day}T000000Z.db"; done
cp "$work/original" "$nb"
expect 1 promote 0
ok "[data-loss] it takes another one" cmp "$quarantine"/*.replaced.db "$work/original"
is "[data-loss] no file is deleted" "$(kept quarantine reason | grep -c unknown)" 12

expecting="the file is deleted"
start_empty
expect 1 promote 0
nbctl 1 ls-add only
rm "$nb"
expect 1 stop 0
is "[data-loss] the stop keeps the rows" "$(switches_in "$(kept preserved path)")" only
is "[data-loss] and puts the file back" "$(switches_in "$nb")" only

expecting="the directory is emptied"
start_empty
expect 1 promote 0
nbctl 1 ls-add before
access=$(stat -c '%a %U' "$nb")
find /var/lib/ovn -mindepth 1 -delete
nbctl 1 ls-add after
expect 1 monitor 9 "$restart" "${as_promoted[@]}"
expect 1 stop 0
is "the file has its permissions again" "$(stat -c '%a %U' "$nb")" "$access"
expect 1 start 0
is "[data-loss] every row is served again" "$(switches 1 | xargs)" "after before"

expecting="the directory is emptied, and gets another file"
find /var/lib/ovn -mindepth 1 -delete
cp "$work/original" "$nb"
expect 1 stop 0
ok "[data-loss] that file is untouched" cmp "$nb" "$work/original"

expecting="an empty volume is mounted"
start_empty
rm "$volume/ovnnb_db.db"
mount --bind "$volume" /var/lib/ovn
expect 1 stop 0
refused "the hidden file is not copied to it" test -e "$nb"
umount /var/lib/ovn

expecting="the directory is deleted"
expect 3 start 0
expect 3 promote 0 OCF_RESKEY_nb_master_port=7641 OCF_RESKEY_sb_master_port=7642
nbctl 3 ls-add last
rm -r "$(dbdir 3)"
expect 3 stop 0
is "[data-loss] the stop still keeps the rows" "$(switches_in "$(dbdir 3)"/ovnha-aside.nb.*)" last
is "[data-loss] and puts the file back" "$(switches_in "$(dbdir 3)/ovnnb_db.db")" last

expecting="the directory is moved away"
expect 3 start 0
mv "$(dbdir 3)" "$(dbdir 3).old"
mkdir "$(dbdir 3)"
expect 3 stop 0
ok "[data-loss] the new one gets the file" cmp "$(dbdir 3)"{,.old}/ovnnb_db.db

expecting="many conversions"
start_empty
expect 1 stop 0
for patch in {1..7}; do
	sed "s/\"version\": \"[0-9.]*\"/\"version\": \"1.0.$patch\"/" /usr/share/ovn/ovn-nb.ovsschema >"$work/schema"
	ovsdb-tool convert "$nb" "$work/schema"
	expect 1 start 0
	expect 1 stop 0
done
is "the files from before the last five are kept" "$(kept conversion path | grep -o '1\.0\.[0-9]' | xargs)" \
	"1.0.3 1.0.4 1.0.5 1.0.6 1.0.7"

refused "an unknown resource is an error" ovnha kept --resource other
expect 2 stop 0
finish
