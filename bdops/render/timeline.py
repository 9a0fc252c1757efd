"""Prints the timeline of `bdops changes`."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator
from dataclasses import asdict
from itertools import groupby

from bdops.core.report import Column, Report, Table
from bdops.core.sanitize import sanitize_all
from bdops.core.units import format_duration, format_list, plural
from bdops.diagnosis.timeline import Timeline, TimelineEvent

SHOWN_OBJECTS = 4
LONGEST_VALUE = 200
PLAIN_GAP_S = 600.0
"""Up to this interval between two runs, the `~` mark is precise enough."""


def timeline_report(timeline: Timeline) -> Report:
    """Return the timeline as data."""
    columns = tuple(map(Column, ("at", "kind", "subject", "objects", "what", "by", "job", "not_before")))
    return Report(
        summary=_summary(timeline),
        facts={"_since": timeline.since, "_not_known": list(timeline.unknown)},
        tables=(Table(name="changes", columns=columns, rows=[asdict(event) for event in timeline.events]),),
    )


def timeline_lines(timeline: Timeline, *, width: int | None, verbose: int) -> Iterator[str]:
    """Yield the timeline by day, in the local time zone. Lines are wrapped at `width`, unless it is None."""
    timeline = sanitize_all(timeline)
    kinds = max((len(event.kind) for event in timeline.events), default=0)
    for day, events in groupby(timeline.events, lambda event: f"{event.at.astimezone():%A, %Y-%m-%d}"):
        yield day
        for event in events:
            mark = "~" if event.not_before and not event.job else " "
            yield from _wrap(
                f" {mark}{event.at.astimezone():%H:%M:%S}  {event.kind:<{kinds}}  ", _describe(event, verbose), width
            )
    yield _summary(timeline)
    if any(event.not_before and not event.job for event in timeline.events):
        yield from _wrap(
            "", "~ marks the check run that noticed the change. It happened after the previous run.", width
        )
    yield ""
    yield "Limits of this timeline:"
    for sentence in timeline.unknown:
        yield from _wrap("- ", f"{sentence}.", width)


def _describe(event: TimelineEvent, verbose: int) -> str:
    names = [name.removeprefix(f"{event.subject}/") for name in event.objects]
    what = event.what if verbose or len(event.what) <= LONGEST_VALUE else f"{event.what[:LONGEST_VALUE]}..."
    more = [f"by {event.by}"] if event.by else []
    if event.job and (verbose or (event.kind == "job" and event.what.startswith("began"))):
        more.append(f"job {event.job}")
    if event.not_before and not event.job and (gap_s := (event.at - event.not_before).total_seconds()) > PLAIN_GAP_S:
        more.append(f"up to {format_duration(gap_s)} earlier")
    objects = format_list(names, len(names) if verbose else SHOWN_OBJECTS)
    return f"{event.subject} {objects}: {what}" + (f" ({', '.join(more)})" if more else "")


def _summary(timeline: Timeline) -> str:
    count = plural(len(timeline.events), "change") if timeline.events else "no known changes"
    return f"{count} since {timeline.since.astimezone():%Y-%m-%d %H:%M %Z}"


def _wrap(lead: str, text: str, width: int | None) -> list[str]:
    """Wrap at spaces only, so that names and codes stay whole."""
    if width is None:
        return [lead + text]
    indent = " " * len(lead)
    return textwrap.wrap(
        text, width, initial_indent=lead, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False
    )
