"""Computes how much more a script reads than its older version, for `--against`."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from bdops.components.hive.advisor import sql, unplanned
from bdops.components.hive.advisor.advise import Analysis
from bdops.components.hive.advisor.script import INCLUDE
from bdops.components.hive.advisor.sql import Statement

MORE = 2
"""Reading this many times more bytes than the old version is a finding."""
_ALIKE = 0.4
"""Two statements that are less similar than this are not versions of each other."""
_MATTERS = 0.05
_NAME = r" (?:if not exists )?(?:\S+ \. )?`?(\w+)"
_TARGET = re.compile(rf"(?:\binto(?: table)?|\btable|(?<!lateral) view|^update|^delete from){_NAME}")
_READS = re.compile(rf"\b(?:from|join){_NAME}")
_UNMEASURED = re.compile(r"analyze |update (?:(?! where ).)* select ")
_REPLACES_VIEW = re.compile(r"(?:alter|create or replace) view .* select ")


@dataclass(frozen=True, slots=True)
class Growth:
    old_bytes: int
    new_bytes: int

    @property
    def times(self) -> float | None:
        """The ratio of new to old bytes, or None if the old version read nothing."""
        return round(self.new_bytes / self.old_bytes, 2) if self.old_bytes else None

    @property
    def is_much(self) -> bool:
        return self.new_bytes >= max(1, MORE * self.old_bytes)


@dataclass(frozen=True, slots=True)
class Pair:
    """Two versions of one statement."""

    old: Analysis
    new: Analysis

    @property
    def growth(self) -> Growth:
        return Growth(self.old.scanned_bytes.total(), self.new.scanned_bytes.total())

    def has_grown(self, whole: Growth) -> bool:
        """Growth from zero bytes counts only if it is significant for the `whole` script."""
        own = self.growth
        return own.is_much and (own.old_bytes > 0 or own.new_bytes >= _MATTERS * whole.old_bytes)


def counted_once(analyses: Iterable[Analysis]) -> list[Analysis]:
    """Subtract the bytes of substitutes for the script's own tables, which count where the table is created."""
    paid: dict[str, Counter[str]] = {}
    counted = []
    for advice in analyses:
        own = advice.scanned_bytes - sum((paid[text] for text in advice.inlined if text in paid), Counter[str]())
        if not is_view(advice.statement):
            paid[advice.statement.text] = own
        counted.append(replace(advice, scanned_bytes=own))
    return counted


def total(old: Sequence[Analysis], new: Sequence[Analysis]) -> Growth:
    """Return the total growth, excluding view definitions, which read nothing."""
    return Growth(*(sum(a.scanned_bytes.total() for a in some if not is_view(a.statement)) for some in (old, new)))


def old_findings(new: Sequence[Analysis], paired: Iterable[Pair]) -> int:
    """Count the findings that the old version of the statement, or of one that it inlines, also had."""
    had = {
        pair.new.statement.text: {(t.problem.rule, t.problem.table) for t in pair.old.suggestions} for pair in paired
    }
    return sum(
        any(
            (suggestion.problem.rule, suggestion.problem.table) in had.get(text, ())
            for text in (candidate.statement.text, *candidate.inlined)
        )
        for candidate in new
        for suggestion in candidate.suggestions
        if suggestion.stands
    )


def pairs(old: Sequence[Analysis], new: Sequence[Analysis]) -> list[Pair]:
    """Pair each new statement with the most similar old one. A statement without a partner was added."""
    before, after = ([_Marks.of(candidate) for candidate in some] for some in (old, new))
    ranked = sorted(
        (-likeness, old[o].scanned_bytes != new[n].scanned_bytes, n, o)
        for n, now in enumerate(after)
        for o, was in enumerate(before)
        if (likeness := now.likeness(was)) >= _ALIKE
    )
    partners: dict[int, int] = {}
    free = set(range(len(old)))
    for *_, n, o in ranked:
        if n not in partners and o in free:
            partners[n] = o
            free.remove(o)
    return [Pair(old[o], new[n]) for n, o in sorted(partners.items())]


@dataclass(frozen=True, slots=True)
class _Marks:
    """The features by which versions of a statement are matched."""

    words: set[str]
    reads: set[str]
    writes: set[str]
    is_view: bool

    @classmethod
    def of(cls, advice: Analysis) -> _Marks:
        statement = advice.statement
        return cls(set(_wording(statement).split()), set(advice.scanned_bytes), _targets(statement), is_view(statement))

    def likeness(self, other: _Marks) -> float:
        """Return the share of common words, with a bonus for a common source and a larger one for a common target."""
        if self.is_view != other.is_view:
            return 0
        common = len(self.words & other.words) / len(self.words | other.words)
        return common + _ALIKE / 2 * bool(self.reads & other.reads) + 2 * bool(self.writes & other.writes)


def unmeasured(old: Sequence[Statement], new: Sequence[Statement], analyses: Sequence[Analysis]) -> list[str]:
    """Name the new statements that may read more than is counted. An included file can change under the same name."""
    changed = only_in(new, old)
    uncounted = [
        *(analysis.statement for analysis in analyses if not analysis.is_sized),
        *(statement for statement in new if INCLUDE.match(statement.text)),
        *(statement for statement in changed if _UNMEASURED.match(_wording(statement))),
        *_affected_by_views(old, new, analyses),
    ]
    return list(dict.fromkeys(statement.name for statement in uncounted))


def _affected_by_views(
    old: Sequence[Statement], new: Sequence[Statement], analyses: Sequence[Analysis]
) -> list[Statement]:
    """Return the changed views that were not inlined, and their readers. Hive explains those with its current view."""
    inlined = {text for analysis in analyses for text in analysis.inlined}
    views = [statement for statement in only_in(new, old) if is_view(statement) and statement.text not in inlined]
    names, known = ({name for statement in group for name in _targets(statement)} for group in (views, old))
    return [
        *(view for view in views if _REPLACES_VIEW.match(_wording(view)) and not _targets(view) & known),
        *(statement for statement in new if names.intersection(_READS.findall(_wording(statement)))),
    ]


def _targets(statement: Statement) -> set[str]:
    return set(_TARGET.findall(_wording(statement)))


def only_in(some: Sequence[Statement], others: Sequence[Statement]) -> list[Statement]:
    """Return the statements that differ from all `others`. Comments count, because they may be query hints."""
    known = [(other.text, other.database, other.settings) for other in others]
    return [candidate for candidate in some if (candidate.text, candidate.database, candidate.settings) not in known]


def _wording(statement: Statement) -> str:
    return " ".join(word.lower() for word in sql.WORD.findall(statement.text) if word)


def is_view(statement: Statement) -> bool:
    return bool(unplanned.VIEW.match(statement.text))
