"""Kafka's preflight conditions, and the features and losses of `finalize`."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.kafka.facts.features import ELIGIBLE_LEADERS, FeatureChange, features_beyond, features_to_raise
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.operations.upgrade import configs
from bdops.components.kafka.operations.upgrade.configs import MIN_ISR, Configs
from bdops.components.kafka.operations.upgrade.finalize import min_isr_losses
from bdops.components.kafka.operations.upgrade.upgrader import KafkaUpgrader, stale_controllers
from bdops.components.kafka.state import KafkaState
from bdops.upgrades.upgrader import Upgrade
from tests.support.kafka.builders import cluster, name

MV = "metadata.version"
AFTER, BEFORE, DIFFERENCE = (f"message.timestamp.{word}.max.ms" for word in ("after", "before", "difference"))
OF_4_3 = {MV: 30, "kraft.version": 1, "group.version": 1, ELIGIBLE_LEADERS: 1, "share.version": 1, "vendor.version": 1}


def own(values: dict[str, str]) -> Configs:
    return Configs(effective=values, explicit=values, own=values)


def in_file(values: dict[str, str]) -> Configs:
    return Configs(effective=values, explicit=values, own={})


def objects(found: Any) -> list[str]:
    return [item.object for item in found]


def with_servers(**fields: Any) -> KafkaState:
    state = cluster(3)
    return replace(state, servers=tuple(replace(server, **fields) for server in state.servers or ()))


def test_a_small_segment_is_blamed_on_whoever_sets_it() -> None:
    brokers = {"a": in_file({"log.segment.bytes": "1048575"}), "b": in_file({"log.segment.bytes": "1048576"})}
    topics = {"tiny": own({"segment.bytes": "14"}), "heir": in_file({"segment.bytes": "1048575"})}
    assert objects(configs.small_segments(brokers, topics)) == ["a", "topic tiny"]


def test_a_timestamp_difference_passes_with_both_replacements() -> None:
    topics = {
        "old": own({DIFFERENCE: "1000"}),
        "half": own({DIFFERENCE: "1000", AFTER: "1000"}),
        "both": own({DIFFERENCE: "1000", AFTER: "1000", BEFORE: "1000"}),
    }
    brokers = {"a": in_file({f"log.{DIFFERENCE}": "1000"})}
    assert objects(configs.ignored_timestamp_limit(brokers, topics)) == ["a", "topic old", "topic half"]


def test_only_a_default_value_counts_as_not_set() -> None:
    values = {f"log.{AFTER}": str(2**63 - 1), "inter.broker.protocol.version": "2.8-IV1"}
    brokers = {"set": in_file(values), "default": Configs(effective=values, explicit={}, own={})}
    assert objects(configs.default_future_limit(brokers)) == objects(configs.unpinned_protocol(brokers)) == ["default"]


@pytest.mark.parametrize(
    ("code", "fields", "found"),
    [
        ("KAFKA_UPGRADE_ZOOKEEPER_MODE", {"by_zookeeper": True}, 3),
        ("KAFKA_UPGRADE_ZOOKEEPER_MODE", {}, 0),
        ("KAFKA_UPGRADE_METADATA_VERSION", {"metadata_version": 6}, 1),
        ("KAFKA_UPGRADE_METADATA_VERSION", {"metadata_version": 7}, 0),
    ],
)
def test_conditions_on_the_state(code: str, fields: dict[str, Any], found: int) -> None:
    conditions = KafkaUpgrader(None, None, None, None).conditions(
        with_servers(**fields), Upgrade(to="4.3", versions={})
    )
    assert len(list(conditions[code]())) == found


def test_a_registered_controller_that_the_inventory_lacks_is_stale() -> None:
    assert objects(stale_controllers(KafkaView(cluster(4)), {1, 2, 3, 9})) == ["controller 9"]


def test_finalize_raises_only_known_and_stable_features_that_all_servers_support() -> None:
    def raised(release: str, *supported: dict[str, int]) -> set[str]:
        return {change.name for change in features_to_raise({MV: 21}, supported, release)}

    assert raised("4.3", OF_4_3) == OF_4_3.keys() - {"vendor.version"}
    assert raised("4.0", OF_4_3) == {MV, "group.version"}
    assert raised("4.3", OF_4_3, {MV: 21, "kraft.version": 1}) == {"kraft.version"}
    assert features_to_raise({**OF_4_3, MV: 28}, [OF_4_3], "4.3") == (FeatureChange(MV, 28, 30),)


@pytest.mark.parametrize(
    ("finalized", "blocks"),
    [
        ({MV: 21, "kraft.version": 1, "group.version": 0}, False),
        ({MV: 22}, True),
        ({MV: 99}, True),
        ({MV: 21, "transaction.version": 2}, True),
        ({MV: 21, "vendor.version": 1}, True),
    ],
)
def test_features_that_end_the_rollback_to_3_9(finalized: dict[str, int], blocks: bool) -> None:
    assert bool(features_beyond(finalized, "3.9")) is blocks


@pytest.mark.parametrize(
    ("broker", "controller", "default", "lost"),
    [
        (in_file({MIN_ISR: "2"}), "2", None, 0),
        (in_file({MIN_ISR: "2"}), "1", None, 1),
        (in_file({MIN_ISR: "2"}), "1", "2", 0),
        (own({MIN_ISR: "1"}), "2", "2", 1),
    ],
    ids=["same", "the controller's file wins", "a cluster-wide value stays", "the broker's own is removed"],
)
def test_eligible_leader_replicas_replace_a_minimum(
    broker: Configs, controller: str, default: str | None, lost: int
) -> None:
    view = KafkaView(cluster(1, controllers=(2,), apart=True, leader=2))
    values = {name(1): broker, name(2): in_file({MIN_ISR: controller})}
    assert len(list(min_isr_losses(view, values, default))) == lost
