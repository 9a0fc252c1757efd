"""Consumer lag by Burrow's rules, as pure functions of a window of observations.

A threshold on the lag alone says little: a large lag that shrinks is well, a small one that nobody works on
is not. Burrow (LinkedIn) judges by how the committed offset and the lag move over a window. These things
differ here. The samples are ours, not the commits: Kafka does not tell when an offset was committed, so how often
a group commits is learned from the samples. Members tell who consumes; where there can be none, as consumers assign
partitions themselves, the commits do. And there is a floor, below which a lag is nobody's concern.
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
"""Fewer observations are no trend."""

MISSED_COMMITS = 3
"""So many of its own intervals without a commit, and a group is no longer taken to be at work."""

RARE_COMMIT_S = 1800
"""A group that was not seen to commit may still do so: checkpoints are seldom further apart than this."""


HEARD_S = 660
"""Until then consumers have heard of new partitions: most ask every 5 minutes (metadata.max.age.ms), some every 10."""

UNCOMMITTED_S = 10
"""What a group reads in so long is no lag: consumers commit every 5 s unless told otherwise, and have read further."""


class Condition(Enum):
    """What a partition's consumption is like, in order of badness; a group is what its worst partition is."""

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
    """One observation of one partition of one group. `end` is None when the log end was not known.

    `start` is where the log begins, and `stable` where an open transaction holds `read_committed` consumers back.
    """

    at: datetime
    committed: int
    end: int | None
    start: int = 0
    stable: int | None = None

    @property
    def behind(self) -> int | None:
        """How far the offset is from the log's end, whatever is still there to read."""
        return None if self.end is None else max(0, self.end - self.committed)

    @property
    def lag(self) -> int | None:
        """The records that are there and not consumed."""
        return None if self.end is None else max(0, self.end - max(self.committed, self.start))

    @property
    def deleted(self) -> int:
        """Records that were deleted before the group had read them."""
        return max(0, self.start - self.committed)

    @property
    def beyond(self) -> int:
        """How far the offset is beyond the log's end: the topic was made anew, or has lost records."""
        return 0 if self.end is None else max(0, self.committed - self.end)


@dataclass(frozen=True, slots=True, kw_only=True)
class Rules:
    """`floor`: lags of fewer records are well. `window_s`: how far back a judgement looks, and `enough_s`: how much
    of that there must be before a consumer is called stalled or lagging."""

    floor: int = 100
    window_s: float = 600
    enough_s: float = 60


@dataclass(frozen=True, slots=True, kw_only=True)
class Commits:
    """How a group commits, as the samples show it.

    `every_s` is how long there is usually none, while there is something to commit: 0 when each look shows a new one,
    None when none was ever seen.
    `quiet_s` is how long there was none, and `watched_s` how long was looked.
    """

    every_s: float | None = None
    quiet_s: float = 0.0
    watched_s: float = 0.0

    def patience_s(self, least_s: float) -> float:
        """How long nothing new may be committed before that means something."""
        return least_s if self.every_s is None else max(least_s, MISSED_COMMITS * self.every_s)


class PartitionLag(NamedTuple):
    """The judgement of one partition. `deleted` records were gone before the group had read them; `beyond`: the
    committed offset is so far beyond the log's end. `committed` is None where the group never committed one."""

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
        """Topics that it has offsets of, is behind on and does not consume any more, with the records that wait there.

        That is well where a new version of the application does without them. It is not where two applications share
        the group, and one is down: Kafka does not tell which.
        """
        found: dict[str, int] = {}
        for p in self.notable:
            if p.condition is Condition.LEFT and p.lag:
                topic = split_partition(p.partition)[0]
                found[topic] = found.get(topic, 0) + p.lag
        return found


def judged_partition(
    points: Sequence[Point],
    *,
    has_members: bool,
    rules: Rules,
    assigns_itself: bool = False,
    commits: Commits | None = None,
) -> tuple[Condition, str]:
    """The condition of one partition and why, from its observations in order of time, the newest last.

    The rules in order: the lag is unknown; the offset is outside the log (OUTSIDE); the lag is below the floor; the
    committed offset went back (REWOUND); nobody consumes (STOPPED, or SILENT where members cannot tell); all that an
    open transaction lets through is read (HELD); the lag was once below the floor in the window (OK); the window is too
    short to say more; the offset did not move (STALLED); the lag is read in seconds (OK); it never shrank (LAGGING).
    """
    last = points[-1]
    lag = last.lag
    commits = commits or commits_of([(p.at, {"": (p.committed, p.end)}) for p in points])
    if lag is None:
        return Condition.UNKNOWN, "the partition's log end is not known"
    if last.beyond:
        return Condition.OUTSIDE, f"committed {last.committed}, and the log ends at {last.end}"
    if lag < rules.floor or lag == 0:
        if last.deleted:
            return Condition.OUTSIDE, f"lag {lag}; {_deleted(last)}"
        return Condition.OK, f"lag {lag}"
    window = _window(points, rules)
    highest = max(p.committed for p in window)
    if last.committed < highest:
        return Condition.REWOUND, f"committed {last.committed}, was {highest}; lag {lag}"
    if not has_members:
        judged = _without_members(window, lag, assigns_itself, commits, rules)
        if judged:
            return judged
    if last.stable is not None and last.committed == last.stable:
        return Condition.HELD, f"lag {lag}; an open transaction holds it back at {last.stable}"
    return _by_trend(points, window, lag, commits, rules)


def _without_members(
    window: Sequence[Point], lag: int, assigns_itself: bool, commits: Commits, rules: Rules
) -> tuple[Condition, str] | None:
    """The condition where nobody is a member; None when the group consumes all the same, by its commits."""
    works = commits.every_s is not None and commits.quiet_s < commits.patience_s(rules.enough_s)
    if not assigns_itself:
        if works:
            return Condition.OK, f"lag {lag}; no members, committed just now"
        return Condition.STOPPED, f"lag {lag} and no members"
    if works:
        if window[0].committed != window[-1].committed or len(window) < MIN_SAMPLES:
            return None
        return Condition.LEFT, f"lag {lag}; the group commits others, and not this one"
    quiet = format_duration(commits.quiet_s)
    if commits.every_s is not None or commits.watched_s >= RARE_COMMIT_S:
        return Condition.SILENT, f"lag {lag}; no commit for {quiet}"
    return Condition.SHORT_WINDOW, f"lag {lag}; no commit seen in {quiet}, too short to judge"


def _by_trend(
    points: Sequence[Point], window: Sequence[Point], lag: int, commits: Commits, rules: Rules
) -> tuple[Condition, str]:
    """The condition of a partition that somebody consumes, by how its offset and its lag move."""
    last = window[-1]
    lags = [p.behind for p in window if p.behind is not None]
    if min(lags) == 0 or min(lags) < rules.floor:
        return Condition.OK, f"lag {lag}, was {min(lags)}"
    span_s = (last.at - window[0].at).total_seconds()
    if len(window) < MIN_SAMPLES or span_s < rules.enough_s:
        return Condition.SHORT_WINDOW, f"lag {lag}; {span_s:.0f} s are too short to judge"
    shrank = any(b < a for a, b in pairwise(lags))
    gone = f"; {_deleted(last)}" if last.deleted else ""
    if window[0].committed == last.committed:
        if shrank:
            return Condition.OK, f"lag {lag}, was {lags[0]}: the log is shrinking"
        quiet_s = _unmoved_s(points)
        # Who was never seen to commit may do so seldom, as a connector does once a minute.
        if quiet_s < commits.patience_s(2 * rules.enough_s if commits.every_s is None else rules.enough_s):
            every = f", and it commits every {format_duration(commits.every_s)}" if commits.every_s else ""
            return Condition.SHORT_WINDOW, f"lag {lag}; no commit for {format_duration(quiet_s)}{every}"
        return Condition.STALLED, f"lag {lag}; committed {last.committed} for {span_s:.0f} s{gone}"
    seconds = lag * span_s / (last.committed - window[0].committed)
    if seconds < max(UNCOMMITTED_S, commits.every_s or 0):
        return Condition.OK, f"lag {lag}, which it reads in {format_duration(seconds)}{gone}"
    if not shrank:
        return Condition.LAGGING, f"lag {lag}, was {lags[0]} {span_s:.0f} s ago, and never shrank{gone}"
    return Condition.OK, f"lag {lag}, was {lags[0]}{gone}"


def _deleted(point: Point) -> str:
    return f"{plural(point.deleted, 'record')} deleted before the group read them"


def _unmoved_s(points: Sequence[Point]) -> float:
    """For how long a partition's offset has been the same."""
    last = points[-1]
    since = last.at
    for point in reversed(points):
        if point.committed != last.committed:
            break
        since = point.at
    return (last.at - since).total_seconds()


def _window(points: Sequence[Point], rules: Rules) -> Sequence[Point]:
    """The points of the last `window_s`; at least MIN_SAMPLES of them where there are so many (checks run seldom)."""
    newest = points[-1].at
    recent = sum((newest - p.at).total_seconds() <= rules.window_s for p in points)
    return points[-max(recent, MIN_SAMPLES) :]


def commits_of(samples: Sequence[tuple[datetime, Mapping[str, tuple[int, int | None]]]]) -> Commits:
    """How a group commits, from its offsets at several moments. A time without anything to commit does not count."""
    if not samples:
        return Commits()
    since = samples[0][0]
    gaps = []
    for (earlier, before), (at, now) in pairwise(samples):
        if any(name in now and now[name][0] != committed for name, (committed, _) in before.items()):
            # It has committed somewhere between the two: what is known is how long it had not.
            gaps.append((earlier - since).total_seconds())
            since = at
        elif all(end is not None and committed >= end for committed, end in before.values()):
            since = at
    last = samples[-1][0]
    return Commits(
        every_s=median(gaps) if gaps else None,
        quiet_s=(last - since).total_seconds(),
        watched_s=(last - samples[0][0]).total_seconds(),
    )


def judged_groups(groups: Iterable[Group], samples: Sequence[GroupSample], rules: Rules) -> tuple[GroupLag, ...]:
    """Every group, judged from the samples. A partition that the newest sample lacks is not the group's any more."""
    return tuple(_judged_group(g, samples, rules) for g in groups)


def _judged_group(group: Group, samples: Sequence[GroupSample], rules: Rules) -> GroupLag:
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
    notable = (*_judged_partitions(group, others, samples, rules), *_never_read(group, samples, rules))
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


def _judged_partitions(
    group: Group, names: Sequence[str], samples: Sequence[GroupSample], rules: Rules
) -> Iterator[PartitionLag]:
    if not names:
        return
    sample = samples[-1]
    newest = sample.offsets[group.name]
    behind = any(end is not None and end - committed >= rules.floor for committed, end in newest.values())
    mine = [(s.at, s.offsets[group.name]) for s in samples if group.name in s.offsets] if behind else []
    commits = commits_of(mine)
    for name in names:
        last = Point(sample.at, *newest[name], sample.starts.get(name, 0), sample.stable.get(name))
        if _has_left(group, name):
            condition, why = Condition.LEFT, "no member consumes this topic; Kafka forgets the offset after some days"
        else:
            earlier = [Point(at, *offsets[name]) for at, offsets in mine[:-1] if name in offsets] if last.behind else []
            condition, why = judged_partition(
                [*earlier, last],
                has_members=group.has_members,
                rules=rules,
                assigns_itself=group.assigns_itself,
                commits=commits,
            )
        yield PartitionLag(name, condition, last.committed, last.lag, why, last.deleted, last.beyond)


def _never_read(group: Group, samples: Sequence[GroupSample], rules: Rules) -> Iterator[PartitionLag]:
    """Partitions that get records, that no member has, and of which none ever committed an offset.

    So it is after a topic got more partitions, where the members did not hear of them.
    """
    for name in group.passed_over:
        seen = [(s.at, mine[name]) for s in samples if name in (mine := s.uncommitted.get(group.name, {}))]
        if not seen:
            continue
        (since, first), (at, end) = seen[0], seen[-1]
        span_s = (at - since).total_seconds()
        if span_s >= HEARD_S and end - first >= rules.floor:
            records = f"{end - first} records in {format_duration(span_s)}"
            why = f"no member reads it: {records}, and no offset was ever committed"
            yield PartitionLag(partition=name, condition=Condition.STALLED, committed=None, lag=end - first, why=why)


def window_s(samples: Sequence[GroupSample]) -> float:
    """How much time the samples span."""
    return (samples[-1].at - samples[0].at).total_seconds() if samples else 0.0
