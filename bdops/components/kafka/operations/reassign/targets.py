"""Build the job targets for moves, for a decommission, and for undoing moves."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, replace

from bdops.components.kafka.facts.cluster import required_in_sync
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.operations import restart
from bdops.components.kafka.operations.reassign.execute import MOVE, THROTTLE, UNTHROTTLE
from bdops.components.kafka.operations.reassign.moves import (
    Batch,
    PartitionMove,
    StoredMove,
    batch_moves,
    move_statuses,
)
from bdops.components.kafka.state import KafkaState, split_partition
from bdops.core.moves import batches
from bdops.core.plan import EMPTY, GATE, Step, Target, not_undone
from bdops.core.shell import quote
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_list, format_size, plural
from bdops.errors import StateUnknown, UsageError
from bdops.plugin.driver import DONE, Progress, pending


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveLimits:
    """The limits for executing moves.

    - `throttle` is `auto`, `none` or a rate per broker, such as `50MB/s`.
    - `batch_bytes` and `batch_moves` limit a batch. A job can pause between batches with nothing running.
    - `slots` is the number of concurrent copies into and out of each broker.
    - `one_at_a_time` exchanges a partition's replicas one by one.
    - `watermark` is the highest disk usage, between 0 and 1.
    """

    throttle: str = "auto"
    batch_bytes: int = 20_000_000_000
    batch_moves: int = 200
    slots: int = 5
    one_at_a_time: bool = False
    watermark: float = 0.85


def move_targets(
    cluster: str, moves: Iterable[PartitionMove], limits: MoveLimits, drained: Collection[str] = ()
) -> tuple[Target, ...]:
    """Return one target per batch, and one that elects the new preferred leaders.

    `drained` are the instances that lose all replicas. Their failure does not disturb the job.
    """
    changed = list(moves)
    groups = batches(changed, max_bytes=limits.batch_bytes, max_moves=limits.batch_moves)
    targets = []
    for rank, batch in enumerate(groups, 1):
        size = sum(m.copied_bytes for m in batch)
        args = Batch(
            throttle=limits.throttle,
            slots=limits.slots,
            one_at_a_time=limits.one_at_a_time,
            watermark=limits.watermark,
            moves={m.partition: StoredMove(old=m.old, new=m.new, bytes=m.size_bytes) for m in batch},
            taken_down=tuple(sorted(drained)),
        )
        targets.append(
            Target(
                name=f"{cluster}/kafka batch {rank}",
                acts=(GATE, THROTTLE, MOVE, UNTHROTTLE) if size else (GATE, MOVE),
                rank=rank,
                role="batch",
                note=f"{plural(len(batch), 'partition')}, {format_size(size)}",
                args=as_json(args),
            )
        )
    leaders = sorted(m.partition for m in changed if m.new[0] != m.old[0] or m.new[0] in m.added)
    if leaders:
        targets.append(
            Target(
                name=f"{cluster}/kafka leaders",
                acts=(restart.ELECT,),
                rank=len(groups) + 1,
                role="leaders",
                note=f"{plural(len(leaders), 'partition')} with another preferred leader",
                args=as_json(restart.Election(partitions=tuple(leaders))),
            )
        )
    return tuple(targets)


FORMER_EMPTY = "require-empty"
"""The name of EMPTY in stored plans of earlier releases."""
UNREGISTER = "unregister"
"""The action that unregisters a broker."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Decommission:
    """The arguments of a decommission step."""

    broker: int


def decommission_target(
    cluster: KafkaView, broker: str, *, rank: int, why_no_service: Callable[[str], str | None]
) -> Target:
    """Return the target that waits for a drained broker to empty, stops it and unregisters it. Raises UsageError.

    `broker` is an ID or a name. `why_no_service` returns why an instance's service is inaccessible, or None. A
    permanently lost broker needs no stop.
    """
    aliases = {
        n: (str(broker_id), n, n.rpartition("/")[2])
        for n, broker_id in cluster.node_ids.items()
        if cluster.is_broker(n)
    }
    matches = {n: cluster.node_ids[n] for n in aliases if broker in aliases[n]}
    if not matches and broker.isdecimal() and cluster.is_down(int(broker)):
        matches = {cluster.name(int(broker)): int(broker)}
    if len(matches) != 1:
        raise UsageError(f"{broker} matches {len(matches)} brokers in the inventory", hint="bdops kafka status")
    ((name, broker_id),) = matches.items()
    is_broker = name in cluster.servers and cluster.is_broker(name)
    if is_broker:
        reason = why_no_service(name)
    elif name in cluster.servers:
        reason = "it is no longer a broker, but has other roles"
    else:
        reason = "it is not in the inventory"
    # A broker that is recovering after a crash also looks down, but will return.
    lost = reason is not None and cluster.is_down(broker_id) and not (is_broker and cluster.is_starting(broker_id))
    return Target(
        name=name,
        instance=None if lost else name,
        acts=(EMPTY, UNREGISTER) if lost else (EMPTY, "stop", UNREGISTER),
        rank=rank,
        role="broker",
        note=f"only unregistered, and its service is left alone: {reason}"
        if lost
        else f"permanent; remove it from the inventory afterwards{_lost_vote_note(cluster, broker_id)}",
        args=as_json(Decommission(broker=broker_id)),
    )


def emptied(cluster: KafkaView, instances: Collection[str]) -> KafkaState:
    """Return the state without what a drain of these brokers resolves: their partitions, disks and running moves."""
    state, gone = cluster.state, {cluster.node_ids[name] for name in instances if name in cluster.node_ids}
    topics = tuple(
        replace(topic, partitions=tuple(p for p in topic.partitions if gone.isdisjoint(p.replicas)))
        for topic in state.topics or ()
    )
    # Fields that were not collected stay None.
    return replace(
        state,
        topics=state.topics and topics,
        reassignments=state.reassignments and (),
        volumes=state.volumes and tuple(v for v in state.volumes if v.broker not in gone),
        log_dirs=state.log_dirs and tuple(v for v in state.log_dirs if v.broker not in gone),
    )


def _lost_vote_note(cluster: KafkaView, broker_id: int) -> str:
    """Describe the loss of a vote, if the broker is also a controller."""
    quorum = cluster.state.quorum
    if quorum is None or broker_id not in {v.id for v in quorum.voters}:
        return ""
    return (
        f"; it is also a controller, so only {len(quorum.voters) - 1} of {len(quorum.voters)} voters remain. "
        f"Remove it with `bdops kafka voters remove {quote(str(broker_id))}`, unless controller.quorum.voters is set"
    )


def batch_progress(state: KafkaState, batch: Batch) -> Progress:
    """Return whether all moves of a batch are done."""
    if state.topics is None or state.reassignments is None:
        return pending("the moves to be readable")
    remaining = [s.move.partition for s in move_statuses(state, batch_moves(batch)) if s.phase not in ("done", "gone")]
    return (
        pending(f"{plural(len(remaining), 'partition')} to be moved: {format_list(remaining, 3)}")
        if remaining
        else DONE
    )


def undo_moves(state: KafkaState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Plan the undo of these steps' moves, finished or not. Raises StateUnknown."""
    if state.topics is None or state.reassignments is None:
        raise StateUnknown("topics cannot be read", where=state.cluster)
    reverse, changed, too_few = [], [], []
    limits = MoveLimits()
    for step in steps:
        if MOVE not in step.acts:
            continue
        batch = step_arguments(step, Batch)
        limits = MoveLimits(
            throttle=batch.throttle,
            slots=batch.slots,
            one_at_a_time=batch.one_at_a_time,
            watermark=batch.watermark,
        )
        for s in move_statuses(state, batch_moves(batch)):
            name, old_count = s.move.partition, len(s.move.old)
            if s.phase == "foreign" or s.has_more:
                changed.append(name)
            elif old_count < len(s.replicas) and old_count < (
                required_in_sync(state, split_partition(name)[0], old_count) or 0
            ):
                too_few.append(name)
            elif s.phase != "gone" and s.replicas != s.move.old:
                reverse.append(
                    PartitionMove(
                        partition=s.move.partition, old=s.replicas, new=s.move.old, size_bytes=s.move.size_bytes
                    )
                )
    return (
        *move_targets(state.cluster, reverse, limits),
        *not_undone(changed, "the replicas have changed since. If a move has just finished, undo again"),
        *not_undone(too_few, "there would be fewer replicas than min.insync.replicas, so writes could fail"),
    )
