"""Forecasts when a recorded metric will pass its limit.

The slope is Theil and Sen's: the median of the slopes between all pairs of points, which up to 29 % of wild points
do not move (P. K. Sen, Estimates of the regression coefficient based on Kendall's tau, JASA 63, 1968).
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from itertools import combinations, pairwise
from statistics import median

from bdops.checks.model import CheckResult, Metric, Severity

Point = tuple[float, float]
"""A time in seconds and a value."""

MIN_POINTS = 6
MIN_SPAN_S = 3600.0
MAX_POINTS = 60
"""Longer series are thinned, because the number of pairs is quadratic and a fleet has thousands of metrics."""
STEADY = 0.75
"""The share of all pairs that must agree with the slope's direction. A sawtooth has no trend."""
REACH = 10.0
"""The forecast horizon, as a multiple of the observed period."""
FULL_PERCENT = 100.0
DAY_S = 86400.0


@dataclass(frozen=True, slots=True)
class Recorded:
    """The recorded values of one metric of one check of one subject, the oldest first."""

    subject: str
    code: str
    name: str
    unit: str
    points: tuple[Point, ...]


@dataclass(frozen=True, slots=True)
class Reach:
    """A limit (warning, critical or full), and the time until it is passed."""

    name: str
    limit: float
    after: timedelta


@dataclass(frozen=True, slots=True, kw_only=True)
class Forecast:
    """A metric that approaches its limits, the nearest first. `level` is the trend's present value."""

    subject: str
    code: str
    name: str
    unit: str
    level: float
    per_day: float
    reaches: tuple[Reach, ...]


def forecasts(recorded: Iterable[Recorded], results: Iterable[CheckResult]) -> tuple[Forecast, ...]:
    """Return the metrics that will pass a limit, the soonest first. `results` supply the present limits."""
    now = {
        (result.subject, result.code, metric.name): (result, metric) for result in results for metric in result.metrics
    }
    trends = []
    for series in recorded:
        result, metric = now.get((series.subject, series.code, series.name), (None, None))
        if result is None or metric is None:
            continue
        if (trend := forecast(series, _limits_ahead(metric, result.severity))) is not None:
            trends.append(trend)
    return tuple(sorted(trends, key=lambda f: (f.reaches[0].after, f.subject, f.code, f.name)))


def forecast(series: Recorded, limits: Iterable[tuple[str, float]]) -> Forecast | None:
    """Return when the metric passes the named limits, or None if it has no steady trend toward them."""
    points = thinned(series.points)
    if len(points) < MIN_POINTS or points[-1][0] - points[0][0] < MIN_SPAN_S:
        return None
    slopes = slopes_of(points)
    slope = median(slopes)
    if slope == 0 or sum(s * slope > 0 for s in slopes) < STEADY * len(slopes):
        return None
    end_s = series.points[-1][0]
    level = median(v - slope * (t - end_s) for t, v in points)
    reaches = []
    for name, limit in limits:
        after_s = max(0.0, (limit - level) / slope)
        # Skip a limit that the metric is moving away from.
        if (limit - series.points[-1][1]) * slope > 0 and after_s <= REACH * (end_s - points[0][0]):
            reaches.append(Reach(name, limit, timedelta(seconds=after_s)))
    if not reaches:
        return None
    return Forecast(
        subject=series.subject,
        code=series.code,
        name=series.name,
        unit=series.unit,
        level=level,
        per_day=slope * DAY_S,
        reaches=tuple(sorted(reaches, key=lambda r: r.after)),
    )


def thinned(points: Sequence[Point]) -> list[Point]:
    """Reduce a series to at most MAX_POINTS, by taking the medians of equal parts."""
    if len(points) <= MAX_POINTS:
        return list(points)
    edges = [i * len(points) // MAX_POINTS for i in range(MAX_POINTS + 1)]
    stretches = [points[a:b] for a, b in pairwise(edges)]
    return [(median(t for t, _ in s), median(v for _, v in s)) for s in stretches]


def slopes_of(points: Sequence[Point]) -> list[float]:
    """Return the slope of every pair of points, per second."""
    return [(v2 - v1) / (t2 - t1) for (t1, v1), (t2, v2) in combinations(points, 2) if t2 != t1]


def _limits_ahead(metric: Metric, severity: Severity) -> list[tuple[str, float]]:
    """Return the limits that the metric has not passed yet. A usage percentage also has 100%.

    The order of the two limits shows which side is bad. With only one limit, the check must be OK to decide that.
    """
    limits = [(name, x) for name, x in (("warning", metric.warning), ("critical", metric.critical)) if x is not None]
    if not limits:
        return []
    if metric.warning is not None and metric.critical is not None and metric.warning != metric.critical:
        above = metric.critical > metric.warning
    elif severity is Severity.OK:
        above = metric.value < limits[0][1]
    else:
        return []
    if above and metric.unit == "%" and "use" in metric.name:
        limits.append(("full", FULL_PERCENT))
    return [(name, x) for name, x in limits if (x > metric.value) == above and x != metric.value]
