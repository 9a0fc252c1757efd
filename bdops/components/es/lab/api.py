"""Clients for the lab's Elasticsearch nodes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import product
from typing import TYPE_CHECKING, Any

from bdops.core.model import SecretRef
from bdops.errors import BdopsError, Unreachable
from bdops.lab import security

if TYPE_CHECKING:
    from bdops.components.es.client.http import Node
    from bdops.core.model import Instance
    from bdops.lab.lab import Lab

TIMEOUTS_S = (2, 20)
"""The first round skips a paused node quickly. The second is for a busy machine, where all nodes are slow."""


def _instances(lab: Lab) -> Sequence[Instance]:
    """Return the inventory's instances. A secured lab uses its administrator, because bdops' user may not write."""
    instances = lab.deployment("es").instances
    if not lab.secure:
        return instances
    login: dict[str, Any] = {
        "user": security.ADMIN,
        "password": SecretRef(file=str(security.password_file(lab, security.ADMIN))),
    }
    return [replace(i, settings=replace(i.settings, **login)) for i in instances]


def node_of(lab: Lab, host: str) -> Node:
    """Return the client of a host's node."""
    from bdops.components.es.client.http import Node

    for instance in _instances(lab):
        if instance.host.name == host:
            return Node(instance)
    raise KeyError(host)


def any_node(lab: Lab) -> Node:
    """Return a responding node that knows its master. Raises Unreachable if there is none."""
    from bdops.components.es.client.http import Node

    for timeout_s, instance in product(TIMEOUTS_S, _instances(lab)):
        node = Node(instance)
        try:
            view = node.get("_cluster/state/master_node", {"local": "true"}, timeout_s=timeout_s)
        except BdopsError:
            continue  # Try the next node.
        if view.get("master_node"):
            return node
    raise Unreachable("no Elasticsearch node of the lab answers and knows a master", hint="bdops lab status")
