"""The `bdops hive snapshot` commands for the metastore's database."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import partial

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.session import get_session
from bdops.cli.snapshots import AllByDefault, Destination, Name, NewestByDefault, Snapshots, snapshots_app


def register(app: App) -> None:
    """Add the snapshot commands to `bdops hive`."""
    verbs = snapshots_app(app, "hive", "the metastore's database")

    @verbs.command()
    def create(
        ctx: typer.Context, selector: SelectorArgument = None, name: Name = None, destination: Destination = None
    ) -> None:
        """Dump the metastore's database to a file.

        bdops reads the dump back, and records its schema version and notification ID.

        Example: bdops hive snapshot create --destination /backup/hive
        """
        from bdops.components.hive.snapshots import planning
        from bdops.snapshots.directory import validate_name

        snapshots = Snapshots(get_session(ctx), "hive", selector, destination)
        asked = snapshots.occasion()
        id = validate_name(name or asked.dated(snapshots.deployment.cluster))
        snapshots.change("create", lambda repository: planning.plan_create(repository, id, asked))

    @verbs.command()
    def drill(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        """Test that a snapshot can be restored.

        Restores it into a temporary database on this machine, starts a metastore on that, and compares the contents.

        Example: bdops hive snapshot drill
        """
        from bdops.cli.temp_server import temp_server_factory
        from bdops.components.hive.snapshots import planning
        from bdops.lab.lab import Lab

        snapshots = Snapshots(get_session(ctx), "hive", selector, destination)
        server, now = partial(temp_server_factory, "hive"), datetime.now(UTC)
        snapshots.change(
            "drill",
            lambda repository: planning.plan_restore_test(repository, snapshot, now, server, Lab.unprivileged(())),
        )

    @verbs.command(reads=True)
    def verify(
        ctx: typer.Context,
        snapshot: AllByDefault = None,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        """Verify the checksums of snapshots.

        A damaged snapshot is reported, and no longer counts as a backup.

        Example: bdops hive snapshot verify
        """
        from bdops.components.hive.snapshots.planning import verify_snapshots

        Snapshots(get_session(ctx), "hive", selector, destination).show(
            lambda repository: verify_snapshots(repository, snapshot)
        )
