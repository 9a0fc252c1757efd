"""bdops trino: servers, queries and catalogs."""

from __future__ import annotations

from typing import Annotated

import typer

from bdops.cli.component import component_app, show_report
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.rolling import AcceptRisk, accepted_risks, plan_and_run
from bdops.cli.session import get_session

app = component_app("trino")


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Show each server's state, version, uptime and memory.

    Example: bdops trino status prod/trino
    """
    from bdops.components.trino.views import lists

    show_report(ctx, "trino", selector, state, frozenset({"servers", "nodes", "queries"}), lists.status)


@app.command(reads=True)
def queries(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    heavy: Annotated[
        bool, typer.Option("--heavy", help="Show only the ten with the most memory and CPU time.")
    ] = False,
    user: Annotated[
        str | None, typer.Option("--user", metavar="NAME", help="Show only this user's queries. May be a pattern.")
    ] = None,
    state: StateOption = None,
) -> None:
    """List the running and queued queries.

    Example: bdops trino queries --heavy
    """
    from bdops.components.trino.views import lists

    show_report(ctx, "trino", selector, state, frozenset({"queries"}), lists.queries, heavy=heavy, user=user)


@app.command(reads=True)
def failures(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """List recent query errors, with advice for each.

    Example: bdops trino failures
    """
    from bdops.components.trino.collect.collector import HISTORY
    from bdops.components.trino.views import lists

    show_report(ctx, "trino", selector, state, frozenset({"ended", HISTORY}), lists.failures)


@app.command(reads=True)
def catalogs(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    probe: Annotated[bool, typer.Option("--probe", help="List each catalog's schemas, and measure the time.")] = False,
    state: StateOption = None,
) -> None:
    """List the catalogs, and optionally probe them.

    Example: bdops trino catalogs --probe
    """
    from bdops.components.trino.collect.collector import NAMES_ONLY
    from bdops.components.trino.views import lists

    readings = frozenset({"catalogs" if probe else NAMES_ONLY})
    show_report(ctx, "trino", selector, state, readings, lists.catalogs, probed=probe)


@app.command()
def kill(
    ctx: typer.Context,
    query: Annotated[list[str], typer.Argument(metavar="QUERY...", help="The query IDs, as `queries` shows them.")],
    accept_risk: AcceptRisk = None,
) -> None:
    """Kill queries.

    Shows each query's owner, age and memory first. The owner's client receives the --reason.

    Example: bdops trino kill 20260301_120000_00042_abcde --reason 'cross join'
    """
    from bdops.components.trino.operations.kill import kill_targets

    session = get_session(ctx)
    message = "killed by an operator with bdops" + (f": {session.reason}" if session.reason else "")
    plan_and_run(
        session,
        "trino",
        None,
        lambda driver, state, names: kill_targets(state, query, message),
        command=session.command,
        # A restart that holds the cluster may be waiting for this very query.
        options={"beside": True, "accepted": accepted_risks(["trino"], accept_risk)},
    )
