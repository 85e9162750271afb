# SPDX-License-Identifier: Apache-2.0
"""A failover between two real ovsdb-servers, for the tests of `ovnha salvage`."""

import json
import os
import shutil
import socket
import subprocess
import tempfile
import time
import traceback
import uuid

OVNHA = os.environ["OVNHA_BUILDDIR"] + "/cli/ovnha"
FIRST = "a1111111-1111-4111-8111-111111111111"
SCHEMAS = "/usr/share/ovn/ovn-%s.ovsschema"
TOOLS = {"nb": "OVN_NB_DB", "sb": "OVN_SB_DB",
         "ic-nb": "OVN_IC_NB_DB", "ic-sb": "OVN_IC_SB_DB"}


def run(*argv, code=0, **options):
    done = subprocess.run(argv, capture_output=True, text=True, timeout=600, **options)
    assert done.returncode == code, (argv[:6], done.returncode, done.stdout[-2000:], done.stderr[-2000:])
    return done.stdout + (done.stderr if code else "")


def wait_for(condition):
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.01)


def same(found, expected):
    assert found == expected, "found    %.1500r\nexpected %.1500r" % (found, expected)


def load_schema(db):
    with open(SCHEMAS % db) as file:
        return json.load(file)


def elements(value):
    return value[1] if isinstance(value, list) and value[0] in ("set", "map") else [value]


class Uuids:
    """For new rows.  A UUID is unique only within its table, so some are those of recent rows in other tables."""

    def __init__(self, chance, shared=0.3):
        self.random, self.shared, self.used = chance, shared, []

    def new(self, table):
        free = [old for _, old in self.used[-8:] if (table, old) not in self.used]
        fresh = str(uuid.UUID(int=self.random.getrandbits(128)))
        self.used.append((table, self.random.choice(free or [fresh]) if self.random.random() < self.shared else fresh))
        return self.used[-1][1]


class Server:
    def __init__(self, path, name, options=()):
        self.path, self.name = path, name
        self.method, self.control = "unix:%s.sock" % path, path + ".ctl"
        self.process = subprocess.Popen(
            ["ovsdb-server", "-vconsole:off", "--remote=p" + self.method,
             "--unixctl=" + self.control, *options, path])
        try:
            wait_for(lambda: subprocess.run(["ovs-appctl", "-t", self.control, "version"],
                                            capture_output=True, timeout=120).returncode == 0)
        except BaseException:
            self.stop()
            raise

    def stop(self):
        self.process.kill()
        self.process.wait()

    def ctl(self, *words):
        return run("ovs-appctl", "-t", self.control, *words)

    def nbctl(self, *words):
        return run("ovn-nbctl", "--no-leader-only", "--db=" + self.method, *words).strip()

    def attempt(self, operations):
        """The results, with errors."""
        with socket.socket(socket.AF_UNIX) as peer:
            peer.settimeout(120)
            peer.connect(self.method[len("unix:"):])
            peer.sendall(json.dumps({"id": 0, "method": "transact",
                                     "params": [self.name, *operations]}).encode())
            reply = b""
            while True:
                piece = peer.recv(1 << 22)
                assert piece, "the server closed the connection"
                reply += piece
                if reply.endswith(b"}"):
                    try:
                        return json.loads(reply)["result"]
                    except ValueError:
                        pass

    def transact(self, *operations):
        results = self.attempt([*operations, {"op": "comment", "comment": "a client"}])
        same([result for result in results if result and "error" in result], [])
        return results

    def dump(self, tables):
        """{(TABLE, UUID): {COLUMN: ELEMENTS}}"""
        results = self.attempt([{"op": "select", "table": table, "where": []} for table in tables])
        return {(table, row["_uuid"][1]): {column: elements(value) for column, value in row.items()
                                           if column[0] != "_"}
                for table, result in zip(tables, results) for row in result["rows"]}


class Lab:
    """Write to `former`; fork(); write what is lost to `former` and what comes later to
    `active`; preserve()."""

    def __init__(self, db="nb", schema=None):
        self.db, self.schema = db, schema or load_schema(db)
        self.directory = tempfile.mkdtemp()
        self.aside = self.directory + "/ovndb/aside"
        self.name = db + "-none-20260101T000000Z"
        self.servers = []
        self.generation = "none"

    def __enter__(self):
        os.makedirs(self.aside)
        run("ovsdb-tool", "create", self.directory + "/former", self.write("schema", self.schema))
        self.former = self.start("former")
        root = next(table for table in self.schema["tables"] if table.endswith("_Global"))
        self.former.transact({"op": "insert", "table": root, "row": {}})
        return self

    def __exit__(self, *exception):
        for server in self.servers:
            server.stop()
        shutil.rmtree(self.directory)

    def write(self, name, value):
        path = os.path.join(self.directory, name)
        with open(path, "w") as file:
            json.dump(value, file)
        return path

    def start(self, name, *options):
        self.servers.append(Server(self.directory + "/" + name, self.schema["name"], options))
        return self.servers[-1]

    def copy(self, source, name, *options):
        shutil.copy(source.path, self.directory + "/" + name)
        return self.start(name, *options)

    def fork(self, *options):
        self.active = self.copy(self.former, "active", *options)

    def serve(self, server, generation, parent=None, flags="", method=None):
        """Writes the markers and a new position, as an active node does."""
        markers = {"generation": generation, "parent": parent, "complete": "complete" in flags and parent}
        server.nbctl("set", "NB_Global", ".", *("external_ids:ovnha-ovndb-%s=%s" % pair
                                                for pair in markers.items() if pair[1]))
        run(os.environ["OVNHA_BUILDDIR"] + "/tests/lib/inherit", server.path, method or server.method,
            generation, flags)

    def promote(self, method=None, flags=""):
        """Ends the generation of `former`, as a failover to `active` does."""
        self.generation = FIRST
        self.serve(self.active, "g2", FIRST, flags, method)

    def preserve(self, local=None, kind=None):
        local = local or self.active
        if kind:
            mark = "ovnha-aside.%s.%s.20260101T000000Z.%d.%s" % (
                self.db, self.generation, os.path.getsize(self.former.path), kind)
            self.write("%s/%s.json" % (self.aside, self.name), {"mark": mark, "rows": -1, "salvaged": False})
        shutil.copy(self.former.path, "%s/%s.db" % (self.aside, self.name))
        self.write(self.aside + "/places.json", [
            {"db": self.db, "file": local.path, "socket": local.method, "control": local.control}])

    def salvage(self, *options, code=0):
        return run(OVNHA, "salvage", *options, self.name, code=code,
                   env=dict(os.environ, OVNHA_DURABLE_DIR=self.directory))

    def report(self, *options):
        return json.loads(self.salvage("--json", *options))

    def apply(self, *options, code=0):
        return self.salvage("--apply", "--yes", *options, code=code)

    def run_script(self, text, server, code=0):
        """With this stack limit, a command line has its minimum size of 128 kB."""
        run("sh", "-e", input="ulimit -s 512\n" + text, code=code,
            env=dict(os.environ, **{TOOLS[self.db]: server.method}))

    def dump(self, server):
        return server.dump(list(self.schema["tables"]))


def assert_same_rows(found, expected):
    for key in sorted({*found, *expected}):
        assert key in found and key in expected, (key, found.get(key), expected.get(key))
        for column, value in expected[key].items():
            same((key, column, found[key][column]), (key, column, value))


def main(tests):
    """Runs (DESCRIPTION, FUNCTION) pairs and prints TAP."""
    print("1..%d" % len(tests))
    for number, (description, test) in enumerate(tests, 1):
        try:
            test()
            print("ok %d - %s" % (number, description), flush=True)
        except Exception:
            print("not ok %d - %s" % (number, description))
            print("# " + traceback.format_exc().strip().replace("\n", "\n# "), flush=True)
