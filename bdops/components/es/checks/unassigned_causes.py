"""Names the causes of unassigned shard copies, the most urgent first."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import timedelta

from bdops.checks.advice import Advice, Hint
from bdops.components.es.checks.allocation_causes import diagnose_allocation_rules
from bdops.components.es.checks.common import advise_missing_nodes
from bdops.components.es.checks.heap import short_of_heap
from bdops.components.es.checks.shard_failures import (
    diagnose_shard_failure,
    failure_details,
    is_restore_failure,
    match_shard_failure,
)
from bdops.components.es.facts.allocation import MAX_RETRIES
from bdops.components.es.facts.nodes import missing_nodes
from bdops.components.es.state import EsState, Explanation, Shard

NODE_LEFT_REASONS = ("NODE_LEFT", "NODE_RESTARTING")
_TEMPORARY_DECISIONS = ("throttled", "awaiting_info")
_LONG_WAIT = timedelta(hours=1)
_RECOVERY_LIMITS = tuple(
    f"cluster.routing.allocation.node_{kind}_recoveries"
    for kind in ("concurrent", "concurrent_incoming", "concurrent_outgoing", "initial_primaries")
)
_DISPOSABLE_INDEX = (
    r"\.(?:kibana_security_session|security-tokens|async-search|monitoring-|watcher-history|opendistro-job-scheduler-lock"
    r"|opendistro-ism-managed-index-history|ds-\.(?:monitoring|logs-deprecation|logs-elasticsearch\.deprecation)|ds-ilm-history"
    r"|ds-\.slm-history)"
)
"""System indices of sessions, locks and history."""
_CORRUPTION = (
    r"Corrupt|has corrupted content|read past EOF|TruncatedTranslog|translog has a lower generation"
    r"|NoSuchFile\S*/translog-\d+\.(?:ckp|tlog)"
)


def diagnose_unassigned(state: EsState, shards: Sequence[Shard]) -> list[Advice | Hint]:
    keys = {(shard.index, shard.shard, shard.primary) for shard in shards}
    explanations = [e for e in state.explanations or () if (e.index, e.shard, e.primary) in keys]
    failed_restores = _failed_restores(state, shards, explanations)
    others = [shard for shard in shards if shard not in failed_restores]
    data_causes = [
        *_diagnose_no_valid_copy(state, explanations),
        *_diagnose_node_left(state, shards),
        *_diagnose_dangling(shards),
        *_diagnose_restores(state, failed_restores),
        *_diagnose_failures(others, explanations),
    ]
    causes = [*data_causes, *diagnose_allocation_rules(state, shards, explanations), *_diagnose_delay(state, shards)]
    if not causes:
        return [_diagnose_throttling(state, shards, explanations)] if _are_throttled(explanations) else []
    if _are_throttled([e for e in explanations if e.primary]):
        causes.insert(0, _diagnose_stalled_queue(state, shards) or Advice("es.unassigned.primaries_throttled"))
    # Only a whole index can be restored, and several of these causes end in that suggestion.
    if data_causes and (writable := _partly_writable(state, others)):
        causes.append(Advice("es.unassigned.restore_rolls_back", indices=writable))
    return causes


def _indices(items: Iterable[Shard | Explanation]) -> list[str]:
    return list(dict.fromkeys(item.index for item in items))


def _refused_indices(explanations: Iterable[Explanation], decider: str) -> set[str]:
    return {e.index for e in explanations if any(decision.decider == decider for decision in e.decisions)}


def _partly_writable(state: EsState, shards: Iterable[Shard]) -> list[str]:
    """Return the indices that lack a primary but have others, which accept writes that no snapshot holds."""
    writable = {shard.index for shard in state.shards or () if shard.primary and shard.is_active}
    return sorted(writable & {shard.index for shard in shards if shard.primary})


def _diagnose_no_valid_copy(state: EsState, explanations: Iterable[Explanation]) -> Iterator[Advice]:
    lost = [e for e in explanations if e.primary and e.can_allocate == "no_valid_shard_copy"]
    if not lost:
        return
    if all(re.match(_DISPOSABLE_INDEX, e.index) for e in lost):
        yield Advice("es.unassigned.disposable_index", indices=_indices(lost))
    elif missing := missing_nodes(state):
        yield Advice("es.unassigned.valid_copy_away", nodes=missing)
    elif any("stale" in decision.explanation for e in lost for decision in e.decisions):
        yield Advice("es.unassigned.only_stale_copy", indices=_indices(lost))
    else:
        yield Advice("es.unassigned.no_valid_copy", indices=_indices(lost))


def _diagnose_node_left(state: EsState, shards: Iterable[Shard]) -> Iterator[Advice]:
    left = [shard for shard in shards if shard.unassigned and shard.unassigned.reason in NODE_LEFT_REASONS]
    if not left or not missing_nodes(state):
        return
    if any(shard.primary for shard in left):
        yield Advice("es.unassigned.primaries_away", nodes=missing_nodes(state))
        return
    yield from advise_missing_nodes(state)
    if any(shard.unassigned and shard.unassigned.delayed for shard in left):
        yield Advice("es.unassigned.delayed")


def _diagnose_dangling(shards: Iterable[Shard]) -> Iterator[Advice]:
    imported = [s for s in shards if s.primary and s.unassigned and s.unassigned.reason == "DANGLING_INDEX_IMPORTED"]
    if imported:
        yield Advice("es.unassigned.dangling_index", indices=_indices(imported))


def _diagnose_delay(state: EsState, shards: Iterable[Shard]) -> Iterator[Advice]:
    """Find copies that still wait for a node although it is back, and may have been given other shards."""
    delayed = [shard for shard in shards if shard.unassigned and shard.unassigned.delayed]
    if _waiting_time(state, delayed) > timedelta(minutes=5) and state.members and not missing_nodes(state):
        yield Advice("es.unassigned.needless_delay")


def _failed_restores(state: EsState, shards: Iterable[Shard], explanations: Iterable[Explanation]) -> list[Shard]:
    """Return the copies whose restore is never retried. A searchable snapshot can be retried."""
    refused = _refused_indices(explanations, "restore_in_progress")
    mounted = {index.name for index in state.indices or () if index.mounted_from}
    return [s for s in shards if s.index in refused or (s.index not in mounted and _is_restore_abandoned(s))]


def _is_restore_abandoned(shard: Shard) -> bool:
    return is_restore_failure(shard) and (_failed_attempts(shard) >= MAX_RETRIES or "Corrupt" in failure_details(shard))


def _failed_attempts(shard: Shard) -> int:
    return shard.unassigned.failed_attempts if shard.unassigned else 0


def _diagnose_restores(state: EsState, shards: Sequence[Shard]) -> Iterator[Advice]:
    if not shards:
        return
    if cause := match_shard_failure(shards):
        yield cause
    if writable := _partly_writable(state, shards):
        yield Advice("es.unassigned.restore_failed_in_part", indices=writable)
    else:
        yield Advice("es.unassigned.restore_failed", indices=_indices(shards))


def _is_corrupt_primary(shard: Shard) -> bool:
    """Return whether a retry is useless. A corrupt replica is simply rebuilt from its primary."""
    return (
        shard.primary and not is_restore_failure(shard) and re.search(_CORRUPTION, failure_details(shard)) is not None
    )


def _diagnose_failures(shards: Sequence[Shard], explanations: Iterable[Explanation]) -> Iterator[Advice | Hint]:
    if corrupt := [shard for shard in shards if _is_corrupt_primary(shard)]:
        yield Advice("es.unassigned.corrupt_primary", indices=_indices(corrupt))
    failed = [shard for shard in shards if _failed_attempts(shard) and not _is_corrupt_primary(shard)]
    # An index may allow fewer attempts than the default: the target of a shrink allows one.
    exhausted_indices = _refused_indices(explanations, "max_retry")
    exhausted = [s for s in failed if s.index in exhausted_indices or _failed_attempts(s) >= MAX_RETRIES]
    if cause := diagnose_shard_failure(exhausted or failed):
        yield cause
    if exhausted:
        yield Advice("es.unassigned.retries_exhausted", indices=_indices(exhausted))


def _are_throttled(explanations: Sequence[Explanation]) -> bool:
    return bool(explanations) and all(e.can_allocate in _TEMPORARY_DECISIONS for e in explanations)


def _waiting_time(state: EsState, shards: Iterable[Shard]) -> timedelta:
    times = (shard.unassigned.since for shard in shards if shard.unassigned and shard.unassigned.since)
    return state.taken_at - min(times, default=state.taken_at)


def _diagnose_throttling(state: EsState, shards: Sequence[Shard], explanations: Sequence[Explanation]) -> Advice:
    return (
        _diagnose_stalled_queue(state, shards)
        or _diagnose_slow_replicas(state, shards)
        or _diagnose_competing_moves(state, explanations)
        or Advice("es.unassigned.throttled")
    )


def _diagnose_stalled_queue(state: EsState, shards: Sequence[Shard]) -> Advice | None:
    """Explain copies that wait for their turn while no other recovery finishes."""
    if _waiting_time(state, shards) <= timedelta(minutes=10):
        return None
    if nodes := short_of_heap(state):
        return Advice("es.unassigned.heap_full", nodes=nodes)
    if any(shard.state in ("INITIALIZING", "RELOCATING") for shard in state.shards or ()):
        return _diagnose_slow_primaries(state, shards)
    if disabled := [name for name in _RECOVERY_LIMITS if state.settings and state.settings.value(name) == "0"]:
        return Advice("es.unassigned.recoveries_disabled", setting=disabled[0])
    return Advice("es.unassigned.queue_idle")


def _diagnose_slow_primaries(state: EsState, shards: Sequence[Shard]) -> Advice | None:
    waited = _waiting_time(state, (shard for shard in shards if shard.primary))
    ahead = [shard for shard in state.shards or () if shard.primary and shard.state == "INITIALIZING"]
    if not ahead or waited < _LONG_WAIT:
        return None
    return Advice("es.unassigned.behind_primaries", duration=waited.total_seconds(), indices=_indices(ahead))


def _diagnose_slow_replicas(state: EsState, shards: Sequence[Shard]) -> Advice | None:
    waited = _waiting_time(state, shards)
    ahead = any(not shard.primary and shard.state == "INITIALIZING" for shard in state.shards or ())
    if not ahead or waited < _LONG_WAIT or any(shard.primary for shard in shards):
        return None
    return Advice("es.unassigned.behind_replicas", duration=waited.total_seconds())


def _diagnose_competing_moves(state: EsState, explanations: Sequence[Explanation]) -> Advice | None:
    """Find relocations that occupy the recovery slots of the replicas' target nodes, or of their primaries' nodes."""
    replicas = [e for e in explanations if not e.primary]
    targets = {d.node for e in replicas for d in e.decisions if d.decision == "THROTTLE"}
    primaries = {(s.index, s.shard): s.node for s in state.shards or () if s.primary}
    sources = {primaries.get((e.index, e.shard)) for e in replicas} - {None}
    moving = (shard for shard in state.shards or () if shard.relocating_to)
    # A relocating replica is also copied from its primary.
    count = sum(s.relocating_to in targets or primaries.get((s.index, s.shard)) in sources for s in moving)
    return Advice("es.unassigned.behind_relocations", count=count) if count and targets else None
