"""The recent ends of the logs of servers, over SSH: most causes are there, and no interface tells them."""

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
"""Of each log: some thousand lines."""
AT_ONCE = 8
"""sshd drops connections when more than ten wait to be let in, also on a jump host."""


def read_log_tails(
    instances: Sequence[Instance], hosts: Mapping[str, Iterable[Host]], *, timeout_s: float
) -> Collected:
    """A `LogEnd` of each of these instances, by its name, in their order; back by `timeout_s`. Never raises.

    `hosts` are those of each cluster: a jump host is named there.
    """
    with ExitStack() as stack:
        pools = {name: stack.enter_context(SshPool(hosts[name])) for name in {i.cluster for i in instances}}
        tasks = {i.name: partial(_end_of, pools[i.cluster], i, timeout_s) for i in instances}
        return read_all(tasks, timeout_s=timeout_s, at_once=AT_ONCE)


def _end_of(pool: SshPool, instance: Instance, timeout_s: float) -> LogTail:
    found = read_recent_log(pool, instance, size_bytes=BYTES, within_s=RECENT_S, timeout_s=timeout_s)
    if found is None:
        raise StateUnknown("no log that the SSH user may read was found: see `log_dir` in the inventory")
    lines, quiet_s = found
    return LogTail(server=instance.name, system=instance.component, lines=lines, quiet_s=quiet_s)
