"""Separates shutdown markers (`PUT _nodes/ID/shutdown`) that name a node from those that do not."""

from __future__ import annotations

from bdops.components.es.state import EsState, Shutdown


def invalid_shutdowns(state: EsState) -> tuple[Shutdown, ...]:
    """Return the markers with a node's name or host in place of its ID. Elasticsearch accepts and ignores them."""
    if not state.shutdowns:
        return ()
    members = state.members or ()
    names = {word for m in members for word in (m.name, m.host, m.address, (m.address or "").rpartition(":")[0])}
    names |= {word for e in state.expected or () for word in (e.name, e.host)}
    names -= {m.id for m in members}
    return tuple(marker for marker in state.shutdowns if marker.id in names)


def effective_shutdowns(state: EsState) -> tuple[Shutdown, ...]:

    invalid = invalid_shutdowns(state)
    return tuple(marker for marker in state.shutdowns or () if marker not in invalid)
