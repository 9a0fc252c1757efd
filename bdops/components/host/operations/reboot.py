"""Waits for a reboot that a command has requested. `reboot` returns at once, and the host goes down later."""

from __future__ import annotations

import re
import time
from collections.abc import Sequence

from bdops.components.host.operations.risks import NOT_REBOOTED
from bdops.core.command_risks import REBOOT
from bdops.core.model import Host
from bdops.core.units import format_duration
from bdops.errors import OperationFailed, Unreachable
from bdops.plugin.driver import ActionContext
from bdops.transport.ssh.pool import CommandTimeout, SshPool

REBOOT_TIMEOUT_S = 1800.0
SCRIPT_REBOOT_S = 120.0
"""How long a host is watched after a script that may have requested a reboot."""
POLL_S = 2.0
READ_TIMEOUT_S = 20.0

_BOOT_ID = ("cat", "/proc/sys/kernel/random/boot_id")
_SHUTDOWN_PENDING = """
[ -e /run/systemd/shutdown/scheduled ] || [ "$(systemctl is-system-running 2>/dev/null)" = stopping ] ||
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


def boot_id(pool: SshPool, host: Host) -> str:
    return pool.run(host, _BOOT_ID, timeout_s=READ_TIMEOUT_S).last_line


def is_going_down(pool: SshPool, host: Host) -> bool:
    """Return whether a shutdown is scheduled or under way, as after a script that ends with `shutdown -r +1`."""
    try:
        return pool.run(host, ("sh", "-c", _SHUTDOWN_PENDING), timeout_s=READ_TIMEOUT_S).exit_status == 0
    except (Unreachable, CommandTimeout):
        return True


def script_reboots(pool: SshPool, host: Host, argv: Sequence[str], old_boot_id: str, context: ActionContext) -> bool:
    """Return whether the host goes down soon after a script that names a reboot, such as `(sleep 15; reboot) &`."""
    words = re.findall(r"[^\s;&|()<>'\"]+", " ".join(argv))
    deadline = time.monotonic() + SCRIPT_REBOOT_S
    try:
        lines = pool.run(host, ("sh", "-c", _PRINT_SCRIPTS, "sh", *argv, *words), timeout_s=READ_TIMEOUT_S).stdout
        while REBOOT.search(lines) and time.monotonic() < deadline:
            context.waiting(f"a reboot of {host.name}, which the script may have requested")
            context.pause_if_due()
            context.wait(POLL_S)
            if is_going_down(pool, host) or boot_id(pool, host) != old_boot_id:
                return True
    except (Unreachable, CommandTimeout):
        return True
    return False


def await_reboot(pool: SshPool, host: Host, old_boot_id: str, context: ActionContext) -> None:
    """Wait until the host answers with another boot ID. Raises OperationFailed (NOT_REBOOTED)."""
    deadline = time.monotonic() + REBOOT_TIMEOUT_S
    while time.monotonic() < deadline:
        try:
            if boot_id(pool, host) not in ("", old_boot_id):
                return
            if context.accepts(NOT_REBOOTED) and context.attempt > 1:
                return
            context.waiting(f"{host.name} to go down and reboot")
        except (Unreachable, CommandTimeout):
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
