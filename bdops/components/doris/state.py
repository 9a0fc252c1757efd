"""What was seen of a Doris cluster: by each server itself, and by the master. None is "not told"."""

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
    """An instance of the inventory."""

    name: str
    role: Literal["fe", "be"]
    host: str
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Server(_Strict):
    """An instance, asked itself: an FE at its query port, a BE over HTTP.

    answers: None where this machine could not ask. A refused login is an answer. `error` says why it told nothing.
    is_full: it takes no more connections. follows: the FE (`host:port`) that it takes for the master.
    settings: those of an FE that bdops looks at.
    """

    name: str
    answers: bool | None = None
    error: str | None = None
    is_full: bool = False
    follows: str | None = None
    settings: Mapping[str, str] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class FrontendMetrics(_Strict):
    """The metrics of one FE. Counters begin at 0 with its process.

    failed: by step of a checkpoint (`image_write`, ...), how often it failed.
    compaction: the highest score of each BE, by its instance, or else by `host:port`. Only the master knows them.
    old_heap: the bytes in the old part of its heap; old_heap_max: what that may have.
    reports_waiting: the reports of BEs that the master has not worked through.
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
    """A statement that runs. `connection` is the id that `KILL QUERY` takes at its FE."""

    id: str
    connection: int
    user: str
    running_s: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Queries(_Strict):
    """How many statements one FE runs, and the one that began first."""

    name: str
    running: int = 0
    longest: Query | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Memory(_Strict):
    """What the process of one BE uses. Its `mem_limit` is in bytes, or a share of its host's memory.

    `open_files` counts its sockets too.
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
        """For people: `node1/fe`, or its address."""
        return short_name(self.instance or self.address)

    @property
    def blames(self) -> tuple[str, ...]:
        return (self.instance,) if self.instance else ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Frontend(Member):
    """A row of `SHOW FRONTENDS`. Followers vote, and one of them is the master; observers do not."""

    votes: bool = True
    is_master: bool = False
    joined: bool = True
    journal_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Backend(Member):
    """A row of `SHOW BACKENDS`.

    group: its tag `location`; replicas stay within a group. shares_storage: its data is in an object store (3.x).
    only_computes: its role is `computation`, so it takes no tablets.
    has_reported: whether it has ever told this master its tablets; reported_at: when it last did.
    queries_off, loads_off: whether somebody has set its `disable_query`, `disable_load`.
    stopping: it is in a graceful stop, and still alive. Only new releases tell it.
    data_bytes: what its tablets take; trash_bytes: what deleted ones still do.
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
    """One storage path of the BE with the id `backend`. `other_bytes` is what is used there, and not by its tablets."""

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
    """The dropped tables and partitions that still have their room. `largest` is such as `the table logs`."""

    size_bytes: int
    largest: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Database(_Strict):
    """The tablets of one database. `counts` has how many are of each kind that is not healthy, in Doris's words
    (`ReplicaMissing`, `Unrecoverable`); `examples` has some of their ids."""

    id: int
    name: str
    tablets: int
    counts: Mapping[str, int] = field(default_factory=dict)
    examples: Mapping[str, tuple[int, ...]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class View(_Strict):
    """The tablets of an asynchronous materialized view, which Doris leaves out of a database's counts.

    `unhealthy` lack a good replica, and of these `lost` have none. With an `error` they were not counted.
    """

    name: str
    unhealthy: int = 0
    lost: int = 0
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Repair(_Strict):
    """A tablet that the scheduler works on, or did in the last minutes. `state`: PENDING, RUNNING, FINISHED, ...

    need: why it was taken up, in Doris's words: REPLICA_RELOCATING, VERSION_INCOMPLETE, ...
    """

    tablet: int
    state: str
    error: str | None = None
    need: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Colocation(_Strict):
    """A colocation group. While it is not stable, some of its tablets are not on the BEs that it has chosen.

    backends: the ids of these; None where they were not read.
    """

    id: str
    name: str
    is_stable: bool
    backends: tuple[int, ...] | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class TableReplicas(_Strict):
    """How many replicas a table has in its weakest partition, and the ids of the BEs that hold any (None: any may).

    most_replicas: those of its strongest partition. leaving: the BEs in a decommission that hold any.
    loads_need: its `min_load_replica_num`, where it has one and three replicas or more.
    by_group: the fewest replicas in each resource group, of partitions that lie in several.
    unhealthy: the tablets of a materialized view that lack a replica. Doris leaves these out of a database's counts.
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
        """Of a BE in a decommission."""
        known = self.backends if self.leaving is None else self.leaving
        return known is None or backend in known


@dataclass(frozen=True, slots=True, kw_only=True)
class Repository(_Strict):
    """The newest whole backup in a repository; `error` where it cannot be listed."""

    name: str
    newest: str | None = None
    newest_at: datetime | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Commit(_Strict):
    """The oldest load of a database that is COMMITTED and not yet visible. `waiting`: how many are so."""

    database: str
    transaction: int
    label: str
    committed_at: datetime
    waiting: int = 1
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RoutineLoad(_Strict):
    """A routine load that has not ended, or that Doris has cancelled. `name` is `database.job`.

    reason: why it is paused or cancelled. error: the last one of a task, which may be long over.
    lag: the records that it has not read, in the partitions where that is known.
    past_the_end: the partitions in which its offset is beyond the last one that Kafka has told.
    committed, aborted: its tasks that ended so.
    offsets: each partition with the next record to read: a number, OFFSET_BEGINNING or OFFSET_END.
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
        """In how many partitions it was to begin at the end, and has read nothing since."""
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
    """The loads of a database, of all kinds: those of the last 15 minutes, and the oldest that is open.

    done: None where there was no time to ask. failed: without those that had no rows, or that their client gave up.
    reason: the most frequent one of these; label: the newest load that has it; failed_at: when that ended.
    led_by: how many open loads each server leads, in Doris's words: `BE: 10.0.0.7`.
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
    """Work of Doris that is under way, or that failed the last time. `name` is that of its table, snapshot or load.

    state: Doris's own, such as WAITING_TXN, RUNNING, CANCELLED; ERROR for partitions that it cannot make or drop.
    LATE is a table that the scheduler of partitions has not visited for hours: `began_at` is its last visit.
    None stands for all of that kind in the database, which were not told: `error` says why.
    A `table state` is what a job has left behind: the table is SCHEMA_CHANGE, ROLLUP, WAITING_STABLE or RESTORE,
    and none is at work. A `broker load` is PENDING: one that runs is an open load in `Loads`.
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
    """One limit of a database, and how much of it is used. Data is in bytes."""

    database: str
    kind: Literal["data", "replica", "transaction"]
    used: int
    limit: int


@dataclass(frozen=True, slots=True, kw_only=True)
class DorisState(_Strict):
    """`servers`, `figures`, `queries` and `memory` are each server's own word. All else is the master's.

    Where no master answers, `frontends` is what another FE remembers, and none of them `is_master`.
    `moves` are those of the balance that have ended in the last minutes; they are not among the `repairs`.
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
        """Whether the data are in an object store (3.x). Tablets then have no replicas of their own."""
        return any(be.shares_storage for be in self.backends or ())

    @property
    def kept_back(self) -> tuple[str, ...]:
        """Readings that this cluster never tells. With shared storage the FE lists no transactions."""
        return ("commits", "loads") if self.shares_storage else ()


def short_name(name: str) -> str:
    """`node1/fe` of `prod/doris/node1/fe`; an address as it is."""
    return name.split("/", 2)[-1]
