"""Monitor a running batch: phases, copied bytes, failed brokers and stalls."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from bdops.components.kafka.facts.cluster import down_brokers
from bdops.components.kafka.operations.reassign import throttle
from bdops.components.kafka.operations.reassign.losses import FailureMonitor
from bdops.components.kafka.operations.reassign.moves import MoveStatus, PartitionMove, move_statuses
from bdops.components.kafka.state import KafkaState
from bdops.core.units import format_duration, format_list, format_size, plural
from bdops.errors import BdopsError, OperationFailed
from bdops.jobs.progress_timeout import ProgressTimeout

STALLED_S = 900.0
UNREADABLE_S = 60.0
DOWN_POLLS = 2
RATE_WINDOW_S = 60.0
STALE_S = 30.0
"""A broker's metadata may show a removed replica for this long."""


@dataclass
class BatchMonitor:
    """The progress of one batch. `losses` covers the whole run, and `drained` instances may fail without harm."""

    moves: Sequence[PartitionMove]
    losses: FailureMonitor
    drained: Collection[str] = ()
    copied: list[tuple[float, int]] = field(default_factory=list)
    in_sync_before: Mapping[str, int] | None = None
    down_polls: int = 0
    timeout: ProgressTimeout = field(default_factory=lambda: ProgressTimeout("the moves", UNREADABLE_S))
    last_change_s: float = field(default_factory=time.monotonic)
    last_marker: tuple[int, int] = (0, 0)
    extended_since_s: Mapping[str, float] = field(default_factory=dict)

    def observe(self, state: KafkaState) -> tuple[MoveStatus, ...]:
        """Return each move's status, or nothing if the cluster is temporarily unreadable.

        Raises BdopsError to pause.
        """
        now = time.monotonic()
        if state.topics is None or state.reassignments is None or state.brokers is None:
            self.timeout.record(next(iter(state.unread.values()), "no response"))
            return ()
        self.timeout.record(None)
        if self.in_sync_before is None:
            self.in_sync_before = throttle.isr_sizes(state)
        statuses = self._hold_back_extended(move_statuses(state, self.moves), now)
        self._require_ours(statuses)
        self._require_brokers(state, statuses)
        self.losses.observe(state, self.moves, self.drained)
        copied = self._copied_bytes(state, statuses)
        self.copied = [(at, n) for at, n in self.copied if now - at <= RATE_WINDOW_S] + [(now, copied)]
        marker = (copied, sum(1 for s in statuses if s.phase == "done"))
        if marker != self.last_marker:
            self.last_marker, self.last_change_s = marker, now
        elif now - self.last_change_s > STALLED_S:
            moving = [s.move.partition for s in statuses if s.phase == "moving"]
            raise OperationFailed(
                f"nothing was copied for {format_duration(STALLED_S)}: {format_list(moving, 4)}",
                hint="Run `bdops kafka check` to look for a full disk, or a throttle below the write rate.",
                code="MOVES_STALLED",
            )
        return statuses

    def shrunk(self, state: KafkaState) -> tuple[str, ...]:
        """Return the partitions whose ISR has shrunk since the batch began, except those under reassignment."""
        moving = {m.partition for m in self.moves} | {r.partition for r in state.reassignments or ()}
        before = self.in_sync_before or {}
        return tuple(p for p, n in throttle.isr_sizes(state).items() if p not in moving and n < before.get(p, 0))

    def describe(self, statuses: Sequence[MoveStatus], rate_bytes_per_s: int | None) -> str:
        """Describe the progress: `9 of 12 partitions to move, 1.2 GiB of 4.0 GiB copied, 48 MiB/s, about 1 m left;
        ...`.
        """
        total = sum(m.copied_bytes for m in self.moves)
        done = sum(1 for s in statuses if s.phase == "done")
        copied = self.copied[-1][1] if self.copied else 0
        text = (
            f"{len(statuses) - done} of {plural(len(statuses), 'partition')} to move, {format_size(copied)} of "
            f"{format_size(total)} copied"
        )
        if len(self.copied) > 1:
            (first_s, first), (last_s, last) = self.copied[0], self.copied[-1]
            speed = (last - first) / max(0.001, last_s - first_s)
            if speed > 0:
                text += f", {format_size(int(speed))}/s, about {format_duration((total - copied) / speed)} left"
        return text + f"; {throttle.describe(rate_bytes_per_s)}"

    def _copied_bytes(self, state: KafkaState, statuses: Sequence[MoveStatus]) -> int:
        sizes = {(d.broker, p): size for d in state.log_dirs or () for p, size in d.replicas.items()}
        copied = 0
        for s in statuses:
            for broker in s.move.added:
                size = s.move.size_bytes
                copied += size if s.phase == "done" else min(size, sizes.get((broker, s.move.partition), 0))
        return copied

    def _hold_back_extended(self, statuses: Sequence[MoveStatus], now_s: float) -> tuple[MoveStatus, ...]:
        """Hold back moves with an extra replica, which they would drop. If it persists, another client has added it."""
        extended = (s.move.partition for s in statuses if s.phase == "waiting" and s.has_more)
        since = self.extended_since_s = {name: self.extended_since_s.get(name, now_s) for name in extended}
        return tuple(
            replace(s, phase="foreign" if now_s - since[s.move.partition] > STALE_S else "moving")
            if s.move.partition in since
            else s
            for s in statuses
        )

    def _require_ours(self, statuses: Sequence[MoveStatus]) -> None:
        foreign = [s for s in statuses if s.phase == "foreign"]
        if foreign:
            s = foreign[0]
            raise OperationFailed(
                f"another client has reassigned {plural(len(foreign), 'partition')}: {s.move.partition} "
                f"has, or will have, {list(s.replicas)}",
                hint="Abort the job and plan again.",
                code="KAFKA_MOVE_FOREIGN",
            )

    def _require_brokers(self, state: KafkaState, statuses: Sequence[MoveStatus]) -> None:
        down = down_brokers(state)
        needed = {b for s in statuses if s.phase in ("moving", "waiting") for b in s.move.new if b in down}
        self.down_polls = self.down_polls + 1 if needed else 0
        if self.down_polls >= DOWN_POLLS:
            error = BdopsError(
                f"broker {', '.join(str(b) for b in sorted(needed))} went down; the running moves continue "
                f"when it is back",
                where=", ".join(f"broker {b}" for b in sorted(needed)),
                hint="Start the broker, or cancel the running moves with `bdops jobs abort` and plan again.",
                code="KAFKA_MOVE_BROKER",
            )
            raise error
