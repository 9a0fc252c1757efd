"""Alerts that a running job is expected to cause are suppressed until the job is overdue."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bdops.checks.model import CheckResult, Finding, Severity
from bdops.checks.planned_work import mute_planned_work
from bdops.components.hdfs.checks.causation import EC_GROUPS_LOST
from bdops.core.plan import EMPTY, Plan, Step
from bdops.jobs.expected_alerts import ACTION_GRACE, HOST_GRACE, REMOVAL_GRACE, expected_alerts, removals
from bdops.jobs.state import JobState, replay
from bdops.registry import component

NOW = datetime(2026, 3, 1, 3, tzinfo=UTC)
NODE3, NODE4 = "prod/kafka/node3", "prod/kafka/node4"
STEPS = tuple(
    Step(id=name[-5:], component="kafka", name=name, instance=name, acts=("restart",)) for name in (NODE3, NODE4)
)
PLAN = Plan(command="kafka restart", cluster="prod", waves=tuple((s,) for s in STEPS), made_at="", by="ann")
BEGUN = [
    {"event": "started", "at": NOW.isoformat(), "by": "ann@ops"},
    {"event": "step_started", "at": NOW.isoformat(), "step": "node3"},
    {"event": "act_announced", "at": NOW.isoformat(), "step": "node3", "act": "restart", "attempt": 1},
]


def under_replicated(*blames: tuple[str, ...]) -> CheckResult:
    findings = tuple(Finding(f"orders-{n}", Severity.CRITICAL, "2 of 3", who) for n, who in enumerate(blames))
    return CheckResult(
        code="KAFKA_UNDER_REPLICATED", severity=Severity.CRITICAL, subject="prod/kafka", summary="", objects=findings
    )


def test_the_broker_that_is_being_restarted_is_no_alarm_and_another_one_is() -> None:
    alerts = expected_alerts("job1", PLAN, replay(BEGUN))
    assert alerts is not None
    (planned,) = mute_planned_work([under_replicated((NODE3,))], [alerts], NOW)
    assert planned.severity is Severity.OK
    assert [m.reason for m in planned.muted] == ["planned: job job1 by ann@ops"]
    (both,) = mute_planned_work([under_replicated((NODE3,), (NODE4,), (NODE3, NODE4))], [alerts], NOW)
    assert (both.severity, [f.object for f in both.objects]) == (Severity.CRITICAL, ["orders-1", "orders-2"])


def test_a_broker_that_was_down_before_the_job_stays_an_alarm() -> None:
    assert expected_alerts("job1", replace(PLAN, down=(NODE3,)), replay(BEGUN)) is None


def test_a_broker_that_does_not_come_back_in_time_is_an_alarm_again() -> None:
    alerts = expected_alerts("job1", PLAN, replay(BEGUN))
    assert alerts is not None
    late = NOW + ACTION_GRACE + timedelta(seconds=1)
    assert mute_planned_work([under_replicated((NODE3,))], [alerts], late)[0].severity is Severity.CRITICAL


@pytest.mark.parametrize(
    "code",
    [
        "KAFKA_OFFLINE_PARTITIONS",
        "KAFKA_QUORUM",
        "HDFS_MISSING_BLOCKS",
        "HDFS_JOURNAL_QUORUM",
        "ES_STATUS",
        "ES_MASTER_QUORUM",
        "ZK_QUORUM",
    ],
)
def test_an_outage_is_an_alarm_even_if_the_job_has_caused_it(code: str) -> None:
    alerts = expected_alerts("job1", PLAN, replay(BEGUN))
    assert alerts is not None
    system = component(code.partition("_")[0].lower())
    assert system.causation.never_planned - {EC_GROUPS_LOST} <= {check.code for check in system.checks}
    outage = replace(under_replicated((NODE3,)), code=code)
    assert mute_planned_work([outage], [alerts], NOW, system.causation.never_planned) == (outage,)


@pytest.mark.parametrize(("cause", "expected"), [(None, Severity.OK), (EC_GROUPS_LOST, Severity.CRITICAL)])
def test_erasure_coded_groups_are_an_alarm_only_if_they_are_lost(cause: str | None, expected: Severity) -> None:
    alerts = expected_alerts("job1", PLAN, replay(BEGUN))
    assert alerts is not None
    finding = Finding("/data/archive", Severity.CRITICAL, "2 of 3 units", (NODE3,), cause=cause)
    result = replace(under_replicated(), code="HDFS_EC_GROUPS", objects=(finding,))
    (muted,) = mute_planned_work([result], [alerts], NOW, component("hdfs").causation.never_planned)
    assert muted.severity is expected


def test_a_maintained_host_is_expected_down_from_its_stop_until_its_start() -> None:
    steps = (
        Step(id="stop", component="kafka", name=NODE3, instance=NODE3, acts=("stop",)),
        Step(id="reboot", component="host", name="prod/node3", acts=("reboot",)),
        Step(id="start", component="kafka", name=NODE3, instance=NODE3, acts=("start",)),
    )
    plan, state, seen = replace(PLAN, waves=tuple((step,) for step in steps)), replay(BEGUN[:1]), []
    for step in steps:
        for event in ("act_announced", "step_done"):
            fields = {"act": step.id, "attempt": 1, "instance": step.instance, "left_down": step.id == "stop"}
            state.apply({"event": event, "at": NOW.isoformat(), "step": step.id, **fields})
            alerts = expected_alerts("job1", plan, state)
            seen.append(alerts and (alerts.names, alerts.until - NOW))
    server, host = ({NODE3}, ACTION_GRACE), ({NODE3, "prod/node3"}, HOST_GRACE)
    assert seen == [server, server, host, server, server, None]


def test_a_jobs_throttle_is_expected_until_it_is_restored() -> None:
    key = "leader.replication.throttled.rate"
    override = {"component": "kafka", "object": NODE3, "key": key, "previous": None, "value": "1000"}
    events = [
        BEGUN[0],
        BEGUN[1],
        {"event": "act_announced", "at": NOW.isoformat(), "step": "node3", "act": "move", "attempt": 1},
        {"event": "borrowed", "at": NOW.isoformat(), "step": "node3", **override},
    ]
    plan = replace(PLAN, waves=((replace(STEPS[0], acts=("move",)),),))
    alerts = expected_alerts("job1", plan, replay(events))
    assert alerts is not None
    throttle = CheckResult(
        code="KAFKA_THROTTLE",
        severity=Severity.WARNING,
        subject="prod/kafka",
        summary="",
        objects=(Finding(f"broker node3 {key}", Severity.WARNING, "is 1000 B/s"),),
    )
    assert mute_planned_work([throttle], [alerts], NOW)[0].severity is Severity.OK
    given_back = {"event": "restored", "at": NOW.isoformat(), "step": "node3", **override}
    elsewhere = replace(throttle, subject="staging/kafka")
    assert mute_planned_work([elsewhere], [alerts], NOW)[0].severity is Severity.WARNING
    assert expected_alerts("job1", plan, replay([*events, given_back])) is None


def test_a_drained_and_stopped_server_is_no_alarm_until_it_is_started_or_a_day_has_passed() -> None:
    done = replay([*BEGUN, {"event": "step_done", "at": NOW.isoformat(), "step": "node3", "seconds": 1}])
    removal = ("job1", replace(PLAN, waves=((replace(STEPS[0], acts=(EMPTY, "stop")),),)), done)
    absent = replace(under_replicated(), objects=(Finding(NODE3, Severity.CRITICAL, "not registered", (NODE3,)),))

    def severities(jobs: list[tuple[str, Plan, JobState]], at: datetime = NOW) -> list[Severity]:
        return [r.severity for r in mute_planned_work([absent, under_replicated((NODE3,))], removals(jobs), at)]

    assert severities([removal]) == [Severity.OK, Severity.CRITICAL]
    assert severities([removal], NOW + REMOVAL_GRACE) == [Severity.CRITICAL] * 2
    assert severities([removal, ("job2", PLAN, replay(BEGUN))]) == [Severity.CRITICAL] * 2
