"""Carries out moves of shards: the cluster's own balancer is off meanwhile, and slots are kept here.

Elasticsearch begins every move that it is asked for by name at once, whatever its limits, and its balancer would take
the first ones back while the others go on.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass

from bdops.components.es.collect.recoveries import Arrival, Meter, watching
from bdops.components.es.facts.stale_settings import CLUSTER, REBALANCE, THRESHOLD
from bdops.components.es.facts.suggestions import why_command
from bdops.components.es.operations.overrides import Change, lend, level_of
from bdops.components.es.operations.rebalance.moves import (
    MOVE,
    SET_THRESHOLD,
    Batch,
    ShardMove,
    Stand,
    Threshold,
    being_built,
    held_by_snapshots,
    stands,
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
"""So long what the cluster has refused is not asked for again: it reads its disks as often, or less."""
STALLED_S = 180.0
"""So long no copy has come, and none is on its way."""


@dataclass(frozen=True, slots=True)
class Mover:
    """Carries out the acts on a cluster. `begin` begins moves, and returns those that are refused, with why; `cancel`
    ends some; `change` sets a setting of the cluster; `copied_bytes` is that of Recoveries.
    """

    read: Callable[[], EsState]
    begin: Callable[[Sequence[ShardMove]], Mapping[ShardMove, str]]
    cancel: Callable[[Sequence[ShardMove]], None]
    change: Change
    copied_bytes: Callable[[Collection[str]], Mapping[Arrival, int]]

    def act(self, name: str) -> Action:
        """MOVE or SET_THRESHOLD."""
        return {MOVE: Action(self._move, abandon=self._abandon), SET_THRESHOLD: Action(self._set_threshold)}[name]

    def _move(self, step: Step, context: ActionContext) -> None:
        """Begin what waits, as the slots allow, until all has come. The balancer stays off until the job ends."""
        batch = step_arguments(step, Batch)
        lend(context, self._settings(), REBALANCE, "none", self.change)
        pace, meter, refused = Rate(STALLED_S), Meter(self.copied_bytes), dict[ShardMove, str]()
        read = watching(self.read)
        while True:
            state = read()
            found = stands(state, batch.moves) if state.shards is not None else ()
            left = [stand for stand in found if stand.phase in ("waiting", "moving")]
            if found and not left:
                if lost := [stand.move.name for stand in found if stand.phase == "elsewhere"]:
                    _require_primaries(state, lost)
                    context.say(f"failed, deleted, or moved by somebody else meanwhile: {format_list(lost, 3)}")
                return
            building = being_built(state)
            at_work = state.shards is None or any(s.phase == "moving" or s.move.name in building for s in left)
            if ready := self._ready(state, left, refused, batch.slots):
                refused = self._begun(state, ready)
                at_work = at_work or len(refused) < len(ready)
            size = meter.left_bytes(
                ((s.move.index, s.move.shard, s.move.target if s.phase == "moving" else None), s.move.size_bytes)
                for s in left
            )
            if pace.is_stalled(size + len(left), at_work=at_work):
                whys = "; ".join(f"{move.name} to {move.target}: {why}" for move, why in list(refused.items())[:3])
                raise OperationFailed(
                    f"no shard has moved for {format_duration(STALLED_S)}: {whys or 'a snapshot is being written'}",
                    hint="abort the job and plan anew, or mend what is named",
                    code="ES_MOVE_STALLED",
                )
            # While nothing can move no time can be told, and the cause matters more.
            held_up = "".join(f"; {move.name}: {why}" for move, why in list(refused.items())[:1])
            context.waiting(_words(found, left, size) + (pace.words if at_work else held_up))
            context.wait(INTERVAL_S if at_work else REFUSED_S)

    def _ready(
        self, state: EsState, left: Sequence[Stand], refused: Mapping[ShardMove, str], slots: int
    ) -> list[ShardMove]:
        """What may begin now; what was refused a moment ago comes last.

        What a snapshot is written of stays, and so does a shard of which a copy is being built.
        """
        held, building = held_by_snapshots(state), being_built(state)
        free = [
            s
            for s in left
            if s.phase == "moving" or ((s.move.name, s.move.source) not in held and s.move.name not in building)
        ]
        return [s.move for s in startable(sorted(free, key=lambda s: s.move in refused), slots=slots)]

    def _begun(self, state: EsState, ready: Sequence[ShardMove]) -> dict[ShardMove, str]:
        """Begin moves; those that are refused, with why. Elasticsearch refuses a whole request for one unknown node."""
        there = {member.name for member in state.members or ()}
        gone = {
            m: f"{n} is not in the cluster" for m in ready for n in (m.source, m.target) if there and n not in there
        }
        return gone | dict(self.begin([m for m in ready if m not in gone]))

    def _abandon(self, step: Step) -> None:
        """Cancel what is on its way: those copies stay where they were."""
        found = stands(self.read(), step_arguments(step, Batch).moves)
        if flying := [stand.move for stand in found if stand.phase == "moving"]:
            self.cancel(flying)

    def _set_threshold(self, step: Step, context: ActionContext) -> None:
        wanted, settings = step_arguments(step, Threshold), self._settings()
        current = getattr(settings, level_of(settings, THRESHOLD)).get(THRESHOLD)
        if current not in (wanted.previous, wanted.value):
            context.say(f"{THRESHOLD} is {current or 'not set'} now, set by somebody else meanwhile: left as it is")
            return
        context.keep(CLUSTER, lend(context, settings, THRESHOLD, wanted.value, self.change))

    def _settings(self) -> ClusterSettings:
        state = self.read()
        if state.settings is None:
            raise StateUnknown(f"the cluster's settings cannot be read: {state.unread.get('settings', 'no answer')}")
        return state.settings


def _require_primaries(state: EsState, names: Collection[str]) -> None:
    for shard in state.shards or ():
        if shard.primary and not shard.node and f"{shard.index}[{shard.shard}]" in names:
            raise OperationFailed(
                f"{shard.name} was to be moved, and has no node now",
                hint=why_command(shard.index),
                code="ES_MOVE_FAILED",
            )


def _words(found: Sequence[Stand], left: Sequence[Stand], size_bytes: int) -> str:
    if not found:
        return "the routing table to be readable"
    size = format_size(size_bytes)
    names = format_list((stand.move.name for stand in left if stand.phase == "moving"), 3)
    return f"{len(left)} of {plural(len(found), 'copy', 'copies')} ({size}) to come; on their way: {names or 'none'}"
