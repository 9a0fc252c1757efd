"""Deadlocks, lock contention and leaks in Java and native thread dumps."""

from __future__ import annotations

import pytest

from bdops.logs.native_stacks import parse_native_threads
from bdops.logs.rules import LogRule, Match
from bdops.logs.thread_dumps import find_thread_problems, parse_threads

KNOWN_WAIT = LogRule(id="test.compile_lock", meaning="Waiting.", advice="Wait.", contains=("Driver.compile",))


def java_thread(name: str, state: str, *stack: str) -> list[str]:
    return [f'"{name}" #1 prio=5 tid=0x1', f"   java.lang.Thread.State: {state}", *(f"\t{line}" for line in stack), ""]


def native_thread(lwp: int, *functions: str) -> list[str]:
    frames = (f"#{n}  0x00007f in {function} ()" for n, function in enumerate(functions))
    return [f"Thread {lwp} (Thread 0x7f (LWP {lwp})):", *frames]


def problems(lines: list[str]) -> list[Match]:
    return find_thread_problems(lines, parse_threads(lines), [KNOWN_WAIT])


def counts(lines: list[str]) -> list[tuple[str, int]]:
    return [(match.rule.id, match.times) for match in problems(lines)]


def test_blocked_threads_are_reported_with_the_holder_of_their_lock() -> None:
    blocked = java_thread("reader", "BLOCKED", "at a.Cache.get(C.java:1)", "- waiting to lock <0x1>")
    released = java_thread("sleeper", "WAITING", "- waiting on <0x1>", "at a.Cache.idle(C.java:2)", "- locked <0x1>")
    holder = java_thread("loader", "RUNNABLE", "at a.Db.query(D.java:1)", "at a.Cache.load(C.java:3)", "- locked <0x1>")
    (match,) = problems([*blocked, *blocked, *released, *holder])
    assert (match.rule.id, match.times) == ("threads.lock_contention", 2)
    assert all(word in match.rule.advice for word in ('"loader"', "Db.query", "Cache.load"))


def test_a_known_wait_takes_precedence_over_lock_contention() -> None:
    blocked = java_thread("query", "BLOCKED", "at a.Driver.compile(D.java:1)", "- waiting to lock <0x1>")
    assert counts(blocked * 3) == [("test.compile_lock", 3)]


def test_only_a_deadlock_in_the_last_dump_counts() -> None:
    deadlock = ["Found one Java-level deadlock:", '"a":', '"b":', "Java stack information", '"a":']
    assert counts(["Full thread dump", *deadlock]) == [("threads.deadlock", 2)]
    assert counts(["Full thread dump", *deadlock, "Full thread dump"]) == []


def test_a_writer_that_waits_for_its_peer_is_reported() -> None:
    writer = java_thread("writer", "RUNNABLE", "at a.Channel.awaitWritable(C.java:1)")
    assert counts(writer) == [("threads.blocked_on_socket", 1)]


@pytest.mark.parametrize(("name", "expected"), [("pool-{}-thread-1", [("threads.leak", 300)]), ("worker-{}", [])])
def test_many_pools_are_a_leak_but_one_large_pool_is_not(name: str, expected: list[tuple[str, int]]) -> None:
    assert counts([line for n in range(300) for line in java_thread(name.format(n), "WAITING")]) == expected


def test_native_threads_are_grouped_by_the_function_that_waits_for_a_lock() -> None:
    locked = ("__lll_lock_wait", "std::mutex::lock", "doris::Tablet::add<int, std::pair<a, b> >")
    idle = native_thread(3, "pthread_cond_wait", "doris::ThreadPool::dispatch_thread")
    (match,) = problems([*native_thread(1, *locked), *native_thread(2, *locked), *idle])
    assert (match.rule.id, match.times, match.line) == ("threads.lock_contention", 2, "doris::Tablet::add")


@pytest.mark.parametrize(("threads", "expected"), [(16, [("threads.same_function", 16)]), (15, [])])
def test_many_native_threads_in_one_function_are_reported(threads: int, expected: list[tuple[str, int]]) -> None:
    assert counts([line for n in range(threads) for line in native_thread(n + 1, "doris::Scan::next")]) == expected


def test_the_threads_of_a_crash_are_not_stalled() -> None:
    assert parse_native_threads(["Program terminated with signal SIGSEGV", *native_thread(1, "doris::A::b")]) == []
