"""The commands of a restore, for an operator to run where no host of the inventory has the `hadoop` program."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from posixpath import basename, join

from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.settings import Settings
from bdops.components.hdfs.snapshots.copying import Batch, staging_path
from bdops.components.hdfs.snapshots.hadoop_command import copy_argv
from bdops.components.hdfs.snapshots.metadata import Metadata, read_metadata, supports_acls
from bdops.components.hdfs.snapshots.parents import missing_parents
from bdops.core.shell import command
from bdops.transport.hadoop.globs import literal


@dataclass(frozen=True, slots=True)
class ManualRestore:
    """A restore from the snapshot at `snapshot_root`. `stamp` makes the names of its temporary paths unique."""

    settings: Settings
    snapshot_root: str
    stamp: str

    def commands(self, namenode: NameNode, batches: Sequence[Batch], sizes: Sequence[int]) -> Iterator[str]:
        """Yield the commands that copy each batch into a staging directory, and then move it into place."""
        settings, acls = self.settings, supports_acls(namenode)
        for number, (batch, size) in enumerate(zip(batches, sizes, strict=True), 1):
            sources, stage = [item.source for item in batch.items], staging_path(batch.folder, self.stamp, number)
            for path, counterpart in missing_parents(namenode, batch.folder, sources[0], self.snapshot_root):
                yield from self._create(path, read_metadata(namenode, counterpart), acls=acls)
            yield self._fs("-mkdir", paths=[stage])
            if acls:  # Otherwise the copies inherit the default ACL of the parent.
                yield self._fs("-setfacl", "-b", paths=[stage])
            yield self._fs("-chmod", "700", paths=[stage])
            program = settings.hadoop_command
            copy = copy_argv(program, settings.user, settings.nameservice, sources, stage, size_bytes=size, acls=acls)
            yield command("", *copy)
            yield from self._publish(batch, stage)

    def _create(self, path: str, metadata: Metadata, *, acls: bool) -> Iterator[str]:
        yield self._fs("-mkdir", "-p", paths=[path])
        if acls:
            yield self._fs("-setfacl", "-b", paths=[path])
        if metadata.acl:
            yield self._fs("-setfacl", "--set", ",".join(map(str, metadata.full_acl)), paths=[path])
        yield self._fs("-chmod", f"{metadata.mode:04o}", paths=[path])
        yield self._fs("-chown", f"{metadata.owner}:{metadata.group}", paths=[path])

    def _publish(self, batch: Batch, stage: str) -> Iterator[str]:
        for item in batch.items:
            target = join(batch.folder, item.name)
            if item.overwrite:
                # The file is moved aside and not deleted, because the commands after a failed one run too.
                yield self._fs("-mv", paths=[target, f"{target}.before-{self.stamp}"])
            yield self._fs("-mv", paths=[join(stage, basename(item.source)), target])
        yield self._fs("-rmdir", paths=[stage])

    def _fs(self, *options: str, paths: Sequence[str]) -> str:
        """Paths name the nameservice: the host's default file system may be another one."""
        settings = self.settings
        uris = (f"hdfs://{settings.nameservice}{literal(path)}" for path in paths)
        return command("env", f"HADOOP_USER_NAME={settings.user}", settings.hadoop_command, "fs", *options, *uris)
