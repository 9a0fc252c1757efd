"""The command `bdops kafka decommission`."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.session import get_session
from bdops.components.kafka.commands.options import EXECUTION, with_options
from bdops.components.kafka.commands.rebalance import plan_and_move

if TYPE_CHECKING:
    from bdops.cli.application import App
    from bdops.components.kafka.facts.servers import KafkaView
    from bdops.components.kafka.operations.planner.request import PlanOptions
    from bdops.core.plan import Target
    from bdops.jobs.launch import Site


def register(app: App) -> None:

    @app.command()
    @with_options(EXECUTION)
    def decommission(
        ctx: typer.Context,
        broker: Annotated[str, typer.Argument(metavar="BROKER", help="The broker's name or ID: node4, 4.")],
        options: PlanOptions,
    ) -> None:
        """Drain, stop and unregister a broker permanently.

        The broker is stopped only after its log directories are empty.

        Example: bdops kafka decommission node4 --throttle 50MB/s --reason 'lease is over'
        """

        def last(cluster: KafkaView, first: Sequence[Target], site: Site) -> tuple[Target, ...]:
            from bdops.components.kafka.operations.reassign.targets import decommission_target
            from bdops.transport.services.actions import why_not_readable

            def why(name: str) -> str | None:
                return why_not_readable(site.pool, site.instances[name])

            return (decommission_target(cluster, broker, rank=len(first) + 1, why_no_service=why),)

        plan_and_move(get_session(ctx), replace(options, drain=(broker,)), last)
