"""`bdops kafka settings` on real brokers: drift, pending restarts, changes and their undo."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.kafka.client import alter
from bdops.components.kafka.client.configs import BROKER
from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import load as kafka_load
from bdops.components.kafka.lab import servers as kafka
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.components.kafka.snapshots.queries import broker_configs
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.cli import Ran

pytestmark = pytest.mark.lab("kafka")
SET = ("kafka", "settings", "set")
BACKOFF, THREADS, RETENTION = "log.cleaner.backoff.ms", "num.io.threads", "log.retention.ms"
INHERITS, KEEPS = "test-settings-inherits", "test-settings-keeps"
Levels = dict[str, dict[str, str]]


def levels(lab: Lab) -> Levels:
    """The dynamic values by broker ID, and the cluster's as "". This does not use the code under test."""
    deadline = time.monotonic() + 30
    with opened_brokers(lab.deployment("kafka"), 30) as brokers:
        own = {str(n): broker_configs(c, n, deadline)["configs"] for n, c in brokers.connections.items()}
        return {"": brokers.any(lambda c, d: broker_configs(c, None, d), deadline)["configs"], **own}


def send(lab: Lab, broker: str, values: Mapping[str, str | None]) -> None:
    with opened_brokers(lab.deployment("kafka"), 30) as brokers:
        alter.set_configs(brokers.connections[int(broker or 1)], BROKER, broker, values, time.monotonic() + 30)


@pytest.fixture
def put(lab: Lab, eventually) -> Iterator[Callable[[str, str, str], None]]:
    """Sets a dynamic value as another client would. Afterwards, every level is restored."""
    before = levels(lab)

    def set_value(broker: str, key: str, value: str) -> None:
        send(lab, broker, {key: value})
        eventually(lambda: levels(lab)[broker].get(key) == value, 30)

    yield set_value
    for broker, values in levels(lab).items():
        if changed := {key: before[broker].get(key) for key in values if values[key] != before[broker].get(key)}:
            send(lab, broker, changed)
    eventually(lambda: levels(lab) == before, 30)


@pytest.fixture
def topics(lab: Lab) -> Iterator[None]:
    """One topic that inherits the brokers' retention and one with its own, both with records."""
    kafka_client.create_topic(lab, INHERITS, [[1, 2, 4]])
    kafka_client.create_topic(lab, KEEPS, [[1, 2, 4]], {"retention.ms": "259200000", "retention.bytes": "-1"})
    for name in (INHERITS, KEEPS):
        kafka_load.fill(lab, name, [0], 10)
    yield
    kafka_client.delete_topics(lab, [INHERITS, KEEPS])


def succeeded(ran: Ran) -> dict[str, Any]:
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return ran.json["data"]


def refusal(ran: Ran) -> dict[str, Any]:
    assert ran.returncode == 5, ran.stdout + ran.stderr
    return ran.json["errors"][0]


def refused_topics(ran: Ran) -> dict[str, set[str]]:
    refusal(ran)
    return {reason["rule"]: set(reason["objects"]) for reason in ran.json["data"]["reasons"]}


def findings(bdops: Bdops) -> dict[str, set[str]]:
    checks = bdops("kafka", "check", "-o", "json").json["data"]["checks"]
    codes = ("KAFKA_SETTINGS_DIFFER", "KAFKA_RESTART_PENDING")
    return {c["code"]: {finding["object"] for finding in c["objects"]} for c in checks if c["code"] in codes}


def test_a_dynamic_value_on_one_broker_and_a_changed_file_are_named_by_check(lab: Lab, bdops: Bdops, put) -> None:
    file = kafka.config_file(lab, "node2")
    text = file.read_text()
    put("4", RETENTION, "1209600000")
    put("3", RETENTION, "604800000")  # The others have the same in hours.
    file.write_text(f"{text}log.retention.hours=336\n")
    try:
        assert findings(bdops) == {
            "KAFKA_SETTINGS_DIFFER": {f"node4:{RETENTION}"},
            "KAFKA_RESTART_PENDING": {"node2:log.retention.hours"},
        }
    finally:
        file.write_text(text)


@pytest.mark.parametrize(
    ("assignment", "code"),
    [
        ("log.retension.ms=3600000", "SETTING_UNKNOWN"),
        pytest.param("log.retension.ms=default", "SETTING_UNKNOWN", marks=pytest.mark.thorough),
        ("log.retention.hours=400", "SETTING_STATIC"),
        ("compression.type=smaller", "SETTING_INVALID"),
        pytest.param("ssl.key.password=canary-4711", "SETTING_SECRET", marks=pytest.mark.thorough),
        pytest.param("num.io.threads=4000", "SETTING_INVALID", marks=pytest.mark.thorough),
    ],
)
def test_a_wrong_key_or_value_is_refused_with_nothing_changed(lab: Lab, bdops: Bdops, assignment, code) -> None:
    before = levels(lab)
    ran = bdops(*SET, f"{BACKOFF}=16s", assignment, "--yes", "-o", "json")
    assert refusal(ran)["code"] == code
    assert "canary-4711" not in ran.stdout + ran.stderr
    assert code != "SETTING_UNKNOWN" or ran.json["data"]["suggestion"] == RETENTION
    assert levels(lab) == before


def test_a_thread_pool_is_resized_in_steps_and_an_undo_restores_every_level(lab: Lab, bdops: Bdops, put) -> None:
    put("2", THREADS, "3")
    put("", BACKOFF, "17000")
    before = levels(lab)
    done = succeeded(bdops(*SET, f"{THREADS}=8", f"{BACKOFF}=default", "--yes", "-o", "json"))
    assert [step.args["values"][THREADS] for step in job_control.newest_plan(lab).steps] == ["4", "8"]
    now = levels(lab)
    assert (now[""][THREADS], now[""].get(BACKOFF), now["2"][THREADS]) == ("8", None, "3")
    succeeded(bdops("jobs", "undo", done["job"], "--yes", "-o", "json"))
    assert levels(lab) == before


def test_a_shorter_default_retention_is_refused_for_the_topics_that_inherit_it(bdops: Bdops, topics) -> None:
    refused = refused_topics(bdops(*SET, f"{RETENTION}=1h", "--on", "node4", "--yes", "-o", "json"))
    assert (INHERITS in refused["KAFKA_TOPIC_RETENTION"], KEEPS in refused["KAFKA_TOPIC_RETENTION"]) == (True, False)


@pytest.mark.thorough  # each is a plan of its own
def test_every_way_to_keep_less_is_refused(bdops: Bdops, topics, put, tmp_path: Path) -> None:
    def expiring(*argv: str) -> set[str]:
        return refused_topics(bdops(*argv, "--yes", "-o", "json"))["KAFKA_TOPIC_RETENTION"] & {INHERITS, KEEPS}

    assert expiring(*SET, "log.retention.bytes=1GiB") == {INHERITS}
    assert expiring(*SET, "log.cleanup.policy=compact") == {INHERITS, KEEPS}
    longer = succeeded(bdops(*SET, f"{RETENTION}=30d", "--yes", "-o", "json"))
    assert expiring(*SET, f"{RETENTION}=default") == {INHERITS}
    assert expiring("jobs", "undo", longer["job"]) == {INHERITS}
    (tmp_path / "settings.yaml").write_text(f"servers: {{node1: {{{RETENTION}: 8d}}}}\n")
    assert expiring("kafka", "settings", "apply", str(tmp_path / "settings.yaml")) == {INHERITS}

    accept = ("--accept-risk", "KAFKA_TOPIC_RETENTION")
    plan = succeeded(bdops(*SET, f"{RETENTION}=60s", *accept, "--dry-run", "-o", "json"))
    amounts = {loss["object"]: loss["amount"] for loss in plan["losses"]}
    assert (amounts[f"topic {INHERITS}"], f"topic {KEEPS}" in amounts) == (10, False)


@pytest.mark.thorough  # stops a broker
def test_a_minimum_above_the_replicas_in_sync_is_refused(lab: Lab, bdops: Bdops, topics, eventually) -> None:
    succeeded(bdops(*SET, "min.insync.replicas=3", "--dry-run", "-o", "json"))
    lab.stop(kafka.PROGRAM, "node4")
    try:
        refused = refused_topics(bdops(*SET, "min.insync.replicas=3", "--yes", "-o", "json"))
        assert refused["KAFKA_TOPIC_MIN_ISR"] >= {INHERITS, KEEPS}
        assert refused["KAFKA_SETTINGS_UNVERIFIED"] == {"broker 4"}
        assert bdops("kafka", "settings", "export").returncode == 3
    finally:
        lab.start(kafka.PROGRAM, "node4")
        kafka_client.await_in_sync(lab)


@pytest.mark.thorough  # soaks
def test_a_canary_gets_the_value_first_and_keeps_none_of_its_own(lab: Lab, bdops: Bdops, put) -> None:
    put("1", BACKOFF, "17000")
    before = levels(lab)
    done = succeeded(bdops(*SET, f"{BACKOFF}=16s", "--canary", "--soak", "1s", "--yes", "-o", "json"))
    scopes = [step.args.get("scope", "soak").rpartition("/")[2] for step in job_control.newest_plan(lab).steps]
    assert scopes == ["node2", "soak", "cluster", "node2"]
    assert levels(lab) == {**before, "": {**before[""], BACKOFF: "16000"}}
    put("", BACKOFF, "18000")
    assert refusal(bdops("jobs", "undo", done["job"], "--yes", "-o", "json"))["code"] == "UNDO_UNSAFE"
    assert levels(lab)[""][BACKOFF] == "18000"


@pytest.mark.thorough  # five runs of bdops
def test_an_exported_file_does_not_differ_until_it_is_edited(lab: Lab, bdops: Bdops, put, tmp_path: Path) -> None:
    put("2", BACKOFF, "3600000")
    file = tmp_path / "settings.yaml"
    file.write_text(bdops("kafka", "settings", "export").stdout)
    data = yaml.safe_load(file.read_text())
    assert data["servers"]["node2"] == {BACKOFF: "1h"}
    diff = ("kafka", "settings", "diff", str(file), "--detailed-exitcode")
    assert bdops(*diff).returncode == 0
    data["settings"][BACKOFF], data["servers"]["node2"][BACKOFF] = "20s", "default"
    file.write_text(yaml.safe_dump(data))
    assert bdops(*diff).returncode == 6
    succeeded(bdops("kafka", "settings", "apply", str(file), "--yes", "-o", "json"))
    assert (levels(lab)[""][BACKOFF], levels(lab)["2"].get(BACKOFF)) == ("20000", None)
    assert bdops(*diff).returncode == 0


@pytest.mark.thorough  # two jobs each; BDOPS_EVERY_EVENT=1 tries every journal line
@pytest.mark.parametrize(("when", "event"), job_control.moments(16, 4))
def test_an_undo_after_a_kill_restores_every_level(
    lab: Lab, bdops: Bdops, put, home: Path, tmp_path: Path, when: str, event: int
) -> None:
    put("2", BACKOFF, "17000")
    before = levels(lab)
    file = tmp_path / "settings.yaml"
    file.write_text(f"settings: {{{BACKOFF}: 16s}}\nservers: {{node2: {{{BACKOFF}: default}}}}\n")
    job_control.killed(lab, home, when, event, "kafka", "settings", "apply", str(file), "--yes")
    undone = bdops("jobs", "undo", job_control.job_folders(lab)[0].name, "--yes")
    assert undone.returncode == 0, undone.stderr
    assert levels(lab) == before


@pytest.mark.thorough  # three plans
def test_a_restart_of_stale_brokers_declares_what_a_pending_retention_deletes(lab: Lab, bdops: Bdops, topics) -> None:
    restart = ("kafka", "restart", "--only", "stale", "--yes", "-o", "json")
    file = kafka.config_file(lab, "node4")
    text = file.read_text()
    try:
        file.write_text(f"{text}log.retention.hours=336\n")
        assert succeeded(bdops(*restart, "--dry-run"))["losses"] == []
        file.write_text(f"{text}log.retention.hours=soon\n")
        assert bdops(*restart, "--dry-run").returncode in (0, 5)
        file.write_text(f"{text}log.retention.hours=1\n")
        ran = bdops(*restart)
        assert refusal(ran)["code"] == "KAFKA_TOPIC_RETENTION"
        refused = {name for reason in ran.json["data"]["reasons"] for name in reason["objects"]}
        assert (f"topic {INHERITS}" in refused, f"topic {KEEPS}" in refused) == (True, False)
    finally:
        file.write_text(text)


@pytest.mark.thorough  # restarts a broker twice
def test_a_rollout_has_the_same_rules_and_is_read_back(lab: Lab, bdops: Bdops, topics) -> None:
    rollout = ("kafka", "settings", "rollout", "--on", "node4", "--yes", "-o", "json")
    file = kafka.config_file(lab, "node4")
    text = file.read_text()
    assert INHERITS in refused_topics(bdops(*rollout, "log.retention.hours=1"))["KAFKA_TOPIC_RETENTION"]
    assert refusal(bdops(*rollout, "offsets.retention.minutes=60"))["code"] == "DATA_LOSS"
    assert file.read_text() == text
    done = succeeded(bdops(*rollout, "queued.max.requests=400"))
    assert findings(bdops) == {"KAFKA_SETTINGS_DIFFER": {"node4:queued.max.requests"}, "KAFKA_RESTART_PENDING": set()}
    succeeded(bdops("jobs", "undo", done["job"], "--yes", "-o", "json"))
    assert file.read_text() == text


@pytest.mark.thorough  # waits for a start that fails
def test_a_rollout_of_a_value_that_prevents_the_start_touches_one_broker(lab: Lab, bdops: Bdops) -> None:
    texts, pids = [kafka.config_file(lab, host).read_text() for host in kafka.HOSTS], job_control.pids(lab, "kafka")
    ran = bdops("kafka", "settings", "rollout", "queued.max.requests=-5", "--yes")
    job_control.abort_open(lab, bdops)
    assert ran.returncode == 7, ran.stderr
    assert [kafka.config_file(lab, host).read_text() for host in kafka.HOSTS] == texts
    now = job_control.pids(lab, "kafka")
    assert (all(now.values()), sum(now[name] != pids[name] for name in pids)) == (True, 1)
    kafka_client.await_in_sync(lab)
