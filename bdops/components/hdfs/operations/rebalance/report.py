"""The report of a rebalance plan: which DataNodes give and receive, how much, and for how long."""

from __future__ import annotations

from collections import Counter
from dataclasses import asdict
from typing import Any

from bdops.components.hdfs.facts.nodes import live_datanodes
from bdops.components.hdfs.operations.disks.moves import plan_moves
from bdops.components.hdfs.operations.rebalance.imbalance import (
    BalanceGoal,
    Deviation,
    Imbalance,
    measure_imbalance,
    obstacles,
)
from bdops.components.hdfs.operations.rebalance.pitfalls import (
    diagnose_balancer_limit,
    explain_apparent_imbalance,
    find_obstacles,
    find_version_pitfalls,
)
from bdops.components.hdfs.state import HdfsState, name_of
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_duration, format_list, format_size, plural

BRIEF_ROWS = 20
"""A brief table has at most this many rows. JSON output has all of them."""
_DATANODES = (
    Column("datanode"),
    Column("rack"),
    Column("kind", "storage"),
    Column("share", "used", "%"),
    Column("average", unit="%"),
    Column("over_bytes", "excess", "bytes"),
    Column("under_bytes", "shortfall", "bytes"),
)
_USED = (Column("used_before", "used space", "%", wide=True), Column("used_after", "at the threshold", "%", wide=True))
_RACKS = (Column("rack"), Column("kind", "storage"), *_DATANODES[-2:])


def describe_imbalance(imbalance: Imbalance) -> str:
    """Describe an imbalance, as in `at least 12 GiB to move; 2 over-utilized DataNodes: node1, node2`."""
    sides = (("over-utilized DataNode", imbalance.over), ("under-utilized DataNode", imbalance.under))
    parts = [f"{plural(len(names), noun)}: {format_list(names, 3)}" for noun, names in sides if names]
    return "; ".join([f"at least {format_size(imbalance.to_move_bytes)} to move", *parts])


def describe_duration(imbalance: Imbalance, bytes_per_s: int | None) -> str:
    if not bytes_per_s:
        return "the duration is unknown without --bandwidth RATE"
    return f"about {format_duration(imbalance.seconds(bytes_per_s))} at {format_size(bytes_per_s)}/s per DataNode"


def plan_report(state: HdfsState, aim: BalanceGoal, bytes_per_s: int | None, *, brief: bool) -> Report:
    """Return the plan. With `brief`, list only the largest deviations. Raises StateUnknown without DataNode data."""
    imbalance = measure_imbalance(state, aim)
    facts: dict[str, Any] = {
        "_to_move_bytes": imbalance.to_move_bytes,
        "_seconds": round(imbalance.seconds(bytes_per_s)) if bytes_per_s else None,
    }
    if not imbalance.beyond:
        selected = bool(aim.sources or aim.targets)
        subject = "the selected DataNodes are" if selected else "each DataNode is"
        summary = f"{subject} within {aim.threshold:g}% of the average{_uneven_volumes_note(state, aim)}"
        return Report(
            summary=summary, facts=facts | ({} if selected else explain_apparent_imbalance(state, aim.threshold))
        )
    rows = [_datanode_row(deviation, aim.threshold) for deviation in imbalance.beyond]
    return Report(
        summary=f"at least {format_size(imbalance.to_move_bytes)} to move; {describe_duration(imbalance, bytes_per_s)}",
        facts=facts | _caveats(state, aim, imbalance),
        tables=(
            _table("datanodes", (*_DATANODES, *_USED), rows, brief=brief),
            _table("racks", _RACKS, _rack_rows(imbalance), brief=brief),
        ),
    )


def _uneven_volumes_note(state: HdfsState, aim: BalanceGoal) -> str:
    nodes = [d for d in live_datanodes(state) if d.admin_state == "normal" and plan_moves(d, aim.threshold)]
    if not nodes:
        return ""
    hadoop2 = all((d.version or "").startswith("2.") for d in nodes)
    remedy = "Hadoop 2 has no disk balancer" if hadoop2 else "See `bdops hdfs disks --dry-run`"
    return (
        f"; the volumes of {format_list((d.hostname for d in nodes), 3)} are unbalanced, which the balancer "
        f"does not fix. {remedy}"
    )


def _caveats(state: HdfsState, aim: BalanceGoal, imbalance: Imbalance) -> dict[str, str]:
    caveats = {reason.rule: reason.harm for reason in obstacles(state, aim, imbalance=imbalance)}
    sources = frozenset(() if caveats else imbalance.over)
    caveats |= {
        key: advice.render().text for key, advice in (find_obstacles(state) | find_version_pitfalls(state)).items()
    }
    if limit := diagnose_balancer_limit(state, (d for d in state.datanodes or () if name_of(state, d) in sources)):
        caveats["to know"] = limit.render().text
    if imbalance.small_blocks:
        caveats["small blocks"] = (
            f"the average block has {format_size(imbalance.mean_block_bytes)}, so blocks below 10 MB are moved too. "
            "Many small blocks take longer than estimated"
        )
    if misplaced := state.replicated_blocks.badly_distributed if state.replicated_blocks else None:
        caveats["racks"] = f"{plural(misplaced, 'block')} on too few racks, which the balancer does not fix"
    return caveats


def _datanode_row(deviation: Deviation, threshold: float) -> dict[str, Any]:
    # The balancer chooses the blocks, so all that is known is that it stops at the threshold.
    used_after = deviation.average + (threshold if deviation.bytes > 0 else -threshold)
    return asdict(deviation) | {
        "over_bytes": max(0, deviation.bytes),
        "under_bytes": max(0, -deviation.bytes),
        "used_before": deviation.share,
        "used_after": round(used_after, 2),
    }


def _rack_rows(imbalance: Imbalance) -> list[dict[str, Any]]:
    racks: dict[tuple[str | None, str], Counter[str]] = {}
    for b in imbalance.beyond:
        racks.setdefault((b.rack, b.kind), Counter())["over" if b.bytes > 0 else "under"] += abs(b.bytes)
    return [
        {"rack": rack, "kind": kind, "over_bytes": sums["over"], "under_bytes": sums["under"]}
        for (rack, kind), sums in racks.items()
    ]


def _table(name: str, columns: tuple[Column, ...], rows: list[dict[str, Any]], *, brief: bool) -> Table:
    if brief and len(rows) > BRIEF_ROWS:
        return Table(
            name=name, columns=columns, rows=rows[:BRIEF_ROWS], title=f"the first {BRIEF_ROWS} of {len(rows)} {name}"
        )
    return Table(name=name, columns=columns, rows=rows)
