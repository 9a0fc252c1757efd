"""TRINO_QUERY_RUNAWAY: queries that run, plan or commit for too long, or use too much memory."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict, worst
from bdops.components.trino.checks.common import Diagnosis, unless_hidden, with_subject
from bdops.components.trino.checks.load import CALM_PERCENT
from bdops.components.trino.checks.slow_queries import diagnose_query
from bdops.components.trino.facts.queries import SETTLED_S, catalogs_of, describe_query, running_s
from bdops.components.trino.facts.servers import (
    BUSY_PERCENT,
    coordinator,
    members,
    workers,
)
from bdops.components.trino.state import (
    READS,
    WAITING,
    Query,
    TrinoState,
)
from bdops.core.units import format_duration, format_list

RUNNING_FOR = Threshold("running_for", "s", 3600, None)
PLANNING_FOR = Threshold("planning_for", "s", 120, None)
FINISHING_FOR = Threshold("finishing_for", "s", 600, None)
MEMORY_SHARE = Threshold("memory_share", "%", 50, None)
MANY_COMMITS = 3
"""One write may have just reached its commit after a long run. This many at once are stuck there."""
NOTABLE_S, NOTABLE_PHASE_S = 300, 60
"""For notices. Planning, starting and committing usually take seconds."""
MANY_PLANS, SLOW_PLAN_S = 10, 15
MANY_REPEATS, MANY_UNFETCHED, MANY_IDLE = 10, 3, 5
MAX_SLOW_NOTICES = 3


def check_runaway(state: TrinoState, limits: Limits) -> Verdict:
    running = [query for query in state.queries or () if query.state not in WAITING]
    pool_bytes = _pool_bytes(state)
    late_commits = _late_commits(running, limits[FINISHING_FOR.name])
    findings: list[Finding] = []
    advice: dict[str, Advice] = {}
    for query in running:
        if problem := _evaluate(state, query, limits, pool_bytes, is_late_commit=query.id in late_commits):
            findings.append(problem[0])
            advice.setdefault(problem[1].id, problem[1])
    longest_s = max((running_s(query) or 0 for query in running), default=0)
    summary = (
        f"the longest of {len(running)} has run for {format_duration(longest_s)}" if running else "no query is running"
    )
    if running and not pool_bytes:
        summary += "; their share of the memory is unknown"
    verdict = Verdict(
        summary,
        tuple(findings),
        (limits[RUNNING_FOR.name].metric(longest_s),),
        advice=[advice.pop("trino.query.commit_hangs", None), *advice.values()],
        notices=[_planning_notice(state, running), *([] if findings else _notices(state, running))],
    )
    return unless_hidden(state, verdict)


def _late_commits(running: Sequence[Query], limit: Threshold) -> set[str]:
    """Return the IDs of writes that are stuck in their commit. Without a reported commit time, it takes several."""
    late = [query for query in running if query.commits and limit.severity(_commit_s(query)) is not Severity.OK]
    return {query.id for query in late if len(late) >= MANY_COMMITS or query.finishing_s is not None}


def _commit_s(query: Query) -> float:
    """Return how long a query has been FINISHING, or an upper bound if that is not reported."""
    return (running_s(query) or 0) if query.finishing_s is None else query.finishing_s


def _evaluate(
    state: TrinoState, query: Query, limits: Limits, pool_bytes: int | None, *, is_late_commit: bool
) -> tuple[Finding, Advice] | None:
    percent = 100 * (query.memory_bytes or 0) / pool_bytes if pool_bytes else 0
    is_planning = query.state in ("DISPATCHING", "PLANNING")
    by_age = limits[(PLANNING_FOR if is_planning else RUNNING_FOR).name].severity(running_s(query) or 0)
    by_memory = limits[MEMORY_SHARE.name].severity(percent)
    by_commit = limits[FINISHING_FOR.name].severity(_commit_s(query)) if is_late_commit else Severity.OK
    if (severity := worst((by_age, by_memory, by_commit))) is Severity.OK:
        return None
    diagnosis = _diagnose(state, query, is_old=by_age is not Severity.OK)
    # Name the catalog only where it can be the cause, since `why` blames each catalog that a finding names.
    catalogs = catalogs_of(state, query) if is_planning or is_late_commit else []
    evidence = (
        describe_query(query),
        by_memory is not Severity.OK and f"{percent:.0f} % of the cluster's memory",
        diagnosis.evidence,
        catalogs and f"it uses the catalog {format_list(catalogs, 3)}",
    )
    return Finding(query.id, severity, "; ".join(part for part in evidence if part)), diagnosis.advice


def _diagnose(state: TrinoState, query: Query, *, is_old: bool) -> Diagnosis:
    if query.commits:
        duration = "" if query.finishing_s is None else f" for {format_duration(query.finishing_s)}"
        return Diagnosis(f"it has been committing{duration}", Advice("trino.query.commit_hangs"))
    return (diagnose_query(state, query) if is_old else None) or Diagnosis("", Advice("trino.query.heavy"))


def _pool_bytes(state: TrinoState) -> int | None:
    """Return the workers' query memory if all report it, or else the coordinator's total, which includes its own."""
    pool = [member for member in workers(members(state)) if member.serves is not False]
    if pool and all(member.memory for member in pool) and (state.nodes is not None or not state.workers):
        return sum(member.memory.max_bytes for member in pool if member.memory)
    return state.memory.max_bytes if state.memory else None


def _planning_notice(state: TrinoState, running: Sequence[Query]) -> Advice | None:
    count = sum(query.state == "PLANNING" and (running_s(query) or 0) >= SLOW_PLAN_S for query in running)
    if count < MANY_PLANS:
        return None
    leader = coordinator(members(state))
    percent = leader.server.cpu_percent if leader and leader.server else None
    if percent is not None and percent >= BUSY_PERCENT:
        return Advice("trino.planning.coordinator_busy", count=count, percent=percent)
    if percent is not None and percent <= CALM_PERCENT:
        return Advice("trino.planning.waits_for_catalog", count=count, percent=percent)
    return Advice("trino.planning.many", count=count)


def _notices(state: TrinoState, running: Sequence[Query]) -> Iterator[Advice | Hint | None]:
    settled = [query for query in running if (running_s(query) or 0) >= SETTLED_S]
    for (user, _), count in Counter(
        (query.user, query.sql) for query in settled if query.user and query.sql
    ).most_common(1):
        if count >= MANY_REPEATS:
            yield Advice("trino.query.repeated", count=count, user=user)
    yield _unfetched_notice(running)
    yield _slow_source_notice(state, [query for query in settled if query.state == "RUNNING"])
    yield from _slow_query_notices(state, running)


def _unfetched_notice(running: Sequence[Query]) -> Hint | None:
    """Trino ends an abandoned query after five minutes, so no single one gets old enough for a notice."""
    finished = (query for query in running if query.state == "FINISHING" and query.kind in READS)
    users = Counter(query.user for query in finished if query.user and (query.finishing_s or 0) >= SETTLED_S)
    for user, count in users.most_common(1):
        if count >= MANY_UNFETCHED:
            return with_subject(
                f"{count} queries of {user} are finished but not fetched", Advice("trino.queue.not_fetched")
            )
    return None


def _slow_source_notice(state: TrinoState, settled: Sequence[Query]) -> Advice | None:
    """Report the catalog at which many, and most, of the settled queries are idle."""
    idle = [
        query
        for query in settled
        if (diagnosis := diagnose_query(state, query)) and diagnosis.advice.id == "trino.query.idle_read"
    ]
    for catalog, count in Counter(name for query in idle for name in catalogs_of(state, query)).most_common(1):
        if count >= MANY_IDLE and 2 * count > sum(catalog in catalogs_of(state, query) for query in settled):
            return Advice("trino.query.slow_source", count=count, catalog=catalog)
    return None


def _slow_query_notices(state: TrinoState, running: Sequence[Query]) -> list[Hint]:
    """Report the oldest slow query for each cause."""
    by_cause: dict[str, tuple[Query, Diagnosis]] = {}
    for query in sorted(running, key=lambda query: -(running_s(query) or 0)):
        if diagnosis := _diagnose_notable(state, query):
            by_cause.setdefault(diagnosis.advice.id, (query, diagnosis))
    return [
        with_subject("; ".join(filter(None, (f"{query.id} {describe_query(query)}", evidence))), advice)
        for query, (evidence, advice) in list(by_cause.values())[:MAX_SLOW_NOTICES]
    ]


def _diagnose_notable(state: TrinoState, query: Query) -> Diagnosis | None:
    if query.commits and (query.finishing_s or 0) >= NOTABLE_PHASE_S:
        return Diagnosis(
            f"it has been committing for {format_duration(_commit_s(query))}", Advice("trino.query.committing")
        )
    is_ordinary = query.state in ("RUNNING", "FINISHING") and not query.spilled_bytes and not query.blocked
    is_old = (running_s(query) or 0) >= (NOTABLE_S if is_ordinary else NOTABLE_PHASE_S)
    return diagnose_query(state, query) if is_old else None


RUNAWAY = Check(
    "TRINO_QUERY_RUNAWAY",
    check_runaway,
    needs=("queries",),
    uses=("servers", "nodes", "memory"),
    thresholds=(RUNNING_FOR, PLANNING_FOR, FINISHING_FOR, MEMORY_SHARE),
)
