"""`bdops es reroute`: commands for single shards."""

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
Number = Annotated[int, typer.Argument(metavar="SHARD", min=0, help="The shard number, starting at 0.")]
_FIELDS = frozenset({"members", "shards", "indices"})


def register(app: App) -> None:

    reroute = App(help="Retry, cancel, move or force-allocate single shards.")
    app.add_typer(reroute, name="reroute")

    @reroute.command("retry-failed")
    def retry_failed(ctx: typer.Context, accept_risk: AcceptRisk = None) -> None:
        """Retry failed allocations and relocations.

        Waits until the copies have started.

        Example: bdops es reroute retry-failed
        """
        from bdops.components.es.operations.reroute.plan import retry_target

        session = get_session(ctx)
        _run(session, [retry_target(session.state("es", None, None, _FIELDS))], accept_risk)

    @reroute.command()
    def cancel(
        ctx: typer.Context,
        index: Index,
        shard: Number,
        node: Annotated[
            str | None, typer.Option("--node", help="The node that is getting the copy (default: the only one).")
        ] = None,
    ) -> None:
        """Cancel a relocation or a replica's recovery.

        A started copy is never cancelled.

        Example: bdops es reroute cancel logs-2026 2
        """
        from bdops.components.es.operations.reroute import plan

        session = get_session(ctx)
        state = session.state("es", None, None, _FIELDS)
        nodes = plan.receiving_nodes(plan.copies_of(state, index, shard))
        node = plan.select_node(state, node, nodes, f"is getting a copy of {index}[{shard}]", "--node")
        note = "what was copied is dropped; Elasticsearch starts over if it still wants the copy there"
        order = plan.Order(index=index, shard=shard, node=node)
        _run(session, [plan.target(state, plan.CANCEL, order, note)], None)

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
        """Move one shard copy to another node.

        Waits for the move. Elasticsearch's balancer may move the copy back later.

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
        """Make a stale copy the primary of a lost shard.

        Everything that was written after the copy fell behind is lost permanently.

        Example: bdops es reroute allocate-stale logs-2026 2 --dry-run
        """
        _force_primary(get_session(ctx), "allocate-stale", index, shard, node, accept_risk)

    @reroute.command("allocate-empty")
    def allocate_empty(
        ctx: typer.Context,
        index: Index,
        shard: Number,
        node: Annotated[str, typer.Option("--node", help="The node that is to have the empty primary.")],
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Give a lost shard an empty primary.

        The index works again, but all documents of the shard are lost permanently.

        Example: bdops es reroute allocate-empty logs-2026 2 --node node1 --dry-run
        """
        _force_primary(get_session(ctx), "allocate-empty", index, shard, node, accept_risk)


def _move(
    session: Session, index: str, shard: int, source: str | None, to: str, risks: list[str] | None, file: Path | None
) -> None:
    from dataclasses import replace

    from bdops.cli.saved_plan import show_plan
    from bdops.components.es.operations.rebalance import moves, requests
    from bdops.components.es.operations.reroute.plan import move_of, simulate_move
    from bdops.core.report import Report

    state = session.state("es", None, file, _FIELDS | {"sizes"})
    wanted = move_of(state, index, shard, source, to)
    if file:
        refusal = simulate_move(state, wanted)
    else:
        with requests.responding_node(session.deployment("es", None), state) as node:
            refusal = requests.move(node, [wanted], dry_run=True, timeout_s=session.timeout_s).get(wanted)
    if refusal:
        raise Refused(
            f"refused, nothing was changed: {wanted.name} may not go to {wanted.target}: {': '.join(refusal)}",
            hint="Choose another node, or change the named rule.",
            code="ES_REROUTE_REFUSED",
        )
    (batch,) = moves.targets(state.cluster, [wanted], slots=1)
    name = f"{state.cluster}/es {wanted.name} from {wanted.source} to {wanted.target}"
    note = f"{batch.note}; Elasticsearch's balancer may move it back, or another one in its place"
    steps = [replace(batch, name=name, role="reroute", note=note)]
    if file:
        reasons, report = (
            moves.move_obstacles(state, [wanted], [wanted]),
            Report(summary="no allocation rule forbids it"),
        )
        show_plan(session, steps, reasons, accepted_risks(["es"], risks), report)
    else:
        _run(session, steps, risks)


def _force_primary(
    session: Session, action: str, index: str, shard: int, node: str | None, risks: list[str] | None
) -> None:
    from bdops.cli.job_runner import confirm_by_name
    from bdops.components.es.collect.recoveries import Recoveries
    from bdops.components.es.operations.rebalance.requests import responding_node
    from bdops.components.es.operations.reroute import plan

    state = session.state("es", None, None, _FIELDS | {"repositories"})
    primary = plan.lost_primary(state, index, shard)
    with responding_node(session.deployment("es", None), state, min_timeout_s=session.timeout_s) as entry:
        stores = plan.parse_stores(Recoveries(lambda: entry).explained(primary))
    if action == plan.EMPTY and node:
        node = plan.member(state, node)
    else:
        # The gate refuses a valid copy, and says why.
        what = f"has a stale copy of {index}[{shard}] that can be read"
        node = plan.select_node(state, node, stores.stale or stores.good, what, "--node")
    order = plan.Order(index=index, shard=shard, node=node, lost_at=plan.lost_at(primary))
    loss = plan.describe_loss(state, action, order, stores)
    ask = partial(confirm_by_name, session, f"{loss}.\nThis cannot be undone.", "index", index)
    _run(session, [plan.target(state, action, order, loss)], risks, ask)


def _run(
    session: Session, targets: Sequence[Target], risks: list[str] | None, ask: Callable[[], None] | None = None
) -> None:
    options = {"accepted": accepted_risks(["es"], risks)}
    plan_and_run(session, "es", None, lambda *_: targets, command=session.command, options=options, ask=ask)
