# SPDX-License-Identifier: Apache-2.0
"""The table of bench/pauses: how long each database of a large site pauses, beside 1.4.0 and Raft."""

from __future__ import annotations

import sys
from pathlib import Path

from .samples import Samples, spread_of, table

EVENTS = {"return": "The replica returns",
          "compaction": "Two networks are added, and the replica compacts Southbound",
          "backup": "`ovnha backup` on the replica",
          "verify": "`ovnha verify` on the replica",
          "switchover": "`ovnha switchover`",
          "crash": "The Southbound server crashes",
          "loss": "The active host is lost"}
SYSTEMS = {"witness": "ovnha", "earlier-witness": "1.4.0", "raft-5s": "Raft"}
METRICS = {"nb_pause_ms": "Northbound", "sb_pause_ms": "Southbound", "alone_ms": "time without a failover"}


def pause_table(samples: Samples, ports: int) -> str:
    """After the loss or return of a host, the time without a failover depends on its boot, and is left out."""
    rows = [[f"{label}: {name}", *(spread_of(samples.values(system, f"{event}-{ports}", metric), metric)
                                   for system in SYSTEMS)]
            for event, label in EVENTS.items() for metric, name in METRICS.items()
            if metric != "alone_ms" or event not in ("return", "loss")]
    return table([f"Pause in writes, {ports:,} ports", *SYSTEMS.values()], rows)


if __name__ == "__main__":
    run = Samples(Path(sys.argv[1]))
    print(pause_table(run, int(sys.argv[2])), *run.problems(), sep="\n\n")
