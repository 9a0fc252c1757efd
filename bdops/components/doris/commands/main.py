"""The `bdops doris` commands. None of them changes a cluster."""

from __future__ import annotations

from typing import Annotated

import typer

from bdops.cli.component import component_app, show_report
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.session import get_session

UNVERIFIED = "Not verified on a live cluster."

app = component_app("doris")
app.info.help = f"Inspect and check Doris.\n\n{UNVERIFIED} No command changes the cluster."
for shared in app.registered_commands:
    shared.help = (shared.help or "").replace("\n\nExample:", f"\n\n{UNVERIFIED}\n\nExample:")


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Show the status of each FE and BE.

    Not verified on a live cluster.

    Example: bdops doris status prod/doris
    """
    from bdops.components.doris.views import lists

    show_report(ctx, "doris", selector, state, frozenset({"figures"}), lists.status)


@app.command(reads=True)
def tablets(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    problems: Annotated[bool, typer.Option("--problems", help="Show only databases with unhealthy tablets.")] = False,
    state: StateOption = None,
) -> None:
    """Show tablet health and repairs by database.

    Not verified on a live cluster.

    Example: bdops doris tablets prod/doris --problems
    """
    from bdops.components.doris.collect.collector import EXAMPLES
    from bdops.components.doris.views import lists

    readings = frozenset({"databases", "repairs", "quotas", "views", "colocations", EXAMPLES})
    show_report(ctx, "doris", selector, state, readings, lists.tablets, only_problems=problems)


@app.command(reads=True)
def doctor(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """List settings and members left by maintenance.

    Changes nothing, and exits 6 if it finds any.

    Not verified on a live cluster.

    Example: bdops doris doctor prod/doris
    """
    from bdops.components.doris.views import lists
    from bdops.errors import ExitCode

    session = get_session(ctx)
    report = lists.stale_settings(session.state("doris", selector, state, frozenset()))
    session.show(report)
    if report.status == "warning":
        session.exit_code = ExitCode.CHANGES_PENDING
