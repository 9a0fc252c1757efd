"""ES_ALLOCATION_SETTINGS and ES_ALLOCATION_CONFLICT: settings that keep shards from being allocated."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.checks import excludes
from bdops.components.es.facts.allocation import Allocation, Refusal, required_nodes
from bdops.components.es.facts.shard_copies import copies_by_shard, unassignable_after_restart
from bdops.components.es.facts.stale_settings import ENABLE, NonDefaultSetting, restricted_allocation
from bdops.components.es.state import ClusterSettings, EsState, Shard
from bdops.core.indexes import group_by
from bdops.core.units import format_list, plural


def check_settings(state: EsState, limits: Limits) -> Verdict:
    assert state.settings is not None
    findings = tuple(_evaluate_setting(state.settings, setting) for setting in restricted_allocation(state))
    metrics = (Metric("leftover_settings", len(findings)),)
    if not findings:
        return Verdict("allocation and rebalancing are enabled", metrics=metrics)
    return Verdict(format_list((f"{f.object} is {f.detail}" for f in findings), 3), findings, metrics)


def _evaluate_setting(settings: ClusterSettings, setting: NonDefaultSetting) -> Finding:
    if setting.level == "index":
        return Finding(setting.object, Severity.WARNING, f"restricted by {setting.name}: {setting.value}")
    effective = settings.value(setting.name)
    detail = f"{setting.value} ({setting.origin})"
    if effective != setting.value:
        detail = f"{detail}, currently overridden by {effective}"
    return Finding(
        setting.name, Severity.CRITICAL if setting.name == ENABLE and effective == "none" else Severity.WARNING, detail
    )


def check_conflicts(state: EsState, limits: Limits) -> Verdict:
    # Disabled allocation and full disks are the findings of other checks.
    stranded = _by_index(
        pair
        for pair in unassignable_after_restart(state).values()
        if pair[1].decider not in ("enable", "disk_threshold")
    )
    metrics = (Metric("indices_without_way_back", len(stranded)),)
    if not stranded:
        return _check_misplaced(state, metrics)
    findings = tuple(
        Finding(
            index,
            Severity.WARNING if refusal.sure else Severity.UNKNOWN,
            f"{plural(count, 'shard')} could lose a copy when a node such as {node} restarts: {refusal.why}",
        )
        for index, (count, refusal, node) in stranded.items()
    )
    summary = (
        f"copies of {plural(len(findings), 'index', 'indices')} could not be reassigned after a restart: "
        f"{format_list(stranded, 3)}"
    )
    if {refusal.decider for _, refusal, _ in stranded.values()} == {"data_tier"}:
        return Verdict(summary, findings, metrics, advice=[Advice("es.conflict.small_tier")])
    return Verdict(summary, findings, metrics, advice=[_diagnose_shrink(state, stranded)])


def _check_misplaced(state: EsState, metrics: tuple[Metric, ...]) -> Verdict:
    """Find copies that should move to other nodes, such as warm ones, and cannot."""
    allocation = Allocation(state)
    misplaced = _by_index(
        (copy, refusal)
        for copies in copies_by_shard(state).values()
        for copy in copies
        if copy.state == "STARTED" and copy.node and (refusal := allocation.reason_to_leave(copies, copy.node))
    )
    if not misplaced:
        return Verdict("every copy could be reassigned after a restart of its node", metrics=metrics)
    findings = tuple(
        Finding(
            index,
            Severity.WARNING,
            f"{plural(count, 'shard')} on a node that the index does not allow ({node}): {refusal.why}",
        )
        for index, (count, refusal, node) in misplaced.items()
    )
    has_targets = any(map(allocation.places, misplaced))
    return Verdict(
        f"{plural(len(findings), 'index', 'indices')} cannot move to the required nodes: {format_list(misplaced, 3)}",
        findings,
        metrics,
        advice=[Advice("es.conflict.targets_full") if has_targets else Advice("es.conflict.no_matching_node")],
    )


def _by_index(refusals: Iterable[tuple[Shard, Refusal]]) -> dict[str, tuple[int, Refusal, str]]:
    """Return, by index name, the number of refused copies, and the refusal and the node of the last of them."""
    groups = group_by(refusals, lambda pair: pair[0].index)
    return {index: (len(pairs), pairs[-1][1], pairs[-1][0].node or "") for index, pairs in sorted(groups.items())}


def _diagnose_shrink(state: EsState, names: Collection[str]) -> Advice | None:
    """Recognize sources of a shrink: they are write-blocked and pinned to one member. Removing the filter fails it."""
    members = {name for member in state.members or () for name in (member.id, member.name)}
    sources = {i.name for i in state.indices or () if "index.blocks.write" in i.blocks and members & required_nodes(i)}
    return Advice("es.conflict.shrink", indices=list(names)) if sources.issuperset(names) else None


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_ALLOCATION_SETTINGS", check_settings, needs=("settings",), uses=("indices",)),
    *excludes.CHECKS,
    Check("ES_ALLOCATION_CONFLICT", check_conflicts, needs=("settings", "indices", "shards", "members", "servers")),
)
