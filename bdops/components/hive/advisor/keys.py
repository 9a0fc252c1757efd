"""The keys whose values are worth a count: of joins, windows, groups and DISTRIBUTE BY. Pure.

Only where a count on one table sees the same rows as the query: through plain subqueries and plain conditions.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal

from sqlglot import exp
from sqlglot.optimizer.scope import Scope

from bdops.components.hive.advisor import rules, sql
from bdops.components.hive.advisor.explained import Explained
from bdops.components.hive.advisor.sql import Origin
from bdops.components.hive.tables.facts import Table
from bdops.components.hive.tables.problems import Problem
from bdops.core.units import format_list, plural

SKEWED_SHARE, FEWEST_VALUES = 0.3, 10
FREQUENT_ROWS = 1000
"""From so many rows of one value on, the other side of a join is counted with it."""
MOST_COUNTS = 8
"""Of each kind for one query: each count is a run."""
_PLAIN = (
    *(exp.Column, exp.Identifier, exp.Literal, exp.Null, exp.Boolean, exp.Neg, exp.Paren, exp.Not, exp.And, exp.Or),
    *(exp.EQ, exp.NEQ, exp.LT, exp.LTE, exp.GT, exp.GTE, exp.In, exp.Between, exp.Is, exp.Like),
)
_REMEDIES = {
    "joins": "Is that value NULL, or a stand-in that the other side does not have? Keep these rows out of the join, "
    "and add them by UNION ALL if the result needs them. Is it a real one? "
    "Join its rows in a query of their own, which Hive can broadcast. Take the rest by `NOT (key <=> value)`: "
    "`<>` loses NULLs.",
    "sorts": "Is that value NULL, or a stand-in for it? Keep these rows out of the window, if they need none. For "
    "the first rows of each value, rank within the value and a hash of the id first, and rank those again. "
    "For a total without an ORDER BY, GROUP BY the value, and join that back by `<=>`.",
    "groups": "Is that value NULL, or a stand-in for it? Leave it out, if nobody needs its group. Else group in two "
    "steps: first by the key and the column of the DISTINCT, or without one a hash of the id; then by the key. "
    "With DISTINCTs of several columns, keep each DISTINCT in the second step.",
    "gets": "Add `pmod(hash(id), 10)` of a column with many values to the DISTRIBUTE BY. Each value then gets up "
    "to 10 tasks, and as many files. Do not if a script or a reader needs its rows together.",
}


@dataclass(frozen=True, slots=True)
class Key:
    """Columns of one table, in the rows that `conditions` keep. `work` is what a task does with the rows of a value."""

    columns: tuple[Origin, ...]
    conditions: tuple[str, ...] = ()
    work: Literal["joins", "sorts", "gets", "groups"] = "joins"
    with_nulls: bool = True
    as_double: bool = False
    meets: Key | None = field(default=None, compare=False)
    """The other side of its join, where that can be counted too."""

    @property
    def table(self) -> Table:
        return self.columns[0].table

    @property
    def names(self) -> str:
        return " and ".join(column.column for column in self.columns)


def shuffled(seen: Explained) -> list[Key]:
    """Those by which the rows of a large table go to their tasks."""
    found: list[Key] = []
    for scope in sql.scopes(seen.query):
        for key in (*_of_joins(seen, scope), *_of_one_source(seen, scope), *_of_groups(seen, scope)):
            # The count may read fewer partitions than the query.
            by_partition = len(key.table.parts) > 1 and any(column.is_key for column in key.columns)
            if rules.is_large(key.table) and not by_partition and key not in found and not _is_narrowed(seen, key):
                found.append(key)
    return found[:MOST_COUNTS]


def uncounted(seen: Explained) -> Iterator[str]:
    """A note on the shuffled joins of large tables of which `shuffled` has no side."""
    counted = {key.table.full_name for key in shuffled(seen) if key.work == "joins"}
    flows = [flow for flow in seen.plan.flows if flow.kind == "shuffle" and flow.work == "join"]
    covered = {flow.target for flow in flows if counted.intersection(flow.tables)}
    sent = {name for flow in flows if flow.target not in covered for name in flow.tables}
    if names := sorted({table.full_name for table in seen.scanned if rules.is_large(table)} & sent):
        yield (
            f"bdops could not count the key of a join of {format_list(names, 3)}, so a frequent value is "
            f"not ruled out. "
            "Count the rows of each value by hand"
        )


def are_all_counted(seen: Explained) -> bool:
    """Whether `shuffled` has both sides of its only join, in tables that a count reads whole."""
    counted = [key for key in shuffled(seen) if key.work == "joins" and len(key.table.parts) == 1]
    return seen.plan.joins == 1 and len({key.table.full_name for key in counted}) == 2


def looked_up(seen: Explained) -> list[Key]:
    """Those of a smaller table that a join looks rows up in. People take them for unique."""
    found: list[Key] = []
    for scope in sql.scopes(seen.query):
        for join, pairs, rest in _joins(seen, scope):
            alias = join.alias_or_name
            own = [one for one in rest if any(_alias(seen, scope, c) in (alias, "") for c in one.find_all(exp.Column))]
            key = _key(seen, scope, [joined for _, joined in pairs], own) if join.side in ("", "LEFT") else None
            if key and key.table.parts and key.table.size_bytes < max((t.size_bytes for t in seen.scanned), default=0):
                found.append(replace(key, with_nulls=False))
    return [key for key in found if not _is_narrowed(seen, key)][:MOST_COUNTS]


def _alias(seen: Explained, scope: Scope, node: exp.Expr) -> str:
    """Of the source that a plain column is of; "" where that is not sure."""
    if not isinstance(node, exp.Column):
        return ""
    if origin := sql.origin(seen.query, scope, node, seen.tables):
        return origin.alias
    first = scope.expression.args.get("from_")
    return node.table or (first.alias_or_name if first and not scope.expression.args.get("joins") else "")


def _joins(seen: Explained, scope: Scope) -> Iterator[tuple[exp.Join, list[tuple[exp.Expr, exp.Expr]], list[exp.Expr]]]:
    """Each with its equations, the joined side last; and with the other conditions of its ON and of the WHERE."""
    select = scope.expression
    for join in select.args.get("joins") or ():
        pairs, rest = [], list(sql.conditions(select.args.get("where")))
        for condition in sql.conditions(join.args.get("on")):
            sides = {_alias(seen, scope, side): side for side in condition.iter_expressions()}
            joined = sides.pop(join.alias_or_name, None)
            if (
                isinstance(condition, exp.EQ)
                and joined
                and (other := next(iter(sides.values()), None))
                and other.find(exp.Column)
            ):
                pairs.append((other, joined))
            else:
                rest.append(condition)
        if pairs and join.kind in ("", "INNER", "OUTER"):
            yield join, pairs, rest


def _of_joins(seen: Explained, scope: Scope) -> Iterator[Key]:
    select = scope.expression
    for join, pairs, rest in _joins(seen, scope) if seen.plan.shuffle_joins else ():
        first, joined = select.args["from_"].alias_or_name, join.alias_or_name
        aliases = {"LEFT": (first,), "RIGHT": (joined,)}.get(join.side, (first, joined))
        keeps_first = all(one.side == "LEFT" for one in select.args["joins"])
        # The ON of an outer join drops no row of the side that it keeps.
        conditions = [one for one in rest if not (join.side and one.find_ancestor(exp.Join) is join)]
        ours, theirs = zip(*pairs, strict=True)
        for side, other in ((ours, theirs), (theirs, ours)):
            alias = _alias(seen, scope, side[0])
            before = [condition for condition in conditions if not _comes_later(seen, scope, alias, condition, other)]
            key = _key(seen, scope, side, before) if alias in aliases else None
            if key and (seen.plan.shuffle_joins == seen.plan.joins or (keeps_first and _is_shuffled(seen, key))):
                met = _key(seen, scope, other, ()) if len(pairs) == 1 else None
                as_double = bool(met and met.columns[0].is_integer and key.columns[0].is_text)
                meets = None if as_double else _key(seen, scope, other, rest)
                meets = replace(meets, with_nulls=False) if meets else None
                meets = None if meets and _is_narrowed(seen, meets) else meets
                yield replace(key, with_nulls=bool(join.side), as_double=as_double, meets=meets)


def _comes_later(seen: Explained, scope: Scope, alias: str, condition: exp.Expr, met: Sequence[exp.Expr]) -> bool:
    """Whether a condition needs the other table of the only join, and so keeps no row of this one from the shuffle.

    An equation of both is one more key. Hive copies a condition on the other's key, `met`, to this table.
    """
    columns = list(condition.find_all(exp.Column))
    aliases = {_alias(seen, scope, column) for column in columns}
    is_plain = len(scope.expression.args["joins"]) == 1 and not any(
        isinstance(s, Scope) for s in scope.sources.values()
    )
    if not is_plain or "" in aliases or condition.find(exp.Select):
        return False
    if {c.name for one in met for c in one.find_all(exp.Column)} & {c.name for c in columns}:
        return False
    if alias in aliases:
        return len(aliases) > 1 and isinstance(condition, exp.GT | exp.GTE | exp.LT | exp.LTE | exp.NEQ | exp.Between)
    return bool(aliases)


def _is_shuffled(seen: Explained, key: Key) -> bool:
    flows = (flow for flow in seen.plan.flows if flow.kind == "shuffle" and flow.work == "join")
    names = {column.column for column in key.columns}
    return any(flow.tables == (key.table.full_name,) and names <= set(re.findall(r"\w+", flow.keys)) for flow in flows)


def _of_one_source(seen: Explained, scope: Scope) -> Iterator[Key]:
    select = scope.expression
    if not _keeps_rows(select) or not any(flow.kind == "shuffle" for flow in seen.plan.flows):
        return
    where = list(sql.conditions(select.args.get("where")))
    for window in () if seen.plan.first_rows else select.find_all(exp.Window):
        by = window.args.get("partition_by") if window.parent_select is select else None
        if by and (key := _key(seen, scope, by, where)):
            yield replace(key, work="sorts")
    if scope.is_root and (spread := select.args.get("distribute") or select.args.get("cluster")):
        by = [
            expression.this if isinstance(expression, exp.Ordered) else expression for expression in spread.expressions
        ]
        if key := _key(seen, scope, [_selected(select, one) or one for one in by], where):
            yield replace(key, work="gets")


def _of_groups(seen: Explained, scope: Scope) -> Iterator[Key]:
    """Only where all values go to the reducer. Mappers add up a sum or a count, and a frequent key costs nothing."""
    select = scope.expression
    group = select.args.get("group")
    if not group or not group.expressions or select.args.get("joins") or select.args.get("laterals"):
        return
    lists = any(expression.find(exp.ArrayAgg) for expression in select.expressions)
    whole = lists or seen.plan.whole_groups or (seen.plan.whole_distincts and rules.distincts_of(select))
    key = _key(seen, scope, group.expressions, list(sql.conditions(select.args.get("where")))) if whole else None
    by = (set(re.findall(r"\w+", flow.keys)) for flow in seen.plan.flows if flow.kind == "shuffle")
    if key and {column.column for column in key.columns} in by:
        yield replace(key, work="groups")


def _is_narrowed(seen: Explained, key: Key) -> bool:
    """Whether Hive filters the table by a column that the count does not, as for a condition of an outer SELECT."""
    others = key.table.columns.keys() - set(re.findall(r"\w+", " ".join(key.conditions).lower()))
    filters = [scan.filter for scan in seen.plan.scans if scan.table == key.table.full_name]
    # Hive adds that for the keys of a join. Of a table that is read twice, the scans are not told apart.
    filters = filters if key.with_nulls else [re.sub(r"\b\w+\)? is not null", "", one) for one in filters]
    return all(others.intersection(re.findall(r"\w+", one)) for one in filters)


def _keeps_rows(select: exp.Expr) -> bool:
    changes = any(select.args.get(one) for one in ("joins", "laterals", "group", "distinct", "limit", "qualify"))
    return isinstance(select, exp.Select) and not changes and not select.find(exp.TableSample)


def _selected(select: exp.Expr, column: exp.Expr) -> exp.Expr | None:
    """What a SELECT gives under the name of this column."""
    if not isinstance(column, exp.Column):
        return None
    named = next(
        (expression.unalias() for expression in select.expressions if expression.alias_or_name == column.name), None
    )
    return named or (exp.column(column.name) if select.is_star else None)


def _key(seen: Explained, scope: Scope, nodes: Sequence[exp.Expr], conditions: Sequence[exp.Expr]) -> Key | None:
    alias, *others = {_alias(seen, scope, node) for node in nodes}
    if others or not alias:
        return None
    conditions = [condition for condition in conditions if not _picks_partitions(seen, scope, condition)]
    if isinstance(inner := scope.sources.get(alias), Scope):
        select = inner.expression
        if conditions or inner.outer_columns or not _keeps_rows(select):
            return None
        below = [_selected(select, node) or exp.Null() for node in nodes]
        return _key(seen, inner, below, list(sql.conditions(select.args.get("where"))))
    columns = [origin for node in nodes if (origin := sql.origin(seen.query, scope, node, seen.tables))]
    texts = [text for condition in conditions if (text := _plain(seen, scope, alias, condition))]
    is_whole = len(columns) == len(nodes) and len(texts) == len(conditions) and columns[0].table.has_files
    return Key(tuple(columns), tuple(texts)) if is_whole else None


def _picks_partitions(seen: Explained, scope: Scope, condition: exp.Expr) -> bool:
    """Whether the partitions in Hive's plan are those that it keeps. Not so where a table is used twice."""
    origins = [sql.origin(seen.query, scope, one, seen.tables) for one in condition.find_all(exp.Column)]
    names = [one.name for one in seen.query.tree.find_all(exp.Table)]
    alone = all(
        origin and origin.is_key and (len(origin.table.parts) == 1 or names.count(origin.table.name) == 1)
        for origin in origins
    )
    return (
        alone and len({origin.alias for origin in origins if origin}) <= 1 and not condition.find(exp.Select, exp.Rand)
    )


def _plain(seen: Explained, scope: Scope, alias: str, condition: exp.Expr) -> str | None:
    """Its text, if it only compares columns of this table and values. It will run, so it may call nothing."""
    origins = (sql.origin(seen.query, scope, one, seen.tables) for one in condition.find_all(exp.Column))
    if not all(isinstance(one, _PLAIN) for one in condition.walk()) or not all(o and o.alias == alias for o in origins):
        return None
    text = seen.query.text[slice(*place)] if (place := sql.span(seen.query, condition)) else ""
    return text if sql.calls(text) <= {"in", "and", "or", "not", "("} else None


def skewed(key: Key, most: int, rows: int, values: int) -> Problem | None:
    """`most` of the `rows` have one of the `values`."""
    if rows < rules.MANY_ROWS or most < rows * SKEWED_SHARE or values < FEWEST_VALUES:
        return None
    names, remedy = key.names, _REMEDIES[key.work]
    if key.as_double:
        names += " as a double"
        remedy = (
            "Texts that are no numbers all become NULL. Are there such? Cast the number to a text; "
            f"'07' then no longer meets 7. {remedy}"
        )
    return Problem(
        rule="SKEWED_KEY" if key.work == "joins" else "SKEWED_SHUFFLE",
        table=key.table.full_name,
        what=f"{most / rows:.0%} of the rows have the same {names}, and one task {key.work} them all",
        remedy=remedy,
        cost_bytes=key.table.size_bytes * most // rows,
    )


def spread(key: Key, most: int, rows: int, values: int) -> str:
    """A note with the counts of a key that is no finding. Among 1,000 tasks, 5 % on one of them is still slow."""
    if not rows:
        return f"Hive gave no rows of {key.table.full_name} to count, so a frequent {key.names} is not ruled out"
    return (
        f"counted in {key.table.full_name}: {key.names}{' as a double' * key.as_double} has {plural(values, 'value')}, "
        f"and the most frequent has {most:,} of {rows:,} rows. One task {key.work} all rows of a value"
    )


def multiplied(key: Key, most: int, pairs: int) -> Problem | None:
    """The join makes `pairs` rows, `most` of them of one value. Hive's statistics know only the mean."""
    if not key.meets or most < max(rules.MULTIPLIED_ROWS, pairs * SKEWED_SHARE):
        return None
    return Problem(
        rule="JOIN_MULTIPLIES",
        table=rules.names_of([key.table, key.meets.table]),
        what=f"one value of a join's key is frequent on both sides: one task makes {most:,} of the {pairs:,} pairs",
        remedy="Is it a stand-in, such as '' or 0? Keep it out of the join. Else make one side unique first (GROUP BY, "
        "or LEFT SEMI JOIN), or add a column to the key. That can change the result.",
        cost_bytes=most * rules.ROW_BYTES,
    )


def repeated(key: Key, most: int, rows: int, values: int) -> Iterator[str]:
    """A note and no finding: a join may be meant to find several rows."""
    if most > 1:
        parts = len(key.table.parts)
        copies = parts > 1 and not any(column.is_key for column in key.columns)
        remedy = f"pick one of the {parts:,} partitions that it reads, or keep" if copies else "keep"
        yield (
            f"{key.table.full_name} is not unique by {key.names}: {rows - values:,} of {rows:,} rows counted "
            f"repeat a value. The join gives a row up to {most:,} times, and counts and sums grow. If that is "
            f"not meant, {remedy} one row of each value first. To only filter, write LEFT SEMI JOIN"
        )
