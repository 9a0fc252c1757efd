"""The gate before each batch of moves. It checks disks, in-sync replicas, brokers and other reassignments."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from bdops.components.kafka.facts.cluster import down_brokers, live_brokers, required_in_sync
from bdops.components.kafka.facts.volumes import cordoned_brokers, pending_replicas, volumes
from bdops.components.kafka.operations.reassign.moves import MoveStatus, PartitionMove, move_statuses
from bdops.components.kafka.state import KafkaState, Partition, partition_name
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.units import format_size, plural
from bdops.placement.packing import packed

RULES: Mapping[str, str] = {
    "KAFKA_MOVE_UNREAD": "data that the gate needs could not be collected",
    "KAFKA_MOVE_BROKER": "a broker that must hold a replica is down or unknown, or a target broker is cordoned",
    "KAFKA_MOVE_FOREIGN": "the replicas differ from the plan, or another client is moving them; bdops never cancels "
    "that",
    "KAFKA_MOVE_ISR": "partitions are under min.insync.replicas or under-replicated, and this job does not repair them",
    "KAFKA_MOVE_DISK": "a broker's disks would exceed the watermark while old and new replicas coexist",
}
"""The meaning of each rule, for the documentation."""

MOVE_FIELDS = frozenset(
    {"servers", "brokers", "topics", "topic_configs", "broker_configs", "reassignments", "log_dirs"}
)
"""The state fields that moves need."""

_NEEDED = ("brokers", "topics", "reassignments", "log_dirs", "topic_configs", "broker_configs")


def obstacles(
    state: KafkaState, moves: Sequence[PartitionMove], *, watermark: float, job: Sequence[PartitionMove] = ()
) -> tuple[Reason, ...]:
    """Return the reasons against running a batch now. `job` has the moves of all batches."""
    if missing := unknown_reason(state, _NEEDED, "KAFKA_MOVE_UNREAD"):
        return (missing,)
    statuses = move_statuses(state, moves)
    return tuple(
        reason
        for part in (
            _brokers(state, statuses),
            _cordoned(state, statuses),
            _foreign(statuses),
            _in_sync(state, (*job, *moves)),
            _disks(state, statuses, watermark),
        )
        for reason in part
    )


def _brokers(state: KafkaState, statuses: Sequence[MoveStatus]) -> Iterator[Reason]:
    live = {b.id for b in state.brokers or () if not b.fenced} - down_brokers(state)
    needed: dict[int, int] = {}
    for status in statuses:
        if status.phase in ("waiting", "moving"):
            # Replicas may be removed from a dead broker. Only the brokers that keep or receive one must be up.
            for broker in status.move.new:
                needed[broker] = needed.get(broker, 0) + 1
    for broker, count in sorted(needed.items()):
        if broker not in live:
            harm = f"it is not serving, and this batch needs it for {plural(count, 'partition')}"
            yield _reason("KAFKA_MOVE_BROKER", Permission.WAIT, [f"broker {broker}"], harm)


def _cordoned(state: KafkaState, statuses: Sequence[MoveStatus]) -> Iterator[Reason]:
    receivers = {broker for status in statuses if status.phase == "waiting" for broker in status.move.added}
    for broker in sorted(receivers & cordoned_brokers(state.log_dirs or ())):
        harm = "it was cordoned after the plan was made. Abort the job, and plan again"
        yield _reason("KAFKA_MOVE_BROKER", Permission.REFUSE, [f"broker {broker}"], harm)


def _foreign(statuses: Sequence[MoveStatus]) -> Iterator[Reason]:
    names = [s.move.partition for s in statuses if s.phase == "foreign"]
    if names:
        first = next(s for s in statuses if s.phase == "foreign")
        harm = f"{names[0]} has, or will have, {list(first.replicas)}; the plan was made for {list(first.move.old)}"
        yield _reason("KAFKA_MOVE_FOREIGN", Permission.REFUSE, names, harm)
    elif extended := [s.move.partition for s in statuses if s.has_more]:
        harm = "a replica was added after the plan was made, and the move would drop it. Abort the job, and plan again"
        yield _reason("KAFKA_MOVE_FOREIGN", Permission.WAIT, extended, harm)


def _in_sync(state: KafkaState, job: Sequence[PartitionMove]) -> Iterator[Reason]:
    """Report the partitions that lack replicas, except those that the job repairs or moves.

    Replicas on a dead broker that the job drains are ignored, because they are not catching up.
    """
    ours = {m.partition: m for m in job}
    running = {r.partition for r in state.reassignments or ()}
    lost = down_brokers(state) & {b for m in job for b in m.removed} - {b for m in job for b in m.new}
    live = frozenset(live_brokers(state))
    under_min, under_replicated = [], []
    for topic, p in state.partitions():
        if len(p.isr) == len(p.replicas) or set(p.expected_isr) - set(p.isr) <= lost:
            continue
        name = partition_name(topic.name, p.id)
        required = required_in_sync(state, topic.name, len(p.replicas))
        if required is not None and len(p.isr) < required:
            if name not in ours or not _repairs(ours[name], p, required, live):
                under_min.append(name)
        elif name not in ours and name not in running:
            under_replicated.append(name)
    if under_min:
        harm = "fewer replicas in sync than min.insync.replicas: writes with acks=all fail"
        yield _reason("KAFKA_MOVE_ISR", Permission.WAIT, under_min, harm, acceptable=True)
    if under_replicated:
        harm = "replicas are out of sync, and moves would slow their recovery"
        yield _reason("KAFKA_MOVE_ISR", Permission.WAIT, under_replicated, harm, acceptable=True)


def _repairs(move: PartitionMove, current: Partition, required: int, live: frozenset[int]) -> bool:
    """Return whether a partition accepts writes after its move, without the replicas that lag now."""
    return sum(b in current.isr or (b in live and b not in move.old) for b in move.new) >= min(required, len(move.new))


def _disks(state: KafkaState, statuses: Sequence[MoveStatus], watermark: float) -> Iterator[Reason]:
    """Check that every new replica fits on a disk. Other clients' running copies count at their final size."""
    ours = {s.move.partition for s in statuses}
    capacities: dict[int, list[int]] = {}
    for volume in volumes(
        state.log_dirs or (),
        [d.replicas for d in state.log_dirs or ()],
        [c for c in pending_replicas(state) if c.partition not in ours],
    ):
        capacities.setdefault(volume.broker, []).append(volume.room_bytes(watermark))
    copied = {(d.broker, p): size for d in state.log_dirs or () for p, size in d.replicas.items() if p in ours}
    incoming: dict[int, list[int]] = {}
    for status in statuses:
        if status.phase in ("waiting", "moving"):
            for broker in status.move.added:
                rest = status.move.size_bytes - copied.get((broker, status.move.partition), 0)
                incoming.setdefault(broker, []).append(max(0, rest))
    for broker, sizes in sorted(incoming.items()):
        if broker in capacities and -1 in packed(capacities[broker], sorted(sizes, reverse=True)):
            disks, capacity = plural(len(capacities[broker]), "disk"), format_size(sum(capacities[broker]))
            harm = (
                f"it would receive {plural(len(sizes), 'replica')} with {format_size(sum(sizes))}, but its "
                f"{disks} can take only {capacity} below the watermark of {watermark:.0%}"
            )
            yield _reason("KAFKA_MOVE_DISK", Permission.REFUSE, [f"broker {broker}"], harm, acceptable=True)


def _reason(rule: str, verdict: Permission, objects: Sequence[str], harm: str, *, acceptable: bool = False) -> Reason:
    return Reason(rule=rule, verdict=verdict, objects=tuple(objects), harm=harm, acceptable=acceptable)
