"""Evaluate consumer lag with Burrow's rules, over a window of samples.

A fixed threshold says little: a large lag that shrinks is fine, and a small one that nobody consumes is not. LinkedIn's
Burrow therefore evaluates how the committed offset and the lag change. bdops differs in three ways:

- It uses its own samples. Kafka does not report commit times, so the commit interval is estimated from them.
- Group members show who consumes. For consumers that assign their own partitions, commits show it.
- A lag below a floor is always fine.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import Enum
from functools import cached_property
from itertools import pairwise
from operator import itemgetter
from statistics import median
from typing import NamedTuple

from bdops.components.kafka.state import Group, GroupSample, split_partition
from bdops.core.units import format_duration, plural

MIN_SAMPLES = 3
"""Fewer samples do not show a trend."""

MISSED_COMMITS = 3
"""A group counts as inactive after this many of its usual commit intervals without a commit."""

RARE_COMMIT_S = 1800
"""A group that was never seen to commit gets this long, because checkpoints are rarely further apart."""


METADATA_REFRESH_S = 660
"""Consumers discover new partitions within this time. Most refresh every 5 minutes, and some every 10."""

UNCOMMITTED_S = 10
"""Lag that a group consumes within this time is ignored, because consumers commit only every 5 s by default."""


class Condition(Enum):
    """The condition of a partition's consumption, from best to worst."""

    LEFT = "not consumed any more"
    OK = "ok"
    SHORT_WINDOW = "window too short"
    UNKNOWN = "unknown"
    HELD = "held by a transaction"
    OUTSIDE = "outside the log"
    LAGGING = "lagging"
    SILENT = "silent"
    REWOUND = "rewound"
    STALLED = "stalled"
    STOPPED = "stopped"

    @property
    def rank(self) -> int:
        return _RANK[self]


_RANK = {c: i for i, c in enumerate(Condition)}


class Point(NamedTuple):
    """One sample of one partition of a group.

    `end` is None if unknown. `start` is the log start offset, and `stable` the last stable offset if a transaction is
    open.
    """

    at: datetime
    committed: int
    end: int | None
    start: int = 0
    stable: int | None = None

    @property
    def behind(self) -> int | None:
        """The distance from the committed offset to the log end, including deleted records."""
        return None if self.end is None else max(0, self.end - self.committed)

    @property
    def lag(self) -> int | None:
        """The number of records that exist and are not consumed."""
        return None if self.end is None else max(0, self.end - max(self.committed, self.start))

    @property
    def deleted(self) -> int:
        """The number of records that were deleted before the group read them."""
        return max(0, self.start - self.committed)

    @property
    def beyond(self) -> int:
        """The distance by which the committed offset exceeds the log end."""
        return 0 if self.end is None else max(0, self.committed - self.end)


@dataclass(frozen=True, slots=True, kw_only=True)
class LagRules:
    """The thresholds of the evaluation.

    A lag below `floor` records is fine. `window_s` is how far back to look, and `enough_s` the history that is needed
    to call a consumer stalled or lagging.
    """

    floor: int = 100
    window_s: float = 600
    enough_s: float = 60


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitPattern:
    """A group's commit pattern.

    `every_s` is the usual interval while there is something to commit: 0 if every sample shows a commit, and None if
    none does. `quiet_s` is the time since the last commit, and `watched_s` the span of the samples.
    """

    every_s: float | None = None
    quiet_s: float = 0.0
    watched_s: float = 0.0

    def allowed_gap_s(self, least_s: float) -> float:
        """Return how long the group may go without a commit."""
        return least_s if self.every_s is None else max(least_s, MISSED_COMMITS * self.every_s)


class PartitionLag(NamedTuple):
    """The evaluation of one partition. `committed` is None if the group never committed an offset for it."""

    partition: str
    condition: Condition
    committed: int | None
    lag: int | None
    why: str
    deleted: int = 0
    beyond: int = 0


@dataclass(frozen=True, kw_only=True)
class GroupLag:
    """The evaluation of a group. Its condition is that of its worst partition."""

    group: Group
    condition: Condition
    lag: int
    """The sum of the known lags of the partitions that it consumes."""
    notable: tuple[PartitionLag, ...]
    """The partitions that needed the rules, in order. All others are within the floor."""
    within_floor: Mapping[str, tuple[int, int]]
    """The committed offset and the lag of the other partitions. They are OK, and nearly all of a large cluster."""

    @cached_property
    def partitions(self) -> tuple[PartitionLag, ...]:
        """All partitions in order, those without a committed offset last."""
        ok = Condition.OK
        plain = [PartitionLag(name, ok, at, lag, f"lag {lag}") for name, (at, lag) in self.within_floor.items()]
        return tuple(sorted((*plain, *self.notable), key=lambda p: (p.committed is None, split_partition(p.partition))))

    @property
    def left(self) -> Mapping[str, int]:
        """The lag of the topics that the group no longer consumes.

        This is fine after an application has dropped a topic. It is a fault if two applications share the group and one
        is down. Kafka cannot distinguish the two.
        """
        lags: dict[str, int] = {}
        for p in self.notable:
            if p.condition is Condition.LEFT and p.lag:
                topic = split_partition(p.partition)[0]
                lags[topic] = lags.get(topic, 0) + p.lag
        return lags


def evaluate_partition(
    points: Sequence[Point],
    *,
    has_members: bool,
    rules: LagRules,
    is_self_assigned: bool = False,
    commits: CommitPattern | None = None,
) -> tuple[Condition, str]:
    """Return a partition's condition and the evidence, from its samples (newest last).

    The first rule that applies wins:

    - The lag is unknown (UNKNOWN), the offset is out of range (OUTSIDE), or the lag is below the floor (OK).
    - The committed offset moved backward (REWOUND).
    - Nobody consumes (STOPPED, or SILENT for self-assigned consumers).
    - An open transaction blocks the rest (HELD).
    - Otherwise the trend decides (OK, SHORT_WINDOW, STALLED or LAGGING).
    """
    last = points[-1]
    lag = last.lag
    commits = commits or commit_pattern([(p.at, {"": (p.committed, p.end)}) for p in points])
    if lag is None:
        return Condition.UNKNOWN, "the log end offset is unknown"
    if last.beyond:
        return Condition.OUTSIDE, f"committed {last.committed}, and the log ends at {last.end}"
    if lag < rules.floor or lag == 0:
        if last.deleted:
            return Condition.OUTSIDE, f"lag {lag}; {_describe_deleted(last)}"
        return Condition.OK, f"lag {lag}"
    window = _window(points, rules)
    highest = max(p.committed for p in window)
    if last.committed < highest:
        return Condition.REWOUND, f"committed {last.committed}, was {highest}; lag {lag}"
    if not has_members:
        result = _evaluate_empty_group(window, lag, is_self_assigned, commits, rules)
        if result:
            return result
    if last.stable is not None and last.committed == last.stable:
        return Condition.HELD, f"lag {lag}; an open transaction blocks offset {last.stable}"
    return _evaluate_trend(points, window, lag, commits, rules)


def _evaluate_empty_group(
    window: Sequence[Point], lag: int, is_self_assigned: bool, commits: CommitPattern, rules: LagRules
) -> tuple[Condition, str] | None:
    """Evaluate a group without members. Return None if its commits show that it is consuming anyway."""
    is_active = commits.every_s is not None and commits.quiet_s < commits.allowed_gap_s(rules.enough_s)
    if not is_self_assigned:
        if is_active:
            return Condition.OK, f"lag {lag}; no members, committed just now"
        return Condition.STOPPED, f"lag {lag} and no members"
    if is_active:
        if window[0].committed != window[-1].committed or len(window) < MIN_SAMPLES:
            return None
        return Condition.LEFT, f"lag {lag}; the group commits only other partitions"
    quiet = format_duration(commits.quiet_s)
    if commits.every_s is not None or commits.watched_s >= RARE_COMMIT_S:
        return Condition.SILENT, f"lag {lag}; no commit for {quiet}"
    return Condition.SHORT_WINDOW, f"lag {lag}; no commit seen in {quiet}, too short to evaluate"


def _evaluate_trend(
    points: Sequence[Point], window: Sequence[Point], lag: int, commits: CommitPattern, rules: LagRules
) -> tuple[Condition, str]:
    """Evaluate an actively consumed partition by the change in its offset and lag."""
    last = window[-1]
    lags = [p.behind for p in window if p.behind is not None]
    if min(lags) == 0 or min(lags) < rules.floor:
        return Condition.OK, f"lag {lag}, was {min(lags)}"
    span_s = (last.at - window[0].at).total_seconds()
    if len(window) < MIN_SAMPLES or span_s < rules.enough_s:
        return Condition.SHORT_WINDOW, f"lag {lag}; {span_s:.0f} s are too short to evaluate"
    shrank = any(b < a for a, b in pairwise(lags))
    gone = f"; {_describe_deleted(last)}" if last.deleted else ""
    if window[0].committed == last.committed:
        if shrank:
            return Condition.OK, f"lag {lag}, was {lags[0]}: the log is shrinking"
        quiet_s = _unchanged_for_s(points)
        # A group that was never seen to commit may do so rarely, like a connector that commits once a minute.
        if quiet_s < commits.allowed_gap_s(2 * rules.enough_s if commits.every_s is None else rules.enough_s):
            every = f", and it commits every {format_duration(commits.every_s)}" if commits.every_s else ""
            return Condition.SHORT_WINDOW, f"lag {lag}; no commit for {format_duration(quiet_s)}{every}"
        return Condition.STALLED, f"lag {lag}; committed {last.committed} for {span_s:.0f} s{gone}"
    seconds = lag * span_s / (last.committed - window[0].committed)
    if seconds < max(UNCOMMITTED_S, commits.every_s or 0):
        return Condition.OK, f"lag {lag}, which it reads in {format_duration(seconds)}{gone}"
    if not shrank:
        return Condition.LAGGING, f"lag {lag}, was {lags[0]} {span_s:.0f} s ago, and never shrank{gone}"
    return Condition.OK, f"lag {lag}, was {lags[0]}{gone}"


def _describe_deleted(point: Point) -> str:
    return f"{plural(point.deleted, 'record')} deleted before the group read them"


def _unchanged_for_s(points: Sequence[Point]) -> float:
    """Return how long the committed offset has been unchanged."""
    last = points[-1]
    since = last.at
    for point in reversed(points):
        if point.committed != last.committed:
            break
        since = point.at
    return (last.at - since).total_seconds()


def _window(points: Sequence[Point], rules: LagRules) -> Sequence[Point]:
    """Return the samples of the last `window_s`, but at least MIN_SAMPLES, because checks may run rarely."""
    newest = points[-1].at
    recent = sum((newest - p.at).total_seconds() <= rules.window_s for p in points)
    return points[-max(recent, MIN_SAMPLES) :]


def commit_pattern(samples: Sequence[tuple[datetime, Mapping[str, tuple[int, int | None]]]]) -> CommitPattern:
    """Estimate a group's commit pattern from its offsets. Periods with nothing to commit do not count."""
    if not samples:
        return CommitPattern()
    since = samples[0][0]
    gaps = []
    for (earlier, before), (at, now) in pairwise(samples):
        if any(name in now and now[name][0] != committed for name, (committed, _) in before.items()):
            # The commit happened between the two samples, so only the quiet time before them is known.
            gaps.append((earlier - since).total_seconds())
            since = at
        elif all(end is not None and committed >= end for committed, end in before.values()):
            since = at
    last = samples[-1][0]
    return CommitPattern(
        every_s=median(gaps) if gaps else None,
        quiet_s=(last - since).total_seconds(),
        watched_s=(last - samples[0][0]).total_seconds(),
    )


def evaluate_groups(groups: Iterable[Group], samples: Sequence[GroupSample], rules: LagRules) -> tuple[GroupLag, ...]:
    """Evaluate every group. A partition that is missing from the newest sample no longer belongs to the group."""
    return tuple(_evaluate_group(g, samples, rules) for g in groups)


def _evaluate_group(group: Group, samples: Sequence[GroupSample], rules: LagRules) -> GroupLag:
    newest = samples[-1].offsets.get(group.name, {}) if samples else {}
    starts = samples[-1].starts if samples else {}
    within_floor = {
        name: (committed, end - committed)
        for name, (committed, end) in newest.items()
        if end is not None
        and starts.get(name, 0) <= committed <= end < committed + rules.floor
        and not (group.left and _has_left(group, name))
    }
    others = sorted(newest.keys() - within_floor.keys(), key=split_partition)
    notable = (*_evaluate_partitions(group, others, samples, rules), *_never_read(group, samples, rules))
    conditions = {p.condition for p in notable} | ({Condition.OK} if within_floor else set())
    return GroupLag(
        group=group,
        condition=max(conditions, key=lambda c: c.rank, default=Condition.OK),
        lag=sum(map(itemgetter(1), within_floor.values()))
        + sum(p.lag or 0 for p in notable if p.condition is not Condition.LEFT),
        notable=notable,
        within_floor=within_floor,
    )


def _has_left(group: Group, partition: str) -> bool:
    return group.has_members and split_partition(partition)[0] in (group.left or ())


def _evaluate_partitions(
    group: Group, names: Sequence[str], samples: Sequence[GroupSample], rules: LagRules
) -> Iterator[PartitionLag]:
    if not names:
        return
    sample = samples[-1]
    newest = sample.offsets[group.name]
    behind = any(end is not None and end - committed >= rules.floor for committed, end in newest.values())
    history = [(s.at, s.offsets[group.name]) for s in samples if group.name in s.offsets] if behind else []
    commits = commit_pattern(history)
    for name in names:
        last = Point(sample.at, *newest[name], sample.starts.get(name, 0), sample.stable.get(name))
        if _has_left(group, name):
            condition, why = Condition.LEFT, "no member consumes this topic; the offset will expire"
        else:
            earlier = (
                [Point(at, *offsets[name]) for at, offsets in history[:-1] if name in offsets] if last.behind else []
            )
            condition, why = evaluate_partition(
                [*earlier, last],
                has_members=group.has_members,
                rules=rules,
                is_self_assigned=group.is_self_assigned,
                commits=commits,
            )
        yield PartitionLag(name, condition, last.committed, last.lag, why, last.deleted, last.beyond)


def _never_read(group: Group, samples: Sequence[GroupSample], rules: LagRules) -> Iterator[PartitionLag]:
    """Yield the partitions that receive records but have neither a member nor a committed offset.

    This happens when a topic gets more partitions and the members do not notice.
    """
    for name in group.passed_over:
        seen = [(s.at, ends[name]) for s in samples if name in (ends := s.uncommitted.get(group.name, {}))]
        if not seen:
            continue
        (since, first), (at, end) = seen[0], seen[-1]
        span_s = (at - since).total_seconds()
        if span_s >= METADATA_REFRESH_S and end - first >= rules.floor:
            records = f"{end - first} records in {format_duration(span_s)}"
            why = f"no member reads it: {records}, and no offset was ever committed"
            yield PartitionLag(partition=name, condition=Condition.STALLED, committed=None, lag=end - first, why=why)


def window_s(samples: Sequence[GroupSample]) -> float:
    """Return the time span of the samples."""
    return (samples[-1].at - samples[0].at).total_seconds() if samples else 0.0
