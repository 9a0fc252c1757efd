"""Splits a log of any size into blocks, and searches a block for many texts at once."""

from __future__ import annotations

from bisect import bisect_right
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate, islice, repeat
from operator import add, itemgetter

BLOCK_CHARS = 256 << 10
_LINES_PER_STEP = 256
"""The size of a block is checked after this many lines."""


def blocks(lines: Iterable[str]) -> Iterator[list[str]]:
    """Yield the lines in lists of about BLOCK_CHARS characters."""
    remaining = iter(lines)
    block: list[str] = []
    chars = 0
    while step := list(islice(remaining, _LINES_PER_STEP)):
        block += step
        chars += count_chars(step)
        if chars >= BLOCK_CHARS:
            yield block
            block, chars = [], 0
    if block:
        yield block


def count_chars(lines: Sequence[str]) -> int:
    """Return the length of the lines, with their line ends."""
    return sum(map(len, lines)) + len(lines)


class TextSearch:
    """Finds fixed texts in lines, in one pass whatever their number."""

    def __init__(self, texts: Iterable[str]) -> None:
        from ahocorasick_rs import BytesAhoCorasick, Implementation  # A check of healthy servers reads no log.

        self._texts = sorted(set(texts) - {""})
        self._matcher = BytesAhoCorasick(list(map(_encode, self._texts)), implementation=Implementation.DFA)

    def texts_in(self, text: str) -> set[str]:
        """Return the texts that occur in a text."""
        return {self._texts[index] for index in self._search([text], overlapping=True)[0]}

    def matching_lines(self, lines: Sequence[str]) -> list[int]:
        """Return the indexes of the lines that contain any of the texts, in order."""
        return list(dict.fromkeys(self._search(lines, overlapping=False)[1]))

    def lines_by_text(self, lines: Sequence[str]) -> dict[str, list[int]]:
        """Return, for each text that occurs, the line index of each occurrence, in order."""
        indexes: list[list[int]] = [[] for _ in self._texts]
        for text, line in zip(*self._search(lines, overlapping=True), strict=True):
            indexes[text].append(line)
        return {text: matches for text, matches in zip(self._texts, indexes, strict=True) if matches}

    def _search(self, lines: Sequence[str], *, overlapping: bool) -> tuple[Iterable[int], Iterable[int]]:
        """Return the index of the text, and the index of the line, of each occurrence."""
        text = "\n".join(lines)
        matches = self._matcher.find_matches_as_indexes(_encode(text), overlapping=overlapping)
        if not matches:
            return (), ()
        lengths = map(len, lines if text.isascii() else map(_encode, lines))
        return map(itemgetter(0), matches), line_indexes(lengths, map(itemgetter(1), matches))


def line_indexes(lengths: Iterable[int], offsets: Iterable[int]) -> Iterator[int]:
    """Return the index of the line at each offset, in a text whose lines have these lengths."""
    return map(bisect_right, repeat(list(accumulate(map(add, lengths, repeat(1))))), offsets)


def _encode(text: str) -> bytes:
    return text.encode(errors="surrogatepass")


class Tail:
    """The last lines of a log, limited in number and in total length."""

    def __init__(self, *, max_lines: int, max_chars: int) -> None:
        self._max_lines, self._max_chars = max_lines, max_chars
        self._blocks: deque[tuple[list[str], int]] = deque()
        self._lines = self._chars = self._added = 0

    def extend(self, block: list[str]) -> None:
        """Append lines, and drop the oldest blocks that lie wholly beyond a limit."""
        self._blocks.append((block, count_chars(block)))
        self._added += len(block)
        self._lines += len(block)
        self._chars += self._blocks[-1][1]
        while True:
            oldest, chars = self._blocks[0]
            if self._lines - len(oldest) < self._max_lines and self._chars - chars < self._max_chars:
                return
            self._blocks.popleft()
            self._lines -= len(oldest)
            self._chars -= chars

    def lines(self) -> list[str]:
        """Return the lines that fit both limits, oldest first."""
        lines = [line for block, _ in self._blocks for line in block][-self._max_lines :]
        fitting = bisect_right(list(accumulate(len(line) + 1 for line in reversed(lines))), self._max_chars)
        return lines[-max(1, fitting) :]

    @property
    def is_cut(self) -> bool:
        return len(self.lines()) < self._added

    def __bool__(self) -> bool:
        return self._added > 0
