"""bdops yarn: nodes, queues and applications; drain, undrain and kill."""

from __future__ import annotations

from collections.abc import Collection
from typing import Annotated, Any

import typer

from bdops.cli.component import component_app, show_report
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.rolling import AcceptRisk, accepted_risks, plan_and_run
from bdops.cli.session import get_session
from bdops.errors import UsageError

NodesArgument = Annotated[
    list[str], typer.Argument(metavar="INSTANCE...", help="Node names or patterns, such as node3.")
]
WORK = frozenset({"apps", "queues", "nodes", "totals"})

app = component_app("yarn")


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Show the ResourceManagers and cluster totals.

    Example: bdops yarn status prod/yarn
    """
    from bdops.components.yarn.views import reports

    readings = frozenset({"totals", "nodes", "nodemanagers", "figures"})
    show_report(ctx, "yarn", selector, state, readings, reports.status)


@app.command(reads=True)
def nodes(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """List nodes with their state, memory and health.

    Example: bdops yarn nodes prod/yarn
    """
    from bdops.components.yarn.views import reports

    show_report(ctx, "yarn", selector, state, frozenset({"nodes", "nodemanagers"}), reports.nodes)


@app.command(reads=True)
def queues(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """List queues with their capacity, usage and limits.

    Example: bdops yarn queues prod/yarn
    """
    from bdops.components.yarn.views import reports

    show_report(ctx, "yarn", selector, state, WORK, reports.queues)


@app.command(reads=True)
def apps(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    waiting: Annotated[bool, typer.Option("--waiting", help="List waiting applications, with the reason.")] = False,
    failed: Annotated[bool, typer.Option("--failed", help="List recently failed and killed applications.")] = False,
    queue: Annotated[str | None, typer.Option("--queue", metavar="QUEUE", help="Only in or below this queue.")] = None,
    user: Annotated[str | None, typer.Option("--user", metavar="NAME", help="Only applications of this user.")] = None,
    state: StateOption = None,
) -> None:
    """List running and waiting applications.

    Example: bdops yarn apps --waiting
    """
    from bdops.components.yarn.views import reports

    if waiting and failed:
        raise UsageError("--waiting and --failed cannot be combined", hint="Use one of them.")
    report = reports.failed_apps if failed else reports.waiting_apps if waiting else reports.apps
    show_report(ctx, "yarn", selector, state, WORK | {"ended"} if failed else WORK, report, queue, user)


@app.command()
def drain(ctx: typer.Context, node: NodesArgument, accept_risk: AcceptRisk = None) -> None:
    """Drain nodes gracefully.

    The nodes get no new containers. When their applications have finished, their NodeManagers exit.

    Example: bdops yarn drain node3 --reason 'new disk'
    """
    from bdops.components.yarn.operations.restart import plan_drain

    session = get_session(ctx)
    plan_and_run(
        session,
        "yarn",
        ",".join(node),
        lambda driver, state, names: plan_drain(state, names),
        command=session.command,
        options={"accepted": accepted_risks(["yarn"], accept_risk)},
    )


@app.command()
def undrain(ctx: typer.Context, node: NodesArgument) -> None:
    """Return draining or drained nodes to service.

    NodeManagers that have exited are started again.

    Example: bdops yarn undrain node3
    """
    from bdops.components.yarn.operations.restart import nodemanagers

    def targets(driver: Any, state: Any, names: Collection[str]) -> Any:
        return driver.undrain(state, nodemanagers(state, names))

    session = get_session(ctx)
    plan_and_run(session, "yarn", ",".join(node), targets, command=session.command)


@app.command()
def kill(
    ctx: typer.Context,
    application: Annotated[str, typer.Argument(metavar="APPLICATION", help="Application IDs, separated by commas.")],
    selector: SelectorArgument = None,
) -> None:
    """Kill applications.

    The plan shows each one's owner, queue, age and size. This also works while a drain waits for the application.

    Example: bdops yarn kill application_1767225600000_0042 --reason 'fills the queue'
    """
    from bdops.components.yarn.operations import kill

    session = get_session(ctx)
    plan_and_run(
        session,
        "yarn",
        selector,
        lambda driver, state, names: tuple(kill.targets(state, application.split(","), session.reason or "")),
        command=session.command,
        options={"beside": True},
    )
