"""What the HDFS checks, lists and planners work on: plain, frozen data, as read or as written by hand.

Every reading may be absent (None); `unread` then says why. Of servers that did not answer there is a record
with an `error`. Sizes are bytes, ages and intervals seconds.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.logs.rules import ServerLog
from bdops.snapshots.status import SnapshotStatus

HaState = Literal["initializing", "active", "standby", "observer"]
AdminState = Literal["normal", "decommissioning", "decommissioned", "entering_maintenance", "in_maintenance"]
RoleName = Literal["namenode", "zkfc", "journalnode", "datanode"]
ErrorKind = Literal["not_running", "answered", "silent", "refused"]
"""Why a server has an error: nothing listens on its port, it answered with an error, it says nothing in time, or bdops
was not let in (no ticket, another login, no superuser): how the server is, nobody knows then."""

FORBID_EXTRA: dict[str, str] = {"extra": "forbid"}


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedInstance:
    """An instance of the inventory. `name` is `prod/hdfs/node1/zkfc`, `port` its RPC port or a DataNode's data port.

    `ips`: where its `address` leads to, when that is a name and had to be looked up.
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
    """One NameNode. `error`: its RPC did not answer; `http_error`: its /jmx did not, so what comes from there is None.

    `last_txid` is the last transaction written (active) or applied (standby). `failed_name_dirs` are the
    directories for image and edits that it has given up. Of the DataNodes that *this* NameNode holds for live
    (`live_datanodes`) `reported_datanodes` have told it of all their blocks. `rpc_wait_ms`: how long calls waited
    for their turn of late, on average; `rpc_waiting` wait now. `state_since`: its last failover. `long_pauses`: how
    often it has stood still for ten seconds or more since its start. `upgrade_finalized`: false while it keeps the
    state before an upgrade (`-upgrade`). `open_web`: with Kerberos, whether its WebHDFS lets in who has no ticket.
    `edits_age_s`: of a standby, since when it has read no edits. `out_of_service`: the DataNodes (`host:port`)
    that *this* NameNode has as decommissioned, in maintenance, or on the way there. `hosts_file`: the names that its
    hosts file takes out of service, each with its `adminState`; None if the file was not read.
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
    """One failover controller: that it answers, or why not."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    instance: str
    error: str | None = None
    error_kind: ErrorKind | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class JournalNodeState:
    """One JournalNode as it sees itself. What comes over HTTP goes through a metrics cache of up to ten seconds.

    `txns_written` counts since its process started: 0 is one that takes part in no edit log segment yet.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    instance: str
    error: str | None = None
    error_kind: ErrorKind | None = None
    http_error: str | None = None
    promised_epoch: int | None = None
    last_txid: int | None = None
    txns_written: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class JournalStream:
    """How far the *active* NameNode has got with writing to one JournalNode (`address` is host:port).

    `out_of_sync`: the NameNode has stopped writing to it until the next edit log segment begins.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    address: str
    written_txid: int
    behind_txns: int = 0
    behind_s: float = 0.0
    out_of_sync: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class VolumeState:
    """One data directory of a DataNode as the NameNode knows it. None: not told.

    `kind`: its storage type, such as DISK. `mount`: where its disk is mounted on the host.
    """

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
    """How far a DataNode is with leaving. None: not told.

    `low_redundancy`: its blocks that still need copies elsewhere; of these `only_copies` have none in service, and
    `open_files` are being written. `for_s`: since when it leaves.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    low_redundancy: int | None = None
    only_copies: int | None = None
    open_files: int | None = None
    for_s: float | None = None


RUNS = "it runs"
"""How the `probe` begins of a DataNode that answers while the NameNode does not hear from it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DataNodeState:
    """One DataNode as the active NameNode knows it.

    `remaining_bytes` is what HDFS may still use. `contact_age_s` is the age of the last heartbeat,
    `block_report_age_s` of the last full block report (None: never came). `failed_volumes` are paths.
    `probe` is what the DataNode itself said when it was asked because it is not live. `transfers`: so many threads of
    it read and write blocks now. `maintenance_left_s`: until its maintenance ends; None: it has none, or not read."""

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
        """What other programs have on its volumes ("non DFS used")."""
        return max(0, self.capacity_bytes - self.used_bytes - self.remaining_bytes)

    @property
    def name(self) -> str:
        return f"{self.hostname}:{self.port}"


@dataclass(frozen=True, slots=True, kw_only=True)
class DataNodeProbe:
    """What a DataNode itself said when it was asked: that it runs and since when, or nothing, and why."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    instance: str
    error: str | None = None
    error_kind: ErrorKind | None = None
    uptime_s: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockCounts:
    """Blocks by trouble. `low_redundancy`: fewer good copies than wanted; `highest_priority`: of these, none to spare.

    `corrupt`: with a corrupt copy; `missing`: with no good copy left (of these `missing_rf1` never had a second).
    `badly_distributed`: with all copies, on too few racks; these count as `low_redundancy` too.
    `total`: all there are, in trouble or not. None: this Hadoop does not tell.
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
    """Work that the NameNode has before it. `reconstruction`: copies being made now; `total_blocks`: all there are.

    `total_files` counts files and directories.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    reconstruction: int
    deletion: int = 0
    total_blocks: int | None = None
    total_files: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CorruptFiles:
    """Files with a block that has no good copy. `complete`: these are all; otherwise the first of more."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    paths: tuple[str, ...]
    complete: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockState:
    """A block (or erasure-coded group) of a file: copies wanted and good, and where copies are (host:port).

    `corrupt`: no copy is good; `corrupt_on`: where copies are known to be corrupt. `needed`: without so many copies
    (units, of a group) it cannot be read. `racks`: on how many racks the copies are, None: not told.
    `being_written`: the last block of an open file. The NameNode counts it in nothing before it is written.
    `volumes`: the id of the volume at each of its `locations`, where that is told.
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
        """No good copy, or (erasure-coded) too few of them to compute the rest."""
        return self.corrupt or (self.live + self.leaving == 0 and self.wanted > 0 and not self.being_written)

    @property
    def under_replicated(self) -> bool:
        """Fewer copies than wanted. A block that is being written has as many as its writer has DataNodes."""
        return self.live < self.wanted and not self.being_written


@dataclass(frozen=True, slots=True, kw_only=True)
class DegradedBlocks:
    """Under-replicated and missing blocks by name. `scanned_files` were looked at; `complete`: that is all files."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    blocks: tuple[BlockState, ...]
    scanned_files: int
    complete: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenBlocks:
    """The blocks that are being written, one of each open file. `complete`: these are all of them.

    Read only while some block has a corrupt copy: a copy that a DataNode missed while it was down counts as that until
    its file is closed.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    blocks: tuple[BlockState, ...]
    complete: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class SingleCopies:
    """Blocks of files that want one copy alone, all on one DataNode (`address` is host:port). `files` are the first.

    `being_written`: so many of the blocks are the last ones of open files.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    address: str
    blocks: int
    files: tuple[str, ...] = ()
    being_written: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class WantedCopies:
    """How many blocks want so many copies, and the first of their files. `striped`: units of an erasure-coded group."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    copies: int
    blocks: int
    striped: bool = False
    files: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class BlockSurvey:
    """What a walk through all files told of redundancy. `complete`: these were all files, those that only snapshots
    have included; `unseen`: what could not be looked at, and why.

    `lowest_copies`: the fewest copies that any file wants, those of one copy aside; `lowest_parity`: the fewest units
    that any erasure-coded group can lose; None where there is no such file. `single` are the blocks that want one
    copy, `degraded` those with less than they want (`degraded_complete`: all of them). `on_one_rack` counts the blocks
    of several copies that are all on one rack, None: not looked at. `being_written`: blocks of open files with fewer
    copies than wanted, or all on one rack; one for each set of DataNodes. `wanted`: by how many copies they want, None:
    not looked at. `outdated`: the NameNode counts others in
    trouble by now, or none, and the next walk is not made yet.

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
    """Whether a rolling upgrade is under way, since when, and whether its image to roll back to has been made."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    under_way: bool
    rollback_image: bool = False
    started_at: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SlowServer:
    """A DataNode, or one `disk` of it, that others say (or it says itself) is far slower than is usual.

    `address`: its host. `said_by`: so many DataNodes say so. `latency_ms`: how long it takes; None: not told.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    address: str
    disk: str | None = None
    said_by: int = 1
    latency_ms: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RouterState:
    """One router of a federation: its `status` (RUNNING, SAFEMODE), or why it does not answer.

    `without_active`: the nameservices of which it knows no active NameNode.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    address: str
    error: str | None = None
    status: str | None = None
    without_active: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class QuotaUse:
    """What a directory has of its quotas: names (files and directories), and bytes with all copies. None: no quota."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    path: str
    names: int
    space_bytes: int
    names_quota: int | None = None
    space_quota_bytes: int | None = None
    block_bytes: int | None = None
    """What a new block takes of the quota, with all copies, by the NameNode's defaults. None: not read."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotsWanted:
    """What the inventory asks of snapshots: of which directories, how old they may be, and the last proof of one."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    directories: tuple[str, ...] = ()
    max_age_h: float = 26.0
    proved_max_age_d: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DirectorySnapshots:
    """The snapshots of one directory; `limit`: so many it may have, None: none may be made of it.

    Only of directories that the inventory asks for the rest is known. `gone` are those that were noted and that
    somebody else has deleted.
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
    """A block pool that DataNodes have: one for each nameservice. `namenodes` are hosts, as a DataNode names them."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA

    id: str
    namenodes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class HdfsState:
    """One nameservice, observed at `taken_at`. `expected` are the inventory's instances.

    `block_pools`: all that its DataNodes have. `beside`: the inventory's other nameservices on the same DataNodes.
    `slow_servers`: None where HDFS does not measure it. `quotas`: of the directories that the inventory names.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID_EXTRA
    NO_LEADER: ClassVar[str] = "no NameNode is active"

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
    backup_policy: SnapshotsWanted | None = None
    backups: tuple[DirectorySnapshots, ...] | None = None
    slow_servers: tuple[SlowServer, ...] | None = None
    quotas: tuple[QuotaUse, ...] | None = None
    routers: tuple[RouterState, ...] | None = None
    images: SnapshotStatus | None = None
    """Of the NameNode, in the inventory's `image_dir`."""
    logs: tuple[ServerLog, ...] | None = None
    """Of the servers that do not serve; None where nobody looked."""

    def expected_of(self, role: RoleName) -> tuple[ExpectedInstance, ...]:
        return tuple(e for e in self.expected or () if e.role == role)


Places = Mapping[tuple[RoleName, str, int], ExpectedInstance]
_last: tuple[object, Places] = (None, {})
"""The index of the instances that were asked for last: checks ask for thousands of servers, one after the other."""


def _places(expected: tuple[ExpectedInstance, ...] | None) -> Places:
    global _last
    if _last[0] is not expected:
        places = {(e.role, ip, e.port): e for e in reversed(expected or ()) for ip in e.ips}
        places |= {(e.role, e.host.lower(), e.port): e for e in reversed(expected or ())}
        places |= {(e.role, e.address.lower(), e.port): e for e in reversed(expected or ())}
        _last = (expected, places)
    return _last[1]


def instance_at(state: HdfsState, host: str, port: int | str, role: RoleName = "datanode") -> ExpectedInstance | None:
    """The inventory's instance at a host (its address or its name, with a domain or without) and port."""
    if isinstance(port, str) and not port.isdigit():
        return None
    places, host = _places(state.expected), host.lower()
    return places.get((role, host, int(port))) or places.get((role, host.partition(".")[0], int(port)))


def instance_of(state: HdfsState, datanode: DataNodeState) -> ExpectedInstance | None:
    """The inventory's instance of a DataNode; None when it is unknown to the inventory."""
    port = datanode.port
    return instance_at(state, datanode.address, port) or instance_at(state, datanode.hostname, port)


def name_of(state: HdfsState, datanode: DataNodeState) -> str:
    """The inventory's name of a DataNode; its own when it is unknown to the inventory."""
    expected = instance_of(state, datanode)
    return expected.name if expected else datanode.name


Records = Mapping[str, Sequence[DataNodeState]]
_last_records: tuple[object, Records] = (None, {})
"""The index of the DataNodes that were asked for last, by address and port."""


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
    """The name of the inventory's DataNode at host:port; None when it has none there.

    Blocks are on IP addresses, and the inventory may have names: the NameNode's record of the DataNode has both.
    """
    host, _, port = address.rpartition(":")
    records = records_at(state, address)
    found = instance_of(state, records[-1]) if records else instance_at(state, host, port)
    return found.name if found else None


def unreported(state: HdfsState) -> tuple[str, ...]:
    """Live DataNodes that have not told the active NameNode of their blocks, while others have."""
    live = [d for d in state.datanodes or () if d.live]
    if all(d.block_report_age_s is None for d in live):
        return ()
    late = (d for d in live if d.block_report_age_s is None)
    return tuple(sorted(name_of(state, d) for d in late))
