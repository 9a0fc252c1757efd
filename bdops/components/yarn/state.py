"""What was seen of YARN, as plain frozen data. None is always "not told"; memory is in MB, as YARN counts it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.logs.rules import ServerLog

ErrorKind = Literal["not_running", "silent", "refused"]
"""Nothing listens on its port; no answer in time; an answer of no use (a login, TLS, another server), or no name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Strict:
    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Expected(_Strict):
    """An instance of the inventory. `names`: its host's name, address and `server_name`."""

    instance: str
    role: Literal["resourcemanager", "nodemanager"]
    names: tuple[str, ...] = ()
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Server(_Strict):
    """What a server says of itself, or why it does not.

    `settings`: the few that bdops asks for, as it runs with them; "" for one that is not set. `untold`: why these, or
    its JMX figures, are missing though it answers.
    """

    instance: str
    error: str | None = None
    error_kind: ErrorKind | None = None
    version: str | None = None
    started_at: datetime | None = None
    settings: Mapping[str, str] | None = None
    untold: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Manager(Server):
    """A ResourceManager. `ha_state`: active, standby, initializing or stopping; one without HA is active.

    `zookeeper`: its own words on its connection for the election. `heap_percent`: of the old generation.
    `gc_s_per_min`: of the last minute where it tells that, else since its start.
    """

    ha_state: str | None = None
    zookeeper: str | None = None
    heap_percent: float | None = None
    gc_s_per_min: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeManager(Server):
    """A NodeManager. `completed`, `failed` and `killed` count its containers since its start."""

    node_id: str | None = None
    completed: int | None = None
    failed: int | None = None
    killed: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Node(_Strict):
    """A node as the active ResourceManager has it. `id` is host:port, `state` YARN's word in capitals.

    `instance`: where the reader has found it out otherwise than by the name. `health_at` is by the node's clock.
    `addresses`: of its host, by DNS; asked only where an exclude or include file has addresses.
    `free_cores` is below 0 where the scheduler does not count cores. `busy_cores`: what its whole host really uses.
    `real_mb`: what its containers really use.
    """

    id: str
    state: str
    instance: str | None = None
    addresses: tuple[str, ...] = ()
    rack: str | None = None
    labels: tuple[str, ...] = ()
    health: str = ""
    health_at: datetime | None = None
    containers: int | None = None
    used_mb: int | None = None
    free_mb: int | None = None
    free_cores: int | None = None
    used_cores: int | None = None
    busy_cores: float | None = None
    real_mb: int | None = None
    free_gpus: int | None = None
    version: str | None = None

    @property
    def host(self) -> str:
        return self.id.rpartition(":")[0] or self.id

    @property
    def size_mb(self) -> int | None:
        return None if self.used_mb is None or self.free_mb is None else self.used_mb + self.free_mb


@dataclass(frozen=True, slots=True, kw_only=True)
class LabelShare(_Strict):
    """What a queue has of the nodes with one label. The percentages are of these nodes."""

    label: str
    share_percent: float | None = None
    most_percent: float | None = None
    used_percent: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Queue(_Strict):
    """A queue that takes applications, in the default partition. The percentages are of the whole cluster.

    `user_limit_factor`: one user may have so many times its share; -1 is no limit. Only the capacity scheduler has it.
    `most_apps`: so many may run at once. `pending`: containers that are asked for. `full_above`: a queue above it that
    is at its maximum. `ordering`: how it serves its applications, such as fifo or fair.
    """

    path: str
    state: str | None = None
    share_percent: float | None = None
    most_percent: float | None = None
    used_percent: float | None = None
    used_mb: int | None = None
    masters_mb: int | None = None
    masters_limit_mb: int | None = None
    user_limit_factor: float | None = None
    most_apps: int | None = None
    pending: int | None = None
    full_above: str | None = None
    ordering: str | None = None
    labels: tuple[LabelShare, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Want(_Strict):
    """Containers that a master has asked for, and does not have. `mb`, `cores` and `gpus` are of each.

    `placed`: they may only be on hosts or racks that it has named.
    """

    count: int
    mb: int
    label: str | None = None
    cores: int | None = None
    gpus: int | None = None
    placed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class App(_Strict):
    """An application. `age_s`: since it was submitted. `attempt_age_s`: of its last attempt, where it has had several.

    `node`: the host of its master. `label`: of the nodes that its master wants. `restarts`: how often its master was
    started anew in the last hour; None where its attempts were not asked for. `wants`: asked only of some that have
    waited or run for minutes. `preempted`: containers that it had to give up. `logs`: YARN's word on collecting them.
    `attempt`: the number of the one that runs. `reserved_mb`: held for containers that do not fit yet. `progress`: in
    percent. `left_s`: of its lifetime, if it has one. `outcome`: what its master has said of an end that is not stored.
    """

    id: str
    state: str
    name: str = ""
    user: str = ""
    queue: str = ""
    kind: str = ""
    age_s: float | None = None
    attempt_age_s: float | None = None
    restarts: int | None = None
    diagnostics: str = ""
    node: str | None = None
    label: str | None = None
    containers: int | None = None
    used_mb: int | None = None
    wants: tuple[Want, ...] | None = None
    preempted: int | None = None
    logs: str | None = None
    attempt: int | None = None
    masters_preempted: int | None = None
    reserved_mb: int | None = None
    progress: float | None = None
    left_s: float | None = None
    outcome: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Ended(_Strict):
    """The applications that ended in the last `window_s`: how many, and those that failed or were killed.

    `cut`: there were more. `without_logs`: the ids of some whose logs could not be collected.
    """

    window_s: float
    count: int
    failed: tuple[App, ...] = ()
    killed: tuple[App, ...] | None = None
    cut: bool = False
    without_logs: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Totals(_Strict):
    """The whole cluster. `events`: how many wait in the longer of the ResourceManager's two queues (from 3.3.5)."""

    total_mb: int | None = None
    used_mb: int | None = None
    containers: int | None = None
    apps_running: int | None = None
    apps_waiting: int | None = None
    events: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ExcludeFile(_Strict):
    """The names in one ResourceManager's exclude file, in small letters; `error` where it could not be read.

    `shared`: the server of another system that goes by the same file. `doubt`: why one may. Only jobs ask for these.
    """

    instance: str
    names: tuple[str, ...] = ()
    error: str | None = None
    shared: str | None = None
    doubt: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class IncludeFile(_Strict):
    """The names in one ResourceManager's include file, as they are written. An empty one lets all nodes in."""

    instance: str
    names: tuple[str, ...] = ()
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class YarnState(_Strict):
    """One YARN cluster at one moment. `apps` are those that have not ended."""

    NO_LEADER: ClassVar[str] = "no ResourceManager is active"
    APP_DETAILS: ClassVar[str] = "apps/details"
    """The key in `unread` when the attempts and resource requests of applications may be missing."""

    component: Literal["yarn"] = "yarn"
    version: int = 1
    cluster: str
    taken_at: datetime
    unread: Mapping[str, str] = field(default_factory=dict)
    kept_back: tuple[str, ...] = ()
    expected: tuple[Expected, ...] = ()
    managers: tuple[Manager, ...] | None = None
    nodemanagers: tuple[NodeManager, ...] | None = None
    totals: Totals | None = None
    nodes: tuple[Node, ...] | None = None
    queues: tuple[Queue, ...] | None = None
    apps: tuple[App, ...] | None = None
    ended: Ended | None = None
    excluded: tuple[ExcludeFile, ...] | None = None
    included: tuple[IncludeFile, ...] | None = None
    logs: tuple[ServerLog, ...] | None = None
