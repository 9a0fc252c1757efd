"""Kafka's releases: which one a server speaks, and which one a level of metadata.version belongs to. Pure."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping

METADATA_VERSION = "metadata.version"
"""The feature that says what the servers of a KRaft cluster may write to each other (KIP-778)."""

PROTOCOL = "inter.broker.protocol.version"
"""As which release a broker speaks to the others, where there is no metadata.version yet: by default as its own."""

FIRST_LEVEL_OF_4_0 = 22

_FIRST_LEVELS = {
    1: "3.0",
    2: "3.1",
    3: "3.2",
    4: "3.3",
    8: "3.4",
    9: "3.5",
    12: "3.6",
    15: "3.7",
    20: "3.8",
    21: "3.9",
    FIRST_LEVEL_OF_4_0: "4.0",
    26: "4.1",
    28: "4.2",
    30: "4.3",
}
"""The first level of each release, from Kafka's MetadataVersion; those of later ones are not known here."""
_LAST_KNOWN = 30

_FORKS_FROM = 1000
"""Forks add requests of their own with such keys. They also take over newer versions of Apache's requests."""


def release_of_level(level: int | None) -> str | None:
    """`3.6` of level 13; None of one that is newer than this table."""
    if level is None or not 0 < level <= _LAST_KNOWN:
        return None
    levels = list(_FIRST_LEVELS)
    return _FIRST_LEVELS[levels[bisect_right(levels, level) - 1]]


def release_of_requests(versions: Mapping[int, tuple[int, int]]) -> str | None:
    """The release of a broker that takes these versions of requests; None of a fork."""
    from kafka.protocol.broker_version_data import infer_broker_version_from_api_versions

    if any(key >= _FORKS_FROM for key in versions):
        return None
    return ".".join(map(str, infer_broker_version_from_api_versions(versions)[:2]))


def order(release: str) -> tuple[int, ...]:
    """A release to be compared: of `3.6`, of `2.8-IV1`, and of `0.11.0`."""
    numbers = [int(n) for n in release.partition("-")[0].split(".") if n.isdigit()]
    return tuple(numbers[:2])


def protocol_of(release: str) -> str:
    """A release as inter.broker.protocol.version takes it: with three numbers before 1.0, or the broker ends."""
    number = release.partition("-")[0]
    return f"{number}.0" if number.startswith("0.") and number.count(".") == 1 else number
