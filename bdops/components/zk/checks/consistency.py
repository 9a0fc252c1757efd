"""ZK_DATA_DIFFERS: all servers have the same data. Clients read from each server, and any of them may become leader."""

from __future__ import annotations

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Limits, Severity, Threshold, Verdict
from bdops.components.zk.checks.findings import server_finding
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import (
    LOST_PERCENT,
    digest_mismatches,
    diverged_trees,
    only_ephemerals_differ,
    synced_servers,
    znodes_missing,
)
from bdops.components.zk.state import ZkState
from bdops.core.units import plural


def check_data_differs(state: ZkState, limits: Limits) -> Verdict | None:
    """Return None if fewer than two servers report their znode count."""
    missing = znodes_missing(state)
    if len(missing) < 2:
        return None
    limit = limits["znodes_missing"]
    metrics = (limit.metric(max(missing.values())),)
    znodes = {s.name: s.znodes or 0 for s in state.servers or ()}
    largest = max(missing, key=lambda name: znodes[name])
    smaller = {
        name: server_finding(
            name, severity, f"{plural(znodes[name], 'znode')}, but {short_name(largest)} has {znodes[largest]}"
        )
        for name, percent in missing.items()
        if (severity := limit.severity(percent)) is not Severity.OK
    }
    diverged = tuple(
        server_finding(name, Severity.WARNING, evidence)
        for name, evidence in _diverged(state).items()
        if name not in smaller
    )
    if smaller:
        summary = f"{plural(len(smaller), 'server')} with less data than {short_name(largest)}"
        return Verdict(summary, (*smaller.values(), *diverged), metrics)
    if diverged:
        return Verdict(
            f"the data of {plural(len(diverged), 'server')} has diverged", diverged, metrics, advice=[_diagnose(state)]
        )
    return Verdict(f"{plural(len(missing), 'server')} with trees of similar size", metrics=metrics)


def _diverged(state: ZkState) -> dict[str, str]:
    """Return the servers whose data differs from the majority's, with the evidence."""
    digests = {
        name: f"digest mismatch after {plural(count, 'write')}" for name, count in digest_mismatches(state).items()
    }
    return {**digests, **diverged_trees(state)}


def _diagnose(state: ZkState) -> Advice | None:
    """Advise a resync only if a voter may stop and it is known which servers are wrong."""
    votes, in_sync = ensemble.votes(state), synced_servers(state)
    servers = [s for s in state.servers or () if s.name in in_sync]
    if votes is None or votes.spare(in_sync) < 1 or any(s.ephemerals is None for s in servers):
        return None
    if only_ephemerals_differ(state):
        znodes = {s.name: s.znodes for s in servers if s.znodes is not None}
        first = min(diverged_trees(state))
        second = min(name for name, count in znodes.items() if count != znodes[first])
        return Advice("zk.data.ephemerals_differ", server=short_name(first), other=short_name(second))
    return _diagnose_minority(state, len(in_sync))


def _diagnose_minority(state: ZkState, in_sync: int) -> Advice | None:
    leader, diverged = ensemble.leader(state), _diverged(state)
    if leader is None or len(diverged) * 2 >= in_sync:
        return None
    if leader.name not in diverged:
        return Advice("zk.data.follower_diverged", servers=sorted(map(short_name, diverged)))
    # With several diverged servers, another of them might become leader and be copied from.
    return Advice("zk.data.leader_diverged", server=short_name(leader.name)) if len(diverged) == 1 else None


CHECKS: tuple[Check[ZkState], ...] = (
    Check(
        "ZK_DATA_DIFFERS",
        check_data_differs,
        needs=("servers",),
        thresholds=(Threshold("znodes_missing", "%", LOST_PERCENT, 50),),
    ),
)
