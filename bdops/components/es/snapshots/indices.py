"""What lives under the names of a snapshot's indices, as far as a restore has to know it.

Asked of the elected master's state, not of the nodes: one that is paused must not hang it.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from bdops.components.es.client.http import Node
from bdops.components.es.client.names import name_lists

CALL_S = 30.0
_OF_INDICES = (
    "metadata.indices.*.state,metadata.indices.*.settings.index.uuid,"
    "metadata.indices.*.settings.index.history.uuid,metadata.indices.*.settings.index.number_of_shards,"
    "metadata.indices.*.settings.index.creation_date,metadata.indices.*.settings.index.routing.allocation,"
    "metadata.indices.*.settings.index.lifecycle.name"
)
_OF_MOUNTS = (
    "metadata.indices.*.settings.index.store.snapshot.snapshot_uuid,"
    "metadata.indices.*.settings.index.searchable_snapshot.snapshot_id.uuid"
)
"""Of Elasticsearch, and of OpenSearch."""
_ALL = {"ignore_unavailable": "true", "allow_no_indices": "true", "expand_wildcards": "all"}


@dataclass(frozen=True, slots=True, kw_only=True)
class LiveIndex:
    """An index of the cluster. `uuid` is its own; `history` is another one after each restore over it, and None
    before the first."""

    uuid: str
    history: str | None
    closed: bool
    shards: int
    created_at: datetime | None = None
    """A restored index keeps that of its original."""
    allocation: Mapping[str, Any] = field(default_factory=dict)
    """Its settings below `index.routing.allocation`, nested."""
    policy: str | None = None
    """Its ILM policy."""

    @property
    def signature(self) -> str:
        """Changes when the index is restored over, or deleted and made again; not when it is written or closed."""
        return f"{self.uuid}/{self.history or ''}"


def live_indices(node: Node, names: Iterable[str]) -> dict[str, LiveIndex]:
    """Those of these indices that there are, open or closed."""
    wanted = set(names)
    found: dict[str, LiveIndex] = {}
    for part in name_lists(wanted):
        answer = node.get(f"_cluster/state/metadata/{part}", {"filter_path": _OF_INDICES, **_ALL}, timeout_s=CALL_S)
        indices: Mapping[str, Any] = answer.get("metadata", {}).get("indices", {})
        found |= {name: _live(body) for name, body in indices.items() if name in wanted}
    return found


def visible_indices(node: Node) -> list[str]:
    """All indices but those that are hidden."""
    params = {"expand_wildcards": "open,closed", "filter_path": "indices.*.status", "level": "indices", "timeout": "1s"}
    return sorted(node.get("_cluster/health/*", params, timeout_s=CALL_S).get("indices", {}))


def all_names(node: Node) -> set[str]:
    """Every index, open, closed or hidden, and every data stream, as `data stream NAME`."""
    wanted = "metadata.indices.*.state,metadata.data_stream.data_stream.*.name"
    metadata = node.get("_cluster/state/metadata", {"filter_path": wanted}, timeout_s=CALL_S).get("metadata", {})
    streams = metadata.get("data_stream", {}).get("data_stream", {})
    return {*metadata.get("indices", {}), *(f"data stream {name}" for name in streams)}


def mounts(node: Node) -> dict[str, list[str]]:
    """The indices that are mounted from snapshots, by the snapshots' own ids: they have their data there alone."""
    return mounts_in(node.get("_cluster/state/metadata", {"filter_path": _OF_MOUNTS}, timeout_s=CALL_S))


def mounts_in(state: Mapping[str, Any]) -> dict[str, list[str]]:
    """`mounts`, by the answer with `_OF_MOUNTS` alone. Pure."""
    found: dict[str, list[str]] = {}
    for name, body in sorted(state.get("metadata", {}).get("indices", {}).items()):
        settings = body["settings"]["index"]
        if (snapshot := settings.get("store", {}).get("snapshot")) is not None:
            found.setdefault(snapshot["snapshot_uuid"], []).append(name)
        else:
            found.setdefault(settings["searchable_snapshot"]["snapshot_id"]["uuid"], []).append(name)
    return found


def _live(body: Mapping[str, Any]) -> LiveIndex:
    settings = body["settings"]["index"]
    return LiveIndex(
        uuid=settings["uuid"],
        history=settings.get("history", {}).get("uuid"),
        closed=body["state"] == "close",
        shards=int(settings["number_of_shards"]),
        created_at=datetime.fromtimestamp(int(ms) / 1000, UTC) if (ms := settings.get("creation_date")) else None,
        allocation=settings.get("routing", {}).get("allocation", {}),
        policy=settings.get("lifecycle", {}).get("name") or None,
    )


def health(node: Node, names: Iterable[str]) -> dict[str, Mapping[str, Any]]:
    """Status and shards of each of these indices; one that is not there is left out."""
    found: dict[str, Mapping[str, Any]] = {}
    for part in name_lists(names):
        params = {"level": "indices", "timeout": "1s", "expand_wildcards": "all"}
        found |= node.get(f"_cluster/health/{part}", params, timeout_s=CALL_S).get("indices", {})
    return found


def count_documents(node: Node, names: Iterable[str]) -> dict[str, int]:
    """How many documents each of these open, healthy indices has."""
    wanted = sorted(names)
    found: dict[str, int] = dict.fromkeys(wanted, 0)
    body = {"size": 0, "aggs": {"of": {"terms": {"field": "_index", "size": max(1, len(wanted))}}}}
    for part in name_lists(wanted):
        answer = node.post(f"{part}/_search", body, {"ignore_unavailable": "true"}, timeout_s=CALL_S)
        buckets = answer.get("aggregations", {}).get("of", {}).get("buckets", ())
        found |= {b["key"]: b["doc_count"] for b in buckets if b["key"] in found}
    return found


def sizes(node: Node, names: Iterable[str]) -> dict[str, int]:
    """The bytes of each index's primary shards. It asks all nodes: one that hangs makes it fail (Unreachable)."""
    found: dict[str, int] = {}
    for part in name_lists(names):
        params = {"filter_path": "indices.*.primaries.store.size_in_bytes", "expand_wildcards": "all"}
        answer = node.get(f"{part}/_stats/store", {**params, "ignore_unavailable": "true"}, timeout_s=CALL_S)
        found |= {name: body["primaries"]["store"]["size_in_bytes"] for name, body in answer.get("indices", {}).items()}
    return found
