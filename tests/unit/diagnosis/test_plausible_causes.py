"""`why` names a cause only if it can produce the effect, and did not begin after it."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.diagnosis.causes import CauseGraph, find_problems, matching
from bdops.diagnosis.changes import Series, sample_of
from tests.support.answers import checks_of
from tests.support.diagnosis import CAUSATION, DISK, DOWN, SERVICE, chain, result
from tests.support.host_builders import data_dir, host, state

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
BROKER = ("prod/kafka/node3",)
BUSY = result("HOST_PRESSURE", ("node3", "programs waited", ("prod/node3",)), severity=Severity.WARNING)


def causes_of(symptom: CheckResult, *others: CheckResult, history: tuple[Series, ...] = ()) -> list[str]:
    problems = find_problems((symptom, *others), history)
    (explained,) = CauseGraph(problems, CAUSATION).explain(matching(problems, symptom.code))
    return chain(explained)[1:]


@pytest.mark.parametrize(
    ("effect", "setting"),
    [
        ("KAFKA_SERVER_UNREACHABLE", "KAFKA_THROTTLE_LEFT"),
        ("ES_NODES", "ES_ALLOCATION_EXCLUDES"),
        ("HDFS_DATANODE_DEAD", "HDFS_DATANODE_LEAVING"),
    ],
)
def test_a_setting_that_moves_data_stops_no_server(effect: str, setting: str) -> None:
    server = (f"prod/{effect.partition('_')[0].lower()}/node3",)
    warning = result(setting, ("node3", "is set", server), severity=Severity.WARNING)
    assert causes_of(result(effect, ("node3", "no answer", server)), warning) == []


def test_a_busy_host_explains_a_slow_server_but_not_one_that_has_ended() -> None:
    assert causes_of(result(DOWN.code, ("node3", "no answer within 10 s", BROKER)), BUSY) == ["HOST_PRESSURE"]
    assert causes_of(result(DOWN.code, ("node3", "Connection refused", BROKER)), BUSY) == []
    assert causes_of(SERVICE, BUSY) == []


@pytest.mark.parametrize(
    ("line", "causes"), [("BindException: Address already in use", []), ("No space left on device", ["HOST_DISK_USE"])]
)
def test_a_full_disk_explains_a_log_only_if_its_error_fits(line: str, causes: list[str]) -> None:
    assert causes_of(result("KAFKA_SERVER_LOG", ("node3", line, BROKER)), DISK) == causes


@pytest.mark.parametrize(
    ("path", "mount", "causes"),
    [("/kafka/data", "/kafka", ["HOST_DISK_USE"]), ("/hdfs/data", "/hdfs", []), ("/hdfs/data", "/", ["HOST_DISK_USE"])],
)
def test_a_full_disk_explains_only_the_instances_that_use_it(path: str, mount: str, causes: list[str]) -> None:
    hosts = state(host(3, dirs=(data_dir(path, mount, used=100, free=0),)))
    assert hosts.expected
    directories = {BROKER[0]: ("/kafka/data",), "prod/hdfs/node3/datanode": ("/hdfs/data",)}
    hosts = replace(hosts, expected=(replace(hosts.expected[0], data_dirs=(path,), instance_dirs=directories),))
    assert causes_of(SERVICE, checks_of(hosts)["HOST_DISK_USE"]) == causes


def began(check: CheckResult, minute: int) -> CheckResult:
    return replace(check, objects=tuple(replace(f, since=NOON + timedelta(minutes=minute)) for f in check.objects))


@pytest.mark.parametrize(("minute", "causes"), [(-30, ["HOST_DISK_USE"]), (1, ["HOST_DISK_USE"]), (30, [])])
def test_a_cause_does_not_begin_after_its_effect(minute: int, causes: list[str]) -> None:
    assert causes_of(began(SERVICE, 0), began(DISK, minute)) == causes


def recorded(check: CheckResult, runs: str) -> Series:
    """One run every ten minutes: `.` is OK, `x` has the finding, and `?` is unknown."""
    results = {
        "x": check,
        ".": replace(check, severity=Severity.OK, objects=()),
        "?": replace(check, severity=Severity.UNKNOWN, objects=()),
    }
    samples = (sample_of(results[run], NOON + timedelta(minutes=10 * n)) for n, run in enumerate(runs))
    return Series(check.subject, check.code, tuple(samples))


@pytest.mark.parametrize(
    ("service", "disk", "is_cause"),
    [
        (".xxxx", "...xx", False),
        ("xxxxx", ".....", False),
        ("..xxx", "..xxx", True),
        ("...xx", ".xxxx", True),
        (".xxxx", ".??xx", True),
        (".xxxx", ".x..x", True),
        ("x..xx", "...xx", True),
    ],
)
def test_recorded_checks_show_the_order(service: str, disk: str, is_cause: bool) -> None:
    history = (recorded(SERVICE, service), recorded(DISK, disk))
    assert causes_of(SERVICE, DISK, history=history) == (["HOST_DISK_USE"] if is_cause else [])
