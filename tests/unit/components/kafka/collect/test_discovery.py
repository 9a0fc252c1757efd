"""Discovering a cluster from one broker."""

from __future__ import annotations

from types import SimpleNamespace
from unittest.mock import MagicMock

import pytest
from kafka.protocol.api_key import ApiKey

from bdops.components.kafka.collect import discovery
from bdops.components.kafka.state import Broker
from bdops.inventory.discovered import SeedAddress, seed_instance


@pytest.mark.parametrize(("controller", "doubtful"), [("b1:9093", False), ("b1.inside:9093", True)])
def test_a_controller_that_is_no_known_broker_is_in_doubt(
    monkeypatch: pytest.MonkeyPatch, controller: str, doubtful: bool
) -> None:
    """Brokers advertise one host name on the queried listener, and the controllers use another."""
    connection = SimpleNamespace(by_zookeeper=False, requests=frozenset({ApiKey.DescribeQuorum}), close=lambda: None)
    queries = MagicMock()
    queries.describe_cluster.return_value = ("id", (Broker(id=1, host="b1", port=9092),))
    queries.fetch_broker_id.return_value = 1
    queries.broker_configs.return_value = {discovery.BOOTSTRAP: controller}
    monkeypatch.setattr(discovery, "connect_instance", lambda *_: connection)
    monkeypatch.setattr(discovery, "queries", queries)
    result = discovery.discover(seed_instance(SeedAddress.of("kafka", "b1"), {}), 5)
    assert len(result.servers) == 1 + doubtful
    assert (discovery.BOOTSTRAP_NOTE in result.notes) == doubtful
