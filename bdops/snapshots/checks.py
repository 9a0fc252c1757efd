"""Evaluates the age of the newest snapshot and of the last restore test, for every component."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bdops.checks.model import Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.core.units import format_duration

HOUR_S = 3600.0
DAY_S = 86400.0
AGE = Threshold("age", "s", 26 * HOUR_S, 52 * HOUR_S)
"""The limits for the newest good snapshot. They match the default of `snapshot_max_age_h`."""
RESTORE_TEST_AGE = Threshold("proved_age", "s", None, None)
"""There is no limit by default. The inventory's `backup_proved_max_age_d` sets one."""


def age_limit(limits: Limits, max_age_h: float) -> Threshold:
    """Return the check's own limits if they were overridden, and otherwise `max_age_h` and twice that."""
    threshold = limits[AGE.name]
    if (threshold.warning, threshold.critical) != (AGE.warning, AGE.critical):
        return threshold
    return replace(threshold, warning=max_age_h * HOUR_S, critical=2 * max_age_h * HOUR_S)


def evaluate_snapshot_age(
    where: str, newest: str | None, newest_at: datetime | None, taken_at: datetime, threshold: Threshold, metric: str
) -> tuple[Finding, tuple[Metric, ...]]:
    """Evaluate the newest good snapshot of one destination. The finding may be OK."""
    if newest_at is None:
        return Finding(where, Severity.CRITICAL, "there is no good snapshot"), ()
    age_s = max(0.0, (taken_at - newest_at).total_seconds())
    text = f"the newest good snapshot, {newest}, is {format_duration(age_s)} old"
    return Finding(where, threshold.severity(age_s), text), (threshold.metric(round(age_s), metric),)


def evaluate_restore_test_age(
    where: str, proved_at: datetime | None, taken_at: datetime, limits: Limits, max_age_d: float | None
) -> Verdict:
    """Warn after `max_age_d` days, and be critical after twice as many. Without a limit, only report the age."""
    threshold = limits[RESTORE_TEST_AGE.name]
    if threshold.warning is None and threshold.critical is None and max_age_d is not None:
        threshold = replace(threshold, warning=max_age_d * DAY_S, critical=2 * max_age_d * DAY_S)
    is_required = threshold.warning is not None or threshold.critical is not None
    if proved_at is None:
        text = "no snapshot has passed a restore test"
        if is_required:
            return Verdict(text, (Finding(where, Severity.WARNING, text),))
        return Verdict(f"{text}, and none is required")
    age_s = max(0.0, (taken_at - proved_at).total_seconds())
    severity = threshold.severity(age_s)
    text = f"the last successful restore test is {format_duration(age_s)} old"
    findings = () if severity is Severity.OK else (Finding(where, severity, text),)
    return Verdict(text, findings, (threshold.metric(round(age_s), f"backup_proved_age {where}"),))
