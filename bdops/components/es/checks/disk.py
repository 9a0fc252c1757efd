"""ES_DISK: each data path against the cluster's disk watermarks."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.checks.common import instances, summarize, unknown_finding
from bdops.components.es.checks.disk_causes import diagnose_full_disks, diagnose_incoming_moves, filled_by_moves
from bdops.components.es.facts.data_paths import nodes_with_idle_paths, used_fraction
from bdops.components.es.facts.nodes import (
    Roles,
    collection_error,
    holds_data,
    is_dedicated_frozen,
    is_master_eligible,
    node_roles,
)
from bdops.components.es.facts.watermarks import Level, Watermarks, parse_watermarks
from bdops.components.es.state import Disk, EsState, Server
from bdops.core.units import format_list, format_size, plural

_THRESHOLD_SETTING = "cluster.routing.allocation.disk.threshold_enabled"
_EFFECTS: dict[Level, str] = {
    "low": "the node gets no new replicas",
    "high": "shards must move away",
    "flood_stage": "indices with a shard here become read-only",
}


def check_disk(state: EsState, limits: Limits) -> Verdict:
    assert state.servers is not None
    assert state.settings is not None
    try:
        marks = parse_watermarks(state.settings)
    except (KeyError, ValueError) as error:
        return Verdict(f"unknown: cannot read the disk watermarks: {error}", severity=Severity.UNKNOWN)
    findings: list[Finding] = []
    full_paths: dict[str, str] = {}
    known_roles = node_roles(state)
    for server in state.servers:
        findings += _evaluate_unreported(state, server)
        for disk in server.disks or ():
            if finding := _evaluate_disk(server, disk, marks, known_roles.get(server.name)):
                findings.append(finding)
                full_paths[finding.object] = server.name
    full_nodes = list(dict.fromkeys(full_paths.values()))
    findings += _evaluate_outlook(state, marks, full_nodes)
    metrics = tuple(
        Metric(f"disk_used {server.name}:{disk.path}", round(100 * used_fraction(disk), 1), "%")
        for server in state.servers
        for disk in server.disks or ()
    )
    if full_paths:
        summary = f"{plural(len(full_paths), 'data path')} over a disk watermark, on {format_list(full_nodes)}"
        return Verdict(summary, tuple(findings), metrics, advice=diagnose_full_disks(state, marks, full_paths))
    if findings:
        advice = [*diagnose_incoming_moves(state), None if marks.enabled else Advice("es.disk.thresholds_disabled")]
        return Verdict(summarize(findings), tuple(findings), metrics, advice=advice)
    return _healthy(state, marks, metrics)


def _healthy(state: EsState, marks: Watermarks, metrics: tuple[Metric, ...]) -> Verdict:
    free = [disk.available_bytes for server in state.servers or () for disk in server.disks or ()]
    least = format_size(min(free)) if free else "unknown"
    idle = nodes_with_idle_paths(state)
    return Verdict(
        f"no data node is over the low watermark ({marks.low.text}); least free space: {least}",
        metrics=metrics,
        notices=[Advice("es.disk.idle_paths", nodes=idle) if idle else None],
    )


def _evaluate_unreported(state: EsState, server: Server) -> Iterator[Finding]:
    if not server.disks:
        yield unknown_finding(state, server, "disk usage", "disks")
    elif error := collection_error(state, server, "disks"):
        yield Finding(server.instance, Severity.UNKNOWN, f"usage of some disks unknown: {error}")


def _evaluate_disk(server: Server, disk: Disk, marks: Watermarks, server_roles: Roles) -> Finding | None:
    frozen = is_dedicated_frozen(server_roles)
    level = marks.exceeded(disk, frozen=frozen)
    if level is None:
        return None
    severity, effect = _impact(level, marks, server_roles)
    if severity is Severity.OK:
        return None
    mark = marks.frozen if frozen and marks.frozen else getattr(marks, level)
    detail = (
        f"{100 * used_fraction(disk):.0f} % used, {format_size(disk.available_bytes)} free of "
        f"{format_size(disk.total_bytes)}, over the {level.replace('_', ' ')} watermark ({mark.text}): {effect}"
    )
    return Finding(f"{server.name}:{disk.path}", severity, detail, (server.instance,), cause=f"es.disk.{level}")


def _impact(level: Level, marks: Watermarks, server_roles: Roles) -> tuple[Severity, str]:
    """Return the severity and the effect of exceeding a watermark. Nodes without data need free space too."""
    if not holds_data(server_roles):
        if level != "flood_stage":
            return Severity.OK, ""
        if is_master_eligible(server_roles):
            return Severity.CRITICAL, "a master fails if it cannot save the cluster state"
        return Severity.WARNING, "the node holds no shards, but needs space for its logs"
    severity = Severity.CRITICAL if level == "flood_stage" else Severity.WARNING
    if marks.enabled:
        return severity, _EFFECTS[level]
    return Severity.OK if level == "low" else severity, "disk thresholds are disabled, so the disk can fill up"


def _evaluate_outlook(state: EsState, marks: Watermarks, full_nodes: Collection[str]) -> Iterator[Finding]:
    for node, fraction in filled_by_moves(state).items():
        if node not in full_nodes:
            detail = f"running relocations will fill it to {100 * fraction:.0f} %, over the high watermark"
            yield Finding(node, Severity.WARNING, detail, instances(state, (node,)))
    if not marks.enabled:
        yield Finding(_THRESHOLD_SETTING, Severity.WARNING, "false, so disks can fill up")


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_DISK",
        check_disk,
        needs=("servers", "settings"),
        uses=("members", "indices", "shutdowns", "sizes", "shards", "health", "lifecycle", "running_snapshots"),
    ),
)
