"""Finds the keys whose values are worth counting: those of joins, windows, groups and DISTRIBUTE BY.

A key qualifies only if a count on one table sees the same rows as the query, through simple subqueries and conditions.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal

from sqlglot import exp
from sqlglot.optimizer.scope import Scope

from bdops.components.hive.advisor import rules, sql
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.sql import Origin
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.problems import Problem
from bdops.core.units import format_list, plural

SKEWED_SHARE, FEWEST_VALUES = 0.3, 10
FREQUENT_ROWS = 1000
"""When one value has this many rows, the other side of the join is counted too."""
MOST_COUNTS = 8
"""The limit for each kind of key in one query. Each count is a separate run."""
_PLAIN = (
    *(exp.Column, exp.Identifier, exp.Literal, exp.Null, exp.Boolean, exp.Neg, exp.Paren, exp.Not, exp.And, exp.Or),
    *(exp.EQ, exp.NEQ, exp.LT, exp.LTE, exp.GT, exp.GTE, exp.In, exp.Between, exp.Is, exp.Like),
)
_REMEDIES = {
    "joins": "If that value is NULL or a placeholder that the other side lacks, keep these rows out of the join, and "
    "add them with UNION ALL if the result needs them. If it is a real value, join its rows in a separate query, which "
    "Hive can broadcast. Select the rest with `NOT (key <=> value)`, because `<>` loses NULLs.",
    "sorts": "If that value is NULL or a placeholder, keep these rows out of the window where possible. For the first "
    "rows of each value, first rank by the value and a hash of the ID, then rank those again. "
    "For a total without an ORDER BY, GROUP BY the value, and join that back with `<=>`.",
    "groups": "If that value is NULL or a placeholder and nobody needs its group, filter it out. Otherwise group in "
    "two steps: first by the key and the DISTINCT column, or a hash of the ID, then by the key. "
    "With DISTINCT on several columns, keep each DISTINCT in the second step.",
    "gets": "Add `pmod(hash(id), 10)` of a column with many values to the DISTRIBUTE BY. Each value then gets up "
    "to 10 tasks and files. Do not do this if a script or a reader needs its rows together.",
}
_SUGGESTS = {"joins": ("UNION ALL",), "gets": ("DISTRIBUTE BY",)}


@dataclass(frozen=True, slots=True)
class Key:
    """Columns of one table, in the rows that pass `conditions`. `work` is what a task does with one value's rows."""

    columns: tuple[Origin, ...]
    conditions: tuple[str, ...] = ()
    work: Literal["joins", "sorts", "gets", "groups"] = "joins"
    with_nulls: bool = True
    as_double: bool = False
    meets: Key | None = field(default=None, compare=False)
    """The other side of the join, if that can be counted too."""

    @property
    def table(self) -> Table:
        return self.columns[0].table

    @property
    def names(self) -> str:
        return " and ".join(column.column for column in self.columns)


def shuffled(ctx: QueryContext) -> list[Key]:
    """Return the keys by which rows of a large table are shuffled."""
    keys: list[Key] = []
    for scope in sql.scopes(ctx.query):
        for key in (*_join_keys(ctx, scope), *_single_source_keys(ctx, scope), *_group_keys(ctx, scope)):
            # The count may read fewer partitions than the query.
            by_partition = len(key.table.parts) > 1 and any(column.is_key for column in key.columns)
            if rules.is_large(key.table) and not by_partition and key not in keys and not _is_narrowed(ctx, key):
                keys.append(key)
    return keys[:MOST_COUNTS]


def uncounted(ctx: QueryContext) -> Iterator[str]:
    """Yield a note if a shuffle join of large tables has no side that `shuffled` can count."""
    counted = {key.table.full_name for key in shuffled(ctx) if key.work == "joins"}
    flows = [flow for flow in ctx.plan.flows if flow.kind == "shuffle" and flow.work == "join"]
    covered = {flow.target for flow in flows if counted.intersection(flow.tables)}
    sent = {name for flow in flows if flow.target not in covered for name in flow.tables}
    if names := sorted({table.full_name for table in ctx.scanned if rules.is_large(table)} & sent):
        yield Note("join_key_not_counted", tables=format_list(names, 3))


def are_all_counted(ctx: QueryContext) -> bool:
    """Return whether `shuffled` covers both sides of the only join, in tables that a count reads completely."""
    counted = [key for key in shuffled(ctx) if key.work == "joins" and len(key.table.parts) == 1]
    return ctx.plan.joins == 1 and len({key.table.full_name for key in counted}) == 2


def looked_up(ctx: QueryContext) -> list[Key]:
    """Return the join keys of smaller lookup tables, which authors usually assume to be unique."""
    keys: list[Key] = []
    for scope in sql.scopes(ctx.query):
        for join, pairs, rest in _joins(ctx, scope):
            alias = join.alias_or_name
            own = [
                expression
                for expression in rest
                if any(_alias(ctx, scope, c) in (alias, "") for c in expression.find_all(exp.Column))
            ]
            key = _key(ctx, scope, [joined for _, joined in pairs], own) if join.side in ("", "LEFT") else None
            if key and key.table.parts and key.table.size_bytes < max((t.size_bytes for t in ctx.scanned), default=0):
                keys.append(replace(key, with_nulls=False))
    return [key for key in keys if not _is_narrowed(ctx, key)][:MOST_COUNTS]


def _alias(ctx: QueryContext, scope: Scope, node: exp.Expr) -> str:
    """Return the alias of the source of a plain column, or "" if that is uncertain."""
    if not isinstance(node, exp.Column):
        return ""
    if origin := sql.origin(ctx.query, scope, node, ctx.tables):
        return origin.alias
    first = scope.expression.args.get("from_")
    return node.table or (first.alias_or_name if first and not scope.expression.args.get("joins") else "")


def _joins(
    ctx: QueryContext, scope: Scope
) -> Iterator[tuple[exp.Join, list[tuple[exp.Expr, exp.Expr]], list[exp.Expr]]]:
    """Yield each join with its equalities (joined side last) and the other conditions of its ON and the WHERE."""
    select = scope.expression
    for join in select.args.get("joins") or ():
        pairs, rest = [], list(sql.conditions(select.args.get("where")))
        for condition in sql.conditions(join.args.get("on")):
            sides = {_alias(ctx, scope, side): side for side in condition.iter_expressions()}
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


def _join_keys(ctx: QueryContext, scope: Scope) -> Iterator[Key]:
    select = scope.expression
    for join, pairs, rest in _joins(ctx, scope) if ctx.plan.shuffle_joins else ():
        first, joined = select.args["from_"].alias_or_name, join.alias_or_name
        aliases = {"LEFT": (first,), "RIGHT": (joined,)}.get(join.side, (first, joined))
        keeps_first = all(other.side == "LEFT" for other in select.args["joins"])
        # The ON of an outer join drops no row of the preserved side.
        conditions = [test for test in rest if not (join.side and test.find_ancestor(exp.Join) is join)]
        ours, theirs = zip(*pairs, strict=True)
        for side, other in ((ours, theirs), (theirs, ours)):
            alias = _alias(ctx, scope, side[0])
            before = [condition for condition in conditions if not _comes_later(ctx, scope, alias, condition, other)]
            key = _key(ctx, scope, side, before) if alias in aliases else None
            if key and (ctx.plan.shuffle_joins == ctx.plan.joins or (keeps_first and _is_shuffled(ctx, key))):
                yield _with_other_side(ctx, scope, replace(key, with_nulls=bool(join.side)), other, rest)


def _with_other_side(
    ctx: QueryContext, scope: Scope, key: Key, columns: Sequence[exp.Expr], conditions: Sequence[exp.Expr]
) -> Key:
    unfiltered = _key(ctx, scope, columns, ()) if len(columns) == 1 else None
    if unfiltered and unfiltered.columns[0].is_integer and key.columns[0].is_text:
        return replace(key, as_double=True)
    other = _key(ctx, scope, columns, conditions)
    other = other and replace(other, with_nulls=False)
    return replace(key, meets=other) if other and not _is_narrowed(ctx, other) else key


def _comes_later(ctx: QueryContext, scope: Scope, alias: str, condition: exp.Expr, met: Sequence[exp.Expr]) -> bool:
    """Return whether a condition needs the other table of the only join, and so applies only after the shuffle.

    An equality between both tables is another key. Hive copies a condition on the other table's key, `met`, to this
    table.
    """
    columns = list(condition.find_all(exp.Column))
    aliases = {_alias(ctx, scope, column) for column in columns}
    is_plain = len(scope.expression.args["joins"]) == 1 and not any(
        isinstance(s, Scope) for s in scope.sources.values()
    )
    if not is_plain or "" in aliases or condition.find(exp.Select):
        return False
    if {c.name for candidate in met for c in candidate.find_all(exp.Column)} & {c.name for c in columns}:
        return False
    if alias in aliases:
        return len(aliases) > 1 and isinstance(condition, exp.GT | exp.GTE | exp.LT | exp.LTE | exp.NEQ | exp.Between)
    return bool(aliases)


def _is_shuffled(ctx: QueryContext, key: Key) -> bool:
    flows = (flow for flow in ctx.plan.flows if flow.kind == "shuffle" and flow.work == "join")
    names = {column.column for column in key.columns}
    return any(flow.tables == (key.table.full_name,) and names <= set(re.findall(r"\w+", flow.keys)) for flow in flows)


def _single_source_keys(ctx: QueryContext, scope: Scope) -> Iterator[Key]:
    select = scope.expression
    if not _keeps_rows(select) or not any(flow.kind == "shuffle" for flow in ctx.plan.flows):
        return
    where = list(sql.conditions(select.args.get("where")))
    for window in () if ctx.plan.first_rows else select.find_all(exp.Window):
        by = window.args.get("partition_by") if window.parent_select is select else None
        if by and (key := _key(ctx, scope, by, where)):
            yield replace(key, work="sorts")
    if scope.is_root and (spread := select.args.get("distribute") or select.args.get("cluster")):
        by = [
            expression.this if isinstance(expression, exp.Ordered) else expression for expression in spread.expressions
        ]
        if key := _key(ctx, scope, [_selected(select, expression) or expression for expression in by], where):
            yield replace(key, work="gets")


def _group_keys(ctx: QueryContext, scope: Scope) -> Iterator[Key]:
    """Yield group keys only if all values reach the reducer. Mappers pre-aggregate sums and counts."""
    select = scope.expression
    group = select.args.get("group")
    if not group or not group.expressions or select.args.get("joins") or select.args.get("laterals"):
        return
    lists = any(expression.find(exp.ArrayAgg) for expression in select.expressions)
    whole = lists or ctx.plan.whole_groups or (ctx.plan.whole_distincts and rules.distincts_of(select))
    key = _key(ctx, scope, group.expressions, list(sql.conditions(select.args.get("where")))) if whole else None
    by = (set(re.findall(r"\w+", flow.keys)) for flow in ctx.plan.flows if flow.kind == "shuffle")
    if key and {column.column for column in key.columns} in by:
        yield replace(key, work="groups")


def _is_narrowed(ctx: QueryContext, key: Key) -> bool:
    """Return whether Hive filters the table by a column that the count does not, as for an outer SELECT's condition."""
    others = key.table.columns.keys() - set(re.findall(r"\w+", " ".join(key.conditions).lower()))
    filters = [scan.filter for scan in ctx.plan.scans if scan.table == key.table.full_name]
    # Hive adds IS NOT NULL for join keys. The scans of a table that is read twice cannot be distinguished.
    filters = filters if key.with_nulls else [re.sub(r"\b\w+\)? is not null", "", term) for term in filters]
    return all(others.intersection(re.findall(r"\w+", term)) for term in filters)


def _keeps_rows(select: exp.Expr) -> bool:
    changes = any(select.args.get(clause) for clause in ("joins", "laterals", "group", "distinct", "limit", "qualify"))
    return isinstance(select, exp.Select) and not changes and not select.find(exp.TableSample)


def _selected(select: exp.Expr, column: exp.Expr) -> exp.Expr | None:
    """Return the expression that a SELECT outputs under this column's name."""
    if not isinstance(column, exp.Column):
        return None
    named = next(
        (expression.unalias() for expression in select.expressions if expression.alias_or_name == column.name), None
    )
    return named or (exp.column(column.name) if select.is_star else None)


def _key(ctx: QueryContext, scope: Scope, nodes: Sequence[exp.Expr], conditions: Sequence[exp.Expr]) -> Key | None:
    alias, *others = {_alias(ctx, scope, node) for node in nodes}
    if others or not alias:
        return None
    conditions = [condition for condition in conditions if not _picks_partitions(ctx, scope, condition)]
    if isinstance(inner := scope.sources.get(alias), Scope):
        select = inner.expression
        if conditions or inner.outer_columns or not _keeps_rows(select):
            return None
        below = [_selected(select, node) or exp.Null() for node in nodes]
        return _key(ctx, inner, below, list(sql.conditions(select.args.get("where"))))
    columns = [origin for node in nodes if (origin := sql.origin(ctx.query, scope, node, ctx.tables))]
    texts = [text for condition in conditions if (text := _plain(ctx, scope, alias, condition))]
    is_whole = len(columns) == len(nodes) and len(texts) == len(conditions) and columns[0].table.has_files
    return Key(tuple(columns), tuple(texts)) if is_whole else None


def _picks_partitions(ctx: QueryContext, scope: Scope, condition: exp.Expr) -> bool:
    """Return whether the plan's partitions already reflect the condition. That fails if a table is used twice."""
    origins = [sql.origin(ctx.query, scope, node, ctx.tables) for node in condition.find_all(exp.Column)]
    names = [node.name for node in ctx.query.tree.find_all(exp.Table)]
    alone = all(
        origin and origin.is_key and (len(origin.table.parts) == 1 or names.count(origin.table.name) == 1)
        for origin in origins
    )
    return (
        alone and len({origin.alias for origin in origins if origin}) <= 1 and not condition.find(exp.Select, exp.Rand)
    )


def _plain(ctx: QueryContext, scope: Scope, alias: str, condition: exp.Expr) -> str | None:
    """Return the condition's text if it only compares this table's columns and literals. It will be executed."""
    origins = (sql.origin(ctx.query, scope, node, ctx.tables) for node in condition.find_all(exp.Column))
    if not all(isinstance(node, _PLAIN) for node in condition.walk()) or not all(
        o and o.alias == alias for o in origins
    ):
        return None
    text = ctx.query.text[slice(*place)] if (place := sql.span(ctx.query, condition)) else ""
    return text if sql.calls(text) <= {"in", "and", "or", "not", "("} else None


def skewed(key: Key, most: int, rows: int, values: int) -> Problem | None:
    """Evaluate the counts of a key: `most` of the `rows` have one of the `values`."""
    if rows < rules.MANY_ROWS or most < rows * SKEWED_SHARE or values < FEWEST_VALUES:
        return None
    names, remedy = key.names, _REMEDIES[key.work]
    if key.as_double:
        names += " as a double"
        remedy = (
            "Non-numeric strings all become NULL. If there are any, cast the number to a string instead; '07' "
            f"then no longer matches 7. {remedy}"
        )
    return Problem(
        rule="SKEWED_KEY" if key.work == "joins" else "SKEWED_SHUFFLE",
        table=key.table.full_name,
        what=f"{most / rows:.0%} of the rows have the same {names}, and one task {key.work} them all",
        remedy=remedy,
        suggests=_SUGGESTS.get(key.work, ()),
        cost_bytes=key.table.size_bytes * most // rows,
    )


def spread(key: Key, most: int, rows: int, values: int) -> str:
    """Report the counts of a key that is not skewed. Among 1,000 tasks, 5 % on one task is still slow."""
    if not rows:
        return Note("key_has_no_rows", table=key.table.full_name, key=key.names)
    return Note(
        "key_distribution",
        table=key.table.full_name,
        key=key.names + " as a double" * key.as_double,
        values=plural(values, "value"),
        most=most,
        rows=rows,
    )


def multiplied(key: Key, most: int, pairs: int) -> Problem | None:
    """Evaluate a join that produces `pairs` rows, `most` of them for one value.

    Hive's statistics have only the mean.
    """
    if not key.meets or most < max(rules.MULTIPLIED_ROWS, pairs * SKEWED_SHARE):
        return None
    return Problem(
        rule="JOIN_MULTIPLIES",
        table=rules.names_of([key.table, key.meets.table]),
        what=f"one value of a join's key is frequent on both sides: one task makes {most:,} of the {pairs:,} pairs",
        remedy=(
            "If the value is a placeholder such as '' or 0, keep it out of the join. Otherwise make one side "
            "unique first (GROUP BY or LEFT SEMI JOIN), or add a column to the key. That can change the result."
        ),
        cost_bytes=most * rules.ROW_BYTES,
    )


def repeated(key: Key, most: int, rows: int, values: int) -> Iterator[str]:
    """Yield a note rather than a finding, because a join may be meant to match several rows."""
    if most > 1:
        parts = len(key.table.parts)
        copies = parts > 1 and not any(column.is_key for column in key.columns)
        remedy = f"pick one of the {parts:,} partitions that it reads, or keep" if copies else "keep"
        yield Note(
            "join_key_not_unique",
            table=key.table.full_name,
            key=key.names,
            repeats=rows - values,
            rows=rows,
            most=most,
            remedy=remedy,
        )
