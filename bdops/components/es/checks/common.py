"""What several checks ask of a state."""

from __future__ import annotations

from collections.abc import Iterable

from bdops.checks.engine import NOT_REPORTED
from bdops.checks.model import Finding, Severity
from bdops.components.es.facts.lookups import instances_by_node
from bdops.components.es.facts.nodes import missing_nodes, unread_part
from bdops.components.es.state import EsState, Server
from bdops.core.units import format_list

LOST = "what no snapshot has of them is lost"
"""Said with each advice to delete indices."""
NEARLY = 0.98
"""Of the parent breaker's limit. Between two collections of garbage a healthy heap stays well below."""


def instances(state: EsState, names: Iterable[str | None]) -> tuple[str, ...]:
    """The inventory's instances behind node names; unknown names and None are left out."""
    known = instances_by_node(state)
    return tuple(dict.fromkeys(known[name] for name in names if name and name in known))


def outside(state: EsState) -> frozenset[str]:
    """The nodes of the inventory whose process runs and answers, and that the cluster does not count as members."""
    answering = {s.name for s in state.servers or () if s.error is None}
    return frozenset(missing_nodes(state)) & answering


def short_of_heap(state: EsState) -> tuple[str, ...]:
    """Nodes whose parent circuit breaker is at its limit: it refuses requests, and copies of shards with them."""
    breakers = ((s.name, s.breakers.get("parent")) for s in state.servers or ())
    return tuple(name for name, b in breakers if b and b.limit_bytes > 0 and b.used_bytes >= NEARLY * b.limit_bytes)


def bring_back(state: EsState, names: Iterable[str]) -> str:
    """How nodes come back into the cluster: one that is down is started; ES_NODES says what keeps a running one out."""
    names, out = tuple(names), outside(state)
    down = [n for n in names if n not in out]
    runs = [n for n in names if n in out]
    disks = "its old disk" if len(down) == 1 else "their old disks"
    return " and ".join(
        (
            *((f"start {format_list(down, 4)} with {disks}",) if down else ()),
            *((f"get {format_list(runs, 4)} back into the cluster (ES_NODES)",) if runs else ()),
        )
    )


def silent(state: EsState, server: Server, what: str, reading: str) -> Finding:
    """The finding for a server that did not tell what a check asks of each; `reading` is its name in `unread`."""
    why = server.error or unread_part(state, server, reading) or NOT_REPORTED
    # That its answer hung on another node is no reason to blame this one.
    blamed = (server.instance,) if server.error else ()
    return Finding(server.instance, Severity.UNKNOWN, f"{what} not known: {why}", blamed)
