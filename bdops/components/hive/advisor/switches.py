"""Finds settings in a script that slow down its queries."""

from __future__ import annotations

from bdops.components.hive.advisor.context import Issue, QueryContext
from bdops.components.hive.advisor.rules import names_of
from bdops.components.hive.advisor.tables.problems import Problem

BY_STATISTICS = "hive.compute.query.using.stats"
SWITCHES = {
    "hive.auto.convert.join": "a join is shuffled that Hive would broadcast",
    "hive.auto.convert.join.noconditionaltask": "a join is shuffled that Hive would broadcast",
    "hive.map.aggr": "each row is shuffled, and not one for each group",
    "hive.optimize.ppd": "conditions skip no partitions and no rows of files",
    "hive.cbo.enable": "joins and conditions stay as they are written",
    "hive.tez.dynamic.partition.pruning": "a join skips no partitions",
    BY_STATISTICS: "rows are read for what statistics would answer",
}
"""The cost of turning each setting off. All are on by default in Hive 4."""


def switched_off(ctx: QueryContext) -> list[str]:
    # If other programs may write to a table, this setting keeps its counts correct.
    is_needed = any(table.counts_by_statistics for table in ctx.tables.values())
    needed = [BY_STATISTICS] if is_needed or ctx.query.fills_a_table else []
    return [
        key for key in SWITCHES if key not in needed and ctx.query.statement.settings.get(key, "").lower() == "false"
    ]


def finding(ctx: QueryContext, key: str) -> Issue:
    """Return the finding for a disabled setting that would give a better plan."""
    problem = Problem(
        rule="SWITCHED_OFF",
        table=names_of(ctx.scanned),
        what=f"with {key}=false, {SWITCHES[key]}",
        remedy=(
            "Take that SET out, because Hive's plan is better without it. First ask whether it was added to avoid "
            "a failure or wrong rows."
        ),
        cost_bytes=ctx.size_bytes // 2,
    )
    return Issue(problem)
