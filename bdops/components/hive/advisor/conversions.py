"""Functions that read a text, and give NULL without an error if they cannot. `--prove` tries them on real values.

So too max and min, which put the text '9' after '10'.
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
from bdops.components.hive.advisor.examine import Hive
from bdops.components.hive.advisor.explained import Explained
from bdops.components.hive.advisor.prove import NotRun, Prover
from bdops.components.hive.advisor.sql import Origin, Query
from bdops.components.hive.client.server import StatementFailed
from bdops.components.hive.tables import statements
from bdops.core.units import plural

ROWS, MOST_CALLS, SHOWN_CHARACTERS = 100, 6, 40
_OF_DAY = "It needs yyyy-MM-dd: convert the text by from_unixtime(unix_timestamp(text, 'its format'))"
_OF_TIME = "Give it the format of these texts. Without one it needs yyyy-MM-dd HH:mm:ss"
_OF_ORDER = "If you want numbers compared, cast the column inside of it"
_REMEDIES = {
    **dict.fromkeys(("max", "min"), _OF_ORDER),
    **dict.fromkeys(("to_date", "year", "month", "day", "quarter", "weekofyear", "last_day", "date_format"), _OF_DAY),
    **dict.fromkeys(("date_add", "date_sub", "datediff", "add_months"), _OF_DAY),
    **dict.fromkeys(("unix_timestamp", "to_unix_timestamp"), _OF_TIME),
    "cast": "A number must have no quotes, units or commas, and must fit its type. A date must be as 2026-01-31",
    "get_json_object": "The text must be valid JSON, and the path must have its keys with the same capitals",
    "regexp_extract": "Try the pattern on one value. Each backslash needs a second one",
}
_BEFORE = re.compile(rf"(?<![\w.`])({'|'.join(_REMEDIES)})\s*\(\s*\Z", re.IGNORECASE)
_AFTER = re.compile(rf"(?:\s*,\s*(?!`)(?:{sql.QUOTED}|-?\d+))*\s*\)|\s+as\s+\w+(?:\([\d, ]+\))?\s*\)", re.IGNORECASE)
_EXPECT_NULL = (exp.Coalesce, exp.Case, exp.If, exp.Count)
_CHOOSE = (exp.Where, exp.Having, exp.Join, exp.Case, exp.If)
_HAS_A_VALUE = re.compile(r"(?:TRIM\()?[\w.`]+\)? <> ''|NOT [\w.`]+ IS NULL")
_OF_PARTS = ("get_json_object", "regexp_extract")
"""They look for a part that many values may lack."""


@dataclass(frozen=True, slots=True)
class Call:
    """A function of Hive around one text column of a table. `rest` has its constants and its closing bracket."""

    name: str
    column: str
    rest: str
    origin: Origin

    def __str__(self) -> str:
        return f"{self.name}({self.column}{self.rest}"

    @property
    def compares(self) -> bool:
        return _REMEDIES[self.name] == _OF_ORDER

    @property
    def trial(self) -> str:
        """Of the table's own column. A function for days is tried as to_date: its constant may be at fault."""
        column = statements.quoted(self.origin.column)
        if self.compares:
            return f"cast({column} AS double)"
        return f"to_date({column})" if _REMEDIES[self.name] == _OF_DAY else f"{self.name}({column}{self.rest}"


@dataclass(frozen=True, slots=True)
class Trials:
    """`unread` has the calls that failed on rows that the query uses. `remarks` has what is less sure."""

    unread: tuple[str, ...] = ()
    remarks: tuple[str, ...] = ()


def calls(seen: Explained) -> list[Call]:
    """The first few. Not those that are meant to fail at times, nor those behind a view, which may hide rows."""
    query, found = seen.query, dict[tuple[str, str], Call]()
    in_views = {one.name for tree in lineage.trees(query, seen.tables)[1:] for one in tree.find_all(exp.Table)}
    tests = (one for one in query.tree.find_all(exp.RegexpLike, exp.Like, exp.Length) if one.find_ancestor(*_CHOOSE))
    looked_at = {column.name for test in tests for column in test.find_all(exp.Column)}
    looked_at |= {column.name for one in query.tree.find_all(exp.Is) for column in _in_functions(one)}
    expected = {column.name for one in query.tree.find_all(*_EXPECT_NULL) for column in one.find_all(exp.Column)}
    for _, select in lineage.selects(query, seen.tables):
        for column in find_all_in_scope(select.tree, exp.Column):
            if not ((origin := select.origin(column)) and origin.is_text and origin.table.has_files):
                continue
            if origin.table.name in in_views or {column.name, origin.column} & looked_at:
                continue
            named = column.find_ancestor(exp.Alias)
            is_passed_on = named and named.alias in expected and select.tree is not query.tree
            if (around := _around(query, column)) and not is_passed_on and not column.find_ancestor(*_EXPECT_NULL):
                call = Call(around[0], column.name, around[1], origin)
                if not (call.compares and origin.is_key):
                    found.setdefault((origin.table.full_name, call.trial), call)
    return sorted(found.values(), key=lambda call: call.compares)[:MOST_CALLS]


def _around(query: Query, column: exp.Column) -> tuple[str, str] | None:
    """The `name` and `rest` of a call on this column. They come from the text: sqlglot renames functions."""
    first, last = column.parts[0].meta, column.parts[-1].meta
    if "start" not in first or "end" not in last:
        return None
    before = _BEFORE.search(query.text[: first["start"]][-80:])
    after = _AFTER.match(query.text, last["end"] + 1)
    return (before[1].lower(), after[0]) if before and after else None


def _in_functions(node: exp.Expr) -> Iterator[exp.Column]:
    return (column for one in node.find_all(exp.Func) for column in one.find_all(exp.Column))


def trials(hive: Hive, seen: Explained, most_bytes: int) -> Trials:
    """One run for each call, without the query's conditions. Each reads at most so much. Raises Unreachable."""

    @cache
    def prover(table: str) -> Prover:
        return Prover(hive, replace(seen, tables={table: seen.tables[table]}), most_bytes)

    unread, remarks = [], []
    for call in calls(seen):
        values = f"substr({statements.quoted(call.origin.column)}, 1, {SHOWN_CHARACTERS}), {call.trial}"
        try:
            said = note(call, prover(call.origin.table.full_name).first_rows(call.origin, values, ROWS))
        except NotRun as e:
            remarks.append(f"bdops did not try `{call}`: {e.message}")
            continue
        except StatementFailed:
            remarks.append(f"bdops tried `{call}`, and Hive failed. Its error can quote a row: see HiveServer2's log")
            continue
        if said and call.compares:  # Many take max only to pick one value of a group.
            remarks.append(said)
        elif said and may_leave_out(seen.query, call):
            remarks.append(f"{said}. That does no harm if the query's conditions leave those rows out")
        elif said:
            unread.append(said)
    return Trials(tuple(unread), tuple(remarks))


def may_leave_out(query: Query, call: Call) -> bool:
    """Whether it picks rows by more than the partition, the call itself, or that the column has a value."""
    table = call.origin.table
    # The trial reads the partitions of all its readings.
    keys = table.keys if sum(one.name == table.name for one in query.tree.find_all(exp.Table)) == 1 else ()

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


def note(call: Call, rows: Sequence[Sequence[Any]]) -> str | None:
    """`rows` have a text and what the call gives for it. Only the form of a text is told: it may be personal."""
    if call.compares:
        numbers = [number for _, number in sorted(rows, key=lambda row: row[0])]
        if None in numbers or numbers == sorted(numbers):
            return None
        return (
            f"`{call}` compares texts, so '9' comes after '10'. The first {plural(len(rows), 'value')} in "
            f"{call.origin.table.full_name} are numbers, and have another order as texts. {_OF_ORDER}"
        )
    failed = [text for text, result in rows if result in (None, "")]
    if not failed or len(failed) < (len(rows) if call.name in _OF_PARTS else len(rows) / 2):
        return None
    ((form, _),) = Counter(map(_form, failed)).most_common(1)
    such = "" if call.name in _OF_PARTS else f", such as {form!r} (9 is a digit, a is a letter)"
    return (
        f"`{call}` gives nothing for {len(failed)} of the first {plural(len(rows), 'value')} in "
        f"{call.origin.table.full_name}{such}. {_REMEDIES[call.name]}"
    )


def _form(text: str) -> str:
    return "".join("9" if one.isdigit() else one if one in punctuation + whitespace else "a" for one in text)
