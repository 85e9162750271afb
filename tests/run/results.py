# SPDX-License-Identifier: Apache-2.0
"""The journal of the release check: which test had which result at which commit.

It has one JSON object on each line, and only grows, so that no later run hides a failure.  The kinds are:

  run     the check was started: clone, state, affected
  plan    a suite is about to run its tests: suite, tests (a digest of the command for each name)
  result  a test has ended: suite, name, command, passed, failed, skipped, known_faults, seconds
          A running test gets one at its first failure too, so that an interruption cannot hide that.
  end     a suite has ended: suite, failures (of the suite as a whole), left (whether something was left behind)

Each also has the commit of the last run.
"""

import hashlib
import json
import os
import re
import subprocess
from pathlib import Path


def git(clone, *arguments):
    return subprocess.run(["git", "--no-optional-locks", "-c", "safe.directory=*", "-C", clone, *arguments],
                          check=True, stdout=subprocess.PIPE, text=True).stdout


def digest(value):
    return hashlib.sha256(json.dumps(value).encode()).hexdigest()[:16]


def head_of(clone):
    return git(clone, "rev-parse", "HEAD").strip()


def uncommitted(clone):
    return git(clone, "status", "--porcelain", "--untracked-files=normal")


def state_of(clone):
    """The modification times reveal an edit that was undone."""
    paths = (Path(clone, name) for name in git(clone, "ls-files", "-z").split("\0") if name)
    return digest([head_of(clone), uncommitted(clone), [path.stat().st_mtime_ns for path in paths if path.exists()]])


def has_passed(result):
    return result["passed"] > 0 and not result["failed"]


class CloneChanged(Exception):
    def __str__(self):
        return "the clone has changed during the release check: commit or undo the change, and run the check again"


class Journal:
    def __init__(self, directory):
        self.path, self.entries = directory / "journal", []
        self.path.touch()
        for line in self.path.read_text(errors="replace").splitlines():
            try:
                self.entries.append(json.loads(line))
            except ValueError:
                pass  # empty, or cut off by a power loss

    def select(self, kind, **wanted):
        return [entry for entry in self.entries if entry["kind"] == kind and wanted.items() <= entry.items()]

    @property
    def run(self):
        return self.select("run")[-1]

    def append(self, entry):
        self.entries.append(entry)
        with open(self.path, "a") as file:
            file.write("\n" + json.dumps(entry))  # never continues a line that was cut off
            file.flush()
            os.fsync(file.fileno())

    def begin(self, clone, affected):
        self.append({"kind": "run", "commit": head_of(clone), "clone": str(clone), "state": state_of(clone),
                     "affected": affected})

    def check_clone(self):
        if state_of(self.run["clone"]) != self.run["state"]:
            raise CloneChanged()

    def add(self, kind, **fields):
        self.check_clone()
        self.append({"kind": kind, "commit": self.run["commit"], **fields})

    def fixes_since(self, commit):
        """What each commit that was checked after COMMIT affects.  The last statement for a commit counts.
        A commit without one affects everything, which the empty expression matches."""
        runs = self.select("run")
        first = [run["commit"] for run in runs].index(commit)
        later = [run for run in runs[first:] if run["commit"] != commit]
        return {run["commit"]: "" for run in later} | {run["commit"]: run["affected"] for run in later if run["affected"]}


class Suite:
    """The part of the journal that is about one suite, as seen from the commit of the last run."""

    def __init__(self, journal, name):
        self.journal, self.name, self.commit = journal, name, journal.run["commit"]

    def select(self, kind, **wanted):
        return self.journal.select(kind, suite=self.name, **wanted)

    def add_plan(self, tests):
        self.journal.add("plan", suite=self.name, tests={test.name: digest(test.command) for test in tests})

    def add_result(self, test, result):
        self.journal.add("result", suite=self.name, name=test.name, command=digest(test.command), seconds=test.seconds,
                         passed=result.passed, failed=len(result.failures), skipped=result.skipped,
                         known_faults=result.known_faults)

    def add_end(self, failures, left=False):
        self.journal.add("end", suite=self.name, failures=failures, left=left)

    def has_failed(self, name, commit):
        return any(result["failed"] for result in self.select("result", name=name, commit=commit))

    def is_retry(self, result):
        """Whether the test has also failed at the commit of this result."""
        return self.has_failed(result["name"], result["commit"])

    def outlasts_fixes(self, result):
        if not self.journal.run["affected"]:
            return False
        fixes = self.journal.fixes_since(result["commit"])
        return not any(re.search(affected, f"{self.name}/{result['name']}") for affected in fixes.values())

    def result_of(self, name, command):
        """The last result at this commit, or else a clean pass that no later fix affects."""
        results = self.select("result", name=name, command=command)
        if current := [result for result in results if result["commit"] == self.commit]:
            return current[-1]
        if not results:
            return None
        last = results[-1]
        return last if has_passed(last) and not self.is_retry(last) and self.outlasts_fixes(last) else None

    def find_pass(self, test):
        result = self.result_of(test.name, digest(test.command))
        return result if result and has_passed(result) else None
