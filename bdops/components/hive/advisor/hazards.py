"""Finds cases in which Hive returns different rows for equivalent queries, as seen on Hive 3.1.3 or 4.0.1."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import permutations
from textwrap import shorten

from sqlglot import exp

from bdops.components.hive.advisor import hidden_nulls, indexes, lineage, optimizer, sql
from bdops.components.hive.advisor.context import INDEX_FILTER, Hazard, Issue, QueryContext
from bdops.components.hive.advisor.lineage import Select
from bdops.components.hive.advisor.optimizer import CBO
from bdops.components.hive.advisor.plan import Plan
from bdops.components.hive.advisor.tables.note import Note
from bdops.core.shell import command

ANTI_JOIN = "hive.auto.convert.anti.join"
_MICROSECONDS = re.compile(r":\d\d\.\d{3}0*[1-9]")


def guarded(ctx: QueryContext, issues: list[Issue]) -> list[Issue]:
    """Drop the rewrites of all findings if a rewrite could change this query's result."""
    if not any(flaw.edits for flaw in issues) or not (why := " ".join(rewrite_hazards(ctx))):
        return issues
    return [held(candidate, why) if candidate.edits else candidate for candidate in issues]


def held(issue: Issue, why: str) -> Issue:
    """Return the finding without its rewrite. `why` must end with what to do first."""
    remedy = f"bdops does not rewrite this query, as its rows could change. {why} Then: {issue.problem.remedy}"
    return Issue(replace(issue.problem, remedy=remedy))


def needs_off(ctx: QueryContext, key: str, turned_on: Plan) -> bool:
    """Return whether a disabled setting may be what keeps the result correct. `turned_on` is the plan with it on."""
    if key == INDEX_FILTER:
        return bool(ctx.unsafe_for_indexes)
    has_lateral = any(tree.find(exp.Lateral) for tree in lineage.trees(ctx.query, ctx.tables))
    is_exposed = turned_on.anti_joins or has_lateral or "lateral" in _unparsed_words(ctx)
    return (is_exposed and key in (CBO, "hive.optimize.ppd")) or (key == CBO and any(hidden_nulls.notes(ctx)))


def _unparsed_words(ctx: QueryContext) -> set[str]:
    """Return the words that no tree covers: the statement's other INSERTs, and views that sqlglot cannot parse."""
    query, parsed = ctx.query, lineage.views(ctx.query, ctx.tables)
    texts = [table.view_text for name, table in ctx.tables.items() if table.format == "view" and name not in parsed]
    texts += [query.statement.text] if query.stands_for else []
    return {word.lower() for text in texts for word in sql.WORD.findall(text)}


def rewrite_hazards(ctx: QueryContext) -> Iterator[str]:
    """Yield each hazard with its workaround. Hive propagates constants through subqueries, joins and views."""
    trees, words = lineage.trees(ctx.query, ctx.tables), _unparsed_words(ctx)
    if any(tree.find(*sql.TOTALS) for tree in trees) or words & {"rollup", "cube", "sets"}:
        yield Note("rewrite_fills_totals")
    if ctx.plan.anti_joins or _may_become_anti_join(ctx, trees, words):
        yield Note("rewrite_loses_unmatched")
    if ctx.uses_cbo and _may_cut_times(ctx):
        yield Note("rewrite_truncates_times", workaround=optimizer.turned_off(ctx))
    for lost in optimizer.missing_rows(ctx):  # A rewrite can expose a condition to the indexes that an OR was hiding.
        yield f"{lost.what} First run `SET {lost.switch}=false`."
    for table in (table for table in ctx.tables.values() if table.sharing):
        yield Note(
            "rewrite_reads_shared_files",
            table=table.full_name,
            command=command("bdops hive tables", table.full_name, "--problems"),
        )
    if any(node.this for tree in trees for node in tree.find_all(exp.Rand)):
        yield Note("rewrite_changes_seeded_rand")
    if name := _defined_later(ctx):
        yield Note("rewrite_cte_shadows_table", name=name)


def _may_become_anti_join(ctx: QueryContext, trees: Iterable[exp.Expr], words: set[str]) -> bool:
    if ctx.query.statement.settings.get(ANTI_JOIN, "").lower() == "false":
        return False
    if any(table.before_4 for table in ctx.tables.values()):  # These versions reject the SET.
        return False
    by_text = any(any(unmatched(select)) for tree in trees for select in tree.find_all(exp.Select))
    return by_text or "exists" in words or {"not", "matched"} <= words


def depends_on_cbo(ctx: QueryContext) -> bool:
    """Return whether any warning for this query depends on `uses_cbo`."""
    if any(indexes.mistyped(ctx.query, ctx.tables)) or optimizer.risk_of_subqueries(ctx):
        return True
    return _may_cut_times(ctx) or any(hidden_nulls.notes(ctx))


def _may_cut_times(ctx: QueryContext) -> bool:
    literals = (node.name for tree in lineage.trees(ctx.query, ctx.tables) for node in tree.find_all(exp.Literal))
    return any(table.before_4 for table in ctx.tables.values()) and any(map(_MICROSECONDS.search, literals))


def _defined_later(ctx: QueryContext) -> str | None:
    """Find a table name that a later CTE also has. Unlike standard SQL, Hive resolves it to the later CTE."""
    parts = {node.alias: node for node in ctx.query.tree.find_all(exp.CTE)}
    sources = (source for scope in sql.scopes(ctx.query) for source in scope.sources.values())
    tables = (source for source in sources if isinstance(source, exp.Table) and not source.db and source.name in parts)
    return next((table.name for table in tables if table.find_ancestor(exp.CTE) is not parts[table.name]), None)


def filled_totals(select: Select) -> Iterator[str]:
    """Check for a column that the WHERE fixes to one value, and that should be NULL in some totals."""
    tree = select.tree
    group = tree.args.get("group")
    if not group or any(expression.find(exp.Grouping) for expression in tree.expressions):
        return

    def columns(*nodes: exp.Expr) -> set[tuple[str, str]]:
        plain = (
            function
            for node in nodes
            for function in node.find_all(exp.Column)
            if not function.find_ancestor(exp.AggFunc)
        )
        return {(select.alias_of(candidate), candidate.name) for candidate in plain}

    for column in sql.fixed_columns(tree.args.get("where")):
        if any(sql.is_null_in_totals(group, key, columns) for key in columns(column) & columns(*tree.expressions)):
            name = column.name
            yield Note("totals_filled_with_constant", name=name)


def lost_unmatched(ctx: QueryContext, selects: Sequence[Select]) -> Iterator[Hazard]:
    """Check for an anti join with a condition on its left side only, which Hive treats as a filter.

    A key that has a single value on the right side becomes such a condition.
    """
    by_tree = {id(select.tree): select for select in selects}
    for outer in selects if ctx.plan.anti_joins else ():
        for side, clause in unmatched(outer.tree):
            inner = by_tree.get(id(side), outer)
            for note in _one_sided(
                outer, inner, {side.alias_or_name} if inner is outer else set(inner.sources), clause
            ):
                yield Hazard(note, ANTI_JOIN)


def _one_sided(outer: Select, inner: Select, right: set[str], clause: exp.Expr | None) -> Iterator[str]:
    def is_left(column: exp.Expr) -> bool:
        return inner.alias_of(column) not in right and bool(outer.alias_of(column))

    fixed = {column.name for column in sql.fixed_columns(clause) if not is_left(column)}
    for condition in sql.conditions(clause):
        columns = list(condition.find_all(exp.Column))
        if columns and all(map(is_left, columns)) and not all(map(outer.is_fixed, columns)):
            yield Note("anti_join_one_sided", condition=shorten(condition.sql("hive"), 80))
        for key, left in permutations((condition.left, condition.right)) if isinstance(condition, exp.EQ) else ():
            has_one_value = inner.alias_of(key) in right and (key.name in fixed or inner.is_fixed(key))
            if has_one_value and is_left(left) and not outer.is_fixed(left):
                yield Note("anti_join_constant_key", key=key.sql())


def lost_nulls(ctx: QueryContext) -> Iterator[Hazard]:
    """Hive treats IS NULL after a LEFT JOIN as "no match", even on a column that can itself be NULL."""
    selects = lineage.by_tree(ctx.query, ctx.tables) if ctx.plan.anti_joins else {}
    null_tests = (null for select in selects.values() for null in _nulls(select.tree))
    columns = [node for node in lineage.followed(null_tests, selects) if isinstance(node, exp.Column)]
    for select in selects.values():
        own = [column for column in columns if column.parent_select is select.tree]
        for join in (join for join in select.tree.args.get("joins") or () if sql.kept_side(join) == "LEFT"):
            tested = {column.name for column in own if select.alias_of(column) == join.alias_or_name}
            if tested and tested.isdisjoint(_not_null_in_match(select, join)):
                column = f"{join.alias_or_name}.{min(tested)}"
                yield Hazard(Note("anti_join_drops_null_matches", column=column), ANTI_JOIN)


def _not_null_in_match(select: Select, join: exp.Join) -> set[str]:
    alias = join.alias_or_name
    names = {name for name, column in select.sources.get(alias, {}).items() if column.not_null}
    names |= {column.name for column in _compared(join.args.get("on")) if select.alias_of(column) in (alias, "")}
    return names | {key.name for key in join.args.get("using") or ()}


def _compared(on: exp.Expr | None) -> Iterator[exp.Column]:
    """Yield the columns that cannot be NULL in a matching row."""
    takes_null = (exp.Or, exp.Coalesce, exp.If, exp.Case, exp.NullSafeEQ, exp.Is, exp.ConcatWs)
    for condition in sql.conditions(on):
        test = condition.this.unnest() if isinstance(condition, exp.Not) else None
        nodes = (test.this if isinstance(test, exp.Is) else condition).walk(
            prune=lambda node: isinstance(node, takes_null)
        )
        yield from (node for node in nodes if isinstance(node, exp.Column))


def unmatched(select: exp.Expr) -> Iterator[tuple[exp.Expr, exp.Expr | None]]:
    """Yield possible anti joins: the SELECT of a NOT EXISTS with its WHERE, or a LEFT JOIN with its ON."""
    for term in (
        condition.this.unnest()
        for condition in sql.conditions(select.args.get("where"))
        if isinstance(condition, exp.Not)
    ):
        if isinstance(term, exp.Exists):
            yield term.this, term.this.args.get("where")
    tested = {null.table for null in _nulls(select)}
    for join in select.args.get("joins") or ():
        if join.kind == "ANTI" or (sql.kept_side(join) == "LEFT" and tested & {"", join.alias_or_name}):
            yield join, join.args.get("on")


def _nulls(select: exp.Expr) -> Iterator[exp.Column]:
    for condition in sql.conditions(select.args.get("where")):
        if isinstance(condition, exp.Is) and isinstance(condition.expression, exp.Null):
            yield from condition.find_all(exp.Column)
