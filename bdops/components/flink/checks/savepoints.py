"""Checks of each declared job's savepoints, using the rules that all snapshots share."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.flink.state import (
    FlinkState,
)
from bdops.core.units import format_list, plural
from bdops.snapshots.checks import AGE, RESTORE_TEST_AGE
from bdops.snapshots.status import SnapshotStatus, age_verdict, failure_verdict, restore_test_verdict


def _combine(state: FlinkState, evaluate: Callable[[SnapshotStatus], list[Verdict]], advice: Advice) -> Verdict:
    """Combine the verdicts of all jobs into one, with the job as the object of each finding."""
    by_job = {
        job: evaluate(replace(status, folder=status.folder and job)) for job, status in (state.savepoints or {}).items()
    }
    if not by_job:
        return Verdict("the inventory asks for no savepoints (`snapshot_dir` and `jobs`)")
    main = {job: verdicts[0] for job, verdicts in by_job.items()}
    alerts = [finding for verdicts in by_job.values() for verdict in verdicts for finding in verdict.findings]
    unknown = [Finding(job, Severity.UNKNOWN, verdict.summary) for job, verdict in main.items() if verdict.severity]
    findings = (*alerts, *unknown)
    metrics = tuple(metric for verdict in main.values() for metric in verdict.metrics)
    advice = advice if alerts else Advice("flink.savepoint.unreadable")
    return Verdict(_summary(main, findings), findings, metrics, advice=[advice])


def _summary(verdicts: Mapping[str, Verdict], findings: Sequence[Finding]) -> str:
    if len(verdicts) == 1:
        ((job, verdict),) = verdicts.items()
        return f"{job}: {findings[0].detail if findings else verdict.summary}"
    if findings:
        return f"not up to date: {format_list(dict.fromkeys(finding.object for finding in findings), 4)}"
    return f"{plural(len(verdicts), 'job')} up to date"


def check_age(state: FlinkState, limits: Limits) -> Verdict:
    def evaluate(status: SnapshotStatus) -> list[Verdict]:
        return [
            age_verdict(status, state.taken_at, limits, metric=f"backup_age {status.folder}"),
            failure_verdict(status),
        ]

    return _combine(state, evaluate, Advice("flink.savepoint.too_old"))


def check_restore_test_age(state: FlinkState, limits: Limits) -> Verdict:
    advice = Advice("flink.savepoint.not_tested")
    return _combine(state, lambda status: [restore_test_verdict(status, state.taken_at, limits)], advice)


CHECKS = (
    Check("FLINK_SAVEPOINT_AGE", check_age, needs=("savepoints",), thresholds=(AGE,)),
    Check("FLINK_SAVEPOINT_PROVED_AGE", check_restore_test_age, needs=("savepoints",), thresholds=(RESTORE_TEST_AGE,)),
)
