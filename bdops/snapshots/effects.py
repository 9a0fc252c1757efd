"""What the snapshot actions that all components share destroy. Each component declares its own restore."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from bdops.core.loss import Destroys, Effect, Loss, LossQuery, NoLoss
from bdops.core.step_arguments import step_arguments
from bdops.snapshots.arguments import DeleteArgs
from bdops.snapshots.record import CLEAN_UP, COMPARE, CREATE, DELETE, MARK, RESTORE_TEST


def _deleted_snapshot(query: LossQuery) -> Iterator[Loss]:
    planned = step_arguments(query.step, DeleteArgs)
    yield Loss(
        object=f"snapshot {planned.id}",
        kind="deleted",
        amount=planned.size_bytes,
        unit="bytes",
        announced_by=("prune", "delete"),
    )


SNAPSHOT_EFFECTS: Mapping[str, Effect] = {
    CREATE: NoLoss("it writes a new snapshot under an unused name"),
    DELETE: Destroys("a snapshot", _deleted_snapshot),
    MARK: NoLoss("it records a hold, a release or a restore test, and changes no data"),
    RESTORE_TEST: NoLoss("it restores into a temporary place of its own"),
    COMPARE: NoLoss("it only reads"),
    CLEAN_UP: NoLoss("it removes only the temporary copy that the restore test made"),
}
