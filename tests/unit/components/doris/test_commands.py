"""The `bdops doris` commands, on a simulated cluster and on a saved state."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
import yaml

from bdops.components.doris.commands.main import app
from bdops.core.model import Host
from tests.support.cli import Ran, bdops
from tests.support.doris.answers import Cluster
from tests.support.doris.stand_in import READER, served
from tests.support.sshd import running_sshd

SAVED = Path(__file__).parent / "data/backend_down.json"


def saved(home: Path, *argv: str) -> Ran:
    return bdops("doris", *argv, "--state", str(SAVED), "-o", "json", home=home)


def test_every_command_succeeds_on_a_healthy_cluster(tmp_path: Path) -> None:
    cluster = Cluster("1.2")
    with served(cluster, tmp_path) as doris:
        for argv in ("doris status", "doris tablets", "doris doctor", "doris can-stop be1 fe1", "doctor connect"):
            done = bdops(*argv.split(), "-i", str(doris.inventory), "--timeout", "30", home=tmp_path)
            assert done.returncode == 0, done.stdout + done.stderr
        cluster.asked.clear()
        assert bdops("doris", "check", "-i", str(doris.inventory), "--timeout", "30", home=tmp_path).returncode == 0
        assert not [sql for sql in cluster.asked if "/partitions" in sql], "a check does not ask of each table"
        assert "`bdops doris doctor`" in bdops("doctor", "-i", str(doris.inventory), home=tmp_path).stderr


@pytest.mark.thorough  # an HTTP port never greets, and that is waited for
def test_doctor_connect_names_the_missing_privilege_and_a_port_of_the_wrong_kind(tmp_path: Path) -> None:
    with served(Cluster("3.0"), tmp_path, user=READER) as doris:
        inventory = yaml.safe_load(doris.inventory.read_text())
        fe = inventory["clusters"]["prod"]["components"]["doris"]["instances"]["fe1/fe"]
        fe["query_port"], fe["http_port"] = fe["http_port"], fe["query_port"]
        doris.inventory.write_text(yaml.safe_dump(inventory))
        done = bdops("doctor", "connect", "-i", str(doris.inventory), "--timeout", "12", home=tmp_path)
    assert done.returncode == 4
    assert "GRANT ADMIN_PRIV" in done.stdout
    assert "a MySQL protocol port" in done.stdout
    assert "the HTTP port of a Doris FE" in done.stdout


def test_status_tablets_and_doctor_of_a_saved_state(tmp_path: Path) -> None:
    states = {row["server"]: row["state"] for row in saved(tmp_path, "status").json["data"]["servers"]}
    assert (states["be1/be"], states["be3/be"], states["be4/be"]) == ("alive", "down", "decommissioning")
    assert saved(tmp_path, "tablets", "--problems").json["data"]["kinds"][0]["ids"] == [7, 8]
    report = saved(tmp_path, "doctor")
    assert (report.returncode, [row["kind"] for row in report.json["data"]["remains"]]) == (
        6,
        ["setting", "decommission"],
    )
    assert saved(tmp_path, "can-stop", "be1").returncode == 2


@pytest.mark.parametrize("command", ["status", "tablets", "doctor"])
def test_a_state_that_knows_nothing_is_not_ok(command: str, tmp_path: Path) -> None:
    path = tmp_path / "state.json"
    path.write_text(json.dumps({"component": "doris", "cluster": "prod", "taken_at": "2026-03-01T12:00:00Z"}))
    assert bdops("doris", command, "--state", str(path), home=tmp_path).returncode == 3


def test_nothing_that_changes_is_offered_and_the_help_names_what_is_not_verified(tmp_path: Path) -> None:
    names = {command.name or command.callback.__name__ for command in app.registered_commands}
    assert names == {"check", "log", "can-stop", "status", "tablets", "doctor"}
    for words in ((), *((name,) for name in names)):
        assert "Not verified on a live cluster" in bdops("doris", *words, "--help", home=tmp_path).stdout


@pytest.fixture
def host(tmp_path_factory: pytest.TempPathFactory, eventually: Callable[..., object]) -> Iterator[Host]:
    with running_sshd(tmp_path_factory.mktemp("sshd"), "127.77.90.1", eventually) as server:
        yield server


def test_host_maintain_refuses_beside_doris_and_host_restart_skips_it(host: Host, tmp_path: Path) -> None:
    ssh = {"user": host.ssh.user, "port": host.ssh.port, "keys": [*host.ssh.keys], "known_hosts": host.ssh.known_hosts}
    prod = {"ssh": ssh, "hosts": {"node1": {"address": host.address}}, "work_dir": str(tmp_path / "work")}
    path = tmp_path / "inventory.yaml"
    path.write_text(json.dumps({"version": 1, "clusters": {"prod": {**prod, "components": {"doris": {"hosts": "*"}}}}}))
    asked = ("node1", "-i", str(path), "--dry-run")
    refused = bdops("host", "maintain", *asked, "--", "true", home=tmp_path)
    assert (refused.returncode, "bdops doris can-stop" in refused.stderr) == (5, True), refused.stderr
    for argv in (("maintain", *asked, "--accept-risk", "HOST_SHARED", "--", "true"), ("restart", *asked)):
        done = bdops("host", *argv, home=tmp_path)
        assert (done.returncode, "is not stopped, started or verified" in done.stderr) == (0, True), done.stderr
