"""The base of the repositories that keep snapshots as files in a directory."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Self

from bdops.core.model import Deployment
from bdops.core.plan import Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import step_arguments
from bdops.errors import OperationFailed, Refused
from bdops.plugin.driver import Action, ActionContext
from bdops.snapshots.arguments import DeleteArgs
from bdops.snapshots.confirmation import confirm_deletion
from bdops.snapshots.directory import SnapshotDirectory
from bdops.snapshots.holds import hold_before_losses
from bdops.snapshots.locations import default_directory
from bdops.snapshots.loss_detection import Measurement, Measurements
from bdops.snapshots.record import CLEAN_UP, DELETE, Reliance, SnapshotRecord, missing_from_newest
from bdops.snapshots.restore_tests import recording_failures


@dataclass(frozen=True, slots=True)
class FileRepository:
    """A deployment's snapshots in a local or mounted directory."""

    files: SnapshotDirectory
    deployment: Deployment

    @classmethod
    def of(cls, folder: Path | str | None, deployment: Deployment) -> Self:
        """Open the repository in this directory, or in the default one."""
        cluster, component = deployment.cluster, deployment.component
        where = Path(folder).expanduser().absolute() if folder else default_directory(cluster, component)
        return cls(SnapshotDirectory(where, component, cluster), deployment)

    @property
    def destination(self) -> str:
        return str(self.files.folder)

    def records(self) -> tuple[SnapshotRecord, ...]:
        return self.files.records()

    def gone(self, records: Sequence[SnapshotRecord]) -> Mapping[str, bool]:
        return missing_from_newest(records)

    def deletion_order_constraint(self) -> str | None:
        return None

    def require_free(self, id: str) -> None:
        """Raises Refused where a new snapshot would replace a file without a record, such as a dump made by hand."""
        for file in self.files.named(id):
            if file not in self.files.files_of(id):
                raise Refused(
                    f"{file.name} already exists, and bdops has no record of it",
                    where=self.destination,
                    hint="Use another --name, or move that file away.",
                    code="FILE_IN_THE_WAY",
                )

    def restore_tests(self, reliances: Sequence[Reliance], at: datetime) -> Sequence[Target]:
        return ()

    def mark(self, id: str, mark: Mapping[str, str]) -> None:
        self.files.mark(id, mark)

    def confirm(self, record: SnapshotRecord) -> None:
        """Compare the file with its SHA-256."""
        try:
            self.files.verify(record)
        except OperationFailed as e:
            words = (self.files.component, "snapshot", "verify", record.id, "--destination", self.destination)
            e.hint = f"Mark it as failed with `{command('bdops', *words)}`, then prune again."
            raise

    def census(self, records: Sequence[SnapshotRecord]) -> Mapping[str, Measurements]:
        return {record.id: self.measure_snapshot(record) for record in records}

    def measure_snapshot(self, record: SnapshotRecord) -> Measurements:
        """Measure one snapshot. By default only the size of its file is known."""
        return Measurements((Measurement("the snapshot", "bytes", record.size_bytes),))

    def action(self, step: Step, name: str) -> Action:
        """Return one of the shared actions: DELETE, MARK or CLEAN_UP."""
        return self.files.deletion(self._delete) if name == DELETE else self.files.action(name)

    def creation(self, perform: Callable[[Step, ActionContext], None]) -> Action:
        """Return the CREATE action, which afterwards holds the last snapshots from before a loss."""

        def create(step: Step, context: ActionContext) -> None:
            perform(step, context)
            hold_before_losses(self, context.say)

        return self.files.creation(create)

    def testing(self, action: Action) -> Action:
        """Wrap an action of a restore test that runs a temporary server."""
        return recording_failures(action, self.mark, self.files.action(CLEAN_UP).perform)

    def _delete(self, step: Step, context: ActionContext) -> None:
        planned = step_arguments(step, DeleteArgs)
        confirm_deletion(self, planned, context)
        self.files.remove(planned.id)
