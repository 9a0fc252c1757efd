"""`bdops kafka transactions`: those that are open, and the abort of one that hangs."""

from __future__ import annotations

from typing import Annotated

import typer

from bdops.cli.application import App, OwnCommandGroup
from bdops.cli.options import SelectorArgument
from bdops.cli.rolling import AcceptRisk
from bdops.cli.session import get_session
from bdops.components.kafka.commands.data_loss import Partitions, carry_out_at_a_loss, topics_of
from bdops.components.kafka.commands.topics import TopicOption
from bdops.core.units import format_list

app = App(cls=OwnCommandGroup, help="Open transactions: find those that hang, and abort them.")


@app.command(reads=True)
def transactions(ctx: typer.Context, selector: SelectorArgument = None, topic: TopicOption = None) -> None:
    """Every open transaction, with the records that it holds back; `hanging` where no coordinator will ever end it.

    `bdops kafka transactions abort` ends one that hangs.

    Example: bdops kafka transactions --topic 'orders*'
    """
    from bdops.components.kafka.operations.transactions.abort import transactions as found

    session = get_session(ctx)
    session.show(found(session.deployment("kafka", selector), topic, session.timeout_s))


@app.command()
def abort(
    ctx: typer.Context,
    partitions: Partitions,
    producer: Annotated[
        int | None, typer.Option("--producer", metavar="ID", help="Only this producer's (default: all that hang).")
    ] = None,
    accept_risk: AcceptRisk = None,
) -> None:
    """Abort the transactions that hang on a partition, so that its consumers go on. What they wrote there is lost.

    Example: bdops kafka transactions abort orders-3 --dry-run
    """
    from bdops.components.kafka.operations.transactions.abort import plan_abort

    carry_out_at_a_loss(
        get_session(ctx),
        lambda deployment, _: plan_abort(deployment, partitions, producer),
        topics=topics_of(partitions),
        loss=f"What these transactions wrote to {format_list(partitions)} will be lost to read_committed consumers.",
        risks=accept_risk,
    )
