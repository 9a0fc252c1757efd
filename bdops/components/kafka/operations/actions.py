"""The acts on groups, topics, transactions and lost partitions: what carries each out, and its gate."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from bdops.components.kafka.operations.elections import elect
from bdops.components.kafka.operations.elections.plan import ELECT_EMPTY, ELECT_STALE
from bdops.components.kafka.operations.offsets import delete, reset
from bdops.components.kafka.operations.offsets.plan import DELETE, RESET
from bdops.components.kafka.operations.topics import apply
from bdops.components.kafka.operations.topics.plan import ACTS, CHANGE, CREATE
from bdops.components.kafka.operations.topics.plan import DELETE as DELETE_TOPIC
from bdops.components.kafka.operations.transactions import abort
from bdops.components.kafka.operations.transactions.plan import ABORT
from bdops.core.gate import Reason
from bdops.core.model import Deployment
from bdops.core.plan import Step
from bdops.plugin.driver import ActionContext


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
    RESET: Operation(reset.reset),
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
