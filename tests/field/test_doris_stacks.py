"""`doris log` on the output of `pstack`. The recording is of a real gdb, on a small program with Doris's names."""

from __future__ import annotations

import re
from itertools import count
from pathlib import Path

import pytest

from bdops.core.report import Report
from bdops.registry import component
from bdops.render.logs import DUMP_LINES, log_report
from tests.support.cli import bdops

FILE = Path(__file__).parent / "data" / "hive-doris" / "stacks-of-gdb.txt"
DUMP = FILE.read_text()
IDLE, RESULTS = (next(one for one in DUMP.split("\n\n") if call in one) for call in ("blocking_get", "add_batch"))
STUCK = {
    "threads hold results that the FE does not fetch": 1,
    "threads wait for a lock in doris::Tablet::capture": 1,
    "threads wait for a lock in doris::TabletManager::get_tablet": 1,
}


def report_on(text: str) -> Report:
    return log_report(text.splitlines(), component("doris").messages, "doris")


def told(*threads: str) -> dict[object, object]:
    """Of one dump, in which each thread gets an id of its own."""
    ids = count()
    text = re.sub(r"LWP \d+", lambda _: f"LWP {next(ids)}", "\n".join(threads))
    return {row["means"]: row["times"] for row in report_on(text).tables[0].rows}


def test_stuck_threads_are_found_before_a_thousand_idle_ones() -> None:
    assert told(DUMP, *[IDLE] * 1000) == STUCK


def test_idle_pools_are_no_trouble(tmp_path: Path) -> None:
    (file := tmp_path / "stacks").write_text("\n".join([IDLE] * 100))
    assert "None waits for a lock" in bdops("doris", "log", str(file), home=tmp_path).stdout


@pytest.mark.parametrize(("waiting", "idle", "is_named"), [(1, 0, True), (1, 100, False), (40, 100, True)])
def test_an_unknown_wait_is_named_if_it_is_frequent_or_was_picked_out(waiting: int, idle: int, is_named: bool) -> None:
    """https://github.com/apache/doris/issues/8222: one thread waits in the scan, and its query cannot be cancelled."""
    scan = re.sub(r"BufferControlBlock::add_batch", "OlapScanNode::transfer_thread", RESULTS)
    expected = {"threads wait in doris::OlapScanNode::transfer_thread": waiting} if is_named else {}
    assert told(*[scan] * waiting, *[IDLE] * idle) == expected


def test_a_pool_that_never_shrinks_is_named() -> None:
    """https://github.com/apache/doris/issues/65416: one pool had 23,000 threads."""
    assert told(*[IDLE] * 2500) == {"very many threads are named `Pool [worker]`": 2500}


@pytest.mark.parametrize(
    "crash",
    [
        "#0  0x00007f12 in raise ()\n#1  <signal handler called>",
        "#0  0x00007f12 in raise ()\n#1  0x00007f13 in __GI_abort () at abort.c:79",
        'Thread 3 "doris_be" received signal SIGSEGV, Segmentation fault.',
    ],
)
def test_the_other_threads_of_a_crash_are_not_called_stuck(crash: str) -> None:
    assert not STUCK.keys() & told(crash, DUMP).keys()


@pytest.mark.parametrize(
    ("calls", "means"),
    [
        (("__lll_lock_wait", "doris::Tablet::name[abi:cxx11]()"), "threads wait for a lock in doris::Tablet::name"),
        (
            ("__lll_lock_wait", "doris::Mutex::lock()", "doris::Pool::add()"),
            "threads wait for a lock in doris::Pool::add",
        ),
        (("pthread_mutex_lock", "??"), "threads wait for a lock in libraries, or code without symbols"),
        (("read", "doris::Disk::read_at()"), "threads are in doris::Disk::read_at"),
    ],
)
def test_a_crowd_is_named_by_the_code_that_tells_most(calls: tuple[str, ...], means: str) -> None:
    stack = "\n".join(f"#{n}  0x00007f12 in {call} ()" for n, call in enumerate(calls))
    assert told(*[stack] * 40) == {means: 40}


def test_of_two_dumps_the_last_counts() -> None:
    assert {row["means"]: row["times"] for row in report_on(DUMP + DUMP).tables[0].rows} == STUCK


def test_a_dump_that_is_not_read_whole_says_so() -> None:
    assert "of a longer dump" in report_on("#0  0x1 in read ()\n" * (DUMP_LINES + 1)).summary


def test_a_thread_that_is_dumped_again_hides_no_other() -> None:
    assert {row["means"]: row["times"] for row in report_on(f"{DUMP}\n{IDLE}").tables[0].rows} == STUCK


def test_threads_that_wait_for_a_socket_are_no_crowd() -> None:
    assert not told(*["#0  0x1 in epoll_wait ()\n#1  0x2 in doris::EvHttpServer::start ()"] * 128)
