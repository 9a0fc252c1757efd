"""Finds deadlocks, blocked threads and thread leaks in the output of `jstack`."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from bdops.core.units import format_list
from bdops.logs.native_stacks import TAKE_ANOTHER_DUMP, find_stalls, parse_native_threads
from bdops.logs.rules import LogRule, Match

THREAD_STATE = "java.lang.Thread.State: "

_DUMP_START = "Full thread dump"
_THREAD = re.compile(
    rf'^"([^\n]*?)"[^\n]*\n\s*{re.escape(THREAD_STATE)}(\w+)([^\n]*(?:\n(?!")[^\n]*\S[^\n]*)*)', re.MULTILINE
)
_APPLICATION_FRAME = re.compile(r"\bat (?!javax?\.|sun\.|jdk\.|com\.sun\.)(?:[\w$]+\.)*([\w$]+\.[\w$<>]+)\(")
_AWAITED_LOCK = re.compile(r"waiting to lock (<\w+>)")
_MAX_LOCKS = 5
_MANY_THREADS, _MANY_POOLS = 200, 20
_POOL_NUMBER = re.compile(r"^pool-\d+(?=-thread-)")
"""Java numbers each unnamed pool. Without that number, its thread names repeat like those of a named pool."""
_LEAK_ADVICE = (
    "If a later dump has more of them, some code creates a client or a pool and never closes it. The thread name "
    "identifies the library. Check its release notes, and your own plugins and functions. S3 or HDFS threads point to "
    "one FileSystem per user or session, which `jmap -histo PID` counts. A restart helps temporarily."
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Thread:
    """One thread of a dump. `stack` has its frames and locks as they were printed."""

    name: str
    state: str
    stack: str

    @property
    def place(self) -> str:
        """The innermost class and method outside the JDK."""
        frame = _APPLICATION_FRAME.search(self.stack)
        return frame[1] if frame else "JDK code"

    @property
    def name_pattern(self) -> str:
        """The name with N for each number."""
        return re.sub(r"(?<![A-Za-z\d])\d+|\d+$", "N", self.name)

    def lock_site(self, lock: str) -> str:
        """Return the class and method that acquired a monitor."""
        frames: list[str] = _APPLICATION_FRAME.findall(self.stack.rpartition(f"locked {lock}")[0])
        return frames[-1] if frames else self.place

    def holds(self, lock: str) -> bool:
        # A thread in `Object.wait` has released its lock, but is still printed with it.
        released = rf"waiting (?:on|to re-lock in wait\(\)) {lock}"
        return f"locked {lock}" in self.stack and not re.search(released, self.stack)


def parse_threads(lines: Iterable[str]) -> list[Thread]:
    """Return the threads of the last dump in these lines."""
    dump = "\n".join(line.rstrip() for line in lines).rpartition(_DUMP_START)[2]
    return [Thread(name=name, state=state, stack=stack) for name, state, stack in _THREAD.findall(dump)]


def find_thread_problems(lines: Sequence[str], threads: Sequence[Thread], waits: Sequence[LogRule]) -> list[Match]:
    """Return the problems in the last Java or native dump of these lines, most severe first."""
    native = find_stalls(parse_native_threads(lines), waits)
    return [*_deadlocks(lines), *_waits(threads, waits), *_blocked_writers(threads), *_leaks(threads), *native]


def describe_largest_group(threads: Sequence[Thread]) -> str:
    """Return a sentence, followed by a space, on a very frequent thread name. Return "" if there is none."""
    largest = Counter(thread.name_pattern for thread in threads).most_common(1)
    return "".join(f"{count:,} are named `{name}`. " for name, count in largest if count >= _MANY_THREADS)


def _deadlocks(lines: Iterable[str]) -> Iterator[Match]:
    """Yield the deadlocks that `jstack` reports. Only it knows who holds a java.util.concurrent lock."""
    for report in "\n".join(lines).rpartition(_DUMP_START)[2].split("Found one Java-level deadlock")[1:]:
        if names := re.findall(r'(?m)^("[^\n]*"):', report.partition("Java stack information")[0]):
            rule = LogRule(
                id="threads.deadlock",
                meaning=f"The threads {format_list(names)} are deadlocked.",
                advice="Only a restart ends a deadlock. Keep this dump, and search the issue tracker for the stacks.",
            )
            yield Match(rule, len(names), names[0])


def _waits(threads: Sequence[Thread], rules: Sequence[LogRule]) -> Iterator[Match]:
    """Yield the known waits, and then the monitors that most of the other threads wait for."""
    remaining = [thread for thread in threads if thread.state != "RUNNABLE"]
    for rule in rules:
        if waiting := [thread for thread in remaining if rule.matching_lines(thread.stack)]:
            remaining = [thread for thread in remaining if not rule.matching_lines(thread.stack)]
            yield Match(rule, len(waiting), waiting[0].name)
    by_lock: dict[str, list[Thread]] = {}
    for thread in remaining:
        if lock := _AWAITED_LOCK.search(thread.stack):
            by_lock.setdefault(lock[1], []).append(thread)
    for address, blocked in sorted(by_lock.items(), key=lambda item: -len(item[1]))[:_MAX_LOCKS]:
        rule = LogRule(
            id="threads.lock_contention",
            meaning=f"Threads wait for a lock in {blocked[0].place}.",
            advice=f"{_describe_holder(address, threads)} {TAKE_ANOTHER_DUMP}",
        )
        yield Match(rule, len(blocked), blocked[0].name)


def _describe_holder(lock: str, threads: Sequence[Thread]) -> str:
    holder = next((thread for thread in threads if thread.holds(lock)), None)
    if holder is None:
        return "No thread in this dump holds the lock."
    advice = f'"{holder.name}" holds the lock, in {holder.place}. Read its stack.'
    site = holder.lock_site(lock)
    return advice if site == holder.place else f"{advice} It acquired the lock in {site}."


def _blocked_writers(threads: Sequence[Thread]) -> Iterator[Match]:
    # Java reports a thread that waits for a socket as RUNNABLE.
    if writing := [thread for thread in threads if ".awaitWritable(" in thread.stack]:
        rule = LogRule(
            id="threads.blocked_on_socket",
            meaning=f"Threads wait in {writing[0].place} until the peer reads.",
            advice=f"Find the client with a full Send-Q in `ss -tn`, and make it read or close. {TAKE_ANOTHER_DUMP}",
        )
        yield Match(rule, len(writing), writing[0].name)


def _leaks(threads: Sequence[Thread]) -> Iterator[Match]:
    """Yield large groups of idle threads with repeating names. One pool, however large, numbers its threads."""
    by_pattern: dict[str, list[str]] = {}
    for thread in threads:
        if thread.state.endswith("WAITING"):
            by_pattern.setdefault(thread.name_pattern, []).append(thread.name)
    for pattern, names in sorted(by_pattern.items(), key=lambda item: -len(item[1])):
        pools = max(Counter(_POOL_NUMBER.sub("pool", name) for name in names).values())
        if len(names) >= _MANY_THREADS and pools >= _MANY_POOLS:
            meaning = f"Idle threads named `{pattern}` were started {pools:,} times."
            yield Match(LogRule(id="threads.leak", meaning=meaning, advice=_LEAK_ADVICE), len(names), names[0])
