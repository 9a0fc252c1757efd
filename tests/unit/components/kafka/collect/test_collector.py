"""The collector sends each request once, and backs off from overloaded brokers."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path

import pytest
from kafka.protocol.admin import DescribeClusterRequest, DescribeClusterResponse
from kafka.protocol.metadata import MetadataRequest, MetadataResponse

from bdops.components.kafka.client.connection import Connection, Endpoint, Throttled, connect
from bdops.components.kafka.collect.collector import read_state
from bdops.components.kafka.settings import Security, Settings
from bdops.components.kafka.state import KafkaState
from bdops.core.model import Deployment, Host, Instance
from tests.support.kafka.fake_broker import FakeBroker
from tests.support.servers import serving

HOUR_MS = 3_600_000


@pytest.fixture(autouse=True)
def _state_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))


@contextmanager
def connection_to(broker: FakeBroker) -> Iterator[Connection]:
    with serving(broker) as port:
        endpoint = Endpoint("test", "127.0.0.1", port)
        with closing(connect(endpoint, Security(), deadline=time.monotonic() + 60)) as connection:
            yield connection


def read(brokers: Sequence[FakeBroker], *readings: str, timeout_s: float = 60) -> KafkaState:
    with ExitStack() as stack:
        instances = tuple(
            Instance(
                cluster="prod",
                component="kafka",
                host=Host(name=f"node{n}", address="127.0.0.1"),
                roles=frozenset({"broker"}),
                settings=Settings(node_id=n, port=stack.enter_context(serving(broker))),
            )
            for n, broker in enumerate(brokers, 1)
        )
        deployment = Deployment(cluster="prod", component="kafka", instances=instances, settings=Settings())
        return read_state(deployment, timeout_s=timeout_s, readings=frozenset(readings))


def requests(brokers: Sequence[FakeBroker]) -> Counter[str]:
    return Counter(name for broker in brokers for name in broker.received)


def throttling(throttle_ms: int) -> FakeBroker:
    return FakeBroker({MetadataRequest: lambda _: MetadataResponse(throttle_time_ms=throttle_ms)})


def test_the_next_request_waits_for_the_throttle_time() -> None:
    with connection_to(throttling(200)) as connection:
        started = time.monotonic()
        for _ in range(2):
            connection.call(MetadataRequest(), deadline=started + 60)
        assert time.monotonic() - started >= 0.2


def test_no_request_is_sent_if_the_throttle_outlasts_the_deadline() -> None:
    broker = throttling(HOUR_MS)
    with connection_to(broker) as connection:
        connection.call(MetadataRequest(), deadline=time.monotonic() + 60)
        with pytest.raises(Throttled):
            connection.call(MetadataRequest(), deadline=time.monotonic() + 60)
    assert broker.received == ["ApiVersions", "Metadata"]


def test_the_metadata_is_requested_from_two_overloaded_brokers_at_most() -> None:
    brokers = [throttling(HOUR_MS) for _ in range(5)]
    state = read(brokers, "topics")
    assert state.topics is None
    assert "throttles this client" in state.unread["topics"]
    assert requests(brokers)["Metadata"] == 2


def test_the_list_of_brokers_is_not_requested_from_each_broker() -> None:
    brokers = [FakeBroker() for _ in range(5)]
    assert read(brokers, "groups").groups == ()
    assert requests(brokers) == {"ApiVersions": 5, "DescribeCluster": 2, "ListGroups": 5}


def test_groups_are_unknown_without_the_permission_to_list_all() -> None:
    denied = {DescribeClusterRequest: lambda _: DescribeClusterResponse(authorized_operations=set())}
    state = read([FakeBroker(denied), FakeBroker(denied)], "groups")
    assert state.groups is None
    assert "groups may be hidden" in state.unread["groups"]
