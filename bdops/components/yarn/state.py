"""The observed state of a YARN cluster. None means "not reported". Memory is in MB, as in YARN.

The field names are the keys of saved states.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.logs.rules import ServerLog

ErrorKind = Literal["not_running", "silent", "refused"]
"""`not_running`: the connection was refused. `silent`: it timed out. `refused`: any other error, such as TLS or DNS."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Strict:
    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer(_Strict):
    """An instance of the inventory. `names` has its host's name, its address and `server_name`."""

    instance: str
    role: Literal["resourcemanager", "nodemanager"]
    names: tuple[str, ...] = ()
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Server(_Strict):
    """What a server reports about itself, or the `error` of the request.

    `settings` has the few keys that bdops reads, with "" for an unset key. `untold` is the reason why the settings or
    JMX metrics of a responding server are missing.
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
    """A ResourceManager. `ha_state` is active, standby, initializing or stopping; without HA it is active.

    `zookeeper` is the reported state of its election connection. `heap_percent` refers to the old generation.
    `gc_s_per_min` covers the last minute if the server reports that, and otherwise its uptime.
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
    """A node in the active ResourceManager's list. `id` is host:port.

    `instance` is set if DNS was needed to match the node. `health_at` uses the node's clock. `addresses` are resolved
    only if a host file lists addresses. `free_cores` is negative if the scheduler ignores cores. `busy_cores` is the
    host's actual CPU use, and `real_mb` the containers' actual memory use.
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
    """A queue's capacity, maximum (`most_percent`) and usage, in percent of the nodes with one label."""

    label: str
    share_percent: float | None = None
    most_percent: float | None = None
    used_percent: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Queue(_Strict):
    """A leaf queue in the default partition. Percentages refer to the whole cluster.

    `share_percent` is its capacity and `most_percent` its maximum. `user_limit_factor` is -1 for no limit. `most_apps`
    limits the running applications. `pending` counts requested containers. `full_above` names a parent queue that is at
    its maximum. `ordering` is the ordering policy.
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
class ContainerRequest(_Strict):
    """An outstanding container request. `mb`, `cores` and `gpus` are per container. `placed` means strict locality."""

    count: int
    mb: int
    label: str | None = None
    cores: int | None = None
    gpus: int | None = None
    placed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class App(_Strict):
    """An application. `age_s` counts from its submission, and `attempt_age_s` from its latest attempt, if it has
    several.

    `node` and `label` belong to its master. `restarts` counts new attempts in the last hour. It and `wants` are
    collected only for some applications. `logs` is the log aggregation status. `progress` is in percent. `left_s` is
    its remaining lifetime. `outcome` is a final status that the master reported but YARN has not stored.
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
    wants: tuple[ContainerRequest, ...] | None = None
    preempted: int | None = None
    logs: str | None = None
    attempt: int | None = None
    masters_preempted: int | None = None
    reserved_mb: int | None = None
    progress: float | None = None
    left_s: float | None = None
    outcome: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class EndedApps(_Strict):
    """The applications that ended in the last `window_s`.

    `cut` means that the list was truncated. `without_logs` has some IDs whose log aggregation failed.
    """

    window_s: float
    count: int
    failed: tuple[App, ...] = ()
    killed: tuple[App, ...] | None = None
    cut: bool = False
    without_logs: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Totals(_Strict):
    """Cluster metrics. `events` is the length of the ResourceManager's longer event queue (since 3.3.5)."""

    total_mb: int | None = None
    used_mb: int | None = None
    containers: int | None = None
    apps_running: int | None = None
    apps_waiting: int | None = None
    events: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ExcludeFile(_Strict):
    """The lowercase names in a ResourceManager's exclude file, or the `error` of reading it.

    `shared` names a server of another system that uses the same file, and `doubt` says why one might. Only jobs collect
    these two.
    """

    instance: str
    names: tuple[str, ...] = ()
    error: str | None = None
    shared: str | None = None
    doubt: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class IncludeFile(_Strict):
    """The names in a ResourceManager's include file, in their original case. An empty file admits all nodes."""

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
    expected: tuple[ExpectedServer, ...] = ()
    managers: tuple[Manager, ...] | None = None
    nodemanagers: tuple[NodeManager, ...] | None = None
    totals: Totals | None = None
    nodes: tuple[Node, ...] | None = None
    queues: tuple[Queue, ...] | None = None
    apps: tuple[App, ...] | None = None
    ended: EndedApps | None = None
    excluded: tuple[ExcludeFile, ...] | None = None
    included: tuple[IncludeFile, ...] | None = None
    logs: tuple[ServerLog, ...] | None = None
