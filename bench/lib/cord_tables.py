# SPDX-License-Identifier: Apache-2.0
"""The tables that compare the tutorial's site with Raft when a machine loses power, for cords and performance."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import NamedTuple

from .mode_tables import MISSING, cell
from .samples import Samples, figure, table

PAUSE = "outage_ms"


class Row(NamedTuple):
    label: str
    system: str
    event: str
    baseline: tuple[str, str] | None  # a system and its event
    target: float | None


LEADER = ("raft", "lose_dc")
ROWS = (Row("The active host is lost, and is the DC", "witness", "lose_dc", LEADER, 1.5),
        Row("The active host is lost, and is not the DC", "witness", "lose_other", LEADER, 1.5),
        Row("Fast profile: the active host is lost, and is the DC", "witness-fast", "lose_dc", LEADER, 0.8),
        Row("Fast profile: the active host is lost, and is not the DC", "witness-fast", "lose_other", LEADER, 0.8),
        Row("The replica is lost", "witness", "lose_replica", LEADER, 1.2),
        Row("The witness is lost", "witness", "lose_witness", None, None),
        Row("A server crashes", "witness", "kill", ("raft", "kill"), 0.5),
        Row("A switchover", "witness", "standby", ("earlier-two-nodes", "standby-default"), 1.3))


def comparison(samples: Samples, row: Row) -> list[str]:
    """The baseline's pause, the ratio to it, and the target."""
    if row.baseline is None or row.target is None:
        return ["-", "-", "-"]
    pause, reference = samples.median(row.system, row.event, PAUSE), samples.median(*row.baseline, PAUSE)
    if pause is None or not reference:
        return [MISSING] * 3
    ratio = pause / reference
    return [cell(samples, *row.baseline, PAUSE), f"{figure(ratio)} x" + (" **missed**" if ratio > row.target else ""),
            f"at most {row.target} x"]


def cord_table(samples: Samples) -> str:
    return table(["Pause in writes", "ovnha", "Baseline", "Ratio", "Target"],
                 [[row.label, cell(samples, row.system, row.event, PAUSE), *comparison(samples, row)] for row in ROWS])


def raft_cell(samples: Samples, row: Row, system: str, suffix: str) -> str:
    """Raft's pause in the same event.  Its leader is the only host whose loss is measured."""
    if row.event not in ("lose_dc", "lose_other", "kill"):
        return "-"
    return cell(samples, system, ("kill" if row.event == "kill" else "lose_dc") + suffix, PAUSE)


def site_table(samples: Samples, ports: int = 0) -> str:
    """The tutorial's timers beside Raft, with empty databases or with a cloud."""
    raft, suffix = ("raft-5s", f"-{ports}") if ports else ("raft", "")
    return table([f"Pause in writes, {ports:,} ports" if ports else "Pause in writes", "ovnha", "Raft"],
                 [[row.label, cell(samples, row.system, row.event + suffix, PAUSE), raft_cell(samples, row, raft, suffix)]
                  for row in ROWS if row.system == "witness"])


def ipmi_table(samples: Samples) -> str:
    """The site without a witness has Corosync's default token."""
    rows = (("The active host is lost", "lose_dc-default"), ("The replica is lost", "lose_replica-default"))
    return table(["Pause in writes", "ovnha"],
                 [[label, cell(samples, "ipmi-two-nodes", event, PAUSE)] for label, event in rows])


def lost_writes(samples: Samples) -> str:
    """Of all events of ovnha's sites with a witness."""
    def total(wanted: str) -> float:
        return sum(samples.total(*key) or 0 for key in samples.rounds if key[0].startswith("witness") and key[2] == wanted)

    return f"{total('lost'):,.0f} of {total('acknowledged'):,.0f}"


if __name__ == "__main__":
    run = Samples(Path(sys.argv[1]))
    if any(key[0] == "ipmi-two-nodes" for key in run.rounds):
        tables = [ipmi_table(run)]
    else:
        tables = [cord_table(run), site_table(run, int(sys.argv[2])), f"Writes lost: {lost_writes(run)}"]
    print(*tables, *run.problems(), sep="\n\n")
