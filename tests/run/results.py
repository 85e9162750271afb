# SPDX-License-Identifier: Apache-2.0
"""The results of a suite that outlast a run, and whether each still holds for the files of the clone."""

import hashlib
import json
import os
import re
import subprocess
from pathlib import Path

PROGRAM = re.compile(r"(tests|bench)/(.+/)?(test[-_][^/]+|soak)")
MAKE_CHECK = r"(fuzz|integration|lint|model|packaging|policy|simulation|unit)/"
# Files that matter to a test only if its command or code matches the second pattern.  The library of the
# cluster tests runs steps of doc/security.md.
OPTIONAL = (
    (r"(?!doc/security|doc/development).+\.md|doc/.+\.svg|man/.+\.\d", r"\.md\b|\bdoc\b|\bman\b|\bfollow[ _]"),
    (r"CHANGELOG|doc/development/.+", r"CHANGELOG|\bdevelopment\b|/packaging/"),
    (rf"tests/{MAKE_CHECK}.+", rf"/{MAKE_CHECK}"),
    (r"tests/policy/.+\.case", r"/policy/"),
    (r"tests/simulation/.+", r"/simulation/"),
    (r"tests/upgrade/.+", r"/upgrade/"),
)
# These quick ones can inspect the whole source tree.
INSPECTOR = re.compile(r"(tests/(unit|run|lint|packaging|released)|bench)/test_.+\.sh")
COMMENT = re.compile(r"^\s*(#\s|/\*|\* ).*", re.MULTILINE)
# They choose, order and count the tests, which matters only to an inspector.
PLANNING = ("tests/field/list", "tests/run/times", "tests/run/summary", "tests/run/results.py")


def git(source, *arguments):
    return subprocess.run(["git", "-c", "safe.directory=*", "-C", source, *arguments],
                          check=True, stdout=subprocess.PIPE, text=True).stdout


def save(path, value):
    path.with_suffix(".new").write_text(json.dumps(value, indent=1))
    os.replace(path.with_suffix(".new"), path)


class Clone:
    """A test depends on every file, except other test programs and the OPTIONAL files that it does not use."""

    def __init__(self, source):
        self.source = Path(source)
        names = git(source, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
        self.digests = {name: hashlib.sha256((self.source / name).read_bytes()).hexdigest()
                        for name in sorted(names) if (self.source / name).is_file()}
        self.programs = [name for name in self.digests if PROGRAM.fullmatch(name)]
        self.commit = git(source, "rev-parse", "--short", "HEAD").strip()
        if git(source, "status", "--porcelain"):
            self.commit += " with uncommitted changes"

    def code_of(self, program):
        return COMMENT.sub("", (self.source / program).read_text(errors="replace"))

    def programs_in(self, text):
        """Those that TEXT names, and those that they name."""
        found, texts = set(), [text]
        while texts:
            words = set(re.findall(r"[\w-]+", texts.pop()))
            named = {program for program in self.programs if Path(program).stem in words} - found
            found |= named
            texts += map(self.code_of, named)
        return found

    def inputs_of(self, command):
        own = self.programs_in(command)
        if not own or any(map(INSPECTOR.fullmatch, own)):  # the linters have no test program
            return self.digests
        ignored = {*self.programs, *PLANNING} - own
        text = "\n".join([command, *own, *map(self.code_of, own)])
        for files, use in OPTIONAL:
            if not re.search(use, text):
                ignored.update(filter(re.compile(files).fullmatch, self.digests))
        return {name: digest for name, digest in self.digests.items() if name not in ignored}

    def key_of(self, command):
        return hashlib.sha256(json.dumps([command, self.inputs_of(command)]).encode()).hexdigest()


class Results:
    """results.json is saved after each test.  ended.json exists only if the last run has reached its end.

    The file "failures" has those of all runs, so that no later run or edit hides one.
    """

    def __init__(self, logs, source, affected):
        self.affected, self.outdated = affected, []
        self.path, self.ended, self.clone = logs / "results.json", logs / "ended.json", Clone(source)
        self.tests = json.loads(self.path.read_text()) if self.path.exists() else {}
        self.ended.unlink(missing_ok=True)

    def remember_failure(self, name):
        with open(self.path.with_name("failures"), "a") as file:
            print(f"{name} at {self.clone.commit}", file=file)

    def end(self, names, failures):
        """FAILURES are those of the run as a whole."""
        for failure in failures:
            self.remember_failure(failure)
        save(self.ended, {"commit": self.clone.commit, "tests": {name: self.tests[name] for name in names},
                          "failures": failures, "outdated": self.outdated})

    def find(self, test):
        entry = self.tests.get(test.name)
        return entry if entry and entry["key"] == self.clone.key_of(test.command) else None

    def find_pass(self, test):
        """A result that makes another run unnecessary."""
        entry = self.find(test)
        if self.affected.search(f"{self.path.parent.name}/{test.name}"):
            return entry if entry and not entry["failed"] and not entry["skipped"] else None
        earlier = self.tests.get(test.name)
        if not earlier or earlier["failed"] or not earlier["passed"]:
            return None
        if not entry:
            self.outdated.append(test.name)
        return earlier

    def add(self, test):
        """A run that follows a failure of the same files is a retry, also in a later run of the suite."""
        earlier = self.find(test)
        if test.result.failures:
            self.remember_failure(test.name)
        self.tests[test.name] = {
            "key": self.clone.key_of(test.command), "commit": self.clone.commit, "seconds": test.seconds,
            "passed": test.result.passed, "failed": len(test.result.failures), "skipped": test.result.skipped,
            "retries": earlier["retries"] + bool(earlier["failed"]) if earlier else 0}
        save(self.path, self.tests)
