"""How statements fare on HiveServer2: do they wait, take long or fail? Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hive.checks.verdicts import NO_METRICS, about, hint_for, remarked, untold, verdict
from bdops.components.hive.facts import cluster, metadata_statements, stages, waits
from bdops.components.hive.log_lines import LOG_RULES
from bdops.components.hive.state import HiveState, Query, Server
from bdops.core.units import format_duration, plural
from bdops.logs.matcher import describe_error

COMPILING = Threshold("waiting", "s", 60, 300)
FAILED = Threshold("failed", "%", 10, 50)
WAITING = Threshold("waiting", "s", 600, None)
RUNNING = Threshold("running", "s", 6 * 3600, None)
STAGES = {
    stages.COMPILING: (
        WAITING,
        (
            "Does it read very many partitions, or is its text huge? Else `jstack PID` of that server shows what it "
            "waits for: often the metastore, or a file system."
        ),
    ),
    stages.FOR_A_THREAD: (
        WAITING,
        (
            "All of `hive.server2.async.exec.threads` are taken. `bdops hive queries` shows by what: do those get on? "
            "Then raise it, or add a server."
        ),
    ),
    waits.FOR_A_LOCK: (WAITING, None),
    waits.MAYBE_FOR_A_LOCK: (RUNNING, None),
    stages.RUNNING: (RUNNING, None),
}
"""By the stage of a statement: its limit, and a hint other than the check's own."""
IN_FRONT = (
    "The statement in front may read very many partitions, or wait for the metastore or a file system: `jstack PID` "
    "of that server tells which.\n"
    "- Have its owner cancel it. A kill would wait in the same queue.\n"
    "- Does it not end? Restart that server: its open statements then fail."
)
IF_SLOW = (
    "Is that too long? `bdops yarn apps` shows whether it waits for room, and `bdops hive advise --running` what makes "
    "it slow. One task that is left means a skewed key"
)
IF_NO_JOB = (
    "It starts no job, so most often it waits for a lock (`SHOW LOCKS`, or ZooKeeper) or for the metastore. `jstack "
    "PID` of its HiveServer2 tells. `jstack PID` of the metastore shows whether that waits for its database, for "
    "files, or for a listener such as Sentry's"
)
IF_ALL_SLOW = (
    "Is that unusual? `bdops yarn apps` shows whether they wait for room. Those without an application wait in the "
    "server, for a session of Tez or for HDFS: `jstack PID` tells which"
)
SHORT_WAIT_S, LATE_S, MANY_RUNNING, FLOOD = 10, 60, 10, 50
RECENT_S = 900
KEPT = 25
"""The default of `hive.server2.webui.max.historic.queries`."""
NOTABLE_S = 600
"""A statement that has run so long is no alarm, but may be why somebody asks."""
LONG_RUN_S = 3600
"""The same, of one that has ended."""
FEW = 3
"""Fewer failures than this are no pattern."""
_OWN_MISTAKE = re.compile(
    r"\bParseException|SemanticException (\[Error 10(?!265|327)\d{3}\]|[Ll]ine )|HiveAccessControlException"
    r"|SemanticException \d+:\d+ (?!Error creating|Unable to|.*Exception)|ValidationFailureSemanticException"
    r"|Found in more than One Tables|SemanticException Schema of both sides of union"
    r"|from \S+DDLTask\. (?:\w+\(message:)?(?:(?:Table|Database|Partition|Function)(?: \S+)? already exists"
    r"|Database \S+ is not empty|cannot find field"
    r"|Cannot drop a (?:base table|view)|Table \S+ is not locked|Duplicate column name|Invalid column reference)"
)
"""10265 is a server without a transaction manager, 10327 a table that has lost files. DDL is checked as it runs."""
_TRIAL = ("EXPLAIN DEPENDENCY ", "EXPLAIN FORMATTED ")
"""`hive advise` tries forms of a query so, until Hive takes one."""
_MISSPELT = re.compile(r"ParseException|\[Error 1000[1-4]\]")


def judge_compiling(state: HiveState, limits: Limits) -> Verdict | None:
    findings, remarks, hints = [], [], {}
    for server in cluster.with_a_process(state):
        counted = server.metrics.waiting_to_compile
        if server.queries is None and counted is None:
            findings.append(untold(server, NO_METRICS))
        elif server.queries is None and counted:
            findings.append(about(server, Severity.UNKNOWN, f"{counted} wait to compile; it does not tell how long"))
        else:
            waited_s, queue = stages.longest_s(stages.by_stage(server)[stages.TO_COMPILE]), stages.compile_queue(server)
            findings.append(about(server, limits[COMPILING.name].severity(waited_s), queue or ""))
            hints[server.name] = f"{IN_FRONT}\n- {stages.why_in_line(server)}."
            if waited_s >= SHORT_WAIT_S:
                remarks.append(f"{server.short} has {queue}. {stages.why_in_line(server)}")
    found = verdict(findings, remarked("no statement waits long to compile", remarks))
    if found.findings:
        return replace(found, hint=hints.get(found.findings[0].object))
    return found if findings else None


def _without_a_job(query: Query) -> str:
    return ". ".join(filter(None, (IF_NO_JOB, metadata_statements.why_it_took_long(query.sql))))


def _in_pool(server: Server, query: Query) -> str | None:
    pool = waits.behind_the_pool(server)
    return f"{pool}\n{IF_SLOW}" if pool and not waits.has_no_job(query) else None


def next_step(state: HiveState, server: Server, query: Query) -> str:
    """For a statement that has not ended."""
    stage = stages.stage_of(server, query) or stages.RUNNING
    if stage == stages.TO_COMPILE:
        return f"{server.short} has {stages.compile_queue(server)}. {stages.why_in_line(server)}"
    if step := STAGES[stage][1] or waits.behind_a_lock(state, query):
        return step
    if waits.has_no_job(query):
        return _without_a_job(query)
    return " ".join(filter(None, (waits.behind_the_pool(server), IF_SLOW)))


def _piled_up(state: HiveState, server: Server) -> Iterator[str]:
    """Many statements that are late together have one cause, long before any of them is an alarm."""
    staged = waits.by_stage(state, server)
    late = {stage: sum((q.elapsed_s or 0) >= LATE_S for q in its) for stage, its in staged.items()}
    if (first := stages.long_compile(server)) and (first.elapsed_s or 0) < NOTABLE_S:
        said = f"{first.id} has been compiling for {format_duration(first.elapsed_s or 0)}: {first.sql[:120]}"
        yield f"{said}. {STAGES[stages.COMPILING][1]}"
    if waiting := late[stages.FOR_A_THREAD]:
        step = STAGES[stages.FOR_A_THREAD][1]
        yield f"{server.short} has {plural(waiting, 'statement')} waiting for a thread. {step}"
    elif late[stages.RUNNING] > 1 and (pool := waits.behind_the_pool(server)):
        yield f"{server.short}: {pool}"
    elif late[stages.RUNNING] >= MANY_RUNNING:
        yield f"{server.short} has {late[stages.RUNNING]} statements that have run for over a minute. {IF_ALL_SLOW}"
    for user, count in Counter(q.user for q in server.queries or () if q.runs).most_common(1):
        if count >= FLOOD:
            yield f"{user} runs {count} statements at once on {server.short} (`bdops hive queries`: which)"


def _slow_on_metadata(servers: Sequence[Server]) -> Iterator[str]:
    """Such statements take a second as a rule. One slow one may only have waited for a lock."""
    every = (q for server in servers for q in server.history or ())
    slow = [q for q in every if q.took_s >= LATE_S and q.state == "FINISHED" and waits.has_no_job(q)]
    if len(slow) >= FEW:
        worst = max(slow, key=lambda q: q.took_s)
        lead = metadata_statements.why_slow(worst.sql) or _without_a_job(worst)
        yield (
            f"{len(slow)} statements on metadata took over a minute, one of {worst.user} "
            f"{format_duration(worst.took_s)}: {worst.sql[:120]}. {lead}"
        )


def _waiting_on_metadata(
    state: HiveState, running: Sequence[tuple[Server, Query]], told: Query | None
) -> Iterator[str]:
    """Several statements that start no job, such as DDL, and still run after a minute. `told` is named already."""
    late = ((server, q) for server, q in running if (q.elapsed_s or 0) >= LATE_S)
    slow = [(server, q) for server, q in late if waits.has_no_job(q)]
    if len(slow) >= FEW:
        server, worst = max(slow, key=lambda pair: pair[1].elapsed_s or 0)
        said = f"{len(slow)} statements on metadata have run for over a minute"
        if worst is not told:
            said += f", {worst.id} for {format_duration(worst.elapsed_s or 0)}: {worst.sql[:120]}"
            said += f". {next_step(state, server, worst)}"
        yield said


def _doing(state: HiveState, query: Query, stage: str) -> str:
    if stage == waits.FOR_A_LOCK and (lock := waits.asked_lock(state, query)):
        return f"{stage} on {lock.table}"
    return stages.RUNNING if stage == waits.MAYBE_FOR_A_LOCK else stage


def judge_age(state: HiveState, limits: Limits) -> Verdict | None:
    telling = [server for server in cluster.with_a_process(state) if server.queries is not None]
    if not telling:
        return None
    # Those that wait to compile have their own check.
    staged = [
        (server, q, stage)
        for server in telling
        for stage, its in waits.by_stage(state, server).items()
        for q in its
        if stage in STAGES
    ]
    running, late = [(server, q) for server, q, _ in staged], []
    for server, query, stage in sorted(staged, key=lambda one: -(one[1].elapsed_s or 0)):
        limit, hint = STAGES[stage]
        age_s = query.elapsed_s or 0
        if (severity := limits[limit.name].severity(age_s)) is not Severity.OK:
            hint = hint or waits.behind_a_lock(state, query) or _in_pool(server, query)
            doing = _doing(state, query, stage)
            detail = f"it has been {doing} for {format_duration(age_s)} on {server.short}, for {query.user}"
            late.append((Finding(query.id, severity, f"{detail}: {query.sql[:120]}", (server.name,)), hint))
    good = f"{plural(len(running), 'statement')} on {plural(len(telling), 'server')}, none for long"
    longest = None
    if (longest_s := max((q.elapsed_s or 0 for _, q in running), default=0)) >= NOTABLE_S:
        server, longest = max(running, key=lambda pair: pair[1].elapsed_s or 0)
        good = good.replace("none for long", f"the longest for {format_duration(longest_s)}")
        step = next_step(state, server, longest)
        good = remarked(good, [f"{longest.id} has run for {format_duration(longest_s)}: {longest.sql[:120]}. {step}"])
    good = remarked(good, (said for server in telling for said in _piled_up(state, server)))
    executing = [(server, q) for server, q, stage in staged if not STAGES[stage][1]]
    good = remarked(good, (*_slow_on_metadata(telling), *_waiting_on_metadata(state, executing, longest)))
    ended = (q for server in telling for q in server.history or () if q.took_s >= LONG_RUN_S)
    if slowest := max(ended, key=lambda q: q.took_s, default=None):
        took = format_duration(slowest.took_s)
        good = remarked(good, [f"{slowest.id} took {took} (`bdops hive advise` says why): {slowest.sql[:120]}"])
    found = verdict((finding for finding, _ in late), good)
    return replace(found, hint=dict(late)[found.findings[0]]) if late else found


def _commonest(errors: Sequence[str]) -> tuple[str, int]:
    """With how often it comes. Errors that differ only in numbers and ids are the same."""
    kinds = [re.sub(r"\w*\d\w*", "", error) for error in errors]
    ((kind, times),) = Counter(kinds).most_common(1)
    return errors[kinds.index(kind)], times


def _with_what(errors: Sequence[str]) -> str:
    """Hive 4.0.1 lists no error for a statement that fails without a job."""
    said = f", {silent} with no error told (see its log)" if (silent := errors.count("")) else ""
    if not any(errors):
        return said
    error, times = _commonest([*filter(None, errors)])
    return f"{said}, {times} with: {error}"


def with_advice(error: str) -> str:
    """For the summary of a check that is ok, which has no hint."""
    known = describe_error(error, LOG_RULES)
    return f"{error} ({known.meaning}. {known.advice})" if known else error


def _lesser_failures(state: HiveState) -> Iterator[str]:
    """Those that do not count: older ones, mistakes of their users, and statements that ran out of time."""
    every = [q for server in cluster.with_a_process(state) for q in (*(server.history or ()), *(server.queries or ()))]
    errors = sorted((q for q in every if q.state == "ERROR" and q.error), key=lambda q: q.ended_at or state.taken_at)
    own = [q.error or "" for q in errors if _OWN_MISTAKE.search(q.error or "") and not q.sql.startswith(_TRIAL)]
    if older := [q for q in errors if not _OWN_MISTAKE.search(q.error or "")]:
        ago = format_duration((state.taken_at - (older[-1].ended_at or state.taken_at)).total_seconds())
        yield f"one failed {ago} ago with: {with_advice(older[-1].error or '')}"
    # One or two misspelt names are nothing. A right that is missing, or the same refusal again and again, may be.
    if len(own) >= FEW or not all(map(_MISSPELT.search, own)):
        error, times = _commonest(own)
        yield f"{len(own)} refused for their SQL or rights, {times} with: {with_advice(error)}"
    if (cancelled := sum(q.state == "CANCELED" and q.took_s >= LATE_S for q in every)) >= FEW:
        yield f"{cancelled} were cancelled after a minute or more: does a client, or a proxy between, time out?"
    if late := sum(q.state == "TIMEDOUT" for q in every):
        yield f"{late} ran out of time (`hive.query.timeout.seconds`, or their client's limit)"


def _no_longer_listed(state: HiveState) -> Iterator[str]:
    for server in cluster.with_a_process(state):
        failed, rest = server.metrics.failed or 0, server.metrics.succeeded or 0
        listed = sum(q.state == "ERROR" for q in (*(server.history or ()), *(server.queries or ())))
        if len(server.history or ()) >= KEPT and failed - listed >= FEW and 10 * failed >= failed + rest:
            yield (
                f"{server.short} counts about {failed} failed of {failed + rest} lately, mistakes in SQL included. "
                f"It lists only its last {len(server.history or ())} statements: its log has the errors"
            )


def judge_failing(state: HiveState, limits: Limits) -> Verdict | None:
    limit, findings, total = limits[FAILED.name], [], 0
    seen: list[str] = []
    for server in cluster.with_a_process(state):
        m = server.metrics
        if server.history is not None:
            ended = [q for q in (*server.history, *(server.queries or ())) if q.state in ("FINISHED", "ERROR")]
            recent = [q for q in ended if not q.ended_at or (state.taken_at - q.ended_at).total_seconds() <= RECENT_S]
            errors = [q.error or "" for q in recent if q.state == "ERROR" and not _OWN_MISTAKE.search(q.error or "")]
            failed, every = len(errors), len(recent)
            why = _with_what(errors)
            seen += filter(None, errors)
        elif m.failed is not None and m.succeeded is not None:
            failed, every, why = m.failed, m.failed + m.succeeded, " lately, mistakes in SQL included"
        else:
            findings.append(untold(server, NO_METRICS))
            continue
        total += every
        severity = limit.severity(100 * failed / every) if failed >= FEW else Severity.OK
        findings.append(about(server, severity, f"{failed} of its last {every} statements failed{why}"))
    good = f"few or none of the last {total} statements failed" if total else "no statement has ended lately"
    if seen:
        error = with_advice(_commonest(seen)[0])
        good = remarked(f"{len(seen)} of the last {total} statements failed", [f"a statement failed with: {error}"])
    else:
        good = remarked(good, _lesser_failures(state))
    found = verdict(findings, remarked(good, _no_longer_listed(state)))
    if found.findings and found.findings[0].severity is not Severity.UNKNOWN:
        return replace(found, hint=hint_for(found.findings[0].detail))
    return found if findings else None


LOCKS = ("locks", "zookeeper_locks")
CHECKS = (
    Check("HIVE_COMPILE_QUEUE", judge_compiling, needs=("servers",), thresholds=(COMPILING,)),
    Check("HIVE_QUERY_AGE", judge_age, needs=("servers",), uses=LOCKS, thresholds=(WAITING, RUNNING)),
    Check("HIVE_QUERIES_FAILING", judge_failing, needs=("servers",), thresholds=(FAILED,)),
)
