"""How snapshots in a folder stand: read from their records alone, and judged by three checks of each component."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, ClassVar, Protocol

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
"""The key of a record's `state` with when it was made, where what is in it is older than that."""
NONE_ASKED = "the inventory asks for no snapshots (snapshot_dir)"


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotStatus:
    """The snapshots in a folder of the inventory, as their records have them; `folder` None: it names none.

    error: why they could not be read. failed: what is wrong with the last one, or with the newest that was drilled.
    max_age_h, proved_max_age_d: what the inventory asks of them.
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
    """A state with them."""

    @property
    def taken_at(self) -> datetime: ...

    @property
    def backups(self) -> SnapshotStatus | None: ...


def read_snapshots(deployment: Deployment, *, timeout_s: float) -> SnapshotStatus:
    """Those in the inventory's `snapshot_dir`, as `read_folder` does."""
    settings: Any = deployment.settings
    return read_directory_status(settings.snapshot_dir, settings.snapshot_max_age_h, deployment, timeout_s=timeout_s)


def read_directory_status(
    given: str | None, max_age_h: float, deployment: Deployment, *, timeout_s: float
) -> SnapshotStatus:
    """Never raises: why they cannot be read is in the answer. A mounted folder may hang: it gets a few seconds."""
    if given is None:
        return SnapshotStatus(failed=failed_test_in_default_directory(deployment))
    folder = Path(given).expanduser()
    read = partial(_standing, folder, max_age_h, deployment)
    found = read_all({"backups": read}, timeout_s=min(timeout_s, READ_TIMEOUT_S))
    if "backups" in found.values:
        standing: SnapshotStatus = found.values["backups"]
        return standing
    return SnapshotStatus(folder=str(folder), error=found.unread["backups"])


def failed_test_in_default_directory(deployment: Deployment) -> str | None:
    """The inventory asks nothing of these snapshots, so only a failed restore test is reported."""
    folder = default_directory(deployment.cluster, deployment.component)
    with suppress(OSError, BdopsError):
        if folder.is_dir():
            from bdops.snapshots.directory import SnapshotDirectory
            from bdops.snapshots.restore_tests import unresolved_failure

            return unresolved_failure(SnapshotDirectory(folder, deployment.component, deployment.cluster).records())
    return None


def _standing(folder: Path, max_age_h: float, deployment: Deployment) -> SnapshotStatus:
    settings: Any = deployment.settings
    # Here, as every state has a SnapshotStanding, and many inventories name no folder.
    from bdops.snapshots.directory import SnapshotDirectory
    from bdops.snapshots.record import SOME_OF, newest_tested, newest_trusted
    from bdops.snapshots.restore_tests import unresolved_failure

    known = SnapshotDirectory(folder, deployment.component, deployment.cluster).records()
    newest, proved = newest_trusted(known), newest_tested(known)
    last = max((r for r in known if r.status != "running"), key=lambda r: (_made_at(r), r.id), default=None)
    failed = unresolved_failure(known) or next(
        (f"{r.id}: {r.error}" for r in known if r.status == "unknown" and r.by), None
    )
    if last and (not last.good or (last.error and all(thing.endswith(SOME_OF) for thing in last.content))):
        failed = f"{last.id}: {last.error}"
    return SnapshotStatus(
        folder=str(folder),
        good=sum(r.trusted for r in known),
        newest=newest.id if newest else None,
        newest_at=newest.taken_at if newest else None,
        proved_at=proved.proved_at if proved else None,
        failed=failed,
        max_age_h=max_age_h,
        proved_max_age_d=settings.backup_proved_max_age_d,
    )


def _made_at(record: SnapshotRecord) -> datetime:
    """When it was made, or was to be: the last one that failed is told, however old what came before it is."""
    told = record.state.get(MADE_AT)
    return datetime.fromisoformat(told) if told else record.taken_at


def snapshot_checks(component: str) -> tuple[Check[Any], ...]:
    """*_BACKUP_AGE, *_BACKUP_FAILED and *_BACKUP_PROVED_AGE of a component whose state has `backups`."""
    code = f"{component.upper()}_BACKUP"
    return (
        Check(f"{code}_AGE", judge_age, needs=("backups",), thresholds=(AGE,)),
        Check(f"{code}_FAILED", judge_failed, needs=("backups",)),
        Check(f"{code}_PROVED_AGE", judge_proved, needs=("backups",), thresholds=(RESTORE_TEST_AGE,)),
    )


def judge_age(state: HasSnapshots, limits: Limits) -> Verdict:
    return age_verdict(_read(state), state.taken_at, limits)


def judge_failed(state: HasSnapshots, limits: Limits) -> Verdict:
    return failure_verdict(_read(state))


def judge_proved(state: HasSnapshots, limits: Limits) -> Verdict:
    return restore_test_verdict(_read(state), state.taken_at, limits)


def age_verdict(
    snapshots: SnapshotStatus,
    taken_at: datetime,
    limits: Limits,
    *,
    metric: str = "backup_age",
    none_asked: str = NONE_ASKED,
) -> Verdict:
    """The verdict on the newest good one; `metric` is the name of its age."""
    if snapshots.error or snapshots.folder is None:
        return _nothing_to_judge(snapshots, none_asked)
    limit = age_limit(limits, snapshots.max_age_h)
    found, metrics = evaluate_snapshot_age(
        snapshots.folder, snapshots.newest, snapshots.newest_at, taken_at, limit, metric
    )
    return Verdict(found.detail, () if found.severity is Severity.OK else (found,), metrics)


def failure_verdict(snapshots: SnapshotStatus, *, none_asked: str = NONE_ASKED) -> Verdict:
    """The verdict on the last one."""
    if snapshots.failed:
        where = snapshots.folder or "the default folder"
        return Verdict(snapshots.failed, (Finding(where, Severity.WARNING, snapshots.failed),))
    if snapshots.error or snapshots.folder is None:
        return _nothing_to_judge(snapshots, none_asked)
    return Verdict("no snapshot has failed since the newest good one")


def restore_test_verdict(
    snapshots: SnapshotStatus, taken_at: datetime, limits: Limits, *, none_asked: str = NONE_ASKED
) -> Verdict:
    """The verdict on the last proof of one."""
    if snapshots.error or snapshots.folder is None:
        return _nothing_to_judge(snapshots, none_asked)
    return evaluate_restore_test_age(
        snapshots.folder, snapshots.proved_at, taken_at, limits, snapshots.proved_max_age_d
    )


def _read(state: HasSnapshots) -> SnapshotStatus:
    assert state.backups is not None
    return state.backups


def _nothing_to_judge(snapshots: SnapshotStatus, none_asked: str) -> Verdict:
    if snapshots.error:
        return Verdict(f"the snapshots cannot be read: {snapshots.error}", severity=Severity.UNKNOWN)
    return Verdict(none_asked)
