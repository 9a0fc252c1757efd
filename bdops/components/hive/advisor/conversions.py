"""Finds functions that silently return NULL for strings they cannot parse. `--prove` tries them on real values.

It also tries max and min, which sort the string '9' after '10'.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache
from string import punctuation, whitespace
from typing import Any

from sqlglot import exp
from sqlglot.optimizer.scope import find_all_in_scope

from bdops.components.hive.advisor import lineage, sql
from bdops.components.hive.advisor.context import QueryContext
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.prove import NotRun, Prover
from bdops.components.hive.advisor.sql import Origin, Query
from bdops.components.hive.advisor.tables import statements
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.client.server import StatementFailed
from bdops.core.units import plural

ROWS, MOST_CALLS, SHOWN_CHARACTERS = 100, 6, 40
_OF_DAY = "It needs yyyy-MM-dd. Convert the string with from_unixtime(unix_timestamp(text, 'its format'))."
_OF_TIME = "Pass the format of these strings. The default is yyyy-MM-dd HH:mm:ss."
_OF_ORDER = "To compare numbers, cast the column inside the call."
_REMEDIES = {
    **dict.fromkeys(("max", "min"), _OF_ORDER),
    **dict.fromkeys(("to_date", "year", "month", "day", "quarter", "weekofyear", "last_day", "date_format"), _OF_DAY),
    **dict.fromkeys(("date_add", "date_sub", "datediff", "add_months"), _OF_DAY),
    **dict.fromkeys(("unix_timestamp", "to_unix_timestamp"), _OF_TIME),
    "cast": "A number must have no quotes, units or commas, and must fit its type. A date must look like 2026-01-31.",
    "get_json_object": "The string must be valid JSON, and the keys in the path are case-sensitive.",
    "regexp_extract": "Test the pattern on one value. Each backslash must be doubled.",
}
_BEFORE = re.compile(rf"(?<![\w.`])({'|'.join(_REMEDIES)})\s*\(\s*\Z", re.IGNORECASE)
_AFTER = re.compile(rf"(?:\s*,\s*(?!`)(?:{sql.QUOTED}|-?\d+))*\s*\)|\s+as\s+\w+(?:\([\d, ]+\))?\s*\)", re.IGNORECASE)
_EXPECT_NULL = (exp.Coalesce, exp.Case, exp.If, exp.Count)
_CHOOSE = (exp.Where, exp.Having, exp.Join, exp.Case, exp.If)
_HAS_A_VALUE = re.compile(r"(?:TRIM\()?[\w.`]+\)? <> ''|NOT [\w.`]+ IS NULL")
_OF_PARTS = ("get_json_object", "regexp_extract")
"""These functions extract a part that many values may legitimately lack."""


@dataclass(frozen=True, slots=True)
class Call:
    """A Hive function applied to one string column. `rest` is its constant arguments and closing parenthesis."""

    name: str
    column: str
    rest: str
    origin: Origin

    def __str__(self) -> str:
        return f"{self.name}({self.column}{self.rest}"

    @property
    def compares(self) -> bool:
        return self.name in ("max", "min")

    @property
    def trial(self) -> str:
        """The call on the table's own column. Date functions are tried as to_date, in case their constant is wrong."""
        column = statements.quoted(self.origin.column)
        if self.compares:
            return f"cast({column} AS double)"
        return f"to_date({column})" if _REMEDIES[self.name] == _OF_DAY else f"{self.name}({column}{self.rest}"


@dataclass(frozen=True, slots=True)
class Trials:
    """`unread` has notes on calls that failed on rows that the query uses. `remarks` has less certain ones."""

    unread: tuple[str, ...] = ()
    remarks: tuple[str, ...] = ()


def calls(ctx: QueryContext) -> list[Call]:
    """Return the first few calls, except those that are expected to fail and those behind a view that may hide rows."""
    query, calls_by_key = ctx.query, dict[tuple[str, str], Call]()
    in_views = {table.name for tree in lineage.trees(query, ctx.tables)[1:] for table in tree.find_all(exp.Table)}
    validated = _validated_columns(query)
    for _, select in lineage.selects(query, ctx.tables):
        for column in find_all_in_scope(select.tree, exp.Column):
            if not ((origin := select.origin(column)) and origin.is_text and origin.table.has_files):
                continue
            if origin.table.name in in_views or {column.name, origin.column} & validated:
                continue
            if (around := _around(query, column)) and not _expects_null(query, select.tree, column):
                call = Call(around[0], column.name, around[1], origin)
                if not (call.compares and origin.is_key):
                    calls_by_key.setdefault((origin.table.full_name, call.trial), call)
    return sorted(calls_by_key.values(), key=lambda call: call.compares)[:MOST_CALLS]


def _validated_columns(query: Query) -> set[str]:
    """Return the columns whose format the query tests itself."""
    tests = (test for test in query.tree.find_all(exp.RegexpLike, exp.Like, exp.Length) if test.find_ancestor(*_CHOOSE))
    matched = {column.name for test in tests for column in test.find_all(exp.Column)}
    return matched | {column.name for test in query.tree.find_all(exp.Is) for column in _in_functions(test)}


def _expects_null(query: Query, select: exp.Expr, column: exp.Column) -> bool:
    """Return whether the query handles a NULL result, directly or through the alias of a subquery."""
    if column.find_ancestor(*_EXPECT_NULL):
        return True
    if select is query.tree or not (alias := column.find_ancestor(exp.Alias)):
        return False
    return any(c.name == alias.alias for node in query.tree.find_all(*_EXPECT_NULL) for c in node.find_all(exp.Column))


def _around(query: Query, column: exp.Column) -> tuple[str, str] | None:
    """Return the `name` and `rest` of a call on this column, from the text, because sqlglot renames functions."""
    first, last = column.parts[0].meta, column.parts[-1].meta
    if "start" not in first or "end" not in last:
        return None
    before = _BEFORE.search(query.text[: first["start"]][-80:])
    after = _AFTER.match(query.text, last["end"] + 1)
    return (before[1].lower(), after[0]) if before and after else None


def _in_functions(node: exp.Expr) -> Iterator[exp.Column]:
    return (column for function in node.find_all(exp.Func) for column in function.find_all(exp.Column))


def trials(hive: Hive, ctx: QueryContext, most_bytes: int) -> Trials:
    """Run each call once, without the query's conditions and within `most_bytes`. Raises Unreachable."""

    @cache
    def prover(table: str) -> Prover:
        return Prover(hive, replace(ctx, tables={table: ctx.tables[table]}), most_bytes)

    unread, remarks = [], []
    for call in calls(ctx):
        values = f"substr({statements.quoted(call.origin.column)}, 1, {SHOWN_CHARACTERS}), {call.trial}"
        try:
            text = note(call, prover(call.origin.table.full_name).first_rows(call.origin, values, ROWS))
        except NotRun as e:
            remarks.append(Note("conversion_not_tried", call=call, reason=e.message))
            continue
        except StatementFailed:
            remarks.append(Note("conversion_trial_failed", call=call))
            continue
        if text and call.compares:  # max is often used only to pick any value of a group.
            remarks.append(text)
        elif text and may_leave_out(ctx.query, call):
            remarks.append(text.followed_by("That does no harm if the query's conditions exclude those rows."))
        elif text:
            unread.append(text)
    return Trials(tuple(unread), tuple(remarks))


def may_leave_out(query: Query, call: Call) -> bool:
    """Return whether the query filters by anything other than the partition, the call, or a non-empty column."""
    table = call.origin.table
    # The trial reads the partitions of all scans of the table.
    keys = table.keys if sum(node.name == table.name for node in query.tree.find_all(exp.Table)) == 1 else ()

    def picks(condition: exp.Expr) -> bool:
        columns = list(condition.find_all(exp.Column))
        others = [column for column in columns if column.name not in keys]
        if not columns:
            return not (isinstance(condition, exp.EQ) and condition.left == condition.right)
        if _HAS_A_VALUE.fullmatch(condition.sql("hive")):
            return any(other.name != call.column for other in others)
        return any(other.name != call.column or not _around(query, other) for other in others)

    clauses = query.tree.find_all(exp.Where, exp.Having)
    return bool(query.tree.find(exp.Join)) or any(
        picks(condition) for each in clauses for condition in sql.conditions(each.this)
    )


def note(call: Call, rows: Sequence[Sequence[Any]]) -> Note | None:
    """Evaluate pairs of a string and the call's result. Only a string's shape is shown, as it may be personal data."""
    if call.compares:
        numbers = [number for _, number in sorted(rows, key=lambda row: row[0])]
        if None in numbers or numbers == sorted(numbers):
            return None
        return Note(
            "max_compares_strings", call=call, values=plural(len(rows), "value"), table=call.origin.table.full_name
        )
    failed = [text for text, result in rows if result in (None, "")]
    if not failed or len(failed) < (len(rows) if call.name in _OF_PARTS else len(rows) / 2):
        return None
    ((form, _),) = Counter(map(_form, failed)).most_common(1)
    such = "" if call.name in _OF_PARTS else f", such as {form!r} (9 is a digit, a is a letter)"
    return Note(
        "conversion_returns_null",
        call=call,
        failed=len(failed),
        values=plural(len(rows), "value"),
        table=call.origin.table.full_name,
        example=such,
        remedy=_REMEDIES[call.name],
    )


def _form(text: str) -> str:
    return "".join("9" if char.isdigit() else char if char in punctuation + whitespace else "a" for char in text)
