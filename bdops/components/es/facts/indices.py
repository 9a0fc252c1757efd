"""Classifies indices by their names and ages."""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import UTC, datetime

from bdops.components.es.state import Index

BACKING_PREFIX = ".ds-"
"""The prefix of a data stream's backing indices."""


def is_system_index(index: str) -> bool:
    """Return whether this is a system index. A backing index only counts if its data stream is a system one."""
    return index.removeprefix("data stream ").removeprefix(BACKING_PREFIX).startswith(".")


_EPOCH = datetime.fromtimestamp(0, UTC)


def newest_of_series(indices: Iterable[Index]) -> list[Index]:
    """Return the newest open index of each series, such as `logs-*`, newest first. These usually get the writes."""
    newest: dict[str, Index] = {}
    for index in sorted(indices, key=lambda i: (i.created_at or _EPOCH, i.name)):
        if index.open and not index.from_snapshot:
            newest[re.sub(r"\d+", "#", index.name)] = index
    return sorted(newest.values(), key=lambda i: i.created_at or _EPOCH, reverse=True)
