"""The record of a snapshot of any component: what was kept, when, how it ended, who holds it, whether it was proved.

The records are kept beside the data that they describe, never on the machine that made them. Pure.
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
"""`partial`: not all that was asked for; it counts only where that was allowed when it was made.
`unknown`: its record cannot be read, so it neither counts nor is deleted."""

CREATE, DELETE, MARK, RESTORE = "snapshot-create", "snapshot-delete", "snapshot-mark", "snapshot-restore"
RESTORE_TEST, COMPARE, CLEAN_UP = "drill-restore", "drill-compare", "drill-clean-up"
SNAPSHOT_ACTIONS = frozenset({CREATE, DELETE, MARK, RESTORE, RESTORE_TEST, COMPARE, CLEAN_UP})
"""The acts that a vault carries out: see Vault.act."""

IN_PART = "in_part"
"""The key of a record's `state`: what of it is not whole, where a partial one was allowed."""
SOME_OF = " (in part)"
GLOBAL_STATE = "global_state"
"""The key of a record's `state` that says whether it has the cluster's settings, which `what` does not list."""
SETTINGS = "the global state"
UNNAMED = "more than "
"""How an entry of a record's `what` begins that stands for too many things to name."""
NAMES_DIGEST = "names_digest"
"""The key of a record's `state`: a digest of the names that are not kept."""
BEFORE_RESTORE = "restore"
"""The token in a record's `released` that ends the hold of a snapshot made before a restore."""
LIMITS = "limits"
"""The key, in the mark of a restore test, of a token for each thing that limited the test. A full test has none."""
_SAVED_NAME = re.compile(r".+-before-\d{8}-\d{6}(-\d+)?")
_SAVED_REASON = re.compile(r"before .+ is restored")
_COUNT = re.compile(r"^\d+ ")


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotRecord:
    """One snapshot. `destination` is where it is (a repository, a directory); `what` names what is in it.

    `state` is the state of the cluster that it was taken from (a zxid, a cluster UUID, an image's transaction id).
    `hold` is why it is held; `proved_at` when a restore of it was last proved, `proof` how.
    `failed_drill` is the error of its last restore test. `released` has the tokens of automatic holds that have ended.
    `proved_limits` and `failed_limits` are the LIMITS of those restore tests.
    `sequence` grows with each snapshot of a destination, whatever the clock says.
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
        """Whether it counts: FAILED never does, PARTIAL only where that was allowed."""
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
        """The things that can be had back from it: `12 topics` are topics. A failed one has none.

        What is not whole is another thing: it is no reason to delete a whole copy, and better than none. Things
        that are too many to name are one thing, which only a snapshot with the same digest of their names has too.
        """
        if self.status == "failed":
            return frozenset()
        in_part = self.state.get(IN_PART, ())
        which = self.state.get(NAMES_DIGEST, self.id)
        names = (f"{what} ({which})" if what.startswith(UNNAMED) else _COUNT.sub("", what) for what in self.what)
        things = frozenset(f"{name}{SOME_OF}" if name in in_part else name for name in names)
        return things | {SETTINGS} if self.state.get(GLOBAL_STATE) else things

    def made_by_bdops(self, cluster: str) -> bool:
        """By what it notes of each one that it makes; where that is lost, by the name that it gives."""
        ours = rf"{re.escape(cluster)}(-before|-image)?-\d{{8}}-\d{{6}}"
        return self.by is not None or re.fullmatch(ours, self.id, re.IGNORECASE) is not None

    def for_retention(self, forgotten: Collection[str] = frozenset()) -> Candidate:
        """As retention sees it. `forgotten`: things of which no copy need be kept."""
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
    """The one whose last proof is the newest."""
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
    """All that is in any of these."""
    return frozenset[str]().union(*(r.content for r in records))


def not_among(things: Iterable[str], held: Collection[str]) -> list[str]:
    """Those of these things that are not held. Who holds the whole holds a part."""
    return sorted(t for t in things if t not in held and t.removesuffix(SOME_OF) not in held)


def left_out_since(records: Sequence[SnapshotRecord]) -> dict[str, bool]:
    """Of snapshots that are always of all there is: what the newest good one does not have any more. See Vault.gone."""
    newest = newest_good(records)
    if newest is None:
        return {}
    there = {thing.removesuffix(SOME_OF) for thing in newest.content}
    return dict.fromkeys(not_among(content_of(records), there), True)


def for_retention(
    records: Sequence[SnapshotRecord], gone: Mapping[str, bool], *, forget_deleted: bool
) -> list[Candidate]:
    """Snapshots as retention sees them. `gone`: see Vault.gone; `forget_deleted`: nobody wants copies of that."""
    unwanted = {thing for thing, missed in gone.items() if forget_deleted or not missed}
    parts = {f"{thing}{SOME_OF}" for thing in content_of(r for r in records if r.good)}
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
        noted = record.proved_at is not None and record.proved_at >= datetime.fromisoformat(wanted["at"])
        return DONE if noted else pending("the proof to be noted")
    return DONE if with_mark(record, wanted) == record else pending("the mark to be recorded")


@dataclass(frozen=True, slots=True)
class Reliance:
    """A snapshot that a prune keeps in place of others.

    `series` has, for each thing, `kept` and the deleted snapshots whose copy it replaces, the oldest first.
    """

    kept: SnapshotRecord
    series: Mapping[str, Sequence[SnapshotRecord]]


class Repository(Protocol):
    """One deployment's snapshots in one destination, and the acts of jobs that change them."""

    @property
    def destination(self) -> str:
        """Where they are, as steps name it."""
        ...

    def records(self) -> tuple[SnapshotRecord, ...]:
        """All of them, in any order. Raises BdopsError when they cannot be read."""
        ...

    def gone(self, records: Sequence[SnapshotRecord]) -> Mapping[str, bool]:
        """What is in these snapshots and in the cluster no more; whether anybody could miss it. Raises BdopsError."""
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
        """Why a snapshot may only go when none is older; None: any may go. Raises BdopsError."""
        ...

    def act(self, step: Step, name: str) -> Action:
        """One of SNAPSHOT_ACTS, as far as this vault has it."""
        ...


def snapshot_action(
    perform: Callable[[Step, ActionContext], None],
    progress: Callable[[Step], Progress] | None = None,
    abandon: Callable[[Step], str | None] | None = None,
) -> Action:
    """An act whose progress shows in the snapshots, not in the cluster's state."""
    return Action(perform, progress and (lambda state, step, baseline: progress(step)), abandon=abandon)
