"""The report of `bdops SYSTEM log`: the known messages in a log, or its last error if no rule matches."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, islice, pairwise, repeat, takewhile

from bdops.core.report import Column, Report, Table
from bdops.core.shell import command
from bdops.core.units import format_duration, plural
from bdops.errors import UsageError
from bdops.logs.entries import (
    FATAL,
    LAST_ENTRIES,
    Entry,
    bare_error,
    last_error,
    longest_pause,
    most_relevant_entry,
    parse_time,
)
from bdops.logs.matcher import (
    NOT_THE_CAUSE,
    entries_since_start,
    error_text,
    explain,
    first_match,
    interpret_unknown_error,
    is_failed_work,
    is_known,
    is_unstructured,
    resolve_wrapped_error,
    split_runs,
)
from bdops.logs.native_stacks import FIRST_FRAME, TAKE_ANOTHER_DUMP, describe_no_stall, parse_native_threads
from bdops.logs.rules import Kind, LogRule, LogRules, Match
from bdops.logs.search import Tail, blocks
from bdops.logs.stack_traces import parse_trace
from bdops.logs.text import plain, searchable, shorten_line
from bdops.logs.thread_dumps import THREAD_STATE, Thread, describe_largest_group, find_thread_problems, parse_threads

END_LINES = 2000
"""How many lines at the end of a log are searched for unknown errors."""
DUMP_LINES = 200_000
"""Enough for a thread dump of some thousand threads."""
END_CHARS, DUMP_CHARS = 4 << 20, 32 << 20
"""These limits apply first if the lines are very long."""
OTHER_WARNINGS = 4
LONG_PAUSE_S = 60
START_ENTRIES = 3
"""A server that has finished starting has logged more entries than this."""

NO_ERROR = "The end of the log has no error. To check the server itself, run `bdops why`."
NEVER_STARTED = (
    "The log ends during startup. If the process is gone, check its exit code. 137 usually means the container's "
    "memory limit, and 143 a stop, for example by a liveness probe. If it is running, use `jstack PID` to find a hang."
)
WARNING_ADVICE = (
    "If the server is running, check the servers and settings that the message names, and run `bdops why`. "
    "Search the project's issue tracker for the message."
)
NO_SLOW_STEP = (
    "The log shows the progress of a job, without a wait of a minute or more. If it ends before the job did, look up "
    "the job in YARN, and check that the client is still running. Waits show only if all progress lines are included."
)
EMPTY = (
    "The file is empty. If it was just rotated, pass the previous file. A server that fails early writes only to its "
    ".out file or to `journalctl`, and a server on a full disk writes nothing. Exit code 137 means that it was killed."
)
SAME_ERROR = "This is part of the same error as a row above, which has the cause. Start there."
READ_AROUND = "Read the lines around it."
NO_LOG = (
    "No line has a log level, so this may be the output of a client or a script. Pass the server's log from that "
    "time, and run `bdops check`. If this is all that a server wrote before it exited, check its exit code."
)
NO_START = "If the server has no log at all, run its start script in the foreground. Java may reject an option."

_THRIFT_MESSAGE = re.compile(r"""\berrorMessage=u?(['"])((?:\\.|(?!\1)[^\\])+)""")
"""The message in a Thrift status as Python prints it, with the server's whole stack in the same line."""
_STARTING = re.compile(r"\b(?:initializing|starting|Using config)\b")
_NATIVE_FAILURE = re.compile(
    r"\[(?:[A-Z]+_[A-Z_]+|ABORTED|CANCELLED|CORRUPTION|TIMEOUT|E-?\d+)\]|^\s*(?:\d+# |@ +0x)", re.MULTILINE
)
"""A C++ server logs a status code or a native stack instead of an exception."""
_MENTIONS_START = re.compile(r"(?<![a-z])(?:re)?(?:start|launch)(?!(?:ing at)? offset)", re.IGNORECASE)
_COLUMNS = (
    Column("means", "meaning"),
    Column("times"),
    Column("evidence", "last line"),
    Column("advice", "what to do"),
)

Row = dict[str, str | int | None]
RulesOf = Callable[[str], LogRules | None]


@dataclass(frozen=True, slots=True, kw_only=True)
class _Log:
    """A log that has been read and matched."""

    rules: LogRules
    matches: Sequence[Match]
    end: Sequence[str]
    entries: Sequence[Entry]
    last_error: tuple[Entry, int] | None
    """The last error, and the number of entries after it."""
    threads: Sequence[Thread]
    is_unstructured: bool
    has_start: bool
    is_dump_cut: bool

    @property
    def is_generic(self) -> bool:
        """Whether only rules that have many possible causes matched."""
        kinds = {match.rule.kind for match in self.matches if match.rule.contains}
        return kinds == {Kind.GENERIC}

    @property
    def has_only_wrappers(self) -> bool:
        return bool(self.matches) and all(match.rule.is_wrapper for match in self.matches)

    @property
    def has_progress(self) -> bool:
        return bool(self.rules.progress) and any(re.search(self.rules.progress, line) for line in self.end)

    def matched_rule(self, text: str) -> LogRule | None:
        """Return the first reported rule that matches a text."""
        return first_match(text, (match.rule for match in self.matches))

    def is_explained_elsewhere(self, match: Match, error: str) -> bool:
        """Return whether a specific rule, with as many lines, matches the same error as a generic one.

        It does not count if the generic rule matches the deepest cause, and the specific one only its wrapper.
        """
        if match.rule.kind is not Kind.GENERIC:
            return False
        _, marker, deepest = error.rpartition("\nCaused by: ")
        text = marker + deepest if marker and match.rule.matching_lines(marker + deepest) else error
        specific = (other.rule for other in self.matches if other.times >= match.times and _names_cause(other.rule))
        return first_match(text, specific) is not None

    def interpret(self, entry: Entry) -> tuple[str, ...]:
        return interpret_unknown_error(entry.text, self.rules.system).sentences


def log_report(lines: Iterable[str], rules: LogRules | None, rules_of: RulesOf = lambda system: None) -> Report:
    """Return the known messages since the server's last start, most important first.

    `rules_of` returns the rules of another system. Raises UsageError if the system has no log rules.
    """
    if rules is None:
        raise UsageError("this system has no log rules")
    log = _read(lines, rules)
    rows = _rows(log)
    fallback = None if rows else "\n".join((_fallback_advice(log), *islice(_neighbour_matches(log, rules_of), 1)))
    unknown = _unknown_final_error(log) if rows else log.last_error
    # An empty table's text is shown only on a terminal, so JSON output has it as a fact.
    facts = {
        "_unknown_error": unknown and {"line": unknown[0].shown, "entries_after": unknown[1]},
        "_advice": fallback,
    }
    table = Table(name="messages", columns=_COLUMNS, rows=rows, empty=f"No log rule matches. {fallback}")
    neighbours = islice(_neighbour_matches(log, rules_of), 1) if log.has_only_wrappers else ()
    return Report(summary="\n".join((_summary(log, len(rows)), *neighbours)), facts=facts, tables=(table,))


class _Recorder:
    """Keeps the end of a log, and its thread dump, while the lines pass through."""

    def __init__(self, rules: LogRules) -> None:
        self._start = rules.start
        self.end = Tail(max_lines=END_LINES, max_chars=END_CHARS)
        self.dump = Tail(max_lines=DUMP_LINES, max_chars=DUMP_CHARS)
        self.has_start = False

    def record(self, block: list[str]) -> list[str]:
        """Record a block of lines, and return it without line ends."""
        block = list(map(str.rstrip, block, repeat("\n")))
        text = "\n".join(block)
        self.has_start = self.has_start or (bool(self._start) and self._start in text)
        if self.dump:
            self.dump.extend(block)
        elif THREAD_STATE in text or (FIRST_FRAME[0] in text and FIRST_FRAME in text):
            self._begin_dump(block)
        self.end.extend(block)
        return block

    def _begin_dump(self, block: list[str]) -> None:
        first = next((n for n, line in enumerate(block) if THREAD_STATE in line or line.startswith(FIRST_FRAME)), None)
        if first is not None:
            above = [*self.end.lines(), *block[:first]] or [""]
            # Above the stacks, gdb says whether they are from a crash.
            self.dump.extend([*above[-1 if THREAD_STATE in block[first] else -END_LINES :], *block[first:]])


def _read(lines: Iterable[str], rules: LogRules) -> _Log:
    recorder = _Recorder(rules)
    matches = list(explain(chain.from_iterable(map(recorder.record, blocks(lines))), rules))
    end, dump = recorder.end.lines(), recorder.dump.lines()
    entries, unstructured = entries_since_start(end, rules), is_unstructured(end, rules)
    threads: list[Thread] = []
    is_native = False
    # A thread dump that is followed by log entries shows a moment that is over.
    if unstructured:
        threads = parse_threads(dump) if any(THREAD_STATE in line for line in end) else []
        is_native = any(line.startswith(FIRST_FRAME) for line in end)
        matches = _without_misleading_harmless(matches, end)
        matches += find_thread_problems(dump if is_native else end, threads, rules.group("thread_waits"))
    matches += rules.slow_steps([line for raw in end for line in plain(raw)])
    return _Log(
        rules=rules,
        matches=matches,
        end=end,
        entries=entries,
        last_error=last_error(entries),
        threads=threads,
        is_unstructured=unstructured,
        has_start=recorder.has_start,
        is_dump_cut=(is_native or bool(threads)) and recorder.dump.is_cut,
    )


def _without_misleading_harmless(matches: list[Match], lines: Sequence[str]) -> list[Match]:
    """Drop harmless matches that would hide the error in a client's output."""
    if matches and all(match.rule.kind is Kind.HARMLESS for match in matches) and (error := bare_error(lines)):
        return [match for match in matches if match.rule.matching_lines(error.text)]
    return matches


def _names_cause(rule: LogRule) -> bool:
    return not (rule.is_wrapper or rule.is_catch_all or rule.kind in (Kind.GENERIC, Kind.HARMLESS))


def _rows(log: _Log) -> list[Row]:
    """Return one row for each distinct meaning and advice, so that wrappers of the same error share a row."""
    rows: dict[tuple[str, str], Row] = {}
    for match in log.matches:
        error = error_text(match.rule, match.line, log.entries)
        rule = resolve_wrapped_error(match.rule, error, log.rules)
        advice = " ".join((rule.full_advice, *_last_error_advice(log, match.rule))).replace("\n", " ")
        # The rule's own advice stays, because it may warn that a write has gone through.
        shown = f"{SAME_ERROR} {advice}" if log.is_explained_elsewhere(match, error) else advice
        rows.setdefault((rule.meaning, advice), _row(match._replace(rule=rule), shown, error))
    if not log.last_error or not log.is_generic or log.matched_rule(log.last_error[0].text):
        return [*rows.values()]
    # A generic match must not hide the last error, which may name the cause.
    entry = log.last_error[0]
    rule = LogRule(id="log.last_error", meaning="This is the last error.", advice=" ".join(_full_error(log, entry)))
    return [*rows.values(), _row(Match(rule, 1, entry.shown), rule.advice, entry.text)]


def _row(match: Match, advice: str, error: str) -> Row:
    """Return a row whose evidence is the time of the entry, the matched line, and the deepest cause below that."""
    rule, times, line = match
    first, *below = error.split("\n")
    causes = [shorten_line(thrown.text) for thrown in parse_trace(below)[-1:]]
    cause = [f"Caused by: {text}" for text in causes if text not in line]
    evidence = " ".join(filter(None, (parse_time(first), line, *cause)))
    return {
        "rule": rule.id,
        "means": rule.meaning,
        "times": times,
        "line": line,
        "evidence": evidence,
        "advice": advice,
    }


def _last_error_advice(log: _Log, rule: LogRule) -> tuple[str, ...]:
    """Return what the last error adds to a catch-all or generic rule."""
    if log.last_error is None or rule.is_wrapper:
        return ()
    entry = log.last_error[0]
    if not log.is_generic:
        return log.interpret(entry) if rule.is_catch_all and rule is log.matches[0].rule else ()
    causes = parse_trace(entry.lines[1:])
    has_deeper_cause = bool(causes) and not any(text in causes[-1].text for text in rule.contains)
    return _full_error(log, entry) if has_deeper_cause and rule is log.matched_rule(entry.text) else ()


def _full_error(log: _Log, entry: Entry) -> tuple[str, ...]:
    return (f"Full error: {entry.shown.removesuffix('.')}.", *log.interpret(entry))


def _unknown_final_error(log: _Log) -> tuple[Entry, int] | None:
    """Return an unknown error at the end of a log that also has known messages.

    Errors right after a known fatal message are its effects. A FATAL entry before that message may be its cause.
    """
    if not log.last_error or not log.matches or log.last_error[1] > LAST_ENTRIES:
        return None
    first = log.matches[0].rule
    if first.kind is not Kind.FATAL and not is_known(log.last_error[0], log.rules):
        return log.last_error
    ending = log.entries[-LAST_ENTRIES:]
    unknown = list(takewhile(lambda entry: not is_known(entry, log.rules), ending))
    kept_running = any(first.matching_lines(entry.text) for entry in log.entries[:-LAST_ENTRIES])
    if kept_running and len(unknown) == len(ending):
        return log.last_error
    fatal = ((entry, len(ending) - n - 1) for n, entry in enumerate(unknown) if entry.level in FATAL)
    return None if log.is_generic else next(fatal, None)


def _follows_known_line(log: _Log, entry: Entry) -> bool:
    """Return whether an entry is only the exception below a known message that has no log level."""
    above = (line for line, below in pairwise(log.end) if below.strip() == entry.lines[0].strip())
    return log.is_unstructured and any(map(log.matched_rule, above))


def _summary(log: _Log, rows: int) -> str:
    summary = plural(min(len(log.matches), rows), "known message")
    summary += " since the last start" if log.has_start else ""
    summary += f", in the last {DUMP_LINES:,} lines of a longer dump" if log.is_dump_cut else ""
    if unknown := _unknown_final_error(log):
        entry = unknown[0]
        what = "followed by this exception" if _follows_known_line(log, entry) else "and an unknown error at the end"
        has_row = log.is_generic and unknown == log.last_error
        return "\n".join((f"{summary}, {what}: {entry.shown}", *(() if has_row else log.interpret(entry))))
    if log.is_generic:
        message = _deepest_message(log.last_error[0]) if log.last_error else log.matches[0].line
        own = re.split(log.rules.preface, message)[-1] if log.rules.preface else message
        return f"{summary}. {NOT_THE_CAUSE} Search for: {searchable(own or message)}"
    return summary


def _deepest_message(entry: Entry) -> str:
    """Return the deepest cause of an entry, or the entry itself if that cause has no message."""
    if thrift := _THRIFT_MESSAGE.search(entry.lines[0]):
        return shorten_line(thrift[2].replace("\\'", "'"))
    trace = entry.trace
    return shorten_line(trace[-1].text) if trace and not trace[-1].is_bare else entry.shown


def _fallback_advice(log: _Log) -> str:
    """Return the advice for a log in which no rule matches."""
    if len(log.end) < END_LINES and not any(map(str.strip, log.end)):
        return EMPTY
    if log.last_error:
        return _describe_last_error(log, *log.last_error)
    if log.threads:
        return (
            f"This is a thread dump of {plural(len(log.threads), 'thread')}, and none is blocked on a monitor. "
            f"{describe_largest_group(log.threads)}Look for many threads with the same stack, and for "
            f"`Found one Java-level deadlock`. {TAKE_ANOTHER_DUMP}"
        )
    if log.is_unstructured and (native := parse_native_threads(log.end)):
        return describe_no_stall(native)
    if log.has_progress and not any(entry.trace for entry in log.entries):
        return NO_SLOW_STEP
    if log.is_unstructured:
        return _describe_unstructured(log)
    return "\n".join((*_describe_previous_run(log), _describe_without_error(log)))


def _describe_unstructured(log: _Log) -> str:
    error = bare_error(log.end)
    advice = f"{NO_LOG} {NO_START}" if not error or _MENTIONS_START.search(error.text) else NO_LOG
    return "\n".join(("The text has this error:", error.shown, *log.interpret(error), advice)) if error else advice


def _describe_previous_run(log: _Log) -> Iterator[str]:
    """Report why the previous run ended, because a service manager restarts a server before anybody reads its log."""
    previous = [[], *split_runs(log.end, log.rules)][-2]
    last_lines = [line for entry in entries_since_start(previous, log.rules)[-LAST_ENTRIES:] for line in entry.lines]
    match = next(explain(last_lines, log.rules), None)
    if match and match.rule.kind is not Kind.HARMLESS:
        yield f"Before the last start: {match.rule.meaning} Log: {match.line}"
        yield "If that problem persists, pass only the lines before the last start."


def _neighbour_matches(log: _Log, rules_of: RulesOf) -> Iterator[str]:
    """Yield the meanings that other systems' rules give the error. Their advice is for their own servers."""
    lines = log.last_error[0].lines if log.last_error else log.end[-LAST_ENTRIES:]
    for system in log.rules.neighbours:
        rules = rules_of(system)
        for rule, _, _ in explain(lines, rules) if rules else ():
            if not rule.is_wrapper and not rule.is_catch_all:
                yield f"`{command('bdops', system, 'log')}` has advice for this message: {rule.meaning}"


def _describe_last_error(log: _Log, entry: Entry, entries_after: int) -> str:
    advice = log.interpret(entry)
    others = _other_errors(log.entries, entry, entries_after)
    if entries_after <= LAST_ENTRIES:
        return "\n".join(("The log ends with this error. Read the lines around it:", entry.shown, *advice, *others))
    heading = f"{entries_after} entries follow this error, so it may be over:"
    return "\n".join((heading, entry.shown, *(advice or (READ_AROUND,)), *others))


def _other_errors(entries: Sequence[Entry], shown: Entry, entries_after: int) -> Iterator[str]:
    """Name an earlier FATAL entry and the last later error, so that neither level hides the other."""
    end = len(entries) - entries_after
    fatal = next((entry for entry in reversed(entries[:end]) if entry.level in FATAL), None)
    if fatal and fatal.gist != shown.gist:
        yield f"The log also has this fatal error: {fatal.shown}"
    if errors := [entry for entry in entries[end:] if entry.is_error]:
        yield f"It is followed by {plural(len(errors), 'error')}. The last is: {errors[-1].shown}"


def _describe_without_error(log: _Log) -> str:
    """Describe the most relevant failure or warning. Flink and Hadoop log failed work below the level ERROR."""
    warnings = [entry for entry in log.entries if entry.is_warning]
    if failures := _logged_failures(log, warnings):
        entry, times = most_relevant_entry(failures)
        advice = (*_preceding_warning(log, entry, failures), *(log.interpret(entry) or (WARNING_ADVICE,)))
    elif warnings:
        entry, times = most_relevant_entry(warnings)
        advice = (*log.interpret(entry), WARNING_ADVICE, *_startup_note(log), *_other_warnings(warnings, entry))
    else:
        return _describe_quiet_log(log)
    what = "warning" if entry.is_warning else "exception" if entry.trace else "failure"
    return "\n".join((f"The log has no error, but this {what} ({plural(times, 'time')}):", entry.shown, *advice))


def _logged_failures(log: _Log, warnings: Sequence[Entry]) -> list[Entry]:
    return (
        [entry for entry in warnings if entry.trace or _NATIVE_FAILURE.search(entry.text)]
        or [entry for entry in log.entries if entry.trace]
        or [entry for entry in log.entries if is_failed_work(entry, log.rules)]
    )


def _preceding_warning(log: _Log, failure: Entry, failures: Sequence[Entry]) -> Iterator[str]:
    """Name the warning before a failure without a stack, which often has the reason."""
    for before, entry in pairwise(log.entries):
        if entry is failure and before.is_warning and before not in failures and not failure.trace:
            yield f"The preceding warning may have the reason: {before.shown}"


def _other_warnings(warnings: Sequence[Entry], shown: Entry) -> tuple[str, ...]:
    others = [*{entry.gist: entry.shown for entry in warnings if entry.gist != shown.gist}.values()]
    return ("The last other warnings:", *others[-OTHER_WARNINGS:]) if others else ()


def _startup_note(log: _Log) -> tuple[str, ...]:
    is_starting = log.has_start or any(map(_STARTING.search, log.end))
    return (NEVER_STARTED,) if is_starting and len(log.entries) <= START_ENTRIES else ()


def _describe_quiet_log(log: _Log) -> str:
    seconds, before = longest_pause(log.entries) or (0, None)
    if before and seconds >= LONG_PAUSE_S:
        heading = f"The log has no error, but a pause of {format_duration(seconds)} after this line:"
        return "\n".join((heading, before.shown, *_startup_note(log)))
    return "\n".join(_startup_note(log)) or NO_ERROR
