"""The faults of the lab's Flink."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.flink import facts
from bdops.components.flink.lab import servers as flink
from bdops.components.flink.settings import JOBMANAGER, TASKMANAGER
from bdops.components.flink.state import FlinkState
from bdops.lab.recipe import Faults

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

FAULTS = Faults()
SHOW_S = 120
BLOCKED_CHECKPOINTS = 2000
"""Enough for an hour, at one checkpoint every two seconds."""
FILLER = "filler"


def state_of(lab: Lab, *readings: str) -> FlinkState:
    from bdops.components.flink.collect.collector import read_state

    return read_state(lab.deployment("flink"), timeout_s=10, readings=frozenset(readings))


def _await(lab: Lab, what: str, is_so: Callable[[set[str]], bool]) -> None:
    """Wait until the failing checks are as wanted. Most faults appear only after a while."""
    from bdops.components.flink.component import COMPONENT

    overrides = lab.deployment("flink").checks

    def look() -> bool:
        results = run_checks(COMPONENT.checks, state_of(lab, "savepoints"), component="flink", overrides=overrides)
        return is_so({result.code for result in results if result.severity is not Severity.OK})

    lab.wait(what, look, SHOW_S)


def await_shown(lab: Lab, code: str) -> None:
    _await(lab, f"{code} to show", lambda codes: code in codes)


def heal(lab: Lab, target: str | None) -> None:
    """Remove all faults, start the stopped servers, and wait until all checks pass."""
    for name in ("fail", "slow", "slow-checkpoints"):
        _switch(lab, name).unlink(missing_ok=True)
    for file in flink.shared(lab, "checkpoints").glob("*/chk-*"):
        if file.is_file():
            file.unlink()
    for host in flink.ZOOKEEPER_HOSTS:
        lab.start(flink.ZOOKEEPER, host)
    for role, hosts in flink.HOSTS.items():
        for host in hosts:
            lab.start(role, host)
    lab.wait("a leader", lambda: flink.live_jobs(lab) is not None, flink.START_S)
    ours = _extra_jobs(lab)
    for job in flink.live_jobs(lab):
        if job["jid"] in (ours.read_text() if ours.exists() else ""):
            _cancel(lab, job["jid"])
    ours.unlink(missing_ok=True)
    flink.start(lab, lab.say)
    _await(lab, "the checks to find nothing", lambda codes: not codes)


def _switch(lab: Lab, name: str) -> Path:
    """Return a file that makes the job misbehave. See Counting.java."""
    return flink.shared(lab, flink.JOB) / name


def _extra_jobs(lab: Lab) -> Path:
    return flink.shared(lab, FILLER) / "ids"


def _submit_extra(lab: Lab, name: str, parallelism: int) -> None:
    id = flink.submit(lab, [name, str(flink.shared(lab, FILLER))], parallelism)
    with _extra_jobs(lab).open("a") as ids:
        ids.write(f"{id}\n")


def _cancel(lab: Lab, id: str) -> None:
    with flink.rest(lab) as jobmanager:
        jobmanager.call("PATCH", f"/jobs/{id}?mode=cancel")
    lab.wait("the job to end", lambda: id not in {job["jid"] for job in flink.live_jobs(lab)}, 60)


def _busy_host(lab: Lab, target: str | None) -> str:
    busiest = min(facts.working_taskmanagers(state_of(lab)), key=lambda candidate: candidate.free_slots or 0)
    return lab.host_of(target, facts.short_name(busiest.instance or "node3").partition("/")[0])


@FAULTS.add("flink-taskmanager-killed", shows=("FLINK_TASKMANAGERS",), heal=heal)
def kill_taskmanager(lab: Lab, target: str | None) -> None:
    """Kill a TaskManager (default: one with tasks)."""
    lab.kill(TASKMANAGER, _busy_host(lab, target))
    await_shown(lab, "FLINK_TASKMANAGERS")


@FAULTS.add("flink-taskmanager-hangs", shows=("FLINK_TASKMANAGERS",), heal=heal)
def pause_taskmanager(lab: Lab, target: str | None) -> None:
    """Pause a TaskManager, as in a long garbage collection (default: one with tasks)."""
    lab.pause(TASKMANAGER, _busy_host(lab, target))
    await_shown(lab, "FLINK_TASKMANAGERS")


@FAULTS.add("flink-jobmanager-killed", shows=("FLINK_JOBMANAGER",), heal=heal)
def kill_jobmanager(lab: Lab, target: str | None) -> None:
    """Kill a JobManager (default: the standby)."""
    leader = state_of(lab, "leader").leader or ""
    lab.kill(JOBMANAGER, lab.host_of(target, "node1" if "/node2/" in leader else "node2"))


@FAULTS.add("flink-no-leader", shows=("FLINK_JOBMANAGER",), heal=heal)
def kill_zookeeper(lab: Lab, target: str | None) -> None:
    """Break ZooKeeper's quorum, so that no JobManager leads."""
    for host in flink.ZOOKEEPER_HOSTS[1:]:
        lab.kill(flink.ZOOKEEPER, host)
    await_shown(lab, "FLINK_JOBMANAGER")


@FAULTS.add("flink-checkpoints-fail", shows=("FLINK_CHECKPOINT_AGE",), heal=heal)
def block_checkpoints(lab: Lab, target: str | None) -> None:
    """Make the job's checkpoints fail.

    Files block the names of its next checkpoint directories, since permissions do not stop root.
    """
    id = flink.live_jobs(lab)[0]["jid"]
    last = flink.ask(lab, f"/jobs/{id}/checkpoints")["latest"]["completed"]["id"]
    for number in range(last + 1, last + BLOCKED_CHECKPOINTS):
        (flink.shared(lab, "checkpoints") / id / f"chk-{number}").touch()
    await_shown(lab, "FLINK_CHECKPOINT_AGE")


@FAULTS.add("flink-checkpoints-slow", shows=("FLINK_CHECKPOINT_SLOW",), heal=heal)
def slow_checkpoints(lab: Lab, target: str | None) -> None:
    """Make each checkpoint take more than half of its timeout."""
    _switch(lab, "slow-checkpoints").touch()
    await_shown(lab, "FLINK_CHECKPOINT_SLOW")


@FAULTS.add("flink-job-fails", shows=("FLINK_JOB_RESTARTING",), heal=heal)
def fail_job(lab: Lab, target: str | None) -> None:
    """Make the job throw an exception repeatedly."""
    _switch(lab, "fail").touch()
    await_shown(lab, "FLINK_JOB_RESTARTING")


@FAULTS.add("flink-slow-sink", shows=("FLINK_BACKPRESSURE",), heal=heal)
def slow_sink(lab: Lab, target: str | None) -> None:
    """Slow the job's sink to a fiftieth of its source's rate."""
    _switch(lab, "slow").touch()
    await_shown(lab, "FLINK_BACKPRESSURE")


@FAULTS.add("flink-no-slots", shows=("FLINK_SLOTS",), heal=heal)
def take_slots(lab: Lab, target: str | None) -> None:
    """Submit a job that needs more slots than there are."""
    _submit_extra(lab, FILLER, flink.SLOTS * len(flink.HOSTS[TASKMANAGER]))
    await_shown(lab, "FLINK_SLOTS")


@FAULTS.add("flink-job-twice", shows=("FLINK_JOB_MISSING",), heal=heal)
def submit_twice(lab: Lab, target: str | None) -> None:
    """Submit the job a second time."""
    _submit_extra(lab, flink.JOB, 1)
    await_shown(lab, "FLINK_JOB_MISSING")
