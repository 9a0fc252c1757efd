"""What the steps are told that stop, start and prove a job."""

from __future__ import annotations

from dataclasses import dataclass

from bdops.snapshots.arguments import CreateArgs

TRY_JAR, STOP, START = "try-jar", "stop-with-savepoint", "start-job"


@dataclass(frozen=True, slots=True, kw_only=True)
class OfList:
    """Every such step: where the list of savepoints is. A start may be from none of them, so there is no id."""

    destination: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Launch:
    """How a job is started. `job_id` is chosen with the plan: Flink takes no second job with the same one.

    args: None, which refers to the job's `args` or `drill_args` in the inventory. They may hold passwords, so they are
    read when the job is submitted. Only plans of earlier releases have the values.
    drop_state: state for which the jar has no operator is left out, instead of failing the start.
    application: on YARN, the session. It is chosen with the plan too: another one would take the same id again.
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
    """A savepoint of a job. `folder` is where Flink writes it. `then`: what an upgrade starts after the stop.

    request: of this the id of the request to Flink is made. last: no other job of its name runs, so that a
    stop's savepoint is the newest state. beside: the ids of those that do. application: on YARN, the job's.
    parallelism: the job's default parallelism, with which `job start` starts it again.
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
    """A start from the savepoint `id` of the list in `destination`, or from a `path`, or (neither) without state.

    older: why that is not the job's newest state; None where it is.
    known: the ids of the job's runs that the plan knew of. Any other one may have newer state.
    previous_run: the id of the last known run. While Flink remembers it, Flink also remembers any later run.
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
