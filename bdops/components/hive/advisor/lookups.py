"""Finds highly selective conditions, and checks whether file indexes skip the other rows."""

from __future__ import annotations

from collections.abc import Iterator

from sqlglot import exp
from sqlglot.optimizer.scope import Scope

from bdops.components.hive.advisor import rules, sql
from bdops.components.hive.advisor.context import INDEX_FILTER, Issue, QueryContext
from bdops.components.hive.advisor.sql import Origin
from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.note import MANUAL_COPY
from bdops.components.hive.advisor.tables.problems import Problem, with_reason

NARROW_RANGE = 0.01
"""Sorting keeps matching rows together, so it helps a wider range than a bloom filter does."""
FEW_MATCHES = 0.001


def _large_table_column(ctx: QueryContext, scope: Scope, node: exp.Expr) -> Origin | None:
    origin = sql.origin(ctx.query, scope, node, ctx.tables)
    return origin if origin and not origin.is_key and rules.is_large(origin.table) and origin.table.has_files else None


def conditions(ctx: QueryContext) -> Iterator[tuple[Origin, str, bool]]:
    """Yield the `=`, IN and BETWEEN conditions on indexed files, with their text and whether they test equality."""
    for scope in () if ctx.unsafe_for_indexes else sql.scopes(ctx.query):
        for condition in sql.conditions(scope.expression.args.get("where")):
            if not isinstance(condition, exp.EQ | exp.In | exp.Between):
                continue
            origin = _large_table_column(ctx, scope, condition.this)
            plain = all(
                isinstance(value, exp.Literal) for value in condition.iter_expressions() if value is not condition.this
            )
            if not origin or not origin.column.isidentifier():  # Hive 4.0.1 uses no index for a name such as `my col`.
                continue
            if plain and origin.table.format == "orc" and (place := sql.span(ctx.query, condition)):
                yield origin, ctx.query.text[slice(*place)], not isinstance(condition, exp.Between)


def unused_indexes(ctx: QueryContext) -> Iterator[Issue]:
    """Guess that enabling indexes would speed up a lookup. The guess becomes a finding only if a test run proves it."""
    for origin, _, _ in () if ctx.uses_indexes else list(conditions(ctx))[:1]:
        problem = Problem(
            rule="SWITCHED_OFF",
            table=origin.table.full_name,
            what=f"with {INDEX_FILTER}=false, the files' indexes skip no rows for {origin.column}",
            remedy="Turn it on, as Hive 4 does by default. It helps where the files are ordered by the column, "
            "or have a bloom filter on it.",
            cost_bytes=origin.table.size_bytes // 2,
        )
        yield rules.with_text(ctx.query, Issue(problem, settings=ctx.for_indexes))


def scattered(origin: Origin, equality: bool, matches: int, rows_read: int) -> Problem | None:
    """Report a condition that matches few rows although the file indexes skip little."""
    if rows_read < rules.MANY_ROWS or matches > rows_read * (FEW_MATCHES if equality else NARROW_RANGE):
        return None
    table, column = origin.table, origin.column
    by_bloom = equality and origin.type not in ("date", "timestamp")
    remedy = (
        f"If this condition is common, write a copy with a bloom filter on {column}."
        if by_bloom
        else (
            f"If this is the most common condition, write a copy that is sorted by {column}. The current order is lost."
        )
    )
    if equality and not by_bloom:
        remedy += " With a bloom filter instead, lookups miss dates before 1583, such as 0001-01-01."
    bloom = {"orc.bloom.filter.columns": column, "orc.bloom.filter.fpp": "0.01"}
    return Problem(
        rule="NO_BLOOM_FILTER" if by_bloom else "NOT_SORTED",
        table=table.full_name,
        what=f"the condition on {column} reads {rows_read:,} rows to find {matches:,}",
        remedy=with_reason(remedy, table),
        cost_bytes=table.size_bytes * 9 // 10,
        suggests=(MANUAL_COPY,),
        statements=statements.copy(table, properties=bloom) if by_bloom else statements.copy(table, sort_by=column),
    )
