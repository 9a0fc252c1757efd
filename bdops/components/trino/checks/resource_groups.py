"""Which limit of a resource group keeps its queries in the queue. Pure."""

from __future__ import annotations

from itertools import accumulate

from bdops.components.trino.checks.load import cpu_is_full
from bdops.components.trino.facts.queries import SETTLED_S, running_s
from bdops.components.trino.state import WAITING, Group, Query, TrinoState
from bdops.core.indexes import per_state
from bdops.core.shell import command
from bdops.core.units import format_size

BY_NUMBER = (
    "`bdops trino queries` shows what runs in that group. End what holds it up with `bdops trino kill QUERY`, or raise "
    "its `hardConcurrencyLimit`"
)
NO_CPU_LEFT = (
    "the workers' CPU is full, so a higher limit would only slow each query. End or mend the first of `bdops trino "
    "queries --heavy`, or add workers"
)
BY_MEMORY = (
    "`bdops trino queries --heavy` shows who has the group's memory: wait, `bdops trino kill QUERY`, or raise its "
    "`softMemoryLimit`. A limit in percent shrinks when workers leave"
)
BY_QUOTA = (
    "see the group's `softCpuLimit` and `hardCpuLimit`, and a limit of scanned data if it has one. They fill up again "
    "over their period, as `cpuQuotaPeriod`: a kill gives nothing back"
)
BY_NONE = (
    "a place may just have become free: look again. If they stay, send one more query to that group: old versions do "
    "not wake a group that was at its `hardCpuLimit`.\nIf that does not help, `jstack PID` on the coordinator shows "
    "whether the thread ResourceGroupManager waits, and for whom"
)
BY_PLANNING = "a query that hangs in its planning may hold all groups up: `{why}`"
FAR_ABOVE = 2
"""The last query that is let in mostly takes a group somewhat above its memory."""
ONLY_ADMITS = (
    "that limit only keeps new queries waiting. It ends none, and those that start together all pass it. Lower the "
    "group's `hardConcurrencyLimit`, and bound each query with `query.max-memory`"
)


def limit_reached(state: TrinoState, name: str) -> tuple[str, str] | None:
    """What holds a group's queue, in it or above it, and what to do; None where that is not told."""
    chain = [g for g in state.groups or () if f"{name}.".startswith(f"{g.name}.")]
    if full := [reason for g in sorted(chain, key=lambda g: -len(g.name)) if not g.admits for reason in _reasons(g)]:
        steps = (NO_CPU_LEFT if step == BY_NUMBER and cpu_is_full(state) else step for _, step in full)
        return ", and ".join(words for words, _ in full), "\n".join(dict.fromkeys(steps))
    return ("no group is at a limit", _below_limits(state)) if any(g.name == name for g in chain) else None


def overdrawn(state: TrinoState) -> tuple[str, str] | None:
    """The group that is farthest above its memory, and what to do; None where none is known to be far above."""
    sizes = [(g, g.memory_bytes or 0, g.most_memory_bytes) for g in state.groups or () if g.most_memory_bytes]
    if not (far := [(g, used, most) for g, used, most in sizes if used > FAR_ABOVE * most]):
        return None
    group, used, most = max(far, key=lambda one: one[1] / one[2])
    said = f"{group.name} has {format_size(used)} of {format_size(most)} (`softMemoryLimit`)"
    return f"{said} with {group.running} running", ONLY_ADMITS


def _below_limits(state: TrinoState) -> str:
    planning = (q for q in state.queries or () if q.state == "PLANNING" and (running_s(q) or 0) >= SETTLED_S)
    oldest = max(planning, key=lambda q: running_s(q) or 0, default=None)
    return f"{BY_PLANNING.format(why=command('bdops why', oldest.id))}\nElse {BY_NONE}" if oldest else BY_NONE


def holders(state: TrinoState, name: str) -> list[Query]:
    """The queries that have the places of a group, or of the nearest one above it that is full."""
    full = [g.name for g in state.groups or () if not g.admits and f"{name}.".startswith(f"{g.name}.")]
    top = max(full, key=len, default=name)
    return list(running_below(state).get(top, ()))


@per_state
def running_below(state: TrinoState) -> dict[str, list[Query]]:
    """By resource group, the queries that run in it or in a group below it."""
    running: dict[str, list[Query]] = {}
    for query in state.queries or ():
        if query.state not in WAITING:
            for group in accumulate(str(query.group).split("."), "{}.{}".format):
                running.setdefault(group, []).append(query)
    return running


def _reasons(group: Group) -> list[tuple[str, str]]:
    found = []
    if group.running >= group.most_running:
        found.append((f"{group.name} runs {group.running} of {group.most_running} (`hardConcurrencyLimit`)", BY_NUMBER))
    used, most = group.memory_bytes, group.most_memory_bytes
    if used is None or most is None:
        return found or [(f"{group.name} is at a limit of memory or CPU time", f"{BY_MEMORY}\nElse {BY_QUOTA}")]
    if used > most:
        found.append((f"{group.name} has {format_size(used)} of {format_size(most)} (`softMemoryLimit`)", BY_MEMORY))
    return found or [(f"{group.name} is below its limits of queries and memory, so a quota is used up", BY_QUOTA)]
