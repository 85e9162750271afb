# SPDX-License-Identifier: Apache-2.0
"""One durable database on loopback, without Pacemaker: servers with a gate and feeders, or Raft servers."""

from __future__ import annotations

import contextlib
import json
import os
import queue
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from .ovsdb_client import Database

HOST = "127.0.0.1"
LIMIT = 60  # seconds


def wait_for(condition: Callable[[], Any]) -> Any:
    deadline = time.monotonic() + LIMIT
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"timed out in {condition.__qualname__}")
        time.sleep(0.02)
    return result


def find_port() -> int:
    with socket.create_server((HOST, 0)) as listener:
        return int(listener.getsockname()[1])


def copy_late(source: socket.socket, target: socket.socket, delay: float) -> None:
    pieces: queue.SimpleQueue[tuple[float, bytes]] = queue.SimpleQueue()

    def deliver() -> None:
        with contextlib.suppress(OSError):
            for due, data in iter(pieces.get, (0, b"")):
                time.sleep(max(0, due - time.monotonic()))
                target.sendall(data)
            target.shutdown(socket.SHUT_WR)

    threading.Thread(target=deliver, daemon=True).start()
    with contextlib.suppress(OSError):
        while data := source.recv(1 << 20):
            pieces.put((time.monotonic() + delay, data))
    pieces.put((0, b""))


def lay_cable(entry: Path, family: int, target: str | tuple[str, int], round_trip_ms: int) -> None:
    """Leads a Unix socket to `target`, with a delay in both directions.  Not every kernel has netem."""
    listener = socket.create_server(str(entry), family=socket.AF_UNIX)

    def serve() -> None:
        while True:
            near, far = listener.accept()[0], socket.socket(family)
            if family == socket.AF_INET:
                far.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            far.connect_ex(target)
            for ends in (near, far), (far, near):
                threading.Thread(target=copy_late, args=(*ends, round_trip_ms / 2000), daemon=True).start()

    threading.Thread(target=serve, daemon=True).start()


class Site(contextlib.ExitStack):
    """Clients connect to `port`.  With `tls`, that is the directory of ca.pem, host.key and host.pem."""

    def __init__(self, parent: Path, schema: Path, tls: Path | None, round_trip_ms: int) -> None:
        super().__init__()
        self.directory = Path(self.enter_context(tempfile.TemporaryDirectory(dir=parent)))
        self.log = self.enter_context((self.directory / "log").open("w+", encoding="utf-8"))
        self.push(self.show_log)
        self.schema, self.round_trip_ms, self.port = schema, round_trip_ms, find_port()
        definition = json.loads(schema.read_text(encoding="utf-8"))
        self.database, self.tables = definition["name"], list(definition["tables"])
        self.protocol = "ssl" if tls else "tcp"
        self.tls_options = [f"--private-key={tls}/host.key", f"--certificate={tls}/host.pem",
                            f"--ca-cert={tls}/ca.pem"] if tls else []

    def show_log(self, error: type[BaseException] | None, *_: object) -> None:
        if error:
            self.log.seek(0)
            sys.stderr.write(self.log.read())

    def start(self, *argv: str | Path, **options: Any) -> subprocess.Popen[str]:
        process = self.enter_context(subprocess.Popen(argv, text=True, **options))
        self.callback(process.kill)
        return process

    def control(self, name: str, *words: str) -> Any:
        """Repeats the command until the process has answered it."""
        client = Database(f"{self.directory}/{name}.ctl", None)
        try:
            return wait_for(lambda: [one for one in [client.request(words[0], list(words[1:]), LIMIT)]
                                     if one is not None])[0]
        finally:
            client.forget()

    def start_server(self, name: str, *options: str) -> subprocess.Popen[str]:
        home = self.directory / name
        server = self.start("ovsdb-server", "-vconsole:off", "-vsyslog:off", f"--unixctl={home}.ctl",
                            *self.tls_options, *options, home / "db", env={**os.environ, "OVS_RUNDIR": str(home)})
        self.control(name, "version")
        return server

    def create(self, name: str, command: str, *arguments: str | Path) -> None:
        (self.directory / name).mkdir()
        subprocess.run(["ovsdb-tool", "-vconsole:err", command, self.directory / name / "db", *arguments], check=True)

    def start_raft(self) -> None:
        """Each server finds the Unix sockets of the others in its own directory, where a cable can begin."""
        names = ("first", "second", "third")
        addresses = [f"unix:{name}.raft" if self.round_trip_ms else f"{self.protocol}:{HOST}:{find_port()}"
                     for name in names]
        self.create("first", "create-cluster", self.schema, addresses[0])
        self.start_server("first", f"--remote=p{self.protocol}:{self.port}:{HOST}")
        for name, address in zip(names[1:], addresses[1:]):
            self.create(name, "join-cluster", self.database, address, addresses[0])
        for near, far in ((near, far) for near in names for far in names if near != far and self.round_trip_ms):
            lay_cable(self.directory / near / f"{far}.raft", socket.AF_UNIX, f"{self.directory}/{far}/{far}.raft",
                      self.round_trip_ms)
        for name in names[1:]:
            self.start_server(name)
            self.await_member(name)

    def await_member(self, name: str) -> None:
        wait_for(lambda: "Status: cluster member" in self.control(name, "cluster/status", self.database))

    def start_alone(self) -> None:
        self.create("active", "create", self.schema)
        self.start_server("active", f"--remote=p{self.protocol}:{self.port}:{HOST}")

    def start_program(self, program: Path, name: str, server: str, *options: str) -> None:
        path = self.directory / name
        self.start(program, f"--database={self.directory}/{server}/db", f"--control={path}.ctl",
                   f"--pidfile={path}.pid", f"--durable={path}.state", f"--user={os.geteuid()}", *options,
                   stderr=self.log)

    def start_replica(self, feeder: Path, name: str, port: int) -> None:
        source = [f"--active={self.protocol}:{HOST}:{port}", *self.tls_options]
        listener = self.directory / f"{name}.feeder"
        if self.round_trip_ms:
            lay_cable(self.directory / f"{name}.cable", socket.AF_INET, (HOST, port), self.round_trip_ms)
            source = [f"--active=unix:{self.directory}/{name}.cable"]
        self.create(name, "create", self.schema)
        self.start_program(feeder, f"{name}-feeder", name, f"--listen={listener}", *source)
        self.control(f"{name}-feeder", "feeder/status")
        self.start_server(name, f"--sync-from=unix:{listener}",
                          "--sync-exclude-tables=" + ",".join(f"{self.database}:{table}" for table in self.tables))

    def find_replicas(self, state: str, count: int) -> list[str]:
        """The IDs of the gate's sessions with this member of the status, once there are `count`."""
        sessions = json.loads(self.control("gate", "gate/status"))["replicas"]
        ids = [str(session["id"]) for session in sessions if session[state]]
        return ids if len(ids) == count else []

    def start_gated(self, gate: Path, feeder: Path, n_replicas: int, replicas_first: bool) -> None:
        """ovsdb-server serves its listeners in the order of a hash of their names, so sites have either order."""
        port = find_port()
        backends = [f"{self.directory}/{name}.backend" for name in ("a", "b")]
        self.create("active", "create", self.schema)
        server = self.start_server("active", *(f"--remote=punix:{backend}" for backend in backends))
        replicas, clients = self.sort_backends(server, backends)[::1 if replicas_first else -1]
        prefix = "ssl:" if self.tls_options else ""
        self.start_program(gate, "gate", "active", f"--client={prefix}{HOST}:{self.port}=unix:{clients}",
                           f"--replica={HOST}:{port}", f"--replica-backend=unix:{replicas}", *self.tls_options)
        self.control("gate", "gate/await")
        for number in range(n_replicas):
            self.start_replica(feeder, f"replica{number}", port)
        self.control("gate", "gate/await", *wait_for(lambda: self.find_replicas("monitoring", n_replicas)))
        wait_for(lambda: self.find_replicas("caught_up", n_replicas))

    @staticmethod
    def sort_backends(server: subprocess.Popen[str], backends: list[str]) -> list[str]:
        """Two requests for one lock reach the server in the same turn of its loop.  The first one gets it."""
        clients = [Database(backend, None) for backend in backends]
        for client in clients:
            client.request("echo", [], LIMIT)
        server.send_signal(signal.SIGSTOP)
        os.waitpid(server.pid, os.WUNTRACED)
        connections = [client.socket for client in clients if client.socket]
        for connection in connections:
            connection.sendall(b'{"id":1,"method":"lock","params":["order"]}')
        server.send_signal(signal.SIGCONT)
        is_sorted = clients[0].receive(connections[0])["result"]["locked"]
        for client in clients:
            client.forget()
        return backends if is_sorted else backends[::-1]
