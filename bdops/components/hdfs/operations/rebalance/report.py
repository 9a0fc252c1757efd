"""What a rebalance has to do, for people. Pure."""

from __future__ import annotations

from collections import Counter
from dataclasses import asdict
from typing import Any

from bdops.components.hdfs.checks.capacity import RUN_IT, about_balancer
from bdops.components.hdfs.operations.disks.moves import moves
from bdops.components.hdfs.operations.rebalance.imbalance import Aim, Uneven, obstacles, uneven
from bdops.components.hdfs.operations.rebalance.pitfalls import in_vain, of_old_tools, unseen_by_it
from bdops.components.hdfs.state import HdfsState, name_of
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_duration, format_list, format_size, plural

SHOWN = 20
"""So many DataNodes and racks are in a table for people; JSON has all."""
_DATANODES = (
    Column("datanode"),
    Column("rack"),
    Column("kind", "storage"),
    Column("share", "used", "%"),
    Column("average", unit="%"),
    Column("over_bytes", "too much", "bytes"),
    Column("under_bytes", "too little", "bytes"),
)
_USED = (Column("used_before", "used space", "%", wide=True), Column("used_after", "at the threshold", "%", wide=True))
_RACKS = (Column("rack"), Column("kind", "storage"), *_DATANODES[-2:])


def words(found: Uneven) -> str:
    """`at least 12 GiB to move; 2 DataNodes with too much: node1, node2; 1 DataNode with too little: node4`."""
    sides = (("too much", found.over), ("too little", found.under))
    told = [f"{plural(len(names), 'DataNode')} with {what}: {format_list(names, 3)}" for what, names in sides if names]
    return "; ".join([f"at least {format_size(found.to_move_bytes)} to move", *told])


def time_words(found: Uneven, bytes_per_s: int | None) -> str:
    """`about 2 h at 50 MiB/s a DataNode`."""
    if not bytes_per_s:
        return "how long it takes is not known without --bandwidth RATE"
    return f"about {format_duration(found.seconds(bytes_per_s))} at {format_size(bytes_per_s)}/s a DataNode"


def _inside(state: HdfsState, aim: Aim) -> str:
    """That volumes are uneven where DataNodes are even, as the end of a summary."""
    found = [d for d in state.datanodes or () if d.live and d.admin_state == "normal" and moves(d, aim.threshold)]
    if not found:
        return ""
    cure = (
        "Hadoop 2 has no disk balancer (CDH 5.8.2 and later have `hdfs diskbalancer`)"
        if all((d.version or "3").startswith("2.") for d in found)
        else "see `bdops hdfs disks --dry-run`"
    )
    return (
        f"; the volumes of {format_list((d.hostname for d in found), 3)} are uneven, which no rebalance mends: {cure}"
    )


def plan_report(state: HdfsState, aim: Aim, bytes_per_s: int | None, *, brief: bool) -> Report:
    """Who has too much and too little, the floor, and the time. `brief`: only the furthest are listed.

    Raises StateUnknown when the DataNodes were not read.
    """
    found = uneven(state, aim)
    facts: dict[str, Any] = {
        "_to_move_bytes": found.to_move_bytes,
        "_seconds": round(found.seconds(bytes_per_s)) if bytes_per_s else None,
    }
    if not found.beyond:
        facts |= {} if aim.sources or aim.targets else unseen_by_it(state, aim.threshold)
        who = "the DataNodes that were named are" if aim.sources or aim.targets else "each DataNode is"
        return Report(summary=f"{who} within {aim.threshold:g}% of the average{_inside(state, aim)}", facts=facts)
    reasons = {reason.rule: reason.harm for reason in obstacles(state, aim, found=found)}
    facts |= reasons | in_vain(state) | of_old_tools(state)
    over = frozenset(() if reasons else found.over)
    full = [d for d in state.datanodes or () if name_of(state, d) in over]
    if limit_of_it := about_balancer(state, full):
        facts["to know"] = limit_of_it.removeprefix(f"{RUN_IT}. ")
    if found.small_blocks:
        facts["small blocks"] = (
            f"a block has {format_size(found.mean_block_bytes)} on average, so blocks below 10 MB are moved too. Very "
            "many small ones take longer than is said"
        )
    if lacking := state.replicated_blocks.badly_distributed if state.replicated_blocks else None:
        facts["racks"] = f"{plural(lacking, 'block')} on too few racks: the balancer does not mend that"
    rows = [asdict(b) | {"over_bytes": max(0, b.bytes), "under_bytes": max(0, -b.bytes)} for b in found.beyond]
    for row, b in zip(rows, found.beyond, strict=True):
        # The balancer chooses the blocks: all that is known is that it stops within the threshold.
        limit = b.average + (aim.threshold if b.bytes > 0 else -aim.threshold)
        row |= {"used_before": b.share, "used_after": round(limit, 2)}
    racks: dict[tuple[str | None, str], Counter[str]] = {}
    for b in found.beyond:
        racks.setdefault((b.rack, b.kind), Counter())["over" if b.bytes > 0 else "under"] += abs(b.bytes)
    by_rack = [
        {"rack": rack, "kind": kind, "over_bytes": sums["over"], "under_bytes": sums["under"]}
        for (rack, kind), sums in racks.items()
    ]

    def table(name: str, columns: tuple[Column, ...], rows: list[dict[str, Any]]) -> Table:
        if brief and len(rows) > SHOWN:
            return Table(
                name=name, columns=columns, rows=rows[:SHOWN], title=f"the first {SHOWN} of {len(rows)} {name}"
            )
        return Table(name=name, columns=columns, rows=rows)

    return Report(
        summary=f"at least {format_size(found.to_move_bytes)} to move; {time_words(found, bytes_per_s)}",
        facts=facts,
        tables=(table("datanodes", (*_DATANODES, *_USED), rows), table("racks", _RACKS, by_rack)),
    )
