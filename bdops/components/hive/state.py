"""What was seen of Hive, as plain data. None is always "not told"."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.components.hive.state_database import STRICT, DatabaseLoad, DatabaseState, Failure, IdCounter
from bdops.snapshots.status import SnapshotStatus

_AT_WORK = ("INITIALIZED", "PENDING", "RUNNING")


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer:
    """Where the inventory has a server."""

    __pydantic_config__: ClassVar = STRICT

    name: str
    host: str
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Session:
    """A client's session. `operations` are its statements that run, or whose result is still open.

    Its `id` is not told before Hive 4.
    """

    __pydantic_config__: ClassVar = STRICT

    id: str | None
    user: str | None = None
    address: str | None = None
    operations: int | None = None
    age_s: float | None = None
    idle_s: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Query:
    """A statement. `state` is Hive's: PENDING, RUNNING, FINISHED, CANCELED, TIMEDOUT, ERROR.

    `elapsed_s` and `ended_at` go by when its client closed it; `runtime_s` by when its result could be read.
    `operation` is its id until it begins to compile. Till then it has no `sql`, and is RUNNING all the same.
    `stage` says how far a RUNNING one has come after that: one that is `compiled` has begun no task yet.
    """

    __pydantic_config__: ClassVar = STRICT

    id: str
    state: str
    user: str | None = None
    sql: str = ""
    elapsed_s: float | None = None
    ended_at: datetime | None = None
    error: str | None = None
    session: str | None = None
    runtime_s: float | None = None
    operation: str | None = None
    stage: Literal["compiling", "compiled", "executing"] | None = None

    @property
    def took_s(self) -> float:
        """Without the time that its client took for the result, where that is told."""
        return (self.elapsed_s or 0) if self.runtime_s is None else self.runtime_s

    @property
    def was_left(self) -> bool:
        """It was closed in the midst of its work, and has kept its state."""
        return self.state in _AT_WORK and self.ended_at is not None

    @property
    def runs(self) -> bool:
        return self.state in _AT_WORK and self.ended_at is None


@dataclass(frozen=True, slots=True, kw_only=True)
class Metrics:
    """Of a HiveServer2's JMX. Hive's own numbers are there only with `hive.server2.metrics.enabled`.

    `old_used_bytes` is what the last collection has left in the old generation; `gc_s` all pauses since the start.
    `failed` and `succeeded` are statements of about the last five minutes. `process`: `pid@host` and its start.
    The last of its `full_collections` took `last_full_s`, and ended `since_full_s` ago. `gc_now_s` are the pauses per
    minute while bdops looked, told only where one full collection followed another. `has_g1`: it collects with G1.
    """

    __pydantic_config__: ClassVar = STRICT

    uptime_s: float | None = None
    old_used_bytes: int | None = None
    old_max_bytes: int | None = None
    gc_s: float | None = None
    full_collections: int | None = None
    last_full_s: float | None = None
    since_full_s: float | None = None
    gc_now_s: float | None = None
    has_g1: bool = False
    connections: int | None = None
    open_sessions: int | None = None
    waiting_to_compile: int | None = None
    waiting_for_a_thread: int | None = None
    failed: int | None = None
    succeeded: int | None = None
    open_files: int | None = None
    max_open_files: int | None = None
    process: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """A metastore or a HiveServer2. `names` are what others may call it, each as `host:port`.

    It serves when it has no `failure`: it has listed databases, in `canary_ms`. `conf` has those of its settings that
    bdops looks at. Of a HiveServer2, `web_error` says why its web port told nothing or not all; `queries` are open,
    `history` are the last that were closed. `conf_is_late`: a metastore was too slow to tell its `conf`.
    """

    __pydantic_config__: ClassVar = STRICT

    name: str
    role: Literal["metastore", "hiveserver2"]
    names: tuple[str, ...] = ()
    failure: Failure | None = None
    error: str | None = None
    version: str | None = None
    canary_ms: float | None = None
    conf: Mapping[str, str] = field(default_factory=dict)
    conf_is_late: bool = False
    web_error: str | None = None
    web_timed_out: bool = False
    metrics: Metrics = Metrics()
    sessions: tuple[Session, ...] | None = None
    queries: tuple[Query, ...] | None = None
    history: tuple[Query, ...] | None = None

    @property
    def major(self) -> int | None:
        """The first number of its version."""
        first = (self.version or "").partition(".")[0]
        return int(first) if first.isdigit() else None

    @property
    def short(self) -> str:
        """`node1/metastore`."""
        return self.name.split("/", 2)[-1]


@dataclass(frozen=True, slots=True, kw_only=True)
class Heap:
    """A metastore's garbage collection. `gc_s` are all pauses since its start.

    `old_left_bytes` is told only while the last collection was a full one. `in_full_s`: it is in one, for so long.
    Else the last one took `last_full_s`, and ended `since_full_s` ago.
    """

    __pydantic_config__: ClassVar = STRICT

    uptime_s: float
    gc_s: float = 0.0
    old_max_bytes: int | None = None
    old_left_bytes: int | None = None
    in_full_s: float | None = None
    last_full_s: float | None = None
    since_full_s: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Process:
    """A metastore as its host sees it. `error` says why the `heap` is not told, or the `connections` either.

    `clients` are the addresses with the most connections; `half_closed` are those that their clients have closed.
    """

    __pydantic_config__: ClassVar = STRICT

    name: str
    pid: int | None = None
    connections: int | None = None
    half_closed: int = 0
    clients: Mapping[str, int] = field(default_factory=dict)
    heap: Heap | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Discovery:
    """The znodes by which clients find HiveServer2: `serverUri=host:port;version=...`. `path` None: it is not used.

    `removable`: whether their ACL lets bdops delete one. `exists`: the path is there, as after the first registration.
    """

    __pydantic_config__: ClassVar = STRICT

    path: str | None = None
    znodes: tuple[str, ...] = ()
    removable: bool = False
    exists: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class Transaction:
    """An open transaction. `heard_at` is its last heartbeat."""

    __pydantic_config__: ClassVar = STRICT

    id: int
    user: str | None = None
    host: str | None = None
    started_at: datetime | None = None
    heard_at: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Transactions:
    """The oldest of those that are `open`. `newest_id` is 0 where there never was one: ACID tables are not in use."""

    __pydantic_config__: ClassVar = STRICT

    newest_id: int = 0
    open: int = 0
    aborted: int = 0
    oldest: tuple[Transaction, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Lock:
    """A lock in the metastore on a `table` (`db.table`), on partitions of it, or on a database.

    `heard_at` is its last heartbeat. The lock of a `transaction` has none of its own.
    `blocked_by` is the id of the lock for which it `waits`. `query` is the id of its statement, where one of Hive's
    has asked for it and the metastore tells that.
    """

    __pydantic_config__: ClassVar = STRICT

    id: int
    table: str
    waits: bool = False
    only_reads: bool = False
    user: str | None = None
    host: str | None = None
    transaction: int | None = None
    acquired_at: datetime | None = None
    heard_at: datetime | None = None
    blocked_by: int | None = None
    query: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ZooKeeperLock:
    """A lock of a Hive without transactions, on a `table` (`db.table`), a partition of it, or a database.

    One `by_hand` is from LOCK TABLE, and outlives its server. Those who wait for a lock leave no trace in ZooKeeper.
    """

    __pydantic_config__: ClassVar = STRICT

    znode: str
    table: str
    acquired_at: datetime
    only_reads: bool = False
    by_hand: bool = False
    query: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Compaction:
    """The newest compaction of a table (`db.table`) or partition, and how many `failures` in a row there were.

    `state` is Hive's: initiated, working, ready for cleaning, succeeded, failed, refused, did not initiate.
    `uncleaned_since`: when the oldest of its compactions began that is still ready for cleaning.
    `cleaned_after`: its cleaner waits for open transactions with a lower id than this; None before Hive 4.
    `kind`: minor or major, of the last one that was tried; None where it is not told, or another.
    `worker`: the host and the thread that work on it, as `host-61`; None where it is not told, or none does.
    `transaction`: the id of the one in which that worker writes; None before Hive 4.
    """

    __pydantic_config__: ClassVar = STRICT

    id: int = 0
    table: str
    partition: str | None = None
    state: str
    queued_at: datetime | None = None
    started_at: datetime | None = None
    uncleaned_since: datetime | None = None
    cleaned_after: int | None = None
    kind: str | None = None
    worker: str | None = None
    transaction: int | None = None
    failures: int = 0
    error: str | None = None

    @property
    def name(self) -> str:
        return f"{self.table}/{self.partition}" if self.partition else self.table


@dataclass(frozen=True, slots=True, kw_only=True)
class Apart:
    """A metastore that `lacks` what the `other` one has."""

    __pydantic_config__: ClassVar = STRICT

    name: str
    other: str
    lacks: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SiteFile:
    """The hive-site.xml of the server `name`. `broken` says why it cannot be parsed, `error` why it was not read.

    `login` compares its login at the database with that of the inventory. No password is kept.
    `database` compares its `url`, the ConnectionURL without options, with the inventory's database.
    `schema` is the `currentSchema` of that URL. `path` None: the inventory does not ask for it.
    """

    __pydantic_config__: ClassVar = STRICT

    name: str
    path: str | None = None
    broken: str | None = None
    login: Literal["same", "other password", "other user"] | None = None
    database: Literal["same", "other address", "other database"] | None = None
    url: str | None = None
    schema: str | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class HiveState:
    """One Hive at one moment. A reading that is None was not read, and `unread` says why."""

    __pydantic_config__: ClassVar = STRICT

    cluster: str
    component: Literal["hive"] = "hive"
    version: Literal[1] = 1
    taken_at: datetime
    unread: Mapping[str, str] = field(default_factory=dict)
    expected: tuple[ExpectedServer, ...] | None = None
    servers: tuple[Server, ...] | None = None
    processes: tuple[Process, ...] | None = None
    site_files: tuple[SiteFile, ...] | None = None
    discovery: Discovery | None = None
    transactions: Transactions | None = None
    locks: tuple[Lock, ...] | None = None
    zookeeper_locks: tuple[ZooKeeperLock, ...] | None = None
    compactions: tuple[Compaction, ...] | None = None
    database: DatabaseState | None = None
    database_load: DatabaseLoad | None = None
    schema_versions: tuple[str, ...] | None = None
    counters: tuple[IdCounter, ...] | None = None
    apart: tuple[Apart, ...] | None = None
    backups: SnapshotStatus | None = None
