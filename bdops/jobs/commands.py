"""Runs the command of a restart step detached on its host, so that a resumed job adopts it instead of repeating it."""

from __future__ import annotations

import hashlib
import json

from bdops.core.model import Host
from bdops.core.plan import Step
from bdops.core.redaction import redact_config
from bdops.core.restart_command import RUN, RestartCommand, command_of
from bdops.core.shell import quote
from bdops.errors import OperationFailed, StillRunning
from bdops.jobs.control import Deadline
from bdops.jobs.run import Run
from bdops.transport import detached

COMMAND_TIMEOUT_S = 4 * 3600.0
READ_TIMEOUT_S = 20.0
POLL_S = 5.0


def key(run: Run, step: Step) -> str:
    """Identify the step's command and host. The journal cannot hold the arguments, because it is redacted."""
    command = command_of(step)
    assert command is not None
    return hashlib.sha256(json.dumps([_host(run, step).name, *command.run]).encode()).hexdigest()[:16]


def has_begun(run: Run, step: Step) -> bool:
    """Return whether an earlier run of the job has started the command, and not recorded its end."""
    return (
        RUN in run.state.step(step.id).attempts
        and detached.read_detached(run.pool, _host(run, step), _id(run, step), timeout_s=READ_TIMEOUT_S).started
    )


def run_command(run: Run, step: Step, command: RestartCommand) -> None:
    """Run or adopt the command, unless another step has run it on this host. Raises OperationFailed."""
    host = _host(run, step)
    already = key(run, step) in run.state.commands
    if not already:
        run.announce(step, RUN)
        detached.start_detached(run.pool, host, _id(run, step), command.run, timeout_s=READ_TIMEOUT_S)
        result = _wait(run, step)
        if result.exit_status != 0:
            # Without its directory, a resumed job runs the command again.
            forget(run, step)
            raise _failure(run, host, result)
    run.note("verified", step=step.id, act=RUN, already=already, key=key(run, step))


def settle(run: Run, step: Step) -> None:
    """Wait for a command that an earlier run left on the host, and remove its files."""
    if RUN in run.state.step(step.id).attempts:
        _wait(run, step)
        forget(run, step)


def forget(run: Run, step: Step) -> None:
    """Remove the command's files from the host."""
    if RUN in run.state.step(step.id).attempts:
        detached.forget_detached(run.pool, _host(run, step), _id(run, step), timeout_s=READ_TIMEOUT_S)


def _wait(run: Run, step: Step) -> detached.DetachedState:
    host, deadline = _host(run, step), Deadline(COMMAND_TIMEOUT_S)
    while True:
        timeout_s = max(POLL_S, run.drivers[step.component].rules.act_timeout_s)
        result = detached.wait_detached(run.pool, host, _id(run, step), timeout_s=timeout_s)
        if result.state != "running":
            return result
        if deadline.is_over:
            raise StillRunning("the command is still running", where=host.name, code="ACT_TIMEOUT")
        run.waiting(step, "the command to finish")
        run.control.check()


def _failure(run: Run, host: Host, result: detached.DetachedState) -> OperationFailed:
    lines = redact_config(result.output).strip().splitlines()
    how = "was killed" if result.exit_status is None else f"exits {result.exit_status}"
    return OperationFailed(
        f"the command {how}: {lines[-1] if lines else 'no output'}",
        where=host.name,
        hint=f"The server is stopped. Fix the cause and run `bdops jobs resume {quote(run.job_id)}`. "
        f"To give up, run `bdops jobs abort {quote(run.job_id)}` and start the server.",
        code="COMMAND_FAILED",
    )


def _host(run: Run, step: Step) -> Host:
    assert step.instance is not None
    return run.instances[step.instance].host


def _id(run: Run, step: Step) -> str:
    return f"{run.job_id}.{step.id}.{'undo' if run.state.step(step.id).rollback else RUN}"
