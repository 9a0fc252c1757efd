"""Does one node work for the others? By the load of its host, and by where the shards lie that are written to."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator
from statistics import median

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.es.checks.common import instances
from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.indices import newest_of_series
from bdops.components.es.facts.lookups import shards_by_index
from bdops.components.es.facts.nodes import Roles, data_roles, holds_data, roles
from bdops.components.es.facts.snapshot_coverage import to_back_up
from bdops.components.es.state import EsState, Server
from bdops.core.indexes import per_state
from bdops.core.units import format_list

RECENT = 3
"""Of the newest indices of so many series is asked where their shards are."""
BUSY = 0.8
"""From this load for each processor on, a node has little to spare. That is no fault: one large merge does it."""


def crowded(state: EsState, nodes: Collection[str], times: float = 1, over: int = 1) -> str | None:
    """An index that is written to, and has more of its shards on one of these nodes than an even spread gives; with the
    setting that spreads the next one. None: there is none, or it is not known when indices were made.

    An even spread is one over the nodes where the index may lie: a limit for more of them leaves shards without a node.
    `times`: only more than so many times its even share counts, and only `over` shards more than it, or more.
    """
    for name, held, even in _newest_indices(state):
        if node := next((n for n in nodes if held[n] > times * even > 0 and held[n] >= even + over), None):
            more = "one" if held[node] == even + 1 else held[node] - even
            return (
                f"{node} has {held[node]} of the {sum(held.values())} shards of {name}: move {more} (`bdops es "
                f"reroute move`), and set `index.routing.allocation.total_shards_per_node` to {even + 1} in its "
                "template"
            )
    return None


@per_state
def _newest_indices(state: EsState) -> list[tuple[str, Counter[str], int]]:
    """Return the newest indices, each with its copies by node and the count of an even spread."""
    allocation, newest = Allocation(state), []
    # What the servers make for themselves is small, and often newer than all else.
    theirs = (i for i in to_back_up(state.indices or ()) if i.created_at)
    for index in newest_of_series(theirs)[:RECENT]:
        held = Counter(s.node for s in shards_by_index(state).get(index.name, ()) if s.node)
        places = allocation.places(index.name)
        newest.append((index.name, held, -(-held.total() // len(places)) if places else 0))
    return newest


def _alike(state: EsState) -> Iterator[list[Server]]:
    """The nodes with data whose load is told, by kind."""
    known = roles(state)
    kinds: dict[object, list[Server]] = defaultdict(list)
    for server in state.servers or ():
        its: Roles = known.get(server.name)
        if server.load is not None and holds_data(its):
            kinds[data_roles(its or ())].append(server)
    return (servers for servers in kinds.values() if len(servers) > 2)


def _hot_spots(state: EsState, limits: Limits) -> Verdict | None:
    assert state.servers is not None
    metrics = tuple(limits["load"].metric(s.load, f"load {s.name}") for s in state.servers if s.load is not None)
    if not metrics:
        return None
    hot: dict[str, Finding] = {}
    busy: dict[str, Finding] = {}
    kinds = list(_alike(state))
    if not kinds:
        return Verdict("loads are not compared: fewer than three data nodes of a kind tell theirs", metrics=metrics)
    for servers in kinds:
        usual = median(s.load or 0.0 for s in servers)
        for server in servers:
            load = server.load or 0.0
            if load < (limits["times"].warning or 0) * usual:
                continue
            text = f"load {load:.1f} for each processor, where nodes of its kind have {usual:.1f}"
            if (severity := limits["load"].severity(load)) is not Severity.OK:
                hot[server.name] = Finding(server.instance, severity, text, instances(state, (server.name,)))
            elif load >= BUSY:
                busy[server.name] = Finding(server.instance, Severity.WARNING, text, instances(state, (server.name,)))
    # Below the limit it is an alarm only with a cause that does not pass.
    hot = hot or {name: f for name, f in busy.items() if crowded(state, (name,), times=1.5, over=2)}
    if busy and not hot:
        loads = format_list((f"{name} has {f.detail}" for name, f in busy.items()), 3)
        text = f"below the limit, but {loads}: if that lasts, see `GET _nodes/NODE/hot_threads`"
        return Verdict(text, metrics=metrics)
    if not hot:
        return Verdict("no node is under high load while others of its kind are not", metrics=metrics)
    verb, whose = ("is", "its") if len(hot) == 1 else ("are", "their")
    text = f"{format_list(hot)} {verb} much busier than others of {whose} kind"
    return Verdict(text, tuple(hot.values()), metrics, hint=crowded(state, hot))


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_HOT_SPOT",
        _hot_spots,
        needs=("servers",),
        uses=("members", "indices", "shards"),
        thresholds=(Threshold("load", "", 1.5, None), Threshold("times", "", 3, None)),
    ),
)
