"""The `bdops kafka snapshot` commands."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.rolling import AcceptRisk, DetailedExitcode, accepted_risks
from bdops.cli.session import get_session
from bdops.cli.snapshots import (
    Destination,
    ExitOnDifference,
    Name,
    NewestByDefault,
    Snapshots,
    show_difference,
    snapshots_app,
    verify_command,
)

if TYPE_CHECKING:
    from bdops.core.report import Report

Part = Annotated[
    list[str] | None,
    typer.Option(
        "--part", metavar="PART", help="Include only these parts: topics, brokers, acls, quotas, groups, resources, ..."
    ),
]
Topic = Annotated[str | None, typer.Option("--topic", metavar="PATTERN", help="Include only topics that match.")]


def register(app: App) -> None:
    commands = snapshots_app(app, "kafka", "Kafka's metadata")

    @commands.command()
    def create(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        name: Name = None,
        allow_partial: Annotated[
            bool, typer.Option("--allow-partial", help="Keep the snapshot even if some parts cannot be read.")
        ] = False,
        no_timestamps: Annotated[
            bool, typer.Option("--no-timestamps", help="Omit the timestamps of committed offsets.")
        ] = False,
        destination: Destination = None,
    ) -> None:
        """Save the cluster's metadata to a file.

        A snapshot has topics, settings, ACLs, quotas, SCRAM user names, features and committed offsets. It has no
        records and no secrets.

        Example: bdops kafka snapshot create --destination /backup/kafka
        """
        from bdops.components.kafka.snapshots import planning
        from bdops.snapshots.directory import validate_name

        session = get_session(ctx)
        snapshots = Snapshots(session, "kafka", selector, destination)
        deployment, occasion = snapshots.deployment, snapshots.request_info()
        if not destination and not deployment.settings.snapshot_dir:
            session.say("note: the snapshot stays on this machine; set `snapshot_dir` to use shared storage")
        id = validate_name(name or occasion.dated(deployment.cluster))
        snapshots.change(
            "create",
            lambda repository: planning.create(
                repository, id, occasion, partial_allowed=allow_partial, timestamps=not no_timestamps
            ),
        )

    @commands.command(reads=True)
    def diff(
        ctx: typer.Context,
        before: Annotated[
            str | None,
            typer.Argument(metavar="[SNAPSHOT]", help="A snapshot or its file (default: the newest good one)."),
        ] = None,
        after: Annotated[
            str | None, typer.Argument(metavar="[SNAPSHOT]", help="Another snapshot (default: the live cluster).")
        ] = None,
        part: Part = None,
        topic: Topic = None,
        detailed_exitcode: ExitOnDifference = False,
        destination: Destination = None,
    ) -> None:
        """Compare a snapshot with the cluster or another one.

        Leaders are ignored. Committed offsets are compared only with --part groups.

        Example: bdops kafka snapshot diff nightly-1 --detailed-exitcode
        """
        from bdops.components.kafka.snapshots.difference import DRIFT_PARTS, report
        from bdops.components.kafka.snapshots.planning import load_pair
        from bdops.snapshots.planning import select_parts

        parts = select_parts(part, (*DRIFT_PARTS, "groups"), DRIFT_PARTS)
        session = get_session(ctx)
        with Snapshots(session, "kafka", None, destination).opened() as repository:
            old, new = load_pair(repository, before, after)
        show_difference(session, report(old, new, parts, topic), detailed_exitcode=detailed_exitcode)

    @commands.command()
    def restore(
        ctx: typer.Context,
        snapshot: Annotated[
            str | None,
            typer.Argument(metavar="[SNAPSHOT]", help="A snapshot or its file (default: the newest good one)."),
        ] = None,
        selector: SelectorArgument = None,
        part: Part = None,
        topic: Topic = None,
        offsets: Annotated[
            str,
            typer.Option(
                "--offsets",
                metavar="HOW",
                help="Which offsets to restore: auto (only missing ones), none, or all by offset or by timestamp.",
            ),
        ] = "auto",
        delete: Annotated[
            list[str] | None,
            typer.Option(
                "--delete",
                metavar="WHAT",
                help="topic=NAME, config=topic/NAME/KEY, acl=TEXT, quota=TEXT, records=topic/NAME. May be repeated.",
            ),
        ] = None,
        destination: Destination = None,
        accept_risk: AcceptRisk = None,
        detailed_exitcode: DetailedExitcode = False,
    ) -> None:
        """Restore metadata from a snapshot.

        This restores topics, partitions, settings, quotas, ACLs and the offsets of stopped groups. It deletes only what
        --delete names.

        Example: bdops kafka snapshot restore nightly-1 --topic 'orders*' --dry-run
        """
        from bdops.components.kafka.snapshots import planning

        selection = planning.parse_selection(part, topic, offsets, delete or ())
        snapshots = Snapshots(get_session(ctx), "kafka", selector, destination)
        snapshots.change(
            "restore",
            lambda repository: planning.restore(repository, snapshot, selection, snapshots.request_info()),
            detailed_exitcode=detailed_exitcode,
            accepted=accepted_risks(["kafka"], accept_risk),
        )

    @commands.command()
    def drill(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        topic: Topic = None,
        destination: Destination = None,
    ) -> None:
        """Test a snapshot on a temporary local broker.

        This restores the snapshot, compares the result, records the test and removes the broker.

        Example: bdops kafka snapshot drill
        """
        from bdops.cli.temp_server import temp_server_factory
        from bdops.components.kafka.snapshots import planning

        snapshots = Snapshots(get_session(ctx), "kafka", selector, destination)
        server, now = temp_server_factory("kafka", snapshots.deployment.settings.kafka_home), datetime.now(UTC)
        snapshots.change("drill", lambda repository: planning.restore_test(repository, snapshot, topic, now, server))

    @verify_command(commands, "kafka")
    def verify(repository: Any, snapshot: str | None) -> Report:
        from bdops.components.kafka.snapshots import planning

        return planning.verify(repository, snapshot)
