"""`push` and `pull` against a real sshd: nothing is overwritten unseen or unsaved."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from bdops.errors import OperationFailed
from bdops.transport.file_transfer import local_file, push
from bdops.transport.ssh.pool import SshPool
from tests.support.cli import bdops
from tests.support.sshd import own_address, running_sshd


@pytest.fixture(scope="module")
def host(tmp_path_factory, eventually):
    with running_sshd(tmp_path_factory.mktemp("sshd"), own_address(61), eventually) as running:
        yield running


@pytest.fixture
def run(host, tmp_path):
    ssh = {"user": host.ssh.user, "port": host.ssh.port, "keys": [*host.ssh.keys], "known_hosts": host.ssh.known_hosts}
    cluster = {"ssh": ssh, "hosts": {"node1": {"address": host.address}}}
    inventory = tmp_path / "inventory.yaml"
    inventory.write_text(json.dumps({"version": 1, "clusters": {"prod": cluster}}))
    return lambda *argv: bdops(*map(str, argv), "-i", str(inventory), home=tmp_path)


@pytest.fixture
def files(tmp_path):
    new, old = tmp_path / "new.properties", tmp_path / "server.properties"
    new.write_text("retention=1h\nssl.key.password=second-canary\n")
    old.write_text("retention=7d\nssl.key.password=first-canary\n")
    return new, old


def test_push_shows_a_diff_without_secrets_and_needs_consent(run, files):
    new, old = files
    done = run("push", new, "node1", old)
    assert done.returncode == 2
    assert {"-retention=7d", "+retention=1h"} <= set(done.stderr.splitlines())
    assert "canary" not in done.stdout + done.stderr
    assert "7d" in old.read_text()


@pytest.mark.parametrize(("name", "mode"), [("jmxremote.password", 0o644), ("x", 0o600)])
def test_push_shows_no_content_of_a_password_file(run, files, tmp_path, name, mode):
    old = tmp_path / name
    old.write_text("monitor third-canary\n")
    old.chmod(mode)
    done = run("push", files[0], "node1", old, "--dry-run")
    assert (done.returncode, "canary" in done.stdout + done.stderr) == (0, False)


def test_push_keeps_the_replaced_file(run, files):
    new, old = files
    before = old.read_text()
    (row,) = run("push", new, "node1", old, "--yes", "-o", "json").json["data"]["hosts"]
    assert (old.read_text(), Path(row["saved_as"]).read_text()) == (new.read_text(), before)


def test_push_does_not_replace_a_file_that_changed_after_the_diff(host, files):
    new, old = files
    with SshPool([host]) as pool:
        planned = push(pool, host, local_file(new), str(old), mode=None, timeout_s=60, dry_run=True)
        old.write_text("a colleague's edit")
        with pytest.raises(OperationFailed) as failure:
            push(pool, host, local_file(new), str(old), mode=None, timeout_s=60, planned=planned)
    assert (failure.value.code, old.read_text()) == ("FILE_CHANGED", "a colleague's edit")


@pytest.mark.parametrize("path", ["/proc/version", "/sys/class/net/lo/mtu"])
def test_pull_reads_a_file_whose_reported_size_is_wrong(run, tmp_path, path):
    assert run("pull", "node1", path, tmp_path / "got").returncode == 0
    assert (tmp_path / "got" / "node1" / Path(path).name).read_bytes() == Path(path).read_bytes() != b""


def test_pull_keeps_an_earlier_copy_only_if_the_new_one_lacks_its_content(run, tmp_path):
    log = tmp_path / "server.log"
    for text in ("one\n", "one\ntwo\n", "rotated\n"):
        log.write_text(text)
        assert run("pull", "node1", log, tmp_path / "got").returncode == 0
    assert {path.read_text() for path in (tmp_path / "got" / "node1").iterdir()} == {"one\ntwo\n", "rotated\n"}
