"""The `bdops hdfs snapshot` commands, for directory snapshots and NameNode images."""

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
    verbs = snapshots_app(app, "hdfs", "HDFS")

    @verbs.command()
    def create(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        name: Name = None,
        destination: Destination = None,
    ) -> None:
        """Create a snapshot of a directory.

        Example: bdops hdfs snapshot create --destination /data --reason 'before the migration'
        """
        from bdops.components.hdfs.snapshots.planning import require_directory_snapshots, validate_snapshot_name
        from bdops.snapshots import planning

        snapshots = Snapshots(get_session(ctx), "hdfs", selector, destination)
        occasion = snapshots.request_info()
        id = validate_snapshot_name(name or occasion.dated(snapshots.deployment.cluster))
        snapshots.change(
            "create", lambda repository: planning.create(require_directory_snapshots(repository), id, occasion, "of")
        )

    @verbs.command(reads=True)
    def dirs(ctx: typer.Context, selector: SelectorArgument = None) -> None:
        """List snapshottable directories and their limits.

        Example: bdops hdfs snapshot dirs prod/hdfs
        """
        from bdops.components.hdfs.client.connect import nameservice
        from bdops.components.hdfs.snapshots.calls import snapshot_roots
        from bdops.components.hdfs.snapshots.lists import directories_report

        session = get_session(ctx)
        with nameservice(session.deployment("hdfs", selector), timeout_s=session.timeout_s) as service:
            session.show(directories_report(service.on_active(snapshot_roots)))

    @verbs.command()
    def allow(ctx: typer.Context, directory: DirectoryArgument, selector: SelectorArgument = None) -> None:
        """Make a directory snapshottable.

        No directory above or below it may be snapshottable already.

        Example: bdops hdfs snapshot allow /data
        """
        from bdops.components.hdfs.snapshots.planning import ALLOW, change_directory, validate_directory

        snapshots = Snapshots(get_session(ctx), "hdfs", selector, validate_directory(directory))
        snapshots.change("allow", lambda repository: change_directory(repository, ALLOW))

    @verbs.command()
    def disallow(ctx: typer.Context, directory: DirectoryArgument, selector: SelectorArgument = None) -> None:
        """Make a directory no longer snapshottable.

        The command is refused while the directory has a snapshot.

        Example: bdops hdfs snapshot disallow /data
        """
        from bdops.components.hdfs.snapshots.planning import DISALLOW, change_directory, validate_directory

        snapshots = Snapshots(get_session(ctx), "hdfs", selector, validate_directory(directory))
        snapshots.change("disallow", lambda repository: change_directory(repository, DISALLOW))

    @verbs.command()
    def rename(
        ctx: typer.Context,
        snapshot: SnapshotArgument,
        to: Annotated[str, typer.Argument(metavar="NAME", help="Its new name.")],
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        """Rename a snapshot, keeping its holds and test results.

        Example: bdops hdfs snapshot rename prod-20261126-0400 before-migration
        """
        from bdops.components.hdfs.snapshots.planning import plan_rename

        snapshots = Snapshots(get_session(ctx), "hdfs", selector, destination)
        snapshots.change("rename", lambda repository: plan_rename(repository, snapshot, to))

    @verbs.command(reads=True)
    def diff(
        ctx: typer.Context,
        snapshot: SnapshotArgument,
        selector: SelectorArgument = None,
        to: Annotated[
            str | None, typer.Option("--to", metavar="SNAPSHOT", help="A later snapshot (default: the live directory).")
        ] = None,
        no_sizes: Annotated[bool, typer.Option("--no-sizes", help="Do not look up sizes.")] = False,
        totals: Annotated[bool, typer.Option("--totals", help="Only count the changes of each kind.")] = False,
        destination: Destination = None,
    ) -> None:
        """List the changes since a snapshot, with sizes.

        Example: bdops hdfs snapshot diff nightly-1 --to nightly-2 --destination /data
        """
        from bdops.components.hdfs.snapshots.lists import diff_report
        from bdops.components.hdfs.snapshots.planning import changes_since

        Snapshots(get_session(ctx), "hdfs", selector, destination).show(
            lambda repository: diff_report(
                changes_since(repository, snapshot, to, sized=not no_sizes), listed=not totals
            )
        )

    @verbs.command()
    def image(
        ctx: typer.Context,
        selector: SelectorArgument = None,
        name: Name = None,
        folder: Annotated[
            str | None,
            typer.Option("--to", metavar="DIR", help="A directory on this machine (default: image_dir)."),
        ] = None,
    ) -> None:
        """Download the newest NameNode image.

        Its MD5 is verified. `bdops hdfs snapshot list --destination image` lists the downloaded images.

        Example: bdops hdfs snapshot image --to /mnt/backups/hdfs
        """
        from bdops.snapshots import planning
        from bdops.snapshots.directory import validate_name

        where = f"file:{Path(folder).expanduser().absolute()}" if folder else "image"
        snapshots = Snapshots(get_session(ctx), "hdfs", selector, where)
        occasion = snapshots.request_info()
        id = validate_name(name or occasion.dated(f"{snapshots.deployment.cluster}-image"))
        snapshots.change("image", lambda repository: planning.create(repository, id, occasion, "the newest image, to"))

    @verbs.command()
    def drill(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        files: Annotated[int, typer.Option("--files", min=1, max=1000, help="How many files to restore.")] = 20,
        size: Annotated[
            str,
            typer.Option("--size", metavar="SIZE", help="The most data to restore. It passes through this machine."),
        ] = "256MB",
        destination: Destination = None,
    ) -> None:
        """Test a snapshot by restoring sample files.

        Every file is checked for missing blocks. A random sample is copied to a temporary directory, read back,
        compared and deleted. With `--destination image`, a temporary NameNode on this machine loads the image.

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
            lambda repository: planning.plan_restore_test(
                repository, snapshot, now, files=files, size_bytes=size_bytes, server=server
            ),
        )

    @verbs.command(reads=True)
    def verify(
        ctx: typer.Context,
        snapshot: NewestByDefault = None,
        selector: SelectorArgument = None,
        destination: Destination = None,
    ) -> None:
        """Check a snapshot's blocks or an image's checksum.

        Exits 1 when a file is missing or damaged, and when a recorded snapshot is gone.

        Example: bdops hdfs snapshot verify nightly-2 --destination /data
        """
        from bdops.components.hdfs.snapshots.planning import verify_snapshot

        Snapshots(get_session(ctx), "hdfs", selector, destination).show(
            lambda repository: verify_snapshot(repository, snapshot)
        )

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
            typer.Option("--in-place", help="Restore missing files in place. Files that differ are listed and kept."),
        ] = False,
        overwrite: Annotated[
            list[str] | None,
            typer.Option(
                "--overwrite",
                metavar="PATH",
                help="With --in-place: replace this file, after a held snapshot has saved it. May be repeated.",
            ),
        ] = None,
        compare: Annotated[bool, typer.Option("--compare", help="Only compare the target with the snapshot.")] = False,
        files: Annotated[
            int | None,
            typer.Option("--files", min=0, help="Compare the checksums of this number of files (default: all)."),
        ] = None,
        destination: Destination = None,
    ) -> None:
        """Restore files from a snapshot.

        The `hadoop` program copies the files on a host of the cluster. Content, owner, mode, ACL and extended
        attributes are restored and compared with the snapshot. If no host has the program, bdops prints the commands
        and exits 3. --compare exits 1 when anything differs.

        Example: bdops hdfs snapshot restore nightly-1 --path orders --to /restored/orders
        """
        from bdops.components.hdfs.snapshots import lists, planning

        session = get_session(ctx)
        request = planning.RestoreRequest(inside=path.strip("/"), to=to, in_place=in_place, overwrite=overwrite or ())
        snapshots = Snapshots(session, "hdfs", selector, destination)
        with snapshots.site() as site:
            driver: Any = site.drivers["hdfs"]
            repository = planning.require_directory_snapshots(snapshots.open_repository(driver))
            record = request.find(repository, snapshot)
            if compare:
                session.show(
                    planning.compare_restored(repository, record, request.inside, request.target(record), files)
                )
                return
            plan = driver.restore_plan(record, request, snapshots.request_info(), checksums=files)
            if plan.targets:
                snapshots.carry_out("restore", lambda *_: plan.proposal, site=site)
                return
            for note in plan.notes:
                session.say(f"note: {note}")
            session.show(lists.not_restored_report(plan, record.id))
            if plan.no_host is not None:
                session.exit_code = ExitCode.CONFIG

    @verbs.command()
    def need(
        ctx: typer.Context,
        snapshot: SnapshotArgument,
        selector: SelectorArgument = None,
        by: Annotated[str | None, typer.Option("--by", metavar="TEXT", help="What needs the snapshot.")] = None,
        none: Annotated[bool, typer.Option("--none", help="Remove the mark.")] = False,
        destination: Destination = None,
    ) -> None:
        """Mark a snapshot as needed, so that it is not pruned.

        For example, the next incremental copy needs the snapshot that both clusters have.

        Example: bdops hdfs snapshot need nightly-2 --by 'the next copy to hdfs://dr/data'
        """
        if bool(by) == none:
            raise UsageError("give either --by TEXT or --none")
        from bdops.components.hdfs.snapshots.planning import plan_need

        snapshots = Snapshots(get_session(ctx), "hdfs", selector, destination)
        snapshots.change("need", lambda repository: plan_need(repository, snapshot, by))

    @verbs.command(reads=True)
    def distcp(
        ctx: typer.Context,
        target: Annotated[str, typer.Argument(metavar="URI", help="The target, as hdfs://NAMESERVICE/DIR.")],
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
        options: Annotated[str, typer.Option("--options", metavar="TEXT", help="Additional distcp options.")] = "",
        destination: Destination = None,
    ) -> None:
        """Print the distcp command for an incremental copy.

        The preconditions are checked first. Nothing is run, because the copy is a job on the cluster's YARN. Exits 5
        when a precondition fails, and 3 when the target's nameservice is not in the inventory.

        Example: bdops hdfs snapshot distcp hdfs://dr/data --destination /data --options '-m 20 -bandwidth 50'
        """
        import shlex

        from bdops.components.hdfs.client.connect import nameservice
        from bdops.components.hdfs.snapshots.distcp import COMPARED_SNAPSHOTS, find_deployment, plan, read_side, report
        from bdops.components.hdfs.snapshots.planning import require_directory_snapshots

        session = get_session(ctx)
        other, remote = find_deployment(session.inventory().clusters, target), None
        snapshots = Snapshots(session, "hdfs", selector, destination)
        with snapshots.opened() as opened:
            repository = require_directory_snapshots(opened)
            local = read_side(
                repository.service, f"hdfs://{snapshots.deployment.settings.nameservice}{repository.destination}"
            )
        if other is not None:
            with nameservice(other, timeout_s=session.timeout_s) as service:
                remote = read_side(service, target, compared=COMPARED_SNAPSHOTS)
        session.show(report(plan(local, remote, target, older=older, newer=newer, options=shlex.split(options))))
