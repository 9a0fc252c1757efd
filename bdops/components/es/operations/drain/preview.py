"""Previews a drain: where the copies would go, and how long that takes."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from fnmatch import fnmatchcase
from typing import Any

from bdops.checks.advice import render_all
from bdops.components.es.facts.devices import distinct_disks
from bdops.components.es.facts.drain_feasibility import copies_on, simulate_drain
from bdops.components.es.facts.movement import diagnose_slow_moves, recovery_rate
from bdops.components.es.facts.pinned_shards import describe_snapshot_hold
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


def match_nodes(state: EsState, words: Sequence[str]) -> tuple[str, ...]:
    """Return the nodes of a saved state that match by name, host or instance. Raises UsageError."""
    aliases: dict[str, tuple[str, ...]] = {m.name: (m.name,) for m in state.members or ()}
    aliases |= {n.name: (n.name, n.host, n.instance) for n in state.expected or ()}
    nodes: set[str] = set()
    for word in (word for each in words for word in each.split(",")):
        if not (matches := {node for node, names in aliases.items() if any(fnmatchcase(name, word) for name in names)}):
            raise UsageError(f"the state has no node {word}", hint=f"It has {format_list(aliases)}.")
        nodes |= matches
    return tuple(sorted(nodes))


def preview_drain(state: EsState, nodes: Collection[str]) -> Report:
    """Report one placement in which the copies fit. Elasticsearch may choose another."""
    places = simulate_drain(state, nodes).places
    size = sum(map(sum, places.values()))
    facts: dict[str, Any] = {"_moved_bytes": size if state.sizes is not None else None}
    if size and (rate := recovery_rate(state)):
        seconds = size / rate / min(len(nodes), len(places))
        facts["time"] = f"about {format_duration(seconds)} at {format_size(rate)}/s in and out of each node"
    if waits := [
        *filter(None, [describe_snapshot_hold(state, nodes)]),
        *map(str, render_all(diagnose_slow_moves(state))),
    ]:
        facts["held up"] = "; ".join(waits)
    rows = []
    disks = {s.name: distinct_disks(s) for s in state.servers or ()}
    for node, sizes in sorted(places.items()):
        total, free = (sum(getattr(d, n) for d in disks.get(node, ())) for n in ("total_bytes", "available_bytes"))
        before, after = (round(100 * (total - free + more) / total, 1) if total else None for more in (0, sum(sizes)))
        rows.append(
            {"node": node, "copies": len(sizes), "in_bytes": sum(sizes), "disk_before": before, "disk_after": after}
        )
    how_much = format_size(size) if state.sizes is not None else "of unknown size, so the free space is not verified"
    count = sum(map(len, places.values()))
    summary = f"{count} of {plural(len(copies_on(state, nodes)), 'copy', 'copies')} fit on other nodes, {how_much}"
    title = "one possible placement; Elasticsearch chooses its own"
    return Report(
        summary=summary if copies_on(state, nodes) else f"no shard is on {format_list(nodes, 3)}",
        facts=facts,
        tables=(Table(name="nodes", columns=_COLUMNS, rows=rows, title=title),) if rows else (),
    )
