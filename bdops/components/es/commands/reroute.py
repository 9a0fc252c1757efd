"""`bdops es reroute`: orders about single shards."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.application import App
from bdops.cli.options import StateOption
from bdops.cli.rolling import AcceptRisk, accepted_risks, plan_and_run
from bdops.cli.session import get_session
from bdops.errors import Refused

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.core.plan import Target

Index = Annotated[str, typer.Argument(metavar="INDEX", help="The name of the index.")]
Number = Annotated[int, typer.Argument(metavar="SHARD", min=0, help="The number of its shard: 0 is the first.")]
_READINGS = frozenset({"members", "shards", "indices"})


def register(app: App) -> None:
    """Give `bdops es` its orders about single shards."""
    reroute = App(help="Single shards: try failed ones again, cancel, move, or give a lost primary up.")
    app.add_typer(reroute, name="reroute")

    @reroute.command("retry-failed")
    def retry_failed(ctx: typer.Context, accept_risk: AcceptRisk = None) -> None:
        """Try again the copies and moves that Elasticsearch has given up, and wait until the copies have started.

        Example: bdops es reroute retry-failed
        """
        from bdops.components.es.operations.reroute.plan import retry_target

        session = get_session(ctx)
        _carry_out(session, [retry_target(session.state("es", None, None, _READINGS))], accept_risk)

    @reroute.command()
    def cancel(
        ctx: typer.Context,
        index: Index,
        shard: Number,
        node: Annotated[
            str | None, typer.Option("--node", help="The node that is getting the copy (default: the only one).")
        ] = None,
    ) -> None:
        """Cancel a move of a shard, or the building of a replica. A started copy is not cancelled.

        Example: bdops es reroute cancel logs-2026 2
        """
        from bdops.components.es.operations.reroute import plan

        session = get_session(ctx)
        state = session.state("es", None, None, _READINGS)
        nodes = plan.getting(plan.copies_of(state, index, shard))
        node = plan.the_one(state, node, nodes, f"is getting a copy of {index}[{shard}]", "--node")
        note = "what was copied is dropped; Elasticsearch begins anew if it still wants the copy there"
        order = plan.Order(index=index, shard=shard, node=node)
        _carry_out(session, [plan.target(state, plan.CANCEL, order, note)], None)

    @reroute.command()
    def move(
        ctx: typer.Context,
        index: Index,
        shard: Number,
        to: Annotated[str, typer.Option("--to", metavar="NODE", help="The node that is to get the copy.")],
        source: Annotated[
            str | None, typer.Option("--from", metavar="NODE", help="The node that has it (default: the only one).")
        ] = None,
        state: StateOption = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Move one copy of a shard to another node, and wait for it. Elasticsearch's balancer may move it back later.

        Example: bdops es reroute move logs-2026 2 --from node1 --to node3
        """
        _move(get_session(ctx), index, shard, source, to, accept_risk, state)

    @reroute.command("allocate-stale")
    def allocate_stale(
        ctx: typer.Context,
        index: Index,
        shard: Number,
        node: Annotated[
            str | None, typer.Option("--node", help="The node with the stale copy (default: the only one).")
        ] = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Make a stale copy the primary of a lost shard. What was written since it fell behind is lost for good.

        Example: bdops es reroute allocate-stale logs-2026 2 --dry-run
        """
        _give_up(get_session(ctx), "allocate-stale", index, shard, node, accept_risk)

    @reroute.command("allocate-empty")
    def allocate_empty(
        ctx: typer.Context,
        index: Index,
        shard: Number,
        node: Annotated[str, typer.Option("--node", help="The node that is to have the empty primary.")],
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Give a lost shard an empty primary, so that its index works again. All its documents are lost for good.

        Example: bdops es reroute allocate-empty logs-2026 2 --node node1 --dry-run
        """
        _give_up(get_session(ctx), "allocate-empty", index, shard, node, accept_risk)


def _move(
    session: Session, index: str, shard: int, source: str | None, to: str, risks: list[str] | None, file: Path | None
) -> None:
    from dataclasses import replace

    from bdops.cli.saved_plan import show_plan
    from bdops.components.es.operations.rebalance import moves, requests
    from bdops.components.es.operations.reroute.plan import against_move, move_of
    from bdops.core.report import Report

    state = session.state("es", None, file, _READINGS | {"sizes"})
    wanted = move_of(state, index, shard, source, to)
    if file:
        no = against_move(state, wanted)
    else:
        with requests.responding_node(session.deployment("es", None), state) as node:
            no = requests.move(node, [wanted], dry_run=True, timeout_s=session.timeout_s).get(wanted)
    if no:
        raise Refused(
            f"refused, nothing was changed: {wanted.name} may not go to {wanted.target}: {': '.join(no)}",
            hint="choose another node, or change the rule that is named",
            code="ES_REROUTE_REFUSED",
        )
    (one,) = moves.targets(state.cluster, [wanted], slots=1)
    name = f"{state.cluster}/es {wanted.name} from {wanted.source} to {wanted.target}"
    note = f"{one.note}; Elasticsearch's balancer may move it back, or another one in its place"
    steps = [replace(one, name=name, role="reroute", note=note)]
    if file:
        reasons, report = (
            moves.move_obstacles(state, [wanted], [wanted]),
            Report(summary="no rule of allocation forbids it"),
        )
        show_plan(session, steps, reasons, accepted_risks(["es"], risks), report)
    else:
        _carry_out(session, steps, risks)


def _give_up(session: Session, act: str, index: str, shard: int, node: str | None, risks: list[str] | None) -> None:
    from bdops.cli.job_runner import confirm_by_name
    from bdops.components.es.collect.recoveries import Recoveries
    from bdops.components.es.operations.rebalance.requests import responding_node
    from bdops.components.es.operations.reroute import plan

    state = session.state("es", None, None, _READINGS | {"repositories"})
    primary = plan.lost_primary(state, index, shard)
    with responding_node(session.deployment("es", None), state, min_timeout_s=session.timeout_s) as entry:
        found = plan.stores(Recoveries(lambda: entry).explained(primary))
    if act == plan.EMPTY and node:
        node = plan.member(state, node)
    else:
        # A good copy is refused by the gate, which says why.
        what = f"has a stale copy of {index}[{shard}] that can be read"
        node = plan.the_one(state, node, found.stale or found.good, what, "--node")
    order = plan.Order(index=index, shard=shard, node=node, lost_at=plan.lost_at(primary))
    loss = plan.loss(state, act, order, found)
    ask = partial(confirm_by_name, session, f"{loss}.\nThis cannot be undone.", "index", index)
    _carry_out(session, [plan.target(state, act, order, loss)], risks, ask)


def _carry_out(
    session: Session, targets: Sequence[Target], risks: list[str] | None, ask: Callable[[], None] | None = None
) -> None:
    options = {"accepted": accepted_risks(["es"], risks)}
    plan_and_run(session, "es", None, lambda *_: targets, command=session.command, options=options, ask=ask)
