#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""json_schema.py NAME [SCHEMA]: validates the output of ovnha --json, on standard input, against the definition
NAME in SCHEMA, by default that of the build.  Unlike the schema itself, it rejects a key that has no description."""

import json
import os
import pathlib
import re
import sys

import jsonschema


def close(node):
    if "properties" in node:
        assert all(re.fullmatch("[a-z_]+", key) for key in node["properties"]), list(node["properties"])
        node.setdefault("additionalProperties", False)
    return node


def main(name, path=None):
    path = path or os.environ["OVNHA_BUILDDIR"] + "/cli/ovnha.schema.json"
    schema = json.loads(pathlib.Path(path).read_text(), object_hook=close)
    reference = {"$ref": f"#/$defs/{name}"}
    assert reference in schema["anyOf"], f"{path} has no output named {name}"
    validator = jsonschema.Draft202012Validator({"$defs": schema["$defs"], **reference})

    output = json.load(sys.stdin)
    errors = [f"{'.'.join(map(str, error.absolute_path)) or name}: {error.message}"
              for error in validator.iter_errors(output)]
    assert not errors, f"cli/ovnha.schema.json.in does not describe this output: {errors}"
    assert next(iter(output)) == "schema", "the first key is not 'schema'"


if __name__ == "__main__":
    main(*sys.argv[1:])
