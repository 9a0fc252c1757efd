"""Nodes leave when their applications have ended, and come back: by the exclude files, and `refreshNodes`."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field
from functools import partial

from bdops.components.yarn import client, facts, gates
from bdops.components.yarn.facts import DRAINING, REGISTERED, Worker
from bdops.components.yarn.operations.containers import is_idle
from bdops.components.yarn.operations.exclude_files import CALL_S, files_of, names_in
from bdops.components.yarn.operations.restart import UNDRAIN, Nodes, taken_back
from bdops.components.yarn.state import ExcludeFile, YarnState
from bdops.core.model import Deployment, Instance
from bdops.core.plan import Step
from bdops.core.shell import command
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError, OperationFailed, StateUnknown
from bdops.jobs.drain import RemainingWork, wait_until_drained
from bdops.plugin.driver import ActionContext, Override
from bdops.transport.hadoop.hosts_file import add_exclusions, remove_exclusions
from bdops.transport.remote_text import change_text, read_text
from bdops.transport.ssh.pool import SshPool

KEY = "exclude entries"
"""In the ledger. The value is JSON: by ResourceManager, the path of its file and the names that a job has added."""
NEVER = -1
"""As YARN's timeout. bdops keeps the time itself, so that nothing is killed unless the operator says so."""
TAKEN_S = 30.0
"""For a node to change its state after the file was read: the ResourceManager does that by an event."""
OWN_END_S = 10.0
"""The ResourceManager ends the drain of an empty node at its next heartbeat, unless it has lost count."""


@dataclass(frozen=True, slots=True)
class Drainer:
    """`read` brings a fresh state with the servers, their settings, the nodes, and the exclude and include files."""

    pool: SshPool
    deployment: Deployment
    read: Callable[[], YarnState]
    turn: threading.Lock = field(default_factory=threading.Lock)
    """The steps of a wave change the files by turns: an entry that is not yet in force looks like somebody else's."""

    def drain(self, step: Step, context: ActionContext) -> None:
        """Returns when the nodes are out and their NodeManagers have ended. The drain holds while the job is paused."""
        instances = step_arguments(step, Nodes).nodes
        with self.turn:
            state = self.read()
            self._spare_other_drains(state, step, context)
            workers = self._begin(state, instances, step, context)
        if not workers:
            return
        name, rules = format_list(w.name for w in workers), self.deployment.settings.restart
        wait = partial(wait_until_drained, timeout_s=rules.drain_timeout_s, interval_s=rules.interval_s)
        if not wait(context, name, partial(self._left, instances, context)):
            self._force(instances)
        self._await(context, instances, lambda w: w.state in REGISTERED, "does not leave")
        if _reigns(self.read()) - _reigns(state):
            context.say(f"the active ResourceManager has changed meanwhile: that kills what still ran on {name}")
        # Let in again before it has ended, it would take containers that the stop then kills.
        self._await(context, instances, lambda w: w.own is not None and w.own.error is None, None)

    def _left(self, instances: Collection[str], context: ActionContext) -> RemainingWork:
        """Also ends a drain that waits for nothing.

        After a NodeManager's restart, the ResourceManager may count applications there long after they have ended
        (seen on 3.5.0). Its one timeout hits all nodes that drain, so all of them must be idle.
        """
        state = self.read()
        empty = empty_drains(state) if context.since_s > OWN_END_S else []
        if set(empty) & set(instances) and all(is_idle(i) for i in self.deployment.instances if i.name in empty):
            with self.turn:
                # Read last of all: who was put into the file meanwhile would be hit too.
                state = self.read()
                if empty_drains(state) == empty:
                    context.say("YARN waits for applications that have ended there: bdops ends the drain")
                    self._refresh(state, 0)
                    self._await(context, empty, lambda w: w.state == DRAINING, None)
                    state = self.read()
        return left(state, instances)

    def _spare_other_drains(self, state: YarnState, step: Step, context: ActionContext) -> None:
        """A drain for a restart is taken back at its end. So it must be this job's own."""
        is_ours = any(context.has_override(_where(step, manager), KEY) for manager in self.deployment.instances)
        if not is_ours and (out := taken_back(state, step)) and not context.accepts(gates.DRAIN_RUNS):
            raise OperationFailed(
                f"somebody else has taken {format_list(out)} out of service, and its restart would take that back",
                hint=f"`bdops jobs abort`, and restart the others; or resume with --accept-risk {gates.DRAIN_RUNS}",
                code="YARN_DRAIN_RUNS",
            )

    def _begin(self, state: YarnState, instances: Collection[str], step: Step, context: ActionContext) -> list[Worker]:
        """Returns those that drain now."""
        chosen = _workers(state, instances)
        workers = [w for w in chosen if w.node and w.state in REGISTERED]
        if not context.accepts(gates.UNREAD):
            if state.nodes is None:
                raise StateUnknown(f"the nodes are not known: {state.unread.get('nodes')}", hint="bdops yarn status")
            # So it is just after a failover.
            if new := [w.name for w in chosen if w.node is None and w.own and w.own.error is None]:
                raise StateUnknown(f"{format_list(new)} runs, and has not registered", hint="bdops yarn nodes")
        if why := facts.why_no_drain(state):
            if any(w.node and w.node.containers != 0 for w in workers) and not context.accepts(gates.WORK_LOST):
                raise OperationFailed(f"it cannot be drained: {why}", hint="bdops yarn status", code="YARN_NO_DRAIN")
            context.say(f"not drained: {why}")
            return []
        if away := [w.name for w in chosen if w.state not in (*REGISTERED, facts.DRAINED)]:
            context.say(f"not drained: {format_list(away)} is not registered, and may take work when it comes back")
        if not workers:
            return []
        if not context.accepts(gates.EXCLUDE_DIFFERS):
            _spare_bystanders(state, instances)
            _require_included(state, _others_at_work(state, instances), "would leave when it is read")
            if UNDRAIN in step.acts:
                _require_included(state, workers, "would not be let in again after its drain")
        self._exclude(state, workers, step, context)
        self._refresh(state, NEVER)
        self._await(context, instances, lambda w: w.state in ("RUNNING", "UNHEALTHY"), "does not begin to drain")
        return workers

    def _exclude(self, state: YarnState, workers: Sequence[Worker], step: Step, context: ActionContext) -> None:
        """Write them into all files, by the name that YARN has for them. It minds capitals."""
        ours = []
        for manager, path in self._reachable(state, context):
            there = set(names_in(read_text(self.pool, manager, path, timeout_s=CALL_S)))
            if new := [w.node.host for w in workers if w.node and w.node.host.lower() not in there]:
                ours.append((manager, path, new))
        # An entry in the ledger for each file: a resume that finds one file written must not forget that one.
        for manager, path, new in ours:
            where, value = _where(step, manager), {manager.name: (path, [n.lower() for n in new])}
            context.record_override(where, KEY, previous=None, value=json.dumps(value))
            context.keep(where, KEY)
        for manager, path, new in ours:
            change_text(
                self.pool, manager, path, partial(add_exclusions, datanodes=new, combined=False), timeout_s=CALL_S
            )

    def _force(self, instances: Collection[str]) -> None:
        state = self.read()
        if why := why_not_forced(state, instances):
            raise OperationFailed(
                f"what is left was not killed, as YARN has one timeout for all nodes in the exclude file: {why}",
                hint="wait for the other nodes, or undrain them; or end the applications with `bdops yarn kill`",
                code="YARN_DRAIN_RUNS",
            )
        self._refresh(state, 0)

    def undrain(self, step: Step, context: ActionContext) -> None:
        """Take the nodes out of all files, whoever has put them there."""
        with self.turn:
            self._undrain(self.read(), step_arguments(step, Nodes).nodes, context)

    def _undrain(self, state: YarnState, instances: Collection[str], context: ActionContext) -> None:
        if state.nodes is None and facts.actives(state):
            raise StateUnknown(f"the nodes are not known: {state.unread.get('nodes')}", hint="bdops yarn status")
        workers = _workers(state, instances)
        names = frozenset[str]().union(*(w.spellings for w in workers))
        is_listed = any(names.intersection(file.names) for file in state.excluded or ())
        # A run that was killed may have changed the files, and not had them read.
        was_listed = is_listed or (context.attempt > 1 and facts.why_no_drain(state) is None)
        is_out = any(may_be_shut_out(w, was_listed=was_listed) for w in workers)
        if is_out and not context.accepts(gates.EXCLUDE_DIFFERS):
            _require_included(state, [w for w in workers if w.state in (DRAINING, facts.DRAINED)], "would stay out")
            _require_included(state, _others_at_work(state, instances), "would leave when it is read")
        if not is_out and not is_listed:
            for file in (file for file in state.excluded or () if file.error):
                context.say(f"the exclude file of {facts.short(file.instance)} was not looked at: {file.error}")
            return
        if why := facts.why_no_drain(state):
            raise OperationFailed(f"it cannot be undrained: {why}", hint="bdops yarn status", code="YARN_NO_DRAIN")
        if is_out:
            _spare_bystanders(state, instances)
            if error := _include_error(state):
                context.say(f"the include file is read too, and was not looked at: {error}")
        for manager, path in self._reachable(state, context):
            change_text(self.pool, manager, path, partial(remove_exclusions, names=names), timeout_s=CALL_S)
        # The file is read whole: not where no node needs that.
        if is_out:
            self._refresh(state, NEVER)
            self._await(context, instances, lambda w: w.state == DRAINING, "goes on draining")

    def restore(self, override: Override) -> str | None:
        """Take out what a job has put into the files, and nothing else."""
        known = {i.name: i for i in self.deployment.instances}
        entries = json.loads(override.value or "{}")
        for name in entries.keys() & known.keys():
            path, ours = entries[name]
            change_text(self.pool, known[name], path, partial(remove_exclusions, names=ours), timeout_s=CALL_S)
        # One that becomes active reads its file.
        added = {name for _, ours in entries.values() for name in ours}
        if facts.actives(state := self.read()) and _is_read_again(state, added):
            self._refresh(state, NEVER)
        gone = sorted(entries.keys() - known.keys())
        return f"{format_list(gone)} is not in the inventory any more" if gone else None

    def _reachable(self, state: YarnState, context: ActionContext) -> Iterable[tuple[Instance, str]]:
        """The files, less those on the dead host of a ResourceManager that is down."""
        down = {m.instance for m in state.managers or () if m.error}
        lost = {f.instance: f.error for f in state.excluded or () if f.error and f.instance in down}
        for name, why in lost.items():
            context.say(f"the exclude file of {name} stays as it is: {why}. Make it equal before that one starts")
        return [(manager, path) for manager, path in files_of(self.deployment, state) if manager.name not in lost]

    def _refresh(self, state: YarnState, wait_s: int) -> None:
        active = {m.instance for m in facts.actives(state)}
        if not active:
            raise StateUnknown(YarnState.NO_LEADER, hint="bdops yarn status")
        manager = next(i for i in self.deployment.instances if i.name in active)
        try:
            client.refresh_nodes(manager, wait_s=wait_s, timeout_s=CALL_S)
        except BdopsError as e:
            e.hint = e.hint or "is `admin_port` right in the inventory? `bdops doctor connect` tells"
            raise

    def _await(
        self, context: ActionContext, instances: Collection[str], still: Callable[[Worker], bool], failure: str | None
    ) -> None:
        """Wait a little until none of the nodes is `still` so. Raises OperationFailed where there is a `failure`."""
        until_s = context.since_s + TAKEN_S
        while True:
            state = self.read()
            those = [w for w in _workers(state, instances) if still(w) or state.nodes is None]
            if not those:
                return
            if context.since_s < until_s:
                context.wait(self.deployment.settings.restart.interval_s)
            elif failure is None:
                return
            else:
                raise OperationFailed(
                    f"{format_list(w.name for w in those)} {failure}, though the ResourceManager has read "
                    f"its exclude file",
                    hint="its log says which file it has read. Does that have the node by another name?",
                    code="YARN_EXCLUDE_FILE",
                )


def _where(step: Step, manager: Instance) -> str:
    """In the ledger: a step's entries in one file."""
    return f"{step.name} on {manager.host.name}"


def _workers(state: YarnState, instances: Collection[str]) -> list[Worker]:
    return [w for w in facts.workers(state) if w.instance in instances]


def _reigns(state: YarnState) -> set[tuple[str, object]]:
    return {(m.instance, m.started_at) for m in facts.actives(state)}


def may_be_shut_out(worker: Worker, *, was_listed: bool) -> bool:
    """Whether the ResourceManager must read its file to let it work. One that was away when excluded stays LOST."""
    return worker.state in (DRAINING, facts.DRAINED) or (was_listed and worker.state not in REGISTERED)


def _active_files(state: YarnState) -> list[ExcludeFile]:
    active = {m.instance for m in facts.actives(state)}
    return [file for file in state.excluded or () if file.instance in active]


def bystanders(state: YarnState, instances: Collection[str]) -> list[str]:
    """Other nodes that work, and would leave if the active ResourceManager read its files now. Pure."""
    others = _others_at_work(state, instances)
    return list(dict.fromkeys(w.name for w in (*_excluded(state, others), *facts.not_included(state, others))))


def _excluded(state: YarnState, workers: Sequence[Worker]) -> list[Worker]:
    names = {name for file in _active_files(state) for name in file.names}
    return [w for w in workers if w.spellings & names]


def _others_at_work(state: YarnState, instances: Collection[str]) -> list[Worker]:
    return [w for w in facts.workers(state) if w.state in ("RUNNING", "UNHEALTHY") and w.instance not in instances]


def _include_error(state: YarnState) -> str | None:
    return next(filter(None, (facts.include_file(state, m.instance).error for m in facts.actives(state))), None)


def _require_included(state: YarnState, workers: Sequence[Worker], harm: str) -> None:
    """bdops does not change the include file: who may join is for the operator to say."""
    if lacking := [w.node.host for w in facts.not_included(state, workers) if w.node]:
        path = facts.include_paths(state).get(facts.actives(state)[0].instance) or "that file"
        raise OperationFailed(
            f"the include file lacks {format_list(lacking)}, which {harm}. Nothing was changed",
            hint=f"add that to {path} on each ResourceManager, spelt just so, then `bdops jobs resume`.\nIf it is "
            f"there by an address that bdops does not know, resume with --accept-risk {gates.EXCLUDE_DIFFERS}",
            code="YARN_EXCLUDE_FILE",
        )


def _spare_bystanders(state: YarnState, instances: Collection[str]) -> None:
    if others := [w.name for w in _excluded(state, _others_at_work(state, instances))]:
        raise OperationFailed(
            f"the exclude file also has {format_list(others)}, which would leave when it is read. Nothing was changed",
            hint=f"remove that entry, or `{command('bdops yarn undrain', *others[:3])}`",
            code="YARN_EXCLUDE_FILE",
        )


def _is_read_again(state: YarnState, added: Collection[str]) -> bool:
    """Whether to have the files read without these names. Raises OperationFailed where they must be, and may not."""
    ours = [w for w in facts.workers(state) if w.spellings.intersection(added)]
    others = bystanders(state, [w.instance for w in ours if w.instance])
    if others and any(may_be_shut_out(w, was_listed=True) for w in ours):
        raise OperationFailed(
            f"{format_list(w.name for w in ours)} stays out: {format_list(others)} would leave if the "
            f"ResourceManager read its "
            "exclude and include files now",
            hint="mend these files on each ResourceManager, then run this command again",
            code="YARN_EXCLUDE_FILE",
        )
    return not others


def why_not_forced(state: YarnState, instances: Collection[str]) -> str | None:
    """Why a timeout of 0 might kill the containers of other nodes than these; None when it would not. Pure."""
    if state.nodes is None:
        return f"the nodes are not known ({state.unread.get('nodes', 'not read')})"
    if not _active_files(state):
        return "the file is not known (the active ResourceManager does not tell which it is)"
    if error := next((file.error for file in _active_files(state) if file.error), None):
        return f"the file is not known ({error})"
    if error := _include_error(state):
        return f"the include file is not known ({error})"
    others = [w.name for w in facts.workers(state) if w.state == DRAINING and w.instance not in instances]
    others += bystanders(state, instances)
    return f"it would kill the containers of {format_list(others)} too" if others else None


def empty_drains(state: YarnState) -> list[str]:
    """The instances that a timeout of 0 would hit, if none has a container and all are known; else none. Pure."""
    draining = [w for w in facts.workers(state) if w.state == DRAINING]
    empty = [w.instance for w in draining if w.instance and w.node and w.node.containers == 0]
    return [] if why_not_forced(state, empty) else empty


def left(state: YarnState, instances: Collection[str]) -> RemainingWork:
    """What keeps these nodes from leaving. Pure."""
    if state.nodes is None:
        return RemainingWork(None, state.unread.get("nodes", "not read"))
    workers = _workers(state, instances)
    if unknown := [w.name for w in workers if w.node is None and not w.ended]:
        return RemainingWork(None, f"the ResourceManager does not know {format_list(unknown)}")
    if back := [w.name for w in workers if w.state == "RUNNING"]:
        return RemainingWork(None, f"{format_list(back)} works again: somebody has changed the exclude file")
    nodes = [w.node for w in workers if w.node and w.state in REGISTERED]
    containers = sum(node.containers or 0 for node in nodes)
    words = plural(containers, "container") if containers else "files of applications that ran there and go on"
    return RemainingWork(containers + len(nodes), words)
