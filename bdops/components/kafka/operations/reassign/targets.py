"""Moves as targets of a plan: batches one after the other, then the preferred leaders; and the way back. Pure."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, replace

from bdops.components.kafka.facts.cluster import required_in_sync
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.operations import restart
from bdops.components.kafka.operations.reassign.execute import MOVE, THROTTLE, UNTHROTTLE
from bdops.components.kafka.operations.reassign.moves import Batch, PartitionMove, Replicas, moves_of, stands
from bdops.components.kafka.state import KafkaState, split_partition
from bdops.core.moves import batches
from bdops.core.plan import EMPTY, GATE, Step, Target, not_undone
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_list, format_size, plural
from bdops.errors import StateUnknown, UsageError
from bdops.plugin.driver import DONE, Progress, pending


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveLimits:
    """How moves are carried out.

    `throttle` is `auto`, `none` or a rate a broker (`50MB/s`). A batch has at most so many bytes and moves: between two
    of them a job can pause with nothing in flight. `slots`: so many replicas at a time into, and out of, a broker.
    `one_at_a_time`: of each partition one replica is exchanged after the other. `watermark`: no disk fuller than this.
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
    """One target a batch, in their order, and one for the leaders that change with them.

    `drained` are instances that are left without a replica: should one of them die meanwhile, nothing is disturbed.
    """
    changed = list(moves)
    cut = batches(changed, max_bytes=limits.batch_bytes, max_moves=limits.batch_moves)
    found = []
    for number, batch in enumerate(cut, 1):
        size = sum(m.copied_bytes for m in batch)
        args = Batch(
            throttle=limits.throttle,
            slots=limits.slots,
            one_at_a_time=limits.one_at_a_time,
            watermark=limits.watermark,
            moves={m.partition: Replicas(old=m.old, new=m.new, bytes=m.size_bytes) for m in batch},
            taken_down=tuple(sorted(drained)),
        )
        found.append(
            Target(
                name=f"{cluster}/kafka batch {number}",
                acts=(GATE, THROTTLE, MOVE, UNTHROTTLE) if size else (GATE, MOVE),
                rank=number,
                role="batch",
                note=f"{plural(len(batch), 'partition')}, {format_size(size)}",
                args=as_json(args),
            )
        )
    leaders = sorted(m.partition for m in changed if m.new[0] != m.old[0] or m.new[0] in m.added)
    if leaders:
        found.append(
            Target(
                name=f"{cluster}/kafka leaders",
                acts=(restart.ELECT,),
                rank=len(cut) + 1,
                role="leaders",
                note=f"{plural(len(leaders), 'partition')} with another preferred leader",
                args=as_json(restart.Election(partitions=tuple(leaders))),
            )
        )
    return tuple(found)


FORMER_EMPTY = "require-empty"
"""What older plans call EMPTY."""
UNREGISTER = "unregister"
"""The controllers forget the broker."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Decommission:
    """What the step that takes a broker out is told: its number."""

    broker: int


def decommission_target(
    cluster: KafkaView, broker: str, *, rank: int, why_no_service: Callable[[str], str | None]
) -> Target:
    """After a drain: the broker (by number or name) is empty, is stopped, is forgotten. Raises UsageError.

    `why_no_service` tells why the service of an instance cannot be asked about, or None. One that is down for good may
    have lost its host, or its place in the inventory, and needs no stop then.
    """
    words = {n: (str(number), n, n.rpartition("/")[2]) for n, number in cluster.node_ids.items() if cluster.is_broker(n)}
    found = {n: cluster.node_ids[n] for n in words if broker in words[n]}
    if not found and broker.isdecimal() and cluster.is_down(int(broker)):
        found = {cluster.name(int(broker)): int(broker)}
    if len(found) != 1:
        raise UsageError(f"{broker} is {len(found)} brokers of the inventory", hint="bdops kafka status")
    ((name, number),) = found.items()
    is_broker = name in cluster.servers and cluster.is_broker(name)
    if is_broker:
        why = why_no_service(name)
    elif name in cluster.servers:
        why = "it is no broker any more, and does something else"
    else:
        why = "it is not in the inventory"
    # One that recovers its logs after a crash is out as well, and comes back.
    lost = why is not None and cluster.is_down(number) and not (is_broker and cluster.is_starting(number))
    return Target(
        name=name,
        instance=None if lost else name,
        acts=(EMPTY, UNREGISTER) if lost else (EMPTY, "stop", UNREGISTER),
        rank=rank,
        role="broker",
        note=f"its registration alone goes, its service is left as it is: {why}"
        if lost
        else f"for good: take it out of the inventory afterwards{_vote_of(cluster, number)}",
        args=as_json(Decommission(broker=number)),
    )


def emptied(cluster: KafkaView, instances: Collection[str]) -> KafkaState:
    """The state without what a drain of these brokers mends: their partitions, their full disks, moves in flight."""
    state, gone = cluster.state, {cluster.node_ids[name] for name in instances if name in cluster.node_ids}
    topics = tuple(
        replace(topic, partitions=tuple(p for p in topic.partitions if gone.isdisjoint(p.replicas)))
        for topic in state.topics or ()
    )
    # What could not be read stays None.
    return replace(
        state,
        topics=state.topics and topics,
        reassignments=state.reassignments and (),
        volumes=state.volumes and tuple(v for v in state.volumes if v.broker not in gone),
        log_dirs=state.log_dirs and tuple(v for v in state.log_dirs if v.broker not in gone),
    )


def _vote_of(cluster: KafkaView, number: int) -> str:
    """What is lost with a broker that is a controller too: its vote counts for the majority, used or not."""
    quorum = cluster.state.quorum
    if quorum is None or number not in {v.id for v in quorum.voters}:
        return ""
    return (
        f"; it is a controller too, and its vote is missing from then on: {len(quorum.voters) - 1} of "
        f"{len(quorum.voters)} are left. `kafka-metadata-quorum.sh remove-controller` takes it out (Kafka 3.9; not "
        "where controller.quorum.voters is set)"
    )


def batch_progress(state: KafkaState, batch: Batch) -> Progress:
    """Whether all moves of a batch are done."""
    if state.topics is None or state.reassignments is None:
        return pending("the moves to be readable")
    left = [s.move.partition for s in stands(state, moves_of(batch)) if s.phase not in ("done", "gone")]
    return pending(f"{plural(len(left), 'partition')} to be moved: {format_list(left, 3)}") if left else DONE


def way_back(state: KafkaState, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Targets that take back what steps have moved, whether they were finished or not. Raises StateUnknown."""
    if state.topics is None or state.reassignments is None:
        raise StateUnknown("topics cannot be read", where=state.cluster)
    back, changed, too_few = [], [], []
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
        for s in stands(state, moves_of(batch)):
            name, had = s.move.partition, len(s.move.old)
            if s.phase == "foreign" or s.has_more:
                changed.append(name)
            elif had < len(s.replicas) and had < (required_in_sync(state, split_partition(name)[0], had) or 0):
                too_few.append(name)
            elif s.phase != "gone" and s.replicas != s.move.old:
                back.append(
                    PartitionMove(
                        partition=s.move.partition, old=s.replicas, new=s.move.old, size_bytes=s.move.size_bytes
                    )
                )
    return (
        *move_targets(state.cluster, back, limits),
        *not_undone(changed, "somebody has changed the replicas since. Has a move just ended? Then undo again"),
        *not_undone(too_few, "there would be fewer replicas than min.insync.replicas, and writes can fail then"),
    )
