"""Does a query run for hours? Is a BE at the end of its memory, or of its files?"""

from __future__ import annotations

from bdops.checks.engine import with_step
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris.checks.common import COMPACTS_LESS, busy_compacting, first_looks, with_looks
from bdops.components.doris.checks.notices import FOR_WHAT, of_memory
from bdops.components.doris.state import DorisState, Memory, Query, short_name
from bdops.core.units import format_duration, format_list, format_size, plural

LONG_S = 300
"""From then on the summary has a query."""
MANY_RUNNING = 100
IF_SLOW = (
    "`SHOW FULL PROCESSLIST` at that FE has the texts, and `SHOW WORKLOAD GROUPS` whether queries queue. One BE with "
    "busy disks or cores slows all that read from it"
)
IF_ONE_IS_SLOW = (
    "Is only this one slow? Run it after `SET enable_profile=true` (`is_report_success` in old releases): QueryProfile "
    "on the FE's web page shows its slowest step. Are cores idle meanwhile? Then raise `parallel_pipeline_task_num` "
    "for its session (before 2.0 `parallel_fragment_exec_instance_num`)"
)
HIGH_PERCENT = 85
"""From then on the summary has a BE. At 90 % of its limit it begins to free memory (`soft_mem_limit_frac`)."""
UNMERGED = "it has much to merge, which holds memory: see DORIS_COMPACTION, and `Process Memory Summary` in its be.INFO"
BY_HAND = (
    "Hold what it uses against `mem_limit` and `free -h` on its host; a `mem_limit` in bytes lets bdops judge it. Does "
    "it only grow, over days? That may be a leak, which a newer release may cure. "
    "Until then, restart the BEs one at a time, as `bdops doris can-stop` allows"
)


def _queries(state: DorisState, limits: Limits) -> Verdict | None:
    if not state.queries:
        return None
    findings, looks = [], []
    for name, query in ((query.name, query.longest) for query in state.queries if query.longest):
        if (severity := limits["runs"].severity(query.running_s)) is not Severity.OK:
            findings.append(Finding(short_name(name), severity, runs(query), (name,)))
        elif query.running_s >= LONG_S:
            looks.append(f"{short_name(name)}: {runs(query)}; `SHOW FULL PROCESSLIST` there has its text")
    crowded = (query for query in state.queries if query.running >= MANY_RUNNING)
    looks += [f"{short_name(one.name)} runs {one.running} statements at once. {IF_SLOW}" for one in crowded]
    running = sum(query.running for query in state.queries)
    summary = f"{plural(running, 'statement')} running{_not_told(state, 'queries')}"
    return Verdict(with_looks(summary, first_looks(looks)), tuple(findings))


def runs(query: Query) -> str:
    # Forwarded statements have 0, and so has the first real connection: a KILL of 0 may hit somebody else.
    where = f"connection {query.connection}" if query.connection else "its connection may be at another FE"
    return f"query {query.id} of {query.user} ({where}) runs for {format_duration(query.running_s)}"


def _memory(state: DorisState, limits: Limits) -> Verdict | None:
    if not state.memory:
        return None
    findings, no_limit, near = [], [], short_of_memory(state)
    looks: list[str] = []
    for one in state.memory:
        if not (limit := _limit_bytes(state, one)):
            no_limit.append(short_name(one.name))
            continue
        percent = 100 * one.used_bytes / limit
        detail = f"uses {format_size(one.used_bytes)} of its `mem_limit` of {format_size(limit)}"
        if (severity := limits["used"].severity(percent)) is not Severity.OK:
            findings.append(Finding(short_name(one.name), severity, detail, (one.name,)))
        elif one.name in near:
            step = UNMERGED if busy_compacting(state, [one.name]) else FOR_WHAT
            looks.append(f"{short_name(one.name)} {detail}" + ("" if looks else f": {step}"))
    looks += of_memory(state, {one.name: limit for one in state.memory if (limit := _limit_bytes(state, one))})
    most = max(state.memory, key=lambda one: one.used_bytes)
    summary = f"{short_name(most.name)} uses the most, {format_size(most.used_bytes)}{_not_told(state, 'memory')}"
    summary += f"; the limit is not known of {format_list(no_limit, 3)}" if no_limit else ""
    # Only a master tells the memory of the hosts. Without one, that is the trouble to tell.
    if no_limit and not state.unread.get("backends", "").startswith(DorisState.NO_LEADER):
        looks.append(
            with_step(f"whether the memory of {format_list(no_limit, 3)} is near its limit is not known", BY_HAND)
        )
    # What is not known must not hide a BE that is at its limit.
    if no_limit and not findings:
        return Verdict(with_looks(summary, first_looks(looks)), severity=Severity.UNKNOWN, hint=BY_HAND)
    return Verdict(with_looks(summary, first_looks(looks)), tuple(findings), hint=_for_memory(state, findings))


def _for_memory(state: DorisState, findings: list[Finding]) -> str | None:
    if busy := busy_compacting(state, (name for found in findings for name in found.blames)):
        return (
            f"compaction on {busy} may be the cause of this, and not its result. Does `Process Memory Summary` in "
            f"be.INFO show that it has the memory?\n{COMPACTS_LESS}"
        )
    return None


def _files(state: DorisState, limits: Limits) -> Verdict | None:
    findings, shares = [], []
    for one in state.memory or ():
        if one.open_files is not None and one.max_open_files:
            shares.append(100 * one.open_files / one.max_open_files)
            if (severity := limits["open_files"].severity(shares[-1])) is not Severity.OK:
                detail = f"{one.open_files:,} of {one.max_open_files:,} files and sockets are open"
                findings.append(Finding(short_name(one.name), severity, detail, (one.name,)))
    if not shares:
        return None
    summary = f"at most {max(shares):.0f} % of the limit are open, at {plural(len(shares), 'BE')} that told"
    return Verdict(summary, tuple(findings))


def short_of_memory(state: DorisState) -> list[str]:
    """The instances that are near their `mem_limit`."""
    limits = ((one, _limit_bytes(state, one)) for one in state.memory or ())
    return [one.name for one, limit in limits if limit and 100 * one.used_bytes >= HIGH_PERCENT * limit]


def _limit_bytes(state: DorisState, memory: Memory) -> int | None:
    host = next((be.host_memory_bytes for be in state.backends or () if be.instance == memory.name), None)
    return round(host * memory.limit_percent / 100) if host and memory.limit_percent else memory.limit_bytes


def _not_told(state: DorisState, reading: str) -> str:
    told = {one.name for one in (state.queries if reading == "queries" else state.memory) or ()}
    role = "fe" if reading == "queries" else "be"
    silent = [short_name(one.name) for one in state.expected or () if one.role == role and one.name not in told]
    return f"; not told by {format_list(silent, 3)}" if silent else ""


CHECKS = (
    # Above the 4 hours of `insert_timeout`.
    Check("DORIS_LONG_QUERIES", _queries, uses=("queries",), thresholds=(Threshold("runs", "s", 5 * 3600, None),)),
    Check(
        "DORIS_BE_MEMORY",
        _memory,
        uses=("memory", "backends", "figures"),
        thresholds=(Threshold("used", "%", 95, None),),
    ),
    # A BE keeps files open in a cache, which may take a good part of its limit.
    Check("DORIS_OPEN_FILES", _files, uses=("memory",), thresholds=(Threshold("open_files", "%", 90, 98),)),
)
