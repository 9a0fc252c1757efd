"""What `log` says of a log in which it knows no message."""

from __future__ import annotations

import pytest

from bdops.registry import component
from bdops.render.logs import log_report

INFO = "2026-03-01 12:00:01,000 INFO a line about an ERROR of others"


def said(system: str, *lines: str) -> str:
    return log_report(iter(lines), component(system).messages).tables[0].empty or ""


@pytest.mark.parametrize(
    ("system", "lines"),
    [
        ("trino", ["2026-03-01T12:00:00.000Z\tERROR\tquery-1\tio.trino.Thing\tan odd thing"]),
        ("kafka", ["[2026-03-01 12:00:00,000] FATAL an odd thing", "[2026-03-01 12:00:00,001] ERROR while closing"]),
        (
            "hdfs",
            ["2026-03-01 12:00:00,000 ERROR Main: failed", "\tat a.B.c(B.java)", "Caused by: a.BError: an odd thing"],
        ),
        ("es", ['{"@timestamp":"2026-03-01T12:00:00Z","log.level":"ERROR","message":"an odd thing"}']),
        ("zk", ["zk1  | 2026-03-01 12:00:00,000 [myid:1] - ERROR [main:Main@1] - an odd thing"]),
        ("doris", ["F20260301 12:00:00.000000 12 main.cpp:1] an odd thing"]),
    ],
)
def test_an_error_at_the_end_is_shown(system: str, lines: list[str]) -> None:
    words = said(system, INFO, *lines, INFO)
    assert "an odd thing" in words
    assert "killed" not in words


def test_an_error_after_which_the_server_went_on_is_still_shown() -> None:
    words = said("trino", "ERROR an odd thing", *[INFO] * 50)
    assert "an odd thing" in words
    assert "may be over" in words
    assert said("trino", "ERROR an odd thing", *[INFO] * 5000) == said("trino", INFO)


def test_an_error_before_the_last_start_is_over() -> None:
    assert "odd" not in said("kafka", "ERROR an odd thing", f"INFO {component('kafka').messages.start}")


@pytest.mark.parametrize("system", ["zk", "kafka", "hdfs", "es", "yarn", "hive", "flink", "trino", "doris"])
def test_what_a_client_was_told_is_no_sign_of_a_kill(system: str) -> None:
    words = said(system, "", '{"reason": "an odd thing", "status": 400}')
    assert "what a client" in words
    assert "killed" not in words
    assert "killed" not in said(system, INFO)


def test_a_server_that_wrote_nothing_or_its_start_alone_may_have_been_killed() -> None:
    assert "137" in said("kafka", "")
    assert "137" in said("kafka", component("kafka").messages.start)


@pytest.mark.parametrize("system", ["zk", "kafka", "hdfs", "es", "yarn", "hive", "flink", "trino", "doris"])
def test_a_log_with_warnings_alone_shows_the_most_frequent_one_first(system: str) -> None:
    words = said(system, *(f"WARN an odd thing on thread {n}" for n in range(3)), "WARN something else", INFO)
    assert "(3 times):\nWARN an odd thing on thread 2\n" in words
    assert "killed" not in words


def test_an_error_with_some_words_of_a_known_one_is_still_unknown() -> None:
    lines = ["WARN Checkpoint 7 expired before completing", "ERROR the odd thing has a memory limit"]
    assert "odd thing" in log_report(lines, component("flink").messages).summary


def test_to_know_a_wrapper_is_not_to_know_the_cause() -> None:
    line = (
        "FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.tez.TezTask. "
        "java.lang.RuntimeException: an odd thing"
    )
    summary = log_report(iter([line]), component("hive").messages).summary or ""
    assert "only the kind of this error" in summary
    assert summary.endswith("an odd thing")


@pytest.mark.parametrize("between", [3, 50])
def test_a_fatal_entry_hides_no_later_error(between: int) -> None:
    words = said("kafka", "FATAL an odd thing", *[INFO] * between, "ERROR another matter", INFO)
    assert ("an odd thing" in words, "another matter" in words, "may be over" in words) == (True, True, False)


@pytest.mark.parametrize("last", [INFO, "WARN a passing matter"])
def test_a_healthy_log_is_not_asked_about_a_kill(last: str) -> None:
    words = said("kafka", f"INFO {component('kafka').messages.start}", *[INFO] * 20, last)
    assert "no error" in words
    assert not any(word in words for word in ("kill", "137", "?"))


def test_a_known_fatal_message_hides_no_error_that_comes_much_later() -> None:
    lines = ["FATAL java.lang.OutOfMemoryError: Java heap space", *[INFO] * 50, "ERROR another matter"]
    report = log_report(lines, component("kafka").messages, "kafka")
    assert (len(list(report.tables[0].rows)), "another matter" in report.summary) == (1, True)
