"""The commands `bdops es why-uneven` and `bdops es rebalance`."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, TypeVar

import typer

from bdops.cli.options import SelectorArgument, StateOption, parse_time
from bdops.cli.rolling import AcceptRisk, DetailedExitcode, accepted_risks
from bdops.cli.session import get_session
from bdops.core.units import format_duration, parse_percent, parse_size
from bdops.errors import UsageError

if TYPE_CHECKING:
    from bdops.cli.application import App
    from bdops.cli.session import Session
    from bdops.components.es.operations.rebalance.goals import Goal
    from bdops.components.es.operations.rebalance.plan import Plan
    from bdops.components.es.state import EsState
    from bdops.core.plan import Target

T = TypeVar("T")
VALIDATION_TIMEOUT_S = 30.0
"""The timeout for the cluster's validation of a plan's moves."""
MEASURE_S = 60.0


def register(app: App) -> None:

    @app.command("why-uneven", reads=True)
    def why_uneven(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
        """Explain why some disks are fuller than others.

        Shows each node's weight in Elasticsearch's balancer, and what the balancer will move.

        Example: bdops es why-uneven prod/es
        """
        from bdops.components.es.operations.rebalance import imbalance, pools

        session = get_session(ctx)
        collected = session.state("es", selector, state, pools.PLANNING_FIELDS)
        undesired = None
        if not state:
            from bdops.components.es.operations.rebalance.requests import responding_node, undesired_allocations

            with responding_node(session.deployment("es", selector), collected) as node:
                undesired = undesired_allocations(node, timeout_s=session.timeout_s)
        session.show(imbalance.why_uneven(collected, undesired))

    @app.command()
    def rebalance(
        ctx: typer.Context,
        balance: Annotated[
            str,
            typer.Option("--balance", metavar="WHAT", help="What to balance: disk, count, both, or write-load."),
        ] = "disk,count",
        tolerance: Annotated[
            str | None,
            typer.Option("--tolerance", metavar="PERCENT", help="How far a node may be from its share (default: 5%)."),
        ] = None,
        until: Annotated[
            str | None,
            typer.Option("--until", metavar="PERCENT", help="Move only enough to keep each disk below this usage."),
        ] = None,
        max_move: Annotated[
            str | None, typer.Option("--max-move", metavar="SIZE", help="Copy at most this much, such as 500GB.")
        ] = None,
        measure_s: Annotated[
            float | None,
            typer.Option(
                "--measure",
                metavar="TIME",
                parser=parse_time,
                help="How long to measure the write load (default: 1m).",
            ),
        ] = None,
        keep: Annotated[
            bool,
            typer.Option("--keep", help="Raise balance.threshold so that Elasticsearch keeps the result."),
        ] = False,
        slots: Annotated[int, typer.Option("--slots", min=1, help="Concurrent moves into and out of each node.")] = 2,
        state: StateOption = None,
        accept_risk: AcceptRisk = None,
        detailed_exitcode: DetailedExitcode = False,
    ) -> None:
        """Balance disk usage by moving the fewest bytes.

        Nodes keep their shard counts where possible. -v adds the solver's lower bound and each move.

        Example: bdops es rebalance --tolerance 5% --dry-run
        """
        from bdops.cli.review import present_plan
        from bdops.components.es.operations.rebalance.report import plan_report

        session = get_session(ctx)
        asked, accepted = _parse_goal(balance, tolerance, until, max_move), accepted_risks(["es"], accept_risk)
        if measure_s is not None and (asked.loads is None or measure_s <= 0):
            raise UsageError(
                "--measure needs a time, and --balance write-load", hint="--balance write-load --measure 5m"
            )
        collected, plan, notes = _plan(session, asked, state, measure_s or MEASURE_S)
        carry = partial(_run, session, plan, keep=keep, slots=slots, accepted=accepted)
        present_plan(
            session,
            plan_report(plan, collected, keep=keep, verbose=session.verbose > 0, notes=notes),
            carry if plan.moves and not state else None,
            consequences=["shards stay available while they move, but searches and writes may slow down"],
            pending=bool(plan.moves) and detailed_exitcode,
        )


def _parse_goal(balance: str, tolerance: str | None, until: str | None, max_move: str | None) -> Goal:
    """Parse the options. `loads` is empty, not None, if the loads still have to be measured. Raises UsageError."""
    from bdops.components.es.operations.rebalance.goals import BALANCES, WRITE_LOAD, Goal

    words = {word.strip() for word in balance.split(",")}
    if words != {WRITE_LOAD} and not words <= set(BALANCES):
        raise UsageError(f"invalid --balance: {balance}", hint=f"Use disk, count, disk,count or {WRITE_LOAD}.")
    if until is not None and (tolerance is not None or "disk" not in words):
        raise UsageError(
            "--until needs --balance disk, and replaces --tolerance", hint="bdops es rebalance --until 80%"
        )
    fullest = _parse("--until", until, parse_percent, "80%")
    if fullest is not None and not 0 < fullest < 100:
        raise UsageError(f"--until {until}: it must be between 0% and 100%", hint="--until 80%")
    tolerance_percent = _parse("--tolerance", tolerance, parse_percent, "5%")
    return Goal(
        balance=BALANCES if WRITE_LOAD in words else words,
        tolerance=(5 if tolerance_percent is None else tolerance_percent) / 100,
        until=fullest and fullest / 100,
        loads={} if WRITE_LOAD in words else None,
        max_move_bytes=_parse("--max-move", max_move, parse_size, "500GB"),
    )


def _parse(option: str, text: str | None, parse: Callable[[str], T], example: str) -> T | None:
    try:
        return None if text is None else parse(text)
    except ValueError as e:
        raise UsageError(f"{option} {text}: {e}", hint=f"{option} {example}") from None


def _plan(session: Session, goal: Goal, file: Path | None, measure_s: float) -> tuple[EsState, Plan, tuple[str, ...]]:
    """Plan for a saved state, or for the live cluster, which validates every move before it is shown."""
    from bdops.components.es.operations.rebalance import pools
    from bdops.components.es.operations.rebalance.plan import plan_around_refusals, simulate_refusals

    if file and goal.loads is not None:
        raise UsageError("a saved state has no write loads", hint="Omit --state to measure them on the cluster.")
    state = session.state("es", None, file, pools.PLANNING_FIELDS)
    if file:
        return state, *plan_around_refusals(state, goal, partial(simulate_refusals, state))
    from bdops.components.es.operations.rebalance.requests import move, responding_node, write_loads

    deployment, notes = session.deployment("es", None), []
    if goal.loads is not None:
        session.say(f"measuring the writes of all shards for {format_duration(measure_s)}")
        loads = write_loads(deployment, state, for_s=measure_s, timeout_s=session.timeout_s)
        goal, state = replace(goal, loads=loads), session.state("es", None, None, pools.PLANNING_FIELDS)
        if not any(loads.values()):
            notes.append(f"nothing was written in these {format_duration(measure_s)}")
    with responding_node(deployment, state) as node:
        plan, refusal_notes = plan_around_refusals(
            state, goal, partial(move, node, dry_run=True, timeout_s=VALIDATION_TIMEOUT_S)
        )
    return state, plan, (*notes, *refusal_notes)


def _run(session: Session, plan: Plan, *, keep: bool, slots: int, accepted: tuple[str, ...]) -> None:
    from bdops.cli.rolling import plan_and_run
    from bdops.components.es.facts.stale_settings import REBALANCE, THRESHOLD
    from bdops.components.es.operations.overrides import setting_level
    from bdops.components.es.operations.rebalance.moves import Threshold
    from bdops.components.es.operations.rebalance.moves import targets as targets_of

    def targets(driver: Any, state: EsState, names: Collection[str]) -> tuple[Target, ...]:
        threshold = None
        if keep and plan.undone and state.settings:
            previous = getattr(state.settings, setting_level(state.settings, THRESHOLD)).get(THRESHOLD)
            threshold = Threshold(value=f"{plan.alone_from:.2f}", previous=previous)
        # A disabled balancer undoes nothing.
        balances = state.settings is None or (state.settings.value(REBALANCE) or "all").lower() != "none"
        stays_from = plan.alone_from if plan.undone and balances and not keep else None
        return targets_of(state.cluster, plan.moves, slots=slots, threshold=threshold, stays_from=stays_from)

    plan_and_run(session, "es", None, targets, command=session.command, options={"accepted": accepted})
