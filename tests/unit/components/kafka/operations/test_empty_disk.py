"""A server that could become leader starts only if its logs are on its disk."""

from __future__ import annotations

import subprocess
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.operations.empty_disk import METADATA_LOG, RULE, start_losses
from bdops.components.kafka.settings import Settings
from bdops.components.kafka.state import KafkaState
from bdops.core.model import Host, Instance
from bdops.jobs.losses import unrequested
from tests.support.kafka.builders import cluster, partition, topic


def run_here(command: Sequence[str]) -> list[str]:
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout.splitlines()


def refusals(state: KafkaState, number: int, **settings: Any) -> list[str]:
    """Return the objects because of which `kafka start` is refused."""
    view = KafkaView(state)
    instance = Instance(
        cluster="prod",
        component="kafka",
        host=Host(name=f"node{number}", address="127.0.0.1"),
        roles=frozenset(view.servers[view.name(number)].roles),
        settings=Settings(**settings),
    )
    reasons = unrequested("kafka start", start_losses(view, instance, run_here))
    assert {reason.rule for reason in reasons} <= {RULE}
    return [reason.objects[0].partition(" (")[0] for reason in reasons]


def broker_4_down(replicas: Sequence[int], isr: Sequence[int], **fields: Any) -> KafkaState:
    leader = next((b for b in isr if b != 4), None)
    orders = topic("orders", partition(0, replicas, isr, leader=leader, offline=(4,)))
    return cluster(4, orders, refused=[4], fenced=[4], **fields)


@pytest.mark.parametrize("isr", [[4], []])
def test_the_last_in_sync_broker_needs_its_logs(isr: list[int], tmp_path: Path) -> None:
    state, dirs = broker_4_down([4, 3], isr), (str(tmp_path / "missing"), str(tmp_path))
    assert refusals(state, 4, data_dirs=dirs) == ["topic orders"]
    (tmp_path / "orders-0").mkdir()
    assert refusals(state, 4, data_dirs=dirs) == []


def test_a_disk_that_cannot_be_inspected_counts_as_empty() -> None:
    assert refusals(broker_4_down([4, 3], [4]), 4) == ["topic orders"]


@pytest.mark.parametrize(("replicas", "isr"), [([4, 3], [3]), ([4, 3], [4, 3]), ([4], [4])])
def test_an_empty_broker_starts_if_no_replica_would_follow_it(replicas: list[int], isr: list[int]) -> None:
    assert refusals(broker_4_down(replicas, isr), 4) == []


@pytest.mark.parametrize(("unclean", "expected"), [("false", []), ("true", ["topic orders"])])
def test_an_unclean_election_can_choose_an_empty_broker(unclean: str, expected: list[str]) -> None:
    orders = topic("orders", partition(0, [4, 5], [5], leader=None, offline=(4, 5)))
    configs = {"orders": {"unclean.leader.election.enable": unclean}}
    assert refusals(cluster(5, orders, refused=[4, 5], fenced=[4, 5], topic_configs=configs), 4) == expected


def test_a_broker_needs_some_logs_while_the_topics_are_unknown(tmp_path: Path) -> None:
    state = replace(cluster(4, refused=[4]), topics=None)
    assert refusals(state, 4, data_dirs=(str(tmp_path),)) == ["the partitions of node4"]
    (tmp_path / "orders-0").mkdir()
    assert refusals(state, 4, data_dirs=(str(tmp_path),)) == []


def test_a_controller_needs_its_metadata_log_while_the_quorum_has_no_leader(tmp_path: Path) -> None:
    state = cluster(4, refused=[2, 3], leader=None)
    segment = tmp_path / METADATA_LOG / f"{0:020}.log"
    segment.parent.mkdir()
    segment.touch()
    assert refusals(state, 3, metadata_dir=str(tmp_path)) == ["the metadata log"]
    segment.write_bytes(b"records")
    assert refusals(state, 3, metadata_dir=str(tmp_path)) == []
    assert refusals(state, 3, data_dirs=(str(tmp_path),)) == []


def test_an_empty_controller_starts_beside_a_leader() -> None:
    assert refusals(cluster(4, refused=[3], fenced=[3]), 3) == []
