# SPDX-License-Identifier: Apache-2.0
"""The table that compares durable mode with Raft, for durable and performance."""

from __future__ import annotations

import sys
from pathlib import Path

from .samples import Samples, figure, spread_of, table

ROWS = (("Median latency, 1 client", 1, "median_us"),
        ("Transactions per second, 16 clients", 16, "rate_tps"),
        ("Transactions per second, 64 clients", 64, "rate_tps"))
SYSTEMS = ("durable", "raft")


def comparison(samples: Samples, event: str, metric: str) -> list[str]:
    durable, raft = (samples.median(system, event, metric) for system in SYSTEMS)
    return [*(spread_of(samples.values(system, event, metric), metric) for system in SYSTEMS),
            figure(durable / raft) if durable and raft else "-"]


def durable_table(samples: Samples) -> str:
    delays = sorted({int(event.split("-")[1]) for _, event, _ in samples.rounds if event.startswith("commits-")})
    return table(["Measurement", "Delay of a flush", "Durable", "Raft", "Ratio"],
                 [[label, f"{delay} ms", *comparison(samples, f"commits-{delay}-{clients}", metric)]
                  for label, clients, metric in ROWS for delay in delays])


if __name__ == "__main__":
    print(durable_table(Samples(Path(sys.argv[1]))))
