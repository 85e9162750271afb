# SPDX-License-Identifier: Apache-2.0
"""The table of bench/exclusions: how long a failed replica holds up the clients of three nodes."""

from __future__ import annotations

import sys
from pathlib import Path

from .samples import Samples, spread_of, table

EVENTS = {"lost_replica": "A replica's host is lost",
          "lossy_replica": "A replica's cable loses 30% of its packets for 20 s"}
SYSTEMS = {"three-durable": "ovnha", "earlier-three-durable": "1.4.0", "raft": "Raft"}


def exclusion_table(samples: Samples) -> str:
    rows = [[label, *(spread_of(samples.values(system, f"{event}-default", "outage_ms"), "outage_ms")
                      for system in SYSTEMS)]
            for event, label in EVENTS.items()]
    return table(["Longest pause in writes, three nodes", *SYSTEMS.values()], rows)


if __name__ == "__main__":
    run = Samples(Path(sys.argv[1]))
    print(exclusion_table(run), *run.problems(), sep="\n\n")
