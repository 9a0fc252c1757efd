"""Selects the hosts that need maintenance, with the operator's test."""

from __future__ import annotations

from bdops.core.model import Host
from bdops.core.redaction import redact_config
from bdops.errors import StateUnknown
from bdops.transport.ssh.pool import SshPool

TEST_TIMEOUT_S = 120.0


def is_due(pool: SshPool, host: Host, test: str) -> bool:
    """Run a shell command, and return whether it exits 0. Raises the errors of SshPool.run.

    Only exit status 1 without an error message means no, because `sudo` and many others also exit 1 when they fail.
    Anything else raises StateUnknown (ONLY_IF_FAILED).
    """
    # The marker separates the test's errors from those of the login shell's startup files.
    script = 'echo @test >&2; exec sh -c "$1"'
    result = pool.run(host, ("sh", "-c", script, "sh", test), timeout_s=TEST_TIMEOUT_S)
    errors = redact_config(result.stderr.split("@test\n", 1)[-1]).strip().splitlines()
    if result.exit_status == 0:
        return True
    if result.exit_status == 1 and not errors and "@test" in result.stderr:
        return False
    raise StateUnknown(
        f"the test of --only-if exits {result.exit_status}: {errors[-1] if errors else 'no error message'}",
        where=host.name,
        hint="The test must exit 0 to include a host, or exit 1 without an error message to skip it.",
        code="ONLY_IF_FAILED",
    )
