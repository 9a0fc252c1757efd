"""The time line: what recorded runs, servers and journals make of it, and that each event is there once."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from bdops.checks.model import CheckResult, Severity
from bdops.core.plan import Plan, Step
from bdops.diagnosis.attributes import PROCESS, Difference, StartTime
from bdops.diagnosis.changes import Sample, Series
from bdops.diagnosis.timeline import Timeline, check_events, dated_event, difference_event, longest_gap, merge_events
from bdops.history.store import History
from bdops.jobs.timeline import job_events
from bdops.registry import component
from bdops.render.timeline import timeline_lines
from tests.support.kafka import builders

NODE = "prod/kafka/node1"
RESULT = CheckResult(code="X", severity=Severity.OK, subject="prod/kafka", summary="")


def at(minute: float) -> datetime:
    return datetime(2026, 3, 1, 12, tzinfo=UTC) + timedelta(minutes=minute)


def kafka(retention: str, **partitions: int) -> Any:
    state = builders.cluster(4, *(builders.topic(name, *[(1, 2, 3)] * count) for name, count in partitions.items()))
    return replace(state, topic_configs={name: {"retention.ms": retention} for name in partitions})


def recorded(history: History, *states: Any) -> list[tuple[str, tuple[str, ...], str, datetime | None, datetime]]:
    for number, state in enumerate(states):
        history.record([RESULT], at(5 * number), {"prod/kafka": component("kafka").changes.attributes(state)})
    merged = merge_events((), (), (difference_event("prod/kafka", d) for d in history.differences("prod/kafka", at(0))))
    return [(h.kind, h.objects, h.what, h.not_before, h.at) for h in merged]


def test_changed_topics_and_settings_are_listed_and_folded(tmp_path: Path) -> None:
    assert recorded(History(tmp_path / "h"), kafka("9", a=1, b=1, old=1), kafka("5", a=2, b=1, new=1)) == [
        ("topic", ("a",), "1 partition, 3 replicas -> 2 partitions, 3 replicas", at(0), at(5)),
        ("topic", ("new",), "created: 1 partition, 3 replicas", at(0), at(5)),
        ("topic", ("old",), "gone", at(0), at(5)),
        ("setting", ("topic a", "topic b"), "retention.ms: 9 -> 5", at(0), at(5)),
    ]


def test_a_run_that_could_not_read_the_topics_deletes_none_and_makes_the_time_less_exact(tmp_path: Path) -> None:
    unread = replace(kafka("9", a=1), topics=None, topic_configs=None)
    assert recorded(History(tmp_path / "h"), kafka("9", a=1), unread, kafka("5", a=1)) == [
        ("setting", ("topic a",), "retention.ms: 9 -> 5", at(0), at(10))
    ]


def test_a_history_of_format_1_is_migrated(tmp_path: Path) -> None:
    history = History(tmp_path / "h")
    history.record([RESULT], at(-5))
    with closing(sqlite3.connect(history.file)) as db:
        db.executescript("DROP TABLE seen; DROP TABLE difference; PRAGMA user_version = 1")
    assert len(recorded(history, kafka("9", a=1), kafka("5", a=1))) == 1
    assert len(history.series({"prod/kafka"}, at(-5))[0].samples) == 3


def job(*events: tuple[float, str, dict[str, Any]], is_running: bool = False) -> list[Any]:
    step = Step(id="1", component="kafka", name=NODE, instance=NODE, acts=("restart",))
    plan = Plan(command="kafka restart", cluster="prod", waves=((step,),), made_at="", by="", reason="OPS-7")
    journal = [{"at": at(minute).isoformat(), "event": kind, **more} for minute, kind, more in events]
    return list(job_events("j1", plan, journal, is_running=is_running))


BEGAN = (1, "started", {"by": "anna@admin1 (pid 7)"})
RESTART = {"step": "1", "act": "restart"}


def test_a_restart_that_a_job_a_host_and_two_runs_know_of_is_one_entry_with_who_it_was() -> None:
    by_job = job(BEGAN, (2, "act_announced", RESTART), (4, "verified", RESTART), (4, "done", {}))
    noticed = [Difference(PROCESS, NODE, NODE, "10", "11", at(first), at(first + 5)) for first in (0, 20, 40)]
    last_start = dated_event("prod/kafka", StartTime(PROCESS, NODE, at(42)))
    merged = merge_events(by_job, [last_start], (difference_event("prod/host", d) for d in noticed))
    assert [(h.at, h.subject, h.what, h.by) for h in merged] == [
        (at(1), "prod", "began: OPS-7", "anna@admin1"),
        (at(4), "prod/kafka", "restarted", "anna@admin1"),
        (at(4), "prod", "done", "anna@admin1"),
        (at(25), "prod/kafka", "restarted", None),
        (at(42), "prod/kafka", "started", None),
    ]


def test_a_job_without_an_end_was_killed_and_what_it_set_is_still_there() -> None:
    def lent(broker: int) -> dict[str, Any]:
        return {"component": "kafka", "object": f"broker {broker}", "key": "rate", "previous": None, "value": "9"}

    events = (BEGAN, *((2 + n, "borrowed", lent(n)) for n in (1, 2, 3)), (6, "restored", lent(1)))
    assert [(h.objects, h.what) for h in merge_events(job(*events), (), ())][1:] == [
        (("broker 1",), "rate: set for the job, and restored"),
        (("broker 2", "broker 3"), "rate: set, and not yet restored"),
        (("kafka restart",), "was killed after this: bdops jobs resume j1"),
    ]
    assert not [h for h in job(*events, is_running=True) if "killed" in h.what]


def test_a_check_that_came_and_went_is_there_twice_and_fits_80_columns() -> None:
    summaries = [(Severity.OK, ""), (Severity.CRITICAL, "3 of 4 servers answer \x1b[2J" * 4), (Severity.OK, "")]
    samples = tuple(Sample(at(60 * n), severity, {}, words) for n, (severity, words) in enumerate(summaries))
    merged = tuple(check_events([Series("prod/kafka", "KAFKA_SERVER_UNREACHABLE", samples)]))
    lines = list(timeline_lines(Timeline(since=at(0), events=merged, unknown=("who",)), width=80, verbose=0))
    text = " ".join(" ".join(lines).split())
    assert "ok -> critical: 3 of 4" in text
    assert "critical -> ok (up to 1 h earlier)" in text
    assert (max(map(len, lines)) <= 80, "\x1b" in text) == (True, False)


def test_a_time_without_runs_is_a_gap_only_where_it_is_unusual() -> None:
    assert longest_gap([at(n) for n in (0, 5, 10, 130, 135)]) == (at(10), at(130))
    assert longest_gap([at(n) for n in (0, 60, 120, 185)]) is None
