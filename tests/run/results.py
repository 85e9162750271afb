# SPDX-License-Identifier: Apache-2.0
"""The results of a suite that outlast a run, and whether each still holds for the files of the clone."""

import hashlib
import json
import os
import subprocess
from pathlib import Path


def git(source, *arguments):
    return subprocess.run(["git", "-c", "safe.directory=*", "-C", source, *arguments],
                          check=True, stdout=subprocess.PIPE, text=True).stdout


def save(path, value):
    path.with_suffix(".new").write_text(json.dumps(value, indent=1))
    os.replace(path.with_suffix(".new"), path)


class Clone:
    """A result holds for one state of all files."""

    def __init__(self, source):
        self.source = Path(source)
        names = git(source, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
        self.digests = {name: hashlib.sha256((self.source / name).read_bytes()).hexdigest()
                        for name in sorted(names) if (self.source / name).is_file()}
        self.commit = git(source, "rev-parse", "--short", "HEAD").strip()
        if git(source, "status", "--porcelain"):
            self.commit += " with uncommitted changes"

    def key_of(self, command):
        return hashlib.sha256(json.dumps([command, self.digests]).encode()).hexdigest()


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
