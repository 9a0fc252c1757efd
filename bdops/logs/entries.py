"""Splits a log into entries, each with its level, time and stack trace."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import islice, pairwise

from bdops.logs.stack_traces import ThrownException, parse_trace, trace_frames
from bdops.logs.text import shorten_line

EXCEPTION = r"(?:Caused by: )?[\w.$]*(?:Exception|Error)"
"""The start of a line that names an exception."""
LEVEL = re.compile(
    r"\b(?:FATAL|SEVERE|ERROR|WARN|WARNING|INFO|DEBUG|TRACE)\b|(?<=\[)Warning(?=\])|^[FEWI](?=\d{4,8} \d\d:)"
)
"""The first match in a line is its level. C++ servers (glog) write one letter, and MySQL writes `[Warning]`."""
FATAL, ERROR = ("FATAL", "F"), ("ERROR", "SEVERE", "E")
EXIT_CODE = r"(?i:\bexit(?:ed with)? (?:code|status))\W{1,8}([1-9]\d*)"
LAST_ENTRIES = 30
"""A server that logs more than this many entries after an error has probably kept running."""

_SAME_STATEMENT = r"(?!(?<=\d\)\n)Error: )"
"""Beeline's `Error: ` below a `(state=,code=0)` belongs to another statement, and is not a cause."""

THROWN = rf"[^\n]*?(?:\n{_SAME_STATEMENT}(?={EXCEPTION})[^\n]*?){{0,50}}?"
"""The rest of a line and the exceptions below it, matched lazily."""

DEEPEST = (
    rf"[^\n]*(?:\n(?:[ \t][^\n]*\n)*(?:Caused by: )?(?P<deepest>(?!Caused by: ){_SAME_STATEMENT}{EXCEPTION}\b[^\n]*))*"
)
"""Like THROWN, but the deepest cause is the line to report. It suits messages that only say that work failed."""

_UNCAUGHT = 'Exception in thread "'
_BEELINE_ERROR = re.compile(r"Error: .*\(state=\w*,code=-?\d+\)\s*$")
"""Beeline prints one such line per statement, so a second one is another error."""
_LOGGING_SETUP = re.compile(
    r"ERROR StatusLogger No (?:log4j2|Log4j 2) configuration file found|.{0,60}WARN .{0,20}The use of package scanning"
    r"|.{0,200} ERROR .{0,200}\] (?:SLF4J: |log4j:WARN )"
)
"""Log4j and SLF4J log these about their own configuration, and the process continues."""
_XML_TAG = re.compile(r"\s*<\w+ [^<>]*level=[^<>]*>\s*$")
"""Doris prints its Log4j configuration at each start."""
_ANNOUNCES_EXIT = re.compile(r"(?i)\b(?:exit now|will exit|[.,] exit)\W*$")
_TRACE_LINE = re.compile(rf"\s*(?:{EXCEPTION}|Caused by: |at \S+\()")
_TIMESTAMP = re.compile(r"(?:(\d\d)?(\d\d)[-/]|^[FEWI](?:\d{4})?)(\d\d)[-/]?(\d\d)[T ](\d\d):(\d\d):(\d\d)")
_DATABASE_ERROR = re.compile(r"\((?:\w+\.)+\w+Error\) ")
"""A database error as SQLAlchemy prints it, which is more specific than what a tool adds below it."""
_FAILURE_WORDS = re.compile(
    rf"(?i)\b(?:error|fail(?:ed|ure)?|can ?not|could not|unable to|denied|refused)\b|errCode|{EXIT_CODE}"
)
_WEAK_FAILURE_WORDS = re.compile(
    r"(?i)\b(?:non-zero|(?:not|doesn't) (?:exist|found|support|allow)|no such|invalid\b|unsupported|timed out|can't)"
)
_NO_FAILURE = re.compile(
    r"(?i)^SLF4J:.*|PENDING +FAILED"
    r'|\b(?:fail|error)\w*(?:(?: \w+){0,2}"? ?[=:] ?0\b(?!\.\d)|" ?: ?(?:null|false))|\b(?:0|no) (?:fail|error)'
)
_MAX_OUTPUT_LINES = 30
_NEARBY_ENTRIES = 3
_TIMESTAMP_WITHIN = 80
_LEAP_YEAR = 2000


@dataclass(frozen=True, slots=True)
class Entry:
    """A line with a log level, and the following lines without one."""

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
        """The exceptions below the first line, or else in it."""
        return parse_trace(self.lines[1:]) or parse_trace(self.lines)

    @property
    def has_stack(self) -> bool:
        return any(thrown.frames for thrown in self.trace)

    @property
    def shown(self) -> str:
        """The first line and the deepest cause. A cause without a message comes with its wrapper and its top frame."""
        first, trace = shorten_line(self.lines[0]), self.trace
        if not trace:
            return " ".join(map(shorten_line, self.lines[:2])).strip() if first.endswith(":") else first
        if not trace[-1].is_bare:
            return self._with_causes(first, trace[-1:])
        wrappers = [thrown for thrown in trace if not thrown.is_bare]
        text = self._with_causes(first, [*wrappers[-1:], trace[-1]])
        frames = [frame for frame in trace_frames(trace) if not frame.startswith(("java.", "jdk.", "sun."))]
        return f"{text} at {shorten_line(frames[0])}" if frames else text

    def _with_causes(self, first: str, causes: Sequence[ThrownException]) -> str:
        """Append the causes to the first line, without repeating text."""
        parts = [first]
        for cause in causes:
            text = shorten_line(cause.text)
            if text.startswith(parts[-1]) or (parts == [first] and cause.text.startswith(self.lines[0].strip())):
                parts[-1] = text
            elif not parts[-1].endswith((text, text.replace(": ", " ", 1))):
                parts.append(text)
        return " ".join(parts)

    @property
    def gist(self) -> str:
        """A key that is equal for entries that differ only in numbers, IDs, paths and thread names."""
        trace = self.trace
        text = trace[-1].text if trace and not trace[-1].is_bare else self.shown
        return re.sub(r"\[[^]]*\]|\S*[\d/]\S*", "", shorten_line(text))


def parse_entries(lines: Iterable[str]) -> list[Entry]:
    """Split plain lines into entries.

    Uncaught exceptions count as errors, and so does a final warning that announces the exit of the process.
    """
    entries: list[Entry] = []
    before: list[str] = []
    for line in lines:
        if _LOGGING_SETUP.match(line) or _XML_TAG.match(line):
            continue
        above = entries[-1].lines if entries else before
        if line.startswith(_UNCAUGHT) or (_BEELINE_ERROR.match(line) and any(map(_BEELINE_ERROR.match, above))):
            entries.append(Entry("ERROR", [line]))
        elif not _TRACE_LINE.match(line) and (level := LEVEL.search(line)):
            entries.append(Entry(level[0], [line]))
        elif entries:
            entries[-1].lines.append(line)
        elif before or re.match(EXCEPTION, line) or parse_trace([line]):
            before.append(line)
    if entries and entries[-1].is_warning and _ANNOUNCES_EXIT.search(entries[-1].lines[0]):
        entries[-1] = Entry("ERROR", entries[-1].lines)
    return [Entry("ERROR", before), *entries] if before else entries


def bare_error(lines: Sequence[str]) -> Entry | None:
    """Return the last line that reports a failure in a short text without log levels, such as a client's output."""
    if len(lines) > _MAX_OUTPUT_LINES or any(map(LEVEL.search, lines)):
        return None
    patterns = (_DATABASE_ERROR, _FAILURE_WORDS, _WEAK_FAILURE_WORDS)
    failures = (line for pattern in patterns for line in reversed(lines) if pattern.search(_NO_FAILURE.sub("", line)))
    return next((Entry(ERROR[0], [line]) for line in failures), None)


def last_error(entries: Sequence[Entry]) -> tuple[Entry, int] | None:
    """Return a FATAL entry near the end, or else the last error, with the number of entries after it.

    An error that only says that the server gives up yields to an error with an exception just before it.
    """
    for levels, distance in ((FATAL, LAST_ENTRIES + 1), ((*FATAL, *ERROR), None)):
        for later, entry in enumerate(islice(reversed(entries), distance)):
            if entry.level in levels:
                nearby = reversed(entries[: len(entries) - later][-_NEARBY_ENTRIES:])
                return next((other for other in nearby if other.is_error and other.trace), entry), later
    return None


def most_relevant_entry(entries: Sequence[Entry]) -> tuple[Entry, int]:
    """Return the last entry with an exception, or else the most frequent entry, with its number of occurrences."""
    similar: dict[str, list[Entry]] = {}
    for entry in reversed([entry for entry in entries if entry.trace] or entries):
        similar.setdefault(re.sub(r"[\da-f]{8,}|\d+", "", entry.shown), []).append(entry)
    group = max(similar.values(), key=lambda group: 0 if group[0].trace else len(group))
    return group[0], len(group)


def ages_s(lines: Sequence[str]) -> list[float]:
    """Return how long before the newest line each line was written. The log's time zone is unknown.

    A line without a time is as old as the line above it. If no line has a time, all ages are 0.
    """
    stamps = [_parse_timestamp(line) for line in lines]
    valid = [stamp for stamp in stamps if stamp]
    if not valid:
        return [0.0] * len(lines)
    ages, last = [], valid[0]
    for stamp in stamps:
        last = stamp or last
        ages.append(max(0.0, (valid[-1] - last).total_seconds()))
    return ages


def silent_s(lines: Sequence[str], clocks: Iterable[str]) -> float | None:
    """Return the age of the last line, or None if it is unknown.

    `clocks` has the host's current time (`2026-12-26 16:40:00`) in each time zone that the log may use. The smallest
    plausible age counts.
    """
    last = next(filter(None, map(_parse_timestamp, reversed(lines))), None)
    ages = [(now - last).total_seconds() for clock in clocks if last and (now := _parse_timestamp(f"{clock} INFO"))]
    # A line may be written after the clock was read. A time without a year appears to be decades old.
    return min((max(0.0, age) for age in ages if -60 < age < 366 * 86400), default=None)


def longest_pause(entries: Sequence[Entry]) -> tuple[float, Entry] | None:
    """Return the longest gap in seconds between consecutive entries, and the entry before it."""
    timed = [(at, entry) for entry in entries if (at := _parse_timestamp(entry.lines[0]))]
    pauses = (((later - at).total_seconds(), entry) for (at, entry), (later, _) in pairwise(timed))
    return max(pauses, key=lambda pause: pause[0], default=None)


def parse_time(line: str) -> str | None:
    """Return the time of an entry's first line, as the log has it."""
    match = _TIMESTAMP.search(line[:_TIMESTAMP_WITHIN])
    return match[0].lstrip("FEWI") if match and _parse_timestamp(line) else None


def _parse_timestamp(line: str) -> datetime | None:
    match = _TIMESTAMP.search(line[:_TIMESTAMP_WITHIN])
    # A date in a query or in an exception is not the time of an entry.
    if match is None or _TRACE_LINE.match(line) or not LEVEL.search(line):
        return None
    month, day, hour, minute, second = map(int, match.groups()[2:])
    try:
        return datetime(_LEAP_YEAR + int(match[2] or 0), month, day, hour, minute, second, tzinfo=UTC)
    except ValueError:
        return None
