"""The acts on groups, topics, transactions and lost partitions: what carries each out, and its gate."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from bdops.components.kafka.lost import elect
from bdops.components.kafka.lost.plan import ELECT_EMPTY, ELECT_STALE
from bdops.components.kafka.offsets import ask, delete
from bdops.components.kafka.offsets.plan import DELETE, RESET
from bdops.components.kafka.topics import apply
from bdops.components.kafka.topics.plan import ACTS, CHANGE, CREATE
from bdops.components.kafka.topics.plan import DELETE as DELETE_TOPIC
from bdops.components.kafka.transactions import abort
from bdops.components.kafka.transactions.plan import ABORT
from bdops.core.actor import ActionContext
from bdops.core.gate import Reason
from bdops.core.model import Deployment
from bdops.core.plan import Step


@dataclass(frozen=True, slots=True)
class Operation:
    """`perform` reads what is there, does what is left, and waits for its effect: a job's state does not show it.

    `gate` says what speaks against some steps now. A resumed job also asks about one that is done: that passes.
    """

    perform: Callable[[Deployment, Step, ActionContext], None]
    gate: Callable[[Deployment, Sequence[Step]], tuple[Reason, ...]] = lambda deployment, steps: ()
    stands: Callable[[Deployment, Step], str | None] = lambda deployment, step: None
    """What stands of a step that is closed half done, where that is to be known."""


OPERATIONS: Mapping[str, Operation] = {
    RESET: Operation(ask.reset),
    DELETE: Operation(delete.delete, delete.obstacles),
    ABORT: Operation(abort.abort, abort.obstacles),
    **dict.fromkeys(ACTS, Operation(apply.apply, apply.obstacles)),
    **dict.fromkeys((ELECT_STALE, ELECT_EMPTY), Operation(elect.elect, elect.obstacles, elect.stands)),
}
"""By the name of the act, which is the last of its step."""

WAY_BACK: Mapping[str, str] = {
    **dict.fromkeys((RESET, DELETE), "The group gets its old offsets back, as far as those records are still there."),
    CREATE: "New topics stay.",
    CHANGE: "Topics get their old settings back. New partitions stay.",
    DELETE_TOPIC: "A deleted topic and its records cannot be brought back.",
    ABORT: "An aborted transaction cannot be brought back.",
    **dict.fromkeys((ELECT_STALE, ELECT_EMPTY), "The records that the new leader lacks are lost for good."),
}


def obstacles(deployment: Deployment, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
    """The gate of a step. For a job's first one it judges all, so that no job is begun and refused half way."""
    operation = OPERATIONS[step.acts[-1]]
    alike = [s for s in job if OPERATIONS.get(s.acts[-1]) is operation]
    return operation.gate(deployment, alike if alike[0].id == step.id else [step])
