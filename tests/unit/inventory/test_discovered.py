"""The first inventory, made of what servers tell: it must be valid, and short."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.__main__ import run
from bdops.components.es.collect.discovery import parse_node as es_node
from bdops.components.kafka.collect.discovery import parse_controllers
from bdops.components.zk.collect.discovery import discovered_server as zk_member
from bdops.components.zk.state import Member
from bdops.errors import ConfigError, ExitCode, UsageError
from bdops.inventory import discovered
from bdops.inventory.cli_settings import parse_cli_settings
from bdops.inventory.discovered import SeedAddress, inventory_text, seed_instance
from bdops.inventory.load import load_inventory
from bdops.plugin.discovery import DiscoveredServer, Discovery
from bdops.registry import COMPONENTS, settings


def written(discoveries: dict[str, Discovery], tmp_path: Path, **given: dict[str, Any]) -> tuple[dict[str, Any], Any]:
    """The cluster's section as it is written, and what the inventory makes of it."""
    text = inventory_text("prod", discoveries, given)
    file = tmp_path / "inventory.yaml"
    file.write_text(text)
    loaded = load_inventory(file, {name: settings(name) for name in COMPONENTS})
    return yaml.safe_load(text)["clusters"]["prod"], loaded.clusters[0]


def brokers(*names: str) -> list[DiscoveredServer]:
    return [
        DiscoveredServer(address=name, roles=("broker",), settings={"node_id": n, "port": 9092}, rack=f"r{n % 2}")
        for n, name in enumerate(names, start=1)
    ]


def test_hosts_of_one_domain_are_one_range(tmp_path: Path) -> None:
    names = [f"kafka{n}.example.com" for n in (1, 2, 3, 4)]
    section, cluster = written({"kafka": Discovery(servers=brokers(*names))}, tmp_path)
    assert section["hosts"] == {
        "kafka[1,3]": {"rack": "r1", "address": "{name}.example.com"},
        "kafka[2,4]": {"rack": "r0", "address": "{name}.example.com"},
    }
    assert section["components"]["kafka"]["port"] == 9092
    assert {i.host.address for i in cluster.deployments[0].instances} == set(names)


def test_hosts_of_the_same_first_name_keep_their_domains(tmp_path: Path) -> None:
    section, cluster = written({"kafka": Discovery(servers=brokers("kafka.a.example", "kafka.b.example"))}, tmp_path)
    assert set(section["hosts"]) == {"kafka.a.example", "kafka.b.example"}
    assert len(cluster.deployments[0].instances) == 2


def test_two_systems_on_one_host_share_it(tmp_path: Path) -> None:
    zk = [DiscoveredServer(address="10.0.0.1", roles=("participant",), settings={"myid": 1, "client_port": 2181})]
    section, cluster = written(
        {
            "kafka": Discovery(servers=brokers("10.0.0.1", "10.0.0.2")),
            "zk": Discovery(servers=zk, notes=("one alone",)),
        },
        tmp_path,
        kafka={"security": {"protocol": "SSL"}},
    )
    assert list(section["hosts"]) == ["10.0.0.1", "10.0.0.2"]
    assert {d.component for d in cluster.deployments} == {"kafka", "zk"}
    kafka = next(d for d in cluster.deployments if d.component == "kafka")
    assert kafka.instances[0].settings.security.protocol == "SSL"


def test_an_ipv6_address_has_a_name(tmp_path: Path) -> None:
    _, cluster = written({"kafka": Discovery(servers=brokers("fd00::1", "fd00::2"))}, tmp_path)
    assert [h.address for h in cluster.hosts] == ["fd00::1", "fd00::2"]


@pytest.mark.parametrize(
    ("text", "host", "port", "tls"),
    [
        ("kafka1:9092", "kafka1", 9092, False),
        ("kafka1", "kafka1", None, False),
        ("https://es1:9200/", "es1", 9200, True),
        ("[fd00::1]:9092", "fd00::1", 9092, False),
        ("fd00::1", "fd00::1", None, False),
    ],
)
def test_how_a_server_is_named(text: str, host: str, port: int | None, tls: bool) -> None:
    named = SeedAddress.of("es", text)
    assert (named.host, named.port, named.tls) == (host, port, tls)


@pytest.mark.parametrize("text", ["", ":9092", "kafka1:x", "https://"])
def test_an_invalid_address_is_rejected(text: str) -> None:
    with pytest.raises(UsageError, match="expected HOST:PORT"):
        SeedAddress.of("kafka", text)


def test_settings_are_those_of_the_inventory() -> None:
    given = parse_cli_settings(["kafka.security.protocol=SASL_SSL", "kafka.security.sasl.password.env=PASSWORD"])
    instance = seed_instance(SeedAddress.of("kafka", "kafka1:9094"), given["kafka"])
    assert (instance.host.address, instance.settings.port) == ("kafka1", 9094)
    assert instance.settings.security.sasl.password.env == "PASSWORD"
    with pytest.raises(ConfigError, match="protocl"):
        seed_instance(SeedAddress.of("kafka", "kafka1"), parse_cli_settings(["kafka.security.protocl=SSL"])["kafka"])
    with pytest.raises(UsageError, match="expected COMPONENT"):
        parse_cli_settings(["security.protocol=SSL"])


@pytest.mark.parametrize(
    ("configs", "controllers"),
    [
        ({"controller.quorum.voters": "1@c1:9093,2@[fd00::1]:9093"}, {1: ("c1", 9093), 2: ("fd00::1", 9093)}),
        ({"controller.quorum.bootstrap.servers": "c1:9093,c2:9093"}, {-1: ("c1", 9093), -2: ("c2", 9093)}),
        ({"controller.quorum.voters": ""}, {}),
    ],
)
def test_who_the_controllers_are(configs: dict[str, str], controllers: dict[int, tuple[str, int]]) -> None:
    assert parse_controllers(configs) == controllers


def test_a_node_of_opensearch() -> None:
    node = {
        "name": "os1", "ip": "10.0.0.1", "roles": ["cluster_manager", "data", "remote_cluster_client"],
        "http": {"publish_address": "os1.example.com/10.0.0.1:9201"}, "attributes": {"zone": "a"},
        "settings": {"path": {"data": "/data", "logs": "/logs"}},
    }  # fmt: skip
    server = es_node(node, "es1")
    assert (server.address, server.roles, server.rack) == ("10.0.0.1", ["master", "data"], "a")
    assert server.settings["data_dirs"] == ["/data"]
    assert es_node({"name": "c", "ip": "10.0.0.2"}, "es1").roles == ["coordinating"]


def test_a_member_that_listens_on_every_address_has_its_own() -> None:
    server = seed_instance(SeedAddress.of("zk", "zk3"), {})
    everywhere = Member(id=1, address="zk1:2888:3888", client="0.0.0.0:2182")
    assert (zk_member(everywhere, server).address, zk_member(everywhere, server).settings["client_port"]) == (
        "zk1",
        2182,
    )
    assert zk_member(Member(id=2, address="zk2:2888:3888"), server).settings["client_port"] == 2181
    assert zk_member(Member(id=3, address="0.0.0.0:2888:3888", client="0.0.0.0:2181"), server).address == "zk3"


def test_members_report_the_port_without_tls() -> None:
    server = seed_instance(SeedAddress.of("zk", "https://zk1:2281"), {})
    member = Member(id=1, address="zk1:2888:3888", client="0.0.0.0:2181")
    assert zk_member(member, server).settings["client_port"] == 2281


def test_servers_that_share_a_host_are_all_there(tmp_path: Path) -> None:
    controller = DiscoveredServer(
        address="k1.x", roles=("controller",), settings={"node_id": 101, "controller_port": 9093}
    )
    nodes = [
        DiscoveredServer(address="k1.x", roles=("data",), settings={"port": p, "transport_port": p + 100})
        for p in (1, 2)
    ]
    discoveries = {"kafka": Discovery(servers=[*brokers("k1.x", "k2.x"), controller]), "es": Discovery(servers=nodes)}
    _, cluster = written(discoveries, tmp_path)
    kafka, es = cluster.deployments
    assert {(i.host.address, i.settings.node_id, *i.roles) for i in kafka.instances} == {
        ("k1.x", 1, "broker"),
        ("k2.x", 2, "broker"),
        ("k1.x", 101, "controller"),
    }
    assert [(i.host.address, i.settings.port) for i in es.instances] == [("k1.x", 1), ("k1.x", 2)]


def test_the_written_inventory_is_valid_and_keeps_the_given_tls(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    answer = [DiscoveredServer(address="es1", roles=("data",), settings={"port": 9200})]
    monkeypatch.setattr(discovered, "discover_from_seed", lambda *_, **__: Discovery(servers=answer))
    assert run(["inventory", "init", "--es", "https://es1:9200"]) == 0
    assert yaml.safe_load(capsys.readouterr().out)["clusters"]["prod"]["components"]["es"]["tls"] == {}
    assert run(["inventory", "init", "--es", "es1", "--name", "a b"]) == ExitCode.USAGE
    answer *= 2
    assert run(["inventory", "init", "--es", "es1"]) == ExitCode.CONFIG
    assert "both on port 9200" in capsys.readouterr().err
