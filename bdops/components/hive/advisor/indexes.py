"""Finds conditions for which ORC and Parquet indexes lose rows, as seen on Hive 2.3.10, 3.1.3 or, if noted, 4.0.1.

The setting that enables the indexes affects every condition of a query, not only the one that bdops wants to speed up.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice

from sqlglot import exp
from sqlglot.optimizer.scope import find_all_in_scope

from bdops.components.hive.advisor import lineage, sql
from bdops.components.hive.advisor.sql import Origin, Query
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.serde_options import BY_POSITION

ONLY_HERE = (
    "Before Hive 4, turn the setting off again afterwards, because some conditions lose rows with it. Leave "
    "it off for Parquet whose column types were changed, and where columns are read by position."
)
_ROUGH = ("timestamp", "float", "double", "char")
"""An index stores only milliseconds, a NaN corrupts it, a double may have been a float, and a CHAR is padded."""
_COMPARISONS = (exp.EQ, exp.NullSafeEQ, exp.NEQ, exp.GT, exp.GTE, exp.LT, exp.LTE, exp.In, exp.Between)
_FRACTION = re.compile(r"\.\d*[1-9]")
_JULIAN_DAY = re.compile(r"""\b(?:0\d|1[0-5])\d\d-\d|['"]\d{1,3}-\d\d?-\d\d?\b""")
_NOT_THE_SAME = re.compile(r"\(not \(([^\s()]+) is not distinct from ([^\s()]+)\)\)")


def unsafe_columns(texts: Iterable[str], tables: Iterable[Table]) -> Iterator[str]:
    """Yield the columns whose indexes could lose rows before Hive 4. `texts` contain the statement's conditions."""
    conditions = _without_not_null(texts)
    rough = (*_ROUGH, "date") if _JULIAN_DAY.search(conditions) else _ROUGH
    for table in (table for table in tables if table.before_4):
        columns = table.columns if table.formats & {"orc", "parquet"} else {}
        names = [name for name, kind in columns.items() if kind.startswith(rough)]
        if "parquet" in table.formats:
            yield from (name for name, kind in columns.items() if kind.startswith("char"))
            names += table.keys if table.before_3 else ()  # Hive 2 looks for these in the files, for example in an OR.
            strings = (name for name, kind in columns.items() if kind.startswith(("string", "varchar")))
            # A range misses non-ASCII characters.
            names += (name for name in strings if table.before_3 and _has_range(name, conditions))
        yield from (name for name in names if _names(conditions, name))


def may_miss(table: Table, column: str, condition: str) -> bool:
    """Return whether a condition can lose rows once it reaches the index, even in Hive 4.0.1.

    A NaN corrupts the index. A bloom filter stores old dates in another calendar. The index has a string as it was
    written, before VARCHAR truncates it or CHAR trims it. Parquet's index uses column names even if values are read by
    position.
    """
    kind = table.columns.get(column, "")
    if _is_by_position(table) or (kind.startswith("char") and "parquet" in table.formats):
        return True
    if size := re.fullmatch(r"(?:var)?char\((\d+)\)", kind):
        return any(len(text) - 2 >= int(size[1]) for text in sql.STRING.findall(condition))
    return kind in ("float", "double") or (kind in ("date", "timestamp") and bool(_JULIAN_DAY.search(condition)))


def missing_columns(texts: Iterable[str], tables: Iterable[Table]) -> Iterator[str]:
    """Yield the columns in these conditions for which `may_miss` is true."""
    conditions = _without_not_null(texts)
    for table in (table for table in tables if table.formats & {"orc", "parquet"}):
        yield from (name for name, values in _uses(conditions, table) if may_miss(table, name, values))


def misplaced_columns(texts: Iterable[str], tables: Iterable[Table]) -> Iterator[str]:
    """Yield the columns in these conditions whose index may belong to another column."""
    conditions = _without_not_null(texts)
    yield from (name for table in tables if _is_by_position(table) for name, _ in _uses(conditions, table))


def _is_by_position(table: Table) -> bool:
    return "parquet" in table.formats and table.options.get(BY_POSITION, "").lower() == "true"


def _uses(conditions: str, table: Table) -> Iterator[tuple[str, str]]:
    """Yield each of the table's columns in the conditions, with the string literals of the same AND or OR operand."""
    texts = iter(sql.STRING.findall(conditions))
    bare = re.sub(r"(between\b[^()]*?)\band\b", r"\1", sql.STRING.sub("'", conditions))
    for part in re.split(r"\b(?:and|or)\b", bare):
        values = " ".join(islice(texts, part.count("'")))
        yield from ((name, values) for name in table.columns if _names(part, name))


def _without_not_null(texts: Iterable[str]) -> str:
    return re.sub(r"\w+ is not null", "", " and ".join(texts).lower())


def _names(conditions: str, column: str) -> bool:
    return bool(re.search(rf"(?<!\w){re.escape(column)}(?!\w)", conditions))


def skipped_nulls(conditions: Iterable[str], tables: Iterable[Table]) -> Iterator[str]:
    """Yield the ORC columns in a plan's `NOT (column <=> value)`. Hive 4.0.1 then skips all-NULL row groups.

    Only a plan without tasks has that form. A second condition on the column may decide about its NULLs anyway.
    """
    own = [table for table in tables if "orc" in table.formats]
    for condition in conditions:
        bare = sql.STRING.sub("''", condition.lower())
        for match in _NOT_THE_SAME.finditer(bare):
            names = [group for group in match.groups() if any(group in {**t.columns, **t.keys} for t in own)]
            if len(names) != 1 or "null" in match.groups() or not any(names[0] in t.columns for t in own):
                continue
            if not _names(_NOT_THE_SAME.sub("", bare), names[0]):
                yield names[0]


def mistyped(query: Query, tables: Mapping[str, Table]) -> Iterator[Origin]:
    """Yield the strings that a condition compares with a number, and the integers compared with a fraction.

    Even in Hive 4.0.1, only the optimizer casts the column. Without it, the index gets the constant in the column's
    type, so `code > 2` skips '10' and `id < 2.5` skips 2.
    """
    for _, select in lineage.selects(query, tables, in_views=True):
        for test in find_all_in_scope(select.tree, *_COMPARISONS):
            above = test.find_ancestor(exp.Select, exp.If, exp.Case, exp.Where, exp.Having, exp.Join)
            if not isinstance(above, exp.Where | exp.Having | exp.Join):
                continue
            sides = [expression.unnest() for expression in test.iter_expressions()]
            numbers = list(filter(_is_a_number, sides))
            for origin in filter(None, map(select.origin, sides if numbers else ())):
                if not origin.is_key and origin.table.formats & {"orc", "parquet"} and _skips(test, origin, numbers):
                    yield origin


def _is_a_number(node: exp.Expr) -> bool:
    """Return whether the node is a constant expression that evaluates to a number."""
    if isinstance(node := node.unnest(), exp.Cast):
        return node.to.is_type(*exp.DataType.NUMERIC_TYPES) and not node.find(exp.Column)
    is_computed = isinstance(node, exp.Add | exp.Sub | exp.Mul | exp.Div | exp.Neg)
    return all(map(_is_a_number, node.iter_expressions())) if is_computed else node.is_number


def _skips(test: exp.Expr, origin: Origin, numbers: Sequence[exp.Expr]) -> bool:
    """Return whether the index can skip a matching row. It truncates fractions, which is harmless for `id > 1.5`."""
    is_negated = bool(test.args.get("negate")) or isinstance(test.find_ancestor(exp.Not, exp.Select), exp.Not)
    if not origin.is_integer:
        return origin.is_text and (is_negated or not isinstance(test, exp.NEQ))
    literals = (node.name for number in numbers for node in number.find_all(exp.Literal))
    has_fraction = any(map(_FRACTION.search, literals)) or any(number.find(exp.Div) for number in numbers)
    is_below = isinstance(test, exp.GT if test.this.unnest() in numbers else exp.LT)
    is_negative = any(number.find(exp.Neg, exp.Sub) for number in numbers)
    return has_fraction and (is_below or is_negated or is_negative or isinstance(test, exp.NEQ))


def _has_range(column: str, conditions: str) -> bool:
    """Return whether a range condition applies to the column or to a `substr` of it, which a rewrite removes."""
    name = rf"(?<!\w){re.escape(column)}(?!\w)"
    return bool(re.search(rf"{name}[\d\s,)`]*(?:[<>]|(?:not\s+)?between)|[<>]=?\s*[\w.`(]*{name}", conditions))
