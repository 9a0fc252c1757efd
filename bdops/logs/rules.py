"""Log rules: how a known log message is recognized, what it means, and what to do about it."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from functools import cache, cached_property
from itertools import chain
from typing import Any, ClassVar, NamedTuple

from bdops.logs.loader import read_rule_fields, read_shared_file, read_system_file
from bdops.logs.text import CLASS_SHARING


class Kind(StrEnum):
    """The role of a rule in a diagnosis."""

    FATAL = "fatal"
    """The message explains why a process exited or did not start."""
    ERROR = "error"
    GENERIC = "generic"
    """The message has many possible causes, so it counts only if no other rule matches."""
    HARMLESS = "harmless"
    THREAD_WAIT = "thread_wait"
    """The rule matches a stack frame in a thread dump, and nothing in a log."""


_KIND_OF_GROUP = {
    "fatal": Kind.FATAL,
    "generic": Kind.GENERIC,
    "harmless": Kind.HARMLESS,
    "thread_waits": Kind.THREAD_WAIT,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class LogRule:
    """A known log message. `meaning` and `advice` are complete sentences."""

    id: str
    meaning: str
    advice: str
    kind: Kind = Kind.ERROR
    system: str = ""
    tag: str = ""
    """A label by which code selects several rules."""

    contains: tuple[str, ...] = ()
    """A matching line contains one of these texts."""
    pattern: str = ""
    """A regular expression that must match too. If it has a named group, the line of that group is reported."""
    within: str = ""
    """A regular expression for the only passages that are searched."""
    crash_frame: str = ""
    """A regular expression whose group, below the matched line, names the code that crashed."""

    min_count: int = 1
    """The number of lines that must match."""
    resolved_by: str = ""
    """A text that the server logs when the problem is over."""
    unless_followed_by: tuple[str, ...] = ()
    """Texts that, anywhere later in the log, show that the problem had another cause."""
    needs_peers_up: bool = False
    """The message is expected while another server is down, and then does not count."""
    also_while_running: bool = False
    """A running server can log this fatal message too, and the advice still applies."""

    advice_without_quorum: str | None = None
    """The advice if the other servers have no quorum without this one, whose data must then be kept."""
    is_wrapper: bool = False
    """The message only says that work failed. The error inside it is interpreted as well."""
    is_catch_all: bool = False
    """The message only says that the server failed. It is compared with the causes that all Java servers share."""
    is_inferred: bool = False
    """The meaning or advice was derived from the exception's class and stack, and may not name the cause."""

    @property
    def full_advice(self) -> str:
        """The advice for a reader who does not know whether the other servers have a quorum."""
        if self.advice_without_quorum is None:
            return self.advice
        return (
            f"If the other servers have a quorum without this one: {self.advice} "
            f"If they have no quorum: {self.advice_without_quorum}"
        )

    def matching_lines(self, text: str) -> list[str]:
        """Return the lines of a text that match the rule, oldest first."""
        for reset in (self.resolved_by, *self.unless_followed_by):
            text = text_since(text, reset)
        # A substring search is about a hundred times faster than a pattern, and rules out most rules.
        if not any(phrase in text for phrase in self.contains):
            return []
        text += "\n"
        starts = dict.fromkeys(text.rfind("\n", 0, offset) + 1 for offset in self.match_offsets(text))
        lines = (text[start : text.index("\n", start)] for start in starts)
        return [line for line in lines if not CLASS_SHARING.match(line)]

    def match_offsets(self, text: str) -> Iterator[int]:
        """Return where each match of the pattern starts, or its named group if it has one."""
        pattern = re.compile(self.pattern or "|".join(map(re.escape, self.contains)), re.MULTILINE)
        passages = [m.span() for m in re.finditer(self.within, text)] if self.within else [(0, len(text))]
        matches = chain.from_iterable(pattern.finditer(text, *passage) for passage in passages)
        if not pattern.groupindex:
            return map(re.Match.start, matches)
        return (m.start(next(filter(m.group, pattern.groupindex), 0)) for m in matches)


class Match(NamedTuple):
    """A rule, the number of lines that match it, and the newest of those lines."""

    rule: LogRule
    times: int
    line: str


@dataclass(frozen=True, kw_only=True, eq=False)
class LogRules:
    """The log rules of one system, and the landmarks of its logs. The rules are loaded on first use."""

    system: str
    start: str = ""
    """A text that a server logs at startup. Earlier lines belong to a previous run."""
    joined: str = ""
    """A text that a server logs when it has joined its cluster. It ends the matches of `needs_peers_up` rules."""
    stopped: str = ""
    """A text that a server logs when it receives a stop request."""
    launched: str = ""
    """A text that the start script writes into the error file at each start."""
    script: str = ""
    """A pattern for the output of the start script, which directly precedes `start`."""
    log_path_prefix: str = ""
    """A text in the service's journal that is followed by the path of the server's own log."""
    failed: str = ""
    """A pattern for entries about failed work. With an exception, they count as errors at any log level."""
    progress: str = ""
    """A pattern for the progress lines of a job."""
    slow_steps: Callable[[Sequence[str]], list[Match]] = lambda lines: []
    """A function that finds the slow steps of a job in its progress lines."""
    neighbours: tuple[str, ...] = ()
    """Other systems whose errors often appear in this system's logs."""
    cautions: tuple[tuple[str, str], ...] = ()
    """Pairs of a pattern and a warning that precedes the advice for any error that matches it."""
    preface: str = ""
    """A pattern for the end of a client's own words, before the server's message."""

    @cached_property
    def groups(self) -> Mapping[str, tuple[LogRule, ...]]:
        """The rules by the name of their group, in the order of the file."""
        return _build_groups(read_system_file(self.system), self.system)

    def group(self, name: str) -> tuple[LogRule, ...]:
        return self.groups.get(name, ())

    def get(self, rule_id: str) -> LogRule:
        """Return the first rule with this ID."""
        return {rule.id: rule for rule in reversed((*self.fatal, *self.nonfatal))}[rule_id]

    @property
    def fatal(self) -> tuple[LogRule, ...]:
        return self.group("fatal")

    @cached_property
    def nonfatal(self) -> tuple[LogRule, ...]:
        """All other rules that apply to a log, most important first."""
        rules = chain.from_iterable(self.groups.values())
        return tuple(rule for rule in rules if rule.kind not in (Kind.FATAL, Kind.THREAD_WAIT))


@dataclass(frozen=True, slots=True, kw_only=True)
class ServerLog:
    """The lines of an instance's log that contain a known text, each with its exception.

    If the log could not be read, `lines` is None and `error` has the reason.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    name: str
    lines: tuple[str, ...] | None = None
    error: str | None = None


@cache
def java_rules(group: str) -> tuple[LogRule, ...]:
    """Return a group of `data/java_errors.yaml`, whose rules apply to errors that no system's rule explains."""
    return _build_groups({group: read_shared_file("java_errors")[group]}, "")[group]


def text_since(text: str, marker: str) -> str:
    """Return the text from the last occurrence of the marker on, or all of it if the marker does not occur."""
    return text[max(0, text.rfind(marker)) :] if marker else text


def _build_groups(sections: Mapping[str, Any], system: str) -> dict[str, tuple[LogRule, ...]]:
    groups: dict[str, list[LogRule]] = {}
    for group, fields in read_rule_fields(sections):
        kind = Kind(fields.pop("kind", _KIND_OF_GROUP.get(group, Kind.ERROR)))
        groups.setdefault(group, []).append(LogRule(kind=kind, system=system, **fields))
    return {name: tuple(rules) for name, rules in groups.items()}
