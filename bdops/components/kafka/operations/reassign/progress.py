"""What is seen of a batch's moves while they go on: phases, bytes, who went down, whether it gets on at all."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from bdops.components.kafka.facts.cluster import down_brokers
from bdops.components.kafka.operations.reassign import throttle
from bdops.components.kafka.operations.reassign.losses import Losses
from bdops.components.kafka.operations.reassign.moves import PartitionMove, Stand, stands
from bdops.components.kafka.state import KafkaState
from bdops.core.units import format_duration, format_list, format_size, plural
from bdops.errors import BdopsError, OperationFailed
from bdops.jobs.progress_timeout import ProgressTimeout

STALLED_S = 900.0
UNREADABLE_S = 60.0
DOWN_READINGS = 2
RATE_WINDOW_S = 60.0
STALE_S = 30.0
"""So long a broker's metadata may still show the replica that a move has removed."""


@dataclass
class Watch:
    """One batch's moves over time. `losses` are of the whole run; nobody misses the instances that are `drained`."""

    moves: Sequence[PartitionMove]
    losses: Losses
    drained: Collection[str] = ()
    copied: list[tuple[float, int]] = field(default_factory=list)
    in_sync_before: Mapping[str, int] | None = None
    down_readings: int = 0
    sight: ProgressTimeout = field(default_factory=lambda: ProgressTimeout("the moves", UNREADABLE_S))
    last_change_s: float = field(default_factory=time.monotonic)
    last_sign: tuple[int, int] = (0, 0)
    more_since_s: Mapping[str, float] = field(default_factory=dict)

    def look(self, state: KafkaState) -> tuple[Stand, ...]:
        """Every move's stand; none when the cluster cannot be read for the moment. Raises BdopsError to pause."""
        now = time.monotonic()
        if state.topics is None or state.reassignments is None or state.brokers is None:
            self.sight.record(next(iter(state.unread.values()), "no answer"))
            return ()
        self.sight.record(None)
        if self.in_sync_before is None:
            self.in_sync_before = throttle.in_sync(state)
        found = self._holding_back(stands(state, self.moves), now)
        self._require_ours(found)
        self._require_brokers(state, found)
        self.losses.look(state, self.moves, self.drained)
        copied = self._copied_bytes(state, found)
        self.copied = [(at, n) for at, n in self.copied if now - at <= RATE_WINDOW_S] + [(now, copied)]
        sign = (copied, sum(1 for s in found if s.phase == "done"))
        if sign != self.last_sign:
            self.last_sign, self.last_change_s = sign, now
        elif now - self.last_change_s > STALLED_S:
            left = [s.move.partition for s in found if s.phase == "moving"]
            raise OperationFailed(
                f"nothing was copied for {format_duration(STALLED_S)}: {format_list(left, 4)}",
                hint="a throttle below the write rate, or a full disk: bdops kafka check",
                code="MOVES_STALLED",
            )
        return found

    def shrunk(self, state: KafkaState) -> tuple[str, ...]:
        """Partitions that lost an in-sync replica since, but for those that are moved by whomever."""
        moving = {m.partition for m in self.moves} | {r.partition for r in state.reassignments or ()}
        before = self.in_sync_before or {}
        return tuple(p for p, n in throttle.in_sync(state).items() if p not in moving and n < before.get(p, 0))

    def words(self, found: Sequence[Stand], rate_bytes_per_s: int | None) -> str:
        """`3 of 12 partitions, 1.2 of 4.0 GB, 48 MB/s, about 1 m left; throttle 50 MB/s a broker`."""
        total = sum(m.copied_bytes for m in self.moves)
        done = sum(1 for s in found if s.phase == "done")
        copied = self.copied[-1][1] if self.copied else 0
        text = f"{done} of {plural(len(found), 'partition')}, {format_size(copied)} of {format_size(total)}"
        if len(self.copied) > 1:
            (first_s, first), (last_s, last) = self.copied[0], self.copied[-1]
            speed = (last - first) / max(0.001, last_s - first_s)
            if speed > 0:
                text += f", {format_size(int(speed))}/s, about {format_duration((total - copied) / speed)} left"
        return text + f"; {throttle.words(rate_bytes_per_s)}"

    def _copied_bytes(self, state: KafkaState, found: Sequence[Stand]) -> int:
        there = {(d.broker, p): size for d in state.log_dirs or () for p, size in d.replicas.items()}
        copied = 0
        for s in found:
            for broker in s.move.added:
                size = s.move.size_bytes
                copied += size if s.phase == "done" else min(size, there.get((broker, s.move.partition), 0))
        return copied

    def _holding_back(self, found: Sequence[Stand], now_s: float) -> tuple[Stand, ...]:
        """A move with one replica too many is not begun: it would drop that. If it lasts, somebody has added it."""
        more = (s.move.partition for s in found if s.phase == "waiting" and s.has_more)
        since = self.more_since_s = {name: self.more_since_s.get(name, now_s) for name in more}
        return tuple(
            replace(s, phase="foreign" if now_s - since[s.move.partition] > STALE_S else "moving")
            if s.move.partition in since
            else s
            for s in found
        )

    def _require_ours(self, found: Sequence[Stand]) -> None:
        foreign = [s for s in found if s.phase == "foreign"]
        if foreign:
            s = foreign[0]
            raise OperationFailed(
                f"{plural(len(foreign), 'partition')} were moved by somebody else meanwhile: "
                f"{s.move.partition} has, or will have, {list(s.replicas)}",
                hint="abort the job and plan anew",
                code="KAFKA_MOVE_FOREIGN",
            )

    def _require_brokers(self, state: KafkaState, found: Sequence[Stand]) -> None:
        down = down_brokers(state)
        needed = {b for s in found if s.phase in ("moving", "waiting") for b in s.move.new if b in down}
        self.down_readings = self.down_readings + 1 if needed else 0
        if self.down_readings >= DOWN_READINGS:
            error = BdopsError(
                f"broker {', '.join(str(b) for b in sorted(needed))} went down, and moves need it; what is in flight "
                "goes on by itself when it is back",
                where=", ".join(f"broker {b}" for b in sorted(needed)),
                hint="`bdops jobs abort` cancels what is in flight, to plan anew; or start the broker",
                code="KAFKA_MOVE_BROKER",
            )
            raise error
