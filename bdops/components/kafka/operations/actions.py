"""The actions on groups, topics, transactions, voters and offline partitions, each with its gate."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from bdops.components.kafka.operations.access import apply as access
from bdops.components.kafka.operations.access.plan import CHANGE_ACLS, CHANGE_QUOTA
from bdops.components.kafka.operations.elections import elect
from bdops.components.kafka.operations.elections.plan import ELECT_EMPTY, ELECT_STALE
from bdops.components.kafka.operations.offsets import delete, reset
from bdops.components.kafka.operations.offsets.plan import DELETE, RESET
from bdops.components.kafka.operations.settings import reload_tls
from bdops.components.kafka.operations.topics import apply
from bdops.components.kafka.operations.topics.plan import ACTIONS, CHANGE, CREATE
from bdops.components.kafka.operations.topics.plan import DELETE as DELETE_TOPIC
from bdops.components.kafka.operations.transactions import abort
from bdops.components.kafka.operations.transactions.plan import ABORT
from bdops.components.kafka.operations.voters import change as voters
from bdops.components.kafka.operations.voters.plan import ADD_VOTER, REMOVE_VOTER
from bdops.core.gate import Reason
from bdops.core.model import Deployment
from bdops.core.plan import Step
from bdops.plugin.driver import ActionContext


@dataclass(frozen=True, slots=True)
class Operation:
    """An action whose effect the job's state does not show.

    `perform` reads the cluster, does what remains, and waits for the effect. `gate` returns the reasons against running
    some steps now; a step that is already done passes.
    """

    perform: Callable[[Deployment, Step, ActionContext], None]
    gate: Callable[[Deployment, Sequence[Step]], tuple[Reason, ...]] = lambda deployment, steps: ()
    describe_remains: Callable[[Deployment, Step], str | None] = lambda deployment, step: None
    """Describes what remains of a step that is abandoned halfway."""


OPERATIONS: Mapping[str, Operation] = {
    RESET: Operation(reset.reset),
    DELETE: Operation(delete.delete, delete.obstacles),
    ABORT: Operation(abort.abort, abort.obstacles),
    reload_tls.RELOAD_TLS: Operation(reload_tls.reload, describe_remains=reload_tls.remove_temporary),
    **dict.fromkeys(ACTIONS, Operation(apply.apply, apply.obstacles)),
    **dict.fromkeys((CHANGE_ACLS, CHANGE_QUOTA), Operation(access.apply, apply.obstacles)),
    **dict.fromkeys((ELECT_STALE, ELECT_EMPTY), Operation(elect.elect, elect.obstacles, elect.describe_remains)),
    **dict.fromkeys((ADD_VOTER, REMOVE_VOTER), Operation(voters.perform, voters.obstacles)),
}
"""The operations by action name, which is the last action of a step."""

UNDO_NOTES: Mapping[str, str] = {
    **dict.fromkeys((RESET, DELETE), "The group's previous offsets are restored, as far as those records still exist."),
    CREATE: "New topics are kept.",
    CHANGE: "The previous topic settings are restored. New partitions are kept.",
    CHANGE_ACLS: "The added ACLs are deleted, and the deleted ones are added again.",
    CHANGE_QUOTA: "The previous quotas are restored.",
    DELETE_TOPIC: "A deleted topic and its records cannot be restored.",
    reload_tls.RELOAD_TLS: "To return to the old certificates, restore the old keystore files and reload again.",
    ABORT: "An aborted transaction cannot be restored.",
    **dict.fromkeys((ELECT_STALE, ELECT_EMPTY), "The records that the new leader lacks are permanently lost."),
    **dict.fromkeys((ADD_VOTER, REMOVE_VOTER), "The previous voters are restored, if their directories are in sync."),
}


def obstacles(deployment: Deployment, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
    """Run a step's gate. The first step evaluates all that share its gate, so that a job is not refused halfway."""
    operation = OPERATIONS[step.acts[-1]]
    alike = [s for s in job if s.acts[-1] in OPERATIONS and OPERATIONS[s.acts[-1]].gate is operation.gate]
    return operation.gate(deployment, alike if alike[0].id == step.id else [step])
