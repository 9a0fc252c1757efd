"""Are tablets compacted and spread over the BEs?"""

from __future__ import annotations

from collections.abc import Iterator
from math import inf

from bdops.checks.engine import NOT_REPORTED, with_step
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.balance import (
    BALANCE_OFF,
    BALANCE_SWITCHES,
    FEW_TABLETS,
    of_balance,
)
from bdops.components.doris.checks.common import COMPACTS_LESS, busy_compacting, in_lines, in_one_line, with_looks
from bdops.components.doris.checks.frontends import without_master
from bdops.components.doris.checks.resources import short_of_memory
from bdops.components.doris.state import Backend, DorisState, short_name
from bdops.core.units import format_duration, format_list, plural

STAYS_EMPTY = (
    "`SHOW PROC '/cluster_balance/history_tablets'` shows whether tablets move there, or why not.\n"
    "Usual: its disks are of another storage medium than the tables', it shares its host with another BE, repairs go "
    "first, or copies fail as the BEs do not reach each other's `webserver_port` (8040)"
)
PAUSED_BY_MEMORY = (
    "Pause its loads and large queries first.\n"
    "Is `enable_compaction_pause_on_high_memory` true in its `/varz`, as by default before 4.0.8? Then it pauses "
    "compaction. Set it to false only if something else fills the memory: compaction needs memory too."
)
"""See https://github.com/apache/doris/pull/61288."""
TOO_MANY = (
    "so many fill the FEs' heaps, and make reports and starts slow. `SHOW PROC '/statistic'` shows which database has "
    "them. Use fewer buckets and wider partitions, and drop old ones"
)
LEFT_OVER = (
    "`SHOW CATALOG RECYCLE BIN` has those of dropped, truncated and overwritten tables: they stay for "
    "`catalog_trash_expire_second`. Look for a job that does that often.\n"
    "If it is empty, an old release may have lost count of them: restart the FEs one by one. "
    "Ask `bdops doris can-stop` before each"
)
LONG_BASE = (
    "`/api/compaction/run_status?tablet_id=ID` on its BE says what runs on the tablet. In old releases a long base "
    "compaction holds up all others of it: load that table less often until it ends.\n"
    "Without `tablet_id` it lists all that run. Are they the same for many hours? They may hang, and keep the few "
    "slots of their disk until that BE restarts: ask `bdops doris can-stop` first"
)
ONE_BEHIND = (
    "one BE alone is behind: look at its disks (`iostat -x`), its memory, and for failed compactions in its "
    "be.WARNING.\n"
    "Its `/api/compaction_score?top_n=5` names the tablets in new releases. Is it one table with a single replica or "
    "bucket? Then load that less often, in larger batches, and see `SHOW ALTER TABLE COLUMN` and `ROLLUP`.\n"
    f"{LONG_BASE}.\n"
    "Has the table `enable_single_replica_compaction`? Then this replica may wait for another in vain: turn that off"
)
ALL_BUT_ONE = (
    "all BEs but one are behind. Has a table `enable_single_replica_compaction`? Then the other replicas fetch what "
    "one has merged, and fall behind when that fails: turn it off"
)
ALL_BEHIND = (
    "Look for failed compactions in be.WARNING. If there are none, load less often, in larger batches, and see whether "
    "the table is being rebuilt: `SHOW ALTER TABLE COLUMN` and `ROLLUP`.\n"
    "Did the score jump with one huge load? That made many files in one tablet: split it, or use more buckets.\n"
    f"{LONG_BASE}.\n"
    "Are the BEs' disks and CPUs idle? Then the tablet is passed over: `/api/compaction/show?tablet_id=ID` on its BE "
    "has its last success and failure.\n"
    "After a failure it waits (`min_compaction_failure_interval_sec`, ten minutes in old releases), also where there "
    "was only nothing to merge. See the table's `disable_auto_compaction` too"
)
LEFT_BY_A_CHANGE = (
    "Has the score stood still since then? It may be the false score of an unfinished tablet, which stays until that "
    "BE restarts"
)
"""With shared storage: https://github.com/apache/doris/pull/67401."""
FEWER_LOADS = "Then load less often, in larger batches"
NOT_THE_PACE = (
    "If the score does not fall, their pace is not the cause: compaction fails or passes the tablet over, or one load "
    "makes many files"
)
LARGER_LOADS = (
    "Load less often, in larger batches: raise a routine load's `max_batch_interval`, and send small inserts with "
    "`group_commit` in `sync_mode` (from 2.1). It takes no label, so a retry can load rows twice. `async_mode` can "
    "lose rows if one disk fails.\n"
    "Look for failed compactions in be.WARNING, and at the table's `disable_auto_compaction`. Where disks and CPUs "
    "have room, raise `compaction_task_num_per_disk` and `max_cumu_compaction_threads` in be.conf.\n"
    "Do DELETEs run between the loads? Compaction stops at each: send fewer, with more rows in each.\n"
    "A table whose `compaction_policy` is `time_series` gathers up to 2,000 files by design: then raise this check's "
    "limits"
)
FEW_LOADS, MANY_LOADS = 30, 900
NO_COMPACTION = 90
"""The default of a BE's `storage_flood_stage_usage_percent`."""
HIGH_SCORE = 80
EMPTY, FILLED_S = 0.02, 6 * 3600
"""A BE with this share of what the others have is empty, if they have FEW_TABLETS and it has run for so long."""
FEW_LEFT_OVER = 10_000


def _compaction(state: DorisState, limits: Limits) -> Verdict | None:
    if state.backends == ():
        return None
    master = facts.master_metrics(state)
    if master is None:
        return without_master(state)
    # The master keeps the last score of a BE that is gone.
    dead = {be.instance or be.address for be in state.backends or () if not be.alive}
    scores = {name: score for name, score in master.compaction.items() if name not in dead}
    if not scores:
        return Verdict(f"not known: {NOT_REPORTED}", severity=Severity.UNKNOWN)
    findings = tuple(
        Finding(
            short_name(name), severity, f"a tablet has a compaction score of {score}", (name,) if "/" in name else ()
        )
        for name, score in sorted(scores.items())
        if (severity := limits["score"].severity(score)) is not Severity.OK
    )
    most = max(scores.values())
    hint = _for_compaction(state, findings, len(scores)) if findings else None
    if 1 < len(findings) == len(scores) - 1 and min(scores.values()) < HIGH_SCORE:
        hint = f"{ALL_BUT_ONE}.\n{hint}"
    if findings and (cancelled := _cancelled_changes(state, _named(state, findings))):
        hint = f"{hint}\nA change of {cancelled} was cancelled. {LEFT_BY_A_CHANGE}"
    if tight := [
        short_name(name) for name in short_of_memory(state) if any(name in found.blames for found in findings)
    ]:
        hint = (
            f"{format_list(tight, 3)} is also short of memory, which a backlog makes worse. {PAUSED_BY_MEMORY}\n{hint}"
        )
    summary = f"the highest compaction score is {most}"
    if not findings and most >= HIGH_SCORE:
        summary = with_looks(summary, [f"a compaction score of {most} slows queries. Does it rise? {FEWER_LOADS}"])
    if busy := busy_compacting(state, sorted(dead)):
        step = f"does `dmesg -T` show a kill for memory? Then compaction may be the cause.\n{COMPACTS_LESS}"
        summary = with_looks(summary, [with_step(f"{busy} went down with much to merge", in_one_line(step))])
    return Verdict(summary, findings, (limits["score"].metric(most),), hint=hint)


def _cancelled_changes(state: DorisState, behind: list[Backend]) -> str:
    if not any(be.shares_storage for be in state.backends or ()):
        return ""
    changes = (job for job in state.jobs or () if job.kind in ("schema change", "rollup") and job.state == "CANCELLED")
    # A start since then has cleared the false score.
    starts = [facts.age_s(state, be.started_at) if be.started_at else inf for be in behind]
    since = (job for job in changes if not job.ended_at or facts.age_s(state, job.ended_at) < max(starts, default=inf))
    return format_list(sorted({f"{job.database}.{job.name}" for job in since}), 3)


def _named(state: DorisState, findings: tuple[Finding, ...]) -> list[Backend]:
    return [be for be in state.backends or () if any(be.name == found.object for found in findings)]


def _for_compaction(state: DorisState, findings: tuple[Finding, ...], backends: int) -> str:
    built = [job for job in state.jobs or () if job.kind in ("schema change", "rollup") and job.state == "RUNNING"]
    if built:
        names = format_list((f"{job.database}.{job.name}" for job in built), 1)
        return f"{names} is being rebuilt, and its new tablets may not be compacted until that ends. Pause its loads"
    usual = ONE_BEHIND if len(findings) == 1 and backends >= facts.SAFE_REPLICAS else ALL_BEHIND
    if full := [be.name for be in _named(state, findings) if (be.fullest_percent or 0) >= NO_COMPACTION]:
        return (
            f"a disk of {format_list(full, 3)} is nearly full, and compaction needs room: mend DORIS_DISK "
            f"first.\n{usual}"
        )
    counts = [loads.done for loads in state.loads or ()]
    if not counts or None in counts:
        return usual
    done, window = sum(filter(None, counts)), format_duration(facts.LOADS_WINDOW.total_seconds())
    if done < FEW_LOADS and not any(loads.failed for loads in state.loads or ()):
        return f"only {plural(done, 'load')} ended in the last {window}. {NOT_THE_PACE}\n{usual}"
    busiest = max(state.loads or (), key=lambda loads: loads.done or 0)
    if (busiest.done or 0) >= MANY_LOADS:
        said = f"{busiest.database} had at least {busiest.done:,} loads in the last {window}: look there first"
        return f"{usual}\n{said}" if usual == ONE_BEHIND else f"{said}.\n{LARGER_LOADS}"
    return usual


def _counts(state: DorisState, limits: Limits) -> Verdict | None:
    backends = [be for be in state.backends or () if be.alive and not be.shares_storage]
    if not backends:
        return None
    found = [
        (Finding(be.name, severity, f"it has {be.tablets:,} tablets", be.blames), TOO_MANY)
        for be in backends
        if (severity := limits["tablets"].severity(be.tablets)) is not Severity.OK
    ]
    found = [*_left_over(state, backends), *found, *_left_empty(state)]
    least, most = min(be.tablets for be in backends), max(be.tablets for be in backends)
    return Verdict(
        with_looks(f"a BE has {least:,} to {most:,} tablets", [] if found else _of_note(state, most)),
        tuple(finding for finding, _ in found),
        (limits["tablets"].metric(most),),
        hint=in_lines(hint for _, hint in found),
    )


def _of_note(state: DorisState, most: int) -> Iterator[str]:
    if most >= facts.MANY_TABLETS:
        yield f"a BE has {most:,} tablets, which makes its reports and starts slow, and fills the FEs' heaps"
    takers = facts.replica_targets(state)
    in_use = {be.group for be in state.backends or () if be.tablets}  # also by a BE that leaves or is down
    for group in sorted({be.group for be in takers} - in_use) if most else ():
        names = format_list((be.name for be in takers if be.group == group), 3)
        yield f"{names}: no tablet comes to the group {group} until a table's `replication_allocation` names that tag"
    yield from of_balance(state)


def _left_over(state: DorisState, backends: list[Backend]) -> Iterator[tuple[Finding, str]]:
    """Where the replicas of the tables are not told, each tablet is taken to have three."""
    if not state.databases:
        return
    held = sum(be.tablets for be in backends)
    told = sum(quota.used for quota in state.quotas or () if quota.kind == "replica")
    needed = max(told, facts.SAFE_REPLICAS * sum(db.tablets for db in state.databases))
    if held > 2 * needed + FEW_LEFT_OVER:
        detail = f"they have {held:,} replicas, and the tables about {needed:,}"
        yield Finding("the BEs", Severity.WARNING, detail), LEFT_OVER


def _left_empty(state: DorisState) -> Iterator[tuple[Finding, str]]:
    takers = [be for be in facts.replica_targets(state) if be.fullest_percent is not None and not be.shares_storage]
    for be in takers:
        others = [taker.tablets for taker in takers if taker.group == be.group and taker is not be]
        usual = sum(others) // max(1, len(others))
        if usual >= FEW_TABLETS and be.tablets < usual * EMPTY and facts.age_s(state, be.started_at) >= FILLED_S:
            detail = f"it has {be.tablets:,} tablets, and the others of its group {usual:,} each"
            if off := [key for key in BALANCE_SWITCHES if facts.is_on(state, key)]:
                yield Finding(be.name, Severity.WARNING, f"{detail}; {off[0]} is on"), BALANCE_OFF
            else:
                yield Finding(be.name, Severity.WARNING, detail, be.blames), STAYS_EMPTY


CHECKS = (
    Check(
        "DORIS_COMPACTION",
        _compaction,
        needs=("figures",),
        uses=("jobs", "loads", "backends", "memory"),
        thresholds=(Threshold("score", "", 100, 500),),
    ),
    Check(
        "DORIS_TABLET_COUNTS",
        _counts,
        needs=("backends",),
        uses=("databases", "quotas", "disks", "moves"),
        thresholds=(Threshold("tablets", "", 500_000, None),),
    ),
)
