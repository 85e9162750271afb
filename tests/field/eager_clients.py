# SPDX-License-Identifier: Apache-2.0
"""Clients that write without waiting for replies, and print each error that they get.

eager_clients.py ADDRESS [KEY CERTIFICATE CA]

Each database has a client that keeps its session, and one that connects for every few transactions.
A line is "ok PORT" for a session's first success, or "error PORT ERROR".
"""

import json
import socket
import ssl
import sys
import threading
import time

DATABASES = {6641: ("OVN_Northbound", "Address_Set"), 6642: ("OVN_Southbound", "Controller_Event")}
AT_ONCE = 5


def report(*words):
    sys.stdout.write(" ".join(map(str, words)) + "\n")
    sys.stdout.flush()


def replies(connection):
    decoder, text = json.JSONDecoder(), ""
    while data := connection.recv(1 << 16):
        text += data.decode()
        while text:
            try:
                message, end = decoder.raw_decode(text)
            except ValueError:
                break
            text = text[end:]
            if "result" in message:
                yield message


def tls_context(key, certificate, ca):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.load_cert_chain(certificate, key)
    context.load_verify_locations(ca)
    return context


def connect(address, port):
    connection = socket.create_connection((address, port), timeout=1)
    return TLS.wrap_socket(connection) if TLS else connection


def session(address, port, rounds):
    """A read-only server refuses a deletion even if it matches no row."""
    database, table = DATABASES[port]
    nothing = [["_uuid", "==", ["uuid", "00000000-0000-0000-0000-000000000001"]]]
    delete = {"op": "delete", "table": table, "where": nothing}
    request = json.dumps({"id": 1, "method": "transact", "params": [database, delete]}).encode()
    with connect(address, port) as connection:
        connection.settimeout(5)
        received = replies(connection)
        connection.sendall(request * AT_ONCE)
        for n in range(rounds * AT_ONCE):
            if n % AT_ONCE == 0:
                time.sleep(0.005)  # load: the pace of a client
                connection.sendall(request * AT_ONCE)
            reply = next(received)
            if error := reply["error"] or reply["result"][0].get("error"):
                report("error", port, error)
            elif n == 0:
                report("ok", port)


def repeat(*arguments):
    while True:
        try:
            session(*arguments)
        except (OSError, StopIteration):
            time.sleep(0.02)  # load: the pace of a client


TLS = tls_context(*sys.argv[2:]) if sys.argv[2:] else None
for port in DATABASES:
    for rounds in (3, 10**9):
        threading.Thread(target=repeat, args=(sys.argv[1], port, rounds)).start()
