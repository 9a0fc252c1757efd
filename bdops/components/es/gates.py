"""May these nodes stop now? Elasticsearch's rules over one state. Pure.

A copy of a shard counts when the cluster has it as started (a relocating one is in sync until its move is done) on
a node that is a member and answers for itself. What is silent is taken for lost by the others' rules; what is known
to be down is no longer there to be hurt.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import timedelta
from typing import Any

from bdops.components.es.facts.nodes import (
    INGEST,
    SIZELESS,
    Nodes,
    duties,
    elsewhere,
    holds_data,
    may_lead,
    not_loaded,
    only_frozen,
    roles,
    unread_part,
)
from bdops.components.es.facts.pinned_shards import OPEN_THEM, LostShards, only_there
from bdops.components.es.facts.shard_copies import shard_budgets
from bdops.components.es.facts.stale_settings import ENABLE, to_be_emptied
from bdops.components.es.facts.watermarks import watermarks
from bdops.components.es.state import LIFT_READ_ONLY, EsState, Shard
from bdops.core.gate import Budget, GateFacts, Obstacle, Permission
from bdops.core.quorum import Quorum
from bdops.core.units import format_list, format_size, plural

NEEDED = (
    *("cluster_uuid", "master", "members", "shards", "indices", "coordination", "running_snapshots"),
    *("expected", "servers", "health", "settings"),
)
"""The readings without which nothing can be said."""

RULES: Mapping[str, str] = {
    "ES_READING": "a reading that the gate needs is missing",
    "ES_UNREADABLE": "a node would not tell about itself (login, privilege, an odd answer)",
    "ES_SILENT": "a node neither answers nor refuses: it may hang, so no other one is stopped",
    "ES_STRANGER": "the cluster has a node that the inventory does not know",
    "ES_MASTER_DISPUTED": "nodes take different ones for the elected master",
    "ES_HEALTH": "the elected master does not work off its queue in time, so what it says may be old",
    "ES_RED": "a primary shard is not active; one that was not when the plan was made may be accepted",
    "ES_LAST_COPY": "a shard would be left without a started copy; acceptable where no node may take another one",
    "ES_NO_REPLICA": "an index has no replicas: it is away while its node is",
    "ES_WRITE_WAIT": "fewer copies than `index.write.wait_for_active_shards` would be left: writes wait, then fail",
    "ES_QUORUM": "fewer than a majority of the voting configuration would be left",
    "ES_ONLY_MASTER": "the voting configuration is one node: without it the cluster stands still",
    "ES_SNAPSHOT": "a running snapshot still has to write shards of the node, and would become PARTIAL",
    "ES_RECOVERING": "shards are being recovered or moved to the node, which would be for nothing",
    "ES_DRAIN": "`cluster.routing.allocation.exclude` is emptying the node, and shards are still on their way off it",
    "ES_DRAIN_LOST": "no copy of a shard is started, and what is left of it may be on a node that is to be emptied",
    "ES_CLIENT_NODES": "all nodes of a kind without data and votes (ingest, coordinating) would be gone: clients may "
    "know no others",
    "ES_READ_ONLY": "the cluster is read-only (`cluster.blocks.read_only`), so a restart cannot change allocation",
    "ES_DOWN_WITH_DATA": "for `can-stop`: a node that is down may hold the only copy of a shard",
    "ES_FLOOD": "a disk is over the flood stage watermark",
    "ES_ALLOCATION_LEFT": "allocation was not fully on before: replicas would not come back",
    "ES_INDEX_ALLOCATION": "a copy could not come back, nor go elsewhere: allocation of its index is switched off, or "
    "filters, tiers, awareness, shards per node or full disks forbid it",
}
"""Every rule and what it means; docs/errors.md has them as a table."""

_MOMENT = timedelta(minutes=5)
_FOR_A_MOMENT = ("INDEX_CREATED", "INDEX_CLOSED", "INDEX_REOPENED")
"""Why primaries are without a node where nothing is wrong: all copies of an index that is closed start anew."""


def gate_facts(state: EsState, baseline: Mapping[str, Any] | None = None) -> GateFacts:
    """What may go down in this state. `baseline` is the actor's, of when the plan was made; without one all is new."""
    names = frozenset(n.instance for n in state.expected or ())
    nodes = Nodes.of(state)
    missing = [r for r in NEEDED if getattr(state, r) is None]
    if missing:
        obstacles = (*_unread(state, missing, nodes), *_unanswered(nodes))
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
            *_not_empty(state, nodes),
        ),
        obstacles=(
            *_unanswered(nodes),
            *_strangers(state, nodes),
            *_disputed(state, nodes),
            *_health(state, nodes),
            *_read_only(state, nodes),
            *_flood(state, nodes),
            *_allocation(state, nodes, before),
        ),
        notes=dict(_not_for_good(state, nodes)) | dict(_down_with_data(state, nodes)),
    )


def can_stop_facts(state: EsState) -> GateFacts:
    """Return the facts for `can-stop`, whose exit code scripts take as permission to replace or wipe a node.

    A job may restart a node that is down, since that is how its shards come back.
    """
    facts = gate_facts(state)
    verdict = Permission.UNKNOWN if state.shards is None else Permission.REFUSE
    needed = (
        Obstacle("ES_DOWN_WITH_DATA", instance, harm, verdict, frozenset({instance}), acceptable=True)
        for instance, harm in _down_with_data(state, Nodes.of(state))
    )
    return replace(facts, obstacles=(*facts.obstacles, *needed))


def _not_empty(state: EsState, nodes: Nodes) -> Iterator[Budget]:
    """Who has a node emptied means to give it up, and scripts go by the exit code alone."""
    if not (emptied := sorted(to_be_emptied(state) & nodes.live)):
        return
    known, lost = roles(state), LostShards(state)
    starting = {s.name for s in state.shards or () if s.unassigned and _is_starting(state, s)}
    for node in emptied:
        if holds_data(known.get(node)) and (left := lost.on((node,))):
            yield Budget(
                rule="ES_DRAIN_LOST",
                members=nodes.named((node,)),
                spare=0,
                objects=tuple(left),
                harm=f"it is to be emptied, but the last copy may be on its disks, and does not move. {OPEN_THEM}. "
                "Accept this only if the disks are kept",
                verdict=Permission.WAIT if starting.issuperset(left) else Permission.REFUSE,
                acceptable=True,
            )


def _not_for_good(state: EsState, nodes: Nodes) -> Iterator[tuple[str, str]]:
    """A stop leaves the disks as they are. But who asks may mean to give the node up, as it looks empty."""
    known, listing, lost = roles(state), {s.node for s in state.shards or ()}, LostShards(state)
    for node, instance in nodes.instances.items():
        if node not in listing and holds_data(known.get(node)) and (left := lost.describe((node,))):
            yield instance, f"keep its disks: {left}. {OPEN_THEM}"


def _down_with_data(state: EsState, nodes: Nodes) -> Iterator[tuple[str, str]]:
    """To stop what is down takes nothing away. But a yes must not be read as leave to empty or replace it."""
    known = roles(state)
    down = [node for node in nodes.instances if node not in nodes.live and holds_data(known.get(node))]
    for node, left in only_there(state, down, nodes.live).items() if down else ():
        instance = nodes.instances[node]
        if state.shards is None:
            yield instance, "it is down, and its data must be kept: whether others have its shards is not known"
        elif left:
            why = (
                f"it may have the only copy of {format_list(left, 3)}. Start it with its disks, and delete "
                f"nothing there"
            )
            yield instance, f"it is down, and its data must be kept: {why}"


def _unread(state: EsState, missing: Iterable[str], nodes: Nodes) -> Iterator[Obstacle]:
    down = {s.instance for s in nodes.servers.values() if s.refused}
    others = frozenset(nodes.instances.values()) - down
    for reading in missing:
        yield Obstacle(
            rule="ES_READING",
            object=reading,
            harm=f"not known: {state.unread.get(reading, 'absent from the state')}",
            verdict=Permission.UNKNOWN,
            instances=others,
        )


def _unanswered(nodes: Nodes) -> Iterator[Obstacle]:
    for server in nodes.servers.values():
        if server.error is None or server.refused:
            continue
        if server.error_kind == "unreachable":
            yield Obstacle(
                rule="ES_SILENT",
                object=server.instance,
                harm=f"it may hang, and what it holds may be lost: {server.error}",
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
                # The name of a machine that was taken away leads nowhere any more. A refused login can be mended.
                acceptable=server.error_kind == "unknown",
            )


def _strangers(state: EsState, nodes: Nodes) -> Iterator[Obstacle]:
    known = {n.name for n in state.expected or ()}
    for member in state.members or ():
        if member.name not in known:
            yield Obstacle(
                rule="ES_STRANGER",
                object=member.name,
                harm=f"it is in the cluster and not in the inventory ({member.address or 'address not known'})",
                verdict=Permission.UNKNOWN,
                instances=nodes.targets,
                acceptable=True,
            )


def _disputed(state: EsState, nodes: Nodes) -> Iterator[Obstacle]:
    apart = elsewhere(state)
    for server in nodes.servers.values():
        if server.error is None and server.master and server.master != state.master and server.name not in apart:
            yield Obstacle(
                rule="ES_MASTER_DISPUTED",
                object=server.instance,
                harm=f"it takes {server.master} for the elected master, the cluster's state names {state.master}",
                verdict=Permission.WAIT,
                instances=nodes.targets,
            )


def _health(state: EsState, nodes: Nodes) -> Iterator[Obstacle]:
    assert state.health is not None
    if state.health.timed_out:
        waiting = f", {plural(state.pending_tasks.count, 'task')} in it" if state.pending_tasks else ""
        yield Obstacle(
            rule="ES_HEALTH",
            object=state.master or "elected master",
            harm=f"it did not get through its queue in time{waiting}; last seen {state.health.status}",
            verdict=Permission.WAIT,
            instances=nodes.targets,
        )
    # The colour counts shards that the routing table may not show any more; without names it is still red.
    if not_loaded(state):
        harm = "the indices are not loaded yet: the masters wait for more nodes (ES_STATUS)"
        yield Obstacle("ES_RED", "cluster", harm, Permission.WAIT, nodes.targets, acceptable=True)
    elif state.health.status == "red" and not any(s.primary and not s.is_active for s in state.shards or ()):
        yield Obstacle(
            rule="ES_RED",
            object="cluster",
            harm="red, and the routing table does not show why: the two were read at different moments",
            verdict=Permission.WAIT,
            instances=nodes.targets,
        )


def _read_only(state: EsState, nodes: Nodes) -> Iterator[Obstacle]:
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
    why = shard.unassigned
    since = (why and why.since) or state.taken_at
    new = why is not None and why.reason in _FOR_A_MOMENT and state.taken_at - since < _MOMENT
    return new or shard.state == "INITIALIZING"


def _red(state: EsState, nodes: Nodes, baseline: Mapping[str, Any]) -> Iterator[Budget]:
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
            + ("being started" if starting else "without a node"),
            verdict=Permission.WAIT if starting else Permission.REFUSE,
            acceptable=acceptable,
        )


def _quorum(state: EsState, nodes: Nodes) -> Iterator[Budget]:
    assert state.coordination is not None
    voting = state.coordination.voting
    if not voting:
        yield Budget(
            rule="ES_QUORUM",
            members=nodes.targets,
            spare=0,
            objects=("voting configuration",),
            harm="it is empty: it was not told, or the cluster has never formed",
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


def _clients(state: EsState, nodes: Nodes) -> Iterator[Budget]:
    """Of the nodes that are there for clients one of each kind stays, and one that runs ingest pipelines."""
    known = roles(state)
    kinds: dict[frozenset[str], set[str]] = defaultdict(set)
    for node, its in known.items():
        if its is not None and not holds_data(its) and not may_lead(its):
            kinds[duties(its)].add(node)
    groups = {", ".join(sorted(kind)) or "coordinating": found for kind, found in kinds.items()}
    groups["ingest"] = {n for n, its in known.items() if its is not None and INGEST in its}
    for kind, found in groups.items():
        up = found & nodes.up
        if len(found) > 1 and up:
            yield Budget(
                rule="ES_CLIENT_NODES",
                members=nodes.named(up),
                spare=len(up) - 1,
                objects=(f"{kind} nodes",),
                harm=f"{len(up)} of {len(found)} are up, and one must stay for clients that know no others",
                acceptable=True,
            )


def _snapshots(state: EsState, nodes: Nodes) -> Iterator[Budget]:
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


def _allocation(state: EsState, nodes: Nodes, baseline: Mapping[str, Any]) -> Iterator[Obstacle]:
    """What was in force before this job (which switches it to `primaries` itself) is what will be in force after."""
    assert state.settings is not None
    before = baseline["allocation"] if "allocation" in baseline else state.settings.value(ENABLE)
    if before is None or before.lower() == "all":
        return
    known = roles(state)
    data = nodes.named(m.name for m in state.members or () if holds_data(known[m.name]))
    yield Obstacle(
        rule="ES_ALLOCATION_LEFT",
        object=ENABLE,
        harm=f"{before}: replicas of a restarted node would not come back; `bdops doctor` names what was left behind",
        verdict=Permission.REFUSE,
        instances=nodes.targets & data,
    )


def _flood(state: EsState, nodes: Nodes) -> Iterator[Obstacle]:
    assert state.settings is not None
    try:
        marks = watermarks(state.settings)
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
    known = roles(state)
    for server in nodes.servers.values():
        if server.name not in nodes.up or not holds_data(known[server.name]):
            continue
        if server.disks is None or SIZELESS in (unread_part(state, server, "disks") or ""):
            yield Obstacle(
                rule="ES_FLOOD",
                object=server.instance,
                harm="its disks are not known",
                verdict=Permission.UNKNOWN,
                instances=nodes.targets,
                acceptable=True,
            )
        for disk in server.disks or ():
            if marks.exceeded(disk, frozen=only_frozen(known[server.name])) == "flood_stage":
                yield Obstacle(
                    rule="ES_FLOOD",
                    object=f"{server.name}:{disk.path}",
                    harm=f"{format_size(disk.available_bytes)} free of {format_size(disk.total_bytes)}, "
                    "over the flood stage: indices there are read-only, and nothing can be recovered to it",
                    verdict=Permission.REFUSE,
                    instances=nodes.targets,
                    acceptable=True,
                )
