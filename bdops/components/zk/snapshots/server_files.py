"""Build a snapshot from a server's data files, copied over SSH, for servers that cannot send one.

ZooKeeper has had a snapshot command only since 3.9. Nothing is written on the host.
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
from bdops.components.zk.snapshots.merging import StreamOpener, merge_logs, new_tree
from bdops.core.model import Instance
from bdops.core.units import format_size
from bdops.errors import OperationFailed
from bdops.transport.ssh.pool import SshPool

SENDS_SINCE = (3, 9)
"""The first version whose AdminServer sends snapshots."""
COMPLETE_SUFFIX = "000000012f"
"""The last bytes of a complete snapshot (Util.isValidSnapshot)."""
FIRST_ZXIDS = (1, 0x100000001)
"""The first zxid of a standalone server and of an ensemble."""
READ_BYTES_PER_S = 1 << 20
"""The slowest download rate that the timeout allows for."""
READ_S = 120.0
MAX_ERROR_BYTES = 1 << 16

# Prints the last bytes, size and path of the newest snapshots and logs. There may be thousands, because ZooKeeper
# does not purge by default. Parameters: the directories.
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
    """A snapshot or a transaction log. `zxid` is a log's first transaction, or the last one before a snapshot."""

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
    release = re.match(r"(\d+)\.(\d+)", version or "")
    has_command = release is None or (int(release[1]), int(release[2])) >= SENDS_SINCE
    return settings.admin_port is not None and has_command and not replays_log(version, settings)


def replays_log(version: str | None, settings: Settings) -> bool:
    """Return whether a server sends snapshots, but first applies its transaction log to its live tree.

    That log has transactions which are not committed yet, and may never be (ZOOKEEPER-4872).
    """
    return settings.admin_port is not None and re.match(r"3\.9\.[0-3]\b", version or "") is not None


def parse_listing(output: str) -> list[DataFile]:
    """Parse the output of the _LIST script."""
    files = []
    for line in output.splitlines():
        match = re.fullmatch(r"@file ([0-9a-f]*) +(\d+) (/.*/(?:snapshot|log)\.([0-9a-f]+)(?:\.gz)?)", line)
        if match:
            files.append(DataFile(path=match[3], zxid=int(match[4], 16), size_bytes=int(match[2]), end=match[1]))
    return files


def choose_files(files: Sequence[DataFile]) -> tuple[DataFile, ...]:
    """Return the newest complete snapshot and the logs that follow it, or nothing if there is no snapshot.

    A new 3.4 server has only logs at first. They are accepted only if they start at the first transaction, since
    snapshots may also be missing from the list because they are unreadable.
    """
    logs = sorted((f for f in files if not f.is_snapshot), key=lambda f: f.zxid)
    if logs and len(logs) == len(files) and logs[0].zxid in FIRST_ZXIDS:
        return tuple(logs)
    complete = [
        f for f in files if f.is_snapshot and f.size_bytes and (f.end == COMPLETE_SUFFIX or f.name.endswith(".gz"))
    ]
    if not complete:
        return ()
    snapshot = max(complete, key=lambda f: f.zxid)
    # The log that was open when the snapshot started also contains later transactions.
    first = max((n for n, f in enumerate(logs) if f.zxid <= snapshot.zxid + 1), default=0)
    return (snapshot, *logs[first:])


@contextmanager
def tree_of_files(
    hosts: SshPool,
    instance: Instance,
    folder: Path,
    position: Callable[[], int],
    report_progress: Callable[[str], None],
) -> Iterator[tuple[int, Iterator[bytes]]]:
    """Yield a server's last zxid and its tree as snapshot chunks.

    `position` reads that zxid from the server. The files are copied to the empty local directory `folder`.
    """
    where = data_directories.find_directories(hosts, instance)

    def list_files(*, snapshots: bool) -> list[DataFile]:
        answer = data_directories.run_script(hosts, instance, _LIST, [f"{each}/{VERSION}" for each in where.each])
        return [f for f in parse_listing(answer) if f.is_snapshot == snapshots]

    # A snapshot contains some of the writes made while it was taken, and the logs complete them. So list the
    # snapshots first, then read the server's zxid, and list the logs last to include any that started meanwhile.
    snapshot_files = list_files(snapshots=True)
    until = position()
    files = choose_files([*snapshot_files, *list_files(snapshots=False)])
    if not files:
        raise OperationFailed(
            f"there is no complete, readable snapshot in {where.data}/{VERSION}",
            where=instance.host.name,
            hint="Give the SSH user read access, or set `sudo: true` for the service.",
            code="ZK_NO_SNAPSHOT_FILE",
        )
    for file in files:
        report_progress(f"{file.name}, {format_size(file.size_bytes)}")
        _copy(hosts, instance, file, folder)
    opened: list[StreamOpener] = [partial(_opened, folder / file.name) for file in files]
    if files[0].is_snapshot:
        yield until, merge_logs(opened[0], opened[1:], since=files[0].zxid, until=until)
    else:
        yield until, merge_logs(partial(BytesIO, new_tree()), opened, since=0, until=until)


def _opened(path: Path) -> BinaryIO:
    return path.open("rb")


def _copy(hosts: SshPool, instance: Instance, file: DataFile, folder: Path) -> None:
    """Copy a file. Raise OperationFailed if it is shorter than listed: logs only grow and snapshots never change."""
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
            f"{file.path} could not be read completely: {done.stderr.strip() or 'it has become shorter'}",
            where=instance.host.name,
            hint="Give the SSH user read access, or set `sudo: true` for the service.",
            code="ZK_DATA_DIR",
        )


def _write(file: BinaryIO, part: bytes) -> None:
    """Write to the local copy, and report a failure as a local error."""
    try:
        file.write(part)
    except OSError as e:
        raise OperationFailed(
            f"a copy cannot be written: {e.strerror}", where=file.name, code="DESTINATION_FULL"
        ) from None
