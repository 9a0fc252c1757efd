"""Queries the live indices that a restore needs to know about.

The master's cluster state is used where possible, so that a paused node cannot block the request.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from bdops.components.es.client.http import Node
from bdops.components.es.client.names import name_lists

CALL_S = 30.0
_INDEX_FILTER = (
    "metadata.indices.*.state,metadata.indices.*.settings.index.uuid,"
    "metadata.indices.*.settings.index.history.uuid,metadata.indices.*.settings.index.number_of_shards,"
    "metadata.indices.*.settings.index.creation_date,metadata.indices.*.settings.index.routing.allocation,"
    "metadata.indices.*.settings.index.lifecycle.name"
)
_OF_MOUNTS = (
    "metadata.indices.*.settings.index.store.snapshot.snapshot_uuid,"
    "metadata.indices.*.settings.index.searchable_snapshot.snapshot_id.uuid"
)
"""The settings of mounted indices in Elasticsearch and in OpenSearch."""
_ALL = {"ignore_unavailable": "true", "allow_no_indices": "true", "expand_wildcards": "all"}


@dataclass(frozen=True, slots=True, kw_only=True)
class LiveIndex:
    """An index of the cluster. `history` changes with each restore in place, and is None before the first."""

    uuid: str
    history: str | None
    closed: bool
    shards: int
    created_at: datetime | None = None
    """A restored index keeps the creation time of its original."""
    allocation: Mapping[str, Any] = field(default_factory=dict)
    """Its settings below `index.routing.allocation`, nested."""
    policy: str | None = None
    """Its ILM policy."""

    @property
    def signature(self) -> str:
        """Return a value that changes when the index is restored in place or recreated, but not when it is written."""
        return f"{self.uuid}/{self.history or ''}"


def live_indices(node: Node, names: Iterable[str]) -> dict[str, LiveIndex]:
    """Return those of these indices that exist, open or closed."""
    wanted = set(names)
    result: dict[str, LiveIndex] = {}
    for part in name_lists(wanted):
        response = node.get(f"_cluster/state/metadata/{part}", {"filter_path": _INDEX_FILTER, **_ALL}, timeout_s=CALL_S)
        indices: Mapping[str, Any] = response.get("metadata", {}).get("indices", {})
        result |= {name: _parse_index(body) for name, body in indices.items() if name in wanted}
    return result


def visible_indices(node: Node) -> list[str]:
    """Return all indices that are not hidden."""
    params = {"expand_wildcards": "open,closed", "filter_path": "indices.*.status", "level": "indices", "timeout": "1s"}
    return sorted(node.get("_cluster/health/*", params, timeout_s=CALL_S).get("indices", {}))


def all_names(node: Node) -> set[str]:
    """Return every index, including closed and hidden ones, and every data stream as `data stream NAME`."""
    wanted = "metadata.indices.*.state,metadata.data_stream.data_stream.*.name"
    metadata = node.get("_cluster/state/metadata", {"filter_path": wanted}, timeout_s=CALL_S).get("metadata", {})
    streams = metadata.get("data_stream", {}).get("data_stream", {})
    return {*metadata.get("indices", {}), *(f"data stream {name}" for name in streams)}


def mounts(node: Node) -> dict[str, list[str]]:
    """Return the mounted indices by snapshot UUID. That snapshot is their only copy."""
    return parse_mounts(node.get("_cluster/state/metadata", {"filter_path": _OF_MOUNTS}, timeout_s=CALL_S))


def parse_mounts(state: Mapping[str, Any]) -> dict[str, list[str]]:
    """Parse the mounted indices in a cluster state that is filtered by `_OF_MOUNTS`."""
    result: dict[str, list[str]] = {}
    for name, body in sorted(state.get("metadata", {}).get("indices", {}).items()):
        settings = body["settings"]["index"]
        if (snapshot := settings.get("store", {}).get("snapshot")) is not None:
            result.setdefault(snapshot["snapshot_uuid"], []).append(name)
        else:
            result.setdefault(settings["searchable_snapshot"]["snapshot_id"]["uuid"], []).append(name)
    return result


def _parse_index(body: Mapping[str, Any]) -> LiveIndex:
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
    """Return the health of each of these indices that exists."""
    result: dict[str, Mapping[str, Any]] = {}
    for part in name_lists(names):
        params = {"level": "indices", "timeout": "1s", "expand_wildcards": "all"}
        result |= node.get(f"_cluster/health/{part}", params, timeout_s=CALL_S).get("indices", {})
    return result


def count_documents(node: Node, names: Iterable[str]) -> dict[str, int]:
    """Count the documents of these open, healthy indices."""
    wanted = sorted(names)
    result: dict[str, int] = dict.fromkeys(wanted, 0)
    body = {"size": 0, "aggs": {"of": {"terms": {"field": "_index", "size": max(1, len(wanted))}}}}
    for part in name_lists(wanted):
        response = node.post(f"{part}/_search", body, {"ignore_unavailable": "true"}, timeout_s=CALL_S)
        buckets = response.get("aggregations", {}).get("of", {}).get("buckets", ())
        result |= {b["key"]: b["doc_count"] for b in buckets if b["key"] in result}
    return result


def sizes(node: Node, names: Iterable[str]) -> dict[str, int]:
    """Return each index's primary bytes. This queries all nodes, so one that hangs raises Unreachable."""
    result: dict[str, int] = {}
    for part in name_lists(names):
        params = {"filter_path": "indices.*.primaries.store.size_in_bytes", "expand_wildcards": "all"}
        response = node.get(f"{part}/_stats/store", {**params, "ignore_unavailable": "true"}, timeout_s=CALL_S)
        result |= {
            name: body["primaries"]["store"]["size_in_bytes"] for name, body in response.get("indices", {}).items()
        }
    return result
