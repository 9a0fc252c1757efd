"""Members leave and join a real ensemble, and its old files are purged."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.zk.client.session import session
from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.facts import ensemble
from bdops.components.zk.lab import servers as zk
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.zk.lab import RISK, inventory_with, leader, new_server

# They restart servers, and run several jobs each.
pytestmark = [pytest.mark.lab("zk"), pytest.mark.timeout(900), pytest.mark.thorough]


def voters(lab: Lab) -> set[str]:
    return set(
        map(ensemble.short_name, ensemble.configured_members(read_state(lab.deployment("zk"), timeout_s=30)) or ())
    )


def restart(lab: Lab, *hosts: str) -> None:
    for host in hosts:
        lab.stop(zk.PROGRAM, host)
        lab.start(zk.PROGRAM, host)
        zk.await_serving(lab)


@contextmanager
def configured(lab: Lab, old: str, new: str) -> Iterator[None]:
    def replace(before: str, after: str) -> None:
        for host in zk.HOSTS:
            file = zk.config_file(lab, host)
            file.write_text(file.read_text().replace(before, after))
        restart(lab, *zk.HOSTS)

    replace(old, new)
    try:
        yield
    finally:
        replace(new, old)


def with_node4(lab: Lab, folder: Path, myid: int, role: str = "participant", without: str = "") -> str:
    def change(settings: dict[str, Any]) -> None:
        settings["roles"]["participant"]["hosts"] = [host for host in zk.HOSTS if host != without]
        settings["roles"].setdefault(role, {"hosts": []})["hosts"].append("node4")
        settings["instances"].pop(without, None)
        settings["instances"]["node4"] = {"myid": myid}

    return inventory_with(lab, folder, change)


def test_a_new_server_joins_as_an_observer_gets_a_vote_and_leaves(
    lab: Lab, bdops: Bdops, tmp_path: Path, eventually: Callable[..., Any]
) -> None:
    with new_server(lab, tmp_path / "new", 4, "observer"):
        eventually(lambda: zk.field(lab, "node4", "Mode"), 180)
        try:
            for role, mode in (("observer", "observer"), ("participant", "follower")):
                done = bdops("-i", with_node4(lab, tmp_path, 4, role), "zk", "members", "add", "node4", "--yes")
                assert done.returncode == 0, done.stderr
                assert zk.field(lab, "node4", "Mode") == mode
            assert voters(lab) == {*zk.HOSTS, "server.4"}
        finally:
            removed = bdops("-i", with_node4(lab, tmp_path, 4), "zk", "members", "remove", "4", "--yes")
    assert removed.returncode == 0, removed.stderr
    assert voters(lab) == set(zk.HOSTS)


def test_a_new_server_replaces_a_dead_one_that_the_inventory_no_longer_has(
    lab: Lab, bdops: Bdops, tmp_path: Path, eventually: Callable[..., Any]
) -> None:
    lab.stop(zk.PROGRAM, "node3")
    with new_server(lab, tmp_path / "new", 4):
        try:
            eventually(lambda: zk.field(lab, "node4", "Mode"), 180)
            inventory = with_node4(lab, tmp_path, 4, without="node3")
            done = bdops("-i", inventory, "zk", "members", "replace", "3", "node4", "--yes")
            assert done.returncode == 0, done.stderr
            assert voters(lab) == {"node1", "node2", "server.4"}
        finally:
            lab.start(zk.PROGRAM, "node3")
            zk.await_serving(lab)
            both = with_node4(lab, tmp_path, 4)
            back = bdops("-i", both, "zk", "members", "replace", "node4", "node3", "--address", "node3", "--yes")
    assert back.returncode == 0, back.stderr
    assert voters(lab) == set(zk.HOSTS)


def test_the_leader_leaves_is_replaced_and_comes_back(lab: Lab, bdops: Bdops) -> None:
    first = leader(lab)
    second, third = sorted(set(zk.HOSTS) - {first})
    refused = bdops("zk", "members", "remove", first, "--yes")
    assert (refused.returncode, "ZK_MEMBERS_NO_SPARE" in refused.stderr) == (5, True), refused.stderr
    removed = bdops("zk", "members", "remove", first, "--yes", *RISK, "-o", "json")
    assert removed.returncode == 0, removed.stderr
    try:
        assert voters(lab) == {second, third}
        zk.await_serving(lab)
        replaced = bdops("zk", "members", "replace", third, first, "--address", first, "--yes", "-o", "json")
        assert replaced.returncode == 0, replaced.stderr
        assert voters(lab) == {first, second}
        zk.await_serving(lab)
        undone = bdops("jobs", "undo", replaced.json["data"]["job"], "--yes")
        assert undone.returncode == 0, undone.stderr
        assert voters(lab) == {second, third}
    finally:
        zk.await_serving(lab)
        back = bdops("jobs", "undo", removed.json["data"]["job"], "--yes")
    assert back.returncode == 0, back.stderr
    assert voters(lab) == set(zk.HOSTS)
    assert "nothing to do" in bdops("zk", "members", "add", first, "--yes").stdout


def test_a_dead_member_leaves_a_living_one_may_not_and_a_dead_one_does_not_join(lab: Lab, bdops: Bdops) -> None:
    dead, living = sorted(set(zk.HOSTS) - {leader(lab)})
    lab.stop(zk.PROGRAM, dead)
    try:
        refused = bdops("zk", "members", "remove", living, "--yes", *RISK)
        assert (refused.returncode, "1 of 2 voters in sync" in refused.stderr) == (5, True), refused.stderr
        removed = bdops("zk", "members", "remove", dead, "--yes", "-o", "json")
        assert removed.returncode == 0, removed.stderr
        refused = bdops("zk", "members", "add", dead, "--yes")
        assert (refused.returncode, "Start it first" in refused.stderr) == (5, True), refused.stderr
    finally:
        lab.start(zk.PROGRAM, dead)
        zk.await_serving(lab)
    back = bdops("jobs", "undo", removed.json["data"]["job"], "--yes")
    assert back.returncode == 0, back.stderr
    assert voters(lab) == set(zk.HOSTS)


def test_a_dry_run_finds_a_missing_login(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    without = inventory_with(lab, tmp_path, lambda settings: (settings.pop("user"), settings.pop("password")))
    refused = bdops("-i", without, "zk", "members", "remove", "3", "--dry-run", *RISK)
    assert (refused.returncode, "superDigest" in refused.stderr) == (5, True), refused.stderr


def test_a_dry_run_finds_that_reconfiguration_is_off(lab: Lab, bdops: Bdops) -> None:
    with configured(lab, "reconfigEnabled=true", "reconfigEnabled=false"):
        refused = bdops("zk", "members", "remove", "3", "--dry-run", *RISK)
    assert (refused.returncode, "Set `reconfigEnabled=true`" in refused.stderr) == (5, True), refused.stderr


def test_a_purged_server_recovers_from_the_oldest_snapshot_that_stays(lab: Lab, bdops: Bdops) -> None:
    host = next(h for h in zk.HOSTS if h != leader(lab))
    data, logs = (folder / "version-2" for folder in zk.data_dirs(lab, host))

    def zxids(folder: Path, kind: str) -> list[int]:
        return sorted(int(file.suffix[1:], 16) for file in folder.glob(f"{kind}.*"))

    often = configured(lab, "preAllocSize=1024", "preAllocSize=1024\nsnapCount=20")
    with often, session(lab.deployment("zk").instances, timeout_s=30) as client:
        client.ensure_path("/purged")
        while len(zxids(data, "snapshot")) < 8 or client.exists("/purged").numChildren < 150:
            client.create("/purged/n-", sequence=True)
        children = client.exists("/purged").numChildren
    lab.stop(zk.PROGRAM, host)
    try:
        before, logs_before = zxids(data, "snapshot"), zxids(logs, "log")
        (data / f"snapshot.{before[-1]:x}").write_bytes(b"cut off by a full disk")
        assert bdops("zk", "purge", host, "--dry-run", "--detailed-exitcode").returncode == 6
        assert zxids(data, "snapshot") == before
        done = bdops("zk", "purge", host, "--yes")
        assert done.returncode == 0, done.stderr
        assert zxids(data, "snapshot") == before[-4:]
        first_log = max(zxid for zxid in logs_before if zxid <= before[-4])
        assert zxids(logs, "log") == [zxid for zxid in logs_before if zxid >= first_log] != logs_before
        for zxid in before[-3:]:
            (data / f"snapshot.{zxid:x}").unlink()
    finally:
        lab.start(zk.PROGRAM, host)
        zk.await_serving(lab)
    with session([i for i in lab.deployment("zk").instances if i.host.name == host], timeout_s=30) as client:
        assert client.exists("/purged").numChildren == children
        client.delete("/purged", recursive=True)
    assert bdops("zk", "purge", "--yes").returncode == 0


def test_a_dead_host_does_not_block_purging_the_others(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    gone, host, _ = zk.HOSTS
    data = zk.data_dirs(lab, host)[0] / "version-2"
    often = configured(lab, "preAllocSize=1024", "preAllocSize=1024\nsnapCount=20")
    with often, session(lab.deployment("zk").instances, timeout_s=30) as client:
        while len(list(data.glob("snapshot.*"))) < 6:
            client.delete(client.create("/purged"))
    content = yaml.safe_load(lab.inventory.read_text())
    content["clusters"][lab.name]["hosts"][gone]["ssh"] = {"port": 1}
    (tmp_path / "inventory.yaml").write_text(yaml.safe_dump(content))
    done = bdops("-i", str(tmp_path / "inventory.yaml"), "zk", "purge", "--yes", "-o", "json")
    assert (done.returncode, done.json["status"], len(list(data.glob("snapshot.*")))) == (1, "failed", 3)
    assert [server["name"] for server in done.json["data"]["left_out"]] == [f"{lab.name}/zk/{gone}"]
