"""Detect topics that were recreated after a plan was made. Topics have IDs since Kafka 2.8 (KIP-516)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bdops.core.units import format_list
from bdops.errors import Refused

Ids = Mapping[str, str | None]
"""Topic IDs by name. A value is empty or None if Kafka reports no ID."""


def topic_ids(topics: Mapping[str, Any]) -> Ids:
    """Return the IDs of topics in the snapshot format."""
    return {name: topic["id"] for name, topic in topics.items()}


def recreated_topics(planned: Ids, current: Ids) -> list[str]:
    """Return the topics whose ID has changed. Deleted topics, and those that got their first ID, do not count."""
    return sorted(name for name, id in planned.items() if id and current.get(name) and current[name] != id)


def require_same_ids(planned: Ids, current: Ids) -> None:
    """Raise Refused if a topic was recreated."""
    if recreated := recreated_topics(planned, current):
        raise Refused(
            f"{format_list(recreated, 3)} was deleted and recreated after the plan was made",
            hint="Abort this job with `bdops jobs abort`, and plan again.",
            code="KAFKA_TOPIC_CHANGED",
        )
