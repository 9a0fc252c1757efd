"""Moves of shards: how far each has come, what speaks against a batch of them, and the way back. Pure.

Where the copies are now tells all that a resume needs.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from bdops.components.es.facts.devices import devices
from bdops.components.es.facts.nodes import fraction
from bdops.components.es.facts.shard_copies import copies_by_shard
from bdops.components.es.facts.stale_settings import THRESHOLD
from bdops.components.es.facts.suggestions import cancel_command
from bdops.components.es.facts.watermarks import heeded
from bdops.components.es.operations.overrides import level_of
from bdops.components.es.state import EsState, Shard
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.moves import batches, grown
from bdops.core.plan import GATE, Step, Target
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_size, plural

MOVE, SET_THRESHOLD = "move", "set-threshold"
"""The setting."""
BATCH_BYTES, BATCH_MOVES = 200_000_000_000, 200
"""A batch has at most so much: between two of them a job can pause with nothing in flight."""

Phase = Literal["done", "moving", "waiting", "elsewhere"]
"""`elsewhere`: the copy is where the plan neither found nor wants it, or is gone."""

_LEFT = ("NODE_LEFT", "NODE_RESTARTING")

NEEDED = ("health", "members", "shards", "servers", "settings", "running_snapshots")

RULES: Mapping[str, str] = {
    "ES_MOVE_READING": "a reading that the gate of a move needs is missing",
    "ES_MOVE_RED": "a primary shard is not active: what is left of it may be on the node that shards are moved to",
    "ES_MOVE_FOREIGN": "shards are being moved, and not by this job",
    "ES_MOVE_SNAPSHOT": "a running snapshot still has to write a shard that is to move, and would become PARTIAL",
    "ES_MOVE_WATERMARK": "a disk would be over the low watermark while old and new copies are both there",
    "ES_MOVE_LAST_COPY": "a shard that is to move has lost its other copies: they are to be built first",
    "ES_MOVE_UNDONE": "Elasticsearch's own balancer would move a part of it back: `--keep` prevents that",
}
"""Every rule that the gate of a move can name, with its meaning."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ShardMove:
    """A copy of a shard that goes from one node to another (`node.name`)."""

    index: str
    shard: int
    source: str
    target: str
    size_bytes: int

    @property
    def name(self) -> str:
        """`logs-2026[2]`."""
        return f"{self.index}[{self.shard}]"

    @property
    def added(self) -> tuple[str, ...]:
        return (self.target,)

    @property
    def copied_bytes(self) -> int:
        return self.size_bytes

    @property
    def back(self) -> ShardMove:
        return ShardMove(
            index=self.index, shard=self.shard, source=self.target, target=self.source, size_bytes=self.size_bytes
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Batch:
    """What a step that moves shards is told. `slots`: so many at a time into, and out of, a node.

    `stays_from`: the `balance.threshold` that the result needs, where the job does not set it.
    """

    moves: tuple[ShardMove, ...]
    slots: int
    stays_from: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Threshold:
    """What a step that changes `balance.threshold` is told: the value that it is to have, and had; None: not set."""

    value: str | None
    previous: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Stand:
    """How far a move has come. `primary` is the node that the copy is made from."""

    move: ShardMove
    phase: Phase
    primary: str | None = None

    @property
    def takers(self) -> tuple[str, ...]:
        return self.move.added

    @property
    def givers(self) -> tuple[str, ...]:
        return (self.primary or self.move.source,)


def targets(
    cluster: str,
    moves: Iterable[ShardMove],
    *,
    slots: int,
    threshold: Threshold | None = None,
    stays_from: float | None = None,
) -> tuple[Target, ...]:
    """One target a batch, large shards first; then all once more, for what was moved back during a pause.

    `stays_from` is that of Batch: the first one's gate looks at it.
    """
    every = tuple(moves)
    cut = batches(every, max_bytes=BATCH_BYTES, max_moves=BATCH_MOVES)
    found = [
        _target(
            cluster, f"batch {n}", Batch(moves=tuple(some), slots=slots, stays_from=stays_from if n == 1 else None), n
        )
        for n, some in enumerate(cut, 1)
    ]
    if len(cut) > 1:
        found.append(_target(cluster, "what a pause undid", Batch(moves=every, slots=slots), len(cut) + 1))
    if threshold:
        found.append(
            Target(
                name=f"{cluster}/es threshold",
                acts=(SET_THRESHOLD,),
                rank=len(cut) + 2,
                role="threshold",
                note=f"{THRESHOLD} becomes {threshold.value or 'the default'}",
                args=as_json(threshold),
            )
        )
    return tuple(found)


def _target(cluster: str, name: str, batch: Batch, rank: int) -> Target:
    size = format_size(sum(m.size_bytes for m in batch.moves))
    return Target(
        name=f"{cluster}/es {name}",
        acts=(GATE, MOVE),
        rank=rank,
        role="batch",
        note=f"{plural(len(batch.moves), 'copy', 'copies')}, {size}",
        args=as_json(batch),
    )


def way_back(state: EsState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Targets that take back what steps have moved, and the threshold that they have set."""
    mine = [step_arguments(step, Batch) for step in steps if MOVE in step.acts]
    moved = dict.fromkeys(move for batch in mine for move in batch.moves)
    back = [stand.move.back for stand in stands(state, tuple(moved)) if stand.phase in ("done", "moving")]
    changed = next((step_arguments(step, Threshold) for step in steps if SET_THRESHOLD in step.acts), None)
    return targets(
        state.cluster,
        back,
        slots=max((batch.slots for batch in mine), default=1),
        threshold=changed and Threshold(value=changed.previous, previous=changed.value),
    )


def outdated(state: EsState, steps: Sequence[Step]) -> dict[str, list[str]]:
    """Of the steps that move shards or set the threshold, what is not as their plan found it. See Actor.outdated."""
    found: dict[str, list[str]] = {}
    sizes = {(s.index, s.shard, s.node): s.store_bytes for s in state.sizes or ()}
    for step in steps:
        if MOVE in step.acts:
            now = stands(state, step_arguments(step, Batch).moves)
            found[step.id] = [
                f"{s.move.name} cannot go from {s.move.source} to {s.move.target} any more: its copies have changed"
                for s in now
                if s.phase != "waiting"
            ]
            size_bytes = sum(sizes.get((s.move.index, s.move.shard, s.move.source), 0) for s in now)
            found[step.id] += grown(sum(s.move.size_bytes for s in now), size_bytes)
        elif SET_THRESHOLD in step.acts and state.settings:
            then = step_arguments(step, Threshold).previous
            value = getattr(state.settings, level_of(state.settings, THRESHOLD)).get(THRESHOLD)
            found[step.id] = [] if value == then else [f"{THRESHOLD} is {value or 'not set'} now"]
    return found


def stands(state: EsState, moves: Sequence[ShardMove]) -> tuple[Stand, ...]:
    """How far each move has come. The shards must have been read."""
    shards = copies_by_shard(state)
    return tuple(_stand(move, shards.get((move.index, move.shard), ())) for move in moves)


def _stand(move: ShardMove, copies: Sequence[Shard]) -> Stand:
    at = {copy.node: copy for copy in copies if copy.node}
    here, there = at.get(move.source), at.get(move.target)
    phase: Phase = "elsewhere"
    if here is None and there is not None:
        phase = "done"
    elif here is not None and there is None:
        if here.relocating_to is None:
            phase = "waiting"
        elif here.relocating_to == move.target:
            phase = "moving"
    elif here is None and any(not s.node and s.unassigned and s.unassigned.reason in _LEFT for s in copies):
        # It went with its node, and may come back with it.
        phase = "waiting"
    return Stand(move=move, phase=phase, primary=next((s.node for s in copies if s.primary), None))


def held_by_snapshots(state: EsState) -> frozenset[tuple[str, str]]:
    """The shards, each with its node, that running snapshots still have to write: to move them spoils these."""
    return frozenset(
        (name, node)
        for running in state.running_snapshots or ()
        for node, names in running.writing.items()
        for name in names
    )


def being_built(state: EsState) -> frozenset[str]:
    """The shards of which a copy is being built: a move of their primary would make that begin anew."""
    return frozenset(f"{s.index}[{s.shard}]" for s in state.shards or () if s.state == "INITIALIZING")


def obstacles(
    state: EsState, moves: Sequence[ShardMove], job: Collection[ShardMove], *, stays_from: float | None = None
) -> tuple[Reason, ...]:
    """Why a batch of moves must not go on now; none when it may. `job` are the moves of all batches."""
    if missing := unknown_reason(state, NEEDED, "ES_MOVE_READING"):
        return (missing,)
    left = [stand.move for stand in stands(state, moves) if stand.phase in ("waiting", "moving")]
    return (*_against(state, left, job), *_undone(state, stays_from)) if left else ()


def _undone(state: EsState, stays_from: float | None) -> Iterator[Reason]:
    now = fraction((state.settings.value(THRESHOLD) if state.settings else None) or "1")
    if stays_from is not None and now < stays_from:
        harm = (
            f"it is {now:g}, so Elasticsearch will move shards again as soon as the job has ended. "
            f"--keep sets it to {stays_from:.2f}, which prevents that"
        )
        yield _reason("ES_MOVE_UNDONE", [THRESHOLD], harm, Permission.REFUSE)


def _against(state: EsState, left: Sequence[ShardMove], job: Collection[ShardMove]) -> Iterator[Reason]:
    if red := [s.name for s in state.shards or () if s.primary and not s.is_active]:
        yield _reason("ES_MOVE_RED", red, "no copy is active")
    ours = {(m.name, m.source, m.target) for m in job}
    flying = [s for s in state.shards or () if s.relocating_to]
    if foreign := [s for s in flying if (f"{s.index}[{s.shard}]", s.node, s.relocating_to) not in ours]:
        one = foreign[0]
        harm = (
            f"{one.node} -> {one.relocating_to}, by somebody else or Elasticsearch's own balancer. If it does not "
            f"advance (`GET _cat/recovery?active_only`): `{cancel_command(one.index, one.shard)}`"
        )
        yield _reason("ES_MOVE_FOREIGN", [s.name for s in foreign], harm)
    held = held_by_snapshots(state)
    if writing := [m.name for m in left if (m.name, m.source) in held]:
        yield _reason("ES_MOVE_SNAPSHOT", writing, "a running snapshot has not written it yet")
    shards = copies_by_shard(state)
    counted = ((m.name, shards.get((m.index, m.shard), ())) for m in left)
    if last := [name for name, copies in counted if len(copies) > 1 and sum(s.is_active for s in copies) == 1]:
        yield _reason("ES_MOVE_LAST_COPY", last, "one copy is left, and to move it holds up the building of the others")
    yield from _disks(state, left)


def _disks(state: EsState, left: Sequence[ShardMove]) -> Iterator[Reason]:
    """Nodes that grow must have room for all that comes. On others what comes is small, and comes after what goes."""
    marks = heeded(state.settings)
    coming, going = Counter[str](), Counter[str]()
    for move in left:
        coming[move.target] += move.size_bytes
        going[move.source] += move.size_bytes
    for server in state.servers or ():
        if marks is None or not server.disks or coming[server.name] <= going[server.name]:
            continue
        room = sum(max(0, d.available_bytes - marks.low.free_needed_bytes(d.total_bytes)) for d in devices(server))
        if coming[server.name] > room:
            harm = (
                f"{format_size(coming[server.name])} come, and it can take {format_size(room)} below the low watermark"
            )
            yield _reason("ES_MOVE_WATERMARK", [server.name], harm, Permission.REFUSE)


def _reason(rule: str, objects: Sequence[str], harm: str, verdict: Permission = Permission.WAIT) -> Reason:
    return Reason(rule=rule, verdict=verdict, objects=tuple(objects), harm=harm, acceptable=True)
