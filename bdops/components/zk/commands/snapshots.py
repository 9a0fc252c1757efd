"""The commands of `bdops zk snapshot` that are specific to ZooKeeper."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument
from bdops.cli.rolling import AcceptRisk, accepted_risks
from bdops.cli.session import get_session
from bdops.cli.snapshots import (
    Destination,
    ExitOnDifference,
    Name,
    NewestByDefault,
    SnapshotArgument,
    Snapshots,
    snapshots_app,
    verify_command,
)
from bdops.errors import ExitCode, UsageError

if TYPE_CHECKING:
    from bdops.core.report import Report
    from bdops.snapshots.planning import Proposal


def register(app: App) -> None:

    verbs = snapshots_app(app, "zk", "ZooKeeper")

    @verbs.command()
    def create(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        name: Name = None,
        destination: Destination = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Save a snapshot of the tree to a file.

        It is taken from the most advanced server, read back completely, and recorded with its zxid and digests.

        Example: bdops zk snapshot create --destination /backup/zk
        """
        from bdops.components.zk.snapshots.planning import plan_create
        from bdops.snapshots.directory import validate_name

        snapshots = Snapshots(get_session(ctx), "zk", selector, destination)
        request = snapshots.request_info()
        id = validate_name(name or request.dated(snapshots.deployment.cluster))
        accepted = accepted_risks(["zk"], accept_risk)
        snapshots.carry_out(
            "create",
            lambda driver, state: plan_create(snapshots.open_repository(driver), state, id, request, accepted),
            accepted=accepted,
        )

    @verbs.command()
    def drill(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        """Test a snapshot by restoring it locally.

        A temporary server is started from it on this machine, and its tree is compared with the file.

        Example: bdops zk snapshot drill
        """
        from bdops.cli.temp_server import temp_server_factory
        from bdops.components.zk.snapshots import planning

        snapshots = Snapshots(get_session(ctx), "zk", selector, destination)
        server, now = temp_server_factory("zk", snapshots.deployment.settings.zookeeper_home), datetime.now(UTC)
        snapshots.change("drill", lambda repository: planning.plan_restore_test(repository, snapshot, now, server))

    @verify_command(verbs, "zk")
    def verify(repository: Any, snapshot: str | None) -> Report:
        from bdops.components.zk.snapshots import planning

        return planning.verify_snapshots(repository, snapshot)

    @verbs.command(reads=True)
    def diff(
        ctx: typer.Context,
        before: Annotated[str, typer.Argument(metavar="SNAPSHOT", help="The earlier snapshot, or a part of its name.")],
        after: Annotated[
            str | None, typer.Argument(metavar="[SNAPSHOT]", help="The later snapshot (default: the live tree).")
        ] = None,
        root: Annotated[str, typer.Option("--root", metavar="PATH", help="This znode and those below it.")] = "/",
        ephemerals: Annotated[bool, typer.Option("--ephemerals", help="Include ephemeral znodes.")] = False,
        detailed_exitcode: ExitOnDifference = False,
        destination: Destination = None,
    ) -> None:
        """Compare a snapshot with another or the live tree.

        Example: bdops zk snapshot diff nightly-1 --root /config
        """
        from bdops.components.zk.snapshots.planning import diff_snapshots

        session = get_session(ctx)
        with (
            Snapshots(session, "zk", None, destination).opened() as repository,
            diff_snapshots(repository, before, after, root=root, ephemerals=ephemerals) as difference,
        ):
            session.show(difference.report())
            session.say(str(difference))
        if difference.totals.all and detailed_exitcode:
            session.exit_code = ExitCode.CHANGES_PENDING

    @verbs.command()
    def restore(
        ctx: typer.Context,
        snapshot: SnapshotArgument,
        selector: SelectorArgument = None,
        into_place: Annotated[
            bool, typer.Option("--into-place", help="Replace all data that the ensemble has now.")
        ] = False,
        empty_ensemble: Annotated[
            bool,
            typer.Option(
                "--empty-ensemble",
                help="For an ensemble that lost its data: stop all servers, install the snapshot over SSH, and "
                "start them.",
            ),
        ] = False,
        destination: Destination = None,
    ) -> None:
        """Replace the whole tree with a snapshot.

        No client may be connected. The current tree is saved as a snapshot first. Then every server is restarted, the
        leader last, because an election would bring the old tree back. With --empty-ensemble, every server must be
        down or empty. The snapshot goes into the data directories, whose old files are moved aside and kept.

        Example: bdops zk snapshot restore nightly-1 --into-place
        """
        if into_place == empty_ensemble:
            raise UsageError(
                "a restore replaces the whole tree, and needs either --into-place or --empty-ensemble",
                hint="Use --into-place if the ensemble serves, or --empty-ensemble if its data is lost. To only test a "
                "snapshot, use `bdops zk snapshot drill`.",
            )
        snapshots = Snapshots(get_session(ctx), "zk", selector, destination)
        request = snapshots.request_info()
        if empty_ensemble:
            snapshots.carry_out(
                "restore", lambda driver, state: driver.rebuilding(destination, snapshot, request), nameless=True
            )
        else:
            snapshots.carry_out(
                "restore", lambda driver, state: driver.replacing(destination, snapshot, state, request)
            )

    @verbs.command("export", reads=True)
    def export_(
        ctx: typer.Context,
        file: Annotated[Path, typer.Argument(metavar="FILE", help="Where to write the JSON. The file must not exist.")],
        selector: SelectorArgument = None,
        root: Annotated[str, typer.Option("--root", metavar="PATH", help="This znode and those below it.")] = "/",
        source: Annotated[
            str | None,
            typer.Option("--from", metavar="SNAPSHOT", help="Export from a snapshot (default: the live tree)."),
        ] = None,
        destination: Destination = None,
    ) -> None:
        """Export a subtree as JSON, with data and ACLs.

        Ephemeral znodes are reported, but not exported.

        Example: bdops zk snapshot export config.json --root /config --from nightly-1
        """
        from bdops.components.zk.snapshots.planning import export

        session = get_session(ctx)
        with Snapshots(session, "zk", selector, destination).opened() as repository:
            result = export(repository, source, root, file)
        session.show(result.report(file))
        if result.ephemeral_count:
            session.say(f"ephemeral znodes that were not exported: {', '.join(result.ephemerals)}")

    @verbs.command("import")
    def import_(
        ctx: typer.Context,
        file: Annotated[Path, typer.Argument(metavar="FILE", help="A file that `export` wrote.")],
        selector: SelectorArgument = None,
        under: Annotated[
            str | None,
            typer.Option("--under", metavar="PATH", help="Put it below this znode (default: where it was)."),
        ] = None,
        overwrite: Annotated[
            bool,
            typer.Option("--overwrite", help="Also set data and ACLs of znodes that differ (default: leave them)."),
        ] = False,
        destination: Destination = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Create the missing znodes of an export.

        Nothing is deleted. With --overwrite, bdops first takes a snapshot, and holds it until you release it.

        Example: bdops zk snapshot import config.json --under /restored/config
        """
        from bdops.components.zk.snapshots.planning import can_snapshot, plan_import, snapshot_before_import
        from bdops.components.zk.snapshots.risks import IMPORT_NOT_SAVED

        snapshots = Snapshots(get_session(ctx), "zk", selector, destination)
        accepted, request = accepted_risks(["zk"], accept_risk), snapshots.request_info()

        def plan(driver: Any, state: Any) -> Proposal:
            saves = (
                overwrite and IMPORT_NOT_SAVED not in accepted and can_snapshot(state, snapshots.deployment.instances)
            )
            before = snapshot_before_import(snapshots.open_repository(driver), file, request) if saves else None
            return plan_import(file.absolute(), under, overwrite=overwrite, before=before)

        snapshots.carry_out("import", plan, accepted=accepted)
