"""`bdops es why-uneven` and `rebalance`: what Elasticsearch makes even, and the bytes as well."""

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
    from bdops.components.es.operations.rebalance.goals import Asked
    from bdops.components.es.operations.rebalance.plan import Plan
    from bdops.components.es.state import EsState
    from bdops.core.plan import Target

T = TypeVar("T")
PROOF_S = 30.0
"""For the cluster's own answer about every move of a plan."""
MEASURE_S = 60.0


def register(app: App) -> None:
    """Give `bdops es` the commands that even out nodes."""

    @app.command("why-uneven", reads=True)
    def why_uneven(ctx: typer.Context, selector: SelectorArgument = None, state: StateOption = None) -> None:
        """Why some disks are fuller than others: what Elasticsearch makes even, node by node, and what it will move.

        Example: bdops es why-uneven prod/es
        """
        from bdops.components.es.operations.rebalance import imbalance, pools

        session = get_session(ctx)
        found = session.state("es", selector, state, pools.READINGS)
        undesired = None
        if not state:
            from bdops.components.es.operations.rebalance.requests import answering, wanted_elsewhere

            with answering(session.deployment("es", selector), found) as node:
                undesired = wanted_elsewhere(node, timeout_s=session.timeout_s)
        session.show(imbalance.why_uneven(found, undesired))

    @app.command()
    def rebalance(
        ctx: typer.Context,
        balance: Annotated[
            str,
            typer.Option("--balance", metavar="WHAT", help="What is to be even: disk, count or both; or write-load."),
        ] = "disk,count",
        tolerance: Annotated[
            str | None,
            typer.Option("--tolerance", metavar="PERCENT", help="How far a node may be from its share (default: 5%)."),
        ] = None,
        until: Annotated[
            str | None,
            typer.Option("--until", metavar="PERCENT", help="Only move what it takes for no disk to be fuller: 80%."),
        ] = None,
        max_move: Annotated[
            str | None, typer.Option("--max-move", metavar="SIZE", help="How much to copy, at most: 500GB.")
        ] = None,
        measure_s: Annotated[
            float | None,
            typer.Option(
                "--measure",
                metavar="TIME",
                parser=parse_time,
                help="How long the write load is measured (default: 1m).",
            ),
        ] = None,
        keep: Annotated[
            bool,
            typer.Option("--keep", help="Raise Elasticsearch's balance.threshold as far as it must be to leave this."),
        ] = False,
        slots: Annotated[int, typer.Option("--slots", min=1, help="Shards at a time into, and out of, a node.")] = 2,
        state: StateOption = None,
        accept_risk: AcceptRisk = None,
        detailed_exitcode: DetailedExitcode = False,
    ) -> None:
        """Even out disks with the fewest bytes moved; nodes keep their number of shards, as far as that can be.

        Example: bdops es rebalance --tolerance 5% --dry-run
        """
        from bdops.cli.review import present_plan
        from bdops.components.es.operations.rebalance.report import plan_report

        session = get_session(ctx)
        asked, accepted = _asked(balance, tolerance, until, max_move), accepted_risks(["es"], accept_risk)
        if measure_s is not None and (asked.loads is None or measure_s <= 0):
            raise UsageError(
                "--measure needs a time, and --balance write-load", hint="--balance write-load --measure 5m"
            )
        found, plan, notes = _planned(session, asked, state, measure_s or MEASURE_S)
        carry = partial(_carry_out, session, plan, keep=keep, slots=slots, accepted=accepted)
        present_plan(
            session,
            plan_report(plan, found, keep=keep, moves=session.verbose > 0, notes=notes),
            carry if plan.moves and not state else None,
            consequences=["shards are searched and written while they move: the copying may slow that down"],
            pending=bool(plan.moves) and detailed_exitcode,
        )


def _asked(balance: str, tolerance: str | None, until: str | None, max_move: str | None) -> Asked:
    """`loads` is empty, and not None, where they are still to be measured. Raises UsageError."""
    from bdops.components.es.operations.rebalance.goals import BALANCES, WRITE_LOAD, Asked

    words = {word.strip() for word in balance.split(",")}
    if words != {WRITE_LOAD} and not words <= set(BALANCES):
        raise UsageError(f"--balance {balance}", hint=f"disk, count, disk,count; or {WRITE_LOAD} by itself")
    if until is not None and (tolerance is not None or "disk" not in words):
        raise UsageError("--until is an aim for disks, in place of --tolerance", hint="bdops es rebalance --until 80%")
    fullest = _parsed("--until", until, parse_percent, "80%")
    if fullest is not None and not 0 < fullest < 100:
        raise UsageError(f"--until {until}: it must be between 0% and 100%", hint="--until 80%")
    near = _parsed("--tolerance", tolerance, parse_percent, "5%")
    return Asked(
        balance=BALANCES if WRITE_LOAD in words else words,
        tolerance=(5 if near is None else near) / 100,
        until=fullest and fullest / 100,
        loads={} if WRITE_LOAD in words else None,
        max_move_bytes=_parsed("--max-move", max_move, parse_size, "500GB"),
    )


def _parsed(option: str, text: str | None, parse: Callable[[str], T], example: str) -> T | None:
    try:
        return None if text is None else parse(text)
    except ValueError as e:
        raise UsageError(f"{option} {text}: {e}", hint=f"{option} {example}") from None


def _planned(
    session: Session, asked: Asked, file: Path | None, measure_s: float
) -> tuple[EsState, Plan, tuple[str, ...]]:
    """The plan for a file, or for the cluster as it is, which is asked about every move before it is shown."""
    from bdops.components.es.operations.rebalance import pools
    from bdops.components.es.operations.rebalance.plan import planned_around, refused_by_rules

    if file and asked.loads is not None:
        raise UsageError("a saved state has no write loads: they are measured on the cluster", hint="leave --state out")
    found = session.state("es", None, file, pools.READINGS)
    if file:
        return found, *planned_around(found, asked, partial(refused_by_rules, found))
    from bdops.components.es.operations.rebalance.requests import answering, move, write_loads

    deployment, notes = session.deployment("es", None), []
    if asked.loads is not None:
        session.say(f"measuring the writes of all shards for {format_duration(measure_s)}")
        loads = write_loads(deployment, found, for_s=measure_s, timeout_s=session.timeout_s)
        asked, found = replace(asked, loads=loads), session.state("es", None, None, pools.READINGS)
        if not any(loads.values()):
            notes.append(f"nothing was written in these {format_duration(measure_s)}")
    with answering(deployment, found) as node:
        plan, around = planned_around(found, asked, partial(move, node, dry_run=True, timeout_s=PROOF_S))
    return found, plan, (*notes, *around)


def _carry_out(session: Session, plan: Plan, *, keep: bool, slots: int, accepted: tuple[str, ...]) -> None:
    from bdops.cli.rolling import plan_and_run
    from bdops.components.es.facts.stale_settings import REBALANCE, THRESHOLD
    from bdops.components.es.operations.overrides import level_of
    from bdops.components.es.operations.rebalance.moves import Threshold
    from bdops.components.es.operations.rebalance.moves import targets as targets_of

    def targets(driver: Any, state: EsState, names: Collection[str]) -> tuple[Target, ...]:
        threshold = None
        if keep and plan.undone and state.settings:
            previous = getattr(state.settings, level_of(state.settings, THRESHOLD)).get(THRESHOLD)
            threshold = Threshold(value=f"{plan.alone_from:.2f}", previous=previous)
        # A balancer that somebody has switched off undoes nothing.
        balances = state.settings is None or (state.settings.value(REBALANCE) or "all").lower() != "none"
        stays_from = plan.alone_from if plan.undone and balances and not keep else None
        return targets_of(state.cluster, plan.moves, slots=slots, threshold=threshold, stays_from=stays_from)

    plan_and_run(session, "es", None, targets, command=session.command, options={"accepted": accepted})
