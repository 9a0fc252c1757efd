"""The state of a Doris cluster. None means that a value was not reported."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

OFFSET_END = "OFFSET_END"


class _Strict:
    __slots__ = ()
    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer(_Strict):
    """An instance in the inventory."""

    name: str
    role: Literal["fe", "be"]
    host: str
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Server(_Strict):
    """An instance's own response: an FE's on its query port, a BE's over HTTP.

    answers: None if this machine could not make the request. A rejected login counts as a response. is_full: it accepts
    no more connections. follows: the `host:port` of the FE that it regards as master. settings: the FE settings that
    bdops uses.
    """

    name: str
    answers: bool | None = None
    error: str | None = None
    is_full: bool = False
    follows: str | None = None
    settings: Mapping[str, str] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class FrontendMetrics(_Strict):
    """The metrics of one FE. Counters start at 0 with its process.

    failed: failures by checkpoint step, such as `image_write`. compaction: each BE's highest score, by instance or
    `host:port` (master only). old_heap, old_heap_max: the used and maximum bytes of the old generation.
    reports_waiting: the BE reports in the master's queue.
    """

    name: str
    is_master: bool = False
    connections: int | None = None
    images_written: int | None = None
    failed: Mapping[str, int] = field(default_factory=dict)
    journal_bytes: int | None = None
    compaction: Mapping[str, int] = field(default_factory=dict)
    old_heap: int | None = None
    old_heap_max: int | None = None
    reports_waiting: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Query(_Strict):
    """A running statement. `connection` is the ID that `KILL QUERY` takes on its FE."""

    id: str
    connection: int
    user: str
    running_s: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Queries(_Strict):
    """The number of statements that one FE is running, and the oldest of them."""

    name: str
    running: int = 0
    longest: Query | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Memory(_Strict):
    """The resource usage of one BE. Its `mem_limit` is in bytes, or a share of the host's memory.

    `open_files` includes sockets.
    """

    name: str
    used_bytes: int
    open_files: int | None = None
    max_open_files: int | None = None
    limit_bytes: int | None = None
    limit_percent: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Member(_Strict):
    """A server as the cluster lists it. `address` is `host:port`; `instance` is None where the inventory lacks it."""

    address: str
    instance: str | None = None
    alive: bool = True
    error: str | None = None
    version: str | None = None
    started_at: datetime | None = None
    heard_at: datetime | None = None

    @property
    def name(self) -> str:
        """The display name: `node1/fe`, or the address."""
        return short_name(self.instance or self.address)

    @property
    def blames(self) -> tuple[str, ...]:
        return (self.instance,) if self.instance else ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Frontend(Member):
    """A row of `SHOW FRONTENDS`. Followers vote, and one of them is the master. Observers do not vote."""

    votes: bool = True
    is_master: bool = False
    joined: bool = True
    journal_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Backend(Member):
    """A row of `SHOW BACKENDS`.

    group: its `location` tag, within which replicas stay. shares_storage: its data is in an object store (3.x).
    only_computes: its role is `computation`, so it takes no tablets. has_reported, reported_at: whether and when it
    reported its tablets to this master. queries_off, loads_off: `disable_query` and `disable_load`. stopping: it is in
    a graceful stop (new releases only).
    """

    id: int
    draining: bool = False
    tablets: int = 0
    free_bytes: int | None = None
    fullest_percent: float | None = None
    group: str = "default"
    shares_storage: bool = False
    only_computes: bool = False
    has_reported: bool | None = None
    reported_at: datetime | None = None
    queries_off: bool | None = None
    loads_off: bool | None = None
    stopping: bool | None = None
    data_bytes: int | None = None
    trash_bytes: int | None = None
    host_memory_bytes: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Disk(_Strict):
    """One storage path of the BE with the ID `backend`. `other_bytes` is the space used by files other than tablets."""

    backend: int
    path: str
    used_percent: float | None = None
    free_bytes: int | None = None
    online: bool = True
    medium: str | None = None
    data_bytes: int | None = None
    other_bytes: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RecycleBin(_Strict):
    """The dropped tables and partitions that still take space. `largest` reads like `the table logs`."""

    size_bytes: int
    largest: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Database(_Strict):
    """The tablets of one database.

    `counts` has the number of tablets in each unhealthy state, such as `ReplicaMissing`. `examples` has some of their
    IDs.
    """

    id: int
    name: str
    tablets: int
    counts: Mapping[str, int] = field(default_factory=dict)
    examples: Mapping[str, tuple[int, ...]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class View(_Strict):
    """The tablets of an asynchronous materialized view, which Doris omits from its database's counts.

    `unhealthy` tablets lack a replica, and `lost` of them have none. With an `error`, they were not counted.
    """

    name: str
    unhealthy: int = 0
    lost: int = 0
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Repair(_Strict):
    """A current or recent task of the tablet scheduler. `state` is PENDING, RUNNING, FINISHED and so on.

    `need` is Doris's reason for the task, such as REPLICA_RELOCATING.
    """

    tablet: int
    state: str
    error: str | None = None
    need: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Colocation(_Strict):
    """A colocation group. While it is not stable, some tablets are not on the BEs that it has chosen.

    `backends` has the IDs of those BEs, or is None if they were not read.
    """

    id: str
    name: str
    is_stable: bool
    backends: tuple[int, ...] | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class TableReplicas(_Strict):
    """The replication of one table.

    replicas, most_replicas: the lowest and highest replica count of its partitions. backends: the IDs of the BEs that
    hold a replica, or None for any. leaving: the decommissioning BEs among them. loads_need: `min_load_replica_num`,
    for tables with three or more replicas. by_group: the fewest replicas in each resource group, for partitions that
    span groups. unhealthy: the tablets of a materialized view that lack a replica.
    """

    table: str
    replicas: int | None = None
    most_replicas: int | None = None
    loads_need: int | None = None
    by_group: Mapping[str, int] = field(default_factory=dict)
    unhealthy: int | None = None
    leaving: tuple[int, ...] | None = None
    backends: tuple[int, ...] | None = None
    error: str | None = None

    def may_be_on(self, backend: int) -> bool:
        """Whether a decommissioning BE may hold a replica of the table."""
        known = self.backends if self.leaving is None else self.leaving
        return known is None or backend in known


@dataclass(frozen=True, slots=True, kw_only=True)
class Repository(_Strict):
    """The newest complete backup in a repository. `error` is set if it cannot be listed."""

    name: str
    newest: str | None = None
    newest_at: datetime | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Commit(_Strict):
    """A database's oldest load that is COMMITTED but not visible. `waiting` counts all such loads."""

    database: str
    transaction: int
    label: str
    committed_at: datetime
    waiting: int = 1
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RoutineLoad(_Strict):
    """A routine load that is active, or that Doris has cancelled. `name` is `database.job`.

    reason: why it is paused or cancelled. error: the last task error, which may be old. lag: its unread records, in the
    partitions where that is known. past_the_end: the partitions where its offset is beyond Kafka's last known one.
    committed, aborted: task counts. offsets: the next record of each partition, as a number, OFFSET_BEGINNING or
    OFFSET_END.
    """

    name: str
    paused: bool = False
    paused_at: datetime | None = None
    reason: str | None = None
    cancelled_at: datetime | None = None
    error: str | None = None
    lag: int | None = None
    past_the_end: tuple[int, ...] = ()
    committed: int | None = None
    aborted: int | None = None
    offsets: tuple[tuple[int, str], ...] = ()

    @property
    def at_end(self) -> int:
        """The number of partitions that were to start at the end, and from which nothing was read since."""
        return sum(offset == OFFSET_END for _, offset in self.offsets)


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenLoad(_Strict):
    """A transaction that is not committed. `status` is PREPARE or PRECOMMITTED."""

    transaction: int
    label: str
    status: str
    began_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Loads(_Strict):
    """A database's loads of the last 15 minutes, and its oldest open load.

    done: None if there was no time to query. failed: excludes empty loads and those that the client aborted. reason:
    the most frequent error. label, failed_at: the newest load with that error. led_by: the open loads of each
    coordinator, such as `BE: 10.0.0.7`.
    """

    database: str
    done: int | None = None
    failed: int = 0
    reason: str | None = None
    label: str | None = None
    failed_at: datetime | None = None
    oldest_open: OpenLoad | None = None
    led_by: tuple[tuple[str, int], ...] | None = None


LATE = "LATE"
JobKind = Literal[
    "schema change", "rollup", "index build", "backup", "restore", "dynamic partition", "broker load", "table state"
]


@dataclass(frozen=True, slots=True, kw_only=True)
class Job(_Strict):
    """A job that is in progress, or whose last run failed. `name` is that of its table, snapshot or load.

    `state` is Doris's own, such as WAITING_TXN or CANCELLED, with three additions. ERROR: dynamic partitions cannot be
    created or dropped. LATE: the partition scheduler has not visited the table since `began_at`. None: the jobs of this
    kind in this database are unknown because of `error`.

    The kind `table state` is a table that stays in SCHEMA_CHANGE, ROLLUP, WAITING_STABLE or RESTORE without a job. A
    `broker load` is always PENDING, because a running one is an open load in `Loads`.
    """

    kind: JobKind
    database: str
    name: str
    state: str | None
    began_at: datetime | None = None
    ended_at: datetime | None = None
    progress: str | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Quota(_Strict):
    """One limit of a database, and its usage. Data is in bytes."""

    database: str
    kind: Literal["data", "replica", "transaction"]
    used: int
    limit: int


@dataclass(frozen=True, slots=True, kw_only=True)
class DorisState(_Strict):
    """A Doris cluster at one moment.

    `servers`, `figures` (metrics), `queries` and `memory` come from each server, and the rest from the master. Without
    a master, `frontends` is what another FE remembers, and none of them `is_master`. `moves` are the balancer's
    recently ended tasks, which are not among the `repairs`.
    """

    NO_LEADER: ClassVar[str] = "no master answers"

    component: Literal["doris"] = "doris"
    version: Literal[1] = 1
    cluster: str
    taken_at: datetime
    unread: Mapping[str, str] = field(default_factory=dict)
    expected: tuple[ExpectedServer, ...] | None = None
    servers: tuple[Server, ...] | None = None
    figures: tuple[FrontendMetrics, ...] | None = None
    queries: tuple[Queries, ...] | None = None
    memory: tuple[Memory, ...] | None = None
    frontends: tuple[Frontend, ...] | None = None
    backends: tuple[Backend, ...] | None = None
    disks: tuple[Disk, ...] | None = None
    recycled: RecycleBin | None = None
    databases: tuple[Database, ...] | None = None
    views: tuple[View, ...] | None = None
    repairs: tuple[Repair, ...] | None = None
    moves: tuple[Repair, ...] | None = None
    spreads: tuple[TableReplicas, ...] | None = None
    colocations: tuple[Colocation, ...] | None = None
    repositories: tuple[Repository, ...] | None = None
    commits: tuple[Commit, ...] | None = None
    routine_loads: tuple[RoutineLoad, ...] | None = None
    quotas: tuple[Quota, ...] | None = None
    loads: tuple[Loads, ...] | None = None
    jobs: tuple[Job, ...] | None = None

    @property
    def shares_storage(self) -> bool:
        """Whether the data is in an object store (3.x), where tablets have no replicas."""
        return any(be.shares_storage for be in self.backends or ())

    @property
    def kept_back(self) -> tuple[str, ...]:
        """The fields that this cluster never reports. With shared storage the FE lists no transactions."""
        return ("commits", "loads") if self.shares_storage else ()


def short_name(name: str) -> str:
    """Return `node1/fe` for `prod/doris/node1/fe`. An address is unchanged."""
    return name.split("/", 2)[-1]
