"""Evidence from recent log lines for `bdops why`: known messages, and errors that repeat.

Evidence has no severity, because healthy servers log errors too.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import islice

from bdops.logs.entries import FATAL, LAST_ENTRIES, Entry, ages_s, bare_error
from bdops.logs.matcher import (
    NOT_THE_CAUSE,
    entries_since_start,
    error_text,
    explain,
    find_exit_cause,
    interpret_unknown_error,
    is_failed_work,
    is_unstructured,
    match_all,
    relevant_log_lines,
    resolve_wrapped_error,
    was_stopped,
)
from bdops.logs.rules import Kind, LogRule, LogRules, Match
from bdops.logs.text import plain, shorten_line
from bdops.logs.thread_dumps import find_thread_problems, parse_threads

RECENT_S = 30 * 60
"""Older lines of a running server are ignored."""
ONGOING_S = 60
"""A server that misses a peer logs that every few seconds, so an older line means that the problem is over."""
STARTUP_S = 120
"""For this long after its start, a server logs errors about peers that are not ready yet."""
MIN_ERRORS, MIN_WARNINGS = 3, 10
"""How often an unknown error, or a warning with an exception, must occur if no finding blames the server."""
MAX_KNOWN, MAX_UNKNOWN = 4, 2
"""How many messages are reported for one log."""

READ_AROUND = "Read the lines before the first occurrence, and find out what changed at that time."
NO_ERROR_ADVICE = (
    "If the process is gone, it was stopped or killed. `bdops logs INSTANCE --service` shows its exit code, and "
    "`dmesg -T` shows an out-of-memory kill.\n"
    "If it is running, check the network path, and look for a hang with `jstack PID` (`pstack` for a native process)."
)

_MAX_ERROR_GROUPS = 30
_JVM_ERROR = re.compile(r"java\.lang\.\w+Error$")


@dataclass(frozen=True, slots=True, kw_only=True)
class LogTail:
    """The last lines of a server's log."""

    server: str
    """The instance's name, or the file's name if the instance is unknown."""
    system: str
    lines: tuple[str, ...]
    quiet_s: float | None = None
    """The age of the last line, if it is known."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LogEvidence:
    """A message in the logs of one or more servers. `rule_id` and `meaning` are None if no rule matches it."""

    servers: tuple[str, ...]
    meaning: str | None
    line: str
    """The newest line of the first server."""
    times: int
    hint: str
    gist: str
    """A key that is equal for equivalent messages."""
    age_s: float | None = None
    """The age of the newest line of all servers, if it is known."""
    rule_id: str | None = None


def file_evidence(log: LogTail, rules: LogRules) -> list[LogEvidence]:
    """Return the evidence in a file that the user gave. Without errors, fall back to exceptions and warnings."""
    entries = entries_since_start(log.lines, rules)
    matches = [match for match in explain(log.lines, rules) if match.rule.kind is not Kind.HARMLESS]
    unknown = _unknown_errors(log, rules, [entry for entry in entries if entry.is_error])
    evidence = _combine(log, rules, matches, unknown, entries) or _lesser_errors(log, rules, entries)
    dump = log.lines if is_unstructured(log.lines, rules) else ()
    stuck = find_thread_problems(dump, parse_threads(dump), rules.group("thread_waits"))
    evidence += [_from_match(log, match) for match in (*stuck, *rules.slow_steps(log.lines))]
    if not evidence and (error := bare_error(log.lines)):
        return _unknown_errors(log, rules, [error])
    return evidence


def _lesser_errors(log: LogTail, rules: LogRules, entries: Sequence[Entry]) -> list[LogEvidence]:
    return (
        _unknown_errors(log, rules, [entry for entry in entries if entry.trace])
        or _unknown_errors(log, rules, [entry for entry in entries if entry.is_warning])
        or _unknown_errors(log, rules, [entry for entry in entries if is_failed_work(entry, rules)])
    )


def stopped_server_evidence(log: LogTail, rules: LogRules) -> list[LogEvidence]:
    """Return why a server exited, or else the error among its last entries."""
    cause = find_exit_cause(relevant_log_lines(log.lines, rules), rules)
    entries = [] if was_stopped(log.lines, rules) else entries_since_start(log.lines, rules)[-LAST_ENTRIES:]
    unknown = _unknown_errors(log, rules, [entry for entry in entries if entry.is_error])
    evidence = _combine(log, rules, [Match(cause[0], 1, cause[1])] if cause else [], unknown)
    return [replace(item, age_s=log.quiet_s) for item in evidence[:1]]


def without_error(log: LogTail, rules: LogRules) -> list[LogEvidence]:
    """Report that the log of an unavailable server ends without an error, so that nobody searches it for one."""
    entries = entries_since_start(log.lines, rules)[-LAST_ENTRIES:]
    if was_stopped(log.lines, rules):
        rule = LogRule(
            id="log.stop_requested",
            meaning="The server was told to stop.",
            advice="Run `bdops logs INSTANCE --service` to see who stopped it.",
        )
    elif entries and not any(entry.is_error or entry.trace for entry in entries):
        rule = LogRule(id="log.no_error", meaning="The last log lines contain no error.", advice=NO_ERROR_ADVICE)
    else:
        return []
    evidence = _from_match(log, Match(rule, 1, entries[-1].shown if entries else ""), log.quiet_s)
    return [replace(evidence, gist=rule.id)]


def running_server_evidence(
    log: LogTail, rules: LogRules, *, is_blamed: bool, serves: bool, others_run: bool
) -> list[LogEvidence]:
    """Return what a running server has logged recently.

    is_blamed: a finding blames the server, so a single error is enough.
    serves: the server serves requests, so its errors during startup are over unless they continue.
    others_run: no server of the same system is down, which would explain messages about a missing peer.
    """
    recent = list(_recent_lines(log))
    lines, ages = [line for line, _ in recent], dict(recent)
    fatal = [rule for rule in rules.fatal if rule.also_while_running]
    known = [
        _from_match(log, match._replace(line=shorten_line(match.line, match.rule.contains)), ages.get(match.line))
        for match in match_all(lines, rules, fatal=fatal)
        if _is_current_problem(match, ages.get(match.line, 0), others_run=others_run)
    ]
    unknown = _repeated_errors(log, rules, entries_since_start(lines, rules), ages, is_blamed=is_blamed)
    uptime_s = min((age for line, age in recent if rules.start and rules.start in line), default=None)

    def outlasts_startup(evidence: LogEvidence) -> bool:
        return not _is_startup_noise(evidence, uptime_s, serves=serves)

    return [
        *islice(filter(outlasts_startup, known), MAX_KNOWN),
        *islice(filter(outlasts_startup, unknown), MAX_UNKNOWN),
    ]


def _recent_lines(log: LogTail) -> Iterator[tuple[str, float]]:
    for raw, age_in_log_s in zip(log.lines, ages_s(log.lines), strict=True):
        if (age_s := age_in_log_s + (log.quiet_s or 0)) <= RECENT_S:
            yield from ((line, age_s) for line in plain(raw))


def _is_current_problem(match: Match, age_s: float, *, others_run: bool) -> bool:
    rule = match.rule
    if match.times < rule.min_count or rule.kind is Kind.HARMLESS or _is_unspecific(rule):
        return False
    return not rule.needs_peers_up or (others_run and age_s <= ONGOING_S)


def _repeated_errors(
    log: LogTail, rules: LogRules, entries: Sequence[Entry], ages: Mapping[str, float], *, is_blamed: bool
) -> list[LogEvidence]:
    errors = [entry for entry in entries if entry.is_error]
    warnings = [entry for entry in entries if entry.is_warning and entry.trace]
    return [
        *_unknown_errors(log, rules, errors, 1 if is_blamed else MIN_ERRORS, running_ages=ages),
        *_unknown_errors(log, rules, warnings, MIN_ERRORS if is_blamed else MIN_WARNINGS, running_ages=ages),
    ]


def _is_startup_noise(evidence: LogEvidence, uptime_s: float | None, *, serves: bool) -> bool:
    if uptime_s is None or evidence.age_s is None or uptime_s - evidence.age_s > STARTUP_S:
        return False
    if serves:
        return evidence.age_s > ONGOING_S or evidence.times < MIN_ERRORS
    return evidence.times < MIN_ERRORS and bool(re.search(r"\bINFO\b", evidence.line))


def merge_evidence(evidence: Sequence[LogEvidence]) -> tuple[LogEvidence, ...]:
    """Merge equivalent messages of several servers. Known messages come first."""
    by_gist: dict[str, list[LogEvidence]] = {}
    for item in sorted(evidence, key=lambda item: item.rule_id is None):
        by_gist.setdefault(item.gist, []).append(item)
    return tuple(
        replace(
            group[0],
            servers=tuple(dict.fromkeys(server for item in group for server in item.servers)),
            times=sum(item.times for item in group),
            age_s=min((item.age_s for item in group if item.age_s is not None), default=None),
        )
        for group in by_gist.values()
    )


def _combine(
    log: LogTail,
    rules: LogRules,
    matches: Sequence[Match],
    unknown: Sequence[LogEvidence],
    entries: Sequence[Entry] = (),
) -> list[LogEvidence]:
    """Return known messages, then unknown errors. An unspecific rule counts only if there is no unknown error."""
    specific = [match for match in matches if not unknown or not _is_unspecific(match.rule)]
    evidence = []
    for match in specific[:MAX_KNOWN]:
        rule = resolve_wrapped_error(match.rule, error_text(match.rule, match.line, entries), rules)
        item = _from_match(log, match._replace(rule=rule))
        evidence.append(replace(item, hint=f"{item.hint}\n{NOT_THE_CAUSE}") if rule.kind is Kind.GENERIC else item)
    return [*evidence, *unknown]


def _from_match(log: LogTail, match: Match, age_s: float | None = None) -> LogEvidence:
    return LogEvidence(
        servers=(log.server,),
        rule_id=match.rule.id,
        meaning=match.rule.meaning,
        line=match.line,
        times=match.times,
        hint=match.rule.full_advice,
        gist=f"{log.system} {match.rule.meaning}",
        age_s=None if log.quiet_s is None else age_s,
    )


def _unknown_errors(
    log: LogTail,
    rules: LogRules,
    entries: Sequence[Entry],
    min_count: int = 1,
    *,
    running_ages: Mapping[str, float] | None = None,
) -> list[LogEvidence]:
    """Return the most severe and most frequent entries that no specific rule matches.

    For a running server, `running_ages` has the age of each line, and most fatal rules do not apply.
    """
    fatal = [rule for rule in rules.fatal if running_ages is None or rule.also_while_running]
    specific = [rule for rule in (*fatal, *rules.nonfatal) if not _is_unspecific(rule)]
    groups = islice(_group_by_gist(entries, min_count), _MAX_ERROR_GROUPS)
    unmatched = (group for group in groups if _match_entry(group[0], specific) is None)
    return [_describe_group(log, rules, group, running_ages or {}) for group in islice(unmatched, MAX_UNKNOWN)]


def _match_entry(entry: Entry, rules: Iterable[LogRule]) -> LogRule | None:
    # Some patterns are written for an entry with its stack frames, and some for one without them.
    texts = (entry.text, "\n".join(line for line in entry.lines if not line[:1].isspace()))
    return next((rule for rule in rules if any(map(rule.matching_lines, texts))), None)


def _describe_group(log: LogTail, rules: LogRules, group: Sequence[Entry], ages: Mapping[str, float]) -> LogEvidence:
    newest = group[0]
    generic = _match_entry(newest, rules.group("generic"))
    inferred: tuple[str, ...] = ()
    if generic and generic.is_wrapper:
        generic = resolve_wrapped_error(generic, newest.text, rules)
    else:
        inferred = interpret_unknown_error(newest.text, rules.system).sentences
    advice = (generic.full_advice, *inferred, NOT_THE_CAUSE) if generic else inferred
    return LogEvidence(
        servers=(log.server,),
        rule_id=generic.id if generic else None,
        meaning=generic.meaning if generic else None,
        line=newest.shown,
        times=len(group),
        hint="\n".join(advice) or READ_AROUND,
        gist=f"{log.system} {newest.gist}",
        age_s=None if log.quiet_s is None else ages.get(newest.lines[0]),
    )


def _group_by_gist(entries: Sequence[Entry], min_count: int) -> Iterator[list[Entry]]:
    """Yield groups of equivalent entries, severe and large groups first. In a group, the newest entry is first."""
    by_gist: dict[str, list[Entry]] = {}
    for entry in reversed(entries):
        by_gist.setdefault(entry.gist, []).append(entry)
    for group in sorted(by_gist.values(), key=lambda group: (not _is_severe(group[0]), -len(group))):
        if len(group) >= min_count or _is_severe(group[0]):
            yield group


def _is_severe(entry: Entry) -> bool:
    """Return whether one occurrence is enough: the entry is fatal, or a JVM error may have killed a thread."""
    return entry.level in FATAL or (entry.is_error and any(_JVM_ERROR.match(thrown.kind) for thrown in entry.trace))


def _is_unspecific(rule: LogRule) -> bool:
    return rule.kind is Kind.GENERIC or (rule.is_catch_all and rule.kind is Kind.FATAL)
