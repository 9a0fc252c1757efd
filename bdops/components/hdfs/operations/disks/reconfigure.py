"""The steps that add or remove a DataNode volume without a restart: edit hdfs-site.xml, then reconfigure.

Nothing is recorded in the ledger for automatic restore. An added volume may hold last replicas at once, so only a step
with a safety check may remove it.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from bdops.components.hdfs.client.blocks import Scanned
from bdops.components.hdfs.client.connect import nameservice
from bdops.components.hdfs.client.disk_balancer import open_disk_balancer
from bdops.components.hdfs.client.servers import DataNodeServer
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.federation import unchecked_nameservices
from bdops.components.hdfs.gates.stop import safe_mode_obstacles
from bdops.components.hdfs.operations.disks import rules
from bdops.components.hdfs.operations.disks.moves import selected_datanodes
from bdops.components.hdfs.operations.disks.rules import DATA_DIR, TOLERATED, entry_directory, split_entries, with_entry
from bdops.components.hdfs.operations.site_config import CALL_S, SiteFile
from bdops.components.hdfs.snapshots.deleted_files import all_blocks
from bdops.components.hdfs.state import BlockState, HdfsState, instance_at
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.model import Deployment, Instance
from bdops.core.plan import GATE, Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_duration, format_list
from bdops.errors import BdopsError, OperationFailed, Refused, Unreachable
from bdops.plugin.driver import Action, ActionContext
from bdops.transport.filesystems import df_numbers
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.rpc import RemoteError
from bdops.transport.services.managers import with_sudo
from bdops.transport.ssh.pool import SshPool

ADD, REMOVE = "add-volume", "remove-volume"
ACTIONS = frozenset({ADD, REMOVE})
REPORT_TIMEOUT_S = 120.0
"""The NameNode learns of a change within this time, because the DataNode sends a block report at once."""


@dataclass(frozen=True, slots=True, kw_only=True)
class VolumeChange:
    """The stored arguments of a step. `entry` is the volume as it is written in DATA_DIR."""

    datanode: str
    entry: str
    add: bool

    @property
    def folder(self) -> str:
        return entry_directory(self.entry)


def _target(change: VolumeChange, rank: int) -> Target:
    action = ADD if change.add else REMOVE
    note = "receives new blocks" if change.add else "HDFS re-replicates its blocks; its files stay on the disk"
    note += "; change data_dirs in the inventory afterwards"
    name = f"{change.datanode} {change.folder}"
    return Target(name=name, acts=(GATE, action), rank=rank, role=action, note=note, args=as_json(change))


def undo_targets(steps: Sequence[Step]) -> tuple[Target, ...]:
    """Return the targets that remove what these steps added, and add what they removed."""
    done = [step_arguments(step, VolumeChange) for step in reversed(steps) if ACTIONS.intersection(step.acts)]
    return tuple(_target(replace(change, add=not change.add), rank) for rank, change in enumerate(done))


@dataclass(frozen=True, slots=True)
class VolumeChanger:
    """Adds and removes volumes. `read` collects the DataNodes, and `whole` everything that the safety checks need."""

    pool: SshPool
    deployment: Deployment
    read: Callable[[], HdfsState]
    whole: Callable[[], HdfsState]

    def targets(self, names: Collection[str], add: Sequence[str], remove: Sequence[str]) -> tuple[Target, ...]:
        """Return one target per DataNode and volume, in sequence. Volumes that are already in use are skipped.

        Raises Refused for a volume that the DataNode does not have, or that has failed.
        """
        changes = []
        for name in names:
            configured = {entry_directory(e): e for e in split_entries(self._file(name).values().get(DATA_DIR, ""))}
            used = self._volumes_in_use(name)
            if not configured or (unlisted := set(used) - configured.keys() - set(map(entry_directory, remove))):
                raise self._file(name).wrong_file_error(
                    f"its {DATA_DIR} lacks {format_list(unlisted if configured else used)}"
                )
            for entry in add:
                if entry_directory(entry) in configured.keys() - set(used):
                    why = f"{entry_directory(entry)} is in its {DATA_DIR}, but is not in use and may have failed"
                    raise Refused(why, where=name, hint="Use --remove first, then --add.", code="HDFS_NO_SUCH_VOLUME")
                if entry_directory(entry) not in used:
                    changes.append(VolumeChange(datanode=name, entry=entry, add=True))
            for folder in map(entry_directory, remove):
                if folder not in configured and folder not in used:
                    hint = f"Its volumes are {', '.join(configured)}."
                    raise Refused(
                        f"the DataNode has no volume {folder}", where=name, hint=hint, code="HDFS_NO_SUCH_VOLUME"
                    )
                changes.append(VolumeChange(datanode=name, entry=configured.get(folder, folder), add=False))
        return tuple(_target(change, rank) for rank, change in enumerate(changes))

    def obstacles(self, step: Step) -> tuple[Reason, ...]:
        """Return the reasons not to make the change now. Raises Refused if it is impossible."""
        change = step_arguments(step, VolumeChange)
        file, used = self._file(change.datanode), self._volumes_in_use(change.datanode)
        reasons = list(file.obstacles([DATA_DIR]))
        if change.add and change.folder not in used:
            reasons += rules.mount_obstacles(change.folder, self._mounts(change, used))
        if not change.add:
            values = file.values()
            left = split_entries(with_entry(values.get(DATA_DIR, ""), change.entry, present=False))
            tolerated = values.get(TOLERATED) or file.running().get(TOLERATED, "0")
            reasons += rules.tolerated_volume_obstacles(
                change.datanode, len(left) if set(used) - {change.folder} else 0, int(tolerated)
            )
            # A failed volume holds no replica that counts.
            reasons += self._last_replica_obstacles(change) if change.folder in used else ()
        return tuple(reasons)

    def action(self) -> Action:
        return Action(self._change, abandon=self._abandon)

    def _change(self, step: Step, context: ActionContext) -> None:
        """Apply the change. If the DataNode rejects it, restore its file and raise OperationFailed."""
        change = step_arguments(step, VolumeChange)
        file = self._file(change.datanode)
        self._write(change, present=change.add)
        try:
            file.reconfigure([DATA_DIR])
            if (change.folder in self._volumes_in_use(change.datanode)) != change.add:
                raise file.wrong_file_error(f"it reloaded its configuration, but nothing changed for {change.folder}")
        except (OperationFailed, Refused):
            with suppress(BdopsError):
                self._abandon(step)
            raise
        self._await_namenode(change, context)

    def _abandon(self, step: Step) -> str:
        """Make the file match the running DataNode, so that its next start does not complete an abandoned change."""
        change = step_arguments(step, VolumeChange)
        reminder = (
            f"Before its next start, check whether {DATA_DIR} in its hdfs-site.xml should contain {change.folder}"
        )
        if all(i.name != change.datanode for i in self.deployment.instances):
            return f"{change.datanode} is no longer in the inventory. {reminder}"
        try:
            in_use = change.folder in self._volumes_in_use(change.datanode)
            self._write(change, present=in_use)
        except Unreachable:
            # Only an unreachable host closes the job. A DataNode that is merely down will start with that file.
            try:
                self.pool.run(self._instance(change.datanode).host, ("true",), timeout_s=CALL_S)
            except Unreachable:
                return f"the host of {change.datanode} does not respond. {reminder}"
            raise
        return f"{change.folder} is {'in use' if in_use else 'not in use'}, and its hdfs-site.xml matches that"

    def _write(self, change: VolumeChange, *, present: bool) -> None:
        file = self._file(change.datanode)
        file.change(lambda values: {DATA_DIR: with_entry(values.get(DATA_DIR, ""), change.entry, present=present)})

    def _await_namenode(self, change: VolumeChange, context: ActionContext) -> None:
        """Wait until the NameNode lists the DataNode's current volumes, because the next step's safety check relies on
        it.
        """
        until = time.monotonic() + REPORT_TIMEOUT_S
        while True:
            state = self.read()
            record = (
                selected_datanodes(state, [change.datanode]).get(change.datanode)
                if state.datanodes is not None
                else None
            )
            if record and sum(not v.failed for v in record.volumes) == len(self._volumes_in_use(change.datanode)):
                return
            if time.monotonic() > until:
                raise OperationFailed(
                    f"the NameNode does not show the change after {format_duration(REPORT_TIMEOUT_S)}",
                    where=change.datanode,
                    hint="bdops hdfs datanodes",
                    code="HDFS_RECONFIG_FAILED",
                )
            context.waiting("the NameNode to show the volume change")
            context.wait(1.0)

    def count_last_replicas(self, change: VolumeChange) -> int | None:
        """Count the blocks that could not be read without the volume. Return None if not all blocks were seen."""
        if change.folder not in self._volumes_in_use(change.datanode):
            return 0
        volumes, count = self._volume_ids(change), 0
        for deployment, state, name in self._nameservices(change):
            if state.datanodes is None:
                return None
            scanned = Scanned()
            count += sum(1 for _ in rules.last_replicas(HdfsView(state), _blocks(deployment, scanned), name, volumes))
            if scanned.unseen:
                return None
        return count

    def _volume_ids(self, change: VolumeChange) -> list[str] | None:
        """Only the disk balancer reports the IDs. Without it, all volumes of the DataNode count."""
        try:
            with open_disk_balancer(self._instance(change.datanode)) as client:
                return [uuid for uuid, path in client.paths().items() if path == change.folder] or None
        except RemoteError:
            return None

    def _nameservices(self, change: VolumeChange) -> Iterator[tuple[Deployment, HdfsState, str]]:
        """Yield each nameservice that uses the DataNode, with its state and its name for the DataNode."""
        instance, own = self._instance(change.datanode), self.whole()
        for deployment, state in zip((self.deployment, *self.deployment.beside), (own, *own.beside), strict=True):
            if expected := instance_at(state, instance.host.address, instance.settings.data_port):
                yield deployment, state, expected.name

    def _last_replica_obstacles(self, change: VolumeChange) -> Iterator[Reason]:
        """Walk the files of every nameservice on the DataNode to find last replicas."""
        volumes = self._volume_ids(change)
        for deployment, state, name in self._nameservices(change):
            if missing := unknown_reason(state, ("datanodes",), "HDFS_VOLUME_UNSEEN"):
                yield missing
                continue
            view, names, scanned = HdfsView(state), frozenset({name}), Scanned()
            for o in (
                *safe_mode_obstacles(view, names),
                *(unchecked_nameservices(state, names) if deployment is self.deployment else ()),
            ):
                yield Reason(rule=o.rule, verdict=o.verdict, objects=(o.object,), harm=o.harm, acceptable=o.acceptable)
            yield from rules.last_replica_obstacles(view, _blocks(deployment, scanned), name, volumes)
            if scanned.unseen:
                harm = f"not all files were examined: {'; '.join(scanned.unseen)}"
                yield Reason(
                    rule="HDFS_VOLUME_UNSEEN", verdict=Permission.UNKNOWN, objects=("/",), harm=harm, acceptable=True
                )

    def _mounts(self, change: VolumeChange, used: Collection[str]) -> dict[str, str]:
        """Return the mount point of each directory. Raises Refused if the new one does not exist."""
        instance, mounts = self._instance(change.datanode), {}
        for folder in (*used, change.folder):
            argv = ("df", "-P", "--", folder)
            sudo = instance.service and instance.service.sudo
            result = self.pool.run(instance.host, with_sudo(argv) if sudo else argv, timeout_s=CALL_S)
            if mount := df_numbers(result.stdout.splitlines())[3]:
                mounts[folder] = mount
        if change.folder not in mounts:
            raise Refused(
                f"there is no directory {change.folder}: {result.stderr.strip()}",
                where=instance.host.name,
                hint="Mount the disk, and create the directory with the DataNode's user as its owner.",
                code="HDFS_NO_SUCH_VOLUME",
            )
        return mounts

    def _volumes_in_use(self, datanode: str) -> tuple[str, ...]:
        instance = self._instance(datanode)
        try:
            with connections.rpc(instance, instance.settings.ipc_port, timeout_s=CALL_S) as connection:
                return DataNodeServer(connection).volume_paths()
        except RemoteError as e:
            if not e.is_unknown_method:
                raise
        hint = f"Change {DATA_DIR} in its hdfs-site.xml, then run `{command('bdops hdfs restart', datanode)}`."
        raise Refused("--add and --remove need Hadoop 3", where=datanode, hint=hint, code="HDFS_TOO_OLD")

    def _instance(self, name: str) -> Instance:
        return next(i for i in self.deployment.instances if i.name == name)

    def _file(self, datanode: str) -> SiteFile:
        return SiteFile(self.pool, self._instance(datanode))


def _blocks(deployment: Deployment, scanned: Scanned) -> Iterator[BlockState]:
    """Yield all blocks of a nameservice until the survey timeout, which `scanned` then records."""
    until = time.monotonic() + deployment.settings.restart.survey_timeout_s
    with nameservice(deployment, timeout_s=CALL_S) as client:
        for block in all_blocks(client.namenodes[client.active()], "/", scanned, until):
            if time.monotonic() > until:
                scanned.unseen.append("timed out (restart.survey_timeout_s)")
                return
            yield block
