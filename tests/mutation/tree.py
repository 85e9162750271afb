# SPDX-License-Identifier: Apache-2.0
"""A copy of the source tree with its own build, in which mutations are applied and tests run."""

import fcntl
import fnmatch
import os
import shutil
import signal
import subprocess

import tap

SIMULATOR = "tests/simulation/test_simulation"
# At the top of the source tree: builds, and what autoreconf generates.
NOT_COPIED = (".git", "build*", "_build*", "m4", "autom4te.cache", "aclocal.m4", "configure", "configure~",
              "config.h.in*", "Makefile.in", "cluster-cache", "cluster-logs", "ovnha-[0-9]*")


class Failed(Exception):
    """A build has failed, or a test has not ended: nothing is known about the mutation."""


def ask_make(build, target):
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "MFLAGS"))}
    return subprocess.check_output(["make", "-s", "-o", "Makefile", "-C", build, target], text=True, env=environment)


def tests_of(build):
    """The tests of `make check`, all of which .ci/run runs, with each group of the simulator as a test."""
    tests = set(ask_make(build, "print-tests").split()) - {SIMULATOR}
    if (build / SIMULATOR).exists():
        groups = subprocess.check_output([build / SIMULATOR, "--list"], text=True).split()
        tests |= {f"{SIMULATOR}/{group}" for group in groups}
    return tests


def runs_programs(test):
    """Whether the test runs the product's programs, instead of being linked with their code."""
    return test.endswith(".sh") or test.startswith("tests/integration/")


def targets_of(test):
    programs = ["all", "test-tools"] if runs_programs(test) else []
    if test.startswith(SIMULATOR):
        return [SIMULATOR]
    return programs if test.endswith(".sh") else [*programs, test]


def files_in(source):
    for top in source.iterdir():
        if any(fnmatch.fnmatch(top.name, pattern) for pattern in NOT_COPIED):
            continue
        for path in (top, *top.rglob("*")):
            if path.is_file():
                yield str(path.relative_to(source))


class Tree:
    def __init__(self, source, directory, jobs):
        self.source, self.directory, self.jobs = source, directory, jobs
        self.copy, self.logs = directory / "tree", directory / "logs"
        self.build = self.copy / "_build/debug"
        self.build.mkdir(parents=True, exist_ok=True)
        self.logs.mkdir(exist_ok=True)
        self.lock = open(directory / "lock", "w")
        try:
            fcntl.flock(self.lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise Failed(f"another run uses {directory}") from error

    def update(self):
        """Writes only the files that differ, so that make rebuilds no more.  This also undoes the mutation of an
        interrupted run."""
        listing = self.directory / "files"
        paths = sorted(files_in(self.source))
        earlier = listing.read_text().splitlines() if listing.exists() else []
        for path in set(earlier) - set(paths):
            (self.copy / path).unlink(missing_ok=True)
        listing.write_text("\n".join(paths))
        for path in paths:
            original, copy = self.source / path, self.copy / path
            if not copy.exists() or copy.read_bytes() != original.read_bytes():
                copy.parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(original, copy)
            shutil.copymode(original, copy)

    def configure(self):
        """Without -Werror, because a mutation may leave a function unused."""
        if (self.build / "Makefile").exists():
            return
        compiler = os.environ.get("CC", "gcc")
        if shutil.which("ccache"):
            compiler = f"ccache {compiler}"
        prefix = self.copy / "_build/debug-prefix"
        (self.copy / "m4").mkdir(exist_ok=True)
        self.step(["autoreconf", "-i", self.copy])
        self.step(["../../configure", f"CC={compiler}", "CFLAGS=-O0", f"--prefix={prefix}",
                   f"--with-ocfdir={prefix}/lib/ocf"])

    def step(self, command):
        done = subprocess.run(command, cwd=self.build, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, errors="replace")
        if done.returncode:
            raise Failed(f"{command[0]} failed:\n{tap.end_of(done.stdout)}")

    def make(self, targets):
        """One at a time: "all" starts a second make, which would compete for the same files."""
        for target in targets:
            self.step(["make", "-s", f"-j{self.jobs}", target])

    def write(self, texts):
        """Returns the former texts."""
        former = {path: (self.copy / path).read_text() for path in texts}
        for path, text in texts.items():
            (self.copy / path).write_text(text)
        return former

    def run_test(self, test, only, log_name, limit):
        """Runs the test as `make check` does, and returns its tap.Result."""
        environment = {name: value for name, value in os.environ.items() if not name.startswith("OVNHA_TEST_")}
        environment["PATH"] += ":/usr/sbin:/sbin"
        if only:
            environment["OVNHA_TEST_ONLY"] = only
        if test.startswith(SIMULATOR):
            test, _, environment["OVNHA_TEST_GROUP"] = test.rpartition("/")
        command = [self.copy / test] if test.endswith(".sh") else [self.copy / "tests/lib/run-cmocka", f"./{test}"]
        script = ask_make(self.build, "print-test-environment") + 'exec bash "$@"'
        output, errors = (self.logs / f"{log_name.replace('/', '_')}.{kind}" for kind in ("tap", "log"))
        with open(output, "w") as out, open(errors, "w") as err:
            process = subprocess.Popen(["bash", "-c", script, "bash", *command], cwd=self.build, env=environment,
                                       stdin=subprocess.DEVNULL, stdout=out, stderr=err, start_new_session=True)
        try:
            code = process.wait(limit)
        except subprocess.TimeoutExpired as error:
            raise Failed(f"{test} did not end within {limit:g} s; see {output}") from error
        finally:
            end_group(process)
        return tap.judge(output.read_text(errors="replace"), errors.read_text(errors="replace"),
                         f"exit code {code}" if code else "")


def end_group(process):
    """SIGTERM comes first, so that a script can stop the servers that it has detached."""
    for number in (signal.SIGTERM, signal.SIGKILL):
        try:
            os.killpg(process.pid, number)
            process.wait(30)
        except (ProcessLookupError, subprocess.TimeoutExpired):
            pass
