"""The tables of `bdops zk status`, `config` and `tree`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from bdops.components.zk.client.tree import Znode
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.servers import synced_servers
from bdops.components.zk.gates.rules import gate_facts
from bdops.components.zk.state import ExpectedServer, Member, Server, ZkState
from bdops.core.gate import Permission, describe, evaluate
from bdops.core.quorum import majority
from bdops.core.report import Column, Report, Status, Table
from bdops.core.units import plural

_STATUS_COLUMNS = (
    Column("server"),
    Column("id"),
    Column("mode"),
    Column("zxid", minor=True),
    Column("behind"),
    Column("latency_avg_ms", "latency", "ms"),
    Column("latency_max_ms", "slowest", "ms", minor=True),
    Column("connections"),
    Column("outstanding_requests", "outstanding", minor=True),
    Column("znodes"),
    Column("data_size_bytes", "data", "bytes", minor=True),
    Column("watches", minor=True),
    Column("uptime_s", "up", "s"),
    Column("version", minor=True),
    Column("error", "problem"),
    Column("peer_state", "state", wide=True),
    Column("config_version", "config", wide=True),
    Column("connections_refused", "refused", wide=True),
    Column("ephemerals", wide=True),
    Column("open_files", "files", wide=True),
    Column("update_latency_p99_ms", "write p99", "ms", wide=True),
    Column("read_latency_p99_ms", "read p99", "ms", wide=True),
    Column("admin_error", "AdminServer", wide=True),
    Column("words_error", "4-letter words", wide=True),
)


def status(state: ZkState) -> Report:
    """List the servers, with the leader, the voters and how many may stop."""
    # Several standalone servers have nothing to do with each other.
    are_unrelated = len([s for s in ensemble.leaders(state) if s.mode == "standalone"]) > 1
    leader = None if are_unrelated else ensemble.leader(state)
    votes = None if are_unrelated else ensemble.votes(state)
    spare, why_no_more = may_stop(state)
    facts: dict[str, Any] = {
        "leader": ensemble.short_name(leader.name) if leader else None,
        "voters": sorted(ensemble.short_name(n) for n in votes.voters) if votes else None,
        "caught_up": sorted(ensemble.short_name(n) for n in votes.voters & synced_servers(state)) if votes else None,
        "may_stop": spare,
        "why_no_more": why_no_more,
        "synced_followers": leader.synced_followers if leader else None,
        "pending_syncs": leader.pending_syncs if leader else None,
    }
    servers = ensemble.all_servers(state)
    serving = sum(1 for s in servers if s.serving)
    caveat = "; the vote weights are unknown" if ensemble.has_unknown_weights(state) else ""
    return Report(
        status="unknown" if caveat else _status(serving, len(servers)),
        summary=f"{serving} of {plural(len(servers), 'server')} serving{caveat}",
        facts=facts,
        tables=(Table(name="servers", columns=_STATUS_COLUMNS, rows=[_row(s, leader) for s in servers]),),
    )


def may_stop(state: ZkState) -> tuple[int | None, str | None]:
    """Return how many voters may stop (None if unknown) and what blocks more. It uses the gate, as a restart does."""
    votes = ensemble.votes(state)
    if votes is None:
        return None, "the voters are unknown"
    facts, up = gate_facts(state), votes.voters & synced_servers(state)
    results = [evaluate(facts, [name]) for name in sorted(up)]
    worst = max(results, key=lambda a: a.verdict.rank, default=None)
    if worst and worst.reasons:
        return None if worst.verdict is Permission.UNKNOWN else 0, describe(worst.reasons[0])
    spare = min((b.spare for b in facts.budgets if b.members <= up), default=0)
    return max(0, spare), None if votes.quorum(up) else votes.describe(up)


def _status(serving: int, of: int) -> Status:
    if serving == 0:
        return "unknown"
    return "ok" if serving == of else "warning"


def _row(server: Server, leader: Server | None) -> dict[str, Any]:
    row: dict[str, Any] = {c.key: getattr(server, c.key, None) for c in _STATUS_COLUMNS}
    row |= {
        "server": ensemble.short_name(server.name),
        "id": server.myid,
        "mode": server.mode or _without_mode(server),
        "behind": ensemble.lag(server, leader) if leader else None,
    }
    return row


def _without_mode(server: Server) -> str:
    if server.error_code == "ZK_NOT_SERVING":
        return "no quorum"
    return "down" if server.serving is False else "unknown"


_MEMBER_COLUMNS = (
    Column("id"),
    Column("role"),
    Column("server"),
    Column("address"),
    Column("client", "clients"),
    Column("note", "differs"),
)
_COPY_COLUMNS = (
    Column("server"),
    Column("version"),
    Column("voters"),
    Column("observers"),
    Column("same", "as the leader's", "bool"),
    Column("note", "differs"),
)


def config(state: ZkState) -> Report:
    """Show the leader's configuration, and how each server and the inventory differ from it."""
    source = ensemble.config_source(state)
    if source is None or source.members is None:
        why = "; ".join(f"{name}: {reason}" for name, reason in state.unread.items()) or "the state has none"
        return Report(status="unknown", summary=f"no server reported its configuration: {why}")
    names = ensemble.names_by_id(state)
    expected = None if state.expected is None else {e.name: e for e in state.expected}
    members = [_member_row(m, names.get(m.id, f"server.{m.id}"), expected) for m in source.members]
    members += _non_member_rows(state, source, {row["server"] for row in members})
    copies = [_copy_row(s, source) for s in ensemble.all_servers(state)]
    differences = sum(1 for row in (*members, *copies) if row.get("note") and row.get("same", False) is False)
    unread = [row["server"] for row in copies if row["same"] is None]
    voters = len(ensemble.voter_ids(source))
    facts = {
        "told_by": ensemble.short_name(source.name),
        "version": source.config_version,
        "voters": voters,
        "observers": len(source.members) - voters if source.observers_known else None,
        "needed": majority(voters) if voters else None,
        "groups_or_weights": source.weighted,
        "differences": differences,
        "unread": unread,
    }
    summary = (
        f"{plural(len(source.members), 'member')}, version {source.config_version or 'unknown'}, "
        f"{plural(differences, 'difference')}"
    )
    return Report(
        status="warning" if differences or unread else "ok",
        summary=f"{summary}; not read: {', '.join(unread)}" if unread else summary,
        facts=facts,
        tables=(
            Table(name="members", columns=_MEMBER_COLUMNS, rows=members),
            Table(name="copies", columns=_COPY_COLUMNS, rows=copies, title="each server's configuration"),
        ),
    )


def _non_member_rows(state: ZkState, source: Server, members: set[str]) -> list[dict[str, Any]]:
    observers = ensemble.serving_observers(state)
    return [
        {"server": ensemble.short_name(e.name), "role": e.role, "note": "in the inventory, not in the configuration"}
        for e in state.expected or ()
        if ensemble.short_name(e.name) not in members
        and not (e.role == "observer" and (not source.observers_known or e.name in observers))
    ]


def _member_row(member: Member, name: str, expected: Mapping[str, ExpectedServer] | None) -> dict[str, Any]:
    known = (expected or {}).get(name)
    note = None
    if expected is not None and known is None:
        note = "in the configuration, not in the inventory"
    elif known and known.role != member.role:
        note = f"{known.role} in the inventory"
    elif known and known.myid is not None and known.myid != member.id:
        note = f"id {known.myid} in the inventory"
    return {
        "id": member.id,
        "role": member.role,
        "server": ensemble.short_name(name),
        "address": member.address,
        "client": member.client,
        "note": note,
    }


def _copy_row(server: Server, source: Server) -> dict[str, Any]:
    members = server.members
    row: dict[str, Any] = {"server": ensemble.short_name(server.name), "version": server.config_version}
    if members is None or source.members is None:
        is_standalone = server.mode == "standalone"
        note = (
            "standalone, without members"
            if is_standalone
            else server.error or server.session_error or server.words_error or "not read"
        )
        return row | {"voters": None, "observers": None, "same": None, "note": note}
    observers = _ids(members, "observer") if server.observers_known else None
    row |= {"voters": _ids(members, "participant"), "observers": observers}
    notes = [
        f"{role}s {ensemble.describe_members(members, role)}, {ensemble.short_name(source.name)} has "
        f"{ensemble.describe_members(source.members, role)}"
        for role in (("participant", "observer") if members != source.members else ())
        if ensemble.describe_members(members, role) != ensemble.describe_members(source.members, role)
        and (role == "participant" or (server.observers_known and source.observers_known and server.mode != "observer"))
    ]
    if None not in (server.config_version, source.config_version) and server.config_version != source.config_version:
        notes.append(f"version {server.config_version}, {ensemble.short_name(source.name)} has {source.config_version}")
    return row | {"same": not notes, "note": "; ".join(notes) or None}


def _ids(members: Iterable[Member], role: str) -> list[int]:
    return [m.id for m in members if m.role == role]


def tree(znodes: Iterable[Znode], *, ephemerals: bool = False) -> Report:
    """List the znodes as they arrive. With `ephemerals`, list only those that a session owns."""
    columns = (
        Column("path"),
        Column("children"),
        Column("data_bytes", "data", "bytes"),
        Column("owner", "session"),
        Column("hidden", wide=True),
        Column("modified_ms", wide=True),
    )
    return Report(tables=(Table(name="znodes", columns=columns, rows=_rows(znodes, ephemerals), empty="no znodes"),))


def _rows(znodes: Iterable[Znode], ephemerals: bool) -> Iterator[dict[str, Any]]:
    for z in znodes:
        if z.owner or not ephemerals:
            yield {
                "path": z.path,
                "children": z.children,
                "data_bytes": z.data_bytes,
                "owner": z.owner,
                "hidden": z.hidden,
                "modified_ms": z.modified_ms,
            }
