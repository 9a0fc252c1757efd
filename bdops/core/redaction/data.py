"""Secrets in structured data, and in whole configuration files."""

from __future__ import annotations

import dataclasses
import json
from collections.abc import Mapping, Sequence
from typing import Any, TypeVar, cast

from bdops.core.redaction.formats import redact_properties, redact_yaml
from bdops.core.redaction.known import without_known
from bdops.core.redaction.names import HIDDEN, is_placeholder, is_secret_name, may_name_secret
from bdops.core.redaction.text import may_have_secret, redact

T = TypeVar("T")

_NAME_KEYS = ("name", "key", "setting")
_VALUE_KEYS = frozenset({"value", "values", "old", "new", "previous", "before", "after", "default"})
"""In a row that describes one setting, these hold the value of the setting that a name key names."""
_SCALARS = frozenset({int, float, bool, type(None)})


def redact_setting(name: str, value: T) -> T:
    """Return the value of a server's setting: `***` if the name is that of a secret, else the redacted value."""
    return cast("T", _hidden(value) if may_name_secret(name) else _redacted(value))


def redact_data(value: T) -> T:
    """Redact mappings, lists, tuples and dataclasses, by their keys and their texts. The types stay the same."""
    return cast("T", _redacted(value))


def redact_config(text: str) -> str:
    """Redact a file or the output of a program, which may be or contain properties, JAAS, XML, YAML or JSON."""
    text = without_known(text)
    if not may_have_secret(text):
        return text
    try:
        document = json.loads(text)
        redacted = _redacted(_redact_at_path(document, ""))
    except (ValueError, RecursionError):
        return redact(redact_yaml(redact_properties(text, _is_secret_key)))
    if redacted == document:
        return text
    body = text.rstrip()
    return json.dumps(redacted, ensure_ascii=False, indent=2 if "\n" in body else None) + text[len(body) :]


def _is_secret_key(name: str, sign: str) -> bool:
    return may_name_secret(name) and name != "PWD" and (sign == "=" or "." in name)


def _redact_at_path(value: Any, path: str) -> Any:
    """In a configuration file `{"keystore": {"key": ...}}` means `keystore.key`, and a password may be a number."""
    if isinstance(value, dict):
        return {key: _redact_at_path(inner, f"{path.rpartition(' ')[2]} {key}") for key, inner in value.items()}
    if isinstance(value, list):
        return [_redact_at_path(inner, path) for inner in value]
    return HIDDEN if may_name_secret(path) and not is_placeholder(str(value)) else value


def _redacted(value: Any) -> Any:
    kind = type(value)
    if kind in _SCALARS:
        return value
    if kind is str:
        return redact(value)
    if kind in (list, tuple):
        return kind(_items(value))
    if kind in (set, frozenset):
        return kind(map(_redacted, value))
    if isinstance(value, tuple):
        return kind(*map(_redacted, value))  # a named tuple
    if isinstance(value, Mapping):
        return _entries(value)
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        old = {field.name: getattr(value, field.name) for field in dataclasses.fields(value) if field.init}
        new = _entries(old)
        return value if new == old else dataclasses.replace(value, **new)
    return value


def _items(values: Sequence[Any]) -> list[Any]:
    """In a list of arguments, the word after `--password` is a secret."""
    items, is_secret = [], False
    for value in values:
        items.append(_hidden(value) if is_secret else _redacted(value))
        is_secret = type(value) is str and value.startswith("-") and "=" not in value and is_secret_name(value)
    return items


def _entries(entries: Mapping[Any, Any]) -> dict[Any, Any]:
    is_secret_row = not _VALUE_KEYS.isdisjoint(entries) and any(_is_secret(entries.get(key)) for key in _NAME_KEYS)
    return {
        redact(key) if type(key) is str and not key.isidentifier() else key: (
            value
            if type(value) in _SCALARS
            else _hidden(value)
            if _is_secret(key) or (is_secret_row and key in _VALUE_KEYS)
            else _redacted(value)
        )
        for key, value in entries.items()
    }


def _is_secret(name: object) -> bool:
    """A key may be the name of a topic or an index. Only a dotted one, as settings have, gets the wider test."""
    return type(name) is str and (may_name_secret(name) if "." in name else is_secret_name(name))


def _hidden(value: Any) -> Any:
    if type(value) is str:
        return value if is_placeholder(value) else HIDDEN
    if type(value) in (list, tuple):
        return type(value)(map(_hidden, value))
    return _redacted(value)
