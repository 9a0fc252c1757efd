"""An in-memory snapshot repository for planning tests."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from bdops.core.plan import Step, Target
from bdops.plugin.driver import Action
from bdops.snapshots.loss_detection import Measurements
from bdops.snapshots.record import Reliance, SnapshotRecord

NOON = datetime(2026, 11, 26, 12, tzinfo=UTC)


RECORD = SnapshotRecord(id="prod-20261101-040000", destination="s3", what=("a",), taken_at=NOON, status="complete")


@dataclass(frozen=True)
class Saved:
    """A repository with fixed records."""

    backups: tuple[SnapshotRecord, ...]
    destination: str = "s3"

    def records(self) -> tuple[SnapshotRecord, ...]:
        return self.backups

    def gone(self, records: Sequence[SnapshotRecord]) -> Mapping[str, bool]:
        return {}

    def census(self, records: Sequence[SnapshotRecord]) -> Mapping[str, Measurements]:
        return {}

    def confirm(self, record: SnapshotRecord) -> None:
        return None

    def restore_tests(self, reliances: Sequence[Reliance], at: datetime) -> Sequence[Target]:
        return ()

    def mark(self, id: str, mark: Mapping[str, str]) -> None:
        raise NotImplementedError

    def deletion_order_constraint(self) -> str | None:
        return None

    def action(self, step: Step, name: str) -> Action:
        raise NotImplementedError
