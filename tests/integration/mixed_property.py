# SPDX-License-Identifier: Apache-2.0
"""Mixes random transactions with every operation in which ovnha writes or loads a database.

The agent starts two real servers, and this test takes the daemons' place.  After each step every file must load,
and both servers must have the rows of the model.  The model follows RFC 7047, and never reads a server.

OVNHA_TEST_SEED=N chooses another order, and OVNHA_TEST_ROUNDS=N a longer one."""

import copy
import json
import os
import random
import shutil
import signal
import subprocess
import sys

import gate_lab
import undo_lab
from feeder_lab import Feeder
from gate_lab import Session, run, same, wait_for
from salvage_lab import Uuids, assert_same_rows, elements, load_schema, main

WORK = sys.argv[1]
SEED = int(os.environ.get("OVNHA_TEST_SEED", "1"))
ROUNDS = int(os.environ.get("OVNHA_TEST_ROUNDS", "2"))
DB, SCHEMA = "OVN_Northbound", load_schema("nb")
PORT, ROUTER_PORT = "Logical_Switch_Port", "Logical_Router_Port"

# {(TABLE, COLUMN): TARGET}.  Ports are garbage collected.
STRONG = {("Logical_Switch", "ports"): PORT, ("Logical_Router", "ports"): ROUTER_PORT}
WEAK = {("Port_Group", "ports"): PORT, ("Logical_Switch", "load_balancer"): "Load_Balancer",
        (PORT, "dhcpv4_options"): "DHCP_Options"}
REFERENCES = {**STRONG, **WEAK}
ROOTS = ["Logical_Switch", "Logical_Router", "Port_Group", "Load_Balancer", "DHCP_Options"]
TABLES = [*ROOTS, PORT, ROUTER_PORT]
# Recent schemas allow a router port without networks.
DEFAULT_NETWORKS = [""] * SCHEMA["tables"][ROUTER_PORT]["columns"]["networks"]["type"].get("min", 1)
# Children have their own UUIDs: see salvage_round_trip.refers_to_own_uuid().
UUIDS, CHILD_UUIDS = Uuids(random.Random(SEED)), Uuids(random.Random("child %d" % SEED))


def empty_row(table):
    row = {column: set() for owner, column in REFERENCES if owner == table}
    return {**row, "external_ids": set(), **({"networks": set(DEFAULT_NETWORKS)} if table == ROUTER_PORT else {})}


def drop_dangling(rows):
    """Returns the number of references that it has dropped from {(TABLE, UUID): {COLUMN: SET}}."""
    n = 0
    for (table, _), row in rows.items():
        for column in row:
            gone = {value for value in row[column] if (WEAK.get((table, column)), value) not in rows}
            if (table, column) in WEAK:
                row[column] -= gone
                n += len(gone)
    return n


class Transaction:
    """Builds operations, and applies them to a copy of the model."""

    def __init__(self, chance, rows):
        self.random, self.rows, self.operations = chance, copy.deepcopy(rows), []

    def pick(self, table):
        return self.random.choice(sorted(key for key in self.rows if key[0] == table) or [None])

    def on(self, op, key, **more):
        self.operations.append({"op": op, "table": key[0], "where": [["_uuid", "==", ["uuid", key[1]]]], **more})

    def insert(self, table):
        key = (table, (CHILD_UUIDS if table in STRONG.values() else UUIDS).new(table))
        self.rows[key] = empty_row(table)
        self.operations.append({"op": "insert", "table": table, "uuid": key[1],
                                "row": {"cidr" if table == "DHCP_Options" else "name": key[1]}})
        for (parent, column), child in STRONG.items():
            if child == table:
                self.mutate(self.pick(parent) or self.insert(parent), column, "insert", key[1])
        return key

    def mutate(self, key, column, mutator, value):
        self.on("mutate", key, mutations=[[column, mutator, ["uuid", value] if (key[0], column) in REFERENCES else value]])
        (self.rows[key][column].add if mutator == "insert" else self.rows[key][column].discard)(value)

    def set(self, key, column, values):
        atoms = [["uuid", value] if (key[0], column) in REFERENCES else value for value in sorted(values)]
        self.on("update", key, row={column: ["map" if column == "external_ids" else "set", atoms]})
        self.rows[key][column] = set(values)

    def delete(self, key):
        if key[0] in ROOTS:
            self.on("delete", key)
            del self.rows[key]
        for parent in sorted(self.rows):
            if STRONG.get((parent[0], "ports")) == key[0] and key[1] in self.rows[parent]["ports"]:
                self.mutate(parent, "ports", "delete", key[1])

    def touch(self, key):
        self.set(key, "external_ids", {("x", str(self.random.getrandbits(30)))})

    def weak_references(self):
        return [(key, column, (WEAK[key[0], column], value)) for key, row in sorted(self.rows.items())
                for column in row if (key[0], column) in WEAK for value in sorted(row[column])
                if (WEAK[key[0], column], value) in self.rows]

    # The random changes.

    def add_row(self):
        self.insert(self.random.choice(TABLES))

    def delete_row(self):
        if key := self.pick(self.random.choice(TABLES)):
            self.delete(key)

    def add_reference(self):
        (table, column), target = self.random.choice(sorted(WEAK.items()))
        key, value = self.pick(table) or self.insert(table), self.insert(target)[1]
        self.set(key, column, {value} | (self.rows[key][column] if table != PORT else set()))

    def remove_reference(self):
        for key, column, target in self.random.sample(self.weak_references(), bool(self.weak_references())):
            self.mutate(key, column, "delete", target[1])

    def leave_dangling(self):
        """ovsdb-server keeps the reference if the row that has it is changed first."""
        for key, _, target in self.random.sample(self.weak_references(), bool(self.weak_references())):
            self.touch(key)
            self.delete(target)

    def touch_referrers(self):
        for key, _, _ in self.weak_references():
            self.touch(key)

    def change_networks(self):
        key = self.pick(ROUTER_PORT) or self.insert(ROUTER_PORT)
        network = "10.%d.%d.1/24" % (self.random.randrange(256), self.random.randrange(256))
        choices = [{network}, {network}, DEFAULT_NETWORKS, self.rows[key]["networks"] | {network}]
        self.set(key, "networks", self.random.choice(choices))

    def add_default_networks(self):
        self.insert(ROUTER_PORT)

    def commit(self):
        held = {(child, value) for (table, _), row in self.rows.items() for (parent, column), child in STRONG.items()
                if parent == table for value in row[column]}
        self.rows = {key: row for key, row in self.rows.items() if key[0] in ROOTS or key in held}
        drop_dangling(self.rows)
        return self.operations


class Node(undo_lab.Node):
    def __init__(self, lab, number):
        self.lab, self.number, self.node, self.name, self.feeder = lab, number, "node%d" % number, DB, None
        self.home = self.directory = "%s/%s" % (WORK, self.node)
        self.state, self.schema = self.home + "/durable/ovndb", SCHEMA
        self.file = self.path = self.home + "/db/ovnnb_db.db"
        self.unix, self.control = self.home + "/run/ovnnb_db.sock", self.home + "/run/ovnnb_db.ctl"
        self.method = "unix:" + self.unix
        self.start()
        os.symlink("state", self.home + "/durable")
        for path in (self.state + "/undo", self.state + "/aside", self.home + "/run/ovndb"):
            os.makedirs(path, exist_ok=True)
        self.report("may be promoted", True)
        for command in ("renew", "renew-open"):
            with open(self.home + "/" + command, "w") as file:
                file.write("{}")
        control = self.home + "/run/ovndb/helper.ctl"
        lab.processes.append(subprocess.Popen([os.environ["OVNHA_BUILDDIR"] + "/tests/lib/fake_helper", control, self.home]))
        wait_for(lambda: os.path.exists(control))

    def agent(self, action):
        run("bash", WORK + "/agent", str(self.number), action)

    def start(self):
        self.agent("start")
        with open(self.home + "/run/ovnnb_db.pid") as file:
            self.pid = int(file.read())

    def crash_and_start(self):
        self.detach_feeder()
        os.kill(self.pid, signal.SIGKILL)
        self.agent("stop")
        before = os.stat(self.file)
        self.start()
        with open(self.file, "rb") as file:
            appended = file.read()[before.st_size:] if os.fstat(file.fileno()).st_ino == before.st_ino else b""
        assert b"_comment" not in appended, "undo would take this node for the active one"

    def ctl(self, method, *arguments):
        return Session(self.control).call(method, *arguments)

    def feeder_options(self):
        return "--database", self.file

    def is_replica(self):
        return "state: backup" in self.ctl("ovsdb-server/sync-status")

    def detach_feeder(self):
        if self.feeder:
            self.feeder.stop()
        self.feeder = None

    def connect(self, source, excluded=()):
        self.promote()
        self.ctl("ovsdb-server/set-sync-exclude-tables", ",".join(DB + ":" + table for table in excluded))
        self.ctl("ovsdb-server/set-active-ovsdb-server", source)
        self.ctl("ovsdb-server/connect-active-ovsdb-server")

    def resume(self, active):
        """Returns False if the feeder asked for a reload instead."""
        self.detach_feeder()
        self.feeder = Feeder(self, active, active.method, ())
        self.connect("unix:" + self.feeder.socket, SCHEMA["tables"])
        while (status := self.feeder.until(lambda s: s["question"] or s["failure"] or s["state"] == "replicating"))["question"]:
            self.feeder.answer()
        assert status["failure"] in (None, "reload"), status
        if status["failure"]:
            self.detach_feeder()
            self.connect(active.method)
        return not status["failure"]

    def rows(self):
        results = self.attempt([{"op": "select", "table": table, "where": []} for table in TABLES])
        return {(table, row["_uuid"][1]): {
            column: {atom[1] if (table, column) in REFERENCES else tuple(atom) if isinstance(atom, list) else atom
                     for atom in elements(row[column])} for column in empty_row(table)}
                for table, result in zip(TABLES, results) for row in result["rows"]}


class Site(gate_lab.Lab):
    def __init__(self):
        super().__init__()
        self.random, self.feeders, self.rows, self.seen, self.n_files = random.Random(SEED), [], {}, set(), 0
        self.active, self.replica = Node(self, 2), Node(self, 3)
        self.active.promote()
        if not self.active.dump(["NB_Global"]):
            self.active.transact({"op": "insert", "table": "NB_Global", "row": {}})
        self.resume()
        for change in ["add_reference"] * 8:
            self.commit(change)
        self.check()

    def commit(self, *changes):
        transaction = Transaction(self.random, self.rows)
        for change in changes:
            getattr(transaction, change)()
        self.active.transact(*transaction.commit())
        self.rows = transaction.rows

    def write(self):
        changes = ["add_row", "delete_row", "add_reference", "add_reference", "remove_reference", "change_networks"]
        for fixed in self.random.sample([[], [], ["add_default_networks"], ["change_networks"], ["leave_dangling"]], 5):
            self.commit(*fixed, *self.random.sample(changes, self.random.randint(not fixed, 2)))

    def check(self):
        self.replica.catch_up(self.active)
        assert self.replica.is_replica(), "[split-brain] the replica has made itself active"
        for node in self.active, self.replica:
            rows = node.rows()
            if drop_dangling(rows):
                self.seen.add("dangling reference")
            assert_same_rows(rows, self.rows)
            self.check_file(node)

    def check_file(self, node):
        """Open vSwitch before 3.1.3 cannot load every file that it writes, unless the agent has prepared it."""
        done = subprocess.run(["ovsdb-tool", "query", node.file, json.dumps([DB])], capture_output=True, text=True)
        if "diff has size error" not in done.stderr:
            same((done.returncode, done.stderr), (0, ""))
        elif "refused file" not in self.seen:
            self.seen.add("refused file")
            os.makedirs(WORK + "/node4/db")
            shutil.copy(node.file, WORK + "/node4/db")
            rows = Node(self, 4).rows()
            drop_dangling(rows)
            assert_same_rows(rows, self.rows)

    def exercise(self):
        """Removing a reference crashes a server that had it dangling when its target returned."""
        references = Transaction(self.random, self.rows).weak_references()
        for removes in True, False:
            transaction = Transaction(self.random, self.rows)
            for key, column, target in references:
                transaction.mutate(key, column, "delete" if removes else "insert", target[1])
            self.active.transact(*transaction.commit())
            self.rows = transaction.rows
            self.check()

    def new_path(self):
        self.n_files += 1
        return "%s/file%d" % (WORK, self.n_files)

    def disturb(self):
        """Changes how the servers have their rows, but not the rows."""
        for step in self.random.sample([self.compact, self.restart_active, self.restart_replica, self.resume], 4):
            if self.random.random() < 0.35:
                step()
                self.check()

    # The steps.

    def resume(self):
        if not self.replica.resume(self.active):
            self.seen.add("reload")

    def compact(self):
        self.random.choice([self.active, self.active, self.replica]).compact()

    def restart_replica(self):
        self.replica.crash_and_start()
        self.resume()

    def restart_active(self):
        self.replica.detach_feeder()
        self.active.crash_and_start()
        self.active.promote()
        self.resume()

    def switchover(self):
        self.replica.detach_feeder()
        self.replica.promote()
        self.active, self.replica = self.replica, self.active
        self.resume()

    def absence(self):
        self.replica.detach_feeder()
        self.replica.promote()
        self.write()
        self.resume()

    def undo(self):
        since, before = undo_lab.now(), self.rows
        self.write()
        until = undo_lab.now()
        self.disturb()
        self.active.undo(since, until, "--yes")
        self.rows = before

    def restore(self, is_backup=True):
        path, before = self.new_path(), self.rows
        if is_backup:
            self.active.ovnha("backup", "--to", path)
        else:
            shutil.copy(self.random.choice([self.active, self.replica]).file, path)
        self.write()
        self.disturb()
        self.active.ovnha("restore", "--yes", path)
        self.rows = before

    def restore_file(self):
        self.restore(is_backup=False)

    def salvage_backup(self, by_script=False):
        self.commit("touch_referrers")  # Salvage overwrites a newer value, but does not remove a newer key.
        path, before = self.new_path(), self.rows
        self.active.ovnha("backup", "--to", path)
        self.commit("leave_dangling")
        self.disturb()
        self.salvage(path, by_script)
        self.rows = before

    def salvage_backup_by_script(self):
        self.salvage_backup(by_script=True)

    def salvage(self, name, by_script):
        if by_script:
            run("sh", "-e", input=self.active.ovnha("salvage", "--force", name),
                env=dict(os.environ, OVN_NB_DB=self.active.method))
        else:
            self.active.ovnha("salvage", "--apply", "--yes", "--force", name)

    def failover(self):
        """The former active node has writes that are lost, resumes, and they are salvaged."""
        before = self.rows
        self.replica.detach_feeder()
        self.replica.promote()
        self.write()
        name, aside = "nb-none-20260101T%06dZ" % int(self.new_path().rpartition("file")[2]), self.replica.state + "/aside"
        shutil.copy(self.active.file, "%s/%s.db" % (aside, name))
        lost, self.rows = self.rows, before
        self.switchover()
        self.check()
        if self.random.random() < 0.5:
            self.exercise()
        with open(aside + "/places.json", "w") as file:
            json.dump([{"db": "nb", "file": self.active.file, "socket": self.active.method,
                        "control": self.active.control}], file)
        self.salvage(name, by_script=False)
        self.rows = lost


def mixed_steps():
    site, steps = Site(), ["write", "compact", "restart_active", "restart_replica", "switchover", "absence", "undo",
                           "restore", "restore_file", "salvage_backup", "salvage_backup_by_script", "failover"]
    try:
        for step in [step for _ in range(ROUNDS) for step in site.random.sample(steps, len(steps))]:
            print("#", step, flush=True)
            getattr(site, step)()
            site.check()
            if site.random.random() < 0.5:
                site.exercise()
        site.exercise()
    finally:
        for feeder in site.feeders:
            feeder.stop()
        site.close()
    print("# seen:", ", ".join(sorted(site.seen)))
    assert "dangling reference" in site.seen, "no transaction left a dangling reference"


main([("[data-loss] seed %d: the servers have the model's rows after every step" % SEED, mixed_steps)])
