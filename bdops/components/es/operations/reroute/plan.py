"""Plans reroute commands for single shards, and holds their gates.

Elasticsearch accepts a stale or empty primary at any time, even while the node with the valid copy is only restarting.
That copy is then overwritten when the node returns.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from bdops.components.es.facts.allocation import MAX_RETRIES
from bdops.components.es.facts.movement import Movement, are_moves_exhausted, describe_refusal
from bdops.components.es.facts.nodes import holds_data, node_roles
from bdops.components.es.facts.shard_copies import copy_sizes
from bdops.components.es.facts.snapshot_coverage import newest_by_index, own_repositories
from bdops.components.es.facts.suggestions import why_command
from bdops.components.es.operations.rebalance.moves import ShardMove
from bdops.components.es.state import EsState, Explanation, Shard
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.plan import GATE, Target
from bdops.core.shell import command
from bdops.core.step_arguments import as_json
from bdops.core.units import format_list, plural
from bdops.errors import Refused, StateUnknown, UsageError

RETRY, CANCEL, STALE, EMPTY = ACTIONS = ("retry-failed", "cancel", "allocate-stale", "allocate-empty")
REQUIRED_FIELDS = ("members", "shards", "indices")

RULES: Mapping[str, str] = {
    "ES_REROUTE_READING": "the locations of the shard's copies could not be collected",
    "ES_REROUTE_REFUSED": "an allocation decider forbids it",
    "ES_REROUTE_NOT_LOST": "the shard has a valid copy, or is not lost at all, so no data needs to be discarded",
    "ES_REROUTE_OTHER_LOSS": "the shard became unassigned again after the plan was made, and may have other data",
    "ES_REROUTE_NODE_AWAY": "a node that is down may have a valid copy, which would be overwritten when it returns",
    "ES_REROUTE_STALE_COPY": "a node has a stale copy with most of the data, which an empty primary would delete",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Order:
    """The arguments of a step about one shard. `node` is receiving the copy, or is to hold the primary."""

    index: str
    shard: int
    node: str
    lost_at: datetime | None = None
    """When the primary became unassigned, as seen at planning time."""

    @property
    def name(self) -> str:
        """Return a name such as `logs-2026[2]`."""
        return f"{self.index}[{self.shard}]"


@dataclass(frozen=True, slots=True, kw_only=True)
class Retry:
    """The arguments of a retry: how many started copies each shard has once its failed ones are back."""

    started: Mapping[str, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class Stores:
    """The nodes that have a copy of a lost primary on disk. `verdict` is Elasticsearch's `can_allocate`."""

    verdict: str
    good: tuple[str, ...] = ()
    stale: tuple[str, ...] = ()
    damaged: tuple[str, ...] = ()


def parse_stores(explained: Mapping[str, Any]) -> Stores:
    """Parse `_cluster/allocation/explain` for an unassigned primary."""
    by_node = {node["node_name"]: node.get("store", {}) for node in explained.get("node_allocation_decisions", ())}
    damaged = {name for name, store in by_node.items() if store.get("store_exception")}
    in_sync_by_node = {
        name: store["in_sync"] for name, store in by_node.items() if "in_sync" in store and name not in damaged
    }
    return Stores(
        verdict=explained.get("can_allocate", "unknown"),
        good=tuple(sorted(name for name, in_sync in in_sync_by_node.items() if in_sync)),
        stale=tuple(sorted(name for name, in_sync in in_sync_by_node.items() if not in_sync)),
        damaged=tuple(sorted(damaged)),
    )


# Resolving the operator's arguments


def copies_of(state: EsState, index: str, shard: int) -> list[Shard]:
    """Return the copies of a shard. Raises UsageError if there is no such shard, and StateUnknown."""
    _require(state)
    numbers = {s.shard for s in state.shards or () if s.index == index}
    if not numbers:
        raise UsageError(
            f"there is no index {index}", hint="Give a full name, not a pattern. `bdops es shards` lists the indices."
        )
    if shard not in numbers:
        raise UsageError(f"{index} has no shard {shard}", hint=f"Its shards are 0 to {max(numbers)}.")
    return [s for s in state.shards or () if (s.index, s.shard) == (index, shard)]


def member(state: EsState, word: str) -> str:
    """Resolve a node, host or instance name to a member's `node.name`. Raises UsageError."""
    present = [m.name for m in state.members or ()]
    name = (
        word if word in present else next((n.name for n in state.expected or () if word in (n.host, n.instance)), word)
    )
    if name not in present:
        raise UsageError(f"{word} is not in the cluster", hint=f"Its nodes are {format_list(sorted(present))}")
    return name


def select_node(state: EsState, word: str | None, nodes: Sequence[str], what: str, option: str) -> str:
    """Return the named node, or else the only one of `nodes`. `what` describes them for errors. Raises UsageError."""
    name = member(state, word) if word else None
    if name in nodes or (name is None and len(nodes) == 1):
        return name or nodes[0]
    if not nodes:
        raise UsageError(f"no node {what}", hint="bdops es shards --index INDEX")
    message = f"{name} is not a node that {what}" if name else f"more than one node {what}"
    raise UsageError(message, hint=f"{option} with one of {format_list(sorted(nodes))}")


def _require(state: EsState) -> None:
    if missing := unknown_reason(state, REQUIRED_FIELDS, "ES_REROUTE_READING"):
        raise StateUnknown(f"the placement of the shards is unknown: {missing.harm}", hint="bdops es status")


def move_of(state: EsState, index: str, shard: int, source: str | None, to: str) -> ShardMove:
    """Return the requested move. Raises UsageError."""
    holders = [s.node for s in copies_of(state, index, shard) if s.node and s.state == "STARTED"]
    here = select_node(state, source, holders, f"has a started copy of {index}[{shard}] that is not moving", "--from")
    size = copy_sizes(state).get((index, shard), 0)
    return ShardMove(index=index, shard=shard, source=here, target=member(state, to), size_bytes=size)


def receiving_nodes(copies: Sequence[Shard]) -> list[str]:
    """Return the nodes on which these copies are recovering, or to which they are relocating."""
    return [node for s in copies if (node := s.node if s.state == "INITIALIZING" else s.relocating_to)]


def lost_primary(state: EsState, index: str, shard: int) -> Shard:
    """Return a shard's unassigned primary. Raises Refused if it is assigned, and the errors of `copies_of`."""
    primary = next(s for s in copies_of(state, index, shard) if s.primary)
    if primary.node:
        raise Refused(
            f"refused, nothing was changed: {primary.name} is on {primary.node}, and is not lost",
            hint=command("bdops es shards --index", index),
            code="ES_REROUTE_NOT_LOST",
        )
    return primary


# The steps


def failed(state: EsState) -> list[Shard]:
    """Return the unassigned copies whose allocation has failed."""
    return [s for s in state.shards or () if s.state == "UNASSIGNED" and s.unassigned and s.unassigned.failed_attempts]


def started(state: EsState) -> Counter[str]:
    """Count the started copies of each shard."""
    return Counter(f"{s.index}[{s.shard}]" for s in state.shards or () if s.is_active)


def retry_target(state: EsState) -> Target:
    """Return the retry step. There always is one, because abandoned relocations may not be reported."""
    _require(state)
    again, present = failed(state), started(state)
    wanted = {name: present[name] + n for name, n in Counter(f"{s.index}[{s.shard}]" for s in again).items()}
    names = format_list((s.name for s in again), 4)
    return Target(
        name=f"{state.cluster}/es {RETRY}",
        acts=(GATE, RETRY),
        role="reroute",
        note=f"{plural(len(again), 'copy', 'copies')}: {names}" if again else "no copy has failed; moves may have",
        args=as_json(Retry(started=wanted)),
    )


def target(state: EsState, action: str, order: Order, note: str) -> Target:
    """Return a CANCEL, STALE or EMPTY step."""
    name = f"{state.cluster}/es {order.name} on {order.node}"
    return Target(name=name, acts=(GATE, action), role="reroute", note=note, args=as_json(order))


def describe_loss(state: EsState, action: str, order: Order, copies_on_disk: Stores) -> str:
    """Describe what STALE or EMPTY loses, and which snapshot could restore it instead."""
    others = [
        node
        for node in (*copies_on_disk.good, *copies_on_disk.stale, *copies_on_disk.damaged)
        if action == EMPTY or node != order.node
    ]
    shards = len({s.shard for s in state.shards or () if s.index == order.index})
    part = "the whole index" if shards == 1 else f"one of the {shards} shards of the index"
    what = (
        f"All documents of {order.name} ({part}) are lost"
        if action == EMPTY
        else f"All that was written to {order.name} ({part}) since the copy on {order.node} fell behind is lost. "
        "Elasticsearch does not report how much that is"
    )
    deleted = f" What is left of it on {format_list(sorted(others))} is deleted." if others else ""
    return f"{what}.{deleted} {_snapshot(state, order.index)}"


def _snapshot(state: EsState, index: str) -> str:
    held = newest_by_index(own_repositories(state), [i for i in state.indices or () if i.name == index]).get(index)
    if held:
        repository, snapshot = held
        restore = command("bdops es snapshot restore", snapshot.name, "--repository", repository.name, "--index", index)
        return f"The snapshot {snapshot.name} of {snapshot.started_at:%Y-%m-%d %H:%M} UTC has the index: `{restore}`"
    if state.repositories is None or any(r.error or not r.complete for r in state.repositories):
        return "It is unknown whether a snapshot has the index: `bdops es snapshot list`"
    return "No snapshot has the index"


# The gate


def simulate_move(state: EsState, move: ShardMove) -> tuple[str, str] | None:
    """Simulate a move, and return the refusing decider and its reason, or None."""
    movement = Movement(state)
    shard = next(s for s in movement.shards if (s.index, s.shard, s.node) == (move.index, move.shard, move.source))
    if not holds_data(node_roles(state).get(move.target)):
        return "role", f"{move.target} is not a data node"
    answers = movement.answers(shard, [move.target]) if move.target != move.source else {}
    if move.target not in answers:
        return "same_shard", f"{move.target} has a copy already"
    refusal = movement.stays(shard) if are_moves_exhausted(shard) else answers[move.target]
    return (refusal.decider, describe_refusal(refusal)) if refusal and refusal.sure else None


def retry_obstacles(explained: Sequence[Explanation], nodes: Sequence[str]) -> tuple[Reason, ...]:
    """Refuse a retry if another decider keeps each copy off every data node."""
    rules = [[d for d in e.decisions if d.decider != "max_retry" and d.decision == "NO"] for e in explained]
    if not explained or not nodes or not all({d.node for d in decisions} >= set(nodes) for decisions in rules):
        return ()
    harm = "no node accepts it: " + format_list((f"{d.node}: {d.decider}: {d.explanation}" for d in rules[0]), 2)
    return (reason("ES_REROUTE_REFUSED", [f"{e.index}[{e.shard}]" for e in explained], harm, acceptable=True),)


def lost_at(primary: Shard) -> datetime | None:
    """Return when the primary became unassigned, or None if that is not reported."""
    return primary.unassigned.since if primary.unassigned else None


def changed_loss_obstacles(order: Order, primary: Shard) -> Iterator[Reason]:
    """Refuse if this is not the loss that the operator confirmed. The index may have been restored or recreated."""
    if order.lost_at and lost_at(primary) != order.lost_at:
        harm = "since the plan it was lost again, or its start has failed. It may have other data by now: plan again"
        yield reason("ES_REROUTE_OTHER_LOSS", [primary.name], harm)


def loss_obstacles(state: EsState, action: str, primary: Shard, copies_on_disk: Stores) -> Iterator[Reason]:
    """Yield the reasons not to discard an unassigned primary's data now."""
    name, lost = [primary.name], primary.unassigned
    if copies_on_disk.verdict in ("awaiting_info", "unknown"):
        harm = "the master has not yet heard from all nodes what their disks have of it"
        yield Reason(rule="ES_REROUTE_READING", verdict=Permission.WAIT, objects=tuple(name), harm=harm)
    elif copies_on_disk.good:
        # An in-sync copy that fails at every start, as with a corrupt translog, may never be usable.
        hopeless = lost is not None and lost.failed_attempts >= MAX_RETRIES
        step = (
            "fix its failure, then run `bdops es reroute retry-failed`" if hopeless else "find out why it is unassigned"
        )
        harm = f"{format_list(copies_on_disk.good)} has a good copy: {step} (`{why_command(primary.index)}`)"
        yield reason("ES_REROUTE_NOT_LOST", name, harm, acceptable=hopeless)
    elif copies_on_disk.verdict != "no_valid_shard_copy":
        harm = f"it is new, or is being restored, and waits for a node: `{why_command(primary.index)}`"
        yield reason("ES_REROUTE_NOT_LOST", name, harm, acceptable=copies_on_disk.verdict == "no")
    if away := _absent_nodes(state, primary):
        harm = (
            f"not in the cluster, and may have a good copy of {primary.name}: start it, unless it is gone permanently"
        )
        yield reason("ES_REROUTE_NODE_AWAY", away, harm, acceptable=True)
    if action == EMPTY and copies_on_disk.stale:
        allocate_stale = command("bdops es reroute", STALE, primary.index, primary.shard)
        harm = f"it has a stale copy: `{allocate_stale}` loses less"
        yield reason("ES_REROUTE_STALE_COPY", copies_on_disk.stale, harm, acceptable=True)


def _absent_nodes(state: EsState, primary: Shard) -> list[str]:
    """Return the inventory's data nodes that are not members, or else the primary's last node if it is not one."""
    present, known_roles = {name for m in state.members or () for name in (m.name, m.id)}, node_roles(state)
    away = [n.name for n in state.expected or () if n.name not in present and holds_data(known_roles[n.name])]
    last = primary.unassigned.last_node if primary.unassigned else None
    return away or ([last] if last and last not in present else [])


def reason(rule: str, objects: Sequence[str], harm: str, *, acceptable: bool = False) -> Reason:

    return Reason(rule=rule, verdict=Permission.REFUSE, objects=tuple(objects), harm=harm, acceptable=acceptable)
