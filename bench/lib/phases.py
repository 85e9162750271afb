# SPDX-License-Identifier: Apache-2.0
"""Divides the pause of a failover with fencing.  As a program, prints "METRIC MS" for a file of bench/timeline."""

import json
import sys
from itertools import pairwise
from pathlib import Path

PHASES = {"detection_ms": "Corosync's token times out",
          "membership_ms": "Corosync forms a new membership",
          "fencing_ms": "Pacemaker elects a DC, waits for the delay of 5 s, pings the router, and fences",
          "promotion_ms": "Pacemaker moves the virtual IP and promotes, and the client reconnects"}
BOUNDARIES = ("Corosync token times out", "new Corosync membership", "lost host fenced")


def main(path: Path) -> None:
    timeline = json.loads(path.read_text(encoding="utf-8"))
    points = {point["what"]: point["at"] for point in timeline["points"]}
    times = [timeline["last_write"], *(points[name] for name in BOUNDARIES), timeline["first_write"]]
    for metric, (begin, end) in zip(PHASES, pairwise(times)):
        print(metric, round(end - begin))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
