"""ZK_DATA_LOST: a healthy ensemble has lost its data. Only a snapshot shows that, as all servers agree."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.servers import EMPTY_TREE_ZNODES
from bdops.components.zk.state import Server, SnapshotMark, ZkState, Zxid

SMALLEST_TREE = 20
"""In a smaller tree a few ordinary deletions are a large share."""
HALF_PERCENT = 50


def check_data_lost(state: ZkState, limits: Limits) -> Verdict | None:
    """Return None if there is no leader, or no snapshot to compare with."""
    leader = ensemble.leader(state)
    if leader is None or leader.zxid is None:
        return None
    if state.snapshot_marks:
        findings = list(_against_snapshots(leader, state.snapshot_marks, limits["znodes_lost"]))
    elif state.backups and state.backups.newest:
        findings = list(_started_empty_after_snapshot(leader, state))
    else:
        return None
    if not findings:
        return Verdict("the zxid and the size of the tree agree with the snapshots")
    worst = max(findings, key=lambda finding: finding.severity.rank)
    return Verdict(f"data was lost since snapshot {worst.object}", (worst,), advice=[_diagnose(leader, worst.object)])


def _against_snapshots(leader: Server, marks: tuple[SnapshotMark, ...], limit: Threshold) -> Iterator[Finding]:
    """An older snapshot counts too, so that the next snapshot of the wiped tree does not end the alert."""
    for mark in marks:
        is_newest, lost = mark is marks[0], _lost_percent(leader, mark)
        sizes = f"the tree has {leader.znodes} znodes, and snapshot {mark.id} has {mark.znodes:,}"
        if Zxid.of(leader.zxid or "0") < Zxid.of(mark.zxid) and (is_newest or lost >= HALF_PERCENT):
            detail = f"the zxid fell from {mark.zxid} in snapshot {mark.id} to {leader.zxid}"
            yield Finding(mark.id, Severity.CRITICAL, f"{detail}; {sizes}" if lost else detail)
        elif is_newest and (severity := limit.severity(lost)) is not Severity.OK:
            yield Finding(mark.id, severity, sizes)


def _lost_percent(leader: Server, mark: SnapshotMark) -> float:
    """Return the share of the snapshot's persistent znodes by which the tree has shrunk, or 0 if that is unknown."""
    if leader.znodes is None:
        return 0
    before, now = mark.znodes - EMPTY_TREE_ZNODES, max(0, leader.znodes - (leader.ephemerals or 0) - EMPTY_TREE_ZNODES)
    return max(0, 100 * (before - now) / before) if before >= SMALLEST_TREE else 0


def _started_empty_after_snapshot(leader: Server, state: ZkState) -> Iterator[Finding]:
    """A state without snapshot marks has the snapshot's time. A later election would have raised the epoch above 1."""
    backups = state.backups
    if not backups or not backups.newest or not backups.newest_at or leader.uptime_s is None:
        return
    elected_later = state.taken_at - timedelta(seconds=leader.uptime_s) > backups.newest_at
    if leader.mode == "leader" and elected_later and Zxid.of(leader.zxid or "0").epoch <= 1:
        detail = f"the ensemble started from nothing (zxid {leader.zxid}) after snapshot {backups.newest} was taken"
        yield Finding(backups.newest, Severity.CRITICAL, detail)


def _diagnose(leader: Server, snapshot: str) -> Advice:
    is_empty = leader.znodes is not None and leader.znodes <= EMPTY_TREE_ZNODES
    return Advice("zk.data.wiped" if is_empty else "zk.data.partly_lost", snapshot=snapshot)


CHECKS: tuple[Check[ZkState], ...] = (
    Check(
        "ZK_DATA_LOST",
        check_data_lost,
        needs=("servers",),
        uses=("backups",),
        thresholds=(Threshold("znodes_lost", "%", 75, 90),),
    ),
)
