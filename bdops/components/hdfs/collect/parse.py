"""What the JMX beans of Hadoop's servers mean: pure functions from their attributes."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from bdops.components.hdfs.state import JournalStream, Leaving, Pending, RollingUpgrade, SlowServer
from bdops.errors import StateUnknown

Bean = Mapping[str, Any]

# FSNamesystem is a metrics source, and metrics are seen through a cache of one period (ten seconds by default);
# FSNamesystemState and NameNodeInfo are not. Only what changes slowly is taken from FSNamesystem.
NAMENODE_INFO = "Hadoop:service=NameNode,name=NameNodeInfo"
DATANODE_INFO = "Hadoop:service=DataNode,name=DataNodeInfo"
NAMESYSTEM_STATE = "Hadoop:service=NameNode,name=FSNamesystemState"
NAMESYSTEM = "Hadoop:service=NameNode,name=FSNamesystem"
NAMENODE_STATUS = "Hadoop:service=NameNode,name=NameNodeStatus"
JVM = "Hadoop:service=NameNode,name=JvmMetrics"
MEMORY = "java.lang:type=Memory"
RUNTIME = "java.lang:type=Runtime"
EC_GROUPS = "Hadoop:service=NameNode,name=ECBlockGroupsState"
ROUTER = "Hadoop:service=Router,name=FederationState"
STARTUP = "Hadoop:service=NameNode,name=StartupProgress"
RPC_ACTIVITY = "Hadoop:service=NameNode,name=RpcActivityForPort*"
"""One for each RPC port: that of clients, and that of DataNodes and failover controllers where these have their own."""


def journal_bean(journal: str) -> str:
    return f"Hadoop:service=JournalNode,name=Journal-{journal}"


@dataclass(frozen=True, slots=True)
class NodeFacts:
    """What NameNodeInfo's LiveNodes says of a DataNode that the RPC report does not."""

    contact_age_s: float | None
    failed_volumes: tuple[str, ...]
    failed_volume_count: int
    leaving: Leaving | None = None


def live_nodes(info: Bean) -> dict[str, NodeFacts]:
    """By address and data port, which every Hadoop tells (the uuid since 3.5 only). Ages are by the server's clock."""
    leaving = {
        str(node.get("xferaddr")): _leaving(node)
        for key in ("DecomNodes", "EnteringMaintenanceNodes")
        for node in _inner(info, key, {}).values()
    }
    facts = {}
    for node in _inner(info, "LiveNodes", {}).values():
        failed = tuple(node.get("failedStorageIDs") or ())
        age_s = node.get("lastContact")
        facts[str(node.get("xferaddr"))] = NodeFacts(
            contact_age_s=None if age_s is None else float(age_s),
            failed_volumes=tuple(_path(f) for f in failed),
            failed_volume_count=int(node.get("volfails", len(failed))),
            leaving=leaving.get(str(node.get("xferaddr"))),
        )
    return facts


def _leaving(node: Bean) -> Leaving:
    """How far a DataNode is with leaving; the time it takes is told since Hadoop 3.5."""
    only = node.get("decommissionOnlyReplicas", node.get("maintenanceOnlyReplicas"))
    for_ms = node.get("decommissionDuration")
    return Leaving(
        low_redundancy=_int(node.get("underReplicatedBlocks")),
        only_copies=_int(only),
        open_files=_int(node.get("underReplicateInOpenFiles")),
        for_s=None if for_ms is None else float(for_ms) / 1000,
    )


_STARTS_WITH = (("LoadingFsImage", "its image"), ("LoadingEdits", "its edits"), ("SavingCheckpoint", "a checkpoint"))


def starting(progress: Bean) -> str | None:
    """What a NameNode that starts is at; None when it has loaded all.

    Its web server answers from the first second on; its RPC port is opened when image and edits are loaded, which may
    take hours (NameNode.initialize, StartupProgressMetrics).
    """
    for phase, what in _STARTS_WITH:
        share = progress.get(f"{phase}PercentComplete")
        if share is not None and float(share) < 1:
            verb = "writes" if phase == "SavingCheckpoint" else "loads"
            return f"it {verb} {what} ({int(100 * float(share))}% done)"
    return None


def rpc_queue(ports: Iterable[Bean]) -> tuple[float | None, int | None]:
    """Of the RPC port with the longest wait: how long calls waited on average of late (ms), and how many wait now."""
    told = [
        (float(p["RpcQueueTimeAvgTime"]), _int(p.get("CallQueueLength"))) for p in ports if "RpcQueueTimeAvgTime" in p
    ]
    return max(told, key=lambda t: t[0], default=(None, None))


def txids(info: Bean) -> tuple[int | None, int | None]:
    """The last transaction written or applied, and that of the newest checkpoint."""
    inner = _inner(info, "JournalTransactionInfo", {})
    return _int(inner.get("LastAppliedOrWrittenTxId")), _int(inner.get("MostRecentCheckpointTxId"))


def failed_name_dirs(info: Bean) -> tuple[str, ...] | None:
    """None where the NameNode does not tell how its directories are."""
    status = _inner(info, "NameDirStatuses", None)
    return None if status is None else tuple(sorted(status.get("failed", {})))


def rolling_upgrade(info: Bean) -> RollingUpgrade:
    """`RollingUpgradeStatus` is null while none is under way."""
    status = info.get("RollingUpgradeStatus")
    if not status:
        return RollingUpgrade(under_way=False)
    started_ms = _int(status.get("startTime"))
    return RollingUpgrade(
        under_way=not int(status.get("finalizeTime", 0)),
        rollback_image=bool(status.get("createdRollbackImages")),
        started_at=from_ms(started_ms) if started_ms else None,
    )


def block_pools(datanode: Bean) -> dict[str, set[str]]:
    """The NameNodes' hosts by block pool, from a DataNode's DataNodeInfo (DataNode.getNamenodeAddresses)."""
    found: dict[str, set[str]] = {}
    for host, pool in _inner(datanode, "NamenodeAddresses", {}).items():
        if pool:  # none before the first handshake with that NameNode
            found.setdefault(str(pool), set()).add(str(host))
    return found


def checkpoint_at(namesystem: Bean) -> datetime | None:
    """When the newest checkpoint was made; None when the NameNode knows of none."""
    milliseconds = _int(namesystem.get("LastCheckpointTime"))
    return from_ms(milliseconds) if milliseconds else None


def edits_age_s(namesystem: Bean) -> float | None:
    """Since when a standby has read no edits; 0 on an active one. It reads some every two minutes, also when nobody
    writes, for the rolling of the edit log is one (EditLogTailer)."""
    milliseconds = _int(namesystem.get("MillisSinceLastLoadedEdits"))
    return None if milliseconds is None else milliseconds / 1000


def pending(state: Bean) -> Pending:
    """Work before the NameNode, from FSNamesystemState. Hadoop 2 names the copies that are being made otherwise."""
    copies = state.get("PendingReconstructionBlocks", state.get("PendingReplicationBlocks"))
    if copies is None:
        raise StateUnknown("FSNamesystemState does not say how many copies are being made")
    return Pending(
        reconstruction=int(copies),
        deletion=int(state["PendingDeletionBlocks"]),
        total_blocks=int(state["BlocksTotal"]),
        total_files=_int(state.get("FilesTotal")),
    )


def nodes_out_of_service(state: Bean) -> int:
    """Count the DataNodes that are being decommissioned, or are in or entering maintenance, from FSNamesystemState."""
    kinds = ("Decommissioning", "EnteringMaintenance", "InMaintenanceLive", "InMaintenanceDead")
    return sum(_int(state.get(f"Num{kind}DataNodes")) or 0 for kind in kinds)


def log_directory(runtime: Bean) -> str:
    """Return the directory into which the NameNode writes metasave files (FSNamesystem.metaSave)."""
    properties = {entry["key"]: entry["value"] for entry in runtime.get("SystemProperties") or ()}
    if "user.dir" not in properties:
        raise StateUnknown("the NameNode does not report its log directory")
    return str(posixpath.join(properties["user.dir"], properties.get("hadoop.log.dir", "")))


def state_since(status: Bean) -> datetime | None:
    """When a NameNode became active or standby; None where it was always so, or does not tell (before Hadoop 2.7)."""
    milliseconds = _int(status.get("LastHATransitionTime"))
    return from_ms(milliseconds) if milliseconds else None


def slow_servers(status: Bean) -> tuple[SlowServer, ...] | None:
    """The DataNodes and disks that are slow; None where nobody measures it.

    Since Hadoop 2.9 DataNodes measure each other with dfs.datanode.peer.stats.enabled, and their disks with
    dfs.datanode.fileio.profiling.sampling.percentage. Before 3.4 peers tell no times (HDFS-16582).
    """
    peers, disks = _inner(status, "SlowPeersReport", None), _inner(status, "SlowDisksReport", None)
    if peers is None and disks is None:
        return None
    found = []
    for peer in peers or ():
        reports = peer.get("SlowPeerLatencyWithReportingNodes", peer.get("ReportingNodes", ()))
        times = [float(r["ReportedLatency"]) for r in reports if isinstance(r, Mapping) and r.get("ReportedLatency")]
        host = str(peer["SlowNode"]).rpartition(":")[0]
        found.append(SlowServer(address=host, said_by=len(reports), latency_ms=max(times, default=None)))
    for disk in disks or ():
        host, _, path = str(disk["SlowDiskID"]).partition(":")
        times = [float(t) for t in (disk.get("Latencies") or {}).values() if t is not None]
        path = path.partition(":")[2] or path  # after the port
        found.append(SlowServer(address=host, disk=path, latency_ms=max(times, default=None)))
    return tuple(found)


def without_active(federation: Bean) -> tuple[str, ...]:
    """The nameservices of which a router knows no active NameNode (RBFMetrics.getNamenodes)."""
    active: dict[str, bool] = {}
    for node in _inner(federation, "Namenodes", {}).values():
        name = str(node.get("nameserviceId"))
        active[name] = active.get(name, False) or node.get("state") == "ACTIVE"
    return tuple(sorted(name for name, there in active.items() if not there))


def heap(memory: Bean) -> tuple[int | None, int | None]:
    """Used and largest possible heap in bytes."""
    usage = memory.get("HeapMemoryUsage") or {}
    return _int(usage.get("used")), _int(usage.get("max"))


# Hadoop does not close the bracket of "(never written" (IPCLoggerChannel.appendReport).
_STREAM = re.compile(
    r"(?P<address>[^\s,()]+:\d+) \(Written txid (?P<txid>\d+)"
    r"(?: \((?:(?P<txns>\d+) txns/(?P<ms>\d+)ms behind\)|(?P<never>never written)))?"
    r"(?P<resync> \(will try to re-sync on next segment\))?\)"
)


def journal_streams(info: Bean) -> tuple[JournalStream, ...]:
    """How far the writing to each JournalNode has got; empty on a standby, which writes nothing."""
    streams = []
    for manager in _inner(info, "NameJournalStatus", []):
        for found in _STREAM.finditer(str(manager.get("stream", ""))):
            streams.append(
                JournalStream(
                    address=found["address"].rpartition("/")[2],  # `host/1.2.3.4:8485` where names resolve
                    written_txid=int(found["txid"]),
                    behind_txns=int(found["txns"] or 0),
                    behind_s=int(found["ms"] or 0) / 1000,
                    out_of_sync=bool(found["resync"] or found["never"]),
                )
            )
    return tuple(streams)


def from_ms(milliseconds: int) -> datetime:
    return datetime.fromtimestamp(milliseconds / 1000, UTC)


def _inner(bean: Bean, name: str, default: Any) -> Any:
    """An attribute that is JSON in a string. Hadoop writes one so wherever JMX has no type for it."""
    text = bean.get(name)
    return json.loads(text) if text else default


def _int(value: Any) -> int | None:
    return None if value is None or value == "" else int(value)


def _path(location: str) -> str:
    """`/data1` of `[DISK]file:/data1` or `file:///data1`."""
    return re.sub(r"^(?:\[[A-Z_]+\])?(?:file:)?/+", "/", location)
