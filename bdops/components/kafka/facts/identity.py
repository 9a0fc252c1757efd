"""Which broker an instance of the inventory is: by its number, its address, its own word, or its names' addresses."""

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
"""How long names are looked up, at most."""

_SEEN: dict[tuple[str, str], int] = {}
"""By cluster id and instance. A broker that is down cannot be asked, and who it was has not changed."""


def broker_number(instance: Instance, registered: Iterable[Broker]) -> int | None:
    """The broker that an instance is: by `node_id` if that is set, else by what is advertised."""
    if instance.settings.node_id is not None:
        return int(instance.settings.node_id)
    names = {instance.host.name, instance.host.address}
    return next((b.id for b in registered if b.host in names and b.port == instance.settings.port), None)


def broker_numbers(
    instances: Iterable[Instance],
    connections: Mapping[str, Connection],
    registered: Sequence[Broker],
    cluster_id: str,
    deadline: float,
) -> dict[str, int]:
    """The number of each instance that is a broker, as far as it can be told.

    Brokers often advertise names where the inventory has addresses, or other addresses (NAT): those that answer are
    asked who they are, and the names of the others are looked up.
    """
    brokers = [i for i in instances if "broker" in i.roles]
    found = {i.name: number for i in brokers if (number := broker_number(i, registered)) is not None}
    left = [i for i in brokers if i.name not in found]
    if not left:
        return found
    free = [b for b in registered if b.id not in found.values()]
    tasks: dict[str, Callable[[], Any]] = {
        i.name: partial(queries.own_number, connections[i.name], [b.id for b in free], deadline)
        for i in left
        if i.name in connections and free
    }
    told = read_all(tasks, timeout_s=max(0.0, deadline - time.monotonic())).values
    found |= {name: number for name, number in told.items() if number is not None}
    _SEEN.update({(cluster_id, name): found[name] for name in told if name in found})
    left = [i for i in left if i.name not in found]
    found |= {i.name: _SEEN[cluster_id, i.name] for i in left if (cluster_id, i.name) in _SEEN}
    return found | _by_lookup([i for i in left if i.name not in found], registered, set(found.values()))


def _by_lookup(instances: Sequence[Instance], registered: Iterable[Broker], taken: set[int]) -> dict[str, int]:
    """The instances whose names and those of one broker lead to the same address."""
    free = [b for b in registered if b.id not in taken and b.host]
    if not instances or not free:
        return {}
    names = {str(b.host) for b in free} | {i.host.address for i in instances}
    at = read_all({name: partial(addresses_of, name) for name in names}, timeout_s=RESOLVE_S).values
    found = {}
    for instance in instances:
        mine = at.get(instance.host.address, frozenset())
        same = [b.id for b in free if b.port == instance.settings.port and mine & at.get(str(b.host), frozenset())]
        if len(same) == 1:
            found[instance.name] = same[0]
    return found
