"""Compares a run of checks with the history: changes, resolved episodes, flapping and trends."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime

from bdops.checks.model import Severity
from bdops.diagnosis.changes import Change, Episode, Flap, Series, changes, episodes, flaps, sample_of
from bdops.diagnosis.survey import Survey
from bdops.diagnosis.trends import Forecast, Recorded, forecasts


@dataclass(frozen=True, slots=True, kw_only=True)
class HistorySummary:
    """`since` is the requested time, and `first_at` the run that is compared with, if there is one."""

    since: datetime
    first_at: datetime | None
    runs: int
    changes: tuple[Change, ...]
    came_and_went: tuple[Episode, ...]
    flaps: tuple[Flap, ...]
    trends: tuple[Forecast, ...]


def first_occurrences(series: Iterable[Series], survey: Survey) -> tuple[Change, ...]:
    """Return the failing checks that were never recorded, as in a new cluster."""
    at = survey.taken_at
    known = {(check.subject, check.code) for check in series if any(sample.at < at for sample in check.samples)}
    return tuple(
        Change(
            subject=result.subject,
            code=result.code,
            before=Severity.OK,
            after=result.severity,
            since=at,
            summary=result.summary,
            appeared=tuple(sorted(sample_of(result, at).objects)),
        )
        for result in survey.results
        if result.severity is not Severity.OK and (result.subject, result.code) not in known
    )


def summarize_history(
    series: Iterable[Series], recorded: Iterable[Recorded], survey: Survey, since: datetime
) -> HistorySummary:
    """Compare a run with the earlier samples. `recorded` can reach further back than the samples."""
    at = survey.taken_at
    results = {(result.subject, result.code): result for result in survey.results}
    now = {
        (result.subject, result.code, metric.name): metric.value
        for result in survey.results
        for metric in result.metrics
    }
    whole = []
    moments: set[datetime] = set()
    for check in series:
        before = tuple(sample for sample in check.samples if sample.at < at)
        if before and (check.subject, check.code) in results:
            moments.update(sample.at for sample in before)
            whole.append(replace(check, samples=(*before, sample_of(results[check.subject, check.code], at))))
    points = [
        replace(
            metric, points=(*(point for point in metric.points if point[0] < at.timestamp()), (at.timestamp(), value))
        )
        for metric in recorded
        if (value := now.get((metric.subject, metric.code, metric.name))) is not None
    ]
    return HistorySummary(
        since=since,
        first_at=min(moments, default=None),
        runs=len(moments),
        changes=changes(whole),
        came_and_went=episodes(whole),
        flaps=flaps(whole),
        trends=forecasts(points, survey.results),
    )
