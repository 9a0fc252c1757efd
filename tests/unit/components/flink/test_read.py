"""Real answers of Flink as a state: parsed, and read over HTTP. YARN's answers here are written after its documents."""

from __future__ import annotations

import json
import socket
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from copy import deepcopy
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest

from bdops.collect.server_logs import deduplicate
from bdops.components.flink.client.cluster import FlinkCluster
from bdops.components.flink.client.yarn_cluster import cluster_of
from bdops.components.flink.collect import parse
from bdops.components.flink.collect.collector import read_state, with_instances
from bdops.components.flink.collect.leader import address_in
from bdops.components.flink.log_lines import LOG_RULES
from bdops.components.flink.state import FlinkState, TaskManager
from bdops.core.model import Deployment
from bdops.errors import Unreachable
from bdops.inventory.load import load_inventory
from bdops.logs.matcher import find_exit_cause
from bdops.registry import settings
from tests.support.cli import bdops
from tests.support.flink.builders import ANSWERS, wrong

RUNS = "/jobs/" + "3" * 32
PAGES = {
    "/config": "dashboard",
    "/jobmanager/config": "jobmanager config",
    "/taskmanagers": "taskmanagers",
    "/jobs/overview": "overview",
    "/applications/overview": "applications",
    RUNS: "job held back",
    f"{RUNS}/exceptions": "exceptions",
    f"{RUNS}/checkpoints": "checkpoints held back",
    f"{RUNS}/checkpoints/config": "checkpoints config",
}
Pages = dict[str, Any]


@contextmanager
def served() -> Iterator[Pages]:
    """What a server answers, by page. `port` is its port, `takes_s` its delay, `hangs` the end of pages that do."""
    responses: Pages = deepcopy({page: ANSWERS[name] for page, name in PAGES.items()})
    over = threading.Event()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            page = self.path.removeprefix("/proxy/application_1_0001").partition("?")[0]
            time.sleep(responses.get("takes_s", 0))
            if page.endswith(responses.get("hangs", ())):
                over.wait(30)
                return
            result = ANSWERS["backpressure"] if page.endswith("/backpressure") else responses.get(page)
            body = json.dumps(result or {"errors": [f"Not found: {page}"]}).encode()
            with suppress(OSError):
                self.send_response(200 if result else 404)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

        def log_message(self, *_: Any) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        responses["port"] = server.server_port
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield responses
        over.set()
        server.shutdown()


@pytest.fixture
def pages() -> Iterator[Pages]:
    with served() as responses:
        yield responses


def deployment(folder: Path, role: str, port: int) -> Deployment:
    flink = {"roles": {role: {"hosts": "node1", "rest_port": port}}, "jobs": {"counting": {}}, "applications": "c*"}
    prod = {"ssh": "none", "hosts": {"node1": {"address": "127.0.0.1"}}, "components": {"flink": flink}}
    (folder / "inventory.yaml").write_text(json.dumps({"version": 1, "clusters": {"prod": prod}}))
    (cluster,) = load_inventory(folder / "inventory.yaml", {"flink": settings("flink")}).clusters
    return cluster.deployments[0]


def read(folder: Path, role: str, port: int, timeout_s: float = 10) -> FlinkState:
    return read_state(deployment(folder, role, port), timeout_s=timeout_s, readings=frozenset({"savepoints"}))


def test_a_cluster_is_read_with_what_is_wrong_in_it(pages: Pages, tmp_path: Path) -> None:
    # Their heartbeats are of another moment than the jobs.
    responses = pages["/taskmanagers"]["taskmanagers"]
    pages["/taskmanagers"] = {"taskmanagers": [{**entry, "timeSinceLastHeartbeat": 0} for entry in responses]}
    state = read(tmp_path, "jobmanager", pages["port"])
    result = {"FAILOVER": "critical", "JOB_RESTARTING": "critical", "CHECKPOINT_SLOW": "critical"}
    assert wrong(state) == result
    assert state.jobs
    assert state.jobs[0].pressure
    assert (state.jobs[0].pressure.percent, state.jobs[0].pressure.busiest) == (50.8, "tally -> Sink: Writer")
    assert [failure.planned for failure in state.jobs[0].failures or ()] == [True, False, False, False, False]


def test_a_jobmanager_that_hangs_is_down_in_time(tmp_path: Path) -> None:
    with socket.create_server(("127.0.0.1", 0)) as silent:
        began = time.monotonic()
        state = read(tmp_path, "jobmanager", silent.getsockname()[1], timeout_s=1)
    assert time.monotonic() - began < 3
    assert wrong(state)["JOBMANAGER"] == "critical"


@pytest.fixture
def standby() -> Iterator[Pages]:
    with served() as responses:
        yield responses


@pytest.fixture
def behind_a_cut_off_standby(pages: Pages, standby: Pages, tmp_path: Path) -> Deployment:
    pages["/overview"] = standby["/overview"] = {"taskmanagers": 3}
    standby["hangs"] = ("/overview", "/taskmanagers")
    both = deployment(tmp_path, "jobmanager", standby["port"])
    (first,) = both.instances
    host, own = replace(first.host, name="node2"), replace(first.settings, rest_port=pages["port"])
    return replace(both, instances=(first, replace(first, host=host, settings=own)))


def test_the_jobs_are_read_past_a_standby_that_is_cut_off(behind_a_cut_off_standby: Deployment) -> None:
    state = read_state(behind_a_cut_off_standby, timeout_s=6, readings=frozenset())
    assert state.jobs
    assert state.taskmanagers
    assert [bool(jobmanager.cut_off) for jobmanager in state.jobmanagers or ()] == [True, False]
    assert wrong(state)["JOBMANAGER"] == "warning"


def test_a_cut_off_standby_is_reported_in_any_order_and_with_slow_jobs(
    behind_a_cut_off_standby: Deployment, pages: Pages
) -> None:
    pages["hangs"] = ("/applications/overview", "/exceptions")
    turned = replace(behind_a_cut_off_standby, instances=behind_a_cut_off_standby.instances[::-1])
    state = read_state(turned, timeout_s=6, readings=frozenset())
    assert [bool(jobmanager.cut_off) for jobmanager in state.jobmanagers or ()] == [False, True]


def test_a_jobmanager_that_misses_one_reading_is_not_cut_off(
    behind_a_cut_off_standby: Deployment, standby: Pages
) -> None:
    standby["hangs"] = ("/jobs/overview",)
    state = read_state(behind_a_cut_off_standby, timeout_s=6, readings=frozenset())
    assert state.jobs
    assert not any(jobmanager.cut_off for jobmanager in state.jobmanagers or ())


def test_the_jobmanager_that_reports_the_jobs_is_not_cut_off(
    behind_a_cut_off_standby: Deployment, standby: Pages
) -> None:
    standby["hangs"] = ()
    del standby["/overview"]
    state = read_state(behind_a_cut_off_standby, timeout_s=6, readings=frozenset())
    assert not any(jobmanager.cut_off for jobmanager in state.jobmanagers or ())


def test_an_action_skips_a_cut_off_standby(behind_a_cut_off_standby: Deployment) -> None:
    assert FlinkCluster(behind_a_cut_off_standby).jobs()


def application(number: int, name: str, **more: Any) -> dict[str, Any]:
    return {"id": f"application_1_000{number}", "name": name, "state": "RUNNING", **more}


def test_on_yarn_an_unreachable_jobmanager_is_read_through_the_proxy(pages: Pages, tmp_path: Path) -> None:
    proxy = f"http://node1:{pages['port']}/proxy/application_1_0001/"
    apps = [
        application(1, "counting", amRPCAddress="127.0.0.1:1", trackingUrl=proxy),
        application(2, "clicks", state="ACCEPTED", diagnostics="Queue's AM resource limit exceeded."),
        application(3, "of another team"),
    ]
    pages["/ws/v1/cluster/apps"] = {"apps": {"app": apps}}
    state = read(tmp_path, "resourcemanager", pages["port"])
    assert [(jobmanager.answers, jobmanager.error) for jobmanager in state.jobmanagers or ()] == [
        (True, None),
        (False, "it waits in YARN: Queue's AM resource limit exceeded."),
    ]
    assert wrong(state).keys() == {"JOBMANAGER", "FAILOVER", "JOB_RESTARTING", "CHECKPOINT_SLOW"}
    assert state.jobmanagers
    assert "refused" in (state.jobmanagers[0].port_shut or "")


def test_on_yarn_a_job_is_not_missing_while_an_application_is_unreadable(pages: Pages, tmp_path: Path) -> None:
    pages["/ws/v1/cluster/apps"] = {"apps": {"app": [application(1, "counting", amRPCAddress="127.0.0.1:1")]}}
    assert set(wrong(read(tmp_path, "resourcemanager", pages["port"])).values()) == {"unknown"}
    pages["/ws/v1/cluster/apps"] = {"apps": None}
    assert wrong(read(tmp_path, "resourcemanager", pages["port"])) == {"JOB_MISSING": "critical"}


def test_on_yarn_an_application_that_has_not_submitted_its_job_is_not_empty(pages: Pages, tmp_path: Path) -> None:
    """A prune would delete the savepoint that it is about to read."""
    pages["/ws/v1/cluster/apps"] = {
        "apps": {"app": [application(1, "counting", amRPCAddress=f"127.0.0.1:{pages['port']}")]}
    }
    pages["/jobs/overview"] = {"jobs": []}
    cluster = cluster_of(deployment(tmp_path, "resourcemanager", pages["port"]))
    assert cluster.jobs() == ()
    pages["/jobmanager/config"] = [{"key": "execution.target", "value": "embedded"}]
    with pytest.raises(Unreachable, match="not submitted its job"):
        cluster.jobs()


def test_a_job_without_a_slot_reports_running_but_runs_no_tasks() -> None:
    job = parse.job(ANSWERS["overview without slots"]["jobs"][0], 0)
    assert (job.state, job.all_tasks_running, job.tasks_waiting) == ("RUNNING", False, 4)


def test_older_keys_of_the_configuration_are_known() -> None:
    old = {
        "high-availability": "ZOOKEEPER",
        "high-availability.zookeeper.quorum": "zk2:2181, zk1:2181/apps",
        "high-availability.cluster-id": "/prod",
        "state.savepoints.dir": "hdfs:///sp",
        "restart-strategy": "none",
        "heartbeat.interval": "5000",
    }
    result = parse.setup([{"key": key, "value": value} for key, value in old.items()], {})
    assert (result.ha, result.ha_place) == ("zookeeper", "zk1:2181,zk2:2181/apps/flink/prod")
    assert (result.savepoint_dir, result.restarts, result.heartbeat_s) == ("hdfs:///sp", False, 5)


def test_the_leader_address_is_found_in_its_znode() -> None:
    znode = b"\xac\xed\x00\x05w:\x008pekko.tcp://flink@127.164.1.1:6123/user/rpc/dispatcher_4sr\x00\x0ejava.util.UUID"
    assert address_in(znode) == "127.164.1.1:6123"
    assert address_in(b"") is None


def test_taskmanagers_are_known_by_name_or_address() -> None:
    responses = [TaskManager(id=host, host=host) for host in ("Node1.example.com", "10.0.0.2", "10.9.9.9")]
    result = with_instances(responses, {"one": {"node1"}, "two": {"node2"}, "ten": {"10"}}, {"node2": {"10.0.0.2"}})
    assert [entry.instance for entry in result] == ["one", "two", None]


def test_a_crash_loop_is_explained_by_the_last_run() -> None:
    start = "03:47:{} INFO Starting StandaloneSessionClusterEntrypoint (Version: 2.3.0, Scala: 2.12)"
    thrown = "Caused by: java.lang.IllegalStateException: Application ID is missing in the recovered job result."
    lines = [line for second in (11, 22, 33) for line in (start.format(second), thrown)]
    result = find_exit_cause(deduplicate(lines), LOG_RULES)
    assert result is not None
    assert result[0].id == "flink.job_result_without_application_id"


def test_why_takes_a_cluster_that_is_called_like_its_component(tmp_path: Path) -> None:
    flink = {"ssh": "none", "hosts": {"node1": {"address": "127.0.0.1"}}}
    flink |= {"components": {"flink": {"hosts": "node1", "rest_port": 1}}}
    (tmp_path / "inventory.yaml").write_text(
        json.dumps(
            {
                "version": 1,
                "clusters": {"flink": flink, "other": {**flink, "hosts": {"node1": {"address": "127.0.0.2"}}}},
            }
        )
    )
    done = bdops("why", "flink/flink", "-i", str(tmp_path / "inventory.yaml"), "-o", "json", home=tmp_path)
    assert [entry["code"] for entry in done.json["data"]["why"]] == ["FLINK_JOBMANAGER"]
