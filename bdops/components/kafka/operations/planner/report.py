"""The report of a plan: what changes, what is at risk and how long it takes, then the loads before and after."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

import numpy as np
from numpy.typing import NDArray

from bdops.components.kafka.operations.planner.disks import DisksPlan
from bdops.components.kafka.operations.planner.plan_file import figures_to_json, partition_changes
from bdops.components.kafka.operations.planner.propose import FrontierPoint
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_duration, format_size, plural
from bdops.placement.capacity import peak_disk_usage
from bdops.placement.figures import PlanFigures, format_gap, zones_of
from bdops.placement.model import Layout, Measure
from bdops.placement.workspace import name_nodes

MAX_TOPICS = 10

_TITLES: dict[Measure, str] = {"count": "replicas", "bytes": "bytes", "leaders": "leaders", "bytes-in": "bytes_in"}


def has_sizes(layout: Layout) -> bool:
    """Return whether the layout has real sizes.

    A file without sizes gives every partition the size 1. A state that locates no replica gives them all 0.
    """
    if not len(layout):
        return True
    is_located = layout.dirs is not None and (layout.dirs >= 0).any()
    return not (layout.size_bytes == 1).all() and bool(is_located or layout.size_bytes.any())


def plan_report(
    plan: PlanFigures,
    *,
    rate_bytes_per_s: float | None = None,
    warnings: Sequence[str] = (),
    verbose: bool = False,
    curve: Sequence[FrontierPoint] = (),
) -> Report:
    """Report a plan. `rate_bytes_per_s` is each broker's copy rate, and `verbose` adds the moves and solver details."""
    peaks = peak_disk_usage(plan.layout, plan.request, plan.solution.copies)
    warnings = (*warnings, *_already_full_notes(plan, peaks))
    facts = {
        **{f"_{name}": value for name, value in figures_to_json(plan).items()},
        "_cluster": plan.layout.cluster,
        "_residual": list(plan.solution.residual),
        "_warnings": list(warnings),
        "to move": _amount(plan, plan.change.moved_copies, plan.change.moved_bytes),
        "leaders to change": plan.change.leader_changes,
        "at risk": _risks(plan, peaks, len(warnings) + len(plan.solution.residual)),
        **(_time_facts(plan, rate_bytes_per_s) if rate_bytes_per_s else {}),
        **_imbalance_facts(plan),
        **_solver_facts(plan, verbose=verbose),
    }
    tables = [_brokers(plan, peaks), _racks(plan), _topics(plan)]
    if verbose:
        tables.append(_moves(plan))
    if curve:
        tables.append(_curve(curve, plan.measure))
    tables.append(_notes(plan, warnings))
    if not has_sizes(plan.layout):
        tables = [_without_sizes(table) for table in tables]
    return Report(
        status="warning" if plan.solution.residual else "ok",
        summary=_summary(plan),
        facts=facts,
        tables=tuple(t for t in tables if t.rows),
    )


def _amount(plan: PlanFigures, replicas: int, size_bytes: int) -> str:
    size = format_size(size_bytes) if has_sizes(plan.layout) or not replicas else "size unknown"
    return f"{plural(replicas, 'replica')}, {size}"


def _risks(plan: PlanFigures, peaks: Sequence[float | None], notes: int) -> str:
    rows = plan.change.rows
    dropped = int((plan.layout.factors[rows] - (plan.solution.copies[rows] >= 0).sum(axis=1)).clip(min=0).sum())
    risks = [f"{plural(dropped, 'replica')} will be deleted without replacement" if dropped else "no data loss"]
    if plan.change.moved_copies:
        risks.append("copying can slow clients")
        known = [peak for peak in peaks if peak is not None]
        risks.append(f"the fullest disk peaks at {max(known):.0%}" if known else "free disk space is unknown")
    if notes:
        risks.append(f"see {plural(notes, 'note')} below")
    return "; ".join(risks)


def _time_facts(plan: PlanFigures, rate_bytes_per_s: float) -> dict[str, Any]:
    seconds = plan.change.duration_s(rate_bytes_per_s)
    is_known = has_sizes(plan.layout) or not plan.change.moved_copies
    estimate = f"{_copy_time(seconds, rate_bytes_per_s)} per broker"
    return {
        "_rate_bytes_per_s": rate_bytes_per_s,
        "_expected_s": round(seconds, 1) if is_known else None,
        "time": estimate if is_known else "unknown",
    }


def _copy_time(seconds: float, rate_bytes_per_s: float) -> str:
    duration = format_duration(seconds) if seconds >= 1 else "under 1 s"
    return f"{duration} of copying, assuming {format_size(rate_bytes_per_s)}/s"


def _imbalance_facts(plan: PlanFigures) -> dict[str, str]:
    facts = {}
    for measure in plan.request.balance or ("count",):
        before, after = (plan.imbalance(after=a, measure=measure) for a in (False, True))
        title = _TITLES[measure].replace("_", " ")
        # The second name is the JSON key.
        facts[f"imbalance of {title}"] = facts[f"_unevenness of {title}"] = f"{before:.1%} -> {after:.1%}"
    return facts


def _solver_facts(plan: PlanFigures, *, verbose: bool) -> dict[str, str]:
    """Return the lower bound and the solver's details, which a table shows only with -v."""
    bound, hidden = plan.solution.bound, "" if verbose else "_"
    amounts = [format_size(bound.moved_bytes)] if has_sizes(plan.layout) else []
    if bound.moved_copies or not amounts:
        amounts.append(f"at least {plural(bound.moved_copies, 'replica')}")
    return {
        f"{hidden}proven bound": f"{'; '.join(amounts)} (no plan can move less: {bound.why})",
        f"{hidden}above the bound": format_gap(plan.gap, optimal=plan.solution.optimal),
        f"{hidden}planned by": plan.solution.method,
    }


def _without_sizes(table: Table) -> Table:
    """Hide the columns of bytes, whose values are placeholders if the sizes are unknown."""
    return replace(table, columns=tuple(column for column in table.columns if column.unit != "bytes"))


def within_limit_report(imbalance: float, limit: float) -> Report:
    """Report that nothing is planned, because the imbalance is within the limit. Both are fractions."""
    facts = {"_moved_replicas": 0, "_moved_bytes": 0, "_leader_changes": 0, "_imbalance_before": round(imbalance, 6)}
    return Report(
        summary=f"nothing to do: the imbalance is {imbalance:.1%}, not worse than {limit:.1%}",
        facts=facts | {"_only_if_worse_than": limit},
    )


def _summary(plan: PlanFigures) -> str:
    change = plan.change
    if not len(change.rows):
        return (
            "nothing to do now; see the notes"
            if plan.solution.residual
            else "nothing to do: the request is already met"
        )
    moved = _amount(plan, change.moved_copies, change.moved_bytes)
    return (
        f"{plural(len(change.rows), 'partition')} to change: {moved} to move, "
        f"{plural(change.leader_changes, 'leader')} to change"
    )


def _already_full_notes(plan: PlanFigures, peaks: Sequence[float | None]) -> list[str]:
    """Note the disks that were above the watermark before the plan."""
    layout, watermark = plan.layout, plan.request.watermark
    over = {n: peak for n, peak in enumerate(peaks) if peak is not None and peak > watermark}
    before = peak_disk_usage(layout, plan.request, layout.copies) if over else []
    untouched = {n: peak for n, peak in over.items() if peak == before[n]}
    if not untouched:
        return []
    most = f"{'up to ' if len(untouched) > 1 else ''}{max(untouched.values()):.0%}"
    disk = f"a disk of broker {name_nodes(layout, untouched)}"
    return [f"{disk} is already over the watermark of {watermark:.0%} ({most}): the plan adds nothing to it"]


def _brokers(plan: PlanFigures, peaks: Sequence[float | None]) -> Table:
    layout = plan.layout
    brokers = layout.nodes
    charted = _TITLES[plan.measure if has_sizes(layout) else "count"]
    scale = max(float(plan.before[plan.measure].max()), float(plan.after[plan.measure].max()), 1.0)
    rows = []
    for n, number in enumerate(brokers.ids.tolist()):
        rows.append(
            {
                "broker": number,
                "rack": brokers.zones[brokers.zone[n]] if brokers.zone[n] >= 0 else None,
                "state": _state(plan, n),
                **_loads(plan, np.array([n])),
                "before": round(float(plan.before[plan.measure][n]) / scale, 4),
                "after": round(float(plan.after[plan.measure][n]) / scale, 4),
                "in_bytes": int(plan.change.in_bytes[n]),
                "out_bytes": int(plan.change.out_bytes[n]),
                "peak_used": None if (peak := peaks[n]) is None else round(100 * peak, 1),
            }
        )
    columns = (
        Column("broker"), Column("rack", minor=True), Column("state", wide=True), *_load_columns(plan),
        Column("before", f"{charted} before", "bar", minor=True),
        Column("after", "after", "bar", minor=True),
        Column("in_bytes", "in", "bytes"), Column("out_bytes", "out", "bytes", wide=True),
        Column("peak_used", "disk at peak", "%"),
    )  # fmt: skip
    return Table(name="brokers", columns=columns, rows=rows)


def _racks(plan: PlanFigures) -> Table:
    rows = []
    for name, members in zones_of(plan.layout):
        receivers = int(plan.where.receivers[members].sum())
        rows.append({"rack": name, "brokers": len(members), "receiving": receivers, **_loads(plan, members)})
    columns = (Column("rack"), Column("brokers"), Column("receiving"), *_load_columns(plan))
    return Table(name="racks", columns=columns, rows=rows if plan.layout.nodes.zones else [])


def _loads(plan: PlanFigures, members: NDArray[np.int64]) -> dict[str, float]:
    """Return the total loads of some brokers before and after, for each known measure."""
    row: dict[str, float] = {}
    for measure in plan.before:
        for when, load in (("before", plan.before), ("after", plan.after)):
            value = float(load[measure][members].sum())
            row[f"{_TITLES[measure]}_{when}"] = round(value, 1) if measure == "bytes-in" else int(value)
    return row


def _load_columns(plan: PlanFigures) -> Iterator[Column]:
    for measure in plan.before:
        name = _TITLES[measure]
        wide = measure not in ("count", "leaders", *plan.request.balance)
        unit: Any = "bytes" if measure in ("bytes", "bytes-in") else ""
        yield Column(f"{name}_before", name.replace("_", " "), unit, wide=wide)
        yield Column(f"{name}_after", "after", unit, wide=wide)


def _state(plan: PlanFigures, n: int) -> str:
    if n in plan.request.drain:
        return "draining"
    if not plan.layout.nodes.live[n]:
        return "dead"
    return "excluded" if n in plan.request.exclude else "live"


def _topics(plan: PlanFigures) -> Table:
    layout, change = plan.layout, plan.change
    topic = np.searchsorted(layout.first, change.rows, side="right") - 1
    copies = change.added.sum(axis=1)
    count = len(layout.groups)
    moved = np.bincount(topic, weights=copies, minlength=count).astype(np.int64)
    size = np.zeros(count, dtype=np.int64)
    np.add.at(size, topic, copies * layout.size_bytes[change.rows])
    most = [t for t in np.lexsort((np.arange(count), -moved, -size))[:MAX_TOPICS] if moved[t]]
    rows = [
        {
            "topic": layout.groups[t],
            "partitions": int(layout.first[t + 1] - layout.first[t]),
            "moved_replicas": int(moved[t]),
            "moved_bytes": int(size[t]),
        }
        for t in most
    ]
    columns = (
        Column("topic"),
        Column("partitions", "total partitions"),
        Column("moved_replicas", "replicas to move"),
        Column("moved_bytes", "bytes to move", "bytes"),
    )
    return Table(name="topics", columns=columns, rows=rows)


def _moves(plan: PlanFigures) -> Table:
    rows = (
        {
            "partition": f"{m.topic}-{m.partition}",
            "size_bytes": m.size_bytes,
            "old": list(m.old),
            "new": list(m.new),
            "added": list(m.added),
        }
        for m in partition_changes(plan)
    )
    columns = (Column("partition"), Column("size_bytes", "size", "bytes"), Column("old"), Column("new"),
               Column("added"))  # fmt: skip
    return Table(name="moves", columns=columns, rows=rows)


def _notes(plan: PlanFigures, warnings: Sequence[str]) -> Table:
    rows = [{"note": text} for text in (*warnings, *plan.solution.residual)]
    return Table(name="notes", columns=(Column("note"),), rows=rows)


def _curve(curve: Sequence[FrontierPoint], measure: Measure) -> Table:
    """Tabulate the bytes moved against the imbalance."""
    rows = [
        {
            "imbalance": round(p.imbalance * 100, 3),
            "tolerance": round(p.tolerance * 100, 3),
            "moved_replicas": p.moved_replicas,
            "moved_bytes": p.moved_bytes,
        }
        for p in curve
    ]
    columns = (
        Column("imbalance", f"imbalance of {_TITLES[measure]}", "%"), Column("tolerance", "", "%"),
        Column("moved_replicas", "replicas moved"), Column("moved_bytes", "bytes moved", "bytes"),
    )  # fmt: skip
    return Table(name="frontier", columns=columns, rows=rows)


def disks_report(
    plan: DisksPlan, *, rate_bytes_per_s: float | None = None, warnings: Sequence[str] = (), verbose: bool = False
) -> Report:
    """Report a plan of moves between log directories."""
    layout = plan.layout
    assert layout.data_dirs is not None
    dirs = layout.data_dirs
    facts: dict[str, Any] = {
        "_moved_replicas": len(plan.moves),
        "_moved_bytes": plan.moved_bytes,
        "_lower_bound": plan.bound_bytes,
        "_gap": None if plan.gap is None else round(plan.gap, 6),
        "_optimal": plan.optimal,
        "_imbalance_before": round(plan.imbalance(after=False), 6),
        "_imbalance_after": round(plan.imbalance(after=True), 6),
        "_residual": list(plan.residual),
        "_warnings": list(warnings),
        "to move": f"{plural(len(plan.moves), 'replica')}, {format_size(plan.moved_bytes)}",
        "at risk": "no data loss; copying can slow clients" if plan.moves else "no data loss",
    }
    if rate_bytes_per_s:
        seconds = plan.moved_bytes / rate_bytes_per_s
        facts["_expected_s"] = round(seconds, 1)
        facts["time"] = f"{_copy_time(seconds, rate_bytes_per_s)}, one broker at a time"
    facts["imbalance"] = facts["_unevenness"] = f"{plan.imbalance(after=False):.1%} -> {plan.imbalance(after=True):.1%}"
    facts["proven bound" if verbose else "_proven bound"] = f"{format_size(plan.bound_bytes)} (no plan can move less)"
    facts["above the bound" if verbose else "_above the bound"] = format_gap(plan.gap, optimal=plan.optimal)
    scale = max(float(plan.before.max(initial=0)), float(plan.after.max(initial=0)), 1.0)
    rows = [
        {
            "broker": int(layout.nodes.ids[dirs.node[n]]),
            "log_dir": dirs.paths[n],
            "offline": bool(dirs.offline[n]),
            "bytes_before": int(plan.before[n]),
            "bytes_after": int(plan.after[n]),
            "before": round(float(plan.before[n]) / scale, 4),
            "after": round(float(plan.after[n]) / scale, 4),
        }
        for n in range(len(dirs))
    ]
    columns = (
        Column("broker"), Column("log_dir"), Column("offline", wide=True), Column("bytes_before", "bytes", "bytes"),
        Column("bytes_after", "after", "bytes"), Column("before", "before", "bar"), Column("after", "after", "bar"),
    )  # fmt: skip
    moves = [
        {
            "partition": layout.row_name(m.row),
            "broker": int(layout.nodes.ids[dirs.node[m.source]]),
            "size_bytes": int(layout.size_bytes[m.row]),
            "from": dirs.paths[m.source],
            "to": dirs.paths[m.target],
        }
        for m in plan.moves
    ]
    move_columns = (
        Column("partition"), Column("broker"), Column("size_bytes", "size", "bytes"), Column("from"), Column("to"),
    )  # fmt: skip
    notes = [{"note": text} for text in (*warnings, *plan.residual)]
    tables = (
        Table(name="log_dirs", columns=columns, rows=rows),
        Table(name="moves", columns=move_columns, rows=moves),
        Table(name="notes", columns=(Column("note"),), rows=notes),
    )
    return Report(
        status="warning" if plan.residual else "ok",
        summary=f"{plural(len(plan.moves), 'replica')}, {format_size(plan.moved_bytes)} to move between log "
        f"directories",
        facts=facts,
        tables=tuple(t for t in tables if t.rows),
    )
