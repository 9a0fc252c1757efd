"""Checks of what an upgrade leaves behind: one that was never finalised, and servers of another version."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.datanodes import finding_of, live_datanodes
from bdops.components.hdfs.checks.namenode_advice import not_to_be_finalised
from bdops.components.hdfs.facts.versions import line_of, newer
from bdops.components.hdfs.state import HdfsState
from bdops.core.units import format_duration, format_list, plural


def _rolling_upgrade(state: HdfsState, limits: Limits) -> Verdict:
    """Whether one was forgotten: the last step, to finalise it, changes nothing that anybody would notice."""
    upgrade = state.rolling_upgrade
    if upgrade is None or not upgrade.under_way:
        return Verdict("no rolling upgrade is under way")
    if upgrade.started_at is None:
        hint = "`hdfs dfsadmin -rollingUpgrade query` tells"
        return Verdict("a rolling upgrade is under way; since when is not known", severity=Severity.UNKNOWN, hint=hint)
    age_s = max(0.0, (state.taken_at - upgrade.started_at).total_seconds())
    return Verdict(
        f"a rolling upgrade is under way for {format_duration(age_s)}, and DataNodes keep what is deleted",
        (),
        (limits["age"].metric(round(age_s), "rolling_upgrade_age"),),
        severity=limits["age"].severity(age_s),
        hint=not_to_be_finalised(state),
    )


def _since_start(state: HdfsState) -> float | None:
    """Seconds since a NameNode was started last: no upgrade is younger. None: not told."""
    started = max((n.started_at for n in state.namenodes or () if n.started_at), default=None)
    return (state.taken_at - started).total_seconds() if started else None


def _upgrade(state: HdfsState, limits: Limits) -> Verdict | None:
    """The way back is wanted for some days: it counts once no NameNode has been restarted for long."""
    told = [n for n in state.namenodes or () if n.upgrade_finalized is not None]
    if not told:
        return None  # saved before this was read
    kept = [n for n in told if n.upgrade_finalized is False]
    age_s = _since_start(state)
    severity = Severity.WARNING if age_s is None else limits["age"].severity(age_s)
    findings = tuple(
        Finding(n.instance, severity, "keeps the state before an upgrade (`previous`)", (n.instance,))
        for n in kept
        if severity is not Severity.OK
    )
    summary = "an upgrade is not finalised" if kept else "no upgrade is to be finalised"
    return Verdict(summary, findings, hint=not_to_be_finalised(state))


def _versions(state: HdfsState, limits: Limits) -> Verdict | None:
    """Versions differ for a while in every upgrade: they count once no NameNode has been restarted for long."""
    namenodes = [n for n in state.namenodes or () if n.version]
    datanodes = [d for d in live_datanodes(state) if d.version]
    if not namenodes and not datanodes:
        return None
    count = Counter([n.version for n in namenodes] + [d.version for d in datanodes])
    if len(count) == 1:
        return Verdict(f"all servers run {next(iter(count))}")
    said = format_list(f"{version} ({plural(many, 'server')})" for version, many in count.most_common())
    if state.rolling_upgrade and state.rolling_upgrade.under_way:
        return Verdict(f"several versions, while a rolling upgrade is under way: {said}")
    age_s = _since_start(state)
    severity = Severity.OK if age_s is None else limits["age"].severity(age_s)
    active = next((n.version for n in namenodes if n.state == "active"), None)
    wanted = active or count.most_common(1)[0][0]
    others = f"the active NameNode {active}" if active else f"others {wanted}"
    findings = [
        Finding(n.instance, severity, f"runs {n.version}, {others}", (n.instance,))
        for n in namenodes
        if n.version != wanted
    ]
    findings += [
        finding_of(state, d, severity, f"runs {d.version}, {others}") for d in datanodes if d.version != wanted
    ]
    return Verdict(
        f"several versions: {said}",
        () if severity is Severity.OK else tuple(findings),
        hint=_to_one_version(active, count.most_common(1)[0][0], list(count)),
    )


def _to_one_version(active: str | None, usual: str | None, versions: Collection[str | None]) -> str | None:
    """Which version all are to have: the active NameNode's, unless servers have gone too far for it.

    DataNodes of Hadoop 2.8 and 3.0 gave their folders another layout, in which an older one does not start
    (DataNodeLayoutVersion); NameNodes do so with nearly every line.
    """
    if not active or not usual:
        return None
    if newer(usual, active):
        return (
            f"do not go back from {usual} on all of these: upgrade the NameNodes, which should have come first. Begin "
            "with `hdfs dfsadmin -rollingUpgrade prepare`"
        )
    if ahead := sorted(v for v in versions if v and newer(v, active) and line_of(v) != line_of(active)):
        return (
            f"do not install an older version where {format_list(ahead)} runs: its data may have a newer layout, with "
            "which an older server does not start. Upgrade the NameNodes: begin with `hdfs dfsadmin -rollingUpgrade "
            "prepare`. Is it there by mistake? Decommission these DataNodes, then give them the old version "
            "and empty disks"
        )
    return f"install {active} there, as on the active NameNode, then restart these servers: `bdops hdfs restart`"


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_ROLLING_UPGRADE",
        _rolling_upgrade,
        needs=("rolling_upgrade",),
        uses=("namenodes", "datanodes", "replicated_blocks", "ec_groups"),
        thresholds=(Threshold("age", "s", 7 * 86400, None),),
    ),
    Check(
        "HDFS_UPGRADE",
        _upgrade,
        needs=("namenodes",),
        uses=("datanodes", "replicated_blocks", "ec_groups"),
        thresholds=(Threshold("age", "s", 7 * 86400, None),),
    ),
    Check(
        "HDFS_VERSIONS",
        _versions,
        needs=("namenodes", "datanodes"),
        uses=("rolling_upgrade",),
        thresholds=(Threshold("age", "s", 3 * 86400, None),),
    ),
)
