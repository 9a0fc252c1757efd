"""Whether a savepoint's files exist. Flink has no request for that, so bdops looks where the savepoint was written."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

from bdops.core.model import Deployment
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list
from bdops.errors import BdopsError, OperationFailed, StateUnknown
from bdops.snapshots.locations import file_sizes, read_file
from bdops.transport.ssh.pool import SshPool
from bdops.transport.ssh.sftp import SftpSession, open_sftp

METADATA = "_metadata"
"""The file that Flink writes last, and without which a savepoint cannot be restored."""
REQUEST_TIMEOUT_S, READ_S = 20.0, 600.0
_STATE_FILE = re.compile(rb"\x06\x00\x24([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})(\x00\x00.{6})", re.DOTALL)
"""A RelativeFileStateHandle, from Flink 1.11 on: its type, its name and its size (MetadataV2V3SerializerBase)."""
_HANDLE_BYTES = 47
_NO_METADATA = f"is gone, or has no {METADATA}"


def require_present(url: str, flink: Deployment, neighbours: Sequence[Deployment]) -> None:
    """Raise OperationFailed (BACKUP_GONE) if a file is missing, and another BdopsError if that is unknown."""
    place = urlsplit(url, allow_fragments=False)
    folder = place.path.rstrip("/")
    hdfs = next((neighbour for neighbour in neighbours if neighbour.component == "hdfs"), None)
    if place.scheme in ("", "file"):
        problem = _problem_on_hosts(folder, flink)
    elif place.scheme == "hdfs" and hdfs:
        sizes = file_sizes(hdfs, folder, request_timeout(REQUEST_TIMEOUT_S))
        problem = _problem(sizes.get, lambda: read_file(hdfs, f"{folder}/{METADATA}"))
    else:
        raise StateUnknown(f"the inventory gives bdops no access to {place.scheme}: storage", where=url)
    if problem:
        raise OperationFailed(f"{url} {problem}", where=url, code="BACKUP_GONE")


def _problem(size_of: Callable[[str], int | None], read_metadata: Callable[[], Iterable[bytes]]) -> str | None:
    """Return what a savepoint lacks. `size_of` takes the name of a file in its directory."""
    if not size_of(METADATA):
        return _NO_METADATA
    lacking = [name for name, size in _state_files(read_metadata()).items() if (size_of(name) or 0) < size]
    return f"lacks its state file {format_list(lacking, 2)}" if lacking else None


def _state_files(metadata: Iterable[bytes]) -> dict[str, int]:
    sizes: dict[str, int] = {}
    data = b""
    for chunk in metadata:
        data = data[-_HANDLE_BYTES:] + chunk
        sizes |= {name.decode(): int.from_bytes(size) for name, size in _STATE_FILE.findall(data)}
    return sizes


def _problem_on_hosts(folder: str, flink: Deployment) -> str | None:
    """Look on this machine, which may have the share mounted, and then on Flink's hosts."""
    hosts = {instance.host.name: instance.host for instance in flink.instances}.values()
    problems: list[str | None] = []
    with suppress(OSError):
        problems.append(_problem(partial(_local_size, folder), partial(_local_chunks, Path(folder, METADATA))))
    if None in problems:
        return None
    errors: list[BdopsError] = []
    with SshPool(hosts) as pool:
        for host in hosts:
            try:
                with open_sftp(pool, host, timeout_s=request_timeout(REQUEST_TIMEOUT_S)) as remote:
                    problems.append(_problem_on(remote, folder))
            except BdopsError as e:
                errors.append(e)
            if None in problems:
                return None
    if lacking := [problem for problem in problems if problem != _NO_METADATA]:
        return lacking[0]
    if len(errors) == len(hosts):
        raise StateUnknown(f"no host could be searched: {format_list([e.message for e in errors], 1)}", where=folder)
    return _NO_METADATA


def _problem_on(remote: SftpSession, folder: str) -> str | None:
    def size_of(name: str) -> int | None:
        status = remote.status(f"{folder}/{name}", follow=True)
        return status.size_bytes if status else None

    deadline = time.monotonic() + READ_S
    return _problem(size_of, lambda: remote.read(f"{folder}/{METADATA}", size_of(METADATA) or 0, deadline=deadline))


def _local_size(folder: str, name: str) -> int | None:
    file = Path(folder, name)
    return file.stat().st_size if file.exists() else None


def _local_chunks(path: Path) -> Iterator[bytes]:
    with path.open("rb") as file:
        yield from iter(partial(file.read, 1 << 20), b"")
