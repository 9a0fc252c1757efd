"""The time line of `bdops changes`, for people and as a report."""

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
"""Up to this time between two runs, the mark before the time says enough."""


def timeline_report(found: Timeline) -> Report:
    """For programs."""
    columns = tuple(map(Column, ("at", "kind", "subject", "objects", "what", "by", "job", "not_before")))
    return Report(
        summary=_summary(found),
        facts={"_since": found.since, "_not_known": list(found.unknown)},
        tables=(Table(name="changes", columns=columns, rows=[asdict(h) for h in found.happenings]),),
    )


def timeline_lines(found: Timeline, *, width: int | None, verbose: int) -> Iterator[str]:
    """For people, day by day in this machine's zone. Lines are broken at `width`; None: never."""
    found = sanitize_all(found)
    kinds = max((len(h.kind) for h in found.happenings), default=0)
    for day, happenings in groupby(found.happenings, lambda h: f"{h.at.astimezone():%A, %Y-%m-%d}"):
        yield day
        for h in happenings:
            mark = "~" if h.not_before and not h.job else " "
            yield from _broken(f" {mark}{h.at.astimezone():%H:%M:%S}  {h.kind:<{kinds}}  ", _words(h, verbose), width)
    yield _summary(found)
    if any(h.not_before and not h.job for h in found.happenings):
        yield from _broken("", "~ is when a run of checks noticed it: it happened since the run before.", width)
    yield ""
    yield "What bdops cannot know:"
    for sentence in found.unknown:
        yield from _broken("- ", f"{sentence}.", width)


def _words(h: TimelineEvent, verbose: int) -> str:
    names = [name.removeprefix(f"{h.subject}/") for name in h.objects]
    what = h.what if verbose or len(h.what) <= LONGEST_VALUE else f"{h.what[:LONGEST_VALUE]}..."
    more = [f"by {h.by}"] if h.by else []
    if h.job and (verbose or (h.kind == "job" and h.what.startswith("began"))):
        more.append(f"job {h.job}")
    if h.not_before and not h.job and (gap_s := (h.at - h.not_before).total_seconds()) > PLAIN_GAP_S:
        more.append(f"up to {format_duration(gap_s)} earlier")
    whose = format_list(names, len(names) if verbose else SHOWN_OBJECTS)
    return f"{h.subject} {whose}: {what}" + (f" ({', '.join(more)})" if more else "")


def _summary(found: Timeline) -> str:
    count = plural(len(found.happenings), "change") if found.happenings else "no change that bdops knows of"
    return f"{count} since {found.since.astimezone():%Y-%m-%d %H:%M %Z}"


def _broken(lead: str, text: str, width: int | None) -> list[str]:
    """Names and codes stay whole."""
    if width is None:
        return [lead + text]
    indent = " " * len(lead)
    return textwrap.wrap(
        text, width, initial_indent=lead, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False
    )
