"""Selections of servers, and upgrade status, that checks, gates and plans share."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.components.hdfs.state import DataNodeState, HdfsState, JournalNodeState, NameNodeState


def live_datanodes(state: HdfsState) -> list[DataNodeState]:
    return [d for d in state.datanodes or () if d.live]


def serving_datanodes(state: HdfsState) -> list[DataNodeState]:
    """Return the live DataNodes that are in service and have capacity."""
    return [d for d in live_datanodes(state) if d.admin_state == "normal" and d.capacity_bytes]


def active_namenodes(state: HdfsState) -> list[NameNodeState]:
    return [n for n in state.namenodes or () if n.state == "active"]


def active_version(state: HdfsState) -> str | None:
    """Return the Hadoop version of the active NameNode."""
    return next((n.version for n in active_namenodes(state)), None)


def failover_candidates(state: HdfsState) -> tuple[NameNodeState, ...]:
    """Return the NameNodes that may become active.

    An observer may not. One that is down is recognized by having no failover controller (HDFS-12943).
    """
    zkfc_hosts = {e.host for e in state.expected_of("zkfc")}
    without_zkfc = {e.name for e in state.expected_of("namenode") if zkfc_hosts and e.host not in zkfc_hosts}
    return tuple(
        n for n in state.namenodes or () if n.state != "observer" and not (n.error and n.instance in without_zkfc)
    )


def lagging_journalnodes(nodes: Sequence[JournalNodeState]) -> dict[str, tuple[int, int]]:
    """Map each JournalNode that has fewer edits than another to its last transaction and the newest of all."""
    last = {n.instance: n.last_txid for n in nodes if n.last_txid is not None}
    newest = max(last.values(), default=0)
    return {name: (txid, newest) for name, txid in last.items() if txid < newest}


def in_rolling_upgrade(state: HdfsState) -> bool:
    return bool(state.rolling_upgrade and state.rolling_upgrade.under_way)


def has_unfinalized_upgrade(state: HdfsState) -> bool:
    """Return whether a NameNode keeps the rollback data of an `-upgrade`. The DataNodes then keep theirs too."""
    return any(n.upgrade_finalized is False for n in state.namenodes or ())
