"""The rules on sorts and windows that send all rows through one task. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from sqlglot import exp

from bdops.components.hive.advisor import sql
from bdops.components.hive.advisor.explained import Explained, Flaw
from bdops.components.hive.advisor.rules import MANY_ROWS, ROW_BYTES, are_few, is_large, names_of
from bdops.components.hive.tables.problems import Problem
from bdops.core.units import format_list

_CUT = "That cuts ties, which rank() keeps. Any other window, as for a sum or ntile, then sees only those rows."
_RANK = f"To number only the first rows, take ORDER BY with LIMIT. {_CUT} For a mere id, uuid() needs no order."
_TOTAL = "A subquery for a total shuffles nothing, and reads the table twice."
_RUNNING = (
    "Do many rows share a value of its ORDER BY, such as a day? Then GROUP BY that first, run the window over those "
    "totals (a count becomes a sum of counts), and join them back by `<=>`. "
    "With a frame of ROWS that gives other values."
)
_RUNNING_DISTINCT = (
    "For a running count of distinct values, find where each value comes first (min and GROUP BY; max for DESC). "
    "Count those for each day, with 0 for a day without any, and take the running sum of these counts. "
    "Leave out values that are NULL. Rows whose day is NULL need a count of their own."
)
_FEWER_ROWS = "Does it need all rows and columns? Filter or aggregate in a subquery below it, if the result allows."
_ALONE = {
    "sort": ("an ORDER BY or a LIMIT", "Leave it out, or sort each file by SORT BY, with names of selected columns."),
    "window": (
        "a window over all rows",
        (
            "To number only the first rows, put ORDER BY with LIMIT into a subquery below the window. "
            f"{_CUT} A PARTITION BY, or uuid() for a mere id, gives other values."
        ),
    ),
}
"""By what the task does: why it is alone, and the remedy."""


def findings(seen: Explained) -> Iterator[Flaw]:
    """By the text where that shows the cause, else by the plan."""
    if _is_guessed(seen):
        return map(Flaw, _windows(seen))
    return map(Flaw, [*_sort_of_all(seen), *_windows(seen)] or [*_one_reducer(seen)] or _one_writer(seen))


def _is_guessed(seen: Explained) -> bool:
    """No statistics tell what a HAVING keeps, or how many rows have no match in another table."""
    tree = seen.query.tree
    ons = (on for join in tree.find_all(exp.Join) if join.side and (on := join.args.get("on")))
    keys = [column for on in ons for column in on.find_all(exp.Column)]
    lacks = any(
        (isinstance(condition, exp.Is) and condition.this in keys)
        or (isinstance(condition, exp.Not) and condition.find(exp.Select))
        for where in tree.find_all(exp.Where)
        for condition in sql.conditions(where)
    )
    return seen.plan.guessed or lacks or bool(tree.find(exp.Having))


def _one_reducer(seen: Explained) -> Iterator[Problem]:
    for flow in seen.plan.flows:
        if flow.work == "window" and flow.first_rows:
            continue
        rows = min(flow.rows, flow.limit or flow.rows) if flow.work == "sort" else flow.rows
        if flow.kind == "one task" and flow.counted and rows >= MANY_ROWS and flow.work in _ALONE:
            why, remedy = _ALONE[flow.work]
            if flow.work == "sort" and seen.query.tree.find(exp.Limit):
                remedy = "ORDER BY and LIMIT pick the rows, so leave one out only if other rows will do."
            yield Problem(
                rule="ONE_REDUCER",
                table=names_of(seen.scanned) or format_list(flow.tables),
                what=f"{flow.target} is one task, and gets about {rows:,} rows for {why}",
                remedy=f"No setting gives it more tasks. {remedy}",
                cost_bytes=flow.size_bytes,
            )


def _one_writer(seen: Explained) -> Iterator[Problem]:
    """The plan of the SELECT alone lacks this step: there the client's fetch applies the LIMIT."""
    tree, tables = seen.query.tree, [table for table in seen.tables.values() if table.parts]
    if any(table.format == "view" for table in seen.tables.values()):
        return
    rows = min(seen.plan.limit, sum(table.rows for table in tables))
    is_busy = seen.plan.flows or seen.plan.joins or seen.plan.conditions
    if seen.query.written and sql.only_limits(tree) and not is_busy and rows >= MANY_ROWS:
        yield Problem(
            rule="ONE_REDUCER",
            table=names_of(tables),
            what=f"one task writes about {rows:,} rows for the LIMIT, and each other task may send it as many",
            remedy="No setting gives it more tasks. Is the LIMIT only a safeguard? Then leave it out. For a sample, "
            "`WHERE rand() < 0.01` keeps about one row in a hundred, and all tasks write. Both can give other rows.",
            cost_bytes=rows * ROW_BYTES,
            was_measured=False,
        )


def _sort_of_all(seen: Explained) -> Iterator[Problem]:
    # Without statistics of the columns, Hive guesses that a GROUP BY keeps half of the rows.
    guessed = any(flow.work == "group" and not flow.counted for flow in seen.plan.flows)
    tree, rows = seen.query.tree, 0 if guessed else seen.plan.result_rows
    if tree.args.get("order") and not tree.args.get("limit") and not seen.query.written and rows >= MANY_ROWS:
        yield Problem(
            rule="SORT_OF_ALL",
            table=names_of(seen.scanned),
            what=f"ORDER BY without LIMIT: one task sorts about {rows:,} rows",
            remedy="Add a LIMIT, or leave the order out. If an order within each group is enough, write DISTRIBUTE BY "
            "the group and SORT BY. That changes the result, so bdops does not write it.",
            cost_bytes=rows * ROW_BYTES,
        )


def _windows(seen: Explained) -> Iterator[Problem]:
    """Only over all rows of a table: after a filter or a GROUP BY few may be left."""
    alone = [flow for flow in seen.plan.flows if (flow.kind, flow.work) == ("one task", "window")]
    if (alone and all(flow.first_rows for flow in alone)) or (seen.plan.joins and are_few(alone)):
        return
    for scope in sql.scopes(seen.query):
        select = scope.expression
        named = (sql.table_named(seen.query, source, seen.tables) for source in scope.sources.values())
        large = [table for table in named if table and table in seen.scanned and is_large(table)]
        keys = {key for table in large for key in table.keys}
        where = select.args.get("where")
        if not large or select.args.get("group") or (where and {c.name for c in where.find_all(exp.Column)} - keys):
            continue
        windows = (one for one in select.find_all(exp.Window) if one.parent_select is select)
        # One with a name may have its PARTITION BY in the WINDOW clause.
        if whole := [
            window for window in windows if not window.args.get("partition_by") and not window.args.get("alias")
        ]:
            remedies = dict.fromkeys(map(_instead, whole))
            yield Problem(
                rule="WINDOW_OF_ALL",
                table=names_of(large),
                what="a window has no PARTITION BY: all rows go through one task",
                remedy=f"{' '.join(remedies)} A PARTITION BY changes the result.",
                cost_bytes=sum(table.size_bytes for table in large) // 2,
                was_measured=_RANK in remedies,
            )


def _instead(window: exp.Window) -> str:
    """What gives the values of this window with less work for one task."""
    call = window.this
    if isinstance(call, exp.RowNumber | exp.Rank | exp.DenseRank):
        return _RANK
    if not window.args.get("order") and not window.args.get("spec"):
        return _TOTAL
    if call.find(exp.Distinct):  # The totals of two days do not tell which values both have.
        return _RUNNING_DISTINCT if isinstance(call, exp.Count) and not window.args.get("spec") else _FEWER_ROWS
    return _RUNNING if isinstance(call, exp.Sum | exp.Count | exp.Min | exp.Max) else _FEWER_ROWS
