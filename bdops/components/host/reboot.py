"""Waits for a reboot that a command has requested. `reboot` returns at once, and the host goes down later."""

from __future__ import annotations

import re
import time
from collections.abc import Sequence

from bdops.components.host.risks import NOT_REBOOTED
from bdops.core.actor import ActContext
from bdops.core.model import Host
from bdops.core.units import format_duration
from bdops.errors import OperationFailed, Unreachable
from bdops.hosts.ssh import CommandTimeout, SshPool

REBOOT_TIMEOUT_S = 1800.0
POLL_S = 2.0
READ_TIMEOUT_S = 20.0

_REBOOT = re.compile(
    r"(?<!no-)(?<!no)reboot(?!-required)(?![\w.-]*/)|(?<![\w.-])(shutdown|poweroff|halt|kexec|(tel)?init 6)(?![\w./-])"
)
_BOOT_ID = ("cat", "/proc/sys/kernel/random/boot_id")
_SHUTDOWN_PENDING = (
    "sh",
    "-c",
    '[ -e /run/systemd/shutdown/scheduled ] || [ "$(systemctl is-system-running 2>/dev/null)" = stopping ]',
)


def requests_reboot(argv: Sequence[str]) -> bool:
    """Return whether the command line names a reboot, also inside the script of `sh -c`."""
    return _REBOOT.search(" ".join(argv)) is not None


def boot_id(pool: SshPool, host: Host) -> str:
    return pool.run(host, _BOOT_ID, timeout_s=READ_TIMEOUT_S).last_line


def is_going_down(pool: SshPool, host: Host) -> bool:
    """Return whether a shutdown is scheduled or under way, as after a script that ends with `shutdown -r +1`."""
    try:
        return pool.run(host, _SHUTDOWN_PENDING, timeout_s=READ_TIMEOUT_S).exit_status == 0
    except (Unreachable, CommandTimeout):
        return True


def await_reboot(pool: SshPool, host: Host, old_boot_id: str, context: ActContext) -> None:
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
