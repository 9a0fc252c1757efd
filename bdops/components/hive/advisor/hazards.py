"""Where Hive gives other rows for two forms that mean the same. Seen on Hive 3.1.3 or 4.0.1. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import permutations
from textwrap import shorten

from sqlglot import exp

from bdops.components.hive.advisor import hidden_nulls, indexes, lineage, optimizer, sql
from bdops.components.hive.advisor.explained import INDEX_FILTER, Explained, Flaw, Hazard
from bdops.components.hive.advisor.lineage import Select
from bdops.components.hive.advisor.optimizer import CBO
from bdops.components.hive.advisor.plan import Plan
from bdops.core.shell import command

ANTI_JOIN = "hive.auto.convert.anti.join"
_MICROSECONDS = re.compile(r":\d\d\.\d{3}0*[1-9]")


def guarded(seen: Explained, found: list[Flaw]) -> list[Flaw]:
    """The findings without their rewrites, where a rewrite of this query could change its rows."""
    if not any(one.edits for one in found) or not (why := ". ".join(of_query(seen))):
        return found
    return [held(one, why) if one.edits else one for one in found]


def held(found: Flaw, why: str) -> Flaw:
    """The finding without its new form. `why` ends with what to do first."""
    remedy = f"bdops does not rewrite this query, as its rows could change. {why}. Then: {found.problem.remedy}"
    return Flaw(replace(found.problem, remedy=remedy))


def needs_off(seen: Explained, key: str, turned_on: Plan) -> bool:
    """Whether a switch that is off may be what keeps the rows right. `turned_on` is the plan without that SET."""
    if key == INDEX_FILTER:
        return bool(seen.unsafe_for_indexes)
    has_lateral = any(tree.find(exp.Lateral) for tree in lineage.trees(seen.query, seen.tables))
    is_exposed = turned_on.anti_joins or has_lateral or "lateral" in _unparsed_words(seen)
    return (is_exposed and key in (CBO, "hive.optimize.ppd")) or (key == CBO and any(hidden_nulls.notes(seen)))


def _unparsed_words(seen: Explained) -> set[str]:
    """Of what no tree shows: the other INSERTs of its statement, and what sqlglot cannot parse."""
    query, parsed = seen.query, lineage.views(seen.query, seen.tables)
    texts = [table.view_text for name, table in seen.tables.items() if table.format == "view" and name not in parsed]
    texts += [query.statement.text] if query.stands_for else []
    return {word.lower() for text in texts for word in sql.WORD.findall(text)}


def of_query(seen: Explained) -> Iterator[str]:
    """Each with its way round. Hive carries a constant through subqueries, joins and views, so all of it counts."""
    trees, words = lineage.trees(seen.query, seen.tables), _unparsed_words(seen)
    if any(tree.find(*sql.TOTALS) for tree in trees) or words & {"rollup", "cube", "sets"}:
        yield (
            "With ROLLUP, CUBE or GROUPING SETS, Hive puts a column's only value into the totals, in place of NULL. "
            "If it groups by this column, first select that as `if(grouping(c) = 1, NULL, c)`"
        )
    by_text = any(any(unmatched(one)) for tree in trees for one in tree.find_all(exp.Select))
    is_off = seen.query.statement.settings.get(ANTI_JOIN, "").lower() == "false"
    is_off = is_off or any(table.before_4 for table in seen.tables.values())  # They refuse that SET.
    if seen.plan.anti_joins or (not is_off and (by_text or "exists" in words or {"not", "matched"} <= words)):
        yield (
            "It looks for rows without a match, and Hive 4.0 loses those where a key has only one value. "
            f"First run `SET {ANTI_JOIN}=false`"
        )
    if seen.uses_cbo and _may_cut_times(seen):
        yield f"In some forms of a query, Hive 3 cuts a time to milliseconds. First run {optimizer.turned_off(seen)}"
    for lost in optimizer.missing_rows(seen):  # A rewrite can show the indexes a condition that an OR has hidden.
        yield f"{lost.what}. First run `SET {lost.switch}=false`"
    for table in (table for table in seen.tables.values() if table.sharing):
        yield (
            f"Partitions of {table.full_name} share files, which Hive can read twice. "
            f"First see `{command('bdops hive tables', table.full_name, '--problems')}`"
        )
    if any(one.this for tree in trees for one in tree.find_all(exp.Rand)):
        yield "rand() with a seed gives a row another number when fewer are read. First take a hash of an id instead"
    if name := _defined_later(seen):
        yield f"{name} is a table, and also a part of its WITH. First give that part another name"


def depends_on_cbo(seen: Explained) -> bool:
    """Whether a warning for this query depends on `uses_cbo`."""
    if any(indexes.mistyped(seen.query, seen.tables)) or optimizer.risk_of_subqueries(seen):
        return True
    return _may_cut_times(seen) or any(hidden_nulls.notes(seen))


def _may_cut_times(seen: Explained) -> bool:
    literals = (one.name for tree in lineage.trees(seen.query, seen.tables) for one in tree.find_all(exp.Literal))
    return any(table.before_4 for table in seen.tables.values()) and any(map(_MICROSECONDS.search, literals))


def _defined_later(seen: Explained) -> str | None:
    """Unlike the standard, Hive lets a part of a WITH read one that comes after it."""
    parts = {one.alias: one for one in seen.query.tree.find_all(exp.CTE)}
    sources = (source for scope in sql.scopes(seen.query) for source in scope.sources.values())
    tables = (source for source in sources if isinstance(source, exp.Table) and not source.db and source.name in parts)
    return next((table.name for table in tables if table.find_ancestor(exp.CTE) is not parts[table.name]), None)


def filled_totals(select: Select) -> Iterator[str]:
    """A note for a column that the WHERE holds to one value, and that some totals should have as NULL."""
    tree = select.tree
    group = tree.args.get("group")
    if not group or any(expression.find(exp.Grouping) for expression in tree.expressions):
        return

    def columns(*nodes: exp.Expr) -> set[tuple[str, str]]:
        plain = (one for node in nodes for one in node.find_all(exp.Column) if not one.find_ancestor(exp.AggFunc))
        return {(select.alias_of(one), one.name) for one in plain}

    for column in sql.fixed_columns(tree.args.get("where")):
        if any(sql.is_null_in_totals(group, key, columns) for key in columns(column) & columns(*tree.expressions)):
            name = column.name
            yield (
                f"the WHERE leaves one value of {name}. Hive can put it into the rows of totals too, in place of NULL. "
                f"Select `if(grouping({name}) = 1, NULL, {name})`"
            )


def lost_unmatched(seen: Explained, selects: Sequence[Select]) -> Iterator[Hazard]:
    """Notes for an anti join with a condition on its left side alone, which Hive takes for a filter.

    A key that has one value on the right side becomes such a condition.
    """
    by_tree = {id(select.tree): select for select in selects}
    for outer in selects if seen.plan.anti_joins else ():
        for side, clause in unmatched(outer.tree):
            inner = by_tree.get(id(side), outer)
            for why in _one_sided(outer, inner, {side.alias_or_name} if inner is outer else set(inner.sources), clause):
                yield Hazard(f"it looks for rows without a match, and {why}. Hive 4.0 can then lose rows", ANTI_JOIN)


def _one_sided(outer: Select, inner: Select, right: set[str], clause: exp.Expr | None) -> Iterator[str]:
    def is_left(column: exp.Expr) -> bool:
        return inner.alias_of(column) not in right and bool(outer.alias_of(column))

    fixed = {column.name for column in sql.fixed_columns(clause) if not is_left(column)}
    for condition in sql.conditions(clause):
        columns = list(condition.find_all(exp.Column))
        if columns and all(map(is_left, columns)) and not all(map(outer.is_fixed, columns)):
            yield f"its condition `{shorten(condition.sql('hive'), 80)}` does not use the other table"
        for key, left in permutations((condition.left, condition.right)) if isinstance(condition, exp.EQ) else ():
            has_one_value = inner.alias_of(key) in right and (key.name in fixed or inner.is_fixed(key))
            if has_one_value and is_left(left) and not outer.is_fixed(left):
                yield f"the key {key.sql()} has only one value"


def lost_nulls(seen: Explained) -> Iterator[Hazard]:
    """Hive takes IS NULL after a LEFT JOIN for "no match", also on a column that may have NULLs of its own."""
    selects = lineage.by_tree(seen.query, seen.tables) if seen.plan.anti_joins else {}
    asked = (null for select in selects.values() for null in _nulls(select.tree))
    columns = [one for one in lineage.followed(asked, selects) if isinstance(one, exp.Column)]
    for select in selects.values():
        own = [column for column in columns if column.parent_select is select.tree]
        for join in (one for one in select.tree.args.get("joins") or () if sql.kept_side(one) == "LEFT"):
            alias, on = join.alias_or_name, join.args.get("on")
            tested = {one.name for one in own if select.alias_of(one) == alias}
            filled = {name for name, one in select.sources.get(alias, {}).items() if one.not_null}
            filled |= {one.name for one in _compared(on) if select.alias_of(one) in (alias, "")}
            filled |= {one.name for one in join.args.get("using") or ()}
            if tested and tested.isdisjoint(filled):
                column = f"{alias}.{min(tested)}"
                yield Hazard(f"Hive 4.0 drops the rows that have a match in which {column} is NULL", ANTI_JOIN)


def _compared(on: exp.Expr | None) -> Iterator[exp.Column]:
    """The columns that are not NULL in a match."""
    takes_null = (exp.Or, exp.Coalesce, exp.If, exp.Case, exp.NullSafeEQ, exp.Is, exp.ConcatWs)
    for condition in sql.conditions(on):
        test = condition.this.unnest() if isinstance(condition, exp.Not) else None
        nodes = (test.this if isinstance(test, exp.Is) else condition).walk(
            prune=lambda node: isinstance(node, takes_null)
        )
        yield from (node for node in nodes if isinstance(node, exp.Column))


def unmatched(select: exp.Expr) -> Iterator[tuple[exp.Expr, exp.Expr | None]]:
    """What Hive may make an anti join of: the SELECT of a NOT EXISTS with its WHERE, or a LEFT JOIN with its ON."""
    for one in (
        condition.this.unnest()
        for condition in sql.conditions(select.args.get("where"))
        if isinstance(condition, exp.Not)
    ):
        if isinstance(one, exp.Exists):
            yield one.this, one.this.args.get("where")
    tested = {null.table for null in _nulls(select)}
    for join in select.args.get("joins") or ():
        if join.kind == "ANTI" or (sql.kept_side(join) == "LEFT" and tested & {"", join.alias_or_name}):
            yield join, join.args.get("on")


def _nulls(select: exp.Expr) -> Iterator[exp.Column]:
    for condition in sql.conditions(select.args.get("where")):
        if isinstance(condition, exp.Is) and isinstance(condition.expression, exp.Null):
            yield from condition.find_all(exp.Column)
