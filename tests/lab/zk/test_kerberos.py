"""bdops against a real ensemble that requires Kerberos."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml
from kazoo.security import make_acl

from bdops.components.zk.client.session import session
from bdops.components.zk.lab.servers import HOSTS, config_file
from bdops.lab import kdc
from bdops.lab.lab import Lab
from tests.support.cli import Ran
from tests.support.labs import UP_TIMEOUT_S, against, own_lab

pytestmark = pytest.mark.timeout(UP_TIMEOUT_S)

ENFORCED = "enforce.auth.enabled=true\nenforce.auth.schemes=sasl\n"
HIDDEN = "/hidden"


@pytest.fixture(scope="module")
def servers(home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    """Return the lab after restarting all servers with authentication enforced."""
    load = ("zk", "--factor", "0.02")
    with own_lab("kerberos", ("zk", "--kerberos"), load, home=home, state_dir=new_state_dir()) as lab:
        for host in HOSTS:
            with config_file(lab, host).open("a") as file:
                file.write(ENFORCED)
        done = against(lab, "zk", "restart", "--yes", "-o", "json", home=home)
        assert done.returncode == 0, done.stdout + done.stderr
        assert done.json["data"]["done"] == len(HOSTS)
        yield lab


@pytest.fixture
def run(servers: Lab, home: Path) -> Callable[..., Ran]:
    return partial(against, servers, "zk", home=home)


@pytest.fixture
def changed(servers: Lab, tmp_path: Path) -> Callable[..., str]:
    """The lab's inventory after a change of its zk component."""

    def change(how: Callable[[dict[str, Any]], object]) -> str:
        data = yaml.safe_load(servers.inventory.read_text())
        how(data["clusters"][servers.name]["components"]["zk"])
        file = tmp_path / "inventory.yaml"
        file.write_text(yaml.safe_dump(data))
        return str(file)

    return change


def test_the_checks_pass_and_a_server_may_stop(run: Callable[..., Ran]) -> None:
    checks = run("check", "--timeout", "60s", "-o", "json").json["data"]["checks"]
    # Latency depends on this machine's disk.
    assert not [c for c in checks if c["severity"] != "ok" and c["code"] != "ZK_LATENCY"]
    assert run("can-stop", "node3").returncode == 0


@pytest.mark.thorough  # The restart and the other snapshot test use the same login.
def test_a_snapshot_is_tested_and_restored(run: Callable[..., Ran]) -> None:
    for words in (("create", "--name", "base"), ("drill", "base"), ("restore", "base", "--into-place")):
        done = run("snapshot", *words, "--yes")
        assert done.returncode == 0, done.stdout + done.stderr


def test_a_snapshot_works_if_only_a_principal_may_access_the_root(
    run: Callable[..., Ran], servers: Lab, changed: Callable[..., str], tmp_path: Path
) -> None:
    """The AdminServer does not support principals, so the files are copied."""
    with session(servers.deployment("zk").instances, timeout_s=30) as client:
        before, _ = client.get_acls("/")
        client.set_acls("/", [make_acl("sasl", f"{kdc.OPERATOR}@{kdc.REALM}", all=True)])
        try:
            inventory = changed(lambda zk: [zk.pop("user"), zk.pop("password"), zk.update(snapshot_dir=str(tmp_path))])
            done = run("snapshot", "create", "--name", "closed", "--yes", BDOPS_INVENTORY=inventory)
        finally:
            client.set_acls("/", before)
    assert done.returncode == 0, done.stdout + done.stderr
    assert "its files are copied by SSH instead" in done.stdout + done.stderr


def test_another_principals_znode_is_marked_as_hidden(
    run: Callable[..., Ran], servers: Lab, changed: Callable[..., str]
) -> None:
    with session(servers.deployment("zk").instances, timeout_s=30) as client:
        client.create(HIDDEN, b"1", acl=[make_acl("sasl", "somebody", all=True)], makepath=True)
        client.create(f"{HIDDEN}/child")
    as_nobody_else = changed(lambda zk: [zk.pop("user"), zk.pop("password")])
    seen = run("tree", "--root", HIDDEN, "-o", "json", BDOPS_INVENTORY=as_nobody_else).json["data"]["znodes"]
    assert [(z["path"], z["hidden"]) for z in seen] == [(HIDDEN, True)]


def without_login(zk: dict[str, Any]) -> None:
    zk.pop("sasl")
    for instance in zk["instances"].values():
        instance.pop("sasl")


REFUSED: dict[str, tuple[Callable[[dict[str, Any]], object], str]] = {
    "no login": (without_login, "the server requires authentication"),
    "no ticket": (lambda zk: zk["sasl"]["kerberos"].pop("keytab"), "there is no Kerberos ticket of operator@LAB.TEST"),
    "another mechanism": (
        lambda zk: zk["sasl"].update(mechanism="DIGEST-MD5", user="operator", password=zk["password"]),
        "the server does not support DIGEST-MD5",
    ),
    "another name": (
        lambda zk: [i["sasl"].update(server_name="node9") for i in zk["instances"].values()],
        "the KDC knows no zookeeper/node9@LAB.TEST",
    ),
}


@pytest.mark.parametrize("name", REFUSED)
def test_a_failed_login_is_explained(
    name: str, run: Callable[..., Ran], changed: Callable[..., str], tmp_path: Path
) -> None:
    change, words = REFUSED[name]
    done = run("tree", "--depth", "0", BDOPS_INVENTORY=changed(change), KRB5CCNAME=f"FILE:{tmp_path}/none")
    assert done.returncode == 4, done.stdout + done.stderr
    assert words in done.stderr


def test_a_restart_does_not_start_without_the_required_login(
    run: Callable[..., Ran], changed: Callable[..., str]
) -> None:
    done = run("restart", "node3", "--yes", BDOPS_INVENTORY=changed(without_login))
    assert done.returncode == 4, done.stdout + done.stderr
    assert "the server requires authentication" in done.stderr
