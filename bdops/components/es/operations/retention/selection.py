"""Selects the indices to close or delete, and records why the others are kept.

The reasons are keys of the JSON output.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from fnmatch import fnmatchcase
from typing import Literal

from bdops.components.es.facts.lookups import shards_by_index
from bdops.components.es.facts.snapshot_coverage import newest_by_index, own_repositories
from bdops.components.es.operations.retention.dates import end_of_period, start_of_period, week_as_written
from bdops.components.es.operations.retention.usage import IndexFacts
from bdops.components.es.state import EsState, Shard, ShardSize
from bdops.core.patterns import matcher
from bdops.core.units import format_list
from bdops.errors import UsageError

AgeBy = Literal["name", "created", "newest", "alias"]
NONE, NOT_KNOWN, OUTDATED = "none", "not known", "outdated"
WITHIN = "within the limits"
NO_SIZE = "its size is unknown (closed before version 7.2, or its node does not respond): use --older-than, not --over"
NOT_AN_INDEX = (
    "List them with `bdops es indices list`. For a data stream use '.ds-NAME-*', and for an alias '*' --alias NAME."
)
AHEAD_S = 32 * 86400
"""An index dated further in the future comes from a wrong clock, and does not count as the newest of its series."""
_COPY_MARKS = re.compile(
    r"^((reindexed(-v\d+)?|restored|partial|dlm-(clone|frozen)|shrink(-[\w-]{4}(?=-))?)[-_])+|([-_](reindex(ed)?|restored|\d{6}))+$"
)
"""The prefixes and suffixes that the upgrade assistant, ILM, rollovers and people add to an index's name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RetentionRequest:
    """The operator's request. An index is selected if it exceeds the age limit or the size limit.

    `over_bytes` limits the total size of the matching indices, with replicas. `over_percent` limits disk usage, and is
    converted to `over_bytes` and `on_nodes`. With `partly`, indices are deleted even if that cannot free enough. With
    `foreign_files`, files that are not shards count towards `over_percent`.

    The newest `keep` indices of each series are always kept, and so are those younger than `min_age_s`. `ahead_s`
    replaces the limits, and selects indices dated that far in the future. `date_field` dates documents. `aliases`
    restricts the request to indices with a matching alias or data stream.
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
        """Return the patterns that match no index, ignoring exclusions. Raises UsageError if none matches."""
        patterns = [p for p in self.patterns if not RetentionRequest(patterns=(p,)).names(indices)]
        if len(patterns) == len(self.patterns):
            raise UsageError(f"no index matches {format_list(patterns)}", hint=NOT_AN_INDEX)
        return patterns

    def names(self, indices: Iterable[str]) -> list[str]:
        """Return the matching indices. As in Elasticsearch, `*` does not match a leading dot."""
        existing = set(indices)
        matchers = {p: matcher(p, existing) for p in self.patterns}
        return sorted(
            name
            for name in existing
            if any(fits(name) and name.startswith(".") == p.startswith(".") for p, fits in matchers.items())
            and not self.excludes(name)
        )

    def has_alias(self, index: IndexFacts) -> bool:
        """Return whether the index has a requested alias, or no alias is requested."""
        return not self.aliases or any(fnmatchcase(alias, p) for alias in index.known_as for p in self.aliases)

    def excludes(self, name: str) -> bool:
        """Return whether the name is excluded. A `[` is also tried literally, because names may contain one."""
        return any(fnmatchcase(name, p) or fnmatchcase(name, p.replace("[", "[[]")) for p in self.exclude)


@dataclass(frozen=True, slots=True, kw_only=True)
class Usage:
    """An index's health and size. `size_bytes` includes replicas, `documents` does not. None means unknown."""

    colour: Literal["green", "yellow", "red"]
    size_bytes: int | None
    documents: int | None


@dataclass(frozen=True, slots=True, kw_only=True)
class DatedIndex:
    """An index with the time from which its age counts.

    `snapshot` is `repository/name`, NONE, NOT_KNOWN, or OUTDATED if the index may have been written after its newest
    snapshot.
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
    """Return the usage of each index that has shards. A recovering or relocating copy does not count twice."""
    sizes = {(size.index, size.shard, size.node): size for size in state.sizes or ()}
    closed = {index.name for index in state.indices or () if not index.open}
    return {index: _usage(shards, sizes, closed=index in closed) for index, shards in shards_by_index(state).items()}


def _usage(shards: Sequence[Shard], sizes: Mapping[tuple[str, int, str], ShardSize], *, closed: bool) -> Usage:
    inactive = [shard for shard in shards if not shard.is_active]
    red = any(shard.primary for shard in inactive)
    reported = [(s, size) for s in shards if s.is_active and (size := sizes.get((s.index, s.shard, s.node or "")))]
    complete = len(reported) == len(shards) - len(inactive)
    return Usage(
        colour="red" if red else "yellow" if inactive else "green",
        size_bytes=sum(size.store_bytes for _, size in reported) if complete else None,
        documents=sum(size.docs for s, size in reported if s.primary) if complete and not red and not closed else None,
    )


def date_indices(
    state: EsState, facts: Iterable[IndexFacts], request: RetentionRequest, newest: Mapping[str, datetime | None]
) -> list[DatedIndex]:
    """Add age, size and snapshot to the indices. `newest` has their newest documents, if those determine the age.

    A snapshot only counts if it began after the index's date, its creation and its rollover.
    """
    repositories, used = own_repositories(state), usage(state)
    snapshots = newest_by_index(repositories, state.indices or ())
    mounted = {i.name: i.mounted_from for i in state.indices or ()}
    all_read = state.repositories is not None and all(r.complete and not r.damaged for r in repositories)
    result = []
    for index_facts in filter(request.has_alias, facts):
        dated_at = (
            newest.get(index_facts.name) if request.age_by == "newest" else _dated(index_facts, request, state.taken_at)
        )
        snapshot = mounted.get(index_facts.name) or (NONE if all_read else NOT_KNOWN)
        if index_facts.name in snapshots:
            repository, taken = snapshots[index_facts.name]
            if all(
                at is None or at <= taken.started_at
                for at in (dated_at, index_facts.created_at, index_facts.rolled_over_at)
            ):
                snapshot = f"{repository.name}/{taken.name}" if taken.indices is not None else NOT_KNOWN
        size, documents = (
            (measured.size_bytes, measured.documents) if (measured := used.get(index_facts.name)) else (None, None)
        )
        result.append(
            DatedIndex(facts=index_facts, dated_at=dated_at, size_bytes=size, documents=documents, snapshot=snapshot)
        )
    return result


def _dated(index: IndexFacts, request: RetentionRequest, now: datetime) -> datetime | None:
    """Return the time from which the age counts. As in ILM, a later rollover overrides the date in the name."""
    names = index.known_as if request.age_by == "alias" else (index.name,)
    ends = (end for name in names if (end := end_of_period(name, request.date_format)))
    at = index.created_at if request.age_by == "created" else max(ends, default=None)
    if at and request.age_by == "alias":
        at = max(at, end_of_period(index.name, request.date_format) or end_of_period(index.name) or at)
    if at and request.age_by != "created" and "%V" in (request.date_format or ""):
        at = week_as_written(at, now)
    return max(at, index.rolled_over_at or at) if at else None


def protection(index: IndexFacts, *, named: bool) -> str | None:
    """Return why an index is never closed or deleted, or None. `named` means by its full name, not a pattern."""
    if index.system:
        return "a system index"
    if index.written_by:
        return f"the write index of {index.written_by}"
    if index.managed_by and not named:
        return f"managed by {index.managed_by}"
    if index.hidden and not named and not index.name.startswith("."):
        return "a hidden index"
    return None


def select_indices(
    indices: Sequence[DatedIndex], request: RetentionRequest, now: datetime
) -> tuple[list[DatedIndex], dict[str, list[str]]]:
    """Return the selected indices, the oldest first, and the names of the kept ones by reason.

    Sizes are added up from the newest index on, and whatever no longer fits is selected. So a new index is never
    removed in place of an old one that has to stay.
    """
    selected: list[DatedIndex] = []
    kept: dict[str, list[str]] = defaultdict(list)
    limits = _Limits(request, now)
    current = {_series(index.facts.name) for index in indices if _is_current(index, request, now)}
    for index in sorted(indices, key=lambda i: (i.dated_at or now, _numbers(i), i.facts.name), reverse=True):
        name = index.facts.name
        if any(map(request.excludes, index.facts.known_as)):
            kept["its alias or data stream is excluded (--exclude)"].append(name)
            continue
        reason = protection(index.facts, named=name in request.patterns)
        if request.ahead_s is not None:
            reason = _not_ahead(index.facts, request, now, current) or reason
        else:
            reason = limits.reason_to_keep(index, reason)
        if reason := reason or _safeguard(index, request, now):
            kept[reason].append(name)
        else:
            selected.append(index)
    return selected[::-1], dict(kept)


@dataclass(slots=True)
class _Limits:
    """Applies the age and size limits to indices that arrive newest first."""

    request: RetentionRequest
    now: datetime
    total_bytes: int = 0
    newer: Counter[str] = field(default_factory=Counter[str])

    def reason_to_keep(self, index: DatedIndex, protected: str | None) -> str | None:
        request = self.request
        limited = request.older_than_s is not None or request.over_bytes is not None
        if index.dated_at is None and (limited or request.min_age_s is not None):
            return protected or _no_date(request)
        if index.dated_at is None or not limited:
            return protected
        age_s = (self.now - index.dated_at).total_seconds()
        newer = self._count(index, age_s)
        old = request.older_than_s is not None and age_s > request.older_than_s
        over = request.over_bytes is not None and self.total_bytes > request.over_bytes
        if not over and (age_s < 0 or not old):
            return NO_SIZE if request.over_bytes is not None and index.size_bytes is None else WITHIN
        return protected or self._exemption(index, age_s, newer, old=old)

    def _count(self, index: DatedIndex, age_s: float) -> int:
        """Add the index to the totals, and return how many indices of its series are newer."""
        series = _series(index.facts.name)
        # A copy is not a series of its own while the original series continues, and never replaces an original.
        newer = max(self.newer[series], self.newer[_series(_COPY_MARKS.sub("", index.facts.name))])
        self.newer[series] += age_s > -AHEAD_S
        self.total_bytes += index.size_bytes or 0
        return newer

    def _exemption(self, index: DatedIndex, age_s: float, newer: int, *, old: bool) -> str | None:
        """Return why an index that exceeds a limit is kept anyway, or None."""
        if age_s < 0:
            return "its date is not over yet"
        if newer < self.request.keep and index.facts.name not in self.request.patterns:
            return "the newest of its series (--keep)"
        return "it takes no disk" if self.request.over_percent and not old and not index.size_bytes else None


def _safeguard(index: DatedIndex, request: RetentionRequest, now: datetime) -> str | None:
    """Apply `--min-age` and `--only-in-snapshot`."""
    if request.min_age_s is not None and index.dated_at and (now - index.dated_at).total_seconds() < request.min_age_s:
        return "too young (--min-age)"
    if request.only_in_snapshot and index.snapshot == OUTDATED:
        return "possibly written after its newest snapshot (--only-in-snapshot)"
    if request.only_in_snapshot and not index.in_snapshot:
        return "in no good snapshot (--only-in-snapshot)"
    return None


def _series(name: str) -> str:
    return re.sub(r"\d+", "#", name)


def _is_current(index: DatedIndex, request: RetentionRequest, now: datetime) -> bool:
    start = start_of_period(index.facts.name, request.date_format)
    return start is not None and index.dated_at is not None and start <= now < index.dated_at


def _not_ahead(index: IndexFacts, request: RetentionRequest, now: datetime, current: Collection[str]) -> str | None:
    """Return why `--ahead` keeps an index, or None. `current` are the series that have an index for today."""
    start = start_of_period(index.name, request.date_format)
    if start is None:
        return "no day in the name (--date-format)"
    # An index that was created after `now` shows that a clock was set back.
    if (start - max(now, index.created_at or now)).total_seconds() <= (request.ahead_s or 0):
        return WITHIN
    if _series(index.name) not in current and index.name not in request.patterns:
        return "its series has no index of today, so it may be that one (give its whole name)"
    return None


def _numbers(index: DatedIndex) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", index.facts.name)]


def _no_date(request: RetentionRequest) -> str:
    if request.age_by == "newest":
        return f"no newest date in {request.date_field}: closed, red, empty, or no such date field (--date-field)"
    if request.age_by == "created":
        return "no creation date"
    return f"no date in {'the name' if request.age_by == 'name' else 'an alias'} (--date-format, --age-by)"
