"""Whether a topic is still the one that a plan was made for. Topics have ids since Kafka 2.8 (KIP-516). Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bdops.core.units import format_list
from bdops.errors import Refused

Ids = Mapping[str, str | None]
"""By the topic's name; empty or None where Kafka tells none."""


def ids_of(topics: Mapping[str, Any]) -> Ids:
    """Of topics as a snapshot describes them."""
    return {name: topic["id"] for name, topic in topics.items()}


def made_anew(planned: Ids, now: Ids) -> list[str]:
    """The topics that have another id by now. Not those that are gone, or have got their first id by an upgrade."""
    return sorted(name for name, id in planned.items() if id and now.get(name) and now[name] != id)


def require_same_ids(planned: Ids, now: Ids) -> None:
    """Raises Refused if a topic was made anew."""
    if anew := made_anew(planned, now):
        raise Refused(
            f"{format_list(anew, 3)}: deleted and made anew after the plan was made, so this step does not fit",
            hint="end this job with `bdops jobs abort`, and plan again",
            code="KAFKA_TOPIC_CHANGED",
        )
