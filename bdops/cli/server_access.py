"""What `logs`, `ssh` and `watch` share: the logs of servers as a person may see them, and a login on a host."""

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
    """Connections in the instance's cluster: a jump host is named there, and another cluster may have that name too."""
    return SshPool(next(c.hosts for c in session.inventory().clusters if c.name == instance.cluster))


def open_log_source(session: Session, pool: SshPool, instance: Instance, *, of_service: bool = False) -> LogSource:
    """Where its log is read. Raises what `log_source` does."""
    return service_source(instance) if of_service else log_source(pool, instance, timeout_s=session.timeout_s)


def safe_line(line: str) -> str:
    """A line of a log without secrets, and without codes that a terminal would obey."""
    return sanitize(line.removesuffix("\r"), lines=True)


@contextmanager
def follow_logs(
    session: Session,
    instance: Instance,
    count: int,
    tell: Callable[[LogSource | str | Exception], None],
    *,
    of_service: bool = False,
) -> Iterator[None]:
    """Follow a log in a thread. `tell` gets where it is read, then each line, and an error if that ends it."""
    is_over = threading.Event()

    def follow() -> None:
        try:
            source = open_log_source(session, pool, instance, of_service=of_service)
            tell(source)
            follow_log(pool, source, count, lambda line: tell(safe_line(line)), timeout_s=session.timeout_s)
        except Exception as e:
            if isinstance(e, BdopsError):
                e.where = e.where or instance.name
            if not is_over.is_set():
                tell(e)

    with ssh_pool(session, instance) as pool:
        threading.Thread(target=follow, name=f"log of {instance.name}", daemon=True).start()
        try:
            yield
        finally:
            is_over.set()


def login_command(session: Session, selector: str, command: Sequence[str] = (), *options: str) -> list[str]:
    """The words for `ssh` to the one host that a selector names.

    Raises UsageError for several hosts, Unreachable for one that takes no logins, ConfigError without `ssh`.
    """
    found = select_cluster_hosts(session.inventory(), selector, cluster=session.cluster)
    if len(found) > 1:
        names = [f"{cluster}/{host.name}" for cluster, host in found]
        raise UsageError(
            f"{selector} names {len(found)} hosts: {folded(names)}",
            hint=f"name one: bdops ssh {quote(names[0])}. `bdops exec` runs a command on many",
        )
    ((cluster, host),) = found
    require_logins([host])
    if shutil.which("ssh") is None:
        raise ConfigError(
            "this needs the program `ssh`, and it is not installed",
            hint="install OpenSSH's client. `bdops exec HOST -- COMMAND` works without it",
            code="NO_SSH_PROGRAM",
        )
    hosts = next(c.hosts for c in session.inventory().clusters if c.name == cluster)
    return [*login_argv(SshPool(hosts).way_to(host), *options), *([command_line(command)] if command else ())]
