"""What each ZooKeeper action destroys or overwrites, measured on the servers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path

from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.operations import members, purge, restart
from bdops.components.zk.snapshots.risks import IMPORT_NOT_SAVED
from bdops.core.loss import Destroys, Effect, Loss, LossQuery, NoLoss
from bdops.core.model import Deployment
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.snapshots.arguments import CreateArgs, SnapshotArgs
from bdops.snapshots.effects import SNAPSHOT_EFFECTS
from bdops.snapshots.pre_restore import pre_restore_reason
from bdops.snapshots.record import CREATE, RESTORE
from bdops.transport.ssh.pool import SshPool

READ_S = 20.0


@dataclass(frozen=True, slots=True)
class ZkLosses:
    """Measures the losses of one ensemble. The snapshot modules are imported late, as a restart needs none."""

    deployment: Deployment
    pool: SshPool

    def effects(self) -> Mapping[str, Effect]:
        stop, place, start, verify, tidy = restart.REBUILD_ACTS
        return {
            **SNAPSHOT_EFFECTS,
            restart.VERIFY_WRITE: NoLoss("it creates and deletes an ephemeral znode with a random name"),
            members.RECONFIGURE: Destroys("the membership of servers", removed_members),
            purge.PURGE: Destroys("old snapshots and transaction logs of a server", self._purged_files),
            RESTORE: Destroys("the tree, or the znodes that an import overwrites", self._overwritten_znodes),
            stop: NoLoss("it stops servers that have no data to serve"),
            place: Destroys("the data directories of all servers", self._replaced_directories),
            start: NoLoss("it starts the servers"),
            verify: NoLoss("it only reads"),
            tidy: NoLoss("it removes only the job's own marker and staging files"),
        }

    def _purged_files(self, query: LossQuery) -> Iterator[Loss]:
        instance = next(i for i in self.deployment.instances if i.name == query.step.name)
        if files := purge.Purger(self.pool, instance).obsolete_files(step_arguments(query.step, purge.PurgeArgs)):
            yield Loss(
                object=f"old snapshots and transaction logs of {instance.name}",
                kind="deleted",
                amount=sum(file.size_bytes for file in files),
                unit="bytes",
                announced_by=("purge",),
            )

    def _overwritten_znodes(self, query: LossQuery) -> Iterator[Loss]:
        return self._imported_znodes(query) if query.step.args.get("export") else self._replaced_tree(query)

    def _replaced_tree(self, query: LossQuery) -> Iterator[Loss]:
        servers = read_state(self.deployment, timeout_s=request_timeout(READ_S)).servers or ()
        saved = snapshot_before(query)
        yield Loss(
            object=f"the tree of {self.deployment.name}",
            kind="overwritten",
            amount=max((server.znodes for server in servers if server.znodes is not None), default=None),
            unit="znodes",
            recovery=f"restore snapshot {saved}" if saved else None,
            saved_first=saved is not None,
        )

    def _imported_znodes(self, query: LossQuery) -> Iterator[Loss]:
        from bdops.components.zk.snapshots.logical import count_overwritten
        from bdops.components.zk.snapshots.repository import Import

        args = step_arguments(query.step, Import)
        if not args.overwrite or not (count := count_overwritten(self.deployment, Path(args.export), args.under)):
            return
        saved = snapshot_before(query)
        yield Loss(
            object=f"data and ACLs at and below {args.under}",
            kind="overwritten",
            amount=count,
            unit="znodes",
            recovery=f"export them from snapshot {saved}, and import that file" if saved else None,
            saved_first=saved is not None,
            rule=IMPORT_NOT_SAVED,
        )

    def _replaced_directories(self, query: LossQuery) -> Iterator[Loss]:
        from bdops.components.zk.snapshots import data_directories
        from bdops.components.zk.snapshots.rebuild import RebuildArgs

        args = step_arguments(query.step, RebuildArgs)
        for instance in self.deployment.instances:
            directories = data_directories.inspect(self.pool, instance, args.folders[instance.name], args.stamp)
            if replaced := [directory for directory in directories if directory.files and not directory.placed]:
                yield Loss(
                    object=f"the version-2 directories of {instance.name}",
                    kind="overwritten",
                    amount=sum(directory.size_bytes for directory in replaced),
                    unit="bytes",
                    recovery=f"move them back from bdops-aside-{args.stamp}",
                    saved_first=True,
                )


def removed_members(query: LossQuery) -> Iterator[Loss]:
    """Yield the members that leave. Their processes and files are not touched."""
    for member in step_arguments(query.step, members.Change).leaving:
        yield Loss(
            object=f"member {members.config_line(member)}",
            kind="deleted",
            amount=1,
            unit="members",
            recovery="add it again with `bdops zk members add`; its files stay",
            announced_by=("remove", "replace"),
        )


def snapshot_before(query: LossQuery) -> str | None:
    """Return the name of the snapshot that the job takes before this restore or import, if it takes one."""
    reason = pre_restore_reason(step_arguments(query.step, SnapshotArgs).id)
    creations = (
        step_arguments(step, CreateArgs) for step in query.job if step.component == "zk" and CREATE in step.acts
    )
    return next((creation.id for creation in creations if creation.reason == reason), None)
