"""The state of a Trino cluster: each server's own report, and the coordinator's view. None means unknown."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.components.trino.settings import FAILURE_WINDOW_S, GRACE_PERIOD_S, KEEP_PERCENT
from bdops.logs.rules import ServerLog

FORBID = {"extra": "forbid"}
WAITING = ("QUEUED", "WAITING_FOR_RESOURCES")
UNFINISHED = (*WAITING, "DISPATCHING", "PLANNING", "STARTING", "RUNNING", "FINISHING")
"""The states of an unfinished query, in order."""
READS = ("SELECT", "DESCRIBE", "EXPLAIN")
"""The query types that have nothing to commit."""
FULL_HEAP = 0.95
"""G1 keeps a tenth of the heap in reserve (`G1ReservePercent`), and collects before it needs that."""
NO_WORKERS = "the coordinator has too few workers to run a query"
NO_COORDINATOR = "no coordinator answers"
"""The two reasons in `unread` that checks act on. Saved states contain them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer:
    """A server of the inventory. `name` is the instance name, such as `prod/trino/node1`. A coordinator may also be
    a worker."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    host: str
    address: str
    port: int = 8080
    coordinator: bool = False
    worker: bool = True
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Memory:
    """The query memory of one server, or of the cluster.

    revocable_bytes: memory that can be spilled to disk.
    by_query: the bytes that each query holds on this server.
    blocked: for the cluster, the number of servers without free memory.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    max_bytes: int
    reserved_bytes: int
    revocable_bytes: int = 0
    by_query: Mapping[str, int] = field(default_factory=dict)
    blocked: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """One server's own report. `name` is the instance name.

    failure: `refused` if nothing listens, `silent` if it accepts the connection but does not respond, and
    `unreachable` for errors that may be on bdops' side (routing, TLS, login). `error` has the message.
    addresses: the IP addresses of its host.
    state: ACTIVE, SHUTTING_DOWN, DRAINING or DRAINED.
    draining_s: the time since it left ACTIVE, according to its log.
    clock_offset_s: how far its clock is ahead of this machine's.
    full_gcs, full_gc_s: G1's full collections since its start. They are read only if the heap is full.
    cpu_percent, host_cpu_percent: the recent use of its `cores` by Trino, and by all programs.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    failure: Literal["refused", "silent", "unreachable"] | None = None
    error: str | None = None
    addresses: tuple[str, ...] = ()
    node_id: str | None = None
    version: str | None = None
    environment: str | None = None
    coordinator: bool | None = None
    starting: bool | None = None
    state: str | None = None
    uptime_s: float | None = None
    draining_s: float | None = None
    clock_offset_s: float | None = None
    memory: Memory | None = None
    heap_used_bytes: int | None = None
    heap_max_bytes: int | None = None
    full_gcs: int | None = None
    full_gc_s: float | None = None
    cores: int | None = None
    cpu_percent: float | None = None
    host_cpu_percent: float | None = None

    @property
    def heap_is_full(self) -> bool:
        return bool(self.heap_max_bytes and (self.heap_used_bytes or 0) >= FULL_HEAP * self.heap_max_bytes)


@dataclass(frozen=True, slots=True, kw_only=True)
class Node:
    """A row of `system.runtime.nodes`. `state`: active, inactive, shutting_down, draining or drained."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    id: str
    uri: str
    version: str | None = None
    coordinator: bool = False
    state: str = "active"


@dataclass(frozen=True, slots=True, kw_only=True)
class Query:
    """An unfinished query.

    sql: the start of its text.
    catalog: its session's catalog.
    group: its resource group.
    elapsed_s: includes `queued_s`.
    memory_bytes: the total on all servers.
    finishing_s: how long it has been FINISHING.
    blocked: why all its tasks are blocked, such as WAITING_FOR_MEMORY, if Trino gives a reason.
    running_drivers, queued_drivers: its units of work that run, and that wait for a worker thread.
    failed_tasks: only a query with a `retry-policy` survives a failed task.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    id: str
    state: str
    user: str | None = None
    source: str | None = None
    group: str | None = None
    catalog: str | None = None
    kind: str | None = None
    sql: str = ""
    elapsed_s: float | None = None
    queued_s: float | None = None
    cpu_s: float | None = None
    memory_bytes: int | None = None
    read_bytes: int | None = None
    progress_percent: float | None = None
    finishing_s: float | None = None
    blocked: tuple[str, ...] | None = None
    running_drivers: int | None = None
    queued_drivers: int | None = None
    spilled_bytes: int | None = None
    failed_tasks: int | None = None

    @property
    def commits(self) -> bool:
        """Whether it is a write that has reached its commit."""
        return self.state == "FINISHING" and self.kind is not None and self.kind not in READS


@dataclass(frozen=True, slots=True, kw_only=True)
class Failure:
    """The queries that failed with one error. `query`, `sql`, `catalog`, `message` and `calls` describe the newest.

    type: USER_ERROR, INTERNAL_ERROR, INSUFFICIENT_RESOURCES or EXTERNAL.
    calls: the first stack frame in each package, starting at the root cause.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    type: str
    count: int
    query: str | None = None
    sql: str = ""
    catalog: str | None = None
    message: str | None = None
    calls: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Ended:
    """The number of queries that ended in the last `window_s`, and their failures, without bdops' own queries."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    total: int
    failures: tuple[Failure, ...] = ()
    window_s: float = FAILURE_WINDOW_S


@dataclass(frozen=True, slots=True, kw_only=True)
class Catalog:
    """A catalog, and the result of listing its schemas.

    probe: `silent` means no response within `seconds`. `unknown` means that the request never reached the catalog,
    as `error` explains. None means that it was not probed.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    connector: str | None = None
    probe: Literal["ok", "failed", "silent", "unknown", "skipped"] | None = None
    seconds: float | None = None
    schemas: int | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """A resource group, including its subgroups. `admits` means that it is below all its own limits."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    admits: bool
    running: int
    most_running: int
    memory_bytes: int | None = None
    most_memory_bytes: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class TrinoState:
    """A cluster at one moment.

    unread: why each missing field could not be read.
    groups: some groups with a queue or much memory, and their ancestors.
    hidden: why `queries` and `ended` may lack other users' queries, or None if they are complete.
    memory: the coordinator's total for the cluster.
    workers, grace_period_s, keep_percent: copied from the inventory.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    component: Literal["trino"] = "trino"
    version: Literal[1] = 1
    cluster: str
    taken_at: datetime
    unread: Mapping[str, str] = field(default_factory=dict)
    expected: tuple[ExpectedServer, ...] | None = None
    servers: tuple[Server, ...] | None = None
    nodes: tuple[Node, ...] | None = None
    queries: tuple[Query, ...] | None = None
    groups: tuple[Group, ...] | None = None
    ended: Ended | None = None
    hidden: str | None = None
    memory: Memory | None = None
    catalogs: tuple[Catalog, ...] | None = None
    logs: tuple[ServerLog, ...] | None = None
    workers: int | None = None
    grace_period_s: float = GRACE_PERIOD_S
    keep_percent: float = KEEP_PERCENT

    @property
    def lacks_workers(self) -> bool:
        """Whether the coordinator has too few workers to run the queries that bdops reads its state with."""
        return NO_WORKERS in self.unread.values()
