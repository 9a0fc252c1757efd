"""The actions that `settings rollout` adds to a restart, and the condition for its undo. A driver lists them."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, TypeVar

from bdops.core.gate import gate_result
from bdops.core.loss import Destroys, Effect, Loss, LossQuery, NoLoss
from bdops.core.model import Deployment, Instance
from bdops.core.plan import Step, Target
from bdops.core.redaction import redact
from bdops.core.restart_command import command_of
from bdops.core.server_settings import UNSET
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import OperationFailed, Refused, StateUnknown
from bdops.plugin.driver import Action, ActionContext, ActionTable
from bdops.plugin.server_settings import Rollout, Running, SettingsSupport
from bdops.server_settings.collect import read_running
from bdops.server_settings.compare import canonical, hiding_setting
from bdops.server_settings.file_commands import FileChange, inspect_file

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool

T = TypeVar("T")

CHECK_FILE = "check-file"
"""Require that the file is still the planned one, before the server stops."""
VERIFY_SETTINGS = "verify-settings"
"""Require the restarted server to report the new values."""
LOAD_PENDING = "load-pending"
"""Declare the losses of the values that wait in the servers' files. The restarts apply them."""
READ_SETTINGS = "read-settings"
"""End an undo: report old values that the server does not run with. It declares the losses of the old values."""

READ_TIMEOUT_S = 20.0
REPORT_WITHIN_S = 30.0


@dataclass(frozen=True, slots=True, kw_only=True)
class RolloutArgs:
    """The arguments of one server's step. `rollout_servers` has all servers of the job, but only in its first step."""

    rollout_values: dict[str, str | None]
    rollout_old_values: dict[str, str | None]
    rollout_file: FileChange
    rollout_servers: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingArgs:
    """The pending values in the files of these servers. None stands for a key that was removed."""

    pending_values: dict[str, str | None]
    pending_servers: tuple[str, ...]


def with_pending_losses(
    support: SettingsSupport,
    deployment: Deployment,
    targets: Sequence[Target],
    pending: Mapping[str, Mapping[str, str | None]],
) -> list[Target]:
    """Declare what pending values would delete, in the first restart of the servers that have the same ones."""
    groups: dict[frozenset[tuple[str, str | None]], list[str]] = {}
    for target in sorted(targets, key=lambda target: target.rank):
        if target.instance and (values := pending.get(target.instance)):
            groups.setdefault(frozenset(values.items()), []).append(target.instance)
    declared = [
        PendingArgs(pending_values=dict(pending[names[0]]), pending_servers=(*names,)) for names in groups.values()
    ]
    first = {args.pending_servers[0]: args for args in declared if _pending_losses(support, deployment, args)}
    return [
        replace(target, acts=(LOAD_PENDING, *target.acts), args={**target.args, **as_json(first[target.instance])})
        if target.instance in first
        else target
        for target in targets
    ]


def _pending_losses(support: SettingsSupport, deployment: Deployment, args: PendingArgs) -> list[Loss]:
    names = set(args.pending_servers)
    instances = [instance for instance in deployment.instances if instance.name in names]
    return list(support.losses(Rollout(deployment, instances, args.pending_values, request_timeout(READ_TIMEOUT_S))))


class RolloutActions:
    """One deployment's part in a rollout job."""

    def __init__(self, support: SettingsSupport, deployment: Deployment, pool: SshPool) -> None:
        self._support = support
        self._deployment = deployment
        self._pool = pool
        self._instances = {instance.name: instance for instance in deployment.instances}

    def actions(self) -> ActionTable:
        return {
            CHECK_FILE: lambda: Action(self._check_file),
            VERIFY_SETTINGS: lambda: Action(self._verify),
            READ_SETTINGS: lambda: Action(self._read_old_values),
            LOAD_PENDING: lambda: Action(lambda step, context: None),
        }

    def effects(self) -> Mapping[str, Effect]:
        return {
            CHECK_FILE: Destroys("data that the servers delete under the new settings", self._losses),
            VERIFY_SETTINGS: NoLoss("it only reads"),
            READ_SETTINGS: Destroys("data that the servers delete under the old settings", self._undo_losses),
            LOAD_PENDING: Destroys(
                "data that the servers delete under the values in their files",
                lambda query: _pending_losses(self._support, self._deployment, step_arguments(query.step, PendingArgs)),
            ),
        }

    def require_undoable(self, steps: Sequence[Step]) -> None:
        """Raise Refused if an old file cannot be restored, or if that would discard a later change."""
        for step in (step for step in steps if CHECK_FILE in step.acts):
            change = step_arguments(step, RolloutArgs).rollout_file
            self._require_planned_file(step, change, "Run a rollout of the old values instead.", needs_copy=True)

    def _require_planned_file(self, step: Step, change: FileChange, hint: str, *, needs_copy: bool = False) -> None:
        instance = self._instances[step.instance or ""]
        sums = inspect_file(self._pool, instance, change, timeout_s=request_timeout(READ_TIMEOUT_S))
        if sums is None:
            problem = "can no longer be replaced"
        elif sums.current not in (change.old_sum, change.new_sum):
            problem = "was changed by someone else"
        elif needs_copy and change.old_sum not in (sums.current, sums.copy):
            problem = "has no intact copy of its old text"
        else:
            return
        message = f"{change.path} {problem}, so {step.name} was not stopped"
        raise Refused(message, where=step.name, hint=hint, code="SETTINGS_FILE_CHANGED")

    def _whole_rollout(self, step: Step) -> Rollout | None:
        """Return the rollout for the job's first step, and None for the others and for a rollback."""
        args, command = step_arguments(step, RolloutArgs), command_of(step)
        if not (args.rollout_servers and command and command.undo):
            return None
        instances = [self._instances[name] for name in args.rollout_servers]
        return Rollout(self._deployment, instances, args.rollout_values, request_timeout(READ_TIMEOUT_S))

    def _losses(self, query: LossQuery) -> Iterable[Loss]:
        rollout = self._whole_rollout(query.step)
        return self._support.losses(rollout) if rollout else ()

    def _undo_losses(self, query: LossQuery) -> Iterable[Loss]:
        """The first step of an undo job measures for all servers with its old values. A rollback has no such step."""
        old = step_arguments(query.step, RolloutArgs).rollout_old_values
        alike = [s for s in query.job if READ_SETTINGS in s.acts and s.args["rollout_old_values"] == old]
        if not alike or alike[0].id != query.step.id:
            return ()
        instances = [self._instances[step.instance or ""] for step in alike]
        return self._support.losses(Rollout(self._deployment, instances, old, request_timeout(READ_TIMEOUT_S)))

    def _read_old_values(self, step: Step, context: ActionContext) -> None:
        """The old file is back either way, so another value, such as a newer dynamic one, fails nothing."""
        instance = self._instances[step.instance or ""]
        if self._support.reports(instance):
            values = used_values(self._support, instance, step_arguments(step, RolloutArgs).rollout_old_values)
            if other := list(unapplied(self._support, values, self._wait_for_settings(instance, context))):
                context.say(f"{step.name} has its old file again, but runs with {', '.join(other)}")

    def _check_file(self, step: Step, context: ActionContext) -> None:
        """A saved plan may be days old, so the first step also evaluates the system's rules again."""
        from bdops.jobs.planning import refusal

        change = step_arguments(step, RolloutArgs).rollout_file
        self._require_planned_file(step, change, "Abort this job, and run the rollout again.")
        if rollout := self._whole_rollout(step):
            reasons = tuple(self._support.refusals(rollout))
            result = gate_result((step.name,), reasons, [r.rule for r in reasons if context.accepts(r.rule)])
            if result.reasons:
                raise refusal(list(result.reasons))

    def _verify(self, step: Step, context: ActionContext) -> None:
        instance = self._instances[step.instance or ""]
        if not self._support.reports(instance):
            context.say(f"{step.name} does not report its settings, so the values were not read back")
            return
        values = used_values(self._support, instance, step_arguments(step, RolloutArgs).rollout_values)
        running = self._wait_for_settings(instance, context)
        if wrong := list(unapplied(self._support, values, running)):
            raise OperationFailed(
                f"{step.name} was restarted with the new file, and runs with {', '.join(wrong)}",
                where=step.name,
                code="SETTING_NOT_APPLIED",
            )
        if not self._support.reports_every_key and (unreported := [key for key in values if key not in running]):
            context.say(f"{step.name} does not report {', '.join(unreported)}, so the value was not read back")

    def _wait_for_settings(self, instance: Instance, context: ActionContext) -> Running:
        deadline = time.monotonic() + min(REPORT_WITHIN_S, context.timeout_s)
        while True:
            timeout_s = request_timeout(READ_TIMEOUT_S)
            result = read_running(self._support, self._deployment, [instance], timeout_s)[instance.name]
            if not isinstance(result, str):
                return result
            if time.monotonic() >= deadline:
                raise StateUnknown(f"the new settings cannot be read back: {result}", where=instance.name)
            context.waiting("the server to report its settings")
            context.wait(1.0)


def used_values(support: SettingsSupport, instance: Instance, values: Mapping[str, T]) -> dict[str, T]:
    """Return the entries whose keys concern the instance."""
    return {key: value for key, value in values.items() if support.uses(instance, key)}


def unapplied(support: SettingsSupport, values: Mapping[str, str | None], running: Running) -> Iterator[str]:
    """Yield `KEY=VALUE` for each of these keys that the server reports with another value than the wanted one."""
    for key, value in values.items():
        setting = running.get(key, UNSET if support.reports_every_key else None)
        if setting is None:
            continue
        if value is None:
            is_applied = setting.kind != "file"
        elif setting.secret or "${" in value:
            is_applied = True
        else:
            hidden_by, setting = hiding_setting(support, key, running) or (key, setting)
            is_applied = hidden_by == key and canonical(support, key, value) == canonical(support, key, setting.value)
            key = hidden_by
        if not is_applied:
            yield redact(f"{key}={setting.value or 'default'}")
