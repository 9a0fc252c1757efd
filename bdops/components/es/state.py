"""What was observed of an Elasticsearch cluster, as plain frozen data: the only thing that checks and lists see.

Meant to be written by hand too: all that is not needed may be left out. Nodes go by their names (`node.name`),
never by their ids. Times are UTC; sizes are bytes.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, ClassVar, Literal

from bdops.logs.rules import ServerLog

_STRICT: dict[str, Any] = {"extra": "forbid"}

MASTER_HANGS = "the elected master may hang"
NOT_INITIALIZED = "the security plugin is not initialized"
LIFT_READ_ONLY = (
    "If nobody needs the block, set `cluster.blocks.read_only` and `cluster.blocks.read_only_allow_delete` to null "
    "with `PUT _cluster/settings`."
)
NO_SECURITY = (
    "it waits for its index, `.opendistro_security`. With the admin's certificate see whether that has a primary: `GET "
    "_cat/shards/.opendistro_security`. Only for a cluster that never had it, make it: `securityadmin.sh`, which "
    "overwrites users and roles"
)
"""OpenSearch answers nobody else until it has read its users."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedNode:
    """A node of the inventory. `instance` is its inventory name (`prod/es/node2`), `name` its `node.name`."""

    __pydantic_config__ = _STRICT

    instance: str
    name: str
    host: str
    rack: str | None = None
    roles: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotPolicy:
    """What the inventory asks of snapshots; no repository named: any one will do; `proved_max_age_d` None: no proof."""

    __pydantic_config__ = _STRICT

    repositories: tuple[str, ...] = ()
    max_age_h: float = 26.0
    proved_max_age_d: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Disk:
    """A data path as its own node sees it. `available_bytes` is what the node's user may still write."""

    __pydantic_config__ = _STRICT

    path: str
    total_bytes: int
    available_bytes: int
    mount: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Breaker:
    """How much of the heap one circuit breaker of a node counts as in use, and at how much it refuses requests.

    `refused`: how many it has refused since the node's start.
    """

    __pydantic_config__ = _STRICT

    used_bytes: int
    limit_bytes: int
    refused: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Queue:
    """Requests of one kind that wait on a node, and how many may; `refused` since its start. No `most`: no limit."""

    __pydantic_config__ = _STRICT

    waiting: int
    most: int | None = None
    refused: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Certificate:
    """A certificate that a node shows to others, by its file, and until when it is valid."""

    __pydantic_config__ = _STRICT

    path: str
    expires_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """One instance of the inventory, asked about itself.

    `error` says why it did not answer; the other fields are None then. `error_kind` tells a server that does not
    serve (unreachable) from one that refused the login, or whose certificate we do not trust (not_authorised).
    `refused`: nothing listens at its port, so the process is known to be down, not just silent. `master` is the
    name of the node that *this* server takes for the elected master, "" when it knows none. `cluster_uuid` is that
    of the cluster where it is, or was last. `breakers` by name (`fielddata`, `accounting`), `parent` is the one
    above all, and `indexing` what writes in hand may have (indexing pressure); `queues` by kind (`write`, `search`);
    `certificates` None: not told. `open_files` and `most_files` are the process's file descriptors. `load` is the load
    of its host over 5 minutes, for each processor.
    `contexts`: searches that are kept open for their next page, on each shard, by kind (`scroll`, `pit`).
    """

    __pydantic_config__ = _STRICT

    instance: str
    name: str
    error: str | None = None
    error_kind: Literal["unreachable", "not_authorised", "unknown"] | None = None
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


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A node that the elected master counts as in the cluster. `ephemeral_id` is another one after each start.

    `host` is the name, or address, under which it is published, as it tells itself. `roles` None: they are not told;
    `standing.roles` knows more.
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
    """The cluster's own verdict. `timed_out`: the master did not get through its queue in time, so it may be stale."""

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
    """Why a shard copy lost, or never got, its node. `reason` is Elasticsearch's (NODE_LEFT, ...)."""

    __pydantic_config__ = _STRICT

    reason: str
    since: datetime | None = None
    details: str | None = None
    delayed: bool = False
    failed_attempts: int = 0
    last_node: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Shard:
    """One copy of a shard. `node` is the node that holds it, `relocating_to` where it is being moved.

    `search_only`: a search replica of OpenSearch, which never becomes the primary.
    `failed_moves`: how many moves of it have failed in a row; None: not told, as by OpenSearch and old versions.
    `failed_start`: why the try before failed, of a copy that is INITIALIZING; None: the master tells of no failure.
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
        """`logs-2026[2] replica`."""
        return f"{self.index}[{self.shard}] {'primary' if self.primary else 'replica'}"

    @property
    def is_active(self) -> bool:
        """A relocating copy is started and in sync until its move is done."""
        return self.state in ("STARTED", "RELOCATING")


@dataclass(frozen=True, slots=True, kw_only=True)
class Recovery:
    """A copy that is being made on `node`, for `running_s` by now. `stage` is Elasticsearch's (INDEX, TRANSLOG, ...).

    `still_s`: for so long it was watched and did not get on; None: it got on, or is too young to be watched.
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
    """A rule that keeps a shard copy off a node, in Elasticsearch's words."""

    __pydantic_config__ = _STRICT

    node: str
    decider: str
    explanation: str
    decision: Literal["NO", "THROTTLE"] = "NO"


@dataclass(frozen=True, slots=True, kw_only=True)
class Explanation:
    """Why one unassigned copy is not allocated. `can_allocate` is Elasticsearch's (no, allocation_delayed, ...)."""

    __pydantic_config__ = _STRICT

    index: str
    shard: int
    primary: bool
    can_allocate: str
    summary: str
    decisions: tuple[Decision, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Index:
    """An index: its replicas, its blocks, and its allocation filters (`index.routing.allocation.*`) as they are set.

    `active_for_writes` is `index.write.wait_for_active_shards`, a number or `all`; `from_snapshot`: a searchable
    snapshot, whose data is in its repository; `partial`: mounted in part, on frozen nodes. `tiers`: the data tiers that
    it prefers; of these the first one that has a node is the one where it must lie. `auto_expand`: the range in which
    its replicas follow the number of data nodes (`0-1`, `0-all`). `mounted_from` is the repository and the snapshot
    (`archive/logs-1`) of a searchable one. `created_at` None: not told. `created_by`: the version of the server that
    made it, None: not told. `most_fields`: how many fields its mapping may have (`index.mapping.total_fields.limit`);
    `drops_fields`: what is over that is left out of the index, and the document is taken. `sealed`: since its write
    block was set no write is under way any more (`PUT INDEX/_block/write`).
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
    """The whole names of the settings that are true: `index.blocks.write`."""
    allocation: Mapping[str, str] = field(default_factory=dict)
    created_at: datetime | None = None
    created_by: str | None = None
    most_fields: int = 1000
    drops_fields: bool = False
    sealed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterSettings:
    """Cluster settings that someone set, flat (`cluster.routing.allocation.enable`), and the defaults needed."""

    __pydantic_config__ = _STRICT

    persistent: Mapping[str, str] = field(default_factory=dict)
    transient: Mapping[str, str] = field(default_factory=dict)
    defaults: Mapping[str, str] = field(default_factory=dict)

    def value(self, name: str) -> str | None:
        """The value in force: transient goes before persistent, and that before the default."""
        for level in (self.transient, self.persistent, self.defaults):
            if name in level:
                return level[name]
        return None


@dataclass(frozen=True, slots=True, kw_only=True)
class Coordination:
    """The voting configuration by node name (by id where a node is not in the cluster), and who is excluded from it.

    Before Elasticsearch 7 there is neither it nor a `term`: every master-eligible node votes, and `minimum`
    (`discovery.zen.minimum_master_nodes`) says how many elect a master.
    """

    __pydantic_config__ = _STRICT

    voting: tuple[str, ...]
    exclusions: tuple[str, ...] = ()
    term: int | None = None
    minimum: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Shutdown:
    """What the cluster was told of a node's stop (`PUT _nodes/ID/shutdown`): RESTART, REMOVE, REPLACE or SIGTERM."""

    __pydantic_config__ = _STRICT

    node: str
    id: str
    type: str
    since: datetime | None = None
    reason: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MasterStability:
    """The health report's `master_is_stable`: its colour, its words, and who was master lately, newest last.

    `waits_for`: what a node without a master says that an election needs, as in its log (`master not discovered ...`).
    """

    __pydantic_config__ = _STRICT

    status: Literal["green", "yellow", "red", "unknown"]
    symptom: str = ""
    recent_masters: tuple[str, ...] = ()
    waits_for: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingTask:
    """A cluster state update in the master's queue. `executing`: it is the one that the master is at."""

    __pydantic_config__ = _STRICT

    source: str
    priority: str = "NORMAL"
    waited_ms: int = 0
    executing: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingTasks:
    """How many wait, and those that wait longest (a part of them when there are many)."""

    __pydantic_config__ = _STRICT

    count: int
    oldest: tuple[PendingTask, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Snapshot:
    """A snapshot of a repository. SUCCESS is a good one; of a PARTIAL one only what is whole in it.

    `indices` None: not told. `in_part`: those of them of which shards failed. It and `failed_shards` likewise.
    """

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
    """A snapshot that is being taken, and the shards (`logs-2026[2]`) that each node still has to write for it."""

    __pydantic_config__ = _STRICT

    repository: str
    name: str
    writing: Mapping[str, tuple[str, ...]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotDeletion:
    """Snapshots that are being deleted. Until that is over new ones in the repository wait; before 7.9 all fail."""

    __pydantic_config__ = _STRICT

    repository: str
    snapshots: tuple[str, ...]
    started_at: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Repository:
    """A snapshot repository, with its newest snapshots, newest first, at least as far back as the newest good one with
    each index that lives.

    `location`: where its files are, None: not told. `read_only`: this cluster does not write to it, so that its
    snapshots are another's. `error`: it could not be read; `damaged`: one of its snapshots could not, and is left out.
    `complete`: False when that search gave up before the oldest.
    `lacks`: snapshots that indices are mounted from, and that are not there.
    `proved_at`: when a restore of one of its snapshots was last proved (`bdops es snapshot drill`).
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

    `error`: why its last snapshot failed, when none was good since. `undeleted`: what it should have deleted, or why it
    could not. `due`: whether it has snapshots that its next deletion is to take; None where that is not told.
    OpenSearch does not tell `last_success_at`.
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
    """An index that its lifecycle policy (ILM, or ISM of OpenSearch) does not get on with.

    `action` is what the policy does to it (`rollover`), `step` where in that. `error`: why it failed; None: it has been
    at this `since` then, and has not failed; `waits_for` are its own words for what is not there yet.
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
    """How the lifecycle management of indices and of snapshots stands: RUNNING, STOPPING or STOPPED.

    None: the server has none. `stuck`: the indices that failed, or are at one action that should have ended;
    `left_out`: those without a policy, though newer ones of their series have one.
    """

    __pydantic_config__ = _STRICT

    indices: str | None = None
    snapshots: str | None = None
    schedules: tuple[SnapshotSchedule, ...] = ()
    stuck: tuple[StuckIndex, ...] = ()
    left_out: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Follower:
    """An index that follows one of another cluster. `stopped`: it does not now, as it is `paused` or has `failed`."""

    __pydantic_config__ = _STRICT

    index: str
    stopped: str | None = None
    reason: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class License:
    """Elasticsearch's licence: `basic` never ends. `type` None: the server has none, or does not tell."""

    __pydantic_config__ = _STRICT

    type: str | None = None
    status: str = "active"
    expires_at: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ShardSize:
    """What one copy holds on its node. `deleted` documents are those that are not merged away yet."""

    __pydantic_config__ = _STRICT

    index: str
    shard: int
    node: str
    docs: int
    store_bytes: int
    deleted: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class EsState:
    """An Elasticsearch cluster as it was observed at `taken_at`. None: not read; `unread` says why."""

    __pydantic_config__ = _STRICT
    NO_LEADER: ClassVar[str] = "no elected master"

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
    """The elected master's node name, as the cluster state has it."""
    members: tuple[Member, ...] | None = None
    health: Health | None = None
    shards: tuple[Shard, ...] | None = None
    sizes: tuple[ShardSize, ...] | None = None
    explanations: tuple[Explanation, ...] | None = None
    recoveries: tuple[Recovery, ...] | None = None
    """The copies that other nodes are sending."""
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
    """How many fields the mappings of indices have; read of some of the newest alone."""
    logs: tuple[ServerLog, ...] | None = None
    """What the logs of nodes tell that do not answer, or run outside the cluster."""

    @property
    def mend_first(self) -> str | None:
        """What keeps nodes from telling although the way to them is open; None where nothing is known to."""
        servers = self.servers or ()
        if any(NOT_INITIALIZED in (s.error or "") for s in servers):
            return NOT_INITIALIZED
        masters = {s.master for s in servers if not s.error}
        if masters == {""} or any(self.NO_LEADER in why for why in self.unread.values()):
            return f"there is {self.NO_LEADER}"
        if (self.health and self.health.timed_out) or any(MASTER_HANGS in why for why in self.unread.values()):
            return "the elected master does not answer in time"
        return None
