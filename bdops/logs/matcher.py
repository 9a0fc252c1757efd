"""Messages of a system's logs that bdops knows: how each is told from others, what it means, what to do. Pure.

No interface tells why a server is down: its own log does.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import chain, islice
from typing import TYPE_CHECKING, ClassVar

from bdops.logs.entries import ERROR, FATAL, LEVEL, Entry, parse_entries
from bdops.logs.java_causes import cause_in
from bdops.logs.line_filter import relevant_lines
from bdops.logs.tally import Tally, rule_set, with_script_output
from bdops.logs.text import CLASS_SHARING, plain, respelled, shorten_line, unwrapped

if TYPE_CHECKING:
    from bdops.logs.search import BuildMatcher
    from bdops.logs.stack_traces import ThrownException
    from bdops.logs.subsystems import Interpretation, SubsystemTable

MORE_FILES = (
    "set `LimitNOFILE` of its service to twice what it has (`grep 'open files' /proc/PID/limits`), 100000 at least "
    "(in a container the runtime's `nofile`), and restart it"
)
"""For a process that has as many files open as it may: any fixed number may be what it has already."""

NOT_THE_PARENT = (
    "Is the path a folder such as `/` or `/user`? Then the one that was meant is not there yet. Check its name, and "
    "make that one for the user: do not open its parent"
)
"""For a refused write. HDFS names the last folder of a path that exists (FSPermissionChecker, "ancestor")."""

JAVA_FRAME = r"Problematic frame:\s+# [CV] +\[([^]+\s]+)"
"""The library in which Java crashed, as the head of hs_err_pid*.log names it."""

UNKNOWN = "unknown"
"""The key of a trouble that says no more than that a server ended. Its cause may be one that all servers share."""

READ = "read"
"""The key of a trouble that is read from an error: its kind, and no more than that."""

NOT_THE_CAUSE = (
    "bdops knows only the kind of this error, and that fits several causes. If these steps do not lead to one, search "
    "the project's issue tracker for the error's last words, with your version"
)
"""Said with a message of the list `vague`: to know a wrapper is not to know what it wraps."""

LAST_WORDS = 30
"""A server that writes more entries after an error may have gone on."""

_THREAD = re.compile(r"\[[^]]+\]")
_BEFORE = 5
"""A stack is logged no more entries before the line that sums it up."""
_PASTE = 400
"""A longer text is a log as it was written, and is not held in memory."""
_EXCERPT = 60
"""No more lines than this were copied out of a log by somebody who asks what they mean."""
_FEW = 3
"""What needs so many lines is told of an excerpt with one of them, where all else in it does no harm."""
_HINT_CHARS = 200


@dataclass(frozen=True, slots=True, kw_only=True)
class LogRule:
    """Something that a log tells.

    marks: texts that its lines have in them, for the host to look for; `pattern` tells it from others with these.
    The line that is shown is the one where the pattern's named group starts, if it has one, else where it starts.
    within: a pattern of the passages in which alone it counts, as where a server quotes another process.
    means: the cause, in a few words; advice: what to do.
    frame: of a crash, a pattern whose group is the code that crashed. It is looked for below the line, for `means`.
    alone: what to do instead where the other servers are no quorum without this one, so that its data count.
    over: a text that comes once it is over.
    unless_followed_by: texts that show, anywhere later in the log, that it had another cause.
    others_run: it says nothing while another server is down, which explains it.
    times: so often must it be there: once may be a client that came at the wrong moment.
    wraps: it says no more than that work failed, or where. The error beneath it is read.
    key: a name by which code picks it, so that its texts may change. Most need none.
    system: whose log it is of. Only for the key `UNKNOWN`, where other servers have that system beneath them.
    """

    marks: tuple[str, ...]
    pattern: str = ""
    within: str = ""
    frame: str = ""
    means: str
    advice: str
    alone: str | None = None
    over: str = ""
    unless_followed_by: tuple[str, ...] = ()
    others_run: bool = False
    times: int = 1
    may_run_on: bool = False
    """Of an end: a server that has started can meet it too, and the advice fits."""
    wraps: bool = False
    key: str = ""
    system: str = ""

    @property
    def advice_in_both_cases(self) -> str:
        """For whoever knows the log alone, and not how the other servers are."""
        if self.alone is None:
            return self.advice
        return f"Are the others a quorum without it? {self.advice}. If the others are no quorum: {self.alone}"

    @property
    def hint(self) -> str:
        """The advice for a check: what does not fit into its first line follows below, from a sentence on."""
        advice = self.advice_in_both_cases
        cut = advice.rfind(". ", 0, _HINT_CHARS - 1) if len(advice) >= _HINT_CHARS else -1
        return advice if cut < 0 else f"{advice[: cut + 1]}\n{advice[cut + 2 :]}"

    def lines_in(self, text: str) -> list[str]:
        """The lines that tell it, oldest first."""
        for reset in (self.over, *self.unless_followed_by):
            text = lines_since(text, reset)
        # To look for a text takes a hundredth of the time that a pattern does, and most are not there.
        if not any(mark in text for mark in self.marks):
            return []
        text += "\n"
        # Several marks in one line are one line.
        starts = dict.fromkeys(text.rfind("\n", 0, offset) + 1 for offset in self.offsets_in(text))
        lines = (text[start : text.index("\n", start)] for start in starts)
        return [line for line in lines if not CLASS_SHARING.match(line)]

    def offsets_in(self, text: str) -> Iterator[int]:
        """Return where each match of the pattern starts, or its named group if it has one."""
        pattern = re.compile(self.pattern or "|".join(map(re.escape, self.marks)), re.MULTILINE)
        passages = [m.span() for m in re.finditer(self.within, text)] if self.within else [(0, len(text))]
        matches = chain.from_iterable(pattern.finditer(text, *passage) for passage in passages)
        if not pattern.groupindex:
            return map(re.Match.start, matches)
        return (m.start(next(filter(m.group, pattern.groupindex), 0)) for m in matches)


STOPPED = LogRule(
    means="it was told to stop, and did not crash",
    marks=("status=143",),
    # A host tells marked lines alone, without the start that came after the stop.
    unless_followed_by=("FAILED TO START", "DID NOT START", "repeated too quickly", "control process exited"),
    over="Starting ",
    advice=(
        "143 is the exit code of Java after SIGTERM. `journalctl -u SERVICE` says whether a person or a timeout sent "
        "it. Is nobody at work on it? Then start it. With `SuccessExitStatus=143` in its unit systemd does not call a "
        "stop a failure"
    ),
)
"""What systemd writes when any Java server is stopped."""

HOST_FILES = LogRule(
    means="its host has as many files open as the kernel allows",
    marks=("Too many open files in system",),
    advice=(
        "`sysctl fs.file-nr` on the host shows how many files all its processes have open, and the limit. Raise that "
        "with `sysctl -w fs.file-max=NUMBER`, and in /etc/sysctl.d. `lsof` shows who has them. A higher `LimitNOFILE` "
        "does not help"
    ),
)
"""ENFILE of open(2). Its words begin with those of EMFILE, the limit of one process, so it must be tried first."""

CONNTRACK = LogRule(
    means="its host tracks as many connections as it may, and drops packets",
    marks=("conntrack: table full",),
    advice=(
        "New connections and look-ups of names then fail now and then. Compare `net.netfilter.nf_conntrack_count` with "
        "`nf_conntrack_max` in `sysctl -a`. `ss -tan` shows who has the connections: a client may leak them. If they "
        "are needed, raise the limit, also in /etc/sysctl.d"
    ),
)
"""The kernel's line in `dmesg`, which people paste beside a server's errors."""

FULL_COLLECTIONS = LogRule(
    means="its heap ran full, and Java stopped it for a full collection",
    marks=("Full GC (", "Pause Full ("),
    pattern=r"(?:Full GC|Pause Full) \((?:Allocation Failure|Ergonomics|G1 Compaction Pause|G1 Evacuation Pause)\)",
    times=3,
    advice=(
        "It answers nobody meanwhile, and misses its heartbeats. Each line has the pause, and the heap before and "
        "after. A short and rare one does no harm. Does most of the heap stay used? If that came suddenly, look for "
        "the query, load or client that began then. `jmap -histo PID` shows what fills it. Else give it more heap"
    ),
)
"""In the log of Java's garbage collector. Not those that a full metaspace, `jmap` or System.gc() has asked for."""

CGROUPS = LogRule(
    means="its Java cannot read the limits of its container",
    marks=("CgroupInfo", "CgroupV2Subsystem", "CgroupController"),
    advice=(
        "Take the newest update of the same Java, or a newer image: older ones do not know the cgroups of newer "
        "systems. `-XX:-UseContainerSupport` helps until then, where `-Xmx` is set"
    ),
)
"""It ends the thread that first uses JMX. The exception may have no text: then only its stack tells."""

TINY_HEAP = LogRule(
    means="its Java is given too small a heap to start",
    marks=("Too small initial heap", "Too small maximum heap"),
    advice=(
        "A size without a unit counts as bytes. Look at `-Xms` and `-Xmx` in its options, and at the variables that "
        "they are made of: write `-Xmx256m`, not `-Xmx256`"
    ),
)
"""Java writes it to the output of the script, before the server has a log."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LogRules:
    """What bdops knows of one system's logs.

    troubles: what they can tell, by kind, read when it is asked for. `ends` has why a process ends, the surest first;
    the other kinds all else, the gravest first, what does no harm last.
    build_matcher: returns a matcher that finds all their marks in one pass.
    start: a text of the first lines that a server writes. What it wrote before is over.
    failed: a pattern of the entries by which it tells of failed work. With an exception they are errors, at any level.
    script: a pattern of what the script writes that starts the server, right before that.
    launched: a text that the script writes at each start into a file of errors alone. The newest end there counts.
    joined: a text that it writes once it has found the others. Troubles with them (`others_run`) are over then.
    stopped: a text that it writes when it is told to stop. It did not end of what it wrote before.
    place: a text of its service's journal; after it comes the path of the server's own log.
    parts: its table for errors that no message tells, read when it is asked for. Without one, Java's families tell.
    progress: a pattern of the lines that tell how far a job is.
    slow_steps: where the time of a job went, by the progress in these lines; in the shape that `explain` gives.
    neighbours: other systems whose errors people bring to it.
    cautions: pairs of a pattern and what is said first of any error that has it, whatever its cause.
    preface: a pattern of what ends a client's words before those of the server. A search is better without them.
    """

    troubles: Callable[[], Mapping[str, tuple[LogRule, ...]]]
    build_matcher: BuildMatcher
    start: str = ""
    failed: str = ""
    script: str = ""
    launched: str = ""
    joined: str = ""
    stopped: str = ""
    place: str = ""
    parts: Callable[[], SubsystemTable] | None = None
    progress: str = ""
    slow_steps: Callable[[Sequence[str]], list[tuple[LogRule, int, str]]] = lambda lines: []
    neighbours: tuple[str, ...] = ()
    cautions: tuple[tuple[str, str], ...] = ()
    preface: str = ""

    @property
    def ends(self) -> tuple[LogRule, ...]:
        """Why a process ends."""
        return self.troubles()["ends"]

    @property
    def others(self) -> tuple[LogRule, ...]:
        """All else that a log tells."""
        lists = (found for kind, found in self.troubles().items() if kind not in ("ends", "waits"))
        return tuple(chain.from_iterable(lists))


@dataclass(frozen=True, slots=True, kw_only=True)
class ServerLog:
    """What the log of a server tells that does not serve: the lines with known texts, each with the exception below it.

    `lines` is None where no log could be read: `error` says why. `name` is the instance's.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    name: str
    lines: tuple[str, ...] | None = None
    error: str | None = None


def interpret_unknown_error(
    error: str, known: LogRules | None, *, system: str = "", trace: Sequence[ThrownException] | None = None
) -> Interpretation:
    """What an error tells by itself. `trace`: what was thrown, where that is known better than from its text."""
    from bdops.logs import subsystems  # Checks of healthy servers need none of it.

    return subsystems.read(error, known.parts(), trace) if known and known.parts else subsystems.read_any(error, system)


def resolve_wrapped_error(trouble: LogRule, error: str, known: LogRules) -> LogRule:
    """A wrapper with what the error in it tells; any other trouble with the cautions for that error."""
    if not trouble.wraps:
        first = [said for pattern, said in known.cautions if re.search(pattern, error)]
        return replace(trouble, advice=". ".join((*first, trouble.advice))) if first else trouble
    read = interpret_unknown_error(error, known)
    advice = ". ".join(read.beneath(trouble.marks, trouble.advice))
    if advice == trouble.advice:
        return trouble
    return replace(trouble, means=read.means or trouble.means, advice=advice, key=READ)


def error_text(trouble: LogRule, line: str, entries: Sequence[Entry]) -> str:
    """The newest entry with a trouble's line, and the stack that its thread has logged just before if it has none."""
    at = next((n for n in reversed(range(len(entries))) if trouble.lines_in(entries[n].text)), None)
    if at is None:
        return line
    entry, thread = entries[at], _THREAD.search(entries[at].lines[0])
    before = [
        entry
        for entry in entries[max(0, at - _BEFORE) : at]
        if thread and thread[0] in entry.lines[0] and entry.is_error
    ]
    stack = next((one for one in (entry, *reversed(before)) if any(thrown.frames for thrown in one.trace)), entry)
    return entry.text if stack is entry else "\n".join((entry.text, *stack.lines[1:]))


def lines_since(text: str, mark: str) -> str:
    """The text from where the mark is there last; all of it where it is not."""
    return text[max(0, text.rfind(mark)) :] if mark else text


def find_rule(lines: Iterable[str], troubles: Sequence[LogRule]) -> tuple[LogRule, str] | None:
    """The first of these troubles that the lines tell, with the newest line that does; None for none."""
    text = "\n".join(lines)
    for trouble in troubles:
        if len(told := trouble.lines_in(text)) >= trouble.times:
            if trouble.key == UNKNOWN and (cause := cause_in(told[-1], system=trouble.system)):
                named = replace(trouble, means=cause.means, advice=cause.advice, key="")
                return named, shorten_line(told[-1], cause.marks)
            if trouble.frame and (frame := re.search(trouble.frame, lines_since(text, told[-1]))):
                trouble = replace(trouble, means=f"{trouble.means}, in {frame[1]}")
            return trouble, shorten_line(told[-1], trouble.marks)
    return None


def match_entry(error: str, known: LogRules) -> LogRule | None:
    """What the error of a job or an application means, by the list `of_work`; None for an unknown one."""
    return next((trouble for trouble in known.troubles().get("of_work", ()) if trouble.lines_in(error)), None)


def match_error(error: str, known: LogRules) -> LogRule | None:
    """What an error means that a server has passed on, by all lists: it may be one from another server's log."""
    vague = known.troubles().get("vague", ())
    others, ends, families = (_with_marks(error, rules, known) for rules in (known.others, known.ends, vague))
    every = (*(trouble for trouble in others if trouble not in families), *ends, *families)
    return next((trouble for trouble in every if trouble.lines_in(error)), None)


def _with_marks(text: str, troubles: Iterable[LogRule], known: LogRules) -> list[LogRule]:
    """Return the troubles that have a mark in the text."""
    marks = rule_set(known).line_search.texts_in(text)
    return [trouble for trouble in troubles if not marks.isdisjoint(trouble.marks)]


def describe_error(error: str, known: LogRules) -> LogRule | None:
    """The same with what is beneath a wrapper, or what an unknown error tells by itself: as in a log."""
    if trouble := match_error(error, known):
        return resolve_wrapped_error(trouble, error, known)
    read = interpret_unknown_error(error, known)
    means = read.means or "an error that bdops does not know"
    return LogRule(marks=(), means=means, advice=". ".join(read.said), key=READ) if read.is_placed else None


def with_advice(hint: str, errors: Iterable[tuple[str, str]], known: LogRules) -> str:
    """A hint, and a line for each of these errors that is known, after its name. No advice comes twice."""
    named: dict[str, str] = {}
    for name, error in errors:
        if trouble := match_entry(error, known):
            named.setdefault(trouble.advice, name)
    return "\n".join((hint, *(f"{name}: {advice}" for advice, name in named.items() if advice != hint)))


def as_written(lines: Iterable[str], known: LogRules) -> Iterable[str]:
    """The lines of a given file. A short paste is unwrapped, if that shows a new message and hides no cause.

    One that shows no message at all may have been typed again: it gets the quotes and capitals of the server.
    """
    left = iter(lines)
    few = [line.rstrip("\n") for line in islice(left, _PASTE + 1)]
    if len(few) > _PASTE:
        return chain(few, left)
    before = {one for one, _, _ in explain(few, known)}
    if (whole := unwrapped(few)) != few:
        vague = known.troubles().get("vague", ())
        after = {one for one, _, _ in explain(whole, known)}
        if {one for one in before if one not in vague and one.key != UNKNOWN} <= after and after - before:
            return whole
    if not before:
        mended = respelled(few, (mark for one in (*known.ends, *known.others) for mark in one.marks))
        if mended != few and any(explain(mended, known)):
            return mended
    return few


def explain(lines: Iterable[str], known: LogRules) -> Iterator[tuple[LogRule, int, str]]:
    """All that a log tells since the server's last start: what, how often, and the newest line that does.

    Of what ends a process the surest alone, as the other lines are about the same. Each line counts once. In an excerpt
    twice is enough, and once where nothing else is known; for what needs few lines, where nothing else does harm.
    """
    left = iter(lines)
    few = list(islice(left, _EXCERPT + 1))
    told = match_all(chain(few, left), known, ends=known.ends)
    found = [(trouble, times, shorten_line(line, trouble.marks)) for trouble, times, line in told]
    is_excerpt = len(few) <= _EXCERPT
    often = [said for said in found if said[1] >= (min(said[0].times, 2) if is_excerpt else said[0].times)]
    harmless = known.troubles().get("harmless", ())
    if is_excerpt and all(said[0] in harmless for said in often):
        often = [said for said in found if not often or said in often or said[0].times <= _FEW]
    yield from often


def match_all(
    lines: Iterable[str], known: LogRules, *, ends: Sequence[LogRule] = ()
) -> Iterator[tuple[LogRule, int, str]]:
    """Yield each trouble since the last start with its count and its last line: the surest of `ends`, then the others.

    An error counts once, by its deepest matching line.
    """
    tally = Tally(relevant_log_lines(lines, known), known)
    end = _newest_end(tally.text, list(filter(tally.has_matches, ends)), known)
    for trouble, count in tally.assign((*([end[0]] if end else []), *known.others)):
        yield trouble, count.lines, count.last


def _newest_end(text: str, ends: Sequence[LogRule], known: LogRules) -> tuple[LogRule, str] | None:
    launches = [found.start() for found in re.finditer(re.escape(known.launched), text)] if known.launched else []
    tails = (text[at:].split("\n") for at in (*reversed(launches[-_FEW:]), 0))
    return next(filter(None, (find_rule(tail, ends) for tail in tails)), None)


def _since_start(lines: list[str], known: LogRules) -> list[str]:
    """The lines of the last run, with what its script wrote before it."""
    first = max((n for n, line in enumerate(lines) if known.start and known.start in line), default=0)
    return lines[with_script_output(lines, first, known) :]


def is_known(entry: Entry, known: LogRules) -> bool:
    """Whether any message that bdops knows is in an entry."""
    text = entry.text
    return any(trouble.lines_in(text) for trouble in _with_marks(text, (*known.ends, *known.others), known))


def most_relevant_entry(entries: Sequence[Entry]) -> tuple[Entry, int] | None:
    """The last of these entries with an exception, else the most frequent one; and how often it comes."""
    alike: dict[str, list[Entry]] = {}
    for one in reversed([entry for entry in entries if entry.trace] or entries):
        alike.setdefault(re.sub(r"[\da-f]{8,}|\d+", "", one.shown), []).append(one)
    chief = max(alike.values(), key=lambda each: 0 if each[0].trace else len(each), default=None)
    return (chief[0], len(chief)) if chief else None


def entries_since_start(lines: Iterable[str], known: LogRules) -> list[Entry]:
    """The entries of a server's last run."""
    entries = parse_entries(_since_start([line for raw in lines for line in plain(raw)], known))
    return [replace(entry, level=ERROR[0]) if _is_of_failed_work(entry, known) else entry for entry in entries]


def _is_of_failed_work(entry: Entry, known: LogRules) -> bool:
    return bool(known.failed and not entry.is_error and re.match(known.failed, entry.text) and entry.trace)


def failures_in(entries: Sequence[Entry], known: LogRules) -> list[Entry]:
    """Those that tell of failed work, also without an exception."""
    return [entry for entry in entries if known.failed and re.match(known.failed, entry.text)]


def most_severe(entries: Sequence[Entry]) -> tuple[Entry, int] | None:
    """A FATAL entry among the last ones, else the last error of either level, and how many entries follow it.

    An error that only says that the server gives up yields to one with an exception right before it.
    """
    for levels, within in ((FATAL, LAST_WORDS + 1), ((*FATAL, *ERROR), None)):
        for later, entry in enumerate(islice(reversed(entries), within)):
            if entry.level in levels:
                before = reversed(entries[: len(entries) - later][-_FEW:])
                return next((one for one in before if one.is_error and one.trace), entry), later
    return None


def is_foreign(lines: Iterable[str], known: LogRules) -> bool:
    """Is there text, and no sign that a server logged it: no level, and not its start?"""
    text = [line for raw in lines for line in plain(raw) if line.strip()]
    return bool(text) and not any(LEVEL.search(line) or (known.start and known.start in line) for line in text)


def split_runs(lines: Iterable[str], known: LogRules) -> list[list[str]]:
    """The lines from each start of the server to the next, the last run last; one run where no start is seen."""
    found: list[list[str]] = [[]]
    for line in lines:
        if known.start and known.start in line:
            found.append([])
        found[-1].append(line)
    return found


def find_exit_cause(lines: Iterable[str], known: LogRules) -> tuple[LogRule, str] | None:
    """Why a server that is down ended, with the line that tells it; None where it does not.

    Of one that was told to stop only its service's journal tells: what it wrote before is not why it ended.
    One that is started again and again may just have begun anew: then the run before tells. What was wrong before it
    served last is over.
    """
    for before, run in enumerate(reversed(split_runs(lines, known)[-2:])):
        # What is over with a start is over in the run before.
        ends = [t for t in known.ends if not before or (t.over != known.start and t is not STOPPED)]
        if known.stopped and any(known.stopped in line for line in run):
            return None if before else find_rule(run, (STOPPED,))
        if found := _newest_end(lines_since("\n".join(run), known.joined), ends, known):
            return found
        if known.joined and any(known.joined in line for line in run):
            return None
    return None


def relevant_log_lines(lines: Iterable[str], known: LogRules) -> Iterator[str]:
    """Return the lines of a log that contain a known text, each with its exception and causes."""
    return relevant_lines(lines, rule_set(known).line_search)
