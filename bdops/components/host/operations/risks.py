"""The risks of `host maintain` that concern its command."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bdops.core.loss import SECRET_IN_PLAN
from bdops.core.redaction import redact, redact_data
from bdops.errors import Refused

NOT_REBOOTED = "NOT_REBOOTED"
COMMAND_RULES = {
    NOT_REBOOTED: "the command may have requested a reboot, and the host's boot ID has not changed",
    SECRET_IN_PLAN: "the command line seems to have a secret, which the job's plan file would store",
}


def require_no_secret(argv: Sequence[str], accepted: Collection[str]) -> None:
    """Raise Refused if the command line seems to have a secret. The plan must store it without redaction."""
    line = " ".join(argv)
    if SECRET_IN_PLAN not in accepted and (redact_data(list(argv)) != list(argv) or redact(line) != line):
        raise Refused(
            COMMAND_RULES[SECRET_IN_PLAN],
            hint=f"Read the secret from a file on the host, or add --accept-risk {SECRET_IN_PLAN}",
            code="SECRET_IN_PLAN",
        )
