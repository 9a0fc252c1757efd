"""Where one plan of a query gives wrong rows, and another the right ones. Seen on Hive 3.1.3 or 4.0.1. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from sqlglot import exp

from bdops.components.hive.advisor import lineage, sql
from bdops.components.hive.advisor.explained import Explained, Hazard
from bdops.components.hive.advisor.plan import SCALE, Plan
from bdops.components.hive.tables.facts import Table
from bdops.components.hive.tables.statements import VECTORIZED, scaled_keys

BUCKET_JOIN = "hive.convert.join.bucket.mapjoin.tez"
SCRATCH = "hive.vectorized.reuse.scratch.columns"
_WIDENED = r"\)\(children: ConvertDecimal64ToDecimal\(col \S+\(children: "
"""Follows a step whose first child is a computed decimal of up to 18 digits."""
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


def _all_text(seen: Explained) -> str:
    views = (table.view_text for table in seen.tables.values())
    return " ".join((seen.query.statement.text, seen.query.text, *views)).lower()


def _misread(seen: Explained) -> Iterator[tuple[str, str]]:
    """What a vectorized scan can do wrong, each after the name of its table."""
    text = _all_text(seen)
    for name, table in seen.tables.items():
        yield from ((name, f"misread the partition key {key}") for key in scaled_keys(table))
        for column, kind in table.columns.items():
            what = _misread_part(table, kind)
            if what and (_ALL_COLUMNS.search(text) or re.search(rf"\b{re.escape(column)}\b", text)):
                yield name, f"{what} inside {column}"


def _misread_part(table: Table, kind: str) -> str | None:
    """Of a nested type. A NULL in Parquet becomes 0 in Hive 4, and an earlier element in Hive 3."""
    if table.before_3:
        return None
    if "parquet" in table.formats and (_OF_PLAIN if table.before_4 else _OF_NUMBERS).fullmatch(kind):
        return "misread or fail on the times" if kind.endswith("timestamp>") else "misread a NULL"
    return "misread the values" if table.before_4 and "text" in table.formats and _NESTED_MAP.match(kind) else None


def uses_decimals(seen: Explained) -> bool:
    """Whether `wrong_decimals` or a decimal key is possible."""
    tables, text = seen.tables.values(), _all_text(seen)
    names = (name for table in tables for name, kind in table.columns.items() if kind.startswith("decimal"))
    return any(one in text for one in ("decimal", *names))


def wrong_decimals(vectorization: str) -> bool:
    """By the answer to EXPLAIN VECTORIZATION EXPRESSION.

    Where Hive widens a computed operand, it forgets one that is not computed: a column, or the places of round().
    It also fails to compare two short decimals if their common type is a long one (ScaleUp).
    """
    operands = ((column, one[3]) for one in _OPERATOR.finditer(vectorization) for column in one.group(1, 2))
    return any(f"-> {column}:" not in below for column, below in operands) or bool(_FUNCTION.search(vectorization))


def notes(seen: Explained) -> Iterator[Hazard]:
    """Of the plan that it has, each with its way round."""
    if seen.plan.wrong_decimals:
        what = "it computes or compares decimals in a way that Hive can get wrong, often as 0 and without an error"
        yield Hazard(what, VECTORIZED)
    # An INSERT has tasks, also where its SELECT alone has none.
    has_tasks = seen.query.written or not seen.plan.without_tasks
    is_on = has_tasks and seen.query.statement.settings.get(VECTORIZED, "").lower() != "false"
    vectorized = {scan.table for scan in seen.plan.scans if is_on and not scan.row_by_row}
    for what in (what for table, what in _misread(seen) if table in vectorized):
        yield Hazard(f"its tasks can {what}", VECTORIZED)
    # The plan shows both keys with their common type.
    kinds = " ".join(kind for table in seen.tables.values() if table.before_4 for kind in table.columns.values())
    if any(int(scale) < seen.plan.key_scale for scale in SCALE.findall(kinds)):
        yield Hazard("a broadcast join loses rows if its decimal keys differ in scale", VECTORIZED)
    for name, joined_by in seen.plan.bucket_joins:
        columns = seen.tables[name].bucket_columns if name in seen.tables else ()
        keys = tuple(key for key in dict.fromkeys(joined_by) if key in columns)
        if keys != columns and len(keys) == len(columns):
            what = f"Hive joins {name} by {', '.join(keys)}, and its buckets are by {', '.join(columns)}"
            yield Hazard(f"{what}. That can lose rows (HIVE-29166)", BUCKET_JOIN)


def are_possible(seen: Explained) -> bool:
    """Whether `of_other` can find any, in whatever plan."""
    by_buckets = seen.plan.joins > 0 and any(len(table.bucket_columns) > 1 for table in seen.tables.values())
    return by_buckets or any(_misread(seen)) or uses_decimals(seen) or _has_or_after_outer_join(seen)


def of_other(seen: Explained, other: Plan) -> Iterator[str]:
    """Of another plan. A fault that both plans have counts too: it may hit other values there."""
    yield from map(str, notes(replace(seen, plan=other)))
    broadcasts_more = other.shuffle_joins < seen.plan.shuffle_joins
    if broadcasts_more and other.wrong_decimals is None:
        yield "bdops could not check the decimals. First save the rows that the old form gives, to compare them"
    if broadcasts_more and _has_or_after_outer_join(seen):
        yield str(Hazard("`TRUE OR NULL` can give false after a broadcast outer join", SCRATCH))


def _has_or_after_outer_join(seen: Explained) -> bool:
    is_off = any(seen.query.statement.settings.get(key, "").lower() == "false" for key in (SCRATCH, VECTORIZED))
    if is_off or any(table.before_3 for table in seen.tables.values()):  # Hive 2 refuses that SET.
        return False
    trees = lineage.trees(seen.query, seen.tables)
    ors = (one for tree in trees for one in tree.find_all(exp.Or))
    places = (one.find_ancestor(exp.If, exp.Select, exp.Where, exp.Join) for one in ors)
    is_a_value = any(isinstance(place, exp.If | exp.Select) for place in places)
    return is_a_value and any(sql.kept_side(join) for tree in trees for join in tree.find_all(exp.Join))
