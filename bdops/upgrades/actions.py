"""The actions that every upgrade job has, and the condition for its undo. A driver adds them to its tables."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any

from bdops.core.loss import Effect, NoLoss
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import collection_timeout
from bdops.errors import BdopsError, ExitCode, Refused
from bdops.plugin.driver import DONE, Action, ActionContext, ActionTable, Progress, pending
from bdops.upgrades.versions import matches

if TYPE_CHECKING:
    from bdops.upgrades.upgrader import Upgrader

PREFLIGHT = "upgrade-preflight"
"""Evaluate the preflight again, because the plan may have been saved days ago."""
VERIFY_VERSION = "verify-version"
"""Require the restarted server to report the new version."""

READ_TIMEOUT_S = 30.0
REPORT_WITHIN_S = 30.0
"""How long a healthy server may take to report any version."""

UPGRADE_EFFECTS: Mapping[str, Effect] = dict.fromkeys((PREFLIGHT, VERIFY_VERSION), NoLoss("it only reads"))
UPGRADE_UNDO_NOTES: Mapping[str, str] = {PREFLIGHT: "The preflight changes nothing."}


@dataclass(frozen=True, slots=True, kw_only=True)
class PreflightArgs:
    """The version to reach, and the selected servers."""

    upgrade_to: str
    servers: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class UpgradeArgs:
    """The versions of one server's step. `no_rollback` says why the step cannot be undone, if so."""

    upgrade_to: str
    upgrade_from: str | None
    no_rollback: str | None = None


class NotInstalled(BdopsError):
    """A server is healthy after the command, and does not report the new version."""

    exit_code = ExitCode.PAUSED
    default_code = "UPGRADE_NOT_INSTALLED"


def upgrade_actions(upgrader: Callable[[], Upgrader[Any]]) -> ActionTable:
    """Return the entries for `Driver.actions`, given the driver's method `upgrader`."""
    return {
        PREFLIGHT: lambda: Action(partial(_repeat_preflight, upgrader())),
        VERIFY_VERSION: lambda: Action(partial(_require_version, upgrader()), partial(_has_version, upgrader())),
    }


def is_upgrade(step: Step) -> bool:
    """Return whether the step upgrades a server."""
    return VERIFY_VERSION in step.acts


def require_rollback(upgrader: Upgrader[Any], state: Any, steps: Sequence[Step]) -> None:
    """Implement `Driver.require_undoable`: raise Refused if an upgraded server cannot return to its old version."""
    upgraded = dict.fromkeys(step_arguments(step, UpgradeArgs) for step in steps if is_upgrade(step))
    for args in upgraded:
        old = args.upgrade_from
        if why := args.no_rollback or (old and upgrader.rollback_obstacle(state, old)):
            raise Refused(
                f"the upgrade to {args.upgrade_to} cannot be rolled back, so no server was stopped: {why}",
                hint="Finish the upgrade, or rebuild the cluster from a snapshot. See `bdops docs upgrades`.",
                code="UPGRADE_NO_ROLLBACK",
            )


def _read(upgrader: Upgrader[Any]) -> Any:
    return upgrader.driver.read(timeout_s=collection_timeout(READ_TIMEOUT_S))


def _repeat_preflight(upgrader: Upgrader[Any], step: Step, context: ActionContext) -> None:
    from bdops.upgrades.preflight import preflight, require_passed
    from bdops.upgrades.upgrader import Upgrade

    args = step_arguments(step, PreflightArgs)
    state = _read(upgrader)
    versions = upgrader.versions(state)
    upgrade = Upgrade(to=args.upgrade_to, versions={name: versions.get(name) for name in args.servers})
    results = preflight(upgrader, state, upgrade)
    require_passed(results, upgrader.catalog(state), [r.code for r in results if context.accepts(r.code)])


def _has_version(upgrader: Upgrader[Any], state: Any, step: Step, baseline: Mapping[str, Any]) -> Progress:
    wanted = step_arguments(step, UpgradeArgs).upgrade_to
    return DONE if matches(upgrader.versions(state).get(step.instance or ""), wanted) else pending(f"version {wanted}")


def _require_version(upgrader: Upgrader[Any], step: Step, context: ActionContext) -> None:
    wanted = step_arguments(step, UpgradeArgs).upgrade_to
    deadline = time.monotonic() + min(REPORT_WITHIN_S, context.timeout_s)
    while (version := upgrader.versions(_read(upgrader)).get(step.instance or "")) is None:
        if time.monotonic() >= deadline:
            break
        context.waiting("the server to report its version")
        context.wait(upgrader.driver.rules.interval_s)
    if not matches(version, wanted):
        raise NotInstalled(
            f"{step.name} was restarted after the command, and reports {version or 'no version'} instead of {wanted}",
            where=step.name,
            hint="To correct --run, abort this job and run the upgrade again. Or install and restart the server.",
        )
