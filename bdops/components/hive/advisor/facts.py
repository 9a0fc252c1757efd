"""Notes derived from the plan and the metastore: what bdops could not examine, and risks to the result."""

from __future__ import annotations

from collections.abc import Iterator

from sqlglot import exp

from bdops.components.hive.advisor import partitions, rules
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.notes import foreign_table_notes
from bdops.components.hive.advisor.tables.notes import notes as notes_on
from bdops.core.units import format_list


def table_notes(ctx: QueryContext) -> Iterator[str]:
    for table in ctx.tables.values():
        yield from _unexamined_table(ctx, table)
    for table in (table for table in ctx.scanned if table.parts):
        if any((part.size_bytes, part.on_disk) == (None, None) for part in table.parts):
            yield Note("size_unknown", table=table.full_name)
        yield from notes_on(table)
    if any(scan.pruned_late for scan in ctx.plan.scans):
        yield Note("dynamic_pruning")
    if ctx.from_statistics and ctx.query.tree.find(exp.AggFunc):
        yield Note("answered_from_statistics")


def _unexamined_table(ctx: QueryContext, table: Table) -> Iterator[str]:
    # Hive 4 lists no partitions for an aggregate that it answers from their statistics.
    is_answered = ctx.plan.without_tasks and not ctx.plan.scans and ctx.query.tree.find(exp.AggFunc)
    if table.format == "other" and not table.is_countable:
        yield from foreign_table_notes(table)
        if table.iceberg:
            yield Note("iceberg_files_not_checked", table=table.full_name)
        else:
            yield Note("unknown_format_not_checked", table=table.full_name)
    elif table.keys and table.has_files and not table.parts and not is_answered:
        yield partitions.why_none(table, ctx.plan.scans)
    elif table.spark_format:
        yield Note("spark_table_not_checked", table=table.full_name)


def plan_notes(ctx: QueryContext) -> Iterator[str]:
    plan = ctx.plan
    if plan.wrong_decimals is None:
        yield Note("decimals_not_checked")
    large = {table.full_name for table in ctx.scanned if rules.is_large(table) and table.format in rules.INDEXED}
    if large and plan.conditions and ctx.unsafe_for_indexes:
        names = format_list(ctx.unsafe_for_indexes, 3)
        yield Note("keep_indexes_off", columns=names)
    if plan.conditions and ctx.uses_indexes and ctx.badly_indexed:
        yield Note("indexes_lose_rows", columns=format_list(ctx.badly_indexed, 3))
