"""A real snapshot folder for tables of rows, driven through the real planning code and actions."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from bdops.core.plan import Step, Target
from bdops.core.step_arguments import as_json
from bdops.errors import FailedCleanly, OperationFailed
from bdops.plugin.driver import Action
from bdops.snapshots.arguments import CreateArgs, TempServerArgs
from bdops.snapshots.directory import FILE, SHA256, SnapshotDirectory
from bdops.snapshots.file_repository import FileRepository
from bdops.snapshots.loss_detection import Measurement, Measurements
from bdops.snapshots.planning import PrunePlan, plan_hold, plan_prune
from bdops.snapshots.record import MARK, RESTORE_TEST, Reliance, SnapshotRecord
from bdops.snapshots.retention import parse_keep
from bdops.snapshots.targets import restore_test_target

Tables = Mapping[str, tuple[str, Sequence[int]]]
"""By name: the table's ID, and its rows."""
CONTEXT: Any = SimpleNamespace(say=lambda text: None, accepts=lambda rule: False)
NO_CLUSTER: Any = None


class TableRepository(FileRepository):
    def measure_snapshot(self, record: SnapshotRecord) -> Measurements:
        tables = record.state["tables"].items()
        return Measurements(
            [Measurement(f"table {name}", "rows", rows, id) for name, (id, rows) in tables], lists_all="table "
        )


class OpaqueRepository(TableRepository):
    """Like an Elasticsearch repository: only a restore reads the data, so only a restore shows that it is damaged."""

    def confirm(self, record: SnapshotRecord) -> None:
        return None

    def restore_tests(self, reliances: Sequence[Reliance], at: datetime) -> Sequence[Target]:
        return [
            Target(
                name=reliance.kept.id, acts=(RESTORE_TEST,), args=as_json(_drill(reliance.kept.id, self.files.folder))
            )
            for reliance in reliances
        ]

    def action(self, step: Step, name: str) -> Action:
        if name == RESTORE_TEST:
            return self.testing(Action(lambda step, _: self.files.verify(self.files.existing(step.name))))
        return TableRepository.action(self, step, name)


@dataclass
class Shelf:
    path: Path
    kind: type[TableRepository] = TableRepository
    now: datetime = datetime(2026, 3, 1, 12, tzinfo=UTC)
    repository: TableRepository = field(init=False)

    def __post_init__(self) -> None:
        self.repository = self.kind(SnapshotDirectory(self.path, "kafka", "prod"), NO_CLUSTER)

    def names(self) -> set[str]:
        return {file.stem for file in self.path.glob("*.metadata")}

    def create(self, name: str, tables: Tables, **more: Any) -> None:
        def make(asked: SnapshotRecord) -> SnapshotRecord:
            size, digest = self.repository.files.write_file(f"{name}.metadata", [json.dumps(tables).encode()])
            counts = {table: [id, len(rows)] for table, (id, rows) in tables.items()}
            state = {FILE: f"{name}.metadata", SHA256: digest, "tables": counts}
            return replace(asked, status="complete", what=("tables",), taken_at=self.now, size_bytes=size, state=state)

        def perform(step: Step, context: object) -> None:
            self.repository.files.create(creation, make)

        self.now += timedelta(minutes=1)
        creation = CreateArgs(id=name, destination=str(self.path), by="ops", **more)
        self.repository.creation(perform).perform(_step(name, (), as_json(creation)), CONTEXT)

    def fail_restore_test(self, name: str, *limits: str) -> None:
        def restore(step: Step, context: object) -> None:
            raise OperationFailed("the restored copy differs")

        args = self._restore_test(name, limits).args
        try:
            self.repository.testing(Action(restore)).perform(_step(name, (), args), CONTEXT)
        except FailedCleanly:
            return
        raise AssertionError("the restore test has passed")

    def pass_restore_test(self, name: str, *limits: str) -> None:
        self.run([replace(self._restore_test(name, limits), acts=(MARK,))])

    def _restore_test(self, name: str, limits: Sequence[str]) -> Target:
        at = datetime.now(UTC) + timedelta(hours=1)
        return restore_test_target(self.repository.files.existing(name), _drill(name, self.path), "", at, limits=limits)

    def hold(self, name: str, reason: str | None) -> None:
        self.run(plan_hold(self.repository, name, reason).targets)

    def plan(self, keep: str = "1y", min_good: int = 1, **options: Any) -> PrunePlan:
        options = {"match": None, "forget_deleted": False, **options}
        return plan_prune(self.repository, "prod", parse_keep(keep), min_good=min_good, now=self.now, **options)

    def prune(self, keep: str = "1y", **options: Any) -> set[str]:
        self.run(self.plan(keep, **options).proposal(str(self.path)).targets)
        return self.names()

    def run(self, targets: Sequence[Target]) -> None:
        for target in targets:
            step = _step(target.name, target.acts, target.args)
            for name in step.acts:
                action = self.repository.action(step, name)
                action.perform(step, CONTEXT)
                assert action.progress is None or action.progress(None, step, {}).done


def _drill(name: str, path: Path) -> TempServerArgs:
    return TempServerArgs(id=name, destination=str(path), java="", class_path="", folder=str(path / "test"))


def _step(name: str, actions: tuple[str, ...], args: Mapping[str, Any]) -> Step:
    return Step(id="1", component="kafka", name=name, acts=actions, args=args)
