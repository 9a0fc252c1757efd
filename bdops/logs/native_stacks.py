"""Where the threads of a server in C++ stand still, by the output of `pstack` or gdb's `thread apply all bt`. Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice, takewhile

from bdops.core.units import format_list
from bdops.logs.matcher import LogRule

FIRST_FRAME = "#0 "
AGAIN = "Take another dump some seconds later: only what stays the same is stuck"

_HEAD = re.compile(r'Thread \d+ \((?:Thread 0x\w+ \()?LWP (\d+)\)?(?: "([^"]*)")?')
_FRAME = re.compile(r"#(\d+) +(?:0x[\da-f]+ in )?(.*)")
_CRASHED = re.compile(
    r"<signal handler called>|(?:terminated with|received) signal SIG(?!INT|STOP|PIPE)|(?: |__GI_)abort \("
)
_SCOPED = re.compile(r"(?:\w+::)+~?\w+")
_OF_LIBRARIES = re.compile(r"(?:std|__\w+|boost|absl|butil|bthread)::|.*(?:Mutex|Lock|LockGuard|ConditionVariable)::")
"""With a program's own wrappers of locks: their caller tells more."""
_NO_PLACE = "libraries, or code without symbols"
_LOCKS = re.compile(r"lll_lock_wait|mutex_(?:timed)?lock|rwlock_\w*(?:rd|wr)lock|shared_mutex\w*::lock|SpinLock::")
_WAITS = re.compile(r"cond_(?:timed|clock)?wait|futex|sem_\w*wait|condition_variable\w*::wait|pthread_\w*join")
_RESTS = re.compile(r"epoll_p?wait|poll$|accept4?$|sleep")
_IDLE = re.compile(
    r"(?i)::(?:dispatch_thread|\w*work(?:er)?_thread\w*|\w*blocking_get|\w*take|wait_task|run|\w*_callback|\w*daemon\w*)$"
    r"|CountDownLatch::wait_for$|^(?:os|Monitor|Parker|PlatformEvent|PlatformMonitor|rocksdb|brpc|bvar|apache)::"
)
"""Where pools wait for work, and threads in the background for their next round. A BE has a JVM in it."""
_SHOWN, _CHOSEN, _MANY, _FLOOD = 3, 5, 16, 2000
"""Places that are named; threads that somebody picked out of a dump; threads at one place; threads of one name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NativeThread:
    """`calls` are its functions, the innermost first, without their arguments. Older dumps have no `name`."""

    name: str
    calls: tuple[str, ...]

    @property
    def place(self) -> str:
        """Its innermost function that is not of the language's libraries."""
        return next((call for call in self.calls if _is_own(call)), _NO_PLACE)

    def is_in(self, words: re.Pattern[str]) -> bool:
        """Whether one of the calls inside its place has them."""
        return any(map(words.search, takewhile(lambda call: not _is_own(call), self.calls)))


def _is_own(call: str) -> bool:
    return bool(_SCOPED.fullmatch(call)) and not _OF_LIBRARIES.match(call)


def _function(frame: str) -> str:
    """Without templates, arguments and the type that it returns."""
    text, changes = re.sub(r"\(anonymous namespace\)::|\[abi:\w+\]", "", frame), 1
    while changes:
        text, changes = re.subn(r"<[^<>]*>", "", text)
    return text.partition("(")[0].strip().rpartition(" ")[2]


def parse_native_threads(lines: Iterable[str]) -> list[NativeThread]:
    """Each thread as it was dumped last. None for a crash, whose other threads only stood where they were."""
    threads: dict[str | int, tuple[str, list[str]]] = {}
    calls: list[str] = []
    lwp = name = ""
    for number, line in enumerate(lines):
        if _CRASHED.search(line):
            return []
        if head := _HEAD.match(line):
            lwp, name = head[1], head[2] or ""
        elif frame := _FRAME.match(line):
            if frame[1] == "0":
                threads[lwp or number] = name, (calls := [])
                lwp = name = ""
            calls.append(_function(frame[2]))
    return [NativeThread(name=name, calls=tuple(calls)) for name, calls in threads.values()]


def find_stalls(threads: Sequence[NativeThread], known: Sequence[LogRule]) -> Iterator[tuple[LogRule, int, str]]:
    """What threads wait for, how many do, and where: known waits, locks, other crowds, and floods of threads."""
    left = [thread for thread in threads if thread.is_in(_LOCKS) or thread.is_in(_WAITS)]
    elsewhere = [thread for thread in threads if not any(map(thread.is_in, (_LOCKS, _WAITS, _RESTS)))]
    for trouble in known:
        if waiting := [one for one in left if trouble.lines_in(one.place)]:
            left = [one for one in left if not trouble.lines_in(one.place)]
            yield trouble, len(waiting), waiting[0].place
    for place, count in Counter(one.place for one in left if one.is_in(_LOCKS)).most_common(_SHOWN):
        advice = f"The dump does not say who holds it: look for another thread in that code. {AGAIN}"
        yield LogRule(marks=(), means=f"threads wait for a lock in {place}", advice=advice), count, place
    waiting = [one for one in left if not one.is_in(_LOCKS)]
    for verb, some, least in (("wait", waiting, 1 if len(threads) <= _CHOSEN else _MANY), ("are", elsewhere, _MANY)):
        places = Counter(one.place for one in some if one.place != _NO_PLACE and not _IDLE.search(one.place))
        for place, count in places.most_common(_SHOWN):
            if count >= least:
                advice = f"That may be where they idle. {AGAIN}. Then look for that function in the issue tracker"
                yield LogRule(marks=(), means=f"threads {verb} in {place}", advice=advice), count, place
    for name, count in Counter(thread.name for thread in threads if thread.name).most_common(1):
        if count >= _FLOOD:
            advice = "If they only ever get more, they leak. Their name tells the pool. A restart helps for a time"
            yield LogRule(marks=(), means=f"very many threads are named `{name}`", advice=advice), count, name


def describe_no_stall(threads: Sequence[NativeThread]) -> str:
    """What to make of stacks in which `standstills_of` finds nothing. gdb's `bt` on a core file prints just one."""
    if len(threads) == 1 and threads[0].place != _NO_PLACE and not any(map(threads[0].is_in, (_LOCKS, _WAITS, _RESTS))):
        own = format_list(islice(dict.fromkeys(filter(_is_own, threads[0].calls)), _SHOWN))
        return (
            f"This is the stack of one thread, in {own}. Is it from a core file? Then the server crashed there. Give "
            "`log` its .out file, which tells what it was working on, and look for these functions in the issue "
            "tracker. Does the server still run? Then take the stacks of all its threads, twice"
        )
    has_symbols = any(thread.place != _NO_PLACE for thread in threads)
    return (
        "These are stacks of `pstack` or gdb. None waits for a lock, and no crowd waits outside a pool. "
        + ("" if has_symbols else "Do they show `??`? Then the program has no symbols. ")
        + "Is its CPU busy? `top -H -p PID` gives the LWP of the threads to look at"
    )
