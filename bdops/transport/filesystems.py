"""The file systems of a host's directories, from `df -P`."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bdops.core.model import Host
from bdops.transport.ssh.pool import SshPool

KIB = 1024
# Arguments: directories. Prints the index of each, followed by its df output if there is any.
_SCRIPT = """\
export LC_ALL=C
n=0
for folder; do echo "@folder $n"; df -P -k -- "$folder" 2>/dev/null; n=$((n + 1)); done
"""


@dataclass(frozen=True, slots=True)
class Filesystem:
    """The total size and the space available to non-root users."""

    size_bytes: int
    available_bytes: int


def df_numbers(lines: Sequence[str]) -> tuple[int | None, int | None, int | None, str | None]:
    """Parse `df -P` output into (total, used, available, mount point)."""
    for line in lines[1:]:
        if match := re.search(r"\s(\d+|-)\s+(\d+|-)\s+(-?\d+|-)\s+(?:\d+%|-)\s+(/.*)$", line):
            total, used, available = (None if v == "-" else max(0, int(v)) for v in match.groups()[:3])
            return total, used, available, match[4]
    return None, None, None, None


def read_filesystems(pool: SshPool, host: Host, folders: Sequence[str], *, timeout_s: float) -> dict[str, Filesystem]:
    """Return the file system of each directory that df reports. Raises the errors of SshPool.run."""
    done = pool.run(host, ("sh", "-c", _SCRIPT, "bdops-df", *folders), timeout_s=timeout_s)
    filesystems = {}
    for part in done.stdout.split("@folder ")[1:]:
        number, *lines = part.splitlines()
        total, _, available, _ = df_numbers(lines)
        if total and available is not None:
            filesystems[folders[int(number)]] = Filesystem(total * KIB, available * KIB)
    return filesystems
