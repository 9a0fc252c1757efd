"""Checks of the coordinator and the workers: who is there, who drains, their memory and their versions."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from bdops.checks.engine import NOT_REPORTED, WORTH_A_LOOK, with_step
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.trino.facts.memory import is_skewed, leaked, left_over_bytes, of_ended
from bdops.components.trino.checks.load import LATELY_S, WHY_IT_ENDED, looks_at_coordinator, looks_at_workers
from bdops.components.trino.facts.queries import SPILLS, running_s
from bdops.components.trino.facts.servers import (
    CLOCK,
    SAME_ID,
    Member,
    Standing,
    coordinator,
    members,
    wanted_workers,
    workers,
)
from bdops.components.trino.gates import waits_for
from bdops.components.trino.log_lines import LOG_RULES
from bdops.components.trino.state import NO_WORKERS, Memory, Server, TrinoState
from bdops.core.units import format_duration, format_list, format_size, plural
from bdops.logs.check import hint_from_logs

HINTS = {
    Standing.OUTSIDE: (
        "compare its version, clock, `node.environment`, `discovery.uri` and `internal-communication.shared-secret` "
        "with the coordinator's, which must reach its port. Its `node.id` must be its own.\n"
        "With `internal-communication.https.required` all servers need that setting, HTTPS turned on, and a "
        "`discovery.uri` with https. Its log says why it cannot announce itself"
    ),
    Standing.SILENT: (
        "look for long garbage collections in its log, and at the memory of its host. Then `bdops trino restart HOST`"
    ),
    Standing.DRAINING: (
        "a worker that shuts down ends by itself, unless TRINO_NODE_DRAINING finds it stuck. Then "
        "`bdops trino start HOST`"
    ),
    Standing.STARTING: "wait a minute, and look again",
}
"""For servers that run. The check's own text is for those that do not."""
LONG_START_S = 300
START_HANGS = (
    "its start hangs: the last `Loading` line of its log names the catalog or plugin, and the thread `main` in "
    "`jstack PID` what it waits for. Mostly that is a source that does not answer"
)
NONE_JOINS = (
    "Presto and older Trino need `discovery-server.enabled=true` on the coordinator. `bdops trino log FILE` explains "
    "a server's log"
)
SET_CLOCKS = (
    "servers refuse each other's tokens when their clocks differ. `chronyc tracking` on both hosts shows which is wrong"
)
UNLISTED = (
    "ask what starts them, as `kubectl get pods` or the scaling group: they wait for a machine, end again and again, "
    "or run and cannot join. If it has scaled down on purpose, lower `workers` in the inventory"
)
LEAVING = (
    "each ends when its tasks have, and `bdops trino queries` shows the oldest queries. Whatever removes them must "
    "wait that long: on Kubernetes `terminationGracePeriodSeconds`"
)
OWN_ID = (
    "give each server its own `node.id` in node.properties, and restart it: the coordinator takes them for one. If "
    "they are one, the inventory has it under two names"
)
EMPTIED = (
    "it has no tasks, and stays so until somebody acts. `bdops trino restart HOST` brings it back, and so does a PUT "
    'of `"ACTIVE"` to its /v1/info/state'
)
SKEWED = (
    "one query fills this worker and not the others: a key of its join or grouping is skewed, often NULL, or a window "
    "has no PARTITION BY. More workers do not help.\nAsk its owner, or `bdops trino kill QUERY`"
)
NOTABLE_PERCENT = 25
"""Of a worker's memory. A query may have 30 % of the heap there (`query.max-memory-per-node`)."""
SPILLS_AT = 0.9
"""Trino's default of `memory-revoking-threshold`."""
GONE = (
    "the coordinator has heard of it, and gets no answer from it. One that has ended leaves the list by itself. If it "
    "stays, try `curl http://ADDRESS/v1/info` from the coordinator's host"
)
MAY_WAIT = "a task needs no memory to hold it up, and these queries began before its shutdown"
STUCK = (
    "it may never end by itself, as after it has run out of memory. `bdops trino restart HOST --accept-risk "
    "DRAIN_DEADLINE` ends it after `restart.drain_timeout_s`"
)
ORPHANED = (
    "a worker may never end while its coordinator is away. Bring that back first (TRINO_COORDINATOR), or end the "
    "worker's process. Next time stop the workers before the coordinator"
)
ONE_COORDINATOR = (
    "Trino supports one coordinator. Stop the other when its queries have ended, or set `coordinator=false` there.\n"
    "To restart without an outage, run a second cluster behind a gateway"
)
LEAKED = (
    "no kill frees the memory of queries that have ended. Look again in a minute. If it stays, Trino has leaked it: "
    "`bdops trino restart HOST` frees it, and a newer version may mend it"
)
COORDINATOR_DIFFERS = (
    "The coordinator alone has another version. If that is not meant, mend its installation, or a version that its "
    "config.properties sets, and restart it, which ends all queries.\n"
    "Else install its version on each worker, then `bdops trino restart HOST`"
)


def _hint(state: TrinoState, wrong: Sequence[Member]) -> str | None:
    if down := [m.name for m in wrong if m.standing is Standing.DOWN]:
        return hint_from_logs(state.logs, LOG_RULES, down)
    if any(m.why.startswith(CLOCK) for m in wrong):
        return SET_CLOCKS
    if any(m.why.startswith(SAME_ID) for m in wrong):
        return OWN_ID
    if wrong and all(not m.expected and m.why.endswith("as inactive") for m in wrong):
        return GONE
    if any(m.standing is Standing.STARTING and m.server and (m.server.uptime_s or 0) >= LONG_START_S for m in wrong):
        return START_HANGS
    return next((hint for standing, hint in HINTS.items() if any(m.standing is standing for m in wrong)), None)


def coordinator_serves(state: TrinoState, limits: Limits) -> Verdict:
    everybody = members(state)
    named, lead = [m for m in everybody if m.coordinator], coordinator(everybody)
    if not named:
        name_it = "name it in the inventory: `roles: {coordinator: {hosts: [HOST]}}`"
        return Verdict("the inventory has no coordinator", severity=Severity.UNKNOWN, hint=name_it)
    wrong = [m for m in named if m.standing is not Standing.ACTIVE]
    grave = Severity.WARNING if lead else Severity.CRITICAL
    findings = [
        Finding(m.short, Severity.UNKNOWN if m.standing is Standing.UNKNOWN else grave, m.why, m.blames) for m in wrong
    ]
    unnamed = [m for m in named if m.expected and not m.expected.coordinator]
    why = "it runs as a coordinator, and the inventory has it as a worker"
    findings += [Finding(m.short, Severity.WARNING, why, m.blames) for m in unnamed]
    hint = _hint(state, wrong)
    if unnamed and not wrong:
        hint = "set `coordinator=false` in its config.properties, or give it the role coordinator in the inventory"
    # After a restart without a fixed node.id the old row stays for a while, at the same address.
    active = sorted({n.uri for n in state.nodes or () if n.coordinator and n.state == "active"})
    if len(active) > 1 and not unnamed:
        findings.append(Finding("coordinators", Severity.WARNING, f"{format_list(active)} are in one cluster"))
        hint = hint or ONE_COORDINATOR
    if lead is None:
        known = all(m.standing is not Standing.UNKNOWN for m in named)
        summary = "no coordinator serves: no query runs" if known else "it is not known whether a coordinator serves"
        return Verdict(summary, tuple(findings), hint=hint)
    uptime_s = lead.server.uptime_s if lead.server else None
    since = "" if uptime_s is None else f" for {format_duration(uptime_s)}"
    metrics = () if uptime_s is None else (Metric("uptime", uptime_s, "s"),)
    return Verdict(
        f"{lead.short} serves{since}{looks_at_coordinator(state, lead)}", tuple(findings), metrics, hint=hint
    )


def workers_take_work(state: TrinoState, limits: Limits) -> Verdict:
    everybody = members(state)
    pool, wanted = workers(everybody), wanted_workers(state, everybody)
    count = Counter(m.standing for m in pool)
    active, unknown = count[Standing.ACTIVE], count[Standing.UNKNOWN]
    if state.unread.get("nodes") == NO_WORKERS:
        known = [m for m in pool if m.standing is not Standing.UNKNOWN]
        told = [Finding(m.short, Severity.CRITICAL, m.why, m.blames) for m in known]
        hint = _hint(state, known) if known else f"does each worker run? Then {HINTS[Standing.OUTSIDE]}"
        outside = all(m.standing is Standing.OUTSIDE for m in known)
        return Verdict(
            "queries wait for workers",
            tuple(told or [Finding("workers", Severity.CRITICAL, NO_WORKERS)]),
            hint=f"{hint}\n{NONE_JOINS}" if outside else hint,
        )
    if state.nodes is None and (unknown == len(pool) or wanted > len(pool)):
        why = state.unread.get("nodes", "the coordinator's list of nodes is absent from the state")
        return Verdict(f"not known: {why}", severity=Severity.UNKNOWN)
    if not wanted:
        return _without_workers(everybody)
    # Those of which nothing is known may all be at work.
    missing = 100 * (wanted - active - unknown) / wanted
    severity = limits["missing"].severity(missing)
    wrong = [
        m for m in pool if m.standing is not Standing.ACTIVE and (m.expected or m.standing is not Standing.DRAINING)
    ]
    findings = [
        Finding(m.short, Severity.UNKNOWN if m.standing is Standing.UNKNOWN else severity, m.why, m.blames)
        for m in wrong
    ]
    if (unlisted := wanted - active - len(wrong)) > 0:
        findings.append(Finding("workers", severity, f"{unlisted} of {wanted} are not in the coordinator's list"))
    return Verdict(
        f"{active} of {plural(wanted, 'worker')} take work"
        + (f"; {unknown} not known" if unknown else "")
        + ("" if wrong else _started_alone(everybody))
        + looks_at_workers(state),
        tuple(f for f in findings if f.severity is not Severity.OK),
        (Metric("active", active), limits["missing"].metric(missing)),
        hint=_hint(state, wrong) or (UNLISTED if unlisted > 0 and not wrong else None),
    )


def _started_alone(everybody: Sequence[Member]) -> str:
    """Workers that started lately beside an old coordinator: a service manager hides a crash within seconds."""
    up = {m.short: m.server.uptime_s for m in everybody if m.expected and m.server and m.server.uptime_s is not None}
    young = {name: uptime_s for name, uptime_s in up.items() if uptime_s < LATELY_S}
    lead = coordinator(everybody)
    if not young or lead is None or up.get(lead.short, 0) < 2 * LATELY_S:
        return ""
    return f"{WORTH_A_LOOK}{format_list(young, 3)} started {format_duration(min(young.values()))} ago. {WHY_IT_ENDED}"


def _without_workers(everybody: Sequence[Member]) -> Verdict:
    if any(m.coordinator and m.expected and m.expected.worker for m in everybody):
        return Verdict("the coordinator works alone")
    return Verdict(
        "no worker has joined",
        severity=Severity.CRITICAL,
        hint="start the workers. Does the coordinator work alone? Then give it the role worker too in the inventory",
    )


def drains_end(state: TrinoState, limits: Limits) -> Verdict:
    pool = workers(members(state))
    draining = [m for m in pool if m.standing is Standing.DRAINING]
    if not draining:
        if state.nodes is None and not (pool and all(m.server and m.server.state for m in pool)):
            why = state.unread.get("nodes", "the coordinator's list of nodes is absent from the state")
            return Verdict(f"not known: {why}", severity=Severity.UNKNOWN)
        return Verdict("no worker drains")
    findings, hint = [], None
    for m in draining:
        since_s = m.server.draining_s if m.server else None
        if since_s is None:
            # Those that the inventory does not list come and go, and nobody can tell their time.
            severity, since = Severity.UNKNOWN if m.expected else Severity.OK, ", and only its log tells since when"
        else:
            severity = limits["late_by"].severity(since_s - 2 * state.grace_period_s)
            since = f" for {format_duration(since_s)}"
        if severity is not Severity.OK:
            findings.append(Finding(m.short, severity, f"{m.why}{since}{_held_by(state, m)}", m.blames))
            if since_s is not None and _is_idle(state, m):
                older = [q.id for q in state.queries or () if (running_s(q) or 0) > since_s]
                hint = (
                    f"{MAY_WAIT}: {format_list(older, 3)}. Wait, or `bdops trino kill QUERY`.\nElse {STUCK}"
                    if older
                    else STUCK
                )
            elif m.server and m.server.state == "DRAINED":
                hint = hint or EMPTIED
    leads = [m for m in members(state) if m.coordinator]
    if findings and leads and all(m.serves is False for m in leads):
        hint = ORPHANED
    untold = all(f.severity is Severity.UNKNOWN for f in findings)
    return Verdict(
        f"{plural(len(draining), 'worker')} draining: {format_list(m.short for m in draining)}"
        + (_leaving(state, draining) if untold else ""),
        tuple(findings),
        hint="look again in some minutes. With `log_dir` and SSH to its host bdops reads the time"
        if findings and untold
        else hint,
    )


def _leaving(state: TrinoState, draining: Sequence[Member]) -> str:
    """What drains that are no alarm wait for. Workers that the inventory does not list do not tell it."""
    if held := waits_for(state, draining):
        return with_step(WORTH_A_LOOK + held, "wait for it, or `bdops trino kill QUERY`")
    if strangers := [m.short for m in draining if not m.expected]:
        return with_step(f"{WORTH_A_LOOK}on the way out: {format_list(strangers, 3)}", LEAVING)
    return ""


def _is_idle(state: TrinoState, member: Member) -> bool:
    """Whether it shuts down, and no query that runs has memory on it."""
    shuts_down = member.server is not None and member.server.state == "SHUTTING_DOWN"
    return shuts_down and member.memory is not None and of_ended(state, member.memory) == member.memory.by_query


def _held_by(state: TrinoState, member: Member) -> str:
    if not member.memory or not member.memory.by_query:
        return "; no query has memory on it" if member.memory else ""
    held = sorted(member.memory.by_query)
    if of_ended(state, member.memory) == member.memory.by_query:
        return f"; it holds memory of queries that have ended ({format_list(held, 3)}), and is stuck if that lasts"
    return f"; it waits for {format_list(held, 3)}"


def memory_is_free(state: TrinoState, limits: Limits) -> Verdict:
    everybody = members(state)
    pool = [m for m in everybody if not m.coordinator or (m.expected and m.expected.worker)]
    told = [(m.short, m.memory, m.blames) for m in pool if m.memory]
    untold = [m for m in pool if not m.memory and m.serves is not False]
    findings = []
    # Where the coordinator's list is missing, the inventory may not have all workers.
    if state.memory and (untold or not told or (state.workers or 0) > len(pool)):
        told.append(("the cluster", state.memory, ()))
    elif untold:
        why = state.unread.get("memory", NOT_REPORTED)
        findings = [Finding(m.short, Severity.UNKNOWN, f"its memory is not known: {why}", m.blames) for m in untold]
    if not told:
        return Verdict(f"not known: {state.unread.get('memory', NOT_REPORTED)}", severity=Severity.UNKNOWN)
    hint = None
    for name, memory, blames in told:
        severity = limits["used"].severity(used_percent(memory))
        if memory.blocked:
            severity = Severity.CRITICAL
        if severity is Severity.OK and left_over_bytes(state, memory):
            severity = Severity.WARNING
        if severity is not Severity.OK:
            findings.append(Finding(name, severity, _use(state, memory), blames))
            if leaked(state, memory):
                hint = LEAKED
            elif is_skewed(memory, [other for _, other, _ in told]):
                hint = hint or SKEWED
    name, most = max(((name, used_percent(memory)) for name, memory, _ in told), key=lambda one: one[1])
    return Verdict(
        f"at most {most:.0f} % of the memory for queries is in use"
        + (f", on {name}" if most >= 1 else "")
        + ("" if findings else _tight({name: memory for name, memory, _ in told})),
        tuple(findings),
        (limits["used"].metric(round(most, 1)),),
        hint=hint,
    )


def _tight(pools: dict[str, Memory]) -> str:
    """Memory that is within the limits, and still holds queries up or soon will."""
    if full := [
        name
        for name, m in pools.items()
        if m.revocable_bytes and m.reserved_bytes + m.revocable_bytes >= SPILLS_AT * m.max_bytes
    ]:
        return with_step(
            f"{WORTH_A_LOOK}with what can be spilled, the memory of {format_list(full, 3)} is full", SPILLS
        )
    name, memory = max(pools.items(), key=lambda one: used_percent(one[1]))
    if used_percent(memory) >= NOTABLE_PERCENT and is_skewed(memory, list(pools.values())):
        query = max(memory.by_query, key=lambda one: memory.by_query[one])
        said = f"{WORTH_A_LOOK}{query} has {format_size(memory.by_query[query])} on {name}"
        return with_step(said, SKEWED.replace("\n", " "))
    return ""


def used_percent(memory: Memory) -> float:
    """What cannot be spilled, of all. At 100 the queries of a server wait."""
    return 100 * memory.reserved_bytes / memory.max_bytes if memory.max_bytes > 0 else 0.0


def _use(state: TrinoState, memory: Memory) -> str:
    words = f"{used_percent(memory):.0f} % of {format_size(memory.max_bytes)} for queries are in use"
    if memory.blocked:
        words += f"; {plural(memory.blocked, 'server has', 'servers have')} none left"
    if held := leaked(state, memory):
        whose = plural(len(held), "query that has", "queries that have")
        return f"{words}; {format_size(sum(held.values()))} by {whose} ended ({format_list(sorted(held), 2)})"
    by_query = memory.by_query if memory.blocked is None else {q.id: q.memory_bytes or 0 for q in state.queries or ()}
    if by_query:
        query, size = max(by_query.items(), key=lambda one: one[1])
        words += f"; the most by {query} ({format_size(size)})"
    return words


COORDINATOR_HEAP = (
    "A coordinator keeps ended queries: lower `query.min-expire-age` (15 m) and `query.max-history` (100) if they were "
    "raised, and keep the history with an event listener.\nElse it is plans of tables with very many files, or caches "
    "of catalogs: `jmap -histo PID` shows which. Its restart ends all queries"
)


def heaps_have_room(state: TrinoState, limits: Limits) -> Verdict | None:
    """One full heap may be about to be collected. It counts with full collections, or where most are full at once."""
    everybody = [(m, m.server) for m in members(state) if m.server and not m.server.failure]
    told = [server for _, server in everybody if server.heap_max_bytes and server.heap_used_bytes is not None]
    if not told:
        return None
    full = [(m, server) for m, server in everybody if server.heap_is_full]
    most = len(full) > max(1, len(everybody) / 2)
    findings = tuple(
        Finding(m.short, Severity.WARNING, _heap(server), m.blames)
        for m, server in full
        if server.full_gcs or (most and server.full_gcs is None)
    )
    # A coordinator that also works has the advice for workers.
    plans_only = {m.short for m, _ in full if m.coordinator and m not in workers(members(state))}
    hint = COORDINATOR_HEAP if findings and all(f.object in plans_only for f in findings) else None
    return Verdict(f"{len(full)} of {plural(len(told), 'heap')} full", findings, hint=hint)


def _heap(server: Server) -> str:
    words = f"{format_size(server.heap_used_bytes or 0)} of {format_size(server.heap_max_bytes or 0)} of heap in use"
    if server.full_gcs is None:
        return f"{words}; its collections are not told"
    took = "" if server.full_gc_s is None else f", {format_duration(server.full_gc_s)} in all"
    return f"{words}; {plural(server.full_gcs, 'full collection')} since its start{took}"


def versions_agree(state: TrinoState, limits: Limits) -> Verdict:
    everybody = members(state)
    told = [m for m in everybody if m.version]
    if not told:
        return Verdict("not known: no server tells its version", severity=Severity.UNKNOWN)
    lead = next((m for m in told if m.coordinator), None)
    usual = lead.version if lead else Counter(m.version for m in told).most_common(1)[0][0]
    others = "the coordinator has" if lead else "most have"
    findings = tuple(
        Finding(m.short, Severity.WARNING, f"it has version {m.version}, and {others} {usual}", m.blames)
        for m in told
        if m.version != usual
    )
    if findings:
        rest = [m.version for m in told if m is not lead]
        hint = COORDINATOR_DIFFERS if lead and len(rest) > 1 and len(set(rest)) == 1 else None
        return Verdict(f"{len(findings)} of {plural(len(told), 'server')} not of version {usual}", findings, hint=hint)
    untold = len(everybody) - len(told)
    return Verdict(f"{plural(len(told), 'server')} of version {usual}" + (f"; {untold} not told" if untold else ""))


CHECKS: tuple[Check[TrinoState], ...] = (
    Check("TRINO_COORDINATOR", coordinator_serves, needs=("servers",), uses=("logs",)),
    Check(
        "TRINO_WORKERS",
        workers_take_work,
        needs=("servers",),
        uses=("nodes", "logs"),
        thresholds=(Threshold("missing", "%", 0, 21),),
    ),
    Check(
        "TRINO_NODE_DRAINING",
        drains_end,
        needs=("servers",),
        uses=("nodes", "queries", "logs"),
        thresholds=(Threshold("late_by", "s", 1800, None),),
    ),
    Check(
        "TRINO_MEMORY",
        memory_is_free,
        needs=("servers",),
        uses=("nodes", "memory", "queries"),
        thresholds=(Threshold("used", "%", 80, 95),),
    ),
    Check("TRINO_HEAP", heaps_have_room, needs=("servers",), uses=("nodes",)),
    Check("TRINO_VERSION_SKEW", versions_agree, needs=("servers",), uses=("nodes",)),
)
