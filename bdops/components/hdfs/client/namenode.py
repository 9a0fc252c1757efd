"""Typed calls of a NameNode's HAServiceProtocol and ClientProtocol, and a client that follows the active NameNode."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from ctypes import c_int32
from dataclasses import dataclass, field
from itertools import islice
from typing import Literal, TypeVar

from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.core.model import Deployment, Instance
from bdops.core.shell import command
from bdops.errors import BdopsError, NotAuthorised, StateUnknown, Unreachable
from bdops.transport.failover import Failover
from bdops.transport.hadoop.globs import literal
from bdops.transport.hadoop.http import HttpServer
from bdops.transport.hadoop.rpc import Connection, Protocol, RemoteError

T = TypeVar("T")

HA_SERVICE = Protocol("org.apache.hadoop.ha.HAServiceProtocol")
CLIENT = Protocol("org.apache.hadoop.hdfs.protocol.ClientProtocol")
NAMENODE = Protocol("org.apache.hadoop.hdfs.server.protocol.NamenodeProtocol")

HaState = Literal["initializing", "active", "standby", "observer"]
HA_STATES: tuple[HaState, ...] = ("initializing", "active", "standby", "observer")
AdminState = Literal["normal", "decommissioning", "decommissioned", "entering_maintenance", "in_maintenance"]
ADMIN_STATES: tuple[AdminState, ...] = (
    "normal", "decommissioning", "decommissioned", "entering_maintenance", "in_maintenance",
)  # fmt: skip
ReportType = Literal["all", "live", "dead", "decommissioning", "entering_maintenance", "in_maintenance"]
NOT_A_DIRECTORY = "(is not a directory)"
"""The AccessControlException for a path below a file contains this text (FSDirectory.resolvePath)."""
ROOT_START = b""
"""This is the `startAfter` of the first page of a listing."""
BATCHED_PATHS = 100
"""The default of dfs.batched.ls.limit."""
LARGEST_BLOCK_LIST_BYTES = 1 << 30
"""`getBlocks` has no pages. This is enough for about 3.5 million blocks with three replicas."""


@dataclass(frozen=True, slots=True)
class ServiceStatus:
    """A NameNode's HA state, and the reason if it is not ready to become active."""

    state: HaState
    ready: bool
    not_ready_reason: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockStats:
    """The NameNode's block counts.

    `corrupt` blocks have a corrupt replica, `missing` ones no good one. None is not reported.
    """

    low_redundancy: int
    corrupt: int
    missing: int
    missing_rf1: int = 0
    pending_deletion: int = 0
    highest_priority: int | None = None
    badly_distributed: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DataNodeReport:
    """A NameNode's report of one DataNode. Times are epoch milliseconds by the NameNode's clock; 0 means never."""

    address: str
    hostname: str
    uuid: str
    data_port: int
    ipc_port: int
    http_port: int
    rack: str
    admin_state: AdminState
    capacity_bytes: int
    used_bytes: int
    remaining_bytes: int
    blocks: int
    last_contact_ms: int
    last_block_report_ms: int
    version: str
    volumes: tuple[VolumeReport, ...] = ()
    transfers: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class VolumeReport:
    """A NameNode's report of one DataNode volume."""

    uuid: str
    failed: bool
    capacity_bytes: int
    used_bytes: int
    remaining_bytes: int
    mount: str = ""
    kind: str | None = None


@dataclass(slots=True, kw_only=True)
class FileEntry:
    """An entry of a directory listing. `name` is relative to the directory, "" for a file listed itself.

    It is not frozen, because a walk creates millions and frozen instances are slow to create.
    """

    name: str
    kind: Literal["dir", "file", "symlink"]
    length_bytes: int
    replication: int
    located: pb.LocatedBlocksProto | None = None


@dataclass
class NameNode:
    """One NameNode over one connection. Calls raise Unreachable, NotAuthorised or RemoteError."""

    connection: Connection

    def close(self) -> None:
        self.connection.close()

    def service_status(self) -> ServiceStatus:
        """Return the HA state. A NameNode without HA returns an error instead, and is always active."""
        try:
            response = self.connection.call(
                HA_SERVICE, "getServiceStatus", pb.GetServiceStatusRequestProto(), pb.GetServiceStatusResponseProto
            )
        except RemoteError as e:
            if e.exception.endswith(".ServiceFailedException") and "HA for namenode is not enabled" in e.text:
                return ServiceStatus("active", ready=True)
            raise
        return ServiceStatus(HA_STATES[response.state], response.readyToBecomeActive, response.notReadyReason or None)

    def in_safe_mode(self) -> bool:
        return self._safe_mode(pb.SAFEMODE_GET)

    def enter_safe_mode(self) -> bool:
        return self._safe_mode(pb.SAFEMODE_ENTER)

    def leave_safe_mode(self) -> bool:
        return self._safe_mode(pb.SAFEMODE_LEAVE)

    def _safe_mode(self, action: pb.SafeModeActionProto) -> bool:
        request = pb.SetSafeModeRequestProto(action=action, checked=False)
        return self.connection.call(CLIENT, "setSafeMode", request, pb.SetSafeModeResponseProto).result

    def replicated_blocks(self) -> BlockStats:
        """Return the block counts. Hadoop 2 has them only in its file system statistics."""
        try:
            return _stats(
                self.connection.call(
                    CLIENT,
                    "getFsReplicatedBlockStats",
                    pb.GetFsReplicatedBlockStatsRequestProto(),
                    pb.GetFsReplicatedBlockStatsResponseProto,
                )
            )
        except RemoteError as e:
            if not e.is_unknown_method:
                raise
        stats = self.connection.call(CLIENT, "getFsStats", pb.GetFsStatusRequestProto(), pb.GetFsStatsResponseProto)
        return BlockStats(
            low_redundancy=stats.under_replicated,
            corrupt=stats.corrupt_blocks,
            missing=stats.missing_blocks,
            missing_rf1=stats.missing_repl_one_blocks,
            pending_deletion=stats.pending_deletion_blocks,
        )

    def ec_block_groups(self) -> BlockStats | None:
        """Return the counts of erasure-coded groups, or None on Hadoop 2."""
        try:
            return _stats(
                self.connection.call(
                    CLIENT,
                    "getFsECBlockGroupStats",
                    pb.GetFsECBlockGroupStatsRequestProto(),
                    pb.GetFsECBlockGroupStatsResponseProto,
                )
            )
        except RemoteError as e:
            if e.is_unknown_method:
                return None
            raise

    def datanode_reports(self, kind: ReportType = "all") -> tuple[DataNodeReport, ...]:
        request = pb.GetDatanodeStorageReportRequestProto(type=pb.DatanodeReportTypeProto.Value(kind.upper()))
        response = self.connection.call(
            CLIENT, "getDatanodeStorageReport", request, pb.GetDatanodeStorageReportResponseProto
        )
        return tuple(_report(r) for r in response.datanodeStorageReports)

    def corrupt_files(self, path: str = "/") -> Iterator[str]:
        """Yield the file of each block that has no good replica, with one call per page (100 by default)."""
        cookie: str | None = None
        while True:
            request = pb.ListCorruptFileBlocksRequestProto(path=path, cookie=cookie)
            page = self.connection.call(
                CLIENT, "listCorruptFileBlocks", request, pb.ListCorruptFileBlocksResponseProto
            ).corrupt
            if not page.files:
                return
            yield from page.files
            if page.cookie == cookie:
                return
            cookie = page.cookie

    def open_files(self, path: str = "/") -> Iterator[str]:
        """Return the paths of the files under a path that are being written."""
        return (entry.path for entry in self.open_file_entries(path))

    def open_file_entries(self, path: str = "/") -> Iterator[pb.OpenFilesBatchResponseProto]:
        """Return the inode IDs and paths of the files under a path that are being written.

        This needs superuser privileges, and makes one call per `dfs.namenode.list.openfiles.num.responses` files.
        """
        previous = 0
        while True:
            request = pb.ListOpenFilesRequestProto(id=previous, types=[pb.ALL_OPEN_FILES], path=path)
            response = self.connection.call(CLIENT, "listOpenFiles", request, pb.ListOpenFilesResponseProto)
            yield from response.entries
            if not response.hasMore or not response.entries:
                return
            previous = response.entries[-1].id

    def listing(self, path: str, *, with_blocks: bool = False) -> Iterator[FileEntry]:
        """Yield a directory's entries or the file itself, with one call per `dfs.ls.limit`.

        A missing path yields nothing.
        """
        start = ROOT_START
        while True:
            page = self.listing_page(path, start, with_blocks=with_blocks)
            if page is None:
                return
            for entry in page.partialListing:
                yield _entry(entry)
            if page.remainingEntries == 0 or not page.partialListing:
                return
            start = page.partialListing[-1].path

    def listing_page(self, path: str, after: bytes, *, with_blocks: bool = False) -> pb.DirectoryListingProto | None:
        """Return the entries after a name. Return None if the path is gone, also if a file has replaced its parent."""
        request = pb.GetListingRequestProto(src=path, startAfter=after, needLocation=with_blocks)
        try:
            response = self.connection.call(CLIENT, "getListing", request, pb.GetListingResponseProto)
        except NotAuthorised as e:
            if NOT_A_DIRECTORY in e.message:
                return None
            raise
        return response.dirList if response.HasField("dirList") else None

    def located_files(self, paths: Iterable[str]) -> Iterator[tuple[str, FileEntry]]:
        """Return these files with their blocks, 100 per call. Paths that are not files are left out."""
        remaining = iter(paths)
        while batch := list(islice(remaining, BATCHED_PATHS)):
            try:
                entries = list(self._batched_listing(batch))
            except RemoteError as e:  # Hadoop is older than 3.3, or has a lower limit.
                if e.is_standby:
                    raise
                entries = [(p, first) for p in batch for first in islice(self.listing(p, with_blocks=True), 1)]
            yield from ((path, entry) for path, entry in entries if entry.kind == "file" and not entry.name)

    def _batched_listing(self, paths: Sequence[str]) -> Iterator[tuple[str, FileEntry]]:
        start = ROOT_START
        while True:
            request = pb.GetBatchedListingRequestProto(paths=paths, startAfter=start, needLocation=True)
            response = self.connection.call(CLIENT, "getBatchedListing", request, pb.GetBatchedListingResponseProto)
            for listing in response.listings:
                error = listing.exception
                if error.className and not error.className.endswith(".FileNotFoundException"):
                    raise RemoteError(error.className, error.message, where=self.connection.where)
                yield from ((paths[listing.parentIdx], _entry(entry)) for entry in listing.partialListing[:1])
            if not response.hasMore:
                return
            start = response.startAfter

    def blocks_on(self, uuid: str, address: str, port: int) -> Sequence[pb.BlockWithLocationsProto]:
        """Return the complete blocks of a DataNode, of any size. `node_survey` describes what the NameNode omits."""
        datanode = pb.DatanodeIDProto(
            ipAddr=address, hostName=address, datanodeUuid=uuid, xferPort=port, infoPort=0, ipcPort=0
        )
        request = pb.GetBlocksRequestProto(datanode=datanode, size=2**63 - 1, minBlockSize=0)
        response = pb.GetBlocksResponseProto
        return self.connection.call(
            NAMENODE, "getBlocks", request, response, max_bytes=LARGEST_BLOCK_LIST_BYTES
        ).blocks.blocks

    def meta_save(self, name: str) -> None:
        """Write the list of blocks that need repair to a file in the NameNode's log directory."""
        self.connection.call(CLIENT, "metaSave", pb.MetaSaveRequestProto(filename=name), pb.EmptyResponseProto)

    def quota_use(self, path: str) -> pb.QuotaUsageProto:
        """Return a directory's quota usage. Without a quota, the NameNode counts the whole subtree (HDFS-8898).

        Raises StateUnknown before Hadoop 2.8, which would always count.
        """
        request = pb.GetQuotaUsageRequestProto(path=path)
        try:
            return self.connection.call(CLIENT, "getQuotaUsage", request, pb.GetQuotaUsageResponseProto).usage
        except RemoteError as e:
            if not e.is_unknown_method:
                raise
        count = command("hdfs dfs -count -q -h", literal(path))
        raise StateUnknown(f"this Hadoop version reports quotas only by counting all files: `{count}`")

    def block_bytes(self) -> int:
        """Return the size of a full block with all replicas, by the NameNode's defaults."""
        request = pb.GetServerDefaultsRequestProto()
        response = self.connection.call(CLIENT, "getServerDefaults", request, pb.GetServerDefaultsResponseProto)
        return response.serverDefaults.blockSize * response.serverDefaults.replication

    def exists(self, path: str) -> bool:
        response = self.connection.call(
            CLIENT, "getFileInfo", pb.GetFileInfoRequestProto(src=path), pb.GetFileInfoResponseProto
        )
        return response.HasField("fs")

    def is_open(self, path: str) -> bool:
        """Return whether the file exists and is open for writing."""
        return any(e.located is not None and e.located.underConstruction for e in self.listing(path, with_blocks=True))

    def block_locations(self, path: str) -> pb.LocatedBlocksProto | None:
        """Return a file's blocks and their locations, or None if it does not exist."""
        request = pb.GetBlockLocationsRequestProto(src=path, offset=0, length=2**63 - 1)
        response = self.connection.call(CLIENT, "getBlockLocations", request, pb.GetBlockLocationsResponseProto)
        return response.locations if response.HasField("locations") else None

    def roll_edits(self) -> int:
        """Start a new edit log segment, which lagging JournalNodes rejoin. Return its first transaction ID."""
        response = self.connection.call(CLIENT, "rollEdits", pb.RollEditsRequestProto(), pb.RollEditsResponseProto)
        return response.newSegmentTxId

    def refresh_nodes(self) -> None:
        """Read the include and exclude files again."""
        self.connection.call(CLIENT, "refreshNodes", pb.RefreshNodesRequestProto(), pb.RefreshNodesResponseProto)

    def set_balancer_bandwidth(self, bytes_per_s: int) -> None:
        """Set each DataNode's balancer bandwidth, from its next heartbeat until it restarts."""
        request = pb.SetBalancerBandwidthRequestProto(bandwidth=bytes_per_s)
        self.connection.call(CLIENT, "setBalancerBandwidth", request, pb.SetBalancerBandwidthResponseProto)

    def rolling_upgrade(self) -> pb.RollingUpgradeInfoProto | None:
        """Return the rolling upgrade in progress, or None."""
        return self._rolling_upgrade(pb.RollingUpgradeActionProto.QUERY)

    def prepare_rolling_upgrade(self) -> None:
        """Begin a rolling upgrade, unless one is in progress. The standby then creates the rollback image."""
        self._rolling_upgrade(pb.RollingUpgradeActionProto.START)

    def finalize_rolling_upgrade(self) -> None:
        """End the rolling upgrade, if there is one, and delete its rollback data."""
        self._rolling_upgrade(pb.RollingUpgradeActionProto.FINALIZE)

    def _rolling_upgrade(self, action: pb.RollingUpgradeActionProto) -> pb.RollingUpgradeInfoProto | None:
        request = pb.RollingUpgradeRequestProto(action=action)
        response = self.connection.call(CLIENT, "rollingUpgrade", request, pb.RollingUpgradeResponseProto)
        return response.rollingUpgradeInfo if response.HasField("rollingUpgradeInfo") else None

    def enable_ec_policy(self, name: str) -> None:
        request = pb.EnableErasureCodingPolicyRequestProto(ecPolicyName=name)
        self.connection.call(CLIENT, "enableErasureCodingPolicy", request, pb.EnableErasureCodingPolicyResponseProto)

    def set_ec_policy(self, path: str, name: str) -> None:
        request = pb.SetErasureCodingPolicyRequestProto(src=path, ecPolicyName=name)
        self.connection.call(CLIENT, "setErasureCodingPolicy", request, pb.SetErasureCodingPolicyResponseProto)


@dataclass(frozen=True, slots=True)
class ActiveNameNode:
    """The active NameNode of a deployment, with clients of its RPC and web ports."""

    deployment: Deployment
    instance: Instance
    rpc: NameNode
    http: HttpServer


@dataclass
class Nameservice:
    """The NameNodes of one nameservice by ID. The active one is looked up once, and again after a failover."""

    namenodes: Mapping[str, NameNode]
    failover: Failover = field(default_factory=Failover)
    _active: str | None = field(default=None, init=False)

    def close(self) -> None:
        for server in self.namenodes.values():
            server.close()

    def active(self) -> str:
        """Return the ID of the active NameNode.

        Raises StateUnknown when there is none, and NotAuthorised when all reject the credentials.
        """
        states: dict[str, str] = {}
        refused: list[NotAuthorised] = []
        for name in self.failover.order(self.namenodes):
            try:
                with self.failover.trying(name):
                    states[name] = self.namenodes[name].service_status().state
            except BdopsError as e:
                states[name] = e.message
                refused += [e] if isinstance(e, NotAuthorised) else []
                continue
            if states[name] == "active":
                self._active = name
                return name
        if refused and len(refused) == len(states):
            raise refused[0]
        summary = "; ".join(f"{name}: {states[name]}" for name in self.namenodes)
        raise StateUnknown(f"no NameNode is active ({summary})", code="HDFS_NO_ACTIVE")

    def on_active(self, call: Callable[[NameNode], T]) -> T:
        """Make a call on the active NameNode, and retry it once after a failover."""
        name = self._active or self.active()
        try:
            with self.failover.trying(name):
                return call(self.namenodes[name])
        except RemoteError as e:
            if not e.is_standby:
                raise
        except Unreachable:
            pass
        return call(self.namenodes[self.active()])


def _stats(stats: pb.GetFsReplicatedBlockStatsResponseProto | pb.GetFsECBlockGroupStatsResponseProto) -> BlockStats:
    """Convert the counts. A count that an older Hadoop omits becomes None, not 0."""
    misplaced = stats.badly_distributed_blocks if stats.HasField("badly_distributed_blocks") else None
    highest = stats.highest_prio_low_redundancy_blocks if stats.HasField("highest_prio_low_redundancy_blocks") else None
    return BlockStats(
        low_redundancy=stats.low_redundancy,
        corrupt=stats.corrupt_blocks,
        missing=stats.missing_blocks,
        missing_rf1=stats.missing_repl_one_blocks
        if isinstance(stats, pb.GetFsReplicatedBlockStatsResponseProto)
        else 0,
        pending_deletion=stats.pending_deletion_blocks,
        highest_priority=highest,
        badly_distributed=misplaced,
    )


def _report(r: pb.DatanodeStorageReportProto) -> DataNodeReport:
    d = r.datanodeInfo
    return DataNodeReport(
        address=d.id.ipAddr,
        hostname=d.id.hostName,
        uuid=d.id.datanodeUuid,
        data_port=d.id.xferPort,
        ipc_port=d.id.ipcPort,
        http_port=d.id.infoPort,
        rack=d.location,
        admin_state=ADMIN_STATES[d.adminState],
        capacity_bytes=d.capacity,
        used_bytes=d.dfsUsed,
        remaining_bytes=d.remaining,
        blocks=d.numBlocks,
        last_contact_ms=d.lastUpdate,
        last_block_report_ms=d.lastBlockReportTime,
        version=d.softwareVersion,
        # This Java int is sent unsigned. `connect.await_heartbeat` explains why it can be negative.
        transfers=c_int32(d.xceiverCount).value if d.HasField("xceiverCount") else None,
        volumes=tuple(
            VolumeReport(
                uuid=s.storageUuid,
                failed=s.failed,
                capacity_bytes=s.capacity,
                used_bytes=s.dfsUsed,
                remaining_bytes=s.remaining,
                mount=s.mount,
                kind=pb.StorageTypeProto.Name(s.storage.storageType) if s.HasField("storage") else None,
            )
            for s in r.storageReports
        ),
    )


_KINDS: dict[int, Literal["dir", "file", "symlink"]] = {1: "dir", 2: "file", 3: "symlink"}


def _entry(entry: pb.HdfsFileStatusProto) -> FileEntry:
    return FileEntry(
        name=entry.path.decode("utf-8", errors="replace"),
        kind=_KINDS[entry.fileType],
        length_bytes=entry.length,
        replication=entry.block_replication,
        located=entry.locations if entry.HasField("locations") else None,
    )
