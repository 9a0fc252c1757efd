"""Who is up, who is which node, and what a restart keeps: one answer for status, checks, gates and plans. Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from bdops.components.yarn.settings import NODE
from bdops.components.yarn.state import Expected, IncludeFile, Manager, Node, NodeManager, Server, YarnState
from bdops.core.model import is_ip
from bdops.core.units import format_list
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
_TELLING_FIRST = (*REGISTERED, DRAINED, "LOST")


@dataclass(frozen=True, slots=True, kw_only=True)
class Worker:
    """A NodeManager as the inventory has it, as the ResourceManager does, and as it tells itself. Each may lack."""

    expected: Expected | None = None
    node: Node | None = None
    own: NodeManager | None = None

    @property
    def instance(self) -> str | None:
        return self.expected.instance if self.expected else None

    @property
    def name(self) -> str:
        """Its host in the inventory, else in YARN."""
        return host_of(self.expected.instance) if self.expected else self.node.host if self.node else ""

    @property
    def blames(self) -> tuple[str, ...]:
        return (self.expected.instance,) if self.expected else ()

    @property
    def state(self) -> str | None:
        return self.node.state if self.node else None

    @property
    def ended(self) -> bool:
        """Its process is gone. YARN has it as RUNNING for ten more minutes."""
        return self.own is not None and self.own.error_kind == "not_running"

    @property
    def takes_work(self) -> bool:
        return self.state == "RUNNING" and not self.ended

    @property
    def spellings(self) -> frozenset[str]:
        """The names by which an exclude file may have it, in small letters."""
        names = (*(self.expected.names if self.expected else ()), *((self.node.host,) if self.node else ()))
        return frozenset(name.lower() for name in (*names, *(self.node.addresses if self.node else ())))

    def is_lacking_in(self, file: IncludeFile) -> bool:
        """YARN looks for the very name that the node has registered with, and for its address (NodesListManager)."""
        known = self.expected.names if self.expected else ()
        if self.node is None:
            own = (self.own.node_id.rpartition(":")[0],) if self.own and self.own.node_id else ()
            return bool(file.names) and not {*known, *own}.intersection(file.names)
        addresses = (*self.node.addresses, *filter(is_ip, known))
        return bool(file.names) and not {self.node.host, *addresses}.intersection(file.names)


def short(instance: str) -> str:
    """`node1/resourcemanager` of `prod/yarn/node1/resourcemanager`."""
    return "/".join(instance.split("/")[2:]) or instance


def host_of(instance: str) -> str:
    return short(instance).partition("/")[0]


def servers(state: YarnState) -> tuple[Server, ...]:
    return (*(state.managers or ()), *(state.nodemanagers or ()))


def actives(state: YarnState) -> list[Manager]:
    return [m for m in state.managers or () if m.ha_state == "active"]


MANY_EVENTS = 10_000
"""A ResourceManager in which so many events wait is behind."""
YOUNG_S = 600
"""A server that started so short a while ago is worth a look."""
BY_HAND = "automatic failover is off"


def why_no_heir(manager: Manager) -> str | None:
    """Why a ResourceManager would not take over by itself; None when it would, or does not tell."""
    if manager.ha_state != "standby":
        return manager.error or f"it is {manager.ha_state}"
    said = manager.zookeeper or ""
    if "leader elector" in said.lower() or "Failover is not enabled" in said:  # the latter in Hadoop 2
        return BY_HAND
    # ActiveStandbyElector's word, and that of the elector that uses Curator. TERMINATED says nothing: a standby that
    # is in the election keeps that first value when ZooKeeper answered before the elector was ready (seen on 3.5.0).
    if said == "DISCONNECTED" or said.endswith("false"):
        return "it has no connection to ZooKeeper"
    return None


def workers(state: YarnState) -> list[Worker]:
    """The inventory's NodeManagers, then the nodes that only YARN knows.

    A NodeManager without a fixed port leaves a LOST entry at each restart. Those of a host that is back are left out.
    """
    own = {nodemanager.instance: nodemanager for nodemanager in state.nodemanagers or ()}
    expected = [e for e in state.expected if e.role == NODE]
    whose = _names(expected, own)
    mine: dict[str, Node] = {}
    others: dict[str, Node] = {}
    namesakes = Counter(map(_first_label, {n.host.lower() for n in state.nodes or () if "." in n.host}))
    for node in sorted(state.nodes or (), key=_telling):
        host = node.host.lower()
        # node1.dc1 and node1.dc2: the first part tells neither.
        label = _first_label(host) if namesakes[_first_label(host)] < 2 else host
        instance = node.instance or whose.get(node.id) or whose.get(host) or whose.get(label)
        if instance and instance not in mine:
            mine[instance] = node
        elif node.state in REGISTERED:
            others[node.id if host in others else host] = node
        elif not instance:
            others.setdefault(host, node)
    return [
        *(Worker(expected=e, node=mine.get(e.instance), own=own.get(e.instance)) for e in expected),
        *(Worker(node=node) for _, node in sorted(others.items())),
    ]


LONG_RUN_S = 6 * 3600
"""What has run for so long is mostly a stream or a session."""


def long_runs(state: YarnState, among: Iterable[Worker]) -> str:
    """The end of a sentence on a drain: the applications that it may wait for in vain; "" for none."""
    hosts = {w.node.host for w in among if w.node}
    old = [a for a in state.apps or () if a.state == "RUNNING" and (a.age_s or 0) >= LONG_RUN_S]
    if ids := [a.id for a in old if a.node in hosts]:
        return f"; the master of {format_list(ids, 3)} is there, which has run for hours and may never end by itself"
    ids = [a.id for a in old if a.containers != 1]
    if not ids or not hosts:
        return ""
    return f"; {format_list(ids, 3)} has run for hours, and holds the drain to its end if it has had a container there"


def left_out(state: YarnState) -> list[str]:
    """The servers that answer and do not serve: standbys while none is active, and NodeManagers that YARN lacks."""
    standbys = [m.instance for m in state.managers or () if m.ha_state == "standby" and not actives(state)]
    outside = [w.own for w in workers(state) if state.nodes is not None and w.state not in (*REGISTERED, DRAINED)]
    return standbys + [own.instance for own in outside if own and own.error is None]


def _telling(node: Node) -> int:
    return _TELLING_FIRST.index(node.state) if node.state in _TELLING_FIRST else len(_TELLING_FIRST)


def _first_label(name: str) -> str:
    return name if is_ip(name) else name.partition(".")[0]


def _names(expected: list[Expected], own: Mapping[str, NodeManager]) -> dict[str, str]:
    """The instance of each name. The first part of a name counts where only one instance has it."""
    labels: dict[str, set[str]] = {}
    for one in expected:
        for name in (host_of(one.instance), *one.names):
            labels.setdefault(_first_label(name.lower()), set()).add(one.instance)
    return {
        **{label: min(those) for label, those in labels.items() if len(those) == 1},
        **{name.lower(): e.instance for e in expected for name in e.names},
        **{one.node_id: one.instance for one in own.values() if one.node_id},
    }


def lacks(server: Server | None, managers: int = 1) -> tuple[str, ...] | None:
    """The settings that a server lacks to keep running work over its restart; None when it has not told them.

    `managers`: how many ResourceManagers there are. LevelDB is a local folder, which no other one can take over.
    """
    if server is None or server.settings is None:
        return None
    keys = MANAGER_RECOVERY if isinstance(server, Manager) else NODE_RECOVERY
    found = [f"{key}=true" for key in keys if server.settings.get(key, "").lower() != "true"]
    if isinstance(server, NodeManager) and server.settings.get(NODE_ADDRESS, "").endswith(":0"):
        found.append(f"a fixed port in {NODE_ADDRESS}")
    store = server.settings.get(STORE, "").rpartition(".")[2]
    if store.startswith(("Memory", "Null")) or (store.startswith("Leveldb") and managers > 1):
        found.append(f"another {STORE} than {store}")
    return tuple(found)


def version_of(server: Server) -> tuple[int, ...] | None:
    """(3, 1) of `3.1.1.7.1.7.0-551`."""
    found = re.match(r"(\d+)\.(\d+)", server.version or "")
    return (int(found[1]), int(found[2])) if found else None


def serving(state: YarnState) -> Mapping[str, bool | None]:
    """Whether each instance serves on its own API; a NodeManager that was not asked by what YARN says of it."""
    found: dict[str, bool | None] = {e.instance: None for e in state.expected}
    if state.nodes is not None:
        found |= {w.instance: w.state in REGISTERED for w in workers(state) if w.instance}
    return found | {s.instance: s.error is None for s in servers(state) if s.error_kind != "refused"}


def exclude_paths(state: YarnState) -> dict[str, str]:
    """Each ResourceManager's exclude file; "" for none. One that does not tell is taken to have the same as another."""
    return _paths(state, EXCLUDE_PATH)


def include_paths(state: YarnState) -> dict[str, str]:
    """The same of their include files."""
    return _paths(state, INCLUDE_PATH)


def include_file(state: YarnState, manager: str) -> IncludeFile:
    """What a ResourceManager would let in if it read its include file now. To have none is to have an empty one."""
    error = "not read" if include_paths(state).get(manager) else None
    return next((f for f in state.included or () if f.instance == manager), IncludeFile(instance=manager, error=error))


def not_included(state: YarnState, among: Iterable[Worker]) -> list[Worker]:
    """Those that the include file of the active ResourceManager lacks."""
    files = [include_file(state, m.instance) for m in actives(state)]
    return [w for w in among if any(map(w.is_lacking_in, files))]


def _paths(state: YarnState, key: str) -> dict[str, str]:
    told = {m.instance: m.settings.get(key, "") for m in state.managers or () if m.settings is not None}
    usual = next(iter(told.values()), None)
    return {} if usual is None else {m.instance: told.get(m.instance, usual) for m in state.managers or ()}


def why_no_drain(state: YarnState) -> str | None:
    """Why bdops cannot drain a node of this cluster; None when it can."""
    active = actives(state)
    if len(active) != 1:
        return "not exactly one ResourceManager is active"
    if active[0].settings is None:
        return f"the ResourceManager does not tell its settings: {active[0].untold}"
    path = exclude_paths(state)[active[0].instance]
    if (version_of(active[0]) or (0,)) < (2, 9):
        return f"a drain needs Hadoop 2.9, and this is {active[0].version}"
    if not path:
        return f"{EXCLUDE_PATH} is not set: set it to an empty file, and restart the ResourceManagers"
    if CLOUDERA in path:
        return f"{path} is Cloudera Manager's: drain the node there"
    if shared := next((file for file in state.excluded or () if file.shared), None):
        return (
            f"{shared.shared} goes by the exclude file of {short(shared.instance)} too, and would take the host out as "
            f"well: set {EXCLUDE_PATH} to a file of its own"
        )
    xml = next((path for path in exclude_paths(state).values() if path.lower().endswith(".xml")), None)
    return f"bdops changes only plain exclude files, and {xml} is XML" if xml else None
