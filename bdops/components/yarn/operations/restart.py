"""The steps of YARN's start, stop, restart and drain jobs, their order, and when a server has recovered."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from bdops.components.yarn import facts
from bdops.components.yarn.checks.app_pending import PendingAnalysis, Reason, format_mb, pending_apps
from bdops.components.yarn.facts import DRAINED, DRAINING, REGISTERED, Worker, host_of, short_name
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
class DrainArgs:
    """The arguments of a drain or undrain. `taken_down` repeats the nodes, because a drained NodeManager exits."""

    nodes: tuple[str, ...]
    taken_down: tuple[str, ...] = ()
    pauses: bool = False
    already: tuple[str, ...] = ()
    """The nodes that were draining or drained before the plan was made."""


def _describe_work(workers: Sequence[Worker]) -> str:
    nodes = [w.node for w in workers if w.node and w.state in REGISTERED]
    if any(n.containers is None for n in nodes):
        return "an unknown number of containers"
    count = sum(n.containers or 0 for n in nodes)
    return (
        f"{plural(count, 'container')} with {format_mb(sum(n.used_mb or 0 for n in nodes))}"
        if count
        else "no container"
    )


def nodemanagers(state: YarnState, instances: Collection[str]) -> list[str]:
    """Return the NodeManagers among these instances. Raises UsageError if there is none."""
    names = [e.instance for e in state.expected if e.role == NODE and e.instance in instances]
    if not names:
        raise UsageError("no NodeManager is among these instances", hint="bdops yarn nodes")
    return names


def plan_drain(state: YarnState, instances: Collection[str]) -> tuple[Target, ...]:
    """Plan `bdops yarn drain`. Raises Refused if the cluster does not support a drain."""
    if why := facts.drain_obstacle(state):
        raise Refused(f"no node can be drained: {why}", hint="bdops docs yarn", code="YARN_NO_DRAIN")
    return drain_targets(state, nodemanagers(state, instances))


def _drain_warnings(state: YarnState, workers: Sequence[Worker]) -> str:
    blockers = facts.drain_blockers(state, workers)
    doubt = next((f" WARNING: {file.doubt}" for file in state.excluded or () if file.doubt), "")
    return f" {blockers.render()}{doubt}" if blockers else doubt


def drain_targets(state: YarnState, instances: Collection[str]) -> tuple[Target, ...]:
    """Return one step that drains all NodeManagers among these instances, if there are any."""
    workers = facts.workers_of(state, instances)
    names = tuple(name for w in workers for name in w.blames)
    target = Target(
        name=f"drain {format_list(w.name for w in workers)}",
        acts=(GATE, DRAIN),
        role=DRAIN,
        note=f"{_describe_work(workers)} now; waits for their applications to finish.{_drain_warnings(state, workers)}",
        args=as_json(DrainArgs(nodes=names, taken_down=names, pauses=True, already=_out_of_service(state, names))),
    )
    return (target,) if names else ()


def _out_of_service(state: YarnState, instances: Collection[str]) -> tuple[str, ...]:
    """Return the instances that are draining or drained, or all of them if that is unknown."""
    if state.nodes is None:
        return tuple(instances)
    return tuple(
        name for w in facts.workers_of(state, instances) if w.state in (DRAINING, DRAINED) for name in w.blames
    )


def drained_by(state: YarnState, steps: Sequence[Step]) -> tuple[set[str], set[str]]:
    """Split the nodes that these steps drain but do not stop: drained by them, and still out from an earlier drain."""
    drains = [step_arguments(step, DrainArgs) for step in steps if DRAIN in step.acts]
    nodes = {name for drain in drains for name in drain.nodes} - {
        step.instance for step in steps if "stop" in step.acts
    }
    older = nodes & {name for drain in drains for name in drain.already}
    return nodes - older, set(_out_of_service(state, older))


def undrain_targets(names: Sequence[str]) -> tuple[Target, ...]:
    """Return one step that undrains these NodeManagers, if there are any."""
    target = Target(
        name=f"undrain {format_list(map(host_of, names))}",
        acts=(UNDRAIN,),
        rank=1,
        role=UNDRAIN,
        note="removed from the exclude files, if listed",
        args=as_json(DrainArgs(nodes=tuple(names))),
    )
    return (target,) if names else ()


def targets(
    state: YarnState, instances: Collection[str], verb: str, killed_along: Mapping[str, str]
) -> tuple[Target, ...]:
    """Plan a start, stop or restart. ResourceManagers start first and stop last, because a drain needs them.

    `killed_along` has the NodeManagers whose service manager would kill their containers, with the reason. Raises
    Refused if a restart would kill the containers of a draining node.
    """
    workers = facts.workers_of(state, instances)
    managers = tuple(_manager(m, verb) for m in state.managers or () if m.instance in instances)
    if verb == "restart":
        return (*managers, *(_restart(state, w, killed_along) for w in workers if w.state != DRAINED))
    # A drained NodeManager takes 20 s to exit after closing its ports. A plain start would consider it running.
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
        note=manager.ha_state or "not responding",
    )


def _node(worker: Worker, actions: tuple[str, ...], note: str = "", args: Mapping[str, Any] | None = None) -> Target:
    assert worker.expected is not None
    return Target(
        name=worker.expected.instance,
        instance=worker.expected.instance,
        acts=actions,
        rank=3 if worker.takes_work else 2,
        rack=worker.expected.rack,
        role=NODE,
        note=note,
        args=args or {},
    )


def why_drained_first(worker: Worker, killed_along: Mapping[str, str]) -> str | None:
    """Return why a restart would kill a node's containers, or None if they survive."""
    if worker.ended or worker.state not in ("RUNNING", "UNHEALTHY", DRAINING):
        return None
    if (lacking := facts.missing_recovery_settings(worker.own)) is None:
        return "it does not report whether recovery is on"
    return f"it lacks {', '.join(lacking)}" if lacking else killed_along.get(worker.instance or "")


def _restart(state: YarnState, worker: Worker, killed_along: Mapping[str, str]) -> Target:
    why = why_drained_first(worker, killed_along)
    if why is None:
        return _node(worker, (COUNT, "restart", RECOUNT), f"{_describe_work([worker])} now")
    if worker.state == DRAINING:
        raise Refused(
            f"{worker.name} is draining, and a restart would kill its containers: {why}",
            hint=f"Leave it out, wait for the drain, or run `{command('bdops yarn undrain', worker.name)}`.",
            code="YARN_DRAIN_RUNS",
        )
    if facts.drain_obstacle(state):
        return _node(worker, ("restart",), f"its containers are killed: {why}")
    args = as_json(DrainArgs(nodes=worker.blames, pauses=True))
    note = f"drained first, with {_describe_work([worker])} now: {why}.{_drain_warnings(state, [worker])}"
    return _node(worker, (DRAIN, UNDRAIN, "restart"), note, args)


def readmitted_nodes(state: YarnState, step: Step) -> list[str]:
    """Return the draining or drained nodes that this restart step would readmit."""
    nodes = step_arguments(step, DrainArgs).nodes if DRAIN in step.acts and UNDRAIN in step.acts else ()
    return [w.name for w in facts.workers_of(state, nodes) if w.state in (DRAINING, DRAINED)]


def presumed_down(state: YarnState) -> list[str]:
    """Return the servers that count as down only because their port refuses connections.

    Drained nodes are left out, because they close the port long before they exit.
    """
    managers = [m.instance for m in state.managers or () if m.error_kind == "not_running"]
    return managers + [name for w in facts.workers(state) if w.ended and w.state == "RUNNING" for name in w.blames]


def consequences(state: YarnState, instances: Collection[str], verb: str) -> Iterator[str]:
    """Describe what users will notice."""
    workers = facts.workers_of(state, instances)
    if verb == "start":
        return
    if any(m.instance in instances for m in facts.active_managers(state)):
        standbys = [m for m in state.managers or () if facts.failover_obstacle(m) is None]
        yield (
            "the active ResourceManager changes: for some seconds no application or container starts"
            if standbys
            else "no application or container starts while the ResourceManager is down"
        )
    if verb == "restart" and (out := [w.name for w in workers if w.state == DRAINED]):
        yield f"skipped, because YARN would reject them: {format_list(out)} (drained; see `bdops yarn undrain`)"
    if workers and verb == "restart":
        yield "while a NodeManager is down, no container starts there and its shuffle service is unavailable"
    elif workers:
        yield f"{format_list(w.name for w in workers)}: out of service until `bdops yarn start`"


def down(state: YarnState) -> dict[str, str]:
    """Return the servers that do not serve. Unregistered nodes do not count, as a failover forgets all nodes."""
    names = {w.instance: f"YARN lists it as {w.state}" for w in facts.workers(state) if w.state in ("LOST", DRAINED)}
    return {n: why for n, why in names.items() if n} | {s.instance: s.error for s in facts.servers(state) if s.error}


def baseline(state: YarnState) -> Mapping[str, Any]:
    """Record the working nodes, the unhealthy nodes and the waiting applications before a job."""
    workers = facts.workers(state)
    return {
        "working": [w.instance for w in workers if w.instance and w.takes_work],
        "unhealthy": [w.instance for w in workers if w.state == "UNHEALTHY"],
        "waiting": [a.id for a in pending_apps(state)],
    }


def manager_recovered(state: YarnState, instance: str, before: Mapping[str, Any]) -> Progress:
    """Wait until it responds, one is active, and the nodes and applications have reconnected to the active one."""
    manager = next(m for m in state.managers or () if m.instance == instance)
    if manager.ha_state not in ("active", "standby"):
        return pending(f"a response: {manager.error or manager.ha_state}")
    if facts.lacks_zookeeper(manager):
        return pending("its connection to ZooKeeper")
    if state.nodes is None or state.apps is None:
        return pending(f"an active ResourceManager: {state.unread.get('nodes') or state.unread.get('apps')}")
    expected = [w for w in facts.workers_of(state, before.get("working", ())) if not w.ended and w.state != DRAINED]
    if away := [w.name for w in expected if w.state not in REGISTERED]:
        return pending(f"{format_list(away)} to register with {short_name(facts.active_managers(state)[0].instance)}")
    return _applications_back(state, set(before.get("waiting", ())))


def _applications_back(state: YarnState, already_waiting: set[str]) -> Progress:
    analysis = PendingAnalysis(state)
    recovering = (app.id for app in pending_apps(state) if analysis.app_reason(app) is Reason.RECOVERED)
    if late := [app_id for app_id in recovering if app_id not in already_waiting]:
        return pending(f"{plural(len(late), 'application')} to reconnect: {format_list(late, 2)}")
    return DONE


def node_recovered(state: YarnState, instance: str, before: Mapping[str, Any]) -> Progress:
    """Wait for a heartbeat from the new process, because the node stays RUNNING throughout a restart."""
    (worker,) = facts.workers_of(state, [instance])
    own, node = worker.own, worker.node
    if own is None or own.error:
        return pending(f"a response: {own.error if own else 'not queried'}")
    if node is None or worker.state not in REGISTERED:
        why = state.unread.get("nodes") or f"YARN lists it as {worker.state or 'unknown'}"
        return pending(f"it to register: {why}")
    if own.started_at and node.health_at and node.health_at < own.started_at:
        return pending("its first heartbeat")
    if worker.state in ("RUNNING", DRAINING) or instance in before.get("unhealthy", ()):
        return DONE
    return pending(f"it to be healthy: {node.health or worker.state}")
