# SPDX-License-Identifier: Apache-2.0
"""The gate at and beyond its limits, and its socket options."""

import json
import os
import resource
import socket
import struct
import threading

from gate_lab import (BACKEND_PORT, CLIENT_PORT, DB, HOST, LIMIT, REPLICA_PORT, Session, case,
                      insert, is_reset, main, run, same, wait_for)

MB = 1 << 20
QUEUE_LIMIT, READ_SIZE, MAX_REPLICAS = 256 << 10, 64 << 10, 64
FAKE_PORT = BACKEND_PORT + 10


def start_before_socket(lab, backlog=128):
    """Starts a gate whose backends are a plain listening socket, which it returns."""
    lab.start_active()
    server = socket.create_server((HOST, FAKE_PORT), backlog=backlog)
    server.settimeout(LIMIT)
    lab.start_gate("--replica-backend=%s:%d" % (HOST, FAKE_PORT), backend=FAKE_PORT)
    lab.gate.ctl("gate/await")
    return server


def connect(server, port=CLIENT_PORT):
    return Session((HOST, port)), Session(server.accept()[0])


def fill(session):
    session.socket.setblocking(False)
    try:
        while True:
            session.socket.send(bytes(MB))
    except BlockingIOError:
        session.socket.settimeout(LIMIT)


def reset(session):
    session.socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
    session.socket.close()


def memory(gate, field):
    return int(gate.field(field)[0]) * 1024


def assert_growth(gate, before, limit):
    """AddressSanitizer keeps freed memory."""
    with open(gate.process.args[0], "rb") as program:
        is_sanitized = b"__asan_init" in program.read()
    if not is_sanitized:
        assert memory(gate, "VmHWM") - before < limit, gate.field("VmHWM")


def wakeups(gate):
    return sum(int(gate.field(name + "_ctxt_switches")[0]) for name in ("voluntary", "nonvoluntary"))


def assert_sleeps(gate):
    """The gate does not run while this process makes 200 calls to the server."""
    def sleeps():
        before = wakeups(gate)
        for _ in range(200):
            local.call("echo")
        return wakeups(gate) == before and gate.field("State")[0] == "S"
    local = Session(gate.lab.active.unix)
    wait_for(sleeps)


@case
def a_thousand_idle_clients_cost_little(lab):
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with start_before_socket(lab, backlog=4) as server:
        gate = lab.gate
        before = memory(gate, "VmRSS")
        clients = [lab.client() for _ in range(1000)]
        ends = [Session(server.accept()[0]) for _ in clients]
        for number, (client, end) in enumerate(zip(clients, ends)):
            client.send({"number": number})
            end.send(end.receive())
            same(client.receive(), {"number": number})
        same((gate.status()["clients"], gate.status()["refused"]), (1000, 0))
        assert_growth(gate, before, 4 * MB)
        assert_sleeps(gate)


@case
def a_slow_client_stalls_no_other_and_no_drain(lab):
    gate, replica = lab.start()
    slow, writer = lab.client(), lab.client()
    slow.call("monitor", DB, None, {"Item": {}})
    before = memory(gate, "VmRSS")
    for i in range(80):
        writer.transact(insert("row%d" % i, 200000))
    assert_growth(gate, before, 4 * MB)
    gate.ctl("gate/drain", 60000)
    assert_sleeps(gate)
    slow.request("echo", id="last")
    data = bytearray()
    while b'"last"' not in data[-4096:]:
        data += slow.socket.recv(MB)
    same(data.count(b'"name":"row'), 80)


@case
def a_slow_replica_stalls_no_other(lab):
    gate, fast, slow = lab.start(2)
    gate.ctl("gate/await", fast.id)
    gate.ctl("gate/track", slow.id)
    slow.pause()
    before, writer = memory(gate, "VmRSS"), lab.client()
    for i in range(80):
        writer.transact(insert("row%d" % i, 200000))
    assert_growth(gate, before, 4 * MB)
    slow.resume()
    wait_for(lambda: gate.replica(slow.id)["caught_up"])
    assert slow.has_written("row79")


@case
def held_output_is_bounded_for_each_client_and_in_total(lab):
    with start_before_socket(lab) as server:
        gate = lab.gate
        gate.ctl("gate/await", "--hold")
        pairs = [connect(server)]
        fill(pairs[0][1])
        wait_for(lambda: gate.status()["held_bytes"] >= QUEUE_LIMIT)
        assert_sleeps(gate)
        assert gate.status()["held_bytes"] <= QUEUE_LIMIT + READ_SIZE
        for _ in range(400):
            pairs.append(connect(server))
            pairs[-1][1].socket.sendall(bytes(QUEUE_LIMIT))
        assert_sleeps(gate)
        assert 32 * MB < gate.status()["held_bytes"] < 64 * MB + 400 * (32 << 10)
        client, end = connect(server)
        client.send({"still": "served"})
        same(end.receive(), {"still": "served"})
        gate.ctl("gate/await")
        for client, end in pairs[1:]:
            end.socket.close()
            data, was_reset = client.rest()
            same((len(data), was_reset), (QUEUE_LIMIT, False))


@case
def a_message_of_300_mb_is_streamed(lab):
    piece = b'{"id":"}]\\"\\\\","' + b"x" * 4000 + b'":[1]},'
    parts = [b'{"id":1,"result":['] + [piece * 256] * 306 + [b'0],"error":null}']

    def send():
        for part in parts:
            end.socket.sendall(part)
        end.socket.close()
    with start_before_socket(lab) as server:
        replica, end = connect(server, REPLICA_PORT)
        before = memory(lab.gate, "VmRSS")
        threading.Thread(target=send, daemon=True).start()
        with replica.socket.makefile("rb") as stream:
            assert all(stream.read(len(part)) == part for part in parts) and not stream.read()
        assert_growth(lab.gate, before, 4 * MB)


@case
def resets_are_passed_on_and_discard_held_output(lab):
    with start_before_socket(lab) as server:
        lab.gate.ctl("gate/await", "--hold")
        for port in CLIENT_PORT, REPLICA_PORT:
            peer, end = connect(server, port)
            reset(peer)
            same(end.rest(), (b"", True))
        client, end = connect(server)
        end.send({})
        lab.gate.holds(client)
        reset(end)
        same(client.rest(), (b"", True))


@case
def stalled_sessions_are_reset_without_their_held_output(lab):
    lab.certificates("ca", "active", "replica")
    lab.start_active()
    gate = lab.start_gate(*lab.tls_options("active"))
    replica = lab.add_replica(*lab.tls_options("replica"),
                              source="ssl:%s:%d" % (HOST, REPLICA_PORT))
    replica.pause()
    silent, client = Session((HOST, REPLICA_PORT)), lab.write("row")
    client.socket.shutdown(socket.SHUT_WR)
    same(client.rest(), (b"", True))
    same(silent.rest()[0], b"")
    same(gate.status()["clients"], 0)


@case
def clients_beyond_the_file_limit_are_refused_but_replicas_are_not(lab):
    lab.start_active()
    gate = lab.start_gate(preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (64, 300)))
    limit = json.loads(gate.ctl("gate/await"))["max_clients"]
    clients = [lab.client() for _ in range(limit)]
    assert is_reset(CLIENT_PORT)
    assert "raise the limit on open files" in gate.status()["last_error"]
    controls = [Session(gate.control) for _ in range(100)]
    idle = [Session((HOST, REPLICA_PORT)) for _ in range(2 * MAX_REPLICAS)]
    wait_for(lambda: idle[-1].socket.getsockname()[1] in
             [one["peer_port"] for one in gate.status()["replicas"]])
    replica = lab.add_replica()
    clients[-1].transact(insert("row"))
    assert replica.has_written("row")
    same(gate.status()["refused"], 1)
    del clients[0], controls
    wait_for(lambda: gate.status()["clients"] < limit)
    lab.client().call("echo")


@case
def replication_sessions_beyond_the_limit_are_refused(lab):
    gate, replica = lab.start()
    sessions = [Session((HOST, REPLICA_PORT)) for _ in range(MAX_REPLICAS - 1)]
    for session in sessions:
        session.call("echo")
    assert is_reset(REPLICA_PORT)
    sessions[0].socket.sendall(b"GET / HTTP/1.0\r\n")
    same(sessions[0].rest(), (b"", True))
    assert "did not send JSON-RPC" in gate.status()["last_error"]
    Session((HOST, REPLICA_PORT)).call("echo")
    lab.write("row").reply()


@case
def the_gate_recovers_when_it_runs_out_of_descriptors(lab):
    def set_limit(soft):
        """Without CAP_SYS_RESOURCE, only the same user may do this."""
        user = {"user": int(gate.field("Uid")[0]), "group": int(gate.field("Gid")[0])}
        run("prlimit", "--pid=%d" % gate.pid, "--nofile=%d:" % soft, **user)
    gate, replica = lab.start()
    established = lab.client()
    established.call("echo")
    set_limit(3)
    waiting = lab.write("second")
    wait_for(lambda: "Too many open files" in lab.gate_log())
    established.transact(insert("first"))
    assert waiting.is_silent()
    set_limit(1000)
    waiting.reply()


@case
def listeners_have_a_long_backlog_and_the_dscp(lab):
    lab.start_active()
    lab.start_gate("--dscp=10", "--replica=%s:%d" % (HOST, FAKE_PORT)).ctl("gate/await")
    with open("/proc/sys/net/core/somaxconn") as file:
        backlog = file.read().strip()
    for port, tos in (CLIENT_PORT, "tos:0xc0"), (REPLICA_PORT, "tos:0xc0"), (FAKE_PORT, "tos:0x28"):
        session = Session((HOST, port))
        session.call("echo")
        source = "%s:%d" % (HOST, port)
        same(run("ss", "-Hltn", "src", source).split()[2], backlog)
        assert tos in run("ss", "-Htn", "--tos", "state", "established", "src", source)


@case
def the_gate_exits_if_it_cannot_use_a_replaced_backend(lab):
    gate, = lab.start(0)
    for command in "remove-remote", "add-remote":
        lab.active.ctl("ovsdb-server/" + command, "punix:" + lab.active.replication)
        lab.active.ctl("version")
    os.chmod(lab.active.replication, 0)
    Session((HOST, REPLICA_PORT)).rest()
    same(gate.process.wait(LIMIT), 1)
    assert "start the gate again" in lab.gate_log()


main()
