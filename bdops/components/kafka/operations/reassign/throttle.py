"""The replication throttle (KIP-73): its settings, and the adaptation of its rate.

Brokers set the rates in bytes per second. Topics list the throttled replicas: the old ones on the leader side and the
new ones on the follower side, so that ordinary replication is unaffected.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bdops.components.kafka.facts.cluster import down_brokers, live_brokers
from bdops.components.kafka.operations.reassign.moves import PartitionMove
from bdops.components.kafka.state import KafkaState, partition_name, split_partition
from bdops.core.units import format_list, format_size
from bdops.errors import StateUnknown

LEADER_RATE = "leader.replication.throttled.rate"
FOLLOWER_RATE = "follower.replication.throttled.rate"
LEADER_REPLICAS = "leader.replication.throttled.replicas"
FOLLOWER_REPLICAS = "follower.replication.throttled.replicas"
RATES = (LEADER_RATE, FOLLOWER_RATE)
DIRS_RATE = "replica.alter.log.dirs.io.max.bytes.per.second"
"""The limit for copies between a broker's own log directories (KIP-113)."""

START_BYTES_PER_S = 20_000_000
STEP_BYTES_PER_S = 10_000_000
MIN_BYTES_PER_S = 1_000_000
MAX_BYTES_PER_S = 1_000_000_000
SLOW_FACTOR = 3.0
"""Brokers that respond or replicate this many times slower than before the move count as overloaded."""
SLOW_FLOOR_S = 0.05
"""A latency below this never counts as overload."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Setting:
    """A setting to change. `object` is `broker 3` or `topic orders`, and a `value` of None deletes it."""

    object: str
    key: str
    previous: str | None
    value: str | None


def settings(state: KafkaState, moves: Sequence[PartitionMove], rate_bytes_per_s: int) -> tuple[Setting, ...]:
    """Return the settings that throttle these moves. A rate's `previous` is its effective value, possibly inherited.

    A stopped broker gets no rate, because it may never return. Topic lists come first, because they are harmless
    without a rate. The state must have the configurations.
    """
    result = []
    leaders: dict[str, set[str]] = {}
    followers: dict[str, set[str]] = {}
    sources: set[int] = set()
    targets: set[int] = set()
    for move in moves:
        if not move.added:
            continue
        topic, number = split_partition(move.partition)
        leaders.setdefault(topic, set()).update(f"{number}:{b}" for b in move.old)
        followers.setdefault(topic, set()).update(f"{number}:{b}" for b in move.added)
        sources |= set(move.old)
        targets |= set(move.added)
    for key, wanted in ((LEADER_REPLICAS, leaders), (FOLLOWER_REPLICAS, followers)):
        for topic in sorted(wanted):
            previous = (state.topic_configs or {}).get(topic, {}).get(key) or None
            merged = with_entries(previous, wanted[topic])
            if merged != previous:
                result.append(Setting(object=f"topic {topic}", key=key, previous=previous, value=merged))
    down, ours = down_brokers(state), {move.partition for move in moves}
    for key, brokers in ((LEADER_RATE, sources), (FOLLOWER_RATE, targets)):
        for broker in sorted(brokers - down):
            previous = effective_rate(state, broker, key)
            # A broker has one rate for all moves: raising it would also speed up the moves of others.
            if previous and int(previous) < rate_bytes_per_s and set(moves_under(state, broker, key)) - ours:
                continue
            result.append(Setting(object=f"broker {broker}", key=key, previous=previous, value=str(rate_bytes_per_s)))
    return tuple(result)


def effective_rate(state: KafkaState, broker: int, key: str) -> str | None:
    """Return a broker's effective rate: its own, or the cluster-wide default."""
    configs = state.broker_configs or {}
    return configs.get(str(broker), {}).get(key) or configs.get("", {}).get(key) or None


def moves_under(state: KafkaState, broker: int, rate: str) -> list[str]:
    """Return all running reassignments that one of a broker's RATES limits. Raises StateUnknown."""
    if state.reassignments == () or (state.brokers is not None and broker not in live_brokers(state)):
        return []
    if None in (state.reassignments, state.topics, state.topic_configs, (state.broker_configs or {}).get(str(broker))):
        raise StateUnknown("cannot determine whether other moves need this throttle", where=f"broker {broker}")
    if effective_rate(state, broker, rate) is None:
        return []
    key = LEADER_REPLICAS if rate == LEADER_RATE else FOLLOWER_REPLICAS
    running = {r.partition for r in state.reassignments or ()}
    return sorted(
        name
        for t, p in state.partitions()
        if (name := partition_name(t.name, p.id)) in running and broker in p.replicas
        if {"*", f"{p.id}:{broker}"} & set((state.topic_configs or {}).get(t.name, {}).get(key, "").split(","))
    )


def with_entries(previous: str | None, entries: set[str]) -> str | None:
    """Add entries to a list of throttled replicas. `*` already includes them."""
    if previous == "*":
        return previous
    existing = [e for e in (previous or "").split(",") if e]
    return ",".join((*existing, *sorted(entries - set(existing), key=_entry_key))) or None


def without_entries(current: str | None, value: str | None, previous: str | None) -> str | None:
    """Remove the job's entries from a list, keeping those that others have added since."""
    if current in (None, "", "*") or current == value:
        return previous if current == value else current
    ours = set((value or "").split(",")) - set((previous or "").split(","))
    return ",".join(e for e in (current or "").split(",") if e and e not in ours) or None


def _entry_key(entry: str) -> tuple[int, int]:
    number, _, broker = entry.partition(":")
    return int(number), int(broker)


@dataclass(frozen=True, slots=True, kw_only=True)
class Signals:
    """The signs of overload: current values, and the `usual` ones from before the moves."""

    shrunk: tuple[str, ...] = ()
    """The partitions that are not moving and have lost an in-sync replica."""
    response_s: float = 0.0
    usual_response_s: float = 0.0
    """The brokers' median response time."""
    delay_s: float | None = None
    usual_delay_s: float | None = None
    """The replication delay that producers with acks=all experience."""


def adapt(rate_bytes_per_s: int, signals: Signals) -> tuple[int, str]:
    """Return the next rate and the reason. The rate rises in steps, and halves at any sign of overload."""
    half = max(MIN_BYTES_PER_S, rate_bytes_per_s // 2)
    if signals.shrunk:
        examples = format_list(signals.shrunk, 3)
        return half, f"{len(signals.shrunk)} partitions lost an in-sync replica: {examples}"
    if signals.response_s > max(SLOW_FLOOR_S, SLOW_FACTOR * signals.usual_response_s):
        return (
            half,
            f"brokers respond in {signals.response_s * 1000:.0f} ms, {signals.usual_response_s * 1000:.0f} before",
        )
    usual_s = signals.usual_delay_s or 0.0
    if signals.delay_s is not None and signals.delay_s > max(SLOW_FLOOR_S, SLOW_FACTOR * usual_s):
        waits = f"{signals.delay_s * 1000:.0f} ms, {usual_s * 1000:.0f} before"
        return half, f"replication delays writes with acks=all by {waits}"
    return min(MAX_BYTES_PER_S, rate_bytes_per_s + STEP_BYTES_PER_S), "no sign of overload"


def describe(rate_bytes_per_s: int | None) -> str:
    return "unthrottled" if rate_bytes_per_s is None else f"{format_size(rate_bytes_per_s)}/s per broker"


def isr_sizes(state: KafkaState) -> Mapping[str, int]:
    """Return the ISR size of each partition."""
    return {f"{t.name}-{p.id}": len(p.isr) for t, p in state.partitions()}
