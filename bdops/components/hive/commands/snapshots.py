"""The `bdops hive snapshot` commands for the metastore's database."""

from __future__ import annotations

from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Any

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.session import get_session
from bdops.cli.snapshots import Destination, Name, NewestByDefault, Snapshots, snapshots_app, verify_command

if TYPE_CHECKING:
    from bdops.core.report import Report


def register(app: App) -> None:
    """Add the snapshot commands to `bdops hive`."""
    verbs = snapshots_app(app, "hive", "metastore")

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
        asked = snapshots.request_info()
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

    @verify_command(verbs, "hive")
    def verify(repository: Any, snapshot: str | None) -> Report:
        from bdops.components.hive.snapshots import planning

        return planning.verify_snapshots(repository, snapshot)
