# SPDX-License-Identifier: Apache-2.0
"""Clients that keep a Northbound server computing, with requests whose replies are small.

heavy_clients.py ADDRESS fill                  creates the rows that the requests scan
heavy_clients.py ADDRESS CLIENTS SCANS         each client repeats a request with so many scans
"""

import json
import socket
import sys
import threading
import time

ROWS = 20000


def request(operations):
    return json.dumps({"id": 1, "method": "transact", "params": ["OVN_Northbound", *operations]}).encode()


def fill(address):
    with socket.create_connection((address, 6641)) as connection:
        connection.sendall(request([{"op": "insert", "table": "DHCP_Options", "row": {"cidr": "10.0.0.0/24"}}] * ROWS))
        reply = b""
        while b'"error":null' not in reply or not reply.endswith(b"}"):
            reply += connection.recv(1 << 20) or sys.exit(f"no reply: {reply[:200]}")


def repeat(address, message, start):
    """The next request is always waiting.  It also counts as an answer to the server's probes."""
    connection = socket.create_connection((address, 6641))
    time.sleep(max(0, start - time.monotonic()))  # load: the pace of a client
    connection.sendall(message * 2)
    while data := connection.recv(1 << 20):
        connection.sendall(message * data.count(b'"result"'))


def main(address, clients, scans=None):
    if clients == "fill":
        fill(address)
        return
    scan = {"op": "select", "table": "DHCP_Options", "where": [["cidr", "==", ""]]}
    arguments = (address, request([scan] * int(scans)), time.monotonic() + 3)
    for _ in range(int(clients)):
        threading.Thread(target=repeat, args=arguments).start()
        time.sleep(0.1)  # load: the pace of a client


main(*sys.argv[1:])
