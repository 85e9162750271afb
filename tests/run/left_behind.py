# SPDX-License-Identifier: Apache-2.0
"""What tests have left on the machine: processes, interfaces, namespaces, mounts, directories.

Tests make their sandboxes and temporary files in directories of this run, and whoever detaches
from a test becomes our child instead of init's: so what other people do here is not mistaken for
ours.
"""

import ctypes
import os
import re
import signal
import subprocess
import tempfile
import time
from pathlib import Path

PR_SET_CHILD_SUBREAPER = 36
KILL_AFTER = 60  # seconds that a test has to clean up
NOTE = "directories"  # among the logs of a run, until it has cleaned up
PREFIX = "ovnha."
SANDBOX = Path(__file__).resolve().parent.parent / "cluster" / "sandbox"


def interfaces():
    return {f"interface {name}" for name in os.listdir("/sys/class/net")}


def namespaces():
    return {f"namespace {path}" for path in Path("/run/netns").glob("*")}


def mounts():
    with open("/proc/self/mountinfo") as lines:
        return {f"mount {line.split()[4]}" for line in lines if "ovnha" in line}


def children():
    """Of this process, as pairs of pid and command; only those that live."""
    found = []
    for entry in os.listdir("/proc"):
        try:
            if entry.isdigit():
                stat = Path("/proc", entry, "stat").read_text().rpartition(")")[2].split()
                if int(stat[1]) == os.getpid() and stat[0] not in "ZX":
                    words = Path("/proc", entry, "cmdline").read_bytes().replace(b"\0", b" ")
                    found.append((int(entry), words.decode(errors="replace").strip()[:200]))
        except OSError:
            pass  # it has ended meanwhile
    return found


def reap():
    try:
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
    except ChildProcessError:
        pass


def wait_until(condition):
    deadline = time.monotonic() + KILL_AFTER
    while not condition() and time.monotonic() < deadline:
        time.sleep(0.05)


def remove(directories):
    """A mount that is still there shows what is not ours."""
    subprocess.run(["rm", "-rf", "--one-file-system", "--", *directories], check=False)


def environments_with(directory):
    """By pid, of the processes that were started with a variable that names DIRECTORY."""
    pattern, found = re.compile(b"=" + re.escape(os.fsencode(directory)) + b"[/\0]"), {}
    for path in Path("/proc").glob("[0-9]*"):
        try:
            environment = (path / "environ").read_bytes()
        except OSError:
            continue  # it has ended, or is another user's
        if pattern.search(environment):
            found[int(path.name)] = environment
    return found


def send(number, pids):
    for pid in pids:
        try:
            os.kill(pid, number)
        except ProcessLookupError:
            pass


def end_processes_of(directory):
    """Tests get the time to clean up, because only they can thaw a file system, for example."""
    def tests():
        return [pid for pid, text in environments_with(directory).items() if b"OVNHA_SANDBOX_MEMBER=" not in text]

    def kill_rest():
        rest = environments_with(directory)
        send(signal.SIGKILL, rest)
        return not rest

    send(signal.SIGTERM, tests())
    wait_until(lambda: not tests())
    for state in Path(directory).glob("ovnha-sandbox-*"):
        subprocess.run([SANDBOX, "--name", state.name.removeprefix("ovnha-sandbox-"), "down"],
                       env={**os.environ, "OVNHA_SANDBOX_DIR": directory}, check=False)
    wait_until(kill_rest)


def clean_up_killed_run(note):
    """After SIGKILL or a reboot.  The processes of that run are those that inherited its unique directories."""
    directories = [line for line in note.read_text().splitlines() if Path(line).name.startswith(PREFIX)]
    for directory in directories:
        end_processes_of(directory)
    remove(directories)
    note.unlink()


class Watch:
    """From before the first test until after the last one."""

    def __init__(self, logs):
        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
        self.before = interfaces() | namespaces() | mounts()
        # Overlay mounts are not possible everywhere: see tests/cluster/README.md.
        base = os.path.realpath(os.environ.get("OVNHA_SANDBOX_DIR", "/var/tmp"))
        self.sandboxes = tempfile.mkdtemp(prefix=PREFIX, dir=base)
        self.temporary = tempfile.mkdtemp(prefix=PREFIX)
        os.chmod(self.temporary, 0o1777)
        self.environment = {"OVNHA_SANDBOX_DIR": self.sandboxes, "TMPDIR": self.temporary}
        self.note = logs / NOTE
        self.note.write_text(f"{self.sandboxes}\n{self.temporary}\n")

    def directories(self):
        return {f"directory {path}" for place in (self.sandboxes, self.temporary)
                for path in Path(place).iterdir()}

    def found(self):
        """With no test running.  What ends just now gets a few seconds for it."""
        for _ in range(50):
            reap()
            if not children():
                break
            time.sleep(0.1)
        return sorted((interfaces() | namespaces() | mounts()) - self.before | self.directories()
                      | {f"process {pid}: {words}" for pid, words in children()})

    def clean_up(self):
        """The children of those that are ended become ours."""
        for _ in range(100):
            reap()
            left = children()
            if not left:
                break
            for pid, _ in left:
                os.kill(pid, signal.SIGKILL)
            time.sleep(0.05)
        remove([self.sandboxes, self.temporary])
        self.note.unlink(missing_ok=True)
