"""Do decommissions get on? If not: the causes that the state shows, the surest first, and the look that tells."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import in_lines, in_one_line, load_in_the_way, with_looks
from bdops.components.doris.checks.known_bugs import if_no_cause
from bdops.components.doris.checks.scheduler import (
    BEHIND_LOADS,
    LONG_QUEUE,
    MAKE_ROOM,
    MORE_HOSTS,
    MORE_SLOTS,
    SCHEDULER_OFF,
    SWITCH_ON,
    chief_error,
    circling,
    for_the_scheduler,
    queued,
    with_hosts,
)
from bdops.components.doris.state import Backend, Database, DorisState, Repair
from bdops.core.units import format_duration, format_list, format_size, plural

RECYCLE_BIN = (
    "`SHOW CATALOG RECYCLE BIN` lists them, and they go after `catalog_trash_expire_second`, a day by default.\n"
    "`RECOVER` what you need now. Since 1.2 Doris drops a BE with only such tablets, unless they are more than "
    "`decommission_tablet_check_threshold`, or `drop_backend_after_decommission` is false.\n"
    "Is the bin empty, or do they stay longer? A colocated tablet counts as healthy until its group has chosen "
    "another BE: look for this BE's id below `SHOW PROC '/colocation_group'`"
)
STILL_IN_USE = (
    "Is the table colocated? Its tablets move only once their group has chosen another BE: `SHOW PROC "
    "'/colocation_group/ID'` has the BEs of each bucket.\n"
    "Is this BE still there after ten minutes? Add a BE, or take the table out of its group until the BE is empty "
    "(`colocate_with` set to ''): its joins are slower for so long.\n"
    "Do not end it with `DROPP BACKEND`: these may be the only replicas"
)
COLOCATE_OFF = "disable_colocate_balance"
COLOCATE_ON = (
    "is nobody at work on the cluster? Then turn that off: `bdops doris doctor` shows the statement. Without "
    "colocated tables, see `SHOW CATALOG RECYCLE BIN`"
)
NOT_COLOCATED = (
    "no table is colocated, so Doris should move them: `ADMIN REPAIR TABLE name` puts them first. Do not end it with "
    "`DROPP BACKEND`: these may be the only replicas"
)
NOT_DROPPED = f"an empty BE is still listed: {{why}}. Before you drop it by hand: {facts.UNSENT_ROWS}"
IDLE = (
    "ask again in ten minutes. If none has left, `SHOW PROC '/cluster_balance/pending_tablets'` shows what waits, and "
    "`SHOW PROC '/colocation_group'` a group that finds no other BE"
)
THE_LOOK = (
    "To tell the causes apart: `/tablets_json?limit=20` at the `webserver_port` (8040) of {be} lists tablets that are "
    "left, and `SHOW TABLET id` names their tables.\n"
    "No table: it was dropped. Else look for the id in `SHOW PROC '/cluster_balance/history_tablets'`: `ErrMsg` says "
    "what stops it. Not there, nor in `pending_tablets`: Doris passes it over"
)
WAY_ROUND = "Leave the BE running, or `CANCEL DECOMMISSION BACKEND`: neither loses data of tables in use"
FILLS_UP = (
    "Doris goes on filling them, and loads begin to fail at 90 to 95 %. Will the rest not fit? Then `CANCEL "
    f"DECOMMISSION BACKEND` until there is room.\n{MAKE_ROOM}"
)
OF_VIEWS = "early releases of 2.1 never move these. Upgrade, or save the view's statement and create it anew"
SHARED_STORAGE = (
    "bdops does not know how a BE is emptied with shared storage. See whether `TabletNum` in "
    "`SHOW BACKENDS` falls, and look for the BE's id in the master's fe.log"
)
NO_MOVES = ("VERSION_INCOMPLETE", "REPLICA_COMPACTION_TOO_SLOW")
"""Repairs for these needs take no replica off a BE that leaves."""


@dataclass(frozen=True, slots=True)
class Cause:
    """What is seen, and what to do; no step where it is not known. `is_sure`: nothing else need be looked at."""

    seen: str
    step: str | None
    is_sure: bool = False


def _drain(state: DorisState, limits: Limits) -> Verdict:
    leaving = [be for be in state.backends or () if be.draining]
    if not leaving:
        return Verdict("no BE is being decommissioned")
    if state.shares_storage:
        said = f"{format_list(be.name for be in leaving)} being decommissioned; bdops cannot tell whether that gets on"
        return Verdict(said, severity=Severity.UNKNOWN, hint=SHARED_STORAGE)
    stuck = {be: causes for be in leaving if be.tablets and (causes := _causes(state, be))}
    findings = tuple(
        Finding(
            be.name,
            Severity.WARNING if first.step else Severity.UNKNOWN,
            f"{plural(be.tablets, 'tablet')} left: {first.seen}",
        )
        for be, (first, *_) in stuck.items()
    )
    left = sum(be.tablets for be in leaving)
    summary = f"{format_list(be.name for be in leaving)} being decommissioned, {plural(left, 'tablet')} left"
    if not left:
        summary = with_looks(summary, [NOT_DROPPED.format(why=_why_listed(state))])
    elif not stuck:
        said = f"{summary}. The scheduler is at work: ask again, and see whether that falls"
        if (waiting := queued(state)) >= LONG_QUEUE:
            said = f"{said}. At least {waiting:,} wait for their turn. {' '.join(MORE_SLOTS.splitlines())}"
        look = in_one_line(THE_LOOK.format(be=format_list((be.name for be in leaving), 3)))
        if any(repair.state == "FINISHED" for repair in state.repairs or ()):
            look = f"{look}. {BEHIND_LOADS}"
        summary = with_looks(summary, [f"{said}. Does it not fall? {look}"])
    return Verdict(summary, findings, (Metric("tablets_left", left),), hint=in_lines(_advice(state, stuck)))


def _why_listed(state: DorisState) -> str:
    drops = facts.master_settings(state).get(facts.DROP_AFTER_DECOMMISSION)
    if drops is None:
        return f"`{facts.DROP_AFTER_DECOMMISSION}` may be off, or a load still open"
    return (
        f"`{facts.DROP_AFTER_DECOMMISSION}` is false" if drops == "false" else "Doris waits until its loads have ended"
    )


def _advice(state: DorisState, stuck: dict[Backend, list[Cause]]) -> Iterator[str | None]:
    yield from (first.step for first, *_ in stuck.values())
    yield from (f"Also: {other.seen}: {other.step}" for _, *others in stuck.values() for other in others if other.step)
    if doubtful := [be.name for be, (first, *_) in stuck.items() if first.step and not first.is_sure]:
        yield THE_LOOK.format(be=format_list(doubtful, 3))
        yield if_no_cause(state, WAY_ROUND)


def _causes(state: DorisState, be: Backend) -> list[Cause]:
    """None while it gets on. The scheduler does not say for which BE it works: any move that gets on counts for all."""
    takers = [taker for taker in facts.replica_targets(state) if taker.group == be.group]
    if sure := list(_cannot_end(state, be, takers)):
        return sure
    if state.repairs == () and _none_must_move(state):
        return list(_passed_over(state, be))
    return [*_too_few_hosts(state, be), *_little_room(state, takers, FILLS_UP), *_by_the_scheduler(state, be, takers)]


def _by_the_scheduler(state: DorisState, be: Backend, takers: list[Backend]) -> list[Cause]:
    if state.repairs is None:
        return [Cause(f"whether they move is not known: {state.unread.get('repairs', 'not read')}", None)]
    if circle := circling(state):
        return [Cause(*circle), *_in_the_way(state, be, takers)]
    if any(repair.state in ("RUNNING", "FINISHED") and repair.need not in NO_MOVES for repair in state.repairs):
        return []
    if repair := chief_error(state):
        seen = f"the scheduler says `{repair.error}`; {plural(len(takers), 'BE')} can take replicas"
        step = _for_its_words(state, repair, takers)
        return [Cause(seen, step), *(one for one in _in_the_way(state, be, takers) if one.step != step)]
    if _none_must_move(state):
        return list(_passed_over(state, be))
    recent = format_duration(facts.RECENT.total_seconds())
    idle = Cause(f"none was moved in the last {recent}; in its first minutes that is normal", IDLE)
    return list(_in_the_way(state, be, takers)) or [idle]


def _cannot_end(state: DorisState, be: Backend, takers: list[Backend]) -> Iterator[Cause]:
    """These hold however many other tablets still move."""
    if facts.is_on(state, SCHEDULER_OFF):
        yield Cause(f"{SCHEDULER_OFF} is on", SWITCH_ON, is_sure=True)
    if not takers:
        yield Cause(f"no other BE of the group {be.group} is alive and stays", MORE_HOSTS, is_sure=True)
    elif not any(facts.accepts_repairs(state, taker) for taker in takers):
        yield from _little_room(state, takers, MAKE_ROOM)


def _little_room(state: DorisState, takers: list[Backend], step: str) -> Iterator[Cause]:
    if not any(facts.has_free_space(state, taker) for taker in takers):
        names = format_list(
            (f"{taker.name}:{d.path}" for taker in takers for d in facts.backend_disks(state, taker) if d.online), 3
        )
        seen = f"all disks that could take them are over {facts.watermark(state):.0f} % full ({names})"
        if any(
            (d.used_percent or 0) <= facts.watermark(state) and d.online
            for taker in takers
            for d in facts.backend_disks(state, taker)
        ):
            seen = f"{seen}, or have less than {format_size(facts.MIN_FREE_BYTES)} free"
        yield Cause(seen, step, is_sure=True)


def _too_few_hosts(state: DorisState, be: Backend) -> Iterator[Cause]:
    """A table's replicas may be in several groups, so all hosts count."""
    hosts = facts.count_hosts(
        [backend for backend in state.backends or () if not backend.draining and not backend.only_computes]
    )
    needs = {
        spread.table: spread.most_replicas or spread.replicas or 0
        for spread in state.spreads or ()
        if spread.may_be_on(be.id)
    }
    if tables := [table for table, replicas in needs.items() if replicas > hosts]:
        seen = (
            f"{plural(hosts, 'host')} will stay, too few for the {max(needs.values())} replicas of "
            f"{format_list(tables, 3)}"
        )
        yield Cause(seen, MORE_HOSTS, is_sure=True)


def _for_its_words(state: DorisState, repair: Repair, takers: list[Backend]) -> str:
    """With the cause of what the scheduler says, where the state has it."""
    if re.search("txn|watermark", repair.error or "") and (load := load_in_the_way(state)):
        return load
    if "dest path" in (repair.error or "") and len(takers) < facts.SAFE_REPLICAS:
        dead = [be.name for be in facts.dead_backends(state) if not be.draining]
        first = (
            f"start {format_list(dead, 3)}: too few BEs are left"
            if dead
            else f"fewer than three BEs stay. {MORE_HOSTS}"
        )
        return f"{first}.\n{for_the_scheduler(repair)}"
    return with_hosts(repair, takers)


def _in_the_way(state: DorisState, be: Backend, takers: list[Backend]) -> Iterator[Cause]:
    """What is known to hold up moves, though not known to hold up these."""
    if not be.alive:
        yield Cause("it is down", "start it: a replica that only it has cannot be copied while it is down")
    if lost := sum(db.counts.get(facts.LOST, 0) for db in state.databases or ()):
        step = "such a tablet cannot be copied: see DORIS_TABLETS_UNHEALTHY, and keep this BE's data"
        yield Cause(f"{plural(lost, 'tablet')} without any good replica", step)
    if load := load_in_the_way(state):
        yield Cause("a replica is dropped only once earlier loads have ended", load)
    yield from _held_by_jobs(state)
    full = [taker for taker in takers if not facts.accepts_repairs(state, taker)]
    if full and facts.count_hosts([taker for taker in takers if taker not in full]) < facts.SAFE_REPLICAS:
        yield Cause(
            f"no room on {format_list((one.name for one in full), 3)}, and the others may have a replica", MAKE_ROOM
        )
    if silent := [one.name for one, _ in facts.overdue_reports(state)]:
        yield Cause(
            f"no reports come from {format_list(silent, 3)}", "the master needs them for a move: see DORIS_BE_DOWN"
        )
    if behind := sum(db.counts.get("VersionIncomplete", 0) for db in state.databases or ()):
        step = "Doris repairs a tablet before it moves it: see DORIS_TABLETS_UNHEALTHY"
        yield Cause(f"{plural(behind, 'tablet')} with a replica that misses versions", step)
    yield from _held_by_groups(state)


def _held_by_jobs(state: DorisState) -> Iterator[Cause]:
    kinds = ("schema change", "rollup", "restore", "table state")
    jobs = [job for job in state.jobs or () if job.kind in kinds and job.state not in (None, "CANCELLED")]
    if names := format_list((f"{job.database}.{job.name} ({job.state})" for job in jobs), 3):
        step = "tablets that a job makes or changes may stay until it has ended: see DORIS_JOBS"
        yield Cause(f"tables are being changed or restored: {names}", step)


def _held_by_groups(state: DorisState) -> Iterator[Cause]:
    if facts.is_on(state, COLOCATE_OFF) and state.colocations != ():
        yield Cause(f"{COLOCATE_OFF} is on, so those of colocated tables stay", COLOCATE_ON)
    elif group := next((colocation for colocation in state.colocations or () if not facts.is_stable), None):
        seen = f"the colocation group {group.name} is not stable" + (f": {group.error}" if group.error else "")
        yield Cause(seen, f"`SHOW PROC '/colocation_group/{group.id}'` shows whether a bucket still has this BE")


def _passed_over(state: DorisState, be: Backend) -> Iterator[Cause]:
    """Doris counts no tablet as one to move. It does not count those that a job is making, nor dropped ones."""
    yield from _held_by_groups(state)
    yield from _held_by_jobs(state)
    if tables := [spread.table for spread in state.spreads or () if be.id in (spread.leaving or spread.backends or ())]:
        step = NOT_COLOCATED if state.colocations == () else STILL_IN_USE
        yield Cause(f"it has replicas of {format_list(tables, 3)}, and Doris does not try to move them", step)
        if views := [
            spread.table for spread in state.spreads or () if spread.table in tables and spread.unhealthy is not None
        ]:
            yield Cause(f"materialized views are among them ({format_list(views, 3)})", OF_VIEWS)
    else:
        seen = "Doris counts none as one to move; those of dropped tables may stay until the recycle bin lets go"
        yield Cause(seen, RECYCLE_BIN)


def _none_must_move(state: DorisState) -> bool:
    return state.databases is not None and not any(_must_move(db) for db in state.databases)


def _must_move(database: Database) -> bool:
    lost = facts.LOST in database.counts
    return lost or bool(facts.under_replicated(database)) or bool(facts.MOVING & database.counts.keys())


CHECKS = (
    Check(
        "DORIS_DRAIN_STUCK",
        _drain,
        needs=("backends",),
        uses=("disks", "repairs", "databases", "commits", "loads", "jobs", "colocations"),
    ),
)
