"""What the threads in the output of `jstack` wait for, and which of them leak. Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from bdops.core.units import format_list
from bdops.logs.matcher import LogRule
from bdops.logs.native_stacks import AGAIN, find_stalls, parse_native_threads

STATE = "java.lang.Thread.State: "

_BEGINS = "Full thread dump"
_THREAD = re.compile(rf'^"([^\n]*?)"[^\n]*\n\s*{re.escape(STATE)}(\w+)([^\n]*(?:\n(?!")[^\n]*\S[^\n]*)*)', re.MULTILINE)
_HEAD = re.compile(r'([\s>]*)(?:"[^"]*" .*\b(?:prio|tid)=|Thread \d+ \(.*LWP |Found one Java-level deadlock)')
_HEAD_WORDS = (('"', "prio="), ('"', "tid="), ("Thread ", "LWP "), ("Found one Java-level deadlock",))
"""A line that matches _HEAD has all the words of one group. The word that is faster to search for comes first."""
_OWN_FRAME = re.compile(r"\bat (?!javax?\.|sun\.|jdk\.|com\.sun\.)(?:[\w$]+\.)*([\w$]+\.[\w$<>]+)\(")
_WANTED = re.compile(r"waiting to lock (<\w+>)")
_MOST_LOCKS = 5
_MANY_THREADS, _MANY_POOLS = 200, 20
_POOL_NUMBER = re.compile(r"^pool-\d+(?=-thread-)")
"""Java numbers each pool that got no name. Without that number, their threads repeat as those of named pools do."""
_LEAKS = (
    "If they are more in a later dump, they leak: some code makes a client or a pool, and never closes it. Their name "
    "tells the library: see the notes of its newer releases, and your own plugins and functions. Threads of a storage "
    "(S3, HDFS) mean a FileSystem for each user or session: `jmap -histo PID` counts those. A restart helps for a time"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Thread:
    """One thread of a dump. `stack` has its frames and its locks as they were printed."""

    name: str
    state: str
    stack: str

    @property
    def place(self) -> str:
        """Its innermost class and method that are not Java's own."""
        found = _OWN_FRAME.search(self.stack)
        return found[1] if found else "Java's own code"

    @property
    def family(self) -> str:
        """Its name with N for each number."""
        return re.sub(r"(?<![A-Za-z\d])\d+|\d+$", "N", self.name)

    def where_it_took(self, lock: str) -> str:
        """The class and method that hold a monitor. Their frame is above its line."""
        frames: list[str] = _OWN_FRAME.findall(self.stack.rpartition(f"locked {lock}")[0])
        return frames[-1] if frames else self.place

    def holds(self, lock: str) -> bool:
        """A thread in `Object.wait` has given its lock up, and is still printed with it."""
        given_up = rf"waiting (?:on|to re-lock in wait\(\)) {lock}"
        return f"locked {lock}" in self.stack and not re.search(given_up, self.stack)


def without_margin(log: Iterable[list[str]]) -> Iterator[list[str]]:
    """Remove the indentation or quoting of a dump that was copied from a ticket or a mail, from blocks of lines."""
    margin = ""
    for block in log:
        if not margin and not _has_head(block):
            yield block
            continue
        lines = []
        for line in block:
            if head := _HEAD.match(line):
                margin = head[1]
            elif line.strip() not in ("", margin.strip()) and not line.startswith(margin):
                margin = ""
            lines.append("" if margin and line.strip() == margin.strip() else line.removeprefix(margin))
        yield lines


def _has_head(block: list[str]) -> bool:
    text = "\n".join(block)
    return any(all(word in text for word in words) for words in _HEAD_WORDS) and any(map(_HEAD.match, block))


def parse_threads(lines: Iterable[str]) -> list[Thread]:
    """The threads of the last dump in these lines; none where there is no dump."""
    last = "\n".join(line.rstrip() for line in lines).rpartition(_BEGINS)[2]
    return [Thread(name=name, state=state, stack=stack) for name, state, stack in _THREAD.findall(last)]


def find_thread_problems(
    lines: Sequence[str], threads: Sequence[Thread], waits: Sequence[LogRule]
) -> list[tuple[LogRule, int, str]]:
    """All that the last dump in these lines and its `threads` tell, the gravest first. It may be one of `pstack`."""
    native = find_stalls(parse_native_threads(lines), waits)
    return [*deadlocks_in(lines), *waits_of(threads, waits), *leaks_of(threads), *native]


def deadlocks_in(lines: Iterable[str]) -> Iterator[tuple[LogRule, int, str]]:
    """Those that `jstack` itself has found in the last dump, as `waits_of`. Only it knows who holds a Lock."""
    for told in "\n".join(lines).rpartition(_BEGINS)[2].split("Found one Java-level deadlock")[1:]:
        if names := re.findall(r'(?m)^("[^\n]*"):', told.partition("Java stack information")[0]):
            advice = "Only a restart ends that. Keep this dump, and look for their stacks in the issue tracker"
            yield (
                LogRule(marks=(), means=f"{format_list(names)} are in a deadlock", advice=advice),
                len(names),
                names[0],
            )


def waits_of(threads: Sequence[Thread], known: Sequence[LogRule]) -> Iterator[tuple[LogRule, int, str]]:
    """What threads wait for, how many do, and the name of one: the known waits, then the most wanted monitors."""
    left = [thread for thread in threads if thread.state != "RUNNABLE"]
    for trouble in known:
        if waiting := [one for one in left if trouble.lines_in(one.stack)]:
            left = [one for one in left if not trouble.lines_in(one.stack)]
            yield trouble, len(waiting), waiting[0].name
    by_lock: dict[str, list[Thread]] = {}
    for one in left:
        if wanted := _WANTED.search(one.stack):
            by_lock.setdefault(wanted[1], []).append(one)
    for lock, blocked in sorted(by_lock.items(), key=lambda each: -len(each[1]))[:_MOST_LOCKS]:
        holder = next((thread for thread in threads if thread.holds(lock)), None)
        who = f'"{holder.name}" holds it, in {holder.place}: read its stack' if holder else "No thread here holds it"
        if holder and (taken := holder.where_it_took(lock)) != holder.place:
            who += f". It took the lock in {taken}"
        means = f"threads wait for a lock in {blocked[0].place}"
        yield LogRule(marks=(), means=means, advice=f"{who}. {AGAIN}"), len(blocked), blocked[0].name
    # Java calls a thread RUNNABLE while it waits for a socket.
    if writing := [thread for thread in threads if ".awaitWritable(" in thread.stack]:
        advice = f"`ss -tn` shows who, by a Send-Q that stays full: have that client read or close. {AGAIN}"
        means = f"threads wait in {writing[0].place} until the other end reads"
        yield LogRule(marks=(), means=means, advice=advice), len(writing), writing[0].name


def leaks_of(threads: Sequence[Thread]) -> Iterator[tuple[LogRule, int, str]]:
    """Many idle threads whose names repeat. A pool numbers its threads, so one pool is no leak, however large it is."""
    families: dict[str, list[str]] = {}
    for thread in threads:
        if thread.state.endswith("WAITING"):
            families.setdefault(thread.family, []).append(thread.name)
    for family, names in sorted(families.items(), key=lambda each: -len(each[1])):
        pools = max(Counter(_POOL_NUMBER.sub("pool", name) for name in names).values())
        if len(names) >= _MANY_THREADS and pools >= _MANY_POOLS:
            means = f"idle threads `{family}` were started {pools:,} times over"
            yield LogRule(marks=(), means=means, advice=_LEAKS), len(names), names[0]


def most_frequent(threads: Sequence[Thread]) -> str:
    """A sentence on the largest family, with a space after it; nothing where no name is frequent."""
    families = Counter(thread.family for thread in threads).most_common(1)
    return "".join(f"{count:,} are named `{family}`. " for family, count in families if count >= _MANY_THREADS)
