# SPDX-License-Identifier: Apache-2.0
"""The tables of the benchmark with a cloud, for scale_report and performance.

Any subset of the systems, events and sizes may have been run.  Every ratio compares medians of the same run.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

from .charts import EVENTS as EMPTY_EVENTS
from .mode_tables import measured_table, ratio
from .samples import Samples, figure, spread_of

SYSTEMS = {"ours": "Asynchronous", "strict": "Strict", "stock": "Stock agent", "raft-5s": "Raft"}
SITES = {"large-site": "Behind relays", "large-site-direct": "Direct connections"}
LAYOUTS = {"large-site-resume": "One address", "large-site-floating": "Floating addresses"}
RESUMING = {**LAYOUTS, "raft-5s": "Raft"}
EVENTS = {"cloud_switchover": "Switchover", "cloud_crash": "Northbound crash", "cloud_poweroff": "Host loss"}
ROLE_CHANGES = {"cloud_switchover": "Switchover", "cloud_sb_crash": "Southbound crash", "cloud_poweroff": "Host loss"}
LOADS = {"": "", "_stream": ", with new ports"}
METRICS = {"pause_longest_ms": "longest pause of Southbound", "pause_sum_ms": "sum of the pauses",
           "flow_ms": "first new flow", "first_in_sync_ms": "first replica in sync",
           "all_in_sync_ms": "all replicas in sync"}
FOOTPRINT = {"replica_memory_before_kib": "A replica's memory before a switchover",
             "replica_memory_after_kib": "A replica's memory after it",
             "replica_files_before_kib": "A replica's files before a switchover",
             "replica_files_after_kib": "A replica's files after it",
             "feeder_peak_kib": "Peak memory of the largest feeder",
             "feeder_cpu_ms": "CPU time of all feeders in a switchover",
             "command_ms": "Duration of `ovnha switchover`"}
IDLE_NODES = {"active_core_ppm": "Idle active node", "replica_core_ppm": "Idle replica"}
FEEDER_LIMIT_KIB = 64_000_000 / 1024
IDLE_LIMIT_PPM = 20_000


def sizes(samples: Samples, systems: dict[str, str]) -> list[int]:
    return sorted({int(event.partition("-")[2]) for system, event, metric in samples.rounds
                   if system in systems and metric == "change_ms"})


def largest_size(samples: Samples) -> int:
    return max(sizes(samples, SYSTEMS), default=0)


def system_table(samples: Samples, title: str, rows: list[tuple[str, str, str]]) -> str:
    """Each row is a label, an event and a metric.  Rows and systems without samples are left out."""
    systems = {system: name for system, name in SYSTEMS.items() if any(key[0] == system for key in samples.rounds)}
    cells = ([label, *(spread_of(samples.values(system, event, metric), metric) for system in systems)]
             for label, event, metric in rows)
    return measured_table([title, *systems.values()], [row for row in cells if set(row[1:]) != {"-"}])


def event_rows(ports: int, load: str) -> list[tuple[str, str, str]]:
    """A host loss leaves one replica, so the first is also the last."""
    return [(f"{name}: {what}", f"{event}{load}-{ports}", metric) for event, name in EVENTS.items()
            for metric, what in METRICS.items() if (event, metric) != ("cloud_poweroff", "all_in_sync_ms")]


def results_table(samples: Samples, ports: int) -> str:
    return system_table(samples, f"{ports:,} ports", [("One change", f"start-{ports}", "change_ms"), *event_rows(ports, "")])


def stream_table(samples: Samples) -> str:
    ports = largest_size(samples)
    return system_table(samples, f"{ports:,} ports{LOADS['_stream']}", event_rows(ports, "_stream"))


def sync_table(samples: Samples) -> str:
    """Three asynchronous nodes at the largest size."""
    ports = largest_size(samples)
    rows = [("One change", "start", "change_ms"), ("One new network", "start", "network_ms"),
            *((f"{name}: {METRICS[metric]}", f"{event}_stream", metric) for event, name in EVENTS.items()
              for metric in ("pause_longest_ms", "flow_ms", "first_in_sync_ms")),
            *((f"{name}: share of one CPU", "cloud_idle", metric) for metric, name in IDLE_NODES.items())]
    return measured_table([f"{ports:,} ports", "ovnha"], [
        [label, spread_of(samples.values("ours", f"{event}-{ports}", metric), metric)] for label, event, metric in rows])


def footprint_table(samples: Samples) -> str:
    columns = [(system, ports) for system in ("ours", "stock") for ports in sizes(samples, SYSTEMS)]
    rows = [("Southbound file", "start", "sb_file_kib"),
            *((label, "cloud_switchover", metric) for metric, label in FOOTPRINT.items())]
    return measured_table(["Measurement", *(f"{SYSTEMS[system]}, {ports:,} ports" for system, ports in columns)], [
        [label, *(spread_of(samples.values(system, f"{event}-{ports}", metric), metric) for system, ports in columns)]
        for label, event, metric in rows])


def chassis_table(samples: Samples, ports: int) -> str:
    sites = {system: name for system, name in SITES.items() if samples.values(system, f"start-{ports}", "change_ms")}

    def row(label: str, event: str, metric: str) -> list[str]:
        return [label, *(spread_of(samples.values(system, f"{event}-{ports}", metric), metric) for system in sites)]

    metrics = {"chassis_lost": "connections lost", "chassis_pause_median_ms": "time without updates, median client",
               "chassis_pause_longest_ms": "time without updates, last client",
               "pause_sum_ms": "sum of the pauses of Southbound", "flow_ms": "first new flow",
               "first_in_sync_ms": "first replica in sync"}
    recovery = [row("Sum of the clients' single downloads", "cloud_chassis", "downloads_sum_ms"),
                *(row(f"{name}: {what}", event, metric) for event, name in EVENTS.items() for metric, what in (
                    ("chassis_recovery_percent", "until the last is served, in percent of that sum"),
                    ("chassis_role_changes", "promotions, of which one is intended")))]
    return measured_table([f"{ports:,} ports", *sites.values()], [
        row("Clients", "cloud_chassis", "clients"),
        row("All clients connect at once: until the last is served", "cloud_chassis", "served_last_ms"),
        *(row(f"{name}: {what}", event, metric) for event, name in EVENTS.items()
          if any(samples.values(system, f"{event}-{ports}", "flow_ms") for system in SITES)
          for metric, what in metrics.items()),
        *(cells for cells in recovery if set(cells[1:]) != {"-"})])


def resume_table(samples: Samples, ports: int) -> str:
    metrics = {"chassis_lost": "clients that lose their connection", "chassis_resumed": "clients that resume",
               "chassis_retries": "their failed attempts", "chassis_served_bytes": "bytes that the median one receives",
               "chassis_pause_median_ms": "time without updates, median client",
               "chassis_pause_longest_ms": "time without updates, last client",
               "pause_longest_ms": "longest pause of Southbound", "flow_ms": "first new flow"}
    rows = [("One change", "start", "change_ms"),
            ("All clients connect at once: until the last is served", "cloud_chassis", "served_last_ms"),
            *((f"{name}: {what}", event, metric) for event, name in ROLE_CHANGES.items() for metric, what in metrics.items()),
            *((f"Loss of a replica: {what}", "cloud_replica_loss", metric) for metric, what in metrics.items()
              if metric.startswith("chassis_")),
            ("Northbound crash: first new flow", "cloud_crash", "flow_ms"),
            ("Switchover while flows change: first new flow", "cloud_switchover_stream", "flow_ms"),
            *((FOOTPRINT[metric], "cloud_switchover", metric) for metric in ("feeder_peak_kib", "feeder_cpu_ms"))]

    def cell(system: str, event: str, metric: str) -> str:
        values = samples.every_value(system, f"{event}-{ports}", metric)
        if metric == "chassis_resumed" and not values and samples.values(system, f"{event}-{ports}", "chassis_served"):
            return "0"
        return spread_of(values, metric)

    cells = ([label, *(cell(system, event, metric) for system in RESUMING)] for label, event, metric in rows)
    return measured_table([f"{ports:,} ports", *RESUMING.values()], [row for row in cells if set(row[1:]) != {"-"}])


def resume_sizes(samples: Samples) -> list[int]:
    return sizes(samples, LAYOUTS)


def resume_tables(samples: Samples) -> str:
    return "\n\n".join(resume_table(samples, ports) for ports in resume_sizes(samples)) or "Not measured."


def load_table(samples: Samples) -> str:
    """It covers every move, because the medians of the rounds would hide the slow ones."""
    systems = {"ours-unordered": "No order constraint", "ours": "Recommended order"}
    columns = {"Pause with small databases": ("loaded", "outage_ms"),
               "Pause with many logical switches": ("load_standby", "outage_ms"),
               "Logical switches": ("load_standby", "switches")}
    return measured_table(["Configuration", *columns], [
        [label, *(spread_of(samples.every_value(system, event, metric), metric) for event, metric in columns.values())]
        for system, label in systems.items()])


def feeder_table(samples: Samples) -> str:
    return measured_table(["Mode", "Throughput with the feeder, relative to `resync=full`"], [
        [SYSTEMS[mode], ratio(samples, f"{mode}-incremental", f"{mode}-full", "throughput-16", "rate_tps")]
        for mode in ("ours", "strict")])


# --- targets ----------------------------------------------------------------------------------

def quotient(value: float | None, reference: float | None) -> float | None:
    return None if value is None or not reference else value / reference


class Column:
    """The ratios of one system under one load, at the largest size."""

    def __init__(self, samples: Samples, system: str, load: str) -> None:
        self.samples, self.system, self.load = samples, system, load
        self.sizes = sizes(samples, SYSTEMS) or [0]

    def value(self, event: str, metric: str, system: str = "", size: int = -1) -> float | None:
        return self.samples.median(system or self.system, f"{event}{self.load}-{self.sizes[size]}", metric)

    def against(self, baseline: str, event: str, metric: str) -> float | None:
        return quotient(self.value(event, metric), self.value(event, metric, baseline))

    def in_changes(self, event: str, metric: str, change: str = "change_ms") -> float | None:
        return quotient(self.value(event, metric),
                        self.samples.median(self.system, f"start-{self.sizes[-1]}", change))

    def growth(self, what: str) -> float | None:
        return quotient(*(self.value("cloud_switchover", f"replica_{what}_{when}_kib") for when in ("after", "before")))

    def feeder_memory(self) -> float | None:
        return quotient(self.value("cloud_switchover", "feeder_peak_kib"), FEEDER_LIMIT_KIB)

    def feeder_cost_per_port(self) -> float | None:
        if len(self.sizes) < 2:
            return None
        return quotient(*(quotient(self.value("cloud_switchover", "feeder_cpu_ms", size=size), self.sizes[size])
                          for size in (-1, 0)))

    def feeder_throughput(self) -> float | None:
        return None if self.load else quotient(*(self.samples.median(f"{self.system}-{resync}", "throughput-16",
                                                                     "rate_tps") for resync in ("incremental", "full")))

    def empty(self, event: str) -> float | None:
        return None if self.load else quotient(self.samples.median(self.system, event, "outage_ms"),
                                               max(self.samples.values("earlier", event, "outage_ms"), default=None))


def target(label: str, bound: float, values: list[float | None], at_least: bool = False) -> list[str]:
    def judge(value: float | None) -> str:
        if value is None:
            return "-"
        return f"{figure(value)} x" + ("" if (value >= bound if at_least else value <= bound) else " **missed**")

    return [label, f"at {'least' if at_least else 'most'} {bound:g} x", *map(judge, values)]


def target_rows(columns: list[Column]) -> Iterator[list[str]]:
    def row(label: str, bound: float, measure: Callable[[Column], float | None], at_least: bool = False) -> list[str]:
        return target(label, bound, [measure(one) for one in columns], at_least)

    yield row("Switchover: sum of the pauses / earlier version", 0.1,
              lambda one: one.against("earlier", "cloud_switchover", "pause_sum_ms"))
    for event, name in EVENTS.items():
        if event != "cloud_poweroff":
            yield row(f"{name}: first new flow / one change", 2, lambda one: one.in_changes(event, "flow_ms"))
        yield row(f"{name}: first new flow / Raft", 1, lambda one: one.against("raft-5s", event, "flow_ms"))
        for metric, bound in (("first_in_sync_ms", 1), ("all_in_sync_ms", 2)):
            yield row(f"{name}: {METRICS[metric]} / one change", bound, lambda one: one.in_changes(event, metric))
    for what in ("memory", "files"):
        yield row(f"A replica's {what}: after / before a switchover", 1.1, lambda one: one.growth(what))
    yield row("Feeder: peak memory / 64 MB", 1, Column.feeder_memory)
    yield row("Feeder: CPU time per port, largest / smallest cloud", 1, Column.feeder_cost_per_port)
    yield row("Feeder: throughput with / without it", 0.9, Column.feeder_throughput, at_least=True)
    for event in ("kill", "standby", "role", "poweroff"):
        yield row(f"Empty databases, {EMPTY_EVENTS[event]}: pause / longest of the earlier version", 1,
                  lambda one: one.empty(event))


def targets_table(samples: Samples) -> str:
    columns = [Column(samples, system, load) for system in ("ours", "strict") for load in LOADS]
    rows = [row for row in target_rows(columns) if set(row[2:]) != {"-"}]
    ports = columns[0].sizes[-1]
    return measured_table([f"Ratio at {ports:,} ports" if ports else "Ratio", "Target",
                           *(SYSTEMS[one.system] + LOADS[one.load] for one in columns)], rows)


def sync_targets(samples: Samples) -> str:
    busy, idle = Column(samples, "ours", "_stream"), Column(samples, "ours", "")
    rows = [*(target(f"{name}{LOADS['_stream']}: first replica in sync / {unit}", 0.4,
                     [busy.in_changes(event, "first_in_sync_ms", change)]) for event, name in EVENTS.items()
              for unit, change in (("one change", "change_ms"), ("one new network", "network_ms"))),
            *(target(f"{name}: CPU use / 2% of a CPU", 1, [quotient(idle.value("cloud_idle", metric), IDLE_LIMIT_PPM)])
              for metric, name in IDLE_NODES.items())]
    return measured_table([f"Ratio at {busy.sizes[-1]:,} ports", "Target", "ovnha"], [row for row in rows if row[2] != "-"])


def layout_targets(samples: Samples, layout: str, ports: int) -> list[list[str]]:
    def value(event: str, metric: str, system: str = layout) -> float | None:
        return samples.median(system, f"{event}-{ports}", metric)

    def against_raft(event: str, metric: str) -> float | None:
        return quotient(value(event, metric), value(event, metric, "raft-5s"))

    def last_pause(event: str, less: float | None = 0) -> float | None:
        pause = value(event, "chassis_pause_longest_ms")
        return pause and pause - (less or 0)

    change = value("start", "change_ms")
    after_promotion = last_pause("cloud_poweroff", value("cloud_poweroff", "pause_longest_ms"))
    rows = [target("Host loss: first new flow / Raft", 0.75, [against_raft("cloud_poweroff", "flow_ms")]),
            target("Switchover: first new flow / Raft", 0.5, [against_raft("cloud_switchover", "flow_ms")]),
            target("Southbound crash: first new flow / Raft", 1, [against_raft("cloud_sb_crash", "flow_ms")]),
            target("Switchover while flows change: first new flow / Raft", 1,
                   [against_raft("cloud_switchover_stream", "flow_ms")])]
    for event, name in ROLE_CHANGES.items():
        rows += [target(f"{name}: clients that resume / all", 0.95, [
                     quotient(value(event, "chassis_resumed") or 0, value(event, "chassis_served"))], at_least=True),
                 target(f"{name}: their bytes / Raft", 1.2, [against_raft(event, "chassis_served_bytes")]),
                 target(f"{name}: time without updates / Raft", 1,
                        [against_raft(event, "chassis_pause_longest_ms")])]
    rows += [target("Switchover: time without updates / one change", 2, [quotient(last_pause("cloud_switchover"), change)]),
             target("Host loss: time without updates, less the pause of Southbound / one change", 2,
                    [quotient(after_promotion, change)]),
             target("Host loss: the same / 4 s", 1, [quotient(after_promotion, 4000)]),
             target("Feeder: peak memory / 64 MB", 1,
                    [quotient(value("cloud_switchover", "feeder_peak_kib"), FEEDER_LIMIT_KIB)])]
    return rows


def resume_targets(samples: Samples) -> str:
    ports = max(resume_sizes(samples), default=0)
    rows = ([*first, second[2]] for first, second in zip(*(layout_targets(samples, one, ports) for one in LAYOUTS)))
    return measured_table([f"Ratio at {ports:,} ports", "Target", *LAYOUTS.values()],
                          [row for row in rows if set(row[2:]) != {"-"}])


def for_each_size(samples: Samples, make: Callable[[Samples, int], str], systems: dict[str, str]) -> str:
    return "\n\n".join(make(samples, ports) for ports in sizes(samples, systems)) or "Not measured."


def cloud_tables(samples: Samples) -> dict[str, str]:
    return {"cloud": for_each_size(samples, results_table, SYSTEMS), "stream": stream_table(samples),
            "footprint": footprint_table(samples), "feeder": feeder_table(samples), "load": load_table(samples)}


def chassis_tables(samples: Samples) -> str:
    return for_each_size(samples, chassis_table, SITES)
