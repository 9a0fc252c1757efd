"""`bdops hdfs decommission`, `maintenance` and `recommission`: DataNodes out for good or for a while, and back."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.options import StateOption, parse_time
from bdops.cli.rolling import AcceptRisk, accepted_risks, plan_and_run
from bdops.cli.session import get_session

if TYPE_CHECKING:
    from bdops.cli.application import App
    from bdops.cli.session import Session
    from bdops.core.plan import Target

DataNodesArgument = Annotated[
    list[str], typer.Argument(metavar="DATANODE...", help="Which DataNodes: node3, or a pattern.")
]


def register(app: App) -> None:
    """Give `bdops hdfs` the commands that take DataNodes out and bring them back."""

    @app.command()
    def decommission(
        ctx: typer.Context,
        datanode: DataNodesArgument,
        stop: Annotated[
            bool, typer.Option("--stop", help="Stop them in the end, when no block is left there, open ones included.")
        ] = False,
        streams: Annotated[
            int | None,
            typer.Option(
                "--streams", min=1, max=1000, help="Blocks that a DataNode sends at once meanwhile (HDFS: 2)."
            ),
        ] = None,
        set_replication: Annotated[
            int | None,
            typer.Option(
                "--set-replication",
                metavar="COPIES",
                min=2,
                help="Give so many copies to files that want more than there would be DataNodes.",
            ),
        ] = None,
        state: StateOption = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Copy all blocks off DataNodes, and keep new ones off them. Refuses when HDFS would never be done with it.

        Example: bdops hdfs decommission node3 --stop --reason 'lease is over'
        """
        session, accepted = get_session(ctx), accepted_risks(["hdfs"], accept_risk)
        act: Callable[..., None] = partial(_show, file=state) if state else _carry_out
        act(session, datanode, "decommission", accepted, stop=stop, streams=streams, copies=set_replication)

    @app.command()
    def maintenance(
        ctx: typer.Context,
        datanode: DataNodesArgument,
        for_s: Annotated[
            float, typer.Option("--for", metavar="TIME", parser=parse_time, help="How long they may be down: 2h.")
        ],
        state: StateOption = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Let DataNodes be down for a while without HDFS copying all their blocks anew. Again: a new end.

        Example: bdops hdfs maintenance node3 --for 2h --reason 'new memory'
        """
        act: Callable[..., None] = partial(_show, file=state) if state else _carry_out
        act(get_session(ctx), datanode, "maintenance", accepted_risks(["hdfs"], accept_risk), for_s)

    @app.command()
    def recommission(ctx: typer.Context, datanode: DataNodesArgument) -> None:
        """Let DataNodes serve again that were decommissioned, or are in maintenance.

        Example: bdops hdfs recommission node3
        """
        _carry_out(get_session(ctx), datanode, "recommission")


def _carry_out(
    session: Session,
    words: Sequence[str],
    act: str,
    accepted: tuple[str, ...] = (),
    for_s: float | None = None,
    *,
    stop: bool = False,
    streams: int | None = None,
    copies: int | None = None,
) -> None:
    from bdops.components.hdfs.operations.decommission import steps
    from bdops.components.hdfs.operations.decommission.preview import outlook
    from bdops.components.hdfs.operations.decommission.stop import targets as targets_with_stop

    def targets(driver: Any, state: Any, names: Collection[str]) -> tuple[Target, ...]:
        fewer = driver.fewer(state, names, copies) if copies else None
        if stop:
            found = targets_with_stop(state, names, driver.why_no_service, streams, fewer)
        else:
            found = steps.targets(state, names, act, for_s, streams, fewer)
        if act != steps.RECOMMISSION and (told := outlook(state, found[0])).tables:
            session.show_first(told)
        return found

    plan_and_run(session, "hdfs", ",".join(words), targets, command=session.command, options={"accepted": accepted})


def _show(
    session: Session,
    words: Sequence[str],
    act: str,
    accepted: tuple[str, ...] = (),
    for_s: float | None = None,
    *,
    file: Path,
    stop: bool = False,
    streams: int | None = None,
    copies: int | None = None,
) -> None:
    """As `_carry_out`, as far as the plan, from a saved state."""
    from bdops.cli.saved_plan import show_plan
    from bdops.components.hdfs.commands.rebalance import in_saved_state
    from bdops.components.hdfs.operations.decommission import preview, steps
    from bdops.components.hdfs.operations.decommission.stop import targets as targets_with_stop

    state = session.state("hdfs", None, file)
    names = in_saved_state(state, words)
    fewer = preview.fewer(state, names, copies) if copies else None
    if stop:
        found = targets_with_stop(state, names, lambda name: None, streams, fewer)
    else:
        found = steps.targets(state, names, act, for_s, streams, fewer)
    reasons = preview.obstacles(state, found[0])
    show_plan(session, found, reasons, accepted, preview.outlook(state, found[0]), unseen=preview.unseen(state, act))
