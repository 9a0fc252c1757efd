"""Gives Elasticsearch the orders about single shards, after it has been asked whether it would take them."""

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
"""So long no copy is being built, and those that are waited for have no node."""
_EXPLAINED = 8
"""Where more copies have failed, the cluster is not asked about each: that costs the master a simulation."""
_COMMANDS = {CANCEL: "cancel", STALE: "allocate_stale_primary", EMPTY: "allocate_empty_primary"}


@dataclass(frozen=True, slots=True)
class Rerouter:
    """Carries out the acts of `orders.ACTS`. `entry` gives a node that answers."""

    read: Callable[[], EsState]
    entry: Callable[[], Node]

    def act(self, name: str) -> Action:
        return Action(self._retry if name == RETRY else partial(self._order, name))

    def obstacles(self, step: Step) -> tuple[Reason, ...]:
        """Why a step must not be carried out now, by a fresh reading and the cluster's own word. Raises BdopsError."""
        state, act = self.read(), step.acts[-1]
        if missing := unknown_reason(state, plan.NEEDED, "ES_REROUTE_READING"):
            return (missing,)
        recoveries = Recoveries(self.entry)
        if act == RETRY:
            failed, known = plan.failed(state), node_roles(state)
            asked = failed if len(failed) <= _EXPLAINED else []
            nodes = [m.name for m in state.members or () if holds_data(known[m.name])]
            return plan.against_retry([parse.explanation(recoveries.explained(s)) for s in asked], nodes)
        order = step_arguments(step, Order)
        copy = _meant(state, act, order)
        if copy is None:
            return ()
        found: list[Reason] = []
        if act != CANCEL:
            found += plan.against_old_order(order, copy)
            found += plan.against_loss(state, act, copy, plan.stores(recoveries.explained(copy)))
        if no := self._refusal(act, order, dry_run=True):
            found.append(plan.reason("ES_REROUTE_REFUSED", [order.name], no))
        return tuple(found)

    def _refusal(self, act: str, order: Order, *, dry_run: bool) -> str | None:
        """Give the order, or only ask; why it is refused, or None."""
        command: dict[str, Any] = {"index": order.index, "shard": order.shard, "node": order.node}
        if act != CANCEL:
            command["accept_data_loss"] = True
        try:
            (no,) = reroute(self.entry(), [{_COMMANDS[act]: command}], dry_run=dry_run, timeout_s=CALL_S)
        except OperationFailed as e:
            return e.message
        return no and ": ".join(no)

    def _order(self, act: str, step: Step, context: ActionContext) -> None:
        order, state = step_arguments(step, Order), self.read()
        if state.shards is None:
            raise StateUnknown(f"the routing table cannot be read: {state.unread.get('shards', 'no answer')}")
        if _meant(state, act, order) is None:
            over = f"is not on its way to {order.node}" if act == CANCEL else "has a primary, or was deleted"
            context.say(f"{order.name} {over} by now: no order is given")
        elif no := self._refusal(act, order, dry_run=False):
            hint = why_command(order.index)
            raise OperationFailed(f"Elasticsearch refuses it: {no}", hint=hint, code="ES_REROUTE_REFUSED")
        if act != CANCEL:
            self._await_started({order.name: 1}, context)

    def _retry(self, step: Step, context: ActionContext) -> None:
        self.entry().calls(timeout_s=CALL_S).cluster.reroute(retry_failed=True, filter_path=["acknowledged"])
        self._await_started(step_arguments(step, Retry).started, context)

    def _await_started(self, wanted: Mapping[str, int], context: ActionContext) -> None:
        """Until each shard has so many started copies, or all that it has. Raises OperationFailed with the cause."""
        pace = Rate(STALLED_S)
        read = with_progress_timeout(self.read)
        while True:
            state = read()
            there = plan.started(state)
            left = [
                s
                for s in state.shards or ()
                if not s.is_active and there[name := f"{s.index}[{s.shard}]"] < wanted.get(name, 0)
            ]
            if state.shards is not None and not left:
                return
            # A copy may have to wait for its turn behind others.
            at_work = state.shards is None or any(s.state in ("INITIALIZING", "RELOCATING") for s in state.shards)
            if pace.is_stalled(len(left), at_work=at_work):
                lost = left[0].unassigned
                failure = lost.details if lost and lost.failed_attempts else None
                cause = f"{left[0].name}: {failure}" if failure else Recoveries(self.entry).why(left[0])
                raise OperationFailed(
                    f"{plural(len(left), 'copy', 'copies')} did not start: {cause}",
                    hint=f"Fix the cause that `{why_command(left[0].index)}` shows.",
                    code="ES_REROUTE_NOT_STARTED",
                )
            names = format_list((s.name for s in left), 3)
            context.waiting(f"{names} to start{pace.words}" if left else "the routing table to be readable")
            context.wait(INTERVAL_S)


def _meant(state: EsState, act: str, order: Order) -> Shard | None:
    """The copy that an order is about; None: there is nothing to order any more.

    That matters for a cancel: Elasticsearch takes one for a replica that has come as well, and drops that replica.
    """
    copies = [s for s in state.shards or () if (s.index, s.shard) == (order.index, order.shard)]
    if act == CANCEL:
        return next((s for s in copies if order.node in plan.getting([s])), None)
    return next((s for s in copies if s.primary and not s.node), None)
