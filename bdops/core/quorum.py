"""Quorum arithmetic for ZooKeeper, KRaft, JournalNodes and Elasticsearch masters."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass


def majority(configured: int) -> int:
    """Return the votes needed among the configured voters. Raises ValueError if there is no voter."""
    if configured < 1:
        raise ValueError("a quorum has at least one configured voter")
    return configured // 2 + 1


@dataclass(frozen=True, slots=True)
class Quorum:
    """The configured voters, and those that are running and caught up with the leader.

    `at_least` is a configured minimum, which can exceed a majority in Elasticsearch before version 7.
    """

    configured: frozenset[str]
    caught_up: frozenset[str]
    at_least: int = 0

    @classmethod
    def of(cls, configured: Iterable[str], caught_up: Iterable[str], *, at_least: int | None = None) -> Quorum:
        """Caught-up servers that are not configured as voters (observers) do not count."""
        voters = frozenset(configured)
        return cls(voters, frozenset(caught_up) & voters, at_least or 0)

    @property
    def needed(self) -> int:
        return max(majority(len(self.configured)), self.at_least)

    @property
    def has_majority(self) -> bool:
        return len(self.caught_up) >= self.needed

    @property
    def spare(self) -> int:
        """The number of caught-up voters that can stop without losing the majority. Negative if it is lost."""
        return len(self.caught_up) - self.needed
