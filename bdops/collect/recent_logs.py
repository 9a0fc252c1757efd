"""Reads the recent end of server logs over SSH, as evidence for `bdops why`."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import ExitStack
from functools import partial

from bdops.collect.parallel import Collected, read_all
from bdops.core.model import Host, Instance
from bdops.errors import StateUnknown
from bdops.logs.evidence import RECENT_S, LogTail
from bdops.transport.remote_logs import read_recent_log
from bdops.transport.ssh.pool import SshPool

SERVERS = 24
BYTES = 256 << 10
"""This is some thousand lines of each log."""
AT_ONCE = 8
"""sshd drops connections when more than ten are unauthenticated, also on a jump host."""


def read_log_tails(
    instances: Sequence[Instance], hosts: Mapping[str, Iterable[Host]], *, timeout_s: float
) -> Collected:
    """Collect a `LogTail` for each instance by name, within `timeout_s`.

    `hosts` has the hosts of each cluster, among which jump hosts are named.
    """
    with ExitStack() as stack:
        pools = {name: stack.enter_context(SshPool(hosts[name])) for name in {i.cluster for i in instances}}
        tasks = {i.name: partial(_read_tail, pools[i.cluster], i, timeout_s) for i in instances}
        return read_all(tasks, timeout_s=timeout_s, at_once=AT_ONCE)


def _read_tail(pool: SshPool, instance: Instance, timeout_s: float) -> LogTail:
    tail = read_recent_log(pool, instance, size_bytes=BYTES, within_s=RECENT_S, timeout_s=timeout_s)
    if tail is None:
        raise StateUnknown("no log that the SSH user may read was found; check `log_dir` in the inventory")
    lines, quiet_s = tail
    return LogTail(server=instance.name, system=instance.component, lines=lines, quiet_s=quiet_s)
