"""Names of indices and snapshots in the paths of requests. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING
from urllib.parse import quote

if TYPE_CHECKING:  # The checks come by here, and need no client for a saved state.
    pass

NAMES_CHARS = 2000
"""Elasticsearch refuses request lines of more than 4 kB (`http.max_initial_line_length`)."""


def escape(name: str) -> str:
    """An index's or a snapshot's name as a part of a path."""
    return quote(name, safe="")


def name_batches(names: Iterable[str]) -> list[list[str]]:
    """Names in as many lists as it takes for each to fit into a request line. None is empty: that would mean all."""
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
    """The same as parts of paths: escaped, and separated by commas."""
    return [",".join(map(escape, batch)) for batch in name_batches(names)]


LEASE_PREFIX = "bdops-lease-"
