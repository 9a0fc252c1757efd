"""Converts results to plain, redacted values for JSON and YAML output."""

from __future__ import annotations

import dataclasses
import json
import re
from collections.abc import Iterable, Mapping
from datetime import date, datetime
from enum import Enum
from pathlib import PurePath
from typing import Any

from bdops.core.redaction import may_have_secret, redact_data

UNSAFE_CHARACTERS = re.compile("[\x7f-\x9f\u202a-\u202e\u2066-\u2069\ud800-\udfff]")
"""Control codes and direction marks that a terminal obeys, and lone surrogates. Both formats can escape them."""

_SCALARS = frozenset({str, int, float, bool, type(None)})
_encode = json.JSONEncoder(ensure_ascii=False, check_circular=False).encode


def plain(value: Any) -> Any:
    """Convert a result to JSON values: dataclasses and mappings to objects, times to ISO 8601, sets to sorted lists."""
    kind = type(value)
    if kind is dict:
        return {str(k): v if type(v) in _SCALARS else plain(v) for k, v in value.items()}
    if kind is list or kind is tuple:
        return [v if type(v) in _SCALARS else plain(v) for v in value]
    if value is None or isinstance(value, (str, int, float, bool)):
        return value
    return _convert(value)


def _convert(value: Any) -> Any:
    if isinstance(value, Enum):
        return value.value
    if isinstance(value, (datetime, date)):
        return value.isoformat()
    if isinstance(value, PurePath):
        return str(value)
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return {f.name: plain(getattr(value, f.name)) for f in dataclasses.fields(value)}
    if isinstance(value, Mapping):
        return {str(k): plain(v) for k, v in value.items()}
    if isinstance(value, (set, frozenset)):
        return sorted(plain(v) for v in value)
    if isinstance(value, Iterable):
        return [plain(v) for v in value]
    raise TypeError(f"cannot show a {type(value).__name__}")


def redacted(value: Any) -> tuple[Any, str]:
    """Return a plain value without secrets, and its JSON. One search of the JSON clears nearly every row."""
    text = _encode(value)
    if may_have_secret(text):
        value = redact_data(value)
        text = _encode(value)
    return value, text


def escape_unsafe(text: str) -> str:
    """Write each of the unsafe characters as `\\uXXXX`. In `text` they must occur only within double quotes."""
    if text.isascii() and "\x7f" not in text:
        return text
    return UNSAFE_CHARACTERS.sub(lambda match: f"\\u{ord(match[0]):04x}", text)
