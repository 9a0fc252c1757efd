"""The commands `bdops kafka members` and `bdops kafka lag`."""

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
"""The default measurement period, which covers two or three commits at the usual interval of 5 s."""


def register(app: App) -> None:

    @app.command(reads=True)
    def members(
        ctx: typer.Context, group: Annotated[str, typer.Argument(metavar="GROUP", help="The consumer group.")]
    ) -> None:
        """List a consumer group's members and their lag.

        Example: bdops kafka members billing
        """
        from bdops.components.kafka.views.members import members as describe_members

        session = get_session(ctx)
        session.show(describe_members(session.deployment("kafka", None), group, session.timeout_s))

    @app.command(reads=True)
    def lag(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        group: Annotated[
            str | None, typer.Option("--group", metavar="PATTERN", help="Show only groups that match.")
        ] = None,
        each_partition: Annotated[bool, typer.Option("--partitions", help="Show one row for each partition.")] = False,
        over_s: Annotated[
            float | None,
            typer.Option(
                "--over",
                metavar="TIME",
                parser=parse_time,
                help="How long to measure rates; 0 skips them (default: 15s).",
            ),
        ] = None,
    ) -> None:
        """Measure consumer lag in time, and consumption rates.

        Also estimates when each group will catch up.

        Example: bdops kafka lag --group billing --over 1m
        """
        from bdops.components.kafka.collect import consumers
        from bdops.components.kafka.views import lists

        session = get_session(ctx)
        session.selections("kafka", None)  # report a missing Kafka cluster or a wrong -c first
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
