"""Finds statements that run without an error but may return other rows than intended."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import islice, takewhile

from sqlglot import exp
from sqlglot.optimizer.scope import Scope, find_all_in_scope

from bdops.components.hive.advisor import (
    decimals,
    frames,
    hazards,
    hidden_nulls,
    indexes,
    lineage,
    optimizer,
    pitfalls,
    plan_hazards,
    sql,
    writing,
)
from bdops.components.hive.advisor.context import INDEX_FILTER, Hazard, QueryContext
from bdops.components.hive.advisor.lineage import Select
from bdops.components.hive.advisor.sql import Origin
from bdops.components.hive.advisor.tables.definition import rows_lost_in_blocks
from bdops.components.hive.advisor.tables.facts import NULL_PARTITION, values_of
from bdops.components.hive.advisor.tables.files import NO_HEADER
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.advisor.tables.statements import null_keys
from bdops.core.units import format_list

_RANGES = (exp.LT, exp.LTE, exp.GT, exp.GTE, exp.Between)
_KEEP_NULL = (
    *(exp.EQ, exp.NEQ, exp.Like, *_RANGES, exp.Paren, exp.Add, exp.Sub, exp.Mul, exp.Div),
    *(exp.Cast, exp.Upper, exp.Lower, exp.Trim, exp.Substring, exp.Length, exp.Year, exp.TsOrDsToDate),
)
_INTEGERS = ("tinyint", "smallint", "int", "bigint")
_SIZED = re.compile(r"(decimal|varchar|char)\((\d+)(?:,(\d+))?\)")
_DAY = re.compile(r"(?:19|20)\d\d([-/]?)[01]\d\1[0-3]\d")


def notes(ctx: QueryContext) -> Iterator[Hazard | str]:
    selects = dict(lineage.selects(ctx.query, ctx.tables, in_views=True))
    for scope, select in selects.items():
        yield from _join_types(select)
        yield from hazards.filled_totals(select)
        yield from frames.notes(select)
        yield from islice(_added_columns(ctx, select), 1)
        if select.tree.root() is not ctx.query.tree.root():
            continue  # A view's author may have intended the patterns below.
        yield from _lost_outer_rows(select)
        yield from islice(_unmatched_as_equal(select), 1)
        yield from _unmatched_in_full_joins(select)
        yield from _kept_outer_rows(ctx, scope)
        yield from _ranges(select)
        yield from _null_partitions(ctx, scope)
        yield from islice(_nulls_as_texts(ctx, scope, select), 1)
        yield from _casts(select)
        yield from islice(_null_texts(scope, select), 1)
        yield from decimals.notes(scope, select)
        yield from _unread_dates(scope, select)
        if scope.is_root:
            yield from _columns(ctx, select)
    yield from _dropped_conditions(ctx, list(selects.values()))
    yield from hazards.lost_unmatched(ctx, list(selects.values()))
    yield from optimizer.wrong_rows(ctx)
    yield from islice(hidden_nulls.notes(ctx), 1 if ctx.uses_cbo else 0)
    yield from plan_hazards.notes(ctx)
    yield from _unions(ctx.query.tree)
    yield from pitfalls.notes(ctx.query)
    yield from pitfalls.quoted_columns(ctx.query, ctx.tables)
    yield from islice(_lost_by_indexes(ctx), 1 if ctx.uses_indexes else 0)
    if ctx.plan.without_tasks and not ctx.query.written:
        yield from (note for table in ctx.scanned for note in rows_lost_in_blocks(table))
    if ctx.target and ctx.target.skips_lines and ctx.target.format == "text":
        yield Note("target_skips_lines", table=ctx.target.full_name).followed_by(NO_HEADER)


def _join_types(select: Select) -> Iterator[str]:
    args = select.tree.args
    ons = (args.get("where"), *(join.args.get("on") for join in args.get("joins") or ()))
    for equal in (condition for on in ons for condition in sql.conditions(on) if isinstance(condition, exp.EQ)):
        sides = [expression for expression in map(select.origin, (equal.this, equal.expression)) if expression]
        text = next((side for side in sides if side.is_text), None)
        number = next((side for side in sides if side.is_integer or side.type.startswith("decimal")), None)
        if text and number and select.alias_of(equal.this) != select.alias_of(equal.expression):
            way = (
                "number to a string, after which '007' no longer matches 7"
                if number.is_integer
                else "string to a DECIMAL that is wide enough for all its digits"
            )
            names = [f"{side.type} {side.alias}.{side.column}" for side in (text, number)]
            yield Note("join_as_doubles", string=names[0], number=names[1], way=way)


def _lost_by_indexes(ctx: QueryContext) -> Iterator[Hazard]:
    for name in () if ctx.query.written else indexes.skipped_nulls(ctx.plan.conditions, ctx.tables.values()):
        what = Note("null_safe_negation_loses_rows", name=name)
        yield Hazard(what, INDEX_FILTER)
    for name in indexes.misplaced_columns(ctx.plan.conditions, ctx.tables.values()):
        what = Note("index_by_name_column_by_position", name=name)
        yield Hazard(what, INDEX_FILTER)


def _unmatched_as_equal(select: Select) -> Iterator[str]:
    """Check flags for changed rows. A SELECT that tests for NULL anywhere is assumed to handle unmatched rows."""
    optional = {} if select.tree.find(exp.Is) else select.optional
    tests = [node.this.unnest() for value in select.tree.expressions for node in find_all_in_scope(value, exp.If)]
    also_equal = [{test.left, test.right} for test in tests if isinstance(test, exp.EQ)]
    for test in (test for test in tests if isinstance(test, exp.NEQ) and {test.left, test.right} not in also_equal):
        aliases = set(map(select.alias_of, _needed(test)))
        if len(aliases) > 1 and (alias := min(aliases & optional.keys(), default=None)):
            yield Note("unmatched_counts_as_equal", test=test.sql("hive"), alias=alias)


def _lost_outer_rows(select: Select) -> Iterator[str]:
    optional = select.optional
    compared = (
        condition
        for condition in sql.conditions(select.tree.args.get("where"))
        if isinstance(condition, (exp.EQ, exp.NEQ, exp.In, exp.Like, *_RANGES))
    )
    needed = ((select.alias_of(c), c.name) for expression in compared for c in _needed(expression))
    if lost := next((term for term in needed if term[0] in optional), None):
        alias, name = lost
        side = optional[alias]
        if side == "FULL":
            yield Note("where_drops_full_join_rows", alias=alias, name=name)
        else:
            yield Note("where_makes_inner_join", alias=alias, name=name, side=side)


def _unmatched_in_full_joins(select: Select) -> Iterator[str]:
    """After a FULL JOIN, each of its keys is NULL in some rows, so the next FULL JOIN must use them all.

    The check is skipped if a WHERE or another kind of join may drop those rows.
    """
    groups: list[list[str]] = []
    joins = () if select.tree.args.get("where") else select.tree.args.get("joins") or ()
    for join in takewhile(lambda item: item.side == "FULL", joins):
        lacking: dict[str, str] = {}
        for keys in _plain_join_keys(select, join):
            group = next((group for group in groups if set(group) & set(keys)), None)
            if group is None:
                groups += [keys] if not any(key.startswith(".") for key in keys) else []
                continue
            if missed := [key for key in group if key not in keys]:
                lacking[missed[0]] = f"coalesce({', '.join(group)})"
            group += [key for key in keys if key not in group]
        if lacking:
            yield Note(
                "full_join_misses_key",
                alias=join.alias_or_name,
                columns=" or ".join(lacking),
                keys=" and ".join(lacking.values()),
            )


def _plain_join_keys(select: Select, join: exp.Join) -> Iterator[list[str]]:
    """Yield the columns of each equality in the ON that consists only of columns and coalesce."""
    for test in sql.conditions(join.args.get("on")):
        is_plain = all(isinstance(node, exp.EQ | exp.Coalesce | exp.Column | exp.Identifier) for node in test.walk())
        if isinstance(test, exp.EQ) and is_plain:
            yield [f"{select.alias_of(column)}.{column.name}" for column in test.find_all(exp.Column, bfs=False)]


def _needed(node: exp.Expr) -> Iterator[exp.Column]:
    """Yield the columns whose NULL makes the whole expression NULL."""
    if isinstance(node, exp.Column):
        yield node
    elif isinstance(node, exp.In | exp.Between):
        yield from _needed(node.this)
    elif isinstance(node, _KEEP_NULL):
        yield from (column for expression in node.iter_expressions() for column in _needed(expression))


def _dropped_conditions(ctx: QueryContext, selects: Sequence[Select]) -> Iterator[Hazard | str]:
    """Check for HIVE-29084, seen on 4.0.1. It needs the cost-based optimizer, which skips any LATERAL VIEW OUTER."""
    views = [view for select in selects for view in select.tree.args.get("laterals") or ()]
    is_off = not ctx.uses_cbo or ctx.query.statement.settings.get(optimizer.CBO, "").lower() == "false"
    if not views or is_off or any(v.args.get("outer") for v in views) or any(t.before_4 for t in ctx.tables.values()):
        return
    for select in selects:
        for condition in _filters(select):
            if len(select.sides(condition)) > 1:
                names = dict.fromkeys(column.name for column in condition.find_all(exp.Column))
                yield optimizer.avoided(ctx, Note("lateral_view_drops_condition", columns=format_list(names, 3)))


def _filters(select: Select) -> Iterator[exp.Expr]:
    """Yield the conditions of the WHERE, the HAVING and the inner joins."""
    args = select.tree.args
    ons = (join.args.get("on") for join in args.get("joins") or () if not sql.kept_side(join))
    for clause in (*(args[key].this for key in ("where", "having") if args.get(key)), *ons):
        yield from sql.conditions(clause)


def _kept_outer_rows(ctx: QueryContext, scope: Scope) -> Iterator[str]:
    """Check single joins only: with several, such a condition often selects the table to search."""
    joins = scope.expression.args.get("joins") or []
    if len(joins) != 1 or not (kind := sql.kept_side(joins[0])):
        return
    if ctx.plan.anti_joins and any(side is joins[0] for side, _ in hazards.unmatched(scope.expression)):
        return  # Hive does drop them in this case, and `lost_unmatched` reports that.
    for condition in sql.conditions(joins[0].args.get("on")):
        by_value = isinstance(condition, exp.EQ) and isinstance(condition.expression, exp.Literal)
        own = sql.origin(ctx.query, scope, condition.this, ctx.tables) if by_value else None
        if own and not own.is_key and kind in ("FULL", "RIGHT" if own.alias == joins[0].alias_or_name else "LEFT"):
            yield Note(
                "on_keeps_outer_rows",
                alias=own.alias,
                column=own.column,
                kind=kind,
                place="a subquery of that table" if kind == "FULL" else "the WHERE",
            )


def _ranges(select: Select) -> Iterator[str]:
    for condition in sql.conditions(select.tree.args.get("where")):
        key = select.origin(condition.this) if isinstance(condition, _RANGES) else None
        if not key or not key.is_key or not key.is_text:
            continue
        values = _values(key)
        for bound in (value.name for value in condition.iter_expressions() if value.is_string):
            asked, stored = _DAY.match(bound), _DAY.match(max(values, default=""))
            if asked and stored and asked[1] != stored[1]:
                yield Note("partition_date_format", key=key.column, example=stored.string, bound=bound)
            elif odd := _misplaced(values, bound):
                yield Note("partition_number_as_string", key=key.column, value=odd, bound=bound)


def _null_partitions(ctx: QueryContext, scope: Scope) -> Iterator[str]:
    """Check IS NULL on a string partition key, as seen on Hive 4.0.1."""
    for condition in sql.conditions(scope.expression.args.get("where")):
        asks_for_null = isinstance(condition, exp.Is) and isinstance(condition.expression, exp.Null)
        key = sql.origin(ctx.query, scope, condition.this, ctx.tables) if asks_for_null else None
        if not key or not key.is_key or not key.is_text:
            continue
        if key.column in null_keys(key.table):
            yield Note("is_null_misses_default_partition", key=key.column)


def _nulls_as_texts(ctx: QueryContext, scope: Scope, select: Select) -> Iterator[str]:
    """In Hive 4.0.1, a NULL string partition key has its directory's name, which sorts after all digits.

    A table that is read twice is skipped, because it is unknown which scan has that partition.
    """
    conditions = list(sql.conditions(select.tree.args.get("where")))
    not_in = (condition.this.unnest() for condition in conditions if isinstance(condition, exp.Not))
    uses = (
        *(
            condition
            for condition in conditions
            if isinstance(condition, exp.GT | exp.GTE | exp.NEQ) and condition.expression.is_string
        ),
        *(term for term in not_in if isinstance(term, exp.In | exp.EQ)),
        *scope.find_all(exp.Max),
    )
    for key in filter(None, (select.origin(use.this) for use in uses)):
        nulls = f"{key.column}={NULL_PARTITION}"
        is_read = any(nulls in part.name.split("/") for part in key.table.parts)
        if not key.is_text or not is_read or NULL_PARTITION in ctx.query.text:
            continue
        named = (node.name for tree in lineage.trees(ctx.query, ctx.tables) for node in tree.find_all(exp.Table))
        if list(named).count(key.table.name) == 1:
            yield Note("default_partition_as_string", table=key.table.full_name, key=key.column)


def _added_columns(ctx: QueryContext, select: Select) -> Iterator[str]:
    """Check for columns that old partitions lack. Hive reads ORC by the table's columns, and Avro has its own schema.

    A renamed column is not missing. A table that is read twice is skipped, because it is unknown which scan has the old
    partition.
    """
    used = [select.origin(node) for node in find_all_in_scope(select.tree, exp.Column)]
    for own in filter(None, (*used, *(item.origin for _, item in select.result()))):
        table = own.table
        is_read_once = sum(scan.table == table.full_name for scan in ctx.plan.scans) == 1
        if own.is_key or table.format in ("orc", "avro") or not is_read_once:
            continue
        for name in (part.name for part in table.parts if part.name in table.other_columns):
            older = table.other_columns[name]
            if own.column not in older and list(table.columns).index(own.column) >= len(older):
                yield Note("column_missing_in_partition", column=own.column, name=name, table=table.full_name)


def _null_texts(scope: Scope, select: Select) -> Iterator[str]:
    for array in (node for node in scope.find_all(exp.Array) if isinstance(node.parent, exp.ConcatWs)):
        needed = (column for expression in array.expressions for column in _needed(expression))
        if column := next((term for term in needed if not select.not_null(term)), None):
            yield Note("concat_ws_array_null", column=column.name)


def _casts(select: Select) -> Iterator[str]:
    for condition in sql.conditions(select.tree.args.get("where")):
        is_fit = isinstance(condition, exp.NEQ | exp.LTE | exp.Between)
        if not is_fit or not (own := select.origin(condition.this)) or own.is_key:
            continue
        value = condition.args.get("high") or condition.expression
        if isinstance(condition, exp.NEQ):
            if own.is_text and value.is_number:
                yield Note("string_compared_with_number", column=own.column, condition=condition.sql())
        elif own.type == "timestamp" and value.is_string and _DAY.fullmatch(value.name):
            yield Note("range_ends_at_midnight", column=own.column, day=value.name)


def _unread_dates(scope: Scope, select: Select) -> Iterator[str]:
    """sqlglot wraps one of these nodes around each string that a function treats as a date."""
    for node in scope.find_all(exp.TsOrDsToDate, exp.TsOrDsAdd, exp.TimeStrToTime, exp.AddMonths):
        if node.find_ancestor(exp.Coalesce, exp.Case, exp.If, exp.Order, exp.Having):
            continue  # The query may handle the other format, or the name may be an alias.
        key = select.origin(node.this)
        literal = node.this.name if node.this.is_string else ""
        value = max(_values(key), default="") if key and key.is_key and key.is_text else literal
        if (day := _DAY.match(value)) and day[1] != "-":
            text = f"substr(..., 1, {day.end()})" if value[day.end() :] else "..."
            yield Note("date_function_format", value=value, text=text, separator=day[1])
            return


def _misplaced(values: set[str], bound: str) -> str | None:
    """Find a value that string comparison misplaces. If all values have one length, a shorter bound is a prefix."""
    numbers = all(re.fullmatch(r"[0-9]{1,19}", expression) for expression in (bound, *values))
    if not numbers or len(set(map(len, values))) == 1:
        return None
    return min((value for value in values if (value < bound) != (int(value) < int(bound))), default=None)


def _unions(tree: exp.Query) -> Iterator[str]:
    for union in tree.find_all(exp.Union):
        first, then = ([lineage.name_of(select) for select in side.selects] for side in (union.left, union.right))
        if moved := [
            (a, b) for a, b in zip(first, then, strict=False) if a and b and a != b and a in then and b in first
        ]:
            yield Note("union_by_position", second=moved[0][1], first=moved[0][0])


def _values(key: Origin) -> set[str]:
    place = list(key.table.keys).index(key.column)
    return {values_of(name)[place] for name in key.table.partitions} - {NULL_PARTITION}


def _columns(ctx: QueryContext, select: Select) -> Iterator[str]:
    """Compare the selected columns of an INSERT with those of its target."""
    if not (target := ctx.target):
        return
    wanted, order = writing.columns_to_fill(ctx.query, target)
    given = [(name, item.origin.type if item.origin else "") for name, item in select.result()]
    if len(given) != len(wanted):
        return
    pairs, names = list(zip(given, wanted, strict=True)), {name for name, _ in given}
    if moved := [f"{name} into {to}" for (name, _), to in pairs if name != to and name in wanted and to in names]:
        yield Note("insert_by_position", moves=format_list(moved, 3), order=order)
    elif lost := [
        f"{to} is {wanted[to]} and gets {kind} ({how})" for (_, kind), to in pairs if (how := _loss(kind, wanted[to]))
    ]:
        way = " End that ALTER with CASCADE, or existing partitions keep the old type." if target.keys else ""
        way = (
            " Do that in a new table, because an ALTER can break a table with this SerDe."
            if target.may_lose_types
            else way
        )
        yield Note("insert_narrows_type", table=target.full_name, losses=format_list(lost, 3), caution=way)


def _loss(given: str, wanted: str) -> str | None:
    if given in _INTEGERS and wanted in _INTEGERS[: _INTEGERS.index(given)]:
        return "large values become other numbers"
    have, room = _SIZED.fullmatch(given), _SIZED.fullmatch(wanted)
    if not have or not room or have[1] != room[1]:
        return None
    if int(have[2]) - int(have[3] or 0) > int(room[2]) - int(room[3] or 0):
        return "large values become NULL" if have[1] == "decimal" else "long values are cut"
    return None
