"""ES_RECOVERY_STALLED: recoveries that make no progress, and relocations that keep failing."""

from __future__ import annotations

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.es.checks.common import instances
from bdops.components.es.facts.allocation import MAX_RETRIES
from bdops.components.es.facts.deciders import REMEDIES
from bdops.components.es.state import EsState, Recovery, Shard
from bdops.core.units import format_duration, format_list, format_size, plural


def failing_moves(state: EsState) -> list[Shard]:
    """Return the copies whose relocation is at its third attempt or was abandoned. One failure may be a restart."""
    return [s for s in state.shards or () if (s.failed_moves or 0) >= (2 if s.relocating_to else MAX_RETRIES)]


def check_recoveries(state: EsState, limits: Limits) -> Verdict | None:
    stalled = [recovery for recovery in state.recoveries or () if recovery.still_s is not None]
    # A failed relocation restarts at once, so it never looks stalled.
    failing = failing_moves(state)
    if not stalled and not failing:
        return _without_findings(state)
    stalls = [_stalled_finding(state, recovery) for recovery in stalled]
    failures = [_failing_finding(state, shard) for shard in failing]
    problems = {"stalled recoveries": stalls, "relocations that keep failing": failures}
    summary = "; ".join(
        f"{name}: {format_list((f.object for f in group), 3)}" for name, group in problems.items() if group
    )
    advice = [Advice("es.recovery.stalled", index=r.index, shard=r.shard, node=r.node) for r in stalled[:1]]
    return Verdict(summary, (*stalls, *failures), advice=[*advice, REMEDIES["max_retry"] if failing else None])


def _without_findings(state: EsState) -> Verdict | None:
    if state.recoveries:
        longest = format_duration(max(recovery.running_s for recovery in state.recoveries))
        return Verdict(f"{plural(len(state.recoveries), 'recovery', 'recoveries')} running, for up to {longest}")
    error = state.unread.get("recoveries") if state.recoveries is None else None
    if error and any(shard.state in ("INITIALIZING", "RELOCATING") for shard in state.shards or ()):
        return Verdict(
            f"recovery progress unknown: {error}", severity=Severity.UNKNOWN, advice=[Advice("es.recovery.unknown")]
        )
    return None


def _stalled_finding(state: EsState, recovery: Recovery) -> Finding:
    detail = (
        f"running for {format_duration(recovery.running_s)}, no progress in {format_duration(recovery.still_s or 0)}: "
        f"{format_size(recovery.copied_bytes)} of {format_size(recovery.total_bytes)}, stage {recovery.stage}"
    )
    name = f"{recovery.index}[{recovery.shard}] to {recovery.node}"
    return Finding(name, Severity.WARNING, detail, instances(state, (recovery.node,)))


def _failing_finding(state: EsState, shard: Shard) -> Finding:
    outcome = f"retrying to {shard.relocating_to}" if shard.relocating_to else "no further retries"
    detail = f"{shard.failed_moves} relocations from {shard.node} failed; {outcome}"
    return Finding(shard.name, Severity.WARNING, detail, instances(state, (shard.relocating_to or shard.node,)))


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_RECOVERY_STALLED", check_recoveries, uses=("recoveries", "shards", "members")),
)
