"""`bdops why --log`, and the logs that `bdops why` cannot read."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from bdops.cli.log_evidence import reading_order
from bdops.core.model import Host, Instance
from tests.support.cli import bdops
from tests.support.log_cases import trace

COMPONENTS = Path(__file__).parents[1] / "unit/components"
HEALTHY, BROKERS_DOWN = COMPONENTS / "yarn/data/healthy.json", COMPONENTS / "kafka/data/two_brokers_down.json"


def why(home: Path, state: Path, owner: str, lines: list[str], *options: str) -> Any:
    (home / "server.log").write_text("\n".join(lines))
    return bdops("why", "--state", str(state), "--log", f"{owner}{home / 'server.log'}", *options, home=home)


def test_a_log_is_attached_to_the_finding_that_blames_its_server(tmp_path: Path) -> None:
    def with_logs(nodes: list[dict[str, Any]]) -> list[dict[str, Any]]:
        return [each for node in nodes for each in (*with_logs(node["because"]), *([node] if node["logged"] else []))]

    lines = trace("java.io.IOException: No space left on device")
    data = why(tmp_path, BROKERS_DOWN, "node3=", lines, "-o", "json").json["data"]
    (node,) = with_logs(data["why"])
    assert (node["code"], data["logs"]["logged"]) == ("KAFKA_SERVER_UNREACHABLE", [])
    assert (node["logged"][0]["servers"], node["logged"][0]["rule"]) == (["prod/kafka/node3"], "os.disk_full")


def test_a_log_alone_is_no_warning_and_is_shown_without_secrets_or_escapes(tmp_path: Path) -> None:
    lines = trace("a.b.OddException: \x1b[2J no way to db?password=hunter2", "com.mysql.cj.Driver.connect")
    result = why(tmp_path, HEALTHY, "", lines, "--html", str(tmp_path / "why.html"))
    assert result.returncode == 0
    for text in (result.stdout, (tmp_path / "why.html").read_text()):
        assert "OddException" in text
        assert "hunter2" not in text
        assert "\x1b" not in text


@pytest.mark.parametrize(
    ("owner", "words"),
    [("", "which server"), ("nobody=", "0 servers"), ("yarn=/no", "cannot read"), (f"yarn={'a' * 300}", "cannot read")],
    ids=["ambiguous", "unknown server", "missing file", "name too long"],
)
def test_a_log_without_a_clear_owner_or_file_is_a_usage_error(tmp_path: Path, owner: str, words: str) -> None:
    result = why(tmp_path, HEALTHY, owner, [], "--state", str(BROKERS_DOWN))
    assert result.returncode == 2
    assert words in result.stderr


def test_logs_that_cannot_be_read_are_listed(tmp_path: Path) -> None:
    (tmp_path / "inventory.yaml").write_text(
        "version: 1\nclusters:\n  prod:\n    hosts:\n      pod: {address: 127.0.0.1, ssh: none}\n"
        "      away: {address: 127.0.0.2, ssh: {port: 1}}\n"
        "    components:\n      zk: {hosts: '*', client_port: 1, admin_port: 2}\n"
    )
    result = bdops("why", "-i", str(tmp_path / "inventory.yaml"), "--timeout", "3", "-o", "json", home=tmp_path)
    assert set(result.json["data"]["logs"]["unread"]) == {"prod/zk/pod", "prod/zk/away"}


def test_blamed_servers_and_masters_are_read_before_hundreds_of_workers() -> None:
    def instance(name: str, role: str) -> Instance:
        host = Host(name=name, address=name)
        return Instance(cluster="c", component="yarn", host=host, roles=frozenset({role}), settings=None)

    workers = [instance(f"w{n}", "worker") for n in range(200)]
    instances = [*workers, instance("m1", "master"), instance("m2", "master")]
    assert [first.host.name for first in reading_order(instances, ["c/yarn/w77"])[:3]] == ["w77", "m1", "m2"]
    all_blamed = reading_order(instances, [worker.name for worker in workers])
    assert {"m1", "m2"} <= {first.host.name for first in all_blamed[:24]}
