"""Apply the ACLs and quotas of a file: plan, gate, measure the losses, and perform."""

from __future__ import annotations

import time
from collections.abc import Callable, Collection, Iterator, Sequence
from functools import partial
from typing import TYPE_CHECKING

from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.operations.access import gate, plan
from bdops.components.kafka.operations.access.collect import (
    TIMEOUT_S,
    live_acls,
    new_deadline,
    read_access,
    read_authorizer,
)
from bdops.components.kafka.operations.access.plan import CHANGE_ACLS, CHANGE_QUOTA, AclChange, QuotaChange
from bdops.components.kafka.operations.topics.file import invalid
from bdops.components.kafka.snapshots import requests
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.components.kafka.snapshots.content import quota_text
from bdops.components.kafka.snapshots.queries import describe_quotas
from bdops.core.loss import Loss, LossQuery
from bdops.core.step_arguments import step_arguments
from bdops.core.units import plural
from bdops.errors import ConfigError, ConfigErrors, OperationFailed, UsageError

if TYPE_CHECKING:
    from bdops.components.kafka.operations.access.file import Access, Acls
    from bdops.core.gate import Reason
    from bdops.core.model import Deployment
    from bdops.core.plan import Step, Target
    from bdops.plugin.driver import ActionContext

PAUSE_S = 0.2
_INVALID_REQUEST = "KAFKA_42"


def plan_apply(
    deployment: Deployment, wanted: Access, delete: Collection[str], say: Callable[[str], None]
) -> tuple[Target, ...]:
    """Plan the changes, and let the cluster validate the quotas. `delete` has texts or patterns of ACLs.

    Raises ConfigErrors, NotAuthorised, Refused or UsageError.
    """
    if delete and wanted.acls is None:
        raise UsageError("--delete acl=...: the file has no `acls` section", hint="Add one. It may be empty.")
    live = read_access(deployment, acls=wanted.acls is not None, quotas=wanted.quotas is not None)
    acls = plan.acl_change(wanted, live.acls or {}, delete)
    quotas = list(plan.quota_changes(wanted.quotas or {}, live.quotas or {}))
    if quotas and (problems := list(_rejected(deployment, quotas, wanted))):
        raise ConfigErrors(problems)
    if kept := (live.acls or {}).keys() - (wanted.acls or {}).keys() - acls.remove.keys():
        say(f"keeping {plural(len(kept), 'ACL')} that the file lacks. See `bdops kafka topics diff FILE --all`")
    return (*map(plan.quota_target, quotas), *plan.acl_targets(acls))


def _rejected(deployment: Deployment, changes: Sequence[QuotaChange], wanted: Access) -> Iterator[ConfigError]:
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        for change in changes:
            try:
                brokers.any(partial(_send_quota, change, validate_only=True), new_deadline())
            except OperationFailed as e:
                if e.code != _INVALID_REQUEST:
                    raise
                yield invalid(f"Kafka would refuse to {e.message}", wanted.where[quota_text(change.entity)])


def _send_quota(change: QuotaChange, connection: Connection, deadline: float, *, validate_only: bool = False) -> None:
    quota = {"entity": change.entity, "changes": change.changes}
    requests.alter_quotas(connection, [quota], deadline, validate_only=validate_only)


def _changes(steps: Sequence[Step]) -> tuple[list[AclChange], list[QuotaChange]]:
    return (
        [step_arguments(step, AclChange) for step in steps if CHANGE_ACLS in step.acts],
        [step_arguments(step, QuotaChange) for step in steps if CHANGE_QUOTA in step.acts],
    )


def plan_undo(deployment: Deployment, steps: Sequence[Step]) -> tuple[Target, ...]:
    """Plan the return to the ACLs and quotas from before these steps."""
    acls, quotas = _changes(steps)
    live = read_access(deployment, acls=bool(acls), quotas=bool(quotas))
    undone_acls = (target for change in acls for target in plan.undo_acls(change, live.acls or {}))
    return (*plan.undo_quotas(quotas, live.quotas or {}), *undone_acls)


def obstacles(deployment: Deployment, steps: Sequence[Step]) -> tuple[Reason, ...]:
    """Run the gate of those steps that change ACLs or quotas."""
    acls, quotas = _changes(steps)
    live = read_access(deployment, acls=False, quotas=bool(quotas)).quotas or {}
    return (
        *(reason for change in acls for reason in gate.acl_obstacles(_transition(deployment, change))),
        *(reason for change in quotas for reason in plan.quota_obstacles(change, live)),
    )


def _transition(deployment: Deployment, change: AclChange) -> gate.Transition:
    deadline = new_deadline()
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        return gate.Transition(change, live_acls(brokers, deadline), read_authorizer(deployment, brokers, deadline))


def acl_losses(deployment: Deployment, query: LossQuery) -> Iterator[Loss]:
    return gate.acl_losses(_transition(deployment, step_arguments(query.step, AclChange)))


def quota_losses(query: LossQuery) -> Iterator[Loss]:
    """Yield the previous limits. The gate has verified that the cluster still has them."""
    change = step_arguments(query.step, QuotaChange)
    if count := sum(value is not None for value in change.previous.values()):
        yield Loss(object=change.name, kind="overwritten", amount=count, unit="settings", recovery=gate.UNDO)


def apply(deployment: Deployment, step: Step, context: ActionContext) -> None:
    """Perform what remains of a step, and wait until a broker shows it. Raises OperationFailed or NotAuthorised."""
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        if CHANGE_QUOTA in step.acts:
            quota = step_arguments(step, QuotaChange)
            brokers.any(partial(_send_quota, quota), new_deadline())
            _await(lambda: not quota.remaining(brokers.any(describe_quotas, new_deadline())), step, context)
        else:
            _apply_acls(brokers, step, context)


def _apply_acls(brokers: Brokers, step: Step, context: ActionContext) -> None:
    """Add before deleting, so that a client whose ACL is replaced has access throughout, even after a kill."""
    change = step_arguments(step, AclChange)

    def live() -> Acls:
        return live_acls(brokers, new_deadline())

    if missing := list(change.to_add(live()).values()):
        brokers.any(lambda c, d: requests.create_acls(c, missing, d), new_deadline())
        _await(lambda: not change.to_add(live()), step, context)
    if surplus := list(change.to_remove(live()).values()):
        brokers.any(lambda c, d: requests.delete_acls(c, surplus, d), new_deadline())
        _await(lambda: not change.to_remove(live()), step, context)


def _await(is_shown: Callable[[], bool], step: Step, context: ActionContext) -> None:
    deadline = min(new_deadline(), time.monotonic() + context.timeout_s)
    while not is_shown():
        if time.monotonic() > deadline:
            raise OperationFailed(
                f"Kafka accepted the change to {step.name}, but does not show it yet",
                hint="Show the differences with `bdops kafka topics diff FILE`.",
                code="ACT_TIMEOUT",
            )
        context.wait(PAUSE_S)
