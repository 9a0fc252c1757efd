"""Requests a reboot, and waits for it. `reboot` returns at once, and the host goes down later."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Sequence
from ipaddress import ip_address
from pathlib import Path

from bdops.components.host.operations.risks import NOT_REBOOTED
from bdops.core.command_risks import REBOOT
from bdops.core.model import BOOT_ID_FILE, Host, is_ip
from bdops.core.units import format_duration
from bdops.errors import NotAuthorised, OperationFailed, Refused, Unreachable
from bdops.plugin.driver import ActionContext
from bdops.transport.permissions import missing_sudo
from bdops.transport.ssh.pool import CommandTimeout, SshPool

REBOOT_TIMEOUT_S = 1800.0
SCRIPT_REBOOT_S = 120.0
"""How long a host is watched after a script that may have requested a reboot."""
POLL_S = 2.0
READ_TIMEOUT_S = 20.0

_SUDO = ("sudo", "-n")
SCHEDULED = "/run/systemd/shutdown/scheduled"
_SHUTDOWN_PENDING = f"""
[ -e {SCHEDULED} ] || [ "$(systemctl is-system-running 2>/dev/null)" = stopping ] ||
  runlevel 2>/dev/null | grep -q ' [06]$' || grep -qsxE 'shutdown|reboot' /proc/[0-9]*/comm
"""
# A script that only root may read counts as one that reboots.
_PRINT_SCRIPTS = """
for word; do
  [ -f "$word" ] && file=$word || file=$(command -v -- "$word")
  if [ -f "$file" ] && [ -r "$file" ]; then head -c 262144 -- "$file" | grep -Iv '^[[:space:]]*#'
  elif [ -f "$word" ]; then echo reboot; fi
done 2>/dev/null | grep -E 'reboot|shutdown|poweroff|halt|kexec|init 6'
"""


class CommandFailed(OperationFailed):
    """The operator's command or the reboot command has failed."""


def boot_id(pool: SshPool, host: Host) -> str:
    """Return the host's boot ID, or an empty string if its file cannot be read."""
    result = pool.run(host, ("cat", host.boot_id_file), timeout_s=READ_TIMEOUT_S)
    return result.last_line if result.exit_status == 0 else ""


def reboot_command(pool: SshPool, host: Host, current_boot_id: str) -> tuple[str, ...]:
    """Return the command that reboots the host, without running it. Raises Refused if it could not work."""
    if not current_boot_id:
        raise _cannot_reboot(host, f"its boot ID cannot be read from {host.boot_id_file}")
    argv = host.reboot_command
    if not argv:
        if _is_this_machine(host, current_boot_id):
            raise Refused(
                f"refused, nothing was changed: {host.name} seems to be the machine that bdops runs on",
                hint="Run bdops on another machine, or leave this host out of the selector.",
                code="HOST_IS_LOCAL",
            )
        is_root = pool.run(host, ("id", "-u"), timeout_s=READ_TIMEOUT_S).last_line == "0"
        argv = ("reboot",) if is_root else (*_SUDO, "reboot")
    if pool.run(host, ("sh", "-c", 'command -v -- "$1"', "sh", argv[0]), timeout_s=READ_TIMEOUT_S).exit_status:
        raise _cannot_reboot(host, f"it has no command {argv[0]}")
    is_plain_sudo = argv[:2] == _SUDO and len(argv) > 2 and not argv[2].startswith("-")
    if is_plain_sudo and (why := missing_sudo(pool, host, argv[2:], timeout_s=READ_TIMEOUT_S)):
        raise _cannot_reboot(host, why)
    return argv


def _is_this_machine(host: Host, current_boot_id: str) -> bool:
    is_loopback = host.address == "localhost" or (is_ip(host.address) and ip_address(host.address).is_loopback)
    own = Path(BOOT_ID_FILE)
    return (is_loopback and not host.ssh.jump) or (own.exists() and own.read_text().strip() == current_boot_id)


def _cannot_reboot(host: Host, why: str) -> Refused:
    return Refused(
        f"refused, nothing was changed: {host.name} cannot be rebooted, because {why}",
        hint="Correct the host's `reboot_command` or `boot_id_file` in the inventory, or its sudo rules.",
        code="CANNOT_REBOOT",
    )


def only_in_boot(host: Host, current_boot_id: str, argv: Sequence[str]) -> tuple[str, ...]:
    """Wrap a command so that it does nothing once the host has rebooted, however late or often it is sent."""
    script = '[ "$(cat "$1" | tail -n 1)" = "$2" ] || exit 0; shift 2; exec "$@"'
    return ("sh", "-c", script, "sh", host.boot_id_file, current_boot_id, *argv)


def is_going_down(pool: SshPool, host: Host) -> bool:
    """Return whether a shutdown is scheduled or under way, as after a script that ends with `shutdown -r +1`."""
    try:
        return pool.run(host, ("sh", "-c", _SHUTDOWN_PENDING), timeout_s=READ_TIMEOUT_S).exit_status == 0
    except (Unreachable, NotAuthorised, CommandTimeout):
        return True


def require_no_scheduled_shutdown(pool: SshPool, host: Host) -> None:
    """Raise Refused if a shutdown is already scheduled. The job would take it for the command's, and wait for it."""
    if pool.run(host, ("test", "-e", SCHEDULED), timeout_s=READ_TIMEOUT_S).exit_status == 0:
        raise Refused(
            f"refused, nothing was changed: a shutdown is already scheduled on {host.name}",
            hint="Add --reboot to reboot it safely now, or cancel the shutdown on the host with `shutdown -c`.",
            code="SHUTDOWN_SCHEDULED",
        )


def script_names_reboot(pool: SshPool, host: Host, argv: Sequence[str]) -> bool:
    """Return whether a script on the command line contains a reboot."""
    words = re.findall(r"[^\s;&|()<>'\"]+", " ".join(argv))
    lines = pool.run(host, ("sh", "-c", _PRINT_SCRIPTS, "sh", *argv, *words), timeout_s=READ_TIMEOUT_S).stdout
    return REBOOT.search(lines) is not None


def script_reboots(pool: SshPool, host: Host, argv: Sequence[str], old_boot_id: str, context: ActionContext) -> bool:
    """Return whether the host goes down soon after a script that names a reboot, such as `(sleep 15; reboot) &`."""
    deadline = time.monotonic() + SCRIPT_REBOOT_S
    try:
        may_reboot = script_names_reboot(pool, host, argv)
        while may_reboot and time.monotonic() < deadline:
            context.waiting(f"a reboot of {host.name}, which the script may have requested")
            context.pause_if_due()
            context.wait(POLL_S)
            if is_going_down(pool, host) or boot_id(pool, host) != old_boot_id:
                return True
    except (Unreachable, CommandTimeout):
        return True
    return False


def await_login(pool: SshPool, host: Host, context: ActionContext) -> str:
    """Return the host's boot ID, and wait for it if the host is rebooting."""
    return _await_boot_id(pool, host, context, lambda _: True)


def await_reboot(
    pool: SshPool, host: Host, old_boot_id: str, context: ActionContext, request: Callable[[], None] = lambda: None
) -> None:
    """Wait until the host has another boot ID, and call `request` at each poll before that.

    Raises OperationFailed (NOT_REBOOTED), and the CommandFailed of `request`.
    """

    def is_over(current: str) -> bool:
        if current not in ("", old_boot_id):
            context.say(f"{host.name} has rebooted, and has the boot ID {current}")
            return True
        if context.accepts(NOT_REBOOTED) and context.attempt > 1:
            return True
        request()
        return False

    _await_boot_id(pool, host, context, is_over)


def _await_boot_id(pool: SshPool, host: Host, context: ActionContext, is_over: Callable[[str], bool]) -> str:
    deadline = time.monotonic() + REBOOT_TIMEOUT_S
    while time.monotonic() < deadline:
        try:
            if is_over(current := boot_id(pool, host)):
                return current
            context.waiting(f"{host.name} to go down and reboot")
        except CommandFailed:
            raise
        except (Unreachable, NotAuthorised, OperationFailed):
            # A host that shuts down or boots also rejects logins, kills commands, and has read-only disks.
            pool.drop(host)
            context.waiting(f"{host.name} to come back from its reboot")
        context.pause_if_due()
        context.wait(POLL_S)
    raise OperationFailed(
        f"the host has not come back with a new boot ID after {format_duration(REBOOT_TIMEOUT_S)}",
        where=host.name,
        hint=f"Its servers are still stopped. If no reboot is due, resume the job with --accept-risk {NOT_REBOOTED}",
        code="NOT_REBOOTED",
    )
