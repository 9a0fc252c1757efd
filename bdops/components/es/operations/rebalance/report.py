"""Presents a rebalance plan: what moves, what is at risk and how long it takes, then the solver's details."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from bdops.components.es.facts.data_paths import diagnose_data_paths
from bdops.components.es.facts.devices import distinct_disks
from bdops.components.es.facts.movement import balancer_blocker, describe_refusal, recovery_rate
from bdops.components.es.facts.stale_settings import THRESHOLD
from bdops.components.es.facts.watermarks import enforced_watermarks
from bdops.components.es.operations.rebalance.constraints import as_sentences, describe_constraints, find_constraints
from bdops.components.es.operations.rebalance.plan import Plan
from bdops.components.es.operations.rebalance.pools import Pool
from bdops.components.es.state import EsState
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_duration, format_size, plural
from bdops.placement.figures import PlanFigures, format_gap, gap, peak_bytes


def plan_report(plan: Plan, state: EsState, *, keep: bool, verbose: bool = False, notes: Sequence[str] = ()) -> Report:
    """Build the report. With `keep`, the job raises the balance threshold. `verbose` adds solver details and moves."""
    parts = [figures for _, figures in plan.parts]
    copies = sum(part.change.moved_copies for part in parts)
    rows = [row for pool, figures in plan.parts for row in _rows(pool, figures, state)]
    peak = max((row["peak_used_percent"] for row in rows if row["peak_used_percent"] is not None), default=None)
    path_notes = as_sentences([diagnose_data_paths(state)])
    facts: dict[str, Any] = {"to move": f"{plural(copies, 'copy', 'copies')}, {format_size(plan.moved_bytes)}"}
    if copies:
        facts["at risk"] = "; ".join(_risks(plan, state, peak, keep=keep))
    facts |= _time_facts(parts, state) | _outcome_facts(parts)
    details = _solver_facts(plan, state, copies, keep=keep)
    if peak is not None:
        details[f"fullest {'node' if path_notes else 'disk'} on the way"] = f"{peak:g}%"
    facts |= {name if verbose else f"_{name}": value for name, value in details.items()} | _json_facts(plan, copies)
    all_notes = [*notes, *plan.notes, *(text for part in parts for text in part.solution.residual), *path_notes]
    headline = _headline(plan, copies, falls_short=bool(plan.notes or path_notes))
    pools = [pool for pool, _ in plan.parts]
    return Report(
        status="warning" if all_notes else "ok",
        summary="; ".join([headline, *describe_constraints(state, pools, find_constraints(state, pools))]),
        facts=facts,
        tables=tuple(_tables(plan, rows, all_notes, verbose=verbose)),
    )


def _headline(plan: Plan, copies: int, *, falls_short: bool) -> str:
    if copies:
        return f"{plural(copies, 'copy', 'copies')} and {format_size(plan.moved_bytes)} move"
    return "nothing moves, and the goal is not reached" if falls_short else "nothing to do"


def _risks(plan: Plan, state: EsState, peak: float | None, *, keep: bool) -> Iterator[str]:
    yield "no data: each copy serves until its move is complete, but searches and writes may slow down"
    if peak is not None:
        yield f"the fullest node reaches {peak:g}% during the moves"
    if plan.undone and keep:
        yield f"`{THRESHOLD}` is raised to {plan.alone_from:.2f} permanently"
    elif plan.undone and not balancer_blocker(state):
        yield f"Elasticsearch will undo a part of this plan unless you add --keep, which raises `{THRESHOLD}`"


def _time_facts(parts: Sequence[PlanFigures], state: EsState) -> dict[str, Any]:
    if not (rate := recovery_rate(state)):
        return {"time": "unknown: no recovery rate limit is reported"} if parts else {}
    seconds = max((part.change.duration_s(rate) for part in parts), default=0.0)
    return {
        "_expected_s": round(seconds, 1),
        "time": f"{format_duration(seconds)} at {format_size(rate)}/s in and out of each node",
    }


def _balances_writes(parts: Iterable[PlanFigures]) -> bool:
    return any(part.measure == "bytes-in" for part in parts)


def _outcome_facts(parts: Sequence[PlanFigures]) -> dict[str, Any]:
    if not parts:
        return {}
    measure = "write load" if _balances_writes(parts) else "bytes"
    return {
        "furthest from its share": f"{_worst(parts, after=False):.1%} of the {measure} -> "
        f"{_worst(parts, after=True):.1%}"
    }


def _json_facts(plan: Plan, copies: int) -> dict[str, Any]:
    bound = _lower_bound(plan)
    excess = gap(plan.moved_bytes, bound)
    return {
        "_moved_copies": copies,
        "_moved_bytes": plan.moved_bytes,
        "_lower_bound": bound,
        "_gap": None if excess is None else round(excess, 6),
        "_optimal": _is_optimal(plan),
        "_left_alone_from": plan.alone_from,
        "_threshold": plan.by.threshold,
    }


def _lower_bound(plan: Plan) -> int:
    return sum(figures.solution.bound.moved_bytes for _, figures in plan.parts)


def _is_optimal(plan: Plan) -> bool:
    return not plan.notes and all(figures.solution.optimal for _, figures in plan.parts)


def _solver_facts(plan: Plan, state: EsState, copies: int, *, keep: bool) -> dict[str, Any]:
    facts: dict[str, Any] = {}
    if copies and not _balances_writes(figures for _, figures in plan.parts):
        bound = _lower_bound(plan)
        facts["proven bound"] = format_size(bound)
        facts["above the bound"] = format_gap(gap(plan.moved_bytes, bound), optimal=_is_optimal(plan))
    if plan.parts:
        threshold = f"from threshold {plan.alone_from:.2f} (now {plan.by.threshold:g})"
        facts["Elasticsearch leaves this alone"] = (
            f"{threshold}, which will be set" if plan.undone and keep else threshold
        )
    if copies and (blocker := balancer_blocker(state)):
        facts["by itself"] = f"Elasticsearch does not rebalance, because {describe_refusal(blocker)}"
    return facts


def _tables(plan: Plan, rows: Sequence[dict[str, Any]], notes: Sequence[str], *, verbose: bool) -> Iterator[Table]:
    yield Table(name="nodes", columns=_COLUMNS, rows=rows, empty="")
    if verbose:
        columns = (Column("shard"), Column("size_bytes", "size", "bytes"), Column("from"), Column("to"))
        yield Table(name="moves", columns=columns, rows=_moves(plan))
    if notes:
        yield Table(name="notes", columns=(Column("note"),), rows=[{"note": text} for text in notes])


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


def _byte_limits(state: EsState) -> dict[str, int]:
    """Return how far moves can fill each node, or nothing if the watermarks are disabled or unknown.

    The cluster refuses a copy that would take a disk over the high watermark (`DiskThresholdDecider`). The job retries
    it after other copies have left.
    """
    if (marks := enforced_watermarks(state.settings)) is None:
        return {}
    return {
        server.name: sum(d.total_bytes - marks.high.free_needed_bytes(d.total_bytes) for d in distinct_disks(server))
        for server in state.servers or ()
        if server.disks
    }


def _rows(pool: Pool, figures: PlanFigures, state: EsState) -> Iterator[dict[str, Any]]:
    limits = _byte_limits(state)
    nodes, peak = figures.layout.nodes, peak_bytes(figures.layout, figures.change)
    for n, name in enumerate(pool.names):
        total = int(nodes.total_bytes[n])
        used = total - int(nodes.usable_bytes[n])
        growth = int(figures.after["bytes"][n] - figures.before["bytes"][n])
        worst = int(peak[n])
        worst = min(worst, max(limits.get(name, worst), used, used + growth))
        yield {
            "node": name,
            "shards_before": int(figures.before["count"][n]),
            "shards_after": int(figures.after["count"][n]),
            "disk_before": round(100 * used / total, 1) if total else None,
            "disk_after": round(100 * (used + growth) / total, 1) if total else None,
            "peak_used_percent": round(100 * worst / total, 1) if total else None,
            "in_bytes": int(figures.change.in_bytes[n]),
            "out_bytes": int(figures.change.out_bytes[n]),
        }


def _moves(plan: Plan) -> Iterator[dict[str, Any]]:
    for move in plan.moves:
        yield {"shard": move.name, "size_bytes": move.size_bytes, "from": move.source, "to": move.target}
