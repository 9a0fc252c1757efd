"""The commands `bdops es drain` and `bdops es undrain`."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.options import StateOption
from bdops.cli.rolling import AcceptRisk, accepted_risks, plan_and_run
from bdops.cli.session import get_session

if TYPE_CHECKING:
    from bdops.cli.application import App
    from bdops.cli.session import Session
    from bdops.core.plan import Target

NodesArgument = Annotated[list[str], typer.Argument(metavar="NODE...", help="Nodes, by name or pattern.")]


def register(app: App) -> None:

    @app.command()
    def drain(
        ctx: typer.Context,
        node: NodesArgument,
        stop: Annotated[
            bool, typer.Option("--stop", help="Stop the nodes once they are empty, then remove the exclusion.")
        ] = False,
        state: StateOption = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Move all shards off nodes.

        The nodes stay excluded until `undrain`. The drain is refused if a shard has nowhere to go.

        Example: bdops es drain node3 --reason 'new disks'
        """
        session, accepted = get_session(ctx), accepted_risks(["es"], accept_risk)
        if state:
            _show(session, state, node, accepted, stopped=stop)
        else:
            _run(session, node, "drain", accepted, stopped=stop)

    @app.command()
    def undrain(ctx: typer.Context, node: NodesArgument) -> None:
        """Allow shards on drained nodes again.

        Example: bdops es undrain node3
        """
        _run(get_session(ctx), node, "undrain")


def _run(
    session: Session, words: Sequence[str], action: str, accepted: tuple[str, ...] = (), *, stopped: bool = False
) -> None:
    from bdops.components.es.operations.drain import exclusion, stop

    def targets(driver: Any, state: Any, names: Collection[str]) -> tuple[Target, ...]:
        return stop.targets(state, names) if stopped else exclusion.targets(state, names, action)

    plan_and_run(session, "es", ",".join(words), targets, command=session.command, options={"accepted": accepted})


def _show(session: Session, file: Path, words: Sequence[str], accepted: tuple[str, ...], *, stopped: bool) -> None:
    """Show the safety checks and the plan of a drain for a saved state."""
    from bdops.cli.saved_plan import show_plan
    from bdops.components.es.facts import drain_feasibility
    from bdops.components.es.gates import gate_facts
    from bdops.components.es.operations.drain import exclusion, preview, stop
    from bdops.core.gate import evaluate

    state = session.state("es", None, file)
    nodes = preview.match_nodes(state, words)
    reasons = drain_feasibility.drain_obstacles(state, nodes)
    steps: Sequence[Target] = [exclusion.target(state, nodes, exclusion.DRAIN)]
    if stopped:
        instances = [n.instance for n in state.expected or () if n.name in nodes]
        steps = stop.targets(state, instances) if instances else steps
        reasons += evaluate(gate_facts(stop.emptied(state, instances)), instances or nodes).reasons
    show_plan(session, steps, reasons, accepted, preview.preview_drain(state, nodes))
