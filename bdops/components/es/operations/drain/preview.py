"""What a drain would do, for people: where the copies find a place, and how long that takes. Pure."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from fnmatch import fnmatchcase
from typing import Any

from bdops.components.es.facts.devices import devices
from bdops.components.es.facts.drain_feasibility import emptying, held
from bdops.components.es.facts.movement import bytes_per_s, slowed
from bdops.components.es.facts.pinned_shards import held_by_snapshot
from bdops.components.es.state import EsState
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_duration, format_list, format_size, plural
from bdops.errors import UsageError

_COLUMNS = (
    Column("node"),
    Column("copies", "gets"),
    Column("in_bytes", "in", "bytes"),
    Column("disk_before", "disk", "%"),
    Column("disk_after", "after", "%"),
)


def named(state: EsState, words: Sequence[str]) -> tuple[str, ...]:
    """The nodes of a saved state with such a name, host or instance: there is no inventory. Raises UsageError."""
    there: dict[str, tuple[str, ...]] = {m.name: (m.name,) for m in state.members or ()}
    there |= {n.name: (n.name, n.host, n.instance) for n in state.expected or ()}
    found: set[str] = set()
    for word in (word for each in words for word in each.split(",")):
        if not (meant := {node for node, its in there.items() if any(fnmatchcase(one, word) for one in its)}):
            raise UsageError(f"the state has no node {word}", hint=f"it has {format_list(there)}")
        found |= meant
    return tuple(sorted(found))


def outlook(state: EsState, nodes: Collection[str]) -> Report:
    """One way in which the copies fit. Elasticsearch chooses the nodes by itself."""
    places = emptying(state, nodes).places
    size = sum(map(sum, places.values()))
    facts: dict[str, Any] = {"_moved_bytes": size if state.sizes is not None else None}
    if size and (rate := bytes_per_s(state)):
        seconds = size / rate / min(len(nodes), len(places))
        facts["time"] = f"about {format_duration(seconds)} at {format_size(rate)}/s in and out of each node"
    if waits := [*filter(None, [held_by_snapshot(state, nodes)]), *slowed(state)]:
        facts["held up"] = "; ".join(waits)
    rows = []
    disks = {s.name: devices(s) for s in state.servers or ()}
    for node, sizes in sorted(places.items()):
        total, free = (sum(getattr(d, n) for d in disks.get(node, ())) for n in ("total_bytes", "available_bytes"))
        before, after = (round(100 * (total - free + more) / total, 1) if total else None for more in (0, sum(sizes)))
        rows.append(
            {"node": node, "copies": len(sizes), "in_bytes": sum(sizes), "disk_before": before, "disk_after": after}
        )
    how_much = format_size(size) if state.sizes is not None else "of sizes that are not told, so room is not proved"
    count = sum(map(len, places.values()))
    summary = f"{count} of {plural(len(held(state, nodes)), 'copy', 'copies')} find a place on other nodes, {how_much}"
    title = "one way in which they fit: Elasticsearch chooses by itself"
    return Report(
        summary=summary if held(state, nodes) else f"no shard is on {format_list(nodes, 3)}",
        facts=facts,
        tables=(Table(name="nodes", columns=_COLUMNS, rows=rows, title=title),) if rows else (),
    )
