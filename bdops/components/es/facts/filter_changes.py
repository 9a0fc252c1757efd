"""How one allocation filter of the cluster is changed without switching the others off.

Elasticsearch builds the filters of a kind (exclude, include, require) anew from those that a request changes. The
others are still shown, and no longer heeded (its issue 55815; seen on 8.19). To send the same value is no change.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bdops.components.es.facts.stale_settings import FILTERS

Levels = Mapping[str, Mapping[str, Any]]
"""Flat settings by `persistent` and `transient`: what the cluster has, or the body of a request."""


def requests(now: Levels, level: str, name: str, value: str | None) -> tuple[Levels, ...]:
    """The requests that set a filter to `value` (None: remove it), and leave the others of its kind in force.

    Where there are others, the first request also repeats a word in each filter, and the second takes that back. The
    filters mean the same all the time, so no harm is done if only the first is sent.
    """
    kind = next(prefix for prefix in FILTERS if name.startswith(prefix))
    before, after = _in_force(now, kind), _in_force({**now, level: {**now[level], name: value}}, kind)
    if after.keys() <= {name}:
        return ({level: {name: value}},)
    first: dict[str, dict[str, Any]] = {level: {name: value}}
    second: dict[str, dict[str, Any]] = {}
    for key, (where, wanted) in after.items():
        changed = _repeated(wanted)
        first.setdefault(where, {})[key] = _repeated(changed) if (where, changed) == before.get(key) else changed
        second.setdefault(where, {})[key] = wanted
    return first, second


def _in_force(levels: Levels, kind: str) -> dict[str, tuple[str, Any]]:
    """Level and value of each filter of a kind that names somebody. A transient one hides the persistent one."""
    found = {
        key: (level, value)
        for level in ("persistent", "transient")
        for key, value in levels[level].items()
        if key.startswith(kind) and value is not None
    }
    return {key: (level, value) for key, (level, value) in found.items() if _words(value)}


def _words(value: str | list[str]) -> list[str]:
    return [word.strip() for word in (value.split(",") if isinstance(value, str) else value) if word.strip()]


def _repeated(value: str | list[str]) -> str | list[str]:
    word = _words(value)[0]
    return f"{value},{word}" if isinstance(value, str) else [*value, word]
