"""Which marks for a shutdown (`PUT _nodes/ID/shutdown`) mean a node. Pure."""

from __future__ import annotations

from bdops.components.es.state import EsState, Shutdown


def void_shutdowns(state: EsState) -> tuple[Shutdown, ...]:
    """Marks that were given a node's name or host for its id. Elasticsearch takes them, and they do nothing."""
    if not state.shutdowns:
        return ()
    members = state.members or ()
    names = {word for m in members for word in (m.name, m.host, m.address, (m.address or "").rpartition(":")[0])}
    names |= {word for e in state.expected or () for word in (e.name, e.host)}
    names -= {m.id for m in members}
    return tuple(mark for mark in state.shutdowns if mark.id in names)


def heeded_shutdowns(state: EsState) -> tuple[Shutdown, ...]:
    """All other marks."""
    void = void_shutdowns(state)
    return tuple(mark for mark in state.shutdowns or () if mark not in void)
