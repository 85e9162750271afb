# SPDX-License-Identifier: Apache-2.0
"""Random role changes among three servers under a writer.  Each resume must yield an exact copy.

usage: feeder_trials.py FIRST-SEED LAST-SEED

A seed fixes the faults and the writes between the steps, but not the timing of the background writer."""

import os
import random
import sys

from feeder_lab import Node, assert_equal_dumps, main, put
from feeder_writes import NAMES, Writer, write_some
from gate_lab import case

ROLE_CHANGES = 3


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
    keeps = seed % 3 == 0  # Kept hashes serve only while few of the rows have changed.
    for node in nodes:
        node.write(*map(put, NAMES[::2]), put("ballast", data="x" * ballast))
        if keeps:
            node.write(*(put("row %d" % n) for n in range(5000)))
    for _ in range(ROLE_CHANGES):
        rng.shuffle(nodes)
        active, *replicas = nodes
        for node in nodes:
            node.detach()
            if keeps and rng.random() < 0.8:
                node.keep_hashes()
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
