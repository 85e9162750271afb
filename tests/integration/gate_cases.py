# SPDX-License-Identifier: Apache-2.0
"""The gate between real ovsdb-servers: what it holds, and when it releases it."""

import ctypes
import json
import os
import socket
import struct
import subprocess
import threading

from gate_lab import (CLIENT_PORT, DB, HOST, REPLICA_PORT, SELECT, Refused, Server, Session, case,
                      insert, is_reset, main, require_ipv6, run, same, wait_for)


def refusal(function, *arguments):
    try:
        function(*arguments)
    except Refused as error:
        return str(error)
    raise AssertionError("accepted: %r" % (arguments,))


def assert_written(replica, name):
    assert replica.has_written(name), "[data-loss] %s was acknowledged but not written" % name


@case
def a_new_gate_holds_everything(lab):
    lab.start_active()
    gate = lab.start_gate()
    client = lab.client()
    client.request("echo")
    gate.holds(client)
    status = gate.status()
    same([status[key] for key in ("epoch", "released", "hold", "holding", "clients", "database")],
         [1, 0, True, True, 1, DB])
    gate.ctl("gate/await")
    same(client.reply(), [])


@case
def clients_of_a_unix_socket_are_held(lab):
    lab.start_active()
    directory = lab.path("a=b" + "x" * 110)
    os.mkdir(directory)
    os.symlink(directory, lab.path("short"))
    socket.socket(socket.AF_UNIX).bind(lab.path("short/stale"))
    os.chmod(lab.active.unix, 0o660)
    backend = "=unix:" + lab.active.replication
    gate = lab.start_gate("--client=unix:" + lab.path("own") + backend,
                          "--access-like=" + lab.active.unix,
                          "--client=unix:" + directory + "/stale" + backend)
    same([os.stat(lab.path(name)).st_mode & 0o777 for name in ("own", "short/stale")],
         [0o600, 0o660])
    gate.ctl("gate/await")
    replica = lab.add_replica()
    replica.pause()
    client = Session(lab.path("short/stale"))
    client.request("transact", DB, insert("row"))
    gate.holds(client)
    replica.resume()
    client.reply()
    assert_written(replica, "row")


def lose_host(session):
    """Drops every packet for the session, with a filter that consists of "ret 0"."""
    program = ctypes.create_string_buffer(struct.pack("HBBI", 6, 0, 0, 0))
    so_attach_filter = 26
    session.socket.setsockopt(socket.SOL_SOCKET, so_attach_filter,
                              struct.pack("HP", 1, ctypes.addressof(program)))


@case
def clients_of_a_lost_host_lose_their_locks_but_a_busy_one_stays(lab):
    lab.start_active()
    gate = lab.start_gate("--client=%s:21644=unix:%s" % (HOST, lab.active.replication))
    gate.ctl("gate/await")
    idle, monitoring, busy = (Session((HOST, 21644)) for _ in range(3))
    for name, client in ("idle", idle), ("monitoring", monitoring):
        same(client.call("lock", name), {"locked": True})
    for client in monitoring, busy:
        client.call("monitor", DB, None, {"Item": {}})
    lose_host(idle)
    lose_host(monitoring)
    lab.active.transact(insert("large", 16 << 20))
    wait_for(lambda: gate.status()["clients"] == 1)
    for name in "idle", "monitoring":
        wait_for(lambda: Session(lab.active.unix).call("lock", name)["locked"])
    same(busy.call("echo"), [])


@case
def a_client_that_never_finishes_its_request_blocks_no_other(lab):
    _, replica = lab.start()
    slow, done = lab.client(), threading.Event()
    slow.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def keep_sending():
        while not done.is_set():
            slow.socket.sendall(b" ")
    thread = threading.Thread(target=keep_sending)
    thread.start()
    try:
        for number in range(20):
            lab.client().transact(insert("row%d" % number))
            assert_written(replica, "row%d" % number)
    finally:
        done.set()
        thread.join()


@case
def replies_and_updates_wait_for_every_awaited_replica(lab):
    gate, first, second = lab.start(2)
    watcher = lab.client()
    watcher.call("monitor", DB, None, {"Item": {}})
    second.pause()
    writer = lab.write("row")
    wait_for(lambda: first.has_written("row") and gate.replica(second.id)["late_ms"] > 0)
    gate.holds(writer, watcher)
    wait_for(lambda: gate.replica(first.id)["confirmed"] == gate.status()["epoch"])
    same(gate.replica(first.id)["late_ms"], 0)
    gate.holds(writer, watcher)
    second.resume()
    writer.reply()
    assert_written(second, "row")
    same(watcher.receive()["method"], "update")
    same((gate.replica(second.id)["late_ms"], gate.status()["holding"]), (0, False))


@case
def a_read_waits_only_after_a_change(lab):
    gate, replica = lab.start()
    replica.pause()
    reader = lab.client()
    with open(lab.active.directory + "/other", "w") as file:
        file.write("another database")
    same(reader.transact(SELECT), [{"rows": []}])
    lab.active.transact(insert("local"))
    reader.request("transact", DB, SELECT)
    gate.holds(reader)
    replica.resume()
    same(reader.reply(), [{"rows": [{"name": "local"}]}])


@case
def a_release_covers_no_later_write(lab):
    gate, = lab.start(0)
    gate.ctl("gate/await", "--hold")
    lab.active.transact(insert("marker"))
    epoch = json.loads(gate.ctl("gate/status"))["epoch"]
    assert "invalid argument" in refusal(gate.ctl, "gate/release", epoch + 1)
    same(json.loads(gate.ctl("gate/release", epoch))["released"], epoch)
    same(lab.client().transact(SELECT), [{"rows": [{"name": "marker"}]}])
    client = lab.write("row")
    gate.ctl("gate/release", epoch)
    gate.holds(client)


@case
def a_lost_replica_holds_output_until_it_is_excluded(lab):
    gate, first, second = lab.start(2)
    second.kill()
    wait_for(lambda: not gate.replica(second.id))
    client = lab.write("row")
    gate.holds(client)
    for arguments in ([first.id, second.id], ["%d,1" % first.id], ["--hold", first.id], ["--hold"]):
        gate.ctl("gate/await", *arguments)
        gate.holds(client)
    same(json.loads(gate.ctl("gate/await", first.id))["awaited"], [first.id])
    client.reply()


@case
def a_session_that_opens_after_the_await_does_not_count(lab):
    gate, replica = lab.start()
    gate.ctl("gate/await", replica.id + 1)
    Server(lab, "late", "--sync-from=tcp:%s:%d" % (HOST, REPLICA_PORT))
    same(gate.new_replica([replica.id]), replica.id + 1)
    gate.holds(lab.write("row"))


@case
def a_tracked_replica_confirms_but_holds_nothing(lab):
    gate, replica = lab.start()
    gate.ctl("gate/await")
    lab.write("first").reply()
    assert not gate.replica(replica.id)["caught_up"]
    gate.ctl("gate/track", replica.id)
    wait_for(lambda: gate.replica(replica.id)["caught_up"])
    replica.pause()
    lab.write("second").reply()
    gate.ctl("gate/await", replica.id)
    assert not gate.replica(replica.id)["caught_up"]
    replica.resume()
    wait_for(lambda: gate.replica(replica.id)["caught_up"])
    assert_written(replica, "second")


@case
def a_malformed_command_releases_nothing(lab):
    gate, = lab.start(0)
    gate.ctl("gate/await", "--hold")
    client = lab.write("row")
    for argument in "x", "-1", "0", "1.5", "9" * 30, "é" * 99, ",".join(map(str, range(1, 66))):
        assert "invalid argument" in refusal(gate.ctl, "gate/await", argument)
    for params in [7], None, {}, "":
        control = Session(gate.control)
        control.send({"id": 1, "method": "gate/await", "params": params})
        assert "usage" in refusal(control.reply)
    assert "invalid argument" in refusal(gate.ctl, "gate/track", "--hold")
    assert "invalid argument" in refusal(gate.ctl, "gate/drain", "soon")
    assert "TLS is off" in refusal(gate.ctl, "gate/load-tls", "", "", "")
    assert "unknown command" in refusal(gate.ctl, "gate/open")
    gate.holds(client)
    assert json.loads(run("ovs-appctl", "-t", gate.control, "gate/status"))["hold"]


@case
def updates_that_the_server_has_deferred_are_confirmed_too(lab):
    """Fails if the gate sends the echo to the replica without asking the server first."""
    gate, replica = lab.start()
    replica.pause()
    local = Session(lab.active.unix)
    for _ in range(80):
        local.transact(insert("filler", 200000))
    client = lab.write("wanted")
    gate.holds(client)
    wait_for(lambda: gate.replica(replica.id)["late_ms"] > 0)
    replica.resume()
    client.reply()
    replica.kill()
    assert_written(replica, "wanted")


@case
def the_status_has_the_size_of_what_a_replica_owes(lab):
    gate, replica = lab.start()
    local = Session(lab.active.unix)
    replica.pause()
    local.transact(insert("first", 20000))
    client = lab.write("row")
    wait_for(lambda: gate.replica(replica.id)["late_ms"] > 0)
    local.transact(insert("second", 30000))
    wait_for(lambda: gate.replica(replica.id)["owed_bytes"] > 50000)
    replica.resume()
    client.reply()
    lab.write("last").reply()
    same(gate.replica(replica.id)["owed_bytes"], 0)


@case
def a_replica_with_a_full_disk_confirms_nothing(lab):
    """Fails if the gate does not pad the echo."""
    gate, replica = lab.start()
    replica.fill_disk()
    replica.pause()
    client = lab.write("row")
    wait_for(lambda: gate.replica(replica.id)["late_ms"] > 0)
    replica.resume()
    wait_for(lambda: not gate.replica(replica.id))
    assert not replica.has_written("row")
    gate.holds(client)


@case
def a_replica_with_another_schema_confirms_nothing(lab):
    gate, = lab.start(0)
    peer = Session((HOST, REPLICA_PORT))
    peer.call("monitor", "_Server", None, {"Database": {}})
    refusal(peer.call, "monitor", DB, 1, {"Unknown": {}})
    session, = gate.status()["replicas"]
    same((session["monitoring"], session["peer_address"], session["peer_port"]),
         (False, *peer.socket.getsockname()))
    gate.ctl("gate/await", session["id"])
    gate.holds(lab.write("row"), peer)


@case
def writes_after_a_compaction_are_held(lab):
    gate, replica = lab.start()
    for name in "first", "second":
        lab.active.ctl("ovsdb-server/compact")
        lab.client().call("echo")
        replica.pause()
        client = lab.write(name)
        gate.holds(client)
        replica.resume()
        client.reply()
    assert gate.status()["watching"]


def check_lost_watch(lab, lose):
    gate, replica = lab.start()
    lab.active.ctl("ovsdb-server/compact")
    lose()
    wait_for(lambda: not gate.status()["watching"])
    lab.client().call("echo")
    replica.pause()
    client = lab.write("row")
    gate.holds(client)
    replica.resume()
    client.reply()


@case
def writes_are_held_after_the_file_is_moved(lab):
    check_lost_watch(lab, lambda: os.rename(lab.active.file, lab.path("moved")))


@case
def writes_are_held_after_the_directory_is_moved(lab):
    check_lost_watch(lab, lambda: os.rename(lab.active.directory, lab.path("moved")))


@case
def writes_are_held_after_the_event_queue_overflows(lab):
    def overflow():
        with open("/proc/sys/fs/inotify/max_queued_events") as file:
            limit = int(file.read())
        files = [os.open(lab.active.directory + name, os.O_WRONLY | os.O_CREAT)
                 for name in ("/a", "/b")]
        lab.gate.pause()
        for i in range(limit + 1):
            os.pwrite(files[i % 2], b"x", 0)
        lab.gate.resume()
        for fd in files:
            os.close(fd)
    check_lost_watch(lab, overflow)


@case
def no_end_of_the_gate_releases_output(lab):
    lab.start_active()
    replica, ids = None, []
    for end in lambda: gate.kill(), lambda: gate.process.terminate(), lambda: gate.ctl("exit"):
        gate = lab.start_gate()
        replica = Server(lab, "r%d" % len(ids), "--sync-from=tcp:%s:%d" % (HOST, REPLICA_PORT))
        ids.append(gate.new_replica())
        replica.pause()
        gate.ctl("gate/await", ids[-1])
        client = lab.write("row")
        gate.holds(client)
        end()
        same(client.rest()[0], b"")
        same(gate.process.wait(), 0 if len(ids) > 1 else -9)
        replica.kill()
    same(len(set(ids)), 3)


@case
def a_half_closed_client_gets_its_reply_after_the_confirmation(lab):
    gate, replica = lab.start()
    replica.pause()
    client = lab.write("row")
    gate.holds(client)
    client.socket.shutdown(socket.SHUT_WR)
    wait_for(lambda: "sessions:1" in lab.active.ctl("memory/show"))
    gate.holds(client)
    replica.resume()
    client.reply()
    same(client.rest(), (b"", False))
    wait_for(lambda: gate.status()["clients"] == 0)


@case
def a_server_crash_discards_held_output(lab):
    gate, replica = lab.start()
    replica.pause()
    client, idle = lab.write("row"), lab.client()
    gate.holds(client)
    wait_for(lambda: gate.status()["clients"] == 2)
    lab.active.kill()
    same(client.rest(), (b"", True))
    same(idle.rest()[0], b"")
    assert is_reset(CLIENT_PORT)
    assert "cannot connect to the server" in gate.status()["last_error"]


@case
def a_drain_waits_for_held_output(lab):
    gate, replica = lab.start()
    same(gate.ctl("gate/drain"), "")
    replica.pause()
    client = lab.write("row")
    gate.holds(client)
    assert "timed out" in refusal(gate.ctl, "gate/drain", 300)
    drain = Session(gate.control)
    drain.request("gate/drain", "60000")
    gate.holds(client, drain)
    replica.resume()
    drain.reply()
    gate.ctl("exit")
    client.reply()
    same(gate.process.wait(), 0)


@case
def concurrent_writers_lose_nothing_when_a_replica_is_killed(lab):
    gate, replica = lab.start()
    acknowledged = []

    def write(number):
        client = lab.client()
        try:
            for i in range(1 << 30):
                client.transact(insert("%d-%d" % (number, i)))
                acknowledged.append("%d-%d" % (number, i))
        except (EOFError, OSError):
            pass
    writers = [threading.Thread(target=write, args=[i]) for i in range(16)]
    for writer in writers:
        writer.start()
    try:
        wait_for(lambda: len(acknowledged) > 300)
        lab.active.ctl("ovsdb-server/compact")
        count = len(acknowledged)
        wait_for(lambda: len(acknowledged) > count + 300)
        replica.kill()
        wait_for(lambda: gate.status()["held_ms"] > 20)
    finally:
        gate.kill()
        for writer in writers:
            writer.join()
    for name in acknowledged:
        assert_written(replica, name)


@case
def ipv6_works_and_mapped_addresses_are_reported_as_ipv4(lab):
    require_ipv6()
    probes = [socket.create_server(("::1", 0), family=socket.AF_INET6) for _ in range(3)]
    client, backend, replication = (probe.getsockname()[1] for probe in probes)
    for probe in probes:
        probe.close()
    lab.start_active("--remote=ptcp:%d:[::1]" % backend)
    gate = lab.start_gate("--client=[::1]:%d=[::1]:%d" % (client, backend),
                          "--replica=[::1]:%d" % replication,
                          "--replica=[::ffff:%s]:%d" % (HOST, REPLICA_PORT + 1))
    first = lab.add_replica(source="tcp:[::1]:%d" % replication)
    second = lab.add_replica(source="tcp:%s:%d" % (HOST, REPLICA_PORT + 1))
    Session(("::1", client)).transact(insert("row"))
    assert_written(first, "row")
    same([(gate.replica(one.id)["local_address"], gate.replica(one.id)["local_port"])
          for one in (first, second)], [("::1", replication), (HOST, REPLICA_PORT + 1)])


@case
def a_detached_gate_listens_without_privileges(lab):
    lab.start_active()
    argv = lab.gate_argv("--detach", "--client=192.0.2.1:21641=unix:" + lab.active.unix)
    run(*argv)
    control = Session(lab.path("gate.ctl"))
    try:
        with open(lab.path("gate.pid")) as file:
            pid = int(file.read())
        same(json.loads(control.call("gate/status"))["pid"], pid)
        with open("/proc/%d/status" % pid) as file:
            fields = {line.split()[0]: line.split()[1:] for line in file}
        assert "0" not in fields["Uid:"] + fields["Gid:"] + fields["Groups:"], fields
        same([int(fields[key][0], 16) for key in ("CapPrm:", "CapEff:", "NoNewPrivs:")], [0, 0, 1])
        same(os.stat(lab.path("gate.ctl")).st_mode & 0o077, 0)
        second = subprocess.run(argv, capture_output=True, text=True)
        same((second.returncode, second.stderr.count("\n")), (1, 1))
        assert "another gate is running" in second.stderr
        same(Session((HOST, REPLICA_PORT)).call("echo"), [])
    finally:
        control.call("exit")
        control.rest()


@case
def bad_options_get_one_line(lab):
    lab.start_active()
    for options, text in [
        (["--client=localhost:1=127.0.0.1:2"], "invalid address 'localhost:1'"),
        (["--client=127.0.0.1:1"], "expected ADDR:PORT=BACKEND"),
        (["--client=unix:relative=unix:/backend"], "invalid address 'unix:relative'"),
        (["--client=unix:%s=unix:/backend" % lab.active.file], "Address already in use"),
        (["--replica=unix:/socket"], "invalid address 'unix:/socket'"),
        (["--replica-backend=192.0.2.1:1"], "invalid backend '192.0.2.1:1'"),
        (["--replica-backend=unix:" + lab.active.file], "must be a socket"),
        (["--replica=%s:%d" % (HOST, REPLICA_PORT)], "Address already in use"),
        (["--database=" + lab.path("schema")], "not a standalone database"),
        (["--database=" + lab.path("none")], "No such file"),
        (["--database=db"], "absolute paths"),
        (["--user=no-such-user"], "unknown user 'no-such-user'"),
        (["--dscp=64"], "invalid --dscp '64'"),
        (["--private-key=/key"], "missing --certificate"),
        (lab.tls_options("none"), "cannot read"),
        (["--unknown"], "'--unknown'"),
        (["word"], "'word'"),
        (["--user"], "'--user'"),
    ]:
        done = subprocess.run(lab.gate_argv("--detach", *options), capture_output=True, text=True)
        assert (done.returncode, done.stderr.count("\n")) == (1, 1) and text in done.stderr, done


main()
