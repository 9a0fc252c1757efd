"""The one way to build a command that bdops suggests. Anybody may have chosen the names in it."""

from __future__ import annotations

import shlex
from typing import LiteralString


def command(fixed: LiteralString, *arguments: object) -> str:
    """Return a shell command line: the `fixed` words as they are, then each argument as exactly one word."""
    return " ".join(filter(None, (fixed, *(quote(str(argument)) for argument in arguments))))


def quote(word: str) -> str:
    """Quote one word so that it survives a terminal, a message and a shell.

    Messages put commands between backticks, and terminals act on control characters. A word with either is written
    in `$'...'` with octal escapes, and has no quote or backtick inside.
    """
    if word.isprintable() and "`" not in word:
        return shlex.quote(word)
    return "$'" + "".join(map(_escape, word)) + "'"


def _escape(character: str) -> str:
    if character.isprintable() and character not in "`'\\":
        return character
    return "".join(f"\\{byte:03o}" for byte in character.encode(errors="backslashreplace"))
