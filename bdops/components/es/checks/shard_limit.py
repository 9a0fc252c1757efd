"""ES_SHARD_LIMIT: how close the cluster is to the number of shards at which it refuses new indices."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta
from math import ceil

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.es.checks.common import advise_missing_nodes
from bdops.components.es.checks.heap import short_of_heap
from bdops.components.es.facts.nodes import SNAPSHOT_ROLES, data_roles, is_before_7, node_roles
from bdops.components.es.facts.shard_limit import MAX_FROZEN_SHARDS, MAX_SHARDS, shards_per_node
from bdops.components.es.state import EsState
from bdops.core.units import format_list, plural

_DATE = r"(?<!\d)(20\d\d)[-._]?(0[1-9]|1[0-2])[-._]?(0[1-9]|[12]\d|3[01])(?!\d)"


@dataclass(frozen=True, slots=True)
class _Usage:
    """The shard copies of open indices, assigned or not, that count against one setting."""

    setting: str
    per_node: int
    nodes: int
    used: int

    @property
    def percent(self) -> float:
        if limit := self.per_node * self.nodes:
            return 100 * self.used / limit
        return 100.0 if self.used else 0.0


def check_shard_limit(state: EsState, limits: Limits) -> Verdict:
    assert state.members is not None
    known_roles = node_roles(state)
    if unknown := [member.name for member in state.members if known_roles[member.name] is None]:
        return Verdict(f"unknown: no roles are reported for {format_list(unknown)}", severity=Severity.UNKNOWN)
    usages = _measure(state)
    if usages[0].used and not usages[0].nodes:
        return Verdict("unknown: the cluster has no data node", severity=Severity.UNKNOWN)
    evaluated = [_evaluate(usage, limits["used"], enforced=not is_before_7(state)) for usage in usages]
    findings = tuple(finding for finding in evaluated if finding.severity is not Severity.OK)
    full = [usage for usage, finding in zip(usages, evaluated, strict=True) if finding.severity is Severity.CRITICAL]
    return Verdict(
        "; ".join(finding.detail for finding in evaluated),
        findings,
        tuple(metric for usage in usages for metric in _metrics(usage, limits["used"])),
        advice=list(_diagnose(state, full)) if findings else [],
        notices=[_notice_future_indices(state)],
    )


def _measure(state: EsState) -> list[_Usage]:
    assert state.settings is not None
    settings, known_roles = state.settings, node_roles(state)
    member_roles = [data_roles(known_roles[member.name] or ()) for member in state.members or ()]
    data_nodes = sum(bool(node_roles - SNAPSHOT_ROLES) for node_roles in member_roles)
    frozen_nodes = sum("data_frozen" in node_roles for node_roles in member_roles)
    copies: Counter[bool] = Counter()
    for index in state.indices or ():
        copies[index.partial] += index.shards * (1 + index.replicas) if index.open else 0
    # Partially mounted indices have a limit of their own only if there is a frozen node.
    if not frozen_nodes or True not in copies:
        return [_Usage(MAX_SHARDS, shards_per_node(settings, MAX_SHARDS), data_nodes, copies.total())]
    return [
        _Usage(MAX_SHARDS, shards_per_node(settings, MAX_SHARDS), data_nodes, copies[False]),
        _Usage(MAX_FROZEN_SHARDS, shards_per_node(settings, MAX_FROZEN_SHARDS), frozen_nodes, copies[True]),
    ]


def _evaluate(usage: _Usage, threshold: Threshold, *, enforced: bool) -> Finding:
    nodes = plural(usage.nodes, "data node" if usage.setting == MAX_SHARDS else "frozen node")
    if not enforced:
        detail = (
            f"{usage.used} open shards on {nodes}; this version has no limit, but slows down above "
            f"{usage.per_node} per node"
        )
        return Finding(usage.setting, Severity.WARNING if usage.percent > 100 else Severity.OK, detail)
    detail = (
        f"{usage.used} of {usage.per_node * usage.nodes} allowed shards are open on {nodes} ({usage.percent:.1f} %)"
    )
    return Finding(usage.setting, threshold.severity(usage.percent), detail)


def _metrics(usage: _Usage, threshold: Threshold) -> tuple[Metric, Metric]:
    suffix = "" if usage.setting == MAX_SHARDS else "_frozen"
    return threshold.metric(round(usage.percent, 2), f"shards_used{suffix}"), Metric(f"shards{suffix}", usage.used)


def _diagnose(state: EsState, full: Sequence[_Usage]) -> Iterator[Advice]:
    yield from advise_missing_nodes(state)
    if full and (nodes := short_of_heap(state)):
        yield Advice("es.shard_limit.heap_full", nodes=nodes)
    elif full:
        # After an upgrade from version 6, the existing shards can be far above the limit.
        needed = max(full[0].per_node, ceil(full[0].used / full[0].nodes))
        yield Advice("es.shard_limit.raise", setting=full[0].setting, minimum=needed)
    yield Advice("es.shard_limit.reduce")
    small = [size for size in state.sizes or () if size.store_bytes < 2**30]
    if small and 2 * len(small) >= len(state.sizes or ()):
        series = Counter(size.index.rstrip("0123456789.-_") or size.index for size in small)
        yield Advice(
            "es.shard_limit.small_shards", count=len(small), patterns=[f"{name}*" for name, _ in series.most_common(3)]
        )


def _notice_future_indices(state: EsState) -> Advice | None:
    """Find indices that are named after a day more than a week ahead. Creating tomorrow's index is normal."""
    horizon = f"{state.taken_at + timedelta(days=7):%Y%m%d}"
    days = {i.name: "".join(match.groups()) for i in state.indices or () if (match := re.search(_DATE, i.name))}
    names = [name for name, day in days.items() if day > horizon]
    return Advice("es.shard_limit.future_indices", indices=names) if names else None


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_SHARD_LIMIT",
        check_shard_limit,
        needs=("indices", "members", "settings"),
        uses=("servers", "sizes"),
        thresholds=(Threshold("used", "%", 80, 95),),
    ),
)
