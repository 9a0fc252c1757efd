"""The state of a ZooKeeper ensemble: what was observed of every server, and what the inventory expects.

Everything that a check judges is here, and nothing else. A value that was not read is None: unknown, never
zero. Zxids are written as ZooKeeper prints them, `0x1000000a2`: epoch in the high 32 bits, counter in the low.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.components.zk.settings import MAX_BEHIND
from bdops.snapshots.status import SnapshotStatus

Role = Literal["participant", "observer"]
Mode = Literal["leader", "follower", "observer", "standalone", "read-only"]
Listens = Literal["to all", "to itself", "not"]
"""Whether the others can call a server at its election port, as far as its own host tells."""

FORBID = {"extra": "forbid"}


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer:
    """A server as the inventory has it. `name` is the instance's, `prod/zk/node1`."""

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
    """A server as the ensemble's configuration has it.

    `address` is `host:peer_port:election_port` (several separated by `|`), `client` the client address.
    `weight` and `group`: of its vote, where the ensemble has groups or weights (`Server.weighted`) and tells them.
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
    """What was observed of one server of the inventory. `name` is the instance's.

    serving: whether it serves clients; None when bdops could not tell, and `error` says why, `error_code` in a
        word: ZK_REFUSED (no process listens), ZK_NOT_SERVING (it has no quorum, or joins it), ZK_SILENT (it
        accepts and does not answer), ...
    admin_error, words_error: why the AdminServer or a four-letter word did not answer; None when it did.
    zxid: the last transaction applied. Of a server that seemed to be behind the leader it was read again,
        after the leader's: what is missing then is missing, not an effect of the order of reading.
    members: the ensemble's configuration as this server has it, `config_version` the zxid that set it (hex);
        `observers_known` is false when only the voters could be read (AdminServer without `conf`).
    closed: interfaces that are off by its configuration: `admin` (nothing listens there), `words` (not whitelisted).
        With both it tells no more than the word `srvr`, and what any client may read.
    session: whether a client's session could be opened on this very server, which is a write that its quorum commits;
        tried only where other interfaces leave something open. `session_error`: why it was of no use, as for want of a
        login.
    weighted: whether that configuration has groups or weights (hierarchical quorums), so that votes are no
        plain majority.
    changed_file: the file with the members, where that alone tells them and somebody changed it after the start of the
        server, which may run with others.
    election_port: told by its host, where that was asked for its members.
    apart: it leads and tells nothing, as it serves no clients (`leaderServes=no`); all else is what its followers show.
    synced_followers, synced_non_voters, synced_observers, pending_syncs: known by the leader alone. The first has the
        second in it: followers that the configuration does not have.
    connections_refused: since the start, because of `maxClientCnxns` or `maxCnxns`; told from 3.6 on.
    connections_limit: `maxClientCnxns`: so many may one client address have; 0 is no limit.
    busiest_client, busiest_client_connections: the client address with most connections; asked for only where one may
        be near the limit.
    largest_write_bytes: the largest transaction since it leads, known by the leader alone; write_limit_bytes: its
        `jute.maxbuffer`, asked for only where that is near the default.
    slow_syncs: writes to its log for which the disk took over a second (`fsync.warningthresholdms`), since its start.
    elections: how often it looked for a leader since its start (from 3.6 on).
    digest_mismatches: transactions after which its tree had another digest than the leader's (from 3.6 on).
    latencies: of requests, in ms, since the start or the last reset; p99 of the recent ones.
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
    election_port: Listens | None = None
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
class DataFolder:
    """dataDir or dataLogDir of a server, and the filesystem that it is on. What the host did not tell is None.

    held_bytes: the size of what is in it. available_bytes: what is left on its filesystem to ordinary users.
    old_snapshots: how many of its snapshots are older than two days.
    passing: whether it is in a container, and on no volume: it is gone when that is made anew.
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
    """What the host of a server tells of its files. `name` is the instance's; `error` says why it tells nothing.

    config: the path of the zoo.cfg that the process was started with; changed: whether it was changed since.
    uptime_s: since the start of its process.
    election_port: whether the others can call it there; none of a server that stands alone.
    purge_interval_h: `autopurge.purgeInterval`; 0 is off. purge_keeps: `autopurge.snapRetainCount`.
    sync_limit_s, init_limit_s: `syncLimit` and `initLimit`, which are in ticks.
    syncs: whether it waits until a write is on the disk (`forceSync`).
    write_limit_bytes: the `jute.maxbuffer` that its process was started with.
    prometheus: whether it has metrics for that.
    unread_settings: keys of its zoo.cfg that do nothing there.
    log: lines of its own log that tell of trouble, as they are, each with the exception below it: of the last quarter
        of an hour while its process runs, else since its last start. None where no log was found.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    error: str | None = None
    config: str | None = None
    changed: bool | None = None
    uptime_s: float | None = None
    election_port: Listens | None = None
    purge_interval_h: int | None = None
    purge_keeps: int | None = None
    sync_limit_s: float | None = None
    init_limit_s: float | None = None
    syncs: bool | None = None
    write_limit_bytes: int | None = None
    prometheus: bool | None = None
    unread_settings: tuple[str, ...] = ()
    folders: tuple[DataFolder, ...] = ()
    log: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotMark:
    """How far the ensemble was when a good snapshot was taken. `znodes` does not count ephemeral znodes."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    id: str
    taken_at: datetime
    zxid: str
    znodes: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ZkState:
    """An ensemble at one moment (UTC). `unread` maps `servers/HOST` or `servers/HOST/FIELD` to the reason.

    files: None where the hosts were not asked.
    max_behind: so many transactions may a server be behind the leader and still count as caught up
        (`restart.max_behind` of the inventory).
    snapshot_marks: the newest good snapshot, then the one with the highest zxid if that is another.
    removed: servers of the inventory that a job of `bdops zk members` has taken out of the ensemble.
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


@dataclass(frozen=True, slots=True, order=True)
class Zxid:
    """A transaction id: the epoch of the leader that issued it, and its place in that epoch."""

    LAST_COUNTER: ClassVar[int] = 0xFFFFFFFF

    epoch: int
    counter: int

    @classmethod
    def of(cls, text: str) -> Zxid:
        """Of `0x1000000a2`, with or without the 0x. Raises ValueError otherwise."""
        number = int(text, 16)
        return cls(number >> 32, number & 0xFFFFFFFF)

    def behind(self, leader: Zxid) -> int:
        """How many of the leader's transactions are missing here, at least; 0 when none.

        Counters start over with each epoch: of a server that is still in an older one only the leader's
        transactions in its own epoch can be counted, and there may be none yet. A follower in step with a
        new leader that has not written is in that state, rightly.
        """
        if self >= leader:
            return 0
        return leader.counter - (self.counter if self.epoch == leader.epoch else 0)
