"""Rules for sorts and windows that send all rows through one task."""

from __future__ import annotations

from collections.abc import Iterator

from sqlglot import exp
from sqlglot.optimizer.scope import Scope

from bdops.components.hive.advisor import sql
from bdops.components.hive.advisor.context import Issue, QueryContext
from bdops.components.hive.advisor.rules import MANY_ROWS, ROW_BYTES, are_few, is_large, names_of
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.problems import Problem
from bdops.core.units import format_list

_RANKING = (exp.RowNumber, exp.Rank, exp.DenseRank)
_CUT = "That drops ties, which rank() keeps. Any other window, such as a sum or ntile, then sees only those rows."
_RANK = f"To number only the first rows, use ORDER BY with LIMIT. {_CUT} For a plain ID, uuid() needs no order."
_TOTAL = "A subquery for the total shuffles nothing, but reads the table twice."
_RUNNING = (
    "If many rows share a value of its ORDER BY, such as a day, GROUP BY that first, run the window over "
    "those totals (a count becomes a sum of counts), and join them back with `<=>`. With a ROWS frame that "
    "gives different values."
)
_RUNNING_DISTINCT = (
    "For a running count of distinct values, find where each value comes first (min and GROUP BY; max for DESC). "
    "Count those for each day, with 0 for a day without any, and take the running sum of these counts. "
    "Leave out values that are NULL. Rows whose day is NULL need a count of their own."
)
_FEWER_ROWS = "If the result allows it, filter or aggregate in a subquery below the window."
_ALONE = {
    "sort": ("an ORDER BY or a LIMIT", "Remove it, or sort each file with SORT BY, using names of selected columns."),
    "window": (
        "a window over all rows",
        (
            "To number only the first rows, put ORDER BY with LIMIT into a subquery below the window. "
            f"{_CUT} A PARTITION BY, or uuid() for a plain ID, gives different values."
        ),
    ),
}
"""Maps the task's work to the reason why there is only one task, and to the remedy."""


def findings(ctx: QueryContext) -> Iterator[Issue]:
    """Use the query's text if it shows the cause, and otherwise the plan."""
    if _is_guessed(ctx):
        return map(Issue, _windows(ctx))
    return map(Issue, [*_sort_of_all(ctx), *_windows(ctx)] or [*_one_reducer(ctx)] or _one_writer(ctx))


def _is_guessed(ctx: QueryContext) -> bool:
    """Return whether row estimates are guesses: statistics cannot predict a HAVING or an anti join."""
    tree = ctx.query.tree
    ons = (on for join in tree.find_all(exp.Join) if join.side and (on := join.args.get("on")))
    keys = [column for on in ons for column in on.find_all(exp.Column)]
    lacks = any(
        (isinstance(condition, exp.Is) and condition.this in keys)
        or (isinstance(condition, exp.Not) and condition.find(exp.Select))
        for where in tree.find_all(exp.Where)
        for condition in sql.conditions(where)
    )
    return ctx.plan.guessed or lacks or bool(tree.find(exp.Having))


def _one_reducer(ctx: QueryContext) -> Iterator[Problem]:
    for flow in ctx.plan.flows:
        if flow.work == "window" and flow.first_rows:
            continue
        rows = min(flow.rows, flow.limit or flow.rows) if flow.work == "sort" else flow.rows
        if flow.kind == "one task" and flow.counted and rows >= MANY_ROWS and flow.work in _ALONE:
            why, remedy = _ALONE[flow.work]
            suggests = ("SORT BY",) if flow.work == "sort" else ()
            if flow.work == "sort" and ctx.query.tree.find(exp.Limit):
                remedy, suggests = "ORDER BY and LIMIT select the rows, so remove one only if other rows will do.", ()
            yield Problem(
                rule="ONE_REDUCER",
                table=names_of(ctx.scanned) or format_list(flow.tables),
                what=f"{flow.target} is one task, and gets about {rows:,} rows for {why}",
                remedy=f"No setting gives it more tasks. {remedy}",
                cost_bytes=flow.size_bytes,
                suggests=suggests,
            )


def _one_writer(ctx: QueryContext) -> Iterator[Problem]:
    """Check an INSERT with a LIMIT. The plan of its SELECT lacks this step, because the fetch applies the LIMIT."""
    tree, tables = ctx.query.tree, [table for table in ctx.tables.values() if table.parts]
    if any(table.format == "view" for table in ctx.tables.values()):
        return
    rows = min(ctx.plan.limit, sum(table.rows for table in tables))
    is_busy = ctx.plan.flows or ctx.plan.joins or ctx.plan.conditions
    if ctx.query.written and sql.only_limits(tree) and not is_busy and rows >= MANY_ROWS:
        yield Problem(
            rule="ONE_REDUCER",
            table=names_of(tables),
            what=f"one task writes about {rows:,} rows for the LIMIT, and each other task may send it as many",
            remedy=(
                "No setting gives it more tasks. If the LIMIT is only a safeguard, remove it. For a sample, "
                "`WHERE rand() < 0.01` keeps about one row in a hundred, and all tasks write. Both can return "
                "different rows."
            ),
            cost_bytes=rows * ROW_BYTES,
            was_measured=False,
        )


def _sort_of_all(ctx: QueryContext) -> Iterator[Problem]:
    # Without column statistics, Hive assumes that a GROUP BY keeps half of the rows.
    guessed = any(flow.work == "group" and not flow.counted for flow in ctx.plan.flows)
    tree, rows = ctx.query.tree, 0 if guessed else ctx.plan.result_rows
    if tree.args.get("order") and not tree.args.get("limit") and not ctx.query.written and rows >= MANY_ROWS:
        yield Problem(
            rule="SORT_OF_ALL",
            table=names_of(ctx.scanned),
            what=f"ORDER BY without LIMIT: one task sorts about {rows:,} rows",
            remedy=(
                "Add a LIMIT, or remove the ORDER BY. If an order within each group is enough, use DISTRIBUTE BY "
                "on the group and SORT BY. That changes the result, so bdops does not rewrite it."
            ),
            cost_bytes=rows * ROW_BYTES,
            suggests=("DISTRIBUTE BY", "SORT BY"),
        )


def _windows(ctx: QueryContext) -> Iterator[Problem]:
    single = [flow for flow in ctx.plan.flows if (flow.kind, flow.work) == ("one task", "window")]
    if (single and all(flow.first_rows for flow in single)) or (ctx.plan.joins and are_few(single)):
        return
    for scope in sql.scopes(ctx.query):
        if (large := _unfiltered_large_tables(ctx, scope)) and (windows := _unpartitioned_windows(scope.expression)):
            remedies = dict.fromkeys(map(_instead, windows))
            yield Problem(
                rule="WINDOW_OF_ALL",
                table=names_of(large),
                what="a window has no PARTITION BY: all rows go through one task",
                remedy=f"{' '.join(remedies)} A PARTITION BY changes the result.",
                cost_bytes=sum(table.size_bytes for table in large) // 2,
                was_measured=any(isinstance(window.this, _RANKING) for window in windows),
            )


def _unfiltered_large_tables(ctx: QueryContext, scope: Scope) -> list[Table]:
    """Return the large tables of a SELECT, unless a filter or a GROUP BY may leave only few rows."""
    tables = (sql.table_named(ctx.query, source, ctx.tables) for source in scope.sources.values())
    large = [table for table in tables if table and table in ctx.scanned and is_large(table)]
    keys = {key for table in large for key in table.keys}
    where = scope.expression.args.get("where")
    is_filtered = where and {column.name for column in where.find_all(exp.Column)} - keys
    return [] if is_filtered or scope.expression.args.get("group") else large


def _unpartitioned_windows(select: exp.Expr) -> list[exp.Window]:
    """A named window is skipped, because its PARTITION BY may be in the WINDOW clause."""
    windows = (window for window in select.find_all(exp.Window) if window.parent_select is select)
    return [window for window in windows if not window.args.get("partition_by") and not window.args.get("alias")]


def _instead(window: exp.Window) -> str:
    """Suggest how to compute this window with less work for the single task."""
    call = window.this
    if isinstance(call, _RANKING):
        return _RANK
    if not window.args.get("order") and not window.args.get("spec"):
        return _TOTAL
    if call.find(exp.Distinct):  # Daily totals do not show which values two days share.
        return _RUNNING_DISTINCT if isinstance(call, exp.Count) and not window.args.get("spec") else _FEWER_ROWS
    return _RUNNING if isinstance(call, exp.Sum | exp.Count | exp.Min | exp.Max) else _FEWER_ROWS
