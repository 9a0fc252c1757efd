"""Rewrites conditions so that Hive can skip data while returning exactly the same rows.

Some rewrites are omitted because they would change rows: `<` and `>` with arithmetic (integers overflow), floats and
decimals (rounding), timestamps (time zones), CHAR and VARCHAR (padding, truncation), and casts from strings ('007' is 7
too).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from sqlglot import exp
from sqlglot.optimizer.scope import Scope

from bdops.components.hive.advisor import indexes, lineage, sql
from bdops.components.hive.advisor.plan import Scan
from bdops.components.hive.advisor.sql import Edit, Origin, Query
from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.facts import BITS, NULL_PARTITION, Table, values_of

_SAFE_BELOW = {"tinyint": 2**30, "smallint": 2**30, "int": 2**30, "bigint": 2**62}
"""The sum of two numbers below this limit does not overflow the type in which Hive computes it."""
_INTEGER = re.compile(r"0|-?[1-9][0-9]{0,17}")
_DATE = re.compile(r"'\d{4}-\d\d-\d\d'|CAST\('\d{4}-\d\d-\d\d' AS DATE\)")
"""Matches a date as sqlglot writes it."""
_AS_STRING = re.compile(r"\bas\s+string\s*\)", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Hidden:
    """A condition that hides its column from the file indexes, and the edit that exposes it.

    `is_above` means that a subquery or view lies between the condition and the table, so Hive may not push it down.
    """

    origin: Origin
    edit: Edit
    is_above: bool

    def reaches(self, scans: Iterable[Scan]) -> bool:
        """Return whether Hive applies the condition in the table scan."""
        column = re.escape(self.origin.column)
        computed = re.compile(rf"(?i)\b{column}(?: AS STRING|\)? [+-] )|(?:substr|substring|UDFToString)\({column}\b")
        own = (scan.filter for scan in scans if scan.table == self.origin.table.full_name)
        return not self.is_above or any(map(computed.search, own))


@dataclass(frozen=True, slots=True)
class Newest:
    """An occurrence of `key = (SELECT max(key) FROM table)`: the filtered table, the selected key and the position.

    `is_list` means IN instead of `=`. `is_narrowed` means that the subquery filters by partition keys, so the overall
    maximum may not match.
    """

    filtered: Table
    asked: Origin
    start: int
    end: int
    is_list: bool = False
    is_narrowed: bool = False


@dataclass(frozen=True, slots=True)
class Split:
    """An OR that prevents partition pruning, with the column concerned and the edit that enables pruning."""

    origin: Origin
    edit: Edit


def _equations(query: Query) -> Iterator[tuple[Scope, exp.EQ, exp.Expr, exp.Expr]]:
    """Yield each `a = b` that a WHERE requires, in both directions."""
    for scope in sql.scopes(query):
        for condition in sql.conditions(scope.expression.args.get("where")):
            if isinstance(condition, exp.EQ):
                yield scope, condition, condition.this, condition.expression
                yield scope, condition, condition.expression, condition.this


def hidden_filters(query: Query, tables: Mapping[str, Table]) -> Iterator[Hidden]:
    selects = {id(select.tree): select for _, select in lineage.selects(query, tables)}
    for scope, equation, computed, value in _equations(query):
        if not isinstance(computed, exp.Cast | exp.Add | exp.Sub | exp.Substring) or not isinstance(value, exp.Literal):
            continue
        origin = selects[id(scope.expression)].origin(computed.this)
        if not origin or origin.is_key or not (place := sql.span(query, equation)):
            continue
        if indexes.may_miss(origin.table, origin.column, ""):
            continue
        column = query.text[computed.this.parts[0].meta["start"] : computed.this.this.meta["end"] + 1]
        if plain := _plain(column, origin.type, computed, value, query.text[slice(*place)]):
            yield Hidden(origin, Edit(*place, plain), origin != sql.origin(query, scope, computed.this, tables))


def _plain(column: str, kind: str, computed: exp.Expr, value: exp.Literal, text: str) -> str | None:
    if isinstance(computed, exp.Substring):
        prefix = value.name
        bounds = (_integer(computed.args.get("start")), _integer(computed.args.get("length")))
        # Skip literals with escapes, because Hive and sqlglot read some of them differently.
        simple = value.is_string and re.fullmatch(r"[A-Za-z0-9-]+", prefix) and "\\" not in text
        if kind == "string" and simple and bounds == (1, len(prefix)):
            return f"({column} >= '{prefix}' AND {column} < '{prefix[:-1]}{chr(ord(prefix[-1]) + 1)}')"
    elif kind not in _SAFE_BELOW:
        return None
    elif isinstance(computed, exp.Cast):
        # Check the text: sqlglot also parses VARCHAR(3) as STRING, but that cast truncates.
        plainly = _AS_STRING.search(text) and "--" not in text and "/*" not in text and "\\" not in text
        if plainly and value.is_string and _INTEGER.fullmatch(value.name):
            return f"{column} = {value.name}"
    else:
        step, result = _integer(computed.expression), _integer(value)
        if step is not None and result is not None and max(step, result) < _SAFE_BELOW[kind]:
            return f"{column} = {result - step if isinstance(computed, exp.Add) else result + step}"
    return None


def _integer(node: exp.Expr | None) -> int | None:
    plain = isinstance(node, exp.Literal) and not node.is_string and _INTEGER.fullmatch(node.name)
    return int(plain[0]) if plain else None


def newest_by_subquery(query: Query, tables: Mapping[str, Table]) -> Iterator[Newest]:
    inner = {id(scope.expression): scope for scope in sql.scopes(query)}
    lists = (
        (scope, condition, condition.this, condition.args.get("query"))
        for scope in inner.values()
        for condition in sql.conditions(scope.expression.args.get("where"))
        if isinstance(condition, exp.In)
    )
    for scope, test, column, subquery in (*_equations(query), *lists):
        select = subquery.this if isinstance(subquery, exp.Subquery) else None
        if not subquery or not isinstance(select, exp.Select) or id(select) not in inner:
            continue
        key, asked = sql.origin(query, scope, column, tables), _maximized_key(query, inner[id(select)], tables)
        if key and asked and key.is_key and key.type == asked.type and (place := sql.span(query, subquery)):
            is_narrowed = bool(select.args.get("where"))
            yield Newest(key.table, asked, *place, is_list=isinstance(test, exp.In), is_narrowed=is_narrowed)


def _maximized_key(query: Query, scope: Scope, tables: Mapping[str, Table]) -> Origin | None:
    """Return the partition key of `SELECT max(key) FROM table`, if the subquery filters only by partition keys."""
    select = scope.expression
    where = select.args.get("where")
    filtered = [sql.origin(query, scope, column, tables) for column in where.find_all(exp.Column)] if where else []
    if _given(select) - {"where"} != {"expressions", "from_"} or not all(key and key.is_key for key in filtered):
        return None
    largest, source = select.expressions[0].unalias(), select.args["from_"].this
    if not isinstance(largest, exp.Max) or not _given(source) <= {"this", "db", "alias"}:
        return None
    key = sql.origin(query, scope, largest.this, tables)
    return key if key and key.is_key else None


def split_ors(query: Query, tables: Mapping[str, Table]) -> Iterator[Split]:
    """Rewrite `key = a OR column = b` to read the table once for each side. The `origin` is that of the column.

    The WHERE stays unchanged. The rewrite omits only rows that it would drop, and neither side is true for NULLs.
    """
    for scope in sql.scopes(query):
        for condition in sql.conditions(scope.expression.args.get("where")):
            if isinstance(condition, exp.Or) and (split := _split_or(query, scope, condition, tables)):
                yield split


def _split_or(query: Query, scope: Scope, condition: exp.Or, tables: Mapping[str, Table]) -> Split | None:
    sides = (condition.this.unnest(), condition.expression.unnest())
    lookups = [(origin, side) for side in sides if (origin := _looked_up(query, scope, side, tables))]
    if len(lookups) != 2:
        return None
    (column, by_column), (key, by_key) = sorted(lookups, key=lambda pair: pair[0].is_key)
    source, places = scope.sources[key.alias], [sql.span(query, side) for side in (by_key, by_column)]
    if column.is_key or not key.is_key or column.alias != key.alias or not _is_plain(query, source):
        return None
    texts = [query.text[slice(*place)] for place in places if place]
    if indexes.may_miss(key.table, column.column, by_column.sql("hive")) or _has_capitals(query, key.table):
        return None
    if len(texts) != 2 or not isinstance(source, exp.Table) or not _true_or_false(key, by_key):
        return None
    start, end = source.parts[0].meta["start"], source.this.meta["end"] + 1
    alias = statements.quoted(key.alias)
    rows = f"SELECT * FROM {query.text[start:end]} {alias} WHERE"
    # Avoid IS NOT TRUE: with that, Hive 4.0.1 selects the wrong partitions and loses rows.
    others = f"(NOT ({texts[0]}) OR {statements.quoted(key.column)} IS NULL)"
    both = f"({rows} {texts[0]} UNION ALL {rows} {texts[1]} AND {others})"
    return Split(column, Edit(start, end, both if source.alias else f"{both} {alias}"))


def _has_capitals(query: Query, table: Table) -> bool:
    """Return whether the query may read a struct field with capitals, which a UNION ALL would turn to lower case."""
    names = {node.name.lower() for node in query.tree.find_all(exp.Identifier)}
    has_star = any(not isinstance(node.parent, exp.Count) for node in query.tree.find_all(exp.Star))
    return any(has_star or name in names for name in statements.cased_columns(table))


def implied_keys(query: Query, tables: Mapping[str, Table]) -> Iterator[Split]:
    """Rewrite `(a.key = 1 AND a.x < b.x) OR (a.key = 2 AND ...)`, which Hive applies only after the join.

    The edit adds `AND (a.key = 1 OR a.key = 2)`, which is true whenever the OR is. The `origin` is that of the key.
    """
    if query.tree.find(exp.Lateral):
        return  # Hive 4.0 may drop the OR (HIVE-29084) and keep only the added condition.
    for scope in sql.scopes(query):
        for condition in sql.conditions(scope.expression.args.get("where")):
            if (
                not isinstance(condition, exp.Or)
                or condition.find(exp.Select)
                or not (place := sql.span(query, condition))
            ):
                continue
            origins = (sql.origin(query, scope, column, tables) for column in condition.find_all(exp.Column))
            if len({origin and origin.alias for origin in origins}) < 2:
                continue  # Hive prunes by itself if the condition uses only one table.
            sides = [list(_pinned_keys(query, scope, side, tables)) for side in _sides(condition)]
            for key in {key.alias: key for key, _ in sides[0]}.values():
                pins = [" AND ".join(text for own, text in side if own.alias == key.alias) for side in sides]
                if all(pins):
                    implied = " OR ".join(dict.fromkeys(pins))
                    yield Split(key, Edit(*place, f"({query.text[slice(*place)]}) AND ({implied})"))


def _sides(condition: exp.Expr) -> list[exp.Expr]:
    """Return the operands of an OR, looking through parentheses."""
    bare = condition.unnest()
    return [*_sides(bare.left), *_sides(bare.right)] if isinstance(bare, exp.Or) else [bare]


def _pinned_keys(
    query: Query, scope: Scope, side: exp.Expr, tables: Mapping[str, Table]
) -> Iterator[tuple[Origin, str]]:
    """Yield the partition keys that one side of an OR restricts to certain values, with the condition's text."""
    for condition in sql.conditions(side):
        key = (
            sql.origin(query, scope, condition.this, tables)
            if isinstance(condition, exp.EQ | exp.In | exp.Between)
            else None
        )
        if not key or not key.is_key or not (place := sql.span(query, condition)):
            continue
        if _has_dates(key, condition) or (
            _looked_up(query, scope, condition, tables) and _true_or_false(key, condition)
        ):
            yield key, query.text[slice(*place)]


def _has_dates(key: Origin, condition: exp.Expr) -> bool:
    """Return whether the condition compares a key that has only valid dates with date literals."""
    values = (value.sql("hive") for value in condition.iter_expressions() if value is not condition.this)
    return key.type == "date" and bool(values_downwards(key)) and all(map(_DATE.fullmatch, values))


def _looked_up(query: Query, scope: Scope, node: exp.Expr, tables: Mapping[str, Table]) -> Origin | None:
    """Return the column of `column = value`, IN or BETWEEN."""
    if not isinstance(node, exp.EQ | exp.In | exp.Between):
        return None
    plain = all(isinstance(value, exp.Literal) for value in node.iter_expressions() if value is not node.this)
    return sql.origin(query, scope, node.this, tables) if plain else None


def _true_or_false(key: Origin, condition: exp.Expr) -> bool:
    """Return whether the condition is never NULL. A cast can make it NULL, and the default partition is unreliable."""
    values = [value for value in condition.iter_expressions() if value is not condition.this]
    if any(NULL_PARTITION in values_of(name) for name in key.table.partitions):
        return False
    if key.type == "string":
        return all(value.is_string for value in values)
    # Hive may turn a number that does not fit the type into NULL.
    place = list(key.table.keys).index(key.column)
    numbers = [value.name for value in values] + [values_of(name)[place] for name in key.table.partitions]
    fit = (re.fullmatch(r"-?[0-9]+", number) and abs(int(number)) < 2 ** BITS.get(key.type, 0) for number in numbers)
    return key.type in BITS and all(_integer(value) is not None for value in values) and all(fit)


def _is_plain(query: Query, source: object) -> bool:
    """Return whether a subquery can replace this table: no sample, database qualifier or INPUT__FILE__NAME is used."""
    own = any(node.args.get("db") or "__" in node.name for node in query.tree.find_all(exp.Column))
    return isinstance(source, exp.Table) and _given(source) <= {"this", "db", "alias"} and not own


def _given(node: exp.Expr) -> set[str]:
    return {name for name, value in node.args.items() if value}


def values_downwards(key: Origin) -> list[str]:
    """Return a partition key's values as literals, largest first in Hive's order, or none if the order is uncertain.

    The default partition makes it uncertain: for a string key, Hive reads it as NULL in some plans and as its name in
    others.
    """
    place = list(key.table.keys).index(key.column)
    values = {values_of(name)[place] for name in key.table.partitions}
    if NULL_PARTITION in values:
        return []
    if key.type == "string":
        return [statements.literal(value) for value in sorted(values, reverse=True)]
    if key.type == "date" and all(re.fullmatch(r"[0-9]{4}-[0-9]{2}-[0-9]{2}", value) for value in values):
        return [f"DATE '{value}'" for value in sorted(values, reverse=True)]
    if key.type in _SAFE_BELOW and all(_INTEGER.fullmatch(value) for value in values):
        return sorted(values, key=int, reverse=True)
    return []
