"""`bdops flink job` and `bdops flink savepoint`: stop, start and upgrade a job with its state, and keep that state."""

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

LiveJob = Annotated[str, typer.Argument(metavar="FLINK_JOB", help="The job's name, or its id.")]
Jar = Annotated[
    Path | None, typer.Option("--jar", metavar="FILE", help="The jar, on this machine (default: the inventory's).")
]
Parallelism = Annotated[int | None, typer.Option("--parallelism", min=1, help="Instead of the inventory's.")]
DropState = Annotated[
    bool, typer.Option("--drop-state", help="Leave out the state of operators that the jar does not have any more.")
]


def register(app: App) -> None:
    """Give `bdops flink` these commands."""
    job = App(help="Stop, start and upgrade a job, without losing or doubling its state.")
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
    asked = Snapshots(session, "flink", selector).occasion()

    def targets(driver: Any, state: FlinkState, names: object) -> Sequence[Target]:
        return plan(driver.vault(destination), state, asked)

    options = {"accepted": accepted_risks(["flink"], risks)}
    plan_and_run(session, "flink", selector, targets, command=f"flink {command}", options=options)


def stop(ctx: typer.Context, job: LiveJob, selector: SelectorArgument = None, accept_risk: AcceptRisk = None) -> None:
    """Stop a job with a savepoint. `job start` goes on from there.

    Example: bdops flink job stop orders --reason 'new schema'
    """
    from bdops.components.flink.snapshots.planning import stopping

    _change(ctx, "job stop", selector, lambda vault, state, asked: stopping(vault, state, job, asked), accept_risk)


def start(
    ctx: typer.Context,
    job: Annotated[str, typer.Argument(metavar="FLINK_JOB", help="The job's name in the inventory.")],
    selector: SelectorArgument = None,
    source: Annotated[
        str | None,
        typer.Option(
            "--from",
            metavar="SAVEPOINT",
            help="A savepoint's name, a path, or the id of one of two jobs (default: its newest state).",
        ),
    ] = None,
    fresh: Annotated[bool, typer.Option("--fresh", help="Without any state, as at its first start.")] = False,
    jar: Jar = None,
    parallelism: Parallelism = None,
    drop_state: DropState = False,
    accept_risk: AcceptRisk = None,
) -> None:
    """Start a job from its newest state, unless it runs. It is done when the job has a checkpoint of its own.

    Example: bdops flink job start orders --dry-run
    """
    from bdops.components.flink.snapshots.planning import Wishes, starting

    if source and fresh:
        raise UsageError("--from starts the job with state, and --fresh without", hint="give one of them")
    wishes = Wishes(jar=jar, parallelism=parallelism, drop_state=drop_state)
    _change(
        ctx,
        "job start",
        selector,
        lambda v, state, _: starting(v, state, job, wishes, source, fresh=fresh),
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
    """Replace a job by a new version: try the jar, stop with a savepoint, start from it. There are never two.

    Example: bdops flink job upgrade orders --jar orders-2.1.jar
    """
    from bdops.components.flink.snapshots.planning import Wishes, upgrading

    wishes = Wishes(jar=jar, parallelism=parallelism, drop_state=drop_state)
    _change(ctx, "job upgrade", selector, lambda v, state, asked: upgrading(v, state, job, wishes, asked), accept_risk)


def create(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    job: Annotated[
        list[str] | None,
        typer.Option(
            "--job", metavar="FLINK_JOB", help="Which job (default: those of the inventory). May be repeated."
        ),
    ] = None,
    name: Annotated[str | None, typer.Option("--name", help="Its name (default: job and time).")] = None,
    destination: Destination = None,
) -> None:
    """Have jobs write a savepoint each, and note where it is. The jobs go on.

    Example: bdops flink savepoint create --job orders
    """
    from bdops.components.flink.snapshots.planning import creations, failed_jobs

    def plan(vault: SavepointRepository, state: FlinkState, asked: RequestInfo) -> Sequence[Target]:
        get_session(ctx).leave_out({} if job else failed_jobs(state))
        return creations(vault, state, job or (), name, asked)

    _change(ctx, "savepoint create", selector, plan, None, destination)


def drill(
    ctx: typer.Context,
    savepoint: Annotated[
        str | None,
        typer.Argument(metavar="[SNAPSHOT]", help="Its name, or a part of it (default: the newest of each job)."),
    ] = None,
    selector: SelectorArgument = None,
    jar: Jar = None,
    parallelism: Parallelism = None,
    drop_state: DropState = False,
    accept_risk: AcceptRisk = None,
    destination: Destination = None,
) -> None:
    """Prove a savepoint: start the job from it beside the real one, with its `drill_args`, and end it when it runs.

    With --jar it shows before an upgrade whether a new version can read the state.

    Example: bdops flink savepoint drill --jar orders-2.1.jar
    """
    from bdops.components.flink.snapshots.planning import Wishes, drilling

    wishes = Wishes(jar=jar, parallelism=parallelism, drop_state=drop_state)
    _change(
        ctx,
        "savepoint drill",
        selector,
        lambda v, state, asked: drilling(v, state, savepoint, wishes, asked),
        accept_risk,
        destination,
    )
