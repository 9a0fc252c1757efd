"""Quotas, trash and small files of a real HDFS."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.lab import web
from bdops.components.hdfs.lab.faults import active
from bdops.components.hdfs.operations.usage.empty_trash import delete_in_batches
from bdops.components.hdfs.operations.usage.throttle import ThrottledNameNode
from bdops.components.hdfs.operations.usage.trash import NAME_FORMAT, clock_readings, read_settings
from bdops.components.hdfs.snapshots import calls
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.hdfs import trees

pytestmark = [pytest.mark.lab("hdfs"), pytest.mark.timeout(600)]
TOP, USER = "/usage", "usage"
TRASH = f"/user/{USER}/.Trash"


@pytest.fixture(autouse=True)
def cleaned(lab: Lab) -> Iterator[None]:
    yield
    trees.remove(lab, TOP, f"/user/{USER}")


def inside(lab: Lab, path: str) -> list[str]:
    return active(lab, lambda n: [entry.name for entry in n.listing(path)])


def data(bdops: Bdops, *argv: str) -> Any:
    done = bdops("hdfs", *argv, "-o", "json")
    assert done.returncode == 0, done.stderr
    return done.json["data"]


@pytest.mark.thorough  # a whole check
def test_a_quota_near_its_limit_is_listed_first_and_fails_the_check(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    for name, quota in (("full", 2), ("roomy", 100), ("free", None)):
        web.make_directory(lab, f"{TOP}/{name}/one")
        if quota:
            options = {"op": "SETQUOTA", "namespacequota": quota}
            WebFiles.of(lab.deployment("hdfs")).on_active("PUT", f"{TOP}/{name}", options)
    report = data(bdops, "quotas", f"{TOP}/*")
    assert [(r["path"], r["used_percent"]) for r in report["quotas"]] == [(f"{TOP}/full", 100), (f"{TOP}/roomy", 2)]
    assert report["without a quota"] == f"{TOP}/free"
    content = yaml.safe_load(lab.inventory.read_text())
    content["clusters"][lab.name]["components"]["hdfs"]["quota_dirs"] = [f"{TOP}/full"]
    (tmp_path / "inventory.yaml").write_text(yaml.safe_dump(content))
    checked = bdops("-i", str(tmp_path / "inventory.yaml"), "hdfs", "check", "-o", "nagios", "--timeout", "60s")
    assert f"CRITICAL {lab.name}/hdfs HDFS_QUOTA" in checked.stdout


def test_small_files_are_added_up_by_folder(lab: Lab, bdops: Bdops) -> None:
    for path, size in (("a/x/1", 0), ("a/y/2", 0), ("a/3", 2000), ("b/4", 0)):
        web.write(lab, f"{TOP}/{path}", b"x" * size)
    report = data(bdops, "small-files", TOP, "--depth", "1", "--smaller-than", "1kB")
    assert [(r["path"], r["small"], r["files"]) for r in report["folders"]] == [(f"{TOP}/a", 2, 3), (f"{TOP}/b", 1, 1)]
    assert report["complete"]


@pytest.mark.thorough  # three jobs
def test_only_old_checkpoints_are_deleted(lab: Lab, bdops: Bdops) -> None:
    zone = read_settings(lab.deployment("hdfs"), timeout_s=60).zone
    assert zone is not None
    old, young = (f"{datetime.now(UTC).astimezone(zone) - timedelta(days=days):{NAME_FORMAT}}" for days in (9, 2))
    shared = f"{TOP}/.Trash/{USER}"
    for path in (f"{TRASH}/{old}", f"{TRASH}/{young}", f"{TRASH}/Current", f"{TRASH}/mine", f"{shared}/{old}"):
        web.write(lab, f"{path}/data/file", b"x" * 1000)
    active(lab, lambda n: calls.allow_snapshots(n, TOP))
    rows = data(bdops, "trash", "list", USER)["trash"]
    assert [(r["path"], r["space_bytes"], r["checkpoints"]) for r in rows] == [(TRASH, 9000, 2), (shared, 3000, 1)]
    emptying = ("trash", "empty", USER, "--older-than", "7d")
    assert len(data(bdops, *emptying, "--dry-run")["waves"]) == 2
    assert old in inside(lab, TRASH)
    data(bdops, *emptying, "--yes")
    assert (inside(lab, TRASH), inside(lab, shared)) == ([young, "Current", "mine"], [])
    data(bdops, *emptying, "--checkpoint", "--yes")
    first, new, last = inside(lab, TRASH)
    assert (first, new.isdigit(), last) == (young, True, "mine")
    web.make_directory(lab, f"{TRASH}/Current/more")
    data(bdops, *emptying, "--current", "--yes")
    assert inside(lab, TRASH) == [young, new, "mine"]


def test_a_large_directory_is_deleted_in_pieces_with_a_pause_between(lab: Lab) -> None:
    for name in ("a/1", "a/2", "b/1", "c"):
        web.make_directory(lab, f"{TOP}/{name}")
    left: list[list[str]] = []

    class Context:
        def pause_if_due(self) -> None:
            left.append(inside(lab, TOP))

        def waiting(self, text: str) -> None: ...

    def delete(namenode: Any) -> None:
        gentle, context = ThrottledNameNode(namenode), Context()
        delete_in_batches(gentle, TOP, gentle.entry(TOP), context, piece=3)  # type: ignore[arg-type]

    active(lab, delete)
    assert left == [["a", "b", "c"], ["a", "b", "c"], ["b", "c"]]
    assert not active(lab, lambda n: n.exists(TOP))


@pytest.mark.thorough  # two plans and a job
def test_a_saved_plan_does_not_delete_what_came_into_current_since(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    file = str(tmp_path / "plan.json")
    planning = ("trash", "empty", USER, "--older-than", "7d", "--current", "--dry-run", "--plan-out", file)
    web.make_directory(lab, f"{TRASH}/Current/data/old")
    data(bdops, *planning)
    web.make_directory(lab, f"{TRASH}/Current/data/new")
    refused = bdops("jobs", "start", file, "--yes")
    assert (refused.returncode, "Current" in refused.stderr) == (5, True), refused.stderr
    assert inside(lab, f"{TRASH}/Current/data") == ["new", "old"]
    data(bdops, *planning)
    done = bdops("jobs", "start", file, "--yes")
    assert (done.returncode, inside(lab, TRASH)) == (0, []), done.stderr


def test_the_namenode_gives_a_second_reading_of_the_clock(lab: Lab) -> None:
    local, remote = active(lab, lambda n: clock_readings(ThrottledNameNode(n)))
    assert timedelta(0) <= local - remote < timedelta(minutes=1)


def test_what_came_into_current_during_a_pause_is_not_deleted(lab: Lab, home: Path, bdops: Bdops) -> None:
    argv = ("trash", "empty", USER, "--older-than", "7d", "--current")
    web.make_directory(lab, f"{TRASH}/Current/old")
    assert [loss["amount"] for loss in data(bdops, *argv, "--dry-run")["losses"]] == [2]
    assert job_control.killed(lab, home, "after", 2, "hdfs", *argv, "--yes") == -9
    web.make_directory(lab, f"{TRASH}/Current/new")
    try:
        paused = bdops("jobs", "resume")
        assert (paused.returncode, "LOSS_GREW" in paused.stderr) == (7, True), paused.stderr
        assert inside(lab, f"{TRASH}/Current") == ["new", "old"]
    finally:
        bdops("jobs", "abort")


@pytest.mark.thorough
def test_an_undeletable_checkpoint_does_not_block_the_others(lab: Lab, bdops: Bdops) -> None:
    kept, shared = "200101000000", f"{TOP}/.Trash/{USER}"
    for path in (f"{TRASH}/{kept}", f"{TRASH}/200102000000", f"{shared}/{kept}"):
        web.write(lab, f"{path}/data/file", b"x")
    held = f"{TRASH}/{kept}/data"
    active(lab, lambda n: [calls.allow_snapshots(n, path) for path in (TOP, held)])
    files = WebFiles.of(lab.deployment("hdfs"))
    files.on_active("PUT", held, {"op": "CREATESNAPSHOT", "snapshotname": "s"})
    try:
        done = bdops("hdfs", "trash", "empty", USER, "--older-than", "7d", "--yes", "-o", "json")
        assert (done.returncode, inside(lab, TRASH), inside(lab, shared)) == (7, [kept], [])
    finally:
        files.on_active("DELETE", held, {"op": "DELETESNAPSHOT", "snapshotname": "s"})
    assert bdops("jobs", "resume", done.json["data"]["job"]).returncode == 0
    assert inside(lab, TRASH) == []
