"""A restore brings back who may access each path, saves what it replaces, and survives a deleted directory."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.lab import servers as hdfs
from bdops.components.hdfs.lab import web as hdfs_web
from bdops.components.hdfs.lab.faults import active as on_active
from bdops.components.hdfs.lab.load import EC_POLICY
from bdops.components.hdfs.operations.decommission.replication import set_replication
from bdops.components.hdfs.snapshots import calls
from bdops.errors import OperationFailed
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.hdfs.trees import by_hand, read, remove, take_snapshot

pytestmark = [pytest.mark.lab("hdfs"), pytest.mark.timeout(600)]

ROOT = "/payroll"
TEAM = f"{ROOT}/a$(touch X); <b> [1]*"
YEAR = f"{TEAM}/2026"
SALARIES, PLAIN, EMPTY = f"{YEAR}/q1/salaries", f"{YEAR}/q1/plain", f"{YEAR}/q1/empty"
PATHS = (TEAM, YEAR, f"{YEAR}/q1", SALARIES, PLAIN, EMPTY)
RESTORE = ("hdfs", "snapshot", "restore", "one", "--in-place", "--destination", ROOT)
QUARTER = ("--path", f"{YEAR}/q1".removeprefix(ROOT))


def webhdfs(lab: Lab, method: str, path: str, op: str, **options: str) -> Any:
    """WebHDFS is independent of the RPC calls that the restore uses."""
    body = WebFiles.of(lab.deployment("hdfs")).on_active(method, path, {"op": op, **options})[1].body
    return json.loads(body) if body else None


def metadata(lab: Lab) -> dict[str, Any]:
    return {
        path: (
            webhdfs(lab, "GET", path, "GETACLSTATUS"),
            webhdfs(lab, "GET", path, "GETXATTRS", encoding="text"),
            webhdfs(lab, "GET", path, "GETFILESTATUS")["FileStatus"]["replication"],
        )
        for path in PATHS
    }


def read_as(lab: Lab, user: str, path: str) -> bytes:
    files = WebFiles.of(lab.deployment("hdfs"))
    return b"".join(WebFiles(files.namenodes, user, files.addresses).read(path))


@pytest.fixture(autouse=True)
def payroll(lab: Lab, bdops: Bdops) -> Iterator[None]:
    remove(lab, ROOT, "/.bdops")
    hdfs_web.write(lab, SALARIES, b"secret", replication=2)
    hdfs_web.write(lab, PLAIN, b"plain")
    hdfs_web.make_directory(lab, EMPTY)
    for path in PATHS:
        webhdfs(lab, "PUT", path, "SETOWNER", owner="alice", group="hr")
    webhdfs(lab, "PUT", SALARIES, "MODIFYACLENTRIES", aclspec="user:mallory:---")
    webhdfs(lab, "PUT", SALARIES, "SETXATTR", flag="CREATE", **{"xattr.name": "user.class", "xattr.value": '"pii"'})
    webhdfs(lab, "PUT", TEAM, "SETPERMISSION", permission="1751")
    # The files are older than these default entries, so they do not have them.
    webhdfs(lab, "PUT", YEAR, "MODIFYACLENTRIES", aclspec="user:bob:r-x,default:user:carol:rwx")
    webhdfs(lab, "PUT", f"{YEAR}/q1", "MODIFYACLENTRIES", aclspec="default:user:dave:rwx")
    on_active(lab, lambda n: calls.allow_snapshots(n, ROOT))
    take_snapshot(lab, ROOT, "one")
    yield
    if job_control.job_folders(lab) and job_control.newest_state(lab).status not in ("done", "aborted"):
        bdops("jobs", "abort", timeout_s=120)
    remove(lab, ROOT, "/.bdops")


def test_paths_and_their_missing_parents_get_the_metadata_of_the_snapshot(lab: Lab, bdops: Bdops) -> None:
    before = metadata(lab)
    hdfs_web.delete(lab, TEAM)
    done = bdops(*RESTORE, *QUARTER, "--yes", timeout_s=240)
    assert done.returncode == 0, done.stderr
    assert metadata(lab) == before
    assert read_as(lab, "alice", SALARIES) == b"secret"
    with pytest.raises(OperationFailed, match="Permission denied"):
        read_as(lab, "mallory", SALARIES)

    webhdfs(lab, "PUT", SALARIES, "REMOVEACL")
    hdfs_web.delete(lab, EMPTY)
    compared = bdops(*RESTORE, "--compare")
    assert compared.returncode == 1
    assert "user:mallory:---" in compared.stderr
    assert "empty: directory not restored" in compared.stderr


def test_quotas_storage_policies_and_erasure_coding_are_restored(lab: Lab, bdops: Bdops) -> None:
    quarter, coded = f"{YEAR}/q1", f"{EMPTY}/coded"
    on_active(lab, lambda n: n.set_ec_policy(EMPTY, EC_POLICY))
    hdfs_web.write(lab, coded, b"striped")
    webhdfs(lab, "PUT", TEAM, "SETQUOTA", namespacequota="500")
    webhdfs(lab, "PUT", quarter, "SETQUOTA", storagespacequota=str(1 << 40))
    webhdfs(lab, "PUT", quarter, "SETQUOTABYSTORAGETYPE", storagetype="SSD", storagespacequota="4096")
    webhdfs(lab, "PUT", EMPTY, "SETSTORAGEPOLICY", storagepolicy="HOT")
    webhdfs(lab, "PUT", PLAIN, "SETSTORAGEPOLICY", storagepolicy="WARM")

    def policies(path: str) -> tuple[object, ...]:
        status = webhdfs(lab, "GET", path, "GETFILESTATUS")["FileStatus"]
        usage = webhdfs(lab, "GET", path, "GETQUOTAUSAGE")["QuotaUsage"]
        by_type = {name: quota["quota"] for name, quota in usage["typeQuota"].items()}
        return status["storagePolicy"], status.get("ecPolicy"), usage["quota"], usage["spaceQuota"], by_type

    before = {path: policies(path) for path in (*PATHS, coded)}
    assert before[coded][1] == EC_POLICY
    take_snapshot(lab, ROOT, "two")
    hdfs_web.delete(lab, TEAM)
    done = bdops("hdfs", "snapshot", "restore", "two", *RESTORE[4:], *QUARTER, "--yes", timeout_s=240)
    assert done.returncode == 0, done.stderr
    assert {path: policies(path) for path in before} == before
    assert read(lab, coded) == b"striped"


def test_a_replaced_file_is_saved_in_a_held_snapshot(lab: Lab, bdops: Bdops) -> None:
    before = metadata(lab)
    hdfs_web.write(lab, SALARIES, b"written since")
    done = bdops(*RESTORE, "--overwrite", SALARIES.removeprefix(ROOT), "--yes", timeout_s=240)
    assert done.returncode == 0, done.stderr
    assert (read(lab, SALARIES), metadata(lab)) == (b"secret", before)
    rows = bdops("hdfs", "snapshot", "list", "--destination", ROOT, "-o", "json").json["data"]["snapshots"]
    (saved,) = (row["snapshot"] for row in rows if row["hold"])
    assert read(lab, f"{ROOT}/.snapshot/{saved}{SALARIES.removeprefix(ROOT)}") == b"written since"
    # A restore without a name must not bring the replaced file back.
    assert bdops(*(word for word in RESTORE if word != "one"), "--compare").returncode == 0


@pytest.mark.thorough
def test_a_copy_that_is_deleted_with_its_parent_is_made_again(lab: Lab, home: Path, bdops: Bdops) -> None:
    before = metadata(lab)
    hdfs_web.delete(lab, f"{YEAR}/q1")
    with job_control.running(lab, home, *RESTORE, "--yes") as (process, await_event):
        await_event("act_announced", act="restore-compare")
        process.kill()
    hdfs_web.delete(lab, TEAM)
    resumed = bdops("jobs", "resume", timeout_s=240)
    assert resumed.returncode == 0, resumed.stderr
    assert metadata(lab) == before


@pytest.mark.thorough
def test_the_printed_commands_restore_access_too(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    before = metadata(lab)
    hdfs_web.delete(lab, YEAR)
    inventory = yaml.safe_load(lab.inventory.read_text())
    for settings in inventory["clusters"][lab.name]["components"]["hdfs"]["instances"].values():
        settings.pop("hadoop_command", None)
    (file := tmp_path / "inventory.yaml").write_text(yaml.safe_dump(inventory))
    printed = bdops(*RESTORE, *QUARTER, "-o", "json", BDOPS_INVENTORY=str(file))
    for row in printed.json["data"]["commands"]:
        by_hand(hdfs.program_file(lab, "node4"), f"cd {tmp_path} && {row['command']}")
    assert {path: values[:2] for path, values in metadata(lab).items()} == {
        p: values[:2] for p, values in before.items()
    }
    assert not (tmp_path / "X").exists()


def test_paths_that_have_vanished_are_skipped(lab: Lab) -> None:
    set_replication(lab.deployment("hdfs"), {f"{ROOT}/gone": 2, f"{PLAIN}/below": 2, PLAIN: 2})
    assert webhdfs(lab, "GET", PLAIN, "GETFILESTATUS")["FileStatus"]["replication"] == 2
    assert on_active(lab, lambda n: list(n.listing(f"{PLAIN}/below"))) == []
    assert on_active(lab, lambda n: list(calls.list_entries(n, f"{PLAIN}/below"))) == []
