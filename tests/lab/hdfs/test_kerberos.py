"""bdops with its own principal against HDFS with Kerberos and wire encryption on every port."""

from __future__ import annotations

import itertools
import os
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.lab import servers as hdfs
from bdops.errors import BdopsError
from bdops.lab import kdc
from bdops.lab.lab import Lab
from tests.support.cli import Ran
from tests.support.labs import UP_TIMEOUT_S, against, kinit, own_lab

TICKET_S, COPY_S = 8, 10

pytestmark = [pytest.mark.timeout(UP_TIMEOUT_S), pytest.mark.thorough]


@pytest.fixture(scope="module")
def servers(home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    load = ("hdfs", "--factor", "0.1")
    with own_lab("kerberos", ("hdfs", "--kerberos"), load, home=home, state_dir=new_state_dir()) as secure_lab:
        yield secure_lab


@pytest.fixture
def run(servers: Lab, home: Path) -> Callable[..., Ran]:
    return partial(against, servers, "hdfs", home=home)


def test_checks_pass_for_a_principal_other_than_hdfs(run: Callable[..., Ran]) -> None:
    checked = run("check", "-o", "json")
    assert checked.returncode == 0, checked.stdout
    assert "HDFS_WEB_OPEN" in {c["code"] for c in checked.json["data"]["checks"]}
    assert run("status", "-o", "json").json["data"]["live_datanodes"] == 4


def test_a_restart_with_its_failover(run: Callable[..., Ran]) -> None:
    done = run("restart", "node[1,3]", "--yes", "-o", "json", timeout_s=600)
    assert done.returncode == 0, done.stderr
    assert done.json["data"]["done"] == done.json["data"]["of"]


def test_a_snapshot_is_tested_and_restored(run: Callable[..., Ran]) -> None:
    for words in (
        ("snapshot", "allow", "/data"),
        ("snapshot", "create", "--destination", "/data"),
        ("snapshot", "drill", "--destination", "/data"),
        ("snapshot", "restore", "--path", "reference", "--to", "/restored"),
    ):
        done = run(*words, "--yes", timeout_s=300)
        assert done.returncode == 0, done.stderr


@pytest.fixture
def short_tickets(servers: Lab) -> Iterator[None]:
    """Shorten the operator's tickets. The copies on the hosts use another principal."""
    kdc.administer(servers, f"modprinc -maxlife {TICKET_S}sec {kdc.OPERATOR}")
    yield
    kdc.administer(servers, f"modprinc -maxlife 1day {kdc.OPERATOR}")


@contextmanager
def clients(lab: Lab) -> Iterator[list[str]]:
    """Run two clients that write and read back files, and collect their errors."""
    files, over, wrong = WebFiles.of(lab.deployment("hdfs")), threading.Event(), list[str]()

    def work(name: str) -> None:
        for n in itertools.count():
            if over.is_set():
                return
            data = f"{name} {n}\n".encode() * 10_000
            try:
                files.write(
                    f"/data/{name}", [data], size_bytes=len(data), block_bytes=1 << 20, replication=2, overwrite=True
                )
                if b"".join(files.read(f"/data/{name}")) != data:
                    wrong.append(f"{name} {n} is not what was written")
            except BdopsError as e:
                wrong.append(f"{name} {n}: {e.message}")

    threads = [threading.Thread(target=work, args=(name,)) for name in ("ann", "bob")]
    for thread in threads:
        thread.start()
    try:
        yield wrong
    finally:
        over.set()
        for thread in threads:
            thread.join()


def test_a_restore_outlives_its_tickets_with_a_keytab_and_pauses_without(
    servers: Lab, home: Path, run: Callable[..., Ran], tmp_path: Path, short_tickets: None
) -> None:
    program = tmp_path / "hadoop"
    own = hdfs.program_file(servers, "node3").read_text().replace(f"{kdc.OPERATOR}@", "hdfs@")
    program.write_text(
        own.replace(f"{kdc.OPERATOR}.keytab", "hdfs.keytab").replace("shift\n", f"shift\nsleep {COPY_S}\n")
    )
    program.chmod(0o755)

    def slow(component: dict[str, Any]) -> None:
        for instance in component["instances"].values():
            instance["hadoop_command"] = str(program)

    def by_cache(component: dict[str, Any]) -> None:
        slow(component)
        del component["kerberos"]["keytab"]

    keytab = {"BDOPS_INVENTORY": str(changed(servers, tmp_path, slow))}
    (tmp_path / "cache").mkdir()
    cache = {
        "BDOPS_INVENTORY": str(changed(servers, tmp_path / "cache", by_cache)),
        "KRB5CCNAME": f"FILE:{tmp_path}/cache/tickets",
    }
    restore = ("snapshot", "restore", "--path", "reference", "--yes", "--to")
    with clients(servers) as wrong:
        run("snapshot", "allow", "/data", "--yes")
        made = run("snapshot", "create", "--destination", "/data", "--yes")
        assert made.returncode == 0, made.stderr
        done = run(*restore, "/outlived", **keytab)
        assert done.returncode == 0, done.stderr
        assert "ticket" not in done.stderr
        kinit(servers, cache["KRB5CCNAME"], lifetime_s=TICKET_S)
        paused = run(*restore, "/paused", **cache)
        assert paused.returncode == 7, paused.stderr
        before, _, after = paused.stderr.partition("job 2")
        assert "and this may take" in before
        assert "run `kinit`, or set `kerberos.keytab`" in before
        assert "ticket" in after
        assert "kinit" in after
        resumed = against(servers, "jobs", "resume", home=home, **keytab)
        assert resumed.returncode == 0, resumed.stderr
    assert not wrong


def test_a_missing_ticket_is_explained(servers: Lab, run: Callable[..., Ran], tmp_path: Path) -> None:
    without = changed(servers, tmp_path, lambda component: component["kerberos"].pop("keytab"))
    done = run("status", BDOPS_INVENTORY=str(without), KRB5CCNAME=f"FILE:{tmp_path}/none")
    assert done.returncode == 3
    assert "there is no Kerberos ticket of operator@LAB.TEST" in done.stdout
    refused = run("snapshot", "list", BDOPS_INVENTORY=str(without), KRB5CCNAME=f"FILE:{tmp_path}/none")
    assert refused.returncode == 4, refused.stderr
    assert "run `kinit`" in refused.stderr


def test_a_server_that_claims_another_name_is_rejected(servers: Lab, run: Callable[..., Ran], tmp_path: Path) -> None:
    def rename(component: dict[str, Any]) -> None:
        component["instances"]["node1/namenode"]["server_name"] = "node9.lab.test"

    output = run("status", BDOPS_INVENTORY=str(changed(servers, tmp_path, rename))).stdout
    assert "claims to be hdfs/node1.lab.test" in output


def test_a_hung_kdc_times_out(servers: Lab, run: Callable[..., Ran]) -> None:
    server = int((kdc.folder(servers) / "kdc.pid").read_text())
    os.kill(server, signal.SIGSTOP)
    try:
        assert "no KDC has answered" in run("status", "--timeout", "4s", timeout_s=60).stdout
    finally:
        os.kill(server, signal.SIGCONT)


def changed(servers: Lab, folder: Path, change: Callable[[dict[str, Any]], object]) -> Path:
    """Write a copy of the lab's inventory with a changed hdfs component."""
    data = yaml.safe_load(servers.inventory.read_text())
    change(data["clusters"][servers.name]["components"]["hdfs"])
    file = folder / "inventory.yaml"
    file.write_text(yaml.safe_dump(data))
    return file
