"""Plans the creation, restore test and verification of metastore snapshots."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import asdict, replace
from datetime import datetime
from pathlib import Path

from bdops.components.hive.settings import Settings
from bdops.components.hive.snapshots.kinds import KINDS, kind_of
from bdops.components.hive.snapshots.repository import SHOWN, HiveRepository
from bdops.components.hive.snapshots.restore_test import RestoreTestArgs, javac_for
from bdops.core.report import Report
from bdops.snapshots.arguments import TempServerArgs
from bdops.snapshots.planning import Proposal, RequestInfo, create
from bdops.snapshots.record import COMPARE, SnapshotRecord
from bdops.snapshots.reports import verification_report
from bdops.snapshots.targets import find_good, restore_test_target

NO_FILES = "it has the table definitions but not their files: take the HDFS snapshot after this one"


def plan_create(repository: HiveRepository, id: str, asked: RequestInfo) -> Proposal:
    """Plan a dump. Raises ConfigError if the inventory names no database."""
    return replace(create(repository, id, asked, f"database {repository.database().name} to"), notes=(NO_FILES,))


def plan_restore_test(
    repository: HiveRepository,
    snapshot: str | None,
    at: datetime,
    server_from: Callable[[str | None], Callable[[SnapshotRecord], TempServerArgs]],
    run_as: Sequence[str],
) -> Proposal:
    """Plan a restore test. Raises ConfigError if this machine lacks a program or driver.

    `server_from` finds Java and the jars of a directory, or the lab's for None. For `run_as`, see RestoreTestArgs.
    """
    settings: Settings = repository.deployment.settings
    record = find_good(repository.records(), snapshot)
    kind, database = kind_of(record), settings.database
    folders = [str(Path(folder).expanduser()) for folder in settings.class_path]
    server = server_from(folders[0] if folders else None)(record)
    server = replace(server, class_path=":".join(folders) or server.class_path)
    bin_dir = database.bin_dir if database and database.kind == kind else None
    args = RestoreTestArgs(**asdict(server), run_as=tuple(run_as), bin_dir=bin_dir)
    KINDS[kind].require(bin_dir, args.jar_folders)
    javac_for(args.java, str(record.state.get("schema_version")))
    target = restore_test_target(record, args, "a temporary database and metastore from it, compared, removed", at)
    # The restore action does the comparison itself, so that its two servers never outlive one action.
    return Proposal((replace(target, acts=tuple(action for action in target.acts if action != COMPARE)),))


def verify_snapshots(repository: HiveRepository, snapshot: str | None) -> Report:
    """Verify the checksum of one snapshot, or of all for None."""
    return verification_report(repository.files, snapshot, repository.verify, SHOWN)
