"""The one way to build a command that bdops suggests. Anybody may have chosen the names in it."""

from __future__ import annotations

import shlex
import string
from typing import LiteralString

_INERT = frozenset(string.ascii_letters + string.digits + "_./-")


def command(fixed: LiteralString, *arguments: object) -> str:
    """Return a shell command line: the `fixed` words as they are, then each argument as exactly one word.

    It is for people to read and paste: a secret in a quoted argument becomes `***`.
    """
    words = [str(argument) for argument in arguments]
    line = " ".join(filter(None, (fixed, *map(quote, words))))
    if "'" in line and not _survives_redaction(line):
        return " ".join(filter(None, (fixed, *map(_without_metacharacters, words))))
    return line


def quote(word: str) -> str:
    """Quote one word so that it survives a terminal, a message, the redactor and a shell.

    Messages put commands between backticks, and terminals act on control characters. A word with either is written
    in `$'...'` with octal escapes, and has no quote or backtick inside.
    """
    if word.isprintable() and "`" not in word:
        quoted = shlex.quote(word)
    else:
        quoted = "$'" + "".join(c if c.isprintable() and c not in "`'\\" else _octal(c) for c in word) + "'"
    return quoted if quoted == word or _survives_redaction(quoted) else _without_metacharacters(word)


def _survives_redaction(text: str) -> bool:
    """Output is redacted after it is quoted. If that removed a quote, the rest of a name would run as code.

    The text around it is a worst case: a message may have named a secret before, and continue afterwards.
    """
    from bdops.core.redaction import redact

    message = f"<name>password</name> {text} 'and more'"
    return redact(message) == message


def _without_metacharacters(word: str) -> str:
    """Redact a word and write it so that it stays harmless without its quotes."""
    from bdops.core.redaction import redact

    if shlex.quote(word) == word:
        return word
    return "$'" + "".join(c if c in _INERT else _octal(c) for c in redact(word)) + "'"


def _octal(character: str) -> str:
    return "".join(f"\\{byte:03o}" for byte in character.encode(errors="backslashreplace"))
