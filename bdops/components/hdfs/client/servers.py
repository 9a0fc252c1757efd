"""The calls of the other servers: failover controllers, DataNodes, JournalNodes; and those that reconfigure one."""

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
    """A ZKFC. It offers no status: that it answers is asked by the versions of its protocol."""

    connection: Connection

    def versions(self) -> tuple[int, ...]:
        return self.connection.versions(ZKFC)

    def graceful_failover(self, *, timeout_s: float) -> None:
        """Make the NameNode of *this* controller the active one; returns when it is."""
        self.connection.call(
            ZKFC,
            "gracefulFailover",
            pb.GracefulFailoverRequestProto(),
            pb.GracefulFailoverResponseProto,
            timeout_s=timeout_s,
        )


@dataclass(frozen=True, slots=True)
class DataNodeInfo:
    """What a DataNode says of itself. `config_version` changes when its configuration is reloaded."""

    version: str
    config_version: str
    uptime_s: int


@dataclass
class DataNodeServer:
    """A DataNode's IPC port."""

    connection: Connection

    def info(self) -> DataNodeInfo:
        answer = self.connection.call(
            CLIENT_DATANODE, "getDatanodeInfo", pb.GetDatanodeInfoRequestProto(), pb.GetDatanodeInfoResponseProto
        ).localInfo
        return DataNodeInfo(answer.softwareVersion, answer.configVersion, answer.uptime)

    def balancer_bandwidth(self) -> int:
        """What it may use for balancing now, in bytes a second."""
        request = pb.GetBalancerBandwidthRequestProto()
        return self.connection.call(
            CLIENT_DATANODE, "getBalancerBandwidth", request, pb.GetBalancerBandwidthResponseProto
        ).bandwidth

    def volume_paths(self) -> tuple[str, ...]:
        """The data folders that it uses now: none that has failed. From Hadoop 3 on."""
        request = pb.GetVolumeReportRequestProto()
        answer = self.connection.call(CLIENT_DATANODE, "getVolumeReport", request, pb.GetVolumeReportResponseProto)
        return tuple(v.path.rstrip("/") for v in answer.volumeInfo)

    def shutdown(self, *, for_upgrade: bool) -> None:
        """Stop it. `for_upgrade` tells writers that it will be back soon, so that they wait for it."""
        request = pb.ShutdownDatanodeRequestProto(forUpgrade=for_upgrade)
        self.connection.call(CLIENT_DATANODE, "shutdownDatanode", request, pb.ShutdownDatanodeResponseProto)

    def trigger_block_report(self, *, incremental: bool = False) -> None:
        """Report its blocks to the NameNodes now."""
        request = pb.TriggerBlockReportRequestProto(incremental=incremental)
        self.connection.call(CLIENT_DATANODE, "triggerBlockReport", request, pb.TriggerBlockReportResponseProto)


@dataclass(frozen=True, slots=True)
class Reconfigured:
    """A server's last reading of its files, begun at `began_ms` by its clock (0: never). `errors` are by key."""

    began_ms: int
    ended: bool
    errors: Mapping[str, str]


@dataclass
class Reconfiguration:
    """`hdfs dfsadmin -reconfig`, of a NameNode or a DataNode."""

    connection: Connection

    def keys(self) -> frozenset[str]:
        """What it can take anew while it runs."""
        request, answer = pb.ListReconfigurablePropertiesRequestProto(), pb.ListReconfigurablePropertiesResponseProto
        return frozenset(self.connection.call(RECONFIGURATION, "listReconfigurableProperties", request, answer).name)

    def start(self) -> None:
        """Have it read its files again, in the background."""
        request, answer = pb.StartReconfigurationRequestProto(), pb.StartReconfigurationResponseProto
        self.connection.call(RECONFIGURATION, "startReconfiguration", request, answer)

    def last(self) -> Reconfigured:
        request, answer = pb.GetReconfigurationStatusRequestProto(), pb.GetReconfigurationStatusResponseProto
        said = self.connection.call(RECONFIGURATION, "getReconfigurationStatus", request, answer)
        errors = {c.name: c.errorMessage.strip().splitlines()[0] for c in said.changes if c.errorMessage.strip()}
        return Reconfigured(said.startTime, ended=not said.startTime or bool(said.endTime), errors=errors)


@dataclass
class JournalServer:
    """A JournalNode's RPC port."""

    connection: Connection

    def versions(self) -> tuple[int, ...]:
        return self.connection.versions(QJOURNAL)

    def promised_epoch(self, journal: str) -> int:
        """The epoch of the writer that it promised to obey. Raises RemoteError when it does not have the journal."""
        request = pb.GetJournalStateRequestProto(jid=pb.JournalIdProto(identifier=journal), nameServiceId=journal)
        return self.connection.call(
            QJOURNAL, "getJournalState", request, pb.GetJournalStateResponseProto
        ).lastPromisedEpoch
