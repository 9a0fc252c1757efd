"""`bdops kafka leaders elect-stale` and `elect-empty`: a leader for a partition that has lost its in-sync replicas."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.rolling import AcceptRisk
from bdops.cli.session import get_session
from bdops.components.kafka.commands.data_loss import Partitions, carry_out_at_a_loss, topics_of
from bdops.core.units import format_list

if TYPE_CHECKING:
    from bdops.cli.application import App


def register(leaders: App) -> None:
    """Give `bdops kafka leaders` the elections that lose records."""

    @leaders.command("elect-stale")
    def elect_stale(
        ctx: typer.Context,
        partitions: Partitions,
        broker: Annotated[
            str | None,
            typer.Option("--broker", metavar="BROKER", help="Who is to lead: node3, 3 (default: the longest log)."),
        ] = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Let a replica that lags lead a partition without a leader. What it had not copied is lost for good.

        Example: bdops kafka leaders elect-stale orders-3 --dry-run
        """
        from bdops.components.kafka.operations.elections.elect import plan_stale

        carry_out_at_a_loss(
            get_session(ctx),
            lambda deployment, cluster: plan_stale(deployment, cluster, partitions, broker),
            topics=topics_of(partitions),
            loss=f"The newest records of {format_list(partitions)} will be lost, as the plan says.",
            risks=accept_risk,
        )

    @leaders.command("elect-empty")
    def elect_empty(ctx: typer.Context, partitions: Partitions, accept_risk: AcceptRisk = None) -> None:
        """Give up a partition that has no replica left: it begins again, empty, on other brokers. Its records are lost.

        Example: bdops kafka leaders elect-empty orders-3 --dry-run
        """
        from bdops.components.kafka.operations.elections.elect import plan_empty

        carry_out_at_a_loss(
            get_session(ctx),
            lambda deployment, cluster: plan_empty(deployment, cluster, partitions),
            topics=topics_of(partitions),
            loss=f"All records of {format_list(partitions)} will be lost.",
            risks=accept_risk,
        )
