"""Runs the operator's command, such as a reboot or an upgrade, between the stops and the starts of a job."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bdops.components.host.operations import reboot
from bdops.core import shell
from bdops.core.command_risks import requests_reboot
from bdops.core.loss import Effect, NoLoss
from bdops.core.model import Cluster, Host
from bdops.core.plan import Step, Target
from bdops.core.redaction import redact_config
from bdops.core.step_arguments import as_json, step_arguments
from bdops.errors import OperationFailed
from bdops.plugin.driver import Action, ActionContext, ActionTable, RestartRules, StatelessDriver
from bdops.transport.detached import DetachedState, forget_detached, read_detached, start_detached, wait_detached
from bdops.transport.ssh.pool import SshPool

ACT_TIMEOUT_S = 4 * 3600.0
READ_TIMEOUT_S = 20.0
_KILLED = (129, 137, 143)
"""A shell's exit status after SIGHUP, SIGKILL and SIGTERM."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Command:
    """The arguments of a step that runs a command. `boot_id` shows whether the host has rebooted since planning."""

    host: str
    argv: tuple[str, ...]
    boot_id: str


class HostDriver(StatelessDriver):
    """Runs a command detached, so that neither a lost connection nor a killed bdops interrupts or repeats it."""

    component = "host"
    rules = RestartRules(act_timeout_s=ACT_TIMEOUT_S, stable_reads=1)

    def __init__(self, cluster: Cluster, pool: SshPool) -> None:
        super().__init__(cluster.name)
        self._pool = pool
        self._hosts = {h.name: h for h in cluster.hosts}

    def command(self, host: str, argv: Sequence[str]) -> Target:
        """Return the target that runs `argv` on a host. The host must be reachable."""
        return Target(
            name=f"{self.cluster_name}/{host}",
            acts=("run",),
            role="host",
            note=shell.command("", *argv) + (", then wait for the reboot" if requests_reboot(argv) else ""),
            args=as_json(Command(host=host, argv=tuple(argv), boot_id=reboot.boot_id(self._pool, self._hosts[host]))),
        )

    def actions(self, step: Step) -> ActionTable:
        """Return the one action. It has no probe, because a resumed job adopts the command on the host."""
        return {"run": lambda: Action(self._run)}

    def effects(self) -> Mapping[str, Effect]:
        return {"run": NoLoss("It runs the operator's own command, which the plan shows.")}

    def outdated(self, state: object, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        """Report hosts that have rebooted since planning, which would be mistaken for the command's reboot."""
        commands = {step.id: step_arguments(step, Command) for step in steps}
        return {
            step_id: []
            if reboot.boot_id(self._pool, self._hosts[command.host]) == command.boot_id
            else [f"{command.host} was restarted"]
            for step_id, command in commands.items()
        }

    def _run(self, step: Step, context: ActionContext) -> None:
        """Run the command, and wait for the reboot if it causes one."""
        command = step_arguments(step, Command)
        host = self._hosts[command.host]
        adopted = read_detached(self._pool, host, context.action_id, timeout_s=READ_TIMEOUT_S).started
        boot_id = command.boot_id if adopted else reboot.boot_id(self._pool, host)
        start_detached(self._pool, host, context.action_id, command.argv, timeout_s=READ_TIMEOUT_S)
        result = wait_detached(self._pool, host, context.action_id, timeout_s=context.timeout_s)
        if result.state == "running":
            raise OperationFailed("the command is still running", where=host.name, code="ACT_TIMEOUT")
        # A shutdown may kill the command, and clear the directory that has its exit status.
        was_killed = result.exit_status is None or result.exit_status in _KILLED
        if (was_killed or result.exit_status == 0) and self._reboots(host, command, boot_id, context):
            reboot.await_reboot(self._pool, host, boot_id, context)
        elif result.exit_status != 0:
            # Without its directory, a resumed job runs the command again.
            forget_detached(self._pool, host, context.action_id, timeout_s=READ_TIMEOUT_S)
            raise _failed(host, result)
        forget_detached(self._pool, host, context.action_id, timeout_s=READ_TIMEOUT_S)

    def _reboots(self, host: Host, command: Command, boot_id: str, context: ActionContext) -> bool:
        return (
            requests_reboot(command.argv)
            or reboot.is_going_down(self._pool, host)
            or reboot.boot_id(self._pool, host) != boot_id
            or reboot.script_reboots(self._pool, host, command.argv, boot_id, context)
        )


def _failed(host: Host, result: DetachedState) -> OperationFailed:
    lines = redact_config(result.output).strip().splitlines()
    how = "was killed" if result.exit_status is None else f"exits {result.exit_status}"
    return OperationFailed(
        f"the command {how}: {lines[-1] if lines else 'no output'}",
        where=host.name,
        hint="The servers are still stopped. Fix the cause and resume the job, or start them with `bdops jobs "
        "undo JOB`.",
        code="COMMAND_FAILED",
    )
