"""The observed state of a ZooKeeper ensemble. None means unknown, never zero.

Zxids are written as ZooKeeper prints them: `0x1000000a2` has the epoch in its high 32 bits and a counter in the low
ones. The field names are the keys of saved states.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.checks.expiry import ListenerCertificate
from bdops.components.zk.settings import MAX_BEHIND
from bdops.core.server_settings import ServerSettings, SettingsFile
from bdops.snapshots.status import SnapshotStatus

Role = Literal["participant", "observer"]
Mode = Literal["leader", "follower", "observer", "standalone", "read-only"]
PortBinding = Literal["to all", "to itself", "not"]
"""How the election port is bound: to a reachable address, to loopback only, or not at all."""

FORBID = {"extra": "forbid"}


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer:
    """A server in the inventory. `name` is the instance's name, such as `prod/zk/node1`."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    host: str
    address: str
    client_port: int = 2181
    myid: int | None = None
    role: Role = "participant"
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A server in the ensemble's configuration.

    `address` is `host:peer_port:election_port`, with `|` between several. `client` is the client address. `weight` and
    `group` are set if the ensemble uses and reports them.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    id: int
    role: Role = "participant"
    address: str | None = None
    client: str | None = None
    weight: int | None = None
    group: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """What was observed of one server. `name` is the instance's name.

    serving: whether it serves clients, or None if that is unknown. `error` has the reason, and `error_code` is
        ZK_REFUSED (nothing listens), ZK_NOT_SERVING (no quorum), ZK_SILENT (no response), or another code.
    admin_error, words_error: why the AdminServer or a four-letter command failed.
    closed: the interfaces that its configuration disables: `admin`, and `words` for the four-letter commands.
    session: whether a session could be opened on it, which is a committed write. This is tried only if the other
        interfaces leave something open. `session_error` says why a granted session was useless.
    apart: it leads without serving clients (`leaderServes=no`), so its fields come from its followers.
    zxid: the last applied transaction. A server that seemed behind was queried again after the leader.
    members, config_version: its copy of the configuration, and the zxid that set it. `observers_known` is false if
        only the voters could be read. `weighted` says whether it has groups or weights.
    changed_file: the only source of its members, if that file was changed after the server's start.
    synced_followers, synced_non_voters, synced_observers, pending_syncs: reported only by the leader. The first
        includes the second, which counts followers outside the configuration.
    connections_limit: `maxClientCnxns`, where 0 is no limit. `connections_refused` counts since the start (3.6).
    busiest_client, busiest_client_connections: collected only near that limit.
    latency_*: in ms, since the start or the last reset. The percentiles cover recent requests.
    slow_syncs: the fsyncs since its start that exceeded `fsync.warningthresholdms` (one second).
    largest_write_bytes: the leader's largest transaction. `write_limit_bytes` is `jute.maxbuffer`, collected only if
        that transaction is near the default limit.
    elections, digest_mismatches: counts since its start (3.6).
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    serving: bool | None = None
    error: str | None = None
    error_code: str | None = None
    admin_error: str | None = None
    words_error: str | None = None
    closed: tuple[Literal["admin", "words"], ...] = ()
    session: bool | None = None
    session_error: str | None = None
    mode: Mode | None = None
    apart: bool = False
    peer_state: str | None = None
    read_only: bool | None = None
    version: str | None = None
    uptime_s: float | None = None
    myid: int | None = None
    leader_id: int | None = None
    zxid: str | None = None
    members: tuple[Member, ...] | None = None
    observers_known: bool = True
    config_version: str | None = None
    weighted: bool | None = None
    changed_file: str | None = None
    election_port: PortBinding | None = None
    synced_followers: int | None = None
    synced_non_voters: int | None = None
    synced_observers: int | None = None
    pending_syncs: int | None = None
    requests_received: int | None = None
    outstanding_requests: int | None = None
    connections: int | None = None
    connections_refused: int | None = None
    connections_limit: int | None = None
    busiest_client: str | None = None
    busiest_client_connections: int | None = None
    latency_avg_ms: float | None = None
    latency_max_ms: float | None = None
    read_latency_p99_ms: float | None = None
    update_latency_p99_ms: float | None = None
    slow_syncs: int | None = None
    open_files: int | None = None
    max_open_files: int | None = None
    znodes: int | None = None
    ephemerals: int | None = None
    watches: int | None = None
    data_size_bytes: int | None = None
    largest_write_bytes: int | None = None
    write_limit_bytes: int | None = None
    elections: int | None = None
    digest_mismatches: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class DataDirectory:
    """A server's dataDir or dataLogDir, and its file system.

    `held_bytes` is the size of its files. `available_bytes` is the space left for ordinary users. `old_snapshots`
    counts snapshots older than two days. `passing` means that it is in a container without a volume.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    path: str
    mount: str | None = None
    used_bytes: int | None = None
    available_bytes: int | None = None
    held_bytes: int | None = None
    old_snapshots: int | None = None
    passing: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ServerFiles:
    """What was found on a server's host, or the `error` that prevented it. `name` is the instance's name.

    config: the path of the process's zoo.cfg. `changed` says whether it was changed after the start.
    uptime_s: the age of the process.
    purge_interval_h, purge_keeps: `autopurge.purgeInterval` (0 is off) and `autopurge.snapRetainCount`.
    sync_limit_s, init_limit_s: `syncLimit` and `initLimit`, converted from ticks.
    syncs: `forceSync`.
    write_limit_bytes: the `jute.maxbuffer` of the process.
    prometheus: whether the Prometheus metrics provider is on.
    unread_settings: the keys in zoo.cfg that ZooKeeper ignores.
    log: the known lines of its log, each with its exception, or None if no log was found. They cover the last 15
        minutes of a running process, and otherwise its last run.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    error: str | None = None
    config: str | None = None
    changed: bool | None = None
    uptime_s: float | None = None
    election_port: PortBinding | None = None
    purge_interval_h: int | None = None
    purge_keeps: int | None = None
    sync_limit_s: float | None = None
    init_limit_s: float | None = None
    syncs: bool | None = None
    write_limit_bytes: int | None = None
    prometheus: bool | None = None
    unread_settings: tuple[str, ...] = ()
    folders: tuple[DataDirectory, ...] = ()
    log: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotMark:
    """The ensemble's position when a good snapshot was taken. `znodes` does not count ephemeral znodes."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    id: str
    taken_at: datetime
    zxid: str
    znodes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ZkState:
    """An ensemble at one moment. `unread` maps `servers/HOST` or `servers/HOST/FIELD` to an error.

    `files` is None if the hosts were not queried. `max_behind` is the inventory's `restart.max_behind`.
    `snapshot_marks` has the newest good snapshot, then the one with the highest zxid if that is another. `removed`
    names the inventory's servers that `bdops zk members` has removed.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    component: Literal["zk"] = "zk"
    version: Literal[1] = 1
    cluster: str
    taken_at: datetime
    unread: Mapping[str, str] = field(default_factory=dict)
    expected: tuple[ExpectedServer, ...] | None = None
    servers: tuple[Server, ...] | None = None
    files: tuple[ServerFiles, ...] | None = None
    max_behind: int = MAX_BEHIND
    backups: SnapshotStatus | None = None
    snapshot_marks: tuple[SnapshotMark, ...] | None = None
    removed: tuple[str, ...] = ()
    server_settings: tuple[ServerSettings, ...] | None = None
    settings_files: tuple[SettingsFile, ...] | None = None
    certificates: tuple[ListenerCertificate, ...] | None = None


@dataclass(frozen=True, slots=True, order=True)
class Zxid:
    """A transaction ID: the epoch of the leader that issued it, and a counter within that epoch."""

    LAST_COUNTER: ClassVar[int] = 0xFFFFFFFF

    epoch: int
    counter: int

    @classmethod
    def of(cls, text: str) -> Zxid:
        """Parse `0x1000000a2`, with or without the prefix. Raises ValueError."""
        number = int(text, 16)
        return cls(number >> 32, number & 0xFFFFFFFF)

    def behind(self, leader: Zxid) -> int:
        """Return a lower bound of the leader's transactions that are missing here.

        Counters restart with each epoch, so for a server in an older epoch only the transactions of the leader's epoch
        count. There are none if a new leader has not written yet.
        """
        if self >= leader:
            return 0
        return leader.counter - (self.counter if self.epoch == leader.epoch else 0)
