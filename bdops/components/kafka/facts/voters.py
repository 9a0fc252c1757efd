"""The replicas of the metadata log. A vote belongs to a node ID together with a metadata directory (KIP-853)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from bdops.components.kafka.facts.servers import MAX_BEHIND_MS
from bdops.core.units import format_duration


@dataclass(frozen=True, slots=True, order=True)
class ReplicaKey:
    """A node ID and the `directory.id` of its meta.properties, which is empty for the voters of a static quorum."""

    id: int
    directory: str


@dataclass(frozen=True, slots=True)
class Listener:
    """An endpoint at which the other controllers reach a voter."""

    name: str
    host: str
    port: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Replica:
    """A voter or an observer. Both times use the leader's clock, and `lag_ms` is None if it has never caught up."""

    key: ReplicaKey
    lag_ms: int | None
    fetched_at_ms: int


@dataclass(frozen=True, slots=True, kw_only=True)
class VoterSet:
    """The quorum as its leader describes it. `closed` has the node IDs whose controller port refuses connections."""

    leader_id: int
    voters: tuple[Replica, ...]
    observers: tuple[Replica, ...] = ()
    listeners: Mapping[int, tuple[Listener, ...]] = field(default_factory=dict)
    closed: frozenset[int] = frozenset()
    max_behind_ms: float = MAX_BEHIND_MS

    @property
    def is_dynamic(self) -> bool:
        return all(voter.key.directory for voter in self.voters)

    @property
    def keys(self) -> frozenset[ReplicaKey]:
        return frozenset(voter.key for voter in self.voters)

    def voter(self, node_id: int) -> ReplicaKey | None:
        return next((key for key in self.keys if key.id == node_id), None)

    def current(self, node_id: int) -> ReplicaKey | None:
        """Return the directory with which a server has fetched last."""
        own = [r for r in (*self.voters, *self.observers) if r.key.id == node_id]
        return max(own, key=lambda r: r.fetched_at_ms).key if own else None

    def follows(self, key: ReplicaKey) -> bool:
        """Return whether the leader counts a replica as caught up, which it still does just after the replica died."""
        lag_ms = self._lag_ms(key)
        return lag_ms is not None and lag_ms < self.max_behind_ms

    def why_not_in_sync(self, key: ReplicaKey) -> str | None:
        """Return why a replica would not count toward a majority, or None if it would."""
        if self.current(key.id) not in (key, None):
            return "its server now uses another metadata directory"
        if key.id in self.closed:
            return "its controller port is closed"
        if (lag_ms := self._lag_ms(key)) is None:
            return "it has not caught up with the leader"
        return None if self.follows(key) else f"it is {format_duration(lag_ms / 1000)} behind the leader"

    def _lag_ms(self, key: ReplicaKey) -> int | None:
        return next((r.lag_ms for r in (*self.voters, *self.observers) if r.key == key), None)
