"""Kafka release numbers, from API versions and from metadata.version levels."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from bdops.components.kafka.state import Server

METADATA_VERSION = "metadata.version"
"""The feature that determines which metadata records a KRaft cluster may write (KIP-778)."""

PROTOCOL = "inter.broker.protocol.version"
"""The setting that determines the inter-broker protocol in ZooKeeper mode."""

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
"""The first level of each release, from Kafka's MetadataVersion."""
_LAST_KNOWN = 30

_FORKS_FROM = 1000
"""Forks use API keys from this value on. They also backport newer versions of Apache's requests."""


def release_of_level(level: int | None) -> str | None:
    """Return `3.6` for level 13, or None for a level that is newer than the table."""
    if level is None or not 0 < level <= _LAST_KNOWN:
        return None
    levels = list(_FIRST_LEVELS)
    return _FIRST_LEVELS[levels[bisect_right(levels, level) - 1]]


def server_release(server: Server) -> str | None:
    """Return a server's release. Its highest metadata.version is more precise than its API versions."""
    return release_of_level(server.metadata_newest) or server.release


def release_of_requests(versions: Mapping[int, tuple[int, int]]) -> str | None:
    """Return the release of a broker with these API versions, or None for a fork."""
    from kafka.protocol.broker_version_data import infer_broker_version_from_api_versions

    if any(key >= _FORKS_FROM for key in versions):
        return None
    return ".".join(map(str, infer_broker_version_from_api_versions(versions)[:2]))


def release_key(release: str) -> tuple[int, ...]:
    """Return a sort key for a release such as `3.6`, `2.8-IV1` or `0.11.0`."""
    numbers = [int(n) for n in release.partition("-")[0].split(".") if n.isdigit()]
    return tuple(numbers[:2])


def protocol_version(release: str) -> str:
    """Format a release for inter.broker.protocol.version. Before 1.0 it needs three numbers, or the broker exits."""
    number = release.partition("-")[0]
    return f"{number}.0" if number.startswith("0.") and number.count(".") == 1 else number
