"""`bdops kafka members` and `lag`: what consumers do right now."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.options import SelectorArgument, parse_time
from bdops.cli.session import get_session
from bdops.core.shell import command
from bdops.errors import UsageError

if TYPE_CHECKING:
    from bdops.cli.application import App

OVER_S = 15.0
"""Long enough to see two or three commits of a consumer that makes one every 5 s, as most do."""


def register(app: App) -> None:
    """Give `bdops kafka` the commands that look at consumers."""

    @app.command(reads=True)
    def members(
        ctx: typer.Context, group: Annotated[str, typer.Argument(metavar="GROUP", help="The consumer group.")]
    ) -> None:
        """The members of a consumer group: client, host, the partitions that each consumes, and its lag on them.

        Example: bdops kafka members billing
        """
        from bdops.components.kafka.views.members import members as found

        session = get_session(ctx)
        session.show(found(session.deployment("kafka", None), group, session.timeout_s))

    @app.command(reads=True)
    def lag(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        group: Annotated[str | None, typer.Option("--group", metavar="PATTERN", help="Only groups like this.")] = None,
        each_partition: Annotated[bool, typer.Option("--partitions", help="Show one row for each partition.")] = False,
        over_s: Annotated[
            float | None,
            typer.Option(
                "--over", metavar="TIME", parser=parse_time, help="How long rates are measured; 0: none (default: 15s)."
            ),
        ] = None,
    ) -> None:
        """How far consumer groups are behind in time, how fast they read, and when they will have caught up.

        Example: bdops kafka lag --group billing --over 1m
        """
        from bdops.components.kafka.collect import consumers
        from bdops.components.kafka.views import lists

        session = get_session(ctx)
        session.selections("kafka", None)  # an inventory without Kafka, or a wrong -c, has its own error
        try:
            session.selections("kafka", selector)
        except UsageError as e:
            e.hint = f"for a consumer group, write {command('--group', selector)}" + (
                f". Or: {e.hint}" if e.hint else ""
            )
            raise
        report = consumers.lag(
            session.deployment("kafka", selector),
            session.state("kafka", selector, None, lists.GROUP_FIELDS),
            group,
            over_s=OVER_S if over_s is None else over_s,
            each_partition=each_partition,
            timeout_s=session.timeout_s,
            progress=session.say,
        )
        session.show(report)
