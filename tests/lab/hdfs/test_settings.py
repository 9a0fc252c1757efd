"""The settings and certificates of real HDFS servers."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from bdops.components.hdfs.lab import servers as hdfs
from bdops.lab import java
from bdops.lab.lab import Lab
from bdops.transport.hadoop.server_files import xml
from bdops.transport.hadoop.site_xml import parse_site_xml
from tests.conftest import Bdops
from tests.support import job_control

pytestmark = [pytest.mark.lab("hdfs"), pytest.mark.timeout(600)]

KEY = "dfs.datanode.handler.count"
CODES = ("HDFS_SETTINGS_DIFFER", "HDFS_RESTART_PENDING")


def site_file(lab: Lab, host: str) -> Path:
    return hdfs.node(lab, host).conf_dir / "hdfs-site.xml"


@contextmanager
def edited(lab: Lab, host: str, values: dict[str, str]) -> Iterator[None]:
    file = site_file(lab, host)
    text = file.read_text()
    file.write_text(xml(parse_site_xml(text) | values))
    try:
        yield
    finally:
        file.write_text(text)


def findings(bdops: Bdops, codes: tuple[str, ...] = CODES) -> list[tuple[str, list[str]]]:
    """Return the severity and the objects of these checks."""
    checks = {check["code"]: check for check in bdops("hdfs", "check", "-o", "json").json["data"]["checks"]}
    return [(checks[code]["severity"], [item["object"] for item in checks[code]["objects"]]) for code in codes]


def await_healthy(lab: Lab) -> None:
    lab.wait("HDFS to be healthy", lambda: hdfs.unhealthy(lab) is None, 120)


def test_a_changed_value_is_pending_only_on_the_server_that_uses_it(lab: Lab, bdops: Bdops) -> None:
    """Four servers share node1's file."""
    assert findings(bdops) == [("ok", []), ("ok", [])]
    with edited(lab, "node1", {KEY: "5"}):
        assert findings(bdops) == [("ok", []), ("warning", [f"node1/datanode:{KEY}"])]


@pytest.mark.thorough
def test_a_rollout_is_verified_and_undone(lab: Lab, bdops: Bdops) -> None:
    text, before = site_file(lab, "node3").read_text(), job_control.spawns(lab, "hdfs")
    done = bdops("hdfs", "settings", "rollout", f"{KEY}=5", "--on", "node3", "--yes", timeout_s=300)
    assert done.returncode == 0, done.stdout + done.stderr
    assert [name for name, n in job_control.restarts(lab, "hdfs", before).items() if n] == ["node3/datanode"]
    assert findings(bdops) == [("warning", [f"node3/datanode:{KEY}"]), ("ok", [])]

    undone = bdops("jobs", "undo", job_control.job_folders(lab)[0].name, "--yes", timeout_s=300)
    assert undone.returncode == 0, undone.stdout + undone.stderr
    assert (site_file(lab, "node3").read_text(), findings(bdops)) == (text, [("ok", []), ("ok", [])])


@pytest.mark.thorough
def test_a_value_that_prevents_the_start_touches_one_server(lab: Lab, bdops: Bdops) -> None:
    texts, before = [site_file(lab, host).read_text() for host in hdfs.DATANODES], job_control.spawns(lab, "hdfs")
    done = bdops("hdfs", "settings", "rollout", f"{KEY}=many", "--yes", timeout_s=400)
    job_control.abort_open(lab, bdops)
    assert done.returncode == 7, done.stdout + done.stderr
    assert [n for n in job_control.restarts(lab, "hdfs", before).values() if n] == [2]
    assert [site_file(lab, host).read_text() for host in hdfs.DATANODES] == texts
    await_healthy(lab)


@pytest.mark.thorough
def test_the_certificate_of_a_second_listener_is_checked(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    """The inventory knows only the HTTP port."""
    keystore, password = str(tmp_path / "keystore.p12"), "changeit"
    subject = ("-dname", "CN=node4", "-keyalg", "RSA", "-startdate", "-300d", "-validity", "302")
    keytool = (java.require("keytool"), "-genkeypair", "-keystore", keystore, "-storepass", password)
    subprocess.run([*keytool, *subject], check=True, capture_output=True)
    ssl = {"location": keystore, "password": password, "keypassword": password}
    ssl_file = site_file(lab, "node4").with_name("ssl-server.xml")
    ssl_file.write_text(xml({f"ssl.server.keystore.{key}": value for key, value in ssl.items()}))
    https = {"dfs.http.policy": "HTTP_AND_HTTPS", "dfs.datanode.https.address": f"{lab.host('node4').address}:9875"}
    try:
        with edited(lab, "node4", https):
            done = bdops("hdfs", "restart", "node3,node4", "--only", "stale", "--yes", timeout_s=300)
            assert done.returncode == 0, done.stdout + done.stderr
            assert findings(bdops, ("HDFS_CERTIFICATES",)) == [("critical", [f"{lab.name}/hdfs/node4/datanode"])]
    finally:
        ssl_file.unlink()
        assert bdops("hdfs", "restart", "node4", "--yes", timeout_s=300).returncode == 0
    await_healthy(lab)
