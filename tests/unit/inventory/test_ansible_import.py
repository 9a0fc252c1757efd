"""What real Ansible inventories have: bastions, sudo, racks, IDs, TLS, secrets inside values, and several files."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from bdops.core.model import Cluster
from bdops.errors import ConfigError
from bdops.inventory.ansible import import_inventory
from bdops.inventory.load import load_inventory
from bdops.registry import COMPONENTS, settings

DATA = Path(__file__).parent / "data"


def imported(source: Path, folder: Path) -> tuple[Cluster, str]:
    """Return the cluster that bdops loads from the result, and the result's text with its notes."""
    text, _ = import_inventory(source, "site")
    (folder / ".result.yaml").write_text(text)
    (cluster,) = load_inventory(folder / ".result.yaml", {name: settings(name) for name in COMPONENTS}).clusters
    return cluster, text


def with_variables(folder: Path, **variables: Any) -> tuple[Cluster, str]:
    (folder / "hosts.json").write_text(json.dumps({"all": {"vars": variables}, "kafka": {"hosts": {"k1": None}}}))
    return imported(folder / "hosts.json", folder)


def test_bastion_sudo_tls_racks_and_ids_are_imported(tmp_path: Path) -> None:
    cluster, _ = imported(DATA / "ansible-proxycommand-become-rack.ini", tmp_path)
    instances = {i.component: i for deployment in cluster.deployments for i in deployment.instances}
    broker, zk = instances["kafka"], instances["zk"]
    assert (broker.host.ssh.jump, broker.host.rack) == ("ops@bastion.example.com", "az-a")
    assert broker.service is not None
    assert broker.service.sudo
    assert (broker.settings.node_id, broker.settings.security.protocol) == (11, "SSL")
    assert (zk.settings.myid, zk.settings.tls is not None) == (3, True)


@pytest.mark.parametrize(
    ("arguments", "jump"),
    [
        ("-o ProxyCommand='ssh -q -p 2200 -l ops gate -W %h:%p'", "ops@gate:2200"),
        ("-o 'ProxyCommand /usr/bin/ssh ops@gate nc %h %p'", "ops@gate"),
        ("-oProxyJump=gate -C", "gate"),
        ("-J ops@gate:22", "ops@gate:22"),
    ],
)
def test_every_spelling_of_a_bastion_is_read(arguments: str, jump: str, tmp_path: Path) -> None:
    cluster, text = with_variables(tmp_path, ansible_ssh_common_args=arguments)
    assert (cluster.hosts[0].ssh.jump, "not imported" in text) == (jump, False)


@pytest.mark.parametrize(
    ("variables", "note"),
    [
        ({"ansible_ssh_common_args": "-o ProxyCommand='aws ssm start-session --target %h'"}, "ProxyCommand in ansible"),
        ({"ansible_ssh_common_args": "-J one,two"}, "ProxyJump in ansible_ssh_common_args is not imported"),
        ({"ansible_ssh_extra_args": "-o StrictHostKeyChecking=no"}, "the option StrictHostKeyChecking"),
        ({"ansible_become": True, "ansible_become_method": "su"}, "ansible_become_method has no equivalent"),
        ({"ansible_connection": "winrm"}, "ansible_connection has no equivalent"),
        ({"broker_id": "{{ groups.kafka.index(inventory_hostname) }}"}, "broker_id is not imported"),
        ({"ssl_mutual_auth_enabled": True}, "ssl_mutual_auth_enabled is not imported"),
    ],
)
def test_what_cannot_be_imported_is_named(variables: dict[str, Any], note: str, tmp_path: Path) -> None:
    cluster, text = with_variables(tmp_path, **variables)
    assert f"# k1: {note}" in text
    assert cluster.hosts[0].ssh.jump is None
    assert "sudo: true" not in text


def test_secrets_inside_values_are_left_out(tmp_path: Path) -> None:
    _, text = imported(DATA / "ansible-secret-in-value.yml", tmp_path)
    assert "not-a-real-secret" not in text
    assert all(f"{name} looks like a secret" in text for name in ("kafka_jaas", "sasl_users", "ldap_props"))


@pytest.mark.parametrize(
    "variables",
    [
        {"database": "postgresql://hive:hunter2@db/metastore"},
        {"extra": "broker.id=1\nssl.key.password=hunter2\n"},
        {"environment": [{"name": "DB_PASSWORD", "value": "hunter2"}]},
        {"arguments": ["--password", "hunter2"]},
        {"admin_password": "{{ chosen | default('hunter2') }}"},
        {"admin_password": "hunter2{{ suffix }}"},
        {"admin_password": "{{ shared }}", "shared": "hunter2"},
        {"admin_password": "hunter2", "login": "admin/hunter2"},
        {"vault_kafka": "hunter2"},
        {"passwords": {"alice": "hunter2"}},
        {"ansible_ssh_pass": "hunter2"},
        {"ansible_ssh_common_args": "-o ProxyCommand='sshpass -p hunter2 ssh -W %h:%p gate'"},
    ],
    ids=lambda variables: str(variables)[:40],
)
def test_no_secret_is_copied(variables: dict[str, Any], tmp_path: Path) -> None:
    cluster, text = with_variables(tmp_path, **variables, token_lifetime_ms=5, keystore_password_file="/etc/pw")
    assert "hunter2" not in text
    assert (cluster.hosts[0].vars["token_lifetime_ms"], cluster.hosts[0].vars["keystore_password_file"]) == (
        5,
        "/etc/pw",
    )


def test_a_directory_is_read_with_its_variables(tmp_path: Path) -> None:
    files = {
        "10-kafka": "[kafka]\nk1\n",
        "more/20-zk.yml": "zookeeper: {hosts: {'z1:2200': }}\n",
        "30-kafka.ini": "[kafka]\nk2\n",
        "group_vars/kafka/main.yml": "kafka_broker_custom_properties: {broker.rack: a, ssl.key.password: hunter2}\n",
        "README.md": "Not an inventory.\n",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    cluster, text = imported(tmp_path, tmp_path)
    assert [(h.name, h.rack, h.ssh.port) for h in cluster.hosts] == [
        ("k1", "a", 22),
        ("k2", "a", 22),
        ("z1", None, 2200),
    ]
    assert "hunter2" not in text


def test_a_plugin_is_refused_with_the_way_to_export_it(tmp_path: Path) -> None:
    (tmp_path / "aws_ec2.yml").write_text("plugin: amazon.aws.aws_ec2\n")
    with pytest.raises(ConfigError, match="plugin is not run") as caught:
        import_inventory(tmp_path, "site")
    assert "--list" in (caught.value.hint or "")


def test_the_json_of_ansible_inventory_is_read(tmp_path: Path) -> None:
    cluster, _ = imported(DATA / "ansible-inventory-list.json", tmp_path)
    (kafka,) = cluster.deployments
    assert [(i.host.name, i.host.address) for i in kafka.instances] == [("k1", "10.0.0.1"), ("k2", "k2")]


def test_an_ipv6_address_may_have_a_port(tmp_path: Path) -> None:
    cluster, _ = imported(DATA / "ansible-ipv6-with-port.ini", tmp_path)
    assert [(host.address, host.ssh.port) for host in cluster.hosts] == [("2001:db8::7", 2201)]


@pytest.mark.parametrize("value", ["3.10", "1e3", "0x1F", "0o17", "1_000", "007", "+5", "1,2"])
@pytest.mark.parametrize(
    ("name", "form"),
    [("h.ini", "k1 version={0} rack={0}\n"), ("h.yml", "all:\n hosts:\n  k1:\n   version: {0}\n   rack: {0}\n")],
)
def test_values_that_look_like_numbers_keep_their_spelling(value: str, name: str, form: str, tmp_path: Path) -> None:
    (tmp_path / name).write_text(form.format(value))
    (host,) = imported(tmp_path / name, tmp_path)[0].hosts
    assert (host.vars["version"], host.rack) == (value, value)


def test_a_comment_after_a_value_changes_no_setting(tmp_path: Path) -> None:
    (tmp_path / "h.ini").write_text("[kafka]\nk1\n[kafka:vars]\nansible_become=true # always\nbroker_id=7  # fixed\n")
    (broker,) = imported(tmp_path / "h.ini", tmp_path)[0].deployments[0].instances
    assert (broker.service and broker.service.sudo, broker.settings.node_id) == (True, 7)
