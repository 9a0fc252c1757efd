"""Notes on a statement that runs without an error, and may give other rows than were meant. Pure."""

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
from bdops.components.hive.advisor.explained import INDEX_FILTER, Explained, Hazard
from bdops.components.hive.advisor.lineage import Select
from bdops.components.hive.advisor.sql import Origin
from bdops.components.hive.tables.definition import rows_lost_in_blocks
from bdops.components.hive.tables.facts import NULL_PARTITION, values_of
from bdops.components.hive.tables.files import NO_HEADER
from bdops.components.hive.tables.statements import null_keys
from bdops.core.units import format_list

_RANGES = (exp.LT, exp.LTE, exp.GT, exp.GTE, exp.Between)
_KEEP_NULL = (
    *(exp.EQ, exp.NEQ, exp.Like, *_RANGES, exp.Paren, exp.Add, exp.Sub, exp.Mul, exp.Div),
    *(exp.Cast, exp.Upper, exp.Lower, exp.Trim, exp.Substring, exp.Length, exp.Year, exp.TsOrDsToDate),
)
_INTEGERS = ("tinyint", "smallint", "int", "bigint")
_SIZED = re.compile(r"(decimal|varchar|char)\((\d+)(?:,(\d+))?\)")
_DAY = re.compile(r"(?:19|20)\d\d([-/]?)[01]\d\1[0-3]\d")


def notes(seen: Explained) -> Iterator[Hazard | str]:
    selects = dict(lineage.selects(seen.query, seen.tables, in_views=True))
    for scope, select in selects.items():
        yield from _join_types(select)
        yield from hazards.filled_totals(select)
        yield from frames.notes(select)
        yield from islice(_added_columns(seen, select), 1)
        if select.tree.root() is not seen.query.tree.root():
            continue  # A view's author may have meant the rest.
        yield from _lost_outer_rows(select)
        yield from islice(_unmatched_as_equal(select), 1)
        yield from _unmatched_in_full_joins(select)
        yield from _kept_outer_rows(seen, scope)
        yield from _ranges(select)
        yield from _null_partitions(seen, scope)
        yield from islice(_nulls_as_texts(seen, scope, select), 1)
        yield from _casts(select)
        yield from islice(_null_texts(scope, select), 1)
        yield from decimals.notes(scope, select)
        yield from _unread_dates(scope, select)
        if scope.is_root:
            yield from _columns(seen, select)
    yield from _dropped_conditions(seen, list(selects.values()))
    yield from hazards.lost_unmatched(seen, list(selects.values()))
    yield from optimizer.wrong_rows(seen)
    yield from islice(hidden_nulls.notes(seen), 1 if seen.uses_cbo else 0)
    yield from plan_hazards.notes(seen)
    yield from _unions(seen.query.tree)
    yield from pitfalls.notes(seen.query)
    yield from pitfalls.quoted_columns(seen.query, seen.tables)
    yield from islice(_lost_by_indexes(seen), 1 if seen.uses_indexes else 0)
    if seen.plan.without_tasks and not seen.query.written:
        yield from (note for table in seen.scanned for note in rows_lost_in_blocks(table))
    if seen.target and seen.target.skips_lines and seen.target.format == "text":
        yield f"{seen.target.full_name} skips header or footer lines. {NO_HEADER}"


def _join_types(select: Select) -> Iterator[str]:
    args = select.tree.args
    ons = (args.get("where"), *(join.args.get("on") for join in args.get("joins") or ()))
    for equal in (condition for on in ons for condition in sql.conditions(on) if isinstance(condition, exp.EQ)):
        sides = [one for one in map(select.origin, (equal.this, equal.expression)) if one]
        text = next((side for side in sides if side.is_text), None)
        number = next((side for side in sides if side.is_integer or side.type.startswith("decimal")), None)
        if text and number and select.alias_of(equal.this) != select.alias_of(equal.expression):
            way = (
                "number to a text, after which '007' no longer meets 7"
                if number.is_integer
                else "text to a DECIMAL that has room for all its digits and places"
            )
            yield (
                f"a join compares the {text.type} {text.alias}.{text.column} with the {number.type} "
                f"{number.alias}.{number.column}, and Hive makes doubles of both. Texts that are no numbers become "
                "NULL and may go to one task, and ids of over 15 digits meet the wrong rows. Are there such? "
                f"Then cast the {way}"
            )


def _lost_by_indexes(seen: Explained) -> Iterator[Hazard]:
    for name in () if seen.query.written else indexes.skipped_nulls(seen.plan.conditions, seen.tables.values()):
        what = f"its NOT of `<=>` loses rows where {name} is always NULL in a file of ORC, or in 10,000 rows of one"
        yield Hazard(what, INDEX_FILTER)
    for name in indexes.misplaced_columns(seen.plan.conditions, seen.tables.values()):
        what = f"{name} is read by position, but its index by name. If the files have it elsewhere, rows are lost"
        yield Hazard(what, INDEX_FILTER)


def _unmatched_as_equal(select: Select) -> Iterator[str]:
    """A flag for changed rows. A SELECT that asks for a NULL anywhere has thought of those without a match."""
    optional = {} if select.tree.find(exp.Is) else select.optional
    tests = [one.this.unnest() for value in select.tree.expressions for one in find_all_in_scope(value, exp.If)]
    also_equal = [{test.left, test.right} for test in tests if isinstance(test, exp.EQ)]
    for test in (test for test in tests if isinstance(test, exp.NEQ) and {test.left, test.right} not in also_equal):
        aliases = set(map(select.alias_of, _needed(test)))
        if len(aliases) > 1 and (alias := min(aliases & optional.keys(), default=None)):
            yield (
                f"`{test.sql('hive')}` is not true for a row that has no match in {alias}, so that row counts as "
                "equal. `NOT (a <=> b)` is true for it"
            )


def _lost_outer_rows(select: Select) -> Iterator[str]:
    optional = select.optional
    compared = (
        condition
        for condition in sql.conditions(select.tree.args.get("where"))
        if isinstance(condition, (exp.EQ, exp.NEQ, exp.In, exp.Like, *_RANGES))
    )
    needed = ((select.alias_of(c), c.name) for one in compared for c in _needed(one))
    if lost := next((one for one in needed if one[0] in optional), None):
        alias, name = lost
        side = optional[alias]
        drops = f"the WHERE on {alias}.{name} drops the rows that the {side} JOIN does not match"
        if side == "FULL":
            yield f"{drops} in {alias}. To keep them, filter {alias} in a subquery"
        else:
            yield f"{drops}, so it is an inner join. To keep them, put that condition into the ON"


def _unmatched_in_full_joins(select: Select) -> Iterator[str]:
    """After a FULL JOIN each of its keys is NULL in some rows, so the next FULL JOIN needs them all.

    A WHERE or another kind of join may drop those rows: then nothing is said.
    """
    groups: list[list[str]] = []
    joins = () if select.tree.args.get("where") else select.tree.args.get("joins") or ()
    for join in takewhile(lambda one: one.side == "FULL", joins):
        lacking: dict[str, str] = {}
        for equal in (condition for condition in sql.conditions(join.args.get("on")) if isinstance(condition, exp.EQ)):
            if not all(isinstance(one, exp.EQ | exp.Coalesce | exp.Column | exp.Identifier) for one in equal.walk()):
                continue
            keys = [f"{select.alias_of(one)}.{one.name}" for one in equal.find_all(exp.Column, bfs=False)]
            group = next((group for group in groups if set(group) & set(keys)), None)
            if group is None:
                groups += [keys] if not any(key.startswith(".") for key in keys) else []
                continue
            if missed := [key for key in group if key not in keys]:
                lacking[missed[0]] = f"coalesce({', '.join(group)})"
            group += [key for key in keys if key not in group]
        if lacking:
            yield (
                f"the FULL JOIN of {join.alias_or_name} misses a key that only {' or '.join(lacking)} has, and that "
                f"key then comes in two rows. Join by {' and '.join(lacking.values())}"
            )


def _needed(node: exp.Expr) -> Iterator[exp.Column]:
    """The columns of which one NULL makes all of it NULL."""
    if isinstance(node, exp.Column):
        yield node
    elif isinstance(node, exp.In | exp.Between):
        yield from _needed(node.this)
    elif isinstance(node, _KEEP_NULL):
        yield from (column for expression in node.iter_expressions() for column in _needed(expression))


def _dropped_conditions(seen: Explained, selects: Sequence[Select]) -> Iterator[Hazard | str]:
    """HIVE-29084, seen on 4.0.1. It needs the cost-based optimizer, which gives up at any LATERAL VIEW OUTER."""
    views = [view for select in selects for view in select.tree.args.get("laterals") or ()]
    is_off = not seen.uses_cbo or seen.query.statement.settings.get(optimizer.CBO, "").lower() == "false"
    if not views or is_off or any(v.args.get("outer") for v in views) or any(t.before_4 for t in seen.tables.values()):
        return
    for select in selects:
        args = select.tree.args
        ons = (join.args.get("on") for join in args.get("joins") or () if not sql.kept_side(join))
        clauses = (*(one.this for key in ("where", "having") if (one := args.get(key))), *ons)
        for condition in (
            condition for clause in clauses for condition in sql.conditions(clause) if len(select.sides(condition)) > 1
        ):
            names = dict.fromkeys(one.name for one in condition.find_all(exp.Column))
            yield optimizer.avoided(
                seen,
                f"the condition on {format_list(names, 3)} uses values from before and after a LATERAL "
                f"VIEW. Hive 4.0 can "
                "drop such a condition without an error (HIVE-29084)",
            )


def _kept_outer_rows(seen: Explained, scope: Scope) -> Iterator[str]:
    """With several joins, such a condition often picks the table to look in. Partition keys have their own note."""
    joins = scope.expression.args.get("joins") or []
    if len(joins) != 1 or not (kind := sql.kept_side(joins[0])):
        return
    if seen.plan.anti_joins and any(side is joins[0] for side, _ in hazards.unmatched(scope.expression)):
        return  # Hive does drop them there, and `lost_unmatched` says so.
    for condition in sql.conditions(joins[0].args.get("on")):
        by_value = isinstance(condition, exp.EQ) and isinstance(condition.expression, exp.Literal)
        own = sql.origin(seen.query, scope, condition.this, seen.tables) if by_value else None
        if own and not own.is_key and kind in ("FULL", "RIGHT" if own.alias == joins[0].alias_or_name else "LEFT"):
            yield (
                f"the condition on {own.alias}.{own.column} in the ON drops no row of {own.alias}: a {kind} JOIN keeps "
                f"them all. To drop them, put it into {'a subquery of that table' if kind == 'FULL' else 'the WHERE'}"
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
                yield (
                    f"{key.column} has values such as {stored.string}, and is compared with '{bound}' as a text. That "
                    "picks the wrong partitions: write the date as they have it"
                )
            elif odd := _misplaced(values, bound):
                yield (
                    f"{key.column} is compared as a text, so '{odd}' falls on the wrong side of '{bound}'. "
                    "Cast it to a number"
                )


def _null_partitions(seen: Explained, scope: Scope) -> Iterator[str]:
    """Seen on Hive 4.0.1, with a key that is a text."""
    for condition in sql.conditions(scope.expression.args.get("where")):
        asks_for_null = isinstance(condition, exp.Is) and isinstance(condition.expression, exp.Null)
        key = sql.origin(seen.query, scope, condition.this, seen.tables) if asks_for_null else None
        if not key or not key.is_key or not key.is_text:
            continue
        if key.column in null_keys(key.table):
            yield (
                f"`{key.column} IS NULL` can miss the rows that were written with a NULL key (HIVE-29637). "
                f"They have {key.column} = '{NULL_PARTITION}'"
            )


def _nulls_as_texts(seen: Explained, scope: Scope, select: Select) -> Iterator[str]:
    """Seen on Hive 4.0.1. A key that is a text has the name of its folder, which sorts after all digits.

    Of a table that is read twice, it is not known which reading has that partition.
    """
    conditions = list(sql.conditions(select.tree.args.get("where")))
    not_in = (condition.this.unnest() for condition in conditions if isinstance(condition, exp.Not))
    uses = (
        *(
            condition
            for condition in conditions
            if isinstance(condition, exp.GT | exp.GTE | exp.NEQ) and condition.expression.is_string
        ),
        *(one for one in not_in if isinstance(one, exp.In | exp.EQ)),
        *scope.find_all(exp.Max),
    )
    for key in filter(None, (select.origin(one.this) for one in uses)):
        nulls = f"{key.column}={NULL_PARTITION}"
        is_read = any(nulls in part.name.split("/") for part in key.table.parts)
        if not key.is_text or not is_read or NULL_PARTITION in seen.query.text:
            continue
        named = (one.name for tree in lineage.trees(seen.query, seen.tables) for one in tree.find_all(exp.Table))
        if list(named).count(key.table.name) == 1:
            yield (
                f"it reads the partition of {key.table.full_name} for a NULL {key.column}. Hive takes that for the "
                f"text '{NULL_PARTITION}', so `<>` keeps it, and it sorts after all dates. To leave it out, add "
                f"`{key.column} <> '{NULL_PARTITION}'`"
            )


def _added_columns(seen: Explained, select: Select) -> Iterator[str]:
    """Hive 2 to 4 read ORC by the table's columns, and Avro has a schema of its own. A renamed column is not lacking.

    Of a table that is read twice, it is not known which reading has the old partition.
    """
    used = [select.origin(one) for one in find_all_in_scope(select.tree, exp.Column)]
    for own in filter(None, (*used, *(one.origin for _, one in select.result()))):
        table = own.table
        is_read_once = sum(scan.table == table.full_name for scan in seen.plan.scans) == 1
        if own.is_key or table.format in ("orc", "avro") or not is_read_once:
            continue
        for name in (part.name for part in table.parts if part.name in table.other_columns):
            older = table.other_columns[name]
            if own.column not in older and list(table.columns).index(own.column) >= len(older):
                yield f"it uses {own.column}, which the partition {name} of {table.full_name} lacks: it can be NULL"


def _null_texts(scope: Scope, select: Select) -> Iterator[str]:
    for array in (one for one in scope.find_all(exp.Array) if isinstance(one.parent, exp.ConcatWs)):
        needed = (column for expression in array.expressions for column in _needed(expression))
        if column := next((one for one in needed if not select.not_null(one)), None):
            yield (
                f"can {column.name} be NULL? In an array, concat_ws writes that as the text 'null'. Without array() it "
                "leaves the value out, and its separator too. To keep the place empty, write coalesce(value, '')"
            )


def _casts(select: Select) -> Iterator[str]:
    for condition in sql.conditions(select.tree.args.get("where")):
        is_fit = isinstance(condition, exp.NEQ | exp.LTE | exp.Between)
        if not is_fit or not (own := select.origin(condition.this)) or own.is_key:
            continue
        value = condition.args.get("high") or condition.expression
        if isinstance(condition, exp.NEQ):
            if own.is_text and value.is_number:
                yield (
                    f"{own.column} is a text, so `{condition.sql()}` also drops non-numeric values. Quote the number, "
                    "unless it has several spellings, as 7 and 7.0"
                )
        elif own.type == "timestamp" and value.is_string and _DAY.fullmatch(value.name):
            yield f"the range of {own.column} ends at 00:00 on {value.name}. For all of that day, write < the next day"


def _unread_dates(scope: Scope, select: Select) -> Iterator[str]:
    """sqlglot puts one of these around each text that a function takes as a date."""
    for one in scope.find_all(exp.TsOrDsToDate, exp.TsOrDsAdd, exp.TimeStrToTime, exp.AddMonths):
        if one.find_ancestor(exp.Coalesce, exp.Case, exp.If, exp.Order, exp.Having):
            continue  # The other form may be handled, or the name be an alias.
        key = select.origin(one.this)
        literal = one.this.name if one.this.is_string else ""
        value = max(_values(key), default="") if key and key.is_key and key.is_text else literal
        if (day := _DAY.match(value)) and day[1] != "-":
            text = f"substr(..., 1, {day.end()})" if value[day.end() :] else "..."
            yield (
                f"a function for dates gives NULL for '{value}': it needs yyyy-MM-dd. Convert that by "
                f"from_unixtime(unix_timestamp({text}, 'yyyy{day[1]}MM{day[1]}dd'))"
            )
            return


def _misplaced(values: set[str], bound: str) -> str | None:
    """Among values of one length, a shorter bound is meant as their beginning."""
    numbers = all(re.fullmatch(r"[0-9]{1,19}", one) for one in (bound, *values))
    if not numbers or len(set(map(len, values))) == 1:
        return None
    return min((one for one in values if (one < bound) != (int(one) < int(bound))), default=None)


def _unions(tree: exp.Query) -> Iterator[str]:
    for union in tree.find_all(exp.Union):
        first, then = ([lineage.name_of(select) for select in side.selects] for side in (union.left, union.right))
        if moved := [
            (a, b) for a, b in zip(first, then, strict=False) if a and b and a != b and a in then and b in first
        ]:
            yield f"a UNION goes by position, not by name: it puts {moved[0][1]} below {moved[0][0]}"


def _values(key: Origin) -> set[str]:
    place = list(key.table.keys).index(key.column)
    return {values_of(name)[place] for name in key.table.partitions} - {NULL_PARTITION}


def _columns(seen: Explained, select: Select) -> Iterator[str]:
    """Of an INSERT."""
    if not (target := seen.target):
        return
    wanted, order = writing.columns_to_fill(seen.query, target)
    given = [(name, one.origin.type if one.origin else "") for name, one in select.result()]
    if len(given) != len(wanted):
        return
    pairs, names = list(zip(given, wanted, strict=True)), {name for name, _ in given}
    if moved := [f"{name} into {to}" for (name, _), to in pairs if name != to and name in wanted and to in names]:
        yield (
            f"an INSERT goes by position, not by name: it writes {format_list(moved, 3)}. If that is not "
            f"meant, select in "
            f"the order of {order}"
        )
    elif lost := [
        f"{to} is {wanted[to]} and gets {kind} ({how})" for (_, kind), to in pairs if (how := _loss(kind, wanted[to]))
    ]:
        way = ". End that ALTER with CASCADE, or the partitions that exist keep the old type" if target.keys else ""
        way = ". Do that in a new table: an ALTER can break one with this SerDe" if target.may_lose_types else way
        yield (
            f"in {target.full_name}, {format_list(lost, 3)}. Hive gives no error: widen it, unless all values fit{way}"
        )


def _loss(given: str, wanted: str) -> str | None:
    if given in _INTEGERS and wanted in _INTEGERS[: _INTEGERS.index(given)]:
        return "large values become other numbers"
    have, room = _SIZED.fullmatch(given), _SIZED.fullmatch(wanted)
    if not have or not room or have[1] != room[1]:
        return None
    if int(have[2]) - int(have[3] or 0) > int(room[2]) - int(room[3] or 0):
        return "large values become NULL" if have[1] == "decimal" else "long values are cut"
    return None
