"""A service that commands on this machine control (`run_on: here`). Docker and Kubernetes are presets of it."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any

from bdops.core.gate import Permission, Reason
from bdops.core.model import Service
from bdops.errors import OperationFailed, StateUnknown
from bdops.transport.local_commands import Finished, RecordedCommand, run_here
from bdops.transport.processes import ReportedIdentity, ServiceProcess
from bdops.transport.services.managers import ServiceStatus, restart_argv

TIMEOUT_S = 20.0


class LocalService:
    """The service of the instance `name`. A query that fails raises StateUnknown, and never means "stopped"."""

    def __init__(self, name: str, service: Service) -> None:
        self.name = name
        self.service = service

    def read(self) -> ServiceProcess:
        """Return the status and the identity of the current start."""
        output = self._succeeded(self._run(self.service.identity), "its `identity` command").strip()
        if not output:
            # A service without a `stop` command is kept running by something else, so it is between two starts.
            state = ServiceStatus("stopped" if self.service.stop else "starting", "`identity` prints nothing")
            return ServiceProcess(state, None)
        # Plans store the identity, and the output may contain anything.
        token = hashlib.sha256(output.encode()).hexdigest()[:16]
        return ServiceProcess(ServiceStatus("running", "`identity` prints a value"), ReportedIdentity(token))

    def summary(self) -> str:
        """Return what a plan says about how the servers are controlled."""
        return f"{(self.service.restart or self.service.stop)[0]} runs on this machine, as the inventory specifies"

    def objections(self, actions: Sequence[str]) -> Iterator[Reason]:
        """Yield the reasons to refuse these actions at planning time."""
        yield from ()

    def stop_timeout(self) -> tuple[float | None, str]:
        """Return the seconds between SIGTERM and SIGKILL and the name of that setting, or None and the reason."""
        return None, "a service with plain commands has no stop timeout"

    def argv(self, action: str) -> tuple[str, ...]:
        """Return the command for `restart`, `stop` or `start`."""
        if action == "restart":
            return self.service.restart or restart_argv(self.service)
        return self.service.stop if action == "stop" else self.service.start

    def perform(
        self, action: str, action_id: str, planned: str | None, *, timeout_s: float, say: Callable[[str], None]
    ) -> None:
        """Run an action, or adopt the run of a killed job. `planned` is the token of the start that it replaces.

        The record of a restart stays until the job has its outcome, because the command may return before the identity
        changes. Raises OperationFailed (ACT_TIMEOUT, or ACT_FAILED if the command failed without any effect).
        """
        command = self.record(action_id)
        command.start(self.argv(action))
        done = command.wait(timeout_s=timeout_s)
        if action != "restart":
            command.forget()
        if done is None or done.exit_status in (0, None):
            return
        problem = f"{action} of {self.name} exits {done.exit_status}: {done.complaint}"
        if action == "restart" and self.token() == planned:
            command.forget()
            raise self._failure(problem)
        say(problem)

    def record(self, action_id: str) -> RecordedCommand:
        """Return an action's command. An ID is unique only on its host, so the record also names the instance."""
        return RecordedCommand(f"{action_id}.{self.name.replace('/', '.')}")

    def token(self) -> str | None:
        """Return the token of the current start, or None if there is none."""
        process = self.read().process
        return process.token if isinstance(process, ReportedIdentity) else None

    def log_name(self) -> str:
        """Return what to call the log, or "" if there is none."""
        return f"the output of {self.service.logs[0]}" if self.service.logs else ""

    def log(self, count: int) -> list[str]:
        """Return the last lines of the log."""
        if not self.service.logs:
            raise StateUnknown(
                "its service has no `logs` command",
                where=self.name,
                hint="Add a command that prints the end of the log to its service, as `logs: [...]`.",
                code="LOG_UNKNOWN",
            )
        return self._log_lines(self.service.logs, count)

    def follow_argv(self, count: int) -> tuple[str, ...]:
        """Return the command that follows the log, or an empty tuple if there is none."""
        return ()

    def _log_lines(self, argv: Sequence[str], count: int) -> list[str]:
        done = run_here(argv, timeout_s=TIMEOUT_S, merged=True)
        if done.exit_status != 0:
            raise StateUnknown(f"its log cannot be read: {done.complaint}", where=self.name, code="LOG_UNKNOWN")
        return done.stdout.removesuffix("\n").split("\n")[-count:] if done.stdout and count else []

    def _run(self, argv: Sequence[str], stdin: str = "") -> Finished:
        try:
            return run_here(argv, timeout_s=TIMEOUT_S, stdin=stdin)
        except StateUnknown as e:
            e.where = e.where or self.name
            raise

    def _succeeded(self, done: Finished, what: str) -> str:
        if done.exit_status != 0:
            raise self._unknown(f"{what} exits {done.exit_status}: {done.complaint}")
        return done.stdout

    def _object(self, output: str, what: str, *keys: str) -> Mapping[str, Any]:
        """Parse a JSON object that has an object under each of `keys`."""
        try:
            parsed = json.loads(output)
        except ValueError:
            parsed = None
        if not isinstance(parsed, dict) or not all(isinstance(parsed.get(key), dict) for key in keys):
            raise self._unknown(f"{what} does not print the expected JSON")
        return parsed

    def _unknown(self, problem: str) -> StateUnknown:
        return StateUnknown(
            f"the state of {self.name} is unknown: {problem}",
            where=self.name,
            hint="Run the command by hand on this machine, and check the `service` in the inventory.",
            code="SERVICE_UNKNOWN",
        )

    def _failure(self, problem: str) -> OperationFailed:
        return OperationFailed(
            problem, where=self.name, hint="Fix the cause, then continue with `bdops jobs resume`.", code="ACT_FAILED"
        )

    def _objection(self, rule: str, subject: str, harm: str, *, acceptable: bool = True) -> Reason:
        return Reason(
            rule=rule,
            verdict=Permission.REFUSE,
            objects=(subject,),
            harm=harm,
            instances=(self.name,),
            acceptable=acceptable,
        )


def parse_start(text: object) -> datetime | None:
    """Parse an RFC 3339 time, or return None."""
    try:
        moment = datetime.fromisoformat(str(text))
    except ValueError:
        return None
    return moment if moment.tzinfo else None
