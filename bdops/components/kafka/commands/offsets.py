"""The commands `bdops kafka reset-offsets` and `delete-offsets`."""

from __future__ import annotations

from collections.abc import Collection
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.rolling import AcceptRisk, DetailedExitcode, accepted_risks, plan_and_run
from bdops.cli.session import get_session

if TYPE_CHECKING:
    from bdops.cli.application import App
    from bdops.core.plan import Target


def register(app: App) -> None:

    @app.command("reset-offsets")
    def reset_offsets(
        ctx: typer.Context,
        group: Annotated[str, typer.Argument(metavar="GROUP", help="A group whose clients are stopped.")],
        to: Annotated[
            str,
            typer.Option(
                "--to",
                metavar="WHERE",
                help="earliest, latest, a time (2h: two hours ago; 2026-12-24T08:00), an offset, +N or -N records, "
                "or group:NAME for the offsets of another group.",
            ),
        ],
        topic: Annotated[
            list[str] | None,
            typer.Option(
                "--topic",
                metavar="TOPIC[:N,N]",
                help="Reset only this topic, or these partitions. May be repeated (default: all that have offsets).",
            ),
        ] = None,
        accept_risk: AcceptRisk = None,
        detailed_exitcode: DetailedExitcode = False,
    ) -> None:
        """Reset a consumer group's offsets.

        The group then rereads or skips records. `bdops jobs undo` restores the previous offsets.

        Example: bdops kafka reset-offsets billing --to 2026-12-24T08:00 --topic orders --dry-run
        """
        from bdops.components.kafka.operations.offsets.plan import Position
        from bdops.components.kafka.operations.offsets.reset import plan_reset

        session, place = get_session(ctx), Position.parse(to, datetime.now(UTC))
        deployment = session.deployment("kafka", None)

        def targets(driver: Any, state: Any, names: Collection[str]) -> tuple[Target, ...]:
            return plan_reset(deployment, group, place, topic or ())

        options = {"accepted": accepted_risks(["kafka"], accept_risk)}
        plan_and_run(
            session,
            "kafka",
            None,
            targets,
            command=session.command,
            options=options,
            detailed_exitcode=detailed_exitcode,
        )

    @app.command("delete-offsets")
    def delete_offsets(
        ctx: typer.Context,
        group: Annotated[str, typer.Argument(metavar="GROUP", help="The consumer group.")],
        topic: Annotated[
            list[str] | None,
            typer.Option(
                "--topic",
                metavar="TOPIC[:N,N]",
                help="Delete only this topic's offsets; no member may consume it. May be repeated (default: the "
                "whole group).",
            ),
        ] = None,
        accept_risk: AcceptRisk = None,
        detailed_exitcode: DetailedExitcode = False,
    ) -> None:
        """Delete a stopped consumer group, or some offsets.

        `bdops jobs undo` restores the offsets.

        Example: bdops kafka delete-offsets billing --topic old-orders --dry-run
        """
        from bdops.components.kafka.operations.offsets.delete import plan_deletion

        session = get_session(ctx)
        deployment = session.deployment("kafka", None)

        def targets(driver: Any, state: Any, names: Collection[str]) -> tuple[Target, ...]:
            return plan_deletion(deployment, group, topic or ())

        options = {"accepted": accepted_risks(["kafka"], accept_risk)}
        plan_and_run(
            session,
            "kafka",
            None,
            targets,
            command=session.command,
            options=options,
            detailed_exitcode=detailed_exitcode,
        )
