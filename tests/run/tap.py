# SPDX-License-Identifier: Apache-2.0
"""What a test has said: how many checks passed, which failed, and whether one failed that never
fails by chance."""

import re

# A failed check with one of these tags in its description is never retried.
TAG = re.compile(r"\[(data-loss|split-brain|outage|incomplete)\]")
SANITIZER = re.compile(r"ERROR: (Address|Leak)Sanitizer|AddressSanitizer:DEADLYSIGNAL|: runtime error:")
CHECK = re.compile(r"(not )?ok\b")
NUMBER = re.compile(r"^not ok *\d* *(- )?")
SKIPPED = re.compile(r"#\s*SKIP *(.*)", re.IGNORECASE)
TODO = re.compile(r"#\s*TODO\b")
PLAN = re.compile(r"1\.\.(\d+)")
REMARKS = 60  # lines of one failed check that are shown


class Result:
    """Of one run of one test."""

    def __init__(self, passed=0, skipped=0, failures=(), grave="", reasons=(), known_faults=()):
        self.passed, self.skipped = passed, skipped
        self.failures = list(failures)  # texts: a failed check with its remarks
        self.grave = grave
        self.reasons = list(reasons)  # for the skips
        self.known_faults = list(known_faults)  # the descriptions of the failed checks that are marked TODO


def blocks(text):
    """Each check with the lines that follow it, up to the next one."""
    found = []
    for line in text.splitlines():
        if CHECK.match(line) or PLAN.match(line) or line.startswith("Bail out!"):
            found.append([line])
        elif found:
            found[-1].append(line)
        else:
            found.append(["", line])
    return found


def end_of(text, lines=30):
    return "\n".join(text.splitlines()[-lines:])


def grave_in(failures, everything):
    """The tag that forbids a second try, or "".  A check that got no answer has shown nothing.
    A sanitizer's report can be anywhere in the output."""
    for failure in failures:
        line, _, remarks = failure.partition("\n")
        tag = TAG.search(line)
        if tag and "nobody answered" not in remarks.partition("\n")[0]:
            return tag[1]
    return "sanitizer" if SANITIZER.search(everything) else ""


def has_failure(said):
    """Of a test that is still running, so the last line may be incomplete."""
    return bool(read_checks(said.rpartition("\n")[0])[0].failures)


def read_checks(said):
    """Returns the result of the checks alone, their number, and the number that was planned."""
    result, checks, planned = Result(reasons=dict.fromkeys(SKIPPED.findall(said))), 0, None
    for block in blocks(said):
        head, whole = block[0], "\n".join(block[:REMARKS])
        checks += bool(CHECK.match(head))
        if PLAN.match(head):
            planned = int(PLAN.match(head)[1])
            result.skipped += planned == 0
        elif CHECK.match(head) and TODO.search(head):
            # A known fault is listed but not counted, and fails once it is gone.
            if head.startswith("ok"):
                result.failures.append(whole)
            else:
                result.known_faults.append(NUMBER.sub("", head))
        elif head.startswith("ok"):
            result.skipped += bool(SKIPPED.search(head))
            result.passed += not SKIPPED.search(head)
        elif head:
            result.failures.append(whole)
    return result, checks, planned


def judge(said, errors, ended):
    """ENDED is empty if the test exited with 0, and says how it ended otherwise."""
    result, checks, planned = read_checks(said)
    failures = result.failures
    if planned != checks:
        what = "no plan" if planned is None else f"{planned} checks were planned"
        failures.append(f"{what}, {checks} ran; {ended or 'it exited with 0'}\n"
                        + end_of(said) + "\n" + end_of(errors))
    elif ended and not failures:
        failures.append(f"{ended}\n{end_of(said)}\n{end_of(errors)}")
    result.grave = grave_in(failures, said + "\n" + errors)
    if result.grave and not failures:
        failures.append(f"{result.grave}:\n{end_of(errors)}")
    return result
