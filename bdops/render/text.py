"""Writes lines of text. On a terminal they wrap between words and hints are dim. In a pipe they are unchanged."""

from __future__ import annotations

import os
import re
from typing import TextIO
from unicodedata import combining, east_asian_width

from bdops.core.redaction import Verbatim, redact

BOLD, DIM, RED, GREEN, YELLOW, MAGENTA = "1", "2", "31;1", "32", "33", "35"
USUAL_COLUMNS = 80

_CODE = re.compile(r"\x1b\[[0-9;]*m")
_COMMAND = r"\S*`[^`]*`\S*|(?:^|(?<=[:;] )|(?<=then ))bdops (?:[^;.,]|[.,](?! ))*(?:;|$)"
_AMOUNT = r"\(?-?[\d.]+ (?:[KMGTP]iB|B|ms|[smhd%])(?![\w-])\S*"
_WORD = re.compile(rf"( *)({_COMMAND}|{_AMOUNT}|[^ ]+)")
"""A command counts as one word, because half of a pasted command is a different command."""


def terminal_columns(stream: TextIO) -> int | None:
    """Return the terminal's width from COLUMNS or its size, or None if the stream is not a terminal."""
    if not stream.isatty():
        return None
    if (configured := os.environ.get("COLUMNS", "")).isdecimal() and int(configured):
        return int(configured)
    try:
        return os.get_terminal_size(stream.fileno()).columns or USUAL_COLUMNS
    except (OSError, ValueError):
        return USUAL_COLUMNS


def display_width(text: str) -> int:
    """Return the number of terminal columns that a text occupies."""
    text = _CODE.sub("", text)
    if text.isascii():
        return len(text)
    return sum(0 if combining(c) else 2 if east_asian_width(c) in "WF" else 1 for c in text)


def wrapped(text: str, width: int, hang: int = 0) -> list[str]:
    """Wrap text to `width`, indenting continuation lines by `hang`.

    Lines break only at spaces. A longer word gets its own line, so that it can be copied in one piece.
    """
    if display_width(text) <= width:
        return [text]
    lines = [""]
    for gap, word in _WORD.findall(text):
        size = display_width(word)
        is_label = lines[-1].strip() == "hint:" and size > width
        if not lines[-1] or is_label or display_width(lines[-1]) + len(gap) + size <= width:
            lines[-1] += gap + word
        else:
            lines.append(" " * max(0, min(hang, width - size)) + word)
    return lines


class TextWriter:
    """A stream for human-readable output."""

    def __init__(self, stream: TextIO) -> None:
        self.stream = stream
        self.width = terminal_columns(stream)
        self._colour = bool(self.width) and not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb"

    def painted(self, text: str, code: str) -> str:
        """Return text in a color, if the terminal uses colors."""
        return f"\x1b[{code}m{text}\x1b[0m" if self._colour and code and text else text

    def line(self, text: str, *, hang: int | None = None, paint: str = "") -> None:
        """Write text. Continuation lines start at column `hang`, which defaults to the indentation plus two."""
        lines = redact(text).split("\n")
        if self.width:
            lines = [
                part
                for line in lines
                for part in wrapped(line, self.width, len(line) - len(line.lstrip()) + 2 if hang is None else hang)
            ]
        self.stream.write(Verbatim("".join(f"{self.painted(line, paint)}\n" for line in lines)))

    def hint(self, text: str, indent: int) -> None:
        """Write a hint, with continuation lines aligned under its text."""
        text = text.replace("\n", "\n" + " " * (indent + len("hint: ")))
        self.line(f"{' ' * indent}hint: {text}", paint=DIM)
