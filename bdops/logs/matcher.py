"""Applies log rules to a single error, to a server's log, or to the last lines of a server that has exited."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, islice
from typing import TYPE_CHECKING

from bdops.logs.entries import ERROR, LEVEL, Entry, parse_entries
from bdops.logs.line_filter import relevant_lines
from bdops.logs.rules import Kind, LogRule, LogRules, Match, java_rules, text_since
from bdops.logs.tally import Tally, rule_index, with_script_output
from bdops.logs.text import plain, shorten_line

if TYPE_CHECKING:
    from bdops.logs.stack_traces import ThrownException
    from bdops.logs.subsystems import Interpretation

NOT_THE_CAUSE = (
    "This error has several possible causes. If these steps do not find one, search the project's issue tracker for "
    "the error message and your version."
)
STOPPED = "os.stopped"
"""The ID of the rule for a server that systemd stopped."""

_THREAD_NAME = re.compile(r"\[[^]]+\]")
_STACK_LOOKBACK = 5
"""A stack trace is logged at most this many entries before the line that summarizes it."""
_EXCERPT_LINES = 60
"""A log of up to this many lines is an excerpt, in which a message cannot be expected to repeat."""
_LOW_MIN_COUNT = 3
_LAUNCHES_SEARCHED = 3


def match_error(error: str, rules: LogRules) -> LogRule | None:
    """Return the rule for an error that a server returned, which may come from another server's log."""
    nonfatal = _candidates(error, rules.nonfatal, rules)
    ordered = sorted((*nonfatal, *_candidates(error, rules.fatal, rules)), key=lambda rule: rule.kind is Kind.GENERIC)
    return first_match(error, ordered)


def match_job_error(error: str, rules: LogRules) -> LogRule | None:
    """Return the rule of the group `jobs` for the error of a job, query or application."""
    return first_match(error, rules.group("jobs"))


def first_match(error: str, rules: Iterable[LogRule]) -> LogRule | None:
    """Return the first of these rules that matches an error, regardless of its `min_count`."""
    return next((rule for rule in rules if rule.matching_lines(error)), None)


def describe_error(error: str, rules: LogRules) -> LogRule | None:
    """Return the rule for an error, looking inside wrappers. Without a rule, infer one from the stack if possible."""
    if rule := match_error(error, rules):
        return resolve_wrapped_error(rule, error, rules)
    result = interpret_unknown_error(error, rules.system)
    if not result.is_attributed:
        return None
    meaning = result.meaning or "No rule matches this error."
    return LogRule(id=result.id, meaning=meaning, advice=" ".join(result.advice), is_inferred=True)


def interpret_unknown_error(error: str, system: str, trace: Sequence[ThrownException] | None = None) -> Interpretation:
    """Return what the class and stack of an error reveal. Pass `trace` if it is more complete than the text."""
    from bdops.logs import subsystems  # A check of healthy servers does not need it.

    return subsystems.interpret(error, system, trace)


def resolve_wrapped_error(rule: LogRule, error: str, rules: LogRules) -> LogRule:
    """Return a wrapper rule with advice on the error inside it, and any other rule with the cautions for the error."""
    if not rule.is_wrapper:
        cautions = [caution for pattern, caution in rules.cautions if re.search(pattern, error)]
        return replace(rule, advice=" ".join((*cautions, rule.advice))) if cautions else rule
    result = interpret_unknown_error(error, rules.system)
    advice = " ".join(result.advice_for_wrapper(rule))
    if advice == rule.advice:
        return rule
    return replace(rule, meaning=result.meaning or rule.meaning, advice=advice, is_inferred=True)


def find_rule(lines: Iterable[str], rules: Sequence[LogRule]) -> tuple[LogRule, str] | None:
    """Return the first of these rules that matches often enough, with its newest line."""
    text = "\n".join(lines)
    for rule in rules:
        if len(matched := rule.matching_lines(text)) >= rule.min_count:
            return _refine(rule, matched[-1], text)
    return None


def _refine(rule: LogRule, line: str, text: str) -> tuple[LogRule, str]:
    """Replace a catch-all rule with a cause common to Java servers, and name the code that crashed."""
    # "Repair HDFS first" is no advice for a server of HDFS itself.
    causes = (cause for cause in java_rules("exit_causes") if cause.tag != rule.system) if rule.is_catch_all else ()
    if cause := first_match(line, causes):
        refined = replace(rule, id=cause.id, meaning=cause.meaning, advice=cause.advice, is_catch_all=False)
        return refined, shorten_line(line, cause.contains)
    if rule.crash_frame and (frame := re.search(rule.crash_frame, text_since(text, line))):
        rule = replace(rule, meaning=f"{rule.meaning} The crash was in {frame[1]}.")
    return rule, shorten_line(line, rule.contains)


def explain(lines: Iterable[str], rules: LogRules) -> Iterator[Match]:
    """Yield the rules that match since the server's last start. Of the fatal rules, only the first is reported."""
    remaining = iter(lines)
    head = list(islice(remaining, _EXCERPT_LINES + 1))
    matches = [
        Match(rule, times, shorten_line(line, rule.contains))
        for rule, times, line in match_all(chain(head, remaining), rules, fatal=rules.fatal)
    ]
    if len(head) <= _EXCERPT_LINES:
        yield from _significant_in_excerpt(matches)
    else:
        yield from (match for match in matches if match.times >= match.rule.min_count)


def _significant_in_excerpt(matches: list[Match]) -> list[Match]:
    """Accept a rule after two lines, or after one if the excerpt shows no other problem."""
    frequent = [match for match in matches if match.times >= min(match.rule.min_count, 2)]
    if not frequent:
        return matches
    if all(match.rule.kind is Kind.HARMLESS for match in frequent):
        return [match for match in matches if match in frequent or match.rule.min_count <= _LOW_MIN_COUNT]
    return frequent


def match_all(lines: Iterable[str], rules: LogRules, *, fatal: Sequence[LogRule] = ()) -> Iterator[Match]:
    """Yield the first of the `fatal` rules that matches since the last start, then all non-fatal rules that do.

    An error counts once, by its deepest matching line. `min_count` is left to the caller.
    """
    tally = Tally(relevant_log_lines(lines, rules), rules)
    exit_cause = _newest_exit_cause(tally.text, list(filter(tally.has_matches, fatal)), rules)
    for rule, count in tally.assign((*([exit_cause[0]] if exit_cause else []), *rules.nonfatal)):
        yield Match(rule, count.lines, count.last)


def find_exit_cause(lines: Iterable[str], rules: LogRules) -> tuple[LogRule, str] | None:
    """Return why a server exited, with the line that shows it.

    A server in a restart loop may just have started again, so the previous run is searched too. Errors that precede a
    requested stop, or the moment when the server joined its cluster, are not the cause.
    """
    *earlier, last = split_runs(lines, rules)
    if _has_line(last, rules.stopped):
        return find_rule(last, [rules.get(STOPPED)])
    if cause := _exit_cause_of_run(last, rules.fatal, rules):
        return cause
    if not earlier or _has_line(last, rules.joined) or _has_line(earlier[-1], rules.stopped):
        return None
    unresolved = [rule for rule in rules.fatal if rule.resolved_by != rules.start and rule.id != STOPPED]
    return _exit_cause_of_run(earlier[-1], unresolved, rules)


def _has_line(lines: Iterable[str], text: str) -> bool:
    return bool(text) and any(text in line for line in lines)


def _exit_cause_of_run(run: Sequence[str], fatal: Sequence[LogRule], rules: LogRules) -> tuple[LogRule, str] | None:
    return _newest_exit_cause(text_since("\n".join(run), rules.joined), fatal, rules)


def _newest_exit_cause(text: str, fatal: Sequence[LogRule], rules: LogRules) -> tuple[LogRule, str] | None:
    launches = [launch.start() for launch in re.finditer(re.escape(rules.launched), text)] if rules.launched else []
    tails = (text[start:].split("\n") for start in (*reversed(launches[-_LAUNCHES_SEARCHED:]), 0))
    return next(filter(None, (find_rule(tail, fatal) for tail in tails)), None)


def was_stopped(lines: Iterable[str], rules: LogRules) -> bool:
    """Return whether the server has logged, since its last start, that it received a stop request."""
    return _has_line(split_runs(lines, rules)[-1], rules.stopped)


def split_runs(lines: Iterable[str], rules: LogRules) -> list[list[str]]:
    """Split a log at each start of the server. The result has at least one run, and the newest is last."""
    runs: list[list[str]] = [[]]
    for line in lines:
        if rules.start and rules.start in line:
            runs.append([])
        runs[-1].append(line)
    return runs


def relevant_log_lines(lines: Iterable[str], rules: LogRules) -> Iterator[str]:
    """Return the lines of a log that contain a known text, each with its exception and causes."""
    return relevant_lines(lines, rule_index(rules).line_search)


def is_known(entry: Entry, rules: LogRules) -> bool:
    """Return whether any rule matches a log entry."""
    return first_match(entry.text, _candidates(entry.text, (*rules.fatal, *rules.nonfatal), rules)) is not None


def _candidates(text: str, among: Iterable[LogRule], rules: LogRules) -> list[LogRule]:
    """Return the rules whose `contains` occurs in the text."""
    present = rule_index(rules).line_search.texts_in(text)
    return [rule for rule in among if not present.isdisjoint(rule.contains)]


def error_text(rule: LogRule, line: str, entries: Sequence[Entry]) -> str:
    """Return the newest entry that matches a rule. If it has no stack, add the one that its thread logged before."""
    index = next((n for n in reversed(range(len(entries))) if rule.matching_lines(entries[n].text)), None)
    if index is None:
        return line
    entry = entries[index]
    thread = _THREAD_NAME.search(entry.lines[0])
    if entry.has_stack or not thread:
        return entry.text
    for earlier in reversed(entries[max(0, index - _STACK_LOOKBACK) : index]):
        if thread[0] in earlier.lines[0] and earlier.is_error and earlier.has_stack:
            return "\n".join((entry.text, *earlier.lines[1:]))
    return entry.text


def entries_since_start(lines: Iterable[str], rules: LogRules) -> list[Entry]:
    """Return the entries of a server's last run, including the output of its start script."""
    unpacked = [line for raw in lines for line in plain(raw)]
    start = max((n for n, line in enumerate(unpacked) if rules.start and rules.start in line), default=0)
    entries = parse_entries(unpacked[with_script_output(unpacked, start, rules) :])
    return [
        replace(entry, level=ERROR[0]) if not entry.is_error and is_failed_work(entry, rules) and entry.trace else entry
        for entry in entries
    ]


def is_failed_work(entry: Entry, rules: LogRules) -> bool:
    """Return whether an entry reports a failed task or job, at whatever log level."""
    return bool(rules.failed and re.match(rules.failed, entry.text))


def is_unstructured(lines: Iterable[str], rules: LogRules) -> bool:
    """Return whether a text has neither log levels nor a start line, like a thread dump or a client's output."""
    text = [line for raw in lines for line in plain(raw) if line.strip()]
    return bool(text) and not any(map(LEVEL.search, text)) and not _has_line(text, rules.start)
