"""ES_HOT_SPOT: nodes with a far higher load than their peers."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from math import ceil
from statistics import median

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.es.checks.common import server_finding
from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.indices import newest_of_series
from bdops.components.es.facts.lookups import shards_by_index
from bdops.components.es.facts.nodes import data_roles, holds_data, node_roles
from bdops.components.es.facts.snapshot_coverage import user_indices
from bdops.components.es.state import EsState, Server
from bdops.core.indexes import group_by, per_state
from bdops.core.units import format_list

_RECENT_SERIES = 3
_BUSY_LOAD = 0.8
"""At this load per processor a node has little to spare. One large merge is enough to reach it."""


def check_hot_spots(state: EsState, limits: Limits) -> Verdict | None:
    assert state.servers is not None
    metrics = tuple(limits["load"].metric(s.load, f"load {s.name}") for s in state.servers if s.load is not None)
    if not metrics:
        return None
    if not (groups := _peer_groups(state)):
        return Verdict("loads are not compared: fewer than three similar data nodes report one", metrics=metrics)
    hot: dict[str, Finding] = {}
    busy: dict[str, Finding] = {}
    for server, load, usual in _outliers(groups, limits["times"].warning or 0):
        detail = f"load {load:.1f} per processor, against {usual:.1f} on similar nodes"
        if (severity := limits["load"].severity(load)) is not Severity.OK:
            hot[server.name] = server_finding(server, severity, detail)
        elif load >= _BUSY_LOAD:
            busy[server.name] = server_finding(server, Severity.WARNING, detail)
    # Below the threshold, a busy node is only a warning if the cause will last.
    hot = hot or {node: finding for node, finding in busy.items() if crowded(state, (node,), times=1.5, over=2)}
    if hot:
        summary = f"much higher load than on similar nodes: {format_list(hot)}"
        return Verdict(summary, tuple(hot.values()), metrics, advice=[crowded(state, hot)])
    notice = Advice("es.hot_spot.busy", nodes=list(busy)) if busy else None
    return Verdict("no node is overloaded compared with similar nodes", metrics=metrics, notices=[notice])


def _peer_groups(state: EsState) -> list[Sequence[Server]]:
    """Group the data nodes that report a load by their data roles. A comparison needs three nodes."""
    known_roles = node_roles(state)
    servers = (s for s in state.servers or () if s.load is not None and holds_data(known_roles.get(s.name)))
    groups = group_by(servers, lambda server: data_roles(known_roles.get(server.name) or ()))
    return [group for group in groups.values() if len(group) > 2]


def _outliers(groups: Iterable[Sequence[Server]], factor: float) -> Iterator[tuple[Server, float, float]]:
    """Yield each node whose load is `factor` times the median of its group, with its load and that median."""
    for group in groups:
        loads = [server.load or 0.0 for server in group]
        usual = median(loads)
        yield from ((server, load, usual) for server, load in zip(group, loads, strict=True) if load >= factor * usual)


def crowded(state: EsState, nodes: Collection[str], times: float = 1, over: int = 1) -> Advice | None:
    """Find a recent index of which one of these nodes holds more than its even share.

    The node must hold more than `times` that share, and at least `over` shards more.
    """
    for index, counts, share in _newest_indices(state):
        if node := next((n for n in nodes if counts[n] > times * share > 0 and counts[n] >= share + over), None):
            return Advice(
                "es.hot_spot.concentrated_index",
                node=node,
                count=counts[node],
                total=counts.total(),
                index=index,
                limit=share + 1,
            )
    return None


@per_state
def _newest_indices(state: EsState) -> list[tuple[str, Counter[str], int]]:
    """Return the newest indices, each with its copies by node and the even share of one eligible node."""
    allocation, newest = Allocation(state), []
    # System indices are small, and often newer than all others.
    dated = (index for index in user_indices(state.indices or ()) if index.created_at)
    for index in newest_of_series(dated)[:_RECENT_SERIES]:
        counts = Counter(shard.node for shard in shards_by_index(state).get(index.name, ()) if shard.node)
        eligible = allocation.places(index.name)
        newest.append((index.name, counts, ceil(counts.total() / len(eligible)) if eligible else 0))
    return newest


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_HOT_SPOT",
        check_hot_spots,
        needs=("servers",),
        uses=("members", "indices", "shards"),
        thresholds=(Threshold("load", "", 1.5, None), Threshold("times", "", 3, None)),
    ),
)
