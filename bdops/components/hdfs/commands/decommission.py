"""The commands `bdops hdfs decommission`, `maintenance` and `recommission`."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.help import Task
from bdops.cli.options import StateOption, parse_time
from bdops.cli.rolling import AcceptRisk, accepted_risks, plan_and_run
from bdops.cli.session import get_session

if TYPE_CHECKING:
    from bdops.cli.application import App
    from bdops.cli.session import Session
    from bdops.core.plan import Target

DataNodesArgument = Annotated[
    list[str], typer.Argument(metavar="DATANODE...", help="DataNodes, such as node3 or a pattern.")
]


def register(app: App) -> None:
    @app.command(task=Task.MOVE)
    def decommission(
        ctx: typer.Context,
        datanode: DataNodesArgument,
        stop: Annotated[
            bool, typer.Option("--stop", help="Stop the DataNodes once they hold no needed or open block.")
        ] = False,
        streams: Annotated[
            int | None,
            typer.Option(
                "--streams", min=1, max=1000, help="Replication streams per DataNode during the job (HDFS default: 2)."
            ),
        ] = None,
        set_replication: Annotated[
            int | None,
            typer.Option(
                "--set-replication",
                metavar="REPLICAS",
                min=2,
                help="Set this replication factor on files that need more DataNodes than would remain.",
            ),
        ] = None,
        state: StateOption = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Move all blocks off DataNodes to remove them.

        The command refuses a decommission that HDFS could never finish.

        Example: bdops hdfs decommission node3 --stop --reason 'lease is over'
        """
        session, accepted = get_session(ctx), accepted_risks(["hdfs"], accept_risk)
        run: Callable[..., None] = partial(_show_saved_plan, file=state) if state else _run
        run(session, datanode, "decommission", accepted, stop=stop, streams=streams, copies=set_replication)

    @app.command(task=Task.MOVE)
    def maintenance(
        ctx: typer.Context,
        datanode: DataNodesArgument,
        for_s: Annotated[
            float,
            typer.Option(
                "--for", metavar="TIME", parser=parse_time, help="How long the DataNodes may be down, such as 2h."
            ),
        ],
        state: StateOption = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Put DataNodes into maintenance mode.

        They may be down for that time without HDFS re-replicating their blocks. Repeat the command to extend it.

        Example: bdops hdfs maintenance node3 --for 2h --reason 'new memory'
        """
        run: Callable[..., None] = partial(_show_saved_plan, file=state) if state else _run
        run(get_session(ctx), datanode, "maintenance", accepted_risks(["hdfs"], accept_risk), for_s)

    @app.command(task=Task.MOVE)
    def recommission(ctx: typer.Context, datanode: DataNodesArgument) -> None:
        """Return DataNodes to service.

        Example: bdops hdfs recommission node3
        """
        _run(get_session(ctx), datanode, "recommission")


def _run(
    session: Session,
    selectors: Sequence[str],
    action: str,
    accepted: tuple[str, ...] = (),
    for_s: float | None = None,
    *,
    stop: bool = False,
    streams: int | None = None,
    copies: int | None = None,
) -> None:
    from bdops.components.hdfs.operations.decommission import steps
    from bdops.components.hdfs.operations.decommission.preview import preview_report
    from bdops.components.hdfs.operations.decommission.stop import targets_with_stop

    def targets(driver: Any, state: Any, names: Collection[str]) -> tuple[Target, ...]:
        fewer = driver.fewer(state, names, copies) if copies else None
        if stop:
            planned = targets_with_stop(state, names, driver.why_no_service, streams, fewer)
        else:
            planned = steps.targets(state, names, action, for_s, streams, fewer)
        if action != steps.RECOMMISSION and (report := preview_report(state, planned[0])).tables:
            session.show_first(report)
        return planned

    plan_and_run(session, "hdfs", ",".join(selectors), targets, command=session.command, options={"accepted": accepted})


def _show_saved_plan(
    session: Session,
    selectors: Sequence[str],
    action: str,
    accepted: tuple[str, ...] = (),
    for_s: float | None = None,
    *,
    file: Path,
    stop: bool = False,
    streams: int | None = None,
    copies: int | None = None,
) -> None:
    """Show the plan for a saved state."""
    from bdops.cli.saved_plan import show_plan
    from bdops.components.hdfs.commands.rebalance import select_saved_datanodes
    from bdops.components.hdfs.operations.decommission import preview, steps
    from bdops.components.hdfs.operations.decommission.stop import targets_with_stop

    state = session.state("hdfs", None, file)
    names = select_saved_datanodes(state, selectors)
    fewer = preview.replication_change(state, names, copies) if copies else None
    if stop:
        planned = targets_with_stop(state, names, lambda name: None, streams, fewer)
    else:
        planned = steps.targets(state, names, action, for_s, streams, fewer)
    reasons = preview.obstacles(state, planned[0])
    show_plan(
        session,
        planned,
        reasons,
        accepted,
        preview.preview_report(state, planned[0]),
        unseen=preview.describe_unchecked(state, action),
    )
