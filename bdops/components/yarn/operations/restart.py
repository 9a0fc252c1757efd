"""The steps of YARN's jobs, their order, and when a server is whole again. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from bdops.components.yarn import facts
from bdops.components.yarn.checks.app_pending import RECOVERED, Reasons, memory, waiting
from bdops.components.yarn.facts import DRAINED, DRAINING, REGISTERED, Worker, host_of, short
from bdops.components.yarn.settings import MANAGER, NODE
from bdops.components.yarn.state import Manager, YarnState
from bdops.core.plan import GATE, Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_list, plural
from bdops.errors import Refused, UsageError
from bdops.plugin.driver import DONE, Progress, pending

DRAIN, UNDRAIN, COUNT, RECOUNT = "drain", "undrain", "count-containers", "compare-containers"


@dataclass(frozen=True, slots=True, kw_only=True)
class Nodes:
    """What a drain, or its end, is told. `taken_down`: the same instances, as a drained NodeManager ends by itself."""

    nodes: tuple[str, ...]
    taken_down: tuple[str, ...] = ()
    pauses: bool = False
    already: tuple[str, ...] = ()
    """Those that were out, or on their way out, before the plan."""


def _chosen(state: YarnState, instances: Collection[str]) -> list[Worker]:
    return [w for w in facts.workers(state) if w.instance in instances]


def _work(workers: Sequence[Worker]) -> str:
    nodes = [w.node for w in workers if w.node and w.state in REGISTERED]
    if any(n.containers is None for n in nodes):
        return "containers that are not counted"
    count = sum(n.containers or 0 for n in nodes)
    return (
        f"{plural(count, 'container')} with {memory(sum(n.used_mb or 0 for n in nodes))}" if count else "no container"
    )


def nodemanagers(state: YarnState, instances: Collection[str]) -> list[str]:
    """Those among these instances. Raises UsageError where there is none."""
    found = [e.instance for e in state.expected if e.role == NODE and e.instance in instances]
    if not found:
        raise UsageError("no NodeManager is among these instances", hint="bdops yarn nodes")
    return found


def draining(state: YarnState, instances: Collection[str]) -> tuple[Target, ...]:
    """A drain that somebody asks for. Raises Refused where the cluster can do none, and as `nodemanagers`."""
    if why := facts.why_no_drain(state):
        raise Refused(f"no node can be drained: {why}", hint="bdops docs yarn", code="YARN_NO_DRAIN")
    return drain_targets(state, nodemanagers(state, instances))


def _doubt(state: YarnState) -> str:
    return next((f". WARNING: {file.doubt}" for file in state.excluded or () if file.doubt), "")


def drain_targets(state: YarnState, instances: Collection[str]) -> tuple[Target, ...]:
    """One for all NodeManagers among these instances; none where there is none."""
    workers = _chosen(state, instances)
    names = tuple(name for w in workers for name in w.blames)
    in_vain = facts.long_runs(state, workers)
    target = Target(
        name=f"drain {format_list(w.name for w in workers)}",
        acts=(GATE, DRAIN),
        role=DRAIN,
        note=f"{_work(workers)} now; it waits for the end of their applications{in_vain}{_doubt(state)}",
        args=as_json(Nodes(nodes=names, taken_down=names, pauses=True, already=_out(state, names))),
    )
    return (target,) if names else ()


def _out(state: YarnState, instances: Collection[str]) -> tuple[str, ...]:
    """Those that drain or are drained; all where that was not told."""
    if state.nodes is None:
        return tuple(instances)
    return tuple(name for w in _chosen(state, instances) if w.state in (DRAINING, DRAINED) for name in w.blames)


def drained_by(state: YarnState, steps: Sequence[Step]) -> tuple[set[str], set[str]]:
    """Of the NodeManagers that these steps drain and do not stop: those that they took out, and those that an older
    drain still keeps out."""
    drains = [step_arguments(step, Nodes) for step in steps if DRAIN in step.acts]
    nodes = {name for drain in drains for name in drain.nodes} - {
        step.instance for step in steps if "stop" in step.acts
    }
    older = nodes & {name for drain in drains for name in drain.already}
    return nodes - older, set(_out(state, older))


def undrain_targets(names: Sequence[str]) -> tuple[Target, ...]:
    """One for these NodeManagers; none for none."""
    target = Target(
        name=f"undrain {format_list(map(host_of, names))}",
        acts=(UNDRAIN,),
        rank=1,
        role=UNDRAIN,
        note="out of the exclude files, if these have it",
        args=as_json(Nodes(nodes=tuple(names))),
    )
    return (target,) if names else ()


def targets(
    state: YarnState, instances: Collection[str], verb: str, killed_along: Mapping[str, str]
) -> tuple[Target, ...]:
    """ResourceManagers start and restart first, and stop last: a drain needs the active one to stay.

    `killed_along`: the NodeManagers whose service manager would kill their containers, each with why.
    Raises Refused for the restart of a node that drains, where that would end its containers.
    """
    workers = _chosen(state, instances)
    managers = tuple(_manager(m, verb) for m in state.managers or () if m.instance in instances)
    if verb == "restart":
        return (*managers, *(_restart(state, w, killed_along) for w in workers if w.state != DRAINED))
    # A drained NodeManager takes 20 s to end, with its ports shut. A plain start would take it for running.
    nodes = tuple(_node(w, ("restart" if verb == "start" and w.state == DRAINED else verb,)) for w in workers)
    if verb == "stop":
        return (*drain_targets(state, instances), *nodes, *managers)
    return (*managers, *undrain_targets([name for w in workers for name in w.blames]), *nodes)


def _manager(manager: Manager, verb: str) -> Target:
    order = -1 if manager.error else 1 if manager.ha_state == "active" else 0
    return Target(
        name=manager.instance,
        instance=manager.instance,
        acts=(verb,),
        rank={"stop": 10 + order, "restart": order - 1, "start": 0}[verb],
        role=MANAGER,
        leader_last=verb != "start",
        note=manager.ha_state or "does not answer",
    )


def _node(worker: Worker, acts: tuple[str, ...], note: str = "", args: Mapping[str, Any] | None = None) -> Target:
    assert worker.expected is not None
    return Target(
        name=worker.expected.instance,
        instance=worker.expected.instance,
        acts=acts,
        rank=3 if worker.takes_work else 2,
        rack=worker.expected.rack,
        role=NODE,
        note=note,
        args=args or {},
    )


def why_drained_first(worker: Worker, killed_along: Mapping[str, str]) -> str | None:
    """Why a restart would end a node's containers; None when they go on, or it has none."""
    if worker.ended or worker.state not in ("RUNNING", "UNHEALTHY", DRAINING):
        return None
    if (lacking := facts.lacks(worker.own)) is None:
        return "it does not tell whether recovery is on"
    return f"it lacks {', '.join(lacking)}" if lacking else killed_along.get(worker.instance or "")


def _restart(state: YarnState, worker: Worker, killed_along: Mapping[str, str]) -> Target:
    why = why_drained_first(worker, killed_along)
    if why is None:
        return _node(worker, (COUNT, "restart", RECOUNT), f"{_work([worker])} now")
    if worker.state == DRAINING:
        raise Refused(
            f"{worker.name} is draining, and a restart would end its containers: {why}",
            hint=f"leave it out, wait for the end of the drain, or `{command('bdops yarn undrain', worker.name)}`",
            code="YARN_DRAIN_RUNS",
        )
    if facts.why_no_drain(state):
        return _node(worker, ("restart",), f"its containers end: {why}")
    args = as_json(Nodes(nodes=worker.blames, pauses=True))
    note = f"drained first, with {_work([worker])} now: {why}{facts.long_runs(state, [worker])}{_doubt(state)}"
    return _node(worker, (DRAIN, UNDRAIN, "restart"), note, args)


def taken_back(state: YarnState, step: Step) -> list[str]:
    """The nodes that are out or on their way out, and that this step, a drain for a restart, would let in again."""
    nodes = step_arguments(step, Nodes).nodes if DRAIN in step.acts and UNDRAIN in step.acts else ()
    return [w.name for w in _chosen(state, nodes) if w.state in (DRAINING, DRAINED)]


def presumed_down(state: YarnState) -> list[str]:
    """Those that need no heir and no drain only as their port refuses. A drained node shuts it long before it ends."""
    managers = [m.instance for m in state.managers or () if m.error_kind == "not_running"]
    return managers + [name for w in facts.workers(state) if w.ended and w.state == "RUNNING" for name in w.blames]


def consequences(state: YarnState, instances: Collection[str], verb: str) -> Iterator[str]:
    """What users will notice."""
    workers = _chosen(state, instances)
    if verb == "start":
        return
    if any(m.instance in instances for m in facts.actives(state)):
        heirs = [m for m in state.managers or () if facts.why_no_heir(m) is None]
        yield (
            "the active ResourceManager changes: for some seconds no application or container starts"
            if heirs
            else "no application or container starts while the ResourceManager is away"
        )
    if verb == "restart" and (out := [w.name for w in workers if w.state == DRAINED]):
        yield f"left out, as YARN would not let them in: {format_list(out)} (drained; see `bdops yarn undrain`)"
    if workers and verb == "restart":
        yield "while a NodeManager is away, no container starts there and its shuffle service does not answer"
    elif workers:
        yield f"{format_list(w.name for w in workers)}: out of service until `bdops yarn start`"


def down(state: YarnState) -> dict[str, str]:
    """Who does not serve. A new active ResourceManager knows no node at first: that is not the nodes' fault."""
    found = {w.instance: f"YARN has it as {w.state}" for w in facts.workers(state) if w.state in ("LOST", DRAINED)}
    return {n: why for n, why in found.items() if n} | {s.instance: s.error for s in facts.servers(state) if s.error}


def baseline(state: YarnState) -> Mapping[str, Any]:
    """The nodes that work, those that are ill already, and the applications that wait already."""
    workers = facts.workers(state)
    return {
        "working": [w.instance for w in workers if w.instance and w.takes_work],
        "unhealthy": [w.instance for w in workers if w.state == "UNHEALTHY"],
        "waiting": [a.id for a in waiting(state)],
    }


def manager_back(state: YarnState, instance: str, before: Mapping[str, Any]) -> Progress:
    """It answers, one is active, the other could take over, and nodes and applications have found the active one."""
    manager = next(m for m in state.managers or () if m.instance == instance)
    if manager.ha_state not in ("active", "standby"):
        return pending(f"its answer: {manager.error or manager.ha_state}")
    if manager.ha_state == "standby" and (why := facts.why_no_heir(manager)) and "ZooKeeper" in why:
        return pending("its connection to ZooKeeper")
    if state.nodes is None or state.apps is None:
        return pending(f"an active ResourceManager: {state.unread.get('nodes') or state.unread.get('apps')}")
    expected = [w for w in _chosen(state, before.get("working", ())) if not w.ended and w.state != DRAINED]
    if away := [w.name for w in expected if w.state not in REGISTERED]:
        return pending(f"{format_list(away)} to register with {short(facts.actives(state)[0].instance)}")
    reasons, waited = Reasons(state), set(before.get("waiting", ()))
    if late := [a.id for a in waiting(state) if reasons.of(a) is RECOVERED and a.id not in waited]:
        return pending(f"{plural(len(late), 'application')} to come back: {format_list(late, 2)}")
    return DONE


def node_back(state: YarnState, instance: str, before: Mapping[str, Any]) -> Progress:
    """It answers, and the ResourceManager has heard of this very process: the node is RUNNING all the time."""
    (worker,) = _chosen(state, [instance])
    own, node = worker.own, worker.node
    if own is None or own.error:
        return pending(f"its answer: {own.error if own else 'not asked'}")
    if node is None or worker.state not in REGISTERED:
        why = state.unread.get("nodes") or f"YARN has it as {worker.state or 'unknown'}"
        return pending(f"it to register: {why}")
    if own.started_at and node.health_at and node.health_at < own.started_at:
        return pending("its first heartbeat")
    if worker.state in ("RUNNING", DRAINING) or instance in before.get("unhealthy", ()):
        return DONE
    return pending(f"it to be healthy: {node.health or worker.state}")
