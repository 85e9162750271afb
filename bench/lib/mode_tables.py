# SPDX-License-Identifier: Apache-2.0
"""The tables that compare synchronous mode and bundles with their baselines, for report and performance.

Any subset of the systems may have been run.  A ratio is shown only if both values are from the same run.
"""

from __future__ import annotations

from collections.abc import Sequence

from .charts import EVENTS, SYSTEMS
from .samples import Samples, figure, spread_of, table

MISSING = "not measured"
WRITERS = ("synchronous", "ours", "raft", "raft-fast")


def cell(samples: Samples, system: str, event: str, metric: str) -> str:
    values = samples.values(system, event, metric)
    return spread_of(values, metric) if values else MISSING


def ratio(samples: Samples, system: str, baseline: str, event: str, metric: str) -> str:
    value, reference = samples.median(system, event, metric), samples.median(baseline, event, metric)
    return MISSING if value is None or not reference else f"{figure(value / reference)} x"


def measured_table(head: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    if all(text in (MISSING, "-") for row in rows for text in row[1:]):
        return "Not measured."
    return table(head, rows)


def head_of(first: str, systems: Sequence[str]) -> list[str]:
    return [first, *("Asynchronous" if system == "ours" else SYSTEMS[system][0] for system in systems)]


def throughput_table(samples: Samples) -> str:
    def values(label: str, event: str, metric: str) -> list[str]:
        return [label, *(cell(samples, system, event, metric) for system in WRITERS)]

    def ratios(label: str, event: str, metric: str) -> list[str]:
        return [label, "-", *(ratio(samples, WRITERS[0], system, event, metric) for system in WRITERS[1:])]

    return measured_table(head_of("Measurement", WRITERS), [
        values("Transactions per second, 16 clients", "throughput-16", "rate_tps"),
        ratios("Synchronous mode's rate, relative to this system", "throughput-16", "rate_tps"),
        values("Median latency, one client", "throughput-1", "median_us"),
        ratios("Synchronous mode's latency, relative to this system", "throughput-1", "median_us"),
        values("99th percentile of the latency, one client", "throughput-1", "p99_us"),
        values("Failed transactions, 16 clients", "throughput-16", "errors"),
        values("Share of one CPU that the 16 clients use", "throughput-16", "client_core_ppm"),
        values("`fsync` in the database directory", "throughput", "fsync_us"),
        values("Duration of each measurement, in seconds", "throughput", "seconds")])


def pause_table(samples: Samples, system: str) -> str:
    baseline = "plain hosts" if system == "bundle" else "asynchronous mode"
    return measured_table(["Event", SYSTEMS[system][0], f"Relative to {baseline}"], [
        [EVENTS[event], cell(samples, system, event, "outage_ms"), ratio(samples, system, "ours", event, "outage_ms")]
        for event in ("kill", "standby", "role")])


def gate_table(samples: Samples) -> str:
    rows = {"Idle clients": "clients", "Gate: memory (PSS)": "gate_pss_kib",
            "Gate: share of one CPU": "gate_core_ppm", "Northbound server: share of one CPU": "server_core_ppm",
            "Gate: share of one CPU without probes": "quiet_gate_core_ppm",
            "Duration of each measurement, in seconds": "seconds"}
    return measured_table(["Measurement", "Active node"], [
        [label, cell(samples, "synchronous", "gate", metric)] for label, metric in rows.items()])


def stall_table(samples: Samples,
                systems: Sequence[str] = ("ours", "bundle", "synchronous", "stock", "raft", "raft-fast")) -> str:
    rows = {"Acknowledged writes lost": "lost", "Pause in writes": "outage_ms"}
    return measured_table(head_of("Measurement", systems), [
        [label, *(cell(samples, system, "stall", metric) for system in systems)] for label, metric in rows.items()])


def flush_table(samples: Samples) -> str:
    systems = ("ours", "synchronous")
    rows = {"Pause in a switchover": ("flushes-0", "outage_ms"),
            "The same if each flush takes 0.7 s": ("flushes-700", "outage_ms"),
            "The difference, in flushes": ("flushes", "in_series")}
    return measured_table(head_of("Measurement", systems), [
        [label, *(cell(samples, system, *key) for system in systems)] for label, key in rows.items()])


def mode_tables(samples: Samples) -> dict[str, str]:
    return {"throughput": throughput_table(samples),
            "synchronous pauses": pause_table(samples, "synchronous"),
            "gate": gate_table(samples),
            "bundle pauses": pause_table(samples, "bundle"),
            "stall": stall_table(samples)}
