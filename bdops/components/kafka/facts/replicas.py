"""Who has a copy of a partition, of what servers and tools tell."""

from __future__ import annotations

import json

CONSTRAINTS = "confluent.placement.constraints"
"""A topic's setting of Confluent Server: where its replicas and its observers are."""


def real_copies(replicas: tuple[int, ...], in_sync: tuple[int, ...]) -> tuple[tuple[int, ...], tuple[int, ...]]:
    """The replicas, each broker once, and those of them that are in sync.

    ZooKeeper takes what it is given: a plan that was not written by Kafka's own tool can name a broker twice, and a
    broker that has lost its replica can stay in the in-sync set. Neither is a copy.
    """
    there = frozenset(replicas)
    if len(there) == len(replicas) and there.issuperset(in_sync):
        return replicas, in_sync
    return tuple(dict.fromkeys(replicas)), tuple(b for b in dict.fromkeys(in_sync) if b in there)


def observers_of(replicas: tuple[int, ...], constraints: str) -> tuple[int, ...]:
    """The replicas that only observe: the last ones, as many as CONSTRAINTS says.

    https://docs.confluent.io/platform/current/multi-dc-deployments/multi-region.html
    """
    try:
        told, _ = json.JSONDecoder().raw_decode(constraints)
        count = sum(int(entry["count"]) for entry in told.get("observers", ()))
    except (ValueError, KeyError, TypeError, AttributeError):
        return ()
    return replicas[-count:] if 0 < count < len(replicas) else ()
