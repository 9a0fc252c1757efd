"""`zk settings`, its two checks, `restart --only stale` and `settings rollout`, on the lab's ensemble."""

from __future__ import annotations

import pytest

from bdops.components.zk.lab import servers as zk
from tests.support import job_control

pytestmark = pytest.mark.lab("zk")


@pytest.fixture
def files(lab, bdops):
    """Yield each server's zoo.cfg, and restore the files afterwards."""
    paths = {host: zk.config_file(lab, host) for host in zk.HOSTS}
    before = texts(paths)
    yield paths
    job_control.abort_open(lab, bdops)
    for host, path in paths.items():
        if path.read_bytes() != before[host]:
            path.write_bytes(before[host])


def texts(files):
    return {host: path.read_bytes() for host, path in files.items()}


def append(path, line):
    path.write_text(f"{path.read_text()}{line}\n")


def findings(bdops):
    checks = bdops("zk", "check", "-o", "json").json["data"]["checks"]
    wanted = ("ZK_SETTINGS_DIFFER", "ZK_RESTART_PENDING")
    return {c["code"]: [o["object"] for o in c["objects"]] for c in checks if c["code"] in wanted}


def values(bdops, key):
    rows = bdops("zk", "settings", key, "-o", "json").json["data"]["settings"]
    return {host: row["value"] for row in rows for host in row["servers"]}


def test_a_changed_file_is_named_and_its_secret_is_not(bdops, files, tmp_path):
    append(files["node2"], "maxClientCnxns=70\nssl.keyStore.password=file-canary")
    assert findings(bdops) == {"ZK_SETTINGS_DIFFER": [], "ZK_RESTART_PENDING": ["node2:maxClientCnxns"]}
    state = tmp_path / "state.json"
    assert bdops("zk", "state", "save", str(state)).returncode == 0
    shown = bdops("zk", "settings", "--state", str(state), "-o", "json")
    pending = [row for row in shown.json["data"]["settings"] if row["file_state"] == "pending"]
    assert [(row["key"], row["value"], row["file_value"], row["servers"]) for row in pending] == [
        ("maxClientCnxns", "0", "70", ["node2"])
    ]
    assert "ssl.keyStore.password" in shown.stdout
    assert "file-canary" not in shown.stdout + state.read_text()


@pytest.mark.parametrize(
    ("assignment", "code"),
    [("maxClientCnxn=70", "SETTING_UNKNOWN"), ("ssl.keyStore.password=line-canary", "SETTING_SECRET")],
)
def test_a_misspelt_key_or_a_secret_is_refused_with_nothing_changed(lab, bdops, files, assignment, code):
    before = texts(files), job_control.pids(lab, "zk"), job_control.job_folders(lab)
    refused = bdops("zk", "settings", "rollout", assignment, "--yes", "-o", "json")
    assert (refused.returncode, refused.json["errors"][0]["code"]) == (5, code)
    assert "line-canary" not in refused.stdout + refused.stderr
    assert (texts(files), job_control.pids(lab, "zk"), job_control.job_folders(lab)) == before


@pytest.mark.thorough
def test_only_the_stale_server_restarts_and_then_differs_from_the_others(lab, bdops, files):
    before, starts = files["node2"].read_bytes(), job_control.spawns(lab, "zk")
    append(files["node2"], "snapCount=5000")
    assert bdops("zk", "restart", "--only", "stale", "--yes").returncode == 0
    assert job_control.restarts(lab, "zk", starts) == {"node1": 0, "node2": 1, "node3": 0}
    assert findings(bdops) == {"ZK_SETTINGS_DIFFER": ["node2:snapCount"], "ZK_RESTART_PENDING": []}
    removed = bdops("zk", "settings", "rollout", "snapCount=default", "--yes")
    assert removed.returncode == 0, removed.stderr
    assert job_control.restarts(lab, "zk", starts) == {"node1": 0, "node2": 2, "node3": 0}
    assert files["node2"].read_bytes() == before


@pytest.mark.thorough
def test_a_killed_rollout_is_resumed_and_its_undo_restores_every_file(lab, bdops, home, files):
    before = texts(files)
    rollout = "zk", "settings", "rollout", "maxClientCnxns=70", "autopurge.snapRetainCount=9", "--soak", "2s", "--yes"
    assert job_control.killed(lab, home, "after", 12, *rollout) == -9
    job = job_control.job_folders(lab)[0].name
    resumed = bdops("jobs", "resume", job, "--yes")
    assert resumed.returncode == 0, resumed.stderr
    assert values(bdops, "maxClientCnxns") == dict.fromkeys(zk.HOSTS, "70")
    assert bdops(*rollout, "--dry-run", "--detailed-exitcode").returncode == 0

    rolled_out, pids = files["node1"].read_bytes(), job_control.pids(lab, "zk")
    append(files["node1"], "# a later change")
    refused = bdops("jobs", "undo", job, "--yes", "-o", "json")
    assert (refused.returncode, refused.json["errors"][0]["code"]) == (5, "SETTINGS_FILE_CHANGED")
    assert job_control.pids(lab, "zk") == pids

    files["node1"].write_bytes(rolled_out)
    undone = bdops("jobs", "undo", job, "--yes")
    assert undone.returncode == 0, undone.stderr
    assert texts(files) == before
    assert values(bdops, "maxClientCnxns") == dict.fromkeys(zk.HOSTS, "0")


@pytest.mark.thorough
def test_a_value_that_keeps_a_server_from_starting_touches_one_server(lab, bdops, files):
    before, starts = texts(files), job_control.spawns(lab, "zk")
    failed = bdops("zk", "settings", "rollout", "tickTime=soon", "--yes", "-o", "json")
    assert (failed.returncode, failed.json["errors"][0]["code"]) == (7, "NOT_BACK"), failed.stderr
    assert sum(count > 0 for count in job_control.restarts(lab, "zk", starts).values()) == 1
    assert texts(files) == before
    assert values(bdops, "tickTime") == dict.fromkeys(zk.HOSTS, "1000")


@pytest.mark.thorough
def test_a_file_that_changed_after_planning_stops_no_server(lab, bdops, files, tmp_path):
    plan, pids = str(tmp_path / "plan.json"), job_control.pids(lab, "zk")
    planned = bdops("zk", "settings", "rollout", "snapCount=7000", "--on", "node1", "--dry-run", "--plan-out", plan)
    assert planned.returncode == 0, planned.stderr
    append(files["node1"], "# a later change")
    started = bdops("jobs", "start", plan, "--yes", "-o", "json")
    assert started.json["errors"][0]["code"] == "SETTINGS_FILE_CHANGED"
    assert job_control.pids(lab, "zk") == pids
