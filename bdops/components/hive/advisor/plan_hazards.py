"""Finds plans that return wrong rows although another plan of the same query is correct (Hive 3.1.3 and 4.0.1)."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from sqlglot import exp

from bdops.components.hive.advisor import lineage, sql
from bdops.components.hive.advisor.context import Hazard, QueryContext
from bdops.components.hive.advisor.plan import SCALE, Plan
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.statements import VECTORIZED, scaled_keys

BUCKET_JOIN = "hive.convert.join.bucket.mapjoin.tez"
SCRATCH = "hive.vectorized.reuse.scratch.columns"
_WIDENED = r"\)\(children: ConvertDecimal64ToDecimal\(col \S+\(children: "
"""Matches after a step whose first child is a computed decimal of up to 18 digits."""
_OPERATOR = re.compile(rf'DecimalCol\w+DecimalColumn\(col (\d+):\S+ col (\d+):\S+{_WIDENED}(?=([^"\n]*))')
_FUNCTION = re.compile(
    rf"(?:decimalPlaces|scale) -?\d+{_WIDENED}"
    rf'|VectorUDFAdaptor\(\w+\([a-zA-Z_][\w.]*,[^":\n]*{_WIDENED}'
    r'|VectorUDFAdaptor\([^":\n]* ScaleUp '
)
_OF_NUMBERS = re.compile(r"(?:array<|map<[^<]*,)(?:\w*int|float|double|boolean|date|timestamp|decimal\(.*\))>")
_OF_PLAIN = re.compile(r"(?:array|map)<[^<]*>")
_NESTED_MAP = re.compile(r"map<[^<]*,(?:array|struct)<")
_ALL_COLUMNS = re.compile(r"(?:select|distinct|[.,]|\*/)\s*\*")


def _all_text(ctx: QueryContext) -> str:
    views = (table.view_text for table in ctx.tables.values())
    return " ".join((ctx.query.statement.text, ctx.query.text, *views)).lower()


def _misread(ctx: QueryContext) -> Iterator[tuple[str, str]]:
    """Yield each table that a vectorized scan can misread, with a description of the error."""
    text = _all_text(ctx)
    for name, table in ctx.tables.items():
        yield from ((name, f"misread the partition key {key}") for key in scaled_keys(table))
        for column, kind in table.columns.items():
            what = _misread_part(table, kind)
            if what and (_ALL_COLUMNS.search(text) or re.search(rf"\b{re.escape(column)}\b", text)):
                yield name, f"{what} inside {column}"


def _misread_part(table: Table, kind: str) -> str | None:
    """Check a nested type. A NULL in Parquet becomes 0 in Hive 4, and an earlier element in Hive 3."""
    if table.before_3:
        return None
    if "parquet" in table.formats and (_OF_PLAIN if table.before_4 else _OF_NUMBERS).fullmatch(kind):
        return "misread or fail on the times" if kind.endswith("timestamp>") else "misread a NULL"
    return "misread the values" if table.before_4 and "text" in table.formats and _NESTED_MAP.match(kind) else None


def uses_decimals(ctx: QueryContext) -> bool:
    """Return whether `wrong_decimals` or a decimal join key is possible."""
    tables, text = ctx.tables.values(), _all_text(ctx)
    names = (name for table in tables for name, kind in table.columns.items() if kind.startswith("decimal"))
    return any(kind in text for kind in ("decimal", *names))


def wrong_decimals(vectorization: str) -> bool:
    """Search the output of EXPLAIN VECTORIZATION EXPRESSION for decimal bugs.

    When Hive widens a computed operand, it forgets an operand that is not computed: a column, or the scale of round().
    It also fails to compare two short decimals whose common type is a long one (ScaleUp).
    """
    operands = ((column, match[3]) for match in _OPERATOR.finditer(vectorization) for column in match.group(1, 2))
    return any(f"-> {column}:" not in below for column, below in operands) or bool(_FUNCTION.search(vectorization))


def notes(ctx: QueryContext) -> Iterator[Hazard]:
    """Yield the hazards of the query's current plan."""
    if ctx.plan.wrong_decimals:
        what = Note("vectorized_decimals")
        yield Hazard(what, VECTORIZED)
    yield from _vectorized_scans(ctx)
    yield from _joins(ctx)


def _vectorized_scans(ctx: QueryContext) -> Iterator[Hazard]:
    # An INSERT has tasks even if its SELECT alone has none.
    has_tasks = ctx.query.written or not ctx.plan.without_tasks
    is_on = has_tasks and ctx.query.statement.settings.get(VECTORIZED, "").lower() != "false"
    vectorized = {scan.table for scan in ctx.plan.scans if is_on and not scan.row_by_row}
    for what in (what for table, what in _misread(ctx) if table in vectorized):
        yield Hazard(Note("vectorized_misread", what=what), VECTORIZED)


def _joins(ctx: QueryContext) -> Iterator[Hazard]:
    # The plan shows both keys with their common type.
    kinds = " ".join(kind for table in ctx.tables.values() if table.before_4 for kind in table.columns.values())
    if any(int(scale) < ctx.plan.key_scale for scale in SCALE.findall(kinds)):
        yield Hazard(Note("broadcast_decimal_scale"), VECTORIZED)
    for name, joined_by in ctx.plan.bucket_joins:
        columns = ctx.tables[name].bucket_columns if name in ctx.tables else ()
        keys = tuple(key for key in dict.fromkeys(joined_by) if key in columns)
        if keys != columns and len(keys) == len(columns):
            note = Note("bucket_join_key_order", table=name, keys=", ".join(keys), columns=", ".join(columns))
            yield Hazard(note, BUCKET_JOIN)


def are_possible(ctx: QueryContext) -> bool:
    """Return whether `of_other` can find a hazard in any plan of this query."""
    by_buckets = ctx.plan.joins > 0 and any(len(table.bucket_columns) > 1 for table in ctx.tables.values())
    return by_buckets or any(_misread(ctx)) or uses_decimals(ctx) or _has_or_after_outer_join(ctx)


def rewrite_notes(ctx: QueryContext, other: Plan) -> Iterator[str]:
    """Yield the hazards of another plan. One that both plans have counts too, because it may affect other values."""
    yield from map(str, notes(replace(ctx, plan=other)))
    broadcasts_more = other.shuffle_joins < ctx.plan.shuffle_joins
    if broadcasts_more and other.wrong_decimals is None:
        yield Note("rewrite_decimals_not_checked")
    if broadcasts_more and _has_or_after_outer_join(ctx):
        yield str(Hazard(Note("or_null_after_broadcast"), SCRATCH))


def _has_or_after_outer_join(ctx: QueryContext) -> bool:
    is_off = any(ctx.query.statement.settings.get(key, "").lower() == "false" for key in (SCRATCH, VECTORIZED))
    if is_off or any(table.before_3 for table in ctx.tables.values()):  # Hive 2 rejects that SET.
        return False
    trees = lineage.trees(ctx.query, ctx.tables)
    ors = (node for tree in trees for node in tree.find_all(exp.Or))
    places = (term.find_ancestor(exp.If, exp.Select, exp.Where, exp.Join) for term in ors)
    is_a_value = any(isinstance(place, exp.If | exp.Select) for place in places)
    return is_a_value and any(sql.kept_side(join) for tree in trees for join in tree.find_all(exp.Join))
