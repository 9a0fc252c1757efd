"""Changes one cluster allocation filter without disabling the others.

Elasticsearch rebuilds the filters of a kind (exclude, include, require) from those that a request changes. The others
are still shown, but no longer applied (Elasticsearch issue 55815, seen on 8.19). Sending the same value is not a
change.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bdops.components.es.facts.stale_settings import FILTERS

Levels = Mapping[str, Mapping[str, Any]]
"""Flat settings by level (`persistent`, `transient`), of the cluster or of a request."""


def requests(current: Levels, level: str, name: str, value: str | None) -> tuple[Levels, ...]:
    """Return the requests that set a filter to `value`, or remove it for None, and keep the others applied.

    If there are other filters, the first request repeats a word in each, and the second undoes that. Their meaning
    never changes, so it is harmless if only the first is sent.
    """
    kind = next(prefix for prefix in FILTERS if name.startswith(prefix))
    before, after = _effective(current, kind), _effective({**current, level: {**current[level], name: value}}, kind)
    if after.keys() <= {name}:
        return ({level: {name: value}},)
    first: dict[str, dict[str, Any]] = {level: {name: value}}
    second: dict[str, dict[str, Any]] = {}
    for key, (where, wanted) in after.items():
        changed = _repeated(wanted)
        first.setdefault(where, {})[key] = _repeated(changed) if (where, changed) == before.get(key) else changed
        second.setdefault(where, {})[key] = wanted
    return first, second


def _effective(levels: Levels, kind: str) -> dict[str, tuple[str, Any]]:
    """Return the level and value of each non-empty filter of a kind. A transient value hides the persistent one."""
    filters = {
        key: (level, value)
        for level in ("persistent", "transient")
        for key, value in levels[level].items()
        if key.startswith(kind) and value is not None
    }
    return {key: (level, value) for key, (level, value) in filters.items() if _words(value)}


def _words(value: str | list[str]) -> list[str]:
    return [word.strip() for word in (value.split(",") if isinstance(value, str) else value) if word.strip()]


def _repeated(value: str | list[str]) -> str | list[str]:
    word = _words(value)[0]
    return f"{value},{word}" if isinstance(value, str) else [*value, word]
