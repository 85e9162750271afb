# SPDX-License-Identifier: Apache-2.0
"""The results of a suite that outlast a run, and whether each still holds for the files of the clone."""

import hashlib
import json
import os
import re
import subprocess
from pathlib import Path

PROGRAM = re.compile(r"(tests|bench)/(.+/)?(test[-_][^/]+|soak)")
DOCUMENT = re.compile(r".+\.md|doc/.+\.svg|man/.+\.\d|CHANGELOG")
READS_DOCUMENTS = re.compile(r"\.md\b|\bdoc\b|\bman\b|CHANGELOG|\bfollow ")
# These quick ones can inspect the whole source tree.
INSPECTOR = re.compile(r"(tests/(unit|run|lint|packaging|released)|bench)/test_.+\.sh")
COMMENT = re.compile(r"^\s*(#\s|/\*|\* ).*", re.MULTILINE)
# They choose the commands and their order, which matters only to an inspector.
PLANNING = ("tests/field/list", "tests/run/times")


def git(source, *arguments):
    return subprocess.run(["git", "-c", "safe.directory=*", "-C", source, *arguments],
                          check=True, stdout=subprocess.PIPE, text=True).stdout


def save(path, value):
    path.with_suffix(".new").write_text(json.dumps(value, indent=1))
    os.replace(path.with_suffix(".new"), path)


class Clone:
    """A test depends on every file, except other test programs and, unless it reads any, documents."""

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
        if not any(READS_DOCUMENTS.search(self.code_of(program)) for program in own):
            ignored.update(filter(DOCUMENT.fullmatch, self.digests))
        return {name: digest for name, digest in self.digests.items() if name not in ignored}

    def key_of(self, command):
        return hashlib.sha256(json.dumps([command, self.inputs_of(command)]).encode()).hexdigest()


class Results:
    """results.json is saved after each test.  ended.json exists only if the last run has reached its end."""

    def __init__(self, logs, source):
        self.path, self.ended, self.clone = logs / "results.json", logs / "ended.json", Clone(source)
        self.tests = json.loads(self.path.read_text()) if self.path.exists() else {}
        self.ended.unlink(missing_ok=True)

    def end(self, names, failures):
        """FAILURES are those of the run as a whole."""
        save(self.ended, {"commit": self.clone.commit, "tests": {name: self.tests[name] for name in names},
                          "failures": failures})

    def find(self, test):
        entry = self.tests.get(test.name)
        return entry if entry and entry["key"] == self.clone.key_of(test.command) else None

    def add(self, test):
        """A run that follows a failure of the same files is a retry, also in a later run of the suite."""
        earlier = self.find(test)
        self.tests[test.name] = {
            "key": self.clone.key_of(test.command), "commit": self.clone.commit, "seconds": test.seconds,
            "passed": test.result.passed, "failed": len(test.result.failures), "skipped": test.result.skipped,
            "retries": earlier["retries"] + bool(earlier["failed"]) if earlier else 0}
        save(self.path, self.tests)
