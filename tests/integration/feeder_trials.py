# SPDX-License-Identifier: Apache-2.0
"""Random role changes among three servers under a writer.  Each resume must yield an exact copy.

usage: feeder_trials.py FIRST-SEED LAST-SEED

A seed fixes the faults and the writes between the steps, but not the timing of the background writer."""

import os
import random
import sys
import threading

from feeder_lab import Node, assert_equal_dumps, change, drop, main, named, put, uuid_of
from gate_lab import Session, case

ROLE_CHANGES = 3
NAMES = ["item%d" % i for i in range(150)]


def random_operations(rng):
    name, word, number = rng.choice(NAMES), rng.choice(["", "a", 'b"', "\u00e9\\"]), rng.randrange(3)
    link = {"table": "Link", "where": [["target", "==", name[-1]]]}

    def mutate(column, value):
        return [{"op": "mutate", **named(name), "mutations": [[column, rng.choice(["insert", "delete"]), value]]}]
    return rng.choice([
        [put(name, data=word * 40, tags=["set", [word]])],
        [drop(name), {"op": "insert", "table": "Item", "row": {"name": name}}],
        [drop(name)],
        [change(name, flag=bool(number), ratio=number / 8, count=["set", [number][:number]])],
        [change(name, options=["map", [["k", number], [word, 1]]])],
        mutate("tags", word),
        mutate("options", ["map", [[word, number]]]),
        mutate("peers", ["uuid", uuid_of(rng.choice(NAMES))]),
        [{"op": "insert", "table": "Part", "uuid-name": "part", "row": {"size": number}},
         change(name, parts=["named-uuid", "part"])],
        [{"op": "delete", **link}, {"op": "insert", "table": "Link", "row": {"target": name[-1]}}],
        [{"op": "update", **link, "row": {"status": str(rng.random())}}],
    ])


def write_some(node, rng, n):
    """Some of the transactions violate a constraint, and have no effect."""
    session = Session(node.unix)
    for _ in range(n):
        session.transact(*random_operations(rng))


class Writer(threading.Thread):
    def __init__(self, node, seed):
        super().__init__(daemon=True)
        self.node, self.rng, self.done = node, random.Random(seed), threading.Event()

    def run(self):
        while not self.done.wait(0.02):
            write_some(self.node, self.rng, 1)

    def __enter__(self):
        self.start()

    def __exit__(self, *_):
        self.done.set()
        self.join()


def cut_file(node, rng, wipe=False):
    with open(node.file, "r+b") as file:
        start = len(file.readline() + file.readline())
        file.truncate(start if wipe else rng.randint(start, os.path.getsize(node.file)))


def disturb(node, rng):
    """Leaves a former active or replica equal, ahead, compacted, restarted, behind or empty."""
    fault = rng.choice(["none", "none", "ahead", "compacted", "restarted", "cut", "wiped"])
    if fault in ("ahead", "compacted"):
        write_some(node, rng, 20)
    if fault == "compacted":
        node.ctl("ovsdb-server/compact")
    if fault in ("restarted", "cut", "wiped"):
        node.kill()
        if fault != "restarted":
            cut_file(node, rng, fault == "wiped")
        node.restart()


def interrupt(node, active, rng):
    """Kills the feeder or the replica somewhere in a resume."""
    feeder = node.follow(active, "--hold")
    if rng.random() < 0.7:
        feeder.ctl("feeder/apply", feeder.reach("ready")["session"])
    if rng.random() < 0.5:
        feeder.kill()
    else:
        node.kill()
        node.restart()


def resume(node, active, rng):
    def between():
        write_some(active, rng, rng.choice([0, 3, 20]))
        if rng.random() < 0.25:
            active.ctl("ovsdb-server/compact")
    if rng.random() < 0.25:
        interrupt(node, active, rng)
    options = rng.choice([[]] * 8 + [["--full"], ["--answer-timeout=1"]])
    node.follow(active, *options).reach(between=between)


def trial(lab, seed):
    rng = random.Random(seed)
    nodes = [Node(lab, name) for name in "abc"]
    # A larger file has more buckets, so that a changed row is rarely listed by chance.
    ballast = 400000 if seed % 4 else 0
    for node in nodes:
        node.write(*map(put, NAMES[::2]), put("ballast", data="x" * ballast))
    for _ in range(ROLE_CHANGES):
        rng.shuffle(nodes)
        active, *replicas = nodes
        for node in nodes:
            node.detach()
            disturb(node, rng)
        write_some(active, rng, rng.choice([0, 30]))
        for node in replicas:
            with Writer(active, rng.random()):
                resume(node, active, rng)
            assert_equal_dumps(node, active)
        if rng.random() < 0.5:
            replicas[1].detach()
            write_some(active, rng, 30)
        assert_equal_dumps(replicas[0], active)


def add_case(seed):
    def function(lab):
        trial(lab, seed)
    function.__name__ = "seed_%d" % seed
    case(function)


for one in range(int(sys.argv.pop(1)), int(sys.argv.pop(1)) + 1):
    add_case(one)
main()
