"""Build Kafka metadata snapshots and plan their restores."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from bdops.components.kafka.snapshots.content import (
    PARTS,
    Metadata,
)
from bdops.components.kafka.snapshots.offsets import Logs
from bdops.components.kafka.snapshots.restore import Restore, plan_restore
from bdops.components.kafka.snapshots.selection import Selection

AT = datetime(2026, 3, 1, 2, 0, tzinfo=UTC)


ACL = {
    "resource_type": "topic",
    "resource_name": "orders",
    "pattern": "literal",
    "principal": "User:alice",
    "host": "*",
    "operation": "read",
    "permission": "allow",
}


def topic(*replicas: tuple[int, ...], id: str = "an-id", internal: bool = False, **configs: str) -> dict[str, Any]:
    partitions = [{"leader": r[0], "replicas": list(r)} for r in replicas]
    return {"id": id, "internal": internal, "partitions": partitions, "configs": configs}


def broker(rack: str = "r1", secrets: tuple[str, ...] = (), **configs: str) -> dict[str, Any]:
    return {"rack": rack, "configs": configs, "secrets": list(secrets)}


def group(state: str = "Empty", **offsets: Any) -> dict[str, Any]:
    entries = {
        p.replace("_", "-"): dict(zip(("offset", "timestamp_ms", "log_end"), o, strict=True))
        for p, o in offsets.items()
    }
    return {"type": "classic", "state": state, "offsets": entries}


def metadata(unread: dict[str, str] | None = None, **parts: Any) -> Metadata:
    result = {name: {} for name in PARTS} | {"brokers": {"1": broker(), "2": broker(), "3": broker()}} | parts
    return Metadata(cluster="prod", cluster_id="c", taken_at=AT, parts=result, unread=unread or {})


def planned(snapshot: Metadata, live: Metadata, *, logs: Logs | None = None, **selection: Any) -> Restore:
    return plan_restore(snapshot, live, Selection(**selection), logs or Logs())


def work(restore: Restore) -> dict[str, Any]:
    return {w.name: w.items for w in restore.work}
