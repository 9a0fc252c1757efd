"""The risks of an operator's command that a job stores and runs on a host."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence

from bdops.core.loss import LOSS_RULES, SECRET_IN_PLAN
from bdops.core.redaction import redact, redact_data
from bdops.errors import Refused

REBOOT = re.compile(
    r"(?<!no-)(?<!no)reboot(?!-required)(?![\w.-]*/)|(?<![\w.-])(shutdown|poweroff|halt|kexec|(tel)?init 6)(?![\w./-])"
)


def requests_reboot(argv: Sequence[str]) -> bool:
    """Return whether the command line names a reboot, also inside the script of `sh -c`."""
    return REBOOT.search(" ".join(argv)) is not None


def require_no_secret(argv: Sequence[str], accepted: Collection[str]) -> None:
    """Raise Refused if the command line seems to have a secret. The plan must store it without redaction."""
    line = " ".join(argv)
    if SECRET_IN_PLAN not in accepted and (redact_data(list(argv)) != list(argv) or redact(line) != line):
        raise Refused(
            LOSS_RULES[SECRET_IN_PLAN],
            hint=f"Read the secret from a file on the host, or add --accept-risk {SECRET_IN_PLAN}",
            code="SECRET_IN_PLAN",
        )
