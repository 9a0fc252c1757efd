"""Names and columns that tables have shown at a terminal, kept so that TAB can offer them without asking a server."""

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
"""The keys of rows whose values are kept."""
MOST = 1000
_SAFE = re.compile(r"[\w.@+][\w.@+:/-]*", re.ASCII)
"""Anybody may name a group, and bash puts an offer on the line as it is."""


def seen_names(file: Path, key: str) -> list[str]:
    """The names kept under `kafka group` or `columns kafka topics`, the last seen first."""
    return _read(file).get(key, [])


@contextmanager
def noting(report: Report, command: str, file: Path) -> Iterator[Report]:
    """The report, to be shown. The names in it are noted as its rows pass, and kept in `file` afterwards."""
    from bdops.storage.atomic import atomic_replace

    found: dict[str, dict[str, None]] = {}
    component = command.partition(" ")[0]

    def passing(rows: Iterable[Mapping[str, Any]]) -> Iterator[Mapping[str, Any]]:
        for row in rows:
            for kind in KINDS:
                if isinstance(name := row.get(kind), str):
                    names = found.setdefault(f"{component} {kind}", {})
                    if len(names) < MOST:
                        names[name] = None
            yield row

    found[f"columns {command}"] = dict.fromkeys(c.key for t in report.tables for c in t.columns)
    yield replace(report, tables=tuple(replace(t, rows=passing(t.rows)) for t in report.tables))
    before = _read(file)
    after = before | {
        key: [name for name in dict.fromkeys((*names, *before.get(key, ()))) if _SAFE.fullmatch(name)][:MOST]
        for key, names in found.items()
    }
    if after != before:
        with suppress(OSError), atomic_replace(file) as out:
            out.write(json.dumps(after).encode())


def _read(file: Path) -> dict[str, list[str]]:
    try:
        return {key: [str(name) for name in names] for key, names in json.loads(file.read_text()).items()}
    except (OSError, ValueError, AttributeError, TypeError):
        return {}
