# SPDX-License-Identifier: Apache-2.0
"""In durable mode, output waits for a flush on every node.  tests/field/test-durable cuts the power."""

import contextlib
import json
import os
import shutil
import signal

from feeder_lab import Node, main
from gate_lab import BACKEND_PORT, DB, HOST, LIMIT, REPLICA_PORT, SELECT, case, wait_for

PLAIN_SOURCE = "tcp:%s:%d" % (HOST, REPLICA_PORT)


def flusher_of(process):
    return int(process.proc("task/%d/children" % process.pid))


@contextlib.contextmanager
def without_flushes(process):
    flusher = flusher_of(process)
    os.kill(flusher, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(flusher, signal.SIGCONT)


def start_alone(lab, *options):
    lab.active = Node(lab, "active", "--remote=ptcp:%d:%s" % (BACKEND_PORT, HOST))
    gate = lab.start_gate("--durable", lab.path("active.state"), *options)
    gate.ctl("gate/await")
    lab.write("first").reply()
    return gate


def await_feeder(lab, *options, source=PLAIN_SOURCE):
    feeder = Node(lab, "replica").follow(lab.active, *options, source=source)
    feeder.reach()
    lab.gate.ctl("gate/await", lab.gate.new_replica())
    return feeder


def assert_write_waits_for(lab, process, name):
    with without_flushes(process):
        client = lab.write(name)
        lab.gate.holds(client)
    client.reply()


@case
def a_write_waits_for_both_disks_over_tls(lab):
    lab.certificates("ca", "active", "replica")
    gate = start_alone(lab, *lab.tls_options("active"))
    feeder = await_feeder(lab, "--durable", lab.path("replica.state"), *lab.tls_options("replica"),
                          source="ssl:%s:%d" % (HOST, REPLICA_PORT))
    lab.write("both").reply()
    assert_write_waits_for(lab, gate, "local")
    assert_write_waits_for(lab, feeder, "remote")


@case
def a_write_waits_for_the_disk_without_a_replica(lab):
    assert_write_waits_for(lab, start_alone(lab), "alone")


@case
def a_reader_sees_no_unflushed_write(lab):
    gate = start_alone(lab)
    with without_flushes(gate):
        writer = lab.write("unflushed")
        wait_for(lambda: lab.active.has_written("unflushed"))
        reader = lab.client()
        reader.request("transact", DB, SELECT)
        gate.holds(writer, reader)
    assert {"name": "unflushed"} in reader.reply()[0]["rows"]


@case
def a_replica_that_does_not_flush_confirms_nothing(lab):
    gate = start_alone(lab)
    feeder = await_feeder(lab)
    client = lab.write("unflushed")
    wait_for(lambda: feeder.node.has_written("unflushed"))
    gate.holds(client)


@case
def an_exempt_replica_confirms_without_a_flush(lab):
    gate = start_alone(lab)
    await_feeder(lab)
    client = lab.write("exempt")
    gate.holds(client)
    (session,) = gate.status()["replicas"]
    assert session["owes_flush"]
    gate.ctl("gate/exempt", session["id"])
    client.reply()
    assert_write_waits_for(lab, gate, "local")


def has_receipt(gate):
    (session,) = gate.status()["replicas"]
    return session["has_receipt"]


def announce(gate, feeder, text):
    assert not any(session["has_receipt"] for session in json.loads(gate.ctl("gate/announce", text))["replicas"])
    return feeder.until(lambda status: status.get("announcement", {}).get("text") == text)["announcement"]["number"]


@case
def only_the_receipt_for_the_last_announcement_counts(lab):
    gate = start_alone(lab)
    feeder = await_feeder(lab, "--durable", lab.path("replica.state"))
    lab.write("before").reply()
    first = announce(gate, feeder, '{"node":"n\\u00e9}"}')
    second = announce(gate, feeder, "x" * 30000)
    feeder.ctl("feeder/receipt", first)
    lab.write("large", 1000000).reply()
    assert not has_receipt(gate)
    feeder.ctl("feeder/receipt", second)
    wait_for(lambda: has_receipt(gate))
    assert "announcement" not in feeder.status()
    announce(gate, feeder, "third")
    lab.write("after").reply()
    assert not has_receipt(gate)


@case
def a_later_session_gets_the_announcement(lab):
    gate = start_alone(lab)
    gate.ctl("gate/announce", "early")
    feeder = await_feeder(lab, "--durable", lab.path("replica.state"))
    assert feeder.until(lambda status: "announcement" in status)["announcement"]["text"] == "early"


@case
def a_replica_without_a_feeder_ignores_an_announcement(lab):
    lab.start()
    lab.write("before").reply()
    lab.gate.ctl("gate/announce", "ignored")
    lab.write("after").reply()
    assert not has_receipt(lab.gate)


@case
def flushes_follow_a_compaction(lab):
    gate = start_alone(lab)
    lab.active.ctl("ovsdb-server/compact")
    lab.write("after").reply()
    descriptors = "/proc/%d/fd/" % flusher_of(gate)
    assert os.path.realpath(lab.active.file) in [os.readlink(descriptors + fd) for fd in os.listdir(descriptors)]


@case
def a_copy_of_the_file_confirms_nothing(lab):
    gate = start_alone(lab)
    os.rename(shutil.copy(lab.active.file, lab.path("copy")), lab.active.file)
    client = lab.write("unlinked")
    wait_for(lambda: "the server does not have it open" in lab.gate_log())
    gate.holds(client)
    lab.active.ctl("ovsdb-server/compact")
    client.reply()


@case
def the_gate_exits_with_its_flusher(lab):
    gate = start_alone(lab)
    os.kill(flusher_of(gate), signal.SIGKILL)
    assert gate.process.wait(LIMIT) != 0


main()
