# SPDX-License-Identifier: Apache-2.0
"""Reverts random windows of random histories, and compares full dumps of a real server.

The expected results come from the dumps that are taken after each transaction, not from the file.
OVNHA_TEST_SEED=N chooses other histories, and OVNHA_TEST_ROUNDS=N more windows."""

import collections
import os
import random
import uuid

from salvage_lab import assert_same_rows, main, same
from salvage_round_trip import Writer, comparable
from undo_lab import Lab, now

SEED = int(os.environ.get("OVNHA_TEST_SEED", "1"))
ROUNDS = int(os.environ.get("OVNHA_TEST_ROUNDS", "12"))

# Few names and keys, so that transactions collide.  Ports and ACLs are garbage collected, ACLs can have several
# parents, port groups and switches have weak references, and three tables have an index.
ROOTS = ["Logical_Switch", "Port_Group", "Address_Set", "Load_Balancer"]
TABLES = ROOTS + ["Logical_Switch_Port", "ACL"]
REFERENCES = [("Logical_Switch", "ports", "Logical_Switch_Port"), ("Logical_Switch", "acls", "ACL"),
              ("Port_Group", "acls", "ACL"), ("Port_Group", "ports", "Logical_Switch_Port"),
              ("Logical_Switch", "load_balancer", "Load_Balancer")]
WEAK = {(table, column): target for table, column, target in REFERENCES[3:]}
EXISTS = ("", "")


class History:
    def __init__(self, node, chance):
        self.node, self.random = node, chance
        self.dumps, self.times = [node.dump(TABLES)], [now()]

    def pick(self, table):
        """Mostly a row that this history has changed already."""
        rows = sorted(key for key in self.dumps[-1] if key[0] == table)
        changed = [key for key in rows if self.dumps[0].get(key) != self.dumps[-1][key]]
        rows = changed if changed and self.random.random() < 0.8 else rows
        return self.random.choice(rows)[1] if rows else self.uuid()

    def collide(self):
        """Renames a row that this history has changed or renamed already, or takes a name that it has freed."""
        first, last = self.dumps[0], self.dumps[-1]
        options = []
        for key in sorted(first):
            where = [["_uuid", "==", ["uuid", key[1]]]]
            if key in last and last[key] != first[key]:
                options.append([{"op": "update", "table": key[0], "where": where, "row": {"name": self.uuid()[:8]}}])
            if key[0] in ROOTS and (key not in last or last[key]["name"] != first[key]["name"]):
                options.append([{"op": "insert", "table": key[0], "uuid": self.uuid(),
                                 "row": {"name": first[key]["name"][0]}}])
        return self.random.choice(options or [[]])

    def uuid(self):
        return str(uuid.UUID(int=self.random.getrandbits(128)))

    def on(self, op, table, **more):
        return {"op": op, "table": table, "where": [["_uuid", "==", ["uuid", self.pick(table)]]], **more}

    def insert(self, table, new):
        row = {"direction": "to-lport", "action": "drop"} if table == "ACL" else {}
        return {"op": "insert", "table": table, "uuid": new, "row": {"name": self.random.choice("abcdefgh"), **row}}

    def operations(self):
        choose = self.random.choice
        parent, column, child = choose(REFERENCES)
        table, new, key, value = choose(TABLES), self.uuid(), choose("xy"), choose("123")

        def mutate(table, column, *mutations):
            return self.on("mutate", table, mutations=[[column, *mutation] for mutation in mutations])

        target = ["uuid", self.pick(child)]
        return choose([
            self.collide(), self.collide(), self.collide(),
            [self.insert(choose(ROOTS), new)], [self.insert(parent, new)], [self.on("delete", choose(ROOTS))],
            *2 * [[self.insert(child, new), mutate(parent, column, ["insert", ["uuid", new]])]],
            [mutate(parent, column, ["insert", target])],
            [{**mutate(parent, column, ["delete", target]), "where": []}],
            [mutate(parent, column, ["delete", target]), mutate(parent, column, ["insert", target])],
            [mutate(parent, column, ["delete", target])],
            [self.on("update", table, row={"name": choose("abcdefgh")})],
            [mutate(table, "external_ids", ["delete", key], ["insert", ["map", [[key, value]]]])],
            [mutate(table, "external_ids", ["delete", key])],
            [mutate(choose(["Address_Set", "Logical_Switch_Port"]), "addresses", [choose(["insert", "delete"]), value])],
        ])

    def write(self, n):
        """What breaks an index or changes nothing is tried again."""
        goal = len(self.dumps) + n
        while len(self.dumps) < goal:
            self.node.attempt([op for _ in range(self.random.randint(1, 3)) for op in self.operations()])
            dump = self.node.dump(TABLES)
            if dump != self.dumps[-1]:
                self.dumps.append(dump)
                self.times.append(now())
                if self.random.random() < 0.05:
                    self.node.compact()


def values(row_key, row):
    """{(COLUMN, KEY): VALUE}: the units in which changes conflict."""
    if row is None:
        return {}
    found = {EXISTS: True}
    for column, elements in row.items():
        if column == "external_ids":
            found.update({(column, key): value for key, value in elements})
        elif (row_key[0], column) in [entry[:2] for entry in REFERENCES]:
            found.update({(column, element[1]): True for element in elements})
        elif row_key[0] == "Address_Set" and column == "addresses":
            found.update({(column, element): True for element in elements})
        else:
            found[column, ""] = elements
    return found


def find_writes(dumps):
    """{ROW: {UNIT: [(TRANSACTION, VALUE BEFORE), ...]}}.  Insertions and deletions write only the existence."""
    writes = collections.defaultdict(lambda: collections.defaultdict(list))
    for number, (before, after) in enumerate(zip(dumps, dumps[1:])):
        for key in {*before, *after}:
            old, new = values(key, before.get(key)), values(key, after.get(key))
            for unit in {*old, *new} if old and new else [EXISTS]:
                if old.get(unit) != new.get(unit):
                    writes[key][unit].append((number, old.get(unit)))
    return writes


def reverted(writes, selected, value):
    for number, before in reversed(writes):
        if number not in selected:
            break
        value = before
    return value


def check(dumps, selected, result, report):
    """Each value is either kept or reverted, and it is kept against the rule only with a conflict."""
    writes = find_writes(dumps)
    skipped = {entry["uuid"]: entry["conflict"] for kind in ("rows", "links", "changed", "deleted", "unlinks")
               for entry in report[kind] if entry["skipped"]}
    for key in {*writes, *dumps[-1], *result}:
        last = values(key, next((dump[key] for dump in reversed(dumps) if key in dump), None))
        existed, found, own = key in dumps[-1], values(key, result.get(key)), writes[key]
        should_exist = bool(reverted(own[EXISTS], selected, existed))
        assert bool(found) == should_exist or (key[1] in skipped and bool(found) == existed), (key, "existence")
        if existed and not found:
            assert all(number in selected for unit in own.values() for number, _ in unit), (key, "a later change is lost")
        for unit in {*last, *found, *own} - {EXISTS} if found else []:
            allowed = [reverted(own[unit], selected, last.get(unit))]
            allowed += [last.get(unit)] if key[1] in skipped and existed else []
            if not existed and (key[0], unit[0]) in WEAK and (WEAK[key[0], unit[0]], unit[1]) not in result:
                allowed = [None]
            assert found.get(unit) in allowed, (key, unit, found.get(unit), allowed)
    if all(number in selected for number in range(min(selected), len(dumps) - 1)):
        same(skipped, {})
        assert_same_rows(result, dumps[min(selected)])
    return set(skipped.values())


def random_windows():
    chance, seen = random.Random(SEED), set()
    with Lab() as lab:
        node = lab.former
        History(node, chance).write(25)
        for number in range(ROUNDS):
            history = History(node, chance)
            history.write(12)
            first = chance.randrange(8)
            last = 12 if number % 4 == 0 else chance.randint(first + 1, 10)
            window, selected, ids = (history.times[first], history.times[last]), set(range(first, last)), []
            if number % 4 == 1:
                listed = node.undo_json(*window)["transactions"]
                same(len(listed), last - first)
                selected = set(chance.sample(sorted(selected), (len(selected) + 1) // 2))
                ids = [listed[i - first]["id"] for i in selected]
            n = node.count_records()
            report = node.undo_json(*window, "--yes", *ids, codes=[0, 1])
            same(node.count_records(), n + (report["applied"] > 0))
            seen |= check(history.dumps, selected, node.dump(TABLES), report)
            same((number, node.undo_json(*window, "--yes", *ids, codes=[0, 1])["applied"]), (number, 0))
            node.undo_json(*window, "--yes", "--force", *ids, codes=[0, 1])
    print("# conflicts:", *sorted(seen))
    assert seen, "no history had a conflict"


def every_column():
    with Lab() as lab:
        node, writer = lab.former, Writer(lab, SEED)
        writer.write(["insert", "insert"])
        states = []
        for actions in (["update", "delete"], ["insert", "update"]):
            states.append((now(), comparable(lab, node)))
            writer.write(actions)
            node.compact()
        for since, expected in reversed(states):
            node.undo(since, None, "--yes")
            assert_same_rows(comparable(lab, node), expected)


main([("seed %d: a window is reverted, and later changes are kept" % SEED, random_windows),
      ("seed %d: every column of Northbound is reverted" % SEED, every_column)])
