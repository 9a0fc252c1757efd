"""Which feature levels an upgrade raises, and which of them an older release cannot read."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass

from bdops.components.kafka.facts.versions import METADATA_VERSION, release_key, release_of_level

ELIGIBLE_LEADERS = "eligible.leader.replicas.version"
KRAFT_VERSION = "kraft.version"

_RELEASES = {
    KRAFT_VERSION: ("3.9", "4.1"),
    "group.version": ("4.0", "4.0"),
    "transaction.version": ("4.0", "4.0"),
    ELIGIBLE_LEADERS: ("4.0", "4.1"),
    "share.version": ("4.1", "4.2"),
    "streams.version": ("4.1", "4.2"),
}
"""For each feature, the first release that supports it, and the first in which an upgrade turns it on.

In between it is a preview, or only available to new clusters (KIP-853, KIP-932, KIP-966, KIP-1071).
"""


@dataclass(frozen=True, slots=True)
class FeatureChange:
    """A feature with its finalized level and its new one. Level 0 means off."""

    name: str
    old: int
    new: int

    def __str__(self) -> str:
        return f"{self.name} {describe_level(self.name, self.old)} to {describe_level(self.name, self.new)}"


def describe_level(feature: str, level: int) -> str:
    """Return a level, with its release for metadata.version."""
    release = release_of_level(level) if feature == METADATA_VERSION else None
    return f"{level} ({release})" if release else str(level)


def features_to_raise(
    finalized: Mapping[str, int], supported: Collection[Mapping[str, int]], release: str
) -> tuple[FeatureChange, ...]:
    """Return the known, stable features that can be raised, given each server's highest levels."""
    stable = (name for name, (_, since) in _RELEASES.items() if release_key(since) <= release_key(release))
    changes = (
        FeatureChange(name, finalized.get(name, 0), min((levels.get(name, 0) for levels in supported), default=0))
        for name in (METADATA_VERSION, *stable)
    )
    return tuple(change for change in changes if change.new > change.old)


def features_beyond(finalized: Mapping[str, int], release: str) -> tuple[str, ...]:
    """Return the finalized features that keep a server of this release from starting. Unknown ones count."""

    def first_release(name: str, level: int) -> str | None:
        return release_of_level(level) if name == METADATA_VERSION else _RELEASES.get(name, (None,))[0]

    return tuple(
        f"{name} is {describe_level(name, level)}"
        for name, level in sorted(finalized.items())
        if level and ((first := first_release(name, level)) is None or release_key(first) > release_key(release))
    )
