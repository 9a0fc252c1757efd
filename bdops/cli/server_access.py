"""The shared parts of `logs`, `ssh` and `watch`: reading server logs safely, and logging in to a host."""

from __future__ import annotations

import shutil
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager

from bdops.cli.host_batches import folded, require_logins
from bdops.cli.session import Session
from bdops.core.model import Instance
from bdops.core.sanitize import sanitize
from bdops.core.shell import quote
from bdops.errors import BdopsError, ConfigError, UsageError
from bdops.inventory.selectors import select_cluster_hosts
from bdops.transport.remote_logs import LogSource, follow_log, log_source, service_source
from bdops.transport.ssh.command import command_line
from bdops.transport.ssh.interactive import login_argv
from bdops.transport.ssh.pool import SshPool


def ssh_pool(session: Session, instance: Instance) -> SshPool:
    """Return a connection pool for the instance's cluster. Jump host names are unique only within a cluster."""
    return SshPool(next(c.hosts for c in session.inventory().clusters if c.name == instance.cluster))


def open_log_source(session: Session, pool: SshPool, instance: Instance, *, of_service: bool = False) -> LogSource:
    """Locate an instance's log. Raises the errors of `log_source`."""
    return service_source(instance) if of_service else log_source(pool, instance, timeout_s=session.timeout_s)


def safe_line(line: str) -> str:
    """Remove secrets and terminal control codes from a log line."""
    return sanitize(line.removesuffix("\r"), lines=True)


@contextmanager
def follow_logs(
    session: Session,
    instance: Instance,
    count: int,
    receive: Callable[[LogSource | str | Exception], None],
    *,
    of_service: bool = False,
) -> Iterator[None]:
    """Follow a log in a thread. The callback receives the source, then each line, and finally any error."""
    is_over = threading.Event()

    def follow() -> None:
        try:
            source = open_log_source(session, pool, instance, of_service=of_service)
            receive(source)
            follow_log(pool, source, count, lambda line: receive(safe_line(line)), timeout_s=session.timeout_s)
        except Exception as e:
            if isinstance(e, BdopsError):
                e.where = e.where or instance.name
            if not is_over.is_set():
                receive(e)

    with ssh_pool(session, instance) as pool:
        threading.Thread(target=follow, name=f"log of {instance.name}", daemon=True).start()
        try:
            yield
        finally:
            is_over.set()


def login_command(session: Session, selector: str, command: Sequence[str] = (), *options: str) -> list[str]:
    """Return the `ssh` command line for the one host that a selector names.

    Raises UsageError for several hosts, Unreachable if SSH is disabled, and ConfigError if `ssh` is not installed.
    """
    selected = select_cluster_hosts(session.inventory(), selector, cluster=session.cluster)
    if len(selected) > 1:
        names = [f"{cluster}/{host.name}" for cluster, host in selected]
        raise UsageError(
            f"{selector} matches {len(selected)} hosts: {folded(names)}",
            hint=f"Choose one, as in `bdops ssh {quote(names[0])}`.",
        )
    ((cluster, host),) = selected
    require_logins([host])
    if shutil.which("ssh") is None:
        raise ConfigError(
            "the program `ssh` is not installed",
            hint="Install the OpenSSH client, or use `bdops exec HOST -- COMMAND`.",
            code="NO_SSH_PROGRAM",
        )
    hosts = next(c.hosts for c in session.inventory().clusters if c.name == cluster)
    return [*login_argv(SshPool(hosts).way_to(host), *options), *([command_line(command)] if command else ())]
