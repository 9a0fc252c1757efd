"""The actions that every upgrade job has, and the condition for its undo. A driver adds them to its tables."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Any

from bdops.core.loss import Effect, NoLoss
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.errors import ExitCode, OperationFailed, Refused
from bdops.plugin.driver import DONE, Action, ActionContext, ActionTable, Progress, pending
from bdops.upgrades.versions import is_older, matches

if TYPE_CHECKING:
    from bdops.upgrades.upgrader import Upgrader

PREFLIGHT = "upgrade-preflight"
"""Evaluate the preflight again, because the plan may have been saved days ago."""
VERIFY_VERSION = "verify-version"
"""Require the restarted server to report the new version."""
VERIFY_OLD_VERSION = "verify-old-version"
"""Require the server to report its old version after a rollback."""

FRESH_FOR_S = 60.0
"""A preflight that is this recent is not repeated."""
REPORT_WITHIN_S = 30.0
"""How long a healthy server may take to report any version."""

UPGRADE_EFFECTS: Mapping[str, Effect] = dict.fromkeys(
    (PREFLIGHT, VERIFY_VERSION, VERIFY_OLD_VERSION), NoLoss("it only reads")
)
UPGRADE_UNDO_NOTES: Mapping[str, str] = {PREFLIGHT: "The preflight changes nothing."}


@dataclass(frozen=True, slots=True, kw_only=True)
class PreflightArgs:
    """The version to reach, and the selected servers. None stands for the default ones."""

    upgrade_to: str
    selected: tuple[str, ...] | None
    checked_at: datetime | None = field(default=None, compare=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class UpgradeArgs:
    """The versions of one server's step. `no_rollback` says why the step cannot be undone, if so."""

    upgrade_to: str
    upgrade_from: str | None
    no_rollback: str | None = None


class NotInstalled(OperationFailed):
    """A server is healthy after the command, and does not report the new version."""

    exit_code = ExitCode.PAUSED
    default_code = "UPGRADE_NOT_INSTALLED"


def upgrade_actions(upgrader: Callable[[], Upgrader[Any]]) -> ActionTable:
    """Return the entries for `Driver.actions`, given the driver's method `upgrader`."""
    return {
        PREFLIGHT: lambda: Action(partial(_repeat_preflight, upgrader())),
        VERIFY_VERSION: lambda: _VersionProof(upgrader(), is_rollback=False).action(),
        VERIFY_OLD_VERSION: lambda: _VersionProof(upgrader(), is_rollback=True).action(),
    }


def is_upgrade(step: Step) -> bool:
    """Return whether the step upgrades a server."""
    return VERIFY_VERSION in step.acts


def require_rollback(upgrader: Upgrader[Any], state: Any, steps: Sequence[Step]) -> None:
    """Implement `Driver.require_undoable`: raise Refused if an upgraded server cannot return to its old version."""
    changes = {
        step.instance or "": step_arguments(step, UpgradeArgs)
        for step in steps
        if is_upgrade(step) or VERIFY_OLD_VERSION in step.acts
    }
    running = upgrader.versions(state) if changes else {}
    for name, args in changes.items():
        if (version := running.get(name)) and is_older(args.upgrade_to, version):
            raise Refused(
                f"{name} has since been upgraded from {args.upgrade_to} to {version}, so no server was stopped",
                hint="Undo the later upgrade first.",
                code="UPGRADE_NO_ROLLBACK",
            )
    for args in dict.fromkeys(changes.values()):
        old = args.upgrade_from
        if why := args.no_rollback or (old and upgrader.rollback_obstacle(state, old)):
            raise Refused(
                f"the upgrade to {args.upgrade_to} cannot be rolled back, so no server was stopped: {why}",
                hint=_manual_hint(upgrader.manual_rollback(state)),
                code="UPGRADE_NO_ROLLBACK",
            )


def recheck_rollback(drivers: Mapping[str, Any], remaining: Sequence[Step]) -> None:
    """Raise Refused before an undo job runs, if its upgrade was finalized while the job was paused or saved."""
    if steps := [step for step in remaining if VERIFY_OLD_VERSION in step.acts]:
        upgrader = drivers[steps[0].component].upgrader()
        require_rollback(upgrader, upgrader.read(), steps)


def _manual_hint(steps: Sequence[str]) -> str:
    if not steps:
        return "Finish the upgrade, or rebuild the cluster from a snapshot. See `bdops docs upgrades`."
    numbered = (f"{number}. {step}" for number, step in enumerate(steps, 1))
    return "\n".join(("Finish the upgrade, or roll it back by hand:", *numbered))


def _repeat_preflight(upgrader: Upgrader[Any], step: Step, context: ActionContext) -> None:
    from bdops.upgrades.preflight import preflight, require_passed

    args = step_arguments(step, PreflightArgs)
    if args.checked_at and 0 <= (datetime.now(UTC) - args.checked_at).total_seconds() < FRESH_FOR_S:
        return
    state = upgrader.read()
    results = preflight(upgrader, state, upgrader.upgrade(state, args.upgrade_to, args.selected))
    require_passed(results, upgrader.catalog(state), [r.code for r in results if context.accepts(r.code)])


@dataclass(frozen=True, slots=True)
class _VersionProof:
    upgrader: Upgrader[Any]
    is_rollback: bool

    def action(self) -> Action:
        return Action(self._require, self._progress)

    def _wanted(self, step: Step) -> str:
        args = step_arguments(step, UpgradeArgs)
        return str(args.upgrade_from) if self.is_rollback else args.upgrade_to

    def _reported(self, state: Any, step: Step) -> str | None:
        return self.upgrader.versions(state).get(step.instance or "")

    def _progress(self, state: Any, step: Step, baseline: Mapping[str, Any]) -> Progress:
        wanted = self._wanted(step)
        return DONE if matches(self._reported(state, step), wanted) else pending(f"version {wanted}")

    def _require(self, step: Step, context: ActionContext) -> None:
        deadline = time.monotonic() + min(REPORT_WITHIN_S, context.timeout_s)
        while (version := self._reported(self.upgrader.read(), step)) is None and time.monotonic() < deadline:
            context.waiting("the server to report its version")
            context.wait(self.upgrader.driver.rules.interval_s)
        if not matches(version, wanted := self._wanted(step)):
            option = "--undo" if self.is_rollback else "--run"
            raise NotInstalled(
                f"{step.name} reports {version or 'no version'} after the command of {option}, instead of {wanted}",
                where=step.name,
                hint=f"To run a corrected command, end this job with `bdops jobs abort` and start again. Or install "
                f"{wanted} on the host and restart the server.",
            )
