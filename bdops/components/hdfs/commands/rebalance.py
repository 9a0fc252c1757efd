"""The command `bdops hdfs rebalance`, which runs the HDFS balancer."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from fnmatch import fnmatchcase
from functools import partial
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.options import SelectorArgument, StateOption
from bdops.cli.rolling import AcceptRisk, Between, Within, accepted_risks, plan_and_run, window_seconds
from bdops.cli.session import get_session
from bdops.core.units import format_list, parse_rate
from bdops.errors import StateUnknown, UsageError

if TYPE_CHECKING:
    from bdops.cli.application import App
    from bdops.cli.session import Session
    from bdops.components.hdfs.operations.rebalance.bandwidth import RequestedBandwidth
    from bdops.components.hdfs.operations.rebalance.imbalance import BalanceGoal
    from bdops.components.hdfs.state import HdfsState
    from bdops.core.plan import Target


def parse_bandwidth(text: str | int) -> int:
    """Parse a rate to bytes per second."""
    try:
        rate = text if isinstance(text, int) else parse_rate(text)
    except ValueError as e:
        raise typer.BadParameter(str(e)) from None
    if rate <= 0:
        raise typer.BadParameter("the rate must be positive, such as 50MB/s")
    return rate


def parse_threshold(text: str | float) -> float:
    """Parse a percentage such as `5` or `5%`."""
    with suppress(ValueError):
        if 1 <= (percent := float(str(text).removesuffix("%"))) <= 100:
            return percent
    raise typer.BadParameter(f"{text!r} is not a percentage from 1 to 100, such as 5%")


def _validate_bandwidth(text: str | None) -> str | None:
    if text not in (None, "auto"):
        parse_bandwidth(str(text))
    return text


Threshold = Annotated[
    float,
    typer.Option(
        "--threshold", metavar="PERCENT", parser=parse_threshold, help="Allowed deviation from the average usage."
    ),
]


def register(app: App) -> None:
    @app.command()
    def rebalance(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        threshold: Threshold = 10,
        bandwidth: Annotated[
            str | None,
            typer.Option(
                "--bandwidth",
                metavar="RATE",
                callback=_validate_bandwidth,
                help="Bandwidth per DataNode, such as 50MB/s, or auto (default: unchanged).",
            ),
        ] = None,
        source: Annotated[
            list[str] | None,
            typer.Option(
                "--source", metavar="DATANODE", help="Move blocks only from these DataNodes. May be repeated."
            ),
        ] = None,
        target: Annotated[
            list[str] | None,
            typer.Option("--target", metavar="DATANODE", help="Move blocks only to these DataNodes. May be repeated."),
        ] = None,
        within: Within = None,
        between: Between = None,
        accept_risk: AcceptRisk = None,
        state: StateOption = None,
    ) -> None:
        """Balance disk usage across DataNodes.

        The command runs the HDFS balancer on a cluster host, and explains why if it cannot move anything.

        Example: bdops hdfs rebalance --threshold 5% --bandwidth auto --between 22:00-06:00
        """
        from bdops.components.hdfs.operations.rebalance.balancer import READINGS
        from bdops.components.hdfs.operations.rebalance.imbalance import BalanceGoal
        from bdops.components.hdfs.operations.rebalance.report import plan_report
        from bdops.jobs.executor import Limits

        session = get_session(ctx)
        wanted: RequestedBandwidth = (
            None if bandwidth is None else "auto" if bandwidth == "auto" else parse_bandwidth(bandwidth)
        )
        saved = session.state("hdfs", selector, state, READINGS) if state else None
        named = partial(select_saved_datanodes, saved) if saved else partial(select_datanodes, session)
        aim = BalanceGoal(threshold=threshold, sources=named(source), targets=named(target))
        brief = session.output == "table" and not session.verbose
        if saved:
            session.show(plan_report(saved, aim, wanted if isinstance(wanted, int) else None, brief=brief))
            return
        accepted = accepted_risks(["hdfs"], accept_risk)
        limits = Limits(within_s=window_seconds(session, within, between), accepted=accepted)
        targets = _target_planner(session, selector, aim, wanted, brief=brief)
        options = {"accepted": accepted}
        plan_and_run(session, "hdfs", selector, targets, command="hdfs rebalance", options=options, limits=limits)


def _target_planner(
    session: Session, selector: str | None, aim: BalanceGoal, wanted: RequestedBandwidth, *, brief: bool
) -> Callable[[Any, Any, Collection[str]], tuple[Target, ...]]:
    """Return a function that plans the balancer's targets for a live state, and shows the report first."""
    from bdops.components.hdfs.operations.rebalance.bandwidth import Bandwidth
    from bdops.components.hdfs.operations.rebalance.report import plan_report
    from bdops.core.review import Review
    from bdops.render.figures import save_report

    rate = wanted if isinstance(wanted, int) else None
    if rate is None:
        with suppress(StateUnknown):  # The plan then says that the duration is unknown.
            rate, _ = Bandwidth(session.deployment("hdfs", selector)).now()

    def targets(driver: Any, now: Any, names: Collection[str]) -> tuple[Target, ...]:
        planned: tuple[Target, ...] = driver.balancer().targets(now, aim, wanted, rate)
        slower = "files stay available while their blocks move, but reads and writes may be slower"
        session.review = Review(figures=save_report(plan_report(now, aim, rate, brief=False)), consequences=(slower,))
        session.show_first(plan_report(now, aim, rate, brief=brief))
        return planned

    return targets


def select_datanodes(session: Session, selectors: Sequence[str] | None) -> tuple[str, ...]:
    """Return the DataNodes that these selectors name. Raises UsageError if there is none."""
    if not selectors:
        return ()
    selection = session.selection("hdfs", ",".join(selectors))
    named = frozenset(selection.names)
    datanodes = tuple(i.name for i in selection.deployment.instances if i.name in named and "datanode" in i.roles)
    if not datanodes:
        raise UsageError(f"no DataNode matches {', '.join(selectors)}", hint="bdops hdfs datanodes")
    return datanodes


def select_saved_datanodes(state: HdfsState, patterns: Sequence[str] | None) -> tuple[str, ...]:
    """Return the DataNodes of a saved state that match by host, name or address. Raises UsageError."""
    datanodes, selected = state.expected_of("datanode"), []
    aliases = {e.name: (e.host, e.name, e.address, f"{e.host}/datanode") for e in datanodes}
    for pattern in (pattern for argument in patterns or () for pattern in argument.split(",")):
        if not (matches := [name for name in aliases if any(fnmatchcase(alias, pattern) for alias in aliases[name])]):
            raise UsageError(
                f"the state has no DataNode {pattern}", hint=f"It has {format_list(e.host for e in datanodes)}."
            )
        selected += matches
    return tuple(dict.fromkeys(selected))
