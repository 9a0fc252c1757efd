"""Reads an Elasticsearch cluster: every node about itself, and one node that answers about the cluster.

Calls that fan out to all nodes (`_nodes/stats`, `_cat/shards`) are never made: one paused node would hang them. So
each node is asked for its own figures, and what concerns the cluster comes from the cluster state.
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
from typing import Any

from bdops.collect.parallel import describe_error, read_all
from bdops.components.es.client.errors import CONNECTION_REFUSED, PROXY
from bdops.components.es.client.http import Node, TooManyRequestsError, node_name
from bdops.components.es.collect import followers, mappings, overload, parse, policies, recoveries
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
from bdops.components.es.facts.nodes import SIZELESS, may_lead, not_joined, numbers, roles, zen_voters
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.settings import Settings
from bdops.components.es.state import (
    MASTER_HANGS,
    Certificate,
    EsState,
    ExpectedNode,
    Explanation,
    Index,
    License,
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
"""Explain calls a run: each costs the master a simulation, and shards of one cause have one explanation."""
FOLLOWER_WAIT_S = 1.0
"""How long to wait for a second node when only the elected master has answered."""
MARGIN_S = 0.2
"""What is left of the time for parsing, so that an answer at the last moment still counts."""

CLUSTER_STATE = (
    *("cluster_uuid", "master", "members", "shards", "indices", "cluster_blocks", "coordination"),
    *("running_snapshots", "snapshot_deletions", "shutdowns", "lifecycle", "followers"),
)
READINGS = frozenset(
    (*CLUSTER_STATE, "servers", "sizes", "health", "explanations", "settings", "stability", "pending_tasks")
) | {"repositories", "license", "fields", "recoveries"}

_DEFERRABLE = frozenset(("repositories", "ism", "schedules"))
"""Tasks that make the master read snapshot repositories or all indices. `explanations` backs off by itself."""

_NONE_BROKEN: Mapping[str, BdopsError] = {}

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
    """The state of a live cluster. Never raises for a server: what it did not tell is None, and `unread` says why."""
    deadline = time.monotonic() + timeout_s
    wanted = READINGS if readings is None else readings & READINGS
    nodes: dict[str, Node] = {}
    broken: dict[str, BdopsError] = {}
    for instance in deployment.instances:
        try:
            nodes[instance.name] = Node(instance)
        except BdopsError as e:
            broken[instance.name] = e
    state = read_through(nodes, deployment, wanted, timeout_s=timeout_s, broken=broken)
    return with_logs(deployment, state, deadline) if readings is None or "logs" in readings else state


def with_logs(deployment: Deployment, state: EsState, deadline: float) -> EsState:
    """The state with what the logs of nodes tell that do not answer or are outside the cluster, while time is left."""
    down = [s.instance for s in state.servers or () if s.error_kind == "unreachable"]
    # Without a master all are outside, and only those that could be one know why.
    known, elected = roles(state), any(s.master for s in state.servers or ())
    out = [s.instance for s in not_joined(state) if elected or may_lead(known.get(s.name))]
    left_s = deadline - time.monotonic() - MARGIN_S
    if not (down or out) or left_s <= 0:
        return state
    from bdops.collect.server_logs import SERVERS, read_logs  # A healthy cluster needs no SSH.

    wanted = [*down, *out[: max(0, SERVERS - len(down))]]
    return replace(state, logs=read_logs(deployment, wanted, LOG_RULES, timeout_s=left_s))


def read_through(
    nodes: Mapping[str, Node],
    deployment: Deployment,
    wanted: frozenset[str],
    *,
    timeout_s: float,
    broken: Mapping[str, BdopsError] = _NONE_BROKEN,
    cache: StateCache | None = None,
) -> EsState:
    """These readings and no others, through clients (by instance) that are there already.

    Without `servers` each node is asked for its master alone, in one small request: no version, heap or disks.
    `broken` are the instances for which no client could be made. A caller that polls passes the same `cache`.
    """
    unread: dict[str, str] = {}
    servers = {i.name: _silent(i, broken[i.name], "unknown") for i in deployment.instances if i.name in broken}
    reader = _Reader(nodes, time.monotonic() + timeout_s, cache)
    ask = reader.server if "servers" in wanted else reader.pulse
    own = {f"server {name}": _bind(ask, node) for name, node in nodes.items()}
    if "servers" in wanted:
        own |= {f"own {name}": _bind(reader.own, node) for name, node in nodes.items()}
    if "sizes" in wanted:
        own |= {f"sizes {name}": _bind(reader.sizes, node) for name, node in nodes.items()}
    shared = reader.cluster_tasks(wanted) if nodes else {}
    got = read_all({**own, **shared}, timeout_s=timeout_s)
    for instance in deployment.instances:
        key = f"server {instance.name}"
        if key in got.values:
            servers[instance.name] = got.values[key]
        elif key in got.unread:
            kind = reader.kinds.get(instance.name, "unreachable")
            servers[instance.name] = _silent(instance, got.unread[key], kind, instance.name in reader.refused)
        error, host = servers[instance.name].error, instance.host.name
        if error:
            unread[f"servers/{host}"] = error
        elif (own_key := f"own {instance.name}") in got.unread:
            unread[f"disks/{host}"] = f"{got.unread[own_key]} (a node asks the elected master before it tells)"
    names = reader.names
    fields: dict[str, Any] = {
        "servers": tuple(
            replace(s, master=names.get(s.master, s.master)) if s.master else s
            for s in (servers[i.name] for i in deployment.instances)
        )
    }
    if "sizes" in wanted:
        fields["sizes"], lost = _gathered_sizes(got.values, got.unread)
        unread |= lost
    for name in sorted(wanted - {"servers", "sizes"}):
        task = "state" if name in CLUSTER_STATE else name
        if task in got.values:
            fields[name] = getattr(got.values[task], name) if task == "state" else got.values[task]
        else:
            unread[name] = got.unread.get(task) or "no node of the inventory could be asked"
    if reader.unexplained:
        unread["explanations"] = reader.unexplained
    if fields.get("lifecycle") and (skipped := reader.skipped.get("ism") or reader.skipped.get("schedules")):
        fields["lifecycle"], unread["lifecycle"] = None, skipped
    if fields.get("lifecycle") and got.values.get("ism"):
        (ism,) = got.values["ism"]
        fields["lifecycle"] = replace(fields["lifecycle"], stuck=ism.stuck, left_out=ism.left_out)
    if fields.get("lifecycle") and got.values.get("schedules"):
        fields["lifecycle"] = replace(fields["lifecycle"], schedules=got.values["schedules"])
    if fields.get("followers"):
        fields["followers"] = got.values.get("followers") or fields["followers"]
        if "followers" in got.unread:  # One that has failed looks like one at work until its statistics are read.
            fields["followers"], unread["followers"] = None, got.unread["followers"]
    settings: Settings = deployment.settings
    state = EsState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        unread=unread,
        expected=tuple(_expected(i) for i in deployment.instances),
        snapshot_policy=SnapshotPolicy(
            repositories=settings.snapshot_repositories,
            max_age_h=settings.snapshot_max_age_h,
            proved_max_age_d=settings.backup_proved_max_age_d,
        ),
        **fields,
    )
    return with_own(state, {n: got.values[f"own {n}"] for n in nodes if f"own {n}" in got.values})


def read_own(nodes: Mapping[str, Node], *, timeout_s: float) -> dict[str, parse.Own]:
    """What these nodes tell of themselves alone, by instance; those that do not tell in time are absent."""
    reader = _Reader(nodes, time.monotonic() + timeout_s)
    return dict(read_all({n: _bind(reader.own, node) for n, node in nodes.items()}, timeout_s=timeout_s).values)


def with_own(state: EsState, told: Mapping[str, parse.Own]) -> EsState:
    """The state with what nodes (by instance) told of themselves; their roles where the cluster's state has none.

    Before Elasticsearch 7 these say who votes.
    """
    servers = tuple(
        replace(s, disks=told[s.instance].disks) if s.error is None and s.instance in told else s
        for s in state.servers or ()
    )
    by_name = {s.name: told[s.instance] for s in servers if s.instance in told}
    members = tuple(
        replace(m, host=own.host, roles=own.roles if m.roles is None else m.roles)
        if (own := by_name.get(m.name)) is not None
        else m
        for m in state.members or ()
    )
    hosts = {n.instance: n.host for n in state.expected or ()}
    sizeless = {
        f"disks/{hosts.get(i, i)}": f"{SIZELESS} {format_list(own.sizeless)}" for i, own in told.items() if own.sizeless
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
    """The state with the explanations of one index (or pattern) as well, again up to a limit.

    An overloaded master gets one request, because the operator has asked about this very index.
    """
    known = {(e.index, e.shard, e.primary) for e in state.explanations or ()}
    is_meant = matcher(index, (s.index for s in state.shards or ()))
    mine = [s for s in state.shards or () if is_meant(s.index)]
    asked = [s for s in worth_explaining(mine, MAX_EXPLANATIONS) if (s.index, s.shard, s.primary) not in known]
    answering = {s.instance for s in state.servers or () if s.error is None}
    instance = next((i for i in deployment.instances if i.name in answering), None)
    if not asked or instance is None:
        return state
    reader = _Reader({instance.name: Node(instance)}, time.monotonic() + timeout_s)
    more = reader.explain(Node(instance), asked[:1] if "explanations" in state.unread else asked)
    unread = {**state.unread, "explanations": reader.unexplained} if reader.unexplained else state.unread
    return replace(state, explanations=(*(state.explanations or ()), *more), unread=unread)


class _Reader:
    """One run of reading. The first node that answers and knows a master is the entry for the cluster's readings."""

    def __init__(self, nodes: Mapping[str, Node], deadline: float, cache: StateCache | None = None) -> None:
        self._nodes = nodes
        self._deadline = deadline
        self.kinds: dict[str, Any] = {}
        self.refused: set[str] = set()
        self.skipped: dict[str, str] = {}
        self.unexplained: str | None = None
        self._cache = cache or StateCache()
        self._entry: Node | None = None
        self._master_ids: dict[str, str] = {}
        self._follower: Future[Node | None] = Future()
        self._backlog: Future[str | None] = Future()
        self._without_master: dict[str, str] = {}
        self._failures: dict[str, str] = {}
        self._changed = threading.Condition()
        self._state: parse.ClusterState | None = None
        self._state_error: BaseException | None = None
        self._state_done = threading.Event()
        self._reads_state = False

    def left_s(self) -> float:
        return max(0.1, self._deadline - time.monotonic() - MARGIN_S)

    @property
    def names(self) -> dict[str, str]:
        """Node names by their ids, as the cluster state has them; empty when it was not read."""
        return {m.id: m.name for m in self._state.members if m.id} if self._state else {}

    # Each node about itself

    def pulse(self, node: Node) -> Server:
        """That it answers, and whom it takes for the master: by id, which the cluster state has the name of."""
        with self._noted(node):
            view = node.get(
                "_cluster/state/master_node",
                {"local": "true", "filter_path": "master_node,cluster_uuid"},
                timeout_s=self.left_s(),
            )
            self._offer(node, view.get("master_node"))
            master = view.get("master_node") or ""
            return Server(instance=node.instance, name=node.name, master=master, cluster_uuid=parse.uuid(view))

    def server(self, node: Node) -> Server:
        with self._noted(node):
            view = node.get(
                "_cluster/state/master_node,nodes",
                {"local": "true", "filter_path": "master_node,cluster_uuid,nodes.*.name"},
                timeout_s=self.left_s(),
            )
            self._offer(node, view.get("master_node"))
            info = node.get("_nodes/_local/jvm,thread_pool,os", timeout_s=self.left_s())
            wanted = f"_nodes/_local/stats/{_parted(info)}/search"
            stats = node.get(wanted, {"filter_path": _PRESSURE}, timeout_s=self.left_s())
            found: Server = _parsed(node, lambda: parse.server(node.instance, node.name, info, stats, view))
            return replace(found, certificates=self._certificates(node))

    def _certificates(self, node: Node) -> tuple[Certificate, ...] | None:
        """None where it is not told: OpenSearch has no such question, and some users may not ask it."""
        with suppress(BdopsError):
            answer = node.request("GET", "_ssl/certificates", timeout_s=self.left_s())
            if answer.status == 200:
                return _parsed(node, lambda: parse.certificates(answer.body))
        return None

    @contextmanager
    def _noted(self, node: Node) -> Iterator[None]:
        """An error of the node is told to those who wait for one that answers."""
        try:
            yield
        except BdopsError as e:
            with self._changed:
                self._failures[node.instance] = describe_error(e)
                self.kinds[node.instance] = _kind(e)
                if e.code == CONNECTION_REFUSED:
                    self.refused.add(node.instance)
                self._changed.notify_all()
            raise

    def own(self, node: Node) -> parse.Own:
        """Apart from the rest: to add its watermarks a node asks the elected master, and hangs when that hangs."""
        wanted = "nodes.*.host,nodes.*.roles,nodes.*.fs.data"
        stats = node.get("_nodes/_local/stats/fs", {"filter_path": wanted}, timeout_s=self.left_s())
        return _parsed(node, lambda: parse.own(stats))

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
        """Waits for a node that answers and knows a master. Raises Unreachable with what each of them said."""
        with self._changed:
            while self._entry is None:
                told = self._failures.keys() | self._without_master.keys()
                left = self._deadline - time.monotonic() - MARGIN_S
                if len(told) == len(self._nodes) or left <= 0:
                    raise self._no_entry()
                self._changed.wait(left)
            return self._entry

    def _find_follower(self, published: StateVersion) -> Node | None:
        """Return the first node that follows the elected master, or None if there is no such node in time."""

        def follower() -> Node | None:
            nodes = (self._nodes[name] for name, master in self._master_ids.items() if master == published.master_id)
            return next((node for node in nodes if node.name != published.master_name), None)

        def all_answered() -> bool:
            return len({*self._master_ids, *self._without_master, *self._failures}) == len(self._nodes)

        with self._changed:
            self._changed.wait_for(lambda: follower() or all_answered(), min(FOLLOWER_WAIT_S, self.left_s() / 4))
            return follower()

    def _renderer(self) -> Node:
        """Return the node for responses that are expensive to render: not the master, if there is a choice."""
        return self._follower.result() or self.entry()

    def _no_entry(self) -> BdopsError:
        if self._without_master:
            return StateUnknown(f"{EsState.NO_LEADER}: {', '.join(sorted(self._without_master.values()))} know of none")
        reasons = sorted(set(self._failures.values())) or ["no answer in time"]
        kind = NotAuthorised if set(self.kinds.values()) == {"not_authorised"} else Unreachable
        return kind(f"no node answers: {'; '.join(reasons[:3])}")

    # The cluster, asked through the entry

    def cluster_tasks(self, wanted: frozenset[str]) -> dict[str, Callable[[], Any]]:
        simple: dict[str, Callable[[], Any]] = {
            "health": self.health,
            "settings": self.settings,
            "stability": self.stability,
            "repositories": self.repositories,
            "explanations": self.explanations,
            "license": self.license,
            "fields": self.fields,
            "recoveries": self.sending,
        }
        tasks = {name: task for name, task in simple.items() if name in wanted}
        if "lifecycle" in wanted:
            tasks |= {
                "ism": _bind(self._of_policies, policies.lifecycle_of_ism),
                "schedules": _bind(self._of_policies, policies.snapshot_schedules),
            }
        if "pending_tasks" in wanted or "explanations" in wanted:
            tasks["pending_tasks"] = self.pending_tasks
        else:
            self._backlog.set_result(None)
        tasks |= {name: _bind(self._unless_overloaded, name, tasks[name]) for name in _DEFERRABLE & tasks.keys()}
        if "followers" in wanted:
            tasks["followers"] = _bind(self._of_policies, followers.with_reasons)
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
        with _behind(node):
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
        # Languid events are last in the master's queue: an answer in time shows that the queue is being worked off.
        wait_ms = int(min(3.0, self.left_s() / 2) * 1000)
        node = self.entry()
        params = {"wait_for_events": "languid", "timeout": f"{wait_ms}ms"}
        with _behind(node):
            answer = node.request("GET", "_cluster/health", params, timeout_s=self.left_s())
        if answer.status not in (200, 408) or not isinstance(answer.body, dict):
            raise StateUnknown(f"the cluster's health is not to be had: HTTP {answer.status}", where=node.where)
        return _parsed(node, lambda: parse.health(answer.body))

    def settings(self) -> Any:
        defaults = ",".join(f"defaults.{name.replace('.', '*')}" for name in parse.DEFAULTS_NEEDED)
        params = {
            "flat_settings": "true",
            "include_defaults": "true",
            "filter_path": f"persistent,transient,{defaults}",
        }
        return self._get("_cluster/settings", params, parse.settings, self._renderer())

    def stability(self) -> Any:
        """Without a master a node says what its election waits for."""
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
        """OpenSearch has none, and some clusters let nobody ask. Version 6 has another path."""
        node = self.entry()
        for path in ("_license", "_xpack/license"):
            with suppress(NotAuthorised):
                answer = node.request("GET", path, timeout_s=self.left_s())
                if answer.status == 200 and "license" in answer.body:
                    found: License = _parsed(node, _bind(parse.license_of, answer.body))
                    return found
        return License()

    def _of_policies(self, ask: Callable[..., tuple[Any, ...]]) -> tuple[Any, ...]:
        """Some users may not ask."""
        self._indices()
        node = self._renderer()
        with suppress(NotAuthorised):
            found: tuple[Any, ...] = _parsed(node, _bind(ask, node, self._state, self.left_s))
            return found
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
        found: dict[str, int] = _parsed(node, lambda: mappings.fields(body))
        return found

    def sending(self) -> tuple[Recovery, ...]:
        """The one call that goes to other nodes, and only while copies are on their way: it has a short deadline."""
        self._state_done.wait(self.left_s())
        if self._state is None:
            raise StateUnknown("needs the shards")
        node = self.entry()
        found: tuple[Recovery, ...] = _parsed(node, _bind(recoveries.watched, node, self._state.shards, self.left_s))
        return found

    def _indices(self) -> Sequence[Index]:
        """The indices that live; none where they are not read."""
        if self._reads_state:
            self._state_done.wait(self.left_s())
        return self._state.indices if self._state else ()

    def explanations(self) -> tuple[Explanation, ...]:
        """Of some unassigned copies: primaries, then one of each index and reason, then others, up to a limit."""
        self._state_done.wait(self.left_s())
        if self._state is None:
            raise StateUnknown(
                f"needs the shards: {describe_error(self._state_error or TimeoutError('not read in time'))}"
            )
        if asked := worth_explaining(self._state.shards, MAX_EXPLANATIONS):
            self._require_spare_capacity()
        return self.explain(self._renderer(), asked)

    def explain(self, node: Node, asked: Sequence[Shard]) -> tuple[Explanation, ...]:
        """Return the explanations of those of these copies that are still unassigned.

        The master gets one request at a time, and none after a failure. `unexplained` then has the reason.
        """
        explanations = []
        try:
            for shard in asked:
                if time.monotonic() > self._deadline - 2 * MARGIN_S:
                    raise Unreachable("the time ran out")
                explanations.append(self._explain(node, shard))
        except BdopsError as e:
            if not explanations:
                raise StateUnknown(f"no explanation was to be had: {describe_error(e)}") from e
            self.unexplained = f"stopped after {len(explanations)} of {len(asked)} requests: {describe_error(e)}"
        return tuple(filter(None, explanations))

    def _explain(self, node: Node, shard: Shard) -> Explanation | None:
        wanted = {"index": shard.index, "shard": shard.shard, "primary": shard.primary}
        answer = node.request("GET", "_cluster/allocation/explain", None, wanted, timeout_s=self.left_s())
        if answer.status >= 400 or answer.body.get("current_state") != "unassigned":
            return None  # It has been assigned, or its index deleted, since the shards were read.
        return _parsed(node, lambda: parse.explanation(answer.body))


def _parted(info: Mapping[str, Any]) -> str:
    """The statistics that a node of this version has. One that does not know a part refuses all."""
    version = next((numbers(n["version"]) for n in info.get("nodes", {}).values() if "version" in n), (0,))
    # OpenSearch, which counts from 1, came after Elasticsearch 7.10.
    pressure = "indexing_pressure," if 0 < version[0] < 5 or version >= (7, 10) else ""
    return f"jvm,breaker,thread_pool,process,os,{pressure}indices"


def worth_explaining(shards: Iterable[Shard], limit: int) -> list[Shard]:
    """The unassigned copies to ask about, each shard's primary or replicas once: those that say most first."""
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
    """All nodes' sizes; None when no node told any."""
    told = [values[key] for key in sorted(values) if key.startswith("sizes ")]
    lost = {f"sizes/{key.rsplit('/', 1)[-1]}": why for key, why in unread.items() if key.startswith("sizes ")}
    if not told:
        return None, {"sizes": next(iter(lost.values()), "no node of the inventory could be asked")}
    return tuple(size for sizes in told for size in sizes), lost


def _expected(instance: Instance) -> ExpectedNode:
    return ExpectedNode(
        instance=instance.name,
        name=node_name(instance),
        host=instance.host.name,
        rack=instance.host.rack,
        roles=tuple(sorted(instance.roles)),
    )


def _silent(instance: Instance, error: BdopsError | str, kind: Any, refused: bool = False) -> Server:
    text = error if isinstance(error, str) else describe_error(error)
    return Server(instance=instance.name, name=node_name(instance), error=text, error_kind=kind, refused=refused)


def _kind(error: BdopsError) -> str:
    if isinstance(error, NotAuthorised) or error.code == TLS_NOT_AGREED:
        return "not_authorised"
    return "unreachable" if isinstance(error, Unreachable) and error.code not in (NO_NAME, PROXY) else "unknown"


@contextmanager
def _behind(node: Node) -> Iterator[None]:
    """The entry itself answered a moment ago: what hangs behind it is the elected master."""
    try:
        yield
    except Unreachable as e:
        raise Unreachable(f"{e.message}: {MASTER_HANGS} (asked through {node.name})") from None


def _parsed(node: Node, parser: Callable[[], Any]) -> Any:
    try:
        return parser()
    except (KeyError, TypeError, ValueError, AttributeError) as e:
        raise StateUnknown(
            f"an answer has not the form of Elasticsearch's: {type(e).__name__} {e}", where=node.where
        ) from e


def _bind(function: Callable[..., Any], *args: Any) -> Callable[[], Any]:
    return lambda: function(*args)
