"""Plans the snapshot commands that all components share: create, hold, release and prune."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from fnmatch import fnmatchcase

from bdops.core.plan import Target
from bdops.errors import BdopsError, UsageError
from bdops.snapshots import holds
from bdops.snapshots.arguments import CreateArgs
from bdops.snapshots.confirmation import GONE, problem_of, reliances, replacements, require_confirmed
from bdops.snapshots.file_repository import FileRepository
from bdops.snapshots.loss_detection import Drop, Measurements
from bdops.snapshots.record import Repository, SnapshotRecord, corrected_times, for_retention, oldest_first
from bdops.snapshots.retention import DELETED, Fate, Keep, decide, either, keep_newer_than_kept
from bdops.snapshots.targets import (
    create_target,
    find_record,
    hold_target,
    lost_with,
    mark_target,
    prune_targets,
    require_new,
)


@dataclass(frozen=True, slots=True)
class RequestInfo:
    """Who requested an operation, why and when. Records store it, and default names contain the time."""

    by: str
    reason: str | None
    at: datetime

    def dated(self, name: str) -> str:
        return f"{name}-{self.at:%Y%m%d-%H%M%S}"


@dataclass(frozen=True, slots=True)
class Proposal:
    """The targets of a job, and the notes to show first.

    `replaces` describes the cluster data that is replaced, if any. The user must then type the cluster's name.
    """

    targets: tuple[Target, ...]
    notes: Sequence[str] = ()
    replaces: str | None = None


def plan_creation(repository: Repository, args: CreateArgs, note: str) -> Proposal:
    """Plan a snapshot. Raises Refused if the name is taken."""
    require_new(repository.records(), args.id)
    if isinstance(repository, FileRepository):
        repository.require_free(args.id)
    return Proposal((create_target(args, note),))


def create(repository: Repository, id: str, request: RequestInfo, note: str) -> Proposal:
    """Plan a snapshot that needs no further arguments. In the plan, `note` precedes the destination."""
    args = CreateArgs(id=id, destination=repository.destination, by=request.by, reason=request.reason)
    return plan_creation(repository, args, f"{note} {repository.destination}")


def plan_hold(repository: Repository, id: str, reason: str | None) -> Proposal:
    """Plan a hold with this reason or, without a reason, the release of all current holds."""
    known = repository.records()
    record = find_record(known, id)
    if reason:
        return Proposal((hold_target(record, reason),))
    drops = holds.drops_of(repository, record, known)
    released = holds.tokens(drops, record, restore=record.precedes_restore)
    mark = {"kind": "hold", **({"released": released} if released else {})}
    note = "not held any more" + (f"; it is {holds.reason_of(drops)}" if drops else "")
    return Proposal((mark_target(record, mark, note),))


def select_parts(given: Sequence[str] | None, known: Sequence[str], default: Sequence[str]) -> tuple[str, ...]:
    """Return the parts of `--part` in their standard order. Raises UsageError for an unknown one."""
    if wrong := [p for p in given or () if p not in known]:
        raise UsageError(f"unknown --part {wrong[0]}", hint=f"Choose from {', '.join(known)}.")
    return tuple(p for p in known if p in (given or default))


@dataclass(frozen=True, slots=True, kw_only=True)
class PrunePlan:
    """The decision for each snapshot. `lost` comes from `targets.lost_with`, and `others` counts the ignored ones.

    `kept` names the snapshots that replace each deleted snapshot. The restore `tests` must pass, and the `marks` are
    recorded, before anything is deleted.
    """

    fates: tuple[Fate, ...]
    lost: Mapping[str, Sequence[str]]
    others: int = 0
    kept: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    tests: tuple[Target, ...] = ()
    marks: tuple[Target, ...] = ()

    @property
    def going(self) -> int:
        return sum(1 for f in self.fates if not f.stays)

    def proposal(self, destination: str) -> Proposal:
        targets = (*self.tests, *self.marks, *prune_targets(self.fates, destination, self.lost, self.kept))
        return Proposal(tuple(replace(target, rank=rank) for rank, target in enumerate(targets, 1)))


@dataclass(frozen=True, slots=True, kw_only=True)
class _Rule:
    """The retention rule, with the facts about the snapshots that it is applied to."""

    keep: Keep
    min_good: int
    forget_deleted: bool
    ignore_losses: Sequence[str]
    gone: Mapping[str, bool]
    measurements: Mapping[str, Measurements]
    now: datetime

    def fates(self, records: Sequence[SnapshotRecord]) -> tuple[Fate, ...]:
        """Keep what the rule keeps by the recorded times, and what it keeps by the order of creation."""
        fates = self._by_time(records)
        times = corrected_times([replace(r, sequence=r.sequence or 0) for r in records])
        if any(times[r.id] != r.taken_at for r in records):
            corrected = self._by_time([replace(r, taken_at=times[r.id]) for r in records])
            fates = either(fates, corrected, "in the order of creation")
        drops = holds.by_snapshot(self.drops(records))
        stand_ins = self._stand_ins(records)
        return tuple(fate if fate.stays else self._reprieve(fate, drops, stand_ins) for fate in fates)

    def _by_time(self, records: Sequence[SnapshotRecord]) -> tuple[Fate, ...]:
        """A snapshot dated in the future replaces no other: this clock or the clock that dated it is wrong."""
        candidates = for_retention(records, self.gone, forget_deleted=self.forget_deleted)
        fates = decide(candidates, self.keep, min_good=self.min_good, gone=self.gone)
        if len(past := [c for c in candidates if c.taken_at <= self.now]) == len(candidates):
            return fates
        without = decide(past, self.keep, min_good=self.min_good, gone=self.gone)
        return either(fates, without, "without the snapshots that are dated in the future")

    def _reprieve(self, fate: Fate, drops: Mapping[str, list[Drop]], stand_ins: Mapping[str, str]) -> Fate:
        """Keep an expired snapshot if it precedes a loss, or stands in for a held snapshot."""
        id = fate.snapshot.id
        if id in drops:
            for_deleted = all(map(self._is_deleted, drops[id]))
            reason = holds.reason_of(drops[id]) + (DELETED if for_deleted else "")
            return replace(fate, stays=True, reasons=(reason,), for_deleted=for_deleted)
        return replace(fate, stays=True, reasons=(stand_ins[id],)) if id in stand_ins else fate

    def drops(self, records: Sequence[SnapshotRecord]) -> list[Drop]:
        return [drop for drop in holds.open_drops(records, self.measurements) if not self.disregards(drop)]

    def disregards(self, drop: Drop) -> bool:
        """Return whether the operator has asked to keep no snapshot for this drop, or nobody could miss its object."""
        is_unwanted = self.forget_deleted or not self.gone.get(drop.measure.thing or "", True)
        is_ignored = any(fnmatchcase(drop.object, pattern) for pattern in self.ignore_losses)
        return is_ignored or (is_unwanted and self._is_deleted(drop))

    def _is_deleted(self, drop: Drop) -> bool:
        return drop.forgettable or drop.measure.thing in self.gone

    @staticmethod
    def _stand_ins(records: Sequence[SnapshotRecord]) -> dict[str, str]:
        """The snapshot before a held snapshot that has gone bad is the next best copy of what was to be kept."""
        result: dict[str, str] = {}
        previous = None
        for record in oldest_first(records):
            if record.trusted:
                previous = record.id
            elif record.held and previous:
                result[previous] = f"the last good snapshot before {record.id}, which is held and not good"
        return result


def plan_prune(
    repository: Repository,
    cluster: str,
    rule: Keep,
    *,
    min_good: int,
    match: str | None,
    forget_deleted: bool,
    ignore_losses: Sequence[str] = (),
    accept_unconfirmed: bool = False,
    now: datetime | None = None,
) -> PrunePlan:
    """Decide which snapshots a rule deletes. With `match`, only those with such names are considered.

    `forget_deleted` also deletes the last copies of objects that no longer exist. No snapshot stays for a loss of an
    object that matches `ignore_losses`. Raises Refused if a kept snapshot is damaged or cannot be confirmed.
    """
    every = repository.records()
    chosen = to_prune(every, cluster, match)
    measurements = holds.measure_snapshots(repository, chosen)
    unread = {id: snapshot.error for id, snapshot in measurements.items() if snapshot.error}
    chosen = oldest_first(replace(r, status="unknown", error=unread[r.id]) if r.id in unread else r for r in chosen)
    chosen_ids = {r.id for r in chosen}
    others = [r for r in every if r.id not in chosen_ids]
    applied = _Rule(
        keep=rule,
        min_good=min_good,
        forget_deleted=forget_deleted,
        ignore_losses=ignore_losses,
        gone=repository.gone(chosen),
        measurements=measurements,
        now=now or datetime.now(UTC),
    )
    chosen, fates, kept = _decide_and_confirm(
        repository, applied, chosen, others, accept_unconfirmed=accept_unconfirmed
    )
    going = {fate.snapshot.id for fate in fates if not fate.stays}
    marks = holds.marks_before_deleting(chosen, going, measurements, applied.disregards) if going else []
    tests = (
        ()
        if accept_unconfirmed
        else repository.restore_tests(reliances(chosen, going, applied.drops(chosen)), applied.now)
    )
    return PrunePlan(
        fates=fates,
        lost=lost_with(fates, (*chosen, *others)),
        others=0 if match else len(others),
        kept=kept,
        tests=tuple(tests),
        marks=tuple(_mark_target(record, mark) for record, mark in marks),
    )


def _decide_and_confirm(
    repository: Repository,
    rule: _Rule,
    records: list[SnapshotRecord],
    others: Sequence[SnapshotRecord],
    *,
    accept_unconfirmed: bool,
) -> tuple[list[SnapshotRecord], tuple[Fate, ...], dict[str, tuple[str, ...]]]:
    """Apply the rule until every snapshot that a deletion relies on exists. A missing one no longer counts.

    Return the updated records, their fates, and the replacements of each deleted snapshot.
    """
    problems: dict[str, BdopsError | None] = {}
    while True:
        fates = _in_safe_order(repository, rule.fates(records), others)
        going = {fate.snapshot.id for fate in fates if not fate.stays}
        kept = _replacements(records, going, rule.min_good, rule.drops(records))
        relied_on = {id for ids in kept.values() for id in ids}
        problems |= {r.id: problem_of(repository, r) for r in records if r.id in relied_on and r.id not in problems}
        gone = {id: problem.message for id in relied_on if (problem := problems[id]) and problem.code == GONE}
        if not gone:
            break
        records = [replace(r, failed_drill=gone[r.id], needed=gone[r.id]) if r.id in gone else r for r in records]
    require_confirmed(((id, problems[id]) for id in sorted(relied_on)), accepted=accept_unconfirmed)
    return records, fates, kept


def _in_safe_order(
    repository: Repository, fates: tuple[Fate, ...], others: Sequence[SnapshotRecord]
) -> tuple[Fate, ...]:
    if any(not f.stays and f.snapshot.good for f in fates) and (why := repository.deletion_order_constraint()):
        return keep_newer_than_kept(fates, (r.taken_at for r in others if r.good), why)
    return fates


def _replacements(
    ordered: Sequence[SnapshotRecord], going: Collection[str], min_good: int, drops: Sequence[Drop]
) -> dict[str, tuple[str, ...]]:
    """A snapshot from the middle of a gradual loss is also replaced by the older snapshot from before that loss."""
    place = {record.id: number for number, record in enumerate(ordered)}
    spans = {(d.snapshot, d.seen_in) for d in drops if d.snapshot not in going and ordered[place[d.snapshot]].trusted}
    result = {}
    for record in (r for r in ordered if r.id in going):
        staying = [r for r in ordered if r is record or r.id not in going]
        older = {first for first, last in spans if place[first] < place[record.id] < place[last]}
        result[record.id] = tuple(sorted(older.union(r.id for r in replacements(record, staying, min_good))))
    return result


def _mark_target(record: SnapshotRecord, mark: Mapping[str, str]) -> Target:
    note = f"held: {mark['reason']}" if "reason" in mark else "not held for a loss that was released"
    return replace(mark_target(record, mark, note), name=f"{record.id} ({mark['kind']})")


def to_prune(records: Sequence[SnapshotRecord], cluster: str, match: str | None) -> list[SnapshotRecord]:
    """Return the snapshots that match the pattern, whoever made them. Without one, return those that bdops made."""
    return named(records, match) if match else [r for r in records if r.made_by_bdops(cluster)]


def named(records: Sequence[SnapshotRecord], pattern: str | None) -> list[SnapshotRecord]:
    """Return the snapshots whose names match the pattern, or all without one."""
    return [r for r in records if pattern is None or fnmatchcase(r.id, pattern)]


def of_age(
    records: Sequence[SnapshotRecord], now: datetime, older_than_s: float | None, newer_than_s: float | None
) -> list[SnapshotRecord]:
    """Return the snapshots within these age limits. None is no limit."""
    least = float("-inf") if older_than_s is None else older_than_s
    most = float("inf") if newer_than_s is None else newer_than_s
    return [r for r in records if least <= (now - r.taken_at).total_seconds() <= most]
