"""The shipped playbooks on real clusters. All are planned, and those that leave the lab unchanged are also run."""

from __future__ import annotations

import json
import tarfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from bdops.components.hdfs.lab import servers as hdfs
from bdops.components.kafka.lab import client as kafka_client
from bdops.jobs.journal import read_journal
from bdops.jobs.store import Job
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control

COMPONENTS = ("zk", "kafka", "hdfs", "es")
pytestmark = [pytest.mark.lab(*COMPONENTS), pytest.mark.timeout(900)]

FOUR_COPIES = "hdfs_risk=HDFS_LEAVE_COPIES"
"""Some of the lab's files need a replica on each of its four DataNodes."""
PARAMETERS = {
    "nightly": (),
    "patch-rack": ("hosts=rack:r2", "command=true"),
    "replace-dead-host": ("host=node4",),
    "decommission-host": ("host=node4", FOUR_COPIES),
    "add-host": ("host=node4",),
    "add-broker": ("host=node4",),
    "first-look": (),
}
SHIPPED = sorted(p.stem for p in (job_control.ROOT / "playbooks").glob("*.yaml"))


def argv(name: str, *parameters: str) -> list[str]:
    return ["run", str(job_control.ROOT / f"playbooks/{name}.yaml"), *(w for t in parameters for w in ("-e", t))]


def spawns(lab: Lab) -> dict[str, int]:
    return {name: n for component in COMPONENTS for name, n in job_control.spawns(lab, component).items()}


@pytest.mark.parametrize("name", SHIPPED)
def test_it_is_planned_whole_and_nothing_is_done(name: str, lab: Lab, bdops: Bdops) -> None:
    before, known = spawns(lab), job_control.job_folders(lab)
    shown = bdops(*argv(name, *PARAMETERS[name]), "--dry-run", "-o", "json", timeout_s=300)
    assert shown.returncode == 0, shown.stderr
    data = shown.json["data"]
    plans = {p["name"]: p for p in data["plans"]}
    if name == "patch-rack":
        assert list(plans) == ["patch (node3)", "patch (node4)"]
        actions = [row["acts"] for row in plans["patch (node4)"]["waves"]]
        assert [a for a in actions if a in ("stop", "run", "start")][-1:] == ["start"] or "run" in actions
    if name == "decommission-host":
        assert "drain and unregister the broker (node4)" in "".join(plans) or any("kafka" in p for p in plans)
    assert all(row["name"] for row in data["waves"])
    assert (spawns(lab), job_control.job_folders(lab)) == (before, known)


def test_a_host_is_patched_with_all_that_runs_on_it(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    before, out = spawns(lab), tmp_path / "out"
    done = bdops(*argv("patch-rack", "hosts=node4", f"command=echo patched >> {out}"), "--yes", timeout_s=800)
    assert done.returncode == 0, (done.stdout, done.stderr)
    assert out.read_text() == "patched\n"
    again = {n for n, count in spawns(lab).items() if count > before[n]}
    assert again == {f"{lab.name}/kafka/node4", f"{lab.name}/hdfs/node4/datanode"}
    assert not job_control.remains(lab)
    assert not job_control.settings_left(bdops)


@pytest.mark.thorough
def test_a_host_that_came_back_without_services_is_started(lab: Lab, bdops: Bdops) -> None:
    for program in ("kafka", "datanode"):
        lab.stop(program, "node4")
    done = bdops(*argv("replace-dead-host", "host=node4", "prepare=true"), "--yes", timeout_s=800)
    assert done.returncode == 0, (done.stdout, done.stderr)
    assert all(job_control.pids(lab, c) and None not in job_control.pids(lab, c).values() for c in ("kafka", "hdfs"))


@pytest.mark.thorough  # tests/faults/kafka/test_moves.py adds one
def test_a_broker_gets_its_share(lab: Lab, bdops: Bdops) -> None:
    done = bdops(*argv("add-broker", "host=node4", "balance=count", "throttle=none"), "--yes", timeout_s=800)
    assert done.returncode == 0, (done.stdout, done.stderr)
    assert not job_control.settings_left(bdops)


@pytest.mark.thorough
def test_the_first_look_keeps_everything_in_one_archive(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    done = bdops(*argv("first-look", f"folder={tmp_path}", "lines=50"), "--yes", timeout_s=400)
    assert done.returncode == 0, (done.stdout, done.stderr)
    (archive,) = tmp_path.glob("*.tar.gz")
    assert archive.stat().st_mode & 0o777 == 0o600
    files: dict[str, bytes] = {}
    with tarfile.open(archive) as tar:
        for member in tar.getmembers():
            file = tar.extractfile(member)
            assert file is not None
            files[member.name.split("/", 1)[1]] = file.read()
    for name in ("kafka-node1/log.txt", "es-node1/elasticsearch.yml", "hdfs-node1-namenode/stacks.txt"):
        assert any(n.endswith(f"{lab.name}-{name}") and data for n, data in files.items()), (name, sorted(files))
    assert any(b"QuorumPeer" in data for n, data in files.items() if n.endswith("zk-node1/stacks.txt"))
    checks: dict[str, Any] = json.loads(files["0001-checks.json"])
    assert checks["checked"] > 20
    assert {"why", "notes", "summary"} <= json.loads(files["0002-why.json"]).keys()


@pytest.mark.thorough  # tests/unit/jobs has the ledger of steps
def test_a_child_jobs_override_is_reported_and_restored(lab: Lab, home: Path, bdops: Bdops, tmp_path: Path) -> None:
    book = tmp_path / "book.yaml"
    book.write_text("version: 1\nhelp: h\nsteps:\n  - {do: es restart, with: {selector: es/node3}}\n")
    with job_control.running(lab, home, "run", str(book), "--yes") as (process, await_event):
        await_event("child")
        borrowing = Job(job_control.job_folders(lab)[0])
        deadline = time.monotonic() + 60
        # The journal records an override before it is applied, so the setting exists once the next event is written.
        while not any(
            "borrowed" in [e["event"] for e in read_journal(c.journal_path)][:-1] for c in borrowing.children()
        ):
            assert time.monotonic() < deadline
            time.sleep(0.02)
        process.kill()
        process.communicate()
    stale = bdops("doctor", "-o", "json").json["data"]["remains"]
    assert [r["whose"] for r in stale if r["kind"] == "setting"] == [borrowing.id]
    closed = bdops("jobs", "abort", timeout_s=200)
    assert closed.returncode == 0, closed.stderr
    assert not job_control.settings_left(bdops)
    assert all(c.is_over() for c in borrowing.children())


@pytest.mark.thorough  # each system's own tests empty a server
def test_a_host_is_removed_and_added_again(lab: Lab, bdops: Bdops, eventually: Callable[..., Any]) -> None:
    # node4 has no Elasticsearch, and the other hosts have a NameNode, so the selector picks one Elasticsearch node.
    host = "host=node4,es/node1"
    gone = {"kafka": "kafka/node4", "hdfs": "hdfs/node4/datanode", "es": "es/node1"}
    before = spawns(lab), job_control.job_folders(lab)
    refused = bdops(*argv("decommission-host", host), "--yes", timeout_s=300)
    assert (refused.returncode, "HDFS_LEAVE_COPIES" in refused.stderr) == (5, True), refused.stderr
    assert (spawns(lab), job_control.job_folders(lab)) == before
    try:
        done = bdops(*argv("decommission-host", host, FOUR_COPIES, "throttle=none"), "--yes", timeout_s=800)
        assert done.returncode == 0, (done.stdout, done.stderr)
        assert [job_control.pids(lab, c)[f"{lab.name}/{name}"] for c, name in gone.items()] == [None] * 3
        assert {b.id for b in kafka_client.state_of(lab, "brokers").brokers or ()} == {1, 2, 3}
        checks = {c["code"]: c["severity"] for c in bdops("check", "-o", "json").json["data"]["checks"]}
        for code in ("KAFKA_UNDER_REPLICATED", "ES_UNASSIGNED_SHARDS", "HDFS_MISSING_BLOCKS"):
            assert checks[code] == "ok", code
    finally:
        back = bdops(*argv("add-host", host, "throttle=none"), "--yes", timeout_s=800)
    assert back.returncode == 0, (back.stdout, back.stderr)
    assert not job_control.settings_left(bdops)
    assert any(4 in p.replicas for _, p in kafka_client.state_of(lab, "topics").partitions())
    eventually(
        lambda: any(s["node"] == "node1" for s in bdops("es", "shards", "-o", "json").json["data"]["shards"]), 120
    )
    eventually(lambda: not hdfs.unhealthy(lab), 120)


@pytest.mark.thorough
def test_the_nightly_playbook_tests_a_snapshot_of_each_component(lab: Lab, bdops: Bdops) -> None:
    done = bdops(*argv("nightly"), "--yes", timeout_s=800)
    assert done.returncode == 0, (done.stdout, done.stderr)
    for component in ("zk", "kafka", "es"):
        rows = bdops(component, "snapshot", "list", "-o", "json").json["data"]["snapshots"]
        assert any(r["proved_at"] for r in rows), component
    assert not job_control.drills(lab)
    assert not job_control.settings_left(bdops)
