"""The committed offsets that a reset or a deletion overwrites."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping

from bdops.components.kafka.client import groups
from bdops.components.kafka.operations.offsets.plan import Deletion, Reset
from bdops.components.kafka.operations.offsets.reset import TIMEOUT_S
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.core.loss import Loss, LossKind, LossQuery
from bdops.core.model import Deployment
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.errors import OperationFailed

UNDO = "`bdops jobs undo` sets the previous offsets"


def reset_losses(deployment: Deployment, query: LossQuery) -> Iterator[Loss]:
    """Yield the offsets that a reset replaces."""
    reset = step_arguments(query.step, Reset)
    committed = committed_offsets(deployment, reset.group)
    return replaced_offsets(reset.group, committed, reset.offsets, reset.previous, UNDO)


def deletion_losses(deployment: Deployment, query: LossQuery) -> Iterator[Loss]:
    """Yield the offsets that a deletion removes."""
    deletion = step_arguments(query.step, Deletion)
    committed = committed_offsets(deployment, deletion.group)
    removed = dict.fromkeys(committed if deletion.whole else deletion.previous)
    return replaced_offsets(deletion.group, committed, removed, deletion.previous, UNDO)


def replaced_offsets(
    group: str,
    committed: Mapping[str, int],
    wanted: Mapping[str, int | None],
    planned: Mapping[str, int | None],
    recovery: str,
) -> Iterator[Loss]:
    """Yield the committed offsets that differ from the `wanted` ones, where None deletes an offset.

    The plan stores the `planned` offsets. An offset that was committed after the plan cannot be recovered from it.
    """
    replaced = [p for p, offset in wanted.items() if committed.get(p, offset) != offset]
    kind: LossKind = "deleted" if None in wanted.values() else "overwritten"
    newer = sum(committed[p] != planned.get(p) for p in replaced)
    if stored := len(replaced) - newer:
        yield Loss(object=f"group {group}", kind=kind, amount=stored, unit="committed offsets", recovery=recovery)
    if newer:
        yield Loss(object=f"commits of group {group} after the plan", kind=kind, amount=newer, unit="committed offsets")


def committed_offsets(deployment: Deployment, group: str) -> Mapping[str, int]:
    """Return the group's offsets by partition. Raises OperationFailed if the coordinator does not report them."""
    deadline = time.monotonic() + request_timeout(TIMEOUT_S)
    with opened_brokers(deployment, TIMEOUT_S) as brokers:
        offsets, errors = groups.committed_offsets(brokers.coordinator(group, deadline)[1], [group], deadline)
    if group in errors:
        raise OperationFailed(f"cannot read the offsets of group {group}: {errors[group]}", where=group)
    return offsets[group]
