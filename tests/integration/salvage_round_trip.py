# SPDX-License-Identifier: Apache-2.0
"""Random lost inserts, updates and deletions in every column of the installed schemas.

The printed script and --apply must each make the active equal to the former active.
OVNHA_TEST_SEED=N chooses other values."""

import functools
import os
import random
import uuid

from salvage_lab import Lab, Uuids, assert_same_rows, load_schema, main, same

SEED = int(os.environ.get("OVNHA_TEST_SEED", "1"))
STRINGS = ["", " ", "0", "false", "[]", "{}", "--", "-x", "@r0", "a=b", "a:b,c", "it's", '"', "\\", "\\n",
           "$(false) `false` $x *", "line\nbreak\r\t\x01\x7f", "#", "é漢😀", "set", "ovnha-x",
           "00000000-0000-0000-0000-000000000001"]
DERIVED = {"nb_cfg", "sb_cfg", "hv_cfg", "nb_cfg_timestamp", "sb_cfg_timestamp", "hv_cfg_timestamp",
           "nb_ic_cfg", "sb_ic_cfg", "up", "dynamic_addresses", "status", "ipv6_prefix",
           "network_function_active"}


def expand(base):
    return {"type": base} if isinstance(base, str) else base


def refers_to_own_uuid(operation):
    """ovsdb-server does not count such a reference, even into another table, and deletes the child."""
    return (operation.get("uuid") or operation["where"][0][2][1]) in str(operation.get("row"))


class Writer:
    """Makes random transactions that the schema allows."""

    def __init__(self, lab, seed, shared=0.3):
        self.random, self.server = random.Random(seed), lab.former
        self.tables, self.db = lab.schema["tables"], lab.db
        self.rows, self.operations, self.uuids = {}, [], Uuids(self.random, shared)

    def columns(self, table):
        return {name: {"key": c["type"]} if isinstance(c["type"], str) else c["type"]
                for name, c in self.tables[table]["columns"].items()
                if not c.get("ephemeral") and not (self.db.endswith("nb") and name in DERIVED)}

    def existing(self, table):
        return sorted(key[1] for key in self.rows if key[0] == table)

    def reference(self, base, depth):
        table = base["refTable"]
        is_child = not self.tables[table].get("isRoot") and base.get("refType") != "weak"
        if self.existing(table) and (not is_child or self.random.random() < 0.2 or
                                     self.tables[table].get("maxRows")):
            return ["uuid", self.random.choice(self.existing(table))]
        return ["uuid", self.insert(table, depth + 1)]

    def atom(self, base, depth):
        choose = self.random.choice
        if "enum" in base:
            return choose(base["enum"][1]) if isinstance(base["enum"], list) else base["enum"]
        if "refTable" in base:
            return self.reference(base, depth)
        if base["type"] == "integer":
            low, high = base.get("minInteger", -2**63), base.get("maxInteger", 2**63 - 1)
            return choose([low, high, min(max(0, low), high), self.random.randint(low, high)])
        if base["type"] == "string":
            text = choose(STRINGS) + choose(["", str(self.random.randrange(1000))])
            return text.ljust(base.get("minLength", 0))[:base.get("maxLength", 1000)]
        return choose({"boolean": [False, True], "real": [0.0, 1.0, -0.1, 1e300, 2.5e-10],
                       "uuid": [["uuid", self.uuid()]]}[base["type"]])

    def value(self, kind, depth):
        low, high = kind.get("min", 1), kind.get("max", 1)
        size = low if depth > 1 and "refTable" in str(kind) else self.random.randint(
            low, 3 if high == "unlimited" else min(high, 3))
        keys = {repr(key): key for key in (self.atom(expand(kind["key"]), depth) for _ in range(size))}
        if "value" in kind:
            return ["map", [[key, self.atom(expand(kind["value"]), depth)] for key in keys.values()]]
        return ["set", list(keys.values())]

    def uuid(self):
        return str(uuid.UUID(int=self.random.getrandbits(128)))

    def insert(self, table, depth=0):
        new = self.uuids.new(table)
        row = {name: self.value(kind, depth) for name, kind in self.columns(table).items()}
        self.operations.append({"op": "insert", "table": table, "uuid": new, "row": row})
        return new

    def change(self, table, action):
        if action == "insert":
            self.insert(table)
        elif self.existing(table):
            where = [["_uuid", "==", ["uuid", self.random.choice(self.existing(table))]]]
            row = {name: self.value(kind, 0) for name, kind in self.columns(table).items()
                   if action == "update" and self.random.random() < 0.6}
            self.operations.append({"op": action, "table": table, "where": where,
                                    **({"row": row} if action == "update" else {})})

    def write(self, actions):
        """Each action on each table.  What breaks an index or a reference is tried again."""
        for action in actions:
            self.rows = self.server.dump(list(self.tables))
            for table, definition in self.tables.items():
                if action != "update" and (table.endswith("_Global") or not definition.get("isRoot")):
                    continue
                for _ in range(5):
                    self.operations = []
                    self.change(table, action)
                    if any(map(refers_to_own_uuid, self.operations)):
                        continue
                    results = self.server.attempt([*self.operations, {"op": "comment", "comment": "x"}])
                    if not any(result and "error" in result for result in results):
                        break


def comparable(lab, server):
    """ovn-northd allocates a port's tag if there is a request for one."""
    rows = lab.dump(server)
    for (table, _), row in rows.items():
        if table == "Logical_Switch_Port" and row["tag_request"]:
            row["tag"] = None
    return rows


def round_trip(db, actions, options=(), schema=None, shared=0):
    with Lab(db, schema) as lab:
        writer = Writer(lab, SEED, shared)
        writer.write(["insert", "insert"] if not options else [])
        lab.fork()
        writer.write(actions)
        lab.preserve()
        expected = comparable(lab, lab.former)
        assert expected != comparable(lab, lab.active)
        report = lab.report(*options)
        same([entry for kind in ("rows", "links", "changed", "deleted", "unlinks")
              for entry in report[kind] if entry["conflict"]], [])
        if not schema and not shared:
            other = lab.copy(lab.active, "other")
            lab.run_script(lab.salvage(*options), other)
            assert_same_rows(comparable(lab, other), expected)
        lab.apply(*options)
        assert_same_rows(comparable(lab, lab.active), expected)
        assert "Nothing to apply; changes skipped: 0" in lab.apply(*options)


def schema_with_other_types():
    """OVN has no reals, and ovn-nbctl knows only its own schema."""
    schema = load_schema("ic-nb")
    del schema["cksum"]
    for atom in ("real", "boolean", "integer", "string", "uuid"):
        many = {"min": 0, "max": "unlimited"}
        for name, kind in (("one", {}), ("optional", {"min": 0}), ("set", many),
                           ("some", {"max": 3}), ("map", {**many, "value": "real"})):
            schema["tables"]["Transit_Switch"]["columns"][name + "_" + atom] = {"type": {"key": atom, **kind}}
    return schema


EVERYTHING = ["insert", "update", "delete", "insert", "update"]
if __name__ == "__main__":
    main([("%s, seed %d: nothing is lost in a round trip" % (name, SEED), functools.partial(round_trip, *arguments))
          for name, *arguments in (("Northbound", "nb", EVERYTHING),
                                   ("UUIDs in several tables", "nb", EVERYTHING, [], None, 0.3),
                                   ("IC Northbound", "ic-nb", EVERYTHING),
                                   ("Southbound", "sb", ["insert", "insert", "update"], ["--all"]),
                                   ("IC Southbound", "ic-sb", ["insert", "insert", "update"], ["--all"]),
                                   ("other types", "ic-nb", EVERYTHING, [], schema_with_other_types()))])
