"""Splits a script as beeline does, and fills in its variables. Pure.

Not by sqlglot: a path after ADD JAR or a value after SET is no SQL, and may have a `/*` or a single quote.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from bdops.components.hive.advisor.sql import COMMENT, QUOTED, VARIABLE, Statement, without_comments
from bdops.errors import UsageError

_COMMENT = rf"{COMMENT}|/\*.*?\*/"
_BETWEEN = re.compile(rf"(?:[\s;]+|{_COMMENT}|!(?!run )[^\n;]*)*", re.DOTALL)
"""A line that starts with `!` is for beeline or the shell."""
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
"""Those that shape a plan or a result. Others name code, folders or servers, or change how Hive answers.

For `hive.optimize.cte` even EXPLAIN makes a temporary table.
"""
_OF_A_RUN = re.compile(r"(?:hive\.(?!merge\.|cli\.|query\.name)|tez\.(?!job\.name))[\w.-]+")
"""Settings that may change how a statement runs, and of which no other note speaks."""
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
"""A value that names itself twice would grow without end."""


def statements(script: str, *, database: str, name: str, variables: Mapping[str, str] | None = None) -> list[Statement]:
    """The statements of a script, named `NAME:LINE`. USE, SET and RESET are not among them: they hold for the rest.

    A variable without a value stays in its text. Raises UsageError for an open quote, or a SET without its end.
    """
    values = dict(variables or {})
    so_far = Statement(name="", text="", database=database, functions=frozenset())
    found: list[Statement] = []
    for line, written in _split(script, name):
        text = _filled(written, values)
        if _SWALLOWS.match(without_comments(text)):
            why = "this SET has no semicolon, so Hive takes the next statement for its value"
            raise UsageError(why, where=f"{name}:{line}", hint="put a ; after the value")
        if use := _USE.fullmatch(text):
            so_far = replace(so_far, database=use[1] if VARIABLE.search(text) else use[1].lower())
        elif setting := _SET.fullmatch(text):
            key, value = setting[1].removeprefix("hiveconf:"), setting[2].strip()
            values[key] = value = re.sub(r"\s+--[^'\"\n]*$", "", value)
            settings = {one: said for one, said in so_far.settings.items() if one != key}
            passed = {key: value} if _SETTING.fullmatch(f"{key}={value}") else {}
            withheld = so_far.withheld - {key} | ({key} if _OF_A_RUN.fullmatch(key) and not passed else set())
            so_far = replace(so_far, settings=settings | passed, withheld=withheld)
        elif reset := _RESET.match(text):
            keys = reset[1].partition("--")[0].split() or [*so_far.settings, *so_far.withheld]
            settings = {key: value for key, value in so_far.settings.items() if key not in keys}
            so_far = replace(so_far, settings=settings, withheld=so_far.withheld.difference(keys))
        else:
            place = f"{name}:{line}"
            # Several statements may stand in one line.
            taken = sum(one.name.partition("#")[0] == place for one in found)
            place, used = f"{place}#{taken + 1}" if taken else place, tuple(dict.fromkeys(VARIABLE.findall(written)))
            found.append(replace(so_far, name=place, text=text, variables=used))
            code = without_comments(text.lower())
            so_far = replace(so_far, changed=so_far.changed.union(_WRITES.findall(code)))
            if made := _MAKES.match(text):
                so_far = replace(so_far, made={**so_far.made, made[1].lower(): text})
            elif INCLUDE.match(text):
                so_far = replace(so_far, functions=None)
            elif so_far.functions is not None:
                so_far = replace(so_far, functions=so_far.functions.union(_FUNCTION.findall(code)))
    return found


def _split(script: str, name: str) -> Iterator[tuple[int, str]]:
    """Each statement with the number of its first line."""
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
            raise UsageError("this SQL cannot be read", where=name, hint="is a quote left open?")
        yield line, text.rstrip()


def _filled(text: str, values: Mapping[str, str]) -> str:
    """A value may have variables itself. One that is given without a prefix serves for each prefix."""

    def value(variable: re.Match[str]) -> str:
        names = (f"hivevar:{variable[1]}", variable[1], variable[1].rpartition(":")[2])
        return next((values[name] for name in names if name in values), variable[0])

    for _ in range(_MOST_NESTED):
        text, before = VARIABLE.sub(value, text), text
        if text == before or len(text) > _LONGEST:
            break
    return text
