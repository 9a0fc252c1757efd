"""How Hive's servers bear their load: connections, open files and heap. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hive.checks import metastores
from bdops.components.hive.checks.metastores import PAUSED_S, WARM_S
from bdops.components.hive.checks.verdicts import NO_METRICS, about, remarked, untold, verdict
from bdops.components.hive.facts import cluster, stages
from bdops.components.hive.state import HiveState, Metrics, Server
from bdops.core.units import format_duration, format_list, format_size, plural

THREADS = Threshold("threads", "%", 80, 90)
HEAP = Threshold("heap", "%", 85, 95)
FILES = Threshold("open_files", "%", 80, 95)
PAUSES = Threshold("gc_per_minute", "s", 12, None)
PAUSE = Threshold("pause", "s", 10, 30)
FEW_SESSIONS = 10
"""So few do not explain a full heap."""
LEAK = (
    "It runs nothing and has few sessions, so it may leak, and more heap only puts that off. Run `jmap -histo PID` on "
    "its host to see what fills it, then restart it.\n"
    "Look for the largest of Hive's classes in the notes of newer releases. Did a large statement just end "
    "(`bdops hive queries --ended`)? Then the next collection may free it."
)
OWN_FILES, SESSION_FILES = 5000, 20
"""A guess at the most that a server needs for its jars, and for each session."""
FILES_LEAK = (
    "They may leak: `ls -l /proc/PID/fd` and `ss -tanp` show what they are. Sockets in CLOSE_WAIT can take all ports "
    "of its host before the limit is reached. A restart frees them"
)
MANY_SESSIONS = 100
IDLE_S = 3600
WHAT_FILLS = (
    "`jmap -histo PID` before a restart shows what fills it. If that grows over days, more heap only puts it off."
)
HALF_FULL = 50
WHO_COLLECTS = (
    "Its heap has room, so more of it does not help. `jstat -gccause PID 1000` shows the cause, such as a full "
    "metaspace, or a function that calls System.gc()."
)
NO_SESSIONS = (
    "Most of these connections have no session: a client or a health check leaves them open, or logins hang.\n"
    "`ss -tn` on its host shows whose they are, and `jstack PID` whether they wait for LDAP."
)
ALL_AT_WORK = (
    "Most of these sessions run a statement, so they are no leak. Do those get on (`bdops hive queries`)? Then raise "
    "`hive.server2.thrift.max.worker.threads`, or add a server."
)


def judge_sessions(state: HiveState, limits: Limits) -> Verdict | None:
    limit, findings, shares, hints = limits[THREADS.name], [], [], {}
    for server in cluster.with_a_process(state):
        if server.conf.get(cluster.TRANSPORT, "").lower() == "http":
            continue
        used, most = cluster.connections(server), cluster.most_connections(server)
        if used is None or not most:
            findings.append(untold(server, NO_METRICS))
            continue
        shares.append(100 * used / most)
        detail = f"{used} connections take its {most} worker threads"
        for (user, address), count in Counter((s.user, s.address) for s in server.sessions or ()).most_common(1):
            detail += f"; {plural(count, 'session')} of {user} from {address}"
        if idle := _long_idle(server):
            detail += f"; {idle} idle for an hour or more"
        findings.append(about(server, limit.severity(shares[-1]), detail))
        hints[findings[-1]] = _who_takes_threads(state, server, used)
    part = metastores.connections(state, limit)
    if not findings and not (state.processes and part.said):
        return None
    fullest = max(shares, default=0)
    metrics = [limit.metric(round(fullest))] if shares else []
    own = [f"at most {fullest:.0f} % of the worker threads are taken"] if shares else []
    good = remarked("; ".join((*own, *part.said)), (*_one_sided(state), *_short_timeouts(state), *part.remarks))
    found = verdict((*findings, *part.hints), good, (*metrics, *part.metrics))
    hints.update(part.hints)
    return replace(found, hint=hints.get(found.findings[0])) if found.findings else found


def judge_files(state: HiveState, limits: Limits) -> Verdict | None:
    limit, findings, shares = limits[FILES.name], [], []
    leaks = []
    for server in cluster.with_a_process(state):
        used, most = server.metrics.open_files, server.metrics.max_open_files
        if used is not None and most:
            shares.append(100 * used / most)
            beside = "" if server.sessions is None else f", for {plural(len(server.sessions), 'session')}"
            detail = f"{used:,} of {most:,} files and sockets are open{beside}"
            clients = cluster.connections(server)
            if clients is not None and used >= OWN_FILES + SESSION_FILES * clients:
                leaks.append(f"{server.short}: {detail}. {FILES_LEAK}")
            findings.append(about(server, limit.severity(shares[-1]), detail))
    if not shares:
        return None
    good = f"at most {max(shares):.0f} % of the limit are open, at {len(shares)} HiveServer2 that told"
    return verdict(findings, remarked(good, leaks[:1]), [limit.metric(round(max(shares)))])


def _one_sided(state: HiveState) -> Iterator[str]:
    counts = {
        s.short: n for s in cluster.with_a_process(state) if not s.failure and (n := cluster.connections(s)) is not None
    }
    most = max(counts.values(), default=0)
    if most >= MANY_SESSIONS and 10 * min(counts.values()) < most:
        spread = format_list(
            (f"{name} {count}" for name, count in sorted(counts.items(), key=lambda pair: -pair[1])), 4
        )
        yield f"connections are uneven ({spread}): clients name one host, or their pools stayed there after a restart"


def _short_timeouts(state: HiveState) -> Iterator[str]:
    for setting, unit, what in (
        (cluster.IDLE_SESSION, "ms", "idle sessions"),
        (cluster.QUERY_TIMEOUT, "s", "statements"),
    ):
        least = min(
            filter(None, (cluster.seconds_of(s, setting, unit) for s in cluster.with_a_process(state))),
            default=IDLE_S,
        )
        if least < IDLE_S:
            yield f"`{setting}` ends {what} after {format_duration(least)}. Are clients cut off? Then raise it"


def _long_idle(server: Server) -> int:
    return sum((idle_s or 0) >= IDLE_S for idle_s in cluster.idle_times(server))


def _who_takes_threads(state: HiveState, server: Server, used: int) -> str | None:
    if server.sessions is None:
        return None
    if 2 * sum(query.runs for query in server.queries or ()) > used:
        return ALL_AT_WORK
    if 2 * len(server.sessions) < used:
        return NO_SESSIONS
    most = max(Counter(session.user for session in server.sessions).values(), default=0)
    if 10 * most < used and (uneven := next(_one_sided(state), None)):
        return f"No user has many of them. Spread the clients over all servers.\nThe {uneven}."
    return None


def _left_open(state: HiveState) -> Iterator[str]:
    """Sessions outlive their connections, and statements their use, until a timeout. Both take heap."""
    for server in cluster.with_a_process(state):
        if (idle := _long_idle(server)) >= MANY_SESSIONS:
            yield f"{server.short} has {idle} sessions idle for an hour or more (`bdops hive sessions`: whose)"
        most = max(server.sessions or (), key=lambda one: one.operations or 0, default=None)
        if most and (most.operations or 0) >= MANY_SESSIONS:
            yield f"a session of {most.user} from {most.address} has not closed {most.operations} statements"


def _strained(state: HiveState) -> Iterator[str]:
    """The mean since its start hides what a server has come to lately."""
    for server in cluster.with_a_process(state):
        m = server.metrics
        if m.gc_s and m.uptime_s and m.uptime_s >= WARM_S and (each_s := 60 * m.gc_s / m.uptime_s) >= PAUSED_S:
            said = f"{server.short} has collected garbage for {each_s:.0f} s of each minute since its start"
            yield f"{said} (`jstat -gcutil PID 1000` shows how it is now)"


def _what_fills(server: Server) -> str | None:
    """What the state has that may fill a heap."""
    if _is_idle(server):
        return LEAK
    if first := stages.long_compile(server):
        return (
            f"It has been compiling {first.id} for {format_duration(first.elapsed_s or 0)}. Does that read very many "
            f"partitions or files? Have its owner cancel it.\n{WHAT_FILLS}"
        )
    if (count := len(server.sessions or ()) or server.metrics.open_sessions or 0) >= MANY_SESSIONS:
        return (
            f"It has {count} sessions, and each takes heap. `bdops hive sessions` shows whose they are. "
            f"`hive.server2.idle.session.timeout` closes idle ones.\n{WHAT_FILLS}"
        )
    if (idle := _long_idle(server)) > max(FEW_SESSIONS, count / 2):
        return (
            f"{idle} of its {count} sessions are idle for an hour or more, and keep their statements in the heap. "
            "`bdops hive sessions` shows whose they are.\n"
            "Those of a client that died stay until `hive.server2.idle.session.timeout`, which is looked at every "
            f"`hive.server2.session.check.interval`: lower both.\n{WHAT_FILLS}"
        )
    return None


def _is_idle(server: Server) -> bool:
    if server.queries is None or server.sessions is None:
        return False
    return len(server.sessions) <= FEW_SESSIONS and not any(query.runs for query in server.queries)


def _collected_lately(m: Metrics) -> bool:
    return m.since_full_s is not None and m.since_full_s <= metastores.RECENT_S


def _pauses(server: Server, limits: Limits) -> Iterator[Finding]:
    m = server.metrics
    if m.gc_now_s is not None:
        detail = f"one full collection follows another: it stands still for {m.gc_now_s:.0f} s of each minute now"
        yield about(server, limits[PAUSES.name].severity(m.gc_now_s), detail)
    elif (server.web_error or "").startswith("no answer") and m.since_full_s is not None and m.since_full_s <= 1:
        detail = "its web port does not answer in time, right after a full collection: see `jstat -gcutil PID 1000`"
        yield about(server, Severity.WARNING, detail)
    if m.last_full_s and _collected_lately(m):
        took, ago = format_duration(m.last_full_s), format_duration(m.since_full_s or 0)
        detail = f"it stood still in a full collection for {took}, {ago} ago"
        yield about(server, limits[PAUSE.name].severity(m.last_full_s), detail)
    if m.gc_s is not None and m.uptime_s and m.uptime_s >= WARM_S:
        each_s = 60 * m.gc_s / m.uptime_s
        detail = f"it has collected garbage for {each_s:.0f} s of each minute since its start"
        yield about(server, limits[PAUSES.name].severity(each_s), detail)


def judge_heap(state: HiveState, limits: Limits) -> Verdict | None:
    findings, shares, hints = [], [], {}
    for server in cluster.with_a_process(state):
        m = server.metrics
        if m.old_used_bytes is None or not m.old_max_bytes:
            findings.append(untold(server))
            continue
        shares.append(100 * m.old_used_bytes / m.old_max_bytes)
        detail = f"{format_size(m.old_used_bytes)} of {format_size(m.old_max_bytes)} stay used after a collection"
        severity = limits[HEAP.name].severity(shares[-1])
        # G1 counts after a mixed collection too, which leaves garbage: 96 % were 75 % after a full one.
        if m.has_g1 and not _collected_lately(m):
            detail += ". With G1 a part of that may be garbage"
            severity = Severity.WARNING if severity is Severity.CRITICAL else severity
        findings.append(about(server, severity, detail))
        hints[findings[-1]] = _what_fills(server)
        for found_one in _pauses(server, limits):
            findings.append(found_one)
            hints[found_one] = WHO_COLLECTS if shares[-1] < HALF_FULL and m.gc_now_s else None
    fullest = max(shares, default=0)
    metrics = [limits[HEAP.name].metric(round(fullest))] if shares else []
    part = metastores.heaps(state, full=limits[HEAP.name], per_minute=limits[PAUSES.name], pause=limits[PAUSE.name])
    if not findings and not (state.processes and part.said):
        return None
    own = [f"at most {fullest:.0f} % of the old generation stay used"] if shares else []
    good = remarked("; ".join((*own, *part.said)), (*_left_open(state), *_strained(state), *part.remarks))
    found = verdict((*findings, *part.hints), good, metrics)
    hints.update(part.hints)
    return replace(found, hint=hints.get(found.findings[0])) if found.findings else found


CHECKS = (
    Check("HIVE_SESSIONS", judge_sessions, needs=("servers",), uses=("processes",), thresholds=(THREADS,)),
    Check(
        "HIVE_HEAP", judge_heap, needs=("servers",), uses=("processes", "database"), thresholds=(HEAP, PAUSES, PAUSE)
    ),
    Check("HIVE_OPEN_FILES", judge_files, needs=("servers",), thresholds=(FILES,)),
)
