"""What the messages of a log mean, as a report."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import chain, islice, pairwise, repeat, takewhile

from bdops.core.report import Column, Report, Table
from bdops.core.shell import command
from bdops.core.units import format_duration, plural
from bdops.errors import UsageError
from bdops.logs.entries import FATAL, Entry, bare_error, longest_pause, parse_time
from bdops.logs.matcher import (
    LAST_WORDS,
    NOT_THE_CAUSE,
    UNKNOWN,
    LogRule,
    LogRules,
    as_written,
    entries_since_start,
    error_text,
    explain,
    failures_in,
    interpret_unknown_error,
    is_foreign,
    is_known,
    most_relevant_entry,
    most_severe,
    resolve_wrapped_error,
    split_runs,
)
from bdops.logs.native_stacks import AGAIN, FIRST_FRAME, describe_no_stall, parse_native_threads
from bdops.logs.search import Tail, blocks
from bdops.logs.stack_traces import parse_trace
from bdops.logs.text import plain, searchable, shorten_line
from bdops.logs.thread_dumps import STATE, Thread, find_thread_problems, most_frequent, parse_threads, without_margin

_THRIFT_MESSAGE = re.compile(r"""\berrorMessage=u?(['"])((?:\\.|(?!\1)[^\\])+)""")
"""In a status as Python prints it. The server's whole stack is in the same line."""
END_LINES = 2000
"""The end of a log. Stacks are long."""
DUMP_LINES = 200_000
"""Enough for a thread dump of some thousand threads."""
END_CHARS, DUMP_CHARS = 4 << 20, 32 << 20
"""These limits apply first where the lines are very long."""
OTHER_WARNINGS = 4
LONG_PAUSE_S = 60
NO_ERROR = "The end of the log has no error. To check the server itself, run `bdops why`"
NEVER_STARTED = (
    "The log ends during the start. If the process is gone, read its exit code: 137 is most often the memory limit of "
    "its container, and 143 is a stop, as by a liveness probe. If it runs, `jstack PID` shows where it hangs"
)
START_ENTRIES = 3
"""A server that has started has logged more than this."""
_STARTING = re.compile(r"\b(?:initializing|starting|Using config)\b")
WARNED = (
    "If the server runs, begin there: look at the servers and settings that it names, and run `bdops why`. "
    "The project's issue tracker may know its words"
)
NO_SLOW_STEP = (
    "It has the progress of a job, in which no wait of a minute or more stands out. Does it end before the job did? "
    "Then see that job in YARN, and whether the process that wrote this still runs. Its last report alone shows no "
    "waits: give `log` all of them"
)
EMPTY = (
    "The file is empty. Was it just rotated? Then give `log` the one before it. A server that fails early writes only "
    "to its .out file or to `journalctl`, and one on a full disk writes nothing. Exit code 137 means a kill"
)
SAME_ERROR = "This is part of the same error as a row above, which has the cause: begin there"
READ_AROUND = "Read the lines around it"
NO_LOG = (
    "No line has a level, so this may be what a client or a script was told. Give `log` what the server wrote at that "
    "time, and run `bdops check`. Is it all that a server wrote before it ended? Then look at its exit code"
)
NO_START = "Has it no log at all? Then run its start script in the foreground: Java may refuse one of its options"
_FAILED = re.compile(
    r"\[(?:[A-Z]+_[A-Z_]+|ABORTED|CANCELLED|CORRUPTION|TIMEOUT|E-?\d+)\]|^\s*(?:\d+# |@ +0x)", re.MULTILINE
)
"""What a server in C++ has for an exception: the code of a status, or a stack."""
_OF_A_START = re.compile(r"(?<![a-z])(?:re)?(?:start|launch)(?!(?:ing at)? offset)", re.IGNORECASE)
"""A guess that an error is of a start. It errs towards yes: NO_START is only a question."""
_COLUMNS = (
    Column("means", "it says that"),
    Column("times"),
    Column("evidence", "last line"),
    Column("advice", "what to do"),
)

Row = dict[str, str | int | None]
MessagesOf = Callable[[str], LogRules | None]


@dataclass(frozen=True, slots=True, kw_only=True)
class _Log:
    """A log that was read. `last`: its gravest entry, and how many follow that. `threads`: of a dump."""

    known: LogRules
    system: str
    told: Sequence[tuple[LogRule, int, str]]
    end: Sequence[str]
    entries: Sequence[Entry]
    last: tuple[Entry, int] | None
    threads: Sequence[Thread]
    is_foreign: bool
    has_progress: bool
    has_start: bool
    is_dump_cut: bool

    @property
    def is_vague(self) -> bool:
        messages = [one for one, _, _ in self.told if one.marks]
        return bool(messages) and all(message in self.known.troubles().get("vague", ()) for message in messages)

    @property
    def only_wraps(self) -> bool:
        return bool(self.told) and all(one.wraps for one, _, _ in self.told)

    def has_the_cause(self, trouble: LogRule, times: int, error: str) -> bool:
        """Whether a message that fits many causes is of an error whose cause another message tells, as often.

        Not where it is itself the deepest cause, and the other message is only in what wraps that.
        """
        vague, harmless = (self.known.troubles().get(kind, ()) for kind in ("vague", "harmless"))
        sure = (one for one, often, _ in self.told if often >= times and not one.wraps and one.key != UNKNOWN)
        _, mark, deepest = error.rpartition("\nCaused by: ")
        part = mark + deepest if mark and trouble.lines_in(mark + deepest) else error
        return trouble in vague and any(one.lines_in(part) for one in sure if one not in (*vague, *harmless))

    def reading(self, entry: Entry) -> tuple[str, ...]:
        return interpret_unknown_error(entry.text, self.known, system=self.system).sentences


def log_report(
    lines: Iterable[str], known: LogRules | None, system: str = "", messages_of: MessagesOf = lambda system: None
) -> Report:
    """What a log tells since the server's last start, the gravest first. Raises UsageError where none is known."""
    if known is None:
        raise UsageError("bdops knows no messages of its logs")
    log = _read(as_written(lines, known), known, system)
    rows, instead = _rows(log), _instead(log)
    if not rows:
        instead = "\n".join((instead, *islice(_of_neighbours(log, messages_of), 1)))
    unknown = _new_error(log) if rows else log.last
    # What an empty table says is for terminals alone.
    facts = {
        "_unknown_error": unknown and {"line": unknown[0].shown, "entries_after": unknown[1]},
        "_advice": None if rows else instead,
    }
    table = Table(name="messages", columns=_COLUMNS, rows=rows, empty=f"no message that bdops knows. {instead}")
    summary = ". ".join((_summary(log), *islice(_of_neighbours(log, messages_of), 1 if log.only_wraps else 0)))
    return Report(summary=summary, facts=facts, tables=(table,))


class _Recorder:
    """Keeps the end of a log, and its thread dump, while the lines pass through."""

    def __init__(self, known: LogRules) -> None:
        self._start = known.start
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
        elif STATE in text or (FIRST_FRAME[0] in text and FIRST_FRAME in text):
            self._begin_dump(block)
        self.end.extend(block)
        return block

    def _begin_dump(self, block: list[str]) -> None:
        first = next((n for n, line in enumerate(block) if STATE in line or line.startswith(FIRST_FRAME)), None)
        if first is not None:
            above = [*self.end.lines(), *block[:first]] or [""]
            # Above the stacks, gdb says whether they are of a crash.
            self.dump.extend([*above[-1 if STATE in block[first] else -END_LINES :], *block[first:]])


def _read(lines: Iterable[str], known: LogRules, system: str) -> _Log:
    recorder = _Recorder(known)
    told = list(explain(chain.from_iterable(map(recorder.record, without_margin(blocks(lines)))), known))
    end, dump = recorder.end.lines(), recorder.dump.lines()
    entries, foreign = entries_since_start(end, known), is_foreign(end, known)
    if foreign and all(one in known.troubles().get("harmless", ()) for one, _, _ in told):
        # What does no harm must not hide the error that a client was told.
        error = bare_error(end) if told else None
        told = [said for said in told if not error or said[0].lines_in(error.text)]
    # A dump that entries of a log follow is of a moment that is over.
    threads = parse_threads(dump) if foreign and any(STATE in line for line in end) else []
    is_native = foreign and any(line.startswith(FIRST_FRAME) for line in end)
    told += (
        find_thread_problems(dump if is_native else end, threads, known.troubles().get("waits", ())) if foreign else []
    )
    told += known.slow_steps([line for raw in end for line in plain(raw)])
    return _Log(
        known=known,
        system=system,
        told=told,
        end=end,
        entries=entries,
        last=most_severe(entries),
        threads=threads,
        is_foreign=foreign,
        has_start=recorder.has_start,
        is_dump_cut=(is_native or bool(threads)) and recorder.dump.is_cut,
        has_progress=bool(known.progress) and any(re.search(known.progress, line) for line in end),
    )


def _rows(log: _Log) -> list[Row]:
    """Wrappers of one error, which say the same, are one row."""
    rows: dict[tuple[str, str], Row] = {}
    for trouble, times, line in log.told:
        error = error_text(trouble, line, log.entries)
        read = resolve_wrapped_error(trouble, error, log.known)
        advice = ". ".join((read.advice_in_both_cases, *_of_last_error(log, trouble))).replace("\n", " ")
        # Its own advice stays: it may warn that a write has gone through.
        shown = f"{SAME_ERROR}. {advice}" if log.has_the_cause(trouble, times, error) else advice
        rows.setdefault((read.means, advice), _row(read.means, times, line, shown, error))
    if not log.last or not log.is_vague or any(one.lines_in(log.last[0].text) for one, _, _ in log.told):
        return [*rows.values()]
    # A message that fits many causes must not hide the last error, which may name the real one.
    advice = ". ".join(_read_on(log, log.last[0]))
    return [
        *rows.values(),
        _row("this was its last error", 1, log.last[0].shown, advice, log.last[0].text),
    ]


def _row(means: str, times: int, line: str, advice: str, error: str) -> Row:
    """Return a row whose evidence is the time of the entry, the matched line, and the deepest cause below that."""
    first, *below = error.split("\n")
    causes = [shorten_line(thrown.text) for thrown in parse_trace(below)[-1:]]
    cause = [f"Caused by: {text}" for text in causes if text not in line]
    evidence = " ".join(filter(None, (parse_time(first), line, *cause)))
    return {"means": means, "times": times, "line": line, "evidence": evidence, "advice": advice}


def _of_last_error(log: _Log, trouble: LogRule) -> tuple[str, ...]:
    """What the last error adds to a message that says little."""
    if log.last is None or trouble.wraps:
        return ()
    entry = log.last[0]
    if not log.is_vague:
        return log.reading(entry) if trouble.key == UNKNOWN and trouble is log.told[0][0] else ()
    own = next((one for one, _, _ in log.told if one.lines_in(entry.text)), None)
    causes = parse_trace(entry.lines[1:])
    says_more = bool(causes) and not any(mark in causes[-1].text for mark in trouble.marks)
    return _read_on(log, entry) if trouble is own and says_more else ()


def _read_on(log: _Log, entry: Entry) -> tuple[str, ...]:
    return (f"Read on: {entry.shown.removesuffix('.')}", *log.reading(entry))


def _new_error(log: _Log) -> tuple[Entry, int] | None:
    """An unknown error at the end, beside known messages.

    Errors right after a known end are about the same. A fatal one that comes before it may be its cause.
    """
    if not log.last or not log.told or log.last[1] > LAST_WORDS:
        return None
    if log.told[0][0] not in log.known.ends and not is_known(log.last[0], log.known):
        return log.last
    ending = log.entries[-LAST_WORDS:]
    went_on = any(log.told[0][0].lines_in(entry.text) for entry in log.entries[:-LAST_WORDS])
    if went_on and not any(is_known(entry, log.known) for entry in ending):
        return log.last
    for n, entry in enumerate(takewhile(lambda one: not is_known(one, log.known), ending)):
        if entry.level in FATAL and not log.is_vague:
            return entry, len(ending) - n - 1
    return None


def _is_below_a_known_line(log: _Log, entry: Entry) -> bool:
    """A message that was pasted without its level is no entry, and its exception then looks like one."""
    above = (line for line, below in pairwise(log.end) if below.strip() == entry.lines[0].strip())
    return log.is_foreign and any(one.lines_in(line) for line in above for one, _, _ in log.told)


def _summary(log: _Log) -> str:
    summary = plural(min(len(log.told), len(_rows(log))), "known message")
    summary += " since the last start" if log.has_start else ""
    summary += f", in the last {DUMP_LINES:,} lines of a longer dump" if log.is_dump_cut else ""
    if new := _new_error(log):
        is_in_a_row = log.is_vague and new == log.last
        said = ". ".join((new[0].shown, *(() if is_in_a_row else log.reading(new[0]))))
        what = (
            "below it this exception"
            if _is_below_a_known_line(log, new[0])
            else "at the end an error that bdops does not know"
        )
        return f"{summary}, and {what}: {said}"
    if log.is_vague:
        words = _last_words(log.last[0]) if log.last else log.told[0][2]
        own = re.split(log.known.preface, words)[-1] if log.known.preface else words
        return f"{summary}. {NOT_THE_CAUSE}: {searchable(own or words)}"
    return summary


def _last_words(entry: Entry) -> str:
    """Its deepest cause, unless that says nothing without what wraps it."""
    if told := _THRIFT_MESSAGE.search(entry.lines[0]):
        return shorten_line(told[2].replace("\\'", "'"))
    trace = entry.trace
    return shorten_line(trace[-1].text) if trace and not trace[-1].is_bare else entry.shown


def _instead(log: _Log) -> str:
    """What to say where no message is known."""
    if len(log.end) < END_LINES and not any(map(str.strip, log.end)):
        return EMPTY
    if log.last:
        return _of_error(log, *log.last)
    if log.threads:
        return (
            f"This is a thread dump of {plural(len(log.threads), 'thread')}, and none is blocked on a monitor. "
            f"{most_frequent(log.threads)}Look for many with the same stack, and for "
            f"`Found one Java-level deadlock`. {AGAIN}"
        )
    if log.is_foreign and (native := parse_native_threads(log.end)):
        return describe_no_stall(native)
    if log.has_progress and not any(entry.trace for entry in log.entries):
        return NO_SLOW_STEP
    if not log.is_foreign:
        return "\n".join((*_of_the_run_before(log), _without_error(log)))
    error = bare_error(log.end)
    last = f"{NO_LOG}. {NO_START}" if not error or _OF_A_START.search(error.text) else NO_LOG
    return "\n".join(("It has this error:", error.shown, *log.reading(error), last)) if error else last


def _of_the_run_before(log: _Log) -> Iterator[str]:
    """A service manager starts a server again before anybody reads why it ended."""
    before = [[], *split_runs(log.end, log.known)][-2]
    last_words = [line for entry in entries_since_start(before, log.known)[-LAST_WORDS:] for line in entry.lines]
    told = next(explain(last_words, log.known), None)
    if told and told[0] not in log.known.troubles().get("harmless", ()):
        yield f"Before its last start it said that {told[0].means}: {told[2]}"
        yield "That may be over. If it is not, give `log` the lines before that start"


def _of_neighbours(log: _Log, messages_of: MessagesOf) -> Iterator[str]:
    """Without their advice: that is written for their own servers."""
    lines = log.last[0].lines if log.last else log.end[-LAST_WORDS:]
    for system in log.known.neighbours:
        theirs = messages_of(system)
        for trouble, _, _ in explain(lines, theirs) if theirs else ():
            if trouble.marks and not trouble.wraps and trouble.key != UNKNOWN:
                their_log = command("bdops", system, "log")
                yield f"`{their_log}` knows these words, and has steps. There they mean that {trouble.means}"


def _of_error(log: _Log, entry: Entry, later: int) -> str:
    read = log.reading(entry)
    others = _other_errors(log.entries, entry, later)
    if later <= LAST_WORDS:
        return "\n".join((f"The log has this error at its end. {READ_AROUND}:", entry.shown, *read, *others))
    rest = read or (READ_AROUND,)
    return "\n".join((f"{later} entries follow this error, so it may be over:", entry.shown, *rest, *others))


def _other_errors(entries: Sequence[Entry], shown: Entry, later: int) -> Iterator[str]:
    """Name an earlier FATAL entry and the last later error, so that neither level hides the other."""
    end = len(entries) - later
    fatal = next((entry for entry in reversed(entries[:end]) if entry.level in FATAL), None)
    if fatal and fatal.gist != shown.gist:
        yield f"The log also has this fatal error: {fatal.shown}"
    if errors := [entry for entry in entries[end:] if entry.is_error]:
        yield f"It is followed by {plural(len(errors), 'error')}. The last is: {errors[-1].shown}"


def _ends_during_start(log: _Log) -> bool:
    return len(log.entries) <= START_ENTRIES and (log.has_start or any(map(_STARTING.search, log.end)))


def _without_error(log: _Log) -> str:
    """Flink and Hadoop log the exception of work that fails as a warning, or as mere news."""
    warnings = [entry for entry in log.entries if entry.is_warning]
    thrown = [warning for warning in warnings if warning.trace or _FAILED.search(warning.text)]
    thrown = thrown or [entry for entry in log.entries if entry.trace] or failures_in(log.entries, log.known)
    chief = most_relevant_entry(thrown or warnings)
    ending = [NEVER_STARTED] if _ends_during_start(log) else []
    if chief is None:
        seconds, before = longest_pause(log.entries) or (0, None)
        if before and seconds >= LONG_PAUSE_S:
            pause = f"It has a pause of {format_duration(seconds)}. If it was slow, look at what follows this line:"
            return "\n".join((f"The log has no error. {pause}", before.shown, *ending))
        return ending[0] if ending else NO_ERROR
    entry, times = chief
    what = "warning" if entry.is_warning else "exception" if entry.trace else "failure"
    rest = log.reading(entry) or (WARNED,) if thrown else (*log.reading(entry), WARNED, *ending)
    # Without a stack, the reason is often in a warning of its own.
    before = next((one for one, after in pairwise(log.entries) if after is entry and one.is_warning), None)
    if before and thrown and before not in thrown and not entry.trace:
        rest = (f"The warning before it may have the reason: {before.shown}", *rest)
    if not thrown and (
        others := [*{warning.gist: warning.shown for warning in warnings if warning.gist != entry.gist}.values()]
    ):
        rest = (*rest, "Its last warnings of other kinds:", *others[-OTHER_WARNINGS:])
    return "\n".join((f"The log has no error, but this {what} ({plural(times, 'time')}):", entry.shown, *rest))
