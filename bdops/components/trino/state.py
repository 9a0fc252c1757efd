"""The state of a Trino cluster: what its servers say of themselves, and what the coordinator says of all.

A value that was not read is None: unknown, never zero.
"""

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
"""The states of a query before its end, in the order in which it goes through them."""
READS = ("SELECT", "DESCRIBE", "EXPLAIN")
"""The kinds of query that have nothing to commit."""
FULL_HEAP = 0.95
"""G1 keeps a tenth of the heap in reserve (`G1ReservePercent`), and collects before it needs that."""
NO_WORKERS = "the coordinator has too few workers to run a query"
NO_COORDINATOR = "no coordinator answers"
"""The two reasons in `unread` that checks act on. Saved states contain them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer:
    """A server as the inventory has it. `name` is the instance's, `prod/trino/node1`. A coordinator may work too."""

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
    """The memory for queries, of one server or of all. `revocable_bytes` can be spilled to disk.

    `by_query`: the bytes of each query that has some there. `blocked`: of all, how many servers have none left.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    max_bytes: int
    reserved_bytes: int
    revocable_bytes: int = 0
    by_query: Mapping[str, int] = field(default_factory=dict)
    blocked: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """What one server of the inventory says of itself. `name` is the instance's.

    failure: why it says nothing. `refused`: nothing listens. `silent`: it takes the connection and does not answer.
        `unreachable`: anything else, which may be our own fault (no route, TLS, a login). `error` has the words.
    state: ACTIVE, SHUTTING_DOWN, DRAINING or DRAINED. `draining_s`: since when it is not ACTIVE, by its log.
    full_gcs, full_gc_s: G1's full collections since its start, and their time. Asked only where the heap is full.
    cpu_percent, host_cpu_percent: how much of its `cores` Trino has used lately, and all programs together.
    addresses: the IP addresses of its host.
    clock_offset_s: how far its clock is ahead of that of the machine that asked, by the date of its answer.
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
    """A query that has not ended. `sql` is the start of its text, `catalog` that of its session, `group` its
    resource group. `elapsed_s` has `queued_s` in it. `memory_bytes` is on all servers together.

    finishing_s: for how long it has been FINISHING. blocked: why none of its tasks can go on, such as
    WAITING_FOR_MEMORY; empty where some can, or Trino names no reason.
    running_drivers, queued_drivers: its pieces of work that run, and that wait for a thread of their worker.
    failed_tasks: a query that goes on after one has a `retry-policy`.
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
    """The queries that failed with one error. `query`, `sql`, `catalog` and `message` are of the newest one.

    `type`: USER_ERROR, INTERNAL_ERROR, INSUFFICIENT_RESOURCES or EXTERNAL.
    `calls`: of the newest one's stack the first call in each package, from the deepest cause on; none: not told.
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
    """How many queries ended in the last `window_s`, and which of them failed. Those of bdops are left out."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    total: int
    failures: tuple[Failure, ...] = ()
    window_s: float = FAILURE_WINDOW_S


@dataclass(frozen=True, slots=True, kw_only=True)
class Catalog:
    """A catalog, and what came of asking for its schemas.

    probe: `ok`; `failed`; `silent`: no answer in `seconds`; `unknown`: the question never reached the catalog, for the
    reason in `error`; `skipped`; None: it was not probed.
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
    """A resource group, with those below it counted in. `admits`: it is at none of its own limits."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    admits: bool
    running: int
    most_running: int
    memory_bytes: int | None = None
    most_memory_bytes: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class TrinoState:
    """A cluster at one moment (UTC). `unread` maps a reading to the reason why it is missing.

    hidden: why `queries` and `ended` may lack the queries of other users; None: they are all there.
    groups: some of those with a queue or much memory, and those above them; None: not told, or there is none.
    memory: of the whole cluster, by the coordinator.
    workers, grace_period_s, keep_percent: as in the inventory.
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
