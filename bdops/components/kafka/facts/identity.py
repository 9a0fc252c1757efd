"""Match inventory instances to broker IDs."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import Any

from bdops.collect.parallel import addresses_of, read_all
from bdops.components.kafka.client import queries
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.state import Broker
from bdops.core.model import Instance

RESOLVE_S = 1.0
"""The time limit for DNS lookups."""

_SEEN: dict[tuple[str, str], int] = {}
"""The IDs found so far, by cluster ID and instance. A stopped broker cannot be queried, but keeps its ID."""


def match_broker_id(instance: Instance, registered: Iterable[Broker]) -> int | None:
    """Return an instance's `node_id`, or else the ID of the broker that advertises its address."""
    if instance.settings.node_id is not None:
        return int(instance.settings.node_id)
    names = {instance.host.name, instance.host.address}
    return next((b.id for b in registered if b.host in names and b.port == instance.settings.port), None)


def identify_brokers(
    instances: Iterable[Instance],
    connections: Mapping[str, Connection],
    registered: Sequence[Broker],
    cluster_id: str,
    deadline: float,
) -> dict[str, int]:
    """Return the ID of each broker instance that can be identified.

    Brokers often advertise other names or addresses than the inventory has. Those that respond are asked for their ID,
    and the others are matched through DNS.
    """
    brokers = [i for i in instances if "broker" in i.roles]
    ids = {i.name: broker for i in brokers if (broker := match_broker_id(i, registered)) is not None}
    unmatched = [i.name for i in brokers if i.name not in ids]
    if not unmatched:
        return ids
    candidates = [b.id for b in registered if b.id not in ids.values()]
    reported = _reported_ids(
        {name: connections[name] for name in unmatched if name in connections}, candidates, deadline
    )
    _SEEN.update({(cluster_id, name): broker for name, broker in reported.items()})
    ids |= {name: _SEEN[cluster_id, name] for name in unmatched if (cluster_id, name) in _SEEN}
    return ids | _match_by_dns([i for i in brokers if i.name not in ids], registered, set(ids.values()))


def _reported_ids(connections: Mapping[str, Connection], candidates: list[int], deadline: float) -> dict[str, int]:
    if not candidates:
        return {}
    tasks: dict[str, Callable[[], Any]] = {
        name: partial(queries.fetch_broker_id, connection, candidates, deadline)
        for name, connection in connections.items()
    }
    results = read_all(tasks, timeout_s=max(0.0, deadline - time.monotonic())).values
    return {name: broker for name, broker in results.items() if broker is not None}


def _match_by_dns(instances: Sequence[Instance], registered: Iterable[Broker], taken: set[int]) -> dict[str, int]:
    """Match the instances that resolve to the same address as exactly one broker."""
    free = [b for b in registered if b.id not in taken and b.host]
    if not instances or not free:
        return {}
    names = {str(b.host) for b in free} | {i.host.address for i in instances}
    addresses = read_all({name: partial(addresses_of, name) for name in names}, timeout_s=RESOLVE_S).values
    ids = {}
    for instance in instances:
        own = addresses.get(instance.host.address, frozenset())
        same = [
            b.id for b in free if b.port == instance.settings.port and own & addresses.get(str(b.host), frozenset())
        ]
        if len(same) == 1:
            ids[instance.name] = same[0]
    return ids
