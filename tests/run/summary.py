# SPDX-License-Identifier: Apache-2.0
"""The summary of the release check, from its journal (results.py)."""

from collections import Counter

import results

COLUMNS = ("tests", "passed", "earlier", "failed", "retried", "not run", "checks")
LEGEND = "passed: at this commit; earlier: only at an earlier commit; checks: those of the tests that have passed"
NAMES_SHOWN = 10


def short(commit):
    return commit[:8]


def list_names(names):
    more = f", and {len(names) - NAMES_SHOWN} more" if len(names) > NAMES_SHOWN else ""
    return ", ".join(names[:NAMES_SHOWN]) + more


class Outcome:
    """Of one suite."""

    def __init__(self, journal, name):
        self.suite, self.name = results.Suite(journal, name), name
        self.counts, self.problems, self.remarks = Counter(), [], []
        self.earlier, self.not_run = Counter(), []
        plans, ends = (self.suite.select(kind, commit=self.suite.commit) for kind in ("plan", "end"))
        for test, command in (plans[-1]["tests"] if plans else {}).items():
            self.count(test, self.suite.result_of(test, command))
        self.judge_ends(ends)
        if self.not_run:
            self.problems.append(f"NOT RUN: {list_names(self.not_run)}")
        elif not ends:
            self.problems.append("NOT RUN to its end" if plans else "NOT RUN")
        self.remarks += [f"passed at {short(commit)}, and not repeated: {n} of its tests" for commit, n in self.earlier.items()]
        self.recall_failures()

    def count(self, test, result):
        column = self.judge(test, result)
        self.counts.update(("tests", column))
        if column in ("passed", "earlier"):
            self.counts["checks"] += result["passed"]
            if result["skipped"]:
                self.remarks.append(f"{result['skipped']} skipped in {test}")
            self.remarks += [f"KNOWN FAULT in {test}: {fault}" for fault in result.get("known_faults", ())]

    def judge(self, test, result):
        """Returns the column in which the test counts."""
        if not result:
            self.not_run.append(test)
            return "not run"
        if not results.has_passed(result):
            self.problems.append(f"FAILED: {test}" + ("" if result["failed"] else " was skipped"))
            return "failed"
        if self.suite.is_retry(result):
            self.problems.append(f"FAILED, and passed on a retry: {test}")
            return "retried"
        if result["commit"] != self.suite.commit:
            self.earlier[result["commit"]] += 1
            return "earlier"
        return "passed"

    def judge_ends(self, ends):
        failures = ends[-1]["failures"] if ends else []
        self.problems += [f"FAILED: {failure}" for failure in failures]
        # A later run does not repeat the test that left something, so its clean end proves nothing.
        if any(end["left"] for end in ends) and not ends[-1]["left"]:
            self.problems.append("FAILED: an earlier run at this commit left something behind")

    def recall_failures(self):
        failures = [(result["name"], result["commit"]) for result in self.suite.select("result") if result["failed"]]
        failures += [(failure, end["commit"]) for end in self.suite.select("end") for failure in end["failures"]]
        self.remarks += [f"failure on record at {short(commit)}: {name}" for name, commit in dict.fromkeys(failures)
                         if f"FAILED: {name}" not in self.problems or commit != self.suite.commit]


def row(name, cells):
    return f"{name:24}" + "".join(f"{cell:>9}" for cell in cells)


def verdict(commit, outcomes):
    problems = [problem for outcome in outcomes for problem in outcome.problems]
    earlier = sum(outcome.counts["earlier"] for outcome in outcomes)
    if any(problem.startswith("FAILED") for problem in problems):
        return f"FAILED at {commit}"
    if problems:
        return f"INCOMPLETE at {commit}: the same command continues"
    if earlier:
        return f"PASSED IN PARTS: {earlier} of the tests passed only before the fixes, and the others at {commit}"
    return f"PASSED: every test ran at {commit}"


def summarize(journal, suites, advisory, versions):
    """Returns the text, and whether the suites that are not advisory have passed."""
    commit = journal.run["commit"]
    required = [Outcome(journal, name) for name in suites]
    titled = [(outcome.name, outcome) for outcome in required]
    titled += [(f"{name} (advisory)", Outcome(journal, name)) for name in advisory]
    earlier = dict.fromkeys(other for _, outcome in titled for other in outcome.earlier)
    fixes = {fix: affected for other in earlier for fix, affected in journal.fixes_since(other).items()}
    lines = [f"commit: {commit}", *versions.splitlines()]
    lines += [f"repeated after the fixes up to {short(fix)}: {affected}" for fix, affected in fixes.items()]
    lines += ["", row("suite", COLUMNS)]
    lines += [row(title, (outcome.counts[column] for column in COLUMNS)) for title, outcome in titled]
    lines += [LEGEND, ""]
    lines += [f"{title}: {line}" for title, outcome in titled for line in outcome.problems + outcome.remarks]
    lines.append(verdict(short(commit), required))
    return "\n".join(lines) + "\n", not any(outcome.problems for outcome in required)
