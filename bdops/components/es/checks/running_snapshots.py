"""ES_SNAPSHOT_RUNNING: snapshots and snapshot deletions that take too long."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.es.checks.backups import RUNNING
from bdops.components.es.checks.common import instances
from bdops.components.es.facts.nodes import is_before_7
from bdops.components.es.state import EsState
from bdops.core.units import format_duration, format_list, plural

_LARGE_DELETION = 1000

Pending = Mapping[str, tuple[str, ...]] | None
"""The shards that each node still has to write for a snapshot. None means unknown."""


def check_running(state: EsState, limits: Limits) -> Verdict:
    assert state.repositories is not None
    threshold = limits["running"]
    pending = {(r.repository, r.name): r.writing for r in state.running_snapshots or ()}
    durations = _running_times(state)
    # An unreadable repository lists no snapshots, but the cluster state does.
    unreadable = {repository.name for repository in state.repositories if repository.error}
    count = len(durations.keys() | {key for key in pending if key[0] in unreadable})
    metrics = (threshold.metric(round(max(durations.values(), default=0.0))), Metric("running_snapshots", count))
    slow = [key for key, seconds in durations.items() if threshold.severity(seconds) is not Severity.OK]
    deletions = list(_evaluate_deletions(state, threshold))
    slow_deletions = [finding for finding in deletions if finding.severity is not Severity.OK]
    findings = (
        *(_finding(state, "/".join(key), durations[key], pending.get(key), threshold) for key in slow),
        *slow_deletions,
    )
    if not findings:
        return Verdict(
            "; ".join([f"{plural(count, 'snapshot')} running", *(f"{f.object} {f.detail}" for f in deletions)]),
            metrics=metrics,
        )
    # Snapshots wait for deletions.
    advice = [_diagnose_deletion(state)] if slow_deletions else _diagnose(state, [pending.get(key) for key in slow])
    return Verdict("; ".join(f"{f.object} {f.detail}" for f in findings), findings, metrics, advice=advice)


def _running_times(state: EsState) -> dict[tuple[str, str], float]:
    return {
        (repository.name, snapshot.name): max(0.0, (state.taken_at - snapshot.started_at).total_seconds())
        for repository in state.repositories or ()
        for snapshot in repository.snapshots
        if snapshot.state in RUNNING
    }


def _finding(state: EsState, name: str, seconds: float, pending: Pending, threshold: Threshold) -> Finding:
    detail = f"has been running for {format_duration(seconds)}"
    if pending:
        detail = (
            f"{detail}; waiting for "
            f"{', '.join(f'{format_list(shards, 2)} on {node}' for node, shards in pending.items())}"
        )
    return Finding(name, threshold.severity(seconds), detail, instances(state, pending or ()))


def _evaluate_deletions(state: EsState, threshold: Threshold) -> Iterator[Finding]:
    for deletion in state.snapshot_deletions or ():
        seconds = max(0.0, (state.taken_at - deletion.started_at).total_seconds())
        detail = f"has been deleting {format_list(deletion.snapshots, 2)} for {format_duration(seconds)}"
        yield Finding(deletion.repository, threshold.severity(seconds), detail)


def _diagnose_deletion(state: EsState) -> Advice:
    if any(len(deletion.snapshots) > _LARGE_DELETION for deletion in state.snapshot_deletions or ()):
        return Advice("es.snapshot.large_deletion")
    return Advice("es.snapshot.deletion_stuck")


def _diagnose(state: EsState, pending: Sequence[Pending]) -> list[Advice]:
    awaited = {shard for by_node in pending if by_node for shards in by_node.values() for shard in shards}
    moving = {
        f"{s.index}[{s.shard}]" for s in state.shards or () if s.primary and s.state in ("RELOCATING", "INITIALIZING")
    }
    if awaited & moving:
        return [Advice("es.snapshot.waiting_for_relocation")]
    if not awaited and {} not in pending:
        return []
    advice = Advice("es.snapshot.stuck") if awaited else Advice("es.snapshot.not_finalized")
    return [advice, Advice("es.snapshot.full_restart")] if is_before_7(state) else [advice]


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_SNAPSHOT_RUNNING",
        check_running,
        needs=("repositories",),
        uses=("running_snapshots", "snapshot_deletions", "master", "shards"),
        thresholds=(Threshold("running", "s", 4 * 3600, 12 * 3600),),
    ),
)
