"""Finds nodes that accept no shards although tiers and filters allow them: too old, without a zone, or full."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.movement import Movement, describe_refusal
from bdops.components.es.facts.nodes import holds_data, node_roles, version_keys
from bdops.components.es.facts.shard_copies import settled_shards
from bdops.components.es.facts.watermarks import enforced_watermarks
from bdops.components.es.state import EsState
from bdops.core.indexes import per_state
from bdops.core.units import format_list


@per_state
def closed_nodes_by_index(state: EsState) -> Mapping[str, frozenset[str]]:
    """Return, for each index, the nodes that accept none of its shards regardless of free space.

    A node accepts no shard from a newer one (`NodeVersionAllocationDecider`). If only some of an index's primaries are
    on newer nodes, the cluster validates each move.
    """
    known = version_keys(state)
    oldest: dict[str, tuple[int, ...]] = {}
    for index, age in {(s.index, known.get(s.node, ())) for s in state.shards or () if s.primary and s.node}:
        oldest[index] = min(age, oldest.get(index, age))
    bare = frozenset((*_without_zone(state, Allocation(state).aware_of), *_at_limit(state)))
    closed = {
        least: bare | {name for name, version in known.items() if version < least} for least in set(oldest.values())
    }
    return {index: closed[least] for index, least in oldest.items()}


def explain_closed_nodes(state: EsState, aware_of: Sequence[str], indices: Collection[str]) -> dict[str, str]:
    """Return the nodes that accept no shard of these indices, each with the reason and the remedy."""
    by_index = closed_nodes_by_index(state)
    closed = {by_index[index] for index in indices if index in by_index}
    older = "older version than the nodes that hold them. Upgrade it (see ES_VERSIONS)"
    reasons = dict.fromkeys(frozenset.intersection(*closed) if closed else (), older)
    reasons |= _at_limit(state)
    if marks := enforced_watermarks(state.settings):
        full = (s.name for s in state.servers or () if s.disks and all(map(marks.low.is_exceeded_by, s.disks)))
        reasons |= dict.fromkeys(full, "over the low watermark. Free disk space there (see ES_DISK)")
    return reasons | {
        name: f"awareness requires `node.attr.{attribute}`. Set it, and restart that node"
        for name, attribute in _without_zone(state, aware_of).items()
    }


def describe_unused_nodes(state: EsState) -> Iterator[str]:
    """Describe empty data nodes that every index's tier or filter rules out. They belong to no pool."""
    known, holders = node_roles(state), {s.relocating_to or s.node for s in state.shards or ()}
    if not (empty := {m.name for m in state.members or () if holds_data(known[m.name])} - holders):
        return
    movement = Movement(state)
    placed = [s for s in movement.shards if s.node and not s.search_only]
    idle = sorted(empty.difference(*{movement.rules.places(s.index) for s in placed}))
    if idle and placed and (refusal := movement.answers(placed[0], idle[:1]).get(idle[0])):
        yield (
            f"no index is allowed on {format_list(idle, 3)}, which {'is' if len(idle) == 1 else 'are'} "
            f"empty and left out "
            f"here. For {placed[0].index}: {refusal.why}"
        )


@per_state
def _at_limit(state: EsState) -> Mapping[str, str]:
    """Return the nodes at the cluster's shard limit.

    They cannot even swap, because a copy arrives before one leaves.
    """
    if any(s.relocating_to for s in state.shards or ()):
        state = replace(state, shards=settled_shards(state))
    rules = Allocation(state)
    return {m.name: describe_refusal(refusal) for m in state.members or () if (refusal := rules.at_limit(m.name))}


def _without_zone(state: EsState, aware_of: Sequence[str]) -> dict[str, str]:
    """Return the data nodes that lack an awareness attribute that others have (`AwarenessAllocationDecider`)."""
    known = node_roles(state)
    members = [m for m in state.members or () if holds_data(known[m.name])]
    used = [attribute for attribute in aware_of if any(attribute in m.attributes for m in members)]
    return {m.name: attribute for m in members for attribute in used if attribute not in m.attributes}
