"""What a command does with snapshots, decided before anybody is asked: the same for every component. Pure, but for what
a vault reads."""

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
from bdops.snapshots.retention import DELETED, Fate, Keep, decide, either, oldest_alone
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
    """Who asks for something, why, and when. Snapshots keep it, and names have the time in them."""

    by: str
    reason: str | None
    at: datetime

    def dated(self, name: str) -> str:
        return f"{name}-{self.at:%Y%m%d-%H%M%S}"


@dataclass(frozen=True, slots=True)
class Proposal:
    """The targets of a job, and what a person is told first.

    `replaces` says what of the cluster is replaced: its name must be typed for that. None: nothing.
    """

    targets: tuple[Target, ...]
    notes: Sequence[str] = ()
    replaces: str | None = None


def plan_creation(vault: Repository, args: CreateArgs, note: str) -> Proposal:
    """Make a snapshot. Raises Refused when there is one of that name."""
    require_new(vault.records(), args.id)
    if isinstance(vault, FileRepository):
        vault.require_free(args.id)
    return Proposal((create_target(args, note),))


def create(vault: Repository, id: str, asked: RequestInfo, note: str) -> Proposal:
    """Make a snapshot of which the vault need know no more. `note` is what comes before its place in the plan."""
    args = CreateArgs(id=id, destination=vault.destination, by=asked.by, reason=asked.reason)
    return plan_creation(vault, args, f"{note} {vault.destination}")


def plan_hold(vault: Repository, id: str, reason: str | None) -> Proposal:
    """Hold a snapshot for a reason, or (None) release it from every hold that it has at present."""
    known = vault.records()
    record = find_record(known, id)
    if reason:
        return Proposal((hold_target(record, reason),))
    drops = holds.drops_of(vault, record, known)
    released = holds.tokens(drops, record, restore=record.precedes_restore)
    mark = {"kind": "hold", **({"released": released} if released else {})}
    note = "not held any more" + (f"; it is {holds.reason_of(drops)}" if drops else "")
    return Proposal((mark_target(record, mark, note),))


def select_parts(given: Sequence[str] | None, known: Sequence[str], default: Sequence[str]) -> tuple[str, ...]:
    """The parts of `--part`, in their order. Raises UsageError for one that there is not."""
    if wrong := [p for p in given or () if p not in known]:
        raise UsageError(f"--part {wrong[0]}", hint=f"one of {', '.join(known)}")
    return tuple(p for p in known if p in (given or default))


@dataclass(frozen=True, slots=True, kw_only=True)
class PrunePlan:
    """What becomes of each snapshot. `lost`: see targets.lost_with; `others`: how many were not asked about.

    `kept` names the snapshots that replace each deleted snapshot. The restore `tests` pass and the `marks` are
    recorded before anything is deleted.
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
    """The retention rule, with the facts about the snapshots that it is applied to. Pure."""

    keep: Keep
    min_good: int
    forget_deleted: bool
    ignore_losses: Sequence[str]
    gone: Mapping[str, bool]
    censuses: Mapping[str, Measurements]
    now: datetime

    def fates(self, records: Sequence[SnapshotRecord]) -> tuple[Fate, ...]:
        """Keep what the rule keeps by the recorded times, and what it keeps by the order of creation."""
        fates = self._by_time(records)
        times = corrected_times([replace(r, sequence=r.sequence or 0) for r in records])
        if any(times[r.id] != r.taken_at for r in records):
            corrected = self._by_time([replace(r, taken_at=times[r.id]) for r in records])
            fates = either(fates, corrected, "in the order of creation")
        reasons = self._stand_ins(records) | self._before_losses(records)
        return tuple(
            replace(fate, stays=True, reasons=(reason,))
            if not fate.stays and (reason := reasons.get(fate.snapshot.id))
            else fate
            for fate in fates
        )

    def _by_time(self, records: Sequence[SnapshotRecord]) -> tuple[Fate, ...]:
        """A snapshot dated in the future replaces no other: this clock or the clock that dated it is wrong."""
        candidates = for_retention(records, self.gone, forget_deleted=self.forget_deleted)
        fates = decide(candidates, self.keep, min_good=self.min_good, gone=self.gone)
        if len(past := [c for c in candidates if c.taken_at <= self.now]) == len(candidates):
            return fates
        without = decide(past, self.keep, min_good=self.min_good, gone=self.gone)
        return either(fates, without, "without the snapshots that are dated in the future")

    def _before_losses(self, records: Sequence[SnapshotRecord]) -> dict[str, str]:
        return {
            id: holds.reason_of(found) + (DELETED if all(map(self._is_deleted, found)) else "")
            for id, found in holds.by_snapshot(self.drops(records)).items()
        }

    def drops(self, records: Sequence[SnapshotRecord]) -> list[Drop]:
        return [drop for drop in holds.open_drops(records, self.censuses) if not self.disregards(drop)]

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
        found: dict[str, str] = {}
        previous = None
        for record in oldest_first(records):
            if record.trusted:
                previous = record.id
            elif record.held and previous:
                found[previous] = f"the last good snapshot before {record.id}, which is held and not good"
        return found


def plan_prune(
    vault: Repository,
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
    """Which snapshots go by a rule. `match`: only those with such names; `forget_deleted`: see record.for_retention.

    No snapshot stays for a loss of an object that matches a pattern of `ignore_losses`.
    A kept snapshot that turns out to be gone does not count. Raises Refused if one is damaged or cannot be confirmed.
    """
    every = vault.records()
    chosen = to_prune(every, cluster, match)
    censuses = holds.census_of(vault, chosen)
    unread = {id: census.error for id, census in censuses.items() if census.error}
    chosen = oldest_first(replace(r, status="unknown", error=unread[r.id]) if r.id in unread else r for r in chosen)
    chosen_ids = {r.id for r in chosen}
    others = [r for r in every if r.id not in chosen_ids]
    applied = _Rule(
        keep=rule,
        min_good=min_good,
        forget_deleted=forget_deleted,
        ignore_losses=ignore_losses,
        gone=vault.gone(chosen),
        censuses=censuses,
        now=now or datetime.now(UTC),
    )
    problems: dict[str, BdopsError | None] = {}
    while True:
        fates = _in_safe_order(vault, applied.fates(chosen), others)
        going = {fate.snapshot.id for fate in fates if not fate.stays}
        drops = applied.drops(chosen)
        kept = _replacements(chosen, going, min_good, drops)
        relied_on = {id for ids in kept.values() for id in ids}
        problems |= {r.id: problem_of(vault, r) for r in chosen if r.id in relied_on and r.id not in problems}
        gone = {id: problem.message for id in relied_on if (problem := problems[id]) and problem.code == GONE}
        if not gone:
            break
        chosen = [replace(r, failed_drill=gone[r.id], needed=gone[r.id]) if r.id in gone else r for r in chosen]
    require_confirmed(((id, problems[id]) for id in sorted(relied_on)), accepted=accept_unconfirmed)
    marks = holds.marks_before_deleting(chosen, going, censuses, applied.disregards) if going else []
    return PrunePlan(
        fates=fates,
        lost=lost_with(fates, (*chosen, *others)),
        others=0 if match else len(others),
        kept=kept,
        tests=() if accept_unconfirmed else tuple(vault.restore_tests(reliances(chosen, going, drops), applied.now)),
        marks=tuple(_mark_target(record, mark) for record, mark in marks),
    )


def _in_safe_order(vault: Repository, fates: tuple[Fate, ...], others: Sequence[SnapshotRecord]) -> tuple[Fate, ...]:
    if any(not f.stays and f.snapshot.good for f in fates) and (why := vault.deletion_order_constraint()):
        return oldest_alone(fates, (r.taken_at for r in others if r.good), why)
    return fates


def _replacements(
    ordered: Sequence[SnapshotRecord], going: Collection[str], min_good: int, drops: Sequence[Drop]
) -> dict[str, tuple[str, ...]]:
    """A snapshot from the middle of a gradual loss is also replaced by the older snapshot from before that loss."""
    place = {record.id: number for number, record in enumerate(ordered)}
    spans = {(d.snapshot, d.seen_in) for d in drops if d.snapshot not in going and ordered[place[d.snapshot]].trusted}
    found = {}
    for record in (r for r in ordered if r.id in going):
        staying = [r for r in ordered if r is record or r.id not in going]
        older = {first for first, last in spans if place[first] < place[record.id] < place[last]}
        found[record.id] = tuple(sorted(older.union(r.id for r in replacements(record, staying, min_good))))
    return found


def _mark_target(record: SnapshotRecord, mark: Mapping[str, str]) -> Target:
    note = f"held: {mark['reason']}" if "reason" in mark else "not held for a loss that was released"
    return replace(mark_target(record, mark, note), name=f"{record.id} ({mark['kind']})")


def to_prune(records: Sequence[SnapshotRecord], cluster: str, match: str | None) -> list[SnapshotRecord]:
    """Those that a prune looks at: with names like a pattern, whoever made them; without one those that bdops made."""
    return named(records, match) if match else [r for r in records if r.made_by_bdops(cluster)]


def named(records: Sequence[SnapshotRecord], pattern: str | None) -> list[SnapshotRecord]:
    """Those with a name like a pattern; all without one."""
    return [r for r in records if pattern is None or fnmatchcase(r.id, pattern)]


def of_age(
    records: Sequence[SnapshotRecord], now: datetime, older_than_s: float | None, newer_than_s: float | None
) -> list[SnapshotRecord]:
    """Those of an age between these; None is no limit."""
    least = float("-inf") if older_than_s is None else older_than_s
    most = float("inf") if newer_than_s is None else newer_than_s
    return [r for r in records if least <= (now - r.taken_at).total_seconds() <= most]
