"""A small text on a server's host, such as a list of names, changed in its place: whole or not at all.

It is written beside, proved by its checksum, and renamed over the old one. Who else changes it meanwhile loses nothing.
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
_HINT = (
    "can the user that logs in read and change it? If not, set `sudo: true` for the server's service in the inventory"
)

# Parameter: the file. A login shell may say things of its own before the mark.
_MARK = "bdops-text"
_READ = f'echo {_MARK}; exec cat -- "$1"'
# Parameters: the file, the checksum of what was read, that of the new text, which comes at the standard input. What a
# link leads to is changed. Who reads the file by its group still may: a copy with another owner is not put in place.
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
    """The text of a file on a server's host, by sudo if both `sudo` and its service say so.

    Raises what SshPool.run does, and OperationFailed (FILE_FAILED).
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
    """Whether two paths on a server's host lead to one file. Raises what SshPool.run does."""
    return _run(pool, server, ("test", path, "-ef", other), b"", timeout_s).exit_status == 0


def change_text(pool: SshPool, server: Instance, path: str, change: Callable[[str], str], *, timeout_s: float) -> None:
    """Make a file what `change` makes of it. Raises what `read_text` does."""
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
        f"{path} is changed by somebody else all the time", where=describe_host(server.host), code="FILE_FAILED"
    )


def _run(pool: SshPool, server: Instance, argv: Sequence[str], stdin: bytes, timeout_s: float) -> Completed:
    command = with_sudo(tuple(argv)) if server.service and server.service.sudo else argv
    return pool.run(server.host, command, stdin=stdin, timeout_s=timeout_s)
