"""`bdops zk snapshot`: how snapshots of an ensemble are made and proved."""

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
    AllByDefault,
    Destination,
    ExitOnDifference,
    Name,
    NewestByDefault,
    SnapshotArgument,
    Snapshots,
    snapshots_app,
)
from bdops.errors import ExitCode, UsageError

if TYPE_CHECKING:
    from bdops.snapshots.planning import Proposal


def register(app: App) -> None:
    """Give `bdops zk` its snapshots."""
    verbs = snapshots_app(app, "zk", "ZooKeeper")

    @verbs.command()
    def create(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        name: Name = None,
        destination: Destination = None,
        accept_risk: AcceptRisk = None,
    ) -> None:
        """Take a snapshot of the most advanced server into a file, read it to its end, and note its zxid and digests.

        Example: bdops zk snapshot create --destination /backup/zk
        """
        from bdops.components.zk.snapshots.planning import creating
        from bdops.snapshots.directory import validate_name

        snapshots = Snapshots(get_session(ctx), "zk", selector, destination)
        asked = snapshots.occasion()
        id = validate_name(name or asked.dated(snapshots.deployment.cluster))
        accepted = accepted_risks(["zk"], accept_risk)
        snapshots.carry_out(
            "create",
            lambda driver, state: creating(snapshots.open_repository(driver), state, id, asked, accepted),
            accepted=accepted,
        )

    @verbs.command()
    def drill(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        """Prove a snapshot: start a throw-away server from it on this machine, compare the tree, note the proof.

        Example: bdops zk snapshot drill
        """
        from bdops.cli.temp_server import temp_server_factory
        from bdops.components.zk.snapshots import planning

        snapshots = Snapshots(get_session(ctx), "zk", selector, destination)
        server, now = temp_server_factory("zk", snapshots.deployment.settings.zookeeper_home), datetime.now(UTC)
        snapshots.change("drill", lambda vault: planning.drill(vault, snapshot, now, server))

    @verbs.command(reads=True)
    def verify(
        ctx: typer.Context,
        snapshot: AllByDefault = None,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        """Read snapshots to their end: checksum, format, digests. A damaged one is named, and does not count any more.

        Example: bdops zk snapshot verify
        """
        from bdops.components.zk.snapshots.planning import verified

        Snapshots(get_session(ctx), "zk", selector, destination).show(lambda vault: verified(vault, snapshot))

    @verbs.command(reads=True)
    def diff(
        ctx: typer.Context,
        before: Annotated[str, typer.Argument(metavar="SNAPSHOT", help="The earlier one: its name, or a part of it.")],
        after: Annotated[
            str | None, typer.Argument(metavar="[SNAPSHOT]", help="The later one (default: the live tree).")
        ] = None,
        root: Annotated[str, typer.Option("--root", metavar="PATH", help="This znode and those below it.")] = "/",
        ephemerals: Annotated[bool, typer.Option("--ephemerals", help="Also ephemeral znodes.")] = False,
        detailed_exitcode: ExitOnDifference = False,
        destination: Destination = None,
    ) -> None:
        """What differs between two snapshots, or between one and the live tree: znodes, data, ACLs. Any size.

        Example: bdops zk snapshot diff nightly-1 --root /config
        """
        from bdops.components.zk.snapshots.planning import between

        session = get_session(ctx)
        with (
            Snapshots(session, "zk", None, destination).opened() as vault,
            between(vault, before, after, root=root, ephemerals=ephemerals) as found,
        ):
            session.show(found.report())
            session.say(str(found))
        if found.totals.all and detailed_exitcode:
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
                help="For an ensemble that lost all data: stop every server, put the file into its data "
                "folders, and start it (over SSH).",
            ),
        ] = False,
        destination: Destination = None,
    ) -> None:
        """Put a snapshot in place of the whole tree, on every server, while no client is connected.

        What is there now is kept as a snapshot first. Then every server is restarted, the leader last: an election
        would bring the old tree back. With --empty-ensemble, where every server is down or has nothing, it goes into
        the data folders; what is in these is moved aside and kept.

        Example: bdops zk snapshot restore nightly-1 --into-place
        """
        if into_place == empty_ensemble:
            raise UsageError(
                "a restore replaces the whole tree of the ensemble: say how",
                hint="--into-place where it serves, --empty-ensemble where its data is lost; "
                "`drill` restores beside it, `diff` shows what differs",
            )
        snapshots = Snapshots(get_session(ctx), "zk", selector, destination)
        asked = snapshots.occasion()
        if empty_ensemble:
            snapshots.carry_out(
                "restore", lambda driver, state: driver.rebuilding(destination, snapshot, asked), nameless=True
            )
        else:
            snapshots.carry_out("restore", lambda driver, state: driver.replacing(destination, snapshot, state, asked))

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
        """Write a subtree as JSON, with data and ACLs. Ephemeral znodes are told, and left out.

        Example: bdops zk snapshot export config.json --root /config --from nightly-1
        """
        from bdops.components.zk.snapshots.planning import export

        session = get_session(ctx)
        with Snapshots(session, "zk", selector, destination).opened() as vault:
            told = export(vault, source, root, file)
        session.show(told.report(file))
        if told.ephemeral_count:
            session.say(f"left out, they belong to sessions: {', '.join(told.ephemerals)}")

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
        from bdops.components.zk.snapshots.planning import can_snapshot, importing, snapshot_before_import
        from bdops.components.zk.snapshots.risks import IMPORT_NOT_SAVED

        snapshots = Snapshots(get_session(ctx), "zk", selector, destination)
        accepted, asked = accepted_risks(["zk"], accept_risk), snapshots.occasion()

        def plan(driver: Any, state: Any) -> Proposal:
            saves = (
                overwrite and IMPORT_NOT_SAVED not in accepted and can_snapshot(state, snapshots.deployment.instances)
            )
            before = snapshot_before_import(snapshots.open_repository(driver), file, asked) if saves else None
            return importing(file.absolute(), under, overwrite=overwrite, before=before)

        snapshots.carry_out("import", plan, accepted=accepted)
