#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# ovnha upgrade-check on real servers; the daemon's answers are the test's.

# shellcheck disable=SC2317 # check is called by ok

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"
# shellcheck source=tests/lib/hosts.sh
. "$OVNHA_SRCDIR/tests/lib/hosts.sh"

new=$work/new/usr/share/ovn
mkdir -p "$work/run/ovndb" "$work/answers" "$work/tmp" "$new"
cp /usr/share/ovn/ovn-{nb,sb}.ovsschema "$new"

release() { # VERSION PYTHON-STATEMENT
	python3 -c 'import json, sys
with open("/usr/share/ovn/ovn-nb.ovsschema") as f:
    schema = json.load(f)
schema["version"] = sys.argv[1]
switch = schema["tables"]["Logical_Switch"]
actions = schema["tables"]["ACL"]["columns"]["action"]["type"]["key"]["enum"][1]
exec(sys.argv[2])
json.dump(schema, sys.stdout)' "$@" >"$new/ovn-nb.ovsschema"
}

check() { # CODE PATTERN [DIRECTORY]
	local code=0 text
	text=$(LD_LIBRARY_PATH=$OVNHA_BUILDDIR/libovnha/.libs OVNHA_STATE_DIR=$work/run TMPDIR=$work/tmp \
		CIB_file=$work/cib.xml timeout 120 "$OVNHA_BUILDDIR/cli/ovnha" upgrade-check "${3-$work/new}" 2>&1) || code=$?
	# shellcheck disable=SC2053 # a pattern
	[[ $code == "$1" && $text == *$2* ]] || { echo "exit code $code: $text"; return 1; }
}

expect 1 start 0
expect 1 promote 0
cat >"$work/answers/judge" <<JSON
{"record": "{\"format\":1,\"generation\":\"6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11\",\"counter\":7,\"revision\":3,\"active\":\"node1\",\"in-sync\":{\"node1\":\"\"},\"leaving\":{},\"attempt\":\"\",\"attempt-counter\":0,\"attempt-node\":\"\"}",
"candidacy": "may be promoted", "reason": "", "serving": true, "node": "node1", "nodes": {},
"databases": [{"name": "nb", "socket": "$(socket 1 nb)"}, {"name": "sb", "socket": "$(socket 1 sb)"}],
"record-file": "$work/record.json"}
JSON
"$OVNHA_BUILDDIR/tests/lib/fake_helper" "$work/run/ovndb/helper.ctl" "$work/answers" &
wait_for 30 test -S "$work/run/ovndb/helper.ctl" || bail_out "no daemon"
nbctl 1 ls-add a -- acl-add a to-lport 1 ip4 drop -- set Logical_Switch a other_config:x=y
before=$(sha1sum "$(dbdir 1)"/*.db)

ok "the same schemas" check 0 "nb:*does not change*sb:*does not change*ovnha restart"
ok "a directory with the schema files" check 0 "does not change" "$new"
release 99.0.0 'switch["columns"]["new"] = {"type": "string"}'
ok "a new column" check 0 "to 99.0.0*replica can replicate.*ovnha restart"
release 99.0.0 'actions.append("new")'
ok "a wider type" check 0 "through the feeder*ovnha restart"
if command -v cibadmin >/dev/null; then
	sed '0,/<nvpair [^>]*name="master_ip"/s//<nvpair id="resync" name="resync" value="full"\/>&/' \
		"$OVNHA_SRCDIR/tests/data/pacemaker/plain.cib.xml" >"$work/cib.xml"
	ok "... with resync=full" check 1 "resync=full*crm_resource --restart --resource ovndb-clone"
	rm "$work/cib.xml"
fi
release 99.0.0 'actions.remove("reject")'
ok "a narrower type that the data fits" check 1 "cannot replicate: *ACL.action*crm_resource --restart"
release 99.0.0 'actions.remove("drop")'
ok "a narrower type that the data violates" check 2 "drop*Do not upgrade yet"
release 99.0.0 'del switch["columns"]["other_config"]'
ok "a removed column with a value" check 1 "drops 1 value, the first in Logical_Switch.other_config"
release 1.0.0 pass
ok "an older schema" check 2 "no upgrade"

release 99.0.0 'switch["columns"]["new"] = {"type": "nonsense"}'
ok "an invalid schema" check 3 "ovsdb-tool rejects*ovn-nb.ovsschema"
cp "$new/ovn-sb.ovsschema" "$new/ovn-nb.ovsschema"
ok "another database's schema" check 3 "is not a schema of OVN_Northbound"
: >"$new/ovn-nb.ovsschema"
ok "an empty file" check 3 "is not a schema of OVN_Northbound"
ok "a directory without schemas" check 3 "has no ovn-nb.ovsschema" "$work/answers"

is "[data-loss] the databases are unchanged" "$(sha1sum "$(dbdir 1)"/*.db)" "$before"
is "no copy is left" "$(ls -A "$work/tmp")" ""
expect 1 stop 0
finish
