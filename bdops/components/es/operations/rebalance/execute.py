"""Runs shard moves with the cluster's balancer disabled, and limits their concurrency.

Elasticsearch starts every explicit move at once, regardless of its limits, and its balancer would undo the first moves
while the others run.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass

from bdops.components.es.collect.recoveries import Arrival, Meter, with_progress_timeout
from bdops.components.es.facts.stale_settings import CLUSTER, REBALANCE, THRESHOLD
from bdops.components.es.facts.suggestions import why_command
from bdops.components.es.operations.overrides import Change, override_setting, setting_level
from bdops.components.es.operations.rebalance.moves import (
    MOVE,
    SET_THRESHOLD,
    Batch,
    MoveProgress,
    ShardMove,
    Threshold,
    move_progress,
    recovering_shards,
    snapshot_holds,
)
from bdops.components.es.state import ClusterSettings, EsState
from bdops.core.moves import startable
from bdops.core.plan import Step
from bdops.core.rate import Rate
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_duration, format_list, format_size, plural
from bdops.errors import OperationFailed, StateUnknown
from bdops.plugin.driver import Action, ActionContext

INTERVAL_S = 1.0
REFUSED_S = 10.0
"""A refused move is retried after this long. The cluster samples its disks no more often."""
STALLED_S = 180.0
"""The job fails after this long without any copy arriving or relocating."""


@dataclass(frozen=True, slots=True)
class Mover:
    """Runs the actions of a rebalance.

    `begin` starts moves, and returns the refused ones with their reasons. `change` changes a cluster setting, and
    `copied_bytes` reports the progress of recoveries.
    """

    read: Callable[[], EsState]
    begin: Callable[[Sequence[ShardMove]], Mapping[ShardMove, str]]
    cancel: Callable[[Sequence[ShardMove]], None]
    change: Change
    copied_bytes: Callable[[Collection[str]], Mapping[Arrival, int]]

    def action(self, name: str) -> Action:

        return {MOVE: Action(self._move, abandon=self._abandon), SET_THRESHOLD: Action(self._set_threshold)}[name]

    def _move(self, step: Step, context: ActionContext) -> None:
        """Start waiting moves as slots become free, until all are done. The balancer stays off until the job ends."""
        batch = step_arguments(step, Batch)
        override_setting(context, self._settings(), REBALANCE, "none", self.change)
        rate, meter, refused = Rate(STALLED_S), Meter(self.copied_bytes), dict[ShardMove, str]()
        read = with_progress_timeout(self.read)
        while True:
            state = read()
            moves = move_progress(state, batch.moves) if state.shards is not None else ()
            remaining = [progress for progress in moves if progress.phase in ("waiting", "moving")]
            if moves and not remaining:
                _report_lost_moves(state, moves, context)
                return
            working = _is_working(state, remaining)
            if ready := self._ready(state, remaining, refused, batch.slots):
                refused = self._start(state, ready)
                working = working or len(refused) < len(ready)
            size = meter.left_bytes(
                ((s.move.index, s.move.shard, s.move.target if s.phase == "moving" else None), s.move.size_bytes)
                for s in remaining
            )
            if rate.is_stalled(size + len(remaining), at_work=working):
                raise _stalled(refused)
            # While nothing can move, there is no estimate, and the cause matters more.
            held_up = "".join(f"; {move.name}: {why}" for move, why in list(refused.items())[:1])
            context.waiting(_describe_wait(moves, remaining, size) + (rate.words if working else held_up))
            context.wait(INTERVAL_S if working else REFUSED_S)

    def _ready(
        self, state: EsState, remaining: Sequence[MoveProgress], refused: Mapping[ShardMove, str], slots: int
    ) -> list[ShardMove]:
        """Return the moves that can start now, recently refused ones last.

        A shard stays while a snapshot writes it, or while one of its copies recovers.
        """
        held, building = snapshot_holds(state), recovering_shards(state)
        free = [
            s
            for s in remaining
            if s.phase == "moving" or ((s.move.name, s.move.source) not in held and s.move.name not in building)
        ]
        return [s.move for s in startable(sorted(free, key=lambda s: s.move in refused), slots=slots)]

    def _start(self, state: EsState, ready: Sequence[ShardMove]) -> dict[ShardMove, str]:
        """Start moves, and return the refused ones. One unknown node makes Elasticsearch reject the whole request."""
        members = {member.name for member in state.members or ()}
        gone = {
            m: f"{n} is not in the cluster" for m in ready for n in (m.source, m.target) if members and n not in members
        }
        return gone | dict(self.begin([m for m in ready if m not in gone]))

    def _abandon(self, step: Step) -> None:
        """Cancel the running moves. Those copies stay at their sources."""
        moves = move_progress(self.read(), step_arguments(step, Batch).moves)
        if running := [progress.move for progress in moves if progress.phase == "moving"]:
            self.cancel(running)

    def _set_threshold(self, step: Step, context: ActionContext) -> None:
        wanted, settings = step_arguments(step, Threshold), self._settings()
        current = getattr(settings, setting_level(settings, THRESHOLD)).get(THRESHOLD)
        if current not in (wanted.previous, wanted.value):
            context.say(
                f"{THRESHOLD} is {current or 'not set'} now, because somebody else changed it. It is left unchanged"
            )
            return
        context.keep(CLUSTER, override_setting(context, settings, THRESHOLD, wanted.value, self.change))

    def _settings(self) -> ClusterSettings:
        state = self.read()
        if state.settings is None:
            raise StateUnknown(f"the cluster's settings cannot be read: {state.unread.get('settings', 'no response')}")
        return state.settings


def _is_working(state: EsState, remaining: Sequence[MoveProgress]) -> bool:
    recovering = recovering_shards(state)
    return state.shards is None or any(s.phase == "moving" or s.move.name in recovering for s in remaining)


def _stalled(refused: Mapping[ShardMove, str]) -> OperationFailed:
    reasons = "; ".join(f"{move.name} to {move.target}: {why}" for move, why in list(refused.items())[:3])
    return OperationFailed(
        f"no shard has moved for {format_duration(STALLED_S)}: {reasons or 'a snapshot is being written'}",
        hint="Fix the cause and resume the job, or abort it and plan again.",
        code="ES_MOVE_STALLED",
    )


def _report_lost_moves(state: EsState, moves: Sequence[MoveProgress], context: ActionContext) -> None:
    if lost := [progress.move.name for progress in moves if progress.phase == "elsewhere"]:
        _require_primaries(state, lost)
        context.say(f"failed, deleted, or moved by somebody else: {format_list(lost, 3)}")


def _require_primaries(state: EsState, names: Collection[str]) -> None:
    for shard in state.shards or ():
        if shard.primary and not shard.node and f"{shard.index}[{shard.shard}]" in names:
            raise OperationFailed(
                f"{shard.name} was to be moved, and is unassigned now",
                hint=why_command(shard.index),
                code="ES_MOVE_FAILED",
            )


def _describe_wait(moves: Sequence[MoveProgress], remaining: Sequence[MoveProgress], size_bytes: int) -> str:
    if not moves:
        return "the routing table to be readable"
    size = format_size(size_bytes)
    names = format_list((progress.move.name for progress in remaining if progress.phase == "moving"), 3)
    return f"{len(remaining)} of {plural(len(moves), 'copy', 'copies')} ({size}) to move; relocating: {names or 'none'}"
