"""The records that are lost when a topic is deleted, or when its settings keep less."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import Any

from bdops.components.kafka.facts import retention
from bdops.components.kafka.facts.topic_ids import Ids
from bdops.components.kafka.operations.offsets.commit import log_bounds
from bdops.components.kafka.operations.topics.collect import live_topics
from bdops.components.kafka.operations.topics.difference import changed_settings
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.components.kafka.snapshots.queries import describe_topics
from bdops.components.kafka.state import partition_name
from bdops.core.loss import Loss
from bdops.core.model import Deployment
from bdops.core.timeouts import request_timeout

MEASURE_S = 60.0
LOOKAHEAD_MS = 15 * 60_000
"""Records that expire this soon after the plan count as lost, so that the amount is stable on a busy topic."""


def deleted_topics(deployment: Deployment, ids: Ids, *, announced_by: str) -> list[Loss]:
    """Return the records of the topics that still exist with these IDs."""
    with opened_brokers(deployment, MEASURE_S) as brokers:
        live = live_topics(brokers, ids, time.monotonic() + request_timeout(MEASURE_S), counted=ids)
    return [
        Loss(object=f"topic {name}", kind="deleted", amount=topic.records, unit="records", announced_by=(announced_by,))
        for name, topic in live.items()
        if not ids[name] or topic.id == ids[name]
    ]


def expired_records(
    deployment: Deployment, name: str, settings: Mapping[str, str | None], planned_at_ms: int
) -> list[Loss]:
    """Return the records that Kafka may delete under the new settings. Only a limit by age has a known amount."""
    if retention.KEYS.isdisjoint(settings):
        return []
    deadline = time.monotonic() + request_timeout(MEASURE_S)
    with opened_brokers(deployment, MEASURE_S) as brokers:
        topic = live_topics(brokers, [name], deadline, counted=[name]).get(name)
        if topic is None or topic.records == 0:
            return []
        keys = list(retention.keeps_less(changed_settings(settings, topic), topic.effective))
        amount = None if keys else 0
        if keys == ["retention.ms"] and (limit_ms := settings["retention.ms"]) is not None:
            now_ms = max(int(time.time() * 1000), planned_at_ms + LOOKAHEAD_MS)
            amount = _count_older(brokers, name, topic.partitions, max(0, now_ms - int(limit_ms)), deadline)
    if amount == 0:
        return []
    return [Loss(object=f"topic {name}", kind="deleted", amount=amount, unit="records", rule="KAFKA_TOPIC_RETENTION")]


def unclean_elections(deployment: Deployment, topic: str | None, settings: Mapping[str, str | None]) -> list[Loss]:
    """Return the losses of allowing unclean elections for a topic, or (None) by default for all topics."""
    if str(settings.get("unclean.leader.election.enable")).strip().lower() != "true":
        return []
    with opened_brokers(deployment, MEASURE_S) as brokers:
        topics = brokers.any(
            lambda c, d: describe_topics(c, d, None if topic is None else [topic]),
            time.monotonic() + request_timeout(MEASURE_S),
        )
    return leaderless_partitions(topics)


def leaderless_partitions(topics: Mapping[str, Any]) -> list[Loss]:
    """Return a loss for each partition without a leader: an unclean election drops what its lagging replicas lack."""
    return [
        Loss(object=f"partition {partition_name(name, number)}", kind="deleted", amount=None, unit="records")
        for name, topic in topics.items()
        for number, partition in enumerate(topic["partitions"])
        if partition["leader"] is None
    ]


def _count_older(brokers: Brokers, topic: str, count: int, cutoff_ms: int, deadline: float) -> int | None:
    """Count the offsets before the first record that is not older than the cutoff. None if a leader is missing."""
    topics = brokers.any(lambda c, d: describe_topics(c, d, [topic]), deadline)
    partitions = [partition_name(topic, number) for number in range(count)]
    starts, ends = log_bounds(brokers, topics, partitions, deadline)
    kept_from = brokers.first_since(topics, dict.fromkeys(partitions, cutoff_ms), ends, deadline)
    if any(p not in starts or p not in kept_from for p in partitions):
        return None
    return sum(max(0, kept_from[p] - starts[p]) for p in partitions)
