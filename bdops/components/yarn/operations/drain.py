"""Drains and undrains nodes by editing the exclude files and calling `refreshNodes`."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field
from functools import partial

from bdops.components.yarn import client, facts, gates
from bdops.components.yarn.facts import DRAINING, REGISTERED, Worker
from bdops.components.yarn.operations.containers import is_idle
from bdops.components.yarn.operations.exclude_files import CALL_S, exclude_file_locations, parse_exclude_file
from bdops.components.yarn.operations.restart import UNDRAIN, DrainArgs, readmitted_nodes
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
"""The ledger key. Its JSON value maps a ResourceManager to the path of its file and the names that the job added."""
NEVER = -1
"""The timeout that YARN is given. bdops keeps the deadline itself, so that nothing is killed without consent."""
STATE_CHANGE_S = 30.0
"""The time for a node to change state after a refresh, which the ResourceManager handles asynchronously."""
EMPTY_DRAIN_S = 10.0
"""The ResourceManager normally finishes the drain of an empty node at its next heartbeat."""


@dataclass(frozen=True, slots=True)
class Drainer:
    """Runs the drain and undrain actions. `read` returns a fresh state, including the exclude and include files."""

    pool: SshPool
    deployment: Deployment
    read: Callable[[], YarnState]
    lock: threading.Lock = field(default_factory=threading.Lock)
    """The steps of a wave edit the files one at a time, because an entry that is not yet in force looks foreign."""

    def drain(self, step: Step, context: ActionContext) -> None:
        """Return when the nodes are decommissioned and have exited.

        The drain stays in force while the job is paused.
        """
        instances = step_arguments(step, DrainArgs).nodes
        with self.lock:
            state = self.read()
            self._require_own_drain(state, step, context)
            workers = self._begin(state, instances, step, context)
        if not workers:
            return
        name, rules = format_list(w.name for w in workers), self.deployment.settings.restart
        wait = partial(wait_until_drained, timeout_s=rules.drain_timeout_s, interval_s=rules.interval_s)
        if not wait(context, name, partial(self._remaining_work, instances, context)):
            self._force(instances)
        self._await(context, instances, lambda w: w.state in REGISTERED, "has not left")
        if _active_terms(self.read()) - _active_terms(state):
            context.say(
                f"the active ResourceManager changed during the drain, which killed the remaining containers on {name}"
            )
        # If it were readmitted before it exits, it would take containers that the stop then kills.
        self._await(context, instances, lambda w: w.own is not None and w.own.error is None, None)

    def _remaining_work(self, instances: Collection[str], context: ActionContext) -> RemainingWork:
        """Return the remaining work, and finish a drain that waits for nothing.

        After a NodeManager's restart, the ResourceManager may count applications there long after they have ended (seen
        on 3.5.0). Its timeout applies to all draining nodes, so all of them must be idle.
        """
        state = self.read()
        empty = empty_drains(state) if context.since_s > EMPTY_DRAIN_S else []
        if set(empty) & set(instances) and all(is_idle(i) for i in self.deployment.instances if i.name in empty):
            with self.lock:
                # Read again just before the refresh, which would also hit a node that was excluded meanwhile.
                state = self.read()
                if empty_drains(state) == empty:
                    context.say("YARN waits for applications that have already ended; finishing the drain")
                    self._refresh(state, 0)
                    self._await(context, empty, lambda w: w.state == DRAINING, None)
                    state = self.read()
        return remaining_work(state, instances)

    def _require_own_drain(self, state: YarnState, step: Step, context: ActionContext) -> None:
        """A restart undoes its drain afterwards, so the drain must belong to this job."""
        is_ours = any(context.has_override(_ledger_object(step, manager), KEY) for manager in self.deployment.instances)
        if not is_ours and (out := readmitted_nodes(state, step)) and not context.accepts(gates.DRAIN_RUNS):
            raise OperationFailed(
                f"somebody else has taken {format_list(out)} out of service, and its restart would undo that",
                hint=f"Run `bdops jobs abort` and restart the other nodes, or resume with --accept-risk "
                f"{gates.DRAIN_RUNS}.",
                code="YARN_DRAIN_RUNS",
            )

    def _begin(self, state: YarnState, instances: Collection[str], step: Step, context: ActionContext) -> list[Worker]:
        """Start the drain, and return the nodes that are now draining."""
        selected = facts.workers_of(state, instances)
        workers = [w for w in selected if w.node and w.state in REGISTERED]
        if not context.accepts(gates.UNREAD):
            _require_known(state, selected)
        if why := facts.drain_obstacle(state):
            if any(w.node and w.node.containers != 0 for w in workers) and not context.accepts(gates.WORK_LOST):
                raise OperationFailed(f"it cannot be drained: {why}", hint="bdops yarn status", code="YARN_NO_DRAIN")
            context.say(f"not drained: {why}")
            return []
        if away := [w.name for w in selected if w.state not in (*REGISTERED, facts.DRAINED)]:
            context.say(f"not drained: {format_list(away)} is not registered, and may take work when it comes back")
        if not workers:
            return []
        if not context.accepts(gates.EXCLUDE_DIFFERS):
            _require_no_bystanders(state, instances)
            _require_included(state, _other_working_nodes(state, instances), "would be shut down by a refresh")
            if UNDRAIN in step.acts:
                _require_included(state, workers, "would not be readmitted after its drain")
        self._exclude(state, workers, step, context)
        self._refresh(state, NEVER)
        self._await(context, instances, lambda w: w.state in gates.WORKING, "has not started to drain")
        return workers

    def _exclude(self, state: YarnState, workers: Sequence[Worker], step: Step, context: ActionContext) -> None:
        """Add the nodes to every exclude file, under their exact name in YARN, which is case-sensitive."""
        added_entries = []
        for manager, path in self._reachable(state, context):
            listed = set(parse_exclude_file(read_text(self.pool, manager, path, timeout_s=CALL_S)))
            if new := [w.node.host for w in workers if w.node and w.node.host.lower() not in listed]:
                added_entries.append((manager, path, new))
        # Each file has its own ledger entry, so that a resume does not forget a file that is already written.
        for manager, path, new in added_entries:
            where, value = _ledger_object(step, manager), {manager.name: (path, [n.lower() for n in new])}
            context.record_override(where, KEY, previous=None, value=json.dumps(value))
            context.keep(where, KEY)
        for manager, path, new in added_entries:
            change_text(
                self.pool, manager, path, partial(add_exclusions, datanodes=new, combined=False), timeout_s=CALL_S
            )

    def _force(self, instances: Collection[str]) -> None:
        state = self.read()
        if why := force_obstacle(state, instances):
            raise OperationFailed(
                f"the remaining containers were not killed, because YARN's timeout applies to all excluded "
                f"nodes: {why}",
                hint="Wait for the other nodes or undrain them, or end the applications with `bdops yarn kill`.",
                code="YARN_DRAIN_RUNS",
            )
        self._refresh(state, 0)

    def undrain(self, step: Step, context: ActionContext) -> None:
        """Remove the nodes from every exclude file, whoever added them."""
        with self.lock:
            self._undrain(self.read(), step_arguments(step, DrainArgs).nodes, context)

    def _undrain(self, state: YarnState, instances: Collection[str], context: ActionContext) -> None:
        if state.nodes is None and facts.active_managers(state):
            raise StateUnknown(f"the nodes are unknown: {state.unread.get('nodes')}", hint="bdops yarn status")
        workers = facts.workers_of(state, instances)
        names = frozenset[str]().union(*(w.aliases for w in workers))
        is_listed = any(names.intersection(file.names) for file in state.excluded or ())
        # A killed run may have changed the files without refreshing.
        was_listed = is_listed or (context.attempt > 1 and facts.drain_obstacle(state) is None)
        is_out = any(needs_refresh(w, was_listed=was_listed) for w in workers)
        if is_out and not context.accepts(gates.EXCLUDE_DIFFERS):
            _require_included(
                state, [w for w in workers if w.state in (DRAINING, facts.DRAINED)], "would stay excluded"
            )
            _require_included(state, _other_working_nodes(state, instances), "would be shut down by a refresh")
        if is_out or is_listed:
            self._readmit(state, instances, names, context, refresh=is_out)
            return
        for file in (file for file in state.excluded or () if file.error):
            context.say(f"the exclude file of {facts.short_name(file.instance)} could not be read: {file.error}")

    def _readmit(
        self,
        state: YarnState,
        instances: Collection[str],
        names: frozenset[str],
        context: ActionContext,
        *,
        refresh: bool,
    ) -> None:
        """Remove the names from the files. A refresh applies the whole files, so it is done only if a node needs it."""
        if why := facts.drain_obstacle(state):
            raise OperationFailed(f"it cannot be undrained: {why}", hint="bdops yarn status", code="YARN_NO_DRAIN")
        if refresh:
            _require_no_bystanders(state, instances)
            if error := _include_error(state):
                context.say(f"the refresh also applies the include file, which could not be read: {error}")
        for manager, path in self._reachable(state, context):
            change_text(self.pool, manager, path, partial(remove_exclusions, names=names), timeout_s=CALL_S)
        if refresh:
            self._refresh(state, NEVER)
            self._await(context, instances, lambda w: w.state == DRAINING, "is still draining")

    def restore(self, override: Override) -> str | None:
        """Remove only the entries that a job has added."""
        known = {i.name: i for i in self.deployment.instances}
        entries = json.loads(override.value or "{}")
        for name in entries.keys() & known.keys():
            path, added_entries = entries[name]
            change_text(self.pool, known[name], path, partial(remove_exclusions, names=added_entries), timeout_s=CALL_S)
        # Without an active ResourceManager no refresh is needed: the next one reads its file.
        added_names = {name for _, added_entries in entries.values() for name in added_entries}
        if facts.active_managers(state := self.read()) and _should_refresh(state, added_names):
            self._refresh(state, NEVER)
        gone = sorted(entries.keys() - known.keys())
        return f"{format_list(gone)} is not in the inventory any more" if gone else None

    def _reachable(self, state: YarnState, context: ActionContext) -> Iterable[tuple[Instance, str]]:
        """Return the exclude files, except those on the unreachable host of a stopped ResourceManager."""
        down = {m.instance for m in state.managers or () if m.error}
        lost = {f.instance: f.error for f in state.excluded or () if f.error and f.instance in down}
        for name, why in lost.items():
            context.say(f"the exclude file of {name} is unchanged: {why}. Update it before that server starts")
        return [
            (manager, path)
            for manager, path in exclude_file_locations(self.deployment, state)
            if manager.name not in lost
        ]

    def _refresh(self, state: YarnState, wait_s: int) -> None:
        active = {m.instance for m in facts.active_managers(state)}
        if not active:
            raise StateUnknown(YarnState.NO_LEADER, hint="bdops yarn status")
        manager = next(i for i in self.deployment.instances if i.name in active)
        try:
            client.refresh_nodes(manager, wait_s=wait_s, timeout_s=CALL_S)
        except BdopsError as e:
            e.hint = e.hint or "Check `admin_port` in the inventory with `bdops doctor connect`."
            raise

    def _await(
        self, context: ActionContext, instances: Collection[str], still: Callable[[Worker], bool], failure: str | None
    ) -> None:
        """Wait briefly until `still` holds for no node. On timeout, raise OperationFailed if `failure` is given."""
        until_s = context.since_s + STATE_CHANGE_S
        while True:
            state = self.read()
            remaining = [w for w in facts.workers_of(state, instances) if still(w) or state.nodes is None]
            if not remaining:
                return
            if context.since_s < until_s:
                context.wait(self.deployment.settings.restart.interval_s)
            elif failure is None:
                return
            else:
                raise OperationFailed(
                    f"{format_list(w.name for w in remaining)} {failure}, though the ResourceManager has read "
                    f"its exclude file",
                    hint="Check in its log which file it read, and whether that lists the node under another name.",
                    code="YARN_EXCLUDE_FILE",
                )


def _ledger_object(step: Step, manager: Instance) -> str:
    """Return the ledger object for a step's entries in one file."""
    return f"{step.name} on {manager.host.name}"


def _require_known(state: YarnState, workers: Sequence[Worker]) -> None:
    if state.nodes is None:
        raise StateUnknown(f"the nodes are unknown: {state.unread.get('nodes')}", hint="bdops yarn status")
    # This is the case just after a failover.
    if unregistered := [w.name for w in workers if w.node is None and w.own and w.own.error is None]:
        raise StateUnknown(f"{format_list(unregistered)} runs, but has not registered", hint="bdops yarn nodes")


def _active_terms(state: YarnState) -> set[tuple[str, object]]:
    return {(m.instance, m.started_at) for m in facts.active_managers(state)}


def needs_refresh(worker: Worker, *, was_listed: bool) -> bool:
    """Return whether the node needs a refresh to work again. A node that was down when excluded stays LOST."""
    return worker.state in (DRAINING, facts.DRAINED) or (was_listed and worker.state not in REGISTERED)


def _active_files(state: YarnState) -> list[ExcludeFile]:
    active = {m.instance for m in facts.active_managers(state)}
    return [file for file in state.excluded or () if file.instance in active]


def bystanders(state: YarnState, instances: Collection[str]) -> list[str]:
    """Return the other working nodes that a refresh would shut down."""
    others = _other_working_nodes(state, instances)
    return list(dict.fromkeys(w.name for w in (*_excluded(state, others), *facts.not_included(state, others))))


def _excluded(state: YarnState, workers: Sequence[Worker]) -> list[Worker]:
    names = {name for file in _active_files(state) for name in file.names}
    return [w for w in workers if w.aliases & names]


def _other_working_nodes(state: YarnState, instances: Collection[str]) -> list[Worker]:
    return [w for w in facts.workers(state) if w.state in ("RUNNING", "UNHEALTHY") and w.instance not in instances]


def _include_error(state: YarnState) -> str | None:
    return next(filter(None, (facts.include_file(state, m.instance).error for m in facts.active_managers(state))), None)


def _require_included(state: YarnState, workers: Sequence[Worker], harm: str) -> None:
    """bdops does not edit the include file: the operator decides which nodes may join."""
    if lacking := [w.node.host for w in facts.not_included(state, workers) if w.node]:
        path = facts.include_paths(state).get(facts.active_managers(state)[0].instance) or "that file"
        raise OperationFailed(
            f"the include file lacks {format_list(lacking)}, which {harm}. Nothing was changed",
            hint=f"Add the exact name to {path} on every ResourceManager, then run `bdops jobs resume`. If the file "
            f"lists it by another address, resume with --accept-risk {gates.EXCLUDE_DIFFERS}.",
            code="YARN_EXCLUDE_FILE",
        )


def _require_no_bystanders(state: YarnState, instances: Collection[str]) -> None:
    if others := [w.name for w in _excluded(state, _other_working_nodes(state, instances))]:
        raise OperationFailed(
            f"the exclude file also has {format_list(others)}, which would be shut down by a refresh. "
            f"Nothing was changed",
            hint=f"Remove that entry with `{command('bdops yarn undrain', *others[:3])}`.",
            code="YARN_EXCLUDE_FILE",
        )


def _should_refresh(state: YarnState, added: Collection[str]) -> bool:
    """Return whether to refresh after removing these names. Raise OperationFailed if that is needed but unsafe."""
    added_entries = [w for w in facts.workers(state) if w.aliases.intersection(added)]
    others = bystanders(state, [w.instance for w in added_entries if w.instance])
    if others and any(needs_refresh(w, was_listed=True) for w in added_entries):
        raise OperationFailed(
            f"{format_list(w.name for w in added_entries)} stays excluded, because a refresh would shut "
            f"down {format_list(others)}",
            hint="Correct the exclude and include files on every ResourceManager, then run this command again.",
            code="YARN_EXCLUDE_FILE",
        )
    return not others


def force_obstacle(state: YarnState, instances: Collection[str]) -> str | None:
    """Return why a timeout of 0 might kill containers on other nodes, or None if it cannot."""
    if state.nodes is None:
        return f"the nodes are unknown ({state.unread.get('nodes', 'not read')})"
    if not _active_files(state):
        return "the file is unknown (the active ResourceManager does not report its path)"
    if error := next((file.error for file in _active_files(state) if file.error), None):
        return f"the file is unknown ({error})"
    if error := _include_error(state):
        return f"the include file is unknown ({error})"
    others = [w.name for w in facts.workers(state) if w.state == DRAINING and w.instance not in instances]
    others += bystanders(state, instances)
    return f"it would kill the containers of {format_list(others)} too" if others else None


def empty_drains(state: YarnState) -> list[str]:
    """Return the draining instances if all are known and have no containers, and otherwise []."""
    draining = [w for w in facts.workers(state) if w.state == DRAINING]
    empty = [w.instance for w in draining if w.instance and w.node and w.node.containers == 0]
    return [] if force_obstacle(state, empty) else empty


def remaining_work(state: YarnState, instances: Collection[str]) -> RemainingWork:
    """Return the work that keeps these nodes from finishing their drain."""
    if state.nodes is None:
        return RemainingWork(None, state.unread.get("nodes", "not read"))
    workers = facts.workers_of(state, instances)
    if unknown := [w.name for w in workers if w.node is None and not w.ended]:
        return RemainingWork(None, f"the ResourceManager does not know {format_list(unknown)}")
    if back := [w.name for w in workers if w.state == "RUNNING"]:
        return RemainingWork(None, f"{format_list(back)} is running again: somebody has changed the exclude file")
    nodes = [w.node for w in workers if w.node and w.state in REGISTERED]
    containers = sum(node.containers or 0 for node in nodes)
    description = plural(containers, "container") if containers else "files of applications that are still running"
    return RemainingWork(containers + len(nodes), description)
