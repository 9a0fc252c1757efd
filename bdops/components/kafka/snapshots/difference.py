"""Compare two snapshots, or a snapshot and the live cluster."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Any, Literal

from bdops.components.kafka.snapshots.content import Metadata
from bdops.core.report import Report
from bdops.snapshots.reports import difference_report

Fields = dict[str, Any]

DRIFT_PARTS = ("topics", "brokers", "acls", "quotas", "scram_users", "features", "voters", "resources")
"""The parts that change only through an operator. Groups and their offsets change by themselves."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """One difference. `field` is empty if the whole entry was added or removed, and None means not set."""

    part: str
    name: str
    kind: Literal["added", "removed", "changed"]
    field: str = ""
    before: Any = None
    after: Any = None


def differences(
    before: Metadata, after: Metadata, parts: Collection[str] = DRIFT_PARTS, topic: str | None = None
) -> tuple[Difference, ...]:
    """Return the differences, sorted by part and name. `topic` is a pattern that limits the topics."""
    result: list[Difference] = []
    for part in parts:
        olds, news = before.part(part), after.part(part)
        for name in sorted(olds.keys() | news.keys()):
            if topic is not None and part == "topics" and not fnmatchcase(name, topic):
                continue
            if name not in news:
                result.append(Difference(part=part, name=name, kind="removed"))
            elif name not in olds:
                result.append(Difference(part=part, name=name, kind="added"))
            else:
                result += _changed(part, name, _FIELDS[part](olds[name]), _FIELDS[part](news[name]))
    return tuple(result)


def unknown_parts(before: Metadata, after: Metadata, parts: Collection[str] = DRIFT_PARTS) -> dict[str, str]:
    """Return the read error for each part that cannot be compared completely."""
    return {key: why for metadata in (before, after) for part in parts for key, why in metadata.unread_of(part).items()}


def report(
    before: tuple[str, Metadata], after: tuple[str, Metadata], parts: Collection[str], topic: str | None = None
) -> Report:
    """Report the differences between two (name, metadata) pairs. The result is unknown if a part is unreadable."""
    (old, first), (new, second) = before, after
    rows = [
        {"part": d.part, "name": d.name, "change": d.kind, "what": d.field, "before": d.before, "after": d.after}
        for d in differences(first, second, parts, topic)
    ]
    unknown = unknown_parts(first, second, parts)
    return difference_report(rows, (old, new), (f"{key}: {why}" for key, why in unknown.items()))


def _changed(part: str, name: str, old: Fields, new: Fields) -> list[Difference]:
    return [
        Difference(part=part, name=name, kind="changed", field=key, before=old.get(key), after=new.get(key))
        for key in [*old, *(k for k in new if k not in old)]
        if old.get(key) != new.get(key)
    ]


def _topic(body: Mapping[str, Any]) -> Fields:
    """Return the comparable fields of a topic. Leaders are omitted because they change with every restart."""
    partitions = body["partitions"]
    replicas = {f"replicas of {n}": ",".join(map(str, p["replicas"])) for n, p in enumerate(partitions)}
    configs = {f"config {k}": v for k, v in sorted(body["configs"].items())}
    return {"id": body["id"], "partitions": len(partitions), **configs, **replicas}


def _broker(body: Mapping[str, Any]) -> Fields:
    secrets = {f"secret {k}": "set" for k in body["secrets"]}
    return {"rack": body.get("rack"), **{f"config {k}": v for k, v in sorted(body["configs"].items())}, **secrets}


def _group(body: Mapping[str, Any]) -> Fields:
    return {"type": body["type"], **{f"offset of {p}": o["offset"] for p, o in sorted(body["offsets"].items())}}


_FIELDS: Mapping[str, Callable[[Any], Fields]] = {
    "topics": _topic,
    "brokers": _broker,
    "acls": lambda body: {},
    "quotas": lambda body: dict(body["values"]),
    "scram_users": lambda body: {"mechanisms": ", ".join(body)},
    "features": lambda body: {"level": body},
    "voters": lambda body: {},
    "groups": _group,
    "resources": dict,
}
