"""A command that runs on a server's host between the stop and the start of its restart.

The step keeps the action `restart`, so a driver plans, gates and verifies it like any other restart.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Sequence
from dataclasses import dataclass, replace

from bdops.core import shell
from bdops.core.model import Instance
from bdops.core.plan import COMMAND, Step, Target
from bdops.core.step_arguments import as_json, step_arguments

RUN = "run"
"""The name of the command among the actions in a journal."""

_PLACEHOLDER = re.compile(r"(?<!\$)\{(host|process)\}")


@dataclass(frozen=True, slots=True, kw_only=True)
class RestartCommand:
    """The command of a restart step. A job runs it once for each host and distinct `run`."""

    run: tuple[str, ...]
    undo: tuple[str, ...] = ()
    """Replaces `run` in the rollback of a failed step, and in `jobs undo`."""
    label: str = ""
    """What the plan shows instead of the arguments."""
    start_upgraded: bool = False
    """Whether to start the server with the inventory's `service.start_upgraded`."""
    verify: tuple[str, ...] = ()
    """The driver's actions that verify the change, such as the server's version. They end the step."""
    verify_undo: tuple[str, ...] = ()
    """The driver's actions that verify a rollback."""

    @property
    def description(self) -> str:
        return self.label or _command_line(self.run)

    def inverse(self) -> RestartCommand:
        """Return the command that rolls this one back."""
        label = f"undo of: {self.label}" if self.label else ""
        return RestartCommand(run=self.undo, label=label, verify=self.verify_undo)


@dataclass(frozen=True, slots=True)
class _Arguments:
    restart_command: RestartCommand


def shell_command(run: str, undo: str | None, instance: Instance) -> RestartCommand:
    """Return the commands of `--run` and `--undo` for an instance, with `{host}` and `{process}` filled in."""
    words = {"host": instance.host.name, "process": instance.process or instance.component}

    def script(text: str) -> tuple[str, ...]:
        return "sh", "-c", _PLACEHOLDER.sub(lambda match: shlex.quote(words[match[1]]), text)

    return RestartCommand(run=script(run), undo=script(undo) if undo else ())


def with_command(target: Target, command: RestartCommand) -> Target:
    """Return the target with the command. A target that restarts nothing is returned unchanged."""
    if "restart" not in target.acts or target.instance is None:
        return target
    return replace(
        target,
        acts=(*target.acts, *command.verify),
        note="; ".join(filter(None, (target.note, command.description))),
        args={**target.args, COMMAND: as_json(command)},
    )


def with_canaries(targets: Sequence[Target]) -> list[Target]:
    """Give the first restart of each role a wave of its own, because a command may be wrong for only one role."""
    ordered = sorted(targets, key=lambda target: target.rank)
    firsts: dict[str, str] = {}
    for target in (target for target in ordered if COMMAND in target.args):
        firsts.setdefault(target.role, target.name)
    # Each rank is split into one part for each canary, and a last one for the others.
    parts = {name: part for part, name in enumerate(firsts.values())}
    return [replace(t, rank=t.rank * (len(parts) + 1) + parts.get(t.name, len(parts))) for t in ordered]


def command_of(step: Step | Target) -> RestartCommand | None:
    """Return a step's command, or None if it has none."""
    return step_arguments(step, _Arguments).restart_command if COMMAND in step.args else None


def rollback_step(step: Step) -> Step:
    """Return the step with its undo command in place of its command."""
    command = command_of(step)
    assert command is not None
    actions = (*(action for action in step.acts if action not in command.verify), *command.verify_undo)
    return replace(step, acts=actions, args={**step.args, COMMAND: as_json(command.inverse())})


def shown_actions(step: Step) -> tuple[str, ...]:
    """Return a step's actions as they run. A restart with a command is a stop, the command and a start."""
    parts = ("stop", RUN, "start") if COMMAND in step.args else ("restart",)
    return tuple(part for action in step.acts for part in (parts if action == "restart" else (action,)))


def _command_line(argv: Sequence[str]) -> str:
    return f"run: {argv[2]}" if len(argv) == 3 and tuple(argv[:2]) == ("sh", "-c") else shell.command("run:", *argv)
