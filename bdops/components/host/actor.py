"""The host's side of a job: the operator's command (a reboot, an upgrade) between the stops and the starts."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from bdops.arguments import arguments_of, as_json
from bdops.core.actor import Act, ActContext, ActTable, RestartRules, StatelessActor
from bdops.core.loss import Effect, NoLoss
from bdops.core.model import Cluster, Host
from bdops.core.plan import Step, Target
from bdops.errors import OperationFailed
from bdops.hosts.acts import ActState, forget_act, start_act, wait_act
from bdops.hosts.ssh import SshPool

ACT_TIMEOUT_S = 4 * 3600.0
READ_TIMEOUT_S = 20.0
_BOOT_ID = ("cat", "/proc/sys/kernel/random/boot_id")


@dataclass(frozen=True, slots=True, kw_only=True)
class Command:
    """What a step is told that runs a command on a host. `boot_id` tells whether the host has restarted since."""

    host: str
    argv: tuple[str, ...]
    boot_id: str


class HostActor(StatelessActor):
    """Runs one command on one host, detached: a lost connection, or a killed bdops, neither kills nor repeats it."""

    component = "host"
    rules = RestartRules(act_timeout_s=ACT_TIMEOUT_S, stable_reads=1)

    def __init__(self, cluster: Cluster, pool: SshPool) -> None:
        super().__init__(cluster.name)
        self._pool = pool
        self._hosts = {h.name: h for h in cluster.hosts}

    def command(self, host: str, argv: Collection[str]) -> Target:
        """The target that runs `argv` on the host. Raises what the host raises when it cannot be reached."""
        return Target(
            name=f"{self.cluster_name}/{host}",
            acts=("run",),
            role="host",
            note=" ".join(argv),
            args=as_json(Command(host=host, argv=tuple(argv), boot_id=self._boot_id(self._hosts[host]))),
        )

    def actions(self, step: Step) -> ActTable:
        """Only the command's own end tells: a resume adopts it on the host, or finds that it never began."""
        return {"run": lambda: Act(self._run)}

    def effects(self) -> Mapping[str, Effect]:
        return {"run": NoLoss("It runs the operator's own command, which the plan shows.")}

    def outdated(self, state: object, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        """A restart since the plan would be taken for the one that the command was to cause."""
        commands = {step.id: arguments_of(step, Command) for step in steps}
        return {
            id: [] if self._boot_id(self._hosts[c.host]) == c.boot_id else [f"{c.host} was restarted"]
            for id, c in commands.items()
        }

    def _run(self, step: Step, context: ActContext) -> None:
        """Run the command. One that is cut off by the host's restart has done what a reboot is for."""
        command = arguments_of(step, Command)
        host = self._hosts[command.host]
        start_act(self._pool, host, context.act_id, command.argv, timeout_s=READ_TIMEOUT_S)
        ended = wait_act(self._pool, host, context.act_id, timeout_s=context.timeout_s)
        if ended.state == "running":
            raise OperationFailed("the command has not ended yet", where=host.name, code="ACT_TIMEOUT")
        rebooted = ended.state == "lost" and self._boot_id(host) != command.boot_id
        if not rebooted and (ended.state == "lost" or ended.exit_status != 0):
            # The folder goes, so that a resume runs the command again.
            forget_act(self._pool, host, context.act_id, timeout_s=READ_TIMEOUT_S)
            raise _failed(host, ended)
        forget_act(self._pool, host, context.act_id, timeout_s=READ_TIMEOUT_S)

    def _boot_id(self, host: Host) -> str:
        return self._pool.run(host, _BOOT_ID, timeout_s=READ_TIMEOUT_S).last_line


def _failed(host: Host, ended: ActState) -> OperationFailed:
    lines = ended.output.strip().splitlines()
    how = "was killed" if ended.state == "lost" else f"exits {ended.exit_status}"
    return OperationFailed(
        f"the command {how}: {lines[-1] if lines else 'it printed nothing'}",
        where=host.name,
        hint="what was stopped is still stopped, and `bdops jobs undo JOB` starts it. To try again, mend the cause",
        code="COMMAND_FAILED",
    )
