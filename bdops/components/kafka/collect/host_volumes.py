"""Read volume sizes over SSH, for brokers before Kafka 3.3 that do not report them (KIP-827)."""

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
"""The share of the overall timeout that one host may take."""


def with_sizes(
    dirs: Sequence[LogDir], brokers: Mapping[int, Instance], *, hosts: Iterable[Host], timeout_s: float
) -> tuple[LogDir, ...]:
    """Fill in the missing volume sizes from the brokers' hosts. `hosts` are those that a `jump` may name."""
    unsized: dict[int, list[str]] = {}
    without_ssh = {n for n, broker in brokers.items() if broker.host.ssh.none}
    dirs = [replace(d, size_untold=True) if d.broker in without_ssh and d.total_bytes is None else d for d in dirs]
    for d in dirs:
        if d.error is None and d.total_bytes is None and d.broker in brokers and not d.size_untold:
            unsized.setdefault(d.broker, []).append(d.path)
    if not unsized:
        return tuple(dirs)
    with SshPool(hosts) as pool:
        read = partial(read_filesystems, pool, timeout_s=timeout_s * _SHARE)
        tasks = {str(n): partial(read, brokers[n].host, paths) for n, paths in unsized.items()}
        results = read_all(tasks, timeout_s=timeout_s).values
    sizes = {(int(n), path): volume for n, volumes in results.items() for path, volume in volumes.items()}
    return tuple(
        replace(d, total_bytes=volume.size_bytes, usable_bytes=volume.available_bytes)
        if d.total_bytes is None and (volume := sizes.get((d.broker, d.path)))
        else d
        for d in dirs
    )
