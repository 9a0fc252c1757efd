"""The risks of `host maintain` that concern its command."""

from __future__ import annotations

NOT_REBOOTED = "NOT_REBOOTED"
COMMAND_RULES = {
    NOT_REBOOTED: "the command may have requested a reboot, and the host's boot ID has not changed",
}
