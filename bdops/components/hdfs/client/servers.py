"""The RPC calls of failover controllers, DataNodes and JournalNodes, and the reconfiguration protocol."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.transport.hadoop.rpc import Connection, Protocol

ZKFC = Protocol("org.apache.hadoop.ha.ZKFCProtocol")
CLIENT_DATANODE = Protocol("org.apache.hadoop.hdfs.protocol.ClientDatanodeProtocol")
RECONFIGURATION = Protocol("org.apache.hadoop.hdfs.protocol.ReconfigurationProtocol")
QJOURNAL = Protocol("org.apache.hadoop.hdfs.qjournal.protocol.QJournalProtocol")


@dataclass
class FailoverController:
    """A ZKFC. It has no status call, so `versions` serves as the liveness probe."""

    connection: Connection

    def versions(self) -> tuple[int, ...]:
        return self.connection.versions(ZKFC)

    def graceful_failover(self, *, timeout_s: float) -> None:
        """Make this controller's NameNode active, and return when it is."""
        self.connection.call(
            ZKFC,
            "gracefulFailover",
            pb.GracefulFailoverRequestProto(),
            pb.GracefulFailoverResponseProto,
            timeout_s=timeout_s,
        )


@dataclass(frozen=True, slots=True)
class DataNodeInfo:
    """A DataNode's own report. `config_version` changes when its configuration is reloaded."""

    version: str
    config_version: str
    uptime_s: int


@dataclass
class DataNodeServer:
    """A DataNode's IPC port."""

    connection: Connection

    def info(self) -> DataNodeInfo:
        response = self.connection.call(
            CLIENT_DATANODE, "getDatanodeInfo", pb.GetDatanodeInfoRequestProto(), pb.GetDatanodeInfoResponseProto
        ).localInfo
        return DataNodeInfo(response.softwareVersion, response.configVersion, response.uptime)

    def balancer_bandwidth(self) -> int:
        """Return the current balancer bandwidth in bytes per second."""
        request = pb.GetBalancerBandwidthRequestProto()
        return self.connection.call(
            CLIENT_DATANODE, "getBalancerBandwidth", request, pb.GetBalancerBandwidthResponseProto
        ).bandwidth

    def volume_paths(self) -> tuple[str, ...]:
        """Return the data directories in use, without failed ones. This needs Hadoop 3."""
        request = pb.GetVolumeReportRequestProto()
        response = self.connection.call(CLIENT_DATANODE, "getVolumeReport", request, pb.GetVolumeReportResponseProto)
        return tuple(v.path.rstrip("/") for v in response.volumeInfo)

    def shutdown(self, *, for_upgrade: bool) -> None:
        """Stop the DataNode. With `for_upgrade`, it asks its writers to wait for its restart."""
        request = pb.ShutdownDatanodeRequestProto(forUpgrade=for_upgrade)
        self.connection.call(CLIENT_DATANODE, "shutdownDatanode", request, pb.ShutdownDatanodeResponseProto)

    def trigger_block_report(self, *, incremental: bool = False) -> None:
        request = pb.TriggerBlockReportRequestProto(incremental=incremental)
        self.connection.call(CLIENT_DATANODE, "triggerBlockReport", request, pb.TriggerBlockReportResponseProto)


@dataclass(frozen=True, slots=True)
class ReconfigurationStatus:
    """The status of a server's last reconfiguration.

    `began_ms` is by its clock, and 0 for never. `errors` are by key.
    """

    began_ms: int
    ended: bool
    errors: Mapping[str, str]


@dataclass
class Reconfiguration:
    """The calls of `hdfs dfsadmin -reconfig` on a NameNode or DataNode."""

    connection: Connection

    def keys(self) -> frozenset[str]:
        """Return the keys that the server can change without a restart."""
        request, response_type = (
            pb.ListReconfigurablePropertiesRequestProto(),
            pb.ListReconfigurablePropertiesResponseProto,
        )
        return frozenset(
            self.connection.call(RECONFIGURATION, "listReconfigurableProperties", request, response_type).name
        )

    def start(self) -> None:
        """Have the server reload its configuration in the background."""
        request, response_type = pb.StartReconfigurationRequestProto(), pb.StartReconfigurationResponseProto
        self.connection.call(RECONFIGURATION, "startReconfiguration", request, response_type)

    def last(self) -> ReconfigurationStatus:
        request, response_type = pb.GetReconfigurationStatusRequestProto(), pb.GetReconfigurationStatusResponseProto
        status = self.connection.call(RECONFIGURATION, "getReconfigurationStatus", request, response_type)
        errors = {c.name: c.errorMessage.strip().splitlines()[0] for c in status.changes if c.errorMessage.strip()}
        return ReconfigurationStatus(
            status.startTime, ended=not status.startTime or bool(status.endTime), errors=errors
        )


@dataclass
class JournalServer:
    """A JournalNode's RPC port."""

    connection: Connection

    def versions(self) -> tuple[int, ...]:
        return self.connection.versions(QJOURNAL)

    def promised_epoch(self, journal: str) -> int:
        """Return the epoch of the writer that the JournalNode accepts. Raises RemoteError if it lacks the journal."""
        request = pb.GetJournalStateRequestProto(jid=pb.JournalIdProto(identifier=journal), nameServiceId=journal)
        return self.connection.call(
            QJOURNAL, "getJournalState", request, pb.GetJournalStateResponseProto
        ).lastPromisedEpoch
