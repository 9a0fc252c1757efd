"""An upgrade is not told to go on while a server is out: the next one may not come back either."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from tests.support.answers import check_of
from tests.support.kafka.builders import cluster
from tests.support.zk.builders import change, state_of


@pytest.mark.parametrize(
    ("trouble", "goes_on"),
    [
        ({}, True),
        ({"unregistered": [3]}, False),
        ({"fenced": [3]}, False),
        ({"refused": [2]}, False),
        ({"lags": {3: 600_000}}, False),
    ],
)
def test_kafka(trouble: dict[str, Any], goes_on: bool) -> None:
    state = cluster(4, **trouble)
    servers = tuple(replace(s, release="4.0" if s.name.endswith("3") else "3.9") for s in state.servers or ())
    hint = check_of(replace(state, servers=servers), "KAFKA_UPGRADE_UNFINISHED").hint or ""
    assert hint.startswith("finish the upgrade" if goes_on else "restart no other server")


@pytest.mark.parametrize(("third", "goes_on"), [("follower", True), ("behind", False), ("looking", False)])
def test_zookeeper(third: Any, goes_on: bool) -> None:
    state = change(change(state_of("leader", "follower", third), 1, version="3.8.4"), 2, version="3.9.4")
    assert (check_of(state, "ZK_VERSION_SKEW").hint or "").startswith("restart no other server") != goes_on
