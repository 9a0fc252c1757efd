"""How many in-sync replicas a write with acks=all needs."""

from __future__ import annotations

from collections.abc import Iterable

from bdops.components.kafka.facts.versions import release_key

CAPPED_SINCE = (3, 7)
"""Since this release, min.insync.replicas is capped at the partition's replica count (KIP-966)."""


def is_capped(releases: Iterable[str | None]) -> bool:
    """Return whether brokers of these releases all cap the minimum. An unknown release counts as a current one."""
    return all(release_key(release) >= CAPPED_SINCE for release in releases if release)


def effective_min_isr(configured: int, replicas: int, *, capped: bool) -> int:
    """Return the ISR size below which the leader refuses writes. `replicas` includes those that are being added."""
    return min(configured, replicas) if capped else configured
