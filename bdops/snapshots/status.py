"""The status of the snapshots in a directory, read from their records, and the three shared checks of it."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, ClassVar, Protocol

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.collect.parallel import read_all
from bdops.core.model import Deployment
from bdops.errors import BdopsError
from bdops.snapshots.checks import AGE, RESTORE_TEST_AGE, age_limit, evaluate_restore_test_age, evaluate_snapshot_age
from bdops.snapshots.locations import default_directory

if TYPE_CHECKING:
    from bdops.snapshots.record import SnapshotRecord

READ_TIMEOUT_S = 3.0
MADE_AT = "fetched_at"
"""The key in a record's `state` for its creation time, if its content is older than that."""
NOT_REQUIRED = "no snapshots are required: the inventory has no snapshot_dir"


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotStatus:
    """The snapshots in the inventory's directory. `folder` is None if it names none.

    `error` is why they could not be read. `failed` describes the last failed snapshot or restore test. `max_age_h` and
    `proved_max_age_d` are the inventory's limits. The field names are the keys of saved states.
    """

    __pydantic_config__: ClassVar = {"extra": "forbid"}

    folder: str | None = None
    error: str | None = None
    good: int = 0
    newest: str | None = None
    newest_at: datetime | None = None
    proved_at: datetime | None = None
    failed: str | None = None
    max_age_h: float = 26.0
    proved_max_age_d: float | None = None


class HasSnapshots(Protocol):
    @property
    def taken_at(self) -> datetime: ...

    @property
    def backups(self) -> SnapshotStatus | None: ...


def read_snapshots(deployment: Deployment, *, timeout_s: float) -> SnapshotStatus:
    """Read the status of the inventory's `snapshot_dir`."""
    settings: Any = deployment.settings
    return read_directory_status(settings.snapshot_dir, settings.snapshot_max_age_h, deployment, timeout_s=timeout_s)


def read_directory_status(
    given: str | None, max_age_h: float, deployment: Deployment, *, timeout_s: float
) -> SnapshotStatus:
    """Read a directory's status, recording any error in it. A mount may hang, so it gets only a few seconds."""
    if given is None:
        return SnapshotStatus(failed=failed_test_in_default_directory(deployment))
    directory = Path(given).expanduser()
    read = partial(_status, directory, max_age_h, deployment)
    results = read_all({"backups": read}, timeout_s=min(timeout_s, READ_TIMEOUT_S))
    if "backups" in results.values:
        status: SnapshotStatus = results.values["backups"]
        return status
    return SnapshotStatus(folder=str(directory), error=results.unread["backups"])


def failed_test_in_default_directory(deployment: Deployment) -> str | None:
    """The inventory requires nothing of these snapshots, so only a failed restore test is reported."""
    directory = default_directory(deployment.cluster, deployment.component)
    with suppress(OSError, BdopsError):
        if directory.is_dir():
            from bdops.snapshots.directory import SnapshotDirectory
            from bdops.snapshots.restore_tests import unresolved_failure

            return unresolved_failure(SnapshotDirectory(directory, deployment.component, deployment.cluster).records())
    return None


def _status(directory: Path, max_age_h: float, deployment: Deployment) -> SnapshotStatus:
    settings: Any = deployment.settings
    # Imported late, because every check run loads this module and many inventories name no directory.
    from bdops.snapshots.directory import SnapshotDirectory
    from bdops.snapshots.record import IN_PART_SUFFIX, newest_tested, newest_trusted
    from bdops.snapshots.restore_tests import unresolved_failure

    records = SnapshotDirectory(directory, deployment.component, deployment.cluster).records()
    newest, tested = newest_trusted(records), newest_tested(records)
    last = max((r for r in records if r.status != "running"), key=lambda r: (_made_at(r), r.id), default=None)
    failed = unresolved_failure(records) or next(
        (f"{r.id}: {r.error}" for r in records if r.status == "unknown" and r.by), None
    )
    if last and (not last.good or (last.error and all(thing.endswith(IN_PART_SUFFIX) for thing in last.content))):
        failed = f"{last.id}: {last.error}"
    return SnapshotStatus(
        folder=str(directory),
        good=sum(r.trusted for r in records),
        newest=newest.id if newest else None,
        newest_at=newest.taken_at if newest else None,
        proved_at=tested.proved_at if tested else None,
        failed=failed,
        max_age_h=max_age_h,
        proved_max_age_d=settings.backup_proved_max_age_d,
    )


def _made_at(record: SnapshotRecord) -> datetime:
    """Return when the snapshot was attempted, so that a failed one counts as the last whatever its content's age."""
    made_at = record.state.get(MADE_AT)
    return datetime.fromisoformat(made_at) if made_at else record.taken_at


def snapshot_checks(component: str) -> tuple[Check[Any], ...]:
    """Return the BACKUP_AGE, BACKUP_FAILED and BACKUP_PROVED_AGE checks for a state that has `backups`."""
    code = f"{component.upper()}_BACKUP"
    return (
        Check(f"{code}_AGE", partial(_check_age, component), needs=("backups",), thresholds=(AGE,)),
        Check(f"{code}_FAILED", partial(_check_failed, component), needs=("backups",)),
        Check(
            f"{code}_PROVED_AGE",
            partial(_check_restore_test, component),
            needs=("backups",),
            thresholds=(RESTORE_TEST_AGE,),
        ),
    )


def _check_age(component: str, state: HasSnapshots, limits: Limits) -> Verdict:
    status = _read(state)
    advice = Advice("backup.too_old" if status.newest else "backup.none", component=component)
    return _with_advice(age_verdict(status, state.taken_at, limits), status, advice)


def _check_failed(component: str, state: HasSnapshots, limits: Limits) -> Verdict:
    status = _read(state)
    return _with_advice(failure_verdict(status), status, Advice("backup.failed", component=component))


def _check_restore_test(component: str, state: HasSnapshots, limits: Limits) -> Verdict:
    status = _read(state)
    verdict = restore_test_verdict(status, state.taken_at, limits)
    return _with_advice(verdict, status, Advice("backup.not_tested", component=component))


def _with_advice(verdict: Verdict, status: SnapshotStatus, advice: Advice) -> Verdict:
    return replace(verdict, advice=[Advice("backup.unreadable", directory=status.folder) if status.error else advice])


def age_verdict(
    snapshots: SnapshotStatus,
    taken_at: datetime,
    limits: Limits,
    *,
    metric: str = "backup_age",
    none_asked: str = NOT_REQUIRED,
) -> Verdict:
    """Evaluate the age of the newest good snapshot, and report it as `metric`."""
    if snapshots.error or snapshots.folder is None:
        return _without_snapshots(snapshots, none_asked)
    limit = age_limit(limits, snapshots.max_age_h)
    finding, metrics = evaluate_snapshot_age(
        snapshots.folder, snapshots.newest, snapshots.newest_at, taken_at, limit, metric
    )
    return Verdict(finding.detail, () if finding.severity is Severity.OK else (finding,), metrics)


def failure_verdict(snapshots: SnapshotStatus, *, none_asked: str = NOT_REQUIRED) -> Verdict:
    """Evaluate whether the last snapshot or restore test failed."""
    if snapshots.failed:
        where = snapshots.folder or "the default directory"
        return Verdict(snapshots.failed, (Finding(where, Severity.WARNING, snapshots.failed),))
    if snapshots.error or snapshots.folder is None:
        return _without_snapshots(snapshots, none_asked)
    return Verdict("no snapshot has failed since the newest good one")


def restore_test_verdict(
    snapshots: SnapshotStatus, taken_at: datetime, limits: Limits, *, none_asked: str = NOT_REQUIRED
) -> Verdict:
    """Evaluate the age of the last successful restore test."""
    if snapshots.error or snapshots.folder is None:
        return _without_snapshots(snapshots, none_asked)
    return evaluate_restore_test_age(
        snapshots.folder, snapshots.proved_at, taken_at, limits, snapshots.proved_max_age_d
    )


def _read(state: HasSnapshots) -> SnapshotStatus:
    assert state.backups is not None
    return state.backups


def _without_snapshots(snapshots: SnapshotStatus, none_asked: str) -> Verdict:
    if snapshots.error:
        return Verdict(f"the snapshots cannot be read: {snapshots.error}", severity=Severity.UNKNOWN)
    return Verdict(none_asked)
