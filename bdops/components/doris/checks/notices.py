"""What is no alarm of Doris's servers, and may be why somebody asks: mostly one that differs from the others."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from statistics import median

from bdops.components.doris import facts
from bdops.components.doris.state import Backend, DorisState, Member, short_name
from bdops.core.units import format_duration, format_list, format_size, plural

DAY_S = 24 * 3600
GIB = 2**30
FEW_REPORTS, MANY_REPORTS = 10, 20
"""The master refuses reports when 100 wait (`report_queue_size`)."""
MUCH_DATA, MUCH_MEMORY = 100 * GIB, 16 * GIB
FOR_WHAT = (
    "`Process Memory Summary` in its be.INFO shows for what. Does it only grow, and stay when loads and queries pause? "
    "Beyond its caches that may be a leak in Doris: a restart frees it (ask `bdops doris can-stop`), and a newer "
    "release may cure it"
)
MANY_CONNECTIONS, MANY_LOADS = 200, 10
ONE_USER_FULL = range(100, 111)
"""The default of `max_user_connections`, and a few connections of others."""
LOOPBACK = ("127.0.0.1:", "127.0.1.1:", "localhost:")
"""Debian gives a host's own name the second one."""
BRIDGE = "172.17.0.1"
"""The address of `docker0`, the same on each host with Docker."""


def far_ahead(amounts: Mapping[str, int], *, at_least: int) -> tuple[str, int, int] | None:
    """The one that has three times the usual of the others, with its amount and that."""
    if len(amounts) < 2:
        return None
    first = max(amounts, key=lambda name: amounts[name])
    usual = round(median(amount for name, amount in amounts.items() if name != first))
    return (first, amounts[first], usual) if amounts[first] >= max(at_least, 3 * usual) else None


def started_alone(state: DorisState, members: Sequence[Member]) -> Iterator[str]:
    """A crash of last night, which systemd has covered up."""
    ages = {m.name: facts.age_s(state, m.started_at) for m in members if m.alive and m.started_at}
    young = sorted((name for name, age in ages.items() if age < DAY_S), key=lambda name: ages[name])
    if young and max(ages.values()) > 2 * DAY_S:
        yield (
            f"{format_list(young, 3)} started within a day, the last {format_duration(ages[young[0]])} "
            f"ago, and others long "
            "before. Not planned? Its be.out or fe.log, or `dmesg -T` on its host, says why"
        )


def on_bridge(state: DorisState) -> str | None:
    """A hint for servers that have taken the address of Docker's bridge for their own."""
    members: tuple[Member, ...] = (*(state.frontends or ()), *(state.backends or ()))
    if not any(member.address.startswith(f"{BRIDGE}:") for member in members):
        return None
    return (
        f"the cluster lists {BRIDGE}, which is Docker's bridge on each host. Are the servers on several hosts? Then "
        "set `priority_networks`. For an FE, copy `meta_dir` first, and follow Doris's steps for a change of address"
    )


def piled_reports(state: DorisState) -> str | None:
    """A short queue counts too where it is longer than one report of each BE."""
    master = facts.master_metrics(state)
    waiting = (master.reports_waiting or 0) if master else 0
    if waiting < MANY_REPORTS and waiting <= max(FEW_REPORTS, len(state.backends or ())):
        return None
    return (
        f"{waiting} reports of BEs wait in the master. Does that last? Usual are too many tablets, pauses of a full "
        "heap (fe.gc.log), or a held lock: `jstack` shows where its report thread waits"
    )


def still_heartbeats(state: DorisState) -> str | None:
    """Only a failed heartbeat marks a BE as dead, so all stay alive under a master that sends none.

    Where the cluster does not tell its zone, that is taken from the newest heartbeat, in quarters of an hour. An old
    one may then seem to be ahead.
    """
    if not facts.heartbeats_are_stale(state):
        return None
    return (
        "no BE's last heartbeat is of this minute. Does `LastHeartbeat` in `SHOW BACKENDS` move? Then the master's "
        "clock and this host's differ. If not, the master sends none, and loads pile up: keep `jstack` of the master, "
        "then restart it, as `bdops doris can-stop` allows"
    )


def of_backends(state: DorisState) -> Iterator[str]:
    """Of how the master, the BEs and their clients reach each other."""
    if piled := piled_reports(state):
        yield piled
    if still := still_heartbeats(state):
        yield still
    every = state.backends or ()
    if found := far_ahead({be.name: facts.coordinated_loads(state, be) for be in every}, at_least=MANY_LOADS):
        yield (
            f"{found[0]} leads {found[1]} open loads, the others about {found[2]}. Each takes its memory and CPU. Does "
            "a client send all stream loads to it? Send them to an FE, which spreads them"
        )
    local = [be.name for be in every if be.address.startswith(LOOPBACK)]
    if local and len(local) < len(every):
        yield (
            f"{format_list(local, 3)}: listed by a loopback address, which no other host reaches. See "
            f"`priority_networks`"
        )


def of_data(state: DorisState) -> Iterator[str]:
    """Groups are not compared: each has its own tables."""
    takers = facts.replica_targets(state)
    for group in sorted({be.group for be in takers}):
        sizes = {be.name: be.data_bytes for be in takers if be.group == group and be.data_bytes is not None}
        if found := far_ahead(sizes, at_least=MUCH_DATA):
            yield (
                f"{found[0]} has {format_size(found[1])} of data, the others about {format_size(found[2])}. Are their "
                "disks alike? Then `SHOW DATA SKEW FROM table` finds a bucket key with few values"
            )


def of_memory(state: DorisState, limits: Mapping[str, int]) -> Iterator[str]:
    """`limits`: the `mem_limit` of each instance, in bytes."""
    used = {one.name: one.used_bytes for one in state.memory or ()}
    holders = {be.name: used[be.instance] for be in state.backends or () if be.tablets and be.instance in used}
    if found := far_ahead(holders, at_least=MUCH_MEMORY):
        yield f"{found[0]} uses {format_size(found[1])}, the others about {format_size(found[2])}: {FOR_WHAT}"
    hosts: dict[str, list[Backend]] = {}
    for be in state.backends or ():
        if be.alive and be.instance in limits:
            hosts.setdefault(be.address.rpartition(":")[0], []).append(be)
    for there in hosts.values():
        allowed, has = sum(limits[be.instance or ""] for be in there), there[0].host_memory_bytes
        if has and allowed > has:
            yield (
                f"{format_list(be.name for be in there)} may use {format_size(allowed)} on a host with "
                f"{format_size(has)}: "
                "lower `mem_limit`, or the kernel may kill a BE"
            )


def of_connections(state: DorisState) -> Iterator[str]:
    counts = {figure.name: figure.connections for figure in state.figures or () if figure.connections is not None}
    if found := far_ahead(counts, at_least=MANY_CONNECTIONS):
        yield (
            f"{short_name(found[0])} has {found[1]} connections, the other FEs about {found[2]}: it plans all "
            "their queries, and its stop cuts them. Spread clients over the FEs. Are clients refused? Then one user "
            "may be at its `max_user_connections`: `SHOW PROCESSLIST` there shows whose pool holds idle ones"
        )
    if full := [short_name(name) for name, count in counts.items() if count in ONE_USER_FULL]:
        yield (
            f"about 100 connections at {format_list(full, 3)}, as many as one user may have by default. Are clients "
            "refused? Then see `SHOW PROCESSLIST`, and make that user's pool smaller or raise `max_user_connections`"
        )


def of_builds(members: Sequence[Member]) -> Iterator[str]:
    """Within one release."""
    builds = {member.name: (member.version or "").partition("-")[0] for member in members}
    [(usual, count)] = Counter(builds.values()).most_common(1)
    if others := [f"{name} runs {build}" for name, build in builds.items() if build != usual]:
        yield f"{format_list(others, 3)}, and {plural(count, 'server')} {usual}: was an upgrade left half done?"
