"""Collect the status of snapshots and images for the checks, in a few calls."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.settings import Settings
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.catalogue import Catalogue, build_records
from bdops.components.hdfs.state import DirectorySnapshots, SnapshotPolicy
from bdops.core.model import Deployment
from bdops.errors import NotAuthorised
from bdops.snapshots.record import SnapshotRecord, newest_tested, newest_trusted
from bdops.snapshots.restore_tests import unresolved_failure
from bdops.snapshots.status import SnapshotStatus, read_directory_status


def snapshot_policy(settings: Settings) -> SnapshotPolicy:
    return SnapshotPolicy(
        directories=settings.snapshot_dirs,
        max_age_h=settings.snapshot_max_age_h,
        proved_max_age_d=settings.backup_proved_max_age_d,
    )


def directory_snapshots(namenode: NameNode, settings: Settings) -> tuple[DirectorySnapshots, ...]:
    """Return the status of all snapshottable directories, and of those that the inventory names."""
    roots = {r.path: r for r in calls.snapshot_roots(namenode)}
    by_path = {r.path: DirectorySnapshots(path=r.path, snapshots=r.snapshots, limit=r.limit) for r in roots.values()}
    for path in settings.snapshot_dirs:
        root = roots.get(path)
        if root is None:
            by_path[path] = DirectorySnapshots(path=path)
            continue
        known = _read(namenode, settings, root)
        newest, tested = newest_trusted(known), newest_tested(known)
        by_path[path] = replace(
            by_path[path],
            newest=newest.id if newest else None,
            newest_at=newest.taken_at if newest else None,
            proved_at=tested.proved_at if tested else None,
            gone=tuple(sorted(r.id for r in known if r.status == "failed")),
            failed_drill=unresolved_failure(known),
        )
    if not roots:
        return tuple(by_path.values())
    with suppress(NotAuthorised):  # Only the superuser can read bdops' snapshot records. They are optional.
        recorded = {entry.name for entry in namenode.listing(f"{settings.snapshot_catalogue}/snapshots")}
        for root in roots.values():
            if str(root.inode) in recorded and root.path not in settings.snapshot_dirs:
                by_path[root.path] = replace(
                    by_path[root.path], failed_drill=unresolved_failure(_read(namenode, settings, root))
                )
    return tuple(by_path.values())


def _read(namenode: NameNode, settings: Settings, root: calls.SnapshotRoot) -> tuple[SnapshotRecord, ...]:
    notes = Catalogue(settings.snapshot_catalogue, root).read(namenode)
    return build_records(root, calls.list_snapshots(namenode, root.path), notes)


def image_snapshots(deployment: Deployment, *, timeout_s: float) -> SnapshotStatus:
    """Return the status of the images in `image_dir`. An error is part of the result."""
    settings = deployment.settings
    return read_directory_status(settings.image_dir, settings.image_max_age_h, deployment, timeout_s=timeout_s)
