"""Plans an upgrade: the preflight, a held snapshot, the preparations, and a restart with a command for each server."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from bdops.checks.model import CheckResult, Severity
from bdops.core.model import Instance
from bdops.core.plan import Plan, Target
from bdops.core.restart_command import RestartCommand, command_of, shell_command, with_canaries, with_command
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_list, plural
from bdops.errors import Refused
from bdops.snapshots.planning import RequestInfo
from bdops.snapshots.record import CREATE
from bdops.upgrades.actions import PREFLIGHT, VERIFY_OLD_VERSION, VERIFY_VERSION, PreflightArgs, UpgradeArgs
from bdops.upgrades.catalog import Catalog, Rollback
from bdops.upgrades.preflight import describe, preflight, require_passed
from bdops.upgrades.upgrader import Upgrade, Upgrader
from bdops.upgrades.versions import numbers

_LAST_CHANCE = "no rollback after this step"


@dataclass(frozen=True, slots=True, kw_only=True)
class UpgradeRequest:
    """The options of `upgrade`. `selected` is None without a selector, and `destination` is the snapshot's."""

    to: str
    run: str
    undo: str | None
    selected: tuple[str, ...] | None
    accepted: tuple[str, ...]
    with_snapshot: bool
    destination: str | None
    info: RequestInfo


@dataclass(frozen=True, slots=True, kw_only=True)
class UpgradePlan:
    """The cluster-wide targets that come first, the servers' targets, and the notes for the operator."""

    preparations: tuple[Target, ...] = ()
    restarts: tuple[Target, ...] = ()
    notes: tuple[str, ...] = ()


def plan_upgrade(
    upgrader: Upgrader[Any], state: Any, instances: Mapping[str, Instance], request: UpgradeRequest
) -> UpgradePlan:
    """Plan the upgrade of the servers that lack the version. Raises Refused if the preflight fails."""
    upgrade, catalog = upgrader.upgrade(state, request.to, request.selected), upgrader.catalog(state)
    results = preflight(upgrader, state, upgrade)
    require_passed(results, catalog, request.accepted)
    if not upgrade.pending:
        return UpgradePlan(notes=_skipped_notes(upgrade))
    rollback = _rollback(catalog, upgrade)
    snapshots = _snapshots(upgrader, state, request)
    final = _no_rollback_reason(upgrader, state, upgrade, rollback)
    if final and request.undo:
        raise Refused(
            f"--undo cannot roll this upgrade back, so nothing was changed: {final}",
            hint="Omit --undo. The snapshot is the only way to return to the old version.",
            code="UPGRADE_NO_ROLLBACK",
        )
    restarts = [
        _upgrading(target, upgrader, instances, upgrade, request, final) for target in upgrader.restarts(state, upgrade)
    ]
    if final and restarts:
        first = min((t for t in restarts if VERIFY_VERSION in t.acts), key=lambda target: target.rank)
        restarts[restarts.index(first)] = replace(first, note=f"{first.note}; {_LAST_CHANCE}")
    args = as_json(PreflightArgs(upgrade_to=upgrade.to, selected=request.selected, checked_at=request.info.at))
    recheck = Target(name="preflight", acts=(PREFLIGHT,), note=f"to {upgrade.to}", args=args)
    first_steps = (recheck, *snapshots, *upgrader.preparations(state, upgrade))
    return UpgradePlan(
        preparations=tuple(replace(target, rank=rank) for rank, target in enumerate(first_steps)),
        restarts=tuple(with_canaries(restarts)),
        notes=(
            *_skipped_notes(upgrade),
            *_preflight_notes(results),
            _rollback_note(upgrader.driver.component, rollback, final, request, snapshots),
        ),
    )


def is_same_upgrade(plan: Plan, instances: Mapping[str, Instance], request: UpgradeRequest) -> bool:
    """Return whether a stored plan has the request's version, selection and commands."""
    wanted = PreflightArgs(upgrade_to=request.to, selected=request.selected)
    if not any(PREFLIGHT in step.acts and step_arguments(step, PreflightArgs) == wanted for step in plan.steps):
        return False
    commands = ((instances.get(step.instance or ""), command) for step in plan.steps if (command := command_of(step)))
    return all(
        instance and shell_command(request.run, request.undo, instance) == RestartCommand(run=c.run, undo=c.undo)
        for instance, c in commands
    )


def plan_finalization(upgrader: Upgrader[Any], state: Any) -> Sequence[Target]:
    """Plan `finalize`. Raises Refused unless all servers report one version."""
    default = upgrader.default_servers(state)
    versions = {name: version for name, version in upgrader.versions(state).items() if name in default}
    newest = max(filter(None, versions.values()), key=numbers, default=None)
    if behind := [f"{name} ({v or 'unknown'})" for name, v in versions.items() if v is None or v != newest]:
        raise Refused(
            f"refused, nothing was changed: not every server reports {newest or 'its version'}: {format_list(behind)}",
            hint="Finish the upgrade first. `upgrade status` lists the versions.",
            code="UPGRADE_INCOMPLETE",
        )
    return upgrader.finalization(state)


def _rollback(catalog: Catalog, upgrade: Upgrade) -> Rollback:
    """Return the strictest kind among the servers' paths. If no version is known, a rollback may be impossible."""
    known = filter(None, (upgrade.versions[name] for name in upgrade.pending))
    kinds = {path.rollback for version in known if (path := catalog.path(version, upgrade.to))}
    return "never" if "never" in kinds or not kinds else "until-finalize" if "until-finalize" in kinds else "always"


def _no_rollback_reason(upgrader: Upgrader[Any], state: Any, upgrade: Upgrade, rollback: Rollback) -> str | None:
    if all(upgrade.versions[name] is None for name in upgrade.pending):
        return "the servers' old version is unknown"
    if rollback == "never":
        return f"a server that has run {upgrade.to} cannot start on {upgrade.oldest} again"
    return upgrader.rollback_obstacle(state, upgrade.oldest or upgrade.to)


def _snapshots(upgrader: Upgrader[Any], state: Any, request: UpgradeRequest) -> list[Target]:
    if not request.with_snapshot:
        return []
    name = request.info.dated(f"{state.cluster}-upgrade")
    hold = f"before the upgrade to {request.to}"
    return [
        replace(target, args={**target.args, "hold": hold}, note=f"{target.note}; held")
        if CREATE in target.acts
        else target
        for target in upgrader.snapshot(state, name, request.destination, request.info)
    ]


def _upgrading(
    target: Target,
    upgrader: Upgrader[Any],
    instances: Mapping[str, Instance],
    upgrade: Upgrade,
    request: UpgradeRequest,
    no_rollback: str | None,
) -> Target:
    if target.instance is None or "restart" not in target.acts:
        return target
    instance = instances[target.instance]
    command = shell_command(request.run, request.undo, instance)
    if target.instance not in upgrade.versions:
        return with_command(target, command)
    old = upgrade.versions[target.instance]
    command = replace(
        command,
        start_upgraded=upgrader.starts_upgraded(instance),
        verify=(VERIFY_VERSION,),
        verify_undo=(VERIFY_OLD_VERSION,) if old else (),
    )
    args = as_json(UpgradeArgs(upgrade_to=upgrade.to, upgrade_from=old or upgrade.oldest, no_rollback=no_rollback))
    note = ", ".join(filter(None, (f"{old or 'unknown version'} to {upgrade.to}", target.note)))
    return with_command(replace(target, note=note, args={**target.args, **args}), command)


def _skipped_notes(upgrade: Upgrade) -> tuple[str, ...]:
    done = {name: version for name, version in upgrade.versions.items() if name not in upgrade.pending}
    if not done:
        return ()
    note = f"{plural(len(done), 'server')} with version {upgrade.to} skipped: {format_list(done, 4)}"
    if any(len(numbers(version or "")) < len(numbers(upgrade.to)) for version in done.values()):
        return note, "the servers report no patch level; install a patch release with `restart --run`"
    return (note,)


def _preflight_notes(results: Sequence[CheckResult]) -> list[str]:
    return [describe(result) for result in results if result.severity is not Severity.OK or result.notices]


def _rollback_note(
    component: str, rollback: Rollback, final: str | None, request: UpgradeRequest, snapshots: Sequence[Target]
) -> str:
    if final:
        kept = f"only the snapshot {snapshots[0].name} remains" if snapshots else "this job takes no snapshot"
        return f"no rollback once the first server has started: {final}; {kept}"
    how = "`bdops jobs undo` rolls back" if request.undo else "a manual rollback (there is no --undo) is possible"
    if rollback == "until-finalize":
        return f"{how} until `bdops {component} upgrade finalize`, which this job does not run"
    return f"{how} at any step"
