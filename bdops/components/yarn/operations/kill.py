"""Plans and runs `bdops yarn kill`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from urllib.parse import quote

from bdops.checks.advice import Advice
from bdops.components.yarn import client, facts
from bdops.components.yarn.checks.app_pending import format_mb
from bdops.components.yarn.state import App, YarnState
from bdops.core.model import Instance
from bdops.core.plan import Step, Target
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_duration, plural
from bdops.errors import NotAuthorised, OperationFailed, StateUnknown, UsageError
from bdops.plugin.driver import ActionContext
from bdops.transport.hadoop import connections

KILL = "kill"
ENDED = ("KILLED", "FAILED", "FINISHED")
CALL_S = 20.0


@dataclass(frozen=True, slots=True, kw_only=True)
class KillArgs:
    application: str
    reason: str = ""


def targets(state: YarnState, ids: Sequence[str], reason: str) -> Iterator[Target]:
    """Yield a step for each application. Raises UsageError for one that is not running or waiting."""
    if state.apps is None:
        raise StateUnknown(f"the applications are unknown: {state.unread.get('apps')}", hint="bdops yarn status")
    apps = {app.id: app for app in state.apps}
    for app_id in dict.fromkeys(ids):
        if (app := apps.get(app_id)) is None:
            named = [a.id for a in state.apps if a.name == app_id]
            raise UsageError(
                f"no application {app_id} is running or waiting; it may have ended",
                hint=f"Use its ID: {' or '.join(named[:3])}" if named else "bdops yarn apps",
            )
        args = as_json(KillArgs(application=app.id, reason=reason))
        yield Target(name=f"kill {app.id}", acts=(KILL,), role=KILL, note=_describe(app), args=args)


def _describe(app: App) -> str:
    age = "" if app.age_s is None else f" for {format_duration(app.age_s)}"
    size = app.containers and f"{plural(app.containers, 'container')} with {format_mb(app.used_mb or 0)}"
    details = ", ".join(part for part in (f"{app.state.lower()}{age}", size, facts.describe_progress(app)) if part)
    note, warning = f"{app.name} of {app.user} in {app.queue}: {details}", _kill_warning(app)
    return f"{note}. {warning.render()}" if warning else note


def kill(managers: Sequence[Instance], state: YarnState, step: Step, context: ActionContext) -> None:
    """Repeat the request until the application has ended. It is idempotent, and returns the current state."""
    args = step_arguments(step, KillArgs)
    if state.apps is not None and all(app.id != args.application for app in state.apps):
        # A ResourceManager returns 404 once it has forgotten an application.
        context.say(f"{args.application} has ended already")
        return
    active = {m.instance for m in facts.active_managers(state)}
    manager = next((i for i in managers if i.name in active), None)
    if manager is None:
        raise StateUnknown(YarnState.NO_LEADER, hint="bdops yarn status")
    path = f"{client.CLUSTER}/apps/{quote(args.application, safe='')}/state"
    body = {"state": "KILLED", **({"diagnostics": args.reason} if args.reason else {})}
    with connections.web(manager, timeout_s=CALL_S) as web:
        while True:
            try:
                app_state = client.request_json(web, path, method="PUT", body=body)["state"]
            except NotAuthorised as e:
                e.hint = "The inventory's user must own the application, administer its queue, or be in yarn.admin.acl."
                raise
            if app_state in ENDED:
                break
            if context.timeout_s <= 0:
                raise OperationFailed(
                    f"{args.application} is still {app_state}",
                    hint="The ResourceManager must store the result first. Run `bdops yarn check`.",
                    code="YARN_NOT_KILLED",
                )
            context.wait(0.3)
    if app_state != "KILLED":
        context.say(f"{args.application} had already ended: {app_state}")


def _kill_warning(app: App) -> Advice | None:
    """Return what an operator must know before killing this application."""
    if app.state != "RUNNING":
        return Advice("yarn.kill.needs_state_store") if app.state == "NEW_SAVING" else None
    if facts.is_launcher(app):
        return Advice("yarn.kill.launcher")
    if "FLINK" in app.kind.upper():
        return Advice("yarn.kill.flink")
    if app.kind.upper() == "YARN-SERVICE":
        return Advice("yarn.kill.service")
    return Advice("yarn.kill.hive_session") if app.name.startswith("HIVE-") else None
