"""What the SSH user may do on a host, found out without doing it."""

from __future__ import annotations

from bdops.core.model import Host, Service
from bdops.errors import StateUnknown
from bdops.transport.services.managers import start_argv, stop_argv, with_sudo
from bdops.transport.ssh.pool import SshPool

# The folder is made when it is needed: what counts is the nearest one above it that is there.
_MAY_WRITE = 'at=$1; while [ ! -e "$at" ]; do at=$(dirname -- "$at"); done; cd "$at" && [ -w . ]'


def missing_work_dir(pool: SshPool, host: Host, *, timeout_s: float) -> str | None:
    """Why leases and acts cannot be kept there; None when they can. Raises what SshPool.run does."""
    done = pool.run(host, ("sh", "-c", _MAY_WRITE, "sh", host.work_dir), timeout_s=timeout_s)
    return f"the SSH user may not write to {host.work_dir} (`work_dir`)" if done.exit_status else None


def missing_sudo(pool: SshPool, host: Host, argv: tuple[str, ...], *, timeout_s: float) -> str | None:
    """Why sudo would not run a command; None when it would. Raises what SshPool.run does."""
    done = pool.run(host, ("sudo", "-n", "-l", "--", *argv), timeout_s=timeout_s)
    if done.exit_status == 0:
        return None
    said = done.stderr.strip().rpartition("\n")[2]
    return f"sudo does not run `{' '.join(argv)}` without a password" + (f": {said}" if said else "")


def missing_service_right(pool: SshPool, host: Host, service: Service, *, timeout_s: float) -> str | None:
    """Why the service could not be stopped and started; None when nothing speaks against it.

    Raises StateUnknown where only trying would tell, and what SshPool.run does.
    """
    if service.sudo:
        commands = (argv[len(with_sudo(())) :] for argv in (stop_argv(service), start_argv(service)))
        return next(filter(None, (missing_sudo(pool, host, argv, timeout_s=timeout_s) for argv in commands)), None)
    if service.manager == "systemd" and pool.run(host, ("id", "-u"), timeout_s=timeout_s).last_line != "0":
        raise StateUnknown(
            "the SSH user is not root, and `service.sudo` is off: systemd obeys only if polkit allows it"
        )
    return None
