"""Long logs are counted window by window, with the findings that one pass over the whole log gives."""

from __future__ import annotations

import io
import tracemalloc
from collections.abc import Iterable
from itertools import chain, islice
from random import Random

import pytest

from bdops.logs import search, tally
from bdops.logs.matcher import explain
from bdops.logs.search import Tail, TextSearch
from bdops.registry import component
from benchmarks.log_generator import entries, write_log
from tests.support.log_cases import examples

START = "INFO Registered kafka:type=kafka.Log4jController MBean"
DENIED = "INFO Principal = User:a is Denied operation = WRITE from host = 10.0.0.1"
DISK_FAILED = "WARN Stopping serving logs in dir /data/1"
TOPIC_CREATED = "INFO Creating topic __consumer_offsets with configuration {}"
NOISE = [DENIED] * 1200


@pytest.fixture
def small_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(search, "BLOCK_CHARS", 5000)
    monkeypatch.setattr(tally, "WINDOW_CHARS", 20_000)
    monkeypatch.setattr(tally, "SMALL_WINDOW_LINES", 100)


def findings(lines: Iterable[str], system: str = "kafka") -> list[tuple[str, int, str]]:
    rules = component(system).messages
    assert rules
    return [(rule.id, times, line) for rule, times, line in explain(lines, rules)]


def in_one_window(lines: list[str], system: str = "kafka") -> list[tuple[str, int, str]]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(tally, "WINDOW_CHARS", 1 << 40)
        patch.setattr(tally, "SMALL_WINDOW_LINES", 1 << 40)
        return findings(lines, system)


@pytest.mark.usefixtures("small_windows")
@pytest.mark.parametrize("system", ["kafka", "hdfs", "es", "zk"])
def test_a_long_mix_of_examples_has_the_findings_of_one_window(system: str) -> None:
    random, rules = Random(1), component(system).messages
    assert rules
    excerpts = [lines for _, lines in examples(system) if rules.start not in "".join(lines)]
    chosen = random.choices(random.sample(excerpts, 25), k=800)
    lines = [line for example in chosen for line in (*example, "INFO nothing")]
    expected = in_one_window(lines, system)
    assert len(expected) > 5
    assert findings(lines, system) == expected


@pytest.mark.usefixtures("small_windows")
@pytest.mark.parametrize("shape", ["errors", "only-errors", "json"])
def test_errors_that_all_differ_have_the_findings_of_one_window(shape: str) -> None:
    write_log(log := io.StringIO(), shape, size_bytes=400_000)
    lines = log.getvalue().splitlines()
    assert findings(lines) == in_one_window(lines) != []


@pytest.mark.usefixtures("small_windows")
@pytest.mark.parametrize(
    ("lines", "counts"),
    [
        pytest.param([*NOISE, START, *NOISE[:700]], [700], id="a restart ends earlier errors"),
        pytest.param([DISK_FAILED, *NOISE], [1, 1200], id="an early error stays"),
        pytest.param([DISK_FAILED, *NOISE, "Shutdown broker because all log dirs failed"], [1, 1200], id="superseded"),
        pytest.param([TOPIC_CREATED, *NOISE] * 3, [1, 3600], id="a pattern that spans windows"),
        pytest.param([TOPIC_CREATED, *NOISE] * 2, [2400], id="an incomplete pattern"),
    ],
)
def test_lines_far_apart_affect_each_other(lines: list[str], counts: list[int]) -> None:
    matches = findings(lines)
    assert matches == in_one_window(lines)
    assert [times for _, times, _ in matches] == counts


@pytest.mark.usefixtures("small_windows")
def test_memory_does_not_grow_with_the_matches() -> None:
    def peak_bytes(count: int) -> int:
        tracemalloc.start()
        try:
            findings(chain.from_iterable(map(str.splitlines, islice(entries("only-errors", seed=1), count))))
            return tracemalloc.get_traced_memory()[1]
        finally:
            tracemalloc.stop()

    peak_bytes(100)  # This loads the rules.
    assert peak_bytes(6000) < 1.5 * peak_bytes(1500)


def test_a_search_counts_lines_with_any_characters() -> None:
    lines = ["größer " * 20, "", "\ud800 非法指令", "disk full", "full"]
    matches = TextSearch(["disk full", "full", "非法"]).lines_by_text(lines)
    assert matches == {"disk full": [3], "full": [3, 4], "非法": [2]}


def test_a_tail_is_limited_by_lines_and_by_characters() -> None:
    tail = Tail(max_lines=3, max_chars=12)
    tail.extend(["a", "b"])
    assert (tail.lines(), tail.is_cut) == (["a", "b"], False)
    tail.extend(["c", "d"])
    assert (tail.lines(), tail.is_cut) == (["b", "c", "d"], True)
    tail.extend(["e" * 9])
    assert tail.lines() == ["d", "e" * 9]
