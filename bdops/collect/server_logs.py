"""The ends of the logs of servers that are down, over SSH: no interface tells why a process is gone."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from functools import partial

from bdops.collect.parallel import read_all
from bdops.core.model import Deployment, Instance
from bdops.core.redaction import redact
from bdops.errors import StateUnknown
from bdops.logs.matcher import relevant_log_lines
from bdops.logs.rules import LogRules, ServerLog
from bdops.transport.services.actions import own_log, service_log, service_of
from bdops.transport.ssh.pool import SshPool

LINES, JVM_LINES = 1000, 50
"""From the end: what a process ended of is among the last that it wrote, with hundreds of lines of calls after it."""
SERVERS = 16
"""Of so many at the most: where more are down, what they have in common is not in their logs."""


def read_logs(
    deployment: Deployment, down: Collection[str], known: LogRules, *, timeout_s: float
) -> tuple[ServerLog, ...]:
    """What bdops knows in the log of each of these instances; back by `timeout_s`.

    Nothing for none, and of hosts that take no logins.
    """
    wanted = [i for i in deployment.instances if i.name in down and not i.host.ssh.none][:SERVERS]
    if not wanted:
        return ()
    with SshPool([i.host for i in deployment.instances]) as pool:  # a jump host may be another one
        found = read_all({i.name: partial(_log_of, pool, i, known) for i in wanted}, timeout_s=timeout_s)
    return tuple(found.values.get(i.name) or ServerLog(name=i.name, error=found.unread[i.name]) for i in wanted)


def _log_of(pool: SshPool, instance: Instance, known: LogRules) -> ServerLog:
    """What its service manager has, which alone knows how it ended, and what it wrote itself."""
    if not getattr(instance.settings, "log_dir", None):
        service_of(instance)  # Who says nothing of the host may have no way to it: a pod, a managed service.
    journal: Sequence[str] = ()
    if instance.service and instance.service.manager != "commands":
        with suppress(StateUnknown):
            journal = since_started(service_log(pool, instance, LINES))
    own = own_log(pool, instance, LINES, more=JVM_LINES, named=named_in(journal, known))
    if not journal and not own:
        raise StateUnknown("no log of it of the last 30 days is on its host: see `log_dir` in the inventory")
    told = (*relevant_log_lines(own, known), *relevant_log_lines(journal, known))
    return ServerLog(name=instance.name, lines=each_once([redact(line) for line in told]))


def each_once(lines: Sequence[str]) -> tuple[str, ...]:
    """Each line where it is last: a server that ends again and again throws the same each time, without a date."""
    return tuple(reversed(dict.fromkeys(reversed(lines))))


def since_started(lines: Sequence[str]) -> Sequence[str]:
    """The lines of a service's journal since systemd last started it: it may hold years."""
    starts = [n for n, line in enumerate(lines) if line.startswith(("Starting ", "Started "))]
    return lines[starts[-1] :] if starts else lines


def named_in(journal: Iterable[str], known: LogRules) -> str | None:
    """The path of the server's own log, where its service's journal names it."""
    paths = [
        line.partition(known.log_path_prefix)[2].strip()
        for line in journal
        if known.log_path_prefix and known.log_path_prefix in line
    ]
    return next((path for path in reversed(paths) if path.startswith("/") and path.endswith(".log")), None)
