"""One time line of what changed in a cluster, made of what was recorded and what the servers tell. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import pairwise
from statistics import median

from bdops.checks.model import Severity
from bdops.diagnosis.changes import Series
from bdops.plugin.changes import PROCESS, SETTING, Difference, StartTime

SLACK = timedelta(seconds=5)
"""By so much the clock of a host may differ from ours, and what it tells is still the same event."""
LEAST_GAP = timedelta(minutes=30)


@dataclass(frozen=True, slots=True, kw_only=True)
class TimelineEvent:
    """One entry: `what` happened to the `objects` of a subject (`cluster/component`, or a cluster).

    With `not_before` it was noticed `at`, and happened at some time between the two. `by` is None where nobody knows.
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
    """The happenings since a time, the oldest first. `unknown` says in sentences what could not be known."""

    since: datetime
    happenings: tuple[TimelineEvent, ...]
    unknown: tuple[str, ...]


def check_events(series: Iterable[Series]) -> Iterator[TimelineEvent]:
    """Each time that a check came to another severity. Its words are given where it is bad, so that the rest folds."""
    for s in series:
        for old, new in pairwise(s.samples):
            if old.severity is not new.severity:
                words = f": {new.summary}" if new.severity in (Severity.WARNING, Severity.CRITICAL) else ""
                what = f"{old.severity.value} -> {new.severity.value}{words}"
                yield TimelineEvent(
                    at=new.at, not_before=old.at, kind="check", subject=s.subject, objects=(s.code,), what=what
                )


def difference_events(subject: str, d: Difference) -> TimelineEvent:
    """A difference between two runs, in words. That of a process belongs to its instance's component."""
    name = d.owner or d.name
    if d.kind == PROCESS:
        subject = _subject_of(d.name)
        what = "started" if d.old is None else "stopped" if d.new is None else "restarted"
    elif d.kind == SETTING or d.owner:
        what = f"{d.name}: {_value(d.old)} -> {_value(d.new)}"
    elif d.old is None:
        what = f"created: {d.new}" if d.new else "added"
    else:
        what = "gone" if d.new is None else f"{d.old} -> {d.new}"
    return TimelineEvent(at=d.at, not_before=d.not_before, kind=d.kind, subject=subject, objects=(name,), what=what)


def dated_events(subject: str, dated: StartTime) -> TimelineEvent:
    """What a server knows the time of."""
    what = "started" if dated.kind == PROCESS else "created"
    return TimelineEvent(at=dated.at, kind=dated.kind, subject=subject, objects=(dated.name,), what=what)


def merge_events(
    by_jobs: Iterable[TimelineEvent], dated: Iterable[TimelineEvent], noticed: Iterable[TimelineEvent]
) -> list[TimelineEvent]:
    """All in the order of time, and each start or creation once: a job knows who it was, a server knows when."""
    found = list(by_jobs)
    known: dict[tuple[str, str, tuple[str, ...]], list[TimelineEvent]] = {}
    for one in (h for h in found if h.kind == PROCESS):
        known.setdefault((one.kind, one.subject, one.objects), []).append(one)
    for one in (*dated, *noticed):
        same = known.setdefault((one.kind, one.subject, one.objects), [])
        if not any(_is_same(one, other) for other in same):
            found.append(one)
            same += [] if one.not_before else [one]
    return _folded(sorted(found, key=lambda h: h.at))


def _is_same(one: TimelineEvent, other: TimelineEvent) -> bool:
    def sort(h: TimelineEvent) -> str:
        return h.what.partition(":")[0].removeprefix("re")

    meets = (one.not_before or one.at) <= other.at + SLACK and (other.not_before or other.at) <= one.at + SLACK
    return meets and sort(one) == sort(other)


def _folded(happenings: Sequence[TimelineEvent]) -> list[TimelineEvent]:
    """The same at the same time is one entry: a default that changes for a thousand topics."""
    objects: dict[TimelineEvent, list[str]] = {}
    for happening in happenings:
        objects.setdefault(replace(happening, objects=()), []).extend(happening.objects)
    return [replace(one, objects=tuple(names)) for one, names in objects.items()]


def longest_gap(moments: Sequence[datetime]) -> tuple[datetime, datetime] | None:
    """The longest time without a run, where that is long, and far longer than is usual. The oldest comes first."""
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
