"""`bdops flink job` and `bdops flink savepoint`."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.rolling import AcceptRisk, accepted_risks, plan_and_run
from bdops.cli.session import get_session
from bdops.cli.snapshots import Destination, Snapshots, snapshots_app
from bdops.errors import UsageError

if TYPE_CHECKING:
    from bdops.components.flink.snapshots.repository import SavepointRepository
    from bdops.components.flink.state import FlinkState
    from bdops.core.plan import Target
    from bdops.snapshots.planning import RequestInfo

LiveJob = Annotated[str, typer.Argument(metavar="FLINK_JOB", help="The job's name or ID.")]
Jar = Annotated[
    Path | None, typer.Option("--jar", metavar="FILE", help="The jar, on this machine (default: the inventory's).")
]
Parallelism = Annotated[
    int | None, typer.Option("--parallelism", min=1, help="The parallelism (default: the inventory's).")
]
DropState = Annotated[
    bool, typer.Option("--drop-state", help="Drop the state of operators that the jar no longer has.")
]


def register(app: App) -> None:
    job = App(help="Stop, start and upgrade jobs with their state.")
    app.add_typer(job, name="job")
    for command in (stop, start, upgrade):
        job.command()(command)
    savepoint = snapshots_app(app, "flink", "Flink's jobs", word="savepoint")
    savepoint.command()(create)
    savepoint.command()(drill)


def _change(
    ctx: typer.Context,
    command: str,
    selector: str | None,
    plan: Callable[[SavepointRepository, FlinkState, RequestInfo], Sequence[Target]],
    risks: list[str] | None = None,
    destination: str | None = None,
) -> None:
    session = get_session(ctx)
    request = Snapshots(session, "flink", selector).request_info()

    def targets(driver: Any, state: FlinkState, names: object) -> Sequence[Target]:
        return plan(driver.open_repository(destination), state, request)

    options = {"accepted": accepted_risks(["flink"], risks)}
    plan_and_run(session, "flink", selector, targets, command=f"flink {command}", options=options)


def stop(ctx: typer.Context, job: LiveJob, selector: SelectorArgument = None, accept_risk: AcceptRisk = None) -> None:
    """Stop a job with a savepoint.

    `job start` resumes from that savepoint.

    Example: bdops flink job stop orders --reason 'new schema'
    """
    from bdops.components.flink.snapshots.planning import plan_stop

    _change(
        ctx,
        "job stop",
        selector,
        lambda repository, state, request: plan_stop(repository, state, job, request),
        accept_risk,
    )


def start(
    ctx: typer.Context,
    job: Annotated[str, typer.Argument(metavar="FLINK_JOB", help="The job's name in the inventory.")],
    selector: SelectorArgument = None,
    source: Annotated[
        str | None,
        typer.Option(
            "--from",
            metavar="SAVEPOINT",
            help="A savepoint name, a path, or the ID of one of two runs (default: the newest state).",
        ),
    ] = None,
    fresh: Annotated[bool, typer.Option("--fresh", help="Start without any state.")] = False,
    jar: Jar = None,
    parallelism: Parallelism = None,
    drop_state: DropState = False,
    accept_risk: AcceptRisk = None,
) -> None:
    """Start a job from its newest state.

    Does nothing if the job is running. Waits until the job has written its first checkpoint.

    Example: bdops flink job start orders --dry-run
    """
    from bdops.components.flink.snapshots.planning import StartOptions, plan_start

    if source and fresh:
        raise UsageError("--from starts the job with state, and --fresh without", hint="Use only one of them.")
    options = StartOptions(jar=jar, parallelism=parallelism, drop_state=drop_state)
    _change(
        ctx,
        "job start",
        selector,
        lambda v, state, _: plan_start(v, state, job, options, source, fresh=fresh),
        accept_risk,
    )


def upgrade(
    ctx: typer.Context,
    job: LiveJob,
    selector: SelectorArgument = None,
    jar: Jar = None,
    parallelism: Parallelism = None,
    drop_state: DropState = False,
    accept_risk: AcceptRisk = None,
) -> None:
    """Replace a job with a new version, keeping its state.

    Tests the jar, stops the job with a savepoint, and starts the new version from it. The two never run at once.

    Example: bdops flink job upgrade orders --jar orders-2.1.jar
    """
    from bdops.components.flink.snapshots.planning import StartOptions, plan_upgrade

    options = StartOptions(jar=jar, parallelism=parallelism, drop_state=drop_state)
    _change(
        ctx,
        "job upgrade",
        selector,
        lambda v, state, request: plan_upgrade(v, state, job, options, request),
        accept_risk,
    )


def create(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    job: Annotated[
        list[str] | None,
        typer.Option("--job", metavar="FLINK_JOB", help="The job (default: all in the inventory). May be repeated."),
    ] = None,
    name: Annotated[str | None, typer.Option("--name", help="The savepoint's name (default: job and time).")] = None,
    destination: Destination = None,
) -> None:
    """Take a savepoint of each job, without stopping it.

    Example: bdops flink savepoint create --job orders
    """
    from bdops.components.flink.snapshots.planning import failed_jobs, plan_savepoints

    def plan(repository: SavepointRepository, state: FlinkState, request: RequestInfo) -> Sequence[Target]:
        get_session(ctx).leave_out({} if job else failed_jobs(state))
        return plan_savepoints(repository, state, job or (), name, request)

    _change(ctx, "savepoint create", selector, plan, None, destination)


def drill(
    ctx: typer.Context,
    savepoint: Annotated[
        str | None,
        typer.Argument(metavar="[SNAPSHOT]", help="The name, or a part of it (default: each job's newest)."),
    ] = None,
    selector: SelectorArgument = None,
    jar: Jar = None,
    parallelism: Parallelism = None,
    drop_state: DropState = False,
    accept_risk: AcceptRisk = None,
    destination: Destination = None,
) -> None:
    """Run a restore test of a savepoint.

    Starts a copy of the job with its `drill_args`, and cancels it once all tasks run. With --jar, it tests whether a
    new version can read the state.

    Example: bdops flink savepoint drill --jar orders-2.1.jar
    """
    from bdops.components.flink.snapshots.planning import StartOptions, plan_restore_tests

    options = StartOptions(jar=jar, parallelism=parallelism, drop_state=drop_state)
    _change(
        ctx,
        "savepoint drill",
        selector,
        lambda v, state, request: plan_restore_tests(v, state, savepoint, options, request),
        accept_risk,
        destination,
    )
