"""What bdops reads on the side may be odd, slow or missing. That costs no check its answer, and opens no gate."""

from __future__ import annotations

import time
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.flink import gates as flink_gates
from bdops.components.flink.collect import parse as flink_parse
from bdops.components.flink.state import Job
from bdops.components.hive.collect.collector import NO_TOKEN, attribute_impersonation_errors
from bdops.components.hive.state import Server
from bdops.components.trino import gates as trino_gates
from bdops.components.yarn import gates as yarn_gates
from bdops.components.yarn.collect import parse as yarn_parse
from bdops.components.yarn.state import App, ExpectedServer, Node
from tests.support.flink import builders as flink
from tests.support.trino import builders as trino
from tests.support.yarn import builders as yarn
from tests.unit.components.flink.test_read import RUNS, read, served
from tests.unit.components.yarn.test_parse import said

ODD = (None, "NaN", float("nan"), float("inf"), -1)
Pages = dict[str, Any]


@pytest.fixture
def pages() -> Iterator[Pages]:
    with served() as told:
        yield told


def jobs(pages: Pages, folder: Path, timeout_s: float = 10) -> list[Job]:
    return [job for job in read(folder, "jobmanager", pages["port"], timeout_s).jobs or () if not job.ended]


def test_metrics_of_tasks_that_hang_cost_no_job_its_checkpoints(pages: Pages, tmp_path: Path) -> None:
    first = pages["/jobs/overview"]["jobs"][0]
    ids = [f"{n:032x}" for n in range(42)]
    pages["/jobs/overview"] = {"jobs": [{**first, "jid": id, "name": id} for id in ids]}
    pages |= {page.replace("3" * 32, id): told for page, told in pages.items() if RUNS in page for id in ids}
    pages |= {"hangs": "/subtasks/metrics", "takes_s": 0.12}
    assert [bool(job.checkpoints and job.vertices) for job in jobs(pages, tmp_path)] == [True] * 42


def test_nobody_waits_long_for_the_metrics_of_taskmanagers(pages: Pages, tmp_path: Path) -> None:
    pages["hangs"], began = "/taskmanagers/metrics", time.monotonic()
    assert jobs(pages, tmp_path, 20)[0].checkpoints
    assert time.monotonic() - began < 8


def test_the_metrics_of_the_busiest_task_are_read(pages: Pages, tmp_path: Path) -> None:
    page = f"{RUNS}/vertices/{pages[RUNS]['vertices'][-1]['id']}/subtasks/metrics"
    pages[page] = [{"id": "busyTimeMsPerSecond", "min": 100, "max": 990}]
    busy = [one.busy_percent and one.busy_percent.most for one in jobs(pages, tmp_path)[0].vertices or ()]
    assert busy == [None, None, 99]


def test_an_odd_plan_costs_no_job_its_checkpoints(pages: Pages, tmp_path: Path) -> None:
    pages[RUNS]["plan"] = {"nodes": [{"inputs": [{}]}]}
    (job,) = jobs(pages, tmp_path)
    assert job.checkpoints
    assert job.pressure


def test_a_password_in_the_name_of_a_task_is_not_kept(pages: Pages, tmp_path: Path) -> None:
    for vertex in pages[RUNS]["vertices"]:
        vertex["name"] += ", hints=[[[OPTIONS options:{password=hunter2, a=b}]]]"
    assert "hunter2" not in repr(jobs(pages, tmp_path))


@pytest.mark.parametrize("told", [{"jobType": "STREAMING"}, {}])
def test_a_job_that_says_it_streams_is_never_taken_for_a_batch_job(pages: Pages, tmp_path: Path, told: Pages) -> None:
    first = {key: value for key, value in pages["/jobs/overview"]["jobs"][0].items() if key != "jobType"}
    pages["/jobs/overview"] = {"jobs": [{**first, **told, "tasks": {"total": 4, "running": 2, "created": 2}}]}
    pages[f"{RUNS}/checkpoints/config"]["interval"] = 2**63 - 1
    found = {one.rule: one.harm for one in flink_gates.gate_facts(flink.cluster(*jobs(pages, tmp_path))).obstacles}
    assert ("lose its state" in found[flink_gates.NO_CHECKPOINTS]) == bool(told)
    assert (flink_gates.UNSTEADY in found) == bool(told)


def test_checkpoints_are_read_without_their_counts_and_their_retention() -> None:
    config = {**flink.ANSWERS["checkpoints config"], "externalization": {"other": True}}
    found = flink_parse.checkpoints(config, {**flink.ANSWERS["checkpoints held back"], "counts": None}, 2e12)
    assert found.completed
    assert (found.retained, found.count_begun) == (None, None)


@pytest.mark.parametrize("odd", ODD)
def test_one_odd_figure_costs_yarn_neither_its_nodes_nor_its_applications(odd: Any) -> None:
    real = {"nodeCPUUsage": odd, "aggregatedContainersPhysicalMemoryMB": odd}
    told = {**said("nodes")["nodes"]["node"][0], "resourceUtilization": real, "usedVirtualCores": odd}
    (node,) = yarn_parse.nodes({"nodes": {"node": [told]}})
    assert (node.busy_cores, node.real_mb, node.used_cores) == (None, None, None)
    figures = dict.fromkeys(("progress", "reservedMB", "numAMContainerPreempted"), odd)
    app = yarn_parse.app({**said("apps")["apps"]["app"][0], **figures})
    assert (app.progress, app.reserved_mb, app.masters_preempted) == (None, None, None)


def test_the_gate_of_yarn_does_not_ask_each_application_about_each_node() -> None:
    hosts = [f"w{n}" for n in range(2000)]
    state = replace(
        yarn.HEALTHY,
        expected=tuple(
            ExpectedServer(instance=f"prod/yarn/{h}/nodemanager", role="nodemanager", names=(h,)) for h in hosts
        ),
        nodes=tuple(Node(id=f"{h}:8041", state="RUNNING", containers=5) for h in hosts),
        apps=tuple(App(id=f"application_1_{n}", state="RUNNING", node=hosts[n % 2000]) for n in range(10000)),
    )
    began = time.process_time()
    notes = yarn_gates.stop_facts(state).notes
    assert time.process_time() - began < 1.5
    assert "application_1_7, application_1_2007" in notes["prod/yarn/w7/nodemanager"]


def test_a_trino_worker_with_the_id_of_another_may_have_work() -> None:
    state = trino.with_server(trino.state_of("active", "active", "active"), 3, node_id="id2")
    assert trino_gates.TELL_IT in trino_gates.gate_facts(state).notes[trino.name_of(3)]
    broken = trino.with_server(state, 3, version=min(trino_gates.BROKEN_SHUTDOWN))
    broken = trino.with_server(broken, 0, version=min(trino_gates.BROKEN_SHUTDOWN))
    assert [o.about for o in trino_gates.gate_facts(broken).obstacles if o.rule == trino_gates.NO_DRAIN] == [
        trino.name_of(3)
    ]


def test_a_hiveserver2_without_a_metastore_is_down_unless_one_is_known_to_answer() -> None:
    server = Server(name="prod/hive/a/hiveserver2", role="hiveserver2", failure="error", error=f"no {NO_TOKEN}")
    assert attribute_impersonation_errors((server,))[0].failure == "error"
    assert (
        attribute_impersonation_errors((server, Server(name="prod/hive/b/metastore", role="metastore")))[0].failure
        == "ours"
    )
