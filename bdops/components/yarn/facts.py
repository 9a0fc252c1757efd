"""Facts derived from a YARN state. Status, checks, gates and plans all use them, so they agree."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from bdops.checks.advice import Advice
from bdops.components.yarn.settings import NODE
from bdops.components.yarn.state import App, ExpectedServer, IncludeFile, Manager, Node, NodeManager, Server, YarnState
from bdops.core.model import is_ip
from bdops.transport.hadoop.hosts_file import CLOUDERA

RM, NM = "yarn.resourcemanager", "yarn.nodemanager"
EXCLUDE_PATH = f"{RM}.nodes.exclude-path"
INCLUDE_PATH = f"{RM}.nodes.include-path"
MANAGER_RECOVERY = (f"{RM}.recovery.enabled", f"{RM}.work-preserving-recovery.enabled")
NODE_RECOVERY = (f"{NM}.recovery.enabled", f"{NM}.recovery.supervised")
NODE_ADDRESS = f"{NM}.address"
STORE = f"{RM}.store.class"
MANAGER_KEYS = (*MANAGER_RECOVERY, STORE, EXCLUDE_PATH, INCLUDE_PATH)
NODE_KEYS = (*NODE_RECOVERY, NODE_ADDRESS)

DRAINING, DRAINED = "DECOMMISSIONING", "DECOMMISSIONED"
REGISTERED = ("RUNNING", DRAINING, "UNHEALTHY", "NEW")
_STATE_PRIORITY = (*REGISTERED, DRAINED, "LOST")

MANY_EVENTS = 10_000
"""A ResourceManager with this many queued events is overloaded."""
RECENT_START_S = 600
"""A start within this time is reported as a notice."""
LONG_RUN_S = 6 * 3600
"""An application that has run this long is usually a stream or a session."""
ANONYMOUS_USER = "dr.who"
"""The default of hadoop.http.staticuser.user, which YARN uses for unauthenticated requests to its web port."""
LOGS_LOST = ("RUNNING_WITH_FAILURE", "FAILED", "TIME_OUT")
_LAUNCHERS = ("oozie:launcher", "TempletonControllerJob")


@dataclass(frozen=True, slots=True, kw_only=True)
class Worker:
    """A NodeManager as the inventory, the ResourceManager and the NodeManager itself describe it."""

    expected: ExpectedServer | None = None
    node: Node | None = None
    own: NodeManager | None = None

    @property
    def instance(self) -> str | None:
        return self.expected.instance if self.expected else None

    @property
    def name(self) -> str:
        """The host's name in the inventory, or else in YARN."""
        return host_of(self.expected.instance) if self.expected else self.node.host if self.node else ""

    @property
    def blames(self) -> tuple[str, ...]:
        return (self.expected.instance,) if self.expected else ()

    @property
    def state(self) -> str | None:
        return self.node.state if self.node else None

    @property
    def ended(self) -> bool:
        """Whether its process is gone. YARN lists it as RUNNING for ten more minutes."""
        return self.own is not None and self.own.error_kind == "not_running"

    @property
    def takes_work(self) -> bool:
        return self.state == "RUNNING" and not self.ended

    @property
    def aliases(self) -> frozenset[str]:
        """The lowercase names under which an exclude file may list it."""
        names = (*(self.expected.names if self.expected else ()), *((self.node.host,) if self.node else ()))
        return frozenset(name.lower() for name in (*names, *(self.node.addresses if self.node else ())))

    def is_missing_from(self, file: IncludeFile) -> bool:
        """YARN matches only the exact registered name and its address (NodesListManager)."""
        known = self.expected.names if self.expected else ()
        if self.node is None:
            own = (self.own.node_id.rpartition(":")[0],) if self.own and self.own.node_id else ()
            return bool(file.names) and not {*known, *own}.intersection(file.names)
        addresses = (*self.node.addresses, *filter(is_ip, known))
        return bool(file.names) and not {self.node.host, *addresses}.intersection(file.names)


def short_name(instance: str) -> str:
    """Return `node1/resourcemanager` for `prod/yarn/node1/resourcemanager`."""
    return "/".join(instance.split("/")[2:]) or instance


def host_of(instance: str) -> str:
    return short_name(instance).partition("/")[0]


def servers(state: YarnState) -> tuple[Server, ...]:
    return (*(state.managers or ()), *(state.nodemanagers or ()))


def active_managers(state: YarnState) -> list[Manager]:
    return [m for m in state.managers or () if m.ha_state == "active"]


def has_manual_failover(manager: Manager) -> bool:
    """Return whether a standby reports that automatic failover is off. The second text is Hadoop 2's."""
    status = manager.zookeeper or ""
    return manager.ha_state == "standby" and ("leader elector" in status.lower() or "Failover is not enabled" in status)


def lacks_zookeeper(manager: Manager) -> bool:
    """Return whether a standby is disconnected from ZooKeeper, as ActiveStandbyElector or Curator reports it.

    TERMINATED means nothing: a healthy standby keeps that initial value if ZooKeeper responded early (seen on 3.5.0).
    """
    status = manager.zookeeper or ""
    is_disconnected = status == "DISCONNECTED" or status.endswith("false")
    return manager.ha_state == "standby" and is_disconnected and not has_manual_failover(manager)


def failover_obstacle(manager: Manager) -> str | None:
    """Return why a ResourceManager would not take over automatically, or None if nothing is known against it."""
    if manager.ha_state != "standby":
        return manager.error or f"it is {manager.ha_state}"
    if has_manual_failover(manager):
        return "automatic failover is off"
    return "it has no connection to ZooKeeper" if lacks_zookeeper(manager) else None


def workers(state: YarnState) -> list[Worker]:
    """Return the inventory's NodeManagers, then the nodes that only YARN knows."""
    own = {nodemanager.instance: nodemanager for nodemanager in state.nodemanagers or ()}
    expected = [e for e in state.expected if e.role == NODE]
    listed, unlisted = _match_nodes(state.nodes or (), _instances_by_name(expected, own))
    return [
        *(Worker(expected=e, node=listed.get(e.instance), own=own.get(e.instance)) for e in expected),
        *(Worker(node=node) for _, node in sorted(unlisted.items())),
    ]


def _match_nodes(nodes: Collection[Node], instances: Mapping[str, str]) -> tuple[dict[str, Node], dict[str, Node]]:
    """Return the nodes of the inventory by instance, and the others by name.

    A NodeManager without a fixed port leaves a LOST entry at each restart. These are dropped once its host is back.
    """
    listed: dict[str, Node] = {}
    unlisted: dict[str, Node] = {}
    label_counts = Counter(map(_first_label, {n.host.lower() for n in nodes if "." in n.host}))
    for node in sorted(nodes, key=_state_priority):
        host = node.host.lower()
        # The first label is ambiguous for node1.dc1 and node1.dc2.
        label = _first_label(host) if label_counts[_first_label(host)] < 2 else host
        instance = node.instance or instances.get(node.id) or instances.get(host) or instances.get(label)
        if instance and instance not in listed:
            listed[instance] = node
        elif node.state in REGISTERED:
            unlisted[node.id if host in unlisted else host] = node
        elif not instance:
            unlisted.setdefault(host, node)
    return listed, unlisted


def workers_of(state: YarnState, instances: Collection[str]) -> list[Worker]:
    return [worker for worker in workers(state) if worker.instance in instances]


def drain_blockers(state: YarnState, among: Iterable[Worker]) -> Advice | None:
    """Name the long-running applications that a drain of these nodes may wait for in vain."""
    hosts = {w.node.host for w in among if w.node}
    old = [a for a in state.apps or () if a.state == "RUNNING" and (a.age_s or 0) >= LONG_RUN_S]
    if ids := [a.id for a in old if a.node in hosts]:
        return Advice("yarn.node.long_running_master", apps=ids)
    ids = [a.id for a in old if a.containers != 1]
    return Advice("yarn.node.long_running_apps", apps=ids) if ids and hosts else None


def idle_servers(state: YarnState) -> list[str]:
    """Return the servers that respond but do not serve: standbys while none is active, and unregistered nodes."""
    standbys = [m.instance for m in state.managers or () if m.ha_state == "standby" and not active_managers(state)]
    outside = [w.own for w in workers(state) if state.nodes is not None and w.state not in (*REGISTERED, DRAINED)]
    return standbys + [own.instance for own in outside if own and own.error is None]


def _state_priority(node: Node) -> int:
    return _STATE_PRIORITY.index(node.state) if node.state in _STATE_PRIORITY else len(_STATE_PRIORITY)


def _first_label(name: str) -> str:
    return name if is_ip(name) else name.partition(".")[0]


def _instances_by_name(expected: list[ExpectedServer], own: Mapping[str, NodeManager]) -> dict[str, str]:
    """Map host names to instances. The first label of a name counts only if it is unique."""
    labels: dict[str, set[str]] = {}
    for item in expected:
        for name in (host_of(item.instance), *item.names):
            labels.setdefault(_first_label(name.lower()), set()).add(item.instance)
    return {
        **{label: min(instances) for label, instances in labels.items() if len(instances) == 1},
        **{name.lower(): e.instance for e in expected for name in e.names},
        **{item.node_id: item.instance for item in own.values() if item.node_id},
    }


def missing_recovery_settings(server: Server | None, managers: int = 1) -> tuple[str, ...] | None:
    """Return the settings that a server lacks for a work-preserving restart, or None if they are unknown.

    `managers` is the number of ResourceManagers. With several, LevelDB does not work, because it is local.
    """
    if server is None or server.settings is None:
        return None
    keys = MANAGER_RECOVERY if isinstance(server, Manager) else NODE_RECOVERY
    missing = [f"{key}=true" for key in keys if server.settings.get(key, "").lower() != "true"]
    if isinstance(server, NodeManager) and server.settings.get(NODE_ADDRESS, "").endswith(":0"):
        missing.append(f"a fixed port in {NODE_ADDRESS}")
    store = server.settings.get(STORE, "").rpartition(".")[2]
    if store.startswith(("Memory", "Null")) or (store.startswith("Leveldb") and managers > 1):
        missing.append(f"another {STORE} than {store}")
    return tuple(missing)


def version_of(server: Server) -> tuple[int, ...] | None:
    """Return (3, 1) for `3.1.1.7.1.7.0-551`."""
    match = re.match(r"(\d+)\.(\d+)", server.version or "")
    return (int(match[1]), int(match[2])) if match else None


def serving(state: YarnState) -> Mapping[str, bool | None]:
    """Return whether each instance serves. YARN's node list decides for a NodeManager that was not queried."""
    by_instance: dict[str, bool | None] = {e.instance: None for e in state.expected}
    if state.nodes is not None:
        by_instance |= {w.instance: w.state in REGISTERED for w in workers(state) if w.instance}
    return by_instance | {s.instance: s.error is None for s in servers(state) if s.error_kind != "refused"}


def exclude_paths(state: YarnState) -> dict[str, str]:
    """Return each ResourceManager's exclude file, or "". One that does not report it gets another's path."""
    return _paths(state, EXCLUDE_PATH)


def include_paths(state: YarnState) -> dict[str, str]:

    return _paths(state, INCLUDE_PATH)


def include_file(state: YarnState, manager: str) -> IncludeFile:
    """Return a ResourceManager's include file. Having none is the same as having an empty one."""
    error = "not read" if include_paths(state).get(manager) else None
    return next((f for f in state.included or () if f.instance == manager), IncludeFile(instance=manager, error=error))


def not_included(state: YarnState, among: Iterable[Worker]) -> list[Worker]:
    """Return the workers that the active ResourceManager's include file lacks."""
    files = [include_file(state, m.instance) for m in active_managers(state)]
    return [w for w in among if any(map(w.is_missing_from, files))]


def _paths(state: YarnState, key: str) -> dict[str, str]:
    paths = {m.instance: m.settings.get(key, "") for m in state.managers or () if m.settings is not None}
    usual = next(iter(paths.values()), None)
    return {} if usual is None else {m.instance: paths.get(m.instance, usual) for m in state.managers or ()}


def drain_obstacle(state: YarnState) -> str | None:
    """Return why bdops cannot drain nodes of this cluster, or None if it can."""
    active = active_managers(state)
    if len(active) != 1:
        return f"{len(active)} ResourceManagers are active"
    if active[0].settings is None:
        return f"the ResourceManager does not report its settings: {active[0].untold}"
    path = exclude_paths(state)[active[0].instance]
    if (version_of(active[0]) or (0,)) < (2, 9):
        return f"a drain needs Hadoop 2.9, and this is {active[0].version}"
    if not path:
        return f"{EXCLUDE_PATH} is not set; set it to an empty file, and restart the ResourceManagers"
    if CLOUDERA in path:
        return f"{path} belongs to Cloudera Manager; drain the node there"
    if shared := next((file for file in state.excluded or () if file.shared), None):
        return (
            f"{shared.shared} uses the same exclude file as {short_name(shared.instance)}, and would "
            f"exclude the host too; "
            f"set {EXCLUDE_PATH} to a separate file"
        )
    xml = next((path for path in exclude_paths(state).values() if path.lower().endswith(".xml")), None)
    return f"bdops changes only plain exclude files, and {xml} is XML" if xml else None


def is_launcher(app: App) -> bool:
    """Return whether the application only starts another one and waits for it."""
    return app.name.startswith(_LAUNCHERS)


def is_mapreduce(app: App) -> bool:
    return app.kind.upper() == "MAPREDUCE"


def describe_progress(app: App) -> str | None:
    """Only MapReduce reports real progress. Spark always reports 10 %, and Flink 100 %."""
    return f"{app.progress:.0f}% done" if app.progress is not None and is_mapreduce(app) else None


def failed_or_killed(state: YarnState) -> list[App]:
    return [*state.ended.failed, *(state.ended.killed or ())] if state.ended else []
