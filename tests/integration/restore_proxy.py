# SPDX-License-Identifier: Apache-2.0
"""restore_proxy.py SOCKET SERVER HOOK: forwards connections to an ovsdb-server.

Around the transaction of a restore, it runs the shell scripts HOOK.before and HOOK.after, once each
and if they exist: the first before the server has the request, the second before the client has the reply.
"""

import contextlib
import os
import select
import socket
import subprocess
import sys
import threading


def run_hook(path):
    if os.path.exists(path):
        os.rename(path, path + ".running")
        subprocess.run(["bash", "-e", path + ".running"], check=True)
        os.rename(path + ".running", path + ".done")


def forward(client, server_path, hook):
    with client, socket.socket(socket.AF_UNIX) as server, contextlib.suppress(ConnectionError):
        server.connect(server_path)
        is_restore = False
        while True:
            source = select.select([client, server], [], [])[0][0]
            data = source.recv(1 << 20)
            if not data:
                return
            if source is client and b'"comment":"ovnha restore' in data:
                is_restore = True
                run_hook(hook + ".before")
            if source is server and is_restore:
                run_hook(hook + ".after")
            (server if source is client else client).sendall(data)


def main():
    path, server_path, hook = sys.argv[1:]
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind(path)
        listener.listen()
        while True:
            threading.Thread(target=forward, args=(listener.accept()[0], server_path, hook), daemon=True).start()


main()
