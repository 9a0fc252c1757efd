"""What is ordered of single shards: the steps, and what speaks against them. Pure.

Elasticsearch reference, "Cluster reroute API". It takes an order for a stale or an empty primary at any time, also
while the node with the good copy is only being restarted. That copy is then overwritten when the node is back.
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

RETRY, CANCEL, STALE, EMPTY = ACTS = ("retry-failed", "cancel", "allocate-stale", "allocate-empty")
NEEDED = ("members", "shards", "indices")

RULES: Mapping[str, str] = {
    "ES_REROUTE_READING": "a reading that tells where the copies of the shard are is missing",
    "ES_REROUTE_REFUSED": "Elasticsearch's own rules forbid it",
    "ES_REROUTE_NOT_LOST": "the shard has a good copy, or is not lost at all: no data need be given up",
    "ES_REROUTE_OTHER_LOSS": "the shard has become unassigned anew after the plan was made: it may have other data",
    "ES_REROUTE_NODE_AWAY": "a node is away that may have a good copy: it would be overwritten when the node is back",
    "ES_REROUTE_STALE_COPY": "a node has a stale copy: it has most of the data, and an empty primary deletes it",
}
"""Every rule that the gate of such an order can name, with its meaning."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Order:
    """What a step about one shard is told. `node` (`node.name`) is getting the copy, or is to have the primary."""

    index: str
    shard: int
    node: str
    lost_at: datetime | None = None
    """Since when the primary had no node, as the plan found it."""

    @property
    def name(self) -> str:
        """`logs-2026[2]`."""
        return f"{self.index}[{self.shard}]"


@dataclass(frozen=True, slots=True, kw_only=True)
class Retry:
    """What RETRY is told: how many started copies each shard (`logs-2026[2]`) has once its failed ones are back."""

    started: Mapping[str, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class Stores:
    """The nodes whose disks have a copy of a lost primary. `verdict` is Elasticsearch's `can_allocate`."""

    verdict: str
    good: tuple[str, ...] = ()
    stale: tuple[str, ...] = ()
    damaged: tuple[str, ...] = ()


def stores(explained: Mapping[str, Any]) -> Stores:
    """From `_cluster/allocation/explain` of a primary without a node."""
    found = {node["node_name"]: node.get("store", {}) for node in explained.get("node_allocation_decisions", ())}
    damaged = {name for name, store in found.items() if store.get("store_exception")}
    whole = {name: store["in_sync"] for name, store in found.items() if "in_sync" in store and name not in damaged}
    return Stores(
        verdict=explained.get("can_allocate", "unknown"),
        good=tuple(sorted(name for name, in_sync in whole.items() if in_sync)),
        stale=tuple(sorted(name for name, in_sync in whole.items() if not in_sync)),
        damaged=tuple(sorted(damaged)),
    )


# What people name


def copies_of(state: EsState, index: str, shard: int) -> list[Shard]:
    """The copies of a shard that somebody has named. Raises UsageError when there is no such shard, StateUnknown."""
    _require(state)
    numbers = {s.shard for s in state.shards or () if s.index == index}
    if not numbers:
        raise UsageError(f"there is no index {index}", hint="`bdops es shards` lists them; a pattern will not do")
    if shard not in numbers:
        raise UsageError(f"{index} has no shard {shard}", hint=f"its shards are 0 to {max(numbers)}")
    return [s for s in state.shards or () if (s.index, s.shard) == (index, shard)]


def member(state: EsState, word: str) -> str:
    """The `node.name` of a node of the cluster, by that name, its host's or its instance's. Raises UsageError."""
    there = [m.name for m in state.members or ()]
    name = word if word in there else next((n.name for n in state.expected or () if word in (n.host, n.instance)), word)
    if name not in there:
        raise UsageError(f"{word} is not in the cluster", hint=f"its nodes are {format_list(sorted(there))}")
    return name


def the_one(state: EsState, word: str | None, nodes: Sequence[str], what: str, option: str) -> str:
    """The node that is named, else the only one, of those that do `what` (`has a copy`). Raises UsageError."""
    name = member(state, word) if word else None
    if name in nodes or (name is None and len(nodes) == 1):
        return name or nodes[0]
    if not nodes:
        raise UsageError(f"no node {what}", hint="bdops es shards --index INDEX")
    said = f"{name} is no node that {what}" if name else f"more than one node {what}"
    raise UsageError(said, hint=f"{option} with one of {format_list(sorted(nodes))}")


def _require(state: EsState) -> None:
    if missing := unknown_reason(state, NEEDED, "ES_REROUTE_READING"):
        raise StateUnknown(f"where the shards are is not known: {missing.harm}", hint="bdops es status")


def move_of(state: EsState, index: str, shard: int, source: str | None, to: str) -> ShardMove:
    """The move that somebody asks for. Raises UsageError."""
    holders = [s.node for s in copies_of(state, index, shard) if s.node and s.state == "STARTED"]
    here = the_one(state, source, holders, f"has a started copy of {index}[{shard}] that is not moving", "--from")
    size = copy_sizes(state).get((index, shard), 0)
    return ShardMove(index=index, shard=shard, source=here, target=member(state, to), size_bytes=size)


def getting(copies: Sequence[Shard]) -> list[str]:
    """The nodes on which one of these copies is being built, or to which one is being moved."""
    return [node for s in copies if (node := s.node if s.state == "INITIALIZING" else s.relocating_to)]


def lost_primary(state: EsState, index: str, shard: int) -> Shard:
    """The primary of a shard that has no node. Raises Refused where it has one, and what `copies_of` raises."""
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
    """The copies without a node whose start has failed."""
    return [s for s in state.shards or () if s.state == "UNASSIGNED" and s.unassigned and s.unassigned.failed_attempts]


def started(state: EsState) -> Counter[str]:
    """How many started copies each shard (`logs-2026[2]`) has."""
    return Counter(f"{s.index}[{s.shard}]" for s in state.shards or () if s.is_active)


def retry_target(state: EsState) -> Target:
    """There is always a step: moves that were given up show nowhere. Raises StateUnknown."""
    _require(state)
    again, there = failed(state), started(state)
    wanted = {name: there[name] + n for name, n in Counter(f"{s.index}[{s.shard}]" for s in again).items()}
    names = format_list((s.name for s in again), 4)
    return Target(
        name=f"{state.cluster}/es {RETRY}",
        acts=(GATE, RETRY),
        role="reroute",
        note=f"{plural(len(again), 'copy', 'copies')}: {names}" if again else "no copy has failed; moves may have",
        args=as_json(Retry(started=wanted)),
    )


def target(state: EsState, act: str, order: Order, note: str) -> Target:
    """CANCEL, STALE or EMPTY as a step."""
    name = f"{state.cluster}/es {order.name} on {order.node}"
    return Target(name=name, acts=(GATE, act), role="reroute", note=note, args=as_json(order))


def loss(state: EsState, act: str, order: Order, found: Stores) -> str:
    """What is lost by STALE or EMPTY, and what a snapshot could bring back instead."""
    others = [node for node in (*found.good, *found.stale, *found.damaged) if act == EMPTY or node != order.node]
    shards = len({s.shard for s in state.shards or () if s.index == order.index})
    part = "the whole index" if shards == 1 else f"one of the {shards} shards of the index"
    what = (
        f"All documents of {order.name} ({part}) are lost"
        if act == EMPTY
        else f"All that was written to {order.name} ({part}) since the copy on {order.node} fell behind is lost. "
        "Elasticsearch does not tell how much that is"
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
        return "Whether a snapshot has the index is not known: `bdops es snapshot list`"
    return "No snapshot has the index"


# The gate


def against_move(state: EsState, move: ShardMove) -> tuple[str, str] | None:
    """The decider that would refuse an order for a move and why, where the cluster cannot be asked; None: none."""
    movement = Movement(state)
    shard = next(s for s in movement.shards if (s.index, s.shard, s.node) == (move.index, move.shard, move.source))
    if not holds_data(node_roles(state).get(move.target)):
        return "role", f"{move.target} is no data node"
    answers = movement.answers(shard, [move.target]) if move.target != move.source else {}
    if move.target not in answers:
        return "same_shard", f"{move.target} has a copy already"
    no = movement.stays(shard) if are_moves_exhausted(shard) else answers[move.target]
    return (no.decider, describe_refusal(no)) if no and no.sure else None


def against_retry(explained: Sequence[Explanation], nodes: Sequence[str]) -> tuple[Reason, ...]:
    """Why it is no use to try these copies again: on each of the data nodes another rule keeps each of them away."""
    rules = [[d for d in e.decisions if d.decider != "max_retry" and d.decision == "NO"] for e in explained]
    if not explained or not nodes or not all({d.node for d in found} >= set(nodes) for found in rules):
        return ()
    harm = "no node may take it: " + format_list((f"{d.node}: {d.decider}: {d.explanation}" for d in rules[0]), 2)
    return (reason("ES_REROUTE_REFUSED", [f"{e.index}[{e.shard}]" for e in explained], harm, acceptable=True),)


def lost_at(primary: Shard) -> datetime | None:
    """None: not told."""
    return primary.unassigned.since if primary.unassigned else None


def against_old_order(order: Order, primary: Shard) -> Iterator[Reason]:
    """The operator has agreed to one loss. The index may have been restored or made anew since."""
    if order.lost_at and lost_at(primary) != order.lost_at:
        harm = "since the plan it was lost again, or its start has failed. It may have other data by now: plan again"
        yield reason("ES_REROUTE_OTHER_LOSS", [primary.name], harm)


def against_loss(state: EsState, act: str, primary: Shard, found: Stores) -> Iterator[Reason]:
    """Why the data of a primary without a node must not be given up now."""
    name, lost = [primary.name], primary.unassigned
    if found.verdict in ("awaiting_info", "unknown"):
        harm = "the master has not yet heard from all nodes what their disks have of it"
        yield Reason(rule="ES_REROUTE_READING", verdict=Permission.WAIT, objects=tuple(name), harm=harm)
    elif found.good:
        # A copy that is in sync and fails at each start, as for a damaged translog, may never be of use.
        hopeless = lost is not None and lost.failed_attempts >= MAX_RETRIES
        step = "mend why it fails, then `bdops es reroute retry-failed`" if hopeless else "see what keeps it"
        harm = f"{format_list(found.good)} has a good copy: {step} (`{why_command(primary.index)}`)"
        yield reason("ES_REROUTE_NOT_LOST", name, harm, acceptable=hopeless)
    elif found.verdict != "no_valid_shard_copy":
        harm = f"it is new, or is being restored, and waits for a node: `{why_command(primary.index)}`"
        yield reason("ES_REROUTE_NOT_LOST", name, harm, acceptable=found.verdict == "no")
    if away := _away(state, primary):
        harm = f"not in the cluster, and may have a good copy of {primary.name}: start it, unless it is gone for good"
        yield reason("ES_REROUTE_NODE_AWAY", away, harm, acceptable=True)
    if act == EMPTY and found.stale:
        allocate_stale = command("bdops es reroute", STALE, primary.index, primary.shard)
        harm = f"it has a stale copy: `{allocate_stale}` loses less"
        yield reason("ES_REROUTE_STALE_COPY", found.stale, harm, acceptable=True)


def _away(state: EsState, primary: Shard) -> list[str]:
    """The inventory's data nodes that are not in the cluster; else the one that had the primary, if it is not."""
    there, known = {name for m in state.members or () for name in (m.name, m.id)}, node_roles(state)
    away = [n.name for n in state.expected or () if n.name not in there and holds_data(known[n.name])]
    last = primary.unassigned.last_node if primary.unassigned else None
    return away or ([last] if last and last not in there else [])


def reason(rule: str, objects: Sequence[str], harm: str, *, acceptable: bool = False) -> Reason:
    """A refusal by one of RULES."""
    return Reason(rule=rule, verdict=Permission.REFUSE, objects=tuple(objects), harm=harm, acceptable=acceptable)
