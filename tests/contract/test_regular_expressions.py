"""Regular expressions give the same matches on every supported Python."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

import bdops

TOKEN = re.compile(r"\\.|\[(?:\\.|[^]\\])+\]|\(\?>|\(|\)(?:(?:[*+?]|\{+[\d,]+\}+)\+)?")
POSSESSIVE_END = re.compile(r"\)(?:[*+?]|\{+[\d,]+\}+)\+")


def unsafe_groups(line: str) -> Iterator[str]:
    """Yield the groups that have a possessive quantifier and are not atomic."""
    starts = []
    for token in TOKEN.finditer(line):
        if token[0].startswith("("):
            starts.append(token)
        elif token[0].startswith(")") and starts:
            start = starts.pop()
            if token[0] != ")" and start[0] != "(?>":
                yield line[start.start() : token.end()]


@pytest.mark.parametrize(
    ("pattern", "unsafe"),
    [(r"a(?:b(?!c))*+", [r"(?:b(?!c))*+"]), (r"(?>[)]|(?:x){1,5}+)++", [r"(?:x){1,5}+"]), (r"(?>a\))*+(?:b)*", [])],
)
def test_the_search_finds_nested_groups(pattern: str, unsafe: list[str]) -> None:
    assert list(unsafe_groups(pattern)) == unsafe


def test_a_group_with_a_possessive_quantifier_is_atomic() -> None:
    """Before Python 3.11.5, as on Debian 12, `(?:...)*+` can end at the wrong position (CPython gh-106052)."""
    files = [file for suffix in ("py", "yaml") for file in Path(bdops.__file__).parent.rglob(f"*.{suffix}")]
    lines = [(file, line) for file in files for line in file.read_text().splitlines() if POSSESSIVE_END.search(line)]
    assert [(file.name, group) for file, line in lines for group in unsafe_groups(line)] == []
