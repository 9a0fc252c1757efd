"""The order in which servers are tried."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from socket import socket

import pytest

from bdops.components.es.operations.driver import EsDriver
from bdops.components.flink.client.cluster import FlinkCluster
from bdops.components.hdfs.client.connect import nameservice
from bdops.core.model import Deployment, Host, Instance
from bdops.errors import NotAuthorised, Unreachable
from bdops.registry import settings
from bdops.transport.failover import Failover
from tests.support.hdfs.servers import hadoop, status
from tests.support.servers import Handler, http, serving


def test_the_latest_failure_is_tried_last_until_it_responds() -> None:
    failover = Failover()
    for name in "ba":
        with pytest.raises(Unreachable), failover.trying(name):
            raise Unreachable("no answer")
    assert failover.order("abcd") == list("cdba")
    with failover.trying("a"):
        pass
    assert failover.order("abcd") == list("acdb")


def test_a_refusal_is_not_a_failure_to_respond() -> None:
    failover = Failover()
    with pytest.raises(NotAuthorised), failover.trying("a"):
        raise NotAuthorised("wrong password")
    assert failover.order("ab") == list("ab")


def active_namenode(deployment: Deployment) -> str:
    with nameservice(deployment, timeout_s=5) as client:
        return client.active()


CLIENTS: dict[str, tuple[str, str, Handler, Callable[[Deployment], Callable[[], object]]]] = {
    "es": ("master", "port", http({"master_node": '{"master_node": "a"}'}), lambda d: EsDriver(d).entry),
    "flink": (
        "jobmanager",
        "rest_port",
        http({"config": "{}", "overview": "{}"}),
        lambda d: partial(FlinkCluster(d).find, "/config"),
    ),
    "hdfs": ("namenode", "rpc_port", hadoop(lambda *_: status(1)), lambda d: partial(active_namenode, d)),
}


@pytest.mark.parametrize("system", CLIENTS)
def test_an_unresponsive_first_server_is_not_tried_again(system: str) -> None:
    role, key, handler, client = CLIENTS[system]
    tries: list[socket] = []
    with serving(tries.append) as broken, serving(handler) as sound:
        instances = tuple(
            Instance(
                cluster="failover",
                component=system,
                host=Host(name=f"node{port}", address="127.0.0.1"),
                roles=frozenset({role}),
                settings=settings(system).type(**{key: port, **({"user": "tester"} if system == "hdfs" else {})}),
            )
            for port in (broken, sound)
        )
        ask = client(
            Deployment(cluster="failover", component=system, instances=instances, settings=settings(system).type())
        )
        ask()
        assert tries
        tries.clear()
        ask()
    assert not tries
