"""The record of a snapshot, for every component, and the interface of a repository.

Records are stored next to the data that they describe, never only on the machine that made them.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from itertools import pairwise
from typing import Any, Literal, Protocol

from bdops.core.plan import Step, Target
from bdops.plugin.driver import DONE, Action, ActionContext, Progress, pending
from bdops.snapshots.loss_detection import Measurements
from bdops.snapshots.retention import Candidate

Status = Literal["complete", "partial", "failed", "running", "unknown"]
"""`partial` counts only if that was allowed at creation.

`unknown` has an unreadable record: it does not count, and is not deleted.
"""

CREATE, DELETE, MARK, RESTORE = "snapshot-create", "snapshot-delete", "snapshot-mark", "snapshot-restore"
RESTORE_TEST, COMPARE, CLEAN_UP = "drill-restore", "drill-compare", "drill-clean-up"
SNAPSHOT_ACTIONS = frozenset({CREATE, DELETE, MARK, RESTORE, RESTORE_TEST, COMPARE, CLEAN_UP})
"""The actions that a repository implements. Their names are stored in plans."""

IN_PART = "in_part"
"""The key in a record's `state` for the items that an allowed partial snapshot has only in part."""
IN_PART_SUFFIX = " (in part)"
GLOBAL_STATE = "global_state"
"""The key of a record's `state` that says whether it has the cluster's settings, which `what` does not list."""
SETTINGS = "the global state"
UNNAMED = "more than "
"""The prefix of an entry in a record's `what` that stands for too many items to list."""
NAMES_DIGEST = "names_digest"
"""The key of a record's `state`: a digest of the names that are not kept."""
BEFORE_RESTORE = "restore"
"""The token in a record's `released` that ends the hold of a snapshot made before a restore."""
LIMITS = "limits"
"""The key, in the mark of a restore test, for the tokens of its restrictions. A full test has none."""
_SAVED_NAME = re.compile(r".+-before-\d{8}-\d{6}(-\d+)?")
_SAVED_REASON = re.compile(r"before .+ is restored")
_COUNT = re.compile(r"^\d+ ")


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotRecord:
    """One snapshot. `destination` is its repository or directory, and `what` lists its content.

    `state` describes the cluster at that time, such as a zxid or a cluster UUID. `hold` is why it is held, and
    `released` has the tokens of automatic holds that have ended. `proved_at` and `proof` describe its last successful
    restore test, and `failed_drill` the error of its last failed one; `proved_limits` and `failed_limits` are their
    LIMITS. `sequence` grows with each snapshot of a destination, whatever the clock says. The field names are stored
    keys.
    """

    id: str
    destination: str
    what: tuple[str, ...]
    taken_at: datetime
    status: Status
    partial_allowed: bool = False
    size_bytes: int | None = None
    duration_s: float | None = None
    state: Mapping[str, Any] = field(default_factory=dict)
    by: str | None = None
    reason: str | None = None
    error: str | None = None
    hold: str | None = None
    needed: str | None = None
    proved_at: datetime | None = None
    proof: str | None = None
    failed_drill: str | None = None
    failed_drill_at: datetime | None = None
    proved_limits: tuple[str, ...] = ()
    failed_limits: tuple[str, ...] = ()
    released: tuple[str, ...] = ()
    sequence: int | None = None

    @property
    def good(self) -> bool:
        """Whether it can be restored: it is complete, or partial with permission."""
        return self.status == "complete" or (self.status == "partial" and self.partial_allowed)

    @property
    def trusted(self) -> bool:
        """Whether it may replace other snapshots. After a failed restore test it can still be restored by name."""
        return self.good and self.failed_drill is None

    @property
    def precedes_restore(self) -> bool:
        """Whether bdops made it to save what a restore replaced."""
        return bool(_SAVED_NAME.fullmatch(self.id) or _SAVED_REASON.fullmatch(self.reason or ""))

    @property
    def held(self) -> str | None:
        """Why it is held: by its `hold`, or because it was made before a restore and nobody has released it."""
        if not self.hold and self.status != "failed" and self.precedes_restore and BEFORE_RESTORE not in self.released:
            return "made before a restore"
        return self.hold

    @property
    def in_use(self) -> str | None:
        """Why it cannot be deleted even if nobody holds it."""
        by_status = {"running": "it is being made", "unknown": f"its state is unknown, as {self.error}"}
        return self.needed or by_status.get(self.status)

    @property
    def content(self) -> frozenset[str]:
        """The items that can be restored from it, without counts: `12 topics` becomes `topics`.

        A partial copy is a separate item, so it never justifies deleting a complete one. Items too many to list form
        one item, which only a snapshot with the same digest of their names shares.
        """
        if self.status == "failed":
            return frozenset()
        in_part = self.state.get(IN_PART, ())
        digest = self.state.get(NAMES_DIGEST, self.id)
        names = (f"{what} ({digest})" if what.startswith(UNNAMED) else _COUNT.sub("", what) for what in self.what)
        items = frozenset(f"{name}{IN_PART_SUFFIX}" if name in in_part else name for name in names)
        return items | {SETTINGS} if self.state.get(GLOBAL_STATE) else items

    def made_by_bdops(self, cluster: str) -> bool:
        """Decide by the recorded creator or, if that is lost, by bdops' naming pattern."""
        pattern = rf"{re.escape(cluster)}(-before|-image)?-\d{{8}}-\d{{6}}"
        return self.by is not None or re.fullmatch(pattern, self.id, re.IGNORECASE) is not None

    def for_retention(self, forgotten: Collection[str] = frozenset()) -> Candidate:
        """Return the retention candidate, without the `forgotten` items, of which no copy is needed."""
        return Candidate(
            id=self.id,
            taken_at=self.taken_at,
            good=self.good,
            content=self.content.difference(forgotten),
            proved=self.proved_at is not None,
            proved_in_part=bool(self.proved_limits),
            is_doubted=self.failed_drill is not None,
            hold=self.held,
            needed=self.in_use,
            size_bytes=self.size_bytes,
        )


def corrected_times(records: Sequence[SnapshotRecord]) -> dict[str, datetime]:
    """Return each snapshot's time, moved back where it is not before that of a snapshot with a higher sequence."""
    times = {record.id: record.taken_at for record in records}
    numbered = sorted(((r.sequence, r.taken_at, r.id) for r in records if r.sequence is not None), reverse=True)
    for (*_, later), (*_, earlier) in pairwise(numbered):
        times[earlier] = min(times[earlier], times[later] - timedelta(microseconds=1))
    return times


def oldest_first(records: Iterable[SnapshotRecord]) -> list[SnapshotRecord]:
    """Return the snapshots in the order in which they were made, the oldest first."""
    known = list(records)
    times = corrected_times(known)
    return sorted(known, key=lambda record: (times[record.id], record.id))


def next_sequence(records: Iterable[SnapshotRecord]) -> int:
    return 1 + max((record.sequence or 0 for record in records), default=0)


def newest_good(records: Iterable[SnapshotRecord]) -> SnapshotRecord | None:
    return next((r for r in reversed(oldest_first(records)) if r.good), None)


def newest_trusted(records: Iterable[SnapshotRecord]) -> SnapshotRecord | None:
    return next((r for r in reversed(oldest_first(records)) if r.trusted), None)


def newest_tested(records: Iterable[SnapshotRecord]) -> SnapshotRecord | None:
    """Return the snapshot with the most recent successful restore test."""
    proved = [(r.proved_at, r.id, r) for r in records if r.trusted and r.proved_at is not None]
    return max(proved, key=lambda p: p[:2])[2] if proved else None


def newest_with(records: Iterable[SnapshotRecord], has: Callable[[SnapshotRecord], bool]) -> SnapshotRecord | None:
    """Return the newest good snapshot that `has` something.

    Those whose restore test failed come last. Before them come those that saved what a restore replaced.
    """
    good = sorted(
        (r for r in reversed(oldest_first(records)) if r.good), key=lambda r: (not r.trusted, r.precedes_restore)
    )
    return next((r for r in good if has(r)), None)


def content_of(records: Iterable[SnapshotRecord]) -> frozenset[str]:
    """Return the items in any of these snapshots."""
    return frozenset[str]().union(*(r.content for r in records))


def not_among(items: Iterable[str], held: Collection[str]) -> list[str]:
    """Return the items that are not in `held`. A complete copy covers a partial one."""
    return sorted(t for t in items if t not in held and t.removesuffix(IN_PART_SUFFIX) not in held)


def missing_from_newest(records: Sequence[SnapshotRecord]) -> dict[str, bool]:
    """Implement `Repository.gone` for full snapshots: an item is gone if the newest good one lacks it."""
    newest = newest_good(records)
    if newest is None:
        return {}
    present = {item.removesuffix(IN_PART_SUFFIX) for item in newest.content}
    return dict.fromkeys(not_among(content_of(records), present), True)


def for_retention(
    records: Sequence[SnapshotRecord], gone: Mapping[str, bool], *, forget_deleted: bool
) -> list[Candidate]:
    """Return the retention candidates. `forget_deleted` says that no copy of the `gone` items is needed."""
    unwanted = {item for item, missed in gone.items() if forget_deleted or not missed}
    parts = {f"{item}{IN_PART_SUFFIX}" for item in content_of(r for r in records if r.good)}
    return [r.for_retention(unwanted | parts) for r in records]


def with_mark(record: SnapshotRecord, mark: Mapping[str, Any]) -> SnapshotRecord:
    """Return the record with a mark: a hold or its end, a need, a release, or the result of a restore test."""
    if "released" in mark:
        record = replace(record, released=tuple(mark["released"].split()))
    match mark["kind"]:
        case "hold":
            return replace(record, hold=mark.get("reason") or None)
        case "needed":
            return replace(record, needed=mark.get("why") or None)
        case "failed":
            at, limits = datetime.fromisoformat(mark["at"]), restore_test_limits(merge_test_marks(record, mark))
            return replace(record, failed_drill=mark["error"], failed_drill_at=at, failed_limits=limits)
        case "proved":
            if covers_failure(restore_test_limits(mark), record):
                record = replace(record, failed_drill=None, failed_drill_at=None, failed_limits=())
            at, limits = datetime.fromisoformat(mark["at"]), restore_test_limits(merge_test_marks(record, mark))
            return replace(record, proved_at=at, proof=mark.get("how"), proved_limits=limits)
    return record


def restore_test_limits(mark: Mapping[str, Any]) -> tuple[str, ...]:
    return tuple(mark.get(LIMITS, "").split())


def covers_failure(limits: Collection[str], record: SnapshotRecord) -> bool:
    """Return whether a restore test with these limits covers everything that the failed test of a snapshot did."""
    return set(limits) <= set(record.failed_limits)


def merge_test_marks(record: SnapshotRecord, mark: Mapping[str, str]) -> dict[str, str]:
    """Return the mark of a restore test as it is stored, so that it also stands for the earlier mark of its kind."""
    limits = set(restore_test_limits(mark))
    if mark["kind"] == "failed" and record.failed_drill:
        limits &= set(record.failed_limits)
    if mark["kind"] == "proved" and record.proved_at and limits >= set(record.proved_limits):
        limits = set(record.proved_limits)
    return {**mark, LIMITS: " ".join(sorted(limits))}


def mark_progress(record: SnapshotRecord | None, wanted: Mapping[str, Any]) -> Progress:
    """Whether a mark is recorded. A snapshot that is gone needs none."""
    if record is None:
        return DONE
    if wanted["kind"] == "proved":
        is_recorded = record.proved_at is not None and record.proved_at >= datetime.fromisoformat(wanted["at"])
        return DONE if is_recorded else pending("the test result to be recorded")
    return DONE if with_mark(record, wanted) == record else pending("the mark to be recorded")


@dataclass(frozen=True, slots=True)
class Reliance:
    """A snapshot that a prune keeps in place of others.

    `series` has, for each item, `kept` and the deleted snapshots whose copy it replaces, the oldest first.
    """

    kept: SnapshotRecord
    series: Mapping[str, Sequence[SnapshotRecord]]


class Repository(Protocol):
    """One deployment's snapshots in one destination, and the job actions that change them."""

    @property
    def destination(self) -> str:
        """The name of the destination, as steps store it."""
        ...

    def records(self) -> tuple[SnapshotRecord, ...]:
        """Return all records, in any order. Raises BdopsError."""
        ...

    def gone(self, records: Sequence[SnapshotRecord]) -> Mapping[str, bool]:
        """Map the items that the cluster no longer has to whether anybody could miss them. Raises BdopsError."""
        ...

    def census(self, records: Sequence[SnapshotRecord]) -> Mapping[str, Measurements]:
        """Measure these good snapshots, which are given the oldest first. Raises BdopsError."""
        ...

    def confirm(self, record: SnapshotRecord) -> None:
        """Check a snapshot's data as far as that is possible without a restore, and change nothing.

        Raises BdopsError: with the code BACKUP_GONE or BACKUP_DAMAGED, or with any other if it is unknown.
        """
        ...

    def restore_tests(self, reliances: Sequence[Reliance], at: datetime) -> Sequence[Target]:
        """Return the restore tests that must pass before a prune deletes; none if `confirm` covers the data."""
        ...

    def mark(self, id: str, mark: Mapping[str, str]) -> None:
        """Record a mark (see `with_mark`) with a snapshot. Raises BdopsError."""
        ...

    def deletion_order_constraint(self) -> str | None:
        """Return why only the oldest snapshots may be deleted, or None if any may. Raises BdopsError."""
        ...

    def action(self, step: Step, name: str) -> Action:
        """Return one of SNAPSHOT_ACTIONS."""
        ...


def snapshot_action(
    perform: Callable[[Step, ActionContext], None],
    progress: Callable[[Step], Progress] | None = None,
    abandon: Callable[[Step], str | None] | None = None,
) -> Action:
    """Return an action whose progress shows in the snapshots, and not in the cluster's state."""
    return Action(perform, progress and (lambda state, step, baseline: progress(step)), abandon=abandon)
