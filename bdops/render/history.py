"""Prints the changes since a given time."""

from __future__ import annotations

import dataclasses
import sys
from collections.abc import Sequence
from datetime import datetime
from typing import Any, TextIO

from bdops.core.sanitize import sanitize, sanitize_all
from bdops.core.units import format_duration, format_list, format_size, plural
from bdops.diagnosis.changes import Change, Episode, Flap
from bdops.diagnosis.history_summary import HistorySummary
from bdops.diagnosis.survey import Survey
from bdops.diagnosis.trends import Forecast
from bdops.render.checks import painted
from bdops.render.envelope import envelope, write_envelope
from bdops.render.summary import summary_line
from bdops.render.text import TextWriter
from bdops.render.values import plain


def show_past(
    survey: Survey, past: HistorySummary, output: str, *, command: str, verbose: int, stream: TextIO | None = None
) -> None:
    """Print the comparison of a run with the history, as a table, JSON or YAML."""
    stream = stream or sys.stdout
    if output in ("json", "yaml"):
        data = {
            "summary": summary_line(survey),
            "taken_at": survey.taken_at,
            "since": past.since,
            "compared_with": past.first_at,
            "runs": past.runs,
            "changes": (plain(item) for item in past.changes),
            "came_and_went": (_plain_episode(item) for item in past.came_and_went),
            "flaps": (plain(item) for item in past.flaps),
            "trends": (_plain_trend(item) for item in past.trends),
        }
        write_envelope(envelope(command, survey.severity.value, data), output, stream)
        return
    writer = TextWriter(stream)
    for line in _lines(sanitize_all(past), verbose, writer):
        writer.line(line)
    writer.line(sanitize(summary_line(survey)))


def _lines(past: HistorySummary, verbose: int, writer: TextWriter) -> list[str]:
    if past.first_at is None:
        return ["No earlier run is recorded. Run `bdops check --record` from cron to build a history."]
    lines = [f"{plural(past.runs, 'recorded run')}, the first at {_time(past.first_at)}"]
    for title, section in (
        ("changed", [line for item in past.changes for line in _change(item, verbose, writer)]),
        ("resolved", [_episode(item) for item in past.came_and_went]),
        ("flapping", [_flap(item) for item in past.flaps]),
        ("trends", [_trend(item) for item in past.trends]),
    ):
        if section:
            lines += [title, *(f"  {line}" for line in section)]
    return lines if len(lines) > 1 else [*lines, "nothing changed"]


def _change(change: Change, verbose: int, writer: TextWriter) -> list[str]:
    was = (
        f"was {change.before.value}, since {_time(change.since)}" if change.before is not change.after else "unchanged"
    )
    lines = [f"{painted(change.after, writer)} {change.subject} {change.code}: {was}: {change.summary}"]
    for word, names in (("new", change.appeared), ("gone", change.gone), ("changed", change.changed)):
        if names:
            lines.append(f"           {word}: {_listed(names, verbose)}")
    return lines


def _listed(names: Sequence[str], verbose: int) -> str:
    return format_list(names, len(names) if verbose else 8)


def _episode(episode: Episode) -> str:
    return (
        f"{episode.subject} {episode.code}: {episode.worst.value} {plural(episode.times, 'time')}, "
        f"for at most {format_duration(episode.longest.total_seconds())}; ok since {_time(episode.ended_at)}"
    )


def _flap(flap: Flap) -> str:
    name = f" {flap.object}" if flap.object else ""
    return (
        f"{flap.subject} {flap.code}{name}: {flap.crossings} changes between OK and not OK, last at "
        f"{_time(flap.last_at)}"
    )


def _trend(trend: Forecast) -> str:
    reaches = ", ".join(
        f"{reach.name} ({_number(reach.limit, trend.unit)}) in {format_duration(reach.after.total_seconds())}"
        for reach in trend.reaches
    )
    sign = "+" if trend.per_day > 0 else ""
    return (
        f"{trend.subject} {trend.code} {trend.name}: {_number(trend.level, trend.unit)}, "
        f"{sign}{_number(trend.per_day, trend.unit)} a day: {reaches}"
    )


def _number(value: float, unit: str) -> str:
    if unit == "bytes":
        return f"-{format_size(-value)}" if value < 0 else format_size(value)
    return f"{value:.3g} {unit}".strip() if abs(value) < 1000 else f"{value:,.0f} {unit}".strip()


def _plain_episode(episode: Episode) -> dict[str, Any]:
    fields = {f.name: getattr(episode, f.name) for f in dataclasses.fields(episode) if f.name != "longest"}
    return {**fields, "longest_s": episode.longest.total_seconds()}


def _plain_trend(trend: Forecast) -> dict[str, Any]:
    fields = {f.name: getattr(trend, f.name) for f in dataclasses.fields(trend)}
    reaches = [
        {"name": reach.name, "limit": reach.limit, "after_s": reach.after.total_seconds()} for reach in trend.reaches
    ]
    return {**fields, "reaches": reaches}


def _time(moment: datetime) -> str:
    """Format a time in the local time zone."""
    return f"{moment.astimezone():%Y-%m-%d %H:%M}"
