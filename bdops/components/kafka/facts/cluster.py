"""Facts about brokers, controllers and replicas that checks, gates, views and plans share."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping
from itertools import chain, pairwise, takewhile

from bdops.components.kafka.facts.min_isr import effective_min_isr, is_capped
from bdops.components.kafka.state import KafkaState, Partition, Topic, partition_name
from bdops.core.indexes import per_state
from bdops.core.units import format_duration

VOTELESS_REASON = "its disk was replaced, and the new metadata directory has no vote"
"""The explanation for a controller in `MetadataQuorum.voteless`."""

FLAPPING_ELECTIONS = 5
"""This many controller changes within the sample window are more than a rolling restart causes."""

_MAX_FETCH_LAG_MS = 5000


@per_state
def instance_names(state: KafkaState) -> dict[int, str]:
    """Map each node ID to its inventory name. A server without `node_id` is matched by its advertised address."""
    names: dict[int, str] = {}
    advertised: dict[tuple[str | None, int | None], list[int]] = defaultdict(list)
    for broker in state.brokers or ():
        advertised[broker.host, broker.port].append(broker.id)
    for server in state.expected or ():
        if server.node_id is not None:
            names[server.node_id] = server.name
        else:
            ids = {*advertised[server.host, server.port], *advertised[server.address, server.port]}
            names |= dict.fromkeys(sorted(ids), server.name)
    return names


def blamed_instances(brokers: Iterable[int], names: Mapping[int, str]) -> tuple[str, ...]:
    """Return the instance names for `Finding.blames`. A broker that is not in the inventory is `broker 7`."""
    return tuple(names.get(b, f"broker {b}") for b in brokers)


def short_name(instance: str) -> str:
    """Return `node3` for `prod/kafka/node3`."""
    return instance.rsplit("/", 1)[-1]


def broker_label(broker: int, names: Mapping[int, str]) -> str:
    """Return `3 (node3)`, or `3` for a broker that is not in the inventory."""
    return f"{broker} ({short_name(names[broker])})" if broker in names else str(broker)


def broker_labels(brokers: Iterable[int], names: Mapping[int, str]) -> str:
    return ", ".join(broker_label(b, names) for b in brokers)


def describe_brokers(brokers: Collection[int], names: Mapping[int, str]) -> str:
    """Return `broker 3 (node3)`, or `brokers 1 (node1), 2 (node2)`."""
    return f"broker{'s' if len(brokers) > 1 else ''} {broker_labels(brokers, names)}"


def partition_key(topic: Topic, partition: Partition) -> str:
    """Return the partition's name, such as `orders-3`."""
    return partition_name(topic.name, partition.id)


def controller_changes(state: KafkaState) -> int:
    """Count the samples whose controller differs from the previous one. Several elections between two count once."""
    terms = state.terms or ()
    epochs = [t.epoch for t in terms if t.epoch is not None]
    return sum(a != b for a, b in pairwise(epochs or [t.leader_id for t in terms]))


def controller_tenure_s(state: KafkaState) -> float:
    """Return how long the samples have shown the current controller without interruption."""
    terms = state.terms or ()
    same = takewhile(lambda t: (t.leader_id, t.epoch) == (terms[-1].leader_id, terms[-1].epoch), reversed(terms))
    return max(((terms[-1].at - t.at).total_seconds() for t in same), default=0)


def describe_controller_changes(state: KafkaState) -> str:
    terms = state.terms or ()
    span = format_duration((terms[-1].at - terms[0].at).total_seconds()) if terms else "0 s"
    return f"the controller changed {controller_changes(state)} times in {span}"


def not_in_inventory(state: KafkaState, brokers: Iterable[int]) -> frozenset[int]:
    """Return the given brokers that are certainly not in the inventory.

    A stopped server without `node_id` could have any ID, so the result is empty while there is one.
    """
    names = instance_names(state)
    identified = {*names.values()}
    if not state.expected or any("broker" in s.roles and s.name not in identified for s in state.expected):
        return frozenset()
    return frozenset(brokers) - names.keys()


@per_state
def down_brokers(state: KafkaState) -> frozenset[int]:
    """Return the brokers that are fenced, or are unregistered although a partition or the inventory names them."""
    if state.brokers is None:
        return frozenset()
    registered = {b.id for b in state.brokers}
    in_inventory = {s.node_id for s in state.expected or () if s.node_id is not None and "broker" in s.roles}
    fenced = {b.id for b in state.brokers if b.fenced}
    return frozenset(fenced | ((in_inventory | set(replica_counts(state))) - registered))


def has_process(state: KafkaState, node_id: int) -> bool:
    """Return whether a server is fetching the metadata log, which shows that its process is running."""
    followers = (*state.quorum.voters, *state.quorum.observers) if state.quorum else ()
    return any(v.id == node_id and v.lag_ms is not None and v.lag_ms < _MAX_FETCH_LAG_MS for v in followers)


def live_brokers(state: KafkaState) -> tuple[int, ...]:
    """Return the registered brokers that are not fenced."""
    return tuple(b.id for b in state.brokers or () if not b.fenced)


def expected_broker_count(state: KafkaState) -> int:
    """Return the size of the cluster, including brokers that are temporarily down."""
    return max(
        len(state.brokers or ()),
        sum("broker" in s.roles and s.name not in state.decommissioned for s in state.expected or ()),
    )


@per_state
def replica_counts(state: KafkaState) -> Counter[int]:
    """Count the replicas that are assigned to each broker, whether it is up or not."""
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
    """Return the brokers that a running reassignment is adding, by partition."""
    return {r.partition: frozenset(r.adding) for r in state.reassignments or ()}


def broker_setting(state: KafkaState, key: str) -> dict[int, str]:
    """Return the value of a setting on each broker that reports one."""
    return {int(b): configs[key] for b, configs in (state.broker_configs or {}).items() if b and configs.get(key)}


def min_isr(state: KafkaState, topic: str) -> int | None:
    """Return the topic's configured min.insync.replicas, or None if it is unknown."""
    value = (state.topic_configs or {}).get(topic, {}).get("min.insync.replicas")
    if value is None:
        value = (state.broker_configs or {}).get("", {}).get("min.insync.replicas")
    return int(value) if value is not None else None


def required_in_sync(state: KafkaState, topic: str, replicas: int) -> int | None:
    """Return how many of a partition's replicas must be in sync for a write with acks=all, or None if unknown."""
    configured = min_isr(state, topic)
    if configured is None or configured <= replicas:
        return configured
    return effective_min_isr(configured, replicas, capped=caps_min_isr(state))


@per_state
def caps_min_isr(state: KafkaState) -> bool:
    """Return whether the brokers cap min.insync.replicas at the replica count."""
    return is_capped(server.release for server in state.servers or ())
