"""Merges recorded results, job journals and the servers' own timestamps into one timeline."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import pairwise
from statistics import median

from bdops.checks.model import Severity
from bdops.diagnosis.attributes import PROCESS, SETTING, Difference, StartTime
from bdops.diagnosis.changes import Series

SLACK = timedelta(seconds=5)
"""The clock difference up to which two reports count as the same event."""
LEAST_GAP = timedelta(minutes=30)


@dataclass(frozen=True, slots=True, kw_only=True)
class TimelineEvent:
    """`what` happened to the `objects` of a subject or a cluster.

    With `not_before`, the event was noticed `at` and happened between the two times. `by` is the user, if known.
    """

    at: datetime
    not_before: datetime | None = None
    kind: str
    subject: str
    objects: tuple[str, ...]
    what: str
    by: str | None = None
    job: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Timeline:
    """The events since a time, the oldest first. `unknown` describes the gaps."""

    since: datetime
    events: tuple[TimelineEvent, ...]
    unknown: tuple[str, ...]


def check_events(series: Iterable[Series]) -> Iterator[TimelineEvent]:
    """Yield each change of severity. Only failing checks include their summary, so that the others fold."""
    for check in series:
        for old, new in pairwise(check.samples):
            if old.severity is not new.severity:
                words = f": {new.summary}" if new.severity in (Severity.WARNING, Severity.CRITICAL) else ""
                what = f"{old.severity.value} -> {new.severity.value}{words}"
                yield TimelineEvent(
                    at=new.at, not_before=old.at, kind="check", subject=check.subject, objects=(check.code,), what=what
                )


def difference_event(subject: str, difference: Difference) -> TimelineEvent:
    """Describe a difference between two runs. A process belongs to the component of its instance."""
    name = difference.owner or difference.name
    if difference.kind == PROCESS:
        subject = _subject_of(difference.name)
        what = "started" if difference.old is None else "stopped" if difference.new is None else "restarted"
    elif difference.kind == SETTING or difference.owner:
        what = f"{difference.name}: {_value(difference.old)} -> {_value(difference.new)}"
    elif difference.old is None:
        what = f"created: {difference.new}" if difference.new else "added"
    else:
        what = "gone" if difference.new is None else f"{difference.old} -> {difference.new}"
    return TimelineEvent(
        at=difference.at,
        not_before=difference.not_before,
        kind=difference.kind,
        subject=subject,
        objects=(name,),
        what=what,
    )


def dated_event(subject: str, dated: StartTime) -> TimelineEvent:
    """Return the event for a time that a server reports."""
    what = "started" if dated.kind == PROCESS else "created"
    return TimelineEvent(at=dated.at, kind=dated.kind, subject=subject, objects=(dated.name,), what=what)


def merge_events(
    by_jobs: Iterable[TimelineEvent], dated: Iterable[TimelineEvent], noticed: Iterable[TimelineEvent]
) -> list[TimelineEvent]:
    """Return the events in order, each start or creation once. A job knows the user; a server knows the time."""
    events = list(by_jobs)
    known: dict[tuple[str, str, tuple[str, ...]], list[TimelineEvent]] = {}
    for event in (event for event in events if event.kind == PROCESS):
        known.setdefault((event.kind, event.subject, event.objects), []).append(event)
    for event in (*dated, *noticed):
        same = known.setdefault((event.kind, event.subject, event.objects), [])
        if not any(_is_same(event, other) for other in same):
            events.append(event)
            same += [] if event.not_before else [event]
    return _folded(sorted(events, key=lambda event: event.at))


def _is_same(event: TimelineEvent, other: TimelineEvent) -> bool:
    """Whether two reports overlap in time and have the same verb. A restart is also a start."""
    verbs = {report.what.partition(":")[0].removeprefix("re") for report in (event, other)}
    overlaps = (event.not_before or event.at) <= other.at + SLACK and (other.not_before or other.at) <= event.at + SLACK
    return overlaps and len(verbs) == 1


def _folded(events: Sequence[TimelineEvent]) -> list[TimelineEvent]:
    """Merge equal events at the same time, such as a default that changes for a thousand topics."""
    objects: dict[TimelineEvent, list[str]] = {}
    for event in events:
        objects.setdefault(replace(event, objects=()), []).extend(event.objects)
    return [replace(merged, objects=tuple(names)) for merged, names in objects.items()]


def longest_gap(moments: Sequence[datetime]) -> tuple[datetime, datetime] | None:
    """Return the longest interval without a run, if it is long and far above the usual interval."""
    gaps = list(pairwise(moments))
    if not gaps:
        return None
    begin, end = max(gaps, key=lambda gap: gap[1] - gap[0])
    usual_s = median((b - a).total_seconds() for a, b in gaps) if len(gaps) > 2 else 0.0
    return (begin, end) if end - begin > max(LEAST_GAP, timedelta(seconds=3 * usual_s)) else None


def _subject_of(instance: str) -> str:
    return "/".join(instance.split("/")[:2])


def _value(text: str | None) -> str:
    return "not set" if text is None else text or "empty"
