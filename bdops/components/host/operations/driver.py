"""The host's side of a job: the operator's command (a reboot, an upgrade) between the stops and the starts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bdops.components.host.operations import reboot
from bdops.core import shell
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
    """What a step is told that runs a command on a host. `boot_id` tells whether the host has restarted since."""

    host: str
    argv: tuple[str, ...]
    boot_id: str


class HostDriver(StatelessDriver):
    """Runs one command on one host, detached: a lost connection, or a killed bdops, neither kills nor repeats it."""

    component = "host"
    rules = RestartRules(act_timeout_s=ACT_TIMEOUT_S, stable_reads=1)

    def __init__(self, cluster: Cluster, pool: SshPool) -> None:
        super().__init__(cluster.name)
        self._pool = pool
        self._hosts = {h.name: h for h in cluster.hosts}

    def command(self, host: str, argv: Sequence[str]) -> Target:
        """The target that runs `argv` on the host. Raises what the host raises when it cannot be reached."""
        return Target(
            name=f"{self.cluster_name}/{host}",
            acts=("run",),
            role="host",
            note=shell.command("", *argv) + (", then wait for the reboot" if reboot.requests_reboot(argv) else ""),
            args=as_json(Command(host=host, argv=tuple(argv), boot_id=reboot.boot_id(self._pool, self._hosts[host]))),
        )

    def actions(self, step: Step) -> ActionTable:
        """Only the command's own end tells: a resume adopts it on the host, or finds that it never began."""
        return {"run": lambda: Action(self._run)}

    def effects(self) -> Mapping[str, Effect]:
        return {"run": NoLoss("It runs the operator's own command, which the plan shows.")}

    def outdated(self, state: object, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        """A restart since the plan would be taken for the one that the command was to cause."""
        commands = {step.id: step_arguments(step, Command) for step in steps}
        return {
            id: [] if reboot.boot_id(self._pool, self._hosts[c.host]) == c.boot_id else [f"{c.host} was restarted"]
            for id, c in commands.items()
        }

    def _run(self, step: Step, context: ActionContext) -> None:
        """Run the command, and wait for the reboot if it causes one."""
        command = step_arguments(step, Command)
        host = self._hosts[command.host]
        adopted = read_detached(self._pool, host, context.action_id, timeout_s=READ_TIMEOUT_S).started
        boot_id = command.boot_id if adopted else reboot.boot_id(self._pool, host)
        start_detached(self._pool, host, context.action_id, command.argv, timeout_s=READ_TIMEOUT_S)
        ended = wait_detached(self._pool, host, context.action_id, timeout_s=context.timeout_s)
        if ended.state == "running":
            raise OperationFailed("the command has not ended yet", where=host.name, code="ACT_TIMEOUT")
        # A shutdown may kill the command, and clear the directory that has its exit status.
        was_killed = ended.exit_status is None or ended.exit_status in _KILLED
        if (was_killed or ended.exit_status == 0) and self._reboots(host, command, boot_id, context):
            reboot.await_reboot(self._pool, host, boot_id, context)
        elif ended.exit_status != 0:
            # The folder goes, so that a resume runs the command again.
            forget_detached(self._pool, host, context.action_id, timeout_s=READ_TIMEOUT_S)
            raise _failed(host, ended)
        forget_detached(self._pool, host, context.action_id, timeout_s=READ_TIMEOUT_S)

    def _reboots(self, host: Host, command: Command, boot_id: str, context: ActionContext) -> bool:
        return (
            reboot.requests_reboot(command.argv)
            or reboot.is_going_down(self._pool, host)
            or reboot.boot_id(self._pool, host) != boot_id
            or reboot.script_reboots(self._pool, host, command.argv, boot_id, context)
        )


def _failed(host: Host, ended: DetachedState) -> OperationFailed:
    lines = redact_config(ended.output).strip().splitlines()
    how = "was killed" if ended.exit_status is None else f"exits {ended.exit_status}"
    return OperationFailed(
        f"the command {how}: {lines[-1] if lines else 'it printed nothing'}",
        where=host.name,
        hint="what was stopped is still stopped, and `bdops jobs undo JOB` starts it. To try again, fix the cause",
        code="COMMAND_FAILED",
    )
