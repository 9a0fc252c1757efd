"""The files that a server's tree is in, copied from its host over SSH: for servers that cannot send a snapshot.

ZooKeeper has a command for that since 3.9. Nothing is written on the host.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from io import BytesIO
from pathlib import Path
from typing import BinaryIO

from bdops.components.zk.settings import Settings
from bdops.components.zk.snapshots import data_directories
from bdops.components.zk.snapshots.data_directories import VERSION
from bdops.components.zk.snapshots.merging import Opened, merged, new_tree
from bdops.core.model import Instance
from bdops.core.units import format_size
from bdops.errors import OperationFailed
from bdops.transport.ssh.pool import SshPool

SENDS_SINCE = (3, 9)
"""The first version whose AdminServer sends snapshots."""
WHOLE = "000000012f"
"""How a snapshot ends that was written to its end (Util.isValidSnapshot)."""
FIRST = (1, 0x100000001)
"""The first transaction of a server alone, and that of an ensemble."""
READ_BYTES_PER_S = 1 << 20
"""So slow a connection is waited for."""
READ_S = 120.0
MAX_ERROR_BYTES = 1 << 16

# Parameters: folders. The newest snapshots and logs in them: the last bytes of each, its size, its path. There may be
# thousands, as ZooKeeper purges none unless it is told to.
_LIST = """\
for folder; do
  for kind in snapshot log; do
    ls -t "$folder" 2>/dev/null | grep "^$kind[.]" | head -n 100 | while read -r name; do
      file=$folder/$name
      [ -f "$file" ] || continue
      echo "@file $(tail -c 5 "$file" | od -An -tx1 | tr -d ' \\n') $(wc -c <"$file") $file"
    done
  done
done
"""
_READ = 'exec cat -- "$1"'


@dataclass(frozen=True, slots=True, kw_only=True)
class DataFile:
    """A snapshot or a log. `zxid`: a log's first transaction; the last one before a snapshot was begun."""

    path: str
    zxid: int
    size_bytes: int
    end: str

    @property
    def name(self) -> str:
        return self.path.rpartition("/")[2]

    @property
    def is_snapshot(self) -> bool:
        return self.name.startswith("snapshot.")


def sends_snapshots(version: str | None, settings: Settings) -> bool:
    """Return whether a server can safely be asked for a snapshot. A server of an unknown version can."""
    found = re.match(r"(\d+)\.(\d+)", version or "")
    has_command = found is None or (int(found[1]), int(found[2])) >= SENDS_SINCE
    return settings.admin_port is not None and has_command and not replays_log(version, settings)


def replays_log(version: str | None, settings: Settings) -> bool:
    """Return whether a server sends snapshots, but first applies its transaction log to its live tree.

    That log has transactions which are not committed yet, and may never be (ZOOKEEPER-4872).
    """
    return settings.admin_port is not None and re.match(r"3\.9\.[0-3]\b", version or "") is not None


def listed(answer: str) -> list[DataFile]:
    """The answer of the script that lists. Pure."""
    found = []
    for line in answer.splitlines():
        match = re.fullmatch(r"@file ([0-9a-f]*) +(\d+) (/.*/(?:snapshot|log)\.([0-9a-f]+)(?:\.gz)?)", line)
        if match:
            found.append(DataFile(path=match[3], zxid=int(match[4], 16), size_bytes=int(match[2]), end=match[1]))
    return found


def chosen(files: Sequence[DataFile]) -> tuple[DataFile, ...]:
    """The newest whole snapshot, and the logs that go on from it, in their order. None where there is no snapshot.

    A new server of 3.4 has logs alone until it has written many transactions. Those are its tree if none is missing:
    its snapshots may only be unreadable.
    """
    logs = sorted((f for f in files if not f.is_snapshot), key=lambda f: f.zxid)
    if logs and len(logs) == len(files) and logs[0].zxid in FIRST:
        return tuple(logs)
    whole = [f for f in files if f.is_snapshot and f.size_bytes and (f.end == WHOLE or f.name.endswith(".gz"))]
    if not whole:
        return ()
    snapshot = max(whole, key=lambda f: f.zxid)
    # The log that was written to when the snapshot began has what came after as well.
    first = max((n for n, f in enumerate(logs) if f.zxid <= snapshot.zxid + 1), default=0)
    return (snapshot, *logs[first:])


@contextmanager
def tree_of_files(
    hosts: SshPool, instance: Instance, folder: Path, position: Callable[[], int], tell: Callable[[str], None]
) -> Iterator[tuple[int, Iterator[bytes]]]:
    """A server's tree as a snapshot, in pieces, and its last transaction. `position` asks the server for that.

    `folder`, here and empty, gets copies of its files.

    Raises what the host raises, ConfigError where its folders are not known, and OperationFailed for what is not there.
    """
    where = data_directories.data_folders(hosts, instance)

    def found(*, snapshots: bool) -> list[DataFile]:
        answer = data_directories.run_script(hosts, instance, _LIST, [f"{each}/{VERSION}" for each in where.each])
        return [f for f in listed(answer) if f.is_snapshot == snapshots]

    # A snapshot has some of what clients wrote while it was written, which the logs make whole. So it is there first,
    # then the server tells how far it is, and a log that it has begun meanwhile counts.
    whole = found(snapshots=True)
    until = position()
    files = chosen([*whole, *found(snapshots=False)])
    if not files:
        raise OperationFailed(
            f"there is no whole snapshot in {where.data}/{VERSION} that may be read",
            where=instance.host.name,
            hint="may the user that logs in read there? `sudo: true` of its service",
            code="ZK_NO_SNAPSHOT_FILE",
        )
    for file in files:
        tell(f"{file.name}, {format_size(file.size_bytes)}")
        _copy(hosts, instance, file, folder)
    opened: list[Opened] = [partial(_opened, folder / file.name) for file in files]
    if files[0].is_snapshot:
        yield until, merged(opened[0], opened[1:], since=files[0].zxid, until=until)
    else:
        yield until, merged(partial(BytesIO, new_tree()), opened, since=0, until=until)


def _opened(path: Path) -> BinaryIO:
    return path.open("rb")


def _copy(hosts: SshPool, instance: Instance, file: DataFile, folder: Path) -> None:
    """Raises OperationFailed when less comes than was there: a log grows, and a snapshot stays as it is."""
    with (folder / file.name).open("wb") as copy:
        done = hosts.run(
            instance.host,
            data_directories.script_argv(instance, _READ, [file.path]),
            timeout_s=READ_S + file.size_bytes / READ_BYTES_PER_S,
            max_output_bytes=MAX_ERROR_BYTES,
            on_output=lambda stream, part: _write(copy, part) if stream == "stdout" else None,
        )
    if (folder / file.name).stat().st_size < file.size_bytes:
        raise OperationFailed(
            f"{file.path} could not be read to its end: {done.stderr.strip() or 'it is shorter by now'}",
            where=instance.host.name,
            hint="may the user that logs in read there? `sudo: true` of its service",
            code="ZK_DATA_DIR",
        )


def _write(file: BinaryIO, part: bytes) -> None:
    """Raises OperationFailed when there is no room here, not on the host."""
    try:
        file.write(part)
    except OSError as e:
        raise OperationFailed(
            f"a copy cannot be written: {e.strerror}", where=file.name, code="DESTINATION_FULL"
        ) from None
