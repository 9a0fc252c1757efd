"""Runs the operator's command and the reboot, between the stops and the starts of a job."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from types import MappingProxyType

from bdops.components.host.operations import reboot
from bdops.components.host.operations.other_services import has_service
from bdops.core import shell
from bdops.core.command_risks import requests_reboot
from bdops.core.gate import GateFacts
from bdops.core.loss import Effect, NoLoss
from bdops.core.model import Cluster, Host
from bdops.core.plan import Step, Target
from bdops.core.redaction import redact_config
from bdops.core.step_arguments import as_json, step_arguments
from bdops.errors import OperationFailed
from bdops.plugin.driver import Action, ActionContext, ActionTable, RestartRules, StatelessDriver
from bdops.transport.detached import DetachedState, forget_detached, read_detached, start_detached, wait_detached
from bdops.transport.processes import ServiceProcess
from bdops.transport.services.actions import read_all_processes
from bdops.transport.ssh.pool import SshPool

ACT_TIMEOUT_S = 4 * 3600.0
READ_TIMEOUT_S = 20.0
MANAGER_START_S = 120.0
"""How long the service manager may take to respond after a boot. sshd often starts before it."""
_KILLED = (None, 129, 137, 143)
"""No exit status, or a shell's after SIGHUP, SIGKILL and SIGTERM. A shutdown can cause each of them."""
# The values that a step remembers in the journal, because a reboot may clear the host's `work_dir`.
_BOOT_ID, _FINISHED = "boot_id", "finished"


@dataclass(frozen=True, slots=True, kw_only=True)
class Command:
    """The arguments of a host's step. `boot_id` is from planning time, and `reboot` the command that reboots."""

    host: str
    argv: tuple[str, ...]
    boot_id: str
    reboot: tuple[str, ...] = ()


class HostDriver(StatelessDriver):
    """Runs commands detached, so that neither a lost connection nor a killed bdops interrupts or repeats them."""

    component = "host"
    rules = RestartRules(act_timeout_s=ACT_TIMEOUT_S, stable_reads=1)
    undo_notes: Mapping[str, str] = MappingProxyType(
        {"run": "The command on the host is not undone.", "reboot": "A reboot needs no undo."}
    )

    def __init__(self, cluster: Cluster, pool: SshPool) -> None:
        super().__init__(cluster.name)
        self._pool = pool
        self._hosts = {h.name: h for h in cluster.hosts}
        self._instances = [i for deployment in cluster.deployments for i in deployment.instances]

    def command(self, name: str, argv: Sequence[str], *, then_reboot: bool = False) -> Target:
        """Return the target that runs `argv` on a host, if it is not empty. The host must be reachable.

        Raises Refused if the host cannot be rebooted.
        """
        host = self._hosts[name]
        boot_id = reboot.boot_id(self._pool, host)
        rebooting = reboot.reboot_command(self._pool, host, boot_id) if then_reboot else ()
        if not then_reboot and not requests_reboot(argv):
            reboot.require_no_scheduled_shutdown(self._pool, host)
        commands = {action: words for action, words in (("run", argv), ("reboot", rebooting)) if words}
        notes = [shell.command("", *words) for words in commands.values()]
        if then_reboot or requests_reboot(argv):
            notes.append("wait for a new boot ID")
        return Target(
            name=f"{self.cluster_name}/{name}",
            acts=tuple(commands),
            role="host",
            note=", then ".join(notes),
            args=as_json(Command(host=name, argv=tuple(argv), boot_id=boot_id, reboot=rebooting)),
        )

    def gate(self, state: object, baseline: Mapping[str, object]) -> GateFacts:
        """Any hosts may go together. The gates of their servers have decided that before."""
        return GateFacts(names=frozenset(f"{self.cluster_name}/{name}" for name in self._hosts))

    def actions(self, step: Step) -> ActionTable:
        """The actions have no probe, because a resumed job adopts their commands on the host."""
        return {"run": lambda: Action(self._run), "reboot": lambda: Action(self._reboot)}

    def effects(self) -> Mapping[str, Effect]:
        return {
            "run": NoLoss("It runs the operator's own command, which the plan shows."),
            "reboot": NoLoss("The host's servers are stopped, and the plan warns of other Java processes."),
        }

    def outdated(self, state: object, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        """Report hosts that have rebooted since planning, and may no longer need the maintenance."""
        commands = {step.id: step_arguments(step, Command) for step in steps}
        return {
            step_id: []
            if reboot.boot_id(self._pool, self._hosts[command.host]) == command.boot_id
            else [f"{command.host} was restarted"]
            for step_id, command in commands.items()
        }

    def _run(self, step: Step, context: ActionContext) -> None:
        """Run the command once, and wait for the reboot if it causes one."""
        command = step_arguments(step, Command)
        host = self._hosts[command.host]
        if not context.recall(_FINISHED):
            self._finish_command(host, command, context)
            context.remember(_FINISHED, "yes", text=f"the command has finished on {host.name}")
        if not command.reboot:
            forget_detached(self._pool, host, context.action_id, timeout_s=READ_TIMEOUT_S)

    def _finish_command(self, host: Host, command: Command, context: ActionContext) -> None:
        boot_id = self._first_boot_id(host, command, context)
        if reboot.await_login(self._pool, host, context) == boot_id:
            start_detached(self._pool, host, context.action_id, command.argv, timeout_s=READ_TIMEOUT_S)
        result = wait_detached(self._pool, host, context.action_id, timeout_s=context.timeout_s)
        if result.state == "running":
            raise OperationFailed("the command is still running", where=host.name, code="ACT_TIMEOUT")
        if result.exit_status == 0 and command.reboot:
            return  # The next action reboots the host only if it still has this boot ID.
        if result.exit_status in (0, *_KILLED) and self._reboots(host, command, boot_id, context):
            reboot.await_reboot(self._pool, host, boot_id, context)
            self._await_services(host, context)
        elif result.exit_status != 0:
            # Without its directory and its boot ID, a resumed job runs the command again.
            context.remember(_BOOT_ID, "", text=f"the command has failed on {host.name}")
            forget_detached(self._pool, host, context.action_id, timeout_s=READ_TIMEOUT_S)
            raise _failed("the command", host, result)

    def _first_boot_id(self, host: Host, command: Command, context: ActionContext) -> str:
        """Return the boot ID from just before the step's first command."""
        if boot_id := context.recall(_BOOT_ID):
            return boot_id
        # Earlier releases did not journal it.
        is_adopted = read_detached(self._pool, host, context.action_id, timeout_s=READ_TIMEOUT_S).started
        boot_id = command.boot_id if is_adopted else reboot.boot_id(self._pool, host)
        context.remember(_BOOT_ID, boot_id, text=f"{host.name} has the boot ID {boot_id}")
        return boot_id

    def _reboots(self, host: Host, command: Command, boot_id: str, context: ActionContext) -> bool:
        if command.reboot:
            # The command was killed. Unless it reboots by itself, the host has crashed while it ran.
            reboot.await_login(self._pool, host, context)
            if not (requests_reboot(command.argv) or reboot.script_names_reboot(self._pool, host, command.argv)):
                return False
        return (
            requests_reboot(command.argv)
            or reboot.is_going_down(self._pool, host)
            or reboot.boot_id(self._pool, host) != boot_id
            or reboot.script_reboots(self._pool, host, command.argv, boot_id, context)
        )

    def _reboot(self, step: Step, context: ActionContext) -> None:
        """Reboot the host, unless it has rebooted since the step began."""
        command = step_arguments(step, Command)
        host = self._hosts[command.host]
        boot_id = self._first_boot_id(host, command, context)
        argv = reboot.only_in_boot(host, boot_id, command.reboot)

        def request() -> None:
            start_detached(self._pool, host, context.action_id, argv, timeout_s=READ_TIMEOUT_S)
            result = read_detached(self._pool, host, context.action_id, timeout_s=READ_TIMEOUT_S)
            if result.exit_status not in (0, *_KILLED) and not reboot.is_going_down(self._pool, host):
                forget_detached(self._pool, host, context.action_id, timeout_s=READ_TIMEOUT_S)
                raise _failed("the reboot command", host, result)

        reboot.await_reboot(self._pool, host, boot_id, context, request)
        self._await_services(host, context)
        # The command's directory was left, because the host may have been going down when it ended.
        for action in step.acts:
            action_id = f"{context.action_id.removesuffix('reboot')}{action}"
            wait_detached(self._pool, host, action_id, timeout_s=READ_TIMEOUT_S)
            forget_detached(self._pool, host, action_id, timeout_s=READ_TIMEOUT_S)

    def _await_services(self, host: Host, context: ActionContext) -> None:
        """Wait until the service manager reports on the host's servers. If it never does, their starts fail."""
        instances = [i for i in self._instances if i.host.name == host.name and has_service(i)]
        deadline = time.monotonic() + MANAGER_START_S
        while time.monotonic() < deadline:
            results = read_all_processes(self._pool, instances).values()
            if all(isinstance(result, ServiceProcess) and result.status.state != "unknown" for result in results):
                return
            context.waiting(f"the service manager of {host.name} to respond")
            context.wait(reboot.POLL_S)


def _failed(what: str, host: Host, result: DetachedState) -> reboot.CommandFailed:
    lines = redact_config(result.output).strip().splitlines()
    how = "was killed" if result.exit_status is None else f"exits {result.exit_status}"
    return reboot.CommandFailed(
        f"{what} {how}: {lines[-1] if lines else 'no output'}",
        where=host.name,
        hint="The servers are still stopped. Fix the cause and resume the job, or start them with `bdops jobs "
        "undo JOB`.",
        code="COMMAND_FAILED",
    )
