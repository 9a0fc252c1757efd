"""Builds the reports of `bdops es status`, `nodes`, `shards` and `why`."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from difflib import get_close_matches
from typing import Any

from bdops.components.es.client.names import escape
from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.data_paths import used_fraction
from bdops.components.es.facts.deciders import describe_decision
from bdops.components.es.facts.drain_feasibility import simulate_drain
from bdops.components.es.facts.lookups import shards_by_node
from bdops.components.es.facts.nodes import node_roles, significant_roles
from bdops.components.es.facts.shard_copies import by_shard
from bdops.components.es.facts.stale_settings import draining_nodes
from bdops.components.es.state import EsState, Explanation, Member, Server, Shard
from bdops.core.patterns import matcher
from bdops.core.report import Column, Report, Status, Table
from bdops.core.units import plural
from bdops.errors import BdopsError, NotAuthorised, StateUnknown, Unreachable, UsageError

STATUS_FIELDS = frozenset({"health", "shards", "members", "servers", "master", "settings", "cluster_uuid"})
NODES_FIELDS = frozenset({"members", "servers", "shards", "master"})
SHARDS_FIELDS = frozenset({"shards", "sizes"})
WHY_FIELDS = frozenset({"shards", "servers", "explanations", "members", "indices", "settings", "shutdowns"})

_STATUS: Mapping[str, Status] = {"green": "ok", "yellow": "warning", "red": "critical"}


def status(state: EsState) -> Report:
    """Report the health, the master, the nodes, the shard counts, and the indices that are not green."""
    health = state.health
    facts: dict[str, Any] = {
        "cluster": state.cluster,
        "health": health.status if health and not health.timed_out else "unknown",
        "master": state.master or ("none" if state.master == "" else "unknown"),
        "nodes": _nodes_fact(state),
    }
    if health:
        facts |= {
            "active_shards": health.active_shards,
            "relocating_shards": health.relocating_shards,
            "initializing_shards": health.initializing_shards,
            "unassigned_shards": health.unassigned_shards,
        }
    if state.settings:
        settings = {**state.settings.persistent, **state.settings.transient}
        facts["settings"] = ", ".join(f"{k}={v}" for k, v in sorted(settings.items())) or "none set"
    for field, why in state.unread.items():
        facts[f"not known: {field}"] = why
    known = health is not None and not health.timed_out
    return Report(
        status=_STATUS[health.status] if health and known else "unknown",
        summary=f"{state.cluster}/es is {facts['health']}",
        facts=facts,
        tables=(
            Table(
                name="indices",
                title="Indices that are not green",
                columns=(
                    Column("index"),
                    Column("status"),
                    Column("primaries_lost", "primaries lost"),
                    Column("replicas_lost", "replicas lost"),
                    Column("reasons"),
                ),
                rows=list(_not_green(state.shards or ())),
                empty="none" if state.shards is not None else "unknown",
            ),
        ),
    )


def _nodes_fact(state: EsState) -> str:
    members = "?" if state.members is None else str(len(state.members))
    unresponsive = sum(1 for s in state.servers or () if s.error)
    return f"{members} in the cluster, {len(state.expected or ())} in the inventory" + (
        f", {unresponsive} not responding" if unresponsive else ""
    )


def _not_green(shards: Iterable[Shard]) -> Iterator[dict[str, Any]]:
    lost: dict[str, list[Shard]] = defaultdict(list)
    for shard in shards:
        if not shard.is_active:
            lost[shard.index].append(shard)
    for index, copies in sorted(lost.items()):
        primaries = sum(s.primary for s in copies)
        yield {
            "index": index,
            "status": "red" if primaries else "yellow",
            "primaries_lost": primaries,
            "replicas_lost": len(copies) - primaries,
            "reasons": ", ".join(sorted({_reason(s) for s in copies})),
        }


def _reason(shard: Shard) -> str:
    return shard.unassigned.reason if shard.unassigned else shard.state


def nodes(state: EsState) -> Report:
    """Report every node of the inventory and of the cluster. Raises StateUnknown if neither could be queried."""
    if state.servers is None and state.members is None:
        raise StateUnknown("the nodes are unknown", where=state.unread.get("members"))
    rows = list(_node_rows(state))
    bad = sum(1 for r in rows if r["problem"])
    return Report(
        status="warning" if bad else "ok",
        summary=f"{plural(len(rows), 'node')}, {bad} with a problem" if bad else plural(len(rows), "node"),
        tables=(
            Table(
                name="nodes",
                columns=(
                    Column("node"),
                    Column("master"),
                    Column("roles"),
                    Column("rack"),
                    Column("shards"),
                    Column("primaries", minor=True),
                    Column("heap_used_percent", "heap", "%"),
                    Column("disk_used_percent", "fullest disk", "%"),
                    Column("disk_free_bytes", "free", "bytes", minor=True),
                    Column("up_s", "up", "s", minor=True),
                    Column("version", minor=True),
                    Column("problem"),
                    Column("instance", wide=True),
                    Column("address", wide=True),
                    Column("started_at", "started", wide=True),
                ),
                rows=rows,
            ),
        ),
    )


def _node_rows(state: EsState) -> Iterator[dict[str, Any]]:
    members = {member.name: member for member in state.members or ()}
    servers = {server.name: server for server in state.servers or ()}
    expected = {node.name: node for node in state.expected or ()}
    known_roles = node_roles(state)
    for name in sorted(members.keys() | servers.keys() | expected.keys()):
        member = members.get(name) or Member(name=name)
        server = servers.get(name) or Server(instance="", name=name)
        node, roles = expected.get(name), known_roles.get(name)
        yield {
            "node": name,
            "instance": node.instance if node else None,
            "master": "*" if name == state.master else "",
            "roles": None if roles is None else ",".join(_short_roles(roles)),
            "rack": member.attributes.get("rack") or (node.rack if node else None),
            **_shard_columns(state, name),
            **_server_columns(state, server),
            "version": server.version or member.version,
            "address": member.address,
            "problem": _problem(state, name, server),
        }


def _shard_columns(state: EsState, node: str) -> dict[str, int | None]:
    if state.shards is None:
        return {"shards": None, "primaries": None}
    copies = shards_by_node(state).get(node, ())
    return {"shards": len(copies), "primaries": sum(shard.primary for shard in copies)}


def _server_columns(state: EsState, server: Server) -> dict[str, Any]:
    fullest = max((disk for disk in server.disks or () if disk.total_bytes), key=used_fraction, default=None)
    started = server.started_at
    return {
        "heap_used_percent": _heap_percent(server),
        "disk_used_percent": round(100 * used_fraction(fullest), 1) if fullest else None,
        "disk_free_bytes": fullest.available_bytes if fullest else None,
        "up_s": round((state.taken_at - started).total_seconds()) if started else None,
        "started_at": started.isoformat() if started else None,
    }


def _short_roles(roles: Iterable[str]) -> list[str]:
    """Return the roles without default ones, and without the tiers that `data` includes."""
    given = list(roles)
    significant = significant_roles(given)
    return [r for r in given if r in significant and not ("data" in given and r.startswith("data_"))] or [
        "coordinating"
    ]


def _heap_percent(server: Server) -> float | None:
    if server.heap_used_bytes is None or not server.heap_max_bytes:
        return None
    return round(100 * server.heap_used_bytes / server.heap_max_bytes, 1)


def _problem(state: EsState, name: str, server: Server) -> str:
    problems = []
    if state.members is not None and name not in {m.name for m in state.members}:
        problems.append("not in the cluster")
    if state.expected is not None and name not in {n.name for n in state.expected}:
        problems.append("not in the inventory")
    if server.error:
        problems.append(server.error)
    elif server.master == "":
        problems.append("has no elected master")
    return "; ".join(problems)


def _known_shards(state: EsState) -> tuple[Shard, ...]:
    """Return the shards. Raises Unreachable or NotAuthorised if no node responded, and otherwise StateUnknown."""
    if state.shards is not None:
        return state.shards
    kinds = {s.error_kind for s in state.servers or ()}
    kind: type[BdopsError] = StateUnknown
    if kinds and kinds <= {"unreachable", "not_authorised"}:
        kind = NotAuthorised if "not_authorised" in kinds else Unreachable
    why = state.unread.get("shards", "they were not read")
    raise kind(f"the shards are unknown: {why}", hint="bdops es check")


def shards(state: EsState, *, unassigned: bool = False, index: str | None = None, node: str | None = None) -> Report:
    """Report the shard copies as a stream. `index` may be a pattern. Raises like `_known_shards`."""
    known = _known_shards(state)
    matches = matcher(index, (s.index for s in known))
    chosen = (
        s
        for s in known
        if (not unassigned or s.state == "UNASSIGNED")
        and matches(s.index)
        and (node is None or node in (s.node, s.relocating_to))
    )
    sizes = {(z.index, z.shard, z.node): z for z in state.sizes or ()}
    return Report(
        tables=(
            Table(
                name="shards",
                columns=(
                    Column("index"),
                    Column("shard"),
                    Column("copy"),
                    Column("state"),
                    Column("node"),
                    Column("docs"),
                    Column("store_bytes", "size", "bytes"),
                    Column("reason"),
                    Column("since", wide=True),
                    Column("details", wide=True),
                ),
                rows=(_shard_row(s, sizes) for s in chosen),
                empty="no unassigned shards" if unassigned else "no shards",
            ),
        ),
    )


def _shard_row(shard: Shard, sizes: Mapping[tuple[str, int, str], Any]) -> dict[str, Any]:
    size = sizes.get((shard.index, shard.shard, shard.node)) if shard.node else None
    info = shard.unassigned
    return {
        "index": shard.index,
        "shard": shard.shard,
        "copy": "primary" if shard.primary else "replica",
        "state": shard.state,
        "node": f"{shard.node} -> {shard.relocating_to}" if shard.relocating_to else shard.node,
        "docs": size.docs if size else None,
        "store_bytes": size.store_bytes if size else None,
        "reason": info.reason if info else None,
        "since": info.since.isoformat() if info and info.since else None,
        "details": info.details if info else None,
    }


def why(state: EsState, index: str) -> Report:
    """Report each node's decision about the unassigned copies of an index or pattern.

    Raises like `_known_shards`, and UsageError if there is no such index.
    """
    copies = _matching_shards(state, index)
    unassigned = [shard for shard in copies if shard.state == "UNASSIGNED"]
    explanations = {(e.index, e.shard, e.primary): e for e in state.explanations or ()}
    rows: list[dict[str, Any]] = []
    for shard in {shard.name: shard for shard in unassigned}.values():
        rows += _why_rows(state, shard, explanations.get((shard.index, shard.shard, shard.primary)))
    starting = [_starting_row(shard) for shard in copies if shard.state == "INITIALIZING"]
    stuck = list(_stuck_rows(state, copies))
    rows += [*starting, *stuck]
    inactive = [shard for shard in copies if not shard.is_active]
    return Report(
        status="critical" if any(shard.primary for shard in inactive) else "warning" if inactive else "ok",
        summary=f"{index}: {_summarize_why(len(copies), len(unassigned), len(starting), len(stuck))}",
        facts={"index": index, "copies": len(copies), "unassigned": len(unassigned)},
        tables=(
            Table(
                name="why",
                columns=(
                    Column("shard"),
                    Column("since"),
                    Column("reason"),
                    Column("node"),
                    Column("rule"),
                    Column("meaning"),
                    Column("explanation"),
                ),
                rows=rows,
                empty="every shard has a node",
            ),
        ),
    )


def _matching_shards(state: EsState, index: str) -> list[Shard]:
    all_shards = _known_shards(state)
    matches = matcher(index, (shard.index for shard in all_shards))
    if copies := [shard for shard in all_shards if matches(shard.index)]:
        return copies
    names = sorted({shard.index for shard in all_shards})
    similar = get_close_matches(index, names, n=3) or names[:5]
    raise UsageError(
        f"there is no index {index!r}", hint=f"Existing indices: {', '.join(similar)}" if similar else None
    )


def _summarize_why(total: int, unassigned: int, starting: int, stuck: int) -> str:
    parts = [f"all {plural(total, 'copy', 'copies')} have a node"]
    if unassigned:
        parts = [f"{plural(unassigned, 'copy', 'copies')} of {total} unassigned"]
    if starting:
        parts.append(f"{starting} being started")
    if stuck:
        parts.append(f"{stuck} should move and cannot")
    return ", ".join(parts)


def _stuck_rows(state: EsState, shards: list[Shard]) -> Iterator[dict[str, Any]]:
    """Yield the started copies that should leave their node, because of a drain or a filter, and cannot."""
    allocation, leaving = Allocation(state), draining_nodes(state)
    refusals = simulate_drain(state, leaving).refusals if any(s.node in leaving for s in shards) else {}
    for copies in by_shard(shards).values():
        for copy in copies:
            if copy.state != "STARTED" or not copy.node:
                continue
            if refusal := (refusals.get(copy.name) if copy.node in leaving else None) or allocation.reason_to_leave(
                copies, copy.node
            ):
                meaning = "started, but should leave this node and cannot"
                yield _starting_row(copy) | {"rule": refusal.decider, "meaning": meaning, "explanation": refusal.why}


def _starting_row(shard: Shard) -> dict[str, Any]:
    return {
        "shard": shard.name,
        "since": None,
        "reason": shard.state,
        "node": shard.node,
        "rule": None,
        "meaning": "being started, and not serving yet",
        "explanation": f"`GET _cat/recovery/{escape(shard.index)}?v&active_only=true` shows the progress",
    }


def _why_rows(state: EsState, shard: Shard, explanation: Explanation | None) -> Iterator[dict[str, Any]]:
    info = shard.unassigned
    base = {
        "shard": shard.name,
        "since": info.since.isoformat(timespec="seconds") if info and info.since else None,
        "reason": info.reason if info else None,
    }
    details = info.details if info and info.reason == "ALLOCATION_FAILED" else None
    if explanation is None:
        why_not = state.unread.get("explanations", "no explanation was requested for this copy")
        text = f"{details}; not explained: {why_not}" if details else f"not explained: {why_not}"
        yield base | {"node": None, "rule": None, "meaning": None, "explanation": text}
        return
    summary = f"{explanation.summary} ({details})" if details else explanation.summary
    yield base | {"node": "all", "rule": explanation.can_allocate, "meaning": None, "explanation": summary}
    for decision in explanation.decisions:
        yield base | {
            "node": decision.node,
            "rule": decision.decider,
            "meaning": describe_decision(decision),
            "explanation": decision.explanation,
        }
