"""Notices about running servers: their CPU, size, address and uptime."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from statistics import median, median_high
from urllib.parse import urlsplit

from bdops.checks.advice import Advice
from bdops.components.trino.facts.servers import (
    BUSY_PERCENT,
    Member,
    ServerStatus,
    coordinator,
    cpu_is_full,
    members,
    workers,
)
from bdops.components.trino.state import (
    WAITING,
    Server,
    TrinoState,
)
from bdops.core.units import format_list

CALM_PERCENT, IDLE_PERCENT = 40, 2
"""Of all cores."""
RECENT_S, VERY_RECENT_S = 3600, 900
SMALL_SHARE = 0.75
"""Of the usual worker's size. Trino gives each worker an equal part of a query."""
TASK_MEMORY_SHARE = 0.1
"""A coordinator that only plans queries needs almost none of its query memory."""


def coordinator_notices(state: TrinoState, leader: Member) -> Iterator[Advice]:
    if (server := leader.server) is None:
        return
    has_old_workers = any((worker.uptime_s or 0) >= 2 * RECENT_S for worker in _active_workers(state).values())
    if server.uptime_s is not None and server.uptime_s < (RECENT_S if has_old_workers else VERY_RECENT_S):
        yield Advice("trino.coordinator.restarted", server=leader.short_name, uptime=server.uptime_s)
    if _has_busy_neighbour(server):
        yield Advice("trino.cpu.other_programs", servers=leader.short_name)
    if not _is_busy(server):
        return
    if not workers(members(state)):
        yield Advice("trino.cpu.full")
    elif server.memory and server.memory.reserved_bytes > TASK_MEMORY_SHARE * server.memory.max_bytes:
        yield Advice("trino.cpu.coordinator_runs_tasks", percent=server.cpu_percent)
    else:
        yield Advice("trino.cpu.coordinator_busy", percent=server.cpu_percent)


def worker_notices(state: TrinoState) -> list[Advice | None]:
    active = _active_workers(state)
    crowded = [name for name, server in active.items() if _has_busy_neighbour(server)]
    return [
        _busy_notice(state, active),
        _idle_notice(active),
        Advice("trino.cpu.other_programs", servers=format_list(crowded, 3)) if crowded else None,
        *_size_notices(active),
        _unlisted_notice(state),
        _loopback_notice(state),
    ]


def restart_notice(all_members: Sequence[Member]) -> Advice | None:
    """Report new workers beside an old coordinator, because a service manager hides a crash within seconds."""
    uptimes = {
        member.short_name: member.server.uptime_s
        for member in all_members
        if member.expected and member.server and member.server.uptime_s is not None
    }
    young = {name: uptime_s for name, uptime_s in uptimes.items() if uptime_s < RECENT_S}
    leader = coordinator(all_members)
    if not young or leader is None or uptimes.get(leader.short_name, 0) < 2 * RECENT_S:
        return None
    return Advice("trino.worker.restarted", servers=format_list(young, 3), uptime=min(young.values()))


def _active_workers(state: TrinoState) -> dict[str, Server]:
    return {
        member.short_name: member.server
        for member in workers(members(state))
        if member.status is ServerStatus.ACTIVE and member.server
    }


def _is_busy(server: Server) -> bool:
    return (server.cpu_percent or 0) >= BUSY_PERCENT


def _has_busy_neighbour(server: Server) -> bool:
    is_calm = server.cpu_percent is not None and server.cpu_percent <= CALM_PERCENT
    return is_calm and (server.host_cpu_percent or 0) >= BUSY_PERCENT


def _cpu_percents(active: Mapping[str, Server]) -> dict[str, float]:
    return {name: server.cpu_percent for name, server in active.items() if server.cpu_percent is not None}


def _busy_notice(state: TrinoState, active: Mapping[str, Server]) -> Advice | None:
    percents = _cpu_percents(active)
    busy = [name for name, percent in percents.items() if percent >= BUSY_PERCENT]
    others = [percent for percent in percents.values() if percent < BUSY_PERCENT]
    no_query_runs = (
        state.queries is not None and not state.hidden and all(query.state in WAITING for query in state.queries)
    )
    if busy and no_query_runs:
        return Advice("trino.cpu.busy_without_queries", servers=format_list(busy, 3))
    if cpu_is_full(state):
        return Advice("trino.cpu.full")
    if busy and others and median(others) <= CALM_PERCENT:
        return Advice("trino.cpu.uneven", servers=format_list(busy, 3), percent=median(others))
    return None


def _idle_notice(active: Mapping[str, Server]) -> Advice | None:
    percents = _cpu_percents(active)
    idle = [name for name, percent in percents.items() if percent < IDLE_PERCENT]
    if idle and median(percents.values()) > CALM_PERCENT:
        return Advice("trino.cpu.idle_worker", servers=format_list(idle, 3))
    return None


def _unlisted_notice(state: TrinoState) -> Advice | None:
    """An inventory that omits workers on purpose either lists none, or gives their number."""
    pool = workers(members(state))
    unlisted = [member.short_name for member in pool if not member.expected and member.gets_work]
    if (
        unlisted
        and not state.workers
        and any(member.expected for member in pool)
        and all(member.node for member in pool)
    ):
        return Advice("trino.worker.not_in_inventory", servers=format_list(unlisted, 3))
    return None


def _loopback_notice(state: TrinoState) -> Advice | None:
    uris = [node.uri for node in state.nodes or () if node.state == "active"]
    local = [uri for uri in uris if re.fullmatch(r"localhost|127\.[\d.]+|::1", urlsplit(uri).hostname or "")]
    return Advice("trino.worker.loopback", uris=format_list(local, 2)) if 0 < len(local) < len(uris) else None


def _size_notices(active: Mapping[str, Server]) -> Iterator[Advice]:
    if small := _find_small({name: server.memory.max_bytes for name, server in active.items() if server.memory}):
        yield Advice("trino.worker.less_memory", **small)
    if small := _find_small({name: server.cores for name, server in active.items() if server.cores}):
        yield Advice("trino.worker.fewer_cores", **small)


def _find_small(sizes: Mapping[str, int]) -> dict[str, object] | None:
    """Return the workers that are much smaller than usual, with the smallest and the usual size."""
    usual = median_high(sizes.values()) if sizes else 0
    small = {name: size for name, size in sizes.items() if size < SMALL_SHARE * usual}
    return {"servers": format_list(small, 3), "least": min(small.values()), "usual": usual} if small else None
