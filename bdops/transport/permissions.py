"""Checks what the SSH user may do on a host, without doing it. All functions raise the errors of SshPool.run."""

from __future__ import annotations

from bdops.core.model import Host, Service
from bdops.errors import StateUnknown
from bdops.transport.services.managers import start_argv, stop_argv, with_sudo
from bdops.transport.ssh.pool import SshPool

# The directory is created on demand, so test its nearest existing ancestor.
_MAY_WRITE = 'at=$1; while [ ! -e "$at" ]; do at=$(dirname -- "$at"); done; cd "$at" && [ -w . ]'


def missing_work_dir(pool: SshPool, host: Host, *, timeout_s: float) -> str | None:
    """Return why leases and detached commands cannot be stored on the host, or None if they can."""
    done = pool.run(host, ("sh", "-c", _MAY_WRITE, "sh", host.work_dir), timeout_s=timeout_s)
    return f"the SSH user may not write to {host.work_dir} (`work_dir`)" if done.exit_status else None


def missing_sudo(pool: SshPool, host: Host, argv: tuple[str, ...], *, timeout_s: float) -> str | None:
    """Return why sudo would refuse a command, or None if it would run it."""
    done = pool.run(host, ("sudo", "-n", "-l", "--", *argv), timeout_s=timeout_s)
    if done.exit_status == 0:
        return None
    error = done.stderr.strip().rpartition("\n")[2]
    return f"sudo does not run `{' '.join(argv)}` without a password" + (f": {error}" if error else "")


def missing_service_right(pool: SshPool, host: Host, service: Service, *, timeout_s: float) -> str | None:
    """Return why the service cannot be stopped and started, or None. Raises StateUnknown if only trying would show."""
    if service.sudo and not service.runs_here:
        commands = (argv[len(with_sudo(())) :] for argv in (stop_argv(service), start_argv(service)))
        return next(filter(None, (missing_sudo(pool, host, argv, timeout_s=timeout_s) for argv in commands)), None)
    if service.manager == "systemd" and pool.run(host, ("id", "-u"), timeout_s=timeout_s).last_line != "0":
        raise StateUnknown(
            "the SSH user is not root, and `service.sudo` is off: systemd obeys only if polkit allows it"
        )
    return None
