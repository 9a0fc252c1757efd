"""How HDFS's /conf pages become settings, which servers a check reads, and which ports have certificates."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hdfs.collect.certificates import https_listeners
from bdops.components.hdfs.collect.server_settings import SUPPORT, canonical, running_settings, sample, uses
from bdops.core.model import Tls
from bdops.core.server_settings import ServerSettings, Setting
from bdops.plugin.server_settings import Rollout
from bdops.transport.hadoop.http import Property
from tests.support.hdfs.states import cluster, datanode, deployment_of, healthy


def test_the_resource_of_a_value_gives_its_kind() -> None:
    settings = running_settings(
        [
            Property("dfs.replication", "3", "hdfs-default.xml"),
            Property("dfs.blocksize", " 64m\n", "file:/etc/hadoop/conf/hdfs-site.xml"),
            Property("fs.trash.interval", "60", "core-site.xml"),
            Property("dfs.some.credential", "<redacted>", "hdfs-site.xml"),
            Property("rpc.engine.org.apache.hadoop.ipc.ProtocolMetaInfoPB", "Engine", "programmatically"),
        ]
    )
    assert {key: (s.value, s.kind, s.secret) for key, s in settings.items()} == {
        "dfs.replication": ("3", "default", False),
        "dfs.blocksize": ("64m", "file", False),
        "fs.trash.interval": ("60", "static", False),
        "dfs.some.credential": (None, "file", True),
    }


@pytest.mark.parametrize(
    ("key", "in_file", "reported"),
    [
        ("dfs.datanode.data.dir", "/data/2, file:///data/1/", "[DISK]file:/data/1/,[DISK]file:/data/2"),
        ("dfs.journalnode.http-address", "0.0.0.0:8480", "jn1:8480"),
        ("dfs.http.policy", "https_only", "HTTPS_ONLY"),
    ],
)
def test_a_value_that_the_server_rewrites_equals_the_files(key: str, in_file: str, reported: str) -> None:
    assert canonical(key, in_file) == canonical(key, reported)
    assert canonical(key, in_file) != canonical(key, reported + "1")


@pytest.mark.parametrize(
    ("key", "roles"),
    [
        ("dfs.namenode.handler.count", {"namenode"}),
        ("dfs.datanode.data.dir", {"datanode"}),
        ("dfs.datanode.peer.stats.enabled", {"namenode", "datanode"}),
        ("dfs.namenode.shared.edits.dir", {"namenode", "journalnode"}),
        ("dfs.namenode.rpc-address.prod.nn1", {"namenode", "zkfc", "journalnode", "datanode"}),
        ("dfs.replication", {"namenode", "zkfc", "journalnode", "datanode"}),
    ],
)
def test_a_key_concerns_the_roles_that_read_it(key: str, roles: set[str]) -> None:
    assert {i.process for i in deployment_of(healthy()).instances if uses(i, key)} == roles


@pytest.mark.parametrize(("datanodes", "limit", "compared"), [(4, 16, 4), (500, 16, 16), (500, 900, 500), (4, 0, 0)])
def test_a_check_compares_all_masters_and_some_datanodes(datanodes: int, limit: int, compared: int) -> None:
    chosen = sample(deployment_of(cluster(datanodes), compared_datanodes=limit))
    assert len({i.name for i in chosen if i.process == "datanode"}) == compared
    assert sum(i.process != "datanode" for i in chosen) == 7


def test_a_rollout_refuses_a_key_of_core_site() -> None:
    deployment = deployment_of(healthy())
    changes = {"fs.trash.interval": "1", "dfs.replication": "2", "io.file.buffer.size": None}
    reasons = SUPPORT.refusals(Rollout(deployment, deployment.instances, changes, 1))
    assert [(r.rule, r.objects) for r in reasons] == [("HDFS_SETTING_REFUSED", ("fs.trash.interval",))]


def test_plain_http_needs_no_handshake() -> None:
    assert list(https_listeners(deployment_of(healthy()), healthy())) == []


def test_with_tls_every_web_server_has_a_certificate() -> None:
    listeners = list(https_listeners(deployment_of(healthy(), tls=Tls(), routers=("router:50072",)), healthy()))
    assert len(listeners) == 10
    assert listeners[-1] == ("router:50072", "router", 50072)


def test_datanodes_outside_the_sample_have_the_https_port_of_the_others() -> None:
    both = ServerSettings(name=datanode(1), settings={"dfs.http.policy": Setting(value="HTTP_AND_HTTPS")})
    servers = (both, ServerSettings(name=datanode(2)), ServerSettings(name=datanode(3), error="not read"))
    listeners = https_listeners(deployment_of(healthy()), replace(healthy(), server_settings=servers))
    assert {name: port for name, _, port in listeners} == dict.fromkeys(map(datanode, (1, 3, 4)), 9865)
