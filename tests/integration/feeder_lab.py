# SPDX-License-Identifier: Apache-2.0
"""Real ovsdb-servers with feeders, and the daemons' part in a resume."""

import copy
import hashlib
import json
import os
import subprocess
import uuid

import gate_lab
from gate_lab import DB, LIMIT, Process, Server, same, wait_for

FEEDER = os.environ.get("OVNHA_FEEDER", os.environ["OVNHA_BUILDDIR"] + "/feeder/ovnha-feeder")


def optional(key, **rest):
    return {"type": {"key": key, "min": 0, "max": "unlimited", **rest}}


def reference(table, strength):
    return {"type": "uuid", "refTable": table, "refType": strength}


SCHEMA = {"name": DB, "version": "1.0.0", "tables": {
    "Item": {"isRoot": True, "indexes": [["name"]], "columns": {
        "name": {"type": "string"}, "data": {"type": "string"}, "flag": {"type": "boolean"},
        "ratio": {"type": "real"}, "count": optional("integer", max=1),
        "tags": optional("string"), "options": optional("string", value="integer"),
        "parts": optional(reference("Part", "strong")),
        "peers": optional(reference("Item", "weak"))}},
    "Part": {"columns": {"size": {"type": "integer"}}},
    "Link": {"isRoot": True, "columns": {
        "target": {"type": "string"}, "status": {"type": "string", "ephemeral": True}}}}}


def uuid_of(name):
    return str(uuid.UUID(hashlib.sha256(name.encode()).hexdigest()[:32]))


def put(name, **columns):
    """Inserts an item that has the same UUID on every server."""
    return {"op": "insert", "table": "Item", "uuid": uuid_of(name), "row": {"name": name, **columns}}


def named(name):
    return {"table": "Item", "where": [["name", "==", name]]}


def change(name, **columns):
    return {"op": "update", **named(name), "row": columns}


def drop(name):
    return {"op": "delete", **named(name)}


LINKED_SCHEMA = copy.deepcopy(SCHEMA)
LINKED_SCHEMA["tables"]["Holder"] = {"isRoot": True, "columns": {
    "name": {"type": "string"}, "items": optional(reference("Item", "weak")), "required": optional("string", min=1)}}


def hold(name):
    """Inserts an item, and a row of LINKED_SCHEMA that refers to it weakly."""
    return put(name), {"op": "insert", "table": "Holder", "uuid": uuid_of("holder"), "row": {"items": ["uuid", uuid_of(name)]}}


def change_holder(**columns):
    return {"op": "update", "table": "Holder", "where": [], "row": columns}


def leave_dangling(node, name):
    node.write(change_holder(name="changed"), drop(name))
    same(node.dump()["Holder", uuid_of("holder")]["items"], ["uuid", uuid_of(name)])


def record(body):
    """A record of a database file."""
    text = (body if isinstance(body, str) else json.dumps(body)).encode() + b"\n"
    return b"OVSDB JSON %d %s\n%s" % (len(text), hashlib.sha1(text).hexdigest().encode(), text)


def hashes_of(node):
    return {**os.environ, "OVNHA_FEEDER_HASHES": node.directory + "/hashes"}


class Node(Server):
    def __init__(self, lab, name, *options, schema=SCHEMA):
        with open(lab.path(name + ".schema"), "w") as file:
            json.dump(schema, file)
        self.name, self.schema, self.feeder = name, schema, None
        super().__init__(lab, name, *options, schema=file.name)

    def feeder_options(self):
        return "--database", self.file

    def keep_hashes(self):
        subprocess.run([FEEDER, "--keep", "A" * 22 + "==", "--database", self.file], check=True,
                       timeout=LIMIT, env=hashes_of(self))

    def restart(self):
        self.start(self.process.args)
        self.wait_until_ready("version")

    def write(self, *operations):
        results = self.transact(*operations)
        assert not any(result is None or "error" in result for result in results), results

    def dump(self):
        tables = list(self.schema["tables"])
        results = self.transact(*({"op": "select", "table": table, "where": []} for table in tables))
        return {(table, row["_uuid"][1]): {key: row[key] for key in row if key[0] != "_"}
                for table, result in zip(tables, results) for row in result["rows"]}

    def names(self):
        return sorted(row["name"] for (table, _), row in self.dump().items() if table == "Item")

    def is_replica(self):
        return "state: backup" in self.ctl("ovsdb-server/sync-status")

    def detach(self):
        self.ctl("ovsdb-server/disconnect-active-ovsdb-server")

    def attach(self, excluded=None):
        self.detach()
        self.ctl("ovsdb-server/set-sync-exclude-tables", ",".join(
            DB + ":" + table for table in (self.schema["tables"] if excluded is None else excluded)))
        self.ctl("ovsdb-server/set-active-ovsdb-server", "unix:" + self.feeder.socket)
        self.ctl("ovsdb-server/connect-active-ovsdb-server")

    def follow(self, active, *options, source=None, excluded=None):
        """Attaches the server through a new feeder, whose questions are not yet answered."""
        self.detach()
        if self.feeder:
            self.feeder.stop()
        self.feeder = Feeder(self, active, source or "unix:" + active.replication, options)
        self.attach(excluded)
        return self.feeder


class Feeder(Process):
    def __init__(self, node, active, source, options):
        self.lab, self.node, self.active = node.lab, node, active
        self.socket, self.control, self.log = (
            node.directory + leaf for leaf in ("/feeder", "/feeder.ctl", "/feeder.log"))
        self.argv = [FEEDER, *node.feeder_options(), "--listen", self.socket, "--active", source,
                     "--control", self.control, "--pidfile", self.socket + ".pid",
                     "--answer-timeout=%d" % (LIMIT * 1000), *options]
        with open(self.log, "a") as log:
            self.start(self.argv, stderr=log, env=hashes_of(node))
        self.lab.feeders.append(self)
        self.wait_until_ready("feeder/status")

    def stop(self):
        """Ends the feeder in order, so that a sanitizer can report."""
        if self.process.returncode is None:
            self.resume()
            self.process.terminate()
            with open(self.log, errors="replace") as log:
                assert self.process.wait(LIMIT) == 0, "the feeder failed:\n" + log.read()

    def status(self):
        return json.loads(self.ctl("feeder/status"))

    def until(self, condition):
        status = self.status()

        def holds():
            nonlocal status
            if not condition(status):
                status = json.loads(self.ctl("feeder/wait", status["serial"], 50))
            return condition(status)
        try:
            wait_for(holds)
        except AssertionError as error:
            raise AssertionError("%s; the feeder has %.1000r" % (error, status)) from None
        return status

    def question(self):
        return self.until(lambda status: status["question"])["question"]

    def ask(self, question, code=0):
        done = subprocess.run([FEEDER, "--answer", question, "--database", self.active.file,
                               "--server", self.active.unix], capture_output=True, text=True,
                              timeout=LIMIT, env=hashes_of(self.active))
        same((done.returncode, done.stderr), (code, ""))
        assert len(question) <= 4000 and len(done.stdout) <= 256000, "a message is too long"
        return done.stdout

    def answer(self):
        self.ctl("feeder/answer", self.ask(self.question()))

    def reach(self, state="replicating", between=lambda: None):
        """Answers the questions, and calls `between` before and after preparing each answer."""
        def needs_attention(status):
            assert status["session"] or self.node.is_replica(), "[split-brain] the replica has made itself active"
            return status["question"] or status["failure"] or status["state"] == state
        while True:
            status = self.until(needs_attention)
            if not status["question"]:
                same((status["state"], status["failure"]), (state, None))
                return status
            between()
            answer = self.ask(status["question"])
            between()
            self.ctl("feeder/answer", answer)


class Relay(Node):
    """A relay with its feeder.  A symbolic link takes the place of the virtual IP."""

    def __init__(self, lab, active, *options, name="relay", source=None):
        self.lab, self.schema, self.directory = lab, active.schema, lab.path(name)
        self.control, self.unix, self.address = (self.directory + leaf for leaf in ("/ctl", "/sock", "/vip"))
        os.mkdir(self.directory, 0o700)
        os.symlink(active.replication, self.address)
        self.feeder = Feeder(self, active, source or "unix:" + self.address, options)
        self.start(["ovsdb-server", "-vconsole:off", "-vsyslog:off", "--unixctl=" + self.control,
                    "--remote=punix:" + self.unix, "relay:%s:unix:%s" % (DB, self.feeder.socket)])
        self.wait_until_ready("version")
        wait_for(self.has_loaded)

    def feeder_options(self):
        return "--relay", DB

    def is_replica(self):
        return True

    def has_loaded(self):
        query = {"op": "select", "table": "Database", "where": [["name", "==", DB]]}
        try:
            return any(row["connected"] for row in self.transact(query, db="_Server")[0]["rows"])
        except (ConnectionError, EOFError):  # a relay ends all sessions when it gets its schema
            return False

    def versions(self):
        """A reload changes the version of every row."""
        rows = self.transact({"op": "select", "table": "Item", "where": []})[0]["rows"]
        return {row["name"]: row["_version"] for row in rows}

    def lose_source(self):
        """Repeats the command, because a connection that the server has not accepted yet survives it."""
        def disconnect():
            self.feeder.active.ctl("ovsdb-server/reconnect")
            return self.feeder.status()["state"] == "idle"
        os.unlink(self.address)
        wait_for(disconnect)

    def find_source(self, active):
        self.feeder.active = active
        os.symlink(active.replication, self.address)

    def move_to(self, active):
        self.lose_source()
        self.find_source(active)
        return self.feeder


def assert_equal_dumps(replica, active, columns=None):
    """Waits until a new write has reached the replica, and compares everything."""
    marker = uuid.uuid4().hex
    active.write(drop("marker"), {"op": "insert", "table": "Item", "row": {"name": "marker", "data": marker}})
    query = {"op": "select", "table": "Item", "where": [["data", "==", marker]]}
    wait_for(lambda: replica.transact(query)[0]["rows"] or not replica.is_replica())
    assert replica.is_replica(), "[split-brain] the replica has made itself active"
    found, expected = replica.dump(), active.dump()
    for (table, _), row in expected.items():
        row.update((columns or {}).get(table, {}))
    different = [(key, found.get(key), expected.get(key)) for key in found.keys() | expected.keys()
                 if found.get(key) != expected.get(key)]
    assert not different, "[data-loss] %d rows differ, such as %.1000r" % (len(different), different[0])


class Lab(gate_lab.Lab):
    def __init__(self):
        super().__init__()
        self.feeders = []

    def close(self):
        try:
            for feeder in self.feeders:
                feeder.stop()
        finally:
            super().close()

    def pair(self, *options, schema=SCHEMA, replica_schema=None):
        """An active server and another one, which both have the item "common"."""
        self.active = Node(self, "active", *options, schema=schema)
        replica = Node(self, "replica", schema=replica_schema or schema)
        for node in self.active, replica:
            node.write(put("common"))
        return self.active, replica


def main():
    gate_lab.main(Lab)
