#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# cli/ovnha.schema.json describes exactly the keys and codes of `ovnha status --json`.  The output of the
# other commands is validated where it is produced: look for json_schema.py.

# shellcheck disable=SC2317 # status_fits is called by ok and refused
# shellcheck disable=SC2016 # $defs is a key of the schema

set -eu
# shellcheck source=tests/lib/tap.sh
. "$OVNHA_SRCDIR/tests/lib/tap.sh"

command -v python3 >/dev/null || skip_all "there is no python3"
cd "$OVNHA_SRCDIR"
export LC_ALL=C

# With these changes, the output has every key.
readonly COMPLETE="failure node2; node1 banned; synchronous; node1 backup 1"

status() { # CHANGES: as in overview_text.h
	"$OVNHA_BUILDDIR/tests/released/overview" "$1" | sed -n 1p
}

status_fits() { # CHANGES [SED-SCRIPT]
	status "$1" | sed "${2-}" | tests/lib/json_schema.py status
}

with_schema() { # PYTHON: which has the definitions in `defs`
	python3 -c 'import json, os, sys
schema = json.load(open(os.environ["OVNHA_BUILDDIR"] + "/cli/ovnha.schema.json"))
defs = schema["$defs"]'$'\n'"$1"
}

unused_keys() {
	status "$COMPLETE" | with_schema '
def compare(definition, value, path):
    if "items" in definition and value:
        compare(definition["items"], value[0], path)
    for key, inner in definition.get("properties", {}).items():
        if key in value:
            compare(inner, value[key], f"{path}.{key}")
        else:
            print(f"{path}.{key}")
compare(defs["status"], json.load(sys.stdin), "status")'
}

differing_codes() { # DEFINITION FILE PREFIX: prints those that only the schema or only FILE has
	comm -3 <(grep -oP "$3"'"\K[a-z-]+' "$2" | sort) <(with_schema '
for one in defs["'"$1"'"]["anyOf"]:
    for code in [one["const"]] if "const" in one else one.get("enum", []):
        print(code)' | sort)
}

ok "the schema is valid" with_schema 'import jsonschema; jsonschema.Draft202012Validator.check_schema(schema)'
ok "a status with every key fits" status_fits "$COMPLETE"
ok "a status without any source fits" status_fits "no-cluster; no-helper"
refused "a key without a description is rejected" status_fits "" 's/"online":/"on_line":/'
refused "a value of another type is rejected" status_fits "" 's/"online":true/"online":1/'
refused "a finding without a description is rejected" status_fits "node3 offline" 's/"code":"offline"/"code":"gone"/'
is "every described key is printed" "$(unused_keys 2>&1)" ""
is "the finding codes are those of the program" \
	"$(differing_codes finding_code cli/view/finding_kinds.h 'X\([A-Z_]+, ')" ""
is "a search for a finding's code yields just its description" \
	"$(grep '"offline"' "$OVNHA_BUILDDIR/cli/ovnha.schema.json" | sed 's/^ *//')" \
	'{"const": "offline", "description": "WARNING. A node is offline."},'
is "the reason codes are those of the program" \
	"$(differing_codes reason_code libovnha/protocol/reason.c '\[OVNHA_REASON_[A-Z_]+\] = \{')" ""
finish
