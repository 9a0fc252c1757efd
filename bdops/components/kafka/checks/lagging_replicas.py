"""Advice for replicas that are out of sync although their brokers are up."""

from __future__ import annotations

from collections.abc import Collection

from bdops.checks.advice import Advice
from bdops.components.kafka.checks.common import bootstrap_server, labels
from bdops.components.kafka.facts.cluster import instance_names, live_brokers, partition_key
from bdops.components.kafka.facts.throttles import ALTER_DIRS_RATE, FOLLOWER_RATE, FOLLOWER_REPLICAS
from bdops.components.kafka.facts.upgrades import protocol_mismatch
from bdops.components.kafka.state import KafkaState


def diagnose_lagging_replicas(state: KafkaState, lagging: Collection[int]) -> Advice | None:
    """Name the reason why these brokers lag. Return None if one of them is down or has a failed disk."""
    names = instance_names(state)
    failing = {s.name for s in state.servers or () if s.error}
    up = {b for b in live_brokers(state) if names.get(b) not in failing}
    if not lagging or not up.issuperset(lagging):
        return None
    if not {b for _, p in state.partitions() for b in p.offline}.isdisjoint(lagging):
        return None
    if state.reassignments == () and _has_throttled_replicas(state, lagging):
        return Advice("kafka.lagging.stale_throttle")
    if _is_throttled_by_reassignment(state):
        return Advice("kafka.lagging.reassignment_throttle")
    return (
        diagnose_protocol_mismatch(state)
        or _diagnose_unthrottled_moves(state, lagging)
        or _diagnose_by_extent(state, lagging, up)
    )


def diagnose_protocol_mismatch(state: KafkaState) -> Advice | None:
    brokers, version = protocol_mismatch(state)
    return (
        Advice("kafka.lagging.protocol_too_new", brokers=labels(state, brokers), version=version) if brokers else None
    )


def _throttled_replicas(state: KafkaState) -> dict[str, set[str]]:
    """Return each topic's throttled followers, as `partition:broker` or `*`."""
    configs = state.topic_configs or {}
    return {topic: set(c[FOLLOWER_REPLICAS].split(",")) for topic, c in configs.items() if c.get(FOLLOWER_REPLICAS)}


def _has_throttled_replicas(state: KafkaState, brokers: Collection[int]) -> bool:
    throttled = {entry.rpartition(":")[2] for entries in _throttled_replicas(state).values() for entry in entries}
    return not throttled.isdisjoint(("*", *map(str, brokers)))


def _is_throttled_by_reassignment(state: KafkaState) -> bool:
    """Return whether a running reassignment's throttle also covers lagging replicas that are not being moved."""
    moving = {r.partition for r in state.reassignments or ()}
    throttled = _throttled_replicas(state)
    for topic, p in state.partitions() if moving else ():
        entries = throttled.get(topic.name)
        if not entries or len(p.isr) >= len(p.expected_isr) or partition_key(topic, p) in moving:
            continue
        if entries == {"*"} or any(f"{p.id}:{b}" in entries for b in p.expected_isr if b not in p.isr):
            return True
    return False


def _diagnose_unthrottled_moves(state: KafkaState, lagging: Collection[int]) -> Advice | None:
    """Advise if a move can use all disk and network capacity. Moves between log directories have their own limit."""
    if (configs := state.broker_configs) is None:
        return None

    def without_limit(key: str, brokers: set[int]) -> list[int]:
        if key in configs.get("", {}):
            return []
        return sorted(b for b in brokers if b in lagging and key not in configs.get(str(b), {}))

    if busy := without_limit(ALTER_DIRS_RATE, {d.broker for d in state.log_dirs or () if d.moving_in}):
        return Advice("kafka.lagging.unthrottled_log_dir_move", broker=busy[0], server=bootstrap_server(state))
    if busy := without_limit(FOLLOWER_RATE, {b for r in state.reassignments or () for b in r.adding}):
        return Advice("kafka.lagging.unthrottled_reassignment", brokers=labels(state, busy))
    return None


def _diagnose_by_extent(state: KafkaState, lagging: Collection[int], up: Collection[int]) -> Advice | None:
    """Point to what the lagging brokers have in common: one broker, one rack or most of the cluster."""
    if len(lagging) == 1:
        return Advice("kafka.lagging.one_broker", broker=labels(state, lagging)[0])
    racks = {b.id: b.rack for b in state.brokers or ()}
    affected = {racks.get(b) for b in lagging}
    if len(affected) == 1 and None not in affected and len(set(racks.values())) > 1:
        return Advice("kafka.lagging.one_rack", rack=affected.pop())
    if len(lagging) > 2 and 2 * len(lagging) >= len(up):
        return Advice("kafka.lagging.many_brokers")
    return None
