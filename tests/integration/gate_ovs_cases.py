# SPDX-License-Identifier: Apache-2.0
"""The behavior of the installed ovsdb-server that the gate relies on, without a gate.

If a case fails with a new version of Open vSwitch, synchronous mode is not safe with it."""

import json
import os
import re
import socket

from gate_lab import (DB, HOST, LIMIT, REPLICA_PORT, SCHEMA, Server, Session, case, insert, main,
                      run, same, wait_for)

with open(os.environ["OVNHA_SRCDIR"] + "/gate/round.h") as header:
    BATCH = int(re.search(r"define GATE_REPLICA_BATCH (\d+)", header.read())[1])
PADDING = b'{"id":"echo","result":0}' * BATCH
ECHO = b'{"method":"echo","params":[],"id":"round"}'


def rows(name):
    return {"Item": {"00000000-0000-4000-8000-%012d" % len(name): {"new": {"name": name}}}}


def update(name):
    return json.dumps({"id": None, "method": "update", "params": [DB, rows(name)]}).encode()


def answer_until_monitor(active):
    while (request := active.receive())["method"] != "monitor":
        result = {"get_server_id": "00000000-0000-4000-8000-000000000000", "list_dbs": [DB],
                  "get_schema": SCHEMA}[request["method"]]
        active.send({"id": request["id"], "result": result, "error": None})
    return request


def start_replica(lab):
    """Starts a replica, and returns it with the session in which we are its active server."""
    with socket.create_server((HOST, REPLICA_PORT)) as listener:
        listener.settimeout(LIMIT)
        replica = Server(lab, "replica", "--sync-from=tcp:%s:%d" % (HOST, REPLICA_PORT))
        active = Session(listener.accept()[0])
    monitor = answer_until_monitor(active)
    same(monitor["params"][0], DB)
    active.send({"id": monitor["id"], "result": rows("initial"), "error": None})
    active.socket.sendall(PADDING + ECHO)
    same(active.receive(), {"id": "round", "result": [], "error": None})
    return replica, active


def send_at_once(replica, active, data):
    replica.pause()
    active.socket.sendall(data)
    replica.resume()


@case
def the_server_reveals_no_transaction_that_it_has_not_written(lab):
    active = lab.start_active()
    watcher = Session(active.unix)
    watcher.call("monitor", DB, None, {"Item": {}})
    active.transact(insert("first"))
    assert active.has_written("first")
    same(watcher.receive()["method"], "update")
    active.fill_disk()
    same(active.transact(insert("second"))[-1]["error"], "I/O error")
    watcher.request("echo")
    same(watcher.receive()["id"], 1)


@case
def the_server_answers_an_echo_after_deferred_updates(lab):
    active = lab.start_active()
    watcher, writer = Session(active.replication), Session(active.unix)
    watcher.call("monitor", DB, None, {"Item": {}})
    for _ in range(20):
        writer.transact(insert("filler", 100000))
    writer.transact(insert("wanted"))
    watcher.request("echo", id="round")
    writer.call("echo")
    data = bytearray()
    while b'"round"' not in data[-4096:]:
        data += watcher.socket.recv(1 << 20)
    assert data.count(b'"update"') < 21, "no update was deferred, so this case shows nothing"
    assert 0 <= data.find(b'"wanted"') < data.find(b'"round"'), "[data-loss] the echo overtook"


@case
def the_server_compacts_by_replacing_the_real_file(lab):
    os.mkdir(lab.path("real"))
    run("ovsdb-tool", "create", lab.path("real/second"), lab.path("schema"))
    os.symlink(lab.path("real/second"), lab.path("link"))
    active = lab.start_active()
    active.ctl("ovsdb-server/remove-db", DB)
    active.ctl("ovsdb-server/add-db", lab.path("link"))
    active.ctl("ovsdb-server/compact")
    active.transact(insert("row"))
    active.file = lab.path("real/second")
    assert os.path.islink(lab.path("link")) and active.has_written("row")


@case
def a_replica_writes_before_it_answers_an_echo(lab):
    replica, active = start_replica(lab)
    assert replica.has_written("initial")
    for length in range(1, 7):
        send_at_once(replica, active, update("r" * length) + PADDING + ECHO)
        same(active.receive()["id"], "round")
        assert replica.has_written("r" * length), "[data-loss] the echo overtook the update"


@case
def a_replica_that_cannot_write_does_not_answer_a_padded_echo(lab):
    replica, active = start_replica(lab)
    replica.fill_disk()
    send_at_once(replica, active, update("row") + PADDING + ECHO)
    assert b'"round"' not in active.rest()[0], "[data-loss] the padding is too short"
    wait_for(lambda: "state: active" in replica.ctl("ovsdb-server/sync-status"))


main()
