# SPDX-License-Identifier: Apache-2.0
"""Runs a command on a pseudo-terminal of $COLUMNS columns.

usage: on_terminal.py TRIGGER ACTION COMMAND...

TRIGGER is a regular expression for the output, or a number of seconds.  When it is reached,
ACTION runs once: "^C" is typed, and anything else is a shell command that has the command's
process ID in $PID.

Prints each version of the progress line as "drawn: TEXT", then what remains on the screen,
then the exit code.
"""

import fcntl
import os
import pty
import re
import select
import signal
import struct
import subprocess
import sys
import termios
import time

ERASE = "\r\033[K"
LIMIT_SECONDS = 100


def start(command):
    pid, master = pty.fork()
    if pid == 0:
        size = struct.pack("4H", 24, int(os.environ.get("COLUMNS", "200")), 0, 0)
        fcntl.ioctl(0, termios.TIOCSWINSZ, size)
        for signum in signal.SIGINT, signal.SIGPIPE:
            signal.signal(signum, signal.SIG_DFL)
        os.execvp(command[0], command)
    return pid, master


def collect(pid, master, trigger, action):
    output, began = "", time.monotonic()
    while (elapsed := time.monotonic() - began) < LIMIT_SECONDS:
        if select.select([master], [], [], 0.1)[0]:
            try:
                output += os.read(master, 65536).decode()
            except OSError:  # the command has closed the terminal
                return output
        if action and (elapsed > int(trigger) if trigger.isdigit() else re.search(trigger, output)):
            if action == "^C":
                os.write(master, b"\x03")
            else:
                subprocess.run(action, shell=True, check=True, env={**os.environ, "PID": str(pid)})
            action = None
    os.kill(pid, signal.SIGKILL)
    return output


def main():
    trigger, action, *command = sys.argv[1:]
    pid, master = start(command)
    lines = [line.split(ERASE) for line in collect(pid, master, trigger, action).split("\r\n")]
    for versions in lines:
        for erased in filter(None, versions[:-1]):
            print("drawn:", erased)
    print("\n".join(versions[-1] for versions in lines), end="")
    print("exit code", os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))


main()
