"""bdops doris: what there is to see of a cluster. Nothing here changes one."""

from __future__ import annotations

from typing import Annotated

import typer

from bdops.cli.component import component_app
from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.session import get_session

UNVERIFIED = "Not verified on a live cluster."

app = component_app("doris")
app.info.help = f"Look at Doris. {UNVERIFIED} No command here changes anything: there is no restart, stop or start."
for shared in app.registered_commands:
    shared.help = (shared.help or "").replace("\n\nExample:", f"\n\n{UNVERIFIED}\n\nExample:")


@app.command(reads=True)
def status(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Each FE and BE: who is master, who is alive or behind, tablets, disks, compaction.

    Not verified on a live cluster.

    Example: bdops doris status prod/doris
    """
    from bdops.components.doris.views import lists

    session = get_session(ctx)
    session.show(lists.status(session.state("doris", selector, state, frozenset({"figures"}))))


@app.command(reads=True)
def tablets(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    problems: Annotated[
        bool, typer.Option("--problems", help="Only databases with tablets that are not healthy.")
    ] = False,
    state: StateOption = None,
) -> None:
    """The health of tablets by database, the first that are not healthy, and what Doris does about them.

    Not verified on a live cluster.

    Example: bdops doris tablets prod/doris --problems
    """
    from bdops.components.doris.collect.collector import EXAMPLES
    from bdops.components.doris.views import lists

    session = get_session(ctx)
    readings = frozenset({"databases", "repairs", "quotas", "views", "colocations", EXAMPLES})
    found = session.state("doris", selector, state, readings)
    session.show(lists.tablets(found, only_problems=problems))


@app.command(reads=True)
def doctor(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
    """Settings left on, open decommissions and forgotten members; exits 6 when it finds any. It mends nothing.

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
