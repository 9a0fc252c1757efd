"""Which indices are to be closed or deleted, and why the others stay. Pure."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from fnmatch import fnmatchcase
from typing import Literal

from bdops.components.es.facts.snapshot_coverage import newest_by_index, own_repositories
from bdops.components.es.operations.retention.dates import end_of_period, start_of_period, week_as_written
from bdops.components.es.operations.retention.usage import IndexFacts
from bdops.components.es.state import EsState, Shard
from bdops.core.patterns import matcher
from bdops.core.units import format_list
from bdops.errors import UsageError

AgeBy = Literal["name", "created", "newest", "alias"]
NONE, NOT_KNOWN, OUTDATED = "none", "not known", "outdated"
WITHIN = "within the limits"
NO_SIZE = "no size is told, so --over cannot count it (closed before version 7.2, or a silent node): try --older-than"
NOT_AN_INDEX = (
    "`bdops es indices list` shows them; those of a data stream are '.ds-NAME-*', those of an alias '*' --alias NAME"
)
AHEAD_S = 32 * 86400
"""An index whose date ends later than this comes from a wrong clock, and is not the newest of its series."""
_COPY_MARKS = re.compile(
    r"^((reindexed(-v\d+)?|restored|partial|dlm-(clone|frozen)|shrink(-[\w-]{4}(?=-))?)[-_])+|([-_](reindex(ed)?|restored|\d{6}))+$"
)
"""What the upgrade assistant, ILM, a rollover and people add to the name of an index."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Wish:
    """What the operator asks for. An index goes when it is past one of the two limits.

    `over_bytes`: what all chosen indices may take together, with their replicas. `keep`: so many of the newest of each
    series stay in any case, and so do those younger than `min_age_s`.
    `over_percent`: how full the disks may be; `room_of` makes `over_bytes` and `on_nodes` of it. `partly`: also where
    these indices cannot free enough. `foreign_files`: files that are not shards count towards `over_percent`.
    `ahead_s`: in place of the limits, those go whose date begins later than this from now.
    `date_field`: the one that tells the newest document. `aliases`: only indices with such an alias or data stream.
    """

    patterns: tuple[str, ...]
    exclude: tuple[str, ...] = ()
    aliases: tuple[str, ...] = ()
    older_than_s: float | None = None
    over_bytes: int | None = None
    over_percent: float | None = None
    on_nodes: tuple[str, ...] = ()
    partly: bool = False
    foreign_files: bool = False
    ahead_s: float | None = None
    min_age_s: float | None = None
    age_by: AgeBy = "name"
    date_format: str | None = None
    date_field: str = "@timestamp"
    keep: int = 1
    only_in_snapshot: bool = False

    @property
    def has_limit(self) -> bool:
        return any(limit is not None for limit in (self.older_than_s, self.over_bytes, self.over_percent, self.ahead_s))

    def unmatched(self, indices: Collection[str]) -> list[str]:
        """The patterns that find no index, whatever is excluded. Raises UsageError where that is all of them."""
        found = [p for p in self.patterns if not Wish(patterns=(p,)).names(indices)]
        if len(found) == len(self.patterns):
            raise UsageError(f"no index matches {format_list(found)}", hint=NOT_AN_INDEX)
        return found

    def names(self, indices: Iterable[str]) -> list[str]:
        """The indices that are meant. As in Elasticsearch, `*` does not find a name that begins with a dot."""
        there = set(indices)
        meant = {p: matcher(p, there) for p in self.patterns}
        return sorted(
            name
            for name in there
            if any(fits(name) and name.startswith(".") == p.startswith(".") for p, fits in meant.items())
            and not self.excludes(name)
        )

    def has_alias(self, index: IndexFacts) -> bool:
        """Whether it has one of the aliases that are asked for, if any is."""
        return not self.aliases or any(fnmatchcase(alias, p) for alias in index.known_as for p in self.aliases)

    def excludes(self, name: str) -> bool:
        """A `[` is tried as itself too: names may have one."""
        return any(fnmatchcase(name, p) or fnmatchcase(name, p.replace("[", "[[]")) for p in self.exclude)


@dataclass(frozen=True, slots=True, kw_only=True)
class Usage:
    """How an index is. `size_bytes` is of all copies, `documents` of the primaries; None: a node has not told."""

    colour: Literal["green", "yellow", "red"]
    size_bytes: int | None
    documents: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Aged:
    """An index with the moment from which its age counts. `snapshot`: `repository/name`, NONE or NOT_KNOWN.

    It is OUTDATED if the index may have been written after its newest snapshot.
    """

    facts: IndexFacts
    dated_at: datetime | None
    size_bytes: int | None = None
    documents: int | None = None
    snapshot: str = NOT_KNOWN

    @property
    def in_snapshot(self) -> bool:
        return self.snapshot not in (NONE, NOT_KNOWN, OUTDATED)


def usage(state: EsState) -> dict[str, Usage]:
    """Of each index that has shards. A copy that is being built or moved to a node does not count twice."""
    sizes = {(s.index, s.shard, s.node): s for s in state.sizes or ()}
    copies: dict[str, list[Shard]] = defaultdict(list)
    for shard in state.shards or ():
        copies[shard.index].append(shard)
    closed = {i.name for i in state.indices or () if not i.open}
    found = {}
    for index, shards in copies.items():
        lost = [s for s in shards if not s.is_active]
        red = any(s.primary for s in lost)
        active = [s for s in shards if s.is_active]
        told = [(s, size) for s in active if (size := sizes.get((index, s.shard, s.node or "")))]
        whole = len(told) == len(active)
        found[index] = Usage(
            colour="red" if red else "yellow" if lost else "green",
            size_bytes=sum(size.store_bytes for _, size in told) if whole else None,
            documents=sum(n.docs for s, n in told if s.primary) if whole and not red and index not in closed else None,
        )
    return found


def aged(state: EsState, facts: Iterable[IndexFacts], wish: Wish, newest: Mapping[str, datetime | None]) -> list[Aged]:
    """The indices with age, size and snapshot. `newest`: their newest documents, where the age is by these.

    A snapshot counts if it began after the moment from which the age counts, and after the index was made
    and rolled over.
    """
    repositories, used = own_repositories(state), usage(state)
    held = newest_by_index(repositories, state.indices or ())
    mounted = {i.name: i.mounted_from for i in state.indices or ()}
    all_read = state.repositories is not None and all(r.complete and not r.damaged for r in repositories)
    found = []
    for one in filter(wish.has_alias, facts):
        dated_at = newest.get(one.name) if wish.age_by == "newest" else _dated(one, wish, state.taken_at)
        snapshot = mounted.get(one.name) or (NONE if all_read else NOT_KNOWN)
        if one.name in held:
            repository, taken = held[one.name]
            if all(at is None or at <= taken.started_at for at in (dated_at, one.created_at, one.rolled_over_at)):
                snapshot = f"{repository.name}/{taken.name}" if taken.indices is not None else NOT_KNOWN
        size, documents = (its.size_bytes, its.documents) if (its := used.get(one.name)) else (None, None)
        found.append(Aged(facts=one, dated_at=dated_at, size_bytes=size, documents=documents, snapshot=snapshot))
    return found


def _dated(index: IndexFacts, wish: Wish, now: datetime) -> datetime | None:
    """An index that was rolled over was written until then, whatever its name says. ILM counts from there too."""
    names = index.known_as if wish.age_by == "alias" else (index.name,)
    ends = (end for name in names if (end := end_of_period(name, wish.date_format)))
    at = index.created_at if wish.age_by == "created" else max(ends, default=None)
    if at and wish.age_by == "alias":
        at = max(at, end_of_period(index.name, wish.date_format) or end_of_period(index.name) or at)
    if at and wish.age_by != "created" and "%V" in (wish.date_format or ""):
        at = week_as_written(at, now)
    return max(at, index.rolled_over_at or at) if at else None


def protection(index: IndexFacts, *, named: bool) -> str | None:
    """Why an index is never closed or deleted; None when it may be. `named`: by its whole name, not by a pattern."""
    if index.system:
        return "a system index"
    if index.written_by:
        return f"the write index of {index.written_by}"
    if index.managed_by and not named:
        return f"managed by {index.managed_by}"
    if index.hidden and not named and not index.name.startswith("."):
        return "a hidden index"
    return None


def choose(indices: Sequence[Aged], wish: Wish, now: datetime) -> tuple[list[Aged], dict[str, list[str]]]:
    """Those that go, the oldest first, and the names of those that stay, by the reason.

    Sizes are added up from the newest index on, and what no longer fits goes. So a new index never goes in the place of
    an old one that has to stay.
    """
    limited = wish.older_than_s is not None or wish.over_bytes is not None
    going: list[Aged] = []
    staying: dict[str, list[str]] = defaultdict(list)
    newer: dict[str, int] = defaultdict(int)
    total_bytes = 0
    current = {_series(index.facts.name) for index in indices if _is_current(index, wish, now)}
    for index in sorted(indices, key=lambda i: (i.dated_at or now, _numbers(i), i.facts.name), reverse=True):
        name, named = index.facts.name, index.facts.name in wish.patterns
        if any(map(wish.excludes, index.facts.known_as)):
            staying["its alias or data stream is excluded (--exclude)"].append(name)
            continue
        why = protection(index.facts, named=named)
        if wish.ahead_s is not None:
            why = _not_ahead(index.facts, wish, now, current) or why
        elif (limited or wish.min_age_s is not None) and index.dated_at is None:
            why = why or _no_date(wish)
        elif limited and index.dated_at is not None:
            series = _series(name)
            # A copy is no series of its own while the original one goes on. It never takes an original's place.
            original = _series(_COPY_MARKS.sub("", name))
            age_s = (now - index.dated_at).total_seconds()
            total_bytes += index.size_bytes or 0
            old = wish.older_than_s is not None and age_s > wish.older_than_s
            over = wish.over_bytes is not None and total_bytes > wish.over_bytes
            if age_s < 0 or not (old or over):
                uncounted = wish.over_bytes is not None and index.size_bytes is None
                why = (NO_SIZE if uncounted else WITHIN) if not over else why or "its date is not over yet"
            elif max(newer[series], newer[original]) < wish.keep and not named:
                why = why or "the newest of its series (--keep)"
            elif wish.over_percent and not old and not index.size_bytes:
                why = why or "it takes no disk"
            newer[series] += age_s > -AHEAD_S
        if wish.min_age_s is not None and index.dated_at and (now - index.dated_at).total_seconds() < wish.min_age_s:
            why = why or "too young (--min-age)"
        if wish.only_in_snapshot and index.snapshot == OUTDATED:
            why = why or "possibly written after its newest snapshot (--only-in-snapshot)"
        elif wish.only_in_snapshot and not index.in_snapshot:
            why = why or "in no good snapshot (--only-in-snapshot)"
        if why:
            staying[why].append(name)
        else:
            going.append(index)
    return going[::-1], dict(staying)


def _series(name: str) -> str:
    return re.sub(r"\d+", "#", name)


def _is_current(index: Aged, wish: Wish, now: datetime) -> bool:
    start = start_of_period(index.facts.name, wish.date_format)
    return start is not None and index.dated_at is not None and start <= now < index.dated_at


def _not_ahead(index: IndexFacts, wish: Wish, now: datetime, current: Collection[str]) -> str | None:
    """Why `--ahead` leaves an index. `current`: the series that have an index of today."""
    start = start_of_period(index.name, wish.date_format)
    if start is None:
        return "no day in the name (--date-format)"
    # One that was made later than now shows that the clocks have gone back.
    if (start - max(now, index.created_at or now)).total_seconds() <= (wish.ahead_s or 0):
        return WITHIN
    if _series(index.name) not in current and index.name not in wish.patterns:
        return "its series has no index of today, so it may be that one (give its whole name)"
    return None


def _numbers(index: Aged) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", index.facts.name)]


def _no_date(wish: Wish) -> str:
    if wish.age_by == "newest":
        return f"no newest date in {wish.date_field}: closed, red, empty, or no such date field (--date-field)"
    if wish.age_by == "created":
        return "no creation date"
    return f"no date in {'the name' if wish.age_by == 'name' else 'an alias'} (--date-format, --age-by)"
