"""The restart, stop, start and can-stop commands of every component.

The job engine is imported only when one of them runs.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.options import SelectorArgument, StateOption, parse_time
from bdops.cli.session import get_session
from bdops.errors import Refused, UsageError

if TYPE_CHECKING:
    from bdops.cli.application import App
    from bdops.cli.session import Session
    from bdops.core.model import Instance
    from bdops.core.plan import Target
    from bdops.core.restart_command import RestartCommand
    from bdops.jobs.executor import Limits
    from bdops.jobs.launch import Site
    from bdops.plugin.driver import Driver

WAVES = ("auto", "serial", "rack")


def _waves(text: str | None) -> str | None:
    if text is not None and text not in WAVES:
        raise typer.BadParameter(f"{text!r} is not one of {', '.join(WAVES)}")
    return text


Waves = Annotated[
    str | None,
    typer.Option(
        "--waves",
        callback=_waves,
        metavar="MODE",
        help="auto (as many at once as is safe), serial or rack (default: auto).",
    ),
]
MaxParallel = Annotated[int | None, typer.Option("--max-parallel", min=1, help="Maximum number of instances per wave.")]
Canary = Annotated[bool, typer.Option("--canary", help="Start with a wave of one instance.")]
StopAfter = Annotated[int | None, typer.Option("--stop-after", min=1, help="Pause after this number of instances.")]
Only = Annotated[
    str | None,
    typer.Option(
        "--only",
        metavar="WHICH",
        help="Filter the instances: stale (changed configuration), not-restarted-since=TIME, or a selector.",
    ),
]
Within = Annotated[
    float | None,
    typer.Option(
        "--within", metavar="TIME", parser=parse_time, help="Start only the waves that will end within this time."
    ),
]
Between = Annotated[
    str | None,
    typer.Option("--between", metavar="TIMES", help="Run only between these times of day: 23:00-05:00."),
]
AcceptRisk = Annotated[
    list[str] | None, typer.Option("--accept-risk", metavar="CODE", help="Override this safety rule. May be repeated.")
]
Run = Annotated[
    str | None,
    typer.Option(
        "--run",
        metavar="COMMAND",
        help="Run this shell command on each host while its server is stopped. {host} and {process} are filled in.",
    ),
]
Undo = Annotated[
    str | None,
    typer.Option(
        "--undo", metavar="COMMAND", help="The command that reverts --run, after a failure or in `jobs undo`."
    ),
]
Soak = Annotated[
    float | None,
    typer.Option(
        "--soak", metavar="TIME", parser=parse_time, help="Wait after the first wave, and pause if a check gets worse."
    ),
]
DetailedExitcode = Annotated[
    bool, typer.Option("--detailed-exitcode", help="With --dry-run: exit 6 if changes are pending.")
]


def add_verbs(app: App, component: str, title: str) -> None:
    """Add restart, stop and start to a component's application."""

    @app.command(
        help=f"Run a rolling restart of {title}.\n\nInstances restart in waves that keep the service available. "
        f"Each must be healthy before the next wave."
        f"\n\nExample: bdops {component} restart prod/{component} --dry-run"
    )
    def restart(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        run: Run = None,
        undo: Undo = None,
        soak: Soak = None,
        waves: Waves = None,
        max_parallel: MaxParallel = None,
        canary: Canary = False,
        stop_after: StopAfter = None,
        only: Only = None,
        within: Within = None,
        between: Between = None,
        accept_risk: AcceptRisk = None,
        detailed_exitcode: DetailedExitcode = False,
    ) -> None:
        roll(
            get_session(ctx),
            component,
            "restart",
            selector,
            run=run,
            undo=undo,
            soak_s=soak,
            waves=waves or "auto",
            max_parallel=max_parallel,
            canary=canary,
            stop_after=stop_after,
            only=only,
            within_s=window_seconds(get_session(ctx), within, between),
            accepted=accepted_risks([component], accept_risk),
            detailed_exitcode=detailed_exitcode,
        )

    @app.command(
        help=f"Stop {title} instances safely.\n\nThe safety checks are the same as for a restart."
        f"\n\nExample: bdops {component} stop node3 --reason 'new disk'"
    )
    def stop(
        ctx: typer.Context,
        selector: Annotated[str, typer.Argument(metavar="SELECTOR", help="The instances to stop.")],
        accept_risk: AcceptRisk = None,
    ) -> None:
        roll(get_session(ctx), component, "stop", selector, accepted=accepted_risks([component], accept_risk))

    @app.command(help=f"Start instances and wait until they are healthy.\n\nExample: bdops {component} start node3")
    def start(
        ctx: typer.Context,
        selector: Annotated[str, typer.Argument(metavar="SELECTOR", help="The instances to start.")],
        accept_risk: AcceptRisk = None,
    ) -> None:
        roll(get_session(ctx), component, "start", selector, accepted=accepted_risks([component], accept_risk))


def add_can_stop(app: App, component: str) -> None:
    """Add can-stop to a component's application."""

    @app.command(
        "can-stop",
        reads=True,
        help="Test whether instances can be stopped safely now."
        "\n\nLists everything that the stop would harm. Exits 0 for yes, 1 for not yet, 2 for no and 3 for unknown."
        f"\n\nExample: bdops {component} can-stop node3 --max",
    )
    def can_stop(
        ctx: typer.Context,
        instances: Annotated[
            list[str] | None,
            typer.Argument(metavar="[INSTANCE]...", help="The instances to test. With --max, the default is all."),
        ] = None,
        largest: Annotated[bool, typer.Option("--max", help="Find the largest subset that can stop together.")] = False,
        accept_risk: AcceptRisk = None,
        state: StateOption = None,
    ) -> None:
        from bdops.cli.can_stop import answer_can_stop

        answer_can_stop(
            get_session(ctx),
            component,
            instances or [],
            largest=largest,
            accepted=accepted_risks([component], accept_risk),
            file=state,
        )


def roll(
    session: Session,
    component: str,
    verb: str,
    selector: str | None,
    *,
    run: str | None = None,
    undo: str | None = None,
    soak_s: float | None = None,
    waves: str = "auto",
    max_parallel: int | None = None,
    canary: bool = False,
    stop_after: int | None = None,
    only: str | None = None,
    within_s: float | None = None,
    accepted: tuple[str, ...] = (),
    detailed_exitcode: bool = False,
) -> None:
    """Plan, confirm and run a restart, stop or start of the selected instances."""
    from bdops.core.restart_command import shell_command
    from bdops.jobs.executor import Limits

    require_valid_commands(run, undo, accepted)

    def targets(driver: Driver[Any], state: Any, names: Collection[str]) -> Sequence[Target]:
        return driver.targets(state, names, verb)

    plan_and_run(
        session,
        component,
        selector,
        targets,
        command=f"{component} {verb}",
        verb=verb,
        only=only,
        options={"mode": waves, "max_parallel": max_parallel, "canary": canary, "accepted": accepted, "soak_s": soak_s},
        restart_command=partial(shell_command, run, undo) if run else None,
        limits=Limits(stop_after=stop_after, within_s=within_s, accepted=accepted),
        detailed_exitcode=detailed_exitcode,
    )


def require_valid_commands(run: str | None, undo: str | None, accepted: Collection[str]) -> None:
    """Validate `--run` and `--undo`. Raises UsageError, or Refused for a secret or a reboot."""
    from bdops.core.command_risks import requests_reboot, require_no_secret

    if undo is not None and run is None:
        raise UsageError("--undo needs --run", hint="To undo an earlier job, run `bdops jobs undo JOB`.")
    for option, text in (("--run", run), ("--undo", undo)):
        if text is None:
            continue
        if not text.strip():
            raise UsageError(f"{option} is empty")
        require_no_secret(text.split(), accepted)
        if requests_reboot([text]):
            raise Refused(
                f"the command of {option} seems to reboot the host, which would stop its other servers too",
                hint="Reboot hosts with `bdops host maintain SELECTOR --reboot`.",
                code="COMMAND_REBOOTS",
            )


def window_seconds(session: Session, within_s: float | None, between: str | None) -> float | None:
    """Return the seconds left in the window of `--within` and `--between`, or None without either.

    Raises UsageError for an invalid window, and Refused outside the window unless this is a dry run.
    """
    if between is None:
        return within_s
    from bdops.core.times import parse_window
    from bdops.core.units import format_duration

    try:
        window = parse_window(between)
    except ValueError as e:
        raise UsageError(f"--between {e}") from None
    now = datetime.now(UTC)
    left_s = window.left_s(now)
    if left_s is None and session.dry_run:
        session.say(f"the window {window} is closed now. It opens in {format_duration(window.opens_in_s(now))}")
        return 0.0
    if left_s is None:
        raise Refused(
            f"it is {now.astimezone():%H:%M}, outside the window {window}: nothing was done",
            hint=f"The window opens in {format_duration(window.opens_in_s(now))}.",
            code="WINDOW_CLOSED",
        )
    return left_s if within_s is None else min(left_s, within_s)


def accepted_risks(components: Sequence[str], codes: Collection[str] | None) -> tuple[str, ...]:
    """Validate the rules of `--accept-risk`. Raises UsageError for a rule that these components do not have."""
    if not codes:
        return ()
    from difflib import get_close_matches

    from bdops.core.loss import LOSS_RULES
    from bdops.registry import component as component_of

    known = {rule: meaning for name in components for rule, meaning in component_of(name).gate_rules.items()}
    known |= LOSS_RULES
    if not known.keys() >= set(codes):
        from bdops.upgrades.preflight import acceptable_rules

        known |= {rule: meaning for name in components for rule, meaning in acceptable_rules(name).items()}
    for code in codes:
        if code not in known:
            near = get_close_matches(code.upper(), known, n=1)
            hint = f"Did you mean {near[0]} ({known[near[0]]})?" if near else f"Valid rules: {', '.join(known)}"
            raise UsageError(
                f"--accept-risk {code}: there is no such safety rule for {', '.join(components)}", hint=hint
            )
    return tuple(codes)


def plan_and_run(
    session: Session,
    component: str,
    selector: str | None,
    targets: Callable[[Driver[Any], Any, Collection[str]], Sequence[Target]],
    *,
    command: str,
    verb: str = "",
    only: str | None = None,
    options: dict[str, Any] | None = None,
    limits: Limits | None = None,
    detailed_exitcode: bool = False,
    nameless: bool = False,
    site: Site | None = None,
    ask: Callable[[], None] | None = None,
    restart_command: Callable[[Instance], RestartCommand] | None = None,
) -> None:
    """Plan `targets(driver, state, instance names)` for one deployment, show the plan, confirm it, and run it.

    The session provides `--dry-run`, `--yes` and `--reason`. Pass `site` if it is already open, and `ask` to replace
    the usual confirmation. `restart_command` returns the command for the restart of an instance.
    """
    from contextlib import nullcontext

    from bdops.cli.job_runner import build_plan, run_planned
    from bdops.cli.restart_filter import filter_instances
    from bdops.cli.resume import resume_if_paused
    from bdops.cli.site import open_site
    from bdops.core.restart_command import with_command
    from bdops.jobs.executor import Limits
    from bdops.jobs.planning import Part
    from bdops.registry import component as component_of
    from bdops.server_settings.rollout_actions import with_pending_losses

    selection = session.selection(component, selector)
    opening = nullcontext(site) if site else open_site(session, selection.deployment.cluster, [component])
    with opening as site:
        filtered = filter_instances(session, selection.names, selection.deployment, only, site.pool)
        names = filtered.names
        limits = limits or Limits()
        instances = site.instances
        commands = {name: restart_command(instances[name]) for name in names} if restart_command else {}
        if verb == "restart" and resume_if_paused(
            session, site, command, names, limits, detailed_exitcode=detailed_exitcode, commands=commands
        ):
            return

        def commanded_targets(driver: Driver[Any], state: Any, names: Collection[str]) -> Sequence[Target]:
            plain = targets(driver, state, names)
            if filtered.pending and (support := component_of(component).server_settings):
                plain = with_pending_losses(support, selection.deployment, plain, filtered.pending)
            return [with_command(t, commands[t.instance]) if t.instance in commands else t for t in plain]

        part = Part(
            component=component,
            driver=site.drivers[component],
            instances=selection.deployment.instances,
            names=tuple(names),
            targets=commanded_targets,
            verb=verb,
            nameless=nameless,
        )
        planned = build_plan(session, site, command, [part], options or {})
        run_planned(session, planned, site, limits, detailed_exitcode=detailed_exitcode, ask=ask)
