"""TRINO_QUEUED: queries that wait, and the resource group limit that holds them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import accumulate

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict, worst
from bdops.components.trino.checks.common import Diagnosis, unless_hidden, with_subject
from bdops.components.trino.facts.queries import SETTLED_S, catalogs_of, describe_query, running_s
from bdops.components.trino.facts.servers import (
    ServerStatus,
    cpu_is_full,
    members,
    workers,
)
from bdops.components.trino.state import (
    READS,
    WAITING,
    Group,
    Query,
    TrinoState,
)
from bdops.core.indexes import group_by, per_state
from bdops.core.units import format_duration, format_list, format_size, plural

WAITING_COUNT = Threshold("waiting", "", 50, 200)
WAITING_FOR = Threshold("waiting_for", "s", 600, 3600)
WAITING_FOR_CLIENTS = Threshold("waiting_for_clients", "s", 60, None)
NOTABLE_WAIT_S = 60
FLOOD_QUERIES, FLOOD_SHARE = 20, 0.8
OVERDRAWN_FACTOR = 2
"""The last admitted query usually takes a group somewhat above its memory limit."""


def check_queued(state: TrinoState, limits: Limits) -> Verdict:
    waiting = [query for query in state.queries or () if query.state in WAITING]
    running = len(state.queries or ()) - len(waiting)
    queues = group_by(waiting, lambda query: query.group or "no group")
    longest_queue = max(map(len, queues.values()), default=0)
    findings: list[Finding] = []
    advice: Sequence[Advice | None] = ()
    for group, queue in sorted(queues.items(), key=lambda item: -len(item[1])):
        # The longest queue stands for the whole cluster.
        count = len(waiting) if len(queue) == longest_queue else len(queue)
        if (severity := _severity(state, group, queue, count, limits)) is not Severity.OK:
            findings.append(Finding(group, severity, _describe_queue(state, group, queue), _blames(state, queue)))
            advice = advice or _diagnose_queue(state, group, queue)
    metrics = (
        limits[WAITING_COUNT.name].metric(len(waiting)),
        limits[WAITING_FOR.name].metric(_longest_wait_s(waiting)),
        Metric("running", running),
    )
    notices = [] if findings else [_slow_queue_notice(state, queues), _overdrawn_notice(state)]
    summary = f"{running} running, {len(waiting)} waiting"
    return unless_hidden(state, Verdict(summary, tuple(findings), metrics, advice=advice, notices=notices))


def _longest_wait_s(queue: Sequence[Query]) -> float:
    return max((query.elapsed_s or 0 for query in queue), default=0)


def _admitted(queue: Sequence[Query]) -> list[Query]:
    """Return the queries that have passed their resource group, and wait for workers or a catalog."""
    return [query for query in queue if query.state != "QUEUED"]


def _severity(state: TrinoState, group: str, queue: Sequence[Query], count: int, limits: Limits) -> Severity:
    wait_s = _longest_wait_s(queue)
    severities = [limits[WAITING_COUNT.name].severity(count), limits[WAITING_FOR.name].severity(wait_s)]
    # Trino ends abandoned queries after five minutes, so a wait behind them may never reach `waiting_for`.
    if _unfetched(state, group, queue):
        severities.append(limits[WAITING_FOR_CLIENTS.name].severity(wait_s))
    return worst(severities)


def _blames(state: TrinoState, queue: Sequence[Query]) -> tuple[str, ...]:
    pool = workers(members(state)) if _admitted(queue) else ()
    return tuple(member.name for member in pool if member.expected and member.status is not ServerStatus.ACTIVE)


def _describe_queue(state: TrinoState, group: str, queue: Sequence[Query]) -> str:
    text = f"{plural(len(queue), 'query waits', 'queries wait')}, up to {format_duration(_longest_wait_s(queue))}"
    (user, source), count = Counter((query.user, query.source) for query in queue).most_common(1)[0]
    if user and count >= max(FLOOD_QUERIES, FLOOD_SHARE * len(queue)):
        text += f", {count} of them from {user}" + (f" ({source})" if source else "")
    return "; ".join((text, *_queue_evidence(state, group, queue)))


def _queue_evidence(state: TrinoState, group: str, queue: Sequence[Query]) -> Iterator[str]:
    if admitted := _admitted(queue):
        catalogs = sorted({name for query in admitted for name in catalogs_of(state, query)})
        yield f"{len(admitted)} wait for workers or for their catalog {format_list(catalogs, 3)}".rstrip()
        return
    yield from (limit.evidence for limit in reached_limits(state, group))
    running, unfetched = _slot_holders(state, group), _unfetched(state, group, queue)
    yield f"{len(running)} running" + (f", of which {len(unfetched)} only wait for their clients" if unfetched else "")
    if oldest := max(unfetched or running, key=lambda query: running_s(query) or 0, default=None):
        yield f"the oldest is {oldest.id} {describe_query(oldest)}" + (
            "" if oldest.group == group else f", in {oldest.group}"
        )


def _diagnose_queue(state: TrinoState, group: str, queue: Sequence[Query]) -> list[Advice]:
    if _unfetched(state, group, queue):
        return [Advice("trino.queue.not_fetched")]
    if _admitted(queue):
        return [Advice("trino.queue.no_workers_or_catalog")]
    return [limit.advice for limit in reached_limits(state, group)] or [Advice("trino.queue.limit_unknown")]


def _unfetched(state: TrinoState, group: str, queue: Sequence[Query]) -> list[Query]:
    """Return the reads that only wait for their clients, if they hold most places of a full group."""
    running = [query for query in _running_below(state).get(group, ()) if query.group == group]
    finished = [query for query in running if query.state == "FINISHING" and query.kind in READS]
    return finished if 2 * len(finished) > len(running) and not _admitted(queue) else []


def _ancestors(state: TrinoState, name: str) -> list[Group]:
    """Return the known groups from this one up to the root."""
    groups = (group for group in state.groups or () if f"{name}.".startswith(f"{group.name}."))
    return sorted(groups, key=lambda group: -len(group.name))


def reached_limits(state: TrinoState, name: str) -> list[Diagnosis]:
    """Return the limits that hold a group's queue, in it or above it. The list is empty if they are unknown."""
    groups = _ancestors(state, name)
    if reached := [limit for group in groups if not group.admits for limit in _limits_of(state, group)]:
        return reached
    if not any(group.name == name for group in groups):
        return []
    planning = (
        query for query in state.queries or () if query.state == "PLANNING" and (running_s(query) or 0) >= SETTLED_S
    )
    oldest = max(planning, key=lambda query: running_s(query) or 0, default=None)
    advice = Advice("trino.queue.planning_hangs", query=oldest.id) if oldest else Advice("trino.queue.below_limits")
    return [Diagnosis("no group is at a limit", advice)]


def _limits_of(state: TrinoState, group: Group) -> list[Diagnosis]:
    reached = []
    if group.running >= group.most_running:
        advice = Advice("trino.queue.cpu_full") if cpu_is_full(state) else Advice("trino.queue.concurrency_limit")
        reached.append(
            Diagnosis(f"{group.name} runs {group.running} of {group.most_running} (`hardConcurrencyLimit`)", advice)
        )
    used, limit = group.memory_bytes, group.most_memory_bytes
    if used is None or limit is None:
        return reached or [Diagnosis(f"{group.name} is at a memory or CPU limit", Advice("trino.queue.limit_unknown"))]
    if used > limit:
        evidence = f"{group.name} uses {format_size(used)} of {format_size(limit)} (`softMemoryLimit`)"
        reached.append(Diagnosis(evidence, Advice("trino.queue.memory_limit")))
    return reached or [Diagnosis(f"{group.name} has used up a quota", Advice("trino.queue.quota"))]


def _slot_holders(state: TrinoState, name: str) -> list[Query]:
    """Return the running queries of the nearest full group at or above this one, or else its own."""
    full = next((group.name for group in _ancestors(state, name) if not group.admits), name)
    return _running_below(state).get(full, [])


@per_state
def _running_below(state: TrinoState) -> dict[str, list[Query]]:
    """Return the queries that run in each resource group or in a group below it."""
    running: dict[str, list[Query]] = {}
    for query in state.queries or ():
        if query.state not in WAITING:
            for group in accumulate(str(query.group).split("."), "{}.{}".format):
                running.setdefault(group, []).append(query)
    return running


def _slow_queue_notice(state: TrinoState, queues: Mapping[str, Sequence[Query]]) -> Hint | None:
    group = max(queues, key=lambda name: _longest_wait_s(queues[name]), default=None)
    if group is None or _longest_wait_s(queue := queues[group]) < NOTABLE_WAIT_S:
        return None
    return with_subject(f"In {group}, {_describe_queue(state, group, queue)}", _diagnose_queue(state, group, queue)[0])


def _overdrawn_notice(state: TrinoState) -> Advice | None:
    usage = [
        (group.memory_bytes / group.most_memory_bytes, group)
        for group in state.groups or ()
        if group.memory_bytes and group.most_memory_bytes
    ]
    factor, group = max(usage, key=lambda item: item[0], default=(0, None))
    if group is None or factor <= OVERDRAWN_FACTOR:
        return None
    return Advice("trino.queue.overdrawn", group=group.name, used=group.memory_bytes, limit=group.most_memory_bytes)


QUEUED = Check(
    "TRINO_QUEUED",
    check_queued,
    needs=("queries",),
    uses=("servers", "nodes"),
    thresholds=(WAITING_COUNT, WAITING_FOR, WAITING_FOR_CLIENTS),
)
