"""DORIS_COMPACTION and DORIS_TABLET_COUNTS: the compaction backlog and the number of tablets on each BE."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import not_reported, without_master_metrics
from bdops.components.doris.state import (
    Backend,
    DorisState,
    short_name,
)

FLOOD_STAGE_PERCENT = 90
"""The default of a BE's `storage_flood_stage_usage_percent`, above which it stops compacting."""
MANY_LOADS = 900
"""A database with this many loads in 15 minutes receives one per second."""
EMPTY_SHARE, MIN_PEER_TABLETS, FILL_TIME_S = 0.02, 100, 6 * 3600
"""A BE counts as empty if it has this share of its peers' tablets after running for this long."""
SURPLUS_MARGIN = 10_000


def check_compaction(state: DorisState, limits: Limits) -> Verdict | None:
    if state.backends == ():
        return None
    master = facts.master_metrics(state)
    if master is None:
        return without_master_metrics(state)
    # The master keeps the last score of a dead BE.
    dead = {be.instance or be.address for be in state.backends or () if not be.alive}
    scores = {name: score for name, score in master.compaction.items() if name not in dead}
    if not scores:
        return not_reported(state, "DORIS_COMPACTION", "compaction scores")
    findings = tuple(
        Finding(
            short_name(name), severity, f"a tablet has a compaction score of {score}", (name,) if "/" in name else ()
        )
        for name, score in sorted(scores.items())
        if (severity := limits["score"].severity(score)) is not Severity.OK
    )
    highest = max(scores.values())
    advice = _diagnose_compaction(state, {finding.object for finding in findings})
    return Verdict(
        f"the highest compaction score is {highest}", findings, (limits["score"].metric(highest),), advice=[advice]
    )


def _diagnose_compaction(state: DorisState, behind: Collection[str]) -> Advice | None:
    altering = [job for job in state.jobs or () if job.kind in ("schema change", "rollup") and job.state == "RUNNING"]
    if altering:
        return Advice("doris.compaction.schema_change", tables=[f"{job.database}.{job.name}" for job in altering])
    if full := [
        be.name for be in state.backends or () if be.name in behind and (be.fullest_percent or 0) >= FLOOD_STAGE_PERCENT
    ]:
        return Advice("doris.compaction.disk_full", servers=full)
    busiest = max(state.loads or (), key=lambda loads: loads.done or 0, default=None)
    if busiest and (busiest.done or 0) >= MANY_LOADS:
        return Advice("doris.compaction.many_loads", database=busiest.database, count=busiest.done)
    return None


def check_tablet_counts(state: DorisState, limits: Limits) -> Verdict | None:
    backends = [be for be in state.backends or () if be.alive and not be.shares_storage]
    if not backends:
        return None
    surplus, empty = _surplus_findings(state, backends), list(_empty_findings(state))
    crowded = [
        Finding(be.name, severity, f"has {be.tablets:,} tablets", be.blames)
        for be in backends
        if (severity := limits["tablets"].severity(be.tablets)) is not Severity.OK
    ]
    advice = [
        Advice("doris.tablet_counts.surplus") if surplus else None,
        Advice("doris.tablet_counts.too_many") if crowded else None,
    ]
    if empty:
        advice.append(
            Advice("doris.balance.disabled") if facts.disabled_balancer(state) else Advice("doris.tablet_counts.empty")
        )
    counts = [be.tablets for be in backends]
    summary = f"the BEs have {min(counts):,} to {max(counts):,} tablets each"
    return Verdict(summary, (*surplus, *crowded, *empty), (limits["tablets"].metric(max(counts)),), advice=advice)


def _surplus_findings(state: DorisState, backends: Sequence[Backend]) -> list[Finding]:
    """Where the replica counts of the tables are unknown, each tablet is assumed to have three."""
    if not state.databases:
        return []
    stored = sum(be.tablets for be in backends)
    reported = sum(quota.used for quota in state.quotas or () if quota.kind == "replica")
    needed = max(reported, facts.SAFE_REPLICAS * sum(db.tablets for db in state.databases))
    if stored <= 2 * needed + SURPLUS_MARGIN:
        return []
    return [Finding("the BEs", Severity.WARNING, f"store {stored:,} replicas, but the tables need about {needed:,}")]


def _empty_findings(state: DorisState) -> Iterator[Finding]:
    targets = [be for be in facts.replica_targets(state) if be.fullest_percent is not None and not be.shares_storage]
    for be in targets:
        peers = [peer.tablets for peer in targets if peer.group == be.group and peer is not be]
        average = sum(peers) // max(1, len(peers))
        if (
            average >= MIN_PEER_TABLETS
            and be.tablets < average * EMPTY_SHARE
            and facts.age_s(state, be.started_at) >= FILL_TIME_S
        ):
            detail = f"has {be.tablets:,} tablets, while the others in its group have {average:,} each"
            if setting := facts.disabled_balancer(state):
                yield Finding(be.name, Severity.WARNING, f"{detail}; {setting} is on")
            else:
                yield Finding(be.name, Severity.WARNING, detail, be.blames)


CHECKS = (
    Check(
        "DORIS_COMPACTION",
        check_compaction,
        needs=("figures",),
        uses=("jobs", "loads", "backends"),
        thresholds=(Threshold("score", "", 100, 500),),
    ),
    Check(
        "DORIS_TABLET_COUNTS",
        check_tablet_counts,
        needs=("backends",),
        uses=("databases", "quotas"),
        thresholds=(Threshold("tablets", "", 500_000, None),),
    ),
)
