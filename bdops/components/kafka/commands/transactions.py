"""The `bdops kafka transactions` commands."""

from __future__ import annotations

from typing import Annotated

import typer

from bdops.cli.application import App, OwnCommandGroup
from bdops.cli.options import SelectorArgument
from bdops.cli.rolling import AcceptRisk
from bdops.cli.session import get_session
from bdops.components.kafka.commands.data_loss import Partitions, partition_topics, run_with_loss
from bdops.components.kafka.commands.topics import TopicOption
from bdops.core.units import format_list

app = App(cls=OwnCommandGroup, help="List open transactions, or abort hanging ones.")


@app.command(reads=True)
def transactions(ctx: typer.Context, selector: SelectorArgument = None, topic: TopicOption = None) -> None:
    """List open transactions and the records they block.

    No coordinator will ever end a `hanging` transaction. Abort it with `bdops kafka transactions abort`.

    Example: bdops kafka transactions --topic 'orders*'
    """
    from bdops.components.kafka.operations.transactions.abort import transactions as list_transactions

    session = get_session(ctx)
    session.show(list_transactions(session.deployment("kafka", selector), topic, session.timeout_s))


@app.command()
def abort(
    ctx: typer.Context,
    partitions: Partitions,
    producer: Annotated[
        int | None,
        typer.Option(
            "--producer", metavar="ID", help="Abort only this producer's transaction (default: all that hang)."
        ),
    ] = None,
    accept_risk: AcceptRisk = None,
) -> None:
    """Abort the hanging transactions on partitions.

    Consumers can then continue. The records that those transactions wrote there are lost.

    Example: bdops kafka transactions abort orders-3 --dry-run
    """
    from bdops.components.kafka.operations.transactions.abort import plan_abort

    run_with_loss(
        get_session(ctx),
        lambda deployment, _: plan_abort(deployment, partitions, producer),
        topics=partition_topics(partitions),
        loss=f"What these transactions wrote to {format_list(partitions)} will be lost to read_committed consumers.",
        risks=accept_risk,
    )
