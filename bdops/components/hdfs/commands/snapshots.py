"""`bdops hdfs snapshot`: snapshots of directories, and images of the NameNode, made, compared and proved."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated, Any

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument, parse_option
from bdops.cli.session import get_session
from bdops.cli.snapshots import Destination, Name, NewestByDefault, SnapshotArgument, Snapshots, snapshots_app
from bdops.errors import ExitCode, UsageError

DirectoryArgument = Annotated[str, typer.Argument(metavar="DIR", help="A directory in HDFS.")]


def register(app: App) -> None:
    """Give `bdops hdfs` its snapshots."""
    verbs = snapshots_app(app, "hdfs", "HDFS")

    @verbs.command()
    def create(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        name: Name = None,
        destination: Destination = None,
    ) -> None:
        """Make a snapshot of a directory: whole at once, and without copying anything.

        Example: bdops hdfs snapshot create --destination /data --reason 'before the migration'
        """
        from bdops.components.hdfs.snapshots.planning import checked_name, of_directory
        from bdops.snapshots import planning

        snapshots = Snapshots(get_session(ctx), "hdfs", selector, destination)
        asked = snapshots.occasion()
        id = checked_name(name or asked.dated(snapshots.deployment.cluster))
        snapshots.change("create", lambda vault: planning.create(of_directory(vault), id, asked, "of"))

    @verbs.command(reads=True)
    def dirs(ctx: typer.Context, selector: SelectorArgument = None) -> None:
        """Every directory of which snapshots may be made, how many there are, and how many there may be.

        Example: bdops hdfs snapshot dirs prod/hdfs
        """
        from bdops.components.hdfs.client.connect import nameservice
        from bdops.components.hdfs.snapshots.calls import snapshot_roots
        from bdops.components.hdfs.snapshots.lists import directories

        session = get_session(ctx)
        with nameservice(session.deployment("hdfs", selector), timeout_s=session.timeout_s) as service:
            session.show(directories(service.on_active(snapshot_roots)))

    @verbs.command()
    def allow(ctx: typer.Context, directory: DirectoryArgument, selector: SelectorArgument = None) -> None:
        """Let snapshots be made of a directory. None may be within it, or above it, of which they are made already.

        Example: bdops hdfs snapshot allow /data
        """
        from bdops.components.hdfs.snapshots.planning import ALLOW, change_directory, checked_directory

        snapshots = Snapshots(get_session(ctx), "hdfs", selector, checked_directory(directory))
        snapshots.change("allow", lambda vault: change_directory(vault, ALLOW))

    @verbs.command()
    def disallow(ctx: typer.Context, directory: DirectoryArgument, selector: SelectorArgument = None) -> None:
        """Let no snapshots be made of a directory any more; refused while it has any.

        Example: bdops hdfs snapshot disallow /data
        """
        from bdops.components.hdfs.snapshots.planning import DISALLOW, change_directory, checked_directory

        snapshots = Snapshots(get_session(ctx), "hdfs", selector, checked_directory(directory))
        snapshots.change("disallow", lambda vault: change_directory(vault, DISALLOW))

    @verbs.command()
    def rename(
        ctx: typer.Context,
        snapshot: SnapshotArgument,
        to: Annotated[str, typer.Argument(metavar="NAME", help="Its new name.")],
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        """Rename a snapshot; that it is held, needed or proved stays noted.

        Example: bdops hdfs snapshot rename prod-20261126-0400 before-migration
        """
        from bdops.components.hdfs.snapshots.planning import renaming

        snapshots = Snapshots(get_session(ctx), "hdfs", selector, destination)
        snapshots.change("rename", lambda vault: renaming(vault, snapshot, to))

    @verbs.command(reads=True)
    def diff(
        ctx: typer.Context,
        snapshot: SnapshotArgument,
        selector: SelectorArgument = None,
        to: Annotated[
            str | None, typer.Option("--to", metavar="SNAPSHOT", help="A later one (default: what is there now).")
        ] = None,
        no_sizes: Annotated[bool, typer.Option("--no-sizes", help="Do not look up sizes.")] = False,
        totals: Annotated[bool, typer.Option("--totals", help="Only count the changes of each kind.")] = False,
        destination: Destination = None,
    ) -> None:
        """What was added, removed, renamed and modified since a snapshot, with sizes, streamed.

        Example: bdops hdfs snapshot diff nightly-1 --to nightly-2 --destination /data
        """
        from bdops.components.hdfs.snapshots.lists import difference
        from bdops.components.hdfs.snapshots.planning import changes_since

        Snapshots(get_session(ctx), "hdfs", selector, destination).show(
            lambda vault: difference(changes_since(vault, snapshot, to, sized=not no_sizes), listed=not totals)
        )

    @verbs.command()
    def image(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        name: Name = None,
        folder: Annotated[
            str | None,
            typer.Option("--to", metavar="FOLDER", help="A folder on this machine (default: the inventory's)."),
        ] = None,
    ) -> None:
        """Fetch the NameNode's newest image into a file, with its MD5 checked. `--destination image` lists these.

        Example: bdops hdfs snapshot image --to /mnt/backups/hdfs
        """
        from bdops.snapshots import planning
        from bdops.snapshots.directory import validate_name

        where = f"file:{Path(folder).expanduser().absolute()}" if folder else "image"
        snapshots = Snapshots(get_session(ctx), "hdfs", selector, where)
        asked = snapshots.occasion()
        id = validate_name(name or asked.dated(f"{snapshots.deployment.cluster}-image"))
        snapshots.change("image", lambda vault: planning.create(vault, id, asked, "the newest image, to"))

    @verbs.command()
    def drill(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        files: Annotated[int, typer.Option("--files", min=1, max=1000, help="How many files the drill restores.")] = 20,
        size: Annotated[
            str,
            typer.Option(
                "--size", metavar="SIZE", help="How much the drill restores, at most. It goes through this machine."
            ),
        ] = "256MB",
        destination: Destination = None,
    ) -> None:
        """Prove a snapshot: restore some files beside the data, compare, note the proof, clean up.

        Every file is looked at for lost blocks; a sample, chosen by chance, is copied, read back and compared. Of an
        image (`--destination image`) a throw-away NameNode on this machine loads all.

        Example: bdops hdfs snapshot drill --destination /data --files 50
        """
        from bdops.cli.temp_server import temp_server_factory
        from bdops.components.hdfs.snapshots import planning
        from bdops.core.units import parse_size

        size_bytes = parse_option("--size", size, parse_size)
        snapshots = Snapshots(get_session(ctx), "hdfs", selector, destination)
        server = temp_server_factory("hdfs", snapshots.deployment.settings.hadoop_home)
        now = datetime.now(UTC)
        snapshots.change(
            "drill",
            lambda vault: planning.drill(vault, snapshot, now, files=files, size_bytes=size_bytes, server=server),
        )

    @verbs.command(reads=True)
    def verify(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        """Look at the blocks of every file of a snapshot, or read an image (`--destination image`) to its end.

        Exits 1 when a file is lost or damaged, and when a snapshot that was noted is gone.

        Example: bdops hdfs snapshot verify nightly-2 --destination /data
        """
        from bdops.components.hdfs.snapshots.planning import verified

        Snapshots(get_session(ctx), "hdfs", selector, destination).show(lambda vault: verified(vault, snapshot))

    @verbs.command()
    def restore(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        path: Annotated[str, typer.Option("--path", metavar="PATH", help="Only this path below the directory.")] = "",
        to: Annotated[
            str | None,
            typer.Option("--to", metavar="DIR", help="Where to put it in HDFS (default: beside the directory)."),
        ] = None,
        in_place: Annotated[
            bool,
            typer.Option(
                "--in-place", help="Put back what is missing. Files that differ are named, and stay as they are."
            ),
        ] = False,
        overwrite: Annotated[
            list[str] | None,
            typer.Option(
                "--overwrite",
                metavar="PATH",
                help="With --in-place: replace this file, after a held snapshot has saved it. May be repeated.",
            ),
        ] = None,
        compare: Annotated[
            bool, typer.Option("--compare", help="Restore nothing, only compare what is there with the snapshot.")
        ] = False,
        files: Annotated[
            int | None,
            typer.Option("--files", min=0, help="Compare the checksums of this number of files (default: all)."),
        ] = None,
        destination: Destination = None,
    ) -> None:
        """Restore a path of a snapshot: to a new place, or with --in-place what of it is missing.

        The `hadoop` program copies the files on a host of the cluster. Content, owner, mode, ACL and extended
        attributes are restored and compared with the snapshot. If no host has the program, bdops prints the commands
        and exits 3. --compare exits 1 when anything differs.

        Example: bdops hdfs snapshot restore nightly-1 --path orders --to /restored/orders
        """
        from bdops.components.hdfs.snapshots import lists, planning

        session = get_session(ctx)
        wish = planning.Wish(inside=path.strip("/"), to=to, in_place=in_place, overwrite=overwrite or ())
        snapshots = Snapshots(session, "hdfs", selector, destination)
        with snapshots.site() as site:
            actor: Any = site.drivers["hdfs"]
            vault = planning.of_directory(snapshots.open_repository(actor))
            record = wish.find(vault, snapshot)
            if compare:
                session.show(planning.compared(vault, record, wish.inside, wish.target(record), files))
                return
            plan = actor.restore_plan(record, wish, snapshots.occasion(), checksums=files)
            if plan.targets:
                snapshots.carry_out("restore", lambda driver, state: plan.proposal, site=site)
                return
            for note in plan.notes:
                session.say(f"note: {note}")
            session.show(lists.not_restored(plan, record.id))
            if plan.no_host is not None:
                session.exit_code = ExitCode.CONFIG

    @verbs.command()
    def need(
        ctx: typer.Context,
        snapshot: SnapshotArgument,
        selector: SelectorArgument = None,
        by: Annotated[str | None, typer.Option("--by", metavar="TEXT", help="Who needs the snapshot.")] = None,
        none: Annotated[bool, typer.Option("--none", help="Nobody needs it any more.")] = False,
        destination: Destination = None,
    ) -> None:
        """Note that something needs a snapshot (the next incremental copy): it is not pruned until nothing does.

        Example: bdops hdfs snapshot need nightly-2 --by 'the next copy to hdfs://dr/data'
        """
        if bool(by) == none:
            raise UsageError("either --by TEXT or --none")
        from bdops.components.hdfs.snapshots.planning import needing

        snapshots = Snapshots(get_session(ctx), "hdfs", selector, destination)
        snapshots.change("need", lambda vault: needing(vault, snapshot, by))

    @verbs.command(reads=True)
    def distcp(
        ctx: typer.Context,
        target: Annotated[str, typer.Argument(metavar="URI", help="The copy: hdfs://NAMESERVICE/DIR.")],
        selector: SelectorArgument = None,
        older: Annotated[
            str | None,
            typer.Option(
                "--from", metavar="SNAPSHOT", help="The snapshot that both sides have (default: bdops finds it)."
            ),
        ] = None,
        newer: Annotated[
            str | None, typer.Option("--to", metavar="SNAPSHOT", help="The snapshot to copy (default: the newest).")
        ] = None,
        options: Annotated[str, typer.Option("--options", metavar="TEXT", help="More options of distcp.")] = "",
        destination: Destination = None,
    ) -> None:
        """The exact command that copies what changed to another cluster, with what it needs looked at first.

        Nothing is run: the copy is a job of the cluster's own YARN. Exits 5 when something is missing, 3 when that is
        not known because no cluster of the inventory has the target's nameservice.

        Example: bdops hdfs snapshot distcp hdfs://dr/data --destination /data --options '-m 20 -bandwidth 50'
        """
        import shlex

        from bdops.components.hdfs.client.connect import nameservice
        from bdops.components.hdfs.snapshots.distcp import LOOKED_AT, deployment_of, plan, report, side
        from bdops.components.hdfs.snapshots.planning import of_directory

        session = get_session(ctx)
        other, there = deployment_of(session.inventory().clusters, target), None
        snapshots = Snapshots(session, "hdfs", selector, destination)
        with snapshots.opened() as opened:
            vault = of_directory(opened)
            here = side(vault.service, f"hdfs://{snapshots.deployment.settings.nameservice}{vault.destination}")
        if other is not None:
            with nameservice(other, timeout_s=session.timeout_s) as service:
                there = side(service, target, looked_at=LOOKED_AT)
        session.show(report(plan(here, there, target, older=older, newer=newer, options=shlex.split(options))))
