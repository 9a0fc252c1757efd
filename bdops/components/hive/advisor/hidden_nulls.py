"""Finds NULLs that Hive's optimizer overlooks, as seen on Hive 4.0.1.

It rewrites `a / b IS NULL` to `a IS NULL OR b IS NULL`, also inside a COALESCE. But division by 0 is NULL too.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from textwrap import shorten

from sqlglot import exp

from bdops.components.hive.advisor import lineage, sql
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.lineage import Selects
from bdops.components.hive.advisor.tables.note import Note

_ARITHMETIC = (exp.Add, exp.Sub, exp.Mul, exp.Div, exp.Neg, exp.Floor, exp.Ceil)
_COMPARISONS = (exp.EQ, exp.NEQ, exp.GT, exp.GTE, exp.LT, exp.LTE, exp.Not)
_MAY_BE_0 = (exp.Sub, exp.Sum, exp.Avg, exp.Min, exp.Max, exp.Count, exp.DateDiff, exp.Length)


def notes(ctx: QueryContext) -> Iterator[str]:
    """Yield notes that apply only while the optimizer is on."""
    tested = [value for tree in lineage.trees(ctx.query, ctx.tables) for value in _tested(tree)]
    if not tested or any(table.before_4 for table in ctx.tables.values()):
        return
    selects = lineage.by_tree(ctx.query, ctx.tables)
    for step in lineage.followed(tested, selects, lambda value: _passed_on(value, selects)):
        if isinstance(step, exp.Div) and _may_be_0(step.right, selects, ctx.query.tree):
            divisor = shorten(step.right.unnest().sql("hive"), 60)
            where = "" if step.root() is ctx.query.tree.root() else " in the view"
            yield Note("division_by_zero_not_null", divisor=divisor, where=where)
        elif isinstance(step, exp.Neg | exp.Floor | exp.Ceil) and _is_text(step.this, selects):
            yield Note("non_numeric_string_not_null")


def _tested(tree: exp.Expr) -> Iterator[exp.Expr]:
    """Yield the values that are tested for NULL. The optimizer does not look inside nvl."""
    for node in tree.find_all(exp.Is, exp.Coalesce):
        if isinstance(node, exp.Is):
            yield from (node.this,) if isinstance(node.expression, exp.Null) else ()
        # sqlglot parses nvl as a Coalesce too. Only the length of the written name tells them apart.
        elif node.meta.get("end", 0) - node.meta.get("start", 0) + 1 == len("coalesce"):
            yield from (node.this, *node.expressions)[:-1]


def _passed_on(value: exp.Expr, selects: Selects) -> Iterable[exp.Expr]:
    """Return the operands that the optimizer tests instead of the value. It drops a cast of a double to DOUBLE."""
    if isinstance(value, exp.Case):
        return filter(None, (*value.args["ifs"], value.args.get("default")))
    if isinstance(value, exp.If):
        return filter(None, (value.args.get("true"), value.args.get("false")))
    if isinstance(value, exp.Cast) and value.is_type("double"):
        is_decimal = any(_type(node, selects).startswith("decimal") for node in value.find_all(exp.Column))
        return () if is_decimal else (value.this,)
    return value.iter_expressions() if isinstance(value, (*_ARITHMETIC, *_COMPARISONS)) else ()


def _may_be_0(divisor: exp.Expr, selects: Selects, query: exp.Expr) -> bool:
    def factors(value: exp.Expr) -> Iterable[exp.Expr]:
        if isinstance(value, exp.Coalesce):
            return value.expressions[-1:]
        return value.iter_expressions() if isinstance(value, exp.Cast | exp.Mul) else ()

    def is_open(value: exp.Expr) -> bool:
        if isinstance(value, exp.Literal):
            return not value.name.strip("0.")
        if isinstance(value, exp.Count) and _counts_each_row(value, selects):
            return not (value.parent_select or value).args.get("group")
        if isinstance(value, exp.Add):  # Adding a constant shows that the author has thought of 0.
            return all(node.find(exp.Column, exp.Star) for node in value.flatten())
        return isinstance(value, _MAY_BE_0) or bool(_type(value, selects) and not lineage.selected(value, selects))

    steps = list(lineage.followed([divisor], selects, factors))
    if not any(map(is_open, steps)):
        return False
    guarded = _guarded(divisor, query)
    return not any(names in guarded for names in map(_names, steps) if names)


def _counts_each_row(count: exp.Count, selects: Selects) -> bool:
    """Return whether the count is at least 1 for every group."""
    select = selects.get(id(count.parent_select))

    def has_value(node: exp.Expr) -> bool:
        origin = select and select.alias_of(node) not in select.optional and select.origin(node)
        return isinstance(node, exp.Star | exp.Literal) or bool(origin and origin.is_key)

    return all(map(has_value, count.this.expressions if isinstance(count.this, exp.Distinct) else [count.this]))


def _guarded(divisor: exp.Expr, query: exp.Expr) -> list[set[str]]:
    """Return the columns of each condition that a row passes first. A test of the divisor alone is a guard."""
    trees = (query, divisor.root())
    clauses = [node.this for tree in trees for node in tree.find_all(exp.Where, exp.Having)]
    tests = [condition for clause in clauses for condition in sql.conditions(clause)]
    for join in (node for tree in trees for node in tree.find_all(exp.Join)):
        tests += (
            condition for condition in sql.conditions(join.args.get("on")) if not _is_on_kept_side(condition, join)
        )
    choice = divisor.find_ancestor(exp.Case, exp.If)
    while choice:
        for asked in filter(None, (choice.this, *(item.this for item in choice.args.get("ifs") or ()))):
            then = asked.parent.args.get("true") if asked.parent else None
            is_true = then and any(node is divisor for node in then.walk())  # One side of an OR is then no guard.
            tests += sql.conditions(asked) if is_true else (asked, *asked.find_all(exp.Predicate))
        choice = choice.find_ancestor(exp.Case, exp.If)
    return [_names(test) for test in tests if not test.find(exp.Is)]


def _is_on_kept_side(condition: exp.Expr, join: exp.Join) -> bool:
    """Return whether the condition is on the preserved side of an outer join, where it drops no rows."""
    sides = {node.table == join.alias_or_name for node in condition.find_all(exp.Column) if node.table}
    return sql.kept_side(join) == "FULL" or (sql.kept_side(join), sides) in (("LEFT", {False}), ("RIGHT", {True}))


def _names(value: exp.Expr) -> set[str]:
    return {node.name for node in value.find_all(exp.Column)}


def _type(value: exp.Expr, selects: Selects) -> str:
    """Return the type of a column that comes unchanged from a table or view, otherwise ""."""
    select = selects.get(id(value.parent_select))
    origin = select.origin(value) if select else None
    return origin.type if origin else ""


def _is_text(value: exp.Expr, selects: Selects) -> bool:
    return any(
        isinstance(expression, exp.DPipe | exp.Concat)
        or _type(expression, selects).startswith(("string", "varchar", "char"))
        for expression in lineage.followed([value], selects)
    )
