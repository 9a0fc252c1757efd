"""The command `bdops hdfs disks`, which balances, adds and removes DataNode volumes."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.help import Task
from bdops.cli.options import StateOption
from bdops.cli.rolling import AcceptRisk, Between, Within, accepted_risks, plan_and_run, window_seconds
from bdops.cli.session import get_session
from bdops.components.hdfs.commands.rebalance import (
    Threshold,
    parse_bandwidth,
    select_datanodes,
    select_saved_datanodes,
)
from bdops.errors import UsageError

if TYPE_CHECKING:
    from bdops.cli.application import App
    from bdops.cli.session import Session
    from bdops.components.hdfs.operations.driver import HdfsDriver
    from bdops.components.hdfs.state import HdfsState
    from bdops.core.plan import Target


def _validate_paths(texts: list[str] | None) -> list[str] | None:
    from bdops.components.hdfs.operations.disks.rules import entry_directory

    for text in texts or ():
        if "," in text or not entry_directory(text).startswith("/"):
            raise typer.BadParameter(
                f"{text!r} is not a single absolute path, such as /data/4/hdfs or [SSD]/data/4/hdfs"
            )
    return texts


def register(app: App) -> None:
    @app.command(task=Task.MOVE)
    def disks(
        ctx: typer.Context,
        datanode: Annotated[
            list[str] | None, typer.Argument(metavar="[DATANODE]...", help="DataNodes (default: all).")
        ] = None,
        threshold: Threshold = 10,
        bandwidth: Annotated[
            int | None,
            typer.Option(
                "--bandwidth", metavar="RATE", parser=parse_bandwidth, help="Copy rate per DataNode (default: 10MiB/s)."
            ),
        ] = None,
        add: Annotated[
            list[str] | None,
            typer.Option(
                "--add",
                metavar="PATH",
                callback=_validate_paths,
                help="Add this volume instead of balancing. May be repeated.",
            ),
        ] = None,
        remove: Annotated[
            list[str] | None,
            typer.Option(
                "--remove",
                metavar="PATH",
                callback=_validate_paths,
                help="Remove this volume instead of balancing. May be repeated.",
            ),
        ] = None,
        within: Within = None,
        between: Between = None,
        state: StateOption = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Balance, add or remove the disks of DataNodes.

        The command lists the volumes, and balances them with the HDFS disk balancer.

        Example: bdops hdfs disks node3 --threshold 5% --dry-run
        """
        from bdops.components.hdfs.operations.disks.moves import round_rate
        from bdops.jobs.executor import Limits

        paths = [*(add or ()), *(remove or ())]
        if paths:
            _require_compatible_options(paths, datanode, bandwidth, state)
        session = get_session(ctx)
        rate = round_rate(bandwidth)
        accepted = accepted_risks(["hdfs"], accept_risk)
        if state:
            _show_saved_plan(session, state, datanode, threshold, rate, accepted)
            return
        chosen = select_datanodes(session, datanode or ["@datanode"])

        def targets(driver: Any, now: Any, names: Collection[str]) -> tuple[Target, ...]:
            if not paths:
                return _balance_targets(session, driver, now, chosen, threshold, rate)
            return tuple(driver.volume_changer().targets(chosen, add or (), remove or ()))

        selector, options = ",".join(datanode or ()) or None, {"accepted": accepted}
        limits = Limits(within_s=window_seconds(session, within, between), accepted=accepted)
        plan_and_run(session, "hdfs", selector, targets, command="hdfs disks", options=options, limits=limits)


def _balance_targets(
    session: Session, driver: HdfsDriver, now: HdfsState, chosen: tuple[str, ...], threshold: float, rate: int
) -> tuple[Target, ...]:
    """Show the volumes of these DataNodes, and return the targets that balance them."""
    from bdops.components.hdfs.operations.disks import balance
    from bdops.components.hdfs.operations.disks.moves import selected_datanodes, volumes_report

    targets = balance.targets(now, chosen, threshold, rate)
    live = selected_datanodes(now, chosen)
    session.show_first(volumes_report(live, driver.disk_balancer().paths(live), threshold, rate))
    return targets


def _require_compatible_options(
    paths: list[str], datanode: list[str] | None, bandwidth: int | None, state: Path | None
) -> None:
    """Raise UsageError where the other options do not fit --add and --remove."""
    from bdops.components.hdfs.operations.disks.rules import entry_directory

    if not datanode:
        raise UsageError("--add and --remove need a DataNode", hint="bdops hdfs disks node3 --add /data/4/hdfs")
    if bandwidth:
        raise UsageError("--add and --remove move nothing, and take no --bandwidth", hint="Omit --bandwidth.")
    if len({entry_directory(path) for path in paths}) < len(paths):
        raise UsageError("a volume is named twice", hint="To replace a disk, use --remove, replace it, then use --add.")
    if state:
        hint = "Use --dry-run instead of --state."
        raise UsageError("--add and --remove need the DataNode's directories, which a saved state lacks", hint=hint)


def _show_saved_plan(
    session: Session, file: Path, selectors: list[str] | None, threshold: float, rate: int, accepted: tuple[str, ...]
) -> None:
    """Show the volumes and the plan for a saved state."""
    from bdops.cli.saved_plan import show_plan
    from bdops.components.hdfs.operations.disks import balance, rules
    from bdops.components.hdfs.operations.disks.moves import plan_all, selected_datanodes, volumes_report
    from bdops.components.hdfs.state import name_of

    state = session.state("hdfs", None, file)
    chosen = select_saved_datanodes(state, selectors) or [name_of(state, d) for d in state.datanodes or ()]
    live = selected_datanodes(state, chosen)
    busy = {name: live[name] for name in plan_all(live, threshold)}
    reasons = (*rules.upgrade_obstacles(state), *rules.without_disk_balancer(busy)) if busy else ()
    show_plan(
        session,
        balance.targets(state, chosen, threshold, rate),
        reasons,
        accepted,
        volumes_report(live, {}, threshold, rate),
        unseen="whether the disk balancers are enabled and idle" if busy else None,
    )
