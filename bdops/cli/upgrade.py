"""`bdops COMPONENT upgrade`, with `check`, `status` and `finalize`, for the components whose driver has an upgrader."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App, OwnCommandGroup
from bdops.cli.help import Task
from bdops.cli.options import SelectorArgument, parse_time
from bdops.cli.rolling import (
    AcceptRisk,
    Between,
    DetailedExitcode,
    MaxParallel,
    StopAfter,
    Waves,
    Within,
    accepted_risks,
    plan_and_run,
    require_valid_commands,
    window_seconds,
)
from bdops.cli.session import Session, get_session
from bdops.cli.snapshots import Destination, Snapshots
from bdops.errors import UsageError

if TYPE_CHECKING:
    from bdops.core.plan import Target
    from bdops.jobs.executor import Limits
    from bdops.upgrades.planning import UpgradePlan, UpgradeRequest
    from bdops.upgrades.upgrader import Upgrader

DEFAULT_SOAK_S = 60.0

To = Annotated[str, typer.Option("--to", metavar="VERSION", help="The new version, such as 4.3 or 4.3.1.")]
Install = Annotated[
    str,
    typer.Option(
        "--run",
        metavar="COMMAND",
        help="Installs the new version on a host whose server is stopped. {host} and {process} are filled in.",
    ),
]
Reinstall = Annotated[
    str | None,
    typer.Option("--undo", metavar="COMMAND", help="Installs the old version, after a failed step or in `jobs undo`."),
]
SoakFirst = Annotated[
    float | None,
    typer.Option(
        "--soak", metavar="TIME", parser=parse_time, help="Watch the checks after the first server (default: 1m)."
    ),
]
NoSnapshot = Annotated[bool, typer.Option("--no-snapshot", help="Take no snapshot first.")]


def add_upgrade(app: App, component: str, example: str, *, finalizes: bool = False) -> None:
    """Add `upgrade` to a component's application. `example` is a version for the help."""
    from bdops.registry import COMPONENTS

    title = COMPONENTS[component]
    group = App(cls=OwnCommandGroup, help=f"Run a rolling upgrade of {title}.", task=Task.RESTART)

    @group.command(
        help=f"Run a rolling upgrade of {title}.\n\nThe job runs the preflight, takes a snapshot, upgrades one server, "
        "watches the checks, and upgrades the others. Each must be healthy and report the new version. "
        "Servers that have the version are skipped."
        f"\n\nRelated commands: upgrade check, upgrade status{', upgrade finalize' if finalizes else ''}."
        f"\n\nExample: bdops {component} upgrade --to {example} --run 'sudo /opt/install {example}' --dry-run"
    )
    def upgrade(
        ctx: typer.Context,
        to: To,
        run: Install,
        selector: SelectorArgument = None,
        undo: Reinstall = None,
        soak: SoakFirst = None,
        destination: Destination = None,
        no_snapshot: NoSnapshot = False,
        waves: Waves = None,
        max_parallel: MaxParallel = None,
        canary: Annotated[bool, typer.Option("--canary", hidden=True, help="An upgrade always has one.")] = False,
        stop_after: StopAfter = None,
        only: Annotated[str | None, typer.Option("--only", metavar="WHICH", help="Filter as in `restart`.")] = None,
        within: Within = None,
        between: Between = None,
        accept_risk: AcceptRisk = None,
        detailed_exitcode: DetailedExitcode = False,
    ) -> None:
        from bdops.jobs.executor import Limits
        from bdops.upgrades.planning import UpgradeRequest

        session = get_session(ctx)
        if no_snapshot and destination:
            raise UsageError("--destination cannot be combined with --no-snapshot")
        accepted = accepted_risks([component], accept_risk)
        require_valid_commands(run, undo, accepted)
        request = UpgradeRequest(
            to=to,
            run=run,
            undo=undo,
            selected=None,
            accepted=accepted,
            with_snapshot=not no_snapshot,
            destination=destination,
            info=Snapshots(session, component).request_info(),
        )
        soak_s = DEFAULT_SOAK_S if soak is None else soak
        options = {"mode": waves or "auto", "max_parallel": max_parallel, "canary": True, "soak_s": soak_s}
        limits = Limits(stop_after=stop_after, within_s=window_seconds(session, within, between), accepted=accepted)
        _upgrade(session, component, selector, only, request, options, limits, detailed_exitcode=detailed_exitcode)

    @group.command(
        reads=True,
        help="Run the preflight of an upgrade.\n\nExits 0 for OK, 1 for warning, 2 for critical and 3 for unknown. "
        "An upgrade is refused while a result is critical or unknown."
        f"\n\nExample: bdops {component} upgrade check --to {example}",
    )
    def check(ctx: typer.Context, to: To, selector: SelectorArgument = None) -> None:
        _check(get_session(ctx), component, selector, to)

    @group.command(
        reads=True,
        help="Show each server's version and the upgrade's phase.\n\nAlso shows whether a rollback is possible."
        f"\n\nExample: bdops {component} upgrade status",
    )
    def status(ctx: typer.Context, selector: SelectorArgument = None) -> None:
        from bdops.upgrades.status import status_report

        session = get_session(ctx)
        with _reading(session, component, selector) as (upgrader, state):
            session.show(status_report(upgrader, state))

    if finalizes:

        @group.command(
            help="Finalize an upgrade, which ends its rollback.\n\nAll servers must run the new version. "
            f"The cluster's name must be typed.\n\nExample: bdops {component} upgrade finalize --dry-run"
        )
        def finalize(
            ctx: typer.Context,
            selector: SelectorArgument = None,
            accept_risk: AcceptRisk = None,
            detailed_exitcode: DetailedExitcode = False,
        ) -> None:
            accepted = accepted_risks([component], accept_risk)
            _finalize(get_session(ctx), component, selector, accepted, detailed_exitcode=detailed_exitcode)

    app.add_typer(group, name="upgrade")


@contextmanager
def _reading(session: Session, component: str, selector: str | None) -> Iterator[tuple[Upgrader[Any], Any]]:
    from bdops.cli.site import open_site

    deployment = session.deployment(component, selector)
    session.doing(f"reading {deployment.name}")
    with open_site(session, deployment.cluster, [component]) as site:
        driver: Any = site.drivers[component]
        yield driver.upgrader(), driver.read(timeout_s=session.timeout_s)


def _selected(session: Session, component: str, selector: str | None) -> Collection[str] | None:
    """Return the selected instances, or None if the selector names the whole deployment."""
    selection = session.selection(component, selector)
    return selection.names if len(selection.names) < len(selection.deployment.instances) else None


def _check(session: Session, component: str, selector: str | None, to: str) -> None:
    from bdops.diagnosis.survey import Survey
    from bdops.render.checks import show_survey
    from bdops.upgrades.preflight import preflight, restart_result

    session.monitoring = True
    with _reading(session, component, selector) as (upgrader, state):
        upgrade = upgrader.upgrade(state, to, _selected(session, component, selector))
        survey = Survey(
            (*preflight(upgrader, state, upgrade), restart_result(upgrader, state, upgrade)), state.taken_at
        )
    show_survey(survey, session.output, command=session.command, verbose=max(1, session.verbose))
    session.exit_code = survey.severity.exit_code


def _upgrade(
    session: Session,
    component: str,
    selector: str | None,
    only: str | None,
    request: UpgradeRequest,
    options: dict[str, Any],
    limits: Limits,
    *,
    detailed_exitcode: bool,
) -> None:
    from bdops.cli.job_runner import build_plan, run_planned, store
    from bdops.cli.restart_filter import filter_instances
    from bdops.cli.resume import resume_if_paused
    from bdops.cli.site import open_site
    from bdops.jobs.planning import Part
    from bdops.jobs.unfinished import unfinished_jobs
    from bdops.upgrades.planning import is_same_upgrade, plan_upgrade

    selection = session.selection(component, selector)
    deployment, command = selection.deployment, f"{component} upgrade"
    plans: list[UpgradePlan] = []

    def preparations(driver: Any, state: Any, names: Collection[str]) -> Sequence[Target]:
        plans.append(plan_upgrade(driver.upgrader(), state, site.instances, request))
        return plans[-1].preparations

    with open_site(session, deployment.cluster, [component]) as site:
        names = tuple(filter_instances(session, selection.names, deployment, only, site.pool).names)
        request = replace(request, selected=names if len(names) < len(deployment.instances) else None)
        unfinished = unfinished_jobs(store(), deployment.cluster)
        paused = next((u for u in unfinished if is_same_upgrade(u.plan, site.instances, request)), None)
        if paused and resume_if_paused(
            session,
            site,
            command,
            paused.instances,
            limits,
            detailed_exitcode=detailed_exitcode,
            commands=paused.restart_commands,
        ):
            return
        driver = site.drivers[component]
        first = Part(
            component=component, driver=driver, instances=deployment.instances, names=names, targets=preparations
        )
        servers = replace(first, targets=lambda driver, state, names: plans[-1].restarts, verb="restart")
        given = {**options, "accepted": request.accepted}
        planned = build_plan(session, site, command, [first, servers], given)
        plan = replace(planned.plan, consequences=(*plans[-1].notes, *planned.plan.consequences))
        run_planned(session, replace(planned, plan=plan), site, limits, detailed_exitcode=detailed_exitcode)


def _finalize(
    session: Session, component: str, selector: str | None, accepted: tuple[str, ...], *, detailed_exitcode: bool
) -> None:
    from bdops.cli.job_runner import confirm_by_name
    from bdops.jobs.executor import Limits
    from bdops.upgrades.planning import plan_finalization

    cluster = session.deployment(component, selector).cluster
    if _selected(session, component, selector) is not None:
        raise UsageError("an upgrade is finalized for the whole cluster", hint="Omit the selector.")
    warning = session.loss = "After this, no server can return to the old version."
    plan_and_run(
        session,
        component,
        selector,
        lambda driver, state, names: plan_finalization(driver.upgrader(), state),  # type: ignore[attr-defined]
        command=f"{component} upgrade finalize",
        options={"accepted": accepted},
        limits=Limits(accepted=accepted),
        detailed_exitcode=detailed_exitcode,
        ask=lambda: confirm_by_name(session, warning, "cluster", cluster),
    )
