"""The arguments of the steps that stop, start and test a job. They are stored in plans."""

from __future__ import annotations

from dataclasses import dataclass

from bdops.snapshots.arguments import CreateArgs

TRY_JAR, STOP, START = "try-jar", "stop-with-savepoint", "start-job"


@dataclass(frozen=True, slots=True, kw_only=True)
class ListLocation:
    """The location of the savepoint list, which all these steps have."""

    destination: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Launch:
    """How to start a job. `job_id` is fixed at planning time, so Flink rejects a second submission.

    args: None refers to the job's `args` or `drill_args` in the inventory. They may hold passwords, so they are read
    at submission. Only plans of earlier releases contain the values.
    drop_state: skip state for which the jar has no operator, instead of failing.
    application: on YARN, the session. It is fixed too, since another session would accept the same ID.
    """

    job: str
    job_id: str
    jar: str
    sha256: str
    entry_class: str | None = None
    args: tuple[str, ...] | None = None
    parallelism: int | None = None
    drop_state: bool = False
    application: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Saving(CreateArgs):
    """A savepoint to take.

    folder: where Flink writes it.
    request: the seed of the trigger ID.
    last: no other job with this name is running, so a stop's savepoint is the newest state.
    beside: the IDs of the other running jobs with this name.
    then: what an upgrade starts after the stop.
    application: on YARN, the job's application.
    parallelism: the job's default parallelism, which `job start` uses again.
    """

    job: str
    job_id: str
    folder: str
    request: str
    last: bool = True
    beside: tuple[str, ...] = ()
    then: Launch | None = None
    application: str | None = None
    parallelism: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Starting:
    """A start from the listed savepoint `id`, from a `path`, or without state.

    older: why that is not the job's newest state, or None if it is.
    known: the IDs of the runs known at planning time. Any other run may have newer state.
    previous_run: the ID of the last known run. While Flink remembers it, Flink also remembers any later run.
    named: the operator chose the state with `--from`.
    """

    launch: Launch
    destination: str
    id: str | None = None
    path: str | None = None
    older: str | None = None
    known: tuple[str, ...] = ()
    previous_run: str | None = None
    named: bool = False
