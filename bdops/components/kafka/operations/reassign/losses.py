"""Detect log directories and replicas that fail while moves run."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field

from bdops.components.kafka.facts.cluster import broker_label, broker_labels, instance_names, live_brokers
from bdops.components.kafka.operations.reassign.moves import PartitionMove
from bdops.components.kafka.state import KafkaState, LogDir, partition_name
from bdops.core.units import format_list, plural
from bdops.errors import OperationFailed

Replica = tuple[str, int]
"""A partition and the broker of one of its replicas."""


@dataclass
class FailureMonitor:
    """Separates new failures from those that predate the run. All batches of a run share one instance."""

    seen_online: set[tuple[int, str]] = field(default_factory=set)
    """Log directories, as broker and path."""
    known_copies: frozenset[Replica] | None = None
    last_copies: frozenset[Replica] = frozenset()

    def observe(self, state: KafkaState, moves: Sequence[PartitionMove] = (), drained: Collection[str] = ()) -> None:
        """Raise OperationFailed if a log directory or replica has gone offline since the run began.

        Replicas that the moves remove, or that are on `drained` instances, do not count. A replica must be offline in
        two polls, because its broker may only be slow to report.
        """
        copies = offline_replicas(state)
        known = copies if self.known_copies is None else self.known_copies
        # A replica that recovers and fails again is a new failure.
        self.known_copies = known & copies
        dirs = [d for d in state.log_dirs or () if d.error and (d.broker, d.path) in self.seen_online]
        if dirs:
            raise log_dir_error(state, dirs, copies - known)
        self.seen_online |= {(d.broker, d.path) for d in state.log_dirs or () if not d.error}
        removed = {(m.partition, b) for m in moves for b in m.removed}
        drained_ids = {b for b, name in instance_names(state).items() if name in drained}
        offline = frozenset(c for c in copies - known - removed if c[1] not in drained_ids)
        if lost := offline & self.last_copies:
            raise _replica_error(state, lost)
        self.last_copies = offline


def offline_replicas(state: KafkaState) -> frozenset[Replica]:
    """Return the replicas on failed disks and stopped brokers."""
    return frozenset((partition_name(t.name, p.id), b) for t, p in state.partitions() for b in p.offline)


def log_dir_error(state: KafkaState, dirs: Sequence[LogDir], copies: Collection[Replica]) -> OperationFailed:
    """Return the error for offline directories, naming the offline replicas on their brokers."""
    names = instance_names(state)
    where = [f"{d.path} of broker {broker_label(d.broker, names)} ({d.error})" for d in dirs]
    affected = sorted({partition for partition, broker in copies if broker in {d.broker for d in dirs}})
    problem = f"; {plural(len(affected), 'partition')} lost a replica: {format_list(affected, 4)}" if affected else ""
    return OperationFailed(
        f"a log directory went offline: {format_list(where, 4)}{problem}",
        where=f"broker {dirs[0].broker}",
        # The engine appends the command that resumes the job.
        hint="Cancel the running moves with `bdops jobs abort`, or repair the disk (see `bdops kafka log-dirs`).",
        code="LOG_DIR_LOST",
    )


def _replica_error(state: KafkaState, copies: Collection[Replica]) -> OperationFailed:
    names = instance_names(state)
    brokers = sorted({broker for _, broker in copies})
    down = [b for b in brokers if b not in live_brokers(state)]
    is_single = len(brokers) == 1
    problem = (
        ("is down" if is_single else "are down")
        if down == brokers
        else ("has" if is_single else "have") + " a failed disk"
    )
    reason = f"{'broker' if is_single else 'brokers'} {broker_labels(brokers, names)} {problem}"
    affected = sorted({partition for partition, _ in copies})
    return OperationFailed(
        f"{plural(len(affected), 'partition')} lost a replica during the move: {format_list(affected, 4)}; {reason}",
        where=f"broker {brokers[0]}",
        hint="Repair that first. Run `bdops why` for the cause.",
        code="COPIES_LOST",
    )
