"""The order in which a host's instances stop and start."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from itertools import permutations
from typing import Any

import pytest

from bdops.components.zk.settings import Settings
from bdops.core.model import Cluster, Deployment, Host, Instance
from bdops.core.plan import Target
from bdops.jobs.maintenance import maintenance, on_hosts
from bdops.registry import COMPONENTS, component, settings

HOSTS = tuple(Host(name=f"node{n}", address=f"10.0.0.{n}") for n in (1, 2))
STANDS_ON = {"kafka": ("zk",), "hdfs": ("zk",), "zk": (), "es": ()}


def deployment(component: str, *hosts: Host) -> Deployment:
    instances = tuple(
        Instance(cluster="prod", component=component, host=h, roles=frozenset(), settings=Settings()) for h in hosts
    )
    return Deployment(cluster="prod", component=component, instances=instances, settings=Settings())


CLUSTER = Cluster(
    name="prod",
    hosts=HOSTS,
    deployments=(deployment("zk", *HOSTS), deployment("kafka", *HOSTS), deployment("es", HOSTS[0])),
)


def test_dependencies_stop_last_and_start_first() -> None:
    deployments = on_hosts(CLUSTER, ["node2"], STANDS_ON.__getitem__)
    assert [d.component for d in deployments] == ["kafka", "zk"]
    drivers: Any = defaultdict(object)
    parts = maintenance(drivers, deployments, [["node2"]], {"node2": Target(name="prod/node2", acts=("reboot",))})
    assert [(p.component, p.verb) for p in parts] == [
        ("kafka", ""), ("zk", ""), ("kafka", "stop"), ("zk", "stop"), ("host", ""), ("zk", "start"), ("kafka", "start"),
    ]  # fmt: skip
    assert {p.names for p in parts if p.component == "kafka"} == {("prod/kafka/node2",)}
    assert [p.together for p in parts] == [False, False, True, True, False, False, False]
    assert "host" not in {p.component for p in maintenance(drivers, deployments, [["node2"]], {})}


def test_the_order_holds_through_a_system_that_is_on_other_hosts() -> None:
    stands_on = {**STANDS_ON, "engine": ("hdfs",), "hdfs": ("base",), "base": ("zk",), "zk": ("disk",), "disk": ()}
    for names in permutations(("engine", "zk")):
        cluster = replace(CLUSTER, deployments=tuple(deployment(name, *HOSTS) for name in names))
        assert [d.component for d in on_hosts(cluster, ["node1"], stands_on.__getitem__)] == ["engine", "zk"]


@pytest.mark.parametrize("engine", sorted(name for name in COMPONENTS if settings(name).engine))
def test_an_engine_goes_before_the_datanode_and_comes_back_after_it(engine: str) -> None:
    for names in permutations((engine, "hdfs", "zk")):
        cluster = replace(CLUSTER, deployments=tuple(deployment(name, *HOSTS) for name in names))
        deployments = on_hosts(cluster, ["node1"], lambda name: component(name).depends_on)
        drivers: Any = defaultdict(object)
        components = [p.component for p in maintenance(drivers, deployments, [["node1"]], {}) if p.verb]
        assert components == [engine, "hdfs", "zk", "zk", "hdfs", engine]
