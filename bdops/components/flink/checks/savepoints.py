"""Checks of the savepoints of each declared job, by the rules that all snapshots have."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.flink.state import FlinkState
from bdops.core.units import format_list, plural
from bdops.snapshots.checks import AGE, RESTORE_TEST_AGE
from bdops.snapshots.status import SnapshotStatus, age_verdict, failure_verdict, restore_test_verdict

NONE_ASKED = "the inventory asks for no savepoints (`snapshot_dir` and `jobs`)"


def _of_each(state: FlinkState, judge: Callable[[SnapshotStatus], list[Verdict]]) -> Verdict:
    """The verdicts on each job as one, with the job as the object."""
    verdicts = {
        job: judge(replace(standing, folder=standing.folder and job))
        for job, standing in (state.savepoints or {}).items()
    }
    if not verdicts:
        return Verdict(NONE_ASKED)
    findings = [finding for its in verdicts.values() for verdict in its for finding in verdict.findings]
    findings += [Finding(job, Severity.UNKNOWN, its[0].summary) for job, its in verdicts.items() if its[0].severity]
    metrics = [metric for its in verdicts.values() for metric in its[0].metrics]
    if len(verdicts) == 1:
        ((job, its),) = verdicts.items()
        summary = f"{job}: {findings[0].detail if findings else its[0].summary}"
    else:
        wrong = format_list(dict.fromkeys(finding.object for finding in findings), 4)
        summary = f"not as asked for: {wrong}" if findings else f"{plural(len(verdicts), 'job')} as asked for"
    return Verdict(summary, tuple(findings), tuple(metrics))


def judge_age(state: FlinkState, limits: Limits) -> Verdict:
    return _of_each(
        state, lambda s: [age_verdict(s, state.taken_at, limits, metric=f"backup_age {s.folder}"), failure_verdict(s)]
    )


def judge_proved(state: FlinkState, limits: Limits) -> Verdict:
    return _of_each(state, lambda s: [restore_test_verdict(s, state.taken_at, limits)])


CHECKS = (
    Check("FLINK_SAVEPOINT_AGE", judge_age, needs=("savepoints",), thresholds=(AGE,)),
    Check("FLINK_SAVEPOINT_PROVED_AGE", judge_proved, needs=("savepoints",), thresholds=(RESTORE_TEST_AGE,)),
)
