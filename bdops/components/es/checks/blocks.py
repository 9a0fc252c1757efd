"""ES_READ_ONLY_BLOCK: blocks on the cluster and on indices."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Sequence, Set
from datetime import timedelta

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.checks.common import instances
from bdops.components.es.facts.indices import newest_of_series
from bdops.components.es.facts.lookups import shards_by_index
from bdops.components.es.facts.snapshot_coverage import user_indices
from bdops.components.es.facts.watermarks import Level, parse_watermarks
from bdops.components.es.state import EsState, Index
from bdops.core.units import format_list

CREATE_INDEX = "cluster.blocks.create_index"
"""OpenSearch sets this block when all data nodes are over the high watermark (`DiskThresholdMonitor`)."""
KNN_BREAKER = "knn.circuit_breaker.triggered"
"""OpenSearch sets and clears this flag by the off-heap memory of its k-NN plugin (`KNNCircuitBreaker`)."""
_CLUSTER_BLOCKS = {
    "cluster.blocks.read_only": "the whole cluster rejects changes",
    "cluster.blocks.read_only_allow_delete": "the whole cluster rejects changes",
    CREATE_INDEX: "no index can be created",
    KNN_BREAKER: "documents with vectors are rejected, because a node has no memory left for them",
}
_FLOOD_BLOCK = "index.blocks.read_only_allow_delete"
_READ_ONLY_BLOCK = "index.blocks.read_only"
_WRITE_BLOCK = "index.blocks.write"
_METADATA_BLOCK = "index.blocks.metadata"
_MANUAL_BLOCKS = {
    _METADATA_BLOCK: "settings and mappings cannot be read or changed",
    "index.blocks.read": "searches are rejected",
    _WRITE_BLOCK: "writes are rejected",
}
"""These blocks are normal on old indices, so they only count on an index that is still in use."""
_POLICY_OUTPUT = r"^(?:shrink|downsample)-|_shrunken$"
_DATED_NAME = r"(?<!\d)20\d\d(?:\D?\d\d){0,2}$"


def check_blocks(state: EsState, limits: Limits) -> Verdict:
    assert state.indices is not None
    read_only = [*_evaluate_cluster(state), *_evaluate_read_only(state)]
    manual = {
        i.name: blocks for i in state.indices if not i.from_snapshot and (blocks := _MANUAL_BLOCKS.keys() & i.blocks)
    }
    in_use = _indices_in_use(state) - {finding.object for finding in read_only} if manual else set()
    blocked_in_use = {name: blocks for name, blocks in manual.items() if name in in_use}
    findings = (*read_only, *(_manual_finding(name, blocks) for name, blocks in blocked_in_use.items()))
    blocked = [finding.object for finding in findings if finding.object != KNN_BREAKER]
    metrics = (Metric("read_only", len(blocked)),)
    if not findings:
        summary = (
            f"only indices that look finished are blocked: {format_list(manual, 3)}"
            if manual
            else "no index is read-only"
        )
        return Verdict(summary, metrics=metrics)
    if not blocked:
        return Verdict(findings[0].detail, findings, metrics, advice=[Advice("es.blocks.knn_breaker")])
    return Verdict(
        f"read-only or blocked: {format_list(blocked)}", findings, metrics, advice=list(_diagnose(state, set(blocked)))
    )


def _evaluate_cluster(state: EsState) -> Iterator[Finding]:
    assert state.settings is not None
    for setting, effect in _CLUSTER_BLOCKS.items():
        if (state.settings.value(setting) or "false").lower() == "true":
            yield Finding(setting, Severity.CRITICAL, effect)


def _evaluate_read_only(state: EsState) -> Iterator[Finding]:
    flooded = _nodes_over(state, ["flood_stage"]) or set()
    for index in state.indices or ():
        if _FLOOD_BLOCK in index.blocks:
            nodes = sorted(flooded.intersection(shard.node for shard in shards_by_index(state).get(index.name, ())))
            detail = f"{_FLOOD_BLOCK}: writes are rejected"
            if state.servers:
                detail = f"{detail}; over the flood stage now: {format_list(nodes) or 'no node'}"
            yield Finding(index.name, Severity.CRITICAL, detail, instances(state, nodes))
        elif _READ_ONLY_BLOCK in index.blocks:
            yield Finding(index.name, Severity.WARNING, f"{_READ_ONLY_BLOCK}: data and settings cannot be changed")


def _manual_finding(index: str, blocks: Iterable[str]) -> Finding:
    return Finding(index, Severity.WARNING, "; ".join(f"{block}: {_MANUAL_BLOCKS[block]}" for block in sorted(blocks)))


def _nodes_over(state: EsState, levels: Collection[Level]) -> set[str] | None:
    """Return the nodes with a disk at one of these watermark levels, or None if that is unknown."""
    assert state.settings is not None
    try:
        marks = parse_watermarks(state.settings)
    except (KeyError, ValueError):
        return None
    disks = [(server.name, disk) for server in state.servers or () for disk in server.disks or ()]
    return {node for node, disk in disks if marks.exceeded(disk) in levels} if disks else None


def _indices_in_use(state: EsState) -> set[str]:
    """Return the indices that probably still receive writes."""
    month_ago = state.taken_at - timedelta(days=32)
    return {
        index.name
        for index in newest_of_series(user_indices(state.indices or ()))
        if not (index.sealed or re.search(_POLICY_OUTPUT, index.name))
        and not (re.search(_DATED_NAME, index.name) and index.created_at and index.created_at < month_ago)
    }


def _diagnose(state: EsState, blocked: Set[str]) -> Iterator[Advice]:
    indices = [index for index in state.indices or () if index.name in blocked]
    flood_blocked = any(_FLOOD_BLOCK in index.blocks for index in indices)
    if not flood_blocked and CREATE_INDEX not in blocked:
        yield from _diagnose_manual(indices, blocked)
        return
    full = _nodes_over(state, ("flood_stage", "high"))
    if full:
        yield Advice("es.blocks.disk_full", nodes=sorted(full))
    elif full is not None:
        if CREATE_INDEX in blocked:
            yield Advice("es.blocks.remove_create_index")
        if flood_blocked:
            yield Advice("es.blocks.remove_flood_block")


def _diagnose_manual(indices: Sequence[Index], blocked: Set[str]) -> Iterator[Advice]:
    if len(indices) == len(blocked) and all(index.blocks == (_WRITE_BLOCK,) for index in indices):
        yield Advice("es.blocks.write_block")
        return
    yield Advice("es.blocks.set_manually")
    # While one of these is set, only a request that names it may change settings (`TransportUpdateSettingsAction`).
    combined = {block for index in indices if len(index.blocks) > 1 for block in index.blocks}
    if first := next((block for block in (_METADATA_BLOCK, _READ_ONLY_BLOCK) if block in combined), None):
        yield Advice("es.blocks.remove_first", block=first)


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_READ_ONLY_BLOCK", check_blocks, needs=("indices", "settings"), uses=("shards", "servers")),
)
