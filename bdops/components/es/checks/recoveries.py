"""Do the copies get on that are on their way? The cluster is green while a move hangs."""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.es.checks.common import instances
from bdops.components.es.facts.allocation import MAX_RETRIES
from bdops.components.es.facts.suggestions import cancel_command
from bdops.components.es.state import EsState, Shard
from bdops.core.units import format_duration, format_list, format_size, plural

AFTER_FAILED_MOVES = (
    "the log of the node that was to get it has the cause, below `failed recovery`: `bdops es log`. Mend that, then "
    "`bdops es reroute retry-failed`"
)


def failing_moves(state: EsState) -> list[Shard]:
    """Copies whose move is tried a third time or more, or was given up. One failure may be a restart, or a cancel."""
    return [s for s in state.shards or () if (s.failed_moves or 0) >= (2 if s.relocating_to else MAX_RETRIES)]


def _recoveries(state: EsState, limits: Limits) -> Verdict | None:
    """A move that fails begins anew at once, so it never looks old."""
    hanging, failing = _hanging(state), failing_moves(state)
    if not failing:
        return hanging
    findings = tuple(
        Finding(
            s.name,
            Severity.WARNING,
            f"{s.failed_moves} moves off {s.node} have failed; "
            + (f"it is tried again, to {s.relocating_to}" if s.relocating_to else "it stays there"),
            instances(state, (s.relocating_to or s.node,)),
        )
        for s in failing
    )
    summary = f"moves fail again and again: {format_list([s.name for s in failing], 3)}"
    if hanging and hanging.findings:
        return Verdict(f"{hanging.summary}; {summary}", (*hanging.findings, *findings), hint=hanging.hint)
    return Verdict(summary, findings, hint=AFTER_FAILED_MOVES)


def _hanging(state: EsState) -> Verdict | None:
    """Does not apply while no copy is on its way, nor to a state that was saved without them."""
    if state.recoveries is None:
        why = state.unread.get("recoveries")
        if why and any(s.state in ("INITIALIZING", "RELOCATING") for s in state.shards or ()):
            hint = "a node that gets a copy may hang: `bdops es nodes`"
            return Verdict(f"not known whether copies get on: {why}", severity=Severity.UNKNOWN, hint=hint)
        return None
    if not state.recoveries:
        return None
    still = [recovery for recovery in state.recoveries if recovery.still_s is not None]
    if not still:
        longest = format_duration(max(recovery.running_s for recovery in state.recoveries))
        return Verdict(f"{plural(len(state.recoveries), 'copy', 'copies')} on the way, for {longest} at most")
    findings = tuple(
        Finding(
            f"{one.index}[{one.shard}] to {one.node}",
            Severity.WARNING,
            f"on its way for {format_duration(one.running_s)}; nothing came in {format_duration(one.still_s or 0)}: "
            f"{format_size(one.copied_bytes)} of {format_size(one.total_bytes)}, stage {one.stage}",
            instances(state, (one.node,)),
        )
        for one in still
    )
    return Verdict(
        f"{plural(len(still), 'copy', 'copies')} without progress: {format_list([f.object for f in findings], 3)}",
        findings,
        hint="check again in a minute. If the figures are the same, and `indices.recovery.max_bytes_per_sec` is not "
        f"very low: `{cancel_command(still[0].index, still[0].shard, still[0].node)}`",
    )


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_RECOVERY_STALLED", _recoveries, uses=("recoveries", "shards", "members")),
)
