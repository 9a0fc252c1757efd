"""Changes of dynamic settings as the steps of a job: plan, gate, action and undo.

Each step holds the previous value of its scope, so the plan has everything that `jobs undo` needs.
"""

from __future__ import annotations

import time
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import takewhile

from bdops.core.gate import Permission, Reason
from bdops.core.loss import Destroys, Loss, LossQuery
from bdops.core.plan import FINISHED, GATE, Step, Target, not_undone, soak_target
from bdops.core.redaction import HIDDEN, redact_setting
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list
from bdops.errors import OperationFailed, Refused, StateUnknown, UsageError
from bdops.plugin.driver import Action, ActionContext
from bdops.server_settings.store import (
    CLUSTER,
    DEFAULT,
    SETTING_CHANGED,
    Change,
    Levels,
    SettingStore,
    Values,
    apply_changes,
)

CHANGE_SETTINGS = "change-settings"
UNDO_NOTES = {CHANGE_SETTINGS: "The previous values are restored at the same level, unless they were changed again."}
READ_BACK_S = 60.0
PAUSE_S = 0.2


def is_secret(key: str, value: str | None) -> bool:
    """Return whether a setting holds a secret, by its name or its value."""
    return value is not None and redact_setting(key, value) != value


def describe_value(store: SettingStore, key: str, value: str | None) -> str:
    """Format a value for a plan or a table."""
    if value is None or is_secret(key, value):
        return DEFAULT if value is None else HIDDEN
    shown = store.format_value(key, value)
    return (shown if isinstance(shown, str) else f"[{', '.join(shown)}]") or '""'


def plan_targets(store: SettingStore, wanted: Levels, *, soak_s: float | None = None) -> tuple[Target, ...]:
    """Plan the steps that give each scope its wanted values. With `soak_s`, one server gets them first.

    Raises Refused for a key or a value that must not be set, and StateUnknown if a scope cannot be read.
    """
    levels = store.read()
    if unread := [scope for scope in wanted if scope not in levels]:
        raise StateUnknown(f"cannot read the settings of {format_list(unread, 3)}", hint="Run `bdops check`.")
    for scope, values in wanted.items():
        for key, value in values.items():
            if is_secret(key, value) or is_secret(key, levels[scope].get(key)):
                raise secret_refused(key)
    store.require_known({key for values in wanted.values() for key in values})
    changes = order_changes(store, levels, wanted)
    if soak_s is None or not changes:
        return _ranked(_targets(store, changes))
    changes = _with_canary(levels, changes)
    targets = _targets(store, changes)
    on_canary = len(list(takewhile(lambda target: target.args["scope"] == changes[0].scope, targets)))
    return _ranked([*targets[:on_canary], soak_target(soak_s), *targets[on_canary:]])


def secret_refused(key: str) -> Refused:
    """Return the refusal to change a secret."""
    return Refused(
        f"{key} holds a secret, and a job records old and new values; nothing was changed",
        hint="Change it with the system's own tools.",
        code="SETTING_SECRET",
    )


def order_changes(store: SettingStore, levels: Levels, wanted: Levels) -> list[Change]:
    """Return the changes that are needed, in an order that takes each server directly to its final value.

    Servers get their own values before the cluster's value changes, and lose them afterwards.
    """
    first, middle, last = [], [], []
    for scope, values in wanted.items():
        changed = {key: value for key, value in values.items() if not store.is_same(key, levels[scope].get(key), value)}
        if scope == CLUSTER:
            middle.append(_change(levels, scope, changed))
        else:
            first.append(_change(levels, scope, {key: value for key, value in changed.items() if value is not None}))
            last.append(_change(levels, scope, {key: None for key, value in changed.items() if value is None}))
    return [change for change in (*first, *middle, *last) if change.values]


def _change(levels: Levels, scope: str, values: Values) -> Change:
    return Change(scope=scope, values=values, previous={key: levels[scope].get(key) for key in values})


def _with_canary(levels: Levels, changes: list[Change]) -> list[Change]:
    """Try a cluster-wide change on one server first. Of changes to single servers, the first is the canary."""
    change = changes[0]
    if change.scope != CLUSTER:
        return changes
    if None in change.values.values():
        raise UsageError(
            f"--canary cannot try `{DEFAULT}` on one server, because the cluster's value would still apply",
            hint="Set the value itself with --canary first, then remove it.",
        )
    servers = [scope for scope, own in levels.items() if scope != CLUSTER and own.keys().isdisjoint(change.values)]
    if not servers:
        raise UsageError("--canary needs a server without its own value", hint="Change the servers' values with --on.")
    trial = _change(levels, servers[0], change.values)
    return [trial, change, replace(trial, values=trial.previous, previous=trial.values)]


def _targets(store: SettingStore, changes: Sequence[Change]) -> list[Target]:
    now_ms = int(time.time() * 1000)
    targets = []
    for change in store.prepare(changes) if changes else ():
        parts = [
            f"{key} from {describe_value(store, key, change.previous[key])} to {describe_value(store, key, value)}"
            for key, value in change.values.items()
        ]
        targets.append(
            Target(
                name=change.scope,
                acts=(GATE, CHANGE_SETTINGS),
                role="settings",
                note="; ".join(filter(None, (*parts, change.note))),
                args=as_json(replace(change, planned_at_ms=now_ms)),
            )
        )
    return targets


def _ranked(targets: Sequence[Target]) -> tuple[Target, ...]:
    """Fix the order of the targets, and number the repeated names."""
    names = [target.name for target in targets]
    return tuple(
        replace(target, rank=i, name=f"{target.name} ({n + 1})" if (n := names[:i].count(target.name)) else target.name)
        for i, target in enumerate(targets)
    )


def _changes(steps: Sequence[Step]) -> list[Change]:
    return [step_arguments(step, Change) for step in steps if CHANGE_SETTINGS in step.acts]


def obstacles(store: SettingStore, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
    """Return the reasons against this step and the later ones, so that a job is not refused halfway."""
    changes = _changes([later for later in job if later.id >= step.id and later.component == step.component])
    return (*_changed_since_plan(store, changes), *store.obstacles(changes))


def _changed_since_plan(store: SettingStore, changes: Sequence[Change]) -> Iterator[Reason]:
    levels = store.read()
    for change in changes:
        if change.scope not in levels:
            harm = "its settings cannot be read"
            yield Reason(rule=SETTING_CHANGED, verdict=Permission.UNKNOWN, objects=(change.scope,), harm=harm)
            return
        for key, value in change.values.items():
            current = levels[change.scope].get(key)
            if not store.is_same(key, current, value) and not store.is_same(key, current, change.previous[key]):
                harm = f"{key} is now {describe_value(store, key, current)}; abort the job, and plan it again"
                yield Reason(rule=SETTING_CHANGED, verdict=Permission.REFUSE, objects=(change.scope,), harm=harm)
        levels = apply_changes(levels, [change])


def action(store: SettingStore) -> Action:
    """Return the action for a driver's table."""
    return Action(partial(_perform, store))


def _perform(store: SettingStore, step: Step, context: ActionContext) -> None:
    change = step_arguments(step, Change)
    deadline = time.monotonic() + min(request_timeout(READ_BACK_S), context.timeout_s)
    store.write(change)
    while servers := store.unconfirmed(change):
        if time.monotonic() > deadline:
            raise OperationFailed(
                f"the change of {format_list(change.values, 3)} was accepted, but is not in effect on "
                f"{format_list(servers, 3)}",
                hint="Look for the reason in the logs of these servers. `bdops jobs undo` restores the old values.",
                code="SETTING_NOT_APPLIED",
            )
        context.waiting(f"{format_list(servers, 3)} to report the change")
        context.wait(PAUSE_S)


def effect(store: SettingStore) -> Destroys:
    """Return the action's declaration of losses."""

    def measure(query: LossQuery) -> list[Loss]:
        step = query.step
        earlier = _changes([other for other in query.job if other.id < step.id and other.component == step.component])
        return list(store.losses(step_arguments(step, Change), earlier))

    return Destroys("data that the new settings let the servers drop", measure)


def undo_targets(store: SettingStore, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Plan the return of each level to its value before these steps. A value that was changed since then is kept."""
    begun = [(step_arguments(step, Change), step) for step in steps if CHANGE_SETTINGS in step.acts]
    if not begun:
        return ()
    original: dict[tuple[str, str], str | None] = {}
    left_by_job: dict[tuple[str, str], tuple[str | None, ...]] = {}
    for change, step in begun:
        for key, value in change.values.items():
            original.setdefault((change.scope, key), change.previous[key])
            # An unfinished step may have been interrupted before its request was sent.
            is_open = not step.args.get(FINISHED)
            left_by_job[change.scope, key] = (value, change.previous[key]) if is_open else (value,)
    levels = store.read()
    wanted: dict[str, dict[str, str | None]] = {}
    kept: list[Target] = []
    for (scope, key), before in original.items():
        current = levels.get(scope, {}).get(key)
        if scope not in levels:
            kept += not_undone([f"{key} of {scope}"], "the server does not respond. Undo again when it does")
        elif any(store.is_same(key, current, value) for value in (before, *left_by_job[scope, key])):
            wanted.setdefault(scope, {})[key] = before
        else:
            why = f"it was changed to {describe_value(store, key, current)} after the job"
            kept += not_undone([f"{key} of {scope}"], why)
    return (*_ranked(_targets(store, order_changes(store, levels, wanted))), *kept)
