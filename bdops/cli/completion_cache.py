"""Caches the names and columns that tables show on a terminal, so that completion can offer them offline."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from bdops.core.report import Report

KINDS = (
    "group", "index", "snapshot", "repository", "partition", "application", "query", "queue", "catalog", "job",
    "savepoint",
)  # fmt: skip
"""The row keys whose values are cached."""
MAX_NAMES = 1000
_SAFE = re.compile(r"[\w.@+][\w.@+:/-]*", re.ASCII)
"""Anyone can choose a group name, and bash inserts a candidate without quoting it."""


def seen_names(file: Path, key: str) -> list[str]:
    """Return the names cached under a key such as `kafka group` or `columns kafka topics`, newest first."""
    return _read(file).get(key, [])


@contextmanager
def recording_names(report: Report, command: str, file: Path) -> Iterator[Report]:
    """Wrap a report so that the names in its rows are collected as it is shown, and saved to `file` afterwards."""
    from bdops.storage.atomic import atomic_replace

    seen: dict[str, dict[str, None]] = {}
    component = command.partition(" ")[0]

    def passing(rows: Iterable[Mapping[str, Any]]) -> Iterator[Mapping[str, Any]]:
        for row in rows:
            for kind in KINDS:
                if isinstance(name := row.get(kind), str):
                    names = seen.setdefault(f"{component} {kind}", {})
                    if len(names) < MAX_NAMES:
                        names[name] = None
            yield row

    seen[f"columns {command}"] = dict.fromkeys(c.key for t in report.tables for c in t.columns)
    yield replace(report, tables=tuple(replace(t, rows=passing(t.rows)) for t in report.tables))
    before = _read(file)
    after = before | {
        key: [name for name in dict.fromkeys((*names, *before.get(key, ()))) if _SAFE.fullmatch(name)][:MAX_NAMES]
        for key, names in seen.items()
    }
    if after != before:
        with suppress(OSError), atomic_replace(file) as out:
            out.write(json.dumps(after).encode())


def _read(file: Path) -> dict[str, list[str]]:
    try:
        return {key: [str(name) for name in names] for key, names in json.loads(file.read_text()).items()}
    except (OSError, ValueError, AttributeError, TypeError):
        return {}
