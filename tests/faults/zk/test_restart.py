"""Rolling restarts of a real ensemble, observed by independent clients, with and without disturbances."""

from __future__ import annotations

import json
import os
import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from bdops.components.zk.client.probe import PREFIX
from bdops.components.zk.lab import servers as zk
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control

pytestmark = pytest.mark.lab("zk")
SESSION_S = 10.0
"""The observer's session timeout: an election must be over before it."""


@contextmanager
def observed(lab: Lab) -> Iterator[job_control.Observed]:
    """Run clients during the block, and fill the report when it ends."""
    hosts = ",".join(f"{lab.host(h).address}:{zk.CLIENT_PORT}" for h in zk.HOSTS)
    with job_control.observing("zk", hosts, timeout_s=90) as report:
        yield report


def leader_of(lab: Lab) -> str:
    return next(h for h in zk.HOSTS if zk.field(lab, h, "Mode") == "leader")


def followers_of(lab: Lab) -> list[str]:
    return [h for h in zk.HOSTS if zk.field(lab, h, "Mode") == "follower"]


def assert_nothing_is_left(lab: Lab) -> None:
    assert not job_control.newest_state(lab).active_overrides
    assert not job_control.remains(lab)
    assert PREFIX not in " ".join(children_of_root(lab))


def children_of_root(lab: Lab) -> list[str]:
    from kazoo.client import KazooClient

    client = KazooClient(hosts=f"{lab.host('node1').address}:{zk.CLIENT_PORT}")
    client.start(timeout=10)
    try:
        return list(client.get_children("/"))
    finally:
        client.stop()


@pytest.mark.thorough  # The Kafka and HDFS tests cover the same path.
def test_a_full_restart_under_load_loses_nothing_and_no_session(lab: Lab, bdops: Bdops) -> None:
    before, leader = job_control.pids(lab, "zk"), leader_of(lab)
    starts = job_control.spawns(lab, "zk")
    began = time.monotonic()
    with observed(lab) as report:
        done = bdops("zk", "restart", "--yes", "--reason", "the proof")
        took_s = time.monotonic() - began
    assert done.returncode == 0, done.stderr
    after = job_control.pids(lab, "zk")
    assert all(after[name] not in (None, pid) for name, pid in before.items())
    assert set(job_control.restarts(lab, "zk", starts).values()) == {1}
    assert job_control.steps_done(lab)[-1] == leader
    assert_nothing_is_left(lab)
    print(f"zk restart: {took_s:.1f} s; {json.dumps(report)}")
    assert report["violations"] == []
    assert report["fewest_up"] >= 2, report["fewest_seen"]
    assert report["most_leaders"] == 1
    assert len(report["leaders"]) == 2, "one election, at the leader's own restart"
    assert report["longest_without_leader_s"] < SESSION_S
    assert report["writes"] > 200
    assert report["samples"] > 20


@pytest.mark.thorough
def test_a_restart_that_is_killed_half_way_is_resumed_under_load(lab: Lab, home: Path, bdops: Bdops) -> None:
    starts, leader = job_control.spawns(lab, "zk"), leader_of(lab)
    with observed(lab) as report:
        with job_control.running(lab, home, "zk", "restart", "--yes") as (_, await_event):
            await_event("act_announced", step="0002", act="restart")
        done = bdops("jobs", "resume")
    assert done.returncode == 0, done.stderr
    assert set(job_control.restarts(lab, "zk", starts).values()) == {1}
    assert job_control.steps_done(lab)[-1] == leader
    assert_nothing_is_left(lab)
    print(f"zk restart, killed and resumed: {json.dumps(report)}")
    assert report["violations"] == []
    assert report["fewest_up"] >= 2, report["fewest_seen"]
    assert report["most_leaders"] == 1


@pytest.mark.thorough
def test_another_server_that_dies_meanwhile_pauses_the_job_and_is_named(lab: Lab, home: Path, bdops: Bdops) -> None:
    starts, leader = job_control.spawns(lab, "zk"), leader_of(lab)
    first, other = followers_of(lab)
    with job_control.running(lab, home, "zk", "restart", f"{first},{leader}", "--yes") as (process, await_event):
        await_event("verified", step="0001", act="restart")
        lab.kill(zk.PROGRAM, other)
        _, err = process.communicate(timeout=60)
    assert process.returncode == 7, err
    # Either the disturbance check or the next gate notices it first.
    assert f"{lab.name}/zk/{other} went down unexpectedly" in err or f"{other}: connection refused" in err
    assert "bdops jobs resume" in err
    assert job_control.restarts(lab, "zk", starts) == {first: 1, leader: 0, other: 0}
    assert not job_control.remains(lab)
    lab.start(zk.PROGRAM, other)
    zk.await_serving(lab, [other])
    done = bdops("jobs", "resume")
    assert done.returncode == 0, done.stderr
    assert job_control.restarts(lab, "zk", starts) == {first: 1, leader: 1, other: 1}
    assert_nothing_is_left(lab)


@pytest.mark.thorough
def test_a_paused_server_blocks_every_restart(lab: Lab, bdops: Bdops) -> None:
    starts, victim, other = job_control.spawns(lab, "zk"), *followers_of(lab)
    pid = job_control.pids(lab, "zk")[f"{lab.name}/zk/{victim}"]
    assert pid is not None
    os.kill(pid, signal.SIGSTOP)
    try:
        answer = bdops("--timeout", "3", "zk", "can-stop", other)
        accepted = bdops("zk", "restart", other, "--yes", "--accept-risk", "ZK_UNREAD", "-o", "json")
        everyone = bdops("zk", "restart", "--yes", "-o", "json")
    finally:
        os.kill(pid, signal.SIGCONT)
    assert answer.returncode == 3
    for done, rule in ((everyone, "ZK_UNREAD"), (accepted, "ZK_QUORUM")):
        assert done.returncode == 5, (done.stdout, done.stderr)
        assert done.json["status"] == "refused"
        assert rule in json.dumps(done.json["errors"])
        assert victim in json.dumps(done.json["errors"])
    assert set(job_control.restarts(lab, "zk", starts).values()) == {0}
    zk.await_serving(lab)


@pytest.mark.thorough
def test_a_restart_starts_dead_servers_first(lab: Lab, bdops: Bdops) -> None:
    starts, victim, leader = job_control.spawns(lab, "zk"), followers_of(lab)[-1], leader_of(lab)
    lab.kill(zk.PROGRAM, victim)
    refused = bdops("zk", "restart", leader, "--yes")
    assert refused.returncode == 5, refused.stderr
    assert "ZK_QUORUM" in refused.stderr
    done = bdops("zk", "restart", "--yes")
    assert done.returncode == 0, done.stderr
    order = job_control.steps_done(lab)
    assert (order[0], order[-1]) == (victim, leader)
    assert set(job_control.restarts(lab, "zk", starts).values()) == {1}


@pytest.mark.thorough
def test_a_server_that_fails_to_start_pauses_the_job_with_its_log(lab: Lab, bdops: Bdops) -> None:
    first = sorted(followers_of(lab))[0]
    starts, config = job_control.spawns(lab, "zk"), zk.config_file(lab, first)
    good = config.read_text()
    config.write_text("tickTime=none\n")
    try:
        done = bdops("zk", "restart", "--yes")
    finally:
        config.write_text(good)
    assert done.returncode == 7, done.stderr
    assert f"{lab.name}/zk/{first} is not back" in done.stderr
    assert "which has exited" in done.stderr
    assert job_control.restarts(lab, "zk", starts) == {h: int(h == first) for h in zk.HOSTS}
    (log,) = (e["lines"] for e in job_control.newest_events(lab) if e["event"] == "log_fetched")
    assert "tickTime" in " ".join(log) or "NumberFormat" in " ".join(log) or "config" in " ".join(log).lower()
    resumed = bdops("jobs", "resume")
    assert resumed.returncode == 0, resumed.stderr
    assert all(n >= 1 for n in job_control.restarts(lab, "zk", starts).values())
    assert_nothing_is_left(lab)
