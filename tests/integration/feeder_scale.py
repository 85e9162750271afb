# SPDX-License-Identifier: Apache-2.0
"""The feeder's memory with a database as large as the Southbound of 10,000 ports.

The comments in the output have the CPU times."""

import os
import resource
import time

from feeder_lab import Node, Relay, main, named, put, record, uuid_of
from gate_lab import DB, LIMIT, Process, Session, case, same, wait_for

MEMORY_LIMIT_MB = 64


def item(i):
    return {"name": "item%d" % i, "count": i % 33, "flag": True,
            "data": 'inport == "port-%d" && ip4.src == {10.0.0.%d} && ' % (i, i % 256) * 4,
            "options": ["map", [["source-northd.c", i], ["stage-hint", i], ["stage-name", 1]]],
            "tags": ["set", ["ls_in_acl_hint", "ingress", "reg0[7] = 1; next;"]]}


def cpu_seconds(process):
    return int(process.proc("schedstat").split()[0]) / 1e9


def measure(what, replica, active, counts, *options):
    servers, children = [cpu_seconds(active), cpu_seconds(replica)], resource.getrusage(resource.RUSAGE_CHILDREN)
    feeder = replica.follow(active, "--timeout=%d" % (LIMIT * 1000), *options)
    resume = feeder.reach()["resume"]
    after, memory = resource.getrusage(resource.RUSAGE_CHILDREN), int(feeder.field("VmHWM")[0]) / 1024
    print("# %s: feeder %.2f s and %.0f MB, answers %.2f s, active %.2f s, replica %.2f s" % (
        what, cpu_seconds(feeder), memory, sum(after[:2]) - sum(children[:2]),
        cpu_seconds(active) - servers[0], cpu_seconds(replica) - servers[1]), flush=True)
    same(tuple(resume[key] for key in ("method", "inserted", "updated", "deleted")), counts)
    assert memory <= MEMORY_LIMIT_MB
    replica.detach()
    feeder.stop()


def measure_relay(active, other):
    relay = Relay(active.lab, active, "--client-resume", "--timeout=%d" % (LIMIT * 1000))

    def report(what):
        memory = int(relay.feeder.field("VmHWM")[0]) / 1024
        print("# %s: feeder %.2f s and %.0f MB, relay %.2f s, in total" % (
            what, cpu_seconds(relay.feeder), memory, cpu_seconds(relay)), flush=True)
        assert memory <= MEMORY_LIMIT_MB
    report("a relay loads")
    same(relay.move_to(other).reach()["resume"]["method"], "compare")
    report("it resumes")
    relay.kill()
    relay.feeder.stop()


def resume_with(lab, n_rows):
    def change_some(n):
        active.write(*({"op": "update", "table": "Item", "row": {"count": -n},
                        "where": [["_uuid", "==", ["uuid", uuid_of(str(i))]]]} for i in range(n)))
    rows = record({"Item": {uuid_of(str(i)): item(i) for i in range(n_rows)}})
    print("# %d rows, %.0f MB" % (n_rows, len(rows) / 1e6))
    active, replica, empty = (Node(lab, name) for name in ("active", "replica", "empty"))
    for node in active, replica:
        node.kill()
        with open(node.file, "ab") as file:
            file.write(rows)
        node.restart()
    measure_relay(active, replica)
    measure("equal", replica, active, ("compare", 0, 0, 0))
    for n in 100, n_rows // 18:
        change_some(n)
        measure("%d rows differ" % n, replica, active, ("compare", 0, n, 0))
    measure("every row fetched and sent", replica, active, ("full", 0, 0, 0), "--full")
    replica.kill()
    os.unlink(replica.file)
    measure("empty replica", empty, active, ("fetch", n_rows, 0, 0))


@case
def one_change_to_a_large_set(lab):
    """The plain relay is connected directly to the server."""
    active, members = Node(lab, "active"), ["10.0.%d.%d" % divmod(i, 256) for i in range(20100)]
    active.write(put("set", tags=["set", members[:20000]]))
    relay, plain = Relay(lab, active, "--client-resume"), Process()
    plain.lab, plain.control, plain_socket = lab, lab.path("plain.ctl"), lab.path("plain.sock")
    plain.start(["ovsdb-server", "-vconsole:off", "-vsyslog:off", "--unixctl=" + plain.control,
                 "--remote=punix:" + plain_socket, "relay:%s:unix:%s" % (DB, active.unix)])
    plain.wait_until_ready("version")
    time.sleep(2)  # timer: the initial load is not measured
    processes = plain, relay, relay.feeder
    query = {"op": "select", **named("set"), "columns": ["tags"]}
    for mutator, changed in ("insert", members[20000:]), ("delete", members[:20000:200]):
        before = [cpu_seconds(one) for one in processes]
        for member in changed:
            active.write({"op": "mutate", **named("set"), "mutations": [["tags", mutator, member]]})
            time.sleep(0.06)  # load: the pace of the changes
        plain_ms, relay_ms, feeder_ms = (10 * (cpu_seconds(one) - start) for one, start in zip(processes, before))
        print("# %s: plain relay %.2f ms, resuming relay %.2f ms and its feeder %.2f ms: %.2f x" % (
            mutator, plain_ms, relay_ms, feeder_ms, (relay_ms + feeder_ms) / plain_ms))
        for server in plain_socket, relay.unix:
            wait_for(lambda: Session(server).transact(query) == active.transact(query))


@case
def a_tenth_of_the_size(lab):
    resume_with(lab, 18100)


@case
def the_full_size(lab):
    resume_with(lab, 181000)


main()
