"""Stores metastore snapshots in a directory, as dumps with a record file next to each."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import asdict, dataclass, replace
from typing import Any

from bdops.checks.advice import Advice
from bdops.components.hive.client import database as postgres
from bdops.components.hive.client import mysql
from bdops.components.hive.collect.metastore_load import read_database_load
from bdops.components.hive.settings import Database
from bdops.components.hive.snapshots import restore_test
from bdops.components.hive.snapshots.dump import Contents
from bdops.components.hive.snapshots.kinds import KIND, KINDS, kind_of
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_list, format_size
from bdops.errors import BdopsError, ConfigError, OperationFailed
from bdops.plugin.driver import Action, ActionContext
from bdops.snapshots.arguments import CreateArgs
from bdops.snapshots.directory import FILE, SHA256
from bdops.snapshots.file_repository import FileRepository
from bdops.snapshots.loss_detection import Measurement, Measurements
from bdops.snapshots.record import CREATE, IN_PART, RESTORE_TEST, SnapshotRecord

ASK_S = 10.0
WHAT = "the metastore's database"
DATABASES = "databases"
_DATABASES = (
    'SELECT d."NAME" AS "name", d."DB_ID" AS "id", count(t."TBL_ID") AS "tables" FROM "DBS" d '
    'LEFT JOIN "TBLS" t ON t."DB_ID" = d."DB_ID" GROUP BY d."DB_ID", d."NAME" ORDER BY d."DB_ID" DESC'
)
SHOWN = ("database", "schema_version", "notification_id")


@dataclass(frozen=True, slots=True)
class HiveRepository(FileRepository):
    """The snapshots of a deployment, in a local or mounted directory."""

    def database(self) -> Database:
        """Return the database settings. Raises ConfigError if the inventory has none."""
        if self.deployment.settings.database is None:
            raise ConfigError(
                "the inventory does not name the metastore's database",
                where=self.deployment.name,
                hint="`database: {kind: ..., address: ..., name: ..., user: ..., password: ...}` of Hive",
                code="HIVE_NO_DATABASE_NAMED",
            )
        return self.deployment.settings.database

    def verify(self, record: SnapshotRecord) -> dict[str, Any]:
        """Verify a dump's checksum, and return its report row. Raises as `SnapshotFolder.opened`."""
        with self.files.noting(record):
            self.files.verify(record)
        return {key: record.state.get(key) for key in SHOWN}

    def measure_snapshot(self, record: SnapshotRecord) -> Measurements:
        """Return what a dump contains. If its databases are not listed, only their count reveals a dropped one."""
        rows, databases = record.state.get("rows", {}), record.state.get(DATABASES)
        measures = (
            Measurement("the metastore", "databases", rows.get("DBS"), exact=True, part=True),
            Measurement("the metastore", "tables", rows.get("TBLS")),
            Measurement("the metastore", "partitions", rows.get("PARTITIONS")),
            *(
                Measurement(f"database {name}", "tables", n, id, part=True)
                for name, (id, n) in (databases or {}).items()
            ),
        )
        return Measurements(measures, lists_all=None if databases is None else "database ")

    def action(self, step: Step, name: str) -> Action:
        actions = {CREATE: self.creation(self._create), RESTORE_TEST: self.testing(Action(self._drill))}
        return actions.get(name) or FileRepository.action(self, step, name)

    def _create(self, step: Step, context: ActionContext) -> None:
        with suppress(BdopsError):  # The dump itself reports any real failure.
            if read_database_load(self.database(), ASK_S).in_use is False:
                advice = Advice("hive.database.not_in_use").render()
                context.say(f"nobody is connected to {self.database().name}. {advice}")
        record = self.files.create(step_arguments(step, CreateArgs), lambda asked: self._dumped(asked, context))
        rows = record.state["rows"]
        context.say(
            f"{record.id}: {rows['DBS']:,} databases, {rows.get('TBLS', 0):,} tables, "
            f"{rows.get('PARTITIONS', 0):,} partitions in {format_size(record.size_bytes or 0)}"
        )
        for caution in _cautions(_contents(record), kind_of(record)):
            context.say(caution)

    def _dumped(self, asked: SnapshotRecord, context: ActionContext) -> SnapshotRecord:
        began, database = time.monotonic(), self.database()
        kind = KINDS[database.kind]
        name = f"{asked.id}{kind.SUFFIX}"
        size, sha256 = self.files.write_file(name, kind.dumped(database, context.waiting))
        try:
            if (summary := kind.read_contents(self.files.folder / name, database)) is None:
                raise OperationFailed(
                    f"{database.name} has no table DBS: it is not a metastore's database",
                    where=database.where,
                    hint="see `database.name` of Hive in the inventory",
                )
        except BdopsError:
            self.files.discard_unfinished(asked.id)
            raise
        return replace(
            asked,
            status="partial" if summary.lacks else "complete",
            partial_allowed=bool(summary.lacks),
            error=f"it lacks {format_list(summary.lacks)}" if summary.lacks else None,
            what=(WHAT,),
            size_bytes=size,
            duration_s=round(time.monotonic() - began, 3),
            state={FILE: name, SHA256: sha256, KIND: database.kind, **asdict(summary)}
            | {"database": f"{database.where}/{database.name}"}
            | self._databases(context)
            | ({IN_PART: [WHAT]} if summary.lacks else {}),
        )

    def _databases(self, context: ActionContext) -> dict[str, Any]:
        """Return the part of a record with the ID and table count of each Hive database, read just after the dump."""
        database = self.database()
        try:
            counts_by_database = (mysql if database.kind == "mysql" else postgres).rows(
                database, _DATABASES, timeout_s=ASK_S
            )
        except BdopsError as e:
            context.say(f"the tables of each database could not be counted: {e.message}")
            return {}
        return {DATABASES: {str(row["name"]): [str(row["id"]), int(row["tables"])] for row in counts_by_database}}

    def _drill(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, restore_test.RestoreTestArgs)
        record = self.files.existing(args.id)
        self.verify(record)
        restore_test.run_restore_test(
            args, KINDS[kind_of(record)], self.files.file_of(record), _contents(record), context
        )


def _contents(record: SnapshotRecord) -> Contents:
    return Contents(**{key: record.state[key] for key in Contents.__slots__ if key in record.state})


def _cautions(summary: Contents, kind: str) -> Iterator[str]:
    if summary.lacks:
        yield (
            f"the dump lacks {format_list(summary.lacks)}, so the database may be damaged. A prune keeps the "
            "complete snapshots too"
        )
    if summary.outside_transaction:
        yield (
            f"these tables are not InnoDB, so a write to them fails a snapshot: "
            f"{format_list(summary.outside_transaction)}. "
            "Convert them with `ALTER TABLE NAME ENGINE=InnoDB`"
        )
    if summary.other_schemas:
        yield (
            f"the dump has a metastore's tables in {format_list(summary.other_schemas)} too. bdops counts "
            f"and drills those in "
            f"{summary.schema}. If that is wrong, set `database.schema` in the inventory"
        )
    if kind == "postgresql" and summary.schema != "public":
        yield f"its schema is {summary.schema}. After a restore, set the new database's `search_path` to that"
