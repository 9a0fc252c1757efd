"""What breaks while moves go on: a log directory that goes offline, a partition that loses a copy."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field

from bdops.components.kafka.facts.cluster import broker_label, broker_labels, instance_names, live_brokers
from bdops.components.kafka.operations.reassign.moves import PartitionMove
from bdops.components.kafka.state import KafkaState, LogDir, partition_name
from bdops.core.units import format_list, plural
from bdops.errors import OperationFailed

Copy = tuple[str, int]
"""A partition, and the broker that has this copy of it."""


@dataclass
class Losses:
    """Tells new losses from those that were there when the run began. One for all batches of a run."""

    seen_online: set[tuple[int, str]] = field(default_factory=set)
    """Log directories, as broker and path."""
    known_copies: frozenset[Copy] | None = None
    last_copies: frozenset[Copy] = frozenset()

    def look(self, state: KafkaState, moves: Sequence[PartitionMove] = (), drained: Collection[str] = ()) -> None:
        """Raise OperationFailed for a log directory that went offline since, or a copy that was lost.

        Nobody misses the copies that the moves take away, nor those on `drained` instances. A copy must be offline in
        two readings: its broker may only have been slow to report.
        """
        copies = offline_copies(state)
        known = copies if self.known_copies is None else self.known_copies
        # What has come back and is lost once more is news again.
        self.known_copies = known & copies
        dirs = [d for d in state.log_dirs or () if d.error and (d.broker, d.path) in self.seen_online]
        if dirs:
            raise dir_lost(state, dirs, copies - known)
        self.seen_online |= {(d.broker, d.path) for d in state.log_dirs or () if not d.error}
        given_up = {(m.partition, b) for m in moves for b in m.removed}
        out = {b for b, name in instance_names(state).items() if name in drained}
        found = frozenset(c for c in copies - known - given_up if c[1] not in out)
        if lost := found & self.last_copies:
            raise _copies_lost(state, lost)
        self.last_copies = found


def offline_copies(state: KafkaState) -> frozenset[Copy]:
    """The copies on failed disks and on brokers that are down."""
    return frozenset((partition_name(t.name, p.id), b) for t, p in state.partitions() for b in p.offline)


def dir_lost(state: KafkaState, dirs: Sequence[LogDir], copies: Collection[Copy]) -> OperationFailed:
    """The error for offline directories. It names those of the `copies` that are on their brokers."""
    names = instance_names(state)
    where = [f"{d.path} of broker {broker_label(d.broker, names)} ({d.error})" for d in dirs]
    hurt = sorted({partition for partition, broker in copies if broker in {d.broker for d in dirs}})
    what = f"; {plural(len(hurt), 'partition')} lost a copy: {format_list(hurt, 4)}" if hurt else ""
    return OperationFailed(
        f"a log directory went offline: {format_list(where, 4)}{what}",
        where=f"broker {dirs[0].broker}",
        # The way to go on is added behind it.
        hint="`bdops jobs abort` cancels what is in flight; or mend the disk (bdops kafka log-dirs)",
        code="LOG_DIR_LOST",
    )


def _copies_lost(state: KafkaState, copies: Collection[Copy]) -> OperationFailed:
    names = instance_names(state)
    brokers = sorted({broker for _, broker in copies})
    down = [b for b in brokers if b not in live_brokers(state)]
    one = len(brokers) == 1
    what = ("is down" if one else "are down") if down == brokers else ("has" if one else "have") + " a failed disk"
    why = f"{'broker' if one else 'brokers'} {broker_labels(brokers, names)} {what}"
    hurt = sorted({partition for partition, _ in copies})
    return OperationFailed(
        f"{plural(len(hurt), 'partition')} lost a copy meanwhile: {format_list(hurt, 4)}; {why}",
        where=f"broker {brokers[0]}",
        hint="repair that first: bdops why",
        code="COPIES_LOST",
    )
