"""The steps that add a volume to a DataNode, or remove one, while it runs: its hdfs-site.xml, then a reconfiguration.

Nothing of it is in the ledger: a volume that was added may have last copies at once, and only a gate may take it away.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from bdops.components.hdfs.client.blocks import Scanned
from bdops.components.hdfs.client.connect import nameservice
from bdops.components.hdfs.client.disk_balancer import mover
from bdops.components.hdfs.client.servers import DataNodeServer
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.federation import unseen
from bdops.components.hdfs.gates.stop import in_safe_mode
from bdops.components.hdfs.operations.disks import rules
from bdops.components.hdfs.operations.disks.moves import serving
from bdops.components.hdfs.operations.disks.rules import DATA_DIR, TOLERATED, entries, folder_of, with_entry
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
ACTS = frozenset({ADD, REMOVE})
TOLD_S = 120.0
"""So soon the NameNode knows of it: the DataNode reports all its blocks at once."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """What a step is told. `entry`: the volume as DATA_DIR has it, or is to have it."""

    datanode: str
    entry: str
    add: bool

    @property
    def folder(self) -> str:
        return folder_of(self.entry)


def _target(change: Change, rank: int) -> Target:
    act = ADD if change.add else REMOVE
    note = "it gets new blocks" if change.add else "HDFS copies its blocks anew from other DataNodes; its files stay"
    note += "; change data_dirs in the inventory afterwards"
    name = f"{change.datanode} {change.folder}"
    return Target(name=name, acts=(GATE, act), rank=rank, role=act, note=note, args=as_json(change))


def way_back(steps: Sequence[Step]) -> tuple[Target, ...]:
    """Remove what these steps have added, and add what they have removed."""
    done = [step_arguments(step, Change) for step in reversed(steps) if ACTS.intersection(step.acts)]
    return tuple(_target(replace(change, add=not change.add), rank) for rank, change in enumerate(done))


@dataclass(frozen=True, slots=True)
class Changer:
    """`read` brings the DataNodes of the nameservice, `whole` all that gates look at."""

    pool: SshPool
    deployment: Deployment
    read: Callable[[], HdfsState]
    whole: Callable[[], HdfsState]

    def targets(self, names: Collection[str], add: Sequence[str], remove: Sequence[str]) -> tuple[Target, ...]:
        """One for each DataNode and volume, one after the other; none for what is added already.

        Raises Refused for a volume that the DataNode has not got, or that has failed, and what its host raises.
        """
        changes = []
        for name in names:
            written = {folder_of(e): e for e in entries(self._file(name).values().get(DATA_DIR, ""))}
            used = self._used(name)
            if not written or (strange := set(used) - written.keys() - set(map(folder_of, remove))):
                raise self._file(name).not_its_file(f"its {DATA_DIR} lacks {format_list(strange if written else used)}")
            for entry in add:
                if folder_of(entry) in written.keys() - set(used):
                    why = f"{folder_of(entry)} is in its {DATA_DIR}, and is not in use: it may have failed"
                    raise Refused(why, where=name, hint="--remove it first, then --add it", code="HDFS_NO_SUCH_VOLUME")
                if folder_of(entry) not in used:
                    changes.append(Change(datanode=name, entry=entry, add=True))
            for folder in map(folder_of, remove):
                if folder not in written and folder not in used:
                    hint = f"it has {', '.join(written)}"
                    raise Refused(f"it has no volume {folder}", where=name, hint=hint, code="HDFS_NO_SUCH_VOLUME")
                changes.append(Change(datanode=name, entry=written.get(folder, folder), add=False))
        return tuple(_target(change, rank) for rank, change in enumerate(changes))

    def obstacles(self, step: Step) -> tuple[Reason, ...]:
        """Why it must not be done now. Raises Refused for what cannot be done at all, and what the servers raise."""
        change = step_arguments(step, Change)
        file, used = self._file(change.datanode), self._used(change.datanode)
        found = list(file.obstacles([DATA_DIR]))
        if change.add and change.folder not in used:
            found += rules.badly_mounted(change.folder, self._mounts(change, used))
        if not change.add:
            values = file.values()
            left = entries(with_entry(values.get(DATA_DIR, ""), change.entry, there=False))
            tolerated = values.get(TOLERATED) or file.running().get(TOLERATED, "0")
            found += rules.too_few(change.datanode, len(left) if set(used) - {change.folder} else 0, int(tolerated))
            # One that has failed has no copy that counts.
            found += self._last_copies(change) if change.folder in used else ()
        return tuple(found)

    def act(self) -> Action:
        """One of ACTS."""
        return Action(self._change, abandon=self._abandon)

    def _change(self, step: Step, context: ActionContext) -> None:
        """Raises OperationFailed when the DataNode refuses: its file is as it was then."""
        change = step_arguments(step, Change)
        file = self._file(change.datanode)
        self._write(change, there=change.add)
        try:
            file.reconfigure([DATA_DIR])
            if (change.folder in self._used(change.datanode)) != change.add:
                raise file.not_its_file(f"it has read its configuration, and nothing has changed for {change.folder}")
        except (OperationFailed, Refused):
            with suppress(BdopsError):
                self._abandon(step)
            raise
        self._await_told(change, context)

    def _abandon(self, step: Step) -> str:
        """Make the file say what the DataNode does: its next start must not finish a change that was given up."""
        change = step_arguments(step, Change)
        look = f"Before its next start, see whether {DATA_DIR} in its hdfs-site.xml should have {change.folder}"
        if all(i.name != change.datanode for i in self.deployment.instances):
            return f"{change.datanode} is not in the inventory any more. {look}"
        try:
            in_use = change.folder in self._used(change.datanode)
            self._write(change, there=in_use)
        except Unreachable:
            # Only a host that is gone closes the job. A DataNode that is just down will start with that file.
            try:
                self.pool.run(self._instance(change.datanode).host, ("true",), timeout_s=CALL_S)
            except Unreachable:
                return f"the host of {change.datanode} does not answer. {look}"
            raise
        return f"{change.folder} is {'in use' if in_use else 'not in use'}, and its hdfs-site.xml says so"

    def _write(self, change: Change, *, there: bool) -> None:
        file = self._file(change.datanode)
        file.change(lambda values: {DATA_DIR: with_entry(values.get(DATA_DIR, ""), change.entry, there=there)})

    def _await_told(self, change: Change, context: ActionContext) -> None:
        """Until the NameNode counts the volumes that the DataNode has: the gate of the next step goes by its word."""
        until = time.monotonic() + TOLD_S
        while True:
            state = self.read()
            record = serving(state, [change.datanode]).get(change.datanode) if state.datanodes is not None else None
            if record and sum(not v.failed for v in record.volumes) == len(self._used(change.datanode)):
                return
            if time.monotonic() > until:
                raise OperationFailed(
                    f"the NameNode has not heard of the change after {format_duration(TOLD_S)}",
                    where=change.datanode,
                    hint="bdops hdfs datanodes",
                    code="HDFS_RECONFIG_FAILED",
                )
            context.waiting("the NameNode to hear of it")
            context.wait(1.0)

    def count_last_replicas(self, change: Change) -> int | None:
        """Count the blocks that could not be read without the volume. Return None if not all blocks were seen."""
        if change.folder not in self._used(change.datanode):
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

    def _volume_ids(self, change: Change) -> list[str] | None:
        """Only the disk balancer reports the IDs. Without it, all volumes of the DataNode count."""
        try:
            with mover(self._instance(change.datanode)) as client:
                return [uuid for uuid, path in client.paths().items() if path == change.folder] or None
        except RemoteError:
            return None

    def _nameservices(self, change: Change) -> Iterator[tuple[Deployment, HdfsState, str]]:
        """Yield each nameservice that uses the DataNode, with its state and its name for the DataNode."""
        instance, own = self._instance(change.datanode), self.whole()
        for deployment, state in zip((self.deployment, *self.deployment.beside), (own, *own.beside), strict=True):
            if there := instance_at(state, instance.host.address, instance.settings.data_port):
                yield deployment, state, there.name

    def _last_copies(self, change: Change) -> Iterator[Reason]:
        """By a walk through the files of every nameservice on the DataNode."""
        volumes = self._volume_ids(change)
        for deployment, state, name in self._nameservices(change):
            if missing := unknown_reason(state, ("datanodes",), "HDFS_VOLUME_UNSEEN"):
                yield missing
                continue
            view, those, scanned = HdfsView(state), frozenset({name}), Scanned()
            for o in (*in_safe_mode(view, those), *(unseen(state, those) if deployment is self.deployment else ())):
                yield Reason(rule=o.rule, verdict=o.verdict, objects=(o.object,), harm=o.harm, acceptable=o.acceptable)
            yield from rules.last_copies(view, _blocks(deployment, scanned), name, volumes)
            if scanned.unseen:
                harm = f"not all files were looked at: {'; '.join(scanned.unseen)}"
                yield Reason(
                    rule="HDFS_VOLUME_UNSEEN", verdict=Permission.UNKNOWN, objects=("/",), harm=harm, acceptable=True
                )

    def _mounts(self, change: Change, used: Collection[str]) -> dict[str, str]:
        """Where the disks of these folders are mounted. Raises Refused when the new one is not there."""
        instance, found = self._instance(change.datanode), {}
        for folder in (*used, change.folder):
            argv = ("df", "-P", "--", folder)
            sudo = instance.service and instance.service.sudo
            done = self.pool.run(instance.host, with_sudo(argv) if sudo else argv, timeout_s=CALL_S)
            if mount := df_numbers(done.stdout.splitlines())[3]:
                found[folder] = mount
        if change.folder not in found:
            raise Refused(
                f"there is no folder {change.folder}: {done.stderr.strip()}",
                where=instance.host.name,
                hint="mount the disk, and make the folder; it must belong to the DataNode's user",
                code="HDFS_NO_SUCH_VOLUME",
            )
        return found

    def _used(self, datanode: str) -> tuple[str, ...]:
        instance = self._instance(datanode)
        try:
            with connections.rpc(instance, instance.settings.ipc_port, timeout_s=CALL_S) as connection:
                return DataNodeServer(connection).volume_paths()
        except RemoteError as e:
            if not e.is_unknown_method:
                raise
        hint = f"change {DATA_DIR} in its hdfs-site.xml, then `{command('bdops hdfs restart', datanode)}`"
        raise Refused("--add and --remove need Hadoop 3", where=datanode, hint=hint, code="HDFS_TOO_OLD")

    def _instance(self, name: str) -> Instance:
        return next(i for i in self.deployment.instances if i.name == name)

    def _file(self, datanode: str) -> SiteFile:
        return SiteFile(self.pool, self._instance(datanode))


def _blocks(deployment: Deployment, scanned: Scanned) -> Iterator[BlockState]:
    """All of a nameservice, for as long as a gate may walk; `scanned` says when that was not enough."""
    until = time.monotonic() + deployment.settings.restart.survey_timeout_s
    with nameservice(deployment, timeout_s=CALL_S) as client:
        for block in all_blocks(client.namenodes[client.active()], "/", scanned, until):
            if time.monotonic() > until:
                scanned.unseen.append("the time was up (restart.survey_timeout_s)")
                return
            yield block
