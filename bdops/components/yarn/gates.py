"""The safety checks for stopping and restarting YARN's servers, and for draining nodes."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from bdops.components.yarn import facts
from bdops.components.yarn.checks import app_pending
from bdops.components.yarn.checks.app_pending import PendingAnalysis, format_mb, master_label, pending_apps
from bdops.components.yarn.facts import DRAINED, DRAINING, REGISTERED, Worker, short_name
from bdops.components.yarn.settings import MANAGER, NODE, YarnRules
from bdops.components.yarn.state import Manager, YarnState
from bdops.core.gate import (
    BROKEN_CONFIG_RULE,
    SERVER_RUNS_RULE,
    Budget,
    GateFacts,
    Member,
    Obstacle,
    OneDomain,
    Permission,
    Pool,
    Reason,
    evaluate,
)
from bdops.core.indexes import group_by
from bdops.core.shell import command
from bdops.core.units import format_list, plural
from bdops.jobs import drain

UNREAD, NO_STANDBY, DRAIN_RUNS = "YARN_UNREAD", "YARN_NO_STANDBY", "YARN_DRAIN_RUNS"
EXCLUDE_DIFFERS, WORK_LOST, ROOM, WAVE = "YARN_EXCLUDE_DIFFERS", "YARN_WORK_LOST", "YARN_ROOM", "YARN_WAVE"
BEHIND = "YARN_RM_BEHIND"
RULES = {
    **SERVER_RUNS_RULE,
    **BROKEN_CONFIG_RULE,
    UNREAD: "no ResourceManager is active, or it has not reported its nodes",
    NO_STANDBY: "no other ResourceManager could take over",
    DRAIN_RUNS: "a node is draining, and a failover would kill its containers",
    EXCLUDE_DIFFERS: "an exclude or include file has changes that are not in force yet, and would be read",
    WORK_LOST: "running containers would be killed, because recovery is off or the node cannot be drained",
    ROOM: "the remaining nodes lack the memory for the work of the stopped nodes",
    WAVE: "too many NodeManagers, or NodeManagers of several racks, would restart together",
    BEHIND: "the ResourceManager has an event backlog, which each NodeManager restart increases",
    drain.DRAIN_DEADLINE: drain.RULES[drain.DRAIN_DEADLINE],
}
READINGS = frozenset({"managers", "nodemanagers", "nodes", "totals", "apps", "settings", "excluded"})
REFUSE, UNKNOWN = Permission.REFUSE, Permission.UNKNOWN
CROWDED = "Applications already wait for memory, and would wait longer."
FULL_HEAP_PERCENT = 80
WORKING = ("RUNNING", "UNHEALTHY")
STORED_S = 60
"""Storing an application normally takes milliseconds."""
SHUFFLERS = frozenset({"MAPREDUCE", "SPARK", "TEZ"})
"""The kinds of applications that fetch files from a NodeManager after their containers there have ended."""
SHUFFLE_FILES = (
    "Drain it first, as `bdops yarn stop` does. It has no containers, but running applications may need its shuffle "
    "files, and would recompute them or fail."
)


def stop_facts(state: YarnState) -> GateFacts:
    """Return the facts for `can-stop`: whether instances may be drained and then stay down."""
    workers = facts.workers(state)
    return GateFacts(
        names=frozenset(e.instance for e in state.expected),
        budgets=tuple(_standby(state)),
        pools=tuple(_memory_pools(workers, workers)),
        obstacles=(
            *_manager_obstacles(state, workers),
            *_nodes_unread(state),
            *_undrainable(state, workers),
            *_event_backlog(state, workers),
        ),
        notes={**_node_notes(state, workers), **_failover_notes(state, workers)},
    )


def _node_notes(state: YarnState, workers: Sequence[Worker]) -> dict[str, str]:
    unique, crowded = _unique_resources(workers), _crowded_nodes(state, workers)
    running = [a for a in state.apps or () if a.state == "RUNNING"]
    masters = group_by(running, lambda app: app.node)
    # The filtered state keeps the search for drain blockers short for each of thousands of nodes.
    old = replace(state, apps=tuple(a for a in running if (a.age_s or 0) >= facts.LONG_RUN_S))
    shuffles = state.apps is None or any(a.kind.upper() in SHUFFLERS for a in running)

    def loss(worker: Worker) -> str | None:
        if worker.node is None or not _serves(worker):
            return None
        if worker.node.containers == 0:
            return SHUFFLE_FILES if shuffles else None
        return " ".join(_container_loss(old, worker, [app.id for app in masters.get(worker.node.host, ())]))

    notes = {w.instance: [loss(w), unique.get(w.name), CROWDED * (w.name in crowded)] for w in workers if w.instance}
    return {name: " ".join(filter(None, sentences)) for name, sentences in notes.items() if any(sentences)}


def _crowded_nodes(state: YarnState, workers: Sequence[Worker]) -> set[str]:
    """Return the nodes of the partitions in which applications wait for memory."""
    analysis = PendingAnalysis(state)
    labels = {master_label(a) for a in pending_apps(state) if analysis.app_reason(a) is app_pending.Reason.NO_MEMORY}
    return {w.name for w in workers if w.node and w.takes_work and labels & {*(w.node.labels or (None,))}}


def _unique_resources(workers: Sequence[Worker]) -> dict[str, str]:
    """Note the resources that only one node has. The gate counts total memory, not container sizes."""
    nodes = {w.name: w.node for w in workers if w.node and w.takes_work}
    sizes = sorted((node.size_mb, name) for name, node in nodes.items() if node.size_mb)
    notes = {}
    if len(sizes) > 1 and sizes[-1][0] >= 2 * sizes[-2][0]:
        notes[sizes[-1][1]] = f"No other node fits a container of more than {format_mb(sizes[-2][0])}."
    if len(with_gpus := [name for name, node in nodes.items() if node.free_gpus]) == 1:
        notes[with_gpus[0]] = "No other node has a free GPU."
    return notes


def _failover_notes(state: YarnState, workers: Sequence[Worker]) -> dict[str, str]:
    """Describe the risks of a failover. They block nothing, because a failover may be the fix."""
    standbys = [m for m in state.managers or () if facts.failover_obstacle(m) is None]
    notes = " ".join((*_standby_risks(state, standbys), *_returning_nodes(state, workers, standbys)))
    return {m.instance: notes for m in facts.active_managers(state) if notes}


def _standby_risks(state: YarnState, standbys: Sequence[Manager]) -> Iterator[str]:
    if any(a.state == "NEW_SAVING" and (a.age_s or 0) >= STORED_S for a in state.apps or ()):
        yield "Applications wait for the state store, which the standby must load. Run `bdops zk check` first."
    versions = {m.version for m in facts.active_managers(state) if m.version}
    for standby in standbys:
        name = short_name(standby.instance)
        if versions and standby.version and standby.version not in versions:
            yield f"{name} may take over, and runs another version ({standby.version})."
        if standby.heap_percent is not None and standby.heap_percent >= FULL_HEAP_PERCENT:
            yield f"{name} must load all applications to take over, but its heap is {standby.heap_percent:.0f}% full."


def _returning_nodes(state: YarnState, workers: Sequence[Worker], standbys: Sequence[Manager]) -> Iterator[str]:
    files = {f.instance: set(f.names) for f in state.excluded or () if not f.error}
    excluded = {name for m in facts.active_managers(state) for name in files.get(m.instance, ())}
    drained = [w for w in workers if w.state == DRAINED and w.aliases & excluded]
    for standby in (m.instance for m in standbys if m.instance in files):
        if missing := [w.name for w in drained if not w.aliases & files[standby]]:
            yield f"The exclude file of {short_name(standby)} lacks {format_list(missing, 3)}, which could then rejoin."


def _serves(worker: Worker) -> bool:
    return worker.state in REGISTERED and not worker.ended


def _container_loss(state: YarnState, worker: Worker, masters: Sequence[str]) -> Iterator[str]:
    if worker.state == DRAINING:
        yield "Wait until its drain has finished. Stopping the host kills its containers."
    else:
        yield "Drain it first, as `bdops yarn stop` does. Stopping the host kills its containers."
    if masters:
        yield f"Without a drain, {format_list(masters, 3)} would lose its master, and restart or fail."
    if blockers := facts.drain_blockers(state, [worker]):
        yield str(blockers.render())
    if missing := facts.missing_recovery_settings(worker.own):
        yield f"A restart kills the containers too, because it lacks {', '.join(missing)}."


def restart_facts(state: YarnState, rules: YarnRules) -> GateFacts:
    """Return the facts for a job: whether the processes may exit now. Recoverable containers need no free memory."""
    workers = facts.workers(state)
    fragile = [w for w in workers if facts.missing_recovery_settings(w.own) != () and not w.ended]
    up = {w.expected.instance: w.expected.rack for w in workers if w.expected and w.state in REGISTERED}
    at_once = max(1, int(len(up) * rules.nodes_share))
    harm = f"at most {plural(at_once, 'NodeManager')} at once (restart.nodes_share)"
    racks = {name: rack for name, rack in up.items() if rack}
    return GateFacts(
        names=frozenset(e.instance for e in state.expected),
        budgets=(*_standby(state), Budget(WAVE, frozenset(up), at_once, harm, ("NodeManagers",), acceptable=True)),
        domains=(OneDomain(rule=WAVE, domain_of=racks, harm="NodeManagers of one rack at once", acceptable=True),),
        pools=tuple(_memory_pools(workers, fragile)) if fragile else (),
        obstacles=(
            *_manager_obstacles(state, workers),
            *_nodes_unread(state),
            *_undrainable(state, fragile),
            *_wrong_port(workers),
            *_event_backlog(state, workers),
        ),
    )


def drain_reasons(state: YarnState, instances: Collection[str]) -> tuple[Reason, ...]:
    """Return the reasons against draining these NodeManagers now."""
    workers = facts.workers(state)
    obstacles = [*_nodes_unread(state), *_undrainable(state, workers)]
    for w in workers if state.nodes is not None else ():
        if w.node is None and w.own and w.own.error is None:
            harm = "its NodeManager runs but has not registered, so its work is unknown"
            obstacles.append(Obstacle(UNREAD, w.name, harm, Permission.WAIT, frozenset(w.blames), acceptable=True))
    if facts.drain_obstacle(state) is None:
        others = [w for w in workers if w.instance not in instances]
        obstacles += _host_file_obstacles(state, others, facts.active_managers(state)[0].instance, None)
    gate = GateFacts(
        names=frozenset(instances), pools=tuple(_memory_pools(workers, workers)), obstacles=tuple(obstacles)
    )
    return evaluate(gate, instances).reasons


def _instances_with_role(state: YarnState, role: str) -> frozenset[str]:
    return frozenset(e.instance for e in state.expected if e.role == role)


def _standby(state: YarnState) -> Iterator[Budget]:
    """Yield no budget while no ResourceManager is active, because there is nothing to lose."""
    if not (active := facts.active_managers(state)):
        return
    others = {m.instance: facts.failover_obstacle(m) for m in state.managers or () if m not in active}
    able = frozenset({*(m.instance for m in active), *(name for name, why in others.items() if why is None)})
    obstacles = "; ".join(f"{short_name(name)}: {why}" for name, why in others.items() if why)
    harm = "no ResourceManager would be active, so no application could start" + f" ({obstacles})" * bool(obstacles)
    yield Budget(NO_STANDBY, able, len(able) - 1, harm, ("ResourceManagers",), acceptable=True)


def _manager_obstacles(state: YarnState, workers: Sequence[Worker]) -> Iterator[Obstacle]:
    """Yield the harm of a failover. It blocks the standbys too, so that a rolling restart does not stop halfway."""
    yield from _managers_unread(state)
    if not facts.active_managers(state):
        return
    running = [m for m in state.managers or () if m.error is None]
    blocked = frozenset(m.instance for m in running)
    if state.nodes is None:
        yield Obstacle(UNREAD, "nodes", state.unread.get("nodes", "not read"), UNKNOWN, blocked, acceptable=True)
    for worker in (w for w in workers if w.state == DRAINING):
        harm = "it is draining, and would lose its containers at once; wait for the drain, or undrain it"
        yield Obstacle(DRAIN_RUNS, worker.name, harm, REFUSE, blocked, acceptable=True)
    for manager in running:
        yield from _host_file_obstacles(state, workers, manager.instance, blocked)
        yield from _recovery_obstacles(state, manager, blocked)


def _managers_unread(state: YarnState) -> Iterator[Obstacle]:
    errors = [str(m.error) for m in state.managers or () if m.error_kind == "refused"]
    if state.managers is None or errors:
        error = errors[0] if errors else "not read"
        yield Obstacle(
            UNREAD, "ResourceManagers", error, UNKNOWN, _instances_with_role(state, MANAGER), acceptable=True
        )
    if not facts.active_managers(state):
        for name in (m.instance for m in state.managers or () if m.error_kind == "silent"):
            harm = "its web port does not respond, but it may be the active one; if it hangs, accept the risk"
            yield Obstacle(UNREAD, short_name(name), harm, UNKNOWN, frozenset({name}), acceptable=True)


def _recovery_obstacles(state: YarnState, manager: Manager, blocked: frozenset[str]) -> Iterator[Obstacle]:
    if state.totals is not None and state.totals.apps_running == 0 and state.totals.apps_waiting == 0:
        return
    missing = facts.missing_recovery_settings(manager, len(_instances_with_role(state, MANAGER)))
    if missing is None:
        harm = f"it is unknown whether applications survive its restart: {manager.untold}"
        yield Obstacle(WORK_LOST, short_name(manager.instance), harm, UNKNOWN, blocked, acceptable=True)
    elif missing:
        harm = f"all applications would be killed; it needs {', '.join(missing)}"
        yield Obstacle(WORK_LOST, short_name(manager.instance), harm, REFUSE, blocked, acceptable=True)


def _host_file_obstacles(
    state: YarnState, workers: Sequence[Worker], manager: str, blocked: frozenset[str] | None
) -> Iterator[Obstacle]:
    """Yield what would happen to these nodes if a ResourceManager read its include and exclude files now."""
    for kind, changes in (("include", _include_changes), ("exclude", _exclude_changes)):
        for harm, permission in changes(state, workers, manager):
            name = f"the {kind} file of {short_name(manager)}"
            yield Obstacle(EXCLUDE_DIFFERS, name, harm, permission, blocked, acceptable=True)


def _include_changes(state: YarnState, workers: Sequence[Worker], manager: str) -> Iterator[tuple[str, Permission]]:
    file = facts.include_file(state, manager)
    if file.error:
        yield file.error, UNKNOWN
    if missing := [w.node.host for w in workers if w.node and w.state in WORKING and w.is_missing_from(file)]:
        path = facts.include_paths(state).get(manager) or "the file"
        yield f"it lacks {format_list(missing)}, which would be shut down; add the exact name to {path}", REFUSE


def _exclude_changes(state: YarnState, workers: Sequence[Worker], manager: str) -> Iterator[tuple[str, Permission]]:
    if not facts.exclude_paths(state).get(manager):
        return
    file = next((f for f in state.excluded or () if f.instance == manager), None)
    if file is None or file.error:
        yield str(file.error if file else "not read"), UNKNOWN
        return
    names, included = set(file.names), facts.include_file(state, manager)
    if listed := [w.name for w in workers if w.state in WORKING and w.aliases & names]:
        undrain = command("bdops yarn undrain", *listed[:3])
        yield f"it lists {format_list(listed)}, which would be shut down; remove the entry with `{undrain}`", REFUSE
    draining = [w for w in workers if w.state == DRAINING and not w.is_missing_from(included)]
    if missing := [w.name for w in draining if not w.aliases & names]:
        yield f"it lacks {format_list(missing)}, whose drain would be cancelled", REFUSE


def _nodes_unread(state: YarnState) -> Iterator[Obstacle]:
    if state.nodes is None:
        why = state.unread.get("nodes", "not read")
        yield Obstacle(UNREAD, "nodes", why, UNKNOWN, _instances_with_role(state, NODE), acceptable=True)


def _event_backlog(state: YarnState, workers: Sequence[Worker]) -> Iterator[Obstacle]:
    """The backlog does not block ResourceManagers, whose restart may be the fix, or nodes that are already down."""
    if state.totals and (events := state.totals.events or 0) >= facts.MANY_EVENTS:
        harm = f"{events} events are queued, and each NodeManager that stops or starts adds more"
        blocked = frozenset(name for w in workers if _serves(w) for name in w.blames)
        yield Obstacle(BEHIND, "the active ResourceManager", harm, Permission.WAIT, blocked, acceptable=True)


def _wrong_port(workers: Sequence[Worker]) -> Iterator[Obstacle]:
    """A node that refuses connections is restarted without a drain. If all do, the port is probably wrong."""
    running = [w for w in workers if w.instance and w.state == "RUNNING"]
    if len(running) > 1 and all(w.ended for w in running):
        harm = "YARN lists them as running, but none listens on its `http_port`; check the inventory"
        blocked = frozenset(name for w in running for name in w.blames)
        yield Obstacle(UNREAD, "NodeManagers", harm, UNKNOWN, blocked, acceptable=True)


def _undrainable(state: YarnState, workers: Sequence[Worker]) -> Iterator[Obstacle]:
    if why := facts.drain_obstacle(state):
        for w in (w for w in workers if w.instance and w.node and w.state in REGISTERED and w.node.containers != 0):
            harm = f"its containers would be killed, and it cannot be drained: {why}"
            yield Obstacle(WORK_LOST, w.name, harm, REFUSE, frozenset(w.blames), acceptable=True)


def _memory_pools(workers: Sequence[Worker], emptied: Sequence[Worker]) -> Iterator[Pool]:
    """Yield one memory pool for each label. Only the work of the `emptied` nodes must fit elsewhere."""
    moving = {w.name for w in emptied}
    pools: dict[tuple[str, ...], dict[str, Member]] = {}
    for w in workers:
        if w.node is None or w.state == DRAINED:
            continue
        used, free = w.node.used_mb, w.node.free_mb
        if not w.takes_work:
            member = Member(capacity=0, load=used if w.state == DRAINING else 0)
        elif used is None or free is None:
            member = Member(capacity=None, load=None)
        else:
            member = Member(capacity=used + free, load=used) if w.name in moving else Member(capacity=max(1, free))
        pools.setdefault(w.node.labels, {})[w.instance or w.node.id] = member
    for labels, members in pools.items():
        name = f"nodes with the label {format_list(labels)}" if labels else "nodes"
        yield Pool(rule=ROOM, name=name, members=members, unit="MB", acceptable=True)
