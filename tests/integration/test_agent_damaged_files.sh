#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A start on a damaged database file without a daemon to keep the node from being promoted: it is
# refused and changes nothing.  A torn last write blocks nothing.

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"
# shellcheck source=tests/lib/damage.sh
. "$OVNHA_SRCDIR/tests/lib/damage.sh"

nb=/var/lib/ovn/ovnnb_db.db

names() {
	ovsdb-client -f csv --no-headings -d bare dump "$(socket 1 nb)" OVN_Northbound \
		Logical_Switch name | tail -n +2 | paste -sd' '
}

is_refused() { # KIND OFFSET PROBLEM [NAME=VALUE...]
	cp "$work/good" "$nb"
	damage "$1" "$nb" "$2"
	cp "$nb" "$work/damaged"
	expecting="$1 at offset $2 ${*:4}"
	expect 1 start 1 "^$nb is damaged at offset $2: $3; .*'ovnha reinit'" "${@:4}"
	expect 1 stop 0
	ok "[data-loss] $expecting: the file is unchanged, nothing is lost" cmp "$nb" "$work/damaged"
}

ovsdb-tool create "$nb" /usr/share/ovn/ovn-nb.ovsschema
for name in first middle last; do
	ovsdb-tool transact "$nb" "$(insert_switch "$name" | sed 's/^\[/["OVN_Northbound",/')" >/dev/null
done
cp "$nb" "$work/good"
first=$(record_offset "$nb" '"name":"first"')
middle=$(record_offset "$nb" '"name":"middle"')
last=$(last_record_offset "$nb")

is_refused header "$first" "invalid record header"
is_refused body "$middle" "checksum mismatch"
is_refused zeros "$middle" "invalid record header"
is_refused body "$last" "checksum mismatch"
is_refused truncate "$first" "incomplete record"

cp "$work/good" "$nb"
insert_bad_record "$nb" "$middle"
cp "$nb" "$work/damaged"
quarantine=$(state_dir 1)/ovndb/quarantine
for option in "" --ovn-nb-log=-v{file:off,PATTERN:file:%m} --ovn-nb-logfile=/dev/null; do
	printf '#!/bin/sh\nexec %s %s "$@"\n' "$ovn_ctl" "$option" >"$work/wrapper"
	chmod +x "$work/wrapper"
	cp "$work/damaged" "$nb"
	expecting="a record that ovsdb-server cannot apply $option"
	expect 1 start 0 OCF_RESKEY_ovn_ctl="$work/wrapper"
	expect 1 stop 0
	ok "$expecting: the file is preserved" cmp "$quarantine"/*.db "$work/damaged"
	ok "$expecting: it is reported" grep -q "cannot apply an earlier record" "$quarantine"/*.json
	rm -r "$quarantine"
done

for kind in truncate zeros; do
	cp "$work/good" "$nb"
	damage "$kind" "$nb" "$last"
	expecting="a torn last write ($kind)"
	expect 1 start 0
	is "[outage] $expecting: the records before it are served" "$(names)" "first middle"
	expect 1 stop 0
done
ok "a torn last write is not reported" test ! -e "$quarantine"

cp "$work/good" "$nb"
while read -r transaction; do
	(ulimit -c 0 && ovsdb-tool transact "$nb" "$transaction" || exit) &>/dev/null || crashed=yes
done < <(fatal_transactions fatal)
[[ ${crashed-} ]] || finish # this Open vSwitch is not affected
cp "$nb" "$work/fatal"
fatal=$(last_record_offset "$nb")

expecting="a fatal last record"
expect 1 start 0
is "[outage] $expecting: the records before it are served" "$(names | xargs -n1 | sort | xargs)" \
	"fatal first last middle"
expect 1 stop 0
ok "[data-loss] $expecting: the reference is kept" grep -q '"uuid"' <(
	ovsdb-tool query "$nb" '["OVN_Northbound",{"op":"select","table":"Port_Group","where":[],"columns":["ports"]}]'
)
is "[outage] $expecting: a retry of its transaction succeeds" \
	"$(ulimit -c 0 && ovsdb-tool transact "$nb" "$(fatal_transactions fatal | tail -n 1)")" '[{"count":1}]'
ok "[data-loss] $expecting: the file is preserved" cmp "$quarantine"/*.db "$work/fatal"
ok "$expecting: the report names it" grep -q "\"offset\": $fatal," "$quarantine"/*.json
rm -r "$quarantine"

expecting="a fatal record with a successor"
cp "$work/fatal" "$nb"
tail -c +$((last + 1)) "$work/good" >>"$nb"
cp "$nb" "$work/damaged"
expect 1 start 1 "^the record at offset $fatal crashes ovsdb-server; .*: truncate -s $fatal $nb\$"
expect 1 stop 0
ok "[data-loss] $expecting: the file is unchanged" cmp "$nb" "$work/damaged"
ok "[data-loss] $expecting: and preserved" cmp "$quarantine"/*.db "$work/damaged"
truncate -s "$fatal" "$nb"
expect 1 start 0
expect 1 stop 0
rm -r "$quarantine"

# The server and ovsdb-tool both fail on the whole file, and would load a shorter one.
mkdir "$work/failing"
host_path=$work/failing:$host_path
for failure in 'kill -KILL $$' 'echo virtual memory exhausted; kill -ABRT $$' 'exit 1'; do
	# shellcheck disable=SC2016 # for the script
	printf '#!/bin/sh\n[ "$1" != query ] || ! grep -q \\"last\\" "$2" || { ulimit -c 0; %s; }\nexec %s "$@"\n' \
		"$failure" "$(command -v ovsdb-tool)" >"$work/failing/ovsdb-tool"
	printf '#!/bin/sh\nexit 1\n' >"$work/failing/ovsdb-server"
	chmod +x "$work"/failing/*
	cp "$work/good" "$nb"
	expecting="a start that fails with '$failure'"
	expect 1 start 1 .
	ok "[data-loss] $expecting: the file is unchanged" cmp "$nb" "$work/good"
done

finish
