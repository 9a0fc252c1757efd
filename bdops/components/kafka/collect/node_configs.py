"""Fetch all settings of brokers and controllers, each over its own connection."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from contextlib import closing
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.kafka.client import queries
from bdops.components.kafka.client.configs import describe_node, fetch_controller_id
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.collect.collector import CONNECT_S, connect_instance
from bdops.components.kafka.facts.configs import Configs
from bdops.components.kafka.facts.identity import match_broker_id
from bdops.components.kafka.state import Broker
from bdops.core.model import Instance
from bdops.errors import StateUnknown

AT_ONCE = 64


def read_configs(instances: Sequence[Instance], timeout_s: float) -> Mapping[str, Configs | str]:
    """Return each server's settings, or the reason for their absence."""
    deadline = time.monotonic() + timeout_s * 0.95
    registered: list[Broker] = []

    def read(instance: Instance) -> Configs:
        connect_by = min(deadline, time.monotonic() + max(CONNECT_S, timeout_s / 5))
        with closing(connect_instance(instance, connect_by, controller="broker" not in instance.roles)) as connection:
            node = _node_id(instance, connection, registered, deadline)
            if node is None:
                raise StateUnknown("cannot identify this server: set node_id in the inventory")
            return describe_node(connection, node, deadline)

    results = read_all({i.name: partial(read, i) for i in instances}, timeout_s=timeout_s, at_once=AT_ONCE)
    return {**results.values, **results.unread}


def _node_id(instance: Instance, connection: Connection, registered: list[Broker], deadline: float) -> int | None:
    """Return a server's ID. `registered` is filled by the first caller, because the list is long in a large cluster."""
    if instance.settings.node_id is not None:
        return int(instance.settings.node_id)
    if "broker" not in instance.roles:
        return fetch_controller_id(connection, deadline)
    if not registered:
        registered[:] = queries.describe_cluster(connection, deadline)[1]
    node = match_broker_id(instance, registered)
    return queries.fetch_broker_id(connection, [broker.id for broker in registered], deadline) if node is None else node
