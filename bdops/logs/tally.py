"""Counts the lines that each log rule matches since a server's last start, in constant memory.

Lines are collected in a window. A full window is counted and then reduced to the context that later lines may need:
its end, the last lines with each known text, and the last matches of some rules.

A line belongs to the first rule that matches it, but which rules apply is only known at the end of the log. Lines are
therefore counted by their signature, which lists all the rules that match them.
"""

from __future__ import annotations

import re
from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from functools import cache, cached_property
from itertools import chain, compress, count, repeat
from operator import not_
from typing import TYPE_CHECKING

from bdops.logs.entries import DEEPEST, EXCEPTION, THROWN
from bdops.logs.search import TextSearch, blocks, count_chars, line_indexes

if TYPE_CHECKING:
    from bdops.logs.rules import LogRule, LogRules

WINDOW_CHARS = 4 << 20
SMALL_WINDOW_LINES = 2000
"""In a window of up to this many lines, a pattern is applied to all lines, and not only near the rule's texts."""
NEARBY_LINES = 250
"""The distance that a pattern can span, unless it has `[\\s\\S]`."""
KEPT_PER_TEXT, KEPT_PER_DISTANT_RULE, KEPT_AROUND_END = 3, 20, 30

_CAUSED_BY = "Caused by: "
_ZEROS = str.maketrans("123456789", "0" * 9)
_CONTINUES_ENTRY = re.compile(rf"[ \t]|{_CAUSED_BY}|{EXCEPTION}")
_MATCHES_LINE_END = re.compile(r"\\[nsWDAZ]|\n|\(\?[a-z]*s")

Signature = tuple[int, ...]
"""The indexes of the rules that match a line. `~index` stands for a match that a deeper cause repeats."""


class Reach(Enum):
    """How much of a log a rule's pattern can look at."""

    ENTRY = auto()
    NEARBY = auto()
    DISTANT = auto()


def pattern_reach(rule: LogRule) -> Reach:
    """Return how far a rule's pattern can look, judged by its source."""
    source = rule.pattern + rule.within
    rest = source.replace(THROWN, "").replace(DEEPEST, "")
    if r"[\s\S]" in source:
        return Reach.DISTANT
    if rule.within or _MATCHES_LINE_END.search(re.sub(r"(?<!\\)\[\^[^]]*\\[ns][^]]*\]", "", rest)):
        return Reach.NEARBY
    return Reach.ENTRY


class RuleIndex:
    """The rules of one system, prepared for searching. Rules that match the same lines share an index."""

    def __init__(self, source: LogRules) -> None:
        self.source = source
        self.rules = list({_identity(rule): rule for rule in (*source.fatal, *source.nonfatal)}.values())
        self._indexes = {_identity(rule): index for index, rule in enumerate(self.rules)}
        self.fatal = set(map(self.number, source.fatal))
        self.by_text: dict[str, list[int]] = {}
        for index, rule in enumerate(self.rules):
            for phrase in rule.contains:
                self.by_text.setdefault(phrase, []).append(index)
        resolutions = (rule.resolved_by for rule in self.rules)
        self._texts = (source.start, source.launched, source.joined, source.stopped, *resolutions, *self.by_text)
        self.line_search = TextSearch(self._texts)

    @cached_property
    def window_search(self) -> TextSearch:
        """The search in selected lines, which also finds the texts that select no line themselves."""
        texts = chain(self._texts, *(rule.unless_followed_by for rule in self.rules))
        return TextSearch(texts)

    def number(self, rule: LogRule) -> int:
        return self._indexes[_identity(rule)]

    def resets(self, rule: LogRule) -> tuple[str, ...]:
        """Return the texts after which the earlier matches of a rule no longer count."""
        return (rule.resolved_by, *rule.unless_followed_by, self.source.joined if rule.needs_peers_up else "")


def _identity(rule: LogRule) -> tuple[object, ...]:
    return rule.contains, rule.pattern, rule.within, rule.resolved_by, rule.unless_followed_by, rule.needs_peers_up


@cache
def rule_index(source: LogRules) -> RuleIndex:
    """Return the prepared rules of a system."""
    return RuleIndex(source)


class _Window:
    """Consecutive or retained lines, with the indexes of the lines that each rule matches."""

    def __init__(self, lines: list[str], rules: RuleIndex) -> None:
        self.lines, self._index = lines, rules
        self._by_text = rules.window_search.lines_by_text(lines)
        self.run_start = self._find_run_start()
        candidates = {index for text in self._by_text for index in rules.by_text.get(text, ())}
        self.matches = {index: self._match(rules.rules[index]) for index in sorted(candidates)}

    def last_line_with(self, *texts: str) -> int:
        """Return the index of the last line with one of the texts, or -1."""
        return max((self._by_text[text][-1] for text in texts if text in self._by_text), default=-1)

    def signatures(self) -> list[Signature]:
        """Return the signature of each line."""
        signatures: list[Signature] = [()] * len(self.lines)
        for index, matched in self.matches.items():
            repeated = self._repeated_below(matched)
            for lines, entry in ((set(matched) - repeated if repeated else matched, (index,)), (repeated, (~index,))):
                for line in lines:
                    signatures[line] += entry
        return signatures

    def undecided(self) -> set[int]:
        """Return the last lines of rules whose result can depend on any later line."""
        lines: set[int] = set()
        for index, matched in self.matches.items():
            if pattern_reach(rule := self._index.rules[index]) is Reach.DISTANT:
                lines.update(matched[-KEPT_PER_DISTANT_RULE:], self._candidate_lines(rule)[-KEPT_PER_DISTANT_RULE:])
        return lines

    def context(self) -> list[int]:
        """Return the lines that must stay when the window is reduced."""
        kept = {*self._last_of_each_text, *self._around([len(self.lines)], 2 * NEARBY_LINES)}
        kept.update(self._around(sorted(self.undecided()), NEARBY_LINES))
        for index in self._index.fatal & self.matches.keys():
            needed = max(rule.min_count for rule in self._index.source.fatal)
            kept.update(self._around(self.matches[index][-needed:], KEPT_AROUND_END))
        return sorted(line for line in kept if line >= self.run_start)

    def _find_run_start(self) -> int:
        source = self._index.source
        return with_script_output(self.lines, max(0, self.last_line_with(source.start)), source)

    def _candidate_lines(self, rule: LogRule) -> list[int]:
        return sorted(set(chain.from_iterable(self._by_text.get(phrase, ()) for phrase in rule.contains)))

    def _match(self, rule: LogRule) -> list[int]:
        resets = self._index.resets(rule)
        first = max(self.run_start, self.last_line_with(*resets))
        first_text = self.lines[first][max((0, *map(self.lines[first].rfind, filter(None, resets)))) :]
        candidates = self._candidate_lines(rule)
        candidates = candidates[
            bisect_left(candidates, first + (not any(phrase in first_text for phrase in rule.contains))) :
        ]
        if not candidates or not (rule.pattern or rule.within):
            return candidates
        reach = pattern_reach(rule)
        if len(self.lines) <= SMALL_WINDOW_LINES:
            return self._match_together(rule, range(first, len(self.lines)), {first: first_text})
        if reach is Reach.ENTRY and (candidates[0] > first or first_text == self.lines[first]):
            return self._match_apart(rule, candidates, first)
        scope = self._around(candidates, NEARBY_LINES)
        scope = sorted({*scope, *self._last_of_each_text}) if reach is Reach.DISTANT else scope
        return self._match_together(rule, scope[bisect_left(scope, first) :], {first: first_text})

    def _match_together(self, rule: LogRule, scope: Sequence[int], replaced: Mapping[int, str]) -> list[int]:
        """Apply a pattern to some lines as one text."""
        texts = list(map(replaced.get, scope, map(self.lines.__getitem__, scope)))
        return [scope[line] for line in _matching_lines(rule, texts)]

    def _match_apart(self, rule: LogRule, candidates: list[int], first: int) -> list[int]:
        """Apply a pattern once to each distinct entry that contains one of the rule's texts."""
        lines = self.lines if _depends_on_digits(rule) else self._lines_with_zeros
        bounds = self._entry_starts
        starts: defaultdict[tuple[str, ...], list[int]] = defaultdict(list)
        for entry in dict.fromkeys(map(bisect_right, repeat(bounds), candidates)):
            starts[tuple(lines[bounds[entry - 1] : bounds[entry]])].append(bounds[entry - 1])
        places = [(same, offset) for text, same in starts.items() for offset in range(len(text))]
        positions = (places[line] for line in _matching_lines(rule, list(chain.from_iterable(starts))))
        return sorted(start + offset for same, offset in positions for start in same if start + offset >= first)

    def _around(self, lines: Iterable[int], distance: int) -> list[int]:
        """Return the lines within a distance of some ascending lines."""
        around: list[int] = []
        end = 0
        for line in lines:
            start, end = max(end, line - distance), min(len(self.lines), line + distance + 1)
            around += range(start, end)
        return around

    def _repeated_below(self, matched: list[int]) -> set[int]:
        """Return the matches whose cause, in the next line, matches too. The same cause again is another error."""
        repeated: set[int] = set()
        causes: set[str] = set()
        lines, previous = set(matched), -1
        for line in sorted(lines & self._causes):
            cause = self.lines[line].split(":")[1]
            if line - 1 in lines and (previous != line - 1 or cause not in causes):
                repeated.add(line - 1)
                causes = {cause, *causes} if previous == line - 1 else {cause}
            else:
                causes = {cause}
            previous = line
        return repeated

    @cached_property
    def _lines_with_zeros(self) -> list[str]:
        """The lines with 0 for each digit, so that errors that differ only in their numbers are matched once."""
        return "\n".join(self.lines).translate(_ZEROS).split("\n")

    @cached_property
    def _causes(self) -> set[int]:
        return set(compress(count(), map(str.startswith, self.lines, repeat(_CAUSED_BY))))

    @cached_property
    def _entry_starts(self) -> list[int]:
        """The first line of each entry, and the end of the window."""
        return [0, *compress(count(1), map(not_, map(_CONTINUES_ENTRY.match, self.lines[1:]))), len(self.lines)]

    @cached_property
    def _last_of_each_text(self) -> set[int]:
        return {line for lines in self._by_text.values() for line in lines[-KEPT_PER_TEXT:]}


def _matching_lines(rule: LogRule, lines: Sequence[str]) -> list[int]:
    offsets = rule.match_offsets("\n".join(lines) + "\n")
    return sorted(set(line_indexes(map(len, lines), offsets)) - {len(lines)})


def _depends_on_digits(rule: LogRule) -> bool:
    """Return whether a pattern has a digit outside its quantifiers, or a backreference."""
    return bool(re.search(r"\d|\(\?P=", re.sub(r"(?<!\\)\{[\d,]+\}", "", rule.pattern)))


def with_script_output(lines: Sequence[str], start: int, source: LogRules) -> int:
    """Return the first line of a run that starts at `start`, including what its start script wrote before."""
    while start and source.script and re.search(source.script, lines[start - 1]):
        start -= 1
    return start


@dataclass(frozen=True, slots=True)
class Count:
    """A number of lines, and the last of them with its position in the log."""

    lines: int = 0
    position: int = -1
    last: str = ""

    def __add__(self, other: Count) -> Count:
        newer = max(self, other, key=lambda each: each.position)
        return Count(self.lines + other.lines, newer.position, newer.last)


class Tally:
    """The matches of all rules in the lines that `relevant_log_lines` selects from a log."""

    def __init__(self, lines: Iterable[str], source: LogRules) -> None:
        self._index = rule_index(source)
        self._counts: dict[Signature, Count] = {}
        self._lines: list[str] = []
        self._positions: list[int] = []
        self._counted: set[int] = set()
        self._retained = 0
        self._read(lines)

    def has_matches(self, rule: LogRule) -> bool:
        """Return whether the rule matches a line, even one that another rule takes."""
        return self._index.number(rule) in self._matching

    def assign(self, rules: Iterable[LogRule]) -> Iterator[tuple[LogRule, Count]]:
        """Give each line to the first of these rules that matches it. Yield the rules that have lines."""
        remaining = dict(self._counts)
        for rule in filter(self.has_matches, rules):
            index = self._index.number(rule)
            total = sum((lines for signature, lines in remaining.items() if index in signature), Count())
            remaining = {key: lines for key, lines in remaining.items() if index not in key and ~index not in key}
            if total.lines:
                yield rule, total

    @property
    def text(self) -> str:
        """The lines of the last run; of a long run, only the retained lines."""
        return "\n".join(self._lines)

    @cached_property
    def _matching(self) -> set[int]:
        return {max(entry, ~entry) for signature in self._counts for entry in signature}

    def _read(self, lines: Iterable[str]) -> None:
        position, free_chars = 0, WINDOW_CHARS
        for block in blocks(lines):
            text = "\n".join(block)
            added = text.split("\n") if text.count("\n") >= len(block) else block
            self._lines += added
            self._positions += range(position, position + len(added))
            position += len(added)
            free_chars -= len(text) + 1
            if free_chars <= 0:
                self._reduce()
                free_chars = max(WINDOW_CHARS, count_chars(self._lines))
        if len(self._lines) - self._retained > SMALL_WINDOW_LINES:
            self._reduce()
        window = self._count(_Window(self._lines, self._index), postponed=set())
        self._lines = self._lines[window.run_start :]

    def _reduce(self) -> None:
        window = _Window(self._lines, self._index)
        postponed = {*window.undecided(), *range(len(self._lines))[-NEARBY_LINES:]} - self._counted
        kept = self._count(window, postponed).context()
        self._lines = [self._lines[line] for line in kept]
        self._positions = [self._positions[line] for line in kept]
        self._counted = {new for new, old in enumerate(kept) if old not in postponed}
        self._retained = len(kept)

    def _count(self, window: _Window, postponed: set[int]) -> _Window:
        self._forget_outdated(window)
        signatures = window.signatures()
        for line in self._counted | postponed:
            signatures[line] = ()
        last = dict(zip(signatures, count()))
        for signature, lines in Counter(signatures).items():
            self._add(signature, Count(lines, self._positions[last[signature]], self._lines[last[signature]]))
        return window

    def _forget_outdated(self, window: _Window) -> None:
        """Drop the counts that the new lines of the window have ended."""
        earlier, self._counts = self._counts, {}
        if window.last_line_with(self._index.source.start) >= self._retained:
            return
        indexes = {max(entry, ~entry) for signature in earlier for entry in signature}
        outdated = {index for index in indexes if self._is_outdated(index, window)}
        for signature, lines in earlier.items():
            self._add(tuple(entry for entry in signature if max(entry, ~entry) not in outdated), lines)

    def _is_outdated(self, index: int, window: _Window) -> bool:
        rule = self._index.rules[index]
        if pattern_reach(rule) is Reach.DISTANT and not window.matches.get(index):
            return True
        return window.last_line_with(*self._index.resets(rule)) >= self._retained

    def _add(self, signature: Signature, lines: Count) -> None:
        if signature:
            self._counts[signature] = self._counts.get(signature, Count()) + lines
