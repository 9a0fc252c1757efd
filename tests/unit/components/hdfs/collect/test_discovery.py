"""Discovery of a nameservice from a NameNode's configuration and live DataNodes."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any
from unittest.mock import MagicMock

import pytest

from bdops.components.hdfs.collect import discovery
from bdops.inventory.discovered import SeedAddress, seed_instance
from bdops.plugin.discovery import Discovery

NODES = {
    "dn1.example:9866": {"xferaddr": "10.0.0.1:9866", "infoAddr": "10.0.0.1:9864", "infoSecureAddr": "10.0.0.1:9865"}
}
HA = {
    "dfs.nameservices": "one,two",
    "dfs.nameservice.id": "two",
    "dfs.ha.namenodes.two": "a,b",
    "dfs.namenode.rpc-address.two.a": "nn1:8020",
    "dfs.namenode.rpc-address.two.b": "nn2:8020",
    "dfs.namenode.http-address.two.a": "nn1:9870",
    "dfs.namenode.https-address.two.a": "nn1:9871",
    "dfs.namenode.https-address.two.b": "nn2:9872",
    "dfs.namenode.shared.edits.dir.one": "qjournal://jn7:8485/one",
    "dfs.namenode.shared.edits.dir": "qjournal://jn1:8486;jn2/two",
    "dfs.journalnode.https-address": "0.0.0.0:8481",
}


def discover(monkeypatch: pytest.MonkeyPatch, conf: Mapping[str, str], server: str, **given: Any) -> Discovery:
    web = MagicMock()
    web.__enter__.return_value = web
    web.configuration.return_value = conf
    web.bean.return_value = ({"LiveNodes": json.dumps(NODES)}, 0)
    monkeypatch.setattr(discovery.connections, "web", lambda *_, **__: web)
    named = SeedAddress.of("hdfs", server)
    return discovery.discover(seed_instance(named, given), 5)


@pytest.mark.parametrize(
    ("default", "port"), [("hdfs://nn1", 8020), ("hdfs://nn1:9000/", 9000), ("hdfs://0.0.0.0:9000", 9000)]
)
def test_a_single_namenode_omits_the_default_port(monkeypatch: pytest.MonkeyPatch, default: str, port: int) -> None:
    conf = {"fs.defaultFS": default, "dfs.namenode.rpc-address": "", "dfs.nameservices": ""}
    first = discover(monkeypatch, conf, "nn1").servers[0]
    assert (first.address, first.settings["rpc_port"]) == ("nn1", port)


def test_tls_ports_and_the_nameservices_own_journals_are_used(monkeypatch: pytest.MonkeyPatch) -> None:
    result = discover(monkeypatch, HA, "https://nn1:9871")
    ports = [(s.address, s.roles[0], s.settings["http_port"]) for s in result.servers]
    assert ports == [
        ("nn1", "namenode", 9871),
        ("nn2", "namenode", 9872),
        ("jn1", "journalnode", 8481),
        ("jn2", "journalnode", 8481),
        ("dn1.example", "datanode", 9865),
    ]
    assert [s.settings["rpc_port"] for s in result.servers[2:4]] == [8486, 8485]
    assert result.settings == {"nameservice": "two"}
