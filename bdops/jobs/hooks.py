"""Runs the inventory's hooks on this machine, before a job stops a server and after the server is healthy again.

A `before_stop` hook is an entry in the job's ledger, and `after_start` restores it. So `after_start` also runs when
the job pauses or is aborted.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from bdops.core.model import Instance
from bdops.core.redaction import redact_config
from bdops.errors import OperationFailed, StateUnknown
from bdops.transport.local_commands import run_here

HOOK = "hooks"
"""The key of a hook's ledger entry. Its object is the instance."""

_PLACEHOLDER = re.compile(r"(?<!\$)\{(cluster|component|host|address|process|instance|job)\}")


def fill_hook(argv: Sequence[str], instance: Instance, job: str) -> list[str]:
    """Substitute the placeholders. Other braces stay, because a hook may send JSON."""
    words = {
        "cluster": instance.cluster,
        "component": instance.component,
        "host": instance.host.name,
        "address": instance.host.address,
        "process": instance.process or instance.component,
        "instance": instance.name,
        "job": job,
    }
    return [_PLACEHOLDER.sub(lambda match: words[match[1]], word) for word in argv]


def run_hook(name: str, argv: Sequence[str], instance: Instance, job: str, *, timeout_s: float) -> None:
    """Run a hook, if it is configured. Raises OperationFailed (HOOK_FAILED)."""
    if argv and (problem := _run(fill_hook(argv, instance, job), timeout_s)):
        raise OperationFailed(
            f"the hook {name} {problem}",
            where=instance.name,
            hint=f"Fix `hooks.{name}` in the inventory, or the service that it calls.",
            code="HOOK_FAILED",
        )


def _run(argv: Sequence[str], timeout_s: float) -> str | None:
    try:
        result = run_here(argv, timeout_s=timeout_s, merged=True)
    except StateUnknown as e:
        return f"failed: {e.message}"
    return f"exits {result.exit_status}: {redact_config(result.complaint)}" if result.exit_status else None
