"""Text from servers, made safe for a person's screen: without secrets, and without active control codes.

Any client can choose the name of its consumer group or index. Escape codes in that name could write to an operator's
terminal, or hide a line.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping
from enum import Enum
from typing import Any, TypeVar, cast
from unicodedata import category

from bdops.core.redaction import redact, redact_data

T = TypeVar("T")


def sanitize(text: str, *, lines: bool = False) -> str:
    """Return the text redacted and escaped. With `lines` it keeps its line ends and tabs."""
    return escaped(redact(text), lines=lines)


def escaped(text: str, *, lines: bool = False) -> str:
    """Write control codes, line ends and direction marks as `\\x1b`, so that they have no effect."""
    if text.isprintable():
        return text
    return "".join(c if _is_harmless(c) or (lines and c in "\n\t") else _escaped(c) for c in text)


def sanitize_all(value: T) -> T:
    """Sanitize every string in dataclasses, mappings, tuples and lists, recursively.

    A `hint` field keeps its line breaks. The renderer indents its lines, so that none can imitate other output.
    """
    return cast("T", _escape_all(redact_data(value)))


def _escape_all(value: Any) -> Any:
    if isinstance(value, str) and not isinstance(value, Enum):
        return escaped(value)
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        fields = {f.name: getattr(value, f.name) for f in dataclasses.fields(value)}
        changed = {name: new for name, old in fields.items() if (new := _escape_field(name, old)) is not old}
        return dataclasses.replace(value, **changed) if changed else value
    if isinstance(value, Mapping):
        return {_escape_all(k): _escape_all(v) for k, v in value.items()}
    if type(value) in (tuple, list):
        items = [_escape_all(item) for item in value]
        return value if all(a is b for a, b in zip(items, value, strict=True)) else type(value)(items)
    return value


def _escape_field(name: str, value: Any) -> Any:
    if name == "hint" and isinstance(value, str) and "\n" in value:
        return "\n".join(map(escaped, value.split("\n")))
    return _escape_all(value)


def _is_harmless(c: str) -> bool:
    return c.isprintable() or category(c) == "Zs"


def _escaped(c: str) -> str:
    return c.encode("unicode_escape").decode()
