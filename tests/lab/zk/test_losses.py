"""Imports, lost data and removed members on a real ensemble, with a server whose `myid` is 200."""

from __future__ import annotations

import json
import shutil
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from kazoo.security import OPEN_ACL_UNSAFE, make_digest_acl

from bdops.components.zk.client.create import create_container_async, create_ttl_async
from bdops.components.zk.client.session import session
from bdops.components.zk.lab import servers as zk
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.zk.lab import RISK, inventory_with, leader, new_server

pytestmark = [pytest.mark.lab("zk"), pytest.mark.timeout(900)]
TREE = "/loss-test"


@pytest.fixture
def run(lab: Lab, bdops: Bdops, tmp_path: Path) -> Iterator[Bdops]:
    """Runs bdops with a snapshot directory of the test's own."""
    (own := tmp_path / "own").mkdir()
    inventory = inventory_with(lab, own, lambda zk_settings: zk_settings.update(snapshot_dir=str(own / "snapshots")))
    yield partial(bdops, "-i", inventory, timeout_s=240)
    with session(lab.deployment("zk").instances, timeout_s=30) as client:
        client.delete(TREE, recursive=True)


def data_of(run: Bdops, *argv: str) -> Any:
    done = run(*argv, "-o", "json")
    assert done.returncode == 0, (done.stdout, done.stderr)
    return done.json["data"]


def kinds(file: Path) -> dict[str, str]:
    return {znode["path"]: znode.get("kind", "persistent") for znode in json.loads(file.read_text())["znodes"]}


def severities(run: Bdops, *argv: str) -> dict[str, str]:
    return {r["code"]: r["severity"] for r in run("zk", "check", *argv, "-o", "json").json["data"]["checks"]}


def test_an_import_keeps_kinds_and_parents_and_leaves_out_sessions_of_myid_200(
    lab: Lab, run: Bdops, tmp_path: Path, eventually: Callable[..., Any]
) -> None:
    closed, first, second = [make_digest_acl("shop", "shop", all=True)], tmp_path / "1.json", tmp_path / "2.json"
    member = lab.deployment("zk").instances[0]
    node4 = [replace(member, host=replace(member.host, name="node4", address=lab.host("node4").address))]
    with new_server(lab, tmp_path / "new", 200, "observer"):
        eventually(lambda: zk.field(lab, "node4", "Mode"), 180)
        with session(node4, timeout_s=30) as owner, session(lab.deployment("zk").instances, timeout_s=30) as client:
            client.create(TREE, acl=closed)
            client.create(f"{TREE}/app")
            owner.create(f"{TREE}/app/controller", ephemeral=True)
            create_container_async(client, f"{TREE}/app/locks", b"", OPEN_ACL_UNSAFE).get(30)
            create_ttl_async(client, f"{TREE}/app/lease", b"x", OPEN_ACL_UNSAFE, 3_600_000).get(30)
            assert client.exists(f"{TREE}/app/controller").ephemeralOwner >> 56 == 200 - 256
            data_of(run, "zk", "snapshot", "export", str(first), "--root", f"{TREE}/app")
    assert kinds(first) == {"/": "persistent", "/locks": "container", "/lease": "ttl 3600000 ms"}
    with session(lab.deployment("zk").instances, timeout_s=30) as client:
        client.delete(TREE, recursive=True)
        data_of(run, "zk", "snapshot", "import", str(first), "--yes")
        assert client.get_acls(TREE)[0] == closed
    data_of(run, "zk", "snapshot", "export", str(second), "--root", f"{TREE}/app")
    assert kinds(second) == kinds(first)


def test_an_import_that_overwrites_lists_the_loss_and_saves_it_in_a_held_snapshot(
    lab: Lab, run: Bdops, tmp_path: Path
) -> None:
    old, saved = tmp_path / "old.json", tmp_path / "saved.json"
    overwrite = ("zk", "snapshot", "import", str(old), "--overwrite")
    with session(lab.deployment("zk").instances, timeout_s=30) as client:
        for name in ("changed", "same", "gone"):
            client.create(f"{TREE}/{name}", b"old", makepath=True)
        data_of(run, "zk", "snapshot", "export", str(old), "--root", TREE)
        client.set(f"{TREE}/changed", b"new")
        client.delete(f"{TREE}/gone")
        (loss,) = data_of(run, *overwrite, "--dry-run")["losses"]
        assert (loss["amount"], loss["unit"], loss["kind"]) == (1, "znodes", "overwritten")
        data_of(run, *overwrite, "--yes")
        assert client.get(f"{TREE}/changed")[0] == b"old"
    (before,) = data_of(run, "zk", "snapshot", "list")["snapshots"]
    assert before["hold"]
    data_of(run, "zk", "snapshot", "export", str(saved), "--root", f"{TREE}/changed", "--from", before["snapshot"])
    assert json.loads(saved.read_text())["znodes"][0]["data"] == "new"


@pytest.mark.thorough
def test_a_wiped_ensemble_is_critical_and_the_refusal_names_the_way_out(lab: Lab, run: Bdops) -> None:
    with session(lab.deployment("zk").instances, timeout_s=30) as client:
        client.create(TREE)
    data_of(run, "zk", "snapshot", "create", "--name", "base", "--yes")
    for host in zk.HOSTS:
        lab.stop(zk.PROGRAM, host)
        for directory in zk.data_dirs(lab, host):
            shutil.rmtree(directory / "version-2")
    zk.start(lab, lab.say)
    try:
        assert severities(run)["ZK_DATA_LOST"] == "critical"
        refused = run("zk", "snapshot", "restore", "base", "--into-place", "--yes")
        assert (refused.returncode, "--empty-ensemble" in refused.stderr) == (5, True), refused.stderr
    finally:
        data_of(run, "zk", "snapshot", "restore", "base", "--empty-ensemble", "--yes")
        for aside in [p for host in zk.HOSTS for d in zk.data_dirs(lab, host) for p in d.glob("bdops-*")]:
            shutil.rmtree(aside)
    assert severities(run)["ZK_DATA_LOST"] == "ok"


@pytest.mark.thorough
def test_the_checks_do_not_warn_about_a_member_that_was_just_removed(lab: Lab, run: Bdops) -> None:
    member = max(set(zk.HOSTS) - {leader(lab)})
    removed = data_of(run, "zk", "members", "remove", member, "--yes", *RISK)
    try:
        lab.stop(zk.PROGRAM, member)
        results = severities(run)
        assert (results["ZK_CONFIG"], results["ZK_SERVER_DOWN"], results["ZK_SYNCED_FOLLOWERS"]) == ("ok", "ok", "ok")
    finally:
        # The server has saved a membership without its own line, and ZooKeeper refuses to start with that.
        seed = zk.config_file(lab, member).with_name("zoo.cfg.dynamic")
        seed.write_text(zk.dynamic_config(lab))
        config = zk.config_file(lab, member)
        config.write_text(config.read_text().replace(str(zk.dynamic_file(lab, member)), str(seed)))
        lab.start(zk.PROGRAM, member)
        zk.await_serving(lab)
        data_of(run, "jobs", "undo", removed["job"], "--yes")
