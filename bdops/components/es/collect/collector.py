"""Collects a cluster's state: each node reports about itself, and one node reports about the cluster.

Calls that fan out to all nodes (`_nodes/stats`, `_cat/shards`) are avoided, because one paused node would hang them.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from typing import Any, Literal

from bdops.collect.parallel import Collected, describe_error, read_all
from bdops.components.es.client.errors import CONNECTION_REFUSED, PROXY, SecurityNotInitializedError
from bdops.components.es.client.http import Node, TooManyRequestsError, node_name
from bdops.components.es.collect import followers, mappings, overload, parse, policies, recoveries
from bdops.components.es.collect.certificates import with_certificates
from bdops.components.es.collect.cluster_state import (
    STATE_PARAMS,
    STATE_PATH,
    VERSION_PARAMS,
    VERSION_PATH,
    StateCache,
    StateVersion,
    state_version,
)
from bdops.components.es.collect.repositories import RepositoryReader
from bdops.components.es.facts.nodes import (
    is_master_eligible,
    node_roles,
    parse_version,
    unjoined_servers,
    zen_voters,
)
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.settings import Settings
from bdops.components.es.state import (
    Certificate,
    EsState,
    ExpectedNode,
    Explanation,
    Index,
    License,
    Lifecycle,
    PendingTasks,
    Recovery,
    Repository,
    Server,
    Shard,
    ShardSize,
    SnapshotPolicy,
)
from bdops.core.model import Deployment, Instance
from bdops.core.patterns import matcher
from bdops.core.units import format_list
from bdops.errors import BdopsError, NotAuthorised, StateUnknown, Unreachable
from bdops.transport.http_errors import NO_NAME, TLS_NOT_AGREED

MAX_EXPLANATIONS = 24
"""The limit of explain calls per run. Each costs the master a simulation."""
FOLLOWER_WAIT_S = 1.0
"""How long to wait for a second node when only the elected master has answered."""
MARGIN_S = 0.2
"""Time reserved for parsing, so that a response at the last moment still counts."""

CLUSTER_STATE = (
    *("cluster_uuid", "master", "members", "shards", "indices", "cluster_blocks", "coordination"),
    *("running_snapshots", "snapshot_deletions", "shutdowns", "lifecycle", "followers"),
)
ALL_FIELDS = frozenset(
    (*CLUSTER_STATE, "servers", "sizes", "health", "explanations", "settings", "stability", "pending_tasks")
) | {"repositories", "license", "fields", "recoveries"}

_DEFERRABLE = frozenset(("repositories", "ism", "schedules"))
"""Tasks that make the master read snapshot repositories or all indices. `explanations` backs off by itself."""

_NONE_BROKEN: Mapping[str, BdopsError] = {}
_NO_CLIENT = "no node of the inventory could be queried"

_PRESSURE = ",".join(
    f"nodes.*.{part}"
    for part in (
        "jvm.mem.heap_*",
        "breakers.*.*_size_in_bytes",
        "breakers.*.tripped",
        "process.*_file_descriptors",
        "os.cpu.load_average.5m",
        "os.cgroup.cpu.cfs_quota_micros",
        "indices.search.*_current",
        "indexing_pressure.memory.*_in_bytes",
        "indexing_pressure.memory.current.combined_coordinating_and_primary_in_bytes",
        "indexing_pressure.memory.total.*_rejections",
        *(f"thread_pool.{pool}.{figure}" for pool in ("write", "bulk", "search") for figure in ("queue", "rejected")),
    )
)


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> EsState:
    """Collect the state of a live cluster. A field that cannot be collected is None, and `unread` says why."""
    deadline = time.monotonic() + timeout_s
    wanted = ALL_FIELDS if readings is None else readings & ALL_FIELDS
    nodes: dict[str, Node] = {}
    broken: dict[str, BdopsError] = {}
    for instance in deployment.instances:
        try:
            nodes[instance.name] = Node(instance)
        except BdopsError as e:
            broken[instance.name] = e
    state = collect_through(nodes, deployment, wanted, timeout_s=timeout_s, broken=broken)
    if readings is None or "certificates" in readings:
        state = with_certificates(deployment, state, max(0.1, deadline - time.monotonic() - MARGIN_S))
    return with_logs(deployment, state, deadline) if readings is None or "logs" in readings else state


def with_logs(deployment: Deployment, state: EsState, deadline: float) -> EsState:
    """Add the logs of nodes that do not respond or have not joined, if there is time left."""
    down = [s.instance for s in state.servers or () if s.error_kind == "unreachable"]
    # Without a master, no node has joined, and only the master-eligible ones know why.
    known, elected = node_roles(state), any(s.master for s in state.servers or ())
    unjoined = [s.instance for s in unjoined_servers(state) if elected or is_master_eligible(known.get(s.name))]
    left_s = deadline - time.monotonic() - MARGIN_S
    if not (down or unjoined) or left_s <= 0:
        return state
    from bdops.collect.server_logs import SERVERS, read_logs  # A healthy cluster needs no SSH.

    wanted = [*down, *unjoined[: max(0, SERVERS - len(down))]]
    return replace(state, logs=read_logs(deployment, wanted, LOG_RULES, timeout_s=left_s))


def collect_through(
    nodes: Mapping[str, Node],
    deployment: Deployment,
    wanted: frozenset[str],
    *,
    timeout_s: float,
    broken: Mapping[str, BdopsError] = _NONE_BROKEN,
    cache: StateCache | None = None,
) -> EsState:
    """Collect only the `wanted` fields, through existing clients that are keyed by instance.

    Without `servers`, each node is only queried for its master. `broken` are the instances for which no client could be
    created. A caller that polls passes the same `cache` each time.
    """
    reader = _Reader(nodes, time.monotonic() + timeout_s, cache)
    tasks = reader.node_tasks(wanted) | (reader.cluster_tasks(wanted) if nodes else {})
    results = read_all(tasks, timeout_s=timeout_s)
    servers = tuple(_server(instance, reader, results, broken) for instance in deployment.instances)
    fields, unread = _cluster_fields(wanted, reader, results)
    settings: Settings = deployment.settings
    state = EsState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        unread=_node_errors(deployment, servers, results) | unread,
        expected=tuple(map(_expected, deployment.instances)),
        snapshot_policy=SnapshotPolicy(
            repositories=settings.snapshot_repositories,
            max_age_h=settings.snapshot_max_age_h,
            proved_max_age_d=settings.backup_proved_max_age_d,
        ),
        servers=servers,
        master_failure=reader.master_failure,
        **fields,
    )
    return with_node_reports(
        state, {name: results.values[f"own {name}"] for name in nodes if f"own {name}" in results.values}
    )


def _server(instance: Instance, reader: _Reader, results: Collected, broken: Mapping[str, BdopsError]) -> Server:
    key = f"server {instance.name}"
    if key in results.values:
        server: Server = results.values[key]
        return replace(server, master=reader.names.get(server.master, server.master)) if server.master else server
    failed = partial(Server, instance=instance.name, name=node_name(instance))
    if key not in results.unread:
        return failed(error=describe_error(broken[instance.name]), error_kind="unknown")
    if (error := reader.errors.get(instance.name)) is None:
        return failed(error=results.unread[key], error_kind="unreachable")
    return failed(
        error=results.unread[key],
        error_kind=_kind(error),
        error_cause=_cause(error),
        refused=error.code == CONNECTION_REFUSED,
    )


def _node_errors(deployment: Deployment, servers: Sequence[Server], results: Collected) -> dict[str, str]:
    errors = {}
    for instance, server in zip(deployment.instances, servers, strict=True):
        if server.error:
            errors[f"servers/{instance.host.name}"] = server.error
        elif error := results.unread.get(f"own {instance.name}"):
            errors[f"disks/{instance.host.name}"] = f"{error} (the node queries the elected master for this)"
    return errors


def _cluster_fields(
    wanted: frozenset[str], reader: _Reader, results: Collected
) -> tuple[dict[str, Any], dict[str, str]]:
    """Return the collected fields other than `servers`, and the reasons for the missing ones."""
    fields: dict[str, Any] = {}
    unread: dict[str, str] = {}
    if "sizes" in wanted:
        fields["sizes"], unread = _gathered_sizes(results.values, results.unread)
    for name in sorted(wanted - {"servers", "sizes"}):
        task = "state" if name in CLUSTER_STATE else name
        if task in results.values:
            fields[name] = getattr(results.values[task], name) if task == "state" else results.values[task]
        else:
            unread[name] = results.unread.get(task) or _NO_CLIENT
    if reader.unexplained:
        unread["explanations"] = reader.unexplained
    if fields.get("lifecycle"):
        if skipped := reader.skipped.get("ism") or reader.skipped.get("schedules"):
            fields["lifecycle"], unread["lifecycle"] = None, skipped
        else:
            fields["lifecycle"] = _with_policies(fields["lifecycle"], results.values)
    if fields.get("followers"):
        fields["followers"] = results.values.get("followers") or fields["followers"]
        if "followers" in results.unread:  # A failed follower looks active until its statistics are read.
            fields["followers"], unread["followers"] = None, results.unread["followers"]
    return fields, unread


def _with_policies(lifecycle: Lifecycle, values: Mapping[str, Any]) -> Lifecycle:
    if values.get("ism"):
        (ism,) = values["ism"]
        lifecycle = replace(lifecycle, stuck=ism.stuck, left_out=ism.left_out)
    return replace(lifecycle, schedules=values["schedules"]) if values.get("schedules") else lifecycle


def collect_node_reports(nodes: Mapping[str, Node], *, timeout_s: float) -> dict[str, parse.NodeReport]:
    """Return these nodes' disks, roles and hosts, by instance. Nodes that do not respond in time are omitted."""
    reader = _Reader(nodes, time.monotonic() + timeout_s)
    return dict(read_all({n: partial(reader.own, node) for n, node in nodes.items()}, timeout_s=timeout_s).values)


def with_node_reports(state: EsState, reports: Mapping[str, parse.NodeReport]) -> EsState:
    """Add what nodes reported about themselves, including roles that the cluster state lacks.

    Before Elasticsearch 7, the roles also determine the voters.
    """
    servers = tuple(
        replace(s, disks=reports[s.instance].disks) if s.error is None and s.instance in reports else s
        for s in state.servers or ()
    )
    by_name = {s.name: reports[s.instance] for s in servers if s.instance in reports}
    members = tuple(
        replace(m, host=own.host, roles=own.roles if m.roles is None else m.roles)
        if (own := by_name.get(m.name)) is not None
        else m
        for m in state.members or ()
    )
    hosts = {n.instance: n.host for n in state.expected or ()}
    sizeless = {
        f"disks/{hosts.get(i, i)}": f"the operating system does not report the size of {format_list(own.sizeless)}"
        for i, own in reports.items()
        if own.sizeless
    }
    state = replace(
        state,
        unread={**state.unread, **sizeless},
        servers=None if state.servers is None else servers,
        members=None if state.members is None else members,
    )
    before_7 = state.coordination is not None and state.coordination.term is None
    return replace(state, coordination=zen_voters(state)) if before_7 else state


def with_explanations(deployment: Deployment, state: EsState, index: str, *, timeout_s: float) -> EsState:
    """Add allocation explanations for one index or pattern, up to the usual limit.

    An overloaded master still gets one request, because the operator asked about this very index.
    """
    known = {(e.index, e.shard, e.primary) for e in state.explanations or ()}
    matches = matcher(index, (s.index for s in state.shards or ()))
    matching = [s for s in state.shards or () if matches(s.index)]
    selected = [
        s for s in select_for_explanation(matching, MAX_EXPLANATIONS) if (s.index, s.shard, s.primary) not in known
    ]
    responding = {s.instance for s in state.servers or () if s.error is None}
    instance = next((i for i in deployment.instances if i.name in responding), None)
    if not selected or instance is None:
        return state
    reader = _Reader({instance.name: Node(instance)}, time.monotonic() + timeout_s)
    more = reader.explain(Node(instance), selected[:1] if "explanations" in state.unread else selected)
    unread = {**state.unread, "explanations": reader.unexplained} if reader.unexplained else state.unread
    return replace(state, explanations=(*(state.explanations or ()), *more), unread=unread)


class _Reader:
    """One collection run. The first node that responds and knows a master is the entry for cluster requests."""

    def __init__(self, nodes: Mapping[str, Node], deadline: float, cache: StateCache | None = None) -> None:
        self._nodes = nodes
        self._deadline = deadline
        self.errors: dict[str, BdopsError] = {}
        self.master_failure: Literal["not_elected", "timeout"] | None = None
        self.skipped: dict[str, str] = {}
        self.unexplained: str | None = None
        self._cache = cache or StateCache()
        self._entry: Node | None = None
        self._master_ids: dict[str, str] = {}
        self._follower: Future[Node | None] = Future()
        self._backlog: Future[str | None] = Future()
        self._without_master: dict[str, str] = {}

        self._changed = threading.Condition()
        self._state: parse.ClusterState | None = None
        self._state_error: BaseException | None = None
        self._state_done = threading.Event()
        self._reads_state = False

    def left_s(self) -> float:
        return max(0.1, self._deadline - time.monotonic() - MARGIN_S)

    @property
    def names(self) -> dict[str, str]:
        """Return the node names by ID, or nothing if the cluster state was not read."""
        return {m.id: m.name for m in self._state.members if m.id} if self._state else {}

    # Requests to each node

    def node_tasks(self, wanted: frozenset[str]) -> dict[str, Callable[[], Any]]:
        requests: dict[str, Callable[[Node], Any]] = {"server": self.master_only}
        if "servers" in wanted:
            requests = {"server": self.server, "own": self.own}
        if "sizes" in wanted:
            requests["sizes"] = self.sizes
        return {
            f"{kind} {name}": partial(request, node)
            for kind, request in requests.items()
            for name, node in self._nodes.items()
        }

    def master_only(self, node: Node) -> Server:
        """Query only the ID of the node's master."""
        with self._recording_errors(node):
            view = node.get(
                "_cluster/state/master_node",
                {"local": "true", "filter_path": "master_node,cluster_uuid"},
                timeout_s=self.left_s(),
            )
            self._offer(node, view.get("master_node"))
            master = view.get("master_node") or ""
            return Server(instance=node.instance, name=node.name, master=master, cluster_uuid=parse.uuid(view))

    def server(self, node: Node) -> Server:
        with self._recording_errors(node):
            view = node.get(
                "_cluster/state/master_node,nodes",
                {"local": "true", "filter_path": "master_node,cluster_uuid,nodes.*.name"},
                timeout_s=self.left_s(),
            )
            self._offer(node, view.get("master_node"))
            info = node.get("_nodes/_local/jvm,thread_pool,os", timeout_s=self.left_s())
            wanted = f"_nodes/_local/stats/{_supported_stats(info)}/search"
            stats = node.get(wanted, {"filter_path": _PRESSURE}, timeout_s=self.left_s())
            result: Server = _parsed(node, lambda: parse.server(node.instance, node.name, info, stats, view))
            return replace(result, certificates=self._certificates(node))

    def _certificates(self, node: Node) -> tuple[Certificate, ...] | None:
        """Return the certificates, or None. OpenSearch lacks this API, and some users may not call it."""
        with suppress(BdopsError):
            response = node.request("GET", "_ssl/certificates", timeout_s=self.left_s())
            if response.status == 200:
                return _parsed(node, lambda: parse.certificates(response.body))
        return None

    @contextmanager
    def _recording_errors(self, node: Node) -> Iterator[None]:
        """Record the node's error, and wake the threads that wait for an entry node."""
        try:
            yield
        except BdopsError as error:
            with self._changed:
                self.errors[node.instance] = error
                self._changed.notify_all()
            raise

    @contextmanager
    def _via(self, node: Node) -> Iterator[None]:
        """Attribute a timeout to the elected master, because the entry node itself has just responded."""
        try:
            yield
        except Unreachable as error:
            self.master_failure = "timeout"
            raise Unreachable(f"{error.message}: the elected master may hang (queried through {node.name})") from None

    def own(self, node: Node) -> parse.NodeReport:
        """Query the disks separately: the node fetches its watermarks from the master, and hangs if that hangs."""
        wanted = "nodes.*.host,nodes.*.roles,nodes.*.fs.data"
        stats = node.get("_nodes/_local/stats/fs", {"filter_path": wanted}, timeout_s=self.left_s())
        return _parsed(node, lambda: parse.node_report(stats))

    def sizes(self, node: Node) -> tuple[ShardSize, ...]:
        shard = "nodes.*.indices.shards.*.*"
        stats = node.get(
            "_nodes/_local/stats/indices/docs,store",
            {"level": "shards", "filter_path": f"nodes.*.name,{shard}.docs,{shard}.store.size_in_bytes"},
            timeout_s=self.left_s(),
        )
        return _parsed(node, lambda: parse.sizes(node.name, stats))

    def _offer(self, node: Node, master_id: str | None) -> None:
        with self._changed:
            if master_id:
                self._entry = self._entry or node
                self._master_ids[node.instance] = master_id
            else:
                self._without_master[node.instance] = node.name
            self._changed.notify_all()

    def entry(self) -> Node:
        """Wait for a node that responds and knows a master. Raises an error with each node's failure."""
        with self._changed:
            while self._entry is None:
                finished = self.errors.keys() | self._without_master.keys()
                remaining = self._deadline - time.monotonic() - MARGIN_S
                if len(finished) == len(self._nodes) or remaining <= 0:
                    raise self._no_entry()
                self._changed.wait(remaining)
            return self._entry

    def _find_follower(self, published: StateVersion) -> Node | None:
        """Return the first node that follows the elected master, or None if there is no such node in time."""

        def follower() -> Node | None:
            nodes = (self._nodes[name] for name, master in self._master_ids.items() if master == published.master_id)
            return next((node for node in nodes if node.name != published.master_name), None)

        def all_answered() -> bool:
            return len({*self._master_ids, *self._without_master, *self.errors}) == len(self._nodes)

        with self._changed:
            self._changed.wait_for(lambda: follower() or all_answered(), min(FOLLOWER_WAIT_S, self.left_s() / 4))
            return follower()

    def _renderer(self) -> Node:
        """Return the node for responses that are expensive to render: not the master, if there is a choice."""
        return self._follower.result() or self.entry()

    def _no_entry(self) -> BdopsError:
        if self._without_master:
            self.master_failure = "not_elected"
            return StateUnknown(f"no elected master, according to {', '.join(sorted(self._without_master.values()))}")
        reasons = sorted(set(map(describe_error, self.errors.values()))) or ["timed out"]
        kind = NotAuthorised if set(map(_kind, self.errors.values())) == {"not_authorised"} else Unreachable
        return kind(f"no node responds: {'; '.join(reasons[:3])}")

    # Requests about the cluster, through the entry node

    def cluster_tasks(self, wanted: frozenset[str]) -> dict[str, Callable[[], Any]]:
        simple: dict[str, Callable[[], Any]] = {
            "health": self.health,
            "settings": self.settings,
            "stability": self.stability,
            "repositories": self.repositories,
            "explanations": self.explanations,
            "license": self.license,
            "fields": self.fields,
            "recoveries": self.running_recoveries,
        }
        tasks = {name: task for name, task in simple.items() if name in wanted}
        if "lifecycle" in wanted:
            tasks |= {
                "ism": partial(self._optional, policies.ism_lifecycle),
                "schedules": partial(self._optional, policies.snapshot_schedules),
            }
        if "pending_tasks" in wanted or "explanations" in wanted:
            tasks["pending_tasks"] = self.pending_tasks
        else:
            self._backlog.set_result(None)
        tasks |= {name: partial(self._unless_overloaded, name, tasks[name]) for name in _DEFERRABLE & tasks.keys()}
        if "followers" in wanted:
            tasks["followers"] = partial(self._optional, followers.with_reasons)
        if any(name in CLUSTER_STATE for name in wanted) or {"explanations", "fields", "recoveries"} & wanted:
            tasks["state"] = self.cluster_state
            self._reads_state = True
        else:
            self._follower.set_result(None)
        return tasks

    def _unless_overloaded(self, name: str, task: Callable[[], Any]) -> Any:
        try:
            self._require_spare_capacity()
            return task()
        except TooManyRequestsError as e:
            self.skipped[name] = describe_error(e)
            raise

    def _require_spare_capacity(self) -> None:
        """Wait for the master's task queue to be read. Raises TooManyRequestsError if the master is overloaded."""
        if backlog := self._backlog.result():
            raise TooManyRequestsError(f"{overload.SKIPPED}: {backlog}")

    def _get(
        self, path: str, params: Mapping[str, str | int], parser: Callable[[Any], Any], node: Node | None = None
    ) -> Any:
        """Query the elected master, through this node or the entry."""
        node = node or self.entry()
        left = self.left_s()
        with self._via(node):
            body = node.get(path, {**params, "master_timeout": f"{int(left * 900)}ms"}, timeout_s=left)
        return _parsed(node, lambda: parser(body))

    def cluster_state(self) -> parse.ClusterState:
        try:
            published = self._published_version()
            node = self._renderer()
            local = partial(node.get, STATE_PATH, {**STATE_PARAMS, "local": "true"}, timeout_s=self.left_s())
            masters = partial(self._get, STATE_PATH, STATE_PARAMS, dict, node)
            self._state = _parsed(node, partial(self._cache.current, published, local_copy=local, masters_copy=masters))
        except BaseException as e:
            self._state_error = e
            raise
        finally:
            self._state_done.set()
        assert self._state is not None
        return self._state

    def _published_version(self) -> StateVersion:
        follower = None
        try:
            published: StateVersion = self._get(VERSION_PATH, VERSION_PARAMS, state_version)
            follower = self._find_follower(published)
            return published
        finally:
            self._follower.set_result(follower)

    def health(self) -> Any:
        # Languid events are last in the master's queue: a timely response shows that the queue is moving.
        wait_ms = int(min(3.0, self.left_s() / 2) * 1000)
        node = self.entry()
        params = {"wait_for_events": "languid", "timeout": f"{wait_ms}ms"}
        with self._via(node):
            response = node.request("GET", "_cluster/health", params, timeout_s=self.left_s())
        if response.status not in (200, 408) or not isinstance(response.body, dict):
            raise StateUnknown(f"the cluster health is not available: HTTP {response.status}", where=node.where)
        return _parsed(node, lambda: parse.health(response.body))

    def settings(self) -> Any:
        defaults = ",".join(f"defaults.{name.replace('.', '*')}" for name in parse.DEFAULTS_NEEDED)
        params = {
            "flat_settings": "true",
            "include_defaults": "true",
            "filter_path": f"persistent,transient,{defaults}",
        }
        return self._get("_cluster/settings", params, parse.settings, self._renderer())

    def stability(self) -> Any:
        """Query the health report. Without a master, a node reports what the election waits for."""
        try:
            node = self.entry()
        except StateUnknown:
            node = self._nodes[min(self._without_master)]
        body = node.get("_health_report/master_is_stable", {"verbose": "true"}, timeout_s=self.left_s())
        return _parsed(node, lambda: parse.stability(body))

    def pending_tasks(self) -> PendingTasks:
        backlog = None
        try:
            tasks: PendingTasks = self._get("_cluster/pending_tasks", {}, parse.pending_tasks)
            backlog = overload.backlog(tasks)
            return tasks
        except TooManyRequestsError:
            backlog = "a request was rejected with HTTP 429"
            raise
        finally:
            self._backlog.set_result(backlog)

    def repositories(self) -> tuple[Repository, ...]:
        return RepositoryReader(self._get, self._indices, self.left_s).read()

    def license(self) -> License:
        """Query the license. OpenSearch has none, some clusters forbid the request, and version 6 has another path."""
        node = self.entry()
        for path in ("_license", "_xpack/license"):
            with suppress(NotAuthorised):
                response = node.request("GET", path, timeout_s=self.left_s())
                if response.status == 200 and "license" in response.body:
                    result: License = _parsed(node, partial(parse.license_info, response.body))
                    return result
        return License()

    def _optional(self, request: Callable[..., tuple[Any, ...]]) -> tuple[Any, ...]:
        """Run a request that needs the cluster state. A missing privilege gives an empty result."""
        self._indices()
        node = self._renderer()
        with suppress(NotAuthorised):
            result: tuple[Any, ...] = _parsed(node, partial(request, node, self._state, self.left_s))
            return result
        return ()

    def fields(self) -> dict[str, int]:
        names = mappings.written_to(self._indices())
        if not names:
            if self._state is None:
                raise StateUnknown("needs the indices")
            return {}
        params = {"filter_path": "metadata.indices.*.mappings", "ignore_unavailable": "true", "expand_wildcards": "all"}
        node = self._renderer()
        body = node.get(f"_cluster/state/metadata/{names}", {**params, "local": "true"}, timeout_s=self.left_s())
        result: dict[str, int] = _parsed(node, lambda: mappings.fields(body))
        return result

    def running_recoveries(self) -> tuple[Recovery, ...]:
        """Query the running recoveries. This call fans out to other nodes, so it has a short deadline."""
        self._state_done.wait(self.left_s())
        if self._state is None:
            raise StateUnknown("needs the shards")
        node = self.entry()
        result: tuple[Recovery, ...] = _parsed(
            node, partial(recoveries.watch_recoveries, node, self._state.shards, self.left_s)
        )
        return result

    def _indices(self) -> Sequence[Index]:
        """Return the live indices, or none if the cluster state is not being read."""
        if self._reads_state:
            self._state_done.wait(self.left_s())
        return self._state.indices if self._state else ()

    def explanations(self) -> tuple[Explanation, ...]:
        """Explain a limited number of unassigned copies."""
        self._state_done.wait(self.left_s())
        if self._state is None:
            raise StateUnknown(
                f"needs the shards: {describe_error(self._state_error or TimeoutError('not read in time'))}"
            )
        if selected := select_for_explanation(self._state.shards, MAX_EXPLANATIONS):
            self._require_spare_capacity()
        return self.explain(self._renderer(), selected)

    def explain(self, node: Node, selected: Sequence[Shard]) -> tuple[Explanation, ...]:
        """Return the explanations of those of these copies that are still unassigned.

        The master gets one request at a time, and none after a failure. `unexplained` then has the reason.
        """
        explanations = []
        try:
            for shard in selected:
                if time.monotonic() > self._deadline - 2 * MARGIN_S:
                    raise Unreachable("the time ran out")
                explanations.append(self._explain(node, shard))
        except BdopsError as e:
            if not explanations:
                raise StateUnknown(f"no allocation explanation is available: {describe_error(e)}") from e
            self.unexplained = f"stopped after {len(explanations)} of {len(selected)} requests: {describe_error(e)}"
        return tuple(filter(None, explanations))

    def _explain(self, node: Node, shard: Shard) -> Explanation | None:
        wanted = {"index": shard.index, "shard": shard.shard, "primary": shard.primary}
        response = node.request("GET", "_cluster/allocation/explain", None, wanted, timeout_s=self.left_s())
        if response.status >= 400 or response.body.get("current_state") != "unassigned":
            return None  # It has been assigned, or its index deleted, since the shards were read.
        return _parsed(node, lambda: parse.explanation(response.body))


def _supported_stats(info: Mapping[str, Any]) -> str:
    """Return the statistics that this version supports. One unknown name fails the whole request."""
    version = next((parse_version(n["version"]) for n in info.get("nodes", {}).values() if "version" in n), (0,))
    # OpenSearch, which counts from 1, came after Elasticsearch 7.10.
    pressure = "indexing_pressure," if 0 < version[0] < 5 or version >= (7, 10) else ""
    return f"jvm,breaker,thread_pool,process,os,{pressure}indices"


def select_for_explanation(shards: Iterable[Shard], limit: int) -> list[Shard]:
    """Select the unassigned copies to explain: primaries first, then one of each index and reason, then others."""
    unique = {s.name: s for s in shards if s.state == "UNASSIGNED"}
    seen: set[tuple[str, str, bool]] = set()
    ranked = []
    for position, shard in enumerate(unique.values()):
        kind = (shard.index, shard.unassigned.reason if shard.unassigned else "", shard.primary)
        ranked.append(((not shard.primary, kind in seen, position), shard))
        seen.add(kind)
    return [shard for _, shard in sorted(ranked, key=lambda r: r[0])[:limit]]


def _gathered_sizes(
    values: Mapping[str, Any], unread: Mapping[str, str]
) -> tuple[tuple[ShardSize, ...] | None, dict[str, str]]:
    """Return all nodes' shard sizes, or None if no node reported any, and the errors."""
    reported = [values[key] for key in sorted(values) if key.startswith("sizes ")]
    errors = {f"sizes/{key.rsplit('/', 1)[-1]}": why for key, why in unread.items() if key.startswith("sizes ")}
    if not reported:
        return None, {"sizes": next(iter(errors.values()), _NO_CLIENT)}
    return tuple(size for sizes in reported for size in sizes), errors


def _expected(instance: Instance) -> ExpectedNode:
    return ExpectedNode(
        instance=instance.name,
        name=node_name(instance),
        host=instance.host.name,
        rack=instance.host.rack,
        roles=tuple(sorted(instance.roles)),
    )


def _cause(error: BdopsError) -> Literal["security_not_initialized", "name_not_resolved"] | None:
    if isinstance(error, SecurityNotInitializedError):
        return "security_not_initialized"
    return "name_not_resolved" if error.code == NO_NAME else None


def _kind(error: BdopsError) -> Literal["unreachable", "not_authorised", "unknown"]:
    if isinstance(error, NotAuthorised) or error.code == TLS_NOT_AGREED:
        return "not_authorised"
    return "unreachable" if isinstance(error, Unreachable) and error.code not in (NO_NAME, PROXY) else "unknown"


def _parsed(node: Node, parser: Callable[[], Any]) -> Any:
    try:
        return parser()
    except (KeyError, TypeError, ValueError, AttributeError) as e:
        raise StateUnknown(f"unexpected response format: {type(e).__name__} {e}", where=node.where) from e
