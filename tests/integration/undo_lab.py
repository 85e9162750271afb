# SPDX-License-Identifier: Apache-2.0
"""Real Northbound servers with a history, for the tests of `ovnha undo`.

tests/lib/fake_helper answers for the daemon.  test_agent_previous.sh and tests/field/test-undo show that
the agent keeps the files that compact() keeps here."""

import datetime
import glob
import json
import os
import shutil
import subprocess
import tempfile
import time

from salvage_lab import OVNHA, SCHEMAS, Server, load_schema, wait_for

RECORD = {"format": 1, "generation": "6a0d2ab2-7a3e-4c1f-9a5f-0d4b2d1f7c11", "counter": 7, "revision": 3,
          "active": "node1", "in-sync": {"node1": ""}, "leaving": {}, "attempt": "", "attempt-counter": 0,
          "attempt-node": ""}


def now():
    """A time that lies strictly between the transactions before and after the call."""
    time.sleep(0.002)
    moment = datetime.datetime.now(datetime.timezone.utc).isoformat(timespec="milliseconds")
    time.sleep(0.002)
    return moment


class Node(Server):
    def __init__(self, directory, name):
        self.home, self.node = directory + "/" + name, name
        self.state = self.home + "/durable/ovndb"
        for path in (self.state + "/undo", self.home + "/run/ovndb"):
            os.makedirs(path)
        os.symlink(self.home, self.state + "/databases")
        self.file = self.home + "/ovnnb_db.db"
        subprocess.run(["ovsdb-tool", "create", self.file, SCHEMAS % "nb"], check=True)
        super().__init__(self.file, "OVN_Northbound")
        self.report("may be promoted", True)
        control = self.home + "/run/ovndb/helper.ctl"
        self.helper = subprocess.Popen([os.environ["OVNHA_BUILDDIR"] + "/tests/lib/fake_helper", control, self.home])
        wait_for(lambda: os.path.exists(control))

    def report(self, candidacy, serving):
        with open(self.home + "/judge", "w") as file:
            json.dump({"record": json.dumps(RECORD), "candidacy": candidacy, "reason": "", "serving": serving,
                       "node": self.node, "nodes": {}, "databases": [{"name": "nb", "socket": self.method}],
                       "record-file": self.state + "/record.json"}, file)

    def stop(self):
        super().stop()
        self.helper.kill()
        self.helper.wait()

    def compact(self, keep="stored"):
        """Keeps the old file "stored", "pinned", as "both", or not at all."""
        if keep in ("stored", "both"):
            shutil.copy(self.file, "%s/undo/nb.%08d.db" % (self.state, len(os.listdir(self.state + "/undo")) + 1))
        if keep in ("pinned", "both"):
            os.link(self.file, "%s/ovnha-previous.nb.%d" % (self.home, os.stat(self.file).st_ino))
        self.ctl("ovsdb-server/compact")

    def mark(self, key):
        self.transact({"op": "mutate", "table": "NB_Global", "where": [], "mutations": [
            ["external_ids", "delete", ["set", ["ovnha-ovndb-" + key]]],
            ["external_ids", "insert", ["map", [["ovnha-ovndb-" + key, now()]]]]]})

    def record_period(self, begins, ends, oldest, complete, generation="-"):
        """As the daemon does; the times are results of now()."""
        times = [round(datetime.datetime.fromisoformat(time).timestamp() * 1000)
                 for time in (begins, ends, oldest, complete)]
        with open(self.state + "/undo/periods", "a") as file:
            print(1, *times, generation, file=file)

    def receive(self, *switches):
        """A record without a comment, as replication writes it."""
        self.attempt([{"op": "insert", "table": "Logical_Switch", "row": {"name": name}} for name in switches])

    def follow(self, source):
        self.ctl("ovsdb-server/set-active-ovsdb-server", source.method)
        self.ctl("ovsdb-server/connect-active-ovsdb-server")
        self.catch_up(source)

    def catch_up(self, source):
        source.mark("barrier")
        wait_for(lambda: self.dump(["NB_Global"]) == source.dump(["NB_Global"]))

    def promote(self):
        self.ctl("ovsdb-server/disconnect-active-ovsdb-server")

    def ovnha(self, *words, codes=(0,), **environment):
        done = subprocess.run([OVNHA, *words], capture_output=True, text=True, timeout=600, env=dict(
            os.environ, OVNHA_DURABLE_DIR=self.home + "/durable", OVNHA_STATE_DIR=self.home + "/run", **environment))
        assert done.returncode in codes, (words, done.returncode, done.stdout[-3000:], done.stderr[-2000:])
        return done.stdout if "--json" in words else done.stdout + done.stderr

    def undo(self, since, until=None, *options, **more):
        return self.ovnha("undo", "--since", since, *(["--until", until] if until else []), *options, **more)

    def undo_json(self, since, until=None, *options, **more):
        return json.loads(self.undo(since, until, "--json", *options, **more))

    def backups(self):
        return sorted(glob.glob(self.state + "/backups/*"))

    def count_records(self):
        with open(self.file, "rb") as file:
            return sum(line.startswith(b"OVSDB JSON ") for line in file)

    def names(self, table):
        return sorted(self.nbctl("--bare", "--columns=name", "list", table).split())


class Lab:
    db = "nb"

    def __enter__(self):
        self.directory, self.schema, self.nodes = tempfile.mkdtemp(), load_schema("nb"), []
        self.former = self.add()
        self.former.transact({"op": "insert", "table": "NB_Global", "row": {}})
        return self

    def __exit__(self, *exception):
        for node in self.nodes:
            node.stop()
        shutil.rmtree(self.directory)

    def add(self):
        self.nodes.append(Node(self.directory, "node%d" % (len(self.nodes) + 1)))
        return self.nodes[-1]

    def dump(self, server):
        """Without ovnha's markers."""
        rows = server.dump(list(self.schema["tables"]))
        for (table, _), row in rows.items():
            if table == "NB_Global":
                row["external_ids"] = [pair for pair in row["external_ids"] if not pair[0].startswith("ovnha-")]
        return rows
