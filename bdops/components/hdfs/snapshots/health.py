"""How snapshots stand, for checks: read in a few calls."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.settings import Settings
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.catalogue import Catalogue, records
from bdops.components.hdfs.state import DirectorySnapshots, SnapshotsWanted
from bdops.core.model import Deployment
from bdops.errors import NotAuthorised
from bdops.snapshots.record import SnapshotRecord, newest_tested, newest_trusted
from bdops.snapshots.restore_tests import unresolved_failure
from bdops.snapshots.status import SnapshotStatus, read_directory_status


def policy_of(settings: Settings) -> SnapshotsWanted:
    """What the inventory asks for."""
    return SnapshotsWanted(
        directories=settings.snapshot_dirs,
        max_age_h=settings.snapshot_max_age_h,
        proved_max_age_d=settings.backup_proved_max_age_d,
    )


def directory_snapshots(namenode: NameNode, settings: Settings) -> tuple[DirectorySnapshots, ...]:
    """Every directory of which snapshots may be made, and those that the inventory wants some of. Raises BdopsError."""
    roots = {r.path: r for r in calls.snapshot_roots(namenode)}
    found = {r.path: DirectorySnapshots(path=r.path, snapshots=r.snapshots, limit=r.limit) for r in roots.values()}
    for path in settings.snapshot_dirs:
        root = roots.get(path)
        if root is None:
            found[path] = DirectorySnapshots(path=path)
            continue
        known = _read(namenode, settings, root)
        newest, proved = newest_trusted(known), newest_tested(known)
        found[path] = replace(
            found[path],
            newest=newest.id if newest else None,
            newest_at=newest.taken_at if newest else None,
            proved_at=proved.proved_at if proved else None,
            gone=tuple(sorted(r.id for r in known if r.status == "failed")),
            failed_drill=unresolved_failure(known),
        )
    if not roots:
        return tuple(found.values())
    with suppress(NotAuthorised):  # The notes are the superuser's, and the inventory asks for none of these.
        noted = {entry.name for entry in namenode.listing(f"{settings.snapshot_catalogue}/snapshots")}
        for root in roots.values():
            if str(root.inode) in noted and root.path not in settings.snapshot_dirs:
                found[root.path] = replace(
                    found[root.path], failed_drill=unresolved_failure(_read(namenode, settings, root))
                )
    return tuple(found.values())


def _read(namenode: NameNode, settings: Settings, root: calls.SnapshotRoot) -> tuple[SnapshotRecord, ...]:
    notes = Catalogue(settings.snapshot_catalogue, root).read(namenode)
    return records(root, calls.snapshots_of(namenode, root.path), notes)


def image_snapshots(deployment: Deployment, *, timeout_s: float) -> SnapshotStatus:
    """The images in the inventory's folder on this machine. Never raises: why not is in the answer."""
    settings = deployment.settings
    return read_directory_status(settings.image_dir, settings.image_max_age_h, deployment, timeout_s=timeout_s)
