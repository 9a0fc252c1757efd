"""The reports of `bdops doris`: pure functions from a state."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from itertools import islice
from typing import Any

from bdops.components.doris import facts
from bdops.components.doris.client.quoting import backend_literal
from bdops.components.doris.state import Backend, DorisState, Frontend, Member, short_name
from bdops.core.report import Column, Report, Status, Table
from bdops.core.shell import command
from bdops.core.units import format_list, plural
from bdops.errors import StateUnknown

Values = dict[str, Any]

SERVER_COLUMNS = (
    Column("server"), Column("role"), Column("state"), Column("behind"), Column("connections", minor=True),
    Column("tablets"), Column("disk", "fullest disk", "%"), Column("free", unit="bytes", minor=True),
    Column("compaction", minor=True), Column("version", minor=True), Column("address", wide=True),
    Column("started", unit="time", wide=True), Column("error"),
)  # fmt: skip
SPARE_REPLICA = (
    "`SHOW TABLET id` leads to the replicas. Is one on a BE that `SHOW BACKENDS` lacks? Old releases "
    "may fail to drop it: upgrade. Else an open load may hold it: see `SHOW PROC '/cluster_balance/pending_tablets'`"
)
TRANSIENT_KINDS = {
    "Redundant": SPARE_REPLICA,
    facts.SPARE_OR_BAD: f"A replica is spare, or bad (`IsBad`). {SPARE_REPLICA}",
    "ReplicaRelocating": "A replica is on a BE that leaves, and needs another host with room: see DORIS_DRAIN_STUCK",
}
"""Kinds that are no alarm, as each move has them for a while. One reading cannot tell that they last."""
DATABASE_COLUMNS = (
    Column("database"), Column("tablets"), Column("unhealthy"), Column("unrecoverable"), Column("inconsistent"),
    Column("moving"),
)  # fmt: skip
NO_VALUES = dict.fromkeys(column.key for column in SERVER_COLUMNS)


def status(state: DorisState) -> Report:
    """Every server that the cluster lists or the inventory has. What a server did not tell is empty."""
    rows = [*(_frontend(state, fe) for fe in state.frontends or ()), *_unlisted(state, "fe")]
    rows += [*(_backend(state, be) for be in state.backends or ()), *_unlisted(state, "be")]
    master, parts = facts.find_master(state), []
    verdict: Status = "ok" if all(row["state"] in ("alive", "decommissioning") for row in rows) else "warning"
    if state.frontends is not None:
        quorum = facts.follower_quorum(state)
        parts.append(f"{master.name} is the master" if master else DorisState.NO_LEADER)
        parts.append(f"{len(quorum.caught_up)} of {plural(len(quorum.configured), 'follower')} up")
    if state.backends is not None:
        parts.append(f"{sum(be.alive for be in state.backends)} of {plural(len(state.backends), 'BE')} alive")
    if camps := facts.rival_masters(state):
        verdict, parts = "critical", [f"the FEs name different masters ({format_list(camps)})", *parts[1:]]
    elif wrong := facts.misdirected_frontends(state):
        verdict = "warning" if facts.follower_quorum(state).has_majority else "critical"
        parts.append(f"{format_list(map(short_name, wrong))} names another master")
    elif master and not facts.voters(state):
        verdict = "unknown"
        parts.append(facts.NO_VOTER)
    elif state.frontends is not None and not (master and facts.follower_quorum(state).has_majority):
        verdict = "critical"
    elif missing := [name for name in ("frontends", "backends") if getattr(state, name) is None]:
        verdict = "unknown"
        parts.append(f"{' and '.join(missing)} not known: {state.unread.get(missing[0], 'not read')}")
    table = Table(name="servers", columns=SERVER_COLUMNS, rows=[{**NO_VALUES, **row} for row in rows])
    return Report(
        status=verdict,
        summary=f"{state.cluster}/doris: {'; '.join(parts)}",
        facts={"_master": master.name if master else None},
        tables=(table,),
    )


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
        own = {True: "answers", False: "no answer", None: "unknown"}[server.answers if server else None]
        yield {
            "server": short_name(name),
            "role": "frontend" if role == "fe" else "backend",
            "state": "not listed" if is_known else own,
            "error": server.error if server else None,
        }


def tablets(state: DorisState, *, only_problems: bool = False) -> Report:
    """The health of tablets by database, ids of those that are not healthy, and what the scheduler does about them.

    Raises StateUnknown where it was not read.
    """
    if state.databases is None:
        raise StateUnknown(
            f"the health of tablets is not known: {state.unread.get('databases', 'not read')}",
            where=f"{state.cluster}/doris",
            hint=command("bdops doctor connect", f"{state.cluster}/doris"),
        )
    if state.shares_storage:
        return _shared_tablets(state, only_problems=only_problems)
    rows: list[Values] = [
        {
            "database": db.name,
            "tablets": db.tablets,
            "unhealthy": sum(facts.under_replicated(db).values()),
            "unrecoverable": db.counts.get(facts.LOST, 0),
            "inconsistent": db.counts.get(facts.INCONSISTENT, 0),
            # A tablet that is being cloned is counted under why it is, too.
            "moving": sum(db.counts.get(kind, 0) for kind in facts.MOVING - {"Cloning"}),
        }
        for db in state.databases
    ]
    total = {key: sum(row[key] for row in rows) for key in ("tablets", "unhealthy", "unrecoverable", "inconsistent")}
    shown = [r for r, db in zip(rows, state.databases, strict=True) if db.counts or not only_problems]
    empty = "no database has a tablet with a problem" if only_problems else "no databases"
    tables = [Table(name="databases", columns=DATABASE_COLUMNS, rows=shown, empty=empty)]
    kinds = [
        {"database": db.name, "kind": kind, "count": count, "ids": list(db.examples.get(kind, ()))}
        for db in state.databases
        for kind, count in db.counts.items()
    ]
    columns = (Column("database"), Column("kind"), Column("count"), Column("ids", "first tablets"))
    tables.append(Table(name="kinds", title="Not healthy, in Doris's words", columns=columns, rows=kinds))
    steps = [
        {"kind": kind, "step": step} for kind, step in TRANSIENT_KINDS.items() if any(k["kind"] == kind for k in kinds)
    ]
    if steps:
        columns_of_steps = (Column("kind"), Column("step"))
        tables.append(Table(name="steps", title="If the same tablets stay there", columns=columns_of_steps, rows=steps))
    if single := list(_single_replicas(state)):
        title = "With one replica: a broken disk loses their rows. `bdops doris can-stop` names the tables"
        columns_of_single = (Column("database"), Column("at_least", "tablets, at least"))
        tables.append(Table(name="single_replicas", title=title, columns=columns_of_single, rows=single))
    work = Counter((repair.state.lower(), repair.error) for repair in state.repairs or ())
    tables.append(
        Table(
            name="repairs",
            title="Repairs, now and in the last 10 minutes",
            columns=(Column("state"), Column("count"), Column("says")),
            rows=[{"state": how, "count": count, "says": says} for (how, says), count in work.most_common()],
            empty="none" if state.repairs is not None else f"not known: {state.unread.get('repairs', 'not read')}",
        )
    )
    views = [view for view in state.views or () if view.unhealthy]
    if views:
        of_views = [
            {"view": view.name, "unhealthy": view.unhealthy - view.lost, "unrecoverable": view.lost} for view in views
        ]
        title = "Materialized views: `SHOW REPLICA STATUS FROM name` has their replicas"
        tables.append(Table(name="views", title=title, columns=tuple(map(Column, of_views[0])), rows=of_views))
    untold = list(filter(None, (*islice(facts.colocation_gaps(state), 2), facts.unread_colocations(state))))
    if sourceless := facts.sourceless_colocated_tablets(state):
        untold.append(f"Doris finds no good replica of the colocated {format_list(map(str, sourceless), 3)}")
    elif facts.may_hide_lost_colocated_tablets(state):
        untold.append("this release counts no colocated tablet as unrecoverable")
    wrong = total["unhealthy"] or total["inconsistent"] or views or any(facts.colocation_gaps(state))
    lost = total["unrecoverable"] or any(view.lost for view in views) or sourceless
    unread = facts.has_unread_views(state) or facts.unread_colocations(state)
    return Report(
        status="critical" if lost else "warning" if wrong else "unknown" if unread else "ok",
        summary=f"{state.cluster}/doris: {plural(total['tablets'], 'tablet')}, {total['unhealthy']} not healthy, "
        f"{total['unrecoverable']} {'; '.join(('unrecoverable' + facts.describe_views(state), *untold))}",
        tables=tuple(tables),
    )


def _shared_tablets(state: DorisState, *, only_problems: bool) -> Report:
    """Before Doris's pull request 60944 the FE judges them by replicas, and calls good ones unrecoverable."""
    rows: list[Values] = [{"database": db.name, "tablets": db.tablets} for db in state.databases or ()]
    count = plural(sum(row["tablets"] for row in rows), "tablet")
    return Report(
        status="ok",
        summary=f"{state.cluster}/doris: {count} in shared storage. bdops does not judge their health",
        tables=(Table(name="databases", columns=DATABASE_COLUMNS[:2], rows=[] if only_problems else rows),),
    )


def _single_replicas(state: DorisState) -> Iterator[Values]:
    """Doris calls such tablets healthy. The sums of a database show the least number of them, and may hide all."""
    replicas = {quota.database: quota.used for quota in state.quotas or () if quota.kind == "replica"}
    for db in state.databases or ():
        if db.tablets <= replicas.get(db.name, 0) < 2 * db.tablets and not db.counts:
            yield {"database": db.name, "at_least": 2 * db.tablets - replicas[db.name]}


def stale_settings(state: DorisState) -> Report:
    """What upgrades, rescues and decommissions left behind, each with what a person can do about it."""
    found = [dict(zip(("kind", "what", "harm", "remedy"), row, strict=True)) for row in _stale_rows(state)]
    unread = {f"settings of {short_name(name)}": why for name, why in facts.unknown_settings(state).items()}
    unread |= {n: state.unread.get(n, "not read") for n in ("frontends", "backends") if getattr(state, n) is None}
    rows: list[Values] = [*found]
    rows += [{"kind": "unread", "what": what, "harm": why, "remedy": None} for what, why in unread.items()]
    summary = f"{len(found)} found" if found else "nothing found" if unread else "nothing left behind"
    columns = (Column("kind"), Column("what"), Column("harm"), Column("remedy"))
    empty = "nothing left behind. `bdops doris check` tells whether the cluster is well"
    return Report(
        status="unknown" if unread else "warning" if found else "ok",
        summary=f"{state.cluster}/doris: {summary}" + (", but not all could be read" if unread else ""),
        tables=(Table(name="remains", columns=columns, rows=rows, empty=empty),),
    )


def _stale_rows(state: DorisState) -> Iterator[tuple[str, str, str, str]]:
    master = facts.find_master(state)
    for name, key in facts.enabled_switches(state):
        remedy = f'on that FE: ADMIN SET FRONTEND CONFIG ("{key}" = "false"); and look in its fe.conf'
        if key != "ignore_meta_check" and master and master.instance != name:
            # A follower hands that statement to the master, and keeps its own value.
            remedy = "take it out of its fe.conf and fe_custom.conf, ask `bdops doris can-stop`, and restart it"
        if key == "metadata_failure_recovery":
            remedy = "take the line out of its fe.conf before it is started again"
        yield "setting", f"{short_name(name)}: {key} = true", facts.SWITCHES[key], remedy
    for be, key in facts.enabled_backend_switches(state):
        remedy = f'ALTER SYSTEM MODIFY BACKEND {backend_literal(be.address)} SET ("{key}" = "false")'
        yield "setting", f"{be.name}: {key} = true", facts.BE_SWITCHES[key], remedy
    for be in state.backends or ():
        if be.draining:
            cancel = f"CANCEL DECOMMISSION BACKEND {backend_literal(be.address)} takes it back"
            remedy = "wait for it: DORIS_DRAIN_STUCK says whether it gets on"
            remedy = remedy if be.tablets else f"drop it from the cluster, but look first: {facts.UNSENT_ROWS}"
            left = plural(be.tablets, "tablet")
            yield "decommission", f"{be.name}: {left} left", "it takes no new replicas", f"{remedy}; {cancel}"
        elif not be.alive and not be.instance:
            keep = f"start it. Do not drop it while it has {plural(be.tablets, 'tablet')}: they may be last replicas"
            remedy = keep if be.tablets else "start it, or drop it"
            yield "member", f"BE {be.address}", "it is down, and not in the inventory", remedy
    for fe in state.frontends or () if facts.find_master(state) else ():
        if not fe.alive and not (fe.instance and fe.joined):
            harm = "it is down, and not in the inventory" if fe.joined else "it was added, and has not joined"
            yield "member", f"FE {fe.name}", harm, "start it; or stop it, drop it, and then empty its meta_dir"
        elif facts.is_long_dead(state, fe):
            harm = "it is down for a day or more, and the journal of the others grows"
            yield "member", f"FE {fe.name}", harm, "start it; or stop it, drop it, and then empty its meta_dir"
