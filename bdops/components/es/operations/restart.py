"""The order of a rolling restart, its effect on clients, and the conditions for a recovered node."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from bdops.components.es.facts.mixed_versions import held_back, is_held_back
from bdops.components.es.facts.nodes import (
    MASTER,
    SNAPSHOT_ROLES,
    Roles,
    holds_data,
    is_master_eligible,
    node_roles,
    serving,
)
from bdops.components.es.facts.shard_copies import (
    by_shard,
    has_single_copy,
    unassignable_after_restart,
    unassignable_shards,
)
from bdops.components.es.facts.stale_settings import ENABLE
from bdops.components.es.state import EsState, ExpectedNode, Shard
from bdops.core.plan import Target
from bdops.core.units import format_list, plural
from bdops.plugin.driver import DONE, Progress, pending

ALLOCATION_PRIMARIES = "allocation-primaries"
FLUSH = "flush"
ALLOCATION_BACK = "allocation-back"

_TIERS: tuple[Collection[str], ...] = (
    SNAPSHOT_ROLES,
    ("data_cold",),
    ("data_warm",),
    ("data_hot", "data_content", "data"),
)
"""The tier whose loss matters least comes first. A node in several tiers is ranked by the last of them."""
_WITHOUT_DATA = len(_TIERS)
_RANK_MASTERS = _WITHOUT_DATA + 2
_RANK_ELECTED = _RANK_MASTERS + _WITHOUT_DATA + 1


def targets(state: EsState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
    """Order the nodes: those that do not serve, data nodes by tier, other nodes, master-eligible nodes, the master."""
    wanted = set(instances)
    up, known_roles, shard_count = serving(state), node_roles(state), Counter(s.node for s in state.shards or ())
    result = [
        _target(state, n, known_roles[n.name], verb, up.get(n.instance), shard_count[n.name])
        for n in state.expected or ()
        if n.instance in wanted
    ]
    return tuple(sorted(result, key=lambda t: t.rank))


def needed_next(state: EsState, instances: Collection[str]) -> str | None:
    """Return the instance whose upgrade lets the most replicas be assigned, among those that the order allows next."""
    takes = Counter(node for nodes in held_back(state).values() for node in nodes)
    ordered = targets(state, instances, "restart") if takes else ()
    allowed = {target.name for target in ordered if target.rank == ordered[0].rank}
    counts = {n.instance: takes[n.name] for n in state.expected or () if n.instance in allowed and takes[n.name]}
    return max(counts, key=counts.__getitem__, default=None)


def _target(
    state: EsState, node: ExpectedNode, roles: Roles, verb: str, serves: bool | None, shard_count: int
) -> Target:
    elected = state.master == node.name
    note = []
    if serves is False:
        rank = 0
        note.append("not serving now")
    elif elected:
        rank = _RANK_ELECTED
    else:
        rank = _tier(roles) + (_RANK_MASTERS if is_master_eligible(roles) else 1)
    if shard_count:
        note.append(plural(shard_count, "shard"))
    if elected:
        note.append("elected master")
    return Target(
        name=node.instance,
        instance=node.instance,
        acts=_actions(verb, holds_data(roles)),
        rank=rank,
        rack=node.rack,
        role=MASTER if is_master_eligible(roles) else "data" if holds_data(roles) else "other",
        leader_last=is_master_eligible(roles),
        note=", ".join(note),
    )


def _tier(roles: Roles) -> int:
    """Return the rank of a node's tier.

    Shards cannot move to an older version, so tiers keep their order among master-eligible nodes too.
    """
    if roles is None:
        return _WITHOUT_DATA - 1
    return max((i for i, tier in enumerate(_TIERS) for role in roles if role in tier), default=_WITHOUT_DATA)


def _actions(verb: str, data: bool) -> tuple[str, ...]:
    """Return a node's actions. After a plain stop, its replicas are rebuilt elsewhere.

    The flush comes first because it can take a minute. An index that is created while only primaries are allocated has
    one copy, and if that is on this node, the node may not stop.
    """
    if verb == "restart" and data:
        return (FLUSH, ALLOCATION_PRIMARIES, "restart", ALLOCATION_BACK)
    if verb == "stop" and data:
        return (FLUSH, "stop")
    return (verb,)


def consequences(state: EsState, instances: Collection[str], verb: str) -> tuple[str, ...]:
    """Describe what clients will notice: promoted replicas, unavailable indices and elections."""
    if verb == "start":
        return ()
    wanted = set(instances)
    nodes = {node.name for node in state.expected or () if node.instance in wanted}
    shards = [shard for shard in state.shards or () if shard.node in nodes]
    effects = list(_shard_consequences(state, shards))
    if state.master in nodes:
        effects.append(f"one election: {state.master} is the elected master")
    if verb == "restart" and shards:
        effects.append(f"{ENABLE} is `primaries` during each restart, so new replicas wait for the node")
    elif shards:
        effects.append("replicas are rebuilt elsewhere after index.unassigned.node_left.delayed_timeout (1 m)")
    return tuple(effects)


def _shard_consequences(state: EsState, shards: Sequence[Shard]) -> Iterator[str]:
    # Nodes stop one after another, so copies on the other selected nodes count.
    started = Counter((s.index, s.shard) for s in state.shards or () if s.is_active and not s.search_only)
    if primaries := sum(s.primary and started[s.index, s.shard] > 1 for s in shards):
        yield f"{plural(primaries, 'primary', 'primaries')} of {plural(len(shards), 'shard')} move to replicas"
    if unavailable := sorted({s.index for s in shards if started[s.index, s.shard] < 2}):
        yield f"unavailable while their node is down, because no other copy is started: {format_list(unavailable)}"


def baseline(state: EsState) -> Mapping[str, Any]:
    """Return the JSON values that later states are compared with. The keys are stored in plans."""
    return {
        "unassigned": len(unassigned(state)),
        "lost_by": _copies_lost_by_serving_nodes(state),
        "ids": {m.id: m.name for m in state.members or () if m.id},
        "red": sorted({f"{s.index}[{s.shard}]" for s in state.shards or () if s.primary and not s.is_active}),
        "alone": sorted(
            f"{i}[{n}]" for (i, n), result in by_shard(state.shards or ()).items() if has_single_copy(result)
        ),
        "staying_away": sorted(unassignable_after_restart(state)),
        "allocation": (state.settings.value(ENABLE) if state.settings else None) or "all",
        "starts": {m.name: m.ephemeral_id for m in state.members or ()},
    }


def _copies_lost_by_serving_nodes(state: EsState) -> dict[str, int]:
    up = serving(state)
    lost = Counter(_last_node(shard) for shard in unassigned(state) if _left_with_its_node(shard))
    return {node.name: lost[node.name] for node in state.expected or () if up.get(node.instance) and lost[node.name]}


def down(state: EsState) -> Mapping[str, str]:
    """Return the instances that do not respond or are not cluster members, each with the reason.

    A node that merely knows no master is not down: during an election, that is true of all nodes.
    """
    members = None if state.members is None else {m.name for m in state.members}
    result = {}
    for server in state.servers or ():
        if server.error is not None:
            result[server.instance] = server.error
        elif members is not None and server.name not in members:
            result[server.instance] = f"it responds, but is not in the cluster of {state.master}"
    if state.servers is None:
        result = {n.instance: "it was not queried" for n in state.expected or ()}
    return result


def leads(state: EsState, instance: str) -> bool | None:
    """Return whether the instance is the elected master, or None if that is unknown."""
    if not state.master:
        return None
    return any(n.instance == instance and n.name == state.master for n in state.expected or ())


def in_cluster(state: EsState, instance: str, started: Mapping[str, Any] | None) -> Progress:
    """Wait until the node responds, follows the elected master and is a member.

    `started` has each node's previous `ephemeral_id`, which must have changed.
    """
    server = next((s for s in state.servers or () if s.instance == instance), None)
    if server is None:
        return pending("the node to appear in the state")
    if server.error is not None:
        return pending(f"the node to respond ({server.error})")
    if not server.master:
        return pending("the node to find an elected master")
    if state.members is None:
        return pending(f"the list of members ({state.unread.get('members', 'not read')})")
    member = next((m for m in state.members if m.name == server.name), None)
    if member is None or server.master != state.master:
        return pending(f"the node to join the cluster of {state.master}")
    if started and member.ephemeral_id and started.get(server.name) == member.ephemeral_id:
        return pending(f"the cluster to see its new start (not {member.ephemeral_id})")
    return DONE


def shards_back(state: EsState, instance: str, baseline: Mapping[str, Any]) -> Progress:
    """Wait until the node's copies are back, and no more copies are unassigned than before.

    Copies that left with another node of the inventory do not count. Neither do copies that were accepted as
    unassignable at planning time, or that wait for the upgrade of another node.
    """
    if state.shards is None:
        return pending(f"the routing table ({state.unread.get('shards', 'not read')})")
    names = {n.name: n.instance for n in state.expected or ()}
    node_name = next((n for n, i in names.items() if i == instance), "")
    starting = [s for s in state.shards if s.node == node_name and s.state == "INITIALIZING"]
    if starting:
        return pending(f"{plural(len(starting), 'shard')} to start on the node: {_format_shards(starting)}")
    lost = _unassigned_by_last_node(state, baseline)
    left = [s for s in lost[node_name] if _left_with_its_node(s)]
    if len(left) > int(baseline.get("lost_by", {}).get(node_name, 0)):
        return pending(
            f"{plural(len(left), 'copy', 'copies')} of the node's shards to be assigned: {_format_shards(left)}"
        )
    rest = [s for node, shards in lost.items() if node not in names or node == node_name for s in shards]
    rest = [s for s in rest if not is_held_back(state, s)]
    allowed = int(baseline.get("unassigned", 0))
    if len(rest) > allowed:
        return pending(f"{len(rest)} shards to be assigned ({allowed} were unassigned before): {_format_shards(rest)}")
    return DONE


def _unassigned_by_last_node(state: EsState, baseline: Mapping[str, Any]) -> dict[str, list[Shard]]:
    names = baseline.get("ids", {})
    unassignable = unassignable_shards(state, baseline.get("staying_away", ()))
    by_node: dict[str, list[Shard]] = defaultdict(list)
    for shard in unassigned(state):
        if f"{shard.index}[{shard.shard}]" not in unassignable:
            # The cluster names an absent node by its ID, and one that has returned by its name.
            node = _last_node(shard) or ""
            by_node[names.get(node, node)].append(shard)
    return by_node


def unassigned(state: EsState) -> list[Shard]:
    return [shard for shard in state.shards or () if shard.state == "UNASSIGNED"]


def _left_with_its_node(shard: Shard) -> bool:
    return shard.unassigned is not None and shard.unassigned.reason in ("NODE_LEFT", "NODE_RESTARTING")


def _last_node(shard: Shard) -> str | None:
    return shard.unassigned.last_node if shard.unassigned else None


def _format_shards(shards: list[Shard]) -> str:
    return format_list((s.name for s in shards), 3)
