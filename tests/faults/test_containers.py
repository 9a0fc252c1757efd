"""Rolling restarts of real servers with `ssh: none`, through stand-ins for `docker` and `kubectl`."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path

import pytest

from bdops.components.kafka.lab import client as kafka
from bdops.components.kafka.lab.load import assignment
from bdops.components.zk.lab import servers as zk
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.cli import ran
from tests.support.container_tools import CRASH
from tests.support.containers import Containers, in_containers, ssh_logins
from tests.support.es.under_load import observed as observed_es

pytestmark = pytest.mark.timeout(3 * 3600 if job_control.EVERY else 900)
ZK, THOROUGH = pytest.mark.lab("zk"), pytest.mark.thorough
ACT = {"docker": "restart", "commands": "restart", "kubernetes": "evict"}
TOPIC = "observed"
Setup = Callable[[str, str], tuple[Containers, Bdops]]


@pytest.fixture
def setup(lab: Lab, bdops: Bdops, tmp_path: Path) -> Iterator[Setup]:
    """Puts a component into containers. Afterwards its servers run, and nothing has logged in over SSH."""
    made: list[tuple[Containers, int]] = []

    def make(component: str, manager: str) -> tuple[Containers, Bdops]:
        containers = in_containers(lab, component, manager, tmp_path)
        made.append((containers, ssh_logins(lab, list(containers.servers))))
        return containers, partial(bdops, **containers.env, timeout_s=600)

    yield make
    ((containers, logins),) = made
    for server in containers.servers.values():
        (server.directory / "broken").unlink(missing_ok=True)
        server.start()
    assert job_control.abort_open(lab, partial(bdops, **containers.env)) == []
    assert ssh_logins(lab, list(containers.servers)) == logins


def kill(lab: Lab, home: Path, containers: Containers, when: str, event: int | str, *argv: str) -> int:
    env = job_control.environment(lab, home, **containers.env)
    return ran(when, str(event), *argv, env=env, timeout_s=600, module="tests.support.killer").returncode


@contextmanager
def under_load(lab: Lab, component: str) -> Iterator[job_control.Observed]:
    """Run clients, whose report lists lost writes and failed requests."""
    with ExitStack() as stack:
        if component == "kafka":
            kafka.create_topic(lab, TOPIC, assignment(12))
            stack.callback(kafka.delete_topics, lab, [TOPIC])
            clients = job_control.observing("kafka", TOPIC, "2", ",".join(kafka.bootstrap(lab)), timeout_s=240)
        elif component == "zk":
            hosts = ",".join(f"{lab.host(host).address}:{zk.CLIENT_PORT}" for host in zk.HOSTS)
            clients = job_control.observing("zk", hosts, timeout_s=90)
        else:
            clients = observed_es(lab)
        yield stack.enter_context(clients)


def records(lab: Lab) -> list[Path]:
    return list((lab.folder.parent.parent / "acts").glob("*"))


@THOROUGH
@pytest.mark.parametrize(
    ("component", "manager"),
    [
        pytest.param(component, manager, marks=pytest.mark.lab(component))
        for component in ("zk", "kafka", "es")
        for manager in ("kubernetes", "docker")
    ],
)
def test_a_rolling_restart_that_is_killed_twice_restarts_each_server_once(
    component: str, manager: str, lab: Lab, home: Path, setup: Setup
) -> None:
    containers, managed = setup(component, manager)
    starts = job_control.spawns(lab, component)
    with under_load(lab, component) as report:
        with job_control.running(lab, home, component, "restart", "--yes", **containers.env) as (process, _):
            # The first kill comes while a server is stopping, and the second when the next command has returned.
            while not any(containers.acts().values()):
                assert process.poll() is None, process.communicate()
                time.sleep(0.02)
        assert kill(lab, home, containers, "before", "act_ended", "jobs", "resume") == -9
        done = managed("jobs", "resume")
    assert done.returncode == 0, done.stderr
    assert containers.acts() == {host: [ACT[manager]] for host in containers.servers}
    assert set(job_control.restarts(lab, component, starts).values()) == {1}
    assert report["violations"] == []
    assert report["samples"] > 20
    assert not job_control.newest_state(lab).active_overrides
    assert not records(lab)


@ZK
@THOROUGH
@pytest.mark.parametrize("manager", ["kubernetes", "docker", "commands"])
def test_a_restart_that_is_killed_at_any_event_is_not_repeated(
    manager: str, lab: Lab, home: Path, setup: Setup
) -> None:
    containers, managed = setup("zk", manager)
    argv = ("zk", "restart", "node1", "--yes")
    undisturbed = managed(*argv)
    assert undisturbed.returncode == 0, undisturbed.stderr
    moments = [("after", "act_ended"), *job_control.moments(len(job_control.newest_events(lab)), 0)]
    for runs, (when, event) in enumerate(moments, start=2):
        assert kill(lab, home, containers, when, event, *argv) in (-9, 0)
        resumed = managed("jobs", "resume")
        assert job_control.newest_state(lab).status == "done", (when, event, resumed.stderr)
        assert containers.acts()["node1"] == [ACT[manager]] * runs, (when, event)
        assert not records(lab), (when, event)


@ZK
def test_an_eviction_waits_for_the_disruption_budget(
    lab: Lab, home: Path, setup: Setup, eventually: Callable[..., object]
) -> None:
    containers, _ = setup("zk", "kubernetes")
    (closed := containers.servers["node1"].directory / "closed").touch()
    with job_control.running(lab, home, "zk", "restart", "node1", "--yes", **containers.env) as (process, await_event):
        await_event("act_announced")
        # The gate runs again before each attempt.
        eventually(lambda: len(job_control.events_of(lab, "gate_passed")) >= 3, 60)
        assert containers.acts()["node1"] == []
        closed.unlink()
        _, err = process.communicate(timeout=120)
    assert process.returncode == 0, err
    assert containers.acts() == {"node1": ["evict"], "node2": [], "node3": []}


@ZK
@THOROUGH
@pytest.mark.parametrize("manager", ["kubernetes", "docker"])
def test_a_server_that_does_not_start_pauses_the_job_with_its_log(
    manager: str, lab: Lab, home: Path, setup: Setup
) -> None:
    containers, managed = setup("zk", manager)
    server = containers.servers["node1"]
    (server.directory / "broken").touch()
    paused = managed("zk", "restart", "node1", "--yes")
    assert (paused.returncode, job_control.events_of(lab, "paused")[-1]["code"]) == (7, "NOT_BACK"), paused.stderr
    assert CRASH in paused.stderr
    assert CRASH in managed("logs", "zk/node1").stdout
    assert CRASH in managed("why", "zk", "-o", "json").stdout
    if manager == "kubernetes":
        assert kill(lab, home, containers, "after", "act_ended", "jobs", "resume") == -9
    (server.directory / "broken").unlink()
    server.start()
    assert managed("jobs", "resume").returncode == 0
    assert containers.acts()["node1"] == [ACT[manager]]


@ZK
@THOROUGH
def test_a_container_is_stopped_and_started(setup: Setup) -> None:
    containers, managed = setup("zk", "docker")
    assert managed("zk", "stop", "node1", "--yes").returncode == 0
    assert managed("zk", "restart", "node2", "--yes").returncode == 5
    assert managed("zk", "start", "node1", "--yes").returncode == 0
    assert containers.acts() == {"node1": ["stop", "start"], "node2": [], "node3": []}


@ZK
def test_what_a_pod_cannot_do_is_refused_before_any_change(setup: Setup) -> None:
    containers, managed = setup("zk", "kubernetes")
    containers.servers["node3"].create_pod(labels={"strimzi.io/cluster": "prod"})
    for code, *argv in (
        ("POD_OPERATOR", "zk", "restart"),
        ("CANNOT_STOP", "zk", "stop", "node1"),
        ("COMMAND_NEEDS_SSH", "zk", "restart", "node1", "--run", "true"),
    ):
        refused = managed(*argv, "--yes", "-o", "json")
        assert (refused.returncode, refused.json["errors"][0]["code"]) == (5, code), refused.stdout
    assert managed("zk", "restart", "--dry-run", "--accept-risk", "POD_OPERATOR").returncode == 0
    assert not any(containers.acts().values())
