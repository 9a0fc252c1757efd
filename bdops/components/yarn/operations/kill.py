"""An application is killed: the step, and its act."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from urllib.parse import quote

from bdops.components.yarn import client, facts
from bdops.components.yarn.checks.app_pending import memory
from bdops.components.yarn.checks.app_running import how_far, lost_with
from bdops.components.yarn.state import YarnState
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
class Killing:
    application: str
    reason: str = ""


def targets(state: YarnState, ids: Sequence[str], reason: str) -> Iterator[Target]:
    """One for each, with whose it is and what is lost. Raises UsageError for one that does not run, StateUnknown."""
    if state.apps is None:
        raise StateUnknown(f"the applications are not known: {state.unread.get('apps')}", hint="bdops yarn status")
    apps = {app.id: app for app in state.apps}
    for fromkey in dict.fromkeys(ids):
        if (app := apps.get(fromkey)) is None:
            named = [a.id for a in state.apps if a.name == fromkey]
            raise UsageError(
                f"no application {fromkey} runs or waits; it may have ended",
                hint=f"name it by its id: {' or '.join(named[:3])}" if named else "bdops yarn apps",
            )
        age = "" if app.age_s is None else f" for {format_duration(app.age_s)}"
        size = f", {plural(app.containers, 'container')} with {memory(app.used_mb or 0)}" if app.containers else ""
        yield Target(
            name=f"kill {app.id}",
            acts=(KILL,),
            role=KILL,
            note=f"{app.name} of {app.user} in {app.queue}: {app.state.lower()}{age}{size}"
            f"{how_far(app)}{lost_with(app)}",
            args=as_json(Killing(application=app.id, reason=reason)),
        )


def kill(managers: Sequence[Instance], state: YarnState, step: Step, context: ActionContext) -> None:
    """Ask until it has ended: the answer tells its state, and to ask again does no harm."""
    wish = step_arguments(step, Killing)
    if state.apps is not None and all(app.id != wish.application for app in state.apps):
        # A ResourceManager answers 404 once it has forgotten an application.
        context.say(f"{wish.application} has ended already")
        return
    active = {m.instance for m in facts.actives(state)}
    manager = next((i for i in managers if i.name in active), None)
    if manager is None:
        raise StateUnknown(YarnState.NO_LEADER, hint="bdops yarn status")
    path = f"{client.CLUSTER}/apps/{quote(wish.application, safe='')}/state"
    body = {"state": "KILLED", **({"diagnostics": wish.reason} if wish.reason else {})}
    with connections.web(manager, timeout_s=CALL_S) as web:
        while True:
            try:
                now = client.answer(web, path, method="PUT", body=body)["state"]
            except NotAuthorised as e:
                e.hint = "the inventory's user must own the application, administer its queue, or be in yarn.admin.acl"
                raise
            if now in ENDED:
                break
            if context.timeout_s <= 0:
                raise OperationFailed(
                    f"{wish.application} is still {now}",
                    hint="the ResourceManager must store its end first: `bdops yarn check`",
                    code="YARN_NOT_KILLED",
                )
            context.wait(0.3)
    if now != "KILLED":
        context.say(f"{wish.application} had ended by itself: {now}")
