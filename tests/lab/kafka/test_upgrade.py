"""Kafka 3.9 to 4.3 on real servers. The tests run in order: preflight, rollback, upgrade, finalize."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from bdops.components.kafka.lab import client
from bdops.components.kafka.lab import servers as kafka
from bdops.components.kafka.lab.load import assignment
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.upgrades import (
    UPGRADE_S,
    install,
    outcome,
    preflight_problems,
    timed_upgrade,
    upgrade_argv,
    upgrade_status,
)

pytestmark = pytest.mark.lab("kafka=3.9")

UPGRADE = upgrade_argv("kafka", "4.3", "--undo", install("kafka", "3.9"), soak="5s")
FINALIZE = ("kafka", "upgrade", "finalize", "-o", "json")
TOPIC = "observed"
DAY_MS = "86400000"


@contextmanager
def under_load(lab: Lab) -> Iterator[None]:
    client.create_topic(lab, TOPIC, assignment(12))
    with job_control.observing("kafka", TOPIC, "2", ",".join(client.bootstrap(lab)), timeout_s=240) as report:
        yield
    print(report)
    client.delete_topics(lab, [TOPIC])
    assert report["violations"] == []
    assert report["acknowledged"] == report["read"] > 0


def test_the_preflight_names_each_trap_and_stops_nothing(optional_lab: Lab, optional_bdops: Bdops, eventually) -> None:
    lab, bdops = optional_lab, optional_bdops
    brokers = [instance.name for instance in lab.deployment("kafka").instances]
    pids = job_control.pids(lab, "kafka")
    client.create_topic(lab, "tiny", assignment(1), {"segment.bytes": "65536"})
    client.create_topic(lab, "dated", assignment(1), {"message.timestamp.difference.max.ms": DAY_MS})
    client.set_configs(lab, "broker", "1", {"min.insync.replicas": "1"})
    eventually(lambda: "KAFKA_UPGRADE_BROKER_MIN_ISR" in preflight_problems(bdops, "kafka", "4.3"), 30)
    problems = preflight_problems(bdops, "kafka", "4.3")
    assert {code: (severity, sorted(objects)) for code, (severity, objects) in problems.items()} == {
        "KAFKA_UPGRADE_SEGMENT_BYTES": ("critical", ["topic tiny"]),
        "KAFKA_UPGRADE_TIMESTAMP_DIFFERENCE": ("critical", ["topic dated"]),
        "KAFKA_UPGRADE_TIMESTAMP_DEFAULT": ("warning", brokers),
        "KAFKA_UPGRADE_BROKER_MIN_ISR": ("warning", brokers[:1]),
    }
    assert outcome(bdops(*UPGRADE, "--accept-risk", "KAFKA_UPGRADE_SEGMENT_BYTES")) == (
        5,
        "KAFKA_UPGRADE_SEGMENT_BYTES",
    )
    assert job_control.pids(lab, "kafka") == pids

    client.set_configs(lab, "topic", "tiny", {"segment.bytes": "1048576"})
    limits = {f"message.timestamp.{side}.max.ms": DAY_MS for side in ("before", "after")}
    client.set_configs(lab, "topic", "dated", limits)
    client.set_configs(lab, "broker", "1", {"min.insync.replicas": None})
    for host in kafka.HOSTS:
        client.set_configs(lab, "broker", str(kafka.node_id(host)), {"log.message.timestamp.after.max.ms": DAY_MS})
    eventually(lambda: bdops("kafka", "upgrade", "check", "--to", "4.3").returncode == 0, 30)


def test_an_upgrade_under_load_is_undone_before_finalize(optional_lab: Lab, optional_bdops: Bdops) -> None:
    lab, bdops = optional_lab, optional_bdops
    starts = job_control.spawns(lab, "kafka")
    with under_load(lab):
        timed_upgrade(lab, bdops, UPGRADE)
        job = job_control.job_folders(lab)[0].name
        assert job_control.restarts(lab, "kafka", starts) == dict.fromkeys(kafka.HOSTS, 1)
        assert upgrade_status(bdops, "kafka") == ({"4.3"}, "not finalized", "possible")

        undone = bdops("jobs", "undo", job, "--yes", timeout_s=UPGRADE_S)
        assert undone.returncode == 0, undone.stderr
    assert upgrade_status(bdops, "kafka")[0] == {"3.9"}


def test_a_paused_upgrade_is_resumed_and_finalized_and_then_has_no_undo(
    optional_lab: Lab, optional_bdops: Bdops, home: Path
) -> None:
    lab, bdops = optional_lab, optional_bdops
    with under_load(lab):
        assert bdops(*UPGRADE, "--stop-after", "1", timeout_s=UPGRADE_S).returncode == 7
        job = job_control.job_folders(lab)[0].name
        assert upgrade_status(bdops, "kafka") == ({"3.9", "4.3"}, "mixed", "possible")
        rows = bdops("kafka", "status", "-o", "json").json["data"]["servers"]
        assert sorted(row["version"] for row in rows) == ["3.9", "3.9", "3.9", "4.3"]
        assert outcome(bdops(*FINALIZE, "--yes")) == (5, "UPGRADE_INCOMPLETE")

        resumed = bdops(*UPGRADE, timeout_s=UPGRADE_S)
        assert (resumed.returncode, resumed.json["data"]["job"]) == (0, job), resumed.stderr

        client.set_configs(lab, "broker", "1", {"min.insync.replicas": "1"})
        assert outcome(bdops(*FINALIZE, "--yes")) == (5, "KAFKA_UPGRADE_BROKER_MIN_ISR")
        client.set_configs(lab, "broker", "1", {"min.insync.replicas": None})

        assert bdops(*FINALIZE).returncode == 2, "without a terminal the name cannot be typed"
        job_control.killed(lab, home, "before", "act_ended", *FINALIZE, "--yes")
        done = bdops("jobs", "resume", "--yes")
        assert done.returncode == 0, done.stdout + done.stderr
    raised = {feature["name"] for feature in job_control.newest_plan(lab).steps[0].args["features"]}
    assert raised >= {f"{x}.version" for x in ("metadata", "group", "transaction", "eligible.leader.replicas", "kraft")}
    assert upgrade_status(bdops, "kafka") == ({"4.3"}, "no upgrade in progress", "not possible")

    pids = job_control.pids(lab, "kafka")
    assert outcome(bdops("jobs", "undo", job, "--yes", "-o", "json")) == (5, "UPGRADE_NO_ROLLBACK")
    assert outcome(bdops(*upgrade_argv("kafka", "3.9"))) == (5, "UPGRADE_DOWNGRADE")
    assert job_control.pids(lab, "kafka") == pids
