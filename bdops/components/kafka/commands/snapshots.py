"""`bdops kafka snapshot`: how snapshots of Kafka's metadata are made, compared, restored, verified and proved."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Annotated

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.rolling import AcceptRisk, DetailedExitcode, accepted_risks
from bdops.cli.session import get_session
from bdops.cli.snapshots import (
    AllByDefault,
    Destination,
    ExitOnDifference,
    Name,
    NewestByDefault,
    Snapshots,
    show_difference,
    snapshots_app,
)

Part = Annotated[
    list[str] | None,
    typer.Option("--part", metavar="PART", help="Only these: topics, brokers, acls, quotas, groups, resources, ..."),
]
Topic = Annotated[str | None, typer.Option("--topic", metavar="PATTERN", help="Only topics like this.")]


def register(app: App) -> None:
    """Give `bdops kafka` its snapshots."""
    verbs = snapshots_app(app, "kafka", "Kafka's metadata")

    @verbs.command()
    def create(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        name: Name = None,
        allow_partial: Annotated[
            bool, typer.Option("--allow-partial", help="Accept a snapshot that lacks what cannot be read.")
        ] = False,
        no_timestamps: Annotated[
            bool, typer.Option("--no-timestamps", help="Leave out the times of committed offsets.")
        ] = False,
        destination: Destination = None,
    ) -> None:
        """Write topics, configs, ACLs, quotas, SCRAM user names, features and committed offsets to one file.

        No secret is in it. Example: bdops kafka snapshot create --destination /backup/kafka
        """
        from bdops.components.kafka.snapshots import planning
        from bdops.snapshots.directory import validate_name

        session = get_session(ctx)
        snapshots = Snapshots(session, "kafka", selector, destination)
        deployment, asked = snapshots.deployment, snapshots.occasion()
        if not destination and not deployment.settings.snapshot_dir:
            session.say("note: it goes to a folder of this machine alone; `snapshot_dir` may name a shared one")
        id = validate_name(name or asked.dated(deployment.cluster))
        snapshots.change(
            "create",
            lambda vault: planning.create(
                vault, id, asked, partial_allowed=allow_partial, timestamps=not no_timestamps
            ),
        )

    @verbs.command(reads=True)
    def diff(
        ctx: typer.Context,
        before: Annotated[
            str | None,
            typer.Argument(metavar="[SNAPSHOT]", help="A snapshot or its file (default: the newest good one)."),
        ] = None,
        after: Annotated[
            str | None, typer.Argument(metavar="[SNAPSHOT]", help="Another one (default: the live cluster).")
        ] = None,
        part: Part = None,
        topic: Topic = None,
        detailed_exitcode: ExitOnDifference = False,
        destination: Destination = None,
    ) -> None:
        """What has changed since a snapshot, or between two: a check for drift.

        Leaders are left out, and committed offsets unless --part groups asks for them.
        Example: bdops kafka snapshot diff nightly-1 --detailed-exitcode
        """
        from bdops.components.kafka.snapshots.difference import DRIFT_PARTS, report
        from bdops.components.kafka.snapshots.planning import pair
        from bdops.snapshots.planning import select_parts

        parts = select_parts(part, (*DRIFT_PARTS, "groups"), DRIFT_PARTS)
        session = get_session(ctx)
        with Snapshots(session, "kafka", None, destination).opened() as vault:
            old, new = pair(vault, before, after)
        show_difference(session, report(old, new, parts, topic), detailed_exitcode=detailed_exitcode)

    @verbs.command()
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
        """Bring back what a snapshot has: topics, partitions, configs, quotas, ACLs, offsets of stopped groups.

        Nothing is deleted that is not named.
        Example: bdops kafka snapshot restore nightly-1 --topic 'orders*' --dry-run
        """
        from bdops.components.kafka.snapshots import planning

        wish = planning.wish_of(part, topic, offsets, delete or ())
        snapshots = Snapshots(get_session(ctx), "kafka", selector, destination)
        snapshots.change(
            "restore",
            lambda vault: planning.restore(vault, snapshot, wish, snapshots.occasion()),
            detailed_exitcode=detailed_exitcode,
            accepted=accepted_risks(["kafka"], accept_risk),
        )

    @verbs.command()
    def drill(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        topic: Topic = None,
        destination: Destination = None,
    ) -> None:
        """Prove a snapshot: restore it to a throw-away broker on this machine, compare, note the proof, remove it.

        Example: bdops kafka snapshot drill
        """
        from bdops.cli.temp_server import temp_server_factory
        from bdops.components.kafka.snapshots import planning

        snapshots = Snapshots(get_session(ctx), "kafka", selector, destination)
        server, now = temp_server_factory("kafka", snapshots.deployment.settings.kafka_home), datetime.now(UTC)
        snapshots.change("drill", lambda vault: planning.drill(vault, snapshot, topic, now, server))

    @verbs.command(reads=True)
    def verify(
        ctx: typer.Context,
        snapshot: AllByDefault = None,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        """Read snapshots to their end: digests, and whether they can be understood. Exits 1 when one cannot.

        Example: bdops kafka snapshot verify
        """
        from bdops.components.kafka.snapshots.planning import verified

        Snapshots(get_session(ctx), "kafka", selector, destination).show(lambda vault: verified(vault, snapshot))
