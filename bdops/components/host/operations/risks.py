"""The risks of `host maintain` that concern its command."""

from __future__ import annotations

from bdops.core.command_risks import SECRET_RULE
from bdops.core.loss import SECRET_IN_PLAN

NOT_REBOOTED = "NOT_REBOOTED"
COMMAND_RULES = {
    NOT_REBOOTED: "the command may have requested a reboot, and the host's boot ID has not changed",
    SECRET_IN_PLAN: SECRET_RULE,
}
