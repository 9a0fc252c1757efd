"""Decides whether nodes may stop now.

A shard copy counts if it is started or relocating, on a cluster member that responds. A node that does not respond
counts as lost. A node that is known to be down cannot be harmed by a stop.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import timedelta
from typing import Any

from bdops.components.es.facts.nodes import (
    INGEST,
    NodeStatus,
    collection_error,
    foreign_nodes,
    holds_data,
    is_dedicated_frozen,
    is_master_eligible,
    is_state_not_recovered,
    node_roles,
    significant_roles,
)
from bdops.components.es.facts.pinned_shards import OPEN_CLOSED_INDICES, LostShards, last_copies_by_node
from bdops.components.es.facts.shard_copies import shard_budgets
from bdops.components.es.facts.stale_settings import ENABLE, draining_nodes
from bdops.components.es.facts.watermarks import parse_watermarks
from bdops.components.es.state import LIFT_READ_ONLY, EsState, Shard
from bdops.core.gate import Budget, GateFacts, Obstacle, Permission
from bdops.core.quorum import Quorum
from bdops.core.units import format_list, format_size, plural

REQUIRED_FIELDS = (
    *("cluster_uuid", "master", "members", "shards", "indices", "coordination", "running_snapshots"),
    *("expected", "servers", "health", "settings"),
)
"""The state fields without which the gate cannot decide."""

RULES: Mapping[str, str] = {
    "ES_READING": "data that the safety check needs could not be collected",
    "ES_UNREADABLE": "a node did not report its state (credentials, privileges, or an unexpected response)",
    "ES_SILENT": "a node neither responds nor refuses connections; it may hang, so no other node is stopped",
    "ES_STRANGER": "the cluster has a node that is not in the inventory",
    "ES_MASTER_DISPUTED": "nodes disagree about the elected master",
    "ES_HEALTH": "the elected master does not process its queue in time, so its data may be stale",
    "ES_RED": "a primary shard is not active; acceptable if it was already inactive at planning time",
    "ES_LAST_COPY": "a shard would be left without a started copy; acceptable if no node accepts another copy",
    "ES_NO_REPLICA": "an index has no replicas, so it is unavailable while its node is down",
    "ES_WRITE_WAIT": "fewer copies than `index.write.wait_for_active_shards` would be left: writes wait, then fail",
    "ES_QUORUM": "fewer than a majority of the voting configuration would be left",
    "ES_ONLY_MASTER": "the voting configuration has only one node, so the cluster stops without it",
    "ES_SNAPSHOT": "a running snapshot has yet to write shards of the node, and would become PARTIAL",
    "ES_RECOVERING": "shards are recovering on the node or relocating to it, and that work would be lost",
    "ES_DRAIN": "`cluster.routing.allocation.exclude` is draining the node, and shards are still leaving it",
    "ES_DRAIN_LOST": "a shard has no started copy, and its last copy may be on a node that is being drained",
    "ES_CLIENT_NODES": "all ingest or coordinating nodes of one kind would be down, and clients may know no others",
    "ES_READ_ONLY": "the cluster is read-only (`cluster.blocks.read_only`), so a restart cannot change allocation",
    "ES_DOWN_WITH_DATA": "for `can-stop`: a node that is down may hold the only copy of a shard",
    "ES_FLOOD": "a disk is over the flood stage watermark",
    "ES_ALLOCATION_LEFT": "allocation was already restricted, so replicas would not be reassigned",
    "ES_INDEX_ALLOCATION": "a copy could not be reassigned anywhere: its index has allocation disabled, or filters, "
    "tiers, awareness, shard limits or full disks forbid it",
}

_TRANSIENT_FOR = timedelta(minutes=5)
_TRANSIENT_REASONS = ("INDEX_CREATED", "INDEX_CLOSED", "INDEX_REOPENED")
"""Primaries are briefly unassigned for these reasons when nothing is wrong. Closing an index restarts its copies."""


def gate_facts(state: EsState, baseline: Mapping[str, Any] | None = None) -> GateFacts:
    """Return what may stop in this state. `baseline` is from planning time; without it, every problem is new."""
    names = frozenset(n.instance for n in state.expected or ())
    nodes = NodeStatus.of(state)
    missing = [r for r in REQUIRED_FIELDS if getattr(state, r) is None]
    if missing:
        obstacles = (*_missing_fields(state, missing, nodes), *_unresponsive(nodes))
        return GateFacts(names=names, obstacles=obstacles, notes=dict(_down_with_data(state, nodes)))
    before = baseline or {}
    return GateFacts(
        names=names,
        budgets=(
            *shard_budgets(state, nodes, before),
            *_red(state, nodes, before),
            *_quorum(state, nodes),
            *_snapshots(state, nodes),
            *_clients(state, nodes),
            *_last_copies_on_drained(state, nodes),
        ),
        obstacles=(
            *_unresponsive(nodes),
            *_unknown_members(state, nodes),
            *_disputed_master(state, nodes),
            *_health(state, nodes),
            *_read_only(state, nodes),
            *_flood(state, nodes),
            *_allocation(state, nodes, before),
        ),
        notes=dict(_notes_on_empty_nodes(state, nodes)) | dict(_down_with_data(state, nodes)),
    )


def can_stop_facts(state: EsState) -> GateFacts:
    """Return the facts for `can-stop`, whose exit code scripts take as permission to replace or wipe a node.

    A job may restart a node that is down, since that is how its shards come back.
    """
    facts = gate_facts(state)
    verdict = Permission.UNKNOWN if state.shards is None else Permission.REFUSE
    needed = (
        Obstacle("ES_DOWN_WITH_DATA", instance, harm, verdict, frozenset({instance}), acceptable=True)
        for instance, harm in _down_with_data(state, NodeStatus.of(state))
    )
    return replace(facts, obstacles=(*facts.obstacles, *needed))


def _last_copies_on_drained(state: EsState, nodes: NodeStatus) -> Iterator[Budget]:
    """Protect nodes that are being drained.

    They are usually about to be removed, and scripts only read the exit code.
    """
    if not (emptied := sorted(draining_nodes(state) & nodes.live)):
        return
    known_roles, lost = node_roles(state), LostShards(state)
    starting = {s.name for s in state.shards or () if s.unassigned and _is_starting(state, s)}
    for node in emptied:
        if holds_data(known_roles.get(node)) and (shards := lost.on((node,))):
            yield Budget(
                rule="ES_DRAIN_LOST",
                members=nodes.named((node,)),
                spare=0,
                objects=tuple(shards),
                harm=f"the node is being drained, but the last copy may be on its disks, and does not move. "
                f"{OPEN_CLOSED_INDICES}. "
                "Accept this only if the disks are kept",
                verdict=Permission.WAIT if starting.issuperset(shards) else Permission.REFUSE,
                acceptable=True,
            )


def _notes_on_empty_nodes(state: EsState, nodes: NodeStatus) -> Iterator[tuple[str, str]]:
    """Warn about nodes that look empty but may hold a last copy. A stop is harmless, but removing them is not."""
    known_roles, listing, lost = node_roles(state), {s.node for s in state.shards or ()}, LostShards(state)
    for node, instance in nodes.instances.items():
        if node not in listing and holds_data(known_roles.get(node)) and (shards := lost.describe((node,))):
            yield instance, f"keep its disks: {shards}. {OPEN_CLOSED_INDICES}"


def _down_with_data(state: EsState, nodes: NodeStatus) -> Iterator[tuple[str, str]]:
    """Warn about nodes that are down. Stopping them is harmless, but that is no permission to wipe or replace them."""
    known_roles = node_roles(state)
    down = [node for node in nodes.instances if node not in nodes.live and holds_data(known_roles.get(node))]
    for node, shards in last_copies_by_node(state, down, nodes.live).items() if down else ():
        instance = nodes.instances[node]
        if state.shards is None:
            yield instance, "it is down, and its data must be kept: it is unknown whether other nodes have its shards"
        elif shards:
            why = (
                f"it may have the only copy of {format_list(shards, 3)}. Start it with its disks, and delete "
                f"nothing there"
            )
            yield instance, f"it is down, and its data must be kept: {why}"


def _missing_fields(state: EsState, missing: Iterable[str], nodes: NodeStatus) -> Iterator[Obstacle]:
    down = {s.instance for s in nodes.servers.values() if s.refused}
    others = frozenset(nodes.instances.values()) - down
    for field in missing:
        yield Obstacle(
            rule="ES_READING",
            object=field,
            harm=f"unknown: {state.unread.get(field, 'not collected')}",
            verdict=Permission.UNKNOWN,
            instances=others,
        )


def _unresponsive(nodes: NodeStatus) -> Iterator[Obstacle]:
    for server in nodes.servers.values():
        if server.error is None or server.refused:
            continue
        if server.error_kind == "unreachable":
            yield Obstacle(
                rule="ES_SILENT",
                object=server.instance,
                harm=f"it may hang, and its shards may be lost: {server.error}",
                verdict=Permission.UNKNOWN,
                instances=nodes.targets - {server.instance},
                acceptable=True,
                about=server.instance,
            )
        else:
            yield Obstacle(
                rule="ES_UNREADABLE",
                object=server.instance,
                harm=server.error,
                verdict=Permission.UNKNOWN,
                instances=nodes.targets,
                # A removed machine's name no longer resolves, whereas rejected credentials can be fixed.
                acceptable=server.error_kind == "unknown",
            )


def _unknown_members(state: EsState, nodes: NodeStatus) -> Iterator[Obstacle]:
    known_roles = {n.name for n in state.expected or ()}
    for member in state.members or ():
        if member.name not in known_roles:
            yield Obstacle(
                rule="ES_STRANGER",
                object=member.name,
                harm=f"it is in the cluster, but not in the inventory ({member.address or 'address unknown'})",
                verdict=Permission.UNKNOWN,
                instances=nodes.targets,
                acceptable=True,
            )


def _disputed_master(state: EsState, nodes: NodeStatus) -> Iterator[Obstacle]:
    foreign = foreign_nodes(state)
    for server in nodes.servers.values():
        if server.error is None and server.master and server.master != state.master and server.name not in foreign:
            yield Obstacle(
                rule="ES_MASTER_DISPUTED",
                object=server.instance,
                harm=f"it follows {server.master}, but the cluster state names {state.master}",
                verdict=Permission.WAIT,
                instances=nodes.targets,
            )


def _health(state: EsState, nodes: NodeStatus) -> Iterator[Obstacle]:
    assert state.health is not None
    if state.health.timed_out:
        waiting = f", {plural(state.pending_tasks.count, 'task')} in it" if state.pending_tasks else ""
        yield Obstacle(
            rule="ES_HEALTH",
            object=state.master or "elected master",
            harm=f"it did not process its queue in time{waiting}; the last health was {state.health.status}",
            verdict=Permission.WAIT,
            instances=nodes.targets,
        )
    # The health may count shards that the routing table no longer shows. It is red even without their names.
    if is_state_not_recovered(state):
        harm = "the indices are not loaded yet: the masters wait for more nodes (ES_STATUS)"
        yield Obstacle("ES_RED", "cluster", harm, Permission.WAIT, nodes.targets, acceptable=True)
    elif state.health.status == "red" and not any(s.primary and not s.is_active for s in state.shards or ()):
        yield Obstacle(
            rule="ES_RED",
            object="cluster",
            harm="red, but the routing table does not show why: the two were read at different moments",
            verdict=Permission.WAIT,
            instances=nodes.targets,
        )


def _read_only(state: EsState, nodes: NodeStatus) -> Iterator[Obstacle]:
    for block in state.cluster_blocks or ():
        if "read-only" in block:
            yield Obstacle(
                rule="ES_READ_ONLY",
                object="cluster.blocks",
                harm=f"{block}: the cluster rejects the changes of settings that a restart needs. {LIFT_READ_ONLY}",
                verdict=Permission.REFUSE,
                instances=nodes.targets,
                acceptable=True,
            )


def _is_starting(state: EsState, shard: Shard) -> bool:
    info = shard.unassigned
    since = (info and info.since) or state.taken_at
    new = info is not None and info.reason in _TRANSIENT_REASONS and state.taken_at - since < _TRANSIENT_FOR
    return new or shard.state == "INITIALIZING"


def _red(state: EsState, nodes: NodeStatus, baseline: Mapping[str, Any]) -> Iterator[Budget]:
    old = None if (red := baseline.get("red")) is None else frozenset(red)
    groups: dict[tuple[bool, bool], list[str]] = defaultdict(list)
    for shard in state.shards or ():
        if shard.primary and not shard.is_active:
            name = f"{shard.index}[{shard.shard}]"
            groups[_is_starting(state, shard), old is None or name in old].append(name)
    for (starting, acceptable), names in sorted(groups.items()):
        yield Budget(
            rule="ES_RED",
            members=nodes.targets,
            spare=0,
            objects=tuple(names),
            harm=f"the cluster is red: {plural(len(names), 'primary', 'primaries')} "
            + ("starting" if starting else "unassigned"),
            verdict=Permission.WAIT if starting else Permission.REFUSE,
            acceptable=acceptable,
        )


def _quorum(state: EsState, nodes: NodeStatus) -> Iterator[Budget]:
    assert state.coordination is not None
    voting = state.coordination.voting
    if not voting:
        yield Budget(
            rule="ES_QUORUM",
            members=nodes.targets,
            spare=0,
            objects=("voting configuration",),
            harm="it is empty: it was not reported, or the cluster has never formed",
            verdict=Permission.UNKNOWN,
        )
        return
    quorum = Quorum.of(voting, nodes.up, at_least=state.coordination.minimum)
    sole = len(quorum.configured) == 1
    yield Budget(
        rule="ES_ONLY_MASTER" if sole else "ES_QUORUM",
        members=nodes.named(quorum.caught_up),
        spare=quorum.spare,
        objects=("voting configuration",),
        harm=f"{len(quorum.caught_up)} of {plural(len(quorum.configured), 'voter')} up, {quorum.needed} needed",
        acceptable=sole,
    )


def _clients(state: EsState, nodes: NodeStatus) -> Iterator[Budget]:
    """Keep one client-facing node of each kind running, and one ingest node."""
    known_roles = node_roles(state)
    kinds: dict[frozenset[str], set[str]] = defaultdict(set)
    for node, roles in known_roles.items():
        if roles is not None and not holds_data(roles) and not is_master_eligible(roles):
            kinds[significant_roles(roles)].add(node)
    groups = {", ".join(sorted(kind)) or "coordinating": members for kind, members in kinds.items()}
    groups["ingest"] = {n for n, roles in known_roles.items() if roles is not None and INGEST in roles}
    for kind, members in groups.items():
        up = members & nodes.up
        if len(members) > 1 and up:
            yield Budget(
                rule="ES_CLIENT_NODES",
                members=nodes.named(up),
                spare=len(up) - 1,
                objects=(f"{kind} nodes",),
                harm=f"{len(up)} of {len(members)} are up, and one must stay for clients that know no others",
                acceptable=True,
            )


def _snapshots(state: EsState, nodes: NodeStatus) -> Iterator[Budget]:
    for snapshot in state.running_snapshots or ():
        for node, shards in snapshot.writing.items():
            if node in nodes.instances and node in nodes.live:
                yield Budget(
                    rule="ES_SNAPSHOT",
                    members=nodes.named((node,)),
                    spare=0,
                    objects=shards,
                    harm=f"{plural(len(shards), 'shard')} on {node} not yet in {snapshot.repository}/{snapshot.name}",
                    verdict=Permission.WAIT,
                    acceptable=True,
                )


def _allocation(state: EsState, nodes: NodeStatus, baseline: Mapping[str, Any]) -> Iterator[Obstacle]:
    """Refuse if allocation was restricted before the job, because the job restores that value afterwards."""
    assert state.settings is not None
    before = baseline["allocation"] if "allocation" in baseline else state.settings.value(ENABLE)
    if before is None or before.lower() == "all":
        return
    known_roles = node_roles(state)
    data = nodes.named(m.name for m in state.members or () if holds_data(known_roles[m.name]))
    yield Obstacle(
        rule="ES_ALLOCATION_LEFT",
        object=ENABLE,
        harm=f"{before}: replicas of a restarted node would not be reassigned. `bdops doctor` lists stale settings",
        verdict=Permission.REFUSE,
        instances=nodes.targets & data,
    )


def _flood(state: EsState, nodes: NodeStatus) -> Iterator[Obstacle]:
    assert state.settings is not None
    try:
        marks = parse_watermarks(state.settings)
    except (KeyError, ValueError) as e:
        yield Obstacle(
            rule="ES_FLOOD",
            object="watermarks",
            harm=f"they cannot be read: {e}",
            verdict=Permission.UNKNOWN,
            instances=nodes.targets,
            acceptable=True,
        )
        return
    if not marks.enabled:
        return
    known_roles = node_roles(state)
    for server in nodes.servers.values():
        if server.name not in nodes.up or not holds_data(known_roles[server.name]):
            continue
        if server.disks is None or collection_error(state, server, "disks"):
            yield Obstacle(
                rule="ES_FLOOD",
                object=server.instance,
                harm="its disk usage is unknown",
                verdict=Permission.UNKNOWN,
                instances=nodes.targets,
                acceptable=True,
            )
        for disk in server.disks or ():
            if marks.exceeded(disk, frozen=is_dedicated_frozen(known_roles[server.name])) == "flood_stage":
                yield Obstacle(
                    rule="ES_FLOOD",
                    object=f"{server.name}:{disk.path}",
                    harm=f"{format_size(disk.available_bytes)} free of {format_size(disk.total_bytes)}, "
                    "over the flood stage: indices there are read-only, and nothing can be recovered to it",
                    verdict=Permission.REFUSE,
                    instances=nodes.targets,
                    acceptable=True,
                )
