"""What room log directories have, by their hosts: brokers tell that since Kafka 3.3 (KIP-827)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.kafka.state import LogDir
from bdops.core.model import Host, Instance
from bdops.transport.filesystems import read_filesystems
from bdops.transport.ssh.pool import SshPool

_SHARE = 0.9
"""Of the time for all, what one host may take: it is back before the deadline of all."""


def with_sizes(
    dirs: Sequence[LogDir], brokers: Mapping[int, Instance], *, hosts: Iterable[Host], timeout_s: float
) -> tuple[LogDir, ...]:
    """These directories, with the sizes of their volumes where their brokers did not tell and their hosts do.

    `hosts` are those that a `jump` may name.
    """
    unsized: dict[int, list[str]] = {}
    closed = {n for n, broker in brokers.items() if broker.host.ssh.none}
    dirs = [replace(d, size_untold=True) if d.broker in closed and d.total_bytes is None else d for d in dirs]
    for d in dirs:
        if d.error is None and d.total_bytes is None and d.broker in brokers and not d.size_untold:
            unsized.setdefault(d.broker, []).append(d.path)
    if not unsized:
        return tuple(dirs)
    with SshPool(hosts) as pool:
        ask = partial(read_filesystems, pool, timeout_s=timeout_s * _SHARE)
        tasks = {str(n): partial(ask, brokers[n].host, folders) for n, folders in unsized.items()}
        told = read_all(tasks, timeout_s=timeout_s).values
    found = {(int(n), path): volume for n, volumes in told.items() for path, volume in volumes.items()}
    return tuple(
        replace(d, total_bytes=volume.size_bytes, usable_bytes=volume.available_bytes)
        if d.total_bytes is None and (volume := found.get((d.broker, d.path)))
        else d
        for d in dirs
    )
