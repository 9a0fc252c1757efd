"""A plan that is saved, reviewed and started later, on real brokers."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import load as kafka_load
from bdops.lab.lab import Lab
from tests.conftest import Bdops

pytestmark = pytest.mark.lab("kafka")
TOPIC = "test-saved-plan"


@pytest.fixture
def topic(lab: Lab) -> Iterator[str]:
    kafka_client.create_topic(lab, TOPIC, [[1, 2], [2, 3], [3, 1]])
    kafka_load.fill(lab, TOPIC, [0, 1, 2], 200, 1000)
    yield TOPIC
    kafka_client.delete_topics(lab, [TOPIC])


@pytest.mark.thorough  # Six commands and a job; tests/unit/jobs/test_saved.py has each rule.
def test_the_reviewed_plan_is_carried_out_once_and_only_while_it_holds(
    lab: Lab, bdops: Bdops, topic: str, tmp_path: Path, eventually
) -> None:
    def replicas() -> dict[int, tuple[int, ...]]:
        (result,) = (t for t in kafka_client.state_of(lab, "topics").topics or () if t.name == topic)
        return {p.id: p.replicas for p in result.partitions}

    def order(*brokers: int) -> None:
        kafka_client.reassign(lab, {f"{topic}-0": brokers})
        eventually(lambda: replicas()[0] == brokers, 30)

    file, page, report = tmp_path / "plan.json", tmp_path / "plan.html", tmp_path / "job.html"
    words = ("kafka", "set-replication", "3", "--topic", topic, "--throttle", "none", "--reason", "CHG-1042")
    planned = bdops(*words, "--dry-run", "--plan-out", str(file), "--html", str(page), "-o", "json")
    assert planned.json["data"]["moved_replicas"] == 3
    content = json.loads(file.read_text())
    assert content["digest"] in page.read_text()
    assert "Brokers, before and after" in page.read_text()
    assert bdops("kafka", "explain", str(file), f"{topic}-0").returncode == 0

    start = ("jobs", "start", str(file), "--digest", content["digest"][:12], "--yes")
    order(2, 1)
    stale = bdops(*start)
    assert stale.returncode == 5, stale.stderr
    assert f"{topic}-0 has the replicas [2, 1] instead of [1, 2]" in " ".join(stale.stderr.split())

    order(1, 2)
    done = bdops(*start, "--html", str(report))
    assert done.returncode == 0, done.stderr
    eventually(lambda: replicas() == {move[1]: tuple(move[5]) for move in content["moves"]}, 30)
    for text in (content["digest"], "CHG-1042", "<b>verified</b> move", "Brokers, before and after"):
        assert text in report.read_text()
    assert bdops(*start, "-o", "json").json["errors"][0]["code"] == "PLAN_USED"
