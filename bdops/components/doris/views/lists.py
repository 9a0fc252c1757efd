"""The tables of `bdops doris status`, `tablets` and `doctor`."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from typing import Any

from bdops.components.doris import facts
from bdops.components.doris.client.quoting import backend_literal
from bdops.components.doris.state import Backend, Database, DorisState, Frontend, Member, short_name
from bdops.core.report import Column, Report, Status, Table
from bdops.core.shell import command
from bdops.core.units import format_list, plural
from bdops.errors import StateUnknown

Values = dict[str, Any]
StaleRow = tuple[str, str, str, str]
"""The kind, object, harm and remedy."""

SERVER_COLUMNS = (
    Column("server"), Column("role"), Column("state"), Column("behind"), Column("connections", minor=True),
    Column("tablets"), Column("disk", "fullest disk", "%"), Column("free", unit="bytes", minor=True),
    Column("compaction", minor=True), Column("version", minor=True), Column("address", wide=True),
    Column("started", unit="time", wide=True), Column("error"),
)  # fmt: skip
SPARE_REPLICA = (
    "Inspect the replicas with `SHOW TABLET id`. An open load may hold one: see "
    "`SHOW PROC '/cluster_balance/pending_tablets'`. Old releases may fail to drop a replica on a removed BE."
)
TRANSIENT_KINDS = {
    "Redundant": SPARE_REPLICA,
    facts.SPARE_OR_BAD: f"A replica is redundant or bad (`IsBad`). {SPARE_REPLICA}",
    "ReplicaRelocating": "A replica on a decommissioning BE needs another host. See DORIS_DRAIN_STUCK.",
}
"""Advice for states that every move causes briefly. One sample cannot show that they persist."""
DATABASE_COLUMNS = (
    Column("database"), Column("tablets"), Column("unhealthy"), Column("unrecoverable"), Column("inconsistent"),
    Column("moving"),
)  # fmt: skip
NO_VALUES = dict.fromkeys(column.key for column in SERVER_COLUMNS)


def status(state: DorisState) -> Report:
    """List every server that is in the cluster or in the inventory. Unreported values are empty."""
    rows = [*(_frontend(state, fe) for fe in state.frontends or ()), *_unlisted(state, "fe")]
    rows += [*(_backend(state, be) for be in state.backends or ()), *_unlisted(state, "be")]
    all_alive = all(row["state"] in ("alive", "decommissioning") for row in rows)
    result, problem = _cluster_problem(state) or ("ok" if all_alive else "warning", None)
    master = facts.find_master(state)
    return Report(
        status=result,
        summary=f"{state.cluster}/doris: {'; '.join(filter(None, (problem, *_counts(state))))}",
        facts={"_master": master.name if master else None},
        tables=(Table(name="servers", columns=SERVER_COLUMNS, rows=[{**NO_VALUES, **row} for row in rows]),),
    )


def _counts(state: DorisState) -> Iterator[str]:
    if state.frontends is not None:
        master, quorum = facts.find_master(state), facts.follower_quorum(state)
        if not facts.rival_masters(state):
            yield f"{master.name} is the master" if master else DorisState.NO_LEADER
        yield f"{len(quorum.caught_up)} of {plural(len(quorum.configured), 'follower')} up"
    if state.backends is not None:
        yield f"{sum(be.alive for be in state.backends)} of {plural(len(state.backends), 'BE')} alive"


def _cluster_problem(state: DorisState) -> tuple[Status, str | None] | None:
    """Return the status and description of a problem with the quorum or the member lists."""
    master = facts.find_master(state)
    has_majority = bool(facts.voters(state)) and facts.follower_quorum(state).has_majority
    if rivals := facts.rival_masters(state):
        return "critical", f"the FEs follow different masters ({format_list(rivals)})"
    if misdirected := facts.misdirected_frontends(state):
        return (
            "warning" if has_majority else "critical",
            f"{format_list(map(short_name, misdirected))} follows another master",
        )
    if master and not facts.voters(state):
        return "unknown", facts.NO_VOTER
    if state.frontends is not None and not (master and has_majority):
        return "critical", None
    if missing := [name for name in ("frontends", "backends") if getattr(state, name) is None]:
        return "unknown", f"{' and '.join(missing)} unknown: {state.unread.get(missing[0], 'not read')}"
    return None


def _member(state: DorisState, member: Member) -> Values:
    server, up = facts.find_server(state, member.instance), facts.is_up(state, member)
    return {
        "server": member.name,
        "state": {True: "alive", False: "down", None: "unknown"}[up],
        "version": member.version,
        "address": member.address,
        "started": member.started_at,
        "error": (None if up else member.error) or (server.error if server else "not in the inventory"),
    }


def _frontend(state: DorisState, fe: Frontend) -> Values:
    return {
        **_member(state, fe),
        "role": "master" if fe.is_master else "follower" if fe.votes else "observer",
        "behind": facts.journal_lag(state, fe) if fe.alive else None,
        "connections": next((figure.connections for figure in state.figures or () if figure.name == fe.instance), None),
    }


def _backend(state: DorisState, be: Backend) -> Values:
    master = facts.master_metrics(state)
    return {
        **_member(state, be),
        **({"state": "decommissioning"} if be.alive and be.draining else {}),
        **({"state": "stopping"} if be.alive and be.stopping else {}),
        "role": "backend",
        "tablets": be.tablets,
        "disk": be.fullest_percent,
        "free": be.free_bytes,
        "compaction": master.compaction.get(be.instance or be.address) if master and be.alive else None,
    }


def _unlisted(state: DorisState, role: str) -> Iterator[Values]:
    is_known = (state.frontends if role == "fe" else state.backends) is not None
    for name in facts.unlisted_instances(state, role):
        server = facts.find_server(state, name)
        response = {True: "answers", False: "no answer", None: "unknown"}[server.answers if server else None]
        yield {
            "server": short_name(name),
            "role": "frontend" if role == "fe" else "backend",
            "state": "not listed" if is_known else response,
            "error": server.error if server else None,
        }


def tablets(state: DorisState, *, only_problems: bool = False) -> Report:
    """Report tablet health by database, and the scheduler's repairs. Raises StateUnknown if it was not read."""
    if state.databases is None:
        raise StateUnknown(
            f"the health of tablets is unknown: {state.unread.get('databases', 'not read')}",
            where=f"{state.cluster}/doris",
            hint=command("bdops doctor connect", f"{state.cluster}/doris"),
        )
    if state.shares_storage:
        return _shared_tablets(state, only_problems=only_problems)
    rows = [_database_row(db) for db in state.databases]
    total = {key: sum(row[key] for row in rows) for key in ("tablets", "unhealthy", "unrecoverable", "inconsistent")}
    shown = [row for row, db in zip(rows, state.databases, strict=True) if db.counts or not only_problems]
    empty = "no database has an unhealthy tablet" if only_problems else "no databases"
    counts = (
        f"{plural(total['tablets'], 'tablet')}, {total['unhealthy']} unhealthy, {total['unrecoverable']} unrecoverable"
    )
    return Report(
        status=_tablet_status(state, total),
        summary=f"{state.cluster}/doris: {'; '.join((counts, *_uncounted_tablets(state)))}",
        tables=(
            Table(name="databases", columns=DATABASE_COLUMNS, rows=shown, empty=empty),
            *_state_tables(state.databases),
            *_replica_tables(state),
        ),
    )


def _database_row(db: Database) -> Values:
    return {
        "database": db.name,
        "tablets": db.tablets,
        "unhealthy": sum(facts.under_replicated(db).values()),
        "unrecoverable": db.counts.get(facts.LOST, 0),
        "inconsistent": db.counts.get(facts.INCONSISTENT, 0),
        # A tablet that is being cloned is also counted under the reason for the clone.
        "moving": sum(db.counts.get(kind, 0) for kind in facts.MOVING - {"Cloning"}),
    }


def _tablet_status(state: DorisState, total: Mapping[str, int]) -> Status:
    views = [view for view in state.views or () if view.unhealthy]
    if total["unrecoverable"] or any(view.lost for view in views) or facts.sourceless_colocated_tablets(state):
        return "critical"
    if total["unhealthy"] or total["inconsistent"] or views or any(facts.colocation_gaps(state)):
        return "warning"
    return "unknown" if facts.has_unread_views(state) or facts.unread_colocations(state) else "ok"


def _uncounted_tablets(state: DorisState) -> Iterator[str]:
    """Describe what Doris's own counts leave out."""
    yield from facts.describe_views(state)
    yield from islice(facts.colocation_gaps(state), 2)
    if unread := facts.unread_colocations(state):
        yield unread
    if sourceless := facts.sourceless_colocated_tablets(state):
        yield f"Doris finds no good replica of the colocated {format_list(map(str, sourceless), 3)}"
    elif facts.may_hide_lost_colocated_tablets(state):
        yield "this release counts no colocated tablet as unrecoverable"


def _state_tables(databases: Sequence[Database]) -> Iterator[Table]:
    rows = [
        {"database": db.name, "kind": kind, "count": count, "ids": list(db.examples.get(kind, ()))}
        for db in databases
        for kind, count in db.counts.items()
    ]
    columns = (Column("database"), Column("kind"), Column("count"), Column("ids", "first tablets"))
    yield Table(name="kinds", title="Unhealthy tablets by state", columns=columns, rows=rows)
    present = {kind for db in databases for kind in db.counts}
    if steps := [{"kind": kind, "step": step} for kind, step in TRANSIENT_KINDS.items() if kind in present]:
        yield Table(name="steps", title="If a state persists", columns=(Column("kind"), Column("step")), rows=steps)


def _replica_tables(state: DorisState) -> Iterator[Table]:
    if single := list(_single_replicas(state)):
        title = "Single replicas, whose rows are lost if a disk fails. `bdops doris can-stop` names the tables"
        columns = (Column("database"), Column("at_least", "tablets, at least"))
        yield Table(name="single_replicas", title=title, columns=columns, rows=single)
    repairs = Counter((repair.state.lower(), repair.error) for repair in state.repairs or ())
    yield Table(
        name="repairs",
        title="Repairs, now and in the last 10 minutes",
        columns=(Column("state"), Column("count"), Column("says", "message")),
        rows=[{"state": phase, "count": count, "says": error} for (phase, error), count in repairs.most_common()],
        empty="none" if state.repairs is not None else f"unknown: {state.unread.get('repairs', 'not read')}",
    )
    views = [
        {"view": view.name, "unhealthy": view.unhealthy - view.lost, "unrecoverable": view.lost}
        for view in state.views or ()
        if view.unhealthy
    ]
    if views:
        title = "Materialized views (`SHOW REPLICA STATUS FROM name` lists their replicas)"
        yield Table(name="views", title=title, columns=tuple(map(Column, views[0])), rows=views)


def _shared_tablets(state: DorisState, *, only_problems: bool) -> Report:
    """Before apache/doris#60944 the FE evaluates these by replicas, and reports good tablets as unrecoverable."""
    rows: list[Values] = [{"database": db.name, "tablets": db.tablets} for db in state.databases or ()]
    count = plural(sum(row["tablets"] for row in rows), "tablet")
    return Report(
        status="ok",
        summary=f"{state.cluster}/doris: {count} in shared storage. bdops does not evaluate their health",
        tables=(Table(name="databases", columns=DATABASE_COLUMNS[:2], rows=[] if only_problems else rows),),
    )


def _single_replicas(state: DorisState) -> Iterator[Values]:
    """Doris reports such tablets as healthy. A database's totals give only a lower bound, which may be 0."""
    replicas = {quota.database: quota.used for quota in state.quotas or () if quota.kind == "replica"}
    for db in state.databases or ():
        if db.tablets <= replicas.get(db.name, 0) < 2 * db.tablets and not db.counts:
            yield {"database": db.name, "at_least": 2 * db.tablets - replicas[db.name]}


def stale_settings(state: DorisState) -> Report:
    """List what upgrades, recoveries and decommissions left behind, with a remedy for each."""
    stale = [
        dict(zip(("kind", "what", "harm", "remedy"), row, strict=True))
        for row in (*_stale_settings(state), *_stale_backends(state), *_stale_frontends(state))
    ]
    unread = {f"settings of {short_name(name)}": why for name, why in facts.unknown_settings(state).items()}
    unread |= {n: state.unread.get(n, "not read") for n in ("frontends", "backends") if getattr(state, n) is None}
    rows: list[Values] = [*stale]
    rows += [{"kind": "unread", "what": what, "harm": why, "remedy": None} for what, why in unread.items()]
    summary = f"{len(stale)} found" if stale else "nothing found" if unread else "nothing left behind"
    columns = (Column("kind"), Column("what"), Column("harm"), Column("remedy"))
    empty = "nothing left behind. `bdops doris check` shows whether the cluster is healthy"
    return Report(
        status="unknown" if unread else "warning" if stale else "ok",
        summary=f"{state.cluster}/doris: {summary}" + (", but not all could be read" if unread else ""),
        tables=(Table(name="remains", columns=columns, rows=rows, empty=empty),),
    )


def _stale_settings(state: DorisState) -> Iterator[StaleRow]:
    master = facts.find_master(state)
    for name, key in facts.enabled_switches(state):
        remedy = f'on that FE, run ADMIN SET FRONTEND CONFIG ("{key}" = "false"), and check its fe.conf'
        if key == "metadata_failure_recovery":
            remedy = "remove the line from its fe.conf before its next start"
        elif key != "ignore_meta_check" and master and master.instance != name:
            # A follower forwards that statement to the master, and keeps its own value.
            remedy = "remove it from fe.conf and fe_custom.conf, run `bdops doris can-stop`, and restart the FE"
        yield "setting", f"{short_name(name)}: {key} = true", facts.SWITCHES[key], remedy
    for be, key in facts.enabled_backend_switches(state):
        remedy = f'ALTER SYSTEM MODIFY BACKEND {backend_literal(be.address)} SET ("{key}" = "false")'
        yield "setting", f"{be.name}: {key} = true", facts.BE_SWITCHES[key], remedy


def _stale_backends(state: DorisState) -> Iterator[StaleRow]:
    for be in state.backends or ():
        count = plural(be.tablets, "tablet")
        if be.draining:
            wait = "wait, and watch DORIS_DRAIN_STUCK"
            drop = (
                "check its `group_commit_wal_path`, then drop it. A drop loses the rows there that are in no table yet"
            )
            remedy = (
                f"{wait if be.tablets else drop}. To undo: CANCEL DECOMMISSION BACKEND {backend_literal(be.address)}"
            )
            yield "decommission", f"{be.name}: {count} left", "it takes no new replicas", remedy
        elif not be.alive and not be.instance:
            keep = f"start it. Do not drop it while it has {count}, which may be last replicas"
            remedy = keep if be.tablets else "start it, or drop it"
            yield "member", f"BE {be.address}", "it is down, and not in the inventory", remedy


def _stale_frontends(state: DorisState) -> Iterator[StaleRow]:
    remedy = "start it; or stop it, drop it, and then empty its meta_dir"
    for fe in state.frontends or () if facts.find_master(state) else ():
        if not fe.alive and not (fe.instance and fe.joined):
            harm = "it is down, and not in the inventory" if fe.joined else "it was added, and has not joined"
            yield "member", f"FE {fe.name}", harm, remedy
        elif facts.is_long_dead(state, fe):
            yield "member", f"FE {fe.name}", "it has been down for over a day, so the journal grows", remedy
