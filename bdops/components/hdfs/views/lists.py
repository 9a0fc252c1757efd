"""The lists of HDFS: states and blocks in, reports out. Pure; the blocks' table is as lazy as its blocks."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from bdops.components.hdfs.facts.safe_mode import one_line, safe_mode_of, uncounted
from bdops.components.hdfs.facts.status import STALE_S, HdfsView, unresponsive_datanodes
from bdops.components.hdfs.facts.volumes import spread
from bdops.components.hdfs.state import BlockState, DataNodeState, HdfsState, instance_of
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
    Column("live", "copies"),
    Column("wanted", "of"),
    Column("state"),
    Column("locations"),
    Column("leaving", "on leaving", wide=True),
    Column("striped", "erasure-coded", "bool", wide=True),
)


def status(state: HdfsState) -> Report:
    """Who is active, how the namespace and its journal stand, and what is wrong with the data, in numbers."""
    nodes = state.namenodes or ()
    active = [n.instance for n in nodes if n.state == "active"]
    live = [d for d in state.datanodes or () if d.live]
    blocks, groups = (None, None) if uncounted(state) else (state.replicated_blocks, state.ec_groups)
    facts: dict[str, Any] = {
        "nameservice": state.nameservice,
        "active": active[0] if len(active) == 1 else active or None,
        "live_datanodes": len(live) if state.datanodes is not None else None,
        "dead_datanodes": sum(1 for d in state.datanodes if not d.live) if state.datanodes is not None else None,
        "blocks": state.pending.total_blocks if state.pending else None,
        "under_replicated": blocks.low_redundancy if blocks else None,
        "missing": blocks.missing if blocks else None,
        "corrupt": blocks.corrupt if blocks else None,
        "ec_low_redundancy": groups.low_redundancy if groups else None,
        "ec_missing": groups.missing if groups else None,
        "pending_reconstruction": state.pending.reconstruction if state.pending else None,
        "_unread": dict(state.unread),
    }
    return Report(
        status=_status(state, active),
        summary=_summary(state, active, len(live)),
        facts=facts,
        tables=(
            Table(name="namenodes", columns=_NAMENODES, rows=_namenode_rows(state)),
            Table(name="journalnodes", columns=_JOURNALS, rows=_journal_rows(state), empty="no JournalNodes"),
        ),
    )


def _status(state: HdfsState, active: list[str]) -> Status:
    nodes = state.namenodes
    if not nodes or all(n.error for n in nodes):
        return "unknown"
    if len(active) != 1:
        return "critical"
    return "warning" if any(n.error or n.safe_mode for n in nodes) else "ok"


def _summary(state: HdfsState, active: list[str], live: int) -> str:
    if not active:
        return state.NO_LEADER if any(n.state for n in state.namenodes or ()) else "no NameNode answers"
    who = ", ".join(_short(a) for a in active)
    if state.datanodes is None:
        return f"{who} active; the DataNodes are not known: {state.unread.get('datanodes', 'absent from the state')}"
    return f"{who} active, {live} of {plural(len(state.datanodes), 'DataNode')} live"


def _short(name: str) -> str:
    """`node1` of `prod/hdfs/node1/namenode`."""
    parts = name.split("/")
    return parts[2] if len(parts) > 2 else name


def _unheard(error_kind: str | None) -> str:
    """Who was not let in does not know whether a server is down."""
    return "unknown" if error_kind == "refused" else "down"


def _namenode_rows(state: HdfsState) -> list[dict[str, Any]]:
    ids = {e.name: e.nn_id for e in state.expected_of("namenode")}
    controllers = {_short(z.instance): z for z in state.zkfcs or ()}
    view = HdfsView(state)
    rows = []
    for n in state.namenodes or ():
        why_safe = safe.detail if (safe := safe_mode_of(view, n)) else None
        zkfc = controllers.get(_short(n.instance))
        behind = None
        if n.last_txid is not None and n.checkpoint_txid is not None:
            behind = max(0, n.last_txid - n.checkpoint_txid)
        rows.append(
            {
                "namenode": _short(n.instance),
                "id": ids.get(n.instance),
                "state": n.state or _unheard(n.error_kind),
                "safe_mode": "-" if n.safe_mode is None else "on" if n.safe_mode else "off",
                "last_txid": n.last_txid,
                "since_checkpoint": behind,
                "checkpoint_age_s": (state.taken_at - n.checkpoint_at).total_seconds() if n.checkpoint_at else None,
                "heap_used_bytes": n.heap_used_bytes,
                "heap_max_bytes": n.heap_max_bytes,
                "zkfc": None if zkfc is None else _unheard(zkfc.error_kind) if zkfc.error else "up",
                "up_s": (state.taken_at - n.started_at).total_seconds() if n.started_at else None,
                "version": n.version,
                "problem": n.error or n.http_error or why_safe or one_line(n.not_ready_reason) or None,
                "in_state_s": (state.taken_at - n.state_since).total_seconds() if n.state_since else None,
                "safe_mode_reason": why_safe,
            }
        )
    return rows


def _journal_rows(state: HdfsState) -> list[dict[str, Any]]:
    view = HdfsView(state)
    rows = []
    for j in state.journalnodes or ():
        stream = view.streams.get(j.instance)
        rows.append(
            {
                "journalnode": _short(j.instance),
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
    """One row a DataNode, those of the inventory that the NameNode does not know included."""
    if state.datanodes is None:
        why = state.unread.get("datanodes", "absent from the state")
        return Report(status="unknown", summary=f"the DataNodes are not known: {why}")
    view = HdfsView(state)
    hanging = unresponsive_datanodes(state)
    rows = [_datanode_row(state, d) for d in state.datanodes]
    rows = [row | {"problem": row["problem"] or hanging.get(row["instance"])} for row in rows]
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
    stale = f"last heard of {format_duration(silent_s)} ago" if silent_s >= STALE_S else None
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
        "volume_use": spread(d),
        "failed_paths": ", ".join(d.failed_volumes) or None,
        "problem": d.probe or unknown or stale,
    }


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockFilter:
    """Which blocks are wanted: those of which any is true; all when none is set."""

    under_replicated: bool = False
    missing: bool = False
    corrupt: bool = False

    def takes(self, block: BlockState) -> bool:
        return (
            not (self.under_replicated or self.missing or self.corrupt)
            or (self.under_replicated and block.under_replicated and not block.missing)
            or (self.missing and block.missing)
            or (self.corrupt and (block.corrupt or bool(block.corrupt_on)))
        )


def blocks(found: Iterable[BlockState], only: BlockFilter) -> Report:
    """The blocks as they come."""
    rows = (_block_row(b) for b in found if only.takes(b))
    return Report(tables=(Table(name="blocks", columns=_BLOCKS, rows=rows, empty="no blocks"),))


def _block_row(b: BlockState) -> dict[str, Any]:
    return {
        "file": b.file,
        "block": b.block,
        "length_bytes": b.length_bytes,
        "live": b.live,
        "wanted": b.wanted,
        "state": block_word(b),
        "locations": " ".join(b.locations) or None,
        "leaving": b.leaving,
        "striped": b.striped,
    }


def block_word(block: BlockState) -> str:
    """One word for how a block is."""
    if block.corrupt:
        return "corrupt"
    if block.being_written:
        return "being written"
    if block.missing:
        return "missing"
    return "under-replicated" if block.under_replicated else "ok"
