# SPDX-License-Identifier: Apache-2.0
"""Real ovsdb-servers and a gate on loopback, for the tests of the gate."""

import codecs
import json
import os
import resource
import select
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import time
import traceback

GATE = os.environ.get("OVNHA_GATE", os.environ["OVNHA_BUILDDIR"] + "/gate/ovnha-gate")
LIMIT = int(os.environ.get("OVNHA_TEST_LIMIT", 60))  # seconds for any one wait
DB = "Test"
SCHEMA = {"name": DB, "version": "1.0.0", "tables": {"Item": {"isRoot": True, "columns": {
    "name": {"type": "string"}, "data": {"type": "string"}}}}}
# Each test program has its own loopback address.
HOST = "127.%d.%d.%d" % (64 + (os.getpid() >> 16), os.getpid() >> 8 & 255, os.getpid() & 255)
CLIENT_PORT, BACKEND_PORT, REPLICA_PORT = 21641, 21642, 21643


def run(*argv, **options):
    done = subprocess.run(argv, capture_output=True, text=True, timeout=LIMIT, **options)
    assert done.returncode == 0, (argv, done.stderr)
    return done.stdout


def wait_for(condition):
    deadline = time.monotonic() + LIMIT
    while not (result := condition()):
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.005)
    return result


def same(found, expected):
    assert found == expected, "found    %.500r\nexpected %.500r" % (found, expected)


def insert(name, size=0):
    return {"op": "insert", "table": "Item", "row": {"name": name, "data": "x" * size}}


SELECT = {"op": "select", "table": "Item", "where": [], "columns": ["name"]}


class Refused(Exception):
    pass


class Session:
    """A JSON-RPC session."""

    def __init__(self, target, tls=None):
        if isinstance(target, socket.socket):
            self.socket = target
        elif isinstance(target, str):
            self.socket = socket.socket(socket.AF_UNIX)
            self.socket.connect(target)
        else:
            self.socket = socket.create_connection(target, LIMIT)
        self.socket.settimeout(LIMIT)
        if tls:
            self.socket = tls.wrap_socket(self.socket)
        self.text = ""
        self.decoder = codecs.getincrementaldecoder("utf-8")()  # a read can end within a character

    def __del__(self):
        if hasattr(self, "socket"):
            self.socket.close()

    def send(self, message):
        self.socket.sendall(json.dumps(message).encode())

    def request(self, method, *params, id=1):
        self.send({"id": id, "method": method, "params": params})

    def receive(self):
        while True:
            if self.text.endswith("}") or len(self.text) < 1 << 16:
                try:
                    message, end = json.JSONDecoder().raw_decode(self.text)
                    self.text = self.text[end:]
                    return message
                except ValueError:
                    pass
            data = self.socket.recv(1 << 22)
            if not data:
                raise EOFError
            self.text += self.decoder.decode(data)

    def reply(self):
        while "method" in (message := self.receive()):
            pass
        if message["error"] is not None:
            raise Refused(message["error"])
        return message["result"]

    def call(self, method, *params):
        self.request(method, *params)
        return self.reply()

    def transact(self, *operations, db=DB):
        return self.call("transact", db, *operations)

    def is_silent(self):
        poll = select.poll()
        poll.register(self.socket, select.POLLIN)
        return not self.text and not poll.poll(0)

    def rest(self):
        """Everything up to the end of the session, and whether that was a reset."""
        data = self.text.encode()
        try:
            while piece := self.socket.recv(1 << 20):
                data += piece
        except ConnectionResetError:
            return data, True
        return data, False


def is_reset(port):
    """Whether a new connection is reset, which may happen before connect() returns."""
    try:
        return Session((HOST, port)).rest() == (b"", True)
    except ConnectionResetError:
        return True


class Process:
    def start(self, argv, **options):
        # SIGXFSZ stays ignored, so that a file size limit acts like a full disk.
        self.process = subprocess.Popen(argv, restore_signals=False, **options)
        self.pid = self.process.pid
        self.lab.processes.append(self.process)

    def wait_until_ready(self, command):
        def is_ready():
            assert self.process.poll() is None, "%s has exited" % self.process.args[0]
            try:
                return self.ctl(command)
            except OSError:
                return False
        wait_for(is_ready)

    def ctl(self, *words):
        return Session(self.control).call(*map(str, words))

    def proc(self, name):
        with open("/proc/%d/%s" % (self.pid, name)) as file:
            return file.read()

    def field(self, name):
        return self.proc("status").split("\n%s:" % name)[1].split("\n")[0].split()

    def pause(self):
        self.process.send_signal(signal.SIGSTOP)
        wait_for(lambda: self.field("State")[0] == "T")

    def resume(self):
        self.process.send_signal(signal.SIGCONT)

    def kill(self):
        self.process.kill()
        self.process.wait()


class Server(Process):
    def __init__(self, lab, name, *options, schema=None):
        self.lab, self.directory = lab, lab.path(name)
        self.file, self.control, self.unix, self.replication = (
            self.directory + leaf for leaf in ("/db", "/ctl", "/sock", "/replication"))
        os.mkdir(self.directory, 0o700)
        run("ovsdb-tool", "create", self.file, schema or lab.path("schema"))
        self.start(["ovsdb-server", "-vconsole:off", "-vsyslog:off", "--unixctl=" + self.control,
                    "--remote=punix:" + self.unix, "--remote=punix:" + self.replication,
                    *options, self.file])
        self.wait_until_ready("version")

    def transact(self, *operations, db=DB):
        return Session(self.unix).transact(*operations, db=db)

    def has_written(self, name):
        with open(self.file, "rb") as file:
            return b'"%s"' % name.encode() in file.read()

    def fill_disk(self):
        size = os.path.getsize(self.file)
        resource.prlimit(self.pid, resource.RLIMIT_FSIZE, (size, size))


class Gate(Process):
    def __init__(self, lab, argv, **options):
        self.lab, self.control = lab, lab.path("gate.ctl")
        with open(lab.path("gate.log"), "a") as log:
            self.start(argv, stderr=log, **options)
        self.wait_until_ready("gate/status")

    def status(self):
        return json.loads(self.ctl("gate/status"))

    def replica(self, id):
        return next((one for one in self.status()["replicas"] if one["id"] == id), None)

    def new_replica(self, known=()):
        return wait_for(lambda: [one["id"] for one in self.status()["replicas"]
                                 if one["monitoring"] and one["id"] not in known])[0]

    def holds(self, *sessions):
        """Waits until output is held, and checks that the sessions have received none."""
        wait_for(lambda: self.status()["held_ms"] >= 20 or
                 not all(session.is_silent() for session in sessions))
        assert all(session.is_silent() for session in sessions), "[data-loss] output was released"


class Lab:
    def __init__(self):
        self.directory = tempfile.mkdtemp()
        self.processes, self.replicas = [], []
        self.gate = None
        with open(self.path("schema"), "w") as file:
            json.dump(SCHEMA, file)

    def path(self, name):
        return os.path.join(self.directory, name)

    def gate_log(self):
        with open(self.path("gate.log"), errors="replace") as file:
            return file.read()

    def close(self):
        """Ends the gate in order, so that a sanitizer can report."""
        gate = self.gate.process if self.gate and self.gate.process.returncode is None else None
        try:
            if gate:
                gate.terminate()
                assert gate.wait(LIMIT) == 0, "the gate failed:\n" + self.gate_log()
        finally:
            for process in self.processes:
                process.kill()
                process.wait()
            shutil.rmtree(self.directory)

    def start_active(self, *options, schema=None):
        self.active = Server(self, "active", "--remote=ptcp:%d:%s" % (BACKEND_PORT, HOST),
                             *options, schema=schema)
        return self.active

    def gate_argv(self, *options, backend=BACKEND_PORT):
        return [GATE, "--database", self.active.file, "--control", self.path("gate.ctl"),
                "--pidfile", self.path("gate.pid"),
                "--client", "%s:%d=%s:%d" % (HOST, CLIENT_PORT, HOST, backend),
                "--replica", "%s:%d" % (HOST, REPLICA_PORT),
                "--replica-backend", "unix:" + self.active.replication, *options]

    def start_gate(self, *options, backend=BACKEND_PORT, **popen):
        self.gate = Gate(self, self.gate_argv(*options, backend=backend), **popen)
        return self.gate

    def add_replica(self, *options, source="tcp:%s:%d" % (HOST, REPLICA_PORT), schema=None):
        """Starts a replica and awaits it, together with the earlier ones."""
        known = [one["id"] for one in self.gate.status()["replicas"]]
        replica = Server(self, "replica%d" % len(self.replicas), "--sync-from=" + source,
                         *options, schema=schema)
        replica.id = self.gate.new_replica(known)
        self.replicas.append(replica)
        self.gate.ctl("gate/await", *(one.id for one in self.replicas))
        wait_for(lambda: self.gate.replica(replica.id)["caught_up"])
        return replica

    def start(self, n_replicas=1):
        self.start_active()
        self.start_gate().ctl("gate/await")
        return [self.gate] + [self.add_replica() for _ in range(n_replicas)]

    def client(self, tls=None):
        return Session((HOST, CLIENT_PORT), tls)

    def write(self, name, size=0):
        """Sends a transaction through the gate without waiting for the reply."""
        client = self.client()
        client.request("transact", DB, insert(name, size))
        return client

    def certificates(self, ca, *names):
        run("bash", "-c", '. "$OVNHA_SRCDIR/tests/lib/certificates.sh"; make_ca "$0"; '
            'for name; do make_certificate "$name" "$0"; done', ca, *names, cwd=self.directory)

    def tls_options(self, name, ca="ca"):
        return ["--private-key=" + self.path(name + ".key"),
                "--certificate=" + self.path(name + ".pem"), "--ca-cert=" + self.path(ca + ".pem")]

    def tls(self, name, ca="ca"):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.load_verify_locations(self.path(ca + ".pem"))
        if name:
            context.load_cert_chain(self.path(name + ".pem"), self.path(name + ".key"))
        return context


CASES = []


def case(function):
    CASES.append(function)
    return function


class Skipped(Exception):
    pass


def require_ipv6():
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError as error:
        raise Skipped("needs the IPv6 loopback address") from error


def run_case(function, new_lab):
    lab = new_lab()
    try:
        function(lab)
    finally:
        lab.close()


def main(new_lab=Lab):
    """Runs the cases that are named on the command line, or all of them, and prints TAP."""
    cases = [one for one in CASES if one.__name__ in sys.argv[1:] or len(sys.argv) == 1]
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    failed = False
    print("1..%d" % len(cases))
    for number, function in enumerate(cases, 1):
        name = function.__name__.replace("_", " ")
        try:
            run_case(function, new_lab)
            print("ok %d - %s" % (number, name), flush=True)
        except Skipped as reason:
            print("ok %d - %s # SKIP %s" % (number, name, reason), flush=True)
        except Exception as error:
            failed = True
            tag = "".join(one for one in ("[data-loss] ", "[split-brain] ") if str(error).startswith(one))
            print("not ok %d - %s%s" % (number, tag, name))
            print("# " + traceback.format_exc().strip().replace("\n", "\n# "), flush=True)
    sys.exit(failed)
