"""Checks of queries: those that wait, those that do not end, and those that fail."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import replace
from urllib.parse import urlsplit

from bdops.checks.engine import WORTH_A_LOOK, with_step
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict, worst
from bdops.components.trino.checks.failures import INSIDE, NOT_ONLY_USERS, OF_USERS, known_failure, next_step
from bdops.components.trino.checks.load import BUSY_PERCENT, CALM_PERCENT
from bdops.components.trino.checks.resource_groups import holders, limit_reached, overdrawn, running_below
from bdops.components.trino.facts.queries import (
    COMMITS,
    IDLES,
    NOT_ADMITTED,
    PLANS,
    SETTLED_S,
    catalogs_of,
    described,
    held_up,
    running_s,
)
from bdops.components.trino.facts.servers import Member, Standing, coordinator, members, workers
from bdops.components.trino.state import READS, WAITING, Failure, Query, TrinoState
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list, plural

FEW_FAILURES = 3
"""Fewer are no pattern, even where they are all queries of a quiet hour."""
NOTABLE_S = 300
"""A query that is held up for so long is named, though it is within the limits."""
NOTABLE_PLAN_S = 60
"""The same for its plan, its start and its commit, which mostly take seconds, and for one that lacks memory."""
MANY_IDLE, CAUSES_NAMED = 5, 3
ONE_SOURCE = (
    "look at that source: its load, its locks and its free connections. If it is idle, their clients do not fetch "
    "the rows"
)
NOTABLE_WAIT_S = 60
"""The same for a wait in the queue."""
FLOOD, FLOOD_SHARE = 20, 0.8
"""So many of a queue by one user, and such a part of it, are worth that user's name."""
NOTICED_S = 1800
"""A query fails minutes after its worker has ended: the coordinator asks again and again first."""
TOGETHER_S = 300
"""Servers that started within so long have most likely read the same files."""
NOT_FETCHED = (
    "their clients must fetch all rows, or close the query. Until then `bdops trino kill QUERY` frees a place, and a "
    "lower `query.client.timeout` (5 m) frees those that are abandoned sooner"
)
MANY_OPEN = 3
"""One result may just be large. So many of one user that are fetched for a minute are a habit of the client."""
MANY_PLANS, PILED_PLAN_S = 10, 15
FEWER_PLANS = "let fewer start at once: `hardConcurrencyLimit` of their resource group"
PLANS_PILE_UP = (
    f"They all plan on the coordinator. If its CPU is full, {FEWER_PLANS}. If it is idle, they wait for a catalog"
)
MANY_ALIKE = 10
SENT_AGAIN = (
    "a client may give up and send its query again, without cancelling it. `bdops trino queries --user NAME` lists "
    "them. Mend the client before you kill them"
)
FEW_COMMITS = 3
"""One write may just have reached its commit after a long run. So many at once are held up there."""
COMMITS_HANG = (
    "Do not kill them yet: a write that is ended in its commit may be half done. `jstack PID` on the coordinator shows "
    "what they wait for, mostly the metastore or the renaming of files.\nLook at the metastore's load and locks "
    "(`bdops hive check`), and start no more writes. If it began with an upgrade, go back to the version before"
)
NONE_RUNS = "none of its own runs: a group above it may be at its limit, or its own limit is 0 or its CPU time used up"
SOME_LIMIT = (
    "compare `bdops trino queries` with `hardConcurrencyLimit`, `softMemoryLimit` and `hardCpuLimit` of this group and "
    "those above it"
)
NOT_ITS_OWN = (
    f"{SOME_LIMIT}.\nIf no limit is reached, a query that hangs in its planning may hold all groups up: see "
    "TRINO_QUERY_RUNAWAY"
)
OF_A_LOST_WORKER = re.compile(
    "NO_NODES_AVAILABLE|SERVER_SHUTTING_DOWN|REMOTE_.*|TOO_MANY_REQUESTS_FAILED|PAGE_TRANSPORT_.*"
)
_AWAY = (Standing.DRAINING, Standing.DOWN, Standing.SILENT)
_WRITES = "Before you repeat a write, look at its table: some connectors keep what it wrote"
LEFT_EARLY = (
    "Run these queries again. The coordinator may have given work to a worker that had begun to shut down: see that "
    f"`shutdown.grace-period` is 10 s or more, and that other workers have their catalog.\n{_WRITES}"
)
LEFT = (
    "Run these queries again. A worker that ends takes its queries along: `bdops trino stop` lets them end first.\n"
    + _WRITES
)
SCALED_AWAY = (
    'If workers are scaled away: SIGTERM does not wait for queries, whatever the grace period. PUT `"SHUTTING_DOWN"` '
    "to /v1/info/state first, and wait for the end. On Kubernetes that is a preStop hook. "
    "The workers' access control must allow it, and `terminationGracePeriodSeconds` must cover it"
)
BOUND_TO_A_WORKER = ("memory", "jmx", "tpch", "tpcds")
"""Connectors whose splits may run on one node alone. The last two only in older versions."""
FEW_OF_USERS = 10


def _unless_hidden(state: TrinoState, verdict: Verdict) -> Verdict:
    """Nothing wrong among some of the queries is no answer."""
    if state.hidden is None or verdict.findings:
        return verdict
    summary = "not known: bdops may see only the queries of its own user"
    return replace(verdict, summary=summary, severity=Severity.UNKNOWN, hint=state.hidden, metrics=())


def queue_moves(state: TrinoState, limits: Limits) -> Verdict:
    queries = state.queries or ()
    waiting = [q for q in queries if q.state in WAITING]
    groups: dict[str, list[Query]] = {}
    for query in waiting:
        groups.setdefault(query.group or "no group", []).append(query)
    by_number = limits["waiting"].severity(len(waiting))
    most = max(map(len, groups.values()), default=0)
    findings: list[Finding] = []
    hint = None
    for group, those in sorted(groups.items(), key=lambda one: -len(one[1])):
        longest_s = max(q.elapsed_s or 0 for q in those)
        own = by_number if len(those) == most else limits["waiting"].severity(len(those))
        severity = worst((own, limits["waiting_for"].severity(longest_s)))
        # Trino ends abandoned queries after five minutes, so a wait behind them may never reach `waiting_for`.
        if _unfetched(state, group, those):
            severity = worst((severity, limits["waiting_for_clients"].severity(longest_s)))
            hint = NOT_FETCHED if severity is not Severity.OK and not findings else hint
        if severity is not Severity.OK:
            missing = (m.name for m in workers(members(state)) if m.expected and m.standing is not Standing.ACTIVE)
            blames = tuple(missing) if any(q.state != "QUEUED" for q in those) else ()
            findings.append(Finding(group, severity, _queue(state, group, those), blames))
    if findings and not hint:
        hint = _way_out(state, findings[0].object, groups[findings[0].object])
    metrics = (
        limits["waiting"].metric(len(waiting)),
        limits["waiting_for"].metric(max((q.elapsed_s or 0 for q in waiting), default=0)),
        Metric("running", len(queries) - len(waiting)),
    )
    summary = f"{len(queries) - len(waiting)} running, {len(waiting)} waiting"
    if not findings:
        summary += _slow_queue(state, groups)
        if far := overdrawn(state):
            summary += WORTH_A_LOOK + with_step(*far)
    return _unless_hidden(state, Verdict(summary, tuple(findings), metrics, hint=hint))


def _queue(state: TrinoState, group: str, waiting: list[Query]) -> str:
    longest_s = max(q.elapsed_s or 0 for q in waiting)
    words = f"{plural(len(waiting), 'query waits', 'queries wait')}, up to {format_duration(longest_s)}"
    (user, source), count = Counter((q.user, q.source) for q in waiting).most_common(1)[0]
    if user and count >= max(FLOOD, FLOOD_SHARE * len(waiting)):
        words += f", {count} of them of {user}" + (f" ({source})" if source else "")
    return f"{words}; {_held_by(state, group, waiting)}"


def _way_out(state: TrinoState, group: str, waiting: list[Query]) -> str | None:
    """What to do about a queue; None: the check's own advice."""
    if any(q.state != "QUEUED" for q in waiting):
        return NOT_ADMITTED
    if reached := limit_reached(state, group):
        return reached[1]
    return None if _running_in(state, group) else NOT_ITS_OWN


def _slow_queue(state: TrinoState, groups: dict[str, list[Query]]) -> str:
    """The queue with the longest wait that is still within the limits."""
    waits = {group: max(q.elapsed_s or 0 for q in those) for group, those in groups.items()}
    if max(waits.values(), default=0) < NOTABLE_WAIT_S:
        return ""
    group = max(waits, key=lambda name: waits[name])
    step = (_way_out(state, group, groups[group]) or SOME_LIMIT).replace(".\n", "\n").replace("\n", ". ")
    return with_step(f"{WORTH_A_LOOK}in {group} {_queue(state, group, groups[group])}", step)


def _running_in(state: TrinoState, group: str) -> list[Query]:
    return [query for query in running_below(state).get(group, ()) if query.group == group]


def _unfetched(state: TrinoState, group: str, waiting: list[Query]) -> list[Query]:
    """The queries that only wait for their clients, where they have most places of a full group. A write that is
    FINISHING commits, which is work."""
    running = _running_in(state, group)
    done = [q for q in running if q.state == "FINISHING" and q.kind in READS]
    return done if 2 * len(done) > len(running) and all(q.state == "QUEUED" for q in waiting) else []


def _held_by(state: TrinoState, group: str, waiting: list[Query]) -> str:
    if admitted := [q for q in waiting if q.state != "QUEUED"]:
        names = sorted({name for q in admitted for name in catalogs_of(state, q)})
        return f"{len(admitted)} wait for workers, or for an answer of their catalog {format_list(names, 3)}".rstrip()
    running = holders(state, group)
    reached = limit_reached(state, group)
    if not running:
        return reached[0] if reached else NONE_RUNS
    done = _unfetched(state, group, waiting)
    oldest = max(done or running, key=lambda q: running_s(q) or 0)
    idle = f", {len(done)} of them only until their clients fetch the rows" if done else ""
    elsewhere = "" if oldest.group == group else f", in {oldest.group}"
    limit = f"{reached[0]}; it has" if reached else "a limit of it or of a group above it is reached with"
    return f"{limit} {len(running)} running{idle}; the oldest is {oldest.id} {described(oldest)}{elsewhere}"


def none_runs_away(state: TrinoState, limits: Limits) -> Verdict:
    running = [q for q in state.queries or () if q.state not in WAITING]
    pool_bytes = _pool_bytes(state)
    commits = {q.id for q in running if q.commits}
    late = {
        q.id for q in running if q.id in commits and limits["finishing_for"].severity(_commit_s(q)) is not Severity.OK
    }
    piled = late if len(late) >= FEW_COMMITS else set()
    findings, steps = [], []
    for query in running:
        share = 100 * (query.memory_bytes or 0) / pool_bytes if pool_bytes else 0
        plans = query.state in ("DISPATCHING", "PLANNING")
        timed = query.id in late and query.finishing_s is not None
        by_age = limits["planning_for" if plans else "running_for"].severity(running_s(query) or 0)
        by_memory = limits["memory_share"].severity(share)
        by_commit = limits["finishing_for"].severity(_commit_s(query)) if timed or query.id in piled else Severity.OK
        severity = worst((by_age, by_memory, by_commit))
        if severity is Severity.OK:
            continue
        words = described(query) + ("" if by_memory is Severity.OK else f", {share:.0f} % of the cluster's memory")
        if query.id in piled:
            words += f"; one of {len(piled)} writes that are at their commit"
        elif timed:
            words += f"; its commit has taken {format_duration(_commit_s(query))}"
        if by_age is not Severity.OK and (held := held_up(state, query)):
            words += f"; {held[0]}" if held[0] else ""
            steps.append(held[1])
        if (plans or by_commit is not Severity.OK) and (names := catalogs_of(state, query)):
            words += f"; it asks the catalog {format_list(names, 3)}"
        # Without its text while it runs: a word of that may be the name of a catalog, and `why` would blame it.
        findings.append(Finding(query.id, severity, words))
    longest_s = max((running_s(q) or 0 for q in running), default=0)
    summary = f"the longest of {len(running)} has run for {format_duration(longest_s)}" if running else "no query runs"
    if running and not pool_bytes:
        summary += "; their share of the memory is not known"
    if not findings:
        summary += _crowds(state, running) + _left_open(running)
        summary += _slow_source(state, running) + _slow_ones(state, running)
    if PLANS in steps and sum(q.state == "PLANNING" for q in running) >= MANY_PLANS:
        steps.append(_pile_of_plans(state))
    steps = [COMMITS_HANG] * any(finding.object in commits for finding in findings) + steps
    hint = "\n".join(dict.fromkeys(steps)) or None
    verdict = Verdict(summary, tuple(findings), (limits["running_for"].metric(longest_s),), hint=hint)
    return _unless_hidden(state, verdict)


def _commit_s(query: Query) -> float:
    """For how long it has been FINISHING; where that is not told, at most."""
    return (running_s(query) or 0) if query.finishing_s is None else query.finishing_s


def _crowds(state: TrinoState, running: list[Query]) -> str:
    """Many queries that are each within the limits: all in their planning, or all the same."""
    plans = [q for q in running if q.state == "PLANNING" and (running_s(q) or 0) >= PILED_PLAN_S]
    if len(plans) >= MANY_PLANS:
        return with_step(f"{WORTH_A_LOOK}{len(plans)} queries are planning", _pile_of_plans(state))
    alike = Counter((q.user, q.sql) for q in running if q.user and q.sql and (running_s(q) or 0) >= SETTLED_S)
    for (user, _), count in alike.most_common(1):
        if count >= MANY_ALIKE:
            return with_step(f"{WORTH_A_LOOK}{count} queries of {user} begin with the same text", SENT_AGAIN)
    return ""


def _left_open(running: list[Query]) -> str:
    """Trino ends an abandoned query after five minutes, so none of them gets old enough to be named by itself."""
    done = (q for q in running if q.state == "FINISHING" and q.kind in READS and (q.finishing_s or 0) >= SETTLED_S)
    for user, count in Counter(q.user for q in done if q.user).most_common(1):
        if count >= MANY_OPEN:
            return with_step(f"{WORTH_A_LOOK}{count} queries of {user} are done and not fetched", NOT_FETCHED)
    return ""


def _pile_of_plans(state: TrinoState) -> str:
    lead = coordinator(members(state))
    used = lead.server.cpu_percent if lead and lead.server else None
    if used is None or CALM_PERCENT < used < BUSY_PERCENT:
        return PLANS_PILE_UP
    step = (
        FEWER_PLANS if used >= BUSY_PERCENT else "they most likely wait for a catalog: `bdops trino catalogs --probe`"
    )
    return f"They all plan on the coordinator, which uses {used:.0f} % of its CPU, so {step}"


def _slow_source(state: TrinoState, running: list[Query]) -> str:
    """The catalog at which many queries idle at once, and most of those that have run for a while."""
    settled = [q for q in running if q.state == "RUNNING" and (running_s(q) or 0) >= SETTLED_S]
    every = Counter(name for q in settled for name in catalogs_of(state, q))
    idle = Counter(
        name for q in settled if (held := held_up(state, q)) and held[1] == IDLES for name in catalogs_of(state, q)
    )
    for name, count in idle.most_common(1):
        if count >= MANY_IDLE and 2 * count > every[name]:
            return with_step(f"{WORTH_A_LOOK}{count} queries at the catalog {name} hardly use the CPU", ONE_SOURCE)
    return ""


def _slow_ones(state: TrinoState, running: list[Query]) -> str:
    """Of the queries that are held up and still within the limits, the oldest for each cause."""
    by_step: dict[str, str] = {}
    for query in sorted(running, key=lambda q: -(running_s(q) or 0)):
        is_plain = query.state in ("RUNNING", "FINISHING") and not query.spilled_bytes and not query.blocked
        notable_s = NOTABLE_S if is_plain else NOTABLE_PLAN_S
        if query.commits and (query.finishing_s or 0) >= NOTABLE_PLAN_S:
            held = f"its commit has taken {format_duration(_commit_s(query))}", COMMITS
        elif (running_s(query) or 0) >= notable_s and (found := held_up(state, query)):
            held = found
        else:
            continue
        by_step.setdefault(held[1], f"{query.id} {described(query)}: {'; '.join(filter(None, held))}")
    return "".join(WORTH_A_LOOK + said.replace("\n", " ") for said in list(by_step.values())[:CAUSES_NAMED])


def _pool_bytes(state: TrinoState) -> int | None:
    """The memory that queries can have: of the workers where all tell it, else by the coordinator, with its own."""
    pool = [m for m in workers(members(state)) if m.serves is not False]
    if pool and all(m.memory for m in pool) and (state.nodes is not None or not state.workers):
        return sum(m.memory.max_bytes for m in pool if m.memory)
    return state.memory.max_bytes if state.memory else None


def few_fail(state: TrinoState, limits: Limits) -> Verdict:
    assert state.ended
    ended = state.ended
    ours = [f for f in ended.failures if f.type != "USER_ERROR"]
    count = sum(f.count for f in ours)
    share = 100 * count / max(ended.total, count, 1)
    severity = limits["failed"].severity(share) if count >= FEW_FAILURES else Severity.OK
    everybody = members(state)
    findings = tuple(
        Finding(f.name, severity, _failure(state, f), _named_in(f.message or "", everybody))
        for f in sorted(ours, key=lambda f: -f.count)
        if severity is not Severity.OK
    )
    summary = (
        f"{count} of {plural(ended.total, 'query', 'queries')} failed in the last {format_duration(ended.window_s)}, "
        "without the errors of users"
    )
    hint = _advice(sorted(ours, key=lambda f: -f.count), everybody, ended.window_s) if findings else None
    if not findings:
        findings, hint = _with_their_workers(state, ours, everybody)
    for failure in ended.failures:
        if failure.name in NOT_ONLY_USERS and failure.count >= FEW_OF_USERS and 2 * failure.count > ended.total:
            grave = limits["failed"].severity(100 * failure.count / max(ended.total, failure.count))
            if grave is not Severity.OK and failure not in ours:
                findings += (Finding(failure.name, Severity.WARNING, _failure(state, failure)),)
                summary += f"; most failed with {failure.name}"
                hint = hint or next_step(failure)
    if not findings:
        summary += _single_one(state, everybody)
    return _unless_hidden(state, Verdict(summary, findings, (limits["failed"].metric(round(share, 1)),), hint=hint))


def _with_their_workers(
    state: TrinoState, failures: list[Failure], everybody: tuple[Member, ...]
) -> tuple[tuple[Finding, ...], str | None]:
    """Failures that are too few to be a pattern, but fit a worker that is leaving or gone; and what to do."""
    away = {m.name: m.standing for m in workers(everybody) if m.expected and m.standing in _AWAY}
    findings = []
    for one in (f for f in failures if OF_A_LOST_WORKER.fullmatch(f.name)):
        named = _named_in(one.message or "", everybody)
        if blames := tuple(name for name in named or away if name in away):
            findings.append(Finding(one.name, Severity.WARNING, _failure(state, one) + _bound(state, one), blames))
    if not findings:
        return (), None
    return tuple(findings), LEFT_EARLY if away[findings[0].blames[0]] is Standing.DRAINING else LEFT


def _bound(state: TrinoState, failure: Failure) -> str:
    """Why no other worker took over, where the query's connector may be the reason."""
    used = catalogs_of(state, failure) if failure.name == "NO_NODES_AVAILABLE" else []
    bound = [c.connector for c in state.catalogs or () if c.name in used and c.connector in BOUND_TO_A_WORKER]
    return f"; the connector {bound[0]} may bind work to one worker, and then no `retry-policy` helps" if bound else ""


def _single_one(state: TrinoState, everybody: tuple[Member, ...]) -> str:
    """The most frequent failure that is no alarm. Of users' errors only those that a setting or the cluster causes."""
    assert state.ended
    most = max(FEW_OF_USERS, state.ended.total / 2)
    told = [
        f
        for f in state.ended.failures
        if f.type != "USER_ERROR"
        or f.name in NOT_ONLY_USERS
        or known_failure(f)
        or (f.name in OF_USERS and f.count > most)
    ]
    if not told:
        return ""
    one = max(told, key=lambda f: (f.type != "USER_ERROR", f.count))
    step = _advice([one], everybody, state.ended.window_s).replace("\n", " ")
    return with_step(f"{WORTH_A_LOOK}{one.name}, {_failure(state, one)}", step)


def _by_uptime(failure: Failure, everybody: tuple[Member, ...], window_s: float) -> str | None:
    """Where a worker did not answer, its uptime tells whether it ended."""
    named = _named_in(failure.message or "", everybody)
    up = {m.short: m.server.uptime_s for m in everybody if m.name in named and m.server}
    for name, uptime_s in up.items():
        if uptime_s is not None and uptime_s <= window_s + NOTICED_S:
            return (
                f"{name} has an uptime of {format_duration(uptime_s)}. If nobody restarted it, its last run says "
                "why it ended: its launcher.log, `dmesg -T`, or the last state of its pod. Mostly it is memory"
            )
        if uptime_s is not None:
            return (
                f"{name} has run for {format_duration(uptime_s)}, so it did not end. Look for long garbage collections "
                "there and on the coordinator, at its CPU, and at the network or a proxy between them"
            )
    return None


def _announced(failure: Failure, everybody: tuple[Member, ...]) -> str:
    """A line about a worker that answers bdops, and gives the others an IP address that bdops does not know as its own.

    A host may have a second network, so this is a thing to try and no finding.
    """
    named = _named_in(failure.message or "", everybody)
    for one in (m for m in everybody if m.name in named):
        if not (one.node and one.expected and one.server and one.server.addresses and one.server.failure is None):
            continue
        host = urlsplit(one.node.uri).hostname or ""
        if re.fullmatch(r"[\d.]+", host) and host not in (one.expected.address, *one.server.addresses):
            return (
                f"\n{one.short} announces {one.node.uri}, and bdops reaches it at {one.expected.address}. Try "
                f"`{command('curl', one.node.uri + '/v1/info')}` from the other servers. "
                "If that fails, set its `node.internal-address`"
            )
    return ""


def _advice(failures: list[Failure], everybody: tuple[Member, ...], window_s: float) -> str:
    """What to do about the first failure, and below it about the others."""
    most, known = failures[0], known_failure(failures[0])
    first = usual = next_step(most)
    if known and known.id == "trino.no_answer":
        first = _by_uptime(most, everybody, window_s) or first
        first += _announced(most, everybody)
    elif first == INSIDE:
        first = _inside(everybody)
    elif not known and most.type == "INTERNAL_ERROR" and (changed := _inside(everybody)) != INSIDE:
        first += f"\nAlso, {changed}"
    if address := _stranger_in(most.message or "", everybody):
        first += (
            f"\nNo server that bdops sees has the address {address}. A worker has left, or a server announces one "
            "that the others do not reach, as of a VPN: then set its `node.internal-address`"
            f"\n{SCALED_AWAY}"
        )
    others = {next_step(f): f.name for f in reversed(failures[1:]) if known_failure(f)}
    return "\n".join((first, *(f"{name}: {step}" for step, name in reversed(others.items()) if step != usual)))


def _stranger_in(message: str, everybody: tuple[Member, ...]) -> str | None:
    """The host of the task in a message, where no server is known by it."""
    found = re.search(r"//([\w.-]+):\d+/v1/task", message)
    return found[1] if found and not any(found[1].lower() in _names(m) for m in everybody) else None


def _names(member: Member) -> set[str | None]:
    listed_as = urlsplit(member.node.uri).hostname if member.node else None
    written = (member.expected.address.lower(), member.expected.host.lower()) if member.expected else ()
    return {listed_as, *written, *(member.server.addresses if member.server else ())}


def _inside(everybody: tuple[Member, ...]) -> str:
    """What to do about an internal error that names no worker. Trino does not notice settings that differ."""
    told = [(m.server.coordinator, m.server.uptime_s) for m in everybody if m.server and m.server.uptime_s is not None]
    since_s = next((uptime_s for leads, uptime_s in told if leads), None)
    if since_s is None or not (older := sum(uptime_s > since_s + TOGETHER_S for _, uptime_s in told)):
        return INSIDE
    return (
        f"the coordinator started {format_duration(since_s)} ago, {plural(older, 'worker')} long before. If settings "
        f"or plugins changed then, the workers need them too: `bdops trino restart @worker`. Else read the stack in "
        "the web UI.\nA worker does not start with a setting that is only for a coordinator, such as `web-ui.*`"
    )


def _failure(state: TrinoState, failure: Failure) -> str:
    words = plural(failure.count, "query", "queries")
    at_a_catalog = failure.type == "EXTERNAL" or failure.name == "NO_NODES_AVAILABLE"
    if at_a_catalog and (names := catalogs_of(state, failure)):
        words += f" at the catalog {format_list(names, 3)}"
    return (
        words
        + (f", last {failure.query}" if failure.query else "")
        + (f": {failure.message}" if failure.message else "")
    )


def _named_in(message: str, everybody: tuple[Member, ...]) -> tuple[str, ...]:
    """The workers of the inventory whose address a message has, as those about lost workers do."""
    hosts = {host.lower() for host in re.findall(r"([\w.-]+):\d+", message)}
    about_workers = re.search("worker|remote task|/v1/task|node", message, re.IGNORECASE)
    return tuple(m.name for m in workers(everybody) if about_workers and m.expected and hosts & _names(m))


CHECKS: tuple[Check[TrinoState], ...] = (
    Check(
        "TRINO_QUEUED",
        queue_moves,
        needs=("queries",),
        uses=("servers", "nodes"),
        thresholds=(
            Threshold("waiting", "", 50, 200),
            Threshold("waiting_for", "s", 600, 3600),
            Threshold("waiting_for_clients", "s", 60, None),
        ),
    ),
    Check(
        "TRINO_QUERY_RUNAWAY",
        none_runs_away,
        needs=("queries",),
        uses=("servers", "nodes", "memory"),
        thresholds=(
            Threshold("running_for", "s", 3600, None),
            Threshold("planning_for", "s", 120, None),
            Threshold("finishing_for", "s", 600, None),
            Threshold("memory_share", "%", 50, None),
        ),
    ),
    Check(
        "TRINO_FAILURES",
        few_fail,
        needs=("ended",),
        uses=("servers", "nodes"),
        thresholds=(Threshold("failed", "%", 10, 50),),
        words={"few": FEW_FAILURES},
    ),
)
