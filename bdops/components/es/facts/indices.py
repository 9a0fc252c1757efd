from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import UTC, datetime

from bdops.components.es.state import Index

BACKING = ".ds-"
"""How the names of the indices behind a data stream begin."""


def is_internal(index: str) -> bool:
    """Whether Elasticsearch or Kibana has made an index for itself. One of a data stream is not, unless that is."""
    return index.removeprefix("data stream ").removeprefix(BACKING).startswith(".")


_NEVER = datetime.fromtimestamp(0, UTC)


def newest_of_series(indices: Iterable[Index]) -> list[Index]:
    """The newest index of each series (`logs-*`), the newest series first: these are written to, as a rule."""
    newest: dict[str, Index] = {}
    for index in sorted(indices, key=lambda i: (i.created_at or _NEVER, i.name)):
        if index.open and not index.from_snapshot:
            newest[re.sub(r"\d+", "#", index.name)] = index
    return sorted(newest.values(), key=lambda i: i.created_at or _NEVER, reverse=True)
