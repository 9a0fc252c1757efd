"""The entries of a log: each with its level, its time, and what was thrown. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import pairwise

from bdops.logs.stack_traces import ThrownException, parse_trace, trace_frames
from bdops.logs.text import shorten_line

EXCEPTION = r"(?:Caused by: )?[\w.$]*(?:Exception|Error)"
"""How a line begins that says what was thrown."""
LEVEL = re.compile(
    r"\b(?:FATAL|SEVERE|ERROR|WARN|WARNING|INFO|DEBUG|TRACE)\b|(?<=\[)Warning(?=\])|^[FEWI](?=\d{4,8} \d\d:)"
)
"""The first in a line is its level. Servers in C++ (glog) write one letter, and MySQL `[Warning]`."""
FATAL, ERROR = ("FATAL", "F"), ("ERROR", "SEVERE", "E")
EXIT_CODE = r"(?i:\bexit(?:ed with)? (?:code|status))\W{1,8}([1-9]\d*)"

_SAME = r"(?!(?<=\d\)\n)Error: )"
"""Beeline's `Error: ` below a `(state=,code=0)` is that of another statement, and no cause."""

THROWN = rf"[^\n]*?(?:\n{_SAME}(?={EXCEPTION})[^\n]*?){{0,50}}?"
"""The rest of a line, and what was thrown, which may be in the lines below: the first cause is in the last of them."""

DEEPEST = rf"[^\n]*(?:\n(?:[ \t][^\n]*\n)*(?:Caused by: )?(?P<said>(?!Caused by: ){_SAME}{EXCEPTION}\b[^\n]*))*"
"""The same, where the line to show is the deepest cause: for messages that say no more than that something failed."""

_UNCAUGHT = 'Exception in thread "'
_OF_BEELINE = re.compile(r"Error: .*\(state=\w*,code=-?\d+\)\s*$")
"""Each statement gets one such line, so a second one is another error."""
_NO_LOG4J = re.compile(
    r"ERROR StatusLogger No (?:log4j2|Log4j 2) configuration file found|.{0,60}WARN .{0,20}The use of package scanning"
    r"|.{0,200} ERROR .{0,200}\] (?:SLF4J: |log4j:WARN )"
)
"""Log4j and SLF4J say this of their own settings, and the process goes on."""
_XML_TAG = re.compile(r"\s*<\w+ [^<>]*level=[^<>]*>\s*$")
"""Doris prints its settings of Log4j at each start."""
_ENDS = re.compile(r"(?i)\b(?:exit now|will exit|[.,] exit)\W*$")
_BELOW = re.compile(rf"\s*(?:{EXCEPTION}|Caused by: |at \S+\()")
_STAMP = re.compile(r"(?:(\d\d)?(\d\d)[-/]|^[FEWI](?:\d{4})?)(\d\d)[-/]?(\d\d)[T ](\d\d):(\d\d):(\d\d)")
_NAMES_ITS_KIND = re.compile(r"\((?:\w+\.)+\w+Error\) ")
"""The error of the database, as SQLAlchemy writes it. What a tool adds below that says less."""
_FAILS = re.compile(
    rf"(?i)\b(?:error|fail(?:ed|ure)?|can ?not|could not|unable to|denied|refused)\b|errCode|{EXIT_CODE}"
)
_COMPLAINS = re.compile(
    r"(?i)\b(?:non-zero|(?:not|doesn't) (?:exist|found|support|allow)|no such|invalid\b|unsupported|timed out|can't)"
)
_NO_FAILURE = re.compile(
    r"(?i)^SLF4J:.*|PENDING +FAILED"
    r'|\b(?:fail|error)\w*(?:(?: \w+){0,2}"? ?[=:] ?0\b(?!\.\d)|" ?: ?(?:null|false))|\b(?:0|no) (?:fail|error)'
)
_EXCERPT = 30
_STAMP_WITHIN = 80
_LEAP_YEAR = 2000


@dataclass(frozen=True, slots=True)
class Entry:
    """A line with a level, and those without one below it."""

    level: str
    lines: list[str]

    @property
    def text(self) -> str:
        return "\n".join(self.lines)

    @property
    def is_error(self) -> bool:
        return self.level in (*FATAL, *ERROR)

    @property
    def is_warning(self) -> bool:
        return self.level.startswith("W")

    @property
    def trace(self) -> list[ThrownException]:
        """What was thrown below its line, else in it."""
        below = parse_trace(self.lines[1:])
        return below or parse_trace(self.lines)

    @property
    def shown(self) -> str:
        """Its line, and the deepest cause. One that says nothing comes with its place, and with what wraps it."""
        first, trace = shorten_line(self.lines[0]), self.trace
        if not trace:
            return " ".join(map(shorten_line, self.lines[:2])).strip() if first.endswith(":") else first
        told = [one for one in trace if not one.is_bare][-1:] if trace[-1].is_bare else []
        parts = [first]
        for one in (*told, trace[-1]):
            text = shorten_line(one.text)
            if text.startswith(parts[-1]) or (parts == [first] and one.text.startswith(self.lines[0].strip())):
                parts[-1] = text
            elif not parts[-1].endswith((text, text.replace(": ", " ", 1))):
                parts.append(text)
        calls = [call for call in trace_frames(trace) if not call.startswith(("java.", "jdk.", "sun."))]
        return " ".join(parts) + (f" at {shorten_line(calls[0])}" if calls and trace[-1].is_bare else "")

    @property
    def gist(self) -> str:
        """Equal for entries that differ in their numbers, ids, paths and threads alone."""
        trace = self.trace
        text = trace[-1].text if trace and not trace[-1].is_bare else self.shown
        return re.sub(r"\[[^]]*\]|\S*[\d/]\S*", "", shorten_line(text))


def parse_entries(lines: Iterable[str]) -> list[Entry]:
    """Of plain lines. What a thread ends with counts as an error, and so does an exception before any entry.

    So does a last warning that says that the process exits.
    """
    entries: list[Entry] = []
    before: list[str] = []
    for line in lines:
        if _NO_LOG4J.match(line) or _XML_TAG.match(line):
            continue
        above = entries[-1].lines if entries else before
        if line.startswith(_UNCAUGHT) or (_OF_BEELINE.match(line) and any(map(_OF_BEELINE.match, above))):
            entries.append(Entry("ERROR", [line]))
        elif not _BELOW.match(line) and (level := LEVEL.search(line)):
            entries.append(Entry(level[0], [line]))
        elif entries:
            entries[-1].lines.append(line)
        elif before or re.match(EXCEPTION, line) or parse_trace([line]):
            before.append(line)
    if entries and entries[-1].is_warning and _ENDS.search(entries[-1].lines[0]):
        entries[-1] = Entry("ERROR", entries[-1].lines)
    return [Entry("ERROR", before), *entries] if before else entries


def bare_error(lines: Sequence[str]) -> Entry | None:
    """The last line that tells of a failure, in a short text without levels: what a client or a script was told."""
    if len(lines) > _EXCERPT or any(map(LEVEL.search, lines)):
        return None
    kinds = (_NAMES_ITS_KIND, _FAILS, _COMPLAINS)
    told = (line for words in kinds for line in reversed(lines) if words.search(_NO_FAILURE.sub("", line)))
    return next((Entry(ERROR[0], [line]) for line in told), None)


def ages_s(lines: Sequence[str]) -> list[float]:
    """How long before the newest each line was written. The log's own times are compared: its zone is not known.

    A line without a time is as old as the one above it. Where none has one, all are new.
    """
    stamps = [_stamp(line) for line in lines]
    known = [stamp for stamp in stamps if stamp]
    if not known:
        return [0.0] * len(lines)
    ages, last = [], known[0]
    for stamp in stamps:
        last = stamp or last
        ages.append(max(0.0, (known[-1] - last).total_seconds()))
    return ages


def silent_s(lines: Sequence[str], clocks: Iterable[str]) -> float | None:
    """How long ago the last line was written, by its own time. None where that cannot be told.

    `clocks` are the host's time now (`2026-12-26 16:40:00`) in each zone that the log may use. The youngest age counts.
    """
    last = next(filter(None, map(_stamp, reversed(lines))), None)
    ages = [(now - last).total_seconds() for clock in clocks if last and (now := _stamp(f"{clock} INFO"))]
    # A line may come between the look at the clock and the reading. A time without its year is ages old.
    return min((max(0.0, age) for age in ages if -60 < age < 366 * 86400), default=None)


def longest_pause(entries: Sequence[Entry]) -> tuple[float, Entry] | None:
    """The most seconds between two entries that follow each other, and the first of the two."""
    timed = [(at, entry) for entry in entries if (at := _stamp(entry.lines[0]))]
    pauses = (((later - at).total_seconds(), one) for (at, one), (later, _) in pairwise(timed))
    return max(pauses, key=lambda pause: pause[0], default=None)


def parse_time(line: str) -> str | None:
    """Return the time of an entry's first line, as the log has it."""
    found = _STAMP.search(line[:_STAMP_WITHIN])
    return found[0].lstrip("FEWI") if found and _stamp(line) else None


def _stamp(line: str) -> datetime | None:
    found = _STAMP.search(line[:_STAMP_WITHIN])
    # A date in a query, or in what was thrown, is not the time of an entry.
    if found is None or _BELOW.match(line) or not LEVEL.search(line):
        return None
    month, day, hour, minute, second = map(int, found.groups()[2:])
    try:
        return datetime(_LEAP_YEAR + int(found[2] or 0), month, day, hour, minute, second, tzinfo=UTC)
    except ValueError:
        return None
