"""Where the time of a statement went, by its progress."""

from __future__ import annotations

import pytest

from bdops.components.hive.log_lines import LOG_RULES
from bdops.render.logs import log_report
from tests.support.hive.timelines import describe_timeline

TABLE = """
        VERTICES      MODE        STATUS  TOTAL  COMPLETED  RUNNING  PENDING  FAILED  KILLED
Map 1 .......... container     SUCCEEDED     40         40        0        0       0       0
Reducer 2 .....  container       RUNNING   1009       1008        1        0       0       0
VERTICES: 01/02  [=========================>>-] 99%   ELAPSED TIME: {} s
"""


def lasting(progress: str, until: str = "10:20:00", thread: str = "") -> list[str]:
    return [f"INFO {thread} : 2026-03-01 {at},974\t{progress}\t" for at in ("10:00:00", until)]


@pytest.mark.parametrize(
    ("progress", "words"),
    [
        ("Map 1: -/-\tReducer 2: 0/23", "not yet split"),
        ("Map 1: 0/80\tReducer 2: 0/23", "none ran"),
        ("Map 1: 3(+1)/80\tReducer 2: 0/23", "few of the 80 tasks"),
        ("Map 1: 0(+1)/1\tReducer 2: 0/23", "Map 1 worked with only 1 task"),
        ("Map 1: 79(+1)/80\tReducer 2: 0(+1)/1", "Map 1 waited for the last"),
        ("Map 1: 80/80\tReducer 10: 0(+1)/1\tReducer 2: 22(+1)/23", "Reducer 2 waited for the last"),
        ("Map 1: 0(+20,-35)/80", "failed"),
        ("Map 1: 900(+200)/80000", "80,000 tasks"),
        ("Stage-1 map = 100%,  reduce = 99%, Cumulative CPU 5.0 sec", "last reducers"),
        ("Stage-1 map = 0%,  reduce = 0%", "no mapper"),
    ],
)
def test_a_long_wait_is_named_and_a_short_one_is_not(progress: str, words: str) -> None:
    assert words in describe_timeline(lasting(progress))
    assert describe_timeline(lasting(progress, "10:00:30")) == ""


@pytest.mark.parametrize("progress", ["Map 1: 30(+40)/80", "Map 1: 80/80", "Stage-1 map = 100%,  reduce = 0%"])
def test_spread_or_finished_work_is_not_a_wait(progress: str) -> None:
    assert describe_timeline(lasting(progress)) == ""


def test_one_reducer_is_not_mistaken_for_a_frequent_key() -> None:
    job = "Hadoop job information for Stage-1: number of mappers: 9; number of reducers: 1"
    assert "only 1 reducer" in describe_timeline([job, *lasting("Stage-1 map = 100%,  reduce = 99%")])


def test_the_time_between_two_statements_is_nobodys() -> None:
    first, second = lasting("Map 1: 0/80")
    assert describe_timeline([first, "INFO  : Compiling command(queryId=a): SELECT 1", second]) == ""
    assert describe_timeline([f"[Thread-7] {first}", f"[Thread-8] {second}"]) == ""


def test_lines_without_times_are_counted() -> None:
    assert "none ran" in describe_timeline(["INFO  : Map 1: 0/80"] * 30)


def test_the_table_of_a_terminal_is_read() -> None:
    assert (
        describe_timeline(TABLE.format("3600.12").splitlines())
        == "after 1 h, Reducer 2 waited for the last of its 1,009 tasks"
    )
    assert describe_timeline(TABLE.format("12.50").splitlines()) == ""


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("INFO  : Completed compiling command(queryId=a); Time taken: 600.3 seconds", "compiling took 10 m"),
        ("INFO  : Submit Plan                             300.19s", "waited 5 m"),
        ("\t Time taken for load dynamic partitions : 120000", "took 2 m"),
        ("\t Time taken to load dynamic partitions: 120.4 seconds", "took 2 m"),
        ("INFO  :  Reducer 2   70028.00    900,000    600,000    600,000      23", "garbage for 10 m"),
        ("INFO  :      Map 1   70028.00    900,000    600    1,000      23,000,000", "made 23,000,000 rows of 1,000"),
    ],
)
def test_the_summary_is_read(line: str, words: str) -> None:
    (row,) = log_report([line], LOG_RULES).tables[0].rows
    assert words in row["means"]
