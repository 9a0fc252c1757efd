"""What tells whether an index may be closed or deleted: who writes to it, who manages it, how new its documents are."""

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
    """An index. `written_by`: what sends writes to it (`the alias logs`). `managed_by`: what deletes it by itself.

    `known_as`: its aliases, and its data stream.
    `alone_in`: the aliases that write to it because they have no other index; none where something else writes too.
    `open_behind`: the open indices behind each of `known_as`.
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
    """Those of these indices that exist, by name. Raises Unreachable, NotAuthorised, StateUnknown."""
    params = {"filter_path": _WANTED, "expand_wildcards": "all"}
    metadata = node.get("_cluster/state/metadata", params, timeout_s=CALL_S).get("metadata", {})
    aliases = node.get("_alias", {"expand_wildcards": "all"}, timeout_s=CALL_S)
    found = {name: one for name, one in facts_of(metadata, aliases).items() if name in names}
    if "index_lifecycle" not in metadata:
        for name, policy in _policies_of_ism(node, [n for n, one in found.items() if not one.system]).items():
            if policy and name in found:
                found[name] = replace(found[name], managed_by=f"the ISM policy {policy}")
    return found


def facts_of(metadata: Json, aliases: Json) -> dict[str, IndexFacts]:
    """Every index, by the cluster's metadata and the answer of `GET _alias`. Pure."""
    writers = _written_by_aliases(aliases)
    shared = Counter(alias for body in aliases.values() for alias in body.get("aliases", ()))
    managers: dict[str, str] = {}
    streams: dict[str, tuple[str, ...]] = {}
    for name, stream in metadata.get("data_stream", {}).get("data_stream", {}).items():
        backing = [index["index_name"] for index in stream.get("indices", ())]
        streams |= dict.fromkeys(backing, (name,))
        writers |= dict.fromkeys(backing[-1:], f"the data stream {name}")
        if (own := stream.get("lifecycle")) is not None and own.get("enabled", True):
            managers |= dict.fromkeys(backing, f"the lifecycle of the data stream {name}")
    found = {}
    for name, body in metadata.get("indices", {}).items():
        settings = body["settings"]["index"]
        policy = settings.get("lifecycle", {}).get("name")
        follows = settings.get("xpack", {}).get("ccr", {}).get("following_index") == "true" or (
            "follower" in settings.get("plugins", {}).get("replication", {})
        )
        # `GET _alias` leaves out what the user may not see, without a word.
        if unseen := set(body.get("aliases", ())).difference(aliases.get(name, {}).get("aliases", ())):
            writers.setdefault(name, f"the alias {min(unseen)}, perhaps: this login may not read that alias")
        marks = {alias: how.get("is_write_index") for alias, how in aliases.get(name, {}).get("aliases", {}).items()}
        on_purpose = follows or unseen or name in streams or any(marks.values())
        found[name] = IndexFacts(
            name=name,
            known_as=(*body.get("aliases", ()), *streams.get(name, ())),
            uuid=settings["uuid"],
            open=body.get("state") != "close",
            system=bool(body.get("system")) or is_system_index(name),
            hidden=settings.get("hidden") == "true",
            written_by=writers.get(name) or ("replication from another cluster" if follows else None),
            alone_in=() if on_purpose else tuple(a for a, mark in marks.items() if mark is None and shared[a] == 1),
            managed_by=f"the ILM policy {policy}" if policy else managers.get(name),
            created_at=_moment(settings.get("creation_date")),
            rolled_over_at=_moment(max((r["time"] for r in body.get("rollover_info", {}).values()), default=None)),
        )
    return _with_open_behind(found)


def _with_open_behind(indices: Mapping[str, IndexFacts]) -> dict[str, IndexFacts]:
    behind: dict[str, set[str]] = defaultdict(set)
    for index in indices.values():
        for alias in index.known_as if index.open else ():
            behind[alias].add(index.name)
    return {
        name: replace(index, open_behind={alias: behind[alias] for alias in index.known_as})
        for name, index in indices.items()
    }


def _written_by_aliases(answer: Json) -> dict[str, str]:
    """An alias of one index alone writes to it too, unless it says `is_write_index: false` (Aliases guide)."""
    pairs = [(index, alias, how) for index, body in answer.items() for alias, how in body.get("aliases", {}).items()]
    indices = Counter(alias for _, alias, _ in pairs)
    return {
        index: f"the alias {alias}" for index, alias, how in pairs if how.get("is_write_index", indices[alias] == 1)
    }


def _policies_of_ism(node: Node, names: Iterable[str]) -> dict[str, str | None]:
    """Nothing where the server has no such plugin. Raises where it may have one, and does not tell."""
    parts, refused = name_lists(names), None
    for plugin in ("_plugins", "_opendistro") if parts else ():
        try:
            answer = node.request("GET", f"{plugin}/_ism/explain/{parts[0]}", timeout_s=CALL_S)
        except NotAuthorised as e:
            refused = e
            continue
        if answer.status == 200:
            more = (node.get(f"{plugin}/_ism/explain/{part}", timeout_s=CALL_S) for part in parts[1:])
            return {name: policy for body in (answer.body, *more) for name, policy in ism_policies(body).items()}
        if answer.status not in (400, 405):
            raise StateUnknown(f"could not read which indices ISM manages: {error_reason(answer)}", where=node.where)
    if refused:
        raise refused
    return {}


def newest_document(node: Node, index: str, field: str) -> datetime | None:
    """The highest value of a date field in an open index; None where it has none, or a shard does not tell.

    The index is refreshed first, as a search does not see the last writes. Raises Unreachable, NotAuthorised.
    """
    node.request("POST", f"{escape(index)}/_refresh", timeout_s=CALL_S)
    body = {"size": 0, "aggs": {"newest": {"max": {"field": field}}}}
    answer = node.request("POST", f"{escape(index)}/_search", None, body, timeout_s=CALL_S)
    if answer.status != 200 or answer.body.get("timed_out"):
        return None
    shards, newest = answer.body["_shards"], answer.body.get("aggregations", {}).get("newest", {})
    # A field of numbers has no text: its seconds, read as milliseconds, would be in 1970.
    if shards["successful"] < shards["total"] or "value_as_string" not in newest:
        return None
    return _moment(newest["value"])


def documents_in(node: Node, index: str) -> int | None:
    """In the primaries of an open index, after a refresh; None where a shard does not tell. Raises BdopsError."""
    node.request("POST", f"{escape(index)}/_refresh", timeout_s=CALL_S)
    answer = node.get(f"{escape(index)}/_stats/docs", timeout_s=CALL_S)
    count: int | None = answer.get("_all", {}).get("primaries", {}).get("docs", {}).get("count")
    return None if answer.get("_shards", {}).get("failed") else count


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


def _moment(ms: str | float | None) -> datetime | None:
    """None too for a value beyond the year 9999, and for one in 1970: that is seconds in a field of milliseconds."""
    seconds = float(ms or 0) / 1000
    return datetime.fromtimestamp(seconds, UTC) if 365 * 86400 < seconds < 253402300800 else None
