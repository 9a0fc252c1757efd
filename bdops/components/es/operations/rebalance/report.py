"""A plan of a rebalance for people and for JSON: what moves, how far that is from the least, and whether it stays."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from bdops.components.es.checks.disk import hidden_by_sums
from bdops.components.es.facts.devices import devices
from bdops.components.es.facts.movement import balancer_stands, bytes_per_s
from bdops.components.es.facts.stale_settings import THRESHOLD
from bdops.components.es.facts.watermarks import heeded
from bdops.components.es.operations.rebalance.imbalance import uneven_by_rules
from bdops.components.es.operations.rebalance.plan import Plan
from bdops.components.es.operations.rebalance.pools import Pool
from bdops.components.es.state import EsState
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_duration, format_size, plural
from bdops.placement.figures import PlanFigures, format_gap, gap, peak_bytes


def plan_report(plan: Plan, state: EsState, *, keep: bool, moves: bool = False, notes: Sequence[str] = ()) -> Report:
    """`keep`: the threshold will be raised to what the plan needs. `moves` lists them."""
    parts = [found for _, found in plan.parts]
    copies, size = sum(p.change.moved_copies for p in parts), sum(p.change.moved_bytes for p in parts)
    bound = sum(p.solution.bound.moved_bytes for p in parts)
    above, optimal = gap(size, bound), not plan.notes and all(p.solution.optimal for p in parts)
    rows = [row for pool, found in plan.parts for row in _rows(pool, found, state)]
    peaks = [row["peak_used_percent"] for row in rows if row["peak_used_percent"] is not None]
    facts: dict[str, Any] = {
        "_moved_copies": copies,
        "_moved_bytes": size,
        "_lower_bound": bound,
        "_gap": None if above is None else round(above, 6),
        "_optimal": optimal,
        "_left_alone_from": plan.alone_from,
        "_threshold": plan.by.threshold,
        "to move": f"{plural(copies, 'copy', 'copies')}, {format_size(size)}",
    }
    writes = any(p.measure == "bytes-in" for p in parts)
    if copies and not writes:
        facts |= {"proven bound": format_size(bound), "above the bound": format_gap(above, optimal=optimal)}
    if parts:
        what = "of the write load" if writes else "of the bytes"
        facts["furthest from its share"] = f"{_worst(parts, after=False):.1%} {what} -> {_worst(parts, after=True):.1%}"
    hidden = hidden_by_sums(state)
    if peaks:
        facts[f"fullest {'node' if hidden else 'disk'} on the way"] = f"{max(peaks):g}%"
    if rate := bytes_per_s(state):
        seconds = max((p.change.duration_s(rate) for p in parts), default=0.0)
        facts["_expected_s"] = round(seconds, 1)
        facts["time"] = f"{format_duration(seconds)} at {format_size(rate)}/s in and out of each node"
    if parts:
        facts["Elasticsearch leaves this alone"] = stays(plan, keep=keep)
    tables = [Table(name="nodes", columns=_COLUMNS, rows=rows, empty="")]
    if moves:
        columns = (Column("shard"), Column("size_bytes", "size", "bytes"), Column("from"), Column("to"))
        tables.append(Table(name="moves", columns=columns, rows=_moves(plan)))
    told = [{"note": text} for text in (*notes, *plan.notes, *(text for p in parts for text in p.solution.residual))]
    if copies and (stands := balancer_stands(state)):
        facts["by itself"] = f"Elasticsearch {stands}"
    if hidden:
        told.append({"note": hidden})
    if told:
        tables.append(Table(name="notes", columns=(Column("note"),), rows=told))
    nothing = "nothing moves, and the aim is not reached" if plan.notes or hidden else "nothing to do"
    summary = f"{plural(copies, 'copy', 'copies')} and {format_size(size)} move" if copies else nothing
    return Report(
        status="warning" if told else "ok",
        summary="; ".join([summary, *uneven_by_rules(state, [pool for pool, _ in plan.parts])]),
        facts=facts,
        tables=tuple(tables),
    )


def stays(plan: Plan, *, keep: bool) -> str:
    """From which threshold on Elasticsearch does not undo a plan, and what happens with the one in force."""
    told = f"from threshold {plan.alone_from:.2f} (now {plan.by.threshold:g})"
    if not plan.undone:
        return told
    if keep:
        return f"{told}, which will be set"
    return f"{told}: it will undo a part of this plan, so that needs --keep, which raises `{THRESHOLD}`"


def _worst(parts: Sequence[PlanFigures], *, after: bool) -> float:
    return max((p.imbalance(after=after) for p in parts), default=0.0)


_COLUMNS = (
    Column("node"),
    Column("shards_before", "shards"),
    Column("shards_after", "after"),
    Column("disk_before", "disk", "%"),
    Column("disk_after", "after", "%"),
    Column("peak_used_percent", "at peak", "%"),
    Column("in_bytes", "in", "bytes"),
    Column("out_bytes", "out", "bytes", wide=True),
)


def _most_bytes(state: EsState) -> dict[str, int]:
    """How far moves can fill each node; empty where watermarks are off, or not told.

    The cluster refuses a copy that would take a disk over the high watermark (`DiskThresholdDecider`). The job asks
    for it again when others have left.
    """
    if (marks := heeded(state.settings)) is None:
        return {}
    return {
        server.name: sum(d.total_bytes - marks.high.free_needed_bytes(d.total_bytes) for d in devices(server))
        for server in state.servers or ()
        if server.disks
    }


def _rows(pool: Pool, found: PlanFigures, state: EsState) -> Iterator[dict[str, Any]]:
    most = _most_bytes(state)
    nodes, peak = found.layout.nodes, peak_bytes(found.layout, found.change)
    for n, name in enumerate(pool.names):
        total = int(nodes.total_bytes[n])
        used = total - int(nodes.usable_bytes[n])
        more = int(found.after["bytes"][n] - found.before["bytes"][n])
        worst = int(peak[n])
        worst = min(worst, max(most.get(name, worst), used, used + more))
        yield {
            "node": name,
            "shards_before": int(found.before["count"][n]),
            "shards_after": int(found.after["count"][n]),
            "disk_before": round(100 * used / total, 1) if total else None,
            "disk_after": round(100 * (used + more) / total, 1) if total else None,
            "peak_used_percent": round(100 * worst / total, 1) if total else None,
            "in_bytes": int(found.change.in_bytes[n]),
            "out_bytes": int(found.change.out_bytes[n]),
        }


def _moves(plan: Plan) -> Iterator[dict[str, Any]]:
    for move in plan.moves:
        yield {"shard": move.name, "size_bytes": move.size_bytes, "from": move.source, "to": move.target}
