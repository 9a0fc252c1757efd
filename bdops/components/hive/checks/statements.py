"""Checks of statements on HiveServer2 that wait to compile, run for long, or fail."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hive.checks.verdicts import (
    SQL_SHOWN,
    AnyAdvice,
    diagnose_error,
    diagnosed_verdict,
    metrics_missing,
    server_finding,
)
from bdops.components.hive.facts import cluster, stages, waits
from bdops.components.hive.state import HiveState, Query, Server
from bdops.core.units import format_duration, plural

COMPILE_WAIT = Threshold("waiting", "s", 60, 300)
FAILED = Threshold("failed", "%", 10, 50)
WAITING = Threshold("waiting", "s", 600, None)
RUNNING = Threshold("running", "s", 6 * 3600, None)
THRESHOLD_BY_STAGE = {
    stages.COMPILING: WAITING,
    stages.FOR_A_THREAD: WAITING,
    waits.FOR_A_LOCK: WAITING,
    waits.MAYBE_FOR_A_LOCK: RUNNING,
    stages.RUNNING: RUNNING,
}
"""Statements that wait to compile are absent, because HIVE_COMPILE_QUEUE covers them."""
WAITS_FOR_LOCK = "hive.query.waits_for_lock"
SHORT_WAIT_S, LATE_S = 10, 60
NOTABLE_RUNNING_S, NOTABLE_FINISHED_S = 600, 3600
MANY_RUNNING, MANY_OF_ONE_USER = 10, 50
RECENT_S = 900
HISTORY_SIZE = 25
"""The default of `hive.server2.webui.max.historic.queries`."""
MIN_PATTERN = 3
"""Fewer failed or slow statements than this are not a pattern."""
_USER_ERROR = re.compile(
    r"\bParseException|SemanticException (\[Error 10(?!265|327)\d{3}\]|[Ll]ine )|HiveAccessControlException"
    r"|SemanticException \d+:\d+ (?!Error creating|Unable to|.*Exception)|ValidationFailureSemanticException"
    r"|Found in more than One Tables|SemanticException Schema of both sides of union"
    r"|from \S+DDLTask\. (?:\w+\(message:)?(?:(?:Table|Database|Partition|Function)(?: \S+)? already exists"
    r"|Database \S+ is not empty|cannot find field"
    r"|Cannot drop a (?:base table|view)|Table \S+ is not locked|Duplicate column name|Invalid column reference)"
)
"""Errors 10265 (no transaction manager) and 10327 (missing files) are the server's. DDL is validated as it runs."""
_ADVISOR_PROBES = ("EXPLAIN DEPENDENCY ", "EXPLAIN FORMATTED ")
"""`hive advise` tries forms of a query with these prefixes until Hive accepts one."""
_TYPO = re.compile(r"ParseException|\[Error 1000[1-4]\]")

Diagnoses = dict[Finding, list[AnyAdvice]]


def check_compile_queue(state: HiveState, limits: Limits) -> Verdict | None:
    diagnoses: Diagnoses = {}
    notices = []
    for server in cluster.running_servers(state):
        count = server.metrics.waiting_to_compile
        if server.queries is None and count is None:
            diagnoses[metrics_missing(server)] = []
        elif server.queries is None and count:
            detail = f"{count} statements are waiting to compile, for an unknown time"
            diagnoses[server_finding(server, Severity.UNKNOWN, detail)] = []
        else:
            waited_s = stages.longest_s(stages.by_stage(server)[stages.TO_COMPILE])
            severity = limits[COMPILE_WAIT.name].severity(waited_s)
            finding = server_finding(server, severity, stages.compile_queue(server) or "")
            diagnoses[finding] = [Advice("hive.compile.blocked"), diagnose_compile_limit(server)]
            if waited_s >= SHORT_WAIT_S:
                notices += [
                    Advice("hive.compile.queue", server=server.short, age=waited_s),
                    diagnose_compile_limit(server),
                ]
    return diagnosed_verdict(diagnoses, "no long waits to compile", notices=notices) if diagnoses else None


def diagnose_compile_limit(server: Server) -> Advice:
    """Name the setting that makes statements on this server queue for the compiler."""
    if not (slots := stages.compile_slots(server)):
        return Advice("hive.compile.per_session")
    if server.conf.get(cluster.COMPILES_IN_PARALLEL, "").strip().lower() == "true":
        return Advice("hive.compile.global_limit", slots=slots)
    return Advice("hive.compile.serial")


def check_query_age(state: HiveState, limits: Limits) -> Verdict | None:
    servers = [server for server in cluster.running_servers(state) if server.queries is not None]
    if not servers:
        return None
    running = [
        (server, query, stage)
        for server in servers
        for stage, queries in waits.by_stage(state, server).items()
        if stage in THRESHOLD_BY_STAGE
        for query in queries
    ]
    running.sort(key=lambda entry: -(entry[1].elapsed_s or 0))
    diagnoses = {}
    for server, query, stage in running:
        if (severity := limits[THRESHOLD_BY_STAGE[stage].name].severity(query.elapsed_s or 0)) is not Severity.OK:
            diagnoses[_age_finding(state, server, query, stage, severity)] = [
                _diagnose_stage(state, server, query, stage)
            ]
    summary = f"{plural(len(running), 'statement')} running on {plural(len(servers), 'server')}"
    return diagnosed_verdict(diagnoses, summary, notices=_age_notices(state, servers, running))


def _age_finding(state: HiveState, server: Server, query: Query, stage: str, severity: Severity) -> Finding:
    activity, cause = stages.RUNNING if stage == waits.MAYBE_FOR_A_LOCK else stage, None
    if stage == waits.FOR_A_LOCK and (lock := waits.asked_lock(state, query)):
        activity, cause = f"{stage} on {lock.table}", WAITS_FOR_LOCK
    age = format_duration(query.elapsed_s or 0)
    detail = f"{activity} for {age} on {server.short}, user {query.user}: {query.sql[:SQL_SHOWN]}"
    return Finding(query.id, severity, detail, (server.name,), cause=cause)


def diagnose_query(state: HiveState, server: Server, query: Query) -> Advice:
    """Explain why a statement has not finished yet."""
    return _diagnose_stage(state, server, query, stages.stage_of(server, query) or stages.RUNNING)


def _diagnose_stage(state: HiveState, server: Server, query: Query, stage: str) -> Advice:
    if stage == stages.TO_COMPILE:
        return diagnose_compile_limit(server)
    if stage == stages.COMPILING:
        return Advice("hive.query.compiling", query=query.id, age=query.elapsed_s or 0)
    if stage == stages.FOR_A_THREAD:
        return Advice("hive.query.waits_for_thread", server=server.short)
    if lock_wait := diagnose_lock_wait(state, query):
        return lock_wait
    if waits.has_no_job(query):
        return Advice("hive.query.metadata_only")
    return _diagnose_tez_pool(server) or Advice("hive.query.slow")


def diagnose_lock_wait(state: HiveState, query: Query) -> Advice | None:
    """Name the lock for which a statement waits, or may be waiting."""
    if lock := waits.asked_lock(state, query):
        holder = next((other for other in state.locks or () if other.id == lock.blocked_by), None)
        if lock.query and holder:
            return Advice("hive.query.waits_for_lock_holder", table=lock.table, holder=waits.lock_named(holder))
        if lock.query:
            return Advice("hive.query.waits_for_lock", table=lock.table)
        return Advice("hive.query.user_waits_for_lock", table=lock.table, user=query.user)
    if held := waits.zookeeper_blocker(state, query):
        name, statement = waits.zookeeper_lock_named(state, held), waits.show_locks(held)
        return Advice("hive.query.may_wait_in_zookeeper", table=held.table, lock=name, statement=statement)
    return None


def _diagnose_tez_pool(server: Server) -> Advice | None:
    """A statement that waits for a Tez session is listed as running, but has no YARN application."""
    if server.conf.get(cluster.TEZ_POOL, "").lower() != "true":
        return None
    queues = [name for name in server.conf.get(cluster.TEZ_QUEUES, "").split(",") if name.strip()]
    size = len(queues) * (cluster.int_setting(server, cluster.TEZ_SESSIONS) or 0)
    # A statement that waits for a lock or only fetches rows has started no task.
    running = sum(q.stage != "compiled" and not waits.has_no_job(q) for q in stages.by_stage(server)[stages.RUNNING])
    return (
        Advice("hive.query.tez_pool", server=server.short, running=running, size=size) if 0 < size < running else None
    )


def _age_notices(
    state: HiveState, servers: Sequence[Server], running: Sequence[tuple[Server, Query, str]]
) -> Iterator[Advice]:
    for server, query, _ in running[:1]:
        if (age_s := query.elapsed_s or 0) >= NOTABLE_RUNNING_S:
            yield Advice("hive.query.long_running", query=query.id, age=age_s, sql=query.sql[:SQL_SHOWN])
            yield diagnose_query(state, server, query)
    for server in servers:
        yield from _backlog_notices(state, server)
    history = [query for server in servers for query in server.history or ()]
    executing = [query for _, query, stage in running if stage not in (stages.COMPILING, stages.FOR_A_THREAD)]
    yield from _slow_metadata([query for query in history if query.state == "FINISHED"])
    yield from _slow_metadata(executing)
    slowest = max(history, key=lambda query: query.took_s, default=None)
    if slowest and slowest.took_s >= NOTABLE_FINISHED_S:
        yield Advice("hive.query.took_long", query=slowest.id, age=slowest.took_s, sql=slowest.sql[:SQL_SHOWN])


def _backlog_notices(state: HiveState, server: Server) -> Iterator[Advice]:
    """Statements that are late together have a common cause, long before any of them reaches a threshold."""
    by_stage = waits.by_stage(state, server)
    late = {stage: sum((q.elapsed_s or 0) >= LATE_S for q in queries) for stage, queries in by_stage.items()}
    if (query := stages.long_compile(server)) and (query.elapsed_s or 0) < NOTABLE_RUNNING_S:
        yield Advice("hive.query.compiling", query=query.id, age=query.elapsed_s or 0)
    if late[stages.FOR_A_THREAD]:
        yield Advice("hive.query.waits_for_thread", server=server.short)
    elif late[stages.RUNNING] > 1 and (pool := _diagnose_tez_pool(server)):
        yield pool
    elif late[stages.RUNNING] >= MANY_RUNNING:
        yield Advice("hive.query.many_slow", server=server.short, count=late[stages.RUNNING])
    for user, count in Counter(q.user for q in server.queries or () if q.runs).most_common(1):
        if count >= MANY_OF_ONE_USER:
            yield Advice("hive.query.many_of_one_user", user=user, count=count, server=server.short)


def _slow_metadata(queries: Sequence[Query]) -> Iterator[Advice]:
    """Metadata statements normally take a second. A single slow one may only have waited for a lock."""
    slow = [query for query in queries if query.took_s >= LATE_S and waits.has_no_job(query)]
    if len(slow) >= MIN_PATTERN:
        slowest = max(slow, key=lambda query: query.took_s)
        yield Advice("hive.query.slow_metadata", count=len(slow), age=slowest.took_s, sql=slowest.sql[:SQL_SHOWN])


def check_failing(state: HiveState, limits: Limits) -> Verdict | None:
    diagnoses: Diagnoses = {}
    all_errors: list[str] = []
    all_total = 0
    for server in cluster.running_servers(state):
        metrics = server.metrics
        errors: list[str] = []
        if server.history is not None:
            errors, total = _recent_errors(state, server)
            failed, breakdown = len(errors), _error_breakdown(errors)
        elif metrics.failed is not None and metrics.succeeded is not None:
            failed, total, breakdown = metrics.failed, metrics.failed + metrics.succeeded, ", including SQL errors"
        else:
            diagnoses[metrics_missing(server)] = []
            continue
        severity = limits[FAILED.name].severity(100 * failed / total) if failed >= MIN_PATTERN else Severity.OK
        finding = server_finding(server, severity, f"{failed} of the last {total} statements failed{breakdown}")
        diagnoses[finding] = [diagnose_error(_most_common_error(errors)[0])]
        all_errors += filter(None, errors)
        all_total += total
    summary = f"few or none of the last {all_total} statements failed" if all_total else "no statement ended recently"
    return diagnosed_verdict(diagnoses, summary, notices=_failure_notices(state, all_errors)) if diagnoses else None


def is_recent(state: HiveState, query: Query) -> bool:
    return waits.age_s(state, query.ended_at) <= RECENT_S


def _all_queries(server: Server) -> tuple[Query, ...]:
    return (*(server.history or ()), *(server.queries or ()))


def _is_user_error(query: Query) -> bool:
    return bool(_USER_ERROR.search(query.error or ""))


def _recent_errors(state: HiveState, server: Server) -> tuple[list[str], int]:
    """Return the errors that are not the user's fault, and the number of statements that ended recently."""
    recent = [q for q in _all_queries(server) if q.state in ("FINISHED", "ERROR") and is_recent(state, q)]
    return [q.error or "" for q in recent if q.state == "ERROR" and not _is_user_error(q)], len(recent)


def _most_common_error(errors: Sequence[str]) -> tuple[str, int]:
    """Return the most common error and its count. Errors that differ only in numbers and IDs count as one."""
    if not (errors := [error for error in errors if error]):
        return "", 0
    patterns = [re.sub(r"\w*\d\w*", "", error) for error in errors]
    ((pattern, count),) = Counter(patterns).most_common(1)
    return errors[patterns.index(pattern)], count


def _error_breakdown(errors: Sequence[str]) -> str:
    """Hive 4.0.1 lists no error for a statement that fails without a job."""
    without_message = f", {errors.count('')} without an error message (see the log)" if "" in errors else ""
    error, count = _most_common_error(errors)
    return f"{without_message}, {count} with: {error}" if count else without_message


def _failure_notices(state: HiveState, recent_errors: Sequence[str]) -> Iterator[AnyAdvice]:
    servers = cluster.running_servers(state)
    queries = [query for server in servers for query in _all_queries(server)]
    if recent_errors:
        error, _ = _most_common_error(recent_errors)
        yield from (Advice("hive.failures.recent", count=len(recent_errors), error=error), diagnose_error(error))
    else:
        yield from _uncounted_errors(state, queries)
        yield from _interruptions(queries)
    for server in servers:
        failed = server.metrics.failed or 0
        total = failed + (server.metrics.succeeded or 0)
        unlisted = failed - sum(query.state == "ERROR" for query in _all_queries(server))
        if len(server.history or ()) >= HISTORY_SIZE and unlisted >= MIN_PATTERN and 10 * failed >= total:
            yield Advice("hive.failures.beyond_history", server=server.short, failed=failed, total=total)


def _uncounted_errors(state: HiveState, queries: Sequence[Query]) -> Iterator[AnyAdvice]:
    """Yield notices for the failures that the check does not count: older ones, and users' own errors."""
    failed = sorted((q for q in queries if q.state == "ERROR" and q.error), key=lambda q: q.ended_at or state.taken_at)
    if older := [query for query in failed if not _is_user_error(query)]:
        yield Advice("hive.failures.older", ago=waits.age_s(state, older[-1].ended_at), error=older[-1].error)
        yield diagnose_error(older[-1].error)
    rejected = [q.error or "" for q in failed if _is_user_error(q) and not q.sql.startswith(_ADVISOR_PROBES)]
    # One or two typos mean nothing. A missing privilege, or the same rejection repeatedly, may matter.
    if len(rejected) >= MIN_PATTERN or not all(map(_TYPO.search, rejected)):
        error, _ = _most_common_error(rejected)
        yield from (Advice("hive.failures.rejected", count=len(rejected), error=error), diagnose_error(error))


def _interruptions(queries: Sequence[Query]) -> Iterator[Advice]:
    if (cancelled := sum(q.state == "CANCELED" and q.took_s >= LATE_S for q in queries)) >= MIN_PATTERN:
        yield Advice("hive.failures.cancelled", count=cancelled)
    if timed_out := sum(query.state == "TIMEDOUT" for query in queries):
        yield Advice("hive.failures.timed_out", count=timed_out)


CHECKS = (
    Check("HIVE_COMPILE_QUEUE", check_compile_queue, needs=("servers",), thresholds=(COMPILE_WAIT,)),
    Check(
        "HIVE_QUERY_AGE",
        check_query_age,
        needs=("servers",),
        uses=("locks", "zookeeper_locks"),
        thresholds=(WAITING, RUNNING),
    ),
    Check("HIVE_QUERIES_FAILING", check_failing, needs=("servers",), thresholds=(FAILED,)),
)
