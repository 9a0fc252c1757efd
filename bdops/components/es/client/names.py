"""Index, snapshot and template names in request paths."""

from __future__ import annotations

from collections.abc import Iterable
from urllib.parse import quote

NAMES_CHARS = 2000
"""Elasticsearch refuses request lines of more than 4 kB (`http.max_initial_line_length`)."""


def escape(name: str) -> str:
    """Escape a name for use in a path."""
    return quote(name, safe="")


def name_batches(names: Iterable[str]) -> list[list[str]]:
    """Split names into batches that each fit in a request line. No batch is empty, which would mean all indices."""
    batches: list[list[str]] = []
    chars = 0
    for name in sorted(names, key=escape):
        if not batches or chars + len(escape(name)) >= NAMES_CHARS:
            batches.append([])
            chars = 0
        batches[-1].append(name)
        chars += len(escape(name)) + 1
    return batches


def name_lists(names: Iterable[str]) -> list[str]:
    """Return those batches as escaped, comma-separated path segments."""
    return [",".join(map(escape, batch)) for batch in name_batches(names)]


LEASE_PREFIX = "bdops-lease-"
"""The prefix of the component templates that hold bdops' job marker."""
