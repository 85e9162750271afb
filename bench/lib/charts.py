# SPDX-License-Identifier: Apache-2.0
"""The benchmark's SVG charts, and the display names of its systems and events."""

from __future__ import annotations

import statistics
from collections.abc import Sequence
from xml.sax.saxutils import escape

from .samples import Samples, Span, Timeline, show, spread_of

# Display name and colour, in the order of tables and charts.
SYSTEMS = {
    "ours": ("ovnha", "#1f6feb"),
    "synchronous": ("Synchronous", "#0a3069"),
    "strict": ("Strict", "#0a3069"),
    "bundle": ("Bundle", "#1b7c83"),
    "ours-unguarded": ("ovnha with guard=no", "#79b8ff"),
    "two-nodes": ("Without a witness", "#0550ae"),
    "earlier": ("Earlier ovnha", "#2da44e"),
    "stock": ("Stock agent", "#d73a49"),
    "raft": ("Raft", "#6f42c1"),
    "raft-fast": ("Tuned Raft", "#b392f0"),
    "raft-5s": ("Raft, 5 s timer", "#6f42c1"),
    "floor": ("Pacemaker only", "#6a737d"),
    "floor-bare": ("Pacemaker only, notify=false", "#b0b7bf"),
}

EVENTS = {
    "kill": "ovsdb-server crash",
    "fail": "Reported failure and restart",
    "northd": "ovn-northd crash",
    "standby": "Switchover by standby",
    "role": "Switchover by ban",
    "loaded": "Switchover by ban, 1,000 writes per second",
    "poweroff": "Host loss",
    "poweroff-default": "Host loss, default token",
    "poweroff-fast": "Host loss, fast profile",
    "stall": "Host loss after a replication stall",
}

SPAN_COLOURS = {"demote": "#e36209", "promote": "#1f6feb", "start": "#22863a", "stop": "#d73a49"}
BLACK, GREY = "#24292e", "#586069"
WIDTH = 900


class Drawing:
    def __init__(self, height: int) -> None:
        self.height = height
        self.parts = [f'<rect width="{WIDTH}" height="{height}" fill="#ffffff"/>']

    def text(self, x: float, y: float, words: str, size: int = 12, anchor: str = "start",
             colour: str = BLACK, weight: str = "normal") -> None:
        self.parts.append(
            f'<text x="{x:.1f}" y="{y:.1f}" font-size="{size}" text-anchor="{anchor}" '
            f'fill="{colour}" font-weight="{weight}">{escape(words)}</text>')

    def box(self, x: float, y: float, width: float, height: float, colour: str, title: str = "") -> None:
        inside = f"<title>{escape(title)}</title>" if title else ""
        self.parts.append(f'<rect x="{x:.1f}" y="{y:.1f}" width="{max(width, 1):.1f}" '
                          f'height="{height:.1f}" fill="{colour}" rx="2">{inside}</rect>')

    def dot(self, x: float, y: float) -> None:
        self.parts.append(f'<circle cx="{x:.1f}" cy="{y:.1f}" r="3" fill="{BLACK}"/>')

    def line(self, x1: float, y1: float, x2: float, y2: float, colour: str = "#d1d5da",
             width: float = 1) -> None:
        self.parts.append(f'<line x1="{x1:.1f}" y1="{y1:.1f}" x2="{x2:.1f}" y2="{y2:.1f}" '
                          f'stroke="{colour}" stroke-width="{width}"/>')

    def axis(self, left: float, right: float, top: float, bottom: float, length: float) -> None:
        """A time axis of `length` ms, with at most eight round steps."""
        steps = (10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10000, 20000)
        step = next((step for step in steps if length / step <= 8), int(length))
        for mark in range(0, int(length) + 1, step):
            x = left + (right - left) * mark / length
            self.line(x, top, x, bottom)
            words = f"{mark} ms" if step < 1000 and length < 3000 else f"{mark / 1000:g} s"
            self.text(x, bottom + 14, words, 11, "middle", GREY)

    def svg(self) -> str:
        return "\n".join([
            "<!-- SPDX-License-Identifier: Apache-2.0 -->",
            f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {self.height}" '
            f'width="{WIDTH}" height="{self.height}" font-family="sans-serif">',
            *self.parts, "</svg>\n"])


def outage_chart(samples: Samples, systems: Sequence[str], events: Sequence[str]) -> str:
    return bar_chart("Pause in writes", {
        EVENTS[event]: {system: samples.values(system, event, "outage_ms") for system in systems} for event in events})


def bar_chart(title: str, times: dict[str, dict[str, list[float]]]) -> str:
    """Draws the times in ms by group and system.  Systems and groups without any are left out."""
    groups = {label: {system: values for system, values in bars.items() if values}
              for label, bars in times.items() if any(bars.values())}
    left, right, top = 210, 830, 36
    drawing = Drawing(top + 28 + sum(24 + 17 * len(bars) for bars in groups.values()))
    longest = max((max(values) for bars in groups.values() for values in bars.values()), default=1) * 1.02
    drawing.text(12, 22, f"{title}: median and range", 15, weight="bold")
    drawing.axis(left, right, top, drawing.height - 24, longest)
    y = top
    for label, bars in groups.items():
        drawing.text(12, y + 18, label, weight="bold")
        y += 24
        for system, values in bars.items():
            draw_bar(drawing, system, values, y, left, (right - left) / longest)
            y += 17
    return drawing.svg()


def draw_bar(drawing: Drawing, system: str, values: list[float], y: float, left: float, factor: float) -> None:
    name, colour = SYSTEMS[system]
    middle, low, high = statistics.median(values), left + min(values) * factor, left + max(values) * factor
    drawing.text(left - 8, y + 10, name, anchor="end")
    drawing.box(left, y, middle * factor, 12, colour, f"{name}: {spread_of(values, 'outage_ms')}")
    drawing.line(low, y + 6, high, y + 6, BLACK, 1.5)
    for end in (low, high):
        drawing.line(end, y + 3, end, y + 9, BLACK, 1.5)
    drawing.text(high + 6, y + 10, show(middle, "outage_ms"), 11)


def timeline_chart(timelines: Sequence[Timeline]) -> str:
    heights = [76 + 16 * (len(operations(one)) + len(one["points"])) for one in timelines]
    drawing = Drawing(30 + sum(heights))
    y = 0
    for one, height in zip(timelines, heights):
        draw_timeline(drawing, one, y, height)
        y += height
    legend = "Shaded: the pause in writes. Bars: Pacemaker's operations without notifications, and their durations."
    drawing.text(12, y + 18, legend if timelines else "No failover was recorded.", 11, colour=GREY)
    return drawing.svg()


def operations(one: Timeline) -> list[Span]:
    return [span for span in one["spans"] if span["what"].split()[-1] in SPAN_COLOURS and span["to"] >= one["last_write"]]


def draw_timeline(drawing: Drawing, one: Timeline, y: float, height: float) -> None:
    rows = [*operations(one), *(Span({"host": point["host"], "what": point["what"], "from": point["at"], "to": point["at"]})
                                for point in one["points"])]
    zero = min([one["last_write"], *(row["from"] for row in rows)])
    length = max([one["first_write"], *(row["to"] for row in rows)]) - zero
    left, right, top, bottom = 270, 830, y + 36, y + height - 24

    def at(time: float) -> float:
        return left + (time - zero) * (right - left) / length

    place = f"restart on {one['now']}" if one["now"] == one["former"] else f"{one['former']} to {one['now']}"
    drawing.text(12, y + 24, f"{EVENTS[one['event']]} ({place})", 14, weight="bold")
    drawing.box(at(one["last_write"]), top, at(one["first_write"]) - at(one["last_write"]), bottom - top, "#fff5d6")
    drawing.axis(left, right, top, bottom, length)
    y = top + 6
    for row in sorted(rows, key=lambda row: row["from"]):
        drawing.text(12, y + 9, f"{row['host']}: {row['what']}", 11)
        if row["to"] == row["from"]:
            drawing.dot(at(row["from"]), y + 5)
        else:
            drawing.box(at(row["from"]), y, at(row["to"]) - at(row["from"]), 10, SPAN_COLOURS[row["what"].split()[-1]])
            drawing.text(at(row["to"]) + 4, y + 9, show(row["to"] - row["from"], "span_ms"), 10, colour=GREY)
        y += 16
