"""Reads a live cluster's state within a deadline. A server that does not respond causes no exception."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from typing import Any
from urllib.parse import quote

from bdops.collect.parallel import addresses_of, read_all
from bdops.components.flink import facts
from bdops.components.flink.client.rest import Rest
from bdops.components.flink.collect import metrics, parse
from bdops.components.flink.collect.jobmanagers import instances_with_role, read_jobmanagers
from bdops.components.flink.collect.jobs import AT_ONCE, overview, stuck_results, with_details
from bdops.components.flink.collect.leader import leader_of
from bdops.components.flink.log_lines import LOG_RULES
from bdops.components.flink.settings import JOBMANAGER, TASKMANAGER, Settings
from bdops.components.flink.snapshots.catalog import read_statuses
from bdops.components.flink.state import NO_LEADER, ExpectedServer, FlinkState, JobManager, Setup, TaskManager
from bdops.core.model import Deployment, Instance, is_ip
from bdops.core.timeouts import request_timeout

FOR_GATES = "leader"
"""This reading also fetches what only safety checks and `status` need: job placement and restart strategies."""
LEADER_FIELDS = ("jobs", "taskmanagers", "stuck_results")
NO_RESPONSE = "no JobManager responds"
PROBE_TIMEOUT_S = 4.0


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> FlinkState:
    """Read the requested fields. Servers and jobs are always read."""
    settings: Settings = deployment.settings
    began = time.monotonic()
    state = FlinkState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        expected=tuple(_expected(instance) for instance in deployment.instances),
        declared=tuple(settings.jobs),
        shared_dirs=settings.shared_dirs,
        restart_window_s=settings.restart_window_s,
    )
    if readings is None or "savepoints" in readings:
        state = replace(state, savepoints=read_statuses(deployment, timeout_s=timeout_s / 4))
    if state.on_yarn:
        from bdops.components.flink.collect.yarn import read_applications

        gates = readings is None or FOR_GATES in readings
        pressure = readings is None or not gates
        return read_applications(deployment, state, until=began + timeout_s, gates=gates, pressure=pressure)
    state = _read_cluster(deployment, state, began + timeout_s, readings)
    if readings is None or "logs" in readings:
        down = [name for name, serves in facts.serving(state).items() if serves is False]
        if down and (left_s := began + timeout_s - time.monotonic()) > 0:
            from bdops.collect.server_logs import read_logs

            state = replace(state, logs=read_logs(deployment, down, LOG_RULES, timeout_s=left_s))
    return state


def _expected(instance: Instance) -> ExpectedServer:
    role: Any = instance.process
    return ExpectedServer(name=instance.name, host=instance.host.name, role=role, rack=instance.host.rack)


def _read_cluster(
    deployment: Deployment, state: FlinkState, until: float, wanted: Collection[str] | None
) -> FlinkState:
    instances = {i.name: i for i in instances_with_role(deployment, JOBMANAGER)}
    jobmanagers = read_jobmanagers(list(instances.values()), timeout_s=(until - time.monotonic()) / 3)
    state = replace(state, jobmanagers=jobmanagers)
    ways_in = [(instances[jobmanager.name], jobmanager.setup) for jobmanager in jobmanagers if jobmanager.setup]
    if not ways_in:
        errors = [jobmanager.error for jobmanager in jobmanagers if jobmanager.answers is not False]
        why = NO_LEADER if NO_LEADER in errors else next(filter(None, errors), NO_RESPONSE)
        return replace(state, unread=dict.fromkeys((*LEADER_FIELDS, "leader"), why))
    # A standby that is cut off from the leader still reports its own configuration.
    failed = []
    for instance, setup in ways_in:
        through_leader = _read_through(instance, setup, deployment, state, until, wanted)
        if through_leader.jobs is not None:
            return through_leader
        failed.append(through_leader)
        missed = {instance.name: through_leader.unread["jobs"]}
        state = replace(state, jobmanagers=_marked(state.jobmanagers or (), missed))
    return replace(failed[0], jobmanagers=jobmanagers)


def _marked(jobmanagers: Sequence[JobManager], cut_off: Mapping[str, str | None]) -> tuple[JobManager, ...]:
    return tuple(
        replace(jobmanager, cut_off=cut_off.get(jobmanager.name, jobmanager.cut_off)) for jobmanager in jobmanagers
    )


def _cut_off(entry_point: Instance, jobmanagers: Sequence[Instance], timeout_s: float) -> dict[str, str | None]:
    """Return why each JobManager fails twice to reach the leader, or None. Empty if `entry_point` fails too."""

    def ask(instance: Instance) -> None:
        with Rest.of(instance, timeout_s=timeout_s) as rest:
            rest.get("/overview")

    tasks = {jobmanager.name: partial(ask, jobmanager) for jobmanager in jobmanagers}
    first = read_all(tasks, timeout_s=timeout_s)
    if entry_point.name in first.unread:
        return {}
    return dict.fromkeys(tasks) | dict(
        read_all({name: tasks[name] for name in first.unread}, timeout_s=timeout_s).unread
    )


def _read_through(
    entry_point: Instance,
    setup: Setup,
    deployment: Deployment,
    state: FlinkState,
    until: float,
    wanted: Collection[str] | None,
) -> FlinkState:
    """Add what the leader reports. If it reports no jobs, about half of the time is left."""
    jobmanagers = state.jobmanagers or ()
    for_gates = wanted is None or FOR_GATES in wanted
    left_s = until - time.monotonic()
    with Rest.of(entry_point, timeout_s=left_s / 2, until=until) as rest:
        tasks: dict[str, Callable[[], Any]] = {
            "jobs": partial(overview, rest),
            "taskmanagers": lambda: rest.get("/taskmanagers")["taskmanagers"],
            "stuck_results": partial(stuck_results, rest, setup),
            **({"leader": partial(leader_of, jobmanagers, timeout_s=min(3.0, left_s / 3))} if for_gates else {}),
        }
        pressure = wanted is None or not for_gates
        # Read in parallel with a short timeout. These are metrics that Flink has already fetched.
        tasks |= {"jvms": partial(metrics.jvms, rest)} if pressure else {}
        up = [
            other
            for other in instances_with_role(deployment, JOBMANAGER)
            if any(j.setup and j.name == other.name for j in jobmanagers)
        ]
        tasks |= (
            {"cut_off": partial(_cut_off, entry_point, up, min(request_timeout(PROBE_TIMEOUT_S), left_s / 5))}
            if len(up) > 1
            else {}
        )
        results = read_all(tasks, timeout_s=left_s / 2)
        marked = _marked(jobmanagers, results.values.get("cut_off", {}))
        state = replace(state, jvms=results.values.get("jvms"), jobmanagers=marked)
        jobs, now_ms = results.values.get("jobs", (None, None))
        taskmanagers = None
        if "taskmanagers" in results.values:
            registered = parse.taskmanagers(results.values["taskmanagers"], now_ms)
            taskmanagers = _matched(registered, instances_with_role(deployment, TASKMANAGER), until)
            taskmanagers = _with_jobs(rest, taskmanagers, until) if for_gates else taskmanagers
        if jobs:
            restarts = setup.restarts if for_gates else None
            jobs = with_details(rest, jobs, now_ms, until=until, restarts=restarts, pressure=pressure)
    leader, stuck = results.values.get("leader"), results.values.get("stuck_results")
    unread = {name: why for name, why in results.unread.items() if name not in ("jvms", "cut_off")}  # extras
    return replace(state, jobs=jobs, taskmanagers=taskmanagers, leader=leader, stuck_results=stuck, unread=unread)


def _with_jobs(rest: Rest, taskmanagers: Sequence[TaskManager], until: float) -> tuple[TaskManager, ...]:
    def jobs_on(target: TaskManager) -> tuple[str, ...]:
        if target.slots is not None and target.free_slots == target.slots:
            return ()
        slots = rest.get(f"/taskmanagers/{quote(target.id, safe=':')}")["allocatedSlots"]
        return tuple(slot["jobId"] for slot in slots)

    tasks = {taskmanager.id: partial(jobs_on, taskmanager) for taskmanager in taskmanagers}
    results = read_all(tasks, timeout_s=(until - time.monotonic()) / 3, at_once=AT_ONCE)
    return tuple(replace(taskmanager, jobs=results.values.get(taskmanager.id)) for taskmanager in taskmanagers)


def _matched(
    taskmanagers: Sequence[TaskManager], instances: Sequence[Instance], until: float
) -> tuple[TaskManager, ...]:
    """Match TaskManagers to instances. DNS is used only for names that do not match literally."""
    names = {i.name: {i.host.name, i.host.address, i.settings.server_name or i.host.name} for i in instances}
    matched = with_instances(taskmanagers, names, {})
    missing = names.keys() - {match.instance for match in matched}
    if not missing or all(match.instance for match in matched):
        return matched
    open_names = {i.host.address for i in instances if i.name in missing} | {t.host for t in matched if not t.instance}
    tasks = {name: partial(addresses_of, name) for name in open_names if name and not is_ip(name)}
    return with_instances(
        taskmanagers, names, read_all(tasks, timeout_s=(until - time.monotonic()) / 4, at_once=32).values
    )


def with_instances(
    taskmanagers: Sequence[TaskManager], names: Mapping[str, Collection[str]], addresses: Mapping[str, Collection[str]]
) -> tuple[TaskManager, ...]:
    """Assign each TaskManager the instance whose `names` include its host, or that shares an address with it."""
    known: dict[str, str] = {}
    for instance, aliases in names.items():
        known |= {word.lower(): instance for name in aliases for word in (name, *addresses.get(name, ()))}

    def instance_of(host: str) -> str | None:
        identities = [host, *addresses.get(host, ()), *(() if is_ip(host) else (host.partition(".")[0],))]
        return next((known[word.lower()] for word in identities if word.lower() in known), None)

    return tuple(replace(entry, instance=entry.host and instance_of(entry.host)) for entry in taskmanagers)
