# SPDX-License-Identifier: Apache-2.0
"""Reads the files of a benchmark run and formats their values, for report and performance."""

from __future__ import annotations

import json
import statistics
from collections.abc import Sequence
from decimal import ROUND_HALF_UP, Context
from pathlib import Path
from typing import TypedDict

UNITS = {"_us": (1000, " ms"), "_kib": (1024, " MiB"), "_ppm": (10000, "%"),
         "_tps": (1, ""), "_bytes": (1, ""), "_percent": (1, "")}

Span = TypedDict("Span", {"host": str, "what": str, "from": float, "to": float})


class Point(TypedDict):
    host: str
    what: str
    at: float


class Graph(TypedDict):
    at: float
    operations: list[str]


class Timeline(TypedDict):
    """One failover, as bench/timeline prints it.  Times are in ms since the event."""

    system: str
    event: str
    round: int
    former: str
    now: str
    last_write: float
    first_write: float
    points: list[Point]
    spans: list[Span]
    graphs: list[Graph]


def read_rows(path: Path, columns: int) -> list[list[str]]:
    """The rows of a tab-separated file, without comments."""
    rows = []
    for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
        if line and not line.startswith("#"):
            rows.append(line.split("\t", columns - 1))
            if len(rows[-1]) != columns:
                raise ValueError(f"{path}:{number}: expected {columns} tab-separated fields: {line!r}")
    return rows


def read_facts(path: Path) -> dict[str, str]:
    return {name: value for name, value in read_rows(path, 2)}


def read_timelines(directory: Path) -> list[Timeline]:
    texts = (path.read_text(encoding="utf-8") for path in sorted(directory.glob("*.json")))
    return [json.loads(text) for text in texts if text]


class Samples:
    """Values by system, event and metric.  A round counts once, with the median of its values."""

    def __init__(self, path: Path) -> None:
        self.rounds: dict[tuple[str, str, str], dict[int, list[float]]] = {}
        for number, system, event, metric, value in read_rows(path, 5):
            rounds = self.rounds.setdefault((system, event, metric), {})
            rounds.setdefault(int(number), []).append(float(value))

    def by_round(self, system: str, event: str, metric: str) -> dict[int, float]:
        return {number: statistics.median(values)
                for number, values in self.rounds.get((system, event, metric), {}).items()}

    def values(self, system: str, event: str, metric: str) -> list[float]:
        return list(self.by_round(system, event, metric).values())

    def median(self, system: str, event: str, metric: str) -> float | None:
        values = self.values(system, event, metric)
        return statistics.median(values) if values else None

    def every_value(self, system: str, event: str, metric: str) -> list[float]:
        return [value for values in self.rounds.get((system, event, metric), {}).values() for value in values]

    def total(self, system: str, event: str, metric: str) -> float | None:
        values = self.every_value(system, event, metric)
        return sum(values) if values else None

    def summary(self) -> dict[str, dict[str, dict[str, dict[str, float]]]]:
        result: dict[str, dict[str, dict[str, dict[str, float]]]] = {}
        for system, event, metric in sorted(self.rounds):
            values = self.values(system, event, metric)
            result.setdefault(system, {}).setdefault(event, {})[metric] = {
                "n": len(values), "median": statistics.median(values),
                "min": min(values), "max": max(values)}
        return result

    def problems(self) -> list[str]:
        """One line for each event that did not complete, or after which a node did not recover."""
        causes = {"failed": "did not complete", "unsettled": "a node did not recover"}
        lines = []
        for (system, event, metric), rounds in sorted(self.rounds.items()):
            if metric in causes:
                numbers = ", ".join(map(str, sorted(rounds)))
                noun = "round" if len(rounds) == 1 else "rounds"
                lines.append(f"`{system}`, event `{event}`: {causes[metric]} ({noun} {numbers})")
        return lines


def typical_timelines(timelines: list[Timeline], samples: Samples) -> list[Timeline]:
    """For each kind of failover of ovnha, the round whose outage is closest to the median."""
    result = []
    for event in ("kill", "poweroff", "standby"):
        middle = samples.median("ours", event, "outage_ms")
        candidates = [one for one in timelines if (one["system"], one["event"]) == ("ours", event)]
        if candidates and middle is not None:
            distances = [abs(one["first_write"] - one["last_write"] - middle) for one in candidates]
            result.append(candidates[distances.index(min(distances))])
    return result


def figure(value: float) -> str:
    """The value with two significant digits."""
    if not value:
        return "0"
    rounded = Context(prec=2, rounding=ROUND_HALF_UP).create_decimal(str(value))
    return f"{rounded:,.{max(0, 1 - rounded.adjusted())}f}"


def show(value: float | None, metric: str) -> str:
    """The value with the unit that the name of its metric ends in.  Counts have no unit, and stay exact."""
    if value is None:
        return "-"
    if metric.endswith("_ms"):
        return f"{figure(value)} ms" if value < 995 else f"{figure(value / 1000)} s"
    for suffix, (divisor, unit) in UNITS.items():
        if metric.endswith(suffix):
            return figure(value / divisor) + unit
    return f"{value:,g}"


def spread_of(values: Sequence[float], metric: str) -> str:
    """The median and, if the values differ, their range."""
    if not values:
        return "-"
    middle, low, high = (show(one, metric) for one in (statistics.median(values), min(values), max(values)))
    if low == high:
        return middle
    if low.partition(" ")[2] == high.partition(" ")[2] == middle.partition(" ")[2]:
        low, high = low.partition(" ")[0], high.partition(" ")[0]
    return f"{middle} ({low} to {high})"


def table(head: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    return "\n".join("| " + " | ".join(row) + " |" for row in (head, ["---"] * len(head), *rows))
