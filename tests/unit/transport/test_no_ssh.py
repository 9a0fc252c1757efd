"""Hosts with `ssh: none` are never contacted, and commands that need SSH say so."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from bdops.checks.engine import run_checks
from bdops.collect.server_logs import read_logs
from bdops.components.host.collect.collector import read_state
from bdops.components.host.component import COMPONENT
from bdops.components.kafka.collect.host_volumes import with_sizes
from bdops.components.kafka.component import COMPONENT as KAFKA
from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.state import KafkaState, LogDir
from bdops.components.zk.collect.host_files import read_files
from bdops.core.model import Cluster
from bdops.errors import ConfigError, Unreachable
from bdops.inventory.load import load_inventory
from bdops.registry import settings
from bdops.transport.diagnostics import collect_diagnostics
from bdops.transport.services.actions import log_tail, service_of
from bdops.transport.ssh.pool import NONE, SshPool
from tests.support.cli import bdops as run_bdops

INVENTORY = """
version: 1
clusters:
  managed:
    ssh: none
    hosts: {k1: , k2: {ssh: {port: 22}}}
    components: {kafka: {hosts: "*", service: {unit: kafka}}}
"""
POD = "manager: kubernetes, pod: k, namespace: n, context: c"


def cluster_of(folder: Path, text: str) -> Cluster:
    file = folder / "inventory.yaml"
    file.write_text(text)
    (cluster,) = load_inventory(file, {"kafka": settings("kafka")}).clusters
    return cluster


def test_hosts_without_ssh_are_left_out_of_the_checks(tmp_path: Path) -> None:
    cluster = cluster_of(tmp_path, INVENTORY.replace("k2: {ssh: {port: 22}}", "k2: "))
    assert [h.ssh.none for h in cluster.hosts] == [True, True]
    state = read_state(cluster, timeout_s=5)
    assert (state.expected, state.hosts) == ((), ())
    assert list(run_checks(COMPONENT.checks, replace(state, serving={}), component="host")) == []


def test_a_command_that_needs_ssh_reports_that(tmp_path: Path) -> None:
    cluster = cluster_of(tmp_path, INVENTORY)
    with SshPool(cluster.hosts) as pool, pytest.raises(Unreachable, match="disables SSH") as raised:
        pool.run(cluster.hosts[0], ["true"], timeout_s=5)
    assert raised.value.code == NONE
    with pytest.raises(ConfigError, match="cannot be restarted from here") as refused:
        service_of(cluster.deployments[0].instances[0])
    assert "can-stop" in str(refused.value.hint)


def test_unreadable_diagnostics_give_the_reason(tmp_path: Path) -> None:
    """`host look` with SSH enabled on other hosts, and without a configured service."""
    managed = cluster_of(tmp_path, INVENTORY)
    unnamed = cluster_of(
        tmp_path, INVENTORY.replace("ssh: none", "ssh: {port: 1}").replace(", service: {unit: kafka}", "")
    )
    with SshPool(()) as pool:
        seen = [
            collect_diagnostics(pool, c.deployments[0].instances[0], lines=5, stacks=True) for c in (managed, unnamed)
        ]
    assert [e.missing for e in seen] == [
        {"log.txt": "cannot be read: the inventory disables SSH for its host (`ssh: none`)"},
        {"log.txt": "cannot be read: the inventory has no `service` for it"},
    ]


def test_a_job_that_asks_for_a_log_gets_a_note_instead_of_an_error(tmp_path: Path) -> None:
    """Jobs read the log to explain why a server did not come back."""
    (kafka,) = cluster_of(tmp_path, INVENTORY).deployments
    with SshPool([kafka.instances[0].host]) as pool:
        (line,) = log_tail(pool, kafka.instances[0])
    assert "disables SSH" in line


def test_a_host_with_its_own_ssh_settings_has_ssh(tmp_path: Path) -> None:
    """Otherwise its checks would silently disappear."""
    assert [h.ssh.none for h in cluster_of(tmp_path, INVENTORY).hosts] == [True, False]


def test_configured_services_do_not_produce_a_message_for_each_host(tmp_path: Path) -> None:
    text = INVENTORY.replace("k2: {ssh: {port: 22}}", "k2: ")
    (kafka,) = cluster_of(tmp_path, text).deployments
    assert read_logs(kafka, {i.name for i in kafka.instances}, LOG_RULES, timeout_s=5) == ()
    assert read_files(kafka, timeout_s=5) is None


@pytest.mark.parametrize(("ssh", "codes"), [("none", []), ("{port: 1}", ["KAFKA_DISK_USE"])])
def test_a_size_that_can_never_be_read_skips_the_check(tmp_path: Path, ssh: str, codes: list[str]) -> None:
    """Brokers before Kafka 3.3 do not report it. A permanent UNKNOWN would hide real problems."""
    text = INVENTORY.replace("ssh: none", f"ssh: {ssh}").replace("{k1: , k2: {ssh: {port: 22}}}", "{127.0.0.1: }")
    (kafka,) = cluster_of(tmp_path, text).deployments
    log_dirs = [LogDir(broker=1, path="/data", replicas={"t-0": 5})]
    dirs = with_sizes(log_dirs, {1: kafka.instances[0]}, hosts=[kafka.instances[0].host], timeout_s=5)
    state = KafkaState(cluster="managed", taken_at=datetime.now(UTC), log_dirs=dirs)
    results = run_checks([c for c in KAFKA.checks if c.code == "KAFKA_DISK_USE"], state, component="kafka")
    assert [r.code for r in results] == codes


@pytest.mark.parametrize(
    ("argv", "code", "words"),
    [
        (["exec", "@broker", "--", "true"], 4, "disables SSH for these hosts"),
        (["host", "look"], 4, "disables SSH for these hosts"),
        (["kafka", "restart", "--yes"], 3, "managed/kafka/k1 cannot be restarted from here"),
        (["host", "restart", "k1", "--yes"], 3, "managed/kafka/k1 cannot be restarted from here"),
        (
            ["run", "replace-dead-host", "-e", "host=k1", "--yes"],
            4,
            "test the connection: the inventory disables SSH",
        ),
        (["run", "patch-rack", "-e", "hosts=k1", "-e", "command=true", "--yes"], 3, "cannot be restarted from here"),
        (
            ["run", "add-broker", "-e", "host=k1", "--yes"],
            3,
            "start the broker: managed/kafka/k1 cannot be restarted from here",
        ),
    ],
)
def test_a_command_that_needs_a_host_fails_once_and_immediately(
    tmp_path: Path, argv: list[str], code: int, words: str
) -> None:
    """Nothing listens at these addresses, so a connection error would mean that one was contacted."""
    file = tmp_path / "inventory.yaml"
    file.write_text(INVENTORY.replace("{k1: , k2: {ssh: {port: 22}}}", "{k1: {address: 127.0.0.1}}"))
    done = run_bdops(*argv, home=tmp_path, BDOPS_INVENTORY=str(file), BDOPS_STATE_DIR=str(tmp_path / "state"))
    assert done.returncode == code, done.stderr
    assert done.stderr.count(words) == 1
    assert "refused" not in done.stderr + done.stdout
    assert "doctor connect" not in done.stderr


@pytest.mark.thorough  # a session of ZooKeeper is waited for
def test_a_job_without_a_place_for_its_lease_runs_with_alone(tmp_path: Path) -> None:
    inventory, book = tmp_path / "inventory.yaml", tmp_path / "book.yaml"
    inventory.write_text(
        "version: 1\nclusters:\n  managed:\n    ssh: none\n    hosts: {z1: {address: 127.0.0.1}}\n"
        "    components: {zk: {hosts: z1, client_port: 1, admin_port: 2}}\n"
    )
    book.write_text("version: 1\nhelp: Look.\nsteps:\n  - {do: check, exit_codes: [2]}\n")
    argv = ("run", str(book), "-i", str(inventory), "--yes")
    refused = run_bdops(*argv, home=tmp_path)
    assert (refused.returncode, "--alone" in refused.stderr) == (3, True), refused.stderr
    done = run_bdops(*argv, "--alone", home=tmp_path)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize(
    ("service", "argv", "code"),
    [
        (POD, ["kafka", "stop", "k1"], "CANNOT_STOP"),
        (POD, ["kafka", "start", "k1"], "CANNOT_STOP"),
        (POD, ["host", "restart", "k1"], "CANNOT_STOP"),
        (POD, ["host", "maintain", "k1", "true"], "COMMAND_NEEDS_SSH"),
        ("manager: docker, container: k", ["host", "maintain", "k1", "true"], "COMMAND_NEEDS_SSH"),
    ],
)
def test_what_a_container_cannot_do_is_refused_before_any_query(
    tmp_path: Path, service: str, argv: list[str], code: str
) -> None:
    file = tmp_path / "inventory.yaml"
    text = INVENTORY.replace("{k1: , k2: {ssh: {port: 22}}}", "{k1: {address: 127.0.0.1}}")
    file.write_text(text.replace("unit: kafka", service))
    done = run_bdops("--yes", "-o", "json", *argv, home=tmp_path, BDOPS_INVENTORY=str(file), PATH=str(tmp_path))
    assert (done.returncode, done.json["errors"][0]["code"]) == (5, code), done.stdout
