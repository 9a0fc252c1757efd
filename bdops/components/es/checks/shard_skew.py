"""ES_SHARD_SKEW: nodes with far more or fewer shards than their peers, and copies that violate awareness."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.es.checks.common import instances
from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.movement import Movement, balancer_blocker, find_blocking_rule
from bdops.components.es.facts.nodes import data_roles, holds_data, node_roles
from bdops.components.es.state import ClusterSettings, EsState
from bdops.core.units import format_list

_AWARENESS = "cluster.routing.allocation.awareness.attributes"


@dataclass(frozen=True, slots=True)
class _Deviation:
    node: str
    counts: Mapping[str, int]
    """The shard counts of the node and its peers."""
    mean: float

    @property
    def excess(self) -> float:
        return self.counts[self.node] - self.mean

    @property
    def percent(self) -> float:
        return 100 * abs(self.excess) / self.mean


def check_skew(state: EsState, limits: Limits) -> Verdict:
    threshold = limits["skew"]
    deviations, filling = _significant_deviations(state, limits)
    skewed = [deviation for deviation in deviations if threshold.severity(deviation.percent) is not Severity.OK]
    largest = max((deviation.percent for deviation in deviations), default=0.0)
    metrics = (threshold.metric(round(largest, 1)),)
    violations = [Finding(name, Severity.WARNING, detail) for name, detail in awareness_violations(state).items()]
    if skewed:
        findings = (*(_finding(state, deviation, threshold) for deviation in skewed), *violations)
        summary = f"shard counts differ by up to {largest:.0f} % from the mean on {format_list(d.node for d in skewed)}"
        return Verdict(summary, findings, metrics, advice=list(_diagnose(state, skewed[0])))
    if violations:
        summary = f"allocation awareness is violated by {format_list((f.object for f in violations), 3)}"
        return Verdict(summary, tuple(violations), metrics, advice=[Advice("es.skew.awareness_violated")])
    if filling:
        return Verdict(f"shards are relocating to {format_list(filling)} to restore the balance", metrics=metrics)
    return Verdict("shards are balanced among similar nodes", metrics=metrics)


def _significant_deviations(state: EsState, limits: Limits) -> tuple[list[_Deviation], list[str]]:
    """Return the deviations that count, and the underfull nodes that do not because they are receiving shards."""
    # A difference of a few shards does not count, however small the mean is.
    deviations = [d for d in _measure(state) if abs(d.excess) >= (limits["shards"].warning or 0)]
    receiving = {shard.relocating_to for shard in state.shards or ()}
    underfull = (d.node for d in deviations if d.excess < 0 and limits["skew"].severity(d.percent) is not Severity.OK)
    filling = [node for node in underfull if node in receiving]
    return [deviation for deviation in deviations if deviation.node not in filling], filling


def _measure(state: EsState) -> Iterator[_Deviation]:
    shard_counts = Counter(shard.node for shard in state.shards or ())
    for group in _peer_groups(state):
        counts = {node: shard_counts[node] for node in group}
        if mean := sum(counts.values()) / len(counts):
            yield from (_Deviation(node, counts, mean) for node in group)


def _peer_groups(state: EsState) -> Iterable[list[str]]:
    """Group the data nodes by their data roles, awareness attributes and tier attributes."""
    awareness = (state.settings or ClusterSettings()).value(_AWARENESS) or ""
    attributes = [*filter(None, awareness.split(",")), *_tier_attributes(state)]
    known_roles = node_roles(state)
    groups: dict[tuple[object, ...], list[str]] = defaultdict(list)
    for member in state.members or ():
        if holds_data(known_roles[member.name]):
            groups[data_roles(known_roles[member.name] or ()), *map(member.attributes.get, attributes)].append(
                member.name
            )
    return groups.values()


def _tier_attributes(state: EsState) -> list[str]:
    """Return the node attributes, such as `box_type`, by which index filters place most shards."""
    assigned = Counter(shard.index for shard in state.shards or () if shard.node)
    placed: Counter[str] = Counter()
    for index in state.indices or ():
        matches = (
            re.search(r"\.(?:require|include)\.([^_].*)", name) for name, value in index.allocation.items() if value
        )
        placed.update({match[1]: assigned[index.name] for match in matches if match})
    return sorted(attribute for attribute, count in placed.items() if 2 * count > assigned.total())


def awareness_violations(state: EsState) -> dict[str, str]:
    """Return the shards with too many copies in one zone. Nothing counts while copies are moving."""
    if not (state.settings and state.settings.value(_AWARENESS)):
        return {}
    if any(shard.state in ("INITIALIZING", "RELOCATING") for shard in state.shards or ()):
        return {}
    return Allocation(state).crowded(state.shards or ())


def _finding(state: EsState, deviation: _Deviation, threshold: Threshold) -> Finding:
    direction = "above" if deviation.excess > 0 else "below"
    detail = (
        f"{deviation.counts[deviation.node]} shards, {deviation.percent:.0f} % {direction} the mean of "
        f"{deviation.mean:.0f}"
    )
    return Finding(deviation.node, threshold.severity(deviation.percent), detail, instances(state, (deviation.node,)))


def _diagnose(state: EsState, deviation: _Deviation) -> Iterator[Advice]:
    above = [node for node, count in deviation.counts.items() if count > deviation.mean]
    below = [node for node, count in deviation.counts.items() if count < deviation.mean]
    sources, targets = ([deviation.node], below) if deviation.excess > 0 else (above, [deviation.node])
    refusal = balancer_blocker(state) or find_blocking_rule(
        Movement(state), sources, targets, abs(deviation.excess) / 2, by="copies"
    )
    if refusal:
        yield Advice("es.skew.blocked", node=deviation.node, reason=refusal.why.rstrip("."))


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_SHARD_SKEW",
        check_skew,
        needs=("shards", "members"),
        uses=("settings", "indices", "servers", "shutdowns", "running_snapshots"),
        thresholds=(Threshold("skew", "%", 50, None), Threshold("shards", "", 10, None)),
    ),
)
