"""Parses a plain EXPLAIN into the structure of EXPLAIN FORMATTED.

Hive 4.0 fails to write its optimized plan as JSON if a partitioned table lacks statistics for a column. It then shows
an unoptimized plan, which is not the one that runs. The text form is correct, but has no more detail than the JSON of
Hive 2, so `old_plan` adds the rest.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import dropwhile
from typing import Any

from bdops.components.hive.advisor.plan import operators

AS_TEXT = {"hive.explain.user": "false"}
_FIELD = re.compile(r"([^:]+:)(?: (.*))?", re.DOTALL)
_TYPED = re.compile(r"\(type: [^']*\)\Z")
_END = re.compile(r"'(?:\w+ Output Operator|HashTable Sink Operator|ListSink|Dummy Store)': ")
_EDGE = re.compile(r"(\w+ \d+) \((\w+)\)")


@dataclass(frozen=True, slots=True)
class _Line:
    depth: int
    text: str
    below: list[_Line] = field(default_factory=list)


def stages(lines: Iterable[str]) -> dict[str, Any]:
    """Parse the STAGE PLANS of an EXPLAIN that ran with AS_TEXT. Raises ValueError if they are incomplete."""
    path = [top := _Line(0, "")]
    for line in _whole(dropwhile(lambda item: item.strip() != "STAGE PLANS:", lines)):
        if line.strip() and (depth := len(line) - len(line.lstrip())):
            while path[-1].depth >= depth:
                path.pop()
            path[-1].below.append(new := _Line(depth, line.strip()))
            path.append(new)
    by_stage = {stage.text.removeprefix("Stage: "): _named(stage.below) for stage in top.below}
    # A constant can look like a plan line. Whatever follows it would be lost, including a join without a key.
    is_cut = not all(_END.search(str(scan)) for scan in operators(by_stage, "TableScan"))
    if is_cut or not by_stage or not all(stage.text.startswith("Stage: ") for stage in top.below):
        raise ValueError("its text is cut, perhaps by a line break in a constant")
    return by_stage


def _whole(lines: Iterable[str]) -> list[str]:
    """Rejoin constants that contain line breaks.

    Quotes are unreliable: Hive escapes none, and ends a line at Ctrl-A.
    """
    whole: list[str] = []
    for line in lines:
        if whole and "'" in whole[-1] and not _TYPED.search(whole[-1]) and not line.startswith((" " * 8, "  Stage: ")):
            whole[-1] += f"\n{line}"
        else:
            whole.append(line)
    return whole


def _named(lines: Iterable[_Line]) -> dict[str, Any]:
    return {line.text: _fields(line.below) for line in lines}


def _fields(lines: Iterable[_Line]) -> dict[str, Any]:
    """Parse a vertex or operator. A line that is not `name: value` starts a child operator."""
    fields: dict[str, Any] = {}
    children = []
    for line in lines:
        if not (text := _FIELD.fullmatch(line.text)):
            children.append(_named([line]))
        elif text[1].endswith(" Tree:"):  # A merge join has one tree for each side.
            fields.setdefault(text[1], []).extend(_named([child]) for child in line.below)
        else:
            fields[text[1]] = _value(text[1], text[2], line.below)
    return fields | ({"children": children if children[1:] else children[0]} if children else {})


def _value(name: str, text: str | None, below: list[_Line]) -> object:
    if text is not None:
        return {"outputColumnNames:": text.split(", "), "aggregations:": [text]}.get(name, text)
    if name == "Vertices:":
        return _named(below)
    if name == "Edges:":
        edges = (line.text.partition(" <- ") for line in below)
        return {to: [{"parent": edge, "type": kind} for edge, kind in _EDGE.findall(some)] for to, _, some in edges}
    if name in ("keys:", "input vertices:"):
        return dict(line.text.partition(" ")[::2] for line in below)
    return " ".join(line.text for line in below)
