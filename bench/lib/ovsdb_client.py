# SPDX-License-Identifier: Apache-2.0
"""The OVSDB client of the benchmark's Python programs."""

from __future__ import annotations

import json
import socket
import time
from typing import Any

# The time limit for an attempt to connect or to get a reply, in seconds, as for tests/lib/writer.
LIMIT = 0.3

Operation = dict[str, Any]


class Database:
    """`where` is a socket's path or ADDRESS[,ADDRESS...]:PORT.  After a failure, the next address is used."""

    def __init__(self, where: str, schema: str | None) -> None:
        self.addresses: list[str | tuple[str, int]] = [where]
        if not where.startswith("/"):
            addresses, port = where.rsplit(":", 1)
            self.addresses = [(address, int(port)) for address in addresses.split(",")]
        self.schema = schema
        self.socket: socket.socket | None = None
        self.received = ""

    def transact(self, *operations: Operation, limit: float = LIMIT) -> Any:
        """The results, or None after a failure."""
        results = self.request("transact", [self.schema, *operations], limit)
        if results and not any("error" in result for result in results if result):
            return results
        if results is not None:
            self.forget()
        return None

    def request(self, method: str, params: list[Any], limit: float = LIMIT) -> Any:
        """The result, or None after a failure."""
        try:
            connection = self.socket or self.connect()
            connection.settimeout(limit)
            deadline = time.monotonic() + limit
            connection.sendall(json.dumps({"id": 1, "method": method, "params": params}).encode())
            while (message := self.receive(connection)).get("method") == "echo":
                if time.monotonic() > deadline:
                    raise TimeoutError("the server sends only inactivity probes")
                connection.sendall(json.dumps({"id": message["id"], "result": [], "error": None}).encode())
            return message["result"]
        except OSError:
            self.forget()
            return None

    def connect(self) -> socket.socket:
        address = self.addresses[0]
        if isinstance(address, str):
            self.socket = socket.socket(socket.AF_UNIX)
            self.socket.connect(address)
        else:
            self.socket = socket.create_connection(address, LIMIT)
        return self.socket

    def receive(self, connection: socket.socket) -> Any:
        while True:
            try:
                message, end = json.JSONDecoder().raw_decode(self.received)
            except ValueError:
                data = connection.recv(1 << 20)
                if not data:
                    raise OSError("the server closed the connection") from None
                self.received += data.decode()
            else:
                self.received = self.received[end:].lstrip()
                return message

    def forget(self) -> None:
        if self.socket is not None:
            self.socket.close()
        self.socket, self.received = None, ""
        self.addresses.append(self.addresses.pop(0))
