"""Atomic, checksum-verified file copies to and from hosts. Identical files are left alone.

Both directions stream to a temporary file next to the target, verify and sync it, and then rename it over the target.
"""

from __future__ import annotations

import hashlib
import os
import posixpath
import re
import stat
import time
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from difflib import unified_diff
from pathlib import Path
from typing import Literal

from bdops.core.model import Host
from bdops.core.redaction import redact_config
from bdops.core.units import format_size
from bdops.errors import OperationFailed, UsageError
from bdops.storage.atomic import atomic_replace
from bdops.transport.ssh.pool import SshPool
from bdops.transport.ssh.results import describe_host
from bdops.transport.ssh.sftp import PIECE_BYTES, RemoteStat, SftpSession, open_sftp

Change = Literal["changed", "unchanged"]

_SECRET_FILE = re.compile(r"pass|pwd?\b|secret|cred|token|key|auth|netrc|shadow|users", re.IGNORECASE)
MAX_DIFF_BYTES = 256 * 1024
PAGE_BYTES = 65536
"""Files in /proc and /sys report a size of 0 or one page, whatever they hold."""
MAX_UNSIZED_BYTES = 256 << 20

# Arguments: the file and the number of bytes to hash. Prints nothing if sha256sum is missing.
_SUM = 'head -c "$2" <"$1" | sha256sum 2>/dev/null'
# Arguments: the temporary file, its size, its checksum, the target, and the backup path for the replaced file.
_FINISH = """\
sum=$(head -c "$2" <"$1" | sha256sum 2>/dev/null)
case ${sum%% *} in "$3" | '') ;; *) echo "checksum ${sum%% *}"; exit 0 ;; esac
sync "$1" 2>/dev/null || sync
if [ -h "$4" ] || [ -d "$4" ]; then echo "target"; exit 0; fi
if [ -e "$4" ]; then ln "$4" "$5" 2>/dev/null || cp -p "$4" "$5" || exit; fi
mv -f "$1" "$4" || exit
sync "${4%/*}/" 2>/dev/null
echo "done ${sum%% *}"
"""


@dataclass(frozen=True, slots=True)
class LocalFile:
    """A local file's size, checksum and permission bits at the time it was read."""

    path: Path
    size_bytes: int
    sha256: str
    mode: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Copied:
    """The result of copying one file to or from one host. `verified` is false if only the size was compared."""

    change: Change
    path: str
    size_bytes: int
    verified: bool
    saved_as: str | None = None
    """Where the replaced file is kept."""
    diff: tuple[str, ...] = ()
    """What a dry run would change, without secrets."""
    replaces: str | None = None
    """The size and checksum of the file that a dry run found."""


def local_file(path: Path) -> LocalFile:
    """Hash a local file. Raises UsageError if it is unreadable or not a regular file."""
    try:
        with path.open("rb") as file:
            status = os.fstat(file.fileno())
            if not stat.S_ISREG(status.st_mode):
                raise UsageError(f"{path} is not a regular file", code="FILE_LOCAL")
            digest = hashlib.file_digest(file, "sha256").hexdigest()
    except OSError as e:
        raise UsageError(f"cannot read {path}: {e.strerror}", code="FILE_LOCAL") from None
    return LocalFile(path, status.st_size, digest, stat.S_IMODE(status.st_mode) & 0o777)


def push(
    pool: SshPool,
    host: Host,
    source: LocalFile,
    target: str,
    *,
    mode: int | None,
    timeout_s: float,
    dry_run: bool = False,
    planned: Copied | None = None,
) -> Copied:
    """Copy the source to `target`, an absolute file or directory path on the host.

    The mode is `mode`, else the replaced file's, else the source's. The owner of a replaced file is preserved, and the
    old file is kept next to the new one. It must be the file that the `planned` dry run found. With `dry_run`, nothing
    is written.

    Raises the errors of SshPool.run, and OperationFailed (FILE_CHANGED, FILE_LINK, FILE_TARGET, FILE_CHECKSUM or
    FILE_FAILED).
    """
    end = time.monotonic() + timeout_s
    with open_sftp(pool, host, timeout_s=timeout_s) as remote:
        path, existing = _target(remote, source, target)
        wanted = mode if mode is not None else existing.mode if existing else source.mode
        digest = _remote_sum(pool, host, path, existing.size_bytes, end) if existing else None
        replaces = f"{existing.size_bytes} {digest}" if existing else None
        same = existing is not None and (existing.size_bytes, digest) == (source.size_bytes, source.sha256)
        copied = Copied(change="changed", path=path, size_bytes=source.size_bytes, verified=same, replaces=replaces)
        if existing and same and existing.mode == wanted:
            return replace(copied, change="unchanged")
        if dry_run:
            mode_change = [f"mode {existing.mode:04o} -> {wanted:04o}"] if existing and existing.mode != wanted else []
            content_change = _diff(remote, path, existing, source, end) if existing and not same else []
            return replace(copied, diff=(*mode_change, *content_change))
        if planned and planned.replaces != replaces and not same:
            raise OperationFailed(
                f"{path} has changed since it was compared", where=describe_host(host), code="FILE_CHANGED"
            )
        if same:
            remote.chmod(path, wanted)
            return copied
        backup = posixpath.join(posixpath.dirname(path), _backup_name(posixpath.basename(path)))
        verified = _upload(pool, host, remote, source, path, wanted, existing, end, backup)
    return replace(copied, verified=verified, saved_as=backup if existing else None)


def _backup_name(name: str) -> str:
    """A hidden name with another suffix, so that a server that reads `conf.d/*.conf` does not load the old file."""
    return f".{name[:200]}.before-{datetime.now(UTC):%Y%m%d-%H%M%S-%f}"


def _diff(remote: SftpSession, path: str, existing: RemoteStat, source: LocalFile, end: float) -> list[str]:
    sizes = [f"{format_size(existing.size_bytes)} are replaced by {format_size(source.size_bytes)}"]
    # A file such as `jmxremote.password` has secrets without names, which the redactor cannot find.
    is_private = not existing.mode & 0o044 or any(_SECRET_FILE.search(Path(name).name) for name in (path, source.path))
    if is_private or max(existing.size_bytes, source.size_bytes) > MAX_DIFF_BYTES:
        return sizes
    contents = b"".join(remote.read(path, existing.size_bytes, deadline=end)), b"".join(_pieces(source.path))
    try:
        before, after = (redact_config(content.decode()).split("\n") for content in contents)
    except UnicodeDecodeError:
        return sizes
    return list(unified_diff(before, after, path, str(source.path), lineterm="")) or ["only secret values differ"]


def _target(remote: SftpSession, source: LocalFile, target: str) -> tuple[str, RemoteStat | None]:
    """Return the target's path and status. A symlink is refused, because it could point anywhere."""
    if not target.startswith("/"):
        raise UsageError(f"the target {target!r} is not an absolute path")
    path = target
    existing = remote.status(path)
    if (
        existing
        and existing.kind == "link"
        and (behind := remote.status(path, follow=True))
        and behind.kind == "folder"
    ):
        existing = behind
    if target.endswith("/") or (existing and existing.kind == "folder"):
        path = posixpath.join(target, source.path.name)
        existing = remote.status(path)
    if existing and existing.kind == "link":
        raise OperationFailed(
            f"{path} is a link to {remote.link(path)}",
            where=describe_host(remote.host),
            hint="Push to the link's target, or remove the link.",
            code="FILE_LINK",
        )
    if existing and existing.kind != "file":
        raise OperationFailed(
            f"{path} exists and is not a regular file", where=describe_host(remote.host), code="FILE_TARGET"
        )
    return path, existing


def _upload(
    pool: SshPool,
    host: Host,
    remote: SftpSession,
    source: LocalFile,
    path: str,
    mode: int,
    existing: RemoteStat | None,
    end: float,
    backup: str,
) -> bool:
    """Write, verify and rename the file. Return whether the checksum was compared."""
    temporary = posixpath.join(
        posixpath.dirname(path), f".{posixpath.basename(path)[:200]}.bdops-{os.urandom(6).hex()}"
    )
    try:
        remote.write(temporary, _pieces(source.path), deadline=end)
        if (size := remote.size(temporary)) != source.size_bytes:
            raise _changed_meanwhile(host, f"{size} bytes arrived, and {source.path} had {source.size_bytes}")
        if existing:
            remote.take_owner(temporary, existing)
        remote.chmod(temporary, mode)
        argv = ("sh", "-c", _FINISH, "bdops-push", temporary, str(source.size_bytes), source.sha256, path, backup)
        done = pool.run(host, argv, timeout_s=max(0.1, end - time.monotonic()))
    finally:
        # After a successful rename, the temporary file no longer exists.
        with suppress(Exception):
            remote.remove(temporary)
    reply, _, digest = done.last_line.partition(" ")
    if reply == "checksum":
        raise _changed_meanwhile(host, f"the checksum is {digest} instead of {source.sha256}")
    if reply == "target":
        raise OperationFailed(
            f"{path} became a link or a folder meanwhile", where=describe_host(host), code="FILE_TARGET"
        )
    if reply != "done":
        why = done.stderr.strip() or f"exit {done.exit_status}"
        raise OperationFailed(f"{path} could not be put in place: {why}", where=describe_host(host), code="FILE_FAILED")
    return bool(digest)


def _pieces(path: Path) -> Iterator[bytes]:
    try:
        with path.open("rb") as file:
            yield from iter(lambda: file.read(PIECE_BYTES), b"")
    except OSError as e:
        raise UsageError(f"cannot read {path}: {e.strerror}", code="FILE_LOCAL") from None


def pull(pool: SshPool, host: Host, source: str, folder: Path, *, timeout_s: float) -> Copied:
    """Copy the host's file `source` into the local `folder`. A growing file is cut at its current size.

    Raises the errors of SshPool.run, OperationFailed (FILE_MISSING, FILE_TARGET, FILE_CHECKSUM or FILE_FAILED), and
    UsageError (FILE_LOCAL) if the local file cannot be written.
    """
    if not source.startswith("/") or source.endswith("/"):
        raise UsageError(f"{source!r} is not the absolute path of a file")
    end = time.monotonic() + timeout_s
    path = folder / posixpath.basename(source)
    with open_sftp(pool, host, timeout_s=timeout_s) as remote:
        existing = remote.status(source, follow=True)
        if existing is None:
            raise OperationFailed(f"there is no {source}", where=describe_host(host), code="FILE_MISSING")
        if existing.kind != "file":
            raise OperationFailed(f"{source} is not a file", where=describe_host(host), code="FILE_TARGET")
        size = existing.size_bytes
        if size <= PAGE_BYTES and len(content := remote.read_all(source, MAX_UNSIZED_BYTES, deadline=end)) != size:
            # The file is generated on each read, so the host's checksum would not match.
            return _store(path, [content], len(content), None, host)
        remote_sum = _remote_sum(pool, host, source, size, end)
        if remote_sum and _is_prefix(path, size, remote_sum) and path.stat().st_size == size:
            return Copied(change="unchanged", path=str(path), size_bytes=size, verified=True)
        return _store(path, remote.read(source, size, deadline=end), size, remote_sum, host)


def _store(path: Path, pieces: Iterable[bytes], size_bytes: int, sha256: str | None, host: Host) -> Copied:
    """Write a pulled file. An earlier copy is kept unless the new one begins with it, as a log that has grown does."""
    backup = path.with_name(_backup_name(path.name))
    try:
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        earlier = local_file(path) if path.is_file() and not path.is_symlink() else None
        with atomic_replace(path) as copy:
            digest = hashlib.sha256()
            got = 0
            for piece in pieces:
                digest.update(piece)
                got += copy.write(piece)
            if got != size_bytes or (sha256 and digest.hexdigest() != sha256):
                raise _changed_meanwhile(host, "the file changed while it was read")
            if earlier:
                path.rename(backup)
        if earlier and _is_prefix(path, earlier.size_bytes, earlier.sha256):
            backup.unlink()
    except OSError as e:
        raise UsageError(f"cannot write {path}: {e.strerror}", code="FILE_LOCAL") from None
    saved_as = str(backup) if backup.exists() else None
    return Copied(change="changed", path=str(path), size_bytes=size_bytes, verified=bool(sha256), saved_as=saved_as)


def _is_prefix(path: Path, size_bytes: int, sha256: str) -> bool:
    """Return whether the first bytes of a local regular file have this checksum."""
    if path.is_symlink() or not path.is_file():
        return False
    digest, left = hashlib.sha256(), size_bytes
    for piece in _pieces(path):
        digest.update(piece[:left])
        if (left := left - len(piece)) <= 0:
            break
    return digest.hexdigest() == sha256


def _remote_sum(pool: SshPool, host: Host, path: str, size_bytes: int, end: float) -> str | None:
    """Return the checksum of a remote file's first bytes, or None if the host has no sha256sum."""
    argv = ("sh", "-c", _SUM, "bdops-sum", path, str(size_bytes))
    done = pool.run(host, argv, timeout_s=max(0.1, end - time.monotonic()))
    match = re.match(r"\\?([0-9a-f]{64})\b", done.last_line)
    return match[1] if match else None


def _changed_meanwhile(host: Host, why: str) -> OperationFailed:
    return OperationFailed(
        f"the copy differs from the source: {why}",
        where=describe_host(host),
        hint="The file changed or was corrupted in transit. Nothing was replaced. Try again.",
        code="FILE_CHECKSUM",
    )
