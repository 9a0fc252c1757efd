"""The primary shards of live indices: which are available, what they hold, and whether they were written."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from bdops.components.es.client.http import Node
from bdops.components.es.client.names import name_lists
from bdops.components.es.snapshots.indices import CALL_S, count_documents
from bdops.errors import BdopsError

_EXISTING = {"ignore_unavailable": "true", "expand_wildcards": "all"}
RED_REFRESH_S = 3.0
"""A refresh of a red index waits a minute for the missing primaries. The other shards are refreshed at once."""


@dataclass(frozen=True, slots=True)
class Primaries:
    """The shard numbers of one index, by whether the primary is active.

    `stranded` are the unavailable shards that have had documents of their own: all but new ones and failed restores.
    """

    active: frozenset[int]
    unavailable: frozenset[int]
    stranded: frozenset[int]


def read_primaries(node: Node, names: Iterable[str]) -> dict[str, Primaries]:
    """Return the primaries of each index that is in the master's routing table."""
    primaries = {}
    for part in name_lists(names):
        answer = node.get(f"_cluster/state/routing_table/{part}", _EXISTING, timeout_s=CALL_S)
        for name, index in answer.get("routing_table", {}).get("indices", {}).items():
            primaries[name] = parse_primaries(index["shards"])
    return primaries


def parse_primaries(shards: Mapping[str, Iterable[Mapping[str, Any]]]) -> Primaries:
    """Parse the routing table of one index."""
    copies = {int(number): copy for number, each in shards.items() for copy in each if copy["primary"]}
    active = frozenset(number for number, copy in copies.items() if copy["state"] in ("STARTED", "RELOCATING"))
    sources = {number: copies[number].get("recovery_source", {}).get("type") for number in copies.keys() - active}
    stranded = frozenset(number for number, source in sources.items() if source not in ("SNAPSHOT", "EMPTY_STORE"))
    return Primaries(active, frozenset(sources), stranded)


def shard_name(index: str, number: int | str) -> str:
    return f"{index}[{number}]"


def primary_stats(node: Node, names: Iterable[str], metric: str) -> Iterator[tuple[str, int, Mapping[str, Any]]]:
    """Yield index, shard number and statistics of each primary that reports. Closed indices are included."""
    params = {**_EXISTING, "level": "shards", "forbid_closed_indices": "false"}
    for part in name_lists(names):
        for name, index in node.get(f"{part}/_stats/{metric}", params, timeout_s=CALL_S).get("indices", {}).items():
            for number, copies in index["shards"].items():
                yield from ((name, int(number), copy) for copy in copies if copy["routing"]["primary"])


def sequence_numbers(node: Node, names: Iterable[str]) -> dict[str, int]:
    """Return the highest sequence number of each primary, which every write raises. Unknown ones are left out."""
    numbers = {}
    with suppress(BdopsError):
        for name, number, stats in primary_stats(node, names, "docs"):
            if "seq_no" in stats:
                numbers[shard_name(name, number)] = stats["seq_no"]["max_seq_no"]
    return numbers


def current_documents(node: Node, names: Collection[str], *, refresh_s: float = RED_REFRESH_S) -> dict[str, int]:
    """Count the documents in the available shards of open indices. Returns nothing if the count fails."""
    # A user without the `maintenance` privilege gets the count as of the last refresh.
    with suppress(BdopsError):
        for part in name_lists(names):
            node.request("POST", f"{part}/_refresh", {"ignore_unavailable": "true"}, timeout_s=refresh_s)
    try:
        return count_documents(node, names)
    except BdopsError:
        return {}
