"""bdops yarn: nodes, queues and applications; drain, undrain and kill."""

from __future__ import annotations

from collections.abc import Collection
from typing import Annotated, Any

import typer

from bdops.cli.component import component_app
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.rolling import AcceptRisk, accepted_risks, plan_and_run
from bdops.cli.session import get_session
from bdops.errors import UsageError

NodesArgument = Annotated[list[str], typer.Argument(metavar="INSTANCE...", help="Which nodes: node3, or a pattern.")]
WORK = frozenset({"apps", "queues", "nodes", "totals"})

app = component_app("yarn")


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """The ResourceManagers and which one is active; how many nodes, applications and how much memory.

    Example: bdops yarn status prod/yarn
    """
    from bdops.components.yarn.views import reports

    session = get_session(ctx)
    readings = frozenset({"totals", "nodes", "nodemanagers", "figures"})
    session.show(reports.status(session.state("yarn", selector, state, readings)))


@app.command(reads=True)
def nodes(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Each node's state, containers, memory and health; those that take no work first.

    Example: bdops yarn nodes prod/yarn
    """
    from bdops.components.yarn.views import reports

    session = get_session(ctx)
    session.show(reports.nodes(session.state("yarn", selector, state, frozenset({"nodes", "nodemanagers"}))))


@app.command(reads=True)
def queues(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Each queue's share, use and applications, and the limit that holds those that wait.

    Example: bdops yarn queues prod/yarn
    """
    from bdops.components.yarn.views import reports

    session = get_session(ctx)
    session.show(reports.queues(session.state("yarn", selector, state, WORK)))


@app.command(reads=True)
def apps(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    waiting: Annotated[bool, typer.Option("--waiting", help="Only those that wait, with why and what to do.")] = False,
    failed: Annotated[bool, typer.Option("--failed", help="Those that just failed or were killed, with why.")] = False,
    queue: Annotated[str | None, typer.Option("--queue", metavar="QUEUE", help="Only in or below this queue.")] = None,
    user: Annotated[str | None, typer.Option("--user", metavar="NAME", help="Only this user's.")] = None,
    state: StateOption = None,
) -> None:
    """The applications that run or wait, the largest first.

    Example: bdops yarn apps --waiting
    """
    from bdops.components.yarn.views import reports

    session = get_session(ctx)
    if waiting and failed:
        raise UsageError("--waiting and --failed are two lists", hint="give one of them")
    report = reports.failed_apps if failed else reports.waiting_apps if waiting else reports.apps
    session.show(report(session.state("yarn", selector, state, WORK | {"ended"} if failed else WORK), queue, user))


@app.command()
def drain(ctx: typer.Context, node: NodesArgument, accept_risk: AcceptRisk = None) -> None:
    """Give nodes no new containers, and wait until their applications have ended. Their NodeManagers then end.

    Example: bdops yarn drain node3 --reason 'new disk'
    """
    from bdops.components.yarn.operations.restart import draining

    session = get_session(ctx)
    plan_and_run(
        session,
        "yarn",
        ",".join(node),
        lambda driver, state, names: draining(state, names),
        command=session.command,
        options={"accepted": accepted_risks(["yarn"], accept_risk)},
    )


@app.command()
def undrain(ctx: typer.Context, node: NodesArgument) -> None:
    """Let draining or drained nodes work again, and start their NodeManagers where these have ended.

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
    application: Annotated[str, typer.Argument(metavar="APPLICATION", help="Its id; several with commas between.")],
    selector: SelectorArgument = None,
) -> None:
    """Kill an application. Shows its owner, queue, age and size first; works while a drain waits for it.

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
