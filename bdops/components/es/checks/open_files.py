"""ES_OPEN_FILES: file descriptors against each process's limit."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import median_low

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Limits, Severity, Threshold, Verdict
from bdops.components.es.checks.common import server_finding, summarize
from bdops.components.es.facts.lookups import shards_by_node
from bdops.components.es.state import EsState

_LEAK_FACTOR = 5
"""Larger shards do not explain this many times the usual number of files per shard."""
_MANY_PER_SHARD = 200
"""A shard normally keeps a few dozen files open, because most of its files are memory-mapped."""


def check_open_files(state: EsState, limits: Limits) -> Verdict | None:
    assert state.servers is not None
    threshold = limits["open_files"]
    usage = [(s, 100 * s.open_files / s.most_files) for s in state.servers if s.open_files and s.most_files]
    if not usage:
        return None
    metrics = tuple(threshold.metric(round(percent, 1), f"open_files {server.name}") for server, percent in usage)
    full = [
        (server, severity) for server, percent in usage if (severity := threshold.severity(percent)) is not Severity.OK
    ]
    if not full:
        return Verdict(
            f"at most {max(percent for _, percent in usage):.0f} % of the open file limit is used", (), metrics
        )
    findings = tuple(
        server_finding(s, severity, f"{s.open_files:,} of {s.most_files:,} files open") for s, severity in full
    )
    return Verdict(summarize(findings), findings, metrics, advice=[_diagnose(state, [s.name for s, _ in full])])


def _diagnose(state: EsState, full: Sequence[str]) -> Advice | None:
    shards = shards_by_node(state)
    per_shard = {
        s.name: s.open_files / len(shards[s.name]) for s in state.servers or () if s.open_files and s.name in shards
    }
    usual = median_low(per_shard.values() or [0])
    if leaking := [node for node in full if per_shard.get(node, 0) > _LEAK_FACTOR * usual]:
        return Advice("es.open_files.leak", nodes=leaking)
    if many := [node for node in full if per_shard.get(node, 0) > _MANY_PER_SHARD]:
        return Advice("es.open_files.many_per_shard", nodes=many)
    return None


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_OPEN_FILES",
        check_open_files,
        needs=("servers",),
        uses=("shards",),
        thresholds=(Threshold("open_files", "%", 80, 95),),
    ),
)
