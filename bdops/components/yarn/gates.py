"""What of YARN may go down, and which nodes may be drained. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from bdops.components.yarn import facts as standing
from bdops.components.yarn.checks.app_pending import FULL, Reasons, label_of, memory, waiting
from bdops.components.yarn.facts import DRAINED, DRAINING, REGISTERED, Worker, short
from bdops.components.yarn.settings import MANAGER, NODE, YarnRules
from bdops.components.yarn.state import YarnState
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
from bdops.core.shell import command
from bdops.core.units import format_list, plural
from bdops.jobs import drain

UNREAD, NO_STANDBY, DRAIN_RUNS = "YARN_UNREAD", "YARN_NO_STANDBY", "YARN_DRAIN_RUNS"
EXCLUDE_DIFFERS, WORK_LOST, ROOM, WAVE = "YARN_EXCLUDE_DIFFERS", "YARN_WORK_LOST", "YARN_ROOM", "YARN_WAVE"
BEHIND = "YARN_RM_BEHIND"
RULES = {
    **SERVER_RUNS_RULE,
    **BROKEN_CONFIG_RULE,
    UNREAD: "no ResourceManager is active, or it has not told its nodes",
    NO_STANDBY: "no other ResourceManager would be there to take over",
    DRAIN_RUNS: "a node is draining, and a ResourceManager that becomes active throws it out with its containers",
    EXCLUDE_DIFFERS: "an exclude or include file says something else than is in force, and would be read",
    WORK_LOST: "running containers would end: recovery is off, or the node cannot be drained",
    ROOM: "the nodes that stay have no room for what runs on those that go",
    WAVE: "too many NodeManagers would restart together, or those of several racks",
    BEHIND: "the ResourceManager is behind with its events, and each NodeManager that stops or starts adds more",
    drain.DRAIN_DEADLINE: drain.RULES[drain.DRAIN_DEADLINE],
}
READINGS = frozenset({"managers", "nodemanagers", "nodes", "totals", "apps", "settings", "excluded"})
REFUSE, UNKNOWN = Permission.REFUSE, Permission.UNKNOWN
CROWDED = "applications wait for room already, and would wait longer"
FULL_HEAP_PERCENT = 80
STORED_S = 60
"""To store an application takes milliseconds."""
SHUFFLERS = frozenset({"MAPREDUCE", "SPARK", "TEZ"})
"""The kinds of applications that fetch files from a NodeManager after their containers there have ended."""
SHUFFLE_FILES = (
    "drain it first, as `bdops yarn stop` does: it has no container, but may serve shuffle files of running "
    "applications, which would compute them again or fail"
)


def stop_facts(state: YarnState) -> GateFacts:
    """May they be drained, and then stay away? What `can-stop` asks."""
    workers = standing.workers(state)
    return GateFacts(
        names=frozenset(e.instance for e in state.expected),
        budgets=tuple(_standby(state)),
        pools=tuple(_room(workers, workers)),
        obstacles=(
            *_of_managers(state, workers),
            *_nodes_unread(state),
            *_undrainable(state, workers),
            *_behind(state, workers),
        ),
        notes={**_of_nodes(state, workers), **_of_failover(state, workers)},
    )


def _of_nodes(state: YarnState, workers: Sequence[Worker]) -> dict[str, str]:
    unique = _one_of_a_kind(workers)
    reasons = Reasons(state)
    short_of_room = {label_of(a) for a in waiting(state) if reasons.of(a) is FULL}
    crowded = {w.name for w in workers if w.node and w.takes_work and short_of_room & {*(w.node.labels or (None,))}}
    masters: dict[str | None, list[str]] = {}
    for app in (a for a in state.apps or () if a.state == "RUNNING"):
        masters.setdefault(app.node, []).append(app.id)
    old = replace(state, apps=tuple(a for a in state.apps or () if (a.age_s or 0) >= standing.LONG_RUN_S))
    shuffles = state.apps is None or any(a.state == "RUNNING" and a.kind.upper() in SHUFFLERS for a in state.apps)

    def loss(worker: Worker) -> str | None:
        if worker.node is None or not _serves(worker):
            return None
        if worker.node.containers == 0:
            return SHUFFLE_FILES if shuffles else None
        return _drain_first(worker, masters.get(worker.node.host, ()), standing.long_runs(old, [worker]))

    notes = {w.instance: [loss(w), unique.get(w.name), CROWDED * (w.name in crowded)] for w in workers if w.instance}
    return {name: "; ".join(filter(None, said)) for name, said in notes.items() if any(said)}


def _one_of_a_kind(workers: Sequence[Worker]) -> dict[str, str]:
    """What only one node has. The gate counts memory, and no container's size."""
    nodes = {w.name: w.node for w in workers if w.node and w.takes_work}
    sizes = sorted((node.size_mb, name) for name, node in nodes.items() if node.size_mb)
    found = {}
    if len(sizes) > 1 and sizes[-1][0] >= 2 * sizes[-2][0]:
        found[sizes[-1][1]] = f"no other node takes a container of more than {memory(sizes[-2][0])}"
    if len(with_gpus := [name for name, node in nodes.items() if node.free_gpus]) == 1:
        found[with_gpus[0]] = "no other node has a GPU free"
    return found


def _of_failover(state: YarnState, workers: Sequence[Worker]) -> dict[str, str]:
    """What is odd of the standby that would take over. It forbids nothing: a failover may be the cure."""
    active, notes = standing.actives(state), []
    heirs = [m for m in state.managers or () if standing.why_no_heir(m) is None]
    if any(a.state == "NEW_SAVING" and (a.age_s or 0) >= STORED_S for a in state.apps or ()):
        notes.append(
            "applications wait for the state store, and the standby must load that to take over: `bdops zk check` first"
        )
    versions = {m.version for m in active if m.version}
    if versions and (others := [m for m in heirs if m.version and m.version not in versions]):
        notes.append(f"{short(others[0].instance)} takes over, and runs another version ({others[0].version})")
    notes += [
        f"{short(m.instance)} must load all applications to take over, and its heap is {m.heap_percent:.0f}% full"
        for m in heirs
        if m.heap_percent is not None and m.heap_percent >= FULL_HEAP_PERCENT
    ]
    files = {f.instance: set(f.names) for f in state.excluded or () if not f.error}
    out = [w for w in workers if w.state == DRAINED and any(w.spellings & files.get(m.instance, set()) for m in active)]
    for heir in (m.instance for m in heirs if m.instance in files):
        if back := [w.name for w in out if not w.spellings & files[heir]]:
            notes.append(f"the exclude file of {short(heir)} lacks {format_list(back, 3)}, which could then join again")
    return {m.instance: ". ".join(notes) for m in active if notes}


def _serves(worker: Worker) -> bool:
    return worker.state in REGISTERED and not worker.ended


def _drain_first(worker: Worker, masters: Sequence[str], long_runs: str) -> str:
    note = "drain it first, as `bdops yarn stop` does: its containers end with its host"
    if worker.state == DRAINING:
        note = "it is draining: wait for the end of that, or its containers end with its host"
    if masters:
        note += f". Without a drain, {format_list(masters, 3)} would lose its master, and begin anew or fail"
    note += long_runs
    lacking = standing.lacks(worker.own)
    return f"{note}. A restart ends them too, as it lacks {', '.join(lacking)}" if lacking else note


def restart_facts(state: YarnState, rules: YarnRules) -> GateFacts:
    """May their processes end now? What a job asks. Containers that outlive their NodeManager need no room."""
    workers = standing.workers(state)
    fragile = [w for w in workers if standing.lacks(w.own) != () and not w.ended]
    up = {w.expected.instance: w.expected.rack for w in workers if w.expected and w.state in REGISTERED}
    at_once = max(1, int(len(up) * rules.nodes_share))
    harm = f"at most {plural(at_once, 'NodeManager')} at once (restart.nodes_share)"
    racks = {name: rack for name, rack in up.items() if rack}
    return GateFacts(
        names=frozenset(e.instance for e in state.expected),
        budgets=(*_standby(state), Budget(WAVE, frozenset(up), at_once, harm, ("NodeManagers",), acceptable=True)),
        domains=(OneDomain(rule=WAVE, domain_of=racks, harm="NodeManagers of one rack at once", acceptable=True),),
        pools=tuple(_room(workers, fragile)) if fragile else (),
        obstacles=(
            *_of_managers(state, workers),
            *_nodes_unread(state),
            *_undrainable(state, fragile),
            *_wrong_port(workers),
            *_behind(state, workers),
        ),
    )


def drain_reasons(state: YarnState, instances: Collection[str]) -> tuple[Reason, ...]:
    """Why these NodeManagers must not be drained now."""
    workers = standing.workers(state)
    obstacles = [*_nodes_unread(state), *_undrainable(state, workers)]
    for w in workers if state.nodes is not None else ():
        if w.node is None and w.own and w.own.error is None:
            harm = "its NodeManager runs, and has not registered: what runs there is not known"
            obstacles.append(Obstacle(UNREAD, w.name, harm, Permission.WAIT, frozenset(w.blames), acceptable=True))
    if standing.why_no_drain(state) is None:
        others = [w for w in workers if w.instance not in instances]
        obstacles += _differing(state, others, standing.actives(state)[0].instance, None)
    facts = GateFacts(names=frozenset(instances), pools=tuple(_room(workers, workers)), obstacles=tuple(obstacles))
    return evaluate(facts, instances).reasons


def _of_role(state: YarnState, role: str) -> frozenset[str]:
    return frozenset(e.instance for e in state.expected if e.role == role)


def _standby(state: YarnState) -> Iterator[Budget]:
    """With none active there is nothing to lose."""
    if not (active := standing.actives(state)):
        return
    others = {m.instance: standing.why_no_heir(m) for m in state.managers or () if m not in active}
    able = frozenset({*(m.instance for m in active), *(name for name, why in others.items() if why is None)})
    whys = "; ".join(f"{short(name)}: {why}" for name, why in others.items() if why)
    harm = "no ResourceManager would be active, and nothing starts meanwhile" + f" ({whys})" * bool(whys)
    yield Budget(NO_STANDBY, able, len(able) - 1, harm, ("ResourceManagers",), acceptable=True)


def _of_managers(state: YarnState, workers: Sequence[Worker]) -> Iterator[Obstacle]:
    """What a change of the active one would do. It holds the standbys too: a restart of all must not stop half way."""
    managers = _of_role(state, MANAGER)
    if state.managers is None or any(m.error_kind == "refused" for m in state.managers):
        why = next((m.error for m in state.managers or () if m.error_kind == "refused"), "not read")
        yield Obstacle(UNREAD, "ResourceManagers", str(why), UNKNOWN, managers, acceptable=True)
    if not standing.actives(state):
        for silent in (m.instance for m in state.managers or () if m.error_kind == "silent"):
            harm = "its web port does not answer, but it may be the active one. Does it hang? Then accept the risk"
            yield Obstacle(UNREAD, short(silent), harm, UNKNOWN, frozenset({silent}), acceptable=True)
        return
    up = frozenset(m.instance for m in state.managers or () if m.error is None)
    if state.nodes is None:
        yield Obstacle(UNREAD, "nodes", state.unread.get("nodes", "not read"), UNKNOWN, up, acceptable=True)
    for worker in (w for w in workers if w.state == DRAINING):
        harm = "it is draining, and would lose its containers at once: wait for its end, or `bdops yarn undrain` it"
        yield Obstacle(DRAIN_RUNS, worker.name, harm, REFUSE, up, acceptable=True)
    idle = state.totals is not None and state.totals.apps_running == 0 and state.totals.apps_waiting == 0
    for manager in (m for m in state.managers or () if m.error is None):
        yield from _differing(state, workers, manager.instance, up)
        if (lacking := standing.lacks(manager, len(managers))) != () and not idle:
            harm = f"all applications would end: it needs {', '.join(lacking or ())}"
            if lacking is None:
                harm = f"whether applications outlive it is not told: {manager.untold}"
            yield Obstacle(
                WORK_LOST, short(manager.instance), harm, REFUSE if lacking else UNKNOWN, up, acceptable=True
            )


def _differing(
    state: YarnState, workers: Sequence[Worker], manager: str, held: frozenset[str] | None
) -> Iterator[Obstacle]:
    """What would happen to these nodes if a ResourceManager read its exclude and include files now."""
    included, name = standing.include_file(state, manager), f"the include file of {short(manager)}"
    if included.error:
        yield Obstacle(EXCLUDE_DIFFERS, name, included.error, UNKNOWN, held, acceptable=True)
    working = [w for w in workers if w.state in ("RUNNING", "UNHEALTHY")]
    if lacking := [w.node.host for w in working if w.node and w.is_lacking_in(included)]:
        path = standing.include_paths(state).get(manager) or "it"
        harm = f"it lacks {format_list(lacking)}, which would be thrown out: add that to {path}, spelt just so"
        yield Obstacle(EXCLUDE_DIFFERS, name, harm, REFUSE, held, acceptable=True)
    if not standing.exclude_paths(state).get(manager):
        return
    file = next((f for f in state.excluded or () if f.instance == manager), None)
    name = f"the exclude file of {short(manager)}"
    if file is None or file.error:
        yield Obstacle(EXCLUDE_DIFFERS, name, str(file.error if file else "not read"), UNKNOWN, held, acceptable=True)
        return
    names = set(file.names)
    if out := [w.name for w in working if w.spellings & names]:
        undrain = command("bdops yarn undrain", *out[:3])
        harm = f"it has {format_list(out)}, which would be thrown out: `{undrain}` removes that"
        yield Obstacle(EXCLUDE_DIFFERS, name, harm, REFUSE, held, acceptable=True)
    draining = [w for w in workers if w.state == DRAINING and not w.is_lacking_in(included)]
    if back := [w.name for w in draining if not w.spellings & names]:
        harm = f"it lacks {format_list(back)}, whose drain would be taken back"
        yield Obstacle(EXCLUDE_DIFFERS, name, harm, REFUSE, held, acceptable=True)


def _nodes_unread(state: YarnState) -> Iterator[Obstacle]:
    if state.nodes is None:
        why = state.unread.get("nodes", "not read")
        yield Obstacle(UNREAD, "nodes", why, UNKNOWN, _of_role(state, NODE), acceptable=True)


def _behind(state: YarnState, workers: Sequence[Worker]) -> Iterator[Obstacle]:
    """It holds no ResourceManager, whose restart may be the cure, and no node that is down already."""
    if state.totals and (events := state.totals.events or 0) >= standing.MANY_EVENTS:
        harm = f"{events} events wait in it, and each NodeManager that stops or starts adds more"
        held = frozenset(name for w in workers if _serves(w) for name in w.blames)
        yield Obstacle(BEHIND, "the active ResourceManager", harm, Permission.WAIT, held, acceptable=True)


def _wrong_port(workers: Sequence[Worker]) -> Iterator[Obstacle]:
    """One that refuses connections counts as ended, and is restarted without a drain. That all have is unlikely."""
    running = [w for w in workers if w.instance and w.state == "RUNNING"]
    if len(running) > 1 and all(w.ended for w in running):
        harm = "YARN has them as running, and none listens on its `http_port`: is that right in the inventory?"
        held = frozenset(name for w in running for name in w.blames)
        yield Obstacle(UNREAD, "NodeManagers", harm, UNKNOWN, held, acceptable=True)


def _undrainable(state: YarnState, workers: Sequence[Worker]) -> Iterator[Obstacle]:
    if why := standing.why_no_drain(state):
        for w in (w for w in workers if w.instance and w.node and w.state in REGISTERED and w.node.containers != 0):
            harm = f"its containers would end, and it cannot be drained: {why}"
            yield Obstacle(WORK_LOST, w.name, harm, REFUSE, frozenset(w.blames), acceptable=True)


def _room(workers: Sequence[Worker], emptied: Sequence[Worker]) -> Iterator[Pool]:
    """One pool for each label. Only the work of those that are `emptied` before they go needs another place."""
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
