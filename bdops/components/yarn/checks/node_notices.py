"""Notices about the registration, size and use of running nodes. None of them changes a severity."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from statistics import median

from bdops.checks.advice import Advice
from bdops.components.yarn.checks.app_pending import DEFAULT_NODE_MB
from bdops.components.yarn.facts import RECENT_START_S, Worker, not_included
from bdops.components.yarn.state import Node, YarnState
from bdops.core.indexes import group_by
from bdops.core.model import is_ip

FULL_SHARE = 0.75
BUSY_SHARE = 0.9
MIN_PACKED_CONTAINERS = 4
STALE_HEALTH_S = 600
"""A node checks its disks every two minutes, and reports when it did."""


def node_notices(state: YarnState, workers: Sequence[Worker]) -> list[Advice]:
    """Return the notices about these nodes, one of each kind."""
    running = [w.node for w in workers if w.node and w.state == "RUNNING"]
    sized = [node for node in running if node.size_mb]
    notices = (
        *_membership(state, workers),
        *_registration(state, running, is_only_node=len(workers) == 1),
        *_recent_changes(state, workers, running),
        *_labels(state, running),
        *_defaults(sized),
        *(notice for peers in group_by(sized, lambda node: node.labels).values() for notice in _uneven_use(peers)),
        *_overload(sized),
    )
    return [same_kind[0] for same_kind in group_by(notices, lambda notice: notice.id).values()]


def is_localhost(host: str) -> bool:
    return host.startswith(("localhost", "127.0.0.", "127.0.1."))


def _membership(state: YarnState, workers: Sequence[Worker]) -> Iterator[Advice]:
    # The file may list a node by an address that DNS did not return in time.
    lists_addresses = any(is_ip(name) for file in state.included or () for name in file.names)
    working = (w for w in workers if w.takes_work and w.node and (w.node.addresses or not lists_addresses))
    if missing := not_included(state, working):
        yield Advice("yarn.node.not_included", nodes=[w.name for w in missing])
    if new := [w.name for w in workers if w.state == "NEW"]:
        yield Advice("yarn.node.still_new", nodes=new)


def _registration(state: YarnState, nodes: Sequence[Node], *, is_only_node: bool) -> Iterator[Advice]:
    hosts = Counter(node.host for node in nodes)
    for node in nodes:
        skew_s = abs((state.taken_at - node.health_at).total_seconds()) if node.health_at else 0
        if node.size_mb == 0 or node.used_cores == node.free_cores == 0:
            yield Advice("yarn.node.no_resources", node=node.host)
        elif is_localhost(node.host) and not is_only_node:
            yield Advice("yarn.node.localhost", node=node.host)
        elif hosts[node.host] > 1:
            yield Advice("yarn.node.registered_twice", node=node.host)
        elif skew_s >= STALE_HEALTH_S:
            yield Advice("yarn.node.stale_health_report", node=node.host, skew=skew_s)


def _recent_changes(state: YarnState, workers: Sequence[Worker], nodes: Sequence[Node]) -> Iterator[Advice]:
    versions = group_by((node for node in nodes if node.version), lambda node: node.version)
    if len(versions) > 1:
        rarest = min(versions.values(), key=len)
        yield Advice("yarn.node.other_version", nodes=[node.host for node in rarest], version=rarest[0].version)
    uptimes = {
        w.name: (state.taken_at - w.own.started_at).total_seconds() for w in workers if w.own and w.own.started_at
    }
    if young := {name: age for name, age in uptimes.items() if 0 <= age < RECENT_START_S}:
        yield Advice("yarn.node.restarted", nodes=list(young), age=min(young.values()))


def _labels(state: YarnState, nodes: Sequence[Node]) -> Iterator[Advice]:
    shares = [share for queue in state.queues or () for share in queue.labels]
    with_capacity = {share.label for share in shares if share.share_percent or share.used_percent}
    on_nodes = {label for node in nodes for label in node.labels}
    in_use = {label for node in state.nodes or () if node.containers for label in node.labels}
    if without_nodes := with_capacity - on_nodes:
        yield Advice("yarn.label.no_nodes", labels=sorted(without_nodes))
    if without_capacity := ({share.label for share in shares} & on_nodes) - with_capacity - in_use:
        yield Advice("yarn.label.no_capacity", labels=sorted(without_capacity))


def _defaults(nodes: Sequence[Node]) -> Iterator[Advice]:
    unsized = [node.host for node in nodes if node.size_mb == DEFAULT_NODE_MB]
    if unsized and (len(unsized) == len(nodes) or median(n.size_mb or 0 for n in nodes) >= 2 * DEFAULT_NODE_MB):
        yield Advice("yarn.node.default_memory", nodes=unsized)
    rackless = [node.host for node in nodes if node.rack == "/default-rack"]
    if 0 < len(rackless) < sum(bool(node.rack) for node in nodes):
        yield Advice("yarn.node.default_rack", nodes=rackless)


def _uneven_use(peers: Sequence[Node]) -> Iterator[Advice]:
    packed = (node for node in peers if (node.containers or 0) >= MIN_PACKED_CONTAINERS)
    full = [node.host for node in packed if (node.used_mb or 0) >= FULL_SHARE * (node.size_mb or 0)]
    empty = [node.host for node in peers if node.containers == 0]
    if full and len(empty) >= len(peers) / 2:
        yield Advice("yarn.node.packed", nodes=full, empty=len(empty))
    elif empty and len(full) >= FULL_SHARE * len(peers):
        yield Advice("yarn.node.unused", nodes=empty)


def _overload(nodes: Sequence[Node]) -> Iterator[Advice]:
    """All hosts of a busy cluster are busy, so only those that stand out count."""
    loads = {
        node.host: node.busy_cores / cores
        for node in nodes
        if node.busy_cores and (cores := (node.used_cores or 0) + (node.free_cores or 0)) > 0
    }
    usual = median(loads.values()) if loads else 0
    if busy := [host for host, load in loads.items() if load >= max(BUSY_SHARE, 2 * usual)]:
        yield Advice("yarn.node.cpu_busy", nodes=busy, load=max(loads.values()), usual=usual)
    if overcommitted := [node.host for node in nodes if (node.real_mb or 0) > (node.size_mb or 0)]:
        yield Advice("yarn.node.memory_overcommitted", nodes=overcommitted)
