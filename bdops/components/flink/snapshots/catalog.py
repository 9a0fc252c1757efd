"""The list of a cluster's savepoints. Flink keeps none, so bdops records each savepoint.

A record's `what` is the name of its job, so that retention keeps some of every job. Its `state` has the keys below.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import partial
from pathlib import Path

from bdops.collect.parallel import read_all
from bdops.components.flink.settings import Settings
from bdops.core.model import Deployment
from bdops.snapshots.directory import SnapshotDirectory
from bdops.snapshots.record import SnapshotRecord, newest_tested, newest_trusted, oldest_first
from bdops.snapshots.restore_tests import unresolved_failure
from bdops.snapshots.status import READ_TIMEOUT_S, SnapshotStatus, failed_test_in_default_directory

JOB, JOB_ID, PATH = "job", "job_id", "path"
PARALLELISM = "parallelism"
"""The default parallelism of the job that wrote it."""
FINAL = "final"
"""The job stopped with this savepoint, so it is the newest state until a job resumes from it."""
BESIDE = "beside"
"""The IDs of other jobs with the same name that were running at the stop."""
STARTED_AS, STARTED_AT = "started_as", "started_at"
"""The job that was last started from it, and when. This is recorded before the submission."""


def of_job(records: Iterable[SnapshotRecord], job: str) -> list[SnapshotRecord]:
    return [record for record in records if record.state.get(JOB) == job]


def read_statuses(deployment: Deployment, *, timeout_s: float) -> dict[str, SnapshotStatus]:
    """Return each declared job's savepoint status, or without `snapshot_dir` only a failed restore test."""
    settings: Settings = deployment.settings
    if settings.snapshot_dir is None:
        failed = failed_test_in_default_directory(deployment)
        return {"the default folder": SnapshotStatus(failed=failed)} if failed else {}
    folder = SnapshotDirectory(Path(settings.snapshot_dir).expanduser(), deployment.component, deployment.cluster)
    results = read_all(
        {"records": folder.records}, timeout_s=min(timeout_s, READ_TIMEOUT_S)
    )  # a mounted folder may hang
    if results.unread:
        return dict.fromkeys(settings.jobs, SnapshotStatus(folder=str(folder.folder), error=results.unread["records"]))
    status_of = partial(_status, folder=str(folder.folder), settings=settings)
    return {job: status_of(of_job(results.values["records"], job)) for job in settings.jobs}


def _status(records: Sequence[SnapshotRecord], *, folder: str, settings: Settings) -> SnapshotStatus:
    newest, proved = newest_trusted(records), newest_tested(records)
    last = next(reversed(oldest_first(records)), None)
    return SnapshotStatus(
        folder=folder,
        good=sum(record.trusted for record in records),
        newest=newest.id if newest else None,
        newest_at=newest.taken_at if newest else None,
        proved_at=proved.proved_at if proved else None,
        failed=f"{last.id}: {last.error}" if last and last.status == "failed" else unresolved_failure(records),
        max_age_h=settings.snapshot_max_age_h,
        proved_max_age_d=settings.backup_proved_max_age_d,
    )
