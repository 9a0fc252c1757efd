"""Parse the JMX beans of Hadoop servers."""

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

# FSNamesystem is a metrics source, whose values are cached for ten seconds by default. FSNamesystemState and
# NameNodeInfo are not cached, so only slowly changing values are taken from FSNamesystem.
NAMENODE_INFO = "Hadoop:service=NameNode,name=NameNodeInfo"
DATANODE_INFO = "Hadoop:service=DataNode,name=DataNodeInfo"
DATANODE_ACTIVITY = "Hadoop:service=DataNode,name=DataNodeActivity-*"
JOURNALNODE_INFO = "Hadoop:service=JournalNode,name=JournalNodeInfo"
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
"""There is one such bean for the client RPC port, and one for the service RPC port if that is configured."""


def journal_bean(journal: str) -> str:
    return f"Hadoop:service=JournalNode,name=Journal-{journal}"


@dataclass(frozen=True, slots=True)
class NodeFacts:
    """The data about a DataNode that is in NameNodeInfo's LiveNodes, but not in the RPC report."""

    contact_age_s: float | None
    failed_volumes: tuple[str, ...]
    failed_volume_count: int
    leaving: Leaving | None = None
    version: str | None = None


def live_nodes(info: Bean) -> dict[str, NodeFacts]:
    """Return the facts by address and data port, because only Hadoop 3.5 reports the UUID."""
    leaving = {
        str(node.get("xferaddr")): _leaving(node)
        for key in ("DecomNodes", "EnteringMaintenanceNodes")
        for node in _json_attribute(info, key, {}).values()
    }
    facts = {}
    for node in _json_attribute(info, "LiveNodes", {}).values():
        failed = tuple(node.get("failedStorageIDs") or ())
        age_s = node.get("lastContact")
        facts[str(node.get("xferaddr"))] = NodeFacts(
            contact_age_s=None if age_s is None else float(age_s),
            failed_volumes=tuple(_path(f) for f in failed),
            failed_volume_count=int(node.get("volfails", len(failed))),
            leaving=leaving.get(str(node.get("xferaddr"))),
            version=node.get("version"),
        )
    return facts


def _leaving(node: Bean) -> Leaving:
    """Return a DataNode's decommission progress. The duration is reported since Hadoop 3.5."""
    only = node.get("decommissionOnlyReplicas", node.get("maintenanceOnlyReplicas"))
    for_ms = node.get("decommissionDuration")
    return Leaving(
        low_redundancy=_int(node.get("underReplicatedBlocks")),
        only_copies=_int(only),
        open_files=_int(node.get("underReplicateInOpenFiles")),
        for_s=None if for_ms is None else float(for_ms) / 1000,
    )


_STARTUP_PHASES = (("LoadingFsImage", "its image"), ("LoadingEdits", "its edits"), ("SavingCheckpoint", "a checkpoint"))


def startup_phase(progress: Bean) -> str | None:
    """Describe a NameNode's startup phase, or return None when it has loaded everything.

    Its web server responds at once, but its RPC port opens only after the image and edits are loaded, which can take
    hours (NameNode.initialize, StartupProgressMetrics).
    """
    for phase, what in _STARTUP_PHASES:
        share = progress.get(f"{phase}PercentComplete")
        if share is not None and float(share) < 1:
            verb = "writing" if phase == "SavingCheckpoint" else "loading"
            return f"{verb} {what} ({int(100 * float(share))}% done)"
    return None


def rpc_queue(ports: Iterable[Bean]) -> tuple[float | None, int | None]:
    """Return the average queue time in ms and the queue length of the RPC port with the longest wait."""
    queues = [
        (float(p["RpcQueueTimeAvgTime"]), _int(p.get("CallQueueLength"))) for p in ports if "RpcQueueTimeAvgTime" in p
    ]
    return max(queues, key=lambda t: t[0], default=(None, None))


def txids(info: Bean) -> tuple[int | None, int | None]:
    """Return the last transaction that was written or applied, and that of the newest checkpoint."""
    inner = _json_attribute(info, "JournalTransactionInfo", {})
    return _int(inner.get("LastAppliedOrWrittenTxId")), _int(inner.get("MostRecentCheckpointTxId"))


def failed_name_dirs(info: Bean) -> tuple[str, ...] | None:
    """Return the failed name directories, or None if the NameNode does not report them."""
    status = _json_attribute(info, "NameDirStatuses", None)
    return None if status is None else tuple(sorted(status.get("failed", {})))


def rolling_upgrade(info: Bean) -> RollingUpgrade:
    """Parse `RollingUpgradeStatus`, which is null while no upgrade is in progress."""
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
    """Return the NameNode hosts by block pool, from DataNodeInfo (DataNode.getNamenodeAddresses)."""
    pools: dict[str, set[str]] = {}
    for host, pool in _json_attribute(datanode, "NamenodeAddresses", {}).items():
        if pool:  # There is none before the first handshake with that NameNode.
            pools.setdefault(str(pool), set()).add(str(host))
    return pools


def journalnode_version(info: Bean) -> str | None:
    """Return the version from JournalNodeInfo, which has it since Hadoop 3.3 in the form `3.3.6, rCOMMIT`."""
    return str(info.get("Version") or "").partition(",")[0] or None


def checkpoint_at(namesystem: Bean) -> datetime | None:
    """Return the time of the newest checkpoint, or None if there is none."""
    milliseconds = _int(namesystem.get("LastCheckpointTime"))
    return from_ms(milliseconds) if milliseconds else None


def edits_age_s(namesystem: Bean) -> float | None:
    """Return the seconds since a standby last read edits; 0 on an active NameNode.

    Even an idle cluster has edits every two minutes, because rolling the log is one (EditLogTailer).
    """
    milliseconds = _int(namesystem.get("MillisSinceLastLoadedEdits"))
    return None if milliseconds is None else milliseconds / 1000


def pending(state: Bean) -> Pending:
    """Return the pending work from FSNamesystemState. Hadoop 2 uses another attribute name."""
    copies = state.get("PendingReconstructionBlocks", state.get("PendingReplicationBlocks"))
    if copies is None:
        raise StateUnknown("FSNamesystemState does not report the blocks pending replication")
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
    """Return the time of the last HA transition, or None if there was none or Hadoop is older than 2.7."""
    milliseconds = _int(status.get("LastHATransitionTime"))
    return from_ms(milliseconds) if milliseconds else None


def slow_servers(status: Bean) -> tuple[SlowServer, ...] | None:
    """Return the slow DataNodes and disks, or None if they are not measured.

    Since Hadoop 2.9, DataNodes measure their peers (dfs.datanode.peer.stats.enabled) and disks
    (dfs.datanode.fileio.profiling.sampling.percentage). Peer latencies are reported since 3.4 (HDFS-16582).
    """
    peers, disks = _json_attribute(status, "SlowPeersReport", None), _json_attribute(status, "SlowDisksReport", None)
    if peers is None and disks is None:
        return None
    servers = []
    for peer in peers or ():
        reports = peer.get("SlowPeerLatencyWithReportingNodes", peer.get("ReportingNodes", ()))
        times = [float(r["ReportedLatency"]) for r in reports if isinstance(r, Mapping) and r.get("ReportedLatency")]
        host = str(peer["SlowNode"]).rpartition(":")[0]
        servers.append(SlowServer(address=host, said_by=len(reports), latency_ms=max(times, default=None)))
    for disk in disks or ():
        host, _, path = str(disk["SlowDiskID"]).partition(":")
        times = [float(t) for t in (disk.get("Latencies") or {}).values() if t is not None]
        path = path.partition(":")[2] or path  # Drop the port.
        servers.append(SlowServer(address=host, disk=path, latency_ms=max(times, default=None)))
    return tuple(servers)


def without_active(federation: Bean) -> tuple[str, ...]:
    """Return the nameservices for which a router knows no active NameNode (RBFMetrics.getNamenodes)."""
    active: dict[str, bool] = {}
    for node in _json_attribute(federation, "Namenodes", {}).values():
        name = str(node.get("nameserviceId"))
        active[name] = active.get(name, False) or node.get("state") == "ACTIVE"
    return tuple(sorted(name for name, has_active in active.items() if not has_active))


def heap(memory: Bean) -> tuple[int | None, int | None]:
    """Return the used and the maximum heap in bytes."""
    usage = memory.get("HeapMemoryUsage") or {}
    return _int(usage.get("used")), _int(usage.get("max"))


# Hadoop does not close the bracket of "(never written" (IPCLoggerChannel.appendReport).
_STREAM = re.compile(
    r"(?P<address>[^\s,()]+:\d+) \(Written txid (?P<txid>\d+)"
    r"(?: \((?:(?P<txns>\d+) txns/(?P<ms>\d+)ms behind\)|(?P<never>never written)))?"
    r"(?P<resync> \(will try to re-sync on next segment\))?\)"
)


def journal_streams(info: Bean) -> tuple[JournalStream, ...]:
    """Return the progress of the writes to each JournalNode. A standby has no streams."""
    streams = []
    for manager in _json_attribute(info, "NameJournalStatus", []):
        for match in _STREAM.finditer(str(manager.get("stream", ""))):
            streams.append(
                JournalStream(
                    address=match["address"].rpartition("/")[2],  # It may be `host/1.2.3.4:8485`.
                    written_txid=int(match["txid"]),
                    behind_txns=int(match["txns"] or 0),
                    behind_s=int(match["ms"] or 0) / 1000,
                    out_of_sync=bool(match["resync"] or match["never"]),
                )
            )
    return tuple(streams)


def from_ms(milliseconds: int) -> datetime:
    return datetime.fromtimestamp(milliseconds / 1000, UTC)


def _json_attribute(bean: Bean, name: str, default: Any) -> Any:
    """Decode an attribute that holds JSON in a string."""
    text = bean.get(name)
    return json.loads(text) if text else default


def _int(value: Any) -> int | None:
    return None if value is None or value == "" else int(value)


def _path(location: str) -> str:
    """Return the directory of a location such as `[DISK]file:/data1` or `file:///data1`."""
    return re.sub(r"^(?:\[[A-Z_]+\])?(?:file:)?/+", "/", location)
