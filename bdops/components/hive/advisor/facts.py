"""Notes from the plan and the metastore: what bdops could not examine, and risks to the result. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from sqlglot import exp

from bdops.components.hive.advisor import partitions, rules
from bdops.components.hive.advisor.explained import INDEX_FILTER, Explained
from bdops.components.hive.tables.notes import notes as notes_on
from bdops.components.hive.tables.notes import of_foreign
from bdops.core.units import format_list


def of_tables(seen: Explained) -> Iterator[str]:
    # Hive 4 names no partitions for a total that it takes from their statistics.
    is_answered = seen.plan.without_tasks and not seen.plan.scans and seen.query.tree.find(exp.AggFunc)
    for name, table in seen.tables.items():
        if table.format == "other" and not table.is_countable:
            yield from of_foreign(table)
            why = "reads only Iceberg's totals" if table.iceberg else "does not know its format or storage handler"
            yield f"the files of {name} were not looked at: bdops {why}"
        elif table.keys and table.has_files and not table.parts and not is_answered:
            yield partitions.why_none(table, seen.plan.scans)
        elif table.spark_format:
            yield f"Spark made {name}, so its statistics and the order of its rows were not checked"
    for table in (table for table in seen.scanned if table.parts):
        if any((part.size_bytes, part.on_disk) == (None, None) for part in table.parts):
            yield f"the size of {table.full_name} is not known in full: it lacks statistics"
        yield from notes_on(table)
    if any(scan.pruned_late for scan in seen.plan.scans):
        yield "Hive skips more partitions while it runs, so it may read less"
    if seen.from_statistics and seen.query.tree.find(exp.AggFunc):
        yield (
            "Hive answers from its statistics, and reads no file. The answer is wrong if another program has changed "
            "the files since. `SET hive.compute.query.using.stats=false` counts the rows, and ANALYZE mends it"
        )


def of_plan(seen: Explained) -> Iterator[str]:
    plan = seen.plan
    if plan.wrong_decimals is None:
        yield "bdops got no EXPLAIN VECTORIZATION, so it did not look for decimals that Hive gets wrong"
    large = {table.full_name for table in seen.scanned if rules.is_large(table) and table.format in rules.INDEXED}
    if large and plan.conditions and seen.unsafe_for_indexes:
        names = format_list(seen.unsafe_for_indexes, 3)
        yield f"the files' indexes are off. Leave them so: on this Hive they can lose rows for a condition on {names}"
    if plan.conditions and seen.uses_indexes and seen.badly_indexed:
        yield (
            f"are rows missing? Before Hive 4, the files' indexes can lose some for a condition on "
            f"{format_list(seen.badly_indexed, 3)}. Compare with a run after `SET {INDEX_FILTER}=false`"
        )
