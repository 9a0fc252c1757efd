"""SFTP over a pooled connection, with deadlines and bdops errors."""

from __future__ import annotations

import stat
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal

from bdops.core.model import Host
from bdops.core.units import format_size
from bdops.errors import OperationFailed, Unreachable
from bdops.transport.ssh.channel import stop_sending_after_close
from bdops.transport.ssh.pool import SshPool
from bdops.transport.ssh.results import PhaseTimeout, describe_host

if TYPE_CHECKING:
    import paramiko

PIECE_BYTES = 32768
# This many requests are outstanding at a time, which is 2 MiB.
_WINDOW_REQUESTS = 64
_RESPONSE_TIMEOUT_S = 30.0


Kind = Literal["file", "folder", "link", "other"]
_KINDS: tuple[tuple[Callable[[int], bool], Kind], ...] = (
    (stat.S_ISREG, "file"), (stat.S_ISDIR, "folder"), (stat.S_ISLNK, "link"),
)  # fmt: skip


@dataclass(frozen=True, slots=True)
class RemoteStat:
    """The metadata of a path. `mode` has only the permission bits."""

    kind: Kind
    size_bytes: int
    mode: int
    uid: int
    gid: int


class SftpSession:
    """The files of one host. Each method raises OperationFailed (FILE_FAILED) or Unreachable."""

    def __init__(self, host: Host, client: paramiko.SFTPClient) -> None:
        self.host = host
        self._client = client

    def status(self, path: str, *, follow: bool = False) -> RemoteStat | None:
        """Return the metadata of a path, or None if it does not exist."""
        with self._translating_errors(path):
            try:
                attributes = self._client.stat(path) if follow else self._client.lstat(path)
            except FileNotFoundError:
                return None
        mode = attributes.st_mode or 0
        kind: Kind = next((kind for test, kind in _KINDS if test(mode)), "other")
        return RemoteStat(
            kind, attributes.st_size or 0, stat.S_IMODE(mode), attributes.st_uid or 0, attributes.st_gid or 0
        )

    def link(self, path: str) -> str:
        """Return the target of a link."""
        with self._translating_errors(path):
            return self._client.readlink(path) or "nowhere"

    def size(self, path: str) -> int:
        """Return the size of a file in bytes."""
        with self._translating_errors(path):
            return self._client.stat(path).st_size or 0

    def chmod(self, path: str, mode: int) -> None:

        with self._translating_errors(path):
            self._client.chmod(path, mode)

    def take_owner(self, path: str, other: RemoteStat) -> None:
        """Give a file the owner and group of another one."""
        with self._translating_errors(path):
            current = self._client.stat(path)
            if (current.st_uid, current.st_gid) != (other.uid, other.gid):
                self._client.chown(path, other.uid, other.gid)

    def remove(self, path: str) -> None:

        with self._translating_errors(path):
            self._client.remove(path)

    def write(self, path: str, pieces: Iterable[bytes], *, deadline: float) -> None:
        """Create a file with the mode 0600, and fail if it exists. `deadline` is a monotonic time."""
        with self._translating_errors(path), self._client.open(path, "wx") as file:
            self._client.chmod(path, 0o600)
            # Do not wait for each acknowledgement.
            file.set_pipelined(True)
            for piece in pieces:
                self._check_deadline(deadline)
                file.write(piece)

    def read(self, path: str, size_bytes: int, *, deadline: float) -> Iterator[bytes]:
        """Yield the first `size_bytes` of a file in pieces."""
        with self._translating_errors(path), self._client.open(path, "rb") as file:
            # Request a window at a time, because paramiko buffers everything that arrives.
            for start in range(0, size_bytes, _WINDOW_REQUESTS * PIECE_BYTES):
                end = min(size_bytes, start + _WINDOW_REQUESTS * PIECE_BYTES)
                wanted = [(at, min(PIECE_BYTES, end - at)) for at in range(start, end, PIECE_BYTES)]
                self._check_deadline(deadline)
                for piece in file.readv(wanted):
                    if not piece:
                        return
                    yield piece

    def read_all(self, path: str, max_bytes: int, *, deadline: float) -> bytes:
        """Read to the end of a file whose size is not known."""
        content = bytearray()
        with self._translating_errors(path), self._client.open(path, "rb") as file:
            while piece := file.read(PIECE_BYTES):
                self._check_deadline(deadline)
                content += piece
                if len(content) > max_bytes:
                    raise OSError(f"the file reports no size, and has more than {format_size(max_bytes)}")
        return bytes(content)

    def _check_deadline(self, deadline: float) -> None:
        if time.monotonic() > deadline:
            raise OperationFailed(
                "the transfer did not finish in time", where=describe_host(self.host), code="FILE_TIMEOUT"
            )

    @contextmanager
    def _translating_errors(self, path: str) -> Iterator[None]:
        import paramiko

        try:
            yield
        except TimeoutError:
            raise PhaseTimeout(self.host, "file transfer", _RESPONSE_TIMEOUT_S) from None
        except (paramiko.SSHException, EOFError, ConnectionError) as e:
            raise _lost(self.host, e) from None
        except OSError as e:
            reason = e.strerror or str(e) or type(e).__name__
            raise OperationFailed(f"{path}: {reason}", where=describe_host(self.host), code="FILE_FAILED") from None


def _lost(host: Host, error: Exception) -> Unreachable:
    why = str(error) or type(error).__name__
    return Unreachable(
        f"the connection was lost while files were copied: {why}", where=describe_host(host), code="SSH_LOST"
    )


@contextmanager
def open_sftp(pool: SshPool, host: Host, *, timeout_s: float) -> Iterator[SftpSession]:
    """Open an SFTP session on the host's connection. Connection errors are those of `SshPool.run`."""
    import paramiko

    with pool.session(host, timeout_s=timeout_s) as transport:
        wait_s = min(timeout_s, _RESPONSE_TIMEOUT_S)
        try:
            channel = stop_sending_after_close(transport.open_session(timeout=wait_s))
            channel.settimeout(wait_s)
            channel.invoke_subsystem("sftp")
            client = paramiko.SFTPClient(channel)
        except TimeoutError:
            raise PhaseTimeout(host, "sftp", wait_s) from None
        except (paramiko.SSHException, EOFError, OSError) as e:
            if not transport.is_active():
                raise _lost(host, e) from None
            hint = "Add `Subsystem sftp internal-sftp` to its sshd_config."
            raise OperationFailed(
                "the host has no SFTP", where=describe_host(host), hint=hint, code="FILE_NO_SFTP"
            ) from None
        try:
            yield SftpSession(host, client)
        finally:
            with suppress(Exception):
                client.close()
