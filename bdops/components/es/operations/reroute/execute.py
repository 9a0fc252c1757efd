"""Runs reroute commands for single shards, after a dry run on the cluster."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from typing import Any

from bdops.components.es.client.http import Node
from bdops.components.es.collect import parse
from bdops.components.es.collect.recoveries import Recoveries, with_progress_timeout
from bdops.components.es.facts.nodes import holds_data, node_roles
from bdops.components.es.facts.suggestions import why_command
from bdops.components.es.operations.rebalance.requests import reroute
from bdops.components.es.operations.reroute import plan
from bdops.components.es.operations.reroute.plan import CANCEL, EMPTY, RETRY, STALE, Order, Retry
from bdops.components.es.state import EsState, Shard
from bdops.core.gate import Reason, unknown_reason
from bdops.core.plan import Step
from bdops.core.rate import Rate
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_list, plural
from bdops.errors import OperationFailed, StateUnknown
from bdops.plugin.driver import Action, ActionContext

CALL_S = 20.0
INTERVAL_S = 1.0
STALLED_S = 15.0
"""A step fails after this long without any recovery, while its copies are still unassigned."""
_MAX_EXPLAINED = 8
"""If more copies have failed, they are not explained one by one. Each explanation costs the master a simulation."""
_COMMANDS = {CANCEL: "cancel", STALE: "allocate_stale_primary", EMPTY: "allocate_empty_primary"}


@dataclass(frozen=True, slots=True)
class Rerouter:
    """Runs the reroute actions. `entry` returns a responding node."""

    read: Callable[[], EsState]
    entry: Callable[[], Node]

    def action(self, name: str) -> Action:
        return Action(self._retry if name == RETRY else partial(self._order, name))

    def obstacles(self, step: Step) -> tuple[Reason, ...]:
        """Return the reasons not to run a step now, from a fresh state and a dry run. Raises BdopsError."""
        state, action = self.read(), step.acts[-1]
        if missing := unknown_reason(state, plan.REQUIRED_FIELDS, "ES_REROUTE_READING"):
            return (missing,)
        recoveries = Recoveries(self.entry)
        if action == RETRY:
            failed, known_roles = plan.failed(state), node_roles(state)
            explained = failed if len(failed) <= _MAX_EXPLAINED else []
            nodes = [m.name for m in state.members or () if holds_data(known_roles[m.name])]
            return plan.retry_obstacles([parse.explanation(recoveries.explained(s)) for s in explained], nodes)
        order = step_arguments(step, Order)
        copy = _affected_copy(state, action, order)
        if copy is None:
            return ()
        reasons: list[Reason] = []
        if action != CANCEL:
            reasons += plan.changed_loss_obstacles(order, copy)
            reasons += plan.loss_obstacles(state, action, copy, plan.parse_stores(recoveries.explained(copy)))
        if refusal := self._refusal(action, order, dry_run=True):
            reasons.append(plan.reason("ES_REROUTE_REFUSED", [order.name], refusal))
        return tuple(reasons)

    def _refusal(self, action: str, order: Order, *, dry_run: bool) -> str | None:
        """Send the command, or only validate it, and return why it is refused, or None."""
        command: dict[str, Any] = {"index": order.index, "shard": order.shard, "node": order.node}
        if action != CANCEL:
            command["accept_data_loss"] = True
        try:
            (refusal,) = reroute(self.entry(), [{_COMMANDS[action]: command}], dry_run=dry_run, timeout_s=CALL_S)
        except OperationFailed as e:
            return e.message
        return refusal and ": ".join(refusal)

    def _order(self, action: str, step: Step, context: ActionContext) -> None:
        order, state = step_arguments(step, Order), self.read()
        if state.shards is None:
            raise StateUnknown(f"the routing table cannot be read: {state.unread.get('shards', 'no response')}")
        if _affected_copy(state, action, order) is None:
            over = (
                f"is no longer recovering on {order.node}" if action == CANCEL else "has a primary now, or was deleted"
            )
            context.say(f"{order.name} {over}, so no command is sent")
        elif refusal := self._refusal(action, order, dry_run=False):
            hint = why_command(order.index)
            raise OperationFailed(f"Elasticsearch refuses it: {refusal}", hint=hint, code="ES_REROUTE_REFUSED")
        if action != CANCEL:
            self._await_started({order.name: 1}, context)

    def _retry(self, step: Step, context: ActionContext) -> None:
        self.entry().calls(timeout_s=CALL_S).cluster.reroute(retry_failed=True, filter_path=["acknowledged"])
        self._await_started(step_arguments(step, Retry).started, context)

    def _await_started(self, wanted: Mapping[str, int], context: ActionContext) -> None:
        """Wait until each shard has the wanted number of started copies, or all. Raises OperationFailed."""
        rate = Rate(STALLED_S)
        read = with_progress_timeout(self.read)
        while True:
            state = read()
            started = plan.started(state)
            inactive = [
                s
                for s in state.shards or ()
                if not s.is_active and started[name := f"{s.index}[{s.shard}]"] < wanted.get(name, 0)
            ]
            if state.shards is not None and not inactive:
                return
            # A copy may have to wait for its turn behind others.
            working = state.shards is None or any(s.state in ("INITIALIZING", "RELOCATING") for s in state.shards)
            if rate.is_stalled(len(inactive), at_work=working):
                info = inactive[0].unassigned
                failure = info.details if info and info.failed_attempts else None
                cause = f"{inactive[0].name}: {failure}" if failure else Recoveries(self.entry).why(inactive[0])
                raise OperationFailed(
                    f"{plural(len(inactive), 'copy', 'copies')} did not start: {cause}",
                    hint=f"Fix the cause that `{why_command(inactive[0].index)}` shows.",
                    code="ES_REROUTE_NOT_STARTED",
                )
            names = format_list((s.name for s in inactive), 3)
            context.waiting(f"{names} to start{rate.words}" if inactive else "the routing table to be readable")
            context.wait(INTERVAL_S)


def _affected_copy(state: EsState, action: str, order: Order) -> Shard | None:
    """Return the copy that a command is about, or None if there is nothing left to do.

    That matters for a cancel: Elasticsearch also accepts it for a replica that has started, and drops that replica.
    """
    copies = [s for s in state.shards or () if (s.index, s.shard) == (order.index, order.shard)]
    if action == CANCEL:
        return next((s for s in copies if order.node in plan.receiving_nodes([s])), None)
    return next((s for s in copies if s.primary and not s.node), None)
