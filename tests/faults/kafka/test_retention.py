"""Prune never deletes the last snapshot that has a topic's settings."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.snapshots.content import loads
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.retention import Snapshots

pytestmark = [pytest.mark.lab("kafka"), pytest.mark.timeout(900)]

TOPIC, SETTINGS = "ledger", {"retention.ms": "86400000"}


@pytest.fixture
def snapshots(lab: Lab, bdops: Bdops, tmp_path: Path) -> Iterator[Snapshots]:
    yield Snapshots(lab, bdops, "kafka", str(tmp_path / "backups"))
    job_control.abort_open(lab, bdops)
    kafka_client.delete_topics(lab, [TOPIC])


def test_a_recreated_topic_and_a_damaged_record_cost_no_last_copy(lab: Lab, snapshots: Snapshots) -> None:
    folder = Path(snapshots.destination)
    kafka_client.create_topic(lab, TOPIC, [[1, 2, 3]], SETTINGS)
    snapshots.create("cut-short", "original")
    (folder / "cut-short.json").write_text((folder / "cut-short.json").read_text()[:60])
    kafka_client.delete_topics(lab, [TOPIC])
    kafka_client.create_topic(lab, TOPIC, [[1, 2, 3]], {"retention.ms": "3600000"})
    snapshots.create("recreated", "newest")
    snapshots.prune()
    assert {file.stem for file in folder.glob("*.metadata")} == {"cut-short", "original", "newest"}
    assert loads((folder / "original.metadata").read_bytes()).part("topics")[TOPIC]["configs"] == SETTINGS
