"""The reports of `bdops hdfs status`, `datanodes` and `blocks`."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from bdops.components.hdfs.facts.nodes import active_namenodes, live_datanodes
from bdops.components.hdfs.facts.safe_mode import diagnose_safe_mode, one_line, why_counts_invalid
from bdops.components.hdfs.facts.status import STALE_S, HdfsView, unresponsive_datanodes
from bdops.components.hdfs.facts.volumes import describe_usage_range
from bdops.components.hdfs.state import BlockState, DataNodeState, HdfsState, NameNodeState, instance_of
from bdops.core.report import Column, Report, Status, Table
from bdops.core.units import format_duration, plural

_NAMENODES = (
    Column("namenode"),
    Column("id"),
    Column("state"),
    Column("safe_mode", "safe mode"),
    Column("last_txid", "transaction", minor=True),
    Column("since_checkpoint", "since checkpoint", minor=True),
    Column("checkpoint_age_s", "checkpoint age", "s"),
    Column("heap_used_bytes", "heap", "bytes"),
    Column("heap_max_bytes", "of", "bytes", minor=True),
    Column("zkfc"),
    Column("up_s", "up", "s"),
    Column("version", minor=True),
    Column("problem"),
    Column("in_state_s", "in that state", "s", wide=True),
    Column("safe_mode_reason", wide=True),
)
_JOURNALS = (
    Column("journalnode"),
    Column("last_txid", "transaction"),
    Column("written_txid", "active wrote"),
    Column("behind_txns", "behind"),
    Column("out_of_sync", "out of sync", "bool"),
    Column("promised_epoch", "epoch", wide=True),
    Column("problem"),
)
_DATANODES = (
    Column("datanode"),
    Column("address", minor=True),
    Column("rack"),
    Column("state"),
    Column("contact_age_s", "heartbeat", "s"),
    Column("block_report_age_s", "block report", "s", minor=True),
    Column("capacity_bytes", "capacity", "bytes", minor=True),
    Column("used_bytes", "HDFS", "bytes"),
    Column("remaining_bytes", "left", "bytes"),
    Column("blocks"),
    Column("volumes", minor=True),
    Column("failed_volumes", "failed"),
    Column("version", wide=True),
    Column("instance", wide=True),
    Column("volume_use", "use of volumes", wide=True),
    Column("failed_paths", "failed volumes", wide=True),
    Column("problem"),
)
_BLOCKS = (
    Column("file"),
    Column("block"),
    Column("length_bytes", "size", "bytes"),
    Column("live", "replicas"),
    Column("wanted", "of"),
    Column("state"),
    Column("locations"),
    Column("leaving", "on leaving", wide=True),
    Column("striped", "erasure-coded", "bool", wide=True),
)


def status(state: HdfsState) -> Report:
    """Report the NameNodes, the JournalNodes and the counts of degraded blocks."""
    active = [n.instance for n in active_namenodes(state)]
    live = len(live_datanodes(state))
    facts: dict[str, Any] = {
        "nameservice": state.nameservice,
        "active": active[0] if len(active) == 1 else active or None,
        "live_datanodes": None if state.datanodes is None else live,
        "dead_datanodes": None if state.datanodes is None else len(state.datanodes) - live,
        **_block_facts(state),
        "_unread": dict(state.unread),
    }
    view = HdfsView(state)
    return Report(
        status=_status(state, active),
        summary=_summary(state, active, live),
        facts=facts,
        tables=(
            Table(name="namenodes", columns=_NAMENODES, rows=[_namenode_row(view, n) for n in state.namenodes or ()]),
            Table(name="journalnodes", columns=_JOURNALS, rows=_journal_rows(state), empty="no JournalNodes"),
        ),
    )


def _block_facts(state: HdfsState) -> dict[str, int | None]:
    blocks, groups = (None, None) if why_counts_invalid(state) else (state.replicated_blocks, state.ec_groups)
    return {
        "blocks": state.pending.total_blocks if state.pending else None,
        "under_replicated": blocks.low_redundancy if blocks else None,
        "missing": blocks.missing if blocks else None,
        "corrupt": blocks.corrupt if blocks else None,
        "ec_low_redundancy": groups.low_redundancy if groups else None,
        "ec_missing": groups.missing if groups else None,
        "pending_reconstruction": state.pending.reconstruction if state.pending else None,
    }


def _status(state: HdfsState, active: list[str]) -> Status:
    nodes = state.namenodes
    if not nodes or all(n.error for n in nodes):
        return "unknown"
    if len(active) != 1:
        return "critical"
    return "warning" if any(n.error or n.safe_mode for n in nodes) else "ok"


def _summary(state: HdfsState, active: list[str], live: int) -> str:
    if not active:
        return "no NameNode is active" if any(n.state for n in state.namenodes or ()) else "no NameNode responds"
    who = ", ".join(_host(a) for a in active)
    if state.datanodes is None:
        return f"{who} active; the DataNodes are unknown: {state.unread.get('datanodes', 'not collected')}"
    return f"{who} active, {live} of {plural(len(state.datanodes), 'DataNode')} live"


def _host(name: str) -> str:
    """Return the host of an instance name, such as `node1` of `prod/hdfs/node1/namenode`."""
    parts = name.split("/")
    return parts[2] if len(parts) > 2 else name


def _error_status(error_kind: str | None) -> str:
    """Return the status of a server with an error. A rejected login does not show whether it is down."""
    return "unknown" if error_kind == "refused" else "down"


def _namenode_row(view: HdfsView, node: NameNodeState) -> dict[str, Any]:
    def age_s(moment: datetime | None) -> float | None:
        return (view.state.taken_at - moment).total_seconds() if moment else None

    expected = view.by_name.get(node.instance)
    safe_mode_reason = safe_mode.detail if (safe_mode := diagnose_safe_mode(view, node)) else None
    since_checkpoint = None
    if node.last_txid is not None and node.checkpoint_txid is not None:
        since_checkpoint = max(0, node.last_txid - node.checkpoint_txid)
    return {
        "namenode": _host(node.instance),
        "id": expected.nn_id if expected else None,
        "state": node.state or _error_status(node.error_kind),
        "safe_mode": {None: "-", True: "on", False: "off"}[node.safe_mode],
        "last_txid": node.last_txid,
        "since_checkpoint": since_checkpoint,
        "checkpoint_age_s": age_s(node.checkpoint_at),
        "heap_used_bytes": node.heap_used_bytes,
        "heap_max_bytes": node.heap_max_bytes,
        "zkfc": _zkfc_status(view.state, _host(node.instance)),
        "up_s": age_s(node.started_at),
        "version": node.version,
        "problem": node.error or node.http_error or safe_mode_reason or one_line(node.not_ready_reason) or None,
        "in_state_s": age_s(node.state_since),
        "safe_mode_reason": safe_mode_reason,
    }


def _zkfc_status(state: HdfsState, host: str) -> str | None:
    for zkfc in state.zkfcs or ():
        if _host(zkfc.instance) == host:
            return _error_status(zkfc.error_kind) if zkfc.error else "up"
    return None


def _journal_rows(state: HdfsState) -> list[dict[str, Any]]:
    view = HdfsView(state)
    rows = []
    for j in state.journalnodes or ():
        stream = view.streams.get(j.instance)
        rows.append(
            {
                "journalnode": _host(j.instance),
                "last_txid": j.last_txid,
                "written_txid": stream.written_txid if stream else None,
                "behind_txns": stream.behind_txns if stream else None,
                "out_of_sync": stream.out_of_sync if stream else None,
                "promised_epoch": j.promised_epoch,
                "problem": j.error or j.http_error or (view.why_not_in_sync(j.instance) if stream else None),
            }
        )
    return rows


def datanodes(state: HdfsState, *, with_problems: bool = False) -> Report:
    """List the DataNodes, including those of the inventory that the NameNode does not know."""
    if state.datanodes is None:
        why = state.unread.get("datanodes", "not collected")
        return Report(status="unknown", summary=f"the DataNodes are unknown: {why}")
    view = HdfsView(state)
    unresponsive = unresponsive_datanodes(state)
    rows = [_datanode_row(state, d) for d in state.datanodes]
    rows = [row | {"problem": row["problem"] or unresponsive.get(row["instance"])} for row in rows]
    seen = {e.name for d in state.datanodes if (e := instance_of(state, d))}
    rows += [
        {
            "datanode": e.host,
            "address": f"{e.address}:{e.port}",
            "rack": e.rack,
            "state": "missing",
            "instance": e.name,
            "problem": view.why_unknown(e.name),
        }
        for e in state.expected_of("datanode")
        if e.name not in seen
    ]
    bad = [r for r in rows if r["state"] != "live" or r.get("failed_volumes") or r.get("problem")]
    return Report(
        status="warning" if bad else "ok",
        summary=f"{sum(1 for d in state.datanodes if d.live)} of {plural(len(rows), 'DataNode')} live",
        tables=(
            Table(
                name="datanodes",
                columns=_DATANODES,
                rows=bad if with_problems else rows,
                empty="no DataNode has a problem" if with_problems else "no DataNodes",
            ),
        ),
    )


def _datanode_row(state: HdfsState, d: DataNodeState) -> dict[str, Any]:
    expected = instance_of(state, d)
    life = "live" if d.live else "dead"
    unknown = "not in the inventory" if expected is None and state.expected is not None else None
    silent_s = (d.contact_age_s or 0) if d.live else 0
    stale = f"last heartbeat {format_duration(silent_s)} ago" if silent_s >= STALE_S else None
    return {
        "datanode": expected.host if expected else d.hostname,
        "address": f"{d.address}:{d.port}",
        "rack": d.rack,
        "state": life if d.admin_state == "normal" else f"{d.admin_state.replace('_', ' ')}, {life}",
        "contact_age_s": d.contact_age_s,
        "block_report_age_s": d.block_report_age_s,
        "capacity_bytes": d.capacity_bytes,
        "used_bytes": d.used_bytes,
        "remaining_bytes": d.remaining_bytes,
        "blocks": d.blocks,
        "volumes": len(d.volumes),
        "failed_volumes": d.failed_volume_count,
        "version": d.version,
        "instance": expected.name if expected else None,
        "volume_use": describe_usage_range(d),
        "failed_paths": ", ".join(d.failed_volumes) or None,
        "problem": d.probe or unknown or stale,
    }


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockFilter:
    """Selects the blocks that match any of the set flags, or all blocks if none is set."""

    under_replicated: bool = False
    missing: bool = False
    corrupt: bool = False

    def matches(self, block: BlockState) -> bool:
        return (
            not (self.under_replicated or self.missing or self.corrupt)
            or (self.under_replicated and block.under_replicated and not block.missing)
            or (self.missing and block.missing)
            or (self.corrupt and (block.corrupt or bool(block.corrupt_on)))
        )

    def describe(self) -> str:
        """Name the selected blocks, as in "missing or corrupt blocks"."""
        flags = {"under-replicated": self.under_replicated, "missing": self.missing, "corrupt": self.corrupt}
        return f"{' or '.join(kind for kind, selected in flags.items() if selected)} blocks".lstrip()


def blocks(source: Iterable[BlockState], only: BlockFilter) -> Report:
    """List the blocks lazily, so that the table streams."""
    rows = (_block_row(b) for b in source if only.matches(b))
    return Report(tables=(Table(name="blocks", columns=_BLOCKS, rows=rows, empty=f"no {only.describe()}"),))


def _block_row(b: BlockState) -> dict[str, Any]:
    return {
        "file": b.file,
        "block": b.block,
        "length_bytes": b.length_bytes,
        "live": b.live,
        "wanted": b.wanted,
        "state": block_status(b),
        "locations": " ".join(b.locations) or None,
        "leaving": b.leaving,
        "striped": b.striped,
    }


def block_status(block: BlockState) -> str:
    if block.corrupt:
        return "corrupt"
    if block.being_written:
        return "being written"
    if block.missing:
        return "missing"
    return "under-replicated" if block.under_replicated else "ok"
