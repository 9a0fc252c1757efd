"""Normalize the replica lists that servers and tools report."""

from __future__ import annotations

import json

CONSTRAINTS = "confluent.placement.constraints"
"""The Confluent Server topic setting that places replicas and observers."""


def distinct_replicas(replicas: tuple[int, ...], in_sync: tuple[int, ...]) -> tuple[tuple[int, ...], tuple[int, ...]]:
    """Return the replicas without duplicates, and the ISR without non-replicas.

    ZooKeeper stores whatever it is given. A third-party plan can list a broker twice, and a broker can stay in the ISR
    after it has lost its replica.
    """
    assigned = frozenset(replicas)
    if len(assigned) == len(replicas) and assigned.issuperset(in_sync):
        return replicas, in_sync
    return tuple(dict.fromkeys(replicas)), tuple(b for b in dict.fromkeys(in_sync) if b in assigned)


def find_observers(replicas: tuple[int, ...], constraints: str) -> tuple[int, ...]:
    """Return the observers, which are the last replicas in the list. CONSTRAINTS gives their number.

    https://docs.confluent.io/platform/current/multi-dc-deployments/multi-region.html
    """
    try:
        placement, _ = json.JSONDecoder().raw_decode(constraints)
        count = sum(int(entry["count"]) for entry in placement.get("observers", ()))
    except (ValueError, KeyError, TypeError, AttributeError):
        return ()
    return replicas[-count:] if 0 < count < len(replicas) else ()
