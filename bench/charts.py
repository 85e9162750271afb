# SPDX-License-Identifier: Apache-2.0
"""The benchmark's SVG charts, and the display names of its systems and events."""

from __future__ import annotations

import statistics
from collections.abc import Sequence
from xml.sax.saxutils import escape

from samples import Samples, Timeline, show, spread_of

# Display name and colour, in the order of tables and charts.
SYSTEMS = {
    "ours": ("ovnha", "#1f6feb"),
    "synchronous": ("Synchronous", "#0a3069"),
    "bundle": ("Bundle", "#1b7c83"),
    "ours-unguarded": ("ovnha with guard=no", "#79b8ff"),
    "earlier": ("Earlier ovnha", "#2da44e"),
    "stock": ("Stock agent", "#d73a49"),
    "raft": ("Raft", "#6f42c1"),
    "raft-fast": ("Tuned Raft", "#b392f0"),
    "floor": ("Pacemaker only", "#6a737d"),
    "floor-bare": ("Pacemaker only, notify=false", "#b0b7bf"),
}

EVENTS = {
    "kill": "ovsdb-server crash",
    "fail": "Reported failure and restart",
    "northd": "ovn-northd crash",
    "standby": "Switchover by standby",
    "role": "Switchover by ban",
    "poweroff": "Host loss",
    "poweroff-fast": "Host loss, fast profile",
    "stall": "Host loss after a replication stall",
}

SPAN_COLOURS = {"demote": "#e36209", "promote": "#1f6feb", "start": "#22863a", "stop": "#d73a49",
                "notify": "#b0b7bf", "monitor": "#d1d5da"}
BLACK, GREY, PURPLE = "#24292e", "#586069", "#6f42c1"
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
             width: float = 1, dashes: str = "") -> None:
        dash = f' stroke-dasharray="{dashes}"' if dashes else ""
        self.parts.append(f'<line x1="{x1:.1f}" y1="{y1:.1f}" x2="{x2:.1f}" y2="{y2:.1f}" '
                          f'stroke="{colour}" stroke-width="{width}"{dash}/>')

    def axis(self, left: float, right: float, top: float, bottom: float, length: float) -> None:
        """A time axis of `length` ms, with at most eight round steps."""
        steps = (10, 20, 50, 100, 200, 250, 500, 1000, 2000, 5000, 10000, 20000)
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
    groups: dict[str, dict[str, list[float]]] = {}
    for event in events:
        for system in systems:
            if values := samples.values(system, event, "outage_ms"):
                groups.setdefault(event, {})[system] = values
    left, right, top = 210, 830, 36
    drawing = Drawing(top + 28 + sum(24 + 17 * len(bars) for bars in groups.values()))
    longest = max((max(values) for bars in groups.values() for values in bars.values()), default=1) * 1.02
    drawing.text(12, 22, "Pause in writes: median and range", 15, weight="bold")
    drawing.axis(left, right, top, drawing.height - 24, longest)
    y = top
    for event, bars in groups.items():
        drawing.text(12, y + 18, EVENTS[event], weight="bold")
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
    heights = [76 + 16 * len(one["spans"]) + 14 * len(one["points"]) for one in timelines]
    drawing = Drawing(30 + sum(heights))
    y = 0
    for one, height in zip(timelines, heights):
        draw_timeline(drawing, one, y, height)
        y += height
    legend = ("Dots: time since the last acknowledged write (ms). Bars: duration (ms). "
              "Dashed lines: Pacemaker transitions, with their number of operations.")
    drawing.text(12, y + 18, legend if timelines else "No failover was recorded.", 11, colour=GREY)
    return drawing.svg()


def draw_timeline(drawing: Drawing, one: Timeline, y: float, height: float) -> None:
    zero, length = one["last_write"], one["first_write"] - one["last_write"]
    left, right = 270, 860

    def at(time: float) -> float:
        return left + min(max(time - zero, 0), length) * (right - left) / length

    place = f"restart on {one['now']}" if one["now"] == one["former"] else f"{one['former']} to {one['now']}"
    drawing.text(12, y + 24, f"{EVENTS[one['event']]} ({place})", 14, weight="bold")
    top, bottom = y + 36, y + height - 24
    drawing.axis(left, right, top, bottom, length)
    for graph in one["graphs"]:
        if zero <= graph["at"] <= one["first_write"]:
            drawing.line(at(graph["at"]), top, at(graph["at"]), bottom, PURPLE, 1, "3 3")
            drawing.text(at(graph["at"]) + 2, top + 4, str(len(graph["operations"])), 9, colour=PURPLE)
    y = top + 6
    for point in one["points"]:
        drawing.text(12, y + 9, f"{point['host']}: {point['what']}", 11)
        drawing.dot(at(point["at"]), y + 5)
        drawing.text(at(point["at"]) + 6, y + 9, f"{point['at'] - zero:.0f}", 10, colour=GREY)
        y += 14
    for span in one["spans"]:
        if span["to"] < zero:
            continue
        drawing.text(12, y + 9, f"{span['host']}: {span['what']}", 11)
        drawing.box(at(span["from"]), y, at(span["to"]) - at(span["from"]), 10,
                    SPAN_COLOURS.get(span["what"].split()[-1], GREY))
        drawing.text(at(span["to"]) + 4, y + 9, f"{span['to'] - span['from']:.0f}", 10, colour=GREY)
        y += 16
