"""The observed state of Hive, as plain data. None means that a value was not reported."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.snapshots.status import SnapshotStatus

Failure = Literal["refused", "silent", "error", "ours"]
"""Why a probe failed: connection refused, timeout, an error response, or a fault in bdops' own login or settings
(`ours`), which says nothing about the server.
"""
STRICT = {"extra": "forbid"}
SAMPLE = 200_000
"""The number of past writes that are compared with the ID counters."""
_AT_WORK = ("INITIALIZED", "PENDING", "RUNNING")


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer:
    """A server as the inventory lists it."""

    __pydantic_config__: ClassVar = STRICT

    name: str
    host: str
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Session:
    """A client session. `operations` counts its running statements and open results. `id` is None before Hive 4."""

    __pydantic_config__: ClassVar = STRICT

    id: str | None
    user: str | None = None
    address: str | None = None
    operations: int | None = None
    age_s: float | None = None
    idle_s: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Query:
    """A statement. `state` is Hive's: PENDING, RUNNING, FINISHED, CANCELED, TIMEDOUT or ERROR.

    `elapsed_s` and `ended_at` run until the client closes it, and `runtime_s` until its result is ready. Until it
    begins to compile, its `id` equals `operation`, it has no `sql`, and it is already RUNNING. `stage` refines RUNNING:
    a `compiled` statement has not started a task yet.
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
        """The duration without the time that the client spent fetching the result, if that is known."""
        return (self.elapsed_s or 0) if self.runtime_s is None else self.runtime_s

    @property
    def was_left(self) -> bool:
        """Whether it was closed while still running. Hive then keeps its last state."""
        return self.state in _AT_WORK and self.ended_at is not None

    @property
    def runs(self) -> bool:
        return self.state in _AT_WORK and self.ended_at is None


@dataclass(frozen=True, slots=True, kw_only=True)
class Metrics:
    """JMX metrics of a HiveServer2. Hive's own metrics require `hive.server2.metrics.enabled`.

    `old_used_bytes` is the old generation after the last collection, and `gc_s` the total pause time since startup.
    `failed` and `succeeded` count the statements of about the last five minutes. `process` is `pid@host` and the start
    time. The last full collection took `last_full_s` and ended `since_full_s` ago. `gc_now_s` is the pause time per
    minute while bdops was sampling, and is set only if full collections followed each other.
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
    """A metastore or a HiveServer2. `names` are the `host:port` forms by which others may refer to it.

    Without a `failure` it is serving: it listed databases in `canary_ms`. `conf` has the settings that bdops uses, and
    `conf_is_late` means that a metastore was too slow to return them. For a HiveServer2, `web_error` explains missing
    web UI data, `queries` are the open statements and `history` the most recently closed ones.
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
        """The major version number."""
        first = (self.version or "").partition(".")[0]
        return int(first) if first.isdigit() else None

    @property
    def short(self) -> str:
        """The name without cluster and component, such as `node1/metastore`."""
        return self.name.split("/", 2)[-1]


@dataclass(frozen=True, slots=True, kw_only=True)
class Heap:
    """A metastore's garbage collection figures. `gc_s` is the total pause time since startup.

    `old_left_bytes` is set only if the last collection was a full one. `in_full_s` is how long a full collection has
    been running. Otherwise the last one took `last_full_s` and ended `since_full_s` ago.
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
    """A metastore process, measured on its host. `error` explains a missing `heap` or `connections`.

    `clients` are the addresses with the most connections. `half_closed` counts connections that the client has closed.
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
    """The service discovery znodes, each `serverUri=host:port;version=...`. `path` is None if discovery is not used.

    `removable` means that the ACL lets bdops delete a znode. The path `exists` once any server has registered.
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
    """Transaction counts and the oldest open transactions. `newest_id` is 0 if ACID tables have never been used."""

    __pydantic_config__: ClassVar = STRICT

    newest_id: int = 0
    open: int = 0
    aborted: int = 0
    oldest: tuple[Transaction, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Lock:
    """A metastore lock on a `table` (`db.table`), on some of its partitions, or on a database.

    `heard_at` is the last heartbeat, which a lock in a `transaction` does not have. `blocked_by` is the ID of the lock
    that it waits for. `query` is the ID of the statement that requested it, if the metastore reports that.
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
    """A lock of a Hive without transactions, on a `table` (`db.table`), one of its partitions, or a database.

    `by_hand` marks a lock from LOCK TABLE, which outlives its server. Waiters do not appear in ZooKeeper.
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
    """The newest compaction of a table (`db.table`) or partition, with the number of consecutive `failures`.

    `state` is Hive's: initiated, working, ready for cleaning, succeeded, failed, refused or did not initiate.
    `uncleaned_since` is the start of its oldest compaction that is still ready for cleaning.
    The cleaner waits for open transactions with an ID below `cleaned_after` (None before Hive 4).
    `kind` is minor or major, for the last attempt.
    `worker` is the host and thread, such as `host-61`, and `transaction` the one in which it writes (Hive 4).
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
class Disagreement:
    """A disagreement between metastores: `name` lacks something that `other` has."""

    __pydantic_config__: ClassVar = STRICT

    name: str
    other: str
    lacks: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SiteFile:
    """The hive-site.xml of the server `name`. `broken` is a parse error, and `error` is why it was not read.

    `login` compares its database login with the inventory's, and no password is stored. `database` compares its `url`
    (the ConnectionURL without options) with the inventory's database. `schema` is that URL's `currentSchema`. `path` is
    None if the inventory has no `site_file`.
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
class Blocker:
    """A session whose lock blocks `waiting` others. `waited_s` is the longest wait, or 0 if it is unknown."""

    __pydantic_config__: ClassVar = STRICT

    pid: int
    user: str | None = None
    program: str | None = None
    address: str | None = None
    waiting: int = 1
    waited_s: float = 0.0


@dataclass(frozen=True, slots=True, kw_only=True)
class TableWaits:
    """The MySQL sessions that wait for a table lock, and how many of them run ALTER TABLE.

    Without the PROCESS privilege, MySQL shows only the sessions of bdops' own user.
    """

    __pydantic_config__: ClassVar = STRICT

    sessions: int = 0
    altering: int = 0
    longest_s: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class DatabaseState:
    """The metastore's database. `where` is None if the inventory names none. `rows` has estimated counts by table.

    `blockers` is valid only with `locks_read`. MySQL reports `table_waits` instead.
    `locked_out` lists the PostgreSQL roles with JDBC connections, if none of them could log in again.
    `denied` lists privileges that Hive needs and no such role has, such as `INSERT ON "TXNS"`.
    `schemas` maps each PostgreSQL schema with metastore tables to whether bdops reads it as `user`.
    """

    __pydantic_config__: ClassVar = STRICT

    where: str | None = None
    user: str | None = None
    failure: Failure | None = None
    error: str | None = None
    blockers: tuple[Blocker, ...] = ()
    locks_read: bool = True
    table_waits: TableWaits | None = None
    denied: tuple[str, ...] = ()
    locked_out: tuple[str, ...] = ()
    rows: Mapping[str, int] = field(default_factory=dict)
    schemas: Mapping[str, bool] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class DatabaseSession:
    """A database session that has been running `sql`, or has been idle in a transaction, for `elapsed_s`."""

    __pydantic_config__: ClassVar = STRICT

    pid: int
    user: str | None = None
    address: str | None = None
    is_idle: bool = False
    elapsed_s: float = 0.0
    sql: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DatabaseLoad:
    """The connections of the whole database server. `clients` (`user from address`) are those with the most.

    `refused` counts connections that MySQL has rejected since startup. `long_running` counts statements in the
    metastore's database that have run for ten seconds. Those of other users are visible only with PROCESS or
    `pg_read_all_stats`. `in_use` means that anyone but bdops is connected to that database, which a standby or proxy
    cannot rule out. `own_sessions` counts sessions with the inventory's login, which the metastores often share.
    """

    __pydantic_config__: ClassVar = STRICT

    connections: int | None = None
    most_connections: int | None = None
    refused: int | None = None
    clients: Mapping[str, int] = field(default_factory=dict)
    long_running: int = 0
    longest: tuple[DatabaseSession, ...] = ()
    in_use: bool | None = None
    read_only: bool | None = None
    own_sessions: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class IdCounter:
    """The counter that allocates IDs for a `table`. `taken` is an ID of at least `next_id` that is already in use."""

    __pydantic_config__: ClassVar = STRICT

    name: str
    table: str
    rows: int = 1
    next_id: int | None = None
    taken: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class HiveState:
    """The state of one Hive deployment at one moment. A field is None if it was not read, and `unread` says why."""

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
    apart: tuple[Disagreement, ...] | None = None
    backups: SnapshotStatus | None = None
