"""Explains why Hive does not compile a statement.

One Hive error can have many causes, and a log rule can only list them. The words at the error's position in the
statement show which one applies.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from difflib import get_close_matches
from itertools import takewhile

from sqlglot import exp
from sqlglot.optimizer.scope import find_all_in_scope

from bdops.components.hive.advisor import reading, sql
from bdops.components.hive.advisor.keywords import FOREIGN_FUNCTIONS, RESERVED
from bdops.components.hive.checks.verdicts import diagnose_error
from bdops.core.units import format_list

_NO_NAMES = {
    *("null", "true", "false", "current_date", "current_timestamp", "select", "distinct", "and", "or", "not"),
    *("array", "from", "all", "none", "current", "preceding", "following"),
}
"""Reserved words that can appear in place of a name, but are rarely meant as one."""
_BEFORE_A_NAME = {"select", "distinct", ",", "(", "where", "and", "or", "by", "on", "when", "from", "join", "as", "="}
_CLAUSES = ("select", "from", "where", "group", "having", "order", "limit")
_AFTER_A_NAME = {"", ",", ")", "=", "<", ">", "!", ".", "as", "is", "in", "like", "between", "desc", *_CLAUSES[1:]}
_OTHER_TYPES = {
    **dict.fromkeys(("text", "nvarchar", "varchar2"), "STRING"),
    **dict.fromkeys(("signed", "unsigned", "int8", "long"), "BIGINT"),
    "datetime": "TIMESTAMP",
    "number": "DECIMAL(precision, scale)",
    "bool": "BOOLEAN",
}
_FOREIGN = {
    r" : : ": "Hive has no `::`. Write CAST(value AS type)",
    r"^(?:select|distinct) top ": "Hive has no TOP. Write LIMIT at the end",
    r"\bfetch (?:first|next)\b": "Hive has no FETCH. Write LIMIT",
    r"\bilike\b": "Hive has no ILIKE. Write `lower(value) LIKE` with a pattern in lower case",
    r"\bcollate\b": "Hive has no COLLATE. To ignore case, apply lower() to both sides",
    r"^as (?:var)?char \)": "CHAR and VARCHAR need a length in Hive. STRING has none",
    r"\b(?:group|order) by all\b": "Hive has no BY ALL. Name the columns",
    r"= none\b": "NONE is a reserved word. If this is Python's None, write IS NULL",
}
"""Syntax of other databases, by a pattern for the five words around the error."""
_TODAY = ("sysdate", "curdate", "today", "utc_date", "now")
_PLACE = re.compile(r"\b[Ll]ine (\d+):(\d+)")
_SHOWN = re.compile(r" \[at: (.*)]\Z")
_NO_COLUMN = re.compile(r"\[Error 1000[24]\].*? reference '([^']+)'(?:: \(possible column names are: ([^)]*))?")
_CHARACTER = re.compile(r"character '(.)' not supported here")


@dataclass(frozen=True, slots=True)
class _Words:
    """The words of a statement in lower case. The parser stopped at index `at`, which may be past the end."""

    each: tuple[str, ...]
    at: int

    def __getitem__(self, shift: int) -> str:
        """Return the word at this distance from the error, or "" outside the statement."""
        return self.each[self.at + shift] if 0 <= self.at + shift < len(self.each) else ""

    @property
    def before(self) -> list[str]:
        """The preceding words at the same level of parentheses."""
        levels: list[list[str]] = [[]]
        for word in self.each[: self.at]:
            if word == "(":
                levels.append([])
            elif word == ")" and levels[1:]:
                levels.pop()
            else:
                levels[-1].append(word)
        return levels[-1]

    @property
    def since_clause(self) -> list[str]:
        return list(takewhile(lambda word: word not in _CLAUSES, reversed(self.before)))

    @property
    def clause(self) -> str:
        return next((word for word in reversed(self.before) if word in _CLAUSES), "")


def next_step(error: str, statement: sql.Statement) -> str | None:
    """Diagnose the error from the statement if possible, and otherwise from the log rules."""
    if name := reading.foreign_function(statement, error):
        return (
            f"Hive has no {name}(). The closest is {FOREIGN_FUNCTIONS[name]}. If it is your own function, put "
            "its CREATE TEMPORARY FUNCTION before the query"
        )
    return cause(error, statement.text) or general_advice(error)


def general_advice(error: str) -> str | None:
    hint = diagnose_error(error)
    return str(hint) if hint else None


def cause(error: str, text: str) -> str | None:
    """Return what to change in the statement. `error` is Hive's message after `sql.placed`."""
    start = _start(error, text)
    if start is None:
        return None
    if "ParseException" in error:
        matches = [match for match in sql.WORD.finditer(text) if match[1]]
        words = _Words(tuple(match[1].lower() for match in matches), sum(word.end() <= start for word in matches))
        causes = (
            *_diagnose_punctuation(error, words),
            *_diagnose_names(words),
            *_diagnose_dialect(words),
            *_diagnose_clauses(error, words),
        )
        return next(iter(causes), None)
    column = _column_at(text, start)
    if not (column and (select := column.parent_select)):
        return None
    if "[Error 10025]" in error:
        return _diagnose_grouping(column, select)
    missing = _NO_COLUMN.search(error)
    return next(_diagnose_column(column, select, missing[1].lower(), missing[2] or ""), None) if missing else None


def _start(error: str, text: str) -> int | None:
    """Return the error's offset in the text, or None if it refers to another text, such as a view's."""
    place, lines = _PLACE.search(error), text.split("\n")
    if not place or not 0 < int(place[1]) <= len(lines) or "definition of VIEW" in error:
        return None
    start = sum(len(line) + 1 for line in lines[: int(place[1]) - 1]) + int(place[2])
    shown, rest = _SHOWN.search(error), text[start:].strip()
    return start if (rest.startswith(shown[1].split()[0]) if shown else "<EOF>" in error and not rest) else None


def _diagnose_punctuation(error: str, words: _Words) -> Iterator[str]:
    odd = _unsupported_character(error, words)
    if odd == "#":
        yield "A comment begins with `--` in Hive, not with `#`"
    if not odd.isascii():
        name = f"U+{ord(odd):04X} ({unicodedata.name(odd, 'no name').lower()})"
        how = "A name with it needs backticks" if odd.isalpha() else "Retype it as a plain ASCII character or space"
        yield f"Hive accepts {name} only in quotes or backticks. {how}"
    opened, closed = words.each.count("("), words.each.count(")")
    if opened != closed:
        yield f"The statement has {opened} `(` and {closed} `)`"
    for n in (-1, 0):
        if words[n] in (",", "and", "or", ".") and _ends_a_list(words, n + 1):
            yield f"Nothing follows the `{words[n].upper()}`. Remove it, or add what is missing"
    if words[0] == "," and words.clause in ("where", "having") and not {"case", "by"} & {*words.since_clause}:
        yield "Conditions are joined by AND or OR, and a number has no comma in it"
    if "KW_END" in error and words.each.count("case") > words.each.count("end"):
        yield "A CASE lacks its END"


def _unsupported_character(error: str, words: _Words) -> str:
    # Hive may skip such a character and stop at the next word.
    near = (char for n in (-2, -1, 0) if words[n][:1] not in "'\"`" for char in words[n] if not char.isascii())
    reported = match[1] if (match := _CHARACTER.search(error)) else next(near, "")
    # Hive reports the character in upper case.
    return next((char for word in words.each for char in word if char.upper() == reported), reported)


def _ends_a_list(words: _Words, n: int) -> bool:
    """Return False for a keyword that is used as a name, as in `id, order FROM`."""
    return words[n] in ("", ")", ",") or (words[n] in _CLAUSES and words[n + 1] not in _AFTER_A_NAME)


def _diagnose_names(words: _Words) -> Iterator[str]:
    for n in (0, -1, 1):
        word, last, then = words[n], words[n - 1], words[n + 1]
        if word.startswith("_") and not then.startswith("'"):  # _utf8'a' is a string literal.
            yield f"A name that begins with `_` needs backticks: `{word}`"
        is_type = (last, then, words.clause) == ("as", ")", "")
        is_name = (last in _BEFORE_A_NAME and then in _AFTER_A_NAME) or "." in (last, then)
        if word in RESERVED - _NO_NAMES and is_name and not is_type:
            yield f"{word.upper()} is a reserved word. As a name it needs backticks: `{word}`"
        if last == "as" and word[:1] in ("'", '"'):
            yield f"Hive reads {word} as a string. Put a name into backticks"


def _diagnose_dialect(words: _Words) -> Iterator[str]:
    near = " ".join("''" if words[n].startswith(("'", '"', "`")) else words[n] for n in range(-2, 3))
    yield from (text for pattern, text in _FOREIGN.items() if re.search(pattern, near))
    for n in (0, -1):
        if words[n - 1] == "as" and words[n + 1] in ("(", ")") and words[n] in _OTHER_TYPES and not words.clause:
            yield f"Hive has no type {words[n].upper()}. Use {_OTHER_TYPES[words[n]]}"


def _diagnose_clauses(error: str, words: _Words) -> Iterator[str]:
    now, last = words[0], words.clause
    if "in subquery source" in error and words[-1] == ")":
        yield "A subquery in FROM needs an alias after its `)`: a name without quotes that is no reserved word"
    if now in _CLAUSES[2:] and last in _CLAUSES[2:] and _CLAUSES.index(now) <= _CLAUSES.index(last):
        yield "Each clause comes once, in this order: WHERE, GROUP BY, HAVING, ORDER BY, LIMIT"
    if now in ("join", "left", "right", "inner", "full", "lateral") and last in _CLAUSES[2:] and words[1] != "(":
        yield f"Each JOIN and LATERAL VIEW goes before {last.upper()}"
    is_after_alias = _is_plain(words[-1]) and (_is_plain(words[-2]) or words[-2] in ("as", ")"))
    if last == "select" and is_after_alias and _is_plain(now):
        yield (
            f"Hive took `{words[-1]}` for an alias, and `{now}` cannot follow that. A comma or FROM may be "
            "missing or misspelled. An alias with a space needs backticks"
        )


def _is_plain(word: str) -> bool:
    return word.isidentifier() and word not in RESERVED


def _column_at(text: str, start: int) -> exp.Column | None:
    tree = sql.tree_of(text)
    columns = tree.find_all(exp.Column) if tree else ()
    return next((column for column in columns if any(part.meta.get("start") == start for part in column.parts)), None)


def _diagnose_grouping(column: exp.Column, select: exp.Select) -> str | None:
    group = select.args.get("group")
    if group and any(expression.is_int for expression in group.expressions):
        return (
            "Hive takes a number in GROUP BY for a constant, not for a position. Name the columns, or "
            "`SET hive.groupby.position.alias=true`"
        )
    return None


def _diagnose_column(column: exp.Column, select: exp.Select, name: str, possible: str) -> Iterator[str]:
    """`name` is the part of the column that Hive does not know. `possible` lists the names that it does know."""
    if "." in name == column.name and name.rpartition(".")[2] in possible.split(", "):
        yield (
            f"Hive takes `{name}` for one name, so quote each part separately. If a tool took it from a result, "
            "set `hive.resultset.use.unique.column.names=false` for that tool"
        )
    clause = next(key for key, value in select.args.items() if _holds(value, column))
    window = column.find_ancestor(exp.Window, exp.Select)
    if isinstance(window, exp.Window) and clause in ("where", "group", "having", "joins"):
        yield "A window function is evaluated after that clause. Select it in a subquery, and use its alias outside"
    if name != column.name:
        sources = find_all_in_scope(select, exp.Table, exp.Subquery, exp.Lateral)
        yield from _diagnose_qualifier(name, [source for source in sources if source.alias_or_name], clause)
    else:
        yield from _similar_names(column, select, clause, possible)
        yield from _out_of_scope(column, select, clause)


def _similar_names(column: exp.Column, select: exp.Select, clause: str, possible: str) -> Iterator[str]:
    name = column.name
    aliases = {
        value.alias for value in select.expressions if isinstance(value, exp.Alias) and not _holds(value, column)
    }
    if not column.table and clause not in ("order", "having") and name in aliases:
        yield f"{name} is an alias of this SELECT, and not known there yet. Repeat its expression, or use a subquery"
    if name in _TODAY:
        yield f"Hive has no {name}. Use current_date or current_timestamp"
    known = [
        word for word in re.findall(r"(\w+)(?:, |\Z)", possible) if word != name and abs(len(word) - len(name)) < 2
    ]
    if similar := get_close_matches(name, known, 1, 0.7):
        yield f"There is no column {name}. The most similar name is `{similar[0]}`"


def _out_of_scope(column: exp.Column, select: exp.Select, clause: str) -> Iterator[str]:
    if clause == "order" and (select.args.get("distinct") or select.args.get("group")):
        yield "After DISTINCT or GROUP BY, ORDER BY sees only what is selected or grouped"
    if column.table and (clause in ("where", "joins") or (clause == "expressions" and not select.args.get("group"))):
        yield f"{column.table} has no column {column.name}. DESCRIBE the table. A subquery has only what it selects"
    test = column.parent
    if not column.table and isinstance(test, exp.EQ | exp.NEQ | exp.Like | exp.In) and test.this is not column:
        yield "That is not a column here. If it is a string, put it in quotes. If it is in another table, join it"


def _holds(part: object, node: exp.Expr) -> bool:
    parts = part if isinstance(part, list) else [part]
    return any(part is node for each in parts if isinstance(each, exp.Expr) for part in each.walk())


def _diagnose_qualifier(name: str, sources: Sequence[exp.Expr], clause: str) -> Iterator[str]:
    tables = [source for source in sources if isinstance(source, exp.Table)]
    names = [source.alias_or_name for source in sources]
    if name in names:
        if clause == "order":
            yield f"Here ORDER BY sees only the names that the SELECT gives. Select the column, and drop `{name}.`"
    elif any(table.db == name for table in tables):
        yield f"Hive takes `table.column`, and not `database.table.column`. Drop `{name}.`"
    elif alias := next((table.alias for table in tables if table.name == name), None):
        yield f"{name} has the alias {alias}, and is known only by that"
    elif names:
        yield f"That SELECT has no table and no struct called {name}. Its FROM has {format_list(names, 5)}"
