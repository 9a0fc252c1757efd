"""Finds changes, resolved episodes and flapping in the recorded check results."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from itertools import pairwise

from bdops.checks.model import CheckResult, Severity

FLAPS = 4
"""The number of transitions between OK and not OK that count as flapping."""
MAX_OBJECTS = 500
"""The most objects that are recorded per result, in the order of their names."""


@dataclass(frozen=True, slots=True)
class Sample:
    """One check's result in one run. `objects` are those that were not OK."""

    at: datetime
    severity: Severity
    objects: Mapping[str, Severity] = field(default_factory=dict)
    summary: str = ""


@dataclass(frozen=True, slots=True)
class Series:
    """The samples of one check of one subject (`cluster/component`), the oldest first."""

    subject: str
    code: str
    samples: tuple[Sample, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """The difference between a check's first and last sample. `since` is when it got its present severity.

    `appeared` and `gone` are the objects that became or stopped being a problem; `changed` have another severity.
    """

    subject: str
    code: str
    before: Severity
    after: Severity
    since: datetime
    summary: str
    appeared: tuple[str, ...] = ()
    gone: tuple[str, ...] = ()
    changed: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Episode:
    """A check that failed `times` times, for at most `longest`, and is OK at both ends of the period."""

    subject: str
    code: str
    worst: Severity
    times: int
    longest: timedelta
    ended_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Flap:
    """A check (`object` is None) or one of its objects that changed between OK and not OK `crossings` times."""

    subject: str
    code: str
    object: str | None
    crossings: int
    last_at: datetime


def sample_of(result: CheckResult, at: datetime) -> Sample:
    """Return the part of a result that is recorded. Muted findings are left out."""
    failing = {finding.object: finding.severity for finding in result.objects if finding.severity is not Severity.OK}
    return Sample(at, result.severity, dict(sorted(failing.items())[:MAX_OBJECTS]), result.summary)


def changes(series: Iterable[Series]) -> tuple[Change, ...]:
    """Return the checks whose severity or failing objects differ between first and last sample, the worst first."""
    results = [change for check in series if len(check.samples) > 1 and (change := _change(check)) is not None]
    return tuple(
        sorted(
            results, key=lambda change: (-change.after.rank, change.after is change.before, change.subject, change.code)
        )
    )


def is_news(change: Change) -> bool:
    """Whether a change deserves a notification. One failing object fewer at the same severity does not."""
    return change.before is not change.after or bool(change.appeared or change.changed)


def episodes(series: Iterable[Series]) -> tuple[Episode, ...]:
    """Return the checks that failed during the period and are OK at both ends.

    An episode lasts until the first run that was OK again.
    """
    results = []
    for check in series:
        known = _known(check.samples)
        if len(known) < 3 or _is_bad(known[0]) or _is_bad(known[-1]):
            continue
        spells = _failure_periods(known)
        if spells:
            results.append(
                Episode(
                    subject=check.subject,
                    code=check.code,
                    worst=max((sample.severity for sample in known), key=lambda severity: severity.rank),
                    times=len(spells),
                    longest=max(end - begin for begin, end in spells),
                    ended_at=spells[-1][1],
                )
            )
    return tuple(sorted(results, key=lambda episode: (-episode.worst.rank, episode.subject, episode.code)))


def flaps(series: Iterable[Series], at_least: int = FLAPS) -> tuple[Flap, ...]:
    """Return the checks and objects with at least this many transitions between OK and not OK, the most first.

    UNKNOWN samples are skipped. If a check flaps because of a single object, only the check is reported.
    """
    results = []
    for check in series:
        known = _known(check.samples)
        whole = _crossings([(sample.at, _is_bad(sample)) for sample in known])
        by_object = {
            name: _crossings([(sample.at, name in sample.objects) for sample in known])
            for name in sorted({name for sample in known for name in sample.objects})
        }
        flapping = {name: times for name, times in by_object.items() if len(times) >= at_least}
        if len(whole) >= at_least:
            results.append(_flap(check, None, whole))
        if len(whole) < at_least or len(flapping) > 1:
            results += [_flap(check, name, times) for name, times in flapping.items()]
    return tuple(
        sorted(results, key=lambda finding: (-finding.crossings, finding.subject, finding.code, finding.object or ""))
    )


def _flap(series: Series, name: str | None, times: Sequence[datetime]) -> Flap:
    return Flap(subject=series.subject, code=series.code, object=name, crossings=len(times), last_at=times[-1])


def _change(series: Series) -> Change | None:
    first, last = series.samples[0], series.samples[-1]
    # An UNKNOWN sample does not show which objects are new or gone.
    is_known = Severity.UNKNOWN not in (first.severity, last.severity)
    before, after = _comparable_objects(first.objects, last.objects) if is_known else ({}, {})
    appeared = tuple(sorted(after.keys() - before.keys()))
    gone = tuple(sorted(before.keys() - after.keys()))
    changed = tuple(sorted(name for name in before.keys() & after.keys() if before[name] is not after[name]))
    if first.severity is last.severity and not (appeared or gone or changed):
        return None
    since = last.at
    for sample in reversed(series.samples):
        if sample.severity is not last.severity:
            break
        since = sample.at
    return Change(
        subject=series.subject,
        code=series.code,
        before=first.severity,
        after=last.severity,
        since=since,
        summary=last.summary,
        appeared=appeared,
        gone=gone,
        changed=changed,
    )


def _comparable_objects(
    before: Mapping[str, Severity], after: Mapping[str, Severity]
) -> tuple[Mapping[str, Severity], Mapping[str, Severity]]:
    """If a sample was truncated to MAX_OBJECTS, compare only the names that it could have contained."""
    ends = [max(objects) for objects in (before, after) if len(objects) == MAX_OBJECTS]
    if not ends:
        return before, after
    last = min(ends)
    return {n: check for n, check in before.items() if n <= last}, {n: check for n, check in after.items() if n <= last}


def _known(samples: Iterable[Sample]) -> list[Sample]:
    return [check for check in samples if check.severity is not Severity.UNKNOWN]


def _is_bad(sample: Sample) -> bool:
    return sample.severity is not Severity.OK


def _crossings(states: Sequence[tuple[datetime, bool]]) -> list[datetime]:
    """Return the times of the transitions."""
    return [at for (_, before), (at, after) in pairwise(states) if before is not after]


def _failure_periods(known: Sequence[Sample]) -> list[tuple[datetime, datetime]]:
    """Return the start and the end of each finished run of failing samples."""
    spells = []
    begin: datetime | None = None
    for sample in known:
        if _is_bad(sample):
            begin = begin or sample.at
        elif begin:
            spells.append((begin, sample.at))
            begin = None
    return spells
