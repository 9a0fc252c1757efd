"""The status of the labs: their processes, and whether each server's own API reports it ready."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from bdops.collect.parallel import read_all
from bdops.lab import processes, recipes, store, supervision
from bdops.lab.lab import Lab


@dataclass(frozen=True, slots=True, kw_only=True)
class ProgramStatus:
    """One server process. `state` is running, paused, stopped, or `dead` after a crash or kill.

    `serving` is the server's own report, or None if that is unknown.
    """

    instance: str
    host: str
    program: str
    state: str
    serving: bool | None = None
    pid: int | None = None
    memory_bytes: int | None = None
    age_s: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class LabStatus:
    """One lab. `meant_up` is true between `up` and `down`. `unread` has the errors of failed queries."""

    name: str
    folder: str
    inventory: str
    meant_up: bool
    components: tuple[str, ...]
    faults: tuple[str, ...]
    programs: tuple[ProgramStatus, ...]
    unread: Mapping[str, str]


def labs(name: str | None, *, timeout_s: float) -> list[LabStatus]:
    """Return the status of all labs, or of one. Raises ConfigError for an unknown name."""
    return [_status(Lab.open(each), timeout_s) for each in ([name] if name else store.names())]


def _status(lab: Lab, timeout_s: float) -> LabStatus:
    record = store.read(lab.name)
    programs = process_statuses(lab)
    running = {p.instance.split("/")[0] for p in programs if p.state in ("running", "paused")} & set(lab.components)
    answers, unread = serving(lab, sorted(running), timeout_s=timeout_s)
    return LabStatus(
        name=lab.name,
        folder=str(lab.folder),
        inventory=str(lab.inventory),
        meant_up=bool(record and record.up),
        components=lab.components,
        faults=record.faults if record else (),
        programs=tuple(
            replace(p, serving=answers.get(p.instance) if p.state in ("running", "paused") else False) for p in programs
        ),
        unread=unread,
    )


def process_statuses(lab: Lab) -> list[ProgramStatus]:
    """Return the status of all programs, from supervisord and /proc."""
    by_host = {}
    for host in lab.hosts:
        runs = supervision.supervisord_process(host) is not None
        by_host[host.name] = supervision.Supervisor(host, timeout_s=5).states() if runs else {}
    return [_process_status(p.instance, p.host, p.name, by_host[p.host].get(p.name)) for p in lab.programs]


def _process_status(instance: str, host: str, name: str, state: supervision.ProgramState | None) -> ProgramStatus:
    bare = ProgramStatus(instance=instance, host=host, program=name, state="stopped")
    if state is None:
        return bare
    process = processes.process(state.pid) if state.pid else None
    if process is None:
        return bare if state.state == "STOPPED" else replace(bare, state="dead")
    return replace(
        bare,
        state="paused" if processes.is_paused(process.pid) else "running",
        pid=process.pid,
        memory_bytes=processes.memory_bytes(process.pid),
        age_s=round(processes.age_s(process), 1),
    )


def serving(
    lab: Lab, components: Sequence[str], *, timeout_s: float
) -> tuple[dict[str, bool | None], Mapping[str, str]]:
    """Return whether each instance is serving, and the error for each component that could not be queried.

    Instance names omit the cluster. Returns soon after `timeout_s`.
    """
    tasks = {component: partial(_serving, lab, component, timeout_s) for component in components}
    read = read_all(tasks, timeout_s=timeout_s + 2)
    answers = {
        instance.removeprefix(f"{lab.name}/"): value
        for each in read.values.values()
        for instance, value in each.items()
    }
    return answers, read.unread


def _serving(lab: Lab, component: str, timeout_s: float) -> Mapping[str, bool | None]:
    from bdops.registry import component as component_of

    known = component_of(component)
    return known.serving(known.read_state(lab.deployment(component), timeout_s=timeout_s))


def health_problem(lab: Lab) -> str | None:
    """Return None if every server is healthy and no fault is active, or else the problems."""

    record = store.read(lab.name)
    problems = [f"{p.instance} is {p.state}" for p in process_statuses(lab) if p.state != "running"]
    if record and record.faults:
        problems.append(f"active faults: {', '.join(record.faults)}")
    for component in lab.components:
        healthy = recipes.recipe(component).healthy
        problem = healthy(lab) if healthy and not problems else None
        if problem:
            problems.append(problem)
    return "; ".join(problems) or None
