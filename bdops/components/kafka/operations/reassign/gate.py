"""The gate before each batch of moves: disks, in-sync replicas, brokers, other people's reassignments. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from bdops.components.kafka.facts.cluster import down_brokers, live_brokers, required_in_sync
from bdops.components.kafka.facts.volumes import cordoned_brokers, pending_replicas, volumes
from bdops.components.kafka.operations.reassign.moves import PartitionMove, Stand, stands
from bdops.components.kafka.state import KafkaState, Partition, partition_name
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.units import format_size, plural
from bdops.placement.packing import packed

RULES: Mapping[str, str] = {
    "KAFKA_MOVE_UNREAD": "a reading that the gate of a move needs is missing",
    "KAFKA_MOVE_BROKER": "a broker that gives or gets a replica is down or not known, or a receiver is cordoned",
    "KAFKA_MOVE_FOREIGN": "replicas are not what the plan found, or somebody else moves them: that is never cancelled",
    "KAFKA_MOVE_ISR": "partitions are under min.insync.replicas, or under-replicated, and this job does not mend it",
    "KAFKA_MOVE_DISK": "a broker's disks would be fuller than the watermark while old and new copies coexist",
}
"""Every rule that the gate of a move can name, with its meaning."""

READINGS = frozenset({"servers", "brokers", "topics", "topic_configs", "broker_configs", "reassignments", "log_dirs"})
"""What moves need to be read."""

_NEEDED = ("brokers", "topics", "reassignments", "log_dirs", "topic_configs", "broker_configs")


def obstacles(
    state: KafkaState, moves: Sequence[PartitionMove], *, watermark: float, job: Sequence[PartitionMove] = ()
) -> tuple[Reason, ...]:
    """Why a batch of moves must not go on now; none when it may. `job` are the moves of all batches."""
    if missing := unknown_reason(state, _NEEDED, "KAFKA_MOVE_UNREAD"):
        return (missing,)
    found = stands(state, moves)
    return tuple(
        reason
        for part in (
            _brokers(state, found),
            _cordoned(state, found),
            _foreign(found),
            _in_sync(state, (*job, *moves)),
            _disks(state, found, watermark),
        )
        for reason in part
    )


def _brokers(state: KafkaState, found: Sequence[Stand]) -> Iterator[Reason]:
    live = {b.id for b in state.brokers or () if not b.fenced} - down_brokers(state)
    needed: dict[int, int] = {}
    for stand in found:
        if stand.phase in ("waiting", "moving"):
            # A dead broker may well lose its replicas: only those that stay, or come, must be there.
            for broker in stand.move.new:
                needed[broker] = needed.get(broker, 0) + 1
    for broker, count in sorted(needed.items()):
        if broker not in live:
            harm = f"it is not serving, and {plural(count, 'partition')} of this batch are to have a replica there"
            yield _reason("KAFKA_MOVE_BROKER", Permission.WAIT, [f"broker {broker}"], harm)


def _cordoned(state: KafkaState, found: Sequence[Stand]) -> Iterator[Reason]:
    receivers = {broker for stand in found if stand.phase == "waiting" for broker in stand.move.added}
    for broker in sorted(receivers & cordoned_brokers(state.log_dirs or ())):
        harm = "it was cordoned after the plan was made. Abort the job, and plan again"
        yield _reason("KAFKA_MOVE_BROKER", Permission.REFUSE, [f"broker {broker}"], harm)


def _foreign(found: Sequence[Stand]) -> Iterator[Reason]:
    names = [s.move.partition for s in found if s.phase == "foreign"]
    if names:
        first = next(s for s in found if s.phase == "foreign")
        harm = f"{names[0]} has, or will have, {list(first.replicas)}; the plan was made for {list(first.move.old)}"
        yield _reason("KAFKA_MOVE_FOREIGN", Permission.REFUSE, names, harm)
    elif more := [s.move.partition for s in found if s.has_more]:
        harm = "a replica was added after the plan was made, and the move would drop it. Abort the job, and plan again"
        yield _reason("KAFKA_MOVE_FOREIGN", Permission.WAIT, more, harm)


def _in_sync(state: KafkaState, job: Sequence[PartitionMove]) -> Iterator[Reason]:
    """Partitions that lack replicas, but for those that the job itself mends, or moves.

    Nobody catches up on a broker that is down and that the job takes replicas off, so moves slow nobody down there.
    """
    ours = {m.partition: m for m in job}
    flying = {r.partition for r in state.reassignments or ()}
    lost = down_brokers(state) & {b for m in job for b in m.removed} - {b for m in job for b in m.new}
    live = frozenset(live_brokers(state))
    under_min, under_replicated = [], []
    for topic, p in state.partitions():
        if len(p.isr) == len(p.replicas) or set(p.expected_isr) - set(p.isr) <= lost:
            continue
        name = partition_name(topic.name, p.id)
        least = required_in_sync(state, topic.name, len(p.replicas))
        if least is not None and len(p.isr) < least:
            if name not in ours or not _mends(ours[name], p, least, live):
                under_min.append(name)
        elif name not in ours and name not in flying:
            under_replicated.append(name)
    if under_min:
        harm = "fewer replicas in sync than min.insync.replicas: writes with acks=all fail"
        yield _reason("KAFKA_MOVE_ISR", Permission.WAIT, under_min, harm, acceptable=True)
    if under_replicated:
        harm = "replicas are not in sync: moves would slow down their catching up"
        yield _reason("KAFKA_MOVE_ISR", Permission.WAIT, under_replicated, harm, acceptable=True)


def _mends(move: PartitionMove, now: Partition, least: int, live: frozenset[int]) -> bool:
    """Whether a partition takes writes again after its move, without those that lag now."""
    return sum(b in now.isr or (b in live and b not in move.old) for b in move.new) >= min(least, len(move.new))


def _disks(state: KafkaState, found: Sequence[Stand], watermark: float) -> Iterator[Reason]:
    """Each replica that comes must find a disk with room. What others copy counts as if it were there already."""
    ours = {s.move.partition for s in found}
    rooms: dict[int, list[int]] = {}
    for volume in volumes(
        state.log_dirs or (),
        [d.replicas for d in state.log_dirs or ()],
        [c for c in pending_replicas(state) if c.partition not in ours],
    ):
        rooms.setdefault(volume.broker, []).append(volume.room_bytes(watermark))
    there = {(d.broker, p): size for d in state.log_dirs or () for p, size in d.replicas.items() if p in ours}
    coming: dict[int, list[int]] = {}
    for stand in found:
        if stand.phase in ("waiting", "moving"):
            for broker in stand.move.added:
                rest = stand.move.size_bytes - there.get((broker, stand.move.partition), 0)
                coming.setdefault(broker, []).append(max(0, rest))
    for broker, sizes in sorted(coming.items()):
        if broker in rooms and -1 in packed(rooms[broker], sorted(sizes, reverse=True)):
            disks, room = plural(len(rooms[broker]), "disk"), format_size(sum(rooms[broker]))
            harm = (
                f"{plural(len(sizes), 'replica')} with {format_size(sum(sizes))} come, and its {disks} can take {room}"
                f" until {watermark:.0%} of one is used"
            )
            yield _reason("KAFKA_MOVE_DISK", Permission.REFUSE, [f"broker {broker}"], harm, acceptable=True)


def _reason(rule: str, verdict: Permission, objects: Sequence[str], harm: str, *, acceptable: bool = False) -> Reason:
    return Reason(rule=rule, verdict=verdict, objects=tuple(objects), harm=harm, acceptable=acceptable)
