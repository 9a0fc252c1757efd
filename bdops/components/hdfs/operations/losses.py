"""What each HDFS action destroys, and how much of it."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import partial

from bdops.components.hdfs.client.namenode import Nameservice
from bdops.components.hdfs.operations.decommission import steps
from bdops.components.hdfs.operations.disks import balance, reconfigure
from bdops.components.hdfs.operations.rebalance.balancer import BALANCE
from bdops.components.hdfs.operations.usage import empty_trash
from bdops.components.hdfs.operations.usage.trash import CURRENT
from bdops.components.hdfs.snapshots import calls, copying
from bdops.components.hdfs.snapshots.planning import ALLOW, DISALLOW, RENAME
from bdops.core.loss import Destroys, Effect, Loss, LossQuery, NoLoss
from bdops.core.model import Deployment
from bdops.core.plan import EMPTY
from bdops.core.shell import command
from bdops.core.step_arguments import step_arguments
from bdops.snapshots.effects import SNAPSHOT_EFFECTS

UNDO = "`bdops jobs undo`"


def effects(
    deployment: Deployment, service: Callable[[], Nameservice], volume_changer: Callable[[], reconfigure.VolumeChanger]
) -> Mapping[str, Effect]:
    """Return the effect of every action. `service` and `volume_changer` are called only to measure a loss."""
    return {
        "failover": NoLoss("the standby applies all edits before it becomes active"),
        "shutdown-upgrade": NoLoss("the DataNode keeps its blocks"),
        "roll-edits": NoLoss("it starts a new edit log segment"),
        ALLOW: NoLoss("it only marks a directory as snapshottable"),
        DISALLOW: NoLoss("the NameNode rejects it while the directory has a snapshot"),
        RENAME: NoLoss("the snapshot keeps its content, and the NameNode rejects a name that is in use"),
        empty_trash.EMPTY_TRASH: Destroys("directories in the trash", partial(_emptied_trash, deployment)),
        BALANCE: NoLoss("the balancer copies a block before it removes the old replica"),
        balance.BALANCE_VOLUMES: NoLoss("the disk balancer copies a block before it removes the old replica"),
        reconfigure.ADD: NoLoss("a DataNode rejects a directory that has another cluster's blocks"),
        reconfigure.REMOVE: Destroys("the replicas on a volume", lambda query: _last_replicas(volume_changer(), query)),
        steps.DECOMMISSION: Destroys("replication factors, with --set-replication", _lowered_replication),
        steps.MAINTENANCE: NoLoss("the DataNode keeps its blocks"),
        steps.RECOMMISSION: NoLoss("HDFS removes only the replicas above the replication factor"),
        EMPTY: NoLoss("it only waits for writers"),
        copying.COPY: NoLoss("it copies into a new staging directory"),
        copying.COMPARE: NoLoss("it changes only the staged copy"),
        copying.PUBLISH: Destroys("the files of --overwrite", lambda query: _replaced_files(service, query)),
        **SNAPSHOT_EFFECTS,
    }


def _emptied_trash(deployment: Deployment, query: LossQuery) -> Iterator[Loss]:
    """A checkpoint does not grow, so only `Current` is counted again."""
    args = step_arguments(query.step, empty_trash.EmptyTrashArgs)
    amounts = {name: args.names.get(name) for name in args.delete if name != CURRENT}
    if CURRENT in args.delete and (current := empty_trash.count_current(deployment, args)):
        amounts[CURRENT] = current.names
    for name, amount in amounts.items():
        yield Loss(
            object=f"trash {args.path}/{name}",
            kind="deleted",
            amount=amount,
            unit="files and directories",
            announced_by=("empty",),
        )


def _last_replicas(volume_changer: reconfigure.VolumeChanger, query: LossQuery) -> Iterator[Loss]:
    change = step_arguments(query.step, reconfigure.VolumeChange)
    blocks = volume_changer.count_last_replicas(change)
    if blocks != 0:
        yield Loss(
            object=f"last replicas on volume {change.folder} of {change.datanode}",
            kind="deleted",
            amount=blocks,
            unit="blocks",
            recovery=f"add the volume again with {UNDO}; its block files stay on the disk",
            rule="HDFS_VOLUME_LAST_COPY",
        )


def _lowered_replication(query: LossQuery) -> Iterator[Loss]:
    if fewer := step_arguments(query.step, steps.DecommissionArgs).fewer:
        yield Loss(
            object=f"replication factors above {fewer.copies}",
            kind="overwritten",
            amount=len(fewer.files),
            unit="files",
            recovery=UNDO,
        )


def _replaced_files(service: Callable[[], Nameservice], query: LossQuery) -> Iterator[Loss]:
    args = step_arguments(query.step, copying.CopyArgs)
    for item in (item for item in args.items if item.overwrite):
        path = args.target(item)
        live = service().on_active(partial(calls.get_entry, path=path))
        # The action refuses to replace any other file than the planned one.
        if live is None or item.replaces not in (None, live.signature):
            continue
        yield Loss(
            object=f"file {path}",
            kind="overwritten",
            amount=live.size_bytes,
            unit="bytes",
            recovery=_restore_command(args, path),
            saved_first=args.saved_in is not None,
        )


def _restore_command(args: copying.CopyArgs, path: str) -> str | None:
    if args.saved_in is None:
        return None
    options = ("--path", args.relative(path), "--destination", args.destination)
    return f"`{command('bdops hdfs snapshot restore', args.saved_in, *options)}`"
