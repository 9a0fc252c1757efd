"""Checks of upgrades that were never finalized, and of servers that run another version."""

from __future__ import annotations

from collections import Counter

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.common import (
    instance_finding,
)
from bdops.components.hdfs.facts.nodes import (
    active_namenodes,
    active_version,
    in_rolling_upgrade,
    live_datanodes,
)
from bdops.components.hdfs.facts.versions import is_newer, release_line
from bdops.components.hdfs.state import (
    DataNodeState,
    HdfsState,
    NameNodeState,
    name_of,
)
from bdops.core.units import format_duration, format_list, plural


def check_rolling_upgrade(state: HdfsState, limits: Limits) -> Verdict:
    upgrade = state.rolling_upgrade
    if upgrade is None or not upgrade.under_way:
        return Verdict("no rolling upgrade is in progress")
    if upgrade.started_at is None:
        summary = "a rolling upgrade is in progress, and its start time is unknown"
        return Verdict(summary, severity=Severity.UNKNOWN, advice=[Advice("hdfs.upgrade.start_unknown")])
    age_s = max(0.0, (state.taken_at - upgrade.started_at).total_seconds())
    return Verdict(
        f"a rolling upgrade has been in progress for {format_duration(age_s)}, so DataNodes keep deleted blocks",
        (),
        (limits["age"].metric(round(age_s), "rolling_upgrade_age"),),
        severity=limits["age"].severity(age_s),
        advice=[diagnose_unsafe_finalize(state)],
    )


def diagnose_unsafe_finalize(state: HdfsState) -> Advice | None:
    """Name a reason to keep the rollback data of an upgrade, if there is one."""
    if missing := sum(counts.missing for counts in (state.replicated_blocks, state.ec_groups) if counts):
        return Advice("hdfs.upgrade.missing_blocks", blocks=missing)
    if state.replicated_blocks is None or state.ec_groups is None:
        return Advice("hdfs.upgrade.blocks_unknown")
    if any(n.safe_mode for n in active_namenodes(state)):
        return Advice("hdfs.upgrade.safe_mode")
    active = active_version(state)
    if active and (others := sorted(_count_versions(state).keys() - {active})):
        return Advice("hdfs.upgrade.mixed_versions", active=active, versions=others)
    return None


def _count_versions(state: HdfsState) -> Counter[str]:
    servers: list[NameNodeState | DataNodeState] = [*(state.namenodes or ()), *live_datanodes(state)]
    return Counter(server.version for server in servers if server.version)


def _shortest_uptime_s(state: HdfsState) -> float | None:
    """Return the seconds since the last NameNode start. No upgrade can be more recent."""
    started = max((n.started_at for n in state.namenodes or () if n.started_at), default=None)
    return (state.taken_at - started).total_seconds() if started else None


def check_upgrade(state: HdfsState, limits: Limits) -> Verdict | None:
    if all(n.upgrade_finalized is None for n in state.namenodes or ()):
        return None
    unfinalized = [n.instance for n in state.namenodes or () if n.upgrade_finalized is False]
    uptime_s = _shortest_uptime_s(state)
    severity = Severity.WARNING if uptime_s is None else limits["age"].severity(uptime_s)
    detail = "keeps the rollback data of an upgrade (`previous`)"
    findings = (
        () if severity is Severity.OK else tuple(instance_finding(name, severity, detail) for name in unfinalized)
    )
    summary = "an upgrade is not finalized" if unfinalized else "no upgrade awaits finalization"
    return Verdict(summary, findings, advice=[diagnose_unsafe_finalize(state)])


def check_versions(state: HdfsState, limits: Limits) -> Verdict | None:
    """Report mixed versions once no NameNode has restarted for a while, because every upgrade mixes them briefly."""
    counts = _count_versions(state)
    if len(counts) < 2:
        return Verdict(f"all servers run {next(iter(counts))}") if counts else None
    versions = format_list(f"{version} ({plural(count, 'server')})" for version, count in counts.most_common())
    if in_rolling_upgrade(state):
        return Verdict(f"several versions during a rolling upgrade: {versions}")
    uptime_s = _shortest_uptime_s(state)
    severity = Severity.OK if uptime_s is None else limits["age"].severity(uptime_s)
    active = next((n.version for n in active_namenodes(state) if n.version), None)
    findings = (
        () if severity is Severity.OK else find_other_versions(state, active or counts.most_common(1)[0][0], severity)
    )
    return Verdict(
        f"several versions: {versions}", findings, advice=[diagnose_versions(active, counts) if active else None]
    )


def find_other_versions(state: HdfsState, expected: str, severity: Severity) -> tuple[Finding, ...]:
    servers = [(n.instance, n.version) for n in state.namenodes or ()]
    servers += [(name_of(state, d), d.version) for d in live_datanodes(state)]
    return tuple(
        instance_finding(name, severity, f"runs {version} instead of {expected}")
        for name, version in servers
        if version and version != expected
    )


def diagnose_versions(active: str, counts: Counter[str]) -> Advice:
    """Recommend the active NameNode's version, unless other servers cannot return to it.

    Hadoop 2.8 and 3.0 changed the DataNode storage layout (DataNodeLayoutVersion). Most release lines change the
    NameNode's.
    """
    usual = counts.most_common(1)[0][0]
    if is_newer(usual, active):
        return Advice("hdfs.versions.namenodes_behind", version=usual)
    if ahead := sorted(v for v in counts if is_newer(v, active) and release_line(v) != release_line(active)):
        return Advice("hdfs.versions.newer_layout", versions=ahead)
    return Advice("hdfs.versions.left_behind", version=active)


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_ROLLING_UPGRADE",
        check_rolling_upgrade,
        needs=("rolling_upgrade",),
        uses=("namenodes", "datanodes", "replicated_blocks", "ec_groups"),
        thresholds=(Threshold("age", "s", 7 * 86400, None),),
    ),
    Check(
        "HDFS_UPGRADE",
        check_upgrade,
        needs=("namenodes",),
        uses=("datanodes", "replicated_blocks", "ec_groups"),
        thresholds=(Threshold("age", "s", 7 * 86400, None),),
    ),
    Check(
        "HDFS_VERSIONS",
        check_versions,
        needs=("namenodes", "datanodes"),
        uses=("rolling_upgrade",),
        thresholds=(Threshold("age", "s", 3 * 86400, None),),
        expected_in_rollout=True,
    ),
)
