"""`bdops kafka decommission`: moves, and what comes after them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.session import get_session
from bdops.components.kafka.commands.options import CARRIED_OUT, takes
from bdops.components.kafka.commands.rebalance import plan

if TYPE_CHECKING:
    from bdops.cli.application import App
    from bdops.components.kafka.facts.servers import KafkaView
    from bdops.components.kafka.operations.planner.request import Asked
    from bdops.core.plan import Target
    from bdops.jobs.launch import Site


def register(app: App) -> None:
    """Give `bdops kafka` the command that takes a broker out for good."""

    @app.command()
    @takes(CARRIED_OUT)
    def decommission(
        ctx: typer.Context,
        broker: Annotated[str, typer.Argument(metavar="BROKER", help="Which broker: node4, 4.")],
        asked: Asked,
    ) -> None:
        """Take a broker out for good: drain it, see that its log directories are empty, stop it, unregister it.

        Example: bdops kafka decommission node4 --throttle 50MB/s --reason 'lease is over'
        """

        def last(cluster: KafkaView, first: Sequence[Target], site: Site) -> tuple[Target, ...]:
            from bdops.components.kafka.operations.reassign.targets import decommission_target
            from bdops.transport.services.actions import why_not_readable

            def why(name: str) -> str | None:
                return why_not_readable(site.pool, site.instances[name])

            return (decommission_target(cluster, broker, rank=len(first) + 1, why_no_service=why),)

        plan(get_session(ctx), replace(asked, drain=(broker,)), last)
