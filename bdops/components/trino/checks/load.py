"""What is worth a look in servers that serve: their CPU, their size, a late start. It pages nobody. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from statistics import median, median_high
from urllib.parse import urlsplit

from bdops.checks.engine import WORTH_A_LOOK, with_step
from bdops.components.trino.facts.servers import Member, Standing, members, workers
from bdops.components.trino.state import WAITING, Server, TrinoState
from bdops.core.units import format_duration, format_list, format_size

BUSY_PERCENT, CALM_PERCENT, IDLE_PERCENT = 85, 40, 2
"""Of all cores."""
LATELY_S, JUST_S = 3600, 900
SMALL_SHARE = 0.75
"""Of what most workers have. Trino gives each the same part of a query."""
WORKS_SHARE = 0.1
"""Of the coordinator's memory for queries. One that only plans needs next to none."""
WHY_IT_ENDED = "If nobody did that, read the end of the run before in its launcher.log, and `dmesg -T`"
SHARE_THE_CPU = (
    "each query is slower for the others. `bdops trino queries --heavy` shows who has the CPU: end or mend those, "
    "lower `hardConcurrencyLimit` of their group, or add workers"
)
ALONE_BUSY = (
    "`top -H` and `jstack PID` there tell the causes apart: threads of one query (skewed keys, or a task that outlived "
    "its query), or those of the garbage collector"
)
NEIGHBOUR = "`top` there shows who has it. A query is as slow as its slowest worker"
LEFT_OUT = (
    "one that has just joined gets little of the queries that ran before. If it stays so, it may lack a catalog: "
    "compare its etc/catalog with the others'"
)
PLANS_TOO_MUCH = (
    "`top -H` and `jstack PID` there show what for: plans, garbage collections, or results. Let fewer queries start at "
    "once (`hardConcurrencyLimit`), or give it more cores"
)
ALSO_WORKS = "set `node-scheduler.include-coordinator=false`: that work slows the plans and results of all queries"


def cpu_is_full(state: TrinoState) -> bool:
    """Whether Trino has nearly all the CPU on most workers."""
    # Not by `members`: this is asked for each query.
    working = (s for s in state.servers or () if not s.coordinator and s.state == "ACTIVE")
    told = [s.cpu_percent for s in working if s.cpu_percent is not None]
    return bool(told) and median(told) >= BUSY_PERCENT


def looks_at_workers(state: TrinoState) -> str:
    """For the end of a summary."""
    working = _working(state)
    return "".join(
        WORTH_A_LOOK + look
        for look in (*_of_cpu(state, working), *_of_size(working), *_of_strangers(state), *_of_addresses(state))
    )


def looks_at_coordinator(state: TrinoState, lead: Member) -> str:
    """For the end of a summary."""
    if lead.server is None:
        return ""
    own, working, looks = lead.server, _working(state), []
    is_alone = any(_is_old(s) for s in working.values())
    if own.uptime_s is not None and own.uptime_s < (LATELY_S if is_alone else JUST_S):
        looks.append(
            f"{lead.short} started {format_duration(own.uptime_s)} ago{', long after its workers' * is_alone}. "
            f"Queries that ran before have failed, and it knows none of them. {WHY_IT_ENDED}"
        )
    if _is_busy(own) and not workers(members(state)):
        looks.append(with_step(f"{lead.short} works alone, and uses {own.cpu_percent:.0f} % of its CPU", SHARE_THE_CPU))
    elif _is_busy(own):
        works = own.memory and own.memory.reserved_bytes > WORKS_SHARE * own.memory.max_bytes
        said = f"{lead.short} uses {own.cpu_percent:.0f} % of its CPU" + (", and runs tasks too" if works else "")
        looks.append(with_step(said, ALSO_WORKS if works else PLANS_TOO_MUCH))
    elif _has_neighbour(own):
        looks.append(with_step(f"other programs take the CPU of {lead.short}", "`top` there shows which"))
    return "".join(WORTH_A_LOOK + look for look in looks)


def _working(state: TrinoState) -> dict[str, Server]:
    return {m.short: m.server for m in workers(members(state)) if m.standing is Standing.ACTIVE and m.server}


def _is_old(server: Server) -> bool:
    return (server.uptime_s or 0) >= 2 * LATELY_S


def _is_busy(server: Server) -> bool:
    return (server.cpu_percent or 0) >= BUSY_PERCENT


def _has_neighbour(server: Server) -> bool:
    return (
        server.cpu_percent is not None
        and server.cpu_percent <= CALM_PERCENT
        and (server.host_cpu_percent or 0) >= BUSY_PERCENT
    )


def _of_cpu(state: TrinoState, working: dict[str, Server]) -> Iterator[str]:
    busy = [name for name, server in working.items() if _is_busy(server)]
    others = [s.cpu_percent for name, s in working.items() if name not in busy and s.cpu_percent is not None]
    running = [q for q in state.queries or () if q.state not in WAITING]
    if busy and state.queries is not None and not state.hidden and not running:
        said = f"no query runs, and Trino has lately had nearly all the CPU of {format_list(busy, 3)}"
        yield with_step(said, f"look again. If it stays so, {ALONE_BUSY}")
    elif cpu_is_full(state):
        said = f"Trino has nearly all the CPU of {len(busy)} of {len(working)} workers"
        if running and (most := max(running, key=lambda q: q.cpu_s or 0)).cpu_s:
            share = 100 * most.cpu_s / sum(q.cpu_s or 0 for q in running)
            said += f"; of the {len(running)} running, {most.id} has had the most ({share:.0f} %)"
        yield with_step(said, SHARE_THE_CPU)
    elif busy and others and median(others) <= CALM_PERCENT:
        said = f"Trino has nearly all the CPU of {format_list(busy, 3)}, and {median(others):.0f} % on other workers"
        yield with_step(said, ALONE_BUSY)
    told = {name: s.cpu_percent for name, s in working.items() if s.cpu_percent is not None}
    if (idle := [name for name, used in told.items() if used < IDLE_PERCENT]) and median(told.values()) > CALM_PERCENT:
        yield with_step(f"most workers are busy, and not {format_list(idle, 3)}", LEFT_OUT)
    if crowded := [name for name, server in working.items() if _has_neighbour(server)]:
        yield with_step(f"other programs take the CPU of {format_list(crowded, 3)}", NEIGHBOUR)


def _of_strangers(state: TrinoState) -> Iterator[str]:
    """An inventory that leaves workers out on purpose lists none, or says how many there are."""
    pool = workers(members(state))
    strangers = [m.short for m in pool if not m.expected and m.gets_work]
    if strangers and not state.workers and any(m.expected for m in pool) and all(m.node for m in pool):
        yield with_step(
            f"work goes to {format_list(strangers, 3)}, which the inventory does not have",
            "add it there, or say `workers: N`. If it is of another cluster, mend its `discovery.uri`, and give each "
            "cluster its own `node.environment`",
        )


def _of_addresses(state: TrinoState) -> Iterator[str]:
    nodes = [n for n in state.nodes or () if n.state == "active"]
    local = [n.uri for n in nodes if re.fullmatch(r"localhost|127\.[\d.]+|::1", urlsplit(n.uri).hostname or "")]
    if 0 < len(local) < len(nodes):
        yield with_step(
            f"a server announces {format_list(local, 2)}, which no other host reaches",
            "set its `node.internal-address`, or mend its host's name in /etc/hosts",
        )


def _of_size(working: dict[str, Server]) -> Iterator[str]:
    if small := _below_most({name: s.memory.max_bytes for name, s in working.items() if s.memory}):
        names, least, usual = small
        yield with_step(
            f"{names}: {format_size(least)} for queries, where others have {format_size(usual)}",
            "each worker gets the same part of a query, so the smallest is full first. Compare `-Xmx` and "
            "`memory.heap-headroom-per-node`",
        )
    if small := _below_most({name: s.cores for name, s in working.items() if s.cores}):
        names, least, usual = small
        yield with_step(
            f"{names}: Java counts {least} as its cores, where others have {usual}",
            "a query is as slow as its slowest worker. Compare the machines, and the CPU limits of their containers",
        )


def _below_most(sizes: dict[str, int]) -> tuple[str, int, int] | None:
    """Who has much less than is usual, the least, and the usual."""
    usual = median_high(sizes.values()) if sizes else 0
    small = {name: size for name, size in sizes.items() if size < SMALL_SHARE * usual}
    return (format_list(small, 3), min(small.values()), usual) if small else None
