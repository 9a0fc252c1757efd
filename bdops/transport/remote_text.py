"""Atomically edits a small text file on a server's host, such as an exclude list.

The new text is written next to the file, verified by checksum and renamed over it. Concurrent edits are not lost.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Sequence

from bdops.core.model import Instance
from bdops.errors import OperationFailed
from bdops.transport.services.managers import with_sudo
from bdops.transport.ssh.pool import SshPool
from bdops.transport.ssh.results import Completed, describe_host

TRIES = 5
_HINT = "Check that the SSH user can read and write it, or set `sudo: true` for the server's service in the inventory."

# Argument: the file. The marker separates its content from any login shell output.
_MARK = "bdops-text"
_READ = f'echo {_MARK}; exec cat -- "$1"'
# Arguments: the file, the old text's checksum and the new text's checksum. The new text is on stdin. Symlinks are
# followed. The file is replaced only if the copy has the same owner and group, so its readers keep their access.
_REPLACE = """\
sum() { sha256sum <"$1" | cut -d ' ' -f 1; }
file=$(readlink -f -- "$1") || exit
new=$file.bdops-$$
trap 'rm -f -- "$new"' EXIT
cp -p -- "$file" "$new" || exit
fail() { echo "$1" >&2; exit 1; }
[ "$(stat -c %u:%g -- "$new")" = "$(stat -c %u:%g -- "$file")" ] || fail "it belongs to another user"
cat >"$new" || exit
[ "$(sum "$new")" = "$3" ] || fail "the new text did not arrive whole"
sync "$new" 2>/dev/null || sync
if [ "$(sum "$file")" != "$2" ]; then echo changed; exit; fi
mv -f -- "$new" "$file" && echo replaced
"""


def read_text(pool: SshPool, server: Instance, path: str, *, timeout_s: float, sudo: bool = True) -> str:
    """Read a file on a server's host. Uses sudo if both `sudo` and the service's setting allow it.

    Raises the errors of SshPool.run, and OperationFailed (FILE_FAILED).
    """
    argv = ("sh", "-c", _READ, "sh", path)
    done = _run(pool, server, argv, b"", timeout_s) if sudo else pool.run(server.host, argv, timeout_s=timeout_s)
    if done.exit_status or done.truncated:
        why = "it is too large" if done.truncated else done.stderr.strip().removeprefix(f"cat: {path}: ")
        raise OperationFailed(
            f"{path} cannot be read: {why}", where=describe_host(server.host), hint=_HINT, code="FILE_FAILED"
        )
    return done.stdout_bytes.partition(f"{_MARK}\n".encode())[2].decode("utf-8", "surrogateescape")


def is_one_file(pool: SshPool, server: Instance, path: str, other: str, *, timeout_s: float) -> bool:
    """Return whether two paths on a server's host are the same file. Raises the errors of SshPool.run."""
    return _run(pool, server, ("test", path, "-ef", other), b"", timeout_s).exit_status == 0


def change_text(pool: SshPool, server: Instance, path: str, change: Callable[[str], str], *, timeout_s: float) -> None:
    """Replace a file's text with `change(text)`. Raises as `read_text` does."""
    for _ in range(TRIES):
        before = read_text(pool, server, path, timeout_s=timeout_s)
        after = change(before)
        if after == before:
            return
        old, new = (text.encode("utf-8", "surrogateescape") for text in (before, after))
        sums = (hashlib.sha256(data).hexdigest() for data in (old, new))
        done = _run(pool, server, ("sh", "-c", _REPLACE, "sh", path, *sums), new, timeout_s)
        if done.last_line == "replaced":
            return
        if done.last_line != "changed":
            why = done.stderr.strip() or f"exit {done.exit_status}"
            raise OperationFailed(
                f"{path} cannot be changed: {why}", where=describe_host(server.host), hint=_HINT, code="FILE_FAILED"
            )
    raise OperationFailed(
        f"{path} keeps being changed by someone else", where=describe_host(server.host), code="FILE_FAILED"
    )


def _run(pool: SshPool, server: Instance, argv: Sequence[str], stdin: bytes, timeout_s: float) -> Completed:
    command = with_sudo(tuple(argv)) if server.service and server.service.sudo else argv
    return pool.run(server.host, command, stdin=stdin, timeout_s=timeout_s)
