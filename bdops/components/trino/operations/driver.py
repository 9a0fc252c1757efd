"""The Trino driver: graceful shutdown of workers, and killing queries."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from functools import cache
from types import MappingProxyType
from typing import Any

from bdops.components.trino.client import Trino
from bdops.components.trino.collect.collector import find_coordinator, read_server, read_servers, read_state
from bdops.components.trino.gates import NO_DRAIN, READINGS, gate_facts
from bdops.components.trino.operations import losses, restart
from bdops.components.trino.operations.kill import KILL, Kill
from bdops.components.trino.state import Server, TrinoState
from bdops.core.gate import GateFacts
from bdops.core.loss import Destroys, Effect, Loss, LossQuery
from bdops.core.model import Deployment, Instance
from bdops.core.plan import Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list, plural
from bdops.errors import BdopsError, Unreachable
from bdops.jobs.drain import DRAIN_DEADLINE, RemainingWork, wait_until_drained
from bdops.plugin.driver import DONE, Action, ActionContext, ActionTable, BaseDriver, Progress, pending

REQUEST_TIMEOUT_S = 20.0
POLL_INTERVAL_S = 1.0
"""A service manager may restart a worker as soon as it exits, and the stop must come before it joins."""


class TrinoDriver(BaseDriver):
    component = "trino"
    undo_notes: Mapping[str, str] = MappingProxyType(
        {
            restart.DRAIN: "A shutdown cannot be undone. After the worker has exited, run `bdops trino start`.",
            KILL: "A killed query cannot be brought back. Check what it wrote before it is run again.",
        }
    )

    def __init__(self, deployment: Deployment) -> None:
        self.rules = deployment.settings.restart
        self._deployment = deployment
        self._instances = {i.name: i for i in deployment.instances}
        self._state: TrinoState | None = None
        self._memory_tables = cache(self._count_memory_tables)

    def read(self, *, timeout_s: float) -> TrinoState:
        self._state = state = read_state(self._deployment, timeout_s=timeout_s, readings=READINGS)
        self._memory_tables.cache_clear()
        return state

    def baseline(self, state: TrinoState) -> Mapping[str, Any]:
        return restart.baseline(state)

    def gate(self, state: TrinoState, baseline: Mapping[str, Any]) -> GateFacts:
        return gate_facts(state)

    def presumed_down(self, state: TrinoState) -> Collection[str]:
        return [server.name for server in state.servers or () if server.failure == "refused"]

    def down(self, state: TrinoState) -> Mapping[str, str]:
        return restart.down(state)

    def targets(self, state: TrinoState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        return restart.targets(state, instances, verb)

    def consequences(self, state: TrinoState, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return restart.consequences(state, instances, verb)

    def verify_started(self, state: TrinoState, step: Step, action: str, baseline: Mapping[str, Any]) -> Progress:
        assert step.instance
        return restart.verify_started(state, step.instance, baseline)

    def actions(self, step: Step) -> ActionTable:
        return {
            KILL: lambda: Action(self._kill, progress=_has_ended, once_per_run=True),
            restart.DRAIN: lambda: Action(
                self._drain, abandon=self._describe_shutdown, undone=self._is_active if "stop" in step.acts else None
            ),
        }

    def effects(self) -> Mapping[str, Effect]:
        stop = Destroys("queries that were not drained, and tables of the memory connector", self._stop_losses)
        return {
            KILL: Destroys("a query", self._kill_losses),
            restart.DRAIN: Destroys("the worker's rows of tables of the memory connector", self._drain_losses),
            "restart": stop,
            "stop": stop,
        }

    def _kill_losses(self, query: LossQuery) -> Iterator[Loss]:
        return losses.killed_query(self._recent_state(), step_arguments(query.step, Kill).query)

    def _drain_losses(self, query: LossQuery) -> Iterator[Loss]:
        """A graceful shutdown ends the process, so the rows are lost before the stop."""
        worker = self._recent_server(query.step)
        if worker.failure != "refused" and not worker.starting:
            yield from losses.memory_tables(self._memory_tables())

    def _stop_losses(self, query: LossQuery) -> Iterator[Loss]:
        server = self._recent_server(query.step)
        if server.failure == "refused":
            return
        if restart.DRAIN not in query.step.acts:
            yield from losses.coordinator_queries(self._recent_state(), server)
            if losses.must_count_memory_tables(self._recent_state(), server):
                yield from losses.memory_tables(self._memory_tables())
        elif rule := next((rule for rule in (DRAIN_DEADLINE, NO_DRAIN) if rule in query.accepted), None):
            yield from losses.undrained_queries(server, rule)

    def _recent_state(self) -> TrinoState:
        """Return the state that the plan or the safety check has just read."""
        return self._state or self.read(timeout_s=request_timeout(REQUEST_TIMEOUT_S))

    def _recent_server(self, step: Step) -> Server:
        return next(server for server in self._recent_state().servers or () if server.name == step.instance)

    def _count_memory_tables(self) -> dict[str, int] | None:
        """Return None if the tables are unknown. They end with the coordinator, so one that is down has none."""
        coordinators = {i.name for i in self._deployment.instances if "coordinator" in i.roles}
        if all(
            s.failure == "refused" or s.starting for s in self._recent_state().servers or () if s.name in coordinators
        ):
            return {}
        try:
            with Trino(self._coordinator(), request_timeout(REQUEST_TIMEOUT_S)) as trino:
                return losses.count_memory_tables(trino)
        except BdopsError:
            return None

    def _is_active(self, step: Step) -> bool:
        """Whether the worker is active again, because its service manager restarted it."""
        now = read_server(self._instances[step.instance or ""], request_timeout(REQUEST_TIMEOUT_S))
        return now.state == "ACTIVE" and not now.starting

    def _drain(self, step: Step, context: ActionContext) -> None:
        """Request a worker's graceful shutdown, and wait until it exits."""
        assert step.instance
        worker = self._instances[step.instance]
        now = read_server(worker, request_timeout(REQUEST_TIMEOUT_S))
        # An interrupted job requested the shutdown, and the service manager has restarted it since.
        is_new = (
            "restart" in step.acts and now.uptime_s is not None and now.uptime_s < context.since_s - REQUEST_TIMEOUT_S
        )
        if now.failure == "refused" or now.starting or is_new:
            return
        try:
            with Trino(worker, request_timeout(REQUEST_TIMEOUT_S)) as trino:
                trino.set_state("SHUTTING_DOWN")
        except BdopsError as e:
            if read_server(worker, request_timeout(REQUEST_TIMEOUT_S)).failure == "refused":  # It was about to end.
                return
            if not context.accepts(NO_DRAIN):
                e.hint = f"{e.hint + '. ' if e.hint else ''}With --accept-risk {NO_DRAIN} it is stopped at once"
                raise
            context.say(
                f"{worker.name} could not be shut down gracefully ({e.message}); continuing, as the risk is accepted"
            )
            return
        wait_until_drained(
            context,
            worker.name,
            lambda: _remaining_work(read_server(worker, request_timeout(REQUEST_TIMEOUT_S))),
            timeout_s=2 * worker.settings.grace_period_s + worker.settings.restart.drain_timeout_s,
            interval_s=POLL_INTERVAL_S,
            pauses=False,
        )

    def _describe_shutdown(self, step: Step) -> str | None:
        assert step.instance
        worker = self._instances[step.instance]
        now, start = (
            read_server(worker, request_timeout(REQUEST_TIMEOUT_S)),
            f"`{command('bdops trino start', worker.name)}`",
        )
        if now.state == "SHUTTING_DOWN":
            return f"{worker.name} is still shutting down, which cannot be undone. After it has exited, run {start}"
        return f"{worker.name} has exited. Run {start}" if now.failure == "refused" else None

    def _kill(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, Kill)
        with Trino(self._coordinator(), request_timeout(REQUEST_TIMEOUT_S)) as trino:
            if not trino.kill(args.query, args.message):
                context.say(f"{args.query} had already ended")

    def _coordinator(self) -> Instance:
        named = [i for i in self._deployment.instances if "coordinator" in i.roles]
        coordinator = find_coordinator(named, read_servers(named, request_timeout(REQUEST_TIMEOUT_S)))
        if isinstance(coordinator, str):
            raise Unreachable(coordinator, hint="bdops trino status")
        return coordinator


def _remaining_work(worker: Server) -> RemainingWork:
    """A worker that reports ACTIVE after the shutdown request is a new process."""
    if worker.failure == "refused" or worker.starting or worker.state == "ACTIVE":
        return RemainingWork(0)
    if worker.failure:
        return RemainingWork(None, worker.error or "")
    held = sorted(worker.memory.by_query) if worker.memory else []
    description = f"{plural(len(held), 'query', 'queries')} ({format_list(held, 2)})" if held else "its grace period"
    # Always 1, because the rate of short queries does not predict when the last one ends.
    return RemainingWork(1, description)


def _has_ended(state: TrinoState, step: Step, baseline: Mapping[str, Any]) -> Progress:
    query = step_arguments(step, Kill).query
    if state.queries is None:
        return pending(f"the list of queries: {state.unread.get('queries')}")
    return pending(f"{query} to end") if any(q.id == query for q in state.queries) else DONE
