"""Names why allocation awareness keeps shard copies unassigned."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.nodes import holds_data, node_roles
from bdops.components.es.state import EsState, Explanation


def diagnose_awareness(state: EsState, allocation: Allocation, explanations: Iterable[Explanation]) -> Iterator[Advice]:
    refused = [
        e for e in explanations if any(d.decider == "awareness" for d in e.decisions) and not _needs_only_a_retry(e)
    ]
    if not refused:
        return
    gaps = list(allocation.gaps())
    if conflict := next(filter(None, (_diagnose_conflict(state, allocation, e) for e in refused)), None):
        yield conflict
    else:
        yield from [*gaps, *_diagnose_unusable_zones(state, allocation, refused)] or [
            Advice("es.awareness.too_few_nodes")
        ]
    # Fewer replicas do not help where nodes lack the attribute, or where a primary is unassigned.
    if not gaps:
        yield from _diagnose_auto_expand(state, {e.index for e in refused} - {e.index for e in refused if e.primary})


def _diagnose_auto_expand(state: EsState, names: Collection[str]) -> Iterator[Advice]:
    if expanding := [i.name for i in state.indices or () if i.name in names and i.auto_expand != "false"]:
        yield Advice("es.awareness.auto_expand", indices=expanding)


def _needs_only_a_retry(explanation: Explanation) -> bool:
    """Return whether some node would accept the copy if it had not failed too often."""
    retries = {d.node for d in explanation.decisions if d.decider == "max_retry"}
    return bool(retries - {d.node for d in explanation.decisions if d.decider != "max_retry" and d.decision == "NO"})


def _filtered_nodes(explanation: Explanation) -> set[str]:
    return {decision.node for decision in explanation.decisions if decision.decider in ("filter", "data_tier")}


def _diagnose_unusable_zones(
    state: EsState, allocation: Allocation, explanations: Sequence[Explanation]
) -> Iterator[Advice]:
    """Find zones that awareness counts, but in which filters and tiers allow an index no node."""
    known_roles = node_roles(state)
    for attribute in allocation.aware_of:
        zones = {m.name: m.attributes.get(attribute) for m in state.members or () if holds_data(known_roles[m.name])}
        indices: dict[tuple[str, ...], set[str]] = defaultdict(set)
        for explanation in explanations:
            usable = {zones[node] for node in zones.keys() - _filtered_nodes(explanation)}
            if unusable := tuple(sorted(zone for zone in set(zones.values()) - usable if zone)):
                indices[unusable].add(explanation.index)
        for unusable, names in indices.items():
            yield Advice("es.awareness.unusable_zone", attribute=attribute, zones=unusable, indices=sorted(names))


def _diagnose_conflict(state: EsState, allocation: Allocation, explanation: Explanation) -> Advice | None:
    """Find a filter or tier that confines an index to one zone, while awareness requires several."""
    filtered = _filtered_nodes(explanation)
    for attribute in allocation.aware_of:
        zones = {member.name: member.attributes.get(attribute) for member in state.members or ()}
        allowed = {zone for node, zone in zones.items() if node not in filtered}
        forbidden = {zones.get(node) for node in filtered}
        if len(allowed) == 1 and forbidden and allowed.isdisjoint(forbidden):
            return Advice("es.awareness.filter_conflict", index=explanation.index, attribute=attribute)
    return None
