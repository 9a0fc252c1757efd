"""The state of a nameservice: frozen data that checks, views and planners work on, and the format of saved states.

A field is None if it was not collected, and `unread` then has the reason. A server that did not respond has a record
with an `error`. Sizes are in bytes, and ages in seconds. Field names are stored keys, and must not change.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.checks.expiry import ListenerCertificate
from bdops.core.server_settings import ServerSettings, SettingsFile
from bdops.logs.rules import ServerLog
from bdops.snapshots.status import SnapshotStatus

HaState = Literal["initializing", "active", "standby", "observer"]
AdminState = Literal["normal", "decommissioning", "decommissioned", "entering_maintenance", "in_maintenance"]
RoleName = Literal["namenode", "zkfc", "journalnode", "datanode"]
ErrorKind = Literal["not_running", "answered", "silent", "refused"]
"""`not_running`: nothing listens on the port.

`answered`: the server returned an error. `silent`: it did not respond in time. `refused`: it rejected the credentials,
so its status is unknown.
"""

FORBID_EXTRA: dict[str, str] = {"extra": "forbid"}


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedInstance:
    """An instance of the inventory, with a `name` such as `prod/hdfs/node1/zkfc`.

    `port` is its RPC port, or a DataNode's data port. `ips` are the resolved addresses if `address` is a host name.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    name: str
    role: RoleName
    host: str
    address: str
    port: int
    rack: str | None = None
    nn_id: str | None = None
    ips: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class NameNodeState:
    """One NameNode. `error` is the failure of its RPC port, and `http_error` that of its JMX.

    `last_txid` is the last transaction written (active) or applied (standby). `failed_name_dirs` are the image and
    edits directories that it no longer uses. Of the `live_datanodes` that this NameNode sees, `reported_datanodes` have
    sent it a full block report. `rpc_wait_ms` is the recent average RPC queue time, and `rpc_waiting` the queue length.
    `state_since` is its last HA transition. `long_pauses` counts JVM pauses of ten seconds or more since its start.

    `upgrade_finalized` is false while it keeps the rollback data of an `-upgrade`. `open_web` says whether WebHDFS
    accepts callers without a Kerberos ticket. `edits_age_s` is the time since a standby last read edits.
    `out_of_service` are the DataNodes (`host:port`) that this NameNode lists as decommissioned, in maintenance, or on
    the way there. `hosts_file` maps the names that its hosts file excludes to their `adminState`.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    instance: str
    error: str | None = None
    error_kind: ErrorKind | None = None
    http_error: str | None = None
    state: HaState | None = None
    ready: bool | None = None
    not_ready_reason: str | None = None
    safe_mode: bool | None = None
    safe_mode_reason: str | None = None
    heap_used_bytes: int | None = None
    heap_max_bytes: int | None = None
    last_txid: int | None = None
    checkpoint_txid: int | None = None
    checkpoint_at: datetime | None = None
    failed_name_dirs: tuple[str, ...] | None = None
    started_at: datetime | None = None
    version: str | None = None
    cluster_id: str | None = None
    block_pool: str | None = None
    live_datanodes: int | None = None
    reported_datanodes: int | None = None
    rpc_wait_ms: float | None = None
    rpc_waiting: int | None = None
    state_since: datetime | None = None
    long_pauses: int | None = None
    upgrade_finalized: bool | None = None
    edits_age_s: float | None = None
    open_web: bool | None = None
    out_of_service: tuple[str, ...] | None = None
    hosts_file: Mapping[str, str] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ZkfcState:
    """One failover controller, with the error if it did not respond."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    instance: str
    error: str | None = None
    error_kind: ErrorKind | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class JournalNodeState:
    """A JournalNode's own report. Values from HTTP may be cached for ten seconds.

    `txns_written` counts since the process started, so 0 means that it has not joined an edit log segment yet.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    instance: str
    error: str | None = None
    error_kind: ErrorKind | None = None
    http_error: str | None = None
    promised_epoch: int | None = None
    last_txid: int | None = None
    txns_written: int | None = None
    version: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class JournalStream:
    """The active NameNode's progress in writing to the JournalNode at `address` (host:port).

    `out_of_sync` means that it has stopped writing to it until the next edit log segment.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    address: str
    written_txid: int
    behind_txns: int = 0
    behind_s: float = 0.0
    out_of_sync: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class VolumeState:
    """One data directory of a DataNode, as the NameNode reports it. `kind` is its storage type, such as DISK."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    uuid: str
    capacity_bytes: int
    used_bytes: int
    remaining_bytes: int
    failed: bool = False
    kind: str | None = None
    mount: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Leaving:
    """The progress of a decommission or maintenance. None means not reported.

    `low_redundancy` blocks still need replicas elsewhere. Of these, `only_copies` have no replica in service, and
    `open_files` are being written. `for_s` is the time since it began.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    low_redundancy: int | None = None
    only_copies: int | None = None
    open_files: int | None = None
    for_s: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DataNodeState:
    """One DataNode, as the active NameNode reports it.

    `remaining_bytes` is what HDFS may still use. `contact_age_s` is the age of the last heartbeat, and
    `block_report_age_s` that of the last full block report (None if there was none). `probe` is the result of querying
    a dead DataNode directly. `transfers` is its number of transfer threads. `maintenance_left_s` is the time until its
    maintenance ends.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    hostname: str
    address: str
    port: int
    live: bool
    uuid: str | None = None
    rack: str | None = None
    admin_state: AdminState = "normal"
    contact_age_s: float | None = None
    block_report_age_s: float | None = None
    capacity_bytes: int = 0
    used_bytes: int = 0
    remaining_bytes: int = 0
    blocks: int = 0
    leaving: Leaving | None = None
    maintenance_left_s: float | None = None
    volumes: tuple[VolumeState, ...] = ()
    failed_volumes: tuple[str, ...] = ()
    failed_volume_count: int = 0
    probe: str | None = None
    version: str | None = None
    transfers: int | None = None

    @property
    def other_bytes(self) -> int:
        """Return the space that other programs use on its volumes (non-DFS used)."""
        return max(0, self.capacity_bytes - self.used_bytes - self.remaining_bytes)

    @property
    def name(self) -> str:
        return f"{self.hostname}:{self.port}"


@dataclass(frozen=True, slots=True, kw_only=True)
class DataNodeProbe:
    """The result of querying a DataNode directly: its uptime, or the error."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    instance: str
    error: str | None = None
    error_kind: ErrorKind | None = None
    uptime_s: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockCounts:
    """The NameNode's counts of degraded blocks. None means that this Hadoop version does not report the count.

    `low_redundancy` blocks are under-replicated, and `highest_priority` of them have no replica to spare. `corrupt`
    blocks have a corrupt replica. `missing` blocks have no good one, and `missing_rf1` of them have replication factor
    1. `badly_distributed` blocks are on too few racks, and count as under-replicated too. `total` counts all blocks.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    low_redundancy: int
    missing: int
    corrupt: int
    missing_rf1: int = 0
    highest_priority: int | None = 0
    badly_distributed: int | None = 0
    pending_deletion: int = 0
    total: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Pending:
    """The NameNode's pending replications and deletions, and its totals. `total_files` includes directories."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    reconstruction: int
    deletion: int = 0
    total_blocks: int | None = None
    total_files: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CorruptFiles:
    """Files with a block that has no good replica. Unless `complete`, these are only the first."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    paths: tuple[str, ...]
    complete: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockState:
    """A block or erasure-coded group, with its `wanted` and `live` replicas and their `locations` (host:port).

    `corrupt` means that no replica is good; `corrupt_on` has the known corrupt replicas. It is unreadable with fewer
    than `needed` replicas or units. `racks` is the number of racks that it spans. `being_written` marks the last block
    of an open file, which is in none of the NameNode's counts. `volumes` has the volume ID at each location.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    file: str
    block: str
    length_bytes: int
    wanted: int
    live: int
    leaving: int = 0
    corrupt: bool = False
    striped: bool = False
    needed: int = 1
    locations: tuple[str, ...] = ()
    corrupt_on: tuple[str, ...] = ()
    racks: int | None = None
    being_written: bool = False
    volumes: tuple[str, ...] = ()

    @property
    def missing(self) -> bool:
        """Return whether no good replica is left, or too few units to reconstruct a group."""
        return self.corrupt or (self.live + self.leaving == 0 and self.wanted > 0 and not self.being_written)

    @property
    def under_replicated(self) -> bool:
        """Return whether replicas are lacking. A block that is being written has only those of its pipeline."""
        return self.live < self.wanted and not self.being_written


@dataclass(frozen=True, slots=True, kw_only=True)
class DegradedBlocks:
    """The under-replicated and missing blocks among `scanned_files`. `complete` means that these are all."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    blocks: tuple[BlockState, ...]
    scanned_files: int
    complete: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenBlocks:
    """The last block of each open file. `complete` means that these are all.

    They are collected only while a replica is corrupt, because a replica that missed an append counts as corrupt until
    its file is closed.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    blocks: tuple[BlockState, ...]
    complete: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class SingleCopies:
    """The blocks with replication factor 1 on the DataNode at `address` (host:port), and the first of their `files`.

    `being_written` of the blocks belong to open files.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    address: str
    blocks: int
    files: tuple[str, ...] = ()
    being_written: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class WantedCopies:
    """The number of blocks with one replication factor (or group width, if `striped`), and the first of their files."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    copies: int
    blocks: int
    striped: bool = False
    files: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockSurvey:
    """The redundancy of the blocks, from a walk through all files including snapshots.

    `unseen` has the reasons why it is not `complete`. `lowest_copies` is the lowest replication factor above 1, and
    `lowest_parity` the fewest parity units of any group. `single` has the blocks with replication factor 1, and
    `degraded` the under-replicated ones (all of them if `degraded_complete`). `on_one_rack` counts replicated blocks on
    a single rack. `being_written` has one open block per set of DataNodes that is short of replicas or on one rack.
    `wanted` counts the blocks by replication factor. `outdated` means that the NameNode's counts have changed since.

    With `datanodes` (host:port), the survey covers only the blocks on these DataNodes and those of open files. Then
    `degraded` has one block for each set of DataNodes that the placement rules do not protect.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    scanned_files: int
    complete: bool
    lowest_copies: int | None = None
    lowest_parity: int | None = None
    single: tuple[SingleCopies, ...] = ()
    degraded: tuple[BlockState, ...] = ()
    degraded_complete: bool = True
    unseen: tuple[str, ...] = ()
    on_one_rack: int | None = None
    being_written: tuple[BlockState, ...] = ()
    wanted: tuple[WantedCopies, ...] | None = None
    outdated: bool = False
    datanodes: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RollingUpgrade:
    """Whether a rolling upgrade is in progress, since when, and whether its rollback image exists."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    under_way: bool
    rollback_image: bool = False
    started_at: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SlowServer:
    """A DataNode (`address` is its host), or one `disk` of it, that `said_by` DataNodes report as slow."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    address: str
    disk: str | None = None
    said_by: int = 1
    latency_ms: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RouterState:
    """A federation router's `status` (RUNNING, SAFEMODE) or error, and the nameservices `without_active` NameNode."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    address: str
    error: str | None = None
    status: str | None = None
    without_active: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class QuotaUse:
    """A directory's use of its name and space quotas. Space includes all replicas. None means no quota."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    path: str
    names: int
    space_bytes: int
    names_quota: int | None = None
    space_quota_bytes: int | None = None
    block_bytes: int | None = None
    """A new block takes this much of the quota, by the NameNode's defaults."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotPolicy:
    """The inventory's snapshot policy: the directories, the maximum age, and that of the last restore test."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    directories: tuple[str, ...] = ()
    max_age_h: float = 26.0
    proved_max_age_d: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DirectorySnapshots:
    """The snapshots of one directory. `limit` is None if it is not snapshottable.

    The other fields are collected only for directories in the inventory. `gone` are recorded snapshots that were
    deleted outside bdops. `proved_at` is the last successful restore test, and `failed_drill` the error of a failed
    one.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    path: str
    snapshots: int = 0
    limit: int | None = None
    newest: str | None = None
    newest_at: datetime | None = None
    proved_at: datetime | None = None
    gone: tuple[str, ...] = ()
    failed_drill: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockPool:
    """The block pool of one nameservice on the DataNodes. `namenodes` are hosts, as a DataNode names them."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    id: str
    namenodes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class HdfsState:
    """One nameservice, observed at `taken_at`. `expected` are the inventory's instances.

    `block_pools` are all pools on its DataNodes. `beside` are the inventory's other nameservices on the same DataNodes.
    `slow_servers` is None if HDFS does not measure them. `quotas` covers the inventory's `quota_dirs`.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    component: Literal["hdfs"] = "hdfs"
    version: Literal[1] = 1
    cluster: str
    taken_at: datetime
    nameservice: str = "hdfs"
    unread: dict[str, str] = field(default_factory=dict)
    expected: tuple[ExpectedInstance, ...] | None = None
    namenodes: tuple[NameNodeState, ...] | None = None
    zkfcs: tuple[ZkfcState, ...] | None = None
    journalnodes: tuple[JournalNodeState, ...] | None = None
    journal_streams: tuple[JournalStream, ...] | None = None
    datanodes: tuple[DataNodeState, ...] | None = None
    replicated_blocks: BlockCounts | None = None
    ec_groups: BlockCounts | None = None
    pending: Pending | None = None
    corrupt_files: CorruptFiles | None = None
    degraded_blocks: DegradedBlocks | None = None
    open_blocks: OpenBlocks | None = None
    datanode_probes: tuple[DataNodeProbe, ...] | None = None
    survey: BlockSurvey | None = None
    rolling_upgrade: RollingUpgrade | None = None
    block_pools: tuple[BlockPool, ...] | None = None
    beside: tuple[HdfsState, ...] = ()
    backup_policy: SnapshotPolicy | None = None
    backups: tuple[DirectorySnapshots, ...] | None = None
    slow_servers: tuple[SlowServer, ...] | None = None
    quotas: tuple[QuotaUse, ...] | None = None
    routers: tuple[RouterState, ...] | None = None
    images: SnapshotStatus | None = None
    """The NameNode images in the inventory's `image_dir`."""
    logs: tuple[ServerLog, ...] | None = None
    """The logs of the servers that are down."""
    server_settings: tuple[ServerSettings, ...] | None = None
    settings_files: tuple[SettingsFile, ...] | None = None
    certificates: tuple[ListenerCertificate, ...] | None = None

    def expected_of(self, role: RoleName) -> tuple[ExpectedInstance, ...]:
        return tuple(e for e in self.expected or () if e.role == role)


Places = Mapping[tuple[RoleName, str, int], ExpectedInstance]
_last_index: tuple[object, Places] = (None, {})
"""This caches the index of the last inventory, because checks look up thousands of servers in a row."""


def _places(expected: tuple[ExpectedInstance, ...] | None) -> Places:
    global _last_index
    if _last_index[0] is not expected:
        places = {(e.role, ip, e.port): e for e in reversed(expected or ()) for ip in e.ips}
        places |= {(e.role, e.host.lower(), e.port): e for e in reversed(expected or ())}
        places |= {(e.role, e.address.lower(), e.port): e for e in reversed(expected or ())}
        _last_index = (expected, places)
    return _last_index[1]


def instance_at(state: HdfsState, host: str, port: int | str, role: RoleName = "datanode") -> ExpectedInstance | None:
    """Return the inventory's instance at a port and a host, given by address or by name with or without its domain."""
    if isinstance(port, str) and not port.isdigit():
        return None
    places, host = _places(state.expected), host.lower()
    return places.get((role, host, int(port))) or places.get((role, host.partition(".")[0], int(port)))


def instance_of(state: HdfsState, datanode: DataNodeState) -> ExpectedInstance | None:
    """Return the inventory's instance of a DataNode, or None."""
    port = datanode.port
    return instance_at(state, datanode.address, port) or instance_at(state, datanode.hostname, port)


def name_of(state: HdfsState, datanode: DataNodeState) -> str:
    """Return a DataNode's instance name, or its own name if it is not in the inventory."""
    expected = instance_of(state, datanode)
    return expected.name if expected else datanode.name


Records = Mapping[str, Sequence[DataNodeState]]
_last_records: tuple[object, Records] = (None, {})
"""This caches the index of the last DataNode list, by address and port."""


def _records(datanodes: tuple[DataNodeState, ...] | None) -> Records:
    global _last_records
    if _last_records[0] is not datanodes:
        records: dict[str, list[DataNodeState]] = {}
        for datanode in sorted(datanodes or (), key=lambda d: d.live):
            records.setdefault(f"{datanode.address}:{datanode.port}", []).append(datanode)
        _last_records = (datanodes, records)
    return _last_records[1]


def records_at(state: HdfsState, address: str) -> Sequence[DataNodeState]:
    """Return the NameNode's records of the DataNode at host:port. The live one comes after former identities."""
    return _records(state.datanodes).get(address, ())


def datanode_at(state: HdfsState, address: str) -> str | None:
    """Return the instance name of the DataNode at host:port, or None.

    Block locations are IP addresses, while the inventory may have host names. The NameNode's record has both.
    """
    host, _, port = address.rpartition(":")
    records = records_at(state, address)
    expected = instance_of(state, records[-1]) if records else instance_at(state, host, port)
    return expected.name if expected else None


def without_block_report(state: HdfsState) -> tuple[str, ...]:
    """Return the live DataNodes that have sent no block report to the active NameNode, while others have."""
    live = [d for d in state.datanodes or () if d.live]
    if all(d.block_report_age_s is None for d in live):
        return ()
    late = (d for d in live if d.block_report_age_s is None)
    return tuple(sorted(name_of(state, d) for d in late))
