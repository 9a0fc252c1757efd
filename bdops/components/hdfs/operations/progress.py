"""Decide from a state and the job's baseline whether an action has taken effect."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from bdops.components.hdfs.facts.safe_mode import why_counts_invalid
from bdops.components.hdfs.facts.status import HdfsView
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_duration, plural
from bdops.plugin.driver import DONE, Progress, pending

CLOCK_SLACK_S = 1.5
"""Uptimes are whole seconds, and the NameNode's clock is read to the second."""
RESTART_SLACK_S = 5.0
"""A DataNode has restarted if its start time is later than the baseline's by more than this."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Failover:
    """The step argument that names the NameNode to activate. None means any standby that is ready."""

    to: str | None = None


def baseline(view: HdfsView) -> dict[str, Any]:
    """Return the values to compare with later: the NameNode's counts, and each DataNode's blocks, failed volumes and
    start.
    """
    state = view.state
    values: dict[str, Any] = {
        "unheard": sorted(n for n, s in view.statuses.items() if s.availability == "unheard"),
        "blocks": {n: d.blocks for n, d in view.datanodes.items() if d.live},
        "failed_volumes": {n: d.failed_volume_count for n, d in view.datanodes.items() if d.live},
        "started_at": {
            n: (state.taken_at - timedelta(seconds=p.uptime_s)).timestamp()
            for n, p in view.probes.items()
            if p.uptime_s is not None
        },
    }
    if state.replicated_blocks is not None:
        values["low_redundancy"] = state.replicated_blocks.low_redundancy
        values["missing"] = state.replicated_blocks.missing
    if state.ec_groups is not None:
        values["ec_low_redundancy"] = state.ec_groups.low_redundancy
        values["ec_missing"] = state.ec_groups.missing
    if state.pending is not None:
        values["pending"] = state.pending.reconstruction
        values["total_blocks"] = state.pending.total_blocks
    if view.last_txid is not None:
        values["last_txid"] = view.last_txid
    return values


def verify_started(view: HdfsView, name: str, before: Mapping[str, Any]) -> Progress:
    """Return whether an instance has fully recovered from a restart or start."""
    expected = view.by_name.get(name)
    if expected is None:
        return pending(f"{name}, which is not in the inventory")
    if expected.role == "datanode":
        return datanode_recovered(view, name, before)
    verifiers = {
        "journalnode": _journalnode,
        "zkfc": _zkfc,
        "namenode": _namenode,
    }
    awaited = verifiers[expected.role](view, name)
    return pending(awaited) if awaited else DONE


def failed_over(view: HdfsView, step: Step) -> Progress:
    """Return done when exactly one NameNode is active: the requested one, or else any but the step's own."""
    if len(view.active) != 1:
        return pending(f"one active NameNode ({len(view.active)} are)")
    active = view.active[0]
    wanted = step_arguments(step, Failover).to
    if wanted:
        return DONE if active == wanted else pending(f"{wanted} to become active")
    name = step.instance or ""
    own = view.partner(name, "namenode") if name in view.by_name and view.by_name[name].role == "zkfc" else name
    return pending(f"a NameNode other than {own} to become active") if active == own else DONE


def shut_down(view: HdfsView, name: str, before: Mapping[str, Any]) -> Progress:
    """Return done when the DataNode has exited, or has been restarted by its service manager and has recovered."""
    probe = view.probes.get(name)
    # After a shutdown request, a refused connection is enough, even if the last heartbeat is recent.
    if view.availability(name) == "down" or (probe is not None and probe.error_kind == "not_running"):
        return DONE
    started_before = before.get("started_at", {}).get(name)
    if probe is not None and probe.uptime_s is not None and started_before is not None:
        started = view.state.taken_at.timestamp() - probe.uptime_s
        if started > started_before + RESTART_SLACK_S:
            return datanode_recovered(view, name, before)
    return pending("the DataNode to notify its writers and exit")


def journalnode_in_sync(view: HdfsView, name: str, before: Mapping[str, Any]) -> Progress:
    """Return done when the JournalNode writes a new segment and has caught up with the baseline."""
    why = view.why_not_in_sync(name)
    if why:
        return pending(f"the JournalNode to be in sync: {why}")
    node = view.journalnodes[name]
    if node.txns_written is None or node.last_txid is None:
        return pending(f"the JournalNode to report its last transaction: {node.http_error or 'not reported'}")
    wanted = before.get("last_txid", 0)
    if node.last_txid < wanted:
        return pending(f"the JournalNode to reach transaction {wanted}; it has {node.last_txid}")
    return DONE


def _journalnode(view: HdfsView, name: str) -> str | None:
    node = view.journalnodes.get(name)
    return "the JournalNode to respond" if node is None or node.error or node.promised_epoch is None else None


def _zkfc(view: HdfsView, name: str) -> str | None:
    node = view.zkfcs.get(name)
    if node is None or node.error:
        return "the failover controller to respond"
    return None if len(view.active) == 1 else f"one active NameNode ({len(view.active)} are)"


def _namenode(view: HdfsView, name: str) -> str | None:
    node = view.namenodes.get(name)
    if node is None or node.error or node.state in (None, "initializing"):
        return "the NameNode to respond and report its HA state"
    if node.state != "observer":
        why = view.why_not_ready(name) or view.why_not_reported(name)
    elif node.safe_mode is not False:
        return "the observer to leave safe mode"
    else:
        why = view.why_not_reported(name)
    return f"the NameNode to be ready: {why}" if why else None


def datanode_recovered(view: HdfsView, name: str, before: Mapping[str, Any]) -> Progress:
    """Return done when the DataNode is live, has reported its blocks and volumes, and no new block is degraded."""
    why = _datanode(view, name, before) or _new_degradation(view, before)
    return pending(why) if why else DONE


def _datanode(view: HdfsView, name: str, before: Mapping[str, Any]) -> str | None:
    record, probe = view.datanodes.get(name), view.probes.get(name)
    status = view.statuses.get(name)
    if record is None or status is None or not record.live:
        return "the DataNode to register with the NameNode"
    if status.availability != "up":
        return f"the DataNode to serve: {status.why}"
    if probe is None or probe.uptime_s is None:
        return "the DataNode to report its uptime"
    age_s = record.block_report_age_s
    if age_s is None or age_s > probe.uptime_s + CLOCK_SLACK_S:
        last = "none yet" if age_s is None else f"the last one is {format_duration(age_s)} old"
        return f"a full block report since its start {format_duration(probe.uptime_s)} ago ({last})"
    wanted = _expected_blocks(view, name, before)
    if record.blocks < wanted and (_is_replicating(view, before) or _new_degradation(view, before)):
        return f"{wanted} blocks to be reported; {record.blocks} are"
    failed = record.failed_volume_count - before.get("failed_volumes", {}).get(name, 0)
    return f"{plural(failed, 'volume')} that failed at startup to be repaired" if failed > 0 else None


def _is_replicating(view: HdfsView, before: Mapping[str, Any]) -> bool:
    """Return whether more blocks are pending replication than in the baseline, or whether that is unknown.

    If none is pending or under-replicated, the blocks that a DataNode no longer reports were excess replicas. While
    older under-replication is being repaired, the falling counts can hide new damage, so nothing may be pending at all.
    """
    state = view.state
    if state.pending is None or why_counts_invalid(state):
        return True
    gaps = any(c.low_redundancy for c in (state.replicated_blocks, state.ec_groups) if c)
    return state.pending.reconstruction > (0 if gaps else before.get("pending", 0))


def _expected_blocks(view: HdfsView, name: str, before: Mapping[str, Any]) -> int:
    """Return how many blocks the DataNode must report, allowing for files that were deleted since the baseline."""
    had = int(before.get("blocks", {}).get(name, 0))
    then, pending_now = before.get("total_blocks"), view.state.pending
    now = pending_now.total_blocks if pending_now else None
    share = min(1.0, now / then) if then and now is not None else 1.0
    return int(had * share * view.rules.blocks_share)


def _new_degradation(view: HdfsView, before: Mapping[str, Any]) -> str | None:
    for kind, now, prefix in (
        ("blocks", view.state.replicated_blocks, ""),
        ("erasure-coded groups", view.state.ec_groups, "ec_"),
    ):
        if now is None:
            return f"the counts of {kind}, which are unknown"
        for what, value in (("missing", now.missing), ("low_redundancy", now.low_redundancy)):
            was = before.get(f"{prefix}{what}", 0)
            if value > was:
                return (
                    f"{value} {'missing' if what == 'missing' else 'under-replicated'} {kind} to recover "
                    f"({was} at the start)"
                )
    return None
