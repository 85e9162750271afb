# SPDX-License-Identifier: Apache-2.0
"""The feeder between real servers and a real relay: one case for each rule of the adapter."""

import copy
import os
import random
import resource
import threading
import time

from feeder_lab import (LINKED_SCHEMA, SCHEMA, Node, Relay, assert_equal_dumps, change, change_holder, drop, hold,
                        leave_dangling, main, named, put, uuid_of)
from feeder_writes import NAMES, Writer, write_some
from gate_lab import DB, Refused, Session, case, run, same, wait_for

ROLE_CHANGES = 12


def start(lab, *options):
    """Two servers with the same rows, and a relay of the first."""
    first, second = lab.pair()
    for node in first, second:
        node.write(*(put("item%d" % i, data="x" * 200) for i in range(500)))
    return first, second, Relay(lab, first, *options)


def counts(status):
    return tuple(status["resume"][key] for key in ("method", "inserted", "updated", "deleted"))


def watch(relay):
    client = Session(relay.unix)
    client.call("monitor", DB, None, {"Item": {"select": {"initial": False}}})
    return client


@case
def a_client_receives_only_the_differences(lab):
    first, second, relay = start(lab)
    first.write(put("lost"), change("item3", data=""), change("item4", flag=True))
    second.write(put("new"), change("item1", flag=True), change("item4", flag=True), drop("item2"))
    wait_for(lambda: "lost" in relay.names())
    client = watch(relay)
    status = relay.move_to(second).reach()
    same((counts(status), status["resume"]["fetched"]), (("compare", 1, 2, 2), 3))
    same(set(client.receive()["params"][1]["Item"]), set(map(uuid_of, ["lost", "new", "item1", "item2", "item3"])))
    assert_equal_dumps(relay, second)


@case
def without_an_answer_the_relay_still_receives_only_the_differences(lab):
    _, second, relay = start(lab, "--answer-timeout=1")
    second.write(put("new"))
    before = relay.versions()
    same(counts(relay.move_to(second).until(lambda status: status["state"] == "replicating")), ("fetch", 1, 0, 0))
    assert_equal_dumps(relay, second)
    same(relay.versions()["common"], before["common"])


@case
def a_write_waits_for_the_resume_and_follows_its_update(lab):
    _, second, relay = start(lab)
    client = watch(relay)
    relay.move_to(second).question()
    client.request("transact", DB, put("written"))
    relay.versions()  # The relay has forwarded the write by now.
    relay.feeder.answer()
    relay.feeder.question()
    assert client.is_silent() and "written" not in second.names()
    relay.feeder.reach()
    same(list(client.receive()["params"][1]["Item"]), [uuid_of("written")])
    same(client.reply(), [{"uuid": ["uuid", uuid_of("written")]}])


@case
def a_probe_is_answered_during_a_resume(lab):
    _, second, relay = start(lab)
    relay.kill()
    source = Session(relay.feeder.socket)
    source.call("monitor_cond_since", DB, None, {}, "")
    relay.move_to(second).question()
    source.request("transact", DB, put("waits"), id=2)
    same(source.call("echo", "probe"), ["probe"])


@case
def a_relay_keeps_its_connection_while_many_writes_wait(lab):
    _, second, relay = start(lab)
    try:
        relay.ctl("ovsdb-server/set-relay-source-probe-interval", 2000)
    except Refused:
        pass  # Before Open vSwitch 3.2, a relay does not probe a Unix socket.
    before, client = relay.versions(), Session(relay.unix)
    relay.move_to(second).question()
    for i in range(10):
        client.request("transact", DB, put("large%d" % i, data="x" * 100000), id=i)
    time.sleep(5)  # fault: longer than the timeout
    relay.feeder.reach()
    for i in range(10):
        same(client.reply(), [{"uuid": ["uuid", uuid_of("large%d" % i)]}])
    same(relay.versions()["common"], before["common"])


@case
def a_change_to_a_large_set_transfers_only_the_difference(lab):
    first, second, relay = start(lab)

    def add(node, *members):
        node.write({"op": "mutate", **named("common"), "mutations": [["tags", "insert", ["set", members]]]})

    def cost_of(node, member):
        assert_equal_dumps(relay, node)
        before = relay.feeder.status()["read"]
        add(node, member)
        assert_equal_dumps(relay, node)
        return relay.feeder.status()["read"] - before

    for node in first, second:
        add(node, *("member%d" % i for i in range(20000)))
    assert cost_of(first, "new") < 5000
    add(second, "new")
    first.write(drop("marker"))
    wait_for(lambda: "marker" not in relay.names())
    same(counts(relay.move_to(second).reach()), ("compare", 0, 0, 0))
    assert cost_of(second, "newer") < 5000


@case
def each_change_counts_once_while_the_monitor_is_replaced(lab):
    _, second, relay = start(lab)
    done = threading.Event()

    def write_in_every_turn():
        session, n = Session(second.unix), 0
        while not done.is_set():
            for n in range(n + 1, n + 101):
                session.request("transact", DB, change("item%d" % (n % 500), tags="%d" % n), id=n)
            for _ in range(100):
                session.reply()

    writer = threading.Thread(target=write_in_every_turn)
    relay.move_to(second).answer()
    writer.start()
    try:
        relay.feeder.reach()
    finally:
        done.set()
        writer.join()
    assert_equal_dumps(relay, second)


@case
def old_values_do_not_fill_the_disk(lab):
    first, second, relay = start(lab)
    for i in range(40):
        first.write(change("common", data="%d" % i * 500000))
    assert_equal_dumps(relay, first)
    files = "/proc/%d/fd/" % relay.feeder.pid
    assert sum(os.stat(files + name).st_size for name in os.listdir(files)) < 15e6
    relay.move_to(second).reach()
    assert_equal_dumps(relay, second)


@case
def a_relay_follows_when_the_disk_fills_up(lab):
    first, second, relay = start(lab)
    resource.prlimit(relay.feeder.pid, resource.RLIMIT_FSIZE, (1500000, 1500000))
    before = relay.versions()
    first.write(*(put("large%d" % i, data="x" * 100000) for i in range(40)))
    first.write(change("large0", flag=True), change("large39", flag=True))
    assert_equal_dumps(relay, first)
    assert "stay in memory" in relay.feeder.status()["last_error"]
    relay.move_to(second).reach()
    assert_equal_dumps(relay, second)
    same(relay.versions()["common"], before["common"])


@case
def a_write_without_a_reply_is_canceled(lab):
    first, _, relay = start(lab)
    client = Session(relay.unix)
    # The relay tries the transaction first, and must not see the row that blocks it on the server.
    relay.feeder.pause()
    first.write({"op": "insert", "table": "Link", "row": {}})
    client.request("transact", DB, put("a"), {"op": "wait", "table": "Link", "where": [], "until": "==", "rows": []})
    relay.versions()
    relay.feeder.resume()
    wait_for(lambda: "triggers:1" in first.ctl("memory/show"))
    first.kill()
    same(client.receive()["error"], "canceled")


@case
def a_busy_relay_misses_nothing(lab):
    first, second, relay = start(lab)
    before = relay.versions()
    relay.pause()
    for i in range(20):
        first.write(put("large%d" % i, data="x" * 100000))
    second.write(put("new"))
    first.kill()
    os.unlink(relay.address)
    relay.find_source(second)
    relay.resume()
    relay.feeder.question()
    relay.feeder.reach()
    assert_equal_dumps(relay, second)
    same(relay.versions()["common"], before["common"])


@case
def deleted_rows_are_forgotten(lab):
    first, second, relay = start(lab)
    for node in first, second:
        node.write(*(drop("item%d" % i) for i in range(1, 500)))
    wait_for(lambda: len(relay.names()) == 2)
    status = relay.move_to(second).reach()
    same((counts(status), status["resume"]["rows"]), (("compare", 0, 0, 0), 2))


@case
def a_restarted_relay_loads_every_row(lab):
    first, _, relay = start(lab)
    relay.kill()
    relay.restart()
    wait_for(relay.has_loaded)
    assert_equal_dumps(relay, first)


@case
def a_relay_reloads_after_a_schema_change(lab):
    first, _, relay = start(lab)
    schema = copy.deepcopy(SCHEMA)
    schema["tables"]["Item"]["columns"]["added"] = {"type": "integer"}
    converted = Node(lab, "converted", schema=schema)
    run("ovsdb-client", "convert", "unix:" + first.unix, lab.path("converted.schema"))
    wait_for(lambda: Session(relay.unix).call("get_schema", DB) == Session(converted.unix).call("get_schema", DB))
    assert_equal_dumps(relay, first)
    assert "the schema has changed" in relay.feeder.status()["last_error"]


@case
def a_relay_is_disconnected_from_a_silent_server(lab):
    first, _, relay = start(lab, "--timeout=2000")
    first.pause()
    relay.feeder.until(lambda status: "has not followed" in status["last_error"])
    first.resume()
    assert_equal_dumps(relay, first)


@case
def a_busy_server_may_take_longer_than_the_timeout(lab):
    first, _, relay = start(lab, "--timeout=3000")
    before = relay.versions()
    first.pause()
    time.sleep(4)  # fault: longer than the timeout
    first.resume()
    assert_equal_dumps(relay, first)
    same(relay.versions()["common"], before["common"])


@case
def a_resume_may_take_longer_than_the_timeout(lab):
    _, second, relay = start(lab, "--timeout=3000")
    before = relay.versions()
    relay.move_to(second).question()
    time.sleep(3.5)  # fault: longer than the timeout
    relay.feeder.reach()
    assert_equal_dumps(relay, second)
    same(relay.versions()["common"], before["common"])


@case
def a_relay_reloads_if_the_resume_fails(lab):
    _, second, relay = start(lab)
    resource.prlimit(relay.feeder.pid, resource.RLIMIT_FSIZE, (0, 0))
    second.write(put("new"))
    relay.move_to(second).answer()
    assert_equal_dumps(relay, second)


@case
def random_role_changes_yield_exact_copies(lab):
    """OVNHA_FUZZ_SEED fixes the writes between the steps, but not the timing of the background writer."""
    rng = random.Random(int(os.environ.get("OVNHA_FUZZ_SEED", 1)))
    nodes = [Node(lab, name) for name in "abc"]
    for node in nodes:
        node.write(*map(put, NAMES[::2]), *(put("ballast%d" % i) for i in range(1000)))
    active = nodes[0]
    relay = Relay(lab, active)
    before = relay.versions()

    def between():
        write_some(active, rng, rng.choice([0, 3, 20]))
        if rng.random() < 0.15:
            active.ctl("ovsdb-server/compact")

    for _ in range(ROLE_CHANGES):
        write_some(relay, rng, 20)
        active = rng.choice(nodes)
        with Writer(active, rng.random()):
            relay.move_to(active)
            if rng.random() < 0.3:
                relay.feeder.answer()
                relay.move_to(active)
            relay.feeder.reach(between=between)
        assert_equal_dumps(relay, active)
    same(relay.versions()["ballast0"], before["ballast0"])


@case
def a_relay_reloads_if_the_target_of_a_dangling_reference_returns(lab):
    first, second = lab.pair(schema=LINKED_SCHEMA)
    for node in first, second:
        node.write(*hold("held"))
    relay = Relay(lab, first, "--answer-timeout=1")
    leave_dangling(first, "held")
    wait_for(lambda: "held" not in relay.names())
    before = relay.versions()
    relay.move_to(second)
    wait_for(lambda: "held" in relay.names())
    assert relay.versions()["common"] != before["common"], "the relay has resumed"
    second.write(change_holder(items=["set", []]))
    assert_equal_dumps(relay, second)


@case
def a_relay_reloads_if_that_target_returns_during_a_session(lab):
    active, _ = lab.pair(schema=LINKED_SCHEMA)
    active.write(*hold("held"))
    relay = Relay(lab, active)
    leave_dangling(active, "held")
    wait_for(lambda: "held" not in relay.names())
    before = relay.versions()
    active.write(put("held"))
    wait_for(lambda: "held" in relay.names())
    assert relay.versions()["common"] != before["common"], "the relay has not reloaded"


main()
