"""Groups and transactions that get nowhere, as the partition or the broker that keeps them takes no writes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from bdops.components.kafka.facts.cluster import partition_key, required_in_sync
from bdops.components.kafka.state import Group, KafkaState

_NO_CHANCE = 3
"""Fewer groups often have one coordinator by chance."""


def coordinator_partition(name: str, partitions: int) -> int:
    """Which partition of __consumer_offsets keeps a group, or which of __transaction_state a transactional id.

    By Java's hash of the name (`GroupMetadataManager.partitionFor`, `TransactionStateManager.partitionFor`).
    """
    units = name.encode("utf-16-be")
    found = 0
    for high, low in zip(units[::2], units[1::2], strict=True):
        found = (31 * found + 256 * high + low) & 0xFFFFFFFF
    if found >= 1 << 31:
        found = (1 << 32) - found
    # Java has no positive number for the lowest one, and Kafka takes 0 for it.
    return 0 if found == 1 << 31 else found % partitions


def refused(state: KafkaState, topic: str, names: Iterable[str]) -> Mapping[str, str]:
    """Of these groups or transactional ids those that cannot commit, each with the partition of `topic` that keeps it.

    Its writes need min.insync.replicas, as those of a producer with acks=all do.
    """
    own = next((t for t in state.topics or () if t.name == topic), None)
    if own is None:
        return {}
    bad = {
        p.id: partition_key(own, p)
        for p in own.partitions
        if not p.is_led or len(p.isr) < (required_in_sync(state, topic, len(p.replicas)) or 0)
    }
    if not bad:
        return {}
    kept = {name: coordinator_partition(name, len(own.partitions)) for name in names}
    return {name: bad[number] for name, number in kept.items() if number in bad}


def hint_of_shared(stalled: Sequence[Group], every: Iterable[Group]) -> str | None:
    """What to do where all groups that stand still have one coordinator, and there are groups with another."""
    brokers = {g.coordinator for g in stalled}
    if len(stalled) < _NO_CHANCE or len(brokers) > 1 or None in brokers:
        return None
    if all(g.coordinator in (*brokers, None) for g in every):
        return None
    return (
        f"all {len(stalled)} have one coordinator, broker {stalled[0].coordinator}: read its log. If it fails their "
        "commits, restart it, after `bdops kafka can-stop`. Else look at what the applications share"
    )


def hint_of_commits(group: Group) -> str | None:
    """Offsets do not tell an application that hangs from one whose commits fail: both sides have to be looked at."""
    if group.coordinator is None:
        return None
    return (
        "look at the application's log: a record that it cannot take, a dependency that hangs, endless rebalances.\n"
        f"Do the commits of {group.name} fail? Then read the log of its coordinator, broker {group.coordinator}, and "
        "after a move of `__consumer_offsets` that of the broker that led it before (`bdops kafka log FILE`). Restart "
        "the one that fails them, after `bdops kafka can-stop`"
    )
