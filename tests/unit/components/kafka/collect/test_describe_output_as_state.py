"""Using `kafka-topics --describe` output as a `--state` file."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.cli.can_stop import answer_can_stop
from bdops.cli.session import Session
from bdops.collect.state_file import load_state
from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.state import KafkaState
from bdops.components.kafka.views import lists
from bdops.errors import ConfigError, StateUnknown, UsageError

TEXT = """Topic: orders	TopicId: x	PartitionCount: 2	ReplicationFactor: 3	Configs: a=b,min.insync.replicas=2
	Topic: orders	Partition: 1	Leader: 2	Replicas: 2,3,4	Isr: 2	Offline: 4
	Topic: orders	Partition: 0	Leader: none	Replicas: 4	Isr: 4	Offline: 4
"""


def test_checks_use_only_what_the_text_contains(tmp_path: Path) -> None:
    (tmp_path / "topics.txt").write_text(TEXT)
    state = load_state(tmp_path / "topics.txt", {"kafka": KafkaState})
    results = {r.code: r.severity for r in run_checks(COMPONENT.checks, state, component="kafka")}
    assert results["KAFKA_OFFLINE_PARTITIONS"] is Severity.CRITICAL
    assert results["KAFKA_UNDER_MIN_ISR"] is Severity.CRITICAL
    assert results["KAFKA_QUORUM"] is Severity.UNKNOWN


def test_can_stop_refuses_the_text_and_suggests_state_save(tmp_path: Path) -> None:
    (tmp_path / "topics.txt").write_text(TEXT)
    session = Session()
    with pytest.raises(UsageError) as refused:
        answer_can_stop(session, "kafka", ["2"], largest=False, accepted=(), file=tmp_path / "topics.txt")
    assert "bdops kafka state save" in str(refused.value.hint)


def test_other_text_is_not_a_state(tmp_path: Path) -> None:
    (tmp_path / "notes.txt").write_text("Topic of the day: none")
    with pytest.raises(ConfigError, match="not JSON"):
        load_state(tmp_path / "notes.txt", {"kafka": KafkaState})


def test_status_refuses_the_text_and_suggests_state_save(tmp_path: Path) -> None:
    (tmp_path / "topics.txt").write_text(TEXT)
    with pytest.raises(StateUnknown) as refused:
        lists.status(load_state(tmp_path / "topics.txt", {"kafka": KafkaState}))
    assert "bdops kafka state save" in str(refused.value.hint)
