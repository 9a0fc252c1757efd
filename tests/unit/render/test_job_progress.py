"""The progress lines of a running job."""

from __future__ import annotations

import io
import os
import time

import pytest

from bdops.core.plan import Plan, Step
from bdops.render.jobs import JobProgress


def test_a_job_continues_when_its_output_is_closed() -> None:
    """A write error must not fail the step, because that would also interrupt restoring settings."""
    reader, writer = os.pipe()
    os.close(reader)
    stream = os.fdopen(writer, "w")  # its buffer is written once more when it is closed
    progress = JobProgress(Plan(command="x", cluster="prod", waves=(), made_at="", by="me"), (), stream)
    progress.event({"event": "paused", "why": "told to"})
    progress.close()
    os.dup2(os.open(os.devnull, os.O_WRONLY), writer)
    stream.close()


def progress_text(*events: dict[str, object], **options: object) -> str:
    steps = tuple(Step(id=name, component="zk", name=name, acts=("restart",)) for name in ("a", "b"))
    out = io.StringIO()
    progress = JobProgress(Plan(command="x", cluster="prod", waves=(steps,), made_at="", by="me"), (), out, **options)
    for event in events:
        progress.event(event)
    progress.close()
    return out.getvalue()


def test_settings_and_json_are_for_verbose() -> None:
    events = (
        {"event": "borrowed", "object": "cluster", "key": "allocation", "previous": "all"},
        {"event": "said", "step": "a", "text": 'order until now: {"orders-0": [1, 2]}'},
        {"event": "restored", "object": "cluster", "key": "allocation"},
    )
    assert progress_text(*events) == "a: order until now: see the journal, or use -v\n"
    assert progress_text(*events, verbose=1).count("allocation") == 2
    assert "orders-0" in progress_text(*events, verbose=1)


def test_each_failure_is_printed_exactly_once() -> None:
    failed = [{"event": "step_failed", "step": step, "message": f"{step} is not back"} for step in "ab"]
    paused = {"event": "paused", "why": "a is not back"}
    assert [progress_text(*failed, paused).count(f"{step} is not back") for step in "ab"] == [1, 1]
    assert [progress_text(*failed, paused, show_reason=False).count(f"{step} is not back") for step in "ab"] == [0, 1]
    assert [progress_text(*failed, show_reason=False).count(f"{step} is not back") for step in "ab"] == [1, 1]


def test_a_small_overrun_is_not_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    step, now = Step(id="a", component="zk", name="a", acts=("restart",)), time.monotonic()
    plan = Plan(command="x", cluster="prod", waves=((step,),), made_at="", by="me")
    progress = JobProgress(plan, (), io.StringIO(), left_s=lambda: 0.0)
    seen = []
    for passed_s in (0, 3, 40):
        monkeypatch.setattr(time, "monotonic", lambda passed_s=passed_s: now + passed_s)
        seen.append("overdue" in progress.status())
    progress.close()
    assert seen == [False, False, True]


def test_a_waiting_line_is_printed_once_per_reason(monkeypatch: pytest.MonkeyPatch) -> None:
    step, out = Step(id="a", component="zk", name="a", acts=("restart",)), io.StringIO()
    progress = JobProgress(Plan(command="x", cluster="prod", waves=((step,),), made_at="", by="me"), (), out)
    polls = [
        (0, "a leader"),
        (1, "40 partitions, 1 m 5 s left"),
        (2, "a leader"),
        (30, "9 partitions, 55 s left"),
        (70, "8 partitions, 50 s left"),
        (200, "8 partitions, 50 s left"),
        (300, "a leader"),
    ]
    for now, reason in polls:
        monkeypatch.setattr(time, "monotonic", lambda now=now: now)
        progress.waiting(step, reason)
    assert out.getvalue().splitlines() == [f"a: waiting for {polls[n][1]}" for n in (0, 1, 4)]
