"""Finds stalled threads of a C++ server in the output of `pstack` or of gdb's `thread apply all bt`."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice, takewhile

from bdops.core.units import format_list
from bdops.logs.rules import LogRule, Match

FIRST_FRAME = "#0 "
TAKE_ANOTHER_DUMP = "Take another dump a few seconds later. Only threads that have not moved are stuck."

_THREAD_HEADER = re.compile(r'Thread \d+ \((?:Thread 0x\w+ \()?LWP (\d+)\)?(?: "([^"]*)")?')
_FRAME = re.compile(r"#(\d+) +(?:0x[\da-f]+ in )?(.*)")
_CRASHED = re.compile(
    r"<signal handler called>|(?:terminated with|received) signal SIG(?!INT|STOP|PIPE)|(?: |__GI_)abort \("
)
_QUALIFIED_NAME = re.compile(r"(?:\w+::)+~?\w+")
_LIBRARY_CODE = re.compile(r"(?:std|__\w+|boost|absl|butil|bthread)::|.*(?:Mutex|Lock|LockGuard|ConditionVariable)::")
"""This includes a program's own lock wrappers, whose callers are more informative."""
_NO_PLACE = "libraries, or code without symbols"
_LOCKING = re.compile(r"lll_lock_wait|mutex_(?:timed)?lock|rwlock_\w*(?:rd|wr)lock|shared_mutex\w*::lock|SpinLock::")
_WAITING = re.compile(r"cond_(?:timed|clock)?wait|futex|sem_\w*wait|condition_variable\w*::wait|pthread_\w*join")
_SLEEPING = re.compile(r"epoll_p?wait|poll$|accept4?$|sleep")
_IDLE = re.compile(
    r"(?i)::(?:dispatch_thread|\w*work(?:er)?_thread\w*|\w*blocking_get|\w*take|wait_task|run|\w*_callback|\w*daemon\w*)$"
    r"|CountDownLatch::wait_for$|^(?:os|Monitor|Parker|PlatformEvent|PlatformMonitor|rocksdb|brpc|bvar|apache)::"
)
"""Functions in which pools and background threads wait for work, including those of the JVM inside a Doris BE."""
_MAX_PLACES = 3
_EXCERPT_THREADS = 5
"""A dump with at most this many threads is a selection, so each of its waits is reported."""
_MANY_AT_ONE_PLACE, _MANY_WITH_ONE_NAME = 16, 2000


@dataclass(frozen=True, slots=True, kw_only=True)
class NativeThread:
    """A thread with its functions, innermost first. Older dumps have no thread names."""

    name: str
    calls: tuple[str, ...]

    @property
    def place(self) -> str:
        """The innermost function outside the standard libraries."""
        return next(filter(_is_application_code, self.calls), _NO_PLACE)

    @property
    def is_active(self) -> bool:
        return not any(map(self.is_in, (_LOCKING, _WAITING, _SLEEPING)))

    def is_in(self, functions: re.Pattern[str]) -> bool:
        """Return whether one of the library calls inside `place` matches."""
        return any(map(functions.search, takewhile(lambda call: not _is_application_code(call), self.calls)))


def parse_native_threads(lines: Iterable[str]) -> list[NativeThread]:
    """Return the last stack of each thread. A crash dump yields nothing, because its threads were not stalled."""
    threads: dict[str | int, tuple[str, list[str]]] = {}
    calls: list[str] = []
    lwp = name = ""
    for number, line in enumerate(lines):
        if _CRASHED.search(line):
            return []
        if header := _THREAD_HEADER.match(line):
            lwp, name = header[1], header[2] or ""
        elif frame := _FRAME.match(line):
            if frame[1] == "0":
                threads[lwp or number] = name, (calls := [])
                lwp = name = ""
            calls.append(_function_name(frame[2]))
    return [NativeThread(name=name, calls=tuple(calls)) for name, calls in threads.values()]


def find_stalls(threads: Sequence[NativeThread], rules: Sequence[LogRule]) -> Iterator[Match]:
    """Yield known waits, contended locks, other places with many threads, and a suspected thread leak."""
    blocked = [thread for thread in threads if thread.is_in(_LOCKING) or thread.is_in(_WAITING)]
    for rule in rules:
        if matched := [thread for thread in blocked if rule.matching_lines(thread.place)]:
            blocked = [thread for thread in blocked if not rule.matching_lines(thread.place)]
            yield Match(rule, len(matched), matched[0].place)
    yield from _contended_locks(blocked)
    waiting = [thread for thread in blocked if not thread.is_in(_LOCKING)]
    yield from _crowded_places(waiting, "wait", 1 if len(threads) <= _EXCERPT_THREADS else _MANY_AT_ONE_PLACE)
    yield from _crowded_places([thread for thread in threads if thread.is_active], "are", _MANY_AT_ONE_PLACE)
    yield from _leak(threads)


def describe_no_stall(threads: Sequence[NativeThread]) -> str:
    """Return advice for stacks in which `find_stalls` finds nothing. gdb's `bt` on a core file prints only one."""
    if len(threads) == 1 and threads[0].place != _NO_PLACE and threads[0].is_active:
        functions = format_list(islice(dict.fromkeys(filter(_is_application_code, threads[0].calls)), _MAX_PLACES))
        return (
            f"This is the stack of one thread, in {functions}. If it is from a core file, the server crashed there. "
            "Its .out file shows what it was working on. Search the issue tracker for these functions. "
            "If the server is still running, dump the stacks of all its threads twice."
        )
    has_symbols = any(thread.place != _NO_PLACE for thread in threads)
    return (
        "These are stacks from `pstack` or gdb. No thread waits for a lock, and only thread pools have many waiters. "
        + ("" if has_symbols else "If the frames show `??`, the program has no symbols. ")
        + "If the CPU is busy, `top -H -p PID` shows the LWP of the threads to look at."
    )


def _contended_locks(threads: Sequence[NativeThread]) -> Iterator[Match]:
    advice = f"The dump does not show the holder. Look for another thread in that code. {TAKE_ANOTHER_DUMP}"
    for place, count in Counter(thread.place for thread in threads if thread.is_in(_LOCKING)).most_common(_MAX_PLACES):
        meaning = f"Threads wait for a lock in {place}."
        yield Match(LogRule(id="threads.lock_contention", meaning=meaning, advice=advice), count, place)


def _crowded_places(threads: Sequence[NativeThread], verb: str, min_count: int) -> Iterator[Match]:
    advice = f"They may be idle there. {TAKE_ANOTHER_DUMP} Then search the issue tracker for that function."
    places = Counter(thread.place for thread in threads if thread.place != _NO_PLACE and not _IDLE.search(thread.place))
    for place, count in places.most_common(_MAX_PLACES):
        if count >= min_count:
            meaning = f"Threads {verb} in {place}."
            yield Match(LogRule(id="threads.same_function", meaning=meaning, advice=advice), count, place)


def _leak(threads: Sequence[NativeThread]) -> Iterator[Match]:
    advice = "If their number keeps growing, they leak. The name identifies the pool. A restart helps temporarily."
    for name, count in Counter(thread.name for thread in threads if thread.name).most_common(1):
        if count >= _MANY_WITH_ONE_NAME:
            meaning = f"Very many threads are named `{name}`."
            yield Match(LogRule(id="threads.leak", meaning=meaning, advice=advice), count, name)


def _is_application_code(call: str) -> bool:
    return bool(_QUALIFIED_NAME.fullmatch(call)) and not _LIBRARY_CODE.match(call)


def _function_name(frame: str) -> str:
    """Return a frame without its template parameters, arguments and return type."""
    text, changes = re.sub(r"\(anonymous namespace\)::|\[abi:\w+\]", "", frame), 1
    while changes:
        text, changes = re.subn(r"<[^<>]*>", "", text)
    return text.partition("(")[0].strip().rpartition(" ")[2]
