"""The observed state of an Elasticsearch cluster, as frozen data. This is also the format of saved states.

A hand-written state may omit any field that is not needed. Nodes are identified by `node.name`, never by ID. Times are
UTC and sizes are bytes.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Literal

from bdops.checks.expiry import ListenerCertificate
from bdops.core.server_settings import ServerSettings, SettingsFile
from bdops.logs.rules import ServerLog

_STRICT: dict[str, Any] = {"extra": "forbid"}

NOT_INITIALIZED = "the security plugin is not initialized"
_CAUSES_IN_OLD_STATES = {NOT_INITIALIZED: "security_not_initialized", "does not resolve": "name_not_resolved"}
"""States saved before `Server.error_cause` existed hold the cause only in the text of `Server.error`."""
LIFT_READ_ONLY = (
    "If nobody needs the block, set `cluster.blocks.read_only` and `cluster.blocks.read_only_allow_delete` to null "
    "with `PUT _cluster/settings`."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedNode:
    """A node of the inventory. `instance` is its inventory name (`prod/es/node2`), and `name` is its `node.name`."""

    __pydantic_config__ = _STRICT

    instance: str
    name: str
    host: str
    rack: str | None = None
    roles: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotPolicy:
    """The inventory's snapshot requirements.

    Without `repositories`, any repository counts. Without `proved_max_age_d`, no restore test is required.
    """

    __pydantic_config__ = _STRICT

    repositories: tuple[str, ...] = ()
    max_age_h: float = 26.0
    proved_max_age_d: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Disk:
    """A data path as its node reports it. `available_bytes` is the space that the node's user can still write."""

    __pydantic_config__ = _STRICT

    path: str
    total_bytes: int
    available_bytes: int
    mount: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Breaker:
    """The usage and limit of a circuit breaker. `refused` counts its trips since the node started."""

    __pydantic_config__ = _STRICT

    used_bytes: int
    limit_bytes: int
    refused: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Queue:
    """A thread pool's queue. `most` is its capacity, or None if unbounded. `refused` counts since the node started."""

    __pydantic_config__ = _STRICT

    waiting: int
    most: int | None = None
    refused: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Certificate:
    """A TLS certificate that a node presents."""

    __pydantic_config__ = _STRICT

    path: str
    expires_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """What one instance of the inventory reports about itself.

    If the node did not respond, `error` says why and the measurements are None. `error_kind` separates an unreachable
    node from one that rejected the credentials or has an untrusted certificate. `refused` means that the connection was
    refused, so the process is known to be down.

    `master` is the master according to this node, or "" if it knows none. `cluster_uuid` is the cluster that it belongs
    to, or last belonged to. `breakers` includes `parent`, and `indexing` for indexing pressure. `queues` is keyed by
    thread pool, and `contexts` by kind (`scroll`, `pit`). `most_files` is the limit of file descriptors. `load` is the
    host's 5-minute load average per processor.
    """

    __pydantic_config__ = _STRICT

    instance: str
    name: str
    error: str | None = None
    error_kind: Literal["unreachable", "not_authorised", "unknown"] | None = None
    error_cause: Literal["security_not_initialized", "name_not_resolved"] | None = None
    refused: bool = False
    version: str | None = None
    started_at: datetime | None = None
    master: str | None = None
    cluster_uuid: str | None = None
    heap_used_bytes: int | None = None
    heap_max_bytes: int | None = None
    disks: tuple[Disk, ...] | None = None
    breakers: Mapping[str, Breaker] = field(default_factory=dict)
    queues: Mapping[str, Queue] = field(default_factory=dict)
    certificates: tuple[Certificate, ...] | None = None
    open_files: int | None = None
    most_files: int | None = None
    load: float | None = None
    contexts: Mapping[str, int] = field(default_factory=dict)

    def __post_init__(self) -> None:
        if self.error and self.error_cause is None:
            cause = next((cause for text, cause in _CAUSES_IN_OLD_STATES.items() if text in self.error), None)
            object.__setattr__(self, "error_cause", cause)

    @property
    def awaits_security_index(self) -> bool:
        """Return whether this is an OpenSearch node that rejects all requests until it has loaded its users."""
        return self.error_cause == "security_not_initialized"


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A node in the cluster state. `ephemeral_id` changes at each start, and `host` is its publish host.

    `roles` is None if it is not reported; `facts.nodes.node_roles` then falls back to the inventory.
    """

    __pydantic_config__ = _STRICT

    name: str
    id: str | None = None
    ephemeral_id: str | None = None
    address: str | None = None
    host: str | None = None
    roles: tuple[str, ...] | None = None
    attributes: Mapping[str, str] = field(default_factory=dict)
    version: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Health:
    """The cluster health. With `timed_out`, the master did not process its queue in time, so it may be stale."""

    __pydantic_config__ = _STRICT

    status: Literal["green", "yellow", "red"]
    timed_out: bool = False
    nodes: int | None = None
    data_nodes: int | None = None
    active_shards: int | None = None
    relocating_shards: int | None = None
    initializing_shards: int | None = None
    unassigned_shards: int | None = None
    unassigned_primary_shards: int | None = None
    delayed_unassigned_shards: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Unassigned:
    """Why a shard copy is unassigned. `reason` is Elasticsearch's, such as NODE_LEFT."""

    __pydantic_config__ = _STRICT

    reason: str
    since: datetime | None = None
    details: str | None = None
    delayed: bool = False
    failed_attempts: int = 0
    last_node: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Shard:
    """One copy of a shard.

    `search_only` marks an OpenSearch search replica, which never becomes the primary. `failed_moves` counts consecutive
    failed relocations; OpenSearch and old versions do not report it. `failed_start` is the error of the previous
    attempt to start an INITIALIZING copy.
    """

    __pydantic_config__ = _STRICT

    index: str
    shard: int
    primary: bool
    state: Literal["STARTED", "INITIALIZING", "RELOCATING", "UNASSIGNED"]
    node: str | None = None
    relocating_to: str | None = None
    search_only: bool = False
    failed_moves: int | None = None
    failed_start: str | None = None
    unassigned: Unassigned | None = None

    @property
    def name(self) -> str:
        """Return a name such as `logs-2026[2] replica`."""
        return f"{self.index}[{self.shard}] {'primary' if self.primary else 'replica'}"

    @property
    def is_active(self) -> bool:
        """Return whether the copy serves requests. A relocating copy does until its move completes."""
        return self.state in ("STARTED", "RELOCATING")


@dataclass(frozen=True, slots=True, kw_only=True)
class Recovery:
    """A running recovery to `node`. `stage` is Elasticsearch's, such as INDEX or TRANSLOG.

    `still_s` is how long it was watched without progress. It is None if it made progress, or is too recent to watch.
    """

    __pydantic_config__ = _STRICT

    index: str
    shard: int
    node: str
    stage: str
    running_s: float
    copied_bytes: int = 0
    total_bytes: int = 0
    operations: int = 0
    still_s: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Decision:
    """An allocation decider's reason to keep a shard copy off a node."""

    __pydantic_config__ = _STRICT

    node: str
    decider: str
    explanation: str
    decision: Literal["NO", "THROTTLE"] = "NO"


@dataclass(frozen=True, slots=True, kw_only=True)
class Explanation:
    """The allocation explanation of one unassigned copy. `can_allocate` is Elasticsearch's, such as `no`."""

    __pydantic_config__ = _STRICT

    index: str
    shard: int
    primary: bool
    can_allocate: str
    summary: str
    decisions: tuple[Decision, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Index:
    """An index and its relevant settings.

    `active_for_writes` is `index.write.wait_for_active_shards`. `from_snapshot` marks a searchable snapshot, `partial`
    a partially mounted one, and `mounted_from` is its `repository/snapshot`. `tiers` is `_tier_preference`,
    `auto_expand` is `index.auto_expand_replicas`, and `allocation` holds the `index.routing.*` settings.

    `created_by` is the version that created the index. `most_fields` is `index.mapping.total_fields.limit`; with
    `drops_fields`, fields beyond it are ignored instead of rejected. `sealed` means that the write block was verified
    by `PUT INDEX/_block/write`.
    """

    __pydantic_config__ = _STRICT

    name: str
    shards: int = 1
    replicas: int = 1
    open: bool = True
    active_for_writes: str = "1"
    from_snapshot: bool = False
    mounted_from: str | None = None
    partial: bool = False
    tiers: tuple[str, ...] = ()
    auto_expand: str = "false"
    blocks: tuple[str, ...] = ()
    """The full names of the block settings that are true, such as `index.blocks.write`."""
    allocation: Mapping[str, str] = field(default_factory=dict)
    created_at: datetime | None = None
    created_by: str | None = None
    most_fields: int = 1000
    drops_fields: bool = False
    sealed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterSettings:
    """The flat cluster settings, and those defaults that bdops needs."""

    __pydantic_config__ = _STRICT

    persistent: Mapping[str, str] = field(default_factory=dict)
    transient: Mapping[str, str] = field(default_factory=dict)
    defaults: Mapping[str, str] = field(default_factory=dict)

    def value(self, name: str) -> str | None:
        """Return the effective value: transient, else persistent, else the default."""
        for level in (self.transient, self.persistent, self.defaults):
            if name in level:
                return level[name]
        return None


@dataclass(frozen=True, slots=True, kw_only=True)
class Coordination:
    """The voting configuration and its exclusions. A node that has left the cluster is listed by ID.

    Before Elasticsearch 7, there is no `term`, every master-eligible node votes, and `minimum` is
    `discovery.zen.minimum_master_nodes`.
    """

    __pydantic_config__ = _STRICT

    voting: tuple[str, ...]
    exclusions: tuple[str, ...] = ()
    term: int | None = None
    minimum: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Shutdown:
    """A shutdown marker (`PUT _nodes/ID/shutdown`). `type` is RESTART, REMOVE, REPLACE or SIGTERM."""

    __pydantic_config__ = _STRICT

    node: str
    id: str
    type: str
    since: datetime | None = None
    reason: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MasterStability:
    """The health report's `master_is_stable` indicator. `recent_masters` ends with the newest.

    `waits_for` is the `master not discovered` message of a node without a master.
    """

    __pydantic_config__ = _STRICT

    status: Literal["green", "yellow", "red", "unknown"]
    symptom: str = ""
    recent_masters: tuple[str, ...] = ()
    waits_for: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingTask:
    """A cluster state update in the master's queue."""

    __pydantic_config__ = _STRICT

    source: str
    priority: str = "NORMAL"
    waited_ms: int = 0
    executing: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingTasks:
    """The length of the master's queue, and the tasks that have waited longest."""

    __pydantic_config__ = _STRICT

    count: int
    oldest: tuple[PendingTask, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Snapshot:
    """A snapshot. `in_part` lists the indices with failed shards. None in any field means not reported."""

    __pydantic_config__ = _STRICT

    name: str
    state: str
    started_at: datetime
    ended_at: datetime | None = None
    indices: tuple[str, ...] | None = None
    in_part: tuple[str, ...] | None = None
    failed_shards: int | None = 0
    total_shards: int = 0
    reason: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RunningSnapshot:
    """A running snapshot. `writing` lists the shards, such as `logs-2026[2]`, that each node has yet to write."""

    __pydantic_config__ = _STRICT

    repository: str
    name: str
    writing: Mapping[str, tuple[str, ...]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotDeletion:
    """A running deletion. New snapshots in its repository wait for it; before 7.9, all new snapshots fail."""

    __pydantic_config__ = _STRICT

    repository: str
    snapshots: tuple[str, ...]
    started_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Repository:
    """A snapshot repository.

    `snapshots` starts with the newest, and reaches back to the newest successful snapshot of each live index.
    `complete` is False if that search stopped early. A `read_only` repository holds another cluster's snapshots.

    `error` is why the repository could not be read, and `damaged` why one snapshot could not. `lacks` lists missing
    snapshots that indices are mounted from. `proved_at` and `failed_drill` are the last successful and failed restore
    tests.
    """

    __pydantic_config__ = _STRICT

    name: str
    type: str = "fs"
    location: str | None = None
    read_only: bool = False
    error: str | None = None
    damaged: str | None = None
    snapshots: tuple[Snapshot, ...] = ()
    complete: bool = True
    lacks: tuple[str, ...] = ()
    proved_at: datetime | None = None
    failed_drill: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotSchedule:
    """A policy of snapshot lifecycle management (SLM), or of OpenSearch's snapshot management.

    `error` is the last failure, unless a snapshot has succeeded since. `undeleted` describes snapshots that retention
    has failed to delete. `due` means that the next retention run has snapshots to delete. OpenSearch does not report
    `last_success_at`.
    """

    __pydantic_config__ = _STRICT

    name: str
    failures: int = 0
    last_success_at: datetime | None = None
    error: str | None = None
    undeleted: str | None = None
    due: bool | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class StuckIndex:
    """An index whose lifecycle policy (ILM or ISM) makes no progress.

    `error` is why its step failed. Without an error, it has been in the step `since` then, and `waits_for` is the
    server's explanation.
    """

    __pydantic_config__ = _STRICT

    index: str
    action: str = ""
    step: str = ""
    error: str | None = None
    since: datetime | None = None
    waits_for: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Lifecycle:
    """The state of index and snapshot lifecycle management.

    `indices` and `snapshots` are the operation modes (RUNNING, STOPPING, STOPPED), or None if the server has none.
    `left_out` lists indices without a policy whose newer siblings have one.
    """

    __pydantic_config__ = _STRICT

    indices: str | None = None
    snapshots: str | None = None
    schedules: tuple[SnapshotSchedule, ...] = ()
    stuck: tuple[StuckIndex, ...] = ()
    left_out: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Follower:
    """A follower index of cross-cluster replication. `stopped` is `paused`, `failed` or None."""

    __pydantic_config__ = _STRICT

    index: str
    stopped: str | None = None
    reason: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class License:
    """The Elasticsearch license. `type` is None if the server has none or does not report it."""

    __pydantic_config__ = _STRICT

    type: str | None = None
    status: str = "active"
    expires_at: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ShardSize:
    """The size of one shard copy. `deleted` counts deleted documents that have not been merged away."""

    __pydantic_config__ = _STRICT

    index: str
    shard: int
    node: str
    docs: int
    store_bytes: int
    deleted: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class EsState:
    """An Elasticsearch cluster at `taken_at`. A field that was not collected is None, and `unread` says why."""

    __pydantic_config__ = _STRICT

    component: Literal["es"] = "es"
    version: Literal[1] = 1
    cluster: str
    taken_at: datetime
    unread: Mapping[str, str] = field(default_factory=dict)
    expected: tuple[ExpectedNode, ...] | None = None
    snapshot_policy: SnapshotPolicy | None = None
    cluster_uuid: str | None = None
    servers: tuple[Server, ...] | None = None
    master: str | None = None
    """The elected master according to the cluster state."""
    master_failure: Literal["not_elected", "timeout"] | None = None
    """Why requests to the master failed, if the master itself is the reason."""
    members: tuple[Member, ...] | None = None
    health: Health | None = None
    shards: tuple[Shard, ...] | None = None
    sizes: tuple[ShardSize, ...] | None = None
    explanations: tuple[Explanation, ...] | None = None
    recoveries: tuple[Recovery, ...] | None = None
    """The running peer recoveries."""
    indices: tuple[Index, ...] | None = None
    cluster_blocks: tuple[str, ...] | None = None
    settings: ClusterSettings | None = None
    coordination: Coordination | None = None
    shutdowns: tuple[Shutdown, ...] | None = None
    stability: MasterStability | None = None
    pending_tasks: PendingTasks | None = None
    repositories: tuple[Repository, ...] | None = None
    running_snapshots: tuple[RunningSnapshot, ...] | None = None
    snapshot_deletions: tuple[SnapshotDeletion, ...] | None = None
    lifecycle: Lifecycle | None = None
    followers: tuple[Follower, ...] | None = None
    license: License | None = None
    fields: Mapping[str, int] | None = None
    """The number of mapped fields, for the newest index of some series."""
    logs: tuple[ServerLog, ...] | None = None
    """The log tails of nodes that do not respond or have not joined the cluster."""
    certificates: tuple[ListenerCertificate, ...] | None = None
    """The certificates that nodes present on their ports, for the nodes without `Server.certificates`."""
    server_settings: tuple[ServerSettings, ...] | None = None
    settings_files: tuple[SettingsFile, ...] | None = None
