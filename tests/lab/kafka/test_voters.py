"""`bdops kafka voters` and the playbook that calls it, on a real dynamic quorum."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import servers as kafka
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control

pytestmark = [pytest.mark.lab("kafka"), pytest.mark.timeout(600)]
VOTERS = ("kafka", "voters")
NO_SPARE = ("--accept-risk", "KAFKA_VOTERS_NO_SPARE")


@pytest.fixture(autouse=True)
def all_voters_vote(bdops: Bdops, eventually) -> None:
    """After a failed test, emptying another disk would destroy the lab's quorum."""
    eventually(lambda: bdops(*VOTERS, "-o", "json").json["status"] == "ok", 20)


def directories(bdops: Bdops) -> dict[str, str]:
    """Return the directory ID of each voter."""
    rows = bdops(*VOTERS, "-o", "json").json["data"]["voters"]
    return {row["server"]: row["directory"] for row in rows if row["role"] != "observer"}


def leader(bdops: Bdops) -> str:
    return next(r["server"] for r in bdops(*VOTERS, "-o", "json").json["data"]["voters"] if r["role"] == "leader")


def refusal(bdops: Bdops, *argv: str) -> tuple[int, str]:
    done = bdops(*argv, "--yes", "-o", "json")
    assert done.returncode, done.stdout
    return done.returncode, done.json["errors"][0]["code"]


def replace_disks(lab: Lab, host: str) -> None:
    """Stop a server, and format empty directories for it as for a controller that joins a running quorum."""
    lab.stop(kafka.PROGRAM, host)
    for folder in (kafka.metadata_dir(lab, host), *kafka.data_dirs(lab, host)):
        shutil.rmtree(folder)
    argv = kafka.format_argv(lab, host)
    lab.run_java([*argv[: argv.index("--initial-controllers")], "--no-initial-controllers"])
    kafka_client.wait_state(
        lab, "another leader", ["quorum"], lambda state: state.quorum.leader_id not in (None, kafka.node_id(host))
    )


@pytest.mark.thorough
def test_a_healthy_quorum_needs_no_change_and_keeps_its_spare_voter(bdops: Bdops) -> None:
    listed = bdops(*VOTERS, "-o", "json").json
    assert (listed["status"], listed["data"]["quorum"], len(listed["data"]["voters"])) == ("ok", "dynamic", 3)
    assert bdops(*VOTERS, "replace", "node1", "--yes").stdout.endswith("nothing to do\n")
    assert refusal(bdops, *VOTERS, "remove", "2") == (5, "KAFKA_VOTERS_NO_SPARE")


@pytest.mark.thorough
def test_the_playbook_gives_a_controller_with_an_empty_disk_its_vote(lab: Lab, bdops: Bdops) -> None:
    before = directories(bdops)
    replace_disks(lab, "node3")
    assert refusal(bdops, *VOTERS, "replace", "node3") == (5, "KAFKA_VOTERS_JOINER")
    assert refusal(bdops, *VOTERS, "remove", "node1", *NO_SPARE) == (5, "KAFKA_VOTERS_MAJORITY")

    playbook = str(job_control.ROOT / "playbooks/replace-dead-host.yaml")
    done = bdops("run", playbook, "-e", "host=node3", "--yes", timeout_s=500)
    assert done.returncode == 0, (done.stdout, done.stderr)
    after = directories(bdops)
    assert ({name for name in before if before[name] != after[name]}, len(after)) == ({"node3"}, 3)
    checks = bdops("kafka", "check", "-o", "json").json["data"]["checks"]
    assert [check["severity"] for check in checks if check["code"] == "KAFKA_QUORUM"] == ["ok"]
    assert bdops("kafka", "can-stop", "node1").returncode == 0


@pytest.mark.thorough
def test_a_replacement_that_is_killed_between_its_requests_resumes(lab: Lab, bdops: Bdops, home: Path) -> None:
    before = directories(bdops)
    replace_disks(lab, "node2")
    assert bdops("kafka", "start", "node2", "--yes", timeout_s=300).returncode == 0
    job_control.killed(lab, home, "before", "act_ended", *VOTERS, "replace", "node2", "--yes")
    assert directories(bdops).keys() == {"node1", "node3"}

    job = job_control.job_folders(lab)[0].name
    resumed = bdops("jobs", "resume", job, "--yes", timeout_s=300)
    assert resumed.returncode == 0, resumed.stderr
    after = directories(bdops)
    assert after["node2"] != before["node2"]
    bdops("jobs", "undo", job, "--yes")
    assert directories(bdops) == after, "the former directory is gone, so the undo must keep the new one"


@pytest.mark.thorough
def test_the_leader_is_removed_and_an_undo_adds_it_again(bdops: Bdops, eventually) -> None:
    before, first = directories(bdops), leader(bdops)
    done = bdops(*VOTERS, "remove", first, *NO_SPARE, "--yes", "-o", "json", timeout_s=300)
    assert done.returncode == 0, done.stderr
    assert directories(bdops).keys() == before.keys() - {first}

    def observers() -> list[str]:
        rows = bdops(*VOTERS, "-o", "json").json["data"]["voters"]
        return [r["server"] for r in rows if r["role"] == "observer" and r["lag_ms"] in range(2000)]

    eventually(lambda: observers() == [first], 60)
    undone = bdops("jobs", "undo", done.json["data"]["job"], "--yes", timeout_s=300)
    assert undone.returncode == 0, undone.stderr
    assert directories(bdops) == before
