"""What the ends of logs add to an explanation: known messages, and errors that repeat. Pure.

They are evidence, and no findings: a healthy server logs errors too. So they have no severity.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from bdops.logs.entries import FATAL, Entry, ages_s, bare_error
from bdops.logs.matcher import (
    LAST_WORDS,
    NOT_THE_CAUSE,
    UNKNOWN,
    LogRule,
    LogRules,
    entries_since_start,
    error_text,
    explain,
    failures_in,
    find_exit_cause,
    interpret_unknown_error,
    is_foreign,
    match_all,
    relevant_log_lines,
    resolve_wrapped_error,
    split_runs,
)
from bdops.logs.text import plain, shorten_line
from bdops.logs.thread_dumps import find_thread_problems, parse_threads

RECENT_S = 30 * 60
"""What a server that runs wrote before is taken to be over."""
STILL_S = 60
"""Servers that miss another one say so every few seconds."""
STARTING_S = 120
"""So long after its start a server complains of what is not ready yet."""
ERRORS, WARNINGS = 3, 10
"""So often must an unknown error come, or a warning with an exception, where no finding blames the server."""
KNOWN, UNKNOWN_ONES = 4, 2
"""So many of each are told of one log."""
READ_AROUND = "Read the lines before the first of them, and ask what changed then"
NO_LAST_WORD = (
    "Is its process gone? Then it was stopped or killed: `bdops logs INSTANCE --service` has its exit code, `dmesg -T` "
    "a kill for memory.\nDoes it run? Then `jstack PID` shows whether it hangs (`pstack`, if it is not Java); "
    "if not, look at the way to it"
)

_KINDS_TRIED = 30
_OF_JVM = re.compile(r"java\.lang\.\w+Error$")


@dataclass(frozen=True, slots=True, kw_only=True)
class LogTail:
    """The last lines of a server's log. `server` is the instance's name, or the file's where nobody says whose it is.

    quiet_s: how long ago the last line was written; None where that is not told.
    """

    server: str
    system: str
    lines: tuple[str, ...]
    quiet_s: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class LogEvidence:
    """What the logs of `servers` say, so many `times` in all. `means` is None for an error that bdops does not know.

    `line` is the newest of the first server, `age_s` that of the newest of all; None where it is not told.
    `gist` is equal for those that say the same.
    """

    servers: tuple[str, ...]
    means: str | None
    line: str
    times: int
    hint: str
    gist: str
    age_s: float | None = None


def new_log_lines(log: LogTail, known: LogRules) -> list[LogEvidence]:
    """All that a log tells which somebody gave by hand; if that is nothing, its warnings or any exception."""
    told = [one for one in explain(log.lines, known) if not _is_harmless(one[0], known)]
    entries = entries_since_start(log.lines, known)
    every = (*known.ends, *known.others)
    found = _with_unknown(log, known, told, _unknown(log, known, every, [e for e in entries if e.is_error], 1), entries)
    for rest in ([e for e in entries if e.trace], [e for e in entries if e.is_warning], failures_in(entries, known)):
        found = found or _unknown(log, known, every, rest, 1)
    dump = log.lines if is_foreign(log.lines, known) else ()
    stuck = find_thread_problems(dump, parse_threads(dump), known.troubles().get("waits", ()))
    found += [_known(log, *one) for one in (*stuck, *known.slow_steps(log.lines))]
    error = bare_error(log.lines)
    return found or _unknown(log, known, every, [error] if error else [], 1)


def stopped_server_evidence(log: LogTail, known: LogRules) -> list[LogEvidence]:
    """Why a server has ended, else the error among its last words. Nothing of one that was told to stop."""
    ended = find_exit_cause(relevant_log_lines(log.lines, known), known)
    entries = entries_since_start(log.lines, known)[-LAST_WORDS:]
    errors = [] if was_stopped(log, known) else [entry for entry in entries if entry.is_error]
    unknown = _unknown(log, known, (*known.ends, *known.others), errors, 1)
    found = _with_unknown(log, known, [(ended[0], 1, ended[1])] if ended else [], unknown)
    return [replace(one, age_s=log.quiet_s) for one in found[:1]]


def was_stopped(log: LogTail, known: LogRules) -> bool:
    """Whether it has said since its last start that it was told to stop."""
    return bool(known.stopped) and any(known.stopped in line for line in split_runs(log.lines, known)[-1])


def without_error(log: LogTail, known: LogRules) -> list[LogEvidence]:
    """That the log of a server that does not serve ends without an error: nobody need read it for one."""
    entries = entries_since_start(log.lines, known)[-LAST_WORDS:]
    if was_stopped(log, known):
        means, hint = "it was told to stop", "`bdops logs INSTANCE --service` may say by whom"
    elif entries and not any(entry.is_error or entry.trace for entry in entries):
        means, hint = "its last lines have no error", NO_LAST_WORD
    else:
        return []
    line = entries[-1].shown if entries else ""
    return [
        LogEvidence(servers=(log.server,), means=means, line=line, times=1, hint=hint, gist=means, age_s=log.quiet_s)
    ]


def running_server_evidence(
    log: LogTail, known: LogRules, *, is_blamed: bool, serves: bool, others_run: bool
) -> list[LogEvidence]:
    """What a server has logged lately. Of one that a finding blames, one error is enough.

    serves: then what it said while it started is over, unless it goes on saying so.
    others_run: no server of its system is down, which would explain that this one misses it.
    """
    aged = [(line, age + (log.quiet_s or 0)) for line, age in zip(log.lines, ages_s(log.lines), strict=True)]
    recent = [(line, age) for raw, age in aged if age <= RECENT_S for line in plain(raw)]
    lines, age_of = [line for line, _ in recent], dict(recent)
    # Most of what ends a process has advice for one that has ended. This one has not.
    ends = tuple(end for end in known.ends if end.may_run_on)
    found = [
        _known(log, trouble, times, shorten_line(line, trouble.marks), age_of.get(line))
        for trouble, times, line in match_all(lines, known, ends=ends)
        if times >= trouble.times and not _is_harmless(trouble, known) and not _is_vague(trouble, known)
        if not trouble.others_run or (others_run and age_of.get(line, 0) <= STILL_S)
    ]
    entries = entries_since_start(lines, known)
    errors = [entry for entry in entries if entry.is_error]
    warnings = [entry for entry in entries if entry.is_warning and entry.trace]
    unknown = [
        *_unknown(log, known, (*ends, *known.others), errors, 1 if is_blamed else ERRORS, age_of),
        *_unknown(log, known, (*ends, *known.others), warnings, ERRORS if is_blamed else WARNINGS, age_of),
    ]
    started_s = min((age for line, age in recent if known.start and known.start in line), default=None)

    def counts(one: LogEvidence) -> bool:
        if started_s is None or one.age_s is None or started_s - one.age_s > STARTING_S:
            return True
        if not serves:
            return one.times >= ERRORS or not re.search(r"\bINFO\b", one.line)
        return one.age_s <= STILL_S and one.times >= ERRORS

    return [*[*filter(counts, found)][:KNOWN], *[*filter(counts, unknown)][:UNKNOWN_ONES]]


def merge_evidence(logged: Sequence[LogEvidence]) -> tuple[LogEvidence, ...]:
    """Those that say the same as one. Known messages come first."""
    alike: dict[str, list[LogEvidence]] = {}
    for one in sorted(logged, key=lambda one: one.means is None):
        alike.setdefault(one.gist, []).append(one)
    return tuple(
        replace(
            group[0],
            servers=tuple(dict.fromkeys(server for one in group for server in one.servers)),
            times=sum(one.times for one in group),
            age_s=min((one.age_s for one in group if one.age_s is not None), default=None),
        )
        for group in alike.values()
    )


def _with_unknown(
    log: LogTail,
    known: LogRules,
    told: Sequence[tuple[LogRule, int, str]],
    unknown: Sequence[LogEvidence],
    entries: Sequence[Entry] = (),
) -> list[LogEvidence]:
    """A message that fits many causes counts only where there is no error that says more."""
    sure = [one for one in told if not unknown or not _is_vague(one[0], known)]
    found = []
    for one, times, line in sure[:KNOWN]:
        said = _known(log, resolve_wrapped_error(one, error_text(one, line, entries), known), times, line)
        is_family = one in known.troubles().get("vague", ())
        found.append(replace(said, hint=f"{said.hint}\n{NOT_THE_CAUSE}") if is_family else said)
    return [*found, *unknown]


def _known(log: LogTail, trouble: LogRule, times: int, line: str, age_s: float | None = None) -> LogEvidence:
    return LogEvidence(
        servers=(log.server,),
        means=trouble.means,
        line=line,
        times=times,
        hint=trouble.hint,
        gist=f"{log.system} {trouble.means}",
        age_s=None if log.quiet_s is None else age_s,
    )


def _unknown(
    log: LogTail,
    known: LogRules,
    troubles: Sequence[LogRule],
    entries: Sequence[Entry],
    at_least: int,
    age_of: dict[str, float] | None = None,
) -> list[LogEvidence]:
    """The entries that come so often and that none of the troubles tells: the gravest, then the most frequent."""
    sure = [trouble for trouble in troubles if not _is_vague(trouble, known)]
    families = known.troubles().get("vague", ())
    found = []
    for gist, group in list(_by_gist(entries, at_least))[:_KINDS_TRIED]:
        newest = group[0]
        # Patterns are written for an entry with its stack, or without.
        texts = (newest.text, "\n".join(line for line in newest.lines if not line[:1].isspace()))
        if any(trouble.lines_in(text) for trouble in sure for text in texts):
            continue
        family = next((trouble for trouble in families if any(map(trouble.lines_in, texts))), None)
        read: tuple[str, ...] = ()
        if family and family.wraps:
            family = resolve_wrapped_error(family, newest.text, known)
        else:
            read = interpret_unknown_error(newest.text, known, system=log.system).sentences
        advice = (*([family.hint] if family else []), *read)
        advice = (*advice, NOT_THE_CAUSE) if family else advice
        found.append(
            LogEvidence(
                servers=(log.server,),
                means=family.means if family else None,
                line=newest.shown,
                times=len(group),
                hint="\n".join(advice) or READ_AROUND,
                gist=f"{log.system} {gist}",
                age_s=None if log.quiet_s is None else (age_of or {}).get(newest.lines[0]),
            )
        )
        if len(found) == UNKNOWN_ONES:
            break
    return found


def _by_gist(entries: Sequence[Entry], at_least: int) -> Iterator[tuple[str, list[Entry]]]:
    """Like entries, the newest first in each group."""
    alike: dict[str, list[Entry]] = {}
    for entry in reversed(entries):
        alike.setdefault(entry.gist, []).append(entry)
    for gist, group in sorted(alike.items(), key=lambda each: (not _is_grave(each[1][0]), -len(each[1]))):
        if len(group) >= at_least or _is_grave(group[0]):
            yield gist, group


def _is_grave(entry: Entry) -> bool:
    """Once is enough for what is fatal, and for an error of Java itself: a thread may have ended of it."""
    return entry.level in FATAL or (entry.is_error and any(_OF_JVM.match(one.kind) for one in entry.trace))


def _is_harmless(trouble: LogRule, known: LogRules) -> bool:
    return trouble in known.troubles().get("harmless", ()) or trouble.advice.startswith("No harm")


def _is_vague(trouble: LogRule, known: LogRules) -> bool:
    return (trouble.key == UNKNOWN and trouble in known.ends) or trouble in known.troubles().get("vague", ())
