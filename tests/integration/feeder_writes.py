# SPDX-License-Identifier: Apache-2.0
"""Random transactions for the schema of feeder_lab."""

import random
import threading

from feeder_lab import change, drop, named, put, uuid_of
from gate_lab import Session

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
