"""What several checks ask of a state."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping
from itertools import chain, pairwise, takewhile

from bdops.checks.model import Finding, Severity
from bdops.components.kafka.facts.min_isr import effective_min_isr, is_capped
from bdops.components.kafka.state import (
    OFFSETS_TOPIC,
    SHARE_STATE_TOPIC,
    TRANSACTIONS_TOPIC,
    KafkaState,
    Partition,
    Topic,
    partition_name,
)
from bdops.core.indexes import per_state
from bdops.core.units import format_duration

VOTELESS_REASON = "it follows with a log directory that has no vote: its disk was replaced"
"""Of `MetadataQuorum.voteless`."""

FLAPPING_ELECTIONS = 5
"""So many new controllers within the window of earlier observations are more than a rolling restart needs."""


_HARM = {
    OFFSETS_TOPIC: "groups that are kept in it cannot join or commit",
    TRANSACTIONS_TOPIC: "producers with transactions that are kept in it fail",
    SHARE_STATE_TOPIC: "share groups that are kept in it cannot acknowledge records",
}
"""Of Kafka's own topics: what stops with a partition."""

_FOLLOWS_MS = 5000


def harm_of(topic: Topic) -> str:
    """What else stops when a partition takes no writes, to be added to a sentence."""
    return f"; {_HARM[topic.name]}" if topic.name in _HARM else ""


@per_state
def instance_names(state: KafkaState) -> dict[int, str]:
    """The inventory's name of each broker and controller by its number: by `node_id`, else by what it advertises."""
    names: dict[int, str] = {}
    advertised: dict[tuple[str | None, int | None], list[int]] = defaultdict(list)
    for broker in state.brokers or ():
        advertised[broker.host, broker.port].append(broker.id)
    for server in state.expected or ():
        if server.node_id is not None:
            names[server.node_id] = server.name
        else:
            numbers = {*advertised[server.host, server.port], *advertised[server.address, server.port]}
            names |= dict.fromkeys(sorted(numbers), server.name)
    return names


def controller_changes(state: KafkaState) -> int:
    """How often another controller was found than the time before.

    One outage may take many elections: these count once.
    """
    terms = state.terms or ()
    epochs = [t.epoch for t in terms if t.epoch is not None]
    return sum(a != b for a, b in pairwise(epochs or [t.leader_id for t in terms]))


def controller_tenure_s(state: KafkaState) -> float:
    """Since when the controller of today has been seen at each look, in seconds."""
    terms = state.terms or ()
    same = takewhile(lambda t: (t.leader_id, t.epoch) == (terms[-1].leader_id, terms[-1].epoch), reversed(terms))
    return max(((terms[-1].at - t.at).total_seconds() for t in same), default=0)


def describe_controller_changes(state: KafkaState) -> str:
    """How often the controller changed, and in which time."""
    terms = state.terms or ()
    span = format_duration((terms[-1].at - terms[0].at).total_seconds()) if terms else "0 s"
    return f"it was elected anew {controller_changes(state)} times in {span}"


def not_in_inventory(state: KafkaState, brokers: Iterable[int]) -> frozenset[int]:
    """Those of these brokers that the inventory does not have, as far as that is known for sure.

    A server without `node_id` has the number of the broker at its address. While that is down it may be any.
    """
    names = instance_names(state)
    known = {*names.values()}
    if not state.expected or any("broker" in s.roles and s.name not in known for s in state.expected):
        return frozenset()
    return frozenset(brokers) - names.keys()


def blamed_instances(brokers: Iterable[int], names: dict[int, str]) -> tuple[str, ...]:
    """Instances for `blames`; a broker that the inventory does not know is `broker 7`."""
    return tuple(names.get(b, f"broker {b}") for b in brokers)


def broker_label(broker: int, names: dict[int, str]) -> str:
    """A broker for people: `3 (node3)`, or `3`."""
    return f"{broker} ({names[broker].rsplit('/', 1)[-1]})" if broker in names else str(broker)


def broker_labels(brokers: Iterable[int], names: dict[int, str]) -> str:
    return ", ".join(broker_label(b, names) for b in brokers)


def describe_brokers(brokers: Collection[int], names: dict[int, str], noun: str = "broker") -> str:
    """`broker 3 (node3)`, or `brokers 1 (node1), 2 (node2)`."""
    return f"{noun}{'s' if len(brokers) > 1 else ''} {broker_labels(brokers, names)}"


@per_state
def down_brokers(state: KafkaState) -> frozenset[int]:
    """Brokers that serve nothing for sure: fenced, or named by a partition or the inventory and not registered."""
    if state.brokers is None:
        return frozenset()
    registered = {b.id for b in state.brokers}
    named_by_inventory = {s.node_id for s in state.expected or () if s.node_id is not None and "broker" in s.roles}
    named_by_partitions = set(replica_counts(state))
    fenced = {b.id for b in state.brokers if b.fenced}
    return frozenset(fenced | ((named_by_inventory | named_by_partitions) - registered))


def has_process(state: KafkaState, number: int) -> bool:
    """One that follows the metadata log has a process: it is not gone, and must not be taken for that."""
    followers = (*state.quorum.voters, *state.quorum.observers) if state.quorum else ()
    return any(v.id == number and v.lag_ms is not None and v.lag_ms < _FOLLOWS_MS for v in followers)


def live_brokers(state: KafkaState) -> tuple[int, ...]:
    """The registered brokers that are not fenced."""
    return tuple(b.id for b in state.brokers or () if not b.fenced)


def expected_broker_count(state: KafkaState) -> int:
    """How many there are to have a replica. One that is down for a while comes back, and topics are made then."""
    return max(
        len(state.brokers or ()),
        sum("broker" in s.roles and s.name not in state.decommissioned for s in state.expected or ()),
    )


@per_state
def replica_counts(state: KafkaState) -> Counter[int]:
    """How many replicas each broker is to have, those that are up and those that are not."""
    return Counter(chain.from_iterable([p.replicas for t in state.topics or () for p in t.partitions]))


@per_state
def logs_by_broker(state: KafkaState) -> Mapping[int, list[Mapping[str, int]]]:
    """Return the replica sizes in each log directory, by broker."""
    logs: dict[int, list[Mapping[str, int]]] = defaultdict(list)
    for log_dir in state.log_dirs or ():
        logs[log_dir.broker].append(log_dir.replicas)
    return dict(logs)


def replica_sizes(state: KafkaState, partition: str, brokers: Iterable[int]) -> dict[int, int]:
    """Return the size of a partition on each of these brokers that has it."""
    logs = logs_by_broker(state)
    return {b: sizes[partition] for b in brokers for sizes in logs.get(b, ()) if partition in sizes}


def adding_replicas(state: KafkaState) -> dict[str, frozenset[int]]:
    """The brokers that a reassignment in flight is still adding, by partition."""
    return {r.partition: frozenset(r.adding) for r in state.reassignments or ()}


def min_isr(state: KafkaState, topic: str) -> int | None:
    """The min.insync.replicas that is configured for the topic; None when the state does not have it."""
    value = (state.topic_configs or {}).get(topic, {}).get("min.insync.replicas")
    if value is None:
        value = (state.broker_configs or {}).get("", {}).get("min.insync.replicas")
    return int(value) if value is not None else None


def required_in_sync(state: KafkaState, topic: str, replicas: int) -> int | None:
    """Return how many of so many replicas must be in sync for a write with acks=all; None if that is unknown."""
    configured = min_isr(state, topic)
    if configured is None or configured <= replicas:
        return configured
    return effective_min_isr(configured, replicas, capped=caps_min_isr(state))


@per_state
def caps_min_isr(state: KafkaState) -> bool:
    """Return whether the brokers cap min.insync.replicas at the replica count."""
    return is_capped(server.release for server in state.servers or ())


def partition_key(topic: Topic, partition: Partition) -> str:
    return partition_name(topic.name, partition.id)


def missing_servers_note(state: KafkaState, reading: str) -> str:
    """For the summary of a check that compares servers, and judges those that it has: `; not known of node2`."""
    prefix = f"{reading}/"
    missing = [key.rsplit("/", 1)[-1] for key in state.unread if key.startswith(prefix)]
    return f"; not known of {', '.join(missing)}" if missing else ""


def unavailable_findings(state: KafkaState, reading: str) -> tuple[Finding, ...]:
    """An UNKNOWN finding for each server whose part of a reading is missing."""
    prefix = f"{reading}/"
    missing = {key.removeprefix(prefix): why for key, why in state.unread.items() if key.startswith(prefix)}
    names = {f"broker {n}": name for n, name in instance_names(state).items()} if missing else {}
    return tuple(
        Finding(who, Severity.UNKNOWN, f"not known: {why}", (names.get(who, who),)) for who, why in missing.items()
    )


def not_answering(state: KafkaState, partitions: Collection[str]) -> tuple[str, ...]:
    """The instances because of which the leaders of these partitions do not answer, for `blames`.

    Those out of sync: a new leader does not tell the log's end before its followers have caught up (KIP-207). Where all
    are in sync it is the leader itself, which has just gone down.
    """
    known = _partitions_by_name(state) if partitions else {}
    brokers: set[int] = set()
    for partition in (known[name] for name in partitions if name in known):
        leader = () if partition.leader is None else (partition.leader,)
        brokers.update({*partition.replicas} - {*partition.isr} or leader)
    return blamed_instances(sorted(brokers), instance_names(state))


@per_state
def _partitions_by_name(state: KafkaState) -> dict[str, Partition]:
    return {partition_key(topic, partition): partition for topic, partition in state.partitions()}
