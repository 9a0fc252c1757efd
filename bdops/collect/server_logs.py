"""Reads the logs of unavailable servers, because no API reports why a process exited."""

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
from bdops.transport.services.actions import has_log, local_log, own_log, service_log, service_of
from bdops.transport.ssh.pool import SshPool

LINES, JVM_LINES = 1000, 50
"""The cause of an exit is near the end of a log, but can be followed by hundreds of stack frames."""
SERVERS = 16
"""If more servers than this are down, their common cause is not in their logs."""


def read_logs(
    deployment: Deployment, down: Collection[str], rules: LogRules, *, timeout_s: float
) -> tuple[ServerLog, ...]:
    """Return the relevant log lines of these instances within `timeout_s`. Skip those without a way to a log."""
    wanted = [instance for instance in deployment.instances if instance.name in down and has_log(instance)][:SERVERS]
    if not wanted:
        return ()
    with SshPool([instance.host for instance in deployment.instances]) as pool:  # Any of the hosts may be a jump host.
        results = read_all(
            {instance.name: partial(_read_log, pool, instance, rules) for instance in wanted}, timeout_s=timeout_s
        )
    return tuple(
        results.values.get(instance.name) or ServerLog(name=instance.name, error=results.unread[instance.name])
        for instance in wanted
    )


def _read_log(pool: SshPool, instance: Instance, rules: LogRules) -> ServerLog:
    """Read an instance's own log, and the service manager's, which alone has the exit status."""
    if local := local_log(instance):
        return _relevant(instance, rules, local.log(LINES))
    if not getattr(instance.settings, "log_dir", None):
        service_of(instance)  # An instance with neither may be a pod or a managed service.
    journal: Sequence[str] = ()
    if instance.service and instance.service.manager != "commands":
        with suppress(StateUnknown):
            journal = since_started(service_log(pool, instance, LINES))
    own = own_log(pool, instance, LINES, more=JVM_LINES, named=log_path_in_journal(journal, rules))
    if not journal and not own:
        raise StateUnknown("its host has no log from the last 30 days; check `log_dir` in the inventory")
    return _relevant(instance, rules, own, journal)


def _relevant(instance: Instance, rules: LogRules, *logs: Sequence[str]) -> ServerLog:
    lines = [redact(line) for log in logs for line in relevant_log_lines(log, rules)]
    return ServerLog(name=instance.name, lines=deduplicate(lines))


def deduplicate(lines: Sequence[str]) -> tuple[str, ...]:
    """Keep only the last occurrence of each line. A server in a restart loop repeats its exception without a date."""
    return tuple(reversed(dict.fromkeys(reversed(lines))))


def since_started(lines: Sequence[str]) -> Sequence[str]:
    """Return the lines of a service's journal since systemd last started it."""
    starts = [n for n, line in enumerate(lines) if line.startswith(("Starting ", "Started "))]
    return lines[starts[-1] :] if starts else lines


def log_path_in_journal(journal: Iterable[str], rules: LogRules) -> str | None:
    """Return the path of the server's own log, if its service's journal names it."""
    paths = [
        line.partition(rules.log_path_prefix)[2].strip()
        for line in journal
        if rules.log_path_prefix and rules.log_path_prefix in line
    ]
    return next((path for path in reversed(paths) if path.startswith("/") and path.endswith(".log")), None)
