"""Names why lifecycle policies fail or wait."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.components.es.checks.allocation_causes import diagnose_replica_count
from bdops.components.es.client.snapshot_errors import diagnose_snapshot_error
from bdops.components.es.collect.lifecycle import ROLLOVER_STEP, WAIT_FOR_SNAPSHOT
from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.deciders import REMEDIES
from bdops.components.es.facts.movement import Movement
from bdops.components.es.state import EsState, Lifecycle, StuckIndex

_MAX_SIMULATED = 20
"""Allocation is simulated for this many waiting indices. Thousands usually wait for the same reason."""
_ALIAS = Advice("es.lifecycle.rollover_alias")
_STEP_ERRORS = {
    r"is the write index for data stream": Advice("es.lifecycle.write_index"),
    r"failed to copy alias|at least one alias action": Advice("es.lifecycle.copy_alias"),
    r"alias|rollover target": _ALIAS,
    r"does not match pattern": Advice("es.lifecycle.index_name"),
    r"maximum (?:normal |frozen )?(?:index )?shards open": Advice("es.lifecycle.shard_limit"),
    r"read-only|FORBIDDEN|flood-stage|disk usage exceeded": Advice("es.lifecycle.index_blocked"),
    r"policy \[.*\] does not exist": Advice("es.lifecycle.policy_deleted"),
    r"already exists": Advice("es.lifecycle.target_exists"),
    r"Action timed out": Advice("es.lifecycle.action_timeout"),
    r"repository|snapshot": Advice("es.lifecycle.snapshot_failed"),
    r"license|licence": Advice("es.lifecycle.license"),
    r"timed out|timeout|Data too large|circuit": Advice("es.lifecycle.overloaded"),
}
"""Advice by the error of a step. The first pattern that matches wins."""


def has_slm(lifecycle: Lifecycle) -> bool:
    """Return whether the snapshot policies are Elasticsearch's. OpenSearch reports no operation mode."""
    return lifecycle.snapshots is not None or lifecycle.indices is not None


def diagnose_lifecycle(state: EsState, lifecycle: Lifecycle) -> list[Advice]:
    if advice := _diagnose_schedules(lifecycle):
        return [advice]
    if errors := [stuck.error for stuck in lifecycle.stuck if stuck.error]:
        return list(_diagnose_errors(errors, is_ism=lifecycle.indices is None))
    return _diagnose_waiting(state, lifecycle.stuck) if lifecycle.stuck else []


def _diagnose_schedules(lifecycle: Lifecycle) -> Advice | None:
    schedules = lifecycle.schedules
    undeleted = any(schedule.undeleted for schedule in schedules)
    if undeleted and (orphan := next((s for s in schedules if "RepositoryMissing" in (s.error or "")), None)):
        return Advice("es.lifecycle.repository_missing", policy=orphan.name)
    for schedule in schedules:
        if advice := diagnose_snapshot_error(f"{schedule.error or ''} {schedule.undeleted or ''}"):
            return advice
    if not has_slm(lifecycle):
        return Advice("es.lifecycle.snapshot_management") if undeleted or any(s.error for s in schedules) else None
    return Advice("es.lifecycle.retention_stalled") if undeleted and not any(s.failures for s in schedules) else None


def _diagnose_errors(errors: Iterable[str], *, is_ism: bool) -> Iterator[Advice]:
    """Yield the advice for the most common error, and then how to retry."""
    patterns = Counter(next((pattern for pattern in _STEP_ERRORS if re.search(pattern, error)), "") for error in errors)
    if advice := _STEP_ERRORS.get(patterns.most_common(1)[0][0]):
        yield Advice("es.lifecycle.rollover_alias_ism") if advice is _ALIAS and is_ism else advice
    yield Advice("es.lifecycle.retry_ism") if is_ism else Advice("es.lifecycle.retry")


def _diagnose_waiting(state: EsState, stuck: Sequence[StuckIndex]) -> list[Advice]:
    """Explain indices that wait without an error."""
    if index := next((s.index for s in stuck if s.step == ROLLOVER_STEP), None):
        return [Advice("es.lifecycle.rollover_overdue", index=index)]
    if any(s.action == "rollover" for s in stuck):
        return [Advice("es.lifecycle.ism_not_running")]
    moving = {s.index for s in stuck if s.action in ("migrate", "allocate")}
    if too_many := list(diagnose_replica_count(state, Allocation(state), moving)):
        return too_many
    if index := next((s.index for s in stuck if "shrunk index to be created" in s.waits_for), None):
        return [Advice("es.lifecycle.shrunk_index_missing", index=index)]
    if any(s.action == WAIT_FOR_SNAPSHOT for s in stuck):
        return [Advice("es.lifecycle.waiting_for_snapshot")]
    return list(_diagnose_allocation(state, stuck)) or [_diagnose_step(stuck)]


def _diagnose_allocation(state: EsState, stuck: Sequence[StuckIndex]) -> Iterator[Advice]:
    """Name the decider that keeps copies off the nodes that a policy has chosen."""
    waiting = [s for s in stuck if s.action in ("shrink", "allocate", "migrate")][:_MAX_SIMULATED]
    if not waiting or state.shards is None or state.members is None or state.indices is None:
        return
    movement = Movement(state)
    for entry in waiting:
        if refusal := movement.kept_out(entry.index):
            yield Advice("es.lifecycle.allocation_blocked", index=entry.index, decider=refusal.decider)
            # A shrink waits for whichever node the filter names, and fails without one (`CheckShrinkReadyStep`).
            if entry.action == "shrink" and refusal.decider in ("filter", "same_shard", "data_tier"):
                yield Advice("es.lifecycle.other_shrink_node")
            elif refusal.decider in REMEDIES:
                yield REMEDIES[refusal.decider]
            return


def _diagnose_step(stuck: Sequence[StuckIndex]) -> Advice:
    for entry in stuck:
        if re.search("allocat|migrat|shrink|tier|colou?r|green", f"{entry.action}/{entry.step}"):
            return Advice("es.lifecycle.waiting_for_allocation", index=entry.index)
    if index := next((s.index for s in stuck if s.step in ("forcemerge", "segment-count")), None):
        return Advice("es.lifecycle.waiting_for_merge", index=index)
    return Advice("es.lifecycle.waiting", index=stuck[0].index)
