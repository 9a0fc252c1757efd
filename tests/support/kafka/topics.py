"""Build live topics for tests of `topics apply`."""

from __future__ import annotations

from typing import Any

from bdops.components.kafka.operations.topics.difference import LiveTopic

WEEK, DAY = "604800000", "86400000"


DEFAULTS = {"retention.ms": WEEK, "retention.bytes": "-1", "cleanup.policy": "delete"}


def live(own: dict[str, str] | None = None, **more: Any) -> LiveTopic:
    fields = {"id": "a", "partitions": 3, "replicas": (3,), "in_sync": 3, "records": 50, "is_written": False, **more}
    return LiveTopic(settings=own or {}, effective={**DEFAULTS, **(own or {})}, **fields)
