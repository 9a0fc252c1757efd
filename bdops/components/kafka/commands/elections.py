"""The commands `bdops kafka leaders elect-stale` and `elect-empty`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.rolling import AcceptRisk
from bdops.cli.session import get_session
from bdops.components.kafka.commands.data_loss import Partitions, partition_topics, run_with_loss
from bdops.core.units import format_list

if TYPE_CHECKING:
    from bdops.cli.application import App


def register(leaders: App) -> None:

    @leaders.command("elect-stale")
    def elect_stale(
        ctx: typer.Context,
        partitions: Partitions,
        broker: Annotated[
            str | None,
            typer.Option("--broker", metavar="BROKER", help="The new leader: node3, 3 (default: the longest log)."),
        ] = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Elect an out-of-sync replica, losing records.

        Use this for an offline partition whose in-sync replicas are permanently lost. The records that the new leader
        had not copied are lost.

        Example: bdops kafka leaders elect-stale orders-3 --dry-run
        """
        from bdops.components.kafka.operations.elections.elect import plan_stale

        run_with_loss(
            get_session(ctx),
            lambda deployment, cluster: plan_stale(deployment, cluster, partitions, broker),
            topics=partition_topics(partitions),
            loss=f"The newest records of {format_list(partitions)} will be lost, as the plan shows.",
            risks=accept_risk,
        )

    @leaders.command("elect-empty")
    def elect_empty(ctx: typer.Context, partitions: Partitions, accept_risk: AcceptRisk = None) -> None:
        """Restart a lost partition empty, losing all records.

        Use this for an offline partition that has no replica left. It gets new replicas on other brokers.

        Example: bdops kafka leaders elect-empty orders-3 --dry-run
        """
        from bdops.components.kafka.operations.elections.elect import plan_empty

        run_with_loss(
            get_session(ctx),
            lambda deployment, cluster: plan_empty(deployment, cluster, partitions),
            topics=partition_topics(partitions),
            loss=f"All records of {format_list(partitions)} will be lost.",
            risks=accept_risk,
        )
