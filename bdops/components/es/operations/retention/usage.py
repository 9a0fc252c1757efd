"""Collects what decides whether an index may be closed or deleted: its writers, its policy and its newest data."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import Any

from bdops.components.es.client.errors import error_reason
from bdops.components.es.client.http import Node
from bdops.components.es.client.names import escape, name_lists
from bdops.components.es.collect.lifecycle import ism_policies
from bdops.components.es.facts.indices import is_system_index
from bdops.components.es.operations.job_marker import TemplateStore
from bdops.components.es.operations.retention.dates import require_majority_time, require_same_time
from bdops.errors import NotAuthorised, StateUnknown

Json = Mapping[str, Any]
CALL_S = 30.0
_SETTINGS = ("uuid", "creation_date", "hidden", "lifecycle.name", "xpack.ccr.following_index", "plugins.replication")
_WANTED = ",".join(
    (
        "metadata.data_stream.data_stream",
        "metadata.index_lifecycle.operation_mode",
        *(f"metadata.indices.*.{part}" for part in ("state", "system", "rollover_info", "aliases")),
        *(f"metadata.indices.*.settings.index.{name}" for name in _SETTINGS),
    )
)


@dataclass(frozen=True, slots=True, kw_only=True)
class IndexFacts:
    """An index, with what writes to it (`the alias logs`) and what deletes it automatically.

    `known_as` lists its aliases and its data stream, and `open_behind` the open indices of each. `alone_in` lists the
    aliases that write to it only because it is their sole index; it is empty if anything else writes to it too.
    """

    name: str
    known_as: tuple[str, ...] = ()
    uuid: str = ""
    open: bool = True
    system: bool = False
    hidden: bool = False
    written_by: str | None = None
    alone_in: tuple[str, ...] = ()
    managed_by: str | None = None
    created_at: datetime | None = None
    rolled_over_at: datetime | None = None
    open_behind: Mapping[str, Collection[str]] = field(default_factory=dict, compare=False)


def read_facts(node: Node, names: Collection[str]) -> dict[str, IndexFacts]:
    """Return those of these indices that exist. Raises Unreachable, NotAuthorised or StateUnknown."""
    params = {"filter_path": _WANTED, "expand_wildcards": "all"}
    metadata = node.get("_cluster/state/metadata", params, timeout_s=CALL_S).get("metadata", {})
    aliases = node.get("_alias", {"expand_wildcards": "all"}, timeout_s=CALL_S)
    indices = {name: facts for name, facts in parse_facts(metadata, aliases).items() if name in names}
    if "index_lifecycle" not in metadata:
        for name, policy in _read_ism_policies(node, [n for n, facts in indices.items() if not facts.system]).items():
            if policy and name in indices:
                indices[name] = replace(indices[name], managed_by=f"the ISM policy {policy}")
    return indices


def parse_facts(metadata: Json, aliases: Json) -> dict[str, IndexFacts]:
    """Parse every index from the cluster's metadata and the response of `GET _alias`."""
    streams, stream_writers, managers = _data_streams(metadata)
    writers = _written_by_aliases(aliases) | stream_writers
    alias_sizes = Counter(alias for body in aliases.values() for alias in body.get("aliases", ()))
    indices = {}
    for name, body in metadata.get("indices", {}).items():
        settings = body["settings"]["index"]
        policy = settings.get("lifecycle", {}).get("name")
        follows = _is_follower(settings)
        visible = aliases.get(name, {}).get("aliases", {})
        # `GET _alias` silently omits the aliases that the user may not see.
        if unseen := set(body.get("aliases", ())).difference(visible):
            writers.setdefault(name, f"the alias {min(unseen)}, perhaps: this login may not read that alias")
        flags = {alias: options.get("is_write_index") for alias, options in visible.items()}
        explicit = follows or unseen or name in streams or any(flags.values())
        indices[name] = IndexFacts(
            name=name,
            known_as=(*body.get("aliases", ()), *streams.get(name, ())),
            uuid=settings["uuid"],
            open=body.get("state") != "close",
            system=bool(body.get("system")) or is_system_index(name),
            hidden=settings.get("hidden") == "true",
            written_by=writers.get(name) or ("replication from another cluster" if follows else None),
            alone_in=() if explicit else tuple(a for a, flag in flags.items() if flag is None and alias_sizes[a] == 1),
            managed_by=f"the ILM policy {policy}" if policy else managers.get(name),
            created_at=_parse_time(settings.get("creation_date")),
            rolled_over_at=_parse_time(max((r["time"] for r in body.get("rollover_info", {}).values()), default=None)),
        )
    return _with_open_behind(indices)


def _data_streams(metadata: Json) -> tuple[dict[str, tuple[str, ...]], dict[str, str], dict[str, str]]:
    """Return, by backing index, its data stream, its writer and its manager."""
    streams: dict[str, tuple[str, ...]] = {}
    writers: dict[str, str] = {}
    managers: dict[str, str] = {}
    for name, stream in metadata.get("data_stream", {}).get("data_stream", {}).items():
        backing = [index["index_name"] for index in stream.get("indices", ())]
        streams |= dict.fromkeys(backing, (name,))
        writers |= dict.fromkeys(backing[-1:], f"the data stream {name}")
        if (lifecycle := stream.get("lifecycle")) is not None and lifecycle.get("enabled", True):
            managers |= dict.fromkeys(backing, f"the lifecycle of the data stream {name}")
    return streams, writers, managers


def _is_follower(settings: Json) -> bool:
    elastic = settings.get("xpack", {}).get("ccr", {}).get("following_index") == "true"
    return elastic or "follower" in settings.get("plugins", {}).get("replication", {})


def _with_open_behind(indices: Mapping[str, IndexFacts]) -> dict[str, IndexFacts]:
    behind: dict[str, set[str]] = defaultdict(set)
    for index in indices.values():
        for alias in index.known_as if index.open else ():
            behind[alias].add(index.name)
    return {
        name: replace(index, open_behind={alias: behind[alias] for alias in index.known_as})
        for name, index in indices.items()
    }


def _written_by_aliases(response: Json) -> dict[str, str]:
    """Return each write index's alias. An alias of a single index writes to it, unless `is_write_index` is false."""
    pairs = [
        (index, alias, options)
        for index, body in response.items()
        for alias, options in body.get("aliases", {}).items()
    ]
    indices = Counter(alias for _, alias, _ in pairs)
    return {
        index: f"the alias {alias}"
        for index, alias, options in pairs
        if options.get("is_write_index", indices[alias] == 1)
    }


def _read_ism_policies(node: Node, names: Iterable[str]) -> dict[str, str | None]:
    """Return the ISM policies, or nothing without that plugin. Raises if the plugin may exist but does not respond."""
    parts, refused = name_lists(names), None
    for plugin in ("_plugins", "_opendistro") if parts else ():
        try:
            response = node.request("GET", f"{plugin}/_ism/explain/{parts[0]}", timeout_s=CALL_S)
        except NotAuthorised as e:
            refused = e
            continue
        if response.status == 200:
            more = (node.get(f"{plugin}/_ism/explain/{part}", timeout_s=CALL_S) for part in parts[1:])
            return {name: policy for body in (response.body, *more) for name, policy in ism_policies(body).items()}
        if response.status not in (400, 405):
            raise StateUnknown(f"could not read which indices ISM manages: {error_reason(response)}", where=node.where)
    if refused:
        raise refused
    return {}


def newest_document(node: Node, index: str, field: str) -> datetime | None:
    """Return the maximum of a date field in an open index, or None if it has none or a shard fails.

    The index is refreshed first, because a search does not see the latest writes. Raises Unreachable or NotAuthorised.
    """
    node.request("POST", f"{escape(index)}/_refresh", timeout_s=CALL_S)
    body = {"size": 0, "aggs": {"newest": {"max": {"field": field}}}}
    response = node.request("POST", f"{escape(index)}/_search", None, body, timeout_s=CALL_S)
    if response.status != 200 or response.body.get("timed_out"):
        return None
    shards, newest = response.body["_shards"], response.body.get("aggregations", {}).get("newest", {})
    # A numeric field has no `value_as_string`. Its seconds, read as milliseconds, would be in 1970.
    if shards["successful"] < shards["total"] or "value_as_string" not in newest:
        return None
    return _parse_time(newest["value"])


def documents_in(node: Node, index: str) -> int | None:
    """Count an open index's documents after a refresh, or return None if a shard fails. Raises BdopsError."""
    node.request("POST", f"{escape(index)}/_refresh", timeout_s=CALL_S)
    response = node.get(f"{escape(index)}/_stats/docs", timeout_s=CALL_S)
    count: int | None = response.get("_all", {}).get("primaries", {}).get("docs", {}).get("count")
    return None if response.get("_shards", {}).get("failed") else count


def require_right_clock(node: Node, now: datetime) -> None:
    """Raise Refused unless the elected master and most nodes agree with `now`, the time from which ages are counted.

    The master alone is not enough, as it may be the machine that runs bdops.
    """
    require_same_time(now, _from_ms(TemplateStore(node).now_ms()))
    params = {"filter_path": "nodes.*.timestamp", "timeout": "5s"}
    nodes = node.get("_nodes/stats/os", params, timeout_s=CALL_S).get("nodes", {})
    require_majority_time(now, [_from_ms(node["timestamp"]) for node in nodes.values()])


def _from_ms(ms: int) -> datetime:
    return datetime.fromtimestamp(ms / 1000, UTC)


def _parse_time(ms: str | float | None) -> datetime | None:
    """Convert milliseconds. Values after the year 9999 or in 1970, which are probably seconds, give None."""
    seconds = float(ms or 0) / 1000
    return datetime.fromtimestamp(seconds, UTC) if 365 * 86400 < seconds < 253402300800 else None
