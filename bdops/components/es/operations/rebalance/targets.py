"""Nodes that take no shards although tiers and filters let them: too old, without a zone, or full. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.movement import Movement, with_cure
from bdops.components.es.facts.nodes import ages, holds_data, roles
from bdops.components.es.facts.shard_copies import settled_shards
from bdops.components.es.facts.watermarks import heeded
from bdops.components.es.state import EsState
from bdops.core.indexes import per_state
from bdops.core.units import format_list


@per_state
def closed_to(state: EsState) -> Mapping[str, frozenset[str]]:
    """For each index the nodes that may take none of its shards, however much room they have.

    No node takes what a newer one has written (`NodeVersionAllocationDecider`). Where only some primaries of an index
    are on newer nodes, the cluster is asked about each move.
    """
    known = ages(state)
    oldest: dict[str, tuple[int, ...]] = {}
    for index, age in {(s.index, known.get(s.node, ())) for s in state.shards or () if s.primary and s.node}:
        oldest[index] = min(age, oldest.get(index, age))
    bare = frozenset((*_without_zone(state, Allocation(state).aware_of), *_at_limit(state)))
    closed = {least: bare | {name for name, its in known.items() if its < least} for least in set(oldest.values())}
    return {index: closed[least] for index, least in oldest.items()}


def taking_nothing(state: EsState, aware_of: Sequence[str], indices: Collection[str]) -> dict[str, str]:
    """The nodes that take no shard of any of these indices, each with why and what helps."""
    every = closed_to(state)
    closed = {every[index] for index in indices if index in every}
    older = "an older version than the nodes that have them; upgrade it (ES_VERSIONS)"
    found = dict.fromkeys(frozenset.intersection(*closed) if closed else (), older)
    found |= _at_limit(state)
    if marks := heeded(state.settings):
        full = (s.name for s in state.servers or () if s.disks and all(map(marks.low.is_exceeded_by, s.disks)))
        found |= dict.fromkeys(full, "over the low watermark; make room there (ES_DISK)")
    return found | {
        name: f"awareness asks for `node.attr.{attribute}`; set it, and restart that node"
        for name, attribute in _without_zone(state, aware_of).items()
    }


def of_no_index(state: EsState) -> Iterator[str]:
    """A sentence on empty data nodes that the tier or the filter of each index rules out: they are in no pool."""
    known, holders = roles(state), {s.relocating_to or s.node for s in state.shards or ()}
    if not (empty := {m.name for m in state.members or () if holds_data(known[m.name])} - holders):
        return
    movement = Movement(state)
    placed = [s for s in movement.shards if s.node and not s.search_only]
    idle = sorted(empty.difference(*{movement.rules.places(s.index) for s in placed}))
    if idle and placed and (no := movement.answers(placed[0], idle[:1]).get(idle[0])):
        yield (
            f"no index may lie on {format_list(idle, 3)}, which {'is' if len(idle) == 1 else 'are'} empty and left out "
            f"here; {placed[0].index} may not, as {no.why}"
        )


@per_state
def _at_limit(state: EsState) -> Mapping[str, str]:
    """Nodes with as many shards as the cluster allows one. They cannot even swap: a copy comes before one goes."""
    if any(s.relocating_to for s in state.shards or ()):
        state = replace(state, shards=settled_shards(state))
    rules = Allocation(state)
    return {m.name: with_cure(no) for m in state.members or () if (no := rules.at_limit(m.name))}


def _without_zone(state: EsState, aware_of: Sequence[str]) -> dict[str, str]:
    """Data nodes that lack an attribute of awareness that others have (`AwarenessAllocationDecider`)."""
    known = roles(state)
    members = [m for m in state.members or () if holds_data(known[m.name])]
    told = [attribute for attribute in aware_of if any(attribute in m.attributes for m in members)]
    return {m.name: attribute for m in members for attribute in told if attribute not in m.attributes}
