# SPDX-License-Identifier: Apache-2.0
"""The replication port of the gate, in front of a writable socket of a real ovsdb-server."""

import contextlib
import json
import os
import random
import socket
import time

from gate_lab import (CLIENT_PORT, DB, GATE, HOST, LIMIT, REPLICA_PORT, SCHEMA, SELECT, Gate, Refused, Server,
                      Session, Skipped, case, insert, main, run, same, wait_for)

PORT = (HOST, REPLICA_PORT)
METHOD = "tcp:%s:%d" % PORT
ROUNDS = int(os.environ.get("OVNHA_FUZZ_ROUNDS", 2000))
FIRST_SEED = int(os.environ.get("OVNHA_FUZZ_SEED", 1))

WRITES = [insert("new"), {"op": "delete", "table": "Item", "where": []},
          {"op": "update", "table": "Item", "where": [], "row": {"name": "changed"}}]
CHANGES = ([("transact", [DB, *reads, write]) for write in WRITES for reads in ([], [SELECT])] +
           [("convert", [DB, {**SCHEMA, "version": "2.0.0"}]), ("lock", ["key"]), ("steal", ["key"])])
READS = [("transact", [DB, SELECT]), ("echo", [insert("new")]), ("list_dbs", []), ("get_schema", [DB])]


def start(lab, *options, prefix=()):
    active = lab.start_active()
    active.transact(insert("first"))
    lab.gate = Gate(lab, [*prefix, GATE, "--replicas-only", "--control", lab.path("gate.ctl"),
                          "--pidfile", lab.path("gate.pid"), "--replica", "%s:%d" % PORT,
                          "--replica-backend", "unix:" + active.replication, *options])
    return active, lab.gate


def monitor():
    session = Session(PORT)
    session.call("monitor", DB, None, {"Item": {}})
    return session


def finish_pass(server):
    """A whole pass of its loop lies between two answers."""
    for _ in range(2):
        server.ctl("version")


def error_of(session, method, params):
    try:
        return session.call(method, *params)[0]["error"]
    except Refused as refusal:
        return refusal.args[0]["error"]


@case
def a_backup_server_and_the_reading_commands_work(lab):
    active, _ = start(lab)
    replica = Server(lab, "replica", "--sync-from=" + METHOD)
    active.transact(insert("交换机 😀", 3000000), insert("second"))
    wait_for(lambda: replica.has_written("second"))
    for command in (["backup"], ["dump"], ["query", json.dumps([DB, SELECT])]):
        assert "second" in run("ovsdb-client", command[0], METHOD, *command[1:])
    session = Session(PORT)
    where = [["name", "==", "交换机 😀"]]
    same(session.transact({**SELECT, "where": where}), [{"rows": [{"name": "交换机 😀"}]}])
    session.call("set_db_change_aware", True)
    session.call("monitor_cond", DB, "a", {"Item": [{"where": [False]}]})
    session.call("monitor_cond_change", "a", "b", {"Item": [{"where": [False]}]})
    session.call("monitor_cancel", "b")
    session.call("monitor_cond_since", DB, "c", {}, "00000000-0000-0000-0000-000000000000")


@case
def any_other_request_gets_an_error_and_the_session_continues(lab):
    start(lab)
    session = Session(PORT)
    for method, params in CHANGES + [("unlock", ["key"]), ("future", []), ("transact", [DB, {"op": "mutate"}]),
                                     ("transact", [DB, {"op": "commit", "durable": True}])]:
        same(error_of(session, method, params), "not allowed")
    same(session.transact(SELECT), [{"rows": [{"name": "first"}]}])


def disguise(rng, value):
    """JSON text with escapes, white space and duplicate keys, on which parsers may disagree."""
    decoys = {"op": "select", "method": "echo", "params": [DB, SELECT], "id": None}
    if isinstance(value, str):
        text = "".join("\\u%04x" % ord(c) if rng.random() < 0.05 else c for c in value)
        return '"%s%s"' % (text, "\\u0000x" if rng.random() < 0.005 else "")
    if isinstance(value, list):
        return "[%s]" % ",".join(disguise(rng, one) for one in value)
    if not isinstance(value, dict):
        return json.dumps(value)
    pairs = list(value.items()) + [(key, decoys[key]) for key in decoys if key in value and rng.random() < 0.3]
    if "method" in value and rng.random() < 0.2:
        pairs.append(rng.choice([("result", None), ("result", []), ("error", None), ("method", None)]))
    rng.shuffle(pairs)
    return "{%s}" % ",".join(disguise(rng, key) + rng.choice([":", " :\n"]) + disguise(rng, one) for key, one in pairs)


def fuzzed_input(seed):
    rng = random.Random(seed)
    requests = rng.choices(READS, k=rng.randrange(2)) + [rng.choice(CHANGES)]
    data = bytearray("".join(disguise(rng, {"id": 1, "method": method, "params": params})
                             for method, params in requests).encode())
    for _ in range(rng.choice([0, 0, 1, 3])):
        at = rng.randrange(len(data))
        data[at:at + rng.randrange(2)] = rng.choice([b"", b'"', b"\\", b"}{", b"]", b"\0", b"\xff", b",", b"1e999"])
    return data


def has_effect(active, target, data):
    """Whether `data` writes, converts or locks."""
    def identity():
        file = os.stat(active.file)
        return file.st_ino, file.st_size, file.st_mtime_ns

    before, session = identity(), Session(target)
    with contextlib.suppress(OSError):
        session.socket.sendall(data)
        session.socket.shutdown(socket.SHUT_WR)
    replies = session.rest()[0]
    finish_pass(active)
    return identity() != before or b'"locked"' in replies


@case
def no_fuzzed_request_writes_converts_or_locks(lab):
    active, _ = start(lab)
    seeds = range(FIRST_SEED, FIRST_SEED + ROUNDS)
    for seed in seeds:
        data = fuzzed_input(seed)
        assert not has_effect(active, PORT, data), "[split-brain] seed %d: %r" % (seed, data)
    harmful = sum(has_effect(active, active.replication, fuzzed_input(seed)) for seed in range(200))
    assert harmful >= 20, "only %d of 200 inputs have an effect without the gate" % harmful


@case
def an_endless_request_and_unread_refusals_end_the_session(lab):
    _, gate = start(lab)
    for head, filler in ((b'{"params":["', b"x" * 30), (b"", b'{"id":1,"method":"lock","params":[]}')):
        session = Session(PORT)
        try:
            session.socket.sendall(head + filler * 1000000)
        except ConnectionError:
            pass
        wait_for(lambda: not gate.status()["replicas"])


@case
def a_refusal_waits_for_the_end_of_an_update(lab):
    active, gate = start(lab)
    session = monitor()
    active.transact(insert("large", 12000000))
    wait_for(lambda: gate.status()["replicas"][0]["backlogged"])
    session.request("lock", "key")
    data = bytearray()
    while b"not allowed" not in data[-4096:]:
        data += session.socket.recv(1 << 20)
    same(json.JSONDecoder().raw_decode(data.decode())[0]["method"], "update")
    assert not gate.status()["replicas"][0]["backlogged"]


@case
def the_status_reports_output_that_a_stalled_server_still_has(lab):
    active, gate = start(lab)
    session = monitor()
    gate.pause()
    active.transact(insert("large", 3000000))
    finish_pass(active)
    active.pause()
    gate.resume()
    while gate.status() and not session.is_silent():
        session.socket.recv(1 << 22)
    assert gate.status()["replicas"][0]["backlogged"], "[data-loss] the replica would count as complete"


@case
def a_gate_that_exits_sends_the_last_updates(lab):
    active, gate = start(lab)
    session = monitor()
    gate.pause()
    active.transact(insert("filler", 140000))
    active.transact(insert("last"))
    finish_pass(active)
    gate.process.terminate()
    gate.resume()
    assert b'"last"' in session.rest()[0], "[data-loss] an update was discarded"
    same(gate.process.wait(LIMIT), 0)


@case
def a_session_ends_only_if_it_ignores_a_probe(lab):
    _, gate = start(lab)
    silent, alive = monitor(), monitor()
    gate.ctl("gate/set-probe", 1000)
    for _ in range(3):
        same(alive.receive(), {"id": "echo", "method": "echo", "params": []})
        alive.send({"id": "echo", "result": [], "error": None})
    same(silent.rest()[0].count(b'"method":"echo"'), 1)
    same(alive.call("echo", 1), [1])


@case
def no_probe_conceals_a_stalled_server(lab):
    active, gate = start(lab)
    session = monitor()
    active.pause()
    session.request("echo", 1)
    gate.status()
    gate.ctl("gate/set-probe", 100)
    time.sleep(0.5)  # fault: several probe intervals
    assert session.is_silent()
    active.resume()
    same(session.reply(), [1])


@case
def incomplete_requests_stay_within_the_memory_limit(lab):
    _, gate = start(lab)
    replica = monitor()
    stalled = [socket.create_connection(PORT) for _ in range(100)]
    for connection in stalled:
        with contextlib.suppress(ConnectionError):
            connection.sendall(b'{"method":"echo","params":["' + b"x" * 900000)
    wait_for(lambda: len(gate.status()["replicas"]) <= 1 + 16 * 2**20 // 900000)
    request = "x" * 130000
    same(replica.call("echo", request), [request])


@case
def the_gate_waits_for_its_port_and_exits_after_its_server(lab):
    with socket.create_server(PORT):
        active, gate = start(lab)
        same(gate.status()["unbound"], ["%s:%d: Address already in use" % PORT])
    wait_for(lambda: not gate.status()["unbound"])
    sessions = [monitor() for _ in range(100)]
    same(len(gate.status()["replicas"]), len(sessions))
    sessions.clear()
    active.kill()
    same(gate.process.wait(LIMIT), 0)


@case
def a_gate_that_cannot_change_its_user_runs_without_capabilities(lab):
    if os.geteuid() != 0:
        raise Skipped("needs root")
    _, gate = start(lab, prefix=["setpriv", "--bounding-set=-setuid", "--inh-caps=-all"])
    same((gate.field("Uid")[1], int(gate.field("CapEff")[0], 16)), ("0", 0))
    monitor()


@case
def ovsdb_client_finds_the_default_database_beside_that_of_the_backends(lab):
    lab.start(0)
    with open(lab.path("second.schema"), "w") as file:
        json.dump({**SCHEMA, "name": "ovnha_gate"}, file)
    run("ovsdb-tool", "create", lab.path("second"), lab.path("second.schema"))
    lab.active.ctl("ovsdb-server/add-db", lab.path("second"))
    for port in (CLIENT_PORT, REPLICA_PORT):
        same(json.loads(run("ovsdb-client", "get-schema", "tcp:%s:%d" % (HOST, port)))["name"], DB)
    same(lab.client().call("echo", "ovnha_gate"), ["ovnha_gate"])


main()
