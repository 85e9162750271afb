#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""json_schema.py NAME: validates the output of ovnha --json, on standard input, against the definition NAME
in cli/ovnha.schema.json.  Unlike the installed schema, it rejects a key that has no description."""

import functools
import json
import pathlib
import re
import sys

import jsonschema

SCHEMA = pathlib.Path(__file__).resolve().parents[2] / "cli/ovnha.schema.json"


def close(node):
    if "properties" in node:
        assert all(re.fullmatch("[a-z_]+", key) for key in node["properties"]), list(node["properties"])
        node.setdefault("additionalProperties", False)
    return node


@functools.cache
def validator(name):
    installed = json.loads(SCHEMA.read_text())
    reference = {"$ref": f"#/$defs/{name}"}
    assert reference in installed["anyOf"], f"{SCHEMA} has no output named {name}"
    closed = json.loads(SCHEMA.read_text(), object_hook=close)
    return jsonschema.Draft202012Validator({"$defs": closed["$defs"], **reference})


def validate(name, text):
    """Returns the parsed output."""
    output = json.loads(text)
    errors = [f"{'.'.join(map(str, error.absolute_path)) or name}: {error.message}"
              for error in validator(name).iter_errors(output)]
    assert not errors, f"cli/ovnha.schema.json does not describe this output: {errors}"
    assert next(iter(output)) == "schema", "the first key is not 'schema'"
    return output


if __name__ == "__main__":
    validate(sys.argv[1], sys.stdin.read())
