"""The job marker of a nameservice without SSH access: a directory in HDFS records which job is running."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from bdops.components.hdfs.client.connect import nameservice
from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.catalogue import PRIVATE
from bdops.core.model import Deployment
from bdops.core.shell import command
from bdops.transport.hadoop.globs import literal

ATTRIBUTE = "bdops.lease"
CALL_S = 8.0


@dataclass(frozen=True, slots=True)
class DirectoryNotes:
    """A note store in HDFS. Each note is an extended attribute of `FOLDER/N`, which only one client can create."""

    namenode: NameNode
    folder: str

    def now_ms(self) -> int:
        """Return the NameNode's clock, by changing the directory and reading its modification time."""
        calls.make_directory(self.namenode, f"{self.folder}/clock", mode=PRIVATE)
        calls.delete_path(self.namenode, f"{self.folder}/clock")
        parent, _, name = self.folder.rpartition("/")
        return next(e.modified_ms for n, e in calls.list_entries(self.namenode, parent) if n.decode() == name)

    def read(self) -> dict[int, str]:
        notes = {}
        for entry in self.namenode.listing(self.folder):
            note = calls.get_attributes(self.namenode, f"{self.folder}/{entry.name}").get(ATTRIBUTE)
            if note and entry.name.isdecimal():
                notes[int(entry.name)] = note.decode(errors="replace")
        return notes

    def write(self, number: int, note: str, *, new: bool) -> None:
        path = f"{self.folder}/{number}"
        calls.make_directory(self.namenode, path, mode=PRIVATE)
        calls.set_attribute(self.namenode, path, ATTRIBUTE, note.encode(), new=new)

    def delete(self, number: int) -> None:
        calls.delete_path(self.namenode, f"{self.folder}/{number}")

    def removal(self, number: int) -> str:
        return command("hdfs dfs -rm -r -skipTrash", literal(f"{self.folder}/{number}"))


@contextmanager
def open_notes(deployment: Deployment) -> Iterator[DirectoryNotes]:
    """Open the note store on the active NameNode. Raises StateUnknown when none is active."""
    with nameservice(deployment, timeout_s=CALL_S) as service:
        yield DirectoryNotes(service.namenodes[service.active()], f"{deployment.settings.snapshot_catalogue}/lease")
