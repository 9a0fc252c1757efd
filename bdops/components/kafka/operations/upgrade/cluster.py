"""Reads what an upgrade needs beyond a job's state. All functions raise BdopsError."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import closing
from functools import partial
from typing import Any, TypeVar

from bdops.collect.parallel import read_all
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.collect.collector import connect_instance
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.operations.upgrade.configs import BROKER_KEYS, TOPIC_KEYS, Configs
from bdops.components.kafka.snapshots import queries
from bdops.core.model import Instance
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list
from bdops.errors import BdopsError, StateUnknown

T = TypeVar("T")
Request = Callable[[Connection, float], T]

TIMEOUT_S = 30.0
_DEFAULT = 5
"""The protocol's ConfigSource of a value that nobody has set."""


def ask(instance: Instance, request: Request[T], *, controller: bool = False) -> T:
    """Send a request to a server's broker listener, or to its controller listener if it has no other."""
    deadline = time.monotonic() + request_timeout(TIMEOUT_S)
    with closing(connect_instance(instance, deadline, controller or "broker" not in instance.roles)) as connection:
        return request(connection, deadline)


def ask_any(instances: Sequence[Instance], request: Request[T], *, controller: bool = False) -> T:
    """Return the first server's response, or raise the last error."""
    error: BdopsError = StateUnknown("no server that could be queried responds")
    for instance in instances:
        try:
            return ask(instance, request, controller=controller)
        except BdopsError as e:
            error = e
    raise error


def ask_all(requests: Iterable[tuple[Instance, Request[T]]]) -> dict[str, T]:
    """Return each server's response by instance name. Raises StateUnknown if one is missing."""
    tasks = {instance.name: partial(ask, instance, request) for instance, request in requests}
    results = read_all(tasks, timeout_s=request_timeout(TIMEOUT_S) + 1)
    if results.unread:
        raise StateUnknown(format_list([f"{name}: {error}" for name, error in results.unread.items()], 2))
    return dict(results.values)


def finalized_features(instances: Sequence[Instance]) -> dict[str, int]:
    """Return the highest level of each feature that a server knows to be finalized. A server may lag."""
    levels: dict[str, int] = {}
    for features in ask_all((i, queries.finalized_features) for i in instances).values():
        levels |= {name: max(level, levels.get(name, 0)) for name, level in features.items()}
    return levels


def server_configs(cluster: KafkaView, instances: Sequence[Instance]) -> Mapping[str, Configs]:
    """Return the settings of each of these servers."""
    if unknown := [i.name for i in instances if i.name not in cluster.node_ids]:
        raise StateUnknown(f"the node ID of {format_list(unknown)} is unknown")
    return ask_all((i, partial(_server_configs, cluster.node_ids[i.name])) for i in instances)


def topic_configs(cluster: KafkaView, brokers: Sequence[Instance]) -> Mapping[str, Configs]:
    """Return the settings of all topics, from the first of these brokers that responds."""
    if cluster.state.topics is None:
        raise StateUnknown(f"the topics are unknown: {cluster.state.unread.get('topics', 'not read')}")
    return ask_any(brokers, partial(_topic_configs, [topic.name for topic in cluster.state.topics]))


def _server_configs(node_id: int, connection: Connection, deadline: float) -> Configs:
    (result,) = queries.describe_configs(connection, queries.BROKER, [str(node_id)], deadline, BROKER_KEYS)
    return _parse(result.configs, queries.SET_FOR_BROKER)


def _topic_configs(names: Sequence[str], connection: Connection, deadline: float) -> dict[str, Configs]:
    results = queries.describe_configs(connection, queries.TOPIC, names, deadline, TOPIC_KEYS)
    return {result.resource_name: _parse(result.configs, queries.SET_FOR_TOPIC) for result in results}


def _parse(entries: Iterable[Any], own_source: int) -> Configs:
    known = [entry for entry in entries if entry.value is not None]
    return Configs(
        effective={entry.name: entry.value for entry in known},
        explicit={entry.name: entry.value for entry in known if entry.config_source != _DEFAULT},
        own={entry.name: entry.value for entry in known if entry.config_source == own_source},
    )
