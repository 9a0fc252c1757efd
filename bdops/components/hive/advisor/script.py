"""Splits a script as Beeline does, and substitutes its variables.

sqlglot cannot do this: a path after ADD JAR or a value after SET is not SQL, and may contain `/*` or a single quote.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from bdops.components.hive.advisor.sql import COMMENT, QUOTED, VARIABLE, Statement, without_comments
from bdops.errors import UsageError

_COMMENT = rf"{COMMENT}|/\*.*?\*/"
_BETWEEN = re.compile(rf"(?:[\s;]+|{_COMMENT}|!(?!run )[^\n;]*)*", re.DOTALL)
"""A line that starts with `!` is for Beeline or the shell."""
_RUN = re.compile(r"!run [^\n;]*")
_PIECE = re.compile(rf"""(?P<comment>{_COMMENT})|{QUOTED}|\w+|[^;'"`]""", re.DOTALL)
_NO_SQL = re.compile(r"""(?:set|add|dfs|source)\s(?:(?<=[=\s])(?:'[^'\n]*'|"[^"\n]*")|[^;])*""", re.IGNORECASE)
_SET = re.compile(r"set\s+([^\s=]+)\s*=(.*)", re.IGNORECASE | re.DOTALL)
_SWALLOWS = re.compile(
    r"set\s+(?:hive|tez|mapred|mapreduce)\.[\w.-]+\s*=[ \t]*[\w.-]+\s*\n\s*(?:select|insert|with|from|create)\s",
    re.IGNORECASE,
)
_RESET = re.compile(r"reset\b([\w\s.-]*)", re.IGNORECASE)
_USE = re.compile(rf"use\s+`?([^\s`]+)`?(?:\s|{COMMENT})*", re.IGNORECASE)
_SETTING = re.compile(
    r"(?:hive\.(?:auto\.convert|cbo|compute|convert\.join|exec\.(?:reducers|dynamic|max|parallel)|fetch\.task|groupby"
    r"|join|limit|map|mapjoin|multigroupby|optimize(?!\.cte)|orderby|ppd|resultset|skewjoin|stats\.fetch|strict"
    r"|vectorized|tez\.(?:auto|bucket|cartesian|container|dynamic|max|min))|tez\.grouping|mapred(?:uce)?)\b[\w.-]*"
    r"=(?:-?[0-9]{1,19}(?:\.[0-9]+)?|(?i:true|false))"
    r"|(?:hive\.(?:execution\.engine|fetch\.task\.conversion|mapred\.mode|exec\.dynamic\.partition\.mode)"
    r"|tez\.queue\.name)=[\w-]+|hive\.support\.quoted\.identifiers=(?:none|column)"
    r"|hive\.vectorized\.adaptor\.usage\.mode=(?:none|chosen|all)"
    r"|parquet\.column\.index\.access=(?i:true|false)"
    r"|hive\.local\.time\.zone=[\w/+:-]+"
)
"""The settings that affect a plan or result. Others name code, directories or servers, or change Hive's output.

`hive.optimize.cte` is excluded because even EXPLAIN then creates a temporary table.
"""
_OF_A_RUN = re.compile(r"(?:hive\.(?!merge\.|cli\.|query\.name)|tez\.(?!job\.name))[\w.-]+")
"""Settings that may change how a statement runs, and that no other note covers."""
_MAKES = re.compile(
    r"create\s+(?:(?:or|replace|temporary|external|transactional|managed)\s+)*(?:table|view)\s+"
    r"(?:if\s+not\s+exists\s+)?(?:[\w`]+\.)?`?(\w+)",
    re.IGNORECASE,
)
_FUNCTION = re.compile(r"create\s+(?:temporary\s+)?(?:function|macro)\s+(?:[\w`]+\.)?`?(\w+)")
INCLUDE = re.compile(r"(?:source|!run)\s", re.IGNORECASE)
_WRITES = re.compile(
    r"\b(?:(?:into|truncate)(?:\s+table)?|table|delete\s+from)\s+(?:if\s+(?:not\s+)?exists\s+)?(?:[\w`]+\.)?`?(\w+)"
)
_MOST_NESTED = 40
"""Hive's default for `hive.variable.substitute.depth`."""
_LONGEST = 1 << 20
"""Limits a value that refers to itself twice, which would grow without end."""


def statements(script: str, *, database: str, name: str, variables: Mapping[str, str] | None = None) -> list[Statement]:
    """Return the statements of a script, named `NAME:LINE`. USE, SET and RESET become context of later statements.

    A variable without a value stays in the text. Raises UsageError for an unclosed quote or an unterminated SET.
    """
    values = dict(variables or {})
    context = Statement(name="", text="", database=database, functions=frozenset())
    parsed: list[Statement] = []
    for line, written in _split(script, name):
        text, place = _filled(written, values), f"{name}:{line}"
        if _SWALLOWS.match(without_comments(text)):
            message = "this SET has no semicolon, so Hive takes the next statement for its value"
            raise UsageError(message, where=place, hint="Put a semicolon after the value.")
        if use := _USE.fullmatch(text):
            context = replace(context, database=use[1] if VARIABLE.search(text) else use[1].lower())
        elif setting := _SET.fullmatch(text):
            key = setting[1].removeprefix("hiveconf:")
            values[key] = re.sub(r"\s+--[^'\"\n]*$", "", setting[2].strip())
            context = _after_set(context, key, values[key])
        elif reset := _RESET.match(text):
            context = _after_reset(context, reset[1].partition("--")[0].split())
        else:
            if on_same_line := sum(statement.name.partition("#")[0] == place for statement in parsed):
                place += f"#{on_same_line + 1}"
            used = tuple(dict.fromkeys(VARIABLE.findall(written)))
            parsed.append(replace(context, name=place, text=text, variables=used))
            context = _after_statement(context, text)
    return parsed


def _after_set(context: Statement, key: str, value: str) -> Statement:
    context = _after_reset(context, [key])
    if _SETTING.fullmatch(f"{key}={value}"):
        return replace(context, settings={**context.settings, key: value})
    return replace(context, withheld=context.withheld | {key}) if _OF_A_RUN.fullmatch(key) else context


def _after_reset(context: Statement, keys: list[str]) -> Statement:
    keys = keys or [*context.settings, *context.withheld]
    settings = {key: value for key, value in context.settings.items() if key not in keys}
    return replace(context, settings=settings, withheld=context.withheld.difference(keys))


def _after_statement(context: Statement, text: str) -> Statement:
    code = without_comments(text.lower())
    context = replace(context, changed=context.changed.union(_WRITES.findall(code)))
    if created := _MAKES.match(text):
        return replace(context, made={**context.made, created[1].lower(): text})
    if INCLUDE.match(text) or context.functions is None:
        return replace(context, functions=None)
    return replace(context, functions=context.functions.union(_FUNCTION.findall(code)))


def _split(script: str, name: str) -> Iterator[tuple[int, str]]:
    """Yield each statement with the number of its first line."""
    end = 0
    while (between := _BETWEEN.match(script, end)) and (start := between.end()) < len(script):
        end, text, line = start, "", script.count("\n", 0, start) + 1
        if run := _RUN.match(script, start):
            end = run.end()
            yield line, run[0]
            continue
        if plain := _NO_SQL.match(script, start):
            end, text = plain.end(), plain[0]
        while piece := _PIECE.match(script, end):
            # A variable in a comment needs no value.
            end, text = piece.end(), text + (piece[0].replace("${", "{") if piece["comment"] else piece[0])
        if script[end : end + 1] not in ("", ";"):
            raise UsageError("this SQL cannot be read", where=name, hint="Check for an unclosed quote.")
        yield line, text.rstrip()


def _filled(text: str, values: Mapping[str, str]) -> str:
    """Substitute variables recursively. A value that is given without a prefix applies to every prefix."""

    def value(variable: re.Match[str]) -> str:
        names = (f"hivevar:{variable[1]}", variable[1], variable[1].rpartition(":")[2])
        return next((values[name] for name in names if name in values), variable[0])

    for _ in range(_MOST_NESTED):
        text, before = VARIABLE.sub(value, text), text
        if text == before or len(text) > _LONGEST:
            break
    return text
