"""Selects the lines of a log that contain a known text, each with its exception and causes."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from itertools import chain

from bdops.logs.entries import EXCEPTION, LEVEL
from bdops.logs.search import TextSearch, blocks
from bdops.logs.text import CLASS_SHARING, is_plain, plain

_FRAME = "\tat "
"""Most lines of a stack trace begin with this, and need no further test."""
_STACK = r"\s*(?:at |\.{3} \d+ |Suppressed: )|\t| {4}"
_CRASH = r" *\d+# |#(?: |$)"
"""A frame of a C++ server, or a line of a JVM crash report."""
_EXCEPTION_LINE, _STACK_LINE = re.compile(EXCEPTION), re.compile(_STACK)
_CONTINUATION = re.compile(rf"(?P<exception>{EXCEPTION})|(?P<crash>{_CRASH})|{_STACK}")


def relevant_lines(lines: Iterable[str], search: TextSearch) -> Iterator[str]:
    """Return the lines that the search finds, each with what was thrown and what caused that.

    Stack frames are left out, except those of a crash. A frame that the search finds comes with its exception.
    Entries in JSON become plain lines. An empty line separates an exception from an entry that did not throw it.
    """
    return chain.from_iterable(map(_Filter(search).select, blocks(lines)))


class _Filter:
    """Visits only the lines that the search finds, and the stack traces below them."""

    def __init__(self, search: TextSearch) -> None:
        self._search = search
        self._selected: list[str] = []
        self._in_entry = False
        self._next_entry = ""
        """The line that ended the last selected entry."""
        self._last_line = ""

    def select(self, block: list[str]) -> list[str]:
        """Return the relevant lines of the next block."""
        self._selected = []
        index = 0
        for match_index in (*self._search.matching_lines(block), len(block)):
            while index < match_index and self._in_entry:
                if block[index][:4] != _FRAME:
                    self._visit(block, index, is_found=False)
                index += 1
            if match_index < len(block):
                self._visit(block, match_index, is_found=True)
            index = match_index + 1
        self._last_line = block[-1]
        return self._selected

    def _visit(self, block: list[str], index: int, *, is_found: bool) -> None:
        raw, above = block[index], block[index - 1] if index else self._last_line
        if is_plain(raw):
            self._take(raw, above, is_found)
            return
        lines = list(plain(raw))
        matching = set(self._search.matching_lines(lines))
        for number, line in enumerate(lines):
            if number in matching or not line.startswith(_FRAME):
                self._take(line, above, number in matching and not CLASS_SHARING.match(line))
            above = line

    def _take(self, line: str, above: str, is_found: bool) -> None:
        if self._in_entry and is_found:
            self._selected.append(line)
        elif self._in_entry:
            if not (continuation := _CONTINUATION.match(line)):
                self._in_entry, self._next_entry = False, line
            elif continuation.lastgroup:
                self._selected.append(line)
        elif is_found:
            if _CONTINUATION.match(line):
                self._selected += self._lead_in(line, above)
            self._selected.append(line)
            self._in_entry = True

    def _lead_in(self, line: str, above: str) -> tuple[str, ...]:
        """Return what precedes an exception or a frame whose entry was not selected."""
        is_frame = _STACK_LINE.match(line)
        if is_frame and _EXCEPTION_LINE.match(above := ("", *plain(above))[-1]):
            return "", above
        return ("",) if (is_frame or _EXCEPTION_LINE.match(line)) and LEVEL.search(self._next_entry) else ()
