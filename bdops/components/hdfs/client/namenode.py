"""The NameNode's calls: HAServiceProtocol and ClientProtocol, typed; and a client of whichever is active."""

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
"""In the AccessControlException for a path below a file (FSDirectory.resolvePath)."""
ROOT_START = b""
"""`startAfter` of the first page of a listing."""
BATCHED_PATHS = 100
"""The default of dfs.batched.ls.limit."""
LARGEST_BLOCK_LIST_BYTES = 1 << 30
"""`getBlocks` has no pages. This is enough for about 3.5 million blocks with three replicas."""


@dataclass(frozen=True, slots=True)
class ServiceStatus:
    """Who the NameNode says it is, and why it could not become active, if so."""

    state: HaState
    ready: bool
    not_ready_reason: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockStats:
    """Counts of blocks. `corrupt`: with a corrupt replica; `missing`: with no good one left; None: not told."""

    low_redundancy: int
    corrupt: int
    missing: int
    missing_rf1: int = 0
    pending_deletion: int = 0
    highest_priority: int | None = None
    badly_distributed: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DataNodeReport:
    """What a NameNode says of one DataNode. Times are the NameNode's clock, in ms since 1970; 0 is never."""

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
    """One storage of a DataNode as the NameNode knows it."""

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
        """Its state; a NameNode without a standby is always the active one, and says so by an error."""
        try:
            answer = self.connection.call(
                HA_SERVICE, "getServiceStatus", pb.GetServiceStatusRequestProto(), pb.GetServiceStatusResponseProto
            )
        except RemoteError as e:
            if e.exception.endswith(".ServiceFailedException") and "HA for namenode is not enabled" in e.text:
                return ServiceStatus("active", ready=True)
            raise
        return ServiceStatus(HA_STATES[answer.state], answer.readyToBecomeActive, answer.notReadyReason or None)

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
        """The counts; those of Hadoop 2 by its one call for all of the file system."""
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
        a = self.connection.call(CLIENT, "getFsStats", pb.GetFsStatusRequestProto(), pb.GetFsStatsResponseProto)
        return BlockStats(
            low_redundancy=a.under_replicated,
            corrupt=a.corrupt_blocks,
            missing=a.missing_blocks,
            missing_rf1=a.missing_repl_one_blocks,
            pending_deletion=a.pending_deletion_blocks,
        )

    def ec_block_groups(self) -> BlockStats | None:
        """The counts of groups; None when this Hadoop is one without erasure coding (2.x)."""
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
        """The DataNodes of a kind, with their volumes."""
        request = pb.GetDatanodeStorageReportRequestProto(type=pb.DatanodeReportTypeProto.Value(kind.upper()))
        answer = self.connection.call(
            CLIENT, "getDatanodeStorageReport", request, pb.GetDatanodeStorageReportResponseProto
        )
        return tuple(_report(r) for r in answer.datanodeStorageReports)

    def corrupt_files(self, path: str = "/") -> Iterator[str]:
        """Paths of the files with a block that has no good replica left, a page (100 by default) a call.

        A file with several such blocks comes several times.
        """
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

        A page (`dfs.namenode.list.openfiles.num.responses`) a call: HDFS-10480. Needs superuser rights, as the counts
        of DataNodes do.
        """
        previous = 0
        while True:
            request = pb.ListOpenFilesRequestProto(id=previous, types=[pb.ALL_OPEN_FILES], path=path)
            answer = self.connection.call(CLIENT, "listOpenFiles", request, pb.ListOpenFilesResponseProto)
            yield from answer.entries
            if not answer.hasMore or not answer.entries:
                return
            previous = answer.entries[-1].id

    def listing(self, path: str, *, with_blocks: bool = False) -> Iterator[FileEntry]:
        """A directory's entries (or the file itself), a page (`dfs.ls.limit`, 1000) a call; none if it is not there."""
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
            answer = self.connection.call(CLIENT, "getListing", request, pb.GetListingResponseProto)
        except NotAuthorised as e:
            if NOT_A_DIRECTORY in e.message:
                return None
            raise
        return answer.dirList if answer.HasField("dirList") else None

    def located_files(self, paths: Iterable[str]) -> Iterator[tuple[str, FileEntry]]:
        """Return these files with their blocks, 100 per call. Paths that are not files are left out."""
        remaining = iter(paths)
        while batch := list(islice(remaining, BATCHED_PATHS)):
            try:
                entries = list(self._batched_listing(batch))
            except RemoteError as e:  # Hadoop before 3.3, or a lower limit
                if e.is_standby:
                    raise
                entries = [(p, first) for p in batch for first in islice(self.listing(p, with_blocks=True), 1)]
            yield from ((path, entry) for path, entry in entries if entry.kind == "file" and not entry.name)

    def _batched_listing(self, paths: Sequence[str]) -> Iterator[tuple[str, FileEntry]]:
        start = ROOT_START
        while True:
            request = pb.GetBatchedListingRequestProto(paths=paths, startAfter=start, needLocation=True)
            answer = self.connection.call(CLIENT, "getBatchedListing", request, pb.GetBatchedListingResponseProto)
            for listing in answer.listings:
                error = listing.exception
                if error.className and not error.className.endswith(".FileNotFoundException"):
                    raise RemoteError(error.className, error.message, where=self.connection.where)
                yield from ((paths[listing.parentIdx], _entry(entry)) for entry in listing.partialListing[:1])
            if not answer.hasMore:
                return
            start = answer.startAfter

    def blocks_on(self, uuid: str, address: str, port: int) -> Sequence[pb.BlockWithLocationsProto]:
        """Return the complete blocks of a DataNode, of any size. `node_survey` describes what the NameNode omits."""
        datanode = pb.DatanodeIDProto(
            ipAddr=address, hostName=address, datanodeUuid=uuid, xferPort=port, infoPort=0, ipcPort=0
        )
        request = pb.GetBlocksRequestProto(datanode=datanode, size=2**63 - 1, minBlockSize=0)
        answer = pb.GetBlocksResponseProto
        return self.connection.call(
            NAMENODE, "getBlocks", request, answer, max_bytes=LARGEST_BLOCK_LIST_BYTES
        ).blocks.blocks

    def meta_save(self, name: str) -> None:
        """Write the list of blocks that need repair to a file in the NameNode's log directory."""
        self.connection.call(CLIENT, "metaSave", pb.MetaSaveRequestProto(filename=name), pb.EmptyResponseProto)

    def quota_use(self, path: str) -> pb.QuotaUsageProto:
        """What a directory has of its quotas. Of one without any the NameNode counts all that is below (HDFS-8898).

        Raises StateUnknown before Hadoop 2.8, which would always count.
        """
        request = pb.GetQuotaUsageRequestProto(path=path)
        try:
            return self.connection.call(CLIENT, "getQuotaUsage", request, pb.GetQuotaUsageResponseProto).usage
        except RemoteError as e:
            if not e.is_unknown_method:
                raise
        count = command("hdfs dfs -count -q -h", literal(path))
        raise StateUnknown(f"this Hadoop tells quotas only by counting all files: `{count}`")

    def block_bytes(self) -> int:
        """What a whole block takes with all its copies, by the NameNode's defaults. A client may choose others."""
        request = pb.GetServerDefaultsRequestProto()
        answer = self.connection.call(CLIENT, "getServerDefaults", request, pb.GetServerDefaultsResponseProto)
        return answer.serverDefaults.blockSize * answer.serverDefaults.replication

    def exists(self, path: str) -> bool:
        answer = self.connection.call(
            CLIENT, "getFileInfo", pb.GetFileInfoRequestProto(src=path), pb.GetFileInfoResponseProto
        )
        return answer.HasField("fs")

    def is_open(self, path: str) -> bool:
        """Whether there is such a file, and its writer has not closed it."""
        return any(e.located is not None and e.located.underConstruction for e in self.listing(path, with_blocks=True))

    def block_locations(self, path: str) -> pb.LocatedBlocksProto | None:
        """A file's blocks and where they are; None when there is no such file."""
        request = pb.GetBlockLocationsRequestProto(src=path, offset=0, length=2**63 - 1)
        answer = self.connection.call(CLIENT, "getBlockLocations", request, pb.GetBlockLocationsResponseProto)
        return answer.locations if answer.HasField("locations") else None

    def save_namespace(self, *, timeout_s: float) -> None:
        """Write a checkpoint; the NameNode must be in safe mode."""
        self.connection.call(
            CLIENT, "saveNamespace", pb.SaveNamespaceRequestProto(), pb.SaveNamespaceResponseProto, timeout_s=timeout_s
        )

    def roll_edits(self) -> int:
        """Begin a new edit log segment, in which lagging JournalNodes take part again; its first transaction id."""
        answer = self.connection.call(CLIENT, "rollEdits", pb.RollEditsRequestProto(), pb.RollEditsResponseProto)
        return answer.newSegmentTxId

    def refresh_nodes(self) -> None:
        """Read the include and exclude files again."""
        self.connection.call(CLIENT, "refreshNodes", pb.RefreshNodesRequestProto(), pb.RefreshNodesResponseProto)

    def set_balancer_bandwidth(self, bytes_per_s: int) -> None:
        """What each DataNode may use for balancing, until it starts again; it hears of it with its next heartbeat."""
        request = pb.SetBalancerBandwidthRequestProto(bandwidth=bytes_per_s)
        self.connection.call(CLIENT, "setBalancerBandwidth", request, pb.SetBalancerBandwidthResponseProto)

    def rolling_upgrade(self) -> pb.RollingUpgradeInfoProto | None:
        """The rolling upgrade that is under way; None when there is none."""
        request = pb.RollingUpgradeRequestProto(action=pb.RollingUpgradeActionProto.QUERY)
        answer = self.connection.call(CLIENT, "rollingUpgrade", request, pb.RollingUpgradeResponseProto)
        return answer.rollingUpgradeInfo if answer.HasField("rollingUpgradeInfo") else None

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
    """The NameNodes of one nameservice by id; `on_active` makes a call on whichever is active.

    Which one that is is asked once and again when the server says that it is so no longer.
    """

    namenodes: Mapping[str, NameNode]
    failover: Failover = field(default_factory=Failover)
    _active: str | None = field(default=None, init=False)

    def close(self) -> None:
        for server in self.namenodes.values():
            server.close()

    def active(self) -> str:
        """The id of the active NameNode.

        Raises StateUnknown when there is none, with what each one said; NotAuthorised when none of them lets us in.
        """
        said: dict[str, str] = {}
        refused: list[NotAuthorised] = []
        for name in self.failover.order(self.namenodes):
            try:
                with self.failover.trying(name):
                    said[name] = self.namenodes[name].service_status().state
            except BdopsError as e:
                said[name] = e.message
                refused += [e] if isinstance(e, NotAuthorised) else []
                continue
            if said[name] == "active":
                self._active = name
                return name
        if refused and len(refused) == len(said):
            raise refused[0]
        words = "; ".join(f"{name}: {said[name]}" for name in self.namenodes)
        raise StateUnknown(f"no NameNode is active ({words})", code="HDFS_NO_ACTIVE")

    def on_active(self, call: Callable[[NameNode], T]) -> T:
        """Make a call on the active NameNode; once more on the other one after a failover in between."""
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


def _stats(a: pb.GetFsReplicatedBlockStatsResponseProto | pb.GetFsECBlockGroupStatsResponseProto) -> BlockStats:
    """The counts of one kind. What an older Hadoop leaves out is None, and not 0."""
    badly = a.badly_distributed_blocks if a.HasField("badly_distributed_blocks") else None
    highest = a.highest_prio_low_redundancy_blocks if a.HasField("highest_prio_low_redundancy_blocks") else None
    return BlockStats(
        low_redundancy=a.low_redundancy,
        corrupt=a.corrupt_blocks,
        missing=a.missing_blocks,
        missing_rf1=a.missing_repl_one_blocks if isinstance(a, pb.GetFsReplicatedBlockStatsResponseProto) else 0,
        pending_deletion=a.pending_deletion_blocks,
        highest_priority=highest,
        badly_distributed=badly,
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
        # Java's int, sent as one without a sign: see `source.await_heartbeat` for why it can be below zero.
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
