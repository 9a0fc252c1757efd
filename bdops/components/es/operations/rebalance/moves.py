"""The progress of shard moves, the gate before each batch, and the rollback.

The routing table holds everything that a resume needs.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from bdops.components.es.facts.devices import distinct_disks
from bdops.components.es.facts.nodes import parse_java_float
from bdops.components.es.facts.shard_copies import copies_by_shard
from bdops.components.es.facts.stale_settings import THRESHOLD
from bdops.components.es.facts.watermarks import enforced_watermarks
from bdops.components.es.operations.overrides import setting_level
from bdops.components.es.state import EsState, Shard
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.moves import batches, grown
from bdops.core.plan import GATE, Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_size, plural

MOVE, SET_THRESHOLD = "move", "set-threshold"
BATCH_BYTES, BATCH_MOVES = 200_000_000_000, 200
"""The limits of one batch. Between batches, a job can pause with nothing in flight."""

Phase = Literal["done", "moving", "waiting", "elsewhere"]
"""`elsewhere` means that the copy is gone, or is neither at its source nor at its target."""

_LEFT = ("NODE_LEFT", "NODE_RESTARTING")

NEEDED = ("health", "members", "shards", "servers", "settings", "running_snapshots")

RULES: Mapping[str, str] = {
    "ES_MOVE_READING": "data that the safety check needs could not be collected",
    "ES_MOVE_RED": "a primary shard is not active, and its last copy may be on a node that receives shards",
    "ES_MOVE_FOREIGN": "shards are relocating, and not for this job",
    "ES_MOVE_SNAPSHOT": "a running snapshot has yet to write a shard of this batch, and would become PARTIAL",
    "ES_MOVE_WATERMARK": "a disk would pass the low watermark while it holds both old and new copies",
    "ES_MOVE_LAST_COPY": "a shard of this batch has lost its other copies, which must recover first",
    "ES_MOVE_UNDONE": "Elasticsearch's balancer would move some shards back; `--keep` prevents that",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class ShardMove:
    """The move of one shard copy between two nodes, given by `node.name`."""

    index: str
    shard: int
    source: str
    target: str
    size_bytes: int

    @property
    def name(self) -> str:
        """Return a name such as `logs-2026[2]`."""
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
    """The arguments of a step that moves shards. `slots` limits concurrent moves into and out of each node.

    `stays_from` is the `balance.threshold` that the result needs, if the job does not set it.
    """

    moves: tuple[ShardMove, ...]
    slots: int
    stays_from: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Threshold:
    """The arguments of a step that changes `balance.threshold`. None means unset."""

    value: str | None
    previous: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveProgress:
    """The progress of a move. `primary` is the node that the data is copied from."""

    move: ShardMove
    phase: Phase
    primary: str | None = None

    @property
    def receivers(self) -> tuple[str, ...]:
        return self.move.added

    @property
    def senders(self) -> tuple[str, ...]:
        return (self.primary or self.move.source,)


def targets(
    cluster: str,
    moves: Iterable[ShardMove],
    *,
    slots: int,
    threshold: Threshold | None = None,
    stays_from: float | None = None,
) -> tuple[Target, ...]:
    """Return one target per batch, large shards first, and a last one for moves that were undone during a pause.

    Only the first batch's gate checks `stays_from`.
    """
    all_moves = tuple(moves)
    cut = batches(all_moves, max_bytes=BATCH_BYTES, max_moves=BATCH_MOVES)
    result = [
        _target(
            cluster, f"batch {n}", Batch(moves=tuple(some), slots=slots, stays_from=stays_from if n == 1 else None), n
        )
        for n, some in enumerate(cut, 1)
    ]
    if len(cut) > 1:
        result.append(_target(cluster, "what a pause undid", Batch(moves=all_moves, slots=slots), len(cut) + 1))
    if threshold:
        result.append(
            Target(
                name=f"{cluster}/es threshold",
                acts=(SET_THRESHOLD,),
                rank=len(cut) + 2,
                role="threshold",
                note=f"{THRESHOLD} becomes {threshold.value or 'the default'}",
                args=as_json(threshold),
            )
        )
    return tuple(result)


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


def undo_targets(state: EsState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Return the targets that undo these steps' moves and threshold."""
    own_batches = [step_arguments(step, Batch) for step in steps if MOVE in step.acts]
    moved = dict.fromkeys(move for batch in own_batches for move in batch.moves)
    back = [
        progress.move.back for progress in move_progress(state, tuple(moved)) if progress.phase in ("done", "moving")
    ]
    changed = next((step_arguments(step, Threshold) for step in steps if SET_THRESHOLD in step.acts), None)
    return targets(
        state.cluster,
        back,
        slots=max((batch.slots for batch in own_batches), default=1),
        threshold=changed and Threshold(value=changed.previous, previous=changed.value),
    )


def outdated(state: EsState, steps: Sequence[Step]) -> dict[str, list[str]]:
    """Return, by step, what has changed since the plan was made. See `Driver.outdated`."""
    result: dict[str, list[str]] = {}
    sizes = {(s.index, s.shard, s.node): s.store_bytes for s in state.sizes or ()}
    for step in steps:
        if MOVE in step.acts:
            now = move_progress(state, step_arguments(step, Batch).moves)
            result[step.id] = [
                f"{s.move.name} can no longer move from {s.move.source} to {s.move.target}: its copies have changed"
                for s in now
                if s.phase != "waiting"
            ]
            size_bytes = sum(sizes.get((s.move.index, s.move.shard, s.move.source), 0) for s in now)
            result[step.id] += grown(sum(s.move.size_bytes for s in now), size_bytes)
        elif SET_THRESHOLD in step.acts and state.settings:
            then = step_arguments(step, Threshold).previous
            value = getattr(state.settings, setting_level(state.settings, THRESHOLD)).get(THRESHOLD)
            result[step.id] = [] if value == then else [f"{THRESHOLD} is {value or 'not set'} now"]
    return result


def move_progress(state: EsState, moves: Sequence[ShardMove]) -> tuple[MoveProgress, ...]:
    """Return the progress of each move. The state must include the shards."""
    shards = copies_by_shard(state)
    return tuple(_progress(move, shards.get((move.index, move.shard), ())) for move in moves)


def _progress(move: ShardMove, copies: Sequence[Shard]) -> MoveProgress:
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
        # The copy left with its node, and may return with it.
        phase = "waiting"
    return MoveProgress(move=move, phase=phase, primary=next((s.node for s in copies if s.primary), None))


def snapshot_holds(state: EsState) -> frozenset[tuple[str, str]]:
    """Return the (shard, node) pairs that running snapshots have yet to write."""
    return frozenset(
        (name, node)
        for running in state.running_snapshots or ()
        for node, names in running.writing.items()
        for name in names
    )


def recovering_shards(state: EsState) -> frozenset[str]:
    """Return the shards with a recovering copy. Moving their primary would restart the recovery."""
    return frozenset(f"{s.index}[{s.shard}]" for s in state.shards or () if s.state == "INITIALIZING")


def move_obstacles(
    state: EsState, moves: Sequence[ShardMove], job: Collection[ShardMove], *, stays_from: float | None = None
) -> tuple[Reason, ...]:
    """Return the reasons not to run this batch now. `job` holds the moves of all batches."""
    if missing := unknown_reason(state, NEEDED, "ES_MOVE_READING"):
        return (missing,)
    remaining = [progress.move for progress in move_progress(state, moves) if progress.phase in ("waiting", "moving")]
    return (*_batch_obstacles(state, remaining, job), *_undone(state, stays_from)) if remaining else ()


def _undone(state: EsState, stays_from: float | None) -> Iterator[Reason]:
    now = parse_java_float((state.settings.value(THRESHOLD) if state.settings else None) or "1")
    if stays_from is not None and now < stays_from:
        harm = (
            f"it is {now:g}, so Elasticsearch will move shards again as soon as the job has ended. "
            f"--keep sets it to {stays_from:.2f}, which prevents that"
        )
        yield _reason("ES_MOVE_UNDONE", [THRESHOLD], harm, Permission.REFUSE)


def _batch_obstacles(state: EsState, remaining: Sequence[ShardMove], job: Collection[ShardMove]) -> Iterator[Reason]:
    if red := [s.name for s in state.shards or () if s.primary and not s.is_active]:
        yield _reason("ES_MOVE_RED", red, "no copy is active")
    yield from _foreign_moves(state, job)
    held = snapshot_holds(state)
    if writing := [m.name for m in remaining if (m.name, m.source) in held]:
        yield _reason("ES_MOVE_SNAPSHOT", writing, "a running snapshot has not written it yet")
    shards = copies_by_shard(state)
    counted = ((m.name, shards.get((m.index, m.shard), ())) for m in remaining)
    if last := [name for name, copies in counted if len(copies) > 1 and sum(s.is_active for s in copies) == 1]:
        yield _reason("ES_MOVE_LAST_COPY", last, "one copy is left, and moving it delays the recovery of the others")
    yield from _disk_obstacles(state, remaining)


def _foreign_moves(state: EsState, job: Collection[ShardMove]) -> Iterator[Reason]:
    own = {(move.name, move.source, move.target) for move in job}
    relocating = [shard for shard in state.shards or () if shard.relocating_to]
    if foreign := [s for s in relocating if (f"{s.index}[{s.shard}]", s.node, s.relocating_to) not in own]:
        first = foreign[0]
        harm = (
            f"{first.node} -> {first.relocating_to}, started by somebody else or by Elasticsearch's balancer. If it "
            f"makes no progress, cancel it with `{command('bdops es reroute cancel', first.index, first.shard)}`"
        )
        yield _reason("ES_MOVE_FOREIGN", [shard.name for shard in foreign], harm)


def _disk_obstacles(state: EsState, remaining: Sequence[ShardMove]) -> Iterator[Reason]:
    """Require space for all incoming copies on nodes that grow. Other nodes only receive small copies, and later."""
    marks = enforced_watermarks(state.settings)
    coming, going = Counter[str](), Counter[str]()
    for move in remaining:
        coming[move.target] += move.size_bytes
        going[move.source] += move.size_bytes
    for server in state.servers or ():
        if marks is None or not server.disks or coming[server.name] <= going[server.name]:
            continue
        free = sum(
            max(0, d.available_bytes - marks.low.free_needed_bytes(d.total_bytes)) for d in distinct_disks(server)
        )
        if coming[server.name] > free:
            harm = (
                f"{format_size(coming[server.name])} would arrive, but only {format_size(free)} fit below the "
                f"low watermark"
            )
            yield _reason("ES_MOVE_WATERMARK", [server.name], harm, Permission.REFUSE)


def _reason(rule: str, objects: Sequence[str], harm: str, verdict: Permission = Permission.WAIT) -> Reason:
    return Reason(rule=rule, verdict=verdict, objects=tuple(objects), harm=harm, acceptable=True)
